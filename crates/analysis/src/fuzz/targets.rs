//! The targets of actions.

use interleave_sim::action::{Action, Rule, Target};
use interleave_sim::session::Setup;

/// Names each part that has a single node as a group, which is how its name is read from a text.
pub fn name_single_nodes(setup: &mut Setup) {
    let mut script = std::mem::take(&mut setup.script);
    for line in &mut script {
        for_each_target(&mut line.action, &mut |target| {
            if let Target::Node(node) = *target
                && let Some(name) = setup.name_of(node)
                && setup.groups().any(|(group, _)| group == name)
            {
                *target = Target::Role(name);
            }
        });
    }
    setup.script = script;
}

/// Visits the targets of an action.
#[doc(hidden)]
pub fn for_each_target(action: &mut Action, target: &mut dyn FnMut(&mut Target)) {
    match action {
        Action::Crash(node)
        | Action::Restart(node)
        | Action::Resume(node)
        | Action::Isolate(node)
        | Action::Start(node)
        | Action::Wipe(node)
        | Action::Slow(node, _)
        | Action::Serve(node, _)
        | Action::Pause { target: node, .. }
        | Action::Command { target: node, .. }
        | Action::Fire { target: node, .. }
        | Action::Clock { target: node, .. } => target(node),
        Action::Partition(sides) => sides.iter_mut().flatten().for_each(target),
        Action::Cut(from, to, _)
        | Action::Hold(from, to, _)
        | Action::Release(from, to, _)
        | Action::Link(from, to, _, _)
        | Action::Bandwidth(Some((from, to, _)), _)
        | Action::Rule(Rule { from, to, .. }) => {
            target(from);
            target(to);
        }
        Action::Heal
        | Action::Network(_)
        | Action::Bandwidth(None, _)
        | Action::Load(_)
        | Action::Request { .. }
        | Action::Drop(_)
        | Action::Duplicate(_)
        | Action::Delay(..)
        | Action::Deliver(_) => {}
    }
}
