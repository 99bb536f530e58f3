//! # Publish–subscribe, after MQTT
//!
//! ## Problem
//! Several programs want the same news. The publisher should not have to know them, or wait for one
//! that is slow or absent.
//!
//! ## Idea
//! The publisher sends each message with a topic to a broker. The broker copies it into the queue of
//! each subscriber whose filters match the topic. Each of the two hops has a quality of service.
//! Level 0 sends once. Level 1 keeps the message until an acknowledgement. Level 2 adds a second
//! exchange, so that the receiver can recognize a repetition and later forget it. The second hop
//! uses the lower of the publisher's and the subscriber's level.
//!
//! Each client has a connection to the broker, and opens a new one when that ends. Only then is an
//! unacknowledged packet sent again, so a slow receiver gets no copies. A client that has sent
//! nothing for `keep_alive` sends a ping, and the broker gives it up after one and a half times as
//! long. A persistent session keeps its queue from one connection to the next, and a clean one
//! loses it.
//!
//! ## Messages
//! `Connect`, `ConnAck`; `Subscribe`, `SubAck`; `Publish`; at level 1 `PubAck`; at level 2 `PubRec`,
//! `PubRel`, `PubComp`; `PingReq`, `PingResp`. `Probe`, `ProbeAck` and `Reset` stand for TCP.
//!
//! ## Guarantees
//! Under any faults: at levels 1 and 2 a message reaches every session that was subscribed when the
//! broker got it, unless that session's queue is full or cleaned (`at_least_once`). If neither hop
//! has level 1, it is delivered at most once (`at_most_once`). First deliveries are in the order of
//! publication (`in_order`). The broker forwards exactly the topics of a confirmed subscription, also
//! after a crash (`subscription_kept`).
//!
//! ## How to break it
//! `id_forgotten`, `publish_after_release`, `sessions_in_memory` and `requeued_at_back`.
//!
//! ## What is left out
//! - TCP repairs most losses. Here the loss of a request or its answer ends the connection, and a probe
//!   finds that out after 200 ms (`connection.rs`). A lost message of level 0 leaves it open.
//! - Packets are put back in order, but one that is overtaken by more than 300 ms may count as lost.
//! - At levels 1 and 2, one message is in flight on each hop.
//! - SUBSCRIBE and UNSUBSCRIBE are one exchange that carries all filters. A clean session loses only
//!   its queue, and only when the next connection begins. The publisher's session is persistent.
//! - There is one publisher, one level for all filters of a subscriber, and no DISCONNECT, retained
//!   message or will. Packet identifiers are never reused.
//!
//! ## Reference
//! MQTT Version 3.1.1, OASIS 2014: §3.1.2.4 (clean session), §3.8.4 (the lower level), §4.3 (quality
//! of service), §4.4 (resending), §4.6 (order), §4.7 (topics). MQTT Version 5.0, OASIS 2019: §3.1.2.10
//! (keep-alive), §3.1.4 and §3.2.2.1.1 (connecting), §4.4 (no other resending).

mod broker;
mod clients;
mod connection;
mod hop;
mod inbox;
mod info;
mod properties;
mod publication;
mod topics;
mod view;

use std::rc::Rc;

use super::display::is_lost_for_good;
use super::display::undelivered;
use broker::Broker;
use clients::{BUFFER_MAX, Client, Publisher, Subscriber};
use info::{Flaw, Note, Param};
use interleave_blocks::warnings::{ROUND_TRIP, unless_longer, unless_passing, unless_roomy};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Arrangement, Board, Card, MessageView, NodeView, Panel, Tone};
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
use properties::Checked;
use publication::{Level, Publication};
use topics::USUAL_TOPICS;

#[doc(hidden)]
pub use clients::FILTERS_MAX;

const PUBLISHER: NodeId = NodeId(0);
const BROKER: NodeId = NodeId(1);
/// The index of the first subscriber. All further nodes are subscribers too.
const FIRST_SUBSCRIBER: usize = 2;

