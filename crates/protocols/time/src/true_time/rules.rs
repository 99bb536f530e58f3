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
                "The true time is at least the master’s time, and at most the master’s time plus \
                 the round trip.",
                &[Note::Synchronized.id()],
            ),
            Rule::noted(
                "From then on, keep widening this interval by the worst-case drift.",
                &[Note::Synchronized.id()],
            )
            .flaws(&[Flaw::BoundTooSmall.id()]),
        ],
    },
    RuleGroup {
        when: "When a shard handles a write",
        source: "Corbett et al. 2012, §4.1.2",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Wait until no other write holds the lock on the key.",
                &[Note::Locked.id()],
            ),
            Rule::noted(
                "Use the upper bound of the time interval, called “latest”, as the write’s \
                 timestamp.",
                &[Note::Stamped.id()],
            )
            .flaws(&[Flaw::EarlyTimestamp.id()]),
            Rule::noted(
                "Hide the write until the lower bound, called “earliest”, has passed the write’s \
                 timestamp. Then answer.",
                &[Note::Committed.id()],
            )
            .flaws(&[Flaw::NoCommitWait.id()]),
        ],
    },
    RuleGroup {
        when: "When a shard handles a read",
        source: "Corbett et al. 2012, §4.1.3 and §4.1.4",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Use the upper bound of the time interval as the read’s timestamp. Then send the \
                 read to the shard that owns the key.",
                &[Note::ReadStamped.id()],
            ),
            Rule::noted(
                "If a write with an earlier timestamp is still hidden, the owner waits until that \
                 write is visible.",
                &[Note::ReadHeld.id()],
            )
            .flaws(&[Flaw::ReadNotHeld.id()]),
            Rule::sends(
                "The owner answers with the newest version at or before the read’s timestamp.",
                "Version",
            ),
        ],
    },
];
