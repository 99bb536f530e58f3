//! Each action that the page offers on a node changes the run, or the trace says why it does not.
//!
//! A fault of a node that nobody needs changes nothing. So an action has to show its effect on each kind
//! of node in one of the protocol's scenarios.

use std::collections::BTreeMap;

use interleave::player::choices::{choices, shortcuts};
use interleave::player::command::Command;
use interleave::player::lab::Lab;
use interleave::player::query::Query;
use interleave::player::scene::Selection;
use interleave::player::shell::Shell;
use interleave::player::source::open_library;
use interleave::sim::action::Action;
use interleave::sim::session::Session;
use interleave::sim::trace::EventKind;
use interleave::types::{NodeId, Time};

/// The number of events that are compared.
const EVENTS: u64 = 400;

/// When and where the next events happen, with what they send and report.
fn future(run: &mut dyn Session, until: Time) -> Vec<(Time, Option<NodeId>, usize, usize)> {
    let start = run.step_count();
    run.run_to(until, EVENTS);
    let events = (start + 1..=run.step_count()).filter_map(|step| run.event(step));
    events.map(|event| (event.at, event.node, event.sent.len(), event.notes.len())).collect()
}

/// Returns true if no event happens at a node, so that it has no work that could be slow.
fn is_idle(run: &dyn Session, node: NodeId, until: Time) -> bool {
    future(&mut *run.fork(), until).iter().all(|(_, at_node, ..)| *at_node != Some(node))
}

fn acts_or_says_why(run: &dyn Session, (node, action): (NodeId, &Action), until: Time) -> bool {
    let mut changed = run.fork();
    changed.act(action.clone()).expect("an offered action is valid");
    let event = changed.event(changed.step_count()).expect("its event");
    let is_told = matches!(event.kind, EventKind::Action { no_effect: Some(_), .. });
    let (before, after) = (run.node(node), changed.node(node));
    let is_visible = match action {
        // A card that says so is no effect.
        Action::Slow(..) => false,
        Action::Isolate(_) => run.names().all().any(|to| changed.link(node, to).cut),
        _ => {
            (before.up, before.paused, before.crashes, before.view)
                != (after.up, after.paused, after.crashes, after.view)
        }
    };
    is_told
        || is_visible
        || !event.sent.is_empty()
        || !event.notes.is_empty()
        || future(&mut *changed, until) != future(&mut *run.fork(), until)
}

#[test]
fn every_action_on_a_node_changes_the_run_or_says_why_not() {
    let mut has_acted: BTreeMap<(&str, &str, String), bool> = BTreeMap::new();
    for (entry, scenario) in super::library().filter(|(_, scenario)| scenario.beside.is_none()) {
        let Ok(opened) = open_library(entry.id) else { panic!("{} does not open", entry.id) };
        let mut lab = Lab::new(opened, Shell::new(Query::parse("").0, false), || 0.0);
        let scene = lab.scene().clone();
        let reader = lab.read();
        let run = reader.session();
        for node in scene.names.all() {
            let offered = choices(&scene, Selection::Node(node))
                .into_iter()
                .chain(shortcuts(&scene, run, node));
            for choice in offered {
                let Command::Act(action) = &choice.command else { continue };
                let kind = (run.info().id, run.node(node).view.role, choice.label.to_string());
                if matches!(action, Action::Slow(..)) && is_idle(run, node, scenario.until) {
                    continue;
                }
                let known = has_acted.entry(kind).or_default();
                *known = *known || acts_or_says_why(run, (node, action), scenario.until);
            }
        }
    }
    assert!(has_acted.len() > 500, "{}", has_acted.len());
    has_acted.retain(|_, has_acted| !*has_acted);
    assert!(
        has_acted.is_empty(),
        "{:#?}",
        has_acted.keys().map(|it| format!("{it:?}")).collect::<Vec<_>>()
    );
}
