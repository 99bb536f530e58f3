//! `interleave test`: tests a program that was written for Maelstrom.

mod idle;
mod options;
mod summary;

use std::collections::BTreeMap;
use std::hash::{BuildHasher, RandomState};
use std::path::{self, Path, PathBuf};
use std::{env, fs};

use super::input::{self, Loaded};
use super::progress::Progress;
use super::{Out, Verdict, modules, remark};
use crate::fuzz::as_counterexample;
use crate::interrupt;
use crate::maelstrom::{self, Echo, Judgement, Plan, Program, Story, Tested};
use crate::scenario::limits::{MAX_ACTIONS, MAX_TEXT};
use crate::scenario::{Document, Scenario, program};
use crate::types::{SECOND, Time};
use interleave_sandbox::programs::is_module;
pub use options::Options;
use summary::Summary;

/// The name under which processes are provided. No scenario can spell it.
const PROCESSES: &str = "processes";
/// Random seeds are below this, so that they are easy to type.
const SEEDS: u64 = 1_000_000;

pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let progress = Progress::spinner();
    progress.describe(|| format!("Loading {}", options.bin.display()));
    let (program, module) = load(&options)?;
    let (tested, mut summary) = match &options.replay {
        Some(_) if module.is_none() => {
            return Err("`--replay` needs a WASI module as `--bin`".into());
        }
        Some(scenario) => replay(scenario, &program, &options)?,
        None => test(&options.plan(program.clone())?, &options, &progress)?,
    };

    progress.describe(|| "Writing the report".to_string());
    let wanted = [
        (Echo::Log, options.log_stderr),
        (Echo::Sent, options.log_net_send),
        (Echo::Received, options.log_net_recv),
    ];
    let story = Story::of(&tested, summary.shrunk.is_some(), &|kind, line| {
        if wanted.contains(&(kind, true)) {
            remark(&line());
        }
    })?;
    summary.explain(&story);
    let cause = story.cause().map(|cause| cause.at);
    let suffix = if options.replay.is_some() { "-replay" } else { "" };
    let usual = || format!("store/{}{suffix}.html", tested.workload().name).into();
    let report: PathBuf = options.output.clone().unwrap_or_else(usual);
    let words = Vec::from_iter(env::args_os().skip(1).map(|word| word.display().to_string()));
    let command = format!("The command was `interleave {}`.", words.join(" "));
    let lines = [summary.lines(), vec![command]].concat();
    let html = maelstrom::html(&tested, story, summary.word(), &lines);
    // A run that passes leaves the last failure for `--replay`.
    let has_passed = matches!(summary.judgement, Judgement::Passed);
    let scenario = report.with_extension(if has_passed { "passed.scenario" } else { "scenario" });
    let saved = save(&report, html.as_bytes()).and_then(|()| match &module {
        Some(bytes) => save_run(&tested, cause, &program, bytes, &scenario),
        None => Ok(None),
    });
    drop(progress);

    // A test may have taken minutes, so its verdict is told even if its files cannot be written.
    summary.print(saved.as_ref().ok().map(|run| (&*report, run.as_ref())), options.json, out);
    saved.map(|_| match summary.judgement {
        _ if interrupt::has_come() => Verdict::Interrupted,
        Judgement::Passed => Verdict::Good,
        Judgement::Failed(_) => Verdict::Bad,
        Judgement::Undecided(_) => Verdict::Undecided,
    })
}

/// Returns the program, with its bytes if it is a module.
fn load(options: &Options) -> Result<(Program, Option<Vec<u8>>), String> {
    if let Some(path) =
        options.output.as_ref().filter(|it| it.extension().is_none_or(|it| it != "html"))
    {
        return Err(format!("{}: expected a name that ends with .html", path.display()));
    }
    let start = input::read_start(&options.bin.to_string_lossy(), 4)
        .map_err(|why| why + "; `--bin` takes the path of a file, and does not search PATH")?;
    let is_module = is_module(&start) || options.bin.extension().is_some_and(|it| it == "wasm");
    let (hash, bytes) = is_module.then(|| modules::load(&options.bin)).transpose()?.unzip();
    options.warn_of_arguments();
    options.idle.warn();
    let name = options.bin.file_name().unwrap_or_default().to_string_lossy();
    let file = program::file_word(&name);
    let hash = hash.unwrap_or(PROCESSES.to_string());
    Ok((Program { file, hash, arguments: options.arguments.clone() }, bytes))
}

