//! Finds a counterexample to the protocol of a scenario: first by exhaustive search, then by random faults.
//!
//! The search finds runs without superfluous steps, but only reaches a small depth. Random faults
//! reach much further, and also check the clients' history.
//!
//! The work is an async task that yields regularly, and [`Tried`] reports its progress.

use std::cell::Cell;

use serde::{Deserialize, Serialize};

use super::gaps::Gaps;
use super::schedules::{Bounds, Schedules};
use super::search::{End, Limits, Search};
use crate::fuzz::shrink::{shrink_actions, shrink_in_turns, without_server};
use crate::fuzz::{
    Violation, as_counterexample, judge, scenario_with, with_faults, without_faults,
};
use crate::narration::captions;
use interleave_check::turns::end_turn;
use interleave_model::types::NodeId;
use interleave_scenario::Scenario;
use interleave_scenario::limits::MAX_TIME;
use interleave_sim::info::Faults;
use interleave_sim::memory;
use interleave_sim::recovery::PROMPT;

/// How many states are expanded before the task yields.
const AT_ONCE: u32 = 8;
/// How many clients a scenario without clients gets for random requests.
const CLIENTS: u32 = 2;

/// What to try.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Plan {
    /// How many different states the search finds before it gives up; 0 for no search.
    pub states: u32,
    /// The bounds of the search.
    pub bounds: Bounds,
    /// The maximum number of servers in the search.
    pub servers: u32,
    /// How many runs with random faults are tried; 0 for none.
    pub runs: u32,
}

/// What was tried so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tried {
    /// How many different states the search has found.
    pub states: u32,
    /// The depth up to which the search has expanded all its states.
    pub depth: u32,
    /// True if there are no other states within the bounds: the search has ended without gaps.
    pub exhausted: bool,
    /// How many runs with random faults were tried.
    pub runs: u32,
    /// True while a run with a violation is being shortened.
    pub shrinking: bool,
}

/// A run that violates a property.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Counterexample {
    /// The text of the scenario, with captions.
    pub text: String,
    /// Says what is violated.
    pub statement: String,
    /// How many actions the text has.
    pub actions: usize,
    /// True if no run with fewer actions violates a property within the bounds.
    pub shortest: bool,
}

/// Returns true if the search respects the protocol's assumptions. A protocol that takes a timeout
/// as proof of a crash fails in runs that its authors exclude. A design has no requests but those
/// of its load, which needs a clock. The states of the user's code cannot be compared.
pub fn can_search(scenario: &Scenario) -> bool {
    let Scenario { entry, setup, .. } = scenario;
    !entry.is_composed() && !entry.runs_code() && entry.tolerates(&setup.params) == Faults::Any
}

/// Looks for a counterexample. Returns `None` if there is none within the plan. The error says why the
/// scenario cannot be tried.
pub async fn find(
    scenario: &Scenario,
    plan: Plan,
    tried: &Cell<Tried>,
) -> Result<Option<Counterexample>, String> {
    find_with_gaps(scenario, plan, tried, &Cell::default()).await
}

/// The same as [`find`], and reports what the search has left out so far.
pub async fn find_with_gaps(
    scenario: &Scenario,
    plan: Plan,
    tried: &Cell<Tried>,
    gaps: &Cell<Gaps>,
) -> Result<Option<Counterexample>, String> {
    let mut found = None;
    if plan.states > 0 {
        found = search(scenario, plan, tried, gaps).await?;
    }
    if found.is_none() {
        found = try_random_faults(scenario, plan.runs, tried).await?;
    }
    let Some((scenario, violation)) = found else { return Ok(None) };
    let told = captions::with_captions(&as_counterexample(&scenario, &violation), &violation)?;
    Ok(Some(Counterexample {
        text: told.to_text(),
        statement: told.says.last().map(|say| say.text.clone()).unwrap_or_default(),
        actions: scenario.setup.script.len(),
        shortest: scenario.setup.manual && gaps.get().is_empty(),
    }))
}

/// Searches every order of events within the bounds, the shortest runs first.
async fn search(
    scenario: &Scenario,
    plan: Plan,
    tried: &Cell<Tried>,
    gaps: &Cell<Gaps>,
) -> Result<Option<(Scenario, Violation)>, String> {
    let mut smaller = scenario.clone();
    let least = scenario.entry.info.servers.min;
    let can_shrink = !scenario.entry.is_composed();
    while can_shrink && smaller.setup.params.servers > plan.servers.max(least) {
        let last = NodeId(smaller.setup.params.servers - 1);
        without_server(&mut smaller, last);
    }
    let model = match Schedules::new(&smaller, plan.bounds) {
        Ok(model) => model,
        // Random faults do not need it.
        Err(_) if plan.runs > 0 => return Ok(None),
        Err(why) => return Err(why),
    };
    let mut search = Search::new(model, Limits { states: plan.states, ..Limits::default() });
    while search.advance(AT_ONCE) && memory::used() < memory::SHORT {
        let (states, depth) = (search.distinct(), search.depth());
        tried.set(Tried { states, depth, ..tried.get() });
        gaps.set(search.model().gaps());
        end_turn().await;
    }
    let (states, depth) = (search.distinct(), search.depth());
    gaps.set(search.model().gaps());
    let exhausted = search.end() == Some(End::Exhausted) && gaps.get().is_empty();
    tried.set(Tried { states, depth, exhausted, ..tried.get() });
    let Some(End::Violated(state, _)) = search.end() else { return Ok(None) };
    let (actions, states) = search.path(state);
    let violation = states.last().and_then(|last| search.model().violation(last));
    Ok(violation.map(|violation| (search.model().counterexample(&actions, &states), violation)))
}

/// Tries random requests and faults on the cluster of the scenario. A design keeps its load.
async fn try_random_faults(
    scenario: &Scenario,
    runs: u32,
    tried: &Cell<Tried>,
) -> Result<Option<(Scenario, Violation)>, String> {
    let design = (runs > 0 && scenario.entry.is_composed()).then(|| without_faults(scenario));
    for seed in 0..runs {
        let random = match &design {
            Some(design) => with_faults(design, seed.into()),
            None => random_run(scenario, seed.into()),
        };
        let found = judge(&random)?;
        tried.set(Tried { runs: seed + 1, shrinking: found.violation.is_some(), ..tried.get() });
        end_turn().await;
        if let Some(violation) = found.violation {
            return Ok(Some(match design {
                Some(_) => shrink_actions(&random, &violation).await,
                None => shrink_in_turns(&random, &violation).await,
            }));
        }
    }
    Ok(None)
}

/// The cluster of a scenario, with the requests and faults of a seed.
fn random_run(scenario: &Scenario, seed: u64) -> Scenario {
    let mut params = scenario.setup.params.clone();
    if params.clients == 0 {
        params.clients = CLIENTS.min(scenario.entry.info.clients.max);
    }
    let mut random = scenario_with(scenario.entry, seed, params);
    random.setup.given = scenario.setup.given.clone();
    // Between regions, a recovery takes longer than the random run has allowed for.
    let recovery = scenario.entry.recovery_time(&random.setup.params);
    let extra = random.setup.stretched(recovery, PROMPT) - recovery;
    random.until = MAX_TIME.min(random.until.saturating_add(extra));
    random.stage = scenario.stage.clone();
    random
}
