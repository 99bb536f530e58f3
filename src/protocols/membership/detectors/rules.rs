//! The algorithm in plain steps.

use super::Timer;
use crate::sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a heartbeat is due",
        source: "Hayashibara et al. 2004, section 5",
        on: &[Trigger::Timer(Timer::Beat.id()), Trigger::Restart],
        rules: &[Rule::sends("Send the monitor a heartbeat with the next number.", "Heartbeat")],
    },
    RuleGroup {
        when: "When a heartbeat reaches the monitor",
        source: "Hayashibara et al. 2004, section 5",
        on: &[Trigger::Message("Heartbeat")],
        rules: &[
            Rule::always("Take its time from the monitor’s own clock.").flaws(&["sender_clock"]),
            Rule::noted(
                "Ignore it if it is a copy, or if a newer one has arrived.",
                &["old_heartbeat"],
            )
            .flaws(&["old_heartbeats_count"]),
            Rule::unless(
                "Otherwise record the gap since the last one, and count the silence from zero.",
                &["old_heartbeat"],
            ),
            Rule::noted("If its sender is suspected, trust it again.", &["mistake", "back"])
                .flaws(&["never_forgiven"]),
        ],
    },
    RuleGroup {
        when: "When a server has been silent for too long",
        source: "Hayashibara et al. 2004, sections 3 and 4",
        on: &[Trigger::Timer(Timer::Silence.id()), Trigger::Message("Heartbeat")],
        rules: &[Rule::noted(
            "Suspect it: after a fixed timeout, or, with φ accrual, when its silence is too \
             unusual among the recorded gaps.",
            &["suspected"],
        )],
    },
];
