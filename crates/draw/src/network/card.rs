//! A node as a card: a head with icon, name and role, and lines of values below it.
//!
//! The size of a card is given. A text that does not fit is set smaller, wrapped or left out, the
//! least important first; none is cut.

use super::icon;
use super::lines::{self, Fit, LINE, Pen, ROW, SLACK};
use crate::scale::{SMALLEST, scale};
use crate::{Area, Colour, Element, Point, Shape, text};
use interleave_model::view::{Card, CardLine, Tone};
use interleave_scenario::thing::Part;

/// The radius of a card's corners.
pub const CORNER: f64 = 9.0;

/// The distance of the contents from the sides.
const PAD: f64 = 8.0;
/// The width of the icon with the gap after it.
const ICON: f64 = 21.0;
/// The gap between the texts of the head.
const GAP: f64 = 8.0;
const NAME_SIZE: f64 = 14.0;
/// The height of the head.
const HEAD: f64 = 26.0;
/// The height below the body, where the timer is.
const FOOT: f64 = 6.0;
/// The height of the row in which a timer says how much of it is left.
const TIMER: f64 = 18.0;

/// The opacity of a node's own colour behind its head.
const BAND: f64 = 0.25;

/// The size of a card.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CardSize {
    /// The width.
    pub width: f64,
    /// The number of lines below the head.
    pub lines: usize,
    /// True if the role stands below the name.
    pub stacked: bool,
    /// The magnification of its contents, where a few cards have much room.
    pub zoom: f64,
}

impl CardSize {
    /// A card with its role beside the name.
    pub fn new(width: f64, lines: usize) -> CardSize {
        CardSize { width, lines, stacked: false, zoom: 1.0 }
    }

    /// The same card with its role below the name, or beside it.
    pub fn stacked(self, stacked: bool) -> CardSize {
        CardSize { stacked, ..self }
    }

    /// The same card, magnified.
    pub fn zoomed(self, by: f64) -> CardSize {
        CardSize { width: self.width * by, zoom: self.zoom * by, ..self }
    }

    /// The height.
    pub fn height(self) -> f64 {
        let height = match self.lines {
            0 if self.stacked => self.head() + FOOT,
            0 => HEAD - 2.0,
            _ => self.head() + self.body() + FOOT,
        };
        height * self.zoom
    }

    fn head(self) -> f64 {
        if self.stacked { HEAD + ROW } else { HEAD }
    }

    /// Returns true if its role stands below the name, and leaves room for some words beside it.
    pub(super) fn has_beside(self, name: &str, words: &str) -> bool {
        self.stacked && head_width(name, words) * self.zoom <= self.width
    }

    fn body(self) -> f64 {
        if self.lines == 0 { 0.0 } else { self.lines as f64 * LINE + SLACK }
    }

    /// The bar of a timer, relative to the middle of the card.
    pub fn timer(self) -> Area {
        let (y, height) = if self.height() < HEAD { (2.5, 2.0) } else { (5.0, 3.0) };
        let middle = Point::new(0.0, self.height() / 2.0 - y * self.zoom);
        Area::around(middle, self.width - 2.0 * PAD * self.zoom, height)
    }
}

/// The state of a node that replaces its icon.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    /// It works.
    Running,
    /// It takes part in a violation.
    Violating,
    /// It is paused.
    Paused,
    /// It has crashed.
    Crashed,
    /// It has never started.
    Absent,
}

/// Everything that a card shows.
#[derive(Clone, Debug, PartialEq)]
pub struct Face {
    /// The name under which readers know the node.
    pub name: String,
    /// Its id; empty if readers know it only by its name, which is then shortened if it must be.
    pub id: String,
    /// Its role and its values.
    pub card: Card,
    /// Its state.
    pub condition: Condition,
}

/// The width of a card whose head has room for a name and the words after it.
pub fn head_width(name: &str, words: &str) -> f64 {
    2.0 * PAD + ICON + text::width(name, NAME_SIZE, true) + GAP + text::width(words, SMALLEST, true)
}

/// The width of a card that shows a line without wrapping it, with at most so many of its chips.
pub fn line_width(line: &CardLine, most: usize) -> f64 {
    lines::width(line, most) + 2.0 * PAD
}

/// The role with its detail: `leader, term 2`.
pub fn role_in_full(role: &str, detail: &str) -> String {
    let comma = if role.is_empty() || detail.is_empty() { "" } else { ", " };
    format!("{role}{comma}{detail}")
}

