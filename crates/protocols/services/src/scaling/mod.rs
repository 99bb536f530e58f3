//! # Scaling
//!
//! ## Problem
//! A service is too slow. How much do more servers help, and how much does a faster one?
//!
//! ## Idea
//! Each request asks for the sum of some numbers. The coordinator works on its serial part, and
//! then splits the numbers among the servers in use. With coordination, each server sends its
//! partial sum to every other one, which needs time to take it in. The coordinator measures how
//! many requests a second it completes with each number of servers. The serial part limits that
//! throughput, as in Amdahl's law. Coordination makes it fall again, as in the Universal
//! Scalability Law (USL). No handler knows either formula.
//!
//! ## Messages
//! `Call` from the users; `Share` to each server; `Update` between servers; `Done` to the
//! coordinator; `Answer` or `Error` to the users.
//!
//! ## Guarantees
//! No request vanishes, and every answer equals the sum that a single server would compute.
//!
//! ## How to break it
//! Use more servers than the peak of the curve. Slow down or crash one of them: every request waits
//! for all. Each flaw breaks one guarantee.
//!
//! ## What is left out
//! The coordinator handles one request at a time, as both laws assume. A service that overlaps
//! requests gets closer to the limit of its serial part, but cannot exceed it. The laws are drawn
//! without the network's delay, which the measurements include. A lost share is not sent again.
//!
//! ## Reference
//! G. Amdahl: *Validity of the Single Processor Approach* (1967). N. Gunther: *A General Theory of
//! Computational Scalability Based on Rational Functions* (2008).

mod coordinator;
mod info;
mod laws;
mod view;
mod worker;

use self::coordinator::Coordinator;
use self::worker::Worker;
use super::server::letter;
use super::users::{USERS, Users};
use info::{Flaw, Note, Param, Property};
use interleave_blocks::warnings::{ROOM_FOR_BURSTS, unless_longer};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Arrangement, Board, Card, MessageView, NodeView, Panel};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params, StagePart};
use interleave_sim::load::{Arrival, Fate};
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::recovery::PROMPT;
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

const COORDINATOR: NodeId = NodeId(1);
const FIRST_WORKER: NodeId = NodeId(2);

/// How many numbers a request adds up: those that follow its own number.
const TERMS: u64 = 100;

/// The parameters.
#[derive(Clone, Debug)]
pub struct Scaling {
    workers: u32,
    serial_us: Time,
    parallel_us: Time,
    coordination_us: Time,
    speed: u64,
    queue: u32,
    timeout_us: Time,
    error_swallowed: bool,
    counts_messages: bool,
}

/// One node.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State(Node);

#[derive(Clone, Debug, Hash)]
enum Node {
    /// The users, and for the properties the last answer that they took: its request and its sum.
    Users(Users, Option<(u64, u64)>),
    Coordinator(Coordinator),
    Worker(Worker),
}

/// One execution of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Job {
    /// Later jobs have higher numbers.
    number: u64,
    request: u64,
    /// How many servers share it.
    workers: u32,
}

impl Job {
    fn nodes(self) -> impl Iterator<Item = NodeId> {
        (0..self.workers).map(|place| NodeId(FIRST_WORKER.0 + place))
    }
}

interleave_sim::messages! {
    /// The messages between nodes.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// A user's request.
        Call {
            /// The number of the request.
            request: u64,
        },
        /// A server is to compute its part of a job.
        Share(Job),
        /// A server tells another one its partial sum.
        Update {
            /// The job.
            job: Job,
            /// The sender's partial sum.
            sum: u64,
        },
        /// A server has its own result, and all updates.
        Done {
            /// The job.
            job: Job,
            /// The sender's partial sum.
            sum: u64,
        } as reply,
        /// The result of a request.
        Answer {
            /// The number of the request.
            request: u64,
            /// The sum of all parts.
            sum: u64,
        } as reply,
        /// The coordinator has no room for a request, or has given it up.
        Error {
            /// The number of the request.
            request: u64,
        } as reply,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// A user stops waiting.
        Patience = "patience",
        /// The coordinator has finished the serial part.
        Serial = "serial",
        /// The coordinator stops waiting for the servers.
        Deadline = "deadline",
        /// A server has finished its share, or has taken in an update.
        Work = "work",
    }
}

