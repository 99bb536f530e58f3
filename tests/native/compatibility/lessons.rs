//! Lesson files, lesson links, result links and SCORM packages of the releases keep working.
//!
//! A link holds the whole file of a lesson, so `tests/links/lessons` stores both.

use std::fs;
use std::path::Path;

use interleave::lesson::export::{self, Source};
use interleave::lesson::judge::Condition;
use interleave::lesson::sharing::StudentCopy;
use interleave::lesson::{self, Answers, Task, grade, hand_in, library, link, own};
use interleave::scenario::parse;
use serde_json::Value;

use super::{RELEASES, interleave, links, none, path, printed, read};

/// Stands for `interleave.html`.
pub const LABORATORY: &str = r#"<meta charset="utf-8" /><script type="importmap">"#;

/// Returns the ids and the files of a release's lessons.
pub fn files(release: &str) -> Vec<(String, String)> {
    let file = |(id, link): (String, String)| {
        let text = link::decode(&link).expect(&id).expect(&id);
        (id, text)
    };
    links(&format!("lessons/{release}")).into_iter().map(file).collect()
}

/// Gives every lesson file to the page's reader and export, to `check` and to `link`. The page's
/// Share refuses the same lessons as `link`.
#[test]
fn every_released_lesson_file_passes_check_and_gets_a_link() {
    let mut wrong = Vec::new();
    for release in RELEASES.iter().filter(|release| release.lessons > 0) {
        let files = files(release.commit);
        assert_eq!(files.len(), release.lessons, "{}", release.commit);
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(release.commit);
        fs::create_dir_all(&folder).expect("a writable folder");
        for (id, text) in files {
            let file = folder.join(format!("{id}.md"));
            fs::write(&file, &text).expect("a writable folder");
            if let Err(why) = opens(&id, &text, file.to_str().expect("a path in UTF-8")) {
                wrong.push(format!("{} {id}: {why}", release.commit));
            }
        }
    }
    none("released lessons that do not open", &wrong);
}

/// The part of the test above that is quick without Wasmtime: `check` runs a code task many times.
/// It also leaves out the files that are unchanged today, which the tests of our lessons check.
#[test]
fn the_released_lesson_files_without_code_open() {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("without-code.md");
    for release in RELEASES.iter().filter(|release| release.lessons > 0) {
        for (id, text) in files(release.commit) {
            if library::TEXTS.contains(&(&id, &text)) || has_code_task(&text) {
                continue;
            }
            fs::write(&file, &text).expect("a writable folder");
            let opened = opens(&id, &text, file.to_str().expect("a path in UTF-8"));
            assert_eq!(opened, Ok(()), "{} {id}", release.commit);
        }
    }
}

fn has_code_task(markdown: &str) -> bool {
    own::read(markdown).expect("a lesson").steps.iter().any(|step| step.has_code_task())
}

fn opens(id: &str, text: &str, file: &str) -> Result<(), String> {
    if library::TEXTS.iter().all(|(known, _)| *known != id) {
        return Err("the course has lost this id".to_string());
    }
    let lesson = own::read(text).map_err(|problem| format!("the page's reader says {problem}"))?;
    export::scorm(LABORATORY, &lesson, &Source { markdown: text.to_string(), id: None })?;

    let checked: Value = serde_json::from_str(&printed(["check", file, "--json"])).expect("JSON");
    let headings = text.lines().filter(|line| line.starts_with("## ")).count();
    if checked[0]["passed"] != true || checked[0]["lesson_steps"] != headings {
        return Err(format!("it has {headings} steps, and `check` says {checked}"));
    }
    let linked = interleave(["link", file]);
    match link::decode(&String::from_utf8_lossy(&linked.stdout)) {
        Some(Ok(carried)) if carried == StudentCopy::of(text).text => Ok(()),
        _ => Err(format!("`link` says {}", String::from_utf8_lossy(&linked.stderr))),
    }
}

#[test]
fn a_lesson_file_is_read_with_all_its_steps() {
    let lesson = lesson::read::read("stored", &read("tests/releases/lesson.md")).expect("a lesson");
    let mut tasks = String::new();
    for step in &lesson.steps {
        assert!(parse(&step.scenario).scenario.is_some(), "{}", step.title);
        let (letter, conditions) = match &step.task {
            Task::Read => ('r', Vec::new()),
            Task::Explore(_) => ('f', Vec::new()),
            Task::Exercise(exercise) => ('e', vec![exercise.done_when.clone()]),
            Task::Predict(prediction) => match &prediction.answers {
                Answers::Choices(all) => ('p', all.iter().map(|it| it.when.clone()).collect()),
                Answers::Server(_) => ('p', Vec::new()),
            },
        };
        tasks.push(letter);
        for condition in conditions {
            Condition::read(&step.scenario, &condition).expect("a condition");
        }
    }
    assert_eq!(tasks, "rprreppefr");
}

