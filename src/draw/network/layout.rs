//! The positions of everything on the stage. Both the elements of a drawing and the page's canvas
//! use them.

use std::f64::consts::PI;
use std::ops::Deref;
use std::rc::Rc;

use crate::draw::{Area, Point, between};
use crate::sim::info::StagePart;
use crate::sim::session::Session;
use crate::types::{NodeId, NodeNames};

/// A way to lay out a cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Plan {
    /// Servers below each other, each with its log to the right; messages on arcs to the left.
    Rows,
    /// Servers on a circle.
    #[default]
    Ring,
    /// Servers on a circle around a picture.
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
        let mut places = Places::new(names, stage, area, arrangement);
        places.pictures = pictures;
        for (part, area) in &mut places.pictures {
            if let (StagePart::Around(_), Some(middle)) = (part, places.middle) {
                *area = middle;
            }
        }
        Layout(Rc::new(places))
    }
}

/// The places of all nodes on a stage of one size.
#[derive(Debug)]
pub struct Places {
    /// The width of the stage.
    pub width: f64,
    /// The height of the stage.
    pub height: f64,
    /// The part of the stage that the network has.
    pub area: Area,
    /// Node names.
    pub names: NodeNames,
    /// The radius of a server.
    pub radius: f64,
    /// Whether there is room for names only.
    pub brief: bool,
    /// Whether servers have their names inside, for lack of room around them.
    pub crowded: bool,
    /// Whether servers are so close that there is no room for timers around them.
    tight: bool,
    /// The number of log cells that fit beside a node.
    pub cells: usize,
    /// The dimensions of the rows, if servers are rows.
    pub rows: Option<Rows>,
    /// The dimensions of the columns, if servers are above columns.
    pub columns: Option<Columns>,
    /// The other pictures of the stage.
    pub pictures: Vec<(StagePart, Area)>,
    /// The area that the servers of [`Plan::Around`] stand around.
    middle: Option<Area>,
    nodes: Vec<Point>,
    sides: Vec<Side>,
    /// The place of each node in the column of rows, or in the row above columns.
    order: Vec<u32>,
}

/// Below this width a network is laid out for a phone.
const NARROW: f64 = 600.0;
/// Below this height names stand to the left and right of nodes only.
const SHORT: f64 = 440.0;
/// Below this height a narrow network has room for names only.
const BRIEF: f64 = 340.0;
/// Below this width a network has room for names only.
const SLIM: f64 = 330.0;
/// Below this height a wide one has room for names only.
const FLAT: f64 = 260.0;
/// Up to this many servers have room for roles and logs in a graph.
const ROOMY: u32 = 12;
/// Up to this many servers are placed on a circle; more are placed in a grid.
const CIRCLE: u32 = 12;
/// Up to this many clients in a line have room for their calls beside them.
const BESIDE: u32 = 2;
/// Up to this many clients in a line have room for their calls below them.
const LINE: u32 = 4;
/// Up to this many servers of a narrow ring have room for more than names.
const RING: u32 = 7;
/// Servers in a line have room for their logs if they are this far apart.
const APART: f64 = 104.0;
/// Servers in a line are at least this far apart, if another line fits.
const CLOSE: f64 = 56.0;
/// More ranks than this share the last tier.
const RANKS: u8 = 8;
/// Servers of a grid that are closer than this have no room for timers.
const TIGHT: f64 = 40.0;
/// How far the picture of a message reaches from its middle.
pub const REACH: f64 = 11.0;

/// The distance of a moved node from the edge of the stage, as a part of the stage.
pub const EDGE: f64 = 0.04;
/// Half of the height of a client's name and call, in rows.
const CAPTION: f64 = 22.0;
/// The minimum row height at which a name is readable.
const LOW: f64 = 17.0;
/// The maximum row height. Taller rows are no easier to read.
const HIGH: f64 = 92.0;
/// The narrowest and the widest column below a server.
const COLUMN: (f64, f64) = (50.0, 150.0);

