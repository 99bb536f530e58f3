//! What regions do to a run.

use interleave::fuzz::judge;
use interleave::fuzz::shrink::shrink;
use interleave::player::regions::survey::{KEYS, Row, Writes, survey};
use interleave::scenario::run::run;
use interleave::sim::action::Delay;
use interleave::sim::explain;
use interleave::sim::session::{Outcome, Session, Watch};
use interleave::view::{MILLISECOND, NodeId, SECOND};

use super::{THREE, read};

const REGIONS: [&str; 3] = ["Frankfurt", "Ireland", "Virginia"];
/// The region of each server, and the delays of `THREE` in milliseconds.
const HOMES: [usize; 5] = [0, 0, 1, 1, 2];
const ONE_WAY: [[u64; 3]; 3] = [[1, 12, 45], [12, 1, 35], [45, 35, 1]];

fn played(text: &str) -> Box<dyn Session> {
    let scenario = read(text);
    let mut session = scenario.start(Watch::ALL).expect("it starts");
    session.run_to(scenario.until, u64::MAX);
    session
}

fn failures(lines: &str) -> Vec<String> {
    run(&read(&format!("{THREE}{lines}"))).expect("it starts").failures()
}

/// The round trip to the leader, and the leader's to the second-nearest of its followers that run.
fn cost(client: usize, leader: usize, crashed: Option<usize>) -> u64 {
    let followers = (0..5).filter(|&it| it != leader && Some(HOMES[it]) != crashed);
    let mut ways: Vec<u64> = followers.map(|it| ONE_WAY[HOMES[leader]][HOMES[it]]).collect();
    ways.sort_unstable();
    2 * (ONE_WAY[client][HOMES[leader]] + ways[1]) * MILLISECOND
}

#[test]
fn a_write_costs_the_round_trips_to_the_leader_and_its_nearest_majority() {
    for (client, leader) in (0..3).flat_map(|client| (0..5).map(move |leader| (client, leader))) {
        for crashed in [None, Some(0), Some(1), Some(2)] {
            if crashed == Some(HOMES[leader]) {
                continue;
            }
            let crash =
                crashed.map_or(String::new(), |it| format!("at 2s crash {}\n", REGIONS[it]));
            let text = format!(
                "{}region {} c1\nat 0s fire n{} election\nat 1s c1 put x 1\n{crash}at 3s c1 put x 2\n",
                THREE.replace(" c1\n", "\n"),
                REGIONS[client],
                leader + 1,
            );
            let calls = played(&text).calls();
            let Outcome::Done { at, .. } = calls[1].outcome else { panic!("no answer:\n{text}") };
            assert_eq!(at - 3 * SECOND, cost(client, leader, crashed), "{text}");
        }
    }
}

#[test]
fn the_survey_has_the_same_costs_and_finds_the_region_with_a_majority() {
    for seed in 0..10 {
        let scenario = read(&format!("{THREE}seed {seed}\n"));
        let rows = survey(scenario.entry, &scenario.setup);
        let leading = rows.iter().position(|row| row.leads == Some("leader")).expect("a leader");
        let leader = HOMES.iter().position(|home| *home == leading).expect("a server");
        for (client, row) in rows.iter().enumerate() {
            let times = vec![cost(client, leader, None); KEYS.len()];
            assert_eq!(row.from, Writes::Took(times), "seed {seed}: {row:?}");
            assert_eq!(answered_without(row), KEYS.len(), "seed {seed}: {row:?}");
        }
    }

    let lopsided = read(&THREE.replace("n2 c1", "n2 n3 c1").replace("Ireland n3", "Ireland"));
    let rows = survey(lopsided.entry, &lopsided.setup);
    let fails: Vec<bool> = rows.iter().map(|row| row.without == Some(Writes::Stuck)).collect();
    assert_eq!(fails, [true, false, false]);
}

fn answered_without(row: &Row) -> usize {
    let Some(Writes::Took(times)) = &row.without else { panic!("{row:?}") };
    times.len()
}

/// Each key is on three neighbours of five, so a region with two servers has the quorum of some keys.
#[test]
fn the_survey_shows_that_keys_differ() {
    let scenario = read(&THREE.replace("raft", "quorum_store"));
    let rows = survey(scenario.entry, &scenario.setup);
    let Writes::Took(times) = &rows[0].from else { panic!("{rows:?}") };
    assert!(times.contains(&(4 * MILLISECOND)) && times.contains(&(26 * MILLISECOND)), "{rows:?}");
    assert!(
        rows[..2].iter().all(|row| (1..KEYS.len()).contains(&answered_without(row))),
        "{rows:?}"
    );
}

#[test]
fn raft_has_no_warning_at_the_default_delay_and_one_where_regions_are_too_far_apart() {
    let usual = "interleave 1\nraft nodes=3\nregion A n1 c1\nregion B n2\nregion C n3\n";
    assert_eq!(read(usual).warnings(), [""; 0]);
    assert_eq!(read(THREE).warnings(), [""; 0]);
    let far = read(&format!("{usual}between A C one_way=100ms\n")).warnings();
    assert!(far.iter().any(|it| it.contains("election") && it.contains("200ms")), "{far:?}");
    let unused = read(&format!("{usual}region D\nbetween A D one_way=1s\n"));
    assert_eq!(unused.warnings(), [""; 0]);
}

