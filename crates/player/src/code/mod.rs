//! What the editor of the user's code needs to know about a run, and the texts that it puts on the
//! stage.

pub mod advice;
pub mod origin;
pub mod transcript;

use std::rc::Rc;

use super::run::Player;
use interleave_catalog::{self as catalog, Entry};
use interleave_model::types::MessageName;
use interleave_scenario::lex::lex;
use interleave_scenario::{Document, LANES, parse_full};
use interleave_sim::trace::{Event, EventKind};

/// The code that a run executes.
#[derive(Clone)]
pub struct StagedCode {
    /// Its workload.
    pub entry: &'static Entry,
    /// The index of its run.
    pub lane: usize,
    /// The code, without white space at its end.
    pub code: Rc<str>,
    /// The same of the run beside it, if that has code too.
    pub other: Option<Rc<str>>,
}

impl StagedCode {
    /// Returns the code of the selected run, or else that of the run beside it.
    pub fn of(player: &Player) -> Option<StagedCode> {
        let of_lane = |lane: usize| {
            let scenario = player.source().scenario.lanes().nth(lane)?;
            Some((lane, scenario.entry, Rc::from(scenario.setup.code()?.trim_end())))
        };
        let mut found = [player.lane(), 1 - player.lane()].into_iter().filter_map(of_lane);
        let (lane, entry, code) = found.next()?;
        Some(StagedCode { entry, lane, code, other: found.next().map(|(.., code)| code) })
    }

    /// Returns true if a text of the editor is this code.
    pub fn is(&self, code: &str) -> bool {
        *self.code == *code.trim_end()
    }

    /// Returns the text of the scenario with other code in place of this.
    pub fn replaced(&self, text: &str, code: &str) -> String {
        let lane = self.other.as_ref().map(|_| self.lane);
        Document::parse(text).with_code(code.trim_end(), lane).to_string()
    }

    /// Returns the text of a single run with this code, and beside it what the `present` text has there.
    pub fn moved_to(&self, text: &str, present: &str) -> String {
        let Some(other) = &self.other else {
            let alone = self.replaced(text, &self.code);
            return self.with_built_in(&alone, present).unwrap_or(alone);
        };
        let mut versions = [&*self.code, other];
        versions.swap(0, self.lane);
        side_by_side(text, versions)
    }

    /// Adds the built-in protocol of the `present` text, if it has one that can play this run.
    fn with_built_in(&self, text: &str, present: &str) -> Option<String> {
        let present = parse_full(present).ok().filter(|it| it.beside.is_some())?;
        let beside =
            present.document.alone(1 - self.lane).to_string().lines().find_map(as_beside)?;
        let own = text.lines().find(|line| as_beside(line).is_some())?;
        let both = text.replacen(&format!("\n{own}\n"), &format!("\n{own}\n{beside}\n"), 1);
        parse_full(&both).is_ok().then_some(both)
    }
}

/// Returns the text of a single run as two runs, each with its version of the code.
pub fn side_by_side(text: &str, versions: [&str; 2]) -> String {
    let mut lines = Vec::new();
    for line in text.lines() {
        lines.push(line.to_string());
        if let Some(beside) = as_beside(line) {
            lines.push(beside);
            lines.extend((1..).zip(LANES).map(|(n, lane)| format!("{lane} title \"Version {n}\"")));
        }
    }
    let [first, second] = versions.map(str::trim_end);
    Document::parse(&lines.join("\n")).with_code(first, None).with_code(second, Some(1)).to_string()
}

/// Turns the line that names a protocol into one that puts it beside another.
fn as_beside(line: &str) -> Option<String> {
    let tokens = lex(line).tokens;
    catalog::listing(&tokens.first()?.text)?;
    let is_own = |word: &&str| !word.starts_with("nodes=") && !word.starts_with("clients=");
    let words = Vec::from_iter(tokens.iter().map(|token| &*token.text).filter(is_own));
    Some(format!("beside {}", words.join(" ")))
}

/// Returns the message that has arrived in an event.
pub fn arrival(event: &Event) -> Option<MessageName> {
    match event.kind {
        EventKind::Receive { message, .. } | EventKind::Missed { message, .. } => Some(message),
        _ => None,
    }
}
