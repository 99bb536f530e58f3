//! The static description of the protocol: parameters, flaws, roles, properties and notes.

use super::{Msg, Style, Timer};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "gossip",
    title: "Gossip",
    summary: "News spreads like an epidemic: in each round, every server contacts another one at random.",
    reference: "Demers et al., Epidemic Algorithms for Replicated Database Maintenance, PODC 1987",
    revision: 2,
    servers: Count { default: 16, min: 2, max: 64 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: &[
        RoleInfo::new(
            "informed",
            "all_informed",
            Tone::Settled,
            "Knows the news, and no longer spreads it.",
        ),
        RoleInfo::new("spreader", "spreaders", Tone::Trying, "Knows the news and passes it on."),
        RoleInfo::new("uninformed", "all_uninformed", Tone::Following, "Has not heard the news."),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[
        CommandInfo { id: "publish", args: &[], doc: "Publishes a piece of news." },
        CommandInfo { id: "withdraw", args: &[], doc: "Withdraws its own news." },
    ],
    stage: &[
        StagePart::Graph,
        StagePart::Picture("servers that know the news"),
        StagePart::Counts("how many know the news"),
    ],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// What a server does in each round: tell others, ask others, do both, or spread rumours.
        STYLE: Choice<Style> = "style" {
            "push" => Style::Push,
            "pull" => Style::Pull,
            "push_pull" => Style::PushPull,
            "rumour" => Style::Rumour,
        },
        /// The length of a round.
        INTERVAL: Duration = "interval" {
            default: 200 * MILLISECOND,
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// A server stops spreading a rumour after this many servers in a row already knew it.
        LOSE_INTEREST: Count = "lose_interest" { default: 2, bounds: 1..=100 },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A server keeps the version that arrives last, even if it is older than its own.
        VersionsIgnored = "versions_ignored" {
            source: "Demers et al. 1987, section 1.3: the larger timestamp wins",
            caught_by: [Property::NeverOlder],
        },
        /// A server only deletes its own copy of the news, and does not tell the others.
        NoDeathCertificate = "no_death_certificate" {
            source: "Demers et al. 1987: deletion and death certificates",
            caught_by: [Property::StaysWithdrawn],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// A server never replaces a piece of news with an older version.
        NeverOlder = "never_older" {
            kind: Always,
            title: "Never older",
            source: "Demers et al. 1987, section 1.3",
        },
        /// News that a server has withdrawn does not come back to it.
        StaysWithdrawn = "stays_withdrawn" {
            kind: Always,
            title: "Withdrawn news stays away",
            source: "Demers et al. 1987, death certificates",
        },
        /// A piece of news reaches every server.
        EveryoneKnows = "everyone_knows" {
            kind: Sometimes,
            title: "Everyone knows",
            source: "Demers et al. 1987, section 1.3",
        },
        /// No server spreads the rumour any more, but some server has not heard it.
        RumourDied = "rumour_died" {
            kind: Sometimes,
            title: "A rumour dies out",
            source: "Demers et al. 1987, section 1.4: residue",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// A server publishes a piece of news.
        Published = "published" {
            importance: Turn,
            text: "",
            plain: "{node} publishes a piece of news.",
            mark: Client,
        },
        /// A server withdraws its news.
        Withdrawn = "withdrawn" {
            importance: Turn,
            text: "",
            plain: "{node} withdraws its news, which is no longer valid.",
            mark: Client,
        },
        /// A server hears the news.
        Learned = "learned" {
            importance: Step,
            text: "news of {0} from {1}",
            plain: "{node} hears from {1} about the news that {0} published.",
        },
        /// A server hears that news is no longer valid.
        LearnedWithdrawn = "learned_withdrawn" {
            importance: Step,
            text: "news of {0}, from {1}",
            plain: "{node} hears from {1} that the news published by {0} is no longer valid.",
        },
        /// A server stops spreading a rumour.
        LostInterest = "lost_interest" {
            importance: Step,
            text: "news of {0}",
            plain: "The last servers that {node} contacted already knew the news published by {0}, \
                    so {node} stops spreading it.",
        },
        /// A server has no news to withdraw.
        NothingToWithdraw = "nothing_to_withdraw" {
            importance: Detail,
            text: "",
            plain: "{node} has not published anything that it could withdraw.",
        },
    }
}

/// The parameters that readers change beside the stage.
pub(super) const KNOBS: &[Knob] = &[
    Knob { param: Param::STYLE.name, label: "Style of gossip", stops: &[] },
    Knob {
        param: Param::INTERVAL.name,
        label: "Length of a round",
        stops: &["50ms", "100ms", "200ms", "400ms", "800ms"],
    },
    Knob {
        param: Param::LOSE_INTEREST.name,
        label: "Useless meetings that end a rumour",
        stops: &["1", "2", "3", "5"],
    },
];
