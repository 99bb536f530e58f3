//! Makes the failure of a module small enough to read.
//!
//! Each attempt at shrinking runs the module again, which thousands of requests would make slow. So short
//! tests of few nodes look for the same violation first.

use super::driver::{Tested, drop_unused_groups, on_virtual_clock, replay};
use super::plan::Plan;
use crate::check::turns::end_turn;
use crate::fuzz::Violation;
use crate::fuzz::shrink::{Shrinking, shrink_watched};
use crate::interrupt;
use crate::scenario::Scenario;
use crate::sim::session::{LinkConditions, Session};
use crate::types::{MILLISECOND, SECOND, Time};

const FEW_NODES: u32 = 3;
const FEW_REQUESTS: u64 = 40;
/// The length of a short test whose faults have time to matter.
const LEISURE: Time = 4 * SECOND;
/// The most short tests, and their effort together.
const TESTS: u64 = 40;
const EFFORT: u64 = 2_000_000;
/// A counterexample with more actions is kept only if one of so many others is no shorter.
const SHORT: usize = 10;
const SHRUNK_MAX: usize = 3;

/// Returns a small run that violates the same property as a test, or after Ctrl-C the smallest so far.
/// It reports to `progress` how far it has come.
pub fn smaller(
    plan: &Plan,
    scenario: &Scenario,
    violation: &Violation,
    progress: &dyn Fn(String),
) -> Result<Tested, String> {
    let shrinking = Shrinking::default();
    shrinking.offer(scenario, violation);
    let search = search(plan, scenario, violation, &shrinking);
    let found =
        interrupt::finish_or_stop(search, || progress(shrinking.words().unwrap_or_default()));
    let best = found.or_else(|| shrinking.smallest().map(|(scenario, _)| scenario));
    let mut best = best.unwrap_or_else(|| scenario.clone());
    drop_unused_groups(&mut best.setup);
    let tested = replay(best)?;
    if interrupt::has_come() { Ok(tested) } else { slower(tested) }
}

async fn search(
    plan: &Plan,
    scenario: &Scenario,
    violation: &Violation,
    shrinking: &Shrinking,
) -> Scenario {
    let is_small = plan.nodes <= FEW_NODES && scenario.setup.script.len() as u64 <= FEW_REQUESTS;
    let mut tests = ShortTests { plan, first_seed: scenario.setup.seed, count: 0, effort: 0 };
    let (mut own, mut best) = (Some((scenario.clone(), violation.clone())), scenario.clone());
    for _ in 0..SHRUNK_MAX {
        let start = match own.take_if(|_| is_small) {
            Some(own) => Some(own),
            None => tests.next_failure(violation, shrinking).await.or_else(|| own.take()),
        };
        let Some((scenario, violation)) = start else { break };
        let (small, _) = shrink_watched(&scenario, &violation, shrinking).await;
        if small.setup.script.len() <= best.setup.script.len() {
            best = small;
        }
        if best.setup.script.len() <= SHORT {
            break;
        }
    }
    best
}

struct ShortTests<'a> {
    plan: &'a Plan,
    first_seed: u64,
    count: u64,
    effort: u64,
}

impl ShortTests<'_> {
    /// Returns the next one that fails like a violation.
    async fn next_failure(
        &mut self,
        like: &Violation,
        shrinking: &Shrinking,
    ) -> Option<(Scenario, Violation)> {
        while self.count < TESTS && self.effort < EFFORT {
            end_turn().await;
            let seed = self.first_seed.wrapping_add(self.count);
            let tested = on_virtual_clock(&short(self.plan, self.count), seed, &drop).ok()?;
            self.count += 1;
            self.effort += tested.run.truth()?.effort();
            shrinking.count_run();
            if let Some(found) = tested.violation.filter(|found| found.kind == like.kind) {
                shrinking.offer(&tested.scenario, &found);
                return Some((tested.scenario, found));
            }
        }
        None
    }
}

/// A race needs requests as dense as before, and a fault needs time. The tests take turns.
fn short(plan: &Plan, number: u64) -> Plan {
    let dense = plan.gap.map_or(LEISURE, |gap| gap * FEW_REQUESTS).min(plan.time_limit);
    let time_limit =
        if number.is_multiple_of(2) && !plan.faults.is_empty() { LEISURE } else { dense };
    let nodes = plan.nodes.min(FEW_NODES);
    Plan {
        nodes,
        clients: plan.clients.min(nodes * plan.clients.div_ceil(plan.nodes).min(2)),
        time_limit,
        gap: plan.gap.map(|gap| gap.max(time_limit / FEW_REQUESTS)),
        fault_interval: plan.fault_interval.min((time_limit / 3).next_multiple_of(2 * MILLISECOND)),
        ..plan.clone()
    }
}

/// Gives messages a delay that the eye can follow, if the failure stays the same.
fn slower(best: Tested) -> Result<Tested, String> {
    let (mut scenario, usual) = (best.scenario.clone(), LinkConditions::default());
    if scenario.setup.network.round_trip() >= usual.round_trip() {
        return Ok(best);
    }
    scenario.setup.network.delay = usual.delay;
    let slow = replay(scenario)?;
    let [old, new] = [&best, &slow].map(|it| it.violation.as_ref().map(|it| &it.because));
    Ok(if old == new { slow } else { best })
}
