//! Finds a backlog that grows without bound. No user may notice it before the run ends, and yet the
//! system cannot go on like this.

use super::timing::BROKER_SLACK;
use interleave_design::{Blueprint, Details};
use interleave_model::types::{NodeId, Time};
use interleave_sim::meter::SLICE;
use interleave_sim::session::Session;

/// A shorter backlog can be chance: at a broker, and before the workers of any other node.
const LEAST: (u64, u64) = (BROKER_SLACK as u64, 100);

/// The node with the longest backlog that has grown since a time, and its length now.
pub fn growing(
    run: &dyn Session,
    design: Option<&Blueprint>,
    since: Time,
) -> Option<(NodeId, u32)> {
    let slices = since.div_ceil(SLICE)..run.now() / SLICE;
    let periods: Vec<_> = slices.map(|nth| (nth * SLICE, (nth + 1) * SLICE)).collect();
    let growing = run.names().servers().filter_map(|node| {
        // Most nodes have no backlog, and need no look at their past.
        run.truth()?.usages(node, &[*periods.last()?])?.pop().filter(|now| now.queue > 0)?;
        let usages = run.truth()?.usages(node, &periods)?;
        let lengths: Vec<u64> = usages.iter().map(|usage| usage.queue.into()).collect();
        let part = design.and_then(|it| it.parts.iter().find(|part| part.nodes.contains(&node)));
        let grows = match part.map(|part| part.details) {
            Some(Details::Queue(rules)) => {
                is_growing(&lengths, LEAST.0)
                    || *lengths.last()? * 100 >= u64::from(rules.capacity) * 95
            }
            _ => is_growing(&lengths, LEAST.1),
        };
        grows.then_some((node, usages.last()?.queue))
    });
    growing.max_by_key(|(_, length)| *length)
}

/// Returns true if the last three quarters of some samples rise, and all of the last exceed `least`.
fn is_growing(lengths: &[u64], least: u64) -> bool {
    let mut quarters = lengths.rchunks_exact((lengths.len() / 4).max(1));
    let (Some(last), Some(third), Some(second)) =
        (quarters.next(), quarters.next(), quarters.next())
    else {
        return false;
    };
    let sum = |quarter: &[u64]| quarter.iter().sum::<u64>();
    // Steady growth from nothing makes the last quarter 7/5 of the third.
    let rises = sum(second) <= sum(third) && sum(third) * 6 < sum(last) * 5;
    rises && last.iter().all(|length| *length > least)
}