impl Scaling {
    /// How long a user waits: as long as a full queue and its own job may take.
    fn patience(&self) -> Time {
        u64::from(self.queue + 1) * (self.serial_us / self.speed + self.timeout_us)
    }

    /// How long each of that many servers works on a job.
    fn share(&self, workers: u32) -> Time {
        let workers = u64::from(workers);
        (self.parallel_us / workers + self.coordination_us * (workers - 1)) / self.speed
    }

    fn at_users(
        &self,
        users: &mut Users,
        last: &mut Option<(u64, u64)>,
        msg: &Msg,
        cx: &mut Cx<'_, Self>,
    ) {
        match *msg {
            Msg::Answer { request, sum } => {
                *last = users.end(request, Fate::Answered, cx).map(|()| (request, sum));
            }
            Msg::Error { request } if self.error_swallowed => drop(users.forget(request, cx)),
            Msg::Error { request } => drop(users.end(request, Fate::Refused, cx)),
            _ => {}
        }
    }
}

impl Protocol for Scaling {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = info::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] = &[
        "rate",
        "failed",
        "answered",
        "typical",
        "slowest",
        "doing",
        "queue",
        "throughput",
        "busy",
        "serial",
        "share",
    ];
    const PICTURES: &'static [StagePart] = &[StagePart::Counts(info::TIMES)];
    const ENTRANCE: Option<NodeId> = Some(USERS);
    const RATES: &'static [u32] = &[0, 1, 2, 5, 10, 15, 20, 30, 50, 100];
    const HAS_SERVICE_TIME: bool = true;
    const ALARMS: &'static [&'static str] = &[Note::Incomplete.id()];
    const IGNORES_KEYS: bool = true;
    const NEEDS_DISKS: Option<&'static [&'static str]> = Some(&[]);
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution).beyond_repair(
        "with this number of servers, a job takes longer than its `timeout`, and only \
         an operator changes that number",
    );
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = ();

    fn new(params: &Params) -> Scaling {
        Scaling {
            workers: params.servers - FIRST_WORKER.0,
            serial_us: Param::SERIAL.get(params),
            parallel_us: Param::PARALLEL.get(params),
            coordination_us: Param::COORDINATION.get(params),
            speed: Param::SPEED.get(params),
            queue: Param::QUEUE.get(params) as u32,
            timeout_us: Param::TIMEOUT.get(params),
            error_swallowed: Flaw::ErrorSwallowed.is_on(params),
            counts_messages: Flaw::CountsMessages.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State(match me {
            USERS => Node::Users(Users::new(self.patience(), Timer::Patience), None),
            COORDINATOR => Node::Coordinator(Coordinator::new(self.workers)),
            _ => Node::Worker(Worker::new(self)),
        })
    }

    fn on_crash(&self, old: &State, me: NodeId) -> State {
        match &old.0 {
            Node::Coordinator(coordinator) => State(Node::Coordinator(coordinator.after_crash())),
            _ => self.init(me),
        }
    }

    fn on_arrival(&self, state: &mut State, arrival: Arrival, cx: &mut Cx<'_, Self>) {
        let Node::Users(users, _) = &mut state.0 else { return };
        users.admit(arrival.number, (), cx);
        cx.count_attempt();
        cx.send(COORDINATOR, Msg::Call { request: arrival.number });
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match &mut state.0 {
            Node::Users(users, last) => self.at_users(users, last, &msg, cx),
            Node::Coordinator(coordinator) => coordinator.on_message(self, from, &msg, cx),
            Node::Worker(worker) => worker.on_message(self, from, &msg, cx),
        }
    }

    fn on_timer(&self, state: &mut State, _deadline: TimerTag, cx: &mut Cx<'_, Self>) {
        if let Node::Coordinator(coordinator) = &mut state.0 {
            coordinator.on_deadline(self, cx);
        }
    }

    fn on_timer_for(&self, state: &mut State, _timer: TimerTag, key: u64, cx: &mut Cx<'_, Self>) {
        // Each kind of node has only one kind of timer with keys.
        match &mut state.0 {
            Node::Users(users, _) => drop(users.end(key, Fate::TimedOut, cx)),
            Node::Coordinator(coordinator) => coordinator.split(self, cx),
            Node::Worker(worker) => worker.on_work(self, key, cx),
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        match &mut state.0 {
            Node::Coordinator(it) => it.use_workers(self, command.number(0) as u32, cx),
            _ => cx.report(Note::NotCoordinator, || []),
        }
    }

    fn works(&self, server: NodeId) -> bool {
        server != USERS
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(&state.0)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        view::message(msg)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        view::words(msg)
    }

    fn node_name(&self, node: NodeId, names: NodeNames) -> Option<String> {
        match node {
            USERS => Some("Users".to_string()),
            COORDINATOR => Some("Coordinator".to_string()),
            _ => letter(node, FIRST_WORKER, names),
        }
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        view::card(node, servers)
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        view::add_load(self, board, servers, truth);
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        let workers = names.servers().skip(FIRST_WORKER.index()).collect();
        Arrangement::Tiers(vec![vec![USERS], vec![COORDINATOR], workers])
    }

    fn shortcuts(&self, state: &State, _me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        match &state.0 {
            Node::Coordinator(coordinator) => view::shortcuts(coordinator.used, self.workers),
            _ => Vec::new(),
        }
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::pictures(self, servers)
    }

    fn observe_truth(
        &self,
        (): &mut (),
        (servers, truth): (&Servers<'_, Self>, Truth<'_>),
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let Node::Users(users, last) = &servers.states[node.index()].0 else { return };
        users.check(truth, verdicts);
        let Some((request, sum)) = *last else { return };
        // Gauss's formula shares no code with the servers.
        let right = TERMS * request + TERMS * (TERMS + 1) / 2;
        if sum != right {
            verdicts.report(Property::RightAnswer, &[USERS, COORDINATOR], || {
                format!("request {request} is answered with {sum}, but its sum is {right}")
            });
        }
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        params.servers += rng.below(3) as u32;
        Param::COORDINATION.set(params, rng.below(3) * 2_000);
    }

    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        let workers = u64::from(params.servers - FIRST_WORKER.0);
        let changes = 0..rng.below(4);
        changes
            .map(|_| format!("at {}ms n2 use {}", rng.below(2_000), rng.between(1, workers)))
            .collect()
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let it = Scaling::new(params);
        let needed = ("a server's work plus a round trip", it.share(it.workers) + round_trip);
        let consequence = "requests may fail even with all servers in use";
        unless_longer((Param::TIMEOUT.name, it.timeout_us), needed, consequence)
            .into_iter()
            .collect()
    }

    fn recovery_time(params: &Params) -> Time {
        2 * Scaling::new(params).patience() + SECOND
    }

    /// Only an operator changes how many servers share a job, and with some numbers it takes too long.
    fn is_beyond_repair(&self, servers: &Servers<'_, Self>) -> bool {
        let Node::Coordinator(it) = &servers.states[COORDINATOR.index()].0 else { return false };
        self.share(it.used) + 3 * PROMPT >= self.timeout_us
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["dispatcher", "worker"]
    }

    fn may_refuse(params: &Params) -> bool {
        Param::QUEUE.get(params) < ROOM_FOR_BURSTS
    }
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    let it = Scaling::new(params);
    // A request travels to the coordinator, to the servers, between them, and back.
    let needed = it.share(it.workers) + 3 * demand.network.round_trip();
    let needed = ("a server's work plus three round trips", needed);
    unless_longer((Param::TIMEOUT.name, it.timeout_us), needed, "requests may time out")
}
