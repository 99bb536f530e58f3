//! Looks at the drawing of a step on every screen, and reports where it lacks what the step names.
//!
//! The author gets advice if
//!
//! - a shown or marked thing is not drawn, is smaller than 12 px, or is cut off or covered;
//! - marked words contain a number that their thing does not show;
//! - the `why` of a prediction marks nothing that is new after the answer;
//! - a `why` contains a number that is not on the stage, in an earlier text or in the scenario.

use super::beat::Phase;
use super::moment::Moment;
use super::problem::Problem;
use super::results::untagged;
use super::{FullLesson, Step, Task, telling};
use interleave_draw::lights::{Leaf, Leaves};
use interleave_draw::scale::{SMALLEST, decimal};
use interleave_draw::{Area, Drawing, fixed};
use interleave_scenario::staging::{Phrase, SEE};
use interleave_scenario::thing::{Part, Thing, Things};
use interleave_sim::info::StagePart;

pub use super::screens::{SCREENS, Screen};

/// Words before a number that allow it to differ from the stage's by [`ROUGHLY`].
const VAGUE: [&str; 6] = ["about", "almost", "nearly", "over", "roughly", "than"];
/// A fifth.
const ROUGHLY: f64 = 0.2;

/// Returns the problems of a step's picture. A word that names nothing is an error, and the rest advice.
/// A step without directions has none.
pub fn review(lesson: &FullLesson, place: usize) -> Vec<Problem> {
    let Some(step) = lesson.steps.get(place) else { return Vec::new() };
    if has_unread_mark(step) {
        let what = "a mark is shown as text; write it as [words](see:THING,THING \"words\")";
        return vec![Problem::advice(step.line, what.to_string())];
    }
    if lesson.direction(place).is_empty() {
        return Vec::new();
    }
    advice(lesson, place, step).unwrap_or_else(|message| vec![Problem::error(step.line, message)])
}

fn advice(lesson: &FullLesson, place: usize, step: &Step) -> Result<Vec<Problem>, String> {
    let mut all = Vec::new();
    for (index, beat) in lesson.direction(place).beats.iter().enumerate() {
        let mut moment = Moment::at(lesson, place, Phase::Beat(index))?;
        all.extend(on_screens(beat.line, |screen| {
            let drawing = moment.stage(size(step, screen), screen.presenting);
            Sight::of(&drawing).unmarked(&moment.staging.phrases)
        }));
    }
    all.extend(at_rest(lesson, place, step)?);
    all.extend(telling::review(lesson, place)?);
    Ok(all)
}

fn size(step: &Step, screen: &Screen) -> (f64, f64) {
    match step.task {
        Task::Explore(_) => (screen.stage.0, screen.in_free_play),
        _ => screen.stage,
    }
}

/// Returns each finding once, with the screens on which it is made unless that is all of them.
fn on_screens(line: usize, mut look: impl FnMut(&Screen) -> Vec<String>) -> Vec<Problem> {
    let mut all: Vec<(String, Vec<&str>)> = Vec::new();
    for screen in &SCREENS {
        for what in look(screen) {
            match all.iter_mut().find(|(known, _)| *known == what) {
                Some((_, screens)) if screens.contains(&screen.name) => {}
                Some((_, screens)) => screens.push(screen.name),
                None => all.push((what, vec![screen.name])),
            }
        }
    }
    let advice = |(what, screens): (String, Vec<&str>)| match screens.len() {
        count if count == SCREENS.len() => Problem::advice(line, what),
        _ => Problem::advice(line, format!("{what} {}", screens.join(", "))),
    };
    all.into_iter().map(advice).collect()
}

/// Returns true if something that was meant as a mark is no link of Markdown.
fn has_unread_mark(step: &Step) -> bool {
    let task: &[&String] = match &step.task {
        Task::Predict(it) => &[&it.question, &it.why],
        Task::Exercise(it) => &[&it.goal, &it.why],
        Task::Read | Task::Explore(_) => &[],
    };
    task.iter().chain([&&step.html]).any(|html| html.contains(&["](", SEE].concat()))
}

