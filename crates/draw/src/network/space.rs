//! Finds room for labels and messages, so that no text covers another.

use crate::{Area, Colour, Element, Point, between, text};

/// The font size of labels.
pub const LABEL_SIZE: f64 = 13.0;
/// The height of a label.
pub const LABEL_HEIGHT: f64 = 16.0;

/// The distance that a placed item keeps from others.
const CLEAR: f64 = 3.0;
/// An item gives way to at most this many obstacles in turn.
const PUSHES: usize = 3;

/// An area and the parts of it that are in use.
#[derive(Clone, Debug, Default)]
pub struct Space {
    bounds: Area,
    taken: Vec<Area>,
}

impl Space {
    /// An empty area.
    pub fn new(bounds: Area) -> Space {
        Space { bounds, taken: Vec::new() }
    }

    /// Marks an area as used.
    pub fn take(&mut self, area: Area) {
        self.taken.push(area);
    }

    /// Lets others use an area that was taken.
    pub(crate) fn release(&mut self, area: Area) {
        self.taken.retain(|other| *other != area);
    }

    /// Marks the texts of an element as used.
    pub fn take_texts(&mut self, element: &Element) {
        element.visit_texts(Point::default(), &mut |_, area| self.taken.push(area));
    }

    /// Takes the free place that is nearest to the wanted one, and at most `reach` away from it in
    /// either direction. The result changes smoothly with the wish, as long as no gap closes.
    pub fn claim(&mut self, wanted: Area, reach: (f64, f64)) -> Option<Area> {
        let mut best = None;
        self.search(wanted, wanted.at, reach, PUSHES, &mut best);
        self.taken.extend(best);
        best
    }

    /// Puts a line of text at the free place nearest to a point, if there is one within `reach`.
    pub fn label(
        &mut self,
        words: &str,
        bold: bool,
        at: Point,
        reach: (f64, f64),
    ) -> Option<Element> {
        let wanted = Area::around(at, text::width(words, LABEL_SIZE, bold), LABEL_HEIGHT);
        let at = self.claim(wanted, reach)?.middle().moved(0.0, LABEL_SIZE * 0.36);
        let line = Element::text(at, LABEL_SIZE, words).middle().stroke(Colour::Paper, 5.0);
        Some(if bold { line.bold() } else { line })
    }

    fn search(
        &self,
        mut area: Area,
        wanted: Point,
        reach: (f64, f64),
        pushes: usize,
        best: &mut Option<Area>,
    ) {
        let Area { width, height, .. } = area;
        let bounds = self.bounds;
        if width > bounds.width || height > bounds.height {
            return;
        }
        area.at.x = between(area.at.x, bounds.at.x, bounds.right() - width);
        area.at.y = between(area.at.y, bounds.at.y, bounds.bottom() - height);
        let Point { x, y } = area.at;
        let too_far = (x - wanted.x).abs() > reach.0 || (y - wanted.y).abs() > reach.1;
        let beaten = best.is_some_and(|best| best.at.distance(wanted) <= area.at.distance(wanted));
        if too_far || beaten {
            return;
        }

        let padded = area.grown(CLEAR - 0.5);
        let Some(obstacle) = self.taken.iter().find(|other| other.meets(padded)) else {
            *best = Some(area);
            return;
        };
        let around = obstacle.grown(CLEAR);
        let exits = [
            (x, around.at.y - height),
            (x, around.bottom()),
            (around.at.x - width, y),
            (around.right(), y),
        ];
        for (x, y) in exits.into_iter().filter(|_| pushes > 0) {
            self.search(Area { at: Point::new(x, y), ..area }, wanted, reach, pushes - 1, best);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_item_gives_way_by_the_shortest_distance_or_finds_no_room() {
        let mut space = Space::new(Area::new(200.0, 60.0));
        let wanted = Area::around(Point::new(100.0, 12.0), 80.0, 20.0);
        assert_eq!(space.claim(wanted, (0.0, 0.0)), Some(wanted));
        assert_eq!(space.claim(wanted, (40.0, 40.0)).map(|it| it.at), Some(Point::new(60.0, 25.0)));
        assert_eq!(space.claim(wanted, (40.0, 40.0)), None);
    }
}
