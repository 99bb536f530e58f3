//! Rings: arcs in the colours of their owners, and keys as dots inside.
//!
//! A few tokens stand on the ring as circles with their names. Where there are many, as on a hash
//! ring with virtual nodes, the names stand outside, at the longest arcs. Each key is an element with
//! a key of its own, so that it glides in the page when it goes to another owner. Thousands of keys
//! are drawn as bars instead, each as long as the number of keys in its direction. On the
//! stage, a few keys are boxes with their names: see `few`. For positions with numbers, see `numbered`.

mod few;
mod numbered;

use std::f64::consts::TAU;
use std::fmt::Write;

use super::notes::Notes;
use super::{Room, boxes, chords, count, covered};
use crate::{Area, Colour, Drawing, Element, Point, between, fixed, text};
use interleave_model::sort::SortShort;
use interleave_model::view::{RingArrow, RingOwner, RingPlace, Spot, Tone, ring_owners};

/// Up to this many tokens get their own circles.
const NAMED_MAX: usize = 24;
/// Up to this many keys show their names.
const KEYS_NAMED_MAX: usize = 12;
/// Up to this many keys are drawn as dots.
const DOTS_MAX: usize = 500;
/// Up to this many owners show their names at two arcs.
const TWICE_MAX: usize = 8;
/// A ring with more keys may leave out some that others cover, so that it does not count them.
const COUNTED_MAX: usize = 1_800;
/// The room for a name such as `n5 new` beside the ring, in font sizes.
const NAME_WIDTH: f64 = 3.8;
/// The number of bars around the ring.
const BARS: usize = 180;

