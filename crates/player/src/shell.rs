//! The state of the page around the run: selection, open panel, open dialog.

use std::rc::Rc;

use super::analysis::Analysis;
use super::command::{Command, Highlight};
use super::fitting::Fitting;
use super::form::FormState;
use super::module::ModuleFile;
use super::panes::{Context, Dialog, MenuStyle, Tab};
use super::query::{Controls, Query};
use super::run::{DEFAULT_SPEED, Player};
use super::scene::{Scene, Selection};
use super::script::Editor;
use super::seek::Progress;
use super::source::OpenError;
use super::spacetime::{DiagramState, LogText};
use super::stage::{Plan, StageState, Tool};
use super::unsent::Unsent;
use interleave_draw::network::Layout;
use interleave_draw::scale;
use interleave_model::types::{NodeId, NodeNames};

/// A short message to the user.
#[derive(Clone, Debug, PartialEq)]
pub struct Notice {
    /// The message.
    pub text: Rc<str>,
    /// True if something went wrong.
    pub is_error: bool,
    /// A command that failed and may work later.
    pub retry: Option<Retry>,
    /// A way back to work that is no longer shown.
    pub offer: Option<Offer>,
}

/// A button of a notice that brings work back.
#[derive(Clone, Debug, PartialEq)]
pub enum Offer {
    /// Undoes the last change.
    Undo,
    /// Shows a text that did not open again, with the user's corrections.
    Repair(Rc<OpenError>),
}

impl Offer {
    /// The text of the button.
    pub fn label(&self) -> &'static str {
        match self {
            Offer::Undo => "Undo",
            Offer::Repair(_) => "Show them",
        }
    }

    /// The command of the button.
    pub fn command(&self) -> Command {
        match self {
            Offer::Undo => Command::Undo,
            Offer::Repair(broken) => Command::Repair(OpenError::clone(broken)),
        }
    }
}

impl Notice {
    /// A message without a command.
    pub fn new(text: impl Into<Rc<str>>, is_error: bool) -> Notice {
        Notice { text: text.into(), is_error, retry: None, offer: None }
    }

    /// A message with a button.
    pub fn offering(text: impl Into<Rc<str>>, offer: Offer) -> Notice {
        Notice { offer: Some(offer), ..Notice::new(text, false) }
    }
}

/// A command to try again. Compared by pointer.
#[derive(Clone, Debug)]
pub struct Retry(pub Rc<Command>);

impl PartialEq for Retry {
    fn eq(&self, other: &Retry) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// The description of a change that can be undone or redone.
pub type UndoLabel = Option<Rc<str>>;

/// The changes that the buttons undo and redo.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct UndoLabels {
    /// What was done last.
    pub back: UndoLabel,
    /// What was undone last.
    pub forth: UndoLabel,
}

/// A value that only the stage uses. It changes with every movement of a dragging pointer, so its
/// changes do not render the rest of the page again.
#[derive(Clone)]
pub struct StageOnly<T>(pub T);

impl<T> std::ops::Deref for StageOnly<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

