//! The notice that the browser has not saved some work, with that work as files.

use std::cell::RefCell;

use yew::prelude::*;

use super::{make_room, read, watch, write};
use crate::lesson::language::{Language, words};
use crate::player::storage::{File, Keeper};
use crate::ui::hooks::browser;

thread_local! {
    /// It exists from the first refusal on.
    static NOTICE: RefCell<Option<AppHandle<Notice>>> = RefCell::default();
    static LANGUAGE: RefCell<Language> = RefCell::default();
}

/// Makes the notice use the words of a lesson.
pub fn speak(language: &Language) {
    LANGUAGE.set(language.clone());
}

/// Shows the notice for as long as there are files.
pub fn show(files: Vec<File>) {
    let props = NoticeProps { files };
    // Taken out, because Yew may render at once, and other components may then write.
    let notice = match NOTICE.take() {
        Some(mut notice) => {
            notice.update(props);
            Some(notice)
        }
        None if props.files.is_empty() => None,
        None => {
            browser::add_to_body().map(|it| yew::Renderer::with_root_and_props(it, props).render())
        }
    };
    NOTICE.set(notice);
}

#[derive(Properties, PartialEq)]
struct NoticeProps {
    files: Vec<File>,
}

#[component]
fn Notice(NoticeProps { files }: &NoticeProps) -> Html {
    // Another tab may make room.
    use_effect_with((), |()| {
        let listener = watch(|| write(Keeper::flush));
        move || drop(listener)
    });
    // Once dismissed, it stays as one button until the work is saved.
    let is_folded = use_state_eq(|| false);
    if files.is_empty() {
        is_folded.set(false);
        return Html::default();
    }
    let language = LANGUAGE.with_borrow(Clone::clone);
    if *is_folded {
        return html! {
            <button type="button" id="unsaved" class="notice wrong folded"
                lang={language.tag_of(words::UNSAVED).to_string()}
                onclick={move |_| is_folded.set(false)}>{language.say(words::UNSAVED)}</button>
        };
    }

    let button = |File { name, text }: File| {
        let label = language.fill(words::SAVE_FILE, &[&name]);
        let onclick = move |_| browser::save(&name, &text);
        html! { <button type="button" class="small primary" {onclick}>{label}</button> }
    };
    let has_documents = read(Keeper::can_make_room);
    html! {
        <section id="unsaved" class="notice wrong" aria-labelledby="unsaved-text"
            lang={language.tag_of(words::NOT_STORED).to_string()}>
            <div>
                <p id="unsaved-text" role="alert" dir="auto">{language.say(words::NOT_STORED)}</p>
                <div class="actions">
                    {for files.iter().cloned().map(button)}
                    if has_documents {
                        <button type="button" class="small"
                            onclick={|_| make_room(Keeper::stored_documents, Callback::noop())}>
                            {language.say(words::MAKE_ROOM)}
                        </button>
                    }
                </div>
            </div>
            <button type="button" class="tool" aria-label="Dismiss" lang="en"
                onclick={move |_| is_folded.set(true)}>{"×"}</button>
        </section>
    }
}
