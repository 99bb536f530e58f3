//! The picture shows what the text says: in every step of the course, and wherever an author directs it.

use std::collections::BTreeSet;

use interleave::draw::{Drawing, Element, FullScene, Point, Shape, stage, still::Still};
use interleave::lesson::beat::Phase;
use interleave::lesson::evidence::{self, SCREENS, Screen};
use interleave::lesson::moment::Moment;
use interleave::lesson::read::read_full;
use interleave::lesson::{FullLesson, Task, library};
use interleave::scenario::thing::Part;
use interleave::scenario::{parse, parse_full};
use interleave::sim::info::ParamKind;
use interleave::sim::session::Watch;

use crate::laboratory::changes_sides;

const PHONE: (f64, f64) = SCREENS[0].stage;

/// Runs `check` over every step of the course, and fails with all complaints at once.
fn each_step(check: impl Fn(&FullLesson, usize) -> Vec<String>) {
    let lessons = library::all_full().expect("every lesson can be read");
    let complaints = |lesson: &FullLesson| -> Vec<String> {
        let of_step = |place| {
            let found = check(lesson, place).into_iter();
            found.map(move |it| format!("{}, step {}: {it}", lesson.id, place + 1))
        };
        (0..lesson.steps.len()).flat_map(of_step).collect()
    };
    let wrong: Vec<String> = lessons.iter().flat_map(complaints).collect();
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

/// The texts of a drawing, from back to front.
pub fn texts(drawing: &Drawing) -> Vec<String> {
    let mut all = Vec::new();
    for element in &drawing.elements {
        element.visit_texts(Point::default(), &mut |element, _| {
            if let Shape::Text { text, .. } = &element.shape {
                all.push(text.to_string());
            }
        });
    }
    all
}

/// The elements of a class.
pub fn of_class<'a>(elements: &'a [Element], class: &str) -> Vec<&'a Element> {
    let own = |element: &'a Element| match element.class == class {
        true => vec![element],
        false => of_class(&element.children, class),
    };
    elements.iter().flat_map(own).collect()
}

#[test]
fn what_a_step_names_is_drawn_on_every_screen_and_an_open_answer_is_not() {
    each_step(|lesson, place| {
        evidence::review(lesson, place).into_iter().map(|problem| problem.message).collect()
    });
}

#[test]
fn every_step_names_its_evidence_and_has_something_on_its_stage() {
    each_step(|lesson, place| {
        let mut moment = Moment::of(lesson, place, false).expect("a moment");
        let is_named = moment.staging.shown().any(|thing| !matches!(thing.part, Part::Slider(_)));
        let words = texts(&moment.stage(PHONE, false));
        let is_empty = words.len() < 2 || words.iter().any(|it| it.starts_with("Nothing has"));
        // `practice` checks that the picture of a generated problem shows all that it gives.
        let is_named = is_named || lesson.steps[place].blank().is_some();
        let faults = [
            (lesson.direction(place).is_empty() || !is_named, "it names no evidence"),
            (is_empty, "its stage is empty"),
        ];
        faults.iter().filter(|(is_so, _)| *is_so).map(|(_, what)| what.to_string()).collect()
    });
}

/// The places of the cards in an element.
fn cards(element: &Element) -> Vec<Point> {
    match element.shape {
        Shape::Group(at) if element.class.starts_with("node ") => vec![at],
        _ => element.children.iter().flat_map(cards).collect(),
    }
}

/// The screens on which two moments of the same system have their nodes in different orders.
fn rearranged(mut moments: [&mut Moment; 2]) -> Vec<String> {
    let [one, other] = moments.each_ref().map(|it| {
        let lanes = stage::lanes(&it.scenario, &*it.run).into_iter();
        let plans = lanes.map(|lane| stage::plan(&lane.staged(&it.staging, it.run.names()).parts));
        (it.run.info().id, it.run.names().servers, Vec::from_iter(plans))
    });
    if one != other {
        return Vec::new();
    }
    let count = moments.iter().map(|it| it.run.names().all().count()).min().unwrap_or(0);
    let swaps = |screen: &Screen| {
        let [old, new] = moments.each_mut().map(|it| {
            let elements = it.stage(screen.stage, screen.presenting).elements;
            Vec::from_iter(elements.iter().flat_map(cards).take(count))
        });
        let listed = |all: &[Point]| {
            Vec::from_iter(all.iter().map(|it| format!("{:.0},{:.0}", it.x, it.y))).join(" ")
        };
        changes_sides(&old, &new)
            .then(|| format!("{}, from {} to {}", screen.name, listed(&old), listed(&new)))
    };
    let [mut short, ..] = SCREENS;
    (short.name, short.stage.1) = ("on a short phone", 340.0);
    SCREENS.iter().chain([&short]).filter_map(swaps).collect()
}

