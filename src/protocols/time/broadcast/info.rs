//! The static description of the protocol: parameters, flaws, roles, properties and notes.

use super::{Kind, Timer};
use crate::sim::info::Importance::{Detail, Step, Turn};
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
        RoleInfo::new(
            "token_holder",
            "token_holders",
            Tone::Leading,
            "Decides the place of each message in the total order.",
        ),
        RoleInfo::new(
            "member",
            "members",
            Tone::Following,
            "Broadcasts, and delivers what the others broadcast.",
        ),
    ],
    messages: Kind::INFOS,
    timers: Timer::INFOS,
    commands: &[CommandInfo {
        id: "broadcast",
        args: &[ArgInfo { name: "word", kind: ArgKind::Word }],
        doc: "Sends a word to all processes.",
    }],
    stage: &[StagePart::Graph, StagePart::SpaceTime],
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
        NoteInfo::new(
            "copy_dropped",
            Detail,
            "A message arrives a second time.",
            "from {0}",
            "{node} already has this message of {0}, so it drops the copy.",
        ),
        NoteInfo::new(
            "predecessor_missing",
            Detail,
            "A message has overtaken an earlier one of its sender.",
            "from {0}",
            "{node} still lacks an earlier message of {0}.",
        ),
        NoteInfo::new(
            "cause_missing",
            Detail,
            "A message has overtaken one that its sender had delivered.",
            "seen by {0}",
            "{node} still lacks a message that {0} had delivered.",
        ),
        NoteInfo::new(
            "place_awaited",
            Detail,
            "A message has no place in the total order yet.",
            "{0}",
            "{node} keeps “{0}” until the token holder announces its place.",
        ),
    ],
};

const PARAMS: &[ParamInfo] = &[
    ParamInfo::choice(
        "order",
        &["causal", "none", "fifo", "total"],
        "Which order the processes keep when they deliver messages.",
    ),
    ParamInfo::flag(
        "spontaneous",
        true,
        "Whether processes send messages by themselves, or only when they are told to.",
    ),
    ParamInfo::range(
        "every",
        (200 * MILLISECOND, 900 * MILLISECOND),
        MILLISECOND..=60 * SECOND,
        "How long a process waits before it sends a message: a random time in this range.",
    ),
    ParamInfo::duration(
        "again",
        300 * MILLISECOND,
        10 * MILLISECOND..=60 * SECOND,
        "How long to wait for an acknowledgement before resending a message.",
    ),
];

const FLAWS: &[FlawInfo] = &[
    FlawInfo {
        id: "causes_not_awaited",
        doc: "A message waits for earlier messages of its sender, but not for messages that its \
             sender had received.",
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

const ORDERS: &str = "Hadzilacos and Toueg 1994";

const PROPERTIES: &[PropertyInfo] = &[
    PropertyInfo::always(
        "integrity",
        "Integrity",
        "Every process delivers each message at most once, and only if it was broadcast.",
        ORDERS,
    ),
    PropertyInfo::always(
        "fifo_order",
        "FIFO order",
        "Unless the order is `none`, messages of one sender are delivered in the order in \
         which they were sent.",
        ORDERS,
    ),
    PropertyInfo::always(
        "causal_order",
        "Causal order",
        "If the order is `causal` or `total`, a message is delivered after all messages that \
         happened before it.",
        ORDERS,
    ),
    PropertyInfo::always(
        "total_order",
        "Total order",
        "If the order is `total`, all processes deliver the same messages in the same order.",
        ORDERS,
    ),
    PropertyInfo::sometimes(
        "delivered_by_all",
        "Delivered by all",
        "Some message is delivered by every process.",
        ORDERS,
    ),
    PropertyInfo::sometimes(
        "causality_missed",
        "Causality missed",
        "Without causal order, a message is delivered before one that its sender had already \
         received.",
        ORDERS,
    ),
    PropertyInfo::sometimes(
        "orders_differ",
        "Orders differ",
        "Without total order, two processes deliver messages in different orders.",
        ORDERS,
    ),
];

/// The parameters that readers change beside the stage.
pub(super) const KNOBS: &[Knob] = &[
    Knob { param: "order", label: "Order of delivery", stops: &[] },
    Knob { param: "spontaneous", label: "Processes send by themselves", stops: &[] },
];
