//! Builds the scenario after the last line, and checks what depends on several lines.

use super::Reader;
use super::replaced::Replacement;
use crate::Scenario;
use crate::limits::{AFTER_LAST, DEFAULT_UNTIL, MAX_DIAGNOSTICS, MAX_TIME};
use crate::syntax::console;
use crate::syntax::cursor::{looks_like_node, node_list};
use crate::syntax::diagnostic::{Diagnostic, Fault, one_of, quote, words_of};
use crate::syntax::expect::{END, Expect, Expectation, Fact, FieldFact, When};
use crate::syntax::lex::Lexed;
use interleave_catalog::Entry;
use interleave_model::sort::SortShort;
use interleave_model::types::{NodeId, NodeNames, Span, Time};
use interleave_model::view::Value;
use interleave_sim::action::{Action, Scheduled, Target};
use interleave_sim::info::Params;
use interleave_sim::session::{Session, Setup, Watch};

impl Reader {
    pub(super) fn finish(
        &mut self,
        entry: &'static Entry,
        mut params: Params,
        lines: &[Lexed<'_>],
    ) -> Option<Scenario> {
        self.script.sort_short_by_key(|(_, scheduled)| scheduled.moment);
        self.says.sort_short_by_key(|(_, say)| say.at);
        self.replaced = self.replacements(entry, lines);
        let until = self.end();
        self.check_times(until);
        params.flaws = std::mem::take(&mut self.flaws);
        if self.is_composed {
            self.promise_goals(entry.info);
        }
        let given = self.given.iter().map(|(_, node, words)| (*node, words.clone())).collect();
        let (script_lines, script): (Vec<u32>, _) =
            std::mem::take(&mut self.script).into_iter().unzip();
        let mut setup = Setup {
            params,
            seed: self.seed,
            network: self.network,
            clients: self.clients,
            manual: self.manual,
            given,
            script,
        };
        if !self.has_wrong_settings
            && let Some(mistake) = console::mistake(entry, &setup, None)
        {
            let line = match self.given.get(mistake.place) {
                Some((line, ..)) => *line,
                None => script_lines[mistake.place - self.given.len()],
            };
            self.faults.push(*console::fault(mistake, line, &lines[line as usize - 1]));
        }
        setup.add_regions(&self.regions);
        if !self.has_wrong_settings {
            self.check_against_run(entry, &setup, lines);
        }
        Some(Scenario {
            title: std::mem::take(&mut self.title),
            name: self.name.take().map_or(String::new(), |(_, name)| name),
            entry,
            setup,
            says: std::mem::take(&mut self.says).into_iter().map(|(_, say)| say).collect(),
            expects: std::mem::take(&mut self.expects),
            stage: std::mem::take(&mut self.stage),
            poster: self.poster.map(|(_, at)| at),
            until,
            script_lines,
            until_line: self.until.map(|(line, _)| line),
            beside: None,
        })
    }

    fn end(&self) -> Time {
        if let Some((_, until)) = self.until {
            return until;
        }
        let actions = self.script.iter().map(|(_, action)| last_time(action));
        let says = self.says.iter().map(|(_, say)| say.at);
        let expects = self.expects.iter().filter_map(|expect| expected_at(&expect.what));
        let last = actions.chain(says).chain(expects).max().unwrap_or(0);
        (last + AFTER_LAST).clamp(DEFAULT_UNTIL, MAX_TIME)
    }

    fn check_times(&mut self, until: Time) {
        let actions = self.script.iter().map(|(line, action)| (*line, last_time(action)));
        let says = self.says.iter().map(|(line, say)| (*line, say.at));
        let expects = self.expects.iter();
        let expects = expects.filter_map(|expect| Some((expect.line, expected_at(&expect.what)?)));
        let late =
            actions.chain(says).chain(expects).chain(self.poster).filter(|(_, at)| *at > until);
        for (line, at) in late.take(MAX_DIAGNOSTICS) {
            let (at, end) = (Span(at), Span(until));
            let message = format_args!("{at} is after the end of the run, which is {end}");
            let fault = Diagnostic::new(line, 1, 0, message);
            self.faults.push(*fault.expected("an earlier time, or a later `until`"));
        }
    }

    /// Starts the run without any event, to check that the given states are valid and that the
    /// fields in the expectations exist.
    fn check_against_run(&mut self, entry: &'static Entry, setup: &Setup, lines: &[Lexed<'_>]) {
        // A start can take long, and the page parses a text many times.
        if self.expects.is_empty() && !setup.gives_states() {
            return;
        }
        let session = match entry.start(setup.clone(), Watch::RAW) {
            Ok(session) => session,
            Err(error) => {
                let line = self.given.get(error.place).map_or(1, |(line, _, _)| *line);
                let mut message = error.message;
                let clash = self.replaced.iter().find(|it| [it.earlier, it.later].contains(&line));
                if let Some(Replacement { earlier, later, setting }) = clash {
                    message += &format!("; lines {earlier} and {later} both set `{setting}`");
                }
                self.faults.push(*Diagnostic::new(line, 1, 5, message));
                return;
            }
        };
        for expect in &self.expects {
            if let Some(fault) = check_field(expect, entry, &*session, self.is_composed, lines) {
                self.faults.push(*fault);
            }
        }
    }
}

