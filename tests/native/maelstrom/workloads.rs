//! For each workload a right node passes, and a wrong one fails for its reason.

use std::path::Path;

use super::nodes::{Form, go, python, rust};
use super::{Desk, passes, says};

/// A workload, the flags that its bug needs, and the property and the words of its failure.
const CASES: [[&str; 4]; 10] = [
    ["echo", "", "", "Please echo"],
    [
        "unique-ids",
        "--nemesis crash --nemesis-interval 1 --time-limit 6",
        "right_answers",
        "the id * a second time",
    ],
    ["broadcast", "--nemesis partition", "nothing_lost", "was acknowledged, but n* lacks it"],
    ["g-set", "", "nothing_lost", "was acknowledged, but n* lacks it"],
    ["g-counter", "", "nothing_lost", "long after a total of"],
    ["pn-counter", "", "nothing_lost", "long after a total of"],
    ["lin-kv", "--concurrency 2n", "right_answers", " 0 * at n"],
    ["kafka", "--concurrency 2n", "right_answers", "offset"],
    ["txn-list-append", "", "right_answers", "is not strict serializable"],
    [
        "txn-rw-register",
        "--consistency-models read-committed --availability total",
        "right_answers",
        "from the middle of",
    ],
];

fn tell_apart(program: &Path, cases: &[[&str; 4]]) {
    for [workload, flags, property, words] in cases {
        let flags = format!("-w {workload} --no-shrink --settle 3 {flags} {workload}");
        passes(&Desk::new().test(program, &flags));
        let result = Desk::new().test(program, &format!("{flags} wrong"));
        says(&result["because"], words);
        says(&result["broken"], property);
    }
}

#[test]
fn modules_in_go() {
    let Some(module) = go(Form::Module) else { return };
    tell_apart(module, &CASES[..5]);
}

#[test]
fn more_modules_in_go() {
    let Some(module) = go(Form::Module) else { return };
    tell_apart(module, &CASES[5..]);
}

#[test]
fn modules_in_rust() {
    let Some(module) = rust(Form::Module) else { return };
    tell_apart(module, &CASES[..3]);
}

#[test]
fn processes_in_go() {
    let Some(program) = go(Form::Process) else { return };
    tell_apart(program, &CASES[6..8]);
    passes(&Desk::new().test(program, "-w unique-ids --nemesis crash,pause unique-ids-tso"));
}

/// The right ids need the node's folder to outlast a crash.
#[test]
fn processes_in_python() {
    let Some(program) = python() else { return };
    tell_apart(&program, &CASES[..3]);
}
