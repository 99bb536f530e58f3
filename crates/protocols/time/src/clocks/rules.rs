//! The algorithm in plain steps.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::Trigger::{self, Command};
use interleave_sim::rules::{Rule, RuleGroup};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a process works or sends",
        source: "Lamport 1978, IR1 and IR2 (a); Kulkarni et al. 2014, Figure 5",
        on: &[
            Trigger::Timer(Timer::Act.id()),
            Command("step"),
            Command("send"),
            Command("send_all"),
        ],
        rules: &[
            Rule::always("Add 1 to the Lamport clock, and to the own entry of the vector."),
            Rule::always("Set the hybrid clock to the physical time if that is later."),
            Rule::sends("Put the three timestamps into the message.", "Message")
                .flaws(&[Flaw::TimestampNotCarried.id()]),
        ],
    },
    RuleGroup {
        when: "When a message arrives",
        source: "Lamport 1978, IR2 (b); Mattern 1989; Kulkarni et al. 2014, Figure 5",
        on: &[Trigger::Message("Message")],
        rules: &[
            Rule::noted("If its Lamport time is later, adopt that time.", &[Note::SetForward.id()])
                .flaws(&[Flaw::ReceiveWithoutMax.id()]),
            Rule::always("Keep the larger number in each entry of the vector."),
            Rule::always("Add 1 to the Lamport clock, and to the own entry of the vector."),
            Rule::always(
                "Set the hybrid clock to the latest of its own, the message’s and the \
                 physical time.",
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
                "Count the event, so that it gets a later time.",
                &[Note::PhysicalBehind.id()],
            )
            .flaws(&[Flaw::PhysicalPartOnly.id()]),
            Rule::noted(
                "Keep this count apart from the physical part.",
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
