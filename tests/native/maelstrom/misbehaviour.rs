//! A program that breaks the protocol gets a message with its node and its line.

use super::nodes::{Form, rust};
use super::{Desk, passes, says};

const OF_BOTH: [[&str; 2]; 6] = [
    ["not-json", "no JSON*standard error; line 2 of its output: debug: got a request"],
    ["no-init", "did not answer `init` within 10 s"],
    ["unknown-dest", "sent to `nobody`*line 2 of its output"],
    ["exit", "exited with code 3; line * of its log: giving up"],
    ["panic", "of its log: this node cannot go on (src/main.rs:"],
    ["endless-line", "a line of more than 8 MiB; line 2 of its output: xxx"],
];

fn stop_with(form: Form, cases: &[[&str; 2]]) {
    let Some(program) = rust(form) else { return };
    for [mode, words] in cases {
        let result =
            Desk::new().test(program, &format!("-w echo --node-count 1 --no-shrink {mode}"));
        says(&result["because"], &format!("n0 stopped: *{words}"));
    }
}

#[test]
fn as_a_process() {
    stop_with(Form::Process, &OF_BOTH);
}

#[test]
fn as_a_module() {
    let own = [
        ["endless-messages", "; line * of its output: {"],
        ["endless-log", "; line * of its log: still working"],
        ["threads", "needs threads*ordinary executable"],
        ["endless-loop", "computes without end"],
        ["memory", "more than 256 MiB"],
        ["recursion", "nested too deeply"],
    ];
    stop_with(Form::Module, &[&OF_BOTH[..], &own].concat());
}

#[test]
fn each_kind_of_wrong_line_has_its_own_words() {
    for (body, words) in [
        ("echo", "an empty line"),
        ("echo {", "does not end on the same line"),
        (r#"echo "{'src': 1}""#, "not JSON from column 2"),
        (r#"echo '{"dest":"c1","body":{}}'"#, "needs the texts `src` and `dest`"),
        (r#"echo '{"src":"n0","dest":"n3","body":{}}'"#, "sent to `n3`, which is no node"),
        (r#"echo '{"src":"","dest":"n1","body":{}}'"#, "sent as ``"),
        (r#"reply '"type":"echo"'"#, "expects `echo_ok`, not `echo`; line 2"),
        ("yes >&2", "of its log: y"),
        (r#"yes '{"src":"n0","dest":"c1","body":{}}'"#, "of its output: {"),
        ("kill -KILL $$", "ended by signal: 9"),
    ] {
        let desk = Desk::new();
        says(&desk.test(&desk.script(body), "-w echo")["because"], words);
    }
}

/// Maelstrom's tutorial on Raft lets followers do this.
#[test]
fn a_node_may_pass_a_request_on_under_its_client() {
    let desk = Desk::new();
    let node = desk.script(
        r#"if [ "$me" = n0 ]; then reply "\"type\":\"generate_ok\",\"id\":\"$src $id\""
        else echo "$line" | sed 's/"dest":"n."/"dest":"n0"/'; fi"#,
    );
    passes(&desk.test(&node, "-w unique-ids --availability total --time-limit 1"));
}

#[test]
fn what_a_program_writes_stays_text() {
    let desk = Desk::new();
    let node = desk.script(r"printf '<script>\033[2J\n' >&2; sleep 1; printf '<script>\033[2J\n'");
    let output = desk.tester(&node, "-w echo --log-stderr").output().unwrap();
    assert!(![output.stdout, output.stderr].concat().contains(&0x1b));
    let report = desk.read(&"store/echo.html".into());
    says(&report, "&lt;script&gt;*id=\"logs\"*&lt;script&gt;");
    assert!(!report.contains("<script"));
}
