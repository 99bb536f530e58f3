//! `interleave check`: checks the expectations of scenarios, and plays lessons.

use std::path::{Path, PathBuf};

use clap::Args;
use serde_json::{Value, json};

use super::input::{self, Loaded};
use super::lesson::Depth;
use super::progress::Progress;
use super::{Out, Verdict, course, lesson, properties, remark};
use crate::protocols::blocks::phrases::counted;
use crate::scenario::idle;
use crate::scenario::run::{self, FullReport, Report};

const EXAMPLES: &str = "\
Examples:
  interleave check ping-first
  interleave check my-lesson.md
  interleave check homework/ --json";

/// Check the properties and expectations of scenarios, lessons or courses
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    /// A scenario, a lesson, a course or a folder: folders are searched recursively
    #[arg(value_name = "SCENARIO|DIR", required = true)]
    scenarios: Vec<String>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

/// The maximum number of files from folders.
const MAX_FILES: usize = 10_000;

/// A scenario to check, or a folder that cannot be searched and the reason.
type Found = (String, Option<String>);

/// The result for a scenario.
struct Played {
    report: Report,
    /// The run and the one beside it, each with the words that precede a sentence about it.
    lanes: Vec<(String, FullReport)>,
    warnings: Vec<String>,
}

/// The result for a valid file.
enum Checked {
    Scenario(Box<Played>),
    Lesson(lesson::Checked),
    Course(course::Checked),
}

impl Checked {
    fn verdict(&self) -> Verdict {
        match self {
            Checked::Scenario(played) if played.report.has_failed() => Verdict::Bad,
            Checked::Scenario(played) if played.report.passed() => Verdict::Good,
            Checked::Scenario(_) => Verdict::Undecided,
            Checked::Lesson(lesson) => lesson.verdict(),
            Checked::Course(course) => course.played.verdict(),
        }
    }
}

/// Checks every given scenario and lesson, and those of a given folder. An invalid one does
/// not stop the others.
pub fn run(options: Options, out: &mut Out) -> Result<Verdict, String> {
    let mut found = Vec::new();
    for word in &options.scenarios {
        if !Path::new(word).is_dir() {
            found.push((word.clone(), None));
            continue;
        }
        let before = found.len();
        collect(Path::new(word), &mut found)?;
        if found.len() == before {
            found.push((
                word.clone(),
                Some("there is no `.scenario` file and no lesson in this folder".into()),
            ));
        }
    }

    let (mut verdicts, mut lessons, mut courses) = (Vec::new(), 0, 0);
    let mut reports: Vec<Value> = Vec::new();
    let progress = Progress::bar("Checking", found.len() as u64, "scenarios");
    for (name, why) in &found {
        let checked = match why {
            Some(why) => Err(vec![format!("{name}: {why}")]),
            None => check(name, &progress),
        };
        match &checked {
            Ok(Checked::Scenario(_)) => {}
            Ok(Checked::Lesson(_)) => lessons += 1,
            Ok(Checked::Course(_)) => courses += 1,
            Err(errors) => errors.iter().for_each(|error| remark(error)),
        }
        let verdict = checked.as_ref().map_or(Verdict::Invalid, Checked::verdict);
        verdicts.push(verdict);
        match (options.json, &checked) {
            (true, _) => {
                reports.push_mut(as_json(name, &checked))["result"] = verdict.word().into()
            }
            (false, Ok(Checked::Scenario(played))) => print(name, played, out),
            (false, Ok(Checked::Lesson(lesson))) => lesson.print(name, out),
            (false, Ok(Checked::Course(course))) => course.print(name, out),
            (false, Err(_)) => {}
        }
        out.finish()?;
        progress.describe(|| "Checking".to_string());
        progress.advance();
    }

    if options.json {
        out.json(&Value::Array(reports));
    } else if found.len() > 1 {
        let count = |verdict| verdicts.iter().filter(|it| **it == verdict).count();
        let others = [Verdict::Undecided, Verdict::Invalid].into_iter().filter(|it| count(*it) > 0);
        let rest: String = others.map(|it| format!(", {} {}", count(it), it.word())).collect();
        let all = match (found.len() - lessons, lessons) {
            _ if courses > 0 => format!("{} files", found.len()),
            (scenarios, 0) => format!("{scenarios} scenarios"),
            (0, lessons) => format!("{lessons} lessons"),
            _ => format!("{} scenarios and lessons", found.len()),
        };
        out.line(format!("{all}, {} with failures{rest}", count(Verdict::Bad)));
    }
    Ok(verdicts.into_iter().max().unwrap_or(Verdict::Good))
}

