//! The algorithm in plain steps.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a heartbeat is due",
        source: "Hayashibara et al. 2004",
        on: &[Trigger::Timer(Timer::Beat.id()), Trigger::Restart],
        rules: &[Rule::sends(
            "Send the monitor a heartbeat with the next sequence number.",
            "Heartbeat",
        )],
    },
    RuleGroup {
        when: "When a heartbeat reaches the monitor",
        source: "Hayashibara et al. 2004",
        on: &[Trigger::Message("Heartbeat")],
        rules: &[
            Rule::always("Read the heartbeat’s arrival time from the monitor’s own clock.")
                .flaws(&[Flaw::SenderClock.id()]),
            Rule::noted(
                "Ignore the heartbeat if it is a duplicate, or if a newer one has already arrived.",
                &[Note::OldHeartbeat.id()],
            )
            .flaws(&[Flaw::OldHeartbeatsCount.id()]),
            Rule::unless(
                "Otherwise record the interval since the previous heartbeat, and restart the \
                 silence timer.",
                &[Note::OldHeartbeat.id()],
            ),
            Rule::noted(
                "If you suspected the sender, trust it again.",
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
            "Suspect the server after a fixed timeout. With φ accrual, suspect it when its silence \
             is unusually long compared with past intervals between heartbeats.",
            &[Note::Suspected.id()],
        )],
    },
];
