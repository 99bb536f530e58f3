//! The algorithm in plain steps.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a heartbeat is due",
        source: "Hayashibara et al. 2004",
        on: &[Trigger::Timer(Timer::Beat.id()), Trigger::Restart],
        rules: &[Rule::sends("Send the monitor a heartbeat with the next number.", "Heartbeat")],
    },
    RuleGroup {
        when: "When a heartbeat reaches the monitor",
        source: "Hayashibara et al. 2004",
        on: &[Trigger::Message("Heartbeat")],
        rules: &[
            Rule::always("Take its time from the monitor’s own clock.")
                .flaws(&[Flaw::SenderClock.id()]),
            Rule::noted(
                "Ignore it if it is a copy, or if a newer one has arrived.",
                &[Note::OldHeartbeat.id()],
            )
            .flaws(&[Flaw::OldHeartbeatsCount.id()]),
            Rule::unless(
                "Otherwise record the gap since the last one, and count the silence from zero.",
                &[Note::OldHeartbeat.id()],
            ),
            Rule::noted(
                "If its sender is suspected, trust it again.",
                &[Note::Mistake.id(), Note::Back.id()],
            )
            .flaws(&[Flaw::NeverForgiven.id()]),
        ],
    },
    RuleGroup {
        when: "When a server has been silent for too long",
        source: "Hayashibara et al. 2004",
        on: &[Trigger::Timer(Timer::Silence.id()), Trigger::Message("Heartbeat")],
        rules: &[Rule::noted(
            "Suspect it: after a fixed timeout, or, with φ accrual, when its silence is too \
             unusual among the recorded gaps.",
            &[Note::Suspected.id()],
        )],
    },
];
