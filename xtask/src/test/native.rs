//! The tests that need no browser, and the runs of the command line.

use super::plan::{Part, Plan};
use super::suite::Suite;
use super::tally::native_tally;
use super::{cargo, command, nice_cargo};
use crate::run;
use std::path::PathBuf;

/// The tests that take long or need Go, as filters for their names. Only the part `long` runs them.
const SLOW: &[&str] = &[
    "_in_go",
    "a_bug_that_needs_a_crash_is_shrunk",
    "a_database_that_is_full_only_during",
    "a_failure_names_the_weak_service",
    "a_file_is_written_although_nobody_reads",
    "a_seed_and_its_scenario_repeat_with_all_faults",
    "a_serial_engine_keeps_up_or_says_why_not",
    "actions_on_both_runs_replay",
    "availability_is_the_share_of_requests",
    "crash_partition_request_and_drop_are_among",
    "each_example_works_without_faults",
    "each_wrong_program_has_a_run",
    "every_caption_of_the_library_can_be_read",
    "every_command_has_examples_that_work",
    "every_flaw_has_a_scenario_that_shows",
    "every_lesson_of_ours_prints",
    "every_lesson_of_the_course_can_be_handed_in",
    "every_machine_and_region_is_lost_in_turn",
    "every_offer_and_every_form_parses_and_runs",
    "every_released_lesson_file_passes_check",
    "every_starting_code_fails_and_every_solution_passes",
    "every_step_is_one_event_and_can_be_taken_back",
    "explore::claims::a_lease_expires",
    "explore::consensus::fast_paxos",
    "hostile_code_fails_with_its_cause",
    "laws::actions_on_a_run_replay",
    "laws::explaining::every_rule_fires",
    "laws::explaining::every_server_has_a_place",
    "laws::explaining::messages_say",
    "laws::fuzzed_scenarios_are_ordinary",
    "limits::over_many_events",
    "long_runs_break_nothing",
    "maelstrom::misbehaviour::as_a_",
    "no_challenge_of_the_course_depends_on_luck",
    "no_node_changes_sides_from_step_to_step",
    "nothing_is_offered_that_the_parser_refuses",
    "other_tools::sizes::",
    "own_code::time_travel::seeking_and_branching",
    "own_code::workloads::",
    "processes_in_python",
    "reads_miss_the_latest_write_as_often",
    "released_results_with_code",
    "tasks_refute_what_needs_a_long_partition",
    "ten_thousand_runs_from_given_states",
    "the_default_seeds_",
    "the_last_raft_task_refutes",
    "the_rate_of_two_regions_is_sustained",
    "the_search_finds_every_flaw",
    "traces::a_clock_that_counts_every_event",
    "traces::a_part_of_a_run",
    "traces::export_and_import",
    "traces::json_lines_have_the_fields",
    "traces::vector_time_is_reachability",
    "twenty_lessons_have_a_slider",
    "typical_mistakes_get_short_counterexamples",
    "what_a_step_names_is_drawn_on_every_screen",
];

/// The slow guards of what people have stored. The part `release` runs them in place of `native`.
const SLOW_GUARDS: &[&str] = &[
    LESSONS_WITHOUT_CODE,
    "every_released_result_link_gets_the_same_marks",
    "the_result_link_of_the_course_keeps_its_marks",
];

/// A part of the guard of all released lesson files, which `long` runs whole.
const LESSONS_WITHOUT_CODE: &str = "the_released_lesson_files_without_code";

/// A test of this program that compiles the project once more.
const MUTANTS_COMPILE: &str = "the_crates_of_all_engines_compile";

/// Checks by the command line itself, each with its name and its arguments.
const SHORT_RUNS: [(&str, &str); 2] = [
    ("every scenario of the library", "check crates/scenario/library"),
    ("32 faulty seeds of every protocol", "fuzz all --seeds 32"),
];

const LONG_RUNS: [(&str, &str); 3] = [
    ("5,000 faulty seeds of every protocol", "fuzz all --seeds 5000"),
    ("64 long runs of every protocol", "fuzz all --long --seeds 64"),
    ("20,000 histories at every level of isolation", "anomalies mvcc --seeds 20000"),
];

pub fn run(plan: &Plan, suite: &mut Suite) {
    // Some browser tests compare the page with the command line.
    let needs_program =
        [Part::Native, Part::Release, Part::Browsers].iter().any(|it| plan.has(*it));
    let is_built = needs_program && build(suite, "build of the tests", &["--workspace"]);
    if is_built && plan.has(Part::Native) {
        let mut tests = cargo(&["test", "--locked", "--no-fail-fast", "--workspace", "--"]);
        for filter in SLOW.iter().chain(SLOW_GUARDS).chain([&MUTANTS_COMPILE]) {
            tests.args(["--skip", filter]);
        }
        tests.env("INTERLEAVE_MUTATIONS", "3000");
        suite.tests("unit and native tests", &mut tests, native_tally);
        run_program(suite, &SHORT_RUNS);
    }
    if plan.has(Part::Long) {
        // It has the slow guards too.
        long(suite);
    } else if is_built && plan.has(Part::Release) {
        let mut tests = nice_cargo(&["test", "--locked", "--workspace", "--test=native", "--"]);
        suite.tests("stored lessons and results", tests.args(SLOW_GUARDS), native_tally);
    }
}

/// The command line as the tests have built it last.
pub fn program() -> PathBuf {
    run::program("debug")
}

/// These run the user's code with the compiling runtime, which saves more time than its build takes.
fn long(suite: &mut Suite) {
    let targets = ["--workspace", "--features=wasmtime", "--test=*"];
    if build(suite, "build with Wasmtime", &targets) {
        let mut tests = cargo(&["test", "--locked", "--no-fail-fast"]);
        tests.args(targets).args(["--", "--skip", LESSONS_WITHOUT_CODE]);
        suite.tests("native tests with the slow ones", &mut tests, native_tally);
        run_program(suite, &LONG_RUNS);
    }
    let mut test = cargo(&["test", "--locked", "--package=xtask", MUTANTS_COMPILE]);
    suite.tests("crates for mutation testing", &mut test, native_tally);
}

/// Returns true if the tests were built.
fn build(suite: &mut Suite, name: &str, targets: &[&str]) -> bool {
    suite.run(name, cargo(&["test", "--locked", "--no-run"]).args(targets))
}

fn run_program(suite: &mut Suite, runs: &[(&str, &str)]) {
    for (name, arguments) in runs {
        let arguments = Vec::from_iter(arguments.split(' '));
        suite.run(name, &mut command(&program().to_string_lossy(), &arguments));
    }
}
