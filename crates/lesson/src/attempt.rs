//! Attempts at an exercise, and their verdicts.
//!
//! An attempt is judged by a replay of the lesson's own scenario with the reader's actions. So the
//! page, the tests and the grading of homework agree, and nothing but actions can solve an exercise.
//! An attempt at a [`Challenge`] is a design instead, and one at a [`CodeTask`] is code.

use std::ops::ControlFlow;

use serde::{Deserialize, Serialize};

use super::challenge::{Challenge, Design, Trial};
use super::code::CodeTask;
use super::judge::{Condition, after};
use super::language::{Language, words};
use super::practice::Blank;
pub use super::runs::EVENTS_MAX;
use super::runs::{advance, is_spent, read_scenario, scenario_of};
use super::{Answers, Exercise, Prediction, Step, Suggestion};
use interleave_check::turns::finish;
use interleave_model::sort::SortShort;
use interleave_model::types::Time;
use interleave_scenario::FullScenario;
use interleave_scenario::action::{
    ActionContext, VERBS, parse_action_in, print_action, print_scheduled,
};
use interleave_scenario::units::{read_moment, read_time};
use interleave_sim::action::{Action, Scheduled};
use interleave_sim::session::{Session, Watch};
use interleave_sim::statement;

/// The number of actions in an attempt.
const ACTIONS_MAX: usize = 200;

/// What a reader has done in an exercise.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attempt {
    /// The actions, as lines of a scenario: `at 0.15s cut n1 > n2`. In a challenge, the parts and
    /// the calls of the design. In a code task, the code.
    pub actions: Vec<String>,
    /// The time that the run has reached.
    pub until: Time,
}

/// The result of an attempt.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Verdict {
    /// The goal is not reached yet.
    #[default]
    Open,
    /// The goal was reached at this time.
    Solved(Time),
    /// The attempt has broken a rule of the exercise. The sentence says which.
    Failed(String),
}

impl Verdict {
    /// The verdict on a design.
    pub(super) fn of(trial: &Trial) -> Verdict {
        trial.failure.clone().map_or(Verdict::Solved(trial.run.now()), Verdict::Failed)
    }

    /// The verdict on code, which belongs to no time of the step's run.
    pub(super) fn of_code(failure: Option<String>) -> Verdict {
        failure.map_or(Verdict::Solved(0), Verdict::Failed)
    }
}

/// One part of what a button does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Move<'a> {
    /// An action, as in a scenario without its time.
    Act(&'a str),
    /// Time passes.
    Wait(Time),
}

impl Suggestion {
    /// Returns what the button does, in order. The error names a wrong time.
    pub fn moves(&self) -> Result<Vec<Move<'_>>, String> {
        let moves = self.parts().map(|part| match after("wait", part) {
            Some(time) => {
                read_time(time.trim()).map(Move::Wait).map_err(|why| format!("`{part}`: {why}"))
            }
            None => Ok(Move::Act(part)),
        });
        moves.collect()
    }

    /// Splits the action at each `;`, except in quotes and in a last word such as `a;b`.
    pub fn parts(&self) -> impl Iterator<Item = &str> {
        let (mut is_quoted, mut before, mut end) = (false, ' ', 0);
        let mut sql_end = statement::length(&self.action);
        let separates = move |letter: char| {
            end += letter.len_utf8();
            if end <= sql_end {
                return false;
            }
            if letter == '"' {
                is_quoted = before == if is_quoted { '\\' } else { ' ' };
            }
            before = if before == '\\' && letter == '\\' { '"' } else { letter };
            let is_action =
                |next: &str| next.contains(char::is_whitespace) || VERBS.contains(&next);
            let rest = &self.action[end..];
            if letter != ';' || is_quoted || !rest.split(';').next().is_some_and(is_action) {
                return false;
            }
            sql_end = end + statement::length(rest);
            true
        };
        self.action.split(separates).map(str::trim)
    }
}

impl Attempt {
    /// The actions that a reader has taken in a run up to its present position.
    pub fn of(session: &dyn Session) -> Attempt {
        let (names, until) = (session.names(), session.now());
        let script = session.setup().script.iter();
        let taken = script.filter(|it| it.recorded && it.moment.at <= until);
        Attempt { actions: taken.map(|it| print_scheduled(it, names)).collect(), until }
    }

