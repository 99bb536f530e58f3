//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::types::LETTERS_MAX;
use super::{Msg, Timer};
use crate::sim::info::Importance::{Detail, Step};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND};
use crate::view::Tone;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "crdt",
    title: "Conflict-free data types (CRDT)",
    summary: "Each device edits its own copy of a document at any time, and all copies become equal.",
    reference: "Shapiro et al., A comprehensive study of Convergent and Commutative Replicated Data Types, \
                2011",
    revision: 2,
    servers: Count { default: 3, min: 2, max: 9 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: &[
        ParamInfo::choice(
            "sync",
            &["state", "operations"],
            "Whether replicas regularly send their whole state, or each single update.",
        ),
        ParamInfo::duration(
            "every",
            200 * MILLISECOND,
            10 * MILLISECOND..=60 * SECOND,
            "How often a replica sends its state to one of the others.",
        ),
    ],
    flaws: &[
        FlawInfo {
            id: "merged_twice",
            doc: "Merging adds up the counters, so a copy that arrives twice counts twice.",
            source: "Shapiro et al. 2011, section 2.2: merge is idempotent",
            caught_by: &["as_specified", "converged"],
        },
        FlawInfo {
            id: "removed_unseen",
            doc: "Removing a tag also removes additions that the replica has never seen.",
            source: "Shapiro et al. 2011, section 3.3.5: remove the pairs that were observed",
            caught_by: &["as_specified", "converged"],
        },
    ],
    roles: &[RoleInfo::new(
        "replica",
        "replicas",
        Tone::Following,
        "Has a copy of the document, which can be edited at any time.",
    )],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: COMMANDS,
    stage: &[StagePart::Graph, StagePart::Picture("documents"), StagePart::Picture("letters")],
    clocks: &[],
    properties: &[
        PropertyInfo::always(
            "converged",
            "Convergence",
            "Replicas that have received the same updates are equal.",
            "Shapiro et al. 2011, strong eventual consistency",
        ),
        PropertyInfo::always(
            "as_specified",
            "As specified",
            "The counter is the sum of all updates, and a tag is present if some addition of it \
                        was not seen by a removal.",
            "Shapiro et al. 2011, sections 3.1 and 3.3",
        ),
        PropertyInfo::sometimes(
            "edits_merged",
            "Edits are merged",
            "Two replicas are equal after different replicas were edited.",
            "Shapiro et al. 2011",
        ),
    ],
    authority: None,
    notes: &[
        NoteInfo::new(
            "edited",
            Step,
            "A user edits the document on this replica.",
            "{0}",
            "{node} changes its own copy at once: {0}.",
        ),
        NoteInfo::new(
            "merged",
            Step,
            "A replica merges a copy that has something new.",
            "the copy of {0}",
            "{node} merges the copy of {0} into its own.",
        ),
        NoteInfo::new(
            "update_applied",
            Step,
            "A replica applies an update from another one.",
            "{0}: {1}",
            "{node} applies a change from {0}: {1}.",
        ),
        NoteInfo::new(
            "update_waits",
            Detail,
            "An update arrives before one that it follows.",
            "waiting updates: {0}",
            "{node} delays an update, because an earlier one is still missing.",
        ),
        NoteInfo::new(
            "edit_refused",
            Step,
            "An edit has no effect: the tag or letter does not exist, or the text is full.",
            "{0}",
            "{node} refuses the edit, because {0}.",
        ),
    ],
};

pub(super) const KNOBS: &[Knob] = &[
    Knob { param: "sync", label: "Devices send", stops: &[] },
    Knob { param: "every", label: "Time between copies", stops: &["50ms", "200ms", "500ms", "1s"] },
];

const fn word(name: &'static str) -> ArgInfo {
    ArgInfo { name, kind: ArgKind::Word }
}

const fn place(min: u64) -> ArgInfo {
    ArgInfo { name: "place", kind: ArgKind::Number { min, max: LETTERS_MAX as u64 } }
}

const COMMANDS: &[CommandInfo] = &[
    CommandInfo { id: "like", args: &[], doc: "Adds a like." },
    CommandInfo { id: "unlike", args: &[], doc: "Removes a like." },
    CommandInfo { id: "title", args: &[word("title")], doc: "Changes the title." },
    CommandInfo { id: "tag", args: &[word("tag")], doc: "Adds a tag." },
    CommandInfo { id: "untag", args: &[word("tag")], doc: "Removes a tag." },
    CommandInfo {
        id: "type",
        args: &[place(0), word("letter")],
        doc: "Types a letter after this place of the text. 0 is the start.",
    },
    CommandInfo { id: "erase", args: &[place(1)], doc: "Erases the letter at this place." },
];
