//! When faults excuse a missing answer or value, and when they do not.

use super::{play, violations};

#[test]
fn a_missing_value_is_lost_only_after_its_time_without_faults() {
    let code = "node.on('broadcast', (req) => node.reply(req, { type: 'broadcast_ok' }));
        node.on('read', (req) => node.reply(req, { type: 'read_ok', messages: [] }));";
    let is_lost = |lines: &str| {
        let head = "own_broadcast; network delay=10ms; at 0s c1 broadcast 7; until 9s";
        violations(&format!("{head}; {lines}"), code).contains("c1's 7 was acknowledged, but n2")
    };
    // The acknowledgement arrives at 20 ms.
    for (faults, settled_ms) in [
        ("", 2_020),
        ("at 0.5s isolate n3; at 1s heal", 3_000),
        ("at 0.5s pause n3 for 1s", 3_500),
        ("from 0s to 1s delay n1 > n2 3s", 6_000),
    ] {
        let read_at = |ms| is_lost(&format!("{faults}; at {ms}ms c2 read"));
        assert_eq!([settled_ms - 1, settled_ms].map(read_at), [false, true], "{faults}");
    }
    for lasting in ["crash n1", "cut n1 > n2", "hold n1 > n2", "link n1 > n2 loss=50%"] {
        assert!(!is_lost(&format!("at 0.1s {lasting}; at 8s c2 read")), "{lasting}");
    }
}

#[test]
fn the_setting_says_which_nodes_have_to_answer() {
    for (faults, expected) in [
        ("", [true, true, true]),
        ("at 0s crash n3", [false, true, true]),
        ("at 0s partition n1 n2 | n3", [false, true, true]),
        ("at 2s partition n1 n2 | n3", [false, false, true]),
        ("at 0s partition n1 | n2 n3", [false, false, true]),
        ("at 0s cut n1 > n3", [false, false, true]),
        ("at 0s crash n1", [false; 3]),
        ("at 0s isolate c1", [false; 3]),
        ("at 3.001s drop c1 > n1", [false; 3]),
    ] {
        let is_blamed = |available| {
            let lines = format!("own_echo available={available}; {faults}; at 3s c1 echo a");
            violations(&lines, "node.on('echo', () => {});").starts_with("n1 does not answer")
        };
        assert_eq!(["calm", "majority", "total"].map(is_blamed), expected, "{faults}");
    }
}

#[test]
fn the_cost_is_what_one_counts_by_hand() {
    // Two round trips of 20 ms one after the other, and the client's own.
    let code = "node.on('ask', (req) => node.reply(req, { type: 'ask_ok' }));
        node.on('echo', async (req) => {
          for (const peer of node.peers()) await node.rpc(peer, { type: 'ask' });
          node.reply(req, { type: 'echo_ok', echo: req.body.echo });
        });";
    let lines = |most| {
        format!("own_echo messages={most}; network delay=10ms; at 0s c1 random 100; until 7s")
    };
    let cost = play(&lines(4), code).picture()[0].text().join("\n");
    assert!(cost.contains("4.0") && cost.contains("median 60 ms, at most 60 ms"), "{cost}");
    assert_eq!(violations(&lines(4), code), "");
    assert_eq!(
        violations(&lines(3), code),
        "the nodes send 4.0 messages for each operation, but the limit is 3"
    );
}

#[test]
fn the_time_that_users_queue_for_a_client_does_not_count_against_the_code() {
    let after = |ms| {
        let answer = "node.reply(req, { type: 'echo_ok', echo: req.body.echo })";
        let code = format!("node.on('echo', (req) => setTimeout(() => {answer}, {ms}));");
        violations("own_echo; at 0s load 30/s; until 8s", &code)
    };
    assert_eq!(after(900), "");
    assert!(after(1_000).contains("does not answer"));
}

#[test]
fn operations_without_an_answer_count_in_the_cost() {
    let code = "node.on('echo', (req) => {
          node.send('n2', { type: 'note_ok' });
          if (req.body.echo === 'b') node.reply(req, { type: 'echo_ok', echo: 'b' });
        });";
    let run = play("own_echo; at 0s c1 echo a; at 2s c1 echo b; until 3s", code);
    let cost = run.picture()[0].text().join("\n");
    assert!(cost.contains("1.0"), "{cost}");
}

#[test]
fn a_text_is_no_number_and_code_can_have_the_errors_of_maelstrom() {
    let code = "node.on('write', (req) => node.reply(req, req.body.value === 4
            ? { type: 'write_ok' } : { type: 'error', code: 22 }));
        node.on('read', (req) => node.reply(req, { type: 'read_ok', value: '4' }));";
    assert_eq!(violations("own_kv inputs=maelstrom; at 3s c1 put x 5", code), "");
    let read = |head| violations(&format!("{head}; at 3s c1 put x 4; at 4s c1 get x"), code);
    assert_eq!(read("own_kv strict=off"), "");
    let found = read("own_kv");
    assert!(found.starts_with(r#"c1 reads x = the text "4""#), "{found}");
}
