//! Derives the order that every view must have, given the sources of its reads.
//!
//! A write that comes before a read, and is not returned by it, must come before the write that is
//! returned. This rule is applied until nothing changes. If the reads belong to one client and no
//! cycle appears, the view exists: it takes the reads in their order, each directly after its past
//! (Bouajjani et al., *On Verifying Causal Consistency*, 2017).

use std::collections::BTreeSet;

use super::budget::Budget;
use super::chains::Chains;
use super::finding::Conflict;
use super::graph::{Edge, Graph, Pasts, Reason};
use super::history::History;
use super::sources::{Assignment, Source};

/// Completes a graph for the view of a client, or for the single view of all clients.
pub(super) async fn complete(
    (history, chains): (&History, &Chains),
    graph: &mut Graph<'_>,
    client: Option<usize>,
    assignment: &Assignment,
    budget: &mut Budget,
) -> Option<Result<(), Conflict>> {
    let reads =
        (0..history.calls.len()).filter_map(|call| Some((call, assignment[call].as_ref()?)));
    let reads: Vec<_> = reads
        .filter(|(read, _)| client.is_none_or(|client| history.calls[*read].client == client))
        .collect();
    for (read, source) in &reads {
        for pair in source.writes.windows(2) {
            graph.add(pair[0], pair[1], Reason::Returned(*read));
        }
    }

    loop {
        let pasts = match graph.sorted() {
            Ok(order) => graph.pasts(&order, budget).await?,
            Err(cycle) => return Some(Err(explain(graph, cycle, assignment, budget).await?)),
        };
        let known = graph.edges.len();
        for &(read, source) in &reads {
            let lists = &chains.writes[history.calls[read].key];
            budget.spend(lists.len() + source.writes.len()).await?;
            for writes in lists {
                order_overwritten(graph, &pasts, writes, read, source);
                if client.is_none() {
                    order_missed(graph, &pasts, writes, read, source);
                }
            }
        }
        if graph.edges.len() == known {
            return Some(Ok(()));
        }
    }
}

/// Puts the writes of one chain that precede a read before its source.
fn order_overwritten(
    graph: &mut Graph<'_>,
    pasts: &Pasts<'_>,
    writes: &[usize],
    read: usize,
    source: &Source,
) {
    let earlier = &writes[..writes.partition_point(|&write| pasts.precedes(write, read))];
    let last = earlier.iter().rfind(|&&write| write != read && !source.contains(write));
    if let Some(&write) = last.filter(|&&write| !pasts.precedes(write, source.base())) {
        graph.add(write, source.base(), Reason::Overwritten(read));
    }
}

/// Puts the writes of one chain that follow a read's source after the read.
fn order_missed(
    graph: &mut Graph<'_>,
    pasts: &Pasts<'_>,
    writes: &[usize],
    read: usize,
    source: &Source,
) {
    let later = &writes[writes.partition_point(|&write| !pasts.precedes(source.base(), write))..];
    let first = later.iter().find(|&&write| !source.contains(write));
    if let Some(&write) = first.filter(|&&write| !pasts.precedes(read, write)) {
        graph.add(read, write, Reason::Missed(read));
    }
}

/// Returns the calls behind a cycle, and behind the paths from which its edges were derived.
async fn explain(
    graph: &Graph<'_>,
    mut open: Vec<usize>,
    assignment: &Assignment,
    budget: &mut Budget,
) -> Option<Conflict> {
    let mut edges = BTreeSet::new();
    while let Some(number) = open.pop() {
        let Edge { from, to, reason, .. } = graph.edges[number];
        let (from, to) = match reason {
            _ if !edges.insert(number) => continue,
            Reason::Session | Reason::Returned(_) => continue,
            Reason::Overwritten(read) => (from, read),
            Reason::Missed(read) => (assignment[read].as_ref()?.base(), to),
        };
        budget.spend(graph.size()).await?;
        open.extend(graph.path(from, to, number));
    }
    Some(graph.conflict(&edges))
}
