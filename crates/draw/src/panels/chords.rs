//! Arrows across a ring. They bend towards its middle, so that those between neighbours show too.

use super::covered;
use crate::{Area, Colour, Element, Point};
use interleave_model::view::{RingArrow, Tone};

/// How far the control point of an arrow moves from its middle towards that of the ring.
const BEND: f64 = 0.55;
/// The length and half the width of an arrow's head.
const HEAD: (f64, f64) = (9.0, 4.0);
/// The places along an arrow that its label tries.
const LABEL_PLACES: [f64; 4] = [0.5, 0.7, 0.3, 0.85];

/// Draws arrows between their `ends`, from which they keep the distance `rim`. Labels go where
/// nothing is `taken`, those of the last arrows first.
pub(super) fn draw(
    arrows: &[RingArrow],
    ends: &dyn Fn(&RingArrow) -> [Point; 2],
    (middle, rim): (Point, f64),
    size: f64,
    taken: &mut Vec<Area>,
) -> Element {
    let (mut lines, mut labels) = (Vec::new(), Vec::new());
    for arrow in arrows.iter().rev().filter(|arrow| arrow.from != arrow.to) {
        let [from, to] = ends(arrow);
        let control = from.towards(to, 0.5).towards(middle, BEND);
        let inward = |end: Point, by: f64| end.towards(control, by / end.distance(control).max(by));
        let (start, tip, neck) = (inward(from, rim), inward(to, rim), inward(to, rim + HEAD.0));

        let is_plain = matches!(arrow.tone, Tone::Neutral | Tone::Following | Tone::Down);
        let (colour, width) =
            if is_plain { (Colour::Ink3, 1.25) } else { (arrow.tone.colour(), 2.5) };
        let (dx, dy) = ((tip.y - neck.y) * HEAD.1 / HEAD.0, (neck.x - tip.x) * HEAD.1 / HEAD.0);
        let head = format!("M{tip}L{}L{}Z", neck.moved(dx, dy), neck.moved(-dx, -dy));
        lines.push(Element::path(head).fill(colour));
        let line = Element::path(format!("M{start}Q{control} {neck}")).stroke(colour, width);
        lines.push(if arrow.tone == Tone::Down { line.dashed(3.0, 3.0) } else { line });

        let on_curve =
            |part| start.towards(control, part).towards(control.towards(neck, part), part);
        let places = LABEL_PLACES.map(|part| on_curve(part).moved(0.0, size * 0.36));
        let is_free =
            |at: &Point| !taken.iter().any(|it| it.meets(covered(*at, &arrow.label, size)));
        if let Some(at) = places.into_iter().find(is_free).filter(|_| !arrow.label.is_empty()) {
            taken.push(covered(at, &arrow.label, size));
            let label = Element::text(at, size, &*arrow.label).middle().stroke(Colour::Paper, 4.0);
            labels.push(if is_plain {
                label.fill(Colour::Ink2)
            } else {
                label.fill(arrow.tone.ink())
            });
        }
    }
    let children = lines.into_iter().rev().chain(labels).collect();
    Element { children, ..Element::group(Point::default()) }
}
