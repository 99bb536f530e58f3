//! Messages as pills with their words. A pill has a solid line behind it and a dashed arrow ahead,
//! so that a still picture shows its direction. A request is filled, and a reply is outlined.

use crate::network::layout::Places;
use crate::network::lines::chip_width;
use crate::network::message::{self, Waiting};
use crate::network::space::Space;
use crate::network::way::{self, point_on};
use crate::network::{partition, token};
use crate::scale::SMALLEST;
use crate::scene::{Scene, WORDED_MAX};
use crate::{Area, Colour, Element, Point, text};
use interleave_model::sort::SortShort;
use interleave_model::view::{Chip, Tone};
use interleave_sim::session::{Flight, Loss};

/// The height of a row of text.
const ROW: f64 = 14.0;
/// The width and the height that a pill adds to its text.
const PADDING: (f64, f64) = (16.0, 8.0);
/// Words narrower than this stay in one row.
const SHORT: f64 = 64.0;
/// The widest row of text.
const WIDEST: f64 = 190.0;
/// The greatest distance of a pill's edge from the place of its message, across and down.
const LEASH: (f64, f64) = (48.0, 72.0);
/// How far a token may move and still cover the place of its message.
const ON_PATH: (f64, f64) = (12.0, 11.0);
/// With more messages than this on an author's stage, a broadcast says its words only once.
const FEW: usize = 4;
/// The part of its way after which a message is about to arrive.
const ARRIVING: f64 = 0.75;
/// The side of the square that is kept free for the head of an arrow.
const ARROWHEAD: f64 = 9.0;
/// The opacity of a message in the background.
const RECEDED: f64 = 0.4;

/// The width of a pill's edge around its token.
const RIM: f64 = 2.0;

/// How far from its message a pill may stand.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reach {
    /// It still covers the place of the message.
    OnPath,
    /// Within [`LEASH`].
    Near,
    Anywhere,
}

/// The look of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Look {
    colour: Colour,
    reply: bool,
    /// The colour of the token that it carries.
    hue: Option<Colour>,
}

impl Look {
    /// The look of a message: it has the colour of its sender, unless it is a refusal or from a
    /// generation that the sender has left.
    pub fn of(flight: &Flight, scene: &Scene) -> Look {
        let present = scene.node(flight.name.from).and_then(|node| node.view.generation);
        let is_stale = flight.generation.zip(present).is_some_and(|(own, present)| own < present);
        let colour = match scene.board.cards.get(flight.name.from.index()).map(|card| card.tone) {
            _ if flight.refusal => Colour::Violated,
            None => Colour::Client,
            Some(tone @ (Tone::Leading | Tone::Trying)) if !is_stale => tone.colour(),
            Some(_) => Colour::Following,
        };
        let hue = token_of(flight, scene).and_then(|token| token.hue).map(Colour::generation);
        Look { colour, reply: flight.reply, hue }
    }

    /// The message as a dot around a point. `reach` is the room that it has.
    pub fn dot(self, at: Point, reach: f64) -> Element {
        let dot = Element::circle(at, reach * 0.6);
        match self.hue {
            Some(hue) => dot.fill(hue).stroke(Colour::Ink, 1.5),
            None => self.paint(dot),
        }
    }

    fn ink(self) -> Colour {
        if self.reply { self.colour } else { Colour::Paper }
    }

    fn paint(self, shape: Element) -> Element {
        match self.reply {
            true => shape.fill(Colour::Paper).stroke(self.colour, 1.75),
            false => shape.fill(self.colour).stroke(Colour::Paper, 1.0),
        }
    }
}

fn token_of<'a>(flight: &Flight, scene: &'a Scene) -> Option<&'a Chip> {
    scene.board.tokens.iter().find(|(name, _)| *name == flight.name).map(|(_, chip)| chip)
}

