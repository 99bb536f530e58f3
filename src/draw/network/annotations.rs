//! Everything on the network that is not a node, a link or a message: islands, quorums, the heads
//! of logs, and the words on faulty links.

use super::layout::Layout;
use super::link::Link;
use super::logs::Logs;
use super::space::Space;
use super::way::point_on;
use super::{island, partition, quorum, rows};
use crate::draw::faults::Trouble;
use crate::draw::scale::SMALLEST;
use crate::draw::scene::Scene;
use crate::draw::{Area, Colour, Element, Point, text};
use crate::sim::info::LogWords;

/// The font size of labels.
pub(super) const SIZE: f64 = SMALLEST + 1.0;
/// The height of a label.
const HEIGHT: f64 = 16.0;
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
        all.islands(scene, layout, beyond);
        if logs.is_none() {
            all.under.extend(quorum::rings(scene, layout));
            all.over.extend(quorum::counts(scene, layout, &mut all.space));
        }
        all.faulty_links(scene, layout);
        all
    }

    fn islands(&mut self, scene: &Scene, layout: &Layout, beyond: f64) {
        let Some(sides) = partition::islands(scene) else { return };
        self.under.push(island::grounds(layout, &sides, beyond));
        for (side, members) in partition::members(&sides).iter().enumerate() {
            let Some(first) = members.first().map(|node| layout.rect(*node)) else { continue };
            let (at, room) = match layout.islands.get(side) {
                Some(island) => (Point::new(island.middle().x, island.at.y + 15.0), island.width),
                None if layout.rows.is_some() => {
                    (first.at.moved(-layout.arcs, HEIGHT / 2.0), layout.arcs)
                }
                None => (first.middle(), layout.area.width),
            };
            let Some((words, colour)) = island::heading(members, scene.names, room) else {
                continue;
            };
            let heading = label(&mut self.space, &words, true, at, (first.width, first.height));
            self.over.extend(heading.map(|heading| heading.fill(colour).class("side-name")));
        }
    }

    fn faulty_links(&mut self, scene: &Scene, layout: &Layout) {
        let mut said: Vec<Trouble> = Vec::new();
        for link in Link::all(scene, layout).iter().filter(|link| !link.apart) {
            let Some(trouble) = link.trouble else { continue };
            if said.iter().filter(|other| **other == trouble).count() >= LABELLED {
                continue;
            }
            said.push(trouble);
            let middle = point_on(&layout.line(link.a, link.b), 0.5);
            // The sign on the link stays visible.
            self.space.take(Area::around(middle, 10.0, 10.0));
            let words = label(&mut self.space, &trouble.words(), false, middle, (60.0, 40.0));
            self.over.extend(words.map(|words| words.fill(super::link::colour(trouble))));
        }
    }
}

/// A line of text at the free place nearest to a point, if there is one within `reach`.
pub(super) fn label(
    space: &mut Space,
    words: &str,
    bold: bool,
    at: Point,
    reach: (f64, f64),
) -> Option<Element> {
    let wanted = Area::around(at, text::width(words, SIZE, bold), HEIGHT);
    let at = space.claim(wanted, reach)?.middle().moved(0.0, SIZE * 0.36);
    let line = Element::text(at, SIZE, words).middle().stroke(Colour::Paper, 5.0);
    Some(if bold { line.bold() } else { line })
}
