//! Connects the text in the editor to the run, to its drafts and to its trial.

use std::cell::{Cell, Ref, RefCell};
use std::rc::Rc;

use yew::Callback;
use yew::functional::UseForceUpdateHandle;

use super::assignment::{Assignment, Mode};
use super::trial::{Failure, Job, Status, Trial, Update};
use crate::fuzz::user_code::Plan;
use crate::lesson::code::code_in;
use crate::player::code::origin::Origin;
use crate::player::code::{StagedCode, side_by_side};
use crate::player::storage::{Document as Draft, Kind, Place, is_rewrite};
use crate::scenario::{Document, parse_full};
use crate::ui::hooks::{browser, storage, worker};
use crate::ui::state::store::{Command, Store};
use interleave_sandbox::Program;

/// The work on one piece of code. It ends when something else puts other code on the stage.
pub struct Workbench {
    pub store: Store,
    pub mode: Mode,
    /// The code that was on the stage at first.
    pub opened: StagedCode,
    redraw: UseForceUpdateHandle,
    code: RefCell<Rc<str>>,
    /// The code that was on the stage before the present one.
    former: RefCell<Option<Rc<str>>>,
    place: RefCell<Place>,
    /// The saved version of the text in the editor.
    draft: RefCell<Option<Draft>>,
    /// True once the reader has edited or run the code.
    is_used: Cell<bool>,
    syntax_error: RefCell<Option<(u32, String)>>,
    trial: RefCell<Option<Trial>>,
    /// True while the stage shows a failure whose cause is still looked for.
    awaits_cause: Cell<bool>,
}

impl PartialEq for Workbench {
    fn eq(&self, other: &Workbench) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Workbench {
    /// Begins with the draft of this task or run, if there is one.
    pub fn new(store: Store, mode: Mode, opened: StagedCode, redraw: UseForceUpdateHandle) -> Self {
        let (place, kind) = (place(&mode, &opened), kind(&opened));
        let draft = storage::read(|keeper| match &mode {
            Mode::Read => None,
            Mode::Free(_) => keeper.documents(&kind).into_iter().find(|it| it.place == place),
            Mode::Task(it) => keeper.documents_at(&kind, &it.lesson, it.step).into_iter().next(),
        });
        let code = match (&draft, &mode) {
            (Some(draft), _) => draft.text.as_str().into(),
            (None, Mode::Task(it)) => it.first_code(),
            (None, _) => opened.code.clone(),
        };
        // A draft from another lesson, or from none, stays there when this one is edited.
        let draft = RefCell::new(draft.filter(|draft| draft.lesson == mode.lesson()));
        let (code, place) = (RefCell::new(code), RefCell::new(place));
        let (former, is_used, syntax_error, trial, awaits_cause) = Default::default();
        Workbench {
            store,
            mode,
            opened,
            redraw,
            code,
            former,
            place,
            draft,
            is_used,
            syntax_error,
            trial,
            awaits_cause,
        }
    }

    /// Returns false if the page has gone on to other code.
    pub fn is_for(&self, mode: &Mode, staged: &StagedCode) -> bool {
        self.mode == *mode
            && self.opened.entry.info.id == staged.entry.info.id
            && *self.place.borrow() == place(mode, staged)
    }

    /// Returns an event handler.
    pub fn on<E>(self: &Rc<Self>, act: impl Fn(&Rc<Workbench>) + 'static) -> Callback<E> {
        let bench = self.clone();
        Callback::from(move |_| act(&bench))
    }

    /// The text in the editor.
    pub fn code(&self) -> Rc<str> {
        self.code.borrow().clone()
    }

    pub fn staged(&self) -> StagedCode {
        self.store.read(|run| StagedCode::of(run)).unwrap_or_else(|| self.opened.clone())
    }

    /// Returns true if the stage runs the text in the editor.
    pub fn is_staged(&self) -> bool {
        self.staged().is(&self.code())
    }

    pub fn redraw(&self) {
        self.redraw.force_update();
    }

    pub fn is_used(&self) -> bool {
        self.is_used.get()
    }

    pub fn assignment(&self) -> Option<&Assignment> {
        if let Mode::Task(task) = &self.mode { Some(task) } else { None }
    }

    /// All saved versions of code for this workload, the latest first.
    pub fn drafts(&self) -> Vec<Draft> {
        storage::read(|keeper| keeper.documents(&kind(&self.opened)))
    }

    pub fn trial(&self) -> Ref<'_, Option<Trial>> {
        self.trial.borrow()
    }

    /// The line and the message of the error that the last check has found.
    pub fn syntax_error(&self) -> Option<(u32, String)> {
        self.syntax_error.borrow().clone()
    }

