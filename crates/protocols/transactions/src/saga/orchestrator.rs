//! The orchestrator: takes orders, directs orchestrated sagas, and adds up the money.

use std::rc::Rc;

use super::info::Note;
use super::state::{Audit, Entry, Id, State, Task};
use super::{Msg, ORCHESTRATOR, Ordered, Saga, Timer};
use interleave_blocks::accounts::home;
use interleave_blocks::payments::CallId;
use interleave_blocks::sessions::Status;
use interleave_model::spec::{Account, Bank, BankOp, BankOut, Service};
use interleave_model::types::NodeId;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::{Answer, Cx, Request};

/// How many sagas may run at once. Clients that give up their requests can start any number while a
/// service is away, and the messages of each are repeated until it is back.
const RUNNING_MAX: u64 = 256;

impl Saga {
    /// A client asks for a saga. If it has asked before, it gets the same answer.
    pub(super) fn begin(&self, state: &mut State, request: Request<BankOp>, cx: &mut Cx<'_, Self>) {
        let call = CallId::of(&request, cx);
        let Request { client, number, op } = request;
        match state.sessions.admit(client, number) {
            Status::New => {}
            Status::Repeated(answer) => return cx.reply(client, number, answer),
            Status::InProgress | Status::Overtaken => return,
        }
        if state.running == RUNNING_MAX {
            let refusal = Answer::Refused("too many sagas are running");
            state.sessions.finish(client, number, refusal.clone());
            return cx.reply(client, number, refusal);
        }

        let mut steps: Vec<NodeId> = Vec::new();
        for (account, _) in op.changes() {
            let server = home(account, self.servers);
            if !steps.contains(&server) {
                steps.push(server);
            }
        }
        let task = Rc::new(Task { id: state.next, request: (client, number), call, op, steps });
        state.next += 1;
        cx.report(Note::Begun, || [task.id.into(), Bank::print_op(&task.op).into()]);
        state
            .sagas
            .insert(task.id, Entry { task: task.clone(), completed: None, compensating: false });
        state.running += 1;
        self.order(state, task.steps[0], Msg::Do(task, 0), cx);
    }

    /// A service has answered.
    pub(super) fn on_done(
        &self,
        state: &mut State,
        ordered: &Ordered,
        ok: bool,
        cx: &mut Cx<'_, Self>,
    ) {
        let sent = |out: &super::Outgoing| out.msg.ordered().as_ref() == Some(ordered);
        let Some(place) = state.outbox.iter().position(sent) else { return };
        state.budget.earn(state.outbox.len());
        let msg = state.outbox.remove(place).msg;
        if state.outbox.is_empty() {
            cx.cancel_timer(Timer::Retry);
        }
        if self.choreographed || state.me != ORCHESTRATOR {
            return;
        }
        match msg {
            Msg::Do(task, step) if ok => match task.steps.get(step as usize + 1) {
                Some(&to) => self.order(state, to, Msg::Do(task, step + 1), cx),
                None => self.end(state, task.id, true, cx),
            },
            Msg::Do(task, step) | Msg::Undo(task, step) => self.compensate(state, task, step, cx),
            _ => {}
        }
    }

    /// Undoes the steps before this one, the latest first.
    fn compensate(&self, state: &mut State, task: Rc<Task>, step: u32, cx: &mut Cx<'_, Self>) {
        let id = task.id;
        if let Some(saga) = state.sagas.get_mut(id)
            && !saga.compensating
        {
            saga.compensating = true;
            cx.report(Note::Compensates, || [id.into()]);
        }
        match step.checked_sub(1) {
            Some(before) => {
                let to = task.steps[before as usize];
                self.order(state, to, Msg::Undo(task, before), cx);
            }
            None => self.end(state, id, false, cx),
        }
    }

