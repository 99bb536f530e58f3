//! When the actions of a search happen, so that handlers see their deadlines pass.
//!
//! Until a server reads its clock, time has no effect, and each action takes one step. From then
//! on, a timer fires no earlier than it is due. A deadline without a timer, such as the age at
//! which a key expires, is reached by a *late* message, which waits for the longest duration among
//! the parameters.
//!
//! A late message counts against the bound on timeouts.

use interleave_model::types::Time;
use interleave_scenario::limits::{MANUAL_STEP, MAX_ACTIONS, MAX_TIME};
use interleave_sim::action::{Action, Target};
use interleave_sim::cluster::Cluster;
use interleave_sim::info::{ParamValue, Params};
use interleave_sim::untimed;

/// No action waits beyond this time, so that the rest of the run still fits into a scenario.
const LATEST: Time = MAX_TIME - (MAX_ACTIONS as Time + 1) * MANUAL_STEP;

/// Returns the time of the next action.
pub fn time_of(cluster: &Cluster, action: &Action) -> Time {
    let now = cluster.world.core.now;
    let awaited = match action {
        Action::Fire { target: Target::Node(node), timer } if untimed::depends_on_time(cluster) => {
            untimed::due_at(cluster, *node, timer).unwrap_or(now)
        }
        Action::Delay(_, by) => now + by,
        _ => now,
    };
    awaited.next_multiple_of(MANUAL_STEP).min(LATEST).max(now + MANUAL_STEP)
}

/// Returns the longest duration among the parameters, if they have any.
pub fn longest_duration(params: &Params) -> Option<Time> {
    let durations = params.values.iter().filter_map(|value| match value {
        ParamValue::Duration(time) | ParamValue::Range(time, _) => Some(*time),
        _ => None,
    });
    durations.max()
}

/// Returns true if a server has a timer that lets at least this much time pass.
pub fn has_timer_for(cluster: &Cluster, duration: Time) -> bool {
    let core = &cluster.world.core;
    let mut timers = core.names.servers().flat_map(|server| core.timers(server));
    timers.any(|timer| timer.due_at - timer.set_at >= duration)
}
