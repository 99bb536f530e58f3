//! # Ben-Or's consensus, and the scheduler of FLP
//!
//! ## Problem
//! Processes with the inputs 0 or 1 must decide on one of them. Messages take any time, and fewer
//! than half of the processes may crash. Fischer, Lynch and Paterson proved that every
//! deterministic protocol for this has a run that never decides, even if no process crashes and
//! every message arrives.
//!
//! ## Idea
//! A round has two phases, and in each a process acts on the first n − f messages (`round.rs`). It
//! reports its estimate, and proposes a value that more than n/2 have reported, or else `?`. It
//! decides on f + 1 proposals of a value, and adopts a value that is proposed at all. If it hears
//! only `?`, it tosses a coin. The parameter `fallback` replaces the coin by a deterministic rule.
//!
//! With the parameter `scheduler`, the last server stands for the network (`scheduler.rs`). It
//! collects the messages of a phase and hands *all* of them to every process, in an order of its
//! choice. The reader chooses that order, or a search does (`lookahead.rs`): it plays the rules
//! ahead, and takes the order after which a decision is furthest away. It cannot foresee coins.
//!
//! ## Messages
//! `Report`, `Proposal`, `Decision`. The scheduler hands on the first two in a `Delivery`.
//! `Receipt` belongs to the channels, not to the algorithm.
//!
//! ## Guarantees
//! `agreement` and `validity`, with every fallback and every scheduler. With coins, the processes
//! decide with probability 1; against the search that takes up to about 2ⁿ⁻¹ rounds on average.
//!
//! ## How to break it
//! `majority_of_heard` proposes on a majority of the messages heard, not of all processes.
//! `decide_on_one` decides on a single proposal. `proposal_ignored` falls back although a value was
//! proposed. `input_ignored` always starts with 0: it always decides, and shows why validity is
//! part of the problem.
//!
//! ## What is left out
//! The Byzantine protocol of the paper. Its processes run forever; here one that decides tells the
//! others and stops. f is always the largest number below n/2. A process keeps everything on stable
//! storage, and `blocks::reliable` makes up for losses, so a crash with a restart is only a delay.
//!
//! The search shows the theorem for these fallbacks, and does not prove it for all protocols. Lemma
//! 3 steers from one bivalent configuration to the next; the search steers by how long a decision
//! can be put off, which it can compute because the rounds repeat. It serves all processes of a
//! phase at once. The paper's scheduler is stronger: it may see one coin before it serves the next
//! process, as the reader can.
//!
//! ## Reference
//! Ben-Or, *Another Advantage of Free Choice: Completely Asynchronous Agreement Protocols*, 1983,
//! Protocol A; Fischer, Lynch and Paterson, *Impossibility of Distributed Consensus with One Faulty
//! Process*, 1985, Lemmas 2 and 3.

mod card;
mod dashboard;
mod info;
mod lookahead;
mod process;
mod properties;
mod round;
mod rules;
mod scheduler;
mod state;
mod view;

use std::rc::Rc;

use info::{Flaw, Note, Param};
use lookahead::Lookahead;
use properties::FirstDecision;
use round::{Bit, Fallback, Round};
use state::{Body, Job, Kind, Process, Scheduler, State, Timer};

use interleave_blocks::reliable::{self, Reliable, Timers, Wire};
use interleave_blocks::warnings::{ROUND_TRIP, unless_longer};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, Time};
use interleave_model::view::{Arrangement, Card, MessageView, NodeView, Panel};
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::protocol::{Cx, Dashboard, Protocol, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

/// The longest round on the network on which clusters recover: four hops.
const ROUND_TIME: Time = 80 * MILLISECOND;
/// If coins agree in one of k rounds, they fail to for this many times k rounds with a probability
/// of about 10⁻⁹.
const UNLUCKY: Time = 21;

/// The parameters.
#[derive(Clone, Debug)]
pub struct BenOr {
    round: Round,
    order: Order,
    /// The search, if there is a scheduler.
    lookahead: Option<Rc<Lookahead>>,
    patience: Time,
    again: Time,
    input_ignored: bool,
}

/// Who chooses the order of messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Order {
    Network,
    Search,
    Reader,
}

impl Order {
    /// The number of processes among that many servers.
    fn processes(self, servers: u32) -> u32 {
        servers - u32::from(self != Order::Network)
    }
}

