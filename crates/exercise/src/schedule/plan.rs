//! A schedule whose fields are checked, and completed with what textbooks leave unsaid.

use super::Schedule;
use super::notation::{self, Step, Verb};

pub const ROWS_MAX: usize = 12;
const TIMESTAMP_MAX: u32 = 1_000_000;

pub struct Plan {
    /// The steps of the schedule, and then a commit for each transaction without an end.
    pub steps: Vec<Step>,
    /// How many of them the schedule has.
    pub typed: usize,
    /// The numbers of the transactions, in rising order, which is that of their clients.
    pub transactions: Vec<u32>,
    pub rows: Vec<(String, i64)>,
    /// The given timestamp of each transaction, or none at all.
    pub timestamps: Vec<u32>,
}

impl Plan {
    pub fn of(schedule: &Schedule) -> Result<Plan, String> {
        let mut steps = notation::parse(&schedule.steps)?;
        if steps.iter().all(|step| step.key.is_empty()) {
            return Err("A schedule needs a read or a write, as in r1(x) w2(x) c2 w1(x) c1.".into());
        }
        let rows = rows(&schedule.rows, &mut steps).map_err(|why| format!("Rows: {why}."))?;
        let transactions = notation::transactions(&steps);
        let timestamps = timestamps(&schedule.timestamps, &transactions)
            .map_err(|why| format!("Timestamps: {why}."))?;

        let typed = steps.len();
        for &transaction in &transactions {
            if !steps.iter().any(|step| step.transaction == transaction && step.ends()) {
                steps.push(Step {
                    verb: Verb::Commit,
                    transaction,
                    key: String::new(),
                    value: None,
                });
            }
        }
        Ok(Plan { steps, typed, transactions, rows, timestamps })
    }
}

/// Returns the given rows, and then the other rows of the steps. Steps that name versions get the keys
/// and the values of those.
fn rows(text: &str, steps: &mut [Step]) -> Result<Vec<(String, i64)>, String> {
    let mut rows = Vec::new();
    for word in words(text) {
        let pair = word.split_once('=').and_then(|(key, value)| Some((key, value.parse().ok()?)));
        let (key, value) =
            pair.ok_or_else(|| format!("`{word}` is not a key and a whole number, as in x=10"))?;
        add_row(&mut rows, key, value)?;
    }

    let are_keys = steps.iter().any(|step| value_of(&rows, &step.key).is_some());
    let initial_reads =
        if !are_keys && names_versions(steps) { strip_versions(steps) } else { Vec::new() };
    for step in steps.iter().filter(|step| !step.key.is_empty()) {
        if value_of(&rows, &step.key).is_none() {
            add_row(&mut rows, &step.key, stated_start(steps, &step.key).unwrap_or(0))?;
        }
    }
    for place in initial_reads {
        steps[place].value = steps[place].value.or(value_of(&rows, &steps[place].key));
    }
    Ok(rows)
}

fn value_of(rows: &[(String, i64)], key: &str) -> Option<i64> {
    rows.iter().find(|(known, _)| known == key).map(|(_, value)| *value)
}

fn add_row(rows: &mut Vec<(String, i64)>, key: &str, value: i64) -> Result<(), String> {
    notation::check_key(key)?;
    match rows.iter().find(|(known, _)| known.eq_ignore_ascii_case(key)) {
        Some((known, _)) if known == key => return Err(format!("`{key}` is given twice")),
        Some((known, _)) => return Err(format!("`{known}` and `{key}` differ only in capitals")),
        None if rows.len() == ROWS_MAX => {
            return Err(format!("a schedule has at most {ROWS_MAX} keys"));
        }
        None => rows.push((key.to_string(), value)),
    }
    Ok(())
}

/// The first value that a read of the key states, and that no earlier write explains.
fn stated_start(steps: &[Step], key: &str) -> Option<i64> {
    let mut written = Vec::new();
    for step in steps.iter().filter(|step| step.key == key) {
        if step.verb == Verb::Write {
            written.push(step.written());
        } else if step.value.is_some_and(|value| !written.contains(&value)) {
            return step.value;
        }
    }
    None
}

/// Returns true for a multiversion history such as `r1(x0) w1(x1) r2(x1)`: each write names the
/// version of its transaction, and each read names version 0 or an earlier write.
fn names_versions(steps: &[Step]) -> bool {
    steps.iter().enumerate().all(|(place, step)| match step.verb {
        Verb::Write => split_version(&step.key).1 == Some(step.transaction),
        Verb::Read => {
            split_version(&step.key).1 == Some(0)
                || last_write(&steps[..place], &step.key).is_some()
        }
        Verb::Begin | Verb::Commit | Verb::Abort => true,
    })
}

/// Lets each read state the value of its version, and returns the places of those that read version 0.
fn strip_versions(steps: &mut [Step]) -> Vec<usize> {
    let mut initial_reads = Vec::new();
    for place in (0..steps.len()).rev() {
        let written = last_write(&steps[..place], &steps[place].key);
        let step = &mut steps[place];
        match (step.verb, written) {
            (Verb::Read, None) => initial_reads.push(place),
            (Verb::Read, _) => step.value = step.value.or(written),
            _ => {}
        }
        step.key = split_version(&step.key).0.to_string();
    }
    initial_reads
}

fn split_version(item: &str) -> (&str, Option<u32>) {
    let key = item.trim_end_matches(|it: char| it.is_ascii_digit());
    (key.trim_end_matches('_'), item[key.len()..].parse().ok())
}

fn last_write(steps: &[Step], key: &str) -> Option<i64> {
    steps.iter().rfind(|step| step.verb == Verb::Write && step.key == key).map(Step::written)
}

/// Reads `150 200`, `T2=200 T1=150` or `TS(T1)=150 TS(T2)=200`.
fn timestamps(text: &str, transactions: &[u32]) -> Result<Vec<u32>, String> {
    let words = words(text);
    if !words.is_empty() && words.len() != transactions.len() {
        return Err(format!("expected {}, one for each transaction", transactions.len()));
    }
    let mut timestamps = vec![0; words.len()];
    for (mut place, word) in words.iter().enumerate() {
        let (name, number) = word.split_once('=').unwrap_or(("", word));
        if !name.is_empty() {
            let named = name.trim_matches(|it| "TtSs_()".contains(it)).parse().ok();
            let found = transactions.iter().position(|it| Some(*it) == named);
            place = found.ok_or_else(|| format!("the schedule has no transaction `{name}`"))?;
        }
        let Ok(timestamp @ 1..=TIMESTAMP_MAX) = number.parse() else {
            return Err(format!("`{number}` is not a number from 1 to {TIMESTAMP_MAX}"));
        };
        if timestamps[place] != 0 {
            return Err(format!("T{} has two", transactions[place]));
        }
        if timestamps.contains(&timestamp) {
            return Err(format!("two transactions have {timestamp}"));
        }
        timestamps[place] = timestamp;
    }
    Ok(timestamps)
}

/// Splits a list at spaces, commas and semicolons, except beside `=`.
fn words(text: &str) -> Vec<String> {
    let text: String = text.chars().map(notation::plain).collect();
    let text = Vec::from_iter(text.split('=').map(str::trim)).join("=");
    let words = text.split(|it: char| it.is_whitespace() || it == ',' || it == ';');
    words.filter(|word| !word.is_empty()).map(String::from).collect()
}
