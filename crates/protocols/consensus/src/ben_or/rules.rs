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
            "Report the estimate to all. The first estimate is the input.",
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
                "Propose a value that more than n/2 processes have reported.",
                &[Note::Proposed.id()],
            )
            .flaws(&[Flaw::MajorityOfHeard.id()]),
            Rule::noted("If there is none, propose “?”.", &[Note::NoMajority.id()]),
        ],
    },
    RuleGroup {
        when: "When a process has n − f proposals",
        source: "Ben-Or 1983, Protocol A",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Decide a value that f + 1 of them propose, and tell all.",
                &[Note::Decided.id()],
            )
            .flaws(&[Flaw::DecideOnOne.id()]),
            Rule::noted(
                "Otherwise adopt a value that any of them proposes.",
                &[Note::Adopted.id()],
            )
            .flaws(&[Flaw::ProposalIgnored.id()]),
            Rule::noted(
                "If all say “?”, toss a coin or follow the fixed fallback.",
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
                "Choose the order after which a decision is furthest away.",
                &[Note::Stalls.id(), Note::Delays.id(), Note::Passed.id()],
            ),
            Rule::sends("Deliver every message to every process, in that order.", "Delivery"),
        ],
    },
];
