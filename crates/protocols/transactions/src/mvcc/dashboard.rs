//! The verbs and the status line.

use super::Mvcc;
use interleave_blocks::outlook::for_clients;
use interleave_blocks::quorum::bit;
use interleave_model::types::NodeId;
use interleave_sim::command::Verb;
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Prospect, Reach};

const VERBS: &[Verb] =
    &[Verb::new("Read", "read"), Verb::new("Write", "write"), Verb::new("Commit", "commit")];

pub(super) const DASHBOARD: Dashboard<Mvcc> = Dashboard::new(VERBS).outlook(outlook);

fn outlook(mvcc: &Mvcc, servers: &Servers<'_, Mvcc>, reach: Reach<'_>) -> Outlook {
    const DATABASE: NodeId = NodeId(0);

    if !reach.runs(DATABASE) {
        return Prospect::No.says(format!("No statement can run: {}", reach.absence(DATABASE)));
    }
    let state = &servers.states[DATABASE.index()];
    let locks = &state.store.locks;
    let name = |id| state.owner(id).map_or(format!("T{id}"), |client| servers.names.name(client));
    if locks.circle().is_some() {
        return Prospect::Maybe
            .says("Deadlock: the transactions wait for each other until one of them fails");
    }
    if let Some(&(waiter, holder)) = locks.edges().first() {
        return Prospect::Maybe.says(format!(
            "{} has to wait until {} commits or aborts",
            name(waiter),
            name(holder)
        ));
    }
    let outlook = match locks.held.first() {
        Some(held) if mvcc.rules.level.locks_reads() => Prospect::Maybe.says(format!(
            "Others may have to wait for {}: {} has locked it",
            held.key,
            name(held.by)
        )),
        Some(held) => Prospect::Yes.says(format!(
            "Everyone can read {}, and only {} can write it",
            held.key,
            name(held.by)
        )),
        None if !locks.predicates.is_empty() => {
            Prospect::Maybe.says("Writes may have to wait: a search has locked its condition")
        }
        None => Prospect::Yes.says("No statement has to wait: no row is locked"),
    };
    for_clients(reach, bit(DATABASE), outlook)
}
