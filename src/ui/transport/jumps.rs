//! Buttons that jump to the previous or next event of a kind.

use yew::prelude::*;

use super::marks::legend;
use crate::player::analysis::{Jump, node_of};
use crate::player::describe;
use crate::player::scene::Selection;
use crate::sim::navigate::Kind;
use crate::ui::components::icons::icon;
use crate::ui::state::store::{Command, View, use_store};

/// Properties of [`Jumps`].
#[derive(Properties, PartialEq)]
pub struct JumpsProps {
    /// The run.
    pub view: View,
    /// The selection.
    pub selection: Option<Selection>,
}

/// The list of jumps.
#[component]
pub fn Jumps(props: &JumpsProps) -> Html {
    let JumpsProps { view, selection } = props;
    let store = use_store();
    let node = node_of(view, *selection).map_or("this node".into(), |node| view.teller.name(node));
    let kind = view.event.as_ref().map(|event| describe::kind(Kind::of(event), view.info));
    let kind = kind.unwrap_or_else(|| "this kind".to_string());
    let by = |jump| [Command::Jump(jump, false), Command::Jump(jump, true)];
    let ten = [Command::Step(-10), Command::Step(10)];
    let rows = [
        ("Caption".to_string(), ["[", "]"], by(Jump::Caption)),
        ("Mark".to_string(), ["Shift+B", "B"], by(Jump::Mark)),
        (format!("Event at {node}"), ["P", "N"], by(Jump::Node)),
        (format!("Event of this kind: {kind}"), ["Shift+P", "Shift+N"], by(Jump::Kind)),
        ("Ten events".to_string(), ["Shift+ArrowLeft", "Shift+ArrowRight"], ten),
    ];
    html! {
        <details class="jumps">
            <summary class="tool" aria-label="Jump" title="Jump by mark, node or kind">
                <span>{"Jump"}</span>
                {icon("up")}
            </summary>
            <div class="sheet" role="group" aria-label="Jump">
                for (what, [before, after], [back, on]) in rows {
                    {button("before", format!("Previous: {what}"), before, store.on(back))}
                    <span aria-hidden="true">{&what}</span>
                    {button("after", format!("Next: {what}"), after, store.on(on))}
                }
                {legend()}
            </div>
        </details>
    }
}

/// An arrow, with its key if that is a letter.
fn button(arrow: &str, label: String, keys: &'static str, onclick: Callback<MouseEvent>) -> Html {
    let letter = keys.rsplit('+').next().unwrap_or(keys);
    let shift = if letter == keys { "" } else { "⇧" };
    html! {
        <button type="button" class="tool" aria-label={label} aria-keyshortcuts={keys} title={keys}
            {onclick}>
            {icon(arrow)}
            if letter.len() == 1 {
                <kbd aria-hidden="true">{shift}{letter}</kbd>
            }
        </button>
    }
}
