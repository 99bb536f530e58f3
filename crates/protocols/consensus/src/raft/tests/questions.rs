//! The answers to questions, for given states and during runs with faults.

use super::start::start;
use crate::raft::Raft;
use interleave_blocks::faults::{BOUNCES, FAULTS, SPLITS, random_faults};
use interleave_model::view::Value;
use interleave_sim::protocol::Protocol;
use interleave_sim::rng::Rng;
use interleave_sim::run::Run;
use interleave_sim::session::{Session, Watch};

fn explain(lines: &str, question: &[&str]) -> String {
    start(lines).expect(lines).answer(question).expect(lines).explanation
}

#[test]
fn an_impossible_state_has_its_reason() {
    for (lines, reason) in [
        ("n1 log 1 3, n2 log 2 3", "Log Matching"),
        ("n1 log 1 2, n2 log 1 1 2", "No single leader"),
        ("n1 log 1 1, n2 log 1 1, n3 log 1 2", "n3 has an entry of term 2, but"),
        ("n1 log 1, n1 commit_index 1", "n2 could lead a later term without entry 1"),
        ("n1 log 1 2 4, n2 log 1 2, n3 log 1 3, n1 commit_index 2", "n3 could lead"),
        ("n1 term 0, n1 voted_for n1", "begin with term 1"),
        ("n1 term 2, n1 voted_for n2, n2 term 1", "has not reached"),
        ("n1 term 1, n2 term 1, n1 voted_for n2, n2 voted_for n1", "votes for itself"),
    ] {
        let text = explain(lines, &["possible"]);
        assert!(text.starts_with("No: ") && text.contains(reason), "{lines}: {text}");
    }
}

#[test]
fn a_repair_deletes_entries_only_at_a_conflict() {
    let lines = "n1 log 1 1 3 3, n1 term 4, n1 role leader, n2 log 1 1 2, n3 log 1 1 3 3 3";
    assert_eq!(
        explain(lines, &["repair", "n2"]),
        "n2 refuses prevLogIndex 4, and accepts prevLogIndex 2. It deletes entry 3. It appends \
         entries 3 to 4."
    );
    assert_eq!(
        explain(lines, &["repair", "n3"]),
        "n3 accepts prevLogIndex 4. It still keeps entry 5."
    );
}

#[test]
fn every_state_of_a_run_is_possible_and_safe_entries_stay_safe() {
    for seed in 0..150 {
        let faults = [FAULTS, BOUNCES, SPLITS][seed as usize % 3];
        let mut setup = random_faults(Raft::INFO, seed, faults, &[]);
        let (servers, clients) = (setup.params.servers, setup.params.clients);
        Raft::focus(&mut setup.params, &mut Rng::new(seed));
        (setup.params.servers, setup.params.clients) = (servers, clients);
        let mut run = Run::new::<Raft>(setup, Watch::RAW).expect("a good setup");
        let mut before = 0;
        while run.run_to(faults.until, 1) > 0 {
            let answer = |id| run.answer(&[id]).expect(id);
            let possible = answer("possible");
            assert_eq!(possible.value, Value::Bool(true), "seed {seed}: {}", possible.explanation);
            let Value::Int(safe) = answer("safe").value else { panic!("not an index") };
            assert!(safe >= before, "seed {seed}, step {}", run.step_count());
            before = safe;
        }
    }
}
