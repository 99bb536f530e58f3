//! Fields, questions and facts.

use super::{Exercise, fill, given};
use interleave::draw::{Point, Theme, svg};
use interleave::lesson::{self, review::review_step};
use interleave::protocols::CATALOG;
use interleave::scenario::{free_play, parse_full, run};
use interleave_exercise::ring::{self, Item};
use interleave_exercise::{Edit, Field, Form, KINDS, Key, Paper, answers, begin};

fn fields(exercise: &Exercise) -> Vec<Field> {
    let Form { fields, nodes, more, .. } = Form::of(&exercise.0).expect("it has a form");
    nodes.into_iter().chain(more).flat_map(|(_, row)| row).chain(fields).collect()
}

#[test]
fn every_protocol_with_questions_has_an_exercise_without_warnings() {
    for entry in CATALOG.iter().filter(|it| !(it.questions)().is_empty() && it.statements.is_none())
    {
        let exercise = Exercise::new(entry.info.id);
        assert!(exercise.0.asked.is_some() && !fields(&exercise).is_empty(), "{}", entry.info.id);
        assert_eq!(exercise.0.warnings(), [""; 0]);
        for answer in answers::all(&exercise.0, &*exercise.run()) {
            assert!(!answer.text.contains("no answer"), "{answer:?}");
        }
    }
}

#[test]
fn every_choice_is_taken_and_shown_again() {
    for (protocol, _) in KINDS.into_iter().filter(|kind| kind.0 != "sql") {
        for field in fields(&Exercise::new(protocol)) {
            // Whether a server can lead depends on its log.
            let is_role = matches!(field.key, Key::Given(_, "role"));
            for (value, _) in field.choices.iter().filter(|_| !is_role) {
                let after = fields(Exercise::new(protocol).set(field.key, value));
                assert!(
                    after.iter().any(|it| it.key == field.key && it.value == *value),
                    "{value}"
                );
            }
        }
    }
}

#[test]
fn any_input_is_refused_or_leaves_a_form() {
    let long = "7 ".repeat(300);
    let inputs =
        ["", "0", "-1", "2", "64", "99999999999999999999", "#", "\"", "é ß", "a=", ">", ".", &long];
    for (protocol, _) in KINDS.into_iter().filter(|kind| kind.0 != "sql") {
        let exercise = Exercise::new(protocol);
        for field in fields(&exercise).iter().filter(|field| field.choices.is_empty()) {
            for input in inputs {
                if let Ok(new) = fill(field.key, input).apply(&exercise.0) {
                    assert!(Form::of(&new).is_some(), "{:?} = {input}", field.key);
                }
            }
        }
    }
}

#[test]
fn set_up_keeps_an_own_text_and_replaces_a_story() {
    let own = "interleave 1\nraft nodes=3  # mine\ngiven n1 log 1\n";
    assert_eq!(begin(&Exercise::of(own).0), Some(own.replace("given", "exercise\ngiven")));
    assert_eq!(begin(&Exercise::of(free_play::ALL[0].text).0), Some(Exercise::new("raft").text()));
}

#[test]
fn questions_follow_renamed_servers_and_keys() {
    let mut ring = Exercise::new("consistent_hashing");
    ring.set(Key::Keys, "k1=10 B=77").ask(&["keys B", "owner B", "copies k1"]);
    ring.set(given(2, "name"), "Berlin").set(Key::Keys, "apple=10 B=80");
    assert_eq!(ring.questions(), ["owners", "keys n2", "owner B", "copies apple"]);

    let mut paxos = Exercise::new("paxos");
    paxos.ask(&["must_propose X Z"]).set(given(5, "name"), "W");
    assert_eq!(paxos.questions().last().unwrap(), "must_propose X n5");
}

#[test]
fn impossible_states_are_refused_with_the_reason() {
    let raft = Exercise::new("raft");
    raft.assert_refuses(given(1, "log"), "2 1", "never decrease");
    raft.assert_refuses(given(1, "log"), "1 2 2", "Log Matching");
    raft.assert_refuses(given(2, "commit_index"), "4", "has committed index 4");
    raft.assert_refuses(given(1, "term"), "2", "n3 has an entry of term 3, but no majority");
    raft.assert_refuses(Key::Setting("nodes"), "10", "9");
    Exercise::new("consistent_hashing").assert_refuses(given(1, "place"), "360", "359");
}

#[test]
fn fields_can_be_filled_in_any_order() {
    let mut raft = Exercise::new("raft");
    let values = [("commit_index", "2"), ("term", "4"), ("log", "1, 1")];
    raft.edit(Edit::AddNode)
        .edit(Edit::Fill(values.map(|(word, it)| (given(4, word), it.into())).into()));
    assert!(raft.text().contains("n4 log 1 1\ngiven n4 term 4\ngiven n4 commit_index 2\n"));
    assert_eq!(raft.set(Key::Setting("nodes"), "3").text(), Exercise::new("raft").text());
}

