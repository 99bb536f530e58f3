//! A node: a card where there is room for one, and otherwise a dot whose shape shows its role.

use std::rc::Rc;

use super::badge::middle;
use super::card::{Condition, Face, role_in_full};
use super::layout::Layout;
use super::logs::{self, Logs};
use crate::scale::SMALLEST;
use crate::scene::{Scene, SharedNode};
use crate::{Area, Colour, Element, Point, between, fixed, text};
use crate::{client, lights};
use interleave_model::types::{NodeId, Time};
use interleave_model::view::{CardLine, Quorum, Tone};
use interleave_scenario::thing::Part;
use interleave_sim::info::StagePart;
use interleave_sim::session::{NodeSnapshot, TimerSnapshot};

/// A node with everything that its picture depends on. Equal nodes look the same.
#[derive(Clone, PartialEq)]
pub struct Node {
    /// The node.
    pub snapshot: SharedNode,
    /// The layout of the stage.
    pub layout: Layout,
    /// What all logs have in common, if servers are rows.
    pub logs: Option<Rc<Logs>>,
    /// True if it has a recovery log of its own, whose cells cannot be compared between nodes.
    pub own_log: bool,
    /// The last operation of a client, and its result.
    pub call: Option<(String, String)>,
    /// The titles of the properties that it breaks.
    pub breaks: Vec<&'static str>,
    /// The properties that no earlier node violates: each property is named once.
    pub breaks_first: Vec<&'static str>,
    /// The generations of the quorums that include it, if servers are rows. With several quorums,
    /// each also names the node that collects it.
    pub counted: Vec<(Option<u64>, Option<String>)>,
    /// What its card shows.
    pub face: Face,
}

impl Node {
    /// A node of a scene.
    pub fn new(scene: &Scene, node: NodeId, layout: &Layout, logs: Option<&Rc<Logs>>) -> Node {
        // In rows, the logs already show which servers have an entry.
        let gathers = |other: &&SharedNode| {
            let mut quorums = other.view.quorums.iter();
            other.up && logs.is_some() && quorums.any(|quorum| quorum.entry.is_none())
        };
        let several = scene.nodes.iter().filter(gathers).count() > 1;
        let counts = |quorum: &Quorum| quorum.entry.is_none() && quorum.members.contains(&node);
        let gathering = scene.nodes.iter().filter(gathers);
        let gathering = gathering.filter(|other| other.view.quorums.iter().any(counts));
        let name = |other: &SharedNode| several.then(|| scene.cast.name(other.id).to_string());
        let (snapshot, breaks) = (scene.nodes[node.index()].clone(), scene.broken_by(node));
        let condition = match () {
            () if snapshot.is_absent() => Condition::Absent,
            () if !snapshot.up => Condition::Crashed,
            () if snapshot.paused => Condition::Paused,
            () if !breaks.is_empty() => Condition::Violating,
            () => Condition::Running,
        };
        let (id, card) = (scene.cast.id(node), scene.card(node));
        let mut face = Face { name: scene.cast.name(node).to_string(), id, card, condition };
        if let Some(grouping) = &layout.grouping {
            grouping.dress(scene, node, &mut face);
        }
        Node {
            face,
            snapshot,
            layout: layout.clone(),
            logs: logs.cloned(),
            own_log: scene.nodes[node.index()].view.panels.iter().any(|it| it.title() == "log")
                && !scene.info.stage.iter().any(|part| matches!(part, StagePart::Rows(_))),
            call: scene
                .last_call(node)
                .map(|call| (client::request(&call.op), client::outcome(call).0)),
            breaks,
            breaks_first: scene.broken_first_by(node),
            counted: gathering.map(|other| (other.view.generation, name(other))).collect(),
        }
    }

    /// Returns true if another node looks the same. A node's timers change with every heartbeat, and
    /// under load the state of a stack's first replica with every frame; their cards far less often.
    #[doc(hidden)]
    pub fn looks_like(&self, other: &Node) -> bool {
        let (mine, theirs) = (&self.snapshot, &other.snapshot);
        let state = |it: &NodeSnapshot| (it.id, it.up, it.paused, it.view.role);
        if state(mine) != state(theirs) || self.layout != other.layout || self.face != other.face {
            return false;
        }
        if self.layout.has_stacks() || self == other {
            return true;
        }
        mine.view == theirs.view && *self == Node { snapshot: mine.clone(), ..other.clone() }
    }

