//! The static description: parameters, the flaw, properties, notes and rules.

use super::{Msg, Timer};
use crate::display::WRONG_NODE;
use interleave_model::view::Tone;
use interleave_sim::info::*;
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

const SOURCE: &str = "Gray 1978, the generals paradox";

pub const INFO: Info = Info {
    id: "two_generals",
    title: "Two generals",
    summary: "No number of acknowledgements lets two sides be sure to act together if messages can \
              be lost.",
    reference: "Akkoyunlu, Ekanadham and Huber 1975; Gray, Notes on Data Base Operating Systems, 1978",
    revision: 1,
    servers: Count { default: 2, min: 2, max: 2 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: &[RoleInfo::new("general", "generals", Tone::Following, "Attacks at dawn, or stays.")],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[CommandInfo { id: "order", args: &[], doc: "Orders an attack in one second." }],
    stage: &[StagePart::Graph, StagePart::SpaceTime],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// The order and all acknowledgements of the plan.
        MESSAGES: Count = "messages" { default: 3, bounds: 1..=20 },
        /// How many copies of each message are sent.
        MESSENGERS: Count = "messengers" { default: 1, bounds: 1..=10 },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A general that knows the order attacks without waiting for acknowledgements.
        AttackUnconfirmed = "attack_unconfirmed" {
            source: SOURCE,
            caught_by: [Property::AttackTogether],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// A general attacks only if the other attacks too. No protocol keeps this if any message
        /// can be lost.
        AttackTogether = "attack_together" {
            kind: Always,
            title: "Both or neither",
            source: SOURCE,
        },
        /// Both generals attack.
        Victory = "victory" {
            kind: Sometimes,
            title: "Victory",
            source: SOURCE,
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// A message of the plan arrived.
        Heard = "heard" {
            importance: Step,
            text: "message {0} of {1}",
            plain: "{node} gets message {0} of {1}. The other general does not know this yet.",
        },
        /// A general attacked.
        Attacks = "attacks" {
            importance: Turn,
            text: "attacks",
            plain: "{node} expects no further messages, so it attacks.",
            mark: Decision,
        },
        /// A general did not attack.
        Stays = "stays" {
            importance: Turn,
            text: "stays",
            plain: "{node} has not received a message that it expected, so it stays in camp.",
            mark: Decision,
        },
        /// An attack was ordered while another one was planned.
        AlreadyOrdered = "already_ordered" {
            importance: Detail,
            text: "already ordered",
            plain: "{node} has already ordered an attack for this dawn.",
        },
        WrongNode = WRONG_NODE,
    }
}

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When North decides to attack",
        source: SOURCE,
        on: &[Trigger::Command("order")],
        rules: &[Rule::sends("Send the order to attack, and include the time of dawn.", "Order")],
    },
    RuleGroup {
        when: "When a new message arrives before dawn",
        source: SOURCE,
        on: &[Trigger::Message("Order"), Trigger::Message("Ack")],
        rules: &[Rule::sends("Acknowledge it, unless it is the last message in the plan.", "Ack")],
    },
    RuleGroup {
        when: "At dawn",
        source: SOURCE,
        on: &[Trigger::Timer(Timer::Dawn.id())],
        rules: &[
            Rule::noted(
                "Stay in camp if an expected message has not arrived.",
                &[Note::Stays.id()],
            )
            .flaws(&[Flaw::AttackUnconfirmed.id()]),
            Rule::noted("Otherwise attack.", &[Note::Attacks.id()]),
        ],
    },
];
