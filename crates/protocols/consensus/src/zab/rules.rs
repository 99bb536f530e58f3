//! The algorithm in plain steps. Sections and steps are those of the paper.

use super::Timer;
use super::info::{Flaw, Note};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a timeout expires",
        source: "Junqueira et al. 2011",
        on: &[Trigger::Timer(Timer::Election.id())],
        rules: &[
            Rule::noted(
                "As a follower, abandon a leader that has gone silent.",
                &[Note::LeaderLost.id()],
            ),
            Rule::noted(
                "As a leader, step down if you have not heard from a majority.",
                &[Note::MajorityLost.id()],
            ),
            Rule::noted("Start an election, and vote for yourself.", &[Note::ElectionStarted.id()]),
        ],
    },
    RuleGroup {
        when: "During an election",
        source: "ZooKeeper's fast leader election",
        on: &[Trigger::Message("Vote"), Trigger::Timer(Timer::Finalize.id())],
        rules: &[
            Rule::noted(
                "Vote for the best server: compare the servers' current epochs first, then their \
                 last zxids, then their ids.",
                &[Note::VoteChanged.id()],
            ),
            Rule::noted("If a majority votes for you, begin discovery.", &[Note::Elected.id()]),
            Rule::noted(
                "If another server has won, send it a FollowerInfo message with the last epoch \
                 that you promised.",
                &[Note::LeaderRecognized.id()],
            ),
        ],
    },
    RuleGroup {
        when: "Discovery",
        source: "Junqueira et al. 2011, discovery",
        on: &[
            Trigger::Message("FollowerInfo"),
            Trigger::Message("NewEpoch"),
            Trigger::Message("AckEpoch"),
            Trigger::Timer(Timer::Finalize.id()),
        ],
        rules: &[
            Rule::noted(
                "When a majority of servers has connected, propose an epoch in a NewEpoch message. \
                 This epoch must be later than any that those servers have promised.",
                &[Note::EpochProposed.id()],
            ),
            Rule::noted(
                "If the proposed epoch is later than the last epoch that you promised, store a new \
                 promise on disk. Then report your history in an AckEpoch message.",
                &[Note::EpochPromised.id()],
            )
            .flaws(&[Flaw::EpochForgotten.id()]),
            Rule::noted(
                "Once a majority has promised, adopt the history with the latest epoch. In a tie, \
                 choose the history with the highest zxid.",
                &[Note::HistorySelected.id()],
            )
            .flaws(&[Flaw::RankByZxid.id()]),
        ],
    },
    RuleGroup {
        when: "Synchronization",
        source: "Junqueira et al. 2011, synchronization",
        on: &[
            Trigger::Message("NewLeader"),
            Trigger::Timer(Timer::Disk.id()),
            Trigger::Message("AckLeader"),
        ],
        rules: &[
            Rule::noted(
                "Drop the transactions that the leader does not have.",
                &[Note::HistoryTruncated.id()],
            )
            .flaws(&[Flaw::NoTruncation.id()]),
            Rule::noted(
                "Store the leader's history and epoch in one atomic step.",
                &[Note::HistoryStored.id()],
            )
            .flaws(&[Flaw::EpochBeforeHistory.id()]),
            Rule::sends("Acknowledge the history only when it is on disk.", "AckLeader")
                .flaws(&[Flaw::AckBeforeDisk.id()]),
            Rule::noted(
                "When a majority has acknowledged the history, commit it and start leading.",
                &[Note::BecameLeader.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a client sends a request",
        source: "Junqueira et al. 2011, broadcast",
        on: &[Trigger::Request],
        rules: &[
            Rule::noted(
                "If you are not the leader, redirect the client to the leader.",
                &[Note::RequestRedirected.id()],
            ),
            Rule::noted(
                "Execute a new request as if all earlier proposals had been applied, and propose \
                 the result.",
                &[Note::RequestProposed.id()],
            ),
        ],
    },
    RuleGroup {
        when: "Broadcast",
        source: "Junqueira et al. 2011, broadcast",
        on: &[Trigger::Message("Propose"), Trigger::Message("Ack"), Trigger::Message("Pong")],
        rules: &[
            Rule::noted(
                "Hold back a proposal until you have all earlier ones.",
                &[Note::ProposalHeld.id()],
            ),
            Rule::noted("Store proposals in order, and acknowledge them.", &[Note::Accepted.id()]),
            Rule::noted(
                "When a majority has stored a proposal, commit it.",
                &[Note::Committed.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When transactions are committed",
        source: "Junqueira et al. 2011, broadcast",
        on: &[Trigger::Any],
        rules: &[Rule::noted("Deliver them in zxid order.", &[Note::Delivered.id()])],
    },
    RuleGroup {
        when: "When a heartbeat is due",
        source: "Junqueira et al. 2011",
        on: &[Trigger::Timer(Timer::Heartbeat.id())],
        rules: &[Rule::sends(
            "As the leader, tell your followers which transactions are committed.",
            "Ping",
        )],
    },
];
