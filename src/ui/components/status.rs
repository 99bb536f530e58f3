//! The status line above the stage: what the system can do now, and why.

use interleave_sim::Prospect;
use yew::prelude::*;

use crate::ui::state::store::{View, use_store};

/// Properties of [`Status`].
#[derive(Properties, PartialEq)]
pub struct StatusProps {
    /// The run.
    pub view: View,
}

/// The status of each run. The element is empty if the protocol has none.
#[component]
pub fn Status(_: &StatusProps) -> Html {
    let outlooks = use_store().read(|run| run.outlooks());
    let class = |prospect| match prospect {
        Prospect::Yes => "works",
        Prospect::Soon | Prospect::Maybe => "unsure",
        Prospect::No => "blocked",
    };
    html! {
        <div class="outlook" id="outlook">
            for outlook in outlooks {
                <p class={class(outlook.prospect)}>{outlook.text}</p>
            }
        </div>
    }
}
