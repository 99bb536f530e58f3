//! # TrueTime and commit wait, after Spanner
//!
//! ## Problem
//! Servers with different clocks give timestamps to transactions, and a reader asks for the data as
//! of a timestamp. If a later transaction gets a smaller timestamp, a read misses a finished write.
//!
//! ## Idea
//! A server's clock returns an interval that contains the true time (`daemon.rs`). A poll of the
//! time master makes it as narrow as the round trip, and the worst drift widens it again. A write
//! gets the *latest* end as its timestamp. The server keeps it hidden, and its key locked, until the
//! *earliest* end has passed that timestamp: the commit wait (`shard.rs`). From then on, the latest
//! end of every correct interval is larger.
//!
//! n1 is the time master, and each other server is a shard that owns some of the keys. A write goes
//! to the owner. A read goes to the client's nearest shard, which chooses its timestamp and asks the
//! owner for the version of that time. c1 is nearest to the first shard, c2 to the second, and so on.
//!
//! ## Messages
//! `Poll`, `Tick` between a shard and the master. `ReadAt`, `Version` between shards.
//!
//! ## Guarantees
//! `true_time_inside` and `external_consistency`, and a linearizable history. These assume that the
//! master is right, and that the other clocks do not jump and drift by at most `drift`.
//! `past_is_final` needs no clock: it makes reads of several keys at one timestamp a snapshot.
//!
//! ## How to break it
//! `no_commit_wait` shows a write at once. `bound_too_small` does not widen the interval between
//! polls. `early_timestamp` takes the earliest end as the timestamp. `read_not_held` answers a read
//! although a hidden write has an earlier timestamp.
//!
//! ## What is left out
//! A transaction is one operation on one key, so there is no two-phase commit. A shard is a single
//! server with stable storage, not a Paxos group, so no replication overlaps with the wait. There is
//! one master, which is exact; Spanner polls several and rejects liars as `ntp` does. A shard does
//! not check its own quartz. Old versions are never collected. A read never waits for its timestamp
//! to pass: the owner gives later writes larger timestamps, so a reader's wide interval can lengthen
//! their commit wait.
//!
//! ## Reference
//! Corbett et al., *Spanner: Google's Globally-Distributed Database*, OSDI 2012, §3 (TrueTime),
//! §4.1.2 (Start and Commit Wait), §4.1.3 and §4.1.4 (reads at a timestamp), §4.2.1 (the length of
//! the wait).

mod card;
mod daemon;
mod info;
mod properties;
mod rules;
mod shard;
mod state;
mod view;

use info::{Flaw, Param, Property};
use properties::History;
use state::{Msg, State, Timer};

