//! The trace of a request: the button that opens it, and its dialog, which is a file of its own.

mod dialog;
mod following;

use std::rc::Rc;

use yew::prelude::*;

use self::dialog::Trace;
use crate::on_demand::{Part, part};
use crate::player::panes::Dialog;
use crate::player::shell::Shell;
use crate::sim::request::Pick;
use crate::ui::components::button::SmallButton;
use crate::ui::components::loading::{Need, use_part};
use crate::ui::state::store::{Command, View, use_store};

type Render = fn(View, Pick) -> Html;

static PART: Part<Render> = part!(request, Render, |view, pick| html! { <Trace {view} {pick} /> });

/// Properties of [`Request`].
#[derive(Properties, PartialEq)]
pub struct RequestProps {
    /// The run.
    pub view: View,
    /// The state of the page.
    pub shell: Rc<Shell>,
    /// The request that is shown first.
    pub pick: Pick,
}

/// The body of the dialog, once it is loaded.
#[component]
pub fn Request(props: &RequestProps) -> Html {
    let store = use_store();
    let is_loading = use_part(&store, &props.shell, &PART, Need::Now);
    match PART.get() {
        Some(render) => render(props.view.clone(), props.pick),
        None if is_loading => html! { <p class="doc" role="status">{"Loading…"}</p> },
        None => html! {
            <p role="alert">
                {"Could not load this part of the page. "}
                <SmallButton onclick={store.on(Command::RetryParts)}>{"Try again"}</SmallButton>
            </p>
        },
    }
}

/// The button that opens the slowest request so far.
#[component]
pub fn TraceButton() -> Html {
    let onclick = use_store().on(Command::Dialog(Some(Dialog::Request(Pick::SLOWEST))));
    html! { <SmallButton id="trace-request" {onclick}>{"Trace a request"}</SmallButton> }
}
