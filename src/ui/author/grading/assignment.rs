//! The lesson or the course that the students were given.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::sources::{Source, count};
use crate::lesson::export::{self, SOURCE_ID};
use crate::lesson::gradebook::Gradebook;
use crate::lesson::library::CHAPTERS;
use crate::lesson::read::is_lesson;
use crate::lesson::{FullLesson, course, hand_in, link};
use crate::scenario::diagnostic::quote;
use crate::scenario::encoding;
use crate::scenario::link::lesson_id;
use crate::ui::author::reader::{prepare, prepare_course};
use crate::ui::author::site_lessons;
use crate::ui::hooks::browser;
use crate::ui::state::store::loading;

/// A lesson or a course that has tasks. Its engines are loaded.
pub struct Assignment {
    /// Its text.
    pub text: String,
    /// Its title.
    pub title: String,
    /// Its lessons.
    pub lessons: Vec<Rc<FullLesson>>,
}

impl PartialEq for Assignment {
    fn eq(&self, other: &Assignment) -> bool {
        self.text == other.text
    }
}

impl Assignment {
    /// Reads the text of a lesson or a course.
    pub async fn open(text: String) -> Result<Assignment, String> {
        let (title, lessons) = if course::is_course(&text) {
            let course = prepare_course(&text).await.map_err(|problem| problem.to_string())?;
            (course.title, course.lessons)
        } else {
            let mut lesson = prepare(&text).await.map_err(|problem| problem.to_string())?;
            // By its id, one of ours finds its earlier versions.
            let ours = site_lessons().await.unwrap_or_default();
            if let Some((id, _)) = ours.iter().find(|(_, known)| *known == text) {
                lesson.lesson.id = id.to_string();
            }
            (lesson.title.clone(), vec![Rc::new(lesson)])
        };
        for lesson in &lessons {
            if !loading::load_for_tasks(lesson).await {
                return Err("an engine did not load; try again".to_string());
            }
        }
        Gradebook::new(&lessons)?;
        Ok(Assignment { text, title, lessons })
    }

    /// Returns true if students write code in it.
    pub fn has_code_task(&self) -> bool {
        self.lessons.iter().flat_map(|lesson| &lesson.steps).any(|step| step.has_code_task())
    }

    /// Opens the assignment that a source holds or links to. Returns `None` for a source that may be
    /// a hand-in: one with a result link or, unless an assignment `is_expected`, with anything else.
    pub async fn find(source: &Source, is_expected: bool) -> Option<Result<Assignment, String>> {
        let bytes = match source.bytes().await {
            Ok(bytes) => bytes,
            Err(why) => return is_expected.then_some(Err(why)),
        };
        let text = encoding::decode_lossy(&bytes);
        let found = if course::is_course(&text) || is_lesson(&text) {
            Ok(text.to_string())
        } else if let Some(exported) = exported(&text) {
            exported
        } else if text.contains(hand_in::PREFIX) {
            return None;
        } else if let Some(linked) = course::link::decode(&text).or_else(|| link::decode(&text)) {
            linked
        } else if let Some(id) = lesson_id(&text).or_else(|| id_in_address(&text)) {
            of_site(&id).await
        } else {
            let why = "it is no lesson or course, nor a link to one or its HTML file";
            return is_expected.then(|| Err(why.to_string()));
        };
        Some(match found {
            Ok(text) => Assignment::open(text).await,
            Err(why) => Err(why),
        })
    }

    /// Says how many lessons and tasks it has.
    pub fn size(&self) -> String {
        let tasks = count(self.lessons.iter().flat_map(|it| it.tasks()).count(), "task");
        format!("{}, {tasks}", count(self.lessons.len(), "lesson"))
    }
}

/// Returns the text in an exported HTML file.
fn exported(html: &str) -> Option<Result<String, String>> {
    let (_, element) = html.split_once(&format!("<script id=\"{SOURCE_ID}\""))?;
    let (json, _) = element.split_once('>')?.1.split_once('<')?;
    let source = serde_json::from_str::<export::Source>(json);
    Some(source.map(|source| source.markdown).map_err(|_| "the file is garbled".to_string()))
}

/// Returns the id in the address of a lesson's page: `…/lessons/ID/`.
fn id_in_address(text: &str) -> Option<String> {
    let address = Some(text.trim()).filter(|text| !text.contains(char::is_whitespace))?;
    let (_, rest) = address.rsplit_once("/lessons/")?;
    rest.split(['/', '?', '#']).next().map(String::from)
}

/// Returns the text of a lesson of the site.
async fn of_site(id: &str) -> Result<String, String> {
    let texts = site_lessons().await?;
    let found = texts.iter().find(|(known, _)| *known == id);
    Ok(found.ok_or_else(|| format!("there is no lesson {}", quote(id)))?.1.to_string())
}

/// Properties of [`Chooser`].
#[derive(Properties, PartialEq)]
pub struct ChooserProps {
    /// Called with the chosen lesson.
    pub onassign: Callback<Result<Assignment, String>>,
}

/// The lessons of the site, by chapter.
#[component]
pub fn Chooser(props: &ChooserProps) -> Html {
    let (texts, chosen) = (use_state(|| None), use_state(String::new));
    use_effect_with((), {
        let texts = texts.setter();
        move |()| spawn_local(async move { texts.set(site_lessons().await.ok()) })
    });
    let title = |id: &'static str| {
        let found = texts.and_then(|texts| texts.iter().find(|(known, _)| *known == id));
        let mut lines = found.into_iter().flat_map(|(_, text)| text.lines());
        lines.find_map(|line| line.strip_prefix("title: ")).unwrap_or(id)
    };
    // Arrow keys change a list at each step, so only the button opens a lesson.
    let onchange = {
        let chosen = chosen.setter();
        move |event: Event| chosen.set(browser::event_value(&event))
    };
    let onclick = {
        let (id, onassign) = ((*chosen).clone(), props.onassign.clone());
        move |_| {
            let (id, onassign) = (id.clone(), onassign.clone());
            spawn_local(async move {
                onassign.emit(async { Assignment::open(of_site(&id).await?).await }.await);
                browser::focus("hand-ins-title");
            });
        }
    };
    html! {
        <div class="actions">
            <select id="our-lessons" class="small" aria-label="One of our lessons" {onchange}>
                <option value="" selected={chosen.is_empty()}>{"Or one of our lessons"}</option>
                for chapter in CHAPTERS {
                    <optgroup label={format!("{}. {}", chapter.number, chapter.title)}>
                        for id in chapter.lessons {
                            <option value={*id} selected={*chosen == *id}>{title(id)}</option>
                        }
                    </optgroup>
                }
            </select>
            <button type="button" class="small" disabled={chosen.is_empty()} {onclick}>{"Use it"}</button>
        </div>
    }
}
