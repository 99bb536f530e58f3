//! How long calls and their answers travel, as a caller has measured it.

use interleave_model::types::Time;

/// The smoothed time and its variation, by the rules that RFC 6298, §2 has for a round trip. Only the
/// variation begins at 0.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub(super) struct Travel(Option<(Time, Time)>);

impl Travel {
    /// Counts a measurement.
    pub fn record(&mut self, time: Time) {
        self.0 = Some(self.0.map_or((time, 0), |(smoothed, variation)| {
            ((7 * smoothed + time) / 8, (3 * variation + smoothed.abs_diff(time)) / 4)
        }));
    }

    /// The expected time, and by how much few travels exceed it. Both are 0 before the first measurement.
    pub fn expected(self) -> (Time, Time) {
        self.0.map_or((0, 0), |(smoothed, variation)| (smoothed, 4 * variation))
    }
}
