//! The coordinator: it hands out tasks, and runs them again when workers fail or straggle.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::MapReduce;
use super::info::Note;
use super::message::{Attempt, Input, Msg, Stage, Status, Task, Timer};
use super::text::{Text, Word};
use interleave_model::types::{NodeId, Time};
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

/// The coordinator. A crash loses the progress of the job, and keeps the text and the counters.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Coordinator {
    pub text: Text,
    pub job: Job,
    /// The number of the latest attempt.
    attempts: u64,
    pub workers: BTreeMap<NodeId, Seat>,
}

/// A count of the words of one text.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Job {
    /// From 1; 0 before the first job.
    pub number: u64,
    pub words: Rc<[Word]>,
    /// Each task, with the worker that has finished it.
    pub tasks: BTreeMap<Task, Option<NodeId>>,
    pub is_done: bool,
    /// How many attempts it has started.
    pub attempts: u64,
    started_at: Unhashed<Time>,
    pub took: Unhashed<Option<Time>>,
}

/// A worker as the coordinator knows it.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Seat {
    boot: u64,
    is_failed: bool,
    pub attempt: Option<Attempt>,
    /// True if its attempt has run for longer than `patience`.
    is_straggling: bool,
}

impl Coordinator {
    pub(super) fn new(workers: impl Iterator<Item = NodeId>) -> Coordinator {
        let workers = workers.map(|node| (node, Seat::default())).collect();
        Coordinator { text: Text::default(), job: Job::default(), attempts: 0, workers }
    }

    pub(super) fn restarted(&self) -> Coordinator {
        let mut new = self.clone();
        new.workers.values_mut().for_each(|seat| seat.attempt = None);
        if !new.job.is_done {
            new.job.tasks.values_mut().for_each(|worker| *worker = None);
        }
        new
    }

    pub(super) fn has_counted_text(&self) -> bool {
        self.job.is_done && *self.job.words == self.text.words()
    }

    /// The workers that run a task.
    pub(super) fn running(&self, task: Task) -> impl Iterator<Item = (&NodeId, &Seat)> {
        self.workers.iter().filter(move |(_, seat)| seat.attempt.is_some_and(|it| it.task == task))
    }

    fn idle_worker(&self) -> Option<NodeId> {
        let idle = self.workers.iter().filter(|(_, it)| !it.is_failed && it.attempt.is_none());
        idle.min_by_key(|(_, seat)| seat.is_straggling).map(|(node, _)| *node)
    }

    /// A reduce task may wait for the map task that needs its worker, so it has to give way.
    fn reducing_worker(&self) -> Option<NodeId> {
        let reduces =
            |seat: &Seat| matches!(seat.attempt, Some(Attempt { task: Task::Reduce(_), .. }));
        self.workers.iter().rfind(|(_, seat)| reduces(seat)).map(|(node, _)| *node)
    }
}

impl MapReduce {
    pub(super) fn start_coordinator(&self, coordinator: &mut Coordinator, cx: &mut Cx<'_, Self>) {
        for (node, _) in coordinator.workers.iter().filter(|(_, seat)| !seat.is_failed) {
            cx.set_timer_for(Timer::Timeout, node.0.into(), self.timeout_us);
        }
        if !coordinator.has_counted_text() {
            self.start_job(coordinator, cx);
        }
    }

    pub(super) fn start_job(&self, coordinator: &mut Coordinator, cx: &mut Cx<'_, Self>) {
        let tasks = (0..self.maps).map(Task::Map).chain((0..self.reduces).map(Task::Reduce));
        coordinator.job = Job {
            number: coordinator.job.number + 1,
            words: coordinator.text.words().into(),
            tasks: tasks.map(|task| (task, None)).collect(),
            started_at: Unhashed(cx.true_time()),
            ..Job::default()
        };
        coordinator.workers.values_mut().for_each(|seat| seat.attempt = None);
        cx.cancel_timer(Timer::Typing);
        cx.cancel_timer(Timer::Patience);
        self.schedule(coordinator, cx);
    }

