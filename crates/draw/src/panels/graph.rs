//! Graphs: nodes on an ellipse and curved arrows between them, with their labels beside them.
//!
//! Opposite arrows bend to different sides. A highlighted cycle has thick lines, and the other
//! arrows are subdued.

use super::notes::Notes;
use super::{Room, boxes, count};
use crate::scale::SMALLEST;
use crate::{Colour, Drawing, Element, Point, between, text};
use interleave_model::sort::SortShort;
use interleave_model::view::{GraphEdge, Spot, Tone};

/// With this many arrows or more, labels are short.
const WORDS_MAX: usize = 24;

/// Draws a graph.
pub(super) fn graph(nodes: &[Spot], edges: &[GraphEdge], verdict: &str, room: &Room) -> Drawing {
    let largest = room.largest();
    let mut best: Option<Layout> = None;
    // Full words in the largest type if there is room, then only in the cycle, then short labels.
    let words = [Words::All, Words::Cycle, Words::Short];
    let words = if edges.len() > WORDS_MAX { &words[2..] } else { &words[..] };
    'all: for words in words {
        for size in [largest, largest.midpoint(SMALLEST), SMALLEST] {
            let layout = Layout::new(nodes, edges, verdict, *words, size.round(), room);
            if best.as_ref().is_none_or(|best| layout.cost < best.cost) {
                let done = layout.cost == 0;
                best = Some(layout);
                if done {
                    break 'all;
                }
            }
        }
    }
    match best {
        Some(layout) => layout.draw(nodes, edges, room),
        None => Drawing::new(0.0, 0.0, ""),
    }
}

/// Which arrows are labelled in full words.
#[derive(Clone, Copy, PartialEq)]
enum Words {
    All,
    Cycle,
    Short,
}

/// A node: a circle, or longer if its label is.
#[derive(Clone, Copy)]
struct Place {
    at: Point,
    half: (f64, f64),
}

impl Place {
    /// Returns true if a point is inside, or closer than `margin`.
    fn holds(&self, point: Point, margin: f64) -> bool {
        let core = self.half.0 - self.half.1;
        let x = ((point.x - self.at.x).abs() - core).max(0.0);
        x.hypot(point.y - self.at.y) <= self.half.1 + margin
    }

    fn meets(&self, other: &Place) -> bool {
        (self.at.x - other.at.x).abs() < self.half.0 + other.half.0 + 2.0
            && (self.at.y - other.at.y).abs() < self.half.1 + other.half.1 + 2.0
    }
}

/// The curve of an arrow.
struct Bow {
    from: Point,
    pull: Point,
    to: Point,
    /// Points along it, to find out what it crosses.
    trail: Vec<Point>,
}

impl Bow {
    fn new(from: &Place, to: &Place, bend: f64) -> Bow {
        let (a, b) = (from.at, to.at);
        let length = a.distance(b).max(1.0);
        let (x, y) = ((b.y - a.y) / length, (a.x - b.x) / length);
        let pull = a.towards(b, 0.5).moved(x * bend * 2.0, y * bend * 2.0);
        let point = |part: f64| a.towards(pull, part).towards(pull.towards(b, part), part);
        // The arrow begins and ends at the rims of its nodes.
        let parts = || (0..=60).map(|step| f64::from(step) / 60.0);
        let start = parts().find(|part| !from.holds(point(*part), 1.0)).unwrap_or(0.0);
        let end = parts().rev().find(|part| !to.holds(point(*part), 2.0)).unwrap_or(1.0);
        let (from, to) = (point(start), point(end));
        let pull = a.towards(pull, start).towards(pull.towards(b, start), end);
        let trail = (0..=16).map(|step| {
            let part = f64::from(step) / 16.0;
            from.towards(pull, part).towards(pull.towards(to, part), part)
        });
        let trail = trail.collect();
        Bow { from, pull, to, trail }
    }
}

