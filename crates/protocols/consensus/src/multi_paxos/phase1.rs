//! Phase 1, once for all slots (§3): a candidate asks for promises, and each promise reports the
//! accepted proposals. With a quorum of promises the candidate becomes leader.

use std::rc::Rc;

use super::info::Note;
use super::ledger::Slot;
use super::state::{Role, State};
use super::{Learn, Msg, MultiPaxos, Nack, Prepare, Promise, Timer};
use interleave_blocks::ballot::Ballot;
use interleave_blocks::pacing::PIECE;
use interleave_blocks::quorum::{bit, nodes};
use interleave_blocks::sessions::Command;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

impl MultiPaxos {
    /// Resets the election timeout to a random length, so that candidates rarely compete.
    pub(super) fn reset_election_timer(&self, cx: &mut Cx<'_, MultiPaxos>) {
        let (lo, hi) = self.election;
        cx.set_timer(Timer::Election, lo, hi);
    }

    /// Promises a higher ballot, and abandons the server's own lower one (§2.2).
    pub(super) fn adopt_ballot(
        &self,
        state: &mut State,
        ballot: Ballot,
        cx: &mut Cx<'_, MultiPaxos>,
    ) {
        if state.role != Role::Follower {
            let (role, old) = (role_name(state.role), state.promised);
            cx.report(Note::SteppedDown, || [role.into(), old.into(), ballot.into()]);
        }
        if state.is_leader() {
            cx.cancel_timer(Timer::Heartbeat);
            self.reset_election_timer(cx);
        }
        state.promised = ballot;
        state.role = Role::Follower;
        state.leader = None;
        state.promises = 0;
        state.reported.clear();
        state.open.clear();
        state.queue.clear();
        state.pace = 0;
        state.requests.redirect_all(None, cx);
    }

    /// Begins phase 1 with a ballot higher than any seen, after a timeout without a leader.
    pub(super) fn on_election_timeout(&self, state: &mut State, cx: &mut Cx<'_, MultiPaxos>) {
        if state.is_leader() {
            return;
        }
        if state.role == Role::Candidate {
            let (ballot, count) = (state.promised, state.promises.count_ones());
            cx.report(Note::ElectionUndecided, || [count.into(), ballot.into()]);
        }
        state.round = state.round.max(state.promised.round) + 1;
        let ballot = Ballot::new(state.round, state.me);
        let first = state.chosen + 1;
        state.promised = ballot;
        state.role = Role::Candidate;
        state.leader = None;
        state.promises = bit(state.me);
        state.first = first;
        state.reported = state.accepted.range(first, Slot::MAX).cloned().collect();
        self.reset_election_timer(cx);
        cx.report(Note::BecameCandidate, || [ballot.into(), first.into()]);
        if self.flaws.skip_phase_1 {
            self.become_leader(state, cx);
            return;
        }
        cx.broadcast(&Msg::Prepare(Prepare { ballot, first }));
        self.count_promises(state, cx);
    }

    /// Phase 1b: an acceptor promises the ballot unless it has promised a higher one, and reports
    /// its accepted proposals.
    pub(super) fn on_prepare(
        &self,
        state: &mut State,
        from: NodeId,
        prepare: &Prepare,
        cx: &mut Cx<'_, MultiPaxos>,
    ) {
        let Prepare { ballot, first } = *prepare;
        if ballot < state.promised {
            self.refuse(state, from, ballot, cx);
            return;
        }
        // The timer runs on, so that a server which knows more becomes the next candidate.
        if state.chosen >= first + PIECE {
            return self.on_learn(state, from, &Learn { first }, cx);
        }
        self.reset_election_timer(cx);
        let slots = state.accepted.range(first, Slot::MAX).zip(first..);
        let mut all = slots.filter_map(|(p, slot)| Some((slot, p.clone()?)));
        let fitting = usize::try_from(self.fitting(from, cx)).unwrap_or(usize::MAX);
        let accepted: Rc<[_]> = all.by_ref().take(fitting).collect();
        let rest = all.next().map(|(slot, _)| slot);
        let count = accepted.len() as u64;
        cx.report(Note::Promised, || [ballot.into(), from.into(), count.into()]);
        cx.send(from, Msg::Promise(Promise { ballot, accepted, rest }));
    }

