//! The scrubber: a native range over the time of the whole scenario, with marks above it.

use yew::prelude::*;

use super::marks::Marks;
use crate::player::describe;
use crate::ui::hooks::browser;
use crate::ui::state::store::{Command, View, use_store};

/// Properties of [`Scrubber`].
#[derive(Properties, PartialEq)]
pub struct ScrubberProps {
    /// The run.
    pub view: View,
}

/// The scrubber. The pointer chooses a time, and the arrow keys go from event to event.
#[component]
pub fn Scrubber(props: &ScrubberProps) -> Html {
    let ScrubberProps { view } = props;
    let store = use_store();
    let oninput = {
        let store = store.clone();
        move |event: InputEvent| match browser::event_value(&event).parse() {
            Ok(0) => store.send(Command::Seek(0)),
            Ok(at) => store.send(Command::SeekTime(at)),
            Err(_) => {}
        }
    };
    let onkeydown = move |event: KeyboardEvent| {
        let count = match event.key().as_str() {
            _ if store.page().presenting => return,
            "ArrowRight" | "ArrowUp" => 1,
            "ArrowLeft" | "ArrowDown" => -1,
            _ => return,
        };
        event.prevent_default();
        store.send(Command::Step(count));
    };

    let (now, end) = (describe::clock(view.now), describe::seconds(view.end.max(view.now)));
    let mut text = format!("{now} of {end}, event {}", view.step);
    if view.captions.count > 0 {
        text += &format!(", caption {} of {}", view.captions.shown, view.captions.count);
    }
    html! {
        <div class="scrubber">
            <Marks view={view.clone()} />
            <input type="range" id="scrubber" min={view.begin().to_string()} step="1" aria-label="Position"
                max={view.end.to_string()} value={view.now.to_string()} aria-valuetext={text}
                {oninput} {onkeydown} />
        </div>
    }
}
