//! Code that exceeds a limit ends its run with a message.

use interleave::sim::action::Action;

use super::{files, play, violations};

const LINES: &str = "own_echo nodes=2 clients=1; at 0.1s c1 echo a; at 50s c1 echo b; until 60s";

#[track_caller]
fn assert_stops(code: &str, cause: &str) {
    let mut run = play(LINES, code);
    let found = run.verdicts()[0].finding.clone().expect(code);
    let node = run.names().name(found.nodes[0]);
    assert!(found.because.starts_with(&format!("{node} stopped")), "{}", found.because);
    assert!(found.because.contains(cause), "{}\n{code}", found.because);
    assert_eq!(run.head(), found.step, "{code}");
    assert!(run.act(Action::Heal).is_err());
    run.back(1);
    assert!(run.act(Action::Heal).is_ok());
}

#[test]
fn within_one_event() {
    for (_, code) in files("hostile") {
        assert_stops(&code, code.lines().next().unwrap().strip_prefix("// stops: ").unwrap());
    }
}

#[test]
fn over_many_events() {
    for (each_ms, cause) in [
        ("node.send('n2', { type: 'a_ok' }); node.send('n2', { type: 'a_ok' })", "message storm"),
        ("for (let i = 0; i < 9; i++) setTimeout(() => {}, 1)", "of its timers fired"),
        ("for (let i = 0; i < 9; i++) console.log(i)", "lines in one second"),
        ("for (let i = 0; i < 1e5; i++);", "fuel of one second"),
        ("node.disk.set(Date.now(), 'x'.repeat(9000))", "disk is full"),
        ("node.send('n2', { type: `${Date.now()}_ok` })", "types of message"),
    ] {
        assert_stops(
            &format!("node.on('echo', () => setInterval(() => {{ {each_ms} }}, 1));"),
            cause,
        );
    }
    let code =
        "if (node.nodeId() === 'n1') setInterval(() => node.disk.set(0, 'x'.repeat(5e4)), 100);";
    assert!(violations("own_echo nodes=32; until 20s", code).contains("more than 4 MiB"));
}

#[test]
fn texts_of_the_code_cannot_steer_a_terminal() {
    let found = violations(LINES, "throw new Error('a\\u001b[2J\\nb\\u202e');");
    assert!(found.contains("[2J") && !found.contains(['\u{1b}', '\n', '\u{202e}']), "{found:?}");
}
