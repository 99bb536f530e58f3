//! The users of engines with clients: they are independent, and they give up.

use interleave::fuzz;
use interleave::protocols::{CATALOG, Entry};
use interleave::sim::action::{Action, Moment, Scheduled};
use interleave::sim::load::Load;
use interleave::sim::meter::Metric;
use interleave::sim::session::{Outcome, Watch};
use interleave::sim::tally::Tally;
use interleave::sim::trace::EventKind;
use interleave::types::SECOND;

use super::{MS, check, played, played_with, read, total};

/// A single server answers in one round trip of 20 ms.
const ALONE: &str = "raft nodes=1 clients=1\nnetwork delay=10ms";

fn with_clients() -> impl Iterator<Item = &'static Entry> {
    CATALOG.iter().filter(|entry| entry.entrance.is_none() && !entry.service.ops.is_empty())
}

#[test]
fn arrivals_do_not_wait_for_answers() {
    check(&format!(
        "{ALONE}\nat 1s load 1000/s spacing=even\nat 2s load off\n\
         expect at 2s load.arrived = 1000\nexpect at 2s load.open = 19\n\
         expect at 3s load.answered = 1000\nexpect at 3s load.served = 1000\n\
         expect at 3s load.max = 20ms\nexpect history linearizable\nuntil 3s"
    ));
}

#[test]
fn a_user_gives_up_after_the_stated_time() {
    for (lines, setting, ms) in
        [("", "", 2_000), ("", "patience=700ms", 700), ("clients timeout=3s\n", "", 6_000)]
    {
        let session = played(&format!(
            "{ALONE}\n{lines}at 0s crash n1\nat 1s load 1/s spacing=even {setting}\nat 1.5s load off\nuntil 9s"
        ));
        let outcomes: Vec<Outcome> = session.calls().into_iter().map(|call| call.outcome).collect();
        assert_eq!(outcomes, [Outcome::Unknown { at: SECOND + ms * MS }]);
        assert_eq!(total(&*session, Metric::TimedOut), 1);
    }
}

#[test]
fn an_answer_that_waits_at_a_paused_client_comes_too_late() {
    check(&format!(
        "{ALONE}\nat 1s load 1/s spacing=even\nat 1.005s load off\nat 1.005s pause c1\nat 5s resume c1\n\
         expect at 6s load.timed_out = 1\nexpect at 6s load.answered = 0\nuntil 6s"
    ));
}

#[test]
fn a_clients_own_calls_go_on_beside_its_users() {
    let session =
        played(&format!("{ALONE}\nat 1s load 1000/s\nat 1.5s c1 put own 1\nat 2s load off"));
    let own = session.calls().into_iter().find(|call| call.op == "put own 1").expect("the call");
    assert!(matches!(own.outcome, Outcome::Done { at, .. } if at == 1_520 * MS));
    assert_eq!(total(&*session, Metric::Served), total(&*session, Metric::Arrived));
}

/// A round trip takes at most 40 ms.
#[test]
fn consensus_and_quorums_answer_a_thousand_a_second_in_a_few_round_trips() {
    for protocol in ["raft", "multi_paxos", "zab", "quorum_store"] {
        check(&format!(
            "{protocol}\nat 1s load 1000/s keys=10000\nat 5s load off\nexpect at 6s load.errors = 0\n\
             expect at 6s load.open = 0\nexpect at 5s load.recent.answered > 900\n\
             expect at 6s load.p50 < 100ms\nexpect at 6s load.p99 < 200ms\nuntil 6s"
        ));
    }
}

#[test]
fn every_engine_keeps_up_with_a_hundred_a_second_or_says_why_not() {
    let silent = with_clients().filter_map(|entry| {
        let lines = format!("{} clients=1\nat 1s load 100/s\nuntil 8s", entry.info.id);
        let run = played_with(&lines, Watch::RAW);
        let (median, errors) =
            (total(&*run, Metric::Percentile(50)), total(&*run, Metric::TimedOut));
        let keeps_up = median < 500 * MS && errors == 0;
        (!keeps_up && read(&lines).warnings().is_empty()).then_some((entry.info.id, median, errors))
    });
    assert_eq!(silent.collect::<Vec<_>>(), []);
}

