//! Schedules in the notation of textbooks, such as `r1(x) w2(x) c2 w1(x) c1`.
//!
//! A schedule becomes an ordinary scenario with a client for each transaction. It is the order in which
//! the statements are *asked*: if one has to wait, the later ones of its transaction wait behind it.

mod notation;
mod picture;
mod plan;
mod script;
mod summary;
#[cfg(test)]
mod tests;

use interleave_scenario::{FullScenario, parse_full};
pub use picture::picture;
use plan::Plan;

#[doc(hidden)]
pub use {
    notation::{STEPS_MAX, TRANSACTIONS_MAX},
    plan::ROWS_MAX,
};

/// The levels of `mvcc`, and then the engine that has no levels.
pub const LEVELS: &[&str] = &[
    "read_uncommitted",
    "read_committed",
    "repeatable_read",
    "snapshot",
    "serializable_locks",
    "serializable_ssi",
    TIMESTAMP_ORDERING,
];

/// The engines that the page must have loaded before it asks for [`Schedule::outcomes`].
pub const ENGINES: [&str; 2] = [MVCC, TIMESTAMP_ORDERING];

const MVCC: &str = "mvcc";
const TIMESTAMP_ORDERING: &str = "timestamp_ordering";

/// The fields of the form, as they are typed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Schedule {
    /// `r1(x) w2(x=5) c2`. Without a value, Ti writes i. A transaction without an end commits after the
    /// last step.
    pub steps: String,
    /// One of [`LEVELS`].
    pub level: String,
    /// `x=10 y=20`. Any other key starts with the value that a read states, or with 0.
    pub rows: String,
    /// `150 200` in the order of the transactions' numbers, or `T1=150 T2=200`. If it is empty, Ti has
    /// timestamp i; in a schedule with begin steps, the timestamps follow the order of the starts.
    pub timestamps: String,
}

/// What a schedule does at one level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// One of [`LEVELS`].
    pub level: &'static str,
    /// The reads, waits and aborts, the final rows and the verdict, in short sentences.
    pub summary: String,
}

impl Schedule {
    /// Returns the scenario. The error says which field is wrong, where and why.
    pub fn text(&self) -> Result<String, String> {
        if !LEVELS.contains(&self.level.as_str()) {
            return Err(format!("Level: expected one of {}.", LEVELS.join(", ")));
        }
        Ok(script::write(&Plan::of(self)?, &self.level))
    }

    /// Reads a scenario back. Returns `None` if [`Schedule::text`] would lose anything but its title,
    /// captions, comments and expectations.
    pub fn of(scenario: &FullScenario) -> Option<Schedule> {
        let schedule = script::read(scenario)?;
        let written = parse_full(&schedule.text().ok()?).ok()?;
        let is_same = written.setup == scenario.setup
            && written.stage == scenario.stage
            // A link lasts for as long as its sender has played.
            && written.until <= scenario.until
            && scenario.poster.is_none()
            && scenario.beside.is_none()
            && !scenario.document.lines().iter().any(|line| is_direction(line));
        is_same.then_some(schedule)
    }

    /// Drops the start values and the timestamps that were meant for earlier steps.
    pub(crate) fn drop_leftovers(&mut self) {
        let bare = Schedule { steps: self.steps.clone(), ..Schedule::default() };
        let stated = Plan::of(&bare).map(|plan| plan.rows).unwrap_or_default();
        // The steps have this key, and state no start value for it.
        let is_open = |row: &&str| {
            let key = row.split('=').next().unwrap_or_default();
            stated.iter().any(|(own, value)| own == key && *value == 0)
        };
        self.rows = Vec::from_iter(self.rows.split(' ').filter(is_open)).join(" ");
        if Plan::of(self).is_err() {
            self.timestamps.clear();
        }
    }

    /// Runs the schedule at its level.
    pub(crate) fn summary(&self) -> Result<String, String> {
        summary::of_run(&Plan::of(self)?, &self.level)
    }

    /// Runs the schedule at each of the [`LEVELS`].
    pub fn outcomes(&self) -> Result<Vec<Outcome>, String> {
        let plan = Plan::of(self)?;
        let mut outcomes = Vec::new();
        for &level in LEVELS {
            outcomes.push(Outcome { level, summary: summary::of_run(&plan, level)? });
        }
        Ok(outcomes)
    }
}

fn is_direction(line: &str) -> bool {
    let first = line.split(|it: char| it.is_whitespace() || it == '>').find(|it| !it.is_empty());
    first.is_some_and(|it| it.eq_ignore_ascii_case("show") || it.eq_ignore_ascii_case("hide"))
}
