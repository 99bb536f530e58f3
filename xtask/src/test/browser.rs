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
use std::path::PathBuf;

const FOLDER: &str = "tests/browser";
const EXTENSION: &str = ".test.mjs";

/// The files with the main journeys. They also pass on a development build, which has no parts.
const JOURNEYS: &[&str] =
    &["home", "laboratory", "transport", "intervene", "script", "share", "lesson"];

/// The files that check the budget and the parts of the release page, and what releases have promised.
const RELEASE: &[&str] = &["engines", "stored", "link_revisions", "embed", "scorm"];

/// Where the development build for the journeys goes, so that it is never deployed by mistake.
const DEVELOPMENT_PAGE: &str = "target/journeys";

/// The browser tests of a plan.
pub struct Tests {
    /// True if they need the release page. The journeys then use it too.
    pub is_release: bool,
    files: Vec<String>,
    browser: PathBuf,
}

impl Tests {
    /// Returns `None` if the plan has no browser tests.
    pub fn of(plan: &Plan) -> Result<Option<Tests>, Failure> {
        let mut names: Vec<String> = Vec::new();
        if plan.has(Part::Journeys) {
            names.extend(JOURNEYS.iter().map(|name| name.to_string()));
        }
        if plan.has(Part::Release) {
            names.extend(RELEASE.iter().map(|name| name.to_string()));
        }
        if plan.has(Part::Browsers) {
            names.extend(files_with(&plan.names)?);
        }
        if names.is_empty() {
            return Ok(None);
        }
        names.sort();
        names.dedup();
        Ok(Some(Tests {
            is_release: plan.has(Part::Release) || plan.has(Part::Browsers),
            files: names.iter().map(|name| format!("{FOLDER}/{name}{EXTENSION}")).collect(),
            browser: setup::browser()?,
        }))
    }

    /// Returns true if the page was built.
    pub fn build_page(&self, tools: &PageTools, suite: &mut Suite) -> bool {
        if self.is_release {
            return suite.step("release page", || page::build_dist(tools, true, None));
        }
        let mut trunk = tools.trunk("build");
        trunk.args(["--dist", DEVELOPMENT_PAGE]).env("CARGO_INCREMENTAL", "0");
        suite.run("development page", &mut trunk)
    }

    pub fn run(&self, suite: &mut Suite) {
        let mut node = command("node", &["tests/browser/run.mjs"]);
        node.args(self.files.iter().map(|file| run::project_root().join(file)));
        node.env("INTERLEAVE_BROWSER", &self.browser).env("INTERLEAVE", native::program());
        if !self.is_release {
            node.env("INTERLEAVE_DIST", DEVELOPMENT_PAGE);
        }
        suite.tests("browser tests", &mut node, node_tally);
    }
}

/// Returns the names of the files that contain one of the filters, or of all if there is none.
fn files_with(filters: &[String]) -> Result<Vec<String>, Failure> {
    let entries = fs::read_dir(run::project_root().join(FOLDER))
        .map_err(|error| Failure::new(format!("{FOLDER} cannot be read: {error}")))?;
    let mut names = Vec::new();
    for entry in entries.flatten() {
        let file = entry.file_name().to_string_lossy().into_owned();
        let is_wanted = filters.is_empty() || filters.iter().any(|part| file.contains(part));
        if let Some(name) = file.strip_suffix(EXTENSION).filter(|_| is_wanted) {
            names.push(name.to_string());
        }
    }
    if names.is_empty() {
        let filters = filters.join(" or ");
        return Err(Failure::new(format!("no *{EXTENSION} of {FOLDER} has a name with {filters}")));
    }
    Ok(names)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_files_of_the_journeys_and_of_the_release_exist() {
        let all = files_with(&[]).unwrap();
        for name in JOURNEYS.iter().chain(RELEASE) {
            assert!(all.iter().any(|file| file == name), "{name}");
        }
    }
}
