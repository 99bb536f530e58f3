//! Tests of the whole program from outside, except those in the browser.
//!
//! They are one executable, so the engines are compiled only once. `cargo test --test native laws`
//! runs the tests of one module.
//!
//! Unit tests are beside their code. The other tests and their data are here:
//!
//! - `tests/native/laws`: what holds for every protocol and scenario, so a new one needs no new
//!   test.
//! - `tests/golden`: traces, pictures, checksums and other expected output.
//! - `tests/regressions`: scenarios that once showed a bug in an engine.
//! - `tests/data`: results of other programs; see its `README.md`.
//! - `tests/links`, `tests/releases`: what people stored with each release.
//! - `tests/fuzz_inputs.rs`, `tests/worst_cases.rs`: damaged input, and settings at their limits.
//! - `tests/nodes`: correct and wrong Maelstrom programs. Their tests are skipped without Go 1.21,
//!   Python 3 or the Rust target `wasm32-wasip1`.
//! - `tests/browser`: the built page in real browsers.
//! - `tests/sql_servers`: compares the SQL consoles with real servers. No suite runs it.
//! - `benches/explore`: a separate crate that the suite only lints. `cargo test --release` there
//!   compares large models with their published counts.

mod atomic_commit;
mod ben_or;
mod beats;
mod captions;
mod challenges;
mod chord;
mod client_histories;
mod code_tasks;
mod command_line;
mod compatibility;
mod completion;
mod coordinator_crash;
mod course;
mod declarations;
mod design_engine;
mod design_edits;
mod diagram;
mod directed;
mod evidence;
mod exercises;
mod given_lines;
mod expected;
mod explore;
mod flexible_quorums;
mod hermitage;
mod homework;
mod homework_files;
mod imports;
mod inbox;
mod isolation_histories;
mod isolation_levels;
mod kafka;
mod kernel;
mod laboratory;
mod language;
mod laws;
mod lesson_advice;
mod lesson_reading;
mod lessons;
mod link;
mod link_revisions;
mod load;
mod logical_clocks;
mod maelstrom;
mod manual;
mod map_reduce;
mod membership;
mod membership_cards;
mod menus;
mod messages;
mod other_tools;
mod own_code;
mod own_courses;
mod own_lessons;
mod translations;
mod outcomes;
mod outlook;
mod overlaps;
mod overload;
mod package;
mod panels;
mod pasted;
mod paxos_chosen;
mod pbft;
mod legibility;
mod pictures;
mod practice;
mod placement;
mod playback;
mod porcupine_histories;
mod postgres_histories;
mod postgres_schedules;
mod promises;
mod published;
mod quorum_reads;
mod raft_etcd;
mod raft_extensions;
mod raft_quorum;
mod recorded_histories;
mod regions;
mod regressions;
mod resilience;
mod saga;
mod saved_work;
mod scenario;
mod scenario_cli;
mod scorm;
mod serial;
mod service_models;
mod sharding;
mod side_by_side;
mod spacetime;
mod sql;
mod statements;
mod syntax;
mod tidy;
mod time_and_snapshots;
mod time_travel_fuzz;
mod traces;
mod verbs;
mod walks;
mod warnings;
mod transaction_cards;
mod tutorial;
mod typed;
mod users_texts;
mod write_ahead_log;
mod zab;

/// Returns the number of random runs that a test tries.
fn seeds(default: u64) -> u64 {
    let requested = std::env::var("INTERLEAVE_SEEDS").ok();
    requested.map_or(default, |requested| requested.parse().expect("INTERLEAVE_SEEDS is a number"))
}

/// Reports a skipped test. The test runner counts it as passed and hides what `println!` prints, so
/// this writes a line of its own, which `cargo xtask test` counts.
fn skip(why: &str) {
    use std::io::Write;

    let thread = std::thread::current();
    let test = thread.name().unwrap_or("a test");
    let _ = writeln!(std::io::stdout(), "skipped: {test}, because {why}");
}
