//! A node of a part. It joins what all parts share, jobs and calls, with what only its kind does.

use std::rc::Rc;

use super::super::cures::RateLimit;
use super::cache::Cache;
use super::caller::{Caller, Reply};
use super::database::Database;
use super::directory::{Directory, REPORT_PERIOD, Report};
use super::env::{Engine, Env};
use super::info::Note;
use super::jobs::{Jobs, happens};
use super::messages::{Ask, Failure, Msg, Outcome, Timer};
use super::plan::Plan;
use super::queue::Queue;
use super::replay::REPLAY;
use super::service::{Duty, Replica};
use super::users::Users;
use interleave_design::{Details, Kind};
use interleave_model::types::NodeId;
use interleave_sim::load::Arrival;

/// A node of a part.
#[derive(Clone, Debug, Hash)]
pub struct Machine {
    /// The index of its part.
    pub part: u8,
    /// On stable storage.
    pub directory: Rc<Directory>,
    pub jobs: Jobs,
    pub caller: Caller,
    pub own: Own,
}

/// The state that only one kind has.
#[derive(Clone, Debug, Hash)]
pub enum Own {
    Users(Users),
    Balancer(RateLimit),
    Service(Replica),
    Cache(Cache),
    Database(Database),
    Queue(Queue),
}

impl Machine {
    pub fn new(me: NodeId, index: usize, plan: &Plan, directory: Rc<Directory>) -> Machine {
        let part = plan.part(index);
        let own = match part.details {
            Details::Users => Own::Users(Users::new(plan)),
            Details::Balancer(_) => Own::Balancer(RateLimit::default()),
            Details::Service(_) => Own::Service(Replica::new(if directory.absent.has(me) {
                Duty::Absent
            } else {
                Duty::Ready
            })),
            Details::Cache(rules) => Own::Cache(Cache::new(rules)),
            Details::Database(rules) => {
                let shard = plan.shard_of(me).unwrap_or(0);
                Own::Database(Database::new(rules, shard, plan.shards[shard].first_primary == me))
            }
            Details::Queue(rules) => Own::Queue(Queue::new(rules, part.calls.len())),
        };
        let (jobs, caller) = (Jobs::new(part), Caller::new(plan, part));
        Machine { part: index as u8, directory, jobs, caller, own }
    }

    /// What is left after a crash, which may take the disk too.
    pub fn crashed(&self, plan: &Plan, loses_disk: bool) -> Machine {
        let part = plan.part(self.part.into());
        let own = match &self.own {
            Own::Users(users) => Own::Users(users.crashed()),
            Own::Balancer(_) => Own::Balancer(RateLimit::default()),
            Own::Service(_) => {
                Own::Service(Replica::new(part.scaling().map_or(Duty::Ready, |_| Duty::Absent)))
            }
            Own::Cache(cache) => Own::Cache(cache.crashed()),
            Own::Database(database) if loses_disk => Own::Database(database.wiped()),
            Own::Database(database) => Own::Database(database.crashed()),
            Own::Queue(queue) if loses_disk => Own::Queue(queue.wiped()),
            Own::Queue(queue) => Own::Queue(queue.crashed()),
        };
        let (jobs, caller) = (Jobs::new(part), self.caller.crashed(plan, part));
        Machine { part: self.part, directory: self.directory.clone(), jobs, caller, own }
    }

    pub fn on_start<P: Engine>(&mut self, env: &mut Env<'_, '_, P>) {
        match &mut self.own {
            Own::Balancer(_) => self.caller.routes.check(env),
            Own::Service(replica) => replica.on_orders(env),
            Own::Database(database) => database.on_start(env),
            Own::Queue(queue) => queue.on_start(env),
            Own::Users(_) | Own::Cache(_) => {}
        }
        if env.plan.reporters.has(env.cx.me()) {
            env.cx.set_timer(Timer::Report, REPORT_PERIOD / 2, REPORT_PERIOD / 2);
        }
    }

