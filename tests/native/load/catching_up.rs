//! A replica that has been down gets only what it has missed, in pieces that leave room on its link.

use interleave::scenario::run;
use interleave::sim::meter::{Metric, SLICE};
use interleave::sim::session::Watch;
use interleave::types::{MILLISECOND, NodeId, SECOND, Time};

use super::read;

/// What is seen after the restart of a replica.
#[derive(Clone, Copy, Debug)]
struct Return {
    /// The time until it has all that the others had then.
    time: Time,
    /// The longest time that a link needed for what waited.
    backlog: Time,
    errors: u64,
}

/// Serves 50 requests a second for a `history`, and then for an `outage` of n3.
fn return_after(head: &str, history: Time, outage: Time) -> Return {
    let (down, back) = (history, history + outage);
    let (last, until) = (NodeId(2), back + 60 * SECOND);
    let scenario = read(&format!(
        "{head}\nat 0s bandwidth 100kB/s\nat 2s load 50/s keys=2000
at {down}us crash n3\nat {back}us restart n3\nuntil {until}us"
    ));
    let mut session = scenario.start(Watch::PROPERTIES).expect("it starts");
    run::advance(&mut *session, back).expect("no limit");
    let front = session.names().servers().filter_map(|it| session.position(it)).max();
    let before = super::total(&*session, Metric::Errors);
    assert!(session.position(last) < front, "{head}: it has missed nothing");

    let mut backlog = 0;
    while session.position(last) < front && session.now() < until {
        let next = session.now() + SLICE / 25;
        run::advance(&mut *session, next).expect("no limit");
        let longest = session.truth().and_then(|truth| truth.longest_backlog());
        backlog = backlog.max(longest.map_or(0, |(_, wait)| wait));
    }
    let errors = super::total(&*session, Metric::Errors) - before;
    Return { time: session.now() - back, backlog, errors }
}

const WITH_LOGS: [&str; 6] = [
    "raft nodes=3",
    "multi_paxos nodes=3",
    "multi_paxos nodes=3 batch=1",
    "zab",
    "pbft",
    "primary_replica",
];

/// It has missed up to 3,000 entries. In one message they would block the link for 1.5 s.
#[test]
fn a_long_outage_is_made_up_for_in_pieces() {
    for head in WITH_LOGS.into_iter().chain(["raft nodes=3 snapshot=100"]) {
        let found @ Return { time, backlog, errors } = return_after(head, 5 * SECOND, 60 * SECOND);
        assert!(
            time < 10 * SECOND && backlog < 100 * MILLISECOND && errors == 0,
            "{head}: {found:?}"
        );
    }
}

/// It has missed 50 of 5,000 entries, which together would need 2.5 s.
#[test]
fn a_long_history_does_not_delay_the_return() {
    for head in WITH_LOGS {
        let found = return_after(head, 100 * SECOND, SECOND);
        assert!(found.time < SECOND, "{head}: {found:?}");
    }
}

/// With all 5,000 requests, each message of the view change would block its link for 2.5 s.
#[test]
fn a_view_change_carries_only_what_follows_the_stable_checkpoint() {
    super::check(
        "pbft\nat 0s bandwidth 100kB/s\nat 2s load 50/s\nat 102s crash n1
expect at end n2.view = 1\nexpect at end load.max < 1.5s\nexpect at end load.errors = 0\nuntil 106s",
    );
}

/// The majority needs n1, which lacks 12,000 transactions. At 32 for each round trip, that would take 9 s.
#[test]
fn pieces_grow_while_their_link_has_room() {
    super::check(
        "zab\nat 1s load 500/s keys=2000\nat 2s crash n1\nat 25s load off\nat 26s restart n1
at 26s crash n2\nat 27s load 10/s\nexpect at end load.recent.answered > 0\nuntil 30s",
    );
}

/// A message with 32 transactions would need 283 ms, and the follower waits for 250 ms.
#[test]
fn a_piece_of_a_history_arrives_in_time_on_a_slow_link() {
    super::check(
        "zab\nat 0s bandwidth 6kB/s\nat 1s load 5/s\nat 10s crash n1\nat 50s load off\nat 55s restart n1
expect at end n1.phase = broadcast\nexpect at end n1.delivered > 200\nuntil 100s",
    );
}
