//! A reader's way through a lesson: the present step, answers, attempts, hints and results.

use std::rc::Rc;

use super::attempt::{Attempt, Verdict};
use super::challenge::{Challenge, Design};
use super::code::CodeTask;
use super::direction::Direction;
use super::results::{Record, Results};
use super::{Answers, Exercise, FullLesson, Lesson, Step, Task, WrongAttempt};
use interleave_blocks::phrases::counted;
use interleave_sim::rng::Rng;
use interleave_sim::session::Session;

/// One visit to a lesson, from opening its page to leaving it.
#[derive(Debug)]
pub struct Progress {
    lesson: Rc<FullLesson>,
    step: usize,
    task: TaskState,
    results: Results,
    /// The seed for the order of choices.
    seed: u64,
    /// The steps whose solutions were shown in this visit.
    shown: Vec<usize>,
}

/// The state of the present task. It begins anew whenever the reader comes to a step.
#[derive(Debug, Default)]
pub struct TaskState {
    /// The answer to a prediction: the index of a choice in the file, or of a server.
    pub answer: Option<usize>,
    /// The right answers, once the run has shown them.
    pub right: Option<Vec<usize>>,
    /// The verdict on the present attempt at an exercise, or why a task cannot be judged.
    pub verdict: Verdict,
    /// The number of hints that are shown.
    pub hints: usize,
    /// True while the run is that of the lesson's solution.
    pub is_demonstration: bool,
    /// Every answer in words, and whether it is right.
    options: Vec<(String, bool)>,
    /// True once the present attempt is counted.
    is_counted: bool,
    /// The changes of the design, or the code, that the verdict is about.
    tested: Option<Vec<String>>,
}

/// The outcome of a task.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    /// The id of the lesson.
    pub lesson: String,
    /// The step, from 1.
    pub step: usize,
    /// What the task was: `prediction` or `exercise`.
    pub task: &'static str,
    /// True if the answer is right, or the reader has solved the exercise.
    pub right: bool,
    /// The index of the chosen answer, and its text.
    pub answer: Option<(usize, String)>,
    /// The number of answers or attempts so far.
    pub attempts: usize,
    /// The number of hints that the reader has seen.
    pub hints: usize,
    /// True if the solution was shown in this visit.
    pub shown: bool,
}

impl Progress {
    /// Like [`Progress::of`], for the `Lesson` of earlier releases.
    pub fn new(lesson: Rc<Lesson>, step: usize, stored: Option<Results>, seed: u64) -> Progress {
        let stored = stored.filter(|results| results.is_of(&lesson));
        Progress::of(Rc::new(FullLesson::new(Rc::unwrap_or_clone(lesson))), step, stored, seed)
    }

    /// Begins a visit at a step. Stored results of another version of the lesson are carried over.
    pub fn of(lesson: Rc<FullLesson>, step: usize, stored: Option<Results>, seed: u64) -> Progress {
        let results = match stored {
            Some(results) if results.is_of(&lesson) => results,
            Some(results) => results.carried_over(&lesson),
            None => Results::new(&lesson),
        };
        let (step, task) = (step.min(lesson.steps.len() - 1), TaskState::default());
        let mut progress = Progress { lesson, step, task, results, seed, shown: Vec::new() };
        progress.go(step);
        progress
    }

    /// The lesson.
    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// The lesson with all that its file gives.
    pub fn full_lesson(&self) -> &Rc<FullLesson> {
        &self.lesson
    }

    /// The index of the present step.
    pub fn place(&self) -> usize {
        self.step
    }

    /// The present step.
    pub fn step(&self) -> &Step {
        &self.lesson.steps[self.step]
    }

    /// What the present step says about its picture.
    pub fn direction(&self) -> Direction {
        self.lesson.direction(self.step)
    }

    /// The state of its task.
    pub fn task(&self) -> &TaskState {
        &self.task
    }

    /// The results of this and earlier visits.
    pub fn results(&self) -> &Results {
        &self.results
    }

    /// Returns true at the last step.
    pub fn is_last(&self) -> bool {
        self.step + 1 == self.lesson.steps.len()
    }

    /// Returns true if the reader has done what the step asks for, now or earlier.
    pub fn is_complete(&self) -> bool {
        self.record().is_none_or(Record::is_answered)
    }

    /// Returns true if the reader has reached the last step, and every task has a result.
    pub fn is_done(&self) -> bool {
        match self.results.records.len() {
            0 => self.is_last(),
            tasks => self.results.finished && self.results.answered() == tasks,
        }
    }

