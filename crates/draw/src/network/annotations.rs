//! Everything on the network that is not a node, a link or a message: cracks, quorums, the heads
//! of logs, and the words on faulty links.

use super::layout::Layout;
use super::link::Link;
use super::logs::Logs;
use super::space::{LABEL_HEIGHT, LABEL_SIZE, Space};
use super::way::{arrowhead, beside, point_on};
use super::{island, partition, quorum, rows};
use crate::faults::Trouble;
use crate::scene::Scene;
use crate::{Area, Element, Point, text};
use interleave_sim::info::LogWords;

/// Of many links with the same fault, only this many say it in words.
const LABELLED: usize = 3;

/// The annotations of a network, and the room that they leave for messages.
pub struct Annotations {
    /// What lies under links and nodes.
    pub under: Vec<Element>,
    /// What stands over them.
    pub over: Vec<Element>,
    /// The area of the network, without cards, pictures and texts.
    pub space: Space,
}

impl Annotations {
    /// The annotations of a scene. `words` are the protocol's for its log. The tint of a partition
    /// reaches beyond the stage by the part `beyond` of its size.
    pub fn new(scene: &Scene, layout: &Layout, words: LogWords, beyond: f64) -> Annotations {
        let mut all = Annotations { under: Vec::new(), over: Vec::new(), space: layout.space() };
        let logs = Logs::new(scene, layout);
        if let Some(logs) = &logs {
            all.over = rows(scene, layout, logs, words);
            all.over.iter().for_each(|element| all.space.take_texts(element));
        }
        if let Some(grouping) = &layout.grouping {
            let [under, over] = grouping.annotate(scene, layout, &mut all.space);
            all.under = under;
            all.over.extend(over);
        }
        let has_crack = layout.grouping.as_ref().is_none_or(|it| !it.shows_partition(scene));
        let sides = partition::islands(scene).filter(|_| has_crack);
        if let Some(sides) = &sides {
            all.under.push(partition::elements(layout, sides, beyond));
            if let Some(button) = partition::button(layout, sides).filter(|_| !layout.insists) {
                all.space.take(button);
            }
        }
        let mut has_tally = false;
        if logs.is_none() {
            all.under.extend(quorum::rings(scene, layout));
            let counts = quorum::counts(scene, layout, &mut all.space);
            has_tally = !counts.is_empty();
            all.over.extend(counts);
        }
        // On an author's stage, the numbers of servers would be mistaken for further tallies.
        if let Some(sides) = sides.as_ref().filter(|_| !(layout.insists && has_tally)) {
            all.side_names(scene, layout, sides);
        }
        all.faulty_links(scene, layout);
        all
    }

    fn side_names(&mut self, scene: &Scene, layout: &Layout, sides: &partition::Sides) {
        // Only among peers is the number of servers on a side that of its votes.
        let are_peers = scene.board.cards.windows(2).all(|pair| pair[0].icon == pair[1].icon)
            && !layout.has_middle();
        if !are_peers && !layout.insists {
            return;
        }
        for members in &partition::members(sides) {
            let Some(first) = members.first().map(|node| layout.rect(*node)) else { continue };
            let (at, room) = match layout.rows {
                Some(_) => (first.at.moved(-layout.arcs, LABEL_HEIGHT / 2.0), layout.arcs),
                None => (first.middle(), layout.area.width),
            };
            let Some((mut words, colour)) = island::heading(members, scene.names, room) else {
                continue;
            };
            let down = members.iter().filter(|node| !scene.nodes[node.index()].up).count();
            if down > 0 {
                words += &format!(", {down} down");
            }
            let heading = self.space.label(&words, true, at, (first.width, first.height));
            self.over.extend(heading.map(|heading| heading.fill(colour).class("side-name")));
        }
    }

    fn faulty_links(&mut self, scene: &Scene, layout: &Layout) {
        let mut said: Vec<Trouble> = Vec::new();
        let links = Link::all(scene, layout);
        for link in links.iter().filter(|link| !link.apart) {
            let Some(trouble) = link.trouble else { continue };
            self.under.extend(slow_direction(scene, link));
            if said.iter().filter(|other| **other == trouble).count() >= LABELLED {
                continue;
            }
            said.push(trouble);
            let (line, words) = (layout.line(link.a, link.b), trouble.words());
            // The words stand beside the link, on its outer side, and leave it to its messages.
            let [one, other] = [1.0, -1.0].map(|side| {
                let normal = beside(line[0], line[2], Point::default(), side);
                let across = text::width(&words, LABEL_SIZE, false) / 2.0 + LABEL_HEIGHT;
                point_on(&line, 0.5).moved(normal.x * across, normal.y * LABEL_HEIGHT * 1.4)
            });
            let centre = layout.area.middle();
            let [outer, inner] = match one.distance(centre) > other.distance(centre) {
                true => [one, other],
                false => [other, one],
            };
            // On the link of a client, they would seem to be about that one.
            let is_on_client = |at: Point| {
                let area = Area::around(at, text::width(&words, LABEL_SIZE, false), LABEL_HEIGHT);
                let others = links.iter().filter(|it| it.evident && *it != link);
                let mut lines = others.filter(|it| scene.names.is_client(it.b));
                lines.any(|it| {
                    let line = layout.line(it.a, it.b);
                    (1..16).any(|nth| area.contains(point_on(&line, f64::from(nth) / 16.0)))
                })
            };
            let at = if is_on_client(outer) && !is_on_client(inner) { inner } else { outer };
            let words = self.space.label(&words, false, at, (70.0, 50.0));
            self.over.extend(words.map(|words| words.fill(super::link::colour(trouble))));
        }
    }
}

/// The head of an arrow on a link that is slow in only one direction.
fn slow_direction(scene: &Scene, link: &Link) -> Option<Element> {
    let (slow, from, to) = match Trouble::of_ways(scene.link(link.a, link.b)?, scene) {
        [Some(slow @ Trouble::Slow(_)), None] => (slow, link.a, link.b),
        [None, Some(slow @ Trouble::Slow(_))] => (slow, link.b, link.a),
        _ => return None,
    };
    let head = Element::path(arrowhead(&link.layout.line(from, to)));
    link.layout.grouping.is_none().then(|| head.fill(super::link::colour(slow)))
}