    /// The attempt of a reader who hands in a design for the challenge of `step`.
    pub fn with_design(step: &Step, design: &Design) -> Attempt {
        Attempt { actions: design.lines(), until: step.rests_at() }
    }

    /// The attempt of a reader who hands in code.
    pub fn with_code(code: &str) -> Attempt {
        Attempt { actions: vec![code.to_string()], until: 0 }
    }

    /// The code of an attempt at a code task, exactly as the reader has written it.
    pub fn code(&self) -> Option<&str> {
        self.actions.first().map(String::as_str)
    }

    /// The attempt of a reader who presses the buttons with these labels.
    pub fn by_buttons(
        step: &Step,
        exercise: &Exercise,
        labels: &[String],
    ) -> Result<Attempt, String> {
        if exercise.is_challenge() {
            return Ok(Attempt::with_design(step, &exercise.design_by_buttons(step, labels)?));
        }
        let scenario = scenario_of(step)?;
        let mut session = scenario.start_alone(Watch::PROPERTIES)?;
        advance(&mut *session, step.rests_at())?;
        for label in labels {
            for part in exercise.button(label)?.moves()? {
                match part {
                    Move::Act(text) => {
                        session.act(read_action(&scenario, text)?)?;
                        // Without a clock, what follows at once from an action is part of it.
                        if scenario.setup.manual {
                            let now = session.now();
                            advance(&mut *session, now)?;
                        }
                    }
                    Move::Wait(length) => {
                        let end = session.now().saturating_add(length);
                        advance(&mut *session, end)?;
                    }
                }
            }
        }
        Ok(Attempt::of(&*session))
    }

    /// The attempt that an exercise gives as its solution.
    pub fn solution(step: &Step, exercise: &Exercise) -> Result<Attempt, String> {
        if exercise.is_challenge() {
            return Ok(Attempt::with_design(step, &exercise.solving_design(step)?));
        }
        if exercise.is_code_task() {
            return Ok(Attempt::with_code(
                exercise.solution.first().ok_or("the task has no solution")?,
            ));
        }
        if !exercise.moves.is_empty() {
            return Attempt::by_buttons(step, exercise, &exercise.moves);
        }
        let (solved, actions) = exercise.solved(step)?;
        let actions = actions.iter().map(|it| print_scheduled(it, solved.names())).collect();
        Ok(Attempt { actions, until: solved.until })
    }
}

impl Prediction {
    /// Returns every answer to this prediction of `step` in words, and whether it is right.
    pub fn options(&self, step: &Step) -> Result<Vec<(String, bool)>, String> {
        let mut session = scenario_of(step)?.start_alone(Watch::PROPERTIES)?;
        advance(&mut *session, step.ends_at())?;
        let right = self.right(&step.scenario, &*session)?;
        let texts: Vec<String> = match &self.answers {
            Answers::Choices(choices) => choices.iter().map(|choice| choice.text.clone()).collect(),
            answers if let Some(Blank { form, .. }) = answers.blank() => {
                (0..form.count()).map(|answer| form.words(answer)).collect()
            }
            Answers::Server(_) => {
                let cast = session.cast();
                session.names().servers().map(|node| cast.name(node).to_string()).collect()
            }
        };
        Ok(texts.into_iter().enumerate().map(|(at, text)| (text, right.contains(&at))).collect())
    }
}

impl Exercise {
    fn button(&self, label: &str) -> Result<&Suggestion, String> {
        let button = self.actions.iter().find(|button| button.text == label);
        button.ok_or_else(|| format!("there is no button `{label}`"))
    }

    /// The design of `step` after the edits of the buttons with these labels.
    pub(super) fn design_by_buttons(
        &self,
        step: &Step,
        labels: &[String],
    ) -> Result<Design, String> {
        let press = |design: Design, label: &String| design.edited(self.button(label)?.parts());
        labels.iter().try_fold(Design::of(&step.scenario)?, press)
    }

    /// The design that a challenge gives as its solution.
    pub fn solving_design(&self, step: &Step) -> Result<Design, String> {
        match self.moves.is_empty() {
            true => Design::of(&step.scenario)?.edited(self.solution.iter().map(String::as_str)),
            false => self.design_by_buttons(step, &self.moves),
        }
    }

