//! A participant: does its part of the work, votes, and follows the decision.

use std::rc::Rc;

use super::info::Note;
use super::state::{Id, Joined, Stage, State, Task};
use super::{AtomicCommit, COORDINATOR, Done, Knowledge, Msg, Variant, Vote, decision};
use interleave_blocks::quorum::{bit, nodes};
use interleave_model::spec::{Account, BankOut};
use interleave_model::types::{NodeId, Time};
use interleave_sim::protocol::{Answer, Cx};

impl AtomicCommit {
    /// A coordinator describes a transaction.
    pub(super) fn on_work(
        &self,
        state: &mut State,
        from: NodeId,
        task: Rc<Task>,
        cx: &mut Cx<'_, Self>,
    ) {
        if let Some(outcome) = state.live.outcome(task.id) {
            if self.variant == Variant::Consensus {
                let commit = outcome.commit;
                self.send_to(state, from, decision(task.id, commit), cx);
            }
            return;
        }
        let (me, deadline) = (state.me, self.work_deadline(cx));
        match state.joined.iter_mut().find(|joined| joined.task.id == task.id) {
            // Another server has taken over, or the message was repeated.
            Some(joined) => {
                joined.coordinator = from;
                if joined.stage == Stage::Waiting {
                    joined.deadline = deadline;
                } else {
                    let done = Done {
                        sum: sum(&task, me, self.servers, &state.live.balances),
                        visit: joined.visit,
                    };
                    self.send_to(state, from, Msg::Worked(task.id, Some(done)), cx);
                }
            }
            None => {
                state.joined.push(Joined {
                    task,
                    coordinator: from,
                    stage: Stage::Waiting,
                    deadline,
                    recovered: false,
                    visit: 0,
                    asked: 0,
                    poll: None,
                });
                self.grant_locks(state, cx);
            }
        }
    }

    /// When it gives up work that gets no locks, or no request to vote. The coordinator has given up
    /// by then.
    fn work_deadline(&self, cx: &Cx<'_, Self>) -> Time {
        cx.clock() + 4 * self.timeout_us
    }

    /// Gives free accounts to the transactions that have waited longest, which then do their work.
    fn grant_locks(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let mut place = 0;
        while place < state.joined.len() {
            let joined = &state.joined[place];
            let (task, from) = (joined.task.clone(), joined.coordinator);
            if joined.stage != Stage::Waiting {
                place += 1;
                continue;
            }
            let changes = task.changes(state.me, self.servers);
            let concerns = |other: &Joined| {
                let other = other.task.changes(state.me, self.servers);
                other.iter().any(|(account, _)| changes.iter().any(|(own, _)| own == account))
            };
            let waits_for = state.joined.iter().enumerate().find(|(other, joined)| {
                let before = *other < place || joined.stage != Stage::Waiting;
                *other != place && before && concerns(joined)
            });
            if let Some((_, other)) = waits_for {
                let other = other.task.id;
                cx.report(Note::LockWaits, || [task.id.into(), other.into()]);
                place += 1;
                continue;
            }
            let short = changes.iter().any(|(own, change)| state.live.balance(*own) + change < 0);
            if short {
                state.joined.remove(place);
                cx.report(Note::Declined, || [task.id.into()]);
                self.send_to(state, from, Msg::Worked(task.id, None), cx);
                continue;
            }
            state.joined[place].stage = Stage::Working;
            state.joined[place].deadline = self.work_deadline(cx);
            state.joined[place].visit = state.next;
            let sum = sum(&task, state.me, self.servers, &state.live.balances);
            let done = Done { sum, visit: state.next };
            state.next += 1;
            cx.report(Note::Locked, || [task.id.into()]);
            self.send_to(state, from, Msg::Worked(task.id, Some(done)), cx);
            place += 1;
        }
        self.serve_readers(state, cx);
    }

    /// Answers the clients that want to read accounts which no transaction has locked.
    pub(super) fn serve_readers(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let readers = std::mem::take(&mut state.readers);
        for reader in readers {
            if state.lock(reader.account, self.servers).is_some() {
                state.readers.push(reader);
            } else {
                let balance = BankOut::Amount(state.live.balance(reader.account));
                cx.reply(reader.client, reader.number, Answer::Done(balance));
            }
        }
    }

