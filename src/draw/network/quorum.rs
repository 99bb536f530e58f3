//! The answers that a node is waiting for. In a graph, an outline around the nodes that have
//! answered grows with the answers, and is closed when there are enough. In rows, a note at the end
//! of the row counts them.

use std::f64::consts::PI;

use super::layout::{Places, Side};
use super::logs::Logs;
use super::node::circle;
use super::partition::push_point;
use crate::draw::scene::{Scene, SharedNode};
use crate::draw::{Area, Colour, Element, Point, text};
use crate::types::NodeId;
use crate::view::{Cell, Quorum};

/// The distance of an outline from a node.
const AWAY: f64 = 25.0;
/// The font size of counts.
const SIZE: f64 = 13.0;
/// Several outlines around the same nodes keep this distance.
const APART: f64 = 6.0;

/// The outlines of a graph, which lie under everything, and the counts that stand on top of it.
pub fn outlines(scene: &Scene, places: &Places) -> (Vec<Element>, Vec<Element>) {
    if let Some(columns) = &places.columns {
        // The picture below the servers shows which of them have answered.
        let gathering = scene.nodes.iter().filter(|node| node.up);
        let counts = gathering.filter_map(|node| Some((node, node.view.quorums.first()?)));
        let counts =
            counts.map(|(node, quorum)| format!("{} received {}", node.name, quorum.count()));
        let at = Point::new(columns.area.at.x + 4.0, columns.foot);
        let room = columns.area.width - 8.0;
        let broken = scene.verdicts.iter().filter(|verdict| verdict.broken());
        let broken: Vec<&str> = broken.map(|verdict| verdict.property.title).collect();
        if !broken.is_empty() {
            let line = text::clip(&format!("violated: {}", broken.join(", ")), SIZE, true, room);
            let line = Element::text(at, SIZE, line).bold().fill(Colour::Violated);
            return (Vec::new(), vec![line.stroke(Colour::Paper, 4.0).class("flag")]);
        }
        return (Vec::new(), foot(counts.collect(), at, room).into_iter().collect());
    }
    let (mut drawn, mut counts) = (Vec::new(), Vec::new());
    for node in scene.nodes.iter().filter(|node| node.up) {
        for quorum in &node.view.quorums {
            let Some((outline, count)) = outline(places, node, quorum, drawn.len()) else {
                continue;
            };
            drawn.push(outline);
            counts.push(count);
        }
    }
    (drawn, counts)
}

fn outline(
    places: &Places,
    node: &SharedNode,
    quorum: &Quorum,
    nth: usize,
) -> Option<(Element, Element)> {
    let away = AWAY + APART * (nth % 4) as f64;
    let members = &quorum.members;
    let mut line = hull(places, members, away);
    line.push(*line.first()?);
    // Excludes non-members that lie between the members.
    let mut area = path(&line);
    for node in places.names.all().filter(|node| !members.contains(node)) {
        if inside(&line, places.at(node)) {
            area.push_str(&circle(places.at(node), places.radius_of(node) + 9.0));
        }
    }
    let colour = node.view.generation.map_or(Colour::Plain, Colour::generation);
    let reached = quorum.reached();
    let class = if reached { "quorum reached" } else { "quorum" };
    let mut group = Element::group(Point::default()).class(class);
    let tint = if reached { 0.2 } else { 0.12 };
    group.push(Element::path(&*area).fill(colour).opacity(tint).class("area"));
    if reached {
        group.push(Element::path(area).stroke(colour, 3.0).class("line"));
    } else {
        group.push(Element::path(area).stroke(Colour::Edge, 1.0).dashed(1.0, 6.0).class("rest"));
        let share = members.len() as f64 / f64::from(quorum.needed.max(1));
        group.push(Element::path(path(&part(&line, share))).stroke(colour, 3.0).class("line"));
    }
    let count = quorum.count();
    let lines = count.split(", ");
    let widths = lines.clone().map(|line| text::width(line, SIZE, reached));
    let (width, height) = (widths.fold(0.0, f64::max), 16.0 * lines.clone().count() as f64);
    let mut counts = Element::group(Point::default()).class("count");
    if let Some(at) = label_at(places, members, &line, (width, height)) {
        for (nth, line) in lines.enumerate() {
            let at = at.moved(width / 2.0, 12.0 + 16.0 * nth as f64);
            let label = Element::text(at, SIZE, line).middle().stroke(Colour::Paper, 4.0);
            counts.push(if reached { label.bold() } else { label });
        }
    }
    Some((group, counts))
}

