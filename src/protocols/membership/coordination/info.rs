//! The static description of the protocol: parameters, flaws, roles, messages, properties and notes.

use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND, Time};
use crate::view::Tone;

const fn duration(name: &'static str, default: Time, doc: &'static str) -> ParamInfo {
    let default = default * MILLISECOND;
    let kind = ParamKind::Duration { default, min: 4 * MILLISECOND, max: 600 * SECOND };
    ParamInfo { name, doc, kind }
}

const fn property(
    id: &'static str,
    title: &'static str,
    statement: &'static str,
    source: &'static str,
    kind: PropertyKind,
) -> PropertyInfo {
    PropertyInfo { id, title, statement, source, kind }
}

const fn message(id: &'static str, reply: bool, doc: &'static str) -> MessageInfo {
    MessageInfo { id, reply, doc }
}

const RECIPE: &str = "ZooKeeper Recipes and Solutions: Leader Election";
const SESSIONS: &str = "Hunt et al. 2010, section 2.2: sessions and ephemeral nodes";

/// The tables that the rest of the program reads.
pub(super) static INFO: Info = Info {
    id: "coordination",
    title: "Coordination service",
    summary: "As in ZooKeeper, clients create numbered nodes, and the client with the first node leads.",
    reference: "Hunt, Konar, Junqueira, Reed, ZooKeeper, USENIX ATC 2010",
    revision: 2,
    servers: Count { default: 5, min: 2, max: 16 },
    clients: Count { default: 0, min: 0, max: 0 },
    params: &[
        ParamInfo {
            name: "watch",
            doc: "Whether a client watches the node before its own, or the first one.",
            kind: ParamKind::Choice { words: &["predecessor", "first"] },
        },
        duration(
            "session",
            400,
            "How long a client may be silent before the service ends its session.",
        ),
        duration("again", 150, "How long to wait for an answer before repeating a request."),
    ],
    flaws: &[
        FlawInfo {
            id: "exists_ignored",
            doc: "A client does not check whether the node that it wants to watch still exists.",
            source: RECIPE,
            caught_by: &["no_vain_wait"],
        },
        FlawInfo {
            id: "own_node_unknown",
            doc: "If the answer to Create is lost, a client creates a second node.",
            source: "ZooKeeper Recipes and Solutions: recoverable errors and the GUID",
            caught_by: &["no_wait_for_itself"],
        },
        FlawInfo {
            id: "nodes_stay",
            doc: "The service keeps the nodes of a session that has ended.",
            source: SESSIONS,
            caught_by: &["nodes_end"],
        },
        FlawInfo {
            id: "event_trusted",
            doc: "A client leads as soon as the node before its own is deleted, without looking at the queue again.",
            source: RECIPE,
            caught_by: &["one_leader"],
        },
    ],
    roles: &[
        RoleInfo {
            id: "service",
            plural: "services",
            tone: Tone::Neutral,
            doc: "Keeps the nodes and the sessions of all clients.",
        },
        RoleInfo {
            id: "leader",
            plural: "leaders",
            tone: Tone::Leading,
            doc: "Believes that it has the first node.",
        },
        RoleInfo {
            id: "waiter",
            plural: "waiters",
            tone: Tone::Following,
            doc: "Waits until the node that it watches is deleted.",
        },
        RoleInfo {
            id: "asking",
            plural: "all_asking",
            tone: Tone::Trying,
            doc: "Is finding out its place in the queue.",
        },
    ],
    messages: &[
        message("Connect", false, "Open a session for me."),
        message("Connected", true, "The session is open."),
        message("Ping", false, "I am still running."),
        message("Pong", true, "I know that you are running."),
        message("Create", false, "Create an ephemeral sequential node for me."),
        message("Created", true, "It is created, with this number."),
        message("Children", false, "Which nodes are there?"),
        message("Nodes", true, "These nodes are there."),
        message("Exists", false, "Is this node there? Tell me when it is deleted."),
        message("Found", true, "The node exists, or it does not."),
        message("Delete", false, "Delete my node."),
        message("Deleted", true, "It is deleted."),
        message("Event", false, "The node that you watch is deleted."),
        message("Expired", true, "Your session has ended."),
    ],
    timers: &[
        TimerInfo {
            id: "session",
            doc: "A client has been silent for too long, so its session ends.",
        },
        TimerInfo { id: "ping", doc: "A client tells the service that it is running." },
        TimerInfo { id: "again", doc: "A request is repeated." },
        TimerInfo { id: "silence", doc: "A leader has not heard from the service for too long." },
    ],
    commands: &[CommandInfo {
        id: "release",
        args: &[],
        doc: "Stops leading, or releases the lock, and joins the end of the queue.",
    }],
    stage: &[
        StagePart::Picture("queue of nodes"),
        StagePart::Graph,
        StagePart::Counts("clients woken"),
    ],
    clocks: &[],
    properties: &[
        property(
            "one_leader",
            "One leader",
            "Among clients with an open session, at most one leads.",
            RECIPE,
            PropertyKind::Always,
        ),
        property(
            "nodes_end",
            "Nodes end with their sessions",
            "Every node belongs to an open session.",
            SESSIONS,
            PropertyKind::Always,
        ),
        property(
            "no_vain_wait",
            "No client waits in vain",
            "A waiting client with an open session is told when the node that it waits for is deleted.",
            RECIPE,
            PropertyKind::Always,
        ),
        property(
            "no_wait_for_itself",
            "No client waits for itself",
            "No client waits for a node of its own session.",
            "ZooKeeper Recipes and Solutions: recoverable errors and the GUID",
            PropertyKind::Always,
        ),
        property(
            "taken_over",
            "Another client takes over",
            "A different client leads than before.",
            RECIPE,
            PropertyKind::Sometimes,
        ),
        property(
            "two_believe",
            "Two clients believe that they lead",
            "A client whose session has ended believes that it leads, and another one leads.",
            "Hunt et al. 2010, section 2.2",
            PropertyKind::Sometimes,
        ),
    ],
    authority: Some(("leads", "stepped_down")),
    notes: &[
        NoteInfo::new(
            "leads",
            Turn,
            "A client has the first node.",
            "node {0}",
            "Node {0} is the first one, so its client {node} leads.",
        )
        .marked(MarkKind::Leadership),
        NoteInfo::new("stepped_down", Turn, "A leader stops leading.", "", "{node} stops leading.")
            .marked(MarkKind::Leadership),
        NoteInfo::new(
            "session_over",
            Turn,
            "A session ends because its client was silent.",
            "{0}",
            "{0} has been silent for too long. {node} ends its session and deletes its node.",
        )
        .marked(MarkKind::Decision),
        NoteInfo::new(
            "woken",
            Step,
            "Nodes are deleted, and clients that watch them are told.",
            "clients: {0}",
            "{node} deletes a node and notifies the clients that watch it: {0}.",
        ),
        NoteInfo::new(
            "woken_up",
            Detail,
            "A client hears that the node before it is gone.",
            "",
            "The node that {node} watches is gone, so {node} looks for its new place.",
        ),
        NoteInfo::new(
            "expired",
            Step,
            "A client hears that its session has ended.",
            "",
            "{node} hears that its session has ended, and joins the end of the queue.",
        ),
        NoteInfo::new(
            "nothing_to_release",
            Detail,
            "A client that does not lead receives a command to release.",
            "it does not lead",
            "{node} does not lead, so it has nothing to release.",
        ),
    ],
};
