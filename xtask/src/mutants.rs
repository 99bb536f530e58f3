//! `mutants`: mutation testing of the engines. See docs/mutation-testing.md.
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

/// The folder of the engines.
const PROTOCOLS: &str = "src/protocols";

/// Where build.rs finds the source, seen from the crate `kernel`.
const SOURCE: (&str, &str) = ("INTERLEAVE_SOURCE", "../../../src");

/// The exit codes of cargo-mutants after a complete run: all caught, some missed, some timed out.
const COMPLETE: [i32; 3] = [0, 2, 3];

const WORKSPACE_MANIFEST: &str = r#"
workspace = { members = MEMBERS, resolver = "3" }
profile.dev.debug = false
"#;

/// This manifest and that of an engine are continued by the project's own dependencies.
const KERNEL_MANIFEST: &str = r#"
package = { name = "kernel", edition = "2024", build = "../../../build.rs" }
lib = { path = "lib.rs", test = false, doctest = false }
features = { wasmtime = [] }

[dependencies]
md-5 = { version = "*", default-features = false }
"#;

/// The layers up to the scenarios, and the checks of a mutant.
const KERNEL_ROOT: &str = r#"
extern crate self as interleave;
#[path = "../../../src/blueprint/mod.rs"]
pub mod blueprint;
#[path = "../../../src/check/mod.rs"]
pub mod check;
#[path = "../../../src/checksum.rs"]
mod checksum;
#[path = "../../../src/diagram/mod.rs"]
pub mod diagram;
#[path = "../../../src/fuzz/mod.rs"]
pub mod fuzz;
#[path = "../../../src/guest/mod.rs"]
pub mod guest;
#[path = "../../../src/narration/mod.rs"]
pub mod narration;
#[path = "../../../src/order.rs"]
pub mod order;
pub mod protocols;
#[path = "../../../src/scenario/mod.rs"]
pub mod scenario;
#[path = "../../../src/service/mod.rs"]
pub mod service;
pub mod sim;
#[path = "../../../src/types.rs"]
pub mod types;
pub mod view;
#[path = "../../../xtask/mutants/checks.rs"]
pub mod checks;
"#;

const ENGINE_MANIFEST: &str = r#"
package = { name = "ENGINE", edition = "2024", autotests = false }
lib = { path = "lib.rs", doctest = false }

[dependencies]
kernel = { path = "../kernel" }
"#;

/// Gives every module the same path as in the real crate. The memory limit stops mutants that
/// allocate in an endless loop. Tests add methods to the harness, so it must be in their crate.
const ENGINE_ROOT: &str = r#"
pub use kernel::*;
#[path = "mod.rs"]
pub mod ENGINE;
#[cfg(test)]
#[path = "../../../src/protocols/blocks/faults.rs"]
pub mod faults;
#[cfg(test)]
#[path = "../../../src/sim/contract/testing.rs"]
pub mod testing;
pub use kernel::{protocols::FOLDER::*, sim::protocol};
pub mod sim {
    #[cfg(test)]
    pub use crate::testing;
    pub use kernel::sim::{self as basics, self as description, *};
}
pub mod protocols {
    pub mod blocks {
        #[cfg(test)]
        pub use crate::faults;
        pub use kernel::protocols::blocks::*;
    }
    pub mod FOLDER {
        pub use crate::ENGINE;
        pub use kernel::protocols::FOLDER::*;
    }
}
#[global_allocator]
static MEMORY: cap::Cap<std::alloc::System> = cap::Cap::new(std::alloc::System, 256 << 20);

#[test]
fn scenarios_and_fuzzing() {
    use kernel::protocols::{Entry, Family};
    static MUTANT: Entry = Entry::in_family::<ENGINE::PROTOCOL>(Family::FAMILY);
    kernel::checks::all(&MUTANT);
}
"#;

/// An engine: the module `id` in the folder of its family.
#[derive(Debug, PartialEq, Eq)]
struct Engine {
    folder: String,
    id: String,
}

/// Finds the engines as build.rs does: they are the public modules of the families.
fn engines() -> io::Result<Vec<Engine>> {
    let protocols = run::project_root().join(PROTOCOLS);
    let mut engines = Vec::new();
    for folder in public_modules(&protocols)?.into_iter().filter(|module| module != "blocks") {
        let ids = public_modules(&protocols.join(&folder))?;
        engines.extend(ids.into_iter().map(|id| Engine { folder: folder.clone(), id }));
    }
    Ok(engines)
}

fn public_modules(folder: &Path) -> io::Result<Vec<String>> {
    let source = fs::read_to_string(folder.join("mod.rs"))?;
    let names = source.lines().filter_map(|line| line.strip_prefix("pub mod ")?.split_once(';'));
    Ok(names.map(|(name, _)| name.to_string()).collect())
}

fn camel_case(name: &str) -> String {
    let words = name.split('_').filter_map(|word| word.split_at_checked(1));
    words.map(|(first, rest)| first.to_uppercase() + rest).collect()
}

