//! The algorithm in plain steps. Sections are those of the paper.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "The proxy, for each client",
        source: "§4.1",
        on: &[Trigger::Request, Trigger::Message("Result"), Trigger::Timer(Timer::Retry.id())],
        rules: &[
            Rule::sends("Send a request to the primary.", "Submit"),
            Rule::noted(
                "Believe an answer only if f + 1 replicas give it.",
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
                "As the primary, give it the next sequence number and tell the backups.",
                &[Note::RequestNumbered.id()],
            ),
            Rule::noted(
                "As a backup, pass it on to the primary, and start the view timer.",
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
                "Accept only one request for a view and number, and tell all replicas.",
                &[Note::PrePrepared.id()],
            ),
            Rule::noted(
                "When 2f + 1 replicas have the same request for the number, send a commit.",
                &[Note::Prepared.id()],
            )
            .flaws(&[Flaw::QuorumTooSmall.id()]),
            Rule::noted(
                "After 2f + 1 commits, execute it in its order and answer.",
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
                "When the view timer fires, ask for the next view, and prove what you have prepared.",
                &[Note::PrimarySuspected.id()],
            ),
            Rule::noted(
                "Join f + 1 replicas that ask for later views.",
                &[Note::ViewChangeJoined.id()],
            ),
            Rule::noted(
                "As its primary, begin a view for which 2f + 1 replicas ask.",
                &[Note::ViewAnnounced.id()],
            ),
            Rule::noted(
                "In the new view, each prepared request keeps its number.",
                &[Note::RequestCarriedOver.id()],
            )
            .flaws(&[Flaw::PreparedForgotten.id()]),
            Rule::noted(
                "As a backup, reject a new view that does not follow from the view changes.",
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
            Rule::sends("Tell the others regularly how far you are.", "Status"),
            Rule::sends(
                "Send a replica that is behind your executed requests, with their certificates.",
                "Committed",
            ),
            Rule::noted("Execute requests whose certificates you get.", &[Note::CaughtUp.id()]),
        ],
    },
];