    /// The CSS classes for its kind and state.
    pub fn class(&self) -> String {
        let node = &self.snapshot;
        let is_down = matches!(self.face.condition, Condition::Crashed | Condition::Absent);
        let mut class = format!("node tone-{}", node.view.tone.word());
        for (so, word) in [
            (is_down, " down"),
            (node.paused, " paused"),
            (node.client, " client"),
            (!self.breaks.is_empty(), " violating"),
        ] {
            if so {
                class.push_str(word);
            }
        }
        class
    }

    /// The role and the state in words.
    pub fn label(&self) -> String {
        let node = &self.snapshot;
        let role = if node.client { "client" } else { node.view.role };
        let Face { name, id, card, .. } = &self.face;
        let name = if name == id { id.clone() } else { format!("{name} ({id})") };
        let mut parts = vec![name, role.replace('_', " ")];
        let said = role_in_full(if card.role == parts[1] { "" } else { &card.role }, &card.detail);
        parts.extend((!said.is_empty()).then_some(said));
        let lines = card.lines.iter().filter(|_| !node.client).map(CardLine::words);
        parts.extend(lines.filter(|words| !words.is_empty()));
        parts.extend(node.downtime().map(str::to_string));
        parts.extend(node.paused.then(|| "paused".to_string()));
        parts.extend(self.call.as_ref().map(|(op, state)| format!("{op}: {state}")));
        parts.extend(node.view.quorums.iter().map(Quorum::count));
        if !self.breaks.is_empty() {
            parts.push(format!("breaks: {}", self.breaks.join(", ")));
        }
        match &self.layout.grouping {
            Some(grouping) => grouping.describe(node.id, &self.face, parts.join(", ")),
            None => parts.join(", "),
        }
    }

    /// The picture, with the middle of the node as its origin.
    pub fn elements(&self) -> Vec<Element> {
        let (node, layout) = (&self.snapshot, &self.layout);
        let Some(size) = layout.card(node.id) else { return self.dot() };
        let mut out = self.face.elements(size);
        for replica in
            layout.names.all().filter(|it| *it != node.id && layout.shown(*it) == Some(node.id))
        {
            out.iter_mut().for_each(|element| element.stands_for(replica));
        }
        if let (Some(rows), Some(logs), Some(cells)) = (&layout.rows, &self.logs, node.log()) {
            out.push(logs::row(node, cells, rows, logs, layout.at(node.id)).of(lights::LOG));
        }
        for (place, (generation, name)) in self.counted.iter().enumerate() {
            let at = Point::new(
                -size.width / 2.0 - 4.0 - 12.0 * place as f64,
                4.0 - size.height() / 2.0,
            );
            let sign = counted(at, *generation);
            out.push(
                sign.label(name.as_ref().map(|name| format!("for {name}")).unwrap_or_default()),
            );
        }
        out
    }

    /// The shape of the role with the id in it, or with its number, as far as there is room.
    fn dot(&self) -> Vec<Element> {
        let (node, radius) = (&self.snapshot, self.layout.radius_of(self.snapshot.id));
        let tone = self.face.card.tone;
        // The square has no paint. It is what a mark on the node lights.
        let square = Element::rect(Point::new(-radius, -radius), 2.0 * radius, 2.0 * radius);
        let mut out = vec![square.of(Part::Whole.word())];
        out.extend(toned(node, tone, !self.breaks.is_empty(), radius));
        if node.up {
            out.pop();
            // All dots of a kind are labelled alike, so the widest label decides.
            let digits = if self.layout.names.servers < 10 { "0" } else { "00" };
            let fits = |letter: &str| {
                text::width(&[letter, digits].concat(), SMALLEST, true) <= radius * 2.0 - 3.0
            };
            let id = if self.face.id.is_empty() { &node.name } else { &self.face.id };
            let forms = [(&id[..1], &id[..]), ("", &id[1..])];
            let id = forms.into_iter().find(|(letter, _)| fits(letter)).map(|(_, id)| id);
            let id = id.map(|id| Element::text(middle(SMALLEST), SMALLEST, id).bold().middle());
            out.extend(id.map(|id| id.fill(NodeStyle::of(node, tone, false).ink).class("name")));
        }
        if node.paused {
            let at = Point::default().at_angle(-2.356, radius + 2.0);
            let bars = Element::path("M-2 -3V3M2 -3V3").stroke(Colour::Paper, 1.75);
            let disc = Element::circle(Point::default(), 7.0).fill(Colour::Suspect);
            out.push(Element::group(at).class("stopped").child(disc).child(bars));
        }
        out
    }
}

