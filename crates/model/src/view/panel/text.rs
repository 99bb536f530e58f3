//! Panels in words, as a text alternative of the picture.

use super::{
    Axis, ChainRow, Count, GraphEdge, Head, MatrixRow, Panel, RingOwner, RingPlace, Series, Spot,
    TreeNode, Unit, ring_owners,
};
use crate::view::{PanelMark, Tone};

/// The maximum number of ring positions that are described individually.
const RING_LINES_MAX: usize = 40;

impl Panel {
    /// Returns the content in words, a line for each fact; no lines if the panel is empty.
    #[inline(never)]
    pub fn text(&self) -> Vec<String> {
        let mut lines = Vec::new();
        match self {
            Panel::Log { cells, marks, .. } => {
                for cell in cells {
                    let settled = if cell.tone == Tone::Settled { ", settled" } else { "" };
                    let marks = marks_at(marks, cell.index);
                    lines.push(format!("{}: {}{settled}{marks}", cell.index, cell.detail));
                }
            }
            Panel::Table { rows, .. } => {
                for (key, value) in rows {
                    lines.push(format!("{key}: {value}"));
                }
            }
            Panel::Ring { places, way, .. } => {
                lines.extend(ring_lines(places).into_iter().map(|line| line.label));
                if let Some((from, to)) = way {
                    lines.push(format!("way from {} to {}", part(*from), part(*to)));
                }
            }
            Panel::Overlay { places, arrows, .. } => {
                lines.extend(ring_lines(places).into_iter().map(|line| line.label));
                let name = |at: u32| {
                    let there = places.iter().filter(|place| place.at == at);
                    there.max_by_key(|it| it.token).map_or(part(at), |it| it.spot.label.clone())
                };
                lines.extend(arrows.iter().map(|arrow| {
                    let colon = if arrow.label.is_empty() { "" } else { ": " };
                    format!("from {} to {}{colon}{}", name(arrow.from), name(arrow.to), arrow.label)
                }));
            }
            Panel::Chain { rows, .. } => {
                for row in rows {
                    lines.push(chain_line(row));
                }
            }
            Panel::Tree { nodes, .. } => {
                for node in nodes {
                    lines.push(tree_line(nodes, node));
                }
            }
            Panel::Matrix { columns, rows, .. } => {
                for row in rows {
                    lines.push(matrix_line(columns, row));
                }
            }
            Panel::Graph { nodes, edges, verdict, .. } => {
                lines = graph_lines(nodes, edges);
                if !verdict.is_empty() {
                    lines.push(verdict.to_string());
                }
            }
            Panel::Plot { x, y, series, levels, .. } => {
                for series in series {
                    lines.push(series_line(x, y, series));
                }
                for level in levels {
                    lines.push(format!("{}: {}", level.label, y.unit.show(level.at)));
                }
            }
            Panel::Counts { counts, .. } => {
                for Count { number, label, detail, total, .. } in counts {
                    let between = if detail.is_empty() { "" } else { "; " };
                    let number = match total {
                        0 => number.to_string(),
                        _ => format!("{number} of {total}"),
                    };
                    lines.push(format!("{number} {label}{between}{detail}"));
                }
            }
        }
        lines
    }
}

/// Returns the names of the marks behind an index, to be appended to a description.
fn marks_at(marks: &[PanelMark], index: u64) -> String {
    let mut text = String::new();
    for mark in marks {
        if mark.index == index {
            text.push_str(", ");
            text.push_str(mark.name);
        }
    }
    text
}

/// Writes a position on the circle: 0.25 is a quarter.
fn part(at: u32) -> String {
    Unit::Thousandths.show((i64::from(at) * 1_000 + (1 << 31)) >> 32)
}

/// Describes a ring in lines, each with the node that it leads to: every place, or, if there are too
/// many, every owner.
#[inline(never)]
pub fn ring_lines(places: &[RingPlace]) -> Vec<Head> {
    if places.len() <= RING_LINES_MAX {
        let line = |place: &RingPlace| {
            let what = if place.token { "up to" } else { "at" };
            let label = format!("{what} {}: {}", part(place.at), place.spot.text());
            Head { label, of: place.spot.of }
        };
        return places.iter().map(line).collect();
    }
    let line = |owner: RingOwner<'_>| {
        let mut label = owner.name.to_string();
        if owner.tokens > 0 {
            let (arcs, tokens) = (part(owner.arcs.min(u32::MAX.into()) as u32), owner.tokens);
            label.push_str(&format!(": {arcs} of the circle before {tokens} tokens"));
        }
        label.push_str(&format!(", {} keys", owner.keys));
        if owner.moving > 0 {
            label.push_str(&format!(", {} of them moving to another owner", owner.moving));
        }
        Head { label, of: owner.of }
    };
    ring_owners(places).into_iter().map(line).collect()
}

