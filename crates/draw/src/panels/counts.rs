//! Large numbers, each with its bar against a total.

use super::{Room, SMALLEST, boxes};
use crate::{Colour, Drawing, Element, Point, text};
use interleave_model::view::Count;

const BAR: f64 = 8.0;
/// The least width of a column, in units of the font size.
const COLUMN: f64 = 15.0;

/// The least width of a number with its texts beside it.
const BESIDE: f64 = 240.0;

/// Draws the numbers, side by side where there is room for it.
pub(super) fn counts(counts: &[Count], room: &Room) -> Drawing {
    let lay = |size: f64| {
        let gap = size * 2.0;
        let columns = ((room.width + gap) / (COLUMN * size + gap)).max(1.0) as usize;
        let columns = columns.min(counts.len());
        let width = (room.width + gap) / columns as f64 - gap;
        let width = width.min(COLUMN * size * 1.4);
        let texts: Vec<[Vec<String>; 2]> =
            counts.iter().map(|count| texts(count, size, width)).collect();
        let heights = texts.iter().map(|texts| height(texts, size)).fold(0.0, f64::max);
        let rows = counts.len().div_ceil(columns);
        let whole = rows as f64 * (heights + size) - size <= room.height;
        ((size, columns, width, heights, texts), whole)
    };
    let ((size, columns, width, height, texts), _) = room.fit(lay);
    let rows = counts.len().div_ceil(columns);
    let rows = rows.min(((room.height + size) / (height + size)).max(1.0) as usize);
    let mut drawing = Drawing::new(
        columns as f64 * (width + size * 2.0) - size * 2.0,
        rows as f64 * (height + size) - size,
        "",
    );
    for (place, (count, texts)) in counts.iter().zip(texts).take(rows * columns).enumerate() {
        let (column, row) = ((place % columns) as f64, (place / columns) as f64);
        let at = Point::new(column * (width + size * 2.0), row * (height + size));
        drawing.push(one(count, texts, at, size, width));
    }
    drawing
}

/// Draws as many numbers as fit into a line, each as high as the line, with its texts to the right.
pub(super) fn line(counts: &[Count], room: &Room) -> Drawing {
    let shown = ((room.width / BESIDE).max(1.0) as usize).min(counts.len());
    let width = room.width / shown as f64;
    let mut drawing = Drawing::new(room.width, room.height, "");
    for (place, count) in counts.iter().take(shown).enumerate() {
        let left = width * place as f64;
        let (number, colour) = (count.number.to_string(), count.tone.ink());
        let large = (room.height * 1.1).min(width * 0.55 / text::width(&number, 1.0, true));
        let x = left + text::width(&number, large, true) + large * 0.15;
        let middle = room.height / 2.0;
        let at = Point::new(left, middle + large * 0.36);
        drawing.push(Element::text(at, large, number).bold().fill(colour));
        let lay = |size: f64| {
            let space = left + width - x - 8.0;
            let label = match count.total {
                0 => count.label.clone(),
                total => format!("of {total} {}", count.label),
            };
            let (label, all) = boxes::wrap(&label, size, true, space);
            let (detail, too) =
                boxes::wrap(&count.detail, (size - 1.0).max(SMALLEST), false, space);
            let lines = label.len() + detail.len();
            let fits = all && too && lines as f64 * boxes::step(size) <= room.height;
            ((size, label, detail), fits)
        };
        let ((size, label, detail), _) = room.fit(lay);
        let (lines, step) = (label.len() + detail.len(), boxes::step(size));
        let first = boxes::first_baseline(lines, room.height, size);
        let all = label.into_iter().map(|line| (true, line));
        let all = all.chain(detail.into_iter().map(|line| (false, line)));
        for (nth, (bold, line)) in all.enumerate() {
            let at = Point::new(x, first + step * nth as f64);
            drawing.push(match bold {
                true => Element::text(at, size, line).bold(),
                false => Element::text(at, (size - 1.0).max(SMALLEST), line).fill(Colour::Ink2),
            });
        }
    }
    drawing
}

fn one(count: &Count, texts: [Vec<String>; 2], at: Point, size: f64, width: f64) -> Element {
    let (number, colour) = (count.number.to_string(), count.tone.ink());
    // Large, but never wider than its column.
    let large = (size * 3.0).min(width / text::width(&number, 1.0, true));
    let mut y = size * 2.7;
    let number = Element::text(Point::new(0.0, y), large, number).bold().fill(colour);
    let mut group = Element::group(at).child(number);
    y += size * 0.3;
    let [label, detail] = texts;
    for (bold, lines) in [(true, label), (false, detail)] {
        for text in lines {
            y += step(size);
            let text = Element::text(Point::new(0.0, y), size, text);
            group.push(if bold { text.bold() } else { text.fill(Colour::Ink2) });
        }
    }
    if count.total == 0 {
        return group;
    }
    y += size * 0.6;
    let part = (count.number as f64 / count.total as f64).min(1.0);
    let bar = |width| Element::rect(Point::new(0.0, y), width, BAR).corner(BAR / 2.0);
    group.push(bar(width).fill(Colour::Line).label(format!("{} of {}", count.number, count.total)));
    if count.number > 0 {
        group.push(bar((width * part).max(BAR)).fill(colour));
    }
    group
}

fn texts(count: &Count, size: f64, width: f64) -> [Vec<String>; 2] {
    let wrap = |text: &str, bold| match text.is_empty() {
        true => Vec::new(),
        false => boxes::wrap(text, size, bold, width).0,
    };
    [wrap(&count.label, true), wrap(&count.detail, false)]
}

fn step(size: f64) -> f64 {
    (size * 1.35).round()
}

fn height([label, detail]: &[Vec<String>; 2], size: f64) -> f64 {
    size * 3.0 + (label.len() + detail.len()) as f64 * step(size) + size * 0.6 + BAR
}