impl Places {
    fn new(
        names: NodeNames,
        (width, height): (f64, f64),
        area: Area,
        arrangement: &Arrangement,
    ) -> Places {
        let narrow = area.width < NARROW;
        let mut layout = Places {
            width,
            height,
            area,
            names,
            radius: 0.0,
            brief: match narrow {
                true => area.height < BRIEF || area.width < SLIM,
                false => area.height < FLAT,
            },
            crowded: false,
            tight: false,
            cells: if narrow { 5 } else { 8 },
            rows: None,
            columns: None,
            pictures: Vec::new(),
            middle: None,
            nodes: Vec::new(),
            sides: Vec::new(),
            order: Vec::new(),
        };
        match arrangement.plan {
            Plan::Rows if layout.rows_fit() => layout.stand_in_rows(&arrangement.moved),
            Plan::Columns if Places::columns_fit(names, area) => layout.stand_above_columns(),
            Plan::Rows | Plan::Columns | Plan::Ring if names.servers > CIRCLE => {
                layout.stand_in_a_grid();
            }
            Plan::Rows | Plan::Columns | Plan::Ring => layout.stand_in_a_ring(),
            Plan::Around if names.servers > 0 => layout.stand_around(),
            Plan::Around => {}
            plan => layout.stand_in_lines(plan, &arrangement.ranks),
        }
        for place in &mut layout.nodes {
            *place = place.moved(area.at.x, area.at.y);
        }
        if layout.rows.is_none() {
            for &(node, x, y) in &arrangement.moved {
                layout.put(node, Point::new(x * width, y * height));
            }
        }
        layout
    }

    /// Whether the network is laid out for a phone.
    pub fn narrow(&self) -> bool {
        self.area.width < NARROW
    }

    /// Whether names stand to the left and right only, for lack of height.
    fn short(&self) -> bool {
        !self.narrow() && self.area.height < SHORT
    }

    /// The rows of a column: in a narrow one, clients have rows of their own.
    fn row_count(&self) -> f64 {
        f64::from(self.names.servers + if self.narrow() { self.names.clients } else { 0 })
    }

    fn rows_fit(&self) -> bool {
        self.area.height - 44.0 >= LOW * self.row_count()
    }

    /// Stacks the servers in the order that the user has chosen.
    fn stand_in_rows(&mut self, moved: &[(NodeId, f64, f64)]) {
        let (names, area, narrow) = (self.names, self.area, self.narrow());
        let count = self.row_count().max(1.0);
        let (head, foot) = (24.0, if area.height < 300.0 { 22.0 } else { 30.0 });
        let pitch = ((area.height - head - foot) / count).min(HIGH);
        let top = head + (area.height - head - foot - pitch * count) * 0.4;
        let row = |place: usize| top + pitch * (place as f64 + 0.5);
        self.radius = between((pitch * 0.33).min(pitch / 2.0 - 6.0), 5.0, 27.0);
        let aside = names.clients > 0 && !narrow;
        let apart = match aside {
            true => ((area.height - foot) / f64::from(names.clients)).min(pitch * 2.0),
            false => pitch,
        };
        // Calls stand below a client or, where that is too high, to its left.
        let below = apart > 96.0;
        let clients = match (aside, below) {
            (false, _) => 0.0,
            (true, true) => between(area.width * 0.15, 104.0, 150.0),
            (true, false) => between(area.width * 0.2, 136.0, 190.0),
        };
        let arcs = between(area.width * 0.08, 30.0, 84.0);
        let x = clients + arcs + self.radius + 8.0;
        let mut order: Vec<NodeId> = names.servers().collect();
        for (node, _, y) in moved.iter().filter(|(node, ..)| !names.is_client(*node)) {
            order.retain(|other| other != node);
            let place = ((y * self.height - area.at.y - top) / pitch).max(0.0) as usize;
            order.insert(place.min(order.len()), *node);
        }
        self.order = vec![0; (names.servers + names.clients) as usize];
        self.nodes = vec![Point::default(); self.order.len()];
        self.sides = vec![Side::Right; self.order.len()];
        for (place, node) in order.into_iter().enumerate() {
            self.order[node.index()] = place as u32;
            self.nodes[node.index()] = Point::new(x, row(place));
        }
        for (place, client) in names.clients().enumerate() {
            let last = names.servers as usize + place;
            self.order[client.index()] = last as u32;
            self.nodes[client.index()] = match aside {
                true => {
                    let middle = row(0) + pitch * (f64::from(names.servers) - 1.0) / 2.0;
                    let off = place as f64 - (f64::from(names.clients) - 1.0) / 2.0;
                    let y = middle + off * apart;
                    match below {
                        true => Point::new(clients * 0.42, y - CAPTION),
                        false => Point::new(clients - 24.0, y),
                    }
                }
                false => Point::new(x, row(last)),
            };
            if aside {
                self.sides[client.index()] = if below { Side::Below } else { Side::Left };
            }
        }
        let name = self.radius + 15.0;
        let name_width = if narrow { 84.0 } else { between(area.width * 0.18, 126.0, 160.0) };
        self.rows = Some(Rows {
            pitch,
            clients: apart,
            name,
            name_width,
            logs: area.at.x + x + name + name_width + 8.0,
            right: area.right() - 12.0,
            head: area.at.y + top - 6.0,
            foot: area.at.y + (top + pitch * count + 20.0).min(area.height - 6.0),
        });
    }

