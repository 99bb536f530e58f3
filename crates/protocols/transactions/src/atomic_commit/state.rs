//! The state of a server, on disk and in memory.

use std::rc::Rc;

use super::{Knowledge, Msg};
use interleave_blocks::accounts::home;
use interleave_blocks::numbered::Numbered;
use interleave_blocks::payments::CallId;
use interleave_blocks::quorum::{bit, nodes};
use interleave_blocks::sessions::Sessions;
use interleave_model::spec::{Account, BankOp, BankOut};
use interleave_model::types::{NodeId, Time};
use interleave_sim::chunks::Chunks;

/// How many log records the picture of a server shows.
const RECORDS_MAX: usize = 12;

/// The number of a transaction.
pub type Id = u64;

/// A transaction, as the coordinator describes it to the participants.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Task {
    /// Its number.
    pub id: Id,
    /// The client that asked for it, and the serial number of the request.
    pub request: (NodeId, u64),
    /// The call behind the request, for the properties.
    pub call: CallId,
    /// What to do.
    pub op: BankOp,
    /// The servers that hold accounts of it, a bit each.
    pub peers: u64,
}

impl Task {
    /// Its changes to the accounts of a server.
    pub fn changes(&self, server: NodeId, servers: u32) -> Vec<(Account, i64)> {
        let mut changes = self.op.changes();
        changes.retain(|(account, _)| home(*account, servers) == server);
        changes
    }

    /// Its participants except `me`.
    pub fn others(&self, me: NodeId) -> Vec<NodeId> {
        nodes(self.peers & !bit(me))
    }
}

/// How a transaction ended at a server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Outcome {
    pub task: Rc<Task>,
    pub commit: bool,
}

/// A record of a server's log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Record {
    /// Its place in the log, from 1.
    pub index: u64,
    /// `prepare`, `commit` …
    pub what: &'static str,
    pub id: Id,
}

/// A decision that a coordinator has made and that some participants have not acknowledged.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Decided {
    pub task: Rc<Task>,
    pub commit: bool,
    /// The participants that have not acknowledged it.
    pub to: u64,
}

/// What an acceptor has promised and accepted for a transaction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Acceptor {
    pub promised: u64,
    pub accepted: Option<(u64, bool)>,
}

/// What a server reads back from its disk after a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Durable {
    /// Its accounts.
    pub balances: Vec<(Account, i64)>,
    /// Transactions that it has voted for and whose outcome it does not know.
    pub prepared: Vec<Rc<Task>>,
    /// Transactions that it has begun to coordinate by three-phase commit.
    pub begun: Vec<Rc<Task>>,
    pub decided: Vec<Decided>,
    /// Every outcome that it has learned. A server that was away may ask for any of them.
    pub outcomes: Numbered<Outcome>,
    /// The transactions of these outcomes, in the order in which they ended here.
    pub ended: Chunks<Id>,
    /// The final answer to each client's latest request; `None` if consensus has aborted it.
    pub sessions: Sessions<Option<BankOut>>,
    pub acceptors: Numbered<Acceptor>,
    /// The end of the log, for the picture. Recovery reads the tables above.
    pub records: Vec<Record>,
    /// How many records were written, and how many of them were forced to disk at once.
    pub written: u64,
    pub forced: u64,
}

impl Durable {
    fn new(me: NodeId, servers: u32) -> Durable {
        let own = Account::all().filter(|account| home(*account, servers) == me);
        Durable {
            balances: own.map(|account| (account, account.opening())).collect(),
            prepared: Vec::new(),
            begun: Vec::new(),
            decided: Vec::new(),
            outcomes: Numbered::default(),
            ended: Chunks::new(),
            sessions: Sessions::default(),
            acceptors: Numbered::default(),
            records: Vec::new(),
            written: 0,
            forced: 0,
        }
    }

    /// The balance of one of its accounts.
    pub fn balance(&self, account: Account) -> i64 {
        let found = self.balances.iter().find(|(own, _)| *own == account);
        found.map_or(0, |(_, balance)| *balance)
    }

    pub fn outcome(&self, id: Id) -> Option<&Outcome> {
        self.outcomes.get(id)
    }

    /// What it reports of a transaction that is no longer open here. One that it has never voted
    /// for cannot commit.
    pub fn knows(&self, id: Id) -> Knowledge {
        Knowledge::Outcome(self.outcome(id).is_some_and(|outcome| outcome.commit))
    }

    pub fn is_prepared(&self, id: Id) -> bool {
        self.prepared.iter().any(|task| task.id == id)
    }

    /// Records how a transaction ended.
    pub fn end(&mut self, task: &Rc<Task>, commit: bool) {
        self.prepared.retain(|prepared| prepared.id != task.id);
        self.begun.retain(|begun| begun.id != task.id);
        self.outcomes.insert(task.id, Outcome { task: task.clone(), commit });
        self.ended.push(task.id);
    }
}

/// How far a participant has come with a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub enum Stage {
    /// It waits for locks.
    Waiting,
    /// It holds the locks and has done its work. It may still abort by itself.
    Working,
    /// It has voted yes: it can neither commit nor abort by itself.
    Prepared,
    /// Three-phase commit: it knows that all have voted yes.
    PreCommitted,
}

/// A transaction at a participant.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Joined {
    pub task: Rc<Task>,
    /// The server that coordinates it.
    pub coordinator: NodeId,
    pub stage: Stage,
    /// When the participant times out.
    pub deadline: Time,
    /// True after a crash: the server knows only what its log contains.
    pub recovered: bool,
    /// Distinguishes this work from work that a crash has undone.
    pub visit: u64,
    /// How often it has asked for the outcome without success.
    pub asked: u32,
    /// Three-phase commit: what the others report while it replaces the coordinator.
    pub poll: Option<Poll>,
}

