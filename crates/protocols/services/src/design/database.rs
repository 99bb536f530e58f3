//! A node of a database: its queries, and the replication from a primary to its replicas.
//!
//! The primary sends each write once, and asks a replica that stays behind whether it lacks any. One that
//! does, or that follows another primary's history, gets a snapshot. Only a question that was sent after
//! a snapshot can lead to the next one, so a slow link carries one at a time.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use super::directory::Report;
use super::env::{Engine, Env};
use super::info::Note;
use super::jobs::Jobs;
use super::messages::{Ask, Failure, Msg, Receipt, Timer};
use super::nodes::Nodes;
use super::replay::{REPLAY, Replay};
use super::store::{Batch, Store};
use super::trace;
use interleave_design::{Access, DatabaseRules, Reads};
use interleave_model::types::{MILLISECOND, NodeId, Time};
use interleave_sim::declare::Unhashed;
use interleave_sim::request::{Wait, Waypoint};

/// The time between two looks at the replicas' progress.
pub const REPAIR_PERIOD: Time = 500 * MILLISECOND;

/// A primary or a replica.
#[derive(Clone, Debug, Hash)]
pub struct Database {
    rules: Unhashed<DatabaseRules>,
    shard: u8,
    /// On stable storage, like the next two.
    pub store: Store,
    pub is_primary: bool,
    /// True from the loss of its disk until it has a snapshot or is made the primary.
    pub is_blank: bool,
    /// The primary's writes that wait for their lag, each with the time at which that ends.
    unsent: VecDeque<(Time, u32, u64)>,
    replicas: BTreeMap<NodeId, Progress>,
    /// The synchronous writes that wait for replicas: their positions and jobs.
    unconfirmed: VecDeque<(u64, u64)>,
    replay: Replay,
    /// True while applying a write has a connection or waits for one.
    is_applying: bool,
}

/// What a primary knows of a replica.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct Progress {
    /// Its position in this primary's history, if that is known.
    position: Option<u64>,
    /// What had been sent to it at the last look.
    due: u64,
    /// For how long it has lacked writes without an answer, in whole periods.
    silence: Time,
    /// The number of snapshots that were sent to it.
    round: u64,
}

impl Database {
    pub fn new(rules: DatabaseRules, shard: usize, is_primary: bool) -> Database {
        let (unsent, replicas, unconfirmed, replay) = Default::default();
        let (rules, shard, store) = (Unhashed(rules), shard as u8, Store::new(1));
        Database {
            rules,
            shard,
            store,
            is_primary,
            is_blank: false,
            unsent,
            replicas,
            unconfirmed,
            replay,
            is_applying: false,
        }
    }

    pub fn crashed(&self) -> Database {
        let empty = Database::new(*self.rules, self.shard.into(), self.is_primary);
        Database { store: self.store.clone(), is_blank: self.is_blank, ..empty }
    }

    /// Without failover, a primary that has lost its disk begins a new history, and its replicas
    /// follow it. Any other node waits for data.
    pub fn wiped(&self) -> Database {
        let is_primary = self.is_primary && self.rules.failover.is_none();
        let store = Store::new(self.store.epoch + u64::from(is_primary));
        Database { store, is_primary, is_blank: !is_primary, ..self.crashed() }
    }

    pub fn on_start<P: Engine>(&mut self, env: &mut Env<'_, '_, P>) {
        if self.is_primary {
            self.meet_replicas(env);
        }
        if env.part.copies > 1 {
            env.cx.set_timer(Timer::Repair, REPAIR_PERIOD, REPAIR_PERIOD);
        }
    }

    /// Answers a query whose time is over. A synchronous write keeps its connection and waits.
    pub fn serve<P: Engine>(
        &mut self,
        id: u64,
        ask: Ask,
        jobs: &mut Jobs,
        env: &mut Env<'_, '_, P>,
    ) {
        let needs_primary = ask.access == Access::Write || self.rules.reads == Reads::Primary;
        if self.is_blank || needs_primary && !self.is_primary {
            return jobs.answer(id, Err(Failure::WrongNode), env);
        }
        if ask.access == Access::Read {
            let read =
                Receipt::Read { part: env.index as u8, version: self.store.version(ask.key) };
            jobs.trace(id, env.cx, |visit| {
                let role = if self.is_primary { "primary" } else { "replica" };
                let version = trace::version(self.store.version(ask.key));
                trace::plain(visit, format!("the {role} has {version}"))
            });
            return jobs.answer(id, Ok(vec![read]), env);
        }

        self.store.write(ask.key, ask.number);
        jobs.trace(id, env.cx, |visit| Waypoint::Waits(visit, Wait::Replicas));
        self.unconfirmed.push_back((self.store.position, id));
        if !self.replicas.is_empty() {
            let lag = if self.rules.is_sync { 0 } else { self.rules.lag };
            self.unsent.push_back((env.cx.monotonic() + lag, ask.key, ask.number));
            if self.unsent.len() == 1 {
                self.ship(env);
            }
        }
        self.confirm(jobs, env);
    }

