//! The dependency graph for display.

use super::anomaly::{Dependency, Edge};
use super::graph::Graph;
use super::history::History;
use super::reads::{Reads, draw};
use super::versions::Versions;

/// Returns the dependencies between committed transactions, with their reasons. A pair may have
/// several.
pub fn dependencies(history: &History) -> Vec<Edge> {
    let versions = Versions::new(history);
    let reads = Reads::new(&versions);
    let mut graph = Graph::new(history.transactions().len());
    draw(&versions, &reads, &mut graph);
    let real = |dependency| dependency != Dependency::RealTime;
    let arrows = graph.arrows.iter().filter(|arrow| real(arrow.dependency));
    let edges = arrows.map(|arrow| Edge {
        from: arrow.from,
        to: arrow.to,
        dependency: arrow.dependency,
        key: Some(versions.keys[arrow.key].name.clone()),
    });
    edges.collect()
}