/// A message at one moment.
#[derive(Clone, Debug)]
pub struct Pill<'a> {
    /// The message.
    pub flight: &'a Flight,
    look: Look,
    way: [Point; 3],
    part: f64,
    /// The rows of its words and their area, if there is room for them.
    words: Option<(Vec<String>, Area)>,
    /// True if it has nothing to say, and stays in the background.
    recedes: bool,
    /// True if an author shows it, but another pill says its words.
    is_unsaid: bool,
    /// The value that it carries. Its two rows are then the words before and after that value.
    token: Option<Chip>,
    /// True in an animation, where its token may cover a picture for a moment.
    is_passing: bool,
}

impl<'a> Pill<'a> {
    /// A message without words, at its place at a time.
    pub fn new(
        flight: &'a Flight,
        scene: &Scene,
        places: &Places,
        now: f64,
        waiting: &Waiting,
    ) -> Pill<'a> {
        let part = message::progress(places, scene, flight, now, waiting);
        let (way, part) = places.leg(flight.name.from, flight.to, part);
        let (look, token) = (Look::of(flight, scene), token_of(flight, scene).cloned());
        Pill {
            flight,
            look,
            way,
            part,
            words: None,
            recedes: false,
            is_unsaid: false,
            token,
            is_passing: now != scene.now as f64,
        }
    }

    /// A lost message without words, at its cross.
    pub fn of_loss(loss: &'a Loss, scene: &Scene, places: &Places) -> Pill<'a> {
        let (flight, (way, part)) = (&loss.flight, place_of_loss(loss, scene, places));
        Pill {
            flight,
            look: Look::of(flight, scene),
            way,
            part,
            words: None,
            recedes: false,
            is_unsaid: false,
            token: None,
            is_passing: false,
        }
    }

    /// The place of the message on its path.
    pub fn at(&self) -> Point {
        point_on(&self.way, self.part)
    }

    /// Returns true if the message is shown with its words.
    pub fn has_words(&self) -> bool {
        self.words.is_some()
    }

    /// Returns true if it has its words, and not only its token.
    fn says_all(&self) -> bool {
        self.words.as_ref().is_some_and(|(rows, _)| !rows.is_empty())
    }

    /// Returns true if it shows a token with a number, which says the most of its words.
    fn has_stamp(&self) -> bool {
        self.has_words() && self.token.as_ref().is_some_and(|token| token.stamp.is_some())
    }

    /// The area that shows the message.
    pub fn area(&self) -> Area {
        let dot = Area::around(self.at(), ROW + PADDING.1, ROW + PADDING.1);
        self.words.as_ref().map_or(dot, |(_, area)| *area)
    }

    /// The area of the head of its arrow.
    pub fn arrowhead(&self) -> Area {
        Area::around(self.way[2], ARROWHEAD, ARROWHEAD)
    }

    /// Gives the message its words, in one row or in a few, if there is room near it. With `insist`,
    /// they may stand anywhere.
    pub fn say(&mut self, words: &str, space: &mut Space, insist: bool) {
        self.say_within(words, space, if insist { Reach::Anywhere } else { Reach::Near });
    }

    fn say_within(&mut self, words: &str, space: &mut Space, reach: Reach) {
        self.recedes = words.is_empty();
        let (whole, insist) = (text::width(words, SMALLEST, true), reach == Reach::Anywhere);
        let leash = match reach {
            Reach::OnPath => (0.0, 0.0),
            Reach::Near => LEASH,
            Reach::Anywhere => (f64::MAX, f64::MAX),
        };
        if let Some((token, placed)) = self.carry(words, space, leash) {
            (self.token, self.words) = (Some(token), Some(placed));
            return;
        }
        let token = self.token.take();
        let mut attempt = |room: f64, rows_max: usize, leash: (f64, f64)| {
            let rows = text::wrap(words, SMALLEST, true, room.min(WIDEST));
            let width = rows.iter().map(|row| text::width(row, SMALLEST, true)).reduce(f64::max)?;
            let (width, height) = (width + PADDING.0, rows.len() as f64 * ROW + PADDING.1);
            let reach = (width / 2.0 + leash.0, height / 2.0 + leash.1);
            let wanted = Area::around(self.at(), width, height);
            (rows.len() <= rows_max).then(|| Some((rows, space.claim(wanted, reach)?)))?
        };
        // A narrow pill beside its message is better than a wide one far away.
        let mut narrow = [0.8, 0.6, 0.45, 0.3].into_iter().filter(|_| insist);
        let near = narrow.find_map(|part| attempt(whole * part, 4, LEASH));
        let rooms = [whole + 1.0, whole * 0.6, whole * 0.8].into_iter();
        let mut rooms = rooms.take(if whole < SHORT { 1 } else { 3 });
        let rows_max = 2 + usize::from(whole > WIDEST);
        self.words = near.or_else(|| rooms.find_map(|room| attempt(room, rows_max, leash)));
        if let Some(token) = token.filter(|_| self.words.is_none() && self.is_passing) {
            let area = Area::around(self.at(), chip_width(&token, SMALLEST), ROW + PADDING.1);
            (self.words, self.token) = (Some((Vec::new(), area)), Some(token));
        }
    }

    /// Finds room for the token between its words, or else for the token alone.
    fn carry(
        &self,
        words: &str,
        space: &mut Space,
        leash: (f64, f64),
    ) -> Option<(Chip, (Vec<String>, Area))> {
        let token = self.token.as_ref()?;
        let spaced = format!(" {words} ");
        let (before, after) = spaced.split_once(&format!(" {} ", token.text))?;
        let rows = vec![before.trim().to_string(), after.trim().to_string()];
        // Between words that say its number, it needs no stamp.
        let mut inner = token.clone();
        inner.stamp.take_if(|(_, number)| after.split([' ', '?']).any(|word| word == number));
        let whole = margin(&rows[0]) + chip_width(&inner, SMALLEST) + margin(&rows[1]);
        let wanted = Area::around(self.at(), whole, ROW + PADDING.1 + 2.0 * RIM);
        let reach = (leash.0.max(whole / 2.0 - ROW / 2.0), (leash.1 / 3.0).max(ON_PATH.1));
        if let Some(area) = space.claim(wanted, reach) {
            return Some((inner, (rows, area)));
        }
        let leash = (leash.0.max(ON_PATH.0), leash.1.max(ON_PATH.1));
        Some((token.clone(), (Vec::new(), self.bare_token(space, leash)?)))
    }

    fn bare_token(&self, space: &mut Space, leash: (f64, f64)) -> Option<Area> {
        let width = chip_width(self.token.as_ref()?, SMALLEST);
        space.claim(Area::around(self.at(), width, ROW + PADDING.1), leash)
    }

    /// The token in an area, between its words if there are any.
    fn with_token(&self, token: &Chip, rows: &[String], area: Area) -> Vec<Element> {
        let chip = |area| token::elements(token, vec![token.text.clone()], (SMALLEST, ROW), area);
        let [before, after] = rows else { return chip(area) };
        let place = area.inset([margin(before), RIM, margin(after), RIM]);
        let mut out = vec![self.look.paint(Element::area(area).corner(8.0))];
        let word = |text: &String, x: f64| {
            let at = Point::new(x + PADDING.0 / 3.0, area.middle().y + SMALLEST * 0.36);
            (!text.is_empty())
                .then(|| Element::text(at, SMALLEST, text.clone()).bold().fill(self.look.ink()))
        };
        out.extend(word(before, area.at.x));
        out.extend(chip(place));
        out.extend(word(after, place.right()));
        out
    }

    /// The line behind the message and the arrow ahead of it, and its dot if the pill is elsewhere.
    pub fn trail(&self, reach: f64) -> Element {
        if self.recedes {
            return self.look.dot(self.at(), reach * 0.6).opacity(RECEDED);
        }
        let ([behind, ahead], colour) = (way::split(&self.way, self.part), self.look.colour);
        let mut trail = Element::group(Point::default())
            .child(Element::path(way::path(&behind)).stroke(colour, 1.75))
            .child(Element::path(way::path(&ahead)).stroke(colour, 1.25).dashed(3.0, 3.5))
            .child(Element::path(way::arrowhead(&self.way)).fill(colour));
        let pill = self.words.as_ref().map(|(_, area)| *area);
        if pill.is_none_or(|pill| !pill.grown(4.0).contains(self.at())) {
            let leash =
                pill.map(|pill| Element::line(self.at(), pill.nearest(self.at(), ROW / 2.0)));
            trail.children.extend(leash.map(|leash| leash.stroke(colour, 1.0)));
            trail.push(self.look.dot(self.at(), reach));
        }
        if self.is_unsaid {
            // The square has no paint. It is what a mark on the message lights.
            let square = Element::area(Area::around(self.at(), reach, reach));
            trail.push(square.of_message(self.flight.kind, self.flight.name.from));
        }
        trail
    }

    /// The pill, if the message has words.
    pub fn element(&self) -> Option<Element> {
        let (rows, area) = self.words.clone()?;
        let mut pill = Element::group(Point::default()).class("pill");
        if let Some(token) = &self.token {
            pill.children = self.with_token(token, &rows, area);
        } else {
            pill.push(self.look.paint(Element::area(area).corner((ROW + PADDING.1) / 2.0)));
            let rows = Element::rows(rows, area.middle(), (SMALLEST, ROW), true);
            pill.children.extend(rows.into_iter().map(|row| row.fill(self.look.ink())));
        }
        Some(pill.of_message(self.flight.kind, self.flight.name.from))
    }
}

