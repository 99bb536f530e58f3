//! NTP, TrueTime and snapshots against the figures and examples of their sources.

use std::collections::BTreeSet;

use interleave::scenario::parse;
use interleave::sim::session::{Session, Watch};
use interleave::view::{MILLISECOND, NodeId, Panel, SECOND, Time, Value};

const SECOND_NODE: NodeId = NodeId(1);

fn start(lines: &str) -> Box<dyn Session> {
    let parsed = parse(&format!("interleave 1\n{lines}\n"));
    let scenario = parsed.scenario.unwrap_or_else(|| panic!("{lines}: {:?}", parsed.diagnostics));
    scenario.start(Watch::ALL).expect("it starts")
}

fn run(lines: &str, until: Time) -> Box<dyn Session> {
    let mut session = start(lines);
    session.run_to(until, u64::MAX);
    session
}

/// A number, or a length of time in microseconds.
fn number(session: &dyn Session, node: NodeId, name: &str) -> i64 {
    match session.node(node).view.field(name).map(|field| field.value.clone()) {
        Some(Value::Int(number)) => number,
        Some(Value::Duration(us)) => us as i64,
        other => panic!("{name} is {other:?}"),
    }
}

/// RFC 5905, §8: theta = ((T2 − T1) + (T3 − T4)) / 2. With the ways `out` and `back`, it follows
/// that the error is (out − back) / 2: 10 ms for 30 and 10, and half the round trip if one is 0.
#[test]
fn ntp_is_wrong_by_half_the_difference_of_the_ways() {
    for (out, back, error) in [(30, 10, 10), (10, 30, -10), (20, 20, 0), (80, 0, 40), (0, 80, -40)]
    {
        for offset in ["-700ms", "0ms", "+50ms", "+900s"] {
            let lines = format!(
                "ntp nodes=2 sources=1 correction=step\nat 0s clock n2 offset={offset}\n\
                 at 0s link n2 > n1 delay={out}ms\nat 0s link n1 > n2 delay={back}ms"
            );
            let session = run(&lines, 1_500 * MILLISECOND);
            assert_eq!(number(&*session, SECOND_NODE, "ahead_ms"), error, "{lines}");
            assert_eq!(number(&*session, SECOND_NODE, "round_trip"), (out + back) * 1_000);
        }
    }
}

/// The formula of RFC 5905 limits the error to half the round trip, whatever the two delays are.
#[test]
fn ntp_is_never_wrong_by_more_than_half_the_round_trip() {
    let mut session = start("ntp nodes=2 sources=1 correction=step\nnetwork delay=0ms+exp(10ms)");
    let mut worst_percent = 0;
    for poll in 1..=300 {
        session.run_to(poll * SECOND + SECOND / 2, u64::MAX);
        let error = 1_000 * number(&*session, SECOND_NODE, "ahead_ms").abs();
        let half = number(&*session, SECOND_NODE, "round_trip") / 2;
        // The error is shown in whole milliseconds.
        let error = error - 550;
        assert!(error <= half, "poll {poll}: {error} > {half}");
        worst_percent = worst_percent.max(100 * error / half.max(1));
    }
    assert!(worst_percent >= 85, "the bound is not tight: {worst_percent} %");
}

/// The thresholds of ntpd: it steps above 128 ms, and gives up above 1000 s.
#[test]
fn ntp_slews_steps_or_refuses_by_the_size_of_the_offset() {
    for (offset, left_ms) in [("128ms", 128), ("129ms", 0), ("1000s", 0), ("1001s", 1_001_000)] {
        let lines =
            format!("ntp nodes=2 sources=1\nnetwork delay=20ms\nat 0s clock n2 offset=+{offset}");
        let session = run(&lines, 1_042 * MILLISECOND);
        assert_eq!(number(&*session, SECOND_NODE, "ahead_ms"), left_ms, "{offset}");
    }
}