    /// Whether there is room for a column below each server.
    pub fn columns_fit(names: NodeNames, area: Area) -> bool {
        let (narrow, servers) = (area.width < NARROW, f64::from(names.servers));
        let head = if narrow { 0.0 } else { 130.0 };
        servers > 0.0 && area.height >= 220.0 && area.width - head - 12.0 >= COLUMN.0 * servers
    }

    /// The height of the longest path between two servers above columns.
    fn arcs_above(&self) -> f64 {
        between(self.area.height * 0.16, 34.0, 90.0)
    }

    /// Servers in a row above the columns of a picture, clients to their left or, on a phone, above
    /// them.
    fn stand_above_columns(&mut self) {
        let (names, narrow) = (self.names, self.narrow());
        let (width, height) = (self.area.width, self.area.height);
        let head = if narrow { 0.0 } else { between(width * 0.2, 130.0, 190.0) };
        let servers = f64::from(names.servers);
        let pitch = ((width - head - 12.0) / servers).min(COLUMN.1);
        let left = ((width - head - pitch * servers) / 2.0).max(0.0);
        let arcs = self.arcs_above();
        let aside = names.clients > 0 && narrow;
        // On a large stage, the spare height is split between top and bottom.
        let spare = (height - 520.0).max(0.0) * 0.3;
        let top = if aside { spare + 44.0 } else { spare };
        self.radius = between((pitch * 0.2).min(height * 0.06), 9.0, 28.0);
        let y = top + arcs + self.radius + 14.0;
        self.brief = pitch < 78.0 || height < 300.0;
        for node in names.servers() {
            self.nodes.push(Point::new(left + head + pitch * (f64::from(node.0) + 0.5), y));
            self.sides.push(Side::Below);
            self.order.push(node.0);
        }
        let clients = f64::from(names.clients);
        for client in names.clients() {
            let place = (f64::from(client.0) - servers + 0.5) / clients;
            self.nodes.push(match aside {
                true => Point::new(width * place - 24.0, spare + 22.0),
                false => Point::new(left + 34.0, spare + (y + self.radius - spare) * place + 4.0),
            });
            self.sides.push(Side::Right);
            self.order.push(client.0);
        }
        let caption = if self.brief { 36.0 } else { 54.0 };
        let top = y + self.radius + caption;
        let at = self.area.at.moved(left, top);
        let area = Area { at, width: head + pitch * servers, height: height - top - 26.0 };
        self.columns = Some(Columns { area, head, pitch, foot: self.area.bottom() - 8.0 });
    }

