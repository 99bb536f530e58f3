//! Builds the nodes, once. Without a compiler or a target, a test counts as skipped.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use crate::skip;

const WASI: &str = "wasm32-wasip1";

#[derive(Clone, Copy, PartialEq)]
pub enum Form {
    Process,
    Module,
}

pub fn source(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/nodes").join(path)
}

fn built(path: &str) -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join("nodes").join(path)
}

pub fn require_go() -> Option<()> {
    require("Go 1.21 or later", "go tool dist list", |targets| targets.contains("wasip1/wasm"))
}

pub fn go(form: Form) -> Option<&'static Path> {
    static BUILT: [OnceLock<PathBuf>; 2] = [const { OnceLock::new() }; 2];
    require_go()?;
    Some(BUILT[form as usize].get_or_init(|| {
        let (path, mut go) =
            (built(["go", "go.wasm"][form as usize]), tool("go", "go build -buildvcs=false -o"));
        if form == Form::Module {
            go.env("GOOS", "wasip1").env("GOARCH", "wasm");
        }
        succeed(go.arg(&path));
        path
    }))
}

pub fn rust(form: Form) -> Option<&'static Path> {
    static BUILT: [OnceLock<PathBuf>; 2] = [const { OnceLock::new() }; 2];
    let (target, path) = match form {
        Form::Process => (String::new(), "release/nodes".to_string()),
        Form::Module => (format!("--target {WASI}"), format!("{WASI}/release/nodes.wasm")),
    };
    let question = format!("rustc --print target-libdir {target}");
    require("the Rust target wasm32-wasip1", &question, |it| Path::new(it.trim()).is_dir())?;
    Some(BUILT[form as usize].get_or_init(|| {
        succeed(&mut tool("rust", &format!("cargo build --locked --release {target}")));
        built(&path)
    }))
}

pub fn python() -> Option<PathBuf> {
    require("Python 3", "python3 --version", |_| true).map(|()| source("python/node.py"))
}

fn tool(folder: &str, line: &str) -> Command {
    let mut words = line.split_whitespace();
    let mut command = Command::new(words.next().expect("a program"));
    command.args(words).current_dir(source(folder));
    command.env("CARGO_TARGET_DIR", built("")).env("CGO_ENABLED", "0");
    command
}

fn require(what: &str, question: &str, suffices: fn(&str) -> bool) -> Option<()> {
    let answer = tool("", question).output().ok().filter(|output| output.status.success());
    let is_there = answer.is_some_and(|output| suffices(&String::from_utf8_lossy(&output.stdout)));
    if !is_there {
        skip(&format!("{what} is not installed"));
    }
    is_there.then_some(())
}

/// Compilers and linters print nothing on standard output unless they complain.
fn succeed(command: &mut Command) {
    let output = command.output().expect("it runs");
    assert!(output.status.success() && output.stdout.is_empty(), "{command:?}: {output:?}");
}

#[test]
fn the_nodes_in_go_pass_their_linters() {
    let Some(_) = go(Form::Process) else { return };
    for folder in ["go", "go_library"] {
        succeed(&mut tool(folder, "gofmt -l ."));
        succeed(&mut tool(folder, "go vet ."));
    }
}

#[test]
fn the_nodes_in_rust_pass_their_linters() {
    succeed(&mut tool("rust", "cargo fmt --check"));
    succeed(&mut tool("rust", "cargo clippy --locked -- -D warnings"));
}
