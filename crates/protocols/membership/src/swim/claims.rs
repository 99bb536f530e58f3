//! Claims about the state of members, and which of two claims is newer.

use super::timeouts::Suspicion;
use interleave_model::types::NodeId;

/// The state of a member as others know it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub enum Status {
    /// It answers.
    #[default]
    Alive,
    /// It has not answered a probe.
    Suspect,
    /// It has not contradicted the suspicion.
    Dead,
}

impl Status {
    /// The word for it.
    pub fn word(self) -> &'static str {
        match self {
            Status::Alive => "alive",
            Status::Suspect => "suspect",
            Status::Dead => "dead",
        }
    }
}

/// A claim about a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Claim {
    /// The member.
    pub about: NodeId,
    /// Its state.
    pub status: Status,
    /// The incarnation of the member that this is true of.
    pub incarnation: u32,
    /// The member that made the claim first.
    pub by: NodeId,
}

/// A member's opinion of another member.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Member {
    /// Its state.
    pub status: Status,
    /// Its incarnation.
    pub incarnation: u32,
    /// The current suspicion, if there is one.
    pub suspicion: Option<Suspicion>,
}

/// A claim that is piggybacked on other messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Update {
    /// The claim.
    pub claim: Claim,
    /// How often it was sent.
    pub sent: u64,
}

impl Claim {
    /// Returns true if it is newer than what is known (Das et al. 2002). As in Memberlist, a new
    /// incarnation brings a dead member back, and a death is believed only of the present one.
    pub fn overrides(&self, known: &Member) -> bool {
        match (self.status, known.status) {
            (Status::Alive, _) | (Status::Suspect, Status::Suspect) => {
                self.incarnation > known.incarnation
            }
            (Status::Suspect, Status::Alive) => self.incarnation >= known.incarnation,
            (Status::Dead, Status::Alive | Status::Suspect) => {
                self.incarnation >= known.incarnation
            }
            (_, Status::Dead) => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The rules of Das et al. 2002, with `>` and `>=` between the incarnations.
    #[test]
    fn newer_claims_override_as_in_the_paper() {
        use Status::{Alive, Dead, Suspect};
        let overrides = |status, incarnation, known, known_incarnation| {
            let (about, by) = (NodeId(0), NodeId(1));
            let known =
                Member { status: known, incarnation: known_incarnation, ..Member::default() };
            Claim { about, status, incarnation, by }.overrides(&known)
        };
        for (claim, known, lower, equal, higher) in [
            (Alive, Alive, false, false, true),
            (Alive, Suspect, false, false, true),
            (Suspect, Suspect, false, false, true),
            (Suspect, Alive, false, true, true),
            (Dead, Alive, false, true, true),
            (Dead, Suspect, false, true, true),
            (Dead, Dead, false, false, false),
        ] {
            let found = [1, 2, 3].map(|incarnation| overrides(claim, incarnation, known, 2));
            assert_eq!(found, [lower, equal, higher], "{claim:?} over {known:?}");
        }
    }
}
