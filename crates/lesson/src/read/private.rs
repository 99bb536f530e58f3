//! Removes from a file what its readers never see: comments, and solutions that the page does not show.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};

use super::KEYS;
use super::code::SHOWN_SOLUTION;
use super::entries::{is_gap, split_key};
use super::fence::{Kind, split_info};
use super::front::Front;
use super::text::{COMMENT, OPTIONS, inner_text, without_comments};
use super::tidy::tidy;
use crate::lines::Part;
use crate::version::uncommented;
use crate::{FullLesson, Suggestion, Task};
use interleave_scenario::parse::protocols_in;

/// The keys whose values are text for readers, in which `#` begins no comment.
const PLAIN_KEYS: [&str; 15] = [
    "title",
    "question",
    "topic",
    "description",
    "search",
    "author",
    "next",
    "beat",
    "why",
    "why not",
    "goal",
    "hint",
    "wrong",
    "moves",
    "shared",
];

/// A part of a text, and what takes its place.
type Cut = (Range<usize>, String);

/// Returns the file of a lesson without those parts, and the steps whose solutions had to stay because
/// a later step needs them. A file without such parts stays as it is.
pub fn without_private_parts(text: &str, lesson: &FullLesson) -> (String, Vec<usize>) {
    let tidied = tidy(text, &mut Vec::new());
    let Some(front) = Front::split(&tidied, KEYS, &mut Vec::new()) else {
        return (text.to_string(), Vec::new());
    };
    let head = &tidied[..tidied.len() - front.body.len()];
    let mut cuts = comments(front.body);
    let mut needed = Vec::new();

    let mut events = Parser::new_ext(front.body, OPTIONS).into_offset_iter();
    let (mut line, mut counted) = (front.body_line, 0);
    while let Some((event, range)) = events.next() {
        let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = event else { continue };
        line += front.body[counted..range.start].matches('\n').count();
        counted = range.start;

        let (content, (name, role)) = (inner_text(&mut events), split_info(&info));
        let step_with = |part| lesson.source.0.iter().position(|it| it.of(part).contains(&line));
        let kept = match Kind::named(name) {
            Some(Kind::Scenario) => scenario_lines(&content),
            Some(Kind::Words) => content.lines().map(unless_comment).collect(),
            Some(Kind::Stage) => entry_lines(&content, &[]),
            Some(_) => match step_with(Part::Block).map(|step| &lesson.steps[step].task) {
                Some(Task::Exercise(it)) if !it.moves.is_empty() => {
                    entry_lines(&content, &["solution"])
                }
                Some(_) => entry_lines(&content, &[]),
                // A later task of its step has replaced it.
                None => {
                    cuts.push((range, String::new()));
                    continue;
                }
            },
            None => {
                match step_with(Part::Task("solution")) {
                    _ if role.eq_ignore_ascii_case(SHOWN_SOLUTION) => {}
                    Some(step) if is_needed(lesson, line) => needed.push(step),
                    Some(_) => cuts.push((range, String::new())),
                    None => {}
                }
                continue;
            }
        };
        let block = with_lines(&front.body[range.clone()], 1, &content, &kept);
        cuts.push((range, block));
    }

    let copy = with_lines(head, 0, head, &entry_lines(head, &[])) + &apply(front.body, cuts);
    (if copy == tidied { text.to_string() } else { copy }, needed)
}

/// Returns Markdown without its comments.
pub fn prose_without_comments(markdown: &str) -> String {
    apply(markdown, comments(markdown))
}

/// Returns true if a later step shows or judges the code of the block at a line.
fn is_needed(lesson: &FullLesson, line: usize) -> bool {
    let mut steps = lesson.steps.iter().zip(&lesson.directions).zip(&lesson.source.0);
    steps.any(|((step, direction), lines)| {
        let is_only_text = step.task == Task::Read
            && step.play_to.is_none()
            && step.facts.is_empty()
            && direction.beats().iter().all(|beat| beat.facts.is_empty())
            && direction.all_marks().next().is_none();
        lines.of(Part::Code).contains(&line) && !is_only_text
    })
}

