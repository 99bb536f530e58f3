//! Plays a lesson as a reader would, and reports where it disagrees with its runs.

use std::fmt;

use super::attempt::{Attempt, Move, Verdict, advance, read_action, scenario_of};
use super::judge::Condition;
use super::{Answers, Exercise, Lesson, Prediction, Step, Suggestion, Task};
use crate::scenario::{Scenario, parse};
use crate::sim::session::{Session, Watch};
use crate::types::{SECOND, Span, Time};

/// An attempt that must fail is watched for this long after its last move.
const PATIENCE: Time = 10 * SECOND;

/// Something that is wrong with a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The line of the step's heading, or the line of its scenario that is wrong.
    pub line: usize,
    /// False if the step works, but could teach better.
    pub is_error: bool,
    /// What is wrong.
    pub message: String,
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kind = if self.is_error { "" } else { "advice: " };
        write!(f, "line {}: {kind}{}", self.line, self.message)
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
    if let Some(mut fault) = parse(&step.scenario).diagnostics.into_iter().next() {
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
                self.exercise(exercise, &scenario)
            }
            Task::Explore(suggestions) => buttons(&scenario, suggestions),
        }
    }

    fn prediction(
        &mut self,
        prediction: &Prediction,
        session: &mut dyn Session,
    ) -> Result<(), String> {
        if prediction.question.is_empty() || prediction.why.is_empty() {
            self.error("a prediction needs a `question` and a `why`");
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

    fn exercise(&mut self, exercise: &Exercise, scenario: &Scenario) -> Result<(), String> {
        let step = self.step;
        if exercise.goal.is_empty() || exercise.done_when.is_empty() {
            return Err("an exercise needs a `goal` and `done when`".to_string());
        }
        let later = |time: Time| time.max(scenario.until).saturating_add(PATIENCE);
        match exercise
            .judge(step, &Attempt { actions: Vec::new(), until: later(step.rests_at()) })?
        {
            Verdict::Solved(at) if at <= step.rests_at() => {
                self.error("the exercise is done before the reader does anything");
            }
            Verdict::Solved(at) => {
                self.advice(format!("the exercise solves itself at {}", Span(at)))
            }
            Verdict::Open | Verdict::Failed(_) => {}
        }

        match exercise.replay(step, &Attempt::solution(step, exercise)?)? {
            (Verdict::Solved(_), session) => self.facts(&exercise.facts, &*session),
            (Verdict::Failed(why), _) => self.error(format!("the solution fails: {why}")),
            (Verdict::Open, session) => {
                let mut goals = std::iter::once(&exercise.done_when).chain(&exercise.also);
                let missed = goals.find_map(|goal| self.check(goal, &*session).err());
                self.error(format!(
                    "the solution does not reach the goal: {}",
                    missed.unwrap_or_default()
                ));
            }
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
        self.problems.push(Problem {
            line: self.step.line,
            is_error: false,
            message: message.into(),
        });
    }
}

/// Checks that every button has valid actions.
fn buttons(scenario: &Scenario, buttons: &[Suggestion]) -> Result<(), String> {
    for button in buttons {
        for part in button.moves()? {
            if let Move::Act(text) = part {
                read_action(scenario, text)?;
            }
        }
    }
    Ok(())
}
