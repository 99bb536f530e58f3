//! The editor's ways to another text: a new one, a file, or an earlier draft.

use js_sys::Uint8Array;
use wasm_bindgen_futures::JsFuture;
use web_sys::{File, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::lesson::read::BYTES_MAX;
use crate::lesson::{course, link};
use crate::player::storage::{Document, Keeper, Kind};
use crate::scenario::encoding;
use crate::ui::components::button::SmallButton;
use crate::ui::hooks::storage;
use crate::ui::state::store::lessons::{COURSE_EDITOR, EDITOR};

/// The value of the last entry in the list of drafts.
const DELETE: &str = "delete";

/// Properties of [`Files`].
#[derive(Properties, PartialEq)]
pub struct FilesProps {
    /// The present draft.
    pub draft: Document,
    /// Called with the draft that takes its place.
    pub onopen: Callback<Document>,
    /// Called with a chosen file.
    pub onfile: Callback<File>,
}

/// The ways to another text. The present one stays among the drafts.
#[component]
pub fn Files(props: &FilesProps) -> Html {
    let FilesProps { draft, onopen, onfile } = props;
    let others = use_state(|| others_than(draft));
    let refresh = {
        let (others, draft) = (others.setter(), draft.clone());
        Callback::from(move |()| others.set(others_than(&draft)))
    };
    let ondraft = {
        let (others, onopen, refresh) = (others.clone(), onopen.clone(), refresh.clone());
        let draft = draft.clone();
        move |event: Event| match &*take_choice(&event) {
            DELETE => {
                let draft = draft.clone();
                storage::make_room(move |_| others_than(&draft), refresh.clone());
            }
            choice => {
                let chosen = choice.parse().ok().and_then(|place: usize| others.get(place));
                chosen.into_iter().for_each(|draft| onopen.emit(draft.clone()));
            }
        }
    };
    use_effect(move || {
        let listener = storage::watch(move || refresh.emit(()));
        move || drop(listener)
    });

    let is_course = draft.is_course();
    let (format, other, other_name) = match is_course {
        true => ("docs/lesson-format/#course-files", EDITOR, "Write a lesson"),
        false => ("docs/lesson-format/", COURSE_EDITOR, "Make a course"),
    };
    html! {
        <div class="actions">
            <SmallButton onclick={onopen.reform(move |_| Document::blank(is_course, storage::now()))}>{"New"}</SmallButton>
            <FileButton id="open-file" label="Open…" {onfile} />
            if !others.is_empty() {
                <select class="small" aria-label="Earlier drafts" onchange={ondraft}>
                    <option selected={true} value="">{"Earlier drafts"}</option>
                    for (place, other) in others.iter().enumerate() {
                        <option value={place.to_string()}>{label(other, &others)}</option>
                    }
                    <option value={DELETE}>{"Delete drafts…"}</option>
                </select>
            }
            <a class="link needs-site" href={format} target="_blank">{"Format"}</a>
            <a class="link" href={other}>{other_name}</a>
        </div>
    }
}

/// The drafts of lessons and of courses, the latest first.
fn drafts(keeper: &Keeper) -> Vec<Document> {
    let mut all = [Kind::Lesson, Kind::Course].map(|kind| keeper.documents(&kind)).concat();
    all.sort_by_key(|draft| std::cmp::Reverse(draft.saved_at));
    all
}

fn others_than(draft: &Document) -> Vec<Document> {
    storage::read(drafts).into_iter().filter(|other| !other.is(draft)).collect()
}

/// The title of a draft, and its age if the list has that title twice.
pub fn label(draft: &Document, all: &[Document]) -> String {
    match all.iter().filter(|other| other.title == draft.title).count() {
        1 => draft.title.clone(),
        _ => format!("{}, {}", draft.title, storage::age(draft)),
    }
}

/// Returns what was chosen from a list that acts as a menu, and shows the list's name again.
pub fn take_choice(event: &Event) -> String {
    let list: HtmlSelectElement = event.target_unchecked_into();
    let value = list.value();
    list.set_selected_index(0);
    value
}

/// Properties of [`FileButton`].
#[derive(Properties, PartialEq)]
pub struct FileButtonProps {
    /// The id of its field.
    pub id: &'static str,
    /// Its text.
    pub label: &'static str,
    /// Called with the chosen file.
    pub onfile: Callback<File>,
}

/// A button that chooses a file, with the hidden field that the browser needs for it.
#[component]
pub fn FileButton(props: &FileButtonProps) -> Html {
    let field = use_node_ref();
    let choose = {
        let field = field.clone();
        move |_| field.cast::<HtmlInputElement>().into_iter().for_each(|field| field.click())
    };
    let onchosen = props.onfile.filter_reform(|event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let file = field.files()?.get(0);
        // So that the same file can be chosen again.
        field.set_value("");
        file
    });
    html! {
        <>
            <SmallButton onclick={choose}>{props.label}</SmallButton>
            <input type="file" id={props.id} ref={field} hidden={true}
                onchange={move |event| { onchosen.emit(event); }} />
        </>
    }
}

/// Returns the course or the lesson that a link in a text carries, or why the link is damaged.
pub fn unpack(text: &str) -> Option<Result<String, String>> {
    course::link::decode(text).or_else(|| link::decode(text))
}

/// Returns the text of a file, or the one that a link in it leads to.
pub async fn read(file: &File) -> Result<String, String> {
    // UTF-16 takes two bytes for each character, and two for its mark.
    if file.size() > (2 * BYTES_MAX + 2) as f64 {
        let most = BYTES_MAX >> 20;
        return Err(format!("this is too large; a lesson has at most {most} MiB, as has a course"));
    }
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(|_| "it cannot be read")?;
    let bytes = Uint8Array::new(&buffer).to_vec();
    let text = encoding::decode(&bytes).map_err(|error| error.to_string())?;
    unpack(&text).unwrap_or_else(|| Ok(text.into_owned()))
}
