//! Changes single lines of an exercise. All others stay as the user wrote them.

use crate::subject::Subject;
use interleave_model::types::NodeId;
use interleave_scenario::lex::{bare_or_quoted, lex};
use interleave_scenario::revise::HeadPlace;
use interleave_scenario::{Document, FullScenario, parse_full, regions};
use interleave_sim::region;

/// A text during an edit.
pub(crate) struct Text<'a> {
    /// The scenario before the edit.
    pub old: &'a FullScenario,
    lines: Vec<String>,
}

impl<'a> Text<'a> {
    pub fn of(old: &'a FullScenario) -> Text<'a> {
        Text { old, lines: old.document.lines().to_vec() }
    }

    pub fn written(&self) -> String {
        self.lines.join("\n") + "\n"
    }

    /// Sets a parameter of the protocol. An empty value stands for its default.
    pub fn set_setting(&mut self, name: &str, value: &str) {
        let place = HeadPlace { line: self.old.entry.info.id, name };
        self.change(&|it| it.with_head(place, Some(value).filter(|it| !it.is_empty())));
    }

    /// Replaces the lines of the head that begin with some words. An empty line only removes them.
    pub fn set_head(&mut self, start: &[&str], line: &str) {
        self.remove(&|words| words.starts_with(start));
        if !line.is_empty() {
            let protocol = self.find(&|words| words.starts_with(&[self.old.entry.info.id]));
            self.lines.insert(protocol.last().map_or(0, |it| it + 1), line.to_string());
        }
    }

    /// Writes the line `given NODE WORD VALUE`, or removes it if the value is empty.
    pub fn set_given(&mut self, node: NodeId, word: &str, value: &str) {
        let own = self.find(&|words| self.given_to(node, words) == Some(word));
        let place = own.first().copied().unwrap_or_else(|| self.place_for(node, word));
        self.remove_at(&own);
        if !value.is_empty() {
            self.lines.insert(place, format!("given n{} {word} {}", node.0 + 1, as_words(value)));
        }
    }

    /// Gives a node another name. The lines that used the old one get its id.
    pub fn rename(&mut self, node: NodeId, name: &str) {
        self.set_given(node, "name", "");
        if let Some(old) = self.old.setup.name_of(node) {
            let id = self.old.names().name(node);
            while self.replace_unknown(&old, &id) {}
            self.change_arguments(&|kind, word| {
                // An event may be given as its process and its number: `P.2`.
                let (name, number) = match kind {
                    "SERVER" | "ACCEPTOR" => (word, ""),
                    "EVENT" => word.split_at(word.rfind('.')?),
                    _ => return None,
                };
                region::same_name(name, &old).then(|| format!("{id}{number}"))
            });
        }
        self.set_given(node, "name", name);
    }

    /// Lets the questions follow renamed arguments of one kind, given as each old name with its new one.
    pub fn rename_in_questions(&mut self, kind: &str, renamed: &[(String, String)]) {
        self.change_arguments(&|own, word| {
            let (_, new) = renamed.iter().find(|(old, new)| old == word && old != new)?;
            (own == kind).then(|| new.clone())
        });
    }

    /// Removes what is given to a node, and the questions about it.
    pub fn remove_node(&mut self, node: NodeId) {
        let is_asked = |words: &[&str]| {
            words.starts_with(&["ask"]) && words.iter().skip(2).any(|it| self.is_node(node, it))
        };
        self.remove_at(&self.find(&|it| self.given_to(node, it).is_some() || is_asked(it)));
    }

    pub fn set_region(&mut self, node: NodeId, name: &str) {
        let is_it =
            |words: &[&str]| matches!(words, ["region", it, ..] if region::same_name(it, name));
        if !name.is_empty() && self.find(&is_it).is_empty() {
            self.change(&|it| regions::add(it, &bare_or_quoted(name)));
        }
        let old = self.old;
        self.change(&|it| regions::place(it, old, node, Some(name).filter(|it| !it.is_empty())));
        self.remove(&|words| matches!(words, ["region", _]));
    }

    /// Replaces all actions.
    pub fn set_actions(&mut self, actions: Vec<String>) {
        let written = self.old.document.lines();
        let old = Vec::from_iter(self.old.script_lines.iter().map(|it| &written[*it as usize - 1]));
        self.lines.retain(|line| !old.contains(&line));
        self.remove(&|words| words.starts_with(&["until"]));
        self.lines.extend(actions);
    }

    pub fn push(&mut self, line: String) {
        self.lines.push(line);
    }

    /// Removes the lines with such words. Their comments stay.
    pub fn remove(&mut self, is_it: &dyn Fn(&[&str]) -> bool) {
        self.remove_at(&self.find(is_it));
    }

    fn remove_at(&mut self, places: &[usize]) {
        for &place in places.iter().rev() {
            let comment = lex(&self.lines[place]).comment.map(str::to_string);
            self.lines.splice(place..=place, comment);
        }
    }

    fn find(&self, is_it: &dyn Fn(&[&str]) -> bool) -> Vec<usize> {
        let fits = |line| is_it(&Vec::from_iter(lex(line).tokens.iter().map(|it| &*it.text)));
        (0..self.lines.len()).filter(|place| fits(&self.lines[*place])).collect()
    }

    fn change(&mut self, change: &dyn Fn(&Document) -> Document) {
        self.lines = change(&Document::parse(&self.written())).lines().to_vec();
    }

    /// Replaces arguments of the questions in `ask` and `expect` lines. `change` gets the kind of each
    /// argument, such as `EVENT`, and its word.
    fn change_arguments(&mut self, change: &dyn Fn(&str, &str) -> Option<String>) {
        let questions = (self.old.entry.questions)();
        let changed = |line: &str| {
            let lexed = lex(line);
            let words = Vec::from_iter(lexed.tokens.iter().map(|it| &*it.text));
            let id = match *words.first()? {
                "ask" => 1,
                "expect" => words.iter().position(|word| *word == "answer")? + 1,
                _ => return None,
            };
            let question = questions.iter().find(|it| words.get(id) == Some(&it.id))?;
            let repeated = question.args.last().and_then(|kind| kind.strip_suffix('…'));
            let kinds = question.args.iter().map(|kind| kind.trim_end_matches('…'));
            let kinds = kinds.chain(repeated.into_iter().cycle());
            let mut new = Vec::from_iter(words.iter().map(|word| word.to_string()));
            for (word, kind) in new[id + 1..].iter_mut().zip(kinds) {
                if let Some(renamed) = change(kind, word) {
                    *word = renamed;
                }
            }
            (new != words).then(|| {
                let new = new.iter().map(|word| bare_or_quoted(word).to_string());
                Vec::from_iter(new.chain(lexed.comment.map(str::to_string))).join(" ")
            })
        };
        for line in &mut self.lines {
            if let Some(new) = changed(line) {
                *line = new;
            }
        }
    }

    /// Returns the word of a `given` line about that node.
    fn given_to<'w>(&self, node: NodeId, words: &[&'w str]) -> Option<&'w str> {
        match words {
            ["given", target, word, ..] if self.is_node(node, target) => Some(word),
            _ => None,
        }
    }

    fn is_node(&self, node: NodeId, word: &str) -> bool {
        word == format!("n{}", node.0 + 1)
            || self.old.setup.name_of(node).is_some_and(|name| region::same_name(&name, word))
    }

    /// A node's lines stand together in the order of the form, because one may build on an earlier one.
    fn place_for(&self, node: NodeId, word: &str) -> usize {
        let columns = Subject::of(self.old.entry.info.id).map_or(&[][..], |it| it.columns);
        let rank = |word| columns.iter().position(|it| it.word == word).unwrap_or(usize::MAX);
        let later = &columns[rank(word).min(columns.len())..];
        let is_later = |word: &str| later.iter().any(|column| column.word == word);
        if let Some(place) = self.find(&|it| self.given_to(node, it).is_some_and(is_later)).first()
        {
            return *place;
        }
        let own = self.find(&|words| self.given_to(node, words).is_some());
        let any = self.find(&|words| matches!(words, ["given" | "exercise", ..]));
        own.last().or(any.last()).map_or(self.lines.len(), |place| place + 1)
    }

    /// Replaces a name wherever the parser rejects it, so that a value with the same letters stays.
    /// Returns true if there was such a place.
    fn replace_unknown(&mut self, name: &str, id: &str) -> bool {
        let mut has_changed = false;
        for fault in parse_full(&self.written()).err().unwrap_or_default().iter().rev() {
            let Some(line) = self.lines.get_mut(fault.line as usize - 1) else { continue };
            let Some((start, _)) = line.char_indices().nth(fault.column as usize - 1) else {
                continue;
            };
            let word = line[start..].split([' ', '\t', '.', '#']).next().unwrap_or_default();
            if region::same_name(word, name) {
                line.replace_range(start..start + word.len(), id);
                has_changed = true;
            }
        }
        has_changed
    }
}

/// Splits a typed list at its spaces, commas and brackets.
pub(crate) fn items(list: &str) -> impl Iterator<Item = &str> {
    list.split(|it: char| it.is_whitespace() || ",;()[]".contains(it)).filter(|it| !it.is_empty())
}

/// Writes a typed list as words of a line, none of which begins a comment.
pub(crate) fn as_words(list: &str) -> String {
    items(list).map(bare_or_quoted).collect::<Vec<_>>().join(" ")
}

/// Returns the value of a node's `given` line; empty without one.
pub(crate) fn given(scenario: &FullScenario, node: NodeId, word: &str) -> String {
    let mut own = scenario.setup.given.iter().filter(|(it, _)| *it == node);
    let line = own.rfind(|(_, words)| words.first().is_some_and(|first| first == word));
    line.map_or(String::new(), |(_, words)| words[1..].join(" "))
}

/// Returns the name of a node, or else its id.
pub(crate) fn name(scenario: &FullScenario, node: NodeId) -> String {
    scenario.setup.name_of(node).unwrap_or_else(|| scenario.names().name(node))
}
