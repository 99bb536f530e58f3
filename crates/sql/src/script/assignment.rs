//! Decides to which session each pasted statement belongs, and tells where a comment leaves a doubt.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use super::names;
use crate::syntax::Refusal;
use crate::syntax::lexer::{Kind, Token};

/// How many lines a note lists.
const MAX_LISTED: usize = 12;

/// How many comments get a note of their own.
const MAX_DOUBTS: usize = 3;

/// How many characters of a comment a note quotes.
const MAX_QUOTED: usize = 40;

/// The numbers are lines.
#[derive(Default)]
pub struct Assignment {
    /// The sessions of the blocks that begin in these lines.
    headings: BTreeMap<u32, String>,
    /// The sessions of single lines.
    tags: BTreeMap<u32, String>,
    /// The headings and tags that cannot be misread, unlike a sentence about a session.
    plain: BTreeMap<u32, Vec<String>>,
    /// The sessions that a heading describes, as `-- T1: updates` does.
    described: BTreeMap<u32, Vec<String>>,
    /// The session of `Alice` after `-- T1 (Alice)`.
    nicknames: BTreeMap<String, String>,
    remarks: BTreeMap<u32, Remark>,
    /// The lines of comments that look like a name, but are no known one.
    unknown: Vec<u32>,
    /// The notes about unclear comments.
    doubts: BTreeMap<u32, String>,
    /// The last line of the previous statement, and its session.
    previous: (u32, Option<String>),
    /// The last line of a legend right above the previous statement.
    legend_end: Option<u32>,
}

/// A comment that speaks of sessions.
#[derive(Default)]
struct Remark {
    text: String,
    mentioned: Vec<String>,
    /// True if it is unclear in any place: `in the other terminal`, `Session 1 and 2`.
    is_vague: bool,
}

impl Assignment {
    /// Reads the comments, and removes them. Statements belong to `session` until one is named.
    pub fn take_comments(
        tokens: &mut Vec<Token<'_>>,
        headings: BTreeMap<u32, String>,
        session: Option<String>,
    ) -> Result<Assignment, Refusal> {
        let plain = headings.iter().map(|(&line, name)| (line, vec![name.clone()])).collect();
        let mut assignment =
            Assignment { headings, plain, previous: (0, session), ..Assignment::default() };
        let mut last_line = 0;
        for token in tokens.iter() {
            if token.kind == Kind::Comment {
                assignment.read(token, last_line)?;
            } else {
                last_line = token.at.line;
            }
        }
        tokens.retain(|token| token.kind != Kind::Comment);
        Ok(assignment)
    }

    /// `last_line` is that of the SQL before the comment.
    fn read(&mut self, comment: &Token<'_>, last_line: u32) -> Result<(), Refusal> {
        let (text, line) = (comment.text, comment.at.line);
        let begins_line = line != last_line;
        // Within a block comment, `T1: updates` was taken for a prompt.
        if names::has_words(text) {
            let inner = self.headings.range(line + 1..comment.at.after(text).line + 1);
            self.described.extend(inner.map(|(&line, name)| (line, vec![name.clone()])));
        }
        let mentioned = names::mentioned_in(text);
        if !mentioned.is_empty() || names::is_vague(text) {
            let remark = self.remarks.entry(line).or_default();
            (remark.text, remark.is_vague) = (text.trim().to_string(), mentioned.is_empty());
            remark.mentioned.extend(mentioned);
        }
        let named = names::session_in(text).or(names::place_in(text)).or(names::move_in(text));
        let Some((name, rest)) = named else {
            if names::is_like_a_name(text) {
                self.unknown.push(line);
            }
            return Ok(());
        };
        if begins_line && names::has_other_column(&name, rest) {
            return comment.at.refuse(
                "this comment names two sessions, but sessions side by side are not supported; name \
                 one, and put each statement on its own line",
            );
        }
        let name = self.nicknames.get(&name).cloned().unwrap_or(name);
        if let Some(nickname) = names::nickname_in(rest) {
            self.nicknames.insert(nickname.to_string(), name.clone());
        }
        let is_plain = names::is_direct(text, rest);
        // `-- T1 and T2 race` names neither.
        let is_shared = rest.trim_start().starts_with("and ");
        if let Some(remark) = self.remarks.get_mut(&line) {
            remark.is_vague |= is_shared || !is_plain && names::session_in(text).is_none();
        }
        let is_remark = if begins_line {
            // Among tags or right below a heading, `-- T2 waits here` names nothing.
            let is_below_heading = self.plain.contains_key(&(line - 1))
                && self.headings.contains_key(&(line - 1))
                && last_line < line - 1;
            !is_plain && (!self.tags.is_empty() || is_below_heading)
        } else {
            let mut blocks = self.headings.range(..=line).map(|it| it.1).peekable();
            blocks.peek().is_some()
                && (!is_plain || names::may_name_a_row(text) && !blocks.any(|it| *it == name))
        };
        if is_remark || is_shared && begins_line {
            return Ok(());
        }
        // Among `-- T1` and `-- T2`, a new `-- Alice` may as well describe the row.
        let is_stranger = names::is_bare_name(&name)
            && names::may_name_a_row(text)
            && !self.tags.values().any(|it| *it == name)
            && self.tags.values().any(|it| !names::is_bare_name(it));
        if is_plain && !is_stranger {
            self.plain.entry(line).or_default().push(name.clone());
        }
        if begins_line && is_plain && names::has_words(rest) {
            self.described.insert(line, [vec![name.clone()], names::described_in(rest)].concat());
        }
        if begins_line {
            self.headings.insert(line, name);
        } else {
            self.tags.entry(line).or_insert(name);
        }
        Ok(())
    }

