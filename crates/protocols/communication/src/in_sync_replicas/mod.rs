//! # In-sync replicas: how Kafka replicates a partition
//!
//! ## Problem
//! A log must survive the loss of a broker, without a vote on every record.
//!
//! ## Idea
//! One broker leads, and the others fetch from it. A controller keeps the set of in-sync replicas,
//! and chooses the next leader from it. The high watermark is the shortest log in that set: only
//! records below it are read, or acknowledged with `acks=all`. Each record carries the epoch of its
//! leader, by which a follower finds the place where its log differs.
//!
//! ## Messages
//! `Produce`, `Produced`, `OutOfOrder` and `TooFewReplicas` write. `Fetch`, `Records` and
//! `Diverging` serve followers and the consumer. `Heartbeat`, `AlterPartition`, `FindLeader` and
//! `Metadata` go to and from the controller.
//!
//! ## Guarantees
//! A follower's log is a prefix of its leader's (`logs_agree`). With `acks=all`, clean elections,
//! and fewer than `min_in_sync` brokers at a time that have lost records and not caught up, every
//! later leader has each record that was acknowledged (`acknowledged_kept`) or read (`reads_kept`). With
//! `idempotence` as well, each record is read once and in order (`once_in_order`).
//!
//! ## How to break it
//! `acks=1`, `unclean=on`, and `min_in_sync=1` with a `wipe` each lose records, as the setting
//! allows. The flaws are `truncate_to_watermark` (KIP-101), `truncate_once` (KIP-279),
//! `shrink_alone`, `read_above_watermark`, `sequence_unchecked` and `no_eligible_replicas`, which is
//! Kafka without KIP-966.
//!
//! ## What is left out
//! - Further partitions and consumer groups, which `event_log` shows. The one consumer keeps what it
//!   has read together with its offset.
//! - The controller stands for a Raft group, so it keeps its data even after `wipe`.
//! - Clients ask the controller for the leader. A broker ignores requests of another leader epoch,
//!   and the sender retries.
//! - A broker numbers its starts itself, where Kafka's controller hands out broker epochs. With
//!   `flush=0s`, a crash loses nothing and counts as a clean shutdown.
//! - Replicas that leave a set below `min_in_sync` stay eligible (KIP-966). Without any such
//!   replica, the last leader is elected; the logs of the others are not compared. The watermark
//!   waits for `min_in_sync` replicas even with `no_eligible_replicas`.
//! - The producer sends one record in a request, and never gives up. There are no transactions.
//!
//! ## Reference
//! The documentation of Apache Kafka, "Design: Replication"; KIP-98 (idempotence), KIP-101 and
//! KIP-279 (leader epochs), KIP-320 (consumers), KIP-903 (broker epochs), KIP-966.

mod broker;
mod clients;
mod controller;
mod dashboard;
mod info;
mod leader;
mod leadership;
mod log;
mod message;
mod properties;
mod stories;
#[cfg(test)]
mod tests;
mod view;

use self::broker::Broker;
use self::clients::{Reader, Writer};
use self::controller::Controller;
use self::message::{Metadata, Msg, Timer};
use super::log_producer;
use super::log_producer::BUFFER_MAX;
use info::{Flaw, Note, Param};
use interleave_blocks::warnings::{unless_longer, unless_passing};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Arrangement, Board, Card, MessageView, NodeView, Panel};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::Arrival;
use interleave_sim::load::size_with;
use interleave_sim::protocol::{Cx, Dashboard, Protocol, Servers, TimerTag};
use interleave_sim::recovery::PROMPT;
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

const PRODUCER: NodeId = NodeId(0);
const CONTROLLER: NodeId = NodeId(1);
const CONSUMER: NodeId = NodeId(2);
/// The first leader. All further nodes are brokers too.
const FIRST_BROKER: NodeId = NodeId(3);

/// The parameters.
#[derive(Clone, Debug)]
pub struct InSyncReplicas {
    servers: u32,
    acks: Acks,
    /// At most the number of brokers.
    min_in_sync: usize,
    unclean: bool,
    idempotent: bool,
    heartbeat_us: Time,
    session_us: Time,
    lag_us: Time,
    retry_us: Time,
    flush_us: Time,
    truncate_to_watermark: bool,
    truncate_once: bool,
    shrink_alone: bool,
    read_above_watermark: bool,
    sequence_unchecked: bool,
    no_eligible_replicas: bool,
}

/// Which brokers must have a record before the producer takes it for written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Acks {
    None,
    Leader,
    All,
}

/// One node.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum State {
    /// The producer.
    Producer(Writer),
    /// The controller.
    Controller(Controller),
    /// The consumer.
    Consumer(Reader),
    /// A broker.
    Broker(Box<Broker>),
}