    /// Refuses a request whose ballot is lower than the promised one, and tells its proposer the
    /// promised ballot (§2.2, last paragraph).
    pub(super) fn refuse(
        &self,
        state: &State,
        to: NodeId,
        ballot: Ballot,
        cx: &mut Cx<'_, MultiPaxos>,
    ) {
        let promised = state.promised;
        cx.report(Note::Refused, || [ballot.into(), to.into(), promised.into()]);
        cx.send(to, Msg::Nack(Nack { ballot, promised }));
    }

    /// Handles a promise with the acceptor's accepted proposals.
    pub(super) fn on_promise(
        &self,
        state: &mut State,
        from: NodeId,
        promise: &Promise,
        cx: &mut Cx<'_, MultiPaxos>,
    ) {
        if promise.ballot != state.promised || state.role == Role::Follower {
            self.ignore(from, promise.ballot, cx);
            return;
        }
        if state.is_leader() {
            cx.report(Note::LatePromiseIgnored, || [from.into()]);
            return;
        }
        for (slot, proposal) in promise.accepted.iter() {
            let Some(place) = slot.checked_sub(state.first) else { continue };
            let place = place as usize;
            if state.reported.len() <= place {
                state.reported.resize(place + 1, None);
            }
            let highest = &mut state.reported[place];
            if highest.as_ref().is_none_or(|known| known.ballot < proposal.ballot) {
                *highest = Some(proposal.clone());
            }
        }
        match promise.rest {
            // One bit for each acceptor: a duplicate promise counts once.
            None => state.promises |= bit(from),
            Some(first) if state.promises & bit(from) == 0 => {
                // Acceptors that have reported everything are asked too, so that they keep waiting.
                for to in nodes((state.promises | bit(from)) & !bit(state.me)) {
                    cx.send(to, Msg::Prepare(Prepare { ballot: promise.ballot, first }));
                }
                self.reset_election_timer(cx);
            }
            Some(_) => {}
        }
        self.count_promises(state, cx);
    }

    fn count_promises(&self, state: &mut State, cx: &mut Cx<'_, MultiPaxos>) {
        if state.promises.count_ones() >= self.quorum(self.quorums.phase1) {
            self.become_leader(state, cx);
        }
    }

    /// Phase 1 is complete for this and all later slots: phase 2 begins with the reported proposals.
    fn become_leader(&self, state: &mut State, cx: &mut Cx<'_, MultiPaxos>) {
        state.role = Role::Leader;
        state.leader = Some(state.me);
        state.next_slot = state.first;
        if self.flaws.accepted_value_ignored {
            state.reported.clear();
        }
        let (ballot, count, first) = (state.promised, state.promises.count_ones(), state.first);
        cx.report(Note::BecameLeader, || [ballot.into(), count.into(), first.into()]);
        for proposal in state.reported.iter().flatten() {
            if let Command::Client(request) = &proposal.command {
                state.requests.know(request.client, request.number);
            }
        }
        cx.cancel_timer(Timer::Election);
        cx.set_timer(Timer::Heartbeat, self.heartbeat_us, self.heartbeat_us);
        if !self.propose(state, cx) {
            self.announce(state, cx);
        }
    }

    /// Handles a refusal. A higher ballot has already been adopted. If it was not higher, the
    /// refusal concerns a ballot that the server has given up.
    pub(super) fn on_nack(
        &self,
        state: &State,
        from: NodeId,
        nack: &Nack,
        cx: &mut Cx<'_, MultiPaxos>,
    ) {
        if nack.promised < state.promised {
            self.ignore(from, nack.ballot, cx);
        }
    }

    /// Reports an answer to a ballot that the server has given up.
    pub(super) fn ignore(&self, from: NodeId, ballot: Ballot, cx: &mut Cx<'_, MultiPaxos>) {
        cx.report(Note::StaleReplyIgnored, || [from.into(), ballot.into()]);
    }
}

fn role_name(role: Role) -> &'static str {
    match role {
        Role::Leader => "leader",
        Role::Candidate => "candidate",
        Role::Follower => "follower",
    }
}
