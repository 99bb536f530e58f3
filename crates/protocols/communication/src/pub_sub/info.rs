//! The static description: parameters, flaws, properties, notes, rules and knobs.

use super::{Packet, Timer};
use crate::display::WRONG_NODE;
use interleave_blocks::deliveries::DELIVERIES;
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;
use interleave_sim::load_panels::THROUGHPUT;
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

const FILTER: &[ArgInfo] = &[ArgInfo { name: "filter", kind: ArgKind::Word }];

pub const INFO: Info = Info {
    id: "pub_sub",
    title: "Publish–subscribe",
    summary: "A broker copies each message to all subscribers of its topic, at one of MQTT's three \
              levels of service.",
    reference: "MQTT Version 3.1.1, OASIS 2014",
    revision: 2,
    servers: Count { default: 4, min: 3, max: 10 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: &[
        RoleInfo::new("news_source", "news_sources", Tone::Client, "Sends messages with a topic."),
        RoleInfo::new("hub", "hubs", Tone::Leading, "Copies messages to their subscribers."),
        RoleInfo::new("subscriber", "subscribers", Tone::Following, "Gets some topics."),
    ],
    messages: Packet::INFOS,
    timers: Timer::INFOS,
    commands: &[
        CommandInfo {
            id: "publish",
            args: &[ArgInfo { name: "topic", kind: ArgKind::Word }],
            doc: "The publisher sends a message under a topic, such as `home/kitchen`.",
        },
        CommandInfo {
            id: "subscribe",
            args: FILTER,
            doc: "A subscriber adds a filter: `+` matches one level of a topic, `#` all the rest.",
        },
        CommandInfo { id: "unsubscribe", args: FILTER, doc: "A subscriber removes a filter." },
    ],
    stage: &[StagePart::Graph, StagePart::Picture(THROUGHPUT), StagePart::Counts(DELIVERIES)],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// The publisher's level: 0 is at most once, 1 at least once, and 2 exactly once.
        QOS: Count = "qos" { default: 1, bounds: 0..=2 },
        /// The highest level that subscribers accept.
        SUBSCRIBER_QOS: Count = "subscriber_qos" { default: 2, bounds: 0..=2 },
        /// Whether a subscriber that connects again gets the messages that were queued for it.
        CLEAN_SESSION: Choice<bool> = "session" { "persistent" => false, "clean" => true },
        /// How many messages the broker holds for a subscriber. It drops further ones.
        QUEUE: Count = "queue" { default: 50, bounds: 1..=1_000 },
        /// After this time without sending, a client pings the broker. A node that needs more than
        /// half of it for one packet may be taken for dead.
        KEEP_ALIVE: Duration = "keep_alive" {
            default: 30 * SECOND,
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// At level 2, a receiver does not store the identifier of a message.
        IdForgotten = "id_forgotten" {
            source: "MQTT 3.1.1, §4.3.3: until PUBREL, a repeated identifier causes no delivery",
            caught_by: [Property::AtMostOnce],
        },
        /// At level 2, a sender repeats the message although it has already released it.
        PublishAfterRelease = "publish_after_release" {
            source: "MQTT 3.1.1, §4.3.3: no PUBLISH is resent after its PUBREL",
            caught_by: [Property::AtMostOnce],
        },
        /// The broker keeps subscriptions, queues and identifiers only in memory.
        SessionsInMemory = "sessions_in_memory" {
            source: "MQTT 3.1.1, §4.1: session state must last as long as the session",
            caught_by: [Property::AtLeastOnce, Property::AtMostOnce, Property::SubscriptionKept],
        },
        /// On a new connection, the broker moves an unacknowledged message behind the others.
        RequeuedAtBack = "requeued_at_back" {
            source: "MQTT 3.1.1, §4.6: messages are resent in their original order",
            caught_by: [Property::InOrder],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// At levels 1 and 2, a message is kept for each of its subscribers until it is delivered,
        /// unless the queue is full or the session is clean.
        AtLeastOnce = "at_least_once" {
            kind: Always,
            title: "At least once",
            source: "MQTT 3.1.1, §4.3.2",
        },
        /// If neither hop has level 1, a subscriber gets each message at most once.
        AtMostOnce = "at_most_once" {
            kind: Always,
            title: "At most once",
            source: "MQTT 3.1.1, §4.3.1 and §4.3.3",
        },
        /// A subscriber gets the first copies of messages in the order of their publication.
        InOrder = "in_order" {
            kind: Always,
            title: "In order",
            source: "MQTT 3.1.1, §4.6",
        },
        /// The broker forwards exactly the topics of a confirmed subscription, until its subscriber
        /// changes it.
        SubscriptionKept = "subscription_kept" {
            kind: Always,
            title: "Subscriptions last",
            source: "MQTT 3.1.1, §4.1",
        },
        /// Some subscriber gets a message.
        Delivered = "delivered" {
            kind: Sometimes,
            title: "Delivered",
            source: "MQTT 3.1.1, §3.3.5",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// The broker looked for the subscribers of a message.
        Routed = "routed" {
            importance: Detail,
            text: "{0} matches {1}",
            plain: "{node} compares the topic of message {0} with all subscriptions, and finds \
                    {1}.",
        },
        /// A subscriber handed a message to its program.
        MessageDelivered = "message_delivered" {
            importance: Detail,
            text: "delivered {0} ({1})",
            plain: "{node} receives message {0} on the topic “{1}”.",
        },
        /// A packet without an answer was sent again, on a new connection.
        Resent = "resent" {
            importance: Step,
            text: "resends {0} to {1}",
            plain: "{node} has a new connection to {1}, and message {0} is still unacknowledged, \
                    so it resends a packet.",
        },
        /// A probe showed that a connection has lost a packet.
        Broken = "connection_broken" {
            importance: Step,
            text: "connection to {0} is broken",
            plain: "{0} has answered a probe but not the packet before it, so {node} closes the \
                    connection.",
        },
        /// A node gave up a connection whose keep-alive had run out.
        Expired = "keep_alive_expired" {
            importance: Turn,
            text: "{0} is silent",
            plain: "{0} has been silent for too long, so {node} closes the connection.",
        },
        /// A client opened another connection.
        Reconnected = "reconnected" {
            importance: Step,
            text: "opens connection {0}",
            plain: "{node} has lost its connection, so it opens connection {0}.",
        },
        /// A receiver recognized a repeated message of level 2.
        Recognized = "recognized" {
            importance: Step,
            text: "knows {0}",
            plain: "{node} still remembers message {0}, so it answers but does not pass the \
                    message on again.",
        },
        /// A receiver ignored a message that a later packet had overtaken.
        Overtaken = "overtaken" {
            importance: Step,
            text: "ignores overtaken {0}",
            plain: "{node} ignores this copy of message {0} to preserve the order, because a later \
                    packet has overtaken it.",
        },
        /// The broker dropped a message for one subscriber.
        QueueFull = "queue_full" {
            importance: Step,
            text: "drops {0} for {1}",
            plain: "The queue for {1} is full, so {node} drops its copy of message {0}.",
        },
        /// The broker discarded the queue of a subscriber that connected again.
        SessionCleaned = "session_cleaned" {
            importance: Turn,
            text: "drops {1} queued for {0}",
            plain: "{0} asks for a clean session, so {node} discards the messages queued for it \
                    ({1} in total).",
        },
        /// A client refused to publish or to subscribe.
        Refused = "refused" {
            importance: Step,
            text: "refuses {0}: {1}",
            plain: "{node} refuses “{0}”: {1}.",
        },
        WrongNode = WRONG_NODE,
    }
}

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a connection opens",
        source: "MQTT 3.1.1, §3.1.2.4, §4.4 and §4.6",
        on: &[Trigger::Message("Connect"), Trigger::Message("ConnAck")],
        rules: &[
            Rule::sends(
                "Broker: acknowledge the connection, and say whether the session still exists.",
                "ConnAck",
            ),
            Rule::noted(
                "If a clean session begins, discard the old queue.",
                &[Note::SessionCleaned.id()],
            ),
            Rule::noted(
                "Resend the unacknowledged packet before any later messages. Packets are resent \
                 only when a connection opens.",
                &[Note::Resent.id()],
            )
            .flaws(&[Flaw::RequeuedAtBack.id()]),
        ],
    },
    RuleGroup {
        when: "When a subscription arrives",
        source: "MQTT 3.1.1, §3.8.4 and §4.1",
        on: &[Trigger::Message("Subscribe")],
        rules: &[Rule::sends(
            "Store the topic filters in the session on disk, and acknowledge the subscription.",
            "SubAck",
        )
        .flaws(&[Flaw::SessionsInMemory.id()])],
    },
    RuleGroup {
        when: "When a message arrives",
        source: "MQTT 3.1.1, §3.3.5 and §4.3",
        on: &[Trigger::Message("Publish")],
        rules: &[
            Rule::sends("QoS 1: acknowledge the message.", "PubAck"),
            Rule::sends("QoS 2: store the message's identifier, and reply with PubRec.", "PubRec")
                .flaws(&[Flaw::IdForgotten.id()]),
            Rule::noted(
                "QoS 2: if the identifier was already stored, do not pass the message on again.",
                &[Note::Recognized.id()],
            ),
            Rule::noted(
                "Broker: queue a copy for each matching subscriber. Use the message's QoS or the \
                 subscription's QoS, whichever is lower.",
                &[Note::Routed.id()],
            ),
            Rule::noted(
                "Broker: drop the copy if the subscriber's queue is full.",
                &[Note::QueueFull.id()],
            ),
            Rule::noted(
                "Subscriber: deliver the message to the application.",
                &[Note::MessageDelivered.id()],
            ),
        ],
    },
    RuleGroup {
        when: "In the second exchange of QoS 2",
        source: "MQTT 3.1.1, §4.3.3",
        on: &[Trigger::Message("PubRec"), Trigger::Message("PubRel")],
        rules: &[
            Rule::sends(
                "Sender: release the identifier with PubRel, and never send the message again.",
                "PubRel",
            )
            .flaws(&[Flaw::PublishAfterRelease.id()]),
            Rule::sends("Receiver: forget the identifier, and confirm the release.", "PubComp"),
        ],
    },
    RuleGroup {
        when: "When a connection is silent",
        source: "MQTT 5.0, §3.1.2.10; the probe stands for TCP",
        on: &[
            Trigger::Timer(Timer::Resend.id()),
            Trigger::Timer(Timer::KeepAlive.id()),
            Trigger::Message("Reset"),
            Trigger::Restart,
        ],
        rules: &[
            Rule::sends("If an answer is missing, send a probe and keep waiting.", "Probe"),
            Rule::noted(
                "If the probe is answered but the earlier packet is not, close the connection.",
                &[Note::Broken.id()],
            ),
            Rule::sends(
                "Client: send a ping if you have sent nothing for a keep-alive period.",
                "PingReq",
            ),
            Rule::noted(
                "Close the connection if an expected ping, or the answer to a ping, does not \
                 arrive.",
                &[Note::Expired.id()],
            ),
            Rule::noted(
                "Client: when a connection has closed, open a new one.",
                &[Note::Reconnected.id()],
            ),
        ],
    },
];

pub const KNOBS: &[Knob] = &[
    Knob { param: Param::QOS.name, label: "Publisher's QoS", stops: &["0", "1", "2"] },
    Knob { param: Param::SUBSCRIBER_QOS.name, label: "Subscribers' QoS", stops: &["0", "1", "2"] },
    Knob { param: Param::CLEAN_SESSION.name, label: "Session", stops: &[] },
];
