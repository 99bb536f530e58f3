//! Embeds the lessons of `lessons`, the chapters of `course.txt`, and the files of `editions`.

use std::path::{Path, PathBuf};

use interleave_embed::{content, fail, files, read, slice, stem, texts, write};

/// The last edition in which code passed a task whenever no run had a violation.
const LAST_LENIENT: usize = 6;

fn main() {
    let mut lessons = files(Path::new("lessons"), "md");
    let chapters = chapters(Path::new("course.txt"), &lessons);
    write("course.rs", &slice(chapters.iter().map(Chapter::code)));
    let paths = chapters.iter().flat_map(|chapter| &chapter.paths);
    write("paths.rs", &slice(paths.map(|entry| format!("{entry:?}"))));
    let course: Vec<&String> = chapters.iter().flat_map(|chapter| &chapter.lessons).collect();
    lessons.sort_by_key(|file| course.iter().take_while(|id| ***id != stem(file)).count());
    let lesson = |id: &str, text: &str| format!("({id:?}, {text})");
    write("lessons.rs", &texts(&lessons, lesson));
    write_editions();
}

/// Writes the index of the editions apart from their texts, which the page loads on demand.
fn write_editions() {
    let (mut index, mut links, mut lenient) = (Vec::new(), Vec::new(), Vec::new());
    for edition in 1..=files(Path::new("editions"), "txt").len() {
        let file = PathBuf::from(format!("editions/{edition}.txt"));
        for (line, text) in content(&read(&file)) {
            let [id, fingerprint, link] = text.split(' ').collect::<Vec<_>>()[..] else {
                fail(&file, line, "expected an id, a fingerprint and a link");
            };
            let place = links.len();
            index.push(format!(
                "Kept {{ edition: {edition}, id: {id:?}, fingerprint: {fingerprint:?}, place: {place} }}"
            ));
            links.push(format!("{link:?}"));
            lenient.extend((edition <= LAST_LENIENT).then(|| format!("{fingerprint:?}")));
        }
    }
    write("editions.rs", &slice(index.into_iter()));
    write("lenient.rs", &slice(lenient.into_iter()));
    write("edition_links.rs", &slice(links.into_iter()));
}

#[derive(Default)]
struct Chapter {
    number: usize,
    title: String,
    about: String,
    needs: Vec<usize>,
    lessons: Vec<String>,
    /// Those of its lessons that belong to a subject: the subject, and the lesson.
    paths: Vec<(String, String)>,
}

impl Chapter {
    fn code(&self) -> String {
        let Chapter { number, title, about, needs, lessons, .. } = self;
        format!(
            "Chapter {{ number: {number}, title: {title:?}, about: {about:?}, needs: &{needs:?}, lessons: &{lessons:?} }}"
        )
    }
}

/// Returns the chapters of the course. The head of the file describes its format.
fn chapters(file: &Path, lessons: &[PathBuf]) -> Vec<Chapter> {
    let mut chapters: Vec<Chapter> = Vec::new();
    for (line, text) in content(&read(file)) {
        let (key, value) = text.split_once(": ").unwrap_or_default();
        let value = value.trim().to_string();
        match (key, chapters.split_last_mut()) {
            ("chapter", _) => {
                let number = chapters.len() + 1;
                chapters.push(Chapter { number, title: value, ..Chapter::default() });
            }
            ("about", Some((chapter, _))) => chapter.about = value,
            ("needs", Some((chapter, earlier))) => {
                let Some(needed) = earlier.iter().find(|it| it.title == value) else {
                    fail(file, line, &format!("no earlier chapter has the title `{value}`"));
                };
                chapter.needs.push(needed.number);
            }
            ("lesson", Some((chapter, _))) => {
                let (id, subject) = value.split_once(" | ").unwrap_or((&value, ""));
                if !lessons.iter().any(|lesson| stem(lesson) == id) {
                    fail(file, line, &format!("there is no {id}.md"));
                }
                chapter.lessons.push(id.into());
                chapter.paths.extend((!subject.is_empty()).then(|| (subject.into(), id.into())));
            }
            _ => {
                fail(file, line, "expected `chapter: …`, then `about`, `needs` and `lesson` lines")
            }
        }
    }
    chapters
}
