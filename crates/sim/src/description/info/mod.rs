//! The static description of a protocol: names, parameters, flaws, properties, notes.
//!
//! All of it is static data. The scenario parser, the command line, the page and the tests for all
//! protocols read these tables. Nothing else outside a protocol's folder depends on the protocol.

mod notes;
mod params;

pub use notes::*;
pub use params::*;

use interleave_model::types::Span;
use interleave_model::view::{Field, MessageView, Tone};

/// The static description of a protocol.
#[derive(Debug)]
pub struct Info {
    /// The id: module, word in the scenario text, folder of golden traces, slug in a link.
    pub id: &'static str,
    /// The name for users: `Raft`.
    pub title: &'static str,
    /// The purpose, in one sentence.
    pub summary: &'static str,
    /// Paper, year, sections.
    pub reference: &'static str,
    /// Incremented whenever the same text may run differently than before; links carry it.
    pub revision: u32,
    /// How many servers by default, at least and at most.
    pub servers: Count,
    /// How many clients by default, at least and at most.
    pub clients: Count,
    /// The parameters.
    ///
    /// With the defaults, something interesting should happen within a few seconds.
    pub params: &'static [ParamInfo],
    /// The rules that can be switched off.
    pub flaws: &'static [FlawInfo],
    /// The roles that a node can have.
    pub roles: &'static [RoleInfo],
    /// The kinds of message.
    ///
    /// `Request` and `Reply` are reserved for clients.
    pub messages: &'static [MessageInfo],
    /// The timers; a timer's tag is its place here.
    pub timers: &'static [TimerInfo],
    /// The commands that a server can execute.
    pub commands: &'static [CommandInfo],
    /// The pictures that show the idea of the protocol, the most important one first. The stage
    /// shows as many as fit.
    pub stage: &'static [StagePart],
    /// The protocol's own clocks, with which it timestamps events.
    pub clocks: &'static [ClockInfo],
    /// The properties that are checked after every event.
    pub properties: &'static [PropertyInfo],
    /// The notes with which a node gains and loses authority, such as leadership or a lock. The
    /// space-time diagram marks the node's lane between them.
    pub authority: Option<(&'static str, &'static str)>,
    /// The notes that the protocol reports. Some scenario must reach each of them.
    pub notes: &'static [NoteInfo],
}

/// A number with its bounds.
#[derive(Clone, Copy, Debug)]
pub struct Count {
    /// The default.
    pub default: u32,
    /// The minimum.
    pub min: u32,
    /// The maximum.
    pub max: u32,
}

/// A rule of the protocol that can be switched off.
#[derive(Debug)]
pub struct FlawInfo {
    /// The word after `flaw`: `commit_old_term`.
    pub id: &'static str,
    /// What the flawed protocol does, in a sentence.
    pub doc: &'static str,
    /// The rule that the flaw omits, by paper and section.
    pub source: &'static str,
    /// The properties that catch it, any of them.
    pub caught_by: &'static [&'static str],
}

/// A role that a node can have.
#[derive(Debug)]
pub struct RoleInfo {
    /// `leader`: as a target, the only node in that role.
    pub id: &'static str,
    /// `followers`: as a target, all nodes in that role.
    pub plural: &'static str,
    /// The tone in which the role is drawn.
    pub tone: Tone,
    /// What a node in it does, in a sentence.
    pub doc: &'static str,
}

impl RoleInfo {
    /// Creates a role.
    pub const fn new(
        id: &'static str,
        plural: &'static str,
        tone: Tone,
        doc: &'static str,
    ) -> RoleInfo {
        RoleInfo { id, plural, tone, doc }
    }
}

/// A kind of message.
#[derive(Debug)]
pub struct MessageInfo {
    /// The paper's name: `AppendEntries`.
    pub id: &'static str,
    /// True if it is a reply to another message.
    pub reply: bool,
    /// The purpose of the message, in a sentence.
    pub doc: &'static str,
}

impl MessageInfo {
    /// The view of a message of this kind that has no epoch and is no refusal.
    pub fn view(&self, summary: String, fields: Vec<Field>) -> MessageView {
        let (kind, reply) = (self.id, self.reply);
        MessageView { kind, reply, refusal: false, generation: None, summary, fields }
    }
}

/// A timer.
#[derive(Debug)]
pub struct TimerInfo {
    /// `election`.
    pub id: &'static str,
    /// What happens when it fires, in a sentence.
    pub doc: &'static str,
}

/// A command that a server can execute: `n1 send n2`.
#[derive(Debug)]
pub struct CommandInfo {
    /// `send`.
    pub id: &'static str,
    /// Its arguments.
    pub args: &'static [ArgInfo],
    /// What the node does, in a sentence.
    pub doc: &'static str,
}

