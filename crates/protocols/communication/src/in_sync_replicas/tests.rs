//! Handlers without a cluster, for the messages that random runs seldom produce.

use std::rc::Rc;

use super::log::Entry;
use super::log_producer::{Attempt, Order, Producer};
use super::message::{Fetch, Metadata};
use super::*;
use interleave_model::types::MILLISECOND;
use interleave_sim::info::ParamValue;
use interleave_sim::session::LinkConditions;
use interleave_sim::testing::{self, Lab};

const FOLLOWER: NodeId = NodeId(4);

fn params(values: &[(&str, ParamValue)]) -> Params {
    testing::params::<InSyncReplicas>(6, values, &[])
}

fn started(me: NodeId) -> Lab<InSyncReplicas> {
    let mut lab = Lab::new(&params(&[]), me);
    lab.start();
    lab
}

/// The first attempts of a producer's first records.
fn attempts(count: usize) -> Vec<Attempt> {
    let mut producer = Producer::new(1);
    (0..count).for_each(|_| _ = producer.accept(&Order { key: "x".into(), arrival: None }, 0, 0));
    producer.take_due(0)
}

fn entries(count: usize) -> Vec<Entry> {
    let entry = |Attempt { record, stamp, .. }| Entry { record, stamp, epoch: 0 };
    attempts(count).into_iter().map(entry).collect()
}

fn first_fetch() -> Fetch {
    Fetch { leader_epoch: 0, end: log::Log::default().end(), watermark: 0, broker_epoch: 0 }
}

/// The answer to the first fetch.
fn records(count: usize) -> Msg {
    Msg::Records { fetch: first_fetch(), entries: entries(count), watermark: 0 }
}

/// The first leader, with one record.
fn leader() -> Lab<InSyncReplicas> {
    let mut lab = started(FIRST_BROKER);
    lab.receive(PRODUCER, Msg::Produce { epoch: 0, attempt: attempts(1).remove(0) });
    lab
}

#[test]
fn messages_grow_with_their_records() {
    let produce = Msg::Produce { epoch: 0, attempt: attempts(1).remove(0) };
    assert_eq!([records(3), produce].map(|msg| InSyncReplicas::size(&msg)), [3, 1].map(size_with));
}

#[test]
fn only_the_producer_is_offered_a_record() {
    let offered = |me| {
        let lab = started(me);
        lab.protocol.shortcuts(&lab.state, me, lab.names).len()
    };
    assert_eq!([PRODUCER, FIRST_BROKER].map(offered), [1, 0]);
}

#[test]
fn each_timeout_must_outlast_what_it_waits_for() {
    let params = params(&[]);
    let it = InSyncReplicas::new(&params);
    let session = it.session_us - 2 * it.heartbeat_us;
    for (name, limit) in
        [("`session`", session), ("`lag`", it.lag_us / 2), ("`retry`", it.retry_us / 2)]
    {
        let warns =
            |trip| InSyncReplicas::warnings(&params, trip).iter().any(|it| it.starts_with(name));
        assert_eq!([limit - MILLISECOND, limit].map(warns), [false, true], "{name}");
    }
}

/// Five records are on their way at a time. With `acks=all`, each takes two round trips of 50 ms.
#[test]
fn the_producer_limits_the_rate() {
    let delay =
        interleave_sim::action::Delay::Uniform { lo: 25 * MILLISECOND, hi: 25 * MILLISECOND };
    let network = LinkConditions { delay, ..LinkConditions::default() };
    let warns = |rate| InSyncReplicas::bottleneck(&params(&[]), Demand::even(rate, network));
    assert_eq!(warns(50), None);
    assert!(warns(51).is_some_and(|it| it.contains("at most 5 records")));
}

#[test]
fn an_answer_to_an_old_fetch_cuts_no_log() {
    for me in [FOLLOWER, CONSUMER] {
        let mut lab = started(me);
        lab.receive(FIRST_BROKER, records(2));
        let late = Msg::Diverging { fetch: first_fetch(), end: first_fetch().end };
        let seen = lab.receive(FIRST_BROKER, late);
        assert!(seen.notes.is_empty() && seen.sent.is_empty(), "{me:?}");
    }
}

#[test]
fn a_known_leader_is_no_reason_to_fetch_again() {
    let mut lab = started(CONSUMER);
    let metadata = Metadata::first(lab.protocol.brokers());
    assert!(lab.receive(CONTROLLER, Msg::Metadata(metadata)).sent.is_empty());
}

#[test]
fn a_fetch_must_name_the_present_epochs_of_leader_and_follower() {
    for (leader_epoch, broker_epoch, answers) in [(0, 0, 1), (1, 0, 0), (0, 1, 0)] {
        let fetch = Msg::Fetch(Fetch { leader_epoch, broker_epoch, ..first_fetch() });
        assert_eq!(leader().receive(FOLLOWER, fetch).sent.len(), answers);
    }
}

#[test]
fn a_late_copy_of_a_fetch_does_not_replace_the_one_that_waits() {
    let mut lab = leader();
    let State::Broker(broker) = &lab.state else { panic!("the leader is a broker") };
    let waiting = Fetch { end: broker.log.end(), ..first_fetch() };
    for fetch in [waiting, first_fetch()] {
        assert!(lab.receive(FOLLOWER, Msg::Fetch(fetch)).sent.is_empty(), "{fetch:?}");
    }
}

#[test]
fn a_follower_that_lacks_a_record_has_not_recovered() {
    let names = leader().names;
    let state = |node| if node == FIRST_BROKER { leader().state } else { started(node).state };
    let states: Vec<_> = names.servers().map(state).map(Rc::new).collect();
    let found = leader().protocol.unrecovered(&Servers { states: &states, up: &[true; 6], names });
    assert_eq!(found.as_deref(), Some("the log of n5 differs from the leader's"));
}

#[test]
fn messages_say_what_they_bring_and_whether_they_refuse() {
    let names = leader().names;
    let words = [0, 1, 2].map(|count| records(count).words(names));
    assert_eq!(words, ["watermark is 0", "here is 1", "here are 2 records"]);
    let refusal = Msg::TooFewReplicas(attempts(1).remove(0));
    assert_eq!([refusal, records(1)].map(|msg| msg.view(names).refusal), [true, false]);
}
