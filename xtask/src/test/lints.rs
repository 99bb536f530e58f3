//! The checks that read the source: formatting, lints, types and the API docs.

use super::suite::Suite;
use super::{cargo, command, nice_cargo};
use crate::run::{self, Failure};
use crate::tools::WASM_TARGET;
use std::fs;
use std::process::Command;

const SCRIPT_CHECKS: [(&str, &[&str]); 3] = [
    ("lints of the scripts", &["node_modules/eslint/bin/eslint.js", "--max-warnings=0"]),
    ("types of the scripts", &["node_modules/typescript/bin/tsc", "--project", "jsconfig.json"]),
    ("the picture of the crates", &["xtask/crates.mjs", "--check"]),
];

/// The languages of tests and tools besides Rust and JavaScript.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Language {
    Python,
    Shell,
}

/// Each with its name, and the names under which systems install its linter.
const LINTERS: [(Language, &str, &[&str]); 2] = [
    (Language::Python, "lints of Python", &["pyflakes3", "pyflakes"]),
    (Language::Shell, "lints of shell scripts", &["shellcheck"]),
];

pub fn run(suite: &mut Suite) {
    suite.run("format", &mut cargo(&["fmt", "--all", "--check"]));
    for (name, arguments) in SCRIPT_CHECKS {
        suite.run(name, &mut command("node", arguments));
    }
    for (language, name, linters) in LINTERS {
        let Some(linter) = linters.iter().find(|it| run::answers(it, &["--version"])) else {
            suite.skip(name, &format!("{} is not installed", linters.join(" or ")));
            continue;
        };
        suite.step(name, || run::run(command(linter, &[]).args(files_in(language)?)));
    }
    suite.run("lints", &mut clippy(cargo, "--workspace --all-targets"));
}

/// Uses the macros that the development page has compiled.
pub fn run_for_page(suite: &mut Suite) {
    let page = format!("--profile=page-dev --target={WASM_TARGET} --lib --bins");
    suite.run("lints of the page", &mut clippy(cargo, &page));
}

pub fn run_more(suite: &mut Suite) {
    if run::answers("actionlint", &["--version"]) {
        suite.run("lints of the workflows", &mut command("actionlint", &[]));
    } else {
        suite.skip("lints of the workflows", "actionlint is not installed");
    }
    let bench =
        "--manifest-path=benches/explore/Cargo.toml --target-dir=target/explore --all-targets";
    suite.run("lints of the search's benchmark", &mut clippy(nice_cargo, bench));
    let mut doc = nice_cargo(&["doc", "--locked", "--workspace", "--no-deps", "--lib"]);
    suite.run("API docs", doc.env("RUSTDOCFLAGS", "-Dwarnings"));
}

/// Only the sandbox has code for this feature.
pub fn run_with_wasmtime(suite: &mut Suite) {
    let sandbox = "--package=interleave-sandbox --features=wasmtime --all-targets";
    suite.run("lints with Wasmtime", &mut clippy(cargo, sandbox));
}

fn clippy(cargo: fn(&[&str]) -> Command, arguments: &str) -> Command {
    let mut clippy = cargo(&["clippy", "--locked"]);
    clippy.args(arguments.split(' ')).args(["--", "-Dwarnings"]);
    clippy
}

/// Returns the project's files in a language, also those that are not yet committed.
fn files_in(language: Language) -> Result<Vec<String>, Failure> {
    let mut git = command("git", &["ls-files", "-z", "--cached", "--others", "--exclude-standard"]);
    let listed = git.output().map_err(|error| Failure::new(format!("git failed: {error}")))?;
    let mut files = Vec::new();
    for name in String::from_utf8_lossy(&listed.stdout).split('\0') {
        // A deleted file is listed until its deletion is staged.
        let Ok(content) = fs::read(run::project_root().join(name)) else { continue };
        if language_of(name, &content) == Some(language) {
            files.push(name.to_string());
        }
    }
    if files.is_empty() {
        return Err(Failure::new(format!("git lists no file in {language:?}")));
    }
    Ok(files)
}

/// Recognizes a script by its extension or its first line.
fn language_of(name: &str, content: &[u8]) -> Option<Language> {
    let first_line = content.split(|byte| *byte == b'\n').next().unwrap_or_default();
    let interpreter = String::from_utf8_lossy(first_line.strip_prefix(b"#!").unwrap_or_default());
    if name.ends_with(".py") || interpreter.contains("python") {
        return Some(Language::Python);
    }
    let is_shell = interpreter.split(['/', ' ']).any(|word| word == "sh" || word == "bash");
    if name.ends_with(".sh") || is_shell {
        return Some(Language::Shell);
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_is_recognized_by_its_extension_or_its_first_line() {
        assert_eq!(language_of("make.py", b""), Some(Language::Python));
        assert_eq!(language_of("node", b"#!/usr/bin/env python3\n"), Some(Language::Python));
        assert_eq!(language_of("node.sh", b"echo"), Some(Language::Shell));
        assert_eq!(language_of(".ci/run", b"#!/bin/bash -e\n"), Some(Language::Shell));
        assert_eq!(language_of("site.mjs", b"#!/usr/bin/env node\n// sh"), None);
        assert_eq!(language_of("lib.rs", b"#![no_std]"), None);
    }
}
