//! A service: performs its step at once, and undoes it on request.

use std::rc::Rc;

use super::info::Note;
use super::state::{State, StepOutcome, Task};
use super::{Msg, ORCHESTRATOR, Saga};
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

impl Saga {
    /// Performs a step. If it was performed before, only the answer is repeated.
    pub(super) fn on_do(
        &self,
        state: &mut State,
        from: NodeId,
        task: Rc<Task>,
        step: u32,
        cx: &mut Cx<'_, Self>,
    ) {
        let known = state.outcome(task.id);
        *state.got_duplicate = known.is_some();
        let outcome = known.unwrap_or_else(|| {
            let changes = task.changes(state.me, self.servers);
            let short = changes.iter().find(|(own, change)| state.balance(*own) + change < 0);
            let outcome = short.map_or(StepOutcome::Done, |(own, _)| StepOutcome::Refused(*own));
            if outcome == StepOutcome::Done {
                state.apply(&changes, 1);
            }
            state.remember(&task, outcome, self.servers);
            outcome
        });
        match (known, outcome) {
            (Some(_), _) => cx.report(Note::Repeated, || [task.id.into()]),
            (None, StepOutcome::Done) => {
                cx.report(Note::StepDone, || [task.id.into(), (step + 1).into()])
            }
            (None, _) => cx.report(Note::StepRefused, || [task.id.into(), (step + 1).into()]),
        }
        self.reply(from, &Msg::Do(task.clone(), step), outcome == StepOutcome::Done, cx);
        if self.choreographed && known.is_none() {
            match outcome {
                StepOutcome::Done => self.hand_over(state, task, step + 1, cx),
                _ => self.compensate_previous(state, task, step, cx),
            }
        }
    }

    /// Undoes a step. If it has not happened yet, it never will.
    pub(super) fn on_undo(
        &self,
        state: &mut State,
        from: NodeId,
        task: Rc<Task>,
        step: u32,
        cx: &mut Cx<'_, Self>,
    ) {
        let changes = task.changes(state.me, self.servers);
        let known = state.outcome(task.id);
        let first = known != Some(StepOutcome::Undone);
        *state.got_duplicate = !first;
        let undo = match known {
            Some(StepOutcome::Done) => true,
            Some(StepOutcome::Refused(_)) => false,
            Some(StepOutcome::Undone) => self.compensation_repeated,
            None => self.unknown_step_undone,
        };
        state.remember(&task, StepOutcome::Undone, self.servers);
        if undo {
            state.apply(&changes, -1);
            cx.report(Note::StepUndone, || [task.id.into(), (step + 1).into()]);
        } else {
            cx.report(Note::NothingToUndo, || [task.id.into(), (step + 1).into()]);
            let why = if first { Note::NeverDone } else { Note::AlreadyUndone };
            cx.report(why, || [task.id.into(), (step + 1).into()]);
        }
        self.reply(from, &Msg::Undo(task.clone(), step), true, cx);
        if self.choreographed && first {
            self.compensate_previous(state, task, step, cx);
        }
    }

    fn reply(&self, to: NodeId, msg: &Msg, ok: bool, cx: &mut Cx<'_, Self>) {
        if let Some(ordered) = msg.ordered() {
            cx.send(to, Msg::Done(Rc::new(ordered), ok));
        }
    }

    /// Choreography: hands the saga to the next service.
    fn hand_over(&self, state: &mut State, task: Rc<Task>, next: u32, cx: &mut Cx<'_, Self>) {
        match task.steps.get(next as usize) {
            Some(&to) => self.order(state, to, Msg::Do(task, next), cx),
            None => self.order(state, ORCHESTRATOR, Msg::Finished(task, true), cx),
        }
    }

    /// Choreography: tells the service before this one to undo its step.
    fn compensate_previous(
        &self,
        state: &mut State,
        task: Rc<Task>,
        step: u32,
        cx: &mut Cx<'_, Self>,
    ) {
        match step.checked_sub(1) {
            Some(before) => {
                let to = task.steps[before as usize];
                self.order(state, to, Msg::Undo(task, before), cx);
            }
            None => self.order(state, ORCHESTRATOR, Msg::Finished(task, false), cx),
        }
    }

    /// The first server hears that a choreographed saga has ended.
    pub(super) fn on_finished(
        &self,
        state: &mut State,
        from: NodeId,
        task: Rc<Task>,
        ok: bool,
        cx: &mut Cx<'_, Self>,
    ) {
        self.end(state, task.id, ok, cx);
        self.reply(from, &Msg::Finished(task, ok), true, cx);
    }
}
