//! Places, in units of one CSS pixel of a drawing that is not scaled.

use std::fmt;

/// A place in a drawing.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// Distance from the left edge.
    pub x: f64,
    /// Distance from the top edge.
    pub y: f64,
}

impl Point {
    /// The point `(x, y)`.
    pub const fn new(x: f64, y: f64) -> Point {
        Point { x, y }
    }

    /// The distance to another point.
    pub fn distance(self, other: Point) -> f64 {
        (self.x - other.x).hypot(self.y - other.y)
    }

    /// This point, moved by `(dx, dy)`.
    pub fn moved(self, dx: f64, dy: f64) -> Point {
        Point { x: self.x + dx, y: self.y + dy }
    }

    /// The point at `part` of the way to another one: 0 is this point, 1 the other.
    pub fn towards(self, other: Point, part: f64) -> Point {
        self.moved((other.x - self.x) * part, (other.y - self.y) * part)
    }

    /// The point at `distance` from this one, at an angle in radians; 0 points to the right, a
    /// quarter turn points down.
    pub fn at_angle(self, angle: f64, distance: f64) -> Point {
        self.moved(distance * libm::cos(angle), distance * libm::sin(angle))
    }
}

/// A rectangle with horizontal and vertical sides.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Area {
    /// The upper left corner.
    pub at: Point,
    /// The width.
    pub width: f64,
    /// The height.
    pub height: f64,
}

impl Area {
    /// An area of that size at the origin.
    pub const fn new(width: f64, height: f64) -> Area {
        Area { at: Point::new(0.0, 0.0), width, height }
    }

    /// An area of that size with a point as its middle.
    pub fn around(middle: Point, width: f64, height: f64) -> Area {
        Area { at: middle.moved(-width / 2.0, -height / 2.0), width, height }
    }

    /// The area with a margin on every side.
    pub fn grown(self, margin: f64) -> Area {
        self.inset([-margin; 4])
    }

    /// Whether a point is inside.
    pub fn contains(self, at: Point) -> bool {
        (self.at.x..=self.right()).contains(&at.x) && (self.at.y..=self.bottom()).contains(&at.y)
    }

    /// The point nearest to `at` that is at least `margin` inside.
    pub fn nearest(self, at: Point, margin: f64) -> Point {
        let inner = self.grown(-margin);
        let x = between(at.x, inner.at.x, inner.right());
        Point::new(x, between(at.y, inner.at.y, inner.bottom()))
    }

    /// The x of its right side.
    pub fn right(self) -> f64 {
        self.at.x + self.width
    }

    /// The y of its lower side.
    pub fn bottom(self) -> f64 {
        self.at.y + self.height
    }

    /// The point in the middle.
    pub fn middle(self) -> Point {
        self.at.moved(self.width / 2.0, self.height / 2.0)
    }

    /// Whether two areas overlap.
    pub fn meets(self, other: Area) -> bool {
        let across = self.at.x < other.right() && other.at.x < self.right();
        across && self.at.y < other.bottom() && other.at.y < self.bottom()
    }

    /// The area without margins on the left, at the top, on the right and at the bottom.
    pub fn inset(self, [left, top, right, bottom]: [f64; 4]) -> Area {
        Area {
            at: self.at.moved(left, top),
            width: (self.width - left - right).max(0.0),
            height: (self.height - top - bottom).max(0.0),
        }
    }
}

impl fmt::Display for Point {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", fixed(self.x), fixed(self.y))
    }
}

/// Returns a coordinate that is written with at most one digit after the point. Formatting floats
/// in full would add some 14 KB to the page, and a tenth of a pixel is enough.
pub fn fixed(value: f64) -> impl fmt::Display {
    struct Fixed(f64);
    impl fmt::Display for Fixed {
        fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            let tenths = (self.0 * 10.0).round() as i64;
            if tenths < 0 {
                f.write_str("-")?;
            }
            let tenths = tenths.unsigned_abs();
            match tenths % 10 {
                0 => write!(f, "{}", tenths / 10),
                digit => write!(f, "{}.{digit}", tenths / 10),
            }
        }
    }
    Fixed(value)
}

/// Returns `value`, limited to the range from `least` to `most`. Unlike [`f64::clamp`] it has no
/// panic, whose message would write floats in full.
#[allow(clippy::manual_clamp, reason = "see above")]
pub fn between(value: f64, least: f64, most: f64) -> f64 {
    value.max(least).min(most)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn coordinates_have_one_digit_and_no_negative_zero() {
        let cases = [(1.0, "1"), (-0.04, "0"), (2.25, "2.3"), (-13.5, "-13.5"), (99.96, "100")];
        for (value, text) in cases {
            assert_eq!(fixed(value).to_string(), text);
        }
        assert_eq!(Point::new(3.0, -0.5).to_string(), "3 -0.5");
    }
}
