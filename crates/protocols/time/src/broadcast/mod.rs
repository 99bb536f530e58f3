//! # Ordered broadcast: unordered, FIFO, causal, total
//!
//! ## Problem
//! A process broadcasts messages to a group. All members must receive them, in an order that makes
//! sense: a question before its answer, or even the same order at every member.
//!
//! ## Idea
//! A received message is not delivered before its turn. The parameter `order` defines the turn:
//!
//! - `none`: at once.
//! - `fifo`: after all earlier messages of the same sender.
//! - `causal`: after all messages that its sender had sent *or delivered* before. A message carries
//!   its sender's vector time, and waits until the receiver has delivered every message that this
//!   counts (CBCAST).
//! - `total`: causal, and in the same order everywhere. One process, the token holder, delivers in
//!   causal order and announces its order to the others with a causal broadcast (ABCAST). Of the
//!   algorithms for total order, this is the one that builds on causal broadcast: it uses the same
//!   vectors and one more message.
//!
//! ## Messages
//! `Broadcast`, with vector time; `SetOrder` from the token holder. `Receipt` belongs to the channels.
//!
//! ## Guarantees
//! `integrity` always holds, and so do the properties of the chosen `order`: `fifo_order`,
//! `causal_order`, `total_order`. With weaker orders, runs show the violations `causality_missed`
//! and `orders_differ`.
//!
//! ## How to break it
//! `causes_not_awaited` compares only the sender's own entry of the vector. `order_not_awaited`
//! lets a process deliver its own messages at once in total order. `repeated_delivered` delivers
//! duplicate messages.
//!
//! ## What is left out
//! Groups and their views: in the paper, processes flush messages and agree on the remaining
//! members when one of them fails. Here the group is fixed. State is on stable storage, so a
//! crashed process is only silent until it restarts, and messages are numbered and resent until
//! they have arrived (`protocols::blocks::channel`). The token always stays at n1, so total order
//! cannot progress without n1.
//!
//! ## Reference
//! Birman, Schiper and Stephenson, *Lightweight Causal and Atomic Group Multicast*, 1991: CBCAST
//! and ABCAST for one group. The properties are those of Hadzilacos and Toueg, *A Modular Approach
//! to Fault-Tolerant Broadcasts and Related Problems*, 1994.

mod card;
mod info;
mod properties;
mod rules;
mod view;

use std::collections::VecDeque;
use std::rc::Rc;

use info::{Clock, Flaw, Note, Param};
pub use properties::Record;

use interleave_blocks::channel::{Channels, Packet};
use interleave_blocks::clocks::vector::Vector;
use interleave_blocks::holdback::HoldBack;
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Card, MessageView, NodeView, Panel};
use interleave_sim::Need;
use interleave_sim::chunks::Chunks;
use interleave_sim::command::Command;
use interleave_sim::command::FreshCommand;
use interleave_sim::declare::Unhashed;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::recovery::PROMPT;
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

/// After a recovery, a message is delivered within this time, with its causes and its position.
const DELIVERY_US: Time = 10 * PROMPT;

/// The process that announces the total order.
const TOKEN_HOLDER: NodeId = NodeId(0);

/// The messages that must be delivered before a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Order {
    /// None.
    None,
    /// All earlier messages of its sender.
    Fifo,
    /// All messages that its sender had sent or delivered before.
    Causal,
    /// The same, and all earlier messages of the total order.
    Total,
}

/// The parameters.
#[derive(Clone, Debug)]
pub struct Broadcast {
    processes: u32,
    order: Order,
    every: Option<(Time, Time)>,
    again_us: Time,
    causes_not_awaited: bool,
    order_not_awaited: bool,
    repeated_delivered: bool,
}

/// The name of a message: the `number`th that its sender broadcast.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub struct Name {
    sender: NodeId,
    number: u64,
}

/// A broadcast.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Envelope {
    /// VT(m): how many broadcasts of each process the sender had sent or delivered, including this one.
    vector: Vector,
    what: Payload,
}

/// The contents of a broadcast.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Payload {
    /// A message to deliver.
    Word(Name, Rc<str>),
    /// Gives this message the next position of the total order.
    SetOrder(Name),
}

