//! The algorithm in plain steps. Sections are those of *Paxos Made Simple*.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When the election timer fires (phase 1a)",
        source: "§2.4, §3",
        on: &[Trigger::Timer(Timer::Election.id())],
        rules: &[
            Rule::noted(
                "Pick a ballot higher than any that you have seen.",
                &[Note::BecameCandidate.id()],
            ),
            Rule::sends(
                "Before you propose anything, send one Prepare for all slots that may still be \
                 open.",
                "Prepare",
            )
            .flaws(&[Flaw::SkipPhase1.id()]),
        ],
    },
    RuleGroup {
        when: "When a Prepare arrives (phase 1b)",
        source: "§2.2, §2.5",
        on: &[Trigger::Message("Prepare")],
        rules: &[
            Rule::noted("Refuse if you have promised a higher ballot.", &[Note::Refused.id()]),
            Rule::noted("Otherwise, store the promise on disk.", &[Note::Promised.id()])
                .flaws(&[Flaw::PromiseForgotten.id()]),
            Rule::sends(
                "Reply with a Promise. In it, list every command that you have accepted.",
                "Promise",
            ),
        ],
    },
    RuleGroup {
        when: "When a Promise arrives",
        source: "§2.2, §3",
        on: &[Trigger::Message("Promise")],
        rules: &[
            Rule::noted(
                "Ignore the Promise if phase 1 of that ballot is over.",
                &[Note::StaleReplyIgnored.id(), Note::LatePromiseIgnored.id()],
            ),
            Rule::noted(
                "Become the leader only after a quorum (by default, a majority) has promised.",
                &[Note::BecameLeader.id()],
            )
            .flaws(&[Flaw::QuorumTooSmall.id()]),
            Rule::noted(
                "For each slot, re-propose the command that was reported with the highest ballot.",
                &[Note::ValueAdopted.id()],
            )
            .flaws(&[Flaw::AcceptedValueIgnored.id()]),
            Rule::noted(
                "Put a no-op into each empty slot that comes before a reported command.",
                &[Note::GapFilled.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a client sends a request (phase 2a)",
        source: "§3",
        on: &[Trigger::Request],
        rules: &[
            Rule::noted(
                "If you are not the leader, redirect the client to the leader.",
                &[Note::RequestRedirected.id()],
            ),
            Rule::noted(
                "If the request is a duplicate, do not propose it again. Reply with the result of \
                 the original request.",
                &[Note::RequestPending.id(), Note::DuplicateRequestSuppressed.id()],
            )
            .flaws(&[Flaw::ApplyTwice.id()]),
            Rule::noted(
                "If too many slots are open, make the request wait.",
                &[Note::RequestQueued.id()],
            ),
            Rule::noted(
                "Put the request in the next free slot, and send an Accept. Never change an \
                 earlier proposal.",
                &[Note::RequestProposed.id()],
            )
            .flaws(&[Flaw::ProposalChanged.id()]),
        ],
    },
    RuleGroup {
        when: "When an Accept arrives (phase 2b)",
        source: "§2.2",
        on: &[Trigger::Message("Accept")],
        rules: &[
            Rule::noted("Refuse if you have promised a higher ballot.", &[Note::Refused.id()]),
            Rule::noted(
                "Otherwise, store the command on disk and reply with Accepted.",
                &[Note::Accepted.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When an Accepted reply arrives",
        source: "§2.3",
        on: &[Trigger::Message("Accepted")],
        rules: &[
            Rule::noted(
                "Ignore the reply if it belongs to another ballot.",
                &[Note::StaleReplyIgnored.id()],
            ),
            Rule::noted(
                "Once a quorum has accepted a command in your ballot, the command is chosen.",
                &[Note::Chosen.id()],
            ),
            Rule::noted(
                "Propose any requests that were waiting for a slot.",
                &[Note::RequestProposed.id()],
            ),
            Rule::sends("Tell the other servers how much of the log is chosen.", "Heartbeat"),
        ],
    },
    RuleGroup {
        when: "When a heartbeat is due",
        source: "§2.3, §2.4",
        on: &[Trigger::Timer(Timer::Heartbeat.id())],
        rules: &[
            Rule::noted(
                "For each open slot, resend the Accept to the servers that have not yet accepted \
                 the command.",
                &[Note::AcceptRepeated.id()],
            ),
            Rule::sends(
                "Tell the other servers that you are the leader, and how much of the log is \
                 chosen.",
                "Heartbeat",
            ),
        ],
    },
    RuleGroup {
        when: "When a message from the leader arrives",
        source: "§2.3",
        on: &[Trigger::Message("Heartbeat"), Trigger::Message("Accept")],
        rules: &[
            Rule::unless("Restart the election timer.", &[Note::Refused.id()]),
            Rule::noted(
                "If the leader reports that a slot is chosen, and you accepted its command in the \
                 leader's ballot, record that command as chosen.",
                &[Note::ChosenLearned.id()],
            ),
            Rule::noted(
                "Ask for any chosen commands that you are missing.",
                &[Note::CatchingUp.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a server catches up",
        source: "§2.3",
        on: &[Trigger::Message("Learn"), Trigger::Message("Chosen")],
        rules: &[
            Rule::sends("If a server asks for chosen commands, send them.", "Chosen"),
            Rule::noted(
                "If you receive chosen commands, record them as chosen. No vote is needed.",
                &[Note::CaughtUp.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When any message has a higher ballot",
        source: "§2.2",
        on: &[Trigger::Any],
        rules: &[Rule::noted(
            "Abandon your own ballot, and become a follower.",
            &[Note::SteppedDown.id()],
        )],
    },
    RuleGroup {
        when: "When commands are chosen",
        source: "§3",
        on: &[Trigger::Any],
        rules: &[Rule::noted(
            "Apply them in slot order, and stop at the first gap.",
            &[Note::Applied.id()],
        )
        .flaws(&[Flaw::GapSkipped.id()])],
    },
    RuleGroup {
        when: "When a server restarts",
        source: "§2.5",
        on: &[Trigger::Restart],
        rules: &[Rule::noted(
            "Read the promise and the accepted commands from disk, and start as a follower.",
            &[Note::Restored.id()],
        )],
    },
];
