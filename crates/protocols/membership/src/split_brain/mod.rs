//! # Split brain: two servers, and which one may continue alone
//!
//! ## Problem
//! Two file servers store the same files: one is active, the other copies it. If the network
//! between them fails, each assumes that the other has crashed. If both continue, their histories
//! diverge, and one of them will be lost.
//!
//! ## Idea
//! Two servers alone cannot decide which one may continue. *Quorum*: both servers are needed, so
//! neither continues. *Witness*: a third server without files gives its vote to the first server
//! that asks. *STONITH* (shoot the other node in the head): a server orders the other one's power
//! to be cut, and continues when that is confirmed.
//!
//! ## Messages
//! Between the two: `Copy(history)`, `Copied`, `Hello`. To the witness: `Ask`, answered by
//! `Config`. To the power switch: `SwitchOff`, answered by `Off`.
//!
//! ## Guarantees
//! There is one history: no two servers finish different writes at the same place (`one_history`).
//! A server that has been down copies the other before it counts (`back_in_step`). Servers number
//! their starts, so that a message from before a restart is not taken for a present one.
//!
//! ## How to break it
//! `no_arbiter` goes on alone after a timeout. `order_not_awaited` orders the power switch to act,
//! and does not wait until it has. `restart_trusted` takes over with old files after a restart.
//!
//! ## What is left out
//! Clients: the active server writes by itself. Writes have no contents, so a copy describes the whole
//! history and is as large as one write. DRBD sends blocks, and keeps a map of those that differ.
//! A server whose power was cut stays off until it is restarted.
//!
//! ## Reference
//! Pacemaker Explained, *Fencing*, and the DRBD User's Guide, *Split brain*. With the witness:
//! Lamport, Malkhi, Zhou, *Vertical Paxos and Primary-Backup Replication*, PODC 2009. GitHub,
//! *Downtime last Saturday*, 26 December 2012.

mod arbiter;
mod card;
mod dashboard;
mod info;
mod log;
mod properties;
mod rules;
mod server;
mod view;

use arbiter::{Change, Config};
use info::{Flaw, Param};
use log::Log;
pub use properties::History;
use server::{Role, Server};

use interleave_blocks::warnings::unless_longer;
use interleave_model::spec::Nothing;
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Card, MessageView, NodeView, Panel, Remark};
use interleave_sim::Need;
use interleave_sim::declare::Unhashed;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::size_with;
use interleave_sim::protocol::{Cx, Dashboard, Protocol, Servers, TimerTag};
use interleave_sim::recovery::PROMPT;
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

/// The third server: witness or power switch.
const ARBITER: NodeId = NodeId(2);

/// The parameters.
#[derive(Clone, Debug)]
pub struct SplitBrain {
    arbiter: Arbiter,
    write_us: Time,
    beat_us: Time,
    silence_us: Time,
    no_arbiter: bool,
    order_not_awaited: bool,
    restart_trusted: bool,
}

/// How the pair decides which server may continue alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Arbiter {
    /// A witness, with a vote of its own.
    Witness,
    /// A power switch.
    Stonith,
    /// None: both servers are needed.
    Quorum,
}

/// The state of one server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum State {
    /// One of the two file servers.
    Server(Server),
    /// The third server. A power switch has no state.
    Arbiter(Config),
}

/// The number of a configuration.
type Epoch = u32;
/// The length of a history.
type WriteCount = u64;
/// The number of an order to the power switch.
type OrderNumber = u64;
/// The server that an order is about, for display.
type Target = Unhashed<NodeId>;

interleave_sim::messages! {
    /// The messages. `Ask` without a change asks only for the configuration.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// These are all my writes.
        Copy(Copy),
        /// I have all writes up to this one.
        Copied(Epoch, WriteCount) as reply,
        /// I have restarted. Do you have more writes?
        Hello(Hello),
        /// May I continue alone? Or: the other server is back.
        Ask(Epoch, Option<Change>),
        /// These servers may continue.
        Config(Config) as reply,
        /// Cut the power of the other server.
        SwitchOff(OrderNumber, Target),
        /// It is off.
        Off(OrderNumber, Target) as reply,
    }
}

/// The history of the active server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Copy {
    epoch: u32,
    /// True if the active server finishes writes alone.
    alone: bool,
    log: Log,
    finished: u64,
    /// The number of the sender's start.
    start: u32,
    /// The latest start of the receiver that it knows of.
    seen: u32,
}

