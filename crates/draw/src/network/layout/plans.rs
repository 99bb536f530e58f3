//! The places of the nodes in each [`Plan`].

use super::{Arrangement, Columns, NARROW, Places, Plan, Rows};
use crate::network::arrange::{self, client_size, full_width};
use crate::network::card::CardSize;
use crate::network::cluster::{CARDS_MAX, Cluster, Needs};
use crate::network::space::LABEL_HEIGHT;
use crate::{Area, Point, between};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view;

/// The distance of cards from the edge of the network.
const MARGIN: f64 = 12.0;
/// The least and the greatest height of a row.
const ROW: (f64, f64) = (26.0, 84.0);
/// The heights of the indexes above rows and of the legend below them.
const ROWS_HEAD_AND_FOOT: (f64, f64) = (22.0, 24.0);
/// The room behind logs, for a note or for an entry that the reader adds.
const BEHIND_LOGS: f64 = 68.0;
/// The narrowest and the widest column below a server.
const COLUMN: (f64, f64) = (66.0, 170.0);
/// The width for the clients and the heads of rows, to the left of columns.
const COLUMNS_HEAD: f64 = 136.0;
/// The least width of a card with values. A role needs a little less.
const WORDY: f64 = 96.0;
/// The least size of a network around a picture.
const AROUND: (f64, f64) = (480.0, 220.0);
/// The width that the picture keeps, unless its nodes would be narrower than a column.
const MIDDLE: f64 = 340.0;
/// The width of a grid of dots in a lesson, relative to its height. It leaves room for a plot.
const STEADY_ASPECT: f64 = 2.0;

impl Places {
    /// Places the nodes by a plan, or by the next best if it does not fit.
    pub(crate) fn follow(&mut self, cluster: &Cluster, arrangement: &Arrangement) {
        let (names, needs) = (self.names, &cluster.needs);
        match arrangement.plan {
            _ if names.servers == 0 => return,
            Plan::Rows if self.rows_fit() => self.stand_in_rows(needs, &arrangement.moved),
            Plan::Columns if Places::columns_fit(names, self.area) => {
                self.stand_above_columns(needs)
            }
            Plan::Around if Places::around_fits(names, self.area) => self.stand_around(needs),
            Plan::Around if Places::ends_fit(cluster, self.area) => self.stand_at_both_ends(),
            _ => self.stand_freely(cluster, arrangement),
        }
        self.crowded = self.cards.is_none();
        self.radius = self.radius_of(NodeId(0));
        self.brief = self.terse(NodeId(0));
        if self.rows.is_some() {
            return;
        }

        for &(node, x, y) in &arrangement.moved {
            let Area { width, height, .. } = self.rect(node);
            let inside = Area::new(self.width, self.height)
                .inset([width, height, width, height].map(|it| it / 2.0));
            if let Some(place) = self.nodes.get_mut(node.index()) {
                *place = inside.nearest(Point::new(x * self.width, y * self.height), 0.0);
            }
        }
        if !self.crowded && self.columns.is_none() {
            self.bends = self.detours();
        }
    }

    /// Cards in the shape of the system or in the one that the user has chosen; dots if none fit.
    fn stand_freely(&mut self, cluster: &Cluster, arrangement: &Arrangement) {
        let mut cluster = cluster.clone();
        let strict = matches!(arrangement.plan, Plan::Row | Plan::Tiers);
        if strict {
            cluster.shape = view::Arrangement::Tiers(tiers(&cluster, arrangement));
        }
        let top = if cluster.needs.shows_tally { LABEL_HEIGHT } else { 0.0 };
        let area = self.area.inset([MARGIN, MARGIN + top, MARGIN, MARGIN]);
        let few = self.nodes.len() <= CARDS_MAX as usize;
        let found = few.then(|| arrange::arrange(&cluster, area, self.width, strict)).flatten();
        let Some((sizes, placement)) = found else { return self.stand_in_a_grid(&cluster.needs) };
        (self.cards, self.is_makeshift) = (Some(sizes), placement.is_makeshift);
        for (node, at) in placement.places {
            self.nodes[node.index()] = at;
        }
    }

