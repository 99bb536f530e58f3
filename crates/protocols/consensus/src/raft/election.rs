//! Leader election (§5.2) and the restriction on who may win (§5.4.1).

use super::log::{Entry, Term};
use super::notes::Note;
use super::read_index::redirect_reads;
use super::state::{Extras, Peer, Role, State};
use super::{Msg, Raft, Refusal, RequestVote, RequestVoteReply, Timer};
use interleave_blocks::quorum::{Tally, bit};
use interleave_model::types::NodeId;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

impl Raft {
    /// Resets the election timeout to a random length, so that votes rarely split.
    pub(super) fn reset_election_timer(&self, cx: &mut Cx<'_, Raft>) {
        let (lo, hi) = self.election;
        cx.set_timer(Timer::Election, lo, hi);
    }

    /// Rules for all servers: adopts a higher term from a message.
    pub(super) fn adopt_term(&self, state: &mut State, term: Term, cx: &mut Cx<'_, Raft>) {
        let old_term = state.current_term;
        if state.role != Role::Follower {
            let role = if state.is_leader() { "leader" } else { "candidate" };
            cx.report(Note::SteppedDown, || {
                let why = format!("hears of the higher term {term}");
                [role.into(), old_term.into(), format!("term {term}").into(), why.into()]
            });
        }
        cx.report(Note::TermAdopted, || [term.into(), old_term.into()]);
        state.current_term = term;
        state.voted_for = None;
        state.leader = None;
        self.become_follower(state, None, cx);
    }

    /// Becomes a follower in the current term.
    pub(super) fn become_follower(
        &self,
        state: &mut State,
        leader: Option<NodeId>,
        cx: &mut Cx<'_, Raft>,
    ) {
        if state.is_leader() {
            cx.cancel_timer(Timer::Heartbeat);
            self.reset_election_timer(cx);
        }
        state.requests.redirect_all(leader, cx);
        self.reset_extensions(state, leader, cx);
        state.role = Role::Follower;
        state.leader = leader;
        state.votes_granted = 0;
        state.votes_refused = 0;
        state.peers.clear();
    }

    /// Ends what the extensions have in progress, just before the server becomes a follower.
    fn reset_extensions(&self, state: &mut State, leader: Option<NodeId>, cx: &mut Cx<'_, Raft>) {
        if state.is_leader() {
            if self.check_quorum {
                cx.cancel_timer(Timer::Quorum);
            }
            if state.extras.successor.is_some() {
                cx.cancel_timer(Timer::Transfer);
            }
        }
        redirect_reads(&state.extras.reads, leader, cx);
        // A promise to a leader outlasts its term.
        state.extras = Extras { heard_at: state.extras.heard_at, ..Extras::default() };
    }

    /// Leaders: steps down without having seen a higher term, because of what it `does`.
    pub(super) fn resign(&self, state: &mut State, does: &str, cx: &mut Cx<'_, Raft>) {
        let term = state.current_term;
        cx.report(Note::SteppedDown, || {
            ["leader".into(), term.into(), "resigns".into(), does.into()]
        });
        self.become_follower(state, None, cx);
    }

    /// Starts an election after a timeout without a message from the leader or a granted vote.
    pub(super) fn on_election_timeout(&self, state: &mut State, cx: &mut Cx<'_, Raft>) {
        if state.is_leader() {
            return;
        }
        if self.is_bound_by_lease(state, cx) {
            return self.reset_election_timer(cx);
        }
        state.extras.heard_at = None;
        if state.role == Role::Candidate {
            let (term, votes) = (state.current_term, state.votes_granted.count_ones());
            cx.report(Note::ElectionUndecided, || [votes.into(), term.into()]);
        }
        if !self.may_campaign(state) {
            self.become_follower(state, None, cx);
        } else if self.pre_vote {
            self.start_poll(state, cx);
        } else {
            self.start_election(state, false, cx);
        }
    }

    /// Becomes a candidate. `transfer` is true if the leader has asked for it.
    pub(super) fn start_election(&self, state: &mut State, transfer: bool, cx: &mut Cx<'_, Raft>) {
        state.current_term += 1;
        state.role = Role::Candidate;
        state.voted_for = Some(state.me);
        state.leader = None;
        state.votes_granted = bit(state.me);
        state.votes_refused = 0;
        state.extras.pre_votes = 0;
        self.reset_election_timer(cx);
        let term = state.current_term;
        cx.report(Note::BecameCandidate, || [term.into()]);
        let request = RequestVote { transfer, ..state.request_vote(term) };
        self.ask_voters(state, &Msg::RequestVote(request), cx);
        self.count_votes(state, cx);
    }

    /// Sends a message to all other voters.
    pub(super) fn ask_voters(&self, state: &State, msg: &Msg, cx: &mut Cx<'_, Raft>) {
        let configuration = self.configuration(state);
        for to in cx.others().filter(|&to| configuration.has_voter(to)) {
            cx.send(to, msg.clone());
        }
    }

    /// RequestVote RPC, receiver implementation.
    pub(super) fn on_request_vote(
        &self,
        state: &mut State,
        from: NodeId,
        request: &RequestVote,
        cx: &mut Cx<'_, Raft>,
    ) {
        let refusal = Unhashed(self.refusal(state, from, request, cx));
        let vote_granted = refusal.is_none();
        if vote_granted {
            state.voted_for = Some(from);
            state.extras.pre_votes = 0;
            self.reset_election_timer(cx);
        } else if self.flaws.any_message_resets_timer && !state.is_leader() {
            cx.report(Note::TimerRestarted, || [from.into()]);
        }
        let term = state.current_term;
        cx.send(from, Msg::RequestVoteReply(RequestVoteReply { term, vote_granted, refusal }));
    }

