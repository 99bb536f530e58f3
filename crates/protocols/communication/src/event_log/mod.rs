//! # The event log: partitions and consumer groups, after Kafka
//!
//! ## Problem
//! One program produces records faster than one consumer can handle them. Consumers come and go,
//! and the records of a key must be handled in their order.
//!
//! ## Idea
//! A topic is split into partitions, each a log that only grows. The hash of a record's key chooses
//! its partition. The consumers of a group share the partitions, and save how far they have come:
//! an offset for each partition. When a member joins or falls silent, the coordinator begins a new
//! generation, and each new owner continues at the saved offset. Reading deletes nothing, so other
//! groups read the same records, and a group can go back. A consumer that needs longer than
//! `rebalance` for a batch leaves its group, so its commit is refused and the batch is read again.
//!
//! ## Messages
//! `Produce`, `Produced` and `OutOfOrder` write. `Fetch` and `Records` read. `JoinGroup`,
//! `Assignment`, `Heartbeat`, `Rejoin`, `LeaveGroup`, `OffsetCommit` and `OffsetSaved` keep a group
//! together.
//!
//! ## Guarantees
//! With `commit=after`, a group handles every record (`at_least_once`), and for the first time in
//! the order of its key (`key_order`). With `commit=before`, it handles no record twice
//! (`at_most_once`). Only a replay moves a saved offset back (`offsets_advance`).
//!
//! ## How to break it
//! Crash a consumer between its work and its commit: records are repeated or lost, as the setting
//! allows. The flaws are `old_generation_commits`, `commit_fetched` and `key_ignored`.
//!
//! ## What is left out
//! - Replication, which `in_sync_replicas` shows. A partition and the coordinator each stand for all
//!   their replicas, so they keep their data even after `wipe`. Logs are never compacted or cut.
//! - Rebalancing is eager, and the coordinator computes the assignment itself, without `SyncGroup`.
//!   A restarted consumer replaces its old membership. Consumers never shut down in order.
//! - A heartbeat gets an answer only if it fails.
//! - A consumer that has left still sends its commit, and the coordinator refuses it.
//! - Consumers number their requests, which stands for the order of a TCP connection.
//! - There is one producer. It is idempotent, sends one record in a request and never gives up.
//! - Kafka's tool resets the offsets only of an empty group. `replay` ends the generation instead.
//! - Transactions.
//!
//! ## Reference
//! Kreps, Narkhede and Rao, "Kafka: a Distributed Messaging System for Log Processing", NetDB 2011,
//! §3; the documentation of Apache Kafka, "Design".

mod assignor;
mod broker;
mod consumer;
mod coordinator;
mod info;
mod message;
mod properties;
mod tally;
mod view;

use std::ops::Range;

use self::assignor::Assignor;
use self::broker::Partition;
use self::consumer::Consumer;
use self::coordinator::Group;
use self::message::{Msg, Timer};
use self::tally::Merges;
use super::log_producer;
use super::log_producer::{BUFFER_MAX, Producer};
use info::{Flaw, Note, Param};
use interleave_blocks::warnings::{ROUND_TRIP, unless_longer};
use interleave_model::spec::{Nothing, Shortcut};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Arrangement, Board, Card, MessageView, NodeView, Panel, Remark};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::Need;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::Arrival;
use interleave_sim::load::size_with;
use interleave_sim::protocol::{Cx, Protocol, Servers, TimerTag};
use interleave_sim::recovery::PROMPT;
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

const PRODUCER: NodeId = NodeId(0);
const COORDINATOR: NodeId = NodeId(1);
/// The partitions follow the coordinator, topic by topic. All further nodes are consumers.
const FIRST_PARTITION: u32 = 2;

