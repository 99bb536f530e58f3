//! The delays between regions: in the gap between two frames, or else in lines below all of them.

use super::frames::Framed;
use super::route::Route;
use crate::scale::SMALLEST;
use crate::{Area, Colour, Element, Point, text};
use interleave_model::types::{MILLISECOND, Time};
use interleave_sim::action::Delay;
use interleave_sim::region::Region;

/// The height of a line of words.
pub const LINE: f64 = 17.0;
/// The most lines below the frames.
const LINES_MAX: usize = 3;
/// The places along a gap that are tried in turn, until no link is in the way.
const PLACES: [f64; 7] = [0.5, 0.35, 0.65, 0.2, 0.8, 0.0, 1.0];

/// The width and the height that the words of any delay need between two frames.
pub fn room(regions: &[Region]) -> [f64; 2] {
    let widths = pairs(regions.len()).map(|(a, b)| width(&words(regions[a].delay_to(&regions[b]))));
    [widths.fold(0.0, f64::max) + 10.0, LINE + 7.0]
}

fn pairs(count: usize) -> impl Iterator<Item = (usize, usize)> {
    (0..count).flat_map(move |one| (one + 1..count).map(move |other| (one, other)))
}

fn width(words: &str) -> f64 {
    text::width(words, SMALLEST, false)
}

/// `45 ms`, `40–50 ms`, or `≥ 40 ms` for a delay with a tail.
fn words(delay: Delay) -> String {
    let ms = |time: Time| {
        let digits = format!("{}.{:03}", time / MILLISECOND, time % MILLISECOND);
        digits.trim_end_matches('0').trim_end_matches('.').to_string()
    };
    match delay {
        Delay::Uniform { lo, hi } if lo == hi => format!("{} ms", ms(lo)),
        Delay::Uniform { lo, hi } => format!("{}–{} ms", ms(lo), ms(hi)),
        Delay::Tail { base, .. } => format!("≥ {} ms", ms(base)),
    }
}

/// The delays of all pairs of regions.
#[derive(Debug, Default)]
pub struct Delays {
    /// Those between neighbours.
    pub elements: Vec<Element>,
    /// The lines with the others.
    pub lines: Vec<String>,
}

impl Delays {
    /// Places the delays clear of some routes and obstacles. `room` is the width of a line.
    pub fn new(frames: &[Framed], routes: &[Route], obstacles: &[Area], room: f64) -> Delays {
        let (mut elements, mut distant) = (Vec::new(), Vec::new());
        let mut taken: Vec<Area> = frames.iter().map(|frame| frame.area.grown(-1.0)).collect();
        taken.extend(obstacles);
        for (one, other) in pairs(frames.len()).map(|(a, b)| (&frames[a], &frames[b])) {
            let words = words(one.region.delay_to(&other.region));
            let places =
                PLACES.iter().filter_map(|part| bridge(one.area, other.area, *part, &words));
            let mut free = places.filter(|it| taken.iter().all(|other| !other.meets(it.area)));
            let is_clear =
                |it: &Bridge| routes.iter().all(|route| !route.meets(it.area.grown(6.0)));
            match free.clone().find(is_clear).or_else(|| free.next()) {
                Some(Bridge { ends, text, area }) => {
                    let line = Element::line(ends.0, ends.1).stroke(Colour::Edge, 1.25);
                    elements.extend([line.dashed(1.5, 3.0), label(text, words)]);
                    taken.push(area);
                }
                None => {
                    distant.push(format!("{} ↔ {} {words}", one.region.name, other.region.name))
                }
            }
        }
        Delays { elements, lines: lines(&distant, room) }
    }

    /// Adds the lines to the elements, in the middle of an area.
    pub fn write_lines(&mut self, area: Area) {
        for (nth, line) in self.lines.iter().enumerate() {
            let at = Point::new(area.middle().x, area.at.y + LINE * (nth as f64 + 0.5));
            self.elements.push(label(at, line.clone()));
        }
    }
}

fn label(middle: Point, words: String) -> Element {
    let at = middle.moved(0.0, SMALLEST * 0.36);
    Element::text(at, SMALLEST, words).middle().fill(Colour::Ink2).class("delay")
}

/// A line across the gap between two frames.
struct Bridge {
    ends: (Point, Point),
    /// The middle of its words.
    text: Point,
    /// The area of the line and the words.
    area: Area,
}

/// The bridge at a fraction of the length in which two frames face each other, if they do.
fn bridge(one: Area, other: Area, part: f64, words: &str) -> Option<Bridge> {
    let (left, right) = (one.at.x.max(other.at.x), one.right().min(other.right()));
    let (top, bottom) = (one.at.y.max(other.at.y), one.bottom().min(other.bottom()));
    let width = width(words);
    if left - right >= width && bottom - top >= 2.0 * LINE {
        let y = top + LINE + (bottom - top - 1.6 * LINE) * part;
        let area =
            Area { at: Point::new(right, y - LINE), width: left - right, height: LINE + 1.0 };
        let ends = (Point::new(right, y), Point::new(left, y));
        return Some(Bridge { ends, text: area.middle(), area });
    }
    let spare = right - left - width - 30.0;
    (top - bottom >= LINE && spare >= 0.0).then(|| {
        let x = left + 12.0 + spare * part;
        let area = Area { at: Point::new(x, bottom), width: width + 10.0, height: top - bottom };
        Bridge { ends: (Point::new(x, bottom), Point::new(x, top)), text: area.middle(), area }
    })
}

/// Puts items into lines of a width. If there are too many, the last line counts the rest.
fn lines(items: &[String], room: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for (nth, item) in items.iter().enumerate() {
        let is_last = lines.len() == LINES_MAX;
        let rest = format!(" · {} more", items.len() - nth);
        let kept = if is_last && nth + 1 < items.len() { width(&rest) } else { 0.0 };
        match lines.last_mut() {
            Some(line) if width(&format!("{line} · {item}")) + kept <= room => {
                *line += &format!(" · {item}");
            }
            Some(line) if is_last => {
                *line = text::clip(line, SMALLEST, false, room - width(&rest)) + &rest;
                break;
            }
            _ => lines.push(text::clip(item, SMALLEST, false, room)),
        }
    }
    lines
}
