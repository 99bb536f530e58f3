//! Panels: the tables, logs, rings and graphs that protocols compose, as plain data.
//!
//! A panel contains data and its meaning. `draw::panels` draws it in the same way for all
//! protocols, and [`Panel::text`] describes it in words.

mod retell;
mod text;

use std::collections::BTreeMap;

pub use self::text::ring_lines;
use super::{PanelMark, Tone};
use crate::types::{NodeId, Span};

/// A picture of one node or of the whole cluster.
///
/// The title identifies it: no two panels of a node, or of a cluster, share one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Panel {
    /// A sequence of numbered cells with marks between them: a replicated log.
    Log {
        /// The title: `log`.
        title: &'static str,
        /// The cells, in order of their index.
        cells: Vec<Cell>,
        /// Marks after an index, such as the commit index.
        marks: Vec<PanelMark>,
        /// True if it survives a crash.
        durable: bool,
    },
    /// Keys with values: a state machine.
    Table {
        /// The title: `state machine`.
        title: &'static str,
        /// The rows in order, each a key and a value.
        rows: Vec<(String, String)>,
        /// True if it survives a crash.
        durable: bool,
    },
    /// Places on a circle: the tokens and keys of a hash ring, the members of a ring election.
    Ring {
        /// The title: `hash ring`.
        title: &'static str,
        /// The places, clockwise.
        places: Vec<RingPlace>,
        /// A path along the ring, clockwise: from a key to the token that owns it.
        way: Option<(u32, u32)>,
    },
    /// A ring with arrows across it: the fingers of a node, the hops of a lookup.
    Overlay {
        /// The title: `ring`.
        title: &'static str,
        /// The places, clockwise.
        places: Vec<RingPlace>,
        /// The arrows. Later ones lie above earlier ones.
        arrows: Vec<RingArrow>,
    },
    /// Sequences, each item leading to the next: the versions of a key, the servers of a chain.
    Chain {
        /// The title: `versions`.
        title: &'static str,
        /// The chains, one below the other.
        rows: Vec<ChainRow>,
        /// True if it survives a crash.
        durable: bool,
    },
    /// A hierarchy: ballots and the ballots that they adopted a value from, a Merkle tree.
    Tree {
        /// The title: `ballots`.
        title: &'static str,
        /// Parents before their children; siblings in the order in which they are drawn.
        nodes: Vec<TreeNode>,
        /// True if it survives a crash.
        durable: bool,
    },
    /// Rows and columns: all logs aligned, ballots by acceptors, the transcript of transactions.
    Matrix {
        /// The title: `logs`.
        title: &'static str,
        /// The heads of the columns.
        columns: Vec<Head>,
        /// The rows, each with a place for every column.
        rows: Vec<MatrixRow>,
        /// True if it survives a crash.
        durable: bool,
    },
    /// Nodes and arrows: a wait-for graph, the dependencies between transactions. The arrows of a
    /// cycle that matters have the tone of its meaning.
    Graph {
        /// The title: `dependencies`.
        title: &'static str,
        /// The nodes.
        nodes: Vec<Spot>,
        /// The arrows; at most one from a node to another.
        edges: Vec<GraphEdge>,
        /// What a [`Tone::Violated`] cycle in it means: `no serial order explains this cycle`. Empty
        /// while there is none.
        verdict: &'static str,
    },
    /// An x-y plot: round trips, a suspicion level with its threshold, load by server.
    Plot {
        /// The title: `round trips`.
        title: &'static str,
        /// The axis from left to right.
        x: Axis,
        /// The axis from bottom to top.
        y: Axis,
        /// The data.
        series: Vec<Series>,
        /// Horizontal lines: a threshold.
        levels: Vec<Level>,
    },
    /// One to three numbers that make a point: how many keys moved, and how many would have moved.
    Counts {
        /// The title: `keys that move`.
        title: &'static str,
        /// The numbers.
        counts: Vec<Count>,
    },
}