/// The state of one process.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    /// How many messages it has broadcast.
    said: u64,
    /// VT(p): how many broadcasts of each process have had their turn here.
    vector: Vector,
    /// Broadcasts that have arrived before their turn.
    waiting: HoldBack<Envelope>,
    /// Messages whose position in the total order is not known yet.
    unordered: VecDeque<(Name, Rc<str>)>,
    channels: Channels<Envelope>,
    log: Log,
}

/// The broadcasts and deliveries of a process, for pictures and properties. No handler reads them,
/// so they are not part of the state's hash.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Log {
    done: Unhashed<Chunks<Done>>,
    delivered: Unhashed<Chunks<(Name, Rc<str>)>>,
    /// The last message that had to wait for its turn.
    held: Unhashed<Option<Rc<str>>>,
}

/// A broadcast or a delivery.
#[derive(Clone, Copy, Debug)]
enum Done {
    Broadcast(Name),
    Deliver(Name),
}

/// The messages between processes.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum Msg {
    /// A broadcast.
    Envelope(Packet<Envelope>),
    /// Acknowledges every packet up to that number.
    Receipt(u64),
}

interleave_sim::messages! {
    /// The kinds of message, as users know them.
    enum Kind {
        /// A message to all processes, with the vector time of its sender.
        Broadcast,
        /// The token holder says which message is the next in the total order.
        SetOrder,
        /// All messages up to this number have arrived.
        Receipt as reply,
    }
}

impl Kind {
    fn of(msg: &Msg) -> Kind {
        match msg {
            Msg::Envelope(packet) => match packet.body.what {
                Payload::Word(..) => Kind::Broadcast,
                Payload::SetOrder(_) => Kind::SetOrder,
            },
            Msg::Receipt(_) => Kind::Receipt,
        }
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The process broadcasts something by itself.
        Say = "say",
        /// Messages without an acknowledgement are sent again.
        Again = "again",
    }
}

impl Protocol for Broadcast {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] = &["delivered", "held_back", "held"];
    const ALARMS: &'static [&'static str] = &[Note::CopyDropped.id()];
    const FRESH_COMMAND: Option<FreshCommand> =
        Some(FreshCommand::new(NodeId(0), &["broadcast", "hello"], &[Note::Delivered.id()]));
    const SENT_ONCE: &'static [&'static str] = &["Broadcast", "SetOrder"];
    const NEEDS: &'static [Need] = &[
        Need::one_of(Flaw::CausesNotAwaited.id(), Param::ORDER.name, &["causal", "total"]),
        Need::one_of(Flaw::OrderNotAwaited.id(), Param::ORDER.name, &["total"]),
        Need::one_of(Flaw::RepeatedDelivered.id(), Param::ORDER.name, &["none"]),
        Need::on(Param::EVERY.name, Param::SPONTANEOUS.name),
    ];
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = Record;

    fn new(params: &Params) -> Broadcast {
        let every = Param::EVERY.get(params);
        Broadcast {
            processes: params.servers,
            order: Param::ORDER.get(params),
            every: Param::SPONTANEOUS.get(params).then_some(every),
            again_us: Param::AGAIN.get(params),
            causes_not_awaited: Flaw::CausesNotAwaited.is_on(params),
            order_not_awaited: Flaw::OrderNotAwaited.is_on(params),
            repeated_delivered: Flaw::RepeatedDelivered.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State {
            me,
            said: 0,
            vector: Vector::new(self.processes),
            waiting: HoldBack::new(self.processes),
            unordered: VecDeque::new(),
            channels: Channels::new(self.processes),
            log: Log::default(),
        }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        self.wait_to_say(cx);
        state.channels.keep_sending(Timer::Again, self.again_us, cx);
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        State { channels: old.channels.clone().crashed(), ..old.clone() }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Envelope(packet) => self.on_cast(state, from, packet, cx),
            Msg::Receipt(heard) => state.channels.acknowledged(from, heard),
        }
        state.channels.keep_sending(Timer::Again, self.again_us, cx);
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Say => {
                self.broadcast(state, state.next_word().into(), cx);
                self.wait_to_say(cx);
            }
            Timer::Again => {
                for (to, packet) in state.channels.again(|to| cx.is_congested(to)) {
                    cx.send(to, Msg::Envelope(packet));
                }
            }
        }
        state.channels.keep_sending(Timer::Again, self.again_us, cx);
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        self.broadcast(state, command.word(0).clone(), cx);
        state.channels.keep_sending(Timer::Again, self.again_us, cx);
    }

    fn kind(msg: &Msg) -> usize {
        Kind::of(msg).kind()
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(self, state, names)
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        view::message(msg, names)
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(self, node, servers)
    }

    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg, Msg::Receipt(_))
    }

    fn message_words(&self, msg: &Msg, names: NodeNames) -> String {
        card::words(self, msg, names)
    }

    fn shortcuts(&self, state: &State, _me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        card::shortcuts(state)
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(self, servers)
    }

    fn recovery_time(params: &Params) -> Time {
        SECOND + 8 * Param::AGAIN.get(params)
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        if let Some((shortest, _)) = self.every {
            // The latest messages are always on their way.
            let said: u64 = servers.states.iter().map(|state| state.said).sum();
            let recent = u64::from(self.processes) * (1 + DELIVERY_US / shortest);
            let lags = |state: &State| state.log.delivered.len() + recent < said;
            return servers.leftover("old messages to deliver", lags);
        }
        let waits = |state: &State| !state.waiting.is_empty() || !state.unordered.is_empty();
        let undelivered = servers.leftover("a message that it does not deliver", waits);
        undelivered
            .or_else(|| servers.difference("messages delivered", |state| state.log.delivered.len()))
    }

    fn observe(
        &self,
        record: &mut Record,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        record.observe(self.order, servers, node, verdicts);
    }

    fn position(&self, node: NodeId, servers: &Servers<'_, Self>) -> Option<u64> {
        Some(servers.states[node.index()].log.delivered.len())
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        verdicts.waive(
            info::Property::FifoOrder,
            (self.order == Order::None)
                .then_some("with `order=none`, a message is delivered when it arrives"),
        );
        verdicts.waive(
            info::Property::CausalOrder,
            (self.order < Order::Causal)
                .then_some("only `order=causal` and `order=total` wait for causes"),
        );
        verdicts.waive(
            info::Property::TotalOrder,
            (self.order != Order::Total).then_some("only `order=total` agrees on one order"),
        );
    }
}

