//! The static description, the rules and the knobs.

use super::super::rpc::{Msg, Timer, view};
use super::super::users::{ANSWERED, ERROR_SWALLOWED, NO_REQUEST_VANISHES};
use crate::rpc::notes::{
    BREAKER_CLOSED, BREAKER_OPENED, BUDGET_SPENT, BULKHEAD_FULL, DROPPED, FAILED_FAST, FALLBACK,
    HEDGED, LOOP_DETECTED, TRIAL,
};
use interleave_model::types::{MILLISECOND, SECOND, Time};
use interleave_sim::info::*;
use interleave_sim::load::MAX_QUEUE;
use interleave_sim::load_panels::{LATENCY, OUTCOME, THROUGHPUT};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

/// The longest service time or timeout.
pub const LONGEST: Time = 60 * SECOND;
/// The most workers of a service.
pub const WORKERS_MAX: u32 = 10_000;
/// The most retries of a call: gRPC allows five attempts.
pub const RETRIES_MAX: u32 = 4;

pub const INFO: &Info = &Info {
    id: "microservices",
    title: "Microservices",
    summary: "Services call each other, so one slow service can stall all of them. Bulkheads and hedging limit the harm.",
    reference: "Nygard, Release It!, 2007; Dean and Barroso, The Tail at Scale, 2013",
    revision: 3,
    servers: Count { default: 5, min: 2, max: 32 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: view::ROLES,
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[],
    stage: &[
        StagePart::Graph,
        StagePart::Counts(OUTCOME),
        StagePart::Picture(THROUGHPUT),
        StagePart::Picture(LATENCY),
    ],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// How long a service works on a call before it calls others. For one service: `given n3
        /// time=5ms calls n4 and n5 then n6`.
        SERVICE: Duration = "service" { default: 10 * MILLISECOND, bounds: 100..=LONGEST },
        /// How many calls a service handles at once, including those that wait for others.
        WORKERS: Count = "workers" { default: 8, bounds: 1..=WORKERS_MAX as u64 },
        /// How many calls can wait for a worker. A service refuses further ones.
        QUEUE: Count = "queue" { default: 100, bounds: 0..=MAX_QUEUE as u64 },
        /// How long a user waits.
        PATIENCE: Duration = "patience" { default: 2 * SECOND, bounds: MILLISECOND..=LONGEST },
        /// How long a service waits for each attempt.
        TIMEOUT: Duration = "timeout" {
            default: 1_500 * MILLISECOND,
            bounds: MILLISECOND..=LONGEST,
        },
        /// How often a service repeats a call that has failed.
        RETRIES: Count = "retries" { default: 0, bounds: 0..=RETRIES_MAX as u64 },
        /// A service limits its open calls to each other service.
        BULKHEADS: Flag = "bulkheads" { default: false },
        /// That limit.
        PERMITS: Count = "permits" { default: 4, bounds: 1..=WORKERS_MAX as u64 },
        /// A service repeats a late call once, and takes the first answer.
        HEDGING: Flag = "hedging" { default: false },
        /// After this time, a call is late.
        HEDGE: Duration = "hedge" { default: 100 * MILLISECOND, bounds: MILLISECOND..=LONGEST },
        /// A call carries the time that is left, and a service drops it when that is over.
        DEADLINES: Flag = "deadlines" { default: false },
        /// Retries and hedges need more than 5 of 10 tokens. A failure costs 1, and a success earns
        /// 0.1.
        BUDGET: Flag = "budget" { default: false },
        /// When 5 of its last 10 attempts at a service have failed, a caller stops for 2 s, and
        /// then tries 3.
        BREAKER: Flag = "breaker" { default: false },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        ErrorSwallowed = ERROR_SWALLOWED,
        /// A call that times out does not return its permit to the bulkhead.
        PermitLeaked = "permit_leaked" {
            source: "Resilience4j, Bulkhead: every call that acquires a permit must complete",
            caught_by: [Property::BulkheadsHold],
        },
        /// A service counts answers, so both answers of a hedged call count.
        AnswersCounted = "answers_counted" {
            source: "Dean and Barroso 2013, Hedged requests: use only the first answer",
            caught_by: [Property::AnswersComplete],
        },
        /// A service gives its calls its full timeout, however little time its own caller has left.
        DeadlineNotPassedOn = "deadline_not_passed_on" {
            source: "Site Reliability Engineering, chapter 22, Deadline propagation",
            caught_by: [Property::NoExpiredWork],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        NoRequestVanishes = NO_REQUEST_VANISHES,
        /// A service answers only when each of its calls that is not optional has been answered.
        AnswersComplete = "answers_complete" {
            kind: Always,
            title: "Answers are complete",
            source: "Dean and Barroso 2013: a request collects the responses of all its servers",
        },
        /// A bulkhead lets calls to a service pass until as many are open as it has permits, and no
        /// more.
        BulkheadsHold = "bulkheads_hold" {
            kind: Always,
            title: "Bulkheads hold",
            source: "Nygard, Release It!, the pattern Bulkheads",
        },
        /// With deadlines, no service starts work on a request that has been inside of services for
        /// longer than its user waits.
        NoExpiredWork = "no_expired_work" {
            kind: Always,
            title: "Deadlines prevent expired work",
            source: "Site Reliability Engineering, chapter 22",
        },
        Answered = ANSWERED,
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        BulkheadFull = BULKHEAD_FULL,
        Hedged = HEDGED,
        Fallback = FALLBACK,
        LoopDetected = LOOP_DETECTED,
        Dropped = DROPPED,
        BudgetSpent = BUDGET_SPENT,
        BreakerOpened = BREAKER_OPENED,
        FailedFast = FAILED_FAST,
        Trial = TRIAL,
        BreakerClosed = BREAKER_CLOSED,
    }
}

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a call arrives",
        source: "Nygard, Release It!, Blocked Threads",
        on: &[Trigger::Message("Call")],
        rules: &[
            Rule::noted(
                "Refuse the call if it has already passed through this service.",
                &[Note::LoopDetected.id()],
            ),
            Rule::unless(
                "Assign the call to a worker, or queue it. Refuse it if the queue is full.",
                &[Note::LoopDetected.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a job needs another service",
        source: "Nygard, Release It!, Bulkheads and Circuit Breaker",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "With bulkheads, hold a permit until the call ends. Fail at once if no permit is \
                 free.",
                &[Note::BulkheadFull.id()],
            )
            .flaws(&[Flaw::PermitLeaked.id()]),
            Rule::noted(
                "If the breaker is open, fail at once. After the breaker's cooldown, send a few \
                 trial calls.",
                &[Note::FailedFast.id(), Note::Trial.id()],
            ),
            Rule::sends(
                "Call the service, and keep the worker occupied until the call ends. With \
                 deadlines, give the call only the time that is left until the deadline.",
                "Call",
            )
            .flaws(&[Flaw::DeadlineNotPassedOn.id()]),
        ],
    },
    RuleGroup {
        when: "When an answer is late",
        source: "Dean and Barroso 2013, Hedged requests",
        on: &[Trigger::Timer(Timer::Again.id())],
        rules: &[Rule::noted(
            "With hedging, send the call again. Use the first answer, and ignore the second.",
            &[Note::Hedged.id()],
        )
        .flaws(&[Flaw::AnswersCounted.id()])],
    },
    RuleGroup {
        when: "When an attempt fails or times out",
        source: "gRFC A6; Resilience4j, CircuitBreaker",
        on: &[Trigger::Message("Error"), Trigger::Timer(Timer::Timeout.id())],
        rules: &[
            Rule::noted(
                "Open the breaker if half of the recent attempts have failed.",
                &[Note::BreakerOpened.id()],
            ),
            Rule::noted(
                "With a retry budget, spend a token. Retry only if more than 5 tokens are left.",
                &[Note::BudgetSpent.id()],
            ),
            Rule::noted(
                "If no retries are left and the call is optional, continue without its result.",
                &[Note::Fallback.id()],
            ),
            Rule::unless(
                "Retry if a retry is allowed. Otherwise report the failure to the caller.",
                &[Note::Fallback.id()],
            )
            .flaws(&[Flaw::ErrorSwallowed.id()]),
        ],
    },
    RuleGroup {
        when: "When all of a job's calls have finished",
        source: "Site Reliability Engineering, chapter 22",
        on: &[Trigger::Any],
        rules: &[
            Rule::sends(
                "Send the answer, and give the oldest waiting call to the worker.",
                "Answer",
            ),
            Rule::noted(
                "With deadlines, drop any calls that cannot finish in time.",
                &[Note::Dropped.id()],
            ),
        ],
    },
];

pub const KNOBS: &[Knob] = &[
    Knob { param: Param::BULKHEADS.name, label: "Bulkheads", stops: &[] },
    Knob { param: Param::HEDGING.name, label: "Hedging", stops: &[] },
    Knob { param: Param::RETRIES.name, label: "Retries", stops: &["0", "1", "2", "3", "4"] },
];