fn check(name: &str, progress: &Progress) -> Result<Checked, Vec<String>> {
    let input = match input::load_any(name)? {
        Loaded::Scenario(input) => input,
        Loaded::Lesson(text) => {
            return Ok(Checked::Lesson(lesson::check(&text, Depth::Code, progress)));
        }
        Loaded::Course(text) => {
            return Ok(Checked::Course(course::check(&text, Depth::Code, progress)));
        }
    };
    let scenario = &input.scenario;
    let reports = run::run_lanes(scenario).map_err(|error| vec![format!("{name}: {error}")])?;
    let report = run::joined(scenario, &reports);
    let beside = scenario.beside.iter().map(|lane| format!("{} beside: ", lane.entry.info.id));
    let lanes: Vec<_> = std::iter::once(String::new()).chain(beside).zip(reports).collect();

    let mut warnings = scenario.warnings();
    warnings.extend(input.warning.iter().map(|warning| warning.text.clone()));
    for (lane, report) in &lanes {
        let idle = report.idle_actions.iter().map(idle::action_warning);
        warnings.extend(idle.map(|warning| format!("{lane}{warning}")));
        warnings.extend(report.collapse.iter().map(|warning| format!("{lane}{warning}")));
    }
    warnings.iter().for_each(|warning| remark(&format!("{name}: warning: {warning}")));
    Ok(Checked::Scenario(Box::new(Played { report, lanes, warnings })))
}

fn print(name: &str, Played { report, lanes, .. }: &Played, out: &mut Out) {
    let failures = report.failures();
    for failure in &failures {
        out.line(format!("{name}: {failure}"));
    }
    if !report.has_failed() {
        let beside = report.beside.as_ref().map(|(_, report)| report);
        let count = report.outcomes.len() + beside.map_or(0, |report| report.outcomes.len());
        let steps = report.steps + beside.map_or(0, |report| report.steps);
        let (expectations, steps) = (counted(count as u64, "expectation"), counted(steps, "step"));
        let verdict = if report.passed() { Verdict::Good } else { Verdict::Undecided };
        out.line(format!("{name}: {}; {expectations}, {steps}", verdict.word()));
    }
    for (lane, report) in lanes {
        for sentence in report.full_verdicts.iter().filter_map(|verdict| verdict.not_promised()) {
            out.line(format!("{name}: {lane}{sentence}"));
        }
    }
}

fn as_json(name: &str, checked: &Result<Checked, Vec<String>>) -> Value {
    match checked {
        Ok(Checked::Lesson(lesson)) => lesson.as_json(name),
        Ok(Checked::Course(course)) => course.as_json(name),
        Ok(Checked::Scenario(played)) => {
            let Played { report, lanes, warnings } = &**played;
            let properties =
                |lane: usize| lanes.get(lane).map(|(_, it)| properties::as_json(&it.full_verdicts));
            json!({
                "name": name,
                "passed": report.passed(),
                "failures": report.failures(),
                "warnings": warnings,
                "properties": properties(0),
                "properties_beside": properties(1),
                "steps": report.steps,
                "digest": format!("{:016x}", report.digest),
            })
        }
        Err(errors) => json!({ "name": name, "passed": false, "failures": [], "errors": errors }),
    }
}

/// Collects the `.scenario` files and lessons of a folder and its subfolders, in order of their names.
fn collect(folder: &Path, found: &mut Vec<Found>) -> Result<(), String> {
    let entries = std::fs::read_dir(folder);
    let paths = entries.and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    let mut paths: Vec<PathBuf> = paths.unwrap_or_else(|error| {
        found.push((folder.display().to_string(), Some(error.to_string())));
        Vec::new()
    });
    paths.sort();
    for path in paths {
        if path.is_dir() && !path.is_symlink() {
            collect(&path, found)?;
        } else if path.extension().is_some_and(|ending| ending.eq_ignore_ascii_case("scenario"))
            || lesson::is_file(&path)
        {
            if found.len() >= MAX_FILES {
                return Err(format!("too many scenarios; check at most {MAX_FILES} at once"));
            }
            found.push((path.to_string_lossy().into_owned(), None));
        }
    }
    Ok(())
}
