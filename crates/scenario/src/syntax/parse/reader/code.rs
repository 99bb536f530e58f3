//! The lines of the user's code, and the line of a program.

use super::Reader;
use crate::syntax::diagnostic::{Diagnostic, one_of, quote, words_of};
use crate::syntax::lex::Lexed;
use crate::syntax::parse::keywords::{lane_of, protocol_of};
use crate::syntax::program;
use interleave_catalog::{Entry, WORKLOADS};
use interleave_model::types::NodeId;
use interleave_sim::action::{Action, MessageRef};
use interleave_sim::info::Params;
use interleave_sim::kinds::NAMED;
use interleave_sim::session::Setup;

impl Reader {
    /// Joins the lines of code and of invariants of this run, or reads its program. Beside a protocol that runs no code,
    /// they need no `first`.
    pub(super) fn code(&mut self, entry: &Entry, params: Option<&Params>, lines: &[Lexed<'_>]) {
        let lane = self.lane;
        let of_lane = (1..).zip(lines).filter(|(_, it)| lane_of(it).is_none_or(|it| it == lane));
        let program = of_lane.clone().find(|(_, lexed)| program::place_in(lexed).is_some());
        let mut own = of_lane.filter(|(_, it)| it.code().or(it.invariant()).is_some()).peekable();
        let Some(workload) = entry.workload else {
            let is_wanted = lines.iter().filter_map(protocol_of).any(|it| it.runs_code);
            if let Some((line, _)) =
                own.chain(program).find(|(_, it)| !is_wanted || lane_of(it).is_some())
            {
                let message = format_args!("{} runs no code", quote(entry.info.id));
                let protocols = one_of(&words_of(WORKLOADS, |listing| listing.id));
                self.faults.push(*Diagnostic::new(line, 1, 1, message).expected(protocols));
            }
            return;
        };

        if let Some((line, lexed)) = program {
            let message = format!("the nodes already run the program of line {line}");
            self.faults.extend(own.next().map(|(line, _)| *Diagnostic::new(line, 1, 1, message)));
            let peers = params.map_or(1, |params| (workload.terms)(params).peers);
            return match program::read(line, lexed, peers) {
                Ok(entries) => self.given.extend(entries.map(|(node, words)| (line, node, words))),
                Err(fault) => self.faults.push(*fault),
            };
        }

        let first = own.peek().map_or(1, |(line, ..)| *line);
        let (mut code, mut invariants) = (String::new(), String::new());
        for (_, lexed) in own {
            let text = if lexed.code().is_some() { &mut code } else { &mut invariants };
            text.push_str(lexed.code().or(lexed.invariant()).unwrap_or_default());
            text.push('\n');
        }
        if let Err(message) = (workload.availability)() {
            self.faults.push(*Diagnostic::new(1, 1, 0, message));
        }
        self.given.push((first, NodeId(0), vec![Setup::CODE.to_string(), code]));
        if !invariants.is_empty() {
            self.given.push((first, NodeId(0), vec![Setup::INVARIANTS.to_string(), invariants]));
        }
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
