//! Connects the reader's progress to the run, to the browser's storage and to the page around it.

mod moment;

use std::cell::{Cell, Ref, RefCell};
use std::rc::Rc;

use js_sys::{Object, Reflect};
use web_sys::{CustomEvent, MouseEvent};
use yew::Callback;
use yew::functional::UseForceUpdateHandle;

use self::moment::Kept;
pub use self::moment::Moment;
use super::bookmark;
use crate::lesson::attempt::{Attempt, Verdict};
use crate::lesson::beat::Phase;
use crate::lesson::challenge::{self, Challenge, Design};
use crate::lesson::code::CodeTask;
use crate::lesson::practice::{Blank, Form, Item};
use crate::lesson::progress::Progress;
use crate::lesson::{Answers, Exercise, FullLesson, Suggestion, Task};
use crate::player::command::{Highlight, Presentation, Pressing};
use crate::player::passage::Passage;
use crate::player::scene::Selection;
use crate::scenario::parse::protocols_in;
use crate::types::{NodeId, Time};
use crate::ui::hooks::{browser, history};
use crate::ui::state::store::{Command, Store};

/// While the run plays, it is judged at most this often, in milliseconds, ...
const JUDGE_EVERY_MS: f64 = 150.0;
/// ... and only after this many times the duration of the last judgement. Each is a replay.
const JUDGE_BACKOFF: f64 = 10.0;

/// A visit to a lesson. The pane renders it, and its buttons call its methods.
pub struct Visit {
    pub store: Store,
    progress: RefCell<Progress>,
    redraw: UseForceUpdateHandle,
    /// How often the reader has gone to another step.
    pub turns: Cell<u32>,
    /// The index of the present page of the step: one of its beats, or its task.
    pub page: Cell<usize>,
    /// What the reader has entered into the blank of a problem so far.
    pub entered: Cell<usize>,
    /// What happens in the run that decides on that answer, if it has a run of its own.
    pub story: RefCell<Option<String>>,
    /// True if the last press in the row of *Back* and *Continue* has ended a task.
    has_ended_task: Cell<bool>,
    /// The earliest time at which a playing run is judged again.
    judge_at: Cell<f64>,
    /// True once the run has reached the time at which the present step rests.
    is_played: Cell<bool>,
    /// The challenge of the present step.
    challenge: RefCell<Option<Rc<Challenge>>>,
    /// The design that was on the stage when it was last read.
    draft: RefCell<Option<Rc<Draft>>>,
    /// The run of a challenge that was last observed.
    seen: Cell<(u32, u32)>,
    kept: RefCell<Kept>,
    /// The moment before a reload, until the stage has the run of its step.
    reloaded: RefCell<Option<Moment>>,
}

/// The design on the stage of a challenge.
pub struct Draft {
    /// The run that has it.
    run: (u32, u32),
    design: Design,
    /// How it differs from the design of the task.
    pub changes: Vec<String>,
    pub machines: u32,
}

impl Visit {
    pub fn new(
        store: Store,
        lesson: Rc<FullLesson>,
        step: usize,
        redraw: UseForceUpdateHandle,
    ) -> Visit {
        let seed = js_sys::Math::random().to_bits();
        let stored = Some(bookmark::results(&lesson));
        let mut progress = Progress::of(lesson, step, stored, seed);
        if bookmark::is_on_platform() {
            // Its score has no remark that a solution was shown.
            progress.recall_shown();
        }
        let progress = RefCell::new(progress);
        let (turns, page, judge_at, is_played, challenge, draft, seen) = Default::default();
        let (entered, story, has_ended_task, kept, reloaded) = Default::default();
        Visit {
            store,
            progress,
            redraw,
            turns,
            page,
            entered,
            story,
            has_ended_task,
            judge_at,
            is_played,
            challenge,
            draft,
            seen,
            kept,
            reloaded,
        }
    }

