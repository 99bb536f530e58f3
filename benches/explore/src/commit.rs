//! Two-phase commit after Gray and Lamport, *Consensus on Transaction Commit*.

use std::collections::BTreeSet;

use stateright::{Model, Property};

#[derive(Clone)]
pub struct TwoPhase {
    pub rms: usize,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    rms: Vec<Rm>,
    decided: Option<Rm>,
    received: Vec<bool>,
    msgs: BTreeSet<Msg>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Rm {
    Working,
    Prepared,
    Committed,
    Aborted,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Msg {
    Prepared(usize),
    Decided(Rm),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Action {
    Decide(Rm),
    Receive(usize),
    Prepare(usize),
    Abort(usize),
    ApplyDecision(usize, Rm),
}

impl Model for TwoPhase {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        let (rms, received) = (vec![Rm::Working; self.rms], vec![false; self.rms]);
        vec![State { rms, decided: None, received, msgs: BTreeSet::new() }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        if state.decided.is_none() {
            if state.received.iter().all(|received| *received) {
                actions.push(Action::Decide(Rm::Committed));
            }
            actions.push(Action::Decide(Rm::Aborted));
        }
        for rm in 0..self.rms {
            if state.decided.is_none() && state.msgs.contains(&Msg::Prepared(rm)) {
                actions.push(Action::Receive(rm));
            }
            if state.rms[rm] == Rm::Working {
                actions.extend([Action::Prepare(rm), Action::Abort(rm)]);
            }
            for decision in [Rm::Committed, Rm::Aborted] {
                if state.msgs.contains(&Msg::Decided(decision)) {
                    actions.push(Action::ApplyDecision(rm, decision));
                }
            }
        }
    }

    fn next_state(&self, state: &State, action: Action) -> Option<State> {
        let mut state = state.clone();
        match action {
            Action::Decide(decision) => {
                state.decided = Some(decision);
                state.msgs.insert(Msg::Decided(decision));
            }
            Action::Receive(rm) => state.received[rm] = true,
            Action::Prepare(rm) => {
                state.rms[rm] = Rm::Prepared;
                state.msgs.insert(Msg::Prepared(rm));
            }
            Action::Abort(rm) => state.rms[rm] = Rm::Aborted,
            Action::ApplyDecision(rm, decision) => state.rms[rm] = decision,
        }
        Some(state)
    }

    fn properties(&self) -> Vec<Property<TwoPhase>> {
        vec![Property::always("agreement", |_, state: &State| {
            !(state.rms.contains(&Rm::Committed) && state.rms.contains(&Rm::Aborted))
        })]
    }
}
