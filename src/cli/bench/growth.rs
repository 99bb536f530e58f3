//! `interleave bench --growth`: how time and memory grow with the number of requests.

use serde_json::{Value, json};

use super::{Options, seconds};
use crate::cli::progress::Progress;
use crate::cli::{Out, Verdict};
use crate::fuzz;
use crate::protocols::Entry;
use crate::scenario::Scenario;
use crate::scenario::run::check_limits;
use crate::sim::memory;
use crate::sim::session::Watch;

/// The number of requests of the short run.
const REQUESTS: u64 = 1_000;
/// The long run has this many times as many.
const FACTOR: u64 = 10;
/// The long run may cost this many times as much.
const MAX_RATIO: f64 = 15.0;
/// Each time is the best of this many measurements.
const ROUNDS: u32 = 3;
/// A measurement repeats a run for at least this many seconds, because the system counts processor
/// time in steps of some milliseconds.
const SHORTEST_ROUND: f64 = 0.05;
/// The number of events between two readings of the memory in use.
const AT_ONCE: u64 = 64;

/// The loads: all servers are up, or one is down during most requests.
const LOADS: [(&str, bool); 2] = [("steady", false), ("absence", true)];

/// What a run costs, with all properties checked.
struct Cost {
    seconds: f64,
    peak_bytes: usize,
    /// Why the run ended early, if it did.
    stopped: Option<&'static str>,
}

/// Measures each protocol under each load. The verdict is bad if a cost grows too fast.
pub fn run(entries: &'static [Entry], options: &Options, out: &mut Out) -> Result<Verdict, String> {
    if options.events.is_some() {
        return Err("`--events` cannot be combined with `--growth`".to_string());
    }
    let (mut rows, mut verdict) = (Vec::new(), Verdict::Good);
    let progress = Progress::bar("Measuring", (entries.len() * LOADS.len()) as u64, "loads");
    for (entry, (load, absence)) in entries.iter().flat_map(|entry| LOADS.map(|it| (entry, it))) {
        let short = measure(&fuzz::steady(entry, REQUESTS, absence))?;
        let long = measure(&fuzz::steady(entry, FACTOR * REQUESTS, absence))?;
        let time = long.seconds / short.seconds;
        let memory = long.peak_bytes as f64 / short.peak_bytes.max(1) as f64;
        let too_fast = (time.max(memory) > MAX_RATIO).then_some("it grows too fast");
        let failure = long.stopped.or(too_fast);
        if failure.is_some() {
            verdict = Verdict::Bad;
        }

        let id = entry.info.id;
        if options.json {
            rows.push(json!({
                "protocol": id,
                "load": load,
                "seconds": [short.seconds, long.seconds],
                "peak_bytes": [short.peak_bytes, long.peak_bytes],
                "time_ratio": time,
                "memory_ratio": memory,
                "failure": failure,
            }));
        } else {
            let (ms, megabytes) = (long.seconds * 1e3, long.peak_bytes as f64 / 1e6);
            let failure = failure.map_or(String::new(), |why| format!("; {why}"));
            out.line(format!(
                "{id}, {load}: {time:.1} times the time ({ms:.0} ms), \
                 {memory:.1} times the memory ({megabytes:.1} MB){failure}"
            ));
        }
        out.finish()?;
        progress.advance();
    }
    if options.json {
        out.json(&Value::Array(rows));
    }
    Ok(verdict)
}

/// The cost of one run.
fn measure(scenario: &Scenario) -> Result<Cost, String> {
    let (mut best, mut result) = (f64::INFINITY, Ok((0, None)));
    let (mut repeats, mut rounds) = (1, 0);
    while rounds < ROUNDS {
        let taken = seconds(|| (0..repeats).for_each(|_| result = run_once(scenario)));
        if taken < SHORTEST_ROUND {
            repeats *= 2;
        } else {
            best = best.min(taken / f64::from(repeats));
            rounds += 1;
        }
    }
    result.map(|(peak_bytes, stopped)| Cost { seconds: best, peak_bytes, stopped })
}

/// Returns the most bytes that the run had in use, and why it ended early, if it did.
fn run_once(scenario: &Scenario) -> Result<(usize, Option<&'static str>), String> {
    let before = memory::used();
    let mut session = scenario.start(Watch::PROPERTIES)?;
    let (mut peak, mut stopped) = (memory::used(), None);
    while stopped.is_none() && session.run_to(scenario.until, AT_ONCE) >= AT_ONCE {
        peak = peak.max(memory::used());
        stopped = check_limits(&mut *session).err();
    }
    Ok((peak.saturating_sub(before), stopped))
}
