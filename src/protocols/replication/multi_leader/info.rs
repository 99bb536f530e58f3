//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use crate::sim::info::Importance::{Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND};
use crate::view::Tone;

const fn item() -> ArgInfo {
    ArgInfo { name: "item", kind: ArgKind::Word }
}

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "multi_leader",
    title: "Several leaders",
    summary: "Several sites accept edits of the same list. Four strategies resolve the conflicts.",
    reference: "Kleppmann, Designing Data-Intensive Applications, 2017, chapter 5",
    revision: 2,
    servers: Count { default: 2, min: 2, max: 5 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: &[ParamInfo {
        name: "every",
        doc: "How often a site sends its lists to one of the others.",
        kind: ParamKind::Duration {
            default: 200 * MILLISECOND,
            min: 10 * MILLISECOND,
            max: 60 * SECOND,
        },
    }],
    flaws: &[FlawInfo {
        id: "order_not_awaited",
        doc: "A site applies edits as they arrive, and not in the order of their numbers.",
        source: "Nichols et al. 1995, section 5: messages are processed in order",
        caught_by: &["converged"],
    }],
    roles: &[RoleInfo {
        id: "site",
        plural: "sites",
        tone: Tone::Leading,
        doc: "Accepts edits, and exchanges them with the other sites.",
    }],
    messages: &[
        MessageInfo { id: "Lists", reply: false, doc: "The lists of a site, as a whole." },
        MessageInfo { id: "Edit", reply: false, doc: "An edit, with its number if it has one." },
        MessageInfo {
            id: "Receipt",
            reply: true,
            doc: "All messages up to this number have arrived.",
        },
    ],
    timers: &[
        TimerInfo { id: "sync", doc: "The lists are sent to another site." },
        TimerInfo { id: "again", doc: "Edits that have not arrived are sent again." },
    ],
    commands: &[
        CommandInfo { id: "add", args: &[item()], doc: "Adds an item at the end of the list." },
        CommandInfo {
            id: "insert",
            args: &[ArgInfo { name: "place", kind: ArgKind::Number { min: 1, max: 40 } }, item()],
            doc: "Inserts an item at a place of the list.",
        },
        CommandInfo { id: "remove", args: &[item()], doc: "Removes an item from the list." },
    ],
    stage: &[StagePart::Picture("the same edits"), StagePart::Graph],
    clocks: &[],
    properties: PROPERTIES,
    authority: None,
    notes: &[
        NoteInfo::new(
            "own_edit_dropped",
            Turn,
            "Last writer wins: the list has a later timestamp than an edit, so the edit is dropped.",
            "{0}",
            "{node} drops its own new edit, because the list has a later timestamp from another site.",
        ),
        NoteInfo::new(
            "list_replaced",
            Step,
            "Last writer wins: a list with a later timestamp replaces the list of this site.",
            "by that of {0}",
            "{node} replaces its list with the one from {0}, which has a later timestamp.",
        ),
        NoteInfo::new(
            "siblings_found",
            Turn,
            "Version vectors: neither site had seen the other's list.",
            "{1} lists, with that of {0}",
            "{node} keeps {1} lists, because {0} had not seen its changes.",
        )
        .marked(MarkKind::Decision),
        NoteInfo::new(
            "edit_ordered",
            Step,
            "Transformation: an edit gets its number.",
            "{0}: {1}, as number {2}",
            "{node} puts the edit of {0} in order, as number {2}.",
        ),
        NoteInfo::new(
            "edit_adjusted",
            Step,
            "Transformation: an edit is adjusted to the edits that were applied before it.",
            "{0}: {1}",
            "{node} adjusts the edit of {0} to its own list: {1}.",
        ),
        NoteInfo::new(
            "edit_refused",
            Step,
            "An edit has no effect: the item does not exist, or the list is full.",
            "{0}",
            "{node} refuses the edit, because {0}.",
        ),
    ],
};

const fn property(
    id: &'static str,
    title: &'static str,
    statement: &'static str,
    kind: PropertyKind,
) -> PropertyInfo {
    PropertyInfo { id, title, statement, source: "Kleppmann 2017, chapter 5", kind }
}

const PROPERTIES: &[PropertyInfo] = &[
    property(
        "converged",
        "Convergence",
        "Sites that know the same edits have the same lists.",
        PropertyKind::Always,
    ),
    property(
        "edits_agreed",
        "Sites agree",
        "Two sites have the same transformed list after several edits.",
        PropertyKind::Sometimes,
    ),
    property(
        "edit_lost",
        "An edit is lost",
        "Last writer wins: a list replaces another one that its writer had not seen.",
        PropertyKind::Sometimes,
    ),
    property(
        "removed_returns",
        "A removed item returns",
        "Merge function: a removed item is back on the list.",
        PropertyKind::Sometimes,
    ),
];