    pub fn on_arrival<P: Engine>(&mut self, arrival: Arrival, seed: u64, env: &mut Env<'_, '_, P>) {
        if let Own::Users(users) = &mut self.own {
            let ask = users.on_arrival(arrival, seed, env);
            let job = self.jobs.admit(None, ask);
            self.pass_on(job, ask, env);
        }
    }

    pub fn on_message<P: Engine>(&mut self, from: NodeId, msg: Msg, env: &mut Env<'_, '_, P>) {
        let Machine { jobs, caller, own, .. } = self;
        caller.routes.on_heard(from, env);
        match (msg, own) {
            (Msg::Call { id, ask }, _) => self.on_call((from, id), ask, env),
            (Msg::Answer { id, receipts }, _) => {
                caller.on_reply(id, Reply::Ended(Ok(receipts)), env)
            }
            (Msg::Error { id, why }, _) => caller.on_reply(id, Reply::Ended(Err(why)), env),
            (Msg::Miss { id, lease }, _) => caller.on_reply(id, Reply::Miss(lease), env),
            (Msg::Probe, _) => env.cx.send(from, Msg::Alive),
            (Msg::Fill { ask, lease, value }, Own::Cache(cache)) => {
                cache.on_fill(ask, lease, value, jobs, env)
            }
            (Msg::Replicate(batch), Own::Database(database)) => {
                database.on_replicate(from, batch, jobs, env)
            }
            (Msg::Snapshot { store, .. }, Own::Database(database)) => {
                database.on_snapshot(from, &store, jobs, env)
            }
            (Msg::Replicated { epoch, position }, Own::Database(database)) => {
                database.on_replicated(from, (epoch, position), jobs, env)
            }
            (Msg::Compare { epoch, position, round }, Own::Database(database)) => {
                database.on_compare(from, (epoch, position), round, env)
            }
            (Msg::Behind { epoch, position, round }, Own::Database(database)) => {
                database.on_behind(from, (epoch, position), round, env)
            }
            (Msg::Orders(_), Own::Database(database)) => database.on_orders(jobs, env),
            (Msg::Orders(_), Own::Service(replica)) => replica.on_orders(env),
            _ => {}
        }
    }

    /// Handles a timer. Only some kinds have a key.
    pub fn on_timer<P: Engine>(&mut self, timer: Timer, key: u64, env: &mut Env<'_, '_, P>) {
        match (timer, &mut self.own) {
            (Timer::Work, Own::Database(database))
                if self.jobs.station.served(key) == Some(&REPLAY) =>
            {
                database.on_applied(key, &mut self.jobs, env)
            }
            (Timer::Work, _) => self.on_worked(key, env),
            (Timer::Timeout, _) => self.caller.on_timeout(key, env),
            (Timer::Backoff, _) => self.caller.on_backoff(key, env),
            (Timer::Check, _) => self.caller.routes.check(env),
            (Timer::Report, _) => self.report(env),
            (Timer::Lease, Own::Cache(cache)) => cache.on_lease_over(key, &mut self.jobs, env),
            (Timer::Ship, Own::Database(database)) => database.ship(env),
            (Timer::Repair, Own::Database(database)) => database.repair(env),
            (Timer::Startup, Own::Service(replica)) => replica.on_started(env),
            _ => {}
        }
    }

    /// Ends every event: the calls that have ended let their jobs go on, which may end further ones.
    pub fn settle<P: Engine>(&mut self, env: &mut Env<'_, '_, P>) {
        while let Some(ended) = self.caller.next_ended() {
            let job = ended.owner;
            if let Own::Queue(queue) = &mut self.own {
                queue.on_ended(&ended, env);
            } else if let Some(outcome) = self.jobs.on_ended(ended, &mut self.caller, env) {
                self.finish(job, outcome, env);
            }
        }
        match &mut self.own {
            Own::Queue(queue) => queue.deliver(&mut self.caller, env),
            Own::Service(replica) if env.part.scaling().is_some() => {
                replica.count(self.jobs.station.running().len() as u32, env.cx.monotonic())
            }
            _ => {}
        }
    }

