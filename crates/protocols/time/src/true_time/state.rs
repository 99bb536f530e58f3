//! The state of a server, and the messages.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use crate::physical::{Curve, Interval, Reading};
use interleave_blocks::sessions::Sessions;
use interleave_model::spec::{KeyValueOp, KeyValueOut};
use interleave_model::types::{NodeId, Time};
use interleave_sim::chunks::Chunks;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Request;

/// The value of a key; `None` if it is absent.
pub(super) type Content = Option<Rc<str>>;

interleave_sim::messages! {
    /// The messages between servers.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// A shard asks the time master for the time.
        Poll {
            /// The shard's clock when it asked.
            origin: Reading,
        },
        /// The master's time.
        Tick {
            /// That of the poll.
            origin: Reading,
            /// The master's clock when it answered.
            time: Reading,
        } as reply,
        /// A shard asks the owner of a key for its value as of a timestamp.
        ReadAt(Read),
        /// The value of a key as of that timestamp.
        Version {
            /// The question.
            read: Read,
            /// The value; `None` if the key was absent.
            value: Option<Rc<str>>,
        } as reply,
    }
}

interleave_sim::timers! {
    pub(super) enum Timer {
        /// The shard asks the time master again.
        Poll = "poll",
        /// The timestamp of a hidden write has certainly passed.
        CommitWait = "commit_wait",
    }
}

/// A client's read, with its timestamp.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Read {
    pub(super) client: NodeId,
    pub(super) number: u64,
    pub(super) key: Rc<str>,
    pub(super) timestamp: Reading,
}

/// The time master, which needs no state, or a shard.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    pub(super) me: NodeId,
    pub(super) disk: Disk,
    /// The clock when the poll left whose answer is awaited.
    pub(super) asked_at: Option<Reading>,
    pub(super) anchor: Option<Anchor>,
    /// Requests that wait for a lock, or for the first answer of the master.
    pub(super) queued: Vec<Request<KeyValueOp>>,
    /// Reads that wait for a hidden write, each with the shard that has asked.
    pub(super) held: Vec<(NodeId, Read)>,
    /// What the last event has done, for the properties.
    pub(super) milestones: Unhashed<Vec<Milestone>>,
    pub(super) shown: Unhashed<Shown>,
}

/// What a shard keeps on stable storage.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Disk {
    /// The committed versions of each key, in the order of their timestamps.
    pub versions: BTreeMap<Rc<str>, Chunks<(Reading, Content)>>,
    /// The writes in their commit wait, in the order of their timestamps. Each locks its key.
    pub hidden: VecDeque<Write>,
    /// The largest timestamp that the shard has written or read at.
    pub last_timestamp: Reading,
    pub sessions: Sessions<KeyValueOut>,
}

/// A write that has its timestamp.
#[derive(Clone, Debug, Hash)]
pub(super) struct Write {
    pub request: Request<KeyValueOp>,
    pub timestamp: Reading,
    /// The true time at which it got the timestamp, for pictures.
    pub stamped_at: Unhashed<Time>,
}

/// What the last useful answer of the master has proved.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Anchor {
    /// The shard's clock when the answer arrived.
    pub clock: Reading,
    /// The true time at that moment.
    pub time: Interval,
}

/// A step of a transaction that the properties order.
#[derive(Clone, Debug)]
pub(super) enum Milestone {
    Stamped(KeyValueOp, Reading),
    Committed(KeyValueOp, Reading),
    /// The owner of a key has answered a read as of this timestamp.
    Served(Rc<str>, Reading),
}

/// The past, for pictures.
#[derive(Clone, Debug, Default)]
pub(super) struct Shown {
    pub epsilon: Curve,
    /// The last write that was committed, and how long it has waited.
    pub commit: Option<(Write, Time)>,
}

impl State {
    pub(super) fn new(me: NodeId) -> State {
        State {
            me,
            disk: Disk::default(),
            asked_at: None,
            anchor: None,
            queued: Vec::new(),
            held: Vec::new(),
            milestones: Unhashed::default(),
            shown: Unhashed::default(),
        }
    }
}

impl Disk {
    /// The value of a key as of a timestamp.
    pub fn value_at(&self, key: &str, timestamp: Reading) -> Content {
        let versions = self.versions.get(key)?;
        let count = versions.partition_point(|(written, _)| *written <= timestamp);
        versions.get(count.checked_sub(1)?)?.1.clone()
    }

    /// The hidden write that locks a key.
    pub fn lock(&self, key: &str) -> Option<&Write> {
        self.hidden.iter().find(|write| super::key_of(&write.request.op) == key)
    }
}
