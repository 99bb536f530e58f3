//! Keeps actions, expectations and directions right when parts and replicas are renamed, move to other
//! ids or go.

use super::text::{Step, Text};
use crate::editing::line::{Line, same};
use crate::syntax::lex::is_quote;
use crate::syntax::spelling::VERBS;
use interleave_model::types::NodeNames;

/// The first words of the lines that can name a part or a node.
const REFERRING: &[&str] = &["at", "from", "expect", "show", "hide", "group", "given"];

/// What the lines of a text can refer to.
pub(super) struct Names {
    ids: NodeNames,
    /// The names of the nodes, by their ids.
    nodes: Vec<String>,
    /// The names of the parts, each with its run if only one has that line.
    parts: Vec<(String, Option<usize>)>,
}

impl Names {
    /// Reads the names of a text, whose referring lines may be wrong.
    pub fn of(text: &Text) -> Step<Names> {
        let mut bare = text.clone();
        bare.lines.retain(|line| !line.is(REFERRING) && !line.is(&["say", "poster"]));
        let scenario = bare.parse()?;
        let name = |node| scenario.lanes().find_map(|lane| lane.setup.name_of(node));
        let ids = scenario.names();
        let parts = text.lines.iter().filter(|line| line.kind().is_some());
        Ok(Names {
            ids,
            nodes: ids.all().map(|node| name(node).unwrap_or_else(|| ids.name(node))).collect(),
            parts: parts.map(|line| (line.word(1).to_string(), line.lane)).collect(),
        })
    }

    fn has_node(&self, name: &str) -> bool {
        self.nodes.iter().any(|node| same(node, name))
    }

    fn has_part(&self, name: &str) -> bool {
        self.parts.iter().any(|(part, _)| same(part, name))
    }

    /// Splits the name of a part or a replica: `Orders-A2` is `Orders` and `A2`.
    fn split<'a>(&self, name: &'a str) -> (&'a str, &'a str) {
        let split = name.rsplit_once('-').filter(|(part, _)| self.has_part(part));
        split.filter(|_| !self.has_part(name)).unwrap_or((name, ""))
    }
}

/// The names before and after an edit.
pub(super) struct Change<'a> {
    pub before: Names,
    pub after: Names,
    /// The old and the new name of a part.
    pub renamed: Option<(&'a str, &'a str)>,
}

impl Change<'_> {
    /// Returns the word that means afterwards what `word` has meant, or `None` if that is gone.
    fn follow(&self, word: &str) -> Option<String> {
        let Change { before, after, .. } = self;
        if let Some(node) = before.ids.find(&word.to_lowercase()) {
            let name = self.follow_name(&before.nodes[node.0 as usize])?;
            let stays = after.nodes.get(node.0 as usize).is_some_and(|it| same(it, &name));
            return Some(if stays { word.to_string() } else { name });
        }
        let is_known = before.has_part(before.split(word).0) || before.has_node(word);
        if is_known { self.follow_name(word) } else { Some(word.to_string()) }
    }

    fn follow_name(&self, name: &str) -> Option<String> {
        let (part, replica) = self.before.split(name);
        let part = self.renamed.filter(|(old, _)| same(old, part)).map_or(part, |(_, new)| new);
        if replica.is_empty() {
            return (self.after.has_part(part) || self.after.has_node(part)).then(|| part.into());
        }
        // The names of replicas have a letter only if there are shards.
        let number = replica.trim_start_matches(['A', 'a']);
        let names = [replica, number, &format!("A{number}")].map(|it| format!("{part}-{it}"));
        // A single node has the name of its part, but is also its first replica.
        let alone = (number == "1" && self.after.has_node(part)).then(|| format!("{part}-1"));
        names.into_iter().find(|name| self.after.has_node(name)).or(alone)
    }
}

