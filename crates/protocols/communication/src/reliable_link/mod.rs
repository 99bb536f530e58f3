//! # A reliable link on an unreliable network
//!
//! ## Problem
//! The network loses, duplicates and reorders packets. The receiving program should get each
//! message once, and in the order in which it was sent.
//!
//! ## Idea
//! The sender numbers its messages and keeps each until it is acknowledged. At most `window` of them
//! are unacknowledged at a time. After a timeout, which follows the measured round trips, it sends
//! the oldest again. The receiver delivers by number, keeps what comes early, and answers with the
//! number that it needs next. The answer also names the message that caused it, so the sender can
//! measure round trips while there is a gap. With `acks=off` none of this happens, as in UDP.
//!
//! ## Messages
//! `Data(number)`, `Ack(next, echo)`, and `Reset` from a receiver that has lost the connection in a crash.
//!
//! ## Guarantees
//! With `acks=on` and under any faults: no message is delivered twice (`delivered_once`) or after a
//! later one (`in_order`), and an acknowledged message was delivered (`acknowledged_delivered`).
//! A crash ends the connection. The sender then cannot know which unacknowledged messages arrived.
//!
//! ## How to break it
//! `duplicates_delivered`, `early_delivered` and `ack_highest`.
//!
//! ## What is left out
//! Data flows one way, and numbers count messages, not bytes. They never wrap around. There is no
//! congestion control, receive window, fast retransmit or selective repair, and the sender
//! never gives up. Two numbers on stable storage replace the handshake: the sender names a connection
//! by its first message, and the receiver accepts each name only once.
//!
//! ## Reference
//! TCP, RFC 9293, §3.4 and §3.10.7; the timer is that of RFC 6298; partial acknowledgements follow
//! RFC 6582.

mod info;
mod receiver;
mod sender;
mod timeout;
mod view;

use super::display::undelivered;
use info::{Flaw, Note, Param, Property};
use interleave_blocks::deliveries::Delivery;
use interleave_blocks::warnings::unless_passing;
use interleave_blocks::warnings::{ROUND_TRIP, unless_longer};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Board, Card, MessageView, NodeView, Panel, Tone};
use interleave_sim::Demand;
use interleave_sim::Need;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::Arrival;
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;
use receiver::Receiver;
use sender::Sender;
use timeout::{Estimator, TIMEOUT_MAX};

const SENDER: NodeId = NodeId(0);
const RECEIVER: NodeId = NodeId(1);

/// The parameters.
#[derive(Clone, Debug)]
pub struct ReliableLink {
    acks: bool,
    window: u64,
    adaptive: bool,
    timeout_us: Time,
    floor_us: Time,
    duplicates_delivered: bool,
    early_delivered: bool,
    ack_highest: bool,
}

/// One node. It uses the part of its role.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    sender: Sender,
    receiver: Receiver,
}

interleave_sim::messages! {
    /// The packets of the link.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// A message with its sequence number.
        Data {
            /// The connection that it belongs to: the number of its first message.
            connection: u64,
            /// The sequence number.
            number: u64,
        },
        /// All messages of the connection before this number have arrived.
        Ack {
            /// The number that the receiver needs next.
            next: u64,
            /// The message that has just arrived, which may be behind a gap.
            echo: u64,
        } as reply,
        /// The receiver has lost the connection in a crash.
        Reset {
            /// The connection that has ended.
            connection: u64,
        } as reply,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// The oldest unacknowledged message is sent again.
        Retransmit = "retransmit",
    }
}

