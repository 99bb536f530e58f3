//! Checks on constructed states: what violates each property, and what does not.

use std::rc::Rc;

use super::lab::*;
use crate::multi_paxos::ledger::{Proposal, Slot};
use crate::multi_paxos::properties::Monitor;
use crate::multi_paxos::state::{Intake, Role};
use crate::multi_paxos::*;
use interleave_blocks::ballot::Ballot;
use interleave_sim::verdict::Verdicts;

/// Five servers whose states the test sets.
struct Stage {
    states: Vec<Rc<State>>,
    monitor: Monitor,
    verdicts: Verdicts,
    paxos: MultiPaxos,
}

const NOTHING: [String; 0] = [];

impl Stage {
    fn new() -> Stage {
        Stage {
            states: (0..5).map(|node| Rc::new(State::new(NodeId(node)))).collect(),
            monitor: Monitor::default(),
            verdicts: Verdicts::new(MultiPaxos::INFO),
            paxos: Lab::fresh(&[]).protocol,
        }
    }

    /// A stage on which a leader has taken these requests, the first ones of both clients.
    fn asked(ops: &[&str]) -> Stage {
        let mut stage = Stage::new();
        for (count, op) in (1..).zip(ops) {
            let last = Some(Rc::new(asked(C1, count, op)));
            stage.at(N1, |state| state.intake = Intake { count, last });
        }
        stage
    }

    /// Changes a server's state and observes it.
    fn at(&mut self, node: NodeId, change: impl FnOnce(&mut State)) -> &mut Stage {
        change(Rc::make_mut(&mut self.states[node.index()]));
        let servers = Servers { states: &self.states, up: &[true; 5], names: NAMES };
        self.paxos.observe(&mut self.monitor, &servers, node, &mut self.verdicts);
        self
    }

    fn promise(&mut self, node: NodeId, number: &str) -> &mut Stage {
        self.at(node, |state| state.promised = ballot(number))
    }

    /// Servers accept a proposal, having promised its ballot if it is higher.
    fn accept(&mut self, nodes: &[NodeId], slot: Slot, proposal: Proposal) -> &mut Stage {
        for &node in nodes {
            self.at(node, |state| {
                state.promised = state.promised.max(proposal.ballot);
                state.accepted.set(slot, proposal.clone());
            });
        }
        self
    }

    fn learn(&mut self, node: NodeId, slot: Slot, proposal: Proposal) -> &mut Stage {
        self.at(node, |state| state.learned.set(slot, proposal))
    }

    fn apply(&mut self, node: NodeId, slot: Slot, took_effect: bool) -> &mut Stage {
        self.at(node, |state| state.journal.push(slot, took_effect))
    }

    fn broken(&self) -> Vec<String> {
        let all = self.verdicts.all().into_iter().filter(|verdict| verdict.broken());
        all.map(|v| format!("{}: {}", v.property.id, v.finding.expect("broken").because)).collect()
    }
}

/// A proposal of the `number`th request of `c1`.
fn request(of: &str, number: u64, op: &str) -> Proposal {
    let command = Command::Client(Rc::new(asked(C1, number, op)));
    Proposal { ballot: ballot(of), command }
}

#[test]
fn two_values_chosen_in_a_slot_break_agreement() {
    let mut stage = Stage::asked(&["put x 1", "put x 2"]);
    let (one, two) = (request("2.1", 1, "put x 1"), request("1.2", 2, "put x 2"));
    stage.accept(&[N1, N2, N3], 1, one).accept(&[N4, N5], 1, two.clone());
    assert_eq!(stage.broken(), NOTHING, "the lower ballot has no majority");
    // A server accepts the proposal although it has promised a higher ballot.
    stage.at(N3, |state| state.accepted.set(1, two));
    assert_eq!(
        stage.broken(),
        [
            "agreement: slot 1 has two chosen commands: put x 1 (c1) in ballot 2.1 and \
                   put x 2 (c1) in ballot 1.2",
            "chosen_stays_chosen: put x 2 (c1) was chosen for slot 1 in ballot 1.2, but \
                   n1 accepted put x 1 (c1) in ballot 2.1",
            "promises_kept: n3 promised ballot 2.1, but accepted 1.2 in slot 1",
        ]
    );
}

