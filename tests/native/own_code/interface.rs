//! What the code sees of a run, and what readers see of the code.

use interleave::sim::session::Outcome;
use interleave::types::{MessageName, NodeId};

use super::{logs, play, text, violations};
use crate::scenario_cli::{interleave_with, out};

#[test]
fn the_code_gets_maelstroms_bodies_with_the_ids_of_the_stage() {
    let code = "node.on('cas', (req) => console.log(req.src, req.dest, JSON.stringify(req.body)));";
    assert_eq!(
        logs("own_kv; given c2 name Bob; at 1s Bob cas x 1 007", code),
        [r#"n2: c2 n2 {"from":1,"key":"x","msg_id":1,"to":"007","type":"cas"}"#]
    );
    let code = "node.on('topology', (req) => console.log(...req.body.topology[node.nodeId()]));";
    assert_eq!(logs("own_broadcast topology=line", code), ["n1: n2", "n2: n1 n3", "n3: n2"]);
    assert_eq!(logs("own_echo services=on", "console.log(...node.peers())"), ["n1: n2", "n2: n1"]);
}

#[test]
fn only_the_disk_survives_a_crash_and_nothing_survives_its_loss() {
    let code = "globalThis.starts = (globalThis.starts ?? 0) + 1;
        node.disk.set('starts', (node.disk.get('starts') ?? 0) + 1);
        console.log(starts, node.disk.get('starts'));
        setTimeout(() => console.log('timer at', Date.now()), 2500);";
    let lines = "own_echo nodes=1; at 1s crash n1; at 1.5s restart n1; at 2s wipe n1";
    assert_eq!(logs(lines, code), ["n1: 1 1", "n1: 1 2", "n1: 1 1", "n1: timer at 4500"]);
}

#[test]
fn an_answer_to_an_earlier_life_fits_no_request() {
    let code = "node.on('ask', (req) => node.reply(req, { type: 'ask_ok', at: req.body.at }));
        if (node.nodeId() === 'n1')
          node.rpc('n2', { type: 'ask', at: Date.now() }).then(({ at }) => console.log(at));";
    let lines = "own_echo; network delay=100ms; at 10ms crash n1; at 20ms restart n1";
    assert_eq!(logs(lines, code), ["n1: 20"]);
}

#[test]
fn each_node_has_its_own_clock_and_random_numbers() {
    let code = "setTimeout(() => console.log(Date.now(), performance.now()), 1000);";
    let lines = "own_echo nodes=2; at 0.5s clock n2 offset=+3s";
    assert_eq!(logs(lines, code), ["n1: 1000 1000", "n2: 4000 1000"]);

    let drawn = |seed| logs(&format!("own_echo; seed {seed}"), "console.log(Math.random())");
    let all = [drawn(1), drawn(2)].concat();
    assert_eq!(std::collections::BTreeSet::from_iter(all.iter().map(|it| &it[4..])).len(), 6);
    assert_eq!(drawn(1), all[..3]);
}

#[test]
fn actions_select_messages_by_their_type() {
    let code = "for (const type of ['one', 'Two']) {
          node.on(type, () => console.log(type));
          if (node.nodeId() === 'n1') node.send('n2', { type });
        }";
    let arrived = |action| logs(&format!("own_echo; network delay=10ms; {action}"), code).concat();
    assert_eq!(arrived("from 0s to 1s drop n1 > n2 one"), "n2: Two");
    assert_eq!(arrived("at 1ms drop n1 > n2 Two"), "n2: one");
    assert_eq!(arrived("at 1ms drop n1 > n2 message"), "n2: Two");
    assert_eq!(arrived("from 0s to 1s drop n1 > n2 message"), "");
}

#[test]
fn error_codes_mean_what_maelstrom_says_even_from_another_node() {
    let code = "for (const type of ['read', 'cas']) node.on(type, (req) => node.send('n2', { type: 'pass', req }));
        node.on('pass', ({ body: { req } }) => node.reply(req, { type: 'error', code: req.body.key }));";
    let requests =
        ["get 20", "cas 20 a b", "cas 22 a b", "get 11", "get 13", "get 1000", "delete x"];
    let lines = format!("own_kv; at 0s c1 {}", requests.join("; at 0s c1 "));
    let outcomes = play(&lines, code).calls().into_iter().map(|call| match call.outcome {
        Outcome::Done { out, .. } => out,
        Outcome::Refused { .. } => "refused".to_string(),
        _ => "unknown".to_string(),
    });
    let expected = "absent mismatch mismatch refused unknown unknown refused";
    assert_eq!(Vec::from_iter(outcomes).join(" "), expected);
}

#[test]
fn a_slip_is_named_with_its_node_and_line() {
    for (slip, expected) in [
        ("node.send('n0', { type: 'a' })", "it sent to `n0`, which is not among `node.nodeIds()`"),
        ("node.send('lin-kv', { type: 'a' })", "`lin-kv` needs the setting `services=on`"),
        (
            "node.reply(req, { type: 'ok' })",
            "a client expects `broadcast_ok` or `read_ok`, not `ok`",
        ),
        ("node.reply(req, { type: 'read_ok' })", "`read_ok` needs `messages`: an array of"),
        ("node.reply(req, { type: 'read_ok', messages: ['7'] })", "whole numbers, not [\"7\"]"),
        ("node.reply(req, { type: 'read_ok', messages: [NaN] })", "null also stands for NaN"),
        ("node.send(req.src, { type: 'read_ok' })", "`read_ok` needs `in_reply_to`"),
        ("req.boddy.message", "TypeError"),
    ] {
        let code = format!("node.on('read', (req) => {{\n{slip};\n}});");
        let found = violations("own_broadcast strict=off; at 1s c2 read", &code);
        assert!(found.starts_with("n2 stopped at line 2 of the code: "), "{found}");
        assert!(found.contains(expected), "{found}");
    }
}

const GOSSIP: &str = "const seen = new Set();
node.show({ seen, role: node.nodeId() === 'n1' ? 'leader' : 'spare' });
node.on('gossip', (req) => seen.add(req.body.value));
node.on('broadcast', (req) => {
  node.send('n2', { type: 'gossip', value: req.body.message });
  node.reply(req, { type: 'broadcast_ok' });
});";

#[test]
fn a_message_leads_to_its_line_also_after_a_crash() {
    let lines = "own_broadcast; at 1s c1 broadcast 3; at 2s crash leader; at 3s restart n1; at 4s c1 broadcast 7";
    let run = play(lines, GOSSIP);
    assert_eq!(run.node(NodeId(0)).crashes, 1);
    let line = |number| run.source_line(MessageName { from: NodeId(0), number, copy: 1 });
    assert_eq!([1, 2, 3, 4, 5].map(line), [Some(5), Some(6), Some(5), Some(6), None]);
}

#[test]
fn pictures_have_the_values_and_the_types() {
    let lines =
        "own_broadcast clients=1; network delay=100ms; at 0s c1 broadcast 31; at 1s c1 broadcast 7";
    let shows = |options: &[&str], words: &[&str]| {
        let args = [&["draw", "-", "--at", "1.15s"], options].concat();
        let svg = out(&interleave_with(&args, text(lines, GOSSIP).as_bytes()));
        words.iter().for_each(|word| assert!(svg.contains(&format!(">{word}<")), "{word}: {svg}"));
    };
    shows(&[], &["seen", "31", "spare", "gossip 7"]);
    shows(&["--only", "spacetime"], &["gossip, 31"]);
}
