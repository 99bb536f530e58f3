//! Splits a log into events by a regular expression, as ShiViz does.
//!
//! The expression has JavaScript's syntax. Its groups `host`, `clock` and `event` define an event;
//! `timestamp` is in nanoseconds, as in TSViz and GoVector; every other group is an additional
//! field. `^` and `$` match the ends of a line. A second expression may separate several executions
//! in one log, and name them by a group `trace`.
//!
//! The command line matches with a linear-time engine (`matcher`), the page with the browser's.
//! Both return [`Execution`]s; everything else is here.

use super::clock;

/// An expression with the delimiter of executions, which may be empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Expression {
    /// The expression for events.
    pub event: String,
    /// The expression for the line between two executions; empty if the log has only one.
    pub delimiter: String,
}

/// One execution of a system in a log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Execution {
    /// Its name in the log; mostly empty.
    pub label: String,
    /// Its events in the order of the log.
    pub events: Vec<Found>,
}

/// A matched event that is not checked yet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Found {
    /// The first of its lines, from 1.
    pub line: u32,
    /// The last of its lines.
    pub last_line: u32,
    /// The host that wrote it.
    pub host: String,
    /// The clock, as the log has it.
    pub clock: String,
    /// The description of the event.
    pub event: String,
    /// The time in nanoseconds; empty if the log has none.
    pub timestamp: String,
    /// All other groups, as `name: value`, with commas between.
    pub more: String,
}

/// The groups that every expression has.
const GROUPS: [&str; 3] = ["host", "clock", "event"];

impl Expression {
    /// Returns an error if a group is missing.
    pub fn fault(&self) -> Option<String> {
        let there = |group: &&str| self.event.contains(&format!("(?<{group}>"));
        let missing = GROUPS.iter().find(|group| !there(group))?;
        Some(format!("the expression has no group `(?<{missing}>…)`"))
    }
}

/// Appends a group to `more`.
pub fn add_detail(more: &mut String, name: &str, value: &str) {
    if !value.is_empty() {
        more.push_str(if more.is_empty() { "" } else { ", " });
        more.push_str(&format!("{name}: {value}"));
    }
}

/// A log format that the program recognizes.
#[derive(Debug, PartialEq, Eq)]
pub struct Format {
    /// The program that writes it.
    pub title: &'static str,
    /// Its expression.
    pub event: &'static str,
}

/// The known formats, those without times first.
pub const FORMATS: [Format; 6] = [
    Format { title: "GoVector", event: r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)" },
    Format { title: "ShiViz", event: r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})" },
    Format { title: "one line per event", event: r"(?<host>\S*) (?<clock>{.*?}) (?<event>.*)" },
    Format {
        title: "GoVector with times",
        event: r"(?<timestamp>\d+) (?<host>\S*) (?<clock>{.*})\n(?<event>.*)",
    },
    Format {
        title: "ShiViz with times",
        event: r"(?<timestamp>\d+) (?<event>.*)\n(?<host>\S*) (?<clock>{.*})",
    },
    Format {
        title: "one line per event, with times",
        event: r"(?<timestamp>\d+) (?<host>\S*) (?<clock>{.*?}) (?<event>.*)",
    },
];

/// The delimiter that GoVector writes.
pub const DELIMITER: &str = r"^=== (?<trace>.*) ===$";

/// A log with Unix line ends, split into header and text.
///
/// A file for ShiViz begins with two lines: the expression, and the delimiter or an empty line.
pub struct Source {
    /// The expression of the header or of the recognized format; `None` if there is neither.
    pub expression: Option<Expression>,
    /// The name of the recognized format.
    pub format: Option<&'static str>,
    /// The log without its header.
    pub text: String,
    /// The number of lines in the header.
    pub skipped: u32,
}

impl Source {
    /// Splits a log and recognizes its format.
    pub fn new(text: &str) -> Source {
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        let mut lines = text.splitn(3, '\n');
        let (first, second) = (lines.next().unwrap_or_default(), lines.next().unwrap_or_default());
        let expression =
            Expression { event: first.trim().to_string(), delimiter: second.trim().to_string() };
        if expression.fault().is_none() {
            let text = lines.next().unwrap_or_default().to_string();
            return Source { expression: Some(expression), format: None, text, skipped: 2 };
        }
        let format = recognise(&text);
        let expression = format.map(|format| Expression {
            event: format.event.to_string(),
            delimiter: match text.lines().any(parts) {
                true => DELIMITER.to_string(),
                false => String::new(),
            },
        });
        Source { expression, format: format.map(|format| format.title), text, skipped: 0 }
    }

