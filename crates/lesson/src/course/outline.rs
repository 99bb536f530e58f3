//! A course as it is written. Reading an outline and writing it again loses no text, so the page's
//! form can edit a file that was written by hand.

use std::ops::Range;

use crate::problem::Problem;
use crate::read::{
    BlockKind, Fence, is_comment, is_lesson, is_rule, normalized, scalar, split_info,
};
use interleave_scenario::diagnostic::{nearest, quote};

/// The key of the front matter that holds the title, and makes a text a course.
pub const TITLE: &str = "course";

const RULE: &str = "---";
const LESSON: &str = "lesson";
const WORDS: &str = "words";

/// The front matter and the items of a course.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outline {
    /// The lines of the front matter, each with its number.
    pub head: Vec<(usize, String)>,
    /// What follows it.
    pub items: Vec<Item>,
}

/// A part of a course's text.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Item {
    /// What it is.
    pub kind: Kind,
    /// A title, an id, or the lines of a text.
    pub text: String,
    /// The line of the file at which that begins; 0 if it was not read from one.
    pub line: usize,
}

/// The kinds of items.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Kind {
    /// A heading, which begins a chapter.
    Chapter,
    /// Markdown between lessons.
    Text,
    /// The id of a lesson of the site.
    Ours,
    /// The file of a lesson.
    Own,
    /// Translations of the frame's words.
    Words,
}

impl Item {
    /// An item that is not from a file.
    pub fn new(kind: Kind, text: &str) -> Item {
        Item { kind, text: text.to_string(), line: 0 }
    }

    /// The lines of the file that hold its text.
    pub fn lines(&self) -> Range<usize> {
        self.line..self.line + self.text.trim_end().lines().count().max(1)
    }
}

impl Outline {
    /// Reads any text, and adds what is wrong with its structure to `problems`.
    pub fn read(text: &str, problems: &mut Vec<Problem>) -> Outline {
        let text = normalized(text);
        let lines: Vec<(usize, &str)> = (1..).zip(text.lines()).collect();
        let mut outline = Outline::default();
        let mut rest = outline.read_head(&lines, problems);
        while let [(number, line), ..] = *rest {
            let length = if let Some(fence) = Fence::of(line) {
                outline.read_block(fence, rest, problems)
            } else if line.trim_start().starts_with("<!--") {
                let end = rest.iter().position(|(_, line)| line.contains("-->"));
                if end.is_none() {
                    problems.push(Problem::error(number, "this comment has no end: `-->`"));
                }
                outline.add_text(&rest[..=end.unwrap_or(0)])
            } else if let Some((kind, text)) = item_of_one_line(line) {
                outline.items.push(Item { kind, text: text.to_string(), line: number });
                1
            } else {
                outline.add_text(&rest[..1])
            };
            rest = &rest[length..];
        }
        for item in &mut outline.items {
            item.text.truncate(item.text.trim_end().len());
        }
        outline
    }

    /// The value of a key of the front matter, or nothing.
    pub fn value(&self, key: &str) -> String {
        self.head.iter().find_map(|(_, line)| value_of(line, key)).map(scalar).unwrap_or_default()
    }

    /// Sets a value of the front matter.
    pub fn set(&mut self, key: &str, value: &str) {
        let new = format!("{key}: {value}");
        match self.head.iter_mut().find(|(_, line)| value_of(line, key).is_some()) {
            Some((_, line)) => *line = new,
            None => self.head.push((0, new)),
        }
    }

    /// Returns its text, and gives every part the line that it has there.
    pub fn write(&mut self) -> String {
        let mut lines = vec![RULE.to_string()];
        for (number, line) in &mut self.head {
            lines.push(line.trim_end().to_string());
            *number = lines.len();
        }
        lines.push(RULE.to_string());

        let mut before = Kind::Text;
        for Item { kind, text, line } in &mut self.items {
            if (before, *kind) != (Kind::Ours, Kind::Ours) {
                lines.push(String::new());
            }
            before = *kind;
            let text = text.trim_end();
            let (written, fence) = match kind {
                Kind::Chapter => (format!("## {text}"), 0),
                Kind::Text => (text.to_string(), 0),
                Kind::Ours => (format!("{LESSON}: {text}"), 0),
                Kind::Own => (block(LESSON, text), 1),
                Kind::Words => (block(WORDS, text), 1),
            };
            *line = lines.len() + 1 + fence;
            lines.extend(written.lines().map(str::to_string));
        }
        lines.join("\n") + "\n"
    }

