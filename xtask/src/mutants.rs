//! `mutants`: mutation testing of the engines. See docs/contributing/mutation-testing.md.
//!
//! Every mutant needs a build, and its checks need all engines. So this assembles a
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
const PROTOCOLS: &str = "crates/protocols";

/// The exit codes of cargo-mutants after a complete run: all caught, some missed, some timed out.
const COMPLETE: [i32; 3] = [0, 2, 3];

/// This is continued by the dependencies of the project's workspace.
const WORKSPACE_MANIFEST: &str = r#"
[profile.dev]
debug = false

[workspace]
members = MEMBERS
resolver = "3"

"#;

/// This manifest and that of an engine are continued by the dependencies of the real family.
const FAMILY_MANIFEST: &str = r#"
package = { name = "family-FOLDER", edition = "2024" }
lib = { test = false, doctest = false }

[dependencies]
"#;

const ENGINE_MANIFEST: &str = r#"
package = { name = "ENGINE", edition = "2024", autotests = false }
lib = { path = "lib.rs", doctest = false }

[dependencies]
cap = "0.1"
family = { package = "family-FOLDER", path = "../family-FOLDER" }
mutant-checks = { path = "../../../xtask/mutants" }
"#;

/// Gives every module the same path as in the real crate. The memory limit stops mutants that
/// allocate in an endless loop.
const ENGINE_ROOT: &str = r#"
pub use family::*;
#[path = "mod.rs"]
pub mod ENGINE;

#[global_allocator]
static MEMORY: cap::Cap<std::alloc::System> = cap::Cap::new(std::alloc::System, 256 << 20);

#[test]
fn scenarios_and_fuzzing() {
    use interleave_entry::{Entry, Family};
    static MUTANT: Entry = Entry::in_family::<ENGINE::PROTOCOL>(Family::FAMILY);
    mutant_checks::all(&MUTANT);
}
"#;

/// An engine: the module `id` in the folder of its family.
#[derive(Debug, PartialEq, Eq)]
struct Engine {
    folder: String,
    id: String,
}

/// Finds the engines: they are the public modules of the families.
fn engines() -> io::Result<Vec<Engine>> {
    let mut families = Vec::new();
    for entry in fs::read_dir(run::project_root().join(PROTOCOLS))? {
        families.push(entry?.path());
    }
    families.sort();
    let mut engines = Vec::new();
    for family in families {
        let folder = family.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let ids = public_modules(&family)?;
        engines.extend(ids.into_iter().map(|id| Engine { folder: folder.clone(), id }));
    }
    Ok(engines)
}

fn public_modules(folder: &Path) -> io::Result<Vec<String>> {
    let source = fs::read_to_string(folder.join("src/lib.rs"))?;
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
    fs::create_dir_all(workspace)?;
    let manifest = WORKSPACE_MANIFEST.replace("MEMBERS", &format!("{members:?}"));
    let project = fs::read_to_string(root.join("Cargo.toml"))?;
    let shared =
        section(&project, "[workspace.dependencies]").replace("\"crates/", "\"../../crates/");
    fs::write(
        workspace.join("Cargo.toml"),
        format!("{manifest}[workspace.dependencies]\n{shared}"),
    )?;
    fs::copy(root.join("Cargo.lock"), workspace.join("Cargo.lock"))?;

    for Engine { folder, id } in engines {
        let family = root.join(PROTOCOLS).join(folder);
        let dependencies =
            section(&fs::read_to_string(family.join("Cargo.toml"))?, "[dependencies]");
        let opened = workspace.join(format!("family-{folder}"));
        copy_opened(&family.join("src"), &opened.join("src"))?;
        let manifest = FAMILY_MANIFEST.replace("FOLDER", folder) + &dependencies;
        update(&opened.join("Cargo.toml"), &manifest)?;

        let (source, copy) = (family.join("src").join(id), workspace.join(id));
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
/// of its own still uses the helpers of its family.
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
    if line.starts_with("mod ") {
        return format!("pub {line}\n");
    }
    line.replace("pub(crate) ", "pub ").replace("pub(super) ", "pub ") + "\n"
}

/// The lines of a manifest below a heading.
fn section(manifest: &str, heading: &str) -> String {
    let lines = manifest.lines().skip_while(|line| *line != heading).skip(1);
    lines.take_while(|line| !line.starts_with('[')).flat_map(|line| [line, "\n"]).collect()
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
        let output = check.current_dir(workspace).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    }

    #[test]
    fn dependencies_end_at_the_next_section() {
        let manifest = "[package]\n[dependencies]\na = \"1\"\n[dev-dependencies]\nb = \"2\"\n";
        assert_eq!(section(manifest, "[dependencies]"), "a = \"1\"\n");
    }

    #[test]
    fn the_engines_are_those_with_recorded_digests() {
        let engines = engines().unwrap();
        assert!(engines.contains(&Engine { folder: "consensus".into(), id: "raft".into() }));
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
