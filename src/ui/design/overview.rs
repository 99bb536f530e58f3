//! The form of the whole design, while no part is selected.

use yew::prelude::*;

use super::comparison::comparison;
use super::editor::{Editor, HEADING};
use super::field::Field;
use super::start::own_designs;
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
    let last = (parts.len() == 1).then(|| own_designs().into_iter().next()).flatten();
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
            if let Some(design) = last {
                <button type="button" class="small" onclick={editor.store.on(Command::OpenText(design.text))}>
                    {"Go on with your last design"}
                </button>
            }
            <div class="actions">{for parts.iter().map(opener)}</div>
            <Field id="design-title" label="Title" value={editor.title.clone()}
                oncommit={editor.on(Edit::Title)} />
            if editor.outline.is_paired {
                {comparison(editor)}
            }
            {about(&editor.store.read(|run| run.text()))}
        </section>
    }
}

/// The comment at the top of a text, which has the sources of an outage. Its first paragraph is open.
fn about(text: &str) -> Html {
    let lines = text.lines().skip(1).map_while(|line| line.strip_prefix('#')).map(str::trim);
    let lines = Vec::from_iter(lines);
    let paragraphs = lines.split(|line| line.is_empty()).filter(|lines| !lines.is_empty());
    let paragraph = |lines: &[&str]| {
        html! { <p class="doc">{for lines.iter().flat_map(|line| line.split(' ')).map(word)}</p> }
    };
    let mut paragraphs = paragraphs.map(paragraph);
    let Some(first) = paragraphs.next() else { return Html::default() };
    let rest = Vec::from_iter(paragraphs);
    html! {
        <div class="design-about">
            <h3>{"About"}</h3>
            {first}
            if !rest.is_empty() {
                <details><summary>{"More about it"}</summary>{for rest}</details>
            }
        </div>
    }
}

/// A word and a space. A web address is a link.
fn word(word: &str) -> Html {
    let address = word.trim_end_matches(['.', ',']);
    html! {
        if address.starts_with("https://") {
            <a href={address.to_string()} target="_blank" rel="noopener noreferrer">{address}</a>
            {format!("{} ", &word[address.len()..])}
        } else {
            {format!("{word} ")}
        }
    }
}
