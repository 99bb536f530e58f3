//! The state of a server. Everything except the audits is on disk.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use super::Msg;
use interleave_blocks::accounts::home;
use interleave_blocks::numbered::Numbered;
use interleave_blocks::pacing::Budget;
use interleave_blocks::payments::CallId;
use interleave_blocks::sessions::Sessions;
use interleave_model::spec::{ACCOUNTS, Account, BankOp, BankOut};
use interleave_model::types::NodeId;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::Answer;

/// The number of a saga.
pub type Id = u64;

/// A saga: the client's request, and the servers that perform a step each, in order.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Task {
    pub id: Id,
    pub request: (NodeId, u64),
    pub call: CallId,
    pub op: BankOp,
    pub steps: Vec<NodeId>,
}

impl Task {
    /// What a server's step changes.
    pub fn changes(&self, server: NodeId, servers: u32) -> Vec<(Account, i64)> {
        let mut changes = self.op.changes();
        changes.retain(|(account, _)| home(*account, servers) == server);
        changes
    }
}

/// The outcome of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub enum StepOutcome {
    Done,
    /// Refused, because this account does not hold enough.
    Refused(Account),
    /// Undone, or forbidden before it happened.
    Undone,
}

/// Only the picture needs to know why a step was refused.
impl Hash for StepOutcome {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        std::mem::discriminant(self).hash(hasher);
    }
}

/// A step that a server has performed, refused or undone.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Step {
    pub task: Rc<Task>,
    pub outcome: StepOutcome,
}

/// A message that has not been answered.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Outgoing {
    pub to: NodeId,
    pub msg: Msg,
    pub attempts: u64,
    /// True until the first timeout, if the timer was already running for another message.
    pub is_fresh: bool,
}

/// A saga in the log of the orchestrator.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Entry {
    pub task: Rc<Task>,
    /// Whether it has completed; `None` while it runs.
    pub completed: Option<bool>,
    /// True once the orchestrator has decided to undo the steps.
    pub compensating: bool,
}

/// An audit that is under way.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Audit {
    pub id: Id,
    pub request: (NodeId, u64),
    /// The servers that have not answered.
    pub missing: Vec<NodeId>,
    pub sum: i64,
}

/// One server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    pub me: NodeId,
    pub balances: Vec<(Account, i64)>,
    /// Its step of each saga. A message about any of them may still be in the network.
    pub steps: Numbered<Step>,
    /// For each account, the sum of the changes of the steps that are done.
    pub explained: [i64; ACCOUNTS.len()],
    pub outbox: Vec<Outgoing>,
    pub budget: Budget,
    pub sagas: Numbered<Entry>,
    /// How many of the sagas have not ended.
    pub running: u64,
    pub sessions: Sessions<Answer<BankOut>>,
    pub audits: Vec<Audit>,
    /// The result of the last audit.
    pub audited: Option<i64>,
    pub next: Id,
    /// The saga that it has dealt with last. It tells the properties and the cards where to look.
    pub touched: Unhashed<Option<Rc<Task>>>,
    /// True if the latest step or compensation that it was asked for was a duplicate.
    pub got_duplicate: Unhashed<bool>,
}

impl State {
    pub fn new(me: NodeId, servers: u32) -> State {
        let own = Account::all().filter(|account| home(*account, servers) == me);
        State {
            me,
            balances: own.map(|account| (account, account.opening())).collect(),
            steps: Numbered::default(),
            explained: [0; ACCOUNTS.len()],
            outbox: Vec::new(),
            budget: Budget::default(),
            sagas: Numbered::default(),
            running: 0,
            sessions: Sessions::default(),
            audits: Vec::new(),
            audited: None,
            next: 1,
            touched: Unhashed(None),
            got_duplicate: Unhashed(false),
        }
    }

    pub fn balance(&self, account: Account) -> i64 {
        let found = self.balances.iter().find(|(own, _)| *own == account);
        found.map_or(0, |(_, balance)| *balance)
    }

    /// The sum of its accounts that hold money.
    pub fn money(&self) -> i64 {
        Account::people().map(|person| self.balance(person)).sum()
    }

    pub fn apply(&mut self, changes: &[(Account, i64)], sign: i64) {
        for (account, balance) in &mut self.balances {
            let own = changes.iter().filter(|(changed, _)| changed == account);
            *balance += own.map(|(_, change)| sign * change).sum::<i64>();
        }
    }

    /// The outcome of its step of a saga.
    pub fn outcome(&self, id: Id) -> Option<StepOutcome> {
        self.steps.get(id).map(|step| step.outcome)
    }

    /// Records the outcome of its step of a saga.
    pub fn remember(&mut self, task: &Rc<Task>, outcome: StepOutcome, servers: u32) {
        let done = |outcome| i64::from(outcome == Some(StepOutcome::Done));
        let sign = done(Some(outcome)) - done(self.outcome(task.id));
        for (account, change) in task.changes(self.me, servers) {
            self.explained[usize::from(account.0)] += sign * change;
        }
        self.steps.insert(task.id, Step { task: task.clone(), outcome });
        self.touched = Unhashed(Some(task.clone()));
    }

    /// By how much the balance of one of its accounts differs from what the steps explain.
    pub fn surplus(&self, account: Account) -> i64 {
        self.balance(account) - account.opening() - self.explained[usize::from(account.0)]
    }
}
