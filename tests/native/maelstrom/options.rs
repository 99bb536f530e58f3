//! Maelstrom's options have their meaning.

use super::nodes::{Form, rust};
use super::{Desk, passes, says};

/// The defaults of Maelstrom's `core.clj` and Jepsen's `cli.clj`: 5 nodes and clients, 60 s, 5 a second.
#[test]
fn the_defaults_are_those_of_maelstrom() {
    let Some(module) = rust(Form::Module) else { return };
    let desk = Desk::new();
    let output = desk.command("test -w echo --seed 1 echo --bin").arg(module).output().unwrap();
    says(&String::from_utf8_lossy(&output.stdout), "Passed*ran for 60.* s with 5 nodes");
    let text = desk.read(&"store/echo.passed.scenario".into());
    says(&text, "clients=5*timeout=5s");
    assert!((270..330).contains(&text.matches("\nat ").count()), "{text}");
}

#[test]
fn latency_spares_the_clients() {
    let Some(module) = rust(Form::Module) else { return };
    let latency = |name| {
        Desk::new().test(module, &format!("-w {name} --latency 100 {name}"))["cost"]["latency"]
            .take()
    };
    assert_eq!(latency("echo"), "median 0 ms, at most 0 ms");
    // A read of this node asks the others.
    says(&latency("broadcast"), "at most 200 ms");
}

#[test]
fn a_line_from_a_web_page_has_its_effect() {
    let Some(module) = rust(Form::Module) else { return };
    let desk = Desk::new();
    let result = desk.test(module, "-w broadcast --concurrency 2n --topology tree4 --test-count 3 –-nemesis partition broadcast");
    assert_eq!([&result["tests"], &result["seed"]], [3, 3]);
    says(&desk.read(&result["scenario"]), "clients=6*topology=tree4*partition n");
}

#[test]
fn availability_is_the_share_of_requests_that_succeed() {
    let desk = Desk::new();
    for code in [11, 13] {
        let node = desk.script(&format!(
            r#"if [ $((id % 2)) = 0 ]; then reply '"type":"error","code":{code}'
            else reply "\"type\":\"generate_ok\",\"id\":$id"; fi"#
        ));
        let test = |share| {
            desk.test(
                &node,
                &format!("-w unique-ids --node-count 1 --time-limit 1 --availability {share}"),
            )
        };
        let result = test("0.5");
        passes(&result);
        // An indefinite error ends the wait, but is no refusal.
        assert!(
            result[if code == 11 { "refused" } else { "unknown" }].as_u64() > Some(0),
            "{result}"
        );
        says(&test("0.7")["because"], "requests succeed");
        assert_eq!(test("total")["verdict"], "failed");
    }
}

#[test]
fn doing_nothing_does_not_pass() {
    let desk = Desk::new();
    let node = desk.script(r#"reply '"type":"error","code":10'"#);
    says(&desk.test(&node, "-w echo --time-limit 0.5")["because"], "No `echo` succeeds");
    assert_eq!(desk.test(&node, "-w echo --time-limit 0.5 --rate 0")["verdict"], "undecided");
}

#[test]
fn a_wrong_option_is_named() {
    let desk = Desk::new();
    for (flags, words) in [
        ("-w brodcast", "did you mean `broadcast`"),
        ("--nemesis partition,fire", "fire: there is no such fault"),
        ("--node-count 32", "at most 31 nodes"),
        ("--concurrency n2", "2n for two at each node"),
        ("--availability 90", "from 0 to 1, or `total`"),
        ("-w broadcast --topology ring", "--topology: *ring*grid"),
        (
            "-w txn-list-append --consistency-models serialisable",
            "serialisable*strict-serializable",
        ),
        ("--replay a.scenario", "needs a WASI module"),
    ] {
        says(&desk.test(&desk.script(""), flags)["error"], words);
    }
    says(&desk.test(&desk.path("body.sh"), "")["error"], "cannot start*chmod +x");
}