    /// Takes the results as they are saved. Another tab may have changed them.
    pub fn set_results(&mut self, results: Results) {
        if results.is_of(&self.lesson) {
            self.results = results;
        }
    }

    /// Continues the present task after a reload, with the answer and the hints that it had. Neither
    /// counts again.
    pub fn resume(&mut self, answer: Option<usize>, hints: usize, has_moves: bool) {
        let results = self.results.clone();
        if let Some(answer) = answer {
            self.answer(answer);
        }
        (0..hints).for_each(|_| self.hint());
        self.task.is_counted = has_moves && self.record().is_some_and(|it| it.attempts > 0);
        self.results = results;
    }

    /// The record of the present task.
    pub fn record(&self) -> Option<&Record> {
        self.results.records.iter().find(|record| record.step == self.step)
    }

    /// Goes to a step. Returns false if the run stays as the reader has left it: a recap without a
    /// picture of its own follows the step before it in this way.
    pub fn go(&mut self, step: usize) -> bool {
        let (was, step) = (self.step, step.min(self.lesson.steps.len() - 1));
        (self.step, self.task) = (step, TaskState::default());
        self.results.finished |= self.is_last();

        self.step != was + 1 || self.lesson.has_picture(self.step)
    }

    /// The indices of the choices, in the order in which this visit shows them.
    pub fn order(&self) -> Vec<usize> {
        let Task::Predict(prediction) = &self.step().task else { return Vec::new() };
        let Answers::Choices(choices) = &prediction.answers else { return Vec::new() };
        shuffled(choices.len(), self.seed.wrapping_add(self.step as u64))
    }

    /// Answers the prediction. The first answer goes into the results at once, before the run gives
    /// anything away. Returns false if the answer is not taken.
    pub fn answer(&mut self, answer: usize) -> bool {
        let Task::Predict(prediction) = &self.step().task else { return false };
        if self.task.answer.is_some() {
            return false;
        }
        match prediction.options(self.step()) {
            Ok(options) => self.task.options = options,
            Err(why) => self.task.verdict = Verdict::Failed(why),
        }
        let Some((text, right)) = self.task.options.get(answer).cloned() else { return false };

        self.task.answer = Some(answer);
        // The run of a problem shows why, so its verdict need not wait.
        if self.step().blank().is_some() {
            self.decide();
        }
        self.change_record(|record| {
            record.attempts += 1;
            if record.answer.is_none() {
                (record.answer, record.words, record.right) = (Some(answer), vec![text], right);
            }
        });
        true
    }

    /// Returns true if a further hint is left. The last one names the `moves`.
    pub fn has_hint(&self) -> bool {
        let count = |it: &Exercise| it.hints.len() + usize::from(!it.moves.is_empty());
        self.task.hints < self.exercise().map_or(0, count)
    }

    /// Shows the next hint.
    pub fn hint(&mut self) {
        self.task.hints += usize::from(self.has_hint());
        let hints = self.task.hints;
        self.change_record(|record| record.hints = record.hints.max(hints));
    }

    /// Begins another attempt.
    pub fn restart(&mut self) {
        self.task = TaskState { hints: self.task.hints, ..TaskState::default() };
    }

    /// Begins to show the solution. From here on, this visit cannot solve the exercise.
    pub fn demonstrate(&mut self) {
        self.restart();
        self.task.is_demonstration = true;
        self.shown.push(self.step);
        self.change_record(|record| record.shown = true);
    }

    /// Lets the solutions that earlier visits have shown count as shown in this one.
    pub fn recall_shown(&mut self) {
        let shown = self.results.records.iter().filter(|record| record.shown && !record.right);
        self.shown.extend(shown.map(|record| record.step));
    }

    /// Returns true if the solution of the present exercise was shown in this visit.
    pub fn is_shown(&self) -> bool {
        self.shown.contains(&self.step)
    }

    /// Returns the listed wrong attempt that consists of these moves, unless the solution begins
    /// with them.
    pub fn mistake(&self, moves: &[String]) -> Option<&WrongAttempt> {
        let exercise = self.exercise().filter(|exercise| !exercise.moves.starts_with(moves))?;
        exercise.wrong.iter().find(|wrong| wrong.moves == moves)
    }

