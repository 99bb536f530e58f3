//! Plays a lesson as a reader would, and reports where it disagrees with its runs.
//!
//! An error is a claim that the run refutes, or a task that cannot be done or judged. It keeps an
//! author from sharing the lesson, and no reader from opening it. Every rule of style is advice.

use super::attempt::{Attempt, Move, Verdict, advance, read_action, scenario_of};
use super::evidence;
use super::judge::Condition;
pub use super::problem::Problem;
use super::{Answers, Exercise, FullLesson, Lesson, Prediction, Step, Suggestion, Task};
use crate::scenario::{FullScenario, parse_full};
use crate::sim::session::{Session, Watch};
use crate::types::{SECOND, Span, Time};

/// An attempt that must fail is watched for this long after its last move.
const PATIENCE: Time = 10 * SECOND;

impl FullLesson {
    /// Returns the advice on its file and the problems of its steps, by line.
    pub fn review(&self) -> Vec<Problem> {
        let steps = 0..self.steps.len();
        let mut problems: Vec<Problem> = steps.flat_map(|step| self.review_step(step)).collect();
        problems.dedup();
        self.with_advice(problems)
    }

    /// Returns the problems of one step: those of its run or, if it has no error, of its picture too.
    pub fn review_step(&self, step: usize) -> Vec<Problem> {
        let mut problems = self.steps.get(step).map(review_step).unwrap_or_default();
        if !problems.iter().any(|problem| problem.is_error) {
            problems.extend(evidence::review(self, step));
        }
        problems
    }

    /// Adds the advice on its file to the problems of its steps.
    pub(crate) fn with_advice(&self, mut problems: Vec<Problem>) -> Vec<Problem> {
        for advice in &self.advice {
            let later = problems.iter().position(|problem| problem.line > advice.line);
            problems.insert(later.unwrap_or(problems.len()), advice.clone());
        }
        problems
    }
}

/// Returns the problems of a lesson, in the order of its steps. In the page, the engines of its
/// scenarios must be loaded.
pub fn review(lesson: &Lesson) -> Vec<Problem> {
    let mut problems: Vec<Problem> = lesson.steps.iter().flat_map(review_step).collect();
    // Steps share their scenario, and with it its errors.
    problems.dedup();
    problems
}

/// Returns the problems of one step.
pub fn review_step(step: &Step) -> Vec<Problem> {
    if let Some(mut fault) = parse_full(&step.scenario).err().into_iter().flatten().next() {
        let line = (step.scenario_line + fault.line as usize).saturating_sub(1);
        fault.line = line as u32;
        let message = fault.to_string().replacen(&format!("line {line}, "), "", 1);
        return vec![Problem { line, is_error: true, message }];
    }
    let mut review = Review { step, problems: Vec::new() };
    if let Err(message) = review.run() {
        review.error(message);
    }
    review.problems
}

struct Review<'a> {
    step: &'a Step,
    problems: Vec<Problem>,
}

