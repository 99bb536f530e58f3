//! Plays a lesson as a reader would, and reports where it disagrees with its runs.
//!
//! An error is a claim that the run refutes, or a task that cannot be done or judged. It keeps an
//! author from sharing the lesson, and no reader from opening it. Every rule of style is advice.

use std::cell::Cell;

use super::attempt::{Attempt, Move, Verdict, read_action};
use super::challenge::{Challenge, Design, RULE_KEYS, Rules};
use super::code::{CodeTask, Refutation};
use super::direction::Direction;
use super::evidence;
use super::judge::{Condition, about};
use super::language::Language;
use super::lines::{Intact, Lines, Part};
pub use super::problem::Problem;
use super::problem::by_line;
use super::runs::advance;
use super::{Answers, Exercise, FullLesson, Lesson, Prediction, Step, Suggestion, Task};
use interleave_analysis::fuzz::user_code::{Progress, Rigour};
use interleave_check::turns::finish;
use interleave_model::types::{SECOND, Span, Time};
use interleave_scenario::diagnostic::Diagnostic;
use interleave_scenario::thing::{self, Thing, Things};
use interleave_scenario::{Document, FullScenario, idle, parse_full};
use interleave_sim::session::{Session, Watch};

/// An attempt that must fail is watched for this long after its last move.
const PATIENCE: Time = 10 * SECOND;

impl FullLesson {
    /// Returns the problems of its file and of its steps, by line.
    pub fn review(&self) -> Vec<Problem> {
        let steps = (0..self.steps.len()).flat_map(|step| finish(self.review_in_turns(step)));
        self.with_advice(steps.collect())
    }

    /// Like [`FullLesson::review_step`], and tests the code of a code task, which takes seconds.
    pub async fn review_in_turns(&self, place: usize) -> Vec<Problem> {
        self.with_code_tested(place, self.review_step(place), &Cell::default()).await
    }

    /// Adds to the problems of a step those that only the random runs of its code task show.
    #[doc(hidden)]
    pub async fn with_code_tested(
        &self,
        place: usize,
        problems: Vec<Problem>,
        progress: &Cell<Progress>,
    ) -> Vec<Problem> {
        let unknown = Lines::default();
        let Some(step) = self.steps.get(place) else { return problems };
        let lines = self.source.0.get(place).unwrap_or(&unknown);
        Review { step, lines, problems }.with_code_tested(progress).await
    }

    /// Returns the problems of one step: those of its run or, if it has no error, of its picture too.
    /// It leaves out the random runs of a code task.
    pub fn review_step(&self, place: usize) -> Vec<Problem> {
        let Some(step) = self.steps.get(place) else { return Vec::new() };
        let unknown = Lines::default();
        let lines = self.source.0.get(place).unwrap_or(&unknown);
        let mut problems = Review::of(step, lines, &self.direction(place));
        if lines.intact == Intact::All && !problems.iter().any(|problem| problem.is_error) {
            problems.extend(evidence::review(self, place));
        }
        problems
    }

    /// Adds the problems of its file to those of its steps.
    #[doc(hidden)]
    pub fn with_advice(&self, problems: Vec<Problem>) -> Vec<Problem> {
        by_line([self.advice.clone(), problems].concat())
    }
}

/// Returns the problems of a lesson, in the order of its steps. In the page, the engines of its
/// scenarios must be loaded.
///
/// A `Lesson` knows only the lines of its headings and scenarios; [`FullLesson::review`] names each
/// problem's own line.
pub fn review(lesson: &Lesson) -> Vec<Problem> {
    by_line(lesson.steps.iter().flat_map(review_step).collect())
}

/// Returns the problems of one step.
pub fn review_step(step: &Step) -> Vec<Problem> {
    let lines = &Lines::default();
    let problems = Review::of(step, lines, &Direction::default());
    finish(Review { step, lines, problems }.with_code_tested(&Cell::default()))
}

