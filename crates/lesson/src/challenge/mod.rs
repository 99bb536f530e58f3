//! Challenges: exercises in which the reader changes a design, while the task stays fixed.
//!
//! An attempt consists of the parts and calls of a design. A test puts them into the step's own
//! scenario, so no attempt can change the load, the faults, the seed or the kinds of request. Of the
//! design itself, only what the author's rules name is free.

mod design;
mod inspection;
mod rules;

pub use self::design::Design;
use self::design::{Head, Name};
use self::inspection::{Inspection, subject};
use self::rules::{Free, Loss};
pub(super) use self::rules::{RULE_KEYS, Rules};
use super::judge::{Condition, property_in};
use super::language::{Language, words};
use super::runs::{advance, read_scenario};
use super::{Exercise, Failure, Step, Task};
use interleave_design::{Blueprint, CACHE, CALLS_MAX, Kind, NODES_MAX, Setting};
use interleave_model::types::{Span, Time};
use interleave_scenario::lex::lex;
use interleave_scenario::parse_full;
use interleave_sim::session::{Session, Watch};

/// The maximum number of parts and calls in an attempt. No design has more.
const LINES_MAX: usize = NODES_MAX as usize + CALLS_MAX;

/// The lines of a scenario that do not change its run.
const STORY: [&str; 7] = ["title", "say", "expect", "poster", "stage", "show", "hide"];

/// The task of a challenge.
#[derive(Clone, Debug)]
pub struct Challenge {
    scenario: String,
    start: Design,
    rules: Rules,
    goals: Vec<String>,
    failures: Vec<Failure>,
    /// The time at which a run is judged.
    end: Time,
    language: Language,
}

/// The run that has decided on a design.
#[non_exhaustive]
pub struct Trial {
    /// Its scenario.
    pub text: String,
    /// The run, at the time when it was judged.
    pub run: Box<dyn Session>,
    /// Why the design fails, in sentences; `None` if it solves the challenge.
    pub failure: Option<String>,
}

impl Exercise {
    /// Returns true if the reader solves it by changing a design.
    pub fn is_challenge(&self) -> bool {
        self.rules().next().is_some()
    }

    /// The conditions that must hold together.
    pub(super) fn goals(&self) -> impl Iterator<Item = &String> {
        std::iter::once(&self.done_when).chain(self.also.iter().filter(|it| rule(it).is_none()))
    }

    /// The key and the value of each rule of a challenge.
    pub(super) fn rules(&self) -> impl Iterator<Item = (&str, &str)> {
        self.also.iter().filter_map(|line| rule(line))
    }
}

/// [`Exercise`] is released and gains no field, so it has its rules among its conditions. They are
/// thereby part of a lesson's JSON and of its fingerprint.
fn rule(line: &str) -> Option<(&str, &str)> {
    line.split_once(':').filter(|(key, _)| RULE_KEYS.contains(key))
}

impl Challenge {
    /// Returns the challenge of a step, if it has one. The error says what cannot be read.
    pub fn of(step: &Step, language: &Language) -> Option<Result<Challenge, String>> {
        match &step.task {
            Task::Exercise(it) if it.is_challenge() => Some(Challenge::new(step, it, language)),
            _ => None,
        }
    }

    pub(super) fn new(
        step: &Step,
        exercise: &Exercise,
        language: &Language,
    ) -> Result<Challenge, String> {
        let start = Design::of(&step.scenario)?;
        Ok(Challenge {
            scenario: step.scenario.clone(),
            rules: Rules::read(exercise.rules(), &start)?,
            start,
            goals: exercise.goals().cloned().collect(),
            failures: exercise.fails_when.clone(),
            end: step.rests_at(),
            language: language.clone(),
        })
    }

    /// The design with which the reader starts.
    pub fn start(&self) -> &Design {
        &self.start
    }

    /// The limit on machines.
    pub fn machines_max(&self) -> Option<u32> {
        self.rules.machines
    }

    /// What the reader may change and add, as sentences.
    pub fn freedoms(&self) -> Vec<String> {
        let language = &self.language;
        let changes = self.rules.changes.iter();
        let changes = changes
            .map(|it| language.fill(words::MAY_CHANGE, &[&subject(&it.of), &list(&it.free)]));
        let additions = self.rules.additions.iter().map(|it| {
            let add = language.fill(words::MAY_ADD, &[it.kind.word(), &it.before.0]);
            match it.free.is_empty() {
                true => add,
                false => format!("{add} {}", language.fill(words::MAY_SET, &[&list(&it.free)])),
            }
        });
        changes.chain(additions).collect()
    }

    /// Returns true if the reader may add a part of this kind.
    pub fn may_add(&self, kind: Kind) -> bool {
        self.rules.additions(kind).next().is_some()
    }

    /// Returns true if the reader may change a setting of a part, or of its call to `callee`.
    pub fn may_change(&self, part: (Kind, &str), callee: Option<&str>, setting: &Setting) -> bool {
        let (kind, name) = (part.0, Name(part.1.to_string()));
        let callee = callee.map(|callee| Name(callee.to_string()));
        let mut free = self.rules.free(&Head::Part(kind, name.clone()));
        if self.start.part(&name).is_none() {
            free.extend(self.rules.additions(kind).flat_map(|addition| &addition.free));
        }
        let may_cache =
            self.rules.additions(Kind::Cache).any(|it| Some(&it.before) == callee.as_ref());
        free.extend(
            callee.into_iter().flat_map(|to| self.rules.free(&Head::Call(name.clone(), to))),
        );
        free.iter().any(|free| free.setting == setting) || setting == CACHE && may_cache
    }

