//! What users type into a form, as a word of a line.

use super::text::Step;
use crate::editing::line::same;
use crate::syntax::lex::as_written;
use crate::syntax::units::{read_share, read_time};
use interleave_design::{Form, Setting};

/// Returns a name as a word. The parser checks the rest.
pub(super) fn name(typed: &str) -> Step<&str> {
    let name = typed.trim();
    match is_word(name) && !name.contains(['=', ',']) {
        true => Ok(name),
        false => Err("a name is one word that begins with a letter, such as `Orders`".to_string()),
    }
}

/// Returns a value as a word: `5 ms` is `5ms`. A bare number gets the `unit`.
pub(super) fn word(typed: &str, unit: &str) -> Step<String> {
    let mut word = String::new();
    for part in typed.split_whitespace() {
        let joins = word.ends_with(|last: char| last.is_ascii_digit())
            && !part.contains(|letter: char| letter.is_ascii_digit());
        if !(word.is_empty() || word.ends_with(',') || joins) {
            return Err("a value is one word, without spaces".to_string());
        }
        word.push_str(part);
    }
    if !word.is_empty() && !is_word(&word) {
        return Err("a value cannot begin with `#` or a quote".to_string());
    }
    if word.ends_with(|last: char| last.is_ascii_digit()) {
        word.push_str(unit);
    }
    Ok(word)
}

/// Returns the value that a line needs for one of its `settings`: none if that is the default, or the
/// value that it has `inherited` instead.
pub(super) fn of_setting(
    settings: &[&Setting],
    name: &str,
    typed: &str,
    inherited: Option<&str>,
) -> Step<Option<String>> {
    let setting = settings.iter().find(|setting| setting.name == name);
    let is_share = setting.is_some_and(|setting| matches!(setting.form, Form::Share(_)));
    let default = inherited.or(setting.map(|setting| setting.default)).unwrap_or_default();
    let word = word(typed, if is_share { "%" } else { "" })?;
    let word = setting.map_or(word.clone(), |setting| setting.usual(&word));
    Ok(Some(word).filter(|word| !word.is_empty() && !are_equal(word, default)))
}

/// Returns true if two values mean the same, such as `1s` and `1000ms`.
fn are_equal(one: &str, other: &str) -> bool {
    same(one, other)
        || read_time(one).is_ok_and(|time| read_time(other) == Ok(time))
        || read_share(one).is_ok_and(|share| read_share(other) == Ok(share))
}

fn is_word(text: &str) -> bool {
    let line = format!("x {text}");
    let lexed = as_written(&line);
    let is_plain = matches!(&lexed.tokens[..], [_, word] if !word.quoted);
    is_plain && lexed.comment.is_none() && !text.contains(char::is_whitespace)
}
