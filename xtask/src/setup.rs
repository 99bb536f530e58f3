//! Sets up a fresh machine: finds the required tools, installs missing ones, and names those that
//! it cannot install.

use crate::run::{self, Failure};
use crate::tools::{self, TRUNK, WASM_BINDGEN, WASM_SPLIT};
use std::env;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

/// A copy of the lock file from which `node_modules` was installed. It is inside the folder, so
/// that both are deleted together.
const NPM_STAMP: &str = "node_modules/.interleave-lock.json";

const BROWSER_VARIABLE: &str = "INTERLEAVE_BROWSER";
/// In order of preference. The headless shell opens a page with about half the work of the others.
const BROWSERS: [&str; 6] = [
    "chromium-headless-shell",
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
    "chrome",
];

/// The tools for building the page.
pub struct PageTools {
    path: OsString,
}

impl PageTools {
    /// Installs the missing tools for a release build.
    pub fn provide() -> Result<Self, Failure> {
        PageTools::provide_while(true, || {})
    }

    /// Installs the missing tools, and does `work` meanwhile. `work` may compile for WebAssembly.
    pub fn provide_while(release: bool, work: impl FnOnce() + Send) -> Result<Self, Failure> {
        node()?;
        wasm_target()?;
        crates()?;
        npm_packages()?;
        let mut directories = thread::scope(|scope| {
            scope.spawn(work);
            tools::provide(if release {
                &[WASM_BINDGEN, WASM_SPLIT, TRUNK]
            } else {
                &[WASM_BINDGEN, TRUNK]
            })
        })?;
        if release {
            directories.extend(tools::provide_wasm_opt());
        }
        let rest = env::var_os("PATH").unwrap_or_default();
        directories.extend(env::split_paths(&rest));
        let path = env::join_paths(directories)
            .map_err(|error| Failure::new(format!("the PATH cannot be extended: {error}")))?;
        Ok(PageTools { path })
    }

    /// A Trunk command with all tools on its PATH and without downloads.
    pub fn trunk(&self, subcommand: &str) -> Command {
        let program = search(&self.path, "trunk").unwrap_or_else(|| PathBuf::from("trunk"));
        let mut trunk = Command::new(program);
        // Trunk expects a boolean in NO_COLOR and rejects the usual `1`.
        trunk.env_remove("NO_COLOR");
        // Otherwise it would look for newer releases of itself.
        trunk.env("TRUNK_SKIP_VERSION_CHECK", "true");
        trunk.env("PATH", &self.path).current_dir(run::project_root()).arg(subcommand);
        trunk
    }
}

/// Finds the browser for the tests. It is never downloaded.
pub fn browser() -> Result<PathBuf, Failure> {
    if let Some(named) = env::var_os(BROWSER_VARIABLE).filter(|value| !value.is_empty()) {
        let path = env::var_os("PATH").unwrap_or_default();
        return search(&path, &named.to_string_lossy()).ok_or_else(|| {
            Failure::new(format!(
                "{BROWSER_VARIABLE} names {}, which is not an executable file",
                Path::new(&named).display()
            ))
        });
    }
    let path = env::var_os("PATH").unwrap_or_default();
    if let Some(found) = BROWSERS.iter().find_map(|name| search(&path, name)) {
        return Ok(found);
    }
    let applications = [
        "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
        "/Applications/Chromium.app/Contents/MacOS/Chromium",
    ];
    if let Some(found) = applications.iter().map(PathBuf::from).find(|path| path.is_file()) {
        return Ok(found);
    }
    Err(Failure::new(format!(
        "the browser tests need Chromium or Chrome, and none is on the PATH.\n  Install it: {}\n  \
         or name one: {BROWSER_VARIABLE}=/path/to/chromium cargo xtask test",
        install_hint("chromium", "--cask chromium", "Google.Chrome")
    )))
}

/// Checks Node.js and npm, which the tests and the build's hooks need.
pub fn node() -> Result<(), Failure> {
    let hint = install_hint("nodejs npm", "node", "OpenJS.NodeJS.LTS");
    let needed = tools::NODE_MAJOR_MIN;
    let found = tools::version_of(Path::new("node"));
    match found.as_deref().map(|version| (version, tools::major(version))) {
        None => Err(Failure::new(format!(
            "Node.js {needed} or newer is needed, and no `node` is on the PATH.\n  Install it: {hint}"
        ))),
        Some((version, major)) if major.is_none_or(|major| major < needed) => {
            Err(Failure::new(format!(
                "Node.js {needed} or newer is needed; the `node` on the PATH is {version}.\n  \
                 Install a newer one: {hint}, or https://nodejs.org"
            )))
        }
        Some(_) if tools::version_of(Path::new(npm())).is_none() => {
            Err(Failure::new(format!("npm is needed beside Node.js.\n  Install it: {hint}")))
        }
        Some(_) => Ok(()),
    }
}

/// Checks `git`, which the tidiness tests use to list the project's files.
pub fn git() -> Result<(), Failure> {
    if run::answers("git", &["--version"]) {
        return Ok(());
    }
    let hint = install_hint("git", "git", "Git.Git");
    Err(Failure::new(format!("git is needed, and is not on the PATH.\n  Install it: {hint}")))
}

