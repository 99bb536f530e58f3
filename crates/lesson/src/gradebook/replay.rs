//! A student's moves or code as a scenario that the laboratory plays.

use super::Gradebook;
use crate::attempt::{Attempt, Verdict};
use crate::challenge::Challenge;
use crate::code::CodeTask;
use crate::language::Language;
use crate::runs::read_scenario;
use crate::{Step, Task};
use interleave_model::types::Span;
use interleave_scenario::lex::lex;
use interleave_scenario::link::{self, Position};
use interleave_scenario::parse_full;

/// The lines of a scenario that speak of its run without the student's moves.
const REPLACED: [&str; 5] = ["title", "say", "expect", "poster", "until"];

/// The run of an attempt at an exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Replay {
    /// The link to the run, from its `#`. It opens where the exercise begins, and a caption marks
    /// the moment of the verdict.
    pub fragment: String,
    /// The verdict.
    pub verdict: Verdict,
}

impl Gradebook {
    /// Returns the run for a cell of the table. Code is not tested again: it gets the run that has
    /// broken it, or else the scenario of its task.
    pub fn replay(&self, row: usize, column: usize) -> Result<Replay, String> {
        let record = self.rows[row].marks[column].as_ref().map(|mark| &mark.record);
        let found = record.and_then(|record| Some((record, record.solution.as_ref()?)));
        let (record, attempt) = found.ok_or("the link has no solution")?;
        let version = self.version(&self.rows[row], column);
        let step = &version.lesson.steps[record.step];
        let Some(task) = CodeTask::of(step) else { return Replay::of(step, attempt) };

        let trial = version.replays.trial(record);
        let (trial, code) = trial.zip(attempt.code()).ok_or("the link has no code")?;
        let (failure, text) = trial.clone()?.map(|it| (it.why, it.counterexample)).unzip();
        let scenario = read_scenario(&text.flatten().unwrap_or_else(|| task.scenario(code)))?;
        let fragment = link::encode_full(&scenario, None).map_err(|it| it.to_string())?;
        Ok(Replay { fragment, verdict: Verdict::of_code(failure) })
    }
}

impl Replay {
    /// Plays an attempt at the exercise of a step. The error says why it cannot be shown.
    pub fn of(step: &Step, attempt: &Attempt) -> Result<Replay, String> {
        let Task::Exercise(exercise) = &step.task else {
            return Err("this step has no exercise".to_string());
        };
        // This refuses every line that is not an action, or part of a design.
        let (verdict, run, text, actions) = match Challenge::of(step, &Language::default()) {
            Some(challenge) => {
                let trial = challenge?.test_lines(&attempt.actions)?;
                (Verdict::of(&trial), trial.run, trial.text, &[][..])
            }
            None => {
                let (verdict, run) = exercise.replay(step, attempt)?;
                (verdict, run, step.scenario.clone(), &attempt.actions[..])
            }
        };
        let caption = match verdict {
            Verdict::Solved(_) => "The goal is reached.",
            Verdict::Open => "The attempt ends here, without reaching the goal.",
            Verdict::Failed(_) => "The attempt fails here.",
        };

        let is_kept = |line: &&str| {
            lex(line).tokens.first().is_none_or(|word| !REPLACED.contains(&&*word.text))
        };
        let mut lines: Vec<String> = text.lines().filter(is_kept).map(String::from).collect();
        lines.extend(actions.iter().map(|line| line.replace(char::is_control, " ")));
        lines.push(format!("say {} \"{caption}\"\n", Span(run.now())));
        let scenario = parse_full(&lines.join("\n"))
            .map_err(|faults| faults.first().map(ToString::to_string).unwrap_or_default())?;

        let moves = run.setup().script.iter().filter(|action| action.recorded);
        let latest = if exercise.is_challenge() { 0 } else { step.rests_at() };
        let begin = moves.map(|action| action.moment.at).fold(latest, u64::min);
        // A position comes after all that happens at its time, and the first move should be seen.
        let position = Position { at: begin.min(run.now()).saturating_sub(1), events: None };
        let fragment = link::encode_full(&scenario, Some(position)).map_err(|it| it.to_string())?;
        Ok(Replay { fragment, verdict })
    }
}
