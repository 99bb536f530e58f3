//! Load, service times, bandwidth, groups, late starts and lost disks, on engines that know none of them.

use interleave::protocols::CATALOG;
use interleave::scenario::{fuzz, parse, run};
use interleave::sim::action::{Action, Moment, Scheduled, Target};
use interleave::sim::meter::Metric;
use interleave::sim::rng::Rng;
use interleave::sim::session::{LossReason, Outcome, Recovery, Session, Watch};
use interleave::sim::tally::Tally;
use interleave::sim::trace::EventKind;
use interleave::view::NodeId;

use super::{MS, check, played, read};

/// The column and the message of the first error.
fn error(line: &str) -> (u32, String) {
    let faults = parse(&format!("interleave 1\nraft nodes=3 clients=1\n{line}\n")).diagnostics;
    (faults[0].column, faults[0].message.clone())
}

/// A single server answers in one round trip of 20 ms.
const ALONE: &str = "raft nodes=1 clients=1\nnetwork delay=10ms";

#[test]
fn latency_counts_the_wait_behind_earlier_calls() {
    let mut session = played(&format!("{ALONE}\nat 1s c1 random 100\nuntil 4s"));
    let latency = Tally::of(&mut *session).latency.expect("answers");
    assert_eq!((latency.median, latency.most), (50 * 20 * MS, 100 * 20 * MS));
}

#[test]
fn two_protocols_get_the_same_arrivals() {
    let calls = |protocol| {
        let lines = "nodes=3 clients=8\nseed 5\nat 1s load 10/s keys=50 skew=1\nuntil 4s";
        let calls = played(&format!("{protocol} {lines}")).calls().into_iter();
        calls.map(|call| (call.called_at, call.op)).collect::<Vec<_>>()
    };
    assert!(calls("raft").len() > 15);
    assert_eq!(calls("raft"), calls("multi_paxos"));
}

#[test]
fn a_slow_server_stretches_its_service_time() {
    let latency = |actions| {
        let session = played(&format!("{ALONE}\n{actions}\nat 1s c1 get x"));
        session.latencies()[0] / MS
    };
    assert_eq!(latency("at 0s serve n1 time=3ms"), 23);
    assert_eq!(latency("at 0s serve n1 time=3ms\nat 0s slow n1 4x"), 32);
    assert_eq!(latency("at 0s slow n1 10x"), 40);
    assert_eq!(latency("at 0s slow n1 10x\nat 0.5s slow n1 1x"), 20);
}

#[test]
fn a_full_queue_loses_messages() {
    let requests = burst();
    let session = played(&format!(
        "raft nodes=1 clients=8\nnetwork delay=10ms\nat 0s serve n1 time=5ms queue=2\n{requests}until 1.2s"
    ));
    let losses: Vec<LossReason> = session.losses().iter().map(|loss| loss.why).collect();
    assert_eq!(losses, [LossReason::Overflow; 5]);
    assert_eq!(session.latencies(), [25, 30, 35].map(|ms| ms * MS));
}

#[test]
fn a_message_takes_its_size_over_the_bandwidth() {
    let latency =
        |limit| played(&format!("{ALONE}\nat 0s bandwidth {limit}\nat 1s c1 get x")).latencies();
    assert_eq!(latency("c1 > n1 2kB/s"), [70 * MS]);
    assert_eq!(latency("2 kB/s"), [120 * MS]);
    assert_eq!(latency("off"), [20 * MS]);
}

#[test]
fn a_restarted_sender_does_not_wait_for_what_it_has_lost() {
    // A question of 100 bytes needs 1 s to leave, and its answer is back 20 ms later.
    check(
        "ping nodes=2 interval=60s\nnetwork delay=10ms\nat 0s bandwidth n1 > n2 100B/s\n\
         at 0s n1 ask n2\nat 0.1s crash n1\nat 0.2s restart n1\nat 0.2s n1 ask n2\n\
         expect at 1219ms n1.answered = 0\nexpect at 1220ms n1.answered = 1",
    );
}

/// Eight clients each send a request at 1 s.
fn burst() -> String {
    (1..=8).map(|client| format!("at 1s c{client} get x\n")).collect()
}

/// A server for them, one round trip of 20 ms away.
const CROWD: &str = "raft nodes=1 clients=8\nclients timeout=10s\nnetwork delay=10ms";

