//! Records which nodes an action disturbs, and until when. The user's code owes no answer meanwhile.

use super::cluster::Cluster;
use super::intervene::{find_message, is_blocked, resolve, restores_nothing};
use crate::description::action::{Action, Rule, RuleEffect, Target};
use crate::machine::core::Disturbances;
use interleave_model::types::NodeId;

/// The disturbances before an action.
pub struct Recorded(Option<Box<Disturbances>>);

impl Recorded {
    /// Forgets the action, which has turned out to have no effect.
    pub fn undo(self, cluster: &mut Cluster) {
        cluster.world.core.disturbances = self.0;
    }
}

/// Records an action before it is performed, because a call that it ends is judged at once.
pub fn record(cluster: &mut Cluster, action: &Action) -> Option<Recorded> {
    let is_work = matches!(action, Action::Request { .. } | Action::Load(_));
    if is_work || !cluster.engine.runs_code() || restores_nothing(cluster, action) {
        return None;
    }
    let (nodes, core) = (disturbed(cluster, action), &mut cluster.world.core);
    let changing_until = match action {
        Action::Rule(Rule { until, effect: RuleEffect::Delay(by), .. }) => until + by,
        Action::Rule(rule) => rule.until,
        Action::Delay(_, by) => core.now.saturating_add(*by),
        _ => core.now,
    };
    let until = match action {
        Action::Pause { length: Some(length), .. } => core.now.saturating_add(*length),
        _ => changing_until,
    };
    let before = Recorded(core.disturbances.clone());
    let all = core.disturbances.get_or_insert_with(|| {
        Box::new(Disturbances { until, changing_until, nodes: vec![None; core.nodes.len()].into() })
    });
    all.until = all.until.max(until);
    all.changing_until = all.changing_until.max(changing_until);
    for node in nodes {
        if let Some(own) = all.nodes.get_mut(node.index()) {
            *own = Some(until).max(*own);
        }
    }
    Some(before)
}

/// The nodes that an action is about. Of the ends of a link or a message, only a client counts.
fn disturbed(cluster: &Cluster, action: &Action) -> Vec<NodeId> {
    let (core, names) = (&cluster.world.core, cluster.world.names());
    let nodes = |target: &Target| resolve(cluster, target).unwrap_or_default();
    let mut ends = match action {
        Action::Request { .. } | Action::Load(_) => Vec::new(),
        Action::Crash(target)
        | Action::Restart(target)
        | Action::Start(target)
        | Action::Wipe(target)
        | Action::Resume(target)
        | Action::Isolate(target)
        | Action::Slow(target, _)
        | Action::Serve(target, _)
        | Action::Pause { target, .. }
        | Action::Command { target, .. }
        | Action::Fire { target, .. }
        | Action::Clock { target, .. } => return nodes(target),
        Action::Partition(sides) => sides.iter().flatten().flat_map(nodes).collect(),
        Action::Cut(a, b, _)
        | Action::Hold(a, b, _)
        | Action::Release(a, b, _)
        | Action::Link(a, b, ..)
        | Action::Bandwidth(Some((a, b, _)), _)
        | Action::Rule(Rule { from: a, to: b, .. }) => [nodes(a), nodes(b)].concat(),
        Action::Network(_) | Action::Bandwidth(None, _) => names.clients().collect(),
        Action::Heal => {
            let is_blocked = |from, to| is_blocked(cluster, (from, to));
            let is_healed = |it: &NodeId| {
                names.servers().any(|server| is_blocked(*it, server) || is_blocked(server, *it))
            };
            names.clients().filter(is_healed).collect()
        }
        Action::Drop(message)
        | Action::Duplicate(message)
        | Action::Delay(message, _)
        | Action::Deliver(message) => {
            let slot = find_message(cluster, message);
            let flights = core.flights().filter(|(it, _)| Some(*it) == slot);
            flights.flat_map(|(_, flight)| [flight.name.from, flight.to]).collect()
        }
    };
    ends.retain(|node| names.is_client(*node));
    ends
}
