//! # Zab: the atomic broadcast of ZooKeeper
//!
//! ## Problem
//! A primary executes requests and sends its backups the resulting changes of state. It works on
//! many requests at once, so each change may depend on earlier ones that are not committed yet. All
//! servers must apply the same changes in the same order, and none without those that it depends
//! on, although primaries crash. Consensus on each position alone does not give this.
//!
//! ## Idea
//! Servers agree on whole histories. An election proposes a leader. In *discovery*, a majority
//! promises it a new *epoch* and reports its histories, of which the leader takes the latest. In
//! *synchronization*, a majority replaces its histories by that one. Only then does *broadcast*
//! begin: the leader numbers its transactions with a *zxid*, epoch and counter, and followers store
//! and deliver them in that order.
//!
//! ## Messages
//! `Vote` is the notification of ZooKeeper's fast leader election. `FollowerInfo`, `NewEpoch` and
//! `AckEpoch` are the paper's CEPOCH, NEWEPOCH and ACK-E. `NewLeader`, `AckLeader` and `UpToDate` are
//! NEWLEADER, ACK-LD and COMMIT-LD. Then follow `Propose`, `Ack` and `Commit`, with `Ping` and
//! `Pong` as heartbeats.
//!
//! ## Guarantees
//! Agreement and total order; local and global primary order and primary integrity; one
//! established leader for each epoch, whose history has every transaction that an earlier epoch
//! delivered. They are checked after every event, in `properties.rs`. They assume that disks keep
//! their contents.
//!
//! ## How to break it
//! Each flaw was a bug of ZooKeeper: `ack_before_disk` (ZOOKEEPER-3911), `epoch_before_history`
//! (4643), `rank_by_zxid` (1082), `no_truncation` (1154) and `epoch_forgotten` (335). The flaws
//! leave out the rule that was broken, and do not copy the details of the code.
//!
//! ## What is left out, and where this differs from the paper
//! - The paper assumes TCP connections. Here a follower holds back a proposal that arrives early,
//!   and lost messages are sent again after a heartbeat. Only a timeout ends a connection.
//! - A server that looks for a leader joins one that says that it leads. ZooKeeper also waits until a
//!   majority confirms this. Safety never depends on the election.
//! - The paper sends whole histories. Here, as in ZooKeeper, only what the receiver lacks travels, and a
//!   follower that is far behind gets that in pieces. ZooKeeper's leader gives up if a follower has a
//!   later history; here it does so only if the link is too slow for that history.
//! - A leader gives up if a follower has promised a later epoch, so that this follower can join.
//! - Reads are transactions too, so the service is linearizable. ZooKeeper answers reads at any
//!   server, and they may be stale. Followers redirect clients instead of forwarding requests.
//! - Only a follower's write of a new history takes time. All other steps are atomic.
//! - Snapshots, observers, changes of the set of servers, and the 32-bit limits of a zxid's parts.
//!
//! ## Reference
//! Flavio Junqueira, Benjamin Reed and Marco Serafini, *Zab: High-performance broadcast for
//! primary-backup systems*, DSN 2011.

use std::rc::Rc;

use interleave_blocks::pacing::is_jammed;
use interleave_blocks::quorum::majority;
use interleave_blocks::warnings;
use interleave_model::spec::{KeyValue, KeyValueOp};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Card, MessageView, NodeView, Panel, Remark};
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::size_with;
use interleave_sim::protocol::{Cx, Dashboard, Protocol, Request, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

mod broadcast;
mod card;
mod election;
mod history;
mod dashboard;
mod info;
mod properties;
mod recovery;
mod rules;
mod state;
mod story;
#[cfg(test)]
mod tests;
mod view;

use history::{History, Transaction, Zxid};
use info::{Flaw, Param};
use state::{Candidate, Election, Role, Stance, State};

/// The parameters.
#[derive(Clone, Debug)]
pub struct Zab {
    servers: u32,
    timeout_us: Time,
    heartbeat_us: Time,
    finalize_us: Time,
    disk_us: Time,
    flaws: Flaws,
}

/// The flaws: rules that are left out.
#[derive(Clone, Debug)]
struct Flaws {
    ack_before_disk: bool,
    epoch_before_history: bool,
    rank_by_zxid: bool,
    no_truncation: bool,
    epoch_forgotten: bool,
}

interleave_sim::messages! {
    /// The messages between servers.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Election: the best candidate that the sender knows.
        Vote(Vote),
        /// Discovery: a follower tells its leader the last epoch that it has promised.
        FollowerInfo {
            /// That epoch.
            accepted_epoch: u64,
        },
        /// Discovery: the leader asks for a promise to ignore all earlier epochs.
        NewEpoch {
            /// The leader's epoch.
            epoch: u64,
            /// The end of its history.
            last: Zxid,
        },
        /// Discovery: the promise, with the follower's history.
        AckEpoch(AckEpoch) as reply,
        /// Synchronization: the leader sends the history that replaces the follower's.
        NewLeader {
            /// The leader's epoch.
            epoch: u64,
            /// The leader's history, or its beginning if the follower is far behind.
            history: History,
            /// The transactions up to this zxid do not travel, because the follower has them.
            known: Zxid,
            /// True if the follower must ask for more before it stores the history.
            is_partial: bool,
        },
        /// Synchronization: the follower has stored the leader's history and epoch.
        AckLeader {
            /// How far the follower has got in that epoch.
            stored: Zxid,
        } as reply,
        /// Synchronization: a majority has stored the history, so it is committed.
        UpToDate {
            /// Everything up to this zxid is committed.
            committed: Zxid,
        },
        /// Broadcast: the leader proposes its next transaction.
        Propose(Rc<Transaction>),
        /// Broadcast: the follower has stored all transactions up to a zxid.
        Ack {
            /// That zxid.
            stored: Zxid,
            /// True if it lacks many transactions that are committed.
            is_behind: bool,
        } as reply,
        /// Broadcast: a majority has stored all transactions up to a zxid.
        Commit {
            /// That zxid.
            committed: Zxid,
        },
        /// The leader is running.
        Ping {
            /// Everything up to this zxid is committed.
            committed: Zxid,
        },
        /// The follower is running.
        Pong {
            /// It has stored everything up to this zxid.
            stored: Zxid,
        } as reply,
    }
}