    fn refusal(
        &self,
        state: &State,
        from: NodeId,
        request: &RequestVote,
        cx: &mut Cx<'_, Raft>,
    ) -> Option<Refusal> {
        let (current_term, term) = (state.current_term, request.term);
        // 1. Reply false if term < currentTerm.
        if term < current_term {
            cx.report(Note::StaleRequestRefused, || {
                [from.into(), "asks in".into(), term.into(), current_term.into()]
            });
            return Some(Refusal::OldTerm);
        }
        // 2. If votedFor is null or candidateId, and the candidate's log is at least as
        //    up-to-date as the receiver's log, grant vote.
        if let Some(other) = state.voted_for.filter(|&other| other != from) {
            cx.report(Note::VoteRefusedVoted, || [from.into(), other.into(), term.into()]);
            return Some(Refusal::Voted);
        }
        let candidate_entry = (request.last_log_term, request.last_log_index);
        if candidate_entry < state.last_entry() && !self.flaws.vote_without_log_check {
            let own_entry = state.last_entry();
            cx.report(Note::VoteRefusedLog, || {
                let ((t1, i1), (t2, i2)) = (candidate_entry, own_entry);
                [from.into(), i1.into(), t1.into(), i2.into(), t2.into()]
            });
            return Some(Refusal::OldLog);
        }
        cx.report(Note::VoteGranted, || [from.into(), term.into()]);
        None
    }

    /// RequestVote RPC, results.
    pub(super) fn on_request_vote_reply(
        &self,
        state: &mut State,
        from: NodeId,
        reply: &RequestVoteReply,
        cx: &mut Cx<'_, Raft>,
    ) {
        if reply.term < state.current_term {
            let (names, term) = (cx.names(), reply.term);
            cx.report(Note::StaleReplyIgnored, || {
                let what = format!("{}'s vote of term {term} comes too late", names.name(from));
                [what.into(), from.into()]
            });
            return;
        }
        if state.role != Role::Candidate {
            cx.report(Note::LateVoteIgnored, || [from.into()]);
            return;
        }
        // One bit for each voter: a duplicate vote counts once.
        if reply.vote_granted {
            state.votes_granted |= bit(from);
            cx.report(Note::VoteCounted, || {
                let count = |voters: u64| {
                    let votes = (state.votes_granted & voters).count_ones();
                    format!("votes: {votes}, needed: {}", (self.quorum)(voters.count_ones()))
                };
                let counts = match self.configuration(state) {
                    it if it.is_joint() => {
                        format!("new {}; old {}", count(it.voters), count(it.old_voters))
                    }
                    it => count(it.voters),
                };
                [from.into(), counts.into()]
            });
        } else {
            state.votes_refused |= bit(from);
        }
        self.count_votes(state, cx);
    }

    /// If votes were received from a majority of servers: become leader.
    fn count_votes(&self, state: &mut State, cx: &mut Cx<'_, Raft>) {
        if self.tally(state) == Tally::Won {
            self.become_leader(state, cx);
        }
    }

    fn become_leader(&self, state: &mut State, cx: &mut Cx<'_, Raft>) {
        state.role = Role::Leader;
        self.announce_victory(state, cx);
        let next_index = state.log.last_index() + 1;
        state.peers = vec![Peer::unknown(next_index); self.servers as usize];
        self.note_appended_requests(state);
        if self.no_op {
            append_no_op(state, cx);
        }
        self.begin_leading(state, cx);
    }

    pub(super) fn announce_victory(&self, state: &mut State, cx: &mut Cx<'_, Raft>) {
        state.leader = Some(state.me);
        let (term, votes) = (state.current_term, state.votes_granted.count_ones());
        cx.report(Note::BecameLeader, || [term.into(), votes.into(), self.quorum_word().into()]);
    }

    /// Upon election: send initial AppendEntries RPCs to each server.
    pub(super) fn begin_leading(&self, state: &mut State, cx: &mut Cx<'_, Raft>) {
        cx.cancel_timer(Timer::Election);
        self.await_quorum(state, cx);
        self.send_heartbeats(state, cx);
        self.advance_commit_index(state, cx);
    }

    /// Candidates: an AppendEntries of the same term shows that another server has won.
    pub(super) fn recognize_leader(
        &self,
        state: &mut State,
        from: NodeId,
        term: Term,
        cx: &mut Cx<'_, Raft>,
    ) {
        if state.role == Role::Candidate {
            cx.report(Note::CandidateYielded, || [from.into(), term.into()]);
        } else {
            cx.report(Note::LeaderRecognized, || [from.into(), term.into()]);
        }
        self.become_follower(state, Some(from), cx);
    }
}

/// Leaders: appends an entry of their term, with which the earlier ones can be committed (§8).
pub(super) fn append_no_op(state: &mut State, cx: &mut Cx<'_, Raft>) {
    state.append(Entry::no_op(state.current_term));
    cx.report(Note::NoOpAppended, || [state.log.last_index().into()]);
}
