//! The events at servers that follow from one request: its handler, the handlers of the messages and
//! timers that this has started, and so on.

use std::collections::{BTreeMap, BTreeSet};

use interleave_model::types::{MILLISECOND, NodeId, Time};
use interleave_sim::session::{Call, Session};
use interleave_sim::trace::{Event, EventKind};

/// From outside, a program has no handlers. What it writes this soon after an input, and before the
/// next one, counts as its reaction.
const REACTION: Time = 50 * MILLISECOND;

pub struct Chain {
    steps: BTreeSet<u64>,
    /// The nodes whose latest input belongs to the chain, with its time.
    reacting: BTreeMap<NodeId, Time>,
}

impl Chain {
    pub fn of(call: &Call) -> Chain {
        Chain { steps: BTreeSet::from([call.called_step]), reacting: BTreeMap::new() }
    }

    /// Takes the next event of the run, and returns true if it belongs to the chain.
    pub fn note(&mut self, run: &dyn Session, event: &Event) -> bool {
        let Some(node) = event.node.filter(|node| !run.names().is_client(*node)) else {
            return false;
        };
        let is_caused = event.cause.is_some_and(|step| self.steps.contains(&step));
        let belongs = match event.kind {
            EventKind::Receive { .. } if is_caused => {
                self.reacting.insert(node, event.at);
                true
            }
            EventKind::Receive { .. } => {
                self.reacting.remove(&node);
                false
            }
            EventKind::Timer(_) if run.setup().program().is_some() => {
                self.reacting.get(&node).is_some_and(|since| event.at <= since + REACTION)
            }
            EventKind::Timer(_) => is_caused,
            _ => false,
        };
        if belongs {
            self.steps.insert(event.step);
        }
        belongs
    }
}