#[test]
fn in_an_outage_the_users_of_every_engine_give_up() {
    for entry in with_clients() {
        check(&format!(
            "{} clients=2\nat 1s crash all\nat 1s load 20/s spacing=even patience=1s\nat 2s load off\n\
             expect at 3s load.timed_out = 20\nexpect at 3s load.open = 0",
            entry.info.id
        ));
    }
}

fn with_entrance() -> impl Iterator<Item = &'static Entry> {
    CATALOG.iter().filter(|entry| entry.entrance.is_some())
}

#[test]
fn in_an_outage_the_users_at_every_entrance_get_errors() {
    for entry in with_entrance() {
        let names = read(entry.info.id).names();
        let others = names.servers().filter(|server| Some(*server) != entry.entrance);
        let crashes: String =
            others.map(|it| format!("at 1s crash {}\n", names.name(it))).collect();
        check(&format!(
            "{}\n{crashes}at 1s load 2/s spacing=even\nat 5.9s load off\n\
             expect at 30s load.errors = 10\nuntil 30s",
            entry.info.id
        ));
    }
}

#[test]
fn a_user_of_a_sender_without_timeouts_gives_up_although_the_message_arrives_later() {
    let lines = "reliable_link\nat 0s cut n1 <> n2\nat 1s load 1/s spacing=even patience=700ms\n\
        at 1.5s load off\nat 1.8s heal\nat 8s load 1/s\nat 8.5s load off\n\
        expect at 1.69s load.open = 1\nexpect at 1.7s load.timed_out = 1\n\
        expect at 10s load.served = 2\nexpect at 10s load.answered = 1\nuntil 10s";
    check(lines);
    let mut run = played(lines);
    let kinds = (1..=run.step_count()).filter_map(|step| Some(run.event(step)?.kind.clone()));
    assert_eq!(kinds.filter(|kind| *kind == EventKind::Timer("patience")).count(), 1);
}

/// The share of requests that are answered, in per cent, and whether a warning names a limit.
fn answered_and_warned(head: &str, load: &str) -> (u64, bool) {
    let lines = format!("{head}\nat 1s load {load}\nuntil 9s");
    let run = played_with(&lines, Watch::RAW);
    let is_warned = read(&lines).warnings().iter().any(|it| it.starts_with("under load"));
    (100 * total(&*run, Metric::Answered) / total(&*run, Metric::Arrived), is_warned)
}

#[test]
fn a_serial_engine_keeps_up_or_says_why_not() {
    for (head, keys) in [
        ("reliable_link", 100),
        ("reliable_link\nnetwork loss=1%", 100),
        ("reliable_link\nat 2s network delay=100ms", 100),
        ("reliable_link\nat 0s link n1 > n2 delay=200ms", 100),
        ("pub_sub", 100),
        ("pub_sub qos=2", 100),
        ("work_queue work=1ms", 100),
        ("event_log work=1ms batch=20", 100),
        ("event_log work=1ms batch=20 partitions=6", 1),
        ("in_sync_replicas", 100),
        ("in_sync_replicas acks=1", 100),
        ("in_sync_replicas idempotence=off", 100),
        ("raft batch=1", 100),
        ("raft batch=4", 100),
        ("multi_paxos bundle=1", 100),
        ("true_time", 1),
        ("atomic_commit", 100),
        ("write_ahead_log", 100),
    ] {
        for rate in [2, 20, 60, 200, 1_000] {
            let (answered, is_warned) = answered_and_warned(head, &format!("{rate}/s keys={keys}"));
            assert!(answered > 85 || is_warned, "{head} at {rate}/s: {answered} %");
            assert!(rate > 2 || !is_warned, "{head}");
        }
    }
}

#[test]
fn an_engine_that_is_far_from_its_limit_has_no_warning() {
    for (head, load) in [
        ("raft", "1000/s"),
        ("raft batch=1\nnetwork delay=30ms", "500/s"),
        ("raft batch=4\nat 0s link n1 > n5 delay=30ms..60ms", "200/s"),
        ("in_sync_replicas acks=1", "100/s"),
        ("true_time", "500/s"),
        ("reliable_link\nat 0s network delay=1ms", "1000/s"),
    ] {
        let (answered, is_warned) = answered_and_warned(head, load);
        assert!(answered > 90 && !is_warned, "{head}: {answered} %, warned: {is_warned}");
    }
}

