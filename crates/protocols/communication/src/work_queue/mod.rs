//! # A work queue
//!
//! ## Problem
//! A producer has jobs for a group of consumers, which may be slow, busy or down. Each job should be
//! done by one of them, and the producer should not wait for that.
//!
//! ## Idea
//! A queue stores each job on disk and confirms it. An idle consumer asks for a job. The queue hands
//! one out with a new receipt handle, and hides it for the `visibility` timeout. The consumer deletes
//! it after the work. A job that is not deleted in time becomes visible again. After `max_receives`
//! deliveries it moves to the dead letters instead. A full queue refuses new jobs: back pressure.
//! With `ack=before`, the queue deletes a job as it hands it out. A request for a job expires unless
//! the consumer repeats it, so a consumer that has been down for a while gets none.
//!
//! ## Messages
//! `Send`, answered by `Stored` or `Full`. `Receive`, answered by `Deliver` when there is a job.
//! `Delete`.
//!
//! ## Guarantees
//! With `ack=after` and under any faults, a confirmed job is done, queued or a dead letter
//! (`nothing_lost`). It may be done more than once. With `ack=before` it is done at most once
//! (`done_at_most_once`), and may be lost. Neither setting promises an order.
//!
//! ## How to break it
//! `jobs_in_memory`, `dropped_when_full`, `deleted_on_failure` and `resend_unnoticed`.
//!
//! ## What is left out
//! The queue is a single server. So unlike a standard queue of SQS, it never hands out a hidden job,
//! and an old handle never deletes. Like a FIFO queue of SQS it recognizes a repeated `Send`, but
//! without a time limit. Consumers cannot extend the timeout, jobs do not expire, and a restart makes
//! all jobs visible. `capacity` and `ack=before` are not in SQS: they follow RabbitMQ's
//! `reject-publish` and automatic acknowledgement. Consumers keep the handles that they have seen on
//! disk, in place of a connection that filters duplicates.
//!
//! ## Reference
//! The Amazon SQS Developer Guide: visibility timeout, receipt handles, long polling, dead-letter
//! queues. Hohpe and Woolf, "Enterprise Integration Patterns", 2003: competing consumers.

mod consumer;
mod info;
mod producer;
mod properties;
mod queue;
mod view;

use super::display::is_lost_for_good;
use super::display::undelivered;
use consumer::Consumer;
use info::{Flaw, Note, Param};
use interleave_blocks::phrases::counted;
use interleave_blocks::warnings::{ROOM_FOR_BURSTS, unless_longer, unless_passing, unless_roomy};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Arrangement, Board, Card, MessageView, NodeView, Panel};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::Arrival;
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::recovery::PROMPT;
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;
use producer::Producer;
use properties::Checked;
use queue::Queue;

const PRODUCER: NodeId = NodeId(0);
const QUEUE: NodeId = NodeId(1);
/// The index of the first consumer. All further nodes are consumers too.
const FIRST_CONSUMER: usize = 2;

/// The parameters.
#[derive(Clone, Debug)]
pub struct WorkQueue {
    ack_after_work: bool,
    visibility_us: Time,
    /// `None` if there are no dead letters.
    max_receives: Option<u64>,
    capacity: u64,
    work_us: Time,
    jobs_in_memory: bool,
    dropped_when_full: bool,
    deleted_on_failure: bool,
    resend_unnoticed: bool,
}

/// A node's state. Only the field for its role is used.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    producer: Producer,
    queue: Queue,
    consumer: Consumer,
}

/// A message in the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Job {
    number: u64,
    /// True if every consumer fails on it.
    is_poison: bool,
}

interleave_sim::messages! {
    /// The messages to and from the queue.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Store this job.
        Send {
            /// The job.
            job: Job,
        },
        /// The job is stored.
        Stored {
            /// The number of the job.
            number: u64,
        } as reply,
        /// The queue has no room for the job.
        Full {
            /// The number of the job.
            number: u64,
        } as reply,
        /// Give me a job as soon as there is one.
        Receive,
        /// Work on this job.
        Deliver {
            /// The job.
            job: Job,
            /// The receipt handle, which names this delivery.
            handle: u64,
        } as reply,
        /// The job is done, and can be deleted.
        Delete {
            /// The number of the job.
            number: u64,
            /// The handle with which it was delivered.
            handle: u64,
        },
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The producer sends an unconfirmed job again, or gives up.
        Resend = "resend",
        /// A job that was handed out becomes visible again.
        Visibility = "visibility",
        /// An idle consumer asks again.
        Poll = "poll",
        /// The queue forgets a consumer that has stopped asking.
        LongPoll = "long_poll",
        /// A consumer has finished its work on a job.
        Work = "work",
    }
}