impl InSyncReplicas {
    fn brokers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (FIRST_BROKER.0..self.servers).map(NodeId)
    }
}

impl Protocol for InSyncReplicas {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = info::RULES;
    const COUNTS_LOST_DISKS: bool = true;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const TOPICS: &'static [&'static str] =
        &["confirmed", "in_sync", "minimum", "elections", "read", "log", "records", "disk"];
    const ENTRANCE: Option<NodeId> = Some(PRODUCER);
    const HAS_TIMEOUTS: bool = false;
    const ALARMS: &'static [&'static str] = &[
        Note::Resent.id(),
        Note::Recognized.id(),
        Note::TooFew.id(),
        Note::Lagging.id(),
        Note::Expired.id(),
        Note::Elected.id(),
    ];
    const NEEDS: &'static [Need] = &[
        Need::one_of(Flaw::SequenceUnchecked.id(), Param::ACKS.name, &["all"]),
        Need::on(Flaw::SequenceUnchecked.id(), Param::IDEMPOTENCE.name),
        Need::one_of(Param::IDEMPOTENCE.name, Param::ACKS.name, &["all"]),
    ];
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution);
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = properties::History;

    fn new(params: &Params) -> InSyncReplicas {
        let acks = Param::ACKS.get(params);
        let brokers = params.servers - FIRST_BROKER.0;
        InSyncReplicas {
            servers: params.servers,
            acks,
            min_in_sync: Param::MIN_IN_SYNC.get(params).min(brokers.into()) as usize,
            unclean: Param::UNCLEAN.get(params),
            idempotent: Param::IDEMPOTENCE.get(params) && acks == Acks::All,
            heartbeat_us: Param::HEARTBEAT.get(params),
            session_us: Param::SESSION.get(params),
            lag_us: Param::LAG.get(params),
            retry_us: Param::RETRY.get(params),
            flush_us: Param::FLUSH.get(params),
            truncate_to_watermark: Flaw::TruncateToWatermark.is_on(params),
            truncate_once: Flaw::TruncateOnce.is_on(params),
            shrink_alone: Flaw::ShrinkAlone.is_on(params),
            read_above_watermark: Flaw::ReadAboveWatermark.is_on(params),
            sequence_unchecked: Flaw::SequenceUnchecked.is_on(params),
            no_eligible_replicas: Flaw::NoEligibleReplicas.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        let metadata = Metadata::first(self.brokers());
        match me {
            PRODUCER => State::Producer(Writer::new(&metadata)),
            CONTROLLER => State::Controller(Controller::new(metadata)),
            CONSUMER => State::Consumer(Reader::new(&metadata)),
            _ => State::Broker(Box::new(Broker::new(metadata))),
        }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        match state {
            State::Producer(_) => {}
            State::Controller(controller) => self.start_controller(controller, cx),
            State::Consumer(reader) => self.read(reader, cx),
            State::Broker(broker) => self.start_broker(broker, cx),
        }
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        match old {
            State::Producer(writer) => State::Producer(writer.restarted()),
            State::Controller(_) | State::Consumer(_) => old.clone(),
            State::Broker(it) if self.flush_us == 0 => State::Broker(Box::new(it.restarted())),
            State::Broker(it) => State::Broker(Box::new(it.damaged(it.flushed))),
        }
    }

    fn on_wipe(&self, old: &State, me: NodeId) -> State {
        match old {
            State::Broker(broker) => State::Broker(Box::new(broker.damaged(0))),
            _ => self.on_crash(old, me),
        }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match state {
            State::Producer(writer) => self.at_producer(writer, msg, cx),
            State::Controller(controller) => self.at_controller(controller, from, msg, cx),
            State::Consumer(reader) => self.at_consumer(reader, msg, cx),
            State::Broker(broker) => self.at_broker(broker, from, msg, cx),
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match (state, Timer::from(timer)) {
            (State::Consumer(reader), Timer::Poll) => self.on_read_overdue(reader, cx),
            (State::Broker(broker), Timer::Poll) => self.fetch(broker, cx),
            (State::Broker(broker), Timer::Heartbeat) => self.on_heartbeat_due(broker, cx),
            (State::Broker(broker), Timer::Flush) => self.on_flush_due(broker, cx),
            _ => {}
        }
    }

    fn on_timer_for(&self, state: &mut State, timer: TimerTag, key: u64, cx: &mut Cx<'_, Self>) {
        let node = NodeId(key as u32);
        match (state, Timer::from(timer)) {
            (State::Producer(writer), Timer::Resend) => self.on_resend_due(writer, key, cx),
            (State::Controller(it), Timer::Session) => self.on_session_over(it, node, cx),
            (State::Broker(broker), Timer::Lag) => self.on_lag_over(broker, node, cx),
            _ => {}
        }
    }

    fn on_arrival(&self, state: &mut State, arrival: Arrival, cx: &mut Cx<'_, Self>) {
        if let State::Producer(writer) = state {
            self.produce(writer, &arrival.into(), cx);
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        match state {
            State::Producer(writer) => self.produce(writer, &command.into(), cx),
            _ => cx.report(Note::WrongNode, || [command.id.into(), PRODUCER.into()]),
        }
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        size_with(match msg {
            Msg::Records { entries, .. } => entries.len(),
            Msg::Produce { .. } => 1,
            _ => 0,
        })
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(state)
    }

    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg, Msg::Fetch(_) | Msg::Heartbeat { .. })
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        msg.view(names)
    }

    fn message_words(&self, msg: &Msg, names: NodeNames) -> String {
        msg.words(names)
    }

    fn node_name(&self, node: NodeId, _names: NodeNames) -> Option<String> {
        Some(view::name_of(node))
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        self.card_of(node, servers)
    }

    fn arrangement(&self, _names: NodeNames) -> Arrangement {
        Arrangement::Tiers(vec![vec![PRODUCER, CONTROLLER, CONSUMER], self.brokers().collect()])
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        board.links = Some(self.links(servers));
        board.remark = Some(self.deliveries_remark(servers, truth));
    }

    fn shortcuts(&self, state: &State, _me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        let send = matches!(state, State::Producer(_));
        send.then(|| Shortcut::new("Send a record", "send x")).into_iter().collect()
    }

    fn true_picture(&self, servers: &Servers<'_, Self>, truth: Truth<'_>) -> Vec<Panel> {
        let deliveries = self.tally(servers, truth).panel(self.delivery_promise(servers));
        vec![deliveries, self.logs_panel(servers)]
    }

    fn observe_truth(
        &self,
        history: &mut properties::History,
        world: (&Servers<'_, Self>, Truth<'_>),
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        self.check(history, world, node, verdicts);
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        stories::focus(params, rng);
    }

    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        InSyncReplicas::new(params).tell(rng)
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let it = InSyncReplicas::new(params);
        let two_trips = ("two round trips", 2 * round_trip);
        let warnings = [
            unless_longer(
                (Param::SESSION.name, it.session_us),
                ("two heartbeats and a round trip", 2 * it.heartbeat_us + round_trip),
                "the controller may replace a leader that works",
            ),
            unless_longer(
                (Param::LAG.name, it.lag_us),
                two_trips,
                "followers may never stay in sync",
            ),
            unless_longer(
                (Param::RETRY.name, it.retry_us),
                two_trips,
                "records are repeated before their answers can arrive",
            ),
        ];
        warnings.into_iter().flatten().collect()
    }

    fn bottleneck(params: &Params, demand: Demand) -> Option<String> {
        let it = InSyncReplicas::new(params);
        let trips = match it.acks {
            Acks::None => 0,
            Acks::Leader => 1,
            Acks::All => 2,
        };
        let time = trips * demand.round_trip(it.retry_us);
        // The answer to a fetch is large, and so takes a little longer than a round trip.
        let fetching = (demand.rate, demand.round_trip(it.retry_us) * 3 / 2);
        let limit = format!("a follower gets at most {} records for each fetch", leader::FETCH_MAX);
        log_producer::bottleneck((demand.rate, time))
            .or_else(|| unless_passing(leader::FETCH_MAX, fetching, &limit))
    }

    fn recovery_time(params: &Params) -> Time {
        let it = InSyncReplicas::new(params);
        let sending = BUFFER_MAX as Time * 4 * PROMPT;
        2 * (it.session_us + it.lag_us) + 5 * it.retry_us + sending
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        self.unrepaired(servers)
    }

    fn position(&self, node: NodeId, servers: &Servers<'_, Self>) -> Option<u64> {
        let State::Broker(broker) = &*servers.states[node.index()] else { return None };
        let is_in_sync = properties::metadata(servers).in_sync.contains(&node);
        Some(if is_in_sync { broker.log.len() } else { 0 })
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["follower"]
    }
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    // A record can just miss a fetch, and then needs three round trips, more after it was overtaken.
    let round_trip = demand.network.round_trip();
    let retry = (Param::RETRY.name, Param::RETRY.get(params));
    let waits = matches!(InSyncReplicas::new(params).acks, Acks::All);
    let needed = ("three and a half round trips", 7 * round_trip / 2);
    unless_longer(retry, needed, "a record that just misses a fetch is repeated")
        .or_else(|| log_producer::bottleneck((demand.rate, 3 * round_trip)).filter(|_| waits))
}
