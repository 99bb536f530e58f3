//! The fenced blocks of a step: `stage`, `predict`, `exercise` and `explore`.

use super::code::{self, PLAN_KEYS};
use super::entries::{Entries, Entry, entries, hint, is_gap, replaced, unknown};
use super::fence::Kind;
use super::markup::{inline, paragraph};
use super::problem;
use super::text::{self, COMMENT};
use crate::beat::Beat;
use crate::challenge::RULE_KEYS;
use crate::code::plan;
use crate::direction::{Direction, Order};
use crate::judge::about;
use crate::lines::{Intact, Lines, Part};
use crate::problem::Problem;
use crate::{Answers, Choice, Exercise, Failure, Prediction, Step, Suggestion, Task, WrongAttempt};
use interleave_analysis::fuzz::user_code::Plan;
use interleave_catalog::Family;
use interleave_model::types::Time;
use interleave_scenario::action::VERBS;
use interleave_scenario::diagnostic::{nearest, quote};
use interleave_scenario::lex::lex;
use interleave_scenario::units::{TIME_FORM, read_time};

/// The maximum number of actions of a button, and of buttons in a list of moves.
pub const PARTS_MAX: usize = 30;

/// The maximum number of beats in one step.
pub const BEATS_MAX: usize = 20;

/// The maximum number of conditions and wrong attempts in one step. It limits the work of a review.
pub const CHECKS_MAX: usize = 60;
/// The keys of those lines.
const CHECKS: [&str; 7] = ["fact", "choice", "and", "fails when", "wrong", "may change", "may add"];

/// A step that is being read.
pub struct Draft {
    pub step: Step,
    pub direction: Direction,
    pub(super) lines: Lines,
    /// A `play to` above the first beat, with its line. It belongs to the text outside the block.
    pub(super) lead: Option<(Time, usize)>,
    has_stage: bool,
    family: Family,
    checks: usize,
}

impl Draft {
    pub fn new(step: Step, family: Family) -> Draft {
        let (direction, lines) = Default::default();
        Draft { step, direction, lines, lead: None, has_stage: false, family, checks: 0 }
    }

    /// Notes that no more than this is intact.
    pub(super) fn spoil(&mut self, intact: Intact) {
        self.lines.intact = self.lines.intact.min(intact);
    }

    /// Adds what a block says, and returns its problems. Its fence is at the line `fence`.
    pub fn read(&mut self, kind: Kind, block: &str, fence: usize) -> Vec<Problem> {
        let mut problems = Vec::new();
        let Entries { mut all, are_complete } =
            entries(block, fence + 1, kind.keys(), &mut problems);
        let misspelt = problems.len();
        self.checks += all.iter().filter(|entry| CHECKS.contains(&entry.key)).count();
        if self.checks > CHECKS_MAX {
            let message = format!(
                "a step has at most {CHECKS_MAX} lines with a condition or a wrong attempt"
            );
            self.spoil(Intact::Nothing);
            return vec![Problem::error(fence + 1, message)];
        }

        if kind == Kind::Stage && self.direction.proof.is_some() {
            problems.push(problem::own_stage(fence));
        } else if kind == Kind::Stage {
            self.has_stage = true;
            let has_beats = all.iter().any(|entry| entry.key == "beat");
            let is_single = |it: &&Entry| it.key == "at" || it.key == "play to" && !has_beats;
            for Entry { line, key, .. } in all.iter().filter(is_single) {
                let earlier = self.lines.of(Part::Stage(key)).last();
                problems.extend(earlier.map(|earlier| replaced(*earlier, key, *line)));
            }
            self.each(&all, Part::Stage, &mut problems, Draft::stage_line);
        } else {
            if self.step.task != Task::Read {
                let message = "a step has only one task, so this one replaces the one above; \
                               begin another step with `## …`";
                problems.push(Problem::advice(fence, message));
            }
            self.lines.clear_task();
            (self.direction.taps, self.direction.proof) = Default::default();
            self.lines.add(Part::Block, fence);
            self.step.task = match kind {
                Kind::Predict if let Some(named) = all.iter().find(|it| it.key == "problem") => {
                    self.pose(named, &all).unwrap_or_else(|error| {
                        problems.push(error);
                        self.spoil(Intact::Nothing);
                        Task::Read
                    })
                }
                Kind::Predict => {
                    // What is missing may be the line that could not be read.
                    let missing = missing_in_prediction(&all).filter(|_| are_complete);
                    problems.extend(missing.map(|what| Problem::error(fence, what)));
                    Task::Predict(self.prediction(&all, &mut problems))
                }
                Kind::Exercise if all.iter().any(|entry| PLAN_KEYS.contains(&entry.key)) => {
                    Task::Exercise(self.code_task(&all, &mut problems))
                }
                Kind::Exercise => {
                    // The buttons come first, because other lines name them.
                    let is_button = |it: &mut Entry| matches!(it.key, "try" | "tap");
                    let buttons: Vec<Entry> = all.extract_if(.., is_button).collect();
                    Task::Exercise(self.exercise(&buttons, &all, are_complete, &mut problems))
                }
                _ => Task::Explore(self.buttons(&all, &mut problems)),
            };
        }
        if !are_complete || problems[misspelt..].iter().any(|problem| problem.is_error) {
            self.spoil(if kind == Kind::Stage { Intact::Scenario } else { Intact::Stage });
        }
        problems
    }

