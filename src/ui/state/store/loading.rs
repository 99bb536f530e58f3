//! Loading on demand: before a command opens a run, the engines that its text names are loaded, and
//! before it opens a scenario of the library, the library.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;

use super::{Command, Store, address};
use crate::draw::incidents::Incident;
use crate::draw::network::Layout;
use crate::draw::{Area, Element, groups, stage};
use crate::lesson::Lesson;
use crate::on_demand::{Part, part};
use crate::player::choices::STACKS;
use crate::player::form::FormCommand;
use crate::player::lab::forms::FORMS;
use crate::player::panes::Dialog;
use crate::player::script;
use crate::player::shell::Notice;
use crate::player::stage::StageCommand;
use crate::protocols::Listing;
use crate::scenario::parse::protocols_in;
use crate::scenario::{library, link};
use crate::sim::info::StagePart;
use crate::sim::session::Setup;
use crate::types::NodeNames;
use crate::view::Panel;

/// Draws a picture of the stage other than the nodes: a ring, a table, a plot.
pub(crate) type DrawPicture =
    fn(Option<&Panel>, StagePart, NodeNames, &Layout, Area, &[Incident]) -> Element;

/// The first protocol has no such pictures on its stage. They come with any other engine, or when
/// the stage asks for them.
pub(crate) static PICTURES: Part<DrawPicture> = part!(pictures, DrawPicture, stage::marked_picture);

/// Loads what draws stacks and regions, and acts on them.
pub(crate) async fn load_groups() -> bool {
    groups::PART.load().await && STACKS.load().await
}

/// Returns true if a text has regions or parts, for which the code is not loaded.
fn lacks_groups(text: &str) -> bool {
    let is_region = |word: &str| word.eq_ignore_ascii_case(Setup::REGION);
    let has_regions = || text.lines().filter_map(|it| it.split_whitespace().next()).any(is_region);
    let has_parts =
        || protocols_in(text).iter().filter_map(|it| it.entry()).any(|it| it.is_composed());
    STACKS.get().is_none() && (has_regions() || has_parts())
}

/// Returns the protocols that a text names and whose engines are not loaded.
fn missing_engines(text: &str) -> Vec<&'static Listing> {
    protocols_in(text).into_iter().filter(|listing| listing.entry().is_none()).collect()
}

async fn load_engines(engines: Vec<&'static Listing>) -> bool {
    if engines.is_empty() {
        return true;
    }
    PICTURES.prefetch();
    let mut loaded = true;
    for engine in engines {
        loaded &= engine.load().await;
    }
    // If they fail, the stage offers to try again.
    PICTURES.load().await;
    loaded
}

/// Loads the engines that a text names. Returns false if one of them could not be loaded.
pub async fn load_for_text(text: &str) -> bool {
    let loaded = load_engines(missing_engines(text)).await;
    // If they fail, the stage offers to try again.
    _ = lacks_groups(text) && load_groups().await;
    loaded
}

/// Loads the engines that judge the tasks of a lesson.
pub async fn load_for_tasks(lesson: &Lesson) -> bool {
    for step in lesson.tasks() {
        if !load_for_text(&lesson.steps[step].scenario).await {
            return false;
        }
    }
    true
}

/// Loads the missing engines of a text in the background, and then calls `reparse`: errors and
/// suggestions need the protocol. Does nothing if no engine is missing.
pub fn prefetch(text: &str, reparse: impl FnOnce() + 'static) {
    let engines = missing_engines(text);
    if engines.is_empty() {
        return;
    }
    spawn_local(async {
        if load_engines(engines).await {
            reparse();
        }
    });
}

/// Loads what a link needs: the library if it names a scenario, and engines. Returns false if
/// something could not be loaded. A link to a lesson leaves this page.
pub async fn load_for_link(link: &str) -> bool {
    if let Some(page) = address::lesson_page(link).await {
        address::leave_for(&page, link);
        // The page of the lesson replaces this one, which need not start.
        return std::future::pending().await;
    }
    let has_text = match link::library_id(link).filter(|id| is_in_unloaded_library(id)) {
        Some(id) => library::load_for(&id).await,
        None => true,
    };
    has_text && load_for_text(&address::text_of(link).unwrap_or_default()).await
}

/// Returns true if only the library, which is not loaded, can know the scenario.
fn is_in_unloaded_library(id: &str) -> bool {
    !library::is_loaded() && library::find(id).is_none()
}

/// Opens a link as a link and a scenario as a scenario, wherever it was pasted or dropped.
fn by_content(command: Command) -> Command {
    match command {
        Command::OpenText(text) if link::is_link(&text) => Command::OpenFragment(text),
        Command::OpenFragment(text) if !link::is_link(&text) && !protocols_in(&text).is_empty() => {
            Command::OpenText(text)
        }
        other => other,
    }
}

