//! The panels: the log, and each account in memory, on disk, and after a crash.

use super::WriteAheadLog;
use super::disk::{Lsn, Record, Sector};
use super::state::{Mode, State};
use interleave_blocks::accounts::is_shown;
use interleave_blocks::phrases::plural;
use interleave_model::spec::Account;
use interleave_model::types::NodeNames;
use interleave_model::view::{
    Cell, Count, Field, Head, MatrixRow, NodeView, Panel, PanelMark, Spot, Tone, Value,
};

/// The title of the accounts without what a crash would leave of them.
pub const MEMORY_AND_DISK: &str = "memory and disk";

/// How many records the picture shows.
const RECORDS_MAX: usize = 24;

/// The database as a node.
pub fn node(state: &State, _names: NodeNames) -> NodeView {
    let field = |name, paper, value, durable| Field { name, paper, value, durable };
    let int = |number: u64| Value::Int(number as i64);
    let (role, letter, tone) = match state.mode {
        Mode::Running => ("database", 'D', Tone::Leading),
        _ => ("recovering", 'R', Tone::Trying),
    };
    let open = state.active.len() as u64;
    let headline = match state.mode {
        Mode::Running if open == 0 => "idle".to_string(),
        Mode::Running => format!("{open} open"),
        Mode::Analysis => "analysis".to_string(),
        Mode::Redo(_) => "redo".to_string(),
        Mode::Undo => "undo".to_string(),
    };
    let rows = Account::all();
    let rows = rows.map(|it| (it.name().to_string(), state.balance(it).to_string()));
    NodeView {
        role,
        letter,
        tone,
        generation: None,
        headline,
        fields: vec![
            field("open", "running transactions", int(open), false),
            field("waiting", "waiting requests", int(state.queue.len() as u64), false),
            field("log_end", "last log record", int(state.end()), false),
            field("on_disk", "flushedLSN", int(state.disk.end()), true),
            field("losers", "transactions to undo", int(state.losers.len() as u64), false),
            field("commits", "transfers committed", int(state.commits), false),
            field("syncs", "writes of the log", int(state.syncs), false),
        ],
        panels: vec![
            log(state),
            Panel::Table { title: "balances", rows: rows.collect(), durable: false },
        ],
        quorums: Vec::new(),
    }
}

/// The log: what is on disk, and what is only in memory.
fn log(state: &State) -> Panel {
    let hidden = state.disk.log.len().saturating_sub(RECORDS_MAX);
    let disk = state.disk.log[hidden..].iter().map(|sector| match sector {
        Sector::Whole(record) => cell(record, Tone::Settled),
        Sector::Torn(record) => {
            let torn = cell(record, Tone::Violated);
            Cell { detail: format!("torn: {}", torn.detail), label: "torn".to_string(), ..torn }
        }
        Sector::Old => Cell {
            index: 0,
            label: "–".to_string(),
            detail: "never written".to_string(),
            generation: 0,
            tone: Tone::Violated,
        },
    });
    let tail = state.tail.iter().map(|record| cell(record, Tone::Neutral));
    let cells = disk.chain(tail).zip(state.disk.start + hidden as Lsn..);
    let mut cells: Vec<Cell> = cells.map(|(cell, index)| Cell { index, ..cell }).collect();
    let cells = cells.split_off(cells.len().saturating_sub(RECORDS_MAX));
    let mut marks = vec![PanelMark { index: state.disk.end(), name: "on disk" }];
    if state.disk.checkpoint > 0 {
        marks.push(PanelMark { index: state.disk.checkpoint, name: "last checkpoint" });
    }
    Panel::Log { title: "log", cells, marks, durable: true }
}

/// A record of the log, without its place.
pub fn cell(record: &Record, tone: Tone) -> Cell {
    let (generation, label, detail) = match record {
        Record::Change { txn, account, change, .. } => {
            let label = format!("{} {change:+}", account.name());
            (*txn, label.clone(), format!("T{txn}: {label}"))
        }
        Record::Undo { txn, account, change, .. } => {
            let label = format!("undo {} {change:+}", account.name());
            (*txn, label.clone(), format!("T{txn}: {label}"))
        }
        Record::Commit { txn, .. } => (*txn, "commit".to_string(), format!("T{txn} commits")),
        Record::End { txn, .. } => (*txn, "undone".to_string(), format!("T{txn} is undone")),
        Record::Checkpoint(_) => (0, "checkpoint".to_string(), "checkpoint".to_string()),
    };
    Cell { index: 0, label, detail, generation, tone }
}

