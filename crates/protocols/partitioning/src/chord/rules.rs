//! Chord in plain steps: lookups, joins, stabilization and failures.

use super::info::{Flaw, Note};
use super::state::Timer;
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a peer looks up a key",
        source: "Chord, §4.3",
        on: &[
            Trigger::Command("lookup"),
            Trigger::Message("NextHop"),
            Trigger::Timer(Timer::Lookup.id()),
        ],
        rules: &[
            Rule::noted(
                "Ask the closest known peer before the key, or the central index.",
                &[Note::Hop.id()],
            ),
            Rule::noted(
                "If a peer does not answer, begin again and avoid it.",
                &[Note::HopFailed.id()],
            ),
            Rule::noted("Stop when a peer names the key's successor.", &[Note::Found.id()]),
        ],
    },
    RuleGroup {
        when: "When a peer is asked for a key",
        source: "Chord, §4.2 and §4.3",
        on: &[Trigger::Message("FindSuccessor")],
        rules: &[Rule::sends(
            "Name your successor if the key lies after you, up to and including it. Otherwise name \
             your last finger before the key.",
            "NextHop",
        )
        .flaws(&[Flaw::OpenInterval.id()])],
    },
    RuleGroup {
        when: "When a peer joins or restarts",
        source: "Chord, §5.1",
        on: &[Trigger::Message("NextHop")],
        rules: &[Rule::noted(
            "Look up your own identifier. The result is your successor.",
            &[Note::Joined.id()],
        )],
    },
    RuleGroup {
        when: "In each round of stabilization",
        source: "Chord, §5.1",
        on: &[
            Trigger::Timer(Timer::Stabilize.id()),
            Trigger::Message("Neighbours"),
            Trigger::Message("Notify"),
            Trigger::Message("NextHop"),
        ],
        rules: &[
            Rule::sends("Ask your successor for its predecessor and its list.", "GetNeighbours"),
            Rule::noted(
                "Adopt that predecessor if it lies between you two, and answers.",
                &[Note::SuccessorChanged.id()],
            )
            .flaws(&[Flaw::AnySuccessor.id()]),
            Rule::sends("Announce yourself to your successor.", "Notify"),
            Rule::noted(
                "Take a closer peer that announces itself as your predecessor.",
                &[Note::PredecessorChanged.id()],
            ),
            Rule::noted("Refresh one finger by a lookup.", &[Note::FingerFixed.id()]),
            Rule::sends("With a central index, only register there.", "Register"),
        ],
    },
    RuleGroup {
        when: "When the successor does not answer",
        source: "Chord, §5.2",
        on: &[Trigger::Timer(Timer::Successor.id())],
        rules: &[
            Rule::noted(
                "Turn to the next peer of your successor list.",
                &[Note::SuccessorFailed.id()],
            )
            .flaws(&[Flaw::NoSuccessorList.id()]),
            Rule::noted(
                "If the list is used up, try the nearest peer that you know, or else join again.",
                &[Note::ListUsedUp.id(), Note::LeftAlone.id()],
            ),
        ],
    },
];