/// The parameters.
#[derive(Clone, Debug)]
pub struct EventLog {
    servers: u32,
    topics: u32,
    /// The partitions of one topic.
    partitions: u32,
    groups: u32,
    assignor: Assignor,
    commits_first: bool,
    batch: u64,
    work_us: Time,
    heartbeat_us: Time,
    session_us: Time,
    rebalance_us: Time,
    retry_us: Time,
    old_generation_commits: bool,
    commit_fetched: bool,
    key_ignored: bool,
    merges: Merges,
}

/// One node.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
#[allow(clippy::large_enum_variant, reason = "a cluster has at most 18 of them")]
pub enum State {
    /// The producer.
    Producer(Producer),
    /// The coordinator of all groups.
    Coordinator(Vec<Group>),
    /// A partition.
    Partition(Partition),
    /// A consumer.
    Consumer(Consumer),
}

impl EventLog {
    /// The partitions of all topics, numbered from 0.
    fn all_partitions(&self) -> Range<u32> {
        0..self.topics * self.partitions
    }

    fn first_consumer(&self) -> u32 {
        FIRST_PARTITION + self.all_partitions().end
    }

    /// The consumers belong to the groups in turn.
    fn group_of(&self, consumer: NodeId) -> usize {
        ((consumer.0 - self.first_consumer()) % self.groups) as usize
    }

    fn consumers_of(&self, group: usize) -> impl Iterator<Item = NodeId> {
        let first = self.first_consumer() + group as u32;
        (first..self.servers).step_by(self.groups as usize).map(NodeId)
    }

    /// The longest time for which a working group leaves a partition unread.
    fn patience(&self) -> Time {
        let batch = self.batch * self.work_us + 4 * PROMPT;
        2 * (Time::from(self.all_partitions().end + 1) * batch + self.retry_us)
    }
}

fn node_of(partition: u32) -> NodeId {
    NodeId(FIRST_PARTITION + partition)
}

fn partition_at(node: NodeId) -> u32 {
    node.0 - FIRST_PARTITION
}

