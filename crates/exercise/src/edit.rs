//! The edits of an exercise. Each changes only its text, and the parser and the engine judge the result.

use crate::diagram::{Diagram, Stroke};
use crate::field::{BY_HAND, Key};
use crate::ring;
use crate::schedule::Schedule;
use crate::subject::{RACK, Subject};
use crate::text::{Text, as_words, given, items};
use interleave_model::types::NodeId;
use interleave_scenario::action::print_scheduled;
use interleave_scenario::lex::lex;
use interleave_scenario::{FullScenario, parse_full};
use interleave_sim::session::Watch;

/// A change of an exercise.
#[derive(Clone, Debug, PartialEq)]
pub enum Edit {
    /// Sets several fields at once, because a state may be possible only with all of them.
    Fill(Vec<(Key, String)>),
    AddNode,
    AddKey,
    /// Removes all actions.
    Clear,
    /// Adds a question, given its id and its arguments.
    Ask(String),
    /// Removes the question with these words.
    Forget(Vec<String>),
    /// Moves a token or a key to a position of the ring.
    Place(ring::Item, i64),
    /// Changes a diagram.
    Draw(Stroke),
}

impl Edit {
    /// Returns the changed scenario, or the reason why there is none.
    pub fn apply(&self, old: &FullScenario) -> Result<FullScenario, String> {
        if let (Edit::Fill(values), Some(schedule)) = (self, Schedule::of(old)) {
            return fill_schedule(old, schedule, values);
        }
        let mut text = Text::of(old);
        match self {
            Edit::Fill(values) => fill(&mut text, values)?,
            Edit::AddNode => resize(&mut text, &(old.names().servers + 1).to_string()),
            Edit::AddKey => ring::add_key(&mut text)?,
            Edit::Clear if Diagram::of(old).is_some() => Diagram::default().write(&mut text)?,
            Edit::Clear => text.set_actions(Vec::new()),
            Edit::Ask(question) => {
                let line = Vec::from_iter(["ask"].into_iter().chain(items(question)));
                text.remove(&|words| words == line);
                text.push(format!("ask {}", as_words(question)));
            }
            Edit::Forget(question) => {
                text.remove(&|words| words.starts_with(&["ask"]) && words[1..] == question[..]);
                text.set_head(&["exercise"], "exercise");
            }
            Edit::Place(item, position) => ring::place(&mut text, item, *position),
            Edit::Draw(stroke) => stroke.apply(&mut text)?,
        }
        let new = read(&text.written())?;
        if ring::size(old).is_some() && ring::size(&new).is_none() {
            return Err("The ring needs a size, such as 360.".to_string());
        }
        // A text may describe an impossible state, such as to ask whether it is one.
        let unreachable = |it: &FullScenario| (it.entry.kind.given.unreachable)(&it.setup);
        if let (None, Some(why)) = (unreachable(old), unreachable(&new)) {
            let why = new.start(Watch::RAW)?.cast().retell(&why);
            let has_flaw = new.setup.params.flaws.contains(&true);
            let premise = if has_flaw { " while all rules hold" } else { "" };
            return Err(format!("This state is impossible{premise}: {why}."));
        }
        Ok(new)
    }

    /// Says how many questions the edit has removed together with their subjects, if any.
    pub fn dropped_questions(&self, old: &FullScenario, new: &FullScenario) -> Option<String> {
        if !matches!(self, Edit::Fill(_) | Edit::Clear | Edit::Draw(Stroke::Erase(_))) {
            return None;
        }
        let count = |scenario: &FullScenario| scenario.asked.as_ref().map_or(0, Vec::len);
        match count(old).saturating_sub(count(new)) {
            0 => None,
            1 => Some("This change also removed a question.".to_string()),
            count => Some(format!("This change also removed {count} questions.")),
        }
    }
}

fn read(text: &str) -> Result<FullScenario, String> {
    parse_full(text).map_err(|faults| {
        let line = text.lines().nth(faults[0].line as usize - 1).unwrap_or_default();
        format!("In `{line}`: {}", faults[0].text())
    })
}