impl Protocol for WorkQueue {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = info::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] =
        &["answers", "waiting", "hidden", "dead", "room", "job", "done", "did", "failures"];
    const ENTRANCE: Option<NodeId> = Some(PRODUCER);
    const HAS_SERVICE_TIME: bool = true;
    const ALARMS: &'static [&'static str] =
        &[Note::AlreadyStored.id(), Note::VisibleAgain.id(), Note::RequestExpired.id()];
    const SENT_ONCE: &'static [&'static str] = &["Send"];
    const IGNORES_KEYS: bool = true;
    const NEEDS_DISKS: Option<&'static [&'static str]> = Some(&[]);
    const NEEDS: &'static [Need] = &[
        Need::one_of(Flaw::DeletedOnFailure.id(), Param::ACK_AFTER_WORK.name, &["after"]),
        Need::one_of(Param::VISIBILITY.name, Param::ACK_AFTER_WORK.name, &["after"]),
        Need::one_of(Param::MAX_RECEIVES.name, Param::ACK_AFTER_WORK.name, &["after"]),
    ];
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution).beyond_repair(
        "without dead letters, a poison job stays in the queue for ever. \
         `max_receives` moves it aside",
    );
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = Checked;

    fn new(params: &Params) -> WorkQueue {
        WorkQueue {
            ack_after_work: Param::ACK_AFTER_WORK.get(params),
            visibility_us: Param::VISIBILITY.get(params),
            max_receives: Some(Param::MAX_RECEIVES.get(params)).filter(|&most| most > 0),
            capacity: Param::CAPACITY.get(params),
            work_us: Param::WORK.get(params),
            jobs_in_memory: Flaw::JobsInMemory.is_on(params),
            dropped_when_full: Flaw::DroppedWhenFull.is_on(params),
            deleted_on_failure: Flaw::DeletedOnFailure.is_on(params),
            resend_unnoticed: Flaw::ResendUnnoticed.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        let (producer, queue, consumer) = Default::default();
        State { me, producer, queue, consumer }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.me.index() >= FIRST_CONSUMER {
            state.consumer.take_next(self, cx);
        }
    }

    fn on_crash(&self, old: &State, me: NodeId) -> State {
        let queue = if self.jobs_in_memory { old.queue.wiped() } else { old.queue.crashed() };
        State { me, producer: old.producer.crashed(), queue, consumer: old.consumer.crashed() }
    }

    fn on_wipe(&self, old: &State, me: NodeId) -> State {
        State { queue: old.queue.wiped(), ..self.on_crash(old, me) }
    }

    fn on_arrival(&self, state: &mut State, arrival: Arrival, cx: &mut Cx<'_, Self>) {
        state.producer.produce(false, Some(arrival.number), cx);
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        match (command.id, state.me) {
            ("send", PRODUCER) => {
                (0..command.number(0)).for_each(|_| state.producer.produce(false, None, cx));
            }
            ("poison", PRODUCER) => state.producer.produce(true, None, cx),
            ("redrive", QUEUE) => state.queue.redrive(self, cx),
            ("redrive", _) => cx.report(Note::WrongNode, || [command.id.into(), QUEUE.into()]),
            _ => cx.report(Note::WrongNode, || [command.id.into(), PRODUCER.into()]),
        }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Send { job } => state.queue.on_send(self, job, cx),
            Msg::Stored { number } => state.producer.on_stored(number, cx),
            Msg::Full { number } => state.producer.on_full(number, cx),
            Msg::Receive => state.queue.on_receive(self, from, cx),
            Msg::Deliver { job, handle } => state.consumer.on_deliver(self, job, handle, cx),
            Msg::Delete { number, handle } => state.queue.on_delete(number, handle, cx),
        }
        state.queue.count_jobs(cx);
    }

    /// The only timer without a key is `poll`.
    fn on_timer(&self, state: &mut State, _timer: TimerTag, cx: &mut Cx<'_, Self>) {
        state.consumer.take_next(self, cx);
    }

    fn on_timer_for(&self, state: &mut State, timer: TimerTag, key: u64, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Resend => state.producer.on_timeout(key, cx),
            Timer::Visibility => state.queue.on_visible(self, key, cx),
            Timer::Work => state.consumer.on_work_done(self, cx),
            Timer::LongPoll => state.queue.on_silent(NodeId(key as u32), cx),
            Timer::Poll => {}
        }
        state.queue.count_jobs(cx);
    }

    fn works(&self, server: NodeId) -> bool {
        server > QUEUE
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(self, state)
    }

    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg, Msg::Receive)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        view::message(msg)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        view::words(msg)
    }

    fn node_name(&self, node: NodeId, _names: NodeNames) -> Option<String> {
        Some(match node {
            PRODUCER => "Producer".to_string(),
            QUEUE => "Queue".to_string(),
            NodeId(place) => format!("Worker {}", place - QUEUE.0),
        })
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        view::card(self, &servers.states[node.index()])
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        let consumers = names.servers().skip(FIRST_CONSUMER).collect();
        Arrangement::Tiers(vec![vec![PRODUCER], vec![QUEUE], consumers])
    }

    fn shortcuts(&self, state: &State, me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        match me {
            PRODUCER => vec![
                Shortcut::new("Send a job", "send 1"),
                Shortcut::new("Send a poison job", "poison"),
                Shortcut::new("Send 6 jobs", "send 6"),
            ],
            QUEUE if !state.queue.dead.is_empty() => {
                vec![Shortcut::new("Retry the dead letters", "redrive")]
            }
            _ => Vec::new(),
        }
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        let (tally, promise) = view::deliveries(self, servers, truth.now());
        board.remark = Some(tally.remark_with(promise, undelivered(self.ack_after_work)));
    }

    fn true_picture(&self, servers: &Servers<'_, Self>, truth: Truth<'_>) -> Vec<Panel> {
        let (tally, promise) = view::deliveries(self, servers, truth.now());
        vec![tally.panel_with(promise, undelivered(self.ack_after_work))]
    }

    fn observe(
        &self,
        monitor: &mut Checked,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        properties::observe(self, monitor, servers, node, verdicts);
    }

    fn observe_truth(
        &self,
        _: &mut Checked,
        (servers, truth): (&Servers<'_, Self>, Truth<'_>),
        _: NodeId,
        verdicts: &mut Verdicts,
    ) {
        if !self.ack_after_work
            && is_lost_for_good(truth, |now| view::deliveries(self, servers, now).0)
        {
            let because = || "a confirmed job is gone, and no node has a copy".to_string();
            verdicts.report(info::Property::NothingLost, &[], because);
        }
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        let flawed = WorkQueue::new(params);
        if params.flaws.contains(&true) {
            Param::ACK_AFTER_WORK.set(params, !flawed.resend_unnoticed);
        }
        if flawed.dropped_when_full {
            Param::CAPACITY.set(params, rng.between(1, 5));
        }
    }

    fn bottleneck(params: &Params, demand: Demand) -> Option<String> {
        let (work, round_trip) = (Param::WORK.get(params), demand.round_trip(0));
        let consumers = u64::from(params.servers) - FIRST_CONSUMER as u64;
        let limit =
            "a consumer takes one job at a time, and is idle for a round trip before the next";
        // Longer jobs keep the consumers busy, which their figures show.
        unless_passing(consumers, (demand.rate, work + round_trip), limit)
            .filter(|_| work < 2 * round_trip)
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let it = WorkQueue::new(params);
        let warning = unless_longer(
            (Param::VISIBILITY.name, it.visibility_us),
            ("`work` plus a round trip", it.work_us + round_trip),
            "jobs are handed out again while a consumer works on them",
        );
        warning.filter(|_| it.ack_after_work).into_iter().collect()
    }

    fn may_refuse(params: &Params) -> bool {
        Param::CAPACITY.get(params) < ROOM_FOR_BURSTS
    }

    /// A single consumer may have to fail on a full queue of poison, once for every receive.
    fn recovery_time(params: &Params) -> Time {
        let it = WorkQueue::new(params);
        let pass = it.visibility_us + it.capacity * (it.work_us + 2 * PROMPT);
        (it.max_receives.unwrap_or(1) + 2) * pass + 5 * SECOND
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let jobs = servers.states[QUEUE.index()].queue.entries.len() as u64;
        (jobs > 0).then(|| format!("n2 still has {}", counted(jobs, "job")))
    }

    /// Without dead letters, poison stays in the queue for ever.
    fn is_beyond_repair(&self, servers: &Servers<'_, Self>) -> bool {
        let mut entries = servers.states[QUEUE.index()].queue.entries.values();
        self.max_receives.is_none() && entries.all(|entry| entry.job.is_poison)
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["consumer"]
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        verdicts.waive(
            info::Property::NothingLost,
            (!self.ack_after_work)
                .then_some("with `ack=before`, a job is deleted before it is done"),
        );
        verdicts.waive(
            info::Property::DoneAtMostOnce,
            self.ack_after_work
                .then_some("with `ack=after`, a job comes back if it is not deleted in time"),
        );
    }
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    unless_roomy(Param::CAPACITY.name, Param::CAPACITY.get(params)).filter(|_| !demand.is_even)
}
