//! Magnification. A stage is laid out in units in which its smallest text has [`SMALLEST`], and a
//! large stage is magnified as a whole.

use std::fmt::Write;

use super::{Drawing, Element, Point, Shape, fixed};

/// The smallest font size of any drawing.
pub const SMALLEST: f64 = 12.0;
/// The smallest font size in a presentation.
pub const PRESENTED: f64 = 22.0;
/// The least size of a target for a finger, in pixels.
#[doc(hidden)]
pub const FINGER: f64 = 44.0;

/// A stage with more area than this is magnified until it has this much.
const AMPLE: f64 = 860.0 * 480.0;
/// Magnification leaves a stage at least this width and height.
const LEAST: (f64, f64) = (420.0, 380.0);
/// The same in a presentation, where large type matters more than detail.
const LEAST_PRESENTED: (f64, f64) = (300.0, 160.0);

/// The same for a stage whose pictures an author has named.
const LEAST_NAMED: (f64, f64) = (440.0, 344.0);

/// Returns the magnification of a stage of that size in pixels.
pub fn factor((width, height): (f64, f64), presenting: bool) -> f64 {
    let leaving = |least: (f64, f64)| (width / least.0).min(height / least.1);
    let natural = (width * height / AMPLE).sqrt().min(leaving(LEAST)).max(1.0);
    // Sizes are written in tenths, so the margin keeps rounding from taking the last of them.
    let presented = ((PRESENTED + 0.1) / SMALLEST).min(leaving(LEAST_PRESENTED));
    if presenting { natural.max(presented) } else { natural }
}

/// The same for a stage whose pictures an author may have named. They matter more than large type, so
/// it then keeps the room of a lesson's frame.
#[doc(hidden)]
pub fn of_stage((width, height): (f64, f64), presenting: bool, is_named: bool) -> f64 {
    let most =
        if is_named { (width / LEAST_NAMED.0).min(height / LEAST_NAMED.1) } else { f64::MAX };
    factor((width, height), presenting).min(most.max(1.0))
}

impl Drawing {
    /// Returns the drawing, magnified by a factor.
    pub fn scaled(mut self, by: f64) -> Drawing {
        if by != 1.0 {
            (self.width, self.height) = ((self.width * by).round(), (self.height * by).round());
            self.elements.iter_mut().for_each(|element| scale(element, by));
        }
        self
    }
}

/// Magnifies an element around the origin of its parent.
pub(super) fn scale(element: &mut Element, by: f64) {
    let place = |at: &mut Point| *at = Point::new(at.x * by, at.y * by);
    match &mut element.shape {
        Shape::Group(at) => place(at),
        Shape::Path(path) => *path = scaled_path(path, by),
        Shape::Rect { at, width, height, corner } => {
            place(at);
            [width, height, corner].into_iter().for_each(|length| *length *= by);
        }
        Shape::Circle { at, radius: length } | Shape::Text { at, size: length, .. } => {
            place(at);
            *length *= by;
        }
    }
    element.stroke = element.stroke.map(|(colour, width)| (colour, width * by));
    element.dash = element.dash.map(|(dash, gap)| (dash * by, gap * by));
    element.children.iter_mut().for_each(|child| scale(child, by));
}

/// Multiplies the lengths in a path whose numbers are separated by spaces, commas or commands.
fn scaled_path(path: &str, by: f64) -> String {
    let is_numeric = |letter: char| letter.is_ascii_digit() || matches!(letter, '.' | '-');
    let mut out = String::with_capacity(path.len());
    let (mut command, mut nth) = ('M', 0);
    for piece in path.split_inclusive(|letter| !is_numeric(letter)) {
        let (number, rest) = piece.split_at(piece.trim_end_matches(|it| !is_numeric(it)).len());
        // The third to fifth of an arc's seven numbers are an angle and two flags.
        let is_length = !matches!((command, nth % 7), ('A' | 'a', 2..=4));
        match decimal(number) {
            Some(length) if is_length => _ = write!(out, "{}", fixed(length * by)),
            _ => out.push_str(number),
        }
        nth += usize::from(!number.is_empty());
        out.push_str(rest);
        if let Some(next) = rest.chars().find(char::is_ascii_alphabetic) {
            (command, nth) = (next, 0);
        }
    }
    out
}

/// Reads a number with few digits. The parser of floats would add its tables to the page.
#[doc(hidden)]
pub fn decimal(number: &str) -> Option<f64> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let digits: i64 = [whole, fraction].concat().parse().ok()?;
    Some(fraction.bytes().fold(digits as f64, |value, _| value / 10.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lengths_are_scaled_and_the_flags_of_arcs_are_not() {
        assert_eq!(
            scaled_path("M-0.5 2h10a3 3 0 1 0 6 -1.25Z", 2.0),
            "M-1 4h20a6 6 0 1 0 12 -2.5Z"
        );
    }

    #[test]
    fn large_stages_and_presentations_are_magnified() {
        assert_eq!(factor((720.0, 480.0), false), 1.0);
        assert_eq!(factor((390.0, 2_000.0), false), 1.0);
        assert!(factor((1_920.0, 1_080.0), false) > 2.0);
        assert!(factor((1_024.0, 600.0), true) * SMALLEST >= PRESENTED);
    }
}
