//! The algorithm in plain steps. Sections are those of *Paxos Made Simple*.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a client proposes a value",
        source: "§2.1",
        on: &[Trigger::Request],
        rules: &[
            Rule::noted(
                "If you are not a proposer, redirect the client to a proposer.",
                &[Note::RequestRedirected.id()],
            ),
            Rule::noted(
                "If you already have a value to propose, make the client wait for the result.",
                &[Note::RequestWaits.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a proposer starts a ballot (phase 1a)",
        source: "§2.2, §2.5",
        on: &[
            Trigger::Request,
            Trigger::Command("propose"),
            Trigger::Message("Inquire"),
            Trigger::Timer(Timer::Retry.id()),
            Trigger::Timer(Timer::Ask.id()),
        ],
        rules: &[
            Rule::noted(
                "Pick a ballot higher than any that you have used, and store it on disk.",
                &[Note::Prepared.id()],
            )
            .flaws(&[Flaw::BallotReused.id()]),
            Rule::sends("Send a Prepare for that ballot to all acceptors.", "Prepare"),
        ],
    },
    RuleGroup {
        when: "When a Prepare arrives (phase 1b)",
        source: "§2.2, §2.5",
        on: &[Trigger::Message("Prepare")],
        rules: &[
            Rule::noted(
                "Unless you have promised a higher ballot, store the promise on disk.",
                &[Note::Promised.id()],
            )
            .flaws(&[Flaw::PromiseForgotten.id()]),
            Rule::sends(
                "Reply with a Promise. In it, report the last value that you accepted.",
                "Promise",
            ),
        ],
    },
    RuleGroup {
        when: "When a Promise arrives (phase 2a)",
        source: "§2.2",
        on: &[Trigger::Message("Promise")],
        rules: &[
            Rule::noted(
                "Ignore the Promise if phase 1 of that ballot is over.",
                &[Note::LateAnswerIgnored.id()],
            ),
            Rule::unless(
                "Count the Promise. Continue only after a quorum (by default, a majority) has \
                 promised.",
                &[Note::LateAnswerIgnored.id()],
            )
            .flaws(&[Flaw::QuorumTooSmall.id()]),
            Rule::noted(
                "If the promises report any accepted values, use the value with the highest \
                 ballot.",
                &[Note::ValueAdopted.id()],
            )
            .flaws(&[Flaw::AcceptedValueIgnored.id(), Flaw::AnyValueAdopted.id()]),
            Rule::noted(
                "If no promise reports a value, use your client's value.",
                &[Note::ValueFree.id()],
            ),
            Rule::noted(
                "If you have no value from a promise or from a client, propose nothing.",
                &[Note::NothingToPropose.id()],
            )
            .flaws(&[Flaw::ValueInvented.id()]),
            Rule::sends(
                "Send an Accept with your ballot and the value to all acceptors.",
                "Accept",
            ),
        ],
    },
    RuleGroup {
        when: "When an Accept arrives (phase 2b)",
        source: "§2.2, §2.3",
        on: &[Trigger::Message("Accept")],
        rules: &[
            Rule::noted(
                "Unless you have promised a higher ballot, store the proposal on disk.",
                &[Note::Accepted.id()],
            )
            .flaws(&[Flaw::AcceptedForgotten.id()]),
            Rule::noted("Raise your promise to the proposal's ballot.", &[Note::Accepted.id()])
                .flaws(&[Flaw::PromiseNotRaised.id()]),
            Rule::sends("Send Accepted to the learners and the proposer.", "Accepted"),
        ],
    },
    RuleGroup {
        when: "When a Prepare or an Accept arrives too late",
        source: "§2.2",
        on: &[Trigger::Message("Prepare"), Trigger::Message("Accept")],
        rules: &[Rule::noted(
            "Refuse it, and report the ballot that you have promised.",
            &[Note::Refused.id(), Note::BallotTaken.id()],
        )],
    },
    RuleGroup {
        when: "When an Accepted message arrives",
        source: "§2.3",
        on: &[Trigger::Message("Accepted")],
        rules: &[
            Rule::noted(
                "Once a quorum has accepted a value in the same ballot, record that value as \
                 chosen.",
                &[Note::Learned.id()],
            ),
            Rule::sends("Send the chosen value to the clients that are waiting for it.", "Reply"),
        ],
    },
    RuleGroup {
        when: "When a ballot fails",
        source: "§2.4",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "If you hear of a higher ballot, wait for a random time before you try again.",
                &[Note::BallotOvertaken.id()],
            ),
            Rule::noted("If too few acceptors answer in time, try again.", &[Note::TimedOut.id()]),
        ],
    },
    RuleGroup {
        when: "When a learner has waited too long",
        source: "§2.3",
        on: &[Trigger::Timer(Timer::Ask.id())],
        rules: &[Rule::noted(
            "Ask a proposer to start a ballot, which will reveal the chosen value.",
            &[Note::Asked.id()],
        )],
    },
    RuleGroup {
        when: "When a server restarts",
        source: "§2.5",
        on: &[Trigger::Restart],
        rules: &[Rule::noted(
            "Read the promise, the accepted value and your last ballot from disk.",
            &[Note::Restored.id()],
        )],
    },
];
