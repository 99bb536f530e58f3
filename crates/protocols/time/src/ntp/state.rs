//! The state of a node, its clocks, and the messages.
//!
//! Fields whose names begin with `true_` hold true times. Only properties and pictures read them.

use std::collections::BTreeMap;

use super::Ntp;
use crate::physical::{Curve, Interval, Reading};
use interleave_model::types::{NodeId, Time};
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;
use interleave_sim::truth::Truth;

const MILLION: Reading = 1_000_000;

interleave_sim::messages! {
    /// The messages between hosts and sources.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// A host asks a source for the time.
        Poll(Poll),
        /// The times at which the poll arrived and the answer left, on the source's clock.
        Answer(Answer) as reply,
    }
}

interleave_sim::timers! {
    pub(super) enum Timer {
        /// The host asks its sources again.
        Poll = "poll",
        /// The host stops waiting for answers, and uses those that it has.
        Patience = "patience",
        /// The host's clock has been slewed far enough.
        Slew = "slew",
        /// The source has its answer ready.
        Service = "service",
    }
}

/// A request for the time.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct Poll {
    /// Identifies the poll: the host's monotonic clock when it left. Unlike t1, it never repeats.
    pub(super) origin: Reading,
    pub(super) t1: Reading,
}

/// The answer to a poll.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct Answer {
    pub(super) origin: Reading,
    pub(super) t2: Reading,
    pub(super) t3: Reading,
    pub(super) true_t2: Reading,
    pub(super) true_t3: Reading,
}

/// A source or a host. Nothing is on stable storage.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    pub(super) me: NodeId,
    /// The number of polls that a source has received.
    pub(super) polls_received: u64,
    /// The polls that a source is working on, by their numbers.
    pub(super) unanswered: BTreeMap<u64, (NodeId, Answer)>,
    /// The answer that a source has sent last, and its host, for pictures.
    pub(super) answered: Unhashed<Option<(NodeId, Answer)>>,
    pub(super) wall: WallClock,
    /// The poll whose answers a host waits for.
    pub(super) round: Option<Round>,
    /// The exchange that ended last.
    pub(super) exchange: Option<Exchange>,
    /// The result of the last poll.
    pub(super) selection: Option<Selection>,
    /// The clocks when the stopwatch started, while it runs.
    pub(super) begun: Option<Readings>,
    /// How far each clock advanced during the last measurement.
    pub(super) measured: Option<Readings>,
    pub(super) errors: Unhashed<Errors>,
}

/// The error of a host's wall clock over time, for a plot.
#[derive(Clone, Debug, Default)]
pub(super) struct Errors {
    curve: Curve,
    /// The sum of the jumps in the curve that NTP has not made.
    jumps: Reading,
}

/// A host's corrections of its quartz.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub(super) struct WallClock {
    /// The sum of the corrections before `since`.
    settled: Reading,
    /// The correction that is slewed from `since` on.
    slewing: Reading,
    since: Reading,
    slew_ppm: Reading,
}

/// All clocks of a node at one moment, or their differences between two moments.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Readings {
    pub wall: Reading,
    pub monotonic: Reading,
    pub true_time: Reading,
}

/// A poll of all sources.
#[derive(Clone, Debug, Hash)]
pub(super) struct Round {
    pub sent: Readings,
    pub samples: BTreeMap<NodeId, Sample>,
}

/// What one answer says about the time.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Sample {
    /// The source's time when the answer arrived.
    pub time: Interval,
    /// The monotonic clock at that moment.
    pub arrived: Reading,
}

/// A poll and its answer.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Exchange {
    pub source: NodeId,
    /// t1 to t4.
    pub stamps: [Reading; 4],
    pub true_stamps: [Reading; 4],
    /// How far the host believes that the source's clock is ahead of its own.
    pub offset: Reading,
    pub round_trip: Reading,
}

/// What a host has concluded from the answers to a poll.
#[derive(Clone, Debug, Hash)]
pub(super) struct Selection {
    /// The time according to each source that has answered.
    pub intervals: Vec<(NodeId, Interval)>,
    pub outcome: Outcome,
    pub true_time: Reading,
}

/// Whether a poll has led to a correction.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) enum Outcome {
    NoMajority,
    /// The offset is too large to be believed.
    Refused,
    Corrected {
        /// The times on which most sources agree.
        agreed: Interval,
        /// What the wall clock reads, plus the correction that is still to be slewed.
        aim: Reading,
        /// The largest error of `aim` that the host considers possible.
        bound: Reading,
    },
}