fn chain_line(row: &ChainRow) -> String {
    let spots: Vec<String> = row.spots.iter().map(Spot::text).collect();
    let spots = spots.join(&format!(", {} ", row.joint));
    match row.head.label.as_str() {
        "" => spots,
        label => format!("{label}: {spots}"),
    }
}

/// Describes a node and its parent.
fn tree_line(nodes: &[TreeNode], node: &TreeNode) -> String {
    let parent = node.parent.and_then(|parent| nodes.get(parent as usize));
    let branch = if node.branch.is_empty() { "" } else { " by " };
    match parent {
        Some(parent) => {
            format!("{}, below {}{branch}{}", node.spot.text(), parent.spot.label, node.branch)
        }
        None => node.spot.text(),
    }
}

/// Describes the nodes, then the arrows.
fn graph_lines(nodes: &[Spot], edges: &[GraphEdge]) -> Vec<String> {
    let name = |place: u32| nodes.get(place as usize).map_or("?", |spot| &*spot.label);
    let mut lines: Vec<String> = nodes.iter().map(Spot::text).collect();
    for GraphEdge { from, to, label, detail, tone } in edges {
        let mut line = format!("{} → {}", name(*from), name(*to));
        let label = if detail.is_empty() { label } else { detail };
        for part in [&**label, tone.word()] {
            if !part.is_empty() && part != Tone::Neutral.word() {
                line.push_str(", ");
                line.push_str(part);
            }
        }
        lines.push(line);
    }
    lines
}

fn matrix_line(columns: &[Head], row: &MatrixRow) -> String {
    let mut parts: Vec<String> = Vec::new();
    for mark in row.marks.iter().filter(|mark| mark.index == 0) {
        parts.push(format!("{} before the first", mark.name));
    }
    for (place, spot) in row.spots.iter().enumerate() {
        let marks = marks_at(&row.marks, place as u64 + 1);
        if let (Some(spot), Some(column)) = (spot, columns.get(place)) {
            parts.push(format!("{} {}{marks}", column.label, spot.text()));
        }
    }
    if parts.is_empty() {
        parts.push("nothing".to_string());
    }
    format!("{}: {}", row.head.label, parts.join("; "))
}

