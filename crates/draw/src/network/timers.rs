//! The timers of cards: a bar for each and, if it is pinned, the time that is left.

use super::layout::Layout;
use super::node::timer_bar;
use crate::scale::SMALLEST;
use crate::scene::{Scene, SharedNode};
use crate::{Area, Colour, Element, Point};
use interleave_model::types::{MILLISECOND, Time};
use interleave_scenario::thing::Part;

/// The height of a pinned bar.
const THICK: f64 = 5.0;

/// The bars of the timers that cards show, at a time.
pub fn timers(scene: &Scene, layout: &Layout, now: f64) -> Vec<Element> {
    let draw = |node: &SharedNode| {
        let (bar, left, colour) = timer_bar(scene, layout, node, now)?;
        let (card, size) = (&scene.board.cards[node.id.index()], layout.card(node.id)?);
        let has_line = card.pins.timer && size.lines > 0;
        let bar = if has_line { bar.inset([0.0, bar.height - THICK, 0.0, 0.0]) } else { bar };
        let part = |width: f64| Element::area(Area { width, ..bar }).corner(bar.height / 2.0);
        let mut bars =
            vec![part(bar.width).fill(Colour::Line), part(bar.width * left).fill(colour)];
        if !card.pins.timer {
            return Some(bars);
        }
        let due = node.timers.iter().find(|timer| Some(timer.name) == card.timer)?.due_at;
        let words = time_left(due.saturating_sub(now as Time));
        let text = |at, words: &str| Element::text(at, SMALLEST * size.zoom, words).bold();
        let group = Element::group(Point::default()).of(Part::Timer.word()).of_node(node.id);
        if has_line {
            let words = text(bar.at.moved(0.0, -4.0), &words);
            return Some(vec![Element { children: bars, ..group }.child(words)]);
        }
        // On a card without lines, the time stands beside the name.
        let (name, card) = (scene.cast.name(node.id), layout.rect(node.id));
        let words = match size.has_beside(name, "999 ms left") {
            true => &words,
            false => words.trim_end_matches(" left"),
        };
        let at = Point::new(card.right(), card.at.y).moved(-8.0 * size.zoom, 19.0 * size.zoom);
        bars.extend(size.has_beside(name, words).then(|| group.child(text(at, words).end())));
        Some(bars)
    };
    scene.nodes.iter().filter_map(draw).flatten().collect()
}

fn time_left(us: Time) -> String {
    match us.div_ceil(MILLISECOND) {
        ms @ ..1_000 => format!("{ms} ms left"),
        ms => format!("{}.{} s left", ms / 1_000, ms % 1_000 / 100),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_time_left_is_in_milliseconds_and_then_in_tenths_of_a_second() {
        assert_eq!(time_left(1), "1 ms left");
        assert_eq!(time_left(999_000), "999 ms left");
        assert_eq!(time_left(999_001), "1.0 s left");
        assert_eq!(time_left(1_050_000), "1.0 s left");
        assert_eq!(time_left(12_500_000), "12.5 s left");
    }
}
