//! What the engines for physical clocks share: intervals of time, and how errors are shown.

use std::collections::VecDeque;

use interleave_model::types::{MILLISECOND, NodeId, SECOND, Span, Time};
use interleave_model::view::{Axis, Form, Panel, Series, Tone, Unit, Value};
use interleave_sim::action::Action;

/// A reading of a clock, or the difference of two readings, in microseconds.
pub type Reading = i64;

const MILLION: u64 = 1_000_000;
/// Clocks count whole microseconds. Every bound allows this much for their rounding.
const ROUNDING: Reading = 5;
/// Texts and fields show times in multiples of this.
const SHOWN_GRAIN: Reading = 100;
/// How many points a curve keeps.
const CURVE_MAX: usize = 120;

/// The times from `earliest` to `latest`, both included.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Interval {
    /// The first time.
    pub earliest: Reading,
    /// The last time.
    pub latest: Reading,
}

impl Interval {
    /// The times that are at most `radius` away from `middle`.
    pub fn around(middle: Reading, radius: Reading) -> Interval {
        Interval { earliest: middle - radius, latest: middle + radius }
    }

    /// The time in the middle.
    pub fn middle(self) -> Reading {
        self.earliest.midpoint(self.latest)
    }

    /// Half of the width.
    pub fn radius(self) -> Reading {
        (self.latest - self.earliest + 1) / 2
    }

    /// Returns true if the time lies in the interval.
    pub fn contains(self, time: Reading) -> bool {
        (self.earliest..=self.latest).contains(&time)
    }

    /// Returns true if both intervals have a time in common.
    pub fn overlaps(self, other: Interval) -> bool {
        self.earliest <= other.latest && other.earliest <= self.latest
    }

    /// The same interval, later by `by`.
    pub fn shifted(self, by: Reading) -> Interval {
        Interval { earliest: self.earliest + by, latest: self.latest + by }
    }

    /// The same interval, with `by` more at each end.
    pub fn widened(self, by: Reading) -> Interval {
        Interval { earliest: self.earliest - by, latest: self.latest + by }
    }
}

/// The largest error of a clock that has counted `elapsed` with a drift of at most `ppm`.
pub fn worst_drift(elapsed: Reading, ppm: u64) -> Reading {
    // A slow clock counts less than the true time, to which the drift refers.
    (elapsed.unsigned_abs() * ppm).div_ceil(MILLION - ppm) as Reading + ROUNDING
}

/// Returns true if an action gives a clock a drift of more than `ppm`.
pub fn exceeds_drift(action: &Action, ppm: u64) -> bool {
    matches!(action, Action::Clock { drift_ppm: Some(drift), .. } if u64::from(drift.unsigned_abs()) > ppm)
}

fn round_to(time: Reading, grain: Reading) -> Reading {
    (time.abs() + grain / 2) / grain * grain * time.signum()
}

/// The size of a time without its sign, to a tenth of a millisecond, for fields and notes.
pub fn size(time: Reading) -> Value {
    Value::Duration(round_to(time, SHOWN_GRAIN).unsigned_abs())
}

/// A time with its sign in whole milliseconds, for fields that can be negative.
pub fn milliseconds(time: Reading) -> Value {
    let millisecond = MILLISECOND as Reading;
    Value::Int(round_to(time, millisecond) / millisecond)
}

/// Writes a time for a card: `2.5 ms`, `−40 ms`, `1.25 s`.
pub fn written(time: Reading) -> String {
    let is_short = time.unsigned_abs() < 10 * MILLISECOND;
    let time = round_to(time, if is_short { SHOWN_GRAIN } else { MILLISECOND as Reading });
    let (sign, size) = (if time < 0 { "−" } else { "" }, time.unsigned_abs());
    match size {
        ..MILLISECOND if size > 0 => format!("{sign}0.{} ms", size / SHOWN_GRAIN as Time),
        ..SECOND => format!("{sign}{} ms", Span(size).to_string().trim_end_matches(['m', 's'])),
        _ => format!("{sign}{} s", Span(size).to_string().trim_end_matches('s')),
    }
}