    /// How a design differs from the start, as the edits that a button would have.
    pub fn changes(&self, design: &Design) -> Vec<String> {
        design.changes(&self.start)
    }

    /// The scenario of the task with a design.
    pub fn scenario(&self, design: &Design) -> String {
        design.within(&self.scenario)
    }

    /// Checks an edit of the scenario's text. The error tells the reader why it is refused.
    pub fn check_edit(&self, before: &str, after: &str) -> Result<(), String> {
        self.inspect(&Design::of(after)?).edit()?;
        // The run on the stage may have further faults: those of a test, and the reader's own.
        let [task, before, after] = [&*self.scenario, before, after].map(fixed_lines);
        let is_kept = task.iter().all(|line| after.contains(line))
            && after.iter().all(|line| task.contains(line) || before.contains(line));
        if is_kept { Ok(()) } else { Err(self.language.say(words::TASK_FIXED).to_string()) }
    }

    /// Tests the lines of an attempt. Without any, it has the design of the start.
    pub(super) fn test_lines(&self, lines: &[String]) -> Result<Trial, String> {
        match lines.len() {
            0 => self.test(&self.start),
            1..=LINES_MAX => self.test(&Design::read(lines.iter().map(String::as_str))?),
            _ => Err(format!("a design has at most {LINES_MAX} parts and calls")),
        }
    }

    /// Runs a design under the load and the faults of the task. The error says what cannot be read.
    pub fn test(&self, design: &Design) -> Result<Trial, String> {
        let mut text = self.scenario(design);
        // A run checks a property that its design does not guarantee only if a line expects it.
        let conditions = self.goals.iter().chain(self.failures.iter().map(|it| &it.when));
        for property in conditions.filter_map(|condition| property_in(condition)) {
            text.extend(["expect always ", property, "\n"]);
        }
        if let Err(why) = self.inspect(design).whole() {
            // A design without a part of the task may not even be valid.
            let text = if parse_full(&text).is_ok() { text } else { self.scenario.clone() };
            let run = read_scenario(&text)?.start_alone(Watch::PROPERTIES)?;
            return Ok(Trial { text, run, failure: Some(why) });
        }

        let mut trial = self.run(text.clone())?;
        let count = machines(&*trial.run);
        if let Some(most) = self.rules.machines.filter(|most| count > *most) {
            let values: [&str; 2] = [&count.to_string(), &most.to_string()];
            trial.failure = Some(self.language.fill(words::TOO_MANY_MACHINES, &values));
        }
        let Some((loss, at)) = self.rules.survive.filter(|_| trial.failure.is_none()) else {
            return Ok(trial);
        };
        for target in targets(loss, &*trial.run)? {
            trial = self.run(format!("{text}at {} crash {target}\n", Span(at)))?;
            if let Some(why) = &mut trial.failure {
                *why = format!("{} {why}", self.language.fill(words::FAILS_WITHOUT, &[&target]));
                break;
            }
        }
        Ok(trial)
    }

    fn inspect<'a>(&'a self, design: &'a Design) -> Inspection<'a> {
        Inspection { start: &self.start, design, rules: &self.rules, language: &self.language }
    }

    /// Plays a scenario, and judges it at the end.
    fn run(&self, text: String) -> Result<Trial, String> {
        let mut run = read_scenario(&text)?.start_alone(Watch::PROPERTIES)?;
        let mut faults = Vec::new();
        if advance(&mut *run, self.end).is_err() {
            faults.push(self.language.say(words::TOO_LONG).to_string());
        } else {
            for Failure { text: sentence, when } in &self.failures {
                faults.extend(Condition::read(&text, when)?.holds(&*run).then(|| sentence.clone()));
            }
            for goal in &self.goals {
                let missed = Condition::read(&text, goal)?.check(&*run).err();
                faults.extend(
                    missed.map(|why| self.language.fill(words::GOAL_MISSED, &[goal, &why])),
                );
            }
        }
        Ok(Trial { text, run, failure: (!faults.is_empty()).then(|| faults.join(" ")) })
    }
}

/// The number of machines of a run's design.
pub fn machines(run: &dyn Session) -> u32 {
    Blueprint::of(run.setup()).map_or(0, |blueprint| blueprint.machines())
}

/// The names of all that a design must be able to lose.
fn targets(loss: Loss, run: &dyn Session) -> Result<Vec<String>, String> {
    let all: Vec<String> = match loss {
        Loss::Machine => {
            let parts = Blueprint::of(run.setup()).map(|it| it.parts).unwrap_or_default();
            // The first part is the users.
            let nodes = parts.iter().skip(1).flat_map(|part| &part.nodes);
            nodes.map(|node| run.cast().name(*node).to_string()).collect()
        }
        Loss::Region => run.setup().regions().iter().map(|it| it.name.to_string()).collect(),
    };
    if all.is_empty() { Err("the scenario has none of these to lose".into()) } else { Ok(all) }
}

/// The words of the lines that decide a run, apart from its parts and calls.
fn fixed_lines(scenario: &str) -> Vec<Vec<String>> {
    let lines = scenario.lines().filter(|line| !design::is_design(line));
    let words =
        lines.map(|line| Vec::from_iter(lex(line).tokens.iter().map(|it| it.text.to_string())));
    words.filter(|words| words.first().is_some_and(|it| !STORY.contains(&it.as_str()))).collect()
}

/// Settings as the editor's forms label them, each with its range.
fn list(settings: &[Free]) -> String {
    let words = settings.iter().map(|Free { setting, range }| match range {
        Some((least, most)) => format!("{} ({least}–{most})", setting.label),
        None => setting.label.to_string(),
    });
    words.collect::<Vec<_>>().join(", ")
}
