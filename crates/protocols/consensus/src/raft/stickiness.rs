//! Leader stickiness (§6, last paragraph): a server that hears from a leader ignores candidates.
//!
//! It is the promise on which a lease rests, so it comes with leases and, as in etcd, with
//! CheckQuorum. Without CheckQuorum it lets a leader that has lost its majority block the others. So
//! `changes` alone, which needs it only against removed servers, ignores only those. PreVote applies
//! the same test to its own question.

use super::membership::Changes;
use super::read_index::ReadPath;
use super::state::State;
use super::{Raft, RequestVote};
use interleave_sim::protocol::Cx;

impl Raft {
    /// Records that the server has just heard from its leader.
    pub(super) fn hear_leader(&self, state: &mut State, cx: &Cx<'_, Raft>) {
        if self.pre_vote || self.is_sticky() || self.changes != Changes::Off {
            state.extras.heard_at = Some(cx.monotonic());
        }
    }

    /// Returns true if the server leads, or has heard from a leader within the shortest election
    /// timeout.
    pub(super) fn has_live_leader(&self, state: &State, cx: &Cx<'_, Raft>) -> bool {
        let is_recent = |at| (at..at + self.election.0).contains(&cx.monotonic());
        state.is_leader() || state.extras.heard_at.is_some_and(is_recent)
    }

    /// Returns true if the server must neither adopt a candidate's term nor vote for it.
    pub(super) fn ignores(&self, state: &State, request: &RequestVote, cx: &Cx<'_, Raft>) -> bool {
        let is_removed = || !self.configuration(state).has_voter(request.candidate_id);
        (self.is_sticky() || self.changes != Changes::Off && is_removed())
            && !request.transfer
            && request.term >= state.current_term
            && self.has_live_leader(state, cx)
    }

    fn is_sticky(&self) -> bool {
        self.check_quorum || self.reads == ReadPath::Lease
    }
}