impl WallClock {
    /// The part of the slew that is done when the monotonic clock reads `now`.
    fn slewed(&self, now: Reading) -> Reading {
        let most = (now - self.since).max(0) * self.slew_ppm / MILLION;
        self.slewing.clamp(-most, most)
    }

    /// The correction that is still to be slewed.
    pub fn pending(&self, now: Reading) -> Reading {
        self.slewing - self.slewed(now)
    }

    fn correction(&self, now: Reading) -> Reading {
        self.settled + self.slewed(now)
    }

    /// Moves the clock at once. A slew that is under way ends here.
    pub fn step(&mut self, now: Reading, by: Reading) {
        *self = WallClock { settled: self.correction(now) + by, ..WallClock::default() };
    }

    /// Moves the clock gradually, in place of an earlier slew. Returns how long that takes.
    pub fn slew(&mut self, now: Reading, by: Reading, ppm: u64) -> Time {
        let (settled, slew_ppm) = (self.correction(now), ppm as Reading);
        *self = WallClock { settled, slewing: by, since: now, slew_ppm };
        (by * MILLION).unsigned_abs().div_ceil(ppm)
    }
}

impl Errors {
    /// Adds the error at `now`. `jumps` is the sum of all jumps that NTP has not made.
    ///
    /// A host has no event when its clock is set, so a new jump is drawn at the last point. A line
    /// from there to the present error would look like a drift.
    fn record(&mut self, now: Readings, jumps: Reading) {
        self.curve.jump(jumps - std::mem::replace(&mut self.jumps, jumps));
        self.curve.record(now.true_time as Time, now.error());
    }
}

impl Readings {
    /// How far each clock has advanced since an earlier moment.
    pub fn since(self, earlier: Readings) -> Readings {
        Readings {
            wall: self.wall - earlier.wall,
            monotonic: self.monotonic - earlier.monotonic,
            true_time: self.true_time - earlier.true_time,
        }
    }

    /// How far the wall clock is ahead of the true time.
    pub fn error(self) -> Reading {
        self.wall - self.true_time
    }
}

impl State {
    pub(super) fn new(me: NodeId) -> State {
        State {
            me,
            polls_received: 0,
            unanswered: BTreeMap::new(),
            answered: Unhashed::default(),
            wall: WallClock::default(),
            round: None,
            exchange: None,
            selection: None,
            begun: None,
            measured: None,
            errors: Unhashed::default(),
        }
    }

    /// The state after a crash, at which the wall clock jumps back to its uncorrected reading.
    pub(super) fn crashed(&self) -> State {
        let mut errors = self.errors.clone();
        errors.jumps += self.wall.settled;
        State { errors, ..State::new(self.me) }
    }

    /// Reads the clocks in a handler.
    pub(super) fn read(&self, cx: &Cx<'_, Ntp>) -> Readings {
        self.readings(cx.signed_clock(), cx.monotonic(), cx.true_time())
    }

    /// Reads the clocks for a picture.
    pub(super) fn read_truly(&self, truth: Truth<'_>) -> Readings {
        self.readings(truth.clock(self.me), truth.monotonic(self.me), truth.now())
    }

    fn readings(&self, uncorrected: Reading, monotonic: Time, true_time: Time) -> Readings {
        let monotonic = monotonic as Reading;
        let wall = uncorrected + self.wall.correction(monotonic);
        Readings { wall, monotonic, true_time: true_time as Reading }
    }

    /// Adds the present error of the wall clock to its plot.
    pub(super) fn record_error(&mut self, cx: &Cx<'_, Ntp>) {
        let now = self.read(cx);
        self.errors.record(now, cx.signed_clock() - now.monotonic);
    }

    /// The errors of the wall clock up to the present moment.
    pub(super) fn errors_until(&self, truth: Truth<'_>) -> Curve {
        let (mut errors, now) = (Errors::clone(&self.errors), self.read_truly(truth));
        errors.record(now, truth.clock(self.me) - now.monotonic);
        errors.curve
    }

    /// Returns true if the last poll has led to a correction.
    pub(super) fn is_synchronized(&self) -> bool {
        matches!(self.selection, Some(Selection { outcome: Outcome::Corrected { .. }, .. }))
    }
}
