//! A text or link that cannot be opened: what is wrong, and the text to correct.

use std::rc::Rc;

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::player::source::OpenError;
use crate::scenario::{link, parse_full};
use crate::ui::components::button::SmallButton;
use crate::ui::components::unsent::use_unsent;
use crate::ui::state::store::{Command, loading, use_store};

/// Properties of [`Repair`].
#[derive(Properties, PartialEq)]
pub struct RepairProps {
    /// The text and its errors.
    pub broken: Rc<OpenError>,
    /// Whether the text may be changed.
    pub edit: bool,
}

/// The dialog in which a broken text is corrected.
#[component]
pub fn Repair(props: &RepairProps) -> Html {
    let OpenError { text, problems, hint, .. } = &*props.broken;
    let store = use_store();
    let update = use_force_update();
    // If the corrected text fails too, it arrives as a new error, with a field of its own.
    let (unsent, field) = (use_unsent(), props.broken.field());
    let edited = unsent.get(&field);
    let now = edited.as_deref().unwrap_or(text).to_string();
    let is_link = link::is_link(&now);
    let errors: Vec<AttrValue> = match &edited {
        Some(_) if is_link => Vec::new(),
        Some(text) => {
            parse_full(text).err().iter().flatten().map(|error| error.to_string().into()).collect()
        }
        None => problems.iter().cloned().map(AttrValue::from).collect(),
    };
    let oninput = move |event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
        let update = update.clone();
        loading::prefetch(&text, move || update.force_update());
        unsent.set(&field, &text);
    };
    let open = match is_link {
        true => Command::OpenFragment(now.clone()),
        false => Command::OpenText(now.clone()),
    };
    html! {
        <>
            <ul class="faults">
                for error in errors {
                    <li>{error}</li>
                }
            </ul>
            if props.edit {
                <p class="doc">{hint.clone()}</p>
                <label class="sr" for="mend-text">{"Scenario text"}</label>
                <textarea id="mend-text" spellcheck="false" autocomplete="off" wrap="off" rows="12"
                    value={now} {oninput} />
            }
            <div class="actions">
                if props.edit {
                    <SmallButton primary={true} onclick={store.on(open)}>{"Open"}</SmallButton>
                }
                <SmallButton onclick={store.on(Command::Dialog(None))}>
                    {"Keep the current run"}
                </SmallButton>
            </div>
        </>
    }
}
