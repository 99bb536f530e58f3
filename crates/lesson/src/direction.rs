//! What a step says about its picture: the things to show and to hide, and the marks in its texts.

use serde::{Deserialize, Serialize};

use interleave_scenario::staging::{Marking, Staging};
use interleave_scenario::thing::{Thing, Things};

/// The directions of one step, as they are written. Their words belong to the step's scenario.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Direction {
    /// The lines `show` and `hide` of the `stage` block.
    pub(crate) orders: Vec<Order>,
    /// What is hidden until the task is answered.
    pub(crate) withheld: Vec<Order>,
    /// The marks of the text, the question and the goal.
    pub(crate) marks: Vec<Marking>,
    /// The marks of the explanation.
    pub(crate) proofs: Vec<Marking>,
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
        let read = |marks: &[Marking]| -> Result<Vec<_>, String> {
            marks.iter().map(|mark| mark.read(things)).collect()
        };
        let (marks, proofs) = (read(&self.marks)?, read(&self.proofs)?);
        let mut staging = Staging::default();
        let obey = |staging: &mut Staging, orders: &[Order]| {
            orders.iter().try_for_each(|Order { shown, word, is_title }| {
                staging.orders.push((*shown, things.order(*shown, word, *is_title)?));
                Ok::<(), String>(())
            })
        };
        obey(&mut staging, &self.orders)?;
        let marked = || marks.iter().chain(&proofs).flat_map(|phrase| &phrase.things);
        // A mark on a line of all cards leaves it hidden on a card that the step has singled out.
        let is_exception = |(shown, thing): &&(bool, Thing)| {
            let is_marked = marked().any(|it| (it.node, it.part) == (thing.node, thing.part));
            !shown && thing.node.is_some() && !is_marked
        };
        let exceptions = Vec::from_iter(staging.orders.iter().filter(is_exception).cloned());
        staging.orders.extend(marked().map(|thing| (true, thing.clone())).chain(exceptions));
        if !is_answered {
            obey(&mut staging, &self.withheld)?;
        }
        staging.phrases = if is_answered { proofs } else { marks };
        Ok(staging)
    }
}
