//! The card: the committed rows, the open changes, and who waits.

use super::level::Level;
use super::state::State;
use super::versions::{Row, value};
use interleave_model::types::NodeNames;
use interleave_model::view::{Card, CardLine, Chip, Icon, Tone};

/// How many rows a line has at most.
const ROWS_MAX: usize = 6;

/// The database.
pub fn database(level: Level, state: &State, names: NodeNames) -> Card {
    let (role, detail) = match level {
        Level::ReadUncommitted => ("read uncommitted", ""),
        Level::ReadCommitted => ("read committed", ""),
        Level::RepeatableRead => ("repeatable read", ""),
        Level::Snapshot => ("snapshots", ""),
        Level::SerializableLocks => ("serializable", "locks"),
        Level::SerializableSsi => ("serializable", "snapshots"),
    };
    let mut card = Card::new(Icon::Store, role, Tone::Leading).detail(detail).about("table");

    let rows = state.store.versions.rows();
    let committed = |row: &Row| {
        Some(Chip::new(format!("{} = {}", row.key, value(row.committed())?), Tone::Settled))
    };
    let committed: Vec<Chip> = rows.iter().filter_map(committed).take(ROWS_MAX).collect();
    card = if committed.is_empty() {
        card.text("no rows", Tone::Neutral)
    } else {
        card.set(committed)
    };

    let open: Vec<Chip> = rows.iter().filter_map(open_change).take(ROWS_MAX).collect();
    if !open.is_empty() {
        card = card.about("changes").set(open);
    }

    let name = |id| state.owner(id).map_or(format!("T{id}"), |client| names.name(client));
    for row in rows.iter().take(Card::LINES_MAX) {
        if let Some(version) = row.versions.last().filter(|version| version.writer != 0) {
            let text = format!("final write of {}: {}", row.key, name(version.writer));
            card = card.on_request("final", CardLine::Text(text, Tone::Neutral));
        }
    }

    let card = card.about("waits");
    let locks = &state.store.locks;
    match locks.edges().first() {
        None => card,
        Some(_) if locks.circle().is_some() => card.text("deadlock", Tone::Violated),
        Some(&(from, to)) => {
            card.text(format!("{} waits for {}", name(from), name(to)), Tone::Trying)
        }
    }
}

/// The newest version of a row, if it is not committed.
fn open_change(row: &Row) -> Option<Chip> {
    let version = row.versions.last().filter(|version| version.commit.is_none())?;
    Some(Chip::tentative(match &version.value {
        Some(value) => format!("{} = {value}", row.key),
        None => format!("delete {}", row.key),
    }))
}