/// The best candidate that a server knows.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Vote {
    /// The round of the election.
    pub round: u64,
    /// The candidate, with its rank.
    pub candidate: Candidate,
    /// Whether the sender still looks for a leader.
    pub stance: Stance,
}

/// A follower's answer to `NewEpoch`.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct AckEpoch {
    /// The leader's epoch.
    pub epoch: u64,
    /// False if the follower had promised this epoch before, perhaps to another server.
    pub is_promise: bool,
    /// The epoch of the last leader with which the follower has synchronized.
    pub current_epoch: u64,
    /// The follower's history.
    pub history: History,
    /// The transactions up to this zxid do not travel, because the leader has them or the link is too
    /// slow for them.
    pub known: Zxid,
    /// The end of what the follower has, with the pieces that the leader has sent so far.
    pub received: Zxid,
}

interleave_sim::timers! {
    enum Timer {
        /// A follower has not heard from its leader, or a leader checks that a majority still answers.
        Election = "election",
        /// The leader's next heartbeat is due. Other servers repeat a message that has no answer.
        Heartbeat = "heartbeat",
        /// A majority agrees on a candidate, and no better one has appeared: the election ends.
        Finalize = "finalize",
        /// A follower has written the history of its new leader to disk.
        Disk = "disk",
    }
}

