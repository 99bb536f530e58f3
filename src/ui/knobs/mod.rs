//! The protocol's most telling parameters, as sliders and switches beside the stage.

use yew::prelude::*;

use crate::player::describe;
use crate::player::tuning::{self, Dial, Setting};
use crate::sim::info::ParamValue;
use crate::ui::components::switch::Switch;
use crate::ui::hooks::browser;
use crate::ui::state::store::{Command, View, use_store};

/// Properties of [`Knobs`].
#[derive(Properties, PartialEq)]
pub struct KnobsProps {
    /// The run.
    pub view: View,
}

/// The knobs of the selected run.
#[component]
pub fn Knobs(props: &KnobsProps) -> Html {
    let store = use_store();
    let script = store.read(|run| run.parsed_script());
    let dials = use_memo((script, props.view.lane), |_| store.read(|run| tuning::dials(run)));
    html! {
        if !dials.is_empty() {
            <section class="knobs" aria-label="Parameters">
                for dial in dials.iter() {
                    <Knob key={dial.param} dial={dial.clone()} />
                }
            </section>
        }
    }
}

#[derive(Properties, PartialEq)]
struct KnobProps {
    dial: Dial,
}

/// A switch for a flag, or else a slider. The run changes when the slider is released.
#[component]
fn Knob(props: &KnobProps) -> Html {
    let Dial { param, label, stops, at } = props.dial.clone();
    let store = use_store();
    let dragged = use_state_eq(|| None::<usize>);
    let tune = move |value: ParamValue| Command::Tune(Setting::Param(param, value.to_string()));
    if let ParamValue::Flag(on) = stops[at] {
        return html! {
            <label class="knob">
                <span>{label}</span>
                <Switch name={param} {label} {on} onclick={store.on(tune(ParamValue::Flag(!on)))} />
            </label>
        };
    }

    let texts: Vec<String> = stops.iter().map(|stop| text(*stop)).collect();
    let shown = dragged.filter(|at| *at < stops.len()).unwrap_or(at);
    // The longest value sets the width, so that the slider stays where it is.
    let width = texts.iter().map(String::len).max().unwrap_or_default();
    let index = |event: &Event| browser::event_value(event).parse::<usize>().ok();
    let oninput = {
        let dragged = dragged.setter();
        move |event: InputEvent| dragged.set(index(&event))
    };
    let onchange = move |event: Event| {
        if let Some(stop) = index(&event).and_then(|at| stops.get(at)) {
            store.send(tune(*stop));
        }
        dragged.set(None);
    };
    html! {
        <label class="knob">
            <span>{label}</span>
            <input type="range" name={param} aria-label={label} min="0"
                max={(texts.len() - 1).to_string()}
                value={shown.to_string()} aria-valuetext={texts[shown].clone()} {oninput} {onchange} />
            <b aria-hidden="true" style={format!("--widest:{width}ch")}>{&texts[shown]}</b>
        </label>
    }
}

fn text(value: ParamValue) -> String {
    describe::words(&value.to_string()).replace("..", "–")
}
