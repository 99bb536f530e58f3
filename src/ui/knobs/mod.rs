//! The protocol's most telling parameters and the load, as sliders and switches beside the stage.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::player::command::Pressing;
use crate::player::describe;
use crate::player::panes::Dialog;
use crate::player::query::Controls;
use crate::player::tuning::{self, Dial, Setting};
use crate::protocols;
use crate::scenario::thing::{LOAD, Part};
use crate::sim::action::Action;
use crate::sim::info::ParamValue;
use crate::sim::load::Load;
use crate::ui::components::button::SmallButton;
use crate::ui::components::switch::Switch;
use crate::ui::components::warnings::warnings;
use crate::ui::hooks::browser;
use crate::ui::state::store::{Command, View, use_store};

/// Properties of [`Knobs`] and [`Bottlenecks`].
#[derive(Properties, PartialEq)]
pub struct KnobsProps {
    /// The run.
    pub view: View,
    /// True for only those that the author has named.
    #[prop_or_default]
    pub named: bool,
    /// Gets a rate from the slider first, and returns true if it needs no action then.
    #[prop_or_default]
    pub onrate: Option<Callback<u32, bool>>,
}

/// The knobs of the selected run.
#[component]
pub fn Knobs(props: &KnobsProps) -> Html {
    let store = use_store();
    let (script, rate) = (store.read(|run| run.parsed_script()), props.view.rate);
    let dials = use_memo((script, props.view.lane), |_| store.read(|run| tuning::dials(run)));
    let rates = store.read(|run| tuning::rates(run));
    let is_shown = |name| match props.view.staging.wants(None, Part::Slider(name)) {
        Some(is_shown) => is_shown,
        None => !props.named,
    };
    let dials: Vec<&Dial> = dials.iter().filter(|dial| is_shown(dial.param)).collect();
    let plays_on = props.view.passage.is_some();
    let load = rates.iter().position(|stop| *stop == rate).filter(|_| is_shown(LOAD)).map(|at| {
        let texts: Vec<String> = rates.iter().map(|rate| format!("{rate} a second")).collect();
        let (store, onrate) = (store.clone(), props.onrate.clone());
        let onpick = move |at: usize| {
            if onrate.as_ref().is_some_and(|onrate| onrate.emit(rates[at])) {
                return;
            }
            store.send(Command::Act(Action::Load(Load::at(rates[at]))));
            // A lesson's run rests, and a load shows only while time passes.
            if plays_on {
                store.send(Command::Press(Vec::new(), Pressing::Free));
            }
        };
        html! { <Slider name={LOAD} label="Load" {texts} {at} {onpick} /> }
    });
    // A design has its own button for regions, among those for its parts. Beside an editor, the stage
    // needs the room, and the menu of actions has one.
    let is_composed = protocols::find(props.view.info.id).is_some_and(|entry| entry.is_composed());
    let is_full = store.query().controls == Controls::Full && !store.page().presenting;
    let has_regions =
        is_full && !props.named && !plays_on && !is_composed && store.page().coded == 0;
    html! {
        if !dials.is_empty() || load.is_some() || has_regions {
            <section class="knobs" aria-label="Parameters">
                if let Some(load) = load {
                    {load}
                }
                if props.view.passage.is_none() {
                    <Bottlenecks view={props.view.clone()} />
                }
                if has_regions {
                    <span class="knob">
                        <SmallButton id="regions"
                            onclick={store.on(Command::Dialog(Some(Dialog::Regions)))}>
                            {"Regions…"}
                        </SmallButton>
                    </span>
                }
                for dial in dials {
                    <Knob key={dial.param} dial={dial.clone()} />
                }
            </section>
        }
    }
}

/// What limits the load. A frame without knobs shows it too, because its figures would mislead.
#[component]
pub fn Bottlenecks(_props: &KnobsProps) -> Html {
    let store = use_store();
    let script = store.read(|run| run.parsed_script());
    let limits = use_memo(script, |_| store.read(|run| run.bottlenecks()));
    // Without an element, Yew would insert the slider before a knob that it has just removed, and panic.
    html! { <div class="bottlenecks">{warnings("", "Limits of the load", &limits)}</div> }
}

#[derive(Properties, PartialEq)]
struct KnobProps {
    dial: Dial,
}

/// A switch for a flag, a list for a choice among words, or else a slider.
#[component]
fn Knob(props: &KnobProps) -> Html {
    let Dial { param, label, stops, at } = props.dial.clone();
    let store = use_store();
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
    let is_choice = matches!(stops[at], ParamValue::Choice(_));
    let onpick = move |at: usize| store.send(tune(stops[at]));
    if is_choice {
        let onchange = move |event: Event| {
            onpick(event.target_unchecked_into::<HtmlSelectElement>().selected_index() as usize);
        };
        return html! {
            <label class="knob">
                <span>{label}</span>
                <select name={param} aria-label={label} {onchange}>
                    for (index, text) in texts.into_iter().enumerate() {
                        // An option that the user has once picked ignores its attribute.
                        <option key={format!("{index} {at}")} selected={index == at}>{text}</option>
                    }
                </select>
            </label>
        };
    }
    html! { <Slider name={param} {label} {texts} {at} {onpick} /> }
}

#[derive(Properties, PartialEq)]
struct SliderProps {
    name: &'static str,
    label: &'static str,
    /// The stops, and the index of the present one.
    texts: Vec<String>,
    at: usize,
    /// Gets the index of the stop at which the slider is released.
    onpick: Callback<usize>,
}

#[component]
fn Slider(props: &SliderProps) -> Html {
    let SliderProps { name, label, texts, at, onpick } = props;
    let (dragged, stops) = (use_state_eq(|| None::<usize>), texts.len());
    let shown = dragged.filter(|at| *at < stops).unwrap_or(*at);
    // The longest value sets the width, so that the slider stays where it is.
    let width = texts.iter().map(String::len).max().unwrap_or_default();

    let index =
        move |event: &Event| browser::event_value(event).parse().ok().filter(|at| *at < stops);
    let oninput = {
        let dragged = dragged.setter();
        move |event: InputEvent| dragged.set(index(&event))
    };
    let onpick = onpick.clone();
    let onchange = move |event: Event| {
        if let Some(at) = index(&event) {
            onpick.emit(at);
        }
        dragged.set(None);
    };
    html! {
        <label class="knob">
            <span>{*label}</span>
            <input type="range" name={*name} aria-label={*label} min="0" max={(stops - 1).to_string()}
                value={shown.to_string()} aria-valuetext={texts[shown].clone()} {oninput} {onchange} />
            <b aria-hidden="true" style={format!("--widest:{width}ch")}>{&texts[shown]}</b>
        </label>
    }
}

fn text(value: ParamValue) -> String {
    describe::words(&value.to_string()).replace("..", "–")
}
