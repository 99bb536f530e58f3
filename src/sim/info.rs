//! The static description of a protocol: names, parameters, flaws, properties, notes.
//!
//! All of it is static data. The scenario parser, the command line, the page and the tests for all
//! protocols read these tables. Nothing else outside a protocol's folder depends on the protocol.

use crate::view::{NodeId, NodeNames, Span, Time, Tone, Value};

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
    pub params: &'static [ParamInfo],
    /// The rules that can be switched off.
    pub flaws: &'static [FlawInfo],
    /// The roles that a node can have.
    pub roles: &'static [RoleInfo],
    /// The kinds of message.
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

/// A parameter of a protocol: `election=150ms..300ms`.
#[derive(Debug)]
pub struct ParamInfo {
    /// The word before the `=`.
    pub name: &'static str,
    /// Its meaning, in a sentence.
    pub doc: &'static str,
    /// Its form and default.
    pub kind: ParamKind,
}

/// The form of a parameter, with its default and bounds.
#[derive(Clone, Copy, Debug)]
pub enum ParamKind {
    /// A number.
    Count {
        /// The default.
        default: u64,
        /// The minimum.
        min: u64,
        /// The maximum.
        max: u64,
    },
    /// A length of time, in microseconds.
    Duration {
        /// The default.
        default: Time,
        /// The minimum.
        min: Time,
        /// The maximum.
        max: Time,
    },
    /// A span of time `lo..hi`, in microseconds; `lo` alone means `lo..lo`.
    Range {
        /// The default.
        default: (Time, Time),
        /// The lower bound of both ends.
        min: Time,
        /// The upper bound of both ends.
        max: Time,
    },
    /// `on` or `off`.
    Flag {
        /// The default.
        default: bool,
    },
    /// One word of several.
    Choice {
        /// The words; the first is the default.
        words: &'static [&'static str],
    },
}

impl ParamKind {
    /// The default value.
    pub fn default_value(self) -> ParamValue {
        match self {
            ParamKind::Count { default, .. } => ParamValue::Count(default),
            ParamKind::Duration { default, .. } => ParamValue::Duration(default),
            ParamKind::Range { default: (lo, hi), .. } => ParamValue::Range(lo, hi),
            ParamKind::Flag { default } => ParamValue::Flag(default),
            ParamKind::Choice { words } => ParamValue::Choice(words[0]),
        }
    }
}

/// The value of a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ParamValue {
    /// A number.
    Count(u64),
    /// A length of time.
    Duration(Time),
    /// A span of time.
    Range(Time, Time),
    /// On or off.
    Flag(bool),
    /// One of the words of the choice.
    Choice(&'static str),
}

impl std::fmt::Display for ParamValue {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match *self {
            ParamValue::Count(number) => write!(f, "{number}"),
            ParamValue::Duration(us) => write!(f, "{}", Span(us)),
            ParamValue::Range(lo, hi) if lo == hi => write!(f, "{}", Span(lo)),
            ParamValue::Range(lo, hi) => write!(f, "{}..{}", Span(lo), Span(hi)),
            ParamValue::Flag(on) => f.write_str(if on { "on" } else { "off" }),
            ParamValue::Choice(word) => f.write_str(word),
        }
    }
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
    /// Every fault that the kernel knows.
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

/// The kind of mark that a note has on the scrubber.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MarkKind {
    /// A fault was injected.
    Fault,
    /// The leader has changed: an election, a take-over.
    Leadership,
    /// Something was settled: committed, chosen.
    Decision,
    /// A client sent a request or got its answer, or a server executed a command.
    Client,
    /// A property broke.
    Violation,
}

/// How much a note matters to a learner.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Importance {
    /// Routine: something late, repeated or known already.
    Detail,
    /// An ordinary step of the protocol.
    Step,
    /// A turning point: a new leader, a decision, a failure.
    Turn,
}

/// A note: an event that a protocol reports while it runs. Also used to measure coverage.
///
/// In both sentences `{0}`, `{1}` … stand for the values that the engine passes with the note, and
/// `{node}` for the node that reports it.
#[derive(Debug)]
pub struct NoteInfo {
    /// `stale_term_rejected`.
    pub id: &'static str,
    /// How much it matters to a learner.
    pub importance: Importance,
    /// Its meaning, in a sentence, for the log and the help.
    pub doc: &'static str,
    /// The details, for experts: `committed up to {0}`.
    pub text: &'static str,
    /// What happened and why, in a full sentence for learners.
    pub plain: &'static str,
    /// The mark on the scrubber, if it has one.
    pub mark: Option<MarkKind>,
}

