//! Input that the user has typed into a dialog or a form, but has not submitted.
//!
//! It belongs to the run, and not to the component that shows it. So it is still there when a dialog
//! opens again, and it returns with the run after a reload, Back or undo.

use std::collections::BTreeMap;
use std::rc::Rc;

/// The field for the initial values of a client history.
pub const INITIAL_VALUES: &str = "initial values";

/// The texts, by the names of their fields.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Unsent(Rc<BTreeMap<String, Rc<str>>>);

impl Unsent {
    /// Returns the text of a field, if the user has changed it.
    pub fn get(&self, field: &str) -> Option<Rc<str>> {
        self.0.get(field).cloned()
    }

    /// Sets the text of a field. `None` discards it.
    pub fn set(&mut self, field: String, text: Option<Rc<str>>) {
        let texts = Rc::make_mut(&mut self.0);
        match text {
            Some(text) => texts.insert(field, text),
            None => texts.remove(&field),
        };
    }

    /// Each field with its text.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(field, text)| (&**field, &**text))
    }
}

impl FromIterator<(String, String)> for Unsent {
    fn from_iter<I: IntoIterator<Item = (String, String)>>(texts: I) -> Unsent {
        Unsent(Rc::new(texts.into_iter().map(|(field, text)| (field, text.into())).collect()))
    }
}
