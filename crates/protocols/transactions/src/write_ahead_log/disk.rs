//! The disk: the log and the pages, and what remains after a crash of writes that were in progress.

use std::rc::Rc;

use interleave_blocks::sessions::Sessions;
use interleave_model::spec::{ACCOUNTS, Account, BankOut, OPENING};
use interleave_model::types::NodeId;

/// The place of a record in the log, from 1 (ARIES: log sequence number, LSN).
pub type Lsn = u64;
/// The number of a transaction.
pub type Txn = u64;
/// A request: its client, and its serial number.
pub type Request = (NodeId, u64);
/// Stands for a request that recovery does not know. Clients count theirs from 1.
pub const NO_REQUEST: Request = (NodeId(0), 0);

/// A record of the log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Record {
    /// A transaction changed a balance. `before` is the transaction's record before this one.
    Change { txn: Txn, account: Account, change: i64, before: Lsn },
    /// A change was undone (ARIES: compensation log record). `next` is the next one to undo.
    Undo { txn: Txn, account: Account, change: i64, next: Lsn },
    /// A transaction has committed.
    Commit { txn: Txn, request: Request },
    /// A transaction has been undone completely.
    End { txn: Txn, request: Request },
    /// What recovery needs to know of the log before this record.
    Checkpoint(Rc<Checkpoint>),
}

/// The tables of a fuzzy checkpoint.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Checkpoint {
    /// The transactions that are running, each with its last record.
    pub active: Vec<Loser>,
    /// The pages that are newer in memory than on disk, each with the first record that is missing.
    pub dirty: Vec<(Account, Lsn)>,
    /// The latest answer to each client.
    pub sessions: Sessions<BankOut>,
}

/// A transaction that has no outcome in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Loser {
    pub txn: Txn,
    pub request: Request,
    /// Its first record, and the next one to undo.
    pub first: Lsn,
    pub next: Lsn,
}

/// A place in the log on disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Sector {
    /// A record as it was written.
    Whole(Record),
    /// Only the first half of a record was written.
    Torn(Record),
    /// Garbage left over from earlier data.
    Old,
}

/// A page: the balance of an account, and the last record that has changed it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Page {
    pub balance: i64,
    pub lsn: Lsn,
}

/// A disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Disk {
    /// The log from record `start` on.
    pub log: Vec<Sector>,
    pub start: Lsn,
    pub pages: [Page; ACCOUNTS.len()],
    /// The latest checkpoint; 0 if there is none.
    pub checkpoint: Lsn,
}

impl Disk {
    pub fn new() -> Disk {
        let pages = OPENING.map(|balance| Page { balance, lsn: 0 });
        Disk { log: Vec::new(), start: 1, pages, checkpoint: 0 }
    }

    /// The last record on disk.
    pub fn end(&self) -> Lsn {
        self.start + self.log.len() as Lsn - 1
    }

    /// A record that can be read.
    pub fn record(&self, lsn: Lsn) -> Option<&Record> {
        match self.log.get(lsn.checked_sub(self.start)? as usize)? {
            Sector::Whole(record) => Some(record),
            _ => None,
        }
    }

    /// Cuts the log off at the first record that was not written completely, which its checksum
    /// shows. Without checksums, a torn record passes for a whole one.
    pub fn cut_off(&mut self, checksums: bool) {
        let mut whole = 0;
        for sector in &mut self.log {
            *sector = match std::mem::replace(sector, Sector::Old) {
                Sector::Torn(record) if !checksums => Sector::Whole(first_half(record)),
                other => other,
            };
            if !matches!(sector, Sector::Whole(_)) {
                break;
            }
            whole += 1;
        }
        self.log.truncate(whole);
    }

    /// Forgets records that no recovery needs.
    pub fn forget_before(&mut self, lsn: Lsn) {
        let count = (lsn.saturating_sub(self.start) as usize).min(self.log.len());
        self.log.drain(..count);
        self.start += count as Lsn;
    }

    /// Applies what remains after a crash of records that were being written. Disks write in any
    /// order, so each record may have been written or not.
    pub fn interrupt(&mut self, records: &[Record], left: Persisted) {
        for (place, record) in records.iter().enumerate() {
            let record = record.clone();
            self.log.push(match left {
                Persisted::Nothing => break,
                Persisted::Torn if place == 0 => Sector::Torn(record),
                Persisted::Torn | Persisted::Everything => Sector::Whole(record),
                Persisted::Some(bits) => match bits >> (place % 16 * 2) & 3 {
                    0 => Sector::Old,
                    1 => Sector::Torn(record),
                    _ => Sector::Whole(record),
                },
            });
        }
    }
}

/// The amount is in the second half, which still holds zeros.
fn first_half(record: Record) -> Record {
    match record {
        Record::Change { txn, account, before, .. } => {
            Record::Change { txn, account, change: 0, before }
        }
        Record::Undo { txn, account, next, .. } => Record::Undo { txn, account, change: 0, next },
        other => other,
    }
}

/// What remains after a crash of a write that was in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Persisted {
    Nothing,
    /// Half of the first record, and all others.
    Torn,
    Everything,
    /// Two random bits for each record.
    Some(u32),
}
