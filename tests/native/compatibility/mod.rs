//! What was released keeps working. `docs/compatibility.md` states the promises.
//!
//! The files in `tests/links` and `tests/releases` were written by the releases. Lines are added to
//! them, and never changed or removed. Only `tests/links/digests` follows the engines.

mod digests;
mod stored;
mod words;

use std::fs;
use std::path::{Path, PathBuf};

/// The releases, by their commits, and the number of scenarios in their libraries.
const RELEASES: [(&str, usize); 2] = [("62808117", 121), ("e288a2b7", 274)];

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

fn none(what: &str, found: &[String]) {
    assert!(found.is_empty(), "{what}:\n  {}", found.join("\n  "));
}
