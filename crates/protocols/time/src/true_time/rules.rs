//! The algorithm in plain steps.

use super::info::{Flaw, Note};
use super::state::Timer;
use interleave_sim::rules::Trigger::{self, Message};
use interleave_sim::rules::{Rule, RuleGroup};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a shard polls the time master",
        source: "Corbett et al. 2012, §3",
        on: &[Trigger::Timer(Timer::Poll.id()), Message("Poll"), Message("Tick")],
        rules: &[
            Rule::sends("The master answers with its time.", "Tick"),
            Rule::noted(
                "The true time lies between that answer and the answer plus the round trip.",
                &[Note::Synchronized.id()],
            ),
            Rule::noted(
                "From then on, widen this interval by the worst drift.",
                &[Note::Synchronized.id()],
            )
            .flaws(&[Flaw::BoundTooSmall.id()]),
        ],
    },
    RuleGroup {
        when: "When a shard has a write",
        source: "Corbett et al. 2012, §4.1.2",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted("Wait until no other write locks the key.", &[Note::Locked.id()]),
            Rule::noted(
                "Take the latest end of the interval as its timestamp.",
                &[Note::Stamped.id()],
            )
            .flaws(&[Flaw::EarlyTimestamp.id()]),
            Rule::noted(
                "Hide the write until the earliest end has passed the timestamp. Then answer.",
                &[Note::Committed.id()],
            )
            .flaws(&[Flaw::NoCommitWait.id()]),
        ],
    },
    RuleGroup {
        when: "When a shard has a read",
        source: "Corbett et al. 2012, §4.1.3 and §4.1.4",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Take the latest end of the interval, and ask the key’s owner.",
                &[Note::ReadStamped.id()],
            ),
            Rule::noted(
                "The owner waits for a hidden write with an earlier timestamp.",
                &[Note::ReadHeld.id()],
            )
            .flaws(&[Flaw::ReadNotHeld.id()]),
            Rule::sends("It answers with the newest version up to the timestamp.", "Version"),
        ],
    },
];
