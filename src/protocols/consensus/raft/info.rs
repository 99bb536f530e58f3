//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::{Msg, Timer};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND};
use crate::view::Tone;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "raft",
    title: "Raft",
    summary: "Servers elect a leader, which copies the same log of commands to all of them.",
    reference: "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, \
                USENIX ATC 2014",
    revision: 1,
    servers: Count {
        default: 5,
        min: 1,
        max: crate::protocols::blocks::quorum::SERVERS_MAX as u32,
    },
    clients: Count { default: 1, min: 0, max: 8 },
    params: PARAMS,
    flaws: FLAWS,
    roles: ROLES,
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[],
    stage: &[
        StagePart::Graph,
        StagePart::Rows(LogWords { place: "index", settled: "known to be committed" }),
    ],
    clocks: &[],
    properties: PROPERTIES,
    authority: Some(("became_leader", "stepped_down")),
    notes: NOTES,
};

const PARAMS: &[ParamInfo] = &[
    ParamInfo::range(
        "election",
        (150 * MILLISECOND, 300 * MILLISECOND),
        MILLISECOND..=60 * SECOND,
        "How long a server waits for a leader: each time a random time in this range.",
    ),
    ParamInfo::duration(
        "heartbeat",
        50 * MILLISECOND,
        MILLISECOND..=60 * SECOND,
        "How often a leader sends a heartbeat. It should be well below the election timeout.",
    ),
    ParamInfo::count(
        "batch",
        16,
        1..=1024,
        "The maximum number of entries in one AppendEntries message.",
    ),
    ParamInfo::flag(
        "no_op",
        true,
        "Whether a leader starts its term with an entry that does nothing (§8), so that \
              entries of earlier terms are committed with it.",
    ),
];

const FLAWS: &[FlawInfo] = &[
    FlawInfo {
        id: "commit_old_term",
        doc: "A leader counts entries of earlier terms as committed once a majority has them, and \
              therefore starts its term without a no-op.",
        source: "§5.4.2 and Figure 8: only entries of the current term are committed by counting",
        caught_by: &["leader_completeness", "state_machine_safety"],
    },
    FlawInfo {
        id: "vote_not_persisted",
        doc: "A server forgets its vote in a crash, so it may vote twice in a term.",
        source: "Figure 2: votedFor is persistent state",
        caught_by: &["election_safety", "leader_completeness", "state_machine_safety"],
    },
    FlawInfo {
        id: "vote_without_log_check",
        doc: "A server votes even for candidates whose log is less up to date than its own.",
        source: "§5.4.1: the voter denies its vote if its own log is more up-to-date",
        caught_by: &["leader_completeness", "state_machine_safety"],
    },
    FlawInfo {
        id: "quorum_too_small",
        doc: "Half of the servers, rounded down, count as a majority.",
        source: "§5.2: votes from a majority of the servers in the full cluster",
        caught_by: &["election_safety", "leader_completeness", "state_machine_safety"],
    },
    FlawInfo {
        id: "no_truncation",
        doc: "A follower keeps entries that conflict with what its leader sends.",
        source: "Figure 2, AppendEntries, rule 3: delete the existing entry and all that follow it",
        caught_by: &["log_matching", "leader_completeness", "state_machine_safety"],
    },
    FlawInfo {
        id: "previous_term_ignored",
        doc: "A follower accepts new entries although the entry before them differs from its \
              leader's.",
        source: "Figure 2, AppendEntries, rule 2: the entry at prevLogIndex must have prevLogTerm",
        caught_by: &["log_matching", "leader_completeness", "state_machine_safety"],
    },
    FlawInfo {
        id: "apply_twice",
        doc: "Servers do not remember finished requests, so a repeated request takes effect again.",
        source: "§8: if it receives a command whose serial number has already been executed, it \
                 responds immediately without re-executing the request",
        caught_by: &["exactly_once"],
    },
    FlawInfo {
        id: "entry_overwritten",
        doc: "A leader saves an entry: a new put replaces its last, uncommitted put of that key.",
        source: "§5.3: a leader never overwrites or deletes entries in its own log",
        caught_by: &["leader_append_only"],
    },
];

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
];

