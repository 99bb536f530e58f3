//! The algorithm in plain steps.

use super::Timer;
use super::info::{BULLY, Flaw, Note, RING};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When the leader is silent, or a server restarts",
        source: BULLY,
        on: &[Trigger::Timer(Timer::Leader.id()), Trigger::Restart, Trigger::Command("elect")],
        rules: &[Rule::noted("Start an election.", &[Note::Election.id()])],
    },
    RuleGroup {
        when: "Bully: during a server’s own election",
        source: BULLY,
        on: &[Trigger::Any],
        rules: &[
            Rule::sends("Ask all servers with higher numbers.", "Election"),
            Rule::noted(
                "If one of them answers, give up and wait for the winner.",
                &[Note::Answered.id()],
            )
            .flaws(&[Flaw::AnswerIgnored.id()]),
            Rule::sends("If none answers in time, lead, and tell all others.", "Coordinator"),
        ],
    },
    RuleGroup {
        when: "Bully: when a lower number asks",
        source: BULLY,
        on: &[Trigger::Message("Election")],
        rules: &[
            Rule::sends("Answer it.", "Answer"),
            Rule::noted(
                "Start your own election, unless you are in one or lead.",
                &[Note::Election.id()],
            )
            .flaws(&[Flaw::AnswerOnly.id()]),
            Rule::sends("If you lead, say so again.", "Alive"),
        ],
    },
    RuleGroup {
        when: "Ring: when a server starts an election",
        source: RING,
        on: &[Trigger::Timer(Timer::Leader.id()), Trigger::Restart, Trigger::Command("elect")],
        rules: &[Rule::sends("Send your own number to the next server.", "Candidate")],
    },
    RuleGroup {
        when: "Ring: when a number arrives",
        source: RING,
        on: &[Trigger::Message("Candidate")],
        rules: &[
            Rule::noted(
                "Pass on a higher number, unless it has been here before.",
                &[Note::PassedOn.id()],
            ),
            Rule::noted("Stop a lower number.", &[Note::Stopped.id()])
                .flaws(&[Flaw::SmallerPassedOn.id()]),
            Rule::noted(
                "Send your own number in its place, unless you already take part.",
                &[Note::Election.id()],
            ),
            Rule::noted("If your own number is back, lead.", &[Note::Leads.id()]),
        ],
    },
    RuleGroup {
        when: "Ring: when a number has won",
        source: RING,
        on: &[Trigger::Message("Candidate"), Trigger::Message("Elected")],
        rules: &[Rule::sends("Send the news on, once around the ring.", "Elected")],
    },
    RuleGroup {
        when: "When a server claims to lead",
        source: BULLY,
        on: &[
            Trigger::Message("Coordinator"),
            Trigger::Message("Elected"),
            Trigger::Message("Alive"),
        ],
        rules: &[
            Rule::noted("Follow it if its number is higher than yours.", &[Note::Follows.id()]),
            Rule::noted("Object if its number is lower.", &[Note::Contested.id()])
                .flaws(&[Flaw::LowerAccepted.id()]),
        ],
    },
    RuleGroup {
        when: "While a server leads",
        source: BULLY,
        on: &[Trigger::Timer(Timer::Alive.id())],
        rules: &[Rule::sends("Tell all others regularly that you are running.", "Alive")],
    },
];
