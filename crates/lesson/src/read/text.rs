//! The Markdown between the blocks: what of it is shown, and advice on what is shown otherwise than
//! its author may expect.

use std::ops::Range;

use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd};

use super::markup::is_page;
use interleave_scenario::staging::SEE;

/// What begins a comment. Of one without an end, nothing else is left.
pub const COMMENT: &str = "<!--";

/// The extensions of CommonMark that lessons have.
pub const OPTIONS: Options = Options::ENABLE_TABLES.union(Options::ENABLE_STRIKETHROUGH);

/// An event, and where the source has it.
pub type Piece<'a> = (Event<'a>, Range<usize>);

/// Parses CommonMark with tables and struck text. Comments are left out, and each block of HTML is one
/// event between its start and its end.
pub fn parse(source: &str) -> Vec<Piece<'_>> {
    let mut events = Parser::new_ext(source, OPTIONS).into_offset_iter();
    let mut pieces = Vec::new();
    while let Some((event, range)) = events.next() {
        match event {
            Event::Start(Tag::HtmlBlock) => {
                let html = without_comments(&inner_text(&mut events));
                if !html.trim().is_empty() {
                    let block = [event, Event::Html(html.into()), Event::End(TagEnd::HtmlBlock)];
                    pieces.extend(block.map(|event| (event, range.clone())));
                }
            }
            Event::InlineHtml(html) if html.starts_with(COMMENT) => {}
            Event::InlineHtml(html) if is_break(&html) => pieces.push((Event::HardBreak, range)),
            event => pieces.push((event, range)),
        }
    }
    pieces
}

/// Takes the events up to the end of the element that has just begun, and returns their text.
pub fn inner_text<'a>(events: &mut impl Iterator<Item = Piece<'a>>) -> String {
    let (mut text, mut depth) = (String::new(), 0);
    for (event, _) in events {
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) if depth == 0 => break,
            Event::End(_) => depth -= 1,
            Event::Text(part) | Event::Code(part) | Event::Html(part) | Event::InlineHtml(part) => {
                text.push_str(&part);
            }
            Event::SoftBreak | Event::HardBreak => text.push(' '),
            _ => {}
        }
    }
    text
}

/// Removes the comments of a text.
pub fn without_comments(mut html: &str) -> String {
    let mut rest = String::new();
    while let Some((before, comment)) = html.split_once(COMMENT) {
        rest.push_str(before);
        match comment.split_once("-->") {
            Some((_, after)) => html = after,
            None => return rest + COMMENT,
        }
    }
    rest + html
}

/// A cell of a table has no other way to break a line.
fn is_break(html: &str) -> bool {
    ["<br>", "<br/>", "<br />"].iter().any(|known| known.eq_ignore_ascii_case(html))
}

/// Puts a heading of the first level under those of the lesson and of the step.
pub fn demoted(event: Event<'_>) -> Event<'_> {
    const LOWER: HeadingLevel = HeadingLevel::H3;
    match event {
        Event::Start(Tag::Heading { level: HeadingLevel::H1, id, classes, attrs }) => {
            Event::Start(Tag::Heading { level: LOWER, id, classes, attrs })
        }
        Event::End(TagEnd::Heading(HeadingLevel::H1)) => Event::End(TagEnd::Heading(LOWER)),
        event => event,
    }
}

/// Returns advice on a piece of `source` that other Markdown would show otherwise.
pub fn advice((event, range): &Piece<'_>, source: &str) -> Option<&'static str> {
    let (before, rest) = source.split_at(range.start);
    match event {
        Event::Html(_) | Event::InlineHtml(_) => {
            Some("HTML is not supported, so readers see it as text; write Markdown, or `code`")
        }
        Event::Start(Tag::Image { .. }) => {
            Some("images are not supported, so readers see the description, with a link at most")
        }
        Event::Text(_) | Event::Start(Tag::Link { .. }) if rest.starts_with("[^") => {
            Some("footnotes are not supported; put the note into the text")
        }
        Event::Start(Tag::Link { dest_url, .. })
            if !is_page(dest_url) && !dest_url.starts_with(SEE) =>
        {
            Some("this link is left out; only `http`, `https`, `mailto` and relative ones are kept")
        }
        Event::Start(Tag::Table(columns)) => {
            let mut rows = source[range.clone()].lines();
            rows.any(|row| cells(row) > columns.len()).then_some(
                "a row of this table has more cells than its head, and they are left out; \
                 write a bar in a cell as `\\|`",
            )
        }
        Event::Text(_) if before.ends_with('\\') => None,
        Event::Text(text) => unsupported(text, before, rest),
        _ => None,
    }
}

/// Returns advice on a text that is syntax elsewhere. The source has `rest` from where it begins.
fn unsupported(text: &str, before: &str, rest: &str) -> Option<&'static str> {
    let begins = |starts: &[&str]| starts.iter().any(|start| rest.starts_with(start));
    let begins_line = || {
        let before = before.trim_end_matches([' ', '\t', '>']);
        before.is_empty() || before.ends_with('\n')
    };
    Some(match () {
        () if begins(&[COMMENT, "<!–", "<!—"]) => {
            "readers see this comment; begin it with `<!--` at the start of a line, and end it with `-->`"
        }
        () if has_formula(text) => {
            "formulas are not supported, so readers see the dollar signs; write plain text, or `code`"
        }
        () if begins(&["[ ] ", "[x] ", "[X] "]) && before.ends_with(' ') => {
            "check boxes are not supported, so readers see the brackets; a `predict` block asks a question"
        }
        () if !begins_line() => return None,
        () if begins(&["##"]) => {
            "this line is no heading; begin a step with `##` and a space, at the start of a line"
        }
        () if begins(&[":::", "!!! ", "??? ", "[!"]) => {
            "call-outs are not supported, so readers see their marks; write a quotation with `>`"
        }
        () if begins(&["|--", "| --", "|:-", "| :-", "--|", "---|", "--- |"]) => {
            "this is no table; give this line as many cells as the one above it"
        }
        () => return None,
    })
}

/// Returns true if a text has a formula by Pandoc's rule, which two prices do not meet.
fn has_formula(text: &str) -> bool {
    let parts: Vec<&str> = text.split('$').skip(1).collect();
    let is_digit = |it: char| it.is_ascii_digit();
    parts.windows(2).any(|pair| pair[0].trim() == pair[0] && !pair[1].starts_with(is_digit))
}

/// Counts the cells in a row of a table.
fn cells(row: &str) -> usize {
    let row = row.trim_start_matches([' ', '\t', '>']).replace("\\|", "-");
    row.trim().trim_matches('|').split('|').count()
}