/// ntpd slews at 500 ppm, so each millisecond takes two seconds.
#[test]
fn a_slewed_clock_never_goes_back_and_takes_its_time() {
    let mut session = start(
        "ntp nodes=2 sources=1 slew=500 poll=64s\nnetwork delay=20ms\n\
         at 0s clock n2 offset=+100ms\nat 0s n2 poll",
    );
    for second in (0..=240).step_by(20) {
        session.run_to(second * SECOND, u64::MAX);
        let left = (100 - second as i64 / 2).max(0);
        assert_eq!(number(&*session, SECOND_NODE, "ahead_ms"), left, "after {second} s");
    }
}

/// The corners of the plot of a host's error, in milliseconds.
fn plotted_errors(actions: &str, until: Time) -> Vec<(i64, i64)> {
    let session = run(&format!("ntp nodes=2 sources=1\nnetwork delay=20ms\n{actions}"), until);
    let Some(Panel::Plot { series, .. }) = session.picture().into_iter().next() else {
        panic!("the first picture is a plot");
    };
    let mut points: Vec<_> = series[0].points.iter().map(|(x, y)| (x / 1_000, y / 1_000)).collect();
    points.dedup();
    points
}

#[test]
fn a_jump_of_a_clock_is_not_plotted_as_a_drift() {
    const SET: &str = "at 0s clock n2 offset=+500ms";
    assert_eq!(plotted_errors(SET, 900 * MILLISECOND), [(0, 0), (0, 500), (900, 500)]);
    assert_eq!(plotted_errors("at 0s clock n2 drift=+1%", 900 * MILLISECOND), [(0, 0), (900, 9)]);

    let crashed = plotted_errors(&format!("{SET}\nat 1042ms/9 crash n2"), 2 * SECOND);
    assert_eq!(crashed[3..], [(1_042, 500), (1_042, 0), (1_042, 500), (2_000, 500)]);
}

#[test]
fn the_table_of_timestamps_fills_while_an_exchange_runs() {
    let mut session =
        start("ntp nodes=2 sources=1\nnetwork delay=20ms\nat 0s clock n2 offset=+300ms");
    for (ms, expected) in [
        (1_010, "1.3 s, …, …, …, …, …"),
        (1_030, "1.3 s, 1.02 s, 1.022 s, …, …, …"),
        (1_050, "1.3 s, 1.02 s, 1.022 s, 1.342 s, 40 ms, −300 ms"),
        (2_010, "2 s, …, …, …, …, …"),
    ] {
        session.run_to(ms * MILLISECOND, u64::MAX);
        let Some(Panel::Table { rows, .. }) = session.picture().pop() else {
            panic!("the last picture is a table");
        };
        assert_eq!(Vec::from_iter(rows.into_iter().map(|(_, time)| time)).join(", "), expected);
    }
}

/// Corbett et al. 2012, §3: with a poll every 30 s, 200 µs/s and 1 ms for the communication, ε is a
/// sawtooth from about 1 to 7 ms, and 4 ms on average. §4.2.1: the wait is at least twice that.
/// So the mean wait here is 8 ms, whereas Spanner itself measured about 5 ms.
#[test]
fn true_time_has_the_figures_of_spanner() {
    const WRITES: Time = 120;
    let writes = (0..WRITES).map(|nth| format!("at {}ms c1 put x {nth}\n", 250 + 500 * nth));
    let lines =
        format!("true_time nodes=2 clients=1\nnetwork delay=1ms\n{}", String::from_iter(writes));
    let mut session = start(&lines);
    let (mut epsilons, mut waits) = (Vec::new(), Vec::new());
    for nth in 0..WRITES {
        session.run_to((251 + 500 * nth) * MILLISECOND, u64::MAX);
        epsilons.push(number(&*session, SECOND_NODE, "epsilon"));
        session.run_to((300 + 500 * nth) * MILLISECOND, u64::MAX);
        waits.push(number(&*session, SECOND_NODE, "waited"));
    }

    let mean = |times: &[i64]| times.iter().sum::<i64>() / times.len() as i64;
    let about = |time: i64, ms: i64| (time - 1_000 * ms).abs() <= 100;
    let (least, most) = (epsilons.iter().min(), epsilons.iter().max());
    assert!(least.is_some_and(|it| about(*it, 1)) && most.is_some_and(|it| about(*it, 7)));
    assert!(about(mean(&epsilons), 4), "{epsilons:?}");
    assert!(about(mean(&waits), 8) && mean(&waits) >= 8_000, "{waits:?}");
}

