//! The store connects the laboratory to the browser. It takes commands, carries out their effects
//! and publishes a [`Model`].

mod actions;
pub mod address;
mod aliases;
mod effects;
mod frames;
pub mod lessons;
pub mod loading;
mod storage;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use yew::{Callback, hook, use_context};

use self::address::Address;
use self::frames::Screen;
pub use crate::player::command::{Command, WATCH_ONLY};
use crate::player::effect::Effect;
use crate::player::lab::{Lab, Reader};
use crate::player::query::Query;
use crate::player::scene::Scene;
use crate::player::shell::Shell;
use crate::player::source::Opened;
use crate::ui::crash_screen;
use crate::ui::hooks::browser;

/// If opening a run takes longer than this, it is rendered in another task, so that input can come
/// between the two.
const SLOW_OPENING_MS: f64 = 50.0;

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
    lab: RefCell<Lab>,
    /// The last published state.
    model: RefCell<Model>,
    listener: RefCell<Option<Callback<Model>>>,
    /// The time of the last update of the panels.
    throttled_at: Cell<f64>,
    screen: Screen,
    address: Address,
    search_scheduled: Cell<bool>,
    /// The line of the current moment to which the editor last scrolled.
    script_line: Cell<usize>,
    /// The number of runs that were opened, so that an engine that loads too late replaces nothing.
    load_id: Cell<u32>,
}

/// The minimum time between two updates of the panels while the run plays, in milliseconds.
const THROTTLE_MS: f64 = 150.0;

impl Store {
    /// Creates the store with a run and the state of the page.
    pub fn new(opened: Opened, mut shell: Shell) -> Store {
        shell.script.set_draft(address::draft());
        shell.unsent = address::unsent();
        let address = Address::new(shell.broken.is_some());
        let mut lab = Lab::new(opened, shell, browser::now_ms);
        crash_screen::set_scenario(lab.read().text());
        let (scene, shell) = (View(lab.scene().clone()), Rc::new(lab.shell().clone()));
        let store = Store(Rc::new(Inner {
            lab: RefCell::new(lab),
            model: RefCell::new(Model { throttled: scene.clone(), scene, shell }),
            listener: RefCell::new(None),
            throttled_at: Cell::new(0.0),
            screen: Screen::default(),
            address,
            search_scheduled: Cell::new(false),
            script_line: Cell::new(0),
            load_id: Cell::new(0),
        }));
        store.start_frames();
        store
    }

    /// Sets the callback for changes.
    pub fn listen(&self, listener: Callback<Model>) {
        *self.0.listener.borrow_mut() = Some(listener);
    }

    /// The present state.
    pub fn model(&self) -> Model {
        self.0.model.borrow().clone()
    }

    /// The current scene.
    pub fn scene(&self) -> View {
        self.0.model.borrow().scene.clone()
    }

    /// The state of the page around the run.
    pub fn page(&self) -> Rc<Shell> {
        self.0.model.borrow().shell.clone()
    }

    /// The index of the selected run, if there are two.
    pub fn lane(&self) -> usize {
        self.scene().lane
    }

    /// The parameters of the address.
    pub fn query(&self) -> Query {
        self.page().query.clone()
    }

    /// Queries the run for data that no scene contains. A component that calls this while it
    /// renders needs the `view` among its properties, so that it renders again after each change of
    /// the run.
    pub fn read<T>(&self, question: impl FnOnce(&mut Reader) -> T) -> T {
        question(&mut self.0.lab.borrow_mut().read())
    }

    /// Returns a callback that sends a command for any event.
    pub fn on<E: 'static>(&self, command: Command) -> Callback<E> {
        let store = self.clone();
        Callback::from(move |_| store.send(command.clone()))
    }

    /// Executes a command whose engines are loaded.
    fn execute(&self, command: Command) {
        let (command, history) = self.prepare_history(command);
        let begun_at = browser::now_ms();
        let effects = self.0.lab.borrow_mut().apply(command);
        let is_opened = effects.iter().any(|effect| matches!(effect, Effect::Opened));
        self.update_model(true);
        for effect in effects {
            self.carry_out(effect, history);
        }
        let store = self.clone();
        let show = move || {
            store.publish();
            store.request_frame();
        };
        match is_opened && browser::now_ms() - begun_at > SLOW_OPENING_MS {
            true => browser::later(0.0, show),
            false => show(),
        }
    }

    /// Copies the state of the laboratory. The panels get a new scene only from time to time while
    /// the run plays, but at once after a command.
    fn update_model(&self, at_once: bool) {
        let (lab, mut model) = (self.0.lab.borrow(), self.0.model.borrow_mut());
        model.shell = Rc::new(lab.shell().clone());
        let (scene, now) = (View(lab.scene().clone()), browser::now_ms());
        if scene == model.scene {
            return;
        }
        // The countdown of a caption starts at its first frame.
        let urgent = at_once || !scene.playing || scene.captions != model.throttled.captions;
        if urgent || now - self.0.throttled_at.get() >= THROTTLE_MS {
            self.0.throttled_at.set(now);
            model.throttled = scene.clone();
        }
        model.scene = scene;
    }

    fn publish(&self) {
        self.schedule_search();
        self.follow_script();
        let listener = self.0.listener.borrow().clone();
        if let Some(listener) = listener {
            listener.emit(self.model());
        }
    }
}
