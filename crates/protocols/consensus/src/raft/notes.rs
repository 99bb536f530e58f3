//! The notes with which handlers report what they do.

use interleave_blocks::sessions::machine::{
    DUPLICATE_REQUEST_SUPPRESSED, REQUEST_PENDING, REQUEST_REDIRECTED, WAITING_REDIRECTED,
};

interleave_sim::notes! {
    pub(super) enum Note {
        /// A server starts with what is on its stable storage.
        Restored = "restored" {
            importance: Detail,
            text: "term {0}, log length {1}",
            plain: "{node} starts with {2} stored on its disk.",
        },
        /// The election timeout has run out, so the server starts an election.
        BecameCandidate = "became_candidate" {
            importance: Step,
            text: "asks for votes in term {0}",
            plain: "{node} has not heard from a leader for too long, so it asks for votes in term \
                    {0}.",
        },
        /// A candidate's timeout has run out before it had enough votes.
        ElectionUndecided = "election_undecided" {
            importance: Step,
            text: "too few votes in term {1}: {0}",
            plain: "{node} did not get enough votes in term {1}, so it tries again.",
        },
        /// A server gives its one vote of the term.
        VoteGranted = "vote_granted" {
            importance: Step,
            text: "to {0} in term {1}",
            plain: "{node} votes for {0} in term {1}.",
        },
        /// A server refuses its vote, because it has voted for another candidate.
        VoteRefusedVoted = "vote_refused_voted" {
            importance: Step,
            text: "not to {0}: voted for {1} in term {2}",
            plain: "{node} refuses to vote for {0}, because it has already voted for {1} in this \
                    term.",
        },
        /// A server refuses its vote, because the candidate's log is less up to date.
        VoteRefusedLog = "vote_refused_log" {
            importance: Step,
            text: "log of {0} ends at {1} (term {2}), its own at {3} (term {4})",
            plain: "{node} refuses to vote for {0}, because its own log is more up to date.",
        },
        /// A vote arrives after the election was decided.
        LateVoteIgnored = "late_vote_ignored" {
            importance: Detail,
            text: "{0}'s vote: the election is decided",
            plain: "The vote from {0} arrives after the election is over and changes nothing.",
        },
        /// A quorum voted for the candidate: it leads the term.
        BecameLeader = "became_leader" {
            importance: Turn,
            text: "leads term {0}, votes: {1}",
            plain: "{node} has votes from a {2}, so it leads term {0}.",
            mark: Leadership,
        },
        /// A follower learns which server leads its term.
        LeaderRecognized = "leader_recognized" {
            importance: Step,
            text: "{0} leads term {1}",
            plain: "{node} follows {0}, the leader of term {1}.",
        },
        /// A candidate learns that another server leads its term, and follows it.
        CandidateYielded = "candidate_yielded" {
            importance: Step,
            text: "{0} leads term {1}",
            plain: "{node} gives up its election, because {0} has won term {1}.",
        },
        /// A leader or candidate becomes a follower, usually because it sees a higher term.
        SteppedDown = "stepped_down" {
            importance: Turn,
            text: "no longer {0} of term {1}: {2}",
            plain: "{node} {3} and becomes a follower.",
        },
        /// A server refuses a request of an old term.
        StaleRequestRefused = "stale_request_refused" {
            importance: Step,
            text: "{0} {1} term {2}, but term {3} has begun",
            plain: "{node} refuses a message from {0}, because the message is from an old term.",
        },
        /// An answer belongs to an old term, or to a role that the server has given up.
        StaleReplyIgnored = "stale_reply_ignored" {
            importance: Detail,
            text: "{0}",
            plain: "{node} ignores an answer from {1} that comes too late.",
        },
        /// A client asks a server that does not lead.
        RequestRedirected = REQUEST_REDIRECTED {
            importance: Step,
            text: "{0} {1}",
            plain: "{node} is not the leader, so {0} has to ask another server.",
        },
        /// The leader appends a client's request to its log.
        RequestAppended = "request_appended" {
            importance: Step,
            text: "{0} at index {1}",
            plain: "{node} adds a client's request to its log, as entry {1}.",
        },
        /// A client repeats a request that is in the log but not applied yet.
        RequestPending = REQUEST_PENDING {
            importance: Detail,
            text: "request {0} of {1} is in the log already",
            plain: "{node} already has this request from {1} in its log, so it does not add it \
                    again.",
        },
        /// A client repeats a request that has been applied.
        DuplicateRequestSuppressed = DUPLICATE_REQUEST_SUPPRESSED {
            importance: Step,
            text: "{0}",
            plain: "{node} has already executed this request from {1}, so it does not execute it \
                    again.",
        },
        /// A server that no longer leads sends its waiting clients to another server.
        WaitingRedirected = WAITING_REDIRECTED {
            importance: Step,
            text: "{0} asks elsewhere for its request {1}",
            plain: "{node} is no longer the leader, so {0} has to ask another server.",
        },
        /// A follower stores new entries.
        EntriesAppended = "entries_appended" {
            importance: Step,
            text: "entries: {0}, up to {1}",
            plain: "{node} stores the leader's entries, up to entry {1}.",
        },
        /// A follower receives entries that it already has.
        EntriesKnown = "entries_known" {
            importance: Detail,
            text: "{0} to {1} are in the log already",
            plain: "{node} already has the entries that the leader has sent.",
        },
        /// A follower deletes entries that conflict with its leader's.
        LogConflictTruncated = "log_conflict_truncated" {
            importance: Turn,
            text: "{0} to {1} deleted: term {2}, not {3}",
            plain: "{node} deletes its entries from {0} onwards, because they conflict with the \
                    leader's log.",
        },
        /// A follower lacks the entry before the new ones.
        AppendRefused = "append_refused" {
            importance: Step,
            text: "{0}",
            plain: "{node} does not have the leader's entry {1}, so it refuses the entries after \
                    it.",
        },
        /// The leader goes back to an earlier entry, where the logs may agree.
        BackedUp = "backed_up" {
            importance: Step,
            text: "nextIndex of {0} from {1} to {2}",
            plain: "{node} learns that {0} is missing entries, and sends them from entry {2} \
                    onwards.",
        },
        /// A refusal arrives after a newer answer.
        StaleRefusalIgnored = "stale_refusal_ignored" {
            importance: Detail,
            text: "{0}'s refusal at {1} is outdated",
            plain: "{node} ignores an old refusal from {0}.",
        },
        /// The leader found where the follower's log agrees with its own.
        FollowerMatched = "follower_matched" {
            importance: Step,
            text: "{0}'s log agrees up to {1}",
            plain: "{node} now knows that the log of {0} matches its own up to entry {1}.",
        },
        /// A quorum has an entry of the leader's term, so the log is committed up to there.
        Committed = "committed" {
            importance: Turn,
            text: "committed up to {0}",
            plain: "A {1} has stored entry {0}, so {node} commits it.",
            mark: Decision,
        },
        /// A quorum has an entry of an earlier term, which does not commit it.
        CommitWithheld = "commit_withheld" {
            importance: Turn,
            text: "a {2} has {0}, but it is of term {1}: not committed",
            plain: "A {2} has entry {0}, but it is from an old term. That is not enough for \
                    {node} to commit it.",
        },
        /// A follower learns how far the log is committed.
        CommitLearned = "commit_learned" {
            importance: Step,
            text: "committed up to {0}",
            plain: "{node} learns that all entries up to {0} are committed.",
        },
        /// Committed entries are applied to the state machine.
        Applied = "applied" {
            importance: Detail,
            text: "{0} to {1} applied",
            plain: "{node} executes the committed entries up to {1}.",
        },
        /// A message has a newer term, which the server adopts.
        TermAdopted = "term_adopted" {
            importance: Detail,
            text: "term {0} is newer than {1}",
            plain: "{node} hears of the newer term {0} and adopts it.",
        },
        /// A candidate receives a vote.
        VoteCounted = "vote_counted" {
            importance: Detail,
            text: "{1}",
            plain: "{node} counts the vote from {0}.",
        },
        /// A new leader appends an entry of its own term.
        NoOpAppended = "no_op_appended" {
            importance: Detail,
            text: "at index {0}",
            plain: "{node} starts its term with a no-op, an entry that does nothing.",
        },
        /// A server refuses a command.
        CommandRefused = "command_refused" {
            importance: Step,
            text: "{0}",
            plain: "{node} refuses the command, because {0}.",
        },
        /// A server replaces its applied entries by a snapshot.
        SnapshotTaken = "snapshot_taken" {
            importance: Step,
            text: "up to {0}",
            plain: "{node} saves a snapshot and deletes its entries up to {0}.",
        },
        /// A follower takes over its leader's snapshot.
        SnapshotInstalled = "snapshot_installed" {
            importance: Turn,
            text: "from {0}, up to {1}",
            plain: "{node} replaces its state with the snapshot from {0}, which covers the entries \
                    up to {1}.",
        },
        /// The leader appends a configuration, and uses it at once.
        ConfigurationAppended = "configuration_appended" {
            importance: Turn,
            text: "{0} at index {1}",
            plain: "{node} changes the cluster's membership with entry {1}: {0}.",
        },
        /// A joint configuration is committed.
        JointCommitted = "joint_committed" {
            importance: Step,
            text: "old and new voters agree",
            plain: "A {0} of the old voters and a {0} of the new voters have stored the change, so \
                    {node} completes it.",
        },
        /// A leader has committed its own removal.
        LeaderRemoved = "leader_removed" {
            importance: Turn,
            text: "no longer a voter",
            plain: "{node} has committed its own removal, so it steps down.",
        },
        /// A server with a live leader ignores a candidate.
        CandidateIgnored = "candidate_ignored" {
            importance: Step,
            text: "{0} is ignored",
            plain: "{node} ignores the candidate {0}, because the leader is alive.",
        },
        /// A server asks whether it could win an election.
        PollStarted = "poll_started" {
            importance: Step,
            text: "asks about term {0}",
            plain: "{node} has not heard from a leader. Before it starts term {0}, it asks whether \
                    it could win.",
        },
        /// A server says that it would vote.
        PreVoteGranted = "pre_vote_granted" {
            importance: Step,
            text: "would vote for {0}",
            plain: "{node} has not heard from a leader either, so it would vote for {0}.",
        },
        /// A server says that it would not vote.
        PreVoteRefused = "pre_vote_refused" {
            importance: Step,
            text: "not for {0}: {1}",
            plain: "{node} would not vote for {0}, because {1}.",
        },
        /// No quorum has answered the leader for an election timeout.
        QuorumLost = "quorum_lost" {
            importance: Turn,
            text: "no {0} answers",
            plain: "{node} has not heard from a {0} for a whole election timeout, so it steps \
                    down.",
        },
        /// The leader begins to hand over its leadership.
        TransferBegun = "transfer_begun" {
            importance: Step,
            text: "to {0}",
            plain: "{node} stops accepting requests, so that it can transfer leadership to {0}.",
        },
        /// The successor has not taken over in time.
        TransferAborted = "transfer_aborted" {
            importance: Step,
            text: "{0} has not taken over",
            plain: "{0} has not taken over in time, so {node} accepts requests again.",
        },
        /// A read waits for a round of heartbeats.
        ReadWaits = "read_waits" {
            importance: Step,
            text: "of {0}, at index {1}",
            plain: "Before {node} answers {0}, it asks the followers whether it is still the \
                    leader.",
        },
        /// The leader answers a read after a round of heartbeats.
        ReadConfirmed = "read_confirmed" {
            importance: Step,
            text: "of {0}",
            plain: "A quorum still follows {node}, so it answers the read from {0}.",
        },
        /// The leader answers a read under its lease.
        ReadLeased = "read_leased" {
            importance: Step,
            text: "of {0}",
            plain: "{node} has a lease, so it answers the read from {0} at once.",
        },
        /// A leader answers a read without any check.
        ReadUnconfirmed = "read_unconfirmed" {
            importance: Step,
            text: "of {0}",
            plain: "{node} answers the read from {0} without checking that it is still the leader.",
        },
        /// A follower has applied the entries up to the read index, and answers.
        FollowerRead = "follower_read" {
            importance: Step,
            text: "of {0}",
            plain: "{node} has applied everything that the leader had committed, so it answers the \
                    read from {0}.",
        },
        /// A server answers a read from a state that may be old.
        StaleRead = "stale_read" {
            importance: Step,
            text: "of {0}",
            plain: "{node} answers the read from {0} using its own state, which may be stale.",
        },
        /// A follower deletes entries without a conflict.
        TailDropped = "tail_dropped" {
            importance: Turn,
            text: "after {0}",
            plain: "{node} deletes its entries after {0}, although none of them conflicts with the \
                    message.",
        },
        /// A refused request for a vote restarts the election timer.
        TimerRestarted = "timer_restarted" {
            importance: Turn,
            text: "by {0}",
            plain: "{node} refuses to vote for {0}, but still restarts its election timer.",
        },
    }
}
