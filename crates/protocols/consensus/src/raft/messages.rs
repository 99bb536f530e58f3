//! The messages between servers.

use std::hash::{Hash, Hasher};
use std::ops::Range;
use std::rc::Rc;

use super::log::{Entries, Index, Snapshot, Term};
use interleave_model::spec::KeyValueOp;
use interleave_model::types::{NodeId, Time};
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Request;

interleave_sim::messages! {
    /// The messages between servers.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// A candidate asks for a vote.
        RequestVote(RequestVote),
        /// The vote, or a refusal.
        RequestVoteReply(RequestVoteReply) as reply,
        /// A leader replicates log entries; without entries it is a heartbeat.
        AppendEntries(AppendEntries),
        /// Says whether the entries fit the follower's log.
        AppendEntriesReply(AppendEntriesReply) as reply,
        /// A leader sends its snapshot to a follower that needs entries which it has deleted.
        InstallSnapshot {
            /// The leader's term.
            term: Term,
            /// The snapshot.
            snapshot: Rc<Snapshot>,
            /// The rows of the snapshot that this message carries.
            chunk: Range<u64>,
        },
        /// Says that the follower has the entries of the snapshot, or which chunk it needs next.
        InstallSnapshotReply {
            /// The follower's term, for the leader to update itself.
            term: Term,
            /// The snapshot's last index; 0 if the follower has refused it, or lacks a chunk.
            match_index: Index,
            /// If it lacks a chunk: the end of the chunk that this answers, and how many rows it has.
            partial: Option<(u64, u64)>,
        } as reply,
        /// A server asks whether it would get a vote in the next term, which it has not begun.
        PreVote(RequestVote),
        /// Says whether it would. This is no vote.
        PreVoteReply {
            /// The voter's term, for the asking server to update itself.
            term: Term,
            /// The term in the question.
            next_term: Term,
            /// The answer.
            granted: bool,
        } as reply,
        /// A leader tells its successor to start an election at once.
        TimeoutNow {
            /// The leader's term.
            term: Term,
        },
        /// A follower asks its leader which entries a read must see.
        ReadIndex {
            /// The follower's term.
            term: Term,
            /// The read.
            request: Rc<Request<KeyValueOp>>,
        },
        /// The leader's commit index, after a quorum has confirmed that it still leads.
        ReadIndexReply {
            /// The leader's term.
            term: Term,
            /// The read.
            request: Rc<Request<KeyValueOp>>,
            /// The last entry that the read must see.
            read_index: Index,
        } as reply,
    }
}

/// Arguments of RequestVote.
#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub struct RequestVote {
    /// The candidate's term.
    pub term: Term,
    /// The candidate.
    pub candidate_id: NodeId,
    /// The index of the candidate's last log entry.
    pub last_log_index: Index,
    /// The term of the candidate's last log entry.
    pub last_log_term: Term,
    /// True if the leader has asked for this election (dissertation §4.2.3).
    pub transfer: bool,
}

/// `transfer` counts only if it is set, so that runs without transfers keep their digests.
impl Hash for RequestVote {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.term, self.candidate_id, self.last_log_index, self.last_log_term).hash(hasher);
        if self.transfer {
            self.transfer.hash(hasher);
        }
    }
}

/// Results of RequestVote.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct RequestVoteReply {
    /// The voter's term, for the candidate to update itself.
    pub term: Term,
    /// Whether the candidate received the vote.
    pub vote_granted: bool,
    /// Why it did not. Raft sends no reason; only the stage shows it.
    pub refusal: Unhashed<Option<Refusal>>,
}

/// Why a server refuses its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub enum Refusal {
    /// The candidate's term has passed.
    OldTerm,
    /// The server has voted for another candidate in this term.
    Voted,
    /// The candidate's log is less up to date than the server's.
    OldLog,
}

/// Arguments of AppendEntries.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct AppendEntries {
    /// The leader's term.
    pub term: Term,
    /// The leader, so that followers can redirect clients.
    pub leader_id: NodeId,
    /// The index of the entry before the new ones.
    pub prev_log_index: Index,
    /// The term of that entry.
    pub prev_log_term: Term,
    /// The entries to store; none in a heartbeat.
    pub entries: Entries,
    /// The leader's commitIndex.
    pub leader_commit: Index,
    /// What the reply confirms for reads that bypass the log.
    pub round: Round,
}

/// Results of AppendEntries.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct AppendEntriesReply {
    /// The follower's term, for the leader to update itself.
    pub term: Term,
    /// The `prevLogIndex` of the request that this answers.
    pub prev_log_index: Index,
    /// The result.
    pub outcome: AppendOutcome,
    /// The round of the request.
    pub round: Round,
}

/// The result of an AppendEntries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum AppendOutcome {
    /// The follower's log now agrees with the leader's up to `match_index`.
    Success {
        /// The index of the last entry that was sent, or of the one before if there was none.
        match_index: Index,
    },
    /// The log holds no entry at prevLogIndex with prevLogTerm.
    Conflict {
        /// The term of the entry there, or of the last entry if the log is shorter.
        conflict_term: Term,
        /// The first index with that term.
        conflict_index: Index,
        /// The index of the follower's last entry.
        last_log_index: Index,
    },
    /// The leader's term is out of date.
    OldTerm,
}

/// What an AppendEntries asks its receiver to confirm, and the reply repeats. It is zero, and no part
/// of a hash, while reads go through the log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[doc(hidden)]
pub struct Round {
    /// How many reads the leader had taken in its term when it sent the message.
    pub reads: u64,
    /// The end of the lease that the reply grants, on the leader's clock.
    pub lease_end: Time,
}

impl Hash for Round {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if *self != Round::default() {
            (self.reads, self.lease_end).hash(hasher);
        }
    }
}

impl Msg {
    /// The sender's term: every message carries it (§5.1). A PreVote carries the next one.
    pub fn term(&self) -> Term {
        match self {
            Msg::RequestVote(message) | Msg::PreVote(message) => message.term,
            Msg::RequestVoteReply(message) => message.term,
            Msg::AppendEntries(message) => message.term,
            Msg::AppendEntriesReply(message) => message.term,
            Msg::InstallSnapshot { term, .. }
            | Msg::InstallSnapshotReply { term, .. }
            | Msg::PreVoteReply { term, .. }
            | Msg::ReadIndex { term, .. }
            | Msg::ReadIndexReply { term, .. }
            | Msg::TimeoutNow { term } => *term,
        }
    }
}
