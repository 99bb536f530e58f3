//! The algorithm in plain steps.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a protocol period ends",
        source: "Das et al. 2002, the failure detector and the suspicion mechanism",
        on: &[Trigger::Timer(Timer::Period.id())],
        rules: &[
            Rule::noted(
                "If the last probe got no answer at all, suspect the member that you probed. Do \
                 not declare that member dead yet.",
                &[Note::Suspected.id()],
            )
            .flaws(&[Flaw::NoSuspicion.id()]),
            Rule::sends("Probe the next member.", "Ping"),
        ],
    },
    RuleGroup {
        when: "When a probe is not answered in time",
        source: "Das et al. 2002, the failure detector",
        on: &[Trigger::Timer(Timer::Answer.id())],
        rules: &[Rule::sends("Ask a few other members to probe the same target.", "PingReq")
            .flaws(&[Flaw::NoIndirectProbes.id()])],
    },
    RuleGroup {
        when: "When a probe or a request to probe arrives",
        source: "Das et al. 2002, the failure detector",
        on: &[Trigger::Message("Ping"), Trigger::Message("PingReq")],
        rules: &[
            Rule::sends("Answer a probe.", "Ack"),
            Rule::sends("If asked to probe another member, probe it.", "Ping"),
        ],
    },
    RuleGroup {
        when: "When an answer arrives",
        source: "Das et al. 2002, the failure detector",
        on: &[Trigger::Message("Ack")],
        rules: &[
            Rule::sends(
                "If you sent the probe on behalf of another member, forward the answer to that \
                 member.",
                "Ack",
            ),
            Rule::noted(
                "If another member forwards an answer to you, treat it as proof that the target is \
                 running.",
                &[Note::ReachedByOthers.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a message carries news about a member",
        source: "Das et al. 2002, dissemination and suspicion; Lifeguard (2018)",
        on: &[Trigger::Message("Ping"), Trigger::Message("PingReq"), Trigger::Message("Ack")],
        rules: &[
            Rule::noted(
                "Accept the news only if it is newer than what you know, judging by the \
                 incarnation number. Then piggyback the news on your next messages.",
                &[Note::Suspected.id(), Note::DeclaredDead.id(), Note::AliveAgain.id()],
            )
            .flaws(&[Flaw::IncarnationsIgnored.id()]),
            Rule::noted(
                "If another member confirms your suspicion, give the suspect less time to refute \
                 it.",
                &[Note::Confirmed.id()],
            ),
            Rule::noted(
                "If you are the suspect, refute the suspicion with a higher incarnation number.",
                &[Note::Refuted.id()],
            )
            .flaws(&[Flaw::NoRefutation.id()]),
        ],
    },
    RuleGroup {
        when: "When a member has not refuted a suspicion in time",
        source: "Das et al. 2002, the suspicion mechanism",
        on: &[Trigger::Timer(Timer::Suspicion.id())],
        rules: &[Rule::noted(
            "Declare the member dead, and stop probing it.",
            &[Note::DeclaredDead.id()],
        )],
    },
];
