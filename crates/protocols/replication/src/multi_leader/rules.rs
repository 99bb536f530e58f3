//! The four strategies in plain steps.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a user edits the list",
        source: "Kleppmann 2017, Multi-Leader Replication",
        on: &[Trigger::Command("add"), Trigger::Command("insert"), Trigger::Command("remove")],
        rules: &[
            Rule::unless(
                "Apply the edit at once, without asking another site.",
                &[Note::EditRefused.id()],
            ),
            Rule::noted(
                "Last writer wins: drop the edit if the list's timestamp is ahead of your clock.",
                &[Note::OwnEditDropped.id()],
            ),
            Rule::sends(
                "Transformation: send the edit, not the whole list. Every edit passes through the \
                 ordering site, which puts the edits in order.",
                "Edit",
            ),
        ],
    },
    RuleGroup {
        when: "When an exchange is due",
        source: "Kleppmann 2017, Multi-Leader Replication",
        on: &[Trigger::Timer(Timer::Sync.id())],
        rules: &[Rule::sends(
            "Send your complete lists to the next site, with their timestamps and versions.",
            "Lists",
        )],
    },
    RuleGroup {
        when: "When complete lists arrive",
        source: "Kleppmann 2017, Handling Write Conflicts",
        on: &[Trigger::Message("Lists")],
        rules: &[
            Rule::noted(
                "Last writer wins: adopt the received list if it has a later timestamp than your \
                 own list.",
                &[Note::ListReplaced.id()],
            ),
            Rule::noted(
                "Siblings: keep both lists if neither writer had seen the other's list.",
                &[Note::SiblingsFound.id()],
            ),
            Rule::noted(
                "Merge function: if two lists conflict, combine their items into one list.",
                &[Note::SiblingsFound.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When an edit arrives (transformation)",
        source: "Nichols et al. 1995, Jupiter",
        on: &[Trigger::Message("Edit")],
        rules: &[
            Rule::always("Handle edits in numerical order, and wait for any that are missing.")
                .flaws(&[Flaw::OrderNotAwaited.id()]),
            Rule::noted(
                "At the ordering site, transform the new edit to account for the edits that its \
                 author had not seen. Then number the new edit and forward it.",
                &[Note::EditOrdered.id()],
            ),
            Rule::noted(
                "At other sites, transform the new edit to account for your own edits that are not \
                 yet ordered. Then apply the new edit.",
                &[Note::EditAdjusted.id()],
            ),
            Rule::sends("Acknowledge the edits that have arrived.", "Receipt"),
        ],
    },
    RuleGroup {
        when: "When a receipt is overdue",
        source: "Nichols et al. 1995, for links that lose messages",
        on: &[Trigger::Timer(Timer::Again.id())],
        rules: &[Rule::sends("Send the edit again.", "Edit")],
    },
];
