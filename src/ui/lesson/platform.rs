//! The attempt on a learning platform, which the package's `scorm.js` has connected.

use std::rc::Rc;

use js_sys::{Function, Reflect};
use serde::Serialize;
use wasm_bindgen::{JsCast, JsValue};

use crate::lesson::FullLesson;
use crate::lesson::language::Language;
use crate::lesson::language::words::{self, Word};
use crate::lesson::results::Results;
use crate::lesson::suspend::{Detail, LessonState, State};
use crate::lesson::tracking::Interaction;
use crate::ui::hooks::browser;

/// The property of the window that `scorm.js` sets. It is `null` if there is no platform.
const CONNECTION: &str = "interleavePlatform";
/// The id of the line above the lesson that says what the platform does not keep.
const NOTICE: &str = "platform";

/// A student's attempt. Every change is sent to the platform.
pub struct Platform {
    connection: JsValue,
    state: State,
    /// What was lost before this visit.
    loss: Option<Word>,
    language: Language,
    /// The ids of the lessons whose saved results await their replay.
    doubted: Vec<String>,
    /// True while the platform lacks the last change.
    has_failed: bool,
}

/// The `AttemptReport` of `scorm.js`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Report<'a> {
    state: &'a str,
    score: Option<usize>,
    is_complete: bool,
    interactions: &'a [Interaction],
    is_urgent: bool,
}

impl Platform {
    /// Begins or resumes the attempt at these lessons. `None` without a platform.
    pub fn connect(lessons: &[Rc<FullLesson>]) -> Option<Platform> {
        let language = lessons.first()?.language.clone();
        let connection = property(&browser::window()?.into(), CONNECTION);
        if connection.is_null() {
            show_notice(&language, Some(words::NO_PLATFORM));
        }
        let saved = property(&connection, "state").as_string()?;
        let (state, loss) = match State::resume(lessons, &saved) {
            Some((state, lost)) => (state, (lost > 0).then_some(words::TASKS_CHANGED)),
            None => (State::new(lessons), (!saved.is_empty()).then_some(words::UNREADABLE)),
        };
        let (doubted, has_failed) = Default::default();
        let mut platform = Platform { connection, state, loss, language, doubted, has_failed };
        // What could not be resumed stays on the platform until the student goes on.
        if loss.is_some() {
            show_notice(&platform.language, loss);
        } else {
            platform.save(&[], true);
        }
        Some(platform)
    }

    /// The student's id, if an earlier package may have kept this attempt in the browser.
    pub fn former_learner(&self) -> Option<String> {
        property(&self.connection, "formerLearner").as_string().filter(|id| !id.is_empty())
    }

    /// The name that the student has entered.
    pub fn name(&self) -> &str {
        &self.state.name
    }

    /// How far the student is in a lesson.
    pub fn lesson(&self, id: &str) -> Option<&LessonState> {
        self.state.lessons.iter().find(|it| it.lesson.id == id)
    }

    /// Asks for a replay of all results so far.
    pub fn doubt_results(&mut self) {
        let begun = self.state.lessons.iter().filter(|it| it.results.answered() > 0);
        self.doubted = begun.map(|it| it.lesson.id.clone()).collect();
    }

    /// Returns true until the results in a lesson are replayed.
    pub fn needs_replay(&self, id: &str) -> bool {
        self.doubted.iter().any(|doubted| doubted == id)
    }

    /// Takes a lesson after that replay. The platform gets it when the student goes on.
    pub fn take_replayed(&mut self, new: LessonState) {
        self.doubted.retain(|id| *id != new.lesson.id);
        let old = self.state.lessons.iter_mut().find(|it| it.lesson.id == new.lesson.id);
        let Some(old) = old else { return };
        if new.results.answered() < old.results.answered() {
            self.loss = Some(words::TASKS_CHANGED);
            show_notice(&self.language, self.loss);
        }
        *old = new;
    }

    /// Stores the step and the results in a lesson. Returns false if the platform has not taken them.
    pub fn change(&mut self, id: &str, step: usize, results: &Results) -> bool {
        let Some(place) = self.state.lessons.iter().position(|it| it.lesson.id == id) else {
            return false;
        };
        let before = self.state.lessons[place].clone();
        self.state.lessons[place].step = step.min(before.lesson.steps.len() - 1);
        let interactions = self.state.update(place, results);
        (self.state.lessons[place] == before && !self.has_failed) || self.save(&interactions, true)
    }

    /// Stores the name. It goes to the platform's server with the next change, and not with each key.
    pub fn sign(&mut self, name: &str) {
        if self.state.name != name {
            self.state.name = name.to_string();
            self.save(&[], false);
        }
    }

    /// Saves again if the last save has failed.
    pub fn retry(&mut self) {
        if self.has_failed {
            self.save(&[], true);
        }
    }

    fn save(&mut self, interactions: &[Interaction], is_urgent: bool) -> bool {
        let detail = self.state.suspend().and_then(|(text, detail)| {
            let (score, is_complete) = (self.state.score(), self.state.is_complete());
            let report = Report { state: &text, score, is_complete, interactions, is_urgent };
            let json = serde_json::to_string(&report).ok()?;
            let save: Function = property(&self.connection, "save").dyn_into().ok()?;
            save.call1(&self.connection, &json.into()).ok()?.is_truthy().then_some(detail)
        });
        let notice = match detail {
            None if property(&self.connection, "isElsewhere").is_truthy() => Some(words::ELSEWHERE),
            None => Some(words::NOT_SAVED),
            // Without a commit, it is not known whether an earlier failure is over.
            Some(_) if !is_urgent => return true,
            Some(Detail::All) => self.loss,
            Some(_) => self.loss.or(Some(words::NO_ROOM)),
        };
        show_notice(&self.language, notice);
        self.has_failed = detail.is_none();
        detail.is_some()
    }
}

fn property(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

/// Puts a notice above the page, in place of the last one.
fn show_notice(language: &Language, notice: Option<Word>) {
    if browser::element(NOTICE).is_none()
        && let Some(root) = browser::element("root")
    {
        let empty = format!(r#"<div id="{NOTICE}" role="alert" dir="auto"></div>"#);
        let _ = root.insert_adjacent_html("beforebegin", &empty);
    }
    let text = notice.map_or("", |word| language.say(word));
    // Screen readers announce it whenever it is set.
    if let Some(line) =
        browser::element(NOTICE).filter(|it| it.text_content().as_deref() != Some(text))
    {
        let _ = line.set_attribute("lang", notice.map_or("", |word| language.tag_of(word)));
        line.set_text_content(Some(text));
    }
}