    /// Sends the writes whose lag is over. At a high rate they go in batches, ten within a lag.
    pub fn ship<P: Engine>(&mut self, env: &mut Env<'_, '_, P>) {
        let (now, after) = (env.cx.monotonic(), self.sent());
        let due = self.unsent.partition_point(|(at, ..)| *at <= now);
        if due > 0 {
            let writes = self.unsent.drain(..due).map(|(_, key, version)| (key, version)).collect();
            let batch = Batch { epoch: self.store.epoch, after, writes };
            for replica in self.replicas.keys() {
                env.cx.send(*replica, Msg::Replicate(batch.clone()));
            }
        }
        if let Some((at, ..)) = self.unsent.front() {
            let wait = (at - now).max(self.rules.lag / 10);
            env.cx.set_timer(Timer::Ship, wait, wait);
        }
    }

    pub fn on_replicate<P: Engine>(
        &mut self,
        from: NodeId,
        batch: Batch,
        jobs: &mut Jobs,
        env: &mut Env<'_, '_, P>,
    ) {
        if batch.epoch != self.store.epoch || self.is_primary || self.is_blank {
            return;
        }
        self.replay.add(from, batch, &self.store);
        self.start_replay(jobs, env);
    }

    /// Applies a write whose time is over. The next one goes ahead of the queries that wait.
    pub fn on_applied<P: Engine>(
        &mut self,
        worker: u64,
        jobs: &mut Jobs,
        env: &mut Env<'_, '_, P>,
    ) {
        if let Some(primary) = self.replay.apply(&mut self.store) {
            self.tell_position(primary, env);
        }
        self.is_applying = false;
        self.start_replay(jobs, env);
        jobs.free_own(worker, env);
    }

    /// The number of writes that it has received and not applied.
    pub fn unapplied(&self) -> u64 {
        self.replay.end(&self.store) - self.store.position
    }

    /// Tells a primary whether the writes up to a position have arrived.
    pub fn on_compare<P: Engine>(
        &self,
        from: NodeId,
        (epoch, position): (u64, u64),
        round: u64,
        env: &mut Env<'_, '_, P>,
    ) {
        if self.outranks(epoch) {
            return;
        }
        if self.is_blank || (self.store.epoch, self.replay.end(&self.store)) < (epoch, position) {
            let own = if self.is_blank { (0, 0) } else { (self.store.epoch, self.store.position) };
            return env.cx.send(from, Msg::Behind { epoch: own.0, position: own.1, round });
        }
        self.tell_position(from, env);
    }

    /// Sends a replica what it lacks after a place in its history, unless it has had no chance to get
    /// the last snapshot.
    pub fn on_behind<P: Engine>(
        &mut self,
        from: NodeId,
        place: (u64, u64),
        round: u64,
        env: &mut Env<'_, '_, P>,
    ) {
        if let Some(progress) = self.replicas.get_mut(&from).filter(|it| it.round == round) {
            progress.round += 1;
            let (store, rows) = (Rc::new(self.store.clone()), self.store.rows_after(place));
            env.cx.send(from, Msg::Snapshot { store, rows });
        }
    }

    pub fn on_snapshot<P: Engine>(
        &mut self,
        from: NodeId,
        store: &Store,
        jobs: &mut Jobs,
        env: &mut Env<'_, '_, P>,
    ) {
        if self.outranks(store.epoch) {
            return;
        }
        if store.epoch > self.store.epoch {
            self.step_down(jobs, env);
            self.replay = Replay::default();
        }
        if self.is_blank || (store.epoch, store.position) > (self.store.epoch, self.store.position)
        {
            (self.store, self.is_blank) = (store.clone(), false);
            env.cx.report(Note::Restored, || [from.into()]);
        }
        self.replay.follow(from, &self.store);
        self.start_replay(jobs, env);
        self.tell_position(from, env);
    }

    /// Notes how far a replica has come. One that is blank says so with the epoch 0.
    pub fn on_replicated<P: Engine>(
        &mut self,
        from: NodeId,
        (epoch, position): (u64, u64),
        jobs: &mut Jobs,
        env: &mut Env<'_, '_, P>,
    ) {
        let Some(progress) = self.replicas.get_mut(&from) else { return };
        progress.silence = 0;
        match epoch {
            0 => progress.position = None,
            _ if epoch == self.store.epoch => {
                progress.position = progress.position.max(Some(position))
            }
            _ => {}
        }
        self.confirm(jobs, env);
    }

    /// Asks each replica that has not confirmed what was sent a period ago.
    pub fn repair<P: Engine>(&mut self, env: &mut Env<'_, '_, P>) {
        let sent = self.sent();
        for (replica, progress) in &mut self.replicas {
            let position = std::mem::replace(&mut progress.due, sent);
            if progress.position < Some(position) {
                progress.silence += REPAIR_PERIOD;
                let (epoch, round) = (self.store.epoch, progress.round);
                env.cx.send(*replica, Msg::Compare { epoch, position, round });
            }
        }
        let primary = env.directory.shards[usize::from(self.shard)].primary;
        if self.is_blank && primary != env.cx.me() {
            env.cx.send(primary, Msg::Replicated { epoch: 0, position: 0 });
        }
        env.cx.set_timer(Timer::Repair, REPAIR_PERIOD, REPAIR_PERIOD);
    }

