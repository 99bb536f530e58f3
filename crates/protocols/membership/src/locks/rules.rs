//! The algorithm in plain steps.

use super::Timer;
use super::info::{Flaw, KLEPPMANN, LEASES, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a worker updates the file",
        source: KLEPPMANN,
        on: &[
            Trigger::Timer(Timer::Rest.id()),
            Trigger::Command("update"),
            Trigger::Message("Granted"),
            Trigger::Timer(Timer::Work.id()),
            Trigger::Message("Written"),
            Trigger::Message("Refused"),
        ],
        rules: &[
            Rule::sends("Ask the lock service for the lock.", "Acquire"),
            Rule::sends("With the lock, read the file, and show the token.", "Read"),
            Rule::sends(
                "Write the new value, and show the token. A worker that checks its clock gives up \
                 if its lease has expired.",
                "Write",
            ),
            Rule::noted(
                "Release the lock when the write is accepted or given up.",
                &[Note::Unlocked.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a worker gets no answer",
        source: LEASES,
        on: &[Trigger::Timer(Timer::Again.id())],
        rules: &[Rule::always("Repeat the request.")],
    },
    RuleGroup {
        when: "When the lock is requested, released or expires",
        source: LEASES,
        on: &[
            Trigger::Message("Acquire"),
            Trigger::Message("Release"),
            Trigger::Timer(Timer::Lease.id()),
        ],
        rules: &[
            Rule::noted("If the lock is taken, put the worker in the queue.", &[Note::Queued.id()]),
            Rule::noted("Free the lock when its holder releases it.", &[Note::Freed.id()]),
            Rule::noted("Take the lock back when its lease has expired.", &[Note::LeaseOver.id()]),
            Rule::noted(
                "Grant a free lock to the next worker, as a lease with a higher token.",
                &[Note::Granted.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When the storage gets a read or a write",
        source: KLEPPMANN,
        on: &[Trigger::Message("Read"), Trigger::Message("Write")],
        rules: &[
            Rule::noted(
                "Refuse a token that is lower than the highest one seen.",
                &[Note::Refused.id()],
            )
            .flaws(&[Flaw::TokensIgnored.id()]),
            Rule::noted("Remember a higher token, even that of a read.", &[Note::TokenSeen.id()])
                .flaws(&[Flaw::ReadsUnfenced.id()]),
            Rule::sends("Answer a read with the content of the file.", "Content"),
            Rule::noted("Carry out a write, once for each token.", &[Note::Written.id()]),
        ],
    },
    RuleGroup {
        when: "When the lock service restarts",
        source: "Burrows 2006, Chubby; Gray and Cheriton 1989, Leases",
        on: &[Trigger::Restart],
        rules: &[
            Rule::noted("Count on from the last token on disk.", &[Note::TokensResumed.id()])
                .flaws(&[Flaw::TokensRepeat.id()]),
            Rule::noted("Honour the lease on disk for its full time.", &[Note::LeaseResumed.id()])
                .flaws(&[Flaw::LeaseForgotten.id()]),
        ],
    },
];