/// The latest time in an action.
#[doc(hidden)]
pub fn last_time(action: &Scheduled) -> Time {
    match &action.action {
        Action::Rule(rule) => rule.until.max(action.moment.at),
        _ => action.moment.at,
    }
}

/// The latest time that an expectation names.
fn expected_at(what: &Expectation) -> Option<Time> {
    match what {
        Expectation::Fact(When::During(from, END), _) => Some(*from),
        Expectation::Fact(When::By(at) | When::At(at) | When::During(_, at), _) => {
            Some(*at).filter(|at| *at != END)
        }
        _ => None,
    }
}

fn check_field(
    expect: &Expect,
    entry: &Entry,
    session: &dyn Session,
    is_composed: bool,
    lines: &[Lexed<'_>],
) -> Option<Fault> {
    let Expectation::Fact(_, Fact::Field(fact)) = &expect.what else { return None };
    // The words of a question may name something that happens later, such as an event.
    if fact.question().is_some() {
        return None;
    }
    let has_it = |node: &NodeId| session.node(*node).view.field(&fact.name).is_some();
    let part = session.setup().groups().find(|(name, _)| {
        is_composed && matches!(&fact.target, Target::Role(word) if word == name)
    });
    let node = match (&fact.target, part) {
        (&Target::Node(node), _) | (_, Some((_, node))) => node,
        _ => session.names().servers().find(has_it).unwrap_or(NodeId(0)),
    };
    let view = session.node(node).view;
    if let Some(field) = view.field(&fact.name) {
        return check_value(expect.line, fact, &field.value, session.names(), lines);
    }
    let fields = words_of(&view.fields, |field| field.name);
    let message = format_args!("nodes have no field {}", quote(&fact.name));
    let mut places = lines[expect.line as usize - 1].tokens.iter().filter_map(|token| {
        let (target, field) = token.text.split_once('.')?;
        let name = field.split('.').next()?;
        (name.replace('-', "_") == fact.name)
            .then(|| token.column + target.chars().count() as u32 + 1)
    });
    let (column, length) = (places.next_back().unwrap_or(1), fact.name.chars().count() as u32);
    if entry.runs_code() {
        let message = "`expect` cannot read the values of `node.show`";
        let fault = Diagnostic::new(expect.line, column, length, message);
        return Some(fault.expected("a `node.invariant` in place of this line"));
    }
    let fault = Diagnostic::new(expect.line, column, length, message);
    Some(fault.expected(one_of(&fields)).nearest(&fact.name, &fields))
}

/// Rejects a value that looks like a node but is none: `n3.voted_for = n33` would never hold.
fn check_value(
    line: u32,
    fact: &FieldFact,
    now: &Value,
    names: NodeNames,
    lines: &[Lexed<'_>],
) -> Option<Fault> {
    if !matches!(now, Value::None | Value::Node(_) | Value::Nodes(_)) {
        return None;
    }
    let wrong = |word: &&str| looks_like_node(word) && names.find(word).is_none();
    let word = fact.value.split(' ').find(wrong)?;
    let tokens = &lines[line as usize - 1].tokens;
    let token = tokens.iter().rev().find(|token| token.text == word)?;
    let message = format_args!("there is no node {}", quote(word));
    let fault = Diagnostic::new(line, token.column, token.length, message);
    Some(fault.expected(format_args!("{} or `none`", node_list(names))))
}
