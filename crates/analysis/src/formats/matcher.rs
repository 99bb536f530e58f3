//! Matches the expressions of logs on the command line, which has no browser for it.
//!
//! The engine takes time proportional to the length of the text, for all expressions. It supports
//! neither lookaround nor backreferences. Expressions with these are rejected with a message; the
//! page supports them.

use std::ops::Range;

use regex::{Captures, Regex, RegexBuilder};

use super::MAX_LOG_EVENTS;
use super::expression::{Execution, Expression, Found, Source, add_detail};
use super::layout::is_delimiter;

/// Returns the executions of a log. The error says what is wrong with the expression.
pub fn find(source: &Source, expression: &Expression) -> Result<Vec<Execution>, String> {
    find_at_most(source, expression, MAX_LOG_EVENTS + 1)
}

/// Like [`find`], but stops after `most` events.
pub fn find_at_most(
    source: &Source,
    expression: &Expression,
    most: usize,
) -> Result<Vec<Execution>, String> {
    if let Some(executions) = source.executions(expression, most) {
        return Ok(executions);
    }
    let event = compile(&expression.event)?;
    if let Some(fault) = expression.fault() {
        return Err(fault);
    }
    let names: Vec<&str> = event.capture_names().flatten().collect();
    let text = &source.text;
    let mut parts = vec![(String::new(), 0..text.len())];
    if !expression.delimiter.is_empty() {
        for found in compile(&expression.delimiter)?.captures_iter(text) {
            let whole = found.get(0).expect("every match has itself").range();
            let label = found.name("trace").map_or("", |label| label.as_str());
            if let Some((_, last)) = parts.last_mut() {
                last.end = whole.start;
            }
            parts.push((label.to_string(), whole.end..text.len()));
        }
    }
    if let Some(layout) = source.layout(expression) {
        return Ok(source.laid_out(layout, parts, most));
    }

    let mut lines = Lines { text, line: source.skipped + 1, at: 0 };
    let mut room = most;
    let mut executions = Vec::new();
    for (label, part) in parts {
        let hits = event.captures_iter(&text[part.clone()]).take(room);
        let events = hits.map(|hit| found(&hit, &names, part.start, &mut lines));
        let events: Vec<Found> = events.collect();
        room -= events.len();
        if !events.is_empty() {
            executions.push(Execution { label, events });
        }
    }
    Ok(executions)
}

/// Returns a test for the lines that separate executions.
pub fn delimiter(expression: &Expression) -> Result<impl Fn(&str) -> bool, String> {
    let pattern = Some(&expression.delimiter).filter(|pattern| !pattern.is_empty());
    let pattern = pattern.map(|pattern| compile(pattern)).transpose()?;
    Ok(move |line: &str| pattern.as_ref().is_some_and(|it| it.is_match(line) || is_delimiter(line)))
}

fn found(hit: &Captures<'_>, names: &[&str], start: usize, lines: &mut Lines<'_>) -> Found {
    let Range { start: first, end: last } = hit.get(0).expect("every match has itself").range();
    let mut found = Found { line: lines.of(start + first), ..Found::default() };
    found.last_line = lines.of(start + last);
    for &name in names {
        let value = hit.name(name).map_or("", |value| value.as_str());
        match name {
            "host" => found.host = value.to_string(),
            "clock" => found.clock = value.to_string(),
            "event" => found.event = value.to_string(),
            "timestamp" => found.timestamp = value.to_string(),
            _ => add_detail(&mut found.more, name, value),
        }
    }
    found
}

/// Counts lines along a text.
struct Lines<'a> {
    text: &'a str,
    line: u32,
    at: usize,
}

impl Lines<'_> {
    /// Returns the line of a position, which must not be before that of the previous call.
    fn of(&mut self, at: usize) -> u32 {
        self.line += self.text[self.at..at].matches('\n').count() as u32;
        self.at = at;
        self.line
    }
}

fn compile(expression: &str) -> Result<Regex, String> {
    let pattern = translate(expression)?;
    let built = RegexBuilder::new(&pattern).multi_line(true).size_limit(1 << 22).build();
    built.map_err(|error| match error {
        regex::Error::CompiledTooBig(_) => "the expression is too large".to_string(),
        // The last line of the message contains the error; those before show the pattern.
        error => {
            let text = error.to_string();
            let last = text.lines().last().unwrap_or_default().trim_start_matches("error: ");
            format!("the expression is invalid: {last}")
        }
    })
}

const SPACE: &str =
    r"\t-\r \u{a0}\u{1680}\u{2000}-\u{200a}\u{2028}\u{2029}\u{202f}\u{205f}\u{3000}\u{feff}";

