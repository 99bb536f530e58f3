//! The parts and the calls of a design as its text has them, and the edits of buttons.

use std::fmt;

use interleave_design::{Kind, Setting, call_settings};
use interleave_scenario::diagnostic::{one_of, quote};
use interleave_scenario::lex::as_written;
use interleave_sim::region::same_name;

const CALL: &str = "call";
const REMOVE: &str = "remove";

/// The lines of a scenario that a reader may edit: its parts and its calls.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Design {
    pub(super) lines: Vec<Line>,
}

/// A part or a call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Line {
    pub head: Head,
    /// The settings that the line names, each with its value.
    pub values: Vec<(&'static Setting, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Head {
    Part(Kind, Name),
    /// The caller and the callee.
    Call(Name, Name),
}

/// The name of a part. Comparisons ignore its capitals.
#[derive(Clone, Debug, Eq)]
pub(super) struct Name(pub String);

impl PartialEq for Name {
    fn eq(&self, other: &Name) -> bool {
        same_name(&self.0, &other.0)
    }
}

impl Design {
    /// Takes the design out of a scenario's text.
    pub fn of(scenario: &str) -> Result<Design, String> {
        Design::read(scenario.lines().filter(|line| is_design(line)))
    }

    /// Reads parts and calls. Any other line is an error.
    pub(super) fn read<'a>(lines: impl Iterator<Item = &'a str>) -> Result<Design, String> {
        let mut design = Design { lines: lines.map(Line::read).collect::<Result<_, _>>()? };
        // A scenario has its users also without their line.
        if design.parts().all(|(_, kind, _)| kind != Kind::Users) {
            let head = Head::Part(Kind::Users, Name(Kind::Users.title().to_string()));
            design.lines.insert(0, Line { head, values: Vec::new() });
        }
        Ok(design)
    }

    /// Its lines, as a scenario has them.
    pub fn lines(&self) -> Vec<String> {
        self.lines.iter().map(Line::to_string).collect()
    }

    /// Returns a scenario with this design in place of its own.
    pub(super) fn within(&self, scenario: &str) -> String {
        let mut own = self.lines();
        let mut lines = Vec::new();
        for line in scenario.lines() {
            match is_design(line) {
                true => lines.append(&mut own),
                false => lines.push(line.to_string()),
            }
        }
        lines.join("\n") + "\n"
    }

    /// Applies edits in order. An edit is the line of a part or a call, which is added or gets these
    /// settings, or `remove` before a call. A value such as `+1` or `-1` changes a number.
    pub fn edited<'a>(&self, edits: impl IntoIterator<Item = &'a str>) -> Result<Design, String> {
        let mut design = self.clone();
        for edit in edits {
            match edit.split_once(' ').filter(|(first, _)| first.eq_ignore_ascii_case(REMOVE)) {
                Some((_, line)) => design.remove(&Line::read(line)?)?,
                None => design.merge(Line::read(edit)?)?,
            }
        }
        Ok(design)
    }

    /// Returns the edits that lead from `start` to this design.
    pub(crate) fn changes(&self, start: &Design) -> Vec<String> {
        let mut unmatched: Vec<&Line> = start.lines.iter().collect();
        let mut changes = Vec::new();
        for line in &self.lines {
            let place = unmatched.iter().position(|old| old.head == line.head);
            let old = place.map(|place| unmatched.remove(place));
            let differs = |setting: &&'static Setting| {
                line.value(setting) != old.map_or(setting.default, |old| old.value(setting))
            };
            let values = line.head.settings().filter(differs);
            let values: Vec<_> = values.map(|it| (it, line.value(it).to_string())).collect();
            if old.is_none() || !values.is_empty() {
                changes.push(Line { head: line.head.clone(), values }.to_string());
            }
        }
        changes.extend(unmatched.iter().map(|line| format!("{REMOVE} {}", line.head)));
        changes
    }

    /// Its parts, each with its kind and its name.
    pub(super) fn parts(&self) -> impl Iterator<Item = (&Line, Kind, &Name)> {
        self.lines.iter().filter_map(|line| match &line.head {
            Head::Part(kind, name) => Some((line, *kind, name)),
            Head::Call(..) => None,
        })
    }

    pub(super) fn part(&self, name: &Name) -> Option<(&Line, Kind, &Name)> {
        self.parts().find(|(_, _, known)| *known == name)
    }

    /// Its calls, each with its caller and its callee.
    pub(super) fn calls(&self) -> impl Iterator<Item = (&Line, &Name, &Name)> {
        self.lines.iter().filter_map(|line| match &line.head {
            Head::Call(caller, callee) => Some((line, caller, callee)),
            Head::Part(..) => None,
        })
    }

    /// The value that applies to a line. A call takes those of its caller, unless it has its own.
    pub(super) fn value<'a>(&'a self, line: &'a Line, setting: &Setting) -> &'a str {
        let caller = match &line.head {
            Head::Call(caller, _) if line.own(setting.name).is_none() => self.part(caller),
            _ => None,
        };
        caller.map_or(line, |(caller, ..)| caller).value(setting)
    }

    fn merge(&mut self, edit: Line) -> Result<(), String> {
        let place = self.lines.iter().position(|line| line.head == edit.head);
        let place = place.unwrap_or_else(|| {
            let end = match edit.head {
                Head::Part(..) => {
                    self.lines.iter().rposition(|it| matches!(it.head, Head::Part(..)))
                }
                Head::Call(..) => None,
            };
            let place = end.map_or(self.lines.len(), |last| last + 1);
            self.lines.insert(place, Line { head: edit.head, values: Vec::new() });
            place
        });
        let line = &mut self.lines[place];
        for (setting, mut value) in edit.values {
            if value.starts_with(['+', '-']) {
                let numbers = line.value(setting).parse::<u32>().ok().zip(value.parse().ok());
                let (old, step) = numbers.ok_or(format!("`{}` is no number", setting.name))?;
                value = old.saturating_add_signed(step).to_string();
            }
            line.values.retain(|(known, _)| known.name != setting.name);
            line.values.push((setting, value));
        }
        Ok(())
    }

    fn remove(&mut self, call: &Line) -> Result<(), String> {
        if !matches!(call.head, Head::Call(..)) || !call.values.is_empty() {
            return Err("expected `remove call CALLER > CALLEE`".to_string());
        }
        self.lines.retain(|line| line.head != call.head);
        Ok(())
    }
}