#[test]
fn a_link_that_keeps_the_order_counts_each_wait_once() {
    // The link needs 10 ms for each of 50 requests, which arrive within 49 ms. The last one waits
    // 451 ms for the link, and then needs 20 ms of service and four hops.
    let lines = "balancing cost=fixed timeout=60s\nnetwork delay=1ms order=fifo\n\
        at 0s load 1000/s spacing=even\nat 50ms load off";
    check(&format!(
        "at 0s bandwidth n1 > n2 10kB/s\n{lines}\nexpect at 1s load.answered = 50\nexpect at 1s load.max = 475ms"
    ));
    // The queue has its bound: one request is in service, and ten wait.
    check(&format!(
        "at 0s serve n2 time=100ms queue=10\n{lines}\nexpect at 9s Balancer.sent.n3 = 4"
    ));
}

#[test]
fn a_server_that_gets_faster_works_off_its_queue() {
    // 510 ms are left of the first message, which take 0.51 ms at the new speed.
    for (slow, cure) in [("slow n1 1000x", "slow n1 1x"), ("serve n1 time=1s", "serve n1 time=1ms")]
    {
        let actions = format!("at 0s serve n1 time=1ms\nat 0s {slow}\n{}at 1.5s {cure}", burst());
        let expected = [510, 511, 512, 513, 514, 515, 516, 517].map(|ms| ms * MS + 510);
        assert_eq!(played(&format!("{CROWD}\n{actions}")).latencies(), expected);
    }
}

#[test]
fn a_restarted_server_has_lost_its_queue() {
    let actions =
        format!("at 0s serve n1 time=1s\n{}at 1.5s crash n1\nat 1.6s restart n1", burst());
    let session = played(&format!("{CROWD}\n{actions}\nuntil 1.7s"));
    let losses: Vec<LossReason> = session.losses().iter().map(|loss| loss.why).collect();
    assert_eq!(losses, [LossReason::Down; 8]);
}

/// The latencies in milliseconds of the eight requests, after some actions.
fn burst_after(actions: &str) -> Vec<u64> {
    let session = played(&format!("{CROWD}\n{actions}\n{}until 9s", burst()));
    let mut latencies: Vec<u64> = session.latencies().iter().map(|time| time / MS).collect();
    latencies.sort_unstable();
    latencies
}

#[test]
fn a_paused_server_keeps_its_bound_and_then_its_pace() {
    let actions = "at 0s serve n1 time=100ms queue=2\nat 0.9s pause n1\nat 2s resume n1";
    assert_eq!(burst_after(actions), [1_110, 1_210, 1_310]);
}

#[test]
fn a_released_link_fills_the_queue_like_any_other() {
    let actions = "group users c1 c2 c3 c4 c5 c6 c7 c8\nat 0s serve n1 time=100ms queue=2\n\
        at 0.9s hold users > n1\nat 2s heal";
    assert_eq!(burst_after(actions), [1_110, 1_210, 1_310]);
}

#[test]
fn a_server_that_gets_slower_needs_longer_for_its_queue() {
    let latencies = burst_after("at 0s serve n1 time=10ms\nat 1.035s slow n1 10x");
    assert_eq!(latencies, [30, 40, 95, 195, 295, 395, 495, 595]);
}

#[test]
fn a_dropped_message_leaves_its_place_to_the_next() {
    let latencies =
        burst_after("at 0s serve n1 time=100ms\nat 1.05s drop c1 > n1\nat 1.05s drop c8 > n1");
    assert_eq!(latencies, [160, 260, 360, 460, 560, 660]);
}

/// The core has seen the first request arrive when the second, faster one is sent.
#[test]
fn an_action_comes_before_an_arrival_that_was_foreseen() {
    let lines = format!(
        "{CROWD}\nat 0s serve n1 time=100ms\nat 0s link c1 > n1 delay=500ms\nat 1s c1 get x"
    );
    let mut session = read(&lines).start(Watch::ALL).expect("it starts");
    session.run_to(1_450 * MS, u64::MAX);
    session.next_at();
    let op = ["get", "x"].map(String::from).into();
    session.act(Action::Request { client: NodeId(2), op }).expect("a request");
    session.run_to(3_000 * MS, u64::MAX);
    assert_eq!(session.latencies(), [670 * MS, 120 * MS]);
}

/// Three messages leave the users at 100, 200 and 300 ms, and then travel for 10 ms.
const NARROW: &str = "overload service=1ms retries=0 timeout=5s\nnetwork delay=10ms\n\
    at 0s bandwidth n1 > n2 1kB/s\nat 0s load 10000/s spacing=even\nat 250us load off\nuntil 3s";

#[test]
fn a_cut_takes_only_what_is_on_the_link_meanwhile() {
    for (from, to, received) in [(20, 80, 3), (105, 106, 2), (150, 205, 2), (150, 900, 1)] {
        let cut = format!("at {from}ms cut n1 > n2\nat {to}ms heal");
        check(&format!("{NARROW}\n{cut}\nexpect at 3s n2.received = {received}"));
    }
}

