//! The dialogs, and every panel but the first. The first picture needs none of them, so they are in
//! a file of their own.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::dialogs::Dialogs;
use super::panels::panel;
use crate::on_demand::{Part, part};
use crate::player::panes::Tab;
use crate::player::query::Controls;
use crate::player::shell::Shell;
use crate::ui::state::store::{Command, Store, View};

/// The functions that render them.
#[derive(Clone, Copy)]
pub struct Deferred {
    /// The open dialog, if there is one.
    pub dialog: fn(View, Rc<Shell>) -> Html,
    /// The panel of a tab.
    pub panel: fn(&Store, Tab, &View, &Rc<Shell>) -> Html,
}

static PART: Part<Deferred> = part!(
    panels,
    Deferred,
    Deferred { dialog: |view, shell| html! { <Dialogs {view} {shell} /> }, panel }
);

/// Returns the functions once they are loaded.
pub fn get() -> Option<Deferred> {
    PART.get()
}

/// Loads them when the reader opens a dialog or a tab. The full laboratory loads them after its first
/// picture, so that no click has to wait. Returns true while they are on their way.
#[hook]
pub fn use_loading(store: &Store, shell: &Shell) -> bool {
    let tab = shell.open_tab().filter(|tab| *tab != Tab::Rules);
    let need = (shell.dialog, tab, shell.query.controls == Controls::Full);
    let is_needed = need != (None, None, false) && get().is_none();
    let has_failed = use_state(|| false);

    let (store, failed) = (store.clone(), has_failed.setter());
    use_effect_with(need, move |&(dialog, tab, _)| {
        if !is_needed {
            return;
        }
        spawn_local(async move {
            let is_loaded = PART.load().await;
            failed.set(!is_loaded);
            // Each retry closes and opens again, which starts another download.
            let (close, open) = match (dialog, tab) {
                _ if is_loaded => return,
                (Some(_), _) => (Command::Dialog(None), Command::Dialog(dialog)),
                (None, Some(tab)) => (Command::Tab(Tab::Rules), Command::Tab(tab)),
                (None, None) => return,
            };
            let why = "Could not load this part of the page. If a new version was published, load \
                       the page again. Your work is kept.";
            store.send(close);
            store.send(Command::OfferRetry(why.to_string(), Rc::new(open)));
        });
    });
    is_needed && !*has_failed
}
