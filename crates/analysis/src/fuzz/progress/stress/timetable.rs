//! When what happens in a stress trial.

use super::plan::Plan;
use interleave_model::types::{SECOND, Time};
use interleave_scenario::Scenario;
use interleave_sim::action::Action;
use interleave_sim::recovery::PROMPT;

/// The requests before the outage, in a trial with a long history.
const HISTORY: u64 = 10_000;
/// The longest time for them.
const HISTORY_MAX: Time = 2_000 * SECOND;
/// The same for a protocol that takes no load, whose commands are lines of the scenario.
const HISTORY_OF_COMMANDS: Time = 300 * SECOND;
/// How long the servers of the outage are down.
const OUTAGE: Time = 3 * SECOND;
/// At 70 % of its capacity, a cluster needs 7/3 of an outage to work off what it has missed.
const CATCHING_UP: Time = 3 * OUTAGE;
/// The time in which users find out that a restart has ended their sessions and transactions.
const SESSIONS: Time = 2 * SECOND;
/// The requests that a check looks at, unless they take longer than [`WINDOW_MAX`].
const SAMPLE: u64 = 200;
const WINDOW_MIN: Time = 3 * SECOND;
const WINDOW_MAX: Time = 60 * SECOND;

/// The ends of the stages. A check looks at the `window` before such an end.
#[derive(Clone, Copy)]
pub struct Timetable {
    pub window: Time,
    /// The load has been steady. Now the outage begins.
    pub steady: Time,
    /// The cluster has had its time to recover from the outage. Now the load ends.
    pub recovered: Time,
    /// It has had its time to drain. Now all servers restart.
    pub drained: Time,
    /// It has had its time to recover from that, and then a light load.
    pub restarted: Time,
    pub until: Time,
}

/// The time in which enough requests arrive for a check.
pub fn window(plan: &Plan, intensity: u64) -> Time {
    // A transaction that fails takes all its further statements along, so their share varies more.
    let has_transactions = plan.base.entry.service.promise.info().transactions;
    let sample = if has_transactions { 4 * SAMPLE } else { SAMPLE };
    match plan.load {
        Some(_) => (sample.div_ceil(intensity) * SECOND).clamp(WINDOW_MIN, WINDOW_MAX),
        None => WINDOW_MIN,
    }
}

impl Timetable {
    pub fn of(plan: &Plan, intensity: u64) -> Timetable {
        let Scenario { entry, setup, .. } = plan.steady(intensity, (0, 0));
        let whole = |time: Time| time.next_multiple_of(SECOND);
        let recovery = whole(setup.stretched(entry.recovery_time_of(&setup), PROMPT));
        let patience = whole(setup.clients.patience(setup.params.servers).max(2 * SECOND));
        let settling = whole((entry.fuzzing.settling_time)(&setup.params));
        let window = window(plan, intensity);
        let history = match plan.load {
            _ if !plan.has_history => CATCHING_UP,
            Some(_) => (HISTORY.div_ceil(intensity) * SECOND).min(HISTORY_MAX),
            None => HISTORY_OF_COMMANDS,
        };

        let steady = plan.start() + history + window;
        let recovered = steady + OUTAGE + recovery + settling + CATCHING_UP + window;
        let drained = recovered + patience + recovery + WINDOW_MIN;
        let restarted = drained + SECOND + recovery + settling + patience + window;
        let until = restarted + recovery + 2 * patience;
        Timetable { window, steady, recovered, drained, restarted, until }
    }

    /// Returns the whole run.
    pub fn scenario(self, plan: &Plan, intensity: u64) -> Scenario {
        let mut generator = plan.generator(intensity);
        plan.requests(&mut generator, intensity, (plan.start(), self.recovered));
        let light = (self.restarted - self.window - SESSIONS, self.restarted);
        plan.requests(&mut generator, intensity.div_ceil(4), light);

        let outages =
            [(plan.outage.clone(), self.steady, OUTAGE), (plan.servers(), self.drained, SECOND)];
        for (servers, at, length) in outages {
            for target in plan.targets(&servers) {
                generator.push(at, Action::Crash(target.clone()));
                generator.push(at + length, Action::Restart(target));
            }
        }
        plan.finish(generator, self.until)
    }
}
