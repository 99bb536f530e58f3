//! The verbs and the status line.

use super::Pbft;
use interleave_blocks::outlook::{
    NO_WRITE, WRITE_AND_READ, first, for_clients, largest_group, no_quorum, share, those,
};
use interleave_blocks::quorum::{bit, nodes};
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Prospect, Reach};

pub(super) const DASHBOARD: Dashboard<Pbft> = Dashboard::new(WRITE_AND_READ).outlook(outlook);

fn outlook(pbft: &Pbft, servers: &Servers<'_, Pbft>, reach: Reach<'_>) -> Outlook {
    let (all, proxy, needed) = (first(pbft.replicas), pbft.proxy(), pbft.quorum());
    if !pbft.all_replicas().any(|replica| reach.delivers(proxy, replica)) {
        return Prospect::No.says(format!("{NO_WRITE}: {}", reach.absence(proxy)));
    }
    // Votes go from every replica to every other, so one direction of a link can be enough.
    let heard = |to| pbft.all_replicas().filter(|from| reach.delivers(*from, to)).count() as u32;
    if pbft.all_replicas().all(|replica| heard(replica) < needed) {
        return no_quorum(reach, all, NO_WRITE);
    }

    let honest = those(servers.states, |state| state.replica().is_some_and(|it| it.is_honest()));
    let group = largest_group(reach, honest & reach.peers(proxy));
    let share = share(group, all, "replica");
    if group.count_ones() < needed {
        let text = format!("Writes may stall: {share} honest and in reach, {needed} needed");
        return Prospect::Maybe.says(text);
    }
    let replicas = nodes(group).into_iter().filter_map(|it| servers.states[it.index()].replica());
    let views: Vec<u64> = replicas.filter(|it| it.is_active).map(|it| it.view).collect();
    let works = |view: &u64| {
        let followers = views.iter().filter(|other| *other == view).count() as u32;
        followers >= needed && group & bit(pbft.primary(*view)) != 0
    };
    let outlook = if views.iter().any(works) {
        Prospect::Yes.says(format!("Writes can commit: {share} are honest and connected"))
    } else {
        Prospect::Soon
            .says(format!("Writes may wait for a new primary: {share} can change the view"))
    };
    for_clients(reach, bit(proxy), outlook)
}
