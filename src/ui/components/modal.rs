//! A native modal dialog: the browser keeps the focus inside, closes it on Escape and gives the
//! focus back.

use web_sys::HtmlDialogElement;
use yew::prelude::*;

use super::button::IconButton;
use crate::ui::hooks::browser;
use crate::ui::state::store::{Command, use_store};

/// Properties of [`Modal`].
#[derive(Properties, PartialEq)]
pub struct ModalProps {
    /// The heading.
    pub title: AttrValue,
    /// True for dialogs that need the width.
    pub wide: bool,
    /// The content.
    pub children: Html,
}

/// A dialog with a heading. It opens as soon as it is rendered.
#[component]
pub fn Modal(props: &ModalProps) -> Html {
    let ModalProps { title, wide, children } = props;
    let store = use_store();
    let dialog = use_node_ref();
    {
        let dialog = dialog.clone();
        use_effect_with((), move |()| {
            if let Some(dialog) = dialog.cast::<HtmlDialogElement>() {
                open(&dialog);
            }
        });
    }
    html! {
        <dialog ref={dialog} class={classes!("modal", wide.then_some("wide"))}
            aria-labelledby="dialog-title" onclose={store.on(Command::Dialog(None))}>
            <header>
                <h2 id="dialog-title">{title}</h2>
                <IconButton icon="close" label="Close" onclick={store.on(Command::Dialog(None))} />
            </header>
            <div class="body">{children.clone()}</div>
        </dialog>
    }
}

fn open(dialog: &HtmlDialogElement) {
    // A dialog that opens by itself in a frame must not take the focus from the embedding page.
    // Then, and where a sandbox forbids modal dialogs, it opens in place.
    let quiet = !browser::may_take_focus();
    if quiet || dialog.show_modal().is_err() {
        dialog.set_open(true);
    }
}
