//! Leadership transfer (dissertation §3.10): the leader stops taking requests, brings its
//! successor's log up to date, and tells it to start an election at once.

use super::log::Term;
use super::notes::Note;
use super::state::State;
use super::{Msg, Raft, Timer};
use interleave_blocks::quorum::bit;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

impl Raft {
    /// Leaders: begins a transfer. The error says why it cannot.
    pub(super) fn begin_transfer(
        &self,
        state: &mut State,
        successor: NodeId,
        cx: &mut Cx<'_, Raft>,
    ) -> Result<(), &'static str> {
        if successor == state.me || self.configuration(state).voters & bit(successor) == 0 {
            return Err("the successor must be another voter");
        }
        state.extras.successor = Some(successor);
        cx.report(Note::TransferBegun, || [successor.into()]);
        cx.set_timer(Timer::Transfer, self.election.1, self.election.1);
        self.continue_transfer(state, successor, cx);
        Ok(())
    }

    /// Leaders: sends TimeoutNow if `to` is the successor and has the whole log. Each of its answers
    /// leads here, which makes up for a lost message.
    pub(super) fn continue_transfer(&self, state: &mut State, to: NodeId, cx: &mut Cx<'_, Raft>) {
        if state.extras.successor == Some(to)
            && state.peers[to.index()].match_index == state.log.last_index()
        {
            // The message may arrive at any later time, and its election overrides the followers'
            // promises. So no lease is safe in the rest of this term.
            state.extras.reads.lease_waived = true;
            cx.send(to, Msg::TimeoutNow { term: state.current_term });
        }
    }

    /// Starts an election without a poll, in which voters disregard their live leader.
    pub(super) fn on_timeout_now(&self, state: &mut State, term: Term, cx: &mut Cx<'_, Raft>) {
        if term == state.current_term && !state.is_leader() && self.may_campaign(state) {
            self.start_election(state, true, cx);
        }
    }

    /// Leaders: gives up a transfer that takes longer than an election timeout.
    pub(super) fn on_transfer_timeout(&self, state: &mut State, cx: &mut Cx<'_, Raft>) {
        if let Some(successor) = state.extras.successor.take() {
            cx.report(Note::TransferAborted, || [successor.into()]);
            self.continue_change(state, cx);
        }
    }
}
