//! The API docs do not show what is not promised.

use std::fs;
use std::path::Path;

use interleave::protocols::CATALOG;

use super::{none, path};

/// Returns the text of a file, or of all files below a folder. A missing file is empty.
fn source(path: &Path) -> String {
    match fs::read_dir(path) {
        Ok(entries) => entries.map(|entry| source(&entry.expect("an entry").path())).collect(),
        Err(_) => fs::read_to_string(path).unwrap_or_default(),
    }
}

/// Returns true if a line defines a public type with this name.
fn defines(line: &str, name: &str) -> bool {
    let words: Vec<&str> = line.split([' ', '(', '<', ';']).take(3).collect();
    matches!(words[..], ["pub", "struct" | "enum" | "type", defined] if defined == name)
}

/// Returns true if the attributes at the end of some lines hide the item that follows.
fn hides_next(lines: &[&str]) -> bool {
    let mut attributes = lines.iter().rev().take_while(|line| line.starts_with("#["));
    attributes.any(|line| *line == "#[doc(hidden)]")
}

#[test]
fn the_state_and_the_messages_of_every_engine_are_hidden() {
    let mut wrong = Vec::new();
    for entry in CATALOG {
        let module = path(&format!("crates/protocols/{}/src/{}", entry.family.id(), entry.info.id));
        let text = source(&module) + &source(&module.with_extension("rs"));
        let lines: Vec<&str> = text.lines().map(str::trim).collect();
        for start in ["type State = ", "type Msg = "] {
            let named = lines.iter().find_map(|line| line.strip_prefix(start)?.strip_suffix(';'));
            let name = named.and_then(|path| path.rsplit("::").next()).expect(entry.info.id);
            // A type that the engine does not define itself is shared, and promised.
            if (0..lines.len()).any(|at| defines(lines[at], name) && !hides_next(&lines[..at])) {
                wrong.push(format!("{}: {name}", entry.info.id));
            }
        }
    }
    none("types that need `#[doc(hidden)]` among their attributes", &wrong);
}
