//! The ways to add to a course.

use web_sys::File;
use yew::prelude::*;

use super::row;
use crate::lesson::course::outline::{Item, Kind};
use crate::lesson::course::{Texts, id_in};
use crate::lesson::library::CHAPTERS;
use crate::lesson::{language, own};
use crate::player::storage as documents;
use crate::ui::author::files::{FileButton, label, take_choice};
use crate::ui::components::button::SmallButton;
use crate::ui::hooks::storage;

/// Properties of [`Add`].
#[derive(Properties, PartialEq)]
pub struct AddProps {
    /// The items so far.
    pub items: Vec<Item>,
    /// The tag of the course's language.
    pub language: String,
    /// The lessons of the site.
    pub texts: Texts,
    /// Called with items for the end of the course.
    pub onadd: Callback<Vec<Item>>,
    /// Called with the file of a lesson.
    pub onfile: Callback<File>,
}

/// The lists and buttons below the items.
#[component]
pub fn Add(props: &AddProps) -> Html {
    let AddProps { items, language, texts, onadd, onfile } = props;
    // A lesson that is removed from the course becomes a draft.
    let drafts =
        use_memo(items.len(), |_| storage::read(|it| it.documents(&documents::Kind::Lesson)));
    let ours = items.iter().filter(|item| item.kind == Kind::Ours);
    let taken: Vec<String> = ours.map(|item| id_in(&item.text)).collect();
    let is_taken = |id: &str| taken.iter().any(|known| known == id);

    let onours = {
        let taken = taken.clone();
        onadd.reform(move |event: Event| {
            let choice = take_choice(&event);
            let Some(chapter) = CHAPTERS.iter().find(|chapter| chapter.title == choice) else {
                return vec![Item::new(Kind::Ours, &choice)];
            };
            let free = chapter.lessons.iter().filter(|id| !taken.iter().any(|known| known == *id));
            let lessons = free.map(|id| Item::new(Kind::Ours, id));
            std::iter::once(Item::new(Kind::Chapter, chapter.title)).chain(lessons).collect()
        })
    };
    let ondraft = {
        let drafts = drafts.clone();
        onadd.reform(move |event: Event| {
            let chosen =
                take_choice(&event).parse().ok().and_then(|place: usize| drafts.get(place));
            chosen.map(|draft| Item::new(Kind::Own, &draft.text)).into_iter().collect()
        })
    };
    let add = |kind: Kind, text: String| onadd.reform(move |_| vec![Item::new(kind, &text)]);
    let has_words = items.iter().any(|item| item.kind == Kind::Words);
    html! {
        <fieldset class="actions">
            <legend>{"Add"}</legend>
            <select id="add-ours" class="small" aria-label="Add one of our lessons" onchange={onours}>
                <option selected={true} value="">{"One of our lessons"}</option>
                for chapter in CHAPTERS {
                    <optgroup label={format!("{}. {}", chapter.number, chapter.title)}>
                        <option value={chapter.title} disabled={chapter.lessons.iter().all(|id| is_taken(id))}>
                            {format!("The whole chapter: {} lessons", chapter.lessons.len())}
                        </option>
                        for id in chapter.lessons {
                            <option value={*id} disabled={is_taken(id)}>
                                {row::name(&Item::new(Kind::Ours, id), texts)}
                            </option>
                        }
                    </optgroup>
                }
            </select>
            <SmallButton onclick={add(Kind::Own, own::TEMPLATE.into())}>{"New lesson"}</SmallButton>
            <FileButton id="add-file" label="Lesson from a file…" {onfile} />
            if !drafts.is_empty() {
                <select id="add-draft" class="small" aria-label="Add one of your drafts" onchange={ondraft}>
                    <option selected={true} value="">{"One of your drafts"}</option>
                    for (place, draft) in drafts.iter().enumerate() {
                        <option value={place.to_string()}>{label(draft, &drafts)}</option>
                    }
                </select>
            }
            <SmallButton onclick={add(Kind::Chapter, String::new())}>{"New chapter"}</SmallButton>
            <SmallButton onclick={add(Kind::Text, String::new())}>{"New text"}</SmallButton>
            if !has_words {
                <SmallButton onclick={add(Kind::Words, language::template(language))}>
                    {"Translation of the buttons"}
                </SmallButton>
            }
        </fieldset>
    }
}
