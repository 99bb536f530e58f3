//! What the faults around a call leave its node to owe: an answer, and updates that have settled.

use interleave_entry::{Available, Terms};
use interleave_model::types::{NodeId, Time};
use interleave_sim::truth::Truth;

/// The faults around a call.
#[derive(Clone, Copy)]
pub struct Situation<'a> {
    pub terms: Terms,
    pub is_strict: bool,
    pub truth: Truth<'a>,
    pub client: NodeId,
    pub server: NodeId,
    pub called_at: Time,
}

impl Situation<'_> {
    /// See [`Call::settled`](interleave_check::workloads::Call::settled).
    pub fn settled(self) -> Option<Time> {
        self.settled_at_best().filter(|_| self.was_quiet_for(self.terms.settle) && self.is_whole())
    }

    /// What would count as settled without any fault or action.
    pub fn settled_at_best(self) -> Option<Time> {
        self.called_at.checked_sub(self.terms.settle)
    }

    /// Returns true if all servers can reach each other, if only over lossy links.
    pub fn is_connected(self) -> bool {
        self.all_pairs(|one, other| self.truth.is_open(one, other))
    }

    /// Says why the server has to answer, if it has. A bad link to the client excuses silence, but not
    /// an answer that has come through.
    pub fn duty(self, has_answered: bool) -> Option<&'static str> {
        let Terms { available, settle, ready_at, .. } = self.terms;
        let is_ready = self.called_at >= ready_at;
        let has_settled = self.was_quiet_for(settle) && is_ready;
        let was_heard = has_answered && self.is_strict;
        match available {
            Available::None => None,
            _ if !was_heard && !self.can_talk(self.client, self.server) => None,
            _ if ![self.client, self.server].iter().all(|it| self.was_left_alone(*it, 0)) => None,
            _ if has_settled && self.is_whole() => Some(match self.truth.quiet_since() {
                Some(_) => "long after the last fault",
                None => "although nothing has failed",
            }),
            Available::Total => Some("although every running node has to answer"),
            Available::Majority if is_ready && self.has_majority() => {
                Some("although it reaches a majority")
            }
            _ => None,
        }
    }

    /// Returns true if no action has changed the cluster since that long before the call.
    fn was_quiet_for(self, length: Time) -> bool {
        self.truth.quiet_since().is_none_or(|since| since.saturating_add(length) <= self.called_at)
    }

    /// The same for the actions on one node. With `strict=off`, an action on any node counts.
    fn was_left_alone(self, node: NodeId, length: Time) -> bool {
        // An action at the time of the call may have come after it.
        let is_over = |until: Time| until.saturating_add(length) < self.called_at;
        match self.is_strict {
            true => self.truth.disturbed_until(node).is_none_or(is_over),
            false => self.was_quiet_for(length),
        }
    }

    fn can_talk(self, one: NodeId, other: NodeId) -> bool {
        self.truth.can_talk(one, other, self.terms.settle / 2)
    }

    pub fn is_whole(self) -> bool {
        self.all_pairs(|one, other| one > other || self.can_talk(one, other))
    }

    fn all_pairs(self, test: impl Fn(NodeId, NodeId) -> bool) -> bool {
        let servers = || self.truth.names().servers();
        servers().all(|one| servers().all(|other| one == other || test(one, other)))
    }

    /// Returns true if the server is in a majority that has had its time to settle, and that no other
    /// node disturbs.
    fn has_majority(self) -> bool {
        let settle = self.terms.settle;
        if self.truth.unchanged_since().is_some_and(|it| it.saturating_add(settle) > self.called_at)
        {
            return false;
        }
        let (inside, outside): (Vec<NodeId>, Vec<NodeId>) =
            self.truth.names().servers().partition(|it| self.can_talk(self.server, *it));
        let is_sound = |one: &NodeId| {
            self.was_left_alone(*one, settle)
                && inside.iter().all(|other| self.can_talk(*one, *other))
                && outside
                    .iter()
                    .all(|it| it.0 < self.terms.peers && !self.truth.is_open(*it, *one))
        };
        2 * outside.len() < self.terms.peers as usize && inside.iter().all(is_sound)
    }
}
