//! The static description: parameters, flaws, properties, notes, rules and knobs.

use super::super::display::WRONG_NODE;
use super::message::{Msg, Timer};
use super::text::LETTERS_MAX;
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

/// The titles of the panels with the words of each map task, and with the pairs between the tasks.
pub const INPUT: &str = "input";
pub const SHUFFLE: &str = "shuffle";

const EXECUTION: &str = "Dean and Ghemawat 2004, §3.1";
const FAILURES: &str = "Dean and Ghemawat 2004, §3.3";

pub const INFO: Info = Info {
    id: "map_reduce",
    title: "MapReduce",
    summary: "Workers count the words of a text in small tasks, which can run again when a worker \
              fails or is slow.",
    reference: "Dean and Ghemawat, MapReduce, OSDI 2004",
    revision: 2,
    servers: Count { default: 5, min: 3, max: 14 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: &[
        RoleInfo::new("master", "masters", Tone::Leading, "The coordinator: hands out the tasks."),
        RoleInfo::new("storage", "storages", Tone::Neutral, "The file system with the output."),
        RoleInfo::new("worker", "workers", Tone::Following, "Runs map and reduce tasks."),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: COMMANDS,
    stage: &[StagePart::Graph, StagePart::Picture(SHUFFLE), StagePart::Picture(INPUT)],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// A reduce task appends its lines directly to the output.
        WriteInPlace = "write_in_place" {
            source: "Dean and Ghemawat 2004, §3.3: atomic commits of task outputs",
            caught_by: [Property::CountsExact],
        },
        /// The finished map tasks of a dead worker stay finished, and the job goes on without their
        /// pairs.
        LostMapsSkipped = "lost_maps_skipped" {
            source: "Dean and Ghemawat 2004, §3.3: completed map tasks are re-executed",
            caught_by: [Property::CountsExact],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// From the end of a job on, the output has one line for each word, with the count that a
        /// sequential program finds.
        CountsExact = "counts_exact" {
            kind: Always,
            title: "Exact counts",
            source: FAILURES,
        },
        /// A job is finished.
        JobFinished = "job_finished" {
            kind: Sometimes,
            title: "Job finished",
            source: EXECUTION,
        },
    }
}

const COMMANDS: &[CommandInfo] = &[
    CommandInfo { id: "count", args: &[], doc: "The coordinator starts a new job on its text." },
    CommandInfo {
        id: "type",
        args: &[
            ArgInfo { name: "after", kind: ArgKind::Number { min: 0, max: LETTERS_MAX as u64 } },
            ArgInfo { name: "letters", kind: ArgKind::Word },
        ],
        doc: "The coordinator inserts letters after that many of its text, and soon counts again.",
    },
    CommandInfo {
        id: "erase",
        args: &[ArgInfo {
            name: "place",
            kind: ArgKind::Number { min: 1, max: LETTERS_MAX as u64 },
        }],
        doc: "The coordinator erases a letter of its text, and soon counts again.",
    },
];

interleave_sim::params! {
    pub(super) struct Param {
        /// The number of map tasks, the paper's M.
        MAPS: Count = "maps" { default: 3, bounds: 1..=12 },
        /// The number of reduce tasks, the paper's R.
        REDUCES: Count = "reduces" { default: 2, bounds: 1..=6 },
        /// Whether an idle worker also runs a task that takes long.
        BACKUPS: Flag = "backups" { default: true },
        /// Whether a map task adds up its own pairs of each word.
        COMBINER: Flag = "combiner" { default: false },
        /// How long a worker needs to map one word, or to reduce one pair.
        WORK: Duration = "work" { default: 50 * MILLISECOND, bounds: MILLISECOND..=SECOND },
        /// How long a task runs before it can get a backup.
        PATIENCE: Duration = "patience" {
            default: 500 * MILLISECOND,
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// The time between two heartbeats of a worker. Workers are the nodes from n3 on.
        HEARTBEAT: Duration = "heartbeat" {
            default: 150 * MILLISECOND,
            bounds: 10 * MILLISECOND..=10 * SECOND,
        },
        /// After this much silence, a worker counts as failed, and a request is repeated.
        TIMEOUT: Duration = "timeout" {
            default: 400 * MILLISECOND,
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// The coordinator handed out a task.
        Assigned = "assigned" {
            importance: Step,
            text: "{0} to {1}",
            plain: "{node} assigns {0} to {1}.",
        },
        /// A worker finished a map task.
        Mapped = "mapped" {
            importance: Step,
            text: "{0} is finished",
            plain: "{node} has finished {0}, and keeps the pairs until reduce tasks fetch them.",
        },
        /// A reduce task has all its pairs.
        Shuffled = "shuffled" {
            importance: Step,
            text: "pairs: {0}",
            plain: "{node} has fetched its pairs from all map tasks, {0} in total. It sorts them \
                    by word and adds up the counts.",
        },
        /// A private file became part of the output.
        Renamed = "renamed" {
            importance: Step,
            text: "{1} from {0}",
            plain: "The finished file from {0} becomes the output of {1}, in one atomic step.",
        },
        /// The coordinator learned that a task is finished.
        Completed = "completed" {
            importance: Detail,
            text: "{0} finished {1}",
            plain: "{node} learns that {0} has finished {1}.",
        },
        /// The job ended.
        JobDone = "job_done" {
            importance: Turn,
            text: "the job is done",
            plain: "All reduce tasks are finished, so the job is done.",
            mark: Decision,
        },
        /// A worker was silent, or has restarted.
        WorkerFailed = "worker_failed" {
            importance: Turn,
            text: "{0} has failed",
            plain: "{0} was silent for too long or has restarted, so {node} no longer relies on \
                    its work.",
        },
        /// A finished map task must run again.
        MapLost = "map_lost" {
            importance: Turn,
            text: "{0} was on {1}",
            plain: "Only {1} had the output of {0}, so this task must run again.",
        },
        /// The coordinator started a backup task.
        Backup = "backup" {
            importance: Turn,
            text: "backup of {0} on {1}",
            plain: "{node} has waited a long time for {0}, so {1} runs a backup copy. The first \
                    result is used.",
        },
        /// A change of the text was impossible.
        EditRefused = "edit_refused" {
            importance: Step,
            text: "the text stays",
            plain: "{node} leaves its text unchanged: that letter does not exist, or the text \
                    would exceed {0} letters.",
        },
        WrongNode = WRONG_NODE,
    }
}

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a worker is idle",
        source: "Dean and Ghemawat 2004, §3.1, §3.6",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Give the worker a pending task: map tasks first, then reduce tasks.",
                &[Note::Assigned.id()],
            ),
            Rule::noted(
                "If no task is pending, give the worker a backup copy of a slow task.",
                &[Note::Backup.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a worker runs a task",
        source: EXECUTION,
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Map: emit the pair (word, 1) for each word, and keep the pairs.",
                &[Note::Mapped.id()],
            ),
            Rule::sends(
                "Shuffle: hash the word in each pair to choose a reduce task, and send the pair to \
                 that task.",
                "Pairs",
            ),
            Rule::sends(
                "Reduce: add up the counts for each word, and write one line per word.",
                "Write",
            ),
            Rule::noted(
                "Write to a private file, and rename it when it is complete.",
                &[Note::Renamed.id()],
            )
            .flaws(&[Flaw::WriteInPlace.id()]),
        ],
    },
    RuleGroup {
        when: "When a worker fails",
        source: FAILURES,
        on: &[Trigger::Timer(Timer::Timeout.id()), Trigger::Message("Status")],
        rules: &[
            Rule::noted(
                "Reschedule the task that the worker was running.",
                &[Note::WorkerFailed.id()],
            ),
            Rule::noted(
                "Also reschedule the worker's finished map tasks, but not its finished reduce \
                 tasks.",
                &[Note::MapLost.id()],
            )
            .flaws(&[Flaw::LostMapsSkipped.id()]),
        ],
    },
    RuleGroup {
        when: "When a task is finished",
        source: "Dean and Ghemawat 2004, §3.6",
        on: &[Trigger::Message("Status")],
        rules: &[
            Rule::noted(
                "Use the first result, and stop any other attempts at the task.",
                &[Note::Completed.id()],
            ),
            Rule::noted("After the last reduce task, the job is done.", &[Note::JobDone.id()]),
        ],
    },
];

pub const KNOBS: &[Knob] = &[
    Knob { param: Param::REDUCES.name, label: "Reduce tasks", stops: &["1", "2", "3", "4"] },
    Knob { param: Param::BACKUPS.name, label: "Backup tasks", stops: &[] },
    Knob { param: Param::COMBINER.name, label: "Combiner", stops: &[] },
];
