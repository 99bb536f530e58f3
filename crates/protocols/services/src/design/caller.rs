//! The calls of a node: their attempts, their guards, and the detour through a cache beside the callee.

use std::collections::{BTreeMap, VecDeque};

use super::super::cures::{Backoff, Breaker, BreakerRule, Bulkhead, Phase, RetryBudget};
use super::super::overdue::Overdue;
use super::env::{Engine, Env};
use super::info::Note;
use super::messages::{Ask, Failure, Msg, Outcome, Timer};
use super::nodes::Nodes;
use super::plan::Plan;
use super::routes::Routes;
use super::stale::{self, StaleRead};
use super::trace;
use interleave_design::{Access, CACHE_TIMEOUT, Call, Details, Guards, Kind, Part};
use interleave_model::types::{NodeId, SECOND, Time};
use interleave_model::view::Value;
use interleave_sim::declare::Unhashed;
use interleave_sim::request::{Visit, Wait, Waypoint};

/// The longest backoff.
const BACKOFF_MAX: Time = 60 * SECOND;

/// The open calls of a node.
#[derive(Clone, Debug, Hash)]
pub struct Caller {
    pub routes: Routes,
    /// One for each call of the part.
    cures: Vec<Cures>,
    /// The calls by the id of their attempt, or of their wait for the next one.
    open: BTreeMap<u64, Open>,
    /// It survives a crash, so that no old answer fits a new attempt.
    last_id: u64,
    /// The calls that have ended during this event.
    ended: VecDeque<Ended>,
    pub retries: u64,
    /// The attempts that a breaker or a bulkhead has refused.
    pub refused: u64,
    /// The calls that have failed without failing their requests.
    pub unnoticed: u64,
    /// The last stale read of a call whose answer goes to no user.
    pub last_stale: Option<StaleRead>,
    overdue: Unhashed<Overdue>,
}

#[derive(Clone, Debug, Default, Hash)]
struct Cures {
    breaker: Breaker,
    bulkhead: Bulkhead,
    budget: RetryBudget,
}

/// A call that has ended.
#[derive(Clone, Debug, Hash)]
pub struct Ended {
    /// The job or the queue's message that waits for it.
    pub owner: u64,
    /// The index of the call in the part.
    pub call: u8,
    pub outcome: Outcome,
}

#[derive(Clone, Debug, Hash)]
struct Open {
    owner: Option<u64>,
    /// The row of a trace that makes the call.
    parent: Unhashed<Visit>,
    call: u8,
    ask: Ask,
    leg: Leg,
    retries: u8,
    /// The node of the latest attempt at the callee.
    last: Nodes,
    /// `None` during a backoff.
    attempt: Option<Attempt>,
}

/// Where a call is on its way.
#[derive(Clone, Debug, Hash)]
enum Leg {
    /// A read asks the cache.
    Lookup,
    /// At the callee, perhaps with a lease to fill a node of the cache.
    Callee(Option<(NodeId, u64)>),
    /// A write removes its key from the cache, and then ends like this.
    Forget(Outcome),
}

#[derive(Clone, Copy, Debug, Hash)]
struct Attempt {
    to: NodeId,
    /// The epoch of the breaker that let it pass.
    epoch: u64,
    /// The number of messages that had come from that node.
    heard: u64,
}

/// What comes of an attempt.
pub enum Reply {
    Ended(Outcome),
    /// A miss, with its lease.
    Miss(u64),
}

fn breaker_rule(guards: Guards) -> Option<BreakerRule> {
    guards.breaker.map(|cooldown| BreakerRule { window: 10, cooldown, trials: 3 })
}

fn backoff(guards: Guards) -> Option<Backoff> {
    guards.backoff.map(|base| Backoff { base, cap: BACKOFF_MAX, jitter: guards.has_jitter })
}

/// The longest time of a call, with all its attempts and its detour through a cache.
pub fn longest_call(call: &Call) -> Time {
    let Guards { timeout, retries, .. } = call.guards;
    let waits = (0..retries).filter_map(|retry| Some(backoff(call.guards)?.wait(retry).longest()));
    let detour = call.cache.map_or(0, |_| timeout.max(CACHE_TIMEOUT));
    (1 + Time::from(retries)) * timeout + waits.sum::<Time>() + detour
}

impl Caller {
    pub fn new(plan: &Plan, part: &Part) -> Caller {
        let (routes, cures) = (Routes::new(plan, part), vec![Cures::default(); part.calls.len()]);
        let (open, ended, overdue) = Default::default();
        Caller {
            routes,
            cures,
            open,
            last_id: 0,
            ended,
            retries: 0,
            refused: 0,
            unnoticed: 0,
            last_stale: None,
            overdue,
        }
    }

