//! The card: the balances, whether the disk has them, and the end of the log.

use super::WriteAheadLog;
use super::disk::Sector;
use super::state::{Mode, State};
use super::view::cell;
use crate::bank_words;
use interleave_blocks::accounts::is_shown;
use interleave_model::spec::Account;
use interleave_model::view::{Card, CardLine, Chip, Icon, Tone};

/// How many records the card shows.
const RECORDS_MAX: usize = 3;

/// The database. Its recovery begins only when it is up again.
pub fn database(protocol: &WriteAheadLog, state: &State, is_up: bool) -> Card {
    let recovering = |pass| Card::new(Icon::Store, "recovering", Tone::Trying).detail(pass);
    let card = match state.mode {
        Mode::Running => Card::new(Icon::Store, "", Tone::Leading),
        Mode::Analysis if !is_up => recovering(""),
        Mode::Analysis => recovering("analysis"),
        Mode::Redo(_) => recovering("redo"),
        Mode::Undo => recovering("undo"),
    };

    let is_idle = state.mode == Mode::Running && state.active.is_empty();
    let wrong = state.wrong_balance().filter(|_| is_idle).map(|(account, _)| account);
    let balance = |account| {
        let text = bank_words::balance(account, state.balance(account));
        match state.mode != Mode::Running || state.lock(account).is_some() {
            true => Chip::tentative(text),
            false if wrong == Some(account) => Chip::new(text, Tone::Violated),
            false => Chip::new(text, Tone::Settled),
        }
    };
    let shown = Account::all().filter(|account| is_shown(*account, state.balance(*account), false));
    let card = card.about("balances").set(shown.map(balance)).about("pages");

    let card = match state.frames.iter().filter(|frame| frame.dirty != 0).count() {
        0 => card.text("the same on disk", Tone::Neutral),
        1 => card.text("1 page not on disk", Tone::Suspect),
        pages => card.text(format!("{pages} pages not on disk"), Tone::Suspect),
    };
    let card = card.on_request("saved", saved(state));
    let card = card.on_request("rule", rule(protocol)).about("records");
    match log(state) {
        records if records.is_empty() => card.text("empty log", Tone::Neutral),
        records => card.sequence(records),
    }
}

/// How much of the log would survive a crash.
fn saved(state: &State) -> CardLine {
    let (text, tone) = match (state.disk.log.len(), state.tail.len()) {
        (0, 0) => ("no record on disk".to_string(), Tone::Neutral),
        (_, 0) => ("the log is on disk".to_string(), Tone::Settled),
        (0, _) => ("the log is only in memory".to_string(), Tone::Suspect),
        (disk, tail) => (format!("log: {disk} on disk, {tail} in memory"), Tone::Suspect),
    };
    CardLine::Text(text, tone)
}

/// Whether a page goes to disk only after the records of its changes.
fn rule(protocol: &WriteAheadLog) -> CardLine {
    match protocol.page_before_log {
        true => CardLine::Text("pages do not wait for the log".into(), Tone::Suspect),
        false => CardLine::Text("pages wait for the log".into(), Tone::Neutral),
    }
}

/// The last records of the log. Those that are only in memory are tentative.
fn log(state: &State) -> Vec<Chip> {
    let (disk, tail) = (&state.disk.log, &state.tail);
    let room = RECORDS_MAX.saturating_sub(tail.len());
    let disk = disk[disk.len().saturating_sub(room)..].iter().map(|sector| match sector {
        Sector::Whole(record) => Chip::new(cell(record, Tone::Settled).label, Tone::Settled),
        Sector::Torn(_) => Chip::new("torn", Tone::Violated),
        Sector::Old => Chip::new("unwritten", Tone::Violated),
    });
    let tail = tail[tail.len().saturating_sub(RECORDS_MAX)..].iter();
    disk.chain(tail.map(|record| Chip::tentative(cell(record, Tone::Neutral).label))).collect()
}
