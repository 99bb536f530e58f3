//! Flexible quorums for Paxos: the two phases may wait for different numbers of acceptors.
//!
//! Safety needs only that every quorum of phase 1 shares an acceptor with every quorum of phase 2
//! (Howard, Malkhi and Spiegelman, *Flexible Paxos: Quorum Intersection Revisited*, OPODIS 2016).
//! With quorums by size, the two sizes must add up to more than the number of acceptors.

use super::quorum::{SERVERS_MAX, majority};
use interleave_sim::action::Action;
use interleave_sim::doubt::Doubt;
use interleave_sim::info::{Info, ParamInfo, ParamValue, Params};
use interleave_sim::rng::Rng;

/// The parameter for the size of the quorums of phase 1.
pub const PHASE_1: ParamInfo = ParamInfo::count(
    "phase1_quorum",
    0,
    0..=SERVERS_MAX as u64,
    "How many promises end phase 1, at most all. 0: enough to overlap phase 2, by default a majority.",
);

/// The parameter for the size of the quorums of phase 2.
pub const PHASE_2: ParamInfo = ParamInfo::count(
    "phase2_quorum",
    0,
    0..=SERVERS_MAX as u64,
    "How many acceptances choose a value, at most all. 0: enough to overlap phase 1, by default a majority.",
);

/// The share of fuzzed runs that get flexible quorums on purpose, in millionths.
const FUZZED_PPM: u32 = 200_000;

/// The sizes of the quorums, each from 1 to the number of acceptors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorums {
    /// The number of acceptors.
    pub acceptors: u32,
    /// How many promises end phase 1.
    pub phase1: u32,
    /// How many acceptances in one ballot choose a value.
    pub phase2: u32,
}

impl Quorums {
    /// Reads [`PHASE_1`] and [`PHASE_2`]. A size above the number of acceptors means all of them.
    pub fn new(info: &Info, params: &Params, acceptors: u32) -> Quorums {
        let size = |param: ParamInfo| (params.count(info, param.name) as u32).min(acceptors);
        let (phase1, phase2) = match (size(PHASE_1), size(PHASE_2)) {
            (0, 0) => (majority(acceptors), majority(acceptors)),
            (0, phase2) => (acceptors + 1 - phase2, phase2),
            (phase1, 0) => (phase1, acceptors + 1 - phase1),
            sizes => sizes,
        };
        Quorums { acceptors, phase1, phase2 }
    }

    /// Returns true if each quorum of phase 1 shares an acceptor with each quorum of phase 2.
    pub fn intersect(self) -> bool {
        self.phase1 + self.phase2 > self.acceptors
    }

    /// Returns true if both phases wait for a majority.
    pub fn are_majorities(self) -> bool {
        [self.phase1, self.phase2] == [majority(self.acceptors); 2]
    }

    /// The word for the acceptors that choose a value.
    pub fn word(self) -> &'static str {
        if self.are_majorities() { "majority" } else { "quorum" }
    }

    /// Why a run without a violation does not show that only one value can be chosen, if it does not.
    pub fn doubt(self) -> Option<Doubt> {
        (!self.intersect()).then_some(Doubt::Unmeasured("the quorums need not overlap"))
    }

    /// The warning for quorums that do not intersect.
    pub fn warning(self) -> Option<String> {
        let Quorums { acceptors, phase1, phase2 } = self;
        (!self.intersect()).then(|| {
            format!(
                "`phase1_quorum` ({phase1}) plus `phase2_quorum` ({phase2}) should be more than \
                 the number of acceptors ({acceptors}), or two different values may be chosen."
            )
        })
    }

    /// Returns false for a client's request if the quorums do not intersect. They promise nothing
    /// about values, so fuzzing proposes none.
    pub fn tolerate(self, action: &Action) -> bool {
        self.intersect() || !matches!(action, Action::Request { .. } | Action::Load(_))
    }

    /// Gives some fuzzed runs a random size for phase 2, and the smallest safe size for phase 1.
    pub fn vary(self, info: &Info, params: &mut Params, rng: &mut Rng) {
        let place = info.params.iter().position(|param| param.name == PHASE_2.name);
        if let Some(place) = place.filter(|_| rng.chance(FUZZED_PPM)) {
            params.values[place] = ParamValue::Count(rng.between(1, self.acceptors.into()));
        }
    }
}
