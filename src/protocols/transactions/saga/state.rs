//! The state of a server. Everything except the audits is on disk.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use super::Msg;
use crate::protocols::blocks::accounts::home;
use crate::service::{Account, BankOp};
use crate::view::NodeId;

/// How many steps and ended sagas a server remembers.
pub const MEMORY: usize = 64;

/// The number of a saga.
pub type Id = u64;

/// A saga: the client's request, and the servers that perform a step each, in order.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Task {
    pub id: Id,
    pub request: (NodeId, u64),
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
pub struct Step {
    pub task: Rc<Task>,
    pub step: u32,
    pub outcome: StepOutcome,
}

/// A message that has not been answered.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Outgoing {
    pub to: NodeId,
    pub msg: Msg,
    pub attempts: u64,
}

/// A saga in the log of the orchestrator.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    pub task: Rc<Task>,
    /// Whether it has completed; `None` while it runs.
    pub completed: Option<bool>,
    /// True once the orchestrator has decided to undo the steps.
    pub compensating: bool,
}

/// An audit that is under way.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Audit {
    pub id: Id,
    pub request: (NodeId, u64),
    /// The servers that have not answered.
    pub missing: Vec<NodeId>,
    pub sum: i64,
}

/// One server.
#[derive(Clone, Debug, Hash)]
pub struct State {
    pub me: NodeId,
    pub balances: Vec<(Account, i64)>,
    pub steps: Vec<Step>,
    pub outbox: Vec<Outgoing>,
    pub sagas: Vec<Entry>,
    pub audits: Vec<Audit>,
    /// The result of the last audit.
    pub audited: Option<i64>,
    pub next: Id,
}

impl State {
    pub fn new(me: NodeId, servers: u32) -> State {
        let own = Account::all().filter(|account| home(*account, servers) == me);
        State {
            me,
            balances: own.map(|account| (account, account.opening())).collect(),
            steps: Vec::new(),
            outbox: Vec::new(),
            sagas: Vec::new(),
            audits: Vec::new(),
            audited: None,
            next: 1,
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

    /// Remembers a step. The oldest one is forgotten.
    pub fn remember(&mut self, task: Rc<Task>, step: u32, outcome: StepOutcome) {
        if self.steps.len() == MEMORY {
            self.steps.remove(0);
        }
        self.steps.push(Step { task, step, outcome });
    }

    /// Adds a saga to the log, and forgets the oldest one that has ended.
    pub fn enter(&mut self, task: Rc<Task>) {
        if self.sagas.len() >= MEMORY
            && let Some(ended) = self.sagas.iter().position(|saga| saga.completed.is_some())
        {
            self.sagas.remove(ended);
        }
        self.sagas.push(Entry { task, completed: None, compensating: false });
    }
}
