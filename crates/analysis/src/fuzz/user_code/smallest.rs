//! Finds a short counterexample to the property that a run has violated.

use super::series::{EFFORT_PER_RUN, FEWEST_PEERS, Series};
use crate::fuzz::Violation;
use crate::fuzz::shrink::{Shrinking, shrink_watched};
use interleave_scenario::Scenario;

/// A counterexample with more actions is kept only if further runs give no shorter one.
const SHORT: usize = 10;
/// The most failures that are shrunk for that.
const SHRUNK_MAX: u32 = 5;
/// The effort of those further runs: with faults that are drawn in advance, and with timed ones.
const SEARCH: u64 = 20 * EFFORT_PER_RUN;
const TIMED_SEARCH: u64 = 3 * EFFORT_PER_RUN;

type Found = (Scenario, Violation);

/// `failed` is the number of the run in which it was found.
pub async fn smallest(
    series: &mut Series<'_>,
    failed: u32,
    found: Found,
    shrinking: &Shrinking,
) -> Result<Found, String> {
    shrinking.offer(&found.0, &found.1);
    match series.is_timed() {
        true => shortest_shrunk(series, failed, found, shrinking).await,
        false => best_of_shrunk(series, failed, found, shrinking).await,
    }
}

async fn best_of_shrunk(
    series: &mut Series<'_>,
    failed: u32,
    mut best: Found,
    shrinking: &Shrinking,
) -> Result<Found, String> {
    let (kind, mut shrunk, mut effort) = (best.1.kind, 0, 0);
    for number in 0.. {
        let Some(tried) = series.play_like(failed, number).await? else { break };
        shrinking.count_run();
        effort += tried.effort;
        if effort > SEARCH {
            break;
        }
        let Some(found) = tried.played.violation.filter(|found| found.kind == kind) else {
            continue;
        };
        let small = shrink_watched(&tried.scenario, &found, shrinking).await;
        if small.0.setup.script.len() <= best.0.setup.script.len() {
            best = small;
        }
        shrunk += 1;
        if best.0.setup.script.len() <= SHORT || shrunk == SHRUNK_MAX {
            break;
        }
    }
    Ok(best)
}

/// Without an early line of a timed run, the later ones miss their moments. So it pays more to look for
/// a short run than to shrink a long one.
async fn shortest_shrunk(
    series: &mut Series<'_>,
    failed: u32,
    mut best: Found,
    shrinking: &Shrinking,
) -> Result<Found, String> {
    let size = |(scenario, violation): &Found| {
        let lines = scenario.setup.script.iter().filter(|line| line.moment.at <= violation.at);
        (scenario.setup.params.servers, lines.count())
    };
    let mut effort = 0;
    for number in 0.. {
        let (nodes, actions) = size(&best);
        if effort > TIMED_SEARCH || nodes <= FEWEST_PEERS && actions <= SHORT {
            break;
        }
        let Some(tried) = series.play_like(failed, number).await? else { break };
        shrinking.count_run();
        effort += tried.effort;
        let found = tried.played.violation.filter(|found| found.kind == best.1.kind);
        let other = found.map(|found| (tried.scenario, found));
        if let Some(other) = other.filter(|other| size(other) < size(&best)) {
            shrinking.offer(&other.0, &other.1);
            best = other;
        }
    }
    Ok(shrink_watched(&best.0, &best.1, shrinking).await)
}
