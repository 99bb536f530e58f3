//! The static description of the protocol: parameters, flaws, roles and properties.

use super::commands::COMMANDS;
use super::membership::Changes;
use super::notes::Note;
use super::read_index::ReadPath;
use super::replication::BackUp;
use super::{Msg, Timer};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "raft",
    title: "Raft",
    summary: "Servers elect a leader, which copies the same log of commands to all of them.",
    reference: "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, \
                USENIX ATC 2014 (extended version)",
    revision: 5,
    servers: Count { default: 5, min: 1, max: interleave_blocks::quorum::SERVERS_MAX as u32 },
    clients: Count { default: 1, min: 0, max: 8 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: ROLES,
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: COMMANDS,
    stage: &[
        StagePart::Graph,
        StagePart::Rows(LogWords { place: "index", settled: "known to be committed" }),
    ],
    clocks: &[],
    properties: Property::INFOS,
    authority: Some((Note::BecameLeader.id(), Note::SteppedDown.id())),
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// How long a server waits for a leader: each time a random time in this range.
        ELECTION: Range = "election" {
            default: (150 * MILLISECOND, 300 * MILLISECOND),
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// How often a leader sends a heartbeat. It should be well below the election timeout.
        HEARTBEAT: Duration = "heartbeat" {
            default: 50 * MILLISECOND,
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// The maximum number of entries in one AppendEntries message.
        BATCH: Count = "batch" { default: 16, bounds: 1..=1024 },
        /// Whether a leader starts its term with an entry that does nothing (§8), so that entries
        /// of earlier terms are committed with it.
        NO_OP: Flag = "no_op" { default: true },
        /// After how many applied entries a server replaces them by a snapshot (§7); 0 for never.
        SNAPSHOT: Count = "snapshot" { default: 0, bounds: 0..=1000 },
        /// How servers are added and removed: one voter at a time, or by joint consensus (§6).
        CHANGES: Choice<Changes> = "changes" {
            "off" => Changes::Off,
            "single" => Changes::Single,
            "joint" => Changes::Joint,
        },
        /// How many of the last servers begin outside the cluster.
        SPARES: Count = "spares" { default: 0, bounds: 0..=8 },
        /// Whether a server asks if it could win, before it starts a new term (PreVote).
        PRE_VOTE: Flag = "pre_vote" { default: false },
        /// Whether a leader steps down if no majority answers it, and servers with a live leader
        /// ignore candidates (CheckQuorum).
        CHECK_QUORUM: Flag = "check_quorum" { default: false },
        /// Whether a leader can hand its leadership to another server.
        TRANSFER: Flag = "transfer" { default: false },
        /// How a leader serves a read: through the log, after a round of heartbeats (ReadIndex), or
        /// at once under a lease, which needs `check_quorum`. Followers serve reads too with
        /// `follower` (ReadIndex) and `stale` (without any check).
        READS: Choice<ReadPath> = "reads" {
            "log" => ReadPath::Log,
            "index" => ReadPath::Index,
            "lease" => ReadPath::Lease,
            "follower" => ReadPath::Follower,
            "stale" => ReadPath::Stale,
        },
        /// By how many percent a clock may run too fast or too slow without breaking a lease.
        MAX_DRIFT: Count = "max_drift" { default: 10, bounds: 0..=50 },
        /// How far a leader lowers nextIndex after a refusal: past a whole term (§5.3), or by one
        /// entry (Figure 2).
        BACK_UP: Choice<BackUp> = "back_up" {
            "term" => BackUp::Term,
            "entry" => BackUp::Entry,
        },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A leader counts entries of earlier terms as committed once a majority has them, and
        /// therefore starts its term without a no-op.
        CommitOldTerm = "commit_old_term" {
            source: "§5.4.2 and Figure 8: only entries of the current term are committed by \
                     counting",
            caught_by: [Property::LeaderCompleteness, Property::StateMachineSafety],
        },
        /// A server forgets its vote in a crash, so it may vote twice in a term.
        VoteNotPersisted = "vote_not_persisted" {
            source: "Figure 2: votedFor is persistent state",
            caught_by: [
                Property::ElectionSafety,
                Property::LeaderCompleteness,
                Property::StateMachineSafety,
            ],
        },
        /// A server votes even for candidates whose log is less up to date than its own.
        VoteWithoutLogCheck = "vote_without_log_check" {
            source: "§5.4.1: the voter denies its vote if its own log is more up-to-date",
            caught_by: [Property::LeaderCompleteness, Property::StateMachineSafety],
        },
        /// Half of the servers, rounded down, count as a quorum.
        QuorumTooSmall = "quorum_too_small" {
            source: "§5.2: votes from a majority of the servers in the full cluster",
            caught_by: [
                Property::ElectionSafety,
                Property::LeaderCompleteness,
                Property::StateMachineSafety,
            ],
        },
        /// A follower keeps entries that conflict with what its leader sends.
        NoTruncation = "no_truncation" {
            source: "Figure 2, AppendEntries, rule 3: delete the existing entry and all that \
                     follow it",
            caught_by: [
                Property::LogMatching,
                Property::LeaderCompleteness,
                Property::StateMachineSafety,
            ],
        },
        /// A follower accepts new entries although the entry before them differs from its leader's.
        PreviousTermIgnored = "previous_term_ignored" {
            source: "Figure 2, AppendEntries, rule 2: the entry at prevLogIndex must have \
                     prevLogTerm",
            caught_by: [
                Property::LogMatching,
                Property::LeaderCompleteness,
                Property::StateMachineSafety,
            ],
        },
        /// Servers do not remember finished requests, so a repeated request takes effect again.
        ApplyTwice = "apply_twice" {
            source: "§8: if it receives a command whose serial number has already been executed, \
                     it responds immediately without re-executing the request",
            caught_by: [Property::ExactlyOnce],
        },
        /// A leader saves an entry: a new put replaces its last, uncommitted put of that key.
        EntryOverwritten = "entry_overwritten" {
            source: "§5.3: a leader never overwrites or deletes entries in its own log",
            caught_by: [Property::LeaderAppendOnly],
        },
        /// With reads=index or lease: a leader answers a read without checking that it still leads.
        LocalRead = "local_read" {
            source: "§8: a leader must check whether it has been deposed before it processes a \
                     read",
            caught_by: [Property::FreshReads],
        },
        /// With reads=index or lease: the reply to a heartbeat from before a read confirms that
        /// read.
        LateReplyConfirms = "late_reply_confirms" {
            source: "Dissertation §6.4: the leader issues a new round of heartbeats",
            caught_by: [Property::FreshReads],
        },
        /// With reads=lease: a lease lasts a whole election timeout, as if clocks did not drift.
        LeaseIgnoresDrift = "lease_ignores_drift" {
            source: "Dissertation §6.4.1: the election timeout divided by the bound on clock drift",
            caught_by: [Property::FreshReads],
        },
        /// With changes: servers switch directly to any new set of voters.
        DirectSwitch = "direct_switch" {
            source: "§6 and Figure 10: the old and the new voters can form two separate majorities",
            caught_by: [
                Property::ElectionSafety,
                Property::LeaderCompleteness,
                Property::StateMachineSafety,
            ],
        },
        /// A new leader changes the voters before it has committed an entry of its term. With
        /// changes=single, that is unsafe.
        ChangeBeforeCommit = "change_before_commit" {
            source: "Ongaro, bug in single-server membership changes, raft-dev, July 2015",
            caught_by: [
                Property::ElectionSafety,
                Property::LeaderCompleteness,
                Property::StateMachineSafety,
            ],
        },
        /// With snapshots: a snapshot has the keys and values, but not the clients' sessions.
        SnapshotWithoutSessions = "snapshot_without_sessions" {
            source: "§8: the state machine tracks the latest serial number of each client",
            caught_by: [Property::ExactlyOnce],
        },
        /// A follower deletes all entries after those of an AppendEntries, even if it is a late one.
        LateAppendTruncates = "late_append_truncates" {
            source: "Figure 2, AppendEntries, rule 3: only if an existing entry conflicts",
            caught_by: [Property::LeaderCompleteness, Property::StateMachineSafety],
        },
        /// Every message restarts the election timer, even that of a candidate that is refused.
        AnyMessageResetsTimer = "any_message_resets_timer" {
            source: "Figure 2, Followers: AppendEntries from the current leader, or a granted vote",
            caught_by: [Property::TimelyCandidacy],
        },
        /// A follower commits its log up to leaderCommit, even entries that it has not compared.
        CommitWithoutMinimum = "commit_without_minimum" {
            source: "Figure 2, AppendEntries, rule 5: min(leaderCommit, index of last new entry)",
            caught_by: [Property::StateMachineSafety],
        },
    }
}

const ROLES: &[RoleInfo] = &[
    RoleInfo::new(
        "leader",
        "leaders",
        Tone::Leading,
        "Accepts requests, appends them to its log and sends the log to the others.",
    ),
    RoleInfo::new(
        "candidate",
        "candidates",
        Tone::Trying,
        "Asks the others for their votes in a new term.",
    ),
    RoleInfo::new(
        "follower",
        "followers",
        Tone::Following,
        "Answers leaders and candidates; becomes a candidate if it hears from no leader.",
    ),
    RoleInfo::new(
        "learner",
        "learners",
        Tone::Following,
        "Receives the log, but does not count for a majority.",
    ),
    RoleInfo::new(
        "spare",
        "spares",
        Tone::Neutral,
        "Is not a member of the cluster, as far as it knows.",
    ),
];

interleave_sim::properties! {
    pub(super) enum Property {
        /// At most one leader can be elected in a given term.
        ElectionSafety = "election_safety" {
            kind: Always,
            title: "Election safety",
            source: "Figure 3; §5.2",
        },
        /// A leader never overwrites or deletes entries in its log; it only appends new entries.
        LeaderAppendOnly = "leader_append_only" {
            kind: Always,
            title: "Leader append-only",
            source: "Figure 3; §5.3",
        },
        /// If two logs contain an entry with the same index and term, then the logs are identical
        /// in all entries up through the given index.
        LogMatching = "log_matching" {
            kind: Always,
            title: "Log matching",
            source: "Figure 3; §5.3",
        },
        /// If a log entry is committed in a given term, then that entry will be present in the logs
        /// of the leaders for all higher-numbered terms.
        LeaderCompleteness = "leader_completeness" {
            kind: Always,
            title: "Leader completeness",
            source: "Figure 3; §5.4",
        },
        /// If a server has applied a log entry at a given index to its state machine, no other
        /// server will ever apply a different log entry for the same index.
        StateMachineSafety = "state_machine_safety" {
            kind: Always,
            title: "State machine safety",
            source: "Figure 3; §5.4.3",
        },
        /// Each request of a client takes effect at most once.
        ExactlyOnce = "exactly_once" {
            kind: Always,
            title: "Exactly once",
            source: "§8",
        },
        /// Some server leads a term.
        LeaderElected = "leader_elected" {
            kind: Sometimes,
            title: "A leader is elected",
            source: "§5.2",
        },
        /// A second term has a leader as well.
        LeaderReplaced = "leader_replaced" {
            kind: Sometimes,
            title: "A leader is replaced",
            source: "§5.2",
        },
        /// Some entry is committed.
        EntryCommitted = "entry_committed" {
            kind: Sometimes,
            title: "An entry is committed",
            source: "§5.3",
        },
        /// A client's request takes effect on a state machine.
        CommandApplied = "command_applied" {
            kind: Sometimes,
            title: "A command is applied",
            source: "§5.3, §8",
        },
        /// A follower deletes entries that conflict with its leader's.
        LogRepaired = "log_repaired" {
            kind: Sometimes,
            title: "A log is repaired",
            source: "§5.3",
        },
        /// A read that bypasses the log sees every write to its key that any server had applied
        /// when the read arrived.
        FreshReads = "fresh_reads" {
            kind: Always,
            title: "Fresh reads",
            source: "§8",
        },
        /// No voter whose timers fire on time watches terms pass for five election timeouts without
        /// following a leader, voting or campaigning.
        TimelyCandidacy = "timely_candidacy" {
            kind: Always,
            title: "Timely candidacy",
            source: "§5.2",
        },
    }
}

pub(super) const KNOBS: &[Knob] = &[
    Knob {
        param: Param::ELECTION.name,
        label: "Election timeout",
        stops: &["10ms..30ms", "50ms..100ms", "150ms..300ms", "600ms..1200ms"],
    },
    Knob {
        param: Param::HEARTBEAT.name,
        label: "Time between heartbeats",
        stops: &["10ms", "50ms", "150ms", "400ms"],
    },
    Knob {
        param: Param::SNAPSHOT.name,
        label: "Entries per snapshot",
        stops: &["0", "2", "4", "8", "100"],
    },
];
