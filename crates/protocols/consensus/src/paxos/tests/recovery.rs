//! Restarts, and when a cluster counts as recovered from its faults.

use std::rc::Rc;

use super::lab::*;
use crate::paxos::*;
use interleave_model::types::MILLISECOND;
use interleave_sim::info::ParamValue;

#[test]
fn recovery_may_take_ten_inquiries_with_a_ballot_each() {
    let time = Paxos::recovery_time(&Params::defaults(Paxos::INFO));
    assert_eq!(time, 10 * (2_000 + 200) * MILLISECOND);
}

#[test]
fn all_learners_must_know_a_value_that_any_node_has_learned() {
    let paxos = paxos((2, 3, 2), &[]);
    let names = NodeNames { servers: 5, clients: 0 };
    let unrecovered = |informed: &[NodeId]| {
        let states = [N1, N2, N3, N4, N5].map(|node| {
            let learned = informed.contains(&node).then(|| "x".into());
            Rc::new(State { learned, ..paxos.init(node) })
        });
        paxos.unrecovered(&Servers { states: &states, up: &[true; 5], names })
    };
    assert_eq!(unrecovered(&[]), None);
    assert_eq!(unrecovered(&[N4]).as_deref(), Some("n5 still has to learn that x is chosen"));
    assert_eq!(unrecovered(&[N4, N5]), None);
}

#[test]
fn only_learners_start_a_timer_to_ask_for_the_value() {
    let paxos = paxos((2, 3, 1), &[]);
    assert_eq!(act(&paxos, &mut paxos.init(N4), Paxos::on_start).timers, []);
    assert_eq!(act(&paxos, &mut paxos.init(N5), Paxos::on_start).timers_set(), ["ask"]);
}

#[test]
fn a_node_reports_a_restored_round_or_promise() {
    let paxos = paxos((2, 5, 5), &[]);
    let notes = |mut state| act(&paxos, &mut state, Paxos::on_start).notes;
    assert!(notes(paxos.init(N1)).is_empty());
    assert_eq!(notes(State { round: 1, ..paxos.init(N1) }), ["restored"]);
    assert_eq!(notes(State { promised: ballot(1, N2), ..paxos.init(N1) }), ["restored"]);
}

#[test]
fn the_picture_keeps_the_last_24_ballots_of_a_crashed_acceptor() {
    let paxos = paxos((2, 5, 5), &[]);
    let mut state = paxos.init(N3);
    for round in 1..=30 {
        receive(&paxos, &mut state, N1, Msg::Prepare(ballot(round, N1)));
    }
    let expected: Vec<_> = (7..=30).map(|round| (ballot(round, N1), None)).collect();
    assert_eq!(*paxos.on_crash(&state, N3).journal.0, expected);
}

#[test]
fn back_off_must_outlast_both_phases_of_a_rival() {
    // The default back-off is at most 200 ms, as is the timeout.
    let warnings = |ms| Paxos::warnings(&Params::defaults(Paxos::INFO), ms * MILLISECOND);
    assert_eq!([99, 100, 199, 200].map(|round_trip| warnings(round_trip).len()), [0, 1, 1, 2]);
}

#[test]
fn single_proposer_needs_no_back_off() {
    let mut params = Params::defaults(Paxos::INFO);
    let proposers = Paxos::INFO.params.iter().position(|param| param.name == "proposers");
    params.values[proposers.expect("declared")] = ParamValue::Count(1);
    assert_eq!(Paxos::warnings(&params, 100 * MILLISECOND), [""; 0]);
}
