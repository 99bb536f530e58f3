//! The form of an exercise. Refused values stay in their fields, and count again with the next change.

use std::rc::Rc;

use interleave_exercise::{Edit, Field, Form, KINDS, Key, Table, kind_of, starter};
use yew::prelude::*;

use super::editor::Editor;
use crate::ui::components::select::Select;
use crate::ui::components::unsent::{UnsentHandle, use_unsent};
use crate::ui::hooks::browser;
use crate::ui::state::store::Command;

#[derive(Clone)]
struct Fields {
    editor: Editor,
    form: Rc<Form>,
    /// What was typed, but is not in the text yet.
    unsent: UnsentHandle,
    refusal: UseStateHandle<Option<String>>,
}

#[derive(Properties, PartialEq)]
pub struct SetUpProps {
    pub editor: Editor,
}

#[component]
pub fn SetUp(SetUpProps { editor }: &SetUpProps) -> Html {
    let form = use_memo(editor.clone(), |editor| Form::of(&editor.scenario).unwrap_or_default());
    let (unsent, refusal) = (use_unsent(), use_state_eq(|| None));
    let fields = Fields { editor: editor.clone(), form: form.clone(), unsent, refusal };
    // Values from before the form was closed, or from before a reload, count again.
    let opened = fields.clone();
    use_effect_with(editor.scenario.entry.info.id, move |_| _ = opened.apply_draft());
    let refusal = (*fields.refusal).clone();
    let on_discard = {
        let fields = fields.clone();
        move |_| fields.clear_draft()
    };
    let store = editor.store.clone();
    let on_kind = move |protocol: String| {
        if let Some(text) = starter(&protocol) {
            store.send(Command::OpenExercise(text));
        }
    };
    let kinds = Vec::from(KINDS.map(|(id, label)| (id.to_string(), label.to_string())));
    let kind = kind_of(editor.scenario.entry.info.id).to_string();
    let (long, short): (Vec<&Field>, _) = form.fields.iter().partition(|it| !it.example.is_empty());
    html! {
        <div class="set-up" role="group" aria-label="Set up">
            <div class="set-up-row">
                <label>{"Subject"}<Select label="Subject" choices={kinds} value={kind} onchange={on_kind} /></label>
                {for short.into_iter().map(|field| fields.labelled(field))}
            </div>
            {fields.table(&form.nodes, false)}
            {for long.into_iter().map(|field| fields.labelled(field))}
            if let Some((_, first)) = form.more.first() {
                <details>
                    <summary>{first.iter().map(|it| it.label).collect::<Vec<_>>().join(" · ")}</summary>
                    {fields.table(&form.more, true)}
                </details>
            }
            <div class="actions">
                for (label, edit) in &form.buttons {
                    <button type="button" class="small" onclick={fields.on_press(edit.clone())}>{label}</button>
                }
            </div>
            if let Some(why) = refusal {
                <p class="set-up-refusal" role="alert">
                    {why}{" "}
                    <button type="button" class="link" onclick={on_discard}>{"Discard the change"}</button>
                </p>
            }
        </div>
    }
}

impl Fields {
    fn labelled(&self, field: &Field) -> Html {
        html! { <label>{field.label}{self.control(field, field.label.to_string(), field.example)}</label> }
    }

    fn table(&self, rows: &Table, has_heads: bool) -> Html {
        let Some((_, first)) = rows.first() else { return Html::default() };
        let has_heads = has_heads || first.len() == 1;
        let cell = |name: &str, place, field: &Field| {
            let example = if place == 0 && !has_heads { name } else { field.example };
            html! { <td>{self.control(field, format!("{name}: {}", field.label), example)}</td> }
        };
        let width = |it: &Field| (it.example.len() < 4 && it.choices.is_empty()).then_some("short");
        html! {
            <table>
                <tr>
                    if has_heads { <td class="head" /> }
                    for field in first { <th scope="col" class={width(field)}>{field.label}</th> }
                </tr>
                for (name, row) in rows {
                    <tr>
                        if has_heads { <th scope="row">{name}</th> }
                        {for row.iter().enumerate().map(|(place, field)| cell(name, place, field))}
                    </tr>
                }
            </table>
        }
    }

    fn control(&self, field: &Field, label: String, example: &str) -> Html {
        let (key, typed) = (field.key, self.unsent.get(&unsent_name(field.key)));
        let value = typed.as_ref().unwrap_or(&field.value).clone();
        let (typing, submitting, written) = (self.clone(), self.clone(), field.value.clone());
        let oninput = move |event: InputEvent| {
            typing.keep(key, Some(browser::event_value(&event)).filter(|it| *it != written))
        };
        let onchange = Callback::from(move |value| submitting.submit(key, value));
        if !field.choices.is_empty() {
            return html! { <Select {label} choices={field.choices.clone()} {value} {onchange} /> };
        }
        html! {
            <input type="text" aria-label={label} {value} placeholder={example.to_string()} maxlength="2000"
                autocapitalize="off" autocomplete="off" spellcheck="false"
                aria-invalid={(typed.is_some() && self.refusal.is_some()).then_some("true")}
                {oninput}
                onchange={onchange.reform(|event: Event| browser::event_value(&event))} />
        }
    }

    fn keep(&self, key: Key, value: Option<String>) {
        match value {
            Some(value) => self.unsent.set(&unsent_name(key), &value),
            None => self.unsent.clear(&unsent_name(key)),
        }
    }

    /// The values that were typed, but are not in the text yet.
    fn draft(&self) -> Vec<(Key, String)> {
        let Form { fields, nodes, more, .. } = &*self.form;
        let all = fields.iter().chain(nodes.iter().chain(more).flat_map(|(_, row)| row));
        all.filter_map(|it| Some((it.key, self.unsent.get(&unsent_name(it.key))?))).collect()
    }

    fn clear_draft(&self) {
        self.draft().into_iter().for_each(|(key, _)| self.keep(key, None));
        self.refusal.set(None);
    }

    fn submit(&self, key: Key, value: String) {
        self.keep(key, Some(value.clone()));
        // A setting does not wait for refused values, which may need the rows that it adds.
        if !self.apply_draft()
            && !matches!(key, Key::Given(..))
            && self.editor.apply(&Edit::Fill(vec![(key, value)])).is_ok()
        {
            self.keep(key, None);
        }
    }

    fn on_press(&self, edit: Edit) -> Callback<MouseEvent> {
        let fields = self.clone();
        Callback::from(move |_| {
            fields.editor.attempt(&edit);
            fields.apply_draft();
        })
    }

    /// Returns false if the typed values are refused.
    fn apply_draft(&self) -> bool {
        let values = self.draft();
        if !values.is_empty()
            && let Err(why) = self.editor.apply(&Edit::Fill(values))
        {
            self.refusal.set(Some(why));
            return false;
        }
        self.clear_draft();
        true
    }
}

fn unsent_name(key: Key) -> String {
    format!("exercise {key:?}")
}
