//! The verbs and the status line.

use super::{ConsistentHashing, MANAGER, messages};
use interleave_blocks::outlook::{for_clients, largest_group, no_quorum};
use interleave_blocks::phrases::{counted, listed};
use interleave_blocks::quorum::{bit, nodes};
use interleave_model::types::NodeId;
use interleave_sim::command::Verb;
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Prospect, Reach};

const VERBS: &[Verb] = &[
    Verb::new("Write", "put"),
    Verb::new("Add server", "join"),
    Verb::new("Remove server", "leave").sparing_last(),
];

pub(super) const DASHBOARD: Dashboard<ConsistentHashing> =
    Dashboard::new(VERBS).outlook(outlook).token(messages::token);

fn outlook(
    _: &ConsistentHashing,
    servers: &Servers<'_, ConsistentHashing>,
    reach: Reach<'_>,
) -> Outlook {
    let membership = &servers.states[MANAGER.index()].layout.membership;
    let members = membership.all_servers().into_iter().fold(0, |set, id| set | bit(NodeId(id)));
    if !servers.names.servers().any(|server| reach.runs(server)) {
        return no_quorum(reach, members, "No key can be written");
    }
    let group =
        if reach.runs(MANAGER) { reach.peers(MANAGER) } else { largest_group(reach, members) };
    let silent = nodes(members & !group);
    let why = match silent[..] {
        [] => None,
        [only] => Some(reach.absence(only)),
        _ => Some(format!("The manager cannot reach {}", listed(&silent, "server", servers.names))),
    };
    if let Some(why) = why {
        return Prospect::Maybe.says(format!("{why}, so writes to keys there may have to wait"));
    }
    let count = counted(membership.next.len() as u64, "server");
    let text = if membership.quiet() {
        format!("Every key can be written: the ring has {count}")
    } else {
        format!("Every key can be written while the ring changes: it will have {count}")
    };
    for_clients(reach, members, Prospect::Yes.says(text))
}
