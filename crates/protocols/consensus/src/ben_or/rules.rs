//! The algorithm in plain steps.

use super::info::{Flaw, Note};
use super::state::Timer;
use interleave_sim::rules::Trigger::{self, Command, Message};
use interleave_sim::rules::{Rule, RuleGroup};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a process begins a round",
        source: "Ben-Or 1983, Protocol A",
        on: &[Trigger::Any],
        rules: &[Rule::sends(
            "Report your estimate to all processes. Your first estimate is your input.",
            "Report",
        )
        .flaws(&[Flaw::InputIgnored.id()])],
    },
    RuleGroup {
        when: "When a process has n − f reports",
        source: "Ben-Or 1983, Protocol A",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "If more than n/2 processes have reported the same value, propose that value.",
                &[Note::Proposed.id()],
            )
            .flaws(&[Flaw::MajorityOfHeard.id()]),
            Rule::noted("Otherwise propose “?”.", &[Note::NoMajority.id()]),
        ],
    },
    RuleGroup {
        when: "When a process has n − f proposals",
        source: "Ben-Or 1983, Protocol A",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "If f + 1 proposals have the same value, decide on that value and tell all \
                 processes.",
                &[Note::Decided.id()],
            )
            .flaws(&[Flaw::DecideOnOne.id()]),
            Rule::noted(
                "Otherwise, if any proposal has a value other than “?”, adopt that value as your \
                 estimate.",
                &[Note::Adopted.id()],
            )
            .flaws(&[Flaw::ProposalIgnored.id()]),
            Rule::noted(
                "If all proposals are “?”, toss a coin or use the fixed fallback value.",
                &[Note::Tossed.id(), Note::FellBack.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When the scheduler has the messages of a phase",
        source: "Fischer, Lynch and Paterson 1985, Lemma 3",
        on: &[
            Message("Report"),
            Message("Proposal"),
            Trigger::Timer(Timer::Patience.id()),
            Command("pass"),
        ],
        rules: &[
            Rule::noted(
                "Choose the delivery order that postpones a decision for as long as possible.",
                &[Note::Stalls.id(), Note::Delays.id(), Note::Passed.id()],
            ),
            Rule::sends("Deliver every message to every process, in that order.", "Delivery"),
        ],
    },
];
