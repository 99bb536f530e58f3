//! A ring with numbers, as in an exercise: the tag of each place is the number of its position.
//!
//! The first word of a key's label is its name, and further words are the nodes that hold it. A place
//! without a colour is reserved for a token. The page lets readers drag what has `data-token` or
//! `data-key` along the circle with `data-ring`.

use super::few::{Parts, colour, first_word, font, key_box, settle};
use super::{Circle, arcs, explain_colours, explain_moves, member, path};
use crate::panels::notes::Notes;
use crate::panels::{Room, covered};
use crate::{Area, Colour, Drawing, Element, Point, between, text};
use interleave_model::view::{RingPlace, Spot};

/// The radius of a token or a key that has no room for its name.
const DOT: f64 = 5.0;
/// The most keys that may get boxes.
pub(super) const BOXED_MAX: usize = 24;
/// The most tokens that may get discs.
const DISCS_MAX: usize = 24;

/// How much the box of a key says. Each level includes those before it.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Detail {
    Name,
    Number,
    Holders,
}

/// A key that has found room.
struct KeyBox {
    middle: Point,
    chip: Area,
    lines: Vec<String>,
}

pub(super) fn is_number(word: &str) -> bool {
    word.parse::<i64>().is_ok()
}

pub(super) fn draw(parts: &Parts<'_>, room: &Room) -> Drawing {
    let size = font(room).min(between(room.height / 24.0, 13.0, 16.0).round());
    let (keys, reserved): (Vec<&RingPlace>, Vec<_>) =
        parts.keys.iter().partition(|place| place.spot.generation.is_some());
    let marks = [parts.tokens, &reserved].concat();
    // A token may have no room for its name, so the notes explain all colours.
    let mut notes = Notes::new(size, room);
    let owners = Vec::from_iter(parts.owners.iter().filter(|it| it.generation.is_some()).cloned());
    explain_colours(&owners, room, &mut notes);
    explain_moves(&keys, &mut notes);
    notes.shorten(room.height / 4.0);
    // The note on moved keys has its line from the start, so that the ring keeps its size.
    let foot = notes.height().max(2.0 * notes.line() + 6.0);

    let widest = |word: fn(&Spot) -> &str| {
        marks.iter().map(|it| text::width(word(&it.spot), size, true)).fold(0.0, f64::max)
    };
    let badge = between(widest(first_word) / 2.0 + 3.0, size * 0.95, size * 1.6);
    let badge = if marks.len() <= DISCS_MAX { badge } else { DOT + 3.0 };
    let margin = Point::new(badge + widest(|spot| &spot.tag) + 7.0, badge + size * 1.3 + 3.0);
    let radius = (room.width / 2.0 - margin.x).min((room.height - foot) / 2.0 - margin.y);
    let radius = between(radius, size, size * 17.0);
    let middle = Point::new((radius + margin.x).max(notes.width() / 2.0), radius + margin.y);
    let circle = Circle { at: middle, radius };

    let mut drawing = Drawing::new(middle.x * 2.0, middle.y * 2.0, "");
    drawing.push(circle.orbit().attribute("data-ring", ""));
    for owner in parts.owners.iter().filter(|owner| owner.tokens > 0) {
        drawing.push(arcs(owner, parts.tokens, &circle, room));
    }
    if let Some((from, to)) = parts.way.filter(|(from, to)| from != to) {
        drawing.push(path(from, to, &circle));
    }
    let (tokens, discs) = tokens(&marks, &circle, badge, size, room);
    let boxes = [Detail::Holders, Detail::Number, Detail::Name]
        .into_iter()
        .find_map(|detail| boxes(&keys, detail, &circle, size - 1.0, discs.clone()))
        .unwrap_or_else(|| dots(&keys, &circle, discs));
    let mut all = Element::group(Point::default());
    for (place, found) in keys.iter().zip(boxes) {
        let spoke = Element::line(circle.point(place.at, 1.0), found.middle);
        drawing.push(spoke.stroke(colour(place.spot.generation), 1.5));
        all.push(key(&place.spot, found, size - 1.0, room));
    }
    notes.draw(&mut drawing);
    drawing.height = middle.y * 2.0 + foot;
    drawing.push(tokens);
    drawing.push(all);
    drawing
}

