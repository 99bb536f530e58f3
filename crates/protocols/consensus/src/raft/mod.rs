//! # Raft: a replicated log under an elected leader
//!
//! ## Problem
//! Several servers keep replicas of a state machine, so that clients see one server that does not
//! fail, although servers crash and restart and the network loses, delays, duplicates and reorders
//! messages. Progress needs a majority of running servers that can communicate; safety never
//! depends on it.
//!
//! ## Idea
//! Time is divided into *terms*, each with at most one leader. Only the leader takes requests. It
//! appends them to its log and replicates the log to the others. When a majority has stored an
//! entry of the leader's own term, this entry and all before it are *committed*. Every later leader
//! needs the votes of a majority, so one of its voters has the entry, and servers do not vote for a
//! candidate whose log is less up to date than their own. Committed entries are applied in order.
//!
//! ## Messages
//! `RequestVote` and `AppendEntries` with the arguments of Figure 2. Their results travel as
//! messages of their own, `RequestVoteReply` and `AppendEntriesReply`. An AppendEntries without
//! entries is the heartbeat. `InstallSnapshot`, `PreVote` and `TimeoutNow` belong to extensions.
//!
//! ## Extensions
//! `election.rs`, `replication.rs` and `client.rs` are Figure 2. Each extension is off by default:
//!
//! | parameter | file | source |
//! |---|---|---|
//! | `snapshot` | `snapshot.rs` | §7 |
//! | `changes`, `spares` | `membership.rs`, `stickiness.rs` | §6; dissertation, chapter 4 |
//! | `pre_vote` | `pre_vote.rs` | dissertation §9.6 |
//! | `check_quorum` | `check_quorum.rs` | dissertation §6.2 |
//! | `transfer` | `transfer.rs` | dissertation §3.10 |
//! | `reads`, `max_drift` | `read_index.rs`, `lease.rs` | §8; dissertation §6.4 |
//! | `reads=follower`, `reads=stale` | `follower_reads.rs` | dissertation §6.4 |
//!
//! `given.rs`, `start.rs` and `completion.rs` set up the state of an exercise, `reachable.rs` judges
//! it, and `questions/` answers it.
//!
//! ## Guarantees
//! The five properties of Figure 3: election safety, leader append-only, log matching, leader
//! completeness, state machine safety; by the sessions of §8, that a request takes effect at most
//! once; and that a read which bypasses the log misses no write. All are checked after every event,
//! in `properties/`. None survives a lost disk, and reads under a lease need clocks that do not
//! drift by more than `max_drift`. With `reads=stale`, reads are only eventually consistent.
//! `timely_candidacy` is about progress: candidates that cannot win do not hold up the others.
//!
//! ## How to break it
//! Each flaw removes one rule: `commit_old_term` (§5.4.2, Figure 8), `vote_not_persisted` (§5.2,
//! Figure 2), `vote_without_log_check` (§5.4.1), `quorum_too_small` (§5.2), `no_truncation`,
//! `previous_term_ignored` and `entry_overwritten` (§5.3), `apply_twice` (§8). In the extensions:
//! `local_read`, `late_reply_confirms` and `lease_ignores_drift` (§8), `direct_switch` (§6, Figure
//! 10), `change_before_commit` (the bug of 2015), `snapshot_without_sessions` (§7, §8).
//! From Jon Gjengset's *Students' Guide to Raft*: `late_append_truncates`, `any_message_resets_timer`
//! and `commit_without_minimum`.
//!
//! ## What is left out, and where this differs from the paper
//! - Sessions never expire. A leader takes no snapshot while a follower catches up from the last one.
//! - Under a load, a follower holds back entries that have overtaken earlier ones (`reordering.rs`).
//! - The operator decides when a learner has caught up and becomes a voter, as in etcd. The
//!   dissertation's leader decides that itself.
//! - Followers forward neither writes nor commands. A read that reaches a new
//!   leader before its first commit goes through the log instead of waiting.
//! - A lost RequestVote is not resent in the same term: the next election is the retry. The next
//!   heartbeat makes up for a lost AppendEntries.
//! - Results are messages and may be late, duplicated or reordered. So an `AppendEntriesReply`
//!   names the request that it answers (`prevLogIndex`) and the last index at which the logs agree
//!   (`matchIndex`). The leader never derives these from its own log.
//! - §5.3 does not specify the answer of a follower whose log is too short. Here it names its last
//!   entry, and the leader skips all entries that cannot agree in one step (`replication.rs`).
//!   With `back_up=entry` it goes back one entry for each refusal, as in Figure 2.
//! - `matchIndex` starts anew if a follower keeps denying it, so that a new disk is filled.
//! - A leader informs its followers of a new commit index at once instead of with the next
//!   heartbeat. The paper allows either.
//! - A step at a server is atomic: what it stores is on stable storage before its messages leave.
//! - With the flaw `commit_old_term`, a leader does not append a no-op to its log. It commits
//!   entries of earlier terms by counting, so it needs none.
//!
//! ## Reference
//! Diego Ongaro and John Ousterhout, *In Search of an Understandable Consensus Algorithm*, USENIX
//! ATC 2014 (extended version): §5.1 terms and roles, §5.2 election, §5.3 replication, §5.4 safety,
//! §5.5 crashes, §5.6 timing, §8 clients; Figure 2 is the protocol, Figure 3 its properties. The
//! history variables of the checks follow the proof in Ongaro's dissertation (2014), appendix B.

