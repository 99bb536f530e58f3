//! Two-phase commit in plain steps, and what the other protocols add to it.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

/// The rules, grouped by what triggers them.
pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a client’s request arrives",
        source: "Gray 1978: two-phase commit",
        on: &[Trigger::Request],
        rules: &[
            Rule::noted(
                "Begin a transaction. Find the servers that hold the accounts, and ask each server \
                 to do its part.",
                &[Note::Begun.id()],
            ),
            Rule::noted(
                "Make a read wait while a transaction holds the lock on the account.",
                &[Note::ReadWaits.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a participant has work to do",
        source: "Gray 1978: locking",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Wait while another transaction holds a lock on one of the accounts.",
                &[Note::LockWaits.id()],
            ),
            Rule::noted(
                "Lock the accounts, but change nothing yet. Refuse if an account has too little \
                 money.",
                &[Note::Locked.id(), Note::Declined.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When all participants have done their work",
        source: "Mohan, Lindsay & Obermarck 1986: two-phase commit",
        on: &[Trigger::Message("Worked")],
        rules: &[Rule::sends(
            "Send Prepare to each participant, to ask whether it can commit.",
            "Prepare",
        )],
    },
    RuleGroup {
        when: "When a participant is asked to vote",
        source: "Mohan, Lindsay & Obermarck 1986: two-phase commit, presumed abort",
        on: &[Trigger::Message("Prepare")],
        rules: &[
            Rule::noted(
                "Vote no if your work for the transaction was lost or abandoned.",
                &[Note::VotedNo.id()],
            ),
            Rule::noted(
                "With presumed abort: if your part was read-only, tell the coordinator and release \
                 the locks.",
                &[Note::VotedRead.id()],
            ),
            Rule::noted(
                "If your vote is yes, write it to disk before you send it.",
                &[Note::VoteForced.id()],
            )
            .flaws(&[Flaw::VoteNotForced.id()]),
            Rule::noted(
                "Vote yes, and keep the locks until the outcome is known.",
                &[Note::VotedYes.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When the coordinator decides",
        source: "Mohan, Lindsay & Obermarck 1986: two-phase commit",
        on: &[
            Trigger::Message("Worked"),
            Trigger::Message("Vote"),
            Trigger::Message("PreCommitted"),
            Trigger::Timer(Timer::Timeout.id()),
        ],
        rules: &[
            Rule::noted(
                "Abort if a participant refuses, votes no or does not answer in time.",
                &[Note::DecidedAbort.id()],
            ),
            Rule::noted("Commit if all participants have voted yes.", &[Note::DecidedCommit.id()]),
            Rule::noted(
                "If the decision is to commit, write it to disk before you tell the participants \
                 and the client.",
                &[Note::CommitForced.id()],
            )
            .flaws(&[Flaw::CommitNotForced.id()]),
        ],
    },
    RuleGroup {
        when: "When a transaction ends at a participant",
        source: "Mohan, Lindsay & Obermarck 1986: two-phase commit",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "If the transaction has committed, change the accounts and release the locks.",
                &[Note::Committed.id()],
            ),
            Rule::noted(
                "If the transaction has aborted, just release the locks.",
                &[Note::Aborted.id()],
            ),
            Rule::sends("In two-phase commit, acknowledge the coordinator’s decision.", "Ack"),
        ],
    },
    RuleGroup {
        when: "When an acknowledgement arrives",
        source: "Mohan, Lindsay & Obermarck 1986: two-phase commit",
        on: &[Trigger::Message("Ack")],
        rules: &[Rule::noted(
            "Forget the transaction only when all participants have acknowledged the decision.",
            &[Note::Forgotten.id()],
        )
        .flaws(&[Flaw::ForgottenEarly.id()])],
    },
    RuleGroup {
        when: "When a server has waited too long",
        source: "Bernstein, Hadzilacos & Goodman 1987: two-phase commit",
        on: &[Trigger::Timer(Timer::Timeout.id())],
        rules: &[
            Rule::noted(
                "As the coordinator, abort if you have not yet decided. As a participant, abort if \
                 you have not yet voted.",
                &[Note::NoAnswer.id(), Note::GaveUp.id()],
            ),
            Rule::noted(
                "If you have voted yes, never decide alone. Keep the locks and ask the other \
                 servers for the outcome.",
                &[Note::Blocked.id()],
            )
            .flaws(&[Flaw::DecideByTimeout.id()]),
            Rule::noted(
                "As the coordinator, resend the decision until it is acknowledged.",
                &[Note::DecisionRepeated.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When servers ask each other for the outcome",
        source: "Bernstein, Hadzilacos & Goodman 1987: two-phase commit",
        on: &[Trigger::Message("Inquiry"), Trigger::Message("Report")],
        rules: &[
            Rule::sends(
                "Report what you know. A coordinator with no record of the transaction answers \
                 “aborted”.",
                "Report",
            ),
            Rule::noted(
                "If another participant knows the outcome, adopt that outcome.",
                &[Note::ToldByPeer.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a participant restarts",
        source: "Mohan, Lindsay & Obermarck 1986: two-phase commit",
        on: &[Trigger::Restart],
        rules: &[Rule::noted(
            "If the log shows that you voted yes but shows no outcome, lock that transaction’s \
             accounts again.",
            &[Note::InDoubt.id()],
        )],
    },
    RuleGroup {
        when: "Three-phase commit: when all votes are yes",
        source: "Bernstein, Hadzilacos & Goodman 1987: three-phase commit",
        on: &[Trigger::Message("Vote"), Trigger::Message("PreCommit")],
        rules: &[
            Rule::sends(
                "As the coordinator, send PreCommit to all participants before committing.",
                "PreCommit",
            ),
            Rule::noted(
                "As a participant, record that the transaction is pre-committed.",
                &[Note::Precommitted.id()],
            ),
        ],
    },
    RuleGroup {
        when: "Three-phase commit: when the coordinator is silent",
        source: "Bernstein, Hadzilacos & Goodman 1987: three-phase commit",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Take over as coordinator, and ask the other servers what they know.",
                &[Note::Polls.id()],
            ),
            Rule::noted(
                "If any participant is pre-committed, send PreCommit to the others, and then \
                 commit. Otherwise abort.",
                &[Note::Terminated.id()],
            ),
        ],
    },
    RuleGroup {
        when: "Consensus: when a transaction has to end",
        source: "Gray & Lamport 2006: Paxos Commit",
        on: &[Trigger::Any],
        rules: &[Rule::noted(
            "Propose the decision to all servers. A participant that has waited too long \
                 proposes to abort.",
            &[Note::Proposes.id()],
        )],
    },
    RuleGroup {
        when: "Consensus: when a proposal arrives",
        source: "Gray & Lamport 2006: Paxos",
        on: &[Trigger::Message("Phase1a"), Trigger::Message("Phase2a")],
        rules: &[
            Rule::sends(
                "Promise to ignore lower ballots, and report any decision that you have already \
                 accepted.",
                "Phase1b",
            ),
            Rule::sends(
                "Accept the decision, unless you have already made a promise for a higher ballot.",
                "Phase2b",
            ),
        ],
    },
    RuleGroup {
        when: "Consensus: when a majority has answered",
        source: "Gray & Lamport 2006: Paxos",
        on: &[Trigger::Message("Phase1b"), Trigger::Message("Phase2b")],
        rules: &[
            Rule::sends(
                "If a majority has promised, propose the latest decision reported in the \
                 promises. If no decision was reported, propose your own.",
                "Phase2a",
            ),
            Rule::noted(
                "Once a majority has accepted a decision, that decision is final. Tell the \
                 participants.",
                &[Note::DecidedCommit.id(), Note::DecidedAbort.id()],
            ),
        ],
    },
];
