//! The static description of the protocol: parameters, flaws, roles, properties and notes.

use super::{Kind, Order, Timer};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "broadcast",
    title: "Ordered broadcast",
    summary: "Each message goes to all processes. How much do they agree on the order?",
    reference: "Birman, Schiper and Stephenson 1991",
    revision: 3,
    servers: Count { default: 3, min: 2, max: 9 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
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
    clocks: Clock::INFOS,
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::notes! {
    pub(super) enum Note {
        /// A process delivers a message.
        Delivered = "delivered" {
            importance: Step,
            text: "{0}",
            plain: "{node} delivers “{0}”.",
        },
        /// A message arrives before one that must be delivered first.
        Waits = "waits" {
            importance: Turn,
            text: "{0}",
            plain: "{node} holds a message back, because an earlier one is still missing.",
        },
        /// A message arrives a second time.
        CopyDropped = "copy_dropped" {
            importance: Detail,
            text: "from {0}",
            plain: "{node} already has this message from {0}, so it drops the duplicate.",
        },
        /// A message has overtaken an earlier one of its sender.
        PredecessorMissing = "predecessor_missing" {
            importance: Detail,
            text: "from {0}",
            plain: "{node} is still missing an earlier message from {0}.",
        },
        /// A message has overtaken one that its sender had delivered.
        CauseMissing = "cause_missing" {
            importance: Detail,
            text: "seen by {0}",
            plain: "{node} is still missing a message that {0} had delivered.",
        },
        /// A message has no place in the total order yet.
        PlaceAwaited = "place_awaited" {
            importance: Detail,
            text: "{0}",
            plain: "{node} holds back “{0}” until the token holder announces its position in the \
                    order.",
        },
    }
}

interleave_sim::clocks! {
    pub(super) enum Clock {
        /// Vector time of broadcasts
        // It counts only delivered messages, not received ones that still wait.
        Vector = "vector" { form: Vector, complete: false },
    }
}

interleave_sim::params! {
    pub(super) struct Param {
        /// Which order the processes keep when they deliver messages.
        ORDER: Choice<Order> = "order" {
            "causal" => Order::Causal,
            "none" => Order::None,
            "fifo" => Order::Fifo,
            "total" => Order::Total,
        },
        /// Whether processes send messages by themselves, or only when they are told to.
        SPONTANEOUS: Flag = "spontaneous" { default: true },
        /// How long a process waits before it sends a message: a random time in this range.
        EVERY: Range = "every" {
            default: (200 * MILLISECOND, 900 * MILLISECOND),
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// How long to wait for an acknowledgement before resending a message.
        AGAIN: Duration = "again" {
            default: 300 * MILLISECOND,
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A message waits for earlier messages of its sender, but not for messages that its sender
        /// had received.
        CausesNotAwaited = "causes_not_awaited" {
            source: "Birman et al. 1991, CBCAST: VT(m)[k] ≤ VT(p)[k] for all others k",
            caught_by: [Property::CausalOrder, Property::TotalOrder],
        },
        /// In total order, a process delivers its own messages at once.
        OrderNotAwaited = "order_not_awaited" {
            source: "Birman et al. 1991, ABCAST: only the token holder may",
            caught_by: [Property::TotalOrder, Property::CausalOrder, Property::FifoOrder],
        },
        /// A message that arrives twice is delivered twice.
        RepeatedDelivered = "repeated_delivered" {
            source: "Hadzilacos and Toueg 1994, integrity",
            caught_by: [Property::Integrity],
        },
    }
}

const ORDERS: &str = "Hadzilacos and Toueg 1994";

interleave_sim::properties! {
    pub(super) enum Property {
        /// Every process delivers each message at most once, and only if it was broadcast.
        Integrity = "integrity" {
            kind: Always,
            title: "Integrity",
            source: ORDERS,
        },
        /// Unless the order is `none`, messages of one sender are delivered in the order in which
        /// they were sent.
        FifoOrder = "fifo_order" {
            kind: Always,
            title: "FIFO order",
            source: ORDERS,
        },
        /// If the order is `causal` or `total`, a message is delivered after all messages that
        /// happened before it.
        CausalOrder = "causal_order" {
            kind: Always,
            title: "Causal order",
            source: ORDERS,
        },
        /// If the order is `total`, all processes deliver the same messages in the same order.
        TotalOrder = "total_order" {
            kind: Always,
            title: "Total order",
            source: ORDERS,
        },
        /// Some message is delivered by every process.
        DeliveredByAll = "delivered_by_all" {
            kind: Sometimes,
            title: "Delivered by all",
            source: ORDERS,
        },
        /// Without causal order, a message is delivered before one that its sender had already
        /// received.
        CausalityMissed = "causality_missed" {
            kind: Sometimes,
            title: "Causality missed",
            source: ORDERS,
        },
        /// Without total order, two processes deliver messages in different orders.
        OrdersDiffer = "orders_differ" {
            kind: Sometimes,
            title: "Orders differ",
            source: ORDERS,
        },
    }
}

/// The parameters that readers change beside the stage.
pub(super) const KNOBS: &[Knob] = &[
    Knob { param: Param::ORDER.name, label: "Order of delivery", stops: &[] },
    Knob { param: Param::SPONTANEOUS.name, label: "Processes send by themselves", stops: &[] },
];
