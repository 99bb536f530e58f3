//! The data behind space-time diagrams: the causal order agrees with the messages of a run, and a
//! frame of a long trace costs no more than the events in view.

use interleave::diagram::camera::{Axis, Camera, Columns, MAX_EVENTS};
use interleave::diagram::cone::{Focus, Relation, compare, contradicts, explain};
use interleave::diagram::picture::{Picture, State};
use interleave::diagram::run::Recorded;
use interleave::diagram::trace::{Delivery, Entry, Host, Kind, Message, Reading, Trace};
use interleave::diagram::window::Window;
use interleave::scenario::parse;
use interleave::sim::info::{ClockForm, MarkKind};
use interleave::sim::session::{Session, Watch};

const TEXT: &str = "interleave 1\n\
    raft nodes=5 clients=1\n\
    seed 7\n\
    network delay=5ms..30ms loss=3% duplicate=3%\n\
    at 0.5s c1 put x 1\n\
    at 0.7s crash n2\n\
    at 0.8s pause n3 for 100ms\n\
    at 1.0s partition n1 n2 | n3 n4 n5\n\
    at 1.2s restart n2\n\
    at 1.5s heal\n\
    until 2s\n";

fn session(text: &str, until: u64) -> Box<dyn Session> {
    let parsed = parse(text);
    let scenario = parsed.scenario.unwrap_or_else(|| panic!("{:?}", parsed.diagnostics));
    let mut session = scenario.start(Watch::ALL).expect("it starts");
    session.run_to(until, u64::MAX);
    session
}

fn recorded(run: &mut dyn Session) -> Recorded<'_> {
    Recorded { run, describe: |event, _, _| [format!("{:?}", event.kind), String::new()] }
}

/// Which events could have caused an event: those that a walk along lanes and messages reaches. It
/// knows no clock.
fn pasts(trace: &mut dyn Trace) -> Vec<Vec<bool>> {
    let count = trace.count() as usize;
    let mut last = vec![0; trace.hosts().len()];
    let mut pasts = vec![vec![false; count + 1]];
    for number in 1..=count {
        let entry = trace.entry(number as u64).expect("an event");
        let mut past = vec![false; count + 1];
        if !entry.clock.is_empty() {
            let lane = entry.host.expect("a lane") as usize;
            let arrived = entry
                .messages
                .iter()
                .filter(|message| matches!(message.delivery, Delivery::Arrived | Delivery::Copied));
            for before in arrived.map(|message| message.sent as usize).chain([last[lane]]) {
                past.iter_mut().zip(&pasts[before]).for_each(|(own, other)| *own |= other);
                past[before] = before > 0;
            }
            last[lane] = number;
        }
        pasts.push(past);
    }
    pasts
}

#[test]
fn the_cones_are_what_a_walk_along_messages_reaches() {
    let mut run = session(TEXT, 1_300_000);
    let mut trace = recorded(&mut *run);
    let (count, pasts) = (trace.count(), pasts(&mut trace));
    let mut window = Window::default();
    window.clear(trace.hosts().len());
    window.load(&mut trace, 1, count);
    let (mut before, mut concurrent) = (0, 0);
    for one in (1..=count).step_by(3) {
        let Some(focus) = Focus::new(&mut trace, one) else { continue };
        for other in 1..=count {
            let entry = trace.entry(other).expect("an event");
            let found = focus.relation_to(&entry, other);
            assert_eq!(found, focus.relation(&window, other, window.event(other).expect("near")));
            let expected = match () {
                () if one == other => Relation::Same,
                () if entry.clock.is_empty() => Relation::Outside,
                () if pasts[one as usize][other as usize] => Relation::Before,
                () if pasts[other as usize][one as usize] => Relation::After,
                () => Relation::Concurrent,
            };
            assert_eq!(found, expected, "event {other} seen from event {one}");
            before += u32::from(found == Relation::Before);
            concurrent += u32::from(found == Relation::Concurrent);
        }
    }
    assert!(before > 1_000 && concurrent > 300, "{before} {concurrent}");
}

