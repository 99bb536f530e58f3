//! A node: its shape and letter show its role, a coloured number its generation, and the cells
//! beside it the end of its log.

use std::rc::Rc;

use super::badge::{badge, badge_width, middle};
use super::layout::{Layout, Rows, Side};
use super::logs::{self, Logs};
use crate::draw::scene::{Scene, SharedNode};
use crate::draw::{Anchor, Colour, Element, Point, between, fixed, text};
use crate::sim::info::StagePart;
use crate::sim::session::{Call, NodeSnapshot, Outcome, TimerSnapshot};
use crate::types::NodeId;
use crate::view::{NodeView, Quorum, Tone, Value, show_generation};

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
}

/// The height of a coloured number.
const BADGE: f64 = 18.0;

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
        let name = |other: &SharedNode| several.then(|| other.name.to_string());
        Node {
            snapshot: scene.nodes[node.index()].clone(),
            layout: layout.clone(),
            logs: logs.cloned(),
            own_log: scene.nodes[node.index()].view.panels.iter().any(|it| it.title() == "log")
                && !scene.info.stage.iter().any(|part| matches!(part, StagePart::Rows(_))),
            call: scene.last_call(node).map(describe),
            breaks: scene.broken_by(node),
            breaks_first: scene.broken_first_by(node),
            counted: gathering.map(|other| (other.view.generation, name(other))).collect(),
        }
    }

    /// The CSS classes for its kind and state.
    pub fn class(&self) -> String {
        let node = &self.snapshot;
        let mut class = format!("node tone-{}", node.view.tone.word());
        for (so, word) in [
            (!node.up, " down"),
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
        let mut parts = vec![node.name.clone(), role.to_string()];
        parts.extend((!node.view.headline.is_empty()).then(|| node.view.headline.clone()));
        parts.extend((!node.up).then(|| "crashed".to_string()));
        parts.extend(node.paused.then(|| "paused".to_string()));
        parts.extend(self.call.as_ref().map(|(op, state)| format!("{op}: {state}")));
        parts.extend(node.view.quorums.iter().map(Quorum::count));
        if !self.breaks.is_empty() {
            parts.push(format!("breaks: {}", self.breaks.join(", ")));
        }
        parts.join(", ")
    }

    /// The picture, with the middle of the node as its origin.
    pub fn elements(&self) -> Vec<Element> {
        let (node, layout) = (&self.snapshot, &self.layout);
        let radius = layout.radius_of(node.id);
        let mut out = Vec::new();
        if let (Some(rows), Some(logs)) = (&layout.rows, &self.logs) {
            self.row(&mut out, rows, logs, radius);
        } else if !layout.crowded || node.client {
            self.caption(&mut out, radius);
            supporters(&mut out, node, layout, radius);
        }
        out.extend(form(node, !self.breaks.is_empty(), radius));
        if layout.crowded && !node.client && node.up {
            // The shape shows the role, so the name replaces the letter.
            out.pop();
            let size = between(radius * 0.75, 8.0, 14.0);
            let name = Element::text(middle(size), size, &*node.name).bold().middle();
            out.push(name.fill(NodeStyle::of(node, false).ink).class("name"));
        }
        if node.paused {
            let at = Point::default().at_angle(-2.356, radius + 2.0);
            let bars = Element::path("M-2.5 -4V4M2.5 -4V4").stroke(Colour::Paper, 2.0);
            let disc = Element::circle(Point::default(), 9.0).fill(Colour::Suspect);
            out.push(Element::group(at).class("stopped").child(disc).child(bars));
        }
        let generation = node.view.generation.filter(|_| layout.rows.is_none() && radius > 14.0);
        if let Some(generation) = generation {
            // Above columns, messages come and go above the node.
            let turn = if layout.columns.is_some() { 0.7 } else { -0.785 };
            // A wide number stands no nearer to the node than a narrow one.
            let wider = badge_width(generation, BADGE + 2.0) - BADGE - 2.0;
            let mut at = Point::default().at_angle(turn, radius + 15.0).moved(wider / 2.0, 0.0);
            if let Some(columns) = &layout.columns {
                // The last one ends where the picture does.
                at.x = at.x.min((columns.pitch - BADGE - 2.0 - wider) / 2.0 - 2.0);
            }
            out.push(badge(at, generation, BADGE + 2.0));
        }
        for (place, (generation, name)) in self.counted.iter().enumerate() {
            let up = 13.0 * place as f64;
            out.push(match name {
                Some(name) => supports(Point::new(0.0, radius - up), *generation, name),
                None => counted(Point::new(radius * 0.7, radius * 0.7 - up), *generation),
            });
        }
        out
    }

    /// Name, role and log to the right of the node.
    fn row(&self, out: &mut Vec<Element>, rows: &Rows, logs: &Logs, radius: f64) {
        let (node, x) = (&self.snapshot, rows.name);
        match self.layout.side(node.id) {
            Side::Below => return self.caption(out, radius),
            Side::Left => return out.push(self.call_to_the_left(rows, radius)),
            _ => {}
        }
        let (name_size, size) =
            (between(rows.pitch * 0.3, 12.0, 17.0), between(rows.pitch * 0.24, 11.0, 15.0));
        let two = rows.pitch >= name_size + size + 5.0;
        let room = rows.name_width;
        let y = if two { -3.0 } else { name_size * 0.36 };
        let name = Element::text(Point::new(x, y), name_size, &*node.name).bold().class("name");
        let mut caption = Element::group(Point::default()).class("caption").child(name);
        let at = match two {
            true => Point::new(x, y + size + 4.0),
            false => Point::new(x + text::width(&node.name, name_size, true) + 6.0, y),
        };
        let room = if two { room } else { room - (at.x - x) };
        match &self.call {
            _ if !node.up => caption.push(quiet(at, size, "crashed", room)),
            _ if node.client => {
                let (op, state) = self.call.clone().unwrap_or_default();
                let line = if op.is_empty() { String::new() } else { format!("{op}: {state}") };
                let room = rows.right - rows.logs + room;
                caption.push(quiet(at, size, &line, room));
            }
            _ => {
                let role = if node.paused { "paused" } else { node.view.role };
                status(&mut caption, at, size, room, role, &node.view);
            }
        }
        out.push(caption);
        if let Some(cells) = node.log() {
            out.push(logs::row(node, cells, rows, logs, self.layout.at(node.id)));
        }
    }

    /// Name and call of a client for which there is little height.
    fn call_to_the_left(&self, rows: &Rows, radius: f64) -> Element {
        let mut caption = Element::group(Point::new(-radius - 10.0, 0.0)).class("caption");
        let (op, state) = self.call.clone().unwrap_or_default();
        let two = !state.is_empty() && rows.clients > 30.0;
        let y = if two { -2.0 } else { 4.5 };
        let room = self.layout.at(self.snapshot.id).x - self.layout.area.at.x - radius - 16.0;
        let name = &*self.snapshot.name;
        let op = text::clip(&op, 12.0, false, room - text::width(name, 13.0, true) - 5.0);
        let start = -text::width(&op, 12.0, false) - if op.is_empty() { 0.0 } else { 5.0 };
        caption.push(Element::text(Point::new(start, y), 13.0, name).end().bold().class("name"));
        caption.push(quiet(Point::new(0.0, y), 12.0, &op, room).end());
        if two {
            caption.push(quiet(Point::new(0.0, y + 15.0), 12.0, &state, room).end());
        }
        caption
    }

    /// Name, role and the end of the log beside a node of a graph.
    fn caption(&self, out: &mut Vec<Element>, radius: f64) {
        let (node, layout) = (&self.snapshot, &self.layout);
        let side = layout.side(node.id);
        let terse = layout.terse(node.id);
        let cells = node.log().filter(|_| !terse);
        let reach = radius + if node.client { 8.0 } else { 16.0 };
        let strip = if cells.is_some() { 24.0 } else { 0.0 };
        let tight = layout.columns.as_ref().is_some_and(|columns| columns.pitch < 90.0);
        let (name, size) = if tight && !node.client { (13.0, 11.0) } else { (15.0, 13.0) };
        let lines = if terse { 16.0 } else { 35.0 };
        let (x, top, anchor) = match side {
            Side::Above => (0.0, -reach - lines - strip, Anchor::Middle),
            Side::Below => (0.0, reach - 2.0, Anchor::Middle),
            Side::Left if terse => (-reach, -8.0, Anchor::End),
            Side::Right if terse => (reach, -8.0, Anchor::Start),
            Side::Left => (-reach - 4.0, -18.0 - strip / 2.0, Anchor::End),
            Side::Right => (reach + 4.0, -18.0 - strip / 2.0, Anchor::Start),
        };
        let mut caption = Element::group(Point::new(x, top)).class("caption");
        let (op, state) = self.call.clone().unwrap_or_default();
        // Above columns, clients stand below each other in little room.
        let close = node.client && layout.columns.is_some() && layout.names.clients > 1;
        let crowd = close && layout.names.clients > 2;
        let role = match () {
            () if !node.up => "crashed",
            () if node.paused => "paused",
            () if close => &op,
            () if node.client => "",
            () => node.view.role,
        };
        let role = if terse { "" } else { role };
        let gap = if role.is_empty() { 0.0 } else { 5.0 };
        let (first, rest) = (text::width(&node.name, name, true), text::width(role, size, false));
        let start = match anchor {
            Anchor::Start => 0.0,
            Anchor::Middle => -(first + gap + rest) / 2.0,
            Anchor::End => -(first + gap + rest),
        };
        let over = |line: Element| line.stroke(Colour::Paper, 4.0);
        let text = Element::text(Point::new(start, 13.0), name, &*node.name);
        caption.push(over(text.bold().class("name")));
        if !role.is_empty() {
            let at = Point::new(start + first + gap, 13.0);
            caption.push(over(Element::text(at, size, role).fill(Colour::Ink2).class("role")));
        }
        if !terse {
            let lines = match node.client {
                true if crowd => Default::default(),
                true if close => [state, String::new()],
                true => [op, state],
                false => [node.view.headline.clone(), String::new()],
            };
            for (place, line) in lines.iter().enumerate().filter(|(_, line)| !line.is_empty()) {
                let at = Point::new(0.0, 30.0 + 16.0 * place as f64);
                let line = Element::text(at, size, line).anchor(anchor).fill(Colour::Ink2);
                caption.push(over(line.class("second")));
            }
        }
        match cells {
            Some(cells) if !self.own_log => {
                caption.push(logs::strip(node, cells, layout.cells, side));
            }
            // The last record of a node's own log says more than a strip of numbers.
            Some(cells) => {
                let last = cells.last().map_or("empty", |cell| &cell.label);
                let place = match cells {
                    [.., cell] if cell.tone == Tone::Neutral => "in memory:",
                    [_, _, ..] => "log: …",
                    _ => "log:",
                };
                let line =
                    quiet(Point::new(0.0, 46.0), size, &format!("{place} {last}"), 12.0 * size);
                caption.push(over(line.anchor(anchor)));
            }
            None => {}
        }
        out.push(caption);
        // Violations have their own line below the columns.
        if !self.breaks_first.is_empty() && layout.columns.is_none() {
            let step = size + 3.0;
            let first = match side {
                Side::Below => -radius - 22.0 - step * (self.breaks_first.len() - 1) as f64,
                _ => radius + 30.0,
            };
            for (place, title) in self.breaks_first.iter().enumerate() {
                let before = if place == 0 { "violated: " } else { "" };
                let at = Point::new(0.0, first + step * place as f64);
                let flag = Element::text(at, size, format!("{before}{title}")).bold().middle();
                out.push(over(flag.fill(Colour::Violated).class("flag")));
            }
        }
    }
}