/// The state of a server after a restart.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct Hello {
    epoch: u32,
    /// The length of its history.
    count: u64,
    /// The number of this start.
    start: u32,
    /// The latest start of the other server that it knows of.
    seen: u32,
}

interleave_sim::timers! {
    enum Timer {
        /// The active server makes its next write.
        Write = "write",
        /// Messages that may have been lost are sent again.
        Beat = "beat",
        /// The other server has been silent for too long.
        Silence = "silence",
    }
}

impl Protocol for SplitBrain {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const TOPICS: &'static [&'static str] =
        &["writes", "mode", "vote", "unfinished", "stored", "belief"];
    const ALARMS: &'static [&'static str] = &[info::Note::Silent.id()];
    const NEEDS: &'static [Need] =
        &[Need::one_of(Flaw::OrderNotAwaited.id(), Param::ARBITER.name, &["witness", "stonith"])];
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = History;

    fn new(params: &Params) -> SplitBrain {
        SplitBrain {
            arbiter: Param::ARBITER.get(params),
            write_us: Param::WRITE.get(params),
            beat_us: Param::BEAT.get(params),
            silence_us: Param::SILENCE.get(params),
            no_arbiter: Flaw::NoArbiter.is_on(params),
            order_not_awaited: Flaw::OrderNotAwaited.is_on(params)
                && Param::ARBITER.get(params) != Arbiter::Quorum,
            restart_trusted: Flaw::RestartTrusted.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        match me {
            ARBITER => State::Arbiter(Config::default()),
            _ => State::Server(Server::new(me)),
        }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if let State::Server(server) = state {
            self.start(server, cx);
        }
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        match old {
            State::Server(server) => State::Server(self.crashed(server)),
            State::Arbiter(config) => State::Arbiter(*config),
        }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match (state, msg) {
            (State::Arbiter(config), Msg::Ask(epoch, change)) => {
                self.on_ask(config, from, epoch, change, cx);
            }
            (State::Arbiter(_), Msg::SwitchOff(order, _)) => self.on_switch_off(from, order, cx),
            (State::Server(server), Msg::Copy(copy)) => self.on_copy(server, copy, cx),
            (State::Server(server), Msg::Copied(epoch, count)) => {
                self.on_copied(server, epoch, count, cx);
            }
            (State::Server(server), Msg::Hello(hello)) => self.on_hello(server, hello, cx),
            (State::Server(server), Msg::Config(config)) => self.on_config(server, config, cx),
            (State::Server(server), Msg::Off(order, _)) => self.on_off(server, order, cx),
            _ => {}
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        let State::Server(server) = state else { return };
        match Timer::from(timer) {
            Timer::Write => self.write(server, cx),
            Timer::Beat => self.beat(server, cx),
            Timer::Silence => self.on_silence(server, cx),
        }
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        size_with(usize::from(matches!(msg, Msg::Copy(_))))
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(self, state, names)
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        view::message(msg, names)
    }

    fn node_name(&self, node: NodeId, _names: NodeNames) -> Option<String> {
        card::name(self, node)
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(self, node, servers)
    }

    fn remark(&self, servers: &Servers<'_, Self>) -> Option<Remark> {
        card::remark(servers)
    }

    /// A routine question to the witness.
    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg, Msg::Ask(_, None))
    }

    fn message_words(&self, msg: &Msg, names: NodeNames) -> String {
        card::words(msg, names)
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(servers)
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let pause = Param::BEAT.get(params).min(Param::WRITE.get(params));
        let needed = ("the shorter of `beat` and `write` plus a round trip", pause + round_trip);
        let consequence = "the servers take each other for crashed";
        unless_longer((Param::SILENCE.name, Param::SILENCE.get(params)), needed, consequence)
            .into_iter()
            .collect()
    }

    fn recovery_time(params: &Params) -> Time {
        10 * Param::SILENCE.get(params).max(Param::BEAT.get(params)).max(4 * PROMPT)
    }

    /// One server must write, and the other must copy it.
    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let has_role = |state: &State, roles: &[Role]| match state {
            State::Server(server) => roles.contains(&server.role),
            State::Arbiter(_) => false,
        };
        let apart = |state: &State| has_role(state, &[Role::Alone, Role::Outdated]);
        let active = servers.states.iter().filter(|state| has_role(state, &[Role::Active])).count();
        let not_one = || (active != 1).then(|| format!("{active} servers are active"));
        servers.leftover("no partner in step", apart).or_else(not_one)
    }

    fn observe(
        &self,
        history: &mut History,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        history.observe(servers, node, verdicts);
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["standby"]
    }
}