    /// Returns the session of the next statement, which has these lines.
    pub fn session_of(&mut self, lines: RangeInclusive<u32>) -> Option<String> {
        let (previous_end, previous) = std::mem::take(&mut self.previous);
        let block = self.headings.range(..=lines.start()).next_back();
        let named = self.tags.range(lines.clone()).next().or(block);
        let session = named.map(|(_, name)| name.clone()).or(previous.clone());

        // The comments since the previous statement are about this one.
        let about = (previous_end + 1).min(*lines.start())..=*lines.end();
        self.legend_end = self.end_of_legend(about.clone());
        let plain = Vec::from_iter(self.plain.range(about.clone()).flat_map(|it| it.1));
        let is_other = |name: &String| Some(name) != session.as_ref();
        let has_conflict = plain.iter().copied().any(is_other);
        if plain.is_empty() || has_conflict {
            let is_doubtful = has_conflict || previous != session;
            for (&line, remark) in self.remarks.range(about) {
                if is_doubtful || remark.is_vague || remark.mentioned.iter().any(is_other) {
                    self.doubts.insert(line, doubt(line, &remark.text, session.as_deref()));
                }
            }
        }
        self.previous = (*lines.end(), session.clone());
        session
    }

    /// A legend describes several sessions, each once. A heading that repeats one is no part of it.
    fn end_of_legend(&self, lines: RangeInclusive<u32>) -> Option<u32> {
        let mut first_lines = BTreeMap::new();
        for (&line, names) in self.described.range(lines) {
            for name in names {
                first_lines.entry(name).or_insert(line);
            }
        }
        first_lines.values().copied().max().filter(|_| first_lines.len() > 1)
    }

    /// Tells that all statements so far are the set-up, so that a legend or a sentence about them was
    /// only a remark.
    pub fn mark_setup(&mut self) {
        self.doubts.clear();
        let (end, was_named) = (self.previous.0, self.names_the_previous_session());
        let is_plain = |line: &u32| self.plain.contains_key(line);
        let legend_end = self.legend_end.unwrap_or(0);
        self.headings.retain(|line, _| *line > end || *line > legend_end && is_plain(line));
        self.tags.retain(|line, _| *line >= end || is_plain(line));
        if was_named && !self.names_the_previous_session() {
            self.previous.1 = None;
        }
    }

    fn names_the_previous_session(&self) -> bool {
        let (end, session) = &self.previous;
        let mut names = self.headings.range(..=end).chain(self.tags.range(..=end));
        names.any(|(_, name)| Some(name) == session.as_ref())
    }

    pub fn has_session(&self) -> bool {
        self.previous.1.is_some()
    }

    pub fn notes(&self) -> Vec<String> {
        let mut notes = Vec::from_iter(self.doubts.values().cloned());
        if notes.len() > MAX_DOUBTS {
            let more = notes.split_off(MAX_DOUBTS - 1).len();
            notes.push(format!("{more} later comments leave their session in doubt too."));
        }
        let mut sessions = self.headings.values().chain(self.tags.values());
        if self.unknown.is_empty() || !sessions.any(|it| it.len() > 1 && names::is_bare_name(it)) {
            return notes;
        }
        let subject = match &Vec::from_iter(self.unknown.iter().map(u32::to_string))[..] {
            [line] => format!("comment in line {line} names"),
            [first, others @ ..] if others.len() >= MAX_LISTED => {
                format!("comments in line {first} and {} more lines name", others.len())
            }
            lines => format!("comments in lines {} name", lines.join(", ")),
        };
        notes.push(format!("The {subject} no session. To name one, write `-- session NAME`."));
        notes
    }
}

/// The note quotes the comment, because the page no longer shows the pasted text.
fn doubt(line: u32, comment: &str, session: Option<&str>) -> String {
    let mut quoted = String::from_iter(comment.chars().take(MAX_QUOTED));
    if quoted.len() < comment.len() {
        quoted.push('…');
    }
    let place = session.unwrap_or("the set-up");
    format!("The comment `{quoted}` in line {line} is unclear; its statement runs in {place}.")
}
