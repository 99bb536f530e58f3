//! Notes below a drawing: what its marks mean, and how much was left out.

use super::{Room, SMALLEST, flow};
use crate::{Colour, Drawing, Element, Point, text};
use interleave_model::view::PanelMark;

/// The width of a sample, with the gap behind it.
const SAMPLE: f64 = 18.0;
const GAP: f64 = 16.0;

/// Notes, as many on a line as fit.
pub(super) struct Notes {
    size: f64,
    width: f64,
    items: Vec<(Option<Element>, String)>,
}

impl Notes {
    /// No notes yet, for a drawing in a font size.
    pub fn new(size: f64, room: &Room) -> Notes {
        Notes { size: (size - 1.0).max(SMALLEST), width: room.width, items: Vec::new() }
    }

    /// Adds a text.
    pub fn say(&mut self, text: impl Into<String>) {
        self.items.push((None, text.into()));
    }

    /// Explains a mark by a sample, which is drawn from (0, -6) to (12, 6).
    pub fn explain(&mut self, sample: Element, text: impl Into<String>) {
        self.items.push((Some(sample), text.into()));
    }

    /// Explains the marks between cells.
    pub fn marks(&mut self, names: &[&str]) {
        match names {
            [first, second] => {
                self.explain(bar(0, Point::new(6.0, -7.0), 14.0), *first);
                self.explain(bar(1, Point::new(6.0, -7.0), 14.0), *second);
            }
            [] => {}
            names => self.explain(bar(0, Point::new(6.0, -7.0), 14.0), names.join(", ")),
        }
    }

    fn texts(&self) -> impl Iterator<Item = (f64, f64)> {
        self.items.iter().map(|(sample, text)| {
            let sample = if sample.is_some() { SAMPLE } else { 0.0 };
            (sample, text::width(text, self.size, false).min(self.width - sample))
        })
    }

    /// Returns the height of a line.
    pub fn line(&self) -> f64 {
        (self.size * 1.6).round()
    }

    /// Returns the height of all notes, with the distance to what is above.
    pub fn height(&self) -> f64 {
        let widths: Vec<f64> = self.texts().map(|(sample, text)| sample + text).collect();
        let lines = flow(&widths, GAP, self.width).last().map_or(0, |(_, line)| line + 1);
        if lines == 0 { 0.0 } else { lines as f64 * self.line() + 6.0 }
    }

    /// Returns the width of the longest line.
    pub fn width(&self) -> f64 {
        let widths: Vec<f64> = self.texts().map(|(sample, text)| sample + text).collect();
        let places = flow(&widths, GAP, self.width);
        places.iter().zip(widths).map(|((x, _), width)| x + width).fold(0.0, f64::max)
    }

    /// Leaves out the last notes until the others are at most that high.
    pub fn shorten(&mut self, height: f64) {
        let mut hidden = 0;
        while self.height() > height && self.items.len() > 1 {
            self.items.truncate(self.items.len() - if hidden > 0 { 2 } else { 1 });
            hidden += 1;
            self.say(format!("and {hidden} more"));
        }
    }

    /// Draws the notes below everything else, and makes the drawing as large as they need.
    pub fn draw(self, drawing: &mut Drawing) {
        let (top, height) = (drawing.height, self.height());
        let parts: Vec<(f64, f64)> = self.texts().collect();
        let widths: Vec<f64> = parts.iter().map(|(sample, text)| sample + text).collect();
        let places = flow(&widths, GAP, self.width);
        let (size, line) = (self.size, self.line());
        for (((x, row), (indent, width)), (sample, text)) in
            places.into_iter().zip(parts).zip(self.items)
        {
            let middle = top + 6.0 + (row as f64 + 0.5) * line;
            if let Some(sample) = sample {
                drawing.push(Element::group(Point::new(x, middle)).child(sample));
            }
            let at = Point::new(x + indent, middle + size * 0.36);
            let text = text::clip(&text, size, false, width + 0.1);
            drawing.push(Element::text(at, size, text).fill(Colour::Ink2));
            drawing.width = drawing.width.max(x + indent + width);
        }
        drawing.height += height;
    }
}

/// Returns the different names of marks, in order of their first use.
pub(super) fn mark_names<'a>(marks: impl Iterator<Item = &'a PanelMark>) -> Vec<&'a str> {
    let mut names: Vec<&str> = Vec::new();
    for mark in marks {
        if !names.contains(&mark.name) {
            names.push(mark.name);
        }
    }
    names
}

/// A mark between two cells: a bar for the first name, a dashed line for the second of two.
pub(super) fn bar(kind: usize, top: Point, height: f64) -> Element {
    match kind {
        0 => Element::rect(top.moved(-1.5, 0.0), 3.0, height).fill(Colour::Settled),
        _ => {
            let line = Element::line(top, top.moved(0.0, height));
            line.stroke(Colour::Ink2, 1.5).dashed(2.0, 2.0)
        }
    }
}

/// Returns which [`bar`] stands for a mark.
pub(super) fn kind(names: &[&str], mark: &PanelMark) -> usize {
    usize::from(names.len() == 2 && names[1] == mark.name)
}
