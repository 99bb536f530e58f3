//! PreVote (dissertation §9.6): a server starts a new term only if a quorum would vote for it.
//!
//! The poll changes no term and no vote. So a server that cannot win does not depose a leader.

use super::log::Term;
use super::notes::Note;
use super::state::State;
use super::{Msg, Raft, RequestVote};
use interleave_blocks::quorum::bit;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

impl Raft {
    /// Asks the voters whether they would vote for this server in the next term.
    pub(super) fn start_poll(&self, state: &mut State, cx: &mut Cx<'_, Raft>) {
        self.become_follower(state, None, cx);
        self.reset_election_timer(cx);
        let term = state.current_term + 1;
        cx.report(Note::PollStarted, || [term.into()]);
        self.ask_voters(state, &Msg::PreVote(state.request_vote(term)), cx);
        self.count_pre_votes(state, bit(state.me), cx);
    }

    /// Answers a poll. A server may say yes to several in one term.
    pub(super) fn on_pre_vote(
        &self,
        state: &State,
        from: NodeId,
        request: &RequestVote,
        cx: &mut Cx<'_, Raft>,
    ) {
        let objection = if self.has_live_leader(state, cx) {
            Some("the leader is alive")
        } else if request.term <= state.current_term {
            Some("that term has begun already")
        } else if (request.last_log_term, request.last_log_index) < state.last_entry() {
            Some("its own log is more up to date")
        } else {
            None
        };
        match objection {
            Some(why) => cx.report(Note::PreVoteRefused, || [from.into(), why.into()]),
            None => cx.report(Note::PreVoteGranted, || [from.into()]),
        }
        let (term, next_term) = (state.current_term, request.term);
        cx.send(from, Msg::PreVoteReply { term, next_term, granted: objection.is_none() });
    }

    /// Counts a yes, if the server still polls for that term.
    pub(super) fn on_pre_vote_granted(
        &self,
        state: &mut State,
        from: NodeId,
        next_term: Term,
        cx: &mut Cx<'_, Raft>,
    ) {
        if state.is_polling() && next_term == state.current_term + 1 {
            self.count_pre_votes(state, state.extras.pre_votes | bit(from), cx);
        }
    }

    fn count_pre_votes(&self, state: &mut State, pre_votes: u64, cx: &mut Cx<'_, Raft>) {
        state.extras.pre_votes = pre_votes;
        if self.is_quorum(state, pre_votes) {
            self.start_election(state, false, cx);
        }
    }
}