    /// Dots in lines, each shifted against the one above it so that links do not coincide.
    fn stand_in_a_grid(&mut self, needs: &Needs) {
        let (area, count) = (self.area.grown(-MARGIN), self.nodes.len() as f64);
        let aspect =
            if needs.is_steady { STEADY_ASPECT } else { area.width / area.height.max(1.0) };
        let columns = (count * aspect).sqrt().round().max(1.0);
        let lines = (count / columns).ceil();
        let pitch = (area.width / (columns + 0.5)).min(area.height / lines).min(84.0);
        self.radius = between(pitch * 0.38, 4.0, 20.0);
        let first =
            area.middle().moved(-pitch * (columns - 0.5) / 2.0, -pitch * (lines - 1.0) / 2.0);
        for (nth, place) in self.nodes.iter_mut().enumerate() {
            let line = (nth as f64 / columns).floor();
            let shift = if line % 2.0 == 1.0 { 0.5 } else { 0.0 };
            *place = first.moved(pitch * (nth as f64 - line * columns + shift), pitch * line);
        }
    }

    /// The number of rows: in a narrow network, clients have rows of their own.
    pub(super) fn row_count(&self) -> f64 {
        f64::from(self.names.servers + if self.narrow() { self.names.clients } else { 0 })
    }

    fn rows_fit(&self) -> bool {
        let rows = self.row_count().max(f64::from(self.names.clients));
        self.area.height - ROWS_HEAD_AND_FOOT.0 - ROWS_HEAD_AND_FOOT.1 >= ROW.0 * rows
    }

    /// From left to right: the clients, room for messages, the servers in the order that the user
    /// has chosen, and their logs.
    fn stand_in_rows(&mut self, needs: &Needs, moved: &[(NodeId, f64, f64)]) {
        let (names, area, narrow) = (self.names, self.area, self.narrow());
        let (head, foot) = ROWS_HEAD_AND_FOOT;
        let (count, room) = (self.row_count(), area.height - head - foot);
        let pitch = (room / count).min(ROW.1);
        let top = area.at.y + head + (room - pitch * count) * 0.4;
        let row = |place: usize| top + pitch * (place as f64 + 0.5);

        let width = between(needs.name, if narrow { 104.0 } else { 124.0 }, area.width * 0.3);
        let stacked = CardSize::new(width, 0).stacked(true).height() + 2.0 <= pitch;
        // Below the name, a role has the name's room too.
        let detail = needs.detail - if stacked { needs.name - 16.0 } else { 0.0 };
        let is_kept = needs.pins_detail() && detail <= area.width * 0.42;
        let width = if is_kept { width.max(detail.ceil()) } else { width };
        let size = CardSize::new(width, 0).stacked(stacked);
        let aside = names.clients > 0 && !narrow;
        let apart = if aside { room / f64::from(names.clients) } else { pitch };
        let client = CardSize::new(if aside { 112.0 } else { width }, 1);
        let fitting = [client, CardSize { stacked: true, lines: 0, ..client }];
        let client = fitting.into_iter().find(|it| it.height() + 2.0 <= apart);
        let client = client.unwrap_or(CardSize { lines: 0, ..fitting[0] });
        self.cards = Some([size, client]);

        let clients = if aside { MARGIN + client.width } else { 0.0 };
        // Beside rows that an author has asked for, messages get the room that the logs leave.
        self.arcs = match needs.insists && narrow {
            true => between(area.width - width - needs.log - BEHIND_LOGS, 60.0, 124.0),
            false => between((area.width - clients) * 0.25, 60.0, 190.0),
        };
        let x = area.at.x + clients + self.arcs + width / 2.0;
        let mut order: Vec<NodeId> = names.servers().collect();
        for (node, _, y) in moved.iter().filter(|(node, ..)| node.0 < names.servers) {
            order.retain(|other| other != node);
            let place = ((y * self.height - top) / pitch).max(0.0) as usize;
            order.insert(place.min(order.len()), *node);
        }
        for (place, node) in order.into_iter().chain(names.clients()).enumerate() {
            self.nodes[node.index()] = Point::new(x, row(place));
        }
        for (place, node) in names.clients().enumerate().filter(|_| aside) {
            let y = area.at.y + head + apart * (place as f64 + 0.5);
            self.nodes[node.index()] = Point::new(area.at.x + clients - client.width / 2.0, y);
        }

        self.rows = Some(Rows {
            pitch,
            clients: apart,
            name: -width / 2.0,
            name_width: width,
            logs: x + width / 2.0 + 10.0,
            right: area.right() - 8.0,
            head: top - 6.0,
            foot: area.bottom() - 7.0,
        });
    }

