//! The dialog in which a person downloads or deletes the documents that the browser keeps.

use std::collections::BTreeSet;
use std::rc::Rc;

use web_sys::HtmlDialogElement;
use yew::prelude::*;

use super::{age, read, write};
use crate::player::storage::{Document, File, Keeper};
use crate::protocols::blocks::phrases::counted;
use crate::ui::hooks::browser;
use crate::ui::hooks::sandbox::{self, Question};

/// Opens the dialog with the documents that `list` returns. `onclose` follows its end.
pub fn make_room(list: impl Fn(&Keeper) -> Vec<Document> + 'static, onclose: Callback<()>) {
    let Some(root) = browser::add_to_body() else { return };
    let app = Rc::new(std::cell::Cell::new(None::<AppHandle<Room>>));
    let (shown, element) = (app.clone(), root.clone());
    let onclose = onclose.reform(move |_| {
        shown.take().into_iter().for_each(AppHandle::destroy);
        element.remove();
    });
    let props = RoomProps { list: Callback::from(move |()| read(&list)), onclose };
    app.set(Some(yew::Renderer::with_root_and_props(root, props).render()));
}

#[derive(Properties, PartialEq)]
struct RoomProps {
    list: Callback<(), Vec<Document>>,
    onclose: Callback<Event>,
}

#[component]
fn Room(RoomProps { list, onclose }: &RoomProps) -> Html {
    let dialog = use_node_ref();
    use_effect_with(dialog.clone(), |dialog| {
        dialog.cast::<HtmlDialogElement>().map(|dialog| dialog.show_modal());
    });
    let (documents, chosen) = (use_state(|| list.emit(())), use_state(BTreeSet::<usize>::new));
    let close = {
        let dialog = dialog.clone();
        move |_| dialog.cast::<HtmlDialogElement>().into_iter().for_each(|dialog| dialog.close())
    };
    let delete = {
        let (documents, chosen, list) = (documents.clone(), chosen.clone(), list.clone());
        move |_| {
            let titles =
                Vec::from_iter(chosen.iter().map(|it| format!("“{}”", documents[*it].title)));
            let question = Question {
                title: &format!("Delete {} for good?", counted(chosen.len() as u64, "item")),
                text: &titles.join(", "),
                yes: "Delete",
                no: "Cancel",
            };
            let (documents, chosen, list) = (documents.clone(), chosen.clone(), list.clone());
            sandbox::confirm(&question, move || {
                write(|keeper| chosen.iter().for_each(|place| keeper.delete(&documents[*place])));
                chosen.set(BTreeSet::new());
                documents.set(list.emit(()));
            });
        }
    };
    let choose_all = {
        let (chosen, count) = (chosen.clone(), documents.len());
        move |_| chosen.set(BTreeSet::from_iter(0..count))
    };
    let row = |(place, document): (usize, &Document)| {
        let (toggled, saved) = (chosen.clone(), documents.clone());
        let onchange = move |_| toggled.set(&*toggled ^ &BTreeSet::from([place]));
        let download = move |_| {
            let File { name, text } = saved[place].file();
            browser::save(&name, &text);
        };
        let size = document.text.len().div_ceil(1_000);
        html! {
            <li>
                <label>
                    <input type="checkbox" checked={chosen.contains(&place)} {onchange} />
                    <span>
                        <bdi>{&document.title}</bdi>
                        <small>{format!("{}, {size} KB, {}", document.kind.name(), age(document))}</small>
                    </span>
                </label>
                <button type="button" class="link" aria-label={format!("Download {}", document.title)}
                    onclick={download}>{"Download"}</button>
            </li>
        }
    };
    html! {
        <dialog ref={dialog} class="modal room" lang="en" aria-labelledby="room-title" {onclose}>
            <header>
                <h2 id="room-title">{"Saved in this browser"}</h2>
                <button type="button" class="tool" aria-label="Close" onclick={close}>{"×"}</button>
            </header>
            <div class="body">
                if documents.is_empty() {
                    <p>{"There is nothing to delete."}</p>
                } else {
                    <ul>{for documents.iter().enumerate().map(row)}</ul>
                    <div class="actions">
                        <button type="button" class="small" onclick={choose_all}>{"Select all"}</button>
                        <button type="button" class="small" disabled={chosen.is_empty()} onclick={delete}>
                            {"Delete the selected"}
                        </button>
                    </div>
                }
            </div>
        </dialog>
    }
}
