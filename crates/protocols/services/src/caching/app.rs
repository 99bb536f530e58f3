//! An application server: the steps of a read and of a write.

use std::collections::BTreeMap;

use super::super::users::USERS;
use super::info::Note;
use super::messages::{Key, Msg, Timer, Version};
use super::{CACHE, Caching, DATABASE};
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

/// A reader that must wait retries this many times within one timeout.
const POLLS_PER_TIMEOUT: u64 = 10;
/// How often it asks again in all: long enough for the lease of a crashed reader to end.
const POLLS: u64 = 2 * POLLS_PER_TIMEOUT;
/// How often a writer repeats its change of the cache.
const REPEATS: u64 = 2;
/// No task takes more than so many timeouts.
pub const LONGEST_TASK: u64 = POLLS + POLLS / POLLS_PER_TIMEOUT + 2;

/// An app. It keeps nothing on stable storage.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct App {
    pub(super) tasks: BTreeMap<u64, Task>,
    /// For each key, the tasks that share a query. The first of them has sent it.
    shared: BTreeMap<Key, Vec<u64>>,
    /// The number of the last task. It survives a crash, so that an old answer fits no new task, as
    /// it would fit no new connection.
    last_task: u64,
    pub(super) last_read: Option<(Key, Version)>,
    pub(super) last_write: Option<(Key, Version)>,
    /// The tasks that have begun or ended in the latest event, for the properties.
    pub(super) deeds: Vec<Deed>,
}

/// A read or a write.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Task {
    number: u64,
    /// The user's request; `None` for a command.
    request: Option<u64>,
    pub key: Key,
    pub writes: bool,
    pub step: Step,
    /// Its token or, until the cache gives it one, that of the reader for whom it waits.
    lease: Option<u64>,
    /// How often it has asked the cache again.
    repeats: u64,
}

impl Task {
    /// Counts a request that has needed no query of its own. The database counts the others.
    fn count_served(self, cx: &mut Cx<'_, Caching>) {
        if self.request.is_some() {
            cx.count_served();
        }
    }
}

/// What a task waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Step {
    /// The cache's answer to `Get` or `Claim`.
    Asking,
    /// The time to ask again.
    Waiting,
    /// The row. A reader that `fills` then stores it in the cache.
    Querying { fills: bool },
    /// Waits for the cache to confirm. Holds the row's version once it is written.
    Changing(Option<Version>),
}

/// The beginning or the end of a task.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) enum Deed {
    Began { task: u64, key: Key },
    Ended { task: u64, key: Key, writes: bool, result: Option<Version> },
}

impl App {
    pub(super) fn crashed(&self) -> App {
        App { last_task: self.last_task, ..App::default() }
    }

    pub(super) fn on_command(
        &mut self,
        config: &Caching,
        key: Key,
        writes: bool,
        cx: &mut Cx<'_, Caching>,
    ) {
        self.deeds.clear();
        self.begin(config, None, key, writes, cx);
    }

    pub(super) fn on_message(&mut self, config: &Caching, msg: Msg, cx: &mut Cx<'_, Caching>) {
        self.deeds.clear();
        let number = match msg {
            Msg::Ask { request, key, writes } => {
                return self.begin(config, Some(request), key, writes, cx);
            }
            Msg::Hit { task, .. }
            | Msg::Miss { task, .. }
            | Msg::Wait { task, .. }
            | Msg::Changed { task }
            | Msg::Row { task, .. } => task,
            _ => return,
        };
        let Some(&task) = self.tasks.get(&number) else { return };
        match (msg, task.step) {
            (Msg::Hit { version, .. }, Step::Asking) => {
                task.count_served(cx);
                self.end(task, Some(version), cx)
            }
            (Msg::Miss { lease, .. }, Step::Asking) => {
                self.query(config, Task { lease, ..task }, true, cx)
            }
            (Msg::Wait { holder, .. }, Step::Asking) => self.wait(config, task, holder, cx),
            (Msg::Row { version, .. }, Step::Querying { .. }) => {
                self.on_row(config, task, version, cx)
            }
            (Msg::Changed { .. }, Step::Changing(None)) => self.query(config, task, false, cx),
            (Msg::Changed { .. }, Step::Changing(written)) => self.end(task, written, cx),
            // It is late, or a duplicate.
            _ => {}
        }
    }

    pub(super) fn on_timer(
        &mut self,
        config: &Caching,
        timer: Timer,
        number: u64,
        cx: &mut Cx<'_, Caching>,
    ) {
        self.deeds.clear();
        let Some(&task) = self.tasks.get(&number) else { return };
        let again = Task { repeats: task.repeats + 1, ..task };
        match task.step {
            _ if timer == Timer::Poll => self.ask(config, again, cx),
            Step::Asking => {
                cx.report(Note::CacheSilent, || [task.key.into()]);
                self.query(config, Task { lease: None, ..task }, false, cx);
            }
            Step::Changing(written) if task.repeats < REPEATS => {
                self.change(config, again, written, cx)
            }
            Step::Waiting | Step::Querying { .. } | Step::Changing(_) => {
                self.take_sharers(task);
                self.end(task, None, cx);
            }
        }
    }