    /// Judges the present position of the step's run, to which the reader's `moves` have led. If
    /// that ends an attempt, returns the number of the event at which the run should rest.
    pub fn observe(&mut self, run: &dyn Session, moves: &[String]) -> Option<u64> {
        let lesson = self.lesson.clone();
        let step = &lesson.steps[self.step];
        match &step.task {
            Task::Predict(_) if self.task.answer.is_some() && run.now() >= step.ends_at() => {
                self.decide();
                None
            }
            Task::Exercise(exercise) if exercise.is_challenge() || exercise.is_code_task() => None,
            Task::Exercise(exercise) if self.task.verdict == Verdict::Open => {
                self.judge(step, exercise, run, moves)
            }
            _ => None,
        }
    }

    /// The challenge of the present step, if it has one. The error says why its rules cannot be read.
    pub fn challenge(&self) -> Option<Result<Challenge, String>> {
        Challenge::of(self.step(), &self.lesson.language)
    }

    /// Judges a design for the present challenge. Returns the scenario of the run that has decided.
    pub fn test(&mut self, design: &Design) -> Option<String> {
        let tried = self.challenge()?.and_then(|it| Ok((it.test(design)?, it.changes(design))));
        let (trial, changes) = match tried {
            Ok(tried) => tried,
            Err(why) => {
                self.task.verdict = Verdict::Failed(why);
                return None;
            }
        };
        // The same design again is the same attempt.
        self.task.is_counted &= self.task.tested.as_ref() == Some(&changes);
        self.conclude(Verdict::of(&trial), Attempt::with_design(self.step(), design), &changes);
        self.task.tested = Some(changes);
        Some(trial.text)
    }

    /// Withdraws the verdict on a design, unless that has exactly these changes.
    pub fn revise(&mut self, changes: &[String]) {
        if self.task.tested.as_ref().is_some_and(|tested| tested != changes) {
            self.restart();
        }
    }

    /// Returns the listed wrong attempt that has the design which has just failed.
    pub fn failed_design(&self) -> Option<&WrongAttempt> {
        let (exercise, tested) = (self.exercise()?, self.task.tested.as_ref()?);
        let start = Design::of(&self.step().scenario).ok()?;
        exercise.wrong.iter().find(|wrong| {
            let design = exercise.design_by_buttons(self.step(), &wrong.moves);
            let changes = design.map(|design| design.changes(&start)).unwrap_or_default();
            changes.len() == tested.len() && changes.iter().all(|it| tested.contains(it))
        })
    }

    /// Takes the result of a test of the present code task: why the code fails, or `None` if it has
    /// survived the plan. The caller runs that test, because it takes seconds.
    ///
    /// A later solution replaces an earlier one, which may fail with the seeds of the grading.
    pub fn conclude_code(&mut self, code: &str, failure: Option<String>) {
        let attempt = Attempt::with_code(code);
        let words = vec![counted(code.lines().count() as u64, "line") + " of code"];
        let counts = failure.is_none() && !self.is_shown();
        self.task.is_counted &= self.task.tested.as_ref() == Some(&attempt.actions);
        self.task.tested = Some(attempt.actions.clone());
        self.conclude(Verdict::of_code(failure), attempt.clone(), &words);

        let record = self.results.records.iter_mut().find(|record| record.step == self.step);
        if let Some(record) = record.filter(|_| counts) {
            (record.solution, record.words) = (Some(attempt), words);
        }
    }

    /// The code that has solved the present code task, in this visit or an earlier one.
    pub fn solved_code(&self) -> Option<&str> {
        self.record()?.solution.as_ref()?.code().filter(|_| self.step().has_code_task())
    }

    /// The reader's solution of the previous code task, if the present one starts from the author's.
    #[doc(hidden)]
    pub fn carried_code(&self) -> Option<&str> {
        let mut earlier = self.lesson.steps[..self.step].iter().enumerate().rev();
        let (place, previous) = earlier.find_map(|(place, it)| Some((place, CodeTask::of(it)?)))?;
        let continues = previous.solution?.trim() == CodeTask::of(self.step())?.start.trim();
        let record = self.results.records.iter().find(|record| record.step == place)?;
        record.solution.as_ref()?.code().filter(|_| continues)
    }

