//! What a host does: it polls, selects, corrects its clock, and measures durations.

use std::collections::BTreeMap;

use super::info::Note;
use super::state::{
    Answer, Exchange, Msg, Outcome, Poll, Readings, Round, Sample, Selection, State, Timer,
};
use super::{Correction, Ntp, marzullo};
use crate::physical::{Interval, Reading, lead, size, worst_drift, written};
use interleave_blocks::quorum::majority;
use interleave_model::types::{MILLISECOND, NodeId, SECOND};
use interleave_sim::protocol::Cx;

/// Larger offsets are stepped: the default of ntpd.
const STEP_THRESHOLD: u64 = 128 * MILLISECOND;
/// Larger offsets are not believed: PANICT of RFC 5905.
const PANIC_THRESHOLD: u64 = 1_000 * SECOND;

impl Ntp {
    /// Asks every source for the time. Answers to earlier polls no longer count.
    pub(super) fn poll(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let sent = state.read(cx);
        state.round = Some(Round { sent, samples: BTreeMap::new() });
        state.record_error(cx);
        for source in (0..self.sources).map(NodeId) {
            cx.send(source, Msg::Poll(Poll { origin: sent.monotonic, t1: sent.wall }));
        }
        cx.set_timer(Timer::Poll, self.poll, self.poll);
        cx.set_timer(Timer::Patience, self.poll / 2, self.poll / 2);
    }

    /// The on-wire protocol of RFC 5905, §8.
    pub(super) fn on_answer(
        &self,
        state: &mut State,
        source: NodeId,
        answer: Answer,
        cx: &mut Cx<'_, Self>,
    ) {
        let now = state.read(cx);
        let round = state.round.as_mut().filter(|round| {
            let matches = answer.origin == round.sent.monotonic || self.origin_unchecked;
            matches && !round.samples.contains_key(&source)
        });
        let Some(round) = round else { return cx.report(Note::Bogus, || [source.into()]) };

        // The wall clock may have been slewed or set meanwhile, so t1 is counted back from t4.
        let elapsed = now.monotonic - round.sent.monotonic;
        let stamps @ [t1, t2, t3, t4] = [now.wall - elapsed, answer.t2, answer.t3, now.wall];
        let round_trip = ((t4 - t1) - (t3 - t2)).max(0);
        let offset = if self.delay_ignored { t3 - t4 } else { ((t2 - t1) + (t3 - t4)) / 2 };
        let radius = round_trip / 2 + worst_drift(elapsed, self.tolerance_ppm);
        let time = Interval::around(t4 + offset, radius);
        round.samples.insert(source, Sample { time, arrived: now.monotonic });
        cx.report(Note::Measured, || {
            let lead = lead(-offset).unwrap_or_else(|| "right".to_string());
            [source.into(), lead.into(), size(round_trip)]
        });

        let true_stamps = [round.sent.true_time, answer.true_t2, answer.true_t3, now.true_time];
        state.exchange = Some(Exchange { source, stamps, true_stamps, offset, round_trip });
        if round.samples.len() as u32 == self.sources {
            self.select(state, cx);
        }
    }

    /// Ends a poll: finds the time on which a majority of all sources agree, and corrects the clock.
    pub(super) fn select(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let Some(round) = state.round.take() else { return };
        cx.cancel_timer(Timer::Patience);
        let now = state.read(cx);
        let aged = round.samples.into_iter().map(|(source, Sample { time, arrived })| {
            let age = now.monotonic - arrived;
            (source, time.shifted(age).widened(worst_drift(age, self.tolerance_ppm)))
        });
        let intervals: Vec<(NodeId, Interval)> = aged.collect();
        let outcome = self.conclude(state, &intervals, now, cx);
        state.selection = Some(Selection { intervals, outcome, true_time: now.true_time });
    }

    fn conclude(
        &self,
        state: &mut State,
        answers: &[(NodeId, Interval)],
        now: Readings,
        cx: &mut Cx<'_, Self>,
    ) -> Outcome {
        let intervals: Vec<Interval> = answers.iter().map(|(_, interval)| *interval).collect();
        let majority = majority(self.sources);
        let best = marzullo::best(&intervals).filter(|(_, count)| *count >= majority);
        // All wrong sources may be among those that have answered.
        let right = (intervals.len() as u32).saturating_sub(self.wrong_sources_max());
        let found = best.zip(marzullo::hull(&intervals, right));
        let Some(((mut agreed, _), mut possible)) = found else {
            cx.report(Note::NoMajority, || [majority.into(), self.sources.into()]);
            return Outcome::NoMajority;
        };
        if self.sources_averaged {
            let sum: Reading = intervals.iter().map(|interval| interval.middle()).sum();
            agreed = Interval::around(sum / intervals.len() as Reading, agreed.radius());
            possible = agreed;
        } else {
            for (source, _) in answers.iter().filter(|(_, interval)| !interval.overlaps(agreed)) {
                cx.report(Note::Outvoted, || [(*source).into()]);
            }
        }

        let offset = agreed.middle() - now.wall;
        if offset.unsigned_abs() > PANIC_THRESHOLD {
            cx.report(Note::Panic, || [size(offset)]);
            return Outcome::Refused;
        }
        self.correct(state, offset, now, cx);
        let aim = state.read(cx).wall + state.wall.pending(now.monotonic);
        let bound = (agreed.middle() - possible.earliest).max(possible.latest - agreed.middle());
        Outcome::Corrected { agreed, aim, bound }
    }

    /// Adds `offset` to the wall clock, at once or gradually.
    fn correct(&self, state: &mut State, offset: Reading, now: Readings, cx: &mut Cx<'_, Self>) {
        let steps = match self.correction {
            Correction::Auto => offset.unsigned_abs() > STEP_THRESHOLD,
            Correction::Step => true,
            Correction::Slew => false,
        };
        state.record_error(cx);
        if steps {
            state.wall.step(now.monotonic, offset);
            state.record_error(cx);
            cx.cancel_timer(Timer::Slew);
            cx.report(Note::Stepped, || {
                [size(offset), if offset < 0 { "back" } else { "forward" }.into()]
            });
        } else {
            let length = state.wall.slew(now.monotonic, offset, self.slew_ppm);
            cx.set_timer(Timer::Slew, length, length);
            cx.report(Note::Slewing, || {
                [size(offset), if offset < 0 { "slower" } else { "faster" }.into()]
            });
        }
    }

    /// Lets the clock run at the rate of its quartz again.
    pub(super) fn end_slew(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let now = state.read(cx).monotonic;
        state.wall.step(now, 0);
        state.record_error(cx);
    }

    /// Starts the stopwatch.
    pub(super) fn begin(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        (state.begun, state.measured) = (Some(state.read(cx)), None);
    }

    /// Stops the stopwatch.
    pub(super) fn end(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let Some(begun) = state.begun.take() else { return cx.report(Note::NotBegun, || []) };
        let measured = state.read(cx).since(begun);
        state.measured = Some(measured);
        cx.report(Note::Timed, || [written(self.duration(measured)).into()]);
    }

    /// The duration that a host reports.
    pub(super) fn duration(&self, measured: Readings) -> Reading {
        if self.wall_clock_duration { measured.wall } else { measured.monotonic }
    }
}
