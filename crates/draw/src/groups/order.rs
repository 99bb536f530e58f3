//! Places the cards within their lines, so that few links cross and most are straight.
//!
//! Lines are sorted by the mean place of each card's neighbours, forth and back. Then neighbours in a
//! line swap as long as that helps, and at last each card moves towards those that it talks to.

use super::graph::{Edge, Graph};
use super::grid::Line;
use super::route::passes;
use crate::{Area, Point, between};
use interleave_model::sort::SortShort;

/// How often all lines are sorted, and how often their cards move.
const SWEEPS: usize = 8;
/// With more edges than this, trying swaps takes too long.
const SWAPPED_MAX: usize = 100;
/// The place of a card that stands in no line.
const ASIDE: Point = Point::new(-1e4, -1e4);

/// Returns the middle of each card, with `x` along the stage and `y` across it. `card` is the size of
/// a card in the same terms.
pub fn order(graph: &Graph, lines: Vec<Line>, card: [f64; 2]) -> Vec<Point> {
    let at = vec![ASIDE; graph.vertices.len()];
    let mut order = Order { edges: graph.evident().copied().collect(), lines, at, card };
    (0..order.lines.len()).for_each(|line| order.centre(line));
    if graph.is_composed {
        order.sort();
        if order.edges.len() <= SWAPPED_MAX {
            order.swap();
        }
        order.align();
    }
    order.at
}

struct Order {
    edges: Vec<Edge>,
    lines: Vec<Line>,
    at: Vec<Point>,
    card: [f64; 2],
}

impl Order {
    fn centre(&mut self, line: usize) {
        let Line { cards, at, first, places, pitch } = &self.lines[line];
        let free = (places - cards.len()) as f64;
        for (nth, card) in cards.iter().enumerate() {
            self.at[*card] = Point::new(*at, first + pitch * (nth as f64 + free / 2.0));
        }
    }

    /// The mean place of a card's callers, of its callees, or of both.
    fn wish(&self, card: usize, (callers, callees): (bool, bool)) -> Option<f64> {
        let other = |edge: &Edge| match () {
            () if callers && edge.to == card => Some(self.at[edge.from].y),
            () if callees && edge.from == card => Some(self.at[edge.to].y),
            () => None,
        };
        let places = self.edges.iter().filter_map(other);
        let (sum, count) = places.fold((0.0, 0.0), |(sum, count), y| (sum + y, count + 1.0));
        (count > 0.0).then(|| sum / count)
    }

    fn sort(&mut self) {
        let cards = |order: &Order| Vec::from_iter(order.lines.iter().map(|it| it.cards.clone()));
        let mut best = (self.cost(), cards(self));
        for sweep in 0..SWEEPS {
            let (forth, count) = (sweep % 2 == 0, self.lines.len());
            for line in (0..count).map(|nth| if forth { nth } else { count - 1 - nth }) {
                let key = |card: &usize| {
                    // Cards without any link stand at the end, out of the way.
                    let own = self.wish(*card, (true, true)).map(|_| self.at[*card].y);
                    self.wish(*card, (forth, !forth)).or(own).map_or(i64::MAX, |y| y.round() as i64)
                };
                let mut keyed =
                    Vec::from_iter(self.lines[line].cards.iter().map(|it| (key(it), *it)));
                keyed.sort_short_by_key(|(key, _)| *key);
                self.lines[line].cards = keyed.into_iter().map(|(_, card)| card).collect();
                self.centre(line);
            }
            let cost = self.cost();
            if cost < best.0 || sweep == 0 && cost == best.0 {
                best = (cost, cards(self));
            }
        }
        for (line, cards) in best.1.into_iter().enumerate() {
            self.lines[line].cards = cards;
            self.centre(line);
        }
    }

    fn swap(&mut self) {
        let mut cost = self.cost();
        for _ in 0..SWEEPS {
            let before = cost;
            for line in 0..self.lines.len() {
                for nth in 1..self.lines[line].cards.len() {
                    self.exchange(line, nth);
                    match self.cost() {
                        less if less < cost => cost = less,
                        _ => self.exchange(line, nth),
                    }
                }
            }
            if cost == before {
                break;
            }
        }
    }

    fn exchange(&mut self, line: usize, nth: usize) {
        self.lines[line].cards.swap(nth - 1, nth);
        self.centre(line);
    }

    /// Moves the cards of each line towards their neighbours, unless that adds crossings.
    fn align(&mut self) {
        let mut cost = self.cost();
        for sweep in 0..SWEEPS {
            for line in 0..self.lines.len() {
                let before = self.at.clone();
                self.settle(line, (true, sweep > 0));
                match if self.at == before { cost } else { self.cost() } {
                    more if more > cost => self.at = before,
                    other => cost = other,
                }
            }
        }
    }

    /// Gives the cards of a line the places that are nearest to their wishes, in their order and in
    /// steps of half a place. Cards that would collide move as one run, to the mean of their wishes.
    fn settle(&mut self, line: usize, neighbours: (bool, bool)) {
        let Line { cards, first, places, pitch, .. } = &self.lines[line];
        let free = (places - cards.len()) as f64;
        // Each run has the weighted sum of its wishes, their weight and its number of cards.
        let mut runs: Vec<(f64, f64, usize)> = Vec::new();
        for (nth, &card) in cards.iter().enumerate() {
            let shift = |y: f64| (y - first) / pitch - nth as f64;
            let (wish, weight) = match self.wish(card, neighbours).or(self.wish(card, (true, true)))
            {
                Some(wish) => (shift(wish), 1.0),
                None => (shift(self.at[card].y), 0.01),
            };
            let mut run = (wish * weight, weight, 1);
            while let Some(last) = runs.pop_if(|last| last.0 / last.1 > run.0 / run.1) {
                run = (run.0 + last.0, run.1 + last.1, run.2 + last.2);
            }
            runs.push(run);
        }
        let shifts = runs.iter().flat_map(|(sum, weight, count)| {
            std::iter::repeat_n(between((sum / weight * 2.0).round() / 2.0, 0.0, free), *count)
        });
        for (nth, (card, shift)) in cards.iter().zip(shifts).enumerate() {
            self.at[*card].y = first + pitch * (nth as f64 + shift);
        }
    }

    /// The number of crossings of straight links, and of the cards that such links would pass through.
    fn cost(&self) -> usize {
        let ends = |edge: &Edge| {
            let (from, to) = (self.at[edge.from], self.at[edge.to]);
            let out = between(to.x - from.x, -1.0, 1.0) * self.card[0] / 2.0;
            (from.moved(out, 0.0), to.moved(-out, 0.0))
        };
        let links: Vec<(Point, Point)> = self.edges.iter().map(ends).collect();
        let mut cost = 0;
        for (nth, &(from, to)) in links.iter().enumerate() {
            let card = |at: &&Point| Area::around(**at, self.card[0] - 2.0, self.card[1]);
            cost += self.at.iter().filter(|at| passes(from, to, card(at))).count();
            cost += links[..nth].iter().filter(|other| cross((from, to), **other)).count();
        }
        cost
    }
}

/// Whether two lines cross, other than at their ends.
fn cross(one: (Point, Point), other: (Point, Point)) -> bool {
    let parts = |(a, b): (Point, Point), (c, d): (Point, Point)| {
        let side = |at: Point| (b.x - a.x) * (at.y - a.y) - (b.y - a.y) * (at.x - a.x);
        side(c) * side(d) < -1.0
    };
    parts(one, other) && parts(other, one)
}
