//! The algorithm in plain steps.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::Trigger::{self, Command, Message};
use interleave_sim::rules::{Rule, RuleGroup};

const EDITED: &[&str] = &[Note::Edited.id()];

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a user adds or removes a like",
        source: "Shapiro et al. 2011, counters",
        on: &[Command("like"), Command("unlike")],
        rules: &[Rule::noted(
            "Record the change in this device's own count. Each device has a separate count.",
            EDITED,
        )],
    },
    RuleGroup {
        when: "When a user changes the title",
        source: "Shapiro et al. 2011, registers",
        on: &[Command("title")],
        rules: &[Rule::noted(
            "Replace all titles that this device has seen. Give the new title a later timestamp \
             than all of those titles.",
            EDITED,
        )],
    },
    RuleGroup {
        when: "When a user adds a tag",
        source: "Shapiro et al. 2011, observed-remove set",
        on: &[Command("tag")],
        rules: &[Rule::noted("Give this addition a unique identifier.", EDITED)],
    },
    RuleGroup {
        when: "When a user removes a tag",
        source: "Shapiro et al. 2011, observed-remove set",
        on: &[Command("untag")],
        rules: &[Rule::noted(
            "Cancel only those additions of the tag that this device has seen.",
            EDITED,
        )
        .flaws(&[Flaw::RemovedUnseen.id()])],
    },
    RuleGroup {
        when: "When a user types a letter",
        source: "Roh et al. 2011, replicated growable array",
        on: &[Command("type")],
        rules: &[Rule::noted(
            "Give the letter a unique identifier, and record which letter it follows.",
            EDITED,
        )],
    },
    RuleGroup {
        when: "When a user erases a letter",
        source: "Roh et al. 2011, replicated growable array",
        on: &[Command("erase")],
        rules: &[Rule::noted(
            "Hide the letter but keep it as a tombstone, because other letters may follow it.",
            EDITED,
        )],
    },
    RuleGroup {
        when: "Sending state: when a copy is due",
        source: "Shapiro et al. 2011, state-based replication",
        on: &[Trigger::Timer(Timer::Sync.id())],
        rules: &[Rule::sends("Send the whole document to the next device.", "Copy")],
    },
    RuleGroup {
        when: "Sending state: when a copy arrives",
        source: "Shapiro et al. 2011, state-based replication",
        on: &[Message("Copy")],
        rules: &[Rule::noted(
            "For each device, compare its count in your document and in the copy, and keep the \
             higher count. Add any edits that you have not seen.",
            &[Note::Merged.id()],
        )
        .flaws(&[Flaw::MergedTwice.id()])],
    },
    RuleGroup {
        when: "Sending operations: after an edit",
        source: "Shapiro et al. 2011, operation-based replication",
        on: &[
            Command("like"),
            Command("unlike"),
            Command("title"),
            Command("tag"),
            Command("untag"),
            Command("type"),
            Command("erase"),
        ],
        rules: &[Rule::sends("Send the edit to all other devices.", "Update")],
    },
    RuleGroup {
        when: "Sending operations: when an edit arrives",
        source: "Shapiro et al. 2011, operation-based replication",
        on: &[Message("Update")],
        rules: &[
            Rule::sends("Acknowledge it with a receipt.", "Receipt"),
            Rule::noted(
                "Hold the edit back until you have received every edit that its author had \
                 already seen.",
                &[Note::UpdateWaits.id()],
            ),
            Rule::noted("Apply the edit exactly once.", &[Note::UpdateApplied.id()]),
        ],
    },
    RuleGroup {
        when: "Sending operations: when a receipt is missing",
        source: "Shapiro et al. 2011, operation-based replication",
        on: &[Trigger::Timer(Timer::Again.id())],
        rules: &[Rule::sends("Send the edit again.", "Update")],
    },
];