impl Store {
    /// Executes a command, after loading what it needs.
    pub fn send(&self, command: Command) {
        if let Command::OpenText(text) | Command::OpenFragment(text) = &command
            && self.open_own_lesson(text)
        {
            return;
        }
        let command = by_content(command);
        if let Command::OpenFragment(link) = &command
            && link::lesson_id(link).is_some()
        {
            return self.open_lesson(link.clone());
        }

        let needs_forms = match command {
            Command::Form(_) => true,
            // Where the stage shows no nodes, a form asks for the one to pick.
            Command::Stage(StageCommand::PickNode(_)) => !self.page().has_graph(self.lane()),
            _ => false,
        };
        if needs_forms && FORMS.get().is_none() {
            return self.send_after("the forms".to_string(), FORMS.load(), command);
        }
        let id = match &command {
            Command::Dialog(Some(Dialog::Library | Dialog::New)) if !library::is_loaded() => {
                return self.send_after("the library".to_string(), library::load(), command);
            }
            Command::OpenLibrary(id) => Some(id.clone()),
            Command::OpenFragment(link) => link::library_id(link),
            _ => None,
        };
        if let Some(id) = id.filter(|id| is_in_unloaded_library(id)) {
            self.next_load_id();
            let loading = async move { library::load_for(&id).await };
            return self.send_after("the library".to_string(), loading, command);
        }
        let Some(text) = self.text_to_run(&command) else { return self.execute(command) };
        self.next_load_id();
        let engines = missing_engines(&text);
        match engines.first() {
            Some(first) => {
                let what = format!("the engine of {}", first.title);
                self.send_after(what, load_engines(engines), command);
            }
            None => self.execute(command),
        }
    }

    /// Loads the protocols that the draft names, and then shows its errors.
    pub fn load_for_draft(&self) {
        let Some(draft) = self.page().script.pending_draft() else { return };
        let store = self.clone();
        prefetch(&draft.text, move || store.send(Command::Script(script::Input::Reparse)));
    }

    /// Goes to the page of a lesson, or shows that there is none.
    fn open_lesson(&self, link: String) {
        self.save_hash();
        let (store, load_id) = (self.clone(), self.next_load_id());
        spawn_local(async move {
            let page = address::lesson_page(&link).await;
            if !store.is_latest_load(load_id) {
                return;
            }
            match page {
                Some(page) => address::leave_for(&page, &link),
                None => store.execute(Command::OpenFragment(link)),
            }
        });
    }

    /// Sends a command when `what` is loaded, or offers to try again. Gives it up if something else
    /// was opened in the meantime.
    fn send_after(
        &self,
        what: String,
        loading: impl Future<Output = bool> + 'static,
        command: Command,
    ) {
        let message = format!("Loading {what}…");
        // If the download fails, the user may reload the page.
        self.save_hash();
        self.execute(Command::Notify(message.clone(), false));
        let (store, load_id) = (self.clone(), self.0.load_id.get());
        spawn_local(async move {
            let loaded = loading.await;
            let is_own = |notice: &Notice| *notice.text == *message;
            if store.page().notice.as_ref().is_some_and(is_own) {
                store.execute(Command::Dismiss);
            }
            if !store.is_latest_load(load_id) {
                return;
            }
            if loaded {
                return store.send(command);
            }
            let why = format!(
                "Could not load {what}. If a new version of this page was published, load the page \
                 again. Your work is kept."
            );
            store.execute(Command::OfferRetry(why, Rc::new(command)));
        });
    }

    /// Starts to open another run. A run that is still loading is cancelled.
    pub fn next_load_id(&self) -> u32 {
        let load_id = self.0.load_id.get().wrapping_add(1);
        self.0.load_id.set(load_id);
        load_id
    }

    /// Returns whether nothing else was opened since [`Store::next_load_id`] returned `load_id`.
    pub fn is_latest_load(&self, load_id: u32) -> bool {
        self.0.load_id.get() == load_id
    }

    /// Returns the scenario text that a command would run.
    fn text_to_run(&self, command: &Command) -> Option<String> {
        match command {
            Command::OpenText(text)
            | Command::OpenExercise(text)
            | Command::Rerun(text)
            | Command::Revise { text, .. } => Some(text.clone()),
            Command::OpenFragment(link) => address::text_of(link),
            Command::Present(shown) => Some(shown.scenario.to_string()),
            Command::OpenLibrary(id) => library::find(id).map(|entry| entry.text.to_string()),
            Command::Script(script::Input::Debounced(version))
                if *version != self.page().script.version =>
            {
                None
            }
            // A typed text becomes the run when typing pauses, or before an action.
            Command::Script(script::Input::Debounced(_)) | Command::Act(_) | Command::ActAll(_) => {
                self.page().script.pending_draft().map(|script| script.text.to_string())
            }
            // A field of the form may name a protocol to run beside the first one.
            Command::Form(FormCommand::Submit) => {
                let form = self.page().form.clone()?;
                let beside = form.fields.iter().find(|field| &*field.line == "beside")?;
                Some(format!("beside {}", beside.value))
            }
            _ => None,
        }
    }
}