struct Review<'a> {
    step: &'a Step,
    lines: &'a Lines,
    problems: Vec<Problem>,
}

impl Review<'_> {
    fn of(step: &Step, lines: &Lines, direction: &Direction) -> Vec<Problem> {
        let mut review = Review { step, lines, problems: Vec::new() };
        match parse_full(&step.scenario) {
            _ if step.scenario.is_empty() && lines.intact == Intact::Nothing => {}
            Err(faults) => {
                faults.iter().for_each(|fault| review.scenario_error(fault));
            }
            Ok(_) if lines.intact == Intact::Nothing => {}
            Ok(scenario) => {
                review.directions(direction, &Things::of(&scenario));
                let ended = review.run(&scenario, direction);
                review.problems.extend(ended.err());
            }
        }
        by_line(review.problems)
    }

    /// Reports an error of the scenario, whose code may come from a block of its own.
    fn scenario_error(&mut self, fault: &Diagnostic) {
        let in_code = Document::parse(&self.step.scenario).line_of_code(fault.line);
        if let Some((fence, line)) = self.lines.of(Part::Code).first().zip(in_code) {
            return self.error(fence + line as usize, fault.text());
        }
        let line = (self.step.scenario_line + fault.line as usize).saturating_sub(1);
        self.error(line, format!("column {}: {}", fault.column, fault.text()));
    }

    /// Returns the problems so far. Without an error among them, it also checks that the starting code
    /// of a code task fails, and that its solution does not.
    async fn with_code_tested(mut self, progress: &Cell<Progress>) -> Vec<Problem> {
        let is_sound =
            self.lines.intact == Intact::All && !self.problems.iter().any(|it| it.is_error);
        let Some(mut task) = CodeTask::of(self.step).filter(|_| is_sound) else {
            return self.problems;
        };
        if task.is_solved_by(&task.start, progress).await {
            self.error(self.block(), "the code survives before the reader changes anything");
        }
        if !self.step.is_lenient {
            task.plan.rigour = Rigour::Full;
        }
        if let Some(solution) = &task.solution {
            let line = self.line("solution", 0);
            match task.refute_watched(solution, progress).await {
                Ok(None) => {}
                Ok(Some(Refutation { why, is_undecided: true, .. })) => {
                    let advice =
                        Problem::advice(line, format!("the solution does not pass: {why}"));
                    self.problems.push(Problem { is_undecided: true, ..advice });
                }
                Ok(Some(Refutation { why, .. })) | Err(why) => {
                    self.error(line, format!("the solution fails: {why}"));
                }
            }
        }
        by_line(self.problems)
    }

    /// Checks that each direction names a thing.
    fn directions(&mut self, direction: &Direction, things: &Things<'_>) {
        let Direction { orders, withheld, marks, proofs, beats, taps, proof: _ } = direction;
        for (part, orders) in [(Part::Order, orders), (Part::Withheld, withheld)] {
            self.each(part, orders, |it| things.order(it.shown, &it.word, it.is_title).map(drop));
        }
        for (part, marks) in [(Part::Mark, marks), (Part::Proof, proofs)] {
            self.each(part, marks, |mark| mark.read(things).map(drop));
        }
        for beat in beats {
            let errors = beat.marks.iter().filter_map(|mark| mark.read(things).err());
            self.problems.extend(errors.map(at(beat.line)));
        }
        self.each(Part::Tap, taps, |(word, _)| match things.read(word, "")? {
            Thing { node: Some(_), part: thing::Part::Whole, .. } => Ok(()),
            _ => Err(format!("`{word}` is not a node")),
        });
    }

    /// Plays as much as is intact. The error is one that has ended the run.
    fn run(&mut self, scenario: &FullScenario, direction: &Direction) -> Result<(), Problem> {
        let step = self.step;
        self.conditions(Part::Stage("fact"), &step.facts);
        let is_playable = self.read_task(scenario) && self.lines.intact == Intact::All;
        if self.lines.intact < Intact::Stage {
            return Ok(());
        }

        let time = Part::Stage(if step.play_to.is_some() { "play to" } else { "at" });
        let line = self.lines.of(time).last().copied().unwrap_or(step.line);
        let mut session = scenario.start_alone(Watch::PROPERTIES).map_err(at(line))?;
        session.watch_actions();
        self.beats(direction, &mut *session).map_err(at(line))?;
        advance(&mut *session, step.rests_at()).map_err(at(line))?;
        self.facts(Part::Stage("fact"), &step.facts, &*session);
        if step.rests_at() > scenario.until {
            self.advice(line, "the step plays beyond the end of its scenario");
        }

        let played = match &step.task {
            Task::Predict(it) if is_playable => self.prediction(it, &mut *session),
            Task::Exercise(it) if is_playable && it.is_code_task() => {
                self.help(it);
                Ok(())
            }
            Task::Exercise(it) if is_playable && it.is_challenge() => self.challenge(it),
            Task::Exercise(it) if is_playable => self.exercise(it, scenario, &*session, direction),
            _ => Ok(()),
        };
        self.idle_lines(scenario, &*session);
        played
    }

    /// Plays the beats, and checks the facts of each at its end.
    fn beats(&mut self, direction: &Direction, session: &mut dyn Session) -> Result<(), String> {
        let step = self.step;
        // The facts of the step itself stand above its first beat.
        let mut lines = self.lines.of(Part::Stage("fact")).iter().skip(step.facts.len());
        for (index, beat) in direction.beats.iter().enumerate() {
            advance(session, direction.span(step, index).end)?;
            for fact in &beat.facts {
                let line = lines.next().copied().unwrap_or(beat.line);
                self.problems.extend(check(&step.scenario, fact, session).err().map(at(line)));
            }
        }
        Ok(())
    }

    /// Points out the settings of the scenario that have no effect, and such actions as far as it ran.
    fn idle_lines(&mut self, scenario: &FullScenario, session: &dyn Session) {
        let before = self.step.scenario_line.saturating_sub(1);
        for setting in idle::settings(scenario) {
            let line = setting.line(&scenario.document, 0).unwrap_or(1);
            self.advice(before + line as usize, setting.warning.trim_end_matches('.'));
        }
        // What an action finds depends on the code, which the reader writes.
        if scenario.entry.runs_code() {
            return;
        }
        for (line, why) in idle::actions(scenario, session) {
            self.advice(before + line as usize, format!("this action has no effect: {why}"));
        }
    }

    /// Reads every condition and action of the task. Returns true if it can be judged.
    fn read_task(&mut self, scenario: &FullScenario) -> bool {
        let before = self.problems.len();
        let facts: &[String] = match &self.step.task {
            Task::Read => &[],
            Task::Explore(buttons) => {
                self.each(Part::Task("try"), buttons, |it| read_button(scenario, it));
                &[]
            }
            Task::Predict(Prediction { answers: Answers::Choices(choices), facts, .. }) => {
                self.conditions(Part::Task("choice"), choices.iter().map(|it| &it.when));
                facts
            }
            Task::Predict(_) if self.step.blank().is_some() => &[],
            Task::Predict(Prediction { answers: Answers::Server(condition), facts, .. }) => {
                let names = scenario.names();
                let first = names.servers().next().map(|it| about(condition, &names.name(it)));
                self.conditions(Part::Task("server"), &first);
                facts
            }
            Task::Exercise(exercise) if exercise.is_code_task() => {
                if !scenario.entry.runs_code() || scenario.beside.is_some() {
                    let why = "a code task needs a scenario with one workload, such as `own_echo`";
                    self.error(self.block(), why);
                }
                &[]
            }
            Task::Exercise(exercise) => {
                self.read_exercise(exercise, scenario);
                // Those of a challenge are read with the design of its solution.
                if exercise.is_challenge() { &[] } else { &exercise.facts }
            }
        };
        let is_read = self.problems.len() == before;
        self.conditions(Part::Task("fact"), facts);
        is_read
    }

    fn read_exercise(&mut self, exercise: &Exercise, scenario: &FullScenario) {
        if !exercise.done_when.is_empty() {
            self.conditions(Part::Task("done when"), [&exercise.done_when]);
        } else if self.lines.intact == Intact::All {
            self.error(self.line("done when", 0), "an exercise needs `done when`");
        }
        self.conditions(Part::Task("and"), exercise.goals().skip(1));
        self.conditions(Part::Task("fails when"), exercise.fails_when.iter().map(|it| &it.when));
        if exercise.is_challenge() {
            return self.read_challenge(exercise, scenario);
        }
        self.each(Part::Task("try"), &exercise.actions, |it| read_button(scenario, it));
        if exercise.moves.is_empty() && !exercise.solution.is_empty() {
            let first = self.step.scenario.trim_end().lines().count() + 1;
            for fault in parse_full(&exercise.solved_scenario(self.step)).err().unwrap_or_default()
            {
                let place = (fault.line as usize).saturating_sub(first);
                self.error(self.line("solution", place), fault.text());
            }
        }
    }

    /// Reads the rules of a challenge, and the edits of its buttons and of its solution.
    fn read_challenge(&mut self, exercise: &Exercise, scenario: &FullScenario) {
        if !scenario.entry.is_composed() || scenario.beside.is_some() {
            return self.error(self.block(), "a challenge needs a scenario with a single design");
        }
        let start = match Design::of(&self.step.scenario) {
            Ok(start) => start,
            Err(why) => return self.error(self.step.scenario_line, why),
        };
        for key in RULE_KEYS {
            let rules = exercise.rules().filter(|(known, _)| *known == key);
            self.each(Part::Task(key), rules, |rule| Rules::read([rule], &start).map(drop));
        }
        self.each(Part::Task("try"), &exercise.actions, |it| start.edited(it.parts()).map(drop));
        self.each(Part::Task("solution"), &exercise.solution, |it| start.edited([&**it]).map(drop));

        if self.step.rests_at() == 0 && self.lines.intact == Intact::All {
            let why =
                "a design is judged where its step waits; set that time with `at` or `play to`";
            self.error(self.block(), why);
        }
        for key in ["without", "faults"] {
            if let Some(line) = self.lines.of(Part::Task(key)).first() {
                self.advice(*line, "this line is not used: a design is judged without any actions");
            }
        }
    }

    fn prediction(
        &mut self,
        prediction: &Prediction,
        session: &mut dyn Session,
    ) -> Result<(), Problem> {
        let (block, run_to) = (self.block(), self.line("run to", 0));
        for (text, key) in [(&prediction.question, "question"), (&prediction.why, "why")] {
            if text.is_empty() {
                self.advice(block, format!("give the prediction a `{key}`"));
            }
        }
        if prediction.until < self.step.rests_at() {
            self.advice(run_to, "`run to` is before the time at which the question is asked");
        }
        advance(session, prediction.until).map_err(at(run_to))?;
        self.facts(Part::Task("fact"), &prediction.facts, session);

        let right = prediction.right(&self.step.scenario, session).map_err(at(block))?;
        let count = right.len();
        match &prediction.answers {
            answers if answers.blank().is_some() => {}
            Answers::Server(_) if (1..session.names().servers as usize).contains(&count) => {}
            Answers::Server(_) => {
                self.error(self.line("server", 0), format!("{count} servers are right answers"));
            }
            Answers::Choices(_) if count != 1 => {
                self.error(block, format!("{count} choices are right; exactly one must be"));
            }
            Answers::Choices(choices) => {
                for (place, choice) in choices.iter().enumerate() {
                    let (line, text) = (self.line("choice", place), &choice.text);
                    match (place == right[0], choice.why_not.is_empty()) {
                        (true, false) => {
                            self.error(line, format!("“{text}” has a `why not`, but it is right"));
                        }
                        (false, true) => self.advice(line, format!("“{text}” has no `why not`")),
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
        direction: &Direction,
    ) -> Result<(), Problem> {
        let (step, goal) = (self.step, self.line("done when", 0));
        let later = |time: Time| time.max(scenario.until).saturating_add(PATIENCE);
        let nothing = Attempt { actions: Vec::new(), until: later(step.rests_at()) };
        match exercise.judge(step, &nothing).map_err(at(goal))? {
            Verdict::Solved(_) if missed_goal(step, exercise, at_rest).is_none() => {
                self.error(goal, "the exercise is done before the reader does anything");
            }
            Verdict::Solved(time) if direction.is_told() && time <= step.rests_at() => {
                let message = format!(
                    "the goal holds at {}, and an exercise is judged from the start of its step; \
                     begin the step later, or give these beats a step of their own",
                    Span(time)
                );
                return Err(Problem::error(goal, message));
            }
            Verdict::Solved(at) => {
                self.advice(goal, format!("the exercise solves itself at {}", Span(at)));
            }
            Verdict::Open | Verdict::Failed(_) => {}
        }

        // Facts are claims about a solution, so they need one.
        if [&exercise.moves, &exercise.solution, &exercise.facts].iter().any(|it| !it.is_empty()) {
            let line = self.line(if exercise.moves.is_empty() { "solution" } else { "moves" }, 0);
            let solved = self.solution(exercise, line);
            self.problems.extend(solved.err().map(at(line)));
        }

        self.each(Part::Task("wrong"), &exercise.wrong, |wrong| {
            let mut attempt = Attempt::by_buttons(step, exercise, &wrong.moves)?;
            attempt.until = later(attempt.until);
            let Verdict::Solved(at) = exercise.judge(step, &attempt)? else { return Ok(()) };
            let moves = wrong.moves.join("; ");
            Err(format!("the wrong attempt “{moves}” reaches the goal at {}", Span(at)))
        });
        self.help(exercise);
        Ok(())
    }

    fn challenge(&mut self, exercise: &Exercise) -> Result<(), Problem> {
        let (step, goal) = (self.step, self.line("done when", 0));
        let challenge = Challenge::new(step, exercise, &Language::default()).map_err(at(goal))?;
        let test = |attempt: Result<Attempt, String>| challenge.test_lines(&attempt?.actions);
        if challenge.test(challenge.start()).map_err(at(goal))?.failure.is_none() {
            self.error(goal, "the design meets the goals before the reader changes anything");
        }

        if [&exercise.moves, &exercise.solution, &exercise.facts].iter().any(|it| !it.is_empty()) {
            let line = self.line(if exercise.moves.is_empty() { "solution" } else { "moves" }, 0);
            match test(Attempt::solution(step, exercise)).map(|it| (it.failure.clone(), it)) {
                Ok((None, trial)) => self.each(Part::Task("fact"), &exercise.facts, |fact| {
                    check(&trial.text, fact, &*trial.run)
                }),
                Ok((Some(why), _)) | Err(why) => {
                    self.error(line, format!("the solution fails: {why}"));
                }
            }
        }

        self.each(Part::Task("wrong"), &exercise.wrong, |wrong| {
            let moves = wrong.moves.join("; ");
            let trial = test(Attempt::by_buttons(step, exercise, &wrong.moves))?;
            trial.failure.map(drop).ok_or(format!("the wrong attempt “{moves}” meets the goals"))
        });
        self.help(exercise);
        Ok(())
    }

    /// Advises on what an exercise lacks for its readers.
    fn help(&mut self, exercise: &Exercise) {
        let has_buttons = !exercise.is_code_task();
        for (is_missing, what) in [
            (exercise.goal.is_empty(), "a `goal`"),
            (has_buttons && exercise.moves.is_empty(), "`moves`, so that its buttons solve it"),
            (has_buttons && exercise.wrong.is_empty(), "a `wrong` attempt"),
            (exercise.hints.is_empty(), "a `hint`"),
            (exercise.why.is_empty(), "a `why`"),
        ] {
            if is_missing {
                self.advice(self.block(), format!("give the exercise {what}"));
            }
        }
    }

    /// Plays the solution, which stands at `line`. The error says why it is none.
    fn solution(&mut self, exercise: &Exercise, line: usize) -> Result<(), String> {
        let step = self.step;
        let attempt = Attempt::solution(step, exercise)?;
        let (verdict, session) = match exercise.moves.is_empty() {
            true => exercise.replay_solution(step, &Attempt { actions: Vec::new(), ..attempt })?,
            false => exercise.replay(step, &attempt)?,
        };
        match verdict {
            Verdict::Solved(_) => {
                self.facts(Part::Task("fact"), &exercise.facts, &*session);
                if exercise.moves.is_empty()
                    && !matches!(exercise.judge(step, &attempt)?, Verdict::Solved(_))
                {
                    let advice = "the solution needs more than actions, so no reader can repeat it";
                    self.advice(line, advice);
                }
                Ok(())
            }
            Verdict::Failed(why) => Err(format!("the solution fails: {why}")),
            Verdict::Open => {
                let missed = missed_goal(step, exercise, &*session).unwrap_or_default();
                Err(format!("the solution does not reach the goal: {missed}"))
            }
        }
    }

    /// Checks that conditions can be read.
    fn conditions<'c>(&mut self, part: Part, all: impl IntoIterator<Item = &'c String>) {
        let scenario = &self.step.scenario;
        self.each(part, all, |text| Condition::read(scenario, text).map(drop));
    }

    fn facts(&mut self, part: Part, facts: &[String], session: &dyn Session) {
        let step = self.step;
        self.each(part, facts, |fact| check(&step.scenario, fact, session));
    }

    /// Reports the error of each item at the line of that part.
    fn each<T>(
        &mut self,
        part: Part,
        items: impl IntoIterator<Item = T>,
        check: impl Fn(T) -> Result<(), String>,
    ) {
        for (place, item) in items.into_iter().enumerate() {
            let line = self.lines.of(part).get(place).copied().unwrap_or(self.step.line);
            self.problems.extend(check(item).err().map(at(line)));
        }
    }

    /// The line at which the task's block begins.
    fn block(&self) -> usize {
        self.lines.of(Part::Block).first().copied().unwrap_or(self.step.line)
    }

    /// The line of the task with a key, by its place among those. Without one, that of the block.
    fn line(&self, key: &'static str, place: usize) -> usize {
        self.lines.of(Part::Task(key)).get(place).copied().unwrap_or(self.block())
    }

    fn error(&mut self, line: usize, message: impl Into<String>) {
        self.problems.push(Problem::error(line, message));
    }

    fn advice(&mut self, line: usize, message: impl Into<String>) {
        self.problems.push(Problem::advice(line, message));
    }
}

/// Makes a message an error at a line.
fn at(line: usize) -> impl Fn(String) -> Problem {
    move |message| Problem::error(line, message)
}

/// Says why the goal of an exercise does not hold, if it does not.
fn missed_goal(step: &Step, exercise: &Exercise, session: &dyn Session) -> Option<String> {
    exercise.goals().find_map(|goal| check(&step.scenario, goal, session).err())
}

fn check(scenario: &str, text: &str, session: &dyn Session) -> Result<(), String> {
    let checked = Condition::read(scenario, text)?.check(session);
    checked.map_err(|why| format!("`{text}` does not hold at {}: {why}", Span(session.now())))
}

/// Checks that a button has valid actions.
fn read_button(scenario: &FullScenario, button: &Suggestion) -> Result<(), String> {
    button.moves()?.into_iter().try_for_each(|part| match part {
        Move::Act(text) => read_action(scenario, text).map(drop),
        Move::Wait(_) => Ok(()),
    })
}
