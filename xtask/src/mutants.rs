//! `mutants`: mutation testing of the consensus engines. See docs/mutation-testing.md.
//!
//! Every mutant needs a build, and a build of the whole crate takes minutes. So this assembles a
//! workspace in which a copy of each engine is a small crate of its own.

use crate::Stop;
use crate::arguments::{self, Arguments};
use crate::release;
use crate::run::{self, Failure};
use crate::tools::{self, MUTANTS};
use std::fs;
use std::io;
use std::path::Path;
use std::process::Command;

/// The folders of src/protocols/consensus.
const ENGINES: [&str; 3] = ["raft", "paxos", "multi_paxos"];

/// The exit codes of cargo-mutants after a complete run: all caught, some missed, some timed out.
const COMPLETE: [i32; 3] = [0, 2, 3];

const KERNEL_MANIFEST: &str = r#"
package = { name = "kernel", edition = "2024" }
lib = { path = "lib.rs", test = false, doctest = false }
dependencies = { libm = "*" }
"#;

/// The modules that engines and their tests use. They are compiled only once.
const KERNEL_ROOT: &str = r#"
#[path = "../../../src"]
mod source {
    pub mod check;
    pub mod order;
    pub mod service;
    pub mod sim;
    pub mod view;
    pub mod protocols {
        pub mod blocks {
            pub mod ballot;
            pub mod logs;
            pub mod quorum;
            pub mod sessions;
            pub mod faults;
        }
    }
}
pub use source::*;
"#;

const ENGINE_MANIFEST: &str = r#"
package = { name = "ENGINE", edition = "2024", autotests = false }
lib = { path = "lib.rs", doctest = false }
dependencies = { cap = "*", kernel = { path = "../kernel" } }
"#;

/// Gives every module the same path as in the real crate. The memory limit stops mutants that
/// allocate in an endless loop.
const ENGINE_ROOT: &str = r#"
pub use kernel::*;
#[path = "mod.rs"]
pub mod ENGINE;
pub mod protocols {
    pub use kernel::protocols::blocks;
    pub mod consensus {
        pub use crate::ENGINE;
    }
}
#[global_allocator]
static MEMORY: cap::Cap<std::alloc::System> = cap::Cap::new(std::alloc::System, 256 << 20);
"#;

/// Tests the mutants of the named engines, or of all. Fails if a mutant survives.
pub fn mutants(mut arguments: Arguments) -> Result<(), Stop> {
    let iterate = arguments.flag("--iterate");
    let names = arguments.names();
    arguments.finish()?;
    if let Some(name) = names.iter().find(|name| !ENGINES.contains(&name.as_str())) {
        return Err(Stop::Usage(arguments::unknown("engine", name, ENGINES.into_iter())));
    }
    let program = tools::provide(&[MUTANTS])?.pop().unwrap_or_default().join(MUTANTS.program);
    let workspace = run::project_root().join("target/mutants");
    assemble(&workspace).map_err(|error| {
        Failure::new(format!("cannot assemble {}: {error}", workspace.display()))
    })?;
    let mut survivors = String::new();
    for engine in ENGINES {
        if names.is_empty() || names.iter().any(|name| name == engine) {
            survivors += &test_engine(&program, &workspace, engine, iterate)?;
        }
    }
    if survivors.is_empty() {
        return Ok(());
    }
    let advice = "add a test for each, or explain in .cargo/mutants.toml why it is equivalent";
    Err(Failure::new(format!("these mutants survived; {advice}:\n{survivors}")).into())
}

/// Runs cargo-mutants on one engine. Returns the surviving mutants, one on each line.
fn test_engine(
    program: &Path,
    workspace: &Path,
    engine: &str,
    iterate: bool,
) -> Result<String, Failure> {
    run::say(&format!("mutating {engine}"));
    let mut command = Command::new(program);
    command.args(["mutants", "--in-place", "--package", engine, "--output", engine]);
    command.arg("--config").arg(run::project_root().join(".cargo/mutants.toml"));
    command.args(iterate.then_some("--iterate"));
    // Most mutants make tests panic, and backtraces are slow.
    command.current_dir(workspace).env("RUST_BACKTRACE", "0");
    let line = run::line_of(&command);
    let failed = |error| Failure::new(format!("{line} failed: {error}"));
    let status = command.status().map_err(failed)?;
    if !status.code().is_some_and(|code| COMPLETE.contains(&code)) {
        return Err(Failure::new(format!("{line} ended with {status}")));
    }
    fs::read_to_string(workspace.join(engine).join("mutants.out/missed.txt")).map_err(failed)
}

/// Writes the workspace. The project's lock file selects the versions of its dependencies.
fn assemble(workspace: &Path) -> io::Result<()> {
    let root = run::project_root();
    let manifest = format!(
        "workspace = {{ members = {ENGINES:?}, resolver = \"3\" }}\nprofile.dev.debug = false\n"
    );
    fs::create_dir_all(workspace.join("kernel"))?;
    fs::write(workspace.join("Cargo.toml"), manifest)?;
    fs::copy(root.join("Cargo.lock"), workspace.join("Cargo.lock"))?;
    fs::write(workspace.join("kernel/Cargo.toml"), KERNEL_MANIFEST)?;
    fs::write(workspace.join("kernel/lib.rs"), KERNEL_ROOT)?;
    for engine in ENGINES {
        let folder = workspace.join(engine);
        release::copy(&root.join("src/protocols/consensus").join(engine), &folder)?;
        fs::write(folder.join("Cargo.toml"), ENGINE_MANIFEST.replace("ENGINE", engine))?;
        fs::write(folder.join("lib.rs"), ENGINE_ROOT.replace("ENGINE", engine))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_consensus_engine_is_listed() {
        let file = run::project_root().join("src/protocols/consensus/mod.rs");
        let text = fs::read_to_string(file).unwrap();
        for module in text.lines().filter_map(|line| line.strip_prefix("pub mod ")) {
            assert!(ENGINES.contains(&module.trim_end_matches(';')), "{module}");
        }
    }
}