fn fill(text: &mut Text<'_>, values: &[(Key, String)]) -> Result<(), String> {
    for (key, value) in values {
        match (key, value.trim().parse()) {
            (Key::Setting("size"), Ok(size @ 1..)) => ring::shrink(text, size),
            (Key::Setting("bits"), Ok(bits @ 1..32)) => ring::shrink(text, 1 << bits),
            _ => {}
        }
    }
    let (mut events, mut messages, mut count) = (Vec::new(), None, None);
    for (key, value) in values {
        let value = value.trim();
        match *key {
            Key::Setting("nodes") => count = Some(value),
            Key::Setting(name) => text.set_setting(name, value),
            Key::Given(node, "name") => text.rename(node, value),
            Key::Given(node, "events") => events.push((node, value)),
            // The name of a region begins with a letter.
            Key::Given(node, RACK) if value.starts_with(char::is_numeric) => {
                text.set_region(node, &format!("rack{value}"))
            }
            Key::Given(node, RACK) => text.set_region(node, value),
            Key::Given(node, word) => text.set_given(node, word, value),
            Key::Picture => text.set_head(&["stage"], &format!("stage {value}")),
            Key::Flaw if value.is_empty() => text.set_head(&["flaw"], ""),
            Key::Flaw => text.set_head(&["flaw"], &format!("flaw {value}")),
            Key::Delivery => set_by_hand(text, value == BY_HAND),
            Key::Messages => messages = Some(value),
            Key::Keys => ring::set_keys(text, value),
            Key::Steps | Key::Level | Key::Rows | Key::Timestamps => {
                return Err("This text is not a schedule.".to_string());
            }
        }
    }
    if !events.is_empty()
        || messages.is_some()
        || count.is_some() && Diagram::of(text.old).is_some()
    {
        let mut diagram = Diagram::required(text.old)?;
        let before = text.old.names().servers;
        let removed = count.and_then(|count| count.parse().ok()).unwrap_or(before)..before;
        events.extend(removed.map(|process| (NodeId(process), "")));
        text.rename_in_questions("EVENT", &diagram.retype(&events, messages)?);
        diagram.write(text)?;
    }
    if let Some(count) = count {
        resize(text, count);
    }
    Ok(())
}

/// The moves stay. With a clock, each of them needs its time.
fn set_by_hand(text: &mut Text<'_>, by_hand: bool) {
    let old = text.old;
    text.set_head(&["clock", "off"], if by_hand { "clock off" } else { "" });
    if !by_hand {
        let timed = |action| print_scheduled(action, old.names());
        text.set_actions(old.setup.script.iter().map(timed).collect());
    }
}

/// Sets the number of servers. New ones continue the names and the roles of the last one.
fn resize(text: &mut Text<'_>, count: &str) {
    let (old, before) = (text.old, text.old.names().servers);
    text.set_setting("nodes", count);
    let bounds = old.entry.info.servers;
    let Some(after) = count.parse().ok().filter(|it| (bounds.min..=bounds.max).contains(it)) else {
        return;
    };
    for node in (after..before).map(NodeId) {
        text.remove_node(node);
    }
    let mut names = Vec::from_iter(old.names().servers().map(|node| given(old, node, "name")));
    for node in (before..after).map(NodeId) {
        names.push(next_name(&names));
        text.set_given(node, "name", &names[node.index()]);
        text.set_given(node, "roles", &given(old, NodeId(before - 1), "roles"));
    }
    ring::place_new(text, before..after);
    if Subject::of(old.entry.info.id).is_some_and(|subject| subject.has("vector")) {
        for node in (0..before.min(after)).map(NodeId) {
            let vector = given(old, node, "vector");
            let mut entries = Vec::from_iter(items(&vector));
            if !entries.is_empty() {
                entries.resize(after as usize, "0");
                text.set_given(node, "vector", &entries.join(" "));
            }
        }
    }
}

/// `D` after `C`, and `S4` after `S3`. Empty if the names follow no such pattern.
fn next_name(names: &[String]) -> String {
    let last = names.last().map_or("", String::as_str);
    let stem = last.trim_end_matches(|it: char| it.is_ascii_digit());
    let candidates: Vec<String> = match (last[stem.len()..].parse::<u64>(), last.as_bytes()) {
        (Ok(number), _) => vec![format!("{stem}{}", number + 1)],
        (_, &[letter @ b'A'..=b'Z']) => {
            (letter as char..='Z').chain(('A'..='Z').rev()).map(String::from).collect()
        }
        _ => Vec::new(),
    };
    candidates.into_iter().find(|name| !names.contains(name)).unwrap_or_default()
}

/// Writes the run anew. The author's own lines stay, and the questions that the new engine answers.
fn fill_schedule(
    old: &FullScenario,
    mut schedule: Schedule,
    values: &[(Key, String)],
) -> Result<FullScenario, String> {
    let generated = schedule.text()?;
    let is_own = |line: &&String| {
        let words = lex(line);
        let is_note = match words.tokens.first() {
            Some(first) => ["title", "say", "expect"].contains(&&*first.text),
            None => words.comment.is_some(),
        };
        is_note && !generated.lines().any(|it| it == *line)
    };
    if let Some((_, steps)) = values.iter().find(|(key, _)| *key == Key::Steps) {
        schedule.steps.clone_from(steps);
        schedule.drop_leftovers();
    }
    for (key, value) in values {
        let field = match key {
            Key::Steps => &mut schedule.steps,
            Key::Level => &mut schedule.level,
            Key::Rows => &mut schedule.rows,
            Key::Timestamps => &mut schedule.timestamps,
            _ => return Err("A schedule has no such field.".to_string()),
        };
        field.clone_from(value);
    }
    let bare = read(&(schedule.text()? + "exercise\n"))?;
    let mut text = Text::of(&bare);
    for line in old.document.lines().iter().filter(is_own) {
        if line.trim_start().starts_with("title") {
            text.set_head(&["title"], line);
        } else {
            text.push(line.clone());
        }
    }
    let mut new = read(&text.written())?;
    for question in old.asked.iter().flatten() {
        new = Edit::Ask(question.join(" ")).apply(&new).unwrap_or(new);
    }
    Ok(new)
}