impl Protocol for Zab {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const TOPICS: &'static [&'static str] = &["log", "activity", "zxid", "held", "discarded"];
    const TAKES_USERS: bool = true;
    const RATES: &'static [u32] = interleave_sim::load::HIGH_RATES;
    const ALARMS: &'static [&'static str] = &[info::Note::ElectionStarted.id()];
    type State = State;
    type Msg = Msg;
    type Service = KeyValue;
    type Monitor = properties::Monitor;

    fn new(params: &Params) -> Zab {
        Zab {
            servers: params.servers,
            timeout_us: Param::TIMEOUT.get(params),
            heartbeat_us: Param::HEARTBEAT.get(params),
            finalize_us: Param::FINALIZE.get(params),
            disk_us: Param::DISK.get(params),
            flaws: Flaws {
                ack_before_disk: Flaw::AckBeforeDisk.is_on(params),
                epoch_before_history: Flaw::EpochBeforeHistory.is_on(params),
                rank_by_zxid: Flaw::RankByZxid.is_on(params),
                no_truncation: Flaw::NoTruncation.is_on(params),
                epoch_forgotten: Flaw::EpochForgotten.is_on(params),
            },
        }
    }

    fn init(&self, me: NodeId) -> State {
        State::new(me)
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Zab>) {
        self.look(state, cx);
    }

    /// The paper's persistent variables: the promised epoch, the current epoch and the history.
    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        let mut state = old.after_crash();
        if self.flaws.epoch_forgotten {
            state.accepted_epoch = state.history.last().epoch;
        }
        state
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Zab>) {
        match msg {
            Msg::Vote(vote) => self.on_vote(state, from, vote, cx),
            Msg::FollowerInfo { accepted_epoch } => {
                self.on_follower_info(state, from, accepted_epoch, cx);
            }
            Msg::NewEpoch { epoch, last } => self.on_new_epoch(state, from, (epoch, last), cx),
            Msg::AckEpoch(ack) => self.on_ack_epoch(state, from, ack, cx),
            Msg::NewLeader { epoch, history, is_partial, .. } => {
                self.on_new_leader(state, from, epoch, (history, is_partial), cx);
            }
            Msg::AckLeader { stored } => self.on_ack_leader(state, from, stored, cx),
            Msg::UpToDate { committed } => self.on_up_to_date(state, from, committed, cx),
            Msg::Propose(transaction) => self.on_propose(state, from, transaction, cx),
            Msg::Ack { stored, is_behind } => self.on_ack(state, from, (stored, is_behind), cx),
            Msg::Pong { stored } => self.on_ack(state, from, (stored, false), cx),
            Msg::Commit { committed } => self.on_commit(state, from, committed, cx),
            Msg::Ping { committed } => self.on_ping(state, from, committed, cx),
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Zab>) {
        match Timer::from(timer) {
            Timer::Election => self.on_election_timeout(state, cx),
            Timer::Heartbeat => match state.role {
                Role::Looking(Election { is_finalizing: true, .. }) => {}
                Role::Looking(_) => self.repeat_vote(state, cx),
                Role::Following(ref it) if is_jammed(it.leader, cx) => self.reset_heartbeat(cx),
                Role::Following(_) => self.answer_leader(state, cx),
                Role::Leading(_) => self.send_heartbeats(state, cx),
            },
            Timer::Finalize => self.end_election(state, cx),
            Timer::Disk => self.on_history_written(state, cx),
        }
    }

    fn on_request(&self, state: &mut State, request: Request<KeyValueOp>, cx: &mut Cx<'_, Zab>) {
        self.take_request(state, request, cx);
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        size_with(match msg {
            Msg::Propose(_) => 1,
            Msg::AckEpoch(AckEpoch { history, known, .. })
            | Msg::NewLeader { history, known, .. } => {
                (history.len() - history.count_to(*known)) as usize
            }
            _ => 0,
        })
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(self, state, names)
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        view::message(msg, card::words(msg, names))
    }

    fn message_words(&self, msg: &Msg, names: NodeNames) -> String {
        card::words(msg, names)
    }

    fn is_background(&self, msg: &Self::Msg) -> bool {
        matches!(msg, Msg::Ping { .. } | Msg::Pong { .. })
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Zab>) -> Card {
        card::card(&servers.states[node.index()], servers.up[node.index()], servers.names)
    }

    fn remark(&self, servers: &Servers<'_, Zab>) -> Option<Remark> {
        card::remark(servers)
    }

    fn picture(&self, servers: &Servers<'_, Zab>) -> Vec<Panel> {
        vec![view::logs(servers)]
    }

    fn observe(
        &self,
        monitor: &mut properties::Monitor,
        servers: &Servers<'_, Zab>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        monitor.observe(servers, node, verdicts);
    }

    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        story::story(params, rng)
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let Zab { timeout_us, heartbeat_us, finalize_us, disk_us, .. } = Zab::new(params);
        let step = heartbeat_us + finalize_us + disk_us + 2 * round_trip;
        let hasty = warnings::unless_longer(
            (Param::TIMEOUT.name, timeout_us),
            ("`heartbeat`, `finalize`, `disk` and two round trips together", step),
            "servers may give up a leader that works",
        );
        hasty.into_iter().collect()
    }

    /// Allows for some elections whose winner does not get a majority of followers.
    fn recovery_time(params: &Params) -> Time {
        12 * Param::TIMEOUT.get(params)
    }

    fn unrecovered(&self, servers: &Servers<'_, Zab>) -> Option<String> {
        let has_leader = servers.states.iter().any(|state| state.is_established());
        let vacancy = (!has_leader).then(|| "no server leads".to_string());
        vacancy.or_else(|| servers.difference("transactions delivered", |state| state.delivered))
    }

    fn position(&self, node: NodeId, servers: &Servers<'_, Self>) -> Option<u64> {
        Some(servers.states[node.index()].delivered)
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["follower"]
    }
}

impl Zab {
    /// Returns true if a set of servers is a majority.
    fn is_quorum(&self, servers: u64) -> bool {
        servers.count_ones() >= majority(self.servers)
    }

    /// Gives the leader, or its followers, a full timeout for their next message.
    fn reset_timeout(&self, cx: &mut Cx<'_, Zab>) {
        cx.set_timer(Timer::Election, self.timeout_us, self.timeout_us);
    }

    fn reset_heartbeat(&self, cx: &mut Cx<'_, Zab>) {
        cx.set_timer(Timer::Heartbeat, self.heartbeat_us, self.heartbeat_us);
    }
}
