//! A rule that is off is named, and no sentence calls a smaller quorum a majority.

use interleave::draw::still::Still;
use interleave::draw::{Element, Shape, Theme, stage, svg};
use interleave::formats::{mermaid, walk::Window};
use interleave::lesson::moment::Moment;
use interleave::player::command::Command;
use interleave::player::tuning::Setting;
use interleave::scenario::{free_play, library, parse_full};
use interleave::sim::session::Watch;
use interleave::view::{MILLISECOND, SECOND};

use crate::laboratory::{STAGES, open, receive, take};

/// The text of the notice about rules among some elements.
fn notice(elements: &[Element]) -> String {
    let line = |it: &Element| match &it.shape {
        Shape::Text { text, .. } => text.clone(),
        _ => String::new(),
    };
    let own = |it: &Element| match &*it.class {
        "rules-off" => Vec::from_iter(it.children.iter().map(line)).join(" "),
        _ => notice(&it.children),
    };
    elements.iter().map(own).collect()
}

#[test]
fn the_receiver_of_a_link_sees_each_rule_that_is_off_at_every_size() {
    for play in &free_play::ALL {
        for flaw in open(play.text).scene().info.flaws {
            let mut lab = open(play.text);
            lab.apply(Command::SeekTime(300 * MILLISECOND));
            assert_eq!(notice(&lab.read().figure(STAGES[0]).elements), "");
            lab.apply(Command::Tune(Setting::Flaw(flaw.id, true)));
            take(&mut lab, "isolate n1");
            let mut friend = receive(&mut lab);
            for size in STAGES.into_iter().chain([(320.0, 160.0)]) {
                friend.apply(Command::Resize(size.0, size.1));
                let (area, figure) = (friend.shell().layouts[0].foot, friend.read().figure(size));
                for said in [&stage::foot(&friend.scene().staged, area, true), &figure.elements] {
                    let (said, name) = (notice(said), flaw.id.replace('_', " "));
                    let wanted = [format!(". {}", flaw.doc), format!(" (flaw: {name})")];
                    let rest = said.strip_prefix("A rule is off");
                    assert!(
                        wanted.iter().any(|it| Some(&**it) == rest),
                        "{name}, {size:?}: {said}"
                    );
                }
            }
        }
    }
}

#[test]
fn every_picture_and_chart_of_the_library_says_whether_a_rule_is_off() {
    for entry in library::all().iter().filter(|entry| entry.text.contains("flaw ")) {
        let scenario = parse_full(entry.text).expect("the library reads");
        let flawed = scenario.lanes().filter(|it| it.setup.params.flaws.contains(&true)).count();
        let mut run = scenario.start(Watch::ALL).expect("it starts");
        let lanes = stage::lanes(&scenario, &*run);
        let figure = Still::of(&scenario, &*run, &lanes).figure(&mut *run, "", (360.0, 480.0));
        assert_eq!(notice(&figure.elements).matches(" off").count(), flawed, "{}", entry.id);

        let runs =
            Vec::from_iter([Some(&*run), run.beside()].into_iter().flatten().map(|it| ("", it)));
        let chart = mermaid::draw("", &[], &runs, Window::ALL).text;
        assert_eq!(chart.matches(" off. ").count(), flawed, "{chart}");
    }
}

#[test]
fn a_lesson_keeps_its_flaw_to_itself() {
    let lessons = interleave::lesson::library::all_full().expect("the course reads");
    let lesson = lessons.iter().find(|it| it.id == "challenge-raft").expect("a lesson");
    let place = lesson.steps.iter().position(|step| step.scenario.contains("\nflaw "));
    let mut moment = Moment::of(lesson, place.expect("a flaw"), false).expect("a step");
    assert_eq!(notice(&moment.figure("", STAGES[2]).elements), "");
}

