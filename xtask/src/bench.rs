//! `bench`, `screenshots` and `pictures`: measure a fresh build and take pictures of it.

use crate::Stop;
use crate::arguments::Arguments;
use crate::page;
use crate::run::{self, Failure};
use crate::setup::{self, PageTools};
use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};

/// Measures everything that has a budget, and rewrites docs/reference/benchmarks.md.
pub fn bench(mut arguments: Arguments) -> Result<(), Stop> {
    let only = arguments.value("--only")?;
    let no_build = arguments.flag("--no-build");
    arguments.finish()?;
    let browser = browser_and_page(no_build)?;
    let program = command_line()?;
    // This test writes the hostile scenarios that the benchmark opens.
    let mut cargo = Command::new("cargo");
    cargo.args(["test", "--locked", "--workspace", "--test=worst_cases"]);
    run::run(cargo.current_dir(run::project_root()))?;
    let measured = measure_natively(&program)?;
    let mut node = node("tests/browser/bench.mjs");
    node.arg(measured).env("INTERLEAVE", program).env("INTERLEAVE_BROWSER", browser);
    match only {
        // With only some of the measurements, the document stays as it is.
        Some(parts) => node.args(["--only", &parts]),
        None => node.arg("--write"),
    };
    Ok(run::run(&mut node)?)
}

/// Takes the screenshots in target/screenshots/.
pub fn screenshots(mut arguments: Arguments) -> Result<(), Stop> {
    let no_build = arguments.flag("--no-build");
    let names = arguments.names();
    arguments.finish()?;
    let browser = browser_and_page(no_build)?;
    let mut node = node("tests/browser/screenshots.mjs");
    Ok(run::run(node.args(names).env("INTERLEAVE_BROWSER", browser))?)
}

/// Draws the pictures of the manual again: the runs, the crates and the screenshots.
pub fn pictures(mut arguments: Arguments) -> Result<(), Stop> {
    let no_build = arguments.flag("--no-build");
    arguments.finish()?;
    let browser = browser_and_page(no_build)?;
    run::run(&mut node("xtask/crates.mjs"))?;
    // This also builds the command line, which a screenshot needs.
    let mut cargo = Command::new("cargo");
    cargo.args(["test", "--locked", "--workspace", "--test=native", "--"]);
    cargo.args(["manual::commands", "tutorial"]).env("UPDATE_EXPECT", "1");
    run::run(cargo.current_dir(run::project_root()))?;
    let mut node = node("tests/browser/pictures.mjs");
    node.env("INTERLEAVE", run::program("debug")).env("INTERLEAVE_BROWSER", browser);
    Ok(run::run(&mut node)?)
}

/// Finds the browser first, and then builds the page in `dist/`.
fn browser_and_page(no_build: bool) -> Result<PathBuf, Failure> {
    let browser = setup::browser()?;
    let tools = PageTools::provide()?;
    if !no_build {
        page::build_dist(&tools, true, &page::Addresses::default())?;
    }
    Ok(browser)
}

/// Builds the command line as users run it.
fn command_line() -> Result<PathBuf, Failure> {
    let mut cargo = Command::new("cargo");
    cargo.args(["build", "--locked", "--release", "--features=wasmtime", "--bin=interleave"]);
    run::run(cargo.current_dir(run::project_root()))?;
    Ok(run::program("release"))
}

/// Runs the benchmarks of the command line, and returns the file with the results.
fn measure_natively(program: &PathBuf) -> Result<PathBuf, Failure> {
    let directory = run::project_root().join("target");
    let file = directory.join("bench.json");
    let mut bench = Command::new(program);
    bench.args(["bench", "--json"]).stdin(Stdio::null()).stderr(Stdio::inherit());
    run::say(&run::line_of(&bench));
    let output = bench.output().ok().filter(|output| output.status.success());
    let output = output.ok_or_else(|| Failure::new("the command line could not measure itself"))?;
    fs::create_dir_all(&directory)
        .and_then(|()| fs::write(&file, output.stdout))
        .map_err(|error| Failure::new(format!("{} cannot be written: {error}", file.display())))?;
    Ok(file)
}

fn node(program: &str) -> Command {
    let mut node = Command::new("node");
    node.arg(program).current_dir(run::project_root());
    node
}
