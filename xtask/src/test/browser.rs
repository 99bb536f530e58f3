//! The tests of the page in browsers.

use super::command;
use super::native;
use super::plan::{Part, Plan};
use super::suite::Suite;
use super::tally::node_tally;
use crate::page;
use crate::run::{self, Failure};
use crate::setup::{self, PageTools};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const FOLDER: &str = "tests/browser";
const EXTENSION: &str = ".test.mjs";

/// A file with main journeys calls this function of `support.mjs`.
const JOURNEY: &str = "journey(";

/// The files that check the budget and the parts of the release page, and what releases have promised.
const RELEASE: &[&str] = &["engines", "stored", "editions", "link_revisions", "embed", "scorm"];

/// Where the development build for the journeys goes, so that it is never deployed by mistake.
const DEVELOPMENT_PAGE: &str = "target/journeys";

/// The browser tests of a plan.
pub struct Tests {
    /// True if they need the release page. The journeys then use it too.
    pub is_release: bool,
    /// The files whose journeys run.
    journeys: Vec<PathBuf>,
    /// The files that run whole.
    files: Vec<PathBuf>,
    browser: PathBuf,
}

impl Tests {
    /// Returns `None` if the plan has no browser tests.
    pub fn of(plan: &Plan) -> Result<Option<Tests>, Failure> {
        let mut files = Vec::new();
        if plan.has(Part::Release) {
            files.extend(RELEASE.iter().map(|name| file_named(name)));
        }
        if plan.has(Part::Browsers) {
            files.extend(files_with(&plan.names)?);
        }
        files.sort();
        files.dedup();
        let mut journeys = Vec::new();
        if plan.has(Part::Journeys) {
            journeys = files_with(&[])?;
            journeys.retain(|file| has_journeys(file) && !files.contains(file));
        }
        if files.is_empty() && journeys.is_empty() {
            return Ok(None);
        }
        let is_release = !files.is_empty();
        Ok(Some(Tests { is_release, journeys, files, browser: setup::browser()? }))
    }

    /// Returns true if the page was built.
    pub fn build_page(&self, tools: &PageTools, suite: &mut Suite) -> bool {
        if self.is_release {
            return suite.step("release page", || {
                page::build_dist(tools, true, &page::Addresses::default())
            });
        }
        let mut trunk = tools.trunk("build");
        trunk.args(["--dist", DEVELOPMENT_PAGE]).env("CARGO_INCREMENTAL", "0");
        suite.run("development page", &mut trunk)
    }

    pub fn run(&self, suite: &mut Suite) {
        if !self.journeys.is_empty() {
            let mut node = self.node(&self.journeys);
            suite.tests("journeys", node.env("INTERLEAVE_ONLY_JOURNEYS", "1"), node_tally);
        }
        if !self.files.is_empty() {
            suite.tests("browser tests", &mut self.node(&self.files), node_tally);
        }
    }

    fn node(&self, files: &[PathBuf]) -> Command {
        let mut node = command("node", &["tests/browser/run.mjs"]);
        node.args(files);
        node.env("INTERLEAVE_BROWSER", &self.browser).env("INTERLEAVE", native::program());
        if !self.is_release {
            node.env("INTERLEAVE_DIST", DEVELOPMENT_PAGE);
        }
        node
    }
}

fn file_named(name: &str) -> PathBuf {
    run::project_root().join(FOLDER).join(format!("{name}{EXTENSION}"))
}

fn has_journeys(file: &Path) -> bool {
    fs::read_to_string(file).is_ok_and(|source| source.contains(JOURNEY))
}

/// Returns the files whose names contain one of the filters, or all if there is none.
fn files_with(filters: &[String]) -> Result<Vec<PathBuf>, Failure> {
    let entries = fs::read_dir(run::project_root().join(FOLDER))
        .map_err(|error| Failure::new(format!("{FOLDER} cannot be read: {error}")))?;
    let mut files = Vec::new();
    for entry in entries.flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        let is_wanted = filters.is_empty() || filters.iter().any(|part| name.contains(part));
        if is_wanted && name.ends_with(EXTENSION) {
            files.push(entry.path());
        }
    }
    if files.is_empty() {
        let filters = filters.join(" or ");
        return Err(Failure::new(format!("no *{EXTENSION} of {FOLDER} has a name with {filters}")));
    }
    files.sort();
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_files_of_the_release_exist() {
        for name in RELEASE {
            assert!(file_named(name).is_file(), "{name}");
        }
    }

    #[test]
    fn a_file_with_journeys_is_recognized() {
        assert!(has_journeys(&file_named("page")));
        assert!(!has_journeys(&file_named("engines")));
    }
}