/// In each run, a step is taken with fewer than a majority.
#[test]
fn no_trace_card_or_picture_calls_a_smaller_quorum_a_majority() {
    let split = "at 0s partition n1 n2 c1 | n3 n4 n5";
    let raft = format!("flaw quorum_too_small\nshow n1.majority\n{split}\nat 0s fire n1 election");
    let runs = [
        (
            format!(
                "raft nodes=5 clients=1 reads=index check_quorum=on\n{raft}\nat 0.5s c1 get x\nat 1s isolate n1"
            ),
            "read_confirmed quorum_lost committed",
        ),
        (
            format!("raft nodes=5 clients=1 changes=joint\n{raft}\nat 0.5s n1 remove n5"),
            "joint_committed",
        ),
        (
            format!("paxos nodes=5 clients=1\nflaw quorum_too_small\n{split}\nat 0s c1 propose x"),
            "learned",
        ),
        (
            format!(
                "paxos nodes=5 clients=1 phase1_quorum=2 phase2_quorum=2\n{split}\nat 0s c1 propose x"
            ),
            "learned",
        ),
        (
            format!(
                "multi_paxos nodes=5 clients=1\nflaw quorum_too_small\n{split}\nat 1s c1 put x 1"
            ),
            "became_leader",
        ),
        (
            format!(
                "multi_paxos nodes=5 clients=1 phase1_quorum=2 phase2_quorum=2\n{split}\nat 1s c1 put x 1"
            ),
            "became_leader",
        ),
        ("pbft\nflaw quorum_too_small\nat 0s c1 put x 1".to_string(), ""),
        (
            "ben_or nodes=5\nflaw majority_of_heard\nat 0s crash n4\nat 0s crash n5".to_string(),
            "proposed",
        ),
        (
            "atomic_register clients=1\nflaw version_not_asked\nat 0s c1 put x 1".to_string(),
            "version_taken",
        ),
        ("primary_replica nodes=2\nat 0s crash n1\nat 0.1s n2 promote".to_string(), "takes_over"),
    ];
    for (text, wanted) in runs {
        let mut lab = open(&format!("interleave 1\n{text}\nuntil 2s\n"));
        // These two need a true majority for their later steps.
        let is_partial =
            text.starts_with("ben_or") || text.starts_with("atomic") || text.starts_with("primary");
        for at in (0..2 * SECOND).step_by(100_000).filter(|_| !is_partial) {
            lab.apply(Command::SeekTime(at));
            let picture = svg::write(&lab.read().figure(STAGES[2]), Theme::Light);
            let said = format!("{picture} {:?}", lab.read().outlooks());
            // No majority has accepted what a flawed learner learns, and a violation says so.
            assert!(
                !said.replace("no majority", "").contains("ajorit"),
                "{text}\nat {at}us: {said}"
            );
        }
        lab.apply(Command::SeekTime(2 * SECOND));
        let events =
            Vec::from_iter((1..=lab.scene().step).filter_map(|step| lab.read().event(step)));
        let notes = || events.iter().flat_map(|event| &event.notes);
        for id in wanted.split_whitespace() {
            let first =
                notes().find(|note| note.id == id).unwrap_or_else(|| panic!("{text}: no {id}"));
            assert!(!first.plain.contains("ajorit"), "{first:?}");
        }
        let wrong = notes().find(|note| format!("{}{}", note.text, note.plain).contains("ajorit"));
        assert!(is_partial || wrong.is_none(), "{text}: {wrong:?}");
    }
}

#[test]
fn a_rule_speaks_of_a_majority_only_if_a_smaller_quorum_strikes_it_out() {
    for protocol in ["raft", "paxos", "multi_paxos", "pbft"] {
        let mut lab = open(&format!("interleave 1\n{protocol}\n"));
        for rule in lab.read().session().rules().iter().flat_map(|group| group.rules) {
            let says_so = rule.text.replace("by default, a majority", "").contains("ajorit");
            assert!(!says_so || rule.flaws.contains(&"quorum_too_small"), "{}", rule.text);
        }
    }
}
