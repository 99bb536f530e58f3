//! How many replicas a service needs, by the rules of Kubernetes' horizontal pod autoscaler.

use std::collections::VecDeque;

use super::directory::REPORT_PERIOD;
use interleave_design::Scaling;
use interleave_model::types::Time;

/// The autoscaler of one service. Its time is the number of the control's ticks.
#[derive(Clone, Debug, Hash)]
pub struct Autoscaler {
    /// How many replicas are to run.
    pub size: u32,
    /// The sum and the number of the busy shares that were reported since the last decision.
    reported: (u64, u64),
    /// The needs within the cooldown, with their ticks. Each is higher than all later ones.
    needs: VecDeque<(u64, u32)>,
}

/// The number of the control's ticks in a time.
pub fn ticks(time: Time) -> u64 {
    time.div_ceil(REPORT_PERIOD)
}

impl Autoscaler {
    pub fn new(size: u32) -> Autoscaler {
        Autoscaler { size, reported: (0, 0), needs: VecDeque::new() }
    }

    pub fn on_report(&mut self, busy: u32) {
        self.reported = (self.reported.0 + u64::from(busy), self.reported.1 + 1);
    }

    /// Decides on the size if that is due. Returns the mean busy share if the size has changed.
    pub fn on_tick(&mut self, tick: u64, ready: u32, rules: Scaling, most: u32) -> Option<u64> {
        if !tick.is_multiple_of(ticks(rules.every)) {
            return None;
        }
        let (sum, count) = std::mem::take(&mut self.reported);
        let busy = sum.checked_div(count)?;
        let need = rules.need(ready, busy).clamp(rules.least, most);
        self.needs.retain(|(at, old)| *old > need && tick - at < ticks(rules.cooldown));
        self.needs.push_back((tick, need));

        let size = self.needs[0].1;
        (std::mem::replace(&mut self.size, size) != size).then_some(busy)
    }
}
