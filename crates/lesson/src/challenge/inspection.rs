//! Compares a reader's design with the one of the task.
//!
//! Putting a balancer between two parts takes several edits, and the designs in between lack calls or
//! have too many. So an edit is refused only for what no further edit can make right, and the rest
//! waits for the test.

use super::design::{Design, Head, Line, Name};
use super::rules::{Free, Rules, amount};
use crate::language::Language;
use crate::language::words::{self, Word};
use interleave_design::{CACHE, Kind, MODE, Setting};

pub(super) struct Inspection<'a> {
    pub start: &'a Design,
    pub design: &'a Design,
    pub rules: &'a Rules,
    pub language: &'a Language,
}

/// The error is a sentence for the reader.
type Checked = Result<(), String>;

impl<'a> Inspection<'a> {
    /// Checks what must hold after every edit.
    pub fn edit(&self) -> Checked {
        for (old, kind, name) in self.start.parts() {
            let Some((new, ..)) = self.design.part(name).filter(|(_, it, _)| *it == kind) else {
                return self.refuse(words::PART_FIXED, &[&name.0]);
            };
            self.settings(new, Some(old), &self.rules.free(&old.head))?;
        }
        for (line, kind, name) in self.design.parts().filter(|(_, _, name)| self.is_new(name)) {
            self.new_part(line, kind, name)?;
        }
        self.start.parts().try_for_each(|(_, _, caller)| self.calls(caller, false))
    }

    /// Checks the rest: each part makes the calls of the task, directly or through new parts.
    pub fn whole(&self) -> Checked {
        self.edit()?;
        self.start.parts().try_for_each(|(_, _, caller)| self.calls(caller, true))
    }

    fn new_part(&self, line: &Line, kind: Kind, name: &'a Name) -> Checked {
        let frees = |before: Option<&Name>| {
            let rules = self.rules.additions(kind);
            let rules: Vec<_> =
                rules.filter(|it| before.is_none_or(|to| it.before == *to)).collect();
            (!rules.is_empty()).then(|| rules.iter().flat_map(|it| &it.free).collect::<Vec<_>>())
        };
        let Some(free) = frees(None) else { return self.refuse(words::KIND_FIXED, &[kind.word()]) };
        self.settings(line, None, &free)?;

        let own = || self.design.calls().filter(|(_, caller, _)| *caller == name);
        let beside =
            self.design.calls().filter(|(call, ..)| self.cache(call).as_ref() == Some(name));
        for before in own().chain(beside).filter_map(|(_, _, callee)| self.end(callee).ok()) {
            let Some(free) = frees(Some(before)) else {
                return self.refuse(words::PLACE_FIXED, &[kind.word(), &before.0]);
            };
            self.settings(line, None, &free)?;
            own().try_for_each(|(call, ..)| self.settings(call, None, &free))?;
        }
        Ok(())
    }

    /// Matches the calls of a part of the task with those that it had.
    fn calls(&self, caller: &Name, is_whole: bool) -> Checked {
        let of = |design: &'a Design| design.calls().filter(move |(_, from, _)| *from == caller);
        let old: Vec<(&Line, &Name)> = of(self.start).map(|(call, _, to)| (call, to)).collect();
        // The index in `old` of each call so far.
        let mut made: Vec<usize> = Vec::new();
        for (call, _, callee) in of(self.design) {
            if self.is_new(callee) && !is_whole {
                continue;
            }
            let end = match self.end(callee) {
                Ok(end) => end,
                Err(part) => return self.refuse(words::DEAD_END, &[&part.0]),
            };
            let Some(place) = (0..old.len()).find(|it| old[*it].1 == end && !made.contains(it))
            else {
                return self.refuse(words::CALL_EXTRA, &[&caller.0, &end.0]);
            };
            let was = old[place].0;
            let mut free = self.rules.free(&was.head);
            free.extend(self.start.part(caller).iter().flat_map(|it| self.rules.free(&it.0.head)));
            self.settings(call, Some(was), &free)?;

            // Another partner would change how long the request takes.
            let is_parallel = self.start.value(was, MODE).eq_ignore_ascii_case("parallel");
            if is_whole && is_parallel && made.last().copied() != place.checked_sub(1) {
                return self.refuse(words::CALL_ORDER, &[&caller.0]);
            }
            made.push(place);
        }

        let may_wait = |callee: &Name| {
            !is_whole && self.rules.additions.iter().any(|addition| addition.before == *callee)
        };
        match (0..old.len()).find(|it| !made.contains(it) && !may_wait(old[*it].1)) {
            Some(missing) => self.refuse(words::CALL_NEEDED, &[&caller.0, &old[missing].1.0]),
            None => Ok(()),
        }
    }

    /// Checks that a line differs from the `old` one, or else from the defaults, only where it is free.
    fn settings(&self, new: &Line, old: Option<&Line>, free: &[&Free]) -> Checked {
        for setting in new.head.settings() {
            let value = self.design.value(new, setting);
            let was = old.map_or(setting.default, |old| self.start.value(old, setting));
            let is_same = value.eq_ignore_ascii_case(was)
                || amount(value).is_some() && amount(value) == amount(was);
            // `new_part` checks where a new cache stands.
            let is_new_cache = setting == CACHE
                && was == setting.default
                && self.cache(new).is_some_and(|cache| self.is_new(&cache));
            let mut rules = free.iter().filter(|it| it.setting.name == setting.name);
            if !is_same && !is_new_cache && !rules.clone().any(|it| it.allows(value)) {
                return self.refuse_value(new, setting, rules.next().copied());
            }
        }
        Ok(())
    }

    fn refuse_value(&self, line: &Line, of: &Setting, rule: Option<&Free>) -> Checked {
        let subject = subject(&line.head);
        match rule.and_then(|rule| rule.range.as_ref()) {
            Some((least, most)) => {
                self.refuse(words::OUT_OF_RANGE, &[of.label, &subject, least, most])
            }
            None => self.refuse(words::SETTING_FIXED, &[of.label, &subject]),
        }
    }

    /// Follows a call through new parts to a part of the task. The error is a part that does not
    /// pass it on in exactly one way.
    fn end(&self, callee: &'a Name) -> Result<&'a Name, &'a Name> {
        let mut part = callee;
        // The calls of a design that has not been parsed may form a cycle.
        for _ in &self.design.lines {
            if !self.is_new(part) {
                return Ok(part);
            }
            let mut calls = self.design.calls().filter(|(_, caller, _)| *caller == part);
            match (calls.next(), calls.next()) {
                (Some((_, _, next)), None) => part = next,
                _ => break,
            }
        }
        Err(part)
    }

    /// The cache beside the callee of a call.
    fn cache(&self, call: &Line) -> Option<Name> {
        let name = Name(self.design.value(call, CACHE).to_string());
        self.design.part(&name).is_some().then_some(name)
    }

    fn is_new(&self, part: &Name) -> bool {
        self.start.part(part).is_none()
    }

    fn refuse(&self, word: Word, values: &[&str]) -> Checked {
        Err(self.language.fill(word, values))
    }
}

/// A part or a call in words: `App`, `App → Orders`.
pub(super) fn subject(head: &Head) -> String {
    match head {
        Head::Part(_, name) => name.0.clone(),
        Head::Call(caller, callee) => format!("{} → {}", caller.0, callee.0),
    }
}
