//! The places of acknowledged writes in the histories of the shards. Only properties and cards read them.

use std::collections::BTreeMap;

use super::messages::Receipt;
use super::store::Store;
use super::table::Table;

/// The writes that a node has seen acknowledged, by shard and epoch.
#[derive(Clone, Debug, Default, Hash)]
pub struct Ledger {
    epochs: BTreeMap<(u8, u64), Writes>,
    /// The number of all writes.
    pub count: u64,
}

#[derive(Clone, Debug, Default, Hash)]
struct Writes {
    /// The highest position.
    last: u64,
    /// The number of the request at each position; 0 if it is not known here.
    requests: Table<u64>,
}

impl Ledger {
    /// Records the writes among the receipts of a request.
    pub fn record(&mut self, request: u64, receipts: &[Receipt]) {
        for receipt in receipts {
            if let Receipt::Wrote { shard, epoch, position } = *receipt {
                let writes = self.epochs.entry((shard, epoch)).or_default();
                writes.last = writes.last.max(position);
                *writes.requests.get_mut(position) = request;
                self.count += 1;
            }
        }
    }

    /// The request of each write to a shard that is not in the history of a store. If there is none,
    /// the length of the history takes no time.
    pub fn missing_from(&self, store: &Store, shard: usize) -> impl Iterator<Item = u64> {
        let epochs = self.epochs.range((shard as u8, 0)..=(shard as u8, u64::MAX));
        let requests = epochs.flat_map(|((_, epoch), writes)| {
            (store.end_of(*epoch) + 1..=writes.last).map(|position| writes.requests.get(position))
        });
        requests.filter(|request| *request > 0)
    }
}
