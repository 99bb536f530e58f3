//! The page, made of Yew components.
//!
//! There are two update rates. Yew renders what changes from event to event. What moves in between
//! is drawn by one loop of animation frames, which rests when nothing moves. In reading order:
//! access to the browser; the state; shared components; the features, a folder each; the page that
//! is composed of them; the external interfaces.
//!
//! Each feature has a folder and a style sheet. Features do not import each other, and dependencies
//! run one way:
//!
//! ```text
//! app ─▶ features ─▶ components ─▶ state ─▶ hooks ─▶ player
//! ```
//!
//! `player` holds the state, and returns what it needs from the browser as effects. The store in
//! `state` carries them out. Components get plain values and send commands. All that undo, the
//! address or another feature needs belongs to the state. So does text that the user has typed but not
//! submitted: see `components/unsent.rs`.
//!
//! - The first screen is simple: stage, status, caption, up to five verbs, and time. *Details*
//!   opens the rest.
//! - While a run plays, the stage follows every change, and the rest renders at most every 150 ms.
//! - The address holds the run, and the browser's history entry holds its other branches. So a
//!   reload or Back loses nothing. On the home page, that entry holds the whole run.
//! - All else that the page saves goes through `hooks::storage` to the keeper in `player/storage`.
//! - Every change of the run is a step of undo. If work leaves the screen as a side effect, or the page
//!   has no *Undo* button, a notice offers one.
//! - A course is one document, because a file or a SCORM package has no second page. Its contents
//!   and its lessons take turns around one store.
//! - The first visit loads only the stage, the first protocol and the texts of the free plays.
//!   `part!` marks the rest; see `crates/model/src/on_demand.rs`. A test limits what a link
//!   downloads until its run plays.
//! - Searches and sweeps use a worker where they can. Only a log with its own regular expression
//!   needs one.
//! - The build is Trunk on stable Rust. Special compiler flags would make the download smaller, but
//!   every contributor would have to learn them. Trunk's hooks split and optimize the program, and
//!   run it in Node.js to write the static pages. A development build reuses those pages if only
//!   `src/ui` has changed.
//!
//! # Where to change what
//!
//! Paths that begin with `player` are in `crates/player/src`.
//!
//! - A button of the transport: `transport/mod.rs`. Its effect is a `Command` in
//!   `player/command.rs`, which `player/lab/perform.rs` executes. Its key is in `keys.rs`, and its
//!   icon in `components/icons.rs`.
//! - The verbs or the status line: the engine's `dashboard.rs`. Shared verbs are in `player/verbs`.
//! - The actions on a node, link or message: `player/choices`. `player/menu.rs` selects those that
//!   a tap shows, and `components/menu.rs` renders them.
//! - The code editor: `code`, whose folder `editor` has the CodeMirror script that
//!   `xtask/bundles.mjs` bundles. The console is in `player/code`.
//! - A jump to an event: a `Jump` in `player/analysis.rs`.
//! - A tab beside the stage: a folder for its component, a `Tab` in `player/panes.rs`, its place in
//!   `app/panels.rs`, and its name for addresses in `player/query.rs`.
//! - A dialog: the same, with a `Dialog` and `app/dialogs.rs`.
//! - A kind of panel needs no Yew code. `view::Panel` is released and gains no variant, so add a
//!   type of its own and a field of `FullScene`. Add its text as in
//!   `crates/model/src/view/panel/text.rs`, a file in `crates/draw/src/panels`, and an example in
//!   `tests/native/panels.rs`.
//! - A text of the buttons around a lesson: `crates/lesson/src/language/words.rs`, and its German
//!   in `de.txt` beside it.
//! - Colours and spacing: `static/css/tokens.css` and the feature's file beside it.
//!   `static/css/index.css` joins them.

pub mod hooks;

mod crash_screen;

pub mod state;

pub mod components;
mod code;
pub mod expectations;
pub mod figure;
pub mod keys;
pub mod panel_view;

pub mod actions;
mod author;
pub mod branches;
pub mod caption;
pub mod clients;
pub mod compare;
mod consoles;
mod design;
pub mod events;
mod exercise;
pub mod find;
pub mod help;
mod home;
pub mod inspector;
pub mod knobs;
pub mod lesson;
pub mod library;
pub mod load;
pub mod progress;
pub mod properties;
pub mod regions;
pub mod request;
pub mod resilience;
pub mod rules;
pub mod script;
pub mod share;
pub mod spacetime;
pub mod stage;
pub mod traces;
pub mod transport;

