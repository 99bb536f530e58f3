//! Stores the reader's step and results in each lesson.
//!
//! If a learning platform has launched the page, they are kept there alone. Otherwise they are kept
//! in the browser, and sent nowhere.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Interval;

use super::platform::Platform;
use crate::lesson::FullLesson;
use crate::lesson::progress::Progress;
use crate::lesson::results::Results;
use crate::player::storage::Setting;
use crate::ui::hooks::{browser, storage};

/// The parameter of the address that names a step, from 1.
pub const PARAMETER: &str = "step=";

/// The time after which a save that the platform has not taken is tried again.
const RETRY_MS: u32 = 5_000;

thread_local! {
    static PLATFORM: RefCell<Option<Platform>> = RefCell::default();
}

/// Makes these lessons one attempt with one score, if the document is in a SCORM package. The page
/// of a lesson or a course calls this first.
pub fn cover(lessons: &[Rc<FullLesson>]) {
    lessons.iter().take(1).for_each(|first| storage::speak(&first.language));
    let Some(mut platform) = Platform::connect(lessons) else { return };
    if let Some(learner) = platform.former_learner() {
        // The first packages kept an attempt in the browser. It moves to the platform, once.
        for lesson in lessons {
            if let Some((step, results)) = storage::read(|it| it.former_attempt(lesson, &learner))
                && platform.change(&lesson.id, step, &results)
            {
                platform.sign(&results.name);
                storage::write(|keeper| keeper.remove_former_attempt(lesson, &learner));
            }
        }
    }
    platform.doubt_results();
    PLATFORM.set(Some(platform));
    Interval::new(RETRY_MS, || _ = on_platform(Platform::retry)).forget();
}

/// Returns true if a learning platform keeps the results. Then they cannot be deleted.
pub fn is_on_platform() -> bool {
    PLATFORM.with_borrow(Option::is_some)
}

/// Returns the step that the address names, or else the one that this tab has shown, or else the one
/// at which the reader left a lesson. Without a platform, a lesson that is done begins at its first step.
pub fn step(lesson: &FullLesson, in_tab: Option<usize>) -> usize {
    let query = browser::query();
    let named = query.split(['?', '&']).find_map(|pair| pair.strip_prefix(PARAMETER)?.parse().ok());
    let in_browser = || storage::read(|keeper| keeper.step(lesson));
    let stored = || on_platform(|it| Some(it.lesson(&lesson.id)?.step)).unwrap_or_else(in_browser);
    named.map(|step: usize| step.saturating_sub(1)).or(in_tab).or_else(stored).unwrap_or(0)
}

/// Returns the address with the reader's step.
pub fn address(progress: &Progress) -> String {
    let query = browser::query();
    let others = query.split(['?', '&']).filter(|it| !it.is_empty() && !it.starts_with(PARAMETER));
    let others: String = others.flat_map(|pair| [pair, "&"]).collect();
    let (page, step, fragment) = (browser::base(), progress.place() + 1, browser::fragment());
    format!("{page}?{others}{PARAMETER}{step}{fragment}")
}

/// Returns true if this program has not judged the results of earlier visits in this version of a lesson.
pub fn needs_replay(lesson: &FullLesson) -> bool {
    let in_browser = || storage::read(|keeper| keeper.saved(lesson).needs_replay(lesson));
    on_platform(|it| it.needs_replay(&lesson.id)).unwrap_or_else(in_browser)
}

/// Judges them in turns. The lesson's engines must be loaded.
pub async fn replay(lesson: &Rc<FullLesson>) {
    if let Some(mut state) = on_platform(|it| it.lesson(&lesson.id).cloned()).flatten() {
        state.replay().await;
        on_platform(|it| it.take_replayed(state));
        return;
    }
    // It begins again if another tab has changed the results meanwhile.
    while needs_replay(lesson) {
        let before = storage::read(|keeper| keeper.saved(lesson));
        let mut after = before.clone();
        after.replay(lesson).await;
        storage::write(|keeper| keeper.save_replayed(lesson, before, after));
    }
}

/// The steps whose results that replay has not confirmed. A platform has a notice of its own.
pub fn reopened(lesson: &FullLesson) -> Vec<usize> {
    let saved = storage::read(|keeper| keeper.saved(lesson));
    let is_current = !is_on_platform() && saved.latest().is_of(lesson);
    lesson.tasks().filter(|step| is_current && saved.reopened().contains(step)).collect()
}

/// Returns the results so far.
pub fn results(lesson: &FullLesson) -> Results {
    let kept = on_platform(|it| {
        let state = it.lesson(&lesson.id).map(|state| state.results.clone());
        Results { name: it.name().to_string(), ..state.unwrap_or_else(|| Results::new(lesson)) }
    });
    kept.unwrap_or_else(|| storage::read(|keeper| keeper.saved(lesson).results(lesson)))
}

/// Deletes from the browser all that the reader has done in a lesson.
pub fn clear(lesson: &FullLesson) {
    storage::write(|keeper| keeper.delete_work(lesson));
}

/// Returns the name under which the reader hands in a course.
pub fn name() -> String {
    let in_browser = || storage::read(|keeper| keeper.setting(Setting::Name));
    on_platform(|it| it.name().to_string()).or_else(in_browser).unwrap_or_default()
}

/// Stores that name.
pub fn save_name(name: &str) {
    let in_browser = || storage::write(|keeper| keeper.set(Setting::Name, name));
    on_platform(|it| it.sign(name)).unwrap_or_else(in_browser);
}

/// Stores the reader's current step.
pub fn save_step(progress: &Progress) {
    if is_on_platform() {
        save_on_platform(progress);
    } else {
        storage::write(|keeper| keeper.save_step(progress));
    }
}

/// Stores results that have changed, and adds what other tabs have saved.
pub fn save_results(progress: &mut Progress, before: &Results) {
    if is_on_platform() {
        if progress.results().name != before.name {
            save_name(&progress.results().name);
        }
        return save_on_platform(progress);
    }
    storage::write(|keeper| {
        let saved = keeper.save_results(progress.full_lesson(), before, progress.results());
        progress.set_results(saved);
        keeper.save_step(progress);
    });
}

/// `None` without a platform.
fn on_platform<T>(act: impl FnOnce(&mut Platform) -> T) -> Option<T> {
    PLATFORM.with_borrow_mut(|platform| platform.as_mut().map(act))
}

fn save_on_platform(progress: &Progress) {
    on_platform(|it| it.change(&progress.lesson().id, progress.place(), progress.results()));
}
