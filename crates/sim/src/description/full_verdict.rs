//! The state of a property, and whether the run promises it.

use std::ops::Deref;

use super::doubt::{Doubt, Doubts};
use super::info::{PropertyInfo, PropertyKind};
use super::setup::ClientRules;
use super::verdict::{Finding, Verdict};

/// Why a property that needs idempotency keys is not promised.
pub(crate) const WITHOUT_KEYS: &str = "the clients repeat requests without an idempotency key";

/// A property and its state.
///
/// Besides the fields below, it has these by dereferencing: the `property`; the `finding`, once the
/// property is violated or reached; and `broken()`, which is true for a violated `always` property.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct FullVerdict {
    /// The part that every release knows.
    #[doc(hidden)]
    pub verdict: Verdict,
    /// False if the run gives the property up. Its violation is then no failure of a check, and no
    /// finding of fuzzing.
    pub is_promised: bool,
    /// Why it is not promised, in words that follow "because".
    pub waiver: Option<&'static str>,
    /// Its first failure while it was not promised, which is no finding.
    pub breach: Option<Finding>,
    /// Why the run does not show that it holds.
    pub doubts: Doubts,
}

impl FullVerdict {
    /// The verdict on a property that is promised.
    pub fn new(verdict: Verdict) -> FullVerdict {
        FullVerdict {
            verdict,
            is_promised: true,
            waiver: None,
            breach: None,
            doubts: Doubts::default(),
        }
    }

    /// Returns its state: `holds`, `violated`, `undecided` or `not promised`; for a `sometimes`
    /// property, `reached` or `not yet`.
    pub fn state(&self) -> &'static str {
        match (self.property.kind, &self.finding) {
            (PropertyKind::Always, Some(_)) => "violated",
            (PropertyKind::Always, None) if self.doubt().is_some() => "undecided",
            (PropertyKind::Always, None) if self.is_promised => "holds",
            (PropertyKind::Always, None) => "not promised",
            (PropertyKind::Sometimes, Some(_)) => "reached",
            (PropertyKind::Sometimes, None) => "not yet",
        }
    }

    /// Returns why the property is undecided, if it is.
    pub fn doubt(&self) -> Option<&Doubt> {
        self.doubts.serious().next().filter(|_| self.finding.is_none())
    }

    /// Says that the property is undecided and why, if that is so.
    pub fn undecided(&self) -> Option<String> {
        Some(format!("{} is undecided, because {}", self.property.id, self.doubt()?))
    }

    /// Returns its first failure, promised or not.
    pub fn failure(&self) -> Option<&Finding> {
        self.breach.as_ref().or(self.finding.as_ref())
    }

    /// Says that the property is not promised and why, if that is so.
    pub fn not_promised(&self) -> Option<String> {
        Some(format!("{} is not promised, because {}", self.property.id, self.waiver?))
    }

    /// Returns true for a violated property that the run promises.
    pub fn breaks_promise(&self) -> bool {
        self.is_promised && self.broken()
    }

    /// Returns the part that a [`Verdict`] holds.
    #[doc(hidden)]
    pub fn into_released(self) -> Verdict {
        self.verdict
    }
}

impl Deref for FullVerdict {
    type Target = Verdict;

    fn deref(&self) -> &Verdict {
        &self.verdict
    }
}

/// Returns false for a property that needs idempotency keys, if the clients send none.
#[doc(hidden)]
pub fn is_promised(property: &PropertyInfo, needs_keys: &[&str], clients: ClientRules) -> bool {
    clients.key || !needs_keys.contains(&property.id)
}