#[test]
fn a_majority_is_counted_within_a_ballot() {
    let mut stage = Stage::asked(&["put x 1", "put x 2"]);
    stage.accept(&[N1, N2], 1, request("1.1", 1, "put x 1"));
    stage.accept(&[N3], 1, request("2.1", 1, "put x 1"));
    stage.accept(&[N4, N5], 1, request("3.4", 2, "put x 2"));
    assert_eq!(stage.broken(), NOTHING, "three have accepted the value, but not in one ballot");
    stage.learn(N1, 1, request("2.1", 1, "put x 1"));
    assert_eq!(
        stage.broken(),
        [
            "only_chosen_learned: n1 considers put x 1 (c1) chosen in slot 1: no majority accepted \
             it",
            "chosen_stays_chosen: put x 1 (c1) was chosen for slot 1 in ballot 2.1, but \
                   n4 accepted put x 2 (c1) in ballot 3.4",
        ]
    );
}

#[test]
fn an_unrequested_command_violates_validity() {
    let mut stage = Stage::asked(&["put x 1"]);
    stage.accept(&[N2], 1, request("1.1", 1, "put x 1")).accept(&[N2], 2, proposal("1.1", ""));
    assert_eq!(stage.broken(), NOTHING, "a request, and a no-op");
    for (wrong, text) in
        [(request("1.1", 1, "put x 2"), "put x 2"), (request("1.1", 2, "put x 1"), "put x 1")]
    {
        let mut stage = Stage::asked(&["put x 1"]);
        stage.accept(&[N2], 3, wrong);
        let because =
            format!("validity: n2 accepted {text} (c1) in slot 3, which no client asked for");
        assert_eq!(stage.broken(), [because]);
    }
}

#[test]
fn another_value_in_a_higher_ballot_violates_chosen_stays_chosen() {
    let mut stage = Stage::asked(&["put x 1", "put x 2"]);
    stage.accept(&[N1, N2, N3], 1, request("1.1", 1, "put x 1"));
    stage.accept(&[N4], 1, request("2.4", 1, "put x 1"));
    stage.accept(&[N4], 2, request("2.4", 2, "put x 2"));
    assert_eq!(stage.broken(), NOTHING, "the same value, and another slot");
    stage.accept(&[N5], 1, request("3.5", 2, "put x 2"));
    let because = "chosen_stays_chosen: put x 1 (c1) was chosen for slot 1 in ballot 1.1, but \
                   n5 accepted put x 2 (c1) in ballot 3.5";
    assert_eq!(stage.broken(), [because]);
    // The other order: the value is chosen after the higher proposal has been accepted.
    let mut stage = Stage::asked(&["put x 1", "put x 2"]);
    stage.accept(&[N5], 1, request("3.5", 2, "put x 2"));
    stage.accept(&[N1, N2], 1, request("1.1", 1, "put x 1"));
    assert_eq!(stage.broken(), NOTHING);
    stage.accept(&[N3], 1, request("1.1", 1, "put x 1"));
    assert_eq!(stage.broken(), [because]);
}

#[test]
fn a_forgotten_promise_is_still_checked() {
    let mut stage = Stage::new();
    stage.promise(N1, "2.2").accept(&[N1], 1, proposal("2.2", ""));
    stage.accept(&[N1], 2, proposal("3.3", "")).at(N1, |state| *state = state.after_crash());
    assert_eq!(stage.broken(), NOTHING);
    stage.at(N1, |state| state.promised = Ballot::default());
    assert_eq!(stage.broken(), ["promises_kept: n1 has forgotten its promise for ballot 3.3"]);
    let mut stage = Stage::new();
    stage.promise(N1, "2.2").at(N1, |state| state.accepted.set(1, proposal("2.1", "")));
    assert_eq!(
        stage.broken(),
        ["promises_kept: n1 promised ballot 2.2, but accepted 2.1 in slot 1"]
    );
}

#[test]
fn a_ballot_with_two_values_in_a_slot_is_no_ballot_of_one_proposer() {
    let mut stage = Stage::asked(&["put x 1"]);
    stage.accept(&[N1], 1, request("1.1", 1, "put x 1")).accept(&[N1], 2, proposal("1.1", ""));
    assert_eq!(stage.broken(), NOTHING);
    stage.accept(&[N2], 1, proposal("1.1", ""));
    assert_eq!(
        stage.broken(),
        ["one_value_per_ballot: ballot 1.1 has two commands in slot 1: put x 1 (c1) \
                   and no-op"]
    );
}

