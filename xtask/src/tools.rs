//! The versions of all tools, and the installation of missing ones.
//!
//! A tool of the right version on the PATH is used first. Otherwise it is installed once, below the
//! cargo home, into a directory with the version in its name, so that two checkouts of different age
//! can use different versions. It is downloaded if `cargo binstall` or `micromamba` is installed and
//! has a build of it, and compiled otherwise.

use crate::run::{self, Failure};
use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

/// A program that is published as a crate.
pub struct CargoTool {
    /// The name of the executable.
    pub program: &'static str,
    /// The crate that contains it.
    pub package: &'static str,
    pub version: &'static str,
    /// Options of `cargo install` that select the features and programs we need.
    features: &'static [&'static str],
    /// The libraries in which it spends its time on every build of the page. Only these are optimized.
    hot: &'static [&'static str],
    /// How long compiling takes on one core, in minutes.
    minutes: usize,
    /// True if conda-forge has a build of this version, under the name of the crate.
    on_conda_forge: bool,
}

pub const TRUNK: CargoTool = CargoTool {
    program: "trunk",
    package: "trunk",
    version: "0.21.14",
    // Without TLS: Trunk downloads nothing, and serves only this machine.
    features: &["--no-default-features"],
    hot: &[],
    minutes: 5,
    on_conda_forge: true,
};

/// Must equal the `wasm-bindgen` in Cargo.lock: the library and the command share a private format.
pub const WASM_BINDGEN: CargoTool = CargoTool {
    program: "wasm-bindgen",
    package: "wasm-bindgen-cli",
    version: "0.2.132",
    // TLS is for its test runner alone.
    features: &["--no-default-features", "--bin", "wasm-bindgen"],
    hot: &["walrus", "wasm-bindgen-cli-support", "wasm-encoder", "wasmparser"],
    minutes: 4,
    on_conda_forge: false,
};

/// Moves protocol engines into files of their own.
pub const WASM_SPLIT: CargoTool = CargoTool {
    program: "wasm-split-cli",
    package: "wasm_split_cli_support",
    version: "0.2.4",
    features: &["--features", "build-binary"],
    hot: &[],
    minutes: 1,
    on_conda_forge: false,
};

/// Mutation testing. The page does not need it.
pub const MUTANTS: CargoTool = CargoTool {
    program: "cargo-mutants",
    package: "cargo-mutants",
    version: "27.1.0",
    features: &[],
    hot: &[],
    minutes: 2,
    on_conda_forge: false,
};

/// The version of Binaryen, whose `wasm-opt` shrinks the release page.
const BINARYEN: &str = "121";

/// The oldest Node.js that the scripts and tests support.
pub const NODE_MAJOR_MIN: u32 = 26;

pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// How long the first development build of the page takes on one core, with all its libraries, in minutes.
const PAGE_MINUTES: usize = 12;

/// Settings that halve the time of `cargo install`.
const QUICK_BUILD: [(&str, &str); 5] = [
    ("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0"),
    ("CARGO_PROFILE_RELEASE_LTO", "off"),
    ("CARGO_PROFILE_RELEASE_PANIC", "abort"),
    // Hundreds of crates keep all cores busy, so splitting each of them only adds work.
    ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "2"),
    ("CARGO_PROFILE_RELEASE_BUILD_OVERRIDE_CODEGEN_UNITS", "2"),
];

/// Installs the tools that are missing. Returns the directories to put on the PATH.
pub fn provide(tools: &[CargoTool]) -> Result<Vec<PathBuf>, Failure> {
    let home = tools_home()?;
    let absent =
        |tool: &&CargoTool| version_of(Path::new(tool.program)).as_deref() != Some(tool.version);
    let absent: Vec<&CargoTool> = tools.iter().filter(absent).collect();
    let mut missing: Vec<&CargoTool> =
        absent.iter().copied().filter(|tool| !tool.is_in(&home)).collect();
    missing.retain(|tool| !tool.download(&home));
    if !missing.is_empty() {
        compile(&missing, &home)?;
    }
    Ok(absent.iter().map(|tool| tool.root(&home).join("bin")).collect())
}

/// Downloads a native `wasm-opt` if `micromamba` is installed. Returns the directory to put on the
/// PATH. Without one, `xtask/optimize.mjs` takes that of the PATH, or the slower npm package.
pub fn provide_wasm_opt() -> Option<PathBuf> {
    let root = tools_home().ok()?.join(format!("binaryen-{BINARYEN}"));
    let directory = root.join("bin");
    let is_there = || version_of(&directory.join("wasm-opt")).is_some();
    if !is_there() {
        let mut install = conda_install("binaryen", BINARYEN, &root)?;
        run::say(&format!("downloading wasm-opt {BINARYEN}"));
        run::run(&mut install).ok()?;
    }
    is_there().then_some(directory)
}

/// Returns the command that installs a package of conda-forge, if `micromamba` is installed.
fn conda_install(package: &str, version: &str, root: &Path) -> Option<Command> {
    let mut install = Command::new("micromamba");
    install.args(["create", "--quiet", "--yes", "--override-channels", "-c", "conda-forge"]);
    install.arg("--prefix").arg(root).arg(format!("{package}=={version}"));
    run::answers("micromamba", &["--version"]).then_some(install)
}

