//! The dialogs, every panel but the first, and the space-time diagram. Most first pictures need none
//! of them, so they are in files of their own.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use web_sys::{File, FileList};
use yew::prelude::*;

use super::dialogs::Dialogs;
use super::panels::panel;
use super::warnings::Warnings;
use crate::on_demand::{Part, part};
use crate::player::lab::forms::FORMS;
use crate::player::panes::Tab;
use crate::player::query::Controls;
use crate::player::shell::Shell;
use crate::player::spacetime::RELATION;
use crate::ui::components::files::{listed, open_files};
use crate::ui::components::loading::{FAILED, Need, use_part};
use crate::ui::spacetime::SpaceTime;
use crate::ui::state::store::{Command, Store, View};

/// The functions that render the dialogs and panels.
#[derive(Clone, Copy)]
pub struct Deferred {
    /// The open dialog, if there is one.
    pub dialog: fn(View, Rc<Shell>) -> Html,
    /// The panel of a tab.
    pub panel: fn(&Store, Tab, &View, &Rc<Shell>) -> Html,
    /// The warnings below the panels, with those that need a run.
    pub warnings: fn(&Store) -> Html,
}

static PART: Part<Deferred> = part!(
    panels,
    Deferred,
    Deferred { dialog: |view, shell| html! { <Dialogs {view} {shell} /> }, panel, warnings }
);

fn warnings(store: &Store) -> Html {
    let (script, settings) = store.read(|run| (run.parsed_script(), run.source().warnings()));
    html! { <Warnings text={script.text.clone()} {settings} /> }
}

/// Returns the functions once they are loaded.
pub fn get() -> Option<Deferred> {
    PART.get()
}

/// Opens the files that were dropped onto the page, once the readers of files are loaded.
pub fn open_dropped(store: &Store, files: Option<FileList>) {
    type Open = fn(&Store, Vec<File>);
    static FILES: Part<Open> = part!(files, Open, open_files);
    const WHY: &str = "Could not load the part of the page that reads files. Drop the file again.";

    // The list is emptied when its event is over.
    let (store, files) = (store.clone(), listed(files));
    spawn_local(async move {
        FILES.load().await;
        match FILES.get() {
            Some(open) => open(&store, files),
            None => store.send(Command::Notify(WHY.to_string(), true)),
        }
    });
}

/// Loads them when the reader opens a dialog or a tab. The full laboratory loads them after its first
/// picture, so that no click has to wait, but not while the network `is_busy` with other parts. Returns
/// true while they are on their way.
#[hook]
pub fn use_loading(store: &Store, shell: &Shell, is_busy: bool) -> bool {
    let tab = shell.open_tab().filter(|tab| !matches!(tab, Tab::Design | Tab::Code | Tab::Rules));
    // Those three tabs can be used without them, and only their warnings come later.
    let is_wanted =
        (shell.query.controls == Controls::Full && !is_busy) || shell.open_tab().is_some();
    let need = (shell.dialog, tab, is_wanted);
    let is_needed = need != (None, None, false) && get().is_none();
    let has_failed = use_state(|| false);

    let (store, failed) = (store.clone(), has_failed.setter());
    use_effect_with(need, move |&(dialog, tab, _)| {
        if !is_needed {
            return;
        }
        spawn_local(async move {
            let is_loaded = FORMS.load().await && PART.load().await;
            failed.set(!is_loaded);
            // Each retry closes and opens again, which starts another download.
            let (close, open) = match (dialog, tab) {
                _ if is_loaded => return,
                (Some(_), _) => (Command::Dialog(None), Command::Dialog(dialog)),
                (None, Some(tab)) => (Command::Tab(Tab::Rules), Command::Tab(tab)),
                (None, None) => return,
            };
            store.send(close);
            store.send(Command::OfferRetry(FAILED.to_string(), Rc::new(open)));
        });
    });
    is_needed && !*has_failed
}

/// Renders the space-time diagram. With `true` it fills the stage.
type Diagram = fn(View, Rc<Shell>, bool) -> Html;

static DIAGRAM: Part<Diagram> =
    part!(diagram, Diagram, |view, shell, fill| html! { <SpaceTime {view} {shell} {fill} /> });

/// Returns the diagram once it is loaded.
pub fn diagram() -> Option<Diagram> {
    DIAGRAM.get()
}

/// Loads the diagram when it is to be shown, and in the full laboratory after the dialogs and panels.
/// Returns true while it is on its way.
#[hook]
pub fn use_diagram(store: &Store, shell: &Shell) -> bool {
    let need = match (shell.diagram.open || shell.stage.is_diagram(), shell.query.controls) {
        (true, _) => Need::Now,
        (false, Controls::Full) if get().is_some() => Need::Later,
        (false, _) => Need::None,
    };
    let is_loading = use_part(store, shell, &DIAGRAM, need);
    let need = if diagram().is_some() { Need::Later } else { Need::None };
    is_loading | use_part(store, shell, &RELATION, need)
}
