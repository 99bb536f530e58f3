//! The kinds of fault.

use serde::{Deserialize, Serialize};

/// A kind of fault. Faults hit only the nodes that run the code, and the links between them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Stage {
    /// None. The last run has a steady load, and measures the cost.
    Calm,
    /// Messages come late or twice.
    Messages,
    /// The network splits, or loses messages.
    Partitions,
    /// Nodes crash and restart, or pause.
    Crashes,
    /// Clocks jump.
    Clocks,
    /// One node loses its disk.
    Disks,
    /// The other kinds of the plan, timed to the messages by an adversary that watches the run.
    Timed,
    /// The same with at least five nodes.
    Five,
}

impl Stage {
    /// Every stage, the mildest first.
    pub const ALL: &[Stage] = &[
        Stage::Calm,
        Stage::Messages,
        Stage::Partitions,
        Stage::Crashes,
        Stage::Clocks,
        Stage::Disks,
        Stage::Timed,
        Stage::Five,
    ];
    /// The stages of a plan that names none. Few protocols survive a lost disk.
    pub const USUAL: &[Stage] = Stage::ALL.split_at(5).0;

    /// Its word on the command line and in lessons.
    pub fn id(self) -> &'static str {
        self.names()[0]
    }

    /// Its name for readers.
    pub fn title(self) -> &'static str {
        self.names()[1]
    }

    pub(super) fn is_timed(self) -> bool {
        matches!(self, Stage::Timed | Stage::Five)
    }

    fn names(self) -> [&'static str; 2] {
        match self {
            Stage::Calm => ["none", "No faults"],
            Stage::Messages => ["messages", "Late and repeated messages"],
            Stage::Partitions => ["partitions", "Partitions"],
            Stage::Crashes => ["crashes", "Crashes and pauses"],
            Stage::Clocks => ["clocks", "Wrong clocks"],
            Stage::Disks => ["disks", "A lost disk"],
            Stage::Timed => ["timed", "Faults timed to messages"],
            Stage::Five => ["five", "Timed faults with five nodes"],
        }
    }
}