/// A picture for the middle of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StagePart {
    /// The nodes and the links between them. Every protocol has it.
    Graph,
    /// The servers below each other, each with its log, aligned by index.
    Rows(LogWords),
    /// The panel of that title, of all servers together or of one of them.
    Picture(&'static str),
    /// The same, with the servers around it.
    Around(&'static str),
    /// The same, with the servers above its columns: a matrix that has a column for each server, or
    /// for the first ones.
    Under(&'static str),
    /// Large numbers, which need little room: the panel of that title.
    Counts(&'static str),
    /// The space-time diagram. Every protocol has it.
    SpaceTime,
}

/// The protocol's words for its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogWords {
    /// The place of an entry: `index`, `slot`.
    pub place: &'static str,
    /// The words for an entry that will not change: `known to be committed`.
    pub settled: &'static str,
}

impl StagePart {
    /// The word, or the title in quotes, by which a scenario names it.
    pub fn name(self) -> String {
        match (self, self.panel()) {
            (_, Some(title)) => format!("\"{title}\""),
            (StagePart::Rows(_), None) => "rows".to_string(),
            (StagePart::SpaceTime, None) => "spacetime".to_string(),
            (_, None) => "graph".to_string(),
        }
    }

    /// The title of the panel that it shows; `None` for pictures that every protocol has.
    pub fn panel(self) -> Option<&'static str> {
        match self {
            StagePart::Picture(title)
            | StagePart::Around(title)
            | StagePart::Under(title)
            | StagePart::Counts(title) => Some(title),
            StagePart::Graph | StagePart::Rows(_) | StagePart::SpaceTime => None,
        }
    }
}

/// An argument of a command.
#[derive(Debug)]
pub struct ArgInfo {
    /// The argument's name: `to`.
    pub name: &'static str,
    /// Its form.
    pub kind: ArgKind,
}

/// The form of an argument.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArgKind {
    /// Any server.
    Node,
    /// A server other than the one that executes the command.
    Other,
    /// A whole number.
    Number {
        /// The minimum.
        min: u64,
        /// The maximum.
        max: u64,
    },
    /// A word without spaces.
    Word,
}

/// A clock that the protocol itself keeps. It is wrong where the protocol is flawed. The kernel
/// provides Lamport and vector time for every protocol.
#[derive(Debug)]
pub struct ClockInfo {
    /// `hlc`.
    pub id: &'static str,
    /// The name for users: `Hybrid logical clock`.
    pub title: &'static str,
    /// How its timestamps are written and compared.
    pub form: ClockForm,
    /// True if every event is timestamped, and every message carries the timestamp of its sending.
    /// Only such a clock must agree with the happened-before relation.
    pub complete: bool,
}

/// How the timestamps of a clock are written and compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClockForm {
    /// One counter: `3`.
    Counter,
    /// A counter and, to break ties, the number of the process: `3.1`.
    Timestamp,
    /// Physical time in microseconds and a counter: `1.2s+1`.
    Hybrid,
    /// A counter for each process: `[1,0,2]`. Unlike the others it leaves events unordered.
    Vector,
}

impl ClockForm {
    /// Returns true if any two different timestamps are ordered. They are compared number by number
    /// from the left. Otherwise a timestamp is smaller only if none of its numbers is larger.
    pub fn is_total(self) -> bool {
        self != ClockForm::Vector
    }

    /// Writes a timestamp.
    pub fn show(self, value: &[u64]) -> String {
        let joined =
            |separator: &str| value.iter().map(u64::to_string).collect::<Vec<_>>().join(separator);
        match (self, value) {
            (ClockForm::Vector, _) => format!("[{}]", joined(",")),
            (ClockForm::Hybrid, [physical, 0]) => Span(*physical).to_string(),
            (ClockForm::Hybrid, [physical, count]) => format!("{}+{count}", Span(*physical)),
            _ => joined("."),
        }
    }
}

/// The faults under which a protocol keeps its properties. Fuzzing injects no others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Faults {
    /// Every fault that the kernel knows, except a lost disk.
    Any,
    /// Servers crash and restart. Each message arrives once and in bounded time, and clocks are
    /// correct, so that a timeout proves a crash.
    Crashes,
}

/// Whether a property must always hold, or must hold at least once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PropertyKind {
    /// Must hold after every event.
    Always,
    /// Some run must reach it. This rules out an engine that does nothing.
    Sometimes,
}

/// A property, checked after every event.
#[derive(Debug)]
pub struct PropertyInfo {
    /// `election_safety`.
    pub id: &'static str,
    /// The name for users: `Election safety`.
    pub title: &'static str,
    /// What the property demands, as a complete sentence.
    pub statement: &'static str,
    /// Paper and section.
    pub source: &'static str,
    /// Always or sometimes.
    pub kind: PropertyKind,
}

impl PropertyInfo {
    /// A property that must hold after every event.
    pub const fn always(
        id: &'static str,
        title: &'static str,
        statement: &'static str,
        source: &'static str,
    ) -> PropertyInfo {
        PropertyInfo { id, title, statement, source, kind: PropertyKind::Always }
    }

    /// A property that some run must reach.
    pub const fn sometimes(
        id: &'static str,
        title: &'static str,
        statement: &'static str,
        source: &'static str,
    ) -> PropertyInfo {
        PropertyInfo { id, title, statement, source, kind: PropertyKind::Sometimes }
    }
}

impl Info {
    /// Returns the note with the given id.
    pub fn note(&self, id: &str) -> Option<&'static NoteInfo> {
        self.notes.iter().find(|note| note.id == id)
    }

    /// Every picture that a scenario can put on the stage.
    pub fn stage_parts(&self) -> Vec<StagePart> {
        let mut parts = self.stage.to_vec();
        for part in [StagePart::Graph, StagePart::SpaceTime] {
            if !parts.contains(&part) {
                parts.push(part);
            }
        }
        parts
    }
}