/// The timer that a node's card shows at a time: the area of the whole bar, the part of it that is
/// left, and its colour. Timers of one name have one scale, so a shorter one has a shorter bar.
pub fn timer_bar(
    scene: &Scene,
    layout: &Layout,
    node: &NodeSnapshot,
    now: f64,
) -> Option<(Area, f64, Colour)> {
    let id = scene.board.cards.get(node.id.index())?.timer.filter(|_| node.up)?;
    let running = node.timers.iter().find(|timer| timer.name == id)?;
    let (_, left, colour) = timer(layout, node.id, 0, running, now);
    let (bar, at) = (layout.card(node.id)?.timer(), layout.at(node.id));
    let length = |timer: &TimerSnapshot| timer.due_at.saturating_sub(timer.set_at).max(1);
    let all =
        || scene.nodes.iter().flat_map(|it| &it.timers).filter(|it| it.name == id).map(length);
    let longest = all().fold(length(running), Time::max);
    // Random timeouts share a round number, which does not change with each new one.
    let unit = if all().all(|it| it == longest) { 1 } else { 10_u64.pow(longest.ilog10()) };
    let width = bar.width * length(running) as f64 / longest.next_multiple_of(unit) as f64;
    Some((Area { at: bar.at.moved(at.x, at.y), width, ..bar }, left, colour))
}

/// The shape of a node with its letter, or with a cross if it has crashed.
pub fn form(node: &NodeSnapshot, breaks: bool, radius: f64) -> Vec<Element> {
    toned(node, node.view.tone, breaks, radius)
}

fn toned(node: &NodeSnapshot, tone: Tone, breaks: bool, radius: f64) -> Vec<Element> {
    let look = NodeStyle::of(node, tone, breaks);
    let outline = Element::path(shape(tone, node.client, radius));
    let mut outline = outline.class("shape").fill(look.fill).stroke(look.outline, look.width);
    outline.dash = look.dash;
    if !node.up {
        let arm = fixed(radius * 0.5);
        let cross = format!("M-{arm} -{arm}L{arm} {arm}M{arm} -{arm}L-{arm} {arm}");
        let cross = Element::path(cross).stroke(Colour::Edge, 2.0).class("cross");
        return vec![outline, cross];
    }
    let size = between(radius * 0.8, 9.0, 20.0);
    let letter = Element::text(middle(size), size, node.view.letter.to_string());
    vec![outline, letter.bold().middle().fill(look.ink).class("letter")]
}

/// The shape of a role without a node, for legends.
pub fn role(tone: Tone, radius: f64) -> Element {
    let look = NodeStyle::of_tone(tone);
    Element::path(shape(tone, false, radius)).fill(look.fill).stroke(look.outline, look.width)
}

/// How the shape of a node is painted.
struct NodeStyle {
    fill: Colour,
    outline: Colour,
    width: f64,
    dash: Option<(f64, f64)>,
    ink: Colour,
}

impl NodeStyle {
    fn of_tone(tone: Tone) -> NodeStyle {
        let (fill, ink) = match tone {
            Tone::Leading => (Colour::LeadingFill, Colour::LeadingInk),
            Tone::Trying => (Colour::TryingFill, Colour::Trying),
            Tone::Client => (Colour::ClientFill, Colour::Client),
            Tone::Suspect => (Colour::SuspectFill, Colour::Suspect),
            Tone::Violated => (Colour::ViolatedFill, Colour::Violated),
            Tone::Settled => (Colour::Settled, Colour::Paper),
            _ => (Colour::Paper, Colour::Following),
        };
        let outline = match tone {
            Tone::Neutral => Colour::Following,
            tone => tone.colour(),
        };
        NodeStyle { fill, outline, width: 2.0, dash: None, ink }
    }

