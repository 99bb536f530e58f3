//! The static description, the rules and the knobs.

use super::super::rpc::{Msg, Timer, view};
use super::super::users::{ANSWERED, ERROR_SWALLOWED, NO_REQUEST_VANISHES};
use super::Spacing;
use crate::rpc::notes::{
    BACKOFF, BREAKER_CLOSED, BREAKER_OPENED, BUDGET_SPENT, DROPPED, FAILED_FAST, RATE_LIMITED,
    SHED, TRIAL,
};
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_sim::info::*;
use interleave_sim::load::{MAX_QUEUE, MAX_RATE};
use interleave_sim::load_panels::{LATENCY, THROUGHPUT};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub const INFO: &Info = &Info {
    id: "overload",
    title: "Overload and retries",
    summary: "Timeouts and retries turn a short fault into a lasting outage. Six remedies counter this.",
    reference: "Bronson et al., Metastable Failures in Distributed Systems, 2021, §2.1",
    revision: 2,
    servers: Count { default: 2, min: 2, max: 2 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: Param::INFOS,
    flaws: Flaw::INFOS,
    roles: view::ROLES,
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[],
    stage: &[StagePart::Graph, StagePart::Picture(THROUGHPUT), StagePart::Picture(LATENCY)],
    clocks: &[],
    properties: Property::INFOS,
    authority: None,
    notes: Note::INFOS,
};

interleave_sim::params! {
    pub(super) struct Param {
        /// How long a worker needs for a call.
        SERVICE: Duration = "service" { default: 100 * MILLISECOND, bounds: 100..=10 * SECOND },
        /// How many calls the server works on at once.
        WORKERS: Count = "workers" { default: 1, bounds: 1..=100 },
        /// How many calls can wait. The server refuses further ones.
        QUEUE: Count = "queue" { default: 1_000, bounds: 0..=MAX_QUEUE as u64 },
        /// How long the users wait for each attempt.
        TIMEOUT: Duration = "timeout" { default: SECOND, bounds: MILLISECOND..=60 * SECOND },
        /// How often the users repeat a request that has failed.
        RETRIES: Count = "retries" { default: 2, bounds: 0..=20 },
        /// The wait before a retry: none, one that doubles each time, or a random part of that.
        BACKOFF: Choice<Spacing> = "backoff" {
            "none" => Spacing::None,
            "exponential" => Spacing::Exponential,
            "jitter" => Spacing::Jitter,
        },
        /// The first and the longest wait of a backoff.
        WAIT: Range = "wait" {
            default: (500 * MILLISECOND, 4 * SECOND),
            bounds: MILLISECOND..=60 * SECOND,
        },
        /// Retries need more than 5 of 10 tokens. A failure costs 1, and a success earns 0.1.
        BUDGET: Flag = "budget" { default: false },
        /// A circuit breaker stops all attempts when half of the latest ones have failed.
        BREAKER: Flag = "breaker" { default: false },
        /// How many of the latest attempts the breaker judges.
        WINDOW: Count = "window" { default: 10, bounds: 1..=100 },
        /// How long the breaker stays open.
        COOLDOWN: Duration = "cooldown" { default: 2 * SECOND, bounds: MILLISECOND..=60 * SECOND },
        /// How many attempts the breaker lets pass and judges after that.
        TRIALS: Count = "trials" { default: 3, bounds: 1..=10 },
        /// The server drops a call whose answer would come too late.
        DEADLINES: Flag = "deadlines" { default: false },
        /// The server refuses calls beyond a fixed rate.
        RATE_LIMIT: Flag = "rate_limit" { default: false },
        /// That rate, in calls a second.
        LIMIT: Count = "limit" { default: 9, bounds: 1..=MAX_RATE as u64 },
        /// The server refuses a call that would wait for more than half of the timeout.
        SHEDDING: Flag = "shedding" { default: false },
        /// Whether the service time varies from call to call.
        VARYING_COST: Choice<bool> = "cost" { "fixed" => false, "exponential" => true },
    }
}

interleave_sim::flaws! {
    pub(super) enum Flaw {
        ErrorSwallowed = ERROR_SWALLOWED,
        /// Each request gets a new client, and with it a full retry budget.
        BudgetPerRequest = "budget_per_request" {
            source: "gRFC A6: the client keeps one token count for each server name",
            caught_by: [Property::RetriesBounded],
        },
        /// The circuit breaker counts only errors that the server sends.
        BreakerIgnoresTimeouts = "breaker_ignores_timeouts" {
            source: "Nygard, Release It!, the pattern Circuit Breaker: a timeout is a failure",
            caught_by: [Property::FailingServerSpared],
        },
        /// The server checks a deadline when the call arrives, and not when it leaves the queue.
        DeadlineCheckedOnce = "deadline_checked_once" {
            source: "Site Reliability Engineering, chapter 22: check the deadline at each stage",
            caught_by: [Property::NoExpiredWork],
        },
        /// The rate limit saves all tokens that quiet times leave unused.
        TokensPileUp = "tokens_pile_up" {
            source: "RFC 2212: a token bucket has a depth as well as a rate",
            caught_by: [Property::RateBounded],
        },
        /// The server sheds only first attempts, because a retry has already waited.
        RetriesNotShed = "retries_not_shed" {
            source: "Site Reliability Engineering, chapter 22: retries add to an overload",
            caught_by: [Property::QueueBounded],
        },
    }
}

interleave_sim::properties! {
    pub(super) enum Property {
        NoRequestVanishes = NO_REQUEST_VANISHES,
        /// With a retry budget, the users send at most 5 retries, plus 1 for every 10 successes.
        RetriesBounded = "retries_bounded" {
            kind: Always,
            title: "A budget bounds retries",
            source: "gRFC A6, Throttling Retry Attempts",
        },
        /// With a circuit breaker, a server that fails every attempt soon gets only the trials of
        /// each cooldown.
        FailingServerSpared = "failing_server_spared" {
            kind: Always,
            title: "A breaker spares a failing server",
            source: "Nygard, Release It!, the pattern Circuit Breaker",
        },
        /// With deadlines, the server starts no call that has been in its queue for longer than the
        /// timeout.
        NoExpiredWork = "no_expired_work" {
            kind: Always,
            title: "Deadlines prevent expired work",
            source: "Site Reliability Engineering, chapter 22",
        },
        /// With a rate limit, the server accepts in a second at most the limit, plus a burst of
        /// half as much.
        RateBounded = "rate_bounded" {
            kind: Always,
            title: "A rate limit bounds bursts",
            source: "RFC 2212, the token bucket",
        },
        /// With shedding, the queue never holds more work than the server can do in half of the
        /// timeout at full speed.
        QueueBounded = "queue_bounded" {
            kind: Always,
            title: "Shedding keeps the queue short",
            source: "Site Reliability Engineering, chapter 22, Queue Management",
        },
        Answered = ANSWERED,
        /// Without deadlines, the server starts a call whose caller has stopped waiting.
        WorkWasted = "work_wasted" {
            kind: Sometimes,
            title: "Work wasted",
            source: "Bronson et al. 2021, §2.1",
        },
    }
}

interleave_sim::notes! {
    pub(super) enum Note {
        Backoff = BACKOFF,
        BudgetSpent = BUDGET_SPENT,
        BreakerOpened = BREAKER_OPENED,
        FailedFast = FAILED_FAST,
        Trial = TRIAL,
        BreakerClosed = BREAKER_CLOSED,
        Dropped = DROPPED,
        RateLimited = RATE_LIMITED,
        Shed = SHED,
    }
}

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a request or a retry is due",
        source: "Resilience4j, CircuitBreaker",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted("If the breaker is open, fail at once.", &[Note::FailedFast.id()]),
            Rule::noted(
                "After the breaker's cooldown, let only a few trial calls through.",
                &[Note::Trial.id()],
            ),
            Rule::sends(
                "Send the call, and wait until the answer arrives or the timeout expires.",
                "Call",
            ),
        ],
    },
    RuleGroup {
        when: "When a call arrives",
        source: "Site Reliability Engineering, chapter 21",
        on: &[Trigger::Message("Call")],
        rules: &[
            Rule::noted(
                "With a rate limit, refuse the call if no tokens are left.",
                &[Note::RateLimited.id()],
            )
            .flaws(&[Flaw::TokensPileUp.id()]),
            Rule::noted(
                "With load shedding, refuse the call if it would wait for more than half of the \
                 timeout.",
                &[Note::Shed.id()],
            )
            .flaws(&[Flaw::RetriesNotShed.id()]),
            Rule::unless(
                "Queue the call, or refuse it if the queue is full.",
                &[Note::RateLimited.id(), Note::Shed.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a worker has finished a call",
        source: "Site Reliability Engineering, chapter 22",
        on: &[Trigger::Timer(Timer::Work.id())],
        rules: &[
            Rule::sends("Send the answer, and take the oldest waiting call.", "Answer"),
            Rule::noted(
                "With deadlines, drop any calls that cannot finish in time.",
                &[Note::Dropped.id()],
            )
            .flaws(&[Flaw::DeadlineCheckedOnce.id()]),
        ],
    },
    RuleGroup {
        when: "When an attempt fails or times out",
        source: "gRFC A6; Brooker, Exponential Backoff And Jitter",
        on: &[Trigger::Message("Error"), Trigger::Timer(Timer::Timeout.id())],
        rules: &[
            Rule::noted(
                "Open the breaker if half of the recent attempts have failed.",
                &[Note::BreakerOpened.id()],
            )
            .flaws(&[Flaw::BreakerIgnoresTimeouts.id()]),
            Rule::noted(
                "With a retry budget, spend a token. Retry only if more than 5 tokens are left.",
                &[Note::BudgetSpent.id()],
            )
            .flaws(&[Flaw::BudgetPerRequest.id()]),
            Rule::noted(
                "With backoff, double the delay before each retry. With jitter, wait for a random \
                 fraction of that delay.",
                &[Note::Backoff.id()],
            ),
            Rule::always("Retry if a retry is allowed. Otherwise report the failure to the user.")
                .flaws(&[Flaw::ErrorSwallowed.id()]),
        ],
    },
    RuleGroup {
        when: "When an answer arrives",
        source: "gRFC A6; Resilience4j, CircuitBreaker",
        on: &[Trigger::Message("Answer")],
        rules: &[
            Rule::always(
                "If the answer has arrived before the timeout, give it to the user and add 0.1 \
                 tokens to the retry budget.",
            ),
            Rule::noted(
                "Close the breaker if most trial calls have succeeded.",
                &[Note::BreakerClosed.id()],
            ),
        ],
    },
];

pub const KNOBS: &[Knob] = &[
    Knob { param: Param::RETRIES.name, label: "Retries", stops: &["0", "1", "2", "3", "5", "10"] },
    Knob { param: Param::BUDGET.name, label: "Retry budget", stops: &[] },
    Knob { param: Param::SHEDDING.name, label: "Load shedding", stops: &[] },
];
