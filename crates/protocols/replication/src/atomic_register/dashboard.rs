//! The verbs and the status line.

use super::AtomicRegister;
use interleave_blocks::outlook::{
    WRITE_AND_READ, first, for_clients, largest_group, no_quorum, share,
};
use interleave_blocks::quorum::majority;
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Prospect, Reach};

pub(super) const DASHBOARD: Dashboard<AtomicRegister> =
    Dashboard::new(WRITE_AND_READ).outlook(outlook);

fn outlook(
    register: &AtomicRegister,
    _: &Servers<'_, AtomicRegister>,
    reach: Reach<'_>,
) -> Outlook {
    let all = first(register.servers);
    let group = largest_group(reach, all);
    if group.count_ones() < majority(register.servers) {
        return no_quorum(reach, all, "No read or write can finish");
    }
    let text =
        format!("Reads and writes can finish: {} form a majority", share(group, all, "server"));
    for_clients(reach, group, Prospect::Yes.says(text))
}
