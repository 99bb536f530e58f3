//! A lecturer's course for its readers: its contents, and its lessons in turn.
//!
//! All are shown in one document, since a file or a SCORM package has no other.

mod contents;

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use yew::AppHandle;

use self::contents::{Contents, ContentsProps};
use super::bookmark;
use super::way::{Place, WAY, Way};
use crate::lesson::FullLesson;
use crate::lesson::course::Course;
use crate::ui::hooks::{browser, history};

/// The parameter of the address that names a lesson, from 1.
const PARAMETER: &str = "lesson=";

/// The page of a lesson beside its run.
#[derive(Clone, Copy)]
pub struct Laboratory {
    /// Shows it at a step, or at the one at which the reader has left.
    pub show: fn(Rc<FullLesson>, Option<usize>),
    /// Takes it away.
    pub leave: fn(),
}

struct Shown {
    course: Rc<Course>,
    laboratory: Laboratory,
    contents: Option<AppHandle<Contents>>,
    /// The lesson that was open last.
    last: Option<usize>,
    /// How often another place was asked for. Only the latest request is carried out.
    requests: u32,
}

thread_local! {
    static SHOWN: RefCell<Option<Shown>> = const { RefCell::new(None) };
}

/// Shows a course, or the next version of it. A draft has no id, and names the lesson and the step.
pub fn open(course: Rc<Course>, step: Option<(usize, usize)>, laboratory: Laboratory) {
    let is_draft = course.id.is_empty();
    if !is_draft {
        bookmark::cover(&course.lessons);
        if let Some(window) = browser::window() {
            EventListener::new(&window, "popstate", |_| show(addressed(), None)).forget();
        }
    }
    SHOWN.with_borrow_mut(|shown| match shown {
        Some(shown) => shown.course = course,
        None => {
            *shown = Some(Shown { course, laboratory, contents: None, last: None, requests: 0 })
        }
    });
    match step {
        Some((lesson, step)) => show(Place::Lesson(lesson), Some(step)),
        None => show(addressed(), None),
    }
}

/// The place that the address names.
fn addressed() -> Place {
    let query = browser::query();
    let named = query.split(['?', '&']).find_map(|pair| pair.strip_prefix(PARAMETER)?.parse().ok());
    named.and_then(|number: usize| number.checked_sub(1)).map_or(Place::Contents, Place::Lesson)
}

/// Goes to a place, and names it in the address.
fn go(place: Place) {
    let is_draft = SHOWN.with_borrow(|it| it.as_ref().is_none_or(|it| it.course.id.is_empty()));
    if !is_draft {
        // The history of a frame belongs to its host.
        let change = if browser::is_framed() { history::replace } else { history::push };
        change(&address_of(place), &JsValue::NULL);
    }
    show(place, None);
}

fn address_of(place: Place) -> String {
    let query = browser::query();
    let is_place =
        |pair: &str| [PARAMETER, bookmark::PARAMETER].iter().any(|it| pair.starts_with(it));
    let others = query.split(['?', '&']).filter(|pair| !pair.is_empty() && !is_place(pair));
    let mut pairs: Vec<String> = others.map(str::to_string).collect();
    if let Place::Lesson(lesson) = place {
        pairs.push(format!("{PARAMETER}{}", lesson + 1));
    }
    let mark = if pairs.is_empty() { "" } else { "?" };
    format!("{}{mark}{}{}", browser::base(), pairs.join("&"), browser::fragment())
}

fn show(place: Place, step: Option<usize>) {
    let request = SHOWN.with_borrow_mut(|shown| {
        let shown = shown.as_mut()?;
        shown.requests += 1;
        Some((shown.requests, shown.contents.take(), shown.laboratory))
    });
    let Some((request, contents, laboratory)) = request else { return };
    contents.into_iter().for_each(AppHandle::destroy);
    (laboratory.leave)();
    spawn_local(async move {
        // Yew removes the elements of the last place only after this task.
        browser::pause().await;
        SHOWN.with_borrow_mut(|shown| {
            if let Some(shown) = shown.as_mut().filter(|shown| shown.requests == request) {
                shown.enter(place, step);
            }
        });
    });
}

impl Shown {
    fn enter(&mut self, place: Place, step: Option<usize>) {
        let Course { lessons, title, .. } = &*self.course;
        let Some(document) = browser::document() else { return };
        if let Place::Lesson(index) = place
            && let Some(lesson) = lessons.get(index)
        {
            let next = lessons.get(index + 1).map(|next| (index + 1, next.title.clone()));
            WAY.set(Some(Way { next, go }));
            self.last = Some(index);
            document.set_title(&format!("{} · {title}", lesson.title));
            return (self.laboratory.show)(lesson.clone(), step);
        }

        let Some(root) = browser::element("root") else { return };
        root.set_inner_html("");
        document.set_title(title);
        let (course, hands_in) = (self.course.clone(), place == Place::Result);
        let props = ContentsProps { course, last: self.last, hands_in, go: go.into() };
        self.contents = Some(yew::Renderer::with_root_and_props(root, props).render());
        browser::set_root_attribute("data-status", "paused");
        browser::started();
    }
}
