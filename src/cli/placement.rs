//! `interleave placement`: measures consistent hashing and its alternatives, and compares them with
//! the bounds of their papers.

#![expect(clippy::disallowed_types, reason = "the cost of a lookup needs the clock of the host")]

use std::time::Instant;

use clap::Args;
use serde_json::{Value, json};

use super::progress::Progress;
use super::{Out, Verdict, values};
use crate::protocols::blocks::placement::measure::{Bound, Figures, Rival, Trial};
use crate::protocols::blocks::placement::{Server, hash};

/// The default numbers of keys and servers.
const KEYS: u64 = 1_000_000;
const SERVERS: u64 = 50;
/// The minimum number of keys for each server.
const KEYS_EACH: u64 = 100;
/// The maximum number of keys: a minute of work.
const KEYS_MAX: u64 = 20_000_000;
const SERVERS_MAX: u64 = 500;

const LEGEND: [&str; 5] = [
    "",
    "joins, leaves: keys that moved. fullest: the most that a server holds, over the mean.",
    "spread: the standard deviation, over the mean. at most: what the papers say, and five",
    "standard deviations for the keys drawn.",
    "",
];

const EXAMPLES: &str = "\
The table shows how many keys move, how evenly keys are spread, and what each method costs.

Example:
  interleave placement --keys 10000 --servers 10";

/// Compare consistent hashing with other ways to place keys on servers
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    /// The number of keys
    #[arg(long, value_name = "N", value_parser = values::positive, default_value_t = KEYS)]
    keys: u64,
    /// The number of servers
    #[arg(long, value_name = "N", value_parser = values::positive, default_value_t = SERVERS)]
    servers: u64,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

/// A scheme with its measurements.
struct Measured {
    rival: Rival,
    figures: Figures,
    joined: Bound,
    fullest: Bound,
    nanoseconds: u64,
}

/// Measures all schemes. The check fails if one of them exceeds its bounds.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let within = |flag, requested: u64, most| match requested {
        number if (2..=most).contains(&number) => Ok(number),
        number => Err(format!("`{flag} {number}`: expected 2 to {most}")),
    };
    let keys = within("--keys", options.keys, KEYS_MAX)?;
    let servers = within("--servers", options.servers, SERVERS_MAX)? as u32;
    // The bounds assume many keys on each server.
    let least = u64::from(servers) * KEYS_EACH;
    if keys < least {
        return Err(format!("`--keys {keys}`: {servers} servers need at least {least}"));
    }
    let trial = Trial { keys, servers };
    let measure = |rival: Rival| Measured {
        rival,
        figures: rival.measure(trial),
        joined: rival.joined_at_most(trial),
        fullest: rival.fullest_at_most(trial),
        nanoseconds: lookup(rival, trial),
    };
    let progress = Progress::bar("Measuring", Rival::ALL.len() as u64, "schemes");
    let all: Vec<Measured> =
        Rival::ALL.into_iter().map(measure).inspect(|_| progress.advance()).collect();
    match options.json {
        true => {
            let schemes: Vec<Value> = all.iter().map(Measured::json).collect();
            out.json(&json!({ "keys": keys, "servers": servers, "schemes": schemes }));
        }
        false => print(trial, &all, out),
    }
    Ok(if all.iter().all(Measured::well) { Verdict::Good } else { Verdict::Bad })
}

impl Measured {
    /// Returns true if the scheme keeps its bounds.
    fn well(&self) -> bool {
        self.figures.joined <= self.joined.most && self.figures.fullest <= self.fullest.most
    }

    fn json(&self) -> Value {
        let bound = |bound: Bound| json!({ "ppm": bound.most, "source": bound.source });
        json!({
            "scheme": self.rival.word(),
            "moved_join_ppm": self.figures.joined,
            "moved_join_at_most": bound(self.joined),
            "moved_leave_ppm": self.figures.left,
            "max_over_mean_ppm": self.figures.fullest,
            "max_over_mean_at_most": bound(self.fullest),
            "deviation_over_mean_ppm": self.figures.spread,
            "table_bytes": self.figures.bytes,
            "lookup_ns": self.nanoseconds,
            "within_bounds": self.well(),
        })
    }
}

fn print(Trial { keys, servers }: Trial, all: &[Measured], out: &mut Out) {
    let newcomer = percent(1_000_000 / u64::from(servers + 1));
    out.line(format!(
        "{keys} keys on {servers} servers. Another joins: its even share is {newcomer}."
    ));
    let share = percent(1_000_000 / u64::from(servers));
    out.line(format!("One in the middle leaves: its even share was {share}.\n"));
    let head = ["joins", "at most", "leaves", "fullest", "at most", "spread", "bytes", "lookup"];
    out.line(row("scheme", head));
    for Measured { rival, figures, joined, fullest, nanoseconds } in all {
        let cells = [
            &percent(figures.joined),
            &percent(joined.most.min(1_000_000)),
            &percent(figures.left),
            &times(figures.fullest),
            &times(fullest.most),
            &percent(figures.spread),
            &figures.bytes.to_string(),
            &format!("{nanoseconds} ns"),
        ];
        out.line(row(rival.word(), cells.map(String::as_str)));
    }
    LEGEND.iter().for_each(|line| out.line(line));
    for measured in all {
        let (word, joined, fullest) = (measured.rival.word(), measured.joined, measured.fullest);
        out.line(format!("{word}: {}. Fullest: {}.", joined.source, fullest.source));
        if !measured.well() {
            out.line(format!("{word} is out of its bounds"));
        }
    }
}

/// The time in nanoseconds to place a key, including building the tables: the best of three.
fn lookup(rival: Rival, trial: Trial) -> u64 {
    let servers: Vec<Server> = (0..trial.servers).map(|id| Server { id, weight: 1 }).collect();
    let keys: Vec<u64> = (0..trial.keys).map(|key| hash(&key.to_le_bytes(), 1)).collect();
    let time = || {
        let start = Instant::now();
        std::hint::black_box(rival.place(&servers, &keys));
        start.elapsed().as_nanos() as u64 / trial.keys
    };
    (0..3).map(|_| time()).min().unwrap_or_default()
}

fn row(scheme: &str, cells: [&str; 8]) -> String {
    let mut line = format!("{scheme:<11}");
    cells.iter().for_each(|cell| line.push_str(&format!("{cell:>10}")));
    line
}

fn percent(ppm: u64) -> String {
    format!("{}.{:03} %", ppm / 10_000, ppm % 10_000 / 10)
}

fn times(ppm: u64) -> String {
    format!("{}.{:04}", ppm / 1_000_000, ppm % 1_000_000 / 100)
}