    fn on_call<P: Engine>(&mut self, from: (NodeId, u64), ask: Ask, env: &mut Env<'_, '_, P>) {
        let job = self.jobs.admit(Some(from), ask);
        match (&mut self.own, env.part.details, env.part.workers) {
            (_, _, Some(workers)) => self.jobs.enqueue(job, workers.time, env),
            (Own::Queue(queue), ..) => queue.take(job, ask, &mut self.jobs, env),
            (Own::Balancer(tokens), Details::Balancer(rules), _) => {
                if rules.limit.is_none_or(|rate| tokens.admit(rate, env.cx.monotonic(), false)) {
                    return self.pass_on(job, ask, env);
                }
                env.cx.report(Note::RateLimited, || []);
                self.jobs.refuse(job, Failure::RateLimit, env);
            }
            _ => self.pass_on(job, ask, env),
        }
    }

    /// Goes on with a job of the users or of a balancer, which have no answer of their own.
    fn pass_on<P: Engine>(&mut self, job: u64, ask: Ask, env: &mut Env<'_, '_, P>) {
        match env.part.calls.iter().any(|call| call.is_for(ask.request.into())) {
            true => self.advance(job, env),
            false => self.finish(job, Err(Failure::NoCallee), env),
        }
    }

    fn on_worked<P: Engine>(&mut self, worker: u64, env: &mut Env<'_, '_, P>) {
        let (keeps_worker, errors) = match env.part.details {
            Details::Service(rules) => (rules.is_blocking, rules.errors),
            _ => (env.part.kind == Kind::Database, 0),
        };
        let Some((job, ask)) = self.jobs.on_worked(worker, keeps_worker, env) else { return };
        if happens(errors, env.cx) {
            env.cx.report(Note::Failed, || [ask.number.into()]);
            return self.finish(job, Err(Failure::Bug), env);
        }
        match &mut self.own {
            Own::Database(database) => database.serve(job, ask, &mut self.jobs, env),
            Own::Cache(cache) => match cache.serve(job, ask, &mut self.jobs, env) {
                true if ask.beside > 0 => self.finish(job, Ok(Vec::new()), env),
                true => self.advance(job, env),
                false => {}
            },
            _ => self.advance(job, env),
        }
    }

    fn advance<P: Engine>(&mut self, job: u64, env: &mut Env<'_, '_, P>) {
        if let Some(outcome) = self.jobs.advance(job, &mut self.caller, env) {
            self.finish(job, outcome, env);
        }
    }

    fn finish<P: Engine>(&mut self, job: u64, outcome: Outcome, env: &mut Env<'_, '_, P>) {
        match (&mut self.own, self.jobs.get_mut(job).map(|job| job.ask)) {
            (Own::Cache(cache), _) => {
                if let Some(next) = cache.on_fetched(job, outcome, &mut self.jobs, env) {
                    self.advance(next, env);
                }
                return;
            }
            (Own::Users(_), _) if outcome.is_err() && env.flaws.error_swallowed => {}
            (Own::Users(users), Some(ask)) => users.on_end(ask, &outcome, env),
            _ => {}
        }
        self.jobs.answer(job, outcome, env);
    }

    fn report<P: Engine>(&mut self, env: &mut Env<'_, '_, P>) {
        let mut report = Report { version: env.directory.version, ..Report::default() };
        match (&mut self.own, env.part.workers) {
            (Own::Service(replica), Some(workers)) => {
                replica.report(&mut report, workers.count, env.cx.monotonic())
            }
            (Own::Database(database), _) => database.report(&mut report),
            _ => {}
        }
        if let Some(control) = env.plan.blueprint.control {
            env.cx.send(control, Msg::Report(report));
        }
        env.cx.set_timer(Timer::Report, REPORT_PERIOD, REPORT_PERIOD);
    }
}
