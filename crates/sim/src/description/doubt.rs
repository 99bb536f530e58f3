//! Why a run without a violation does not show that a property holds.

use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;

/// A reason for the verdict *undecided*. Its text follows "because".
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Doubt {
    /// No further event or run can decide it, as when a checker has reached its limit.
    Lasting(&'static str),
    /// The evidence is missing so far, as when no request has been answered.
    Unproven(&'static str),
    /// This node has answered none of its requests, and the network may have lost them.
    Mute(Rc<str>),
    /// An invariant has failed, but a mistake of its own may be the cause. The text says which.
    Unfounded(Rc<str>),
    /// An invariant reads this field of a node, which no node has shown.
    Unshown(Rc<str>),
    /// The same for a field of an object within a shown value.
    UnshownWithin(Rc<str>),
    /// This invariant has neither returned a boolean nor asserted anything.
    Silent(Invariant),
    /// This invariant has returned something that may or may not mean `false`.
    Vague(Invariant),
    /// This invariant has missed a part of what it checks. The text says how, and follows its name.
    Oversight(Invariant, &'static str),
    /// There was no occasion to test the property. Many scenarios give none, so this matters only to
    /// one that expects the property, and to a test that makes its own requests.
    Untested(&'static str),
    /// The same, but it matters only to a scenario that expects the property.
    Unmeasured(&'static str),
}

/// An invariant of the user's code.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Invariant {
    /// True if the scenario gives it. Otherwise the nodes' code declares it.
    pub is_given: bool,
    /// Its name. Empty for the code around the given invariants.
    pub name: Rc<str>,
}

/// The doubts about a property, in one run or in several. Evidence dispels a doubt whether it comes
/// earlier, later or in another run, unless the doubt is [reopened](Doubts::reopen).
#[derive(Clone, Debug, Default)]
pub struct Doubts {
    /// True for each doubt that is dispelled.
    known: Option<Rc<BTreeMap<Doubt, bool>>>,
}

impl Doubts {
    /// Adds a doubt, unless it is dispelled.
    pub fn raise(&mut self, doubt: Doubt) {
        self.record(doubt, false);
    }

    /// Adds a doubt that the evidence so far does not answer.
    pub fn reopen(&mut self, doubt: Doubt) {
        Rc::make_mut(self.known.get_or_insert_default()).insert(doubt, false);
    }

    /// Records the evidence against a doubt.
    pub fn dispel(&mut self, doubt: Doubt) {
        self.record(doubt, true);
    }

    /// Adds the doubts and the evidence of another run.
    pub fn merge(&mut self, other: &Doubts) {
        other.iter().for_each(|(doubt, is_dispelled)| self.record(doubt.clone(), *is_dispelled));
    }

    /// The doubts that remain, the weightiest first.
    pub fn remaining(&self) -> impl Iterator<Item = &Doubt> {
        self.iter().filter(|(_, is_dispelled)| !**is_dispelled).map(|(doubt, _)| doubt)
    }

    /// Those of them that leave every check undecided, whatever it expects.
    pub fn serious(&self) -> impl Iterator<Item = &Doubt> {
        self.remaining().filter(|doubt| !matches!(doubt, Doubt::Untested(_) | Doubt::Unmeasured(_)))
    }

    fn iter(&self) -> impl Iterator<Item = (&Doubt, &bool)> {
        self.known.iter().flat_map(|known| known.iter())
    }

    fn record(&mut self, doubt: Doubt, is_dispelled: bool) {
        let known = self.known.get_or_insert_default();
        if known.get(&doubt).copied() < Some(is_dispelled) {
            Rc::make_mut(known).insert(doubt, is_dispelled);
        }
    }
}

impl fmt::Display for Doubt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Doubt::Lasting(why)
            | Doubt::Unproven(why)
            | Doubt::Untested(why)
            | Doubt::Unmeasured(why) => f.write_str(why),
            Doubt::Unfounded(why) => f.write_str(why),
            Doubt::Unshown(field) => {
                write!(f, "an invariant reads `{field}`, which no node has shown")
            }
            Doubt::UnshownWithin(field) => {
                write!(f, "an invariant reads `.{field}`, which no shown value has had")
            }
            Doubt::Mute(node) => {
                write!(f, "{node} has answered no request, and the network may have lost them")
            }
            Doubt::Silent(Invariant { name, .. }) => write!(
                f,
                "the invariant “{name}” has not returned true or false, and has not given \
                 `console.assert` a condition"
            ),
            Doubt::Oversight(Invariant { name, .. }, how) if name.is_empty() => {
                write!(f, "the top level of the `invariant |` lines {how}")
            }
            Doubt::Oversight(Invariant { name, .. }, how) => {
                write!(f, "the invariant “{name}” {how}")
            }
            Doubt::Vague(Invariant { name, .. }) => write!(
                f,
                "the invariant “{name}” has returned 0, NaN, null or an empty string instead of true or \
                 false"
            ),
        }
    }
}
