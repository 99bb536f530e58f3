//! Reads under a lease (dissertation §6.4.1).
//!
//! A follower that has heard from its leader helps no other server to lead for the shortest election
//! timeout (`stickiness.rs`). So once a quorum has answered a message, the leader has no successor
//! until that time after it *sent* the message. Servers measure it with their monotonic clocks, none of
//! which may drift by more than `max_drift`.

use super::Raft;
use super::read_index::ReadPath;
use super::state::State;
use interleave_model::types::Time;
use interleave_sim::protocol::Cx;

impl Raft {
    /// The end of a lease that begins now; 0 without leases. It allows for a leader's clock that is
    /// as slow, and a follower's clock that is as fast, as `max_drift` permits.
    pub(super) fn lease_from_now(&self, cx: &Cx<'_, Raft>) -> Time {
        if self.reads != ReadPath::Lease {
            return 0;
        }
        let percent = if self.flaws.lease_ignores_drift { 0 } else { self.max_drift_percent };
        cx.monotonic() + self.election.0 * (100 - percent) / (100 + percent)
    }

    /// The end of a leader's lease on its own clock, if it may use one.
    pub(super) fn lease_end(&self, state: &State) -> Option<Time> {
        let may_use = self.reads == ReadPath::Lease && !state.extras.reads.lease_waived;
        (may_use && state.is_leader()).then(|| self.confirmed(state, |round| round.lease_end))
    }

    /// A server that restarts has forgotten when it last granted a lease, so it assumes: just now.
    pub(super) fn assume_lease_granted(&self, state: &mut State, cx: &Cx<'_, Raft>) {
        if self.reads == ReadPath::Lease {
            self.hear_leader(state, cx);
        }
    }

    /// Returns true if the server must not campaign, because a lease may rest on its answer.
    pub(super) fn is_bound_by_lease(&self, state: &State, cx: &Cx<'_, Raft>) -> bool {
        self.reads == ReadPath::Lease && self.has_live_leader(state, cx)
    }
}
