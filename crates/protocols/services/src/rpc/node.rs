//! The serving side of a node: admission, the queue, the workers, and the stages of a job.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use super::super::cures::RateLimit;
use super::caller::{Caller, Calls};
use super::config::{Service, Stage};
use super::job::{AttemptId, Call, Deed, Failure, Job, Order, Origin};
use super::pace::Pace;
use super::{Msg, Rpc, Timer, notes};
use interleave_model::types::{NodeId, Time};
use interleave_sim::Jobs;
use interleave_sim::action::Delay;
use interleave_sim::declare::Unhashed;
use interleave_sim::load::Fate;
use interleave_sim::protocol::Cx;

/// The users, or a server.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    pub(super) me: NodeId,
    pub(super) service: Rc<Service>,
    /// The monotonic time of the latest event.
    now: Time,
    rate_limit: RateLimit,
    pace: Pace,
    pub(super) waiting: VecDeque<Order>,
    pub(super) jobs: BTreeMap<u64, Job>,
    /// The number of the last job. It survives a crash, so that an old answer fits no new call, as
    /// it would fit no new connection.
    last_job: u64,
    pub(super) calls: Calls,
    pub(super) received: u64,
    pub(super) refused: u64,
    pub(super) dropped: u64,
    deeds: Vec<Deed>,
}

impl Node {
    /// Creates an idle node.
    pub fn new(me: NodeId, service: Service) -> Node {
        Node {
            me,
            service: Rc::new(service),
            now: 0,
            rate_limit: RateLimit::default(),
            pace: Pace::default(),
            waiting: VecDeque::new(),
            jobs: BTreeMap::new(),
            last_job: 0,
            calls: Calls::default(),
            received: 0,
            refused: 0,
            dropped: 0,
            deeds: Vec::new(),
        }
    }

    /// The node after a crash: it has only its configuration.
    pub fn crashed(&self) -> Node {
        Node { last_job: self.last_job, ..Node::new(self.me, self.service().clone()) }
    }

    /// The node's id.
    pub fn me(&self) -> NodeId {
        self.me
    }

    /// Its configuration.
    pub fn service(&self) -> &Service {
        &self.service
    }

    /// The time of its latest event.
    pub fn now(&self) -> Time {
        self.now
    }

    /// What it has done in that event.
    pub fn deeds(&self) -> &[Deed] {
        &self.deeds
    }

    /// The number of jobs that have begun and not ended.
    pub fn busy(&self) -> u32 {
        self.jobs.len() as u32
    }

    /// The number of calls that wait for a worker.
    pub fn waiting(&self) -> u32 {
        self.waiting.len() as u32
    }

    /// Each server that it has called, with the number of open calls.
    pub fn open_calls(&self) -> impl Iterator<Item = (NodeId, u32)> {
        self.calls.peers.iter().map(|(callee, peer)| (*callee, peer.open))
    }

    /// Handles a user's request.
    pub fn on_arrival<P: Rpc>(&mut self, request: u64, cx: &mut Cx<'_, P>) {
        self.begin_event(cx);
        let job = self.add_job(Order::of_user(request, self.now));
        self.advance(job, cx, |_| {});
    }

    /// The longest time that it expects a call and its answer to travel.
    pub fn expected_travel(&self) -> Time {
        self.calls.peers.values().map(|peer| peer.travel.expected().0).max().unwrap_or(0)
    }

    /// Handles a message.
    pub fn on_message<P: Rpc>(&mut self, from: NodeId, msg: Msg, cx: &mut Cx<'_, P>) {
        self.begin_event(cx);
        match msg {
            Msg::Call { attempt, timeout, travel, margin, sent_at, age, path, is_last } => {
                self.received += 1;
                if let Some(failure) = self.refusal(attempt, path, cx) {
                    self.refused += 1;
                    return cx.send(from, Msg::Error { attempt, failure, echo: sent_at });
                }
                let origin = Origin::Caller(from, attempt);
                let (arrived_at, truly_at) = (self.now, Unhashed(cx.true_time()));
                let order = Order {
                    origin,
                    arrived_at,
                    truly_at,
                    sent_at,
                    timeout,
                    travel,
                    margin,
                    age,
                    path,
                    is_last,
                };
                self.waiting.push_back(order);
                self.deeds.push(Deed::Admitted);
                self.start_next(cx);
            }
            Msg::Answer { attempt, echo } => {
                self.measure_travel(from, echo);
                if self.calls.overdue.take(attempt.key()) {
                    cx.count_served();
                }
                self.calls.wasted += u64::from(!self.jobs.contains_key(&attempt.job));
                self.advance(attempt.job, cx, |caller| caller.on_outcome(attempt, Ok(())));
            }
            Msg::Error { attempt, failure, echo } => {
                self.measure_travel(from, echo);
                self.advance(attempt.job, cx, |caller| caller.on_outcome(attempt, Err(failure)));
            }
        }
    }

    /// Handles a timer.
    pub fn on_timer<P: Rpc>(&mut self, timer: Timer, key: u64, cx: &mut Cx<'_, P>) {
        self.begin_event(cx);
        let id = AttemptId::of_key(key);
        match timer {
            Timer::Work => {
                if let Some(job) = self.jobs.get(&key) {
                    self.pace.record(self.now - job.started_at);
                }
                self.advance(key, cx, |_| {});
            }
            Timer::Timeout => {
                self.advance(id.job, cx, |caller| caller.on_outcome(id, Err(Failure::TimedOut)));
            }
            Timer::Again => self.advance(id.job, cx, |caller| caller.on_again(id.call)),
        }
    }

    fn begin_event<P: Rpc>(&mut self, cx: &Cx<'_, P>) {
        self.now = cx.monotonic();
        self.deeds.clear();
    }

