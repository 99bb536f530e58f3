//! The coordinator.

use super::super::{AtomicCommit, Msg};
use super::lab::*;
use interleave_model::types::MILLISECOND;
use interleave_sim::protocol::Protocol;

#[test]
fn a_declined_request_stays_declined_after_a_crash() {
    let mut lab = Lab::new("two_phase", N1);
    lab.request(C1, 1, "transfer alice bob 130");
    assert_eq!(lab.get(N3, Msg::Worked(1, None)), ["c1 #1 declined", "n2 Abort T1"]);
    lab.crash();
    assert_eq!(lab.request(C1, 1, "transfer alice bob 130"), ["c1 #1 declined"]);
}

#[test]
fn an_open_transaction_is_uncertain_and_an_unknown_one_aborted() {
    let mut lab = Lab::new("two_phase", N1);
    lab.request(C1, 1, TRANSFER);
    assert_eq!(lab.get(N2, Msg::Inquiry(1)), ["n2 Report T1: uncertain"]);
    assert_eq!(lab.get(N2, Msg::Inquiry(2)), ["n2 Report T2: aborted"]);
}

#[test]
fn a_timeout_below_the_round_trip_has_a_warning() {
    let warnings = |protocol, ms| AtomicCommit::warnings(&params(protocol), ms * MILLISECOND);
    assert_eq!(warnings("three_phase", 199), NOTHING);
    assert!(warnings("three_phase", 200)[0].ends_with("may decide differently."));
    assert!(warnings("two_phase", 200)[0].ends_with("before their votes arrive."));
}
