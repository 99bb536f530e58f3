//! `interleave anomalies`: finds the anomalies that each isolation level allows.

use clap::Args;
use serde_json::{Value, json};

use super::progress::Progress;
use super::values::{self, with_nearest};
use super::{Out, Verdict};
use crate::fuzz::anomalies::{self, Level, SEEDS, Table};
use crate::parallel;
use crate::protocols::{self, CATALOG, Entry};
use crate::scenario::diagnostic::{one_of, quote};

const EXAMPLES: &str = "\
Example:
  interleave anomalies mvcc --seeds 20";

/// Find the anomalies that each isolation level of a protocol allows
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    /// A protocol: it must have isolation levels, as `mvcc` does
    protocol: String,
    /// The number of random runs at each level
    #[arg(long, value_name = "N", value_parser = values::positive, default_value_t = SEEDS)]
    seeds: u64,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

/// Runs every level of a protocol and prints the table.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let word = options.protocol.as_str();
    let levels = |entry: &&Entry| entry.service.promise.info().transactions;
    let known: Vec<&str> = CATALOG
        .iter()
        .filter(levels)
        .filter(|it| anomalies::levels(it).is_some())
        .map(|entry| entry.info.id)
        .collect();
    let entry = protocols::find(word).ok_or_else(|| {
        let ids = values::protocol_ids();
        with_nearest(format!("there is no protocol {}", quote(word)), word, &ids, &one_of(&known))
    })?;
    let seeds = options.seeds;
    let levels = Some(entry).filter(levels).and_then(anomalies::levels);
    let levels = levels.ok_or_else(|| {
        format!("{} has no isolation levels; expected {}", entry.info.id, one_of(&known))
    })?;
    let mut table = Table { param: levels.param, rows: Vec::new() };
    let runs = seeds.saturating_mul(levels.levels.len() as u64);
    let progress = Progress::bar("Finding anomalies", runs, "runs");
    let run = |level: &Level| level.run_seeds((0..seeds).inspect(|_| progress.advance()));
    parallel::for_each(&levels.levels, run, |row| table.rows.push(row));

    match options.json {
        true => out.json(&to_json(&table, seeds)),
        false => out.text(&table.to_markdown()),
    }
    let mut good = true;
    for row in &table.rows {
        if let Some((seed, why)) = &row.broken {
            good = false;
            super::remark(&format!("{} breaks its promise with seed {seed}: {why}", row.word));
        }
    }
    Ok(if good { Verdict::Good } else { Verdict::Bad })
}

fn to_json(table: &Table, seeds: u64) -> Value {
    let rows = table.rows.iter().map(|row| {
        json!({
            "level": row.word,
            "promise": row.promise.info().id,
            "shown": row.shown.iter().map(|kind| kind.id()).collect::<Vec<_>>(),
            "kept": row.broken.is_none(),
        })
    });
    json!({ "parameter": table.param, "seeds": seeds, "levels": rows.collect::<Vec<_>>() })
}
