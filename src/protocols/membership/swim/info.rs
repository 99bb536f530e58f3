//! The static description of the protocol: parameters, flaws, roles, properties and notes.

use std::ops::RangeInclusive;

use super::{Msg, Timer};
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND, Time};
use crate::view::Tone;

/// The bounds of the times among the parameters.
const TIMES: RangeInclusive<Time> = 2 * MILLISECOND..=60 * SECOND;

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "swim",
    title: "SWIM",
    summary: "Members of a group probe each other, and spread the news of crashes by gossip.",
    reference: "Das, Gupta, Motivala, SWIM, DSN 2002",
    revision: 2,
    servers: Count { default: 5, min: 2, max: 64 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: &[
        ParamInfo::duration(
            "period",
            300 * MILLISECOND,
            TIMES,
            "The time from one probe of a member to its next one.",
        ),
        ParamInfo::duration(
            "answer",
            100 * MILLISECOND,
            TIMES,
            "How long a member waits for an answer before it asks others to probe. At most half a \
             period.",
        ),
        ParamInfo::count("indirect", 2, 1..=10, "How many other members it asks to probe."),
        ParamInfo::count(
            "suspicion",
            3,
            1..=100,
            "How many periods a suspected member has to object, at least.",
        ),
        ParamInfo::choice(
            "order",
            &["in_turn", "random"],
            "Whether a member probes the others in turn, or chooses one at random each time.",
        ),
    ],
    flaws: &[
        FlawInfo {
            id: "no_indirect_probes",
            doc: "A member does not ask others to probe, and relies on its own link.",
            source: "Das et al. 2002, section 3.1",
            caught_by: &["others_asked"],
        },
        FlawInfo {
            id: "no_suspicion",
            doc: "A member that does not answer is declared dead at once.",
            source: "Das et al. 2002, section 4.2: the suspicion mechanism",
            caught_by: &["suspected_first"],
        },
        FlawInfo {
            id: "no_refutation",
            doc: "A suspected member does not object.",
            source: "Das et al. 2002, section 4.2",
            caught_by: &["suspicion_refuted"],
        },
        FlawInfo {
            id: "incarnations_ignored",
            doc: "A member believes every message about another one, even an old one.",
            source: "Das et al. 2002, section 4.2: incarnation numbers",
            caught_by: &["newer_claims_only"],
        },
    ],
    roles: &[
        RoleInfo::new(
            "member",
            "members",
            Tone::Following,
            "Probes other members and answers their probes.",
        ),
        RoleInfo::new("suspecting", "all_suspecting", Tone::Trying, "Suspects another member."),
        RoleInfo::new(
            "accused",
            "all_accused",
            Tone::Suspect,
            "Has just heard that others suspect it.",
        ),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[],
    stage: &[StagePart::Graph, StagePart::Picture("what members think of each other")],
    clocks: &[],
    properties: &[
        PropertyInfo::always(
            "others_asked",
            "One link is not enough",
            "A member is not suspected because of a single link, if other members can probe it.",
            "Das et al. 2002, section 3.1",
        ),
        PropertyInfo::always(
            "suspected_first",
            "Suspected before dead",
            "A member is declared dead only by a member that has suspected it for a while.",
            "Das et al. 2002, section 4.2",
        ),
        PropertyInfo::always(
            "suspicion_refuted",
            "A suspected member can object",
            "A member that hears of a suspicion is not declared dead in its present incarnation.",
            "Das et al. 2002, section 4.2",
        ),
        PropertyInfo::always(
            "newer_claims_only",
            "Newer claims only",
            "What a member believes about another changes only to a later incarnation, or \
             from alive to suspect to dead.",
            "Das et al. 2002, section 4.2",
        ),
        PropertyInfo::sometimes(
            "crash_known",
            "A crash is known to all",
            "All running members know that a member has crashed.",
            "Das et al. 2002, section 3: strong completeness",
        ),
        PropertyInfo::sometimes(
            "suspicion_withdrawn",
            "A suspicion is withdrawn",
            "A suspected member is trusted again.",
            "Das et al. 2002, section 4.2",
        ),
        PropertyInfo::sometimes(
            "false_death",
            "A false death",
            "A running member is declared dead.",
            "Das et al. 2002, section 4.2: fewer false positives, not none",
        ),
    ],
    authority: None,
    notes: &[
        NoteInfo::new(
            "no_answer",
            Step,
            "A probe is not answered in time.",
            "{0}, indirect probes: {1}",
            "{0} has not answered {node} in time. Perhaps only the link between them is broken.",
        ),
        NoteInfo::new(
            "reached_by_others",
            Turn,
            "Another member has reached the silent one.",
            "{0} through {1}",
            "{1} has reached {0}, so {node} knows that {0} is running.",
        ),
        NoteInfo::new(
            "suspected",
            Turn,
            "A member is suspected.",
            "{0}, by {1}",
            "{node} now suspects {0}. {0} has some time to object.",
        )
        .marked(MarkKind::Decision),
        NoteInfo::new(
            "declared_dead",
            Turn,
            "A member is declared dead.",
            "{0}, by {1}",
            "{0} has not objected to the suspicion in time, so {node} now considers it dead.",
        )
        .marked(MarkKind::Decision),
        NoteInfo::new(
            "refuted",
            Turn,
            "A suspected member objects.",
            "incarnation {0}",
            "{node} hears that it is suspected, and objects with incarnation number {0}.",
        ),
        NoteInfo::new(
            "alive_again",
            Detail,
            "A member is known to be running after all.",
            "{0}, incarnation {1}",
            "{node} hears that {0} is running. Incarnation number {1} proves that this message is \
             newer.",
        ),
        NoteInfo::new(
            "confirmed",
            Detail,
            "Another member shares a suspicion.",
            "{0}, also by {1}",
            "{node} learns that {1} suspects {0} too, so {0} has less time to object.",
        ),
    ],
};

/// The parameters that readers change beside the stage.
pub(super) const KNOBS: &[Knob] = &[
    Knob {
        param: "period",
        label: "Time between probes",
        stops: &["100ms", "200ms", "300ms", "600ms", "1s"],
    },
    Knob { param: "suspicion", label: "Periods to object", stops: &["1", "2", "3", "5", "8"] },
    Knob { param: "indirect", label: "Members asked to probe", stops: &["1", "2", "3"] },
];
