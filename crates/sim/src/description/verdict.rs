//! The state of each property.
//!
//! A property keeps only its first finding, because readers ask whether it holds and, if not, since
//! which step and why. A violation is data, never a panic.
//!
//! A property that the run does not promise is *waived*. It is still checked, but a failure is a
//! *breach*, which counts only for a scenario that expects the property. It is promised again when its
//! condition returns. After a breach, it never again reads as holding.
//!
//! A property without a violation is *undecided* while there are [`Doubts`] about it.
//!
//! A lost disk can take the evidence of a violation with it. So a property that needs disks is not
//! promised after one, but is still checked, and a violation that is found counts.
//!
//! A `Sometimes` property can detect a fact that is true of all servers although none knows it,
//! such as a chosen value. The first event that reaches it says so, and has a mark on the scrubber.

use std::rc::Rc;

use super::doubt::Doubts;
use super::info::{Info, PropertyInfo, PropertyKind};
use super::keys::Key;
use interleave_model::types::{NodeId, Time};

/// Why a property that needs disks is not promised.
const LOST_DISK: &str = "a server has lost its disk, after which a violation may go unseen";

/// The state of a run's properties up to now, one for each of [`Info::properties`].
#[derive(Clone, Debug)]
pub struct Verdicts {
    properties: &'static [PropertyInfo],
    found: Vec<Option<Finding>>,
    reservations: Vec<Reservations>,
    step: u64,
    at: Time,
    fresh: bool,
    /// The first fault or given state that the properties do not tolerate, in words.
    excuse: Option<String>,
}

/// Why a property without a violation does not simply hold.
#[derive(Clone, Debug, Default)]
struct Reservations {
    /// Why it is not promised now.
    waiver: Option<&'static str>,
    /// True if a search looks for its violation, so that nothing waives it.
    is_demanded: bool,
    /// The first breach, and why the property was not promised then.
    breach: Option<Rc<(Finding, &'static str)>>,
    /// Which disks are lost that it needs.
    lost_disks: Option<&'static str>,
    doubts: Doubts,
}

/// When a property was first violated or reached, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The step after which it was found.
    pub step: u64,
    /// The virtual time of that step.
    pub at: Time,
    /// The nodes concerned.
    pub nodes: Vec<NodeId>,
    /// The details: `n1 and n3 both lead term 2`.
    pub because: String,
}

/// A property and its state.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct Verdict {
    /// The property.
    pub property: &'static PropertyInfo,
    /// `None`: not violated or not reached so far.
    pub finding: Option<Finding>,
}

impl Verdict {
    /// Returns true for a violated `always` property.
    pub fn broken(&self) -> bool {
        self.property.kind == PropertyKind::Always && self.finding.is_some()
    }
}

impl Verdicts {
    /// Returns the verdicts of a new run.
    pub fn new(info: &Info) -> Verdicts {
        let properties = info.properties;
        let found = vec![None; properties.len()];
        let reservations = vec![Reservations::default(); properties.len()];
        Verdicts { properties, found, reservations, step: 0, at: 0, fresh: false, excuse: None }
    }

    /// Says why a property is not promised from now on, in words that follow "because". With `None`
    /// it is promised again.
    pub fn waive(&mut self, property: impl Key<PropertyInfo>, because: Option<&'static str>) {
        let reservations = &mut self.reservations[property.index()];
        reservations.waiver = because.filter(|_| !reservations.is_demanded);
    }

    /// Lets every breach of the property of that index count as a violation.
    pub fn demand(&mut self, slot: usize) {
        let reservations = &mut self.reservations[slot];
        (reservations.is_demanded, reservations.waiver) = (true, None);
        if let Some(breach) = reservations.breach.take() {
            self.found[slot].get_or_insert_with(|| breach.0.clone());
        }
    }

    /// Records a breach that an exception of the property allows. The property is then shown as not
    /// promised, and other breaches still violate it.
    pub fn allow_breach(&mut self, property: impl Key<PropertyInfo>, because: &'static str) {
        let slot = property.index();
        if self.reservations[slot].is_demanded && self.is_open(slot) {
            self.keep(slot, &[], because.into());
        } else if self.reservations[slot].breach.is_none() {
            self.reservations[slot].breach =
                Some(Rc::new((self.finding(&[], because.into()), because)));
        }
    }

    /// Says which lost disks end the promise of a property. A violation that is found still counts.
    pub fn lack_disks(&mut self, property: impl Key<PropertyInfo>, because: &'static str) {
        self.reservations[property.index()].lost_disks = Some(because);
    }

    /// Returns the doubts about a property, to raise or dispel one.
    pub fn doubts(&mut self, property: impl Key<PropertyInfo>) -> &mut Doubts {
        &mut self.reservations[property.index()].doubts
    }