/// A cell of a [`Panel::Log`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The index, which stands above the cell, from 1.
    pub index: u64,
    /// The content, short: `x=1`.
    pub label: String,
    /// The content in full.
    pub detail: String,
    /// The term of the entry, or the like.
    pub generation: u64,
    /// [`Tone::Settled`] when committed.
    pub tone: Tone,
}

/// An item of a ring, a chain, a tree, a matrix or a graph.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Spot {
    /// Identifies the item within its panel, from one step to the next.
    pub id: u64,
    /// A prefix of the label, such as the term of an entry. Usually empty.
    pub tag: String,
    /// The content, short: `x=1`. It has to make sense without any colour.
    pub label: String,
    /// The content in full; empty if the label says it all.
    pub detail: String,
    /// The term, ballot, transaction or owner that it belongs to, which gives it its colour.
    pub generation: Option<u64>,
    /// The tone in which it is drawn.
    pub tone: Tone,
    /// True for an item that stands out among its kind: a write among reads, a key that has moved.
    pub strong: bool,
    /// The target of a click.
    pub of: Option<Pointer>,
}

/// The target of a click on a part of a panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pointer {
    /// The node becomes selected.
    Node(NodeId),
    /// The run goes to the step.
    Step(u64),
}

/// The head of a row or of a column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Head {
    /// The text.
    pub label: String,
    /// The target of a click.
    pub of: Option<Pointer>,
}

/// A place on a [`Panel::Ring`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RingPlace {
    /// The position: the whole circle is 2³², clockwise from the top, like a hash of 32 bits.
    pub at: u32,
    /// True for a token, which owns the arc from the token before it up to itself; false for a key.
    pub token: bool,
    /// What is there. An arc has the generation of its token. A key that is [`Tone::Trying`] is on
    /// its way to another owner, and one that is `strong` has moved at the last change.
    pub spot: Spot,
}

/// An arrow of a [`Panel::Overlay`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RingArrow {
    /// The position of its start.
    pub from: u32,
    /// The position of its end.
    pub to: u32,
    /// The label, short: `+8`, `hop 2`; may be empty.
    pub label: String,
    /// Its meaning. An arrow without a special one is thin.
    pub tone: Tone,
}

impl RingArrow {
    /// Creates an arrow.
    pub fn new(from: u32, to: u32, label: impl Into<String>, tone: Tone) -> RingArrow {
        RingArrow { from, to, label: label.into(), tone }
    }
}

/// A row of a [`Panel::Chain`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChainRow {
    /// What the chain belongs to: a key. Empty if there is only one chain.
    pub head: Head,
    /// The items, from left to right.
    pub spots: Vec<Spot>,
    /// How each item relates to the one before, in words: `then`, `older`.
    pub joint: &'static str,
}

/// A node of a [`Panel::Tree`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TreeNode {
    /// The position of its parent in the list; `None` for a root.
    pub parent: Option<u32>,
    /// The label of the line from its parent; may be empty.
    pub branch: String,
    /// The node.
    pub spot: Spot,
}

/// An arrow of a [`Panel::Graph`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GraphEdge {
    /// The position of its start in the list of nodes.
    pub from: u32,
    /// The position of its end in the list of nodes.
    pub to: u32,
    /// The label, short: `rw x`; may be empty.
    pub label: String,
    /// The label in full words, for a drawing with enough room; empty if the short one says it all.
    pub detail: String,
    /// The tone in which it is drawn.
    pub tone: Tone,
}

/// A row of a [`Panel::Matrix`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MatrixRow {
    /// The head of the row.
    pub head: Head,
    /// One for each column; `None` for an empty cell.
    pub spots: Vec<Option<Spot>>,
    /// Marks behind a column, counted from 1 (0: before the first): how far a log is committed.
    pub marks: Vec<PanelMark>,
}

/// An axis of a [`Panel::Plot`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Axis {
    /// The quantity: `question`.
    pub label: &'static str,
    /// How its numbers are written.
    pub unit: Unit,
    /// The minimum range. The axis grows to include all data.
    pub range: Option<(i64, i64)>,
}

/// How a number of a plot is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// As a plain number.
    Number,
    /// As a length of time; the number is in microseconds.
    Time,
    /// As a fraction: 1,250 is 1.25.
    Thousandths,
}