    /// What a crash leaves.
    pub fn crashed(&self, plan: &Plan, part: &Part) -> Caller {
        Caller { last_id: self.last_id, ..Caller::new(plan, part) }
    }

    /// The indices of the calls whose breakers are not closed.
    pub fn broken_off(&self) -> impl Iterator<Item = usize> {
        (0..self.cures.len()).filter(|call| self.cures[*call].breaker.phase() != Phase::Closed)
    }

    pub fn next_ended(&mut self) -> Option<Ended> {
        self.ended.pop_front()
    }

    /// Begins a call of the part for a request. It ends in [`Caller::next_ended`] if it has an owner.
    pub(super) fn start<P: Engine>(
        &mut self,
        owner: (Option<u64>, Visit),
        call: usize,
        ask: Ask,
        env: &mut Env<'_, '_, P>,
    ) {
        let mut open = Open::new(owner, call, ask, env.part);
        if env.part.calls[call].cache.is_some() && open.ask.access == Access::Read {
            open.leg = Leg::Lookup;
        }
        self.attempt(open, env);
    }

    /// Delivers a queue's message to a consumer.
    pub fn deliver<P: Engine>(
        &mut self,
        message: u64,
        call: usize,
        ask: Ask,
        to: NodeId,
        env: &mut Env<'_, '_, P>,
    ) {
        self.call(Open::new((Some(message), Visit::Kept(message)), call, ask, env.part), to, env);
    }

    pub fn on_reply<P: Engine>(&mut self, id: u64, reply: Reply, env: &mut Env<'_, '_, P>) {
        if self.open.get(&id).is_some_and(|open| open.attempt.is_some()) {
            env.cx.cancel_timer_for(Timer::Timeout, id);
            self.settle(id, reply, env);
        } else if self.overdue.take(id) && matches!(reply, Reply::Ended(Ok(_))) {
            env.cx.count_served();
        }
    }

    pub fn on_timeout<P: Engine>(&mut self, id: u64, env: &mut Env<'_, '_, P>) {
        let Some(&Open { ask, ref leg, attempt: Some(Attempt { to, heard, .. }), .. }) =
            self.open.get(&id)
        else {
            return;
        };
        if ask.is_last && matches!(leg, Leg::Callee(_)) {
            self.overdue.add(id);
        }
        let visit = Visit::Call(env.cx.me(), id);
        env.cx.trace(ask.number, || Waypoint::TimeOut(visit));
        env.cx.report(Note::TimedOut, || [to.into()]);
        self.routes.on_timeout(to, heard, env);
        self.settle(id, Reply::Ended(Err(Failure::Timeout)), env);
    }

    pub fn on_backoff<P: Engine>(&mut self, id: u64, env: &mut Env<'_, '_, P>) {
        if let Some(open) = self.open.remove(&id) {
            let visit = Visit::Call(env.cx.me(), id);
            env.cx.trace(open.ask.number, || Waypoint::Close(visit));
            self.attempt(open, env);
        }
    }

    /// Sends the next attempt of a call, or skips a leg that has no node to go to.
    fn attempt<P: Engine>(&mut self, mut open: Open, env: &mut Env<'_, '_, P>) {
        let (plan, calls) = (env.plan, &env.part.calls);
        let call = &calls[usize::from(open.call)];
        let Some(cache) = call.cache.filter(|_| !matches!(open.leg, Leg::Callee(_))) else {
            let blocked = self.blocked(open.ask, env);
            let Some(to) = self.routes.pick(call, open.ask, (blocked, open.last), env) else {
                open.trace_skipped(call.callee, "no node is ready", env);
                return self.leave_callee(open, Err(Failure::NoCallee), env);
            };
            if env.part.kind == Kind::Balancer {
                let request = open.ask.request.into();
                let chosen =
                    calls.iter().position(|it| it.is_for(request) && plan.nodes(it.callee).has(to));
                open.call = chosen.map_or(open.call, |call| call as u8);
            }
            return self.call(open, to, env);
        };

        let ask = Ask { beside: plan.key_space(cache, call.callee), ..open.ask };
        let owner = self.routes.owner(plan.nodes(cache), ask.key, env);
        if ask.access == Access::Write {
            // The caches of other regions are told as well, but the write does not wait for them.
            for far in plan.by_region(cache).filter(|nodes| owner.is_none_or(|it| !nodes.has(it))) {
                if let Some(to) = self.routes.owner(far, ask.key, env) {
                    open.send((0, ask), to, env);
                }
            }
        }
        let may_wait = matches!(plan.part(cache).details, Details::Cache(rules) if rules.coalesces);
        let timeout = if may_wait { call.guards.timeout } else { CACHE_TIMEOUT };
        match owner {
            Some(to) => self.send(open, ask, (to, 0), timeout, env),
            None => {
                open.trace_skipped(cache, "it seems to be down", env);
                self.after_cache(open, None, Reply::Ended(Err(Failure::NoCallee)), env)
            }
        }
    }

