//! Edits the regions in a text. Everything else stays as the user wrote it.
//!
//! The parser checks new names and delays, when the caller reads the changed text.

use super::line::{Line, document_of, lines_of, silence_captions};
use crate::syntax::cursor::looks_like_node;
use crate::{Document, Scenario, parse_full};
use interleave_catalog::LISTINGS;
use interleave_model::types::{NodeId, Time};
use interleave_sim::region::same_name;

const REGION: &str = "region";
const BETWEEN: &str = "between";

/// Returns the document with a further region, which has no nodes.
pub fn add(document: &Document, name: &str) -> Document {
    let mut lines = lines_of(document);
    let mut head = vec!["beside", "seed", "network", "clients"];
    head.extend(LISTINGS.iter().map(|listing| listing.id));
    let place = after_last(&lines, &[REGION]).or_else(|| after_last(&lines, &head));
    lines.insert(place.unwrap_or(lines.len()), Line::new(format!("{REGION} {name}")));
    document_of(&lines)
}

/// Returns the document with another name for a region, also in `in=` settings, actions and
/// expectations. Captions, keys and values keep their words.
pub fn rename(document: &Document, old: &str, new: &str) -> Document {
    let mut lines = lines_of(document);
    for line in &mut lines {
        if let Some(nth) = mention(line, old) {
            line.replace(nth, new);
        }
        rehome(line, old, Some(new));
    }
    mend_uses(&mut lines, old, Some(new));
    document_of(&lines)
}

/// Returns the document without a region, its delays, and the actions and expectations that name
/// it. Its nodes are then in no region.
pub fn remove(document: &Document, name: &str) -> Document {
    let kept =
        |line: Line| if mention(&line, name).is_some() { line.comment() } else { Some(line) };
    let mut lines: Vec<Line> = lines_of(document).into_iter().filter_map(kept).collect();
    lines.iter_mut().for_each(|line| rehome(line, name, None));
    mend_uses(&mut lines, name, None);
    document_of(&lines)
}

/// Returns the document with the delay between two regions, as a scenario writes it: `45ms`.
pub fn set_delay(document: &Document, one: &str, other: &str, delay: &str) -> Document {
    let mut lines = lines_of(document);
    let is_theirs = |line: &&mut Line| [one, other].iter().all(|it| mention(line, it).is_some());
    if let Some(line) = lines.iter_mut().find(is_theirs) {
        line.set("one_way", Some(delay));
    } else {
        let place = after_last(&lines, &[REGION, BETWEEN]).unwrap_or(lines.len());
        lines.insert(place, Line::new(format!("{BETWEEN} {one} {other} one_way={delay}")));
    }
    document_of(&lines)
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
    let mut lines = lines_of(document);
    remove_members(&mut lines, &|word| names.iter().flatten().any(|name| same_name(name, word)));

    let is_home = |line: &&mut Line| {
        line.is(&[REGION]) && region.is_some_and(|it| mention(line, it).is_some())
    };
    if let Some(line) = lines.iter_mut().find(is_home) {
        line.push(&id);
    }
    document_of(&lines)
}

/// Returns the document of a design with its captions and their claims as comments. Its goals stay.
#[doc(hidden)]
pub fn without_captions(document: &Document, end: Time) -> Document {
    let mut lines = lines_of(document);
    silence_captions(&mut lines, end);
    document_of(&lines)
}

/// Adapts the regions to another number of servers (`n`) or clients (`c`). Nodes that no longer
/// exist leave. If regions have nodes of that kind, each new one joins the region with the fewest.
pub(super) fn recount(document: &Document, letter: char, (old, new): (u32, u32)) -> Document {
    let number = |word: &str| {
        let word = word.to_ascii_lowercase();
        word.strip_prefix(letter).filter(|_| looks_like_node(&word))?.parse::<u32>().ok()
    };
    let size = |line: &Line| (2..line.len()).filter_map(|nth| number(line.word(nth))).count();
    let mut lines = lines_of(document);
    remove_members(&mut lines, &|word| number(word).is_some_and(|number| number > new));

    let mut homes: Vec<&mut Line> = lines.iter_mut().filter(|line| line.is(&[REGION])).collect();
    let has_any = homes.iter().any(|line| size(line) > 0);
    for index in (old..new).filter(|_| has_any) {
        if let Some(line) = homes.iter_mut().min_by_key(|line| size(line)) {
            line.push(&format!("{letter}{}", index + 1));
        }
    }
    document_of(&lines)
}

/// Renames each use of a region that has gone, or removes its line. The parser finds the uses,
/// because only it can tell `crash Rome` from `put city Rome`.
fn mend_uses(lines: &mut Vec<Line>, old: &str, new: Option<&str>) {
    // A line has one error at a time, and a text only so many.
    let mut is_mending = new.is_none_or(|new| !same_name(old, without_field(new).0));
    while std::mem::take(&mut is_mending) {
        let mut errors = parse_full(&document_of(lines).to_string()).err().unwrap_or_default();
        errors.dedup_by_key(|error| error.line);
        for error in errors.iter().rev() {
            let at = error.line as usize - 1;
            let Some(nth) = lines.get(at).and_then(|line| line.word_at(error.column)) else {
                continue;
            };
            let word = lines[at].word(nth).to_string();
            let (name, field) = without_field(&word);
            if !same_name(name, old) {
                continue;
            }
            match new {
                Some(new) => lines[at].replace(nth, &format!("{new}{field}")),
                None => drop(lines.splice(at..=at, lines[at].comment())),
            }
            is_mending = true;
        }
    }
}

/// Splits `Frankfurt.commit_index` before its dot.
fn without_field(word: &str) -> (&str, &str) {
    word.split_at(word.find('.').unwrap_or(word.len()))
}

/// Returns the word with which a `region` or `between` line names a region.
fn mention(line: &Line, name: &str) -> Option<usize> {
    let count = usize::from(line.is(&[REGION])) + 2 * usize::from(line.is(&[BETWEEN]));
    (1..=count).find(|nth| same_name(line.word(*nth), name))
}

/// Renames or removes a region in the setting `in=Frankfurt,Virginia` of a part.
fn rehome(line: &mut Line, old: &str, new: Option<&str>) {
    let Some(homes) = line.get("in").filter(|_| line.kind().is_some()) else { return };
    let names = homes.split(',').filter_map(|it| if same_name(it, old) { new } else { Some(it) });
    let names = names.collect::<Vec<_>>().join(",");
    if names != homes {
        line.set("in", Some(&*names).filter(|names| !names.is_empty()));
    }
}

fn remove_members(lines: &mut [Line], is_gone: &dyn Fn(&str) -> bool) {
    for line in lines.iter_mut().filter(|line| line.is(&[REGION])) {
        for nth in (2..line.len()).rev() {
            if is_gone(line.word(nth)) {
                line.remove(nth);
            }
        }
    }
}

fn after_last(lines: &[Line], words: &[&str]) -> Option<usize> {
    lines.iter().rposition(|line| line.is(words)).map(|place| place + 1)
}
