//! What the consoles show, in the words of each database's own client.

use interleave_model::view::Tone;
use interleave_model::view::consoles::ConsoleEntry;

use crate::database::{Database, Event, Outcome, Step};
use crate::dialect::Dialect;
use crate::syntax::tree::Command;
use crate::value::{Row, Value, count_rows, join};

impl Database {
    /// The answer to a step on one line, as `expect` lines state it.
    pub fn brief(&self, step: &Step) -> String {
        match &step.outcome {
            None => "waits".into(),
            Some(Outcome::Done) => "ok".into(),
            Some(Outcome::RolledBack) => "rolled back".into(),
            Some(Outcome::Rows(rows)) => brief_rows(rows),
            Some(Outcome::Count { changed, .. }) => count_rows(*changed),
            Some(Outcome::Failed(error)) => format!("error {}", error.code(self.dialect())),
        }
    }

    pub(super) fn entries(&self) -> Vec<ConsoleEntry> {
        let of_event = |event: &Event| match *event {
            Event::Resumed(step) => {
                ConsoleEntry { statement: None, ..self.answered(&self.steps[step]) }
            }
            Event::Sent(step) => match &self.steps[step].wait {
                Some((other, why)) => {
                    waiting(&self.steps[step], format!("waits for {other}"), why.clone())
                }
                None => self.answered(&self.steps[step]),
            },
        };
        let held_back =
            self.held_back.iter().map(|it| waiting(it, "not sent yet".into(), String::new()));
        self.events.iter().map(of_event).chain(held_back).collect()
    }

    pub(super) fn latest_entry(&self) -> Option<usize> {
        let held = self.held_back.len();
        match self.held_back.last() {
            Some(step) if step.number + 1 == self.steps.len() + held => {
                Some(self.events.len() + held - 1)
            }
            _ => self.events.len().checked_sub(1),
        }
    }

    fn answered(&self, step: &Step) -> ConsoleEntry {
        let (dialect, mut table) = (self.dialect(), Vec::new());
        let (answer, tone) = match &step.outcome {
            None | Some(Outcome::Done) => (String::new(), Tone::Neutral),
            Some(Outcome::RolledBack) => ("ROLLBACK".into(), Tone::Violated),
            Some(Outcome::Failed(error)) => (error.line(dialect), Tone::Violated),
            Some(Outcome::Rows(rows)) if rows.is_empty() => {
                (dialect.pick("(0 rows)", "Empty set").into(), Tone::Neutral)
            }
            Some(Outcome::Rows(rows)) => {
                table = cells(headings(step), rows);
                (String::new(), Tone::Neutral)
            }
            Some(Outcome::Count { changed, matched }) => {
                (count(step, *changed, *matched, dialect), Tone::Neutral)
            }
        };
        ConsoleEntry {
            table,
            tone,
            ..waiting(step, answer, step.effects.remark.clone().unwrap_or_default())
        }
    }
}

/// `1|10 2|20`, or `empty`.
pub fn brief_rows(rows: &[Row]) -> String {
    if rows.is_empty() {
        "empty".into()
    } else {
        join(rows.iter().map(|row| join(row.iter(), "|")), " ")
    }
}

pub fn cells(headings: Vec<String>, rows: &[Row]) -> Vec<Vec<String>> {
    [headings]
        .into_iter()
        .chain(rows.iter().map(|row| row.iter().map(Value::to_string).collect()))
        .collect()
}

pub fn headings(step: &Step) -> Vec<String> {
    match (&step.query, &step.statement.command) {
        (Some(query), _) => query.output.iter().map(|(_, heading)| heading.clone()).collect(),
        (None, Command::ShowLevel) => vec!["transaction_isolation".into()],
        (None, _) => Vec::new(),
    }
}

fn count(step: &Step, changed: usize, matched: Option<usize>, dialect: Dialect) -> String {
    match (dialect, step.statement.verb().as_str(), matched.filter(|&matched| matched != changed)) {
        (Dialect::Postgres, "INSERT", _) => format!("INSERT 0 {changed}"),
        (Dialect::Postgres, verb, _) => format!("{verb} {changed}"),
        (Dialect::MySql, _, Some(matched)) => {
            format!("{} affected, {matched} matched", count_rows(changed))
        }
        (Dialect::MySql, _, None) => format!("{} affected", count_rows(changed)),
    }
}

fn waiting(step: &Step, answer: String, reason: String) -> ConsoleEntry {
    let (session, number, statement) =
        (step.session, step.number, Some(format!("{};", step.statement.text)));
    ConsoleEntry {
        session,
        number,
        statement,
        table: Vec::new(),
        answer,
        tone: Tone::Trying,
        reason,
    }
}