/// A reported note.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// One of `Info::notes`.
    pub id: &'static str,
    /// The details, for experts.
    pub text: String,
    /// What happened and why, in a full sentence for learners.
    pub plain: String,
}

impl NoteInfo {
    /// A note without a mark on the scrubber.
    pub const fn new(
        id: &'static str,
        importance: Importance,
        doc: &'static str,
        text: &'static str,
        plain: &'static str,
    ) -> NoteInfo {
        NoteInfo { id, importance, doc, text, plain, mark: None }
    }

    /// The same note with a mark.
    pub const fn marked(mut self, mark: MarkKind) -> NoteInfo {
        self.mark = Some(mark);
        self
    }

    /// Fills in the values of both sentences.
    pub fn write(&self, node: NodeId, values: &[Value], names: NodeNames) -> Note {
        let values: Vec<String> = values.iter().map(|value| value.show(names)).collect();
        let node = names.name(node);
        let text = fill(self.text, &node, &values);
        Note { id: self.id, text, plain: fill(self.plain, &node, &values) }
    }
}

/// Replaces the placeholders of a sentence by values. A missing value becomes a `?`.
fn fill(sentence: &str, node: &str, values: &[String]) -> String {
    let mut filled = String::new();
    let mut rest = sentence;
    while let Some((before, (place, after))) =
        rest.split_once('{').and_then(|(before, rest)| Some((before, rest.split_once('}')?)))
    {
        let value = place.parse().ok().and_then(|place: usize| values.get(place));
        filled += before;
        filled += if place == "node" { node } else { value.map_or("?", String::as_str) };
        rest = after;
    }
    filled + rest
}

/// The parameters of a protocol. They are complete and within their bounds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Params {
    /// Number of servers.
    pub servers: u32,
    /// Number of clients.
    pub clients: u32,
    /// One value for each of [`Info::params`].
    pub values: Vec<ParamValue>,
    /// Which of [`Info::flaws`] are on.
    pub flaws: Vec<bool>,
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

impl Params {
    /// The default parameters.
    pub fn defaults(info: &Info) -> Params {
        Params {
            servers: info.servers.default,
            clients: info.clients.default,
            values: info.params.iter().map(|param| param.kind.default_value()).collect(),
            flaws: vec![false; info.flaws.len()],
        }
    }

    /// The value of the parameter of that name.
    ///
    /// # Panics
    /// If the protocol declares no such parameter, which is a bug in the protocol.
    pub fn value(&self, info: &Info, name: &str) -> ParamValue {
        let at = info.params.iter().position(|param| param.name == name);
        self.values[at.expect("a declared parameter")]
    }

    /// A span of time.
    pub fn range(&self, info: &Info, name: &str) -> (Time, Time) {
        match self.value(info, name) {
            ParamValue::Range(lo, hi) => (lo, hi),
            other => panic!("{name} is declared as a range, not {other:?}"),
        }
    }

    /// A length of time.
    pub fn duration(&self, info: &Info, name: &str) -> Time {
        match self.value(info, name) {
            ParamValue::Duration(us) => us,
            other => panic!("{name} is declared as a duration, not {other:?}"),
        }
    }

    /// A number.
    pub fn count(&self, info: &Info, name: &str) -> u64 {
        match self.value(info, name) {
            ParamValue::Count(number) => number,
            other => panic!("{name} is declared as a count, not {other:?}"),
        }
    }

    /// On or off.
    pub fn flag(&self, info: &Info, name: &str) -> bool {
        match self.value(info, name) {
            ParamValue::Flag(on) => on,
            other => panic!("{name} is declared as a flag, not {other:?}"),
        }
    }

    /// One of the words of a choice.
    pub fn choice(&self, info: &Info, name: &str) -> &'static str {
        match self.value(info, name) {
            ParamValue::Choice(word) => word,
            other => panic!("{name} is declared as a choice, not {other:?}"),
        }
    }

    /// Whether that flaw is on.
    ///
    /// # Panics
    /// If the protocol declares no such flaw, which is a bug in the protocol.
    pub fn flaw(&self, info: &Info, id: &str) -> bool {
        let at = info.flaws.iter().position(|flaw| flaw.id == id);
        self.flaws[at.expect("a declared flaw")]
    }
}
