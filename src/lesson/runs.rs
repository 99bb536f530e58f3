//! Reads and plays the scenario of a step, within the limit on events.

use super::Step;
use crate::scenario::limits::MAX_TIME;
use crate::scenario::{FullScenario, parse_full};
use crate::sim::session::Session;
use crate::types::Time;

/// A replay ends after this many events, so that no lesson and no attempt keeps a reader waiting.
pub const EVENTS_MAX: u64 = 50_000;

/// Runs to a time, as the page does.
pub(super) fn advance(session: &mut dyn Session, time: Time) -> Result<(), String> {
    let time = time.min(MAX_TIME);
    session.run_to(time, EVENTS_MAX.saturating_sub(session.step_count()));
    match session.next_at() {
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
