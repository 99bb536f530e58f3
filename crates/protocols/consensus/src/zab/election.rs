//! ZooKeeper's fast leader election, and the timeouts that lead back to it.
//!
//! Each server votes for the best candidate that it has heard of. The result is only a proposal: two
//! servers may both believe that they have won, and discovery stops at least one of them.

use std::collections::BTreeMap;

use super::history::{History, Zxid};
use super::info::Note;
use super::state::{Candidate, Election, Follower, Phase, Role, Stance, State, Step};
use super::{Msg, Timer, Vote, Zab};
use interleave_blocks::pacing::is_jammed;
use interleave_blocks::quorum::bit;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

impl Zab {
    /// Ranks a server by its current epoch, then by its last zxid, then by its id.
    pub(super) fn rank(&self, id: NodeId, current_epoch: u64, history: &History) -> Candidate {
        let epoch = if self.flaws.rank_by_zxid { 0 } else { current_epoch };
        Candidate { epoch, zxid: history.last(), id }
    }

    pub(super) fn own_rank(&self, state: &State) -> Candidate {
        self.rank(state.me, state.current_epoch, &state.history)
    }

    /// Gives up the present role, and begins the next round of the election.
    pub(super) fn look(&self, state: &mut State, cx: &mut Cx<'_, Zab>) {
        if state.is_established() {
            let epoch = state.current_epoch;
            cx.report(Note::SteppedDown, || [epoch.into()]);
        }
        if let Role::Leading(leader) = &mut state.role {
            leader.requests.redirect_all(None, cx);
        }
        cx.cancel_timer(Timer::Election);
        cx.cancel_timer(Timer::Disk);

        state.role = Role::Looking(Election::default());
        state.round += 1;
        state.vote = self.own_rank(state);
        let (round, zxid) = (state.round, state.vote.zxid);
        cx.report(Note::ElectionStarted, || [round.into(), zxid.into()]);
        self.announce_vote(state, cx);
        self.count_votes(state, cx);
    }

    /// Sends the server's vote to all others, and again after a heartbeat.
    fn announce_vote(&self, state: &State, cx: &mut Cx<'_, Zab>) {
        cx.broadcast(&vote_of(state));
        self.reset_heartbeat(cx);
    }

    /// Sends the vote again, except over links that are still busy.
    pub(super) fn repeat_vote(&self, state: &State, cx: &mut Cx<'_, Zab>) {
        for to in cx.others() {
            if !is_jammed(to, cx) {
                cx.send(to, vote_of(state));
            }
        }
        self.reset_heartbeat(cx);
    }

    pub(super) fn on_vote(
        &self,
        state: &mut State,
        from: NodeId,
        vote: Vote,
        cx: &mut Cx<'_, Zab>,
    ) {
        let Vote { round, candidate, stance } = vote;
        let own = self.own_rank(state);
        let election = match (&mut state.role, stance) {
            (Role::Looking(_), Stance::Leading) => return self.follow(state, from, cx),
            (Role::Looking(election), _) if round >= state.round => election,
            // The sender has missed this round, or its end.
            (_, Stance::Looking) if is_jammed(from, cx) => return,
            (_, Stance::Looking) => return cx.send(from, vote_of(state)),
            _ => return,
        };

        let before = (state.round, state.vote);
        if round > state.round {
            (state.round, state.vote) = (round, own);
            election.votes.clear();
        }
        state.vote = state.vote.max(candidate);
        let known = election.votes.entry(from).or_insert(candidate);
        *known = candidate.max(*known);

        if (state.round, state.vote) != before {
            election.is_finalizing = false;
            cx.cancel_timer(Timer::Finalize);
            let Candidate { epoch, zxid, id } = state.vote;
            cx.report(Note::VoteChanged, || [id.into(), epoch.into(), zxid.into()]);
            self.announce_vote(state, cx);
        }
        self.count_votes(state, cx);
    }

    /// With a majority for its candidate, a server waits a moment for news of a better one.
    fn count_votes(&self, state: &mut State, cx: &mut Cx<'_, Zab>) {
        let Role::Looking(election) = &mut state.role else { return };
        if !election.is_finalizing && self.is_quorum(election.supporters(state.me, state.vote)) {
            election.is_finalizing = true;
            cx.set_timer(Timer::Finalize, self.finalize_us, self.finalize_us);
        }
    }

    pub(super) fn end_election(&self, state: &mut State, cx: &mut Cx<'_, Zab>) {
        let Role::Looking(election) = &mut state.role else { return };
        if state.vote.id == state.me {
            let infos = std::mem::take(&mut election.infos);
            self.lead(state, infos, cx);
        } else {
            self.follow(state, state.vote.id, cx);
        }
    }

    fn follow(&self, state: &mut State, leader: NodeId, cx: &mut Cx<'_, Zab>) {
        cx.cancel_timer(Timer::Finalize);
        cx.report(Note::LeaderRecognized, || [leader.into()]);
        let (early, committed) = (BTreeMap::new(), Zxid::default());
        state.role = Role::Following(Follower { leader, step: Step::Connected, early, committed });
        self.reset_timeout(cx);
        self.answer_leader(state, cx);
    }

    /// A follower gives up a silent leader, and a leader gives up without a majority.
    pub(super) fn on_election_timeout(&self, state: &mut State, cx: &mut Cx<'_, Zab>) {
        match &mut state.role {
            Role::Looking(_) => return,
            Role::Following(Follower { leader, .. }) => {
                let leader = *leader;
                cx.report(Note::LeaderLost, || [leader.into()]);
            }
            Role::Leading(leader) => {
                let heard = std::mem::take(&mut leader.heard) | bit(state.me);
                if leader.phase == Phase::Broadcast && self.is_quorum(heard) {
                    return self.reset_timeout(cx);
                }
                cx.report(Note::MajorityLost, || []);
            }
        }
        self.look(state, cx);
    }
}

fn vote_of(state: &State) -> Msg {
    let stance = match state.role {
        Role::Looking(_) => Stance::Looking,
        Role::Following(_) => Stance::Following,
        Role::Leading(_) => Stance::Leading,
    };
    Msg::Vote(Vote { round: state.round, candidate: state.vote, stance })
}
