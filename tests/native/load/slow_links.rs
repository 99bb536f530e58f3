//! A server catches up over a link that is slow, but fast enough for its heartbeats and timeouts.

use interleave::scenario::run;
use interleave::sim::session::Watch;
use interleave::types::SECOND;

use super::read;

const LOAD: &str = "at 1s load 10/s keys=300\nat 21s load off";

/// Lines that give a server the same command, with 200 numbers in place of `#`.
fn commands(command: &str) -> String {
    let line =
        |nth| format!("at {}ms n1 {}\n", 1_000 + 30 * nth, command.replace('#', &format!("{nth}")));
    (0..200).map(line).collect()
}

/// A `server` misses some `work`, and returns when the links have become slow: alone, and together with
/// all others. The servers must then agree again, and no link may fall behind for ever.
fn assert_catches_up(head: &str, server: &str, work: &str) {
    let limits =
        ["2.5kB/s", "5kB/s", "3kB/s\nat 30s network loss=5%", &format!("all > {server} 3kB/s")];
    for (limit, others) in limits.iter().flat_map(|it| [(it, ""), (it, "at 29s crash all")]) {
        let faults = format!("at 0.5s crash {server}\n{others}\nat 30s bandwidth {limit}");
        let scenario = read(&format!("{head}\n{faults}\n{work}\nat 31s restart all\nuntil 300s"));
        let mut session = scenario.start(Watch::PROPERTIES).expect("it starts");
        run::advance(&mut *session, 31 * SECOND).expect("no limit");
        assert!(session.unrecovered().is_some(), "{head}: it has missed nothing");

        let has_caught_up = (32..300).any(|second| {
            run::advance(&mut *session, second * SECOND).expect("no limit");
            session.unrecovered().is_none()
        });
        assert!(has_caught_up, "{head}\n{faults}\n{:?}", session.unrecovered());
        run::advance(&mut *session, scenario.until).expect("no limit");
        let backlog = session.truth().and_then(|truth| truth.longest_backlog());
        assert!(backlog.is_none_or(|(_, wait)| wait < 5 * SECOND), "{head}\n{faults}\n{backlog:?}");
        assert!(!session.full_verdicts().iter().any(|it| it.breaks_promise()), "{head}\n{faults}");
    }
}

#[test]
fn a_replicated_log_reaches_its_last_server() {
    for head in [
        "raft nodes=3",
        "raft nodes=3 snapshot=10",
        "raft nodes=5 batch=64",
        "multi_paxos nodes=3",
        "multi_paxos nodes=5",
        "zab nodes=3",
        "zab nodes=5",
        "pbft",
        "primary_replica",
    ] {
        assert_catches_up(head, "n2", LOAD);
    }
    assert_catches_up("in_sync_replicas", "n5", LOAD);
}

#[test]
fn repeated_messages_do_not_pile_up_on_the_link() {
    assert_catches_up("crdt", "n2", &commands("type 0 a"));
    assert_catches_up("crdt sync=operations", "n2", &commands("type 0 a"));
    assert_catches_up("multi_leader", "n2", &commands("add item#"));
    assert_catches_up("broadcast spontaneous=off", "n2", &commands("broadcast word#"));
    assert_catches_up("saga", "n3", "at 1s load 30/s\nat 21s load off");
}

/// An isolated leader takes requests that it cannot commit, and then returns with that long tail.
#[test]
fn a_former_leader_returns_with_entries_that_were_never_committed() {
    for (head, role) in [
        ("raft", "leader"),
        ("multi_paxos", "leader"),
        ("zab", "leader"),
        ("primary_replica", "primary"),
    ] {
        for others in ["", "at 9s crash all\nat 10s restart all"] {
            super::check(&format!(
                "{head} nodes=3\nat 2s load 400/s\nat 2.2s cut {role} > all\nat 2.4s load off\n{others}
at 9.5s bandwidth 5kB/s\nat 10s heal\nat 90s bandwidth 5kB/s\nexpect recovered\nuntil 100s"
            ));
        }
    }
}

/// Crashes interrupt the transfers and promises that come in pieces.
#[test]
fn pieces_keep_the_history_linearizable() {
    for head in ["raft snapshot=10", "multi_paxos", "zab nodes=5"] {
        for seed in 1..=10 {
            let outage = |nth: u64| {
                let (at, node) = (2_000 * nth + 130 * seed, 1 + (nth * seed + nth / 2) % 5);
                let target = if nth % 4 == 1 { "all".to_string() } else { format!("n{node}") };
                format!("at {at}ms crash {target}\nat {}ms restart all\n", at + 900)
            };
            super::check(&format!(
                "{head} clients=3\nseed {seed}\nnetwork loss=5% duplicate=5%\nat 2s bandwidth 4kB/s\n{}\
at 0s c1 random 40\nat 0s c2 random 40\nat 0s c3 random 40\nat 30s bandwidth off
expect history linearizable\nexpect at end c1.done = 40\nuntil 50s",
                String::from_iter((1..12).map(outage))
            ));
        }
    }
}
