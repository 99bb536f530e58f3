//! The algorithm in plain steps.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::Trigger::{self, Command};
use interleave_sim::rules::{Rule, RuleGroup};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a process takes a step or sends a message",
        source: "Lamport 1978, IR1 and IR2 (a); Kulkarni et al. 2014, Figure 5",
        on: &[
            Trigger::Timer(Timer::Act.id()),
            Command("step"),
            Command("send"),
            Command("send_all"),
        ],
        rules: &[
            Rule::always("Add 1 to your Lamport clock and to your own entry in the vector."),
            Rule::always(
                "If the hybrid clock is behind the physical time, advance the hybrid clock to that \
                 time.",
            ),
            Rule::sends("Put the three timestamps into the message.", "Message")
                .flaws(&[Flaw::TimestampNotCarried.id()]),
        ],
    },
    RuleGroup {
        when: "When a message arrives",
        source: "Lamport 1978, IR2 (b); Mattern 1989; Kulkarni et al. 2014, Figure 5",
        on: &[Trigger::Message("Message")],
        rules: &[
            Rule::noted(
                "If the message’s Lamport time is later than yours, adopt that time.",
                &[Note::SetForward.id()],
            )
            .flaws(&[Flaw::ReceiveWithoutMax.id()]),
            Rule::always(
                "For each entry in the vector, keep the larger of your value and the message’s \
                 value.",
            ),
            Rule::always("Add 1 to your Lamport clock and to your own entry in the vector."),
            Rule::always(
                "Set the hybrid clock to the latest of three times: its current value, the \
                 message’s timestamp and the physical time.",
            )
            .flaws(&[Flaw::PhysicalTimeIgnored.id()]),
        ],
    },
    RuleGroup {
        when: "When the physical clock is behind the hybrid clock",
        source: "Kulkarni et al. 2014, section 3 and Figure 5",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Increment the hybrid clock’s counter, so that the event gets a later timestamp.",
                &[Note::PhysicalBehind.id()],
            )
            .flaws(&[Flaw::PhysicalPartOnly.id()]),
            Rule::noted(
                "Keep this counter separate from the physical part of the hybrid clock.",
                &[Note::PhysicalBehind.id()],
            )
            .flaws(&[Flaw::CounterInTime.id()]),
        ],
    },
    RuleGroup {
        when: "When a process crashes",
        source: "Lamport 1978, C1",
        on: &[Trigger::Crash],
        rules: &[
            Rule::always("Keep all clocks on stable storage.").flaws(&[Flaw::ClockForgotten.id()])
        ],
    },
];