    /// Servers on a circle, clients to its left or, on a phone, below it.
    fn stand_in_a_ring(&mut self) {
        let (names, narrow, brief, short) = (self.names, self.narrow(), self.brief, self.short());
        let (width, height) = (self.area.width, self.area.height);
        let aside = names.clients > 0 && (brief || !narrow);
        let left = match (aside, narrow) {
            (false, _) => 0.0,
            (true, true) => 56.0,
            (true, false) if names.clients > 4 => 120.0,
            (true, false) => 96.0,
        };
        let bottom = match names.clients {
            0 => 0.0,
            _ if aside => 0.0,
            1..=BESIDE => 60.0,
            _ if self.terse(NodeId(names.servers)) => 78.0,
            _ => 106.0,
        };
        // A name and a log stand above the ring.
        let (margin_x, top, foot) = match (narrow, self.roomy()) {
            (true, true) if brief => (72.0, 48.0, 40.0),
            (false, true) if brief => (between(width * 0.2, 140.0, 220.0), 44.0, 36.0),
            (true, true) => (60.0, 96.0, 96.0),
            (false, true) if short => (between(width * 0.2, 140.0, 220.0), 60.0, 56.0),
            (false, true) => (between(width * 0.2, 140.0, 220.0), 124.0, 52.0),
            (true, false) => (36.0, 60.0, 52.0),
            (false, false) => (84.0, 76.0, 64.0),
        };
        let room = (width - left, height - bottom - top - foot);
        let centre = Point::new(left + room.0 / 2.0, top + room.1 / 2.0);
        let axes = ((room.0 / 2.0 - margin_x).max(50.0), (room.1 / 2.0).max(40.0));
        let axes = (axes.0.min(axes.1 * 1.7), axes.1.min(axes.0 * 1.7));
        let around = PI * (axes.0 + axes.1);
        let most = if narrow { 22.0 } else { 32.0_f64.min(axes.1 * 0.26) };
        self.radius = between(around / f64::from(names.servers.max(1)) * 0.22, 7.0, most);
        for node in names.servers() {
            let turn = f64::from(node.0) / f64::from(names.servers.max(1));
            let Point { x: cos, y: sin } = Point::default().at_angle((turn - 0.25) * 2.0 * PI, 1.0);
            // A single server stands in the middle.
            let away = if names.servers > 1 { axes } else { (0.0, 0.0) };
            self.nodes.push(centre.moved(away.0 * cos, away.1 * sin));
            // A name alone has room beside its node.
            let stacked = narrow && !self.terse(node);
            self.sides.push(side(sin, cos, stacked, short || brief));
        }
        for place in 0..names.clients {
            let mut at = client_place(place, names.clients, !aside, width, height);
            if bottom > 78.0 {
                // Their calls stand below them.
                at.y -= 28.0;
            }
            self.nodes.push(at);
            let beside = !aside && names.clients <= BESIDE;
            self.sides.push(if beside { Side::Right } else { Side::Below });
        }
    }

    /// Servers in lines, each shifted against the one above it so that links do not coincide, with
    /// the clients below them.
    fn stand_in_a_grid(&mut self) {
        let names = self.names;
        let (width, height) = (self.area.width, self.area.height);
        let bottom = if names.clients > 0 { 78.0 } else { 0.0 };
        let (room, servers) = ((width - 24.0, height - bottom - 24.0), f64::from(names.servers));
        let columns = (servers * room.0 / room.1.max(1.0)).sqrt().round().max(1.0);
        let lines = (servers / columns).ceil();
        let pitch = (room.0 / (columns + 0.5)).min(room.1 / lines).min(84.0);
        self.crowded = true;
        self.tight = pitch < TIGHT;
        self.radius = between(pitch * if self.tight { 0.42 } else { 0.3 }, 7.0, 22.0);
        let left = width / 2.0 - pitch * (columns - 0.5) / 2.0;
        let top = (height - bottom) / 2.0 - pitch * (lines - 1.0) / 2.0;
        for node in names.servers() {
            let line = (f64::from(node.0) / columns).floor();
            let column = f64::from(node.0) - line * columns;
            let shift = if line % 2.0 == 1.0 { 0.5 } else { 0.0 };
            self.nodes.push(Point::new(left + pitch * (column + shift), top + pitch * line));
            self.sides.push(Side::Below);
        }
        for place in 0..names.clients {
            self.nodes.push(client_place(place, names.clients, true, width, height));
            self.sides.push(Side::Below);
        }
    }

