//! Finds a backlog that grows without bound. No user may notice it before the run ends, and yet the
//! system cannot go on like this.

use super::timing::BROKER_SLACK;
use interleave_design::{Blueprint, Details};
use interleave_model::types::{NodeId, SECOND, Time};
use interleave_sim::meter::SLICE;
use interleave_sim::session::Session;

/// The goal in words.
pub const GOAL: &str = "no backlog keeps growing";

/// A shorter backlog can be chance: at a broker, and before the workers of any other node.
const LEAST: (u64, u64) = (BROKER_SLACK as u64, 100);
/// Consumers that have not caught up once in this time do not keep up, even if their backlog falls at times.
const CATCHING_UP: Time = 120 * SECOND;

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
                let behind = lengths.iter().rev().take_while(|length| **length > LEAST.0).count();
                is_growing(&lengths, LEAST.0)
                    || behind as u64 * SLICE >= CATCHING_UP
                    || never_drains(&lengths, LEAST.0)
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

/// Returns true if the second half of some samples stays above `least`, and ends above its beginning and
/// its middle. On top of a long backlog, steady growth is too small a share for [`is_growing`].
fn never_drains(lengths: &[u64], least: u64) -> bool {
    let half = &lengths[lengths.len() / 2..];
    let earlier = half.first().max(half.get(half.len() / 2));
    earlier < half.last() && half.iter().all(|length| *length > least)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slow_growth_on_top_of_a_long_backlog_never_drains() {
        let mut lengths = Vec::from_iter(3_000..3_100);
        assert!(!is_growing(&lengths, 10) && never_drains(&lengths, 10));
        lengths.reverse();
        assert!(!never_drains(&lengths, 10));
        assert!(!never_drains(&[0, 0, 0, 50, 0, 80], 10));
        assert!(!never_drains(&[0, 0, 0, 50, 90, 80], 10));
    }
}
