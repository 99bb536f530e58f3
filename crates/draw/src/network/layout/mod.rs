//! The positions of everything on the stage. Both the elements of a drawing and the page's canvas
//! use them.

mod grouping;
mod paths;
mod plans;

use std::ops::Deref;
use std::rc::Rc;

pub(crate) use self::grouping::Grouping;
#[cfg(target_arch = "wasm32")]
#[doc(hidden)]
pub use self::grouping::Head;
use super::card::CardSize;
use super::cluster::Cluster;
use super::space::Space;
pub use super::way::point_on;
use crate::{Area, Point};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view;
use interleave_sim::info::StagePart;
use interleave_sim::session::Session;

/// A way to lay out a cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Plan {
    /// Servers below each other, each with its log to the right; messages on arcs to the left.
    Rows,
    /// Servers in the shape of their system: on a circle, unless the protocol has another.
    #[default]
    Ring,
    /// Servers to the left and right of a picture.
    Around,
    /// Servers beside each other, above the columns of a picture; messages on arcs above them.
    Columns,
    /// Servers beside each other.
    Row,
    /// Servers below each other by the roles that they have at the start. They keep their places
    /// when roles change: only messages move by themselves.
    Tiers,
}

impl Plan {
    /// Every plan.
    pub const ALL: [Plan; 6] =
        [Plan::Rows, Plan::Ring, Plan::Around, Plan::Columns, Plan::Row, Plan::Tiers];

    /// The name in the page's address.
    pub fn word(self) -> &'static str {
        ["rows", "ring", "around", "columns", "row", "tiers"][self as usize]
    }

    /// Returns the plan with the given name.
    pub fn find(word: &str) -> Option<Plan> {
        Plan::ALL.into_iter().find(|plan| plan.word() == word)
    }
}

/// The inputs of a layout, besides the size of the stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Arrangement {
    /// The plan.
    pub plan: Plan,
    /// The rank of each server in [`Plan::Tiers`].
    pub ranks: Rc<[u8]>,
    /// Nodes that the user has moved, with positions as fractions of the stage's size.
    pub moved: Vec<(NodeId, f64, f64)>,
}

impl Arrangement {
    /// The arrangement of a run at its start.
    pub fn new(plan: Plan, session: &dyn Session) -> Arrangement {
        let roles = session.info().roles;
        let rank = |node: NodeId| {
            let role = session.node(node).view.role;
            roles.iter().position(|known| known.id == role).unwrap_or(0) as u8
        };
        Arrangement { plan, ranks: session.names().servers().map(rank).collect(), moved: vec![] }
    }
}

/// Where a node's name stands, relative to the node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    /// Above it.
    Above,
    /// Below it.
    Below,
    /// To its left, flush right.
    Left,
    /// To its right, flush left.
    Right,
}

/// The dimensions specific to [`Plan::Rows`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rows {
    /// The distance from one server to the next.
    pub pitch: f64,
    /// The distance from one client to the next.
    pub clients: f64,
    /// The left end of names, from a server's middle.
    pub name: f64,
    /// The width for names and roles.
    pub name_width: f64,
    /// The left end of the logs.
    pub logs: f64,
    /// The right end of the logs.
    pub right: f64,
    /// The baseline of the indexes above the logs.
    pub head: f64,
    /// The baseline of the legend.
    pub foot: f64,
}

/// The dimensions specific to [`Plan::Columns`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Columns {
    /// The area of the picture.
    pub area: Area,
    /// The width for the heads of its rows; 0 if they stand above their rows.
    pub head: f64,
    /// The distance from one column to the next.
    pub pitch: f64,
    /// The baseline of the line below the picture.
    pub foot: f64,
}

/// A shared layout. Two layouts are equal only if they are the same object.
#[derive(Clone, Debug)]
pub struct Layout(Rc<Places>);