#[test]
fn knowledge_of_a_node_is_its_newest_event_in_the_causal_past() {
    let mut run = session(TEXT, 1_300_000);
    let mut trace = recorded(&mut *run);
    let pasts = pasts(&mut trace);
    let mut told = 0;
    for number in (100..trace.count()).step_by(17) {
        let Some(focus) = Focus::new(&mut trace, number) else { continue };
        for known in focus.knowledge(&mut trace) {
            let own = |trace: &mut dyn Trace, other: u64| {
                trace
                    .entry(other)
                    .is_some_and(|entry| entry.host == Some(known.host) && !entry.clock.is_empty())
            };
            let mut past = (1..number).filter(|other| pasts[number as usize][*other as usize]);
            let last = past.rfind(|other| own(&mut trace, *other));
            assert_eq!(known.last.map(|(other, _)| other), last, "{known:?} at {number}");
            let from = last.unwrap_or(0) + 1;
            let newer = (from..number).filter(|other| own(&mut trace, *other)).count();
            assert_eq!(known.newer as usize, newer, "{known:?} at {number}");
            told += newer;
        }
    }
    assert!(told > 20, "{told}");
}

#[test]
fn faults_are_spans_and_dropped_messages_are_shown_as_lost() {
    let mut run = session(TEXT, 2_000_000);
    let mut trace = recorded(&mut *run);
    let count = trace.count();
    let mut camera = Camera { scale: 0.5, ..TO_SCALE };
    let (window, columns, picture) = look(&mut trace, &mut camera, 1_000.0);
    let at = |ms: f64| ms * 0.5 + columns.at(1).expect("the first") - first(&window) * 0.5;
    let spans = |host: u32, state: State| -> Vec<(f64, f64)> {
        let own = picture.spans.iter().filter(|span| (span.host, span.state) == (host, state));
        own.map(|span| (span.from, span.to)).collect()
    };
    let near = |(from, to): (f64, f64), (start, end): (f64, f64)| {
        assert!((from - at(start)).abs() < 1.0 && (to - at(end)).abs() < 6.0, "{from} {to}");
    };
    let [down] = spans(1, State::Down)[..] else { panic!("{:?}", picture.spans) };
    near(down, (700.0, 1_200.0));
    let [paused] = spans(2, State::Paused)[..] else { panic!("{:?}", picture.spans) };
    near(paused, (800.0, 900.0));
    for (host, side) in [(0, 0), (1, 0), (2, 1), (3, 1), (4, 1)] {
        let [apart] = spans(host, State::Side(side))[..] else { panic!("{:?}", picture.spans) };
        near(apart, (1_000.0, 1_500.0));
    }
    assert!(spans(5, State::Side(0)).is_empty(), "a client is on no side");
    // The partition is also visible in a view that starts in the middle of it.
    let inside = (1..=count).find(|number| at_ms(&mut trace, *number) > 1_250).expect("later");
    assert!(trace.conditions(inside).iter().any(|condition| condition.side == Some(1)));
    assert!(!trace.conditions(inside)[2].paused, "it went on by itself");
}

#[test]
fn a_cut_loses_messages_in_flight() {
    let text = "interleave 1\nraft nodes=3 election=1s..2s\nseed 1\nnetwork delay=100ms\n\
                at 0s fire n1 election\nat 0.55s isolate n1\nuntil 1s\n";
    let mut run = session(text, 700_000);
    let mut trace = recorded(&mut *run);
    let entries: Vec<_> = (1..=trace.count()).filter_map(|number| trace.entry(number)).collect();
    let cut = entries.iter().position(|entry| entry.at == 550_000).expect("the cut");
    let lost = &entries[cut].messages;
    assert!(lost.len() >= 4, "{lost:?}");
    for message in lost {
        assert!(
            message.delivery == Delivery::Lost && message.sent_at + 100_000 >= 550_000,
            "{message:?}"
        );
        assert!(message.from == 0 || message.to == 0, "{message:?}");
    }
}

#[test]
fn without_a_clock_a_delivery_is_not_a_fault() {
    let text = "interleave 1\nclocks nodes=2 spontaneous=off\nclock off\n\
                n1 send n2\ndeliver n1 > n2 Message\nn2 send n1\ndrop n2 > n1 Message\n";
    let mut run = session(text, 1_000_000);
    let mut trace = recorded(&mut *run);
    let marks: Vec<_> = (1..=trace.count())
        .filter_map(|number| trace.entry(number)?.mark.map(|mark| (number, mark)))
        .collect();
    assert_eq!(marks, [(5, MarkKind::Fault)], "the message that was dropped");
}