mod app;

mod exports;
mod host;
mod paste;
mod site;

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use yew::AppHandle;

use crate::lesson::FullLesson;
use crate::lesson::course::Course;
use crate::player::panes::Dialog;
use crate::player::query::{Controls, Query};
use crate::player::shell::{Notice, Shell};
use crate::player::source::{self, Opened};
use crate::scenario::free_play;
use crate::scenario::units::read_time;
use crate::types::Time;
use hooks::{browser, presentation};
use lesson::course::Laboratory;
use state::store::{Command, Store, address, loading};

thread_local! {
    /// The store, once the page has started.
    static STORE: RefCell<Option<Store>> = const { RefCell::new(None) };
    /// The page, while it is shown. The contents of a course take its place.
    static PAGE: RefCell<Option<AppHandle<app::App>>> = const { RefCell::new(None) };
}

/// Starts the page in place of the static shell of `index.html`. In a worker, starts the task that
/// the page has requested, and in the build it writes the static pages.
pub fn main() {
    if let Some(build) = site::Build::find() {
        return spawn_local(build.write_pages());
    }
    if let Ok(worker) = js_sys::global().dyn_into::<web_sys::DedicatedWorkerGlobalScope>() {
        return spawn_local(async {
            match load::is_sweep(&worker) {
                true => load::serve(worker).await,
                false if resilience::is_question(&worker) => resilience::serve(worker).await,
                false if code::is_trial(&worker) => code::serve(worker).await,
                false => find::serve(worker).await,
            }
        });
    }
    yew::set_custom_panic_hook(Box::new(|info| crash_screen::show(&info.to_string())));
    crash_screen::watch();
    address::recover();
    spawn_local(async {
        let has_lesson = author::is_wanted() || browser::element("lesson").is_some();
        let pane = has_lesson.then(lesson::loading::load);
        let (query, _) = Query::parse_with(&browser::query(), browser::number);
        let is_figure = !has_lesson && app::controls::is_plain_figure(&query);
        let controls = (!home::is_here()).then(|| app::controls::load(!is_figure));
        let interface = browser::is_framed().then(|| host::load(query.api));
        let is_loaded = author::is_wanted() || loading::load_for_link(&address::link()).await;
        if let Some(pane) = pane
            && !pane.await
        {
            return crash_screen::show("Could not load the lesson. Load the page again.");
        }
        if let Some(controls) = controls
            && !controls.await
        {
            return crash_screen::show("Could not load the controls. Load the page again.");
        }
        if let Some(interface) = interface {
            interface.await;
        }

        if author::is_wanted() {
            return author::start(show_lesson, show_course).await;
        }
        let lesson = lesson::loading::get().and_then(|it| (it.of_document)());
        start(is_loaded, lesson.map(Rc::new), None);
    });
}

/// Starts with a lesson that is not part of the site, or replaces it by its next version.
fn show_lesson(lesson: Rc<FullLesson>, step: Option<usize>) {
    match (STORE.with_borrow(Clone::clone), PAGE.take()) {
        (Some(store), Some(mut page)) => {
            page.update(app::AppProps { store, lesson: Some(lesson), step });
            PAGE.set(Some(page));
        }
        (Some(store), None) => mount(&store, Some(lesson), step),
        (None, _) => start(true, Some(lesson), step),
    }
}

/// Takes the lesson and its run away. The store stays for the next one.
fn leave_lesson() {
    STORE.with_borrow(Clone::clone).into_iter().for_each(|store| store.send(Command::Pause));
    PAGE.take().into_iter().for_each(AppHandle::destroy);
}

/// Starts with a lecturer's course, or replaces it by its next version.
fn show_course(course: Rc<Course>, step: Option<(usize, usize)>) {
    spawn_local(async move {
        match lesson::loading::load_course().await {
            Some(open) => open(course, step, Laboratory { show: show_lesson, leave: leave_lesson }),
            None => crash_screen::show("Could not load the course. Load the page again."),
        }
    });
}

