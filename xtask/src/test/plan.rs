//! The parts of the suite, and which of them a command line selects.

use crate::Stop;
use crate::arguments::{self, Arguments};

/// A part of the suite. Each can run alone, so workflows run them as parallel jobs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// Formatting, lints and types.
    Lints,
    /// Unit tests, native tests, every scenario and lesson, and short fuzzing.
    Native,
    /// The main journeys through the page, in Chromium.
    Journeys,
    /// The API docs, and the lints of the workflows and of the search's benchmark.
    MoreLints,
    /// The release page with its budget, and what releases have promised of it.
    Release,
    /// Every test of the release page, in all browsers.
    Browsers,
    /// A build with Wasmtime: its lints, long fuzzing, and the native tests with the slow ones.
    Long,
}

const NAMES: [(&str, Part); 7] = [
    ("lints", Part::Lints),
    ("native", Part::Native),
    ("journeys", Part::Journeys),
    ("more-lints", Part::MoreLints),
    ("release", Part::Release),
    ("browsers", Part::Browsers),
    ("long", Part::Long),
];

/// What `cargo xtask test` runs without options.
const DEFAULT: [Part; 3] = [Part::Lints, Part::Native, Part::Journeys];

#[derive(Debug, PartialEq, Eq)]
pub struct Plan {
    parts: Vec<Part>,
    /// False if the browser tests take the page of the last build.
    pub builds_page: bool,
    /// Filters for the names of the browser tests' files; empty for all.
    pub names: Vec<String>,
}

impl Plan {
    pub fn read(mut arguments: Arguments) -> Result<Plan, Stop> {
        let mut parts = Vec::new();
        if arguments.flag("--all") {
            parts.extend(NAMES.map(|(_, part)| part));
        }
        if let Some(list) = arguments.value("--only")? {
            if !parts.is_empty() {
                return Err(Stop::Usage("--all and --only exclude each other".to_owned()));
            }
            for name in list.split(',') {
                parts.push(part(name)?);
            }
        }
        if arguments.flag("--native") {
            parts.extend([Part::Lints, Part::Native]);
        }
        let builds_page = !arguments.flag("--no-build");
        let mut names = Vec::new();
        if arguments.flag("--browser") {
            parts.push(Part::Browsers);
            names = arguments.names();
        }
        arguments.finish()?;
        if parts.is_empty() {
            parts.extend(DEFAULT);
        }
        Ok(Plan { parts, builds_page, names })
    }

    pub fn has(&self, part: Part) -> bool {
        self.parts.contains(&part)
    }

    /// Returns true if it has more than lints.
    pub fn has_tests(&self) -> bool {
        self.parts.iter().any(|part| !matches!(part, Part::Lints | Part::MoreLints))
    }
}

fn part(name: &str) -> Result<Part, Stop> {
    match NAMES.iter().find(|(known, _)| *known == name) {
        Some((_, part)) => Ok(*part),
        None => {
            let known = NAMES.iter().map(|(known, _)| *known);
            Err(Stop::Usage(arguments::unknown("part", name, known)))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::project_root;

    fn read(line: &str) -> Result<Plan, String> {
        let words = line.split_whitespace().map(str::to_string).collect();
        Plan::read(Arguments::new(words)).map_err(|stop| format!("{stop:?}"))
    }

    #[test]
    fn options_select_the_parts() {
        assert_eq!(read("").unwrap().parts, DEFAULT);
        assert_eq!(read("--all").unwrap().parts.len(), NAMES.len());
        assert_eq!(read("--only long,lints").unwrap().parts, [Part::Long, Part::Lints]);
        let names = vec!["embed".to_string()];
        let one_file = Plan { parts: vec![Part::Browsers], builds_page: false, names };
        assert_eq!(read("--browser embed --no-build"), Ok(one_file));
    }

    #[test]
    fn wrong_options_are_explained() {
        assert!(read("--only lint").unwrap_err().contains("did you mean `lints`?"));
        assert!(read("--only long --all").unwrap_err().contains("exclude each other"));
        assert!(read("embed").unwrap_err().contains("unexpected `embed`"));
    }

    #[test]
    fn the_jobs_of_the_workflow_have_every_part() {
        let workflow = project_root().join(".github/workflows/ci.yml");
        let workflow = std::fs::read_to_string(workflow).unwrap();
        let jobs = workflow.lines().filter_map(|line| line.trim().strip_prefix("- only: "));
        let mut listed: Vec<&str> = jobs.flat_map(|job| job.split(',')).collect();
        let mut all = NAMES.map(|(name, _)| name);
        listed.sort();
        all.sort();
        assert_eq!(listed, all);
    }
}
