//! The adversary that times its faults to the messages.

use std::cell::Cell;

use interleave::check::turns::finish;
use interleave::fuzz::user_code::{self, Failure, Plan, Stage};
use interleave::scenario::run;

use super::{read, text};
use crate::scenario_cli::{interleave_with, out};

/// Passes each number on until it is confirmed. `ON_GOSSIP` and `TRIES` are filled in.
const BROADCAST: &str = "
    const seen = new Set(node.disk.keys());
    async function tell(peer, value, tries) {
      await node.rpc(peer, { type: 'gossip', value }, 500).catch(() => tries > 1 && tell(peer, value, tries - 1));
    }
    const spread = (value) => node.peers().forEach((peer) => tell(peer, value, TRIES));
    const keep = (value) => { seen.add(value); node.disk.set(value, true); };
    seen.forEach(spread);
    node.on('broadcast', (req) => {
      keep(req.body.message); spread(req.body.message); node.reply(req, { type: 'broadcast_ok' });
    });
    node.on('gossip', (req) => { ON_GOSSIP; keep(req.body.value); node.reply(req, { type: 'gossip_ok' }); });
    node.on('read', (req) => node.reply(req, { type: 'read_ok', messages: [...seen] }));";

fn broadcast(on_gossip: &str, tries: &str) -> String {
    text("own_broadcast", &BROADCAST.replace("ON_GOSSIP", on_gossip).replace("TRIES", tries))
}

/// The stage that breaks some code, and its failure.
fn refute(text: &str, stages: &[Stage], runs: u32) -> Option<(Stage, Failure)> {
    let (mut plan, progress) = (Plan::default(), Cell::default());
    (plan.stages, plan.runs) = (stages.to_vec(), runs);
    let outcome = finish(user_code::run(&read(text), &plan, &progress)).unwrap();
    outcome.failure.map(|failure| (stages[progress.get().survived], failure))
}

#[test]
fn a_long_partition_outlasts_ten_tries_and_its_failure_replays_from_its_text() {
    let stages = [Stage::Partitions, Stage::Timed];
    let (stage, failure) = refute(&broadcast("", "10"), &stages, 10).unwrap();
    assert_eq!(stage, Stage::Timed);
    assert!(failure.sentence.contains("lacks it long afterwards"), "{}", failure.sentence);

    let small = read(&failure.scenario.to_text());
    assert!(small.setup.script.len() <= 6, "{}", small.document);
    assert!(run::run_full(&small).unwrap().failures()[0].contains(&failure.violation.because));
    let (_, again) = refute(&broadcast("", "10"), &stages, 10).unwrap();
    assert_eq!(again.scenario.to_text(), failure.scenario.to_text());
}

#[test]
fn the_time_to_settle_does_not_grow_when_a_failure_is_fuzzed_again() {
    let code = "node.on('read', () => {}); node.on('write', () => {}); node.on('cas', () => {});";
    let failure = |text: &str| refute(text, &[Stage::Timed], 1).unwrap().1.scenario.to_text();
    let first = failure(&text("own_kv settle=1s", code));
    assert!(first.contains("settle=12s"), "{first}");
    assert!(failure(&first).contains("settle=12s"), "{}", failure(&first));
}

#[test]
fn right_code_survives_every_timed_kind() {
    assert!(refute(&broadcast("", "Infinity"), &[Stage::Timed, Stage::Five], 2).is_none());
}

/// Each assertion notices one kind of fault. The timed stage comes first, so that it is the one that fails.
#[test]
fn only_the_kinds_of_the_plan_are_timed() {
    let twice =
        "const id = req.src + req.body.msg_id; console.assert(!globalThis[id]); globalThis[id] = 1";
    let restarted = "console.assert(req.body.msg_id < 1e6)";
    let skewed = "console.assert(Math.abs(Date.now() - performance.now()) < 2)";
    let kinds = [(Stage::Messages, twice), (Stage::Crashes, restarted), (Stage::Clocks, skewed)];
    for (kind, assertion) in kinds {
        let broken_by = |assertion: &str| {
            let found = refute(&broadcast(assertion, "Infinity"), &[Stage::Timed, kind], 2);
            found.map(|(stage, _)| stage)
        };
        assert_eq!(broken_by(assertion), Some(Stage::Timed), "{kind:?}");
        let others = kinds.iter().filter(|(other, _)| *other != kind).map(|(_, it)| *it);
        assert_eq!(broken_by(&Vec::from_iter(others).join("; ")), None, "{kind:?}");
    }
}

#[test]
fn fuzz_ends_with_timed_faults_and_tries_code_for_three_nodes_with_five() {
    let code = "node.on('echo', (req) => node.reply(req, { ...req.body, type: 'echo_ok' }));";
    for (nodes, flags, expected) in [
        (2, "", "none messages partitions crashes clocks timed"),
        (3, "", "none messages partitions crashes clocks timed five"),
        (3, " --faults none,crashes", "none crashes"),
    ] {
        let scenario = text(&format!("own_echo nodes={nodes}"), code);
        let args = format!("fuzz - --json --seeds 1{flags}");
        let output = interleave_with(&Vec::from_iter(args.split(' ')), scenario.as_bytes());
        let result: serde_json::Value = serde_json::from_str(&out(&output)).unwrap();
        assert_eq!(result[0]["survived"], serde_json::json!(Vec::from_iter(expected.split(' '))));
    }
    let of_three = text("own_echo", &format!("console.assert(node.peers().length === 2); {code}"));
    let (stage, failure) = refute(&of_three, &[Stage::Timed, Stage::Five], 1).unwrap();
    assert_eq!((stage, failure.scenario.setup.params.servers), (Stage::Five, 5));
}
