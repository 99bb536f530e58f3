//! The requests at a node: their wait for a worker, its work, and then their calls, step by step.

use std::collections::BTreeMap;

use super::caller::{Caller, Ended};
use super::env::{Engine, Env};
use super::info::Note;
use super::messages::{Ask, Failure, Msg, Outcome, Receipt, Timer};
use super::trace;
use interleave_blocks::station::{Size, Station};
use interleave_design::{Call, Kind, Mode, Part, WHOLE, Work};
use interleave_model::types::{NodeId, SECOND, Time};
use interleave_model::view::Value;
use interleave_sim::action::Delay;
use interleave_sim::protocol::{Cx, Protocol};
use interleave_sim::request::{Visit, Wait, Waypoint};

/// The longest work, which outlasts every run. The tail of a wide distribution would overflow a time.
const WORK_MAX: Time = 24 * 3_600 * SECOND;

/// The requests that a node has taken and not ended.
#[derive(Clone, Debug, Hash)]
pub struct Jobs {
    jobs: BTreeMap<u64, Job>,
    last_id: u64,
    /// The ids of the jobs that have a worker or wait for one.
    pub station: Station<u64>,
    pub received: u64,
    pub refused: u64,
}

/// A request at a node.
#[derive(Clone, Debug, Hash)]
pub struct Job {
    /// The caller and the id of its attempt. The jobs of the users have none.
    from: Option<(NodeId, u64)>,
    pub ask: Ask,
    /// The key of the worker that it holds after its own work.
    worker: Option<u64>,
    /// The index of the next call, and how many calls it waits for.
    next: u8,
    open: u16,
    receipts: Vec<Receipt>,
    /// The lease under which a cache fetches the key.
    pub lease: u64,
}

impl Job {
    /// Its row in a trace.
    fn visit(&self) -> Visit {
        self.from.map_or(Visit::User, |(caller, attempt)| Visit::Call(caller, attempt))
    }
}

/// Returns true with a probability in millionths.
pub fn happens<P: Protocol>(share: u32, cx: &mut Cx<'_, P>) -> bool {
    share == WHOLE || share > 0 && cx.choose(WHOLE) < share
}

/// Returns true if a request needs a call of a part, and none after it.
fn is_last_call(part: &Part, index: usize, ask: Ask) -> bool {
    let is_needed = |call: &Call| call.is_for(ask.request.into()) && call.is_needed();
    part.kind == Kind::Balancer || part.calls.iter().rposition(is_needed) == Some(index)
}

/// Draws a service time.
fn draw<P: Protocol>(work: Work, cx: &mut Cx<'_, P>) -> Time {
    match work {
        Work::Fixed(time) => time,
        Work::Exponential { mean } => cx.sample(Delay::Tail { base: 0, mean }),
        Work::LogNormal { median, p99 } => {
            // The transform of Box and Muller makes a normal variable of two uniform ones.
            let [u, v] = [(); 2].map(|()| f64::from(cx.choose(u32::MAX) + 1) / f64::from(u32::MAX));
            let normal = (-2.0 * libm::log(u)).sqrt() * libm::cos(std::f64::consts::TAU * v);
            let time = median as f64 * libm::exp(Work::sigma(median, p99) * normal);
            WORK_MAX.min(libm::round(time) as Time)
        }
    }
}

impl Jobs {
    pub fn new(part: &Part) -> Jobs {
        let (workers, queue) = part.workers.map_or((0, 0), |it| (it.count, it.queue));
        let station = Station::new(Size { workers, queue }, Timer::Work);
        Jobs { jobs: BTreeMap::new(), last_id: 0, station, received: 0, refused: 0 }
    }

    pub fn len(&self) -> u64 {
        self.jobs.len() as u64
    }

    pub fn get_mut(&mut self, id: u64) -> Option<&mut Job> {
        self.jobs.get_mut(&id)
    }

    /// Reports a step of a job, if its request is the one that is followed.
    #[inline]
    pub(super) fn trace<P: Protocol>(
        &self,
        id: u64,
        cx: &mut Cx<'_, P>,
        step: impl FnOnce(Visit) -> Waypoint,
    ) {
        if let Some(job) = cx.followed().and_then(|_| self.jobs.get(&id)) {
            cx.trace(job.ask.number, || step(job.visit()));
        }
    }

    /// Takes a request, and returns the id of its job.
    pub fn admit(&mut self, from: Option<(NodeId, u64)>, ask: Ask) -> u64 {
        self.last_id += 1;
        self.received += 1;
        let job = Job { from, ask, worker: None, next: 0, open: 0, receipts: Vec::new(), lease: 0 };
        self.jobs.insert(self.last_id, job);
        self.last_id
    }

    /// Gives a job a worker or a place in the queue, or refuses it.
    pub fn enqueue<P: Engine>(&mut self, id: u64, work: Work, env: &mut Env<'_, '_, P>) {
        if self.station.offer(id, draw(work, env.cx), env.cx).is_err() {
            env.cx.report(Note::Full, || []);
            return self.refuse(id, Failure::Full, env);
        }
        let wait = if self.station.waiting().len() == 0 { Wait::Work } else { Wait::Queue };
        self.trace(id, env.cx, |visit| Waypoint::Waits(visit, wait));
    }

