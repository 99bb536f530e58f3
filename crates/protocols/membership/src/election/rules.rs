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
            Rule::sends("Send an Election message to all servers with higher numbers.", "Election"),
            Rule::noted(
                "If one of them answers, give up and wait for the winner.",
                &[Note::Answered.id()],
            )
            .flaws(&[Flaw::AnswerIgnored.id()]),
            Rule::sends(
                "If none answers in time, become the leader and tell all other servers.",
                "Coordinator",
            ),
        ],
    },
    RuleGroup {
        when: "Bully: when an Election message arrives from a server with a lower number",
        source: BULLY,
        on: &[Trigger::Message("Election")],
        rules: &[
            Rule::sends("Answer it.", "Answer"),
            Rule::noted(
                "Start your own election, unless you are the leader or your election has already \
                 started.",
                &[Note::Election.id()],
            )
            .flaws(&[Flaw::AnswerOnly.id()]),
            Rule::sends("If you are the leader, announce again that you are the leader.", "Alive"),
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
                "Forward a number that is higher than yours, unless you have seen it before.",
                &[Note::PassedOn.id()],
            ),
            Rule::noted("Discard a number that is lower than yours.", &[Note::Stopped.id()])
                .flaws(&[Flaw::SmallerPassedOn.id()]),
            Rule::noted(
                "After discarding a lower number, send your own number, unless you are already \
                 taking part in the election.",
                &[Note::Election.id()],
            ),
            Rule::noted(
                "If your own number has come back, become the leader.",
                &[Note::Leads.id()],
            ),
        ],
    },
    RuleGroup {
        when: "Ring: when a number has won",
        source: RING,
        on: &[Trigger::Message("Candidate"), Trigger::Message("Elected")],
        rules: &[Rule::sends("Pass the result once around the ring.", "Elected")],
    },
    RuleGroup {
        when: "When a server claims to be the leader",
        source: BULLY,
        on: &[
            Trigger::Message("Coordinator"),
            Trigger::Message("Elected"),
            Trigger::Message("Alive"),
        ],
        rules: &[
            Rule::noted(
                "Follow that server if its number is higher than yours.",
                &[Note::Follows.id()],
            ),
            Rule::noted(
                "Challenge the claim if that server’s number is lower than yours.",
                &[Note::Contested.id()],
            )
            .flaws(&[Flaw::LowerAccepted.id()]),
        ],
    },
    RuleGroup {
        when: "While a server is the leader",
        source: BULLY,
        on: &[Trigger::Timer(Timer::Alive.id())],
        rules: &[Rule::sends("Regularly tell all other servers that you are running.", "Alive")],
    },
];