#[test]
fn messages_at_the_sender_follow_the_bandwidth() {
    // At 150 ms, 150 bytes are left. The answer needs 21 ms, and the last request came at 0.2 ms.
    for (limit, slowest) in [("off", "171.8ms"), ("10kB/s", "185.8ms"), ("100B/s", "1670.8ms")] {
        check(&format!(
            "{NARROW}\nat 150ms bandwidth n1 > n2 {limit}\nexpect at 3s load.max = {slowest}"
        ));
    }
}

#[test]
fn a_timer_waits_for_the_messages_that_came_before_it() {
    let mut session = played(
        "ping nodes=2 interval=100ms\nnetwork delay=10ms\nat 0s serve n1 time=250ms\nuntil 0.4s",
    );
    let events = (1..=session.step_count()).filter_map(|step| session.event(step));
    let timers = events.filter(|event| matches!(event.kind, EventKind::Timer(_)));
    // The first answer comes at 120 ms and takes until 370 ms. The timer was due at 200 ms.
    assert_eq!(timers.map(|event| event.at / MS).collect::<Vec<_>>(), [100, 370]);
}

#[test]
fn a_slow_server_is_late_with_a_timer_even_if_it_gets_no_message() {
    let mut session =
        played("ping nodes=2 interval=100ms\nat 0s isolate n1\nat 0s slow n1 10x\nuntil 0.3s");
    let events = (1..=session.step_count()).filter_map(|step| session.event(step));
    let timers = events.filter(|event| matches!(event.kind, EventKind::Timer(_)));
    assert_eq!(timers.map(|event| event.at / MS).collect::<Vec<_>>(), [120, 240]);
}

#[test]
fn a_narrow_link_is_a_fault_until_it_is_widened() {
    let narrow = "raft nodes=3 clients=1\nat 1s bandwidth 10B/s\nat 1s c1 put x 1\nuntil 60s";
    assert!(matches!(played(narrow).recovery(), Recovery::Pending));
    check(&format!("{narrow}\nat 2s bandwidth 1GB/s\nexpect by 5s c1.done = 1"));
}

#[test]
fn no_queue_overflows_without_a_clock() {
    let lines =
        "raft nodes=2\nclock off\nserve all time=1s queue=0\nfire n1 election\nfire n1 election";
    assert!(played(lines).losses().is_empty());
}

#[test]
fn arrivals_avoid_a_paused_client() {
    check("raft nodes=3 clients=2\nat 0s pause c1\nat 1s load 5/s\nexpect always load.refused = 0");
}

#[test]
fn the_last_second_is_judged_between_events_too() {
    // The last event is before 2 s.
    let lines = "balancing cost=fixed\nat 0s load 10/s spacing=even\nat 1.5s load off\nuntil 9s";
    for expect in
        ["from 1s to 8s load.recent.answered > 0", "from 2s to 3s load.recent.arrived > 0"]
    {
        let report = run::run(&read(&format!("{lines}\nexpect {expect}"))).expect("it starts");
        assert_eq!(report.failures().len(), 1, "{expect}");
    }
    check(&format!("{lines}\nexpect from 1s to 2.4s load.recent.arrived > 0"));
}

#[test]
fn going_back_repeats_a_run_with_load() {
    let lines = "raft nodes=3 clients=4\nnetwork order=fifo duplicate=5%\nat 0s serve all time=1ms\n\
        at 0s bandwidth 100kB/s\nat 0.5s load 200/s\nat 1s slow all 50x\nat 2s slow all 1x\n\
        at 2.5s crash n1\nat 2.6s restart n1\nuntil 4s";
    let outcome = |session: &dyn Session| {
        let truth = session.truth().expect("a run");
        (session.digest(), Metric::NAMED.map(|(_, metric)| truth.total(metric)), truth.recent())
    };
    let mut session = played(lines);
    let first = outcome(&*session);
    session.seek(session.step_count() / 3);
    session.run_to(4_000 * MS, u64::MAX);
    assert_eq!(outcome(&*session), first);
}

#[test]
fn a_group_is_a_target_whether_its_nodes_run_or_not() {
    check(
        "raft nodes=5\ngiven n2 name Rome\ngroup east n1 Rome\ngroup west n3 n4\ngroup west n5\n\
         at 1s crash east\nat 2s restart east\nat 3s partition east | west\n\
         expect at 1s count down = 2\nexpect at 1s east down\nexpect at 2s east up\n\
         expect at 1s west up\nexpect always election_safety",
    );
}

#[test]
fn an_absent_server_starts_once() {
    check(
        "raft nodes=3 clients=1\ngiven n3 absent\nat 1s c1 put x 1\nat 2s start n3\n\
         at 4s crash n3\nat 4.5s start n3\nexpect at 1.9s n3.current_term = 0\n\
         expect at 3s n3 key x = 1\nexpect at 5s n3 down",
    );
}

