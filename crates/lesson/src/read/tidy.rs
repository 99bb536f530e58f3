//! Undoes what editors, word processors, chats and mail do to a file. Every line keeps its number.
//!
//! So a pasted lesson still works if it is indented, is quoted with `>`, or has unusual spaces.
//! Keys may be capitalized too.

use super::entries::is_gap;
use super::fence::Fence;
use super::{LINES_MAX, normalized};
use crate::problem::Problem;

/// Returns a file's text as Markdown that means what its author saw.
pub(crate) fn tidy(text: &str, problems: &mut Vec<Problem>) -> String {
    let text = printable(&normalized(text), problems);
    let mut tidied = String::with_capacity(text.len());
    // The fence of the block that the line is in, with its indentation.
    let mut open: Option<(Fence<'_>, &str)> = None;
    for line in unwrapped(&text) {
        let content = line.trim_start_matches(is_gap);
        let indent = &line[..line.len() - content.len()];
        match (open, Fence::of(line)) {
            (None, Some(fence)) => {
                open = Some((fence, indent));
                let is_moved = fence.kind().is_some() && !is_slight(indent);
                tidied.push_str(if is_moved { content } else { line });
            }
            (None, None) => tidied.push_str(&with_plain_spaces(indent, content)),
            (Some((opening, outer)), Some(fence)) if fence.closes(opening) => {
                open = None;
                let indent = match opening.kind() {
                    Some(_) if is_slight(outer) => outer,
                    Some(_) => "",
                    None => indent,
                };
                tidied.extend([indent, fence.marks]);
            }
            (Some((opening, outer)), _) if opening.kind().is_some() && !is_slight(outer) => {
                tidied.push_str(line.strip_prefix(outer).unwrap_or(line));
            }
            (Some(_), _) => tidied.push_str(line),
        }
        tidied.push('\n');
    }
    tidied
}

/// Puts spaces in place of control characters, which no page and no XML file can show.
pub(crate) fn printable(text: &str, advice: &mut Vec<Problem>) -> String {
    let is_control = |it: char| {
        (it.is_control() && !matches!(it, '\t' | '\n')) || matches!(it, '\u{fffe}' | '\u{ffff}')
    };
    let lines = (1..).zip(text.lines());
    let found = lines.filter_map(|(at, line)| Some((at, line.chars().find(|it| is_control(*it))?)));
    // A binary file has one in every line.
    for (number, letter) in found.take(LINES_MAX) {
        let message = format!("remove the control character U+{:04X}", u32::from(letter));
        advice.push(Problem::advice(number, message));
    }
    text.replace(is_control, " ")
}

/// Returns the lines of a text without what surrounds all of it: the `>` of a quoted mail, or the
/// fence of a chat.
fn unwrapped(text: &str) -> Vec<&str> {
    let mut lines: Vec<&str> = text.lines().collect();
    let has_content = |line: &&str| !line.chars().all(is_margin);
    let Some(first) = lines.iter().position(has_content) else { return lines };
    let margin = lines[first].strip_suffix(lines[first].trim_start_matches(is_margin));
    if let Some(margin) = margin.filter(|margin| margin.contains('>')) {
        for line in &mut lines {
            *line =
                line.strip_prefix(margin).or(line.strip_prefix(margin.trim_end())).unwrap_or(line);
        }
    } else if let Some(margin) = margin
        && lines.iter().all(|line| line.starts_with(margin) || !has_content(line))
    {
        lines.iter_mut().for_each(|line| *line = line.strip_prefix(margin).unwrap_or(line));
    }

    let last = lines.iter().rposition(has_content).unwrap_or(first);
    if let (Some(opening), Some(closing)) = (Fence::of(lines[first]), Fence::of(lines[last]))
        && opening.kind().is_none()
        && closing.closes(opening)
    {
        (lines[first], lines[last]) = ("", "");
    }
    lines
}

/// Returns true for what a quoted or indented text has before its lines.
pub fn is_margin(letter: char) -> bool {
    letter == '>' || is_gap(letter)
}

/// Returns true for an indentation that Markdown allows before a fence.
fn is_slight(indent: &str) -> bool {
    indent.len() < 4 && indent.bytes().all(|byte| byte == b' ')
}

/// Returns a line with ordinary spaces around the mark of a heading or of an item. Markdown knows no
/// others, and nobody sees the difference.
fn with_plain_spaces(indent: &str, content: &str) -> String {
    let (mark, rest) = content.split_at(content.find(is_gap).unwrap_or(content.len()));
    let is_heading = mark.bytes().all(|byte| byte == b'#');
    let is_number = |it: &str| !it.is_empty() && it.bytes().all(|byte| byte.is_ascii_digit());
    let is_item = matches!(mark, "-" | "*" | "+") || mark.strip_suffix('.').is_some_and(is_number);
    if !is_heading && !is_item {
        return [indent, content].concat();
    }
    let indent = if indent.is_ascii() { indent } else { "" };
    match rest.starts_with(|first: char| !first.is_ascii()) {
        true => [indent, mark, " ", rest.trim_start_matches(is_gap)].concat(),
        false => [indent, content].concat(),
    }
}