/// Returns the first test that does not pass, shrunk if it can be, or else the last one.
fn test(plan: &Plan, options: &Options, progress: &Progress) -> Result<(Tested, Summary), String> {
    let first_seed = options.seed.unwrap_or_else(|| RandomState::new().hash_one(0) % SEEDS);
    let binary = path::absolute(&options.bin).map_err(|error| error.to_string())?;
    let (mut done, mut warnings) = (0, BTreeMap::new());
    let (tested, mut summary) = loop {
        let seed = first_seed.wrapping_add(done);
        done += 1;
        let tell = &|now: Time| {
            let phase = if now > plan.time_limit { ", settling" } else { "" };
            progress.describe(|| {
                format!("Test {done} of {}: {} s{phase}", options.test_count, now / SECOND)
            });
        };
        let (tested, lag) = match &*plan.program.hash {
            PROCESSES => maelstrom::in_real_time(plan, &binary, seed, tell)
                .map(|(it, lag)| (it, Some(lag)))?,
            _ => (maelstrom::on_virtual_clock(plan, seed, tell)?, None),
        };
        tested.add_warnings(&mut warnings);
        let summary = Summary::of(&tested, options.availability);
        let summary = Summary { tests: done, lag, warnings: warnings.clone(), ..summary };
        if done == options.test_count || !matches!(summary.judgement, Judgement::Passed) {
            break (tested, summary);
        }
    };

    if let Some(choice) = options.consistency().filter(|_| plan.workload.has_transactions) {
        if !choice.is_complete && matches!(summary.judgement, Judgement::Passed) {
            let why = "No answer is wrong, but a part of the consistency model was not checked.";
            summary.judgement = Judgement::Undecided(why.to_string());
        }
        summary.unchecked = choice.unchecked;
    }

    match tested.violation.as_ref().filter(|_| summary.lag.is_none() && !options.no_shrink) {
        Some(violation) => {
            progress.log_without_terminal();
            let small = maelstrom::smaller(plan, &tested.scenario, violation, &|so_far| {
                progress.describe(|| format!("Shrinking a failure: {so_far}; Ctrl-C keeps it"));
            })?;
            summary.shrink_to(&small);
            if interrupt::has_come() {
                remark("stopped while shrinking; this is the smallest failure so far");
            }
            Ok((small, summary))
        }
        None => Ok((tested, summary)),
    }
}

fn replay(word: &str, program: &Program, options: &Options) -> Result<(Tested, Summary), String> {
    let old = match input::load_text(word).map_err(input::last_of)? {
        Loaded::Scenario(it) if it.scenario.entry.runs_code() && it.scenario.beside.is_none() => {
            it.scenario
        }
        _ => return Err(format!("{word}: expected a scenario with one run of a workload")),
    };
    let tested = maelstrom::replay(program.put_into(&old))?;
    let mut summary = Summary { tests: 0, ..Summary::of(&tested, options.availability) };
    tested.add_warnings(&mut summary.warnings);
    Ok((tested, summary))
}

/// Writes the scenario, unless it is too long for one. It needs this very build of the module, so that is
/// copied beside it. Returns both paths.
fn save_run(
    tested: &Tested,
    cause: Option<Time>,
    program: &Program,
    module: &[u8],
    path: &Path,
) -> Result<Option<[PathBuf; 2]>, String> {
    let mut scenario = tested.scenario.clone();
    if let Some(violation) = &tested.violation {
        let expects = as_counterexample(&scenario, violation).expects;
        scenario = Scenario { expects, poster: cause.or(Some(violation.at)), ..scenario };
    }
    let digits = &program.hash.trim_start_matches("sha256:")[..8];
    let stem = program.file.trim_end_matches(".wasm").trim_end_matches(&format!("-{digits}"));
    let file = format!("{stem}-{digits}.wasm");
    let text = Document::parse(&scenario.to_text())
        .with_program(&program.hash, &file, &program.hash)
        .to_string();
    if text.len() > MAX_TEXT || scenario.setup.script.len() > MAX_ACTIONS {
        return Ok(None);
    }
    let paths = [path.into(), path.with_file_name(file)];
    save(&paths[0], text.as_bytes())?;
    save(&paths[1], module).map(|()| Some(paths))
}

fn save(path: &Path, bytes: &[u8]) -> Result<(), String> {
    let folder = path.parent().map_or(Ok(()), fs::create_dir_all);
    folder.and_then(|()| fs::write(path, bytes)).map_err(|why| format!("{}: {why}", path.display()))
}