impl Face {
    /// The card, with its middle as the origin.
    pub fn elements(&self, size: CardSize) -> Vec<Element> {
        let (zoom, size) = (size.zoom, size.zoomed(1.0 / size.zoom));
        let area = Area::around(Point::default(), size.width, size.height());
        let mut head = Element::group(area.at).class("caption");
        self.head(&mut head, size);

        let mut body = Element::group(area.at.moved(PAD, self.top(size))).class("values");
        body.children = self.body(size).0;

        let mut card = vec![self.frame(area)];
        card.extend(self.hue().map(|hue| {
            let band = Area { height: self.top(size).min(area.height), ..area }.grown(-1.0);
            Element::area(band).corner(CORNER - 1.0).fill(hue).opacity(BAND).class("hue")
        }));
        card.extend([head, body]);
        card.iter_mut().filter(|_| zoom != 1.0).for_each(|part| scale(part, zoom));
        card
    }

    /// How much of its pinned parts a card of that size shows.
    pub(super) fn fit(&self, size: CardSize) -> Fit {
        let (size, pins) = (size.zoomed(1.0 / size.zoom), self.card.pins);
        let mut head = Element::group(Point::default());
        self.head(&mut head, size);
        let says = |words: &str| {
            let is_it = |it: &Element| matches!(&it.shape, Shape::Text { text, .. } if text.starts_with(words));
            words.is_empty() || head.children.iter().any(is_it)
        };
        let role = match (pins.role, pins.detail) {
            (_, true) => role_in_full(&self.card.role, &self.card.detail),
            (true, false) => self.card.role.clone(),
            (false, false) => String::new(),
        };
        let has_timer = !pins.timer || size.lines > 0 || size.has_beside(&self.name, "999 ms");
        if says(&self.name) && says(&role) && has_timer { self.body(size).1 } else { Fit::Missing }
    }

    /// Where the values begin. They get the row of a role that says nothing.
    fn top(&self, size: CardSize) -> f64 {
        let has_role =
            self.is_stopped() || !self.card.role.is_empty() || !self.card.detail.is_empty();
        if has_role { size.head() } else { HEAD }
    }

    /// The node's own colour, while it runs.
    fn hue(&self) -> Option<Colour> {
        self.card.hue.filter(|_| self.condition == Condition::Running).map(Colour::generation)
    }

    fn is_stopped(&self) -> bool {
        matches!(self.condition, Condition::Paused | Condition::Crashed | Condition::Absent)
    }

    /// The colour of the border, the icon and the role; `None` for a node without special meaning.
    fn accent(&self) -> Option<Colour> {
        match (self.condition, self.card.tone) {
            (Condition::Crashed | Condition::Violating, _) => Some(Colour::Violated),
            (Condition::Paused, _) => Some(Colour::Suspect),
            (Condition::Absent, _) | (_, Tone::Neutral | Tone::Following | Tone::Down) => None,
            (_, tone) => Some(tone.colour()),
        }
    }

    fn frame(&self, area: Area) -> Element {
        let frame = Element::area(area).corner(CORNER).class("shape").of(Part::Whole.word());
        let frame = match self.accent() {
            Some(colour) => frame.stroke(colour, 2.0),
            None => frame.stroke(Colour::Edge, 1.25),
        };
        match self.condition {
            Condition::Running => frame.fill(Colour::Paper),
            Condition::Violating => frame.fill(Colour::Paper).stroke(Colour::Violated, 3.0),
            Condition::Paused => frame.fill(Colour::SuspectFill).dashed(10.0, 3.0),
            Condition::Crashed | Condition::Absent => frame.fill(Colour::Ground).dashed(5.0, 4.0),
        }
    }

