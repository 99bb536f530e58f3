//! Since when nothing has disturbed a cluster, and which of its nodes can talk to each other.

use super::core::Disturbances;
use super::truth::Truth;
use crate::description::load::Slowdown;
use interleave_model::types::{NodeId, Time};

impl<'a> Truth<'a> {
    /// The time from which on no action so far changes the cluster; `None` if none has changed it. The
    /// faults of that time may last.
    pub fn quiet_since(self) -> Option<Time> {
        self.disturbances().map(|it| it.until)
    }

    /// The same, but a pause that has not ended yet counts as a fault that lasts.
    pub fn unchanged_since(self) -> Option<Time> {
        self.disturbances().map(|it| it.changing_until)
    }

    /// The last time at which an action disturbs a node itself, or a client's links.
    pub fn disturbed_until(self, node: NodeId) -> Option<Time> {
        self.disturbances()?.nodes[node.index()]
    }

    fn disturbances(self) -> Option<&'a Disturbances> {
        self.core().disturbances.as_deref()
    }

    /// Returns true if both nodes run, and all their messages to each other arrive `within` that time.
    #[doc(hidden)]
    pub fn can_talk(self, one: NodeId, other: NodeId, within: Time) -> bool {
        let delivers = |from, to| {
            let link = self.core().network.link(from, to);
            let is_sound =
                link.conditions.loss_ppm == 0 && link.conditions.delay.longest() <= within;
            self.is_open(from, to) && is_sound && self.slowdown(to) == Slowdown::NONE
        };
        !self.core().is_manual() && delivers(one, other) && delivers(other, one)
    }

    /// Returns true if a message from one node could reach the other.
    #[doc(hidden)]
    pub fn is_open(self, from: NodeId, to: NodeId) -> bool {
        let (core, link) = (self.core(), self.core().network.link(from, to));
        let runs = |node: NodeId| core.up[node.index()] && !core.nodes[node.index()].paused;
        runs(from) && runs(to) && !link.cut && !link.held
    }
}
