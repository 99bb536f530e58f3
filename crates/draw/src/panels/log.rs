//! Logs: boxes with their index above, in lines, and marks behind the boxes.

use super::notes::{Notes, bar, kind, mark_names};
use super::{Room, SMALLEST, boxes, count, flow};
use crate::{Colour, Drawing, Element, Point};
use interleave_model::view::{Cell, PanelMark, Spot, show_generation};

const GAP: f64 = 8.0;

/// Draws a log. Where there is no room for all of it, the latest lines are shown.
pub(super) fn log(cells: &[Cell], marks: &[PanelMark], room: &Room) -> Drawing {
    let spots: Vec<Spot> = cells.iter().map(spot).collect();
    let names = mark_names(marks.iter());
    let lay = |size: f64| {
        // Marks may stand before the first and behind the last cell of a line.
        let width = room.width - GAP * 2.0;
        let widths = spots.iter().map(|spot| boxes::width(spot, size).min(width));
        let widths: Vec<f64> = widths.collect();
        let places = flow(&widths, GAP, width);
        let lines = places.last().map_or(0, |(_, line)| line + 1);
        let step = index_height(size) + boxes::height(1, size) + GAP;
        let mut notes = Notes::new(size, room);
        notes.marks(&names);
        let mut first = 0;
        if lines as f64 * step > room.height - notes.height() {
            let most = (room.height - notes.height() - notes.line() - GAP) / step;
            first = lines - most.max(1.0) as usize;
            let hidden = places.iter().filter(|(_, line)| *line < first).count();
            notes.say(format!("← {}", count(hidden, "earlier entry", "earlier entries")));
        }
        ((size, widths, places, first, notes), first == 0)
    };
    let ((size, widths, places, first, notes), _) = room.fit(lay);
    let (index, height, small) =
        (index_height(size), boxes::height(1, size), (size - 1.0).max(SMALLEST));
    let mut drawing = Drawing::new(0.0, 0.0, "");
    for (((spot, cell), (x, line)), width) in spots.iter().zip(cells).zip(places).zip(widths) {
        let Some(line) = line.checked_sub(first) else { continue };
        let at = Point::new(x + GAP, line as f64 * (index + height + GAP));
        let number = Element::text(at.moved(width / 2.0, size), small, cell.index.to_string());
        drawing.push(number.middle().fill(Colour::Ink3));
        drawing.push(boxes::draw(spot, room, at.moved(0.0, index), (width, height), size));
        for mark in marks {
            let x = match () {
                () if mark.index == cell.index => width + GAP / 2.0,
                () if mark.index + 1 == cell.index && cell.index == cells[0].index => -GAP / 2.0,
                () => continue,
            };
            let kind = kind(&names, mark);
            let at = at.moved(x + kind as f64 * 2.5, index - 2.0);
            drawing.push(bar(kind, at, height + 4.0).label(mark.name));
        }
        drawing.width = drawing.width.max(at.x + width + GAP);
        drawing.height = drawing.height.max(at.y + index + height + 4.0);
    }
    notes.draw(&mut drawing);
    drawing
}

fn index_height(size: f64) -> f64 {
    (size * 1.4).round()
}

fn spot(cell: &Cell) -> Spot {
    let generation = show_generation(cell.generation);
    let tag = if generation == cell.label { String::new() } else { generation };
    let spot = Spot::new(cell.index, &*cell.label).tag(tag).detail(&*cell.detail);
    spot.generation(cell.generation).tone(cell.tone)
}
