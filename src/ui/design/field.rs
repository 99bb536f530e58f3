//! A labelled control for one value. It keeps a value that is refused, and says why.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::editor::{Commit, refusal};
use crate::sim::region::same_name;
use crate::ui::components::switch::Switch;
use crate::ui::hooks::browser;

/// How a value is entered.
#[derive(Clone, PartialEq)]
pub enum Control {
    /// As text, with this hint while the field is empty.
    Text(&'static str),
    /// As a small number within these bounds, which buttons lower and raise.
    Steps(u32, u32),
    /// As `on` or `off`.
    Flag,
    /// As one of these words. The empty one reads "none".
    One(Vec<String>),
    /// As a list of these words, in the order in which they are chosen.
    Some(Vec<String>),
}

/// Properties of [`Field`].
#[derive(Properties, PartialEq)]
pub struct FieldProps {
    /// The id of the control.
    pub id: String,
    pub label: &'static str,
    /// The meaning of the value.
    #[prop_or_default]
    pub doc: &'static str,
    /// The value that the design has.
    pub value: String,
    #[prop_or(Control::Text(""))]
    pub control: Control,
    /// Gets a value when it is chosen, or when its text is left or confirmed with Enter.
    pub oncommit: Commit,
}

/// The field.
#[component]
pub fn Field(props: &FieldProps) -> Html {
    let FieldProps { id, label, doc, value, control, oncommit } = props;
    let (typed, refused) = (use_state_eq(|| None::<String>), use_state_eq(|| None::<String>));
    let forget = {
        let (typed, refused) = (typed.setter(), refused.setter());
        move || [&typed, &refused].into_iter().for_each(|state| state.set(None))
    };
    use_effect_with(value.clone(), {
        let forget = forget.clone();
        move |_| forget()
    });
    let commit = {
        let (typed, refused, oncommit) = (typed.setter(), refused.setter(), oncommit.clone());
        Callback::from(move |new: String| {
            let why = oncommit.emit(new.clone()).err();
            typed.set(why.is_some().then_some(new));
            refused.set(why);
        })
    };

    let shown = typed.as_ref().unwrap_or(value).clone();
    let list = use_node_ref();
    use_effect({
        let (list, shown) = (list.clone(), shown.clone());
        // After the user's first choice, a list no longer follows the attributes of its options.
        move || list.cast::<HtmlSelectElement>().into_iter().for_each(|it| it.set_value(&shown))
    });

    let (about, invalid) = (format!("{id}-about"), refused.is_some().then_some("true"));
    let onchange = commit.reform(|event: Event| browser::event_value(&event));
    let text = |hint: &'static str, mode: &'static str| {
        let (typed, is_changed, forget) = (typed.setter(), typed.is_some(), forget.clone());
        let oninput = move |event: InputEvent| typed.set(Some(browser::event_value(&event)));
        let onkeydown = move |event: KeyboardEvent| {
            if event.key() == "Escape" && is_changed {
                event.stop_propagation();
                forget();
            }
        };
        html! {
            <input type="text" id={id.clone()} value={shown.clone()} placeholder={hint} inputmode={mode}
                autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="done"
                aria-invalid={invalid} aria-describedby={about.clone()}
                {oninput} {onkeydown} onchange={onchange.clone()} />
        }
    };
    let control = match control {
        Control::Text(hint) => text(hint, "text"),
        Control::Steps(least, most) => html! {
            <>
                {text("", "numeric")}
                {steps(label, value, (*least, *most), &commit)}
            </>
        },
        Control::Flag => {
            let on = value.eq_ignore_ascii_case("on");
            let onclick = commit.reform(move |_| if on { "off" } else { "on" }.to_string());
            html! { <Switch name={*label} label={*label} {on} {onclick} /> }
        }
        Control::One(words) => html! {
            <select id={id.clone()} ref={list} aria-invalid={invalid} aria-describedby={about.clone()}
                {onchange}>
                for word in words {
                    <option value={word.clone()}>{if word.is_empty() { "none" } else { word }}</option>
                }
            </select>
        },
        Control::Some(words) => toggles(label, words, value, &commit),
    };
    html! {
        <div class="design-field">
            <label for={id.clone()} title={*doc}>{*label}</label>
            <div>{control}</div>
            if let Some(why) = &*refused {
                {refusal(Some(about), why)}
            } else {
                <p class="design-doc" id={about}>{doc.replace('`', "")}</p>
            }
        </div>
    }
}

/// The buttons that lower and raise a number.
fn steps(label: &str, value: &str, (least, most): (u32, u32), commit: &Callback<String>) -> Html {
    let now = value.parse().unwrap_or(least);
    let step = |sign: &'static str, verb: &str, to: u32| {
        html! {
            <button type="button" class="small" tabindex="-1" aria-label={format!("{verb} {label}")}
                disabled={to == now} onclick={commit.reform(move |_| to.to_string())}>
                {sign}
            </button>
        }
    };
    html! {
        <>
            {step("−", "Fewer", now.saturating_sub(1).max(least))}
            {step("+", "More", (now + 1).min(most))}
        </>
    }
}

/// A button for each word, which adds it to the end of a list or removes it.
fn toggles(label: &'static str, words: &[String], list: &str, commit: &Callback<String>) -> Html {
    let chosen: Vec<&str> = list.split(',').filter(|word| !word.is_empty()).collect();
    let toggle = |word: &String| {
        let (mut others, place) =
            (chosen.clone(), chosen.iter().position(|it| same_name(it, word)));
        match place {
            Some(place) => _ = others.remove(place),
            None => others.push(word),
        }
        let new = others.join(",");
        html! {
            <button type="button" class="small" aria-pressed={place.is_some().to_string()}
                onclick={commit.reform(move |_| new.clone())}>
                if let Some(place) = place.filter(|_| chosen.len() > 1) {
                    <span aria-hidden="true">{place + 1}</span>
                }
                {word}
            </button>
        }
    };
    html! { <div class="design-toggles" role="group" aria-label={label}>{for words.iter().map(toggle)}</div> }
}