/// Draws tokens as discs with names, or as dots where those do not fit, and their numbers outside.
/// A token without a tag has its number as its label. Returns the areas of the discs as well.
pub(super) fn tokens(
    tokens: &[&RingPlace],
    circle: &Circle,
    badge: f64,
    size: f64,
    room: &Room,
) -> (Element, Vec<Area>) {
    let mut all = Element::group(Point::default());
    let (mut discs, mut numbers): (Vec<Area>, Vec<Area>) = Default::default();
    for (index, RingPlace { at, spot, .. }) in tokens.iter().copied().enumerate() {
        let middle = circle.point(*at, 1.0);
        let is_apart = |(other, place): (usize, &&RingPlace)| {
            other == index || circle.point(place.at, 1.0).distance(middle) > badge * 1.7
        };
        let mut group = if badge > size * 0.9 && tokens.iter().enumerate().all(is_apart) {
            discs.push(Area { at: middle, width: 0.0, height: 0.0 }.grown(badge - 2.0));
            let label = text::clip(first_word(spot), size, true, badge * 2.0);
            member(&Spot { label, ..spot.clone() }, middle, badge, size, room)
        } else {
            let fill = spot.generation.map_or(Colour::Paper, Colour::generation);
            let dot = Element::circle(Point::default(), DOT).fill(fill).stroke(Colour::Ink2, 1.5);
            room.button(Element::group(middle), spot.of, &spot.text()).child(dot)
        };

        let number = if spot.tag.is_empty() { &spot.label } else { &spot.tag };
        let [x, y] = [middle.x - circle.at.x, middle.y - circle.at.y].map(|it| it / circle.radius);
        let reach = between(x * 1.5, -1.0, 1.0) * text::width(number, size, false) / 2.0;
        let offset = Point::new(x * (badge + 4.0) + reach, y * (badge + size * 0.7) + size * 0.36);
        let area = covered(middle.moved(offset.x, offset.y), number, size);
        if !numbers.iter().any(|other| other.meets(area)) {
            numbers.push(area);
            group.push(Element::text(offset, size, &**number).middle().fill(Colour::Ink2));
        }
        all.push(group.attribute("data-token", number));
    }
    (all, discs)
}

/// Finds room for the boxes of all keys, or of none.
fn boxes(
    keys: &[&RingPlace],
    detail: Detail,
    circle: &Circle,
    size: f64,
    mut taken: Vec<Area>,
) -> Option<Vec<KeyBox>> {
    if keys.len() > BOXED_MAX {
        return None;
    }
    let mut boxes = Vec::new();
    for RingPlace { at, spot, .. } in keys.iter().copied() {
        let (name, holders) = spot.label.split_once(' ').unwrap_or((&spot.label, ""));
        let mut lines = vec![text::clip(name, size, true, size * 6.0)];
        if detail >= Detail::Number && name != spot.tag {
            lines[0] += &format!(": {}", spot.tag);
        }
        if detail == Detail::Holders && !holders.is_empty() {
            lines.push(format!("on {holders}"));
        }
        let width = lines.iter().map(|line| text::width(line, size, true)).fold(size, f64::max);
        let chip = Area::new(width + 8.0, size * (0.25 + 1.25 * lines.len() as f64));
        if chip.width > circle.radius * 1.4 {
            return None;
        }
        boxes.push(KeyBox { middle: settle(*at, chip, circle, &mut taken)?, chip, lines });
    }
    Some(boxes)
}

/// Places keys as dots, which cover each other if the ring is full.
fn dots(keys: &[&RingPlace], circle: &Circle, mut taken: Vec<Area>) -> Vec<KeyBox> {
    let chip = Area::new(DOT * 2.0, DOT * 2.0);
    let dot = |key: &&RingPlace| {
        let middle = settle(key.at, chip, circle, &mut taken).unwrap_or(circle.point(key.at, 0.8));
        KeyBox { middle, chip, lines: Vec::new() }
    };
    keys.iter().map(dot).collect()
}

fn key(spot: &Spot, KeyBox { middle, chip, lines }: KeyBox, size: f64, room: &Room) -> Element {
    let mut group = key_box(spot, middle, chip, room).attribute("data-key", first_word(spot));
    for (row, line) in lines.into_iter().enumerate() {
        let at = Point::new(0.0, size * (1.1 + 1.25 * row as f64) - chip.height / 2.0);
        let line = Element::text(at, size, line).middle().fill(Colour::OnGen);
        group.push(if row == 0 { line.bold() } else { line });
    }
    group
}
