//! Wrong programs of other authors meet our tasks. The benchmark `wrong_programs` tries all of them.

use std::cell::Cell;
use std::fs;

use interleave::check::turns::finish;
use interleave::fuzz::user_code;
use interleave::lesson::code::{CodeTask, code_in};
use interleave::lesson::library;
use interleave::scenario::{Document, parse_full, run};

use super::programs;
use super::{edited, example, task};

/// What a run with some code violates.
fn failures(scenario: &str, code: &str) -> Vec<String> {
    let text = Document::parse(scenario).with_code(code, None).to_string();
    run::run_full(&parse_full(&text).expect("a scenario")).expect("a run").failures()
}

#[test]
fn each_wrong_program_has_a_run_that_proves_it_and_spares_the_right_one() {
    let mut right = String::new();
    for program in programs::all() {
        let Some(proof) = program.proof else {
            right = program.code;
            continue;
        };
        let wrong = failures(&proof, &program.code).concat();
        assert!(wrong.contains("right_answers"), "{}: {wrong}", program.name);
        assert_eq!(failures(&proof, &right), [""; 0], "{}", program.name);
    }
}

#[test]
fn the_last_raft_task_refutes_figure_8_by_its_invariant_and_by_the_clients_alone() {
    let program = programs::all().into_iter().find(|it| it.name == "first/raft/figure-8").unwrap();
    let task = program.task();
    let why = finish(task.refute(&program.code)).unwrap().expect("a failure").why;
    assert!(why.contains("committed entries never change"));

    let plain = parse_full(&programs::without_invariants(&task.scenario(&program.code))).unwrap();
    let outcome = finish(user_code::run(&plain, &task.plan, &Cell::default())).unwrap();
    let sentence = outcome.failure.expect("a failure").sentence;
    assert!(sentence.contains(" at n"), "{sentence}");
}

#[test]
fn the_invariant_of_the_raft_tasks_reads_terms_or_entries_and_says_what_it_needs() {
    let program = programs::all().into_iter().find(|it| it.name == "first/raft/right").unwrap();
    let why = |log: &str| {
        let code = format!(
            "const [term, commit] = node.nodeId() === 'n1' ? [1, 1] : [2, 2];
             node.show({{ role: 'follower', term, commit, log: {log} }});"
        );
        failures(&program.task().scenario(&code), &code).concat()
    };
    for log in ["[term, 2]", "[{ term, op: {} }, { term }]"] {
        assert!(why(log).contains("entry 1 was committed as 1, but n2 has 2"), "{}", why(log));
    }
    let short = "n2 has committed entry 2, but its log has only 1; it has lost entries";
    assert!(why("[1]").contains(short), "{}", why("[1]"));
}

#[test]
fn tasks_refute_what_needs_a_long_partition_or_a_wrong_clock() {
    let lessons = library::all_full().expect("lessons");
    for (file, id, place) in [
        ("broadcast-five-tries", "build-a-broadcast", 1),
        ("register-wall-clock", "build-a-store", 1),
    ] {
        let path = format!("{}/tests/data/code/subtle/{file}.scenario", env!("CARGO_MANIFEST_DIR"));
        let text = fs::read_to_string(path).unwrap();
        assert_ne!(failures(&text, &code_in(&text)), [""; 0], "{file}");
        let lesson = lessons.iter().find(|lesson| lesson.id == id).unwrap();
        let task = lesson.steps.iter().filter_map(CodeTask::of).nth(place).unwrap();
        let refutation = finish(task.refute(&code_in(&text))).unwrap().expect(file);
        assert!(refutation.counterexample.is_some(), "{}", refutation.why);
    }
}

/// Stored tasks have no timed faults.
#[test]
fn a_result_with_a_slip_keeps_its_mark_only_without_timed_faults() {
    let (stored, timed) = (example(), edited(example(), "none, crashes", "none, crashes, timed"));
    let solution = task(stored).solution.unwrap();
    let slips = format!("setTimeout(() => {{}}, NaN); console.assert(false);\n{solution}");
    assert!(finish(task(stored).refute(&slips)).unwrap().unwrap().why.contains("NaN"));
    assert_eq!(finish(task(stored).refute_result(&slips)), Ok(None));
    assert!(finish(task(&timed).refute_result(&slips)).unwrap().unwrap().why.contains("NaN"));
}
