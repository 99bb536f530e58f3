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
                "Ask the known peer that most closely precedes the key. If there is a central \
                 index, ask the index instead.",
                &[Note::Hop.id()],
            ),
            Rule::noted(
                "If a peer does not answer, restart the lookup and avoid that peer.",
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
            "If the key lies between you (exclusive) and your successor (inclusive), reply with \
             your successor. Otherwise reply with the finger that most closely precedes the key.",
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
            Rule::sends(
                "Ask your successor to name its predecessor and to send its successor list.",
                "GetNeighbours",
            ),
            Rule::noted(
                "If the named peer lies between you and your successor, and is reachable, make \
                 that peer your new successor.",
                &[Note::SuccessorChanged.id()],
            )
            .flaws(&[Flaw::AnySuccessor.id()]),
            Rule::sends("Announce yourself to your successor.", "Notify"),
            Rule::noted(
                "When a peer announces itself, check whether it lies between your predecessor and \
                 you. If it does, make it your new predecessor.",
                &[Note::PredecessorChanged.id()],
            ),
            Rule::noted("Refresh one finger with a lookup.", &[Note::FingerFixed.id()]),
            Rule::sends("With a central index, just register with the index instead.", "Register"),
        ],
    },
    RuleGroup {
        when: "When the successor does not answer",
        source: "Chord, §5.2",
        on: &[Trigger::Timer(Timer::Successor.id())],
        rules: &[
            Rule::noted(
                "Switch to the next peer in your successor list.",
                &[Note::SuccessorFailed.id()],
            )
            .flaws(&[Flaw::NoSuccessorList.id()]),
            Rule::noted(
                "If no peer is left in the list, try the nearest peer that you know. If that fails \
                 too, rejoin the ring.",
                &[Note::ListUsedUp.id(), Note::LeftAlone.id()],
            ),
        ],
    },
];