    /// Servers on a circle around a picture. The circle is open at the bottom, where the picture has its
    /// legend and where the clients stand.
    fn stand_around(&mut self) {
        let names = self.names;
        let (width, height) = (self.area.width, self.area.height);
        // Names stand to the left and right of the nodes.
        let (top, legend) = (18.0, 46.0);
        let reach = (width / 2.0 - 110.0).min((height - top - legend) / 2.0).max(60.0);
        let spare = height - top - legend - 2.0 * reach;
        let apart = 1.4 * PI * reach / f64::from(names.servers.max(1));
        self.radius = between((apart * 0.25).min(reach * 0.12), 6.0, 24.0);
        let centre = Point::new(width / 2.0, top + spare * 0.4 + reach);
        let reach = reach - self.radius;
        for node in names.servers() {
            // The first stands at the top.
            let place = (node.0 + names.servers / 2) % names.servers;
            let place = f64::from(place) + 0.5 - f64::from(names.servers) / 2.0;
            let turn = place / f64::from(names.servers - 1).max(1.0) * 0.7 - 0.25;
            let at = centre.at_angle(turn * 2.0 * PI, reach);
            self.nodes.push(at);
            self.sides.push(if at.x < centre.x - 1.0 { Side::Left } else { Side::Right });
        }
        for place in 0..names.clients {
            let (left, row) = (place % 2 == 0, f64::from(place / 2));
            let x = if left { 60.0 } else { width - 60.0 };
            self.nodes.push(Point::new(x, height - 80.0 - 78.0 * row));
            self.sides.push(Side::Below);
        }
        let room = (reach - self.radius - 14.0).max(20.0);
        let at = self.area.at.moved(centre.x - room, centre.y - room);
        self.middle = Some(Area { at, width: room * 2.0, height: room * 2.0 + legend });
    }

    /// The number of timers for which a node has room around it.
    pub fn timers(&self) -> usize {
        match () {
            () if self.tight => 0,
            () if self.crowded => 1,
            () => usize::MAX,
        }
    }

    /// Whether the servers stand around a picture.
    pub fn has_middle(&self) -> bool {
        self.middle.is_some()
    }

    /// Whether the servers stand around that area.
    pub fn surrounds(&self, area: Area) -> bool {
        self.middle == Some(area)
    }

    /// Servers in lines, those of the first rank on top, and the clients below them.
    fn stand_in_lines(&mut self, plan: Plan, ranks: &[u8]) {
        let (names, width) = (self.names, self.area.width);
        let (narrow, short) = (self.narrow(), self.short());
        let foot = if short || self.brief { 0.0 } else { 12.0 };
        let rows = (f64::from(names.clients) * 48.0 / width).ceil().max(1.0);
        let bottom = match names.clients {
            0 => 0.0,
            _ if self.brief => 40.0 * rows,
            _ => 16.0 + 52.0 * rows,
        };
        let top = if narrow || short { 44.0 } else { 56.0 };
        let area = Area {
            at: Point::new(24.0, top),
            width: width - 48.0,
            height: self.area.height - bottom - top - foot,
        };
        let most = (area.width / CLOSE).floor().max(1.0) as usize;
        let rank = |node: NodeId| match plan {
            Plan::Tiers => ranks.get(node.index()).copied().unwrap_or(0).min(RANKS - 1),
            _ => 0,
        };
        let count = names.servers as usize;
        // A single rank would be a row. It stands in two lines, so that links do not coincide.
        let single = names.servers().all(|node| rank(node) == rank(NodeId(0)));
        let split = plan == Plan::Tiers && single && count > 2;
        let most = if split { most.min(count.div_ceil(2)) } else { most };
        let mut lines: Vec<Vec<NodeId>> = Vec::new();
        for wanted in 0..RANKS {
            let tier: Vec<NodeId> = names.servers().filter(|node| rank(*node) == wanted).collect();
            lines.extend(tier.chunks(most).map(<[NodeId]>::to_vec));
        }
        self.stand(area, &lines);
        for place in 0..names.clients {
            let in_row = (f64::from(names.clients) / rows).ceil().max(1.0);
            let row = (f64::from(place) / in_row).floor();
            let column = f64::from(place) - row * in_row;
            let y = self.area.height - foot - 34.0 - (rows - 1.0 - row) * 52.0;
            let x = 24.0 + area.width * (column + 0.5) / in_row;
            let beside = names.clients <= BESIDE;
            self.nodes.push(Point::new(if beside { x - 40.0 } else { x }, y));
            self.sides.push(if beside || self.brief { Side::Right } else { Side::Below });
        }
    }

