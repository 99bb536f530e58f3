//! Lessons and courses that are not part of the site: their editor, the page that shows one to its
//! readers, and grading.
//!
//! `boot.js` recognizes their addresses. Everything here but this file is loaded on demand.
//!
//! | address | page |
//! |---|---|
//! | `#/write`, `#/write/ID` | the editor, with a draft or with a copy of a lesson of the site |
//! | `#/course` | the editor, with the draft of a course |
//! | `#/l/…`, `#/c/…`, or a file with one in it | the lesson or the course for its readers |
//! | `#/practice/SUBJECT/SEED` | a round of generated problems |
//! | `#/preview` | the same in a frame of the editor, which sends it each version of the text |
//! | `#/grade` | the page that grades hand-ins, in a part of its own |

mod course;
mod draft;
mod editor;
mod files;
mod grading;
mod preview;
mod reader;
mod review;
mod share;
mod text_area;

use std::rc::Rc;

use js_sys::Reflect;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};

use super::crash_screen;
use super::hooks::browser;
use super::state::store::lessons::{COURSE_EDITOR, EDITOR};
use crate::lesson::course::{Course, Texts};
use crate::lesson::{FullLesson, library};
use crate::on_demand::{Part, part};

/// Shows a lesson beside its run, in place of the last one. Its engines are loaded. A later
/// version of a lesson may name the step to show.
pub type Show = fn(Rc<FullLesson>, Option<usize>);

/// Shows a course. A later version of it may name the lesson and the step to show.
pub type ShowCourse = fn(Rc<Course>, Option<(usize, usize)>);

type Open = fn(Show, ShowCourse);

static PAGES: Part<Open> = part!(author, Open, |show, course| spawn_local(open(show, course)));

/// Returns true if the address or the document asks for one of these pages.
pub fn is_wanted() -> bool {
    browser::root_attribute_is("data-own", "1")
}

/// Loads and starts that page.
pub async fn start(show: Show, show_course: ShowCourse) {
    PAGES.load().await;
    match PAGES.get() {
        Some(open) => open(show, show_course),
        None => crash_screen::show("the part of the program that reads lessons did not load"),
    }
}

async fn open(show: Show, show_course: ShowCourse) {
    let fragment = browser::fragment();
    match fragment.trim_end_matches('/') {
        COURSE_EDITOR => editor::start("", true).await,
        grading::ADDRESS => grading::load_and_start().await,
        preview::ADDRESS => preview::start(show, show_course),
        other => match other.strip_prefix(EDITOR) {
            Some(id) => editor::start(id.trim_start_matches('/'), false).await,
            None => reader::start(&fragment, show, show_course).await,
        },
    }
}

/// Returns the id and the text of each lesson of the site, or why they did not load.
async fn site_lessons() -> Result<Texts, &'static str> {
    static TEXTS: Part<Texts> = part!(lesson_texts, Texts, library::TEXTS);
    TEXTS.load().await;
    TEXTS.get().ok_or("the lessons of the site did not load; load the page again")
}

/// Returns a file of the site.
async fn fetch(path: &str) -> Option<String> {
    let response = JsFuture::from(browser::window()?.fetch_with_str(path)).await.ok()?;
    Reflect::get(&response, &"ok".into()).ok().filter(|ok| ok.is_truthy())?;
    let text: js_sys::Function = Reflect::get(&response, &"text".into()).ok()?.dyn_into().ok()?;
    let text: js_sys::Promise = text.call0(&response).ok()?.dyn_into().ok()?;
    JsFuture::from(text).await.ok()?.as_string()
}

/// Renders a page without a run in place of the static shell.
fn mount<C: yew::BaseComponent>(props: C::Properties) {
    let Some(root) = browser::element("root") else { return };
    root.set_inner_html("");
    yew::Renderer::<C>::with_root_and_props(root, props).render();
    browser::set_root_attribute("data-status", "paused");
    browser::started();
}

fn set_title(title: &str) {
    if let Some(document) = browser::document() {
        document.set_title(title);
    }
}
