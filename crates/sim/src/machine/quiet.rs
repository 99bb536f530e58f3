//! Since when nothing has disturbed a cluster, and which of its nodes can talk to each other.

use super::truth::Truth;
use crate::description::action::{Action, Rule, RuleEffect};
use crate::description::load::Slowdown;
use interleave_model::types::{NodeId, Time};

/// Returns the time until which an action disturbs a cluster, unless it only brings requests.
pub fn disturbs_until(action: &Action, now: Time) -> Option<Time> {
    match action {
        Action::Request { .. } | Action::Load(_) => None,
        Action::Rule(Rule { until, effect: RuleEffect::Delay(by), .. }) => Some(until + by),
        Action::Rule(rule) => Some(rule.until),
        Action::Delay(_, length) | Action::Pause { length: Some(length), .. } => {
            Some(now.saturating_add(*length))
        }
        _ => Some(now),
    }
}

impl Truth<'_> {
    /// The time from which on no action so far changes the cluster; `None` if none has changed it. The
    /// faults of that time may last.
    #[doc(hidden)]
    pub fn quiet_since(self) -> Option<Time> {
        self.core().disturbed_until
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