fn compile(tools: &[&CargoTool], home: &Path) -> Result<(), Failure> {
    let names: Vec<&str> = tools.iter().map(|tool| tool.program).collect();
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let page = if names.contains(&WASM_BINDGEN.program) { PAGE_MINUTES } else { 0 };
    let minutes = (tools.iter().map(|tool| tool.minutes).sum::<usize>() + page).div_ceil(cores);
    let list = names.join(", ") + if page > 0 { " and the page" } else { "" };
    run::say(&format!("first set-up: compiling {list} takes about {minutes} min on {cores} cores"));
    // The tools have many dependencies in common: a shared directory compiles each only once.
    let shared = home.join("target");
    for tool in tools {
        let mut install = Command::new("cargo");
        install.args(["install", "--locked", "--version", tool.version, tool.package]);
        install.args(tool.features).arg("--root").arg(tool.root(home));
        for library in tool.hot {
            install.arg(format!("--config=profile.release.package.{library}.opt-level=2"));
        }
        run::run(install.env("CARGO_TARGET_DIR", &shared).envs(QUICK_BUILD))?;
    }
    fs::remove_dir_all(&shared)
        .map_err(|error| Failure::new(format!("{}: {error}", shared.display())))
}

impl CargoTool {
    fn root(&self, home: &Path) -> PathBuf {
        home.join(format!("{}-{}", self.program, self.version))
    }

    fn is_in(&self, home: &Path) -> bool {
        let file = format!("{}{}", self.program, env::consts::EXE_SUFFIX);
        self.root(home).join("bin").join(file).is_file()
    }

    /// Tries to download the program with each installer on this machine. Returns true on success.
    fn download(&self, home: &Path) -> bool {
        let root = self.root(home);
        [self.binstall(&root), self.micromamba(&root)].into_iter().flatten().any(|mut install| {
            run::say(&format!("downloading {} {}", self.program, self.version));
            run::run(&mut install).is_ok() && self.is_in(home)
        })
    }

    fn binstall(&self, root: &Path) -> Option<Command> {
        let mut install = Command::new("cargo");
        install.args(["binstall", "--no-confirm", "--disable-strategies", "compile", "--root"]);
        install.arg(root).arg(format!("{}@{}", self.package, self.version));
        run::answers("cargo", &["binstall", "-V"]).then_some(install)
    }

    fn micromamba(&self, root: &Path) -> Option<Command> {
        if !self.on_conda_forge {
            return None;
        }
        conda_install(self.package, self.version, root)
    }
}

/// The version that a program reports, if it runs at all.
pub fn version_of(program: &Path) -> Option<String> {
    let output = Command::new(program).arg("--version").output().ok()?;
    let text = String::from_utf8_lossy(&output.stdout);
    output.status.success().then(|| first_version(&text))?
}

/// The first word that starts with a digit, without a leading `v`: `trunk 0.21.14`, `v20.2.0` and
/// `wasm-opt version 132 (version_132)` all have one.
pub fn first_version(text: &str) -> Option<String> {
    text.split_whitespace()
        .map(|word| word.strip_prefix('v').unwrap_or(word))
        .find(|word| word.starts_with(|c: char| c.is_ascii_digit()))
        .map(str::to_owned)
}

/// The number before the first dot.
pub fn major(version: &str) -> Option<u32> {
    version.split('.').next()?.parse().ok()
}

fn tools_home() -> Result<PathBuf, Failure> {
    let cargo_home = env::var_os("CARGO_HOME").map(PathBuf::from).or_else(|| {
        let home = env::var_os("HOME").or_else(|| env::var_os("USERPROFILE"))?;
        Some(PathBuf::from(home).join(".cargo"))
    });
    match cargo_home {
        Some(directory) => Ok(directory.join("interleave-tools")),
        None => Err(Failure::new("neither CARGO_HOME nor HOME is set: no place for the tools")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn project_file(name: &str) -> String {
        std::fs::read_to_string(run::project_root().join(name)).unwrap()
    }

    #[test]
    fn versions_are_read_from_what_programs_print() {
        let cases = [
            ("trunk 0.21.14\n", "0.21.14"),
            ("wasm-bindgen 0.2.132", "0.2.132"),
            ("wasm-opt version 132 (version_132)", "132"),
            ("v20.20.2", "20.20.2"),
        ];
        for (printed, version) in cases {
            assert_eq!(first_version(printed).as_deref(), Some(version));
        }
        assert_eq!(first_version("command not found"), None);
        assert_eq!(first_version(""), None);
    }

    #[test]
    fn the_major_number_leads() {
        assert_eq!(major("20.20.2"), Some(20));
        assert_eq!(major("132"), Some(132));
        assert_eq!(major("next"), None);
    }

    #[test]
    fn the_other_files_name_the_same_versions() {
        let trunk = project_file("Trunk.toml");
        assert!(trunk.contains(&format!("trunk-version = \"={}\"", TRUNK.version)));
        assert!(trunk.contains(&format!("wasm_bindgen = \"{}\"", WASM_BINDGEN.version)));

        let manifest = project_file("Cargo.toml");
        assert!(manifest.contains(&format!("wasm-bindgen = \"={}\"", WASM_BINDGEN.version)));
        let locked = format!("name = \"wasm-bindgen\"\nversion = \"{}\"", WASM_BINDGEN.version);
        assert!(project_file("Cargo.lock").contains(&locked));

        let npm = project_file("package.json");
        assert!(npm.contains(&format!("\"node\": \">={NODE_MAJOR_MIN}\"")));
    }
}