struct Layout {
    size: f64,
    width: f64,
    height: f64,
    /// Where each node stands; `None` if there is no room for it.
    places: Vec<Option<Place>>,
    bows: Vec<Option<Bow>>,
    labels: Vec<Option<(Place, Vec<String>)>>,
    verdict: Vec<String>,
    notes: Notes,
    cost: usize,
}

impl Layout {
    fn new(
        nodes: &[Spot],
        edges: &[GraphEdge],
        verdict: &str,
        words: Words,
        size: f64,
        room: &Room,
    ) -> Layout {
        let verdict = match verdict.is_empty() {
            true => Vec::new(),
            false => boxes::wrap(verdict, size, true, room.width).0,
        };
        let below = verdict.len() as f64 * size * 1.4;
        let flat = if nodes.len() < 3 { 0.42 } else { 0.8 };
        let width = room.width.min(size * if nodes.len() < 3 { 36.0 } else { 50.0 });
        let natural = between(width * flat, size * 11.0, size * 26.0);
        let notes = Notes::new(size, room);
        let height = natural.min(room.height - below - notes.line() - 6.0).max(size * 4.0);
        let places = places(nodes, size, (width, height));
        let hidden = places.iter().filter(|place| place.is_none()).count();
        let ends = |edge: &GraphEdge| {
            let place = |at: u32| places.get(at as usize).copied().flatten();
            Some((place(edge.from)?, place(edge.to)?))
        };
        let bow = |edge: &GraphEdge| {
            let (from, to) = ends(edge)?;
            let length = from.at.distance(to.at);
            let bend = if nodes.len() == 2 { height * 0.2 } else { 10.0 + length / 12.0 };
            Some(Bow::new(&from, &to, bend))
        };
        let bows: Vec<Option<Bow>> = edges.iter().map(bow).collect();
        let mut layout = Layout {
            size,
            width,
            height,
            places,
            bows,
            labels: edges.iter().map(|_| None).collect(),
            verdict,
            notes,
            cost: hidden * 100,
        };
        let mut taken: Vec<Place> = layout.places.iter().flatten().copied().collect();
        let mut missing = 0;
        // The labels of the cycle are placed first.
        for first in [true, false] {
            for (at, edge) in edges.iter().enumerate() {
                let lit = edge.tone == Tone::Violated;
                if lit != first || edge.label.is_empty() || layout.bows[at].is_none() {
                    continue;
                }
                let long = !edge.detail.is_empty()
                    && (words == Words::All || words == Words::Cycle && lit);
                let label = if long { &edge.detail } else { &edge.label };
                let part = |part| balanced(part, size, lit, width * 0.42);
                let lines: Vec<String> = label.split(", ").flat_map(part).collect();
                match layout.beside(at, &lines, lit, &taken) {
                    Some((place, crossed)) => {
                        taken.push(place);
                        layout.cost += crossed;
                        layout.labels[at] = Some((place, lines));
                    }
                    None => missing += 1,
                }
            }
        }
        layout.cost += missing * 20;
        let (nodes, labels) = (count(hidden, "node", "nodes"), count(missing, "label", "labels"));
        match (hidden, missing) {
            (0, 0) => {}
            (0, _) => layout.notes.say(format!("{labels} left out")),
            (_, 0) => layout.notes.say(format!("{nodes} left out")),
            _ => layout.notes.say(format!("{nodes} and {labels} left out")),
        }
        layout
    }

