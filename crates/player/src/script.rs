//! The state of the script editor, and input to it.
//!
//! The editor shows the run's own text or a draft, which is the text that the user has typed. A
//! draft that runs stays unchanged until an intervention changes the text, so that the caret keeps
//! its position.

use std::rc::Rc;

use interleave_model::types::Time;
use interleave_scenario::complete::{Candidate, complete};
use interleave_scenario::lex::lex;
use interleave_scenario::limits::MAX_TEXT;
use interleave_scenario::units::{read_moment, read_time};
use interleave_scenario::{Diagnostic, parse_full};

/// The height of the list of suggestions, in lines.
pub(super) const POPUP_LINES: i32 = 7;

/// A scenario text with its errors and the times of its lines.
#[derive(Debug, PartialEq, Eq)]
pub struct ParsedScript {
    /// The text.
    pub text: Rc<str>,
    /// Its errors.
    pub errors: Vec<Diagnostic>,
    /// The time of each line that has one: interventions and captions.
    pub times: Vec<Option<Time>>,
}

impl ParsedScript {
    /// Reads a text.
    pub fn read(text: Rc<str>) -> ParsedScript {
        let parsed = parse_full(&text);
        // If a text is too long, its lines have no times.
        let timed = text.len() <= MAX_TEXT;
        let lines = text.split('\n');
        let mut times: Vec<Option<Time>> =
            lines.map(|line| if timed { time_of(line) } else { None }).collect();
        if let Ok(scenario) = &parsed {
            for (line, action) in scenario.script_lines.iter().zip(&scenario.setup.script) {
                times[*line as usize - 1] = Some(action.moment.at);
            }
        }
        ParsedScript { errors: parsed.err().unwrap_or_default(), times, text }
    }

    /// The lines before and after the current moment, from 0: the last one whose time has passed,
    /// and the first one whose time has not.
    pub fn present(&self, now: Time, begun: bool) -> (Option<usize>, Option<usize>) {
        let mut last: Option<(Time, usize)> = None;
        let mut next: Option<(Time, usize)> = None;
        for (line, at) in self.times.iter().enumerate() {
            let Some(at) = *at else { continue };
            if at < now || (at == now && begun) {
                if last.is_none_or(|(best, _)| at >= best) {
                    last = Some((at, line));
                }
            } else if next.is_none_or(|(best, _)| at < best) {
                next = Some((at, line));
            }
        }
        (last.map(|(_, line)| line), next.map(|(_, line)| line))
    }
}

/// Returns the time at the start of a line, if it has one.
fn time_of(line: &str) -> Option<Time> {
    let lexed = lex(line);
    let word = &lexed.tokens.get(1)?.text;
    match &*lexed.tokens[0].text {
        "at" | "from" => read_moment(word).ok().map(|moment| moment.at),
        "say" => read_time(word).ok(),
        _ => None,
    }
}

/// A text that was typed.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Draft {
    pub(super) script: Rc<ParsedScript>,
    /// Whether it runs.
    pub(super) ran: bool,
}

/// The suggestions for the word at the caret.
#[derive(Clone, Debug, PartialEq)]
pub struct Popup {
    /// The line, from 1.
    pub line: u32,
    /// Where the word begins, from 1.
    pub from: u32,
    /// The suggestions.
    pub words: Rc<Vec<Candidate>>,
    /// The one that Enter takes.
    pub active: usize,
}

/// The state of the editor, apart from the run's own text.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Editor {
    pub(super) draft: Option<Draft>,
    /// The line that is being typed. Its errors are not shown yet.
    pub typing: Option<u32>,
    /// The open suggestions.
    pub popup: Option<Popup>,
    /// Lines that an intervention has just written, from 0.
    pub fresh: Vec<usize>,
    /// Counts the changes, so that a pause after an earlier one is ignored.
    pub version: u32,
    /// Whether the next change inserts a suggestion.
    pub(super) choosing: bool,
}

impl Editor {
    /// Returns the draft if it has not been applied to the run.
    pub fn pending_draft(&self) -> Option<Rc<ParsedScript>> {
        self.draft.as_ref().filter(|draft| !draft.ran).map(|draft| draft.script.clone())
    }

