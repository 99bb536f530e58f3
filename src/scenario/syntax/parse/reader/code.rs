//! The lines of the user's code.

use super::Reader;
use crate::protocols::{Entry, own};
use crate::scenario::syntax::diagnostic::{Diagnostic, one_of, quote, words_of};
use crate::scenario::syntax::lex::Lexed;
use crate::scenario::syntax::parse::keywords::{lane_of, protocol_of};
use crate::sim::action::{Action, MessageRef};
use crate::sim::kinds::NAMED;
use crate::sim::session::Setup;
use crate::types::NodeId;

impl Reader {
    /// Joins the lines of code of this run. Beside a protocol that runs no code, they need no `first`.
    pub(super) fn code(&mut self, entry: &Entry, lines: &[Lexed<'_>]) {
        let own = (1..).zip(lines).filter(|(_, it)| lane_of(it).is_none_or(|it| it == self.lane));
        let mut own = own.filter_map(|(line, lexed)| Some((line, lexed, lexed.code()?))).peekable();
        let Some(workload) = entry.workload else {
            let is_wanted = lines.iter().filter_map(protocol_of).any(|it| it.runs_code);
            if let Some((line, ..)) = own.find(|(_, it, _)| !is_wanted || lane_of(it).is_some()) {
                let message = format_args!("{} runs no code", quote(entry.info.id));
                let protocols = one_of(&words_of(own::LISTINGS, |listing| listing.id));
                self.faults.push(*Diagnostic::new(line, 1, 1, message).expected(protocols));
            }
            return;
        };

        let first = own.peek().map_or(1, |(line, ..)| *line);
        let code = String::from_iter(own.flat_map(|(.., code)| [code, "\n"]));
        if let Err(message) = (workload.availability)() {
            self.faults.push(*Diagnostic::new(1, 1, 0, message));
        }
        self.given.push((first, NodeId(0), vec![Setup::CODE.to_string(), code]));
    }
}

/// Returns a warning for each type of message that an action selects and the code does not mention.
/// It is no error, because code can compute a type.
pub(crate) fn unknown_types(setup: &Setup) -> Vec<String> {
    let Some(code) = setup.code() else { return Vec::new() };
    let types = setup.script.iter().filter_map(|scheduled| match &scheduled.action {
        Action::Rule(rule) => rule.kind.as_deref(),
        Action::Drop(it) | Action::Duplicate(it) | Action::Delay(it, _) | Action::Deliver(it) => {
            let MessageRef::Oldest { kind, .. } = it else { return None };
            kind.as_deref()
        }
        _ => None,
    });
    let is_known = |name: &str| {
        let mut words = code.split(['\'', '"', '`']);
        [NAMED, "Request", "Reply", "error"].contains(&name)
            || words.any(|word| word == name || name.strip_suffix("_ok") == Some(word))
    };
    let unknown = types.filter(|name| !is_known(name));
    unknown.map(|name| format!("the code has no type of message {}.", quote(name))).collect()
}