    /// The coordinator asks for its vote.
    pub(super) fn on_prepare(
        &self,
        state: &mut State,
        from: NodeId,
        id: Id,
        visit: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(place) = state.joined_place(id) else {
            return self.vote_no(state, from, id, cx);
        };
        let joined = &mut state.joined[place];
        joined.coordinator = from;
        let task = joined.task.clone();
        match joined.stage {
            Stage::Waiting => return,
            // The coordinator refers to work that a crash has undone, and its locks are lost.
            Stage::Working if joined.visit != visit => {
                state.joined.remove(place);
                self.vote_no(state, from, id, cx);
                return self.grant_locks(state, cx);
            }
            Stage::Working => {}
            Stage::Prepared | Stage::PreCommitted => {
                return self.send_to(state, from, Msg::Vote(id, Vote::Yes), cx);
            }
        }
        let optimised = matches!(self.variant, Variant::PresumedAbort | Variant::Consensus);
        if optimised && task.op.is_read_only() {
            state.joined.remove(place);
            cx.report(Note::VotedRead, || [id.into()]);
            self.send_to(state, from, Msg::Vote(id, Vote::Read), cx);
            return self.grant_locks(state, cx);
        }
        joined.stage = Stage::Prepared;
        joined.deadline = cx.clock() + self.patience(&task, state.me);
        state.live.prepared.push(task);
        state.write("prepare", id, !self.vote_not_forced);
        if !self.vote_not_forced {
            cx.report(Note::VoteForced, || [id.into()]);
        }
        cx.report(Note::VotedYes, || [id.into()]);
        self.send_to(state, from, Msg::Vote(id, Vote::Yes), cx);
    }

    /// Votes no, because the work is unknown or was given up.
    fn vote_no(&self, state: &mut State, from: NodeId, id: Id, cx: &mut Cx<'_, Self>) {
        match state.live.outcome(id).map(|outcome| outcome.commit) {
            Some(true) => return,
            Some(false) => {}
            None if self.variant == Variant::Consensus => {}
            None => state.write("abort", id, self.variant != Variant::PresumedAbort),
        }
        cx.report(Note::VotedNo, || [id.into()]);
        self.send_to(state, from, Msg::Vote(id, Vote::No), cx);
    }

    /// How long it waits for the outcome after a yes vote. The first participants time out first,
    /// so that only one of them replaces the coordinator.
    pub(super) fn patience(&self, task: &Task, me: NodeId) -> Time {
        let rank = Time::from((task.peers & (bit(me) - 1)).count_ones());
        match self.variant {
            Variant::TwoPhase | Variant::PresumedAbort => 2 * self.timeout_us,
            Variant::ThreePhase => 2 * self.timeout_us * (1 + rank),
            Variant::Consensus => self.timeout_us * (2 + rank),
        }
    }

    /// Learns the outcome of a transaction.
    pub(super) fn on_decision(
        &self,
        state: &mut State,
        from: NodeId,
        id: Id,
        commit: bool,
        cx: &mut Cx<'_, Self>,
    ) {
        state.proposals.retain(|proposal| proposal.task.id != id);
        if !matches!(self.variant, Variant::TwoPhase | Variant::PresumedAbort) {
            self.coordinator_learns(state, id, commit, cx);
        }
        self.end(state, id, commit, cx);
        let expected = match self.variant {
            Variant::TwoPhase => true,
            Variant::PresumedAbort => commit,
            Variant::ThreePhase | Variant::Consensus => false,
        };
        if expected {
            self.send_to(state, from, Msg::Ack(id), cx);
        }
    }

    /// Commits or aborts its part, and releases the locks.
    pub(super) fn end(&self, state: &mut State, id: Id, commit: bool, cx: &mut Cx<'_, Self>) {
        let Some(place) = state.joined_place(id) else { return };
        if commit && state.joined[place].stage < Stage::Prepared {
            return;
        }
        let Joined { task, stage, .. } = state.joined.remove(place);
        let voted = stage >= Stage::Prepared;
        let answer = (commit && !task.op.is_read_only()).then_some(BankOut::Ok);
        self.record(state, &task, commit, answer);
        if commit {
            for (account, change) in task.changes(state.me, self.servers) {
                let own = state.live.balances.iter_mut().find(|(own, _)| *own == account);
                own.into_iter().for_each(|(_, balance)| *balance += change);
            }
            state.write("commit", id, !self.commit_not_forced);
            cx.report(Note::Committed, || [id.into()]);
        } else if voted {
            let lazy = matches!(self.variant, Variant::PresumedAbort | Variant::Consensus);
            state.write("abort", id, !lazy);
            cx.report(Note::Aborted, || [id.into()]);
        }
        self.grant_locks(state, cx);
    }

