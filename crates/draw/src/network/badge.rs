//! The badge of a generation: the number of a term or a ballot.

use crate::scale::SMALLEST;
use crate::{Colour, Element, Point, text};
use interleave_model::view::show_generation;

/// The width of a generation's badge.
pub fn badge_width(generation: u64, height: f64) -> f64 {
    let size = (height * 0.72).max(SMALLEST);
    (text::width(&show_generation(generation), size, true) + height * 0.5).max(height)
}

/// The number of a generation (a term, a ballot) in its colour, around a point. Nothing else looks
/// like this, so that the number is not taken for an index or a value.
pub fn badge(at: Point, generation: u64, height: f64) -> Element {
    let (width, size) = (badge_width(generation, height), (height * 0.72).max(SMALLEST));
    let corner = Point::new(-width / 2.0, -height / 2.0);
    let ground = Element::rect(corner, width, height).corner(height / 2.0);
    let ground = ground.fill(Colour::generation(generation)).stroke(Colour::OnGen, 1.0);
    let number = Element::text(middle(size), size, show_generation(generation)).bold().middle();
    Element::group(at).class("badge").child(ground).child(number.fill(Colour::OnGen))
}

/// Moves a centred text down so that its capitals stand in the middle.
pub(super) fn middle(size: f64) -> Point {
    Point::new(0.0, size * 0.36)
}
