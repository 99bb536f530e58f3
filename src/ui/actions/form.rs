//! Forms for exact values. Each field has an explanation, and an error if its value is invalid.

use std::rc::Rc;

use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::ui::components::button::SmallButton;
use crate::ui::state::form::{Blank, Gap, Kind, Wish};
use crate::ui::state::store::{Command, Store, use_store};

/// Properties of [`Form`].
#[derive(Properties, PartialEq)]
pub struct FormProps {
    /// The fields with their values.
    pub blank: Rc<Blank>,
}

/// An open form.
#[component]
pub fn Form(props: &FormProps) -> Html {
    let Blank { doc, gaps, faults, .. } = &*props.blank;
    let store = use_store();
    let onsubmit = {
        let store = store.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            store.send(Command::Form(Wish::Submit));
        }
    };
    let submit = if gaps.len() > 4 { "Run with these" } else { "Do it" };
    let mut group = "";
    let fields = gaps.iter().enumerate().map(|(place, gap)| {
        let heading = (gap.group != group).then_some(gap.group);
        group = gap.group;
        html! {
            <>
                if let Some(heading) = heading {
                    <h3>{heading}</h3>
                }
                <Field {place} gap={gap.clone()} />
            </>
        }
    });
    html! {
        <>
            <p class="doc">{*doc}</p>
            <form class="gaps" novalidate={true} {onsubmit}>
                {for fields}
                <ul class="faults" aria-live="polite">
                    for fault in faults {
                        <li>{with_code(fault)}</li>
                    }
                </ul>
                <div class="actions">
                    <button type="submit" class="small primary" id="form-do">{submit}</button>
                    <SmallButton onclick={store.on(Command::Dialog(None))}>{"Cancel"}</SmallButton>
                </div>
            </form>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct FieldProps {
    place: usize,
    gap: Gap,
}

/// A field with its label, its presets and its explanation, or its fault instead.
#[component]
fn Field(props: &FieldProps) -> Html {
    let FieldProps { place, gap } = props;
    let (store, place) = (use_store(), *place);
    let (id, about) = (format!("gap-{place}"), format!("about-{place}"));
    let is_check = gap.kind == Kind::Check;
    let class =
        classes!("gap", gap.fault.is_some().then_some("wrong"), is_check.then_some("check"));
    let presets = if let Kind::Text(presets) = gap.kind { presets } else { &[] };
    html! {
        <div {class}>
            <label for={id.clone()}>{&gap.label}</label>
            <span class="fill">
                {input(&store, place, gap, id, about.clone())}
                if gap.kind == Kind::Seed {
                    <SmallButton onclick={store.on(Command::Form(Wish::Reseed(place)))}>
                        {"Another seed"}
                    </SmallButton>
                }
                for preset in presets {
                    <button type="button" class="small preset"
                        aria-label={format!("{}: {preset}", gap.label)}
                        aria-pressed={(*preset == &*gap.value).to_string()}
                        onclick={store.on(fill(place, preset))}>
                        {*preset}
                    </button>
                }
            </span>
            <p class="about" id={about}>
                if let Some(fault) = &gap.fault {
                    <b>{with_code(fault)}</b>
                } else {
                    {with_code(&gap.doc)}
                }
            </p>
        </div>
    }
}

/// The control itself.
fn input(store: &Store, place: usize, gap: &Gap, id: String, about: String) -> Html {
    let store = store.clone();
    let invalid = gap.fault.is_some().then_some("true");
    match &gap.kind {
        Kind::Text(_) | Kind::Seed => {
            let oninput = move |event: InputEvent| {
                let field: HtmlInputElement = event.target_unchecked_into();
                store.send(fill(place, &field.value()));
            };
            html! {
                <input type="text" {id} aria-describedby={about} aria-invalid={invalid}
                    maxlength="200" autocomplete="off" autocapitalize="off" spellcheck="false"
                    value={gap.value.clone()} {oninput} />
            }
        }
        Kind::Choice(words) => {
            let onchange = move |event: Event| {
                let list: HtmlSelectElement = event.target_unchecked_into();
                store.send(fill(place, &list.value()));
            };
            let text = |word: &'static str| match (word, &*gap.line) {
                ("", "beside") => "none",
                ("", _) => "unchanged",
                (word, _) => word,
            };
            html! {
                <select {id} aria-describedby={about} aria-invalid={invalid} {onchange}>
                    for word in words {
                        <option value={*word} selected={*word == &*gap.value}>{text(word)}</option>
                    }
                </select>
            }
        }
        Kind::Check => {
            let on = &*gap.value == "on";
            let onclick = store.on(fill(place, if on { "off" } else { "on" }));
            html! { <input type="checkbox" {id} aria-describedby={about} checked={on} {onclick} /> }
        }
    }
}

fn fill(place: usize, value: &str) -> Command {
    Command::Form(Wish::Fill(place, value.into()))
}

/// Renders what stands between backticks as code.
fn with_code(text: &str) -> Html {
    html! {
        for (place, part) in text.split('`').enumerate() {
            if place % 2 == 1 {
                <code>{part}</code>
            } else {
                {part}
            }
        }
    }
}
