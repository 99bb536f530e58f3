//! Keeps the user's work in the browser.
//!
//! The address contains the run: its text with all actions, and the position. Data that do not fit
//! into an address are in the state of the same entry of the browser's history: a text that is too
//! long for a link, and a draft that does not run. So both are restored after a reload and by the
//! browser's Back. Both are also in the storage of the browser ([`storage`]), where another tab can
//! find them. That state also has the run's other branches, and the user's unsent input.
//!
//! The address of the home page names the page, so there the link to the run is in that state too.
//!
//! If the page stopped unexpectedly, the run may be the cause. Then the page does not start it
//! again, but offers its text.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::EventListener;
use js_sys::{Array, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use super::{Command, Store, storage};
use crate::player::run::stored;
use crate::player::script::ParsedScript;
use crate::player::source::{self, OpenError, Opened};
use crate::player::unsent::Unsent;
use crate::scenario::link;
use crate::ui::hooks::{browser, history};

/// The minimum time between two changes of the address, because browsers limit their rate.
const EVERY_MS: f64 = 500.0;
/// The same after an action, which must be saved quickly in case of a reload.
const ACTED_EVERY_MS: f64 = 100.0;
/// The same while the run plays and only the position changes.
const PLAYING_EVERY_MS: f64 = 2_000.0;
/// The fragment of a run whose text is only in the state of its entry.
const TOO_LONG: &str = "#/";
/// The key that marks an open page in the storage of its tab.
const OPEN: &str = "interleave-open";
/// The key of the home page's run in that storage.
const HOME: &str = "interleave-home";

/// What the store knows about the address.
pub(super) struct Address {
    /// The time of the last save.
    saved_at: Cell<f64>,
    /// Whether a delayed save is scheduled.
    waits: Cell<bool>,
    /// Whether there are actions that the address does not contain yet.
    unsaved: Cell<bool>,
    /// The fragment that the page has last written or opened; `None` until the address is opened.
    known: RefCell<Option<String>>,
    /// Whether the last text that did not open came from the address, and not from a file or a dialog.
    has_error: Cell<bool>,
    /// The number of the run's text in the storage of the browser, if it is too long for a link.
    storage_id: Cell<Option<u32>>,
}

impl Address {
    pub(super) fn new(has_error: bool) -> Address {
        Address {
            saved_at: Cell::new(f64::NEG_INFINITY),
            waits: Cell::new(false),
            unsaved: Cell::new(false),
            known: RefCell::new(Some(browser::fragment())),
            has_error: Cell::new(has_error),
            storage_id: Cell::new(own_number()),
        }
    }
}

/// What opening a run does to the browser's history.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum History {
    /// The run gets a new entry.
    Push,
    /// The run overwrites the current entry.
    Replace,
    /// The run comes from the current entry, with its draft and its stored text.
    Restore,
}

/// The state of an entry of the browser's history, besides its address. It is stored as an array:
/// `[text, draft, offered, ...branches, [link, playing, ...unsent]]`. The inner array may be missing.
#[derive(Default)]
struct Entry {
    /// The text of the run, if it is too long for a link or only offered.
    text: Option<String>,
    /// The text in the script editor, if it does not run.
    draft: Option<String>,
    /// True if the text is only offered, because the page stopped while it ran.
    offered: bool,
    /// The [`stored`] run, if it has several branches or is too long for a link.
    branches: Vec<String>,
    /// The link to the run, if the address is that of the home page.
    link: Option<String>,
    /// Whether the run was playing on the home page.
    playing: Option<bool>,
    /// The input of dialogs and forms.
    unsent: Unsent,
}

impl Entry {
    /// The state of the current entry.
    fn read() -> Entry {
        let state = history::state();
        if !Array::is_array(&state) {
            return Entry::default();
        }
        let state = Array::from(&state);
        let offered = state.get(2).is_truthy();
        let branches =
            (3..state.length()).filter_map(|index| state.get(index).as_string()).collect();
        let rest = state.at(-1).dyn_into::<Array>().unwrap_or_default();
        let pair = |index| Some((rest.get(index).as_string()?, rest.get(index + 1).as_string()?));
        Entry {
            text: state.get(0).as_string(),
            draft: state.get(1).as_string(),
            offered,
            branches,
            link: rest.get(0).as_string(),
            playing: rest.get(1).as_bool(),
            unsent: (2..rest.length()).step_by(2).filter_map(pair).collect(),
        }
    }

    /// Stores the state and the link to the run in the current entry.
    fn write(self, link: &str) {
        match is_home() {
            true => Entry { link: Some(link.to_string()), ..self }.write_at(&browser::hash()),
            false => self.write_at(link),
        }
    }