    /// The servers of a balancer whose breaker or bulkhead would refuse an attempt now.
    fn blocked<P: Engine>(&self, ask: Ask, env: &Env<'_, '_, P>) -> Nodes {
        if env.part.kind != Kind::Balancer {
            return Nodes::NONE;
        }
        let calls = env.part.calls.iter().zip(&self.cures).filter(|(call, cures)| {
            let passes = cures.breaker.would_admit(env.cx.monotonic())
                && cures.bulkhead.has_room(call.guards.bulkhead);
            call.is_for(ask.request.into()) && !passes
        });
        calls.fold(Nodes::NONE, |all, (call, _)| all | env.plan.nodes(call.callee))
    }

    /// Sends an attempt to a node of the callee, if its bulkhead and its breaker let it pass.
    fn call<P: Engine>(&mut self, mut open: Open, to: NodeId, env: &mut Env<'_, '_, P>) {
        let call = &env.part.calls[usize::from(open.call)];
        let (guards, cures) = (call.guards, &mut self.cures[usize::from(open.call)]);
        let callee = || [Value::text(&env.plan.part(call.callee).name)];
        let admitted = if cures.bulkhead.acquire(guards.bulkhead) {
            let admit = |rule| cures.breaker.admit(rule, env.cx.monotonic());
            breaker_rule(guards).map_or(Some(0), admit).ok_or_else(|| {
                cures.bulkhead.release();
                env.cx.report(Note::FailedFast, callee);
                Failure::Breaker
            })
        } else {
            env.cx.report(Note::BulkheadFull, callee);
            Err(Failure::Bulkhead)
        };
        match admitted {
            Ok(epoch) => {
                open.last = Nodes::one(to);
                let ask = open.ask;
                self.send(open, ask, (to, epoch), guards.timeout, env);
            }
            Err(why) => {
                self.refused += 1;
                open.trace_skipped(call.callee, why.words(), env);
                self.leave_callee(open, Err(why), env);
            }
        }
    }

    fn send<P: Engine>(
        &mut self,
        open: Open,
        ask: Ask,
        (to, epoch): (NodeId, u64),
        timeout: Time,
        env: &mut Env<'_, '_, P>,
    ) {
        let attempt = Some(Attempt { to, epoch, heard: self.routes.open(to) });
        open.send((self.last_id + 1, ask), to, env);
        let id = self.keep(Open { attempt, ..open });
        env.cx.set_timer_for(Timer::Timeout, id, timeout);
    }

    fn keep(&mut self, open: Open) -> u64 {
        self.last_id += 1;
        self.open.insert(self.last_id, open);
        self.last_id
    }

    fn settle<P: Engine>(&mut self, id: u64, reply: Reply, env: &mut Env<'_, '_, P>) {
        let Some(mut open) = self.open.remove(&id) else { return };
        let Some(attempt) = open.attempt.take() else { return };
        self.routes.close(attempt.to);
        match (&open.leg, reply) {
            (Leg::Callee(_), Reply::Ended(outcome)) => {
                self.after_callee(open, attempt, outcome, env)
            }
            (_, reply) => self.after_cache(open, Some(attempt.to), reply, env),
        }
    }

    /// Goes on after a node of the cache has replied or failed.
    fn after_cache<P: Engine>(
        &mut self,
        mut open: Open,
        node: Option<NodeId>,
        reply: Reply,
        env: &mut Env<'_, '_, P>,
    ) {
        match (std::mem::replace(&mut open.leg, Leg::Callee(None)), reply) {
            (Leg::Forget(outcome), _)
            | (_, Reply::Ended(outcome @ (Ok(_) | Err(Failure::Fetch)))) => {
                self.end(&open, outcome, env)
            }
            (_, Reply::Miss(lease)) => {
                self.attempt(Open { leg: Leg::Callee(node.map(|it| (it, lease))), ..open }, env)
            }
            (_, Reply::Ended(Err(_))) => self.attempt(open, env),
        }
    }

