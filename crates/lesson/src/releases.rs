//! How the tasks ran in each release, so that a correction of an engine takes no student's mark.
//!
//! A file of the folder `releases` begins with the revisions of that release, as a result link names
//! them. Each further line is the fingerprint of a kept lesson, and that of each task's run.

use super::attempt::Attempt;
use super::revisions::{Engine, Revisions};
use super::runs::scenario_of;
use super::{Step, Task, editions};
use interleave_scenario::FullScenario;
use interleave_scenario::link::{Comparison, Fingerprint};

const FILES: &[&str] = include!(concat!(env!("OUT_DIR"), "/releases.rs"));

/// A release whose result links name their revisions.
pub(crate) struct Release {
    pub revisions: Revisions,
    runs: String,
}

impl Release {
    /// All of them.
    pub fn all() -> Vec<Release> {
        FILES.iter().filter_map(|file| Release::read(file)).collect()
    }

    pub fn read(file: &str) -> Option<Release> {
        let (revisions, runs) = file.split_once('\n')?;
        Some(Release { revisions: serde_json::from_str(revisions).ok()?, runs: runs.into() })
    }

    /// Returns true if the engine has changed the run of a task since this release. If the record
    /// lacks that run or its end, a higher revision is enough.
    pub fn ran_otherwise(&self, fingerprint: &str, task: usize, step: &Step) -> bool {
        if !Engine::of(step).is_some_and(|engine| engine.is_newer_than(&self.revisions)) {
            return false;
        }
        let line = self.runs.lines().find_map(|line| line.strip_prefix(fingerprint));
        let recorded = line.and_then(|line| Fingerprint::read(line.split_whitespace().nth(task)?));
        let comparison = recorded.and_then(|recorded| Some(recorded.compare(&deciding_run(step)?)));
        comparison != Some(Comparison::Same)
    }
}

/// Returns the file for a release of this program.
pub fn record() -> Result<String, String> {
    let mut file = serde_json::to_string(&Revisions::of_all()).map_err(|it| it.to_string())?;
    for kept in editions::ALL {
        let lesson = kept.lesson()?;
        file.extend(["\n", kept.fingerprint]);
        for step in lesson.tasks() {
            file.extend([" ", &recorded_run(&lesson.steps[step])]);
        }
    }
    Ok(file + "\n")
}

/// The word for a task in such a file. It is `-` for code, which no single run decides.
pub(crate) fn recorded_run(step: &Step) -> String {
    let fingerprint = deciding_run(step).and_then(|run| Fingerprint::of(&run));
    fingerprint.map_or("-".to_string(), |it| it.to_string().replace('&', ""))
}

/// The scenario that decides a prediction, or that of an exercise's own solution.
fn deciding_run(step: &Step) -> Option<FullScenario> {
    let mut full = scenario_of(step).ok()?;
    let scenario = &mut full.scenario;
    (scenario.beside, scenario.until) = (None, step.ends_at());
    if let Task::Exercise(exercise) = &step.task {
        let (_, run) = exercise.replay(step, &Attempt::solution(step, exercise).ok()?).ok()?;
        (scenario.setup, scenario.until) = (run.setup().clone(), run.now());
    }
    Some(full)
}