/// Looks at the picture where the step waits, and after its answer.
fn at_rest(lesson: &FullLesson, place: usize, step: &Step) -> Result<Vec<Problem>, String> {
    let why = match &step.task {
        Task::Predict(prediction) => Some(&prediction.why),
        Task::Exercise(it) if !it.moves.is_empty() || !it.solution.is_empty() => Some(&it.why),
        _ => None,
    };
    let mut open = Moment::at(lesson, place, Phase::Open)?;
    let mut answered = why.map(|_| Moment::of(lesson, place, true)).transpose()?;
    // What a beat or the explanation marks need not be there at other times.
    let (direction, things) = (lesson.direction(place), Things::of(&open.scenario));
    let marks = direction.beats.iter().flat_map(|beat| &beat.marks);
    let told = Vec::from_iter(marks.filter_map(|mark| mark.read(&things).ok()));
    let proofs = answered.iter().flat_map(|it| &it.staging.phrases);
    let passing = Vec::from_iter(told.iter().chain(proofs).cloned());
    Ok(on_screens(step.line, |screen| {
        let size = size(step, screen);
        let drawing = open.stage(size, screen.presenting);
        let before = Sight::of(&drawing);
        let mut found = before.lacks(&open, &passing);
        if let Some((answered, why)) = answered.as_mut().zip(why) {
            let drawing = answered.stage(size, screen.presenting);
            let after = Sight::of(&drawing);
            let lacks = after.lacks(answered, &told).into_iter();
            found.extend(lacks.map(|what| format!("after the answer, {what}")));
            found.extend(after.unread_numbers(&untagged(why), &given(lesson, place)));
            if matches!(step.task, Task::Predict(_)) && direction.proof.is_none() {
                found.extend(given_away(&answered.staging.phrases, &before, &after));
            }
        }
        found
    }))
}

/// Complains unless the explanation of a prediction marks something that was not to be seen before.
fn given_away(proofs: &[Phrase], before: &Sight<'_>, after: &Sight<'_>) -> Option<String> {
    let mut things = proofs.iter().flat_map(|phrase| &phrase.things);
    let what = match things.any(|thing| before.words(thing) != after.words(thing)) {
        true => return None,
        false if proofs.is_empty() => "mark in the `why` what the picture shows of the answer",
        false => "all that the `why` marks is drawn while the prediction is open",
    };
    Some(what.to_string())
}

/// The numbers that a reader has been told by the time of a step's answer, or that the scenario sets.
fn given(lesson: &FullLesson, place: usize) -> Vec<f64> {
    let step = &lesson.steps[place];
    let mut texts: Vec<&str> = lesson.steps[..=place].iter().map(|it| &*it.html).collect();
    match &step.task {
        Task::Predict(prediction) => texts.push(&prediction.question),
        Task::Exercise(exercise) => {
            texts.push(&exercise.goal);
            texts.extend(exercise.actions.iter().map(|button| &*button.text));
        }
        Task::Read | Task::Explore(_) => {}
    }
    let is_setting = |line: &&str| {
        !["say ", "seed ", "until ", "interleave "].iter().any(|it| line.starts_with(it))
    };
    let settings = step.scenario.lines().filter(is_setting).flat_map(numbers);
    let told = texts.into_iter().flat_map(|html| numbers(&untagged(html)));
    told.chain(settings).map(|number| number.value).collect()
}

/// A number in a text.
struct Number {
    value: f64,
    is_vague: bool,
}

impl Number {
    /// Returns true if it is one of some values, perhaps in seconds instead of milliseconds.
    fn is_among(&self, values: &[f64]) -> bool {
        let slack = self.value * if self.is_vague { ROUGHLY } else { 1e-9 };
        let mut all = values.iter().flat_map(|value| [*value, value * 1e3, value / 1e3]);
        all.any(|value| (value - self.value).abs() <= slack)
    }
}

/// Returns the numbers of a text. Digits in a name, such as `n1`, are none.
fn numbers(text: &str) -> Vec<Number> {
    let (mut all, mut before) = (Vec::new(), "");
    for word in text.split(|it: char| !it.is_alphanumeric() && !matches!(it, '.' | ',')) {
        // A comma separates thousands, or the entries of a vector.
        let is_grouped =
            word.trim_end_matches(['.', ',']).split(',').skip(1).all(|it| it.len() == 3);
        let word_in_full = if is_grouped { word.replace(',', "") } else { word.to_string() };
        for part in word_in_full.split(',').flat_map(|part| part.split("..")) {
            let end = part.find(|it: char| !it.is_ascii_digit() && it != '.').unwrap_or(part.len());
            let is_vague = VAGUE.iter().any(|vague| vague.eq_ignore_ascii_case(before));
            let value = decimal(part[..end].trim_end_matches('.'));
            all.extend(value.map(|value| Number { value, is_vague }));
        }
        before = if word.is_empty() { before } else { word };
    }
    all
}

/// A drawing as a reader sees it.
struct Sight<'a> {
    leaves: Leaves<'a>,
    bounds: Area,
}