    /// Tells the guards the outcome of an attempt, and retries if they allow it.
    fn after_callee<P: Engine>(
        &mut self,
        mut open: Open,
        attempt: Attempt,
        outcome: Outcome,
        env: &mut Env<'_, '_, P>,
    ) {
        let call = &env.part.calls[usize::from(open.call)];
        let (guards, cures) = (call.guards, &mut self.cures[usize::from(open.call)]);
        let callee = || Value::text(&env.plan.part(call.callee).name);
        cures.bulkhead.release();
        cures.budget.record(outcome.is_ok());
        if let Some(rule) = breaker_rule(guards) {
            match cures.breaker.record(rule, attempt.epoch, outcome.is_ok(), env.cx.monotonic()) {
                Some(Phase::Closed) => env.cx.report(Note::BreakerClosed, || [callee()]),
                Some(_) => env
                    .cx
                    .report(Note::BreakerOpened, || [callee(), Value::Duration(rule.cooldown)]),
                None => {}
            }
        }
        if outcome.is_ok() || open.retries >= guards.retries {
            return self.leave_callee(open, outcome, env);
        }
        if guards.has_budget && !cures.budget.allows() {
            env.cx.report(Note::BudgetSpent, || []);
            env.cx.trace(open.ask.number, || trace::bad(*open.parent, "the retry budget is spent"));
            return self.leave_callee(open, outcome, env);
        }

        let wait = backoff(guards).map(|backoff| env.cx.sample(backoff.wait(open.retries)));
        open.retries += 1;
        self.retries += 1;
        env.cx.count_attempt();
        env.cx.report(Note::Retry, || [callee(), Value::Duration(wait.unwrap_or(0))]);
        match wait {
            Some(wait) => {
                let (number, parent, is_awaited) =
                    (open.ask.number, *open.parent, open.owner.is_some());
                let id = self.keep(open);
                let visit = Visit::Call(env.cx.me(), id);
                env.cx.trace(number, || Waypoint::Open {
                    visit,
                    parent,
                    is_awaited,
                    wait: Wait::Backoff,
                    purpose: "backoff".to_string(),
                });
                env.cx.set_timer_for(Timer::Backoff, id, wait);
            }
            None => self.attempt(open, env),
        }
    }

    /// Updates the cache beside the callee, if there is one, and ends the call. Even a write that
    /// has failed may have taken effect, so it removes its key too.
    fn leave_callee<P: Engine>(&mut self, open: Open, outcome: Outcome, env: &mut Env<'_, '_, P>) {
        let call = &env.part.calls[usize::from(open.call)];
        match (call.cache, &open.leg) {
            (Some(_), _) if open.ask.access == Access::Write => {
                return self.attempt(Open { leg: Leg::Forget(outcome), ..open }, env);
            }
            (Some(cache), &Leg::Callee(Some((node, lease)))) => {
                let ask = Ask { beside: env.plan.key_space(cache, call.callee), ..open.ask };
                env.cx.send(node, Msg::Fill { ask, lease, value: outcome.clone().ok() });
            }
            _ => {}
        }
        self.end(&open, outcome, env);
    }

    fn end<P: Engine>(&mut self, open: &Open, mut outcome: Outcome, env: &mut Env<'_, '_, P>) {
        let part = env.part;
        if let Ok(receipts) = &mut outcome {
            stale::mark_missed(open.ask, receipts);
            // These receipts go no further, so the users cannot judge them.
            if (open.owner.is_none() || part.kind == Kind::Queue)
                && let Some(read) = StaleRead::find(open.ask, receipts, &[])
            {
                read.report(*open.parent, env);
                self.last_stale = Some(read);
            }
        }
        self.unnoticed +=
            u64::from(outcome.is_err() && !part.calls[usize::from(open.call)].is_needed());
        self.ended.extend(open.owner.map(|owner| Ended { owner, call: open.call, outcome }));
    }
}

impl Open {
    fn new((owner, parent): (Option<u64>, Visit), call: usize, ask: Ask, part: &Part) -> Open {
        let ask = Ask { access: part.calls[call].access.unwrap_or(ask.access), ..ask };
        let (call, leg) = (call as u8, Leg::Callee(None));
        let parent = Unhashed(parent);
        Open { owner, parent, call, ask, leg, retries: 0, last: Nodes::NONE, attempt: None }
    }

    /// Sends an attempt. One with the id 0 is not awaited.
    fn send<P: Engine>(&self, (id, ask): (u64, Ask), to: NodeId, env: &mut Env<'_, '_, P>) {
        env.cx.send(to, Msg::Call { id, ask });
        let (visit, callee) =
            (Visit::Call(env.cx.me(), id), env.part.calls[usize::from(self.call)].callee);
        env.cx.trace(ask.number, || Waypoint::Call {
            visit,
            parent: *self.parent,
            is_awaited: self.owner.is_some() && id > 0,
            purpose: trace::purpose(ask, env.plan.part(callee).kind, self.retries),
        });
    }

    /// Reports for a trace why no attempt goes to a part.
    fn trace_skipped<P: Engine>(&self, part: usize, why: &str, env: &mut Env<'_, '_, P>) {
        let text = || format!("does not call {}: {why}", env.plan.part(part).name);
        env.cx.trace(self.ask.number, || trace::warning(*self.parent, text()));
    }
}