    /// The buttons that `moves` names, in order.
    pub fn solving_buttons(&self) -> Vec<Suggestion> {
        let button = |label: &String| self.actions.iter().find(|button| button.text == *label);
        self.moves.iter().filter_map(button).cloned().collect()
    }

    /// The scenario of `step` with the lines of the `solution`.
    pub fn solved_scenario(&self, step: &Step) -> String {
        format!("{}\n{}\n", step.scenario.trim_end(), self.solution.join("\n"))
    }

    /// Reads that scenario, and takes out the actions that the `solution` adds.
    fn solved(&self, step: &Step) -> Result<(FullScenario, Vec<Scheduled>), String> {
        let own = scenario_of(step)?.scenario.setup.script;
        let mut solved = read_scenario(&self.solved_scenario(step))?;
        let actions = added(&own, std::mem::take(&mut solved.scenario.setup.script));
        solved.scenario.setup.script = own;
        Ok((solved, actions))
    }

    /// The earliest time at which a reader may act: the beginning of `step`, or the first action
    /// of the `solution` if that is earlier.
    fn begins_at(&self, step: &Step) -> Time {
        let solved = self.moves.is_empty().then(|| self.solved(step).ok()).flatten();
        let actions = solved.into_iter().flat_map(|(_, actions)| actions);
        actions.map(|it| it.moment.at).fold(step.at, Time::min)
    }

    /// Judges an attempt at this exercise of `step`. The error says what cannot be read.
    ///
    /// Code takes seconds to judge. [`CodeTask::refute_result`] does that in turns.
    pub fn judge(&self, step: &Step, attempt: &Attempt) -> Result<Verdict, String> {
        if let Some(task) = CodeTask::of(step) {
            let refutation = finish(task.refute_result(attempt.code().unwrap_or_default()))?;
            return Ok(Verdict::of_code(refutation.map(|it| it.why)));
        }
        self.replay(step, attempt).map(|(verdict, _)| verdict)
    }

    /// Judges an attempt, and returns the run at the position that has decided it.
    pub fn replay(
        &self,
        step: &Step,
        attempt: &Attempt,
    ) -> Result<(Verdict, Box<dyn Session>), String> {
        self.replay_in(&Language::default(), step, attempt)
    }

    /// The same with the verdict in a lesson's language.
    pub(super) fn replay_in(
        &self,
        language: &Language,
        step: &Step,
        attempt: &Attempt,
    ) -> Result<(Verdict, Box<dyn Session>), String> {
        if self.is_code_task() {
            return Err("no single run decides a code task; call `judge`".to_string());
        }
        if self.is_challenge() {
            let trial = Challenge::new(step, self, language)?.test_lines(&attempt.actions)?;
            return Ok((Verdict::of(&trial), trial.run));
        }
        self.replay_with(language, step, scenario_of(step)?, Vec::new(), attempt)
    }

    /// The same on top of the `solution`, whose lines may be any lines of a scenario.
    pub(super) fn replay_solution(
        &self,
        step: &Step,
        attempt: &Attempt,
    ) -> Result<(Verdict, Box<dyn Session>), String> {
        let (solved, actions) = self.solved(step)?;
        self.replay_with(&Language::default(), step, solved, actions, attempt)
    }

    /// Judges `actions` together with those of an attempt.
    fn replay_with(
        &self,
        language: &Language,
        step: &Step,
        mut scenario: FullScenario,
        mut actions: Vec<Scheduled>,
        attempt: &Attempt,
    ) -> Result<(Verdict, Box<dyn Session>), String> {
        if attempt.actions.len() > ACTIONS_MAX {
            return Err(format!("an attempt has at most {ACTIONS_MAX} actions"));
        }
        for line in &attempt.actions {
            actions.push(read_line(step, &scenario, line)?);
        }
        actions.sort_short_by_key(|scheduled| scheduled.moment);
        let breach = self.breach(language, step, &scenario, &actions);

        // The goal counts only if it is reached before a forbidden action.
        let (allowed, until) = match &breach {
            Some((place, _)) => (*place, actions[*place].moment.at.min(attempt.until)),
            None => (actions.len(), attempt.until),
        };
        scenario.scenario.setup.script.extend(actions.into_iter().take(allowed));
        let mut session = scenario.start_alone(Watch::PROPERTIES)?;
        let verdict = match (self.watch(language, step, &mut *session, until)?, breach) {
            (Verdict::Open, Some((_, why))) => Verdict::Failed(why),
            (verdict, _) => verdict,
        };
        Ok((verdict, session))
    }

