//! The command line: a file for each command, with its options and its examples.
//!
//! Exit code 0: success; 1: a check failed, with a reason on each line; 2: the input is wrong, with
//! a line on standard error for each error; 3: undecided. See `docs/reference/command-line.md`.

mod anomalies;
mod bench;
mod check;
mod completions;
mod course;
mod draw;
mod explore;
mod export;
mod fuzz;
mod fuzz_code;
mod grade;
mod history;
mod import;
mod input;
mod lesson;
#[doc(hidden)]
pub mod limits;
mod link;
mod list;
mod output;
mod pipe;
mod placement;
mod modules;
mod progress;
mod properties;
mod resilience;
mod run;
mod site;
mod sql;
mod sweep;
mod test;
mod trace;
mod usage;
mod values;
mod watch;

use std::ffi::OsString;
use std::process::ExitCode;

use clap::{CommandFactory, FromArgMatches, Parser};

use output::{Out, remark};

#[doc(hidden)]
#[deprecated = "moved to `formats::jepsen`"]
pub use crate::formats::jepsen::recording;

const NOTES: &str = "\
Run `interleave help COMMAND` for the options of a command, with examples.

Exit codes:
  0    Success
  1    A check failed
  2    The input is invalid
  3    A check could not decide within its limits
  130  Interrupted by Ctrl-C
  141  The output was closed before a check finished";

/// Interleave: a laboratory for distributed systems.
#[derive(Parser)]
#[command(name = "interleave", bin_name = "interleave", version, after_help = NOTES)]
#[command(arg_required_else_help = false, args_override_self = true)]
enum Command {
    List(list::Options),
    Run(run::Options),
    Sweep(sweep::Options),
    BreakingPoint(resilience::breaking_point::Options),
    SingleFaults(resilience::single_faults::Options),
    Trace(trace::Options),
    Draw(draw::Options),
    Import(import::Options),
    Check(check::Options),
    Fuzz(fuzz::Options),
    Test(Box<test::Options>),
    Explore(explore::Options),
    Anomalies(anomalies::Options),
    Sql(sql::Options),
    Link(link::LinkOptions),
    Open(link::OpenOptions),
    Grade(grade::Options),
    History(history::Options),
    Bench(bench::Options),
    Placement(placement::Options),
    Site(site::Options),
    Completions(completions::Options),
}

/// The result of a check. That of several checks is the greatest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Verdict {
    Good,
    /// Nothing has failed, but the check proves too little.
    Undecided,
    Bad,
    /// Some input is invalid, and its errors have been printed.
    Invalid,
    /// Ctrl-C has stopped the work, and what it had found has been printed.
    Interrupted,
}

impl Verdict {
    /// The word in JSON.
    fn word(self) -> &'static str {
        match self {
            Verdict::Good => "passed",
            Verdict::Undecided | Verdict::Interrupted => "undecided",
            Verdict::Bad => "failed",
            Verdict::Invalid => "invalid",
        }
    }
}

/// The command line as a program.
pub fn main() -> ExitCode {
    let args: Vec<OsString> = std::env::args_os().collect();
    let args = usage::with_plain_dashes(&grammar(), args);
    let mut out = Out::new();
    let result = dispatch(&args, &mut out);
    if let Err(message) = &result
        && !out.is_used()
        && usage::wants_json(&grammar(), &args)
    {
        out.json(&serde_json::json!({ "error": message }));
    }

    let written = out.finish();
    match result.and_then(|verdict| written.map(|()| verdict)) {
        Ok(Verdict::Good) => ExitCode::SUCCESS,
        Ok(Verdict::Bad) => ExitCode::FAILURE,
        Ok(Verdict::Invalid) => ExitCode::from(2),
        Ok(Verdict::Undecided) => ExitCode::from(3),
        Ok(Verdict::Interrupted) => ExitCode::from(crate::interrupt::EXIT_CODE),
        Err(message) => {
            remark(&message.replace('\n', " "));
            ExitCode::from(2)
        }
    }
}

/// All commands with their options. A test writes `docs/reference/commands.md` from them.
#[doc(hidden)]
pub fn grammar() -> clap::Command {
    Command::command().mut_subcommands(usage::with_conventions)
}

fn dispatch(args: &[OsString], out: &mut Out) -> Result<Verdict, String> {
    let matches = grammar().try_get_matches_from(args);
    match matches.and_then(|matches| Command::from_arg_matches(&matches)) {
        Ok(command) => {
            if let Some(code) = command.code_if_unread() {
                pipe::end_when_closed(code);
            }
            command.run(out)
        }
        Err(error) => {
            out.text(&usage::answer(grammar(), args, &error)?);
            Ok(Verdict::Good)
        }
    }
}

impl Command {
    fn run(self, out: &mut Out) -> Result<Verdict, String> {
        match self {
            Command::List(options) => list::run(options, out),
            Command::Run(options) => run::run(options, out),
            Command::Sweep(options) => sweep::run(options, out),
            Command::BreakingPoint(options) => resilience::breaking_point::run(options, out),
            Command::SingleFaults(options) => resilience::single_faults::run(options, out),
            Command::Trace(options) => trace::run(options, out),
            Command::Draw(options) => draw::run(options, out),
            Command::Import(options) => import::run(options, out),
            Command::Check(options) => check::run(options, out),
            Command::Fuzz(options) => fuzz::run(options, out),
            Command::Test(options) => test::run(*options, out),
            Command::Explore(options) => explore::run(options, out),
            Command::Anomalies(options) => anomalies::run(options, out),
            Command::Sql(options) => sql::run(options, out),
            Command::Link(options) => link::link(options, out),
            Command::Open(options) => link::open(options, out),
            Command::Grade(options) => grade::run(options, out),
            Command::History(options) => history::run(options, out),
            Command::Bench(options) => bench::run(options, out),
            Command::Placement(options) => placement::run(options, out),
            Command::Site(options) => site::run(options, out),
            Command::Completions(options) => completions::run(options, grammar(), out),
        }
    }

    /// The exit code after the output pipe has closed. A check that was cut short must not look
    /// as if it had passed. `None` for a command that writes files, and therefore goes on.
    fn code_if_unread(&self) -> Option<i32> {
        match self {
            Command::Site(_) | Command::Test(_) => None,
            Command::Sweep(options) => options.plot.is_none().then_some(pipe::CUT_SHORT),
            Command::Sql(options) => Some(if options.every_order { pipe::CUT_SHORT } else { 0 }),
            Command::Trace(options) => options.output.is_none().then_some(0),
            Command::Draw(options) => options.output.is_none().then_some(0),
            Command::List(_)
            | Command::Run(_)
            | Command::Link(_)
            | Command::Open(_)
            | Command::Grade(_)
            | Command::Completions(_) => Some(0),
            Command::Import(_)
            | Command::BreakingPoint(_)
            | Command::SingleFaults(_)
            | Command::Check(_)
            | Command::Fuzz(_)
            | Command::Explore(_)
            | Command::Anomalies(_)
            | Command::History(_)
            | Command::Bench(_)
            | Command::Placement(_) => Some(pipe::CUT_SHORT),
        }
    }
}
