//! A property holds, is violated or is not promised, and a verdict says only what is known.

use interleave::draw::FullScene;
use interleave::scenario::{Scenario, parse, parse_full};
use interleave::sim::session::{Session, Watch};
use interleave::types::{MILLISECOND, SECOND};
use serde_json::{Value, json};

use crate::scenario_cli::{interleave_with, out};

const LOSS: &str = include_str!("../regressions/in_sync_replicas/loss-with-acks-1.scenario");
const ALL_DISKS: &str =
    include_str!("../regressions/in_sync_replicas/read-records-can-be-lost.scenario");

fn scenario(text: &str) -> Scenario {
    let parsed = parse(text);
    parsed.scenario.unwrap_or_else(|| panic!("{:?}", parsed.diagnostics))
}

fn played(text: &str, watch: Watch) -> Box<dyn Session> {
    let scenario = scenario(text);
    let mut session = scenario.start(watch).expect("it starts");
    session.run_to(scenario.until, u64::MAX);
    session
}

fn state(session: &dyn Session, property: &str) -> &'static str {
    let verdicts = session.full_verdicts();
    verdicts.iter().find(|it| it.property.id == property).expect("a property").state()
}

fn reason(text: &str, property: &str) -> String {
    let verdicts = played(text, Watch::PROPERTIES).verdicts();
    let verdict = verdicts.into_iter().find(|it| it.property.id == property);
    verdict.and_then(|it| it.finding).expect("a violation").because
}

#[test]
fn check_says_which_properties_are_not_promised() {
    let because = "with `acks=1`, only the leader has to store a record";
    let sentence = format!("acknowledged_kept is not promised, because {because}");
    let output = interleave_with(&["check", "-"], LOSS.as_bytes());
    assert!(output.status.success() && out(&output).contains(&sentence), "{output:?}");

    let kept = json!({
        "property": "acknowledged_kept", "state": "not promised", "promised": false, "because": because,
    });
    for (command, pointer) in [("check", "/0/properties"), ("run", "/properties")] {
        let output = interleave_with(&[command, "-", "--json"], LOSS.as_bytes());
        let printed: Value = serde_json::from_str(&out(&output)).expect("JSON");
        let properties = printed.pointer(pointer).expect("the properties");
        assert_eq!((&properties[0], &properties[2]["state"]), (&kept, &json!("holds")));
    }
}

#[test]
fn a_promise_returns_when_the_new_disks_are_filled() {
    let text = "interleave 1\nin_sync_replicas\nat 0s load 5/s\nat 1s wipe n5\nat 1s wipe n6\n";
    let mut session = scenario(text).start(Watch::PROPERTIES).expect("it starts");
    let states = [900 * MILLISECOND, SECOND, 2 * SECOND].map(|at| {
        session.run_to(at, u64::MAX);
        state(&*session, "acknowledged_kept")
    });
    assert_eq!(states, ["holds", "not promised", "holds"]);
}

#[test]
fn a_property_that_failed_while_it_was_not_promised_never_holds_again() {
    let session = played(ALL_DISKS, Watch::PROPERTIES);
    for property in ["acknowledged_kept", "reads_kept"] {
        assert_eq!(state(&*session, property), "not promised");
    }
    assert_eq!(session.board().remark.expect("the deliveries").text, "22 lost");
}

#[test]
fn a_property_that_needs_keys_is_not_promised_without_them() {
    for (key, expected) in [("on", "holds"), ("off", "not promised")] {
        let session =
            played(&format!("interleave 1\nsaga\nclients key={key}\n"), Watch::PROPERTIES);
        assert_eq!(state(&*session, "paid_once"), expected);
    }
}