/// Finds the comments of HTML, and the definitions that no link uses, such as `[//]: # (A note)`.
fn comments(markdown: &str) -> Vec<Cut> {
    let mut events = Parser::new_ext(markdown, OPTIONS).into_offset_iter();
    let definitions = events.reference_definitions().iter();
    let mut unused =
        Vec::from_iter(definitions.map(|(_, it)| (it.dest.to_string(), it.span.clone())));
    let (mut cuts, mut depth, mut follows_list) = (Vec::new(), 0, false);
    while let Some((event, range)) = events.next() {
        // An empty comment stays where its removal would join or loosen lists.
        let rest = if depth > 0 || follows_list { "<!-- -->" } else { "" };
        follows_list = matches!(event, Event::End(TagEnd::List(_)));
        match event {
            Event::InlineHtml(html) if html.starts_with(COMMENT) => {
                cuts.push((range, String::new()))
            }
            Event::Start(Tag::HtmlBlock) => {
                inner_text(&mut events);
                let shown = without_comments(&markdown[range.clone()]);
                let is_empty = shown.trim().is_empty();
                cuts.push((range, if is_empty { format!("{rest}{shown}") } else { shown }));
            }
            Event::Start(Tag::CodeBlock(CodeBlockKind::Indented)) => {
                let code = inner_text(&mut events);
                if code.starts_with(COMMENT) && without_comments(&code).trim().is_empty() {
                    cuts.push((range, format!("{rest}\n")));
                }
            }
            Event::Start(tag) => {
                depth += 1;
                if let Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. } = tag {
                    unused.retain(|(address, _)| **address != *dest_url);
                }
            }
            Event::End(_) => depth -= 1,
            _ => {}
        }
    }
    cuts.extend(unused.into_iter().map(|(_, range)| (range, String::new())));
    cuts
}

/// What stays of each line of a scenario. The page shows the comment at the head of a design.
fn scenario_lines(scenario: &str) -> Vec<Option<&str>> {
    let is_design = protocols_in(scenario).iter().any(|protocol| protocol.id == "design");
    let head = scenario.lines().skip(1).take_while(|line| is_design && line.starts_with('#'));
    let shown = 1..=head.count();
    let lines = scenario.lines().enumerate().map(|(place, line)| match uncommented(line) {
        rest if rest == line.trim_end() || shown.contains(&place) => Some(line),
        "" => None,
        rest => Some(rest),
    });
    lines.collect()
}

/// What stays of each line of the form `key: value`.
fn entry_lines<'a>(block: &'a str, unused_keys: &[&str]) -> Vec<Option<&'a str>> {
    let (mut is_in_comment, mut is_unused) = (false, false);
    let kept = |line: &'a str| {
        if is_in_comment || line.trim_start_matches(is_gap).starts_with(COMMENT) {
            is_in_comment = !line.contains("-->");
            return None;
        }
        let line = unless_comment(line)?;
        let is_key = |key: &str| {
            KEYS.contains(&key) || Kind::ALL.iter().any(|kind| kind.keys().contains(&key))
        };
        let Some((key, value)) = split_key(line).filter(|(key, _)| is_key(key)) else {
            // It continues the line above.
            return (!is_unused).then_some(line);
        };
        is_unused = unused_keys.contains(&&*key);
        let comment = trailing_comment(&key, value);
        let rest = if comment == 0 { line } else { &line[..line.trim_end().len() - comment] };
        (!is_unused).then_some(rest)
    };
    block.lines().map(kept).collect()
}

/// The length of the comment that ends a value. Only the language of scenarios has such comments.
fn trailing_comment(key: &str, value: &str) -> usize {
    let length = |words: &str| words.trim_end().len() - uncommented(words).len();
    let behind_label = value.split_once('|').map_or("", |(_, rest)| rest);
    match key {
        "choice" | "fails when" => length(behind_label),
        "try" | "tap" => {
            let actions = match key {
                "tap" => behind_label.split_once('|').map_or("", |(_, rest)| rest),
                _ => behind_label,
            };
            let button = Suggestion { text: String::new(), action: actions.to_string() };
            button.parts().last().map_or(0, length)
        }
        _ if PLAIN_KEYS.contains(&key) => 0,
        _ => length(value),
    }
}

fn unless_comment(line: &str) -> Option<&str> {
    (!line.trim_start_matches(is_gap).starts_with('#')).then_some(line)
}

/// Returns a block in which each line of its `content`, which begins at the line `first`, is cut to
/// what is kept of it. A quoted or indented block has a margin before those lines.
fn with_lines(block: &str, first: usize, content: &str, kept: &[Option<&str>]) -> String {
    let mut lines = block.split_inclusive('\n');
    let mut copy = String::from_iter(lines.by_ref().take(first));
    for ((old, new), line) in content.lines().zip(kept).zip(lines.by_ref()) {
        match new {
            Some(new) if *new == old => copy.push_str(line),
            Some(new) => {
                let removed = old[new.len()..].trim_end();
                copy.extend([line.trim_end().strip_suffix(removed).unwrap_or(line), "\n"]);
            }
            None => {}
        }
    }
    copy.extend(lines);
    copy
}

fn apply(text: &str, mut cuts: Vec<Cut>) -> String {
    cuts.sort_by_key(|(range, _)| range.start);
    let (mut copy, mut end) = (String::new(), 0);
    for (range, replacement) in cuts {
        copy.extend([&text[end..range.start], &replacement]);
        end = range.end;
    }
    copy + &text[end..]
}