impl Line {
    fn read(text: &str) -> Result<Line, String> {
        Line::of(&words(text)).map_err(|why| format!("{}: {why}", quote(text.trim())))
    }

    fn of(words: &[String]) -> Result<Line, String> {
        // The words are written into a scenario again, where each must stay one word.
        let is_plain = |it: char| it.is_alphanumeric() || "-_=>.,%+/()".contains(it);
        let name = |word: &String| Name(word.clone());
        let (head, rest) = match words {
            _ if !words.iter().all(|word| word.chars().all(is_plain)) => None,
            [first, caller, arrow, callee, rest @ ..] if first.eq_ignore_ascii_case(CALL) => {
                (arrow == ">").then(|| (Head::Call(name(caller), name(callee)), rest))
            }
            [first, part, rest @ ..] => {
                kind(first).map(|kind| (Head::Part(kind, name(part)), rest))
            }
            _ => None,
        }
        .ok_or("expected a part or a call, such as `service App replicas=2`")?;

        let mut line = Line { head, values: Vec::new() };
        for word in rest {
            let (key, value) = word.split_once('=').ok_or("expected `SETTING=VALUE`")?;
            let setting = line.head.setting(key)?;
            if line.own(setting.name).is_some() {
                return Err(format!("`{key}` is set twice"));
            }
            line.values.push((setting, setting.usual(value)));
        }
        Ok(line)
    }

    /// The value that the line itself gives to a setting.
    fn own(&self, setting: &str) -> Option<&str> {
        let found = self.values.iter().find(|(known, _)| known.name == setting);
        found.map(|(_, value)| value.as_str())
    }

    fn value(&self, setting: &Setting) -> &str {
        self.own(setting.name).unwrap_or(setting.default)
    }
}

impl Head {
    /// The settings that such a line may have.
    pub fn settings(&self) -> impl Iterator<Item = &'static Setting> + use<> {
        match self {
            Head::Part(kind, _) => kind.settings(),
            Head::Call(..) => call_settings(),
        }
        .into_iter()
    }

    /// Finds a setting by its name. The error lists the others.
    pub fn setting(&self, name: &str) -> Result<&'static Setting, String> {
        self.settings().find(|it| it.name.eq_ignore_ascii_case(name)).ok_or_else(|| {
            let names: Vec<&str> = self.settings().map(|it| it.name).collect();
            format!("unknown setting {}; expected {}", quote(name), one_of(&names))
        })
    }
}

impl fmt::Display for Head {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Head::Part(kind, name) => write!(out, "{} {}", kind.word(), name.0),
            Head::Call(caller, callee) => write!(out, "{CALL} {} > {}", caller.0, callee.0),
        }
    }
}

impl fmt::Display for Line {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}", self.head)?;
        self.values.iter().try_for_each(|(setting, value)| write!(out, " {}={value}", setting.name))
    }
}

pub(super) fn kind(word: &str) -> Option<Kind> {
    Kind::ALL.into_iter().find(|kind| kind.word().eq_ignore_ascii_case(word))
}

/// Splits a line, and keeps its capitals.
pub(super) fn words(line: &str) -> Vec<String> {
    as_written(line).tokens.iter().map(|token| token.text.to_string()).collect()
}

/// Returns true for the line of a part or a call.
pub(super) fn is_design(line: &str) -> bool {
    words(line).first().is_some_and(|it| it.eq_ignore_ascii_case(CALL) || kind(it).is_some())
}
