//! `interleave fuzz`: runs scenarios with random faults and reports violations.

use std::cell::Cell;
use std::path::Path;
use std::sync::Mutex;
use std::{panic, process};

use clap::Args;
use serde_json::{Value, json};

use super::progress::Progress;
use super::values::{self, with_nearest};
use super::{Out, Verdict, fuzz_code, remark};
use crate::fuzz;
use crate::fuzz::progress::{Stall, StressTrial, Trial};
use crate::fuzz::shrink;
use crate::fuzz::user_code::{self, Plan};
use crate::fuzz::{Examination, Violation};
use crate::parallel;
use crate::protocols::blocks::phrases::counted;
use crate::protocols::{self, CATALOG, Entry};
use crate::scenario::diagnostic::{one_of, quote, words_of};
use crate::scenario::{Scenario, run};
use crate::sim::info::{Info, PropertyKind};
use crate::sim::session::Watch;
use crate::types::Span;

/// The number of seeds that run before the results are checked. The report does not depend on the
/// number of processors.
const AT_ONCE: u64 = 64;
/// At most this many of their violations are shrunk. The shortest one is reported.
const MAX_SHRUNK: usize = 4;

/// One of this many short seeds also has a trial of progress, which takes as long as many runs.
const SEEDS_PER_TRIAL: u64 = 32;
/// One of this many short seeds also has a stress trial, which takes longer still.
const SEEDS_PER_STRESS_TRIAL: u64 = 1_024;
/// With `--progress`, one of this many seeds has a stress trial.
const TRIALS_PER_STRESS_TRIAL: u64 = 4;

/// The word for every protocol.
pub const ALL: &str = "all";

const EXAMPLES: &str = "\
Examples:
  interleave fuzz all --seeds 10
  interleave fuzz ping --flaw answer_unasked > found.scenario
  interleave fuzz own_broadcast --faults none,messages --seeds 5";

/// Inject random faults, and print a violation as a minimal scenario
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    /// What to test: a built-in protocol, or `all` for every built-in protocol. To test your own
    /// code, give a workload such as `own_kv`, or a scenario with JavaScript or a WASI module
    #[arg(value_name = "PROTOCOL|all")]
    protocol: String,
    #[arg(long, value_name = "N", value_parser = values::positive, help = format!(
        "The number of runs. A built-in protocol gets {} runs by default, or {} with `--long` or \
         `--progress`. Your own code gets this many runs for each kind of fault, by default {}",
        fuzz::SEEDS,
        fuzz::LONG_SEEDS,
        user_code::RUNS,
    ))]
    seeds: Option<u64>,
    /// The seed of the first run
    #[arg(long, value_name = "S", value_parser = values::number, default_value_t = 0)]
    first: u64,
    /// Switch on a flaw, which breaks one rule of the protocol. `interleave list PROTOCOL` lists
    /// the flaws
    #[arg(long, value_name = "F")]
    flaw: Option<String>,
    /// Use long runs, in which clients make at least 1,000 requests. One node misses most of them
    #[arg(long)]
    long: bool,
    /// Check only progress: the protocol must work without faults, and must recover from faults
    /// while requests continue
    #[arg(long, conflicts_with_all = ["long", "flaw"])]
    progress: bool,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    own: fuzz_code::Options,
}

/// Fuzzes one protocol or all.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    if names_code(&options.protocol) {
        if options.long || options.progress || options.flaw.is_some() {
            return Err("your own code takes none of `--long`, `--progress` and `--flaw`".into());
        }
        let runs = options.seeds.map_or(Ok(user_code::RUNS), u32::try_from);
        let runs = runs.map_err(|_| format!("`--seeds` is at most {}", u32::MAX))?;
        let mut plan = Plan::default();
        plan.runs = runs;
        plan.first_seed = options.first;
        return fuzz_code::run(&options.protocol, options.own, plan, options.json, out);
    }
    if options.own.is_used() {
        let workloads = one_of(&words_of(protocols::WORKLOADS, |listing| listing.id));
        return Err(format!("`--code` and `--faults` need a scenario with code, or {workloads}"));
    }
    let entries = match options.protocol.as_str() {
        ALL => CATALOG,
        word => std::slice::from_ref(values::protocol(word, &[ALL])?),
    };
    let flaw = match (&options.flaw, entries) {
        (None, _) => None,
        (Some(flaw), [entry]) => Some(find_flaw(entry.info, flaw)?),
        (Some(_), _) => return Err("`--flaw` needs one protocol, not `all`".to_string()),
    };
    name_seed_of_panic(options.json);
    let mut verdict = Verdict::Good;
    let mut reports = Vec::new();
    let usual = if options.long || options.progress { fuzz::LONG_SEEDS } else { fuzz::SEEDS };
    let seeds = options.seeds.unwrap_or(usual);
    let progress = Progress::bar("", seeds.saturating_mul(entries.len() as u64), "seeds");
    progress.log_without_terminal();
    for entry in entries {
        let campaign = Campaign::run(entry, &options, flaw, seeds, &progress)?;
        verdict = verdict.max(campaign.verdict());
        for warning in campaign.counterexample.iter().flat_map(|found| &found.warnings) {
            remark(&format!("{}: warning: {warning}", entry.info.id));
        }
        match options.json {
            true => reports.push(campaign.to_json()),
            false => campaign.print(options.progress, out),
        }
        out.finish()?;
    }
    if options.json {
        out.json(&Value::Array(reports));
    }
    Ok(verdict)
}

