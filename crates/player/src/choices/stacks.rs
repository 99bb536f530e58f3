//! The actions on the stacks of a composed system, and on the arrows between them.

use super::regions::for_region;
use super::{Choice, KEPT, LOST, List, SLOW, isolated};
use crate::command::Command;
use crate::scene::{Scene, Selection, SharedNode};
use interleave_model::types::NodeId;
use interleave_model::view::Stack;
use interleave_sim::action::{Action, Direction, Target};
use interleave_sim::load::Slowdown;

/// Changes the usual actions on a node or a link into those on what its card or arrow stands for.
/// With `is_main`, they are the few that a tap shows. A region gets all of its actions here.
pub(super) fn adapt(scene: &Scene, what: Selection, list: &mut Vec<Choice>, is_main: bool) {
    match what {
        Selection::Node(node) => for_card(scene, node, list, is_main),
        Selection::Link(a, b) => for_arrow(scene, a, b, list),
        Selection::Region(place) => {
            if let Some(region) = scene.regions.get(place).filter(|_| !scene.locked) {
                let mut own = List::default();
                for_region(&mut own, scene, region);
                list.extend(own.0);
            }
        }
        Selection::Message(_) => {}
    }
}

fn for_card(scene: &Scene, node: NodeId, list: &mut Vec<Choice>, is_main: bool) {
    let board = &scene.staged.board;
    let Some(stack) = board.stack_of(node) else { return };
    let is_open = board.is_open(stack);
    if !is_open && stack.nodes.len() > 1 && stack.nodes[0] == node {
        list.retain(|choice| matches!(choice.command, Command::Stage(_)));
        if !scene.locked {
            list.splice(..0, for_stack(scene, stack, is_main));
        }
    } else if let Some(choice) = list.iter_mut().find(|it| it.key == Some("I"))
        && isolated(scene, node)
    {
        // A scene lacks the links that carry nothing, which are cut all the same.
        choice.command = Command::Act(reconnect(Target::Node(node)));
    }
    let (label, doc) = match is_open {
        true => ("Stack replicas", "Shows the replicas of the part as one card again."),
        false if stack.nodes.len() > 1 => ("Show replicas", "Shows a card for each replica."),
        false => return,
    };
    list.push(Choice { key: Some("O"), ..Choice::new(label, doc, Command::ToggleStack(node)) });
}

fn reconnect(target: Target) -> Action {
    Action::Release(target, Target::All, Direction::BothWays)
}

/// The faults of all replicas of a stack, and of one of them.
fn for_stack(scene: &Scene, stack: &Stack, is_main: bool) -> Vec<Choice> {
    let nodes: Vec<&SharedNode> = stack.nodes.iter().filter_map(|node| scene.node(*node)).collect();
    let (up, down): (Vec<&SharedNode>, Vec<&SharedNode>) = nodes.iter().partition(|node| node.up);
    let is_slow = |node: &&&SharedNode| scene.slowdown(node.id).is_some();
    let on_all = |label: &str, doc, key, action: &dyn Fn(Target) -> Action| {
        let actions = targets(scene, stack).into_iter().map(action).collect();
        Choice { key, ..Choice::new(label, doc, Command::ActAll(actions)) }
    };
    let on_one = |verb: &str, doc, node: &SharedNode, action: &dyn Fn(Target) -> Action| {
        let label = format!("{verb} {}", scene.cast.name(node.id));
        Choice::new(&label, doc, Command::Act(action(Target::Node(node.id))))
    };

    let mut list = Vec::new();
    if let Some(first) = up.first() {
        list.push(on_all("Crash all", "All replicas crash.", Some("C"), &Action::Crash));
        list.extend((up.len() > 1).then(|| on_one("Crash", LOST, first, &Action::Crash)));
    }
    if down.len() > 1 {
        let (doc, key) = ("The crashed replicas start again.", up.is_empty().then_some("C"));
        list.push(on_all("Restart all", doc, key, &Action::Restart));
    }
    list.extend(down.first().map(|first| on_one("Restart", KEPT, first, &Action::Restart)));

    let slowed = |by| move |target| Action::Slow(target, by);
    let has_slow = nodes.iter().any(|node| is_slow(&node));
    if has_slow {
        let doc = "All replicas work at their usual speed again.";
        list.push(on_all("Full speed", doc, None, &slowed(Slowdown::NONE)));
    }
    if let Some(first) = up.iter().find(|node| !is_slow(node)).filter(|_| !is_main || !has_slow) {
        let doc = "All replicas need five times as long for their work.";
        list.push(on_all("Slow down all", doc, None, &slowed(SLOW)));
        let doc = "This replica needs five times as long for its work.";
        list.extend((!is_main).then(|| on_one("Slow down", doc, first, &slowed(SLOW))));
    }

    let leaves = |a, b| stack.nodes.contains(&a) != stack.nodes.contains(&b);
    let mut border = scene.links.iter().filter(|link| leaves(link.a, link.b));
    if border.any(|link| link.there.cut || link.back.cut) {
        list.push(on_all(
            "Reconnect",
            "All links of the replicas work again.",
            Some("I"),
            &reconnect,
        ));
    } else if !is_main {
        list.push(on_all(
            "Cut off",
            "All links of the replicas are cut.",
            Some("I"),
            &Action::Isolate,
        ));
    }
    list
}

/// The part by its name or, if it has replicas in other regions, the nodes of this stack.
fn targets(scene: &Scene, stack: &Stack) -> Vec<Target> {
    match scene.board.stacks.iter().filter(|other| other.name == stack.name).count() {
        1 => vec![Target::Role(stack.name.clone())],
        _ => stack.nodes.iter().copied().map(Target::Node).collect(),
    }
}

/// Applies the actions on a link to all links between two cards.
fn for_arrow(scene: &Scene, a: NodeId, b: NodeId, list: &mut Vec<Choice>) {
    let board = &scene.staged.board;
    let ends = [a, b].map(|node| match board.stack_of(node) {
        Some(stack) if stack.room > 1 && !board.is_open(stack) => targets(scene, stack),
        _ => vec![Target::Node(node)],
    });
    // A link within a stack has no arrow.
    if ends[0] == ends[1] || ends == [a, b].map(|node| vec![Target::Node(node)]) {
        return;
    }
    // The form for exact values is about a single link.
    list.retain(|choice| !matches!(choice.command, Command::Form(_)));
    for choice in list {
        let Command::Act(action) = &choice.command else { continue };
        let between = |(one, other): (&Target, &Target)| {
            let mut action = action.clone();
            if let Action::Cut(a, b, _)
            | Action::Hold(a, b, _)
            | Action::Release(a, b, _)
            | Action::Link(a, b, ..) = &mut action
            {
                (*a, *b) = (one.clone(), other.clone());
            }
            action
        };
        let pairs = ends[0].iter().flat_map(|one| ends[1].iter().map(move |other| (one, other)));
        choice.command = Command::ActAll(pairs.map(between).collect());
    }
}
