//! Which transactions have to come before which, as far as an isolation model cares.
//!
//! The graph has a cycle exactly if Adya's has one that the model forbids. With snapshots, a
//! transaction is two nodes, so that no path has two antidependencies in a row. Real time is a chain
//! with a node for each answer. Where only cycles with a single antidependency are forbidden, the
//! antidependencies are detours of the graph.

use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;

use super::graph::Graph;
use super::model::{
    DIRTY_READS, IsolationModel, LONG_FORKS, READ_SKEW, Succession, WRITE_CYCLES, WRITE_SKEW,
};
use crate::workloads::shared_map::SharedMap;

/// The most dependencies that a finding spells out.
const TOLD_MAX: usize = 4;

/// A transaction, by the position of its beginning among all beginnings and answers.
pub type Id = u64;

/// A key after the write of a value, or before all writes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version {
    pub key: i64,
    pub value: Option<i64>,
}

/// Why a transaction comes after another one.
#[derive(Clone, Copy)]
pub enum Reason {
    /// It writes this after the other's write.
    Overwrites(Version),
    /// It reads this write of the other.
    Reads(Version),
    /// It writes this, and the other reads an older version.
    IsMissed(Version),
    /// The same, but the other also writes the key, so they may not overlap even with snapshots.
    IsMissedByWriter(Version),
    /// It begins after the other's answer.
    BeginsLater,
}

#[derive(Clone)]
pub struct Order {
    pub model: IsolationModel,
    /// A label names the later transaction.
    graph: Graph<(Id, Reason)>,
    members: SharedMap<Id, Member>,
    /// The node of the latest answer.
    present: Option<u32>,
    /// The commit of each client's last transaction with an answer, if sessions matter.
    sessions: BTreeMap<Rc<str>, u32>,
}

#[derive(Clone)]
struct Member {
    client: Rc<str>,
    snapshot: u32,
    commit: u32,
    /// Where uncommitted writes may be seen, dependencies wait here until the transaction commits.
    waiting: Option<Vec<(Id, Id, Reason)>>,
}

impl Order {
    pub fn new(model: IsolationModel) -> Order {
        Order {
            model,
            graph: Graph::new(),
            members: SharedMap::default(),
            present: None,
            sessions: BTreeMap::new(),
        }
    }

    pub fn client(&self, id: Id) -> &str {
        &self.members[id].client
    }

    pub fn begin(&mut self, id: Id, client: &str, writes: bool) {
        let commit = self.graph.add_node(writes);
        let has_snapshot = self.model.forbids(LONG_FORKS) && !self.model.forbids(WRITE_SKEW);
        let snapshot = if has_snapshot { self.graph.add_node(false) } else { commit };
        if has_snapshot {
            self.attach(snapshot, commit, None);
        }
        if let Some(earlier) = self.present.or_else(|| self.sessions.get(client).copied()) {
            self.attach(earlier, snapshot, Some((id, Reason::BeginsLater)));
        }
        let waiting = (!self.model.forbids(DIRTY_READS)).then(Vec::new);
        self.members.insert(id, Member { client: client.into(), snapshot, commit, waiting });
    }

    /// Records that a transaction has its answer.
    pub fn end(&mut self, id: Id) -> Result<(), String> {
        let Member { ref client, commit, .. } = self.members[id];
        match self.model.succession {
            Succession::None => {}
            Succession::Session => {
                self.sessions.insert(client.clone(), commit);
            }
            Succession::RealTime => {
                let now = self.graph.add_node(true);
                for earlier in self.present.replace(now).into_iter().chain([commit]) {
                    self.attach(earlier, now, None);
                }
            }
        }
        let waiting = self.members[id].waiting.take().unwrap_or_default();
        waiting.into_iter().try_for_each(|(from, to, reason)| self.require(from, to, reason))
    }

    /// Puts one transaction before another. The error tells the cycle that this closes.
    pub fn require(&mut self, from: Id, to: Id, reason: Reason) -> Result<(), String> {
        if from == to || !self.model.forbids(WRITE_CYCLES) {
            return Ok(());
        }
        let open = [from, to].into_iter().find(|id| self.members[*id].waiting.is_some());
        if let Some(waiting) = open.and_then(|id| self.members[id].waiting.as_mut()) {
            waiting.push((from, to, reason));
            return Ok(());
        }
        let (earlier, later) = (&self.members[from], &self.members[to]);
        let (tail, head) = match reason {
            Reason::IsMissed(_) => (earlier.snapshot, later.commit),
            _ => (earlier.commit, later.snapshot),
        };
        let label = (to, reason);
        let added = match reason {
            _ if self.model.forbids(LONG_FORKS) => self.graph.add_edge(tail, head, Some(label)),
            Reason::IsMissed(_) if !self.model.forbids(READ_SKEW) => Ok(()),
            Reason::IsMissed(_) => self.graph.add_detour(tail, head, label),
            _ => self.graph.add_edge(tail, head, Some(label)),
        };
        added.map_err(|cycle| self.tell(from, &cycle))
    }

    /// Adds an edge to a new node, from which no path leads to an older one.
    fn attach(&mut self, from: u32, new: u32, label: Option<(Id, Reason)>) {
        assert!(self.graph.add_edge(from, new, label).is_ok(), "a new node is on no cycle");
    }

    fn tell(&self, mut from: Id, cycle: &[(Id, Reason)]) -> String {
        let told = cycle.iter().take(TOLD_MAX).map(|&(to, reason)| {
            let (earlier, later) = (self.client(std::mem::replace(&mut from, to)), self.client(to));
            match reason {
                Reason::Overwrites(it) => format!("{later}'s {it} follows {earlier}'s write"),
                Reason::Reads(it) => format!("{later} reads {earlier}'s {it}"),
                Reason::IsMissed(it) | Reason::IsMissedByWriter(it) => {
                    format!("{earlier} misses {later}'s {it}")
                }
                Reason::BeginsLater if earlier == later => {
                    format!("{later} ran one transaction after the other")
                }
                Reason::BeginsLater => format!("{later} began after {earlier} had the answer"),
            }
        });
        let mut told = Vec::from_iter(told);
        if cycle.len() > TOLD_MAX {
            told.push(format!("so on in a circle of {} transactions", cycle.len()));
        }
        let title = self.model.id.replace('_', " ");
        format!("{}, although {}, which is not {title}", told[0], told[1..].join(" and "))
    }
}

impl fmt::Display for Version {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.value {
            Some(value) => write!(formatter, "{value} in key {}", self.key),
            None => write!(formatter, "nothing in key {}", self.key),
        }
    }
}
