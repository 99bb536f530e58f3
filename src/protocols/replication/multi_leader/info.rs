//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::{Msg, Timer};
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
    params: &[ParamInfo::duration(
        "every",
        200 * MILLISECOND,
        10 * MILLISECOND..=60 * SECOND,
        "How often a site sends its lists to one of the others.",
    )],
    flaws: &[FlawInfo {
        id: "order_not_awaited",
        doc: "A site applies edits as they arrive, and not in the order of their numbers.",
        source: "Nichols et al. 1995, section 5: messages are processed in order",
        caught_by: &["converged"],
    }],
    roles: &[RoleInfo::new(
        "site",
        "sites",
        Tone::Leading,
        "Accepts edits, and exchanges them with the other sites.",
    )],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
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

const SOURCE: &str = "Kleppmann 2017, chapter 5";

const PROPERTIES: &[PropertyInfo] = &[
    PropertyInfo::always(
        "converged",
        "Convergence",
        "Sites that know the same edits have the same lists.",
        SOURCE,
    ),
    PropertyInfo::sometimes(
        "edits_agreed",
        "Sites agree",
        "Two sites have the same transformed list after several edits.",
        SOURCE,
    ),
    PropertyInfo::sometimes(
        "edit_lost",
        "An edit is lost",
        "Last writer wins: a list replaces another one that its writer had not seen.",
        SOURCE,
    ),
    PropertyInfo::sometimes(
        "removed_returns",
        "A removed item returns",
        "Merge function: a removed item is back on the list.",
        SOURCE,
    ),
];

pub(super) const KNOBS: &[Knob] = &[Knob {
    param: "every",
    label: "Time between exchanges of lists",
    stops: &["50ms", "200ms", "1s", "3s"],
}];