/// The shape of a node with its letter, or with a cross if it has crashed.
pub fn form(node: &NodeSnapshot, breaks: bool, radius: f64) -> Vec<Element> {
    let look = NodeStyle::of(node, breaks);
    let outline = Element::path(shape(node.view.tone, node.client, radius));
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
            _ => (Colour::Paper, Colour::Following),
        };
        let outline = match tone {
            Tone::Neutral | Tone::Settled => Colour::Following,
            tone => tone.colour(),
        };
        NodeStyle { fill, outline, width: 2.0, dash: None, ink }
    }

    fn of(node: &NodeSnapshot, breaks: bool) -> NodeStyle {
        let look = NodeStyle::of_tone(if node.client { Tone::Client } else { node.view.tone });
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

/// A line of secondary text, clipped to fit.
fn quiet(at: Point, size: f64, line: &str, room: f64) -> Element {
    Element::text(at, size, text::clip(line, size, false, room)).fill(Colour::Ink2).class("second")
}

/// Role and generation: `leader, term 2`, the number in the colour that it has everywhere.
fn status(out: &mut Element, at: Point, size: f64, room: f64, role: &str, view: &NodeView) {
    let number = view.generation.map(show_generation);
    let word = number.as_ref().and_then(|number| view.headline.strip_suffix(number.as_str()));
    let (Some(word), Some(generation)) = (word, view.generation) else {
        let line = match view.headline.is_empty() {
            true => role.to_string(),
            false => format!("{role}, {}", view.headline),
        };
        return out.push(quiet(at, size, &line, room));
    };
    let number = badge_width(generation, size + 3.0);
    let word = word.trim_end();
    // The letter in the node says the role as well.
    let lines = [format!("{role}, {word}"), role.to_string(), word.to_string()];
    let fits = |line: &String| text::width(line, size, false) + 4.0 + number <= room;
    let line = lines.into_iter().find(fits).unwrap_or_default();
    let end = at.x + text::width(&line, size, false) + 4.0 + number / 2.0;
    out.push(quiet(at, size, &line, room));
    out.push(badge(Point::new(end, at.y - size * 0.36), generation, size + 3.0));
}

/// The sign at a node that counts in a quorum.
fn counted(at: Point, generation: Option<u64>) -> Element {
    let colour = generation.map_or(Colour::Plain, Colour::generation);
    let ground = Element::circle(Point::default(), 7.5).fill(colour).stroke(Colour::Ink, 1.0);
    let check = Element::path("M-3.4 0.4L-1 3L3.6 -2.8").stroke(Colour::OnGen, 2.0);
    Element::group(at).class("counted").child(ground).child(check)
}

/// The mark that shows which of several quorums includes a node.
fn supports(at: Point, generation: Option<u64>, name: &str) -> Element {
    let (size, text) = (11.0, format!("for {name}"));
    let width = text::width(&text, size, true) + 8.0;
    let colour = generation.map_or(Colour::Plain, Colour::generation);
    let ground = Element::rect(Point::new(-width / 2.0, -7.5), width, 15.0).corner(7.5);
    let ground = ground.fill(colour).stroke(Colour::Ink, 1.0);
    let text = Element::text(middle(size), size, text).bold().middle().fill(Colour::OnGen);
    Element::group(at).class("counted").child(ground).child(text)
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

/// The answers that a node of a graph has got: a dot towards each node that supports it, and a
/// hollow one towards each that refused. The protocol says so with its first two lists of nodes.
fn supporters(out: &mut Vec<Element>, node: &SharedNode, layout: &Layout, radius: f64) {
    let gathers = matches!(node.view.tone, Tone::Trying | Tone::Leading) && node.up;
    if !gathers || layout.columns.is_some() {
        return;
    }
    let own = layout.at(node.id);
    let lists = node.view.fields.iter().filter_map(|field| match &field.value {
        Value::Nodes(nodes) => Some((field.paper, nodes)),
        _ => None,
    });
    let looks = [(Colour::Settled, Colour::Paper), (Colour::Paper, Colour::Violated)];
    for ((name, nodes), (fill, outline)) in lists.zip(looks) {
        for other in nodes.iter().filter(|other| **other != node.id) {
            let to = layout.at(*other);
            let far = own.distance(to).max(1.0);
            let at = Point::new(to.x - own.x, to.y - own.y);
            let at = Point::default().towards(at, (radius + 13.0) / far);
            let dot = Element::circle(at, 4.0).fill(fill).stroke(outline, 1.5).class("support");
            out.push(dot.label(format!("{name}: {}", layout.names.name(*other))));
        }
    }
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

/// The operation of a call, and its outcome.
fn describe(call: &Call) -> (String, String) {
    let state = match &call.outcome {
        Outcome::Open => "waiting".to_string(),
        Outcome::Done { out, .. } => format!("→ {out}"),
        Outcome::Refused { .. } => "refused".to_string(),
        Outcome::Unknown { .. } => "no answer".to_string(),
    };
    (call.op.clone(), state)
}