    /// Returns true if the code compiles.
    pub fn check_syntax(&self) -> bool {
        let error = Program::new(&self.code()).syntax_error();
        self.syntax_error.replace(error.map(|fault| (fault.line.unwrap_or(1), fault.message)));
        self.redraw.force_update();
        self.syntax_error.borrow().is_none()
    }

    /// Takes the next version of the same draft.
    pub fn edit(&self, code: &str) {
        let continued = self.draft.take().filter(|draft| !is_rewrite(&draft.text, code));
        self.keep(code, continued);
    }

    /// Takes other code. The present draft stays among the earlier ones.
    pub fn switch_to(&self, code: &str) {
        self.keep(code, None);
    }

    /// Plays the actions on the stage from their start, with the text in the editor. Returns false if
    /// that text cannot run.
    pub fn run(&self) -> bool {
        if !self.check_syntax() {
            return false;
        }
        self.former.replace(self.old_code());
        self.keep_staged();
        self.put_on_stage(self.staged().replaced(&self.text(), &self.code()), "Run the code");
        self.is_staged()
    }

    /// The last code on the stage that differs from the text in the editor.
    pub fn old_code(&self) -> Option<Rc<str>> {
        if self.is_staged() { self.former.borrow().clone() } else { Some(self.staged().code) }
    }

    /// Plays the text in the editor beside the old code.
    pub fn compare(&self) {
        if let Some(old) = self.old_code().filter(|_| self.check_syntax()) {
            let text = side_by_side(&self.text(), [&old, &self.code()]);
            self.put_on_stage(text, "Compare two versions");
        }
    }

    /// The text of the scenario that was tried, while its failure is on the stage.
    pub fn origin(&self) -> Option<String> {
        let origin = storage::read(|keeper| keeper.origin(self.opened.entry.info.id))?;
        let lane = self.staged().lane;
        self.store.read(|run| {
            let setup = &run.source().scenario.lanes().nth(lane)?.setup;
            origin.has_led_to(setup).then_some(origin.tried)
        })
    }

    pub fn return_to_origin(&self) {
        if let Some(text) = self.origin() {
            self.put_on_stage(self.staged().moved_to(&text, &self.text()), "Leave the failure");
        }
    }

    pub fn start_trial(self: &Rc<Self>) {
        // A link must have the code that the result is about.
        if !(self.is_staged() && self.check_syntax() || self.run()) {
            return;
        }
        self.store.send(Command::Pause);
        let (code, task) = (self.code(), self.assignment().map(|it| &it.task));
        let cluster = match task.map(|task| task.scenario(&code)).or_else(|| self.origin()) {
            Some(text) => Document::parse(&text),
            None => Document::parse(&self.text()).alone(self.staged().lane),
        };
        let text = cluster.with_code(code.trim_end(), None).to_string();
        let thorough = || parse_full(&text).map(|it| Plan::thorough(&it)).unwrap_or_default();
        let job = Job { plan: task.map_or_else(thorough, |task| task.plan.clone()), text };

        let bench = Rc::downgrade(self);
        let report = move |update| bench.upgrade().map_or((), |bench| bench.on_update(update));
        let status = Status::Running { _work: worker::start(job.clone(), report.into()) };
        let (progress, so_far) = Default::default();
        self.trial.replace(Some(Trial { code, job, progress, so_far, status }));
        self.redraw.force_update();
    }

    /// Ends the trial with the smallest failure so far, if it has one.
    pub fn stop_trial(&self) {
        let found =
            self.trial.borrow_mut().as_mut().and_then(|it| Some((it.progress, it.so_far.take()?)));
        match found {
            Some((progress, it)) => {
                self.on_update(Update { progress, so_far: None, end: Some(Ok(it.outcome)) })
            }
            None => self.abandon_trial(),
        }
    }

    /// Ends the trial, and leaves the stage alone.
    pub fn abandon_trial(&self) {
        if let Some(trial) = self.trial.borrow_mut().as_mut().filter(|trial| trial.is_running()) {
            trial.status = Status::Stopped;
        }
        self.redraw.force_update();
    }

    /// Takes the step of the cause of the run on the stage.
    pub fn on_cause(&self, step: u64) {
        if self.awaits_cause.take() {
            self.go_to(step);
        }
    }

    /// Shows an event of the run with this code.
    pub fn go_to(&self, step: u64) {
        self.store.send(Command::SelectLane(self.staged().lane));
        self.store.send(Command::Seek(step));
    }