/// The width that a pill needs for the words on one side of its token.
fn margin(words: &str) -> f64 {
    if words.is_empty() { RIM } else { text::width(words, SMALLEST, true) + PADDING.0 * 2.0 / 3.0 }
}

/// Places messages with their words, the first ones first. Those without room remain dots.
pub fn place<'a>(
    flights: impl Iterator<Item = (&'a Flight, &'a str)>,
    scene: &Scene,
    places: &Places,
    now: f64,
    mut space: Space,
) -> Vec<Pill<'a>> {
    let waiting = Waiting::default();
    let (mut pills, words): (Vec<Pill<'a>>, Vec<&str>) =
        flights.map(|(it, words)| (Pill::new(it, scene, places, now, &waiting), words)).unzip();
    // Messages cross the picture that the servers stand around. In motion, they may cover it for a moment.
    let crossed = places.middle.filter(|_| pills.iter().any(|pill| pill.is_passing));
    if let Some(middle) = crossed {
        space.release(middle);
    }
    pills.iter().for_each(|pill| space.take(pill.arrowhead()));
    if places.insists && crossed.is_none() {
        say_directed(&mut pills, &words, scene, &mut space);
        return pills;
    }
    for (nth, pill) in pills.iter_mut().enumerate() {
        // There, a broadcast says its words only once.
        if crossed.is_none() || words[nth].is_empty() || !words[..nth].contains(&words[nth]) {
            pill.say(words[nth], &mut space, false);
        }
    }
    pills
}

