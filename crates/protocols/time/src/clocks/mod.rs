//! # Logical clocks: Lamport, vector and hybrid clocks on one execution
//!
//! ## Problem
//! Without a common clock, which of two events happened first? For some pairs of events this can be
//! known, for others it cannot.
//!
//! ## Idea
//! Event *a* **happened before** *b*, a → b, if both are at one process and *a* came first, or if
//! *a* sent the message that *b* received, or if there is a chain of such steps. Events that this
//! relation does not order are concurrent. Three clocks run here side by side on the same events:
//!
//! - **Lamport's clock** is one number: a → b implies C⟨a⟩ < C⟨b⟩. The converse is false.
//! - **Vector clocks** are a number for each process: a → b if and only if V(a) < V(b).
//! - **Hybrid clocks** are a physical time and a counter: a → b implies (l, c)(a) < (l, c)(b), and
//!   `l` stays as near to true time as the physical clocks are.
//!
//! Send, receive and local events advance all clocks. The rules of each clock are in
//! `protocols::blocks::clocks`. This module calls them: processes act at random (`spontaneous`) or
//! on commands (`n1 step`, `n1 send n2`).
//!
//! An exercise can name the events and give start values (`given.rs`). Its Lamport clocks may advance
//! by more than 1 with each event, or at a rate with time. `questions.rs` answers what it asks.
//!
//! ## Messages
//! `Message` carries the three timestamps of its sending.
//!
//! ## Guarantees
//! The clock conditions: `clock_condition`, `vector_condition`, `hybrid_condition`; and that hybrid
//! time is physical time or slightly ahead of it: `hybrid_physical`, `hybrid_bounded`.
//! `converse_false` shows that the converse of the clock condition is false.
//!
//! ## How to break it
//! `receive_without_max` omits half of Lamport's IR2 (b), `timestamp_not_carried` omits IR2 (a).
//! `physical_part_only` compares only physical times. `clock_forgotten` loses the clocks in a
//! crash. `physical_time_ignored` lets hybrid time fall behind the physical clock, and with
//! `counter_in_time`, the naive algorithm of Kulkarni et al., it runs ahead of every clock.
//!
//! ## What is left out
//! The papers do not consider crashes. Here the clocks are on stable storage, so a crash only loses
//! messages in flight to the process. Messages may be lost or duplicated; each arrival is an event.
//! Lamport's physical clocks (the second half of his paper) and their error bound are left out.
//!
//! ## Reference
//! Lamport, *Time, Clocks, and the Ordering of Events in a Distributed System*, 1978 (C1, C2, IR1,
//! IR2); Mattern, *Virtual Time and Global States of Distributed Systems*, 1989; Kulkarni et al.,
//! *Logical Physical Clocks*, 2014.

mod dashboard;
mod given;
mod info;
mod properties;
mod questions;
mod rules;
mod view;

use std::sync::Arc;

use given::{Given, TICK};
use info::{Clock, Flaw, Note, Param};
pub use properties::History;

use interleave_blocks::clocks::hybrid::Hybrid;
use interleave_blocks::clocks::lamport::Lamport;
use interleave_blocks::clocks::vector::Vector;
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Card, MessageView, NodeView, Panel, Remark, Value};
use interleave_sim::Need;
use interleave_sim::command::Command;
use interleave_sim::declare::Unhashed;
use interleave_sim::info::{Info, Knob, Params, StagePart};
use interleave_sim::protocol::{Cx, Dashboard, Protocol, Question, Servers, TimerTag};
use interleave_sim::rules::RuleGroup;
use interleave_sim::session::Setup;
use interleave_sim::verdict::Verdicts;

#[doc(hidden)]
pub use {
    given::{LETTERS_MAX, NAMES_MAX},
    questions::EVENTS_MAX,
};

/// How many events a process keeps for display.
const SHOWN_MAX: usize = 48;

/// The parameters.
#[derive(Clone, Debug)]
pub struct Clocks {
    processes: u32,
    given: Arc<[Given]>,
    every: Option<(Time, Time)>,
    receive_without_max: bool,
    timestamp_not_carried: bool,
    physical_part_only: bool,
    clock_forgotten: bool,
    physical_time_ignored: bool,
    counter_in_time: bool,
}

/// The three clocks of a process, or the three timestamps of an event.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Stamps {
    lamport: Lamport,
    vector: Vector,
    hybrid: Hybrid,
}

/// The state of one process.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    clocks: Stamps,
    /// The tick of the last event, for a clock with a rate. Like all physical time, it is not hashed.
    tick: Unhashed<u64>,
    journal: Journal,
}

/// The last events, for pictures and properties. No handler reads them, so they are not part of the
/// state's hash.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Journal {
    count: Unhashed<u64>,
    last: Unhashed<Vec<StampedEvent>>,
}

