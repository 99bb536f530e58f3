//! The revisions of the engines on which a student has worked.

use serde::{Deserialize, Serialize};

use super::runs::scenario_of;
use super::{Lesson, Step};
use interleave_catalog::revisions::changes_no_run;
use interleave_scenario::Scenario;
use interleave_scenario::parse::protocols_in;
use interleave_sim::load::LOAD_REVISION;

/// Stands for [`LOAD_REVISION`] among the ids of protocols.
const LOAD: &str = "+load";

/// The ids of protocols, each with its revision.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Revisions(Vec<(String, u32)>);

impl Revisions {
    /// The revisions that this program has for the tasks of some lessons. No engine need be loaded.
    pub fn of<'a>(lessons: impl IntoIterator<Item = &'a Lesson>) -> Revisions {
        let mut revisions = Revisions(vec![(LOAD.to_string(), LOAD_REVISION)]);
        let tasks = lessons.into_iter().flat_map(|it| it.tasks().map(|step| &it.steps[step]));
        for protocol in tasks.flat_map(|step| protocols_in(&step.scenario)) {
            if revisions.get(protocol.id).is_none() {
                revisions.0.push((protocol.id.to_string(), protocol.revision));
            }
        }
        revisions
    }

    fn get(&self, id: &str) -> Option<u32> {
        self.0.iter().find(|(known, _)| known == id).map(|(_, revision)| *revision)
    }
}

/// The engine that judges a task in this program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Engine {
    id: &'static str,
    title: &'static str,
    /// Its [`Scenario::own_revision`].
    revision: u32,
    has_load: bool,
}

impl Engine {
    /// Returns the engine of a step, if its scenario can be read.
    pub fn of(step: &Step) -> Option<Engine> {
        let scenario: &Scenario = &scenario_of(step).ok()?.scenario;
        let (info, revision) = (scenario.entry.info, scenario.own_revision());
        let has_load = revision != info.revision;
        Some(Engine { id: info.id, title: info.title, revision, has_load })
    }

    /// Returns the revision that it has among some others.
    fn revision_in(&self, theirs: &Revisions) -> Option<u32> {
        let load = if self.has_load { theirs.get(LOAD)? } else { 0 };
        let named = theirs.get(self.id)?;
        let next = named.saturating_add(1);
        let revision = if changes_no_run(self.id, next) { next } else { named };
        Some(revision.saturating_add(load))
    }

    /// Returns a remark if a student has worked on another revision of it.
    pub fn difference(&self, theirs: &Revisions) -> Option<String> {
        let Engine { title, revision, .. } = *self;
        let theirs = self.revision_in(theirs)?;
        let age = if theirs < revision { "an older" } else { "a newer" };
        (theirs != revision).then(|| {
            format!("the link is from {age} revision of {title}: {theirs}, graded with {revision}")
        })
    }
}
