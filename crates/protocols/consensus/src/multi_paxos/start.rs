//! What follows from all `given` lines together: the promises that they imply, and whether a run can
//! lead to them. Given slots hold only no-ops, so their values cannot disagree.

use super::given::{given, highest, promise};
use super::ledger::Slot;
use super::state::State;
use interleave_blocks::ballot::Ballot;
use interleave_blocks::flexible::Quorums;
use interleave_model::types::{NodeId, NodeNames};
use interleave_sim::session::Setup;

#[derive(Clone, Debug, Default)]
pub(super) struct Start {
    /// The promise of each server, or none if nothing is given.
    promises: Vec<Ballot>,
    /// Why Multi-Paxos cannot reach the given state.
    pub unreachable: Option<String>,
}

impl Start {
    pub fn new(quorums: Quorums, setup: &Setup) -> Start {
        if !setup.gives_states() {
            return Start::default();
        }
        let names = NodeNames { servers: setup.params.servers, clients: setup.params.clients };
        let mut states: Vec<State> = names.servers().map(State::new).collect();
        let mut open: Vec<NodeId> = names.servers().collect();
        for (node, words) in &setup.given {
            let words: Vec<&str> = words.iter().map(String::as_str).collect();
            // `Protocol::given` reports a wrong line.
            if let Some(state) = states.get_mut(node.index())
                && given(names.servers, state, &words).is_ok()
                && words[0] == "promised"
            {
                open.retain(|other| other != node);
            }
        }

        // Without these promises, a ballot could be used twice, or a lower one could still succeed.
        let ballots = Vec::from_iter(states.iter().flat_map(ballots));
        let latest = states.iter().map(|state| highest(&state.accepted)).max().unwrap_or_default();
        let lacks_quorum = promisers(&states, latest) < quorums.phase1;
        for node in open {
            let implied = |it: &Ballot| it.node() == node || lacks_quorum && *it == latest;
            let state = &mut states[node.index()];
            state.promised = ballots.iter().copied().filter(implied).fold(state.promised, Ord::max);
        }
        let unreachable = states.iter().find_map(|it| check(quorums, &states, it, names).err());
        Start { promises: states.iter().map(|state| state.promised).collect(), unreachable }
    }

    /// The state of a server before its own lines.
    pub fn state(&self, me: NodeId) -> State {
        let mut state = State::new(me);
        promise(&mut state, self.promises.get(me.index()).copied().unwrap_or_default());
        state
    }
}

/// Returns true if a quorum has accepted a slot. Those with higher ballots can all have accepted the
/// lowest one before.
pub(super) fn can_be_chosen<'a>(
    quorums: Quorums,
    states: impl Iterator<Item = &'a State>,
    slot: Slot,
) -> bool {
    states.filter(|state| state.accepted.get(slot).is_some()).count() >= quorums.phase2 as usize
}

/// Says why no run leads to a server's state.
fn check(
    quorums: Quorums,
    states: &[State],
    state: &State,
    names: NodeNames,
) -> Result<(), String> {
    let (name, quorum) = (names.name(state.me), quorums.word());
    if let Some(ballot) = ballots(state).find(|it| states[it.node().index()].promised < *it) {
        let proposer = names.name(ballot.node());
        return Err(format!("{name} knows ballot {ballot}, but {proposer} has not started it"));
    }
    let ballot = highest(&state.accepted);
    if promisers(states, ballot) < quorums.phase1 {
        return Err(format!(
            "{name} has accepted ballot {ballot}, but no {quorum} has promised it"
        ));
    }
    match (1..=state.chosen).find(|slot| !can_be_chosen(quorums, states.iter(), *slot)) {
        Some(slot) => {
            Err(format!("{name} considers slot {slot} chosen, but no {quorum} accepted it"))
        }
        None => Ok(()),
    }
}

/// The ballots that a server has promised or accepted.
fn ballots(state: &State) -> impl Iterator<Item = Ballot> {
    let accepted = state.accepted.range(1, Slot::MAX).flatten().map(|proposal| proposal.ballot);
    accepted.chain([state.promised]).filter(|ballot| !ballot.is_none())
}

/// Counts the servers that can have promised a ballot.
fn promisers(states: &[State], ballot: Ballot) -> u32 {
    states.iter().filter(|state| state.promised >= ballot).count() as u32
}
