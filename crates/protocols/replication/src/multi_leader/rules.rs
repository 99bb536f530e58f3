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
                "Last writer wins: drop it if the list has a later timestamp than your clock.",
                &[Note::OwnEditDropped.id()],
            ),
            Rule::sends(
                "Transformation: send the edit itself, by way of the site that orders edits.",
                "Edit",
            ),
        ],
    },
    RuleGroup {
        when: "When an exchange is due",
        source: "Kleppmann 2017, Multi-Leader Replication",
        on: &[Trigger::Timer(Timer::Sync.id())],
        rules: &[Rule::sends(
            "Send your whole lists to the next site, with timestamp and versions.",
            "Lists",
        )],
    },
    RuleGroup {
        when: "When whole lists arrive",
        source: "Kleppmann 2017, Handling Write Conflicts",
        on: &[Trigger::Message("Lists")],
        rules: &[
            Rule::noted(
                "Last writer wins: take the other list if it has the later timestamp.",
                &[Note::ListReplaced.id()],
            ),
            Rule::noted(
                "Siblings: keep both lists if neither writer had seen the other one.",
                &[Note::SiblingsFound.id()],
            ),
            Rule::noted(
                "Merge function: show all items of such lists together.",
                &[Note::SiblingsFound.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When an edit arrives (transformation)",
        source: "Nichols et al. 1995, Jupiter",
        on: &[Trigger::Message("Edit")],
        rules: &[
            Rule::always("Handle edits in the order of their numbers, and wait for missing ones.")
                .flaws(&[Flaw::OrderNotAwaited.id()]),
            Rule::noted(
                "If you order edits, adjust it to those that it missed, number it, send it on.",
                &[Note::EditOrdered.id()],
            ),
            Rule::noted(
                "At other sites, adjust its place to your unordered edits, and apply it.",
                &[Note::EditAdjusted.id()],
            ),
            Rule::sends("Confirm what has arrived.", "Receipt"),
        ],
    },
    RuleGroup {
        when: "When a receipt is overdue",
        source: "Nichols et al. 1995, for links that lose messages",
        on: &[Trigger::Timer(Timer::Again.id())],
        rules: &[Rule::sends("Send the edit again.", "Edit")],
    },
];
