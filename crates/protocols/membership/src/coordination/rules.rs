//! The algorithm in plain steps.

use super::Timer;
use super::info::{Flaw, Note, RECIPE, SESSIONS};
use interleave_sim::rules::{Rule, RuleGroup, Trigger};

pub(super) const RULES: &[RuleGroup] = &[
    RuleGroup {
        when: "When a client joins the queue",
        source: RECIPE,
        on: &[
            Trigger::Restart,
            Trigger::Message("Expired"),
            Trigger::Message("Connected"),
            Trigger::Message("Created"),
            Trigger::Message("Deleted"),
        ],
        rules: &[
            Rule::sends("Open a session if you do not have one.", "Connect"),
            Rule::sends("Create an ephemeral sequential node.", "Create"),
            Rule::sends("Ask for the list of nodes.", "Children"),
        ],
    },
    RuleGroup {
        when: "When the list of nodes arrives",
        source: RECIPE,
        on: &[Trigger::Message("Nodes")],
        rules: &[
            Rule::noted(
                "If your node has the lowest number, become the leader.",
                &[Note::Leads.id()],
            ),
            Rule::sends(
                "Otherwise watch the node just before yours. In the herd variant, watch the first \
                 node instead.",
                "Exists",
            ),
        ],
    },
    RuleGroup {
        when: "When the service answers a watch request",
        source: RECIPE,
        on: &[Trigger::Message("Found")],
        rules: &[Rule::noted(
            "Wait only if the node still exists. Otherwise ask for the list again.",
            &[Note::NodeChecked.id()],
        )
        .flaws(&[Flaw::ExistsIgnored.id()])],
    },
    RuleGroup {
        when: "When the watched node is deleted",
        source: RECIPE,
        on: &[Trigger::Message("Event")],
        rules: &[Rule::sends(
            "Ask for the list again, because other nodes may still be ahead of yours.",
            "Children",
        )
        .flaws(&[Flaw::EventTrusted.id()])],
    },
    RuleGroup {
        when: "When a client gets no answer",
        source: "ZooKeeper Recipes and Solutions: recoverable errors and the GUID",
        on: &[Trigger::Timer(Timer::Again.id())],
        rules: &[Rule::always(
            "Ask again. But before you try to create your node again, check the list: the node may \
             already exist.",
        )
        .flaws(&[Flaw::OwnNodeUnknown.id()])],
    },
    RuleGroup {
        when: "While a client has a session",
        source: SESSIONS,
        on: &[
            Trigger::Timer(Timer::Ping.id()),
            Trigger::Timer(Timer::Silence.id()),
            Trigger::Message("Expired"),
            Trigger::Command("release"),
        ],
        rules: &[
            Rule::sends("Tell the service regularly that you are running.", "Ping"),
            Rule::noted(
                "Stop leading when you release the lock, or when your session may have ended.",
                &[Note::SteppedDown.id()],
            ),
            Rule::sends("To release the lock, delete your node.", "Delete"),
        ],
    },
    RuleGroup {
        when: "When a request reaches the service",
        source: "Hunt et al. 2010, sections 2.1 and 2.2",
        on: &[
            Trigger::Message("Connect"),
            Trigger::Message("Ping"),
            Trigger::Message("Create"),
            Trigger::Message("Children"),
            Trigger::Message("Exists"),
            Trigger::Message("Delete"),
        ],
        rules: &[
            Rule::sends("Open a session for a new client.", "Connected"),
            Rule::sends(
                "If the session has ended, tell the client, and do nothing else.",
                "Expired",
            ),
            Rule::sends("Give a new node the next sequence number.", "Created"),
            Rule::sends("If a client asks for the list of nodes, send it.", "Nodes"),
            Rule::sends(
                "Report whether a node exists, and record which client is watching it.",
                "Found",
            ),
            Rule::noted(
                "Delete a node when asked to, and notify the clients that are watching that node.",
                &[Note::Woken.id()],
            ),
        ],
    },
    RuleGroup {
        when: "When a client has been silent for too long",
        source: SESSIONS,
        on: &[Trigger::Timer(Timer::Session.id())],
        rules: &[
            Rule::noted("End the client's session.", &[Note::SessionOver.id()]),
            Rule::noted(
                "Delete the client's nodes, and notify the clients that are watching those nodes.",
                &[Note::Woken.id()],
            )
            .flaws(&[Flaw::NodesStay.id()]),
        ],
    },
];