impl Protocol for BenOr {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const TOPICS: &'static [&'static str] = &["value", "heard", "outcome", "pending", "plan"];
    const SENT_ONCE: &'static [&'static str] = &["Report", "Proposal"];
    const NEEDS: &'static [Need] =
        &[Need::one_of(Param::PATIENCE.name, Param::SCHEDULER.name, &["search"])];
    const EXCEPTIONS: Exceptions = Exceptions::NONE.beyond_repair(
        "without coins, or while the reader holds the messages, no decision is promised",
    );
    type State = State;
    type Msg = Wire<Body>;
    type Service = Nothing;
    type Monitor = FirstDecision;

    fn new(params: &Params) -> BenOr {
        let order = Param::SCHEDULER.get(params);
        let round = Round {
            processes: order.processes(params.servers),
            fallback: Param::FALLBACK.get(params),
            majority_of_heard: Flaw::MajorityOfHeard.is_on(params),
            decide_on_one: Flaw::DecideOnOne.is_on(params),
            proposal_ignored: Flaw::ProposalIgnored.is_on(params),
        };
        BenOr {
            round,
            order,
            lookahead: (order != Order::Network).then(|| Rc::new(Lookahead::new(round))),
            patience: Param::PATIENCE.get(params),
            again: Param::AGAIN.get(params),
            input_ignored: Flaw::InputIgnored.is_on(params),
        }
    }

    /// The largest minority of the processes has the input 0, and at least one. From a tie, no
    /// process could propose a value, so the order of messages would not matter.
    fn init(&self, me: NodeId) -> State {
        let zeros = ((self.round.processes - 1) / 2).max(1);
        let job = match self.scheduler() == Some(me) {
            true => Job::Scheduler(Scheduler::default()),
            false if me.0 < zeros => Job::Process(Process::new(Bit::Zero)),
            false => Job::Process(Process::new(Bit::One)),
        };
        let (resend, receipt) = (Timer::Again.into(), Timer::Receipt.into());
        let servers = self.round.processes + u32::from(self.scheduler().is_some());
        State {
            channels: Reliable::new(servers, Timers { resend, receipt, again: self.again }),
            job,
        }
    }

    fn given(&self, state: &mut State, words: &[&str]) -> Result<(), String> {
        let Job::Process(process) = &mut state.job else {
            return Err("the scheduler takes no given state".to_string());
        };
        *process = Process::new(match words {
            ["input", "0"] => Bit::Zero,
            ["input", "1"] => Bit::One,
            _ => return Err("expected `input 0` or `input 1`".to_string()),
        });
        Ok(())
    }

    fn on_start(&self, State { channels, job }: &mut State, cx: &mut Cx<'_, Self>) {
        channels.set_timer(cx);
        match job {
            Job::Process(process) => self.start(process, channels, cx),
            Job::Scheduler(scheduler) => self.be_patient(scheduler, cx),
        }
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        State { channels: old.channels.crashed(), job: old.job.clone() }
    }

    fn on_wipe(&self, old: &State, me: NodeId) -> State {
        match &old.job {
            Job::Process(old) => {
                State { job: Job::Process(Process::new(old.input)), ..self.init(me) }
            }
            Job::Scheduler(_) => self.init(me),
        }
    }

    fn on_message(&self, state: &mut State, from: NodeId, wire: Wire<Body>, cx: &mut Cx<'_, Self>) {
        let State { channels, job } = state;
        // The protocol needs no order, but the scheduler's choice has to survive the network.
        for body in channels.receive((from, wire), self.order != Order::Network, cx) {
            match job {
                Job::Process(process) => self.on_body(process, from, body, channels, cx),
                Job::Scheduler(scheduler) => self.collect(scheduler, (from, body), channels, cx),
            }
        }
    }

    fn on_timer(
        &self,
        State { channels, job }: &mut State,
        timer: TimerTag,
        cx: &mut Cx<'_, Self>,
    ) {
        match (Timer::from(timer), job) {
            (Timer::Again, _) => channels.resend(cx),
            (Timer::Receipt, _) => channels.send_receipts(cx),
            (Timer::Patience, Job::Scheduler(scheduler)) => {
                scheduler.is_impatient = true;
                self.search(scheduler, channels, cx);
            }
            (Timer::Patience, Job::Process(_)) => {}
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        match &mut state.job {
            Job::Scheduler(scheduler) if self.order == Order::Reader => {
                self.on_pass(scheduler, command.word(0), &mut state.channels, cx);
            }
            _ => cx.report(Note::NotTheReader, || []),
        }
    }

    fn kind(wire: &Wire<Body>) -> usize {
        Kind::of(wire).kind()
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        match &state.job {
            Job::Process(process) => view::process(process),
            Job::Scheduler(scheduler) => view::scheduler(self, scheduler),
        }
    }

    fn message_view(&self, wire: &Wire<Body>, _names: NodeNames) -> MessageView {
        view::message(wire)
    }

    fn message_words(&self, wire: &Wire<Body>, _names: NodeNames) -> String {
        card::message_words(wire)
    }

    fn node_name(&self, node: NodeId, _names: NodeNames) -> Option<String> {
        (self.scheduler() == Some(node)).then(|| "Scheduler".to_string())
    }

    fn is_background(&self, msg: &Self::Msg) -> bool {
        matches!(msg, Wire::Receipt(_))
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        match &servers.states[node.index()].job {
            Job::Process(process) => card::process(self, process),
            Job::Scheduler(scheduler) => card::scheduler(self, scheduler, servers.names),
        }
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        self.scheduler().map_or(Arrangement::Circle, |hub| Arrangement::star(hub, names))
    }

    fn shortcuts(&self, state: &State, _me: NodeId, names: NodeNames) -> Vec<Shortcut> {
        match &state.job {
            Job::Scheduler(scheduler) if self.order == Order::Reader => {
                card::choices(self, scheduler, names)
            }
            _ => Vec::new(),
        }
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        vec![view::estimates(servers)]
    }

    fn observe(
        &self,
        first: &mut FirstDecision,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        first.observe(servers, node, verdicts);
    }

    /// Gives random inputs, and plays the reader's part with random hands. Late decisions let the
    /// other processes reach one of their own.
    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        let order = Param::SCHEDULER.get(params);
        let processes = order.processes(params.servers);
        let mut lines = Vec::new();
        if rng.chance(500_000) {
            lines.extend((1..=processes).map(|it| format!("given n{it} input {}", rng.below(2))));
        }
        if rng.chance(700_000) {
            let late = |it| format!("from 0s to 1s delay n{it} > all Decision 500ms");
            lines.extend((1..=processes).map(late));
        }
        for turn in (1..100).filter(|_| order == Order::Reader) {
            let signs = [['0', '1'], ['0', '?'], ['1', '?']][rng.below(3) as usize];
            let hand: String = (0..=processes / 2).map(|_| signs[rng.below(2) as usize]).collect();
            lines.push(format!("at {}ms n{} pass {hand}", 15 * turn, params.servers));
        }
        lines
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let patience = (Param::PATIENCE.name, Param::PATIENCE.get(params));
        let hasty = unless_longer(patience, (ROUND_TRIP, round_trip), "the search has less choice");
        let hasty = hasty.filter(|_| Param::SCHEDULER.get(params) == Order::Search);
        let again = reliable::warning(Param::AGAIN.get(params), round_trip);
        let is_powerless = Param::SCHEDULER.get(params).processes(params.servers) == 2;
        let powerless = is_powerless.then(|| {
            "`nodes` should be at least 4 with a scheduler. Each of two processes waits for both \
             messages, so their order does not matter."
                .to_string()
        });
        hasty.into_iter().chain(again).chain(powerless).collect()
    }

    fn recovery_time(params: &Params) -> Time {
        let waits = 16 * Param::AGAIN.get(params) + Param::PATIENCE.get(params);
        let tosses = Param::FALLBACK.get(params) == Fallback::Coin;
        let processes = Param::SCHEDULER.get(params).processes(params.servers);
        let rounds = if tosses { UNLUCKY << processes } else { UNLUCKY };
        waits + rounds * ROUND_TIME
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        servers.leftover("no decision", |state| {
            state.process().is_some_and(|it| it.decision.is_none())
        })
    }

    /// Without coins, and while the reader holds the messages, no first decision is promised.
    fn is_beyond_repair(&self, servers: &Servers<'_, Self>) -> bool {
        let mut processes = servers.states.iter().filter_map(|state| state.process());
        let may_stall = self.round.fallback != Fallback::Coin || self.order == Order::Reader;
        may_stall && processes.all(|process| process.decision.is_none())
    }
}

impl BenOr {
    /// The scheduler, if there is one. It follows the processes.
    fn scheduler(&self) -> Option<NodeId> {
        (self.order != Order::Network).then_some(NodeId(self.round.processes))
    }

    fn processes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.round.processes).map(NodeId)
    }
}
