//! The calling side of a node: timeouts, retries, hedges, and the cures that limit them.

use std::collections::BTreeMap;

use super::super::cures::{Breaker, Bulkhead, Phase, RetryBudget};
use super::super::overdue::Overdue;
use super::config::{Policy, Stage, Target};
use super::job::{Attempt, AttemptId, Call, Deed, Failure, Job};
use super::travel::Travel;
use super::{Msg, Rpc, Timer, notes};
use interleave_model::types::{NodeId, Time};
use interleave_model::view::Value;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

/// What a node remembers about a server that it calls.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Peer {
    /// Replicas are one service, and share the budget of the first of them.
    pub budget: RetryBudget,
    pub breaker: Breaker,
    pub bulkhead: Bulkhead,
    pub travel: Travel,
    /// The number of open calls, which only pictures and properties read.
    pub open: u32,
}

/// What a node remembers about all its calls.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Calls {
    pub peers: BTreeMap<NodeId, Peer>,
    pub attempts: u64,
    pub retries: u64,
    pub hedges: u64,
    /// Optional calls that have failed.
    pub fallbacks: u64,
    /// Answers that came when the node no longer waited for them.
    pub wasted: u64,
    pub overdue: Unhashed<Overdue>,
}

/// One job with all that its calls need during an event.
pub(super) struct Caller<'a, 'c, P: Rpc> {
    pub job: &'a mut Job,
    pub calls: &'a mut Calls,
    pub deeds: &'a mut Vec<Deed>,
    pub policy: &'a Policy,
    pub stages: &'a [Stage],
    pub now: Time,
    pub cx: &'a mut Cx<'c, P>,
}

