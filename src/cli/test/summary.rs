//! The result of `interleave test` in a few lines, or as JSON.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use crate::cli::Out;
use crate::fuzz::user_code::cost_of;
use crate::maelstrom::{Fault, Judgement, LastLines, Story, Tally, Tested};
use crate::protocols::blocks::phrases::counted;
use crate::sim::session::Session;
use crate::types::{MILLISECOND, SECOND, Time};
use interleave_user_code::{STABLE_LATENCY, stable_latencies_of};

/// Processes that get their messages later than this have met another network than was asked for.
const LAG_MAX: Time = 250 * MILLISECOND;

pub struct Summary {
    pub judgement: Judgement,
    /// The number of random tests.
    pub tests: u64,
    /// How far a test in real time fell behind at most.
    pub lag: Option<Time>,
    pub figures: Figures,
    /// The nodes and actions after shrinking.
    pub shrunk: Option<(u32, usize)>,
    /// Sentences that help to understand a failure.
    pub hints: Vec<String>,
    /// A sentence for each kind of thing that Maelstrom would not let pass, in any of the tests.
    pub warnings: BTreeMap<String, String>,
    pub last_lines: Option<LastLines>,
    /// What the consistency models forbid, but the test does not look for.
    pub unchecked: Vec<String>,
}

/// Of the last test, before any shrinking.
pub struct Figures {
    title: String,
    seed: u64,
    nodes: u32,
    actions: usize,
    length: Time,
    faults: Vec<String>,
    requests: Tally,
    cost: Vec<(String, String)>,
    broken: Option<String>,
    digest: u64,
}

impl Summary {
    pub fn of(tested: &Tested, availability: f64) -> Summary {
        let Tested { scenario, run, violation, episodes, .. } = tested;
        let kinds = episodes.chunk_by(|one, other| one.fault == other.fault);
        let figures = Figures {
            title: scenario.title.clone(),
            seed: scenario.setup.seed,
            nodes: tested.nodes(),
            actions: scenario.setup.script.len(),
            length: run.now(),
            faults: kinds.map(|all| faults(all[0].fault, all.len())).collect(),
            requests: Tally::of(&run.calls()),
            cost: cost_of(run),
            broken: violation.as_ref().map(|it| it.kind.name(scenario.entry.info).to_string()),
            digest: run.digest(),
        };
        let judgement = tested.judge(availability);
        Summary {
            judgement,
            tests: 1,
            lag: None,
            figures,
            shrunk: None,
            hints: Vec::new(),
            warnings: BTreeMap::new(),
            last_lines: tested.last_lines(),
            unchecked: Vec::new(),
        }
    }

    pub fn shrink_to(&mut self, small: &Tested) {
        self.judgement = small.judge(0.0);
        self.last_lines = small.last_lines();
        self.shrunk = Some((small.nodes(), small.scenario.setup.script.len()));
    }

    pub fn explain(&mut self, story: &Story) {
        self.hints.extend(story.before().map(|it| format!("Before that: {it}")));
        let weak = story
            .weak_service
            .iter()
            .filter(|_| self.figures.broken.as_deref() != Some("code_runs"));
        self.hints.extend(
            weak.map(|it| format!("The nodes use {it}, which may answer with old values.")),
        );
        self.hints.extend(story.ignored.clone());
    }