    /// Returns the first action that the exercise does not allow, by its index, with the reason.
    fn breach(
        &self,
        language: &Language,
        step: &Step,
        scenario: &FullScenario,
        actions: &[Scheduled],
    ) -> Option<(usize, String)> {
        let is_early = actions.first().is_some_and(|first| first.moment.at < step.at);
        let begin = if is_early { self.begins_at(step) } else { step.at };
        let mut faults = 0;
        actions.iter().enumerate().find_map(|(place, Scheduled { moment, action, .. })| {
            faults += usize::from(is_fault(action));
            let text = print_action(action, scenario.names());
            let verb = self.without.iter().find(|verb| text.split(' ').next() == Some(verb));
            let why = match (verb, self.faults_max) {
                _ if moment.at < begin => language.say(words::TOO_EARLY).to_string(),
                (Some(verb), _) => language.fill(words::NOT_ALLOWED, &[verb]),
                (_, Some(most)) if faults > most => {
                    language.fill(words::TOO_MANY_FAULTS, &[&faults.to_string(), &most.to_string()])
                }
                _ => return None,
            };
            Some((place, why))
        })
    }

    /// Runs until the goal is reached, the attempt fails, or the time is over.
    fn watch(
        &self,
        language: &Language,
        step: &Step,
        session: &mut dyn Session,
        until: Time,
    ) -> Result<Verdict, String> {
        let read = |text: &String| Condition::read(&step.scenario, text);
        let goals = self.goals().map(read);
        let goals: Vec<Condition> = goals.collect::<Result<_, _>>()?;
        let failures =
            self.fails_when.iter().map(|failure| Ok((read(&failure.when)?, &failure.text)));
        let failures: Vec<(Condition, &String)> = failures.collect::<Result<_, String>>()?;
        let decide = |session: &dyn Session| {
            if let Some((_, text)) = failures.iter().find(|(when, _)| when.holds(session)) {
                return ControlFlow::Break(Verdict::Failed((*text).clone()));
            }
            match goals.iter().all(|goal| goal.holds(session)) {
                true => ControlFlow::Break(Verdict::Solved(session.now())),
                false => ControlFlow::Continue(()),
            }
        };

        advance(session, step.at.min(until))?;
        loop {
            if let ControlFlow::Break(verdict) = decide(session) {
                return Ok(verdict);
            }
            if session.next_at().is_none_or(|at| at > until) {
                return Ok(Verdict::Open);
            }
            if is_spent(session) {
                return Ok(Verdict::Failed(language.say(words::TOO_LONG).to_string()));
            }
            session.step();
        }
    }
}

/// Returns true for an action that does damage. Requests and repairs do none.
fn is_fault(action: &Action) -> bool {
    !matches!(
        action,
        Action::Request { .. }
            | Action::Command { .. }
            | Action::Restart(_)
            | Action::Resume(_)
            | Action::Release(..)
            | Action::Heal
            | Action::Deliver(_)
    )
}

pub(super) fn read_action(scenario: &FullScenario, text: &str) -> Result<Action, String> {
    let known = ActionContext { entry: scenario.entry, names: scenario.names() };
    parse_action_in(text, known, &scenario.setup)
        .map_err(|fault| format!("`{text}`: {}", fault.message))
}

/// Reads `at TIME ACTION` or `from TIME to TIME RULE`, and no other line of a scenario.
fn read_line(step: &Step, scenario: &FullScenario, line: &str) -> Result<Scheduled, String> {
    if line.starts_with("from ") && !line.contains(char::is_control) {
        return read_rule(step, scenario, line);
    }
    let parts = line.trim().strip_prefix("at ").and_then(|rest| rest.trim_start().split_once(' '));
    let (moment, action) = parts.ok_or_else(|| format!("`{line}`: expected `at TIME ACTION`"))?;
    let moment = read_moment(moment).map_err(|why| format!("`{line}`: {why}"))?;
    Ok(Scheduled { moment, action: read_action(scenario, action)?, recorded: true })
}

