//! CheckQuorum (dissertation §6.2): a leader that no quorum answers steps down.
//!
//! Otherwise its clients would wait in vain, and the followers that it still reaches would refuse
//! to elect another leader.

use super::notes::Note;
use super::state::State;
use super::{Raft, Timer};
use interleave_blocks::quorum::bit;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

impl Raft {
    /// Leaders: begins a period, as long as the longest election timeout, in which a quorum must
    /// answer.
    pub(super) fn await_quorum(&self, state: &mut State, cx: &mut Cx<'_, Raft>) {
        if self.check_quorum {
            state.extras.answered = bit(state.me);
            cx.set_timer(Timer::Quorum, self.election.1, self.election.1);
        }
    }

    /// Leaders: records an answer in the current period.
    pub(super) fn count_answer(&self, state: &mut State, from: NodeId) {
        if self.check_quorum {
            state.extras.answered |= bit(from);
        }
    }

    /// Leaders: ends a period.
    pub(super) fn on_quorum_timeout(&self, state: &mut State, cx: &mut Cx<'_, Raft>) {
        if self.is_quorum(state, state.extras.answered) {
            return self.await_quorum(state, cx);
        }
        let quorum = self.quorum_word();
        cx.report(Note::QuorumLost, || [quorum.into()]);
        self.resign(state, &format!("gets no answer from a {quorum}"), cx);
    }
}