impl PartialEq for Layout {
    fn eq(&self, other: &Layout) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Deref for Layout {
    type Target = Places;

    fn deref(&self) -> &Places {
        &self.0
    }
}

impl Default for Layout {
    /// The layout of an empty cluster.
    fn default() -> Layout {
        let nodes = NodeNames { servers: 0, clients: 0 };
        let area = Area::new(240.0, 160.0);
        Layout::new(nodes, (240.0, 160.0), area, &Arrangement::default(), Vec::new())
    }
}

impl Layout {
    /// Lays out a cluster in an area of a stage, which has other pictures as well.
    pub fn new(
        names: NodeNames,
        stage: (f64, f64),
        area: Area,
        arrangement: &Arrangement,
        pictures: Vec<(StagePart, Area)>,
    ) -> Layout {
        let frame = Frame { size: stage, scale: 1.0, area, pictures, foot: Area::default() };
        Layout::of(&Cluster::plain(names), frame, arrangement)
    }

    /// Lays out a cluster in its part of a stage.
    pub fn of(cluster: &Cluster, frame: Frame, arrangement: &Arrangement) -> Layout {
        let mut places = Places::empty(cluster, frame);
        places.follow(cluster, arrangement);
        for (part, area) in &mut places.pictures {
            if let (StagePart::Around(_), Some(middle)) = (part, places.middle) {
                *area = middle;
            }
        }
        Layout(Rc::new(places))
    }

    /// If its nodes stand on other sides of each other than `before`, takes their earlier places instead,
    /// squeezed into its own area. Otherwise a notice at the foot could turn the picture round.
    #[doc(hidden)]
    pub fn keep_sides(&mut self, before: &Layout) {
        let Some(now) = Rc::get_mut(&mut self.0) else { return };
        let is_free = |it: &Places| {
            it.grouping.is_none()
                && it.rows.is_none()
                && it.columns.is_none()
                && it.middle.is_none()
        };
        let is_alike = now.names == before.names && now.area.width == before.area.width;
        let Some(cards) = before.cards.filter(|_| is_alike && is_free(now) && is_free(before))
        else {
            return;
        };
        let pairs = || (0..before.nodes.len()).flat_map(|a| (0..a).map(move |b| (a, b)));
        let has_turned = pairs().any(|(a, b)| {
            let [old, new] = [&before.nodes, &now.nodes].map(|it| it[a].moved(-it[b].x, -it[b].y));
            old.x * new.x + old.y * new.y <= 0.0
        });
        if !has_turned || now.cards.is_none() {
            return;
        }

        let squeeze = now.area.height / before.area.height;
        let squeezed = |node: NodeId| {
            let (at, Area { width, height, .. }) = (before.at(node), before.rect(node));
            let y = now.area.at.y + (at.y - before.area.at.y) * squeeze;
            Area::around(now.area.nearest(Point::new(at.x, y), height / 2.0), width, height)
        };
        let rects = Vec::from_iter(before.names.all().map(squeezed));
        if pairs().all(|(a, b)| !rects[a].meets(rects[b])) {
            now.nodes = rects.iter().map(|rect| rect.middle()).collect();
            now.set_cards(cards);
            now.bends = now.detours();
        }
    }
}

/// The division of a stage.
pub struct Frame {
    /// The size of the stage, in its own units.
    pub size: (f64, f64),
    /// The pixels for each unit.
    pub scale: f64,
    /// The part that the network has.
    pub area: Area,
    /// The other pictures.
    pub pictures: Vec<(StagePart, Area)>,
    /// The part for notices.
    pub foot: Area,
}

/// The places of all nodes on a stage of one size.
#[derive(Debug)]
pub struct Places {
    /// The width of the stage.
    pub width: f64,
    /// The height of the stage.
    pub height: f64,
    /// The pixels for each unit of the layout.
    pub scale: f64,
    /// The part of the stage that the network has.
    pub area: Area,
    /// The part of the stage for notices.
    pub foot: Area,
    /// Node names.
    pub names: NodeNames,
    /// The radius of a dot, or half of the height of a server's card.
    pub radius: f64,
    /// Whether there is room for names only.
    pub brief: bool,
    /// Whether nodes are dots, for lack of room for cards.
    pub crowded: bool,
    /// The number of log cells that fit beside a node.
    pub cells: usize,
    /// The dimensions of the rows, if servers are rows.
    pub rows: Option<Rows>,
    /// The dimensions of the columns, if servers are above columns.
    pub columns: Option<Columns>,
    /// The other pictures of the stage.
    pub pictures: Vec<(StagePart, Area)>,
    /// Always empty: a partition moves no node, so its sides have no areas of their own.
    pub islands: Vec<Area>,
    /// The area that the servers of [`Plan::Around`] stand around.
    pub(crate) middle: Option<Area>,
    pub(crate) nodes: Vec<Point>,
    /// For each node, the one whose card stands for it; empty if each has its own.
    pub(crate) shown: Vec<Option<NodeId>>,
    /// The node that only manages the others, with the size of its card.
    pub(crate) minor: Option<(NodeId, CardSize)>,
    /// The stacks and regions.
    #[doc(hidden)]
    pub grouping: Option<Box<dyn Grouping>>,
    /// The sizes of the cards of servers and of clients.
    cards: Option<[CardSize; 2]>,
    shape: view::Arrangement,
    /// The room for the arcs of messages, beside rows or above columns.
    pub(crate) arcs: f64,
    /// The pairs of nodes whose path is not straight, and how far it bends.
    pub(crate) bends: Vec<((NodeId, NodeId), f64)>,
    /// True if the pictures have narrow margins, as those do that an author has named.
    pub(crate) insists: bool,
    /// True if the nodes have left the form that they keep from step to step of a lesson.
    pub(crate) is_makeshift: bool,
}

/// Below this width a network is laid out for a phone.
const NARROW: f64 = 600.0;
/// Up to this many servers leave room for large messages.
const ROOMY: u32 = 12;
/// How far the picture of a message reaches from its middle.
pub const REACH: f64 = 11.0;
/// The distance of a moved node from the edge of the stage, as a part of the stage.
pub const EDGE: f64 = 0.04;

impl Places {
    pub(crate) fn empty(cluster: &Cluster, frame: Frame) -> Places {
        let Frame { size: (width, height), scale, area, pictures, foot } = frame;
        Places {
            width,
            height,
            scale,
            area,
            foot,
            names: cluster.names,
            radius: 0.0,
            brief: true,
            crowded: false,
            cells: if area.width < NARROW { 5 } else { 8 },
            rows: None,
            columns: None,
            pictures,
            islands: Vec::new(),
            middle: None,
            nodes: vec![area.middle(); cluster.names.all().count()],
            shown: Vec::new(),
            minor: None,
            grouping: None,
            cards: None,
            shape: cluster.shape.clone(),
            arcs: 0.0,
            bends: Vec::new(),
            insists: cluster.needs.insists,
            is_makeshift: false,
        }
    }