use interleave_blocks::quorum::{SERVERS_MAX, Tally, bit, majority};
use interleave_blocks::warnings;
use interleave_model::spec::{Consistency, KeyValue, KeyValueOp, Shortcut};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Board, Card, MessageView, NodeView, Panel, Remark};
use interleave_sim::action::Action;
use interleave_sim::command::Command;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::load::size_with;
use interleave_sim::protocol::{Cx, Dashboard, Protocol, Question, Request, Servers, TimerTag};
use interleave_sim::rng::Rng;
use interleave_sim::rules::RuleGroup;
use interleave_sim::session::Setup;
use interleave_sim::truth::Truth;
use interleave_sim::verdict::Verdicts;
use interleave_sim::{Demand, Exceptions, GivenStates, Need};

pub mod configuration;
pub mod log;
pub mod state;

mod card;
mod check_quorum;
mod client;
mod commands;
mod completion;
mod election;
mod follower_reads;
mod fuzzing;
mod given;
mod dashboard;
mod info;
mod lease;
mod membership;
mod messages;
mod notes;
mod pre_vote;
mod properties;
mod questions;
mod reachable;
mod read_index;
mod reordering;
mod replication;
mod rules;
mod snapshot;
mod start;
mod stickiness;
#[cfg(test)]
mod tests;
mod transfer;
mod view;
mod winners;

use configuration::{Configuration, QuorumSize};
use info::{Flaw, Param, Property};
use membership::Changes;
pub use messages::*;
use notes::Note;
pub use questions::linked::link_answers;
use read_index::ReadPath;
use replication::BackUp;
use start::Start;
pub use state::State;

#[doc(hidden)]
pub use given::ENTRIES_MAX;

/// The parameters.
#[derive(Clone, Debug)]
pub struct Raft {
    servers: u32,
    election: (Time, Time),
    heartbeat_us: Time,
    batch: u64,
    no_op: bool,
    quorum: QuorumSize,
    /// How many applied entries lead to a snapshot; 0 for none.
    snapshot_every: u64,
    changes: Changes,
    /// The configuration before the first change.
    first_configuration: Configuration,
    pre_vote: bool,
    check_quorum: bool,
    transfer: bool,
    reads: ReadPath,
    max_drift_percent: u64,
    back_up: BackUp,
    flaws: Flaws,
    /// What follows from all `given` lines together.
    start: Start,
    /// False under `clock off`, where a timer waits until the script fires it.
    timers_run: bool,
}

/// The flaws: rules that are left out.
#[derive(Clone, Debug)]
struct Flaws {
    commit_old_term: bool,
    vote_not_persisted: bool,
    vote_without_log_check: bool,
    no_truncation: bool,
    previous_term_ignored: bool,
    apply_twice: bool,
    entry_overwritten: bool,
    local_read: bool,
    late_reply_confirms: bool,
    lease_ignores_drift: bool,
    direct_switch: bool,
    change_before_commit: bool,
    snapshot_without_sessions: bool,
    late_append_truncates: bool,
    any_message_resets_timer: bool,
    commit_without_minimum: bool,
}

