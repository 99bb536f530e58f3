//! Says in a sentence or two what has just happened, and why.

use super::answer::headings;
use crate::database::{Database, Event, Outcome, Step};
use crate::error::Error;
use crate::query::{Action, Query};
use crate::syntax::tree::Command;
use crate::value::count_rows;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum News {
    /// A statement that neither reads, writes nor ends a transaction.
    Control,
    Read,
    Write,
    End,
    Wait,
    Resume,
    Failure,
    Deadlock,
}

impl Database {
    /// Describes an event of the latest statement.
    pub fn narrate(&self, event: Event) -> (News, String) {
        let (Event::Sent(place) | Event::Resumed(place)) = event;
        let (step, has_waited) = (&self.steps[place], event == Event::Resumed(place));
        if let Some((_, why)) = step.wait.as_ref().filter(|_| !has_waited) {
            return (News::Wait, why.clone());
        }
        let name = self.name(step.session);
        let (news, sentence) = match (step.error(), &step.query) {
            (Some(Error::Deadlock), _) => (News::Deadlock, String::new()),
            (Some(error), _) => (News::Failure, self.failure(step, error)),
            (None, Some(query)) if has_waited => {
                (News::Resume, format!("{name} stops waiting, and {}.", deed(step, query)))
            }
            (None, Some(query)) => {
                let news = if query.is_select() { News::Read } else { News::Write };
                (
                    news,
                    format!(
                        "{name} {}.{}",
                        deed(step, query),
                        self.surprise(step).unwrap_or_default()
                    ),
                )
            }
            (None, None) => {
                let (news, words) = self.command(step);
                (news, format!("{name} {words}."))
            }
        };
        (news, step.effects.remark.clone().unwrap_or(sentence))
    }

    fn command(&self, step: &Step) -> (News, String) {
        let level = self.level_of(step.session).title();
        let ending = match step.statement.command {
            Command::Begin { .. } => {
                return (News::Control, format!("begins a transaction at {level}"));
            }
            Command::SetAutocommit(true) => {
                return (News::Control, "commits each statement by itself from now on".into());
            }
            Command::SetAutocommit(false) => {
                return (
                    News::Control,
                    "turns autocommit off, so its next query begins a transaction".into(),
                );
            }
            Command::Commit | Command::Rollback if step.txn.is_none() => {
                "has no open transaction to end"
            }
            Command::Commit if step.outcome == Some(Outcome::RolledBack) => {
                "cannot commit after the error, and rolls back"
            }
            Command::Commit => "commits",
            Command::Rollback => "rolls back",
            _ => return (News::Control, format!("works at {level}")),
        };
        (News::End, ending.into())
    }

    fn failure(&self, step: &Step, error: &Error) -> String {
        let (name, verb) = (self.name(step.session), step.statement.verb());
        let cause = match error {
            Error::TransactionFailed => {
                return format!("{name}'s transaction has failed, so only ROLLBACK can follow.");
            }
            Error::Duplicate { key, index, .. } => {
                format!("because the key {key} is taken in {index}")
            }
            _ => format!("with error {}", error.code(self.dialect())),
        };
        let sequel = match step.txn.filter(|&txn| !self.transactions()[txn].is_autocommit) {
            Some(_) => self
                .dialect()
                .pick(" That aborts the whole transaction.", " The transaction goes on."),
            None => "",
        };
        format!("{name}'s {verb} fails {cause}.{sequel}")
    }

    /// Names a change of another session that the query has missed, or has seen against expectation.
    fn surprise(&self, step: &Step) -> Option<String> {
        let (transactions, snapshot) =
            (self.transactions(), self.dialect().pick("snapshot", "read view"));
        self.sightings(step).iter().rev().find_map(|sighting| {
            let (me, writer) = (step.txn?, sighting.writer.txn?);
            if !sighting.is_dirty && !sighting.is_missed && transactions.sees(me, writer) {
                return None;
            }
            let other = &transactions[writer].name;
            let mut change = format!("{other}'s change");
            if self
                .steps
                .iter()
                .filter(|it| it.txn == Some(writer))
                .flat_map(|it| &it.effects.writes)
                .count()
                > 1
            {
                let row = sighting.write.old.as_ref().or(sighting.write.new.as_ref())?;
                change += &format!(" of {}", step.query.as_ref()?.definition().name_row(row));
            }
            Some(if sighting.is_dirty {
                format!(" That includes a change which {other} has not committed.")
            } else if sighting.is_missed
                && sighting.writer.ends_after < step.ends_after
                && step.effects.snapshot.is_some()
            {
                let why = if transactions.is_open(writer) {
                    "is not committed"
                } else {
                    "was committed later"
                };
                format!(" The {snapshot} hides {change}, which {why}.")
            } else if sighting.is_missed {
                return None;
            } else if step.effects.snapshot.is_some() {
                format!(
                    " That includes {change}, because {} has since written that row.",
                    self.name(step.session)
                )
            } else {
                format!(" It uses the newest rows, although the {snapshot} hides {change}.")
            })
        })
    }
}

fn deed(step: &Step, query: &Query) -> String {
    let written = count_rows(step.effects.writes.len());
    match (&query.action, &step.outcome) {
        (Action::Insert { .. }, _) if step.effects.writes.iter().any(|it| it.old.is_some()) => {
            format!("writes {written}, as the key is taken")
        }
        (Action::Insert { .. }, _) => format!("inserts {written}"),
        (Action::Update, _) if step.effects.writes.len() < step.effects.rows.len() => {
            format!("finds {}, and has to change {written}", count_rows(step.effects.rows.len()))
        }
        (Action::Update, _) => format!("updates {written}"),
        (Action::Delete, _) => format!("deletes {written}"),
        (action, Some(Outcome::Rows(rows))) => {
            let verb = if let Action::Lock(..) = action { "locks and reads" } else { "reads" };
            match (&rows[..], &headings(step)[..]) {
                ([], _) => "finds no row".into(),
                ([row], [heading]) => {
                    format!("{verb} {heading} = {}", row[0].literal(query.schema.dialect))
                }
                _ => format!("{verb} {}", count_rows(rows.len())),
            }
        }
        _ => "reads".into(),
    }
}
