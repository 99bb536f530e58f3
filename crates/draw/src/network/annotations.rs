//! Everything on the network that is not a node, a link or a message: islands, quorums, the heads
//! of logs, and the words on faulty links.

use super::arrange::STRAIT;
use super::layout::Layout;
use super::link::Link;
use super::logs::Logs;
use super::space::{LABEL_HEIGHT, LABEL_SIZE, Space};
use super::way::{beside, point_on};
use super::{island, partition, quorum, rows};
use crate::faults::Trouble;
use crate::scene::Scene;
use crate::{Element, Point, text};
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
        if layout.grouping.as_ref().is_none_or(|grouping| !grouping.shows_partition(scene)) {
            all.islands(scene, layout, beyond);
        }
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
        // No text stands on a crack.
        island::straits(layout).for_each(|strait| self.space.take(strait.grown(-STRAIT / 3.0)));
        for (side, members) in partition::members(&sides).iter().enumerate() {
            let Some(first) = members.first().map(|node| layout.rect(*node)) else { continue };
            let (at, room) = match layout.islands.get(side) {
                Some(island) => (Point::new(island.middle().x, island.at.y + 15.0), island.width),
                None if layout.rows.is_some() => {
                    (first.at.moved(-layout.arcs, LABEL_HEIGHT / 2.0), layout.arcs)
                }
                None => (first.middle(), layout.area.width),
            };
            let Some((words, colour)) = island::heading(members, scene.names, room) else {
                continue;
            };
            let heading = self.space.label(&words, true, at, (first.width, first.height));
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
            let (line, words) = (layout.line(link.a, link.b), trouble.words());
            // The words stand beside the link, on its outer side, and leave it to its messages.
            let [one, other] = [1.0, -1.0].map(|side| {
                let normal = beside(line[0], line[2], Point::default(), side);
                let across = text::width(&words, LABEL_SIZE, false) / 2.0 + LABEL_HEIGHT;
                point_on(&line, 0.5).moved(normal.x * across, normal.y * LABEL_HEIGHT * 1.4)
            });
            let centre = layout.area.middle();
            let at = if one.distance(centre) > other.distance(centre) { one } else { other };
            let words = self.space.label(&words, false, at, (70.0, 50.0));
            self.over.extend(words.map(|words| words.fill(super::link::colour(trouble))));
        }
    }
}
