//! Finds an author's things in a drawing, and lights those that a text has marked.
//!
//! Drawings tag their elements with the word of a thing and with its node. So the page, the files and
//! the review of lessons all look at what is really drawn.

use super::{Area, Colour, Element, Point, Shape, Subject};
use interleave_model::types::NodeId;
use interleave_model::view::writing::caseless;
use interleave_scenario::staging::Phrase;
use interleave_scenario::thing::{Part, Thing};
use interleave_sim::info::StagePart;

/// The attribute that holds the word of a thing.
const OF: &str = "data-of";
/// The attribute that holds the number of a node.
const NODE: &str = "data-node";
/// The attribute that holds the numbers of the further nodes of a stack.
const STACKED: &str = "data-stacked";
/// The attribute of a message.
const MESSAGE: &str = "data-message";
/// The class of a light.
const LIT: &str = "lit";
/// The size of the light around a dot.
const DOT: f64 = 28.0;
/// A light that is higher than this is an outline.
const FILLED_MAX: f64 = 56.0;
/// A filled shape up to this height is a chip, such as an entry of a log or a key on a ring.
const CHIP_MAX: f64 = 48.0;

impl Element {
    /// Says which thing the element is, by [`Part::word`].
    pub(crate) fn of(self, word: &str) -> Element {
        self.attribute(OF, word)
    }

    /// Says which node the element belongs to.
    pub(crate) fn of_node(self, node: NodeId) -> Element {
        self.attribute(NODE, node.0)
    }

    /// Says that the element also stands for a node that has no card.
    pub(crate) fn stands_for(&mut self, node: NodeId) {
        match self.attributes.iter_mut().find(|(name, _)| *name == STACKED) {
            Some((_, nodes)) => *nodes += &format!(" {}", node.0),
            None => self.attributes.push((STACKED, node.0.to_string())),
        }
    }

    /// Says that the element is a message of a kind.
    pub(crate) fn of_message(self, kind: &str, from: NodeId) -> Element {
        self.of(kind).of_node(from).attribute(MESSAGE, "")
    }

    /// Returns the colour that replaces those of its fill and its outline, if it is a light.
    #[doc(hidden)]
    pub fn emphasis(&self) -> Option<&'static str> {
        (self.class == LIT).then_some(EMPHASIS)
    }

    /// Returns the node that a tap on the element selects.
    #[doc(hidden)]
    pub fn node(&self) -> Option<NodeId> {
        if let Some(Subject::Node(node)) = self.subject {
            return Some(node);
        }
        self.tag(NODE).filter(|_| self.class.starts_with("node "))?.parse().ok().map(NodeId)
    }

    fn tag(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|(known, _)| *known == name).map(|(_, value)| &**value)
    }
}

/// A text or a rectangle of a drawing.
#[derive(Clone, Copy)]
#[doc(hidden)]
pub struct Leaf<'a> {
    pub area: Area,
    /// Its words and their size.
    pub text: Option<(&'a str, f64)>,
    /// True if it hides what is behind it.
    pub is_opaque: bool,
    /// True for a light text, which stands on something dark.
    is_inverse: bool,
    /// The number of its element, in the order of drawing.
    number: usize,
    scope: Scope<'a>,
    /// The chip that it is, or stands on.
    chip: Option<Chip>,
}

/// A small coloured shape, on which a highlighter would not show.
#[derive(Clone, Copy)]
struct Chip {
    /// Its area in the whole drawing, and the origin of its group.
    area: Area,
    origin: Point,
    corner: f64,
    /// The numbers of its element, and of the tagged element around it.
    number: usize,
    owner: usize,
}

/// What a part of a drawing belongs to.
#[derive(Clone, Copy, Default)]
struct Scope<'a> {
    origin: Point,
    node: Option<NodeId>,
    stacked: &'a str,
    word: &'a str,
    is_message: bool,
    /// The numbers of the tagged element around it, and of its parent.
    owner: usize,
    parent: usize,
}

/// The leaves of a drawing, from back to front.
#[doc(hidden)]
pub struct Leaves<'a>(pub Vec<Leaf<'a>>, Vec<Chip>);