/// The parameters.
#[derive(Clone, Debug)]
pub struct PubSub {
    servers: u32,
    level: Level,
    subscriber_level: Level,
    is_clean: bool,
    queue: u64,
    keep_alive_us: Time,
    id_forgotten: bool,
    publish_after_release: bool,
    sessions_in_memory: bool,
    requeued_at_back: bool,
}

/// One node. It uses the part of its role.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    publisher: Publisher,
    broker: Broker,
    subscriber: Subscriber,
}

/// A packet on a connection.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Msg {
    connection: u64,
    /// Its place among the packets of its sender. A probe and its answer have that of the packet
    /// whose answer is missing.
    serial: u64,
    packet: Packet,
}

/// All that a subscriber asks of the broker.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Subscription {
    /// How often the subscriber has started, and how often it has changed its filters.
    version: (u64, u64),
    filters: Vec<Rc<str>>,
}

interleave_sim::messages! {
    #[derive(Clone, Debug, Hash)]
    pub(super) enum Packet {
        /// Send me the messages whose topics match these filters.
        Subscribe(Subscription),
        /// The subscription is in force.
        SubAck { version: (u64, u64) } as reply,
        /// A message with its topic and level.
        Publish(Publication),
        /// Level 1: the message has arrived.
        PubAck { id: u64 } as reply,
        /// Level 2: the message has arrived, and its identifier is stored.
        PubRec { id: u64 } as reply,
        /// Level 2: the message will not be sent again, so its identifier can be forgotten.
        PubRel { id: u64 },
        /// Level 2: the identifier is forgotten.
        PubComp { id: u64 } as reply,
        /// A client opens a connection.
        Connect {
            /// For the count of dropped messages: the last message that a subscriber has got.
            last_got: Option<u64>,
        },
        /// The connection is open. The broker says whether it still has the client's session.
        ConnAck { has_session: bool } as reply,
        /// A client with nothing to send shows that it is alive.
        PingReq,
        /// The broker is alive too.
        PingResp as reply,
        /// In place of TCP: an answer is missing, so the sender tests the connection.
        Probe,
        /// In place of TCP: the probe has arrived, so all earlier packets have had their answers.
        ProbeAck as reply,
        /// In place of TCP: the broker has closed the connection.
        Reset,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// An answer is missing. The node probes the connection, or ends it if a packet is lost.
        Resend = "resend",
        /// Packets stop waiting for those that they have overtaken.
        Gap = "gap",
        /// A client sends a ping, or a node gives up a silent connection.
        KeepAlive = "keep_alive",
    }
}

