//! Reads the known formats of logs line by line.
//!
//! Their expressions cannot tell a clock from other JSON in the text of an event. This reader can: a
//! clock has an entry for the host that it follows.

use std::collections::BTreeSet;

use super::clock;

/// Where the text of an event is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Text {
    /// In the line after its clock.
    Below,
    /// In the line before its clock.
    Above,
    /// After its clock, in the same line.
    Beside,
}

/// How the lines of a log are arranged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Layout {
    pub text: Text,
    /// Whether each event begins with its time.
    pub is_timed: bool,
}

/// An event, with the places of its first and last line.
pub(super) struct Entry<'a> {
    pub lines: (usize, usize),
    pub time: &'a str,
    pub host: &'a str,
    pub clock: &'a str,
    pub text: &'a str,
}

/// A line of the form `[time] host {…} [text]`.
#[derive(Clone, Copy)]
struct Stamp<'a> {
    time: &'a str,
    host: &'a str,
    clock: &'a str,
    rest: &'a str,
    /// True if the braces hold a clock with an entry for the host.
    is_clock: bool,
}

impl<'a> Stamp<'a> {
    fn of(line: &'a str) -> Option<Stamp<'a>> {
        let (head, rest) = line.trim().split_at(line.trim().find(" {")? + 1);
        let (time, host) = split_time(head.trim_end()).unwrap_or(("", head.trim_end()));
        if host.contains(' ') {
            return None;
        }
        let (clock, rest) = rest.split_at(rest.find('}')? + 1);
        let is_clock = clock::read(clock).is_ok_and(|clock| clock.iter().any(|it| it.0 == host));
        Some(Stamp { time, host, clock, rest: rest.trim_start(), is_clock })
    }
}

/// Splits a line after the number with which it begins.
fn split_time(line: &str) -> Option<(&str, &str)> {
    let is_number = |word: &str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit());
    line.split_once(' ').filter(|(time, _)| is_number(time))
}

/// Returns true for the line that GoVector writes between two executions.
pub(super) fn is_delimiter(line: &str) -> bool {
    let line = line.trim_end();
    line.len() > 8 && line.starts_with("=== ") && line.ends_with(" ===")
}

/// Returns the layout that leaves the fewest clocks of a log without a text.
pub(super) fn recognise(log: &str) -> Option<Layout> {
    let lines: Vec<&str> = log.lines().collect();
    let stamp = |(at, line): (usize, &&'_ str)| {
        let stamp = Stamp::of(line).filter(|stamp| stamp.is_clock)?;
        Some((at, !stamp.time.is_empty(), !stamp.rest.is_empty()))
    };
    let stamps: Vec<(usize, bool, bool)> = lines.iter().enumerate().filter_map(stamp).collect();
    if stamps.is_empty() {
        return None;
    }
    let is_timed = stamps.iter().all(|&(_, has_time, _)| has_time);
    if 2 * stamps.iter().filter(|&&(.., has_text)| has_text).count() > stamps.len() {
        return Some(Layout { text: Text::Beside, is_timed });
    }

    let text_at = |at: usize| {
        let line = *lines.get(at)?;
        let is_stamp = stamps.binary_search_by_key(&at, |stamp| stamp.0).is_ok();
        let is_remark = line.trim().is_empty() || line.starts_with('#') || is_delimiter(line);
        (!is_stamp && !is_remark).then_some(line)
    };
    let above = || stamps.iter().filter_map(|&(at, ..)| text_at(at.checked_sub(1)?));
    let below = stamps.iter().filter_map(|&(at, ..)| text_at(at + 1));
    // A banner before the first event is more common than one after the last.
    Some(match is_timed || below.count() >= above().count() {
        true => Layout { text: Text::Below, is_timed },
        false => Layout { text: Text::Above, is_timed: above().all(|it| split_time(it).is_some()) },
    })
}

impl Layout {
    /// Returns the first `most` events of one execution.
    pub fn entries(self, log: &str, most: usize) -> Vec<Entry<'_>> {
        let lines: Vec<&str> = log.lines().map(str::trim_end).collect();
        let stamp_at = |at: usize| {
            let stamp = Stamp::of(lines.get(at)?)?;
            (self.text == Text::Beside || stamp.rest.is_empty()).then_some(stamp)
        };
        let is_clock = |at: usize| stamp_at(at).is_some_and(|stamp| stamp.is_clock);
        let clocks = (0..lines.len()).filter_map(stamp_at).filter(|stamp| stamp.is_clock);
        let hosts: BTreeSet<&str> = clocks.map(|stamp| stamp.host).collect();

        let mut entries = Vec::new();
        // The first line that belongs to no event yet.
        let mut free = 0;
        for at in 0..lines.len() {
            let Some(stamp) = stamp_at(at).filter(|_| at >= free) else { continue };
            // A faulty clock makes an event too, so that its fault is reported.
            let is_faulty = || {
                let names_host = |name: &str| name == stamp.host || hosts.contains(name);
                let is_text = self.text == Text::Above && is_clock(at + 1);
                !is_text && (hosts.contains(stamp.host) || stamp.clock.split('"').any(names_host))
            };
            if !stamp.is_clock && !is_faulty() {
                continue;
            }

            let (first, last, text) = match self.text {
                Text::Beside => (at, at, stamp.rest),
                Text::Above if at > free => (at - 1, at, lines[at - 1]),
                Text::Below if at + 1 < lines.len() && !is_clock(at + 1) => {
                    (at, at + 1, lines[at + 1])
                }
                Text::Above | Text::Below => (at, at, ""),
            };
            let timed = split_time(text).filter(|_| self.text == Text::Above && self.is_timed);
            let (time, text) = timed.unwrap_or((stamp.time, text));
            let Stamp { host, clock, .. } = stamp;
            entries.push(Entry { lines: (first, last), time, host, clock, text });
            if entries.len() >= most {
                break;
            }
            free = last + 1;
        }
        entries.truncate(most);
        entries
    }
}
