//! The fenced blocks of a step: `stage`, `predict`, `exercise` and `explore`.

use super::markup::inline;
use super::{Entry, at, entries, unknown};
use crate::lesson::direction::{Direction, Order};
use crate::lesson::{
    Answers, Choice, Exercise, Failure, Prediction, Step, Suggestion, Task, WrongAttempt,
};
use crate::protocols::Family;
use crate::scenario::action::VERBS;
use crate::scenario::lex::lex;
use crate::scenario::units::read_time;
use crate::types::Time;

const STAGE_KEYS: &[&str] = &["at", "play to", "show", "hide", "fact"];
const PREDICT_KEYS: &[&str] =
    &["question", "run to", "choice", "why not", "server", "hide", "why", "fact"];
const EXERCISE_KEYS: &[&str] = &[
    "goal",
    "done when",
    "and",
    "fails when",
    "without",
    "faults",
    "try",
    "moves",
    "wrong",
    "hint",
    "solution",
    "hide",
    "why",
    "fact",
];

/// The maximum number of actions of a button, and of buttons in a list of moves.
const PARTS_MAX: usize = 30;

/// Counts the lines of a block that cost a check or a replay each.
pub fn count_checks(block: &str) -> usize {
    let keys = block.lines().filter_map(|line| Some(line.split_once(':')?.0.trim()));
    keys.filter(|key| ["fact", "choice", "and", "fails when", "wrong"].contains(key)).count()
}

/// Adds what a block says to its step. `line` is the first line of the block's text.
pub fn read_block(
    (step, direction): (&mut Step, &mut Direction),
    kind: &str,
    block: &str,
    line: usize,
    family: Family,
) -> Result<(), String> {
    let entries = entries(block, line)?;
    match kind {
        "stage" => read_stage(step, direction, entries)?,
        "predict" => step.task = Task::Predict(read_prediction(entries, line, family, direction)?),
        "exercise" => step.task = Task::Exercise(read_exercise(entries, family, direction)?),
        _ => {
            let buttons = entries.into_iter().map(|(line, key, value)| match key {
                "try" => button(line, value),
                _ => Err(at(line, &unknown(key, &["try"]))),
            });
            step.task = Task::Explore(buttons.collect::<Result<_, _>>()?);
        }
    }
    Ok(())
}

fn read_stage(
    step: &mut Step,
    direction: &mut Direction,
    entries: Vec<Entry<'_>>,
) -> Result<(), String> {
    for (line, key, value) in entries {
        match key {
            "at" => step.at = time(line, value)?,
            "play to" => step.play_to = Some(time(line, value)?),
            "show" | "hide" => direction.orders.extend(orders(line, value, key == "show")?),
            "fact" => step.facts.push(value.to_string()),
            _ => return Err(at(line, &unknown(key, STAGE_KEYS))),
        }
    }
    Ok(())
}

fn read_prediction(
    entries: Vec<Entry<'_>>,
    first: usize,
    family: Family,
    direction: &mut Direction,
) -> Result<Prediction, String> {
    let (mut question, mut why, mut until) = (String::new(), String::new(), None);
    let (mut choices, mut server, mut facts) = (Vec::new(), None, Vec::new());
    for (line, key, value) in entries {
        match key {
            "question" => question = inline(value, family, Some(&mut direction.marks)),
            "run to" => until = Some(time(line, value)?),
            "choice" => {
                let (text, when) = parts(line, value)?;
                choices.push(Choice { text, when, why_not: String::new() });
            }
            "why not" => {
                let choice =
                    choices.last_mut().ok_or_else(|| at(line, "`why not` follows a `choice`"))?;
                choice.why_not = inline(value, family, None);
            }
            "server" => server = Some(value.to_string()),
            "hide" => direction.withheld.extend(orders(line, value, false)?),
            "why" => why = inline(value, family, Some(&mut direction.proofs)),
            "fact" => facts.push(value.to_string()),
            _ => return Err(at(line, &unknown(key, PREDICT_KEYS))),
        }
    }

    let until = until.ok_or_else(|| at(first, "`run to: TIME` is missing"))?;
    let answers = match (server, choices.len()) {
        (Some(condition), 0) => Answers::Server(condition),
        (None, 2..) => Answers::Choices(choices),
        _ => return Err(at(first, "expected at least two `choice` lines, or one `server` line")),
    };
    Ok(Prediction { question, until, answers, why, facts })
}