/// Writes two different times, in full if they would look the same.
pub fn told_apart(times: [Reading; 2]) -> [String; 2] {
    let [one, other] = times.map(written);
    if one == other { times.map(|time| Unit::Time.show(time)) } else { [one, other] }
}

/// Says how far a clock is from another: `30 ms ahead`. `None` if the difference is too small to show.
pub fn lead(difference: Reading) -> Option<String> {
    let side = if difference > 0 { "ahead" } else { "behind" };
    (round_to(difference, SHOWN_GRAIN) != 0)
        .then(|| format!("{} {side}", written(difference.abs())))
}

/// The latest values of a quantity over true time, for a plot.
#[derive(Clone, Debug, Default)]
pub struct Curve(VecDeque<(i64, Reading)>);

impl Curve {
    /// Adds a point.
    pub fn record(&mut self, at: Time, value: Reading) {
        if self.0.len() == CURVE_MAX {
            self.0.pop_front();
        }
        self.0.push_back((at as i64, value));
    }

    /// Continues the curve straight up or down from its last point.
    pub fn jump(&mut self, by: Reading) {
        if let Some(&(at, value)) = self.0.back().filter(|_| by != 0) {
            self.record(at as Time, value + by);
        }
    }

    /// The curve of a node, continued to its present value if it has one.
    pub fn series(&self, label: String, node: NodeId, now: Option<(Time, Reading)>) -> Series {
        let points = self.0.iter().copied().chain(now.map(|(at, value)| (at as i64, value)));
        let generation = Some(node.0.into());
        Series {
            label,
            form: Form::Curve,
            generation,
            tone: Tone::Neutral,
            points: points.collect(),
        }
    }
}

/// An interval in a plot of intervals.
pub struct Bar {
    /// Its height, from 1.
    pub row: u32,
    /// Its name in the legend.
    pub label: String,
    /// The node that gives it its colour; `None` for a result.
    pub node: Option<NodeId>,
    /// Its times, as distances from the true time.
    pub interval: Interval,
}

/// Draws intervals above each other, across a line for the true time. `what` names the rows.
pub fn bars(title: &'static str, what: &'static str, bars: Vec<Bar>) -> Panel {
    let top = bars.iter().map(|bar| i64::from(bar.row)).max().unwrap_or(0) + 1;
    let rows = bars.into_iter().map(|Bar { row, label, node, interval }| Series {
        label,
        form: Form::Line,
        generation: node.map(|node| node.0.into()),
        tone: if node.is_some() { Tone::Neutral } else { Tone::Settled },
        points: vec![(interval.earliest, row.into()), (interval.latest, row.into())],
    });
    let truth = Series {
        label: "true time".to_string(),
        form: Form::Curve,
        generation: None,
        tone: Tone::Neutral,
        points: vec![(0, 0), (0, top)],
    };
    let margin = 15 * MILLISECOND as i64;
    Panel::Plot {
        title,
        x: Axis::from("ahead of true time", Unit::Time, -margin, margin),
        y: Axis::from(what, Unit::Number, 0, top),
        series: rows.chain([truth]).collect(),
        levels: Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_written_with_sign_and_unit() {
        let times = [0, 40, 260, 2_540, -40_400, 999_700, 1_250_000];
        let texts = ["0 ms", "0 ms", "0.3 ms", "2.5 ms", "−40 ms", "1 s", "1.25 s"];
        assert_eq!(times.map(written), texts);
        assert_eq!(told_apart([200_100, 200_000]), ["200.1ms", "200ms"]);
        assert_eq!([lead(-30_000), lead(40)], [Some("30 ms behind".to_string()), None]);
    }

    #[test]
    fn the_worst_drift_is_that_of_a_slow_clock() {
        // At half speed, a clock counts one second while two pass.
        assert_eq!(worst_drift(1_000_000, 500_000), 1_000_000 + ROUNDING);
    }
}
