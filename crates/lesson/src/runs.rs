//! Reads and plays the scenario of a step, within the limits on events and effort.

use super::Step;
use interleave_model::types::Time;
use interleave_scenario::limits::MAX_TIME;
use interleave_scenario::{FullScenario, parse_full};
use interleave_sim::session::Session;

/// A replay ends after this many events, so that no lesson and no attempt keeps a reader waiting.
pub const EVENTS_MAX: u64 = 50_000;

/// One event of a node's code can cost as much as thousands of others. This is about 2,000 small
/// handlers, and as long as the page may go without answering a click.
const EFFORT_MAX: u64 = 200_000;

/// Returns true if a run has used up its events or its effort.
pub(super) fn is_spent(session: &dyn Session) -> bool {
    session.step_count() >= EVENTS_MAX
        || session.truth().is_some_and(|it| it.effort() >= EFFORT_MAX)
}

/// Runs to a time, as the page does.
pub(super) fn advance(session: &mut dyn Session, time: Time) -> Result<(), String> {
    let time = time.min(MAX_TIME);
    while !is_spent(session) && session.run_to(time, 1) > 0 {}
    match session.next_at() {
        Some(at) if at <= time && session.step_count() < EVENTS_MAX => {
            Err("the code computes too much for a step of a lesson".to_string())
        }
        Some(at) if at <= time => Err(format!("the run has more than {EVENTS_MAX} events")),
        _ => Ok(()),
    }
}

pub(super) fn scenario_of(step: &Step) -> Result<FullScenario, String> {
    read_scenario(&step.scenario)
}

pub(super) fn read_scenario(text: &str) -> Result<FullScenario, String> {
    parse_full(text).map_err(|faults| match faults.first() {
        Some(fault) => format!("in the scenario, {fault}"),
        None => "the scenario's engine is not loaded".to_string(),
    })
}