fn read_exercise(
    entries: Vec<Entry<'_>>,
    family: Family,
    direction: &mut Direction,
) -> Result<Exercise, String> {
    let mut exercise = Exercise::default();
    // The buttons come first, because other lines name them.
    for &(line, _, value) in entries.iter().filter(|(_, key, _)| *key == "try") {
        exercise.actions.push(button(line, value)?);
    }

    for (line, key, value) in entries {
        match key {
            "goal" => exercise.goal = inline(value, family, Some(&mut direction.marks)),
            "done when" => exercise.done_when = value.to_string(),
            "and" => exercise.also.push(value.to_string()),
            "fails when" => {
                let (text, when) = parts(line, value)?;
                exercise.fails_when.push(Failure { text, when });
            }
            "without" => {
                for verb in value.split([',', ' ']).filter(|verb| !verb.is_empty()) {
                    if !VERBS.contains(&verb) {
                        return Err(at(line, &unknown(verb, VERBS)));
                    }
                    exercise.without.push(verb.to_string());
                }
            }
            "faults" => {
                let most = value.parse().map_err(|_| at(line, "`faults` needs a whole number"))?;
                exercise.faults_max = Some(most);
            }
            "try" => {}
            "moves" => exercise.moves = labels(line, value, &exercise.actions)?,
            "wrong" => {
                let (moves, why) = parts(line, value)?;
                let moves = labels(line, &moves, &exercise.actions)?;
                exercise.wrong.push(WrongAttempt { moves, why: inline(&why, family, None) });
            }
            "hint" => exercise.hints.push(inline(value, family, None)),
            "solution" => exercise.solution.push(value.to_string()),
            "hide" => direction.withheld.extend(orders(line, value, false)?),
            "why" => exercise.why = inline(value, family, Some(&mut direction.proofs)),
            "fact" => exercise.facts.push(value.to_string()),
            _ => return Err(at(line, &unknown(key, EXERCISE_KEYS))),
        }
    }
    Ok(exercise)
}

/// Reads the words after `show` or `hide`.
fn orders(line: usize, value: &str, shown: bool) -> Result<Vec<Order>, String> {
    let lexed = lex(value);
    if let Some(fault) = lexed.fault {
        return Err(at(line, fault.message));
    }
    let words = lexed.tokens.iter().map(|token| Order {
        shown,
        word: token.text.trim_end_matches(',').to_string(),
        is_title: token.quoted,
    });
    match words.filter(|order| !order.word.is_empty()).collect::<Vec<_>>() {
        orders if (1..=PARTS_MAX).contains(&orders.len()) => Ok(orders),
        _ => Err(at(line, &format!("expected 1 to {PARTS_MAX} things of the stage, such as `n1`"))),
    }
}

fn time(line: usize, value: &str) -> Result<Time, String> {
    read_time(value).map_err(|error| at(line, &error))
}

fn button(line: usize, value: &str) -> Result<Suggestion, String> {
    let (text, action) = parts(line, value)?;
    let button = Suggestion { text, action };
    check_parts(line, button.parts())?;
    Ok(button)
}

/// Reads labels of buttons, separated by `;`.
fn labels(line: usize, value: &str, buttons: &[Suggestion]) -> Result<Vec<String>, String> {
    check_parts(line, value.split(';'))?;
    let known: Vec<&str> = buttons.iter().map(|button| button.text.as_str()).collect();
    let labels = value.split(';').map(str::trim).map(|label| match known.contains(&label) {
        true => Ok(label.to_string()),
        false => Err(at(line, &format!("no `try` line has the label `{label}`"))),
    });
    labels.collect()
}

fn check_parts<'a>(line: usize, mut parts: impl Iterator<Item = &'a str>) -> Result<(), String> {
    match parts.nth(PARTS_MAX) {
        Some(_) => Err(at(line, &format!("a list with `;` has at most {PARTS_MAX} parts"))),
        None => Ok(()),
    }
}

/// Splits `text | condition` at the first bar. A partition or a list of siblings has more of them.
fn parts(line: usize, value: &str) -> Result<(String, String), String> {
    let (text, rest) = value.split_once(" | ").ok_or_else(|| at(line, "expected `text | …`"))?;
    Ok((text.trim().to_string(), rest.trim().to_string()))
}
