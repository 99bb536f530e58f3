//! How long a server's jobs have taken lately.

use interleave_model::types::Time;

/// The service times of the last two jobs, by the server's own clock.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub(super) struct Pace([Time; 2]);

impl Pace {
    /// Counts a job whose own work has taken so long.
    pub fn record(&mut self, time: Time) {
        self.0 = [self.0[1], time];
    }

    /// The time to expect for the next job: the shorter of the two, so that a single hiccup or pause
    /// does not count, and at least the `usual` one.
    pub fn expected(self, usual: Time) -> Time {
        self.0[0].min(self.0[1]).max(usual)
    }
}