/// e288a2b7 had no limits on size.
#[test]
fn a_lesson_file_that_is_too_long_for_a_link_passes_check() {
    let step = format!("## Another step\n{}", "A line of text.\n\n".repeat(60));
    let text = read("tests/releases/lesson.md") + &step.repeat(190);
    assert!(text.len() > 150_000 && text.lines().count() > 20_000);
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("long.md");
    fs::write(&file, text).expect("a writable folder");
    let checked = printed(["check", file.to_str().expect("a path in UTF-8"), "--json"]);
    let checked: Value = serde_json::from_str(&checked).expect("JSON");
    assert!(checked[0]["passed"] == true && checked[0]["lesson_steps"] == 200, "{checked}");
}

/// Checks `tests/links/results`, whose lines are the id of a lesson, its id in the browser's
/// storage, a mark for each task, and a result link. `-` marks a task without an answer.
#[test]
fn every_released_result_link_gets_the_same_marks() {
    let (mut lessons, mut wrong, mut count) = (Vec::new(), Vec::new(), 0);
    for release in RELEASES.iter().filter(|release| release.lessons > 0) {
        lessons.extend(files(release.commit));
        let results = path(&format!("tests/links/results/{}.txt", release.commit));
        for line in fs::read_to_string(results).unwrap_or_default().lines() {
            let [id, stored_id, marks, link] = line.split(' ').collect::<Vec<_>>()[..] else {
                panic!("expected four words: {line}");
            };
            let (_, text) = lessons.iter().rfind(|(known, _)| known == id).expect(id);
            count += 1;
            // These take minutes without Wasmtime. `homework.rs` has a short task of that release.
            if !cfg!(feature = "wasmtime") && release.commit == "4de98575" && has_code_task(text) {
                continue;
            }
            let now = graded(text, link);
            if now != Ok((stored_id.to_string(), marks.to_string())) {
                wrong.push(format!("{id}: expected {stored_id} {marks}, found {now:?}"));
            }
        }
    }
    assert!(count >= 77 + 86 + 100, "only {count} result links");
    none("result links that are graded differently", &wrong);
}

/// Returns the id under which the browser stores a lesson's results, and the marks of a link.
fn graded(markdown: &str, link: &str) -> Result<(String, String), String> {
    let lesson = own::read(markdown).map_err(|problem| problem.to_string())?;
    let results = hand_in::find_all(link).pop().ok_or("no result link")??;
    let marks = grade::grade(&lesson, &results)?.marks.into_iter();
    let marks = marks.map(|mark| mark.map_or('-', |right| if right { '1' } else { '0' }));
    Ok((lesson.id, marks.collect()))
}

#[test]
fn grade_prints_the_released_table() {
    let table = printed(["grade", "homework/lesson.md", "homework/hand-ins.txt"]);
    assert_eq!(table, read("tests/releases/homework/grades.csv"));
}

/// A learning platform keeps its students' results when a package is replaced by one with the same
/// identifiers and files.
#[test]
fn a_scorm_package_is_made_again_with_the_same_manifest() {
    let source = source(&read("tests/releases/scorm/head.html"));
    let lesson = own::read(&source.markdown).expect("a lesson");
    let package = export::scorm(LABORATORY, &lesson, &source).expect("a package");
    assert_eq!(manifest(&package), read("tests/releases/scorm/imsmanifest.xml"));
}

/// Returns the lesson or the course in the head of an exported page.
pub fn source(head: &str) -> Source {
    let json = head.split_once("application/json\">").and_then(|(_, rest)| rest.split_once('<'));
    serde_json::from_str(json.expect("a source").0).expect("a source")
}

/// Returns the manifest of a package.
pub fn manifest(package: &[u8]) -> String {
    let archive = rawzip::ZipArchive::from_slice(package).expect("a zip file");
    let first = archive.entries().next_entry().expect("a directory").expect("a file");
    let packed = archive.get_entry(first.wayfinder()).expect("the manifest");
    let manifest = miniz_oxide::inflate::decompress_to_vec(packed.data()).expect("deflate");
    String::from_utf8(manifest).expect("text")
}
