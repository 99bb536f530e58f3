//! In every protocol, a refused command gets a warning, and a history without answers is undecided.

use std::collections::BTreeSet;

use interleave::check::Limits;
use interleave::protocols::CATALOG;
use interleave::scenario::parse;
use interleave::sim::action::{Action, Target};
use interleave::sim::command;
use interleave::sim::rng::Rng;
use interleave::sim::session::{Session, Watch};
use interleave::spec::Consistency;
use interleave::types::{MILLISECOND, NodeId, SECOND};

/// Returns true if the id of a note says that it is a refusal.
fn is_refusal(note: &str) -> bool {
    let words = ["refused", "wrong_node", "not_a", "already", "as_before", "nothing_", "unchanged"];
    words.iter().any(|word| note.contains(word))
}

/// When and where the next events happen, with the number of messages that each sends.
fn future(mut run: Box<dyn Session>) -> Vec<(u64, Option<NodeId>, usize)> {
    let start = run.step_count();
    run.run_to(run.now() + SECOND, 30);
    let events = (start + 1..=run.step_count()).filter_map(|step| run.event(step));
    events.map(|event| (event.at, event.node, event.sent.len())).collect()
}

#[test]
fn a_command_is_reported_if_it_is_refused_and_only_if_it_changes_nothing() {
    let (mut reported, mut wrong) = (BTreeSet::new(), BTreeSet::new());
    for entry in CATALOG.iter().filter(|entry| !entry.info.commands.is_empty()) {
        let (id, mut rng) = (entry.info.id, Rng::new(1));
        let scenario = parse(&format!("interleave 1\n{id}\n")).scenario.expect("a valid text");
        let mut run = scenario.start(Watch::ALL).expect("it starts");
        run.watch_actions();
        for _ in 0..120 {
            run.run_to(run.now() + rng.below(30 * MILLISECOND), u64::MAX);
            let node = NodeId(rng.below(run.names().servers.into()) as u32);
            let Some(words) = command::random(entry.info, run.names(), node, &mut rng) else {
                continue;
            };
            let (before, known) = (run.fork(), run.idle_actions().len());
            run.act(Action::Command { target: Target::Node(node), words }).expect("it is valid");
            let event = run.event(run.step_count()).expect("its event");
            let note = event.notes.first().map_or("", |note| note.id);
            if run.idle_actions().len() > known {
                reported.insert(format!("{id} {note}"));
                if future(run.fork()) != future(before) {
                    wrong.insert(format!("{id}: `{note}` has an effect"));
                }
            } else if is_refusal(note) {
                wrong.insert(format!("{id}: `{note}` is not reported"));
            }
        }
    }
    assert_eq!(wrong, BTreeSet::new());
    assert!(reported.len() >= 30, "{reported:?}");
}

#[test]
fn a_history_without_answers_is_undecided_for_every_model() {
    for entry in CATALOG.iter().filter(|entry| !entry.service.ops.is_empty()) {
        for requests in ["", "at 0.1s c1 random 3\n"] {
            let text = format!("interleave 1\n{}\nat 0s crash all\n{requests}", entry.info.id);
            let scenario = parse(&text).scenario.expect("a valid text");
            let mut run = scenario.start(Watch::RAW).expect("it starts");
            run.run_to(scenario.until, u64::MAX);
            for model in Consistency::ALL {
                let judgement = run.judge(model.what, &Limits::default());
                assert_eq!((judgement.kept, judgement.needs_calls), (None, true), "{text}");
            }
        }
    }
}
