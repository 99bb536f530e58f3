//! Reading, reviewing and printing a lesson with code.

use interleave::lesson::code::CodeTask;
use interleave::lesson::handout::{self, Edition};
use interleave::lesson::{FullLesson, own};

use super::{edited, example, read, solution, task};

fn problems(text: &str) -> Vec<String> {
    let problems = own::read_all(text).map_or_else(|errors| errors, |lesson| lesson.review());
    problems.iter().map(ToString::to_string).collect()
}

#[test]
fn each_mistake_of_an_author_gets_one_error_at_its_line() {
    assert_eq!(problems(example()), [""; 0]);
    for (old, new, error) in [
        ("none, crashes", "none, crash", "line 29: `crash` is not known here"),
        ("none, crashes", "none, none", "line 29: `none` is listed twice"),
        ("none, crashes", "", "line 29: expected some of none, messages"),
        ("runs: 10", "runs: 0", "line 30: `runs` needs a whole number from 1"),
        ("runs: 10", "first seed: -1", "line 30: `first seed` needs a whole number"),
        ("runs: 10", "done when: n1 up", "line 30: a code task has no `done when`"),
        ("js solution", "js soluton", "line 35: `soluton` is not known here"),
        ("js solution", "js start", "line 35: this step has its `js start` in line 19"),
        ("```js solution", "## Next\n```js solution", "line 36: a solution needs an `exercise`"),
        (
            "own_unique_ids nodes=1 clients=1\nat 0.1s c1 generate",
            "raft\n",
            "line 27: a code task needs",
        ),
        ("none, crashes", "none", "line 27: the code survives before"),
        ("disk.set", "disk.put", "line 35: the solution fails: n1 stopped at line 3 of the code"),
    ] {
        let found = problems(&edited(example(), old, new));
        assert!(matches!(&found[..], [only] if only.starts_with(error)), "{new}: {found:?}");
    }
}

#[test]
fn a_later_task_starts_from_the_solution_unless_its_scenario_has_code() {
    let start = |scenario: &str| {
        let lesson = read(&format!("{}{scenario}## More\n```exercise\nruns: 1\n```\n", example()));
        CodeTask::of(&lesson.steps[1]).expect("a code task").start
    };
    assert_eq!(start(""), solution());
    assert_eq!(start("```scenario\ninterleave 1\nown_echo\n| // # own\n```\n"), "// # own\n");
}

#[test]
fn the_fingerprint_covers_the_plan_and_not_the_solution() {
    let lesson = read(example());
    let is_same =
        |old, new| read(&edited(example(), old, new)).fingerprint() == lesson.fingerprint();
    assert!(is_same("js solution", "text") && is_same("none, crashes", "None crashes"));
    assert!(!is_same("runs: 10", "runs: 11") && !is_same("runs: 10", "runs: 10\nfirst seed: 1"));

    let in_page = FullLesson::from_json(&lesson.to_json()).expect("a lesson");
    assert_eq!(CodeTask::of(&in_page.steps[0]), Some(task(example())));
}

#[test]
fn a_handout_has_the_starting_code_and_the_solution_only_on_request() {
    for edition in [Edition::Tasks, Edition::Solutions] {
        let page = handout::lesson(&read(example()), 0, edition).expect("a handout");
        assert!(page.contains("(req) =&gt; {\n  id += 1;") && page.contains("10 random runs"));
        assert_eq!(page.contains("disk.set("), edition == Edition::Solutions);
    }
}

#[test]
fn busy_code_cannot_hold_up_a_step() {
    let busy = "setInterval(() => { for (let i = 0; i < 50000; i++); }, 100); let id";
    let text = edited(example(), "let id", busy) + "```stage\nat: 3600s\n```\n";
    assert_eq!(problems(&text), ["line 43: the code computes too much for a step of a lesson"]);
}
