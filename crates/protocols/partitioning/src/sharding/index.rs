//! The global index: the keys of each value, on the shard that the value's hash selects.
//!
//! A write stores its changes of the index together with the row, and is acknowledged at once. The
//! row's owner then repeats the changes until the index has them.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::info::Note;
use super::map::{Place, Span};
use super::messages::{Change, Msg, Row, Timer};
use super::slots::{SLOTS, slot};
use super::state::Shard;
use super::{Cx, FIRST_SHARD, Sharding};
use interleave_model::types::NodeId;

/// The most changes that a shard repeats to another at a time.
pub const REPEATED_MAX: u64 = 32;

impl Sharding {
    /// The shard that indexes a value.
    pub(super) fn index_shard(&self, value: &str) -> NodeId {
        NodeId(FIRST_SHARD.0 + slot(value) * self.shards / SLOTS)
    }

    /// Stores a written row whose value was `before`, and starts to update the global index.
    pub(super) fn store_with_index(
        &self,
        shard: &mut Shard,
        place: &Place,
        mut row: Row,
        before: Option<&Rc<str>>,
        cx: &mut Cx<'_>,
    ) {
        let values = [(before.cloned(), false), (row.value.clone(), true)];
        let is_needed = self.global_index && before != row.value.as_ref();
        let is_timed = !shard.lagging.is_empty();
        for (value, present) in values.into_iter().filter(|_| is_needed) {
            let Some(value) = value else { continue };
            let change = Change { value, version: row.version, present };
            row.unindexed.retain(|older| older.value != change.value);
            if self.send_change(shard, place, &change, cx) {
                if shard.lagging.is_empty() {
                    cx.set_timer(Timer::Index, self.retry_us, self.retry_us);
                    shard.fresh.clear();
                } else if is_timed {
                    shard.fresh.insert((place.clone(), change.version));
                }
                shard.lagging.insert(place.clone());
                row.unindexed.push(change);
            }
        }
        if row.unindexed.is_empty() {
            shard.lagging.remove(place);
        }
        shard.rows.insert(place.clone(), row);
    }

    /// Takes over the unconfirmed changes of rows that have moved here.
    pub(super) fn adopt_changes(&self, shard: &mut Shard, span: &Span, cx: &mut Cx<'_>) {
        let lagging = shard.rows_in(span).filter(|(_, row)| !row.unindexed.is_empty());
        let lagging: Vec<Place> = lagging.map(|(place, _)| place.clone()).collect();
        shard.lagging.extend(lagging);
        self.repeat_changes(shard, cx);
    }

    pub(super) fn repeat_changes(&self, shard: &mut Shard, cx: &mut Cx<'_>) {
        // The limit is for each receiver, so that one that is down does not hold up the others.
        let mut counts: BTreeMap<NodeId, u64> = BTreeMap::new();
        let mut due = Vec::new();
        let fresh = std::mem::take(&mut shard.fresh);
        for place in &shard.lagging {
            let changes = shard.rows.get(place).into_iter().flat_map(|row| &row.unindexed);
            for change in changes.filter(|it| !fresh.contains(&(place.clone(), it.version))) {
                let count = counts.entry(self.index_shard(&change.value)).or_default();
                *count += 1;
                if *count <= REPEATED_MAX {
                    due.push((place.clone(), change.clone()));
                }
            }
        }
        for (place, change) in due {
            if !self.send_change(shard, &place, &change, cx) {
                self.on_indexed(shard, &place, &change, cx);
            }
        }
        if !shard.lagging.is_empty() {
            cx.set_timer(Timer::Index, self.retry_us, self.retry_us);
        }
    }

    pub(super) fn on_index(
        &self,
        shard: &mut Shard,
        from: NodeId,
        place: Place,
        change: Change,
        cx: &mut Cx<'_>,
    ) {
        self.apply_change(shard, &place, &change, cx);
        *shard.index_messages += 1;
        cx.send(from, Msg::Indexed { place, change });
    }

    pub(super) fn on_indexed(
        &self,
        shard: &mut Shard,
        place: &Place,
        change: &Change,
        cx: &mut Cx<'_>,
    ) {
        let Some(mut row) = shard.rows.get(place).cloned() else { return };
        row.unindexed.retain(|other| other != change);
        if row.unindexed.is_empty() {
            shard.lagging.remove(place);
        }
        shard.rows.insert(place.clone(), row);
        if shard.lagging.is_empty() {
            cx.cancel_timer(Timer::Index);
        }
    }

    /// Returns true if the change went to another shard, and false if it was applied here.
    fn send_change(
        &self,
        shard: &mut Shard,
        place: &Place,
        change: &Change,
        cx: &mut Cx<'_>,
    ) -> bool {
        let to = self.index_shard(&change.value);
        if to == cx.me() {
            self.apply_change(shard, place, change, cx);
            return false;
        }
        *shard.index_messages += 1;
        cx.send(to, Msg::Index { place: place.clone(), change: change.clone() });
        true
    }

    fn apply_change(&self, shard: &mut Shard, place: &Place, change: &Change, cx: &mut Cx<'_>) {
        let pair = (change.value.clone(), place.key.clone());
        let is_old = shard.index.get(&pair).is_some_and(|(known, _)| *known >= change.version);
        let note = if is_old && !self.index_without_versions {
            Note::OldChangeIgnored
        } else {
            shard.index.insert(pair, (change.version, change.present));
            if change.present { Note::IndexAdded } else { Note::IndexRemoved }
        };
        cx.report(note, || [place.key.clone().into(), change.value.clone().into()]);
    }
}

impl Shard {
    /// The keys that its part of the global index lists under a value.
    pub(super) fn look_up(&self, value: &Rc<str>) -> Vec<(Place, Rc<str>)> {
        let entries = self.index.starting_at(&(value.clone(), "".into()));
        let entries = entries.take_while(|((other, _), _)| other == value);
        let listed = entries.filter(|(_, (_, present))| *present);
        listed.map(|((value, key), _)| (Place::new(0, key), value.clone())).collect()
    }
}