/// Returns true for a workload, and for a word that can only be a file or a link.
fn names_code(word: &str) -> bool {
    match protocols::find(word) {
        Some(entry) => entry.runs_code(),
        None => {
            word == "-" || word.contains(['.', '/']) || word != ALL && Path::new(word).is_file()
        }
    }
}

fn find_flaw(info: &Info, word: &str) -> Result<usize, String> {
    let ids = words_of(info.flaws, |flaw| flaw.id);
    ids.iter().position(|id| *id == word).ok_or_else(|| {
        let message = format!("{} has no flaw {}", info.id, quote(word));
        with_nearest(message, word, &ids, &one_of(&ids))
    })
}

/// Generates and examines the scenario of a seed. A second run without the checks must be the same.
fn try_seed(
    id: &'static str,
    seed: u64,
    generate: impl Fn(u64) -> Scenario,
) -> Result<Examination, String> {
    TRIED.set(Some((id, seed)));
    let scenario = generate(seed);
    let examination = fuzz::examine(&scenario)?;
    let mut again = scenario.start(Watch::RAW)?;
    let _ = run::advance(&mut *again, scenario.until);
    match (again.step_count(), again.digest()) {
        same if same == (examination.found.steps, examination.found.digest) => Ok(examination),
        _ => Err(format!("seed {seed} of {id} gave two different runs: this is a bug")),
    }
}

/// What has come of a seed's trial of progress.
enum Tried {
    Skipped,
    Passed,
    Stalled(Box<Trial>, Stall),
    StalledUnderStress(Box<StressTrial>, Stall),
}

fn try_stress(entry: &'static Entry, seed: u64) -> Result<Tried, String> {
    TRIED.set(Some((entry.info.id, seed)));
    let Some(trial) = StressTrial::new(entry, seed) else { return Ok(Tried::Skipped) };
    let stalled = trial.stall()?.map(|stall| Tried::StalledUnderStress(Box::new(trial), stall));
    Ok(stalled.unwrap_or(Tried::Passed))
}

fn try_progress(entry: &'static Entry, seed: u64) -> Result<Tried, String> {
    TRIED.set(Some((entry.info.id, seed)));
    let Some(trial) = Trial::new(entry, seed) else { return Ok(Tried::Skipped) };
    Ok(trial.stall()?.map_or(Tried::Passed, |stall| Tried::Stalled(Box::new(trial), stall)))
}

