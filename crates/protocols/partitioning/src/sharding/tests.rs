//! Handlers without a cluster, for the messages that random runs seldom produce.

use super::map::{Place, Scheme, Span, Spans};
use super::messages::{Batch, Change, Move, Row, Ticket};
use super::state::receipt;
use super::*;
use interleave_sim::testing::{self, Lab};

const A: NodeId = FIRST_SHARD;
const B: NodeId = NodeId(3);
const TICKET: Ticket = Ticket { client: NodeId(5), number: 1 };

/// A server among three shards with ranges of keys.
fn started(me: NodeId) -> Lab<Sharding> {
    let mut lab = Lab::new(&testing::params::<Sharding>(5, &[], &[]), me);
    lab.start();
    lab
}

/// A move of A's whole range to B.
fn job(number: u64) -> Move {
    let span: Span = started(A).protocol.first_map().range_of(&Place::default()).0;
    Move { number, span, from: A, to: B }
}

fn rows(keys: &[&str], version: u64) -> Batch {
    let row = Row { version, value: Some(version.to_string().into()), ..Row::default() };
    keys.iter().map(|key| (Place::new(0, key), row.clone())).collect()
}

fn shard(lab: &mut Lab<Sharding>) -> &mut Shard {
    let State::Shard(shard) = &mut lab.state else { panic!("it is no shard") };
    shard
}

fn router(lab: &Lab<Sharding>) -> &Router {
    lab.state.router().expect("it is the router")
}

/// A with one row, which it has just sent to B.
fn copying() -> Lab<Sharding> {
    let mut lab = started(A);
    let (place, row) = rows(&["a"], 1)[0].clone();
    shard(&mut lab).rows.retain(|_| false);
    shard(&mut lab).rows.insert(place, row);
    lab.receive(DIRECTORY, Msg::Migrate { job: job(1) });
    lab
}

fn copied(number: u64, version: u64) -> Msg {
    Msg::Copied { number, receipt: receipt(&rows(&["a"], version)) }
}

#[test]
fn messages_grow_with_their_rows_and_ranges() {
    let found = vec![(Place::default(), "red".into()); 4];
    for (msg, items) in [
        (Msg::Copy { job: job(1), rows: rows(&["a", "b"], 1) }, 2),
        (Msg::CurrentMap { map: started(A).protocol.first_map() }, 3),
        (Msg::Matches { ticket: TICKET, spans: Spans::default(), rows: found }, 4),
    ] {
        assert_eq!(Sharding::size(&msg), size_with(items), "{msg:?}");
    }
}

#[test]
fn only_the_directory_is_offered_changes_of_the_map() {
    let has_offers = |me| {
        let lab = started(me);
        !lab.protocol.shortcuts(&lab.state, me, lab.names).is_empty()
    };
    assert_eq!([DIRECTORY, ROUTER, A].map(has_offers), [true, false, false]);
}

/// The exact borders are 3276.8, 6553.6, 9830.4 and 13107.2.
#[test]
fn five_shards_begin_at_the_nearest_slots() {
    let map = Scheme::Hash.first_map(&[2, 3, 4, 5, 6].map(NodeId));
    let starts: Vec<u32> = map.ranges().map(|(span, _)| span.from.bucket).collect();
    assert_eq!(starts, [0, 3_277, 6_554, 9_830, 13_107]);
}

#[test]
fn a_range_can_move_to_the_first_shard_and_the_last_one_leaves_no_empty_range() {
    let mut lab = started(DIRECTORY);
    let command =
        interleave_sim::command::read(Sharding::INFO, lab.names, None, &["move", "z", "n3"]);
    let sent = lab.command(&command.expect("a command")).sent;
    let [(_, Msg::Migrate { job })] = &sent[..] else { panic!("{sent:?}") };
    let mut map = lab.protocol.first_map();
    map.assign(&job.span, job.to);
    assert_eq!(map.ranges().map(|(_, owner)| owner).collect::<Vec<_>>(), [A, B, A]);
}

