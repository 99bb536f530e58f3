//! What a reader has played in a step of a lesson, as values that can be saved.

use std::collections::VecDeque;

use serde::{Deserialize, Serialize};

use interleave_model::types::Time;

/// A run with the reader's moves, at its moment.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Played {
    /// The scenario with the reader's edits and actions.
    pub text: String,
    /// The same without those actions.
    pub(crate) base: String,
    /// The time, and the number of its events that have happened.
    pub(crate) position: Option<(Time, Option<u32>)>,
    pub(crate) turns: Turns,
}

impl Played {
    pub fn from_json(json: &str) -> Option<Played> {
        serde_json::from_str(json).ok()
    }

    pub fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    /// Returns true if the reader has made the same moves in both, however far they have played.
    pub fn is_same_attempt(&self, other: &Played) -> bool {
        self.text == other.text && self.turns.made == other.turns.made
    }

    /// Returns true if only their moments differ.
    pub fn has_moves_of(&self, other: &Played) -> bool {
        self.text == other.text && self.turns == other.turns
    }
}

/// What is left to play, and what the reader has done.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Turns {
    pub cues: VecDeque<Cue>,
    pub target: Option<Target>,
    /// The reader's moves in words, each with the position before it.
    pub made: Vec<(Position, String)>,
}

/// A time and a number of events.
pub(crate) type Position = (Time, u64);

/// The time up to which the run is playing.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Target {
    pub time: Time,
    /// False if the reader may take over before that time.
    pub is_binding: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Cue {
    /// The button with this label begins.
    Begin(String),
    Act(String),
    Wait(Time),
    /// A wait that a later press has overtaken.
    Skip(Time),
    /// The rest of a wait that a reload has interrupted, up to this time.
    Reach(Time),
    Pause,
    PlayOn,
}

impl Turns {
    /// Gives up what is left to play.
    pub(crate) fn cancel(&mut self) {
        self.cues.clear();
        self.target = None;
    }

    /// Returns true once the reader has made a move.
    pub(crate) fn has_moves(&self) -> bool {
        !self.made.is_empty()
    }

    /// The same turns for a paused run. It goes to the end of a wait at once.
    pub(crate) fn resumed(&self) -> Turns {
        let mut turns = self.clone();
        if let Some(target) = turns.target.take().filter(|target| target.is_binding) {
            turns.cues.push_front(Cue::Reach(target.time));
        }
        turns
    }

    /// Returns true while something is left to play.
    pub(crate) fn is_pending(&self) -> bool {
        self.target.is_some() || !self.cues.is_empty()
    }
}
