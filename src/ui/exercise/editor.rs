//! Applies the edits of an exercise to the run.

use std::rc::Rc;

use interleave_exercise::{Edit, Form, begin, ring, starter};
use yew::prelude::*;

use crate::player::panes::Dialog;
use crate::scenario::{FullScenario, parse_full};
use crate::ui::state::store::{Command, Store, use_store};

/// The exercise with all moves so far.
#[derive(Clone)]
pub struct Editor {
    pub store: Store,
    pub scenario: Rc<FullScenario>,
}

impl PartialEq for Editor {
    fn eq(&self, other: &Editor) -> bool {
        Rc::ptr_eq(&self.scenario, &other.scenario)
    }
}

/// Returns the editor, which stays the same until the text changes.
#[hook]
pub fn use_editor() -> Editor {
    let store = use_store();
    let text = store.read(|run| run.parsed_script().text.clone());
    Editor { scenario: use_memo(text, |_| current(&store)), store }
}

fn current(store: &Store) -> FullScenario {
    store.read(|run| parse_full(&run.text()).unwrap_or_else(|_| run.source().scenario.clone()))
}

/// Opens or closes the form. A run that has none gives way to a new exercise, after a question unless
/// it is an untouched free play.
pub fn toggle(store: &Store) {
    let scenario = current(store);
    if scenario.asked.is_some() && Form::of(&scenario).is_some() {
        return store.send(Command::SetUp(!store.page().setting_up));
    }
    let Some(text) = begin(&scenario) else { return };
    if starter(scenario.entry.info.id).as_ref() != Some(&text) {
        store.send(Command::SetUp(true));
        store.send(Command::Revise { text, what: "Set up an exercise".to_string() });
    } else if store.read(|run| run.source().free_play.is_some() && !run.has_work()) {
        store.send(Command::OpenExercise(text));
    } else {
        store.send(Command::Dialog(Some(Dialog::NewExercise)));
    }
}

impl Editor {
    /// Runs the changed text as one step of undo, or returns why it is refused.
    pub fn apply(&self, edit: &Edit) -> Result<(), String> {
        // A press that takes the focus from a field comes after that field's own edit.
        let old = current(&self.store);
        let new = edit.apply(&old)?;
        if new.document == old.document {
            return Ok(());
        }
        // A question is about the moment that the reader sees.
        let is_question = new.setup == old.setup && new.entry.info.id == old.entry.info.id;
        let step = self.store.scene().step;
        let (text, what) = (new.document.to_string(), "Change the exercise".to_string());
        self.store.send(Command::Revise { text, what });
        if is_question {
            self.store.send(Command::Seek(step));
        } else if let Some(dropped) = edit.dropped_questions(&old, &new) {
            self.store.send(Command::OfferUndo(dropped));
        } else if let Some(moved) = ring::moved(&old, &new) {
            self.store.send(Command::Notify(moved, false));
        }
        Ok(())
    }

    /// The same with a refusal as a notice.
    pub fn attempt(&self, edit: &Edit) {
        if let Err(why) = self.apply(edit) {
            self.store.send(Command::Notify(why, true));
        }
    }

    pub fn on_click(&self, edit: Edit) -> Callback<MouseEvent> {
        let editor = self.clone();
        Callback::from(move |_| editor.attempt(&edit))
    }
}