/// Data of a [`Panel::Plot`] that belongs together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Series {
    /// The name in the legend.
    pub label: String,
    /// How the points are drawn.
    pub form: Form,
    /// The node or the like that it belongs to, which gives it its colour.
    pub generation: Option<u64>,
    /// The tone in which it is drawn.
    pub tone: Tone,
    /// The points as `(x, y)`, from left to right.
    pub points: Vec<(i64, i64)>,
}

/// How a [`Series`] is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// A line from point to point, with marks at the points. Points with the same x are repeated
    /// measurements: it passes through their mean, and shows their range.
    Line,
    /// A line without marks, for continuous values.
    Curve,
    /// A line that keeps its height until the next point.
    Steps,
    /// Separate marks.
    Points,
    /// Bars from the bottom.
    Bars,
}

/// A horizontal line of a [`Panel::Plot`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Level {
    /// The name: `threshold`.
    pub label: String,
    /// The height.
    pub at: i64,
    /// The tone in which it is drawn.
    pub tone: Tone,
}

/// A number of a [`Panel::Counts`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Count {
    /// The number.
    pub number: u64,
    /// What was counted: `keys moved on the ring`.
    pub label: String,
    /// What to compare it with, or how it comes about: `a fair share is 80`. May be empty.
    pub detail: String,
    /// The number that a full bar stands for; 0 if there is none.
    pub total: u64,
    /// The tone in which it is drawn.
    pub tone: Tone,
}

impl Spot {
    /// An item with a label and nothing else.
    pub fn new(id: u64, label: impl Into<String>) -> Spot {
        let (label, tag, detail) = (label.into(), String::new(), String::new());
        let (generation, tone, of) = (None, Tone::Neutral, None);
        Spot { id, tag, label, detail, generation, tone, strong: false, of }
    }

    /// Sets the prefix of the label.
    pub fn tag(self, tag: impl Into<String>) -> Spot {
        Spot { tag: tag.into(), ..self }
    }

    /// Sets the content in full.
    pub fn detail(self, detail: impl Into<String>) -> Spot {
        Spot { detail: detail.into(), ..self }
    }

    /// Sets the term, ballot, transaction or owner that it belongs to.
    pub fn generation(self, generation: u64) -> Spot {
        Spot { generation: Some(generation), ..self }
    }

    /// Sets the meaning.
    pub fn tone(self, tone: Tone) -> Spot {
        Spot { tone, ..self }
    }

    /// Sets whether it stands out among its kind.
    pub fn strong(self, strong: bool) -> Spot {
        Spot { strong, ..self }
    }

    /// Sets the target of a click.
    pub fn of(self, of: Pointer) -> Spot {
        Spot { of: Some(of), ..self }
    }

    /// Returns a full description of the item.
    pub fn text(&self) -> String {
        let mut text = match (self.detail.is_empty(), self.tag.is_empty()) {
            (false, _) => self.detail.clone(),
            (true, true) => self.label.clone(),
            (true, false) => format!("{} {}", self.tag, self.label),
        };
        if self.tone != Tone::Neutral {
            text.push_str(", ");
            text.push_str(self.tone.word());
        }
        text
    }
}

impl Head {
    /// A head without a click target.
    pub fn new(label: impl Into<String>) -> Head {
        Head { label: label.into(), of: None }
    }

    /// A head that stands for a node.
    pub fn node(label: impl Into<String>, node: NodeId) -> Head {
        Head { label: label.into(), of: Some(Pointer::Node(node)) }
    }
}

impl RingPlace {
    /// Returns the position of item `which` of `count` at equal distances, from 0.
    pub fn spread(which: u32, count: u32) -> u32 {
        ((u64::from(which) << 32) / u64::from(count.max(1))) as u32
    }
}

impl Unit {
    /// Writes a number.
    pub fn show(self, number: i64) -> String {
        let sign = if number < 0 { "-" } else { "" };
        let size = number.unsigned_abs();
        match self {
            Unit::Number => number.to_string(),
            Unit::Time => format!("{sign}{}", Span(size)),
            Unit::Thousandths => {
                let text = format!("{sign}{}.{:03}", size / 1_000, size % 1_000);
                text.trim_end_matches('0').trim_end_matches('.').to_string()
            }
        }
    }
}

