//! The dialog *Regions*. Each change in it is an edit of the text, and one step of undo.

mod costs;

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use self::costs::Costs;
use super::components::button::SmallButton;
use super::components::code::with_code;
use super::components::warnings::warnings;
use super::hooks::browser;
use super::state::store::{Command, Store, View, use_store};
use crate::player::panes::Dialog;
use crate::player::regions::{Edit, Edited, apply};
use crate::protocols;
use crate::scenario::units::show_delay;
use crate::sim::region::{MAX_REGIONS, place_of};
use crate::types::NodeId;

const STYLE: &str = include_str!("regions.css");

/// Properties of [`Regions`].
#[derive(Properties, PartialEq)]
pub struct RegionsProps {
    /// The run.
    pub view: View,
}

/// The contents of the dialog.
#[component]
pub fn Regions(props: &RegionsProps) -> Html {
    let view = &props.view;
    let form =
        Form { store: use_store(), refused: use_state(|| None), done: use_state(String::new) };
    let is_composed = protocols::find(view.info.id).is_some_and(|entry| entry.is_composed());
    let (script, cautions) = form.store.read(|run| (run.parsed_script(), run.source().warnings()));
    let (is_empty, is_full) = (view.regions.is_empty(), view.regions.len() >= MAX_REGIONS);
    html! {
        <div class="regions">
            <style>{STYLE}</style>
            <p class="doc">
                {"A region is a place with some of the nodes. Messages between regions take longer. \
                  The buttons on its frame cut it off or crash it, and so does its name."}
                if is_composed {
                    {" Each part chooses its regions in its own form."}
                }
            </p>
            if !is_composed {
                {counts(&form, view)}
            }
            <div class="actions">
                if is_empty {
                    <SmallButton key="three" primary=true
                        onclick={form.on_click(Edit::Three, "regions-done")}>
                        {if is_composed { "Add three regions" } else { "Spread over three regions" }}
                    </SmallButton>
                }
                <SmallButton key="add" id="regions-add" disabled={is_full}
                    onclick={form.on_click(Edit::Add, "regions-add")}>
                    {"Add a region"}
                </SmallButton>
                <SmallButton key="faults" disabled={is_empty}
                    onclick={form.store.on(Command::Dialog(Some(Dialog::SingleFaults)))}>
                    {"Try each single fault…"}
                </SmallButton>
                <SmallButton key="done" id="regions-done" primary={!is_empty}
                    onclick={form.store.on(Command::Dialog(None))}>
                    {"Done"}
                </SmallButton>
            </div>
            {form.error("")}
            <p class="doc done" role="status">{(*form.done).clone()}</p>
            if !is_empty {
                <Costs {script} lane={view.lane} />
                {warnings("", "Warnings about the settings", &cautions)}
                <div class="columns">
                    <section>{names(&form, view)}</section>
                    <section>{delays(&form, view)}</section>
                </div>
                if !is_composed {
                    <section>{homes(&form, view)}</section>
                }
            }
        </div>
    }
}

fn counts(form: &Form, view: &View) -> Html {
    // Without clients, the count includes the nodes that play the users.
    let servers = if view.info.clients.max > 0 { "Servers" } else { "Nodes in all" };
    let counts = [
        (servers, "nodes", view.info.servers, view.names.servers),
        ("Clients", "clients", view.info.clients, view.names.clients),
    ];
    let field = |(label, name, _, count): (&str, &'static str, _, u32)| {
        form.field(name, label, count.to_string(), move |typed| Edit::Count(name, typed))
    };
    let fields = counts.into_iter().filter(|(_, _, bounds, _)| bounds.min < bounds.max).map(field);
    html! { <div class="counts">{for fields}</div> }
}

fn names(form: &Form, view: &View) -> Html {
    html! {
        <>
            <h3>{"Names"}</h3>
            for (place, region) in view.regions.iter().enumerate() {
                <div class="named">
                    {form.field(&format!("name-{place}"), &format!("Region {}", place + 1),
                        region.name.clone(), move |typed| Edit::Rename(place, typed))}
                    <SmallButton label={format!("Remove {}", region.name)}
                        onclick={form.on_click(Edit::Remove(place), "regions-add")}>
                        {"Remove"}
                    </SmallButton>
                </div>
            }
        </>
    }
}

fn delays(form: &Form, view: &View) -> Html {
    let regions = &view.regions;
    let pairs = (0..regions.len()).flat_map(|a| (a + 1..regions.len()).map(move |b| (a, b)));
    let field = |(a, b): (usize, usize)| {
        let label = format!("{} and {}", regions[a].name, regions[b].name);
        let delay = show_delay(regions[a].delay_to(&regions[b]));
        form.field(&format!("delay-{a}-{b}"), &label, delay, move |typed| Edit::Delay(a, b, typed))
    };
    html! {
        <>
            <h3>{"Delay of a message, one way"}</h3>
            {for pairs.map(field)}
            {form.field("nearby", "Within a region", show_delay(view.usual_delay), Edit::Nearby)}
            <p class="doc">
                {"A round trip takes twice as long. The last delay also applies to nodes in no region."}
            </p>
        </>
    }
}