impl<'a> Leaves<'a> {
    /// Collects the leaves of elements, which may belong to a node.
    pub fn of(elements: &'a [Element], node: Option<NodeId>) -> Leaves<'a> {
        let (mut leaves, mut count) = (Leaves(Vec::new(), Vec::new()), 0);
        for element in elements {
            leaves.collect(element, Scope { node, ..Scope::default() }, &mut count);
        }
        leaves
    }

    fn collect(&mut self, element: &'a Element, mut scope: Scope<'a>, count: &mut usize) {
        *count += 1;
        if let Some(word) = element.tag(OF) {
            (scope.word, scope.owner) = (word, *count);
        }
        scope.node = element.tag(NODE).and_then(|it| it.parse().ok()).map(NodeId).or(scope.node);
        scope.stacked = element.tag(STACKED).unwrap_or(scope.stacked);
        scope.is_message |= element.tag(MESSAGE).is_some();
        let number = *count;
        let is_inverse = element.fill == Some(Colour::Paper);
        self.1.extend(Chip::of(element, scope, number));
        let mut add = |area: Area, text: Option<_>, is_opaque| {
            let is_inverse = is_inverse && text.is_some();
            // Of nested chips, such as an entry and its badge, the outer one counts.
            let own = self.1.iter().rev().take_while(|chip| chip.owner == scope.owner);
            let chip = own.take(3).filter(|it| it.area.contains(area.middle())).last().copied();
            self.0.push(Leaf { area, text, is_opaque, is_inverse, number, scope, chip });
        };
        match &element.shape {
            Shape::Group(at) => {
                let inner =
                    Scope { origin: scope.origin.moved(at.x, at.y), parent: *count, ..scope };
                element.children.iter().for_each(|child| self.collect(child, inner, count));
            }
            Shape::Text { text, size, .. } => {
                element.visit_texts(scope.origin, &mut |_, area| {
                    add(area, Some((text, *size)), false)
                });
            }
            Shape::Rect { .. } if element.class == LIT => {}
            Shape::Rect { at, width, height, .. } => {
                let area =
                    Area { at: scope.origin.moved(at.x, at.y), width: *width, height: *height };
                add(area, None, element.fill.is_some() && element.opacity > 0.9);
            }
            Shape::Path(_) | Shape::Circle { .. } => {}
        }
    }

    /// The leaves of a node, without its messages.
    pub fn of_node(&self, node: NodeId) -> impl Iterator<Item = &Leaf<'a>> {
        self.0.iter().filter(move |leaf| leaf.scope.node == Some(node) && !leaf.scope.is_message)
    }

    /// Returns each place at which a thing is drawn, as the indices of its leaves.
    pub fn find(&self, thing: &Thing) -> Vec<Vec<usize>> {
        let is_inside = |Scope { node, stacked, word, is_message, .. }: Scope<'_>| {
            let is_part = match thing.part {
                Part::Whole if !thing.text.is_empty() => !is_message || thing.node.is_none(),
                Part::Messages(None) => is_message,
                // The logs beside rows are the nodes' own.
                Part::Picture(StagePart::Rows(_)) => word == LOG || word == Part::Whole.word(),
                Part::Picture(StagePart::Graph) => word == Part::Whole.word(),
                part => word == part.word(),
            };
            let is_behind = |it: NodeId| stacked.split(' ').any(|other| other.parse() == Ok(it.0));
            is_part && (thing.node == node || thing.node.is_none_or(is_behind))
        };
        let inside: Vec<usize> =
            (0..self.0.len()).filter(|it| is_inside(self.0[*it].scope)).collect();
        let scope = |index: &usize| self.0[*index].scope;
        if thing.text.is_empty() {
            return inside
                .chunk_by(|a, b| scope(a).owner == scope(b).owner)
                .map(Vec::from)
                .collect();
        }
        let texts: Vec<usize> =
            inside.into_iter().filter(|it| self.0[*it].text.is_some()).collect();
        let paragraphs = texts.chunk_by(|a, b| scope(a).parent == scope(b).parent);
        paragraphs.flat_map(|rows| self.saying(rows, &thing.text)).collect()
    }

    /// Returns each run of rows that says some whole words. A line may have been wrapped.
    fn saying(&self, rows: &[usize], words: &str) -> Vec<Vec<usize>> {
        let (mut joined, mut spans) = (String::new(), Vec::new());
        for &row in rows {
            let start = joined.len();
            joined += &folded(self.0[row].text.unwrap_or_default().0);
            spans.push((row, start..joined.len()));
            joined.push(' ');
        }
        let words = folded(words);
        let found = joined.match_indices(&words).map(|(at, _)| at..at + words.len());
        let whole = found.filter(|at| {
            !goes_on(joined[..at.start].chars().rev()) && !goes_on(joined[at.end..].chars())
        });
        let rows_of = |at: std::ops::Range<usize>| {
            let met = spans.iter().filter(|(_, span)| span.start < at.end && at.start < span.end);
            met.map(|(row, _)| *row).collect()
        };
        whole.map(rows_of).collect()
    }

    /// The area around some leaves.
    fn around(&self, leaves: &[usize]) -> Option<Area> {
        leaves.iter().map(|index| self.0[*index].area).reduce(spanning)
    }
}

/// Returns words without the differences that an author cannot see or need not type.
fn folded(words: &str) -> String {
    caseless(words).replace('\u{a0}', " ")
}