    fn begin(
        &mut self,
        config: &Caching,
        request: Option<u64>,
        key: Key,
        writes: bool,
        cx: &mut Cx<'_, Caching>,
    ) {
        self.last_task += 1;
        let number = self.last_task;
        let task =
            Task { number, request, key, writes, step: Step::Asking, lease: None, repeats: 0 };
        self.deeds.push(Deed::Began { task: number, key });
        if writes && config.delete_first {
            self.change(config, task, None, cx);
        } else if !writes || config.writes_through && config.leases {
            self.ask(config, task, cx);
        } else {
            self.query(config, task, false, cx);
        }
    }

    /// Asks the cache for the copy, or for a writer's lease.
    fn ask(&mut self, config: &Caching, task: Task, cx: &mut Cx<'_, Caching>) {
        let Task { number, key, writes, .. } = task;
        cx.send(
            CACHE,
            if writes { Msg::Claim { task: number, key } } else { Msg::Get { task: number, key } },
        );
        self.await_step(config, task, Step::Asking, cx);
    }

    /// Waits for the fill of the reader with that token. If another one has the lease by now, a user has
    /// waited in vain, and its app queries without a lease: writes may cancel every lease before its fill.
    fn wait(&mut self, config: &Caching, task: Task, holder: u64, cx: &mut Cx<'_, Caching>) {
        let awaited = task.request.and(Some(holder));
        let is_last = task.repeats == POLLS;
        if task.request.is_some() && (is_last || task.lease.is_some_and(|it| it != holder)) {
            self.query(config, Task { lease: None, ..task }, false, cx);
        } else if is_last {
            self.end(task, None, cx);
        } else {
            cx.cancel_timer_for(Timer::Timeout, task.number);
            cx.set_timer_for(Timer::Poll, task.number, config.timeout / POLLS_PER_TIMEOUT);
            self.tasks.insert(task.number, Task { step: Step::Waiting, lease: awaited, ..task });
        }
    }

    /// Goes to the database, or shares a query that is on its way.
    fn query(&mut self, config: &Caching, task: Task, fills: bool, cx: &mut Cx<'_, Caching>) {
        let Task { number, key, writes, lease, .. } = task;
        if !writes && config.coalescing && (!config.leases || config.lease_shares_query) {
            let sharers = self.shared.entry(key).or_default();
            sharers.push(number);
            if sharers.len() > 1 {
                cx.report(Note::QueryShared, || [key.into()]);
                return self.await_step(
                    config,
                    task,
                    Step::Querying { fills: lease.is_some() },
                    cx,
                );
            }
        }
        let is_of_user = Unhashed(task.request.is_some());
        cx.send(
            DATABASE,
            if writes {
                Msg::Update { task: number, key, is_of_user }
            } else {
                Msg::Select { task: number, key, is_of_user }
            },
        );
        self.await_step(config, task, Step::Querying { fills }, cx);
    }

    fn on_row(&mut self, config: &Caching, task: Task, version: Version, cx: &mut Cx<'_, Caching>) {
        if task.writes && !config.delete_first {
            return self.change(config, task, Some(version), cx);
        }
        let sharers = self.take_sharers(task);
        sharers.iter().for_each(|sharer| sharer.count_served(cx));
        for task in [task].into_iter().chain(sharers) {
            if task.step == (Step::Querying { fills: true }) {
                cx.send(CACHE, Msg::Fill { key: task.key, version, lease: task.lease });
            }
            self.end(task, Some(version), cx);
        }
    }

    /// Closes the query that a task has sent to further readers, and returns those that still wait.
    fn take_sharers(&mut self, task: Task) -> Vec<Task> {
        if self.shared.get(&task.key).is_none_or(|sharers| sharers[0] != task.number) {
            return Vec::new();
        }
        let sharers = self.shared.remove(&task.key).into_iter().flatten().skip(1);
        sharers.filter_map(|number| self.tasks.get(&number).copied()).collect()
    }

    /// Replaces or deletes the copy.
    fn change(
        &mut self,
        config: &Caching,
        task: Task,
        written: Option<Version>,
        cx: &mut Cx<'_, Caching>,
    ) {
        let Task { number, key, lease, .. } = task;
        match written.filter(|_| config.writes_through) {
            Some(version) => cx.send(CACHE, Msg::Put { task: number, key, version, lease }),
            None => cx.send(CACHE, Msg::Delete { task: number, key }),
        }
        self.await_step(config, task, Step::Changing(written), cx);
    }

    fn await_step(&mut self, config: &Caching, task: Task, step: Step, cx: &mut Cx<'_, Caching>) {
        cx.set_timer_for(Timer::Timeout, task.number, config.timeout);
        self.tasks.insert(task.number, Task { step, ..task });
    }

    fn end(&mut self, task: Task, result: Option<Version>, cx: &mut Cx<'_, Caching>) {
        let Task { number, request, key, writes, .. } = task;
        self.tasks.remove(&number);
        cx.cancel_timer_for(Timer::Timeout, number);
        self.deeds.push(Deed::Ended { task: number, key, writes, result });

        if let Some(version) = result {
            *(if writes { &mut self.last_write } else { &mut self.last_read }) =
                Some((key, version));
        }
        match (request, result) {
            (Some(request), Some(version)) => cx.send(USERS, Msg::Done { request, version }),
            (Some(request), None) => cx.send(USERS, Msg::Failed { request }),
            (None, Some(version)) => cx.report(Note::Done, || [key.into(), version.into()]),
            (None, None) => cx.report(Note::GaveUp, || [key.into()]),
        }
    }
}
