//! The form of the whole design, while no part is selected.

use yew::prelude::*;

use super::comparison::comparison;
use super::editor::{Editor, HEADING};
use super::field::Field;
use super::last;
use crate::player::design::{Edit, PartLine};
use crate::ui::state::store::Command;

/// Properties of [`Overview`].
#[derive(Properties, PartialEq)]
pub struct OverviewProps {
    pub editor: Editor,
    /// True if the node is selected that belongs to no part.
    pub is_at_control: bool,
}

/// The title, a button for each part, and the comparison if there is one.
#[component]
pub fn Overview(props: &OverviewProps) -> Html {
    let editor = &props.editor;
    let parts = &editor.outline.parts;
    let last = (parts.len() == 1).then(last::text).flatten();
    let hint = match () {
        () if props.is_at_control => {
            "Control replaces a failed primary, and starts replicas for autoscaling. It comes with \
             those settings, and has none of its own."
        }
        () if parts.len() == 1 => "Add a part with the buttons above the stage.",
        () if parts.iter().any(|part| editor.gap(&part.item.name).is_some()) => {
            "To connect two parts, drag the handle of the caller onto the other part, or press one \
             after the other."
        }
        () => "Select a part to change it.",
    };
    let opener = |part: &PartLine| {
        let (editor, name) = (editor.clone(), part.item.name.clone());
        html! {
            <button type="button" class="small" aria-label={format!("Edit {name}")}
                onclick={move |_| editor.open(Some(&name))}>
                {&part.item.name}
            </button>
        }
    };
    html! {
        <section class="design-overview" aria-labelledby={HEADING}>
            <h2 id={HEADING} tabindex="-1">{"Design"}</h2>
            <p class="doc">{hint}</p>
            if let Some(text) = last {
                <button type="button" class="small" onclick={editor.store.on(Command::OpenText(text))}>
                    {"Go on with your last design"}
                </button>
            }
            <div class="actions">{for parts.iter().map(opener)}</div>
            <Field id="design-title" label="Title" value={editor.title.clone()}
                oncommit={editor.on(Edit::Title)} />
            if editor.outline.is_paired {
                {comparison(editor)}
            }
        </section>
    }
}
