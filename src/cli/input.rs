//! Loads the scenario or the lesson that an argument of the command line names.

use std::fmt::Display;
use std::fs::File;
use std::io::Read;
use std::path::Path;

use super::{modules, remark};
use crate::formats::picture;
use crate::lesson;
use crate::lesson::course::{self, is_course};
use crate::lesson::read::{BYTES_MAX, is_lesson};
use crate::scenario::diagnostic::{nearest, quote, words_of};
use crate::scenario::limits::MAX_TEXT;
use crate::scenario::link::{self, LinkError};
use crate::scenario::{FullScenario, encoding, library, parse_full};

/// The maximum size of a file with that many bytes of text: UTF-16 takes two bytes for each
/// character, and two for its mark.
const fn file_size(text: usize) -> usize {
    2 * text + 2
}

/// The endings of pictures that may contain a link.
const PICTURES: [&str; 3] = [".svg", ".png", ".gif"];

/// The maximum size of a picture.
const MAX_PICTURE: usize = 16 * 1024 * 1024;

/// A scenario, and where to open it.
pub struct Input {
    /// The parsed scenario.
    pub scenario: FullScenario,
    /// The time that a link names.
    pub position: Option<link::Position>,
    /// The warning for a link whose run may not be the one that was shared.
    pub warning: Option<link::Warning>,
}

impl Input {
    fn without_link(scenario: FullScenario) -> Input {
        Input { scenario, position: None, warning: None }
    }

    /// Prints the warning, if there is one.
    pub fn warn(&self) {
        if let Some(warning) = &self.warning {
            remark(&warning.text);
        }
    }
}

/// What an argument names.
pub enum Loaded {
    /// A scenario.
    Scenario(Box<Input>),
    /// The Markdown of a lesson, which may have errors.
    Lesson(String),
    /// The text of a course, which may have errors.
    Course(String),
}

/// Loads a scenario from a file, standard input, the library, a link, or a picture that contains a
/// link. If its text has several errors, prints all but the last, which it returns.
pub fn load(word: &str) -> Result<Input, String> {
    try_load(word).map_err(last_of)
}

/// Prints all errors but the last, which it returns.
pub fn last_of(mut errors: Vec<String>) -> String {
    let last = errors.pop().unwrap_or_default();
    errors.iter().for_each(|error| remark(error));
    last
}

/// Like [`load`], but returns all errors.
pub fn try_load(word: &str) -> Result<Input, Vec<String>> {
    match load_any(word)? {
        Loaded::Scenario(input) => Ok(*input),
        Loaded::Lesson(_) => Err(vec![format!("{} is a lesson; expected a scenario", quote(word))]),
        Loaded::Course(_) => Err(vec![format!("{} is a course; expected a scenario", quote(word))]),
    }
}

/// Like [`try_load`], but also takes a lesson or a course, or a link that carries one.
pub fn load_any(word: &str) -> Result<Loaded, Vec<String>> {
    let loaded = load_text(word)?;
    if let Loaded::Scenario(input) = &loaded {
        modules::provide_for(&input.scenario, word);
    }
    Ok(loaded)
}

/// Like [`load_any`], without looking for the module that a scenario names.
pub fn load_text(word: &str) -> Result<Loaded, Vec<String>> {
    let boxed = |input| Loaded::Scenario(Box::new(input));
    if word != "-" && !Path::new(word).exists() {
        if let Some(loaded) = unpack(word) {
            return loaded.map_err(|error| vec![error]);
        }
        return match word.contains("#/") || link::is_link(word) {
            true => load_link(word).map(boxed),
            false => load_from_library(word).map(boxed).map_err(|error| vec![error]),
        };
    }
    let named = |error: &dyn Display| format!("{word}: {error}");
    let from_link = |link: &str| {
        let input = load_link(link).map(boxed);
        input.map_err(|errors| errors.iter().map(|error| named(error)).collect())
    };

    if PICTURES.iter().any(|ending| word.to_ascii_lowercase().ends_with(ending)) {
        let bytes = read(word, MAX_PICTURE, "a picture").map_err(|error| vec![error])?;
        let link = picture::link_in(&bytes);
        return from_link(&link.ok_or_else(|| vec![named(&"no run is stored in this picture")])?);
    }

    let bytes = read_start(word, file_size(BYTES_MAX)).map_err(|error| vec![error])?;
    let (most, what) = match &*encoding::decode_lossy(&bytes) {
        text if is_course(text) => (BYTES_MAX, "a course"),
        text if is_lesson(text) => (BYTES_MAX, "a lesson"),
        _ => (MAX_TEXT, "a scenario"),
    };
    if bytes.len() > file_size(most) {
        return Err(vec![too_large(word, most, what)]);
    }
    let text = encoding::decode(&bytes).map_err(|error| vec![named(&error)])?;
    if is_course(&text) {
        return Ok(Loaded::Course(text.into_owned()));
    }
    if is_lesson(&text) {
        return Ok(Loaded::Lesson(text.into_owned()));
    }
    if let Some(loaded) = unpack(&text) {
        return loaded.map_err(|error| vec![named(&error)]);
    }
    if link::is_link(&text) {
        return from_link(&text);
    }
    match parse_full(&text) {
        Ok(scenario) => Ok(boxed(Input::without_link(scenario))),
        Err(diagnostics) => Err(diagnostics.iter().map(|fault| named(fault)).collect()),
    }
}

/// Returns the course or the lesson that a link in a text carries.
fn unpack(text: &str) -> Option<Result<Loaded, String>> {
    let course = course::link::decode(text).map(|text| text.map(Loaded::Course));
    course.or_else(|| Some(lesson::link::decode(text)?.map(Loaded::Lesson)))
}

fn load_link(word: &str) -> Result<Input, Vec<String>> {
    let (scenario, position) = link::open_full(word).map_err(|error| match error {
        LinkError::Invalid { diagnostics, .. } => {
            diagnostics.iter().map(|fault| format!("the link is invalid at {fault}")).collect()
        }
        other => vec![other.to_string()],
    })?;
    let warning = link::warning(word, &scenario);
    Ok(Input { scenario, position, warning })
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
    let scenario = entry.full_scenario().map_err(|fault| format!("{word}: {fault}"))?;
    Ok(Input::without_link(scenario))
}

/// Reads a file or standard input that has at most `most` bytes.
pub fn read(word: &str, most: usize, what: &str) -> Result<Vec<u8>, String> {
    let bytes = read_start(word, most)?;
    if bytes.len() > most { Err(too_large(word, most, what)) } else { Ok(bytes) }
}

/// Reads a file or standard input, and stops one byte after `most`.
pub fn read_start(word: &str, most: usize) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    let enough = most as u64 + 1;
    let result = match word {
        "-" => std::io::stdin().lock().take(enough).read_to_end(&mut bytes),
        path => File::open(path).and_then(|file| file.take(enough).read_to_end(&mut bytes)),
    };
    result.map(|_| bytes).map_err(|error| format!("{word}: {error}"))
}

fn too_large(word: &str, most: usize, what: &str) -> String {
    let size =
        if most >= 1 << 20 { format!("{} MiB", most >> 20) } else { format!("{} KiB", most >> 10) };
    format!("{word}: this is too large; {what} has at most {size}")
}