impl Broadcast {
    fn wait_to_say(&self, cx: &mut Cx<'_, Self>) {
        if let Some((lo, hi)) = self.every {
            cx.set_timer(Timer::Say, lo, hi);
        }
    }

    /// Broadcasts a message. The process itself receives it at once.
    fn broadcast(&self, state: &mut State, word: Rc<str>, cx: &mut Cx<'_, Self>) {
        state.said += 1;
        let name = Name { sender: state.me, number: state.said };
        state.log.done.push(Done::Broadcast(name));
        self.envelope(state, Payload::Word(name, word.clone()), cx);
        self.take_turn(state, name, word, cx);
    }

    /// CBCAST, sending: increments the process's own entry, and sends the vector with the message.
    fn envelope(&self, state: &mut State, what: Payload, cx: &mut Cx<'_, Self>) {
        state.vector.tick(state.me);
        cx.timestamp(Clock::Vector, &state.vector.0);
        let envelope = Envelope { vector: state.vector.clone(), what };
        for to in cx.others() {
            let packet = state.channels.send(to, envelope.clone());
            cx.send(to, Msg::Envelope(packet));
        }
    }

    fn on_cast(
        &self,
        state: &mut State,
        from: NodeId,
        packet: Packet<Envelope>,
        cx: &mut Cx<'_, Self>,
    ) {
        let again = self.repeated_delivered.then(|| packet.body.clone());
        let arrival = state.channels.receive(from, packet, false);
        cx.send(from, Msg::Receipt(state.channels.heard(from)));
        // In the other orders, its vector would show that it is a duplicate.
        let again = again.filter(|_| arrival.repeated && self.order == Order::None);
        if arrival.repeated && again.is_none() {
            cx.report(Note::CopyDropped, || [from.into()]);
        }
        for envelope in arrival.bodies.into_iter().chain(again) {
            state.waiting.hold(from, envelope.vector.get(from), envelope);
        }
        while let Some((from, envelope)) = state
            .waiting
            .release(|from, envelope| self.has_its_turn(&state.vector, from, &envelope.vector))
        {
            self.on_turn(state, from, envelope, cx);
        }
        let early = state.waiting.firsts().find_map(|(_, envelope)| match &envelope.what {
            Payload::Word(_, word) => Some(word.clone()),
            Payload::SetOrder(_) => None,
        });
        if early.is_some() {
            *state.log.held = early;
        }
        state.report_waiting(from, cx);
    }