const PROPERTIES: &[PropertyInfo] = &[
    PropertyInfo::always(
        "election_safety",
        "Election safety",
        "At most one leader can be elected in a given term.",
        "Figure 3; §5.2",
    ),
    PropertyInfo::always(
        "leader_append_only",
        "Leader append-only",
        "A leader never overwrites or deletes entries in its log; it only appends new entries.",
        "Figure 3; §5.3",
    ),
    PropertyInfo::always(
        "log_matching",
        "Log matching",
        "If two logs contain an entry with the same index and term, then the logs are identical \
         in all entries up through the given index.",
        "Figure 3; §5.3",
    ),
    PropertyInfo::always(
        "leader_completeness",
        "Leader completeness",
        "If a log entry is committed in a given term, then that entry will be present in the logs \
         of the leaders for all higher-numbered terms.",
        "Figure 3; §5.4",
    ),
    PropertyInfo::always(
        "state_machine_safety",
        "State machine safety",
        "If a server has applied a log entry at a given index to its state machine, no other \
         server will ever apply a different log entry for the same index.",
        "Figure 3; §5.4.3",
    ),
    PropertyInfo::always(
        "exactly_once",
        "Exactly once",
        "Each request of a client takes effect at most once.",
        "§8",
    ),
    PropertyInfo::sometimes(
        "leader_elected",
        "A leader is elected",
        "Some server leads a term.",
        "§5.2",
    ),
    PropertyInfo::sometimes(
        "leader_replaced",
        "A leader is replaced",
        "A second term has a leader as well.",
        "§5.2",
    ),
    PropertyInfo::sometimes(
        "entry_committed",
        "An entry is committed",
        "Some entry is committed.",
        "§5.3",
    ),
    PropertyInfo::sometimes(
        "command_applied",
        "A command is applied",
        "A client's request takes effect on a state machine.",
        "§5.3, §8",
    ),
    PropertyInfo::sometimes(
        "log_repaired",
        "A log is repaired",
        "A follower deletes entries that conflict with its leader's.",
        "§5.3",
    ),
];

use Importance::{Detail, Step, Turn};

