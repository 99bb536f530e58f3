//! Finds the arrows, comparisons and commas that people type without spaces: `App->Db`, `load.p99<1s`,
//! `nodes=3,clients=1`.

use std::ops::Range;

use super::token::Token;

/// The characters of an arrow's shaft. Word processors turn hyphens into dashes.
const SHAFT: [char; 4] = ['-', '–', '—', '='];
const COMPARING: [char; 7] = ['<', '>', '=', '!', '≤', '≥', '≠'];

/// A sign in a word: its bytes, and its usual spelling.
pub type Sign = (Range<usize>, &'static str);

/// Finds an arrow that points to the right or both ways: `>`, `->`, `→`, `<->`.
pub fn arrow(word: &str) -> Option<Sign> {
    const HEADS: [char; 3] = ['>', '→', '↔'];
    let head = word.find(HEADS)?;
    let end = word.len() - word[head..].strip_prefix(HEADS)?.len();
    let before = word[..head].trim_end_matches(SHAFT);
    Some(match before.strip_suffix('<') {
        Some(before) => (before.len()..end, "<>"),
        None => (before.len()..end, if word[..end].ends_with('↔') { "<>" } else { ">" }),
    })
}

/// Finds a comparison.
pub fn comparison(word: &str) -> Option<Sign> {
    let start = word.find(COMPARING)?;
    let end = word.len() - word[start..].trim_start_matches(COMPARING).len();
    let usual = match &word[start..end] {
        "=" | "==" => "=",
        "!=" | "≠" => "!=",
        "<" => "<",
        "<=" | "≤" => "<=",
        ">" => ">",
        ">=" | "≥" => ">=",
        _ => return None,
    };
    Some((start..end, usual))
}

/// Returns true for `name=value`.
pub fn is_setting(word: &str) -> bool {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || matches!(letter, '_' | '-');
    word.starts_with(|first: char| first.is_ascii_alphabetic())
        && word.trim_start_matches(is_plain).starts_with('=')
}

/// Returns the place behind the first comma that a setting follows.
pub fn after_comma(word: &str) -> Option<usize> {
    word.match_indices(',').map(|(at, _)| at + 1).find(|at| is_setting(&word[*at..]))
}

/// Ends a word before one of its bytes, and returns the rest, unless there is none.
pub fn split_off<'a>(token: &mut Token<'a>, at: usize) -> Option<Token<'a>> {
    if at == token.text.len() {
        return None;
    }
    let text = token.text.to_mut().split_off(at).into();
    let kept = token.text.chars().count() as u32;
    let length = std::mem::replace(&mut token.length, kept) - kept;
    Some(Token { text, quoted: false, column: token.column + kept, length })
}