impl Text {
    /// Updates the lines that refer to parts and nodes, and removes what refers to one that is gone.
    pub fn follow(&mut self, change: &Change<'_>) {
        let mut at = 0;
        while let Some(line) = self.lines.get(at) {
            let count = self.lines.len();
            if line.is(REFERRING) {
                self.follow_line(at, change);
            } else if let Some((old, new)) = change.renamed.filter(|_| line.is(&["say"])) {
                self.lines[at] = Line::new(renamed_in_prose(line.text(), old, new));
            }
            at += usize::from(self.lines.len() == count);
        }
    }

    fn follow_line(&mut self, at: usize, change: &Change<'_>) {
        let mut line = self.lines[at].clone();
        let (mut gone, mut is_void) = (Vec::new(), false);
        for nth in (1..line.len()).rev() {
            let Some((name, rest)) = reference(&line, nth) else { continue };
            match change.follow(name) {
                Some(new) => {
                    let word = format!("{new}{rest}");
                    if word != line.word(nth) {
                        line.replace(nth, &word);
                    }
                    line = only_where_it_exists(line, &new, &change.after);
                }
                None if can_spare(&line, nth) => {
                    gone.insert(0, format!("{name} in `{}`", self.lines[at].quote()));
                    line.remove(nth);
                }
                None => is_void = true,
            }
        }
        if is_void {
            self.report(at);
            return self.delete(at);
        }
        self.removed.extend(gone);
        self.lines[at] = line;
    }
}

/// Splits a word that may name a part or a node from the field or message after it.
fn reference(line: &Line, nth: usize) -> Option<(&str, &str)> {
    let word = line.word(nth);
    let is_timed = ["at", "by", "from"].iter().any(|it| same(line.word(nth - 1), it));
    let is_verb = line.is(&["at"]) && nth == 2 && VERBS.iter().any(|verb| same(word, verb));
    let is_role = ["count", "role", "reached"].iter().any(|it| same(line.word(nth - 1), it));
    // In a direction, `queue` is a field and `Queue` a part.
    let is_field = line.is(&["show", "hide"]) && word.chars().all(char::is_lowercase);
    let end = word.find(['.', '#']).unwrap_or(word.len());
    (end > 0 && !is_timed && !is_verb && !is_role && !is_field).then(|| word.split_at(end))
}

/// Returns true if a word is one of a list that has further ones.
fn can_spare(line: &Line, nth: usize) -> bool {
    let first = match () {
        () if line.is(&["show", "hide"]) => 1,
        () if line.is(&["group"]) => 2,
        () if line.is(&["at"]) && same(line.word(2), "partition") => 3,
        () => return false,
    };
    let is_item = |nth| !["|", "from", "until"].contains(&line.word(nth));
    nth > first && is_item(nth - 1) || nth + 1 < line.len() && is_item(nth + 1)
}

/// Limits an expectation about a part to the run that has this part.
fn only_where_it_exists(line: Line, name: &str, names: &Names) -> Line {
    let part = names.split(name).0;
    let mut lanes = names.parts.iter().filter(|(own, _)| same(own, part)).map(|(_, lane)| *lane);
    match (lanes.next(), lanes.next()) {
        (Some(Some(lane)), None) if line.is(&["expect"]) && line.lane.is_none() => {
            line.for_lane(Some(lane))
        }
        _ => line,
    }
}

/// Replaces a name where it is a whole word of a caption or its marks, or begins that of a replica.
fn renamed_in_prose(text: &str, old: &str, new: &str) -> String {
    let is_letter = |letter: char| letter.is_alphanumeric() || letter == '_';
    let (mut out, mut done) = (String::new(), 0);
    let quote = text.find(is_quote).unwrap_or(text.len());
    for (at, _) in text.match_indices(old).filter(|(at, _)| *at > quote) {
        if !text[..at].ends_with(is_letter) && !text[at + old.len()..].starts_with(is_letter) {
            out.extend([&text[done..at], new]);
            done = at + old.len();
        }
    }
    out + &text[done..]
}