interleave_sim::timers! {
    enum Timer {
        /// The server has not heard from a leader for too long: it starts an election.
        Election = "election",
        /// The leader's next heartbeat is due.
        Heartbeat = "heartbeat",
        /// The server has written a snapshot.
        Snapshot = "snapshot",
        /// The leader checks whether a majority has answered it.
        Quorum = "quorum",
        /// A transfer of the leadership has taken too long.
        Transfer = "transfer",
    }
}

impl Protocol for Raft {
    const INFO: &'static Info = &info::INFO;
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const DASHBOARD: Dashboard<Self> = dashboard::DASHBOARD;
    const QUESTIONS: &'static [Question<Self>] = questions::linked::QUESTIONS;
    const TOPICS: &'static [&'static str] = &[
        "lease",
        "waiting",
        "snapshot",
        "log",
        "voters",
        "data",
        "sessions",
        "saved_data",
        "saved_sessions",
        "majority",
        "reached",
        "promise",
    ];
    const TAKES_USERS: bool = true;
    const RATES: &'static [u32] = interleave_sim::load::HIGH_RATES;
    const ALARMS: &'static [&'static str] =
        &[Note::BecameCandidate.id(), Note::PollStarted.id(), Note::QuorumLost.id()];
    const NEEDS: &'static [Need] = &[
        Need::one_of(Flaw::LocalRead.id(), Param::READS.name, &["index", "lease", "follower"]),
        Need::one_of(
            Flaw::LateReplyConfirms.id(),
            Param::READS.name,
            &["index", "lease", "follower"],
        ),
        Need::one_of(Flaw::LeaseIgnoresDrift.id(), Param::READS.name, &["lease"]),
        Need::above_zero(Flaw::LeaseIgnoresDrift.id(), Param::MAX_DRIFT.name),
        Need::one_of(Flaw::DirectSwitch.id(), Param::CHANGES.name, &["single", "joint"]),
        Need::one_of(Flaw::ChangeBeforeCommit.id(), Param::CHANGES.name, &["single", "joint"]),
        Need::above_zero(Flaw::SnapshotWithoutSessions.id(), Param::SNAPSHOT.name),
        Need::one_of(Param::MAX_DRIFT.name, Param::READS.name, &["lease"]),
    ];
    const NODE_LISTS: &'static [&'static str] = &["voters", "voted_for", "readers"];
    const GIVEN: GivenStates = GivenStates::INDEPENDENT
        .unreachable(|setup| Raft::of_setup(setup).start.unreachable)
        .replaced(given::replaced);
    const EXCEPTIONS: Exceptions = Exceptions::NONE.beyond_repair(
        "without `no_op`, a leader commits the entries of earlier terms only with a \
         new request",
    );
    type State = State;
    type Msg = Msg;
    type Service = KeyValue;
    type Monitor = properties::Monitor;

    fn new(params: &Params) -> Raft {
        let flaws = Flaws {
            commit_old_term: Flaw::CommitOldTerm.is_on(params),
            vote_not_persisted: Flaw::VoteNotPersisted.is_on(params),
            vote_without_log_check: Flaw::VoteWithoutLogCheck.is_on(params),
            no_truncation: Flaw::NoTruncation.is_on(params),
            previous_term_ignored: Flaw::PreviousTermIgnored.is_on(params),
            apply_twice: Flaw::ApplyTwice.is_on(params),
            entry_overwritten: Flaw::EntryOverwritten.is_on(params),
            local_read: Flaw::LocalRead.is_on(params),
            late_reply_confirms: Flaw::LateReplyConfirms.is_on(params),
            lease_ignores_drift: Flaw::LeaseIgnoresDrift.is_on(params),
            direct_switch: Flaw::DirectSwitch.is_on(params),
            change_before_commit: Flaw::ChangeBeforeCommit.is_on(params),
            snapshot_without_sessions: Flaw::SnapshotWithoutSessions.is_on(params),
            late_append_truncates: Flaw::LateAppendTruncates.is_on(params),
            any_message_resets_timer: Flaw::AnyMessageResetsTimer.is_on(params),
            commit_without_minimum: Flaw::CommitWithoutMinimum.is_on(params),
        };
        let spares = Param::SPARES.get(params) as u32;
        let voters = (1 << params.servers.saturating_sub(spares).max(1)) - 1;
        Raft {
            servers: params.servers,
            election: Param::ELECTION.get(params),
            heartbeat_us: Param::HEARTBEAT.get(params),
            batch: Param::BATCH.get(params),
            no_op: Param::NO_OP.get(params) && !flaws.commit_old_term,
            quorum: if Flaw::QuorumTooSmall.is_on(params) {
                |voters| (voters / 2).max(1)
            } else {
                majority
            },
            snapshot_every: Param::SNAPSHOT.get(params),
            changes: Param::CHANGES.get(params),
            first_configuration: Configuration { voters, ..Configuration::default() },
            pre_vote: Param::PRE_VOTE.get(params),
            check_quorum: Param::CHECK_QUORUM.get(params),
            transfer: Param::TRANSFER.get(params),
            reads: Param::READS.get(params),
            max_drift_percent: Param::MAX_DRIFT.get(params),
            back_up: Param::BACK_UP.get(params),
            flaws,
            start: Start::default(),
            timers_run: true,
        }
    }

    fn of_setup(setup: &Setup) -> Raft {
        let raft = Raft::new(&setup.params);
        Raft { start: Start::new(&raft, setup), timers_run: !setup.manual, ..raft }
    }

    fn init(&self, me: NodeId) -> State {
        self.start.state(me)
    }

    fn on_wipe(&self, _old: &State, me: NodeId) -> State {
        State::new(me)
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Raft>) {
        if state.current_term > 0 {
            let (term, last) = (state.current_term, state.log.last_index());
            let kept = match self.flaws.vote_not_persisted {
                true => "only the term and the log",
                false => "the term, the vote and the log",
            };
            cx.report(Note::Restored, || [term.into(), last.into(), kept.into()]);
            self.assume_lease_granted(state, cx);
        }
        self.reset_election_timer(cx);
        self.apply_committed(state, cx);
        // Only a `given` line lets a server start as a leader.
        if state.is_leader() {
            self.announce_victory(state, cx);
            self.begin_leading(state, cx);
        }
    }

    /// Persistent state on all servers: currentTerm, votedFor, log[].
    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        let mut state = old.after_crash();
        if self.flaws.vote_not_persisted {
            state.voted_for = None;
        }
        state
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Raft>) {
        if self.flaws.any_message_resets_timer && !state.is_leader() {
            // The harm depends on time. A read of the clock makes the exhaustive search name that gap.
            _ = cx.clock();
            self.reset_election_timer(cx);
        }
        if let Msg::RequestVote(request) = &msg
            && self.ignores(state, request, cx)
        {
            return cx.report(Note::CandidateIgnored, || [from.into()]);
        }
        // All servers: if RPC request or response contains term T > currentTerm: set
        // currentTerm = T, convert to follower.
        if msg.term() > state.current_term && !matches!(msg, Msg::PreVote(_)) {
            self.adopt_term(state, msg.term(), cx);
        }
        match msg {
            Msg::RequestVote(request) => self.on_request_vote(state, from, &request, cx),
            Msg::RequestVoteReply(reply) => self.on_request_vote_reply(state, from, &reply, cx),
            Msg::AppendEntries(request) => self.take_in_order(state, from, request, cx),
            Msg::AppendEntriesReply(reply) => self.on_append_entries_reply(state, from, &reply, cx),
            Msg::InstallSnapshot { term, snapshot, chunk } => {
                self.on_install_snapshot(state, from, term, (snapshot, chunk), cx);
            }
            Msg::InstallSnapshotReply { term, match_index, partial } => {
                self.on_install_snapshot_reply(state, from, term, (match_index, partial), cx);
            }
            Msg::PreVote(request) => self.on_pre_vote(state, from, &request, cx),
            Msg::PreVoteReply { next_term, granted: true, .. } => {
                self.on_pre_vote_granted(state, from, next_term, cx);
            }
            Msg::PreVoteReply { granted: false, .. } => {}
            Msg::TimeoutNow { term } => self.on_timeout_now(state, term, cx),
            Msg::ReadIndex { request, .. } => self.on_read_index(state, from, &request, cx),
            Msg::ReadIndexReply { request, read_index, .. } => {
                follower_reads::on_read_index_reply(state, request, read_index, cx);
            }
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Raft>) {
        match Timer::from(timer) {
            Timer::Election => self.on_election_timeout(state, cx),
            Timer::Heartbeat => self.on_heartbeat_timeout(state, cx),
            Timer::Snapshot => self.on_snapshot_timeout(state, cx),
            Timer::Quorum => self.on_quorum_timeout(state, cx),
            Timer::Transfer => self.on_transfer_timeout(state, cx),
        }
    }

    fn on_command(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Raft>) {
        if let Err(why) = self.execute(state, command, cx) {
            cx.report(Note::CommandRefused, || [why.into()]);
        }
    }

    fn shortcuts(&self, state: &State, _me: NodeId, names: NodeNames) -> Vec<Shortcut> {
        self.offers(state, names)
    }

    fn on_request(&self, state: &mut State, request: Request<KeyValueOp>, cx: &mut Cx<'_, Raft>) {
        self.take_request(state, request, cx);
    }

    fn first_server(&self, op: &KeyValueOp, client: NodeId, _calls: u64) -> Option<NodeId> {
        self.is_for_any_server(op).then(|| self.read_server(client))
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn size(msg: &Msg) -> u64 {
        size_with(match msg {
            Msg::AppendEntries(request) => request.entries.as_ref().map_or(0, |it| it.len()),
            Msg::InstallSnapshot { chunk, .. } => (chunk.end - chunk.start) as usize,
            _ => 0,
        })
    }

    fn view(&self, state: &State, names: NodeNames) -> NodeView {
        view::node(self, state, names)
    }

    fn message_view(&self, msg: &Msg, names: NodeNames) -> MessageView {
        view::message(msg, names)
    }

    fn message_words(&self, msg: &Msg, names: NodeNames) -> String {
        match msg {
            Msg::AppendEntries(request) if self.back_up == BackUp::Entry => {
                card::probe_words(request)
            }
            // Without clients, only no-ops are committed.
            Msg::AppendEntries(AppendEntries { entries: None, leader_commit, .. })
                if names.clients > 0 && *leader_commit > 0 =>
            {
                format!("heartbeat, committed: {leader_commit}")
            }
            _ => card::words(msg),
        }
    }

    fn is_background(&self, msg: &Msg) -> bool {
        // An empty AppendEntries may be a probe.
        self.back_up == BackUp::Term && card::is_background(msg)
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        card::card(self, &servers.states[node.index()], servers.names)
    }

    fn true_board(&self, board: &mut Board, servers: &Servers<'_, Self>, truth: Truth<'_>) {
        for (card, state) in board.cards.iter_mut().zip(servers.states) {
            if let Some(end) = self.lease_end(state) {
                card::add_lease(card, end, truth.monotonic(state.me));
            }
            card::offer_promise(card, self, state, truth.monotonic(state.me));
        }
    }

    fn remark(&self, servers: &Servers<'_, Self>) -> Option<Remark> {
        card::remark(servers)
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        vec![view::logs(self, servers)]
    }

    fn warnings(params: &Params, round_trip: Time) -> Vec<String> {
        let election = Param::ELECTION.get(params);
        let heartbeat = Param::HEARTBEAT.get(params);
        let mut warnings = warnings::of_elections(election, heartbeat, round_trip);
        if Param::SPARES.get(params) >= params.servers.into() {
            warnings.push(
                "`spares` should be less than `nodes`, because n1 always votes at first.".into(),
            );
        }
        if Param::READS.get(params) == ReadPath::Lease && !Param::CHECK_QUORUM.get(params) {
            warnings.push(
                "`reads=lease` needs `check_quorum=on`, or a leader without a majority may keep its \
                 followers from electing another."
                    .into(),
            );
        }
        warnings
    }

    fn bottleneck(params: &Params, demand: Demand) -> Option<String> {
        let is_fast = Time::from(demand.rate) * demand.network.round_trip() > SECOND / 2;
        (is_fast && Param::BACK_UP.get(params) == BackUp::Entry).then(|| {
            "with `back_up=entry`, a repair takes a round trip for each entry, which is slow at \
             this load."
                .to_string()
        })
    }

    /// Allows for some elections without a winner.
    fn recovery_time(params: &Params) -> Time {
        12 * Param::ELECTION.get(params).1
    }

    fn unrecovered(&self, servers: &Servers<'_, Raft>) -> Option<String> {
        self.unrepaired(servers)
    }

    /// Without a no-op, a leader commits the entries of earlier terms only with a new request.
    fn is_beyond_repair(&self, servers: &Servers<'_, Raft>) -> bool {
        let waits =
            |it: &State| it.is_leader() && it.log.term(it.log.last_index()) < Some(it.current_term);
        !self.no_op && servers.states.iter().any(|state| waits(state))
    }

    fn observe(
        &self,
        monitor: &mut properties::Monitor,
        servers: &Servers<'_, Raft>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        monitor.observe(self, servers, node, verdicts);
    }

    fn observe_truth(
        &self,
        monitor: &mut properties::Monitor,
        (servers, truth): (&Servers<'_, Raft>, Truth<'_>),
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        if self.timers_run {
            monitor.timely_candidacy(self, servers, node, truth, verdicts);
        }
    }

    fn waive(&self, verdicts: &mut Verdicts) {
        if self.flaws.any_message_resets_timer && !self.timers_run {
            verdicts.waive(Property::TimelyCandidacy, Some("without a clock, no timer runs out"));
        }
        if self.reads == ReadPath::Stale {
            verdicts.waive(Property::FreshReads, Some("servers answer reads from their own state"));
        }
    }

    fn promise(&self) -> Consistency {
        if self.reads == ReadPath::Stale {
            Consistency::Eventual
        } else {
            Consistency::Linearizable
        }
    }

    fn given(&self, state: &mut State, words: &[&str]) -> Result<(), String> {
        given::given(self.servers, state, words)?;
        self.start.complete(state, words)
    }

    fn tolerates_action(params: &Params, action: &Action) -> bool {
        fuzzing::tolerates(params, action)
    }

    fn focus(params: &mut Params, rng: &mut Rng) {
        fuzzing::focus(params, rng);
    }

    fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
        fuzzing::story(params, rng)
    }

    fn position(&self, node: NodeId, servers: &Servers<'_, Self>) -> Option<u64> {
        let state = &servers.states[node.index()];
        let ahead = servers.states.iter().max_by_key(|state| state.last_applied)?;
        (self.configuration(ahead).members() & bit(node) != 0).then_some(state.last_applied)
    }

    fn replaceable(_params: &Params) -> &'static [&'static str] {
        &["follower"]
    }
}

