//! Tries every interleaving of the sessions' statements, for a deadlock and for an anomaly.
//!
//! The search goes depth first, and copies the database at each choice. A first pass allows only a few
//! switches between sessions, so that a long search has its findings early.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::anomaly::Anomaly;
use super::crossing::Sweeps;
use super::serial::{self, Verdict};
use crate::database::{Database, Outcome, Step};
use crate::script::{Line, Script};
use crate::syntax::tree::Command;
use crate::syntax::{Refusal, Statement};
use crate::value::Row;

/// How many verdicts are kept for reuse.
const MAX_VERDICTS: usize = 2_000;

/// The switches that the first pass allows beyond one for each session.
const FEW_SWITCHES: usize = 1;

pub struct Search {
    script: Script,
    /// The statements of each session.
    programs: Vec<Vec<Rc<Statement>>>,
    commit: Rc<Statement>,
    root: Node,
    stack: Vec<Node>,
    max_switches: usize,
    verdicts: BTreeMap<Results, Verdict>,
    deadlock: Option<Finding>,
    anomaly: Option<(Anomaly, Finding)>,
    /// The number of orders that it has followed to their end.
    pub orders: u64,
    /// The part of all orders that is done, from 0 to 1.
    pub progress: f64,
    /// True if some order had too many transactions to be judged.
    has_undecided: bool,
    sweeps: Sweeps,
    /// The first statement that does not fit the tables, and its error. It hides what it would do.
    misfit: Option<String>,
    /// True if it has ended an open transaction with a `COMMIT` of its own.
    has_added_commit: bool,
}

/// The order with the fewest statements, and among those with the fewest switches.
#[derive(Clone, Debug, PartialEq)]
struct Finding {
    script: Script,
    switches: usize,
}

/// The session, statement and answer of each committed query, and the final tables.
type Results = (Vec<(usize, usize, Option<Outcome>)>, Vec<Vec<Row>>);

#[derive(Clone)]
struct Node {
    db: Database,
    /// The number of statements that each session has sent.
    sent: Vec<usize>,
    switches: usize,
    /// Its part of all orders.
    share: f64,
}

impl Search {
    pub fn new(script: &Script) -> Result<Search, Refusal> {
        let (mut db, mut programs) = (script.start()?, Vec::new());
        for name in script.sessions() {
            db.connect(&name);
            let own = script.lines.iter().filter(|line| line.session == name);
            programs.push(own.map(|line| line.statement.clone()).collect());
        }
        let root = Node { db, sent: vec![0; programs.len()], switches: 0, share: 1.0 };
        Ok(Search {
            script: Script { lines: Vec::new(), ..script.clone() },
            commit: Statement::commit(),
            max_switches: programs.len() + FEW_SWITCHES,
            programs,
            stack: vec![root.clone()],
            root,
            verdicts: BTreeMap::new(),
            deadlock: None,
            anomaly: None,
            orders: 0,
            progress: 0.0,
            has_undecided: false,
            sweeps: Sweeps::default(),
            misfit: None,
            has_added_commit: false,
        })
    }

    /// Does a little of the work. Returns false once all of it is done.
    pub fn advance(&mut self) -> bool {
        let is_full = self.max_switches == usize::MAX;
        let Some(node) = self.stack.pop() else {
            self.max_switches = usize::MAX;
            if !is_full {
                (self.orders, self.progress, self.stack) = (0, 0.0, vec![self.root.clone()]);
            }
            return !is_full;
        };
        self.judge(&node);
        let can_send = |&session: &usize| {
            node.db.deadlock.is_none()
                && !node.db.is_waiting(session)
                && self.next(&node, session).is_some()
        };
        let sessions = Vec::from_iter((0..self.programs.len()).filter(can_send));
        if sessions.is_empty() {
            self.orders += 1;
            self.progress += node.share;
        }
        // The more statements a session has left, the more orders begin with it.
        let left =
            |it: &usize| self.programs[*it].len().saturating_sub(node.sent[*it]).max(1) as f64;
        let shares = Vec::from_iter(
            sessions.iter().map(|it| left(it) / sessions.iter().map(left).sum::<f64>()),
        );
        for (session, share) in sessions.into_iter().zip(shares).rev() {
            let switches = node.switches
                + usize::from(node.db.steps.last().is_some_and(|it| it.session != session));
            if switches <= self.max_switches {
                self.send(Node { switches, share: node.share * share, ..node.clone() }, session);
            }
        }
        true
    }

    pub fn is_done(&self) -> bool {
        self.stack.is_empty() && self.max_switches == usize::MAX
    }

    /// Returns true if a search without a finding cannot rule one out, or has had no sessions to mix.
    pub fn is_undecided(&self) -> bool {
        self.programs.len() < 2
            || self.has_undecided
            || self.sweeps.crossing.is_some()
            || self.misfit.is_some()
    }

    /// The best orders so far, each with its title.
    pub fn findings(&self) -> Vec<(String, Script)> {
        let deadlock = self.deadlock.iter().map(|finding| ("deadlock", finding));
        let all =
            deadlock.chain(self.anomaly.iter().map(|(anomaly, finding)| (anomaly.name(), finding)));
        all.map(|(name, it)| {
            (format!("A {name} after {} statements", it.script.lines.len()), it.script.clone())
        })
        .collect()
    }