fn first(window: &Window) -> f64 {
    window.event(1).expect("the first").at as f64 / 1_000.0
}

fn at_ms(trace: &mut dyn Trace, number: u64) -> u64 {
    trace.entry(number).expect("an event").at / 1_000
}

/// A camera that shows times to scale.
const TO_SCALE: Camera = Camera { anchor: 1, x: 0.0, scale: 4.0, axis: Axis::Time, pace: 1_000 };

/// Places and collects what is in view.
fn look(trace: &mut dyn Trace, camera: &mut Camera, width: f64) -> (Window, Columns, Picture) {
    let (mut window, mut columns, mut picture) =
        (Window::default(), Columns { length: width, ..Columns::default() }, Picture::default());
    window.clear(trace.hosts().len());
    camera.place(&mut window, trace, &mut columns);
    picture.update(&window, &columns, None);
    (window, columns, picture)
}

/// A trace without end, which counts how often it is asked: each event is a message from the lane
/// before, a millisecond later.
struct Endless {
    asked: u64,
}

const LANES: u64 = 5;

impl Trace for Endless {
    fn hosts(&self) -> Vec<Host> {
        let host = |lane: u64| Host { name: lane.to_string().into(), role: "", client: false };
        (0..LANES).map(host).collect()
    }

    fn count(&self) -> u64 {
        1_000_000_000
    }

    fn timed(&self) -> bool {
        true
    }

    fn entry(&mut self, number: u64) -> Option<Entry> {
        self.asked += 1;
        let (host, sent) = ((number % LANES) as u32, number.saturating_sub(LANES + 1));
        // After each thousand events nothing happens for a second.
        let at = number * 1_000 + number / 1_000 * 1_000_000;
        let lost = number.is_multiple_of(50);
        let message = Message {
            sent,
            sent_at: 0,
            from: (sent % LANES) as u32,
            to: host,
            delivery: if lost { Delivery::Lost } else { Delivery::Arrived },
            kind: "",
        };
        let clock = (0..LANES).map(|_| (number / LANES) as u32 + 1).collect();
        let (host, messages) = (Some(host), vec![message]);
        Some(Entry { host, at, kind: Kind::Receive, clock, messages, ..Entry::default() })
    }

    fn describe(&mut self, number: u64) -> [String; 2] {
        [number.to_string(), String::new()]
    }
}

#[test]
fn a_frame_reads_only_visible_events() {
    let mut trace = Endless { asked: 0 };
    let mut camera = Camera { anchor: 500_000_500, x: 700.0, scale: 10.0, ..TO_SCALE };
    let (mut window, mut columns, _) = look(&mut trace, &mut camera, 1_400.0);
    assert!(columns.xs.len() > 140 && trace.asked < 1_000, "{} {}", columns.xs.len(), trace.asked);
    // Scrolling requests only events that come into view, never those already placed.
    trace.asked = 0;
    for _ in 0..100 {
        camera.pan(-50.0, &columns);
        camera.place(&mut window, &mut trace, &mut columns);
    }
    assert!(trace.asked < 1_000, "{}", trace.asked);
    // Even from far away, the number of events in view is limited.
    for _ in 0..40 {
        camera.zoom(0.5, 700.0, &columns);
        camera.place(&mut window, &mut trace, &mut columns);
    }
    assert!(columns.full && columns.xs.len() <= MAX_EVENTS, "{}", columns.xs.len());
}

#[test]
fn the_focused_point_stays_in_place() {
    let mut trace = Endless { asked: 0 };
    for axis in [Axis::Time, Axis::Events] {
        let mut camera = Camera { anchor: 5_300, x: 700.0, scale: 8.0, axis, pace: 1_000 };
        let (mut window, mut columns, _) = look(&mut trace, &mut camera, 1_400.0);
        let number = columns.nearest(300.0).expect("an event");
        let x = columns.at(number).expect("in view");
        for by in [1.7, 0.6, 1.3] {
            camera.zoom(by, x, &columns);
            camera.place(&mut window, &mut trace, &mut columns);
            assert!((columns.at(number).expect("in view") - x).abs() < 0.01);
        }
        camera.pan(-120.0, &columns);
        camera.place(&mut window, &mut trace, &mut columns);
        assert!((columns.at(number).expect("in view") - x + 120.0).abs() < 0.01);
        assert!(columns.xs.is_sorted());
        let host = (number % LANES) as u32;
        let near = columns.hit(&window, host, x - 118.0, 14.0);
        assert_eq!(near.map(|(found, _)| found), Some(number));
        // However far the camera moves, the first event stays in view.
        for _ in 0..50 {
            camera.pan(20_000.0, &columns);
            camera.place(&mut window, &mut trace, &mut columns);
        }
        assert!(columns.at(1).is_some_and(|x| x < 1_400.0), "{:?}", columns.at(1));
    }
}