    /// Gives servers and clients cards of these sizes.
    pub(crate) fn set_cards(&mut self, sizes: [CardSize; 2]) {
        self.cards = Some(sizes);
        (self.radius, self.brief) = (sizes[0].height() / 2.0, sizes[0].lines == 0);
    }

    /// Returns the layout of these places in their groups.
    pub(crate) fn grouped(self, grouping: impl Grouping + 'static) -> Layout {
        Layout(Rc::new(Places { grouping: Some(Box::new(grouping)), ..self }))
    }

    /// The node whose card stands for a node: itself, or the first of its closed stack.
    #[doc(hidden)]
    pub fn shown(&self, node: NodeId) -> Option<NodeId> {
        self.shown.get(node.index()).copied().unwrap_or(Some(node))
    }

    /// The nodes that have a card or a dot.
    #[doc(hidden)]
    pub fn drawn(&self) -> impl Iterator<Item = NodeId> {
        self.names.all().filter(|node| self.shown(*node) == Some(*node))
    }

    /// Whether the cards are those of a composed system.
    #[doc(hidden)]
    pub fn has_stacks(&self) -> bool {
        !self.shown.is_empty()
    }

    /// Whether the network is laid out for a phone.
    pub fn narrow(&self) -> bool {
        self.area.width < NARROW
    }

    /// The number of timers that a node shows.
    pub fn timers(&self) -> usize {
        usize::from(!self.crowded)
    }

    /// Whether the servers stand around a picture.
    pub fn has_middle(&self) -> bool {
        self.middle.is_some()
    }

    /// Whether the servers stand around that area.
    pub fn surrounds(&self, area: Area) -> bool {
        self.middle == Some(area)
    }

