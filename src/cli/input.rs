//! Loads the scenario that an argument of the command line names.

use std::fs::File;
use std::io::Read;
use std::path::Path;

use crate::exchange::picture;
use crate::scenario::diagnostic::{nearest, quote, words_of};
use crate::scenario::limits::MAX_TEXT;
use crate::scenario::{Scenario, library, link, parse_bytes};

/// The maximum size of a picture.
const MAX_PICTURE: usize = 16 * 1024 * 1024;

/// A scenario and its origin.
pub struct Input {
    /// Its text.
    pub text: String,
    /// The parsed scenario.
    pub scenario: Scenario,
    /// The protocol's revision that a link was made with, if it is not the current one.
    pub made_with: Option<u32>,
    /// The time that a link names.
    pub position: Option<link::Position>,
}

/// Loads a scenario from a file, standard input, the library, a link, or a picture that contains a
/// link.
pub fn load(word: &str) -> Result<Input, String> {
    if word.contains("#/") && !Path::new(word).exists() {
        return load_link(word);
    }
    if word != "-" && !Path::new(word).exists() {
        return load_from_library(word);
    }
    if [".svg", ".png"].iter().any(|ending| word.ends_with(ending)) {
        let link = picture::link_in(&read(word, MAX_PICTURE, "a picture")?);
        return load_link(
            &link.ok_or_else(|| format!("{word}: no run is stored in this picture"))?,
        );
    }
    let bytes = read(word, MAX_TEXT, "a scenario")?;
    let parsed = parse_bytes(&bytes);
    match (parsed.scenario, parsed.diagnostics.first()) {
        (Some(scenario), _) => {
            let text = parsed.document.to_string();
            Ok(Input { text, scenario, made_with: None, position: None })
        }
        (None, first) => {
            let first = first.map(ToString::to_string).unwrap_or_default();
            let more = match parsed.diagnostics.len() {
                0 | 1 => String::new(),
                count => format!(" (and {} more)", count - 1),
            };
            Err(format!("{word}: {first}{more}"))
        }
    }
}

fn load_link(word: &str) -> Result<Input, String> {
    let opened = link::open(word).map_err(|error| error.to_string())?;
    Ok(Input {
        text: opened.document.to_string(),
        scenario: opened.scenario,
        made_with: opened.made_with,
        position: opened.position,
    })
}

fn load_from_library(word: &str) -> Result<Input, String> {
    let Some(entry) = library::find(word) else {
        let message = format!("there is no file and no scenario {}", quote(word));
        let known = words_of(library::all(), |entry| entry.id);
        return Err(match nearest(word, &known) {
            Some(id) => format!("{message}; did you mean `{id}`?"),
            None => format!("{message}; expected a file, `-`, a link or a name from `list`"),
        });
    };
    let scenario = entry.scenario().map_err(|fault| format!("{word}: {fault}"))?;
    Ok(Input { text: entry.text.to_string(), scenario, made_with: None, position: None })
}

/// Reads a file or standard input, and stops shortly after `most` bytes.
pub fn read(word: &str, most: usize, what: &str) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    let enough = most as u64 + 1;
    let result = match word {
        "-" => std::io::stdin().lock().take(enough).read_to_end(&mut bytes),
        path => match File::open(path) {
            Ok(file) => file.take(enough).read_to_end(&mut bytes),
            Err(error) => Err(error),
        },
    };
    match result {
        Err(error) => Err(format!("{word}: {error}")),
        Ok(_) if bytes.len() > most => {
            Err(format!("{word}: this is too large; {what} has at most {} KiB", most / 1024))
        }
        Ok(_) => Ok(bytes),
    }
}
