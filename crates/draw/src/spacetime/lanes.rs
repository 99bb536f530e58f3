//! The frame of a space-time diagram: the direction of time and the places of the lanes.

use crate::{Point, between};
use interleave_diagram::window::NO_HOST;

/// The margin beside the lanes that holds the times.
pub const MARGIN: f64 = 22.0;
/// The same where time runs down, so that times stand in front of the lanes.
const WIDE_MARGIN: f64 = 42.0;
/// The smallest distance of two lanes.
pub const LEAST_PITCH: f64 = 28.0;
/// The largest distance of two lanes: farther apart, arrows are hard to follow.
const MAX_PITCH: f64 = 190.0;

/// The lanes of a diagram of a given size. Time runs to the right, or down if the diagram is higher
/// than wide, because labels then have more room.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Lanes {
    /// The width of the diagram, without the names of the lanes.
    pub width: f64,
    /// Its height.
    pub height: f64,
    /// True if time runs down.
    pub down: bool,
    /// The row of each host.
    rows: Vec<usize>,
    /// The number of rows.
    count: usize,
}

impl Lanes {
    /// Lays out the lanes of `hosts` hosts. Those in `folded` share the last row.
    pub fn new(hosts: usize, folded: &[u32], (width, height): (f64, f64)) -> Lanes {
        let shown = hosts - folded.len();
        let mut next = 0..;
        let row = |host: u32| match folded.contains(&host) {
            true => shown,
            false => next.next().unwrap_or(shown),
        };
        let rows = (0..hosts as u32).map(row).collect();
        let count = shown + usize::from(!folded.is_empty());
        Lanes { width, height, down: height > width, rows, count }
    }

    /// The length of the time axis.
    pub fn length(&self) -> f64 {
        if self.down { self.height } else { self.width }
    }

    /// The extent of all lanes, margin included.
    pub fn breadth(&self) -> f64 {
        self.margin() + self.pitch() * self.count as f64
    }

    /// The margin for the times.
    pub fn margin(&self) -> f64 {
        if self.down { WIDE_MARGIN } else { MARGIN }
    }

    /// The distance of two lanes.
    pub fn pitch(&self) -> f64 {
        let across = if self.down { self.width } else { self.height };
        between((across - self.margin()) / self.count.max(1) as f64, LEAST_PITCH, MAX_PITCH)
    }

    /// The place of a host's lane at a place along the time axis. What concerns the whole system is
    /// in the margin.
    pub fn at(&self, along: f64, host: u32) -> Point {
        let across = match host {
            NO_HOST => self.margin() / 2.0,
            host => {
                let row = self.rows.get(host as usize).copied().unwrap_or(0);
                self.margin() + (row as f64 + 0.5) * self.pitch()
            }
        };
        self.point(along, across)
    }

    /// The point at these distances along and across the time axis.
    pub fn point(&self, along: f64, across: f64) -> Point {
        if self.down { Point::new(across, along) } else { Point::new(along, across) }
    }

    /// The place of a point along the time axis, and across.
    pub fn split(&self, at: Point) -> (f64, f64) {
        if self.down { (at.y, at.x) } else { (at.x, at.y) }
    }

    /// The hosts whose lane is at a distance across the time axis.
    pub fn hosts_at(&self, across: f64) -> impl Iterator<Item = u32> {
        let row = ((across - self.margin()) / self.pitch()).floor();
        (0..).zip(&self.rows).filter(move |(_, other)| **other as f64 == row).map(|(host, _)| host)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn folded_lanes_share_the_last_row() {
        let lanes = Lanes::new(4, &[1, 2], (600.0, 142.0));
        assert_eq!(lanes.pitch(), 40.0);
        let across = |host| lanes.at(0.0, host).y;
        assert_eq!([0, 1, 2, 3].map(across), [42.0, 122.0, 122.0, 82.0]);
        assert_eq!(lanes.hosts_at(130.0).collect::<Vec<_>>(), [1, 2]);
    }

    #[test]
    fn time_runs_down_where_the_diagram_is_high() {
        let lanes = Lanes::new(2, &[], (300.0, 500.0));
        assert_eq!(lanes.length(), 500.0);
        let at = lanes.at(120.0, 1);
        assert_eq!((at.y, lanes.split(at).0), (120.0, 120.0));
        assert!(at.x > lanes.at(120.0, 0).x);
    }
}
