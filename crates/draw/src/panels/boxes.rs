//! Boxes with a label: entries of a log, cells of a matrix, links of a chain, nodes of a tree.
//!
//! The colour of a box is that of its generation; its border says what it means. So a committed
//! entry has full colour and a solid border, and one that may still be lost is pale and dashed.

use super::Room;
use crate::{Colour, Element, Point, text};
use interleave_model::view::{Pointer, Spot, Tone};

/// The maximum number of lines of a label.
const LINES_MAX: usize = 3;

fn padding(size: f64) -> f64 {
    (size * 0.45).round()
}

fn bold(spot: &Spot) -> bool {
    spot.strong || matches!(spot.tone, Tone::Settled | Tone::Violated)
}

/// Returns the width of the tag with its own padding; 0 without a tag.
fn tag_width(spot: &Spot, size: f64) -> f64 {
    match spot.tag.is_empty() {
        true => 0.0,
        false => text::width(&spot.tag, size, true) + padding(size) * 1.5,
    }
}

/// Returns the width of a box whose label stands on one line.
pub(super) fn width(spot: &Spot, size: f64) -> f64 {
    let label = text::width(&spot.label, size, bold(spot)) + padding(size) * 2.0;
    (tag_width(spot, size) + label).max(24.0).ceil()
}

/// Returns the width of a box whose label has a line for each word. Very long words are clipped.
pub(super) fn least(spot: &Spot, size: f64) -> f64 {
    let words = spot.label.split_whitespace().map(|word| text::width(word, size, bold(spot)));
    let word = words.fold(0.0, f64::max).min(size * 9.0);
    (tag_width(spot, size) + word + padding(size) * 2.0).max(24.0).ceil()
}

/// Returns the lines of a label in a box of that width, and whether all of it is there.
pub(super) fn lines(spot: &Spot, size: f64, width: f64) -> (Vec<String>, bool) {
    let room = width - tag_width(spot, size) - padding(size) * 2.0 + 0.1;
    wrap(&spot.label, size, bold(spot), room)
}

/// Breaks a text into a few lines of at most that width, and returns whether all of it is there.
pub(super) fn wrap(label: &str, size: f64, bold: bool, room: f64) -> (Vec<String>, bool) {
    if text::width(label, size, bold) <= room {
        return (vec![label.to_string()], true);
    }
    let mut lines = text::wrap(label, size, bold, room);
    let mut whole = true;
    if lines.len() > LINES_MAX {
        let rest = lines.split_off(LINES_MAX - 1).join(" ");
        lines.push(rest);
    }
    for line in &mut lines {
        let clipped = text::clip(line, size, bold, room);
        whole &= clipped == *line;
        *line = clipped;
    }
    (lines, whole)
}

/// Returns the height of a box with so many lines. One line is high enough for a finger.
pub(super) fn height(lines: usize, size: f64) -> f64 {
    (size * 1.75).max(24.0).round() + lines.saturating_sub(1) as f64 * step(size)
}

/// Returns the distance of two lines.
pub(super) fn step(size: f64) -> f64 {
    (size * 1.25).round()
}

/// Returns the baseline of the first of some lines that stand in the middle of a height.
pub(super) fn first_baseline(lines: usize, height: f64, size: f64) -> f64 {
    height / 2.0 + size * 0.36 - (lines - 1) as f64 * step(size) / 2.0
}

/// Returns the accessible name of a box: the node that it leads to, what can be read on it, and the
/// same in full.
fn name(spot: &Spot, room: &Room) -> String {
    let (mut name, label) = (spot.text(), format!("{} {}", spot.tag, spot.label));
    if !name.contains(label.trim()) {
        name = format!("{}: {name}", label.trim());
    }
    match spot.of {
        Some(Pointer::Node(node)) if !name.contains(&room.names.name(node)) => {
            format!("{}: {name}", room.names.name(node))
        }
        _ => name,
    }
}

/// Draws a box.
pub(super) fn draw(spot: &Spot, room: &Room, at: Point, area: (f64, f64), size: f64) -> Element {
    let (width, height) = area;
    let origin = Point::default();
    let rect = |colour: Colour| Element::rect(origin, width, height).corner(3.0).fill(colour);
    let settled = spot.tone == Tone::Settled;
    let colour = spot.generation.map(Colour::generation);
    let mut group = room.leads(Element::group(at), spot.of, &name(spot, room));
    let strength = match () {
        () if settled => 1.0,
        () if spot.strong => 0.55,
        () => 0.25,
    };
    match colour {
        _ if spot.tone == Tone::Violated => group.push(rect(Colour::ViolatedFill)),
        Some(colour) => {
            // Hides lines that would cross the label.
            if strength < 1.0 {
                group.push(rect(Colour::Paper));
            }
            group.push(rect(colour).opacity(strength));
        }
        // The click target.
        None => group.push(rect(Colour::Paper)),
    }
    let full = settled && colour.is_some();
    let ink = if full { Colour::OnGen } else { Colour::Ink };
    let tag = tag_width(spot, size);
    if tag > 0.0 {
        // The tag keeps the full colour, the label has a paler background.
        let label = Element::rect(Point::new(tag, 0.0), width - tag, height).corner(3.0);
        group.push(label.fill(Colour::Paper).opacity(0.62));
        let at = Point::new(tag / 2.0, height / 2.0 + size * 0.36);
        group.push(Element::text(at, size, &*spot.tag).bold().middle().fill(ink));
    }
    group.push(border(spot, Element::rect(origin, width, height).corner(3.0)));
    let (lines, _) = lines(spot, size, width);
    let ink = if tag > 0.0 { Colour::Ink } else { ink };
    let first = first_baseline(lines.len(), height, size);
    for (line, text) in lines.into_iter().enumerate() {
        let at = Point::new((tag + width) / 2.0, first + line as f64 * step(size));
        let text = Element::text(at, size, text).middle().fill(ink);
        group.push(if bold(spot) { text.bold() } else { text });
    }
    group
}

/// Styles the outline of a box or a node.
pub(super) fn border(spot: &Spot, outline: Element) -> Element {
    match spot.tone {
        Tone::Settled if spot.generation.is_some() => outline.stroke(Colour::Ink, 1.2),
        Tone::Settled => outline.stroke(Colour::Settled, 1.5),
        Tone::Leading => outline.stroke(Colour::Leading, 2.0),
        Tone::Violated => outline.stroke(Colour::Violated, 2.5),
        Tone::Trying => outline.stroke(Colour::Trying, 1.5).dashed(4.0, 3.0),
        Tone::Suspect => outline.stroke(Colour::Suspect, 1.5).dashed(2.0, 2.0),
        Tone::Down => outline.stroke(Colour::Ink3, 1.0).dashed(1.0, 3.0),
        _ if spot.generation.is_some() => outline.stroke(Colour::Edge, 1.0).dashed(3.0, 2.0),
        _ => outline.stroke(Colour::Line, 1.0),
    }
}
