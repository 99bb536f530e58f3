//! The algorithm in plain steps. Sections are those of the paper.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "At the proxy, for each client",
        source: "§4.1",
        on: &[Trigger::Request, Trigger::Message("Result"), Trigger::Timer(Timer::Retry.id())],
        rules: &[
            Rule::sends("Send a request to the primary.", "Submit"),
            Rule::noted(
                "Accept an answer only if f + 1 replicas agree on it.",
                &[Note::AnswerAccepted.id()],
            )
            .flaws(&[Flaw::FirstReplyTrusted.id()]),
            Rule::noted(
                "After a timeout, send the request to all replicas.",
                &[Note::RequestBroadcast.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a request arrives",
        source: "§4.1, §4.2",
        on: &[Trigger::Message("Submit")],
        rules: &[
            Rule::noted(
                "As the primary, give the request the next sequence number and send a PrePrepare \
                 to the backups.",
                &[Note::RequestNumbered.id()],
            ),
            Rule::noted(
                "As a backup, forward the request to the primary, and start the view timer.",
                &[Note::RequestForwarded.id()],
            ),
        ],
    },
    RuleGroup {
        when: "Ordering a request",
        source: "§4.2",
        on: &[
            Trigger::Message("PrePrepare"),
            Trigger::Message("Prepare"),
            Trigger::Message("Commit"),
        ],
        rules: &[
            Rule::noted(
                "Accept only one request for each view and sequence number, and send a Prepare to \
                 all replicas.",
                &[Note::PrePrepared.id()],
            ),
            Rule::noted(
                "When 2f + 1 replicas have the same request for the sequence number, send a \
                 Commit.",
                &[Note::Prepared.id()],
            )
            .flaws(&[Flaw::QuorumTooSmall.id()]),
            Rule::noted(
                "After receiving 2f + 1 Commits, execute the request and reply. Execute requests \
                 in the order of their sequence numbers.",
                &[Note::Executed.id()],
            )
            .flaws(&[Flaw::CommitSkipped.id()]),
        ],
    },
    RuleGroup {
        when: "Changing the view",
        source: "§4.4, §4.5.2",
        on: &[
            Trigger::Timer(Timer::View.id()),
            Trigger::Message("ViewChange"),
            Trigger::Message("NewView"),
        ],
        rules: &[
            Rule::noted(
                "When the view timer fires, send a ViewChange for the next view. Include proof of \
                 each request that you have prepared.",
                &[Note::PrimarySuspected.id()],
            ),
            Rule::noted(
                "If f + 1 replicas ask for later views, join the view change.",
                &[Note::ViewChangeJoined.id()],
            ),
            Rule::noted(
                "If 2f + 1 replicas ask for a view in which you are the primary, start that view \
                 by sending a NewView.",
                &[Note::ViewAnnounced.id()],
            ),
            Rule::noted(
                "In the new view, each prepared request keeps its sequence number.",
                &[Note::RequestCarriedOver.id()],
            )
            .flaws(&[Flaw::PreparedForgotten.id()]),
            Rule::noted(
                "As a backup, check the NewView against the ViewChange messages. Reject the \
                 NewView if it does not match them.",
                &[Note::NewViewRejected.id()],
            )
            .flaws(&[Flaw::NewViewUnchecked.id()]),
        ],
    },
    RuleGroup {
        when: "When messages were lost",
        source: "Castro 2001 (dissertation): status messages",
        on: &[
            Trigger::Timer(Timer::Status.id()),
            Trigger::Message("Status"),
            Trigger::Message("Committed"),
        ],
        rules: &[
            Rule::sends("Regularly report your progress to the other replicas.", "Status"),
            Rule::sends(
                "If a replica is behind, send it the requests that you have executed, with their \
                 certificates.",
                "Committed",
            ),
            Rule::noted(
                "Execute the requests for which you receive certificates.",
                &[Note::CaughtUp.id()],
            ),
        ],
    },
];
