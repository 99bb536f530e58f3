//! Diagrams of events, and questions on paper.

use super::{Exercise, answer, fill, given};
use interleave::draw::{Theme, svg};
use interleave::types::NodeId;
use interleave_exercise::diagram::{Spot, Stroke};
use interleave_exercise::{Edit, Key, Paper};
use proptest::prelude::*;

fn spot(process: u32, column: u32) -> Spot {
    Spot { process: NodeId(process - 1), column }
}

fn example() -> Exercise {
    let mut clocks = Exercise::new("clocks");
    clocks.column("events", &["a b c", "d e", "f g"]).set(Key::Messages, "b -> d, e→g");
    clocks
}

/// Event `3 * p + k` is the kth of process p.
fn name(event: usize) -> String {
    format!("E{event}")
}

/// Warshall's closure of the order of the processes and of the messages.
fn closure(messages: &[(usize, usize)]) -> Vec<(usize, usize)> {
    let mut pairs = messages.to_vec();
    pairs.extend((0..9).filter(|event| event % 3 < 2).map(|event| (event, event + 1)));
    for (via, from, to) in (0..729).map(|it| (it / 81, it / 9 % 9, it % 9)) {
        if pairs.contains(&(from, via))
            && pairs.contains(&(via, to))
            && !pairs.contains(&(from, to))
        {
            pairs.push((from, to));
        }
    }
    pairs
}

/// Every state that some order of the events passes through, as the number of events of each process.
fn reachable(messages: &[(usize, usize)]) -> Vec<[usize; 3]> {
    let (mut found, mut open) = (Vec::new(), vec![[0; 3]]);
    while let Some(state) = open.pop() {
        for process in (0..3).filter(|it| state[*it] < 3) {
            let (event, mut next) = (3 * process + state[process], state);
            next[process] += 1;
            let waits =
                messages.iter().any(|&(from, to)| to == event && state[from / 3] <= from % 3);
            if !waits && !found.contains(&next) {
                found.push(next);
                open.push(next);
            }
        }
    }
    found
}

proptest! {
    #[test]
    fn orders_and_cuts_agree_with_brute_force(events in Just(Vec::from_iter(0..9)).prop_shuffle()) {
        check_against_brute_force(&events);
    }
}

fn check_against_brute_force(events: &[usize]) {
    let pairs = events.as_chunks::<2>().0.iter().map(|pair| (pair[0], pair[1]));
    let messages = Vec::from_iter(pairs.filter(|(from, to)| from / 3 != to / 3));
    let typed =
        Vec::from_iter(messages.iter().map(|(from, to)| format!("E{from}>E{to}"))).join(" ");
    let (before, states) = (closure(&messages), reachable(&messages));
    let mut clocks = Exercise::new("clocks");
    clocks.column("events", &["E0 E1 E2", "E3 E4 E5", "E6 E7 E8"]);
    if !states.contains(&[3; 3]) {
        return clocks.assert_refuses(Key::Messages, &typed, "cycle");
    }
    let run = clocks.set(Key::Messages, &typed).run();
    for (a, b) in (0..81).map(|it| (it / 9, it % 9)) {
        let order = answer(&*run, &format!("order E{a} E{b}"));
        assert_eq!(
            [order == "before", order == "after"],
            [(a, b), (b, a)].map(|it| before.contains(&it))
        );
    }
    for cut in (1..64).map(|it| [it / 16, it / 4 % 4, it % 4]) {
        let last = (0..3).filter(|it| cut[*it] > 0).map(|it| name(3 * it + cut[it] - 1));
        let verdict = answer(&*run, &format!("cut {}", Vec::from_iter(last).join(" ")));
        assert_eq!(verdict == "consistent", states.contains(&cut), "{typed}: {cut:?}");
    }
}

#[test]
fn drawing_and_typing_give_the_same_text() {
    let mut drawn = Exercise::new("clocks");
    for stroke in [
        Stroke::Event(spot(1, 1)),
        Stroke::Event(spot(1, 2)),
        Stroke::Event(spot(1, 5)),
        Stroke::Move(spot(1, 5), 3),
        Stroke::Message(spot(1, 2), spot(2, 1)),
        Stroke::Event(spot(2, 4)),
        Stroke::Event(spot(3, 1)),
        Stroke::Message(spot(2, 4), spot(3, 5)),
        Stroke::Event(spot(3, 2)),
        Stroke::Erase(spot(3, 2)),
    ] {
        drawn.edit(Edit::Draw(stroke));
    }
    assert_eq!(drawn.text(), example().text());
    assert_eq!(drawn.answer("path a g"), "a b d e g");
    assert_eq!(drawn.answer("concurrent c"), "d e f g");
    assert_eq!(drawn.answer("total_order"), "a f b c d e g");
    assert_eq!(drawn.edit(Edit::Clear).text(), Exercise::new("clocks").text());
}

