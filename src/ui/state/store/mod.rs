//! The store: the only place that changes the state. It takes commands and publishes a [`Model`].

pub mod address;
mod forms;
mod frames;
pub mod loading;
mod perform;
mod present;
mod script;
mod stage;
mod storage;
mod undo;

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use yew::{Callback, hook, use_context};

use self::undo::Undo;
use super::analysis::{self, Analyzer};
pub use super::command::{Command, WATCH_ONLY};
use super::describe;
use super::panes::Dialog;
use super::player::Player;
use super::query::Query;
use super::scene::Scene;
use super::shell::{Notice, Shell, StageOnly};
use super::source::Opened;
use super::stage::StageState;
use crate::ui::crash_screen;
use crate::ui::hooks::browser;
use crate::ui::hooks::frames::Frames;

/// The run and the page around it, as components receive them. Compared by pointer.
#[derive(Clone)]
pub struct Model {
    /// The run.
    pub scene: View,
    /// The run as the panels show it. While it plays, they are updated only a few times a second,
    /// which is fast enough for reading and leaves time for the frames.
    pub throttled: View,
    /// The state of the page.
    pub shell: Rc<Shell>,
}

/// A scene as a component property, compared by pointer.
#[derive(Clone)]
pub struct View(pub Rc<Scene>);

impl PartialEq for View {
    fn eq(&self, other: &View) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl std::ops::Deref for View {
    type Target = Scene;

    fn deref(&self) -> &Scene {
        &self.0
    }
}

/// The store, which all components share through a context. It is never replaced.
#[derive(Clone)]
pub struct Store(Rc<Inner>);

impl PartialEq for Store {
    fn eq(&self, other: &Store) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// The store, from the context that the page provides.
#[hook]
pub fn use_store() -> Store {
    use_context::<Store>().expect("the page provides its store to every component")
}

/// Paints a frame. The flag says whether the picture of the run has changed since the last one.
pub type Paint = dyn Fn(bool);

struct Inner {
    analyzer: RefCell<Analyzer>,
    search_scheduled: Cell<bool>,
    player: RefCell<Player>,
    shell: RefCell<Shell>,
    scene: RefCell<Rc<Scene>>,
    throttled: RefCell<Rc<Scene>>,
    throttled_at: Cell<f64>,
    /// The functions that paint each frame.
    painters: RefCell<Vec<Weak<Paint>>>,
    /// The number of changes of the colours.
    colours: Cell<u32>,
    /// Whether the next frame must draw the stage.
    stale: Cell<bool>,
    undo: RefCell<Undo>,
    /// The line of the current moment to which the editor last scrolled.
    script_line: Cell<usize>,
    frames: RefCell<Option<Frames>>,
    listener: RefCell<Option<Callback<Model>>>,
    /// Whether the user already knows where to find the branches.
    knows_branches: Cell<bool>,
    /// Whether to continue playing when the open dialog closes.
    resume: Cell<bool>,
    announced_at: Cell<f64>,
    progress_at: Cell<f64>,
    hash_at: Cell<f64>,
    hash_waits: Cell<bool>,
    /// The fragment of the address that the page has last written or opened.
    known_fragment: RefCell<String>,
    /// Whether the last text that did not open came from the address, and not from a file or a dialog.
    error_in_address: Cell<bool>,
    /// Whether there are actions that the address does not contain yet.
    unsaved: Cell<bool>,
    /// True while the page is hidden.
    hidden: Cell<bool>,
    /// The number of the run's text in the storage of the browser, if it is too long for a link.
    storage_id: Cell<Option<u32>>,
    /// The number of runs that were opened, so that an engine that loads too late replaces nothing.
    load_id: Cell<u32>,
}

/// The minimum time between two announcements of the live region while the run plays, in milliseconds.
const ANNOUNCE_EVERY_MS: f64 = 2_000.0;
/// The minimum time between two updates of the progress of a seek, in milliseconds.
const PROGRESS_EVERY_MS: f64 = 100.0;
/// The minimum time between two updates of the panels while the run plays, in milliseconds.
const THROTTLE_MS: f64 = 150.0;

impl Store {
    /// Creates the store with a run and the state of the page.
    pub fn new(opened: Opened, mut shell: Shell) -> Store {
        shell.stage = StageOnly(Rc::new(StageState::new(
            shell.stage.plan,
            opened.tree.session(),
            &opened.source.lanes,
        )));
        shell.pair = opened.tree.session().beside().is_some();
        shell.script.set_draft(address::draft());
        let mut player = Player::new(opened.tree, opened.source, browser::now_ms);
        player.follow(&shell.query, shell.reduced_motion);
        match (opened.at, opened.poster) {
            (Some(at), _) => player.seek_position(at),
            (None, Some(at)) => player.show_poster(at),
            (None, None) => {}
        }
        if let Some(text) = opened.remark {
            shell.notice = Some(Notice::new(text, false));
        }
        if let Some(speed) = shell.query.speed {
            player.set_speed(speed);
        }
        let service = player.source().service;
        crash_screen::set_scenario(player.text());
        let scene = Rc::new(player.scene(service));
        shell.diagram.follow(&scene);
        let store = Store(Rc::new(Inner {
            error_in_address: Cell::new(shell.broken.is_some()),
            player: RefCell::new(player),
            shell: RefCell::new(shell),
            analyzer: RefCell::default(),
            search_scheduled: Cell::new(false),
            scene: RefCell::new(scene.clone()),
            throttled: RefCell::new(scene),
            throttled_at: Cell::new(0.0),
            painters: RefCell::default(),
            colours: Cell::new(0),
            stale: Cell::new(true),
            undo: RefCell::default(),
            script_line: Cell::new(0),
            frames: RefCell::new(None),
            listener: RefCell::new(None),
            knows_branches: Cell::new(false),
            resume: Cell::new(false),
            announced_at: Cell::new(0.0),
            progress_at: Cell::new(0.0),
            hash_at: Cell::new(-1e9),
            hash_waits: Cell::new(false),
            known_fragment: RefCell::new(browser::fragment()),
            unsaved: Cell::new(false),
            hidden: Cell::new(false),
            storage_id: Cell::new(address::own_number()),
            load_id: Cell::new(0),
        }));
        let weak = Rc::downgrade(&store.0);
        let frames =
            Frames::new(move |dt| weak.upgrade().is_some_and(|inner| Store(inner).tick(dt)));
        *store.0.frames.borrow_mut() = Some(frames);
        store
    }