    /// Returns the job whose own work has ended. It may keep its worker until it ends.
    pub fn on_worked<P: Engine>(
        &mut self,
        worker: u64,
        keeps: bool,
        env: &mut Env<'_, '_, P>,
    ) -> Option<(u64, Ask)> {
        let id = if keeps { *self.station.served(worker)? } else { self.free(worker, env)? };
        let job = self.jobs.get_mut(&id)?;
        job.worker = keeps.then_some(worker);
        Some((id, job.ask))
    }

    /// Begins the next calls of a job that waits for none. Returns its outcome if none is left.
    pub fn advance<P: Engine>(
        &mut self,
        id: u64,
        caller: &mut Caller,
        env: &mut Env<'_, '_, P>,
    ) -> Option<Outcome> {
        let (job, calls) = (self.jobs.get_mut(&id)?, &env.part.calls);
        while let Some(call) = calls.get(usize::from(job.next)) {
            if job.open > 0 && call.mode != Mode::Parallel {
                return None;
            }
            let index = usize::from(job.next);
            job.next += 1;
            if !call.is_for(job.ask.request.into()) || !happens(call.chance, env.cx) {
                continue;
            }
            let owner = (call.mode != Mode::Async).then_some(id);
            let is_promised = job.ask.is_promised && owner.is_some();
            let is_last = job.ask.is_last && is_last_call(env.part, index, job.ask);
            for nth in 1..=call.times {
                job.open += u16::from(owner.is_some());
                let ask = Ask { is_promised, is_last: is_last && nth == call.times, ..job.ask };
                caller.start((owner, job.visit()), index, ask, env);
            }
            if env.part.kind == Kind::Balancer {
                job.next = calls.len() as u8;
            }
        }
        (job.open == 0).then(|| Ok(std::mem::take(&mut job.receipts)))
    }

    /// Notes the end of a call. Returns the outcome of its job if that ends too.
    pub fn on_ended<P: Engine>(
        &mut self,
        ended: Ended,
        caller: &mut Caller,
        env: &mut Env<'_, '_, P>,
    ) -> Option<Outcome> {
        let (job, call) =
            (self.jobs.get_mut(&ended.owner)?, &env.part.calls[usize::from(ended.call)]);
        job.open -= 1;
        for receipt in ended.outcome.iter().flatten() {
            if let Receipt::Wrote { shard, .. } = *receipt {
                job.ask.wrote |= 1 << env.plan.shards[usize::from(shard)].part;
            }
        }
        match ended.outcome {
            Ok(receipts) if job.receipts.is_empty() => job.receipts = receipts,
            Ok(receipts) => job.receipts.extend(receipts),
            Err(why) if !call.is_optional => return Some(Err(why)),
            Err(_) => {
                let callee = &env.plan.part(call.callee).name;
                env.cx.report(Note::Fallback, || [Value::text(callee)]);
                let remark = || trace::warning(job.visit(), format!("goes on without {callee}"));
                env.cx.trace(job.ask.number, remark);
            }
        }
        if job.open == 0 { self.advance(ended.owner, caller, env) } else { None }
    }

    /// Ends a job that the node has no room for.
    pub fn refuse<P: Engine>(&mut self, id: u64, why: Failure, env: &mut Env<'_, '_, P>) {
        self.refused += 1;
        self.answer(id, Err(why), env);
    }

    /// Ends a job, and tells its caller the outcome.
    pub fn answer<P: Engine>(&mut self, id: u64, outcome: Outcome, env: &mut Env<'_, '_, P>) {
        if let Err(why) = outcome {
            self.trace(id, env.cx, |visit| trace::failure(visit, why, self.jobs[&id].next > 0));
        }
        self.end(id, env, |id| match outcome {
            Ok(receipts) => Msg::Answer { id, receipts },
            Err(Failure::Timeout) => Msg::Error { id, why: Failure::Late },
            Err(why) => Msg::Error { id, why },
        });
    }

    /// Ends a job with a reply to the attempt of its caller, and frees its worker.
    pub fn end<P: Engine>(
        &mut self,
        id: u64,
        env: &mut Env<'_, '_, P>,
        reply: impl FnOnce(u64) -> Msg,
    ) {
        let Some(job) = self.jobs.remove(&id) else { return };
        if let Some((caller, attempt)) = job.from {
            env.cx.send(caller, reply(attempt));
            env.cx.trace(job.ask.number, || Waypoint::Reply(job.visit()));
        }
        if let Some(worker) = job.worker {
            self.free(worker, env);
        }
    }

    /// Gives a worker that has done the node's own work to the next job that waits.
    pub fn free_own<P: Engine>(&mut self, worker: u64, env: &mut Env<'_, '_, P>) {
        self.trace_next(env);
        self.station.finish_own(worker, env.cx);
    }

    /// Gives a worker to the next job that waits, and returns the job that had it.
    fn free<P: Engine>(&mut self, worker: u64, env: &mut Env<'_, '_, P>) -> Option<u64> {
        self.trace_next(env);
        self.station.finish(worker, env.cx)
    }

    fn trace_next<P: Engine>(&self, env: &mut Env<'_, '_, P>) {
        if let Some(next) = self.station.waiting().next() {
            self.trace(*next, env.cx, |visit| Waypoint::Waits(visit, Wait::Work));
        }
    }
}
