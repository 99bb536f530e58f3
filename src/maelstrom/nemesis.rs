//! The faults of a test. Each kind comes and goes on its own, and spares the clients and the services.

use std::ops::Range;

use super::plan::{Fault, NODES, Plan};
use crate::sim::action::{Action, Direction, LinkChange, Target};
use crate::sim::rng::Rng;
use crate::types::{MILLISECOND, NodeId, Time};

/// The share of the messages that are lost, or arrive twice, during such a fault.
const HIT_PPM: u32 = 200_000;

/// One fault from its beginning to its end.
pub struct Episode {
    pub fault: Fault,
    pub during: Range<Time>,
    /// The node that does not run meanwhile.
    pub stopped: Option<NodeId>,
    begin: Vec<Action>,
    end: Option<Action>,
}

/// Returns the faults within a span of time. Each kind occurs in its first half, however short it is.
pub fn episodes(plan: &Plan, span: Range<Time>, rng: &mut Rng) -> Vec<Episode> {
    let up_to = |most: Time, rng: &mut Rng| rng.between(1, most / MILLISECOND) * MILLISECOND;
    let (mut all, interval) = (Vec::new(), plan.fault_interval);
    let short = interval.min(plan.time_limit / 2);
    for &fault in &plan.faults {
        // What a node does after its return is more telling than its absence.
        let (least, more) =
            if fault.stops_node() { (0, short / 2) } else { (interval / 2, interval) };
        let mut at = span.start + up_to(short, rng);
        while at < span.end && (fault.stops_node() || plan.nodes > 1) {
            let end = span.end.min(at + least + up_to(more, rng));
            all.push(Episode::new(plan, fault, at..end, rng));
            at = end + up_to(2 * interval, rng);
        }
    }
    all
}

impl Episode {
    fn new(plan: &Plan, fault: Fault, during: Range<Time>, rng: &mut Rng) -> Episode {
        let mut nodes = Vec::new();
        for node in plan.peers() {
            nodes.insert(rng.between(0, node.0.into()) as usize, node);
        }
        let (one, all) = (|| Target::Node(nodes[0]), || Target::Role(NODES.into()));
        let links = |loss_ppm, duplicate_ppm| {
            let change = LinkChange { loss_ppm, duplicate_ppm, ..LinkChange::default() };
            Action::Link(all(), all(), Direction::BothWays, change)
        };
        let (begin, end) = match fault {
            Fault::Partition => (partition(&nodes, rng), Action::Heal),
            Fault::Crash => (vec![Action::Crash(one())], Action::Restart(one())),
            Fault::Pause => {
                (vec![Action::Pause { target: one(), length: None }], Action::Resume(one()))
            }
            Fault::Loss => (vec![links(Some(HIT_PPM), None)], links(Some(0), None)),
            Fault::Duplicate => (vec![links(None, Some(HIT_PPM))], links(None, Some(0))),
            Fault::Timed => return Episode::timed(during.start, None),
        };
        Episode {
            fault,
            during,
            stopped: fault.stops_node().then_some(nodes[0]),
            begin,
            end: Some(end),
        }
    }

    /// One that the adversary has begun by itself.
    pub fn timed(at: Time, stopped: Option<NodeId>) -> Episode {
        Episode { fault: Fault::Timed, during: at..at, stopped, begin: Vec::new(), end: None }
    }

    pub fn down_at(&self, time: Time) -> Option<NodeId> {
        self.stopped.filter(|_| self.fault == Fault::Crash && self.during.contains(&time))
    }

    pub fn actions(&self) -> impl Iterator<Item = (Time, &Action)> {
        self.begin
            .iter()
            .map(|it| (self.during.start, it))
            .chain(self.end.iter().map(|it| (self.during.end, it)))
    }
}

/// One of the shapes of `jepsen.nemesis.combined`: one node apart, less than a third, halves, or a ring
/// on which each node reaches another majority.
fn partition(nodes: &[NodeId], rng: &mut Rng) -> Vec<Action> {
    let count = nodes.len();
    let few = match rng.below(4) {
        0 => 1,
        1 => ((count - 1) / 3).max(1),
        2 if count > 3 => return ring(nodes),
        _ => count / 2,
    };
    let sides = [&nodes[..few], &nodes[few..]];
    vec![Action::Partition(
        sides.map(|side| side.iter().copied().map(Target::Node).collect()).into(),
    )]
}

fn ring(nodes: &[NodeId]) -> Vec<Action> {
    let (count, reach) = (nodes.len(), (nodes.len() / 2).div_ceil(2));
    let pairs = (0..count).flat_map(|later| (0..later).map(move |earlier| (earlier, later)));
    let far =
        pairs.filter(|(earlier, later)| (reach + 1..count - reach).contains(&(later - earlier)));
    let node = |place: usize| Target::Node(nodes[place]);
    far.map(|(one, other)| Action::Cut(node(one), node(other), Direction::BothWays)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn on_a_ring_each_node_reaches_a_majority_but_not_all() {
        for count in 4..=31 {
            let nodes = Vec::from_iter((0..count).map(NodeId));
            let cuts = ring(&nodes);
            for node in nodes.into_iter().map(Target::Node) {
                let hits =
                    |it: &&Action| matches!(it, Action::Cut(a, b, _) if [a, b].contains(&&node));
                let reached = count - cuts.iter().filter(hits).count() as u32;
                assert!(2 * reached > count && reached < count, "{reached} of {count}");
            }
        }
    }
}