/// Tests the mutants of the named engines, or of all. Fails if a mutant survives.
pub fn mutants(mut arguments: Arguments) -> Result<(), Stop> {
    let iterate = arguments.flag("--iterate");
    let names = arguments.names();
    arguments.finish()?;
    let engines = engines().map_err(|error| Failure::new(format!("{PROTOCOLS}: {error}")))?;
    let ids = || engines.iter().map(|engine| engine.id.as_str());
    if let Some(name) = names.iter().find(|name| !ids().any(|id| id == *name)) {
        return Err(Stop::Usage(arguments::unknown("engine", name, ids())));
    }

    let program = tools::provide(&[MUTANTS])?.pop().unwrap_or_default().join(MUTANTS.program);
    let workspace = run::project_root().join("target/mutants");
    assemble(&workspace, &engines).map_err(|error| {
        Failure::new(format!("cannot assemble {}: {error}", workspace.display()))
    })?;
    let mut survivors = String::new();
    for engine in ids() {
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
    command.envs([SOURCE]);
    let line = run::line_of(&command);
    let failed = |error| Failure::new(format!("{line} failed: {error}"));
    let status = command.status().map_err(failed)?;
    if !status.code().is_some_and(|code| COMPLETE.contains(&code)) {
        return Err(Failure::new(format!("{line} ended with {status}")));
    }
    fs::read_to_string(workspace.join(engine).join("mutants.out/missed.txt")).map_err(failed)
}

/// Writes the workspace. The project's lock file selects the versions of its dependencies.
fn assemble(workspace: &Path, engines: &[Engine]) -> io::Result<()> {
    let root = run::project_root();
    let members: Vec<&str> = engines.iter().map(|engine| engine.id.as_str()).collect();
    let dependencies = dependencies(&fs::read_to_string(root.join("Cargo.toml"))?);
    fs::create_dir_all(workspace.join("kernel"))?;
    let manifest = WORKSPACE_MANIFEST.replace("MEMBERS", &format!("{members:?}"));
    fs::write(workspace.join("Cargo.toml"), manifest)?;
    fs::copy(root.join("Cargo.lock"), workspace.join("Cargo.lock"))?;
    update(&workspace.join("kernel/Cargo.toml"), &format!("{KERNEL_MANIFEST}{dependencies}"))?;
    update(&workspace.join("kernel/lib.rs"), KERNEL_ROOT)?;
    for layer in ["view", "sim", "protocols"] {
        copy_opened(&root.join("src").join(layer), &workspace.join("kernel").join(layer))?;
    }

    for Engine { folder, id } in engines {
        let (source, copy) = (root.join(PROTOCOLS).join(folder).join(id), workspace.join(id));
        if source.is_dir() {
            release::copy(&source, &copy)?;
        } else {
            fs::create_dir_all(&copy)?;
            fs::copy(source.with_extension("rs"), copy.join("mod.rs"))?;
        }
        let (family, protocol) = (camel_case(folder), camel_case(id));
        let names =
            [("ENGINE", id), ("FOLDER", folder), ("FAMILY", &family), ("PROTOCOL", &protocol)];
        let fill = |text: &str| {
            names.iter().fold(text.to_string(), |text, (place, name)| text.replace(place, name))
        };
        fs::write(copy.join("Cargo.toml"), fill(ENGINE_MANIFEST) + &dependencies)?;
        fs::write(copy.join("lib.rs"), fill(ENGINE_ROOT))?;
    }
    Ok(())
}

/// Copies source files, and makes public what they share only within the crate. An engine in a crate
/// of its own still uses the kernel's internals, the blocks and the helpers of its family.
fn copy_opened(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let (source, copy) = (entry.path(), to.join(entry.file_name()));
        if source.is_dir() {
            copy_opened(&source, &copy)?;
        } else {
            update(&copy, &fs::read_to_string(source)?.lines().map(opened).collect::<String>())?;
        }
    }
    Ok(())
}

fn opened(line: &str) -> String {
    match line {
        _ if line.starts_with("mod ") => format!("pub {line}\n"),
        // A macro cannot be re-exported from its crate.
        "pub(super) use location;" => format!("{line}\n"),
        _ => line.replace("pub(crate) ", "pub ").replace("pub(super) ", "pub ") + "\n",
    }
}

/// The lines of a manifest's dependencies for all targets.
fn dependencies(manifest: &str) -> String {
    let section = manifest.lines().skip_while(|line| *line != "[dependencies]").skip(1);
    section.take_while(|line| !line.starts_with('[')).flat_map(|line| [line, "\n"]).collect()
}

/// Writes a file unless it has this text, so that Cargo does not compile it again.
fn update(path: &Path, text: &str) -> io::Result<()> {
    match fs::read_to_string(path) {
        Ok(old) if old == text => Ok(()),
        _ => fs::write(path, text),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Mutation testing runs rarely, so nothing else would notice an engine that needs more of the
    /// project than its crate has.
    #[test]
    fn the_crates_of_all_engines_compile() {
        let workspace = run::project_root().join("target/mutants-check");
        assemble(&workspace, &engines().unwrap()).unwrap();
        let mut check = Command::new("cargo");
        check.args(["check", "--quiet", "--offline", "--workspace", "--tests", "--keep-going"]);
        let output = check.current_dir(workspace).envs([SOURCE]).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    }

    #[test]
    fn dependencies_end_at_the_next_section() {
        let manifest = "[package]\n[dependencies]\na = \"1\"\n[dev-dependencies]\nb = \"2\"\n";
        assert_eq!(dependencies(manifest), "a = \"1\"\n");
    }

    #[test]
    fn the_engines_are_those_with_recorded_digests() {
        let engines = engines().unwrap();
        assert_eq!(engines[0], Engine { folder: "consensus".into(), id: "raft".into() });
        let digests = run::project_root().join("tests/links/digests");
        for engine in &engines {
            assert!(digests.join(&engine.id).with_extension("txt").exists(), "{engine:?}");
        }
        // The workloads for the user's code have no algorithm to mutate.
        let names = fs::read_dir(digests).unwrap().map(|file| file.unwrap().file_name());
        let built_in = names.filter(|name| !name.to_string_lossy().starts_with("own_"));
        assert_eq!(engines.len(), built_in.count());
    }
}
