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
            Rule::noted("Refuse it if the queue is full, or the rate limit is reached.", &[Note::Full.id(), Note::RateLimited.id()]),
            Rule::unless(
                "Give it a worker or a place in the queue. A balancer passes it on at once.",
                &[Note::Full.id(), Note::RateLimited.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a request needs another part",
        source: "Nygard, Release It!, Bulkheads and Circuit Breaker",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted("Fail at once if the breaker is open, or the bulkhead is full.", &[Note::FailedFast.id(), Note::BulkheadFull.id()]),
            Rule::sends("Call a healthy node of that part, in the same region if there is one. A balancer passes over open breakers.", "Call"),
            Rule::noted("Avoid a node that does not answer, until it does again.", &[Note::Unhealthy.id(), Note::Healthy.id()]),
        ],
    },
    RuleGroup {
        when: "When an attempt fails or times out",
        source: "gRFC A6; Resilience4j, CircuitBreaker",
        on: &[Trigger::Message("Error"), Trigger::Timer(Timer::Timeout.id())],
        rules: &[
            Rule::noted("Retry at another node, if a retry is left and the budget allows it.", &[Note::Retry.id()]),
            Rule::noted(
                "A queue delivers the message again, until it is a dead letter.",
                &[Note::Redelivered.id(), Note::DeadLetter.id()],
            )
            .flaws(&[Flaw::DeliversOnce.id()]),
            Rule::unless(
                "Otherwise the request fails, unless the call is optional.",
                &[Note::Retry.id(), Note::Redelivered.id(), Note::DeadLetter.id()],
            )
            .flaws(&[Flaw::ErrorSwallowed.id()]),
        ],
    },
    RuleGroup {
        when: "When a cache looks for a key",
        source: "Nishtala et al. 2013, Scaling Memcache at Facebook, §3.2",
        on: &[Trigger::Any],
        rules: &[
            Rule::noted("Answer if it is there, and was stored within the time to live.", &[Note::Hit.id()])
                .flaws(&[Flaw::HitRenewsTtl.id()]),
            Rule::noted(
                "Otherwise it is fetched and stored. With coalescing, further misses wait for that.",
                &[Note::Missed.id(), Note::Coalesced.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a primary has written",
        source: "PostgreSQL, Streaming Replication",
        on: &[Trigger::Any, Trigger::Timer(Timer::Ship.id())],
        rules: &[Rule::sends(
            "Send the write to the replicas. If they are synchronous, answer only when they have applied it.",
            "Replicate",
        )
        .flaws(&[Flaw::AnswersEarly.id()])],
    },
    RuleGroup {
        when: "When the control looks at its reports",
        source: "Kafka, Replication; Kubernetes, Horizontal Pod Autoscaling",
        on: &[Trigger::Timer(Timer::Report.id())],
        rules: &[
            Rule::noted(
                "Replace a silent primary by the replica that has come furthest. A synchronous one must be in sync.",
                &[Note::Failover.id()],
            )
            .flaws(&[Flaw::PromotesAnyReplica.id()]),
            Rule::noted(
                "Multiply the replicas of a service by its busy share, divide by the target, and round up.",
                &[Note::Scaled.id()],
            ),
        ],
    },
];
