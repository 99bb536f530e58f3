//! The properties, checked after every event.

use std::rc::Rc;

use super::Mvcc;
use super::info::Property;
use super::state::State;
use super::versions::{TransactionId, Versions, Visibility};
use interleave_check::{Limits, isolation};
use interleave_model::types::NodeId;
use interleave_sim::verdict::Verdicts;

/// How much work the checker may spend on one judgement.
const STATES: u64 = 4_000;

/// What the properties remember.
#[derive(Clone, Default, Hash)]
pub struct Monitor {
    /// The rows that each snapshot in use showed at first.
    shown: Vec<(TransactionId, u64, Vec<Shown>)>,
    /// How many transactions had ended when they were last judged.
    judged: u64,
}

/// A row that a transaction sees: its key and the number of the version.
type Shown = (Rc<str>, u64);

/// The rows that a snapshot shows.
fn shown(versions: &Versions, snapshot: u64) -> impl Iterator<Item = (&Rc<str>, u64)> {
    let visibility = Visibility::Snapshot(snapshot, 0);
    versions.rows().iter().filter_map(move |row| {
        let version = row.seen(visibility).filter(|version| version.value.is_some())?;
        Some((&row.key, version.number))
    })
}

/// Checks all properties.
pub fn observe(
    mvcc: &Mvcc,
    monitor: &mut Monitor,
    state: &State,
    node: NodeId,
    verdicts: &mut Verdicts,
) {
    snapshots_kept(mvcc, monitor, state, node, verdicts);
    one_writer(state, node, verdicts);
    if monitor.judged == state.journal.count {
        return;
    }
    monitor.judged = state.journal.count;
    overlap(state, node, verdicts);
    let history = state.journal.around_last();
    let report = isolation::judge(&history, &Limits { states: STATES });
    let promise = mvcc.rules.level.promise();
    if let Some(anomaly) = report.against(promise) {
        verdicts.report(Property::LevelKept, &[node], || {
            let mut involved = anomaly.transactions.clone();
            involved.sort_unstable();
            let names: Vec<String> = involved.into_iter().map(|at| history.name(at)).collect();
            let (what, level) = (anomaly.kind.title(), promise.info().title);
            format!("{level} forbids what happened in {}: {what}", names.join(" and "))
        });
    }
}

fn snapshots_kept(
    mvcc: &Mvcc,
    monitor: &mut Monitor,
    state: &State,
    node: NodeId,
    verdicts: &mut Verdicts,
) {
    let store = &state.store;
    let used: Vec<(TransactionId, u64)> = store.snapshots(mvcc.rules.level).collect();
    monitor.shown.retain(|(id, snapshot, _)| used.contains(&(*id, *snapshot)));
    for (id, snapshot) in used {
        let now = || shown(&store.versions, snapshot);
        match monitor.shown.iter().find(|(known, ..)| *known == id) {
            None => monitor.shown.push((
                id,
                snapshot,
                now().map(|(key, it)| (key.clone(), it)).collect(),
            )),
            Some((.., first)) if now().eq(first.iter().map(|(key, it)| (key, *it))) => {}
            Some((.., first)) => verdicts.report(Property::SnapshotsKept, &[node], || {
                let gone = first.iter().filter(|(key, it)| now().all(|row| row != (key, *it)));
                let keys = gone.map(|(key, _)| &**key).collect::<Vec<_>>().join(", ");
                format!("T{id} is still running, but its snapshot has lost {keys}")
            }),
        }
    }
}

fn one_writer(state: &State, node: NodeId, verdicts: &mut Verdicts) {
    for row in state.store.versions.rows() {
        let mut writers = row.versions.iter().filter(|version| version.commit.is_none());
        let Some(first) = writers.next() else { continue };
        if let Some(other) = writers.find(|version| version.writer != first.writer) {
            verdicts.report(Property::OneWriter, &[node], || {
                format!(
                    "T{} has overwritten the uncommitted {} of T{}",
                    other.writer, row.key, first.writer
                )
            });
        }
    }
}

fn overlap(state: &State, node: NodeId, verdicts: &mut Verdicts) {
    let committed = |entry: &&Rc<super::journal::Entry>| {
        entry.transaction.status == isolation::Status::Committed
    };
    let mut last = state.journal.ended.iter().rev().filter(committed);
    let (Some(later), Some(earlier)) = (last.next(), last.next()) else { return };
    if earlier.transaction.ended_at > Some(later.transaction.began_at) {
        verdicts
            .report(Property::Overlap, &[node], || format!("T{} and T{}", earlier.id, later.id));
    }
}
