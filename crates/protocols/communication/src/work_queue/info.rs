//! The static description: parameters, flaws, properties, notes, rules and knobs.

use super::{Msg, Timer};
use crate::display::WRONG_NODE;
use interleave_blocks::deliveries::DELIVERIES;
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Tone;
use interleave_sim::info::*;
use interleave_sim::load_panels::{OUTCOME, THROUGHPUT};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub const INFO: Info = Info {
    id: "work_queue",
    title: "Work queue",
    summary: "A queue keeps each job until one of several consumers has done it, and hands it out \
              again after a timeout.",
    reference: "Amazon SQS Developer Guide; Hohpe and Woolf, Enterprise Integration Patterns, 2003",
    revision: 2,
    servers: Count { default: 4, min: 3, max: 10 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: &[
        RoleInfo::new("job_source", "job_sources", Tone::Client, "Sends jobs to the queue."),
        RoleInfo::new("job_store", "job_stores", Tone::Leading, "Stores jobs and hands them out."),
        RoleInfo::new("consumer", "consumers", Tone::Following, "Asks for jobs and does them."),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[
        CommandInfo {
            id: "send",
            args: &[ArgInfo { name: "count", kind: ArgKind::Number { min: 1, max: 16 } }],
            doc: "The producer sends that many jobs.",
        },
        CommandInfo {
            id: "poison",
            args: &[],
            doc: "The producer sends a job on which every consumer fails.",
        },
        CommandInfo {
            id: "redrive",
            args: &[],
            doc: "The queue takes back as many dead letters as it has room for.",
        },
    ],
    stage: &[
        StagePart::Graph,
        StagePart::Picture(THROUGHPUT),
        StagePart::Counts(DELIVERIES),
        StagePart::Counts(OUTCOME),
    ],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// Whether a job is deleted after the work, or as it is handed out.
        ACK_AFTER_WORK: Choice<bool> = "ack" { "after" => true, "before" => false },
        /// How many jobs the queue holds.
        CAPACITY: Count = "capacity" { default: 50, bounds: 1..=1_000 },
        /// How long a job stays hidden after it was handed out.
        VISIBILITY: Duration = "visibility" {
            default: SECOND,
            bounds: 10 * MILLISECOND..=60 * SECOND,
        },
        /// How often a job is handed out before it becomes a dead letter; 0 for no limit.
        MAX_RECEIVES: Count = "max_receives" { default: 3, bounds: 0..=20 },
        /// How long a consumer works on a job.
        WORK: Duration = "work" { default: 200 * MILLISECOND, bounds: MILLISECOND..=10 * SECOND },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        /// The queue confirms jobs that it keeps only in memory.
        JobsInMemory = "jobs_in_memory" {
            source: "Hohpe and Woolf, Guaranteed Delivery",
            caught_by: [Property::NothingLost],
        },
        /// A full queue confirms a job and drops it.
        DroppedWhenFull = "dropped_when_full" {
            source: "RabbitMQ, queue length limit: `reject-publish` tells the publisher",
            caught_by: [Property::NothingLost],
        },
        /// A consumer deletes a job even if its work has failed.
        DeletedOnFailure = "deleted_on_failure" {
            source: "SQS guide, visibility timeout: delete a message after processing it",
            caught_by: [Property::NothingLost],
        },
        /// The queue stores a job again when the producer repeats it.
        ResendUnnoticed = "resend_unnoticed" {
            source: "SQS guide, message deduplication ID",
            caught_by: [Property::DoneAtMostOnce],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        /// If jobs are deleted after the work, every confirmed job is done, queued or a dead
        /// letter.
        NothingLost = "nothing_lost" {
            kind: Always,
            title: "At least once",
            source: "SQS guide, at-least-once delivery",
        },
        /// If jobs are deleted before the work, each job is done at most once.
        DoneAtMostOnce = "done_at_most_once" {
            kind: Always,
            title: "At most once",
            source: "RabbitMQ, automatic acknowledgement",
        },
        /// Some job is done.
        Done = "done" {
            kind: Sometimes,
            title: "Done",
            source: "SQS guide",
        },
        /// Some job is done twice, as delivery at least once allows.
        DoneTwice = "done_twice" {
            kind: Sometimes,
            title: "Done twice",
            source: "SQS guide, at-least-once delivery",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        /// The queue stored a job.
        Stored = "stored" {
            importance: Detail,
            text: "stored {0}",
            plain: "{node} stores job {0} and acknowledges it.",
        },
        /// The queue recognized a repeated job.
        AlreadyStored = "already_stored" {
            importance: Step,
            text: "knows {0}",
            plain: "{node} has already stored job {0}, so it just acknowledges it again.",
        },
        /// The queue refused a job.
        Full = "full" {
            importance: Detail,
            text: "full, refuses {0}",
            plain: "{node} was full when job {0} first arrived, so it refuses the job.",
        },
        /// The producer used up its attempts.
        GaveUp = "gave_up" {
            importance: Step,
            text: "gives up {0}",
            plain: "{node} gets no answer about job {0} and gives up. The job may or may not be \
                    stored.",
        },
        /// A consumer completed a job.
        JobDone = "job_done" {
            importance: Detail,
            text: "done with {0}",
            plain: "{node} completes job {0}.",
        },
        /// A consumer failed on a poison job.
        JobFailed = "job_failed" {
            importance: Step,
            text: "failed on {0}",
            plain: "{node} fails to process job {0}, as every consumer would.",
        },
        /// The queue deleted a job.
        Deleted = "deleted" {
            importance: Detail,
            text: "deleted {0}",
            plain: "{node} deletes job {0} at its consumer's request.",
        },
        /// A deletion came with an old receipt handle.
        StaleHandle = "stale_handle" {
            importance: Step,
            text: "old handle for {0}",
            plain: "{node} keeps job {0}, because the receipt handle is from an earlier delivery.",
        },
        /// A visibility timeout expired.
        VisibleAgain = "visible_again" {
            importance: Step,
            text: "{0} is visible again",
            plain: "Job {0} was not deleted in time, so {node} offers it again.",
        },
        /// The queue forgot a consumer that had stopped asking.
        RequestExpired = "request_expired" {
            importance: Detail,
            text: "forgets {0}",
            plain: "{0} has stopped asking for jobs, so {node} will not send it any.",
        },
        /// A job became a dead letter.
        DeadLetter = "dead_letter" {
            importance: Turn,
            text: "{0} is dead after {1} receives",
            plain: "Job {0} has reached its delivery limit of {1}, so {node} moves it to the \
                    dead-letter queue.",
        },
        /// Dead letters returned to the queue.
        Redriven = "redriven" {
            importance: Step,
            text: "{0} redriven, {1} stay",
            plain: "{node} requeues {0} of its dead letters, and leaves {1} in the dead-letter \
                    queue.",
        },
        WrongNode = WRONG_NODE,
    }
}

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a job reaches the queue",
        source: "SQS, SendMessage; RabbitMQ, queue length limit",
        on: &[Trigger::Message("Send")],
        rules: &[
            Rule::noted(
                "If the job is already stored, just acknowledge it again.",
                &[Note::AlreadyStored.id()],
            )
            .flaws(&[Flaw::ResendUnnoticed.id()]),
            Rule::noted(
                "Refuse the job if the queue is full or if this job has been refused before.",
                &[Note::Full.id()],
            )
            .flaws(&[Flaw::DroppedWhenFull.id()]),
            Rule::noted(
                "Otherwise store the job on disk, and acknowledge it.",
                &[Note::Stored.id()],
            )
            .flaws(&[Flaw::JobsInMemory.id()]),
        ],
    },
    RuleGroup {
        when: "When a job is visible and a consumer is waiting",
        source: "SQS, ReceiveMessage and dead-letter queues",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "If the job has reached its delivery limit, move it to the dead-letter queue.",
                &[Note::DeadLetter.id()],
            ),
            Rule::sends(
                "Otherwise hand the job out with a new receipt handle, and hide it from other \
                 consumers.",
                "Deliver",
            ),
        ],
    },
    RuleGroup {
        when: "When a consumer finishes its work",
        source: "SQS, visibility timeout",
        on: &[Trigger::Timer(Timer::Work.id())],
        rules: &[
            Rule::sends("Delete the job only if the work has succeeded.", "Delete")
                .flaws(&[Flaw::DeletedOnFailure.id()]),
            Rule::sends("Ask for the next job.", "Receive"),
        ],
    },
    RuleGroup {
        when: "When a delete request arrives",
        source: "SQS, DeleteMessage",
        on: &[Trigger::Message("Delete")],
        rules: &[
            Rule::noted(
                "Ignore the request if the job has been handed out again in the meantime.",
                &[Note::StaleHandle.id()],
            ),
            Rule::noted("Otherwise delete the job.", &[Note::Deleted.id()]),
        ],
    },
    RuleGroup {
        when: "When a visibility timeout expires",
        source: "SQS, visibility timeout",
        on: &[Trigger::Timer(Timer::Visibility.id())],
        rules: &[Rule::noted("Make the job visible again.", &[Note::VisibleAgain.id()])],
    },
];

pub const KNOBS: &[Knob] = &[
    Knob { param: Param::ACK_AFTER_WORK.name, label: "Delete, relative to the work", stops: &[] },
    Knob {
        param: Param::VISIBILITY.name,
        label: "Visibility timeout",
        stops: &["100ms", "300ms", "1s", "3s", "30s"],
    },
    Knob { param: Param::CAPACITY.name, label: "Capacity", stops: &["2", "10", "50", "1000"] },
];