#[test]
fn a_zoom_between_two_events_scales_their_distances_from_the_pointer() {
    let mut trace = Endless { asked: 0 };
    let mut camera = Camera { anchor: 5_300, x: 700.0, scale: 20.0, ..TO_SCALE };
    let (mut window, mut columns, _) = look(&mut trace, &mut camera, 1_400.0);
    let number = columns.nearest(300.0).expect("an event");
    let pointer = columns.at(number).expect("in view") + 3.0;
    camera.zoom(2.0, pointer, &columns);
    camera.place(&mut window, &mut trace, &mut columns);
    let distance = pointer - columns.at(number).expect("in view");
    assert!((distance - 6.0).abs() < 0.01, "{distance}");
}

#[test]
fn quiet_spans_are_short_where_events_count() {
    let mut trace = Endless { asked: 0 };
    let gap = |axis: Axis, trace: &mut Endless| {
        let mut camera = Camera { anchor: 5_000, x: 700.0, axis, ..TO_SCALE };
        let (_, columns, _) = look(trace, &mut camera, 1_400.0);
        columns.at(5_000).expect("here") - columns.at(4_999).unwrap_or(f64::NEG_INFINITY)
    };
    assert!(gap(Axis::Time, &mut trace) > 4_000.0);
    assert!(gap(Axis::Events, &mut trace) < 60.0);
}

#[test]
fn dense_events_are_thinned_but_lost_messages_stay_visible() {
    let mut trace = Endless { asked: 0 };
    let mut camera =
        Camera { anchor: 5_000, x: 700.0, scale: 0.19, axis: Axis::Events, ..TO_SCALE };
    let (_, columns, picture) = look(&mut trace, &mut camera, 1_400.0);
    assert!(columns.xs.len() > 9_000, "{}", columns.xs.len());
    assert!(picture.events.len() < 7_000, "{}", picture.events.len());
    let lost = picture.arrows.iter().filter(|stroke| stroke.delivery == Delivery::Lost).count();
    assert!(picture.arrows.len() < 2_000 && lost > 20, "{} {lost}", picture.arrows.len());
}

#[test]
fn timestamp_comparisons_are_explained() {
    let read = |form, value: &[u64]| {
        let value = value.into();
        Reading { clock: "", form, complete: true, value }
    };
    let said = |form, one: &[u64], other: &[u64]| {
        explain(&read(form, one), &read(form, other), ["a", "b"])
    };
    assert_eq!(
        said(ClockForm::Counter, &[3], &[5]),
        "b did not happen before a; this clock cannot say more"
    );
    assert_eq!(
        said(ClockForm::Counter, &[7], &[5]),
        "a did not happen before b; this clock cannot say more"
    );
    assert_eq!(said(ClockForm::Vector, &[1, 0], &[1, 2]), "a happened before b");
    assert_eq!(said(ClockForm::Vector, &[2, 0], &[1, 2]), "concurrent: neither knew of the other");
    // A hybrid clock: the second number counts only where the first is equal.
    let (one, other) = (read(ClockForm::Hybrid, &[10, 4]), read(ClockForm::Hybrid, &[11, 0]));
    assert_eq!(compare(&one, &other), Relation::Before);
    assert!(!contradicts(Relation::Concurrent, Relation::Before, true));
    assert!(contradicts(Relation::Concurrent, Relation::Before, false));
    assert!(contradicts(Relation::After, Relation::Before, true));
}

