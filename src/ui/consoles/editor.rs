//! Applies typed statements and changed scripts to the run.

use std::rc::Rc;

use interleave_exercise::sql::{self, Typed};
use interleave_sql::{Refusal, Script};
use yew::prelude::*;

use crate::ui::state::store::{Command, Store, use_store};

#[derive(Clone, PartialEq)]
pub struct Editor {
    pub store: Store,
    /// All statements of the run, also those after the present moment.
    pub script: Rc<Script>,
}

#[hook]
pub fn use_editor() -> Editor {
    let store = use_store();
    let text = store.read(|run| (run.parsed_script().text.clone(), run.lane()));
    let script = use_memo(text, |_| store.read(|run| sql::script(run.session().setup())));
    Editor { store, script }
}

impl Editor {
    pub fn enter(&self, session: &str, text: &str) -> Result<(), Refusal> {
        let (typed, notes) = sql::typed(&self.script, session, text)?;
        self.store.send(Command::Pause);
        match typed {
            Typed::Statements(actions) => self.store.send(Command::ActAll(actions)),
            Typed::Script(script) => self.replace(&script, "Change the set-up"),
        }
        self.tell(&notes);
        Ok(())
    }

    /// Runs another script as one step of undo.
    pub fn replace(&self, script: &Script, what: &str) {
        let text = self.store.read(|run| sql::rewrite(&run.source().scenario, script));
        self.store.send(Command::Revise { text, what: what.to_string() });
    }

    /// The same for a change that can fail.
    pub fn attempt(&self, script: Result<Script, String>, what: &str) {
        match script.and_then(|script| script.start().map(|_| script).map_err(|it| it.message)) {
            Ok(script) => self.replace(&script, what),
            Err(why) => self
                .store
                .send(Command::Notify(format!("These statements cannot run there: {why}."), true)),
        }
    }

    pub fn on_replace(&self, script: Script, what: &'static str) -> Callback<MouseEvent> {
        let editor = self.clone();
        Callback::from(move |_| editor.replace(&script, what))
    }

    /// Goes to the moment after a statement.
    pub fn seek(&self, number: usize) {
        if let Some(at) = self.store.read(|run| sql::time_of(run.session().setup(), number)) {
            self.store.send(Command::SeekTime(at));
        }
    }

    pub fn tell(&self, notes: &[String]) {
        if !notes.is_empty() {
            self.store.send(Command::Notify(notes.join(" ").replace('`', "\""), false));
        }
    }
}
