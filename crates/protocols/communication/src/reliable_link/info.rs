//! The static description: parameters, flaws, properties, notes, rules and knobs.

use super::{Msg, Timer};
use crate::display::WRONG_NODE;
use interleave_blocks::deliveries::DELIVERIES;
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;
use interleave_sim::load_panels::THROUGHPUT;
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

/// The title of the plot of round trips and timeouts.
pub const TIMEOUTS: &str = "timeout";

pub const INFO: Info = Info {
    id: "reliable_link",
    title: "Reliable link",
    summary: "Sequence numbers, acknowledgements and a timeout deliver each message once and in \
              order, as TCP does.",
    reference: "TCP, RFC 9293; its retransmission timer, RFC 6298",
    revision: 2,
    servers: Count { default: 2, min: 2, max: 2 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: &[
        RoleInfo::new(
            "sending_end",
            "sending_ends",
            Tone::Leading,
            "Numbers, sends and resends messages.",
        ),
        RoleInfo::new(
            "receiving_end",
            "receiving_ends",
            Tone::Following,
            "Delivers and acknowledges them.",
        ),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[CommandInfo {
        id: "send",
        args: &[ArgInfo { name: "count", kind: ArgKind::Number { min: 1, max: 16 } }],
        doc: "Hands that many messages to the sender.",
    }],
    stage: &[
        StagePart::Graph,
        StagePart::Picture(TIMEOUTS),
        StagePart::Picture(THROUGHPUT),
        StagePart::Counts(DELIVERIES),
    ],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// Off: each message is sent once and forgotten, as in UDP.
        ACKS: Flag = "acks" { default: true },
        /// How many messages may be unacknowledged at a time.
        WINDOW: Count = "window" { default: 4, bounds: 1..=64 },
        /// The timeout follows the measured round trips, and doubles when it expires.
        ADAPTIVE: Flag = "adaptive" { default: true },
        /// The timeout before the first measurement, or always if it is not adaptive.
        TIMEOUT: Duration = "timeout" { default: SECOND, bounds: 10 * MILLISECOND..=10 * SECOND },
        /// The shortest timeout that measurements can lead to.
        FLOOR: Duration = "floor" { default: SECOND, bounds: 10 * MILLISECOND..=10 * SECOND },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// The receiver delivers a message whose number it has seen before.
        DuplicatesDelivered = "duplicates_delivered" {
            source: "RFC 9293, §3.10.7.4: the sequence number check discards old duplicates",
            caught_by: [Property::DeliveredOnce],
        },
        /// The receiver delivers a message at once, even if an earlier one is missing.
        EarlyDelivered = "early_delivered" {
            source: "RFC 9293, §3.10.7.4: segments are processed in sequence",
            caught_by: [Property::InOrder],
        },
        /// The receiver acknowledges the highest number that it has seen, despite a gap.
        AckHighest = "ack_highest" {
            source: "RFC 9293, §3.4: acknowledgements are cumulative",
            caught_by: [Property::AcknowledgedDelivered],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// With acknowledgements, each message is delivered at most once.
        DeliveredOnce = "delivered_once" {
            kind: Always,
            title: "No duplicates",
            source: "RFC 9293, §2.2",
        },
        /// With acknowledgements, messages are delivered in the order in which they were sent.
        InOrder = "in_order" {
            kind: Always,
            title: "In order",
            source: "RFC 9293, §2.2",
        },
        /// Every message that the sender takes as acknowledged has been delivered.
        AcknowledgedDelivered = "acknowledged_delivered" {
            kind: Always,
            title: "Acknowledged means delivered",
            source: "RFC 9293, §3.4",
        },
        /// Some message is delivered.
        Delivered = "delivered" {
            kind: Sometimes,
            title: "Delivered",
            source: "RFC 9293, §2.2",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// The receiver handed a message to its program.
        MessageDelivered = "message_delivered" {
            importance: Detail,
            text: "delivered {0}",
            plain: "{node} delivers message {0} to its application.",
        },
        /// A message arrived behind a gap.
        KeptEarly = "kept_early" {
            importance: Step,
            text: "keeps {0}, needs {1}",
            plain: "{node} holds message {0} back, because message {1} is still missing.",
        },
        /// The receiver discarded a duplicate.
        Duplicate = "duplicate" {
            importance: Step,
            text: "duplicate of {0}",
            plain: "{node} already has message {0}. It discards the duplicate and sends another \
                    acknowledgement.",
        },
        /// An acknowledgement moved the window.
        Acknowledged = "acknowledged" {
            importance: Detail,
            text: "acknowledged up to {0}",
            plain: "{node} learns that all messages up to {0} have arrived, and discards its \
                    copies.",
        },
        /// The sender measured a round trip.
        Measured = "measured" {
            importance: Detail,
            text: "round trip {0}, timeout {1}",
            plain: "{node} measures a round trip of {0}, and sets its timeout to {1}.",
        },
        /// The retransmission timer expired.
        TimedOut = "timed_out" {
            importance: Step,
            text: "timeout, resends {0}",
            plain: "{node} has received no acknowledgement for message {0}, so it sends the \
                    message again.",
        },
        /// An acknowledgement after a timeout showed a further gap.
        NextGap = "next_gap" {
            importance: Step,
            text: "partial ack, resends {0}",
            plain: "Message {0} was sent before the timeout and is still unacknowledged, so {node} \
                    resends it.",
        },
        /// The receiver has lost the connection in a crash.
        ConnectionLost = "connection_lost" {
            importance: Turn,
            text: "reset with {0} in flight",
            plain: "{node} learns that the connection is gone. It cannot know whether the messages \
                    in flight ({0} in total) arrived.",
        },
        /// The sender refused a message.
        BufferFull = "buffer_full" {
            importance: Detail,
            text: "buffer full",
            plain: "{node} refuses a message, because its buffer is full.",
        },
        WrongNode = WRONG_NODE,
    }
}

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When the window has room",
        source: "RFC 9293, §3.10.2",
        on: &[Trigger::Command("send"), Trigger::Message("Ack")],
        rules: &[Rule::sends(
            "Send the next message with its sequence number, and keep a copy.",
            "Data",
        )],
    },
    RuleGroup {
        when: "When a message arrives",
        source: "RFC 9293, §3.10.7.4",
        on: &[Trigger::Message("Data")],
        rules: &[
            Rule::sends(
                "If the message belongs to a connection that was lost in a crash, answer with a \
                 reset.",
                "Reset",
            ),
            Rule::noted(
                "Discard the message if you have already seen its sequence number.",
                &[Note::Duplicate.id()],
            )
            .flaws(&[Flaw::DuplicatesDelivered.id()]),
            Rule::noted(
                "Hold the message back if an earlier message is missing.",
                &[Note::KeptEarly.id()],
            )
            .flaws(&[Flaw::EarlyDelivered.id()]),
            Rule::noted("Deliver all messages up to the next gap.", &[Note::MessageDelivered.id()]),
            Rule::sends("Acknowledge with the first sequence number that is still missing.", "Ack")
                .flaws(&[Flaw::AckHighest.id()]),
        ],
    },
    RuleGroup {
        when: "When an acknowledgement arrives",
        source: "RFC 6298, §2, §3 and §5; RFC 6582",
        on: &[Trigger::Message("Ack")],
        rules: &[
            Rule::noted(
                "Discard your copies of the acknowledged messages.",
                &[Note::Acknowledged.id()],
            ),
            Rule::noted(
                "If the acknowledged message was sent only once, update the timeout. Use the mean \
                 round-trip time plus four times the round-trip variation.",
                &[Note::Measured.id()],
            ),
            Rule::noted(
                "If you are recovering from a timeout, resend the next missing message.",
                &[Note::NextGap.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When the timeout expires",
        source: "RFC 6298, §5.4 to §5.6",
        on: &[Trigger::Timer(Timer::Retransmit.id())],
        rules: &[Rule::noted(
            "Resend the oldest unacknowledged message, and double the timeout.",
            &[Note::TimedOut.id()],
        )],
    },
    RuleGroup {
        when: "When a reset arrives",
        source: "RFC 9293, §3.5.1",
        on: &[Trigger::Message("Reset")],
        rules: &[Rule::noted(
            "Abandon the messages in flight, and open a new connection.",
            &[Note::ConnectionLost.id()],
        )],
    },
];

pub const KNOBS: &[Knob] = &[
    Knob { param: Param::ACKS.name, label: "Acknowledgements", stops: &[] },
    Knob { param: Param::WINDOW.name, label: "Window", stops: &["1", "2", "4", "8", "16"] },
    Knob { param: Param::ADAPTIVE.name, label: "Adaptive timeout", stops: &[] },
];