const NOTES: &[NoteInfo] = &[
    NoteInfo::new(
        "restored",
        Detail,
        "A server starts with what is on its stable storage.",
        "term {0}, log length {1}",
        "{node} starts with the term, the vote and the log from its disk.",
    ),
    NoteInfo::new(
        "became_candidate",
        Step,
        "The election timeout has run out, so the server starts an election.",
        "asks for votes in term {0}",
        "{node} has not heard from a leader for too long, so it asks for votes in term {0}.",
    ),
    NoteInfo::new(
        "election_undecided",
        Step,
        "A candidate's timeout has run out before it had a majority of votes.",
        "too few votes in term {1}: {0}",
        "{node} did not get enough votes in term {1}, so it tries again.",
    ),
    NoteInfo::new(
        "vote_granted",
        Step,
        "A server gives its one vote of the term.",
        "to {0} in term {1}",
        "{node} votes for {0} in term {1}.",
    ),
    NoteInfo::new(
        "vote_refused_voted",
        Step,
        "A server refuses its vote, because it has voted for another candidate.",
        "not to {0}: voted for {1} in term {2}",
        "{node} refuses to vote for {0}, because it has already voted for {1} in this term.",
    ),
    NoteInfo::new(
        "vote_refused_log",
        Step,
        "A server refuses its vote, because the candidate's log is less up to date.",
        "log of {0} ends at {1} (term {2}), its own at {3} (term {4})",
        "{node} refuses to vote for {0}, because its own log is more up to date.",
    ),
    NoteInfo::new(
        "late_vote_ignored",
        Detail,
        "A vote arrives after the election was decided.",
        "{0}'s vote: the election is decided",
        "The vote of {0} arrives after the election and changes nothing.",
    ),
    NoteInfo::new(
        "became_leader",
        Turn,
        "A majority voted for the candidate: it leads the term.",
        "leads term {0}, votes: {1}",
        "{node} has votes from a majority, so it leads term {0}.",
    )
    .marked(MarkKind::Leadership),
    NoteInfo::new(
        "leader_recognized",
        Step,
        "A follower learns which server leads its term.",
        "{0} leads term {1}",
        "{node} follows {0}, the leader of term {1}.",
    ),
    NoteInfo::new(
        "candidate_yielded",
        Step,
        "A candidate learns that another server leads its term, and follows it.",
        "{0} leads term {1}",
        "{node} gives up its election, because {0} has won term {1}.",
    ),
    NoteInfo::new(
        "stepped_down",
        Turn,
        "A leader or candidate sees a higher term, and follows.",
        "no longer {0} of term {1}: term {2}",
        "{node} hears of the higher term {2} and becomes a follower.",
    ),
    NoteInfo::new(
        "stale_request_refused",
        Step,
        "A server refuses a request of an old term.",
        "{0} {1} term {2}, but term {3} has begun",
        "{node} refuses a message from {0}, because its term is old.",
    ),
    NoteInfo::new(
        "stale_reply_ignored",
        Detail,
        "An answer belongs to an old term, or to a role that the server has given up.",
        "{0}",
        "{node} ignores an answer from {1} that comes too late.",
    ),
    NoteInfo::new(
        "request_redirected",
        Step,
        "A client asks a server that does not lead.",
        "{0} {1}",
        "{node} does not lead, so {0} has to ask another server.",
    ),
    NoteInfo::new(
        "request_appended",
        Step,
        "The leader appends a client's request to its log.",
        "{0} at index {1}",
        "{node} adds a client's request to its log, as entry {1}.",
    ),
    NoteInfo::new(
        "request_pending",
        Detail,
        "A client repeats a request that is in the log but not applied yet.",
        "request {0} of {1} is in the log already",
        "{node} already has this request of {1} in its log, so it does not add it again.",
    ),
    NoteInfo::new(
        "duplicate_request_suppressed",
        Step,
        "A client repeats a request that has been applied.",
        "{0}",
        "{node} has already executed this request of {1}, so it does not execute it again.",
    ),
    NoteInfo::new(
        "waiting_redirected",
        Step,
        "A server that no longer leads sends its waiting clients to another server.",
        "{0} asks elsewhere for its request {1}",
        "{node} no longer leads, so {0} has to ask another server.",
    ),
    NoteInfo::new(
        "entries_appended",
        Step,
        "A follower stores new entries.",
        "entries: {0}, up to {1}",
        "{node} stores what the leader has sent, up to entry {1}.",
    ),
    NoteInfo::new(
        "entries_known",
        Detail,
        "A follower receives entries that it already has.",
        "{0} to {1} are in the log already",
        "{node} already has the entries that the leader has sent.",
    ),
    NoteInfo::new(
        "log_conflict_truncated",
        Turn,
        "A follower deletes entries that conflict with its leader's.",
        "{0} to {1} deleted: term {2}, not {3}",
        "{node} deletes its entries from {0} on, because they differ from the leader's log.",
    ),
    NoteInfo::new(
        "append_refused",
        Step,
        "A follower lacks the entry before the new ones.",
        "{0}",
        "{node} does not have the leader's entry {1}, so it refuses the entries after it.",
    ),
    NoteInfo::new(
        "backed_up",
        Step,
        "The leader goes back to an earlier entry, where the logs may agree.",
        "nextIndex of {0} from {1} to {2}",
        "{node} learns that {0} lacks entries, and sends them from entry {2} on.",
    ),
    NoteInfo::new(
        "stale_refusal_ignored",
        Detail,
        "A refusal arrives after a newer answer.",
        "{0}'s refusal at {1} is outdated",
        "{node} ignores an old refusal from {0}.",
    ),
    NoteInfo::new(
        "follower_matched",
        Step,
        "The leader found where the follower's log agrees with its own.",
        "{0}'s log agrees up to {1}",
        "{node} knows now that {0} has the same log up to entry {1}.",
    ),
    NoteInfo::new(
        "committed",
        Turn,
        "A majority has an entry of the leader's term, so the log is committed up to there.",
        "committed up to {0}",
        "A majority has stored entry {0}, so {node} commits it.",
    )
    .marked(MarkKind::Decision),
    NoteInfo::new(
        "commit_withheld",
        Turn,
        "A majority has an entry of an earlier term, which does not commit it.",
        "a majority has {0}, but it is of term {1}: not committed",
        "A majority has entry {0}, but it is from an old term. {node} may not commit it yet.",
    ),
    NoteInfo::new(
        "commit_learned",
        Step,
        "A follower learns how far the log is committed.",
        "committed up to {0}",
        "{node} learns that all entries up to {0} are committed.",
    ),
    NoteInfo::new(
        "applied",
        Detail,
        "Committed entries are applied to the state machine.",
        "{0} to {1} applied",
        "{node} executes the committed entries up to {1}.",
    ),
    NoteInfo::new(
        "term_adopted",
        Detail,
        "A message has a newer term, which the server adopts.",
        "term {0} is newer than {1}",
        "{node} hears of the newer term {0} and adopts it.",
    ),
    NoteInfo::new(
        "vote_counted",
        Detail,
        "A candidate receives a vote.",
        "votes: {1}, needed: {2}",
        "{node} counts the vote of {0}.",
    ),
    NoteInfo::new(
        "no_op_appended",
        Detail,
        "A new leader appends an entry of its own term.",
        "at index {0}",
        "{node} starts its term with an entry that does nothing.",
    ),
];

pub(super) const KNOBS: &[Knob] = &[
    Knob {
        param: "election",
        label: "Election timeout",
        stops: &["10ms..30ms", "50ms..100ms", "150ms..300ms", "600ms..1200ms"],
    },
    Knob {
        param: "heartbeat",
        label: "Time between heartbeats",
        stops: &["10ms", "50ms", "150ms", "400ms"],
    },
];
