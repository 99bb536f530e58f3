//! The options of `interleave test`, and the plan that they give.
//!
//! Names, meanings and defaults are those of `src/maelstrom/core.clj` in github.com/jepsen-io/maelstrom,
//! and of `jepsen/cli.clj` in github.com/jepsen-io/jepsen.

use std::fmt::Display;
use std::fs;
use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};

use super::idle::IdleOptions;
use crate::cli::remark;
use crate::cli::values::{self, with_nearest};
use crate::maelstrom::{Fault, Plan, Program};
use crate::protocols::{Entry, Listing, WORKLOADS};
use crate::scenario::diagnostic::one_of;
use crate::scenario::limits::MAX_NODES;
use crate::scenario::{Scenario, parse_full};
use crate::sim::action::Delay;
use crate::types::{MILLISECOND, SECOND, Span, Time};
use interleave_entry::WorkloadInfo;
use interleave_user_code::{ElleChoice, ElleModel};

const EXAMPLES: &str = "\
Examples:
  interleave test -w echo --bin ./node --node-count 1 --time-limit 10
  interleave test -w broadcast --bin node.wasm --time-limit 20 --nemesis partition,crash
  interleave test --bin node.wasm --replay store/broadcast.scenario";

const FAULTS: [(&str, Fault); 7] = [
    ("partition", Fault::Partition),
    ("crash", Fault::Crash),
    ("kill", Fault::Crash),
    ("pause", Fault::Pause),
    ("loss", Fault::Loss),
    ("duplicate", Fault::Duplicate),
    ("timed", Fault::Timed),
];

/// Test a program written for Maelstrom, with Maelstrom's options
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    /// The workload: `echo`, `unique-ids`, `broadcast`, `g-set`, `g-counter`, `pn-counter`,
    /// `lin-kv`, `kafka`, `txn-list-append` or `txn-rw-register`
    #[arg(short, long, value_name = "NAME", value_parser = workload, default_value = "lin-kv")]
    workload: &'static str,
    /// The program: an executable or a WASI module. An executable runs in real time. A module runs
    /// in virtual time, so its runs are reproducible
    #[arg(long, value_name = "FILE")]
    pub bin: PathBuf,
    /// The number of nodes [default: 5]
    #[arg(long, value_name = "N", value_parser = values::positive)]
    node_count: Option<u64>,
    /// Node names, separated by commas. Only the number of names matters, because the nodes are
    /// always called `n0`, `n1` and so on
    #[arg(short, long, alias = "node", value_name = "NAMES", value_delimiter = ',')]
    nodes: Vec<String>,
    /// A file with one node name on each line. These names are added to `--nodes`
    #[arg(long, value_name = "FILE")]
    nodes_file: Option<PathBuf>,
    /// How long the clients send requests
    #[arg(long, value_name = "SECONDS", value_parser = seconds, default_value = "60")]
    time_limit: Time,
    /// The number of requests per second, from all clients together
    #[arg(long, value_name = "N", value_parser = rate, default_value = "5")]
    rate: f64,
    /// The number of clients. `2n` means two clients for each node
    #[arg(long, value_name = "N", value_parser = concurrency, default_value = "1n")]
    concurrency: (u64, bool),
    /// The mean delay of a message between nodes, in milliseconds
    #[arg(long, value_name = "MILLIS", value_parser = values::number, default_value = "0")]
    latency: u64,
    /// The distribution of message delays
    #[arg(long, value_name = "KIND", default_value = "constant")]
    latency_dist: Distribution,
    /// The topology that nodes are given in `broadcast`: `grid`, `line`, `total`, `tree2`, `tree3`
    /// or `tree4` [default: grid]
    #[arg(long, value_name = "SHAPE")]
    topology: Option<String>,
    /// The faults to inject, separated by commas: `partition`, `crash`, `pause`, `loss`,
    /// `duplicate` or `timed`. With `timed`, an adversary watches the messages and chooses the
    /// moments of the faults
    #[arg(long, value_name = "FAULTS", value_delimiter = ',', value_parser = fault)]
    nemesis: Vec<Fault>,
    /// The mean time between two faults of the same kind
    #[arg(long, value_name = "SECONDS", value_parser = seconds, default_value = "10")]
    nemesis_interval: Time,
    /// The models to check transactions against, by Elle's names and separated by commas [default:
    /// strict-serializable]
    #[arg(long, value_name = "MODELS", value_delimiter = ',', value_parser = ElleModel::named)]
    consistency_models: Vec<ElleModel>,
    /// The fraction of requests that must succeed: a number from 0 to 1, or `total`
    #[arg(long, value_name = "SHARE", value_parser = availability, default_value = "0")]
    pub availability: f64,
    /// The number of keys in use at a time, in `kafka` and the transaction workloads [default: 10]
    #[arg(long, value_name = "N")]
    key_count: Option<String>,
    /// The maximum number of reads and writes in a transaction [default: 4]
    #[arg(long, value_name = "N")]
    max_txn_length: Option<String>,
    /// The number of writes to a key before a new key replaces it [default: 16]
    #[arg(long, value_name = "N")]
    max_writes_per_key: Option<String>,
    /// Run up to N tests with consecutive seeds, and stop at the first failure
    #[arg(long, value_name = "N", value_parser = values::positive, default_value = "1")]
    pub test_count: u64,
    /// Print the logs of the nodes after the test
    #[arg(long)]
    pub log_stderr: bool,
    /// Print the sent messages after the test
    #[arg(long)]
    pub log_net_send: bool,
    /// Print the received messages after the test
    #[arg(long)]
    pub log_net_recv: bool,
    /// The seed for requests, faults and delays [default: random]
    #[arg(long, value_name = "N", value_parser = values::number, help_heading = "Beyond Maelstrom")]
    pub seed: Option<u64>,
    /// The time that the nodes get to spread an acknowledged update. A later read must include the
    /// update. The test also waits this long before its final reads
    #[arg(long, value_name = "SECONDS", value_parser = seconds, default_value = "10", help_heading = "Beyond Maelstrom")]
    settle: Time,
    /// Run a WASI module with the workload, nodes and actions of a scenario, such as a saved
    /// failure
    #[arg(long, value_name = "SCENARIO", help_heading = "Beyond Maelstrom")]
    pub replay: Option<String>,
    /// Do not shrink the failure of a WASI module to a smaller scenario
    #[arg(long, help_heading = "Beyond Maelstrom")]
    pub no_shrink: bool,
    /// Where to write the report. For a WASI module, the scenario is saved in the same folder
    /// [default: store/WORKLOAD.html]
    #[arg(long, value_name = "FILE.html", help_heading = "Beyond Maelstrom")]
    pub output: Option<PathBuf>,
    /// Print the result as JSON
    #[arg(long, help_heading = "Beyond Maelstrom")]
    pub json: bool,
    #[command(flatten)]
    pub idle: IdleOptions,
    /// Arguments for the program. Put `--` before them if any starts with a hyphen
    #[arg(value_name = "ARGUMENT")]
    pub arguments: Vec<String>,
}

