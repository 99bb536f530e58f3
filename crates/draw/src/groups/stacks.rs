//! What the card of a stack says about its replicas, and the sheets behind it.

use crate::network::card::{CORNER, Condition, Face, head_width};
use crate::scale::SMALLEST;
use crate::scene::{Scene, SharedNode, slowed};
use crate::{Area, Colour, Element, Point, text};
use interleave_model::types::NodeId;
use interleave_model::view::{Stack, Tone};

/// How far a sheet looks out from behind the one before it.
const SHEET: f64 = 3.5;
/// The most sheets behind a card.
const SHEETS: usize = 2;

/// The outline of a card with the sheets for its further nodes.
pub fn outline(card: Area, nodes: usize) -> Area {
    let reach = SHEET * (nodes - 1).min(SHEETS) as f64;
    card.inset([0.0, -reach, -reach, 0.0])
}

/// The sheets behind a card, from back to front. The last ones stand for crashed replicas.
pub fn sheets(
    scene: &Scene,
    card: Area,
    nodes: &[NodeId],
) -> impl Iterator<Item = Element> + use<> {
    let (count, crashed) = ((nodes.len() - 1).min(SHEETS), count(scene, nodes, &|it| !it.up));
    (1..=count).rev().map(move |nth| {
        let at = card.at.moved(SHEET * nth as f64, -SHEET * nth as f64);
        let sheet = Element::area(Area { at, ..card }).corner(CORNER).class("sheet");
        match count - nth < crashed {
            true => sheet.fill(Colour::Ground).stroke(Colour::Violated, 1.25).dashed(5.0, 4.0),
            false => sheet.fill(Colour::Paper).stroke(Colour::Edge, 1.0),
        }
    })
}

fn count(scene: &Scene, nodes: &[NodeId], is_so: &dyn Fn(&SharedNode) -> bool) -> usize {
    nodes.iter().filter_map(|node| scene.node(*node)).filter(|node| is_so(node)).count()
}

/// Whether a server is alone on its side of a partition.
fn is_cut_off(scene: &Scene, node: NodeId) -> bool {
    let own = scene.sides.get(node.index());
    scene.sides.len() > 2 && scene.sides.iter().filter(|side| Some(*side) == own).count() == 1
}

/// The worst fault of some replicas in a few words, with its tone, or else their number.
fn state(scene: &Scene, nodes: &[NodeId]) -> (String, Option<Tone>) {
    let all = nodes.len();
    let some =
        |word: &str, tone, is_so: &dyn Fn(&SharedNode) -> bool| match count(scene, nodes, is_so) {
            0 => None,
            1 if all == 1 => Some((word.to_string(), Some(tone))),
            some => Some((format!("{some} of {all} {word}"), Some(tone))),
        };
    let up = count(scene, nodes, &|it| it.up);
    let crashed = (up < all).then(|| (format!("{up} of {all} up"), Some(Tone::Violated)));
    crashed
        .or_else(|| {
            some("cut off", Tone::Violated, &|it| scene.split() && is_cut_off(scene, it.id))
        })
        .or_else(|| some("paused", Tone::Suspect, &|it| it.paused))
        .or_else(|| some("slow", Tone::Suspect, &|it| scene.slowdown(it.id).is_some()))
        .unwrap_or_else(|| (format!("× {all}"), None))
}

/// The state of some replicas above their card, or else the role of the only one, if the head of the
/// card has no room for it. A `brief` card does without its role.
pub fn tag(scene: &Scene, area: Area, nodes: &[NodeId], is_brief: bool) -> Option<Element> {
    let stack = scene.board.stack_of(nodes[0]).filter(|_| count(scene, nodes, &|it| it.up) > 0)?;
    let (name, card) = match scene.board.is_open(stack) {
        true => (scene.cast.name(nodes[0]), &scene.board.cards[nodes[0].index()]),
        false => (&*stack.name, &stack.card),
    };
    let (words, tone) = match state(scene, nodes) {
        (_, None) if nodes.len() == 1 && is_brief => return None,
        (_, None) if nodes.len() == 1 => (card.role.clone(), card.tone),
        (words, tone) => (words, tone.unwrap_or(card.tone)),
    };
    let is_bold = !matches!(tone, Tone::Neutral | Tone::Following);
    let width = text::width(&words, SMALLEST, is_bold);
    if words.is_empty() || head_width(name, "") + width <= area.width || width > area.width {
        return None;
    }
    let tag = Element::text(Point::new(area.right() - 2.0, area.at.y - 2.5), SMALLEST, words).end();
    let tag = if is_bold { tag.bold().fill(tone.colour()) } else { tag.fill(Colour::Ink2) };
    Some(tag.stroke(Colour::Paper, 3.0).class("tag"))
}

/// Turns the face of a node into that of a replica, which users know only by its name.
pub fn replica(scene: &Scene, node: NodeId, face: &mut Face) {
    face.id.clear();
    if scene.split() && is_cut_off(scene, node) {
        face.card.detail = std::mem::replace(&mut face.card.role, "cut off".to_string());
        face.card.tone = Tone::Violated;
    }
}

/// The face of a closed stack.
pub fn face(scene: &Scene, stack: &Stack) -> Face {
    let Stack { name, nodes, room, card, .. } = stack;
    let all = |is_so: &dyn Fn(&SharedNode) -> bool| count(scene, nodes, is_so) == nodes.len();
    let condition = match () {
        () if all(&|it| !it.up) => Condition::Crashed,
        () if all(&|it| !it.up || it.paused) => Condition::Paused,
        () if !all(&|it| scene.broken_by(it.id).is_empty()) => Condition::Violating,
        () => Condition::Running,
    };
    let mut card = card.clone();
    match (state(scene, nodes), scene.slowdown(nodes[0])) {
        ((_, None), _) if *room == 1 => {}
        _ if matches!(condition, Condition::Crashed | Condition::Paused) => card.detail.clear(),
        ((_, Some(Tone::Suspect)), Some(by)) if nodes.len() == 1 => card = slowed(card, by),
        ((words, tone), _) => {
            card.detail = std::mem::replace(&mut card.role, words);
            card.tone = tone.filter(|_| card.tone != Tone::Violated).unwrap_or(card.tone);
        }
    }
    Face { name: name.clone(), id: String::new(), card, condition }
}
