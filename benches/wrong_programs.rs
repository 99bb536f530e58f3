//! Counts the events until a code task refutes each wrong program of `tests/data/code/wrong`.
//!
//! ```sh
//! cargo bench --features wasmtime --bench wrong_programs                # all, in half an hour
//! cargo bench --features wasmtime --bench wrong_programs -- raft/ 7000  # some names, from another seed
//! cargo bench --features wasmtime --bench wrong_programs -- --today     # only the last column
//! ```
//!
//! Each program meets its task in three forms: as b95dad8b had it, with the timed faults, and with the
//! invariants too, which is today's task. It fails if today's task refutes a right program, fewer than nine in
//! ten wrong ones of a set, or not all that the first form does. Events are the same on every machine.

#[path = "../tests/native/code_tasks/programs.rs"]
mod programs;

use std::cell::Cell;
use std::collections::BTreeMap;
use std::pin::pin;
use std::process::ExitCode;
use std::task::Poll;

use interleave::check::turns::turn;
use interleave::fuzz::user_code::{self, Plan, Stage};
use interleave::scenario::parse_full;
use programs::Program;

/// The events of a plan, and the kind of fault that has refuted the program.
type Verdict = (u64, Option<Stage>);

fn main() -> ExitCode {
    let (flags, words): (Vec<_>, Vec<_>) =
        std::env::args().skip(1).partition(|word| word.starts_with('-'));
    let first_seed = words.iter().find_map(|word| word.parse().ok()).unwrap_or(0);
    let names = Vec::from_iter(words.iter().filter(|word| word.parse::<u64>().is_err()));
    let is_wanted =
        |it: &Program| names.is_empty() || names.iter().any(|name| it.name.contains(*name));
    let only_today = flags.iter().any(|flag| flag == "--today");

    println!(
        "| program | without timed faults | with them | and with invariants |\n|---|--:|--:|--:|"
    );
    let (mut sets, mut is_good) = (BTreeMap::<String, [u32; 4]>::new(), true);
    for program in programs::all().into_iter().filter(is_wanted) {
        let verdicts = in_three_forms(&program, first_seed, only_today);
        println!("| {} | {} |", program.name, verdicts.map(cell).join(" | "));
        let [old, timed, today] = verdicts.map(|it| it.is_some_and(|(_, stage)| stage.is_some()));
        if program.proof.is_none() {
            is_good &= !today;
            continue;
        }
        is_good &= today || !old;
        let set = program.name.split('/').next().unwrap_or_default().to_string();
        for (count, counts) in
            sets.entry(set).or_default().iter_mut().zip([true, old, timed, today])
        {
            *count += u32::from(counts);
        }
    }
    for (set, [all, old, timed, today]) in sets {
        let [old, timed] =
            [old, timed].map(|it| if only_today { String::new() } else { it.to_string() });
        println!("| refuted of {all} in {set} | {old} | {timed} | {today} |");
        is_good &= 10 * today >= 9 * all;
    }
    if is_good { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn in_three_forms(program: &Program, first_seed: u64, only_today: bool) -> [Option<Verdict>; 3] {
    let task = program.task();
    let text = task.scenario(&program.code);
    let mut plan = task.plan;
    plan.first_seed = first_seed;
    let plain = programs::without_invariants(&text);
    // The invariants demand the state of Raft, which Paxos does not have.
    let today = refute(if program.name.contains("/paxos/") { &plain } else { &text }, &plan);
    if only_today {
        return [None, None, Some(today)];
    }

    let timed = if program.name.contains("/raft/") { refute(&plain, &plan) } else { today };
    plan.stages.retain(|stage| ![Stage::Clocks, Stage::Timed, Stage::Five].contains(stage));
    [refute(&plain, &plan), timed, today].map(Some)
}

/// Ends at the first failure, before it is shrunk.
fn refute(text: &str, plan: &Plan) -> Verdict {
    let (scenario, progress) = (parse_full(text).expect("a scenario"), Cell::default());
    let mut work = pin!(user_code::run(&scenario, plan, &progress));
    while !progress.get().has_failed {
        if let Poll::Ready(outcome) = turn(work.as_mut()) {
            outcome.expect("a verdict");
            break;
        }
    }
    let progress = progress.get();
    (progress.events, plan.stages.get(progress.survived).copied())
}

fn cell(verdict: Option<Verdict>) -> String {
    match verdict {
        Some((events, Some(stage))) => format!("{events} ({})", stage.id()),
        Some((events, None)) => format!("survives {events}"),
        None => String::new(),
    }
}