#[derive(Clone, Copy, ValueEnum)]
enum Distribution {
    Constant,
    Uniform,
    Exponential,
}

impl Options {
    pub fn plan(&self, program: Program) -> Result<Plan, String> {
        let (entry, workload) =
            workloads().find(|(_, it)| it.name == self.workload).expect("it was parsed");
        let nodes = self.node_count(entry)?;
        let (count, is_per_node) = self.concurrency;
        let wanted = count.saturating_mul(if is_per_node { nodes.into() } else { 1 });
        // The adversary leaves requests waiting at a node, and then asks it again.
        let least = if self.nemesis.contains(&Fault::Timed) { 3 * nodes } else { 0 };
        let clients = wanted.max(least.into()).min((MAX_NODES - nodes - 1).into()) as u32;
        if u64::from(clients) < wanted {
            remark(&format!("warning: there is room for only {clients} of the {wanted} clients"));
        }

        let mean = self.latency.min(3_600_000) * MILLISECOND;
        let latency = (mean > 0).then_some(match self.latency_dist {
            Distribution::Constant => Delay::Uniform { lo: mean, hi: mean },
            Distribution::Uniform => Delay::Uniform { lo: 0, hi: 2 * mean },
            Distribution::Exponential => Delay::Tail { base: 0, mean },
        });
        // On a slower network, nothing would ever count as settled or as lost.
        let settle = self.settle.max(latency.map_or(0, |delay| 2 * delay.longest()));
        let mut base = self.base(entry, settle)?;
        base.setup.clients.timeout = match workload.name {
            "lin-kv" => SECOND.max(10 * mean),
            _ => 5 * SECOND,
        };

        let mut faults = self.nemesis.clone();
        faults.sort_unstable();
        faults.dedup();
        Ok(Plan {
            base,
            workload,
            program,
            nodes,
            clients,
            time_limit: self.time_limit,
            gap: (self.rate > 0.0).then(|| (SECOND as f64 / self.rate.max(1e-6)) as Time),
            latency,
            faults,
            fault_interval: self.nemesis_interval,
        })
    }

    /// Any word can be meant for the program, but some are more likely mistakes.
    pub fn warn_of_arguments(&self) {
        for word in &self.arguments {
            let path = Path::new(word);
            if fault(word).is_ok() && !self.nemesis.is_empty() {
                remark(&format!(
                    "warning: `{word}` goes to the program; a comma would add it to `--nemesis`"
                ));
            } else if path.is_relative() && path.extension().is_some() && path.is_file() {
                remark(&format!(
                    "warning: nodes do not run in this folder, so `{word}` needs its full path"
                ));
            }
        }
    }

