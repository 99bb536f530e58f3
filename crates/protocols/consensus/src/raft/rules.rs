//! The algorithm in plain steps, after Figure 2 of the paper. The extensions follow it.

use super::Timer;
use super::info::Flaw;
use super::notes::Note;
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When the election timer fires",
        source: "§5.2",
        on: &[Trigger::Timer(Timer::Election.id())],
        rules: &[
            Rule::noted(
                "Become a candidate: start a new term and vote for yourself.",
                &[Note::BecameCandidate.id()],
            ),
            Rule::sends("Send RequestVote to all other servers.", "RequestVote"),
        ],
    },
    RuleGroup {
        when: "When any message has a different term",
        source: "§5.1",
        on: &[
            Trigger::Message("RequestVote"),
            Trigger::Message("RequestVoteReply"),
            Trigger::Message("AppendEntries"),
            Trigger::Message("AppendEntriesReply"),
        ],
        rules: &[
            Rule::noted("Refuse a request from an older term.", &[Note::StaleRequestRefused.id()]),
            Rule::noted(
                "If the term is newer, adopt it. You have not yet voted in that term.",
                &[Note::TermAdopted.id()],
            ),
            Rule::noted(
                "If the term is newer and you are a leader or candidate, become a follower.",
                &[Note::SteppedDown.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a RequestVote arrives",
        source: "§5.2, §5.4.1",
        on: &[Trigger::Message("RequestVote")],
        rules: &[
            Rule::noted(
                "Refuse if you have voted for another server in this term.",
                &[Note::VoteRefusedVoted.id()],
            ),
            Rule::noted(
                "Refuse if the candidate's log is less up to date than yours.",
                &[Note::VoteRefusedLog.id()],
            )
            .flaws(&[Flaw::VoteWithoutLogCheck.id()]),
            Rule::noted("Otherwise, store your vote on disk.", &[Note::VoteGranted.id()])
                .flaws(&[Flaw::VoteNotPersisted.id()]),
            Rule::noted(
                "Grant the vote and restart the election timer.",
                &[Note::VoteGranted.id()],
            ),
            Rule::noted(
                "If you refuse, do not restart the election timer.",
                &[Note::VoteRefusedVoted.id(), Note::VoteRefusedLog.id()],
            )
            .flaws(&[Flaw::AnyMessageResetsTimer.id()]),
        ],
    },
    RuleGroup {
        when: "When a vote arrives",
        source: "§5.2, §8",
        on: &[Trigger::Message("RequestVoteReply")],
        rules: &[
            Rule::noted(
                "Ignore the vote if its election is already over.",
                &[Note::StaleReplyIgnored.id(), Note::LateVoteIgnored.id()],
            ),
            Rule::noted("Count each voter once.", &[Note::VoteCounted.id()]),
            Rule::noted(
                "Become the leader only with votes from a majority of all servers (a quorum).",
                &[Note::BecameLeader.id()],
            )
            .flaws(&[Flaw::QuorumTooSmall.id()]),
            Rule::noted(
                "As the new leader, append a no-op. Committing the no-op also commits all earlier \
                 entries.",
                &[Note::NoOpAppended.id()],
            ),
            Rule::sends(
                "Immediately send AppendEntries to all servers, to announce that you are the \
                 leader.",
                "AppendEntries",
            ),
        ],
    },
    RuleGroup {
        when: "When a client sends a request",
        source: "§5.3, §8",
        on: &[Trigger::Request],
        rules: &[
            Rule::noted(
                "If you are not the leader, redirect the client to the leader.",
                &[Note::RequestRedirected.id()],
            ),
            Rule::noted(
                "If the request is a duplicate, do not append it again. Reply with the result of \
                 the original request.",
                &[Note::RequestPending.id(), Note::DuplicateRequestSuppressed.id()],
            )
            .flaws(&[Flaw::ApplyTwice.id()]),
            Rule::noted(
                "Append a new request to your log, and never change an earlier entry.",
                &[Note::RequestAppended.id()],
            )
            .flaws(&[Flaw::EntryOverwritten.id()]),
            Rule::sends(
                "Send the new entry to the followers in an AppendEntries.",
                "AppendEntries",
            ),
        ],
    },
    RuleGroup {
        when: "When a heartbeat is due",
        source: "§5.2, §5.3",
        on: &[Trigger::Timer(Timer::Heartbeat.id())],
        rules: &[Rule::sends(
            "Send each follower an AppendEntries with the entries that it is missing. If a \
             follower is up to date, send an empty AppendEntries as a heartbeat.",
            "AppendEntries",
        )],
    },
    RuleGroup {
        when: "When an AppendEntries arrives",
        source: "§5.3",
        on: &[Trigger::Message("AppendEntries")],
        rules: &[
            Rule::noted(
                "If the sender is a new leader, follow it.",
                &[Note::LeaderRecognized.id(), Note::CandidateYielded.id()],
            ),
            Rule::unless("Restart the election timer.", &[Note::StaleRequestRefused.id()]),
            Rule::noted(
                "Check the entry just before the new ones. Refuse if your log does not have that \
                 entry, or has it with a different term.",
                &[Note::AppendRefused.id()],
            )
            .flaws(&[Flaw::PreviousTermIgnored.id()]),
            Rule::noted(
                "If an existing entry conflicts with a new one (same index, different term), \
                 delete the existing entry and all entries after it.",
                &[Note::LogConflictTruncated.id()],
            )
            .flaws(&[Flaw::NoTruncation.id()]),
            Rule::noted(
                "Append any entries that are not already in your log.",
                &[Note::EntriesAppended.id()],
            ),
            Rule::noted(
                "Advance your commitIndex to the leader's commitIndex, but only as far as the two \
                 logs are known to match.",
                &[Note::CommitLearned.id()],
            )
            .flaws(&[Flaw::CommitWithoutMinimum.id()]),
            Rule::noted(
                "If your log already contains all the entries in the message, do not delete any \
                 later entries.",
                &[Note::EntriesKnown.id()],
            )
            .flaws(&[Flaw::LateAppendTruncates.id()]),
        ],
    },
    RuleGroup {
        when: "When a follower replies to AppendEntries",
        source: "§5.3, §5.4.2",
        on: &[Trigger::Message("AppendEntriesReply")],
        rules: &[
            Rule::noted(
                "Ignore an outdated reply.",
                &[Note::StaleReplyIgnored.id(), Note::StaleRefusalIgnored.id()],
            ),
            Rule::noted(
                "If the follower refused, decrease its nextIndex and try again.",
                &[Note::BackedUp.id()],
            ),
            Rule::unless(
                "Otherwise, record in matchIndex how far the follower's log matches yours.",
                &[
                    Note::StaleReplyIgnored.id(),
                    Note::StaleRefusalIgnored.id(),
                    Note::BackedUp.id(),
                ],
            ),
            Rule::noted(
                "Once a quorum has stored an entry from your term, advance commitIndex to that \
                 entry.",
                &[Note::Committed.id()],
            ),
            Rule::noted(
                "Never commit an entry from an earlier term just because a quorum has stored it.",
                &[Note::CommitWithheld.id()],
            )
            .flaws(&[Flaw::CommitOldTerm.id()]),
        ],
    },
    RuleGroup {
        when: "When entries are committed",
        source: "§5.3",
        on: &[Trigger::Any],
        rules: &[Rule::noted(
            "Apply the entries in order. If you are the leader, answer the clients that sent the \
             requests.",
            &[Note::Applied.id()],
        )],
    },
    RuleGroup {
        when: "When a server restarts",
        source: "§5.5",
        on: &[Trigger::Restart],
        rules: &[Rule::noted(
            "Read your term, vote and log from disk, and start as a follower.",
            &[Note::Restored.id()],
        )],
    },
    RuleGroup {
        when: "With snapshots",
        source: "§7",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Replace the applied entries with a snapshot of the state, including the client \
                 sessions.",
                &[Note::SnapshotTaken.id()],
            )
            .flaws(&[Flaw::SnapshotWithoutSessions.id()]),
            Rule::sends(
                "If a follower needs entries that you have deleted, send it an InstallSnapshot \
                 message.",
                "InstallSnapshot",
            ),
            Rule::noted(
                "Install a snapshot if it extends beyond your commitIndex.",
                &[Note::SnapshotInstalled.id()],
            ),
        ],
    },
    RuleGroup {
        when: "With membership changes",
        source: "§6; dissertation §4",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Allow a new change only after the previous change is committed. You must also \
                 have committed an entry from your own term.",
                &[Note::CommandRefused.id()],
            )
            .flaws(&[Flaw::ChangeBeforeCommit.id()]),
            Rule::noted(
                "Add or remove one voter at a time, or use a joint configuration, which requires \
                 separate quorums of the old voters and the new voters.",
                &[Note::ConfigurationAppended.id()],
            )
            .flaws(&[Flaw::DirectSwitch.id()]),
            Rule::noted(
                "Once a joint configuration is committed, append the new configuration.",
                &[Note::JointCommitted.id()],
            ),
            Rule::noted(
                "Step down once your own removal is committed.",
                &[Note::LeaderRemoved.id()],
            ),
        ],
    },
    RuleGroup {
        when: "With PreVote and CheckQuorum",
        source: "Dissertation §9.6, §6.2, §4.2.3",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Before you start a new term, ask whether a quorum would vote for you (PreVote).",
                &[Note::PollStarted.id()],
            ),
            Rule::noted(
                "Grant a PreVote only if the candidate's log is up to date and you have not \
                 recently heard from a leader.",
                &[Note::PreVoteGranted.id(), Note::PreVoteRefused.id()],
            ),
            Rule::noted(
                "While you are hearing from a leader, ignore candidates.",
                &[Note::CandidateIgnored.id()],
            ),
            Rule::noted(
                "Step down if you have not heard from a quorum within an election timeout \
                 (CheckQuorum).",
                &[Note::QuorumLost.id()],
            ),
        ],
    },
    RuleGroup {
        when: "With leadership transfer",
        source: "Dissertation §3.10",
        on: &[Trigger::Any],
        rules: &[
            Rule::sends(
                "Stop accepting requests. Once your successor has your whole log, send it a \
                 TimeoutNow message. The successor then starts an election.",
                "TimeoutNow",
            ),
            Rule::noted(
                "Abandon the transfer if it takes longer than an election timeout.",
                &[Note::TransferAborted.id()],
            ),
        ],
    },
    RuleGroup {
        when: "With reads that bypass the log",
        source: "§8; dissertation §6.4",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Before you answer a read, send a new round of heartbeats.",
                &[Note::ReadWaits.id()],
            )
            .flaws(&[Flaw::LocalRead.id()]),
            Rule::noted(
                "Answer the read once a quorum has replied to that round or a later round.",
                &[Note::ReadConfirmed.id()],
            )
            .flaws(&[Flaw::LateReplyConfirms.id()]),
            Rule::noted(
                "While you hold a lease, answer at once. End the lease early enough to allow for \
                 clock drift.",
                &[Note::ReadLeased.id()],
            )
            .flaws(&[Flaw::LeaseIgnoresDrift.id()]),
            Rule::sends("As a follower, ask the leader for its commitIndex.", "ReadIndex"),
            Rule::noted(
                "Answer the read once you have applied the log up to that index.",
                &[Note::FollowerRead.id()],
            ),
            Rule::noted("If stale reads are allowed, answer at once.", &[Note::StaleRead.id()]),
        ],
    },
];