    fn on_update(&self, Update { progress, so_far, end }: Update) {
        let Some(mut trial) = self.trial.borrow_mut().take_if(|it| it.is_running()) else { return };
        (trial.progress, trial.so_far) = (progress, so_far);
        if let Some(end) = end {
            if let Ok(outcome) = &end {
                match &outcome.failure {
                    Some(failure) => self.show_failure(&trial.job, failure),
                    None if outcome.undecided.is_some() => {}
                    None => self.show_survival(&trial.code),
                }
                if let Some(assignment) = self.assignment() {
                    let why = outcome.failure.as_ref().map(|failure| failure.sentence.clone());
                    assignment
                        .onresult
                        .emit((trial.code.clone(), why.or(outcome.undecided.clone())));
                }
            }
            trial.status = Status::Ended(end);
        }
        self.trial.replace(Some(trial));
        self.redraw.force_update();
    }

    fn show_failure(&self, job: &Job, failure: &Failure) {
        let lesson = Some(self.mode.lesson().to_string());
        let origin = Origin { tried: job.text.clone(), failure: failure.text.clone(), lesson };
        storage::write(|keeper| keeper.save_origin(self.opened.entry.info.id, &origin));
        self.put_on_stage(self.staged().moved_to(&failure.text, &self.text()), "Show the failure");
        self.awaits_cause.set(failure.cause.is_none());
        match failure.cause {
            Some(step) => self.go_to(step),
            None => self.store.send(Command::SeekTime(failure.at)),
        }
    }

    /// Shows how the run ends with code that works. A task's explanation is about its own scenario.
    fn show_survival(&self, code: &str) {
        if let Some(assignment) = self.assignment() {
            assignment.solved.replace(Some(code.to_string()));
            self.put_on_stage(assignment.task.scenario(code), "Show the solution");
        }
        self.store.send(Command::SeekTime(self.store.read(|run| run.source().scenario.until)));
    }

    /// Plays a scenario from its start, as one step of undo.
    fn put_on_stage(&self, text: String, what: &str) {
        self.store.send(Command::Select(None));
        self.store.send(Command::Seek(0));
        self.store.send(Command::Revise { text, what: what.to_string() });
        self.is_used.set(true);
        self.awaits_cause.set(false);

        // A trial is about the code on the stage, and a draft follows that code.
        let staged = self.staged();
        self.trial.borrow_mut().take_if(|trial| !staged.is(&trial.code));
        if !self.is_for(&self.mode, &staged) {
            self.edit(&self.code());
            // After a reload, the code in the address leads to the draft.
            let store = self.store.clone();
            browser::later(0.0, move || store.save_at_once());
        }
    }

    /// Keeps the code on the stage among the drafts, if the text in the editor has little left of it.
    fn keep_staged(&self) {
        let staged = self.staged();
        let is_kept = || self.drafts().iter().any(|draft| staged.is(&draft.text));
        if !staged.is(&self.starting_code()) && is_rewrite(&staged.code, &self.code()) && !is_kept()
        {
            let old = Draft { place: Place::None, ..self.draft_with(&staged.code) };
            storage::write(|keeper| keeper.save(&old, None));
        }
    }

    /// The code of the task or the workload before anyone has edited it.
    pub fn starting_code(&self) -> String {
        let example = self.opened.entry.workload.map_or("", |workload| workload.example);
        self.assignment().map_or_else(|| code_in(example), |it| it.task.start.clone())
    }

    fn draft_with(&self, code: &str) -> Draft {
        let title = match self.assignment() {
            Some(it) => it.lesson.steps[it.step].title.clone(),
            None => self.store.scene().title.to_string(),
        };
        let (place, lesson) = (place(&self.mode, &self.staged()), self.mode.lesson().to_string());
        Draft { place, lesson, ..Draft::new(kind(&self.opened), &title, code) }
    }

    fn keep(&self, code: &str, continued: Option<Draft>) {
        let draft = self.draft_with(code);
        storage::write(|keeper| keeper.save(&draft, continued.as_ref()));
        self.place.replace(draft.place.clone());
        self.draft.replace(Some(draft));
        self.code.replace(code.into());
        self.is_used.set(true);
        self.redraw.force_update();
    }

    /// The text of the scenario on the stage.
    fn text(&self) -> String {
        self.store.read(|run| run.text())
    }
}

fn place(mode: &Mode, staged: &StagedCode) -> Place {
    match mode {
        Mode::Task(task) => task.place.clone(),
        Mode::Read | Mode::Free(_) => Place::beside(staged),
    }
}

fn kind(staged: &StagedCode) -> Kind {
    Kind::Code(staged.entry.info.id.to_string())
}