/// The commit wait is as long as the round trip of the last poll, and a little longer for the drift.
#[test]
fn a_slow_poll_slows_writes_until_the_next_one() {
    let lines = "true_time nodes=2 clients=1 poll=5s\nnetwork delay=60ms\nat 1s network delay=1ms\n\
                 at 4s c1 put x 1\nat 6s c1 put x 2";
    let waited = |until| number(&*run(lines, until * SECOND), SECOND_NODE, "waited") / 1_000;
    assert_eq!((waited(5), waited(7)), (121, 2));
}

/// A global state of the bank: both balances, the money from p to q, and the money from q to p.
type Global = [i64; 4];

/// Runs two branches, and returns every global state of the run.
fn global_states(session: &mut dyn Session) -> BTreeSet<Global> {
    let mut states = BTreeSet::new();
    loop {
        let mut state = [0, 1].map(|node| number(session, NodeId(node), "balance")).to_vec();
        for from in [NodeId(0), NodeId(1)] {
            let sent = session.flights().into_iter().filter(|it| it.name.from == from);
            let fields = sent.flat_map(|it| session.message(it.name).expect("it flies").fields);
            state.push(
                fields
                    .map(|field| match (field.name, field.value) {
                        ("amount", Value::Int(amount)) => amount,
                        _ => 0,
                    })
                    .sum(),
            );
        }
        states.insert(state.try_into().expect("four numbers"));
        if session.next_at().is_none_or(|at| at > SECOND) {
            return states;
        }
        session.step();
    }
}

/// Chandy and Lamport 1985, Figures 7 and 8. p is in state A while it has its $10, the message M,
/// and in B without them. q is in C while it has its $20, the message M′, and in D without them.
#[test]
fn the_snapshot_of_chandy_and_lamport_is_a_state_of_a_reordered_run() {
    const BANK: &str = "chandy_lamport nodes=2 spontaneous=off again=60s\nnetwork delay=100ms\n\
                        given n1 balance 10\ngiven n2 balance 20";
    let mut session = start(&format!(
        "{BANK}\nat 0s link n1 > n2 delay=300ms\nat 100ms n1 snapshot\n\
         at 120ms n1 send n2 10\nat 150ms n2 send n1 20"
    ));
    let passed = global_states(&mut *session);
    let figure_7 = [[10, 20, 0, 0], [0, 20, 10, 0], [0, 0, 10, 20], [20, 0, 10, 0]];
    assert!(figure_7.iter().all(|state| passed.contains(state)), "{passed:?}");

    let field = |node, name| number(&*session, NodeId(node), name);
    assert_eq!([field(0, "finished"), field(1, "finished")], [1, 1]);
    let recorded =
        [field(0, "recorded"), field(1, "recorded"), field(1, "in_flight"), field(0, "in_flight")];
    assert_eq!(recorded, [10, 0, 0, 20], "A, D, nothing from p to q, M′ from q to p");
    assert!(!passed.contains(&recorded));

    let mut reordered = start(&format!("{BANK}\nat 120ms n2 send n1 20\nat 150ms n1 send n2 10"));
    assert!(global_states(&mut *reordered).contains(&recorded));
}

#[test]
fn a_snapshot_takes_one_marker_on_each_channel() {
    for branches in [2, 3, 8] {
        let lines = format!(
            "chandy_lamport nodes={branches} again=60s\nat 1s n1 snapshot\nat 1s n2 snapshot"
        );
        let mut session = run(&lines, 2 * SECOND);
        let events: Vec<_> = (1..=session.head()).filter_map(|step| session.event(step)).collect();
        let markers = events.iter().flat_map(|event| &event.sent).filter(|it| it.kind == "Marker");
        assert_eq!(markers.count(), branches * (branches - 1));
    }
}

#[test]
fn a_given_balance_must_be_a_number_in_range() {
    for words in ["balance", "balance -1", "balance 1000001", "money 5"] {
        let parsed = parse(&format!("interleave 1\nchandy_lamport\ngiven n1 {words}\n"));
        assert!(parsed.diagnostics[0].to_string().contains("expected `balance`"), "{words}");
    }
}
