//! Edits the actions in a text. Everything else stays as the user wrote it.

use crate::limits::{AFTER_LAST, MAX_TIME};
use crate::parse_full;
use crate::syntax::action::{print_scheduled, print_untimed};
use crate::syntax::lex::lex;
use crate::syntax::parse::last_time;
use crate::{Document, LANES, Scenario};
use interleave_model::sort::SortShort;
use interleave_model::types::{MILLISECOND, NodeNames, Span};
use interleave_sim::action::Scheduled;

impl Document {
    /// Returns the document with one more action, which the user took during a run.
    pub fn with_recorded(&self, scenario: &Scenario, action: &Scheduled) -> Document {
        let mut script = scenario.setup.script.clone();
        let place = script.partition_point(|known| known.moment <= action.moment);
        script.insert(place, action.clone());
        self.with_script(scenario, &script)
    }

    /// Returns the document with exactly these actions. `scenario` is the parsed document. Lines of
    /// unchanged actions stay as they are, other action lines are removed, and new ones are
    /// inserted in order of time. `until` moves if an action is later.
    pub fn with_script(&self, scenario: &Scenario, script: &[Scheduled]) -> Document {
        self.with_scripts(scenario, &[script])
    }

    /// The same for two runs side by side, with a script for each. An action of both runs is one line.
    pub fn with_scripts(&self, scenario: &Scenario, scripts: &[&[Scheduled]]) -> Document {
        let script = joined(scripts);
        let document = self.merged(scenario, &script, false);
        if !scenario.setup.manual || says(&document, scripts[0]) {
            return document;
        }
        self.merged(scenario, &script, true)
    }

    /// With `explicit`, every action line gets a time, because lines without one would shift.
    fn merged(&self, scenario: &Scenario, script: &[Wanted<'_>], explicit: bool) -> Document {
        let names = scenario.names();
        let mut old = written(scenario);
        let mut lines: Vec<Option<String>> = self.lines().iter().cloned().map(Some).collect();
        let mut inserts: Vec<(usize, String)> = Vec::new();
        let mut place = self.first_action_place(scenario);
        for (nth, &(lanes, wanted)) in script.iter().enumerate() {
            let is_kept = |known: &(u32, Wanted<'_>)| known.1.0 == lanes && same(known.1.1, wanted);
            let kept = old.iter().position(is_kept);
            if let Some(kept) = kept {
                let (line, _) = old.remove(kept);
                place = line as usize;
                if explicit {
                    lines[place - 1] = Some(self.with_time(place - 1, wanted, names));
                }
                continue;
            }
            let before = nth.checked_sub(1).map(|before| script[before].1);
            let text = match scenario.setup.manual && !explicit {
                true => print_untimed(before, wanted, names),
                false => print_scheduled(wanted, names),
            };
            inserts.push((place, prefix(scenario, lanes) + &scenario.with_names(text)));
        }
        for (line, _) in old {
            lines[line as usize - 1] = None;
        }
        self.move_until(scenario, script, &mut lines);
        weave(lines, inserts)
    }

    /// Returns where the first action is inserted: before the first line about the run, or at the end.
    fn first_action_place(&self, scenario: &Scenario) -> usize {
        let lines = scenario.lanes().flat_map(|lane| &lane.script_lines);
        if let Some(line) = lines.min() {
            return *line as usize - 1;
        }
        let later = |line: &String| {
            let lexed = lex(line);
            let first = lexed.tokens.iter().find(|token| !LANES.contains(&&*token.text));
            first.is_some_and(|token| matches!(&*token.text, "say" | "expect" | "until"))
        };
        self.lines().iter().position(later).unwrap_or(self.lines().len())
    }

    fn with_time(&self, line: usize, action: &Scheduled, names: NodeNames) -> String {
        let printed = print_scheduled(action, names);
        match lex(&self.lines()[line]).comment {
            Some(comment) => format!("{printed}  {comment}"),
            None => printed,
        }
    }

    fn move_until(&self, scenario: &Scenario, script: &[Wanted<'_>], lines: &mut [Option<String>]) {
        let last = script.iter().map(|(_, action)| last_time(action)).max().unwrap_or(0);
        let Some(line) = scenario.until_line else { return };
        if last <= scenario.until {
            return;
        }
        let step = 100 * MILLISECOND;
        let until = ((last + AFTER_LAST).div_ceil(step) * step).min(MAX_TIME);
        let place = line as usize - 1;
        let comment = lex(&self.lines()[place]).comment.map(|comment| format!("  {comment}"));
        lines[place] = Some(format!("until {}{}", Span(until), comment.unwrap_or_default()));
    }
}

/// Inserts new lines after old ones: `(2, text)` goes after the second old line.
fn weave(lines: Vec<Option<String>>, inserts: Vec<(usize, String)>) -> Document {
    let mut out = Vec::with_capacity(lines.len() + inserts.len());
    let mut inserts = inserts;
    inserts.sort_short_by_key(|(place, _)| *place);
    let mut inserts = inserts.into_iter().peekable();
    for (place, line) in lines.into_iter().enumerate() {
        while let Some((_, text)) = inserts.next_if(|(at, _)| *at <= place) {
            out.push(text);
        }
        out.extend(line);
    }
    out.extend(inserts.map(|(_, text)| text));
    Document::from_lines(out)
}

fn same(one: &Scheduled, other: &Scheduled) -> bool {
    one.moment == other.moment && one.action == other.action
}

fn says(document: &Document, script: &[Scheduled]) -> bool {
    let Ok(scenario) = parse_full(&document.to_string()) else { return false };
    let said = &scenario.setup.script;
    said.len() == script.len() && said.iter().zip(script).all(|(one, other)| same(one, other))
}

/// An action, and the runs that it applies to, as a bit set.
type Wanted<'a> = (u8, &'a Scheduled);

/// Merges the scripts of all runs in order of time.
fn joined<'a>(scripts: &[&'a [Scheduled]]) -> Vec<Wanted<'a>> {
    let mut all: Vec<Wanted<'a>> = Vec::new();
    for (lane, script) in scripts.iter().enumerate() {
        let bit = 1 << lane;
        // Actions of the same run keep their order, even at the same time.
        let mut from = 0;
        for action in *script {
            let known = all[from..].iter().position(|(_, known)| same(known, action));
            from = match known {
                Some(place) => {
                    all[from + place].0 |= bit;
                    from + place + 1
                }
                None => {
                    let first = all.partition_point(|(_, known)| known.moment < action.moment);
                    let place = first.max(from);
                    all.insert(place, (bit, action));
                    place + 1
                }
            };
        }
    }
    all
}

/// The action lines of a text: line number, runs and action.
fn written(scenario: &Scenario) -> Vec<(u32, Wanted<'_>)> {
    let mut all: Vec<(u32, Wanted<'_>)> = Vec::new();
    for (lane, scenario) in scenario.lanes().enumerate() {
        for (line, action) in scenario.script_lines.iter().zip(&scenario.setup.script) {
            match all.iter_mut().find(|(known, _)| known == line) {
                Some((_, (lanes, _))) => *lanes |= 1 << lane,
                None => all.push((*line, (1 << lane, action))),
            }
        }
    }
    all
}

/// The word before a line that applies to only one of two runs.
fn prefix(scenario: &Scenario, lanes: u8) -> String {
    match (&scenario.beside, lanes) {
        (None, _) | (_, 3) => String::new(),
        (_, lane) => format!("{} ", LANES[usize::from(lane) / 2]),
    }
}