    /// Reads each entry, and notes its line or its error.
    fn each(
        &mut self,
        entries: &[Entry],
        part: fn(&'static str) -> Part,
        problems: &mut Vec<Problem>,
        mut read: impl FnMut(&mut Draft, &Entry) -> Result<(), String>,
    ) {
        for entry in entries {
            match read(self, entry) {
                Ok(()) => self.lines.add(part(entry.key), entry.line),
                Err(message) => problems.push(Problem::error(entry.line, message)),
            }
            problems.extend(advice(entry).map(|advice| Problem::advice(entry.line, advice)));
        }
    }

    fn stage_line(&mut self, entry: &Entry) -> Result<(), String> {
        match (entry.key, self.direction.beats.last_mut()) {
            ("at", _) => self.step.at = time(entry)?,
            ("beat", _) => self.beat(entry)?,
            ("play to", Some(beat)) => {
                let time = time(entry)?;
                if self.step.play_to.is_some_and(|earlier| time < earlier) {
                    return Err("a beat cannot play to a time before that of the one above".into());
                }
                (beat.play_to, self.step.play_to) = (Some(time), Some(time));
            }
            ("play to", None) => {
                let time = time(entry)?;
                (self.step.play_to, self.lead) = (Some(time), Some((time, entry.line)));
            }
            ("fact", Some(beat)) => beat.facts.push(entry.value.clone()),
            ("fact", None) => self.step.facts.push(entry.value.clone()),
            _ => self.orders(entry, Part::Order)?,
        }
        Ok(())
    }

    fn beat(&mut self, entry: &Entry) -> Result<(), String> {
        if self.direction.beats.len() == BEATS_MAX {
            return Err(format!("a step has at most {BEATS_MAX} beats"));
        }
        if entry.value.is_empty() {
            return Err("expected a sentence after `beat:`".to_string());
        }
        let mut beat = Beat { line: entry.line, ..Beat::default() };
        beat.html = paragraph(&entry.value, self.family, &mut beat.marks);
        self.direction.beats.push(beat);
        Ok(())
    }

    fn prediction(&mut self, entries: &[Entry], problems: &mut Vec<Problem>) -> Prediction {
        let (mut question, mut why, mut until) = (String::new(), String::new(), 0);
        let (mut choices, mut server, mut facts) = (Vec::<Choice>::new(), None, Vec::new());
        // Whether the last `choice` line, if there is one, has been read.
        let mut has_choice = None;
        self.each(entries, Part::Task, problems, |draft, entry| {
            match entry.key {
                "question" => question = draft.marked(entry, Part::Mark),
                "run to" => until = time(entry)?,
                "choice" => {
                    has_choice = Some(false);
                    let (text, when) = parts(entry, "the answer | its condition")?;
                    choices.push(Choice { text, when, why_not: String::new() });
                    has_choice = Some(true);
                }
                "why not" => {
                    let is_read = has_choice.ok_or("`why not` follows a `choice`")?;
                    if let Some(choice) = choices.last_mut().filter(|_| is_read) {
                        choice.why_not = inline(&entry.value, draft.family, None);
                    }
                }
                "server" => server = Some(entry.value.clone()),
                "hide" => draft.orders(entry, Part::Withheld)?,
                "why" => why = draft.marked(entry, Part::Proof),
                _ => facts.push(entry.value.clone()),
            }
            Ok(())
        });

        let answers = entries.iter().filter(|entry| matches!(entry.key, "choice" | "why not"));
        let answers: Vec<&Entry> = answers.collect();
        for pair in answers.windows(2).filter(|pair| pair.iter().all(|it| it.key == "why not")) {
            let message = "this line is not used: its choice has another `why not`";
            problems.push(Problem::advice(pair[0].line, message));
        }
        let answers = server.map_or(Answers::Choices(choices), Answers::Server);
        Prediction { question, until, answers, why, facts }
    }

    fn exercise(
        &mut self,
        buttons: &[Entry],
        entries: &[Entry],
        are_complete: bool,
        problems: &mut Vec<Problem>,
    ) -> Exercise {
        let before = problems.len();
        let mut exercise =
            Exercise { actions: self.buttons(buttons, problems), ..Exercise::default() };
        // The error of a button is enough: the lines that name it get none.
        let has_all = are_complete && !problems[before..].iter().any(|it| it.is_error);
        let known = Labels::of(&exercise.actions);
        let labels = |value: &str| if has_all { known.read(value) } else { Ok(Vec::new()) };
        let mut rules = Vec::new();
        self.each(entries, Part::Task, problems, |draft, entry| {
            let value = entry.value.clone();
            match entry.key {
                "goal" => exercise.goal = draft.marked(entry, Part::Mark),
                "done when" => exercise.done_when = value,
                "and" => exercise.also.push(value),
                "fails when" => {
                    let (text, when) = parts(entry, "the sentence | its condition")?;
                    exercise.fails_when.push(Failure { text, when });
                }
                "without" => exercise.without.extend(verbs(entry)?),
                "faults" => {
                    let most =
                        entry.words().parse().map_err(|_| "`faults` needs a whole number")?;
                    exercise.faults_max = Some(most);
                }
                "moves" => exercise.moves = labels(&value)?,
                "wrong" => {
                    let (moves, why) = parts(entry, "the buttons | why they fail")?;
                    let (moves, why) = (labels(&moves)?, inline(&why, draft.family, None));
                    exercise.wrong.push(WrongAttempt { moves, why });
                }
                "hint" => exercise.hints.push(inline(&value, draft.family, None)),
                "solution" => exercise.solution.push(value),
                "hide" => draft.orders(entry, Part::Withheld)?,
                "why" => exercise.why = draft.marked(entry, Part::Proof),
                key if RULE_KEYS.contains(&key) => rules.push(format!("{key}: {value}")),
                _ => exercise.facts.push(value),
            }
            Ok(())
        });
        exercise.also.append(&mut rules);
        if let Some(line) = self.lines.of(Part::Task("solution")).first()
            && !exercise.moves.is_empty()
        {
            problems.push(Problem::advice(*line, "this line is not used: `moves` is the solution"));
        }
        exercise
    }

    fn code_task(&mut self, entries: &[Entry], problems: &mut Vec<Problem>) -> Exercise {
        let (mut exercise, mut plan) = (Exercise::default(), Plan::default());
        self.each(entries, Part::Task, problems, |draft, entry| {
            match entry.key {
                "goal" => exercise.goal = draft.marked(entry, Part::Mark),
                "hint" => exercise.hints.push(inline(&entry.value, draft.family, None)),
                "why" => exercise.why = draft.marked(entry, Part::Proof),
                _ => code::set(&mut plan, entry)?,
            }
            Ok(())
        });
        Exercise { done_when: plan::write(&plan), ..exercise }
    }

    /// Gives the step the scenario, the picture and the prediction of a generated problem.
    fn pose(&mut self, named: &Entry, entries: &[Entry]) -> Result<Task, Problem> {
        let (problem, line) = (problem::read(named, entries, self.has_stage)?, named.line);
        let entry = |key, value: &str| Entry { line, key, value: value.to_string() };
        for (key, things, part) in [
            ("show", problem.shown, Part::Order),
            ("hide", problem.hidden, Part::Order),
            ("hide", problem.withheld, Part::Withheld),
        ] {
            if !things.is_empty() {
                self.orders(&entry(key, things), part).map_err(|why| Problem::error(line, why))?;
            }
        }
        let question = self.marked(&entry("question", &problem.question), Part::Mark);
        let why = self.marked(&entry("why", &problem.why), Part::Proof);

        let step = &mut self.step;
        (step.scenario, step.scenario_line, step.at) = (problem.scenario, line, problem.asked_at);
        self.direction.proof = Some(problem.proof);
        let (until, answers) = (problem.until, Answers::of_blank(&problem.blank));
        Ok(Task::Predict(Prediction { question, until, answers, why, facts: Vec::new() }))
    }

    fn buttons(&mut self, entries: &[Entry], problems: &mut Vec<Problem>) -> Vec<Suggestion> {
        let mut buttons = Vec::new();
        self.each(entries, Part::Task, problems, |draft, entry| {
            if entry.key == "tap" {
                return draft.taps(entry).map(|taps| buttons.extend(taps));
            }
            let (text, action) = parts(entry, "the label | its actions")?;
            let button = Suggestion { text, action };
            check_parts(button.parts())?;
            buttons.push(button);
            Ok(())
        });
        buttons
    }

    /// Reads `tap: n1 n2 | Crash it | crash it` as a button for each of these nodes.
    fn taps(&mut self, entry: &Entry) -> Result<Vec<Suggestion>, String> {
        const FORM: &str = "the nodes | the label | its actions";
        let (nodes, value) = parts(entry, FORM)?;
        let (text, action) = parts(&Entry { value, ..*entry }, FORM)?;
        let nodes = Vec::from_iter(nodes.split([' ', ',']).filter(|node| !node.is_empty()));
        if !(1..=PARTS_MAX).contains(&nodes.len()) {
            return Err(format!("expected 1 to {PARTS_MAX} nodes, such as `n1 n2`"));
        }
        if nodes.len() > 1 && about(&text, "") == text {
            return Err("the label needs the word `it`, which stands for the node".to_string());
        }
        let pattern = Suggestion { text, action };
        check_parts(pattern.parts())?;
        let button = |node: &str| {
            let action = Vec::from_iter(pattern.parts().map(|part| about(part, node))).join("; ");
            let text = about(&pattern.text, node);
            self.direction.taps.push((node.to_string(), text.clone()));
            self.lines.add(Part::Tap, entry.line);
            self.lines.add(Part::Task("try"), entry.line);
            Suggestion { text, action }
        };
        Ok(nodes.into_iter().map(button).collect())
    }

    /// Returns the HTML of a text whose marks are those of the question, or of the explanation.
    fn marked(&mut self, entry: &Entry, part: Part) -> String {
        let Direction { marks, proofs, .. } = &mut self.direction;
        let marks = if part == Part::Mark { marks } else { proofs };
        let before = marks.len();
        let html = inline(&entry.value, self.family, Some(marks));
        (before..marks.len()).for_each(|_| self.lines.add(part, entry.line));
        html
    }

    /// Reads the words after `show` or `hide`.
    fn orders(&mut self, entry: &Entry, part: Part) -> Result<(), String> {
        let lexed = lex(&entry.value);
        if let Some(fault) = lexed.fault {
            return Err(fault.message.to_string());
        }
        let words = lexed.tokens.iter().map(|token| Order {
            shown: entry.key == "show",
            word: token.text.trim_end_matches(',').to_string(),
            is_title: token.quoted,
        });
        let new: Vec<Order> = words.filter(|order| !order.word.is_empty()).collect();
        if !(1..=PARTS_MAX).contains(&new.len()) {
            return Err(format!("expected 1 to {PARTS_MAX} things of the stage, such as `n1`"));
        }
        new.iter().for_each(|_| self.lines.add(part, entry.line));
        let Direction { orders, withheld, .. } = &mut self.direction;
        if part == Part::Order { orders } else { withheld }.extend(new);
        Ok(())
    }
}

fn missing_in_prediction(entries: &[Entry]) -> impl Iterator<Item = &'static str> {
    let count = |key: &str| entries.iter().filter(|entry| entry.key == key).count();
    let has_answers = matches!((count("server"), count("choice")), (1, 0) | (0, 2..));
    let time = (count("run to") == 0).then_some("`run to: TIME` is missing");
    let answers = "expected at least two `choice` lines, or one `server` line";
    time.into_iter().chain((!has_answers).then_some(answers))
}