    /// The first line that belongs to no event and is neither empty nor a comment (`#`).
    pub fn unread(&self, executions: &[Execution], delimited: bool) -> Option<(u32, &str)> {
        let mut events = executions.iter().flat_map(|execution| &execution.events).peekable();
        for (line, text) in (self.skipped + 1..).zip(self.text.lines()) {
            while events.next_if(|event| event.last_line < line).is_some() {}
            let read = events.peek().is_some_and(|event| event.line <= line);
            let remark = text.trim().is_empty() || text.starts_with('#');
            let between = delimited && parts(text);
            if !(read || remark || between) {
                return Some((line, text));
            }
        }
        None
    }
}

/// Returns true if a text is a log: one of its first lines contains a vector clock.
pub fn is_log(text: &str) -> bool {
    text.lines().take(50).any(|line| {
        let inside = line.split_once('{').and_then(|(_, rest)| rest.split_once('}'));
        inside.is_some_and(|(inside, _)| {
            clock::read(&format!("{{{inside}}}")).is_ok_and(|clock| !clock.is_empty())
        })
    })
}

/// Returns true for a line that separates two executions.
fn parts(line: &str) -> bool {
    line.len() > 8 && line.starts_with("=== ") && line.ends_with(" ===")
}

/// Recognizes the format of a log by its first lines.
fn recognise(text: &str) -> Option<&'static Format> {
    let mut before: Option<&str> = None;
    for line in text.lines().filter(|line| !line.trim().is_empty() && !parts(line)).take(20) {
        let form = match (stamped(line), before) {
            (Some((timed, true)), None) => Some((0, timed)),
            (Some((_, true)), Some(before)) => Some((1, before.starts_with(timed_line))),
            (Some((timed, false)), _) => Some((2, timed)),
            _ => None,
        };
        if let Some((form, timed)) = form {
            return FORMATS.get(form + if timed { 3 } else { 0 });
        }
        before = Some(line);
    }
    None
}

fn timed_line(letter: char) -> bool {
    letter.is_ascii_digit()
}

/// Checks whether a line begins with a host and its clock. If so, returns whether a time precedes
/// them, and whether nothing follows them.
fn stamped(line: &str) -> Option<(bool, bool)> {
    let (head, rest) = line.split_once(" {")?;
    let timed = head.split_once(' ');
    let all_digits = |word: &str| !word.is_empty() && word.bytes().all(|b| b.is_ascii_digit());
    if timed.is_some_and(|(time, host)| !all_digits(time) || host.contains(' ')) {
        return None;
    }
    let end = rest.find('}')?;
    clock::read(&format!("{{{}}}", &rest[..end])).ok()?;
    Some((timed.is_some(), rest[end + 1..].trim().is_empty()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn form(text: &str) -> Option<&'static str> {
        Source::new(text).format
    }

    #[test]
    fn common_forms_are_known_by_their_looks() {
        assert_eq!(form("a {\"a\":1}\nstarts\na {\"a\":2}\nends\n"), Some("GoVector"));
        assert_eq!(form("starts\na {\"a\":1}\nends\na {\"a\":2}"), Some("ShiViz"));
        assert_eq!(form("a {\"a\":1} starts\na {\"a\":2} ends"), Some("one line per event"));
        assert_eq!(form("17 a {\"a\":1}\nstarts\n"), Some("GoVector with times"));
        assert_eq!(form("17 starts\na {\"a\":1}\n"), Some("ShiViz with times"));
        assert_eq!(form("17 a {\"a\":1} x\n"), Some("one line per event, with times"));
        assert_eq!(form(" \n=== Execution #1  ===\na {\"a\":1}\r\nstarts\r\n"), Some("GoVector"));
        for none in ["", "interleave 1\nraft\n", "a {b} c", "{}", "a b c {\"a\":1}", "💥 {💥"] {
            assert_eq!(form(none), None, "{none}");
        }
    }

    #[test]
    fn a_log_is_told_from_a_scenario() {
        assert!(is_log("[INFO] x\n[INFO] [akka://a/user/n0] {\"n0\" : 1} begins\n"));
        assert!(!is_log("interleave 1\nraft\nsay 1s \"{}\"\n"));
    }

    #[test]
    fn the_head_of_a_file_says_how_to_read_it() {
        let head = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";
        let source = Source::new(&format!("{head}\r\n\r\na {{\"a\":1}}\r\nx\r\n"));
        let expression = source.expression.expect("an expression");
        assert_eq!((expression.event.as_str(), expression.delimiter.as_str()), (head, ""));
        assert_eq!((source.text.as_str(), source.skipped), ("a {\"a\":1}\nx\n", 2));
    }
}