#[test]
fn no_node_changes_sides_from_step_to_step_or_with_an_answer() {
    each_step(|lesson, place| {
        let moment = |place, is_answered| Moment::of(lesson, place, is_answered).expect("a moment");
        let (mut open, mut found) = (moment(place, false), Vec::new());
        if place > 0 {
            found.extend(rearranged([&mut moment(place - 1, false), &mut open]));
        }
        if let Task::Predict(_) = lesson.steps[place].task {
            found.extend(rearranged([&mut open, &mut moment(place, true)]));
        }
        found
    });
}

/// The topics of the lines on each card, from top to bottom; none if no screen draws the cards.
fn rows(moment: &mut Moment) -> Vec<Vec<&'static str>> {
    let has_cards = |screen: &Screen| {
        let elements = moment.stage(screen.stage, screen.presenting).elements;
        elements.iter().any(|element| !cards(element).is_empty())
    };
    if !SCREENS.iter().any(has_cards) {
        return Vec::new();
    }
    let scene = FullScene::of(&*moment.run, "").staged(&moment.staging, "");
    scene.board.cards.iter().map(|card| card.topics().collect()).collect()
}

#[test]
fn the_lines_of_a_card_keep_their_order_within_a_step() {
    let shared = |own: &[&'static str], other: &[&str]| {
        let mut topics = Vec::from_iter(own.iter().copied().filter(|it| other.contains(it)));
        topics.dedup();
        topics
    };
    each_step(|lesson, place| {
        let step = &lesson.steps[place];
        let mut phases = lesson.direction(place).pages(step);
        if let Task::Predict(_) = step.task {
            phases.push(Phase::Answered);
        }
        let moment = |phase| Moment::at(lesson, place, phase).expect("a moment");
        let pages = Vec::from_iter(phases.into_iter().map(|phase| rows(&mut moment(phase))));
        let cards = pages.windows(2).flat_map(|pair| pair[0].iter().zip(&pair[1]));
        let swapped = cards.filter(|(old, new)| shared(old, new) != shared(new, old));
        swapped.map(|(old, new)| format!("{old:?} becomes {new:?}")).collect()
    });
}

#[test]
fn a_step_brings_at_most_three_new_terms() {
    each_step(|lesson, place| {
        let step = &lesson.steps[place];
        let texts = match &step.task {
            Task::Predict(it) => [&*step.html, &it.question, &it.why].concat(),
            Task::Exercise(it) => [&*step.html, &it.goal, &it.why].concat(),
            Task::Read | Task::Explore(_) => step.html.clone(),
        };
        let terms = texts.split("<em>").skip(1).filter_map(|rest| rest.split("</em>").next());
        let count = terms.collect::<BTreeSet<_>>().len();
        Vec::from_iter((count > 3).then(|| format!("{count} terms")))
    });
}

#[test]
fn twenty_lessons_have_a_slider_and_every_slider_changes_its_picture() {
    let mut with_slider = BTreeSet::new();
    let mut idle = Vec::new();
    for lesson in library::all_full().expect("every lesson can be read") {
        for (place, step) in lesson.steps.iter().enumerate() {
            let moment = Moment::of(&lesson, place, false).expect("a moment");
            for name in moment.staging.sliders() {
                with_slider.insert(lesson.id.clone());
                assert!(matches!(step.task, Task::Read | Task::Explore(_)), "{}", lesson.id);
                // In free play the reader's own actions bring out the difference.
                if step.task == Task::Read && name != "load" && !matters(&lesson, place, name) {
                    idle.push(format!("{}, step {}: {name}", lesson.id, place + 1));
                }
            }
        }
    }
    assert!(with_slider.len() >= 20, "{with_slider:?}");
    assert_eq!(idle, [""; 0]);
}

