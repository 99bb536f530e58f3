//! Prepares an own lesson or course for its students.
//!
//! The author's file gets the lines by which a later correction keeps the students' results. The
//! students' copy leaves out what the page never shows them.

use super::course::outline::{Item, Kind, Outline};
use super::course::{self, is_course};
use super::read::{is_comment, prose_without_comments, with_identity, without_private_parts};
use super::version::Version;
use super::{FullLesson, id, own};
use interleave_scenario::diagnostic::quote;

/// What students get of a lesson or a course.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StudentCopy {
    /// Its text.
    pub text: String,
    /// The titles of the tasks that are new or changed since the version that was shared last.
    pub changed: Vec<String>,
    /// The titles of the code tasks whose solutions it holds, because a later step needs them.
    pub solved: Vec<String>,
}

impl StudentCopy {
    /// Makes the copy of an author's file. The library must be loaded if the file names its scenarios.
    pub fn of(file: &str) -> StudentCopy {
        let mut copy = StudentCopy::default();
        let mut parts = Parts::of(file);
        for (item, lesson) in parts.lessons() {
            let title = |step: usize| lesson.steps[step].title.clone();
            let (text, needed) = without_private_parts(&item.text, &lesson);
            copy.solved.extend(needed.into_iter().map(title));
            let changed = lesson.shared.last().map(|last| lesson.changed_since(last));
            copy.changed.extend(changed.into_iter().flatten().map(title));

            // Students may have results in the earlier versions, and in the author's own.
            let (mut earlier, theirs) = (lesson.shared.clone(), own::reading(&text).lesson);
            add(&mut earlier, lesson.version());
            earlier.retain(|version| version.fingerprint != theirs.fingerprint());
            item.text = match earlier == lesson.shared {
                true => text,
                false => with_identity(&text, lesson.has_id.then_some(&lesson.id), &earlier),
            };
        }
        parts.remove_comments();
        StudentCopy { text: parts.write(), ..copy }
    }

    /// What the author should know before sharing it, one sentence each.
    pub fn warnings(&self) -> Vec<String> {
        let list = |titles: &[String]| Vec::from_iter(titles.iter().map(|it| format!("“{it}”")));
        let changed = (!self.changed.is_empty()).then(|| {
            format!(
                "These tasks are new or have changed: {}. If students have the earlier version, \
                 they must answer these again, and keep their other results.",
                list(&self.changed).join(", ")
            )
        });
        let solved = (!self.solved.is_empty()).then(|| {
            format!(
                "Students get the solution of {}, because a later step runs it. To keep it back, \
                 give that step a {} block.",
                list(&self.solved).join(", "),
                quote("js start")
            )
        });
        changed.into_iter().chain(solved).collect()
    }
}

/// Returns an author's text in which each own lesson has an id, and names the versions that were
/// shared before.
///
/// A lesson continues one of the `earlier` texts if it has that lesson's title, or the tasks of one
/// of its versions. The author has edited the last of those texts, so there one task is enough. Any
/// other lesson is new, and gets its id from the `seed`.
pub fn identified(text: &str, earlier: &[String], seed: u64) -> String {
    let mut parts = Parts::of(text);
    let mut lessons = parts.lessons();
    let before = Vec::from_iter(earlier.iter().map(|text| lessons_in(text)));
    let mut taken = Vec::from_iter(before.iter().flatten().map(|lesson| lesson.id.clone()));
    let predecessors = predecessors(&lessons, &before);

    for (place, ((item, lesson), predecessor)) in lessons.iter_mut().zip(predecessors).enumerate() {
        let (id, shared) = match predecessor {
            Some(old) => {
                let mut shared = lesson.shared.clone();
                add_shared(&mut shared, old);
                (if lesson.has_id { &lesson.id } else { &old.id }.clone(), shared)
            }
            None if lesson.has_id && !taken.contains(&lesson.id) => {
                (lesson.id.clone(), lesson.shared.clone())
            }
            // A file that was rewritten into another lesson must not pass for the first.
            None => (id::new(&format!("{place} {}", taken.join(" ")), seed), Vec::new()),
        };
        item.text = with_identity(&item.text, Some(&id), &shared);
        taken.push(id);
    }
    parts.write()
}

/// Returns an author's file in which each own lesson names its present version as shared.
pub fn recorded(file: &str) -> String {
    let mut parts = Parts::of(file);
    for (item, lesson) in parts.lessons() {
        let (copy, _) = without_private_parts(&item.text, &lesson);
        let mut shared = lesson.shared.clone();
        add(&mut shared, own::reading(&copy).lesson.version());
        item.text = with_identity(&item.text, lesson.has_id.then_some(&lesson.id), &shared);
    }
    parts.write()
}

/// Returns an author's file in which each own lesson also names the versions that it has in some
/// `later` files. The last of those counts as the latest.
pub fn with_versions_of(file: &str, later: &[&str]) -> String {
    let later = Vec::from_iter(later.iter().flat_map(|file| lessons_in(file)));
    let mut parts = Parts::of(file);
    for (item, lesson) in parts.lessons() {
        let mut shared = lesson.shared.clone();
        later.iter().filter(|it| it.id == lesson.id).for_each(|it| add_shared(&mut shared, it));
        if shared != lesson.shared {
            item.text = with_identity(&item.text, Some(&lesson.id), &shared);
        }
    }
    parts.write()
}