    /// Ends a saga and answers the client.
    pub(super) fn end(&self, state: &mut State, id: Id, completed: bool, cx: &mut Cx<'_, Self>) {
        let Some(saga) = state.sagas.get_mut(id) else { return };
        if saga.completed.is_some() {
            return;
        }
        saga.completed = Some(completed);
        let (client, number) = saga.task.request;
        state.touched = Unhashed(Some(saga.task.clone()));
        state.running -= 1;
        match completed {
            true => cx.report(Note::Completed, || [id.into()]),
            false => cx.report(Note::Compensated, || [id.into()]),
        }
        let out = if completed { BankOut::Ok } else { BankOut::Declined };
        state.sessions.finish(client, number, Answer::Done(out));
        cx.reply(client, number, Answer::Done(out));
    }

    /// Repeats what has not been answered. The orchestrator gives a step up after some attempts. It
    /// may have happened all the same, so it is undone as well.
    pub(super) fn repeat(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        cx.set_timer(Timer::Retry, self.timeout_us, self.timeout_us);
        let directs = !self.choreographed && state.me == ORCHESTRATOR;
        // A service that is down must not hold up the messages to the others.
        let mut ahead = vec![0; self.servers as usize];
        let congested = Vec::from_iter(cx.others().filter(|to| cx.is_congested(*to)));
        for out in &mut state.outbox {
            if std::mem::take(&mut out.is_fresh) {
                continue;
            }
            out.attempts += 1;
            if let Msg::Do(task, step) = &out.msg
                && directs
                && out.attempts > self.attempts
            {
                let (task, step) = (task.clone(), *step);
                if let Some(saga) = state.sagas.get_mut(task.id) {
                    saga.compensating = true;
                }
                cx.report(Note::GivesUp, || [task.id.into(), (step + 1).into()]);
                out.msg = Msg::Undo(task, step);
                out.attempts = 1;
            }
            let is_queued = ahead[out.to.index()] > 0 && congested.contains(&out.to);
            if !is_queued && state.budget.allows(ahead[out.to.index()]) {
                cx.send(out.to, out.msg.clone());
            }
            ahead[out.to.index()] += 1;
        }
    }

    /// Asks all servers how much money they hold. Sagas continue meanwhile.
    pub(super) fn begin_audit(
        &self,
        state: &mut State,
        request: (NodeId, u64),
        cx: &mut Cx<'_, Self>,
    ) {
        if let Some(audit) = state.audits.iter().find(|audit| audit.request.0 == request.0) {
            match Status::<()>::of(request.1, audit.request.1, None) {
                Status::New => {}
                // A question or its answer may be lost.
                Status::InProgress => {
                    return audit.missing.iter().for_each(|to| cx.send(*to, Msg::Ask(audit.id)));
                }
                Status::Repeated(()) | Status::Overtaken => return,
            }
        }

        state.audits.retain(|audit| audit.request.0 != request.0);
        let mut missing: Vec<NodeId> = Vec::new();
        for person in Account::people() {
            let server = home(person, self.servers);
            if !missing.contains(&server) {
                missing.push(server);
            }
        }
        let id = state.next;
        state.next += 1;
        for to in &missing {
            cx.send(*to, Msg::Ask(id));
        }
        state.audits.push(Audit { id, request, missing, sum: 0 });
    }

    /// A server reports how much money it holds.
    pub(super) fn on_tell(
        &self,
        state: &mut State,
        from: NodeId,
        id: Id,
        sum: i64,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(place) = state.audits.iter().position(|audit| audit.id == id) else { return };
        let audit = &mut state.audits[place];
        let before = audit.missing.len();
        audit.missing.retain(|server| *server != from);
        if audit.missing.len() == before {
            return;
        }
        audit.sum += sum;
        if audit.missing.is_empty() {
            let Audit { request, sum, .. } = state.audits.remove(place);
            state.audited = Some(sum);
            cx.reply(request.0, request.1, Answer::Done(BankOut::Amount(sum)));
        }
    }
}