    /// The outcome of the present task, if it is decided.
    pub fn outcome(&self) -> Option<Outcome> {
        let (record, state) = (self.record()?, &self.task);
        let (task, right) = match (state.answer, &state.verdict) {
            (Some(answer), _) => ("prediction", state.right.as_ref()?.contains(&answer)),
            (None, Verdict::Solved(_)) => ("exercise", !self.is_shown()),
            (None, _) => return None,
        };
        Some(Outcome {
            lesson: self.lesson.id.clone(),
            step: self.step + 1,
            task,
            right,
            answer: state.answer.map(|answer| (answer, state.options[answer].0.clone())),
            attempts: record.attempts,
            hints: record.hints,
            shown: self.is_shown(),
        })
    }

    /// Sets the reader's name.
    pub fn sign(&mut self, name: String) {
        self.results.name = name;
    }

    /// Deletes the results, and goes to the first step. Solutions that were shown stay known.
    pub fn clear(&mut self) {
        self.results = Results::new(&self.lesson);
        self.go(0);
    }

    /// Tells the right answers to the prediction.
    fn decide(&mut self) {
        let options = &self.task.options;
        self.task.right = Some((0..options.len()).filter(|it| options[*it].1).collect());
    }

    fn judge(
        &mut self,
        step: &Step,
        exercise: &Exercise,
        run: &dyn Session,
        moves: &[String],
    ) -> Option<u64> {
        let attempt = Attempt::of(run);
        let replayed = match self.task.is_demonstration && exercise.moves.is_empty() {
            // The lines of a `solution` are part of the run's text, and not actions of the reader.
            true => exercise.replay_solution(step, &attempt),
            false => exercise.replay_in(&self.lesson.language, step, &attempt),
        };
        let (verdict, rest) = match replayed {
            Ok((verdict, replay)) => (verdict, replay.step_count()),
            Err(why) => (Verdict::Failed(why), run.step_count()),
        };

        self.conclude(verdict, attempt, moves);
        (self.task.verdict != Verdict::Open).then_some(rest)
    }

    /// Counts an attempt, and keeps it if it is the first solution.
    fn conclude(&mut self, verdict: Verdict, attempt: Attempt, moves: &[String]) {
        let has_begun = !moves.is_empty() || !attempt.actions.is_empty();
        let is_solved = matches!(verdict, Verdict::Solved(_));
        if (has_begun || is_solved) && !self.task.is_counted && !self.task.is_demonstration {
            self.task.is_counted = true;
            self.change_record(|record| record.attempts += 1);
        }
        if is_solved && !self.is_shown() {
            self.change_record(|record| {
                (record.solution, record.words, record.right) =
                    (Some(attempt), moves.to_vec(), true);
            });
        }
        self.task.verdict = verdict;
    }

    fn exercise(&self) -> Option<&Exercise> {
        match &self.step().task {
            Task::Exercise(exercise) => Some(exercise),
            _ => None,
        }
    }

    /// Changes the record of the present task. That of a solved exercise stays as it is.
    fn change_record(&mut self, change: impl FnOnce(&mut Record)) {
        let mut records = self.results.records.iter_mut();
        let is_open = |record: &&mut Record| record.step == self.step && record.solution.is_none();
        if let Some(record) = records.find(is_open) {
            change(record);
        }
    }
}