impl Axis {
    /// An axis that is as long as its data.
    pub fn new(label: &'static str, unit: Unit) -> Axis {
        Axis { label, unit, range: None }
    }

    /// An axis that shows at least the range from `lo` to `hi`.
    pub fn from(label: &'static str, unit: Unit, lo: i64, hi: i64) -> Axis {
        Axis { label, unit, range: Some((lo, hi)) }
    }

    /// Returns both ends of the axis if it is to show these numbers. They always differ.
    #[inline(never)]
    pub fn span(&self, numbers: &[i64]) -> (i64, i64) {
        let mut span = self.range;
        for &number in numbers {
            let (lo, hi) = span.unwrap_or((number, number));
            span = Some((lo.min(number), hi.max(number)));
        }
        let (lo, hi) = span.unwrap_or((0, 1));
        if lo == hi { (lo, hi.saturating_add(1)) } else { (lo, hi) }
    }

    /// Returns a few round numbers between two ends, to be written along the axis.
    #[inline(never)]
    pub fn ticks((lo, hi): (i64, i64)) -> Vec<i64> {
        let length = hi.abs_diff(lo).max(1);
        let mut step = 1_u64;
        // 1, 2, 5, 10, 20, 50, … until at most four steps fit.
        for factor in [2_u64, 5, 10].into_iter().cycle() {
            if length / step <= 4 {
                break;
            }
            let decade = 10_u64.pow(step.ilog10());
            step = decade.saturating_mul(factor);
        }
        let step = i64::try_from(step).unwrap_or(i64::MAX);
        let first = lo.div_euclid(step).saturating_mul(step);
        let ticks = (0..8).map(|which| first.saturating_add(step.saturating_mul(which)));
        ticks.filter(|tick| (lo..=hi).contains(tick)).collect()
    }
}

