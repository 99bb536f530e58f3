//! Reads back what `interleave test` reports from the tables of a run, which are all that a session shows.

use super::checks::STABLE_LATENCY;
use super::display::{LAPSES, LOG};
use interleave_model::view::{NodeView, Panel};

/// For each kind of thing that Maelstrom would reject, its name and a sentence about the node's first one.
pub fn lapses_of(node: &NodeView) -> &[(String, String)] {
    rows(node, LAPSES)
}

/// The latest lines of a program's log, without the empty ones.
pub fn last_lines_of(node: &NodeView) -> Vec<String> {
    let lines = rows(node, LOG).chunk_by(|_, (number, _)| number.is_empty());
    lines.map(|rows| rows.iter().map(|(_, piece)| &**piece).collect()).collect()
}

/// The quantiles 0, 0.5, 0.95, 0.99 and 1 in milliseconds, given the rows of the cost.
pub fn stable_latencies_of(cost: &[(String, String)]) -> Option<[u64; 5]> {
    let (_, text) = cost.iter().find(|(name, _)| name == STABLE_LATENCY)?;
    Vec::from_iter(text.split(' ').filter_map(|word| word.parse().ok())).try_into().ok()
}

fn rows<'a>(node: &'a NodeView, wanted: &str) -> &'a [(String, String)] {
    let found = node.panels.iter().find_map(|panel| match panel {
        Panel::Table { title, rows, .. } if *title == wanted => Some(&rows[..]),
        _ => None,
    });
    found.unwrap_or_default()
}
