//! Stores the reader's step and results in each lesson.
//!
//! If a learning platform has launched the page, they are kept there alone. Otherwise they are kept
//! in the browser, and sent nowhere.

use std::cell::RefCell;
use std::rc::Rc;

use super::platform::Platform;
use crate::lesson::FullLesson;
use crate::lesson::progress::Progress;
use crate::lesson::results::Results;
use crate::lesson::saved::Saved;
use crate::ui::hooks::{browser, storage};

/// The kind of entry that holds the step, or [`DONE`].
const STEP: &str = "lesson";
/// The kind of entry that holds the results, as JSON.
const RESULTS: &str = "results";
/// The value for a lesson that was read to its end. The home page looks for it.
const DONE: &str = "done";

/// The parameter of the address that names a step, from 1.
pub const PARAMETER: &str = "step=";

thread_local! {
    static PLATFORM: RefCell<Option<Platform>> = RefCell::default();
}

/// Makes these lessons one attempt with one score, if the document is in a SCORM package. The page
/// of a lesson or a course calls this first.
pub fn cover(lessons: &[Rc<FullLesson>]) {
    let Some(mut platform) = Platform::connect(lessons) else { return };
    if let Some(learner) = platform.former_learner() {
        // The first packages kept an attempt in the browser. It moves to the platform, once.
        for lesson in lessons {
            let owner = format!("{}.{learner}", lesson.id);
            if let Some(results) = stored_results(&owner, lesson)
                && platform.change(&lesson.id, stored_step(&owner).unwrap_or(0), &results)
            {
                platform.sign(&results.name);
                remove(&owner);
            }
        }
    }
    platform.doubt_results();
    PLATFORM.set(Some(platform));
}

/// Returns true if a learning platform keeps the results. Then they cannot be deleted.
pub fn is_on_platform() -> bool {
    PLATFORM.with_borrow(Option::is_some)
}

/// Returns the step that the address names, or else the one at which the reader left a lesson.
/// Without a platform, a finished lesson begins at its first step.
pub fn step(lesson: &str) -> usize {
    let query = browser::query();
    let named = query.split(['?', '&']).find_map(|pair| pair.strip_prefix(PARAMETER)?.parse().ok());
    let stored =
        || on_platform(|it| Some(it.lesson(lesson)?.step)).unwrap_or_else(|| stored_step(lesson));
    named.map(|step: usize| step.saturating_sub(1)).or_else(stored).unwrap_or(0)
}

/// Puts the reader's step into the address, unless the lesson is a draft.
pub fn address_step(progress: &Progress) {
    let history = browser::window().and_then(|window| window.history().ok());
    let Some(history) = history.filter(|_| !progress.lesson().id.is_empty()) else { return };
    let query = browser::query();
    let others = query.split(['?', '&']).filter(|it| !it.is_empty() && !it.starts_with(PARAMETER));
    let others: String = others.flat_map(|pair| [pair, "&"]).collect();
    let (page, step, fragment) = (browser::base(), progress.place() + 1, browser::fragment());
    let address = format!("{page}?{others}{PARAMETER}{step}{fragment}");
    // A frame without an address of its own refuses this.
    let _ =
        history.replace_state_with_url(&history.state().unwrap_or_default(), "", Some(&address));
}

/// Returns true if this program has not judged the results of earlier visits in this version of a lesson.
pub fn needs_replay(lesson: &FullLesson) -> bool {
    let in_browser = || saved(&lesson.id).is_some_and(|saved| saved.needs_replay(lesson));
    on_platform(|it| it.needs_replay(&lesson.id)).unwrap_or_else(in_browser)
}

/// Judges them in turns. The lesson's engines must be loaded.
pub async fn replay(lesson: &FullLesson) {
    if let Some(mut state) = on_platform(|it| it.lesson(&lesson.id).cloned()).flatten() {
        state.replay().await;
        on_platform(|it| it.take_replayed(state));
    } else if let Some(mut saved) = saved(&lesson.id) {
        saved.replay(lesson).await;
        write(RESULTS, &lesson.id, &saved.to_json());
    }
}

/// The steps whose results that replay has not confirmed. A platform has a notice of its own.
pub fn reopened(lesson: &FullLesson) -> Vec<usize> {
    let saved = saved(&lesson.id).filter(|_| !is_on_platform());
    lesson
        .tasks()
        .filter(|step| saved.as_ref().is_some_and(|it| it.reopened().contains(step)))
        .collect()
}

/// Returns the results of earlier visits.
pub fn results(lesson: &FullLesson) -> Results {
    let kept = on_platform(|it| {
        Some(Results { name: it.name().to_string(), ..it.lesson(&lesson.id)?.results.clone() })
    });
    let results = kept.unwrap_or_else(|| stored_results(&lesson.id, lesson));
    results.unwrap_or_else(|| Results::new(lesson))
}

/// Deletes the step and the results of a lesson from the browser.
pub fn clear(lesson: &FullLesson) {
    remove(&lesson.id);
}

/// Returns the name under which the reader hands in a course.
pub fn name() -> String {
    on_platform(|it| it.name().to_string()).or_else(|| read("name", "course")).unwrap_or_default()
}

/// Stores that name.
pub fn save_name(name: &str) {
    on_platform(|it| it.sign(name)).unwrap_or_else(|| write("name", "course", name));
}

/// Stores the reader's current step. A finished lesson stays finished.
pub fn save_step(progress: &Progress) {
    let lesson = &progress.lesson().id;
    if is_on_platform() {
        save_on_platform(progress);
    } else if read(STEP, lesson).as_deref() != Some(DONE) {
        let step = if progress.is_last() { DONE.to_string() } else { progress.place().to_string() };
        write(STEP, lesson, &step);
    }
}

/// Stores results that have changed.
pub fn save_results(progress: &Progress, before: &Results) {
    if is_on_platform() {
        if progress.results().name != before.name {
            save_name(&progress.results().name);
        }
        save_on_platform(progress);
    } else {
        let lesson = progress.lesson();
        let mut saved = saved(&lesson.id).unwrap_or_default();
        saved.set(lesson, progress.results().clone());
        write(RESULTS, &lesson.id, &saved.to_json());
    }
}

/// `None` without a platform.
fn on_platform<T>(act: impl FnOnce(&mut Platform) -> T) -> Option<T> {
    PLATFORM.with_borrow_mut(|platform| platform.as_mut().map(act))
}

fn save_on_platform(progress: &Progress) {
    on_platform(|it| it.change(&progress.lesson().id, progress.place(), progress.results()));
}

fn stored_step(owner: &str) -> Option<usize> {
    read(STEP, owner)?.parse().ok()
}

fn stored_results(owner: &str, lesson: &FullLesson) -> Option<Results> {
    Some(saved(owner)?.results(lesson))
}

fn saved(owner: &str) -> Option<Saved> {
    Saved::from_json(&read(RESULTS, owner)?)
}

fn remove(owner: &str) {
    for key in [STEP, RESULTS].into_iter().filter_map(|kind| key(kind, owner)) {
        storage::remove(&key);
    }
}

fn read(kind: &str, owner: &str) -> Option<String> {
    storage::read(&key(kind, owner)?)
}

fn write(kind: &str, owner: &str, value: &str) {
    if let Some(key) = key(kind, owner) {
        storage::write(&key, value);
    }
}

/// The owner of an entry is usually the id of a lesson. A draft has no id and no entries.
fn key(kind: &str, owner: &str) -> Option<String> {
    (!owner.is_empty()).then(|| format!("interleave.{kind}.{owner}"))
}