#[test]
fn later_actions_keep_the_distances() {
    let head = "interleave 1\nping nodes=4\nnetwork delay=2ms\nregion A n1 n2\nregion B n3\n";
    // Within a region, between two, and to a node in none.
    let delays = |lines: &str| {
        let session = played(&format!("{head}{lines}until 3s\n"));
        [1, 2, 3].map(|to| match session.link(NodeId(0), NodeId(to)).conditions.delay {
            Delay::Uniform { lo, .. } | Delay::Tail { base: lo, .. } => lo / MILLISECOND,
        })
    };
    assert_eq!(delays(""), [2, 40, 2]);
    assert_eq!(delays("at 1s network delay=7ms\n"), [7, 40, 7]);
    assert_eq!(delays("at 1s isolate A\nat 2s heal\n"), [2, 40, 2]);
    assert_eq!(delays("at 1s link A <> B delay=90ms\nat 2s network loss=1%\n"), [2, 90, 2]);
    assert_eq!(delays("at 1s link A <> B delay=90ms\nat 2s network delay=2ms\n"), [2, 40, 2]);
}

#[test]
fn a_region_that_is_cut_off_keeps_its_inner_links() {
    let session = played(&format!("{THREE}at 1s isolate frankfurt\n"));
    let inside = |node: u32| [0, 1, 5].contains(&node);
    for (a, b) in (0..6).flat_map(|a| (0..6).map(move |b| (a, b))) {
        assert_eq!(session.link(NodeId(a), NodeId(b)).cut, inside(a) != inside(b), "{a} {b}");
    }
}

#[test]
fn a_crash_and_a_restart_concern_the_servers_that_have_started() {
    let lines = "given n2 absent\nat 1s crash Frankfurt\nat 2s restart FRANKFURT\n\
                 expect at 1s Frankfurt down\nexpect at 1s c1 up\nexpect at 1s Ireland up\n\
                 expect at 2s n1 up\nexpect at 2s count up = 4\n";
    assert_eq!(failures(lines), [""; 0]);
}

#[test]
fn sentences_call_a_region_by_its_name() {
    let scenario =
        read(&format!("{THREE}region us-west\nat 1s crash frankfurt\nat 2s isolate us-west\n"));
    let script = scenario.setup.script.iter();
    let told: Vec<String> =
        script.map(|it| explain::action(&it.action, scenario.names())).collect();
    assert_eq!(told, ["Frankfurt crashes", "us-west is cut off"]);
}

#[test]
fn sentences_name_both_ends_of_a_link_only_if_they_differ() {
    let groups = "group west n1 n2\ngroup nodes n3 n4\n";
    let cuts = ["Ireland", "west", "nodes"].map(|name| format!("at 1s cut {name} <> {name}\n"));
    let cuts = cuts.concat();
    let scenario = read(&format!("{THREE}{groups}{cuts}"));
    let script = scenario.setup.script.iter();
    let told: Vec<String> =
        script.map(|it| explain::action(&it.action, scenario.names())).collect();
    let ends = ["within Ireland", "within the west", "between the nodes"];
    assert_eq!(told, ends.map(|ends| format!("Every link {ends} is cut")));
}

#[test]
fn distance_is_no_fault_but_a_slower_link_is() {
    let outage = "at 1s crash Ireland\nat 1s c1 put x 1\nat 2s restart Ireland\nexpect recovered\n";
    assert_eq!(failures(&format!("{outage}until 20s\n")), [""; 0]);
    let slowed = format!("{outage}at 2s link Ireland <> Virginia delay=36ms\nuntil 20s\n");
    assert_eq!(failures(&slowed).len(), 1);
}

#[test]
fn regions_without_links_between_them_leave_a_run_as_it_is() {
    let plain = "interleave 1\nraft nodes=3\nat 1s c1 put x 1\n";
    let housed = format!("{plain}region A n1 n2 c1\nregion B\nbetween A B one_way=1s\n");
    assert_eq!(played(plain).digest(), played(&housed).digest());
}

#[test]
fn both_runs_side_by_side_have_the_regions_and_so_has_a_run_without_a_clock() {
    let lines = "beside multi_paxos\nat 1s crash Ireland\nexpect at 1s count up = 3\n";
    assert_eq!(failures(lines), [""; 0]);
    assert_eq!(failures("clock off\ncrash Ireland\nexpect at 10ms count up = 3\n"), [""; 0]);
}

#[test]
fn a_shrunk_counterexample_with_regions_is_a_valid_text() {
    let lines = "flaw quorum_too_small\nat 1s partition Frankfurt | Ireland Virginia\n\
                 at 1s isolate Ireland\nat 2s c1 put x 1\nat 4s heal\nuntil 6s\n";
    let scenario = read(&format!("{THREE}{lines}"));
    let violation = judge(&scenario).expect("it starts").violation.expect("the flaw shows");
    let (small, _) = shrink(&scenario, &violation);
    assert!(judge(&read(&small.to_text())).expect("it starts").violation.is_some());
}
