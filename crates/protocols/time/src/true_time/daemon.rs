//! TrueTime itself: a clock that knows how wrong it may be (§3).

use super::info::Note;
use super::state::{Anchor, Msg, State, Timer};
use super::{MASTER, TrueTime};
use crate::physical::{Interval, Reading, size, worst_drift};
use interleave_model::types::Time;
use interleave_sim::protocol::Cx;

impl TrueTime {
    /// `TT.now()` when the shard's clock reads `clock`. `None` until the master has answered.
    pub(super) fn now(&self, state: &State, clock: Reading) -> Option<Interval> {
        let anchor = state.anchor?;
        let elapsed = clock - anchor.clock;
        let drift_ppm = if self.bound_too_small { 0 } else { self.drift_ppm };
        Some(anchor.time.shifted(elapsed).widened(worst_drift(elapsed, drift_ppm)))
    }

    /// Polls the master, and again after `timeout` unless it answers.
    pub(super) fn ask_master(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let origin = cx.signed_clock();
        state.asked_at = Some(origin);
        cx.send(MASTER, Msg::Poll { origin });
        cx.set_timer(Timer::Poll, self.timeout, self.timeout);
    }

    /// The master's clock read `time` at some moment of the round trip.
    pub(super) fn on_tick(
        &self,
        state: &mut State,
        origin: Reading,
        time: Reading,
        cx: &mut Cx<'_, Self>,
    ) {
        let clock = cx.signed_clock();
        let round_trip = clock - origin;
        if state.asked_at != Some(origin) || !(0..=self.timeout as Reading).contains(&round_trip) {
            return cx.report(Note::LateTick, || []);
        }
        state.asked_at = None;
        let rest = self.poll.saturating_sub(round_trip as Time);
        cx.set_timer(Timer::Poll, rest, rest);

        let drift = worst_drift(round_trip, self.drift_ppm);
        let fresh = Interval { earliest: time, latest: time + round_trip + drift };
        let old = self.now(state, cx.signed_clock());
        // A slow answer proves less than the shard knows already, unless it contradicts that.
        let kept = old.filter(|old| old.radius() < fresh.radius() && old.overlaps(fresh));
        if kept.is_none() {
            state.anchor = Some(Anchor { clock, time: fresh });
        }

        let new = kept.unwrap_or(fresh);
        for interval in old.into_iter().chain([new]) {
            state.shown.epsilon.record(cx.true_time(), interval.radius());
        }
        cx.report(Note::Synchronized, || [size(new.radius())]);
    }
}