#[test]
fn a_violation_after_a_lost_disk_says_so() {
    let session = played(
        "raft nodes=3 clients=1\nat 1s c1 put x 1\nat 2s wipe all\nat 3s c1 put x 2\nuntil 5s",
    );
    let broken = session.verdicts().into_iter().find(|verdict| verdict.broken());
    let because = broken.and_then(|verdict| verdict.finding).expect("a violation").because;
    assert!(
        because.ends_with("n1 lost its disk, which the properties assume never happens"),
        "{because}"
    );
}

/// Properties may be violated, but no engine panics.
#[test]
fn every_engine_survives_lost_disks_slow_servers_and_late_starts() {
    for entry in CATALOG {
        for seed in 0..60 {
            let (mut scenario, mut rng) = (fuzz::scenario(entry, seed, None), Rng::new(seed));
            let servers = u64::from(scenario.names().servers);
            for nth in 0..4 {
                let node = Target::Node(NodeId(rng.below(servers) as u32));
                let action = match nth {
                    0 => Action::Slow(node, interleave::sim::load::Slowdown::times(20)),
                    _ => Action::Wipe(node),
                };
                let moment = Moment { at: rng.below(scenario.until), slot: 0 };
                scenario.setup.script.push(Scheduled { moment, action, recorded: false });
            }
            if seed % 3 == 0 {
                scenario
                    .setup
                    .given
                    .push((NodeId(rng.below(servers) as u32), vec!["absent".into()]));
            }

            let mut session = scenario.start(Watch::PROPERTIES).expect("it starts");
            for _ in 0..20 {
                session.run_to(scenario.until, 100);
                assert_eq!(session.board().cards.len() as u64, servers, "{}", entry.info.id);
                session.picture();
            }
        }
    }
}

/// The answer has 100 bytes and 50 for each of its three rows, after the request's 100.
#[test]
fn an_answer_grows_with_its_rows() {
    let session = played(
        "mvcc clients=1\nnetwork delay=5ms\ngiven n1 a=1 b=2 c=3\nat 0s bandwidth 1kB/s\n\
         at 1s c1 read all\nuntil 3s",
    );
    let outcome = session.calls().remove(0).outcome;
    assert!(matches!(outcome, Outcome::Done { at, .. } if at == 1_360 * MS), "{outcome:?}");
}

#[test]
fn a_system_with_timeouts_refuses_a_patience() {
    let parsed = parse("interleave 1\nbalancing\nat 1s load 5/s patience=5s\n");
    assert!(parsed.diagnostics[0].to_string().starts_with("line 3, column 16: the users"));
}

#[test]
fn the_new_lines_read_back() {
    let lines = "raft nodes=3 clients=1\ngroup east n1 c1\ngiven n3 absent\nat 1s start n3\n\
        at 1s wipe n2\nat 1s slow leader 1.5 x\nat 1s serve all time=2ms\n\
        at 1s bandwidth east <> n2 1,5 MB/s\nat 2s bandwidth off\n\
        at 1s load 200 /s keys=7 skew=1.25 spacing=even patience=3s\nat 2s load off\nexpect at 3s load.p99 < 1s";
    let scenario = read(lines);
    let text = scenario.to_text();
    assert!(text.contains("slow leader 1.5x") && text.contains("east <> n2 1.5MB/s"), "{text}");
    assert_eq!(parse(&text).scenario.expect("a scenario").setup, scenario.setup);
}

#[test]
fn a_value_beyond_its_limit_is_refused_at_its_column() {
    for (line, column, cause) in [
        ("at 1s load 10001/s", 12, "at most 10000 requests a second"),
        ("at 1s load 200", 12, "no unit"),
        ("at 1s load 0.5/s", 12, "not a whole number"),
        ("at 1s load 5/s keys=0", 21, "out of range"),
        ("at 1s load 5/s skew=4", 21, "too strong"),
        ("at 1s load 5/s patience=0s", 25, "from 1us to 3600s"),
        ("at 1s serve n1 time=1ms queue=10001", 31, "out of range"),
        ("at 1s slow n1 0.5x", 15, "from 1 to 1000"),
        ("at 1s slow n1 99999999999x", 15, "from 1 to 1000"),
        ("at 1s bandwidth 999999999999GB/s", 17, "from 1B/s to 100GB/s"),
        ("at 1s bandwidth 5Mbps", 17, "unit is unknown"),
        ("group leader n1", 7, "already has a meaning"),
        ("at 1s crash east", 13, "no node or role"),
        ("expect at 1s load.recent.p0 < 1s", 26, "not known"),
    ] {
        let (found, message) = error(line);
        assert!(found == column && message.contains(cause), "{line}: {found}: {message}");
    }
}