    /// Stores the state in the current entry, and sets its address.
    fn write_at(self, fragment: &str) {
        let text = |text: Option<String>| text.map_or(JsValue::NULL, JsValue::from);
        let state = Array::of3(&text(self.text), &text(self.draft), &self.offered.into());
        for branch in self.branches {
            state.push(&branch.into());
        }
        let rest = Array::of2(&text(self.link), &self.playing.into());
        for (field, text) in self.unsent.iter() {
            rest.push(&field.into());
            rest.push(&text.into());
        }
        state.push(&rest);
        browser::replace_entry(fragment, &state);
    }
}

/// Restores the entry before anything reads it. A link to the home page returns to the run that the
/// user has left there.
pub fn recover() {
    if browser::reloaded() {
        history::recover();
    }
    if is_home() {
        history::recall(HOME);
    }
}

/// The link to the run of the current entry. Empty if there is none.
pub fn link() -> String {
    let fragment = browser::fragment();
    if fragment.is_empty() && is_home() { Entry::read().link.unwrap_or_default() } else { fragment }
}

/// Whether the run of the current entry was playing, if it comes from the home page.
pub fn was_playing() -> Option<bool> {
    Entry::read().playing
}

/// The unsent input of the current entry.
pub fn unsent() -> Unsent {
    Entry::read().unsent
}

/// The text of a fragment.
pub fn text_of(fragment: &str) -> Option<String> {
    match storage::number(fragment) {
        Some(number) => Entry::read().text.or_else(|| storage::find(number)),
        None if fragment == TOO_LONG => Entry::read().text,
        None => link::text_of(fragment),
    }
}

/// Opens the run of the address, if it names one and its engine is loaded. The error is for a run
/// that does not open, or that is only offered because the page stopped while it ran.
pub fn open(is_loaded: bool) -> Option<Result<Opened, OpenError>> {
    let (fragment, entry) = (link(), Entry::read());
    let text = text_of(&fragment);
    if (ended_badly() || entry.offered)
        && let Some(text) = text
    {
        Entry { text: Some(text.clone()), offered: true, ..entry }.write(&fragment);
        return Some(Err(offer(&text)));
    }
    // A bare `#` or `#/` names nothing.
    let linked = text.is_some() || !fragment.trim_start_matches(['#', '/']).is_empty();
    if !linked || !is_loaded {
        return None;
    }
    let opened = stored_text(&fragment).and_then(|stored| match stored {
        Some(text) => source::open_text(&text),
        None => source::open_fragment(&fragment),
    });
    Some(opened.map(|opened| match stored::open(&entry.branches) {
        Some(all) => Opened { at: opened.at.or(all.at), ..all },
        None => opened,
    }))
}

/// Returns the text that the browser keeps for a fragment. `None` for an ordinary link.
fn stored_text(fragment: &str) -> Result<Option<String>, OpenError> {
    match storage::number(fragment) {
        Some(_) => text_of(fragment).map(Some).ok_or_else(|| gone(fragment)),
        None => Ok(Entry::read().text.filter(|_| fragment == TOO_LONG)),
    }
}

/// Returns the address of the page of the lesson that a link names, if this site has that page.
pub async fn lesson_page(link: &str) -> Option<String> {
    let page = format!("lessons/{}/", link::lesson_id(link)?);
    let response = JsFuture::from(browser::window()?.fetch_with_str(&page)).await.ok()?;
    Reflect::get(&response, &"ok".into()).ok()?.is_truthy().then_some(page)
}

/// Goes to the page that a link leads to, with the same parameters. If the address holds that link,
/// the page replaces it: otherwise Back would lead there again.
pub fn leave_for(page: &str, link: &str) {
    let Some(location) = browser::window().map(|window| window.location()) else { return };
    let to = format!("{page}{}", browser::query());
    let _ = if link == browser::fragment() { location.replace(&to) } else { location.assign(&to) };
}

fn gone(fragment: &str) -> OpenError {
    OpenError {
        title: "Scenario not found in this browser",
        text: fragment.into(),
        problems: vec![
            "Its text is too long for a link, and this browser does not have it.".into(),
        ],
        hint: "If you have the text, paste it below.".into(),
    }
}

/// The number of the text at the current address, if it belongs to this tab. A text that another
/// tab has opened is not overwritten.
pub fn own_number() -> Option<u32> {
    let own = Entry::read().text.is_some();
    storage::number(&browser::fragment()).filter(|_| own)
}

/// The draft of the script editor at the current address.
pub fn draft() -> Option<Rc<ParsedScript>> {
    let stored = || storage::draft(&browser::fragment()).filter(|_| !browser::is_framed());
    Entry::read().draft.or_else(stored).map(|text| Rc::new(ParsedScript::read(text.into())))
}