/// The state of the page without the run. Two values are equal if their stamps are: comparing all
/// fields would take kilobytes of code, and most commands change few of them.
#[derive(Clone)]
pub struct Shell {
    /// The number of changes that affect the page around the stage.
    pub stamp: u32,
    /// The parameters of the address.
    pub query: Query,
    /// The selection.
    pub selection: Option<Selection>,
    /// The nodes and links that the embedding page has marked.
    pub highlights: Rc<Vec<Highlight>>,
    /// True while the tabs, the knobs and the further tools are shown.
    pub details: bool,
    /// Whether the run is an exercise, which has a sheet beside its stage.
    pub is_exercise: bool,
    /// True if that exercise has consoles in place of a stage and a sheet.
    pub has_consoles: bool,
    /// Whether that sheet shows its form.
    pub setting_up: bool,
    /// The open panel.
    pub tab: Tab,
    /// True if there are two runs side by side.
    pub pair: bool,
    /// True if the run is a design of parts.
    pub composed: bool,
    /// The number of runs that execute the user's code.
    pub coded: usize,
    /// True if the text has some of that code, and does not only name a module.
    pub has_code: bool,
    /// True while the page shows only stage and caption, in large type.
    pub presenting: bool,
    /// The open dialog.
    pub dialog: Option<Dialog>,
    /// The open menu on the stage.
    pub context: Option<Context>,
    /// How that menu is shown.
    pub menu: MenuStyle,
    /// The notice about the last command.
    pub notice: Option<Notice>,
    /// How often the reader has asked to load the missing parts of the page again.
    pub retries: u32,
    /// The progress of a long seek.
    pub progress: Option<Progress>,
    /// The text of the live region.
    pub announcement: Rc<str>,
    /// Whether single-character keys work.
    pub keys: bool,
    /// Whether the live region announces events.
    pub announce: bool,
    /// Whether the system or the address requests reduced motion.
    pub reduced_motion: bool,
    /// A text that could not be opened.
    pub broken: Option<Rc<OpenError>>,
    /// The log in the dialog for logs of other systems.
    pub log: Rc<LogText>,
    /// The module that the user has opened, until a run is chosen for it.
    pub module: Option<Rc<ModuleFile>>,
    /// The open form for exact values.
    pub form: Option<Rc<FormState>>,
    /// What the user has typed into dialogs and forms, but has not submitted.
    pub unsent: Unsent,
    /// The state of the script editor.
    pub script: Editor,
    /// What can be undone and redone.
    pub undo: UndoLabels,
    /// The layout of each run's stage, once its size is known. A single run is the first.
    pub layouts: StageOnly<[Layout; 2]>,
    /// What the layouts were made for.
    pub fitting: StageOnly<Rc<Fitting>>,
    /// The user's arrangement of the stage.
    pub stage: StageOnly<Rc<StageState>>,
    /// The state that the tools of the stage show.
    pub tools: (Option<Plan>, bool, bool),
    /// The node with the tab stop.
    pub stop: NodeId,
    /// The state of the analysis.
    pub analysis: Analysis,
    /// The space-time diagram.
    pub diagram: DiagramState,
}

impl PartialEq for Shell {
    fn eq(&self, other: &Shell) -> bool {
        self.stamp == other.stamp
    }
}

impl Shell {
    /// The parts of the state that can change while the user drags on the stage, or during a search.
    pub fn fast_changing(&self) -> ((Option<Plan>, bool, bool), bool, NodeId, usize, u64) {
        let analysis = &self.analysis;
        (self.tools, self.context.is_some(), self.stop, analysis.found, analysis.searched)
    }

    /// Returns true if the page has the laboratory's header, and with it the button *Undo*.
    pub fn has_header(&self) -> bool {
        self.query.controls == Controls::Full && !self.presenting
    }

    /// Opens a tab, and *Details* if it is one of them.
    pub(super) fn open(&mut self, tab: Tab) {
        self.details |= tab.shown(&self.query) && !self.tabs().contains(&tab);
        self.tab = tab;
    }

    /// The open tab: the first one if the chosen one is not there.
    pub fn open_tab(&self) -> Option<Tab> {
        let tabs = self.tabs();
        if tabs.contains(&self.tab) { Some(self.tab) } else { tabs.first().copied() }
    }

    /// The panels that the address allows and that have contents. Without *Details*, these are the
    /// editors and those that the address names.
    pub fn tabs(&self) -> Vec<Tab> {
        let there = |tab: &Tab| match tab {
            Tab::Design => self.composed,
            Tab::Code => self.has_code,
            Tab::Rules => self.coded <= usize::from(self.pair),
            Tab::Compare => self.pair,
            Tab::Clients => !self.composed,
            _ => true,
        };
        let is_open = self.details || self.query.panels.is_some();
        let wanted = |tab: &Tab| {
            tab.shown(&self.query) && (is_open || matches!(tab, Tab::Design | Tab::Code))
        };
        Tab::ALL.into_iter().filter(there).filter(wanted).collect()
    }

    /// Notes what kind of run the page shows. Another kind opens its own tab, and a design plays in
    /// real time, because its story takes seconds.
    pub(super) fn welcome(&mut self, player: &mut Player) {
        let scenario = &player.source().scenario;
        self.has_consoles = scenario.entry.statements.is_some();
        self.is_exercise = self.has_consoles || scenario.asked.is_some() && !player.is_guided();
        let (pair, composed) = (scenario.beside.is_some(), scenario.entry.is_composed());
        let coded = scenario.lanes().filter(|lane| lane.entry.runs_code()).count();
        let has_code = scenario.lanes().any(|lane| lane.setup.code().is_some());
        if (pair, composed, coded, has_code)
            == (self.pair, self.composed, self.coded, self.has_code)
        {
            return;
        }
        if composed != self.composed && self.query.speed.is_none() {
            player.speed = if composed { 1.0 } else { DEFAULT_SPEED };
        }
        (self.pair, self.composed, self.coded, self.has_code) = (pair, composed, coded, has_code);
        self.tab = match () {
            () if composed && Tab::Design.shown(&self.query) => Tab::Design,
            () if has_code && Tab::Code.shown(&self.query) => Tab::Code,
            () if pair => Tab::Compare,
            () => Tab::Rules,
        };
    }