impl<'a, P: Rpc> Caller<'a, '_, P> {
    /// Chooses a replica at random. If it can, it avoids open breakers, and then those that were
    /// `tried`, the later the more.
    pub fn choose(&mut self, replicas: &[Target], tried: &[NodeId]) -> Target {
        let drawback = |replica: &&Target| {
            let peer = self.calls.peers.get(&replica.callee);
            let is_broken_off = peer.is_some_and(|peer| !peer.breaker.would_admit(self.now));
            (is_broken_off, tried.iter().rposition(|it| *it == replica.callee))
        };
        let least = replicas.iter().map(|it| drawback(&it)).min();
        let best: Vec<&Target> = replicas.iter().filter(|it| Some(drawback(it)) == least).collect();
        *best[self.cx.choose(best.len() as u32) as usize]
    }

    /// Begins a call of the job's current stage.
    pub fn begin(&mut self, target: Target) {
        let (call, stage) = (self.job.calls.len() as u8, self.job.stages - 1);
        let (permits, open) = (Vec::new(), Vec::new());
        self.job.calls.push(Call {
            target,
            stage,
            permits,
            tried: Vec::new(),
            result: None,
            sent: 0,
            retries: 0,
            open,
        });
        self.job.missing += 1;

        match (self.send(call), self.policy.hedge) {
            (Err(failure), _) => self.end(call, Err(failure)),
            (Ok(()), Some(after)) => self.send_again_after(call, after),
            (Ok(()), None) => {}
        }
    }

    /// Handles the answer, error or timeout of an attempt.
    pub fn on_outcome(&mut self, id: AttemptId, outcome: Result<(), Failure>) {
        let Some(call) = self.job.calls.get_mut(usize::from(id.call)) else { return };
        let Some(place) = call.open.iter().position(|attempt| attempt.id == id) else {
            self.calls.wasted += u64::from(outcome.is_ok());
            if self.policy.flaws.answers_counted && outcome.is_ok() && call.result == Some(Ok(())) {
                self.job.missing = self.job.missing.saturating_sub(1);
            }
            return;
        };
        let attempt = call.open.remove(place);
        let is_last = call.open.is_empty();
        self.cx.cancel_timer_for(Timer::Timeout, id.key());
        self.record(attempt, outcome);
        // The server that answers the users counts those answers itself.
        let is_inner = P::ENTRANCE != Some(self.cx.me());
        if outcome == Err(Failure::TimedOut) && is_inner && self.is_last(id.call) {
            self.calls.overdue.add(id.key());
        }

        match outcome {
            Ok(()) => self.end(id.call, Ok(())),
            Err(failure) if is_last => self.retry(id.call, failure),
            Err(_) => {}
        }
    }

    /// Sends the retry or the hedge that is due.
    pub fn on_again(&mut self, call: u8) {
        if self.job.call(call).open.is_empty() {
            return self.send_retry(call);
        }
        let late = self.job.call(call).target.callee;
        if self.has_budget(call) && self.send(call).is_ok() {
            self.calls.hedges += 1;
            let callee = self.job.call(call).target.callee;
            self.cx.note(notes::HEDGED.id, || [callee.into(), late.into()]);
        }
    }

    /// Stops waiting for the calls of a job that ends.
    pub fn abandon(&mut self) {
        for call in 0..self.job.calls.len() as u8 {
            if self.job.call(call).result.is_none() {
                self.close(call, true);
            }
        }
    }

    /// Returns true if a call ends the work that the user's request needs. Of the calls of one stage,
    /// the first that is needed stands for all.
    fn is_last(&self, call: u8) -> bool {
        let (calls, call) = (&self.job.calls, usize::from(call));
        let stage = calls[call].stage;
        let first = calls.iter().position(|it| it.stage == stage && !it.target.optional);
        let is_needed = |(Stage::All(targets) | Stage::Any(targets)): &Stage| {
            targets.iter().any(|target| !target.optional)
        };
        *self.job.order.is_last
            && first == Some(call)
            && !self.stages[stage as usize + 1..].iter().any(is_needed)
    }

    fn peer(&mut self, callee: NodeId) -> &mut Peer {
        self.calls.peers.entry(callee).or_default()
    }

    /// The servers among which a call can choose.
    fn replicas(&mut self, call: u8) -> Option<&'a [Target]> {
        match &self.stages[self.job.call(call).stage as usize] {
            Stage::Any(replicas) => Some(replicas),
            Stage::All(_) => None,
        }
    }

    fn budget(&mut self, call: u8) -> &mut RetryBudget {
        let owner = self.replicas(call).map_or(self.job.call(call).target, |replicas| replicas[0]);
        &mut self.peer(owner.callee).budget
    }

    /// Chooses the callee of a call's next attempt, and takes a permit for it.
    fn aim(&mut self, call: u8) -> Result<NodeId, Failure> {
        let Call { target: Target { mut callee, .. }, sent, .. } = *self.job.call(call);
        if let Some(replicas) = self.replicas(call).filter(|_| sent > 0) {
            let tried = self.job.call(call).tried.clone();
            callee = self.choose(replicas, &tried).callee;
        }
        if self.job.call(call).permits.contains(&callee) {
            return Ok(callee);
        }
        if self.job.call(call).open.is_empty() {
            self.return_permits(call, true);
        }

        let limit = self.policy.bulkhead;
        let peer = self.peer(callee);
        if !peer.bulkhead.acquire(limit) {
            let open = peer.open;
            self.deeds.push(Deed::Blocked { callee, open });
            self.cx.note(notes::BULKHEAD_FULL.id, || [callee.into()]);
            return Err(Failure::Blocked);
        }
        peer.open += 1;
        self.job.call(call).permits.push(callee);
        Ok(callee)
    }

    /// Sends an attempt, unless the bulkhead is full, the deadline has passed or the breaker is open.
    fn send(&mut self, call: u8) -> Result<(), Failure> {
        let (policy, now, callee) = (self.policy, self.now, self.aim(call)?);
        let passes_on = policy.deadlines && !policy.flaws.deadline_not_passed_on;
        let timeout = match self.job.order.left(now).filter(|_| passes_on) {
            Some(0) => return Err(Failure::TimedOut),
            Some(left) => left.min(policy.timeout),
            None => policy.timeout,
        };
        let breaker = &mut self.peer(callee).breaker;
        let Some(epoch) = policy.breaker.map_or(Some(0), |rule| breaker.admit(rule, now)) else {
            self.cx.note(notes::FAILED_FAST.id, || [callee.into()]);
            return Err(Failure::Blocked);
        };
        if breaker.phase() != Phase::Closed {
            self.cx.note(notes::TRIAL.id, || [callee.into()]);
        }

        let id = self.job.next_attempt(call);
        self.job.call(call).sent += 1;
        self.job.call(call).target.callee = callee;
        self.job.call(call).tried.push(callee);
        self.job.call(call).open.push(Attempt { id, callee, epoch, serial: self.calls.attempts });
        self.calls.attempts += 1;
        self.deeds.push(Deed::Sent { is_first: id.number == 0 });
        if id.number > 0 || P::ENTRANCE == Some(self.cx.me()) {
            self.cx.count_attempt();
        }
        let (age, path) = (self.job.order.age(now), self.job.order.path | 1 << self.cx.me().0);
        let is_last = Unhashed(self.is_last(call));
        let (travel, margin) = self.peer(callee).travel.expected();
        self.cx.send(
            callee,
            Msg::Call { attempt: id, timeout, travel, margin, sent_at: now, age, path, is_last },
        );
        self.cx.set_timer_for(Timer::Timeout, id.key(), timeout);
        Ok(())
    }

    /// Tells the budget and the breaker about an outcome.
    fn record(&mut self, attempt: Attempt, outcome: Result<(), Failure>) {
        let (policy, now, succeeded) = (self.policy, self.now, outcome.is_ok());
        let callee = attempt.callee;
        self.deeds.push(Deed::Ended { serial: attempt.serial, succeeded });
        self.budget(attempt.id.call).record(succeeded);
        let peer = self.peer(callee);

        let Some(rule) = policy.breaker else { return };
        if policy.flaws.breaker_ignores_timeouts && outcome == Err(Failure::TimedOut) {
            return peer.breaker.release(attempt.epoch);
        }
        match peer.breaker.record(rule, attempt.epoch, succeeded, now) {
            Some(Phase::Closed) => self.cx.note(notes::BREAKER_CLOSED.id, || [callee.into()]),
            Some(_) => self
                .cx
                .note(notes::BREAKER_OPENED.id, || [callee.into(), Value::Duration(rule.cooldown)]),
            None => {}
        }
    }

    fn has_budget(&mut self, call: u8) -> bool {
        let budget = match self.policy.flaws.budget_per_request {
            true => {
                let mut own = RetryBudget::default();
                (0..self.job.call(call).sent).for_each(|_| own.record(false));
                own
            }
            false => *self.budget(call),
        };
        let allows = !self.policy.budget || budget.allows();
        if !allows {
            self.cx.note(notes::BUDGET_SPENT.id, || []);
        }
        allows
    }

    /// Repeats a call whose attempts have all failed, or gives it up.
    fn retry(&mut self, call: u8, failure: Failure) {
        self.cx.cancel_timer_for(Timer::Again, self.job.next_attempt(call).key());
        let retries = self.job.call(call).retries;
        if retries == self.policy.retries || !self.has_budget(call) {
            return self.end(call, Err(failure));
        }
        let Some(backoff) = self.policy.backoff else { return self.send_retry(call) };
        let wait = self.cx.sample(backoff.wait(retries));
        self.cx.note(notes::BACKOFF.id, || [Value::Duration(wait)]);
        self.send_again_after(call, wait);
    }

    fn send_again_after(&mut self, call: u8, wait: Time) {
        self.cx.set_timer_for(Timer::Again, self.job.next_attempt(call).key(), wait);
    }

    fn send_retry(&mut self, call: u8) {
        self.job.call(call).retries += 1;
        match self.send(call) {
            Ok(()) => self.calls.retries += 1,
            Err(failure) => self.end(call, Err(failure)),
        }
    }

    fn end(&mut self, call: u8, result: Result<(), Failure>) {
        let leaks = self.policy.flaws.permit_leaked && result == Err(Failure::TimedOut);
        self.close(call, !leaks);
        self.report(call, result);
    }

    /// Gives back what a call holds: its timers, its trials, and its permit.
    fn close(&mut self, call: u8, returns_permit: bool) {
        self.cx.cancel_timer_for(Timer::Again, self.job.next_attempt(call).key());
        for attempt in std::mem::take(&mut self.job.call(call).open) {
            self.cx.cancel_timer_for(Timer::Timeout, attempt.id.key());
            self.peer(attempt.callee).breaker.release(attempt.epoch);
        }
        self.return_permits(call, returns_permit);
    }

    /// Ends a call at its callees. Only a flaw leaves the bulkheads unaware of that.
    fn return_permits(&mut self, call: u8, tells_bulkhead: bool) {
        for callee in std::mem::take(&mut self.job.call(call).permits) {
            let peer = self.peer(callee);
            peer.open -= 1;
            if tells_bulkhead {
                peer.bulkhead.release();
            }
        }
    }

    /// Tells the job the result of a call.
    fn report(&mut self, call: u8, result: Result<(), Failure>) {
        let Target { callee, optional, .. } = self.job.call(call).target;
        self.job.call(call).result = Some(result);
        self.job.missing = self.job.missing.saturating_sub(1);
        match result {
            Ok(()) => {}
            Err(_) if optional => {
                self.calls.fallbacks += 1;
                self.cx.note(notes::FALLBACK.id, || [callee.into()]);
            }
            Err(failure) => self.job.failure = Some(failure),
        }
    }
}
