//! Effects: what a command asks of the browser, after it has changed the state.

use std::rc::Rc;

use super::command::Command;

/// A request to the browser.
#[derive(Clone, Debug)]
pub enum Effect {
    /// The user has changed the run or its text, so the current address belongs to this work.
    ClaimAddress,
    /// Leave the run, as it was last saved, in an entry of its own in the browser's history.
    KeepInHistory,
    /// Save the run and its position in the address.
    Save,
    /// The same after an action, which must be saved quickly in case of a reload.
    SaveAction,
    /// The run has another text, and perhaps another title.
    TextChanged,
    /// A command has opened another run.
    Opened,
    /// A command could not open another run.
    NotOpened,
    /// Presenting starts, in full screen, or ends.
    Presenting(bool),
    /// Close the open dialog, and return the focus.
    CloseDialog,
    /// Focus the element with this id, once it is rendered.
    Focus(&'static str),
    /// Remove the highlights of the element under the pointer.
    ClearHighlights,
    /// Scroll the script until a place is in sight.
    ScrollScript {
        /// The line, from 0.
        line: usize,
        /// The column, from 1.
        column: u32,
        /// The number of lines below it that must be in sight too.
        below: i32,
    },
    /// Scroll the list of suggestions to the one with this index.
    ScrollSuggestions(usize),
    /// Send a further command.
    Send(Command),
    /// Send a command after this many milliseconds.
    SendLater(f64, Command),
    /// If a text names protocols that are not loaded, load them, and then send a command.
    SendLoaded(Rc<str>, Command),
}