/// Returns advice on the Markdown of a value. Its comments cannot be hidden, because stored results
/// have a hash of each question with its comments.
fn advice(Entry { key, value, .. }: &Entry) -> Option<&'static str> {
    if value.contains(COMMENT) {
        return Some("readers see this comment; give it a line of its own");
    }
    let is_markdown = ["beat", "question", "why", "why not", "goal", "hint", "wrong"].contains(key);
    let pieces = if is_markdown { text::parse(value) } else { Vec::new() };
    pieces.iter().find_map(|piece| text::advice(piece, value))
}

fn time(entry: &Entry) -> Result<Time, String> {
    read_time(&entry.words()).map_err(|error| format!("{error}; expected {TIME_FORM}"))
}

fn verbs(entry: &Entry) -> Result<Vec<String>, String> {
    let words = entry.words().to_ascii_lowercase();
    let verbs = words.split([',', ';', ' ']).filter(|verb| !verb.is_empty());
    let read = |verb: &str| match VERBS.contains(&verb) {
        true => Ok(verb.to_string()),
        false => Err(unknown(verb, VERBS)),
    };
    verbs.map(read).collect()
}

/// The labels of an exercise's buttons, each also as its [`letters`].
struct Labels(Vec<(String, String)>);

impl Labels {
    fn of(buttons: &[Suggestion]) -> Labels {
        Labels(buttons.iter().map(|it| (it.text.clone(), letters(&it.text))).collect())
    }

