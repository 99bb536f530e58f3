//! `package`: builds the downloads of a release. `xtask/package.mjs` packs them.

use std::process::Command;

use crate::Stop;
use crate::arguments::{self, Arguments};
use crate::page::{Addresses, build_dist};
use crate::run::{self, Failure};
use crate::setup::{self, PageTools};

const PARTS: [&str; 2] = ["site", "program"];
const FOLDER: &str = "target/package";

pub fn package(mut arguments: Arguments) -> Result<(), Stop> {
    let only = arguments.value("--only")?;
    arguments.finish()?;
    if let Some(part) = only.as_deref().filter(|part| !PARTS.contains(part)) {
        return Err(Stop::Usage(arguments::unknown("part", part, PARTS.into_iter())));
    }
    let wants = |part: &str| only.as_deref().is_none_or(|only| only == part);

    setup::node()?;
    // The program embeds the interpreter of JavaScript only if npm has installed it.
    setup::npm_packages()?;
    if wants("site") {
        build_dist(&PageTools::provide()?, true, &Addresses::default())?;
        in_project("node", &["xtask/package.mjs", "site", "dist", FOLDER])?;
    }
    if wants("program") {
        in_project("cargo", &["build", "--locked", "--release", "--features=wasmtime"])?;
        let program = run::program("release");
        in_project("node", &["xtask/package.mjs", "program", &program.to_string_lossy(), FOLDER])?;
    }
    Ok(())
}

fn in_project(program: &str, arguments: &[&str]) -> Result<(), Failure> {
    run::run(Command::new(program).args(arguments).current_dir(run::project_root()))
}