/// Returns the numbers below `count` in an order that depends on the seed.
pub(super) fn shuffled(count: usize, seed: u64) -> Vec<usize> {
    let mut order: Vec<usize> = (0..count).collect();
    let mut rng = Rng::new(seed);
    for last in (1..count).rev() {
        order.swap(last, rng.below(last as u64 + 1) as usize);
    }
    order
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::attempt::read_action;
    use crate::read::read;
    use crate::runs::{advance, scenario_of};
    use crate::testing::LESSON;
    use interleave_model::types::SECOND;
    use interleave_sim::session::Watch;

    fn visit(text: &str, step: usize, stored: Option<&Results>) -> Progress {
        Progress::new(Rc::new(read("x", text).expect("a lesson")), step, stored.cloned(), 1)
    }

    /// Shows the progress a run with an action after each second, up to the second after the last.
    fn play(progress: &mut Progress, actions: &[&str]) -> Option<u64> {
        let scenario = scenario_of(progress.step()).expect("a scenario");
        let mut run = scenario.start(Watch::ALL).expect("a run");
        advance(&mut *run, SECOND).expect("few events");
        for action in actions {
            run.act(read_action(&scenario, action).expect("an action")).expect("possible");
            let end = run.now() + SECOND;
            advance(&mut *run, end).expect("few events");
        }
        progress.observe(&*run, &words(actions))
    }

    fn words(words: &[&str]) -> Vec<String> {
        words.iter().map(|word| word.to_string()).collect()
    }

    #[test]
    fn visits_show_the_choices_in_every_order() {
        let lesson = Rc::new(read("x", LESSON).expect("a lesson"));
        let orders = (0..100).map(|seed| Progress::new(lesson.clone(), 0, None, seed).order());
        let orders: BTreeSet<Vec<usize>> = orders.collect();
        assert_eq!(orders.len(), 6);
        assert!(orders.iter().all(|order| (0..3).all(|choice| order.contains(&choice))));
    }

    #[test]
    fn the_first_answer_counts_even_if_the_reader_leaves_before_the_result() {
        let mut first = visit(LESSON, 0, None);
        assert!(!first.answer(3), "there is no such choice");
        assert!(first.answer(0) && !first.answer(1));
        assert_eq!(first.outcome(), None);

        let mut second = visit(LESSON, 0, Some(first.results()));
        second.answer(1);
        play(&mut second, &[]);
        let outcome = second.outcome().expect("an outcome");
        assert_eq!((outcome.right, outcome.attempts), (true, 2));
        assert_eq!(outcome.answer, Some((1, "One".to_string())));
        assert_eq!((second.results().records[0].answer, second.results().score()), (Some(0), 0));
    }

    #[test]
    fn a_step_past_the_end_is_the_last_one() {
        assert_eq!([3, 99].map(|step| visit(LESSON, step, None).place()), [2, 2]);
    }

    #[test]
    fn results_of_another_version_are_left_out() {
        let mut old = visit(LESSON, 0, None);
        old.answer(1);
        assert_eq!(visit(LESSON, 0, Some(old.results())).results().score(), 1);
        let new = visit(&LESSON.replace("seed 1", "seed 2"), 0, Some(old.results()));
        assert_eq!(new.results().answered(), 0);
    }

    #[test]
    fn attempts_and_hints_are_counted_up_to_the_solution() {
        let mut progress = visit(LESSON, 1, None);
        assert_eq!(play(&mut progress, &[]), None);
        assert!(play(&mut progress, &["crash leader"]).is_some());
        assert!(matches!(progress.task().verdict, Verdict::Failed(_)));
        assert_eq!(progress.outcome(), None);

        (0..5).for_each(|_| progress.hint());
        for _ in 0..2 {
            progress.restart();
            play(&mut progress, &["isolate leader"]);
            let outcome = progress.outcome().expect("an outcome");
            assert_eq!((outcome.right, outcome.attempts, outcome.hints), (true, 2, 2));
        }
    }

    #[test]
    fn a_goal_that_has_passed_counts_and_the_run_returns_to_it() {
        let rest = play(&mut visit(LESSON, 1, None), &["isolate leader"]).expect("a verdict");
        let mut progress = visit(LESSON, 1, None);
        assert_eq!(play(&mut progress, &["isolate leader", "heal"]), Some(rest));
        assert_eq!(progress.results().score(), 1);
    }

    #[test]
    fn nothing_counts_after_the_solution_was_shown_until_the_next_visit() {
        let mut progress = visit(LESSON, 1, None);
        progress.demonstrate();
        for _ in 0..2 {
            play(&mut progress, &["isolate leader"]);
            let outcome = progress.outcome().expect("an outcome");
            assert_eq!((outcome.right, outcome.shown), (false, true));
            assert_eq!((progress.results().answered(), progress.results().score()), (1, 0));
            progress.go(0);
            progress.go(1);
        }
        let mut later = visit(LESSON, 1, Some(progress.results()));
        play(&mut later, &["isolate leader"]);
        assert!(later.record().is_some_and(|record| record.right && record.shown));
    }

    #[test]
    fn the_start_of_the_solution_is_no_mistake() {
        let progress = visit(LESSON, 1, None);
        let why = |moves| progress.mistake(&words(moves)).map(|wrong| wrong.why.as_str());
        assert_eq!(why(&["Wait"]), Some("Nothing is broken."));
        assert_eq!((why(&["Cut off"]), why(&["Wait", "Wait"])), (None, None));
    }

    #[test]
    fn only_a_recap_without_a_picture_keeps_the_run() {
        assert!(!visit(LESSON, 1, None).go(2));
        assert!(visit(LESSON, 0, None).go(2));
        for stage in ["at: 0.5s", "fact: count leader = 1"] {
            let text = format!("{LESSON}\n```stage\n{stage}\n```\n");
            assert!(visit(&text, 1, None).go(2), "{stage}");
        }
    }
}
