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
        rules: &[Rule::noted("Count it separately from those of other devices.", EDITED)],
    },
    RuleGroup {
        when: "When a user changes the title",
        source: "Shapiro et al. 2011, registers",
        on: &[Command("title")],
        rules: &[Rule::noted(
            "Replace the known titles, with a later timestamp than theirs.",
            EDITED,
        )],
    },
    RuleGroup {
        when: "When a user adds a tag",
        source: "Shapiro et al. 2011, observed-remove set",
        on: &[Command("tag")],
        rules: &[Rule::noted("Give this addition a unique name.", EDITED)],
    },
    RuleGroup {
        when: "When a user removes a tag",
        source: "Shapiro et al. 2011, observed-remove set",
        on: &[Command("untag")],
        rules: &[Rule::noted("Remove only the additions that this device has seen.", EDITED)
            .flaws(&[Flaw::RemovedUnseen.id()])],
    },
    RuleGroup {
        when: "When a user types a letter",
        source: "Roh et al. 2011, replicated growable array",
        on: &[Command("type")],
        rules: &[Rule::noted("Give it a unique name, and record the letter before it.", EDITED)],
    },
    RuleGroup {
        when: "When a user erases a letter",
        source: "Roh et al. 2011, replicated growable array",
        on: &[Command("erase")],
        rules: &[Rule::noted("Hide it but keep it, because other letters may follow it.", EDITED)],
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
            "Keep the greater count of each device, and add the edits that are new.",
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
            Rule::sends("Confirm it with a receipt.", "Receipt"),
            Rule::noted("Wait for all edits that its author had seen.", &[Note::UpdateWaits.id()]),
            Rule::noted("Apply it exactly once.", &[Note::UpdateApplied.id()]),
        ],
    },
    RuleGroup {
        when: "Sending operations: when a receipt is missing",
        source: "Shapiro et al. 2011, operation-based replication",
        on: &[Trigger::Timer(Timer::Again.id())],
        rules: &[Rule::sends("Send the edit again.", "Update")],
    },
];