/// Installs the parts of the Rust toolchain that only development needs.
pub fn lint_components() -> Result<(), Failure> {
    for (subcommand, component) in [("fmt", "rustfmt"), ("clippy", "clippy")] {
        if !run::answers("cargo", &[subcommand, "--version"]) {
            rustup_add("component", component)?;
        }
    }
    Ok(())
}

/// Installs the standard library for the page's target. This checks the directory instead of asking
/// rustup, because a distribution's Rust has no rustup but may have the target.
pub fn wasm_target() -> Result<(), Failure> {
    let asked = Command::new("rustc")
        .args(["--print", "target-libdir", "--target", tools::WASM_TARGET])
        .output();
    let directory = asked.ok().filter(|output| output.status.success());
    let directory = directory.map(|output| String::from_utf8_lossy(&output.stdout).into_owned());
    match directory {
        Some(directory) if Path::new(directory.trim()).is_dir() => Ok(()),
        _ => rustup_add("target", tools::WASM_TARGET),
    }
}

fn rustup_add(kind: &str, name: &str) -> Result<(), Failure> {
    if !run::answers("rustup", &["--version"]) {
        return Err(Failure::new(format!(
            "the Rust {kind} {name} is missing, and there is no rustup to add it.\n  Install rustup: \
             https://rustup.rs, or the package of your system that holds {name}"
        )));
    }
    run::say(&format!("adding the Rust {kind} {name}"));
    let mut rustup = Command::new("rustup");
    rustup.args([kind, "add", name]);
    if let Some(toolchain) = env::var_os("RUSTUP_TOOLCHAIN") {
        rustup.arg("--toolchain").arg(toolchain);
    }
    run::run(rustup.current_dir(run::project_root()))
}

/// Runs `npm ci` if the installed packages do not match the committed lock file. This comes before
/// compiling, because the program embeds one of them: the interpreter of JavaScript.
pub fn npm_packages() -> Result<(), Failure> {
    let root = run::project_root();
    let lock = fs::read(root.join("package-lock.json"))
        .map_err(|error| Failure::new(format!("package-lock.json cannot be read: {error}")))?;
    let stamp = root.join(NPM_STAMP);
    if is_current(&lock, fs::read(&stamp).ok().as_deref()) {
        return Ok(());
    }
    run::say("installing the npm packages of package-lock.json");
    let mut command = Command::new(npm());
    command
        .args(["ci", "--include=dev", "--ignore-scripts", "--no-audit", "--no-fund"])
        .current_dir(&root);
    run::run(&mut command)?;
    // An earlier build may lack the interpreter. build.rs runs again when the lock file is newer.
    fs::write(root.join("package-lock.json"), &lock)
        .map_err(|error| Failure::new(format!("package-lock.json cannot be written: {error}")))?;
    fs::write(&stamp, &lock)
        .map_err(|error| Failure::new(format!("{} cannot be written: {error}", stamp.display())))
}

/// Returns true if `node_modules` was installed from this lock file.
fn is_current(lock: &[u8], stamp: Option<&[u8]>) -> bool {
    stamp == Some(lock)
}

/// Fetches the crates of Cargo.lock, because Trunk runs cargo offline.
fn crates() -> Result<(), Failure> {
    let mut fetch = Command::new("cargo");
    fetch.args(["fetch", "--locked"]).current_dir(run::project_root());
    run::run(&mut fetch)
}

fn npm() -> &'static str {
    if cfg!(windows) { "npm.cmd" } else { "npm" }
}

/// Finds a program in the directories of a PATH. A name with a slash is a path.
fn search(path: &OsString, name: &str) -> Option<PathBuf> {
    let suffix = if cfg!(windows) && !name.ends_with(".exe") { ".exe" } else { "" };
    let name = format!("{name}{suffix}");
    if name.contains(std::path::is_separator) {
        return Some(PathBuf::from(name)).filter(|file| is_program(file));
    }
    env::split_paths(path).map(|directory| directory.join(&name)).find(|file| is_program(file))
}

#[cfg(unix)]
fn is_program(file: &Path) -> bool {
    use std::os::unix::fs::PermissionsExt;
    fs::metadata(file).is_ok_and(|data| data.is_file() && data.permissions().mode() & 0o111 != 0)
}

#[cfg(not(unix))]
fn is_program(file: &Path) -> bool {
    file.is_file()
}

/// The command that installs a package on this operating system.
fn install_hint(debian: &str, brew: &str, winget: &str) -> String {
    if cfg!(target_os = "macos") {
        format!("brew install {brew}")
    } else if cfg!(windows) {
        format!("winget install {winget}")
    } else {
        format!("sudo apt-get install {debian}  (or your distribution's equivalent)")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn packages_are_stale_without_a_stamp_or_with_another_lock() {
        assert!(!is_current(b"{}", None));
        assert!(!is_current(b"{\"a\":1}", Some(b"{}")));
        assert!(is_current(b"{\"a\":1}", Some(b"{\"a\":1}")));
    }

    #[test]
    fn a_program_is_found_by_name_and_by_path_but_a_directory_is_none() {
        let path = env::var_os("PATH").unwrap();
        let rustc = search(&path, "rustc").expect("rustc is on the PATH of its own tests");
        assert_eq!(search(&path, &rustc.to_string_lossy()), Some(rustc));
        assert_eq!(search(&path, "no-such-program-here"), None);
        assert_eq!(search(&path, &env::temp_dir().to_string_lossy()), None);
    }
}
