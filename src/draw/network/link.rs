//! A link between two nodes. It is faint while idle and stronger while it carries messages. Faults
//! are always shown.

use super::layout::Layout;
use super::partition;
use crate::draw::scene::{LinkPair, Scene};
use crate::draw::{Colour, Element, Point};
use crate::types::NodeId;

/// A link with everything that its picture depends on. Equal links look the same.
#[derive(Clone, PartialEq)]
pub struct Link {
    /// The end with the lower number.
    pub a: NodeId,
    /// The other end.
    pub b: NodeId,
    /// The layout of the stage.
    pub layout: Layout,
    /// From `a` to `b`, and back.
    pub ways: [Way; 2],
    /// Whether the ends are on different sides of a partition. The crack between the sides says
    /// enough, and the link is not drawn.
    pub apart: bool,
}

/// One direction of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Way {
    /// Whether messages are on it.
    pub busy: bool,
    /// Whether it loses everything.
    pub cut: bool,
    /// Whether it keeps messages back.
    pub held: bool,
    /// Whether it loses some messages by chance.
    pub lossy: bool,
}

/// With more servers than this, only faulty links are drawn.
const MANY: u32 = 16;

impl Link {
    /// The links of a scene that are drawn.
    pub fn all(scene: &Scene, layout: &Layout) -> Vec<Link> {
        let sides = partition::sides(scene).unwrap_or_default();
        let side = |node: NodeId| sides.get(node.index()).copied().flatten();
        let apart = |link: &LinkPair| {
            let (a, b) = (side(link.a), side(link.b));
            link.there.cut && link.back.cut && a.is_some() && b.is_some() && a != b
        };
        let links = scene.links.iter().map(|link| Link::new(link, layout, apart(link)));
        let many = layout.crowded || scene.names.servers > MANY;
        let faulty = |link: &Link| !link.apart && link.ways.iter().any(|way| way.cut || way.held);
        links.filter(|link| !many || faulty(link)).collect()
    }

    fn new(link: &LinkPair, layout: &Layout, apart: bool) -> Link {
        let ways = [link.there, link.back].map(|way| Way {
            busy: way.in_flight > 0,
            cut: way.cut,
            held: way.held,
            lossy: way.conditions.loss_ppm > 0,
        });
        Link { a: link.a, b: link.b, layout: layout.clone(), ways, apart }
    }

    /// A description in words.
    pub fn label(&self) -> String {
        let state = match self.ways {
            [Way { cut: true, .. }, Way { cut: true, .. }] => ", cut",
            [a, b] if a.cut || b.cut => ", cut one way",
            [a, b] if a.held || b.held => ", holds its messages",
            _ => "",
        };
        let names = self.layout.names;
        format!("Link between {} and {}{state}", names.name(self.a), names.name(self.b))
    }

    /// The picture.
    pub fn elements(&self) -> Vec<Element> {
        let mut out = Vec::new();
        let quiet = |way: &Way| !(way.busy || way.cut || way.held);
        // Idle links would cover a central picture. Above columns, the links of clients would cover
        // those of servers.
        let client = self.layout.columns.is_some() && self.layout.names.is_client(self.b);
        let covers = (self.layout.has_middle() || client) && self.ways.iter().all(quiet);
        if self.apart || covers {
            return out;
        }
        // If a link is cut in one direction, the other direction is drawn intact.
        let is_cut = self.ways.iter().any(|way| way.cut);
        for (way, (from, to)) in self.ways.iter().zip([(self.a, self.b), (self.b, self.a)]) {
            // One hairline is enough for a link on which nothing happens.
            if quiet(way) && !is_cut && (from == self.b || !self.ways.iter().all(quiet)) {
                continue;
            }
            // Two broken lines would read as two broken links.
            if from == self.b && self.ways.iter().all(|way| way.cut) {
                continue;
            }
            let mut line = Element::path(self.layout.path(from, to));
            line = match way {
                Way { cut: true, .. } => {
                    line.stroke(Colour::Violated, 1.25).dashed(3.0, 5.0).class("way cut")
                }
                way if quiet(way) && !is_cut => line.stroke(Colour::Line, 1.0).class("way idle"),
                _ => line.stroke(Colour::Link, 1.5).class("way"),
            };
            if way.lossy && !way.cut {
                line = line.dashed(8.0, 4.0);
            }
            out.push(line);
            if way.cut || way.held {
                out.push(self.obstacle(from, to, way.cut));
            }
        }
        out
    }

    /// The symbol in the middle of a blocked link.
    fn obstacle(&self, from: NodeId, to: NodeId, cut: bool) -> Element {
        let (at, on) = (self.layout.along(from, to, 0.5), self.layout.along(from, to, 0.55));
        let far = at.distance(on).max(0.01);
        let (ux, uy) = ((on.x - at.x) / far, (on.y - at.y) / far);
        // Along the path, and across it.
        let place = |along: f64, across: f64| {
            Point::new(along * ux - across * uy, along * uy + across * ux)
        };
        let line = |from: (f64, f64), to: (f64, f64)| {
            Element::line(place(from.0, from.1), place(to.0, to.1))
        };
        let group = Element::group(at);
        if !cut {
            let bars = [-2.0, 3.0].map(|x| line((x, -7.0), (x, 7.0)).stroke(Colour::Suspect, 2.5));
            return bars.into_iter().fold(group.class("barrier"), Element::child);
        }
        let gap = line((-6.0, 0.0), (6.0, 0.0)).stroke(Colour::Paper, 6.0);
        let strokes =
            [-5.0, 1.0].map(|x| line((x, -6.0), (x + 4.0, 6.0)).stroke(Colour::Violated, 1.75));
        strokes.into_iter().fold(group.class("broken").child(gap), Element::child)
    }
}