    /// Whether there is room for a column below each server.
    pub fn columns_fit(names: NodeNames, area: Area) -> bool {
        let (servers, clients) = (f64::from(names.servers), f64::from(names.clients));
        let (head, clients_fit) = match area.width < NARROW {
            true => (0.0, area.width >= COLUMN.0 * clients),
            false => (COLUMNS_HEAD, names.clients <= 4),
        };
        let servers_fit = servers > 0.0 && area.width - head - MARGIN >= COLUMN.0 * servers;
        servers_fit && clients_fit && area.height >= 220.0
    }

    /// Servers in a row above the columns of a picture, clients to their left or, on a phone, above
    /// them.
    fn stand_above_columns(&mut self, needs: &Needs) {
        let (names, area, narrow) = (self.names, self.area, self.narrow());
        let (servers, clients) = (f64::from(names.servers), f64::from(names.clients));
        let head = if narrow { 0.0 } else { COLUMNS_HEAD };
        let pitch = ((area.width - head - MARGIN) / servers).min(COLUMN.1);
        let left = area.at.x + (area.width - head - pitch * servers) / 2.0;

        let width = pitch - 10.0;
        let lines = usize::from(area.height >= 330.0 && width >= WORDY);
        let size = CardSize::new(width, lines)
            .stacked((WORDY * 0.8..needs.role).contains(&width) && area.height >= 280.0);
        self.arcs = between(area.height * 0.4 - 60.0, 40.0, 120.0).max(if narrow {
            0.0
        } else {
            clients * 28.0 - size.height()
        });
        let (client_width, room) = match narrow {
            true => (
                (area.width / clients - 8.0).min(140.0),
                if area.height >= 440.0 { f64::MAX } else { 0.0 },
            ),
            false => (head - 20.0, (self.arcs + size.height()) / clients),
        };
        let client = CardSize::new(client_width, 1);
        let client = CardSize { lines: usize::from(client.height() < room), ..client };
        self.cards = Some([size, client]);

        let above = if narrow && names.clients > 0 { client.height() + 4.0 } else { 0.0 };
        let bottom = area.at.y + above + self.arcs + size.height() + 4.0;
        for node in names.servers() {
            let x = left + head + pitch * (f64::from(node.0) + 0.5);
            self.nodes[node.index()] = Point::new(x, bottom - size.height() / 2.0);
        }
        for node in names.clients() {
            let part = (f64::from(node.0) - servers + 0.5) / clients;
            self.nodes[node.index()] = match narrow {
                true => area.at.moved(area.width * part, 4.0 + client.height() / 2.0),
                false => {
                    Point::new(left + client.width / 2.0, area.at.y + (bottom - area.at.y) * part)
                }
            };
        }
        let (at, width) = (Point::new(left, bottom + MARGIN), head + pitch * servers);
        let below = Area { at, width, height: area.bottom() - at.y - 4.0 };
        self.columns = Some(Columns { area: below, head, pitch, foot: area.bottom() - 8.0 });
    }

    /// Whether there is room for nodes to the left and right of a picture.
    pub fn around_fits(names: NodeNames, area: Area) -> bool {
        let in_column = f64::from((names.servers + names.clients).div_ceil(2));
        area.width >= AROUND.0 && area.height >= AROUND.1.max(in_column * ROW.0 + 2.0 * MARGIN)
    }