#[test]
fn a_view_shows_the_same_however_the_reader_got_there() {
    let mut run = session(&TEXT.replace("until 2s", "at 60s crash n2\nuntil 90s"), 90_000_000);
    let mut trace = recorded(&mut *run);
    let mut camera = Camera { scale: 0.5, ..TO_SCALE };
    let (mut window, mut columns, mut picture) = look(&mut trace, &mut camera, 1_000.0);
    let mut furthest = 0;
    for by in [[-900.0; 45], [900.0; 45]].concat() {
        camera.pan(by, &columns);
        camera.place(&mut window, &mut trace, &mut columns);
        picture.update(&window, &columns, None);
        let (.., mut fresh) = look(&mut trace, &mut camera.clone(), 1_000.0);
        // Authority is known only if it began among the recent events.
        for spans in [&mut picture.spans, &mut fresh.spans] {
            spans.retain(|span| span.state != State::Authority);
        }
        assert_eq!(picture.events, fresh.events);
        assert_eq!((&picture.arrows, &picture.spans), (&fresh.arrows, &fresh.spans));
        furthest = furthest.max(columns.first);
    }
    assert!(furthest > 9_000 && columns.first == 1, "{furthest} {}", columns.first);
}

#[test]
fn a_window_has_the_clocks_of_its_events_in_whatever_order_they_were_loaded() {
    let mut run = session(&TEXT.replace("until 2s", "until 10s"), 10_000_000);
    let mut trace = recorded(&mut *run);
    let count = trace.count();
    assert!(count > 1_000, "{count} events are too few for several blocks");
    let (early, middle, late) = ((1, count / 3), (count / 3, count / 2), (count / 2, count));
    for order in [[early, middle, late], [late, middle, early], [middle, early, late]] {
        let mut window = Window::default();
        window.clear(trace.hosts().len());
        for (from, to) in order {
            window.load(&mut trace, from, to);
        }
        for number in 1..=count {
            let entry = trace.entry(number).expect("an event");
            for (host, known) in (0..).zip(entry.clock) {
                assert_eq!(window.knows(number, host), known, "event {number} after {order:?}");
            }
        }
    }
}

#[test]
fn places_and_moments_follow_the_scale() {
    // Event 5,300 is at 10.3 s, and its neighbours are a millisecond apart.
    let mut trace = Endless { asked: 0 };
    let mut camera = Camera { anchor: 5_300, x: 700.0, scale: 20.0, ..TO_SCALE };
    let (window, columns, _) = look(&mut trace, &mut camera, 1_400.0);
    assert_eq!(columns.at(5_302), Some(740.0));
    assert_eq!(columns.moment(&window, &camera, 10_301_500), 730.0);
    assert_eq!([691.0, 709.0, 711.0].map(|x| columns.nearest(x)), [5_300, 5_300, 5_301].map(Some));
    assert_eq!(columns.hit(&window, 1, 700.0, 20.0), Some((5_301, 20.0)));
    assert_eq!(columns.hit(&window, 1, 700.0, 19.0), None);

    let part = camera.towards(&Camera { x: 300.0, scale: 60.0, pace: 5_000, ..camera }, 0.25);
    assert_eq!((part.x, part.scale, part.pace), (600.0, 30.0, 2_000));
    let elsewhere = Camera { anchor: 1, ..camera };
    assert_eq!(camera.towards(&elsewhere, 0.25), elsewhere);
}

#[test]
fn a_chain_leads_to_every_event_of_the_causal_future_and_to_no_other() {
    let mut run = session(TEXT, 600_000);
    let mut trace = recorded(&mut *run);
    let (count, pasts) = (trace.count(), pasts(&mut trace));
    let (window, ..) = look(&mut trace, &mut Camera { scale: 0.5, ..TO_SCALE }, 1_000.0);
    let focus = Focus::new(&mut trace, 12).expect("an event of a node");
    let precedes = |one: u64, other: u64| pasts[other as usize][one as usize];
    for later in 13..=count {
        let chain = focus.chain_to(&window, later);
        let ends = chain.first().zip(chain.last());
        assert_eq!(ends, precedes(12, later).then_some((&later, &12)), "{later}");
        assert!(chain.windows(2).all(|pair| precedes(pair[1], pair[0])), "{chain:?}");
    }
}

#[test]
fn a_named_event_names_the_sending_and_not_its_timestamps() {
    let text = "interleave 1\nclocks nodes=2 spontaneous=off\ngiven n2 name Q\n\
        given n1 events a\ngiven n2 events b\nat 0.1s n1 send n2\nuntil 1s\n";
    let mut run = session(text, 1_000_000);
    let mut trace = recorded(&mut *run);
    let last = trace.count();
    assert_eq!(trace.describe(last)[0], "Q gets the message of event a (event b)");
}