thread_local! {
    /// The protocol and the seed that this thread is trying.
    static TRIED: Cell<Option<(&'static str, u64)>> = const { Cell::new(None) };
}

/// Lets a panic end the program with an error that names its seed. A release build does not unwind,
/// so the panic cannot be caught.
fn name_seed_of_panic(json: bool) {
    let print_panic = panic::take_hook();
    panic::set_hook(Box::new(move |info| {
        print_panic(info);
        let Some((id, seed)) = TRIED.get() else { return };
        // Other threads that panic wait here for the end.
        static FIRST: Mutex<()> = Mutex::new(());
        let _first = FIRST.lock();
        let message = format!("seed {seed} of {id} caused a panic: this is a bug");
        if json {
            let mut out = Out::new();
            out.json(&json!({ "error": message }));
            out.flush();
        }
        remark(&message);
        process::exit(2);
    }));
}

/// Many seeds of one protocol.
struct Campaign {
    info: &'static Info,
    long: bool,
    seeds: u64,
    /// The number of runs that were too large to check.
    undecided: u64,
    /// The number of runs whose history, and whose recovery, came to a verdict.
    histories: u64,
    recoveries: u64,
    /// The number of trials of progress.
    trials: u64,
    events: u64,
    notes_reached: u128,
    reached: u128,
    counterexample: Option<Counterexample>,
}

struct Counterexample {
    seed: u64,
    /// The number of actions.
    lines: usize,
    name: String,
    at: u64,
    because: String,
    text: String,
    warnings: Vec<String>,
}

impl Counterexample {
    /// Shrinks a scenario that violates a property.
    fn of(scenario: &Scenario, violation: &Violation) -> Counterexample {
        let (small, violation) = shrink::shrink(scenario, violation);
        Counterexample {
            seed: scenario.setup.seed,
            lines: small.setup.script.len(),
            name: violation.kind.name(scenario.entry.info),
            at: violation.at,
            text: fuzz::as_counterexample(&small, &violation).to_text(),
            because: with_names(&small, violation.because),
            warnings: small.warnings(),
        }
    }

    /// Shrinks a trial, if it has failed.
    fn of_trial(tried: Tried) -> Option<Counterexample> {
        let (small, stall) = match tried {
            Tried::Skipped | Tried::Passed => return None,
            Tried::Stalled(trial, stall) => {
                let (trial, stall) = trial.shrink(stall);
                (trial.scenario(&stall), stall)
            }
            Tried::StalledUnderStress(trial, stall) => {
                let (trial, stall) = trial.shrink(stall);
                (trial.scenario(&stall), stall)
            }
        };
        Some(Counterexample {
            seed: small.setup.seed,
            lines: small.setup.script.len(),
            name: stall.check.name().to_string(),
            at: stall.at,
            text: small.to_text(),
            because: with_names(&small, stall.because),
            warnings: Vec::new(),
        })
    }
}

/// Puts the names of a design's nodes into a sentence, since its text has no ids.
fn with_names(scenario: &Scenario, sentence: String) -> String {
    match scenario.start(Watch::RAW) {
        Ok(session) if scenario.entry.is_composed() => session.cast().retell(&sentence),
        _ => sentence,
    }
}

impl Campaign {
    fn run(
        entry: &'static Entry,
        options: &Options,
        flaw: Option<usize>,
        count: u64,
        progress: &Progress,
    ) -> Result<Campaign, String> {
        let info = entry.info;
        progress.describe(|| format!("Fuzzing {}", info.id));
        let mut campaign = Campaign {
            info,
            long: options.long,
            seeds: 0,
            undecided: 0,
            histories: 0,
            recoveries: 0,
            trials: 0,
            events: 0,
            notes_reached: 0,
            reached: 0,
            counterexample: None,
        };
        let mut done = 0;
        while done < count && campaign.counterexample.is_none() {
            let end = count.min(done + AT_ONCE);
            let mut seeds: Vec<u64> =
                (done..end).map(|place| options.first.wrapping_add(place)).collect();
            if options.progress {
                campaign.seeds += seeds.len() as u64;
                seeds.iter().for_each(|_| progress.advance());
            } else {
                campaign.run_seeds(entry, &seeds, flaw, progress)?;
                let has_trials = !options.long && flaw.is_none();
                seeds.retain(|seed| has_trials && seed % SEEDS_PER_TRIAL == 0);
            }
            campaign.run_trials(&seeds, |seed| try_progress(entry, *seed))?;
            let gap =
                if options.progress { TRIALS_PER_STRESS_TRIAL } else { SEEDS_PER_STRESS_TRIAL };
            seeds.retain(|seed| seed % gap == 0);
            campaign.run_trials(&seeds, |seed| try_stress(entry, *seed))?;
            done = end;
        }
        Ok(campaign)
    }

    fn run_seeds(
        &mut self,
        entry: &'static Entry,
        seeds: &[u64],
        flaw: Option<usize>,
        progress: &Progress,
    ) -> Result<(), String> {
        let (id, long) = (self.info.id, self.long);
        let generate = |seed: u64| match long {
            true => fuzz::long_scenario(entry, seed, flaw),
            false => fuzz::scenario(entry, seed, flaw),
        };
        let work = |seed: &u64| try_seed(id, *seed, generate).inspect(|_| progress.advance());
        let mut violations = Vec::new();
        for (seed, result) in seeds.iter().zip(parallel::map(seeds, work)) {
            let examination = result?;
            self.count(&examination);
            violations.extend(examination.found.violation.map(|violation| (*seed, violation)));
        }
        violations.truncate(MAX_SHRUNK);
        let shrink = |(seed, violation): &(u64, Violation)| {
            progress.describe(|| format!("Shrinking a violation of {id}"));
            Counterexample::of(&generate(*seed), violation)
        };
        parallel::for_each(&violations, shrink, |found| {
            if self.counterexample.as_ref().is_none_or(|best| found.lines < best.lines) {
                self.counterexample = Some(found);
            }
        });
        Ok(())
    }

    fn run_trials(
        &mut self,
        seeds: &[u64],
        play: impl Fn(&u64) -> Result<Tried, String> + Sync,
    ) -> Result<(), String> {
        for tried in parallel::map(seeds, play) {
            let tried = tried?;
            self.trials += u64::from(!matches!(tried, Tried::Skipped));
            if self.counterexample.is_none() {
                self.counterexample = Counterexample::of_trial(tried);
            }
        }
        Ok(())
    }

    fn count(&mut self, examination: &Examination) {
        let found = &examination.found;
        self.seeds += 1;
        self.histories += u64::from(examination.history_judged);
        self.recoveries += u64::from(examination.recovery_judged);
        self.undecided += u64::from(found.undecided);
        self.events += found.steps;
        self.notes_reached |= found.notes_reached;
        self.reached |= found.reached;
    }

    fn verdict(&self) -> Verdict {
        match (&self.counterexample, self.undecided) {
            (Some(_), _) => Verdict::Bad,
            (None, 0) => Verdict::Good,
            (None, _) => Verdict::Undecided,
        }
    }

    fn missing_notes(&self) -> Vec<&'static str> {
        let notes = self.info.notes.iter().enumerate();
        let missing = notes.filter(|(place, _)| self.notes_reached >> place & 1 == 0);
        missing.map(|(_, note)| note.id).collect()
    }

    fn missing_properties(&self) -> Vec<&'static str> {
        let properties = self.info.properties.iter().enumerate();
        let missing = properties.filter(|(place, property)| {
            property.kind == PropertyKind::Sometimes && self.reached >> place & 1 == 0
        });
        missing.map(|(_, property)| property.id).collect()
    }

    fn print(&self, only_progress: bool, out: &mut Out) {
        let id = self.info.id;
        if let Some(found) = &self.counterexample {
            let (seed, name, at) = (found.seed, &found.name, Span(found.at));
            out.line(format!("# {id}: seed {seed} breaks {name} at {at}: {}", found.because));
            out.text(&found.text);
            return;
        }
        let (seeds, events) = (counted(self.seeds, "seed"), self.events);
        if only_progress {
            let trials = counted(self.trials, "trial");
            return out.line(format!("{id}: {trials} of progress in {seeds}; all pass"));
        }
        let missing = self.missing_notes();
        let notes = self.info.notes.len();
        out.line(format!(
            "{id}: {seeds}, each run twice with the same digest; {events} events; \
             no violation; {} of {notes} notes reached",
            notes - missing.len()
        ));
        if self.long {
            let Campaign { histories, recoveries, .. } = self;
            out.line(format!(
                "{id}: {histories} client histories and {recoveries} recoveries judged"
            ));
        }
        if self.undecided > 0 {
            let runs = counted(self.undecided, "run");
            out.line(format!("{id}: undecided, because a check has given up in {runs}"));
        }
        if !missing.is_empty() {
            out.line(format!("{id}: not reached: {}", missing.join(", ")));
        }
        let missing = self.missing_properties();
        if !missing.is_empty() {
            out.line(format!("{id}: never seen: {}", missing.join(", ")));
        }
    }

    fn to_json(&self) -> Value {
        let found = self.counterexample.as_ref().map(|found| {
            json!({
                "seed": found.seed,
                "broken": found.name,
                "at_us": found.at,
                "because": found.because,
                "scenario": found.text,
            })
        });
        json!({
            "protocol": self.info.id,
            "result": self.verdict().word(),
            "seeds": self.seeds,
            "undecided": self.undecided,
            "histories_judged": self.histories,
            "recoveries_judged": self.recoveries,
            "progress_trials": self.trials,
            "events": self.events,
            "counterexample": found,
            "notes_not_reached": self.missing_notes(),
            "properties_not_seen": self.missing_properties(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The panic ends the process, so the test starts itself again.
    #[test]
    fn a_panic_names_its_seed() {
        const IS_CHILD: &str = "INTERLEAVE_TEST_PANIC";
        if std::env::var_os(IS_CHILD).is_some() {
            name_seed_of_panic(true);
            let _ = try_seed("ping", 7, |_| panic!("a wrong engine"));
        }
        let mut child = process::Command::new(std::env::current_exe().expect("this program"));
        child.args(["--nocapture", "fuzz::tests::a_panic_names_its_seed"]).env(IS_CHILD, "1");
        let output = child.output().expect("it starts");
        let [out, errors] = [&output.stdout, &output.stderr].map(|it| String::from_utf8_lossy(it));
        assert_eq!(output.status.code(), Some(2), "{errors}");
        assert!(errors.contains("a wrong engine"), "{errors}");
        assert!(errors.contains("interleave: seed 7 of ping caused a panic"), "{errors}");
        assert!(out.contains(r#""error""#) && out.contains("seed 7 of ping"), "{out}");
    }
}
