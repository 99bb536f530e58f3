//! A row of buttons that each make an edit.

use yew::prelude::*;

use super::editor::{Editor, refusal};
use crate::player::design::Edit;

/// Properties of [`Buttons`].
#[derive(Properties, PartialEq)]
pub struct ButtonsProps {
    pub editor: Editor,
    /// The words before the buttons, with which their accessible names begin.
    #[prop_or_default]
    pub lead: &'static str,
    /// The text and the edit of each button.
    pub edits: Vec<(String, Edit)>,
}

/// The buttons, and below them why the last press was refused.
#[component]
pub fn Buttons(props: &ButtonsProps) -> Html {
    let ButtonsProps { editor, lead, edits } = props;
    let refused = use_state(|| None::<(Editor, String)>);
    let button = |(text, edit): &(String, Edit)| {
        let (editor, edit, refused) = (editor.clone(), edit.clone(), refused.setter());
        let onclick =
            move |_| refused.set(editor.apply(&edit).err().map(|it| (editor.clone(), it)));
        let label = (!lead.is_empty()).then(|| format!("{lead} {text}"));
        html! {
            <button type="button" class="small" key={&**text} aria-label={label} {onclick}>
                {text}
            </button>
        }
    };
    html! {
        <div>
            if !edits.is_empty() {
                <div class="actions">
                    <span aria-hidden="true">{*lead}</span>
                    <>{for edits.iter().map(button)}</>
                </div>
            }
            if let Some((_, why)) = refused.as_ref().filter(|(of, _)| of == editor) {
                {refusal(None, why)}
            }
        </div>
    }
}