    /// Adapts the page to another run. The layout and the selection stay if the nodes are the same.
    pub fn fit(&mut self, names: NodeNames, was: NodeNames) {
        self.context = None;
        if names == was {
            return;
        }
        self.selection = None;
        self.highlights = Rc::default();
        self.stop = NodeId(0);
    }

    /// The initial state of the page.
    pub fn new(query: Query, reduced_motion: bool) -> Shell {
        let (keys, presenting) = (query.keys, query.present);
        let reduced_motion = reduced_motion || query.reduced_motion;
        let stage = StageOnly(Rc::new(StageState::empty(Plan::find(query.layout))));
        Shell {
            stamp: 0,
            query,
            selection: None,
            highlights: Rc::default(),
            details: false,
            is_exercise: false,
            has_consoles: false,
            setting_up: false,
            tab: Tab::Rules,
            presenting,
            pair: false,
            composed: false,
            coded: 0,
            has_code: false,
            dialog: None,
            context: None,
            menu: MenuStyle::LIST,
            notice: None,
            retries: 0,
            progress: None,
            announcement: "".into(),
            keys,
            announce: true,
            reduced_motion,
            broken: None,
            log: Rc::default(),
            module: None,
            form: None,
            unsent: Unsent::default(),
            layouts: StageOnly([Layout::default(), Layout::default()]),
            fitting: StageOnly(Rc::default()),
            tools: stage.shown(),
            stage,
            script: Editor::default(),
            undo: UndoLabels::default(),
            stop: NodeId(0),
            analysis: Analysis::default(),
            diagram: DiagramState::default(),
        }
    }

    /// Returns true if the stage of a run shows nodes to point at.
    pub fn has_graph(&self, lane: usize) -> bool {
        self.layouts[lane].names.servers > 0 && (self.pair || !self.stage.is_diagram())
    }

    /// Cancels the current tool.
    pub fn cancel_tool(&mut self) {
        Rc::make_mut(&mut self.stage.0).tool = Tool::None;
        self.tools = self.stage.shown();
    }

    /// Sets the size of the stage, in pixels.
    pub fn resize(&mut self, width: f64, height: f64) {
        Rc::make_mut(&mut self.fitting.0).size = (width, height);
        self.lay_out();
    }

    /// Lays out the stage again if a scene needs that, such as for a longer notice.
    pub fn follow(&mut self, scene: &Scene, player: &Player) {
        // The needs of a lesson's step can wait until the run is there.
        let is_new = !self.fitting.knows(scene) && (!scene.seeking || scene.passage.is_none());
        if is_new {
            let fitting = Rc::make_mut(&mut self.fitting.0);
            fitting.survey(player.session(), scene);
            fitting.expect(&player.source().scenario);
            let lanes = player.source().lanes.iter();
            Rc::make_mut(&mut self.stage.0).lanes =
                lanes.map(|lane| lane.staged(&scene.staging, scene.names)).collect();
        }
        match self.fitting.after(scene) {
            Some(fitting) => self.fitting = StageOnly(Rc::new(fitting)),
            None if is_new => {}
            None => return,
        }
        let before = self.layouts.0.clone();
        self.lay_out();
        if !is_new {
            self.layouts.0.iter_mut().zip(&before).for_each(|(now, before)| now.keep_sides(before));
        }
    }

    /// Lays out the stage.
    pub fn lay_out(&mut self) {
        let Fitting { size, clusters, .. } = &**self.fitting;
        let scale = scale::of_stage(*size, self.presenting, clusters[0].needs.insists);
        self.layouts =
            StageOnly([0, 1].map(|lane| self.stage.lay_out(lane, &clusters[lane], *size, scale)));
        self.tools = self.stage.shown();
    }
}