fn path(line: &[Point]) -> String {
    let mut path = String::new();
    for (place, point) in line.iter().enumerate() {
        push_point(&mut path, place == 0, *point);
    }
    path
}

/// The first part of a line, by its length.
fn part(line: &[Point], share: f64) -> Vec<Point> {
    let length: f64 = line.windows(2).map(|pair| pair[0].distance(pair[1])).sum();
    let mut left = length * share;
    let mut part = vec![line[0]];
    for pair in line.windows(2) {
        let step = pair[0].distance(pair[1]);
        if step >= left {
            part.push(pair[0].towards(pair[1], left / step.max(0.01)));
            break;
        }
        left -= step;
        part.push(pair[1]);
    }
    part
}

/// The shortest line around some nodes that keeps its distance.
fn hull(places: &Places, members: &[NodeId], away: f64) -> Vec<Point> {
    let mut points = Vec::new();
    for &node in members {
        let (at, radius) = (places.at(node), places.radius_of(node) + away);
        points.extend((0..24).map(|step| at.at_angle(f64::from(step) / 12.0 * PI, radius)));
    }
    let Some(mut start) = points.first().copied() else { return points };
    for point in &points {
        if point.x < start.x {
            start = *point;
        }
    }
    let mut line = vec![start];
    let mut at = start;
    // Every next corner is the one that leaves all other points on one side.
    while line.len() <= points.len() {
        let mut next = points[0];
        for &point in &points {
            let turn = (next.x - at.x) * (point.y - at.y) - (next.y - at.y) * (point.x - at.x);
            let farther = turn == 0.0 && at.distance(point) > at.distance(next);
            if next == at || turn < 0.0 || farther {
                next = point;
            }
        }
        if next == start {
            break;
        }
        line.push(next);
        at = next;
    }
    line
}

/// Whether a point is inside a convex polygon.
fn inside(line: &[Point], at: Point) -> bool {
    line.windows(2).all(|pair| {
        let (a, b) = (pair[0], pair[1]);
        (b.x - a.x) * (at.y - a.y) - (b.y - a.y) * (at.x - a.x) >= 0.0
    })
}

/// A free place for the count, by its upper left corner: as near as possible to the middle of the
/// members.
fn label_at(
    places: &Places,
    members: &[NodeId],
    line: &[Point],
    (width, height): (f64, f64),
) -> Option<Point> {
    let count = members.len().max(1) as f64;
    let sum = members.iter().fold(Point::default(), |sum, node| {
        let at = places.at(*node);
        sum.moved(at.x, at.y)
    });
    let start = Point::new(sum.x / count - width / 2.0, sum.y / count - height / 2.0);
    let low = line.iter().fold(start.y, |low, point| low.max(point.y)) + 4.0;
    let steps = (0..12).map(|step| f64::from(step / 2) * if step % 2 == 0 { 14.0 } else { -14.0 });
    let near = steps.map(|step| start.moved(0.0, step));
    near.chain([Point { y: low, ..start }]).find(|at| {
        let area = Area { at: *at, width, height };
        let inside = at.x > places.area.at.x && area.right() < places.area.right();
        let inside = inside && at.y > places.area.at.y && area.bottom() < places.area.bottom();
        inside && places.names.all().all(|node| !taken(places, node).meets(area))
    })
}

/// The approximate area of a node with its name.
fn taken(places: &Places, node: NodeId) -> Area {
    let (at, r) = (places.at(node), places.radius_of(node) + 8.0);
    let [left, top, right, bottom] = match places.side(node) {
        _ if places.terse(node) => [r, r, r, r],
        Side::Above => [r.max(55.0), r + 70.0, r.max(55.0), r],
        Side::Below => [r.max(55.0), r, r.max(55.0), r + 56.0],
        Side::Left => [r + 110.0, r, r, r],
        Side::Right => [r, r, r + 110.0, r],
    };
    Area { at: at.moved(-left, -top), width: left + right, height: top + bottom }
}

