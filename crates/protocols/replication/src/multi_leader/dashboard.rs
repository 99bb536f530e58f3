//! The status line.

use super::MultiLeader;
use interleave_blocks::outlook::{first, largest_group, no_quorum, share};
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Prospect, Reach};

pub(super) const DASHBOARD: Dashboard<MultiLeader> = Dashboard::new(&[]).outlook(outlook);

fn outlook(store: &MultiLeader, _: &Servers<'_, MultiLeader>, reach: Reach<'_>) -> Outlook {
    let all = first(store.sites);
    let group = largest_group(reach, all);
    if group == 0 {
        return no_quorum(reach, all, "No edit is possible");
    }
    if group == all {
        return Prospect::Yes.says("Every site accepts edits, and passes them on to the others");
    }
    let share = share(group, all, "site");
    Prospect::Maybe.says(format!("Running sites accept edits, but an edit reaches at most {share}"))
}
