//! Keys, values, messages and timers.

use std::fmt;

use super::super::server::field;
use interleave_model::view::{MessageView, Value};
use interleave_sim::declare::Unhashed;

/// The key of a row: `k1`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub struct Key(pub u32);

/// The value of a row: `v1` at first, and one more after each write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub struct Version(pub u64);

impl Version {
    /// The value of a row that has never been written.
    pub const FIRST: Version = Version(1);
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "k{}", self.0)
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "v{}", self.0)
    }
}

impl From<Key> for Value {
    fn from(key: Key) -> Value {
        key.to_string().into()
    }
}

impl From<Version> for Value {
    fn from(version: Version) -> Value {
        version.to_string().into()
    }
}

interleave_sim::messages! {
    /// The messages. `task` is the number under which an app works on a read or a write.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// A user wants to read or to write a key.
        Ask { request: u64, key: Key, writes: bool },
        /// The value that was read or written.
        Done { request: u64, version: Version } as reply,
        /// The app has given up. A write may have happened all the same.
        Failed { request: u64 } as reply,
        /// Asks the cache for its copy.
        Get { task: u64, key: Key },
        /// The cache has a copy.
        Hit { task: u64, version: Version } as reply,
        /// The app must go to the database. With a lease, it may store the row afterwards.
        Miss { task: u64, lease: Option<u64> } as reply,
        /// Another task has the lease, so the copy will come soon.
        Wait { task: u64, holder: u64 } as reply,
        /// A reader stores the row that it has read.
        Fill { key: Key, version: Version, lease: Option<u64> },
        /// A writer asks for a lease, which cancels any other.
        Claim { task: u64, key: Key },
        /// A writer stores the row that it has written.
        Put { task: u64, key: Key, version: Version, lease: Option<u64> },
        /// A writer removes the copy.
        Delete { task: u64, key: Key },
        /// The old copy is gone.
        Changed { task: u64 } as reply,
        /// Reads a row of the database. Only the metrics ask whether it does so for a user.
        Select { task: u64, key: Key, is_of_user: Unhashed<bool> },
        /// Writes the next version of a row.
        Update { task: u64, key: Key, is_of_user: Unhashed<bool> },
        /// The row after the query.
        Row { task: u64, version: Version } as reply,
    }
}

interleave_sim::timers! {
    pub enum Timer {
        /// A user stops waiting.
        Patience = "patience",
        /// An app stops waiting for the cache or the database.
        Timeout = "timeout",
        /// A reader that was told to wait asks the cache again.
        Poll = "poll",
        /// A copy has reached its time to live.
        Expiry = "expiry",
        /// The database has finished a query.
        Query = "query",
    }
}

impl Msg {
    /// The message on the stage.
    pub(super) fn words(&self) -> String {
        match *self {
            Msg::Ask { key, writes: false, .. } => format!("read {key}"),
            Msg::Ask { key, writes: true, .. } => format!("write {key}"),
            Msg::Done { version, .. } => format!("done: {version}"),
            Msg::Failed { .. } => "it failed".to_string(),
            Msg::Get { key, .. } => format!("get {key}"),
            Msg::Hit { version, .. } => format!("hit: {version}"),
            Msg::Miss { lease: None, .. } => "not here".to_string(),
            Msg::Miss { lease: Some(lease), .. } => format!("take lease {lease}"),
            Msg::Wait { .. } => "ask again soon".to_string(),
            Msg::Fill { key, version, .. } => format!("fill {key} = {version}"),
            Msg::Claim { key, .. } => format!("lease for {key}?"),
            Msg::Put { key, version, .. } => format!("put {key} = {version}"),
            Msg::Delete { key, .. } => format!("delete {key}"),
            Msg::Changed { .. } => "old copy gone".to_string(),
            Msg::Select { key, .. } => format!("select {key}"),
            Msg::Update { key, .. } => format!("update {key}"),
            Msg::Row { version, .. } => format!("row: {version}"),
        }
    }

    /// The message in the inspector.
    pub(super) fn view(&self) -> MessageView {
        let token = |lease: Option<u64>| field("lease", lease.map_or(Value::None, Value::from));
        let fields = match *self {
            Msg::Ask { request, key, .. } => vec![field("request", request), field("key", key)],
            Msg::Done { request, version } => {
                vec![field("request", request), field("value", version)]
            }
            Msg::Failed { request } => vec![field("request", request)],
            Msg::Get { task, key }
            | Msg::Claim { task, key }
            | Msg::Delete { task, key }
            | Msg::Select { task, key, .. }
            | Msg::Update { task, key, .. } => vec![field("task", task), field("key", key)],
            Msg::Hit { task, version } | Msg::Row { task, version } => {
                vec![field("task", task), field("value", version)]
            }
            Msg::Miss { task, lease } => vec![field("task", task), token(lease)],
            Msg::Wait { task, .. } | Msg::Changed { task } => vec![field("task", task)],
            Msg::Fill { key, version, lease } | Msg::Put { key, version, lease, .. } => {
                vec![field("key", key), field("value", version), token(lease)]
            }
        };
        MessageView {
            refusal: matches!(self, Msg::Failed { .. }),
            ..self.info().view(self.words(), fields)
        }
    }
}