impl Protocol for ReliableLink {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = info::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] =
        &["sent", "buffer", "acknowledged", "timeout", "delivered", "gap"];
    const ENTRANCE: Option<NodeId> = Some(SENDER);
    const HAS_TIMEOUTS: bool = false;
    const ALARMS: &'static [&'static str] = &[Note::TimedOut.id(), Note::Duplicate.id()];
    const NEEDS_DISKS: Option<&'static [&'static str]> = Some(&[]);
    const NEEDS: &'static [Need] = &[
        Need::above_one(Flaw::EarlyDelivered.id(), Param::WINDOW.name),
        Need::above_one(Flaw::AckHighest.id(), Param::WINDOW.name),
        Need::on(Flaw::DuplicatesDelivered.id(), Param::ACKS.name),
        Need::on(Flaw::EarlyDelivered.id(), Param::ACKS.name),
        Need::on(Flaw::AckHighest.id(), Param::ACKS.name),
        Need::on(Param::WINDOW.name, Param::ACKS.name),
        Need::on(Param::ADAPTIVE.name, Param::ACKS.name),
        Need::on(Param::TIMEOUT.name, Param::ACKS.name),
        Need::on(Param::FLOOR.name, Param::ACKS.name),
        Need::on(Param::FLOOR.name, Param::ADAPTIVE.name),
    ];
    const IGNORES_KEYS: bool = true;
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = ();

    fn new(params: &Params) -> ReliableLink {
        ReliableLink {
            acks: Param::ACKS.get(params),
            window: Param::WINDOW.get(params),
            adaptive: Param::ADAPTIVE.get(params),
            timeout_us: Param::TIMEOUT.get(params),
            floor_us: Param::FLOOR.get(params),
            duplicates_delivered: Flaw::DuplicatesDelivered.is_on(params),
            early_delivered: Flaw::EarlyDelivered.is_on(params),
            ack_highest: Flaw::AckHighest.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        let sender = Sender::new(Estimator::new(self.timeout_us, self.floor_us));
        State { me, sender, receiver: Receiver::default() }
    }

    fn on_crash(&self, old: &State, me: NodeId) -> State {
        State { me, sender: old.sender.crashed(), receiver: old.receiver.crashed() }
    }

    /// The counters stand for the handshake, which needs no disk.
    fn on_wipe(&self, old: &State, me: NodeId) -> State {
        self.on_crash(old, me)
    }

    fn on_arrival(&self, state: &mut State, arrival: Arrival, cx: &mut Cx<'_, Self>) {
        state.sender.accept(self, Some(arrival.number), cx);
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        if state.me != SENDER {
            return cx.report(Note::WrongNode, || [command.id.into(), SENDER.into()]);
        }
        for _ in 0..command.number(0) {
            state.sender.accept(self, None, cx);
        }
    }

    fn on_message(&self, state: &mut State, _from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Data { connection, number } => {
                state.receiver.on_data(self, connection, number, cx)
            }
            Msg::Ack { next, echo } => state.sender.on_ack(self, next, echo, cx),
            Msg::Reset { connection } => state.sender.on_reset(self, connection, cx),
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Retransmit => state.sender.on_timeout(self, cx),
        }
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(state)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        view::message(msg)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        view::words(msg)
    }

    fn node_name(&self, node: NodeId, _names: NodeNames) -> Option<String> {
        Some(if node == SENDER { "Sender" } else { "Receiver" }.to_string())
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        view::card(self, &servers.states[node.index()])
    }

    fn shortcuts(&self, _state: &State, me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        match me {
            SENDER => {
                vec![Shortcut::new("Send a message", "send 1"), Shortcut::new("Send 6", "send 6")]
            }
            _ => Vec::new(),
        }
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        let (tally, promise) = view::deliveries(self, servers, truth.now());
        let mut remark = tally.remark_with(promise, undelivered(promise.at_least_once));
        if self.acks && tally.lost > 0 && remark.tone != Tone::Violated {
            remark.detail = "a crash ended the connection".to_string();
        }
        board.remark = Some(remark);
    }

    fn true_picture(&self, servers: &Servers<'_, Self>, truth: Truth<'_>) -> Vec<Panel> {
        let (tally, promise) = view::deliveries(self, servers, truth.now());
        vec![
            tally.panel_with(promise, undelivered(promise.at_least_once)),
            view::timeouts(ends(servers).0),
        ]
    }

    fn observe(
        &self,
        _monitor: &mut (),
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let (sender, receiver) = ends(servers);
        let consumed = &receiver.consumed;
        if let Some((number, Delivery::InOrder)) = consumed.last() {
            verdicts.report(Property::Delivered, &[RECEIVER], || format!("message {number}"));
        }
        if consumed.repeated() > 0 {
            let because = || "n2 has delivered a message twice".to_string();
            verdicts.report(Property::DeliveredOnce, &[RECEIVER], because);
        }
        if consumed.reordered() > 0 {
            let because = || "n2 has delivered a message after a later one".to_string();
            verdicts.report(Property::InOrder, &[RECEIVER], because);
        }
        if node == SENDER
            && let Some(number) =
                sender.last_acked.clone().find(|&it| !consumed.seen().contains(it))
        {
            verdicts.report(Property::AcknowledgedDelivered, &[SENDER, RECEIVER], || {
                format!("message {number} counts as acknowledged, but n2 has not delivered it")
            });
        }
    }

    fn focus(params: &mut Params, _rng: &mut Rng) {
        // Without acknowledgements no flaw has an effect.
        if params.flaws.contains(&true) {
            Param::ACKS.set(params, true);
        }
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let link = ReliableLink::new(params);
        let (timeout, consequence) =
            ((Param::TIMEOUT.name, link.timeout_us), "messages are resent in vain");
        let warning = unless_longer(timeout, (ROUND_TRIP, round_trip), consequence);
        warning.filter(|_| link.acks && !link.adaptive).into_iter().collect()
    }

    fn bottleneck(params: &Params, demand: Demand) -> Option<String> {
        let (window, stall) = (Param::WINDOW.get(params), Param::FLOOR.get(params));
        let losses =
            ["", ", and a loss stops it until a timeout"][usize::from(demand.network.loss_ppm > 0)];
        let limit = format!("`window` lets {window} of the messages pass in a round trip{losses}");
        unless_passing(window, (demand.rate, demand.round_trip(window * stall / 2)), &limit)
            .filter(|_| Param::ACKS.get(params))
    }

    /// One timeout leads to a new connection. Then a full buffer may leave one message at a time.
    fn recovery_time(_params: &Params) -> Time {
        2 * TIMEOUT_MAX + 20 * SECOND
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let (sender, receiver) = ends(servers);
        if receiver.connection == sender.connection && !receiver.early.is_empty() {
            return Some(format!("n2 still waits for message {}", receiver.next));
        }
        Some(format!("message {} is not acknowledged", sender.buffer.front()?.number))
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["receiving_end"]
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        for property in
            [Property::DeliveredOnce, Property::InOrder, Property::AcknowledgedDelivered]
        {
            verdicts.waive(
                property,
                (!self.acks).then_some("with `acks=off`, messages are delivered as they arrive"),
            );
        }
    }
}

fn ends<'a>(servers: &Servers<'a, ReliableLink>) -> (&'a Sender, &'a Receiver) {
    (&servers.states[SENDER.index()].sender, &servers.states[RECEIVER.index()].receiver)
}