    /// Takes the role that a new directory gives it.
    pub fn on_orders<P: Engine>(&mut self, jobs: &mut Jobs, env: &mut Env<'_, '_, P>) {
        let roles = env.directory.shards[usize::from(self.shard)];
        if roles.epoch > self.store.epoch {
            if roles.primary != env.cx.me() {
                return self.step_down(jobs, env);
            }
            self.resign(jobs, env);
            self.store.begin(roles.epoch);
            (self.is_primary, self.is_blank) = (true, false);
            env.cx.report(Note::Promoted, || [roles.epoch.into()]);
            self.meet_replicas(env);
            // No other node has the new epoch, so there is no need to ask.
            for replica in Vec::from_iter(self.replicas.keys().copied()) {
                self.on_behind(replica, (0, 0), 0, env);
            }
            env.cx.set_timer(Timer::Repair, REPAIR_PERIOD, REPAIR_PERIOD);
        }
        self.confirm(jobs, env);
    }

    /// Fills in its part of a report to the control.
    pub fn report(&self, report: &mut Report) {
        let confirmed =
            self.unconfirmed.front().map_or(self.store.position, |(first, _)| first - 1);
        let caught_up = self.replicas.iter().filter(|(_, it)| it.position >= Some(confirmed));
        report.caught_up = caught_up.map(|(replica, _)| *replica).collect();
        let patience = self.rules.failover.unwrap_or(Time::MAX);
        let unreachable = self.replicas.iter().filter(|(_, it)| it.silence > patience);
        report.unreachable = unreachable.map(|(replica, _)| *replica).collect();
        report.progress = (!self.is_blank).then_some((self.store.epoch, self.store.position));
    }

    /// The position up to which the primary has sent its writes.
    fn sent(&self) -> u64 {
        self.store.position - self.unsent.len() as u64
    }

    /// Begins to lead the other nodes of the shard. Only at the very start are their data known.
    fn meet_replicas<P: Engine>(&mut self, env: &Env<'_, '_, P>) {
        let others = env.plan.shards[usize::from(self.shard)].nodes - Nodes::one(env.cx.me());
        let position = ((self.store.epoch, self.store.position) == (1, 0)).then_some(0);
        let due = self.store.position;
        self.replicas = others
            .iter()
            .map(|node| (node, Progress { position, due, ..Progress::default() }))
            .collect();
    }

    /// Answers the writes that all awaited replicas have.
    fn confirm<P: Engine>(&mut self, jobs: &mut Jobs, env: &mut Env<'_, '_, P>) {
        let waits = self.rules.is_sync && !env.flaws.answers_early;
        let awaited = env.directory.shards[usize::from(self.shard)].awaited;
        let awaited = self.replicas.iter().filter(|(node, _)| waits && awaited.has(**node));
        let safe = awaited.map(|(_, it)| it.position.unwrap_or(0)).min().unwrap_or(u64::MAX);
        while let Some((position, job)) = self.unconfirmed.pop_front_if(|(it, _)| *it <= safe) {
            let wrote = Receipt::Wrote { shard: self.shard, epoch: self.store.epoch, position };
            jobs.answer(job, Ok(vec![wrote]), env);
        }
    }

    /// Asks for a connection to apply the next write, unless there is none or it has asked.
    fn start_replay<P: Engine>(&mut self, jobs: &mut Jobs, env: &mut Env<'_, '_, P>) {
        if !self.replay.is_empty() && !std::mem::replace(&mut self.is_applying, true) {
            jobs.station.offer_own(REPLAY, self.rules.apply, env.cx);
        }
        jobs.station.count_own(self.unapplied().saturating_sub(1) as u32, env.cx);
    }

    fn tell_position<P: Engine>(&self, primary: NodeId, env: &mut Env<'_, '_, P>) {
        let Store { epoch, position, .. } = self.store;
        env.cx.send(primary, Msg::Replicated { epoch, position });
    }

    /// Returns true if a node is no primary that this one would follow.
    fn outranks(&self, epoch: u64) -> bool {
        epoch < self.store.epoch + u64::from(self.is_primary)
    }

    fn step_down<P: Engine>(&mut self, jobs: &mut Jobs, env: &mut Env<'_, '_, P>) {
        if self.is_primary {
            env.cx.report(Note::SteppedDown, || []);
            self.resign(jobs, env);
        }
    }

    /// Forgets all but its data, and fails the writes that still wait.
    fn resign<P: Engine>(&mut self, jobs: &mut Jobs, env: &mut Env<'_, '_, P>) {
        for (_, job) in &self.unconfirmed {
            jobs.answer(*job, Err(Failure::WrongNode), env);
        }
        *self = Database { is_primary: false, is_applying: self.is_applying, ..self.crashed() };
    }
}
