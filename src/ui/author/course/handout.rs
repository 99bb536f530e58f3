//! The handout of a course, in a frame that can be printed.

use std::cell::Cell;
use std::rc::Rc;

use js_sys::Reflect;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::Window;
use yew::prelude::*;

use crate::lesson::FullLesson;
use crate::lesson::course::{Course, link};
use crate::lesson::handout::{self, Edition};
use crate::lesson::sharing::StudentCopy;
use crate::on_demand::{Part, part};
use crate::player::site_address;
use crate::player::storage::Document;
use crate::ui::author::draft::synced;
use crate::ui::author::review::Review;
use crate::ui::components::button::SmallButton;
use crate::ui::components::files::file_name;
use crate::ui::components::public_address::use_site;
use crate::ui::hooks::{browser, sandbox};
use crate::ui::state::store::loading;

type Write = fn(&FullLesson, usize, Edition, &str) -> Result<String, String>;

/// It draws every kind of picture, which readers of a lesson need not load.
static WRITE: Part<Write> = part!(handout, Write, handout::lesson_at);

/// Properties of [`Handout`].
#[derive(Properties, PartialEq)]
pub struct HandoutProps {
    /// The course.
    pub draft: Document,
    /// Called when the handout has the course's link.
    pub onoffer: Callback<()>,
    /// The last review.
    pub review: Rc<Review>,
}

/// The pane.
#[component]
pub fn Handout(props: &HandoutProps) -> Html {
    let HandoutProps { draft, onoffer, review } = props;
    let is_current = *review.text == *draft.text;
    let course = review.course.clone().filter(|_| is_current && review.errors() == 0);
    let edition = use_state(|| Edition::Tasks);
    let (site, site_field) = use_site();
    let home = use_state(String::new);
    let copy = use_memo(course.clone(), |course| {
        let file = course.as_ref().map(|_| synced(draft).identified());
        file.map(|file| StudentCopy::of(&file).text).unwrap_or_default()
    });
    let onoffer = onoffer.clone();
    use_effect_with(course.is_some(), move |&has_link| {
        if has_link {
            onoffer.emit(());
        }
    });
    let places = course.as_deref().map(|course| addresses(course, &copy, &site, home.trim()));
    let page = use_page(course.clone(), *edition, places.unwrap_or_default());
    let needs_home =
        course.as_ref().is_some_and(|it| (0..it.lessons.len()).any(|at| !has_page(it, at)));
    let onhome = {
        let home = home.setter();
        move |event: InputEvent| home.set(browser::event_value(&event))
    };
    let frame = use_node_ref();

    let has_solutions = *edition == Edition::Solutions;
    let onchange =
        move |_| edition.set(if has_solutions { Edition::Tasks } else { Edition::Solutions });
    let print = {
        let frame = frame.clone();
        move |_| {
            let inner = frame.get().and_then(|it| Reflect::get(&it, &"contentWindow".into()).ok());
            let _ = inner.map(|inner| inner.unchecked_into::<Window>().print());
        }
    };
    let save = {
        let title = course.as_ref().map_or("", |course| &course.title);
        let kind = if has_solutions { "solutions" } else { "handout" };
        let (name, page) = (file_name(&format!("{title} {kind}"), "html"), page.clone());
        move |_| page.iter().for_each(|page| browser::save(&name, page))
    };
    let status = match (&course, &page) {
        (None, _) if is_current => "Correct the errors first.",
        (None, _) => "Playing the lessons…",
        (Some(_), Err(status)) => status,
        (Some(_), Ok(_)) => "",
    };
    let is_ready = course.is_some() && page.is_ok();
    html! {
        <section class="write-handout" aria-label="Handout">
            <div class="actions">
                <label class="check">
                    <input type="checkbox" checked={has_solutions} {onchange} />{"With solutions"}
                </label>
                if !sandbox::may_lack("allow-modals") {
                    <SmallButton primary={true} disabled={!is_ready} onclick={print}>{"Print…"}</SmallButton>
                }
                <SmallButton disabled={!is_ready} onclick={save}>{"Save as HTML"}</SmallButton>
                <span class="doc" role="status">{status}</span>
            </div>
            {site_field}
            if needs_home {
                <div class="ask address">
                    <label>
                        {"Your page with the link to this course, which is too long to print"}
                        <input type="text" inputmode="url" placeholder="https://example.org/my-course"
                            autocapitalize="off" spellcheck="false" value={(*home).clone()} oninput={onhome} />
                    </label>
                </div>
            }
            if let (true, Ok(page)) = (is_ready, &page) {
                <iframe id="handout" ref={frame} title="The handout" srcdoc={page.clone()} />
            }
        </section>
    }
}

/// Returns true if the site shows a lesson with the tasks that it has in a course.
fn has_page(course: &Course, lesson: usize) -> bool {
    !course.is_own(lesson) && course.kept(&course.lessons[lesson].id).is_none()
}

/// The address of each lesson: its page, or else the lecturer's `home`, or else the link of the course.
fn addresses(course: &Course, text: &str, site: &str, home: &str) -> Vec<String> {
    let scheme = if home.contains("://") { "" } else { "https://" };
    let home = site_address::read(home).ok().map(|_| format!("{scheme}{home}"));
    let (site, fragment) = (site.trim_end_matches("index.html"), link::encode(text).ok());
    let address = |index: usize| {
        // The laboratory as one file has no pages.
        if has_page(course, index) && site.ends_with('/') {
            return Some(format!("{site}lessons/{}/", course.lessons[index].id));
        }
        home.clone().or_else(|| Some(format!("{site}?lesson={}{}", index + 1, fragment.as_ref()?)))
    };
    (0..course.lessons.len()).map(|index| address(index).unwrap_or_default()).collect()
}

/// Returns the handout, or else what is being done for it, or why there is none.
#[hook]
fn use_page(
    course: Option<Rc<Course>>,
    edition: Edition,
    addresses: Vec<String>,
) -> Result<AttrValue, String> {
    let page = use_state(|| Err(String::new()));
    let setter = page.setter();
    use_effect_with((course, edition, addresses), move |(course, edition, addresses)| {
        let is_outdated = Rc::new(Cell::new(false));
        if let Some(course) = course.clone() {
            let (edition, addresses, is_outdated) =
                (*edition, addresses.clone(), is_outdated.clone());
            spawn_local(async move {
                let mut lessons = Vec::new();
                for (index, lesson) in course.lessons.iter().enumerate() {
                    let count = course.lessons.len();
                    setter.set(Err(format!("Drawing lesson {} of {count}…", index + 1)));
                    match write(lesson, index, edition, &addresses[index]).await {
                        _ if is_outdated.get() => return,
                        Ok(part) => lessons.push(part),
                        Err(why) => {
                            return setter
                                .set(Err(format!("Cannot print “{}”: {why}.", lesson.title)));
                        }
                    }
                }
                setter.set(Ok(handout::document(&course, edition, &lessons).into()));
            });
        }
        move || is_outdated.set(true)
    });
    (*page).clone()
}

async fn write(
    lesson: &FullLesson,
    index: usize,
    edition: Edition,
    address: &str,
) -> Result<String, String> {
    // The page shows the progress.
    browser::pause().await;
    let mut is_loaded = WRITE.load().await;
    for step in &lesson.steps {
        is_loaded = is_loaded && loading::load_for_text(&step.scenario).await;
    }
    let write = WRITE.get().filter(|_| is_loaded);
    write.ok_or("a part of the program did not load; load the page again")?(
        lesson, index, edition, address,
    )
}