/// A commit wait of 100 ms lets ten writes a second pass, which belong to about 14 requests.
#[test]
fn commit_wait_has_its_warning_as_soon_as_a_key_falls_behind() {
    let head = "true_time drift=1\nnetwork delay=50ms";
    let (answered, is_warned) = answered_and_warned(head, "12/s keys=1 spacing=even");
    assert!(answered > 90 && !is_warned, "{answered} %, warned: {is_warned}");
    let (answered, is_warned) = answered_and_warned(head, "19/s keys=1 spacing=even");
    assert!(answered < 85 && is_warned, "{answered} %, warned: {is_warned}");
}

#[test]
fn a_new_patience_is_only_that_of_new_users() {
    for (head, sender) in [("reliable_link", "n1"), ("pub_sub", "n1"), (ALONE, "c1")] {
        for (before, after, early) in [("1s", "60s", 10), ("60s", "1s", 0)] {
            check(&format!(
                "{head}\nat 0s isolate {sender}\nat 1s load 10/s spacing=even patience={before}\n\
                 at 1.95s load 10/s patience={after}\nat 2.9s load off\n\
                 expect at 2.92s load.timed_out = {early}\nexpect at 5s load.timed_out = 10\nuntil 5s"
            ));
        }
    }
}

#[test]
fn a_failed_statement_is_an_error() {
    let run = played("mvcc level=snapshot\nat 1s load 40/s keys=2\nuntil 11s");
    let is_failure =
        |it: &Outcome| matches!(it, Outcome::Done { out, .. } if out.starts_with("failed"));
    let failures = run.calls().iter().filter(|call| is_failure(&call.outcome)).count() as u64;
    assert!(failures > 10);
    assert_eq!(total(&*run, Metric::Refused), failures);
}

#[test]
fn a_service_that_answers_some_users_is_available() {
    let unavailable = |lines: &str| Tally::of(&mut *played(lines)).unavailable_us();
    assert_eq!(unavailable("raft nodes=3 batch=1\nat 1s load 100/s\nuntil 5s"), 0);
    let outage = format!("{ALONE}\nat 1s load 100/s patience=500ms\nat 2s crash n1\nuntil 6s");
    assert!((2_750 * MS..=3_250 * MS).contains(&unavailable(&outage)));
}

/// Users are clients to the servers, so faults must break no promise to them either.
#[test]
fn random_faults_under_load_break_no_property_and_no_history() {
    let mut decided = 0;
    for entry in with_clients() {
        for seed in 0..crate::seeds(25) {
            let mut scenario = fuzz::scenario(entry, seed, None);
            // Settings with a warning may be unsafe as soon as there are requests.
            if scenario.setup.params.clients == 0 || !scenario.warnings().is_empty() {
                continue;
            }
            let mut load = Load::at((60 * SECOND).div_ceil(scenario.until) as u32);
            (load.keys, load.patience) = (Some(8), Some(500 * MS));
            let moment = Moment { at: 0, slot: 0 };
            scenario
                .setup
                .script
                .insert(0, Scheduled { moment, action: Action::Load(load), recorded: false });

            let mut run = scenario.start(Watch::RAW).expect("it starts");
            for _ in 0..4 {
                run.run_to(scenario.until, 500);
                let views = run.names().all().map(|node| run.node(node));
                std::hint::black_box((views.count(), run.board(), run.picture(), run.flights()));
            }
            let examined = fuzz::examine(&scenario).expect("it starts");
            assert_eq!(examined.found.violation, None, "{}", scenario.to_text());
            decided += u32::from(examined.history_judged);
        }
    }
    assert!(decided > 100, "{decided}");
}

#[test]
fn the_history_of_users_shows_a_stale_read() {
    check(
        "primary_replica nodes=3 clients=1 reads=any failover=manual\nat 0s link n1 > n2 delay=1s\nat 0s link n1 > n3 delay=1s\n\
         at 1s load 20/s keys=1\nexpect history not linearizable\nuntil 3s",
    );
}
