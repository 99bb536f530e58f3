//! What was released keeps working. `docs/reference/compatibility.md` states the promises.
//!
//! The files in `tests/links` and `tests/releases` were written by the releases. Lines are added to
//! them, and never changed or removed. Only `tests/links/digests` follows the engines.
//!
//! # What guards each promise
//! Paths are below `tests`. A release adds its samples in the same places.
//!
//! - Scenarios and designs: the words and bounds in `releases/words.txt` and `releases/lines.txt`.
//!   Each release has a file in `links` with the id and link of every new or changed scenario of
//!   its library. New captions alone do not count as a change. `links/samples.txt` has a link for
//!   each kind of scenario that the library lacks.
//! - Code and modules: `links/samples.txt` and `releases/maelstrom`.
//! - Runs: `links/digests`, `links/faults.txt` and `links/fingerprints.txt`.
//! - Pictures and other files: a sample of each kind in `releases`.
//! - Lessons: a file for each release in `links/lessons`, with its new or changed lessons.
//! - Result links: a file in `links/results`, with a link and its marks for each of these lessons;
//!   also `releases/homework`, `releases/course` and `releases/4de98575`.
//! - Courses: `releases/course`, `links/course-1.txt`, and a course of all lessons in
//!   `links/courses.txt`, which names the release's edition. Translations name the frame's words by
//!   their English text, which must stay.
//! - SCORM: `releases/scorm`, `releases/course`, `releases/4de98575` and `browser/scorm.test.mjs`.
//!   The manifest stays the same, and version 1 of `suspend_data` stays readable.
//! - Routes, and the keys and formats of the browser's storage: `browser/stored.test.mjs`.
//!   `releases/4de98575` has a value for every key, and each kind of entry in a tab's history.
//! - Pages and headings of the manual: `releases/site.txt` and `releases/headings.txt`.
//! - The command line: `commands.txt`, `exits.txt`, `fields.txt` and `columns.txt` in `releases`.
//! - Parameters and messages of embeds: `releases/words.txt` and `browser/embed.test.mjs`.
//! - Practice problems: `golden/practice.txt`. Lessons and result links name a problem only by its
//!   kind, level and seed, so a generated problem must never change.
//! - The tutorial's Rust: `native/tutorial`.
//!
//! Each run tests the released code tasks again, which takes many minutes without
//! `--features wasmtime`.

mod commands;
mod courses;
mod digests;
mod editions;
mod homework;
mod lessons;
mod runs;
mod stored;
mod version;
mod words;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

struct Release {
    commit: &'static str,
    version: &'static str,
    /// The number of links in its file of `tests/links`.
    scenarios: usize,
    /// The number of links in its file of `tests/links/lessons`.
    lessons: usize,
}

/// The releases, the oldest first. A file may leave out the texts that an earlier release has.
const RELEASES: [Release; 5] = [
    Release { commit: "62808117", version: "0.1.0", scenarios: 121, lessons: 0 },
    Release { commit: "e288a2b7", version: "0.1.0", scenarios: 274, lessons: 33 },
    Release { commit: "1a277cc6", version: "0.1.0", scenarios: 481, lessons: 77 },
    Release { commit: "b95dad8b", version: "0.1.1", scenarios: 34, lessons: 86 },
    Release { commit: "4de98575", version: "0.1.2", scenarios: 57, lessons: 100 },
];

fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(name)
}

fn read(name: &str) -> String {
    fs::read_to_string(path(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// Returns the names and links of a file in `tests/links`.
fn links(file: &str) -> Vec<(String, String)> {
    let text = read(&format!("tests/links/{file}.txt"));
    let lines = text.lines().map(|line| line.split_once(' ').expect("a name and a link"));
    lines.map(|(name, link)| (name.to_string(), link.to_string())).collect()
}

/// Runs the program in `tests/releases`.
fn interleave<'a>(args: impl IntoIterator<Item = &'a str>) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_interleave"));
    command.args(args).current_dir(path("tests/releases")).output().expect("it runs")
}

/// Returns the standard output of the program.
fn printed<'a>(args: impl IntoIterator<Item = &'a str>) -> String {
    String::from_utf8(interleave(args).stdout).expect("text")
}

fn none(what: &str, found: &[String]) {
    assert!(found.is_empty(), "{what}:\n  {}", found.join("\n  "));
}
