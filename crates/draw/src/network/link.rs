//! A link between two nodes. Neighbours in the shape of the system are joined by a hairline. Faults
//! are always shown.

use super::layout::Layout;
use super::partition;
use super::way::{self, point_on};
use crate::faults::{self, Trouble};
use crate::scene::{LinkPair, Scene};
use crate::{Colour, Element, Point};
use interleave_model::types::NodeId;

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
    /// What is wrong with it, unless all links have that fault.
    pub trouble: Option<Trouble>,
    /// Whether it is drawn while nothing is wrong with it.
    pub evident: bool,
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
const MANY: u32 = 12;

impl Link {
    /// The links of a scene that are drawn.
    pub fn all(scene: &Scene, layout: &Layout) -> Vec<Link> {
        let bundled = layout.grouping.as_ref().and_then(|grouping| grouping.links(scene));
        let sides =
            bundled.is_none().then(|| partition::islands(scene)).flatten().unwrap_or_default();
        let common = faults::everywhere(scene);
        let many = bundled.is_none() && (layout.crowded || scene.names.servers > MANY);
        let link = |link: &LinkPair| {
            let apart = partition::separates(&sides, link);
            let trouble = Trouble::of_pair(link, scene).filter(|it| Some(*it) != common);
            if many && (apart || trouble.is_none()) {
                return None;
            }
            let ways = [link.there, link.back].map(|way| Way {
                busy: way.in_flight > 0,
                cut: way.cut,
                held: way.held,
                lossy: way.conditions.loss_ppm > 0,
            });
            let evident =
                match scene.board.links.as_ref().filter(|_| !scene.names.is_client(link.b)) {
                    Some(pairs) => {
                        let is_it =
                            |&(a, b): &(NodeId, NodeId)| (a.min(b), a.max(b)) == (link.a, link.b);
                        layout.shows_links() && pairs.iter().any(is_it)
                    }
                    None => layout.joins(link.a, link.b, link.there.sent + link.back.sent > 0),
                };
            Some(Link {
                a: link.a,
                b: link.b,
                layout: layout.clone(),
                ways,
                apart,
                trouble,
                evident,
            })
        };
        bundled.as_ref().unwrap_or(&scene.links).iter().filter_map(link).collect()
    }

    /// A description in words.
    pub fn label(&self) -> String {
        let state = match self.ways {
            [Way { cut: true, .. }, Way { cut: true, .. }] => ", cut",
            [a, b] if a.cut || b.cut => ", cut one way",
            [a, b] if a.held || b.held => ", holds its messages",
            _ => &self.trouble.map(|it| format!(", {}", it.words())).unwrap_or_default(),
        };
        let names = self.layout.names;
        match self.layout.grouping.as_ref().and_then(|it| it.link_name(self.a, self.b)) {
            Some(name) => name + state,
            None => {
                format!("Link between {} and {}{state}", names.name(self.a), names.name(self.b))
            }
        }
    }

    /// The picture.
    pub fn elements(&self) -> Vec<Element> {
        if self.trouble.is_none() && !self.evident {
            return Vec::new();
        }
        let line = self.layout.line(self.a, self.b);
        let stroke = Element::path(self.layout.track(self.a, self.b));
        let trouble = match self.trouble {
            _ if self.apart => return Vec::new(),
            None => return vec![stroke.stroke(Colour::Line, 1.25).class("way idle")],
            Some(trouble) => trouble,
        };
        let stroke = stroke.stroke(colour(trouble), 1.25).class("way");
        let (stroke, blocked) = match trouble {
            Trouble::Cut => (stroke.dashed(3.0, 5.0).class("cut"), self.ways.map(|way| way.cut)),
            Trouble::Held => (stroke, self.ways.map(|way| way.held)),
            Trouble::Slow(_) => return vec![stroke.dashed(1.5, 3.5)],
            Trouble::Lossy(_) | Trouble::Doubling(_) => return vec![stroke.dashed(9.0, 4.0)],
        };
        let mut out = vec![stroke, Link::obstacle(&line, trouble == Trouble::Cut)];
        if blocked[0] != blocked[1] {
            // An arrow points the way that is blocked.
            let line = if blocked[0] { line } else { self.layout.line(self.b, self.a) };
            out.push(Element::path(way::arrowhead(&line)).fill(colour(trouble)).class("one-way"));
        }
        out
    }

    /// The symbol in the middle of a blocked link.
    fn obstacle(line: &[Point; 3], cut: bool) -> Element {
        let (at, on) = (point_on(line, 0.5), point_on(line, 0.55));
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

/// The colour of a link with a fault.
pub(super) fn colour(trouble: Trouble) -> Colour {
    match trouble {
        Trouble::Cut | Trouble::Lossy(_) => Colour::Violated,
        Trouble::Held | Trouble::Slow(_) | Trouble::Doubling(_) => Colour::Suspect,
    }
}
