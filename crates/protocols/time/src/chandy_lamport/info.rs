//! The static description of the protocol, and its rules in plain steps.

use super::state::{Kind, Timer};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;
use interleave_sim::rules::Trigger::{Command, Message};
use interleave_sim::rules::{Rule, RuleGroup};

pub(super) const SNAPSHOT: &str = "last snapshot";

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "chandy_lamport",
    title: "Chandy–Lamport snapshots",
    summary: "Markers record a consistent state of a bank, including the money in flight, without stopping it.",
    reference: "Chandy and Lamport 1985",
    revision: 2,
    servers: Count { default: 3, min: 2, max: 8 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: &[RoleInfo::new(
        "branch",
        "branches",
        Tone::Following,
        "Holds money, and sends some to others.",
    )],
    messages: Kind::INFOS,
    timers: Timer::INFOS,
    commands: &[
        CommandInfo { id: "snapshot", args: &[], doc: "Starts a snapshot." },
        CommandInfo {
            id: "send",
            args: &[
                ArgInfo { name: "to", kind: ArgKind::Other },
                ArgInfo { name: "amount", kind: ArgKind::Number { min: 1, max: 100 } },
            ],
            doc: "Sends money to another branch.",
        },
    ],
    stage: &[StagePart::Graph, StagePart::SpaceTime, StagePart::Picture(SNAPSHOT)],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// Whether branches send money by themselves, or only when they are told to.
        SPONTANEOUS: Flag = "spontaneous" { default: true },
        /// How long a branch waits before it sends money by itself: a random time in this range.
        EVERY: Range = "every" {
            default: (100 * MILLISECOND, 400 * MILLISECOND),
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
        /// How long a branch waits for a receipt before it sends a message again.
        AGAIN: Duration = "again" {
            default: 600 * MILLISECOND,
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
    }
}

pub(super) const KNOBS: &[Knob] = &[
    Knob { param: Param::SPONTANEOUS.name, label: "Branches send by themselves", stops: &[] },
    Knob {
        param: Param::EVERY.name,
        label: "Time between transfers",
        stops: &["20ms..80ms", "100ms..400ms", "500ms..2s"],
    },
];

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a branch starts a snapshot, or gets its first marker",
        source: "Chandy and Lamport 1985, §3.2: Marker-Sending Rule",
        on: &[Command("snapshot"), Message("Marker")],
        rules: &[
            Rule::noted("Record the balance.", &[Note::Recorded.id()]),
            Rule::sends("Send a marker on every channel, ahead of any further transfer.", "Marker"),
        ],
    },
    RuleGroup {
        when: "When a transfer arrives",
        source: "Chandy and Lamport 1985, §2 and §3.2",
        on: &[Message("Transfer")],
        rules: &[
            Rule::always(
                "Handle the messages on each channel in the order in which they were sent.",
            )
            .flaws(&[Flaw::ChannelsReorder.id()]),
            Rule::noted(
                "If you have recorded your balance but this channel’s marker has not arrived yet, \
                 record the transfer as in flight.",
                &[Note::InFlight.id()],
            )
            .flaws(&[Flaw::ChannelsNotRecorded.id()]),
        ],
    },
    RuleGroup {
        when: "When a marker arrives",
        source: "Chandy and Lamport 1985, §3.2: Marker-Receiving Rule",
        on: &[Message("Marker")],
        rules: &[
            Rule::noted(
                "Stop recording the channel on which the marker arrived.",
                &[Note::ChannelClosed.id()],
            ),
            Rule::noted(
                "Once a marker has arrived on every channel, your part of the snapshot is \
                 complete.",
                &[Note::Finished.id()],
            ),
        ],
    },
];

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// Branches record their balances, but not the transfers in flight.
        ChannelsNotRecorded = "channels_not_recorded" {
            source: "Chandy and Lamport 1985, §3.2: Marker-Receiving Rule",
            caught_by: [Property::MoneyConserved],
        },
        /// Branches handle messages as they arrive, so transfers and markers can overtake each
        /// other.
        ChannelsReorder = "channels_reorder" {
            source: "Chandy and Lamport 1985, §2: channels deliver messages in the order sent",
            caught_by: [Property::ConsistentCut, Property::MoneyConserved],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// A transfer that arrived before its receiver recorded was sent before its sender
        /// recorded.
        ConsistentCut = "consistent_cut" {
            kind: Always,
            title: "Consistent cut",
            source: "Chandy and Lamport 1985, §3.1",
        },
        /// The balances and channels of a complete snapshot add up to the money of the bank.
        MoneyConserved = "money_conserved" {
            kind: Always,
            title: "All money is counted once",
            source: "Chandy and Lamport 1985, §3.1 and Theorem 1",
        },
        /// A complete snapshot has all the money, and some of it on a channel.
        MoneyInFlight = "money_in_flight" {
            kind: Sometimes,
            title: "Money in flight is found",
            source: "Chandy and Lamport 1985, §4",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// A branch has recorded its balance.
        Recorded = "recorded" {
            importance: Turn,
            text: "${0} for snapshot {1}",
            plain: "{node} records ${0}, and sends a marker for snapshot {1} on every \
                    channel.",
        },
        /// A transfer has crossed the cut, and is recorded as part of its channel.
        InFlight = "in_flight" {
            importance: Turn,
            text: "${0} from {1}",
            plain: "A transfer of ${0} arrives from {1} ahead of the marker, so {node} records it \
                    as in flight.",
        },
        /// A marker has ended the recording of its channel.
        ChannelClosed = "channel_closed" {
            importance: Step,
            text: "from {0}",
            plain: "The marker from {0} has arrived, so {node} records nothing more from that \
                    channel.",
        },
        /// A branch has the markers of all its channels.
        Finished = "finished" {
            importance: Turn,
            text: "snapshot {0}",
            plain: "{node} has a marker from every channel, so its part of snapshot {0} is \
                    complete.",
            mark: Decision,
        },
        /// A branch starts no snapshot while it waits for markers.
        StillRecording = "still_recording" {
            importance: Step,
            text: "snapshot {0} is open",
            plain: "{node} is still waiting for markers for snapshot {0}, so it does not start \
                    another snapshot.",
        },
        /// A branch sends only money that it has, and only to others.
        CannotSend = "cannot_send" {
            importance: Step,
            text: "${0} to {1}",
            plain: "{node} cannot send ${0} to {1}. A branch can send only money that it has, and \
                    only to other branches.",
        },
    }
}
