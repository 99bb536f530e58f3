//! A broker: it keeps each message until a consumer has handled it, or it is a dead letter.

use std::collections::BTreeMap;

use super::caller::{Caller, Ended};
use super::env::{Engine, Env};
use super::info::Note;
use super::jobs::Jobs;
use super::ledger::Ledger;
use super::messages::{Ask, Failure, Receipt};
use super::trace;
use interleave_design::QueueRules;
use interleave_model::types::Time;
use interleave_sim::declare::Unhashed;
use interleave_sim::request::{Visit, Wait, Waypoint};

/// A node of a queue. All of it is on stable storage.
#[derive(Clone, Debug, Hash)]
pub struct Queue {
    rules: Unhashed<QueueRules>,
    /// One for each call of the part, and one if it has none.
    backlogs: Vec<Backlog>,
    /// The number of messages that it has taken, one for each backlog.
    pub accepted: u64,
    pub handled: u64,
    pub redelivered: u64,
    pub dead_letters: u64,
    /// Those of them whose last delivery has failed by the error rate of a service.
    pub dead_by_chance: u64,
    /// The messages that went with its disk.
    pub lost: u64,
    /// What the consumers have written for the messages that it has let go.
    pub ledger: Ledger,
}

/// The messages for one consuming service, by their numbers.
#[derive(Clone, Debug, Default, Hash)]
struct Backlog {
    waiting: BTreeMap<u64, Message>,
    /// Those that a consumer has.
    out: BTreeMap<u64, Message>,
}

#[derive(Clone, Copy, Debug, Hash)]
struct Message {
    ask: Ask,
    deliveries: u32,
    taken_at: Unhashed<Time>,
}

impl Backlog {
    fn len(&self) -> u64 {
        (self.waiting.len() + self.out.len()) as u64
    }
}

impl Queue {
    pub fn new(rules: QueueRules, calls: usize) -> Queue {
        let (rules, backlogs) = (Unhashed(rules), vec![Backlog::default(); calls.max(1)]);
        Queue {
            rules,
            backlogs,
            accepted: 0,
            handled: 0,
            redelivered: 0,
            dead_letters: 0,
            dead_by_chance: 0,
            lost: 0,
            ledger: Ledger::default(),
        }
    }

    /// After a crash, the messages that consumers had are delivered again.
    pub fn crashed(&self) -> Queue {
        let mut queue = self.clone();
        queue.backlogs.iter_mut().for_each(|it| it.waiting.append(&mut it.out));
        queue
    }

    pub fn wiped(&self) -> Queue {
        let backlogs = vec![Backlog::default(); self.backlogs.len()];
        Queue { backlogs, lost: self.lost + self.held(), ledger: self.ledger.clone(), ..*self }
    }

    /// The messages that wait or that a consumer has.
    pub fn held(&self) -> u64 {
        self.backlogs.iter().map(Backlog::len).sum()
    }

    pub fn waiting(&self) -> u32 {
        self.backlogs.iter().map(|it| it.waiting.len() as u32).sum()
    }

    /// The true time at which it took the oldest message that it holds.
    pub fn oldest(&self) -> Option<Time> {
        let lists = self.backlogs.iter().flat_map(|it| [&it.waiting, &it.out]);
        lists.filter_map(|list| Some(*list.first_key_value()?.1.taken_at)).min()
    }

    /// Takes the message of a job for each consumer of its kind, or for none if one has no room.
    pub fn take<P: Engine>(
        &mut self,
        id: u64,
        ask: Ask,
        jobs: &mut Jobs,
        env: &mut Env<'_, '_, P>,
    ) {
        let (calls, request) = (&env.part.calls, ask.request.into());
        let takes = |place: usize| calls.get(place).is_none_or(|call| call.is_for(request));
        let is_full =
            |(place, it): (usize, &Backlog)| takes(place) && it.len() >= self.rules.capacity.into();
        if self.backlogs.iter().enumerate().any(is_full) {
            env.cx.report(Note::Full, || []);
            return jobs.refuse(id, Failure::Full, env);
        }
        let ask = Ask { is_last: false, ..ask };
        let message = Message { ask, deliveries: 0, taken_at: Unhashed(env.cx.true_time()) };
        for (place, backlog) in
            self.backlogs.iter_mut().enumerate().filter(|(place, _)| takes(*place))
        {
            self.accepted += 1;
            backlog.waiting.insert(self.accepted, message);
            jobs.trace(id, env.cx, |parent| {
                let consumer = calls.get(place).map(|call| &env.plan.part(call.callee).name);
                let purpose =
                    consumer.map_or("message".to_string(), |it| format!("message for {it}"));
                let visit = Visit::Kept(self.accepted);
                Waypoint::Open { visit, parent, is_awaited: false, wait: Wait::Stored, purpose }
            });
        }
        let parts = env.plan.surely_written(env.index, request, ask.access);
        jobs.answer(id, Ok(Vec::from_iter((parts != 0).then_some(Receipt::Queued { parts }))), env);
    }

    /// Delivers the oldest messages while consumers have free workers.
    pub fn deliver<P: Engine>(&mut self, caller: &mut Caller, env: &mut Env<'_, '_, P>) {
        let (mut out, mut workers) = (0, 0);
        for (place, (backlog, call)) in self.backlogs.iter_mut().zip(&env.part.calls).enumerate() {
            while let Some(first) = backlog.waiting.first_entry()
                && let Some(consumer) = caller.routes.consumer(call, env)
            {
                let (number, message) = first.remove_entry();
                backlog
                    .out
                    .insert(number, Message { deliveries: message.deliveries + 1, ..message });
                caller.deliver(number, place, message.ask, consumer, env);
            }
            let each = env.plan.part(call.callee).workers.map_or(0, |it| it.count);
            workers += each * env.directory.ready(env.plan.nodes(call.callee)).len();
            out += backlog.out.len() as u32;
        }
        env.cx.count_jobs(interleave_sim::Jobs::new(self.waiting(), out, workers.max(out).max(1)));
    }

    /// Handles the end of a delivery.
    pub fn on_ended<P: Engine>(&mut self, ended: &Ended, env: &mut Env<'_, '_, P>) {
        let backlog = &mut self.backlogs[usize::from(ended.call)];
        let Some(message) = backlog.out.remove(&ended.owner) else { return };
        let (number, visit) = (message.ask.number, Visit::Kept(ended.owner));
        if let Ok(receipts) = &ended.outcome {
            if message.ask.is_promised {
                self.ledger.record(number, receipts);
            }
            self.handled += 1;
            env.cx.count_finished(*message.taken_at);
        } else if message.deliveries >= self.rules.deliveries {
            self.dead_letters += 1;
            self.dead_by_chance += u64::from(ended.outcome == Err(Failure::Bug));
            env.cx.trace(number, || trace::bad(visit, "dead letter"));
            env.cx.report(Note::DeadLetter, || {
                [message.ask.number.into(), message.deliveries.into()]
            });
        } else if !env.flaws.delivers_once {
            self.redelivered += 1;
            env.cx.report(Note::Redelivered, || [message.ask.number.into()]);
            backlog.waiting.insert(ended.owner, message);
            return env.cx.trace(number, || Waypoint::Waits(visit, Wait::Stored));
        }
        env.cx.trace(number, || Waypoint::Close(visit));
    }

    /// Tells the trace of a request if a lost disk has taken its messages.
    pub fn on_start<P: Engine>(&self, env: &mut Env<'_, '_, P>) {
        if let Some(number) = env.cx.followed().filter(|_| self.held() == 0) {
            env.cx.trace(number, || Waypoint::Forgotten);
        }
    }
}