    /// Says how far it has come, what it has found, and in the end what it has ruled out.
    pub fn status(&self) -> String {
        if self.programs.len() < 2 {
            return "The search needs at least two sessions.".into();
        }
        let (is_done, percent) = (self.is_done(), (self.progress * 100.0) as u32 + 1);
        let mut text = match self.orders {
            orders if !is_done => format!("Tried {orders} orders, less than {percent}% of all."),
            1 => "There is only one order.".to_string(),
            orders => format!("Tried all {orders} orders."),
        };
        let begins = |it: &Rc<Statement>| {
            matches!(it.command, Command::Begin { .. } | Command::SetAutocommit(false))
        };
        let is_loose = self.programs.iter().any(|own| own.len() > 1 && !own.iter().any(begins));
        let findings = [
            (self.deadlock.is_some(), " At least one has a deadlock."),
            (self.anomaly.is_some(), " At least one has a result that no serial order gives."),
        ];
        let on_deadlocks = match self.sweeps.crossing {
            Some(sessions) => format!(
                " Cannot rule out a deadlock: statements of {} may lock rows in opposite orders at \
                 the same time.",
                sessions.map(|it| self.root.db.name(it)).join(" and ")
            ),
            None => " None has a deadlock.".to_string(),
        };
        let conclusions = [
            (self.deadlock.is_none(), &*on_deadlocks),
            (
                self.anomaly.is_none() && !self.has_undecided,
                " Whatever commits fits a serial order.",
            ),
            (
                self.anomaly.is_none() && self.has_undecided,
                " Some are too long to check for anomalies.",
            ),
            (is_loose, " Without BEGIN, each statement counts as a transaction."),
            (self.has_added_commit, " Open transactions were ended with COMMIT."),
        ];
        let sentences = findings.iter().chain(conclusions.iter().filter(|_| is_done));
        text.extend(sentences.filter(|(holds, _)| *holds).map(|(_, sentence)| *sentence));
        text.extend(self.misfit.iter().map(|it| format!(" But {it}.")));
        text
    }

    fn next(&self, node: &Node, session: usize) -> Option<&Rc<Statement>> {
        self.programs[session]
            .get(node.sent[session])
            .or(node.db.sessions[session].txn.map(|_| &self.commit))
    }

    /// Sends statements up to the first one that another session could notice.
    fn send(&mut self, mut node: Node, session: usize) {
        while let Some(statement) = self.next(&node, session).cloned() {
            let is_local = match statement.command {
                Command::Begin { takes_snapshot: false, .. } | Command::SetAutocommit(_) => {
                    node.db.sessions[session].txn.is_none()
                }
                Command::SetTransaction(_) | Command::SetSession(_) | Command::ShowLevel => true,
                _ => node.db.has_failed(session),
            };
            self.has_added_commit |= Rc::ptr_eq(&statement, &self.commit);
            node.db.enter(session, &statement);
            node.db.steps.last().into_iter().for_each(|step| self.note(step, &node.db));
            node.sent[session] += 1;
            if !is_local {
                break;
            }
        }
        self.stack.push(node);
    }

    fn note(&mut self, step: &Step, db: &Database) {
        self.sweeps.note(step);
        if let Some(error) = step.error().filter(|it| self.misfit.is_none() && it.is_misfit()) {
            let (session, error) = (db.name(step.session), error.message(self.script.dialect));
            self.misfit = Some(format!("a statement of {session} fails in every order: {error}"));
        }
    }

    fn judge(&mut self, node: &Node) {
        let Node { db, switches, .. } = node;
        let improves = |known: Option<&Finding>| {
            known
                .is_none_or(|it| (db.steps.len(), *switches) < (it.script.lines.len(), it.switches))
        };
        if db.deadlock.is_some() {
            if improves(self.deadlock.as_ref()) {
                self.deadlock = Some(self.finding(node));
            }
            return;
        }
        if db.sessions.iter().any(|it| it.txn.is_some())
            || !improves(self.anomaly.as_ref().map(|it| &it.1))
        {
            return;
        }
        if self.verdicts.len() == MAX_VERDICTS {
            self.verdicts.clear();
        }
        let judge = || serial::judge(&self.root.db, db, &serial::committed(db));
        match self.verdicts.entry(results(db)).or_insert_with(judge) {
            Verdict::Serial => {}
            Verdict::Undecided => self.has_undecided = true,
            Verdict::NotSerial => {
                self.anomaly = Some((Anomaly::of(&self.root.db, db), self.finding(node)))
            }
        }
    }

    fn finding(&self, Node { db, switches, .. }: &Node) -> Finding {
        let lines = db.steps.iter().map(|it| Line {
            session: db.name(it.session).into(),
            statement: it.statement.clone(),
        });
        Finding {
            script: Script { lines: lines.collect(), ..self.script.clone() },
            switches: *switches,
        }
    }
}

fn results(db: &Database) -> Results {
    let mut answers = Vec::new();
    for session in 0..db.sessions.len() {
        let own = db.steps.iter().filter(|step| step.session == session).enumerate();
        let committed = own.filter(|(_, step)| {
            step.txn.is_some_and(|it| db.transactions().commit_of(it).is_some())
        });
        answers.extend(committed.map(|(place, step)| (session, place, step.unordered_outcome())));
    }
    (answers, db.tables().into_iter().map(|(_, rows)| rows).collect())
}
