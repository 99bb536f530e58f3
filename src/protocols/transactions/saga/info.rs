//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use crate::protocols::blocks::payments::PAID_ONCE;
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::{
    Count, FlawInfo, Info, MarkKind, MessageInfo, NoteInfo, ParamInfo, ParamKind, PropertyInfo,
    PropertyKind, RoleInfo, StagePart, TimerInfo,
};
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
        ParamInfo {
            name: "style",
            doc: "Whether one server directs all steps, or each service tells the next one.",
            kind: ParamKind::Choice { words: &["orchestrated", "choreographed"] },
        },
        ParamInfo {
            name: "timeout",
            doc: "How long to wait for an answer before resending a message.",
            kind: ParamKind::Duration {
                default: 200 * MILLISECOND,
                min: MILLISECOND,
                max: 60 * SECOND,
            },
        },
        ParamInfo {
            name: "attempts",
            doc: "How often the orchestrator tries a step before it undoes the saga.",
            kind: ParamKind::Count { default: 5, min: 1, max: 1_000 },
        },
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
        RoleInfo {
            id: "orchestrator",
            plural: "orchestrators",
            tone: Tone::Leading,
            doc: "Starts sagas, directs their steps, and answers clients.",
        },
        RoleInfo {
            id: "gateway",
            plural: "gateways",
            tone: Tone::Leading,
            doc: "Starts choreographed sagas and answers clients.",
        },
        RoleInfo {
            id: "service",
            plural: "services",
            tone: Tone::Following,
            doc: "Performs steps and undoes them.",
        },
    ],
    messages: &[
        MessageInfo { id: "Do", reply: false, doc: "Perform your step." },
        MessageInfo { id: "Undo", reply: false, doc: "Undo your step." },
        MessageInfo { id: "Finished", reply: false, doc: "The saga has ended." },
        MessageInfo { id: "Done", reply: true, doc: "The step is done, refused or undone." },
        MessageInfo { id: "Ask", reply: false, doc: "What is your balance?" },
        MessageInfo { id: "Tell", reply: true, doc: "This is my balance." },
    ],
    timers: &[TimerInfo { id: "retry", doc: "Messages that were not answered are sent again." }],
    commands: &[],
    stage: &[StagePart::Picture("sagas"), StagePart::Graph, StagePart::Picture("accounts")],
    clocks: &[],
    properties: PROPERTIES,
    authority: None,
    notes: NOTES,
};

const PROPERTIES: &[PropertyInfo] = &[
    PropertyInfo {
        id: "all_or_compensated",
        title: "All or compensated",
        statement: "A saga ends with all its steps done or all of them undone, as its client is \
                    told.",
        source: "Garcia-Molina & Salem 1987, §2",
        kind: PropertyKind::Always,
    },
    PropertyInfo {
        id: "money_conserved",
        title: "Money conserved",
        statement: "When no saga is running, no money and no book is missing.",
        source: "Garcia-Molina & Salem 1987, §2",
        kind: PropertyKind::Always,
    },
    PropertyInfo {
        id: "completed",
        title: "Completed",
        statement: "Some saga completes.",
        source: "Garcia-Molina & Salem 1987, §2",
        kind: PropertyKind::Sometimes,
    },
    PropertyInfo {
        id: "compensated",
        title: "Compensated",
        statement: "All steps of some saga are undone.",
        source: "Garcia-Molina & Salem 1987, §2",
        kind: PropertyKind::Sometimes,
    },
    PropertyInfo {
        id: "seen_in_between",
        title: "Incomplete saga seen",
        statement: "A client sees the changes of an incomplete saga: there is no isolation.",
        source: "Garcia-Molina & Salem 1987, §1: other transactions see the effects of a partial saga",
        kind: PropertyKind::Sometimes,
    },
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
];
