//! The companion of [`Scenario`].

use std::ops::Deref;

use super::document::Document;
use super::staging::{Cue, Staging};
use super::unsupported::Unsupported;
use crate::Scenario;
use interleave_model::types::Time;
use interleave_sim::pair::Pair;
use interleave_sim::session::{Session, Watch};

/// A scenario, as [`parse_full`](crate::parse_full) reads it from a text.
/// [`run_lanes`](crate::run::run_lanes) runs it to its end, and [`start`](Self::start) event by event.
///
/// Besides the fields below, it has these by dereferencing:
///
/// | member | content |
/// |---|---|
/// | `title`, `entry`, `setup`, `until` | the title, the protocol, the inputs of the run and its end |
/// | `says`, `expects` | the captions and the expectations |
/// | `stage`, `poster` | the pictures on the stage, and the time of the preview |
/// | `beside`, `lanes()`, `lane_titles()` | a second run on the same clock; both runs; their names |
/// | `names()` | the names of the nodes |
///
/// A function that takes a `&Scenario` accepts a reference to this type.
#[derive(Clone)]
#[non_exhaustive]
pub struct FullScenario {
    /// The part that every release knows. Other fields about one of two runs are lists in the order
    /// of [`Scenario::lanes`].
    #[doc(hidden)]
    pub scenario: Scenario,
    /// The text.
    pub document: Document,
    /// Its id, if it comes from the library.
    pub library: Option<&'static str>,
    /// The revision that its link was made with, if it is not the current one. `link::warning`
    /// then says whether the run differs from the one that was shared.
    pub link_revision: Option<u32>,
    /// The author's directions for the picture, in the order of their lines.
    pub(crate) cues: Vec<Cue>,
    /// The words of each `ask` line; `None` unless the scenario is an exercise.
    #[doc(hidden)]
    pub asked: Option<Vec<Vec<String>>>,
    /// A warning for each line that replaces a setting of an earlier one.
    pub(crate) replaced: Vec<String>,
}

impl FullScenario {
    /// Returns true if its actions are the moves of a person: in an exercise, or at consoles.
    #[doc(hidden)]
    pub fn has_moves(&self) -> bool {
        self.asked.is_some() || self.entry.statements.is_some()
    }

    /// Returns the part that a [`Scenario`] holds, unless that part would give another run.
    #[doc(hidden)]
    pub fn into_released(self) -> Result<Scenario, Unsupported> {
        // Without `..`: a field that changes the run must give an error here whenever it is used.
        let FullScenario {
            scenario,
            document: _,
            library: _,
            link_revision: _,
            cues: _,
            asked: _,
            replaced: _,
        } = self;
        Ok(scenario)
    }

    /// Starts a run alone: 0, or 1 for the one beside it. All other ways to start call this.
    pub fn start_lane(&self, lane: usize, watch: Watch) -> Result<Box<dyn Session>, String> {
        self.lane(lane)?.start_alone(watch)
    }

    /// Starts the run without the one beside it.
    pub fn start_alone(&self, watch: Watch) -> Result<Box<dyn Session>, String> {
        self.start_lane(0, watch)
    }

    /// Starts each run on a clock of its own.
    pub fn start_lanes(&self, watch: Watch) -> Result<Vec<Box<dyn Session>>, String> {
        (0..self.lanes().count()).map(|lane| self.start_lane(lane, watch)).collect()
    }

    /// Starts the run, or both runs on one clock.
    pub fn start(&self, watch: Watch) -> Result<Box<dyn Session>, String> {
        let first = self.start_lane(0, watch)?;
        match self.beside {
            Some(_) => Ok(Box::new(Pair::new(first, self.start_lane(1, watch)?))),
            None => Ok(first),
        }
    }

    pub(crate) fn lane(&self, lane: usize) -> Result<&Scenario, String> {
        self.lanes().nth(lane).ok_or_else(|| "the scenario has no such run".to_string())
    }

    /// The author's directions for the picture at a time.
    pub fn staging_at(&self, time: Time) -> Staging {
        let current = self.cues.iter().filter(|cue| cue.during.contains(&time));
        current.fold(Staging::default(), |all, cue| all.then(&cue.staging))
    }

    /// The title or, if the text has none, that of the protocol.
    #[doc(hidden)]
    pub fn heading(&self) -> &str {
        if self.title.is_empty() { self.entry.info.title } else { &self.title }
    }
}

impl Deref for FullScenario {
    type Target = Scenario;

    fn deref(&self) -> &Scenario {
        &self.scenario
    }
}
