//! Shrinks a trial that fails. Its times stay, because they are what the cluster is entitled to.

use super::{Stall, Trial};
use interleave_sim::info::Params;

impl Trial {
    /// Leaves out the faults, lines and settings without which the same check still fails.
    pub fn shrink(mut self, mut stall: Stall) -> (Trial, Stall) {
        let (faults, lines) = (self.faults.len(), self.calm.setup.script.len());
        let defaults = Params::defaults(self.calm.entry.info).values;
        let mut attempt = |change: &dyn Fn(&mut Trial)| {
            let mut smaller = self.clone();
            change(&mut smaller);
            if !smaller.is_overloaded()
                && let Ok(Some(same)) = smaller.stall()
                && same.check == stall.check
            {
                (self, stall) = (smaller, same);
            }
        };
        for place in (0..faults).rev() {
            attempt(&|trial| drop(trial.faults.remove(place)));
        }
        for place in (0..lines).rev() {
            attempt(&|trial| drop(trial.calm.setup.script.remove(place)));
        }
        for (place, value) in defaults.into_iter().enumerate() {
            attempt(&|trial| trial.calm.setup.params.values[place] = value);
        }
        (self, stall)
    }
}
