//! Edits the regions in a text. Everything else stays as the user wrote it.
//!
//! The parser checks new names and delays, when the caller reads the changed text.

use std::ops::Range;

use crate::scenario::syntax::cursor::looks_like_node;
use crate::scenario::syntax::lex::{Token, as_written, lex};
use crate::scenario::{Document, LANES, Scenario, parse_full};
use crate::sim::region::same_name;
use crate::sim::session::Setup;
use crate::types::NodeId;
use crate::{blueprint, protocols};

const BETWEEN: &str = "between";

/// Returns the document with a further region, which has no nodes.
pub fn add(document: &Document, name: &str) -> Document {
    let mut lines = document.lines().to_vec();
    let place = after_last(&lines, &[Setup::REGION]).unwrap_or_else(|| end_of_head(&lines));
    lines.insert(place, format!("{} {name}", Setup::REGION));
    Document::from_lines(lines)
}

/// Returns the document with another name for a region, also in `in=` settings, actions and
/// expectations. Captions, keys and values keep their words.
pub fn rename(document: &Document, old: &str, new: &str) -> Document {
    let mut lines = document.lines().to_vec();
    for line in &mut lines {
        for place in names_in(line, old).into_iter().rev() {
            *line = replaced(line, place, new);
        }
        *line = with_homes(line, old, Some(new));
    }
    mend_uses(&mut lines, old, &|line, place| Some(replaced(line, place, new)));
    Document::from_lines(lines)
}

/// Returns the document without a region, its delays, and the actions and expectations that name
/// it. Its nodes are then in no region.
pub fn remove(document: &Document, name: &str) -> Document {
    let others = document.lines().iter().filter(|line| names_in(line, name).is_empty());
    let mut lines: Vec<String> = others.map(|line| with_homes(line, name, None)).collect();
    mend_uses(&mut lines, name, &|_, _| None);
    Document::from_lines(lines)
}

/// Returns the document with the delay between two regions, as a scenario writes it: `45ms`.
pub fn set_delay(document: &Document, one: &str, other: &str, delay: &str) -> Document {
    let mut lines = document.lines().to_vec();
    let is_theirs = |line: &&mut String| {
        begins(line, &[BETWEEN]) && [one, other].iter().all(|it| !names_in(line, it).is_empty())
    };
    if let Some(line) = lines.iter_mut().find(is_theirs) {
        let setting = lex(line).tokens.get(3).map(span);
        *line = replaced(line, setting.unwrap_or_else(|| end(line)), &format!("one_way={delay}"));
    } else {
        let place = after_last(&lines, &[Setup::REGION, BETWEEN]).unwrap_or(lines.len());
        lines.insert(place, format!("{BETWEEN} {one} {other} one_way={delay}"));
    }
    Document::from_lines(lines)
}

/// Returns the document with a node in a region, or in none. `scenario` is the parsed document.
pub fn place(
    document: &Document,
    scenario: &Scenario,
    node: NodeId,
    region: Option<&str>,
) -> Document {
    let id = scenario.names().name(node);
    let job = scenario.entry.node_name(&scenario.setup.params, node);
    let names = [Some(id.clone()), scenario.setup.name_of(node), job];
    let mut lines = document.lines().to_vec();
    remove_members(&mut lines, &|word| names.iter().flatten().any(|name| same_name(name, word)));

    let is_home = |line: &&mut String| {
        begins(line, &[Setup::REGION]) && region.is_some_and(|it| !names_in(line, it).is_empty())
    };
    if let Some(line) = lines.iter_mut().find(is_home) {
        append(line, &id);
    }
    Document::from_lines(lines)
}

/// Adapts the regions to another number of servers (`n`) or clients (`c`). Nodes that no longer
/// exist leave. If regions have nodes of that kind, each new one joins the region with the fewest.
pub(super) fn recount(lines: &mut [String], letter: char, (old, new): (u32, u32)) {
    let number = |word: &str| {
        word.strip_prefix(letter).filter(|_| looks_like_node(word))?.parse::<u32>().ok()
    };
    let size = |line: &String| {
        lex(line).tokens.iter().skip(2).filter(|token| number(&token.text).is_some()).count()
    };
    remove_members(lines, &|word| number(word).is_some_and(|number| number > new));

    let mut homes: Vec<&mut String> =
        lines.iter_mut().filter(|line| begins(line, &[Setup::REGION])).collect();
    if homes.iter().all(|line| size(line) == 0) {
        return;
    }
    for number in (old..new).map(|index| index + 1) {
        if let Some(line) = homes.iter_mut().min_by_key(|line| size(line)) {
            append(line, &format!("{letter}{number}"));
        }
    }
}

