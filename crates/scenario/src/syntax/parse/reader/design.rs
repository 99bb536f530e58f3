//! The parts, calls and kinds of request of a design, from which its nodes follow.

use super::Reader;
use crate::syntax::diagnostic::{Diagnostic, Fault, nearest, one_of};
use crate::syntax::expect::Expectation;
use crate::syntax::lex::Lexed;
use crate::syntax::parse::keywords::{is_of_design, lane_of};
use interleave_design::{Composer, Line, PROMISE, Problem};
use interleave_model::types::NodeId;
use interleave_sim::info::{Info, Params};
use interleave_sim::session::Setup;

impl Reader {
    /// Reads the lines of the design. Returns the parameters with its nodes, unless it has errors.
    pub(super) fn compose(
        &mut self,
        composer: Composer,
        lines: &[Lexed<'_>],
        params: Params,
    ) -> Option<Params> {
        let mut runs = vec![Vec::new(); 1 + usize::from(self.paired)];
        for (number, lexed) in (1..).zip(lines).filter(|(_, lexed)| is_of_design(lexed)) {
            let lane = lane_of(lexed);
            let words = lexed.tokens[usize::from(lane.is_some())..].iter();
            let line = Line { number, words: words.map(|token| token.text.to_string()).collect() };
            for (_, run) in
                runs.iter_mut().enumerate().filter(|(it, _)| lane.is_none_or(|lane| lane == *it))
            {
                run.push(line.clone());
            }
        }

        let regions = Vec::from_iter(self.regions.iter().map(|region| region.name.clone()));
        let composition = match (composer.compose)(&runs, self.lane, &regions) {
            Ok(composition) => composition,
            Err(problems) => {
                self.faults.extend(problems.into_iter().map(|problem| *located(problem, lines)));
                return None;
            }
        };
        for (line, node, words) in composition.given {
            if words[0] == Setup::GROUP && !self.groups.contains(&words[1]) {
                self.groups.push(words[1].clone());
            }
            match self
                .regions
                .iter_mut()
                .find(|it| words[0] == Setup::REGION && it.name == words[1])
            {
                Some(region) => region.nodes.push(node),
                None => self.given.push((line, node, words)),
            }
        }
        Some(Params { servers: composition.servers, ..params })
    }

    /// Lets the error about an unknown target speak of the design's names instead of ids.
    pub(super) fn with_names_of_parts(&self, mut fault: Fault, line: &Lexed<'_>) -> Fault {
        let mut names = Vec::new();
        for (_, _, words) in &self.given {
            if let [first, name] = &words[..]
                && first == Setup::NAME
            {
                names.push(name.as_str());
            }
        }
        fault.expected = format!("a part, a region, a role or `all`, or one of {}", one_of(&names));
        names.extend(self.groups.iter().map(String::as_str));
        if let Some(token) = line.tokens.iter().find(|token| token.column == fault.column)
            && let Some(name) = nearest(token.text.split('.').next().unwrap_or_default(), &names)
        {
            fault.suggestion = Some(name.to_string());
        }
        fault
    }

    /// Makes the properties that expectations name the goals of a design, so that it promises them.
    pub(super) fn promise_goals(&mut self, info: &Info) {
        for expect in &self.expects {
            if let Expectation::Holds(property) | Expectation::Violated(property) = expect.what {
                let words = [PROMISE, info.properties[property].id].map(str::to_string);
                self.given.push((expect.line, NodeId(0), words.into()));
            }
        }
    }
}

/// Finds the characters that a problem is about.
fn located(problem: Problem, lines: &[Lexed<'_>]) -> Fault {
    let lexed = &lines[problem.line as usize - 1];
    let token = lexed.tokens.get(problem.word + usize::from(lane_of(lexed).is_some()));
    let (column, length, word) = token.map_or((lexed.end, 0, ""), |token| {
        let skip = token.length.min(problem.skip as u32);
        (
            token.column + skip,
            token.length - skip,
            token.text.get(problem.skip..).unwrap_or_default(),
        )
    });
    let known = Vec::from_iter(problem.known.iter().map(String::as_str));
    let expected = if problem.expected.is_empty() && !known.is_empty() {
        one_of(&known)
    } else {
        problem.expected
    };
    // The nearest name of a setting is found without the value.
    let word = word.split_inclusive('=').next().unwrap_or_default();
    Diagnostic::new(problem.line, column, length, problem.message)
        .expected(expected)
        .nearest(word, &known)
}
