//! The database: rows on stable storage, and workers that take time for each query.

use std::collections::BTreeMap;

use super::Caching;
use super::info::Note;
use super::messages::{Key, Msg, Timer, Version};
use interleave_blocks::station::{Size, Station};
use interleave_model::types::NodeId;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Cx;

/// How many queries can wait. Further ones get no answer.
pub const QUEUE: u32 = 200;

/// The database.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Database {
    /// The rows that have been read or written. All others are at their first version.
    pub(super) rows: BTreeMap<Key, Version>,
    pub(super) queries: Station<Query>,
    /// How many reads have arrived.
    pub(super) reads: u64,
}

#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Query {
    app: NodeId,
    task: u64,
    key: Key,
    writes: bool,
    is_of_user: Unhashed<bool>,
}

impl Database {
    pub(super) fn new(workers: u32) -> Database {
        let queries = Station::new(Size { workers, queue: QUEUE }, Timer::Query);
        Database { rows: BTreeMap::new(), queries, reads: 0 }
    }

    pub(super) fn crashed(&self, workers: u32) -> Database {
        Database { rows: self.rows.clone(), ..Database::new(workers) }
    }

    pub(super) fn row(&self, key: Key) -> Version {
        self.rows.get(&key).copied().unwrap_or(Version::FIRST)
    }

    pub(super) fn on_message(
        &mut self,
        config: &Caching,
        app: NodeId,
        msg: Msg,
        cx: &mut Cx<'_, Caching>,
    ) {
        let (Msg::Select { task, key, is_of_user } | Msg::Update { task, key, is_of_user }) = msg
        else {
            return;
        };
        let writes = matches!(msg, Msg::Update { .. });
        self.reads += u64::from(!writes);
        self.rows.entry(key).or_insert(Version::FIRST);
        // If the queue is full, the app's timeout ends the task.
        _ = self.queries.offer(Query { app, task, key, writes, is_of_user }, config.query, cx);
    }

    /// A query takes effect at the end of its service time.
    pub(super) fn on_done(&mut self, work: u64, cx: &mut Cx<'_, Caching>) {
        let Some(Query { app, task, key, writes, is_of_user }) = self.queries.finish(work, cx)
        else {
            return;
        };
        if *is_of_user {
            cx.count_served();
        }
        let version = Version(self.row(key).0 + u64::from(writes));
        if writes {
            self.rows.insert(key, version);
            cx.report(Note::Written, || [key.into(), version.into()]);
        }
        cx.send(app, Msg::Row { task, version });
    }
}