    fn head(&self, out: &mut Element, size: CardSize) {
        let room = size.width - 2.0 * PAD;
        let middle = HEAD.min(size.height() - 2.0) / 2.0 + 1.0;
        let (sign, role) = match self.condition {
            Condition::Running => (icon::path(self.card.icon), &*self.card.role),
            Condition::Violating => (icon::VIOLATING, &*self.card.role),
            Condition::Paused => (icon::PAUSED, "paused"),
            Condition::Crashed => (icon::CRASHED, "crashed"),
            Condition::Absent => (icon::path(self.card.icon), "not started"),
        };

        let (name, id) = (&*self.name, &*self.id);
        let forms = [(name, NAME_SIZE, ICON), (name, SMALLEST, ICON), (name, SMALLEST, 0.0)];
        // That a node has stopped matters more than the size of its name.
        let word = if self.is_stopped() && !size.stacked {
            GAP + text::width(role, SMALLEST, true)
        } else {
            0.0
        };
        let fitting = |room: f64| {
            forms
                .into_iter()
                .find(|(name, size, icon)| icon + text::width(name, *size, true) <= room)
        };
        let clipped = text::clip_name(name, SMALLEST, room);
        let last = if id.is_empty() { (&*clipped, SMALLEST, 0.0) } else { (id, NAME_SIZE, ICON) };
        let (name, name_size, indent) = fitting(room - word).or(fitting(room)).unwrap_or(last);
        if indent > 0.0 {
            let (at, mut colour) = (Point::new(PAD + 8.0, middle), self.accent());
            if let Some(hue) = self.hue() {
                out.push(Element::circle(at, 10.5).fill(hue));
                colour = Some(Colour::OnGen);
            }
            out.push(icon::icon(sign, at, colour.unwrap_or(Colour::Ink3)));
        }
        let at = Point::new(PAD + indent, middle + 5.0);
        out.push(Element::text(at, name_size, name).bold().class("name"));

        let used = indent + text::width(name, name_size, true);
        let mut left = room - used;
        let bold = self.accent().is_some();
        let role_room = if size.stacked { room } else { left - GAP };
        let (full, detail) = (role_in_full(role, &self.card.detail), &self.card.detail);
        // The sign and the border say that a node has stopped, so a pinned detail has the room.
        let brief = (self.is_stopped() && self.card.pins.detail).then(|| detail.clone());
        // Beside its colour, the number of a term says more than an ordinary role.
        let is_ordinary = self.hue().is_some() && !bold && !role.contains(' ');
        let brief =
            brief.or_else(|| (is_ordinary && self.card.pins.detail).then(|| detail.clone()));
        let forms = [Some(full), brief.filter(|it| !it.is_empty()), Some(role.to_string())];
        if let Some(words) =
            forms.into_iter().flatten().find(|it| text::width(it, SMALLEST, bold) <= role_room)
        {
            let words = match size.stacked {
                true => Element::text(Point::new(PAD, HEAD + 9.0), SMALLEST, words),
                false => {
                    left -= text::width(&words, SMALLEST, bold) + GAP;
                    Element::text(Point::new(size.width - PAD, at.y), SMALLEST, words).end()
                }
            };
            let words = if bold { words.bold() } else { words };
            out.push(
                words
                    .fill(self.accent().unwrap_or(Colour::Ink2))
                    .class("role")
                    .of(Part::Role.word()),
            );
        }
        if name != id && !id.is_empty() && text::width(id, SMALLEST, false) + 5.0 <= left {
            let at = Point::new(PAD + used + 5.0, at.y);
            out.push(Element::text(at, SMALLEST, id).fill(Colour::Ink3));
        }
    }

    /// The lines that fit, in the middle of the body, and how much of the pinned ones that is. Each
    /// has its contents as its key.
    fn body(&self, size: CardSize) -> (Vec<Element>, Fit) {
        let Card { lines, pins, .. } = &self.card;
        let timer = if pins.timer && self.card.timer.is_some() { TIMER } else { 0.0 };
        let height = size.body() + size.head() - self.top(size) - timer;
        let roomy = lines.len() == 1 && size.lines > 1;
        let pale = matches!(self.condition, Condition::Crashed | Condition::Absent);
        let pen = Pen { width: size.width - 2.0 * PAD, roomy, pale, wraps: false };
        let least = |line| pen.line(line, LINE).map_or(0.0, |drawn| drawn.height);
        let mut reserved: f64 = lines.iter().take(pins.lines).map(least).sum();
        let (mut drawn, mut left, mut fit) = (Vec::new(), height, Fit::Whole);
        for (nth, line) in lines.iter().enumerate() {
            let is_pinned = nth < pins.lines;
            reserved -= if is_pinned { least(line) } else { 0.0 };
            let own = Pen { wraps: is_pinned, ..pen }.line(line, left - reserved);
            let own = own.filter(|own| own.height <= left);
            if is_pinned {
                fit = fit.min(own.as_ref().map_or(Fit::Missing, |own| own.fit));
            }
            if let Some(own) = own {
                drawn.push((nth, own.elements, height - left));
                left -= own.height;
            }
        }
        let place = |(nth, children, top): (usize, Vec<Element>, f64)| {
            let line = Element::group(Point::new(0.0, top + left / 2.0 - 1.0));
            let key = format!("{nth} {}", lines[nth].words());
            Element { children, ..line.key(key).of(self.card.topic(nth)) }
        };
        (drawn.into_iter().map(place).collect(), fit)
    }
}
