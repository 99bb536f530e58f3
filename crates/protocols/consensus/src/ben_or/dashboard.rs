//! The status line.

use super::BenOr;
use interleave_blocks::outlook::{first, largest_group, those};
use interleave_blocks::quorum::majority;
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Prospect, Reach};

pub(super) const DASHBOARD: Dashboard<BenOr> = Dashboard::new(&[]).outlook(outlook);

fn outlook(ben_or: &BenOr, servers: &Servers<'_, BenOr>, reach: Reach<'_>) -> Outlook {
    const CANNOT: &str = "No new round can finish";

    let all = first(ben_or.round.processes);
    let decided = those(servers.states, |it| it.process().is_some_and(|it| it.decision.is_some()));
    if decided != 0 {
        let (count, total) = (decided.count_ones(), all.count_ones());
        return Prospect::Yes
            .says(format!("The value is decided: known to {count} of {total} processes"));
    }
    let group = match ben_or.scheduler() {
        Some(scheduler) if !reach.runs(scheduler) => {
            return Prospect::No.says(format!("{CANNOT}: {}", reach.absence(scheduler)));
        }
        Some(scheduler) => reach.peers(scheduler) & all,
        None => largest_group(reach, all),
    };
    let count = format!("{} of {} processes", group.count_ones(), all.count_ones());
    if group.count_ones() < majority(all.count_ones()) {
        return Prospect::No.says(format!("{CANNOT}: only {count} can take part"));
    }
    Prospect::Maybe.says(format!("Any round may bring a decision: {count} take part"))
}
