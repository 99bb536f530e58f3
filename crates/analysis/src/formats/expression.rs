//! Splits a log into events by a regular expression, as ShiViz does.
//!
//! The expression has JavaScript's syntax. Its groups `host`, `clock` and `event` define an event;
//! `timestamp` is in nanoseconds, as in TSViz and GoVector; every other group is an additional
//! field. `^` and `$` match the ends of a line. A second expression may separate several executions
//! in one log, and name them by a group `trace`.
//!
//! The command line matches with a linear-time engine (`matcher`), the page with the browser's.
//! Both return [`Execution`]s; everything else is here. A recognized format needs neither (`layout`).

use std::ops::Range;

use super::clock;
use super::layout::{self, Layout, Text, is_delimiter};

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

#[doc(hidden)]
#[deprecated = "renamed to `add_detail`"]
pub use add_detail as add_particular;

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

/// The layout of each of the [`FORMATS`].
const LAYOUTS: [Layout; FORMATS.len()] = [
    Layout { text: Text::Below, is_timed: false },
    Layout { text: Text::Above, is_timed: false },
    Layout { text: Text::Beside, is_timed: false },
    Layout { text: Text::Below, is_timed: true },
    Layout { text: Text::Above, is_timed: true },
    Layout { text: Text::Beside, is_timed: true },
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
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
        let mut lines = text.splitn(3, '\n');
        let (first, second) = (lines.next().unwrap_or_default(), lines.next().unwrap_or_default());
        let expression =
            Expression { event: first.trim().to_string(), delimiter: second.trim().to_string() };
        if expression.fault().is_none() {
            let text = lines.next().unwrap_or_default();
            // In these formats a clock ends its line, and a space after it would hide the event.
            let is_known = FORMATS[..2].iter().any(|format| format.event == expression.event);
            let text = if is_known { without_trailing_spaces(text) } else { text.to_string() };
            return Source { expression: Some(expression), format: None, text, skipped: 2 };
        }
        let layout = layout::recognise(&text);
        let place = LAYOUTS.iter().position(|known| Some(*known) == layout);
        let format = place.map(|place| &FORMATS[place]);
        let expression = format.map(|format| Expression {
            event: format.event.to_string(),
            delimiter: match text.lines().any(is_delimiter) {
                true => DELIMITER.to_string(),
                false => String::new(),
            },
        });
        Source { expression, format: format.map(|format| format.title), text, skipped: 0 }
    }

    /// Returns the executions, with at most `most` events in all. Returns `None` if the expression is
    /// not that of the recognized format, so that it has to be matched.
    pub fn executions(&self, expression: &Expression, most: usize) -> Option<Vec<Execution>> {
        let layout = self.layout(expression)?;
        let is_delimited = match expression.delimiter.as_str() {
            "" => false,
            DELIMITER => true,
            _ => return None,
        };
        let mut parts = vec![(String::new(), 0..self.text.len())];
        let mut start = 0;
        for line in self.text.split_inclusive('\n').filter(|_| is_delimited) {
            let end = start + line.len();
            if let Some((_, last)) = parts.last_mut().filter(|_| is_delimiter(line)) {
                last.end = start;
                let line = line.trim_end();
                let label = &line["=== ".len()..line.len() - " ===".len()];
                parts.push((label.to_string(), end..self.text.len()));
            }
            start = end;
        }
        Some(self.laid_out(layout, parts, most))
    }

    /// The layout of the recognized format, if the expression is still that format's.
    pub(super) fn layout(&self, expression: &Expression) -> Option<Layout> {
        let is_used = |it: &Format| Some(it.title) == self.format && it.event == expression.event;
        FORMATS.iter().position(is_used).map(|place| LAYOUTS[place])
    }

    /// Reads an execution from each part of the text that has events.
    pub(super) fn laid_out(
        &self,
        layout: Layout,
        parts: Vec<(String, Range<usize>)>,
        mut most: usize,
    ) -> Vec<Execution> {
        let mut executions = Vec::new();
        let (mut first, mut counted) = (self.skipped + 1, 0);
        for (label, part) in parts {
            first += self.text[counted..part.start].matches('\n').count() as u32;
            counted = part.start;
            let entries = layout.entries(&self.text[part], most);
            most -= entries.len();
            let events = entries.into_iter().map(|entry| Found {
                line: first + entry.lines.0 as u32,
                last_line: first + entry.lines.1 as u32,
                host: entry.host.to_string(),
                clock: entry.clock.to_string(),
                event: entry.text.to_string(),
                timestamp: entry.time.to_string(),
                more: String::new(),
            });
            executions.push(Execution { label, events: events.collect() });
        }
        executions.retain(|execution| !execution.events.is_empty());
        executions
    }

    /// The lines that belong to no event and are neither empty nor a comment (`#`).
    pub fn unread(
        &self,
        executions: &[Execution],
        delimited: bool,
    ) -> impl Iterator<Item = (u32, &str)> {
        self.unread_lines(executions).filter(move |(_, text)| !(delimited && is_delimiter(text)))
    }

    /// All such lines, delimiters included.
    pub fn unread_lines(&self, executions: &[Execution]) -> impl Iterator<Item = (u32, &str)> {
        let mut events = executions.iter().flat_map(|execution| &execution.events).peekable();
        (self.skipped + 1..).zip(self.text.lines()).filter(move |&(line, text)| {
            while events.next_if(|event| event.last_line < line).is_some() {}
            let is_read = events.peek().is_some_and(|event| event.line <= line);
            !(is_read || text.trim().is_empty() || text.starts_with('#'))
        })
    }
}

fn without_trailing_spaces(text: &str) -> String {
    text.lines().flat_map(|line| [line.trim_end(), "\n"]).collect()
}

/// Returns true if a text is a log: one of its lines contains a vector clock.
pub fn is_log(text: &str) -> bool {
    // A scenario may have one in a caption.
    let is_scenario = text.lines().any(|line| line.starts_with("interleave 1"));
    !is_scenario
        && text.lines().any(|line| {
            let inside = line.split_once('{').and_then(|(_, rest)| rest.split_once('}'));
            inside.is_some_and(|(inside, _)| {
                clock::read(&format!("{{{inside}}}")).is_ok_and(|clock| !clock.is_empty())
            })
        })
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