#[test]
fn only_the_receipt_for_the_rows_in_flight_advances_a_move() {
    let mut lab = copying();
    for (msg, next) in [(copied(2, 1), 0), (copied(1, 2), 0), (copied(1, 1), 1)] {
        assert_eq!(lab.receive(B, msg).sent.len(), next);
    }
}

#[test]
fn the_old_owner_forgets_only_the_changes_of_rows_that_have_moved() {
    let mut lab = copying();
    shard(&mut lab).lagging = ["a", "z"].map(|key| Place::new(0, key)).into();
    lab.receive(B, Msg::TookOver { number: 1 });
    assert_eq!(shard(&mut lab).lagging, [Place::new(0, "z")].into());
}

#[test]
fn the_new_owner_repeats_32_unconfirmed_changes_at_a_time() {
    let mut lab = started(B);
    let value = ["red", "green", "blue"].into_iter().find(|it| lab.protocol.index_shard(it) != B);
    let change = Change { value: value.expect("a value").into(), version: 1, present: true };
    let row = Row { unindexed: vec![change], ..Row::default() };
    let rows = (0..40).map(|nth| (Place::new(0, &format!("a{nth}")), row.clone())).collect();
    let sent = lab.receive(A, Msg::HandOver { job: job(1), rows }).sent;
    assert_eq!(sent.iter().filter(|(_, msg)| matches!(msg, Msg::Index { .. })).count(), 32);
}

#[test]
fn a_late_copy_changes_nothing() {
    let (mut lab, place) = (started(B), Place::new(0, "a"));
    lab.receive(A, Msg::Copy { job: job(1), rows: rows(&["a"], 1) });
    let same_version = [(place.clone(), Row { version: 1, ..Row::default() })].into();
    lab.receive(A, Msg::HandOver { job: job(1), rows: same_version });
    assert!(lab.receive(A, Msg::Copy { job: job(1), rows: rows(&["a"], 2) }).sent.is_empty());
    assert_eq!(shard(&mut lab).rows.get(&place).and_then(|row| row.value.as_deref()), Some("1"));
}

#[test]
fn the_router_works_on_the_latest_request_of_a_client_until_it_is_obsolete() {
    let mut lab = started(ROUTER);
    let sent = [1, 1, 2, 1].map(|number| lab.request(TICKET.client, number, "get a").sent.len());
    assert_eq!(sent, [1, 0, 1, 0]);
    for (number, open) in [(1, 1), (2, 0)] {
        lab.receive(A, Msg::Obsolete { ticket: Ticket { number, ..TICKET } });
        assert_eq!(router(&lab).pending.len(), open);
    }
}

#[test]
fn a_router_without_a_map_asks_once_for_each_attempt_and_counts_the_messages() {
    let mut lab = started(ROUTER);
    lab.crash();
    lab.request(TICKET.client, 1, "get a");
    assert_eq!(lab.timer_for(Timer::Request, TICKET.client.0.into()).sent.len(), 1);
    lab.receive(DIRECTORY, Msg::CurrentMap { map: lab.protocol.first_map() });
    // Two questions, the map, and the operation.
    assert_eq!(router(&lab).pending[&TICKET.client].cost.messages, 4);
}

#[test]
fn what_is_only_counted_for_the_reader_outlives_a_crash_and_a_lost_disk() {
    let mut lab = started(ROUTER);
    lab.request(TICKET.client, 1, "put a 1");
    lab.receive(
        A,
        Msg::Executed { ticket: TICKET, out: interleave_model::spec::KeyValueOut::Mismatch },
    );
    lab.crash();
    assert_eq!(router(&lab).costs.writes.count, 1);

    let mut lab = started(A);
    shard(&mut lab).served = 7;
    lab.state = lab.protocol.on_wipe(&lab.state, A);
    assert_eq!(shard(&mut lab).served, 7);
}