#[test]
fn only_a_disk_that_held_something_and_is_not_tolerated_is_blamed() {
    let liars = "interleave 1\npbft nodes=5 clients=1\nnetwork delay=10ms\nat 0s wipe n4\n\
                 at 0.02s n1 equivocate\nat 0.02s n2 equivocate\nat 0.05s c1 put x 1\n";
    assert!(!reason(liars, "agreement").contains("disk"));

    let empty = "interleave 1\nping\nflaw answer_unasked\nat 0s wipe n3\n";
    assert!(!reason(empty, "no_answer_unasked").contains("disk"));

    let rows = "interleave 1\nsharding clients=1\nat 0.1s c1 get apple\nat 0.5s wipe n3\n";
    assert!(
        reason(rows, "writes_kept")
            .ends_with("n3 lost its disk, which the properties assume never happens")
    );
}

#[test]
fn a_lease_without_check_quorum_has_a_warning() {
    let warnings = |rest| scenario(&format!("interleave 1\nraft reads=lease {rest}\n")).warnings();
    assert!(warnings("")[0].starts_with("`reads=lease` needs `check_quorum=on`"));
    assert_eq!(warnings("check_quorum=on"), [""; 0]);
}

#[test]
fn election_timeouts_that_differ_by_less_than_a_round_trip_have_a_warning() {
    for engine in ["raft", "multi_paxos"] {
        let warnings = |range| {
            let text = format!("interleave 1\n{engine} election={range}\nnetwork delay=30ms\n");
            scenario(&text).warnings()
        };
        assert!(warnings("300ms..359ms")[0].ends_with("time out together and split the vote."));
        assert_eq!(warnings("300ms..360ms"), [""; 0]);
    }
}

#[test]
fn a_joint_election_counts_the_old_and_the_new_voters() {
    let text = "interleave 1\nraft nodes=5 clients=0 changes=joint spares=2\nnetwork delay=10ms\n\
                at 0s fire n1 election\nat 0.3s crash n2\nat 0.3s crash n3\n\
                at 0.3s n1 voters n1,n4,n5\nat 0.5s crash n1\nat 0.5s restart n1\nuntil 1.5s\n";
    let mut session = played(text, Watch::ALL);
    let events = (1..=session.head()).filter_map(|step| session.event(step));
    let notes: Vec<String> = events.flat_map(|it| it.notes.clone()).map(|it| it.text).collect();
    let both = "new votes: 3, needed: 2; old votes: 1, needed: 2";
    assert!(notes.iter().any(|text| text == both), "{notes:?}");
}

#[test]
fn a_message_that_the_broker_drops_is_not_promised() {
    for (setting, expected) in
        [("queue=2", "holds"), ("queue=1", "not promised"), ("session=clean", "not promised")]
    {
        let text = format!(
            "interleave 1\npub_sub nodes=3 {setting}\ngiven n3 topics news\nat 100ms crash n3\n\
             at 200ms n1 publish news\nat 300ms n1 publish news\nat 1s restart n3\nuntil 3s\n"
        );
        assert_eq!(
            state(&*played(&text, Watch::PROPERTIES), "at_least_once"),
            expected,
            "{setting}"
        );
    }
}

#[test]
fn the_messages_of_a_queue_that_has_lost_its_disk_are_not_kept() {
    let text = include_str!("../regressions/design/queue-loses-its-disk.scenario");
    assert_eq!(state(&*played(text, Watch::PROPERTIES), "messages_kept"), "not promised");
}

#[test]
fn runs_and_scenes_say_which_properties_are_promised() {
    for (lines, given_up) in [
        ("", &[][..]),
        ("clients key=off", &["paid_once"]),
        ("clients key=off\nbeside idempotence", &["paid_once"]),
    ] {
        let full = parse_full(&format!("interleave 1\nidempotence\n{lines}\n")).expect(lines);
        let scene = FullScene::of(&*full.start(Watch::ALL).expect("a run"), "");
        let verdicts = scene.full_verdicts.iter().filter(|verdict| !verdict.is_promised);
        assert_eq!(Vec::from_iter(verdicts.map(|verdict| verdict.property.id)), given_up);
    }
}
