//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use crate::sim::info::Importance::{Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND};
use crate::view::Tone;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "broadcast",
    title: "Ordered broadcast",
    summary: "Each message goes to all processes. How much do they agree on the order?",
    reference: "Birman, Schiper and Stephenson 1991",
    revision: 2,
    servers: Count { default: 3, min: 2, max: 9 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: PARAMS,
    flaws: FLAWS,
    roles: &[
        RoleInfo {
            id: "token_holder",
            plural: "token_holders",
            tone: Tone::Leading,
            doc: "Decides the place of each message in the total order.",
        },
        RoleInfo {
            id: "member",
            plural: "members",
            tone: Tone::Following,
            doc: "Broadcasts, and delivers what the others broadcast.",
        },
    ],
    messages: &[
        MessageInfo {
            id: "Broadcast",
            reply: false,
            doc: "A message to all processes, with the vector time of its sender.",
        },
        MessageInfo {
            id: "SetOrder",
            reply: false,
            doc: "The token holder says which message is the next in the total order.",
        },
        MessageInfo {
            id: "Receipt",
            reply: true,
            doc: "All messages up to this number have arrived.",
        },
    ],
    timers: &[
        TimerInfo { id: "say", doc: "The process broadcasts something by itself." },
        TimerInfo { id: "again", doc: "Messages without an acknowledgement are sent again." },
    ],
    commands: &[CommandInfo {
        id: "broadcast",
        args: &[ArgInfo { name: "word", kind: ArgKind::Word }],
        doc: "Sends a word to all processes.",
    }],
    stage: &[StagePart::SpaceTime],
    clocks: &[ClockInfo {
        id: "vector",
        title: "Vector time of broadcasts",
        form: ClockForm::Vector,
        // It counts only delivered messages, not received ones that still wait.
        complete: false,
    }],
    properties: PROPERTIES,
    authority: None,
    notes: &[
        NoteInfo::new(
            "delivered",
            Step,
            "A process delivers a message.",
            "{0}",
            "{node} delivers “{0}”.",
        ),
        NoteInfo::new(
            "waits",
            Turn,
            "A message arrives before one that must be delivered first.",
            "{0}",
            "{node} holds a message back, because an earlier one is still missing.",
        ),
    ],
};

const PARAMS: &[ParamInfo] = &[
    ParamInfo {
        name: "order",
        doc: "Which order the processes keep when they deliver messages.",
        kind: ParamKind::Choice { words: &["causal", "none", "fifo", "total"] },
    },
    ParamInfo {
        name: "spontaneous",
        doc: "Whether processes send messages by themselves, or only when they are told to.",
        kind: ParamKind::Flag { default: true },
    },
    ParamInfo {
        name: "every",
        doc: "How long a process waits before it sends a message: a random time in this range.",
        kind: ParamKind::Range {
            default: (200 * MILLISECOND, 900 * MILLISECOND),
            min: MILLISECOND,
            max: 60 * SECOND,
        },
    },
    ParamInfo {
        name: "again",
        doc: "How long to wait for an acknowledgement before resending a message.",
        kind: ParamKind::Duration {
            default: 300 * MILLISECOND,
            min: 10 * MILLISECOND,
            max: 60 * SECOND,
        },
    },
];

const FLAWS: &[FlawInfo] = &[
    FlawInfo {
        id: "causes_not_awaited",
        doc: "A message waits for earlier messages of its sender, but not for messages that its sender had received.",
        source: "Birman et al. 1991, CBCAST: VT(m)[k] ≤ VT(p)[k] for all others k",
        caught_by: &["causal_order", "total_order"],
    },
    FlawInfo {
        id: "order_not_awaited",
        doc: "In total order, a process delivers its own messages at once.",
        source: "Birman et al. 1991, ABCAST: only the token holder may",
        caught_by: &["total_order", "causal_order", "fifo_order"],
    },
    FlawInfo {
        id: "repeated_delivered",
        doc: "A message that arrives twice is delivered twice.",
        source: "Hadzilacos and Toueg 1994, integrity",
        caught_by: &["integrity"],
    },
];

const fn property(
    id: &'static str,
    title: &'static str,
    statement: &'static str,
    kind: PropertyKind,
) -> PropertyInfo {
    PropertyInfo { id, title, statement, source: "Hadzilacos and Toueg 1994", kind }
}

const PROPERTIES: &[PropertyInfo] = &[
    property(
        "integrity",
        "Integrity",
        "Every process delivers each message at most once, and only if it was broadcast.",
        PropertyKind::Always,
    ),
    property(
        "fifo_order",
        "FIFO order",
        "Unless the order is `none`, messages of one sender are delivered in the order in which they were sent.",
        PropertyKind::Always,
    ),
    property(
        "causal_order",
        "Causal order",
        "If the order is `causal` or `total`, a message is delivered after all messages that happened before it.",
        PropertyKind::Always,
    ),
    property(
        "total_order",
        "Total order",
        "If the order is `total`, all processes deliver the same messages in the same order.",
        PropertyKind::Always,
    ),
    property(
        "delivered_by_all",
        "Delivered by all",
        "Some message is delivered by every process.",
        PropertyKind::Sometimes,
    ),
    property(
        "causality_missed",
        "Causality missed",
        "Without causal order, a message is delivered before one that its sender had already received.",
        PropertyKind::Sometimes,
    ),
    property(
        "orders_differ",
        "Orders differ",
        "Without total order, two processes deliver messages in different orders.",
        PropertyKind::Sometimes,
    ),
];