/// An event with its timestamps.
#[derive(Clone, Debug)]
struct StampedEvent {
    /// Counted from 1 at its process.
    number: u64,
    what: EventKind,
    stamps: Stamps,
    /// The physical clock at that time.
    physical: Time,
}

/// Kinds of events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum EventKind {
    Local,
    /// To one process, or to all others.
    Send(Option<NodeId>),
    /// The sender, and the number of its event that sent the message.
    Receive(NodeId, u64),
}

/// The messages between processes.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Message {
    /// The timestamps of its sending.
    stamps: Stamps,
    /// The number of the sender's event, for pictures and properties.
    event: u64,
}

interleave_sim::messages! {
    enum Kind {
        /// A message with the timestamps of its sender.
        Message,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The process does something by itself.
        Act = "act",
    }
}

impl Protocol for Clocks {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const QUESTIONS: &'static [Question<Self>] = questions::QUESTIONS;
    const TOPICS: &'static [&'static str] = &["lamport", "vector", "hybrid"];
    const PICTURES: &'static [StagePart] = &[StagePart::Picture(view::TOTAL_ORDER)];
    const NEEDS: &'static [Need] = &[Need::on(Param::EVERY.name, Param::SPONTANEOUS.name)];
    type State = State;
    type Msg = Message;
    type Service = Nothing;
    type Monitor = History;

    fn new(params: &Params) -> Clocks {
        let every = Param::EVERY.get(params);
        Clocks {
            processes: params.servers,
            given: vec![Given::default(); params.servers as usize].into(),
            every: Param::SPONTANEOUS.get(params).then_some(every),
            receive_without_max: Flaw::ReceiveWithoutMax.is_on(params),
            timestamp_not_carried: Flaw::TimestampNotCarried.is_on(params),
            physical_part_only: Flaw::PhysicalPartOnly.is_on(params),
            clock_forgotten: Flaw::ClockForgotten.is_on(params),
            physical_time_ignored: Flaw::PhysicalTimeIgnored.is_on(params),
            counter_in_time: Flaw::CounterInTime.is_on(params),
        }
    }

    fn of_setup(setup: &Setup) -> Clocks {
        Clocks { given: Given::all(setup).into(), ..Clocks::new(&setup.params) }
    }

    fn init(&self, me: NodeId) -> State {
        let clocks = Stamps { vector: Vector::new(self.processes), ..Stamps::default() };
        State { me, clocks, tick: Unhashed(0), journal: Journal::default() }
    }

    fn given(&self, state: &mut State, words: &[&str]) -> Result<(), String> {
        given::check(&self.given, state.me, words)?;
        let given = &self.given[state.me.index()];
        state.clocks.lamport = Lamport(given.lamport);
        state.clocks.vector.merge(&given.vector());
        Ok(())
    }

    fn on_start(&self, _state: &mut State, cx: &mut Cx<'_, Self>) {
        self.wait(cx);
    }

    fn on_crash(&self, old: &State, me: NodeId) -> State {
        let State { clocks, .. } = self.init(me);
        let clocks = if self.clock_forgotten { clocks } else { old.clocks.clone() };
        State { clocks, ..old.clone() }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Message, cx: &mut Cx<'_, Self>) {
        self.pass_time(state, cx);
        let (clocks, sent) = (&mut state.clocks, msg.stamps.lamport);
        if sent > clocks.lamport {
            cx.report(Note::SetForward, || [clocks.lamport.0.into(), sent.0.into()]);
            if !self.receive_without_max {
                clocks.lamport = sent;
            }
        }
        clocks.lamport.0 += self.increment(state.me);
        clocks.vector.merge(&msg.stamps.vector);
        clocks.vector.tick(state.me);
        let physical = if self.physical_time_ignored { 0 } else { cx.clock() };
        clocks.hybrid.receive(msg.stamps.hybrid, physical);
        self.happened(state, EventKind::Receive(from, msg.event), cx);
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Act => self.act(state, cx),
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        match command.id {
            "send" => self.send(state, Some(command.node(0)), cx),
            "send_all" => self.send(state, None, cx),
            _ => self.step(state, EventKind::Local, cx),
        }
    }

    fn kind(_msg: &Message) -> usize {
        Kind::Message.kind()
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(state, names)
    }

    fn message_view(&self, msg: &Message, names: NodeNames) -> MessageView {
        view::message(msg, names)
    }

    fn message_words(&self, msg: &Message, _names: NodeNames) -> String {
        match msg.stamps.lamport.0 {
            0 => "no timestamp".to_string(),
            time => format!("sent at time {time}"),
        }
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        view::card(&servers.states[node.index()])
    }

    fn remark(&self, servers: &Servers<'_, Self>) -> Option<Remark> {
        // In a busy run it would flicker, and with these flaws the vectors do not tell the truth.
        let is_quiet = self.every.is_none();
        let is_sound = !self.timestamp_not_carried && !self.clock_forgotten;
        if is_quiet && is_sound { view::remark(servers) } else { None }
    }

    fn shortcuts(&self, _state: &State, me: NodeId, names: NodeNames) -> Vec<Shortcut> {
        let others = names.servers().filter(|&other| other != me).map(|other| names.name(other));
        let sends = others.map(|to| Shortcut::new(&format!("Send to {to}"), &format!("send {to}")));
        let mut list = vec![Shortcut::new("Work alone", "step")];
        list.extend(sends);
        list.push(Shortcut::new("Send to all", "send_all"));
        list
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(&self.given, servers)
    }

    fn observe(
        &self,
        history: &mut History,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        history.observe(&self.given, servers, node, verdicts);
    }
}

