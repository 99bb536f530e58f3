//! What a step says about its picture: the things to show and to hide, the marks in its texts, and its
//! beats.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use super::beat::{Beat, Phase};
use super::practice::solve;
use super::{Exercise, Step, Suggestion, Task};
use interleave_exercise::practice::{Proof, Trial};
use interleave_model::types::Time;
use interleave_scenario::staging::{Marking, Phrase, Staging};
use interleave_scenario::thing::{Thing, Things};

/// The directions of one step, as they are written. Their words belong to the step's scenario.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Direction {
    /// The lines `show` and `hide` of the `stage` block.
    pub(crate) orders: Vec<Order>,
    /// What is hidden until the task is answered.
    pub(crate) withheld: Vec<Order>,
    /// The marks of the question, the goal, and a text without beats.
    pub(crate) marks: Vec<Marking>,
    /// The marks of the explanation.
    pub(crate) proofs: Vec<Marking>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) beats: Vec<Beat>,
    /// The buttons of an exercise that a tap on a node offers: the word of the node, and the label.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) taps: Vec<(String, String)>,
    /// What is played after the answer, if its task is a generated problem.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[doc(hidden)]
    pub proof: Option<Proof>,
}

/// A word after `show` or `hide`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[doc(hidden)]
pub struct Order {
    pub shown: bool,
    pub word: String,
    /// True if it is in quotes.
    pub is_title: bool,
}

impl Direction {
    /// Returns true if the step leaves its picture to the layout.
    pub fn is_empty(&self) -> bool {
        *self == Direction::default()
    }

    /// Returns the directions while the task is open, or once it is answered. The things of the
    /// explanation have their room from the start, so that the picture stays where it is.
    pub fn staging(&self, things: &Things<'_>, is_answered: bool) -> Result<Staging, String> {
        self.staging_in(things, if is_answered { Phase::Answered } else { Phase::Open })
    }

    /// The same for any phase. The phases before the answer differ only in what they light.
    #[doc(hidden)]
    pub fn staging_in(&self, things: &Things<'_>, phase: Phase) -> Result<Staging, String> {
        let phrases = read(self.all_marks(), things)?;
        let mut staging = Staging::default();
        staging.hides_flaws = true;
        let obey = |staging: &mut Staging, orders: &[Order]| {
            orders.iter().try_for_each(|Order { shown, word, is_title }| {
                staging.orders.push((*shown, things.order(*shown, word, *is_title)?));
                Ok::<(), String>(())
            })
        };
        obey(&mut staging, &self.orders)?;
        let marked = || phrases.iter().flat_map(|phrase| &phrase.things);
        // A mark on a line of all cards leaves it hidden on a card that the step has singled out.
        let is_exception = |(shown, thing): &&(bool, Thing)| {
            let is_marked = marked().any(|it| (it.node, it.part) == (thing.node, thing.part));
            !shown && thing.node.is_some() && !is_marked
        };
        let exceptions = Vec::from_iter(staging.orders.iter().filter(is_exception).cloned());
        staging.orders.extend(marked().map(|thing| (true, thing.clone())).chain(exceptions));
        if phase != Phase::Answered {
            obey(&mut staging, &self.withheld)?;
        }
        let lit: &[Marking] = match phase {
            Phase::Beat(beat) => self.beats.get(beat).map_or(&[], |beat| &beat.marks),
            Phase::Open => &self.marks,
            Phase::Answered => &self.proofs,
        };
        staging.phrases = read(lit, things)?;
        Ok(staging)
    }

    /// The beats of the step; none if its text is shown at once.
    #[doc(hidden)]
    pub fn beats(&self) -> &[Beat] {
        &self.beats
    }

    /// Returns true if the step has pages: its beats, and then its task alone.
    #[doc(hidden)]
    pub fn is_told(&self) -> bool {
        !self.beats.is_empty() || self.proof.is_some()
    }

    /// The time that passes during a beat of `step`.
    #[doc(hidden)]
    pub fn span(&self, step: &Step, beat: usize) -> Range<Time> {
        let after = |count: usize| {
            self.beats.iter().take(count).rev().find_map(|it| it.play_to).unwrap_or(step.at)
        };
        after(beat)..after(beat + 1)
    }

    /// The phases through which the reader pages in `step`, in order.
    #[doc(hidden)]
    pub fn pages(&self, step: &Step) -> Vec<Phase> {
        let has_own_page = self.beats.is_empty() || step.task != Task::Read;
        (0..self.beats.len()).map(Phase::Beat).chain(has_own_page.then_some(Phase::Open)).collect()
    }

    /// Returns the run that decides on an answer to the problem of `step`: on its first mistake, or
    /// else on its first item. `None` if the step's own run decides.
    #[doc(hidden)]
    pub fn trial(&self, step: &Step, answer: Option<usize>) -> Option<&Trial> {
        let trials = &self.proof.as_ref().filter(|proof| !proof.trials.is_empty())?.trials;
        let right = solve(&step.blank()?, &step.scenario).ok()?;
        let mistakes = answer.unwrap_or(right) ^ right;
        trials.get(if mistakes == 0 { right } else { mistakes }.trailing_zeros() as usize)
    }

    /// The marks of all texts of the step.
    pub(crate) fn all_marks(&self) -> impl Iterator<Item = &Marking> {
        self.beats.iter().flat_map(|beat| &beat.marks).chain(&self.marks).chain(&self.proofs)
    }

    /// The buttons of an exercise that no node offers.
    #[doc(hidden)]
    pub fn buttons<'a>(&self, exercise: &'a Exercise) -> Vec<&'a Suggestion> {
        let is_tapped = |button: &Suggestion| self.taps.iter().any(|(_, it)| *it == button.text);
        exercise.actions.iter().filter(|button| !is_tapped(button)).collect()
    }

    /// The other buttons, each with the word of its node.
    #[doc(hidden)]
    pub fn taps(&self, exercise: &Exercise) -> Vec<(String, Suggestion)> {
        let button = |(node, label): &(String, String)| {
            Some((node.clone(), exercise.actions.iter().find(|it| it.text == *label)?.clone()))
        };
        self.taps.iter().filter_map(button).collect()
    }
}

fn read<'a>(
    marks: impl IntoIterator<Item = &'a Marking>,
    things: &Things<'_>,
) -> Result<Vec<Phrase>, String> {
    marks.into_iter().map(|mark| mark.read(things)).collect()
}
