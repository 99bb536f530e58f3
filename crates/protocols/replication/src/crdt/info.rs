//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::types::LETTERS_MAX;
use super::{Msg, Timer};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "crdt",
    title: "Conflict-free data types (CRDT)",
    summary: "Each device edits its own copy of a document at any time, and all copies become equal.",
    reference: "Shapiro et al., A comprehensive study of Convergent and Commutative Replicated Data Types, \
                2011",
    revision: 3,
    servers: Count { default: 3, min: 2, max: 9 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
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
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// Whether replicas regularly send their whole state, or each single update.
        SYNC_OPERATIONS: Choice<bool> = "sync" { "state" => false, "operations" => true },
        /// How often a replica sends its state to one of the others.
        EVERY: Duration = "every" {
            default: 200 * MILLISECOND,
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// Merging adds up the counters, so a copy that arrives twice counts twice.
        MergedTwice = "merged_twice" {
            source: "Shapiro et al. 2011: merge is idempotent",
            caught_by: [Property::AsSpecified, Property::Converged],
        },
        /// Removing a tag also removes additions that the replica has never seen.
        RemovedUnseen = "removed_unseen" {
            source: "Shapiro et al. 2011: remove the pairs that were observed",
            caught_by: [Property::AsSpecified, Property::Converged],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// Replicas that have received the same updates are equal.
        Converged = "converged" {
            kind: Always,
            title: "Convergence",
            source: "Shapiro et al. 2011, Conflict-free Replicated Data Types: strong convergence",
        },
        /// The counter is the sum of all updates, and a tag is present if some addition of it was
        /// not seen by a removal.
        AsSpecified = "as_specified" {
            kind: Always,
            title: "As specified",
            source: "Shapiro et al. 2011, counters and sets",
        },
        /// Two replicas are equal after different replicas were edited.
        EditsMerged = "edits_merged" {
            kind: Sometimes,
            title: "Edits are merged",
            source: "Shapiro et al. 2011",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// A user edits the document on this replica.
        Edited = "edited" {
            importance: Step,
            text: "{0}",
            plain: "{node} changes its own copy at once: {0}.",
        },
        /// A replica merges a copy that has something new.
        Merged = "merged" {
            importance: Step,
            text: "the copy of {0}",
            plain: "{node} merges the copy from {0} into its own.",
        },
        /// A replica applies an update from another one.
        UpdateApplied = "update_applied" {
            importance: Step,
            text: "{0}: {1}",
            plain: "{node} applies a change from {0}: {1}.",
        },
        /// An update arrives before one that it follows.
        UpdateWaits = "update_waits" {
            importance: Detail,
            text: "waiting updates: {0}",
            plain: "{node} delays an update, because an earlier one is still missing.",
        },
        /// An edit has no effect: the tag or letter does not exist, or the text is full.
        EditRefused = "edit_refused" {
            importance: Step,
            text: "{0}",
            plain: "{node} refuses the edit, because {0}.",
        },
    }
}

pub(super) const KNOBS: &[Knob] = &[
    Knob { param: Param::SYNC_OPERATIONS.name, label: "Devices send", stops: &[] },
    Knob {
        param: Param::EVERY.name,
        label: "Time between copies",
        stops: &["50ms", "200ms", "500ms", "1s"],
    },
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
