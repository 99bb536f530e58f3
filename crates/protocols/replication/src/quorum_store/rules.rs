//! The algorithm in plain steps. Sections are those of the Dynamo paper.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a client writes",
        source: "§4.4, §4.5",
        on: &[Trigger::Request],
        rules: &[
            Rule::noted(
                "Ignore a request that you have seen before.",
                &[Note::RequestIgnored.id()],
            )
            .flaws(&[Flaw::DuplicateAccepted.id()]),
            Rule::noted(
                "Label the write with the next number from a counter on your disk.",
                &[Note::WriteNumbered.id()],
            )
            .flaws(&[Flaw::CounterForgotten.id()]),
            Rule::noted(
                "Let the write replace only the values that its client has seen.",
                &[Note::WriteNumbered.id()],
            )
            .flaws(&[Flaw::VersionPerServer.id()]),
            Rule::noted(
                "Keep all other values as siblings of the new value.",
                &[Note::SiblingsLeft.id()],
            ),
            Rule::sends("Send the write to the N servers that hold the key.", "Store"),
        ],
    },
    RuleGroup {
        when: "When a client reads",
        source: "§4.5",
        on: &[Trigger::Request],
        rules: &[Rule::sends("Ask the servers that hold the key for their copies.", "Fetch")],
    },
    RuleGroup {
        when: "When a copy arrives",
        source: "§4.4, §4.6",
        on: &[Trigger::Message("Store"), Trigger::Message("Exchange")],
        rules: &[
            Rule::noted(
                "Merge the copy with yours. Depending on the mode, keep all concurrent values or \
                 only the last writer's value.",
                &[Note::CopyUpdated.id()],
            ),
            Rule::noted(
                "If the copy is meant for an unresponsive server, keep the copy together with a \
                 hint that names that server.",
                &[Note::StandsIn.id()],
            ),
            Rule::sends("Confirm that the copy is stored.", "Stored"),
        ],
    },
    RuleGroup {
        when: "When a server asks for a copy",
        source: "§4.5",
        on: &[Trigger::Message("Fetch")],
        rules: &[Rule::sends(
            "Send your values, and report which writes these values reflect.",
            "Found",
        )],
    },
    RuleGroup {
        when: "When servers have answered",
        source: "§4.4, §4.5, §5",
        on: &[
            Trigger::Message("Stored"),
            Trigger::Message("Found"),
            Trigger::Request,
            Trigger::Timer(Timer::Again.id()),
        ],
        rules: &[
            Rule::noted(
                "Acknowledge a write only when W servers have stored it.",
                &[Note::WriteAnswered.id()],
            )
            .flaws(&[Flaw::QuorumNotAwaited.id()]),
            Rule::noted(
                "Answer a read by merging the copies from R servers.",
                &[Note::ReadAnswered.id()],
            ),
            Rule::sends(
                "Tell the client which writes the answer reflects. The client remembers these \
                 writes for each key.",
                "Reply",
            )
            .flaws(&[Flaw::ContextForgotten.id()]),
            Rule::noted(
                "After a read, update any stale copies that you have found (read repair).",
                &[Note::ReadRepaired.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When servers stay silent",
        source: "§4.6",
        on: &[Trigger::Timer(Timer::Again.id())],
        rules: &[
            Rule::noted(
                "In a sloppy quorum, use the next server on the ring as a stand-in.",
                &[Note::StandInAsked.id()],
            ),
            Rule::noted(
                "Repeat your request a few times, then stop asking.",
                &[Note::QuorumMissing.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a stand-in hands a copy over",
        source: "§4.6",
        on: &[Trigger::Timer(Timer::Sync.id()), Trigger::Message("Stored")],
        rules: &[
            Rule::sends("Keep sending the copy to the server that should hold it.", "Store"),
            Rule::noted(
                "Delete the copy only when that server has confirmed receiving it.",
                &[Note::HandedOver.id()],
            )
            .flaws(&[Flaw::HintForgotten.id()]),
        ],
    },
    RuleGroup {
        when: "When servers compare their copies",
        source: "§4.7",
        on: &[Trigger::Timer(Timer::Sync.id()), Trigger::Message("Compare")],
        rules: &[
            Rule::sends(
                "Send the root of your hash tree. Where hashes differ, compare the hashes one \
                 level further down.",
                "Compare",
            ),
            Rule::noted(
                "Exchange your copies of the key ranges that differ.",
                &[Note::RangesDiffer.id()],
            ),
        ],
    },
];