    fn of(node: &NodeSnapshot, tone: Tone, breaks: bool) -> NodeStyle {
        let look = NodeStyle::of_tone(if node.client { Tone::Client } else { tone });
        let look = NodeStyle { dash: node.paused.then_some((9.0, 3.0)), ..look };
        match () {
            () if !node.up => {
                let dash = Some((4.0, 4.0));
                NodeStyle { fill: Colour::Paper, outline: Colour::Edge, dash, ..look }
            }
            () if breaks => NodeStyle { outline: Colour::Violated, width: 4.0, ..look },
            () => look,
        }
    }
}

/// The sign at a node that counts in a quorum.
fn counted(at: Point, generation: Option<u64>) -> Element {
    let colour = generation.map_or(Colour::Plain, Colour::generation);
    let ground = Element::circle(Point::default(), 7.5).fill(colour).stroke(Colour::Ink, 1.0);
    let check = Element::path("M-3.4 0.4L-1 3L3.6 -2.8").stroke(Colour::OnGen, 2.0);
    Element::group(at).class("counted").child(ground).child(check)
}

/// The outline of a role: a hexagon for leaders, a diamond for candidates, a circle for followers,
/// a square for clients. So no role depends on its colour.
pub fn shape(tone: Tone, client: bool, radius: f64) -> String {
    let polygon = |corners: u32, turn: f64, reach: f64| {
        let mut path = String::new();
        for corner in 0..corners {
            let angle = (f64::from(corner) / f64::from(corners) + turn) * std::f64::consts::TAU;
            path.push(if corner == 0 { 'M' } else { 'L' });
            path.push_str(&Point::default().at_angle(angle, reach).to_string());
        }
        path + "Z"
    };
    match tone {
        _ if client => {
            let r = radius * 0.86;
            let corner = (r * 0.4).min(5.0);
            let (side, c) = (fixed(2.0 * (r - corner)), fixed(corner));
            let start = Point::new(corner - r, -r);
            format!(
                "M{start}h{side}a{c} {c} 0 0 1 {c} {c}v{side}a{c} {c} 0 0 1 -{c} {c}h-{side}\
                 a{c} {c} 0 0 1 -{c} -{c}v-{side}a{c} {c} 0 0 1 {c} -{c}Z"
            )
        }
        Tone::Leading => polygon(6, 0.25 / 3.0, radius * 1.08),
        Tone::Trying => polygon(4, 0.0, radius * 1.18),
        _ => circle(Point::default(), radius),
    }
}

/// A circle as a path.
pub fn circle(at: Point, radius: f64) -> String {
    // After rounding to one decimal, the diameter must still be twice the radius.
    let radius = (radius * 10.0).round() / 10.0;
    let (left, r, d) = (at.moved(-radius, 0.0), fixed(radius), fixed(radius * 2.0));
    format!("M{left}a{r} {r} 0 1 0 {d} 0a{r} {r} 0 1 0 -{d} 0Z")
}

/// An arc around a node, for a timer that runs: its radius, how much of the circle is left, and the
/// colour, which warns when little is left.
pub fn timer(
    layout: &Layout,
    node: NodeId,
    place: usize,
    timer: &TimerSnapshot,
    now: f64,
) -> (f64, f64, Colour) {
    /// The end of a timer shorter than this needs no warning, in microseconds.
    const SHORT_US: f64 = 100_000.0;
    let length = timer.due_at.saturating_sub(timer.set_at).max(1) as f64;
    let left = between((timer.due_at as f64 - now) / length, 0.0, 1.0);
    let colour = if left < 0.2 && length > SHORT_US { Colour::Trying } else { Colour::Arc };
    (layout.radius_of(node) + 5.5 + 4.5 * place as f64, left, colour)
}
