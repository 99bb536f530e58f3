//! What scenarios cannot expect: errors, warnings and the journal.

use super::*;
use interleave_model::types::MILLISECOND;
use interleave_sim::info::ParamValue;
use interleave_sim::testing::{self, Lab};

const ROUND_TRIP_US: Time = 2 * PROMPT;

/// The default parameters, with these durations in milliseconds.
fn params(durations: &[(&str, Time)]) -> Params {
    let value = |milliseconds: Time| ParamValue::Duration(milliseconds * MILLISECOND);
    let values: Vec<_> = durations.iter().map(|&(name, time)| (name, value(time))).collect();
    testing::params::<Locks>(Locks::INFO.servers.default, &values, &[])
}

#[test]
fn only_the_service_is_given_a_token_of_up_to_a_million() {
    let locks = Locks::new(&params(&[]));
    let given = |node, words: &[&str]| locks.given(&mut locks.init(node), words).is_ok();
    assert!(given(SERVICE, &["token", "1000000"]));
    assert!(!given(SERVICE, &["token", "1000001"]));
    assert!(!given(STORAGE, &["token", "1"]));
}

#[test]
fn a_lease_must_outlast_the_work_and_a_round_trip() {
    let warnings = |lease| Locks::warnings(&params(&[("lease", lease)]), ROUND_TRIP_US);
    assert_eq!(warnings(81), [""; 0]);
    let expected = "`lease` (80ms) should be longer than the shortest `work` plus a round trip (80ms), \
                    or leases end before their workers can write.";
    assert_eq!(warnings(80), [expected]);
}

#[test]
fn recovery_allows_each_worker_its_four_round_trips() {
    let params = params(&[("lease", 90), ("again", 1)]);
    let (servers, work) = (Time::from(params.servers), params.range(Locks::INFO, "work").1);
    assert!(Locks::recovery_time(&params) >= (servers - 2) * (4 * ROUND_TRIP_US + work));
}

#[test]
fn the_journal_numbers_writes_and_marks_those_that_lose_an_update() {
    let mut lab = Lab::<Locks>::new(&params(&[]), STORAGE);
    for (token, value) in [(2, 1), (3, 1), (1, 7)] {
        lab.receive(NodeId(2), Msg::Write(token, value));
    }
    let State::Storage(storage) = &lab.state else { panic!("not the storage") };
    let entries = storage.journal.iter().map(|entry| (entry.number, entry.accepted, entry.lost));
    assert_eq!(Vec::from_iter(entries), [(1, true, false), (2, true, true), (3, false, false)]);
}