/// Draws a ring.
pub(super) fn ring(
    places: &[RingPlace],
    way: Option<(u32, u32)>,
    arrows: &[RingArrow],
    room: &Room,
) -> Drawing {
    let size = room.largest();
    let owners = ring_owners(places);
    let tokens: Vec<&RingPlace> = places.iter().filter(|place| place.token).collect();
    let keys: Vec<&RingPlace> = places.iter().filter(|place| !place.token).collect();
    let parts = few::Parts { owners: &owners, tokens: &tokens, keys: &keys, way };
    if arrows.is_empty() && places.iter().all(|place| numbered::is_number(&place.spot.tag)) {
        return numbered::draw(&parts, room);
    }
    if let Some(drawing) = few::draw(&parts, room).filter(|_| arrows.is_empty()) {
        return drawing;
    }
    let notes = notes(&owners, &tokens, &keys, way.is_some(), size, room);
    let widest = tokens.iter().map(|token| text::width(&token.spot.label, size, true));
    let widest = widest.fold(0.0, f64::max);
    let badge = (widest / 2.0 + size * 0.35).max(size * 0.95);
    // On the stage, the ring keeps its size when notes appear and names grow.
    let is_steady = room.large && !keys.is_empty() && arrows.is_empty();
    let foot = notes.height().max(if is_steady { 2.0 * notes.line() + 6.0 } else { 0.0 });
    let widest = widest.max(if is_steady { NAME_WIDTH * size } else { 0.0 });
    let circle = |margin: (f64, f64)| {
        let height = (room.height - foot) / 2.0 - margin.1;
        let radius = (room.width / 2.0 - margin.0).min(height).min(size * 13.0).max(size * 2.0);
        Circle { at: Point::new(radius + margin.0, radius + margin.1), radius }
    };
    let small = circle((badge + 2.0, badge + 2.0));
    let named = badge <= size * 2.0 && tokens.len() <= NAMED_MAX && small.apart(&tokens, badge);
    let outside = (widest.min(room.width * 0.22) + 14.0, size * 1.4 + 8.0);
    let circle = match (named, tokens.is_empty()) {
        (true, _) => small,
        (_, true) => circle((4.0, 4.0)),
        _ => circle(outside),
    };
    let size_of = (circle.at.x * 2.0, circle.at.y * 2.0);
    let mut drawing = Drawing::new(size_of.0, size_of.1, "");
    // Tokens that are called by their positions can be dragged, as on a ring with numbers.
    let has_numbers =
        !tokens.is_empty() && tokens.iter().all(|it| numbered::is_number(&it.spot.label));
    let orbit = circle.orbit();
    drawing.push(if has_numbers { orbit.attribute("data-ring", "") } else { orbit });
    for owner in owners.iter().filter(|owner| owner.tokens > 0 && owner.generation.is_some()) {
        drawing.push(arcs(owner, &tokens, &circle, room));
    }
    let mut taken: Vec<Area> = Vec::new();
    let texts = [count(keys.len(), "key", "keys"), count(owners.len(), "server", "servers")];
    let mut inner = circle.radius * 0.6;
    if keys.len() <= DOTS_MAX {
        let rim = if named { badge } else { circle.line() / 2.0 };
        let (dots, free) = dots(&keys, &circle, rim, room);
        drawing.push(dots);
        inner = free;
    } else {
        bars(&owners, &keys, &circle, &mut drawing);
    }
    let fits = |text: &String| text::width(text, size, true) / 2.0 <= inner - size * 0.4;
    if !keys.is_empty() && arrows.is_empty() && texts.iter().all(fits) {
        let counted = if keys.len() > COUNTED_MAX { 1 } else { 0 };
        for (line, text) in texts.into_iter().enumerate().skip(counted) {
            let at = circle.at.moved(0.0, line as f64 * size * 1.35 - size * 0.2);
            taken.push(covered(at, &text, size));
            let text = Element::text(at, size, text).middle().stroke(Colour::Paper, 5.0);
            drawing.push(if line == 0 { text.bold() } else { text.fill(Colour::Ink2) });
        }
    }
    if let Some((from, to)) = way {
        drawing.push(path(from, to, &circle));
    }
    let rim = if named { badge } else { circle.line() / 2.0 } + 2.0;
    let ends = |arrow: &RingArrow| [arrow.from, arrow.to].map(|at| circle.point(at, 1.0));
    if !arrows.is_empty() {
        drawing.push(chords::draw(arrows, &ends, (circle.at, rim), size, &mut taken));
    }
    if named {
        for token in &tokens {
            let mut disc = member(&token.spot, circle.point(token.at, 1.0), badge, size, room);
            if has_numbers {
                disc = disc.attribute("data-token", &token.spot.label);
            }
            drawing.push(disc);
        }
    } else if has_numbers {
        drawing.push(numbered::tokens(&tokens, &circle, circle.line() / 2.0, size, room).0);
    } else {
        names(&tokens, &owners, &circle, size, (outside.0 - 12.0, room), &mut drawing);
    }
    if keys.len() <= KEYS_NAMED_MAX {
        for key in &keys {
            key_name(key, &circle, (size, inner), &mut taken, &mut drawing);
        }
    }
    // The ring stands in the middle above its notes.
    let width = drawing.width.max(notes.width());
    let mut whole = Drawing::new(width, drawing.height, "");
    let left = (width - drawing.width) / 2.0;
    let height = drawing.height + foot;
    whole.push(drawing.placed(Point::new(left, 0.0)));
    notes.draw(&mut whole);
    whole.height = whole.height.max(height);
    whole
}