    /// Why the property of that index is not promised, unless it was violated while it was.
    pub(crate) fn waiver(&self, slot: usize) -> Option<&'static str> {
        let Reservations { waiver, breach, lost_disks, .. } = &self.reservations[slot];
        let then = breach.as_ref().map(|breach| breach.1);
        then.or(*waiver).or(*lost_disks).filter(|_| self.found[slot].is_none())
    }

    /// The first breach of the property of that index, and the doubts about it.
    pub(crate) fn reservations(&self, slot: usize) -> (Option<Finding>, Doubts) {
        let Reservations { breach, doubts, .. } = &self.reservations[slot];
        (breach.as_ref().map(|breach| breach.0.clone()), doubts.clone())
    }

    /// Records that a property of [`properties!`](crate::properties) is violated (or reached, if it
    /// is a `sometimes`). Only the first finding counts, and `because` runs only for that one.
    pub fn report(
        &mut self,
        property: impl Key<PropertyInfo>,
        nodes: &[NodeId],
        because: impl FnOnce() -> String,
    ) {
        let slot = property.index();
        if self.is_open(slot) {
            self.keep(slot, nodes, because());
        }
    }

    /// The same as [`Verdicts::report`] with the property's id, for code that protocols share.
    ///
    /// # Panics
    /// If the protocol declares no such property, which is a bug in the protocol.
    pub fn found(&mut self, id: &str, nodes: &[NodeId], because: impl FnOnce() -> String) {
        if let Some(slot) = self.unfound(id) {
            self.keep(slot, nodes, because());
        }
    }

    /// Returns the index of a property without a finding. Separate from [`Verdicts::found`], which
    /// is inlined at every check.
    #[inline(never)]
    fn unfound(&self, id: &str) -> Option<usize> {
        let at = self.properties.iter().position(|property| property.id == id);
        let slot = at.expect("a declared property");
        self.is_open(slot).then_some(slot)
    }

    /// Returns true if a report on the property of that index becomes its finding or its breach.
    fn is_open(&self, slot: usize) -> bool {
        let Reservations { waiver, breach, .. } = &self.reservations[slot];
        self.found[slot].is_none() && (waiver.is_none() || breach.is_none())
    }

    #[inline(never)]
    fn keep(&mut self, slot: usize, nodes: &[NodeId], mut because: String) {
        if let (Some(excuse), PropertyKind::Always) = (&self.excuse, self.properties[slot].kind) {
            because = format!("{because}; {excuse}");
        }
        let finding = self.finding(nodes, because);
        match self.reservations[slot].waiver {
            Some(waiver) => self.reservations[slot].breach = Some(Rc::new((finding, waiver))),
            None => (self.found[slot], self.fresh) = (Some(finding), true),
        }
    }

    fn finding(&self, nodes: &[NodeId], because: String) -> Finding {
        Finding { step: self.step, at: self.at, nodes: nodes.to_vec(), because }
    }

    /// Every property with its state.
    pub fn all(&self) -> Vec<Verdict> {
        let pairs = self.properties.iter().zip(&self.found);
        pairs.map(|(property, finding)| Verdict { property, finding: finding.clone() }).collect()
    }

    /// Returns true if any `always` property is violated.
    pub fn any_broken(&self) -> bool {
        self.properties
            .iter()
            .zip(&self.found)
            .any(|(property, finding)| property.kind == PropertyKind::Always && finding.is_some())
    }

    /// Lets later violations name a fault or a given state that no property tolerates.
    pub(crate) fn excuse(&mut self, fault: String) {
        self.excuse.get_or_insert(fault);
    }

    /// Gives up the `always` properties that need disks: those with these ids, or all.
    pub(crate) fn lose_disk(&mut self, needs_disks: Option<&[&str]>) {
        for (property, reservations) in self.properties.iter().zip(&mut self.reservations) {
            if property.kind == PropertyKind::Always
                && needs_disks.is_none_or(|ids| ids.contains(&property.id))
            {
                reservations.lost_disks = Some(LOST_DISK);
            }
        }
    }

    /// Sets the step that is checked next.
    pub(crate) fn begin(&mut self, step: u64, at: Time) {
        self.fresh &= self.step == step;
        self.step = step;
        self.at = at;
    }

    /// The properties of a kind that were first found at that step, which must be the last one, by
    /// their index in [`Info::properties`].
    pub(crate) fn fresh(&self, kind: PropertyKind, step: u64) -> Vec<u32> {
        let mut places = Vec::new();
        if self.fresh && self.step == step {
            for (place, (property, finding)) in self.properties.iter().zip(&self.found).enumerate()
            {
                let now = finding.as_ref().is_some_and(|finding| finding.step == step);
                if property.kind == kind && now {
                    places.push(place as u32);
                }
            }
        }
        places
    }
}