impl Review<'_> {
    fn run(&mut self) -> Result<(), String> {
        let step = self.step;
        let scenario = scenario_of(step)?;
        let mut session = scenario.start_alone(Watch::PROPERTIES)?;
        advance(&mut *session, step.rests_at())?;
        self.facts(&step.facts, &*session);
        if step.rests_at() > scenario.until {
            self.advice("the step plays beyond the end of its scenario");
        }

        match &step.task {
            Task::Read => Ok(()),
            Task::Predict(prediction) => self.prediction(prediction, &mut *session),
            Task::Exercise(exercise) => {
                buttons(&scenario, &exercise.actions)?;
                self.exercise(exercise, &scenario, &*session)
            }
            Task::Explore(suggestions) => buttons(&scenario, suggestions),
        }
    }

    fn prediction(
        &mut self,
        prediction: &Prediction,
        session: &mut dyn Session,
    ) -> Result<(), String> {
        for (text, key) in [(&prediction.question, "question"), (&prediction.why, "why")] {
            if text.is_empty() {
                self.advice(format!("give the prediction a `{key}`"));
            }
        }
        if prediction.until < self.step.rests_at() {
            self.advice("`run to` is before the time at which the question is asked");
        }
        advance(session, prediction.until)?;
        self.facts(&prediction.facts, session);

        let right = prediction.right(&self.step.scenario, session)?;
        match &prediction.answers {
            Answers::Server(_) if (1..session.names().servers as usize).contains(&right.len()) => {}
            Answers::Server(_) => self.error(format!("{} servers are right answers", right.len())),
            Answers::Choices(_) if right.len() != 1 => {
                self.error(format!("{} choices are right; exactly one must be", right.len()));
            }
            Answers::Choices(choices) => {
                for (place, choice) in choices.iter().enumerate() {
                    match (place == right[0], choice.why_not.is_empty()) {
                        (true, false) => self
                            .error(format!("“{}” has a `why not`, but it is right", choice.text)),
                        (false, true) => self.advice(format!("“{}” has no `why not`", choice.text)),
                        _ => {}
                    }
                }
            }
        }
        Ok(())
    }

    /// `at_rest` is the run where it waits for the reader.
    fn exercise(
        &mut self,
        exercise: &Exercise,
        scenario: &FullScenario,
        at_rest: &dyn Session,
    ) -> Result<(), String> {
        let step = self.step;
        if exercise.done_when.is_empty() {
            return Err("an exercise needs `done when`".to_string());
        }
        let later = |time: Time| time.max(scenario.until).saturating_add(PATIENCE);
        match exercise
            .judge(step, &Attempt { actions: Vec::new(), until: later(step.rests_at()) })?
        {
            Verdict::Solved(_) if self.missed_goal(exercise, at_rest).is_none() => {
                self.error("the exercise is done before the reader does anything");
            }
            Verdict::Solved(at) => {
                self.advice(format!("the exercise solves itself at {}", Span(at)))
            }
            Verdict::Open | Verdict::Failed(_) => {}
        }

        // Facts are claims about a solution, so they need one.
        if [&exercise.moves, &exercise.solution, &exercise.facts].iter().any(|it| !it.is_empty()) {
            self.solution(exercise)?;
        }

        for wrong in &exercise.wrong {
            let mut attempt = Attempt::by_buttons(step, exercise, &wrong.moves)?;
            attempt.until = later(attempt.until);
            if let Verdict::Solved(at) = exercise.judge(step, &attempt)? {
                let moves = wrong.moves.join("; ");
                self.error(format!("the wrong attempt “{moves}” reaches the goal at {}", Span(at)));
            }
        }
        for (is_missing, what) in [
            (exercise.goal.is_empty(), "a `goal`"),
            (exercise.moves.is_empty(), "`moves`, so that its buttons solve it"),
            (exercise.wrong.is_empty(), "a `wrong` attempt"),
            (exercise.hints.is_empty(), "a `hint`"),
            (exercise.why.is_empty(), "a `why`"),
        ] {
            if is_missing {
                self.advice(format!("give the exercise {what}"));
            }
        }
        Ok(())
    }

    fn solution(&mut self, exercise: &Exercise) -> Result<(), String> {
        let step = self.step;
        let attempt = Attempt::solution(step, exercise)?;
        let (verdict, session) = match exercise.moves.is_empty() {
            true => exercise.replay_solution(step, &Attempt { actions: Vec::new(), ..attempt })?,
            false => exercise.replay(step, &attempt)?,
        };
        match verdict {
            Verdict::Solved(_) => {
                self.facts(&exercise.facts, &*session);
                if exercise.moves.is_empty()
                    && !matches!(exercise.judge(step, &attempt)?, Verdict::Solved(_))
                {
                    self.advice("the solution needs more than actions, so no reader can repeat it");
                }
            }
            Verdict::Failed(why) => self.error(format!("the solution fails: {why}")),
            Verdict::Open => {
                let missed = self.missed_goal(exercise, &*session).unwrap_or_default();
                self.error(format!("the solution does not reach the goal: {missed}"));
            }
        }
        Ok(())
    }

    /// Says why the goal of an exercise does not hold, if it does not.
    fn missed_goal(&self, exercise: &Exercise, session: &dyn Session) -> Option<String> {
        let mut goals = std::iter::once(&exercise.done_when).chain(&exercise.also);
        goals.find_map(|goal| self.check(goal, session).err())
    }

    fn facts(&mut self, facts: &[String], session: &dyn Session) {
        for fact in facts {
            if let Err(message) = self.check(fact, session) {
                self.error(message);
            }
        }
    }

    fn check(&self, text: &str, session: &dyn Session) -> Result<(), String> {
        let checked = Condition::read(&self.step.scenario, text)?.check(session);
        checked.map_err(|why| format!("`{text}` does not hold at {}: {why}", Span(session.now())))
    }

    fn error(&mut self, message: impl Into<String>) {
        self.problems.push(Problem {
            line: self.step.line,
            is_error: true,
            message: message.into(),
        });
    }

    fn advice(&mut self, message: impl Into<String>) {
        self.problems.push(Problem::advice(self.step.line, message));
    }
}

/// Checks that every button has valid actions.
fn buttons(scenario: &FullScenario, buttons: &[Suggestion]) -> Result<(), String> {
    for button in buttons {
        for part in button.moves()? {
            if let Move::Act(text) = part {
                read_action(scenario, text)?;
            }
        }
    }
    Ok(())
}
