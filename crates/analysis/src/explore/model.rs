//! The interface between the search and the systems that it searches.

/// A system with states and actions.
///
/// All methods are pure: the search computes a state again, from its predecessor, whenever it needs it.
pub trait Model {
    /// A state.
    type State;
    /// Something that leads from one state to the next.
    type Action: Clone;

    /// Returns the initial states.
    fn initial(&self) -> Vec<Self::State>;

    /// Adds the actions that are possible in a state.
    fn actions(&self, state: &Self::State, actions: &mut Vec<Self::Action>);

    /// Returns the state after an action; `None` if the action turns out to be impossible or to
    /// have no effect.
    fn next(&self, state: &Self::State, action: &Self::Action) -> Option<Self::State>;

    /// Returns a number that is the same for two states if and only if they count as one. States that
    /// are symmetric may count as one.
    fn fingerprint(&self, state: &Self::State) -> u64;

    /// Returns the index of an invariant that a state violates.
    fn violated(&self, state: &Self::State) -> Option<usize> {
        let _ = state;
        None
    }

    /// Returns false for states that the search must not expand: a constraint, as in TLC.
    fn is_within(&self, state: &Self::State) -> bool {
        let _ = state;
        true
    }

    /// Returns whether a state has reached the goal, which must stay reachable from every state.
    fn progress(&self, state: &Self::State) -> Progress {
        let _ = state;
        Progress::Reached
    }
}

/// Whether a state has reached the goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// The goal is reached.
    Reached,
    /// It is not reached yet.
    Pending,
    /// Unknown, because the bounds of the search exclude some successors.
    Unknown,
}
