//! The design of the selected run, and the one way to change it.

use std::ops::Deref;
use std::rc::Rc;

use yew::prelude::*;

use crate::lesson::challenge::Challenge;
use crate::player::design::{self, Edit, Outline, PartLine};
use crate::player::lab::Reader;
use crate::player::scene::Selection;
use crate::scenario::Document;
use crate::types::{NodeId, Time};
use crate::ui::hooks::browser;
use crate::ui::state::store::{Command, Store, use_store};
use interleave_design::{Blueprint, Gap};

/// The id of the heading of the open form.
pub const HEADING: &str = "design-heading";

/// What the controls show of a design.
pub struct Design {
    /// Its lines.
    pub outline: Outline,
    /// The index of its run.
    pub lane: usize,
    /// The title of the scenario.
    pub title: String,
    /// The end of the run.
    pub until: Time,
    /// The challenge of a lesson, which fixes most of the design.
    pub challenge: Option<Rc<Challenge>>,
    blueprint: Option<Blueprint>,
}

impl Design {
    fn of(run: &Reader<'_>) -> Design {
        let (scenario, lane) = (&run.source().scenario, run.lane());
        Design {
            outline: Outline::of(&Document::parse(&run.text()), lane),
            lane,
            title: scenario.title.clone(),
            until: scenario.until,
            challenge: run.passage().and_then(|it| Some(it.guard.as_ref()?.challenge.clone())),
            blueprint: Blueprint::of(run.session().setup()).ok(),
        }
    }

    /// The nodes of a part.
    pub fn nodes(&self, name: &str) -> &[NodeId] {
        let part = self.blueprint.as_ref().and_then(|it| Some(&it.parts[it.find(name)?]));
        part.map_or(&[], |part| &part.nodes)
    }

    /// The connection that a part lacks.
    pub fn gap(&self, name: &str) -> Option<Gap> {
        self.blueprint.as_ref().and_then(|blueprint| blueprint.gap(blueprint.find(name)?))
    }

    fn part_of(&self, node: NodeId) -> Option<&PartLine> {
        self.outline.parts.iter().find(|part| self.nodes(&part.item.name).contains(&node))
    }

    /// The selected part. For an arrow it is the caller, with the index of that call.
    pub fn selected(&self, selection: Option<Selection>) -> Option<(&PartLine, Option<usize>)> {
        match selection? {
            Selection::Node(node) => Some((self.part_of(node)?, None)),
            Selection::Link(a, b) => {
                let (a, b) = (self.part_of(a)?, self.part_of(b)?);
                let call = |from: &PartLine, to: &PartLine| from.call_to(&to.item.name);
                let there = call(a, b).map(|nth| (a, Some(nth)));
                there.or_else(|| call(b, a).map(|nth| (b, Some(nth)))).or(Some((a, None)))
            }
            _ => None,
        }
    }

    /// Returns true if one part can begin to call another, without a cycle.
    pub fn can_connect(&self, from: &PartLine, to: &PartLine) -> bool {
        from.kind.callees().contains(&to.kind)
            && from.call_to(&to.item.name).is_none()
            && !self.reaches(to, from)
    }

    /// Returns true if a part is the other one, or a chain of calls leads there.
    fn reaches(&self, from: &PartLine, to: &PartLine) -> bool {
        let (mut found, mut next) = (vec![&from.item.name], 0);
        while let Some(part) = found.get(next).and_then(|name| self.outline.part(name)) {
            let names = part.calls.iter().flat_map(|call| [Some(&*call.name), call.get("cache")]);
            for callee in names.flatten().filter_map(|name| self.outline.part(name)) {
                if !found.contains(&&callee.item.name) {
                    found.push(&callee.item.name);
                }
            }
            next += 1;
        }
        found.contains(&&to.item.name)
    }
}

/// A design with the means to edit it, as a property of components. Compared by pointer.
#[derive(Clone)]
pub struct Editor {
    pub store: Store,
    design: Rc<Design>,
}

impl PartialEq for Editor {
    fn eq(&self, other: &Editor) -> bool {
        Rc::ptr_eq(&self.design, &other.design)
    }
}

impl Deref for Editor {
    type Target = Design;

    fn deref(&self) -> &Design {
        &self.design
    }
}

/// Returns the editor of the present text. The component needs the `view` among its properties.
#[hook]
pub fn use_editor() -> Editor {
    let store = use_store();
    let version = store.read(|run| (run.parsed_script(), run.lane()));
    let guard = store.read(|run| run.passage()?.guard.clone());
    let design = use_memo((version, guard), |_| store.read(|run| Design::of(run)));
    Editor { store, design }
}

impl Editor {
    /// The editor of the present text, outside of a component.
    pub fn of(store: &Store) -> Editor {
        Editor { store: store.clone(), design: Rc::new(store.read(|run| Design::of(run))) }
    }

    /// Runs the design with an edit, or returns why that is refused.
    pub fn apply(&self, edit: &Edit) -> Result<(), String> {
        let store = &self.store;
        let (text, before) = store.read(|run| (run.text(), Design::of(run)));
        let edited = design::apply(&Document::parse(&text), before.lane, edit)?;
        let new = edited.document.to_string();
        if new == text {
            return Ok(());
        }

        // The ids of nodes move with an edit, so the selection follows the name.
        let selected = before.selected(store.page().selection);
        let name = edited.part.or(selected.map(|(part, _)| part.item.name.clone()));
        store.send(Command::Revise { text: new, what: edited.what });
        // A lesson can forbid an edit.
        if let Some(notice) = store.page().notice.clone().filter(|notice| notice.is_error) {
            store.send(Command::Dismiss);
            return Err(notice.text.to_string());
        }
        self.select(name.as_deref());
        if !edited.remark.is_empty() {
            store.send(Command::Notify(edited.remark, false));
        }
        // The control that had the focus may be gone.
        browser::later(0.0, || {
            if browser::unfocused() {
                browser::focus_in_place(HEADING);
            }
        });
        Ok(())
    }

    /// Opens the form of a part, or else the overview.
    pub fn select(&self, name: Option<&str>) {
        let design = self.store.read(|run| Design::of(run));
        let node = name.and_then(|name| design.nodes(name).first().copied());
        self.store.send(Command::Select(node.map(Selection::Node)));
    }

    /// The same, and moves the focus there.
    pub fn open(&self, name: Option<&str>) {
        self.select(name);
        browser::later(0.0, || browser::focus_in_place(HEADING));
    }

    /// Returns the callback of a field, which makes an edit of what was typed.
    pub fn on(&self, edit: impl Fn(String) -> Edit + 'static) -> Commit {
        let editor = self.clone();
        Callback::from(move |typed| editor.apply(&edit(typed)))
    }
}

/// Takes the value of a field, or returns why it is refused.
pub type Commit = Callback<String, Result<(), String>>;

/// Shows why an edit was refused.
pub fn refusal(id: Option<String>, why: &str) -> Html {
    let mut letters = why.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    let sentence: String = first.chain(letters).collect();
    html! {
        <p class="design-refusal" role="alert" {id}>
            for (nth, piece) in sentence.split('`').enumerate() {
                if nth % 2 == 1 { <code>{piece}</code> } else { {piece} }
            }
        </p>
    }
}