fn offer(text: &str) -> OpenError {
    OpenError {
        title: "Open your last work again?",
        text: text.into(),
        problems: vec!["The page stopped while it ran this scenario.".into()],
        hint: "It may be too much for this browser. Open it again, or change it first.".into(),
    }
}

/// Returns true if the page was reloaded after it had stopped unexpectedly: by an error, or because
/// the browser ended it. From now on the tab's storage records whether this page is left normally.
fn ended_badly() -> bool {
    let whole = keeps_run() && !browser::is_framed();
    let Some(window) = browser::window().filter(|_| whole) else { return false };
    let Some(storage) = history::session() else { return false };
    let open = matches!(storage.get_item(OPEN), Ok(Some(_)));
    let _ = storage.set_item(OPEN, "1");
    let note = move |event: &web_sys::Event| {
        let hidden = browser::document().is_some_and(|document| document.hidden());
        let leaves = event.type_() == "pagehide" || hidden;
        let _ = match leaves && !browser::root_attribute_is("data-boot", "failed") {
            true => storage.remove_item(OPEN),
            false => storage.set_item(OPEN, "1"),
        };
    };
    EventListener::new(&window, "pagehide", note.clone()).forget();
    if let Some(document) = browser::document() {
        EventListener::new(&document, "visibilitychange", note).forget();
    }
    open && browser::reloaded()
}

/// Returns true if the address names the run. On the home page and beside a lesson, it names the page.
fn is_lab() -> bool {
    browser::root_attribute_is("data-place", "lab")
}

fn is_home() -> bool {
    browser::root_attribute_is("data-place", "home")
}

/// Returns true if the entry of the browser's history holds the run. A lesson keeps its own.
fn keeps_run() -> bool {
    is_lab() || is_home()
}

/// Returns true if the page may add entries to the browser's history. A frame shares its history
/// with the embedding page.
pub fn owns_history() -> bool {
    is_lab() && !browser::is_framed()
}

impl Store {
    /// Prepares the browser's history for a command that opens a run, and looks up a stored text.
    /// Other commands stay as they are.
    pub(super) fn prepare_history(&self, command: Command) -> (Command, History) {
        // If the repair dialog shows the address, its result replaces that address.
        let repairs = self.repairs_address();
        let history = match &command {
            // Offered work that the user declines stays reachable by Back.
            Command::Dialog(None) if repairs && Entry::read().offered && !browser::is_framed() => {
                browser::push_address();
                return (command, History::Replace);
            }
            Command::OpenText(text) if repairs && Entry::read().text.as_ref() == Some(text) => {
                History::Restore
            }
            Command::OpenText(_) | Command::Repair(_) if repairs => History::Replace,
            // The address may hold other work, for example from while this link was loading.
            Command::OpenFragment(opened) if repairs || *opened == link() => History::Restore,
            Command::OpenText(_)
            | Command::OpenFragment(_)
            | Command::OpenLibrary(_)
            | Command::OpenExercise(_)
            | Command::Repair(_)
            | Command::Rerun(_) => History::Push,
            _ => return (command, History::Replace),
        };

        if history == History::Push {
            self.claim_address();
            if owns_history() {
                // The browser's Back returns to the previous run.
                self.write_address();
            }
        } else {
            self.accept_address();
        }

        let is_entry = history == History::Restore
            && !matches!(&command, Command::OpenFragment(opened) if *opened != link());
        let command = match command {
            Command::OpenFragment(link) => match stored_text(&link) {
                Ok(Some(text)) => Command::OpenText(text),
                Ok(None) => Command::OpenFragment(link),
                Err(error) => Command::Repair(error),
            },
            other => other,
        };
        match is_entry {
            true => (Command::Reopen(Entry::read().branches, Rc::new(command)), history),
            false => (command, history),
        }
    }

    /// Returns true if the repair dialog shows the text of the address.
    fn repairs_address(&self) -> bool {
        self.page().broken.is_some() && self.0.address.has_error.get()
    }

    /// Saves a run that was just opened.
    pub(super) fn save_opened(&self, history: History) {
        if history == History::Push && owns_history() {
            browser::push_address();
        }
        let restores = history == History::Restore;
        self.0.address.storage_id.set(own_number().filter(|_| restores));
        if let Some(draft) = restores.then(draft).flatten() {
            self.execute(Command::RestoreDraft(draft));
        }
        if restores {
            self.execute(Command::RestoreUnsent(unsent()));
        }
        self.0.address.saved_at.set(f64::NEG_INFINITY);
        self.save_hash();
    }

    /// Leaves the run, as it was last saved, in an entry of its own.
    pub(super) fn keep_in_history(&self) {
        if owns_history() {
            browser::push_address();
            self.0.address.storage_id.set(None);
        }
    }

    /// Records where a text that did not open came from.
    pub(super) fn note_error(&self, history: History) {
        self.0.address.has_error.set(history != History::Push);
    }

