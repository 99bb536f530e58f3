//! The calls of a part in words, each of which opens its settings, and the buttons that connect it.

use yew::prelude::*;

use super::button::Buttons;
use super::editor::Editor;
use super::settings::Settings;
use crate::player::design::{Edit, PartLine, Subject};
use crate::ui::hooks::browser;
use crate::ui::state::store::Command;
use interleave_design::{GUARDS, Kind};

/// Properties of [`Calls`].
#[derive(Properties, PartialEq)]
pub struct CallsProps {
    pub editor: Editor,
    /// The caller.
    pub part: PartLine,
    /// The call whose arrow is selected on the stage.
    pub selected: Option<usize>,
}

/// The list of calls. One of them at a time shows its settings.
#[component]
pub fn Calls(props: &CallsProps) -> Html {
    let CallsProps { editor, part, selected } = props;
    let open = use_state_eq(|| *selected);
    use_effect_with(*selected, {
        let open = open.setter();
        move |selected| {
            if let Some(nth) = *selected {
                open.set(Some(nth));
                browser::later(0.0, move || browser::focus(&id(nth)));
            }
        }
    });
    // The indices of calls are no longer the same.
    let is_first = use_mut_ref(|| true);
    use_effect_with(part.calls.len(), {
        let open = open.setter();
        move |_| {
            if !is_first.replace(false) {
                open.set(None);
            }
        }
    });

    let heading = match part.kind {
        Kind::Balancer => "For each request, one of",
        Kind::Queue => "For each message",
        _ => "For each request",
    };
    let row = |nth: usize| {
        let (is_open, setter) = (*open == Some(nth), open.setter());
        html! {
            <li>
                <button type="button" class="design-call" id={id(nth)} aria-expanded={is_open.to_string()}
                    onclick={move |_| setter.set((!is_open).then_some(nth))}>
                    <span aria-hidden="true">{nth + 1}</span>
                    {editor.outline.describe(part, &part.calls[nth])}
                </button>
                if is_open {
                    {call(editor, part, nth, &open.setter())}
                }
            </li>
        }
    };
    html! {
        <section>
            if !part.calls.is_empty() {
                <h3>{heading}</h3>
                <ol class="design-list">{for (0..part.calls.len()).map(row)}</ol>
            }
            {connect_to(editor, part)}
        </section>
    }
}

fn id(nth: usize) -> String {
    format!("design-call-{nth}")
}

/// The settings of a call, and the buttons that move, copy and remove it.
fn call(
    editor: &Editor,
    part: &PartLine,
    nth: usize,
    open: &UseStateSetter<Option<usize>>,
) -> Html {
    let name = &part.item.name;
    let subject = Subject::Call(name.clone(), nth);
    let (item, caller) = (&part.calls[nth], Some(&part.item));
    let settings = Settings { editor, id: id(nth), subject: subject.clone(), item, caller };

    let mover = |text: &'static str, to: Option<usize>| {
        let Some(to) = to.filter(|to| *to < part.calls.len()) else { return Html::default() };
        let (editor, open, name) = (editor.clone(), open.clone(), name.clone());
        let onclick = move |_| match editor.apply(&Edit::SwapCalls(name.clone(), nth.min(to))) {
            Ok(()) => {
                open.set(Some(to));
                browser::later(0.0, move || browser::focus(&id(to)));
            }
            Err(why) => editor.store.send(Command::Notify(why, true)),
        };
        html! { <button type="button" class="small" {onclick}>{text}</button> }
    };
    let edits = vec![
        ("Duplicate".to_string(), Edit::RepeatCall(name.clone(), nth)),
        ("Disconnect".to_string(), Edit::Remove(subject)),
    ];
    html! {
        <div class="design-inner">
            <div class="design-row">
                <Buttons editor={editor.clone()} {edits} />
                <div class="actions">
                    {mover("Earlier", nth.checked_sub(1))}
                    {mover("Later", Some(nth + 1))}
                </div>
            </div>
            {settings.fields(&part.kind.call_settings(), |setting| !GUARDS.contains(&setting))}
        </div>
    }
}

/// A button for each part that this one can begin to call.
fn connect_to(editor: &Editor, from: &PartLine) -> Html {
    let callees = editor.outline.parts.iter().filter(|to| editor.can_connect(from, to));
    connect(editor, "Connect to", callees.map(|to| (to, from, to)))
}

/// A button for each part that can begin to call this one.
pub fn connect_from(editor: &Editor, to: &PartLine) -> Html {
    let callers = editor.outline.parts.iter().filter(|from| editor.can_connect(from, to));
    connect(editor, "Connect from", callers.map(|from| (from, from, to)))
}

/// Each of the `choices` is the part that a button names, the caller and the callee.
fn connect<'a>(
    editor: &Editor,
    lead: &'static str,
    choices: impl Iterator<Item = (&'a PartLine, &'a PartLine, &'a PartLine)>,
) -> Html {
    let name = |part: &PartLine| part.item.name.clone();
    let edits = choices.map(|(shown, from, to)| (name(shown), Edit::Connect(name(from), name(to))));
    html! { <Buttons editor={editor.clone()} {lead} edits={Vec::from_iter(edits)} /> }
}