/// What others report of a transaction, a bit for each server.
#[derive(Clone, Debug, Default, Hash)]
#[doc(hidden)]
pub struct Poll {
    pub uncertain: u64,
    pub precommitted: u64,
    pub recovered: u64,
    /// True after all have been told to pre-commit.
    pub second: bool,
}

/// How far a coordinator has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Phase {
    /// The participants do the work.
    Working,
    /// They vote.
    Voting,
    /// Three-phase commit: all have voted yes, and it tells them that.
    PreCommitting,
    /// Commit by consensus: the servers accept the decision.
    Proposing,
    /// It has decided and waits for acknowledgements.
    Announcing(bool),
    /// Three-phase commit: it has crashed and asks how the transaction ended.
    Recovering,
}

/// A transaction at its coordinator.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Coordinated {
    pub task: Rc<Task>,
    pub phase: Phase,
    /// The participants that have answered in this phase.
    pub answered: u64,
    /// The number by which each participant identifies its work.
    pub visits: Vec<(NodeId, u64)>,
    /// The participants that need not be told the outcome: they have aborted, or have only read.
    pub done: u64,
    /// True if an account does not hold enough.
    pub declined: bool,
    /// The sum of the balances that were read.
    pub sum: i64,
    pub deadline: Time,
}

/// Commit by consensus: an attempt to get a decision chosen.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Proposal {
    pub task: Rc<Task>,
    pub ballot: u64,
    pub commit: bool,
    /// Phase 1: the servers that have promised, and the decision accepted in the highest ballot.
    pub promised: u64,
    pub best: Option<(u64, bool)>,
    /// The highest ballot that an acceptor has refused this one for.
    pub outbid: u64,
    /// Phase 2: the servers that have accepted; `None` in phase 1.
    pub accepted: Option<u64>,
    pub deadline: Time,
}

/// A client that waits to read an account.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Reader {
    pub client: NodeId,
    pub number: u64,
    pub account: Account,
}

/// One server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    pub me: NodeId,
    /// The durable state.
    pub disk: Rc<Durable>,
    /// The same, including changes that are not yet on disk.
    pub live: Durable,
    /// The next number for a transaction or for work on one. Numbers are reserved on disk in
    /// advance, so none is used twice.
    pub next: Id,
    pub joined: Vec<Joined>,
    pub led: Vec<Coordinated>,
    pub proposals: Vec<Proposal>,
    /// The latest read of each client that waits for a lock.
    pub readers: Vec<Reader>,
    /// Messages to itself; empty between events.
    pub inbox: Vec<Msg>,
    /// When the timer goes off.
    pub armed: Option<Time>,
}

impl State {
    pub fn new(me: NodeId, servers: u32) -> State {
        let live = Durable::new(me, servers);
        State::from_disk(me, Rc::new(live), 1)
    }

    /// A server after a crash.
    pub fn from_disk(me: NodeId, disk: Rc<Durable>, next: Id) -> State {
        let live = (*disk).clone();
        let joined = live.prepared.iter().map(|task| Joined {
            task: task.clone(),
            coordinator: NodeId(0),
            stage: Stage::Prepared,
            deadline: 0,
            recovered: true,
            visit: 0,
            asked: 0,
            poll: None,
        });
        let led = |task: &Rc<Task>, phase| Coordinated {
            task: task.clone(),
            phase,
            answered: 0,
            visits: Vec::new(),
            done: 0,
            declined: false,
            sum: 0,
            deadline: 0,
        };
        let decided = live.decided.iter().map(|it| led(&it.task, Phase::Announcing(it.commit)));
        let begun = live.begun.iter().map(|task| led(task, Phase::Recovering));
        State {
            me,
            joined: joined.collect(),
            led: decided.chain(begun).collect(),
            live,
            disk,
            next,
            proposals: Vec::new(),
            readers: Vec::new(),
            inbox: Vec::new(),
            armed: None,
        }
    }

    /// Appends a record to the log. A forced record is on disk before anything else happens, and so
    /// are all records before it.
    pub fn write(&mut self, what: &'static str, id: Id, force: bool) {
        let live = &mut self.live;
        live.written += 1;
        if live.records.len() == RECORDS_MAX {
            live.records.remove(0);
        }
        live.records.push(Record { index: live.written, what, id });
        if force {
            live.forced += 1;
            self.disk = Rc::new(live.clone());
        }
    }

    pub fn joined_place(&self, id: Id) -> Option<usize> {
        self.joined.iter().position(|joined| joined.task.id == id)
    }

    pub fn led_place(&self, id: Id) -> Option<usize> {
        self.led.iter().position(|led| led.task.id == id)
    }

    /// The transaction that has locked one of its accounts.
    pub fn lock(&self, account: Account, servers: u32) -> Option<&Joined> {
        let concerns = |joined: &&Joined| {
            let mut changes = joined.task.changes(self.me, servers).into_iter();
            joined.stage != Stage::Waiting && changes.any(|(own, _)| own == account)
        };
        self.joined.iter().find(concerns)
    }

    /// Whether a transaction is blocked: this server has voted yes, and has asked others in vain.
    pub fn is_blocked(&self) -> bool {
        self.joined.iter().any(|joined| joined.asked > 0 && joined.stage >= Stage::Prepared)
    }
}
