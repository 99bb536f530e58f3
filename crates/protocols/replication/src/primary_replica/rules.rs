//! The algorithm in plain steps. Sections are those of Kleppmann 2017, chapter 5.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a client writes",
        source: "Leaders and Followers",
        on: &[Trigger::Request],
        rules: &[
            Rule::noted(
                "If you are not the primary, redirect the client to the primary.",
                &[Note::RequestRedirected.id()],
            ),
            Rule::noted(
                "Do not append a duplicate write.",
                &[Note::RequestPending.id(), Note::DuplicateRequestSuppressed.id()],
            ),
            Rule::noted("Append a new write to your log.", &[Note::WriteTaken.id()]),
            Rule::sends("Send the write to all replicas.", "Ship"),
        ],
    },
    RuleGroup {
        when: "When enough replicas have a write",
        source: "Synchronous Versus Asynchronous Replication",
        on: &[Trigger::Any],
        rules: &[Rule::noted(
            "Apply the write and answer its client. Depending on the mode, “enough” means none, \
             some or all of the replicas.",
            &[Note::Acknowledged.id()],
        )],
    },
    RuleGroup {
        when: "When a client reads",
        source: "Problems with Replication Lag",
        on: &[Trigger::Request, Trigger::Message("Ship"), Trigger::Message("Confirm")],
        rules: &[
            Rule::noted(
                "If the client's version token shows that the client has seen newer data than you \
                 have, make the client wait.",
                &[Note::ReadWaits.id()],
            ),
            Rule::noted("Answer from your own copy.", &[Note::ReadAnswered.id()]),
        ],
    },
    RuleGroup {
        when: "When a heartbeat is due",
        source: "Handling Node Outages",
        on: &[Trigger::Timer(Timer::Heartbeat.id())],
        rules: &[Rule::sends(
            "Send each replica the writes that it is missing. If the replica is up to date, send \
             an empty heartbeat.",
            "Ship",
        )],
    },
    RuleGroup {
        when: "When writes or a heartbeat arrive",
        source: "Leaders and Followers",
        on: &[Trigger::Message("Ship")],
        rules: &[
            Rule::noted("Refuse a primary from an earlier epoch.", &[Note::OldPrimaryRefused.id()])
                .flaws(&[Flaw::NoFencing.id()]),
            Rule::noted(
                "If you are missing the previous write, store nothing and report where your log \
                 ends.",
                &[Note::EarlierWritesMissing.id()],
            )
            .flaws(&[Flaw::AppliedOutOfOrder.id()]),
            Rule::noted(
                "Drop any of your writes that the primary does not have.",
                &[Note::WritesDiscarded.id()],
            ),
            Rule::noted("Append the new writes.", &[Note::WritesCopied.id()]),
            Rule::sends(
                "Apply the writes that the primary has acknowledged, and confirm which writes you \
                 have.",
                "Confirm",
            ),
        ],
    },
    RuleGroup {
        when: "When a replica is missing earlier writes",
        source: "Handling Node Outages",
        on: &[Trigger::Message("Diverged")],
        rules: &[Rule::noted(
            "Send the replica everything after the last write that you both have.",
            &[Note::WentBack.id()],
        )],
    },
    RuleGroup {
        when: "When the primary is silent, or an operator promotes a replica",
        source: "Handling Node Outages",
        on: &[Trigger::Timer(Timer::Patience.id()), Trigger::Command("promote")],
        rules: &[Rule::noted(
            "Start a new epoch, and ask the other servers to accept you as the primary of that \
             epoch.",
            &[Note::TakesOver.id()],
        )],
    },
    RuleGroup {
        when: "When a replica wants to take over",
        source: "Handling Node Outages",
        on: &[Trigger::Message("TakeOver")],
        rules: &[
            Rule::noted(
                "Agree only if the proposed epoch is new to you. In this way, you agree at most \
                 once per epoch.",
                &[Note::Agreed.id()],
            )
            .flaws(&[Flaw::AgreedTwice.id()]),
            Rule::sends(
                "If your log is more up to date than the candidate's, send your log with your \
                 answer.",
                "Agree",
            ),
        ],
    },
    RuleGroup {
        when: "When a server agrees",
        source: "Handling Node Outages",
        on: &[Trigger::Message("Agree"), Trigger::Timer(Timer::Patience.id())],
        rules: &[
            Rule::noted(
                "If that server has sent a more recent log than yours, adopt that log first.",
                &[Note::MissingWritesFetched.id()],
            )
            .flaws(&[Flaw::LaggingPromoted.id()]),
            Rule::noted(
                "Become the primary once a majority agrees. With only two servers, an operator's \
                 promotion is enough if the other server is silent.",
                &[Note::BecamePrimary.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a primary hears of a later epoch",
        source: "Handling Node Outages",
        on: &[Trigger::Any],
        rules: &[Rule::noted(
            "Become a replica, and redirect any waiting clients.",
            &[Note::SteppedDown.id()],
        )],
    },
];
