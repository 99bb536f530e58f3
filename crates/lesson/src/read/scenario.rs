//! The `scenario` block: a scenario text, or the id of a scenario of the library.

use super::entries::hint;
use super::fence::{Fence, Kind, split_info};
use crate::problem::Problem;
use interleave_scenario::diagnostic::{nearest, quote, words_of};
use interleave_scenario::lex::lex;
use interleave_scenario::library;
use interleave_scenario::limits::MAX_TEXT;

/// Returns the text of the scenario that a block, which begins at the line `first`, has or names.
pub fn read(block: &str, first: usize) -> Result<String, Problem> {
    if block.len() > MAX_TEXT {
        return Err(Problem::error(
            first,
            format!("a scenario has at most {} KiB", MAX_TEXT >> 10),
        ));
    }
    let mut lines = (first..).zip(block.lines()).filter(|(_, line)| has_words(line));
    let Some((line, id)) = lines.next().and_then(|(line, text)| Some((line, id_in(text)?))) else {
        return Ok(block.to_string());
    };
    match (library::find(&id), lines.next()) {
        (Some(entry), None) => Ok(entry.text.to_string()),
        (Some(_), Some((line, _))) => Err(Problem::error(
            line,
            format!("a block that names `{id}` has no other line; to change it, copy its text"),
        )),
        (None, None) => {
            let hint = hint(nearest(&id, &words_of(library::all(), |entry| entry.id)));
            Err(Problem::error(line, format!("the library has no scenario {}{hint}", quote(&id))))
        }
        (None, Some(_)) => Ok(block.to_string()),
    }
}

/// Returns true if a text may have a block that names a scenario of the library. The page must then
/// load the library before it reads the text.
pub fn needs_library(text: &str) -> bool {
    let mut lines = text.split(['\n', '\r']).map(|line| line.trim_start_matches(['>', ' ']));
    while let Some(line) = lines.next() {
        let Some(fence) = Fence::of(line).filter(|it| it.kind() == Some(Kind::Scenario)) else {
            continue;
        };
        let is_named = !split_info(fence.info).1.is_empty();
        if is_named || lines.find(|line| has_words(line)).and_then(id_in).is_some() {
            return true;
        }
    }
    false
}

fn has_words(line: &str) -> bool {
    !lex(line).tokens.is_empty()
}

/// Returns the only word of a line.
fn id_in(line: &str) -> Option<String> {
    match &lex(line).tokens[..] {
        [word] => Some(word.text.to_ascii_lowercase()),
        _ => None,
    }
}