impl Panel {
    /// Returns the title.
    pub fn title(&self) -> &'static str {
        match self {
            Panel::Log { title, .. }
            | Panel::Table { title, .. }
            | Panel::Ring { title, .. }
            | Panel::Overlay { title, .. }
            | Panel::Chain { title, .. }
            | Panel::Tree { title, .. }
            | Panel::Matrix { title, .. }
            | Panel::Graph { title, .. }
            | Panel::Plot { title, .. }
            | Panel::Counts { title, .. } => title,
        }
    }

    /// Returns true if there is nothing to be shown.
    pub fn is_empty(&self) -> bool {
        match self {
            Panel::Log { cells, .. } => cells.is_empty(),
            Panel::Table { rows, .. } => rows.is_empty(),
            Panel::Ring { places, .. } | Panel::Overlay { places, .. } => places.is_empty(),
            Panel::Chain { rows, .. } => rows.is_empty(),
            Panel::Tree { nodes, .. } => nodes.is_empty(),
            Panel::Matrix { rows, .. } => rows.is_empty(),
            Panel::Graph { nodes, .. } => nodes.is_empty(),
            Panel::Plot { series, .. } => series.is_empty(),
            Panel::Counts { counts, .. } => counts.is_empty(),
        }
    }

    /// Returns true if what it shows survives a crash.
    pub fn durable(&self) -> bool {
        match self {
            Panel::Log { durable, .. }
            | Panel::Table { durable, .. }
            | Panel::Chain { durable, .. }
            | Panel::Tree { durable, .. }
            | Panel::Matrix { durable, .. } => *durable,
            Panel::Ring { .. }
            | Panel::Overlay { .. }
            | Panel::Graph { .. }
            | Panel::Plot { .. }
            | Panel::Counts { .. } => false,
        }
    }

    /// Returns what is wrong with the data, for tests of protocols: two items with the same id, places
    /// out of order, an arrow that leads nowhere.
    pub fn errors(&self) -> Vec<String> {
        let mut errors = Vec::new();
        let mut ids: Vec<u64> = self.spots().iter().map(|spot| spot.id).collect();
        let count = ids.len();
        ids.sort_unstable();
        ids.dedup();
        if ids.len() != count {
            errors.push("two spots have the same id".to_string());
        }
        match self {
            Panel::Ring { places, .. } | Panel::Overlay { places, .. }
                if !places.is_sorted_by_key(|place| place.at) =>
            {
                errors.push("the places are not in order".to_string());
            }
            Panel::Tree { nodes, .. } => {
                let early = |(at, node): (usize, &TreeNode)| {
                    node.parent.is_none_or(|parent| (parent as usize) < at)
                };
                if !nodes.iter().enumerate().all(early) {
                    errors.push("a child comes before its parent".to_string());
                }
            }
            Panel::Matrix { columns, rows, .. } => {
                let fits = |row: &MatrixRow| {
                    row.spots.len() == columns.len()
                        && row.marks.iter().all(|mark| mark.index <= columns.len() as u64)
                };
                if !rows.iter().all(fits) {
                    errors.push("a row does not have a place for every column".to_string());
                }
            }
            Panel::Graph { nodes, edges, .. } => {
                let fits = |edge: &GraphEdge| {
                    edge.from.max(edge.to) < nodes.len() as u32 && edge.from != edge.to
                };
                if !edges.iter().all(fits) {
                    errors.push("an arrow does not lead from one thing to another".to_string());
                }
            }
            Panel::Plot { series, .. } => {
                let ordered = |series: &Series| series.points.is_sorted_by_key(|(x, _)| *x);
                if !series.iter().all(ordered) {
                    errors.push("the points are not in order".to_string());
                }
            }
            Panel::Log { cells, .. } if !cells.is_sorted_by_key(|cell| cell.index) => {
                errors.push("the cells are not in order".to_string());
            }
            _ => {}
        }
        errors
    }

    fn spots(&self) -> Vec<&Spot> {
        match self {
            Panel::Ring { places, .. } | Panel::Overlay { places, .. } => {
                places.iter().map(|place| &place.spot).collect()
            }
            Panel::Chain { rows, .. } => rows.iter().flat_map(|row| &row.spots).collect(),
            Panel::Tree { nodes, .. } => nodes.iter().map(|node| &node.spot).collect(),
            Panel::Graph { nodes, .. } => nodes.iter().collect(),
            Panel::Matrix { rows, .. } => {
                rows.iter().flat_map(|row| row.spots.iter().flatten()).collect()
            }
            _ => Vec::new(),
        }
    }
}

/// The share of an owner of a ring.
#[derive(Clone, Debug)]
pub struct RingOwner<'a> {
    /// The owner.
    pub generation: Option<u64>,
    /// The label of its tokens, or else of its keys.
    pub name: &'a str,
    /// The target of a click.
    pub of: Option<Pointer>,
    /// How much of the circle of 2³² its tokens own.
    pub arcs: u64,
    /// The number of its tokens.
    pub tokens: u32,
    /// The number of its keys.
    pub keys: u32,
    /// The number of its keys that are on their way to another owner.
    pub moving: u32,
}

/// Returns the owners of a ring, in order of their generation.
#[inline(never)]
pub fn ring_owners(places: &[RingPlace]) -> Vec<RingOwner<'_>> {
    let mut owners: BTreeMap<Option<u64>, RingOwner<'_>> = BTreeMap::default();
    let mut before = places.iter().rfind(|place| place.token).map_or(0, |last| last.at);
    for place in places {
        let Spot { generation, label, of, .. } = &place.spot;
        let new = || RingOwner {
            generation: *generation,
            name: label,
            of: *of,
            arcs: 0,
            tokens: 0,
            keys: 0,
            moving: 0,
        };
        let owner = owners.entry(*generation).or_insert_with(new);
        if !place.token {
            owner.keys += 1;
            owner.moving += u32::from(place.spot.tone == Tone::Trying);
            continue;
        }
        if owner.tokens == 0 {
            (owner.name, owner.of) = (label, *of);
        }
        owner.tokens += 1;
        owner.arcs += u64::from(place.at.wrapping_sub(before));
        before = place.at;
    }
    owners.into_values().collect()
}