impl Clocks {
    fn wait(&self, cx: &mut Cx<'_, Self>) {
        if let Some((lo, hi)) = self.every {
            cx.set_timer(Timer::Act, lo, hi);
        }
    }

    fn increment(&self, process: NodeId) -> u64 {
        self.given[process.index()].increment.unwrap_or(1)
    }

    /// Advances a Lamport clock with a rate to just below its present reading. The event adds the last 1.
    fn pass_time(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let Some(rate) = self.given[state.me.index()].rate else { return };
        let ticks = (cx.clock() / TICK).saturating_sub(*state.tick);
        *state.tick += ticks;
        state.clocks.lamport.0 += (rate * ticks).saturating_sub(1);
    }

    /// Has a random event. One in three is local.
    fn act(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let others: Vec<NodeId> = cx.others().collect();
        match cx.choose(3) {
            0 => self.step(state, EventKind::Local, cx),
            _ => {
                let to = others[cx.choose(others.len() as u32) as usize];
                self.send(state, Some(to), cx);
            }
        }
        self.wait(cx);
    }

    /// An event that receives nothing: IR1, and the corresponding rules of the other clocks.
    fn step(&self, state: &mut State, what: EventKind, cx: &mut Cx<'_, Self>) {
        self.pass_time(state, cx);
        state.clocks.lamport.0 += self.increment(state.me);
        state.clocks.vector.tick(state.me);
        state.clocks.hybrid.tick(cx.clock());
        self.happened(state, what, cx);
    }

    /// Sends a message to one process or to all others, as one event. IR2 (a): the message carries
    /// the timestamp.
    fn send(&self, state: &mut State, to: Option<NodeId>, cx: &mut Cx<'_, Self>) {
        self.step(state, EventKind::Send(to), cx);
        let stamps = match self.timestamp_not_carried {
            true => Stamps::default(),
            false => state.clocks.clone(),
        };
        let message = Message { stamps, event: *state.journal.count };
        match to {
            Some(to) => cx.send(to, message),
            None => cx.broadcast(&message),
        }
    }

    /// Records an event with the present values of the clocks as its timestamps.
    fn happened(&self, state: &mut State, what: EventKind, cx: &mut Cx<'_, Self>) {
        if self.counter_in_time {
            state.clocks.hybrid.l += std::mem::take(&mut state.clocks.hybrid.c);
        }
        if self.physical_part_only {
            state.clocks.hybrid.c = 0;
        }
        let Stamps { lamport, vector, hybrid } = &state.clocks;
        cx.timestamp(Clock::Lamport, &[lamport.0]);
        cx.timestamp(Clock::Vector, &vector.0);
        cx.timestamp(Clock::Hybrid, &[hybrid.l, hybrid.c]);
        let physical = cx.clock();
        if hybrid.l > physical {
            cx.report(Note::PhysicalBehind, || {
                [Value::Duration(hybrid.l - physical), hybrid.show().into()]
            });
        }
        let journal = &mut state.journal;
        *journal.count += 1;
        if self.given[state.me.index()].is_cut_after(*journal.count) {
            cx.cut(1);
        }
        if journal.last.len() == SHOWN_MAX {
            journal.last.remove(0);
        }
        let stamps = state.clocks.clone();
        journal.last.push(StampedEvent { number: *journal.count, what, stamps, physical });
    }
}

impl EventKind {
    /// `→ n2` for a send to n2, `← n1` for a receive from n1.
    fn sign(self, names: NodeNames) -> String {
        match self {
            EventKind::Local => "local".to_string(),
            EventKind::Send(Some(to)) => format!("→ {}", names.name(to)),
            EventKind::Send(None) => "→ all".to_string(),
            EventKind::Receive(from, _) => format!("← {}", names.name(from)),
        }
    }

    /// `send to n2`, `receive from n1`.
    fn show(self, names: NodeNames) -> String {
        match self {
            EventKind::Local => "local".to_string(),
            EventKind::Send(Some(to)) => format!("send to {}", names.name(to)),
            EventKind::Send(None) => "send to all".to_string(),
            EventKind::Receive(from, _) => format!("receive from {}", names.name(from)),
        }
    }
}
