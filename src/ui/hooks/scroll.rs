//! Scrolls within this document. `scrollIntoView` would also scroll a page that embeds it.

use web_sys::Element;

use super::browser;

/// An edge of the visible area.
#[derive(Clone, Copy)]
pub enum Edge {
    /// The upper edge.
    Top,
    /// The lower edge.
    Bottom,
}

/// Scrolls the area around an element until the element is at an edge, less its `scroll-margin`.
pub fn align(element: &Element, edge: Edge) {
    if let Some((area, distance)) = way_to(element, edge) {
        area.scroll_by_with_x_and_y(0.0, distance);
    }
}

/// Scrolls back to an element whose top has passed the upper edge.
pub fn back_to(element: &Element) {
    if let Some((area, distance)) = way_to(element, Edge::Top) {
        area.scroll_by_with_x_and_y(0.0, distance.min(0.0));
    }
}

/// Returns the area around an element, and how far it must scroll to have the element at an edge.
fn way_to(element: &Element, edge: Edge) -> Option<(Element, f64)> {
    let (area, place) = (scrolling_area(element)?, element.get_bounding_client_rect());
    // The rectangle of the root element moves when it scrolls, and the window stays.
    let is_root = area.parent_element().is_none();
    let top = if is_root { 0.0 } else { area.get_bounding_client_rect().top() };
    let bottom = top + f64::from(area.client_height());

    let distance = match edge {
        Edge::Top => place.top() - pixels(element, "scroll-margin-top") - top,
        Edge::Bottom => place.bottom() + pixels(element, "scroll-margin-bottom") - bottom,
    };
    Some((area, distance))
}

/// Returns the nearest ancestor that scrolls by itself, or else the root element.
fn scrolling_area(element: &Element) -> Option<Element> {
    let scrolls =
        |area: &Element| matches!(style(area, "overflow-y").as_deref(), Some("auto" | "scroll"));
    let mut ancestors = std::iter::successors(element.parent_element(), |of| of.parent_element());
    ancestors.find(|area| scrolls(area) || area.parent_element().is_none())
}

fn style(element: &Element, property: &str) -> Option<String> {
    browser::window()?.get_computed_style(element).ok()??.get_property_value(property).ok()
}

fn pixels(element: &Element, property: &str) -> f64 {
    let value = js_sys::parse_float(&style(element, property).unwrap_or_default());
    if value.is_nan() { 0.0 } else { value }
}
