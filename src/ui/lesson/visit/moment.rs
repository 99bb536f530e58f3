//! Keeps the reader's moment within a step for a reload, and unfinished attempts for a later visit.

use std::cmp::Reverse;

use serde::{Deserialize, Serialize};

use super::Visit;
use crate::lesson::Task;
use crate::lesson::attempt::Verdict;
use crate::lesson::beat::Phase;
use crate::lesson::progress::Progress;
use crate::player::played::Played;
use crate::player::storage::{Document, Kind, Place};
use crate::types::Time;
use crate::ui::hooks::{browser, history, storage};
use crate::ui::state::store::Command;

/// While the run only plays on, its moment is saved this often, in milliseconds.
const PLAYING_EVERY_MS: f64 = 2_000.0;

/// The state of the tab's entry in the history.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Moment {
    lesson: String,
    pub step: usize,
    pub page: usize,
    /// The time of the run.
    at: Time,
    answer: Option<usize>,
    entered: usize,
    hints: usize,
    is_solved: bool,
    /// True if the moves do not count, because this visit has shown the solution.
    is_shown: bool,
    played: Option<Played>,
}

/// What a visit has saved.
#[derive(Default)]
pub struct Kept {
    moment: Moment,
    saved_at: f64,
    /// The unfinished attempts at the present step. The one that was begun last comes first.
    attempts: Vec<Document>,
    /// The index of the one that is on the stage.
    current: Option<usize>,
}

impl Moment {
    /// The moment at which this tab has left a lesson.
    pub fn of_tab(lesson: &str) -> Option<Moment> {
        let moment: Moment = serde_json::from_str(&history::state().as_string()?).ok()?;
        (!lesson.is_empty() && moment.lesson == lesson).then_some(moment)
    }

    /// Returns true if the reader has done nothing between the two.
    fn only_plays_to(&self, next: &Moment) -> bool {
        let has_same_moves = match (&self.played, &next.played) {
            (Some(played), Some(next)) => played.has_moves_of(next),
            (played, next) => played == next,
        };
        let choices =
            |it: &Moment| (it.step, it.page, it.answer, it.entered, it.hints, it.is_solved);
        has_same_moves && choices(self) == choices(next)
    }
}

impl Visit {
    /// Looks for the attempts that the reader has left at the present step.
    pub(super) fn find_attempts(&self) {
        let (progress, mut kept) = (self.progress(), self.kept.borrow_mut());
        kept.current = None;
        kept.attempts = storage::read(|keeper| {
            keeper.documents_at(&Kind::Attempt, progress.lesson(), progress.place())
        });
        kept.attempts.sort_by_key(|attempt| Reverse(attempt.begun));
    }

    /// The number of those attempts, or 0 if the stage has something that they would replace.
    pub fn offered_attempts(&self) -> usize {
        let count = self.kept.borrow().attempts.len();
        let is_offered = count > 0
            && self.store.scene().now <= self.progress().step().rests_at()
            && !self.progress().task().is_demonstration
            && self.is_ready()
            && self.played().is_none();
        if is_offered { count } else { 0 }
    }

    /// Brings one of them back. The latest has the index 0.
    pub fn resume_attempt(&self, index: usize) {
        let attempt = self.kept.borrow().attempts.get(index).cloned();
        if let Some(played) = attempt.and_then(|it| Played::from_json(&it.text)) {
            self.change(|progress| progress.resume(None, 0, true));
            self.store.send(Command::Resume(played.into()));
        }
    }

    /// Returns to a moment of the present page, whose run is on the stage.
    pub(super) fn resume(&self, moment: Moment) {
        // The history of the tab outlasts *Delete my results*.
        let record = self.progress().record().cloned().unwrap_or_default();
        let answer = moment.answer.filter(|_| record.answer.is_some());
        let has_moves = record.solution.is_some() || !self.kept.borrow().attempts.is_empty();
        let played = moment.played.filter(|_| has_moves);

        self.change(|it| it.resume(answer, moment.hints.min(record.hints), played.is_some()));
        if answer.is_some() {
            self.entered.set(moment.entered);
            self.play_to_result(moment.at);
        } else if let Some(played) = played {
            if moment.is_shown {
                self.change(Progress::recall_shown);
            }
            self.store.send(Command::Resume(played.into()));
            if moment.is_solved {
                self.test();
            }
        } else if moment.answer.is_none() {
            self.entered.set(moment.entered);
            self.mark_entered();
            self.store.send(Command::SeekTime(moment.at.min(self.progress().step().rests_at())));
        }
    }

    /// Saves the present moment, unless the lesson is a preview.
    pub fn save_moment(&self) {
        let scene = self.store.scene();
        if scene.seeking || !self.is_ready() || self.is_resuming() {
            return;
        }
        let moment = {
            let progress = self.progress();
            let is_open = self.phase() == Phase::Open;
            Moment {
                lesson: progress.lesson().id.clone(),
                step: progress.place(),
                page: self.page.get(),
                at: if is_open { scene.now } else { 0 },
                answer: progress.task().answer,
                entered: self.entered.get(),
                hints: progress.task().hints,
                is_solved: matches!(progress.task().verdict, Verdict::Solved(_)),
                is_shown: progress.is_shown(),
                played: self.played(),
            }
        };
        let (mut kept, now) = (self.kept.borrow_mut(), browser::now_ms());
        let is_early = scene.playing && now < kept.saved_at + PLAYING_EVERY_MS;
        let is_known = kept.moment == moment || (is_early && kept.moment.only_plays_to(&moment));
        if is_known || moment.lesson.is_empty() {
            return;
        }
        history::replace(
            &browser::address(),
            &serde_json::to_string(&moment).unwrap_or_default().into(),
        );
        kept.current = moment.played.as_ref().and_then(|it| self.save_attempt(it, &mut kept));
        (kept.moment, kept.saved_at) = (moment, now);
    }

    /// Saves an attempt in place of the one that it continues, and returns its index. Once the task is
    /// solved, the results have its moves, and all attempts go.
    fn save_attempt(&self, played: &Played, kept: &mut Kept) -> Option<usize> {
        let (progress, attempts) = (self.progress(), &mut kept.attempts);
        if progress.record().is_some_and(|record| record.solution.is_some()) {
            attempts.drain(..).for_each(|it| storage::write(|keeper| keeper.delete(&it)));
            return None;
        }
        let is_same = |it: &Document| {
            Played::from_json(&it.text).is_some_and(|it| it.is_same_attempt(played))
        };
        let index = kept.current.or_else(|| attempts.iter().position(is_same));
        let continued = index.map(|index| attempts.remove(index));
        let attempt = Document {
            lesson: progress.lesson().id.clone(),
            place: Place::in_lesson(progress.lesson(), progress.place()),
            begun: continued.as_ref().map_or_else(storage::now, |it| it.begun),
            ..Document::new(Kind::Attempt, &progress.step().title, &played.to_json())
        };
        storage::write(|keeper| keeper.save(&attempt, continued.as_ref()));
        attempts.insert(index.unwrap_or(0), attempt);
        index.or(Some(0))
    }

    /// The reader's own moves on the stage. The code of a task has its drafts instead.
    fn played(&self) -> Option<Played> {
        let progress = self.progress();
        let step = progress.step();
        let has_moves = matches!(step.task, Task::Exercise(_) | Task::Explore(_))
            && !step.has_code_task()
            && !progress.task().is_demonstration
            && self.phase() == Phase::Open;
        has_moves.then(|| self.store.read(|run| run.played(&step.scenario)))?
    }
}