impl Protocol for EventLog {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = info::RULES;
    const COUNTS_LOST_DISKS: bool = true;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] = &[
        "confirmed",
        "routes",
        "offsets",
        "records",
        "keys",
        "reads",
        "last",
        "work",
        "group",
        "size",
    ];
    const ENTRANCE: Option<NodeId> = Some(PRODUCER);
    const HAS_TIMEOUTS: bool = false;
    const RATES: &'static [u32] = &[0, 2, 5, 10, 20, 30, 50, 100];
    const HAS_SERVICE_TIME: bool = true;
    const ALARMS: &'static [&'static str] = &[
        Note::Expired.id(),
        Note::TooSlow.id(),
        Note::Fenced.id(),
        Note::Resent.id(),
        Note::PollOverdue.id(),
    ];
    const NEEDS: &'static [Need] = &[
        Need::above_one(Flaw::KeyIgnored.id(), Param::PARTITIONS.name),
        Need::one_of(Flaw::CommitFetched.id(), Param::COMMIT_FIRST.name, &["after"]),
    ];
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution);
    type State = State;
    type Msg = Msg;
    type Service = Nothing;
    type Monitor = properties::History;

    fn new(params: &Params) -> EventLog {
        // At least one node remains for a consumer.
        let room = params.servers - FIRST_PARTITION - 1;
        let topics = (Param::TOPICS.get(params) as u32).min(room);
        let partitions = (Param::PARTITIONS.get(params) as u32).min(room / topics);
        EventLog {
            servers: params.servers,
            topics,
            partitions,
            groups: (Param::GROUPS.get(params) as u32).min(room + 1 - topics * partitions),
            assignor: Param::ASSIGNOR.get(params),
            commits_first: Param::COMMIT_FIRST.get(params),
            batch: (Param::BATCH.get(params) as u32).into(),
            work_us: Param::WORK.get(params),
            heartbeat_us: Param::HEARTBEAT.get(params),
            session_us: Param::SESSION.get(params),
            rebalance_us: Param::REBALANCE.get(params),
            retry_us: Param::RETRY.get(params),
            old_generation_commits: Flaw::OldGenerationCommits.is_on(params),
            commit_fetched: Flaw::CommitFetched.is_on(params),
            key_ignored: Flaw::KeyIgnored.is_on(params),
            merges: Merges::default(),
        }
    }

    fn init(&self, me: NodeId) -> State {
        let partitions = self.all_partitions().end;
        match me {
            PRODUCER => State::Producer(Producer::new(partitions)),
            COORDINATOR => State::Coordinator(vec![Group::new(partitions); self.groups as usize]),
            _ if me.0 < self.first_consumer() => State::Partition(Partition::default()),
            _ => State::Consumer(Consumer::default()),
        }
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        match state {
            State::Coordinator(groups) => self.resume_groups(groups, cx),
            State::Consumer(consumer) => self.start_consumer(consumer, cx),
            State::Producer(_) | State::Partition(_) => {}
        }
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        match old {
            State::Producer(producer) => State::Producer(producer.restarted()),
            State::Coordinator(_) => old.clone(),
            State::Partition(partition) => State::Partition(partition.restarted()),
            State::Consumer(consumer) => State::Consumer(consumer.restarted()),
        }
    }

    fn on_wipe(&self, old: &State, me: NodeId) -> State {
        self.on_crash(old, me)
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match state {
            State::Producer(producer) => self.at_producer(producer, from, msg, cx),
            State::Coordinator(groups) => {
                self.at_coordinator(&mut groups[self.group_of(from)], from, msg, cx);
            }
            State::Partition(partition) => self.at_partition(partition, from, msg, cx),
            State::Consumer(consumer) => self.at_consumer(consumer, from, msg, cx),
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match (state, Timer::from(timer)) {
            (State::Consumer(consumer), Timer::Heartbeat) => self.on_heartbeat_due(consumer, cx),
            (State::Consumer(consumer), Timer::PollInterval) => self.on_poll_overdue(consumer, cx),
            _ => {}
        }
    }

    fn on_timer_for(&self, state: &mut State, timer: TimerTag, key: u64, cx: &mut Cx<'_, Self>) {
        match (state, Timer::from(timer)) {
            (State::Producer(producer), Timer::Resend) => self.on_resend_due(producer, key, cx),
            (State::Consumer(consumer), Timer::Poll) => self.fetch(consumer, key as u32, cx),
            (State::Consumer(consumer), Timer::Work) => self.on_work_done(consumer, cx),
            (State::Coordinator(groups), Timer::Session) => {
                let member = NodeId(key as u32);
                self.on_session_over(&mut groups[self.group_of(member)], member, cx);
            }
            (State::Coordinator(groups), Timer::Rebalance) => {
                self.end_rebalance(&mut groups[key as usize], key as usize, cx);
            }
            _ => {}
        }
    }

    fn on_arrival(&self, state: &mut State, arrival: Arrival, cx: &mut Cx<'_, Self>) {
        if let State::Producer(producer) = state {
            self.produce(producer, &arrival.into(), cx);
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Self>) {
        match (state, command.id) {
            (State::Producer(producer), "send") => self.produce(producer, &command.into(), cx),
            (State::Coordinator(groups), "replay") => self.replay(groups, command.number(0), cx),
            (_, "send") => cx.report(Note::WrongNode, || ["send".into(), PRODUCER.into()]),
            (_, id) => cx.report(Note::WrongNode, || [id.into(), COORDINATOR.into()]),
        }
    }

    fn works(&self, server: NodeId) -> bool {
        server.0 >= self.first_consumer()
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        size_with(match msg {
            Msg::Records { records, .. } => records.len(),
            Msg::Produce(_) => 1,
            _ => 0,
        })
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(state)
    }

    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg, Msg::Fetch { .. } | Msg::Heartbeat { .. })
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        msg.view()
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        msg.words()
    }

    fn node_name(&self, node: NodeId, _names: NodeNames) -> Option<String> {
        Some(self.name_of(node))
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        self.card_of(node, servers)
    }

    fn arrangement(&self, _names: NodeNames) -> Arrangement {
        let partitions = self.all_partitions().map(node_of).collect();
        let mut group: Vec<NodeId> = (self.first_consumer()..self.servers).map(NodeId).collect();
        group.insert(group.len().div_ceil(2), COORDINATOR);
        Arrangement::Tiers(vec![vec![PRODUCER], partitions, group])
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, _truth: Truth<'_>) {
        board.links = Some(self.links(servers));
    }

    fn remark(&self, servers: &Servers<'_, Self>) -> Option<Remark> {
        Some(self.tally(servers).remark(self.delivery_promise(servers)))
    }

    fn shortcuts(&self, state: &State, _me: NodeId, _names: NodeNames) -> Vec<Shortcut> {
        match state {
            State::Producer(_) => vec![
                Shortcut::new("Send with key Alice", "send Alice"),
                Shortcut::new("Send with key Carol", "send Carol"),
            ],
            State::Coordinator(_) => vec![Shortcut::new("Replay 3 records", "replay 3")],
            State::Partition(_) | State::Consumer(_) => Vec::new(),
        }
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        vec![self.tally(servers).panel(self.delivery_promise(servers)), self.lag_panel(servers)]
    }

    fn observe(
        &self,
        history: &mut properties::History,
        servers: &Servers<'_, Self>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        self.check(history, servers, node, verdicts);
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        properties::focus(params, rng);
    }

    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        EventLog::new(params).interruptions(rng)
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let log = EventLog::new(params);
        let needed =
            u64::from(FIRST_PARTITION) + Param::TOPICS.get(params) * Param::PARTITIONS.get(params);
        let needed = needed + Param::GROUPS.get(params);
        let two_beats = 2 * log.heartbeat_us + round_trip;
        let warnings = [
            (needed > log.servers.into()).then(|| {
                format!(
                    "`nodes` should be at least {needed}: the producer, the coordinator, each \
                     partition and a consumer for each group. The run leaves some of them out."
                )
            }),
            unless_longer(
                (Param::SESSION.name, log.session_us),
                ("two heartbeats and a round trip", two_beats),
                "the coordinator may remove consumers that work",
            ),
            unless_longer(
                (Param::REBALANCE.name, log.rebalance_us),
                ("a batch, two heartbeats and a round trip", log.batch * log.work_us + two_beats),
                "consumers may drop out of their group, and their batches are read again",
            ),
            unless_longer(
                (Param::RETRY.name, log.retry_us),
                (ROUND_TRIP, round_trip),
                "requests are repeated before their answers can arrive",
            ),
        ];
        warnings.into_iter().flatten().collect()
    }

    fn bottleneck(params: &Params, demand: Demand) -> Option<String> {
        let log = EventLog::new(params);
        let others = (demand.rate - demand.key_rate) / (log.topics * log.partitions);
        let rate = demand.key_rate + others;
        log_producer::bottleneck((rate, demand.round_trip(log.retry_us)))
    }

    fn recovery_time(params: &Params) -> Time {
        let log = EventLog::new(params);
        let sending = log.retry_us + BUFFER_MAX as Time * 2 * PROMPT;
        sending + log.session_us + 3 * log.rebalance_us + log.patience()
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        self.stuck(servers)
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["consumer"]
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        for property in [info::Property::AtLeastOnce, info::Property::KeyOrder] {
            verdicts.waive(
                property,
                self.commits_first.then_some(
                    "with `commit=before`, an offset is saved before its records are handled",
                ),
            );
        }
        verdicts.waive(
            info::Property::AtMostOnce,
            (!self.commits_first).then_some(
                "with `commit=after`, a record is handled again until its offset is saved",
            ),
        );
    }
}

/// Says why even a run without faults is not calm.
fn caution(_params: &Params, demand: Demand) -> Option<String> {
    // All keys may belong to one partition.
    log_producer::bottleneck((demand.rate, demand.network.round_trip()))
}
