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
            Rule::sends(
                "Once you hold the lock, read the file, sending your token with the request.",
                "Read",
            ),
            Rule::sends(
                "Write the new value, sending your token with the request. If you check your clock \
                 first and find that your lease has expired, do not write.",
                "Write",
            ),
            Rule::noted(
                "Release the lock once the write has been accepted or abandoned.",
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
        when: "When the lock is requested or released, or a lease expires",
        source: LEASES,
        on: &[
            Trigger::Message("Acquire"),
            Trigger::Message("Release"),
            Trigger::Timer(Timer::Lease.id()),
        ],
        rules: &[
            Rule::noted("If the lock is taken, put the worker in the queue.", &[Note::Queued.id()]),
            Rule::noted("Free the lock when its holder releases it.", &[Note::Freed.id()]),
            Rule::noted(
                "Take the lock back when the holder’s lease has expired.",
                &[Note::LeaseOver.id()],
            ),
            Rule::noted(
                "If the lock is free, grant it to the next worker as a lease. Give each new lease \
                 a higher token.",
                &[Note::Granted.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When the storage server receives a read or a write",
        source: KLEPPMANN,
        on: &[Trigger::Message("Read"), Trigger::Message("Write")],
        rules: &[
            Rule::noted(
                "Refuse the request if its token is lower than the highest token seen so far.",
                &[Note::Refused.id()],
            )
            .flaws(&[Flaw::TokensIgnored.id()]),
            Rule::noted(
                "Remember the highest token that you have seen, even if it arrived with a read.",
                &[Note::TokenSeen.id()],
            )
            .flaws(&[Flaw::ReadsUnfenced.id()]),
            Rule::sends("Answer a read with the contents of the file.", "Content"),
            Rule::noted("Perform a write only once for each token.", &[Note::Written.id()]),
        ],
    },
    RuleGroup {
        when: "When the lock service restarts",
        source: "Burrows 2006, Chubby; Gray and Cheriton 1989, Leases",
        on: &[Trigger::Restart],
        rules: &[
            Rule::noted(
                "Continue numbering tokens from the last token on disk.",
                &[Note::TokensResumed.id()],
            )
            .flaws(&[Flaw::TokensRepeat.id()]),
            Rule::noted(
                "If a lease is stored on disk, restart the lease with its full duration.",
                &[Note::LeaseResumed.id()],
            )
            .flaws(&[Flaw::LeaseForgotten.id()]),
        ],
    },
];