    fn measure_travel(&mut self, callee: NodeId, echo: Time) {
        self.calls.peers.entry(callee).or_default().travel.record(self.now.saturating_sub(echo));
    }

    /// Decides whether a call may enter the queue.
    fn refusal<P: Rpc>(
        &mut self,
        attempt: AttemptId,
        path: u32,
        cx: &mut Cx<'_, P>,
    ) -> Option<Failure> {
        let Service { time, workers, queue, policy, .. } = *self.service;
        let (now, waiting) = (self.now, self.waiting.len() as u64);
        if path & 1 << self.me.0 != 0 {
            cx.note(notes::LOOP_DETECTED.id, || []);
            return Some(Failure::Loop);
        }
        let overflows = policy.flaws.tokens_pile_up;
        if policy.rate_limit.is_some_and(|rate| !self.rate_limit.admit(rate, now, overflows)) {
            cx.note(notes::RATE_LIMITED.id, || []);
            return Some(Failure::Limited);
        }
        if self.busy() < workers {
            return None;
        }
        let wait = (waiting + 1) * self.pace.expected(time) / u64::from(workers);
        let is_spared = policy.flaws.retries_not_shed && attempt.number > 0;
        if !is_spared && policy.shed_after.is_some_and(|longest| wait > longest) {
            cx.note(notes::SHED.id, || [waiting.into()]);
            return Some(Failure::Overloaded);
        }
        (waiting >= queue.into()).then_some(Failure::Overloaded)
    }

    /// Gives a free worker the oldest job that can still end in time.
    fn start_next<P: Rpc>(&mut self, cx: &mut Cx<'_, P>) {
        let Service { time, hiccup, one_in, workers, policy, .. } = *self.service;
        let (now, mut dropped) = (self.now, 0);
        while self.busy() < workers
            && let Some(order) = self.waiting.pop_front()
        {
            let (left, needed) = match policy.flaws.deadline_checked_once {
                true => (order.left(order.arrived_at), time),
                // The last call gets its chance, so that both sides learn when they have become faster.
                false if self.waiting.is_empty() => (Order { travel: 0, ..order }.left(now), time),
                // While others wait, the worker goes to one whose answer will hardly be late.
                false => (order.left(now), self.pace.expected(time) + order.margin),
            };
            if policy.deadlines && left.is_some_and(|left| left < needed) {
                dropped += 1;
                continue;
            }
            self.deeds.push(Deed::Started { age: order.age(now) });
            let has_hiccup = one_in > 0 && cx.choose(one_in) == 0;
            let length = match *self.service.is_exponential {
                _ if has_hiccup => hiccup,
                true => cx.sample(Delay::Tail { base: 0, mean: time }),
                false => time,
            };
            cx.work(Timer::Work, self.add_job(order), length);
        }
        if dropped > 0 {
            self.dropped += dropped;
            cx.note(notes::DROPPED.id, || [dropped.into()]);
        }
        if workers > 0 {
            cx.count_jobs(Jobs::new(self.waiting(), self.busy(), workers));
        }
    }

    fn add_job(&mut self, order: Order) -> u64 {
        self.last_job += 1;
        self.jobs.insert(self.last_job, Job::new(self.last_job, order, self.now));
        self.last_job
    }

    /// Applies an event to a job, begins the stages that are due, and replies after the last one.
    fn advance<P: Rpc>(
        &mut self,
        number: u64,
        cx: &mut Cx<'_, P>,
        event: impl FnOnce(&mut Caller<'_, '_, P>),
    ) {
        let Node { jobs, calls, deeds, service, now, .. } = self;
        let Some(job) = jobs.get_mut(&number) else { return };
        let (policy, stages) = (&service.policy, &service.stages[..]);
        let mut caller = Caller { job, calls, deeds, policy, stages, now: *now, cx };
        event(&mut caller);

        while caller.job.failure.is_none() {
            if caller.job.missing > 0 {
                return;
            }
            let targets = match service.stages.get(caller.job.stages as usize) {
                Some(Stage::All(targets)) => &targets[..],
                Some(Stage::Any(targets)) => &[caller.choose(targets, &[])],
                None => break,
            };
            caller.job.stages += 1;
            for target in targets {
                (0..target.times).for_each(|_| caller.begin(*target));
            }
        }

        caller.abandon();
        if let Some(job) = self.jobs.remove(&number) {
            self.reply(&job, cx);
        }
        self.start_next(cx);
    }

    fn reply<P: Rpc>(&mut self, job: &Job, cx: &mut Cx<'_, P>) {
        let echo = job.order.echo(self.now);
        if matches!(job.order.origin, Origin::Caller(..)) {
            cx.count_finished(*job.order.truly_at);
        }
        match (job.order.origin, job.failure) {
            (Origin::User(request), None) => cx.finish(request, Fate::Answered),
            (Origin::User(request), Some(Failure::TimedOut)) => cx.finish(request, Fate::TimedOut),
            (Origin::User(_), Some(_)) if self.service.policy.flaws.error_swallowed => {}
            (Origin::User(request), Some(_)) => cx.finish(request, Fate::Refused),
            (Origin::Caller(caller, attempt), None) => {
                let lacks = |call: &&Call| !call.target.optional && call.result != Some(Ok(()));
                self.deeds.push(Deed::Answered {
                    lacking: job.calls.iter().filter(lacks).count() as u32,
                });
                if P::ENTRANCE == Some(caller) {
                    cx.count_served();
                }
                cx.send(caller, Msg::Answer { attempt, echo });
            }
            (Origin::Caller(caller, attempt), Some(_)) => {
                cx.send(caller, Msg::Error { attempt, failure: Failure::Dependency, echo });
            }
        }
    }
}
