//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND};
use crate::view::Tone;

const fn message(id: &'static str, reply: bool, doc: &'static str) -> MessageInfo {
    MessageInfo { id, reply, doc }
}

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
        ParamInfo {
            name: "style",
            doc: "What a server does in each round: tell others, ask others, do both, or spread rumours.",
            kind: ParamKind::Choice { words: &["push", "pull", "push_pull", "rumour"] },
        },
        ParamInfo {
            name: "interval",
            doc: "The length of a round.",
            kind: ParamKind::Duration {
                default: 200 * MILLISECOND,
                min: MILLISECOND,
                max: 60 * SECOND,
            },
        },
        ParamInfo {
            name: "lose_interest",
            doc: "A server stops spreading a rumour after this many servers in a row already \
                  knew it.",
            kind: ParamKind::Count { default: 2, min: 1, max: 100 },
        },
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
        RoleInfo {
            id: "informed",
            plural: "all_informed",
            tone: Tone::Trying,
            doc: "Knows the news, and no longer spreads it.",
        },
        RoleInfo {
            id: "spreader",
            plural: "spreaders",
            tone: Tone::Trying,
            doc: "Knows the news and passes it on.",
        },
        RoleInfo {
            id: "uninformed",
            plural: "all_uninformed",
            tone: Tone::Following,
            doc: "Has not heard the news.",
        },
    ],
    messages: &[
        message("Push", false, "Here is all that I know."),
        message("Pull", false, "Here is all that I know. Tell me what I lack."),
        message(
            "Exchange",
            false,
            "Here is all that I know. Learn from it, and tell me what I lack.",
        ),
        message("Answer", true, "This is what you lack."),
        message("Rumour", false, "Here is news that may be new to you."),
        message("Feedback", true, "I had heard this before, or I had not."),
    ],
    timers: &[TimerInfo { id: "round", doc: "The next round begins." }],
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
        PropertyInfo {
            id: "never_older",
            title: "Never older",
            statement: "A server never replaces a piece of news with an older version.",
            source: "Demers et al. 1987, section 1.1",
            kind: PropertyKind::Always,
        },
        PropertyInfo {
            id: "stays_withdrawn",
            title: "Withdrawn news stays away",
            statement: "News that a server has withdrawn does not come back to it.",
            source: "Demers et al. 1987, section 2",
            kind: PropertyKind::Always,
        },
        PropertyInfo {
            id: "everyone_knows",
            title: "Everyone knows",
            statement: "A piece of news reaches every server.",
            source: "Demers et al. 1987, section 1.3",
            kind: PropertyKind::Sometimes,
        },
        PropertyInfo {
            id: "rumour_died",
            title: "A rumour dies out",
            statement: "No server spreads the rumour any more, but some server has not heard it.",
            source: "Demers et al. 1987, section 1.4: residue",
            kind: PropertyKind::Sometimes,
        },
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
            "The news of {node} is no longer valid, and {node} tells the others.",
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
            "The servers that {node} told last knew the news of {0} already, so {node} stops spreading it.",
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
