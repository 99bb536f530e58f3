//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use super::{Msg, Timer};
use crate::protocols::blocks::payments::PAID_ONCE;
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND};
use crate::view::Tone;

/// The tables.
pub const INFO: &Info = &Info {
    id: "saga",
    title: "Saga",
    summary: "Several services each commit one step of a transaction, and undo their steps if one \
              fails.",
    reference: "Garcia-Molina & Salem 1987",
    revision: 2,
    servers: Count { default: 4, min: 3, max: 5 },
    clients: Count { default: 1, min: 1, max: 8 },
    params: &[
        ParamInfo::choice(
            "style",
            &["orchestrated", "choreographed"],
            "Whether one server directs all steps, or each service tells the next one.",
        ),
        ParamInfo::duration(
            "timeout",
            200 * MILLISECOND,
            MILLISECOND..=60 * SECOND,
            "How long to wait for an answer before resending a message.",
        ),
        ParamInfo::count(
            "attempts",
            5,
            1..=1_000,
            "How often the orchestrator tries a step before it undoes the saga.",
        ),
    ],
    flaws: &[
        FlawInfo {
            id: "compensation_repeated",
            doc: "A service undoes a step again when the message is repeated.",
            source: "Richardson 2018, §4.3.2: compensating transactions must be idempotent",
            caught_by: &["money_conserved"],
        },
        FlawInfo {
            id: "unknown_step_undone",
            doc: "A service undoes a step that it has never performed.",
            source: "Garcia-Molina & Salem 1987, §2: a compensation undoes what its transaction \
                     has done",
            caught_by: &["money_conserved"],
        },
        FlawInfo {
            id: "log_in_memory",
            doc: "The server that starts sagas keeps its log in memory and loses it in a crash.",
            source: "Garcia-Molina & Salem 1987, §4: the saga log",
            caught_by: &["all_or_compensated", "money_conserved"],
        },
    ],
    roles: &[
        RoleInfo::new(
            "orchestrator",
            "orchestrators",
            Tone::Leading,
            "Starts sagas, directs their steps, and answers clients.",
        ),
        RoleInfo::new(
            "gateway",
            "gateways",
            Tone::Leading,
            "Starts choreographed sagas and answers clients.",
        ),
        RoleInfo::new("service", "services", Tone::Following, "Performs steps and undoes them."),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[],
    stage: &[StagePart::Graph, StagePart::Picture("sagas"), StagePart::Picture("accounts")],
    clocks: &[],
    properties: PROPERTIES,
    authority: None,
    notes: NOTES,
};

const PROPERTIES: &[PropertyInfo] = &[
    PropertyInfo::always(
        "all_or_compensated",
        "All or compensated",
        "A saga ends with all its steps done or all of them undone, as its client is \
                    told.",
        "Garcia-Molina & Salem 1987, §2",
    ),
    PropertyInfo::always(
        "money_conserved",
        "Money conserved",
        "When no saga is running, no money and no book is missing.",
        "Garcia-Molina & Salem 1987, §2",
    ),
    PropertyInfo::sometimes(
        "completed",
        "Completed",
        "Some saga completes.",
        "Garcia-Molina & Salem 1987, §2",
    ),
    PropertyInfo::sometimes(
        "compensated",
        "Compensated",
        "All steps of some saga are undone.",
        "Garcia-Molina & Salem 1987, §2",
    ),
    PropertyInfo::sometimes(
        "seen_in_between",
        "Incomplete saga seen",
        "A client sees the changes of an incomplete saga: there is no isolation.",
        "Garcia-Molina & Salem 1987, §1: other transactions see the effects of a partial saga",
    ),
    PAID_ONCE,
];

const NOTES: &[NoteInfo] = &[
    NoteInfo::new(
        "begun",
        Step,
        "A saga begins.",
        "T{0} begins: {1}",
        "{node} writes saga T{0} to its log and starts the first step.",
    ),
    NoteInfo::new(
        "step_done",
        Step,
        "A service has committed its step.",
        "step {1} of T{0} is done",
        "{node} commits step {1} of T{0} at once. Every client can see it.",
    ),
    NoteInfo::new(
        "step_refused",
        Turn,
        "A service refuses its step.",
        "step {1} of T{0} is refused",
        "{node} refuses step {1} of T{0}, so the steps before it must be undone.",
    )
    .marked(MarkKind::Leadership),
    NoteInfo::new(
        "step_undone",
        Step,
        "A service undoes its step.",
        "step {1} of T{0} is undone",
        "{node} undoes step {1} of T{0} with a new transaction, the compensation.",
    ),
    NoteInfo::new(
        "nothing_to_undo",
        Step,
        "A compensation finds nothing to undo.",
        "step {1} of T{0}: nothing to undo",
        "{node} has nothing to undo: step {1} of T{0} never happened there, or is already undone.",
    ),
    NoteInfo::new(
        "repeated",
        Detail,
        "A repeated message is recognized.",
        "T{0}: repeated",
        "{node} has already handled this step of T{0}, so it only repeats its answer.",
    ),
    NoteInfo::new(
        "compensates",
        Turn,
        "The orchestrator begins to undo a saga.",
        "compensates T{0}",
        "T{0} cannot be completed, so {node} undoes its earlier steps, the latest first.",
    )
    .marked(MarkKind::Leadership),
    NoteInfo::new(
        "gives_up",
        Turn,
        "The orchestrator gives up a step without an answer.",
        "gives up step {1} of T{0}",
        "Step {1} of T{0} was never answered. It may have happened, so it must be undone as well.",
    )
    .marked(MarkKind::Leadership),
    NoteInfo::new(
        "completed",
        Turn,
        "A saga has completed.",
        "T{0} is completed",
        "All steps of T{0} are done, and the client gets its answer.",
    )
    .marked(MarkKind::Decision),
    NoteInfo::new(
        "compensated",
        Turn,
        "A saga has been undone.",
        "T{0} is compensated",
        "All steps of T{0} are undone, and the client hears that it was declined.",
    )
    .marked(MarkKind::Decision),
    NoteInfo::new(
        "never_done",
        Detail,
        "A compensation arrives for a step that has not happened.",
        "step {1} of T{0} never happened",
        "{node} never performed step {1} of T{0}. It will refuse the step if the request arrives late.",
    ),
    NoteInfo::new(
        "already_undone",
        Detail,
        "A compensation arrives again.",
        "step {1} of T{0} was undone before",
        "{node} has undone step {1} of T{0} before, so it only repeats its answer.",
    ),
    NoteInfo::new(
        "resumed",
        Detail,
        "A server continues its sagas after a crash.",
        "unanswered messages on its disk: {0}",
        "{node} finds unfinished sagas on its disk, and continues them.",
    ),
];

/// The parameters beside the stage.
pub const KNOBS: &[Knob] = &[
    Knob { param: "style", label: "Style", stops: &[] },
    Knob {
        param: "timeout",
        label: "Time between attempts",
        stops: &["50ms", "100ms", "200ms", "500ms", "1s"],
    },
    Knob { param: "attempts", label: "Attempts for each step", stops: &["1", "2", "3", "5", "10"] },
];