    /// CBCAST, waiting: true if it is the sender's next broadcast, and this process has delivered
    /// everything that the sender had delivered before it.
    fn has_its_turn(&self, own: &Vector, from: NodeId, envelope: &Vector) -> bool {
        let next = envelope.get(from) == own.get(from) + 1;
        let missing = (0..self.processes).map(NodeId).filter(|&process| process != from);
        let mut missing = missing.filter(|&process| envelope.get(process) > own.get(process));
        match self.order {
            Order::None => true,
            Order::Fifo => next,
            Order::Causal | Order::Total => {
                next && (self.causes_not_awaited || missing.next().is_none())
            }
        }
    }

    /// CBCAST, delivery: counts the broadcast in the vector.
    fn on_turn(&self, state: &mut State, from: NodeId, envelope: Envelope, cx: &mut Cx<'_, Self>) {
        state.vector.raise(from, envelope.vector.get(from));
        match envelope.what {
            Payload::Word(name, word) => self.take_turn(state, name, word, cx),
            Payload::SetOrder(name) => {
                // Causal order guarantees that the message has arrived before this.
                let at = state.unordered.iter().position(|(other, _)| *other == name);
                if let Some((name, word)) = at.and_then(|at| state.unordered.remove(at)) {
                    state.deliver(name, word, cx);
                }
            }
        }
    }

    /// Delivers a message whose turn has come, unless it needs a position in the total order. The
    /// token holder assigns the next one.
    fn take_turn(&self, state: &mut State, name: Name, word: Rc<str>, cx: &mut Cx<'_, Self>) {
        if self.order == Order::Total {
            if state.me == TOKEN_HOLDER {
                self.envelope(state, Payload::SetOrder(name), cx);
            } else if !(self.order_not_awaited && name.sender == state.me) {
                cx.report(Note::PlaceAwaited, || [word.clone().into()]);
                return state.unordered.push_back((name, word));
            }
        }
        state.deliver(name, word, cx);
    }
}

impl State {
    /// A word that no process has said by itself: n1 says a1, a2, …; n2 says b1.
    fn next_word(&self) -> String {
        format!("{}{}", char::from(b'a' + self.me.0 as u8), self.said + 1)
    }

    /// Reports why the messages of a sender wait, if any do.
    fn report_waiting(&self, from: NodeId, cx: &mut Cx<'_, Broadcast>) {
        let Some((_, first)) = self.waiting.firsts().find(|(sender, _)| *sender == from) else {
            return;
        };
        let names = cx.names();
        cx.report(Note::Waits, || [first.lacks(&self.vector, from, names).into()]);
        let is_next = first.vector.get(from) == self.vector.get(from) + 1;
        let reason = if is_next { Note::CauseMissing } else { Note::PredecessorMissing };
        cx.report(reason, || [from.into()]);
    }

    fn deliver(&mut self, name: Name, word: Rc<str>, cx: &mut Cx<'_, Broadcast>) {
        cx.report(Note::Delivered, || [word.clone().into()]);
        self.log.done.push(Done::Deliver(name));
        self.log.delivered.push((name, word));
    }
}

impl Envelope {
    /// Says which messages must be delivered first: `b2 waits for 1 of n1`.
    fn lacks(&self, own: &Vector, from: NodeId, names: NodeNames) -> String {
        let mut lacks = Vec::new();
        for process in names.servers() {
            let before = self.vector.get(process) - u64::from(process == from);
            let missing = before.saturating_sub(own.get(process));
            if missing > 0 {
                lacks.push(format!("{missing} of {}", names.name(process)));
            }
        }
        format!("{} waits for {}", self.what.show(names), lacks.join(" and "))
    }
}

impl Payload {
    fn show(&self, names: NodeNames) -> String {
        match self {
            Payload::Word(_, word) => word.to_string(),
            Payload::SetOrder(name) => {
                format!("the place of {}'s message {}", names.name(name.sender), name.number)
            }
        }
    }
}