    /// Whether a narrow area has room for a row of nodes above a picture, and one below it. A picture
    /// that an author has named, or that stands below another, keeps all its room.
    pub(crate) fn ends_fit(cluster: &Cluster, area: Area) -> bool {
        let in_row = cluster.names.all().count().div_ceil(2) as f64;
        !cluster.needs.insists
            && area.at.y == 0.0
            && area.height >= AROUND.1
            && area.width >= in_row * (COLUMN.0 + MARGIN)
    }

    /// Two rows of small cards with a picture between them. The clients are the last at the bottom.
    fn stand_at_both_ends(&mut self) {
        let area = self.area.grown(-MARGIN / 2.0);
        let in_row = self.nodes.len().div_ceil(2);
        let pitch = area.width / in_row as f64;
        let size = CardSize::new((pitch - MARGIN).min(COLUMN.1), 0);
        self.cards = Some([size; 2]);

        let height = size.height();
        for (nth, place) in self.nodes.iter_mut().enumerate() {
            let y = if nth < in_row { height / 2.0 } else { area.height - height / 2.0 };
            *place = area.at.moved(pitch * ((nth % in_row) as f64 + 0.5), y);
        }
        self.middle = Some(area.inset([0.0, height + MARGIN / 2.0, 0.0, height + MARGIN / 2.0]));
    }

    /// Two columns of cards with a picture between them. The clients are the last on the right.
    fn stand_around(&mut self, needs: &Needs) {
        let area = self.area.grown(-MARGIN);
        let in_column = self.nodes.len().div_ceil(2);
        let pitch = area.height / in_column as f64;
        let width = between((area.width - MIDDLE) / 2.0, COLUMN.0, full_width(needs));
        let sizes = (0..=needs.lines.max(1) * usize::from(width >= WORDY)).rev().map(|lines| {
            CardSize::new(width, lines).stacked((WORDY * 0.8..needs.role).contains(&width))
        });
        let size = sizes.into_iter().find(|size| size.height() + 24.0 <= pitch);
        let size = size.unwrap_or(CardSize::new(width, 0));
        self.cards = Some([size, client_size(CardSize { stacked: false, ..size }, needs)]);

        // In a lesson, one client more sends no server to the other side.
        let own = (self.names.servers as usize).div_ceil(2);
        let keeps_sides = needs.is_steady && self.nodes.len() - own <= in_column;
        let left = if keeps_sides { own } else { in_column };
        for (nth, place) in self.nodes.iter_mut().enumerate() {
            let (x, row) = match nth < left {
                true => (width / 2.0, nth),
                false => (area.width - width / 2.0, nth - left),
            };
            *place = area.at.moved(x, pitch * (row as f64 + 0.5));
        }
        self.middle =
            Some(area.inset([width + MARGIN, -MARGIN / 2.0, width + MARGIN, -MARGIN / 2.0]));
    }
}

/// The tiers of [`Plan::Row`] and [`Plan::Tiers`].
fn tiers(cluster: &Cluster, arrangement: &Arrangement) -> Vec<Vec<NodeId>> {
    let servers: Vec<NodeId> = cluster.names.servers().collect();
    match &cluster.shape {
        _ if arrangement.plan == Plan::Row => return vec![servers],
        view::Arrangement::Tiers(tiers) => return tiers.clone(),
        _ => {}
    }
    let rank = |node: &NodeId| arrangement.ranks.get(node.index()).copied().unwrap_or(0);
    let of_rank = |wanted: u8| servers.iter().copied().filter(|it| rank(it) == wanted).collect();
    let ranks = (0..=servers.iter().map(rank).max().unwrap_or(0)).map(of_rank);
    let tiers: Vec<Vec<NodeId>> = ranks.filter(|tier: &Vec<NodeId>| !tier.is_empty()).collect();
    // A single rank would be a row. It stands in two lines, so that links do not coincide.
    match tiers.len() == 1 && servers.len() > 2 {
        true => servers.chunks(servers.len().div_ceil(2)).map(<[NodeId]>::to_vec).collect(),
        false => tiers,
    }
}
