//! Finds statements that lock the same rows in opposite orders.
//!
//! The engines run one statement at a time. On a server, two such statements can run at once and deadlock.

use std::collections::BTreeSet;

use crate::database::Step;
use crate::query::Action;
use crate::syntax::tree::{IfLocked, Mode};
use crate::value::Value;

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
    table: usize,
    mode: Mode,
    /// The keys of its rows, in their order.
    keys: Vec<Vec<Value>>,
}

impl Sweeps {
    pub fn note(&mut self, step: &Step) {
        let Some(sweep) = Sweep::of(step).filter(|it| !self.all.contains(it)) else { return };
        if let Some(other) = self.all.iter().find(|it| it.crosses(&sweep)) {
            self.crossing.get_or_insert([other.session, sweep.session]);
        }
        self.all.insert(sweep);
    }
}

impl Sweep {
    fn of(step: &Step) -> Option<Sweep> {
        let (query, effects) = (step.query.as_ref()?, &step.effects);
        let mode = match query.action {
            Action::Lock(mode, IfLocked::Wait) => mode,
            Action::Insert { .. } | Action::Update | Action::Delete => Mode::Exclusive,
            Action::Evaluate | Action::Read | Action::Lock(..) => return None,
        };
        let rows = match effects.writes.len() > 1 {
            true => Vec::from_iter(
                effects.writes.iter().filter_map(|it| it.old.as_ref().or(it.new.as_ref())),
            ),
            false if effects.rows.len() > 1 => Vec::from_iter(&effects.rows),
            false => return None,
        };
        let columns = query.schema.tables[query.table].key_columns();
        let keys = rows.iter().map(|row| columns.iter().map(|it| row[*it].clone()).collect());
        Some(Sweep { session: step.session, table: query.table, mode, keys: keys.collect() })
    }

    fn crosses(&self, other: &Sweep) -> bool {
        let places = self.keys.iter().filter_map(|key| other.keys.iter().position(|it| it == key));
        self.session != other.session
            && self.table == other.table
            && self.mode.conflicts_with(other.mode)
            && !places.is_sorted()
    }
}