#[test]
fn a_new_name_keeps_the_moves_and_an_equal_value() {
    let mut paxos =
        Exercise::of(&(Exercise::new("paxos").text() + "A propose 2 A\ndeliver A > X\n"));
    assert!(paxos.set(given(1, "name"), "P1").text().ends_with("n1 propose 2 A\ndeliver n1 > X\n"));
    assert_eq!(paxos.answer("chosen"), "none");
    assert_eq!(paxos.set(Key::Delivery, "automatic").answer("chosen"), "A");
}

#[test]
fn a_new_server_takes_keys_from_its_successor() {
    let mut hashing = Exercise::new("consistent_hashing");
    let before = hashing.0.clone();
    hashing.edit(Edit::AddNode).edit(Edit::Place(Item::Token(205), 200));
    assert!(hashing.text().contains("given n4 name D\ngiven n4 place 200\n"));
    assert_eq!(ring::moved(&before, &hashing.0).as_deref(), Some("k3 moves from C to D."));
    assert_eq!(hashing.edit(Edit::Place(Item::Key("k1".into()), 31)).answer("owner k1"), "B");

    let left = |it: &Exercise| ring::position(&it.0, Point::new(50.0, 50.0), Point::new(0.0, 50.0));
    assert_eq!(left(&hashing), Some(270));
    assert_eq!(
        left(&Exercise::of("interleave 1\nconsistent_hashing size=360\ngiven n1 place -5")),
        Some(-90)
    );
}

#[test]
fn copies_skip_a_server_in_the_same_rack() {
    let mut hashing = Exercise::new("consistent_hashing");
    hashing.set(Key::Setting("copies"), "2").column("rack", &["East", "East", "West"]);
    assert_eq!(hashing.answer("copies k1"), "A B");
    assert_eq!(hashing.set(Key::Setting("racks"), "on").answer("copies k1"), "A C");
    let paper = Paper::of(&hashing.0, &*hashing.run());
    let values = paper.values();
    let blanked: String = paper.usual_blanks().1.iter().map(|it| &*values[*it].0).collect();
    assert_eq!(blanked, "ACBCCACAAC");
    assert!(["360", "East", "West"].iter().all(|word| values.iter().any(|it| it.0 == *word)));
}

#[test]
fn answers_are_facts() {
    for (protocol, fact, holds) in [
        ("raft", "could_win = n3 n2", true),
        ("raft", "could_win = n3", false),
        ("raft", "could_win != n3", true),
        ("raft", "safe >= 3", false),
        ("consistent_hashing", "keys B = k2", true),
        ("consistent_hashing", "owners = A B C C A", true),
        ("consistent_hashing", "owners = A B C A C", false),
        ("clocks", "lamport a != 1", false),
    ] {
        let text = format!("{}expect at end answer {fact}", Exercise::new(protocol).text());
        assert_eq!(
            run::run(&Exercise::of(&text).0).unwrap().failures().is_empty(),
            holds,
            "{fact}"
        );
    }
}

#[test]
fn a_wrong_question_is_an_error_at_its_word() {
    for (lines, column, words) in [
        ("raft\nask could_wim", 5, "could_win"),
        ("raft\nask safe n1", 5, "wrong number"),
        ("raft\nexpect at end answer voters = n1", 22, "voters SERVER"),
        ("ping\nexercise", 1, "with questions"),
    ] {
        let faults = parse_full(&format!("interleave 1\n{lines}")).err().expect(lines);
        assert!(faults[0].column == column && faults[0].text().contains(words), "{faults:?}");
    }
}

#[test]
fn names_mean_the_nodes_that_carry_them() {
    let script =
        |lines: &str| Exercise::of(&format!("interleave 1\n{lines}")).0.setup.script.clone();
    let clocks =
        "clocks\nclock off\ngiven n1 name Ask\ngiven n2 name Answer\nexpect always Answer up\n";
    assert_eq!(script(&format!("{clocks}Ask step")), script(&format!("{clocks}n1 step")));
    let chord = "chord nodes=3\ngiven n1 id 8\ngiven n2 id 20\ngiven n3 id 40\nat 1s crash";
    assert_eq!(script(&format!("{chord} P8")), script(&format!("{chord} n1")));
}

#[test]
fn a_smaller_ring_scales_the_positions_that_do_not_fit() {
    let mut hashing = Exercise::new("consistent_hashing");
    assert!(hashing.set(Key::Setting("size"), "320").text().contains("n2 place 130\n"));
    assert!(hashing.set(Key::Setting("size"), "32").text().contains("n2 place 13\n"));
    assert_eq!(hashing.answer("owners"), "A B C C A");
    assert_eq!(Exercise::new("chord").set(Key::Setting("bits"), "4").answer("owner 6"), "10");
}

#[test]
fn a_new_schedule_keeps_only_the_values_that_fit_it() {
    let mut schedule = Exercise::new("timestamp_ordering");
    schedule
        .set(Key::Rows, "x=5 y=6 z=7")
        .set(Key::Timestamps, "20 10")
        .set(Key::Steps, "r1(y) r1(z=3)");
    assert_eq!(
        Vec::from_iter(fields(&schedule).into_iter().map(|it| it.value))[1..],
        ["y=6 z=3", ""]
    );
}