/// Notes about the rows, each behind the end of its log: the answers that a server is waiting for,
/// or that a crashed server has the only copy of its last entry. Notes without room there go to the
/// foot.
pub fn notes(scene: &Scene, places: &Places, logs: &Logs) -> Vec<Element> {
    let Some(rows) = &places.rows else { return Vec::new() };
    let mut notes = Vec::new();
    let mut foot = Vec::new();
    for node in &scene.nodes {
        let last = node.log().and_then(<[_]>::last);
        let broken = scene.broken_by(node.id);
        let (text, colour) = match node.view.quorums.first() {
            _ if !broken.is_empty() => {
                (format!("violates “{}”", broken.join("”, “")), Colour::Violated)
            }
            _ if !node.up => match last {
                Some(last) if only_copy(scene, logs, last) => {
                    ("the only copy".into(), Colour::Violated)
                }
                _ => continue,
            },
            Some(quorum) => {
                let beside = quorum.entry.is_some() && quorum.entry == last.map(|cell| cell.index);
                let text = match (beside, quorum.entry) {
                    (true, _) => format!("confirmed by {}", quorum.state()),
                    (false, Some(_)) => confirmed(quorum),
                    (false, None) => quorum.count(),
                };
                (text, if quorum.reached() { Colour::Settled } else { Colour::Ink })
            }
            None => continue,
        };
        let end = logs.end(last.map_or(0, |cell| cell.index));
        let at = Point::new(rows.logs + end + 8.0, places.at(node.id).y);
        let room = rows.right + 6.0 - at.x;
        let lines = text::wrap(&text, SIZE, false, room);
        let wide = |line: &String| text::width(line, SIZE, false) > room;
        if lines.len() as f64 * 16.0 > rows.pitch || lines.iter().any(wide) {
            if colour != Colour::Settled {
                let text = match node.view.quorums.first() {
                    Some(quorum) if broken.is_empty() && quorum.entry.is_some() => {
                        confirmed(quorum)
                    }
                    _ => text,
                };
                foot.push(format!("{} {text}", node.name));
            }
            continue;
        }
        let mut note = Element::group(at).class("quorum").key(&node.name);
        let top = 4.5 - 8.0 * (lines.len() as f64 - 1.0);
        for (nth, line) in lines.into_iter().enumerate() {
            let at = Point::new(0.0, top + 16.0 * nth as f64);
            note.push(Element::text(at, SIZE, line).fill(colour));
        }
        notes.push(note);
    }
    let room = if places.narrow() { places.area.width } else { rows.logs - places.area.at.x };
    let at = Point::new(places.area.at.x + 16.0, rows.foot);
    notes.extend(self::foot(foot, at, room - 28.0));
    notes
}

/// How many servers have confirmed an entry to this one. More may already have it.
fn confirmed(quorum: &Quorum) -> String {
    format!("{}, confirmed by {}", quorum.what, quorum.state())
}

/// Puts notes that do not fit beside their server in a line at the bottom, as many as fit.
fn foot(mut parts: Vec<String>, at: Point, room: f64) -> Option<Element> {
    while parts.len() > 1 && text::width(&parts.join("; "), SIZE, false) > room {
        parts.pop();
    }
    let mut line = parts.join("; ");
    // Parts that repeat the legend are dropped first.
    if text::width(&line, SIZE, false) > room {
        line = line.split(", majority").next().unwrap_or_default().to_string();
    }
    if text::width(&line, SIZE, false) > room {
        line = line.replace(", confirmed by", ":");
    }
    let line = text::clip(&line, SIZE, false, room);
    let line = (!line.is_empty()).then(|| Element::text(at, SIZE, line).class("quorum foot"));
    line.map(|line| line.stroke(Colour::Paper, 4.0))
}

/// Whether an unsettled entry is in only one log.
fn only_copy(scene: &Scene, logs: &Logs, entry: &Cell) -> bool {
    let same = |cell: &&Cell| {
        let equal = cell.generation == entry.generation || cell.label == entry.label;
        cell.index == entry.index && equal
    };
    let cells = scene.nodes.iter().filter_map(|node| node.log()).flatten();
    !logs.is_settled(entry) && cells.filter(same).count() == 1
}
