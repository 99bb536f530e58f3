//! Playback: play, pause, single steps and the speed.

use super::{Player, SPEEDS};
use crate::seek::{BATCH_SIZE, SLICE_MS, Slice, Stage, out_of_memory};
use interleave_draw::scene::FLIGHTS_MAX;
use interleave_model::types::Time;
use interleave_scenario::limits::MAX_TIME;
use interleave_sim::memory;
use interleave_sim::session::Flight;

/// The duration of the animation after a step, in milliseconds.
const TRANSITION_MS: f64 = 240.0;
/// Steps over more events than this are not animated, because the eye could not follow.
const MAX_ANIMATED_EVENTS: i64 = 20;

/// The slices of a seek in a design that one frame computes.
const DESIGN_SLICES: u32 = 5;

/// From this load on, in requests a second, real time matters more than the number of frames.
const HEAVY_RATE: u32 = 1_000;
/// How long a frame may then compute events, in milliseconds, and how many between two readings of
/// the clock.
const HEAVY_SLICE: (f64, u64) = (60.0, 16);

/// The animation of the picture from one position to the next.
pub(super) struct Transition {
    from: f64,
    to: f64,
    part: f64,
    arriving: Vec<Flight>,
}

/// The result of a frame.
pub struct Advance {
    /// Whether anything but the time has changed.
    pub changed: bool,
    /// Whether another frame is needed.
    pub more: bool,
}

impl Player {
    /// The displayed time, in microseconds. It also changes between two events.
    pub fn shown(&self) -> f64 {
        match &self.transition {
            Some(transition) => {
                let part = transition.part * (2.0 - transition.part);
                transition.from + (transition.to - transition.from) * part
            }
            None => self.session().now() as f64 + self.carry,
        }
    }

    /// The messages that the last step delivered, during its animation.
    pub fn arriving(&self) -> &[Flight] {
        self.transition.as_ref().map_or(&[], |transition| &transition.arriving)
    }

    /// Advances playback by `dt_ms` milliseconds of real time.
    pub fn advance(&mut self, dt_ms: f64) -> Advance {
        let slice = Slice::begin(self.clock);
        if self.seeking() {
            // Each edit of a design computes its run again, and nothing moves meanwhile.
            let slices = if self.source.scenario.entry.is_composed() { DESIGN_SLICES } else { 1 };
            let changed = self.advance_seek(&slice)
                || (1..slices).any(|_| self.advance_seek(&Slice::begin(self.clock)));
            return Advance { changed, more: !changed || self.playing };
        }
        if let Some(transition) = &mut self.transition {
            transition.part += dt_ms / TRANSITION_MS;
            if transition.part >= 1.0 {
                self.transition = None;
            }
        }
        let changed = self.playing
            && match self.narrated() {
                true => self.play_narrated(dt_ms, &slice),
                false => self.play_at_speed(dt_ms, &slice),
            };
        let recalled = self.recall(&slice);
        // A caption that waits for the reader needs no frames.
        let more = self.moving() && !self.waits_for_reader() || self.missing().is_some();
        Advance { changed: changed || recalled, more }
    }

    /// Returns true under a load at which no single request can be followed.
    pub fn is_heavy(&self) -> bool {
        self.session().truth().is_some_and(|truth| truth.rate() >= HEAVY_RATE)
    }

    /// Continues playback. Returns true if anything but the time has changed.
    fn play_at_speed(&mut self, dt_ms: f64, slice: &Slice) -> bool {
        let shown = self.captions_shown();
        let ahead = dt_ms * 1_000.0 * self.speed + self.carry;
        let whole = ahead.floor();
        self.carry = ahead - whole;
        let mut until = self.session().now() + whole as u64;
        // No link or text can contain a later time than the maximum.
        let end = self.stop_at.unwrap_or(MAX_TIME);
        let stop = until >= end;
        if stop {
            until = end.max(self.session().now());
        }
        let before = self.event_count();
        // One event of the user's code can take longer than a slice.
        let is_heavy = self.is_heavy() && self.speed <= 1.0 && !self.runs_code();
        let (slice_ms, batch) = if is_heavy { HEAVY_SLICE } else { (SLICE_MS, BATCH_SIZE) };
        let session = self.tree.session_mut();
        let mut there = false;
        while !there && !slice.is_longer_than(slice_ms) {
            there = session.run_to(until, batch) < batch;
            if !memory::has_room(session) {
                self.failure = Some(out_of_memory(session.now()));
                self.pause();
                return true;
            }
        }
        let stepped = self.event_count() != before;
        let quiet = !stepped && self.session_mut().next_at().is_none();
        let idle = quiet && !self.has_caption_ahead();
        let stop = stop && there;
        if stop || idle {
            self.stop_at = self.stop_at.filter(|_| !stop);
            self.end();
        }
        stepped || stop || idle || shown != self.captions_shown()
    }

