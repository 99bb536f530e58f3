//! The harder trial of progress: one run near the capacity of a cluster with limited links or servers.
//!
//! The trial first measures that capacity in short runs. The run itself then has 50 to 70 % of it, and
//! passes through the stages of a [`Timetable`]. Each stage ends with a check.
//!
//! 1. *Endurance:* a steady load, in some trials for 10,000 requests. At most 5 % of the last
//!    requests may fail, no link may be a second behind, and every replica must keep up.
//! 2. *Recovery under load:* one server, about half of them or all are down for 3 s. After the time
//!    to recover and catch up, the same must hold. Requests may take three times as long as before,
//!    plus 200 ms.
//! 3. *Draining:* the load ends. No request may stay open, and links and replicas must catch up.
//! 4. *Recovery from a restart:* all servers restart, and a quarter of the load returns. The
//!    demands of endurance apply again.
//!
//! A cluster that cannot serve one request a second must have a warning.

mod capacity;
mod judge;
mod plan;
mod timetable;

use super::Stall;
use interleave_catalog::Entry;
use interleave_scenario::Scenario;
use interleave_scenario::collapse::Cure;
use interleave_sim::info::Params;
use plan::Plan;
use timetable::Timetable;

/// A run near the capacity of a cluster, with an outage, a pause of the load, and a restart.
#[doc(hidden)]
pub struct StressTrial {
    plan: Plan,
    times: Timetable,
    /// The whole run.
    scenario: Scenario,
}

impl StressTrial {
    /// Returns the trial of a seed, unless its settings cannot work and a warning says so.
    pub fn new(entry: &'static Entry, seed: u64) -> Option<StressTrial> {
        StressTrial::of(Plan::random(entry, seed)?)
    }

    fn of(plan: Plan) -> Option<StressTrial> {
        let intensity = match capacity::measure(&plan) {
            Some(capacity) => (plan.within_any_region(capacity) * plan.percent / 100).max(1),
            // Without a warning, the trial must show that the cluster cannot even do the least.
            None if !plan.has_warning() => 1,
            None => return None,
        };
        let times = Timetable::of(&plan, intensity);
        Some(StressTrial { scenario: times.scenario(&plan, intensity), plan, times })
    }

    /// Returns the run up to a failed check, with a title that says so.
    pub fn scenario(&self, stall: &Stall) -> Scenario {
        stall.cut(self.scenario.clone())
    }

    /// Returns the same run with a cure for its overload, unless it has that already.
    fn cured(&self, cure: Cure) -> Option<StressTrial> {
        let setup = cure.applied(self.scenario.entry, &self.scenario.setup);
        let is_new = setup != self.scenario.setup;
        let scenario = Scenario { setup, ..self.scenario.clone() };
        is_new.then(|| StressTrial { scenario, plan: self.plan.clone(), times: self.times })
    }

    /// Leaves out what the same check can fail without. Each attempt measures its own capacity.
    pub fn shrink(mut self, mut stall: Stall) -> (StressTrial, Stall) {
        let defaults = Params::defaults(self.plan.base.entry.info).values;
        let mut attempt = |change: &dyn Fn(&mut Plan) -> bool| {
            let mut plan = self.plan.clone();
            if change(&mut plan)
                && let Some(smaller) = StressTrial::of(plan)
                && let Ok(Some(same)) = smaller.stall()
                && same.check == stall.check
            {
                (self, stall) = (smaller, same);
            }
        };
        attempt(&|plan| std::mem::take(&mut plan.has_history));
        attempt(&|plan| !std::mem::take(&mut plan.outage).is_empty());
        attempt(&|plan| !std::mem::take(&mut plan.regions).is_empty());
        attempt(&|plan| plan.bandwidth.is_some() && plan.inbox.take().is_some());
        attempt(&|plan| plan.inbox.is_some() && plan.bandwidth.take().is_some());
        for (place, value) in defaults.into_iter().enumerate() {
            attempt(&|plan| {
                std::mem::replace(&mut plan.base.setup.params.values[place], value) != value
            });
        }
        (self, stall)
    }
}
