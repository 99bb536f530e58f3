//! Chains: boxes with arrows from one to the next.

use super::notes::Notes;
use super::{Room, boxes, flow};
use crate::{Colour, Drawing, Element, Point, text};
use interleave_model::view::ChainRow;

const ARROW: f64 = 26.0;
const GAP: f64 = 6.0;

/// Draws chains, one below the other. Where there is no room for all of them, the first are shown;
/// a single chain that is too long is shown from its end.
pub(super) fn chain(rows: &[ChainRow], room: &Room) -> Drawing {
    let lay = |size: f64| {
        let heads = rows.iter().map(|row| text::width(&row.head.label, size, true));
        let head = heads.fold(0.0, f64::max).min(room.width * 0.3).ceil();
        let left = if head > 0.0 { head + 12.0 } else { 0.0 };
        // Behind each box is room for an arrow.
        let most = room.width - left - ARROW;
        let spots = rows.iter().flat_map(|row| &row.spots);
        let wraps = spots.map(|spot| boxes::lines(spot, size, most).0.len()).max().unwrap_or(1);
        let height = boxes::height(wraps, size);
        let step = height + GAP;
        let mut notes = Notes::new(size, room);
        let mut lines = 0;
        let mut places = Vec::new();
        for row in rows {
            let width = |spot| boxes::width(spot, size).min(most);
            let widths: Vec<f64> = row.spots.iter().map(width).collect();
            let line = flow(&widths, ARROW, most);
            let next = lines + line.last().map_or(1, |(_, line)| line + 1);
            places.push((lines, widths, line));
            lines = next;
        }
        let (mut first, mut last) = (0, lines);
        if lines as f64 * step > room.height - notes.height() {
            let most = (room.height - notes.height() - notes.line() - GAP) / step;
            let most = most.max(1.0) as usize;
            (first, last) = if rows.len() == 1 { (lines - most, lines) } else { (0, most) };
            let all =
                places.iter().flat_map(|(top, _, line)| line.iter().map(move |it| top + it.1));
            let hidden = all.filter(|line| !(first..last).contains(line)).count();
            notes.say(match first {
                0 => format!("↓ {hidden} more"),
                _ => format!("← {hidden} earlier"),
            });
        }
        ((size, (left, height), places, first..last, notes), last - first == lines)
    };
    let ((size, (left, height), places, shown, notes), _) = room.fit(lay);
    let mut drawing = Drawing::new(0.0, 0.0, "");
    let y = |line: usize| (line - shown.start) as f64 * (height + GAP);
    for (row, (top, widths, line)) in rows.iter().zip(places) {
        let baseline = height / 2.0 + size * 0.36;
        if !row.head.label.is_empty() && shown.contains(&top) {
            let label = text::clip(&row.head.label, size, true, left - 11.0);
            let text = Element::text(Point::new(0.0, y(top) + baseline), size, label).bold();
            let head = Element::group(Point::default()).child(text);
            drawing.push(room.button(head, row.head.of, &row.head.label));
            drawing.width = drawing.width.max(left);
            drawing.height = drawing.height.max(y(top) + height);
        }
        for (place, ((spot, width), (x, line))) in
            row.spots.iter().zip(widths).zip(line).enumerate()
        {
            if !shown.contains(&(top + line)) {
                continue;
            }
            let at = Point::new(left + x, y(top + line));
            drawing.push(boxes::draw(spot, room, at, (width, height), size));
            if place + 1 < row.spots.len() {
                let from = at.moved(width + 5.0, height / 2.0);
                drawing.push(arrow(from, from.moved(ARROW - 11.0, 0.0)));
            }
            drawing.width = drawing.width.max(at.x + width + ARROW);
            drawing.height = drawing.height.max(at.y + height);
        }
    }
    notes.draw(&mut drawing);
    drawing
}

fn arrow(from: Point, to: Point) -> Element {
    let (up, down) = (to.moved(-4.0, -3.5), to.moved(-4.0, 3.5));
    Element::path(format!("M{from}L{to}M{up}L{to}L{down}")).stroke(Colour::Ink3, 1.5)
}