    /// Puts lines of servers below each other.
    fn stand(&mut self, area: Area, lines: &[Vec<NodeId>]) {
        let longest = lines.iter().map(Vec::len).max().unwrap_or(1).max(1) as f64;
        let (gap, high) = (area.width / longest, area.height / lines.len().max(1) as f64);
        let most = if self.narrow() { 22.0 } else { 32.0 };
        self.radius = between((gap * 0.25).min(high * 0.2), 7.0, most);
        let cells = ((gap - 24.0) / 17.0).floor();
        self.cells = between(cells, 1.0, self.cells as f64) as usize;
        let short = self.short() || self.brief;
        self.brief |= gap < APART || high < 120.0;
        self.nodes = vec![Point::default(); self.names.servers as usize];
        self.sides = vec![Side::Below; self.names.servers as usize];
        for (row, line) in lines.iter().enumerate() {
            // A single line leaves the room above it to the links that pass over its nodes.
            let part = if lines.len() == 1 { 0.56 } else { 0.4 };
            let y = area.at.y + high * (row as f64 + part);
            for (place, node) in line.iter().enumerate() {
                let part = (place as f64 + 0.5) / line.len() as f64;
                let x = area.at.x + area.width * part;
                // Two lines of the same length do not stand exactly below each other.
                let even = lines.len() > 1 && line.len() as f64 == longest && line.len() > 1;
                let aside = if even && row % 2 == 1 { gap * 0.16 } else { 0.0 };
                self.nodes[node.index()] = Point::new(x - aside, y);
                if short && lines.len() > 1 {
                    self.sides[node.index()] = Side::Right;
                }
            }
        }
    }

    /// Overrides the position that the plan gives a node.
    fn put(&mut self, node: NodeId, at: Point) {
        let (narrow, right) = (self.narrow(), self.area.right());
        let lower = at.y > self.area.middle().y;
        let Some(place) = self.nodes.get_mut(node.index()) else { return };
        *place = at;
        self.sides[node.index()] = match () {
            () if narrow && lower => Side::Above,
            () if narrow => Side::Below,
            () if at.x > right - 190.0 => Side::Left,
            () => Side::Right,
        };
    }

    /// The middle of a node.
    pub fn at(&self, node: NodeId) -> Point {
        self.nodes.get(node.index()).copied().unwrap_or(self.area.middle())
    }

    /// The centre of a node, or of a client together with the call below it.
    pub fn centre(&self, node: NodeId) -> Point {
        let below = self.rows.is_some() && self.side(node) == Side::Below;
        self.at(node).moved(0.0, if below { CAPTION } else { 0.0 })
    }

    /// Where the name of a node stands.
    pub fn side(&self, node: NodeId) -> Side {
        self.sides.get(node.index()).copied().unwrap_or(Side::Below)
    }