/// Translates a JavaScript expression to this engine's syntax. They differ in which characters need
/// a backslash, and in the characters that `\d`, `\w` and `.` match.
fn translate(expression: &str) -> Result<String, String> {
    let refuse = |what: &str| {
        Err(format!("the expression {what}, which only the page can do: open the log there"))
    };
    let mut out = String::new();
    let mut class = false;
    let mut rest = expression;
    while let Some(letter) = rest.chars().next() {
        let after = &rest[letter.len_utf8()..];
        let next = after.chars().next();
        rest = after;
        match (letter, class) {
            ('\\', _) => {
                let Some(escaped) = next else {
                    return Err("the expression ends with a backslash".to_string());
                };
                rest = &after[escaped.len_utf8()..];
                match escaped {
                    '1'..='9' => return refuse("uses a backreference"),
                    'k' if rest.starts_with('<') => return refuse("uses a backreference"),
                    _ => out.push_str(&escape(escaped, class)),
                }
            }
            ('[', false) if after.starts_with("^]") => {
                out.push_str("(?s:.)");
                rest = &after[2..];
            }
            ('[', false) if next == Some(']') => {
                out.push_str(r"[^\x00-\u{10ffff}]");
                rest = &after[1..];
            }
            ('[', false) => {
                class = true;
                out.push('[');
            }
            (']', true) => {
                class = false;
                out.push(']');
            }
            ('[' | '&' | '~', true) => out.extend(['\\', letter]),
            ('-', true) if out.ends_with('-') => out.push_str(r"\-"),
            ('(', false) if ["?=", "?!", "?<=", "?<!"].iter().any(|s| after.starts_with(s)) => {
                return refuse("uses lookaround");
            }
            ('{', false) if !counts(after) => out.push_str(r"\{"),
            ('{', false) => {
                let end = after.find('}').map_or(after.len(), |end| end + 1);
                out.push('{');
                out.push_str(&after[..end]);
                rest = &after[end..];
            }
            ('}' | ']', false) => out.extend(['\\', letter]),
            ('.', false) => out.push_str(r"[^\n\r\u{2028}\u{2029}]"),
            _ => out.push(letter),
        }
    }
    Ok(out)
}

/// Translates an escaped letter.
fn escape(letter: char, class: bool) -> String {
    match letter {
        'd' => "[0-9]".to_string(),
        'D' => "[^0-9]".to_string(),
        'w' => "[0-9A-Za-z_]".to_string(),
        'W' => "[^0-9A-Za-z_]".to_string(),
        's' => format!("[{SPACE}]"),
        'S' => format!("[^{SPACE}]"),
        'b' if class => r"\x08".to_string(),
        'b' | 'B' if !class => format!(r"(?-u:\{letter})"),
        'n' | 'r' | 't' | 'v' | 'f' | 'x' | 'u' => format!("\\{letter}"),
        '0' => r"\x00".to_string(),
        letter if letter.is_ascii_punctuation() && !"<>_".contains(letter) => format!("\\{letter}"),
        letter => letter.to_string(),
    }
}

/// Returns true if the text after a `{` makes it a repetition: `3}`, `3,}`, `3,5}`.
fn counts(after: &str) -> bool {
    let Some((inside, _)) = after.split_once('}') else { return false };
    let (from, to) = inside.split_once(',').unwrap_or((inside, ""));
    let digits = |word: &str| word.bytes().all(|byte| byte.is_ascii_digit());
    !from.is_empty() && digits(from) && digits(to)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// This engine must match the same texts as JavaScript. The expected results come from `RegExp`
    /// with the flags `gm`.
    #[test]
    fn expressions_mean_what_they_mean_in_a_browser() {
        for (expression, text, expected) in [
            (r"{.*}", "a {b} c", "{b}"),
            (r"a{2}", "aaa", "aa"),
            (r"a{,2}", "a{,2}", "a{,2}"),
            (r"[[&&~~]+", "x[&~]", "[&~"),
            (r"[+--]+", "a+,-.", "+,-"),
            (r"[^]+", "a\nb", "a\nb"),
            (r"[]|b", "]b", "b"),
            (r"\d+", "٣4", "4"),
            (r"\w+", "éa_1", "a_1"),
            (r"[\d.]+", "v1.2", "1.2"),
            (r"[\D]+", "12ab", "ab"),
            (r"\/\-\<\a", "/-<a", "/-<a"),
            (r"\bb", "éb", "b"),
            (r"^b$", "a\nb\nc", "b"),
            (r"\s+", "a\u{a0}\u{feff} b", "\u{a0}\u{feff} "),
            (r".+", "\u{2028}ab\u{2029}", "ab"),
            (r"\x41\u0042", "AB", "AB"),
            (r"]}", "a]}", "]}"),
        ] {
            let regex = compile(expression).unwrap_or_else(|why| panic!("{expression}: {why}"));
            let found = regex.find(text).map(|found| found.as_str());
            assert_eq!(found, Some(expected), "{expression}");
        }
    }

    #[test]
    fn unsupported_expressions_are_rejected_with_a_reason() {
        for (expression, why) in [
            (r"(?=a)", "uses lookaround"),
            (r"(?<!a)", "uses lookaround"),
            (r"(a)\1", "backreference"),
            (r"(?<a>b)\k<a>", "backreference"),
            (r"(a", "unclosed group"),
            (r"*", "repetition"),
            (r"a\", "backslash"),
            (r"((a{1000}){1000}){1000}", "too large"),
            (r"[a", "unclosed character class"),
            (r"(?<a>b)(?<a>c)", "duplicate"),
        ] {
            let said = compile(expression).expect_err(expression);
            assert!(said.contains(why), "{expression}: {said}");
        }
    }

    #[test]
    fn executions_are_parted_and_named() {
        let source = Source::new(
            "=== one ===\na {\"a\":1}\nx\n=== two ===\na {\"a\":1}\ny\na {\"a\":2}\nz\n",
        );
        let expression = source.expression.clone().expect("a known form");
        let found = find(&source, &expression).expect("it reads");
        let seen: Vec<_> = found
            .iter()
            .map(|execution| {
                let events = execution.events.iter();
                let events: Vec<_> = events.map(|e| (e.line, e.last_line, &*e.event)).collect();
                (&*execution.label, events)
            })
            .collect();
        let two = vec![(5, 6, "y"), (7, 8, "z")];
        assert_eq!(seen, [("one", vec![(2, 3, "x")]), ("two", two)]);
        assert_eq!(source.unread(&found, true).next(), None);
    }
}
