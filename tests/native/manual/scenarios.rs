//! The scenarios and lessons of the manual pass, and those that it names exist.

use interleave::lesson;
use interleave::protocols::{CATALOG, Entry};
use interleave::scenario::link::{self, Target};
use interleave::scenario::{library, parse, run};

use super::{check_all, demand};

#[test]
fn scenarios_meet_their_expectations_also_within_lessons() {
    check_all(
        5,
        |page| {
            let texts = page.blocks.iter().map(|(_, text)| text.as_str());
            texts.filter(|text| text.lines().any(|line| line == "interleave 1")).collect()
        },
        |_, text| {
            if lesson::course::is_course(text) {
                let course = lesson::course::read(text, lesson::library::TEXTS);
                let problems = course.map_or_else(|problems| problems, |course| course.review());
                return demand(problems.is_empty(), &format!("{problems:?}"));
            }
            if !text.starts_with("---") {
                return passes(text);
            }
            let lesson = lesson::read::read("example", text).map_err(|error| error.to_string())?;
            lesson.steps.iter().try_for_each(|step| passes(&step.scenario))
        },
    );
}

fn passes(text: &str) -> Result<(), String> {
    let parsed = parse(text);
    let scenario = parsed.scenario.ok_or(format!("{:?}", parsed.diagnostics))?;
    let failures = run::run(&scenario)?.failures();
    demand(failures.is_empty(), &failures.join("; "))
}

#[test]
fn links_to_scenarios_and_lessons_open() {
    check_all(
        8,
        |page| {
            let words = page.text.split(|c: char| c.is_whitespace() || "`\"')".contains(c));
            let links = words.filter_map(|word| Some(&word[word.find("#/")?..]));
            // The others only show the form of a link.
            links.filter(|link| !link.contains(['<', '…']) && !link.ends_with('/')).collect()
        },
        |_, text| {
            if ["#/course", "#/grade"].contains(&text) {
                return Ok(());
            }
            if text.starts_with(lesson::practice::PREFIX) {
                return lesson::practice::Round::at(text, 1).map(drop);
            }
            if let Some(rest) = text.strip_prefix("#/write") {
                let id = rest.trim_start_matches('/');
                return demand(["", "ID"].contains(&id) || is_lesson(id), "no such lesson");
            }
            match link::decode(text).map_err(|error| error.to_string())?.target {
                Target::Lesson(id) => demand(is_lesson(&id), "no such lesson"),
                _ => link::open(text).map(drop).map_err(|error| error.to_string()),
            }
        },
    );
}

fn is_lesson(id: &str) -> bool {
    lesson::library::TEXTS.iter().any(|(known, _)| *known == id)
}

#[test]
fn named_scenarios_are_in_the_library() {
    let is_id = |span: &&str| {
        let prefix = |entry: &Entry| entry.info.id.replace('_', "-") + "-";
        CATALOG.iter().any(|entry| span.starts_with(&prefix(entry))) && !span.contains(['.', ' '])
    };
    check_all(
        80,
        |page| page.spans.iter().map(String::as_str).filter(is_id).collect(),
        |_, id| {
            let is_problem = lesson::practice::kinds().any(|kind| kind.id == id);
            demand(library::find(id).is_some() || is_lesson(id) || is_problem, "no such scenario")
        },
    );
}

/// The test of links checks that their files exist.
#[test]
fn each_misconception_links_to_a_lesson_or_scenario() {
    check_all(
        20,
        |page| match page.path.ends_with("misconceptions.md") {
            true => page.text.split("\n- ").skip(1).collect(),
            false => vec![],
        },
        |_, item| {
            let folders = ["/crates/lesson/lessons/", "/crates/scenario/library/"];
            demand(folders.iter().any(|folder| item.contains(folder)), "no lesson or scenario")
        },
    );
}
