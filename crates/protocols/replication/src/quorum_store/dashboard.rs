//! The verbs and the status line.

use super::QuorumStore;
use interleave_blocks::outlook::{WRITE_AND_READ, first, for_clients, largest_group, share};
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Prospect, Reach};

pub(super) const DASHBOARD: Dashboard<QuorumStore> =
    Dashboard::new(WRITE_AND_READ).outlook(outlook);

fn outlook(store: &QuorumStore, _: &Servers<'_, QuorumStore>, reach: Reach<'_>) -> Outlook {
    let all = first(store.servers);
    let group = largest_group(reach, all);
    let (size, needed) =
        (group.count_ones(), if store.quorum_not_awaited { 1 } else { store.write });
    let why = format!("{} connected, W = {}", share(group, all, "server"), store.write);
    if size < needed {
        return Prospect::No.says(format!("No key can be written: {why}"));
    }
    // In the worst case, all missing servers hold copies of the same key.
    let copies =
        if store.sloppy { size } else { store.copies.saturating_sub(store.servers - size) };
    if copies < needed {
        return Prospect::Maybe.says(format!("Some keys may have too few copies to write: {why}"));
    }
    let mut outlook = Prospect::Yes.says(format!("Every key can be written: {why}"));
    if copies < store.read {
        outlook = outlook.but(&format!("reads need R = {}", store.read));
    }
    for_clients(reach, group, outlook)
}