/// How often the log was written to disk, and for how many transfers.
fn writes(state: &State) -> Panel {
    let (number, transfers) = (state.syncs, state.commits);
    let count = Count {
        number,
        label: format!("write{} to disk", plural(number)),
        detail: format!("for {transfers} transfer{}", plural(transfers)),
        total: 0,
        tone: Tone::Neutral,
    };
    Panel::Counts { title: "writes to disk", counts: vec![count] }
}

/// The pictures for the stage: the buffer beside the pages on disk, and the log.
pub fn picture(protocol: &WriteAheadLog, state: &State) -> Vec<Panel> {
    // Recovery does not depend on time, so it can run at once on a copy.
    let mut after = State::from_disk(state.me, state.crash(), state.promises.clone());
    protocol.recover(&mut after);
    // Until recovery has read the log, nothing is in memory.
    let crashed = state.mode == Mode::Analysis;
    // A transfer that a client was told of, and that the crash undoes.
    let lost = after.promises.lost != state.promises.lost;
    let is_wrong = |account: Account, left: i64| {
        let mut acknowledged =
            state.promises.acknowledged.iter().flat_map(|(transfer, _)| transfer.op.changes());
        left != after.promises.settled[usize::from(account.0)]
            || lost && acknowledged.any(|(own, _)| own == account)
    };
    let then = match state.mode {
        Mode::Running => "if it crashed now",
        _ => "after recovery",
    };
    let row = |account: Account| {
        let place = usize::from(account.0);
        let (frame, disk) = (state.frames[place], state.disk.pages[place]);
        let id = u64::from(account.0) * 4;
        let spot = |column: u64, balance: i64, lsn: Lsn, tone| {
            let detail = format!("{balance}, after record {lsn}");
            Spot::new(id + column, balance.to_string()).detail(detail).tone(tone)
        };
        let left = after.balance(account);
        let locked = state.lock(account);
        let memory = spot(
            0,
            frame.page.balance,
            frame.page.lsn,
            match locked {
                Some(_) => Tone::Trying,
                None => Tone::Settled,
            },
        );
        let memory = match locked {
            _ if crashed => Spot::new(id, "lost").detail("lost in the crash").tone(Tone::Down),
            Some(active) => memory.generation(active.log.txn),
            None if frame.page.balance == left && is_wrong(account, left) => {
                memory.tone(Tone::Violated)
            }
            None => memory,
        };
        let old = if crashed { disk.balance != left } else { disk.lsn != frame.page.lsn };
        let disk = spot(1, disk.balance, disk.lsn, if old { Tone::Suspect } else { Tone::Settled });
        let left = Spot::new(id + 2, left.to_string())
            .detail(format!("{} has {left} {then}", account.name()))
            .tone(if is_wrong(account, left) { Tone::Violated } else { Tone::Settled })
            .strong(left != frame.page.balance);
        MatrixRow {
            head: Head::new(account.name()),
            spots: vec![Some(memory), Some(disk), Some(left)],
            marks: Vec::new(),
        }
    };
    let shown = |account: &Account| is_shown(*account, state.balance(*account), false);
    let rows: Vec<MatrixRow> = Account::all().filter(shown).map(row).collect();
    let present = |row: &MatrixRow| MatrixRow { spots: row.spots[..2].to_vec(), ..row.clone() };
    let places = Panel::Matrix {
        title: MEMORY_AND_DISK,
        columns: ["in memory", "page on disk"].map(Head::new).into(),
        rows: rows.iter().map(present).collect(),
        durable: false,
    };
    let accounts = Panel::Matrix {
        title: "accounts",
        columns: ["in memory", "on disk", then].map(Head::new).into(),
        rows,
        durable: false,
    };
    vec![accounts, log(state), writes(state), places]
}
