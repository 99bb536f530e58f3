//! The algorithm in plain steps.

use super::Timer;
use super::info::{Flaw, LEASES, Note, WARM_UP};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "At an instance",
        source: LEASES,
        on: &[Trigger::Any],
        rules: &[
            Rule::sends(
                "Register at startup. Register again whenever a third of the lease period has \
                 passed.",
                "Register",
            ),
            Rule::sends("Before a planned stop, deregister.", "Deregister"),
        ],
    },
    RuleGroup {
        when: "When a lease begins or ends",
        source: LEASES,
        on: &[
            Trigger::Message("Register"),
            Trigger::Message("Deregister"),
            Trigger::Timer(Timer::Lease.id()),
        ],
        rules: &[
            Rule::noted("Grant a lease to an instance that registers.", &[Note::Registered.id()]),
            Rule::noted("Remove an instance that deregisters.", &[Note::Deregistered.id()]),
            Rule::noted(
                "Remove an instance that has not renewed its lease in time.",
                &[Note::Expired.id()],
            )
            .flaws(&[Flaw::LeaseNeverEnds.id()]),
        ],
    },
    RuleGroup {
        when: "With active checks",
        source: "Kubernetes, readiness probes",
        on: &[
            Trigger::Timer(Timer::Probe.id()),
            Trigger::Timer(Timer::ProbeTimeout.id()),
            Trigger::Message("Register"),
            Trigger::Message("Health"),
        ],
        rules: &[
            Rule::sends(
                "Probe an instance when it registers, and periodically after that.",
                "Probe",
            ),
            Rule::noted(
                "Leave an instance off the list if it fails several probes in a row.",
                &[Note::Unhealthy.id()],
            ),
            Rule::noted(
                "Put a new or unhealthy instance on the list as soon as it passes one probe.",
                &[Note::Healthy.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When the client asks for the list",
        source: WARM_UP,
        on: &[Trigger::Message("Lookup")],
        rules: &[
            Rule::noted(
                "After a restart, wait for one lease period before you answer.",
                &[Note::WarmingUp.id()],
            )
            .flaws(&[Flaw::ListsAtOnce.id()]),
            Rule::sends(
                "At all other times, return the healthy instances that have a lease.",
                "List",
            ),
        ],
    },
    RuleGroup {
        when: "At the client",
        source: "Envoy, outlier detection and the panic threshold",
        on: &[Trigger::Any],
        rules: &[
            Rule::sends(
                "Ask for the list regularly, and keep the old list until a new one arrives.",
                "Lookup",
            ),
            Rule::sends(
                "Call the listed instances in turn. Skip ejected instances, unless most instances \
                 are ejected.",
                "Call",
            )
            .flaws(&[Flaw::NoPanicMode.id()]),
            Rule::noted(
                "With passive checks, eject an instance after several errors in a row.",
                &[Note::Ejected.id()],
            ),
            Rule::noted(
                "With failover, retry a failed request once on the next instance.",
                &[Note::FailedOver.id()],
            ),
            Rule::noted(
                "Otherwise tell the user that the request has failed.",
                &[Note::Failed.id()],
            )
            .flaws(&[Flaw::ErrorSwallowed.id()]),
        ],
    },
];
