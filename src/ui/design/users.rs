//! What only the form of the users has: the load, the length of the run and the kinds of request.

use yew::prelude::*;

use super::button::Buttons;
use super::editor::Editor;
use super::field::{Control, Field};
use super::settings::Settings;
use crate::player::design::{Edit, Item, Subject, Surge};
use crate::types::Span;
use interleave_design::REQUEST_SETTINGS;

/// A field of a `load` line: its setting, its label, its hint while it is empty, and its meaning.
type LoadField = (&'static str, &'static str, &'static str, &'static str);

const AT: LoadField = ("at", "From", "", "The time at which the load changes.");
const RATE: LoadField = ("rate", "Rate", "", "How many requests arrive in a second.");
const KEYS: LoadField = ("keys", "Keys", "", "How many different keys the requests have.");
const SKEW: LoadField =
    ("skew", "Skew", "0", "With 0, all keys are equally popular. With 1, they follow Zipf's law.");
const OVER: LoadField =
    ("over", "Reached after", "at once", "How long the rate takes to get there.");
const FOR: LoadField = ("for", "Lasts", "to the end", "After this long, the earlier rate returns.");

/// The `load` lines, and the length of the run.
pub fn load(editor: &Editor) -> Html {
    let loads = &editor.outline.loads;
    let add = |text: &str, surge| (text.to_string(), Edit::AddLoad(surge));
    let edits = match loads.is_empty() {
        true => vec![add("+ Load", Surge::Ramp)],
        false => vec![add("+ Ramp", Surge::Ramp), add("+ Spike", Surge::Spike)],
    };
    html! {
        <section>
            <h3>{"Load"}</h3>
            <>{for loads.iter().enumerate().map(|(nth, item)| load_line(editor, nth, item))}</>
            <Buttons editor={editor.clone()} {edits} />
            <Field id="design-length" label="Length of the run" value={Span(editor.until).to_string()}
                doc="The goals are checked at its end." oncommit={editor.on(Edit::Length)} />
        </section>
    }
}

fn load_line(editor: &Editor, nth: usize, item: &Item) -> Html {
    let field = |(name, label, hint, doc): LoadField| {
        let value = item.get(name).unwrap_or_default().to_string();
        let oncommit = editor.on(move |typed| Edit::Set(Subject::Load(nth), name, typed));
        html! {
            <Field id={format!("design-load-{nth}-{name}")} {label} {doc} {value} {oncommit}
                control={Control::Text(hint)} />
        }
    };
    // The first line is the usual load. Any other shows what its own line has besides.
    let (title, usual): (_, &[LoadField]) = match () {
        () if nth == 0 => ("", &[RATE, KEYS, SKEW]),
        () if item.get(FOR.0).is_some() => ("Spike", &[AT, RATE, OVER, FOR]),
        () if item.get(OVER.0).is_some() => ("Ramp", &[AT, RATE, OVER, FOR]),
        () => ("Change", &[AT, RATE, OVER, FOR]),
    };
    let is_shown = |it: &LoadField| {
        usual.contains(it) || item.get(it.0).is_some_and(|value| (it.0, value) != (AT.0, "0s"))
    };
    let fields = [AT, RATE, KEYS, SKEW, OVER, FOR].into_iter().filter(is_shown).map(field);
    if nth == 0 {
        return html! { <div>{for fields}</div> };
    }
    let edits =
        vec![(format!("Remove this {}", title.to_lowercase()), Edit::Remove(Subject::Load(nth)))];
    html! {
        <fieldset class="design-inner">
            <legend>{title}</legend>
            <>{for fields}</>
            <Buttons editor={editor.clone()} {edits} />
        </fieldset>
    }
}

/// The kinds of request.
pub fn requests(editor: &Editor) -> Html {
    let kind = |(nth, item): (usize, &Item)| {
        let (id, name) = (format!("design-request-{nth}"), item.name.clone());
        let subject = Subject::Request(name.clone());
        let edits = vec![(format!("Remove {name}"), Edit::Remove(subject.clone()))];
        let oncommit = editor.on(move |typed| Edit::RenameRequest(name.clone(), typed));
        let settings = Settings { editor, id: id.clone(), subject, item, caller: None };
        let does = if item.has("does", "write") { "writes" } else { "reads" };
        let share = item.get("share").unwrap_or("the rest").replace('%', " %");
        html! {
            <li>
                <details>
                    <summary class="design-call">{format!("{}: {share}, {does}", item.name)}</summary>
                    <div class="design-inner">
                        <Field id={format!("{id}-name")} label="Name" value={item.name.clone()} {oncommit} />
                        {settings.fields(REQUEST_SETTINGS, |_| true)}
                        <Buttons editor={editor.clone()} {edits} />
                    </div>
                </details>
            </li>
        }
    };
    let edits = vec![("+ Kind of request".to_string(), Edit::AddRequest)];
    html! {
        <section>
            <h3>{"Kinds of request"}</h3>
            <ul class="design-list">{for editor.outline.requests.iter().enumerate().map(kind)}</ul>
            <Buttons editor={editor.clone()} {edits} />
        </section>
    }
}
