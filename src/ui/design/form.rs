//! The form of what is selected.

use yew::prelude::*;

use super::editor::use_editor;
use super::overview::Overview;
use super::part::PartForm;
use crate::player::scene::Selection;
use crate::ui::state::store::View;

/// Properties of [`Form`].
#[derive(Properties, PartialEq)]
pub struct FormProps {
    /// The run.
    pub view: View,
    /// The selection.
    pub selection: Option<Selection>,
    /// True where no panel holds it. It then lies over the page while a part is selected.
    #[prop_or_default]
    pub floats: bool,
}

/// The form of the selected part, or else that of the whole design.
#[component]
pub fn Form(props: &FormProps) -> Html {
    let editor = use_editor();
    let form = match editor.selected(props.selection) {
        Some((part, call)) => {
            let key = format!("{} {}", editor.lane, part.item.name);
            html! { <PartForm {key} editor={editor.clone()} part={part.clone()} {call} /> }
        }
        None if props.floats => Html::default(),
        None => {
            let is_at_control = matches!(props.selection, Some(Selection::Node(_)));
            html! { <Overview editor={editor.clone()} {is_at_control} /> }
        }
    };
    html! { <div class={classes!("design", props.floats.then_some("floats"))}>{form}</div> }
}