    /// Finds a place for a label beside its arrow, where it covers nothing and crosses the fewest
    /// other arrows.
    fn beside(
        &self,
        of: usize,
        lines: &[String],
        bold: bool,
        taken: &[Place],
    ) -> Option<(Place, usize)> {
        let bow = self.bows[of].as_ref()?;
        let width = lines.iter().map(|line| text::width(line, self.size, bold)).fold(0.0, f64::max);
        let half = (width / 2.0 + 2.0, lines.len() as f64 * self.size * 0.65);
        let middle = bow.from.towards(bow.to, 0.5);
        let mut best: Option<(Place, usize)> = None;
        for step in [8, 7, 9, 6, 10, 5, 11, 4, 12] {
            let (on, before, after) = (bow.trail[step], bow.trail[step - 1], bow.trail[step + 1]);
            let length = before.distance(after).max(0.1);
            let (x, y) = ((after.y - before.y) / length, (before.x - after.x) / length);
            // First on the outer side of the bend.
            let out = if (on.x - middle.x) * x + (on.y - middle.y) * y < 0.0 { -1.0 } else { 1.0 };
            for side in [out, -out] {
                let away = (x.abs() * half.0 + y.abs() * half.1 + 4.0) * side;
                let place = Place { at: on.moved(x * away, y * away), half };
                let outside = place.at.x - half.0 < 0.0
                    || place.at.x + half.0 > self.width
                    || place.at.y - half.1 < 0.0
                    || place.at.y + half.1 > self.height;
                if outside || taken.iter().any(|other| place.meets(other)) {
                    continue;
                }
                let covers = |point: &Point| {
                    let (x, y) = (point.x - place.at.x, point.y - place.at.y);
                    x.abs() < half.0 + 2.0 && y.abs() < half.1 + 2.0
                };
                let crossed = self.bows.iter().flatten();
                let crossed = crossed.filter(|bow| bow.trail.iter().any(covers)).count();
                if best.as_ref().is_none_or(|(_, fewest)| crossed < *fewest) {
                    best = Some((place, crossed));
                }
            }
        }
        best
    }

    fn draw(self, nodes: &[Spot], edges: &[GraphEdge], room: &Room) -> Drawing {
        let mut drawing = Drawing::new(self.width, self.height, "");
        let cycle = edges.iter().any(|edge| edge.tone == Tone::Violated);
        // Highlighted arrows are drawn last, on top.
        for lit in [false, true] {
            for ((edge, bow), label) in edges.iter().zip(&self.bows).zip(&self.labels) {
                if let (Some(bow), true) = (bow, (edge.tone == Tone::Violated) == lit) {
                    let label = label.as_ref();
                    drawing.push(arrow(edge, nodes, bow, label, cycle && !lit, self.size));
                }
            }
        }
        for (spot, place) in nodes.iter().zip(&self.places) {
            if let Some(place) = place {
                drawing.push(node(spot, place, room, self.size));
            }
        }
        for line in self.verdict {
            drawing.height += self.size * 1.4;
            let at = Point::new(self.width / 2.0, drawing.height - self.size * 0.4);
            let text = Element::text(at, self.size, line).middle().bold();
            drawing.push(text.fill(Colour::Violated));
        }
        self.notes.draw(&mut drawing);
        drawing
    }
}

/// Breaks a text into the fewest lines that fit, all about equally long.
fn balanced(label: &str, size: f64, bold: bool, room: f64) -> Vec<String> {
    let lines = text::wrap(label, size, bold, room);
    let even = text::width(label, size, bold) / lines.len().max(1) as f64 * 1.15;
    let other = text::wrap(label, size, bold, even.min(room));
    if other.len() == lines.len() { other } else { lines }
}

/// Places nodes on an ellipse: two side by side, more from the top on. If there is no room for all,
/// those with a meaning go first.
fn places(nodes: &[Spot], size: f64, (width, height): (f64, f64)) -> Vec<Option<Place>> {
    let half = |spot: &Spot| {
        let label = text::width(&spot.label, size, true) / 2.0 + size * 0.55;
        (label.min(width / 6.0).max(size * 1.15), size * 1.15)
    };
    let mut order: Vec<usize> = (0..nodes.len()).collect();
    let matters = |tone| matches!(tone, Tone::Violated | Tone::Suspect);
    order.sort_short_by_key(|at| !matters(nodes[*at].tone));
    let mut count = nodes.len();
    loop {
        let mut shown = order[..count].to_vec();
        shown.sort_unstable();
        let mut places = vec![None; nodes.len()];
        for (turn, at) in shown.iter().enumerate() {
            let half = half(&nodes[*at]);
            let quarter = if count < 3 { 0.5 } else { 0.75 };
            let angle = (turn as f64 / count as f64 + quarter) * std::f64::consts::TAU;
            let away = if count == 1 { 0.0 } else { 1.0 };
            // Two nodes are close enough to read what is between them as one picture.
            let x = (width / 2.0 - half.0 - 2.0).min(if count == 2 { size * 14.0 } else { width });
            let y = height / 2.0 - half.1 - size * 1.4;
            let middle = Point::new(width / 2.0, height / 2.0);
            let at_angle = Point::default().at_angle(angle, away);
            let place = Place { at: middle.moved(at_angle.x * x, at_angle.y * y), half };
            places[*at] = Some(place);
        }
        let all: Vec<Place> = places.iter().flatten().copied().collect();
        let meet = all
            .iter()
            .enumerate()
            .any(|(at, one)| all[at + 1..].iter().any(|other| one.meets(other)));
        if !meet || count <= 1 {
            return places;
        }
        count = (count * 7 / 8).min(count - 1);
    }
}