    /// Parses the draft again. Its protocol may have been loaded after it was typed.
    pub fn reparse_draft(&mut self) {
        if let Some(draft) = self.draft.as_mut().filter(|draft| !draft.ran) {
            draft.script = Rc::new(ParsedScript::read(draft.script.text.clone()));
        }
    }

    /// Shows a draft, or the run's own text.
    pub fn set_draft(&mut self, script: Option<Rc<ParsedScript>>) {
        let version = self.version + 1;
        let draft = script.map(|script| Draft { script, ran: false });
        *self = Editor { draft, version, ..Editor::default() };
    }
}

/// Input to the editor.
#[derive(Clone, Debug)]
pub enum Input {
    /// The text has changed, with the caret at a line and a column, and the suggestions for the word
    /// that is being typed.
    Write(Rc<str>, (u32, u32), Option<Popup>),
    /// Typing has paused since the change of that number.
    Debounced(u32),
    /// The protocol of the draft has been loaded.
    Reparse,
    /// Show the suggestions for the word at the caret.
    Complete(Option<Popup>, (u32, u32)),
    /// Move down the suggestions, or up if negative.
    MoveSelection(i32),
    /// A suggestion was chosen. The text changes next.
    Choose,
    /// Close the suggestions.
    Close,
    /// The text area has lost the focus.
    Blur,
    /// Go to a time.
    Seek(Time),
}

impl Input {
    /// Returns true for input that does not change the run.
    pub fn is_ui_only(&self) -> bool {
        !matches!(self, Input::Debounced(_) | Input::Seek(_))
    }
}

impl Popup {
    pub(super) fn announcement(&self) -> String {
        let first = &self.words[self.active];
        match self.words.len() {
            1 => format!("One suggestion: {}", first.word),
            count => format!("{count} suggestions, first {}", first.word),
        }
    }
}

/// Returns the suggestions for the word at the caret. Unless they were asked for, there are none
/// before the first letter and after a complete word.
pub fn suggestions_at(text: &str, (line, column): (u32, u32), asked: bool) -> Option<Popup> {
    let completion = complete(text, line, column);
    let (from, words) = (completion.from, completion.candidates);
    let typed = text.split('\n').nth(line as usize - 1)?.chars();
    let typed: String = typed.skip(from as usize - 1).take((column - from) as usize).collect();
    let whole = words.iter().any(|candidate| *candidate.word == *typed);
    if words.is_empty() || (!asked && (typed.is_empty() || whole)) {
        return None;
    }
    Some(Popup { line, from, words: Rc::new(words), active: 0 })
}

/// Returns the lines of a text, from 0, that were not in the old one. A moved `until` does not
/// count.
pub(super) fn new_lines(old: &str, new: &str) -> Vec<usize> {
    let mut old = old.split('\n').peekable();
    let end = |line: &str| line.starts_with("until");
    let mut fresh = Vec::new();
    for (place, line) in new.split('\n').enumerate() {
        if old.next_if(|was| *was == line || (end(was) && end(line))).is_none() {
            fresh.push(place);
        }
    }
    fresh
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_present_lies_between_two_timed_lines() {
        let text =
            "interleave 1\nping\nat 2s heal\nsay 1s \"a\"\nat 1s heal\nfrom 2s to 3s drop n1 > n2";
        let script = ParsedScript::read(text.into());
        assert_eq!(script.present(0, false), (None, Some(3)));
        assert_eq!(script.present(1_000_000, false), (None, Some(3)));
        assert_eq!(script.present(1_000_000, true), (Some(4), Some(2)));
        assert_eq!(script.present(2_000_001, true), (Some(5), None));
    }

    #[test]
    fn suggestions_come_by_themselves_only_inside_a_word() {
        let first = |line: &str, asked| {
            let caret = (3, line.len() as u32 + 1);
            let popup = suggestions_at(&format!("interleave 1\nping\n{line}"), caret, asked)?;
            Some((popup.from, popup.words[popup.active].word.to_string()))
        };
        let crash = Some((7, "crash".to_string()));
        assert_eq!([first("at 1s cra", false), first("at 1s crash", true)], [crash.clone(), crash]);
        assert_eq!([first("at 1s ", false), first("at 1s crash", false)], [None, None]);
    }

    #[test]
    fn a_moved_end_is_no_new_line() {
        assert_eq!(new_lines("a\nb\nuntil 1s\n", "a\nx\nb\ny\nuntil 2s\n"), [1, 3]);
    }
}