    /// Saves the run soon, because the user has changed it.
    pub(super) fn save_action(&self) {
        self.0.address.unsaved.set(true);
        self.save_hash();
    }

    /// Saves the run in the address, and the data that do not fit into it in the history's state.
    /// If the last save was too recent, it is delayed.
    pub(super) fn save_hash(&self) {
        let (seeking, playing) = self.read(|run| (run.seeking(), run.playing()));
        if seeking || !keeps_run() || self.is_navigating() {
            return;
        }
        let every = match (self.0.address.unsaved.get(), playing) {
            (true, _) => ACTED_EVERY_MS,
            (false, true) => PLAYING_EVERY_MS,
            (false, false) => EVERY_MS,
        };
        let now = browser::now_ms();
        let wait = self.0.address.saved_at.get() + every - now;
        if wait > 0.0 {
            if !self.0.address.waits.replace(true) {
                let store = self.clone();
                browser::later(wait.min(EVERY_MS), move || {
                    store.0.address.waits.set(false);
                    store.save_hash();
                });
            }
            return;
        }
        self.write_address();
    }

    /// Returns true if the address names another run or the home page, which is not open yet, for
    /// example just after Back. Saving the current run would overwrite it.
    fn is_navigating(&self) -> bool {
        Some(browser::fragment()) != *self.0.address.known.borrow()
    }

    /// Records that the page has handled the current address, and may overwrite it.
    fn accept_address(&self) {
        self.0.address.known.replace(Some(browser::fragment()));
    }

    /// Puts the run back into the address, after a jump to an element has replaced it.
    pub fn restore_address(&self) {
        self.accept_address();
        self.save_hash();
    }

    /// Records that the run of the current address has not been opened.
    pub fn protect_address(&self) {
        self.0.address.known.take();
    }

    /// Makes room for a change by the user. If the address names a run that is still loading or has
    /// failed to load, it stays in the history, and the change is saved in a new entry.
    pub(super) fn claim_address(&self) {
        if owns_history() && self.is_navigating() {
            browser::push_address();
        }
        self.accept_address();
    }

    /// Saves the run and reloads the page.
    pub fn reload(&self) {
        self.save_at_once();
        browser::reload();
    }

    /// Saves the run at once, unless the address names something else.
    pub fn save_at_once(&self) {
        if keeps_run() && !self.is_navigating() {
            self.write_address();
        }
    }

    /// Goes from the home page to the laboratory, with the run and all its branches.
    pub fn continue_in_laboratory(&self) {
        self.save_at_once();
        let (link, entry) = self.entry();
        history::flush();
        // This adds an entry to the history. Then `boot.js` loads the page again, as the laboratory.
        if browser::window().is_some_and(|window| window.location().set_hash(&link).is_ok()) {
            entry.write_at(&link);
            history::flush();
        }
    }

    /// Saves the run in the address at once.
    fn write_address(&self) {
        self.0.address.saved_at.set(browser::now_ms());
        self.0.address.unsaved.set(false);
        let (link, entry) = match self.repairs_address() {
            // The run behind the dialog is not that of the address.
            true => (link(), Entry { unsent: self.page().unsent.clone(), ..Entry::read() }),
            false => self.entry(),
        };
        entry.write(&link);
        if is_home() {
            history::keep_as(HOME, self.read(|run| run.has_work()));
        }
        self.accept_address();
    }

    /// Returns the link to the run, and the state that belongs to it. Stores what other tabs need.
    fn entry(&self) -> (String, Entry) {
        let draft = self.page().script.pending_draft().map(|script| script.text.to_string());
        let (fragment, text) = match self.read(|run| run.share(true)) {
            Ok(shared) => (shared.fragment, None),
            Err(_) => {
                let text = self.read(|run| run.text());
                let number = storage::number_of(&text).unwrap_or_else(|| {
                    let own =
                        Entry::read().text.filter(|_| self.0.address.storage_id.get().is_some());
                    let number = storage::save(&self.scene().title, &text, own.as_deref());
                    self.0.address.storage_id.set(Some(number));
                    number
                });
                (storage::fragment(number), Some(text))
            }
        };
        let last_draft = Entry::read().draft;
        if !browser::is_framed() && (draft.is_some() || last_draft.is_some()) {
            storage::save_draft(&fragment, draft.as_deref(), last_draft.as_deref());
        }
        let is_all_in_link = text.is_none() && self.scene().branches.len() == 1;
        let branches = if is_all_in_link { Vec::new() } else { self.read(|run| run.stored()) };
        let playing = is_home().then(|| self.scene().playing);
        let unsent = self.page().unsent.clone();
        (fragment, Entry { text, draft, branches, playing, unsent, ..Entry::default() })
    }
}
