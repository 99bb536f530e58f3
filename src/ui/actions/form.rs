//! Forms for exact values. Each field has an explanation, and an error if its value is invalid.

use std::rc::Rc;

use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::player::form::{FormCommand, FormField, FormState, Kind};
use crate::ui::components::button::SmallButton;
use crate::ui::components::code::with_code;
use crate::ui::state::store::{Command, Store, use_store};

/// Properties of [`Form`].
#[derive(Properties, PartialEq)]
pub struct FormProps {
    /// The fields with their values.
    pub form: Rc<FormState>,
}

/// An open form.
#[component]
pub fn Form(props: &FormProps) -> Html {
    let FormState { doc, fields, errors, .. } = &*props.form;
    let store = use_store();
    // A sandbox suppresses the event `submit`. Enter in a field clicks the button as well.
    let onclick = {
        let store = store.clone();
        move |event: MouseEvent| {
            event.prevent_default();
            store.send(Command::Form(FormCommand::Submit));
        }
    };
    let submit = if fields.len() > 4 { "Apply settings" } else { "Apply" };
    let mut group = "";
    let rows = fields.iter().enumerate().map(|(place, field)| {
        let heading = (field.group != group).then_some(field.group);
        group = field.group;
        html! {
            <>
                if let Some(heading) = heading {
                    <h3>{heading}</h3>
                }
                <Field {place} field={field.clone()} />
            </>
        }
    });
    html! {
        <>
            <p class="doc">{*doc}</p>
            <form class="gaps" novalidate={true}>
                {for rows}
                <ul class="faults" aria-live="polite">
                    for error in errors {
                        <li>{with_code(error)}</li>
                    }
                </ul>
                <div class="actions">
                    <button type="submit" class="small primary" id="form-do" {onclick}>{submit}</button>
                    <SmallButton onclick={store.on(Command::Form(FormCommand::Cancel))}>{"Cancel"}</SmallButton>
                </div>
            </form>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct FieldProps {
    place: usize,
    field: FormField,
}

/// A field with its label, its presets and its explanation, or its error instead.
#[component]
fn Field(props: &FieldProps) -> Html {
    let FieldProps { place, field } = props;
    let (store, place) = (use_store(), *place);
    let (id, about) = (format!("gap-{place}"), format!("about-{place}"));
    let is_check = field.kind == Kind::Check;
    let class =
        classes!("gap", field.error.is_some().then_some("wrong"), is_check.then_some("check"));
    let presets = if let Kind::Text(presets) = field.kind { presets } else { &[] };
    html! {
        <div {class}>
            <label for={id.clone()}>{&field.label}</label>
            <span class="fill">
                {input(&store, place, field, id, about.clone())}
                if field.kind == Kind::Seed {
                    <SmallButton onclick={store.on(Command::Form(FormCommand::Reseed(place)))}>
                        {"Another seed"}
                    </SmallButton>
                }
                for preset in presets {
                    <button type="button" class="small preset"
                        aria-label={format!("{}: {preset}", field.label)}
                        aria-pressed={(*preset == &*field.value).to_string()}
                        onclick={store.on(fill(place, preset))}>
                        {*preset}
                    </button>
                }
            </span>
            <p class="about" id={about}>
                if let Some(error) = &field.error {
                    <b>{with_code(error)}</b>
                } else {
                    {with_code(&field.doc)}
                }
            </p>
        </div>
    }
}

/// The control itself.
fn input(store: &Store, place: usize, field: &FormField, id: String, about: String) -> Html {
    let store = store.clone();
    let invalid = field.error.is_some().then_some("true");
    match &field.kind {
        Kind::Text(_) | Kind::Seed => {
            let oninput = move |event: InputEvent| {
                let input: HtmlInputElement = event.target_unchecked_into();
                store.send(fill(place, &input.value()));
            };
            html! {
                <input type="text" {id} aria-describedby={about} aria-invalid={invalid}
                    maxlength="200" autocomplete="off" autocapitalize="off" spellcheck="false"
                    value={field.value.clone()} {oninput} />
            }
        }
        Kind::Choice(words) => {
            let onchange = move |event: Event| {
                let list: HtmlSelectElement = event.target_unchecked_into();
                store.send(fill(place, &list.value()));
            };
            let text = |word: &'static str| match (word, &*field.line) {
                ("", "beside") => "none",
                ("", _) => "unchanged",
                (word, _) => word,
            };
            html! {
                <select {id} aria-describedby={about} aria-invalid={invalid} {onchange}>
                    for word in words {
                        <option value={*word} selected={*word == &*field.value}>{text(word)}</option>
                    }
                </select>
            }
        }
        Kind::Check => {
            let on = &*field.value == "on";
            let onclick = store.on(fill(place, if on { "off" } else { "on" }));
            html! { <input type="checkbox" {id} aria-describedby={about} checked={on} {onclick} /> }
        }
    }
}

fn fill(place: usize, value: &str) -> Command {
    Command::Form(FormCommand::Fill(place, value.into()))
}
