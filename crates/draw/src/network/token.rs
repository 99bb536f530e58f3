//! A chip with a colour of its own. It looks the same on a card and in a message.

use crate::scale::SMALLEST;
use crate::{Area, Colour, Element, text};
use interleave_model::view::Chip;

/// The width that a stamp adds to its number.
const STAMP: f64 = 5.0;
/// The radius of the corners.
const CORNER: f64 = 5.0;

/// The width of the number before a chip's value; 0 if it has none.
pub(super) fn stamp_width(chip: &Chip) -> f64 {
    chip.stamp.as_ref().map_or(0.0, |(_, number)| text::width(number, SMALLEST, false) + STAMP)
}

/// Draws a chip with its text in rows of a font size and a height. A final one is filled with its
/// colour, and a tentative one is dashed.
pub(super) fn elements(
    chip: &Chip,
    rows: Vec<String>,
    font: (f64, f64),
    area: Area,
) -> Vec<Element> {
    let colour = chip.hue.map_or(Colour::Plain, Colour::generation);
    let (fill, ink) =
        if chip.tentative { (Colour::Paper, Colour::Ink) } else { (colour, Colour::OnGen) };
    let shape = Element::area(area).corner(CORNER);
    let mut out = vec![shape.clone().fill(fill)];

    let stamp = Area { width: stamp_width(chip), ..area };
    if let Some((_, number)) = &chip.stamp {
        out.push(Element::area(stamp).corner(CORNER).fill(colour).stroke(Colour::OnGen, 0.5));
        let at = stamp.middle().moved(0.0, SMALLEST * 0.36);
        out.push(Element::text(at, SMALLEST, number.clone()).middle().fill(Colour::OnGen));
    }
    let outline = shape.stroke(Colour::Ink2, 1.0);
    out.push(if chip.tentative { outline.dashed(3.0, 2.5) } else { outline });

    let middle = area.middle().moved(stamp.width / 2.0, 0.0);
    out.extend(Element::rows(rows, middle, font, true).into_iter().map(|row| row.fill(ink)));
    out
}
