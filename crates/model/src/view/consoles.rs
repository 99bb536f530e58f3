//! The consoles of a database, and what lies behind their answers. A session is an index into
//! [`Consoles::sessions`].

use super::Tone;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Consoles {
    /// `PostgreSQL, read committed`.
    pub title: String,
    pub sessions: Vec<Console>,
    /// The consoles that a reader can still open.
    pub spare: Vec<Console>,
    /// The statements and answers of all sessions, in their order.
    pub entries: Vec<ConsoleEntry>,
    /// The index of the newest entry. Statements that are held back may follow it.
    pub latest: Option<usize>,
    /// Who waits for whom, and other dependencies between the sessions.
    pub arrows: Vec<Dependency>,
    /// True if the arrows and locks are those of a deadlock that the last statement has ended.
    pub is_deadlock: bool,
    pub indexes: Vec<LockedIndex>,
    /// The most telling rows come first.
    pub rows: Vec<VersionedRow>,
    /// What keeps old versions from being removed.
    pub horizon: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Console {
    pub name: String,
    /// `transaction 101`.
    pub status: String,
    /// True if an error has aborted its transaction, so that it can read no more.
    pub has_failed: bool,
    /// Statements that make sense next.
    pub suggestions: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsoleEntry {
    pub session: usize,
    /// How many statements were entered before this one.
    pub number: usize,
    /// `None` for the answer to a statement that has waited.
    pub statement: Option<String>,
    /// The headings and rows of a result.
    pub table: Vec<Vec<String>>,
    /// `UPDATE 1`.
    pub answer: String,
    pub tone: Tone,
    /// Why the database has answered so, in full sentences. It may be empty.
    pub reason: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dependency {
    pub from: usize,
    pub to: usize,
    /// `waits for`.
    pub label: &'static str,
    pub reason: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LockedIndex {
    pub title: String,
    /// The keys in order, each with true if it is marked as deleted.
    pub keys: Vec<(String, bool)>,
    pub locks: Vec<LockSpan>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LockSpan {
    pub session: usize,
    /// The first and the last place that it covers. Key `i` is at `2i + 1`, between two gaps.
    pub places: [usize; 2],
    /// `X gap`.
    pub label: String,
    pub is_waiting: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionedRow {
    /// `items, id = 1`.
    pub title: String,
    /// The oldest first, and those that were rolled back last.
    pub versions: Vec<RowVersion>,
    /// The sessions that see none of them, and why.
    pub hidden_from: Vec<(usize, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowVersion {
    /// `stock = 10`.
    pub values: String,
    /// `None` for the set-up.
    pub writer: Option<usize>,
    /// `xmin 100` and `xmax 101`.
    pub stamps: [String; 2],
    /// `not committed`.
    pub status: &'static str,
    pub is_rolled_back: bool,
    /// The sessions that see it, and why. The reason is empty where it is obvious.
    pub readers: Vec<(usize, String)>,
}

impl VersionedRow {
    /// Returns true if it has one version, and all sessions see that for no special reason.
    pub fn is_plain(&self) -> bool {
        let is_obvious = |version: &RowVersion| {
            !version.readers.is_empty() && version.readers.iter().all(|(_, why)| why.is_empty())
        };
        self.hidden_from.is_empty() && matches!(&self.versions[..], [one] if is_obvious(one))
    }
}