fn homes(form: &Form, view: &View) -> Html {
    let home = |node: NodeId| {
        let (own, form) = (place_of(&view.regions, node), form.clone());
        let onchange = move |event: Event| {
            let list: HtmlSelectElement = event.target_unchecked_into();
            form.send("", &Edit::Place(node, list.value().parse().ok()));
        };
        let id = format!("regions-home-{}", node.0);
        // After the user's choice, an option no longer follows its attribute, so a changed one is new.
        let option = |place: Option<usize>, name: &str| {
            let (value, selected) =
                (place.map_or(String::new(), |it| it.to_string()), place == own);
            let key = format!("{value} {selected}");
            html! { <option {key} {value} {selected}>{name.to_string()}</option> }
        };
        let regions = view.regions.iter().enumerate().map(|(at, it)| option(Some(at), &it.name));
        html! {
            <div class="field">
                <label for={id.clone()}>{view.cast.name(node).to_string()}</label>
                <select {id} {onchange}>{for regions.chain([option(None, "no region")])}</select>
            </div>
        }
    };
    html! {
        <>
            <h3>{"Nodes"}</h3>
            <div class="homes">{for view.names.all().map(home)}</div>
        </>
    }
}

/// Input that was refused. It stays in its field until the user has corrected it.
#[derive(PartialEq)]
struct Refusal {
    /// The name of the field; empty for a button or a list.
    field: String,
    typed: String,
    why: String,
}

/// Turns input into edits.
#[derive(Clone)]
struct Form {
    store: Store,
    refused: UseStateHandle<Option<Refusal>>,
    /// What the last edit has changed.
    done: UseStateHandle<String>,
}

impl Form {
    fn send(&self, field: &str, edit: &Edit) {
        self.send_typed(field, String::new(), edit);
    }

    fn send_typed(&self, field: &str, typed: String, edit: &Edit) {
        match apply(&self.store.read(|run| run.text()), edit) {
            Ok(Edited { text, what }) => {
                self.refused.set(None);
                self.done.set(format!("Changed: {what}."));
                self.store.send(Command::Revise { text, what });
            }
            Err(why) => self.refused.set(Some(Refusal { field: field.to_string(), typed, why })),
        }
    }

    /// The handler of a button that may disappear. The element `focus` then has the focus.
    fn on_click(&self, edit: Edit, focus: &'static str) -> Callback<MouseEvent> {
        let form = self.clone();
        Callback::from(move |_| {
            browser::focus_in_place(focus);
            form.send("", &edit);
        })
    }

    /// A text field with its label and its error. Enter or leaving it applies its value.
    fn field(
        &self,
        name: &str,
        label: &str,
        value: String,
        edit: impl Fn(String) -> Edit + 'static,
    ) -> Html {
        let (form, field, id) = (self.clone(), name.to_string(), format!("regions-{name}"));
        let refusal = self.refused.as_ref().filter(|refusal| refusal.field == name);
        let onchange = Callback::from(move |typed: String| {
            form.send_typed(&field, typed.clone(), &edit(typed));
        });
        html! {
            <div class="field">
                <label for={id.clone()}>{label.to_string()}</label>
                <Input {id} value={refusal.map_or(value, |refusal| refusal.typed.clone())}
                    is_invalid={refusal.is_some()} {onchange} />
                {self.error(name)}
            </div>
        }
    }

    fn error(&self, field: &str) -> Html {
        html! {
            if let Some(refusal) = self.refused.as_ref().filter(|refusal| refusal.field == field) {
                <p class="error" id="regions-error" role="alert">{with_code(&refusal.why)}</p>
            }
        }
    }
}

#[derive(Properties, PartialEq)]
struct InputProps {
    id: String,
    value: String,
    is_invalid: bool,
    onchange: Callback<String>,
}

/// A text input that keeps unfinished input while the run behind the dialog plays.
#[component]
fn Input(props: &InputProps) -> Html {
    let InputProps { id, value, is_invalid, onchange } = props;
    let draft = use_state(|| None::<String>);
    let oninput = {
        let draft = draft.setter();
        move |event: InputEvent| draft.set(Some(browser::event_value(&event)))
    };
    let onchange = {
        let (draft, onchange) = (draft.setter(), onchange.clone());
        move |event: Event| {
            onchange.emit(browser::event_value(&event));
            draft.set(None);
        }
    };
    html! {
        <input type="text" id={id.clone()} value={(*draft).clone().unwrap_or_else(|| value.clone())}
            aria-invalid={is_invalid.then_some("true")}
            aria-describedby={is_invalid.then_some("regions-error")}
            maxlength="40" autocomplete="off" autocapitalize="off" spellcheck="false"
            {oninput} {onchange} />
    }
}