#[test]
fn a_schedule_keeps_the_lines_of_its_author() {
    let own = "# Sheet 4\nexpect at end answer committed = T1 T2\n";
    let text = Exercise::new("mvcc").text().replace("Your schedule: read committed", "Task 2");
    let mut schedule = Exercise::of(&(text + own));
    let text = schedule.set(Key::Steps, "r1(x) r2(x)").set(Key::Level, "snapshot").text();
    assert!(text.ends_with(own) && text.contains("title \"Task 2\""), "{text}");
    assert_eq!(text.matches('#').count(), 2, "{text}");
}

#[test]
fn an_answer_decides_the_question_of_a_lesson() {
    let problems = |right: &str| {
        let text = format!(
            "---\ntitle: Logs\nquestion: Who can win?\ntopic: Elections\nabout: raft\n\
             description: Three logs.\nminutes: 3\n---\n\n```scenario\n{}until 1s\n```\n\n\
             ## Three logs\nCompare their last entries.\n\n```predict\nquestion: Who could win?\n\
             run to: 10ms\nchoice: Two servers | answer could_win = {right}\n\
             choice: Only n2 | answer could_win = n2\nwhy not: Terms come before lengths.\n\
             why: n1 would vote for both.\n```\n",
            Exercise::new("raft").text()
        );
        review_step(&lesson::read::read("logs", &text).unwrap().steps[0])
    };
    assert!(problems("n2 n3").is_empty(), "{:?}", problems("n2 n3"));
    assert!(!problems("n1 n2").is_empty());
}

#[test]
fn the_longest_schedule_is_drawn_whole() {
    let mut schedule = Exercise::new("mvcc");
    schedule.set(
        Key::Steps,
        &format!("w1(x) w2(x) r3(y) r4(y) r5(y) r6(y) r7(y) {}c1", "r8(y) ".repeat(32)),
    );
    for level in interleave_exercise::schedule::LEVELS {
        schedule.set(Key::Level, level);
        let values = Paper::of(&schedule.0, &*schedule.run()).values();
        let count = |word: &str| values.iter().filter(|it| it.0 == word).count();
        assert!(count("write") >= 2 && count("read") >= 37, "{level}: {values:?}");
    }
}

#[test]
fn a_question_about_clocks_keeps_their_rates() {
    let mut clocks = Exercise::new("clocks");
    clocks.column("rate", &["6"]).column("events", &[". a"]);
    let paper = Paper::of(&clocks.0, &*clocks.run());
    let values = Vec::from_iter(paper.values().into_iter().map(|it| it.0));
    assert!(
        values.join(" ").contains("P adds 6 to its Lamport time with each tick."),
        "{values:?}"
    );
    let blanked = Vec::from_iter(paper.usual_blanks().1.iter().map(|it| &values[*it]));
    assert_eq!(blanked, ["[1,0,0]", "12"]);
}

#[test]
fn a_question_about_a_schedule_keeps_its_start_and_hides_its_results() {
    let mut schedule = Exercise::new("mvcc");
    schedule.set(Key::Steps, "r1(x=71) r2(y) w1(y=3) w2(x=4) c1 c2");
    let mut question = |level| {
        schedule.set(Key::Level, level);
        let paper = Paper::of(&schedule.0, &*schedule.run());
        svg::write(&paper.question(&paper.usual_blanks().1), Theme::Light)
    };
    let locks = question("serializable_locks");
    assert_eq!(["failed", "waits", "dasharray"].map(|it| locks.contains(it)), [false; 3]);
    assert!(question("timestamp_ordering").contains(">6<"), "the steps keep their numbers");
    let file = question("read_committed");
    let parts = ["x=71", "write y 3", "commit 1", "→ 71", ">71<", "✓", "no order"];
    assert_eq!(parts.map(|it| file.contains(it)), [true, true, true, false, false, false, false]);
}

#[test]
fn a_question_and_its_answer_name_the_rule_that_is_off() {
    let raft = Exercise::of(
        "interleave 1\nraft nodes=3 clients=0\nflaw vote_without_log_check\nclock off\n\
         given n1 log 1\ngiven n2 log 1 1\ngiven n3 log 1 1\nask could_win",
    );
    let paper = Paper::of(&raft.0, &*raft.run());
    assert!(svg::write(&paper.question(&[]), Theme::Light).contains("A rule is off"));
    let answer = interleave_exercise::answers::all(&raft.0, &*raft.run()).remove(0).text;
    assert!(answer.starts_with("n1, n2 or n3") && answer.contains("do not compare"), "{answer}");
}

#[test]
fn an_answer_blames_a_given_state_that_cannot_be_reached() {
    let raft = Exercise::of(
        "interleave 1\nraft nodes=3 clients=0\nclock off\ngiven n1 log 1 1\n\
         given n1 commit_index 2\nask safe",
    );
    let answer = interleave_exercise::answers::all(&raft.0, &*raft.run()).remove(0).text;
    assert!(answer.contains("cannot reach the given state"), "{answer}");
}