    /// The radius of a node.
    pub fn radius_of(&self, node: NodeId) -> f64 {
        if !self.names.is_client(node) {
            return self.radius;
        }
        let room = match &self.rows {
            Some(rows) => rows.clients * 0.34,
            None if self.narrow() => self.area.width / f64::from(self.names.clients) / 2.2,
            // Above columns they stand below each other in little room.
            None if self.columns.is_some() && self.names.clients > 1 => {
                let next = NodeId(self.names.servers + 1);
                self.at(NodeId(self.names.servers)).distance(self.at(next)) * 0.36
            }
            None => 22.0,
        };
        self.radius.min(22.0).min(room)
    }

    /// How far the picture of a message reaches from its middle.
    pub fn message(&self) -> f64 {
        let crowded = match &self.rows {
            Some(rows) => rows.pitch < 36.0,
            None => !self.roomy(),
        };
        if crowded { REACH * 0.75 } else { REACH }
    }

    /// Whether there is room for a node's name only.
    pub fn terse(&self, node: NodeId) -> bool {
        let (servers, clients) = (self.names.servers, self.names.clients);
        let client = self.names.is_client(node);
        let crowded = if client { clients > LINE } else { servers > RING };
        self.brief || !self.roomy() || self.narrow() && crowded
    }

    /// Whether roles and logs have room beside the nodes of a graph.
    pub fn roomy(&self) -> bool {
        self.names.servers <= ROOMY
    }

    /// The path of a message: start, control point and end of a quadratic curve. The two directions
    /// of a link are offset, and a path avoids the nodes between its ends.
    pub fn way(&self, from: NodeId, to: NodeId) -> [Point; 3] {
        let (a, b) = (self.at(from), self.at(to));
        let length = a.distance(b).max(1.0);
        let (ux, uy) = ((b.x - a.x) / length, (b.y - a.y) / length);
        let right = |p: Point, by: f64| p.moved(-uy * by, ux * by);
        let edge = |p: Point, node: NodeId, bend: Point| {
            let far = p.distance(bend).max(1.0);
            // A message that arrives or leaves stays clear of the node's letter.
            let reach = (self.radius_of(node) + 2.0 + self.message() * 0.5).min(far * 0.9);
            p.towards(bend, reach / far)
        };
        if self.rows.is_some() && (a.x - b.x).abs() < 1.0 {
            let bend = a.towards(b, 0.5).moved(-self.bulge(from, to), 0.0);
            return [edge(a, from, bend), bend, edge(b, to, bend)];
        }
        let client = self.names.is_client(from) || self.names.is_client(to);
        if self.columns.is_some() && !(client && self.narrow()) {
            let bulge = match client {
                // Over all servers, wherever the client stands, but not over the edge.
                true => {
                    let high = (a.y - b.y).abs() / 2.0 + self.radius + self.arcs_above();
                    high.min(a.y + b.y - 2.0 * self.area.at.y - 40.0)
                }
                false => self.bulge(from, to),
            };
            let bend = a.towards(b, 0.5).moved(0.0, -bulge);
            return [edge(a, from, bend), bend, edge(b, to, bend)];
        }
        let bow = if client { 3.0 } else { between(length * 0.05, 6.0, 16.0) };
        let apart = if self.rows.is_some() { 2.0 } else { 4.0 };
        let round = if self.rows.is_some() { 0.0 } else { self.detour(from, to, (ux, uy), length) };
        let bend = right(a.towards(b, 0.5), apart + bow + round);
        [right(edge(a, from, bend), apart), bend, right(edge(b, to, bend), apart)]
    }

    /// The distance from the column of rows to the bend of a path on its left, or from the row
    /// above columns to the bend of a path above it.
    fn bulge(&self, from: NodeId, to: NodeId) -> f64 {
        let (a, b) = (self.order[from.index()], self.order[to.index()]);
        let (arcs, count) = match self.columns {
            Some(_) => (self.arcs_above(), f64::from(self.names.servers)),
            None => (between(self.area.width * 0.08, 30.0, 84.0), self.row_count()),
        };
        let far = f64::from(a.abs_diff(b)) / (count - 1.0).max(1.0);
        let apart = if a < b { 4.0 } else { -4.0 };
        self.radius + 2.0 * arcs * (0.3 + 0.7 * far) + apart
    }