    /// The words of a map task. The splits differ by at most one word.
    pub(super) fn split<'a>(&self, job: &'a Job, map: u32) -> &'a [Word] {
        let start = |map: u32| (job.words.len() * map as usize).div_ceil(self.maps as usize);
        &job.words[start(map)..start(map + 1)]
    }

    pub(super) fn on_status(
        &self,
        coordinator: &mut Coordinator,
        from: NodeId,
        Status { boot, attempt: reported, stage }: Status,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(known) = coordinator.workers.get(&from).map(|seat| seat.boot) else { return };
        if boot < known {
            return;
        }
        if boot > known {
            self.give_up(coordinator, from, cx);
        }
        let seat = coordinator.workers.entry(from).or_default();
        (seat.boot, seat.is_failed) = (boot, false);
        cx.set_timer_for(Timer::Timeout, from.0.into(), self.timeout_us);

        match (seat.attempt, stage) {
            (Some(own), Stage::Done) if own.number == reported => {
                self.complete(coordinator, from, own.task, cx);
            }
            (Some(own), _) if own.number > reported || stage == Stage::Shuffling => {
                self.send_assignment(coordinator, from, cx);
            }
            (None, Stage::Shuffling | Stage::Working) => {
                cx.send(from, Msg::Stop { attempt: reported });
            }
            _ => {}
        }
        self.schedule(coordinator, cx);
    }

    fn complete(&self, it: &mut Coordinator, worker: NodeId, task: Task, cx: &mut Cx<'_, Self>) {
        cx.report(Note::Completed, || [worker.into(), task.into()]);
        it.job.tasks.insert(task, Some(worker));
        let is_reduced = |reduce| it.job.tasks[&Task::Reduce(reduce)].is_some();
        it.job.is_done = (0..self.reduces).all(is_reduced);
        if it.job.is_done {
            *it.job.took = Some(cx.true_time() - *it.job.started_at);
            cx.report(Note::JobDone, || []);
        }

        for (&node, seat) in &mut it.workers {
            let Some(attempt) = seat.attempt.take_if(|own| own.task == task || it.job.is_done)
            else {
                continue;
            };
            cx.cancel_timer_for(Timer::Patience, node.0.into());
            if node != worker {
                cx.send(node, Msg::Stop { attempt: attempt.number });
            }
        }
    }

    pub(super) fn on_timeout(&self, it: &mut Coordinator, worker: NodeId, cx: &mut Cx<'_, Self>) {
        self.give_up(it, worker, cx);
        self.schedule(it, cx);
    }

    /// A worker's map output is lost with it. Its reduce output is in the file system, and stays.
    fn give_up(&self, coordinator: &mut Coordinator, worker: NodeId, cx: &mut Cx<'_, Self>) {
        let seat = coordinator.workers.entry(worker).or_default();
        if std::mem::replace(&mut seat.is_failed, true) {
            return;
        }
        (seat.attempt, seat.is_straggling) = (None, false);
        cx.report(Note::WorkerFailed, || [worker.into()]);
        cx.cancel_timer_for(Timer::Patience, worker.0.into());

        let Job { tasks, is_done: false, .. } = &mut coordinator.job else { return };
        for (task, holder) in tasks.range_mut(..Task::Reduce(0)) {
            if !self.lost_maps_skipped && holder.take_if(|it| *it == worker).is_some() {
                cx.report(Note::MapLost, || [(*task).into(), worker.into()]);
            }
        }
    }

    pub(super) fn on_patience_over(
        &self,
        it: &mut Coordinator,
        node: NodeId,
        cx: &mut Cx<'_, Self>,
    ) {
        it.workers.entry(node).or_default().is_straggling = true;
        self.schedule(it, cx);
    }

    /// Starts the open tasks of the current phase, and then the backups.
    fn schedule(&self, coordinator: &mut Coordinator, cx: &mut Cx<'_, Self>) {
        if coordinator.job.is_done {
            return;
        }
        let open = coordinator.job.tasks.iter().filter(|(_, worker)| worker.is_none());
        let mut open: Vec<Task> = open.map(|(task, _)| *task).collect();
        let is_mapping = matches!(open.first(), Some(Task::Map(_)));
        open.retain(|task| matches!(task, Task::Map(_)) == is_mapping);

        for &task in &open {
            let spare = || coordinator.reducing_worker().filter(|_| is_mapping);
            if coordinator.running(task).next().is_none()
                && let Some(worker) = coordinator.idle_worker().or_else(spare)
            {
                cx.report(Note::Assigned, || [task.into(), worker.into()]);
                self.assign(coordinator, worker, task, cx);
            }
        }
        for &task in &open {
            let straggling = coordinator.running(task).map(|(_, seat)| seat.is_straggling);
            if straggling.eq([true])
                && let Some(worker) = coordinator.idle_worker()
            {
                cx.report(Note::Backup, || [task.into(), worker.into()]);
                self.assign(coordinator, worker, task, cx);
            }
        }
    }

    fn assign(&self, it: &mut Coordinator, worker: NodeId, task: Task, cx: &mut Cx<'_, Self>) {
        it.attempts += 1;
        it.job.attempts += 1;
        let seat = it.workers.entry(worker).or_default();
        seat.attempt = Some(Attempt { number: it.attempts, job: it.job.number, task });
        seat.is_straggling = false;
        if self.backups {
            cx.set_timer_for(Timer::Patience, worker.0.into(), self.patience_us);
        }
        self.send_assignment(it, worker, cx);
    }

    fn send_assignment(&self, coordinator: &Coordinator, worker: NodeId, cx: &mut Cx<'_, Self>) {
        let Coordinator { job, workers, .. } = coordinator;
        let Seat { boot, attempt: Some(attempt), .. } = workers[&worker] else { return };
        let input = match attempt.task {
            Task::Map(map) => Input::Words(self.split(job, map).into()),
            Task::Reduce(_) => {
                let holder = |map| job.tasks[&Task::Map(map)].filter(|it| !workers[it].is_failed);
                Input::Sources((0..self.maps).map(holder).collect())
            }
        };
        cx.send(worker, Msg::Assign { boot, attempt, input });
    }
}
