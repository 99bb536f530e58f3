//! The icons of cards, each about 16 units wide, with its middle as the origin.

use crate::{Colour, Element, Point};
use interleave_model::view::Icon;

/// The sign of a crashed node.
pub const CRASHED: &str = "M-5.5 -5.5L5.5 5.5M5.5 -5.5L-5.5 5.5";
/// The sign of a paused node.
pub const PAUSED: &str = "M-3 -6V6M3 -6V6";
/// The sign of a node that violates a property.
pub const VIOLATING: &str = "M0 -7L7.5 6.5H-7.5ZM0 -2V1.8M0 3.2V4.8";

/// The outline of an icon.
#[deny(clippy::wildcard_enum_match_arm)]
pub fn path(icon: Icon) -> &'static str {
    match icon {
        Icon::Server => "M-7 -6.5H7V-1H-7ZM-7 1H7V6.5H-7ZM-4.8 -3.7h2M-4.8 3.8h2",
        Icon::Store => {
            "M-6.5 -4.5a6.5 2.5 0 1 0 13 0a6.5 2.5 0 1 0 -13 0V4.5a6.5 2.5 0 0 0 13 0V-4.5\
             M-6.5 0a6.5 2.5 0 0 0 13 0"
        }
        Icon::Person => {
            "M-3.2 -3.5a3.2 3.2 0 1 0 6.4 0a3.2 3.2 0 1 0 -6.4 0M-6.5 7a6.5 5.5 0 0 1 13 0"
        }
        Icon::Hub => "M-3 -7H3V-2H-3ZM0 -2V7M-6 7V2.5H6V7",
        Icon::Lock => "M-5.5 -1H5.5V7H-5.5ZM-3.5 -1V-3.5a3.5 3.5 0 0 1 7 0V-1M0 1.8V4.2",
        Icon::Watcher => "M-7.5 0Q0 -10 7.5 0Q0 10 -7.5 0ZM-2 0a2 2 0 1 0 4 0a2 2 0 1 0 -4 0",
        Icon::Balancer => "M-7.5 0H7M7 -5.5H2L-2.5 0L2 5.5H7",
        Icon::Queue => "M-7.5 -4.5H7V4.5H-7.5M3 -4.5V4.5M-1 -4.5V4.5",
        Icon::Clock => "M-6.5 0a6.5 6.5 0 1 0 13 0a6.5 6.5 0 1 0 -13 0M0 -3.8V0L2.8 1.8",
        _ => path(Icon::Server),
    }
}

/// Draws an outline around a point.
pub fn icon(path: &str, at: Point, colour: Colour) -> Element {
    let width = if path == CRASHED || path == PAUSED { 2.4 } else { 1.4 };
    Element::group(at).class("sign").child(Element::path(path).stroke(colour, width))
}