    /// Reads labels that are separated by `;`.
    fn read(&self, value: &str) -> Result<Vec<String>, String> {
        check_parts(value.split(';'))?;
        value.trim_end_matches(';').split(';').map(|label| self.find(label.trim())).collect()
    }

    /// Where no label is spelt alike, capitals and spaces do not count.
    fn find(&self, label: &str) -> Result<String, String> {
        let written = letters(label);
        let alike = self.0.iter().find(|(known, _)| known == label);
        let found = alike.or_else(|| self.0.iter().find(|(_, letters)| *letters == written));
        found.map(|(known, _)| known.clone()).ok_or_else(|| {
            let known: Vec<&str> = self.0.iter().map(|(known, _)| known.as_str()).collect();
            format!("no `try` line has the label {}{}", quote(label), hint(nearest(label, &known)))
        })
    }
}

fn letters(label: &str) -> String {
    label.replace(is_gap, "").to_lowercase()
}

fn check_parts<'a>(mut parts: impl Iterator<Item = &'a str>) -> Result<(), String> {
    match parts.nth(PARTS_MAX) {
        Some(_) => Err(format!("a list with `;` has at most {PARTS_MAX} parts")),
        None => Ok(()),
    }
}

/// Splits a value at the first bar between spaces, or else at the first bar. A partition or a list of
/// siblings has more of them.
fn parts(Entry { key, value, .. }: &Entry, form: &str) -> Result<(String, String), String> {
    let mut splits = value.match_indices('|').map(|(at, _)| (&value[..at], &value[at + 1..]));
    let first = splits.clone().next().filter(|(text, rest)| !text.is_empty() && !rest.is_empty());
    let spaced = splits.find(|(text, rest)| text.ends_with(is_gap) && rest.starts_with(is_gap));
    let (text, rest) = spaced.or(first).ok_or_else(|| format!("expected `{key}: {form}`"))?;
    Ok((text.trim().to_string(), rest.trim().to_string()))
}