    /// Handles transactions of which it has heard nothing for too long.
    pub(super) fn participant_is_due(&self, state: &mut State, due: Time, cx: &mut Cx<'_, Self>) {
        // Those that wait go first, or each would get the locks in turn and hold them in vain.
        let waited = |joined: &mut Joined| joined.stage == Stage::Waiting && joined.deadline <= due;
        let waited: Vec<Joined> = state.joined.extract_if(.., waited).collect();
        for joined in &waited {
            cx.report(Note::GaveUp, || [joined.task.id.into()]);
        }

        let late = |joined: &&Joined| joined.deadline <= due;
        let late: Vec<Id> = state.joined.iter().filter(late).map(|it| it.task.id).collect();
        for id in late {
            let Some(place) = state.joined_place(id) else { continue };
            let joined = &mut state.joined[place];
            let (task, coordinator) = (joined.task.clone(), joined.coordinator);
            joined.deadline = cx.clock() + self.patience(&task, state.me);
            if joined.stage == Stage::Working {
                cx.report(Note::GaveUp, || [id.into()]);
                state.joined.remove(place);
                self.grant_locks(state, cx);
                continue;
            }
            if self.decide_by_timeout {
                self.end(state, id, false, cx);
                continue;
            }
            match self.variant {
                Variant::TwoPhase | Variant::PresumedAbort => {
                    joined.asked += 1;
                    cx.report(Note::Blocked, || [id.into()]);
                    for to in nodes(task.peers & !bit(state.me) | bit(coordinator)) {
                        cx.send(to, Msg::Inquiry(id));
                    }
                }
                Variant::ThreePhase => self.replace_coordinator(state, place, cx),
                Variant::Consensus => {
                    cx.report(Note::TakesOver, || [id.into()]);
                    self.propose(state, task, false, cx);
                }
            }
        }
        if !waited.is_empty() {
            self.grant_locks(state, cx);
        }
    }

    /// Another server asks how a transaction ended.
    pub(super) fn on_inquiry(
        &self,
        state: &mut State,
        from: NodeId,
        id: Id,
        cx: &mut Cx<'_, Self>,
    ) {
        let place = state.joined_place(id);
        let knows = match place.map(|place| &state.joined[place]) {
            _ if state.me == COORDINATOR => self.coordinator_knows(state, id),
            // If messages may be repeated, it might still be asked to vote.
            None if self.variant != Variant::ThreePhase && state.live.outcome(id).is_none() => {
                Knowledge::Uncertain
            }
            None => state.live.knows(id),
            Some(joined) if joined.recovered => Knowledge::Recovered,
            Some(joined) => match joined.stage {
                // It has not voted, so it can still abort.
                Stage::Waiting | Stage::Working => Knowledge::Outcome(false),
                Stage::Prepared => Knowledge::Uncertain,
                Stage::PreCommitted => Knowledge::PreCommitted,
            },
        };
        if let Some(place) = place
            && knows == Knowledge::Outcome(false)
        {
            let joined = state.joined.remove(place);
            state.live.end(&joined.task, false);
            state.write("abort", id, true);
            self.grant_locks(state, cx);
        }
        cx.send(from, Msg::Report(id, knows));
    }

    /// Another server reports what it knows.
    pub(super) fn on_report(
        &self,
        state: &mut State,
        from: NodeId,
        id: Id,
        knows: Knowledge,
        cx: &mut Cx<'_, Self>,
    ) {
        if let Knowledge::Outcome(commit) = knows {
            if from != COORDINATOR && state.joined_place(id).is_some() {
                cx.report(Note::ToldByPeer, || [id.into(), from.into()]);
            }
            self.coordinator_learns(state, id, commit, cx);
            self.end(state, id, commit, cx);
        } else if self.variant == Variant::ThreePhase {
            self.count_report(state, from, id, knows, cx);
        }
    }
}

/// The sum of the balances that a server has of a transaction's accounts.
fn sum(task: &Task, me: NodeId, servers: u32, balances: &[(Account, i64)]) -> i64 {
    let changes = task.changes(me, servers);
    let own = balances.iter().filter(|(own, _)| changes.iter().any(|(it, _)| it == own));
    own.map(|(_, balance)| balance).sum()
}