#[test]
fn messages_follow_renamed_and_inserted_events() {
    let mut clocks = example();
    assert_eq!(clocks.set(given(2, "events"), "x y").answer("path b g"), "b x y g");
    assert_eq!(clocks.set(given(2, "events"), "w x y").answer("path b g"), "b x y g");
    assert_eq!(clocks.set(Key::Messages, "b>x b>g").answer("path b g"), "b g");
}

#[test]
fn questions_and_cuts_follow_renamed_events() {
    let expectation = "expect at end answer order a d = before # mine\n";
    let mut clocks = Exercise::of(&(example().text() + expectation));
    clocks.ask(&["order b g", "lamport P.2"]);
    clocks.edit(Edit::Draw(Stroke::Cut(vec![spot(1, 1), spot(2, 3)])));
    // Some new names are the old names of other events.
    clocks.set(given(1, "events"), "b c x").set(given(2, "events"), "y z");
    assert_eq!(clocks.questions(), ["order c g", "lamport P.2", "cut b y"]);
    assert!(clocks.text().contains("answer order b y = before # mine\n"), "{}", clocks.text());
    assert_eq!(clocks.set(given(1, "name"), "Alice").questions()[1], "lamport n1.2");
    assert_eq!(clocks.answer("lamport n1.2"), "2");
}

#[test]
fn an_edit_reports_the_questions_that_went_with_their_events() {
    let mut clocks = example();
    clocks.ask(&["order b g", "vector g", "lamport a"]);
    let report = |edit: Edit| edit.dropped_questions(&clocks.0, &edit.apply(&clocks.0).unwrap());
    let removed = |what| Some(format!("This change also removed {what}."));
    assert_eq!(report(Edit::Draw(Stroke::Erase(spot(1, 1)))), removed("a question"));
    assert_eq!(report(fill(Key::Setting("nodes"), "2")), removed("2 questions"));
    assert_eq!(report(fill(given(3, "events"), "x y")), None);
    assert_eq!(report(Edit::Forget(vec!["vector".into(), "g".into()])), None);
}

#[test]
fn an_increment_follows_the_maximum() {
    let mut clocks = example();
    clocks.column("lamport", &["10"]).column("increment", &["2", "3"]);
    assert_eq!(
        ["b", "d", "g"].map(|it| clocks.answer(&format!("lamport {it}"))),
        ["14", "17", "21"]
    );
}

#[test]
fn impossible_diagrams_are_refused() {
    let clocks = example();
    clocks.assert_refuses(Key::Messages, "a>b", "same process");
    clocks.assert_refuses(Key::Messages, "a>d f>d", "already receives");
    clocks.assert_refuses(Key::Messages, "a>z", "no event `z`");
    clocks.assert_refuses(given(2, "events"), "a", "Two events");
    clocks.assert_refuses(given(2, "vector"), "4 0 0", "counted only to 0");
}

#[test]
fn a_question_gives_away_neither_its_blanks_nor_its_answers() {
    let mut clocks = example();
    clocks.edit(Edit::Draw(Stroke::Cut(vec![spot(1, 1), spot(2, 3)])));
    let paper = Paper::of(&clocks.0, &*clocks.run());
    let blank = paper.values().iter().position(|(value, _)| value == "[2,2,2]").unwrap();
    let [question, solution] =
        [paper.question(&[blank]), paper.solution()].map(|it| svg::write(&it, Theme::Light));
    for shared in ["[2,2,0]", "Is the cut after a, d consistent?"] {
        assert!(question.contains(shared) && solution.contains(shared), "{shared}");
    }
    for secret in ["[2,2,2]", "inconsistent", "receipt of b → d"] {
        assert!(!question.contains(secret) && solution.contains(secret), "{secret}");
    }
}

#[test]
fn a_removed_process_takes_its_events_along() {
    assert_eq!(example().set(Key::Setting("nodes"), "2").answer("total_order"), "a b c d e");
}

#[test]
fn a_chart_as_a_question_has_blanks_within_its_labels_and_no_verdict() {
    let moves = "A propose 2 tea\n".to_string()
        + &["A > X", "A > Y", "X > A", "Y > A", "A > X", "A > Y"]
            .map(|it| format!("deliver {it}\n"))
            .concat();
    let mut paxos = Exercise::of(&(Exercise::new("paxos").text() + &moves));
    let run = paxos.set(Key::Picture, "spacetime").run();
    let paper = Paper::of(&paxos.0, &*run);
    let values = paper.values();
    let blanks = Vec::from_iter((0..values.len()).filter(|it| values[*it].0 == "tea"));
    let [question, solution] =
        [paper.question(&blanks), paper.solution()].map(|it| svg::write(&it, Theme::Light));
    assert!(solution.contains("(2, tea)") && solution.contains("is chosen"));
    assert!(
        question.contains("(2,<") && !question.contains("tea") && !question.contains("is chosen")
    );
}