/// Changes or removes each line that still uses the name of a region which has gone. The parser
/// finds them, because only it can tell `crash Rome` from `put city Rome`.
fn mend_uses(
    lines: &mut Vec<String>,
    name: &str,
    mend: &dyn Fn(&str, Range<usize>) -> Option<String>,
) {
    // A line has one error at a time, and a text only so many.
    let mut is_mending = true;
    while std::mem::take(&mut is_mending) {
        let mut errors = parse_full(&lines.join("\n")).err().unwrap_or_default();
        errors.dedup_by_key(|error| error.line);
        for error in errors.iter().rev() {
            let (at, from) = (error.line as usize - 1, error.column as usize - 1);
            let Some(line) = lines.get(at) else { continue };
            let word = word_at(line, from);
            if !same_name(&word, name) {
                continue;
            }
            match mend(line, from..from + word.chars().count()) {
                // The parser refuses the new name too.
                Some(mended) if same_name(&word_at(&mended, from), name) => continue,
                Some(mended) => lines[at] = mended,
                None => drop(lines.remove(at)),
            }
            is_mending = true;
        }
    }
}

/// The name that begins at a character of a line.
fn word_at(line: &str, from: usize) -> String {
    let is_letter = |letter: &char| letter.is_alphanumeric() || matches!(letter, '-' | '_');
    line.chars().skip(from).take_while(is_letter).collect()
}

/// Returns where a `region` or `between` line names a region.
fn names_in(line: &str, name: &str) -> Vec<Range<usize>> {
    let count =
        usize::from(begins(line, &[Setup::REGION])) + 2 * usize::from(begins(line, &[BETWEEN]));
    let tokens = lex(line).tokens;
    let names = tokens.iter().skip(1).take(count);
    names.filter(|token| same_name(&token.text, name)).map(span).collect()
}

/// Returns a line with a region renamed or removed in its setting `in=Frankfurt,Virginia`.
fn with_homes(line: &str, old: &str, new: Option<&str>) -> String {
    let tokens = as_written(line).tokens;
    let first = tokens.iter().find(|token| !LANES.contains(&&*token.text));
    let is_part = first.is_some_and(|token| blueprint::KEYWORDS.contains(&&*token.text));
    let is_setting = |token: &Token<'_>| {
        !token.quoted && token.text.get(..3).is_some_and(|it| it.eq_ignore_ascii_case("in="))
    };
    let Some(place) = tokens.iter().position(is_setting).filter(|_| is_part) else {
        return line.to_string();
    };
    let names = tokens[place].text[3..].split(',');
    if !names.clone().any(|name| same_name(name, old)) {
        return line.to_string();
    }
    let names: Vec<&str> =
        names.filter_map(|name| if same_name(name, old) { new } else { Some(name) }).collect();
    match names.is_empty() {
        true => without(line, &tokens, place),
        false => replaced(line, span(&tokens[place]), &format!("in={}", names.join(","))),
    }
}

fn remove_members(lines: &mut [String], is_gone: &dyn Fn(&str) -> bool) {
    for line in lines.iter_mut().filter(|line| begins(line, &[Setup::REGION])) {
        let old = line.clone();
        let tokens = lex(&old).tokens;
        for place in (2..tokens.len()).rev().filter(|place| is_gone(&tokens[*place].text)) {
            *line = without(line, &tokens, place);
        }
    }
}

fn begins(line: &str, words: &[&str]) -> bool {
    lex(line).tokens.first().is_some_and(|token| !token.quoted && words.contains(&&*token.text))
}

fn after_last(lines: &[String], words: &[&str]) -> Option<usize> {
    lines.iter().rposition(|line| begins(line, words)).map(|place| place + 1)
}

/// The place after the protocol, its seed and its network.
fn end_of_head(lines: &[String]) -> usize {
    let mut words = vec!["beside", "seed", "network", "clients"];
    words.extend(protocols::LISTINGS.iter().map(|listing| listing.id));
    after_last(lines, &words).unwrap_or(lines.len())
}

/// The characters of a word in its line.
fn span(token: &Token<'_>) -> Range<usize> {
    let from = token.column as usize - 1;
    from..from + token.length as usize
}

/// The empty span after the last word of a line.
fn end(line: &str) -> Range<usize> {
    let end = lex(line).end as usize - 1;
    end..end
}

fn append(line: &mut String, word: &str) {
    *line = replaced(line, end(line), &format!(" {word}"));
}

/// Returns a line without one of its further words, and without the spaces before that.
fn without(line: &str, tokens: &[Token<'_>], place: usize) -> String {
    replaced(line, span(&tokens[place - 1]).end..span(&tokens[place]).end, "")
}

fn replaced(line: &str, span: Range<usize>, by: &str) -> String {
    line.chars().take(span.start).chain(by.chars()).chain(line.chars().skip(span.end)).collect()
}
