//! The form that makes the result link: at the last step of a lesson, or below a course's contents.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::bookmark;
use super::speech::{fill, say};
use crate::lesson::language::Language;
use crate::lesson::language::words::{self, Word};
use crate::lesson::{FullLesson, id};
use crate::ui::components::files::file_name;
use crate::ui::hooks::sandbox::{self, Question};
use crate::ui::hooks::scroll::{self, Edge};
use crate::ui::hooks::{browser, storage};

/// Properties of [`HandIn`].
#[derive(Properties, PartialEq)]
pub struct HandInProps {
    /// The language of the form.
    pub language: Language,
    /// The title of the lesson or the course.
    pub title: String,
    /// That lesson, or those of the course.
    pub lessons: Vec<Rc<FullLesson>>,
    /// True for a course.
    #[prop_or_default]
    pub is_course: bool,
    /// The reader's name.
    pub name: String,
    /// The number of tasks that are right.
    pub score: usize,
    /// The number of all tasks.
    pub tasks: usize,
    /// The fragment of the result link, or why there is none.
    pub fragment: Result<String, String>,
    /// True if it begins unfolded.
    #[prop_or_default]
    pub is_open: bool,
    /// Called with the changed name.
    pub onname: Callback<String>,
    /// Called when the reader has agreed to delete the results.
    pub onclear: Callback<()>,
}

/// The form.
#[component]
pub fn HandIn(props: &HandInProps) -> Html {
    let HandInProps { language, name, score, tasks, is_open, onname, onclear, .. } = props;
    // What the last button has done.
    let note = use_state(|| None);
    let oninput = {
        let note = note.setter();
        onname.reform(move |event: InputEvent| {
            note.set(None);
            browser::event_value(&event)
        })
    };
    let clear = {
        let (language, onclear) = (language.clone(), onclear.clone());
        let (lessons, is_course) = (props.lessons.clone(), props.is_course);
        move |_| {
            let question = Question {
                title: language.say(words::DELETE_QUESTION),
                text: &consequence(&language, &lessons, is_course),
                yes: language.say(words::DELETE),
                no: language.say(words::CANCEL),
            };
            let onclear = onclear.clone();
            sandbox::confirm(&question, move || onclear.emit(()));
        }
    };
    let ontoggle = |event: Event| {
        let form = event.target_dyn_into::<web_sys::Element>();
        if let Some(form) = form.filter(|it| it.matches(".lesson [open]").unwrap_or_default()) {
            scroll::align(&form, Edge::Bottom);
            scroll::back_to(&form);
        }
    };
    html! {
        <details class="hand-in" open={*is_open} {ontoggle}>
            <summary>{fill(language, words::HAND_IN, &[&score.to_string(), &tasks.to_string()])}</summary>
            <label for="hand-in-name">{say(language, words::YOUR_NAME)}</label>
            <input id="hand-in-name" type="text" autocomplete="name" maxlength="100" dir="auto"
                value={name.clone()} {oninput} />
            {link(props, note.setter())}
            <p role="status">{note.map(|word| say(language, word))}</p>
            if !bookmark::is_on_platform() {
                <button type="button" class="link" onclick={clear}>{say(language, words::DELETE)}</button>
            }
        </details>
    }
}

/// Says what a deletion removes, and names the lessons that have some work.
fn consequence(language: &Language, lessons: &[Rc<FullLesson>], is_course: bool) -> String {
    let has_work = |lesson: &&Rc<FullLesson>| !is_course || storage::read(|it| it.is_begun(lesson));
    let (mut all, mut of_site) = (Vec::new(), Vec::new());
    for lesson in lessons.iter().filter(has_work) {
        let quoted = |title: &String| language.fill(words::QUOTED, &[title]);
        let others = storage::read(|keeper| keeper.other_titles(lesson));
        all.extend([&lesson.title].into_iter().chain(&others).map(quoted));
        of_site.extend((is_course && !id::is_own(&lesson.id)).then(|| quoted(&lesson.title)));
    }
    let mut sentences = Vec::new();
    for (word, titles) in [(words::DELETE_LESSONS, all), (words::DELETE_ON_SITE, of_site)] {
        sentences.extend((!titles.is_empty()).then(|| language.fill(word, &[&titles.join(", ")])));
    }
    sentences.join("\n\n")
}

/// The link, with buttons to copy it and to save it.
fn link(props: &HandInProps, note: UseStateSetter<Option<Word>>) -> Html {
    let HandInProps { language, title, name, fragment, .. } = props;
    let link = match fragment {
        Ok(fragment) => site() + fragment,
        Err(why) => return html! { <p>{fill(language, words::NO_LINK, &[why])}</p> },
    };
    let copy = {
        let link = link.clone();
        move |_| {
            let (link, note) = (link.clone(), note.clone());
            spawn_local(async move {
                let is_copied = browser::copy(&link).await;
                note.set(Some(if is_copied { words::COPIED } else { words::NOT_COPIED }));
            });
        }
    };
    let file = file_name(&format!("{name} {title}"), "txt");
    let text = format!("{link}\n");
    html! {
        <>
            <label for="hand-in-link">{say(language, words::RESULT_LINK)}</label>
            <input id="hand-in-link" type="text" readonly={true} dir="ltr" value={link} />
            <p class="more">
                <button type="button" class="small primary" onclick={copy}>
                    {say(language, words::COPY)}
                </button>
                <button type="button" class="small" onclick={move |_| browser::save(&file, &text)}>
                    {say(language, words::DOWNLOAD)}
                </button>
            </p>
        </>
    }
}

/// The address of the site. That of a local file is private, and of no use to a lecturer.
fn site() -> String {
    Some(browser::laboratory()).filter(|it| it.starts_with("http")).unwrap_or_default()
}
