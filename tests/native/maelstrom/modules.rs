//! A WASI module repeats, shrinks, and reaches nothing outside its run.

use std::fs;

use serde_json::Value;
use sha2::{Digest, Sha256};

use super::nodes::{Form, go, rust};
use super::{Desk, passes, says};

#[test]
fn a_seed_and_its_scenario_repeat_with_all_faults() {
    let Some(module) = go(Form::Module) else { return };
    let (desk, flags) = (
        Desk::new(),
        "-w broadcast --latency 20 --latency-dist exponential --nemesis partition,pause,loss,duplicate broadcast",
    );
    let [other, first, second] =
        [8, 7, 7].map(|seed| desk.test(module, &format!("{flags} --seed {seed}")));
    passes(&first);
    assert_eq!(first, second);
    assert_ne!(first["digest"], other["digest"]);
    let run: Value =
        serde_json::from_slice(&desk.run("run store/broadcast.passed.scenario --json").stdout)
            .unwrap();
    assert_eq!(run["digest"], first["digest"]);
    for fault in ["partition ", "pause n", "loss=20%", "duplicate=20%"] {
        says(&desk.read(&first["scenario"]), fault);
    }
}

#[test]
fn a_bug_that_needs_a_crash_is_shrunk_to_its_four_actions() {
    let Some(module) = go(Form::Module) else { return };
    let (desk, flags) =
        (Desk::new(), "-w unique-ids --node-count 5 --time-limit 10 unique-ids wrong --nemesis");
    passes(&desk.test(module, &format!("{flags} partition,pause")));
    let result = desk.test(module, &format!("{flags} partition,pause,crash"));
    assert_eq!(result["actions"], 4);
    let hash = sha256(&fs::read(module).unwrap());
    let lines =
        format!("sha256:{hash} *generate*crash n*restart n*generate*expect violated right_answers");
    says(&desk.read(&result["scenario"]), &lines);
    says(&desk.read(&result["report"]), "<svg*>n0<*>n1<*>n2<*crashes*← the failure*n0 is ready");

    assert!(desk.run("check store/unique-ids.scenario").status.success());
    passes(&desk.test(module, "--replay store/unique-ids.scenario unique-ids-tso"));
}

#[test]
fn pictures_and_texts_count_nodes_from_zero() {
    let Some(module) = rust(Form::Module) else { return };
    for nodes in [1, 3, 25] {
        let desk = Desk::new();
        let flags = format!(
            "-w echo --node-count {nodes} --nemesis partition,crash --nemesis-interval 0.2 echo"
        );
        let result = desk.test(module, &flags);
        let mut texts = vec![desk.read(&result["scenario"]), desk.read(&result["report"])];
        for command in
            ["run --trace", "draw --at 1ms", "draw --height 2000 --width 2400 --only spacetime"]
        {
            let output = desk.run(&format!("{command} store/echo.passed.scenario")).stdout;
            texts.push(String::from_utf8(output).unwrap());
        }
        for text in texts {
            let shown = text.split('<').map(|piece| piece.split_once('>').map_or(piece, |it| it.1));
            let shown = shown.filter(|piece| !piece.contains("#/s/"));
            let words =
                Vec::from_iter(shown.flat_map(|it| it.split(|c: char| !c.is_alphanumeric())));
            assert!(
                words.contains(&"n0") && !words.contains(&&*format!("n{nodes}")),
                "{nodes}: {text:.2000}"
            );
        }
    }
}

#[test]
fn sleeping_passes_virtual_time() {
    let Some(module) = rust(Form::Module) else { return };
    let result =
        Desk::new().test(module, "-w echo --node-count 1 --time-limit 3600 --rate 0.1 sleepy");
    assert_eq!(result["cost"]["latency"], "median 1000 ms, at most 1000 ms");
}

#[test]
fn a_module_sees_no_file_environment_or_real_clock() {
    let Some(module) = rust(Form::Module) else { return };
    let desk = Desk::new();
    fs::write(desk.path("Cargo.toml"), "").unwrap();
    let output = desk.tester(module, "-w echo --log-stderr sandbox").output().unwrap();
    // `date -u -d 2026-01-01 +%s`
    says(
        &String::from_utf8_lossy(&output.stderr),
        "Cargo.toml: false*variables: 0*time: 1767225600.1",
    );
}

#[test]
fn a_scenario_or_link_never_starts_an_executable() {
    let desk = Desk::new();
    let hash = sha256(&fs::read(desk.script("")).unwrap());
    for (words, error) in [
        (format!("node sha256:{hash}"), "it is no WebAssembly*needs the module node"),
        (format!("../node sha256:{hash}"), "line 3, column 9: this is not the name of a file"),
        ("node processes".to_string(), "line 3, column 14: this is not the hash"),
        (format!("node sha256:{hash}\n| 1;"), "line 4*already run the program of line 3"),
    ] {
        let text = format!("interleave 1\nown_echo\nprogram {words}\nat 1s c1 echo a\n");
        fs::write(desk.path("a.scenario"), &text).unwrap();
        let link = String::from_iter(text.bytes().map(|byte| format!("%{byte:02X}")));
        for output in [desk.run("run a.scenario"), desk.run(&format!("run #/text/{link}"))] {
            assert_eq!(output.status.code(), Some(2));
            says(&String::from_utf8_lossy(&output.stderr), error);
        }
    }
}

#[test]
fn a_file_that_cannot_be_a_node_is_refused_with_the_reason() {
    let desk = Desk::new();
    for (bytes, why) in [
        (&b"#!/bin/sh"[..], "no WebAssembly"),
        (b"\0asm\x0d\0\x01\0", "a component; build it for wasip1"),
        (b"\0asm\x01\0\0\0", "has no `main`"),
        (b"\0asm\x01\0\0\0\x01\x7f", "at byte 10"),
        // (import "env" "m" (memory 1 1 shared))
        (b"\0asm\x01\0\0\0\x02\x0b\x01\x03env\x01m\x02\x03\x01\x01", "needs threads"),
        // (import "gojs" "f" (func))
        (
            b"\0asm\x01\0\0\0\x01\x04\x01\x60\0\0\x02\x0a\x01\x04gojs\x01f\0\0",
            "gojs.f*build it for wasip1",
        ),
    ] {
        fs::write(desk.path("a.wasm"), bytes).unwrap();
        says(&desk.test(&desk.path("a.wasm"), "")["error"], why);
    }
}

fn sha256(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().map(|byte| format!("{byte:02x}")).collect()
}
