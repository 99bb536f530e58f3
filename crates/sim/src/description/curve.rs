//! The rate of arrivals over time, as the `load` lines so far have planned it.

use std::rc::Rc;

use super::action::{Action, Scheduled};
use super::load::Load;
use interleave_model::types::{SECOND, Time};

/// A time, and the rate at that time in requests a second.
#[doc(hidden)]
pub type Corner = (Time, u32);

/// The rate from the latest `load` line on: straight lines between corners, and constant after the last.
///
/// There is at least one corner. Two at the same time are a jump, and the later one holds at that time.
#[derive(Clone, Debug)]
#[doc(hidden)]
pub struct Curve(Rc<[Corner]>);

impl Default for Curve {
    fn default() -> Curve {
        Curve([(0, 0)].into())
    }
}

impl Curve {
    /// The curve after each `load` line of a script.
    pub fn all(script: &[Scheduled]) -> impl Iterator<Item = Curve> {
        let loads = script.iter().filter_map(|it| match &it.action {
            Action::Load(load) => Some((load, it.moment.at)),
            _ => None,
        });
        loads.scan(Curve::default(), |curve, (load, at)| {
            *curve = curve.changed(load, at);
            Some(curve.clone())
        })
    }

    /// The number of requests that a script is expected to send before `until`, rounded up.
    pub fn expected_requests(script: &[Scheduled], until: Time) -> u64 {
        let ends = Curve::all(script).skip(1).map(|curve| curve.start()).chain([until]);
        let areas = Curve::all(script).zip(ends).map(|(curve, end)| curve.area(end.min(until)));
        areas.sum::<u64>().div_ceil(SECOND)
    }

    /// The curve after a `load` line. A spike returns to this curve, so a ramp goes on behind it.
    pub fn changed(&self, load: &Load, now: Time) -> Curve {
        let ramp = load.ramp.unwrap_or(0);
        let mut corners = Vec::new();
        corners.extend(load.ramp.map(|_| (now, self.at(now))));
        corners.push((now + ramp, load.rate));
        if let Some(hold) = load.hold {
            let end = now + ramp + hold + ramp;
            corners.extend([(end - ramp, load.rate), (end, self.at(end))]);
            corners.extend(self.after(end));
        }
        Curve(corners.into())
    }

    /// The rate at a time, rounded to the nearest whole number.
    pub fn at(&self, time: Time) -> u32 {
        let next = self.0.len() - self.after(time).len();
        let (from, before) = self.0[next.saturating_sub(1)];
        match self.0.get(next).filter(|_| next > 0) {
            Some(&(to, after)) => {
                let sum = u64::from(before) * (to - time) + u64::from(after) * (time - from);
                ((sum + (to - from) / 2) / (to - from)) as u32
            }
            None => before,
        }
    }

    /// The highest rate of a period, with both its ends.
    pub fn peak(&self, from: Time, to: Time) -> u32 {
        let inside = self.after(from).iter().take_while(|(at, _)| *at <= to);
        inside.map(|(_, rate)| *rate).fold(self.at(from).max(self.at(to)), u32::max)
    }

    /// The corners from the last one that is not after `time` on.
    pub fn since(&self, time: Time) -> &[Corner] {
        &self.0[(self.0.len() - self.after(time).len()).saturating_sub(1)..]
    }

    /// The time from which the rate is constant, and that rate.
    pub fn end(&self) -> Corner {
        self.0[self.0.len() - 1]
    }

    /// The time of its `load` line.
    pub fn start(&self) -> Time {
        self.0[0].0
    }

    fn after(&self, time: Time) -> &[Corner] {
        &self.0[self.0.partition_point(|(at, _)| *at <= time)..]
    }

    /// The integral up to a time, in millionths of a request.
    fn area(&self, until: Time) -> u64 {
        let before = self.0.iter().copied().take_while(|(at, _)| *at <= until);
        let ends = before.clone().skip(1).chain([(until, self.at(until))]);
        let area = |((from, a), (to, b)): (Corner, Corner)| (to - from) * u64::from(a + b) / 2;
        before.zip(ends).map(area).sum()
    }
}
