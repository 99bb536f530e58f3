//! Finds by experiment which anomalies each isolation level allows.
//!
//! A transactional protocol has a parameter that selects the isolation level. For each level, many
//! seeds run sessions on the same few rows, and the checker reports every anomaly in the clients'
//! histories, forbidden or not.

use crate::fuzz;
use interleave_catalog::Entry;
use interleave_check::Limits;
use interleave_check::isolation::Kind;
use interleave_check::turns::finish;
use interleave_model::sort::SortShort;
use interleave_model::spec::Consistency;
use interleave_scenario::Scenario;
use interleave_scenario::run;
use interleave_sim::HistoryChecker;
use interleave_sim::info::{ParamKind, ParamValue};
use interleave_sim::session::Watch;

/// How many seeds run for each level: enough to show every anomaly that the level allows.
pub const SEEDS: u64 = 1_000;

/// How many states the checker may try for one history.
const STATES: u64 = 50_000;

/// The anomalies in the rows of the table, in the order of the literature.
pub const ANOMALIES: [Kind; 10] = [
    Kind::G0,
    Kind::G1a,
    Kind::G1b,
    Kind::G1c,
    Kind::Otv,
    Kind::Pmp,
    Kind::P4,
    Kind::GSingle,
    Kind::G2Item,
    Kind::G2,
];

/// The table.
#[derive(Clone, Debug)]
pub struct Table {
    /// The parameter that chooses the level.
    pub param: &'static str,
    /// The anomalies that each level allows, the weakest level first.
    pub rows: Vec<Row>,
}

/// The anomalies that one level allows.
#[derive(Clone, Debug)]
pub struct Row {
    /// The parameter's value.
    pub word: &'static str,
    /// The consistency model that the level promises.
    pub promise: Consistency,
    /// The anomalies that some history shows.
    pub shown: Vec<Kind>,
    /// The seed of a history that violates the promise, and the reason. `None` if no history does.
    pub broken: Option<(u64, String)>,
}

/// The isolation levels of a protocol.
pub struct Levels {
    /// The parameter that chooses the level.
    pub param: &'static str,
    /// The levels, the weakest promise first.
    pub levels: Vec<Level>,
}

/// An isolation level of a protocol.
pub struct Level {
    entry: &'static Entry,
    /// The index of the parameter.
    place: usize,
    word: &'static str,
    promise: Consistency,
}

/// Returns the isolation levels of a protocol, or `None` if no parameter chooses one.
pub fn levels(entry: &'static Entry) -> Option<Levels> {
    for (place, param) in entry.info.params.iter().enumerate() {
        let ParamKind::Choice { words } = param.kind else { continue };
        let level = |word: &&'static str| {
            let promise = scenario(entry, place, word, 0).start(Watch::RAW).ok()?.promise();
            Some(Level { entry, place, word, promise })
        };
        let mut levels: Vec<Level> = words.iter().map(level).collect::<Option<_>>()?;
        if levels.iter().any(|level| level.promise != levels[0].promise) {
            levels.sort_short_by_key(|level| level.promise as u8);
            return Some(Levels { param: param.name, levels });
        }
    }
    None
}

/// Runs every level of a protocol. Returns `None` if it has none.
pub fn table(entry: &'static Entry, seeds: u64) -> Option<Table> {
    let Levels { param, levels } = levels(entry)?;
    Some(Table { param, rows: levels.iter().map(|level| level.run(seeds)).collect() })
}

fn scenario(entry: &'static Entry, place: usize, word: &'static str, seed: u64) -> Scenario {
    let mut scenario = fuzz::sessions(entry, seed);
    scenario.setup.params.values[place] = ParamValue::Choice(word);
    scenario
}

impl Level {
    /// Runs that many seeds.
    pub fn run(&self, seeds: u64) -> Row {
        self.run_seeds(0..seeds)
    }

    /// Runs these seeds.
    pub fn run_seeds(&self, seeds: impl Iterator<Item = u64>) -> Row {
        let Level { entry, place, word, promise } = *self;
        let mut row = Row { word, promise, shown: Vec::new(), broken: None };
        for seed in seeds {
            let scenario = scenario(entry, place, word, seed);
            let Ok(mut session) = scenario.start(Watch::RAW) else { continue };
            let _ = run::advance(&mut *session, scenario.until);
            let limits = Limits { states: STATES };
            let judgement = finish(session.judge_with(HistoryChecker::link(), promise, limits));
            for &kind in &judgement.shown {
                if !row.shown.contains(&kind) {
                    row.shown.push(kind);
                }
            }
            if judgement.kept == Some(false) && row.broken.is_none() {
                row.broken = Some((seed, judgement.because()));
            }
        }
        row
    }
}

impl Table {
    /// Returns the table as Markdown for the documentation, with a row for each anomaly.
    pub fn to_markdown(&self) -> String {
        let words = self.rows.iter().map(|row| format!(" `{}` |", row.word));
        let mut text = format!("| |{}\n|---|", words.collect::<String>());
        text.push_str(&"---|".repeat(self.rows.len()));
        text.push('\n');
        for kind in ANOMALIES {
            let cells = self.rows.iter().map(|row| match row.shown.contains(&kind) {
                true => " happens |",
                false => " – |",
            });
            let cells = cells.collect::<String>();
            text.push_str(&format!("| {}, {} |{cells}\n", kind.id(), kind.title()));
        }
        text
    }
}