    pub fn word(&self) -> &'static str {
        match self.judgement {
            Judgement::Passed => "Passed",
            Judgement::Failed(_) => "Failed",
            Judgement::Undecided(_) => "Undecided",
        }
    }

    /// The lines below the verdict.
    pub fn lines(&self) -> Vec<String> {
        let Figures { seed, nodes, actions, length, faults, requests, cost, .. } = &self.figures;
        let mut lines = Vec::from_iter(self.reason().into_iter().chain(&self.hints).cloned());
        lines.extend(self.unchecked.iter().map(|what| format!("Not checked: {what}.")));
        let test = match self.tests {
            0 => "The replay".to_string(),
            1 => "The test".to_string(),
            count if self.reason().is_none() => format!("All {count} tests passed. The last"),
            number => format!("Test {number}"),
        };
        let had = [&[counted((*nodes).into(), "node")], &faults[..]].concat().join(", ");
        let seconds = *length as f64 / SECOND as f64;
        lines.push(format!("{test} ran for {seconds:.1} s with {had} and {}.", requests.words()));
        if let Some((nodes, left)) = self.shrunk.filter(|it| it.1 > 0 && *it != (*nodes, *actions))
        {
            let (left, nodes) = (counted(left as u64, "action"), counted(nodes.into(), "node"));
            lines.push(format!("The failure above is shrunk to {left} on {nodes}."));
        }
        if self.reason().is_some() && self.figures.broken.is_none() && self.lag.is_none() {
            lines.push("With `--availability total`, a request that fails is shrunk too.".into());
        }
        let (stable, others): (Vec<_>, Vec<_>) =
            cost.iter().skip(1).partition(|(name, _)| name == STABLE_LATENCY);
        if self.reason().is_none() {
            lines.extend(sentence(&others));
        }
        lines.extend(sentence(&stable));
        lines.extend(self.warnings.values().map(|it| format!("Warning: {it}")));
        if let Some(lag) = self.lag.filter(|lag| *lag > LAG_MAX) {
            let lag = lag / MILLISECOND;
            lines.push(format!(
                "This machine fell behind by up to {lag} ms, so the times are not reliable."
            ));
        }
        match self.lag {
            Some(_) => lines.push(
                "This run does not repeat, because processes run in real time. That of a WASI module would.".into(),
            ),
            None if self.tests > 1 => lines.push(format!(
                "To repeat only test {}, use `--seed {seed}` without `--test-count`.",
                self.tests
            )),
            None if self.tests > 0 => lines.push(format!("It repeats with `--seed {seed}`.")),
            None => {}
        }
        lines
    }

    /// `files` are the report, and the scenario with its module.
    pub fn print(&self, files: Option<(&Path, Option<&[PathBuf; 2]>)>, json: bool, out: &mut Out) {
        let report = files.map(|(report, _)| report.to_string_lossy());
        let run =
            files.and_then(|(_, run)| run).map(|it| it.each_ref().map(|it| it.to_string_lossy()));
        let Figures { title, seed, length, requests, cost, broken, digest, .. } = &self.figures;
        if json {
            let quantiles = ["0", "0.5", "0.95", "0.99", "1"].into_iter();
            let stable = stable_latencies_of(cost).map(|all| Value::from_iter(quantiles.zip(all)));
            return out.json(&json!({
                "verdict": self.word().to_lowercase(),
                "because": self.reason(),
                "broken": broken,
                "unchecked": self.unchecked,
                "tests": self.tests,
                "seed": seed,
                "length_us": length,
                "lag_us": self.lag,
                "digest": self.lag.is_none().then(|| format!("{digest:016x}")),
                "answered": requests.answered,
                "refused": requests.refused,
                "unknown": requests.unknown,
                "cost": Value::from_iter(cost.clone()),
                "stable_latencies_ms": stable,
                "warnings": Vec::from_iter(self.warnings.values()),
                "last_lines": self.last_lines.as_ref().map(|last| &last.lines),
                "actions": self.shrunk.map_or(self.figures.actions, |(_, actions)| actions),
                "report": report,
                "scenario": run.as_ref().map(|[scenario, _]| scenario),
                "module": run.as_ref().map(|[_, module]| module),
            }));
        }
        out.line(format!("{}: {title}", self.word()));
        self.lines().iter().for_each(|line| out.line(format!("  {line}")));
        if let Some(last) = &self.last_lines {
            out.line(last.heading());
            last.lines.iter().for_each(|line| out.line(format!("  {line}")));
        }
        report.iter().for_each(|report| out.line(format!("Report: {report}")));
        if let Some([scenario, module]) = run {
            out.line(format!("To watch it, drop {scenario} and {module} into the laboratory."));
        } else if report.is_some() && self.lag.is_none() {
            out.line("The run has too many actions to be saved as a scenario.");
        }
    }

    fn reason(&self) -> Option<&String> {
        match &self.judgement {
            Judgement::Passed => None,
            Judgement::Failed(why) | Judgement::Undecided(why) => Some(why),
        }
    }
}

/// Some figures with their names, if there are any.
fn sentence(figures: &[&(String, String)]) -> Option<String> {
    let all = Vec::from_iter(figures.iter().map(|(name, value)| format!("{name}: {value}")));
    (!all.is_empty()).then(|| crate::spec::title(&all.join("; ")) + ".")
}

fn faults(kind: Fault, count: usize) -> String {
    let [one, many] = match kind {
        Fault::Partition => ["partition", "partitions"],
        Fault::Crash => ["crash", "crashes"],
        Fault::Pause => ["pause", "pauses"],
        Fault::Loss => ["spell of loss", "spells of loss"],
        Fault::Duplicate => ["spell of duplicates", "spells of duplicates"],
        Fault::Timed => ["timed fault", "timed faults"],
    };
    format!("{count} {}", if count == 1 { one } else { many })
}
