//! Shows the progress of a long seek.

use yew::{Html, Properties, component, html};

use super::state::store::{Command, use_store};
use crate::player::seek::Progress;

/// Properties of [`ProgressBar`].
#[derive(Properties, PartialEq)]
pub struct ProgressBarProps {
    /// How far the run has come, if it takes long.
    pub progress: Option<Progress>,
}

/// The current operation, its progress, and a button that stops it.
#[component]
pub fn ProgressBar(props: &ProgressBarProps) -> Html {
    let store = use_store();
    let Some(Progress { text, percent }) = &props.progress else { return Html::default() };
    html! {
        <section class="notice progress" aria-label="Progress">
            <p>{ text.clone() }</p>
            <progress max="100" value={percent.map(|percent| percent.to_string())} />
            <button type="button" class="small"
                onclick={store.on(Command::CancelSeek)}>{ "Stop" }</button>
        </section>
    }
}