fn series_line(x: &Axis, y: &Axis, series: &Series) -> String {
    let points = series.points.iter();
    let points = points
        .map(|(at, value)| format!("{} {}: {}", x.label, x.unit.show(*at), y.unit.show(*value)));
    let points: Vec<String> = points.collect();
    match points.is_empty() {
        true => format!("{}: nothing yet", series.label),
        false => format!("{}: {}", series.label, points.join("; ")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::NodeId;
    use crate::view::{Form, Level};

    fn spots(labels: &[&str]) -> Vec<Spot> {
        labels.iter().enumerate().map(|(id, label)| Spot::new(id as u64, *label)).collect()
    }

    #[test]
    fn every_kind_is_read_as_it_is_seen() {
        let place =
            |at, token, label: &str| RingPlace { at, token, spot: Spot::new(at.into(), label) };
        let ring = Panel::Ring {
            title: "ring",
            places: vec![place(1 << 30, true, "n1"), place(1 << 31, false, "k")],
            way: Some((1 << 31, 1 << 30)),
        };
        assert_eq!(ring.text(), ["up to 0.25: n1", "at 0.5: k", "way from 0.5 to 0.25"]);
        let chain = Panel::Chain {
            title: "versions",
            rows: vec![ChainRow {
                head: Head::new("x"),
                spots: spots(&["3", "2"]),
                joint: "older",
            }],
            durable: true,
        };
        assert_eq!(chain.text(), ["x: 3, older 2"]);
        let node = |parent, spot| TreeNode { parent, branch: String::new(), spot };
        let tree = Panel::Tree {
            title: "tree",
            nodes: vec![
                node(None, Spot::new(0, "root")),
                node(Some(0), Spot::new(1, "leaf").tone(Tone::Settled)),
            ],
            durable: false,
        };
        assert_eq!(tree.text(), ["root", "leaf, settled, below root"]);
        let matrix = Panel::Matrix {
            title: "logs",
            columns: vec![Head::new("1"), Head::new("2")],
            rows: vec![MatrixRow {
                head: Head::node("n1", NodeId(0)),
                spots: vec![Some(Spot::new(1, "a").detail("put a")), None],
                marks: vec![PanelMark { index: 1, name: "commit_index" }],
            }],
            durable: true,
        };
        assert_eq!(matrix.text(), ["n1: 1 put a, commit_index"]);
        let edge = |from, to, tone, detail: &str| {
            let (label, detail) = ("x".to_string(), detail.to_string());
            GraphEdge { from, to, label, detail, tone }
        };
        let graph = Panel::Graph {
            title: "waits",
            nodes: spots(&["T1", "T2"]),
            edges: vec![edge(0, 1, Tone::Neutral, ""), edge(1, 0, Tone::Violated, "waits for x")],
            verdict: "deadlock",
        };
        assert_eq!(
            graph.text(),
            ["T1", "T2", "T1 → T2, x", "T2 → T1, waits for x, violated", "deadlock"]
        );
        let plot = Panel::Plot {
            title: "round trips",
            x: Axis::new("question", Unit::Number),
            y: Axis::new("took", Unit::Time),
            series: vec![Series {
                label: "n2".to_string(),
                form: Form::Points,
                generation: None,
                tone: Tone::Neutral,
                points: vec![(1, 12_000), (4, 20_500)],
            }],
            levels: vec![Level { label: "limit".into(), at: 100_000, tone: Tone::Suspect }],
        };
        assert_eq!(plot.text(), ["n2: question 1: 12ms; question 4: 20.5ms", "limit: 100ms"]);
        let count = |detail: &str| {
            let (label, detail) = ("keys moved".to_string(), detail.to_string());
            Count { number: 87, label, detail, total: 400, tone: Tone::Neutral }
        };
        let counts = Panel::Counts { title: "moved", counts: vec![count(""), count("a fifth")] };
        assert_eq!(counts.text(), ["87 of 400 keys moved", "87 of 400 keys moved; a fifth"]);
        for panel in [ring, chain, tree, matrix, graph, plot, counts] {
            assert_eq!(panel.errors(), [""; 0], "{panel:?}");
        }
    }

    #[test]
    fn a_crowded_ring_is_described_by_its_owners() {
        let place = |which: u32| {
            let owner = u64::from(which / 2 % 3);
            let spot = Spot::new(which.into(), format!("n{owner}")).generation(owner);
            let tone = if which == 1 { Tone::Trying } else { Tone::Neutral };
            let token = which.is_multiple_of(2);
            RingPlace { at: RingPlace::spread(which, 60), token, spot: spot.tone(tone) }
        };
        let places: Vec<RingPlace> = (0..60).map(place).collect();
        let lines: Vec<String> = ring_lines(&places).into_iter().map(|line| line.label).collect();
        let third = ": 0.333 of the circle before 10 tokens, 10 keys";
        let moving = ", 1 of them moving to another owner";
        assert_eq!(
            lines,
            [format!("n0{third}{moving}"), format!("n1{third}"), format!("n2{third}")]
        );
    }

    #[test]
    fn inconsistent_panels_are_reported() {
        let row = MatrixRow { head: Head::new("n1"), spots: vec![None; 2], marks: Vec::new() };
        let columns = vec![Head::new("1")];
        let matrix = Panel::Matrix { title: "m", columns, rows: vec![row], durable: false };
        assert_eq!(matrix.errors().len(), 1);
        let orphan = TreeNode { parent: Some(0), branch: String::new(), spot: Spot::new(0, "") };
        let tree = Panel::Tree { title: "t", nodes: vec![orphan], durable: false };
        assert_eq!(tree.errors().len(), 1);
        let (label, detail, tone) = (String::new(), String::new(), Tone::Neutral);
        let edges = vec![GraphEdge { from: 0, to: 1, label, detail, tone }];
        let graph = Panel::Graph { title: "g", nodes: vec![Spot::new(0, "")], edges, verdict: "" };
        assert_eq!(graph.errors().len(), 1);
        let twins = vec![Spot::new(7, "a"), Spot::new(7, "b")];
        let rows = vec![ChainRow { head: Head::new(""), spots: twins, joint: "then" }];
        assert_eq!(Panel::Chain { title: "c", rows, durable: false }.errors().len(), 1);
    }

    #[test]
    fn axes_are_never_empty_and_their_ticks_are_round() {
        assert_eq!(Axis::ticks((0, 100)), [0, 50, 100]);
        assert_eq!(Axis::ticks((0, 4)), [0, 1, 2, 3, 4]);
        assert_eq!(Axis::ticks((3, 17)), [5, 10, 15]);
        assert_eq!(Axis::ticks((-20, 20)), [-20, -10, 0, 10, 20]);
        assert!(!Axis::ticks((0, i64::MAX)).is_empty());
        assert!(Axis::ticks((i64::MIN, i64::MAX)).len() <= 8);
        let axis = Axis::from("x", Unit::Number, 0, 10);
        assert_eq!(axis.span(&[4, 20]), (0, 20));
        assert_eq!(Axis::new("x", Unit::Number).span(&[4]), (4, 5));
        assert_eq!(Axis::new("x", Unit::Number).span(&[]), (0, 1));
        assert_eq!(Unit::Thousandths.show(-1_250), "-1.25");
        assert_eq!(RingPlace::spread(1, 4), 1 << 30);
    }
}
