//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::{Msg, Timer};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;

const fn item() -> ArgInfo {
    ArgInfo { name: "item", kind: ArgKind::Word }
}

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "multi_leader",
    title: "Several leaders",
    summary: "Several sites accept edits of the same list. Four strategies resolve the conflicts.",
    reference: "Kleppmann, Designing Data-Intensive Applications, 2017, chapter 5",
    revision: 3,
    servers: Count { default: 2, min: 2, max: 5 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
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
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// How often a site sends its lists to one of the others.
        EVERY: Duration = "every" {
            default: 200 * MILLISECOND,
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A site applies edits as they arrive, and not in the order of their numbers.
        OrderNotAwaited = "order_not_awaited" {
            source: "Nichols et al. 1995, Jupiter: messages are processed in order",
            caught_by: [Property::Converged],
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// Last writer wins: the list has a later timestamp than an edit, so the edit is dropped.
        OwnEditDropped = "own_edit_dropped" {
            importance: Turn,
            text: "{0}",
            plain: "{node} drops its own new edit, because the list already has a later timestamp \
                    from another site.",
        },
        /// Last writer wins: a list with a later timestamp replaces the list of this site.
        ListReplaced = "list_replaced" {
            importance: Step,
            text: "by that of {0}",
            plain: "{node} replaces its list with the one from {0}, which has a later timestamp.",
        },
        /// Version vectors: neither site had seen the other's list.
        SiblingsFound = "siblings_found" {
            importance: Turn,
            text: "{1} lists, with that of {0}",
            plain: "{node} keeps {1} lists as siblings, because {0} had not seen the changes at \
                    {node}.",
            mark: Decision,
        },
        /// Transformation: an edit gets its number.
        EditOrdered = "edit_ordered" {
            importance: Step,
            text: "{0}: {1}, as number {2}",
            plain: "{node} gives the edit from {0} position {2} in the order of edits.",
        },
        /// Transformation: an edit is adjusted to the edits that were applied before it.
        EditAdjusted = "edit_adjusted" {
            importance: Step,
            text: "{0}: {1}",
            plain: "{node} transforms the edit from {0} to fit its own list: {1}.",
        },
        /// An edit has no effect: the item does not exist, or the list is full.
        EditRefused = "edit_refused" {
            importance: Step,
            text: "{0}",
            plain: "{node} refuses the edit, because {0}.",
        },
    }
}

const SOURCE: &str = "Kleppmann 2017, chapter 5";

interleave_sim::properties! {
    pub(super) enum Property {
        /// Sites that know the same edits have the same lists.
        Converged = "converged" {
            kind: Always,
            title: "Convergence",
            source: SOURCE,
        },
        /// Two sites have the same transformed list after several edits.
        EditsAgreed = "edits_agreed" {
            kind: Sometimes,
            title: "Sites agree",
            source: SOURCE,
        },
        /// Last writer wins: a list replaces another one that its writer had not seen.
        EditLost = "edit_lost" {
            kind: Sometimes,
            title: "An edit is lost",
            source: SOURCE,
        },
        /// Merge function: a removed item is back on the list.
        RemovedReturns = "removed_returns" {
            kind: Sometimes,
            title: "A removed item returns",
            source: SOURCE,
        },
    }
}

pub(super) const KNOBS: &[Knob] = &[Knob {
    param: Param::EVERY.name,
    label: "Time between exchanges of lists",
    stops: &["50ms", "200ms", "1s", "3s"],
}];
