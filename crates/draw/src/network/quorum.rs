//! The answers that a node is waiting for. In a graph, each node that has answered has a ring in the
//! colour of the quorum, so a node in two quorums has two; a label at the waiting node counts them.
//! In rows, a note at the end of the row counts them.

use super::card::CORNER;
use super::layout::Places;
use super::logs::Logs;
use super::space::{LABEL_SIZE as SIZE, Space};
use crate::scene::{Scene, SharedNode};
use crate::{Colour, Element, Point, text};
use interleave_model::view::{Cell, Quorum};
use interleave_scenario::thing::Part;

/// The width of a ring.
const RING: f64 = 3.5;
/// A node has at most this many rings.
const RINGS: usize = 3;

/// The rings of a graph, which lie under everything, and the counts that stand on top of it.
pub fn outlines(scene: &Scene, places: &Places) -> (Vec<Element>, Vec<Element>) {
    (rings(scene, places), counts(scene, places, &mut places.space()))
}

/// Every quorum with the node that waits for it.
fn gathered(scene: &Scene) -> impl Iterator<Item = (&SharedNode, &Quorum)> {
    let running = scene.nodes.iter().filter(|node| node.up);
    running.flat_map(|node| node.view.quorums.iter().map(move |quorum| (node, quorum)))
}

/// The colour of the `nth` quorum of a scene.
fn colour(nth: usize) -> Colour {
    [Colour::Trying, Colour::Leading, Colour::Client, Colour::Suspect][nth % 4]
}

/// The rings around the members of each quorum: dashed until there are enough of them.
pub(super) fn rings(scene: &Scene, places: &Places) -> Vec<Element> {
    let mut worn = vec![0; scene.nodes.len()];
    let of_quorum = |(nth, (_, quorum)): (usize, (&SharedNode, &Quorum))| {
        let class = if quorum.reached() { "quorum reached" } else { "quorum" };
        let mut group = Element::group(Point::default()).class(class);
        for &member in &quorum.members {
            let Some(worn) = worn.get_mut(member.index()).filter(|worn| **worn < RINGS) else {
                continue;
            };
            *worn += 1;
            let away = RING * *worn as f64;
            let corner = if places.crowded { places.radius } else { CORNER };
            let ring = Element::area(places.rect(member).grown(away)).corner(corner + away);
            let ring = ring.stroke(colour(nth), RING - 1.0).opacity(0.4);
            let ring = ring.attribute("data-member", scene.name(member));
            group.push(if quorum.reached() { ring } else { ring.dashed(7.0, 3.0) });
        }
        group
    };
    gathered(scene).enumerate().map(of_quorum).collect()
}

/// The count of each quorum, above the node that waits for it or else near that node.
pub(super) fn counts(scene: &Scene, places: &Places, space: &mut Space) -> Vec<Element> {
    let count = |(nth, (node, quorum)): (usize, (&SharedNode, &Quorum))| {
        let (card, words) = (places.rect(node.id), tally(quorum));
        let (away, middle) = (RING * RINGS as f64, card.middle());
        let aside = (card.width + text::width(&words, SIZE, true)) / 2.0 + away;
        let above = Point::new(middle.x, card.at.y - away - SIZE / 2.0);
        let top = card.at.y + SIZE / 2.0;
        // Below a card is where most of its messages leave.
        let near = [above, Point::new(middle.x + aside, top), Point::new(middle.x - aside, top)];
        let anywhere = (above, (card.width / 2.0 + 70.0, card.height + 44.0));
        let wishes = near.map(|at| (at, (30.0, 4.0))).into_iter();
        let count = wishes
            .chain([anywhere])
            .find_map(|(at, reach)| space.label(&words, true, at, reach))?;
        Some(count.fill(colour(nth)).class("count").of(Part::Quorum.word()).of_node(node.id))
    };
    gathered(scene).enumerate().filter_map(count).collect()
}

/// A quorum in few words: `1 vote, needs 3`, `entry 2: 3 of 5, enough`.
fn tally(quorum: &Quorum) -> String {
    let Quorum { what, members, needed, of, .. } = quorum;
    // The card of the node says which round it is: `promises for ballot 2.1`.
    let what = what.split(" for ").next().unwrap_or(what);
    let so_far = match (what.strip_suffix('s').filter(|_| !what.contains(' ')), members.len()) {
        (Some(one), 1) => match one.strip_suffix("ie") {
            Some(stem) => format!("1 {stem}y"),
            None => format!("1 {one}"),
        },
        (Some(_), count) => format!("{count} {what}"),
        (None, count) => format!("{what}: {count} of {of}"),
    };
    match () {
        () if needed == of && so_far.contains(':') => so_far,
        () if quorum.reached() => format!("{so_far}, enough"),
        () => format!("{so_far}, needs {needed}"),
    }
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
        let (text, colour) = match node.view.quorums.first() {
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
                    (false, None) => tally(quorum),
                };
                (text, if quorum.reached() { Colour::Settled } else { Colour::Ink })
            }
            None => continue,
        };
        let end = logs.end(last.map_or(0, |cell| cell.index));
        // A log that ends before the first column says so there.
        let end = if last.is_some_and(|cell| cell.index < logs.first) { 80.0 } else { end };
        let at = Point::new(rows.logs + end + 8.0, places.at(node.id).y);
        let room = rows.right + 6.0 - at.x;
        let lines = text::wrap(&text, SIZE, false, room);
        let wide = |line: &String| text::width(line, SIZE, false) > room;
        if lines.len() as f64 * 16.0 > rows.pitch || lines.iter().any(wide) {
            if colour != Colour::Settled {
                let text = match node.view.quorums.first() {
                    Some(quorum) if quorum.entry.is_some() => confirmed(quorum),
                    _ => text,
                };
                foot.push(format!("{}: {text}", scene.cast.name(node.id)));
            }
            continue;
        }
        let mut note = Element::group(at)
            .class("quorum")
            .key(&node.name)
            .of(Part::Quorum.word())
            .of_node(node.id);
        let top = 4.5 - 8.0 * (lines.len() as f64 - 1.0);
        for (nth, line) in lines.into_iter().enumerate() {
            let at = Point::new(0.0, top + 16.0 * nth as f64);
            note.push(Element::text(at, SIZE, line).fill(colour));
        }
        notes.push(note);
    }
    let room = places.area.width;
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
    let fits = !line.is_empty() && text::width(&line, SIZE, false) <= room;
    let line = fits.then(|| Element::text(at, SIZE, line).class("quorum foot"));
    line.map(|line| line.stroke(Colour::Paper, 4.0).of(Part::Quorum.word()))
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
