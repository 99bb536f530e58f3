//! The database: its disk, and what it holds in memory.

use super::disk::{Disk, Loser, Lsn, Page, Persisted, Record, Request, Txn};
use super::promises::Promises;
use interleave_blocks::payments::CallId;
use interleave_blocks::sessions::Sessions;
use interleave_model::spec::{ACCOUNTS, Account, BankOp, BankOut, OPENING};
use interleave_model::types::NodeId;

/// What the database is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Mode {
    Running,
    /// Recovery: reads the log and finds out what to do.
    Analysis,
    /// Recovery: repeats what is in the log and not on the pages, from this record on.
    Redo(Lsn),
    /// Recovery: undoes transactions that have no outcome.
    Undo,
}

/// A page in memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Frame {
    pub page: Page,
    /// The first record whose change is not on disk; 0 if there is none.
    pub dirty: Lsn,
}

/// How far a transaction has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Stage {
    /// It has changed this many accounts.
    Changing(u8),
    /// The account does not hold enough, so it rolls back.
    TakingBack,
    /// Its last record has to reach the disk.
    Ending(Lsn, BankOut),
}

/// A transaction that is running.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Active {
    pub log: Loser,
    pub op: BankOp,
    pub stage: Stage,
}

/// A request that has not begun.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Queued {
    pub request: Request,
    pub call: CallId,
    pub op: BankOp,
}

/// A write of records to the log on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Sync {
    /// How many of the records in memory it covers.
    pub count: u32,
    pub left: Persisted,
}

/// A write of a page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct PageWrite {
    pub account: Account,
    pub page: Page,
    /// True if a crash finds it on disk.
    pub arrives: bool,
}

/// The database.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    pub me: NodeId,
    pub disk: Disk,
    pub mode: Mode,
    /// The records that are not on disk.
    pub tail: Vec<Record>,
    pub frames: [Frame; ACCOUNTS.len()],
    pub active: Vec<Active>,
    /// The latest request of each client that waits: for a locked account, for the client's earlier
    /// transaction, or for the end of recovery.
    pub queue: Vec<Queued>,
    pub sync: Option<Sync>,
    pub page_write: Option<PageWrite>,
    /// The pages that are still to be written in this round.
    pub to_write: Vec<Account>,
    /// A copy of the first of them, which waits for its log records. The page itself may change
    /// faster than the log is written.
    pub page_copy: Option<Page>,
    /// The checkpoint that is on its way to disk; 0 if there is none.
    pub checkpoint: Lsn,
    /// The transactions that recovery must undo.
    pub losers: Vec<Loser>,
    /// The latest answer to each client.
    pub sessions: Sessions<BankOut>,
    pub next: Txn,
    /// Counters, for the pictures.
    pub syncs: u64,
    pub commits: u64,
    pub promises: Promises,
}

impl State {
    pub fn new(me: NodeId) -> State {
        let promises = Promises { settled: OPENING, ..Promises::default() };
        State { mode: Mode::Running, ..State::from_disk(me, Disk::new(), promises) }
    }

    /// The database after a crash, before recovery.
    pub fn from_disk(me: NodeId, disk: Disk, promises: Promises) -> State {
        let frames = disk.pages.map(|page| Frame { page, dirty: 0 });
        State {
            me,
            disk,
            mode: Mode::Analysis,
            tail: Vec::new(),
            frames,
            active: Vec::new(),
            queue: Vec::new(),
            sync: None,
            page_write: None,
            to_write: Vec::new(),
            page_copy: None,
            checkpoint: 0,
            losers: Vec::new(),
            sessions: Sessions::default(),
            next: 1,
            syncs: 0,
            commits: 0,
            promises,
        }
    }

    /// What a crash leaves on disk at this moment.
    pub fn crash(&self) -> Disk {
        let mut disk = self.disk.clone();
        if let Some(Sync { count, left }) = self.sync {
            disk.interrupt(&self.tail[..count as usize], left);
        }
        if let Some(PageWrite { account, page, arrives: true }) = self.page_write {
            disk.pages[usize::from(account.0)] = page;
        }
        disk
    }

    /// The last record, on disk or not.
    pub fn end(&self) -> Lsn {
        self.disk.end() + self.tail.len() as Lsn
    }

    /// Appends a record to the log in memory.
    pub fn append(&mut self, record: Record) -> Lsn {
        self.tail.push(record);
        self.end()
    }

    pub fn frame(&mut self, account: Account) -> &mut Frame {
        &mut self.frames[usize::from(account.0)]
    }

    pub fn balance(&self, account: Account) -> i64 {
        self.frames[usize::from(account.0)].page.balance
    }

    /// Changes a page in memory, as a record says.
    pub fn apply(&mut self, account: Account, change: i64, lsn: Lsn) {
        let frame = self.frame(account);
        frame.page.balance += change;
        frame.page.lsn = lsn;
        if frame.dirty == 0 {
            frame.dirty = lsn;
        }
    }

    /// The transaction that has locked an account. Once its last record is in the log, the locks are
    /// free: the next transaction's records come later in the log and cannot reach the disk before it.
    pub fn lock(&self, account: Account) -> Option<&Active> {
        let mut active = self.active.iter();
        active.find(|active| {
            let ending = matches!(active.stage, Stage::Ending(..));
            !ending && active.op.changes().iter().any(|(own, _)| *own == account)
        })
    }

    /// Returns true if a running transaction has locked one of the accounts.
    pub fn is_locked(&self, op: &BankOp) -> bool {
        op.changes().into_iter().any(|(account, _)| self.lock(account).is_some())
    }

    /// The highest final record among transactions that wait for the disk; 0 if there is none.
    pub fn last_ending(&self) -> Lsn {
        let ending = self.active.iter().map(|active| match active.stage {
            Stage::Ending(lsn, _) => lsn,
            _ => 0,
        });
        ending.max().unwrap_or(0)
    }

    /// An account whose balance is not what the transfers leave, with that amount. It has a meaning
    /// only while no transaction is running.
    pub fn wrong_balance(&self) -> Option<(Account, i64)> {
        Account::all().zip(self.promises.settled).find(|(it, must)| self.balance(*it) != *must)
    }
}
