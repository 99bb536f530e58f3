//! Three-phase commit: how participants finish a transaction without their coordinator
//! (Bernstein, Hadzilacos & Goodman 1987).
//!
//! A participant that hears nothing for too long asks all others. If one of them knows that all have
//! voted yes, a commit is possible, so it commits after the others know that too. If none of them
//! does, none can have committed, so it aborts.

use super::info::Note;
use super::state::{Id, Phase, Poll, Stage, State};
use super::{AtomicCommit, COORDINATOR, Knowledge, Msg, decision, verb};
use interleave_blocks::quorum::{bit, nodes};
use interleave_model::spec::BankOut;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

impl AtomicCommit {
    /// All have voted yes.
    pub(super) fn on_precommit(
        &self,
        state: &mut State,
        from: NodeId,
        id: Id,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(place) = state.joined_place(id) else { return };
        let patience = self.patience(&state.joined[place].task, state.me);
        let joined = &mut state.joined[place];
        if joined.stage == Stage::Prepared {
            joined.stage = Stage::PreCommitted;
            cx.report(Note::Precommitted, || [id.into()]);
        }
        joined.deadline = cx.clock() + patience;
        cx.send(from, Msg::PreCommitted(id));
    }

    /// A participant knows that all have voted yes.
    pub(super) fn on_precommitted(
        &self,
        state: &mut State,
        from: NodeId,
        id: Id,
        cx: &mut Cx<'_, Self>,
    ) {
        if let Some(place) = state.led_place(id) {
            let led = &mut state.led[place];
            led.answered |= bit(from);
            if led.phase == Phase::PreCommitting && led.answered == led.task.peers {
                self.decide(state, place, true, cx);
            }
        } else if let Some(place) = state.joined_place(id)
            && let Some(poll) = &mut state.joined[place].poll
        {
            poll.uncertain &= !bit(from);
            if poll.second && poll.uncertain == 0 {
                self.finish(state, id, true, cx);
            }
        }
    }

    /// The coordinator does not answer. This participant asks the others, or decides by what they
    /// have reported since.
    pub(super) fn replace_coordinator(
        &self,
        state: &mut State,
        place: usize,
        cx: &mut Cx<'_, Self>,
    ) {
        let id = state.joined[place].task.id;
        if state.joined[place].poll.is_some() {
            return self.conclude(state, place, cx);
        }
        cx.report(Note::TakesOver, || [id.into()]);
        cx.report(Note::Polls, || [id.into()]);
        let joined = &mut state.joined[place];
        joined.poll = Some(Poll::default());
        // After a crash it may not decide by itself, so it waits for the others.
        joined.asked += u32::from(joined.recovered);
        joined.deadline = cx.clock() + self.timeout_us;
        for to in nodes(joined.task.peers & !bit(state.me) | bit(COORDINATOR)) {
            cx.send(to, Msg::Inquiry(id));
        }
    }

    /// Another server does not know the outcome either.
    pub(super) fn count_report(
        &self,
        state: &mut State,
        from: NodeId,
        id: Id,
        knows: Knowledge,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(place) = state.joined_place(id) else { return };
        let patience = self.patience(&state.joined[place].task, state.me);
        let joined = &mut state.joined[place];
        let Some(poll) = &mut joined.poll else { return };
        if poll.second {
            return;
        }
        match knows {
            // The coordinator has not crashed.
            Knowledge::Uncertain if from == COORDINATOR => {
                joined.poll = None;
                joined.deadline = cx.clock() + patience;
                return;
            }
            Knowledge::Uncertain => poll.uncertain |= bit(from),
            Knowledge::PreCommitted => poll.precommitted |= bit(from),
            Knowledge::Recovered => poll.recovered |= bit(from),
            Knowledge::Outcome(_) => return,
        }
        let answered = poll.uncertain | poll.precommitted | poll.recovered;
        if answered == joined.task.peers & !bit(state.me) | bit(COORDINATOR) {
            self.conclude(state, place, cx);
        }
    }

    fn conclude(&self, state: &mut State, place: usize, cx: &mut Cx<'_, Self>) {
        let patience = self.patience(&state.joined[place].task, state.me);
        let joined = &mut state.joined[place];
        let id = joined.task.id;
        let Some(poll) = &mut joined.poll else { return };
        if poll.second {
            // A participant that has not answered has crashed.
            return self.finish(state, id, true, cx);
        }
        if joined.recovered {
            // Others may have continued without it, unless all have crashed as well.
            if poll.recovered == joined.task.peers & !bit(state.me) | bit(COORDINATOR) {
                return self.finish(state, id, false, cx);
            }
            joined.poll = None;
            joined.deadline = cx.clock() + patience;
            return;
        }
        if joined.stage == Stage::Prepared && poll.precommitted == 0 {
            return self.finish(state, id, false, cx);
        }
        joined.stage = Stage::PreCommitted;
        poll.second = true;
        joined.deadline = cx.clock() + self.timeout_us;
        let others = nodes(poll.uncertain);
        if others.is_empty() {
            return self.finish(state, id, true, cx);
        }
        for to in others {
            cx.send(to, Msg::PreCommit(id));
        }
    }

    /// Decides in place of the coordinator.
    fn finish(&self, state: &mut State, id: Id, commit: bool, cx: &mut Cx<'_, Self>) {
        let Some(place) = state.joined_place(id) else { return };
        let task = state.joined[place].task.clone();
        cx.report(Note::Terminated, || [id.into(), verb(commit).into()]);
        self.end(state, id, commit, cx);
        for to in nodes(task.peers & !bit(state.me) | bit(COORDINATOR)) {
            cx.send(to, decision(id, commit));
        }
        if commit && !task.op.is_read_only() {
            self.answer(task.request, Some(BankOut::Ok), cx);
        }
    }

    /// The coordinator of a transaction learns its outcome.
    pub(super) fn coordinator_learns(
        &self,
        state: &mut State,
        id: Id,
        commit: bool,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(place) = state.led_place(id) else { return };
        if matches!(state.led[place].phase, Phase::Announcing(_)) {
            return;
        }
        let led = state.led.remove(place);
        let answer = match commit {
            true => (!led.task.op.is_read_only()).then_some(BankOut::Ok),
            false => led.declined.then_some(BankOut::Declined),
        };
        // A participant logs the outcome when it ends its own part.
        if led.task.peers & bit(state.me) == 0 {
            self.record(state, &led.task, commit, answer);
            state.write(verb(commit), id, true);
        }
        self.answer(led.task.request, answer, cx);
    }
}
