//! Everything that the stage shows of a database.

use interleave_model::sort::SortShort;
use interleave_model::view::consoles::{Console, Consoles, Dependency};

use crate::database::Database;
use crate::engine::Engine;
use crate::limits::MAX_SESSIONS;

/// Names for further sessions, in the style of the first one.
const NAMES: [[&str; MAX_SESSIONS]; 3] =
    [["T1", "T2", "T3", "T4"], ["A", "B", "C", "D"], ["Alice", "Bob", "Carol", "Dave"]];

impl Database {
    /// There are always two consoles or more.
    pub fn consoles(&self) -> Consoles {
        let engine = self.deadlock.as_deref().unwrap_or(&*self.engine);
        let is_used = |name: &&str| self.find(name).is_some();
        let [numbered, _, people] = &NAMES;
        let usual = if self.sessions.is_empty() { people } else { numbered };
        let style = NAMES.iter().find(|names| names.iter().any(is_used)).unwrap_or(usual);
        let unused = style.iter().copied().filter(|name| !is_used(name));
        let names = self.sessions.iter().map(|session| &*session.name).chain(unused);
        let mut order =
            Vec::from_iter(names.take(MAX_SESSIONS.max(self.sessions.len())).enumerate());
        // A console keeps its place, whichever session speaks first.
        order.sort_short_by_key(|&(_, name)| (style.iter().position(|it| *it == name), name));
        let place = |session: usize| order.iter().position(|it| it.0 == session).unwrap_or(0);
        let shown = (0..self.sessions.len()).map(place).fold(1, usize::max) + 1;
        if shown > self.sessions.len() {
            // A console that has sent nothing sees rows too.
            let mut connected = self.clone();
            order[..shown].iter().for_each(|(_, name)| _ = connected.connect(name));
            return connected.consoles();
        }
        let queries = self.query_suggestions();
        let mut all = order.iter().map(|&(session, name)| Console {
            name: name.to_string(),
            status: self.status(session),
            has_failed: session < self.sessions.len() && self.has_failed(session),
            suggestions: [self.control_suggestions(session), queries.clone()].concat(),
        });
        let mut consoles = Consoles {
            title: self.title(),
            sessions: all.by_ref().take(shown).collect(),
            spare: all.collect(),
            entries: self.entries(),
            latest: self.latest_entry(),
            arrows: arrows(engine),
            is_deadlock: self.deadlock.is_some(),
            indexes: (0..self.schema.tables.len()).flat_map(|table| engine.locks(table)).collect(),
            rows: self.versioned_rows(),
            horizon: self.engine.horizon(),
        };
        renumber(&mut consoles, &|session| *session = place(*session));
        consoles
    }

    pub fn version_count(&self) -> usize {
        (0..self.schema.tables.len())
            .flat_map(|table| self.engine.versions(table))
            .flatten()
            .count()
    }

    pub fn lock_count(&self) -> usize {
        (0..self.schema.tables.len())
            .flat_map(|table| self.engine.locks(table))
            .map(|it| it.locks.len())
            .sum()
    }

    /// The database, with the level unless a session has chosen another one.
    pub fn title(&self) -> String {
        let name = self.dialect().title();
        match self.transactions().all.iter().all(|txn| txn.level == self.level) {
            true => format!("{name}, {}", self.level.title()),
            false => name.to_string(),
        }
    }

    fn status(&self, session: usize) -> String {
        let Some(txn) = self.sessions.get(session).and_then(|it| it.txn) else {
            return "idle".into();
        };
        let txn = &self.transactions()[txn];
        let mut status = match txn.id {
            _ if self.has_failed(session) => return "failed".into(),
            _ if self.is_waiting(session) => "waiting".into(),
            Some(id) => format!("transaction {id}"),
            None => "in transaction".into(),
        };
        if txn.level != self.level {
            status += &format!(", {}", txn.level.title());
        }
        status
    }
}

fn renumber(consoles: &mut Consoles, change: &dyn Fn(&mut usize)) {
    consoles.entries.iter_mut().for_each(|entry| change(&mut entry.session));
    consoles.arrows.iter_mut().flat_map(|arrow| [&mut arrow.from, &mut arrow.to]).for_each(change);
    consoles.indexes.iter_mut().flat_map(|it| &mut it.locks).for_each(|it| change(&mut it.session));
    for row in &mut consoles.rows {
        row.hidden_from.iter_mut().for_each(|(session, _)| change(session));
        for version in &mut row.versions {
            version
                .readers
                .iter_mut()
                .map(|it| &mut it.0)
                .chain(&mut version.writer)
                .for_each(change);
            version.readers.sort_short_by_key(|reader| reader.0);
        }
    }
}

fn arrows(engine: &dyn Engine) -> Vec<Dependency> {
    let waits =
        engine.waits().into_iter().map(|edge| (edge, "waits for", engine.explain_wait(edge.0)));
    let reads = engine.dependencies().into_iter().map(|edge| (edge, "must precede", String::new()));
    let session = |txn: usize| engine.transactions()[txn].session;
    let arrow = |((from, to), label, reason)| {
        Some(Dependency { from: session(from)?, to: session(to)?, label, reason })
    };
    waits.chain(reads).filter_map(arrow).collect()
}
