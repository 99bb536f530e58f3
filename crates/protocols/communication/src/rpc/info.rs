//! The static description: parameters, flaws, properties, notes, rules and knobs.

use super::{Msg, Timer};
use crate::display::WRONG_NODE;
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;
use interleave_sim::load_panels::{OUTCOME, THROUGHPUT};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

/// The title of the counts of failed and repeated calls.
pub const CALLS: &str = "calls";

pub const INFO: Info = Info {
    id: "rpc",
    title: "Remote procedure call",
    summary: "A caller waits for a reply and retries, so a procedure runs at least once or at most \
              once.",
    reference: "Birrell and Nelson, Implementing Remote Procedure Calls, 1984",
    revision: 2,
    servers: Count { default: 2, min: 2, max: 4 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: &[
        RoleInfo::new("origin", "origins", Tone::Leading, "Makes calls and waits for replies."),
        RoleInfo::new("callee", "callees", Tone::Following, "Runs the procedure and replies."),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[CommandInfo { id: "call", args: &[], doc: "Makes a call." }],
    stage: &[
        StagePart::Graph,
        StagePart::Picture(THROUGHPUT),
        StagePart::Counts(CALLS),
        StagePart::Counts(OUTCOME),
    ],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// Whether a server runs every request, or recognizes repeated ones.
        AT_MOST_ONCE: Choice<bool> = "semantics" {
            "at_least_once" => false,
            "at_most_once" => true,
        },
        /// How often a call is sent before it fails.
        ATTEMPTS: Count = "attempts" { default: 3, bounds: 1..=10 },
        /// How long a caller waits after each attempt.
        TIMEOUT: Duration = "timeout" {
            default: 300 * MILLISECOND,
            bounds: 10 * MILLISECOND..=10 * SECOND,
        },
        /// How long a server works on a call.
        WORK: Duration = "work" { default: 50 * MILLISECOND, bounds: MILLISECOND..=10 * SECOND },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// The caller takes any reply as the reply to its oldest open call.
        ReplyUnmatched = "reply_unmatched" {
            source: "Birrell and Nelson, §3.2: the call identifier matches a result to its call",
            caught_by: [Property::ReturnedRan],
        },
        /// The server recognizes a repeated call only after it has replied.
        RememberedWhenDone = "remembered_when_done" {
            source: "Birrell and Nelson, §3.2: the call identifier eliminates duplicate calls",
            caught_by: [Property::RanAtMostOnce],
        },
        /// A server that has restarted takes an old call for a new one.
        RestartUnnoticed = "restart_unnoticed" {
            source: "Birrell and Nelson, §2.3: a crash of the exporter breaks its bindings",
            caught_by: [Property::RanAtMostOnce],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// If a call returns, every server has run it at least once.
        ReturnedRan = "returned_ran" {
            kind: Always,
            title: "A call that returns has run",
            source: "Birrell and Nelson, §3.1",
        },
        /// With at-most-once semantics, each server runs each call at most once.
        RanAtMostOnce = "ran_at_most_once" {
            kind: Always,
            title: "At most once",
            source: "Birrell and Nelson, §3.1",
        },
        /// Some call returns.
        CallReturned = "call_returned" {
            kind: Sometimes,
            title: "Returned",
            source: "Birrell and Nelson, §3.1",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// A server ran the procedure.
        Ran = "ran" {
            importance: Detail,
            text: "runs call {0}",
            plain: "{node} runs the procedure for call {0}.",
        },
        /// A call returned.
        Returned = "returned" {
            importance: Detail,
            text: "call {0} returned",
            plain: "{node} takes the reply as proof that call {0} has run.",
        },
        /// A caller repeated a call.
        Retried = "retried" {
            importance: Step,
            text: "repeats call {0}",
            plain: "{node} has no reply to call {0} and cannot tell why, so it sends the call \
                    again.",
        },
        /// A caller used up its attempts.
        GaveUp = "gave_up" {
            importance: Step,
            text: "gives up call {0}",
            plain: "{node} gives up on call {0}. It does not know whether the call ran.",
        },
        /// A call ended with an error.
        Failed = "failed" {
            importance: Step,
            text: "call {0} failed",
            plain: "{node} gets an error for call {0}. It does not know whether the call ran.",
        },
        /// A server repeated a stored reply.
        ReplyRepeated = "reply_repeated" {
            importance: Step,
            text: "repeats reply {0}",
            plain: "{node} has already run call {0}, so it only repeats its reply.",
        },
        /// A call arrived again before its reply.
        StillRunning = "still_running" {
            importance: Step,
            text: "call {0} still runs",
            plain: "{node} is still running call {0}, so it ignores the duplicate.",
        },
        /// A server refused a call that was addressed to it before a crash.
        BindingStale = "binding_stale" {
            importance: Step,
            text: "stale binding in call {0}",
            plain: "{node} has restarted and cannot know whether it ran call {0}, so it refuses \
                    the call.",
        },
        WrongNode = WRONG_NODE,
    }
}

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a program makes a call",
        source: "Birrell and Nelson, §3.2",
        on: &[Trigger::Command("call"), Trigger::Timer(Timer::Work.id())],
        rules: &[Rule::sends(
            "Send the call with its call number, and wait for the reply.",
            "Call",
        )],
    },
    RuleGroup {
        when: "When a call arrives",
        source: "Birrell and Nelson, §2.3 and §3.2",
        on: &[Trigger::Message("Call")],
        rules: &[
            Rule::noted(
                "At most once: refuse the call if the caller is unaware of your last crash.",
                &[Note::BindingStale.id()],
            )
            .flaws(&[Flaw::RestartUnnoticed.id()]),
            Rule::noted(
                "At most once: if the call has already finished, resend its reply.",
                &[Note::ReplyRepeated.id()],
            ),
            Rule::noted(
                "At most once: ignore the call if it is still running.",
                &[Note::StillRunning.id()],
            )
            .flaws(&[Flaw::RememberedWhenDone.id()]),
            Rule::noted(
                "Otherwise run the procedure, and reply when it finishes.",
                &[Note::Ran.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a reply arrives",
        source: "Birrell and Nelson, §3.2",
        on: &[
            Trigger::Message("Return"),
            Trigger::Message("Failure"),
            Trigger::Message("Restarted"),
        ],
        rules: &[Rule::noted(
            "Complete the call that has the same number as the reply.",
            &[Note::Returned.id(), Note::Failed.id()],
        )
        .flaws(&[Flaw::ReplyUnmatched.id()])],
    },
    RuleGroup {
        when: "When the timeout expires",
        source: "Birrell and Nelson, §3.3",
        on: &[Trigger::Timer(Timer::Timeout.id())],
        rules: &[
            Rule::noted("Send the call again, with the same number.", &[Note::Retried.id()]),
            Rule::noted(
                "After the last attempt, report a failure: the outcome is unknown.",
                &[Note::GaveUp.id()],
            ),
        ],
    },
];

pub const KNOBS: &[Knob] = &[
    Knob { param: Param::AT_MOST_ONCE.name, label: "Semantics", stops: &[] },
    Knob { param: Param::ATTEMPTS.name, label: "Attempts", stops: &["1", "2", "3", "5", "10"] },
    Knob { param: Param::TIMEOUT.name, label: "Timeout", stops: &["50ms", "100ms", "300ms", "1s"] },
];
