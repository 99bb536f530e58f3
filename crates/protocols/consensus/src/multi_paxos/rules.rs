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
                "Pick a ballot that is higher than any that you have seen.",
                &[Note::BecameCandidate.id()],
            ),
            Rule::sends(
                "Before you propose, ask for promises for all slots that may be open.",
                "Prepare",
            )
            .flaws(&[Flaw::SkipPhase1.id()]),
        ],
    },
    RuleGroup {
        when: "When a candidate asks for a promise (phase 1b)",
        source: "§2.2, §2.5",
        on: &[Trigger::Message("Prepare")],
        rules: &[
            Rule::noted("Refuse if you have promised a higher ballot.", &[Note::Refused.id()]),
            Rule::noted("Otherwise, store the promise on disk.", &[Note::Promised.id()])
                .flaws(&[Flaw::PromiseForgotten.id()]),
            Rule::sends("Send the promise, with every command that you have accepted.", "Promise"),
        ],
    },
    RuleGroup {
        when: "When a promise arrives",
        source: "§2.2, §3",
        on: &[Trigger::Message("Promise")],
        rules: &[
            Rule::noted(
                "Ignore it if phase 1 of that ballot is over.",
                &[Note::StaleReplyIgnored.id(), Note::LatePromiseIgnored.id()],
            ),
            Rule::noted(
                "Become the leader only with promises from a quorum, by default a majority.",
                &[Note::BecameLeader.id()],
            )
            .flaws(&[Flaw::QuorumTooSmall.id()]),
            Rule::noted(
                "In each slot, propose the reported command of the highest ballot again.",
                &[Note::ValueAdopted.id()],
            )
            .flaws(&[Flaw::AcceptedValueIgnored.id()]),
            Rule::noted("Fill each empty slot before them with a no-op.", &[Note::GapFilled.id()]),
        ],
    },
    RuleGroup {
        when: "When a client sends a request (phase 2a)",
        source: "§3",
        on: &[Trigger::Request],
        rules: &[
            Rule::noted(
                "If you do not lead, send the client to the leader.",
                &[Note::RequestRedirected.id()],
            ),
            Rule::noted(
                "Do not propose a repeated request. Give it the answer of the first one.",
                &[Note::RequestPending.id(), Note::DuplicateRequestSuppressed.id()],
            )
            .flaws(&[Flaw::ApplyTwice.id()]),
            Rule::noted(
                "If too many slots are open, let the request wait.",
                &[Note::RequestQueued.id()],
            ),
            Rule::noted(
                "Propose it in the next free slot, and never change an earlier proposal.",
                &[Note::RequestProposed.id()],
            )
            .flaws(&[Flaw::ProposalChanged.id()]),
        ],
    },
    RuleGroup {
        when: "When a proposal arrives (phase 2b)",
        source: "§2.2",
        on: &[Trigger::Message("Accept")],
        rules: &[
            Rule::noted("Refuse if you have promised a higher ballot.", &[Note::Refused.id()]),
            Rule::noted(
                "Otherwise, store the command on disk and tell the leader.",
                &[Note::Accepted.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When an acceptance arrives",
        source: "§2.3",
        on: &[Trigger::Message("Accepted")],
        rules: &[
            Rule::noted(
                "Ignore it if it belongs to another ballot.",
                &[Note::StaleReplyIgnored.id()],
            ),
            Rule::noted(
                "Once a quorum has accepted a command in your ballot, it is chosen.",
                &[Note::Chosen.id()],
            ),
            Rule::noted(
                "Propose the requests that have waited for a slot.",
                &[Note::RequestProposed.id()],
            ),
            Rule::sends("Tell the others how far the log is chosen.", "Heartbeat"),
        ],
    },
    RuleGroup {
        when: "When a heartbeat is due",
        source: "§2.3, §2.4",
        on: &[Trigger::Timer(Timer::Heartbeat.id())],
        rules: &[
            Rule::noted(
                "Send an open proposal again to the servers that have not accepted it.",
                &[Note::AcceptRepeated.id()],
            ),
            Rule::sends(
                "Tell the others that you lead, and how far the log is chosen.",
                "Heartbeat",
            ),
        ],
    },
    RuleGroup {
        when: "When the leader is heard",
        source: "§2.3",
        on: &[Trigger::Message("Heartbeat"), Trigger::Message("Accept")],
        rules: &[
            Rule::unless("Restart the election timer.", &[Note::Refused.id()]),
            Rule::noted(
                "Learn which of the commands that you accepted in its ballot are chosen.",
                &[Note::ChosenLearned.id()],
            ),
            Rule::noted("Ask for the chosen commands that you lack.", &[Note::CatchingUp.id()]),
        ],
    },
    RuleGroup {
        when: "When a server catches up",
        source: "§2.3",
        on: &[Trigger::Message("Learn"), Trigger::Message("Chosen")],
        rules: &[
            Rule::sends("If a server asks for chosen commands, send them.", "Chosen"),
            Rule::noted(
                "If you receive such commands, learn them without a vote.",
                &[Note::CaughtUp.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When any message has a higher ballot",
        source: "§2.2",
        on: &[Trigger::Any],
        rules: &[Rule::noted(
            "Give up your own ballot, and become a follower.",
            &[Note::SteppedDown.id()],
        )],
    },
    RuleGroup {
        when: "When commands are chosen",
        source: "§3",
        on: &[Trigger::Any],
        rules: &[Rule::noted(
            "Apply them in the order of their slots, and wait at the first gap.",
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