    /// The distance to the right by which a path has to bend so that it passes no other node;
    /// negative: to the left. Both directions bend to the same side and so stay beside each other.
    fn detour(&self, from: NodeId, to: NodeId, (ux, uy): (f64, f64), length: f64) -> f64 {
        let a = self.at(from);
        let (mut most, mut sum, mut count) = (0.0_f64, 0.0, 0.0);
        for other in self.names.all().filter(|other| *other != from && *other != to) {
            let c = self.at(other);
            let (x, y) = (c.x - a.x, c.y - a.y);
            let (part, aside) = ((x * ux + y * uy) / length, y * ux - x * uy);
            let radius = self.radius_of(other);
            if !(0.02..=0.98).contains(&part) || aside.abs() > radius + 6.0 {
                continue;
            }
            let need = radius + 18.0 - aside.abs();
            most = most.max(need / (2.0 * part * (1.0 - part)).max(0.18));
            sum += aside;
            count += 1.0;
        }
        if count == 0.0 {
            return 0.0;
        }
        // Away from the nodes in the way; if they are on both sides, upwards.
        let sign = match sum {
            sum if sum > 2.0 => -1.0,
            sum if sum < -2.0 => 1.0,
            _ if ux > 0.001 || (ux > -0.001 && uy < 0.0) => -1.0,
            _ => 1.0,
        };
        sign * (most + 40.0 * count).min(length * 0.6)
    }

    /// The point at a fraction of a path, from 0 to 1.
    pub fn along(&self, from: NodeId, to: NodeId, part: f64) -> Point {
        point_on(&self.way(from, to), part)
    }

    /// The path of a message in SVG syntax.
    pub fn path(&self, from: NodeId, to: NodeId) -> String {
        let [a, b, c] = self.way(from, to);
        format!("M{a}Q{b} {c}")
    }

    /// The nearest node in a direction, for arrow keys.
    pub fn neighbour(&self, node: NodeId, dx: f64, dy: f64) -> Option<NodeId> {
        let from = self.at(node);
        let mut best: Option<(f64, NodeId)> = None;
        for other in self.names.all().filter(|other| *other != node) {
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

/// The point at a fraction of a path, from 0 to 1.
pub fn point_on([a, b, c]: &[Point; 3], part: f64) -> Point {
    let part = between(part, 0.0, 1.0);
    let rest = 1.0 - part;
    let (start, bend, end) = (rest * rest, 2.0 * rest * part, part * part);
    Point::new(start * a.x + bend * b.x + end * c.x, start * a.y + bend * b.y + end * c.y)
}

fn side(sin: f64, cos: f64, narrow: bool, short: bool) -> Side {
    match () {
        () if narrow && sin < 0.1 => Side::Above,
        () if narrow => Side::Below,
        () if !short && sin < -0.9 => Side::Above,
        () if cos > -0.01 => Side::Right,
        () => Side::Left,
    }
}

/// The place of a client beside a ring or, on a phone, below it.
fn client_place(place: u32, count: u32, below: bool, width: f64, height: f64) -> Point {
    let share = |place: u32, count: u32| f64::from(place + 1) / f64::from(count + 1);
    if below {
        let cell = width / f64::from(count);
        let left = cell * f64::from(place);
        if count <= BESIDE {
            return Point::new(left + (cell / 2.0 - 56.0).max(32.0), height - 32.0);
        }
        return Point::new(left + cell / 2.0, height - 50.0);
    }
    if count > 4 {
        let rows = count.div_ceil(2);
        let x = if place < rows { 40.0 } else { 112.0 };
        return Point::new(x, height * share(place % rows, rows));
    }
    Point::new(if width < NARROW { 30.0 } else { 64.0 }, height * share(place, count))
}
