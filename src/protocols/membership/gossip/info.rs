//! The static description of the protocol: parameters, flaws, roles, properties and notes.

use super::{Msg, Timer};
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND};
use crate::view::Tone;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "gossip",
    title: "Gossip",
    summary: "News spreads like an epidemic: in each round, every server contacts another one at random.",
    reference: "Demers et al., Epidemic Algorithms for Replicated Database Maintenance, PODC 1987",
    revision: 2,
    servers: Count { default: 16, min: 2, max: 64 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: &[
        ParamInfo::choice(
            "style",
            &["push", "pull", "push_pull", "rumour"],
            "What a server does in each round: tell others, ask others, do both, or spread \
             rumours.",
        ),
        ParamInfo::duration(
            "interval",
            200 * MILLISECOND,
            MILLISECOND..=60 * SECOND,
            "The length of a round.",
        ),
        ParamInfo::count(
            "lose_interest",
            2,
            1..=100,
            "A server stops spreading a rumour after this many servers in a row already \
             knew it.",
        ),
    ],
    flaws: &[
        FlawInfo {
            id: "versions_ignored",
            doc: "A server keeps the version that arrives last, even if it is older than its own.",
            source: "Demers et al. 1987, section 1.1: the larger timestamp wins",
            caught_by: &["never_older"],
        },
        FlawInfo {
            id: "no_death_certificate",
            doc: "A server only deletes its own copy of the news, and does not tell the others.",
            source: "Demers et al. 1987, section 2: deletion and death certificates",
            caught_by: &["stays_withdrawn"],
        },
    ],
    roles: &[
        RoleInfo::new(
            "informed",
            "all_informed",
            Tone::Trying,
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
    properties: &[
        PropertyInfo::always(
            "never_older",
            "Never older",
            "A server never replaces a piece of news with an older version.",
            "Demers et al. 1987, section 1.1",
        ),
        PropertyInfo::always(
            "stays_withdrawn",
            "Withdrawn news stays away",
            "News that a server has withdrawn does not come back to it.",
            "Demers et al. 1987, section 2",
        ),
        PropertyInfo::sometimes(
            "everyone_knows",
            "Everyone knows",
            "A piece of news reaches every server.",
            "Demers et al. 1987, section 1.3",
        ),
        PropertyInfo::sometimes(
            "rumour_died",
            "A rumour dies out",
            "No server spreads the rumour any more, but some server has not heard it.",
            "Demers et al. 1987, section 1.4: residue",
        ),
    ],
    authority: None,
    notes: &[
        NoteInfo::new(
            "published",
            Turn,
            "A server publishes a piece of news.",
            "",
            "{node} publishes a piece of news.",
        )
        .marked(MarkKind::Client),
        NoteInfo::new(
            "withdrawn",
            Turn,
            "A server withdraws its news.",
            "",
            "{node} withdraws its news, which is no longer valid.",
        )
        .marked(MarkKind::Client),
        NoteInfo::new(
            "learned",
            Step,
            "A server hears the news.",
            "news of {0} from {1}",
            "{node} hears the news of {0} from {1}.",
        ),
        NoteInfo::new(
            "learned_withdrawn",
            Step,
            "A server hears that news is no longer valid.",
            "news of {0}, from {1}",
            "{node} hears from {1} that the news of {0} is no longer valid.",
        ),
        NoteInfo::new(
            "lost_interest",
            Step,
            "A server stops spreading a rumour.",
            "news of {0}",
            "The servers that {node} told last knew the news of {0} already, so {node} stops \
             spreading it.",
        ),
        NoteInfo::new(
            "nothing_to_withdraw",
            Detail,
            "A server has no news to withdraw.",
            "",
            "{node} has not published anything that it could withdraw.",
        ),
    ],
};

/// The parameters that readers change beside the stage.
pub(super) const KNOBS: &[Knob] = &[
    Knob { param: "style", label: "Style of gossip", stops: &[] },
    Knob {
        param: "interval",
        label: "Length of a round",
        stops: &["50ms", "100ms", "200ms", "400ms", "800ms"],
    },
    Knob {
        param: "lose_interest",
        label: "Useless meetings that end a rumour",
        stops: &["1", "2", "3", "5"],
    },
];