impl Protocol for PubSub {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = info::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] = &[
        "published",
        "unconfirmed",
        "queue",
        "sessions",
        "room",
        "dropped",
        "ids",
        "received",
        "got",
        "wants",
    ];
    const ENTRANCE: Option<NodeId> = Some(PUBLISHER);
    const HAS_TIMEOUTS: bool = false;
    const RATES: &'static [u32] = &[0, 1, 2, 5, 10, 20, 50];
    const ALARMS: &'static [&'static str] = &[
        Note::Resent.id(),
        Note::Recognized.id(),
        Note::QueueFull.id(),
        Note::Broken.id(),
        Note::Expired.id(),
        Note::Reconnected.id(),
    ];
    const NEEDS_DISKS: Option<&'static [&'static str]> = Some(&[]);
    const NEEDS: &'static [Need] = &[
        Need::one_of(Flaw::IdForgotten.id(), Param::QOS.name, &["2"]),
        Need::one_of(Flaw::PublishAfterRelease.id(), Param::QOS.name, &["2"]),
        Need::one_of(Flaw::RequeuedAtBack.id(), Param::QOS.name, &["1", "2"]),
        Need::one_of(Flaw::RequeuedAtBack.id(), Param::SUBSCRIBER_QOS.name, &["1", "2"]),
        Need::one_of(Param::SUBSCRIBER_QOS.name, Param::QOS.name, &["1", "2"]),
    ];
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution);
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = Checked;

    fn new(params: &Params) -> PubSub {
        PubSub {
            servers: params.servers,
            level: Level::of(Param::QOS.get(params)),
            subscriber_level: Level::of(Param::SUBSCRIBER_QOS.get(params)),
            is_clean: Param::CLEAN_SESSION.get(params),
            queue: Param::QUEUE.get(params),
            keep_alive_us: Param::KEEP_ALIVE.get(params),
            id_forgotten: Flaw::IdForgotten.is_on(params),
            publish_after_release: Flaw::PublishAfterRelease.is_on(params),
            sessions_in_memory: Flaw::SessionsInMemory.is_on(params),
            requeued_at_back: Flaw::RequeuedAtBack.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        let keep_alive = self.keep_alive_us;
        let broker = Broker::new(if me == BROKER { self.servers } else { 0 }, keep_alive);
        let (publisher, subscriber) = (Publisher::new(keep_alive), Subscriber::new(keep_alive));
        State { me, publisher, broker, subscriber }
    }

    fn given(&self, state: &mut State, words: &[&str]) -> Result<(), String> {
        match words {
            ["topics", filters @ ..] if state.me.index() >= FIRST_SUBSCRIBER => {
                state.subscriber.set_filters(filters)
            }
            ["topics", ..] => Err("only subscribers, from n3 on, have topics".to_string()),
            _ => Err("expected `topics` and filters, such as `topics news home/+`".to_string()),
        }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        match state.me {
            PUBLISHER => state.publisher.connect(self, cx),
            BROKER => state.broker.on_start(cx),
            _ => state.subscriber.on_start(self, cx),
        }
    }

    /// Every node keeps its sessions on stable storage.
    fn on_crash(&self, old: &State, me: NodeId) -> State {
        let mut state = old.clone();
        match me {
            PUBLISHER => state.publisher.hop.connection.forget(),
            BROKER => state.broker.crash(self.sessions_in_memory),
            _ => state.subscriber.hop.connection.forget(),
        }
        state
    }

    fn on_wipe(&self, old: &State, me: NodeId) -> State {
        let mut state = old.clone();
        match me {
            PUBLISHER => state.publisher.hop.clear(),
            BROKER => state.broker.crash(true),
            _ => state.subscriber.hop.clear(),
        }
        state
    }

    fn on_arrival(&self, state: &mut State, arrival: Arrival, cx: &mut Cx<'_, Self>) {
        let topic = USUAL_TOPICS[usize::from(arrival.key.is_multiple_of(2))];
        state.publisher.publish(self, topic.into(), Some(arrival.number), cx);
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        let word = command.word(0).clone();
        match (command.id, state.me) {
            ("publish", PUBLISHER) => state.publisher.publish(self, word, None, cx),
            ("publish", _) => cx.report(Note::WrongNode, || [command.id.into(), PUBLISHER.into()]),
            (_, PUBLISHER | BROKER) => {
                cx.report(Note::WrongNode, || [command.id.into(), "a subscriber".into()]);
            }
            ("subscribe", _) => state.subscriber.subscribe(word, cx),
            _ => state.subscriber.unsubscribe(&word, cx),
        }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match state.me {
            PUBLISHER => state.publisher.on_message(self, msg, cx),
            BROKER => state.broker.on_message(self, from, msg, cx),
            _ => state.subscriber.on_message(self, msg, cx),
        }
    }

    /// The key of a timer is the peer of its connection.
    fn on_timer_for(&self, state: &mut State, timer: TimerTag, key: u64, cx: &mut Cx<'_, Self>) {
        let timer = Timer::from(timer);
        match state.me {
            PUBLISHER => state.publisher.on_timer(self, timer, cx),
            BROKER => state.broker.on_timer(self, timer, NodeId(key as u32), cx),
            _ => state.subscriber.on_timer(self, timer, cx),
        }
    }

    fn kind(msg: &Msg) -> usize {
        msg.packet.kind()
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(state)
    }

    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg.packet, Packet::PingReq | Packet::PingResp)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        view::message(&msg.packet)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        view::words(&msg.packet)
    }

    fn node_name(&self, node: NodeId, _names: NodeNames) -> Option<String> {
        Some(match node {
            PUBLISHER => "Publisher".to_string(),
            BROKER => "Broker".to_string(),
            NodeId(place) => format!("Reader {}", place - BROKER.0),
        })
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        view::card(self, &servers.states[node.index()], servers.names)
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        let subscribers = names.servers().skip(FIRST_SUBSCRIBER).collect();
        Arrangement::Tiers(vec![vec![PUBLISHER], vec![BROKER], subscribers])
    }

    fn shortcuts(&self, state: &State, _me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        view::shortcuts(state)
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        let (tally, promise) = view::deliveries(self, servers, truth.now());
        let is_reliable = properties::promise(self).at_least_once;
        let mut remark = tally.remark_with(promise, undelivered(is_reliable));
        if is_reliable && tally.lost > 0 && remark.tone != Tone::Violated {
            remark.detail = "dropped by the broker".to_string();
        }
        board.remark = Some(remark);
    }

    fn true_picture(&self, servers: &Servers<'_, Self>, truth: Truth<'_>) -> Vec<Panel> {
        let (tally, promise) = view::deliveries(self, servers, truth.now());
        vec![tally.panel_with(promise, undelivered(properties::promise(self).at_least_once))]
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
        if !properties::promise(self).at_least_once
            && is_lost_for_good(truth, |now| view::deliveries(self, servers, now).0)
        {
            let because = || "a message is gone, and no node has a copy".to_string();
            verdicts.report(info::Property::AtLeastOnce, &[], because);
        }
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        if params.flaws.contains(&true) || rng.chance(400_000) {
            Param::QOS.set(params, 2);
            Param::SUBSCRIBER_QOS.set(params, 2);
        }
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let keep_alive = (Param::KEEP_ALIVE.name, Param::KEEP_ALIVE.get(params));
        let consequence = "connections that work are given up";
        Vec::from_iter(unless_longer(keep_alive, (ROUND_TRIP, round_trip), consequence))
    }

    fn bottleneck(params: &Params, demand: Demand) -> Option<String> {
        let limit = "a connection with acknowledgements carries one message in a round trip";
        let trips = match PubSub::new(params).level {
            Level::Zero => 0,
            Level::One => 1,
            Level::Two => 2,
        };
        // A loss costs a probe and a new connection, which can lose packets too.
        let stall = 5 * connection::FIRST_WAIT;
        unless_passing(1, (demand.rate, trips * demand.round_trip(stall)), limit)
    }

    /// An idle client learns from its next ping that its connection is gone. Then each message of
    /// level 2 needs four packets.
    fn recovery_time(params: &Params) -> Time {
        let sending = (BUFFER_MAX + Param::QUEUE.get(params)) * 4 * PROMPT;
        2 * Param::KEEP_ALIVE.get(params) + connection::WAIT_MAX + sending
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        properties::unrecovered(servers)
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["subscriber"]
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        let promise = properties::promise(self);
        verdicts.waive(
            info::Property::AtLeastOnce,
            (!promise.at_least_once).then_some("at level 0, a message is sent only once"),
        );
        verdicts.waive(
            info::Property::AtMostOnce,
            (!promise.at_most_once)
                .then_some("at level 1, a message is sent until it is acknowledged"),
        );
    }
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    unless_roomy(Param::QUEUE.name, Param::QUEUE.get(params)).filter(|_| !demand.is_even)
}