/// Returns true if some stop of a slider gives a step another drawing.
fn matters(lesson: &FullLesson, place: usize, name: &str) -> bool {
    let picture = |lesson: &FullLesson| {
        Moment::of(lesson, place, false).map(|mut moment| moment.stage(PHONE, false))
    };
    let text = &lesson.steps[place].scenario;
    let entry = parse(text).scenario.expect("a scenario").entry;
    let knob = entry.knobs.iter().find(|knob| knob.param == name).expect(name);
    let given = picture(lesson).expect("a moment");
    let param = entry.info.params.iter().find(|param| param.name == name).expect(name);
    let stops = match param.kind {
        ParamKind::Flag { .. } => &["on", "off"],
        ParamKind::Choice { words } => words,
        _ => knob.stops,
    };
    stops.iter().any(|stop| {
        let with_stop = |line: &str| match line.split(' ').next() == Some(entry.info.id) {
            true => {
                let others = line.split(' ').filter(|word| word.split('=').next() != Some(name));
                format!("{} {name}={stop}\n", Vec::from_iter(others).join(" "))
            }
            false => format!("{line}\n"),
        };
        let mut changed = lesson.clone();
        changed.lesson.steps[place].scenario = text.lines().map(with_stop).collect();
        picture(&changed).is_ok_and(|drawing| drawing != given)
    })
}

/// The review of the picture of a small lesson with one part replaced.
fn review_with(part: &str, replacement: &str) -> String {
    const LESSON: &str = "---\ntitle: T\nquestion: Q?\ntopic: T\nabout: raft\ndescription: D.\n---\n\
        ```scenario\ninterleave 1\nraft nodes=3 clients=0\nstage graph\nuntil 2s\n```\n\
        ## One\n[Three servers](see:n1,n2,n3) wait.\n```stage\nat: 0s\nshow: timer\n```\n\
        ```predict\nquestion: Q?\nrun to: 1s\nchoice: One | count leader = 1\n\
        choice: None | count leader = 0\nwhy not: N.\nwhy: It [leads](see:role).\n```\n";
    assert!(LESSON.contains(part), "{part}");
    let lesson = read_full("x", &LESSON.replace(part, replacement)).expect("a lesson");
    Vec::from_iter(evidence::review(&lesson, 0).iter().map(ToString::to_string)).join("\n")
}

#[test]
fn the_review_finds_each_way_in_which_a_picture_fails_its_text() {
    assert_eq!(review_with("Q?", "Q?"), "");
    for (part, replacement, problem) in [
        ("show: timer", "show: timmer", "the stage has no `timmer`; did you mean `timer`?"),
        ("see:n1,n2,n3", "see:RequestVote", "what “Three servers” marks is not drawn"),
        ("see:n1,n2,n3", "see:n1 \"leader\"", "what “Three servers” marks is not drawn"),
        ("[Three servers](see:n1,n2,n3)", "[Term 7](see:n1.role)", "marks a thing that says"),
        ("see:n1,n2,n3", "see:n1, n2", "a mark is shown as text"),
        ("show: timer", "show: c1", "the stage has no `c1`"),
        ("[leads](see:role)", "leads", "mark in the `why`"),
        ("[leads](see:role)", "[leads](see:n1 \"n1\")", "is drawn while the prediction is open"),
        ("(see:role).", "(see:role) for 4711 ms.", "the 4711 of the `why` is not on the stage"),
    ] {
        let found = review_with(part, replacement);
        assert!(found.contains(problem), "{replacement}: {found}");
    }
}

/// The stage of a scenario on a phone.
pub fn drawn(lines: &str, at_ms: u64) -> Drawing {
    let scenario = parse_full(&format!("interleave 1\n{lines}\nuntil 9s\n")).expect(lines);
    let mut run = scenario.start(Watch::ALL).expect("a run");
    let lanes = stage::lanes(&scenario, &*run);
    let mut still = Still::of(&scenario, &*run, &lanes);
    run.run_to(at_ms * 1_000, u64::MAX);
    still.follow(&scenario, &*run);
    still.stage(&mut *run, PHONE)
}

pub fn count(drawing: &Drawing, words: &str) -> usize {
    texts(drawing).iter().filter(|text| text.contains(words)).count()
}