#[test]
fn a_learned_value_must_be_chosen() {
    let mut stage = Stage::new();
    let no_op = proposal("1.1", "");
    stage.accept(&[N1, N2], 1, no_op.clone());
    stage.accept(&[N3], 1, no_op.clone()).learn(N1, 1, no_op.clone());
    stage.at(N1, |state| *state = state.after_crash()).learn(N1, 1, proposal("2.1", ""));
    assert_eq!(stage.broken(), NOTHING, "in whatever ballot");
    stage.learn(N1, 2, no_op);
    let because =
        "only_chosen_learned: n1 considers no-op chosen in slot 2: no majority accepted it";
    assert_eq!(stage.broken(), [because]);
}

#[test]
fn given_states_count_from_the_start() {
    let mut stage = Stage::new();
    for state in &mut stage.states {
        let state = Rc::make_mut(state);
        for words in [&["log", "1.1", "1.1"][..], &["chosen", "2"]] {
            stage.paxos.given(state, words).expect("well formed");
        }
    }
    stage.at(N4, |_| ()).at(N5, |_| ());
    assert_eq!(stage.broken(), NOTHING);
}

#[test]
fn different_commands_applied_or_an_order_of_its_own_break_state_machine_safety() {
    let mut stage = Stage::asked(&["put x 1", "put x 2"]);
    let (one, two) = (request("1.1", 1, "put x 1"), request("1.1", 2, "put x 2"));
    stage.accept(&[N1, N2, N3], 1, one.clone()).accept(&[N1, N2, N3], 2, two.clone());
    for node in [N1, N2] {
        stage.learn(node, 1, one.clone()).learn(node, 2, two.clone());
        stage.apply(node, 1, true).apply(node, 2, true);
    }
    stage.at(N1, |state| *state = state.after_crash()).learn(N1, 1, one.clone());
    stage.apply(N1, 1, true);
    assert_eq!(stage.broken(), NOTHING, "the same again after a crash");
    let mut other = Stage::asked(&["put x 1", "put x 2"]);
    std::mem::swap(&mut other, &mut stage);
    other.learn(N3, 2, two.clone()).apply(N3, 2, true);
    let because = "state_machine_safety: n3 applied slot 2 when slot 1 was next";
    assert_eq!(other.broken(), [because]);
    stage.accept(&[N1, N2, N3], 1, one.clone()).learn(N1, 1, one).apply(N1, 1, true);
    stage.learn(N2, 1, two).apply(N2, 1, true);
    let because = "state_machine_safety: n1 applied put x 1 (c1) in slot 1, but n2 applied put \
                   x 2 (c1)";
    assert!(stage.broken().contains(&because.to_string()), "{:?}", stage.broken());
    let mut twice = Stage::new();
    twice.accept(&[N1, N2, N3], 1, proposal("1.1", "")).learn(N1, 1, proposal("1.1", ""));
    twice.apply(N1, 1, false).apply(N1, 1, false);
    let because = "state_machine_safety: n1 applied slot 1 when slot 2 was next";
    assert_eq!(twice.broken(), [because]);
}

#[test]
fn a_request_with_effects_in_two_slots_breaks_exactly_once() {
    let one = request("1.1", 1, "append x a");
    let mut stage = Stage::asked(&["append x a"]);
    for slot in [1, 2] {
        stage.accept(&[N1, N2, N3], slot, one.clone());
    }
    for node in [N1, N2] {
        stage.learn(node, 1, one.clone()).learn(node, 2, one.clone()).apply(node, 1, true);
    }
    stage.apply(N1, 2, false);
    assert_eq!(stage.broken(), NOTHING, "on two servers, and the second time without effect");
    stage.apply(N2, 2, true);
    let because = "exactly_once: request 1 of c1 took effect in slot 1, and again in slot 2 on n2";
    assert_eq!(stage.broken(), [because]);
}

/// Keyframes contain copies of the monitor, and later events must not change them.
#[test]
fn later_events_do_not_change_a_copy_of_the_history() {
    let mut stage = Stage::asked(&["put x 1", "put x 2"]);
    stage.accept(&[N1, N2], 1, request("1.1", 1, "put x 1"));
    let keyframe = (stage.states.clone(), stage.monitor.clone(), stage.verdicts.clone());
    stage.accept(&[N3], 1, request("1.1", 1, "put x 1")).at(N3, |state| state.role = Role::Leader);
    (stage.states, stage.monitor, stage.verdicts) = keyframe;
    stage.accept(&[N3, N4, N5], 1, request("2.3", 2, "put x 2"));
    assert_eq!(stage.broken(), NOTHING);
}