    /// The middle of a node.
    pub fn at(&self, node: NodeId) -> Point {
        self.nodes.get(node.index()).copied().unwrap_or(self.area.middle())
    }

    /// The point by which the tint of a partition follows a node.
    pub fn centre(&self, node: NodeId) -> Point {
        self.at(node)
    }

    /// The size of a node's card; `None` for a dot.
    pub fn card(&self, node: NodeId) -> Option<CardSize> {
        match self.minor {
            Some((minor, size)) if minor == node => Some(size),
            _ => self.cards.map(|sizes| sizes[usize::from(self.names.is_client(node))]),
        }
    }

    /// The area of a node's card, or the square around its dot.
    pub fn rect(&self, node: NodeId) -> Area {
        let width = self.card(node).map_or(self.radius * 2.0, |card| card.width);
        Area::around(self.at(node), width, self.radius_of(node) * 2.0)
    }

    /// The side of a node on which there is room for a text.
    pub fn side(&self, _node: NodeId) -> Side {
        if self.rows.is_some() { Side::Right } else { Side::Below }
    }

    /// The radius of a dot, or half of the height of a card.
    pub fn radius_of(&self, node: NodeId) -> f64 {
        self.card(node).map_or(self.radius, |card| card.height() / 2.0)
    }

    /// How far the picture of a message reaches from its middle.
    pub fn message(&self) -> f64 {
        if self.roomy() { REACH } else { REACH * 0.75 }
    }

    /// Whether there is no room for a node's values.
    pub fn terse(&self, node: NodeId) -> bool {
        self.card(node).is_none_or(|card| card.lines == 0)
    }

    /// Whether there are few servers.
    pub fn roomy(&self) -> bool {
        self.names.servers <= ROOMY
    }

    /// Whether there is room for links. Elsewhere they would clutter the little that messages have.
    pub fn shows_links(&self) -> bool {
        !self.has_middle()
            && self.rows.is_none()
            && self.columns.is_none()
            && self.grouping.is_none()
    }

    /// Whether the picture shows the link between two nodes while nothing is wrong with it: links
    /// of the system's shape, and the straight ones that a client has `used`.
    #[deny(clippy::wildcard_enum_match_arm)]
    pub fn joins(&self, a: NodeId, b: NodeId, used: bool) -> bool {
        match &self.shape {
            _ if !self.shows_links() => false,
            _ if self.names.is_client(b) => used && self.bends.iter().all(|it| it.0 != (a, b)),
            view::Arrangement::Circle => true,
            view::Arrangement::Ring => b.0 - a.0 == 1 || b.0 - a.0 + 1 == self.names.servers,
            view::Arrangement::Tiers(tiers) => {
                let tier = |node| tiers.iter().position(|tier| tier.contains(&node)).unwrap_or(0);
                tiers.len() == 1 || tier(a).abs_diff(tier(b)) == 1
            }
            _ => true,
        }
    }

    /// The area of the network, without its nodes, logs and pictures.
    pub fn space(&self) -> Space {
        let mut space = Space::new(self.area.inset([6.0, 2.0, 6.0, 2.0]));
        self.drawn().for_each(|node| space.take(self.rect(node)));
        let logs =
            self.rows.map(|rows| self.area.inset([rows.logs - self.area.at.x, 0.0, 0.0, 0.0]));
        let pictures = [logs, self.middle, self.columns.map(|columns| columns.area)];
        pictures.into_iter().flatten().for_each(|area| space.take(area));
        space
    }

    /// The nearest node in a direction, for arrow keys.
    pub fn neighbour(&self, node: NodeId, dx: f64, dy: f64) -> Option<NodeId> {
        let from = self.at(node);
        let mut best: Option<(f64, NodeId)> = None;
        for other in self.drawn().filter(|other| *other != node) {
            let to = self.at(other);
            let (x, y) = (to.x - from.x, to.y - from.y);
            let ahead = x * dx + y * dy;
            let aside = (x * dy - y * dx).abs();
            if ahead <= 4.0 || aside > ahead * 2.5 {
                continue;
            }
            let cost = ahead + aside * 2.0;
            if best.is_none_or(|(least, _)| cost < least) {
                best = Some((cost, other));
            }
        }
        best.map(|(_, node)| node)
    }
}