/// Starts with the scenario of the address, if everything that it needs is loaded.
fn start(is_loaded: bool, lesson: Option<Rc<FullLesson>>, step: Option<usize>) {
    let (mut query, wrong) = Query::parse_with(&browser::query(), browser::number);
    // The document itself applies the palette and a theme that the reader has chosen.
    if browser::root_attribute("data-theme").is_empty() {
        browser::set_root_attribute("data-theme", query.theme);
    }
    presentation::mark(query.present);
    browser::set_root_attribute("lang", &query.lang);
    let reduced_motion = browser::media("(prefers-reduced-motion: reduce)");
    let found = if author::is_wanted() { None } else { address::open(is_loaded) };
    let linked = found.is_some() || !is_loaded;
    if !browser::root_attribute_is("data-place", "lab") {
        // On the home page and beside a lesson, the run is one part of the page.
        query = Query { embed: true, controls: Controls::Min, ..query };
    }
    if home::is_here() {
        query.autoplay.get_or_insert(true);
    }
    let is_figure = (query.embed || query.present || query.looped) && !home::is_here();
    let mut shell =
        Shell { details: app::details::were_open(&query), ..Shell::new(query, reduced_motion) };
    if !wrong.is_empty() {
        shell.notice = Some(Notice::new(wrong.join("\n"), true));
    }
    let mut broken = None;
    let opened = match found {
        Some(Ok(opened)) => Ok(opened),
        Some(Err(error)) => {
            broken = Some(error);
            source::open_default(is_figure)
        }
        None => source::open_default(is_figure),
    };
    let mut opened = match opened {
        Ok(opened) => opened,
        Err(error) => {
            let lines: Vec<&str> = error.problems.iter().map(|line| &**line).collect();
            return crash_screen::show(&lines.join("\n"));
        }
    };
    if let Some(error) = broken {
        shell.dialog = Some(Dialog::Repair);
        shell.broken = Some(std::rc::Rc::new(error));
    }
    if home::is_here() && !linked {
        opened.tree.session_mut().run_to(free_play::HOME_START, u64::MAX);
    }
    // Links, frames and reduced motion all start paused. A run of the home page goes on as it was.
    let autoplay = address::was_playing().or(shell.query.autoplay);
    let autoplay = autoplay.unwrap_or(!shell.query.embed && !shell.presenting && !linked);
    let plays = autoplay && !shell.reduced_motion && shell.broken.is_none();
    let has_poster = shell.query.embed && !plays && !shell.presenting;
    if has_poster && browser::root_attribute_is("data-place", "lab") {
        opened.poster = Some(poster(&mut shell, &opened));
    }
    if !home::is_here() {
        browser::set_title(&opened.source.title);
    }
    let store = Store::new(opened, shell);
    if !is_loaded {
        store.protect_address();
    }
    exports::attach(&store);
    mount(&store, lesson, step);
    host::attach(&store);
    paste::watch(Some(&store));
    store.load_for_draft();
    if !linked && !store.query().looped && !store.query().present {
        store.send(Command::RunOn);
    }
    // The address names the scenario.
    let query = store.query();
    if query.panels.is_some() && query.shows("diagram", false) {
        store.send(Command::Diagram(crate::player::spacetime::Command::Toggle));
    }
    if plays {
        store.send(Command::Watch);
    }
    home::start(&store);
    if !is_loaded {
        // This loads what is missing, or offers to try again.
        store.send(Command::OpenFragment(address::link()));
    }
    browser::started();
}

/// The time of the picture that a frame shows before its run begins.
fn poster(shell: &mut Shell, opened: &Opened) -> Time {
    match shell.query.poster.as_deref().map(read_time) {
        Some(Ok(at)) => return at.min(opened.source.until.unwrap_or(at)),
        Some(Err(why)) => {
            shell.notice = Some(Notice::new(format!("The address says `poster`: {why}."), true));
        }
        None => {}
    }
    opened.source.highlight()
}

fn mount(store: &Store, lesson: Option<Rc<FullLesson>>, step: Option<usize>) {
    let root = browser::document().and_then(|document| document.get_element_by_id("root"));
    let Some(root) = root else { return };
    root.set_inner_html("");
    let props = app::AppProps { store: store.clone(), lesson, step };
    let page = yew::Renderer::<app::App>::with_root_and_props(root, props).render();
    STORE.set(Some(store.clone()));
    PAGE.set(Some(page));
}