    /// Sets the callback for changes.
    pub fn listen(&self, listener: Callback<Model>) {
        *self.0.listener.borrow_mut() = Some(listener);
    }

    /// The present state.
    pub fn model(&self) -> Model {
        let shell = Rc::new(self.0.shell.borrow().clone());
        let throttled = View(self.0.throttled.borrow().clone());
        Model { scene: View(self.0.scene.borrow().clone()), throttled, shell }
    }

    /// The index of the selected run, if there are two.
    pub fn lane(&self) -> usize {
        self.0.scene.borrow().lane
    }

    /// Returns a callback that sends a command for any event.
    pub fn on<E: 'static>(&self, command: Command) -> Callback<E> {
        let store = self.clone();
        Callback::from(move |_| store.send(command.clone()))
    }

    /// The parameters of the address.
    pub fn query(&self) -> Query {
        self.0.shell.borrow().query.clone()
    }

    /// Queries the run for data that no scene contains. A component that calls this while it
    /// renders needs the `view` among its properties, so that it renders again after each change of
    /// the run.
    pub fn with_player<T>(&self, question: impl FnOnce(&mut Player) -> T) -> T {
        question(&mut self.0.player.borrow_mut())
    }

    /// Reads or changes the state of the page around the run.
    pub fn shell<T>(&self, act: impl FnOnce(&mut Shell) -> T) -> T {
        act(&mut self.0.shell.borrow_mut())
    }

    /// Queries the run and the results of the analysis.
    pub fn with_analyzer<T>(&self, question: impl FnOnce(&mut Analyzer, &mut Player) -> T) -> T {
        question(&mut self.0.analyzer.borrow_mut(), &mut self.0.player.borrow_mut())
    }

    /// The current scene.
    pub fn scene(&self) -> View {
        View(self.0.scene.borrow().clone())
    }

