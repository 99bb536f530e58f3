//! Makes the failure of a module small enough to read.
//!
//! Each attempt at shrinking runs the module again, which thousands of requests would make slow. So short
//! tests of few nodes look for the same violation first.

use super::driver::{Tested, drop_unused_groups, on_virtual_clock, replay};
use super::plan::Plan;
use crate::fuzz::Violation;
use crate::fuzz::shrink::shrink;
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

/// Returns a small run that violates the same property as a test.
pub fn smaller(plan: &Plan, scenario: &Scenario, violation: &Violation) -> Result<Tested, String> {
    let mut effort = 0;
    let tests = (0..TESTS).map_while(|number| {
        let seed = scenario.setup.seed.wrapping_add(number);
        let tested = (effort < EFFORT)
            .then(|| on_virtual_clock(&short(plan, number), seed, &drop).ok())??;
        effort += tested.run.truth()?.effort();
        Some(tested)
    });
    let failures = tests
        .filter_map(|it| Some((it.scenario, it.violation.filter(|it| it.kind == violation.kind)?)));
    let is_small = plan.nodes <= FEW_NODES && scenario.setup.script.len() as u64 <= FEW_REQUESTS;
    let own = || Some((scenario.clone(), violation.clone()));

    let mut best = scenario.clone();
    let starts =
        own().filter(|_| is_small).into_iter().chain(failures).chain(own().filter(|_| !is_small));
    for (scenario, violation) in starts.take(SHRUNK_MAX) {
        let (small, _) = shrink(&scenario, &violation);
        if small.setup.script.len() <= best.setup.script.len() {
            best = small;
        }
        if best.setup.script.len() <= SHORT {
            break;
        }
    }
    drop_unused_groups(&mut best.setup);
    slower(replay(best)?)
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
