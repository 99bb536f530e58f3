//! The positions of messages on their way, and heaps of dots where there are too many for words.
//! For pictures without words, a message can also be a shape with a letter.

pub mod pill;

use std::cell::RefCell;
use std::collections::BTreeMap;

use self::pill::Look;
use super::layout::{Layout, Places};
use super::space::Space;
use crate::scene::{Scene, WORDED_MAX};
use crate::{Area, Colour, Element, Point, between, fixed, text};
use interleave_model::types::NodeId;
use interleave_sim::info::Info;
use interleave_sim::session::{Flight, Loss};

/// One letter for each kind of message of a protocol, unlike the others of the same form.
#[derive(Clone, Debug, PartialEq)]
pub struct Letters(Vec<(&'static str, char)>);

impl Letters {
    /// Chooses the letters: a capital of the name that no other message of the same form has, else
    /// any letter of it.
    pub fn new(info: &Info) -> Letters {
        let mut chosen: Vec<(&'static str, char, bool)> =
            vec![("Request", '?', false), ("Reply", '!', true)];
        for message in info.messages {
            let id = message.id;
            let free = |letter: &char| {
                !chosen.iter().any(|(_, taken, reply)| {
                    *reply == message.reply && taken.eq_ignore_ascii_case(letter)
                })
            };
            let capitals = id.chars().filter(char::is_ascii_uppercase);
            let others = id.chars().filter(char::is_ascii_lowercase);
            let letter = capitals.chain(others).find(free).unwrap_or('·');
            chosen.push((id, letter.to_ascii_uppercase(), message.reply));
        }
        Letters(chosen.into_iter().map(|(id, letter, _)| (id, letter)).collect())
    }

    /// The letter of a kind.
    pub fn letter(&self, kind: &str) -> char {
        self.0.iter().find(|(id, _)| *id == kind).map_or('·', |(_, letter)| *letter)
    }
}

/// The colour of a message: that of its generation.
pub fn colour(flight: &Flight) -> Colour {
    flight.generation.map_or(Colour::Plain, Colour::generation)
}

/// The picture of a message, with its middle as the origin and `REACH` or less as its size.
pub fn picture(flight: &Flight, letter: char, reach: f64) -> Element {
    let form = match flight.reply {
        true => {
            let r = fixed(reach);
            Element::path(format!("M0 -{r}L{r} 0L0 {r}L-{r} 0Z"))
        }
        false => Element::circle(Point::default(), reach - 1.5),
    };
    let (form, ink) = match flight.refusal {
        true => (form.fill(Colour::Paper).stroke(Colour::Violated, 2.5), Colour::Ink),
        false => (form.fill(colour(flight)).stroke(Colour::OnGen, 1.25), Colour::OnGen),
    };
    let size = reach * if flight.reply { 1.0 } else { 1.1 };
    let letter = Element::text(Point::new(0.0, size * 0.36), size, letter.to_string());
    let letter = letter.bold().middle().fill(ink);
    Element::group(Point::default()).child(form).child(letter)
}

/// Counts messages that wait at the same place, so that they stand beside each other.
#[derive(Default)]
pub struct Waiting(RefCell<BTreeMap<(NodeId, NodeId), u32>>);

impl Waiting {
    fn next(&self, from: NodeId, to: NodeId) -> f64 {
        let mut counts = self.0.borrow_mut();
        let count = counts.entry((from, to)).or_default();
        *count += 1;
        f64::from((*count - 1).min(12))
    }
}

/// The place of a message at a time. A message that waits stands in the middle of a link that holds
/// it, before a paused node, or on the way if it is delivered by hand.
pub fn place(
    places: &Places,
    scene: &Scene,
    flight: &Flight,
    now: f64,
    waiting: &Waiting,
) -> Point {
    places.along(flight.name.from, flight.to, progress(places, scene, flight, now, waiting))
}

/// The same as a fraction of its path.
pub fn progress(
    places: &Places,
    scene: &Scene,
    flight: &Flight,
    now: f64,
    waiting: &Waiting,
) -> f64 {
    let (from, to) = (flight.name.from, flight.to);
    let first = match flight.due_at {
        _ if flight.held && scene.node(to).is_some_and(|node| node.paused) => 0.9,
        _ if flight.held => 0.42,
        None => 0.62,
        Some(due) => return travelled(flight.sent_at, due, now),
    };
    first - waiting.next(from, to) * apart(places, from, to)
}

/// The gap between two waiting messages, as a fraction of their path. It is larger on short paths.
fn apart(places: &Places, from: NodeId, to: NodeId) -> f64 {
    let length = places.at(from).distance(places.at(to)).max(1.0);
    between(2.0 * places.message() / length, 0.07, 0.16)
}

/// Messages that look the same, nearly coincide and share an end: they are drawn once, with their
/// number.
pub struct MessageGroup<'a> {
    /// The first of them.
    pub flight: &'a Flight,
    /// Where it is.
    pub at: Point,
    /// How many there are.
    pub count: u32,
}

/// A message is compared with at most this many heaps, because a frame has no time for all pairs.
const COMPARED: usize = 64;

/// Adds a message to the heap that it belongs to, or begins another.
pub fn heap<'a>(heaps: &mut Vec<MessageGroup<'a>>, flight: &'a Flight, at: Point, reach: f64) {
    let near = reach * 1.5;
    let same = |heap: &&mut MessageGroup<'_>| {
        let (other, x, y) = (heap.flight, heap.at.x - at.x, heap.at.y - at.y);
        // Squares, because `hypot` is slow in Wasm.
        x * x + y * y < near * near
            && (other.to == flight.to || other.name.from == flight.name.from)
            && (other.generation, other.refusal) == (flight.generation, flight.refusal)
            && std::ptr::eq(other.kind, flight.kind)
    };
    match heaps.iter_mut().rev().take(COMPARED).find(same) {
        Some(heap) => heap.count += 1,
        None => heaps.push(MessageGroup { flight, at, count: 1 }),
    }
}