/// Explains the marks of keys, and the colours where no arc does.
fn notes(
    owners: &[RingOwner<'_>],
    tokens: &[&RingPlace],
    keys: &[&RingPlace],
    way: bool,
    size: f64,
    room: &Room,
) -> Notes {
    let mut notes = Notes::new(size, room);
    if tokens.is_empty() {
        explain_colours(owners, room, &mut notes);
    }
    explain_moves(keys, &mut notes);
    if way {
        let line = Element::line(Point::new(0.0, 0.0), Point::new(12.0, 0.0));
        notes.explain(line.stroke(Colour::Ink, 2.0), "from a key to its server");
    }
    notes
}

fn sample(colour: Colour) -> Element {
    Element::circle(Point::new(6.0, 0.0), 5.0).fill(colour)
}

fn explain_colours(owners: &[RingOwner<'_>], room: &Room, notes: &mut Notes) {
    if owners.len() > NAMED_MAX {
        return;
    }
    for owner in owners {
        let name = if owner.tokens > 0 { owner.name.to_string() } else { owner_name(owner, room) };
        notes.explain(sample(few::colour(owner.generation)), name);
    }
}

fn explain_moves(keys: &[&RingPlace], notes: &mut Notes) {
    let of = |test: &dyn Fn(&Spot) -> bool| keys.iter().filter(|key| test(&key.spot)).count();
    let moving = of(&|spot| spot.tone == Tone::Trying);
    let moved = of(&|spot| spot.strong && spot.tone != Tone::Trying);
    let some = |number: usize| match keys.len() > COUNTED_MAX {
        true => "keys".to_string(),
        false => count(number, "key", "keys"),
    };
    // Thousands of keys are bars, which are dark where keys have moved.
    let mark = || match keys.len() {
        count if count > DOTS_MAX => {
            Element::rect(Point::new(3.0, -5.0), 6.0, 10.0).fill(Colour::Ink)
        }
        count if count > numbered::BOXED_MAX => sample(Colour::Paper).stroke(Colour::Ink, 1.5),
        _ => Element::rect(Point::new(0.0, -4.5), 12.0, 9.0).corner(2.5).stroke(Colour::Ink, 2.0),
    };
    if moving > 0 {
        notes.explain(mark().dashed(2.0, 2.0), format!("{} on the move", some(moving)));
    }
    if moved > 0 {
        notes.explain(mark(), format!("{} moved at the last change", some(moved)));
    }
}

/// Returns the name of an owner: that of its node, or else of its tokens.
fn owner_name(owner: &RingOwner<'_>, room: &Room) -> String {
    match owner.of {
        Some(interleave_model::view::Pointer::Node(node)) => room.names.name(node),
        _ => owner.name.to_string(),
    }
}

struct Circle {
    at: Point,
    radius: f64,
}

impl Circle {
    fn orbit(&self) -> Element {
        Element::circle(self.at, self.radius).stroke(Colour::Line, 1.5)
    }

    /// Returns the point in the direction of a place, at a part of the radius.
    fn point(&self, at: u32, part: f64) -> Point {
        let angle = (f64::from(at) / 4_294_967_296.0 - 0.25) * TAU;
        self.at.at_angle(angle, self.radius * part)
    }

    /// Returns true if circles of a radius do not touch each other.
    fn apart(&self, places: &[&RingPlace], radius: f64) -> bool {
        let next = places.iter().skip(1).chain(places.first());
        places.len() < 2
            || places.iter().zip(next).all(|(one, other)| {
                self.point(one.at, 1.0).distance(self.point(other.at, 1.0)) > radius * 2.0 + 2.0
            })
    }

    /// Adds a part of the circle to a path, clockwise.
    fn arc(&self, out: &mut String, from: u32, to: u32, part: f64) {
        let length = to.wrapping_sub(from);
        // An arc cannot lead back to where it began: a whole circle is drawn as two halves.
        if length == 0 || length > u32::MAX - 2_000 {
            let half = from.wrapping_add(1 << 31);
            self.arc(out, from, half, part);
            return self.arc(out, half, from.wrapping_sub(1 << 20), part);
        }
        let (start, end, radius) =
            (self.point(from, part), self.point(to, part), fixed(self.radius * part));
        let large = u32::from(length > 1 << 31);
        let _ = write!(out, "M{start}A{radius} {radius} 0 {large} 1 {end}");
    }

    /// The width of an arc.
    fn line(&self) -> f64 {
        between(self.radius * 0.09, 5.0, 16.0)
    }
}

/// Draws all arcs of an owner as one path.
fn arcs(owner: &RingOwner<'_>, tokens: &[&RingPlace], circle: &Circle, room: &Room) -> Element {
    let mut path = String::new();
    let mut before = tokens.last().map_or(0, |last| last.at);
    let mut tone = Tone::Neutral;
    for token in tokens {
        if token.spot.generation == owner.generation {
            circle.arc(&mut path, before, token.at, 1.0);
            tone = token.spot.tone;
        }
        before = token.at;
    }
    let colour = owner.generation.map_or(Colour::Edge, Colour::generation);
    let arcs = Element::path(path).stroke(colour, circle.line()).class("arc");
    let arcs = if tone == Tone::Down { arcs.dashed(3.0, 3.0) } else { arcs };
    let (name, keys) = (owner_name(owner, room), count(owner.keys as usize, "key", "keys"));
    room.leads(
        arcs,
        owner.of,
        &format!("{name}: {}, {keys}", count(owner.tokens as usize, "arc", "arcs")),
    )
}

/// Draws a token as a circle with its name on it.
fn member(spot: &Spot, at: Point, badge: f64, size: f64, room: &Room) -> Element {
    let outline = || Element::circle(Point::default(), badge);
    let colour = spot.generation.map_or(Colour::Paper, Colour::generation);
    let ink = if spot.generation.is_some() { Colour::OnGen } else { Colour::Ink };
    let label = Element::text(Point::new(0.0, size * 0.36), size, &*spot.label).middle().bold();
    let outline = match spot.tone {
        Tone::Neutral => outline().fill(colour).stroke(Colour::Ink2, 2.0),
        _ => boxes::border(spot, outline().fill(colour)),
    };
    room.button(Element::group(at), spot.of, &spot.text()).child(outline).child(label.fill(ink))
}

/// Writes the names of owners at their longest arcs, as far as there is room.
fn names(
    tokens: &[&RingPlace],
    owners: &[RingOwner<'_>],
    circle: &Circle,
    size: f64,
    (most, room): (f64, &Room),
    drawing: &mut Drawing,
) {
    let mut before = tokens.last().map_or(0, |last| last.at);
    let mut arcs: Vec<(u32, u32, &Spot)> = Vec::new();
    for token in tokens {
        let length = token.at.wrapping_sub(before).wrapping_sub(1);
        arcs.push((length, before.wrapping_add(length / 2), &token.spot));
        before = token.at;
    }
    arcs.sort_short_by_key(|(length, ..)| std::cmp::Reverse(*length));
    let (mut taken, mut named): (Vec<Area>, Vec<&str>) = Default::default();
    let times = if owners.len() <= TWICE_MAX { 2 } else { 1 };
    for (_, at, spot) in arcs {
        if named.iter().filter(|name| **name == spot.label).count() >= times {
            continue;
        }
        let label = text::clip(&spot.label, size, true, most);
        let rim = circle.point(at, 1.0 + (circle.line() / 2.0 + 6.0) / circle.radius);
        let side = (rim.x - circle.at.x) / circle.radius;
        let height = (rim.y - circle.at.y) / circle.radius;
        // A name grows away from the ring.
        let part = between(0.5 - side * 0.8, 0.0, 1.0);
        let width = text::width(&label, size, true);
        let at = Point::new(rim.x + width * (0.5 - part), rim.y + size * (0.36 + height * 0.5));
        let area = covered(at, &label, size);
        let inside = area.at.x >= 0.0 && area.right() <= drawing.width && area.at.y >= 0.0;
        if inside && area.bottom() <= drawing.height && !taken.iter().any(|it| it.meets(area)) {
            let text = Element::text(at, size, label).middle().bold();
            let name = Element::group(Point::default()).child(text);
            drawing.push(room.button(name, spot.of, &spot.label));
            taken.push(area);
            named.push(&spot.label);
        }
    }
}

/// Draws keys as dots. Those that would cover each other stand further inside. Returns the radius of
/// the circle that stays free as well.
fn dots(keys: &[&RingPlace], circle: &Circle, rim: f64, room: &Room) -> (Element, f64) {
    let dot = match keys.len() {
        0..=60 => circle.radius / 32.0,
        61..=160 => circle.radius / 44.0,
        _ => circle.radius / 64.0,
    };
    let dot = between(dot, 1.5, 5.0);
    let outer = circle.radius - rim - dot - 5.0;
    // How far each lane is occupied.
    let mut lanes = [f64::NEG_INFINITY; 6];
    let mut inner = circle.radius;
    let mut group = Element::group(Point::default());
    for key in keys {
        let angle = f64::from(key.at) / 4_294_967_296.0 * TAU;
        let free = |lane: usize| {
            angle - lanes[lane] > (dot * 2.0 + 1.0) / (outer - lane as f64 * dot * 2.2).max(1.0)
        };
        let lane = (0..lanes.len()).find(|lane| free(*lane)).unwrap_or(lanes.len() - 1);
        lanes[lane] = angle;
        let spot = &key.spot;
        let moving = spot.tone == Tone::Trying;
        // Keys on the move leave the line until they have arrived.
        let inward = if moving { circle.radius * 0.2 } else { 0.0 };
        let away = (outer - lane as f64 * dot * 2.2 - inward) / circle.radius;
        let at = circle.point(key.at, away);
        inner = inner.min(away * circle.radius - dot);
        let colour = spot.generation.map_or(Colour::Ink3, Colour::generation);
        let large = if moving || spot.strong { dot + 1.0 } else { dot };
        let element = Element::circle(at, large).fill(colour).class("glide").key(spot.id);
        let element = match (moving, spot.strong) {
            (true, _) => element.stroke(Colour::Ink, 1.2).dashed(2.0, 2.0),
            (_, true) => element.stroke(Colour::Ink, 1.2),
            _ => element,
        };
        group.push(room.leads(element, spot.of, &spot.text()));
    }
    (group, inner)
}

/// Draws thousands of keys as bars: a path for each owner, and one for keys that have moved.
fn bars(owners: &[RingOwner<'_>], keys: &[&RingPlace], circle: &Circle, drawing: &mut Drawing) {
    let bar = |at: u32| ((u64::from(at) * BARS as u64) >> 32) as usize;
    let mut heights = [0_u32; BARS];
    for key in keys {
        heights[bar(key.at)] += 1;
    }
    let most = heights.iter().max().copied().unwrap_or(1).max(1);
    let start = circle.radius - circle.line() / 2.0 - 4.0;
    let step = circle.radius * 0.3 / f64::from(most);
    let width = start * TAU / BARS as f64 * 0.75;
    let mut used = [0_u32; BARS];
    let mut draw = |colour: Colour, test: &dyn Fn(&Spot) -> bool| {
        let mut counts = [0_u32; BARS];
        for key in keys.iter().filter(|key| test(&key.spot)) {
            counts[bar(key.at)] += 1;
        }
        let mut path = String::new();
        for (at, count) in counts.iter().enumerate().filter(|(_, count)| **count > 0) {
            let middle = (((at as u64) << 32) / BARS as u64 + (1 << 32) / BARS as u64 / 2) as u32;
            let end = |count: u32| {
                circle.point(middle, (start - step * f64::from(count)) / circle.radius)
            };
            let _ = write!(path, "M{}L{}", end(used[at]), end(used[at] + count));
            used[at] += count;
        }
        if !path.is_empty() {
            drawing.push(Element::path(path).stroke(colour, width));
        }
    };
    let moves = |spot: &Spot| spot.strong || spot.tone == Tone::Trying;
    for owner in owners {
        let colour = owner.generation.map_or(Colour::Ink3, Colour::generation);
        draw(colour, &|spot| spot.generation == owner.generation && !moves(spot));
    }
    draw(Colour::Ink, &moves);
}

/// Draws the path from a key, clockwise along the ring, to the token that owns it.
fn path(from: u32, to: u32, circle: &Circle) -> Element {
    let near = 1.0 - (circle.line() / 2.0 + 2.5) / circle.radius;
    let mut path = format!("M{}L", circle.point(from, near - 10.0 / circle.radius));
    let _ = write!(path, "{}", circle.point(from, near));
    circle.arc(&mut path, from, to, near);
    let _ = write!(path, "L{}", circle.point(to, 1.0 + circle.line() / 2.0 / circle.radius));
    Element::path(path).stroke(Colour::Ink, 2.0)
}

/// Writes the name of a key beside its dot, if nothing else stands there.
fn key_name(
    key: &RingPlace,
    circle: &Circle,
    (size, inner): (f64, f64),
    taken: &mut Vec<Area>,
    drawing: &mut Drawing,
) {
    let at = circle.point(key.at, 0.76_f64.min((inner - 3.0) / circle.radius));
    let side = (at.x - circle.at.x) / circle.radius;
    let part = between(0.5 + side, 0.0, 1.0);
    let label = text::clip(&key.spot.label, size, false, circle.radius * 0.6);
    let width = text::width(&label, size, false);
    let at = Point::new(at.x + width * (0.5 - part), at.y + size * 0.36);
    let area = covered(at, &label, size);
    if !taken.iter().any(|other| other.meets(area)) {
        drawing.push(Element::text(at, size, label).middle());
        taken.push(area);
    }
}