#[test]
fn a_scenario_shows_and_hides_things_for_a_time_and_the_later_line_wins() {
    let votes = |lines: &str, at_ms| count(&drawn(&format!("raft\n{lines}"), at_ms), "voted for:");
    assert_eq!(votes("", 1_000), 0);
    assert_eq!(votes("show voted_for", 1_000), 5);
    assert_eq!(votes("show n2.voted_for", 1_000), 1);
    assert_eq!(votes("show voted_for\nhide n2.voted_for", 1_000), 4);
    assert_eq!(votes("hide n2.voted_for\nshow voted_for", 1_000), 5);
    let timed = "show voted_for from 1s until 2s";
    assert_eq!([999, 1_000, 1_999, 2_000].map(|at| votes(timed, at)), [0, 5, 5, 0]);
}

#[test]
fn a_mark_lights_its_thing_until_the_next_caption() {
    let lines = "raft\nsay 1s \"[Two servers](see:n1,n2) wait.\"\nsay 2s \"Nothing else.\"";
    let lights = |at_ms| of_class(&drawn(lines, at_ms).elements, "lit").len();
    assert_eq!([500, 1_500, 2_500].map(lights), [0, 2, 0]);
    let scenario = parse_full(&format!("interleave 1\n{lines}\n")).expect("a scenario");
    assert_eq!(scenario.says[0].text, "Two servers wait.");
}

#[test]
fn directions_change_no_run() {
    let digest = |lines: &str| {
        let scenario = parse_full(&format!("interleave 1\nraft\n{lines}\n")).expect(lines);
        let mut run = scenario.start(Watch::ALL).expect("a run");
        run.run_to(2_000_000, u64::MAX);
        run.digest()
    };
    assert_eq!(digest("show log timer\nhide messages"), digest(""));
}

#[test]
fn a_wrong_direction_gets_its_position_and_cause() {
    for (line, error) in [
        ("show lgo", "line 3, column 6: the stage has no `lgo`; did you mean `log`?"),
        ("say 1s \"[A](see:n1\"", "line 3, column 8: a mark is incomplete"),
        ("say 1s \"[A](see: \"x\")\"", "line 3, column 19: this `\"` ends the caption"),
        ("hide n1", "line 3, column 6: a node cannot be hidden"),
        ("show n1.remark", "line 3, column 6: the stage has no `remark`"),
        ("show log from 2s until 1s", "line 3, column 18: this ends before it begins"),
        ("say 1s \"[A](see:n9)\"", "line 3, column 8: the stage has no `n9`"),
    ] {
        let found = parse(&format!("interleave 1\nraft\n{line}\n")).diagnostics;
        let found = found.first().map(ToString::to_string).unwrap_or_default();
        assert!(found.starts_with(error), "{line}: {found}");
    }
}

#[test]
fn every_frame_under_load_has_requests_on_each_link_that_carries_them() {
    // Users send to the balancer, and round robin sends to each of three servers.
    for at_ms in (2_000..3_000).step_by(37) {
        let drawing = drawn("balancing\nstage graph\nat 0s load 100/s", at_ms);
        let streams = of_class(&drawing.elements, "stream");
        let has_dots = |it: &&&Element| it.children[1].shape != Shape::Path(String::new());
        assert_eq!(streams.iter().filter(has_dots).count(), 4, "at {at_ms} ms");
    }
    let quiet = drawn("balancing\nstage graph\nat 0s load 100/s\nat 1s load off", 3_000);
    assert_eq!(of_class(&quiet.elements, "stream").len(), 0);
}

#[test]
fn a_plot_names_the_faults_of_its_run() {
    let lines = "balancing\nshow n1 \"latency\"\nat 0s load 50/s\nat 4s crash n3";
    assert_eq!([3_000, 8_000].map(|at| count(&drawn(lines, at), " crashes")), [0, 1]);
}

#[test]
fn a_ring_of_few_keys_fills_a_phone_and_names_each_key() {
    let lines = "consistent_hashing nodes=4 clients=0 copies=1 tokens=1 keys=20\nshow \"ring\"";
    let (drawing, mut keys) = (drawn(lines, 100), Vec::new());
    for element in &drawing.elements {
        element.visit_texts(Point::default(), &mut |element, area| match &element.shape {
            Shape::Text { text, .. } if text.starts_with('k') && text.len() <= 3 => keys.push(area),
            _ => {}
        });
    }
    assert_eq!(keys.len(), 20);
    let left = keys.iter().map(|key| key.at.x).fold(f64::MAX, f64::min);
    let right = keys.iter().map(|key| key.right()).fold(0.0, f64::max);
    // The keys stand inside the ring, whose size follows from the height of the stage.
    assert!(right - left > PHONE.1 * 0.43, "from {left} to {right}");
}