    /// Returns the lines after the front matter.
    fn read_head<'a>(&mut self, lines: Lines<'a>, problems: &mut Vec<Problem>) -> Lines<'a> {
        let blank = lines.iter().take_while(|(_, line)| line.trim().is_empty()).count();
        let lines = &lines[blank..];
        let is_rule = |(_, line): &(usize, &str)| is_rule(line.trim());
        let is_opened = lines.first().is_some_and(is_rule);
        let rest = &lines[usize::from(is_opened)..];
        let is_entry = |(_, line): &&(usize, &str)| {
            let is_free = line.contains(':') || (is_opened && line.trim().is_empty());
            (is_free && item_of_one_line(line).is_none()) || (is_opened && is_comment(line))
        };
        let head = rest.iter().take_while(is_entry);
        // A lesson calls its title so.
        let respelled = |line: &str| match value_of(line, "title") {
            Some(title) => format!("{TITLE}: {title}"),
            None => line.to_string(),
        };
        self.head = head.map(|(number, line)| (*number, respelled(line))).collect();

        let rest = &rest[self.head.len()..];
        let is_closed = rest.first().is_some_and(is_rule);
        if is_opened && !is_closed {
            let (number, _) = rest.first().unwrap_or(&lines[0]);
            let message = "expected `key: value`, or `---` at the end of the front matter";
            problems.push(Problem::error(*number, message));
        }
        &rest[usize::from(is_closed)..]
    }

    /// Reads the block at the start of `lines`, and returns its length.
    fn read_block(&mut self, fence: Fence, lines: Lines, problems: &mut Vec<Problem>) -> usize {
        let ((number, opening), name) = (lines[0], split_info(fence.info).0.to_lowercase());
        let end = end_of(fence, name == LESSON, lines);
        let mut report = |message: String| problems.push(Problem::error(number, message));
        if end.is_none() {
            report(format!("this block has no end: a line of {}", fence.marks));
        }
        let length = end.map_or(lines.len(), |end| end + 1);
        let inside = lines[1..end.unwrap_or(lines.len())].iter();
        let indent = &opening[..opening.len() - opening.trim_start().len()];
        let outdented = inside.map(|(_, line)| line.strip_prefix(indent).unwrap_or(line));
        let text: String = outdented.flat_map(|line| [line, "\n"]).collect();

        let kind = match name.as_str() {
            LESSON => Kind::Own,
            WORDS => Kind::Words,
            name => {
                let is_part = is_lesson(&text)
                    || fence.kind().is_some()
                    || BlockKind::is_task_in(name, &text);
                if let Some(meant) = nearest(name, &[LESSON, WORDS]) {
                    let message =
                        format!("there is no block {}; did you mean `{meant}`?", quote(name));
                    problems.push(Problem { is_error: is_part, ..Problem::error(number, message) });
                } else if is_part {
                    let how = "put the whole lesson between the lines ````lesson and ````";
                    report(format!("this block is part of a lesson; {how}"));
                }
                return self.add_text(&lines[..length]);
            }
        };
        self.items.push(Item { kind, text, line: number + 1 });
        length
    }

    /// Continues the last text or begins one, and returns the number of lines.
    fn add_text(&mut self, lines: Lines) -> usize {
        for &(number, line) in lines {
            match self.items.last_mut() {
                Some(Item { kind: Kind::Text, text, .. }) => text.extend(["\n", line]),
                _ if line.trim().is_empty() => {}
                _ => self.items.push(Item { kind: Kind::Text, text: line.into(), line: number }),
            }
        }
        lines.len()
    }
}

/// Returns a block whose fence is longer than any inside it.
fn block(name: &str, text: &str) -> String {
    let inner = text.lines().filter_map(Fence::of).map(|fence| fence.marks.len());
    let marks = "`".repeat(inner.max().unwrap_or(2) + 1);
    format!("{marks}{name}\n{text}\n{marks}")
}

type Lines<'a> = &'a [(usize, &'a str)];

/// Returns the value of a line `key: value` with that key, as it is written.
#[doc(hidden)]
pub fn value_of<'a>(line: &'a str, key: &str) -> Option<&'a str> {
    let (known, value) = line.split_once(':')?;
    known.trim().eq_ignore_ascii_case(key).then_some(value.trim())
}

/// Returns a line without the bullet or the number of a list.
pub(super) fn without_bullet(line: &str) -> &str {
    let line = line.trim();
    let after = line.trim_start_matches(|it: char| it.is_ascii_digit());
    after.strip_prefix(['-', '*', '+', '.', ')']).map_or(line, str::trim_start)
}

fn item_of_one_line(line: &str) -> Option<(Kind, &str)> {
    let line = line.trim();
    let heading = line.strip_prefix("##").or_else(|| line.strip_prefix('#'));
    let heading = heading.filter(|rest| rest.is_empty() || rest.starts_with(char::is_whitespace));
    let title = heading.map(str::trim).or_else(|| value_of(line, "chapter"));
    match title {
        Some(title) => Some((Kind::Chapter, title)),
        None => Some((Kind::Ours, value_of(without_bullet(line), LESSON)?)),
    }
}

/// Returns the index of the line that closes the block at the start of `lines`. The blocks of a lesson
/// do not close it, even if its own fence is no longer than theirs.
fn end_of(opening: Fence, is_lesson: bool, lines: Lines) -> Option<usize> {
    let mut inner = None;
    let mut fences = lines.iter().map(|(_, line)| Fence::of(line)).enumerate().skip(1);
    fences.find_map(|(place, fence)| {
        let fence = fence?;
        match inner {
            Some(open) if fence.closes(open) => inner = None,
            Some(_) => {}
            None if fence.closes(opening) => return Some(place),
            None if is_lesson && fence.marks.starts_with(opening.marks) => inner = Some(fence),
            None => {}
        }
        None
    })
}
