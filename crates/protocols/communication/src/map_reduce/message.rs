//! Messages and timers.

use std::fmt;
use std::rc::Rc;

use super::super::display::{field, verbatim};
use super::text::Word;
use interleave_blocks::phrases::counted;
use interleave_model::types::NodeId;
use interleave_model::view::{MessageView, Value};

/// The sizes in bytes of a message without its words, and of a count.
const HEADER_BYTES: u64 = 16;
const COUNT_BYTES: u64 = 4;

/// A word with a count.
pub type Pair = (Word, u64);

interleave_sim::messages! {
    /// The messages between nodes.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// Gives a task to a worker, or tells a reduce task where the map output is now.
        Assign { boot: u64, attempt: Attempt, input: Input },
        /// The coordinator no longer needs this attempt.
        Stop { attempt: u64 },
        /// A worker's heartbeat: its latest attempt, and how far it has come.
        Status(Status),
        /// Asks for the pairs that a map task has emitted for a reduce task.
        Fetch(Route),
        /// The pairs of one map task for one reduce task.
        Pairs { route: Route, pairs: Rc<[Pair]> } as reply,
        /// Adds a line to the private file of an attempt.
        Write { attempt: Attempt, line: u32, pair: Pair },
        /// Makes the private file, as soon as it has that many lines, the output of its task.
        Rename { attempt: Attempt, lines: u32 },
        /// The file is part of the output.
        Renamed { attempt: u64 } as reply,
    }
}

interleave_sim::timers! {
    pub enum Timer {
        /// A worker reports to the coordinator.
        Heartbeat = "heartbeat",
        /// A worker has finished a map task, or a word of a reduce task.
        Work = "work",
        /// A reduce task repeats the requests that have no answer.
        Retry = "retry",
        /// The coordinator gives up a worker that was silent for too long.
        Timeout = "timeout",
        /// A task has run so long that it deserves a backup.
        Patience = "patience",
        /// The text has stopped changing, so a new job starts.
        Typing = "typing",
    }
}

/// A task of a job, numbered from 0. Readers see the numbers from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub enum Task {
    Map(u32),
    Reduce(u32),
}

/// One execution of a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Attempt {
    /// Grows with every assignment, from 1.
    pub number: u64,
    pub job: u64,
    pub task: Task,
}

/// What a task works on.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub enum Input {
    Words(Rc<[Word]>),
    /// The worker that holds the output of each map task, if any does.
    Sources(Vec<Option<NodeId>>),
}

/// The way of some pairs in the shuffle.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct Route {
    pub job: u64,
    pub map: u32,
    pub reduce: u32,
}

/// What a worker reports.
#[derive(Clone, Copy, Debug, Hash)]
#[doc(hidden)]
pub struct Status {
    /// The number of its restarts, which stands for the id of its process.
    pub boot: u64,
    /// The number of its latest attempt; 0 before the first.
    pub attempt: u64,
    pub stage: Stage,
}

/// How far an attempt has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Stage {
    /// There is none, or it was stopped.
    Idle,
    Shuffling,
    Working,
    Done,
}

impl fmt::Display for Task {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Task::Map(index) => write!(f, "map {}", index + 1),
            Task::Reduce(index) => write!(f, "reduce {}", index + 1),
        }
    }
}

impl From<Task> for Value {
    fn from(task: Task) -> Value {
        task.to_string().into()
    }
}

pub fn show((word, count): &Pair) -> String {
    format!("{} {count}", verbatim(word))
}

impl Msg {
    pub(super) fn size(&self) -> u64 {
        let size = |(word, _): &Pair| word.len() as u64 + COUNT_BYTES;
        let body = match self {
            Msg::Assign { input: Input::Words(words), .. } => {
                words.iter().map(|word| word.len() as u64 + 1).sum()
            }
            Msg::Pairs { pairs, .. } => pairs.iter().map(size).sum(),
            Msg::Write { pair, .. } => size(pair),
            _ => 0,
        };
        HEADER_BYTES + body
    }

    pub(super) fn words(&self) -> String {
        match self {
            Msg::Assign { attempt, .. } => format!("run {}", attempt.task),
            Msg::Stop { .. } => "stop your task".to_string(),
            Msg::Status(Status { stage: Stage::Idle, .. }) => "I am idle".to_string(),
            Msg::Status(Status { stage: Stage::Done, .. }) => "I am done".to_string(),
            Msg::Status(_) => "still working".to_string(),
            Msg::Fetch(route) => format!("pairs of {}?", Task::Map(route.map)),
            Msg::Pairs { pairs, .. } => match &pairs[..] {
                [pair] => format!("pair: {}", show(pair)),
                _ => counted(pairs.len() as u64, "pair"),
            },
            Msg::Write { pair, .. } => format!("write {}", show(pair)),
            Msg::Rename { .. } => "rename my file".to_string(),
            Msg::Renamed { .. } => "renamed".to_string(),
        }
    }

    pub(super) fn view(&self) -> MessageView {
        let mut fields = match self {
            Msg::Assign { attempt, .. }
            | Msg::Write { attempt, .. }
            | Msg::Rename { attempt, .. } => {
                vec![field("task", attempt.task), field("attempt", attempt.number)]
            }
            Msg::Stop { attempt }
            | Msg::Renamed { attempt }
            | Msg::Status(Status { attempt, .. }) => {
                vec![field("attempt", *attempt)]
            }
            Msg::Fetch(route) | Msg::Pairs { route, .. } => {
                vec![field("from", Task::Map(route.map)), field("to", Task::Reduce(route.reduce))]
            }
        };
        if let Msg::Pairs { pairs, .. } = self {
            fields.push(field("pairs", pairs.iter().map(show).collect::<Vec<_>>().join(", ")));
        }
        fields.push(field("bytes", self.size()));
        self.info().view(self.words(), fields)
    }
}