fn node(spot: &Spot, place: &Place, room: &Room, size: f64) -> Element {
    let (width, height) = place.half;
    let corner = Point::new(-width, -height);
    let outline = || Element::rect(corner, width * 2.0, height * 2.0).corner(height);
    let full = matches!(spot.tone, Tone::Settled | Tone::Violated) && spot.generation.is_some();
    let colour = spot.generation.map_or(Colour::Paper, Colour::generation);
    let label = text::clip(&spot.label, size, true, width * 2.0 - size * 0.8);
    let label = Element::text(Point::new(0.0, size * 0.36), size, label).middle().bold();
    room.button(Element::group(place.at), spot.of, &spot.text())
        .child(outline().fill(Colour::Paper))
        .child(outline().fill(colour).opacity(if full { 1.0 } else { 0.35 }))
        .child(boxes::border(spot, outline()))
        .child(label.fill(if full { Colour::OnGen } else { Colour::Ink }))
}

fn arrow(
    edge: &GraphEdge,
    nodes: &[Spot],
    bow: &Bow,
    label: Option<&(Place, Vec<String>)>,
    pale: bool,
    size: f64,
) -> Element {
    let colour = match edge.tone {
        Tone::Neutral if pale => Colour::Link,
        Tone::Neutral => Colour::Ink3,
        tone => tone.colour(),
    };
    let lit = edge.tone == Tone::Violated;
    let (stroke, tip) = if lit { (3.0, 6.0) } else { (1.5, 4.0) };
    let Bow { from, pull, to, .. } = bow;
    let length = to.distance(*pull).max(0.1);
    let (x, y) = ((pull.x - to.x) / length, (pull.y - to.y) / length);
    let foot = to.moved(x * tip * 2.0, y * tip * 2.0);
    let wings = [tip, -tip].map(|side| foot.moved(-y * side, x * side));
    let line = Element::path(format!("M{from}Q{pull} {}", to.towards(foot, 0.7)));
    let line = line.stroke(colour, stroke);
    let dashed = matches!(edge.tone, Tone::Suspect | Tone::Trying);
    let head = Element::path(format!("M{to}L{}L{}Z", wings[0], wings[1])).fill(colour);
    let name = |at: u32| nodes.get(at as usize).map_or("", |spot| &*spot.label);
    let words = if edge.detail.is_empty() { &edge.label } else { &edge.detail };
    let mut group = Element::group(Point::default())
        .label(format!("{} → {}: {words}", name(edge.from), name(edge.to)))
        .child(if dashed { line.dashed(5.0, 4.0) } else { line })
        .child(head);
    if let Some((place, lines)) = label {
        for (line, text) in lines.iter().enumerate() {
            let top = place.at.y - place.half.1 + size;
            let at = Point::new(place.at.x, top + line as f64 * size * 1.3);
            let text = Element::text(at, size, &**text).middle();
            let ink = if edge.tone == Tone::Neutral { Colour::Ink2 } else { colour };
            group.push(if lit { text.bold().fill(ink) } else { text.fill(ink) });
        }
    }
    group
}
