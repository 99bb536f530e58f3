//! The coordinator: its queue, the serial part of each job, and the measurements.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::info::Note;
use super::{Job, Msg, Scaling, Timer, USERS};
use interleave_model::types::{NodeId, SECOND, Time};
use interleave_sim::Jobs;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

/// Throughputs are whole numbers of this many parts of a request a second.
pub const THOUSANDTHS: u64 = 1_000;
/// How many jobs a measurement covers, so that it follows a fault and its end.
const MEASURED_JOBS: usize = 10;

#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Coordinator {
    /// On stable storage: how many servers share a new job, and the number of the last job.
    pub used: u32,
    jobs: u64,
    /// Each request with the true time of its arrival.
    pub waiting: VecDeque<(u64, Unhashed<Time>)>,
    pub current: Option<Progress>,
    /// The measurement for each number of servers. It is only for pictures, and outlives a crash.
    measured: Unhashed<BTreeMap<u32, Measurement>>,
}

/// The job that is being worked on.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Progress {
    pub job: Job,
    /// False during the serial part.
    pub is_split: bool,
    /// How many parts are in the sum, and from which servers.
    pub parts: u32,
    done: BTreeSet<NodeId>,
    sum: u64,
    arrived_at: Unhashed<Time>,
    began_at: Unhashed<Time>,
}

/// The latest jobs since a number of servers was last chosen: whether each was completed, and the
/// true time that it took.
#[derive(Clone, Debug, Default)]
struct Measurement(VecDeque<(bool, Time)>);

impl Measurement {
    fn add(&mut self, is_completed: bool, busy_us: Time) {
        if self.0.len() == MEASURED_JOBS {
            self.0.pop_front();
        }
        self.0.push_back((is_completed, busy_us));
    }

    fn throughput(&self) -> Option<u64> {
        let completed = self.0.iter().filter(|(is_completed, _)| *is_completed).count() as u64;
        let busy_us = self.0.iter().map(|(_, busy_us)| busy_us).sum();
        (completed * SECOND * THOUSANDTHS).checked_div(busy_us)
    }
}

impl Coordinator {
    pub fn new(used: u32) -> Coordinator {
        Coordinator {
            used,
            jobs: 0,
            waiting: VecDeque::new(),
            current: None,
            measured: Unhashed::default(),
        }
    }

    pub fn after_crash(&self) -> Coordinator {
        Coordinator { waiting: VecDeque::new(), current: None, ..self.clone() }
    }

    /// The measured throughput for each number of servers, in [`THOUSANDTHS`]. Idle time does not
    /// count, so it is what a saturating load gets.
    pub fn throughputs(&self) -> impl Iterator<Item = (u32, u64)> + '_ {
        self.measured.iter().filter_map(|(&workers, it)| Some((workers, it.throughput()?)))
    }

    /// The measured throughput with so many servers, in [`THOUSANDTHS`].
    pub fn throughput(&self, workers: u32) -> Option<u64> {
        self.throughputs().find_map(|(used, throughput)| (used == workers).then_some(throughput))
    }

    pub fn use_workers(&mut self, protocol: &Scaling, workers: u32, cx: &mut Cx<'_, Scaling>) {
        if workers > protocol.workers {
            return cx.report(Note::TooFew, || [workers.into(), protocol.workers.into()]);
        }
        self.used = workers;
        self.measured.remove(&workers);
        cx.report(Note::Scaled, || [workers.into(), protocol.workers.into()]);
    }

    pub fn on_message(
        &mut self,
        protocol: &Scaling,
        from: NodeId,
        msg: &Msg,
        cx: &mut Cx<'_, Scaling>,
    ) {
        match *msg {
            Msg::Call { request } => self.on_call(protocol, request, cx),
            Msg::Done { job, sum } => self.on_done(protocol, from, job, sum, cx),
            _ => {}
        }
    }

    /// Ends the serial part.
    pub fn split(&mut self, protocol: &Scaling, cx: &mut Cx<'_, Scaling>) {
        let Some(progress) = &mut self.current else { return };
        progress.is_split = true;
        progress.job.nodes().for_each(|worker| cx.send(worker, Msg::Share(progress.job)));
        cx.set_timer(Timer::Deadline, protocol.timeout_us, protocol.timeout_us);
    }

    pub fn on_deadline(&mut self, protocol: &Scaling, cx: &mut Cx<'_, Scaling>) {
        let Some(Progress { job, parts, .. }) = self.current else { return };
        cx.report(Note::Incomplete, || [job.request.into(), parts.into(), job.workers.into()]);
        self.end(protocol, Msg::Error { request: job.request }, cx);
    }

    fn on_call(&mut self, protocol: &Scaling, request: u64, cx: &mut Cx<'_, Scaling>) {
        let call = (request, Unhashed(cx.true_time()));
        match self.current {
            None => self.begin(protocol, call, cx),
            Some(_) if self.waiting.len() < protocol.queue as usize => self.waiting.push_back(call),
            Some(_) => cx.send(USERS, Msg::Error { request }),
        }
        self.count_jobs(cx);
    }

    fn count_jobs(&self, cx: &mut Cx<'_, Scaling>) {
        cx.count_jobs(Jobs::at_one_worker(
            self.waiting.len() + usize::from(self.current.is_some()),
        ));
    }

    fn on_done(
        &mut self,
        protocol: &Scaling,
        from: NodeId,
        job: Job,
        sum: u64,
        cx: &mut Cx<'_, Scaling>,
    ) {
        let Some(progress) = self.current.as_mut().filter(|it| it.job == job) else { return };
        if !progress.done.insert(from) && !protocol.counts_messages {
            return;
        }
        progress.parts += 1;
        progress.sum += sum;
        if progress.parts == job.workers {
            let answer = Msg::Answer { request: job.request, sum: progress.sum };
            cx.cancel_timer(Timer::Deadline);
            cx.count_served();
            self.end(protocol, answer, cx);
        }
    }

    fn begin(
        &mut self,
        protocol: &Scaling,
        (request, arrived_at): (u64, Unhashed<Time>),
        cx: &mut Cx<'_, Scaling>,
    ) {
        // Servers ignore old numbers. After a lost disk, that of the request lets the count catch up.
        self.jobs = request.max(self.jobs + 1);
        self.current = Some(Progress {
            job: Job { number: self.jobs, request, workers: self.used },
            is_split: false,
            parts: 0,
            done: BTreeSet::new(),
            sum: 0,
            arrived_at,
            began_at: Unhashed(cx.true_time()),
        });
        cx.work(Timer::Serial, self.jobs, protocol.serial_us / protocol.speed);
    }

    /// Measures the current job, sends its result, and begins the next one.
    fn end(&mut self, protocol: &Scaling, result: Msg, cx: &mut Cx<'_, Scaling>) {
        let Some(Progress { job, arrived_at, began_at, .. }) = self.current.take() else { return };
        cx.count_finished(*arrived_at);
        let measurement = self.measured.entry(job.workers).or_default();
        measurement.add(matches!(result, Msg::Answer { .. }), cx.true_time() - *began_at);

        cx.cancel_timer(Timer::Serial);
        cx.send(USERS, result);
        if let Some(call) = self.waiting.pop_front() {
            self.begin(protocol, call, cx);
        }
        self.count_jobs(cx);
    }
}
