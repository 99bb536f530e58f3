//! The algorithm in plain steps.

use super::info::{Flaw, Note};
use super::state::Timer;
use interleave_sim::rules::Trigger::{self, Command, Message};
use interleave_sim::rules::{Rule, RuleGroup};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a poll is due",
        source: "RFC 5905, §8",
        on: &[Trigger::Timer(Timer::Poll.id()), Command("poll")],
        rules: &[Rule::sends("Record the time t1, and ask every source for its time.", "Poll")],
    },
    RuleGroup {
        when: "When a source gets a poll",
        source: "RFC 5905, §8",
        on: &[Message("Poll"), Trigger::Timer(Timer::Service.id())],
        rules: &[Rule::sends(
            "Answer with the time when the poll arrived (t2) and the time when the answer leaves \
             (t3).",
            "Answer",
        )],
    },
    RuleGroup {
        when: "When an answer arrives, at t4",
        source: "RFC 5905, §8",
        on: &[Message("Answer")],
        rules: &[
            Rule::noted(
                "From each source, use only the first answer to the latest poll. Ignore any other \
                 answer.",
                &[Note::Bogus.id()],
            )
            .flaws(&[Flaw::OriginUnchecked.id()]),
            Rule::noted("The round trip is (t4 − t1) − (t3 − t2).", &[Note::Measured.id()]),
            Rule::noted(
                "The offset is ((t2 − t1) + (t3 − t4)) / 2. The error is at most half the round \
                 trip.",
                &[Note::Measured.id()],
            )
            .flaws(&[Flaw::DelayIgnored.id()]),
        ],
    },
    RuleGroup {
        when: "When all sources have answered, or the wait is over",
        source: "Marzullo 1984; RFC 5905, §11.2.1 and §11.3",
        on: &[Message("Answer"), Trigger::Timer(Timer::Patience.id())],
        rules: &[
            Rule::noted(
                "Each answer gives an interval: the offset plus or minus the error. Continue only \
                 if the intervals from a majority of the sources overlap.",
                &[Note::NoMajority.id()],
            ),
            Rule::noted(
                "Use the midpoint of the overlap, and discard the intervals that lie outside the \
                 overlap.",
                &[Note::Outvoted.id()],
            )
            .flaws(&[Flaw::SourcesAveraged.id()]),
            Rule::noted("Refuse an offset of more than 1000 s.", &[Note::Panic.id()]),
            Rule::noted(
                "If the offset exceeds 128 ms, step the clock: correct it in a single jump.",
                &[Note::Stepped.id()],
            ),
            Rule::noted(
                "Otherwise slew the clock: run it faster or slower for a while.",
                &[Note::Slewing.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a program measures a duration",
        source: "POSIX, clock_gettime",
        on: &[Command("end")],
        rules: &[Rule::noted("Subtract two readings of the monotonic clock.", &[Note::Timed.id()])
            .flaws(&[Flaw::WallClockDuration.id()])],
    },
];