    fn node_count(&self, entry: &Entry) -> Result<u32, String> {
        let mut names = self.nodes.len();
        if let Some(path) = &self.nodes_file {
            let failed = |why: &dyn Display| format!("--nodes-file {}: {why}", path.display());
            let text = fs::read_to_string(path).map_err(|why| failed(&why))?;
            match text.lines().filter(|line| !line.trim().is_empty()).count() {
                0 => return Err(failed(&"it names no node")),
                count => names += count,
            }
        }
        let named = Some(names as u64).filter(|count| *count > 0);
        if named.is_some() {
            remark("only the number of `--nodes` counts; their ids begin at n0");
        }
        let (count, most) = (self.node_count.or(named).unwrap_or(5), entry.info.servers.max - 1);
        let nodes = u32::try_from(count).ok().filter(|count| *count <= most);
        nodes.ok_or_else(|| format!("--node-count {count}: a test has at most {most} nodes"))
    }

    /// Lets the parser of scenarios check the options that are settings of the protocol.
    fn base(&self, entry: &Entry, settle: Time) -> Result<Scenario, String> {
        let has = |name: &str| entry.info.params.iter().any(|param| param.name == name);
        let available = if self.availability < 1.0 { "none" } else { "total" };
        let keys = if has("keys") { "keys=numbers" } else { "" };
        let mut text = format!(
            "interleave 1\nprogram any sha256:{:064}\n{} inputs=maelstrom services=on messages=100000 available={available} {keys}",
            0, entry.info.id
        );
        let options = [
            (
                if settle > self.settle { "latency" } else { "settle" },
                "settle",
                &Some(Span(settle).to_string()),
            ),
            ("topology", "topology", &self.topology),
            ("consistency-models", "consistency", &self.consistency().map(|it| it.word.into())),
            ("key-count", "key_count", &self.key_count),
            ("max-txn-length", "max_txn_length", &self.max_txn_length),
            ("max-writes-per-key", "max_writes_per_key", &self.max_writes_per_key),
        ];
        let read = |text: &str| {
            parse_full(text).map(|it| it.scenario).map_err(|errors| errors[0].to_string())
        };
        for (option, setting, value) in options {
            match value {
                Some(value) if has(setting) => {
                    text += &format!(" {setting}={}", value.replace(char::is_whitespace, "_"));
                    // The place in a text that the user has not written would only confuse.
                    read(&text).map_err(|why| {
                        format!("--{option}: {}", why.split_once(": ").map_or(&*why, |it| it.1))
                    })?;
                }
                Some(_) => {
                    remark(&format!("warning: `--{option}` has no effect on {}", self.workload))
                }
                None => {}
            }
        }
        read(&text)
    }

    /// The setting for the consistency models, and what a test with it does not check.
    pub fn consistency(&self) -> Option<ElleChoice> {
        ElleModel::choose(&self.consistency_models, self.workload)
    }
}

fn workloads() -> impl Iterator<Item = (&'static Entry, &'static WorkloadInfo)> {
    WORKLOADS.iter().filter_map(Listing::entry).filter_map(|it| Some((it, it.workload?)))
}

fn workload(word: &str) -> Result<&'static str, String> {
    choice(word, "workload", &Vec::from_iter(workloads().map(|(_, it)| (it.name, it.name))))
}

fn fault(word: &str) -> Result<Fault, String> {
    choice(word.trim(), "fault", &FAULTS)
}

fn choice<T: Copy>(word: &str, what: &str, known: &[(&str, T)]) -> Result<T, String> {
    let words = Vec::from_iter(known.iter().map(|(word, _)| *word));
    let found = known.iter().find(|(known, _)| *known == word).map(|(_, value)| *value);
    found.ok_or_else(|| {
        with_nearest(format!("there is no such {what}"), word, &words, &one_of(&words))
    })
}

fn number(word: &str, least: f64, most: f64) -> Result<f64, String> {
    let number = word.parse().ok().filter(|number| (least..=most).contains(number));
    number.ok_or_else(|| format!("expected a number from {least} to {most}"))
}

fn seconds(word: &str) -> Result<Time, String> {
    Ok((number(word, 0.1, 3_600.0)? * 1_000.0).round() as Time * MILLISECOND)
}

fn rate(word: &str) -> Result<f64, String> {
    number(word, 0.0, 100_000.0)
}

fn availability(word: &str) -> Result<f64, String> {
    if word == "total" {
        Ok(1.0)
    } else {
        number(word, 0.0, 1.0).map_err(|why| why + ", or `total`")
    }
}

fn concurrency(word: &str) -> Result<(u64, bool), &'static str> {
    let count = values::positive(word.strip_suffix('n').unwrap_or(word));
    Ok((
        count.or(Err("expected a number such as 10, or 2n for two at each node"))?,
        word.ends_with('n'),
    ))
}