/// Returns a lesson's file without its id and its earlier versions.
pub fn without_identity(file: &str) -> String {
    with_identity(file, None, &[])
}

/// The ids of the own lessons in a text.
pub fn ids_in(text: &str) -> Vec<String> {
    lessons_in(text).into_iter().map(|full| full.lesson.id).collect()
}

fn lessons_in(text: &str) -> Vec<FullLesson> {
    Parts::of(text).lessons().into_iter().map(|(_, lesson)| lesson).collect()
}

/// Makes a version the last of a list.
fn add(versions: &mut Vec<Version>, version: Version) {
    versions.retain(|known| known.fingerprint != version.fingerprint);
    versions.push(version);
}

/// Adds the versions of a lesson that students may have. Without `shared` lines, it may have been
/// shared as it is.
fn add_shared(versions: &mut Vec<Version>, lesson: &FullLesson) {
    let unnamed = lesson.shared.is_empty().then(|| lesson.version());
    lesson.shared.iter().cloned().chain(unnamed).for_each(|it| add(versions, it));
}

/// Returns the lesson that each one continues, from the first earlier text that has one. The surest
/// signs come first, and no id continues twice.
fn predecessors<'a>(
    lessons: &[(&mut Item, FullLesson)],
    earlier: &'a [Vec<FullLesson>],
) -> Vec<Option<&'a FullLesson>> {
    type Sign = fn(&FullLesson, &FullLesson) -> bool;
    const TITLE: Sign = |new, old| new.title == old.title;
    const CONTENT: Sign = |new, old| {
        let (tasks, before) = (new.version().tasks, old.version());
        let scenario = |it: &FullLesson| it.steps.first().map(|step| step.scenario.clone());
        match tasks.is_empty() && before.tasks.is_empty() {
            true => new.question == old.question || scenario(new) == scenario(old),
            false => tasks.iter().any(|task| before.task(&task.key).is_some()),
        }
    };
    const BOTH: Sign = |new, old| TITLE(new, old) && CONTENT(new, old);
    const WHOLE: Sign = |new, old| {
        let has_all = |all: &Version, of: &Version| {
            !of.tasks.is_empty() && of.tasks.iter().all(|task| all.task(&task.key).is_some())
        };
        let (own, last) = (new.version(), old.version());
        old.shared.iter().chain([&last]).any(|it| has_all(&own, it) || has_all(it, &own))
            || last.tasks.is_empty() && CONTENT(new, old)
    };
    let signs = earlier.iter().zip(1..).flat_map(|(text, number)| {
        let loose = (number == earlier.len()).then_some(CONTENT);
        [BOTH, TITLE, WHOLE].into_iter().chain(loose).map(move |it| (text, it))
    });

    let mut found: Vec<Option<&FullLesson>> = vec![None; lessons.len()];
    for (text, sign) in signs {
        for (place, (_, new)) in lessons.iter().enumerate() {
            let is_free = |old: &FullLesson| found.iter().flatten().all(|it| it.id != old.id);
            let may_be = |old: &FullLesson| !new.has_id || !old.has_id || new.id == old.id;
            let is_it = |old: &&FullLesson| is_free(old) && may_be(old) && sign(new, old);
            found[place] = found[place].or_else(|| text.iter().find(is_it));
        }
    }
    found
}

/// The parts of a course. A lesson on its own is the only part of its text.
struct Parts<'a> {
    text: &'a str,
    is_course: bool,
    /// The parts as they were read.
    original: Outline,
    outline: Outline,
}

impl Parts<'_> {
    fn of(text: &str) -> Parts<'_> {
        let is_course = is_course(text);
        let outline = match is_course {
            true => Outline::read(text, &mut Vec::new()),
            false => Outline { head: Vec::new(), items: vec![Item::new(Kind::Own, text)] },
        };
        Parts { text, is_course, original: outline.clone(), outline }
    }

    /// Reads the own lessons.
    fn lessons(&mut self) -> Vec<(&mut Item, FullLesson)> {
        let course = self.is_course.then(|| self.outline.value(course::TITLE));
        let own = self.outline.items.iter_mut().filter(|item| item.kind == Kind::Own);
        let read = |text: &str| match &course {
            Some(course) => own::reading_in(course, text).lesson,
            None => own::reading(text).lesson,
        };
        own.map(|item| (read(&item.text), item)).map(|(lesson, item)| (item, lesson)).collect()
    }

    /// Removes the comments outside the lessons.
    fn remove_comments(&mut self) {
        let Outline { head, items } = &mut self.outline;
        head.retain(|(_, line)| !is_comment(line));
        for item in items.iter_mut() {
            match item.kind {
                Kind::Text => item.text = prose_without_comments(&item.text),
                Kind::Words => {
                    let lines = item.text.lines().filter(|it| !it.trim_start().starts_with('#'));
                    item.text = Vec::from_iter(lines).join("\n");
                }
                Kind::Chapter | Kind::Ours | Kind::Own => {}
            }
        }
        items.retain(|item| item.kind != Kind::Text || !item.text.trim().is_empty());
    }

    /// Returns the text. Unless a part has changed, it is the one that was read.
    fn write(mut self) -> String {
        match self.is_course {
            _ if self.outline == self.original => self.text.to_string(),
            true => self.outline.write(),
            false => self.outline.items.remove(0).text,
        }
    }
}