    pub fn progress(&self) -> Ref<'_, Progress> {
        self.progress.borrow()
    }

    /// Returns a click handler.
    pub fn on(self: &Rc<Self>, act: impl Fn(&Visit) + 'static) -> Callback<MouseEvent> {
        let visit = self.clone();
        Callback::from(move |_| act(&visit))
    }

    /// Returns a click handler for the row of *Back* and *Continue*. When a press ends a task, another
    /// button takes the place of the pressed one, and must not get the second half of a double tap.
    pub fn on_press(
        self: &Rc<Self>,
        ends_task: bool,
        act: impl Fn(&Visit) + 'static,
    ) -> Callback<MouseEvent> {
        let visit = self.clone();
        Callback::from(move |event: MouseEvent| {
            if visit.has_ended_task.get() && event.detail() == 2 {
                return;
            }
            visit.has_ended_task.set(ends_task);
            act(&visit);
        })
    }

    /// Changes the progress, stores changed results, and renders the pane.
    pub fn change<T>(&self, change: impl FnOnce(&mut Progress) -> T) -> T {
        let before = self.progress().results().clone();
        let value = change(&mut self.progress.borrow_mut());
        if *self.progress().results() != before {
            bookmark::save_results(&mut self.progress.borrow_mut(), &before);
        }
        self.redraw.force_update();
        value
    }

    /// Takes the results as another tab has left them.
    pub fn refresh(&self) {
        let lesson = self.progress().full_lesson().clone();
        if !lesson.id.is_empty() && !bookmark::is_on_platform() {
            let results = bookmark::results(&lesson);
            // That tab has deleted them, and this one must not go on showing the reader's work.
            if results.answered() == 0 && self.progress().results().answered() > 0 {
                self.progress.borrow_mut().clear();
                return self.go(0);
            }
            self.progress.borrow_mut().set_results(results);
            self.redraw.force_update();
        }
    }

    /// Deletes the reader's work in this lesson, and goes to its first step.
    pub fn clear(&self) {
        bookmark::clear(self.progress().full_lesson());
        self.progress.borrow_mut().clear();
        self.go(0);
    }

    /// Returns true until the moment before a reload is on the stage again.
    fn is_resuming(&self) -> bool {
        self.reloaded.borrow().is_some()
    }

    /// Shows the first step of the visit, at the moment at which this tab has left it.
    pub fn begin(&self) {
        let moment = Moment::of_tab(&self.progress().lesson().id);
        let is_here =
            |it: &Moment| (it.step, it.page) == (self.progress().place(), self.page.get());
        self.reloaded.replace(moment.filter(|it| is_here(it) && self.phase() == Phase::Open));
        self.find_attempts();
        match self.phase() {
            // Nothing moves before the reader has done anything.
            Phase::Beat(beat) if self.store.query().autoplay != Some(true) => {
                let shown = self.start().of_beat(self.progress().step(), beat);
                let at = shown.passage.to();
                self.store.send(Command::Present(Presentation { at, ..shown }));
            }
            _ => self.present(),
        }
        let saved = bookmark::results(self.progress().full_lesson());
        if self.progress().results().finished && !saved.finished {
            bookmark::save_results(&mut self.progress.borrow_mut(), &saved);
        }
        bookmark::save_step(&self.progress());
        self.report();
    }

    /// Returns true if the present step has pages: beats, and then its task alone.
    pub fn is_told(&self) -> bool {
        let progress = self.progress();
        progress.full_lesson().directions[progress.place()].is_told()
    }

    /// The present beat, or else [`Phase::Open`], whether the task is answered or not.
    pub fn phase(&self) -> Phase {
        self.pages()[self.page.get()]
    }

    /// Returns true if the present step has a further page.
    pub fn has_next_page(&self) -> bool {
        self.page.get() + 1 < self.pages().len()
    }

    pub fn has_page_before(&self) -> bool {
        self.page.get() > 0 || self.progress().place() > 0
    }

    /// Goes to the next page, which may be the first of the next step. A verdict is such a page.
    pub fn forward(&self) {
        let (place, end) = (self.progress().place(), self.progress().step().ends_at());
        let awaits_verdict = {
            let progress = self.progress();
            progress.task().answer.is_some() && progress.task().right.is_none()
        };
        if awaits_verdict && self.is_told() {
            return self.play_to_result(end);
        }
        if self.has_next_page() { self.turn_to(self.page.get() + 1) } else { self.go(place + 1) }
    }

    /// Goes to the page before, which may be the last of the step before.
    pub fn back(&self) {
        let place = self.progress().place();
        match self.page.get() {
            0 => self.enter(place.saturating_sub(1), usize::MAX),
            page => self.turn_to(page - 1),
        }
    }

    /// Makes a page the present one, or else the last, without showing it yet.
    pub fn open_at(&self, page: usize) {
        self.page.set(page.min(self.pages().len() - 1));
    }

    fn pages(&self) -> Vec<Phase> {
        let progress = self.progress();
        progress.full_lesson().directions[progress.place()].pages(progress.step())
    }

    fn turn_to(&self, page: usize) {
        self.page.set(page);
        self.change(Progress::restart);
        self.present();
    }

    pub fn go(&self, step: usize) {
        self.enter(step, 0);
    }

    /// Goes to a page of a step, or to its last one if it has fewer.
    fn enter(&self, step: usize, page: usize) {
        self.turns.set(self.turns.get() + 1);
        self.challenge.take();
        self.reloaded.take();
        self.page.set(0);
        let has_picture = self.change(|progress| progress.go(step));
        self.open_at(page);
        self.find_attempts();
        if has_picture {
            self.present();
        }
        bookmark::save_step(&self.progress());
        if !self.progress().lesson().id.is_empty() {
            history::replace(&bookmark::address(&self.progress()), &history::state());
        }
        if self.progress().is_last() {
            self.report();
        }
    }

    /// Returns false while the step's engines are loading, and the run belongs to another step.
    pub fn is_ready(&self) -> bool {
        let protocols = protocols_in(&self.progress().step().scenario);
        self.has_engines() && protocols.iter().any(|it| it.id == self.store.scene().info.id)
    }

    /// Returns true once the step's engines have arrived.
    pub fn has_engines(&self) -> bool {
        protocols_in(&self.progress().step().scenario).iter().all(|it| it.entry().is_some())
    }

    /// Returns true until the reader has watched what the step plays.
    pub fn awaits_play(&self) -> bool {
        let progress = self.progress();
        let step = progress.step();
        let plays = step.at < step.rests_at() && !step.has_code_task() && !self.is_told();
        plays && !self.is_played.get()
    }

    /// Plays the step. If it is playing, it arrives at once.
    pub fn play(&self) {
        let rests_at = self.progress().step().rests_at();
        let is_playing = self.store.scene().playing;
        self.store.send(if is_playing { Command::SeekTime(rests_at) } else { Command::Toggle });
    }

    pub fn answer(&self, answer: usize) {
        if self.change(|progress| progress.answer(answer)) {
            self.store.send(Command::Highlight(Vec::new()));
            self.play_to_result(self.result_begins_at());
        }
    }

    /// The time from which the run shows the result of the prediction.
    pub fn result_begins_at(&self) -> Time {
        let progress = self.progress();
        progress.direction().proof.map_or(progress.step().rests_at(), |proof| proof.from)
    }

    /// Sets one number of the blank.
    pub fn enter_part(&self, nth: usize, value: usize) {
        let Some(Blank { form, .. }) = self.progress().step().blank() else { return };
        self.entered.set(form.with_part(self.entered.get(), nth, value));
        self.redraw.force_update();
    }

    /// Adds an item to the answer, or takes it out. The stage marks the servers among them.
    pub fn toggle(&self, nth: usize) {
        let Some(Blank { form, .. }) = self.progress().step().blank() else { return };
        self.enter_part(nth, 1 - form.part(self.entered.get(), nth));
        self.mark_entered();
    }

    /// Marks the servers that the answer has so far.
    fn mark_entered(&self) {
        let Some(Blank { form, .. }) = self.progress().step().blank() else { return };
        let chosen = self.servers_of_blank().into_iter();
        let chosen = chosen.filter(|(nth, _)| form.part(self.entered.get(), *nth) == 1);
        let mark = |(_, node)| Highlight { what: Selection::Node(node), note: "".into() };
        self.store.send(Command::Highlight(chosen.map(mark).collect()));
    }

    /// The items of a blank that is open and takes several.
    pub fn open_items(&self) -> Vec<Item> {
        let progress = self.progress();
        let is_open = progress.task().answer.is_none() && self.phase() == Phase::Open;
        match progress.step().blank() {
            Some(Blank { form: Form::Some(items), .. }) if is_open => items,
            _ => Vec::new(),
        }
    }

    /// Those of them that are servers, each with its index.
    fn servers_of_blank(&self) -> Vec<(usize, NodeId)> {
        let (items, names) = (self.open_items(), self.store.scene().names);
        items
            .iter()
            .enumerate()
            .filter_map(|(nth, it)| Some((nth, names.find(&it.words)?)))
            .collect()
    }

    /// Plays from a time to the result of the prediction.
    pub fn play_to_result(&self, at: Time) {
        let (mut shown, progress) = (self.start(), self.progress());
        let trial = shown.passage.direction.trial(progress.step(), progress.task().answer).cloned();
        if let Some(trial) = &trial {
            shown.scenario = [&*shown.scenario, &trial.lines].concat().into();
        }
        self.story.replace(trial.map(|trial| trial.story));
        drop(progress);
        (shown.at, shown.play_to, shown.passage.is_answered) =
            (at, Some(shown.passage.ends_at), true);
        self.store.send(Command::Present(shown));
    }

    /// The challenge of the present step, if it has one whose rules can be read.
    pub fn challenge(&self) -> Option<Rc<Challenge>> {
        let mut known = self.challenge.borrow_mut();
        if known.is_none() {
            *known = self.progress().challenge().and_then(Result::ok).map(Rc::new);
        }
        known.clone()
    }

    /// The design on the stage, once the stage shows the present challenge.
    pub fn draft(&self) -> Option<Rc<Draft>> {
        let challenge = self.challenge()?;
        self.store.read(|run| {
            run.passage()?
                .guard
                .as_ref()
                .filter(|guard| Rc::ptr_eq(&guard.challenge, &challenge))?;
            let mut known = self.draft.borrow_mut();
            if known.as_ref().is_none_or(|draft| draft.run != run.run()) {
                let design = Design::of(&run.text()).ok()?;
                let changes = challenge.changes(&design);
                let machines = challenge::machines(run.session());
                *known = Some(Rc::new(Draft { run: run.run(), design, changes, machines }));
            }
            known.clone()
        })
    }

    /// Judges the design on the stage.
    pub fn test(&self) {
        if let Some(draft) = self.draft() {
            self.show_test(&draft.design);
        }
    }

    /// Judges a design, and shows the end of the run that has decided.
    fn show_test(&self, design: &Design) {
        let Some(text) = self.change(|progress| progress.test(design)) else { return };
        let mut shown = self.start();
        shown.passage.is_answered = matches!(self.progress().task().verdict, Verdict::Solved(_));
        (shown.scenario, shown.at) = (text.into(), shown.passage.rests_at);
        self.store.send(Command::Present(shown));
    }

    /// Takes the result of a code task: why the code fails, or `None` if it has survived.
    pub fn conclude_code(&self, code: &str, failure: Option<String>) {
        if failure.is_none() {
            self.store.send(Command::Reveal);
        }
        self.change(|progress| progress.conclude_code(code, failure));
    }

    pub fn press(&self, button: &Suggestion) {
        if let Some((challenge, draft)) = self.challenge().zip(self.draft()) {
            let what = button.text.clone();
            return self.store.send(match draft.design.edited(button.parts()) {
                Ok(design) => Command::Revise { text: challenge.scenario(&design), what },
                Err(why) => Command::Notify(why, true),
            });
        }
        let how =
            if self.progress().step().goes_by_turns() { Pressing::Turn } else { Pressing::Free };
        self.store.send(Command::Press(vec![button.clone()], how));
    }

    pub fn restart(&self) {
        self.change(Progress::restart);
        // The reader has seen the way to where the step rests.
        let start = self.start();
        self.store.send(Command::Present(Presentation { at: start.passage.rests_at, ..start }));
    }

    /// Plays the solution of the exercise.
    pub fn demonstrate(&self, exercise: &Exercise) {
        self.change(Progress::demonstrate);
        let step = self.progress().step().clone();
        if exercise.is_challenge() {
            return match exercise.solving_design(&step) {
                Ok(design) => self.show_test(&design),
                Err(why) => self.store.send(Command::Notify(why, true)),
            };
        }
        let start = self.start();
        if let Some(task) = CodeTask::of(&step)
            && let Some(code) = &task.solution
        {
            let scenario = task.scenario(code).into();
            self.store.send(Command::Present(Presentation { scenario, ..start }));
            return self.conclude_code(code, None);
        }
        if step.goes_by_turns() {
            self.store.send(Command::Present(Presentation { at: step.rests_at(), ..start }));
            return self.store.send(Command::Press(exercise.solving_buttons(), Pressing::Solution));
        }
        let scenario = exercise.solved_scenario(&step).into();
        let play_to = Attempt::solution(&step, exercise).ok().map(|attempt| attempt.until);
        self.store.send(Command::Present(Presentation { scenario, play_to, ..start }));
    }

    /// Judges the run and the selection as they are now.
    pub fn observe(&self) {
        let (scene, begin) = (self.store.scene(), browser::now_ms());
        if scene.seeking || !self.is_ready() || self.phase() != Phase::Open {
            return;
        }
        if let Some(moment) = self.reloaded.take() {
            return self.resume(moment);
        }
        let own = self.start().passage;
        let is_shown = |it: &Passage| (it.from, it.rests_at) == (own.from, own.rests_at);
        if self.awaits_play()
            && scene.passage.as_ref().is_some_and(is_shown)
            && scene.now >= own.rests_at
        {
            self.is_played.set(true);
            self.redraw.force_update();
        }
        if let Some(what) = self.store.page().selection
            && self.progress().step().blank().is_some()
        {
            self.store.send(Command::Select(None));
            let servers = self.servers_of_blank().into_iter();
            let tapped = servers.filter(|(_, node)| what == Selection::Node(*node));
            return tapped.for_each(|(nth, _)| self.toggle(nth));
        }
        if let Some(server) = self.picked_server().filter(|_| !self.awaits_play()) {
            return self.answer(server);
        }
        if let Some(draft) = self.draft() {
            // The pane may render between a test and the arrival of its run.
            if self.seen.replace(draft.run) != draft.run {
                self.change(|progress| progress.revise(&draft.changes));
            }
            return;
        }
        if scene.playing && begin < self.judge_at.get() {
            return;
        }

        let rest = self.store.read(|run| {
            // A lesson is about the first of two runs.
            let first = run.session().beside().filter(|_| run.lane() == 1);
            self.change(|progress| progress.observe(first.unwrap_or(run.session()), &run.moves()))
        });
        let end = browser::now_ms();
        self.judge_at.set(end + JUDGE_EVERY_MS.max((end - begin) * JUDGE_BACKOFF));
        if let Some(step) = rest {
            self.store.send(Command::SelectLane(0));
            self.store.send(Command::Seek(step));
            if matches!(self.progress().task().verdict, Verdict::Solved(_)) {
                self.store.send(Command::Reveal);
            }
        }
    }

    /// Tells scripts of this document how far the reader is.
    pub fn report(&self) {
        const EVENT: &str = "interleave-progress";
        let (results, detail) = (self.progress().results().clone(), Object::new());
        for (name, value) in [
            ("answered", results.answered().into()),
            ("tasks", results.records.len().into()),
            ("score", results.score().into()),
            ("finished", results.finished.into()),
        ] {
            let _ = Reflect::set(&detail, &name.into(), &value);
        }
        if let (Some(window), Ok(event)) = (browser::window(), CustomEvent::new(EVENT)) {
            event.init_custom_event_with_can_bubble_and_cancelable_and_detail(
                EVENT, false, false, &detail,
            );
            let _ = window.dispatch_event(&event);
        }
    }

    /// The beginning of the present step.
    fn start(&self) -> Presentation {
        let mut start = Presentation::of(self.progress().step(), self.progress().direction());
        if let Some(challenge) = self.challenge() {
            start.passage = start.passage.guarded(challenge);
        } else if self.progress().step().has_code_task() {
            // Other code changes the whole run, so no part of it belongs to the step.
            start.at = start.passage.rests_at;
            start.passage = Passage { direction: start.passage.direction, ..Passage::default() };
        }
        start
    }

    /// Shows the present page from its beginning. A beat plays at once.
    pub fn present(&self) {
        self.is_played.set(false);
        if self.entered.take() > 0 {
            self.store.send(Command::Highlight(Vec::new()));
        }
        let mut start = self.start();
        if let Phase::Beat(beat) = self.phase() {
            let shown = start.of_beat(self.progress().step(), beat);
            return self.store.send(Command::Present(shown));
        }
        if self.is_told() {
            start.at = start.passage.rests_at;
        }
        let play_to = (self.store.query().autoplay == Some(true)).then_some(start.passage.rests_at);
        self.store.send(Command::Present(Presentation { play_to, ..start }));
        let solved = self.progress().solved_code().map(String::from);
        if let Some(code) = solved {
            self.conclude_code(&code, None);
        }
    }

    /// The server that is selected on the stage, while a prediction asks for one.
    fn picked_server(&self) -> Option<usize> {
        let progress = self.progress();
        let Task::Predict(prediction) = &progress.step().task else { return None };
        let Some(Selection::Node(node)) = self.store.page().selection else { return None };
        let asks =
            matches!(prediction.answers, Answers::Server(_)) && progress.task().answer.is_none();
        (asks && !self.store.scene().names.is_client(node)).then_some(node.index())
    }
}
