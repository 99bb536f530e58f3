//! Commit by consensus: a majority of the servers chooses the decision, by Paxos.
//!
//! Each transaction has an instance of its own. The first server may skip phase 1, because ballot 0
//! belongs to it. Any other server that wants the transaction to end uses a higher ballot.

use std::rc::Rc;

use super::info::Note;
use super::state::{Acceptor, Id, Proposal, State, Task};
use super::{AtomicCommit, COORDINATOR, Msg, decision, verb};
use interleave_blocks::quorum::{bit, majority, nodes};
use interleave_model::spec::BankOut;
use interleave_model::types::{NodeId, Time};
use interleave_sim::protocol::Cx;

/// How many ballots each round has: one for each server.
const ROUND: u64 = 16;

impl AtomicCommit {
    /// Tries to have a decision chosen. If another one has been accepted before, that one is kept.
    pub(super) fn propose(
        &self,
        state: &mut State,
        task: Rc<Task>,
        commit: bool,
        cx: &mut Cx<'_, Self>,
    ) {
        let id = task.id;
        let earlier = state.proposals.extract_if(.., |proposal| proposal.task.id == id).last();
        let outbid = earlier.map_or(0, |proposal| proposal.outbid);
        let known = state.live.acceptors.get(id);
        let first = state.me == COORDINATOR && known.is_none();
        let round = known.map_or(0, |acceptor| acceptor.promised).max(outbid) / ROUND + 1;
        let ballot = if first { 0 } else { round * ROUND + u64::from(state.me.0) };
        let jitter = Time::from(cx.choose(self.timeout_us as u32 + 1));
        state.proposals.push(Proposal {
            task,
            ballot,
            commit,
            promised: 0,
            best: None,
            outbid: 0,
            accepted: first.then_some(0),
            deadline: cx.clock() + self.timeout_us + jitter,
        });
        cx.report(Note::Proposes, || [id.into(), verb(commit).into(), ballot.into()]);
        let msg = if first { Msg::Phase2a(id, 0, commit) } else { Msg::Phase1a(id, ballot) };
        for to in cx.names().servers() {
            self.send_to(state, to, msg.clone(), cx);
        }
    }

    /// Returns what this server has promised and accepted for a transaction. If the outcome is
    /// known, it sends that instead.
    fn acceptor<'a>(
        &self,
        state: &'a mut State,
        from: NodeId,
        id: Id,
        cx: &mut Cx<'_, Self>,
    ) -> Option<&'a mut Acceptor> {
        if let Some(outcome) = state.live.outcome(id) {
            let commit = outcome.commit;
            self.send_to(state, from, decision(id, commit), cx);
            return None;
        }
        let acceptors = &mut state.live.acceptors;
        if acceptors.get(id).is_none() {
            acceptors.insert(id, Acceptor::default());
        }
        acceptors.get_mut(id)
    }

    /// A server asks for a promise.
    pub(super) fn on_phase1a(
        &self,
        state: &mut State,
        from: NodeId,
        id: Id,
        ballot: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(acceptor) = self.acceptor(state, from, id, cx) else { return };
        let Acceptor { promised, accepted } = *acceptor;
        if ballot <= promised {
            // Ballots rise by one round with each attempt. Answer a server that lags by more.
            if ballot / ROUND + 1 < promised / ROUND {
                self.send_to(state, from, Msg::Phase1b(id, promised, accepted), cx);
            }
            return;
        }
        acceptor.promised = ballot;
        state.write("promise", id, true);
        self.send_to(state, from, Msg::Phase1b(id, ballot, accepted), cx);
    }

    /// A server promises, or names the higher ballot that it has promised.
    pub(super) fn on_phase1b(
        &self,
        state: &mut State,
        from: NodeId,
        id: Id,
        ballot: u64,
        accepted: Option<(u64, bool)>,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(proposal) = proposal(state, id, ballot) else {
            let others = state.proposals.iter_mut().filter(|proposal| proposal.task.id == id);
            return others.for_each(|proposal| proposal.outbid = proposal.outbid.max(ballot));
        };
        if proposal.accepted.is_some() {
            return;
        }
        proposal.promised |= bit(from);
        proposal.best = proposal.best.max(accepted);
        if proposal.promised.count_ones() < majority(self.servers) {
            return;
        }
        proposal.accepted = Some(0);
        proposal.commit = proposal.best.map_or(proposal.commit, |(_, commit)| commit);
        let msg = Msg::Phase2a(id, ballot, proposal.commit);
        for to in cx.names().servers() {
            self.send_to(state, to, msg.clone(), cx);
        }
    }

    /// A server asks to accept a decision.
    pub(super) fn on_phase2a(
        &self,
        state: &mut State,
        from: NodeId,
        id: Id,
        ballot: u64,
        commit: bool,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(acceptor) = self.acceptor(state, from, id, cx) else { return };
        if ballot < acceptor.promised {
            return;
        }
        acceptor.promised = ballot;
        acceptor.accepted = Some((ballot, commit));
        state.write("accept", id, true);
        self.send_to(state, from, Msg::Phase2b(id, ballot), cx);
    }

    /// A server has accepted the decision.
    pub(super) fn on_phase2b(
        &self,
        state: &mut State,
        from: NodeId,
        id: Id,
        ballot: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(proposal) = proposal(state, id, ballot) else { return };
        let accepted = proposal.accepted.unwrap_or(0) | bit(from);
        proposal.accepted = Some(accepted);
        if accepted.count_ones() < majority(self.servers) {
            return;
        }
        let (task, commit) = (proposal.task.clone(), proposal.commit);
        match commit {
            true => cx.report(Note::DecidedCommit, || [id.into()]),
            false => cx.report(Note::DecidedAbort, || [id.into()]),
        }
        state.proposals.retain(|proposal| proposal.task.id != id);
        if state.led_place(id).is_some() {
            self.coordinator_learns(state, id, commit, cx);
        } else {
            let done = commit && !task.op.is_read_only();
            self.answer(task.request, done.then_some(BankOut::Ok), cx);
        }
        for to in nodes(task.peers) {
            self.send_to(state, to, decision(id, commit), cx);
        }
    }

    /// Starts proposals again that were not accepted in time.
    pub(super) fn proposer_is_due(&self, state: &mut State, due: Time, cx: &mut Cx<'_, Self>) {
        let late = state.proposals.iter().filter(|proposal| proposal.deadline <= due);
        let late: Vec<(Rc<Task>, bool)> = late.map(|it| (it.task.clone(), it.commit)).collect();
        for (task, commit) in late {
            self.propose(state, task, commit, cx);
        }
    }
}

/// The proposal of that ballot, if it is still the latest.
fn proposal(state: &mut State, id: Id, ballot: u64) -> Option<&mut Proposal> {
    let mut proposals = state.proposals.iter_mut();
    proposals.find(|proposal| proposal.task.id == id && proposal.ballot == ballot)
}
