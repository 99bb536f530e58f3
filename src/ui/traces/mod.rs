//! Logs of other systems, which open as space-time diagrams, and their client histories.

mod history;
pub mod import;
mod matcher;
mod parse;
mod timeline;

use std::rc::Rc;

use yew::Callback;

use super::state::store::{Command, Store};
use crate::diagram::trace::Log;
use crate::formats::expression::Source;
use crate::formats::recorded::Recorded;
use crate::player::spacetime::{self, LogText};

/// Opens a recorded log of the library as a space-time diagram.
pub fn show_recorded(store: &Store, recorded: &'static Recorded) {
    let source = Source::new(recorded.text);
    let Some(expression) = source.expression.clone() else { return };
    let store = store.clone();
    let done = Callback::from(move |answer: matcher::Answer| {
        let executions = answer.unwrap_or_default();
        let read = executions.first().map(|first| parse::read(recorded.title, first));
        if let Some((_, Ok(drawable))) = read {
            show(&store, drawable.log);
        }
    });
    matcher::find(&source, &expression, done);
}

/// Closes the dialog and shows a log in the space-time diagram.
fn show(store: &Store, log: Rc<Log>) {
    store.send(Command::Dialog(None));
    store.send(Command::Diagram(spacetime::Command::Show(Some(log))));
}
