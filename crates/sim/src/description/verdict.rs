//! The state of each property.
//!
//! A property keeps only its first finding, because readers ask whether it holds and, if not, since
//! which step and why. A violation is data, never a panic.
//!
//! A property that the run does not promise is *waived*. It gets no finding, and counts again when
//! its condition returns. If it failed meanwhile, it never again reads as holding.
//!
//! A lost disk can take the evidence of a violation with it. So a property that needs disks is not
//! promised after one, but is still checked, and a violation that is found counts.
//!
//! A `Sometimes` property can detect a fact that is true of all servers although none knows it,
//! such as a chosen value. The first event that reaches it says so, and has a mark on the scrubber.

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
    waivers: Vec<Waiver>,
    step: u64,
    at: Time,
    fresh: bool,
    /// The first fault that the properties do not tolerate, in words.
    excuse: Option<String>,
}

/// Why a property is not promised.
#[derive(Clone, Copy, Debug, Default)]
struct Waiver {
    now: Option<&'static str>,
    /// The reason at the first time at which it failed without being promised.
    used: Option<&'static str>,
    /// True once a disk is lost that it needs.
    lacks_disk: bool,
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
        let waivers = vec![Waiver::default(); properties.len()];
        Verdicts { properties, found, waivers, step: 0, at: 0, fresh: false, excuse: None }
    }

    /// Says why a property is not promised from now on, in words that follow "because". With `None`
    /// it is promised again.
    pub fn waive(&mut self, property: impl Key<PropertyInfo>, because: Option<&'static str>) {
        self.waivers[property.index()].now = because;
    }

    /// Records a breach that an exception of the property allows. The property is then shown as not
    /// promised, and other breaches still violate it.
    pub fn allow_breach(&mut self, property: impl Key<PropertyInfo>, because: &'static str) {
        self.waivers[property.index()].used.get_or_insert(because);
    }

    /// Why the property of that index is not promised, unless it was violated while it was.
    pub(crate) fn waiver(&self, slot: usize) -> Option<&'static str> {
        let Waiver { now, used, lacks_disk } = self.waivers[slot];
        used.or(now).or(lacks_disk.then_some(LOST_DISK)).filter(|_| self.found[slot].is_none())
    }

    /// Returns true if the property of that index has failed while it was not promised.
    pub(crate) fn has_used_waiver(&self, slot: usize) -> bool {
        self.waivers[slot].used.is_some()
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
    fn unfound(&mut self, id: &str) -> Option<usize> {
        let at = self.properties.iter().position(|property| property.id == id);
        let slot = at.expect("a declared property");
        self.is_open(slot).then_some(slot)
    }

    /// Returns true if a report on the property of that index becomes its finding.
    fn is_open(&mut self, slot: usize) -> bool {
        let Waiver { now, used, .. } = &mut self.waivers[slot];
        *used = used.or(*now);
        now.is_none() && self.found[slot].is_none()
    }

    #[inline(never)]
    fn keep(&mut self, slot: usize, nodes: &[NodeId], mut because: String) {
        if let (Some(excuse), PropertyKind::Always) = (&self.excuse, self.properties[slot].kind) {
            because = format!("{because}; {excuse}");
        }
        let nodes = nodes.to_vec();
        self.found[slot] = Some(Finding { step: self.step, at: self.at, nodes, because });
        self.fresh = true;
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

    /// Lets later violations name a fault that no property tolerates.
    pub(crate) fn excuse(&mut self, fault: String) {
        self.excuse.get_or_insert(fault);
    }

    /// Gives up the `always` properties that need disks: those with these ids, or all.
    pub(crate) fn lose_disk(&mut self, needs_disks: Option<&[&str]>) {
        for (property, waiver) in self.properties.iter().zip(&mut self.waivers) {
            waiver.lacks_disk = property.kind == PropertyKind::Always
                && needs_disks.is_none_or(|ids| ids.contains(&property.id));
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
