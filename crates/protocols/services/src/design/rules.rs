//! What the parts do, in plain steps.

use super::info::{Flaw, Note};
use super::messages::Timer;
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a call arrives",
        source: "Nygard, Release It!, Blocked Threads",
        on: &[Trigger::Message("Call")],
        rules: &[
            Rule::noted(
                "Refuse the call if the queue is full or the rate limit has been reached.",
                &[Note::Full.id(), Note::RateLimited.id()],
            ),
            Rule::unless(
                "Assign the call to a worker, or queue it. A balancer forwards the call at once.",
                &[Note::Full.id(), Note::RateLimited.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a request needs another part",
        source: "Nygard, Release It!, Bulkheads and Circuit Breaker",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Fail at once if the breaker is open, or the bulkhead is full.",
                &[Note::FailedFast.id(), Note::BulkheadFull.id()],
            ),
            Rule::sends(
                "Call a healthy node of that part, in the same region if possible. A balancer \
                 skips nodes whose breakers are open.",
                "Call",
            ),
            Rule::noted(
                "Avoid an unresponsive node until it answers again.",
                &[Note::Unhealthy.id(), Note::Healthy.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When an attempt fails or times out",
        source: "gRFC A6; Resilience4j, CircuitBreaker",
        on: &[Trigger::Message("Error"), Trigger::Timer(Timer::Timeout.id())],
        rules: &[
            Rule::noted(
                "Retry on another node, if any retries are left and the retry budget is not used \
                 up.",
                &[Note::Retry.id()],
            ),
            Rule::noted(
                "A queue redelivers the message until the message is processed or becomes a dead \
                 letter.",
                &[Note::Redelivered.id(), Note::DeadLetter.id()],
            )
            .flaws(&[Flaw::DeliversOnce.id()]),
            Rule::unless(
                "If no further attempt follows, the request fails. If the failed call was \
                 optional, the request continues instead.",
                &[Note::Retry.id(), Note::Redelivered.id(), Note::DeadLetter.id()],
            )
            .flaws(&[Flaw::ErrorSwallowed.id()]),
        ],
    },
    RuleGroup {
        when: "When a cache looks up a key",
        source: "Nishtala et al. 2013, Scaling Memcache at Facebook, §3.2",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted(
                "Answer if the key is cached and its time to live has not expired.",
                &[Note::Hit.id()],
            )
            .flaws(&[Flaw::HitRenewsTtl.id()]),
            Rule::noted(
                "Otherwise fetch the value and store it. With coalescing, other requests for that \
                 key wait for the same fetch.",
                &[Note::Missed.id(), Note::Coalesced.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a primary has performed a write",
        source: "PostgreSQL, Streaming Replication",
        on: &[Trigger::Any, Trigger::Timer(Timer::Ship.id())],
        rules: &[Rule::sends(
            "Send the write to the replicas. If replication is synchronous, answer only after the \
             replicas have applied the write.",
            "Replicate",
        )
        .flaws(&[Flaw::AnswersEarly.id()])],
    },
    RuleGroup {
        when: "When the control node checks its reports",
        source: "Kafka, Replication; Kubernetes, Horizontal Pod Autoscaling",
        on: &[Trigger::Timer(Timer::Report.id())],
        rules: &[
            Rule::noted(
                "Replace a silent primary with the most up-to-date replica. With synchronous \
                 replication, that replica must be in sync.",
                &[Note::Failover.id()],
            )
            .flaws(&[Flaw::PromotesAnyReplica.id()]),
            Rule::noted(
                "To scale a service, divide its current utilization by the target utilization. \
                 Multiply the result by the number of replicas, and round up.",
                &[Note::Scaled.id()],
            ),
        ],
    },
];