impl<'a> Sight<'a> {
    fn of(drawing: &'a Drawing) -> Sight<'a> {
        let bounds = Area::new(drawing.width, drawing.height).grown(1.0);
        Sight { leaves: Leaves::of(&drawing.elements, None), bounds }
    }

    /// Returns what is wrong with the things of a moment. Those that only some `passing` phrases
    /// mark need not be there.
    fn lacks(&self, moment: &Moment, passing: &[Phrase]) -> Vec<String> {
        let Moment { staging, run, .. } = moment;
        let is_marked =
            |phrases: &[Phrase], thing| phrases.iter().any(|it| it.things.contains(thing));
        let mut found = Vec::new();
        for thing in staging.shown().filter(|thing| !is_marked(&staging.phrases, thing)) {
            // Messages, notices and tallies come and go, and so do the words that an earlier text has marked.
            let is_lasting = thing.text.is_empty()
                && !matches!(
                    thing.part,
                    Part::Messages(_) | Part::Violation | Part::Quorum | Part::Past
                );
            let is_stamp = staging.wants(None, Part::Picture(StagePart::SpaceTime)) == Some(true)
                && matches!(thing.part, Part::Topic(_));
            if is_lasting && !is_marked(passing, thing) && !is_stamp {
                let owner = thing.node.map(|node| format!("{}.", run.cast().name(node)));
                let name = format!("`{}{}`", owner.unwrap_or_default(), thing.part.word());
                found.extend(self.flaw(thing).map(|flaw| format!("{name} {flaw}")));
            }
        }
        found.extend(self.unmarked(&staging.phrases));
        found
    }

    /// Returns what is wrong with the things that some phrases mark.
    fn unmarked(&self, phrases: &[Phrase]) -> Vec<String> {
        let mut found = Vec::new();
        for Phrase { words, things, .. } in phrases {
            let flaw = things.iter().find_map(|thing| self.flaw(thing));
            found.extend(flaw.map(|flaw| format!("what “{words}” marks {flaw}")));
            let said =
                things.iter().flat_map(|thing| self.words(thing)).collect::<Vec<_>>().join(" ");
            let values: Vec<f64> = numbers(&said).iter().map(|number| number.value).collect();
            let named = numbers(words);
            if flaw.is_none() && !named.is_empty() && !named.iter().any(|it| it.is_among(&values)) {
                found.push(format!("“{words}” marks a thing that says “{said}”"));
            }
        }
        found
    }

    /// Says why a reader cannot see a thing, if that is so.
    fn flaw(&self, thing: &Thing) -> Option<&'static str> {
        if matches!(thing.part, Part::Slider(_)) {
            return None;
        }
        let leaves: Vec<usize> = self.leaves.find(thing).concat();
        let texts = || leaves.iter().filter_map(|it| Some((*it, self.leaves.0[*it].text?)));
        let is_picture = matches!(thing.part, Part::Picture(part) if part.panel().is_some());
        let is_blank = |(_, (words, _)): (_, (&str, _))| {
            words == "empty" || words.ends_with(": nothing yet") || words == thing.part.word()
        };
        Some(match () {
            () if leaves.is_empty() => "is not drawn",
            () if is_picture && texts().all(is_blank) => "is empty",
            () if texts().any(|(_, (_, size))| size < SMALLEST - 0.05) => "is smaller than 12 px",
            () if texts().any(|(index, _)| !self.is_inside(index)) => "is cut off",
            () if texts().any(|(index, _)| self.is_covered(index)) => "is covered",
            () => return None,
        })
    }

    fn is_inside(&self, index: usize) -> bool {
        let area = self.leaves.0[index].area;
        self.bounds.contains(area.at)
            && self.bounds.contains(area.at.moved(area.width, area.height))
    }

    /// Returns true if another text, or a solid shape in front, overlaps a text.
    fn is_covered(&self, index: usize) -> bool {
        let area = self.leaves.0[index].area.grown(-1.5);
        let covers = |(other, leaf): (usize, &Leaf<'_>)| {
            let is_in_the_way =
                other != index && leaf.text.is_some() || other > index && leaf.is_opaque;
            is_in_the_way && leaf.area.meets(area)
        };
        self.leaves.0.iter().enumerate().any(covers)
    }

    /// The words of a thing. Those of a node are all that its card says.
    fn words(&self, thing: &Thing) -> Vec<&str> {
        match thing.node.filter(|_| thing.part == Part::Whole && thing.text.is_empty()) {
            Some(node) => self.leaves.of_node(node).filter_map(|it| Some(it.text?.0)).collect(),
            None => {
                let leaves = self.leaves.find(thing).concat().into_iter();
                leaves.filter_map(|index| Some(self.leaves.0[index].text?.0)).collect()
            }
        }
    }

    /// Names the numbers of an explanation that are neither given nor drawn.
    fn unread_numbers(&self, why: &str, given: &[f64]) -> Vec<String> {
        let texts = self.leaves.0.iter().filter_map(|leaf| leaf.text);
        let drawn = texts.flat_map(|(words, _)| numbers(words)).map(|number| number.value);
        let known: Vec<f64> = drawn.chain(given.iter().copied()).collect();
        let unread = numbers(why).into_iter().filter(|number| !number.is_among(&known));
        unread
            .map(|it| format!("the {} of the `why` is not on the stage", fixed(it.value)))
            .collect()
    }
}