impl Raft {
    /// Without a no-op, the servers learn what is committed only from the next request.
    fn unrepaired(&self, servers: &Servers<'_, Raft>) -> Option<String> {
        if !servers.states.iter().any(|state| state.is_leader()) {
            return Some("no server leads".to_string());
        }
        let ahead = servers.states.iter().max_by_key(|state| state.last_applied)?;
        let configuration = self.configuration_at(ahead, ahead.last_applied);
        let mut members =
            servers.states.iter().filter(|it| configuration.members() & bit(it.me) != 0);
        let first = members.next().filter(|_| self.no_op)?;
        let other = members
            .find(|it| (it.last_applied, &it.machine) != (first.last_applied, &first.machine));
        let Some(other) = other else {
            return configuration
                .is_joint()
                .then(|| "the configuration is still joint".to_string());
        };
        let what =
            if other.last_applied == first.last_applied { "states" } else { "entries applied" };
        let (first, other) = (servers.names.name(first.me), servers.names.name(other.me));
        Some(format!("{first} and {other} have different {what}"))
    }

    /// The word for a quorum: `majority`, unless a flaw has made it smaller.
    fn quorum_word(&self) -> &'static str {
        let servers = SERVERS_MAX as u32;
        if (self.quorum)(servers) == majority(servers) { "majority" } else { "quorum" }
    }

    /// Returns true if these servers are a quorum of the server's configuration (§5.2, §6).
    fn is_quorum(&self, state: &State, servers: u64) -> bool {
        self.configuration(state).tally(servers, 0, self.quorum) == Tally::Won
    }

    /// The votes of the election in which the server is a candidate.
    fn tally(&self, state: &State) -> Tally {
        self.configuration(state).tally(state.votes_granted, state.votes_refused, self.quorum)
    }
}
