//! The order of transactions in real time.

use super::anomaly::Dependency;
use super::graph::{Arrow, Graph};
use super::history::History;
use super::versions::Versions;

/// When each transaction began and ended, as ranks without ties. At the same position, an end comes
/// before a beginning.
pub(super) fn moments(history: &History) -> Vec<(usize, usize)> {
    let transactions = history.transactions();
    let mut events = Vec::with_capacity(2 * transactions.len());
    for (place, transaction) in transactions.iter().enumerate() {
        let began = transaction.began_at;
        let ended = transaction.ended_at.unwrap_or(u64::MAX);
        // At one position: ends, then transactions that begin and end there, then other beginnings.
        let instant = ended <= began;
        events.push(([began, if instant { 1 } else { 2 }, 2 * place as u64], place, false));
        let end = if instant { [began, 1] } else { [ended, 0] };
        events.push(([end[0], end[1], 2 * place as u64 + 1], place, true));
    }
    events.sort_by_key(|(key, _, _)| *key);
    let mut moments = vec![(0, 0); transactions.len()];
    for (rank, (_, place, end)) in events.into_iter().enumerate() {
        match end {
            true => moments[place].1 = rank,
            false => moments[place].0 = rank,
        }
    }
    moments
}

/// Adds an arrow from each transaction to those that began after its end, without arrows that
/// follow from others.
pub(super) fn draw_time(versions: &Versions<'_>, moments: &[(usize, usize)], graph: &mut Graph) {
    let committed = &versions.committed;
    let mut begun: Vec<usize> = (0..moments.len()).filter(|&t| committed[t]).collect();
    begun.sort_by_key(|&transaction| moments[transaction].0);
    for &from in &begun {
        if graph.is_full() {
            return;
        }
        if versions.history.transactions()[from].ended_at.is_none() {
            continue;
        }
        let end = moments[from].1;
        let later = begun.partition_point(|&other| moments[other].0 < end);
        let mut until = usize::MAX;
        for &to in &begun[later..] {
            if moments[to].0 > until {
                break;
            }
            until = until.min(moments[to].1);
            let dependency = Dependency::RealTime;
            graph.add(Arrow { from, to, dependency, key: 0, versions: (0, 0), access: 0 });
        }
    }
}
