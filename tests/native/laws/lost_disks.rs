//! No property holds beside a loss that its statement excludes.
//!
//! The properties do not say whether something is lost. A second run does, in which the servers only
//! crash and restart: the clients see a contradiction only after the lost disk, or all servers lose
//! their disks and their stable storage then differs.

use std::collections::BTreeSet;

use interleave::check::Limits;
use interleave::protocols::{CATALOG, Entry};
use interleave::scenario::{Scenario, parse};
use interleave::sim::action::{Action, Target};
use interleave::sim::info::PropertyKind;
use interleave::sim::session::{Session, Watch};
use interleave::spec::Consistency;
use interleave::types::{NodeId, SECOND, Time};

/// The properties whose statements are true even if every disk is lost.
const UNRELATED: &[&str] = &[
    "consistent_hashing memberships_in_order",
    "consistent_hashing owners_agree",
    "coordination no_vain_wait",
    "coordination no_wait_for_itself",
    "coordination nodes_end",
    "coordination one_leader",
    "design no_request_vanishes",
    "design nothing_expired",
    "detectors heard_is_trusted",
    "detectors silence_noticed",
    "detectors suspected_after_silence",
    "in_sync_replicas logs_agree",
    "in_sync_replicas once_in_order",
    "locks lease_kept",
    "locks tokens_rise",
    "pub_sub in_order",
    "rpc returned_ran",
    "scaling no_request_vanishes",
    "scaling right_answer",
    "true_time true_time_inside",
];

/// A run with something stored, and the time at which disks are lost.
fn busy(entry: &Entry) -> (Scenario, Time) {
    let id = entry.info.id;
    if entry.service.ops.is_empty() {
        let mut own = super::library().map(|(_, it)| it).filter(|it| it.entry.info.id == id);
        let first = own.next().expect("every protocol has a scenario");
        let at = first.highlight().0;
        return (Scenario { until: at + 2 * SECOND, ..first }, at);
    }
    let text = format!("interleave 1\n{id}\nat 0.5s c1 random 20\nat 6s c1 random 20\nuntil 10s\n");
    (parse(&text).scenario.expect("a valid text"), 5 * SECOND)
}

fn stable_storage(run: &dyn Session) -> impl PartialEq + use<> {
    let fields = run.names().servers().flat_map(|server| run.node(server).view.fields);
    Vec::from_iter(fields.filter(|field| field.durable).map(|field| field.value))
}

/// Returns true if the answers to the only client contradict each other.
fn is_contradictory(run: &dyn Session) -> bool {
    let promise = run.promise();
    let model = if promise.info().transactions { promise } else { Consistency::Linearizable };
    run.judge(model, &Limits::default()).kept == Some(false)
}

/// Returns the run in which the target loses its disks, if something is lost with them.
fn with_loss(before: &dyn Session, target: &Target, until: Time) -> Option<Box<dyn Session>> {
    let (mut wiped, mut restarted) = (before.fork(), before.fork());
    wiped.act(Action::Wipe(target.clone())).expect("a valid action");
    for action in [Action::Crash, Action::Restart] {
        restarted.act(action(target.clone())).expect("a valid action");
    }
    let is_erased =
        *target == Target::All && stable_storage(&*wiped) != stable_storage(&*restarted);

    wiped.run_to(until, 20_000);
    restarted.run_to(until, 20_000);
    (is_erased || is_contradictory(&*wiped) && !is_contradictory(&*restarted)).then_some(wiped)
}

#[test]
fn no_property_holds_beside_a_loss() {
    let (mut losing, mut holding) = (BTreeSet::new(), BTreeSet::new());
    for entry in CATALOG {
        let (scenario, at) = busy(entry);
        let mut before = scenario.start_alone(Watch::PROPERTIES).expect("it starts");
        before.run_to(at, 20_000);
        let single = (0..scenario.names().servers.min(5)).map(|it| Target::Node(NodeId(it)));
        for target in single.chain([Target::All]) {
            let Some(run) = with_loss(&*before, &target, scenario.until) else { continue };
            losing.insert(entry.info.id);
            let holds = run.full_verdicts().into_iter().filter(|it| it.state() == "holds");
            holding.extend(holds.map(|it| format!("{} {}", entry.info.id, it.property.id)));
        }
    }
    assert!(losing.len() >= 25, "{losing:?}");
    assert_eq!(Vec::from_iter(holding), UNRELATED);
}

#[test]
fn a_lost_disk_gives_up_only_what_must_always_hold() {
    let text = "interleave 1\nraft\nat 0.5s c1 put x 1\nat 1s wipe follower\n";
    let mut run = parse(text).scenario.expect("a valid text").start(Watch::PROPERTIES).unwrap();
    run.run_to(SECOND - 1, u64::MAX);
    assert!(run.full_verdicts().iter().all(|verdict| verdict.is_promised));
    run.run_to(2 * SECOND, u64::MAX);
    for verdict in run.full_verdicts() {
        assert_eq!(verdict.is_promised, verdict.property.kind == PropertyKind::Sometimes);
    }
}