/// Reads a rule as the one line by which a scenario differs from that of the step.
fn read_rule(step: &Step, scenario: &FullScenario, line: &str) -> Result<Scheduled, String> {
    // A reader may act after the scenario's end.
    let lines = step.scenario.lines().filter(|own| !own.trim_start().starts_with("until "));
    let text = lines.chain([line]).collect::<Vec<_>>().join("\n");
    let rule = added(&scenario.setup.script, read_scenario(&text)?.scenario.setup.script).pop();
    rule.ok_or_else(|| format!("`{line}` is not an action"))
}

/// Returns the actions that `script` has beyond `own`, as actions of a reader.
fn added(own: &[Scheduled], mut script: Vec<Scheduled>) -> Vec<Scheduled> {
    for own in own {
        if let Some(place) = script.iter().position(|other| other == own) {
            script.remove(place);
        }
    }
    script.into_iter().map(|scheduled| Scheduled { recorded: true, ..scheduled }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Task;
    use crate::read::read;

    const LESSON: &str = "---\ntitle: T\nquestion: Q?\ntopic: T\nabout: raft\ndescription: D.\n---\n\
        ```scenario\ninterleave 1\nraft nodes=3 clients=1\nseed 1\nuntil 2s\n```\n\
        ## Two leaders\n```stage\nat: 1s\n```\n```exercise\ngoal: G.\n\
        done when: count leader = 2\nwithout: crash\nfaults: 2\n\
        fails when: A server is paused. | count paused = 1\n\
        try: Cut off | isolate leader\ntry: Wait | wait 1s\nmoves: Cut off; Wait\n```\n";

    fn judge(actions: &[&str]) -> Result<Verdict, String> {
        let lesson = read("x", LESSON).expect("a lesson");
        let Task::Exercise(exercise) = &lesson.steps[0].task else { panic!("an exercise") };
        let actions = actions.iter().map(|line| line.to_string()).collect();
        exercise.judge(&lesson.steps[0], &Attempt { actions, until: 3_000_000 })
    }

    #[test]
    fn buttons_act_and_wait_from_where_the_step_rests() {
        let lesson = read("x", LESSON).expect("a lesson");
        let Task::Exercise(exercise) = &lesson.steps[0].task else { panic!("an exercise") };
        let attempt = Attempt::solution(&lesson.steps[0], exercise).expect("an attempt");
        assert_eq!(attempt.actions, ["at 1s isolate leader"]);
        assert_eq!(attempt.until, 2_000_000);
        assert!(matches!(exercise.judge(&lesson.steps[0], &attempt), Ok(Verdict::Solved(_))));
    }

    #[test]
    fn an_attempt_that_breaks_a_rule_fails_with_that_rule() {
        assert_eq!(judge(&[]), Ok(Verdict::Open));
        for (actions, why) in [
            (&["at 1s crash followers", "at 1s isolate leader"][..], "“crash”"),
            (&["at 0.5s isolate leader"], "before the exercise begins"),
            (&["at 1s cut n1 > c1", "at 1s cut n2 > c1", "at 1s isolate leader"], "fault number 3"),
            (&["at 1s pause n1"], "A server is paused."),
        ] {
            let verdict = judge(actions);
            assert!(matches!(&verdict, Ok(Verdict::Failed(it)) if it.contains(why)), "{verdict:?}");
        }
    }

    #[test]
    fn a_forbidden_action_after_the_goal_does_not_undo_it() {
        let verdict = judge(&["at 1s isolate leader", "at 2.5s crash n1"]);
        assert!(matches!(verdict, Ok(Verdict::Solved(_))), "{verdict:?}");
    }

    #[test]
    fn a_rule_is_an_action_also_beyond_the_end_of_the_scenario() {
        let verdict = judge(&["from 1s to 3s drop n1 > c1"; 3]);
        assert!(
            matches!(&verdict, Ok(Verdict::Failed(it)) if it.contains("number 3")),
            "{verdict:?}"
        );
        assert!(judge(&["from 1s to 3s drop n1 > n2\nflaw quorum_too_small"]).is_err());
    }

    #[test]
    fn an_attempt_holds_nothing_but_actions() {
        for line in ["flaw quorum_too_small", "at 1s heal\nflaw quorum_too_small", "seed 2"] {
            assert!(judge(&[line]).is_err(), "{line}");
        }
    }
}
