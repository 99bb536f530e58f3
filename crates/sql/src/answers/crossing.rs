//! Finds statements that lock the same rows in opposite orders.
//!
//! The engines run one statement at a time. On a server, two such statements can run at once and deadlock.

use std::collections::BTreeSet;

use crate::database::Step;
use crate::query::Action;
use crate::syntax::tree::{IfLocked, Mode};
use crate::value::{Row, Value};

/// The statements that have locked several rows, in any of the orders that were tried.
#[derive(Default)]
pub struct Sweeps {
    all: BTreeSet<Sweep>,
    /// Two sessions with such statements in opposite orders.
    pub crossing: Option<[usize; 2]>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Sweep {
    session: usize,
    /// The table, and the columns of a key.
    columns: (usize, Vec<usize>),
    mode: Mode,
    /// The keys of its rows, in their order.
    keys: Vec<Vec<Value>>,
}

impl Sweeps {
    pub fn note(&mut self, step: &Step) {
        for sweep in Sweep::of(step).unwrap_or_default() {
            if self.all.contains(&sweep) {
                continue;
            }
            if let Some(other) = self.all.iter().find(|it| it.crosses(&sweep)) {
                self.crossing.get_or_insert([other.session, sweep.session]);
            }
            self.all.insert(sweep);
        }
    }
}

impl Sweep {
    /// One for the rows, and one for each unique index in which the statement claims keys.
    fn of(step: &Step) -> Option<Vec<Sweep>> {
        let (query, effects) = (step.query.as_ref()?, &step.effects);
        let mode = match query.action {
            _ if effects.rows.len().max(effects.writes.len()) < 2 => return None,
            Action::Lock(mode, IfLocked::Wait) => mode,
            Action::Insert { .. } | Action::Update | Action::Delete => Mode::Exclusive,
            Action::Evaluate | Action::Read | Action::Lock(..) => return None,
        };
        let sweep = |columns: &[usize], rows: &[&Row]| {
            let key = |row: &&Row| {
                columns.iter().map(|it| row.get(*it).filter(|it| !it.is_null()).cloned()).collect()
            };
            let (session, columns) = (step.session, (query.table, columns.to_vec()));
            Sweep { session, columns, mode, keys: rows.iter().filter_map(key).collect() }
        };
        let table = &query.schema.tables[query.table];
        let written = Vec::from_iter(effects.writes.iter().filter_map(|it| it.new.as_ref()));
        let unique = table.indexes.iter().filter(|it| it.is_unique());
        let mut all = Vec::from_iter(unique.map(|index| sweep(&index.columns, &written)));
        if !matches!(query.action, Action::Insert { .. }) {
            all.push(sweep(table.key_columns(), &Vec::from_iter(&effects.rows)));
        }
        Some(all)
    }

    fn crosses(&self, other: &Sweep) -> bool {
        let places = self.keys.iter().filter_map(|key| other.keys.iter().position(|it| it == key));
        self.session != other.session
            && self.columns == other.columns
            && self.mode.conflicts_with(other.mode)
            && !places.is_sorted()
    }
}
