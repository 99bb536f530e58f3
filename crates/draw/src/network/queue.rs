//! A queue on a card: a bar as long as the queue, and the number of its jobs.
//!
//! All queues have one scale, so that those of different cards and moments can be compared. The length
//! grows with the square root of the number: 3 jobs can be seen, and 45 still differ from 150.

use crate::scale::SMALLEST;
use crate::{Area, Colour, Element, Point, text};

/// The width in which a queue reads well.
pub const WIDTH: f64 = 148.0;
/// The number of jobs that fill the track.
const FULL: f64 = 200.0;
/// The least width of a job that is drawn apart from the others.
const JOB: f64 = 4.0;

/// Draws a queue. The late jobs are the red end of its bar.
pub fn elements(waiting: u32, late: u32, area: Area) -> Vec<Element> {
    let late = late.min(waiting);
    let track = area.inset([0.0, 2.0, 0.0, 2.0]);
    let mut out = vec![Element::area(track).corner(3.0).stroke(Colour::Line, 1.0)];
    let length = track.width * (f64::from(waiting) / FULL).min(1.0).sqrt();
    let each = length / f64::from(waiting.max(1));
    let gap = if each >= JOB { 1.0 } else { 0.0 };
    let mut bar = |from: u32, to: u32| {
        let colour = if from < waiting - late { Colour::Leading } else { Colour::Violated };
        let (at, width) =
            (track.at.moved(each * f64::from(from), 0.0), each * f64::from(to - from));
        out.push(Element::rect(at, width - gap, track.height).fill(colour).opacity(0.35));
    };
    match each >= JOB {
        true => (0..waiting).for_each(|job| bar(job, job + 1)),
        false => {
            let parts = [(0, waiting - late), (waiting - late, waiting)];
            parts.into_iter().filter(|(from, to)| from < to).for_each(|(from, to)| bar(from, to));
        }
    }
    let forms = [format!("{waiting} waiting, {late} late"), format!("{waiting} waiting")];
    let mut forms = forms.into_iter().skip(usize::from(late == 0));
    let words = forms.find(|words| text::width(words, SMALLEST, true) + 6.0 <= track.width);
    let at = Point::new(track.right() - 3.0, track.middle().y + SMALLEST * 0.36);
    let number = Element::text(at, SMALLEST, words.unwrap_or_else(|| waiting.to_string())).end();
    out.push(if waiting == 0 { number.fill(Colour::Ink2) } else { number.bold() });
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Shape;

    /// The widths of the bar's pieces in a colour.
    fn pieces(waiting: u32, late: u32, colour: Colour) -> Vec<f64> {
        let area = Area { at: Point::new(0.0, 0.0), width: WIDTH, height: 16.0 };
        let mut widths = Vec::new();
        for element in elements(waiting, late, area) {
            match element.shape {
                Shape::Rect { width, .. } if element.fill == Some(colour) => widths.push(width),
                _ => {}
            }
        }
        widths
    }

    #[test]
    fn each_late_job_of_a_short_queue_is_red() {
        for late in 0..=3 {
            assert_eq!(pieces(3, late, Colour::Violated).len(), late as usize);
            assert_eq!(pieces(3, late, Colour::Leading).len(), 3 - late as usize);
        }
    }

    #[test]
    fn a_long_queue_is_red_by_the_share_of_its_late_jobs() {
        let (timely, late) = (pieces(200, 50, Colour::Leading), pieces(200, 50, Colour::Violated));
        assert_eq!((timely.len(), late.len()), (1, 1));
        assert!((timely[0] - 3.0 * late[0]).abs() < 0.01, "{timely:?} {late:?}");
    }
}
