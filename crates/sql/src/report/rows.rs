//! The versions of each row, with the sessions that see them.

use interleave_model::sort::SortShort;
use interleave_model::view::consoles::{RowVersion, VersionedRow};

use crate::database::Database;
use crate::dialect::{Dialect, Level};
use crate::engine::Version;
use crate::schema::Table;
use crate::transactions::{Status, Txn};

/// A version shows so many columns that no update has changed.
const MAX_UNCHANGED: usize = 3;

impl Database {
    pub(super) fn versioned_rows(&self) -> Vec<VersionedRow> {
        let mut rows = Vec::new();
        for (place, table) in self.schema.tables.iter().enumerate() {
            let mut chains = self.engine.versions(place);
            chains.sort_short_by_key(|chain| table.key(table.key_columns(), &chain[0].values));
            rows.extend(chains.iter().map(|chain| self.versioned_row(table, chain)));
        }
        rows.sort_short_by_key(|row| (!is_contested(row), row.is_plain()));
        rows
    }

    fn versioned_row(&self, table: &Table, chain: &[Version]) -> VersionedRow {
        let (first, all) = (&chain[0].values, 0..table.columns.len());
        let mut columns = Vec::from_iter(
            all.clone().filter(|&it| chain.iter().any(|other| other.values[it] != first[it])),
        );
        if columns.is_empty() {
            columns.extend(all.filter(|it| !table.key_columns().contains(it)).take(MAX_UNCHANGED));
        }
        let columns = if columns.is_empty() { table.key_columns() } else { &columns };
        let mut row = VersionedRow {
            title: format!("{}, {}", table.name, table.describe(table.key_columns(), first)),
            versions: chain
                .iter()
                .map(|it| self.row_version(it, table.describe(columns, &it.values)))
                .collect(),
            hidden_from: Vec::new(),
        };
        for session in 0..self.sessions.len() {
            match self.view_of(session, chain) {
                Some((Some(place), why)) => row.versions[place].readers.push((session, why)),
                Some((None, why)) => row.hidden_from.push((session, why)),
                None => {}
            }
        }
        row.versions.sort_short_by_key(|version| version.is_rolled_back);
        row
    }

    fn row_version(&self, version: &Version, values: String) -> RowVersion {
        let transactions = self.transactions();
        let id = |txn: Option<Txn>| {
            txn.and_then(|txn| transactions[txn].id).map_or("–".into(), |id| id.to_string())
        };
        let place = if version.ender.is_some() { "undo log" } else { "" };
        let stamps = match self.dialect() {
            Dialect::Postgres => [
                format!("xmin {}", id(Some(version.writer))),
                format!("xmax {}", id(version.locker.or(version.ender))),
            ],
            Dialect::MySql => [format!("trx {}", id(Some(version.writer))), place.into()],
        };
        let status = match (
            transactions[version.writer].status,
            version.ender.map(|it| transactions[it].status),
        ) {
            (Status::RolledBack, _) => "rolled back",
            (Status::Open, _) => "not committed",
            (_, Some(Status::Committed(_))) => "outdated",
            _ if version.locker.is_some() => "xmax is only a lock",
            (_, Some(Status::RolledBack)) => "xmax rolled back",
            _ => "committed",
        };
        let values = if version.is_delete_mark { "deleted".into() } else { values };
        RowVersion {
            values,
            writer: transactions[version.writer].session,
            stamps,
            status,
            is_rolled_back: transactions[version.writer].status == Status::RolledBack,
            readers: Vec::new(),
        }
    }

    /// The version that a plain `SELECT` of a session would show now, and why.
    fn view_of(&self, session: usize, chain: &[Version]) -> Option<(Option<usize>, String)> {
        let (transactions, me) = (self.transactions(), self.sessions[session].txn);
        let level = self.dialect().pick(None, Some(self.level_of(session)));
        let sees = |writer: Txn| match me {
            _ if level == Some(Level::ReadUncommitted) => true,
            Some(me) => transactions.sees(me, writer),
            None => transactions.commit_of(writer).is_some(),
        };
        let is_alive = |txn: &Txn| transactions[*txn].status != Status::RolledBack;
        let name = |txn: Txn| &transactions[txn].name;
        let snapshot = self.dialect().pick("snapshot", "read view");
        let why_not = |writer: Txn| match me.and_then(|me| transactions[me].snapshot) {
            _ if level == Some(Level::Serializable) && me.is_some() => {
                format!("a read would wait for {}", name(writer))
            }
            _ if transactions.is_open(writer) => format!("{} has not committed", name(writer)),
            Some(taken) if writer < taken.begun => {
                format!("{} was open at the {snapshot}", name(writer))
            }
            _ => format!("{} began after the {snapshot}", name(writer)),
        };
        if self.has_failed(session) {
            // It reads no more, but a change that its snapshot has missed can explain its failure.
            let place = chain.iter().rposition(|it| is_alive(&it.writer) && sees(it.writer))?;
            let missed = chain[place]
                .ender
                .filter(|&it| transactions.commit_of(it).is_some() && !sees(it))?;
            return self.level_of(session).is_repeatable().then(|| (Some(place), why_not(missed)));
        }
        let Some(place) = chain.iter().rposition(|version| sees(version.writer)) else {
            return Some((None, why_not(Some(chain[0].writer).filter(is_alive)?)));
        };
        let Version { writer, ender, .. } = chain[place];
        Some(match ender.filter(is_alive) {
            Some(ender) if sees(ender) => (None, format!("{} has deleted it", name(ender))),
            Some(ender) if transactions.is_open(ender) && level != Some(Level::Serializable) => {
                (Some(place), format!("{}'s later change is not committed", name(ender)))
            }
            Some(ender) => (Some(place), why_not(ender)),
            None if Some(writer) == me => (Some(place), "own change".into()),
            None if transactions.is_open(writer) => (Some(place), "a dirty read".into()),
            None => (Some(place), String::new()),
        })
    }
}

/// Returns true if the sessions see a row in different ways, or for a special reason.
fn is_contested(row: &VersionedRow) -> bool {
    let mut readers = row.versions.iter().flat_map(|version| &version.readers);
    readers.any(|(_, why)| !why.is_empty() || !row.hidden_from.is_empty())
}