/// Gives words to the messages that an author shows, the rarest first. A pill that is pushed off its path
/// seems to belong to another, so it leaves its path only for words that its sender does not say
/// elsewhere, and goes far only for words that no pill has.
fn say_directed(pills: &mut [Pill<'_>], words: &[&str], scene: &Scene, space: &mut Space) {
    let mut order = Vec::from_iter(0..pills.len());
    order.sort_short_by_key(|&nth| {
        let is_in_vain = scene.node(pills[nth].flight.to).is_some_and(|node| !node.up);
        (words.iter().filter(|it| **it == words[nth]).count(), is_in_vain)
    });
    let is_crowd = words.iter().filter(|it| !it.is_empty()).count() > FEW;
    // No pill may cover another message.
    let spot = |pill: &Pill<'_>| Area::around(pill.at(), ARROWHEAD, ARROWHEAD);
    for (pill, _) in pills.iter_mut().zip(words).filter(|(_, words)| !words.is_empty()) {
        pill.words = pill.bare_token(space, ON_PATH).map(|area| (Vec::new(), area));
    }
    let dots = pills.iter().zip(words).filter(|(pill, it)| !pill.has_words() && !it.is_empty());
    dots.for_each(|(pill, _)| space.take(spot(pill)));
    for reach in [Reach::OnPath, Reach::Near, Reach::Anywhere] {
        for &nth in &order {
            let from = pills[nth].flight.name.from;
            let says_it = |(other, pill): (usize, &Pill<'_>)| {
                let is_sibling = pill.says_all() && pill.flight.name.from == from;
                words[other] == words[nth]
                    && match reach {
                        Reach::OnPath => is_sibling && is_crowd,
                        Reach::Near => is_sibling,
                        Reach::Anywhere => pill.says_all() || pill.has_stamp(),
                    }
            };
            // The last message of a broadcast to lose its words would flash them somewhere else.
            let is_arriving = pills[nth].is_passing && pills[nth].part > ARRIVING;
            let is_broadcast = words.iter().filter(|it| **it == words[nth]).count() > 1;
            let stays_on_path = is_arriving && is_broadcast && !matches!(reach, Reach::OnPath);
            if stays_on_path || pills.iter().enumerate().any(says_it) {
                continue;
            }
            let pill = &mut pills[nth];
            space.release(pill.words.as_ref().map_or(spot(pill), |(_, area)| *area));
            pill.token = token_of(pill.flight, scene).cloned();
            pill.say_within(words[nth], space, reach);
            if !pill.has_words() && !pill.recedes {
                space.take(spot(pill));
            }
        }
    }
    for (pill, words) in pills.iter_mut().zip(words) {
        pill.is_unsaid = !pill.has_words() && !words.is_empty();
    }
}

/// The pills from back to front: no line or dot covers any words.
pub fn elements(pills: &[Pill<'_>], places: &Places) -> Vec<Element> {
    let trails = pills.iter().map(|pill| pill.trail(places.message()));
    trails.chain(pills.iter().filter_map(Pill::element)).collect()
}

/// The losses worth showing: the latest on each way that no later message has taken, and only a few.
pub fn losses(scene: &Scene) -> Vec<&Loss> {
    let ends = |loss: &Loss| (loss.flight.name.from, loss.flight.to);
    let mut latest: Vec<&Loss> = Vec::new();
    for loss in scene.losses.iter().rev() {
        if latest.len() < WORDED_MAX && latest.iter().all(|other| ends(other) != ends(loss)) {
            latest.push(loss);
        }
    }
    latest.retain(|loss| {
        let is_later =
            |it: &Flight| (it.name.from, it.to) == ends(loss) && it.sent_at > loss.lost_at;
        !scene.flights.iter().take(WORDED_MAX).any(is_later)
    });
    latest
}

/// The way of a lost message, and the fraction of it at which the cross stands.
fn place_of_loss(loss: &Loss, scene: &Scene, places: &Places) -> ([Point; 3], f64) {
    let flight = &loss.flight;
    let (way, part) = places.leg(flight.name.from, flight.to, message::lost_at(loss).min(0.88));
    let (from, to) = (flight.name.from, flight.to);
    let sides = partition::islands(scene).filter(|sides| {
        sides[from.index()].zip(sides[to.index()]).is_some_and(|(one, other)| one != other)
    });
    (way, sides.and_then(|sides| partition::crossing(places, &sides, from, &way)).unwrap_or(part))
}

/// A lost message: its line ends at a cross.
pub fn lost(loss: &Loss, scene: &Scene, places: &Places) -> Element {
    let flight = &loss.flight;
    let (way, part) = place_of_loss(loss, scene, places);
    let [behind, _] = way::split(&way, part);
    let line = Element::path(way::path(&behind)).stroke(Look::of(flight, scene).colour, 1.25);
    let cross = Element::group(behind[2]).child(message::cross());
    Element::group(Point::default()).class("lost").child(line.opacity(0.5)).child(cross)
}
