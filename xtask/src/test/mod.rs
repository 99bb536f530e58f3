//! `test`: runs the parts of the suite that the arguments select, prints the time of each step, and
//! finally a line that counts the tests.

mod browser;
mod lints;
mod native;
mod plan;
mod suite;
mod tally;

use crate::Stop;
use crate::arguments::Arguments;
use crate::run;
use crate::setup::{self, PageTools};
use plan::{Part, Plan};
use std::process::Command;
use std::thread;
use suite::Suite;

pub fn test(arguments: Arguments) -> Result<(), Stop> {
    let plan = Plan::read(arguments)?;

    // Checks the tools that users must install first, so that an error does not come after minutes
    // of compiling.
    setup::git()?;
    setup::node()?;
    let browser_tests = browser::Tests::of(&plan)?;
    if plan.has(Part::Lints) || plan.has(Part::MoreLints) {
        setup::lint_components()?;
        setup::wasm_target()?;
    }
    setup::npm_packages()?;
    let tools = match &browser_tests {
        Some(tests) if plan.builds_page => Some(PageTools::provide_while(tests.is_release, || {})?),
        _ => None,
    };

    // Much of the page's build uses one core, so it runs beside the other steps.
    let mut suite = Suite::default();
    let has_page = thread::scope(|scope| {
        let page = scope.spawn(|| {
            let mut lane = Suite::default();
            let is_built = match (&browser_tests, &tools) {
                (Some(tests), Some(tools)) => tests.build_page(tools, &mut lane),
                _ => true,
            };
            if plan.has(Part::Lints) {
                lints::run_for_page(&mut lane);
            }
            (lane, is_built)
        });
        if plan.has(Part::Lints) {
            lints::run(&mut suite);
        }
        if plan.has(Part::MoreLints) {
            lints::run_more(&mut suite);
        }
        if plan.has(Part::Long) {
            lints::run_with_wasmtime(&mut suite);
        }
        native::run(&plan, &mut suite);
        let (lane, is_built) = page.join().expect("the build does not panic");
        suite.merge(lane);
        is_built
    });
    if let Some(tests) = browser_tests.filter(|_| has_page) {
        tests.run(&mut suite);
    }
    suite.close(plan.has_tests())
}

fn cargo(arguments: &[&str]) -> Command {
    for_suite(command("cargo", arguments))
}

/// For steps beside the release page. That takes longer, and leaves a core idle at its end.
fn nice_cargo(arguments: &[&str]) -> Command {
    if !cfg!(unix) {
        return cargo(arguments);
    }
    for_suite(command("nice", &[&["-n", "19", "cargo"], arguments].concat()))
}

fn for_suite(mut command: Command) -> Command {
    // The suite builds each target once, and an incremental build takes longer for that.
    command.env("CARGO_INCREMENTAL", "0");
    // As in a release. Nothing is inlined across units, so more of them give slower tests.
    command.env("CARGO_PROFILE_TEST_CODEGEN_UNITS", "2");
    command
}

fn command(program: &str, arguments: &[&str]) -> Command {
    let mut command = Command::new(program);
    command.args(arguments).current_dir(run::project_root());
    command
}
