//! The static description of the protocol: parameters, flaws, roles, properties and notes.

use std::ops::RangeInclusive;

use super::{Msg, Timer};
use crate::sim::info::Importance::{Detail, Step, Turn};
use crate::sim::info::*;
use crate::types::{MILLISECOND, SECOND, Time};
use crate::view::Tone;

/// The bounds of the times among the parameters.
const TIMES: RangeInclusive<Time> = 4 * MILLISECOND..=600 * SECOND;

pub(super) const RECIPE: &str = "ZooKeeper Recipes and Solutions: Leader Election";
pub(super) const SESSIONS: &str = "Hunt et al. 2010, section 2.2: sessions and ephemeral nodes";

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
        ParamInfo::choice(
            "watch",
            &["predecessor", "first"],
            "Whether a client watches the node before its own, or the first one.",
        ),
        ParamInfo::duration(
            "session",
            400 * MILLISECOND,
            TIMES,
            "How long a client may be silent before the service ends its session.",
        ),
        ParamInfo::duration(
            "again",
            150 * MILLISECOND,
            TIMES,
            "How long to wait for an answer before repeating a request.",
        ),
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
            doc: "A client leads as soon as the node before its own is deleted, without looking at the \
             queue again.",
            source: RECIPE,
            caught_by: &["one_leader"],
        },
    ],
    roles: &[
        RoleInfo::new(
            "service",
            "services",
            Tone::Neutral,
            "Keeps the nodes and the sessions of all clients.",
        ),
        RoleInfo::new("leader", "leaders", Tone::Leading, "Believes that it has the first node."),
        RoleInfo::new(
            "waiter",
            "waiters",
            Tone::Following,
            "Waits until the node that it watches is deleted.",
        ),
        RoleInfo::new(
            "asking",
            "all_asking",
            Tone::Trying,
            "Is finding out its place in the queue.",
        ),
    ],
    messages: Msg::INFOS,
    timers: Timer::INFOS,
    commands: &[CommandInfo {
        id: "release",
        args: &[],
        doc: "Stops leading, or releases the lock, and joins the end of the queue.",
    }],
    stage: &[
        StagePart::Graph,
        StagePart::Picture("queue of nodes"),
        StagePart::Counts("clients woken"),
    ],
    clocks: &[],
    properties: &[
        PropertyInfo::always(
            "one_leader",
            "One leader",
            "Among clients with an open session, at most one leads.",
            RECIPE,
        ),
        PropertyInfo::always(
            "nodes_end",
            "Nodes end with their sessions",
            "Every node belongs to an open session.",
            SESSIONS,
        ),
        PropertyInfo::always(
            "no_vain_wait",
            "No client waits in vain",
            "A waiting client with an open session is told when the node that it waits for is \
             deleted.",
            RECIPE,
        ),
        PropertyInfo::always(
            "no_wait_for_itself",
            "No client waits for itself",
            "No client waits for a node of its own session.",
            "ZooKeeper Recipes and Solutions: recoverable errors and the GUID",
        ),
        PropertyInfo::sometimes(
            "taken_over",
            "Another client takes over",
            "A different client leads than before.",
            RECIPE,
        ),
        PropertyInfo::sometimes(
            "two_believe",
            "Two clients believe that they lead",
            "A client whose session has ended believes that it leads, and another one leads.",
            "Hunt et al. 2010, section 2.2",
        ),
    ],
    authority: Some(("leads", "stepped_down")),
    notes: &[
        NoteInfo::new(
            "leads",
            Turn,
            "A client has the first node.",
            "node {0}",
            "Node {0} is the first one, so {node} leads.",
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
        NoteInfo::new(
            "node_checked",
            Detail,
            "A client hears whether the node that it wants to watch exists.",
            "node {0} exists: {1}",
            "{node} has asked whether node {0} still exists, and the answer is {1}.",
        ),
    ],
};

/// The parameters that readers change beside the stage.
pub(super) const KNOBS: &[Knob] = &[
    Knob { param: "watch", label: "Node that a client watches", stops: &[] },
    Knob {
        param: "session",
        label: "Session timeout",
        stops: &["200ms", "400ms", "800ms", "1600ms"],
    },
];