/// With more heaps than this, their numbers would cover each other and the messages.
const NUMBERED: usize = 12;

/// The number of messages in each heap, beside its picture. They stand over everything else.
pub fn counts(heaps: &[MessageGroup<'_>], reach: f64) -> Vec<Element> {
    let several = heaps.iter().filter(|heap| heap.count > 1);
    if several.clone().count() > NUMBERED {
        return Vec::new();
    }
    let number = |heap: &MessageGroup<'_>| {
        let count = format!("{}×", heap.count);
        let mut at = heap.at.moved(-reach * 0.7, -reach * 0.5);
        at.x = at.x.max(text::width(&count, 12.0, true));
        Element::text(at, 12.0, count).bold().end().stroke(Colour::Paper, 3.0)
    };
    several.map(number).collect()
}

/// The fraction of its path that a message has travelled. A message delivered by hand at the
/// instant of sending counts as arrived.
pub fn travelled(sent: u64, due: u64, now: f64) -> f64 {
    if now >= due as f64 { 1.0 } else { (now - sent as f64) / (due as f64 - sent as f64) }
}

/// The fraction of its path at which a message was lost.
pub fn lost_at(loss: &Loss) -> f64 {
    let flight = &loss.flight;
    let Some(due) = flight.due_at else { return 0.5 };
    let length = due.saturating_sub(flight.sent_at);
    if length == 0 || loss.lost_at <= flight.sent_at {
        return 0.5;
    }
    between((loss.lost_at - flight.sent_at) as f64 / length as f64, 0.08, 1.0)
}

/// The same, each at a place near its heap where it covers nothing.
pub fn free_counts(heaps: &[MessageGroup<'_>], reach: f64, mut space: Space) -> Vec<Element> {
    let several = heaps.iter().filter(|heap| heap.count > 1);
    if !(1..=NUMBERED).contains(&several.clone().count()) {
        return Vec::new();
    }
    heaps.iter().for_each(|heap| space.take(Area::around(heap.at, reach, reach)));
    let number = |heap: &MessageGroup<'_>| {
        space.label(&format!("{}×", heap.count), true, heap.at, (3.0 * reach, 2.0 * reach))
    };
    several.filter_map(number).collect()
}

/// Every message on its way, and the crosses of those that were lost within `recent` microseconds.
pub fn all(scene: &Scene, layout: &Layout, recent: u64) -> Vec<Element> {
    within(scene, layout, recent, layout.space())
}

/// The same, with words only where a space has room for them.
pub(super) fn within(scene: &Scene, layout: &Layout, recent: u64, space: Space) -> Vec<Element> {
    let now = scene.now as f64;
    let losses = pill::losses(scene).into_iter().filter(|loss| loss.lost_at + recent >= scene.now);
    let mut out: Vec<Element> = losses.map(|loss| pill::lost(loss, scene, layout)).collect();
    if scene.flights.len() <= WORDED_MAX {
        out.extend(pill::elements(&pill::place(scene.worded(), scene, layout, now, space), layout));
        return out;
    }

    let (waiting, reach) = (Waiting::default(), layout.message());
    let mut heaps = Vec::new();
    for flight in scene.flights.iter() {
        heap(&mut heaps, flight, place(layout, scene, flight, now, &waiting), reach);
    }
    out.extend(heaps.iter().map(|heap| Look::of(heap.flight, scene).dot(heap.at, reach)));
    out.extend(free_counts(&heaps, reach, space));
    out
}

/// The legend for the letters of messages in flight, with as many entries as fit.
pub fn key(scene: &Scene, layout: &Layout) -> Element {
    let mut key = Element::group(Point::default()).class("key");
    let start = layout.area.at.moved(16.0, 18.0);
    let (y, end) = match &layout.rows {
        Some(rows) => (rows.head, rows.logs - 48.0),
        None => (start.y, start.x + layout.area.width * 0.4),
    };
    // Clients or servers occupy the corner.
    let clients = layout.rows.is_some()
        && layout.names.clients().any(|client| {
            let top = layout.at(client).y - layout.radius_of(client);
            layout.at(client).x < end && top < y + 6.0
        });
    if layout.narrow() || layout.columns.is_some() || layout.crowded || clients {
        return key;
    }
    let letters = Letters::new(scene.info);
    let mut kinds: Vec<&Flight> = Vec::new();
    for flight in scene.flights.iter().filter(|flight| !flight.refusal) {
        if kinds.iter().all(|known| known.kind != flight.kind) {
            kinds.push(flight);
        }
    }
    kinds.sort_unstable_by_key(|flight| flight.kind);
    let mut x = start.x;
    for flight in kinds {
        let width = 12.0 + text::width(flight.kind, 12.0, false);
        if x + width > end {
            break;
        }
        let sample = picture(flight, letters.letter(flight.kind), 8.0);
        key.push(Element::group(Point::new(x, y - 4.0)).child(sample));
        key.push(Element::text(Point::new(x + 12.0, y), 12.0, flight.kind).fill(Colour::Ink2));
        x += width + 20.0;
    }
    key
}

/// The sign on a message that was lost.
pub fn cross() -> Element {
    Element::path("M-6 -6L6 6M6 -6L-6 6").stroke(Colour::Violated, 2.5)
}