use super::physical::{Reading, exceeds_drift, worst_drift};
use interleave_blocks::warnings::{ROUND_TRIP, unless_longer, unless_passing};
use interleave_model::spec::{KeyValue, KeyValueOp, Service};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Arrangement, Board, Card, Field, MessageView, NodeView, Panel};
use interleave_sim::Demand;
use interleave_sim::action::{Action, Target};
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::protocol::{Answer, Cx, Protocol, Request, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;

const MASTER: NodeId = NodeId(0);

/// The parameters.
#[derive(Clone, Debug)]
pub struct TrueTime {
    shards: u32,
    poll: Time,
    timeout: Time,
    drift_ppm: u64,
    no_commit_wait: bool,
    bound_too_small: bool,
    early_timestamp: bool,
    read_not_held: bool,
}

impl Protocol for TrueTime {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] =
        &["write", "reading", "interval", "error", "ends", "wait", "read"];
    const TAKES_USERS: bool = true;
    const ALARMS: &'static [&'static str] = &[info::Note::LateTick.id()];
    const SENT_ONCE: &'static [&'static str] = &["ReadAt"];
    const NEEDS_DISKS: Option<&'static [&'static str]> =
        Some(&[Property::ExternalConsistency.id(), Property::PastIsFinal.id()]);
    type State = State;
    type Msg = Msg;
    type Service = KeyValue;
    type Monitor = History;

    fn new(params: &Params) -> TrueTime {
        TrueTime {
            shards: params.servers - 1,
            poll: Param::POLL.get(params),
            timeout: Param::TIMEOUT.get(params),
            drift_ppm: Param::DRIFT.get(params),
            no_commit_wait: Flaw::NoCommitWait.is_on(params),
            bound_too_small: Flaw::BoundTooSmall.is_on(params),
            early_timestamp: Flaw::EarlyTimestamp.is_on(params),
            read_not_held: Flaw::ReadNotHeld.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        State::new(me)
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        if state.me != MASTER {
            self.ask_master(state, cx);
        }
    }

    fn on_crash(&self, old: &State, me: NodeId) -> State {
        State { disk: old.disk.clone(), shown: old.shown.clone(), ..State::new(me) }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        state.milestones.clear();
        match msg {
            Msg::Poll { origin } => cx.send(from, Msg::Tick { origin, time: cx.signed_clock() }),
            Msg::Tick { origin, time } => self.on_tick(state, origin, time, cx),
            Msg::ReadAt(read) => self.on_read_at(state, from, read, cx),
            Msg::Version { read, value } => shard::answer_read(&read, value, cx),
        }
        self.proceed(state, cx);
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        state.milestones.clear();
        match Timer::from(timer) {
            Timer::Poll => self.ask_master(state, cx),
            Timer::CommitWait => self.proceed(state, cx),
        }
    }

    fn on_request(&self, state: &mut State, request: Request<KeyValueOp>, cx: &mut Cx<'_, Self>) {
        state.milestones.clear();
        let owner = self.owner(key_of(&request.op));
        let is_read = matches!(request.op, KeyValueOp::Get(_));
        if state.me != owner && (state.me == MASTER || !is_read) {
            return cx.reply(request.client, request.number, Answer::AskOwner(owner));
        }
        self.admit(state, request, cx);
        self.proceed(state, cx);
    }

    fn first_server(&self, op: &KeyValueOp, client: NodeId, _calls: u64) -> Option<NodeId> {
        let nearest = NodeId(1 + (client.0 - 1) % self.shards);
        Some(if matches!(op, KeyValueOp::Get(_)) { nearest } else { self.owner(key_of(op)) })
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(state)
    }

    fn true_fields(&self, state: &State, _me: NodeId, truth: Truth<'_>) -> Vec<Field> {
        view::true_fields(self, state, truth)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        view::message(msg)
    }

    fn is_background(&self, msg: &Msg) -> bool {
        matches!(msg, Msg::Poll { .. } | Msg::Tick { .. })
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        card::message_words(msg)
    }

    fn node_name(&self, node: NodeId, names: NodeNames) -> Option<String> {
        match node {
            MASTER => Some("Time master".to_string()),
            _ if names.is_client(node) => None,
            _ => Some(format!("Shard {}", node.0)),
        }
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(&servers.states[node.index()])
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        card::add_truth(self, board, servers, truth);
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        Arrangement::star(MASTER, names)
    }

    fn true_picture(&self, servers: &Servers<'_, Self>, truth: Truth<'_>) -> Vec<Panel> {
        view::pictures(self, servers, truth)
    }

    fn observe_truth(
        &self,
        history: &mut History,
        (servers, truth): (&Servers<'_, Self>, Truth<'_>),
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        properties::check_intervals(self, servers, truth, verdicts);
        history.observe(&servers.states[node.index()], verdicts);
    }

    fn tolerates_action(params: &Params, action: &Action) -> bool {
        match action {
            Action::Clock { target: Target::Node(node), offset_us: None, .. } => {
                *node != MASTER && !exceeds_drift(action, Param::DRIFT.get(params))
            }
            Action::Clock { .. } => false,
            _ => true,
        }
    }

    /// Lets the clocks drift as much as they may, and puts a shard far from the master, so that the
    /// intervals differ.
    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        let most = Param::DRIFT.get(params) as i64;
        let mut lines = Vec::new();
        for shard in 2..=params.servers {
            let drift = most * (rng.below(3) as i64 - 1);
            lines.push(format!("at {}ms clock n{shard} drift={drift:+}ppm", rng.below(100)));
            match rng.below(4) {
                0 => {
                    lines.push(format!("at 0s link n{shard} > n1 delay={}ms", rng.between(40, 150)))
                }
                1 => lines.push(format!("at 0s link n{shard} > n1 delay=0ms")),
                _ => {}
            }
        }
        lines
    }

    fn bottleneck(params: &Params, demand: Demand) -> Option<String> {
        let drift = Param::POLL.get(params) * Param::DRIFT.get(params) / 1_000_000;
        let limit = "a write keeps its key locked during the commit wait, so those of the most popular key \
                     take turns";
        let commit_wait = demand.round_trip(0) + 2 * drift;
        // Of ten requests that `KeyValue` generates, seven write.
        unless_passing(1, (demand.key_rate, commit_wait * 7 / 10), limit)
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let timeout = (Param::TIMEOUT.name, Param::TIMEOUT.get(params));
        let consequence = "shards may never learn the time";
        Vec::from_iter(unless_longer(timeout, (ROUND_TRIP, round_trip), consequence))
    }

    /// Every client may have to wait for the commit wait of all others.
    fn recovery_time(params: &Params) -> Time {
        let TrueTime { poll, timeout, drift_ppm, .. } = TrueTime::new(params);
        let widest = timeout + 2 * worst_drift((poll + timeout) as Reading, drift_ppm) as Time;
        SECOND + timeout + 2 * Time::from(params.clients + 1) * widest
    }

    /// A shard that has learned the time over a slow link keeps its wide interval until the next poll.
    fn settling_time(params: &Params) -> Time {
        Param::POLL.get(params)
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["master"]
    }
}

impl TrueTime {
    /// The shard that stores a key: x is on the first, y on the second.
    fn owner(&self, key: &str) -> NodeId {
        let sum = key.bytes().fold(0, |sum: u32, byte| sum.wrapping_add(byte.into()));
        NodeId(1 + sum % self.shards)
    }
}

fn key_of(op: &KeyValueOp) -> &str {
    KeyValue::part(op).unwrap_or_default()
}
