//! The controls of time. [`playback`] and [`scrubber`] are always in sight; this file has those
//! for the speed, and those of *Details*: single events and jumps.

mod jumps;
mod marks;
pub mod playback;
pub mod scrubber;

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use self::jumps::Jumps;
use super::components::button::IconButton;
use super::components::icons::icon;
use super::state::store::{Command, View, use_store};
use crate::player::run::SPEEDS;
use crate::player::scene::Captions;
use crate::player::scene::Selection;
use crate::player::spacetime;

/// The option of the speed menu that follows the reader.
const NARRATED: &str = "narrated";

/// Properties of [`Transport`].
#[derive(Properties, PartialEq)]
pub struct TransportProps {
    /// The run.
    pub view: View,
    /// The selection, for jumps to its next event.
    pub selection: Option<Selection>,
    /// Whether the space-time diagram is open; `None` if the page has none.
    pub diagram: Option<bool>,
    /// Whether the events are counted.
    pub timeline: bool,
}

/// The transport controls, event by event.
#[component]
pub fn Transport(props: &TransportProps) -> Html {
    let TransportProps { view, selection, diagram, timeline } = props;
    let store = use_store();
    let captions = &view.captions;
    let (at_start, at_end) = (view.step == 0, !view.more);
    // `keys` only labels the shortcut. `ui/keys.rs` binds it.
    let button = |icon, label, keys, disabled, command| {
        html! { <IconButton {icon} {label} {keys} {disabled} onclick={store.on(command)} /> }
    };
    html! {
        <div class="transport" id="transport" role="group" aria-label="Transport">
            <div class="buttons">
                {button("start", "To the start", "Home", at_start && view.now == 0, Command::Seek(0))}
                <span class="ten">
                    {button("back10", "Ten events back", "Shift+ArrowLeft", at_start, Command::Step(-10))}
                </span>
                {button("back", "Previous event", "ArrowLeft", at_start, Command::Step(-1))}
                {button("next", "Next event", "ArrowRight", at_end, Command::Step(1))}
                <span class="ten">
                    {button("next10", "Ten events forward", "Shift+ArrowRight", at_end, Command::Step(10))}
                </span>
                {button("end", "To the last known event", "End", view.step == view.head, Command::End)}
            </div>
            if *timeline {
                <span class="count" aria-hidden="true">
                    {"Event "}<b>{view.step}</b>{format!(" of {}", view.head)}
                </span>
            }
            if let Some(step) = view.violation() {
                <button type="button" class="alarm" aria-keyshortcuts="!"
                    title="To the first violation (!)" onclick={store.on(Command::Seek(step))}>
                    {icon("flag")}
                    <span>{"Violated"}</span>
                    <span class="sr">
                        {format!(": go to the first violation, at event {step}")}
                    </span>
                </button>
            }
            <Jumps view={view.clone()} selection={*selection} />
            if captions.narrated {
                <button type="button" id="wait" class="waits" role="switch"
                    aria-checked={captions.waits.to_string()}
                    title="Stop at each caption until you press Next"
                    onclick={store.on(Command::WaitAtCaptions(!captions.waits))}>
                    {"Wait for me"}
                </button>
            }
            if let Some(open) = *diagram {
                <IconButton icon="lanes" label="Space-time diagram" keys="G" class="opens-diagram"
                    controls="spacetime" expanded={open}
                    onclick={store.on(Command::Diagram(spacetime::Command::Toggle))} />
            }
        </div>
    }
}

/// Properties of [`Speed`].
#[derive(Properties, PartialEq)]
pub struct SpeedProps {
    /// The fixed speed.
    pub speed: f64,
    /// The captions, which may set the pace instead.
    pub captions: Captions,
}

/// The speed: narrated, if there are captions, or fixed.
#[component]
pub fn Speed(props: &SpeedProps) -> Html {
    let SpeedProps { speed, captions } = props;
    let store = use_store();
    let onchange = {
        let store = store.clone();
        move |event: Event| {
            let list: HtmlSelectElement = event.target_unchecked_into();
            match list.value() {
                value if value == NARRATED => store.send(Command::Narrate),
                value => {
                    let chosen = SPEEDS.iter().find(|(name, _)| *name == value);
                    chosen.into_iter().for_each(|(_, speed)| store.send(Command::Speed(*speed)))
                }
            }
        }
    };
    let narrated = captions.narrated;
    html! {
        <label class="speed">
            <span class="sr">{"Speed"}</span>
            <select id="speed" title="Virtual seconds per second (< >)" {onchange}>
                if narrated || !captions.all.is_empty() {
                    <option value={NARRATED} selected={narrated}>{"Narrated"}</option>
                }
                for (name, value) in SPEEDS {
                    <option value={*name} selected={!narrated && (value - speed).abs() < 1e-9}>
                        {format!("{name}×")}
                    </option>
                }
            </select>
        </label>
    }
}
