//! Tables of keys and values.

use super::notes::Notes;
use super::{Room, boxes, count};
use crate::{Colour, Drawing, Element, Point, text};

/// Draws a table.
pub(super) fn table(rows: &[(String, String)], room: &Room) -> Drawing {
    let lay = |size: f64| {
        let widest = |width: &dyn Fn(&(String, String)) -> f64| {
            rows.iter().map(width).fold(0.0, f64::max).ceil()
        };
        let keys = widest(&|(key, _)| text::width(key, size, false)).min(room.width * 0.4);
        let left = keys + size * 1.5;
        let values = widest(&|(_, value)| text::width(value, size, true)).min(room.width - left);
        let mut whole = true;
        let mut wrap = |text: &str, bold: bool, width: f64| {
            let (lines, fits) = boxes::wrap(text, size, bold, width + 0.1);
            whole &= fits;
            lines
        };
        let cells =
            rows.iter().map(|(key, value)| [wrap(key, false, keys), wrap(value, true, values)]);
        let cells: Vec<[Vec<String>; 2]> = cells.collect();
        let mut notes = Notes::new(size, room);
        let (mut shown, mut height) = (0, 0.0);
        for cells in &cells {
            let next = row_height(cells, size);
            // The note takes a line as well.
            let spare = if shown + 1 < rows.len() { size * 2.5 } else { 0.0 };
            if shown > 0 && height + next + spare > room.height {
                break;
            }
            (shown, height) = (shown + 1, height + next);
        }
        if shown < rows.len() {
            whole = false;
            notes.say(format!("↓ {}", count(rows.len() - shown, "more row", "more rows")));
        }
        ((size, left, values, cells, shown, notes), whole)
    };
    let ((size, left, values, cells, shown, notes), _) = room.fit(lay);
    let mut drawing = Drawing::new(left + values, 0.0, "");
    for (cells, (key, value)) in cells.iter().zip(rows).take(shown) {
        let (top, height) = (drawing.height, row_height(cells, size));
        if top > 0.0 {
            let line = Element::line(Point::new(0.0, top), Point::new(drawing.width, top));
            drawing.push(line.stroke(Colour::Line, 1.0));
        }
        let mut row = Element::group(Point::new(0.0, top)).label(format!("{key}: {value}"));
        for (lines, x) in cells.iter().zip([0.0, left]) {
            for (line, text) in lines.iter().enumerate() {
                let at = Point::new(x, size * 1.4 + line as f64 * step(size));
                let text = Element::text(at, size, &**text);
                row.push(if x > 0.0 { text.bold() } else { text.fill(Colour::Ink2) });
            }
        }
        drawing.push(row);
        drawing.height += height;
    }
    notes.draw(&mut drawing);
    drawing
}

fn step(size: f64) -> f64 {
    (size * 1.3).round()
}

fn row_height([key, value]: &[Vec<String>; 2], size: f64) -> f64 {
    let lines = key.len().max(value.len());
    (size * 2.0).round() + (lines - 1) as f64 * step(size)
}
