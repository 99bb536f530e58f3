//! The verbs and the status line.

use super::{AtomicCommit, COORDINATOR, Variant};
use interleave_blocks::outlook::{first, for_clients, largest_group, no_quorum};
use interleave_blocks::quorum::{bit, majority};
use interleave_sim::command::Verb;
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Prospect, Reach};

const VERBS: &[Verb] = &[Verb::new("Transfer", "transfer"), Verb::new("Audit", "audit")];

pub(super) const DASHBOARD: Dashboard<AtomicCommit> = Dashboard::new(VERBS).outlook(outlook);

fn outlook(
    commit: &AtomicCommit,
    servers: &Servers<'_, AtomicCommit>,
    reach: Reach<'_>,
) -> Outlook {
    let all = first(commit.servers);
    if commit.variant == Variant::Consensus
        && largest_group(reach, all).count_ones() < majority(commit.servers)
    {
        return no_quorum(reach, all, "No transfer can commit");
    }
    if let Some(blocked) = servers.states.iter().find(|it| it.is_blocked() && reach.runs(it.me)) {
        let name = servers.names.name(blocked.me);
        return Prospect::Maybe
            .says(format!("{name} must keep its locks: it has voted yes, and knows no decision"));
    }
    if !reach.runs(COORDINATOR) && commit.variant == Variant::Consensus {
        return Prospect::Maybe
            .says(format!("{}, but a majority can decide without it", reach.absence(COORDINATOR)));
    }
    if !reach.runs(COORDINATOR) {
        return Prospect::No
            .says(format!("No new transaction can start: {}", reach.absence(COORDINATOR)));
    }
    if let Some(silent) = servers.names.servers().find(|it| !reach.connects(COORDINATOR, *it)) {
        return Prospect::Maybe.says(format!(
            "{}, so no new transaction that needs it can commit",
            reach.absence(silent)
        ));
    }
    let outlook =
        Prospect::Yes.says("Transactions can commit: the coordinator reaches every participant");
    for_clients(reach, bit(COORDINATOR), outlook)
}