    /// Reports that the colours have changed.
    pub fn repaint(&self) {
        self.0.colours.set(self.colours() + 1);
        self.request_frame();
    }

    /// The number of changes of the colours, by which painters know when to read them again.
    pub fn colours(&self) -> u32 {
        self.0.colours.get()
    }

    /// The number of frames so far.
    pub fn frame_count(&self) -> u32 {
        self.0.frames.borrow().as_ref().map_or(0, Frames::count)
    }

    /// Paints the current picture `times` times, and returns the average time in milliseconds.
    pub fn time_paint(&self, times: u32) -> f64 {
        let begin = browser::now_ms();
        (0..times).for_each(|_| self.paint(true));
        (browser::now_ms() - begin) / f64::from(times.max(1))
    }

    /// Stops the frames while the page is hidden, and continues afterwards.
    pub fn set_visible(&self, visible: bool) {
        self.0.hidden.set(!visible);
        if visible {
            self.request_frame();
        } else if let Some(frames) = &*self.0.frames.borrow() {
            frames.cancel();
        }
    }

    /// Executes a command.
    fn execute(&self, command: Command) {
        let command = match self.0.shell.borrow().query.edit || !command.changes() {
            true => command,
            false => Command::Notify(WATCH_ONLY.to_string(), false),
        };
        let ui_only = command.is_ui_only();
        // Pointer movements send these commands often, but they rarely affect the page around the
        // stage.
        let often =
            matches!(command, Command::Stage(_) | Command::Analysis(analysis::Request::Search));
        let was = self.0.shell.borrow().fast_changing();
        self.make_room();
        let asked = match &command {
            Command::Dialog(dialog) => self.pause_for_dialog(*dialog),
            _ => false,
        };
        let announcement = self.perform(command);
        let announcement = self.report_failure().or(announcement);
        let mut shell = self.0.shell.borrow_mut();
        if !self.0.player.borrow().seeking() {
            shell.progress = None;
        }
        shell.stamp += u32::from(!often || shell.fast_changing() != was);
        drop(shell);
        if ui_only && !asked {
            self.notify_listener(announcement);
            self.request_frame();
        } else {
            self.publish(announcement);
        }
    }

    /// Pauses the run while a dialog is open, and continues when it closes. A shared link is to the
    /// current moment, so after sharing the run stays paused. Returns true if that has changed
    /// anything.
    fn pause_for_dialog(&self, dialog: Option<Dialog>) -> bool {
        let mut player = self.0.player.borrow_mut();
        match dialog {
            Some(dialog) if player.playing() => {
                player.pause();
                self.0.resume.set(dialog != Dialog::Share);
                true
            }
            Some(_) => false,
            None => self.0.resume.replace(false) && player.play(),
        }
    }

    /// Returns the reason if a seek ended at another position.
    fn report_failure(&self) -> Option<String> {
        let why = self.0.player.borrow_mut().take_failure()?;
        self.0.shell.borrow_mut().stamp += 1;
        self.notify(Notice::new(why, false))
    }

    fn publish(&self, announcement: Option<String>) {
        // After a command, the panels are updated at once.
        self.0.throttled_at.set(f64::NEG_INFINITY);
        self.refresh_scene();
        self.notify_listener(announcement);
        self.request_frame();
    }

    fn notify_listener(&self, announcement: Option<String>) {
        if let Some(text) = announcement {
            let mut shell = self.0.shell.borrow_mut();
            if shell.announce {
                shell.announcement = text.into();
            }
        }
        self.follow_script();
        let listener = self.0.listener.borrow().clone();
        if let Some(listener) = listener {
            listener.emit(self.model());
        }
    }

    /// Describes the position of the run.
    fn position(&self) -> String {
        let mut player = self.0.player.borrow_mut();
        if player.seeking() {
            return "Seeking.".to_string();
        }
        let session = player.session_mut();
        let (step, now) = (session.step_count(), session.now());
        let (info, names) = (session.info(), session.names());
        let what = if step == 0 { None } else { session.event(step) };
        let what = what.map(|event| describe::sentence(&event, info, names)).unwrap_or_default();
        format!("Event {step}, {}. {what}", describe::clock(now))
    }
}
