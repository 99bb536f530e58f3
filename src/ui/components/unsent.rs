//! Fields whose text outlives their dialog or form. The laboratory keeps it: see
//! [`crate::player::unsent`].

use std::rc::Rc;

use yew::prelude::*;

use crate::ui::state::store::{Command, Store, use_store};

/// Reads and changes the unsent texts, by the names of their fields.
#[derive(Clone)]
pub struct UnsentHandle {
    store: Store,
    update: UseForceUpdateHandle,
}

/// Returns a handle whose changes render the component again.
#[hook]
pub fn use_unsent() -> UnsentHandle {
    UnsentHandle { store: use_store(), update: use_force_update() }
}

impl UnsentHandle {
    /// Returns the text of a field, if the user has changed it.
    pub fn get(&self, field: &str) -> Option<String> {
        self.store.page().unsent.get(field).map(|text| text.to_string())
    }

    /// Keeps the text of a field.
    pub fn set(&self, field: &str, text: &str) {
        self.change(field, Some(text.into()));
    }

    /// Forgets the text of a field, because it was submitted or discarded.
    pub fn clear(&self, field: &str) {
        self.change(field, None);
    }

    fn change(&self, field: &str, text: Option<Rc<str>>) {
        self.store.send(Command::Type(field.to_string(), text));
        self.update.force_update();
    }
}
