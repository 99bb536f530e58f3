//! A protocol's algorithm in plain steps, and which of the steps an event has taken.
//!
//! Rules are data beside the handlers. They do not run: an event shows by its notes and messages
//! which of them the handlers have applied.

use crate::description::action::Action;
use crate::machine::trace::{Event, EventKind};

/// The rules that a node follows on one kind of occasion.
#[derive(Debug)]
pub struct RuleGroup {
    /// The occasion, as a heading: `When a server receives RequestVote`.
    pub when: &'static str,
    /// Paper and section.
    pub source: &'static str,
    /// The events that are such an occasion.
    pub on: &'static [Trigger],
    /// The rules, in the order in which the node applies them.
    pub rules: &'static [Rule],
}

/// A kind of event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Trigger {
    /// A message of this kind arrives at a server.
    Message(&'static str),
    /// This timer fires.
    Timer(&'static str),
    /// A client's request arrives.
    Request,
    /// A server executes this command.
    Command(&'static str),
    /// A server crashes.
    Crash,
    /// A server starts after a crash.
    Restart,
    /// Any event, for rules that a node checks after every change.
    Any,
}

/// One step of an algorithm.
#[derive(Debug)]
#[non_exhaustive]
pub struct Rule {
    /// The step, as an instruction: `Refuse if its log is less up to date.`
    pub text: &'static str,
    /// How an event shows that the rule has fired.
    pub sign: Sign,
    /// The flaws that switch the rule off.
    pub flaws: &'static [&'static str],
}

/// How an event shows that a rule has fired.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Sign {
    /// The rule fires on every occasion of its group.
    Always,
    /// The event has one of these notes.
    Notes(&'static [&'static str]),
    /// The event sends a message of this kind.
    Sends(&'static str),
    /// The event has none of these notes.
    Unless(&'static [&'static str]),
}

/// A rule that has fired.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fired {
    /// The index of its group.
    pub group: usize,
    /// Its index in the group.
    pub rule: usize,
    /// The values with which it fired, from its note; empty if it has no note.
    pub values: String,
}

impl Rule {
    /// A rule that fires on every occasion of its group.
    pub const fn always(text: &'static str) -> Rule {
        Rule { text, sign: Sign::Always, flaws: &[] }
    }

    /// A rule that reports one of these notes when it fires.
    ///
    /// Prefer this kind of rule, because the note shows the values with which it fired.
    pub const fn noted(text: &'static str, notes: &'static [&'static str]) -> Rule {
        Rule { text, sign: Sign::Notes(notes), flaws: &[] }
    }

    /// A rule that sends a message of this kind when it fires. `Reply` is an answer to a client.
    pub const fn sends(text: &'static str, kind: &'static str) -> Rule {
        Rule { text, sign: Sign::Sends(kind), flaws: &[] }
    }

    /// A rule that fires unless the handler has stopped before it, with one of these notes.
    pub const fn unless(text: &'static str, notes: &'static [&'static str]) -> Rule {
        Rule { text, sign: Sign::Unless(notes), flaws: &[] }
    }

    /// Names the flaws that switch the rule off.
    pub const fn flaws(mut self, flaws: &'static [&'static str]) -> Rule {
        self.flaws = flaws;
        self
    }

    /// Returns the rule's values if the event has its sign.
    fn values(&self, event: &Event) -> Option<String> {
        match self.sign {
            Sign::Always => Some(String::new()),
            Sign::Notes(ids) => {
                event.notes.iter().find(|note| ids.contains(&note.id)).map(|note| note.text.clone())
            }
            Sign::Sends(kind) => event.sent.iter().any(|sent| sent.kind == kind).then(String::new),
            Sign::Unless(ids) => {
                event.notes.iter().all(|note| !ids.contains(&note.id)).then(String::new)
            }
        }
    }
}

impl Trigger {
    /// Returns true if the event is of this kind.
    pub fn matches(self, event: &Event) -> bool {
        match (self, &event.kind) {
            (Trigger::Any, _) => true,
            (Trigger::Message(id), EventKind::Receive { kind, .. }) => id == *kind,
            (Trigger::Request, EventKind::Receive { kind, .. }) => *kind == "Request",
            (Trigger::Timer(id), EventKind::Timer(name)) => id == *name,
            (_, EventKind::Action { action, no_effect: None }) => match (self, action) {
                (Trigger::Command(id), Action::Command { words, .. }) => {
                    words.first().is_some_and(|word| word == id)
                }
                (Trigger::Crash, Action::Crash(_)) | (Trigger::Restart, Action::Restart(_)) => true,
                _ => false,
            },
            _ => false,
        }
    }
}

/// Returns the rules that have fired in an event at a server, in the order of the groups.
pub fn fired(groups: &[RuleGroup], event: &Event) -> Vec<Fired> {
    let mut found = Vec::new();
    for (group, RuleGroup { on, rules, .. }) in groups.iter().enumerate() {
        if on.iter().any(|trigger| trigger.matches(event)) {
            let values = rules.iter().enumerate().map(|(rule, step)| (rule, step.values(event)));
            found.extend(values.filter_map(|(rule, it)| Some(Fired { group, rule, values: it? })));
        }
    }
    found
}