    /// Stops at the end, or starts again if the run is looped.
    pub(super) fn end(&mut self) {
        self.pause();
        if self.looped {
            self.restart();
            self.hold_caption();
        }
    }

    /// Plays from the start, if the run has any events.
    fn restart(&mut self) {
        self.session_mut().seek(0);
        self.stop_at = if self.looped { self.source.until } else { self.source.stop_time() };
        self.playing = self.session_mut().next_at().is_some();
    }

    /// Starts playback. Returns false if the run has no further events.
    pub fn play(&mut self) -> bool {
        if self.poster {
            self.stop();
            self.restart();
            self.hold_caption();
            return self.playing;
        }
        if self.looped && self.stop_at.is_none_or(|stop| stop <= self.session().now()) {
            self.restart();
            return self.playing;
        }
        self.stop();
        let more = self.session_mut().next_at().is_some_and(|at| at <= MAX_TIME)
            || self.has_caption_ahead();
        self.playing = more;
        if self.stop_at.is_some_and(|stop| stop <= self.session().now()) {
            self.stop_at = None;
        }
        more
    }

    /// Lets playback continue beyond the end of the scenario.
    pub fn clear_stop_time(&mut self) {
        self.stop_at = None;
    }

    /// Pauses playback.
    pub fn pause(&mut self) {
        self.playing = false;
        self.carry = 0.0;
        self.replan();
    }

    /// Goes that many events forward, or back if negative.
    pub fn step(&mut self, count: i64) {
        if count < 0 {
            let count = count.unsigned_abs();
            let (step, pair) = (self.session().step_count(), self.session().beside().is_some());
            let back =
                if pair { Stage::Back(count) } else { Stage::Step(step.saturating_sub(count)) };
            return self.start_seek(vec![back]);
        }
        if count > MAX_ANIMATED_EVENTS {
            return self.start_seek(vec![Stage::Events(count.unsigned_abs(), Time::MAX)]);
        }
        let (from, slice) = (self.shown(), Slice::begin(self.clock));
        self.stop();
        let flying = self.session().oldest_flights(FLIGHTS_MAX);
        for done in 0..count.unsigned_abs() {
            if slice.over() {
                let rest = count.unsigned_abs() - done;
                return self.start_seek(vec![Stage::Events(rest, Time::MAX)]);
            }
            if !self.session_mut().step() {
                break;
            }
        }
        self.begin_transition(from, &flying);
    }

    fn begin_transition(&mut self, from: f64, flying: &[Flight]) {
        let to = self.session().now();
        if !self.smooth || (to as f64) <= from {
            self.transition = None;
            return;
        }
        let in_flight = self.session().oldest_flights(FLIGHTS_MAX);
        let in_flight: Vec<_> = in_flight.iter().map(|flight| flight.name).collect();
        let arrived = |flight: &&Flight| {
            flight.due_at.is_some_and(|due| due <= to) && !in_flight.contains(&flight.name)
        };
        let arriving = flying.iter().filter(arrived).cloned().collect();
        self.transition = Some(Transition { from, to: to as f64, part: 0.0, arriving });
    }

    /// The speed of playback.
    pub fn speed(&self) -> f64 {
        self.speed
    }

    /// The name of the speed.
    pub fn speed_name(&self) -> &'static str {
        let near = SPEEDS.iter().rev().find(|(_, speed)| *speed <= self.speed + 1e-9);
        near.map_or(SPEEDS[0].0, |(name, _)| name)
    }

    /// Sets the speed of playback.
    pub fn set_speed(&mut self, speed: f64) {
        self.speed = speed.clamp(SPEEDS[0].1, SPEEDS[SPEEDS.len() - 1].1);
        self.set_narrated(false);
    }

    /// Changes to the next slower or faster of [`SPEEDS`].
    pub fn shift_speed(&mut self, by: i32) {
        let at = SPEEDS.iter().position(|(_, speed)| *speed >= self.speed - 1e-9);
        let at = at.unwrap_or(SPEEDS.len() - 1) as i32 + by;
        self.set_speed(SPEEDS[at.clamp(0, SPEEDS.len() as i32 - 1) as usize].1);
    }
}