fn spanning(one: Area, other: Area) -> Area {
    let at = Point::new(one.at.x.min(other.at.x), one.at.y.min(other.at.y));
    let (right, bottom) = (one.right().max(other.right()), one.bottom().max(other.bottom()));
    Area { at, width: right - at.x, height: bottom - at.y }
}

impl Chip {
    fn of(
        element: &Element,
        Scope { origin, owner, .. }: Scope<'_>,
        number: usize,
    ) -> Option<Chip> {
        let (area, corner) = match element.shape {
            Shape::Rect { at, width, height, corner } => (Area { at, width, height }, corner),
            Shape::Circle { at, radius } => (Area::around(at, 2.0 * radius, 2.0 * radius), radius),
            _ => return None,
        };
        let area = Area { at: origin.moved(area.at.x, area.at.y), ..area };
        let is_chip = element.fill.is_some() && element.class != LIT && area.height <= CHIP_MAX;
        is_chip.then_some(Chip { area, origin, corner, number, owner })
    }
}

/// Returns true if the characters next to some words continue them, as `0.` does before `4`.
fn goes_on(mut next: impl Iterator<Item = char>) -> bool {
    match next.next() {
        Some('.') => next.next().is_some_and(|after| after.is_ascii_digit()),
        first => first.is_some_and(char::is_alphanumeric),
    }
}

/// The word with which the log beside a row is tagged.
pub(super) const LOG: &str = "log";

/// Lights what some phrases mark in elements, which may belong to a node: with a highlighter behind a
/// few words on plain ground, and otherwise with an outline. Each light has the number of its phrase.
#[doc(hidden)]
pub fn light(elements: &mut Vec<Element>, node: Option<NodeId>, phrases: &[Phrase]) {
    if phrases.is_empty() {
        return;
    }
    let leaves = Leaves::of(elements, node);
    // Each light stands just behind the first leaf of its thing.
    let mut lights: Vec<(usize, Element)> = Vec::new();
    for (number, phrase) in phrases.iter().enumerate() {
        for place in phrase.things.iter().flat_map(|thing| leaves.find(thing)) {
            let (Some(area), Some(first)) = (leaves.around(&place), place.first()) else {
                continue;
            };
            let Leaf { scope, text, is_inverse, chip, .. } = leaves.0[*first];
            let is_solid = scope.word == Part::Whole.word() || scope.is_message;
            if let Some(chip) = chip.filter(|_| !is_solid) {
                let chips = place.iter().filter_map(|index| Some(leaves.0[*index].chip?.area));
                let all = chips.fold(area, spanning);
                let all = Area { at: all.at.moved(-chip.origin.x, -chip.origin.y), ..all };
                let light = outline(all.grown(2.5), chip.corner + 2.5);
                lights.push((chip.number, light.attribute("data-phrase", number)));
                continue;
            }
            let area = match leaves.0.get(first.wrapping_sub(1)) {
                // Words on a pill light the whole pill.
                Some(pill) if is_solid && text.is_some() && pill.is_opaque => pill.area,
                _ => area,
            };
            let area = Area { at: area.at.moved(-scope.origin.x, -scope.origin.y), ..area };
            let light = match is_solid || area.height > FILLED_MAX {
                true => outline(area.grown(3.0), 11.0),
                // A highlighter would not show on a dark dot.
                false if is_inverse => {
                    let around = Area::around(area.middle(), (area.width + 16.0).max(DOT), DOT);
                    outline(around, DOT / 2.0)
                }
                false => highlight(area),
            };
            lights.push((leaves.0[*first].number, light.attribute("data-phrase", number)));
        }
    }
    insert(elements, &lights, &mut 0);
}

/// Puts each light before the element of its number.
fn insert(elements: &mut Vec<Element>, lights: &[(usize, Element)], count: &mut usize) {
    for mut element in std::mem::take(elements) {
        *count += 1;
        let before = elements.len();
        elements.extend(lights.iter().filter(|it| it.0 == *count).map(|it| it.1.clone()));
        if elements.len() > before && matches!(element.shape, Shape::Text { .. }) {
            // The halo of a label would cover its light.
            element.stroke = None;
        }
        insert(&mut element.children, lights, count);
        elements.push(element);
    }
}

fn outline(area: Area, corner: f64) -> Element {
    Element::area(area).corner(corner).stroke(LIGHT, 4.0).class(LIT)
}

/// The stroke of a highlighter over an area.
pub(super) fn highlight(area: Area) -> Element {
    Element::area(area.grown(2.5)).corner(6.0).fill(LIGHT).opacity(0.4).class(LIT)
}

/// What the fill or the outline of a light holds. Painters use [`Element::emphasis`] instead.
const LIGHT: Colour = Colour::Focus;

/// The colour of a light, which is the same in every theme and means nothing else. The released
/// `Colour` cannot gain a variant for it. The style sheet has it as `--emphasis`.
const EMPHASIS: &str = "#f2cf1d";
