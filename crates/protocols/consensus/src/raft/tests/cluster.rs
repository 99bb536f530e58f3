//! Whole clusters on the simulated network, with and without faults.

use std::collections::BTreeSet;

use crate::raft::Raft;
use interleave_blocks::faults::*;
use interleave_model::types::{NodeId, SECOND, Time};
use interleave_model::view::Value;
use interleave_sim::info::ParamValue;
use interleave_sim::protocol::Protocol;
use interleave_sim::run::Run;
use interleave_sim::session::{Outcome, Session, Setup, Watch};

// These clusters have no extensions. The laws fuzz those.
const FIRST_EXTENSION_NOTE: &str = "command_refused";
const FIRST_EXTENSION_FLAW: &str = "local_read";

fn run(setup: Setup, until: Time) -> Run {
    let mut run = Run::new::<Raft>(setup, Watch::PROPERTIES).expect("a good setup");
    run.run_to(until, 1_000_000);
    run
}

#[test]
fn clusters_of_every_size_elect_a_leader_and_serve_a_client() {
    for servers in 1..=9 {
        let mut setup = setup(Raft::INFO, servers, 1, &[]);
        for (second, op) in ["put x 1", "append x 2", "get x"].into_iter().enumerate() {
            setup.script.push(at((1 + second as u64) * SECOND, request(servers, op)));
        }
        let run = run(setup, 4 * SECOND);
        assert_eq!(broken(&run), [] as [String; 0]);
        let leaders = (0..servers).filter(|&n| run.node(NodeId(n)).view.role == "leader").count();
        assert_eq!(leaders, 1, "{servers} servers");
        let answers: Vec<Outcome> = run.calls().into_iter().map(|call| call.outcome).collect();
        assert!(matches!(&answers[2], Outcome::Done { out, .. } if out == "12"), "{answers:?}");
        for n in 0..servers {
            let view = run.node(NodeId(n)).view;
            let value = |name| view.field(name).map(|field| field.value.clone());
            assert_eq!(value("last_applied"), Some(Value::Int(4)), "n{} of {servers}", n + 1);
        }
    }
}

/// Returns the first seed under which a property breaks, and the property.
fn first_broken(
    seeds: u64,
    faults: FaultMix,
    flaws: &[&str],
    no_op: bool,
) -> Option<(u64, Vec<String>)> {
    let place = Raft::INFO.params.iter().position(|param| param.name == "no_op");
    (0..seeds).find_map(|seed| {
        let mut setup = random_faults(Raft::INFO, seed, faults, flaws);
        setup.params.values[place.expect("declared")] = ParamValue::Flag(no_op);
        let broken = broken(&run(setup, faults.until));
        (!broken.is_empty()).then_some((seed, broken))
    })
}

#[test]
fn under_faults_every_property_holds_and_everything_happens() {
    let mut seen = BTreeSet::new();
    let mut notes = 0u128;
    for seed in 0..500 {
        let run = run(random_faults(Raft::INFO, seed, FAULTS, &[]), FAULTS.until);
        assert_eq!(broken(&run), [] as [String; 0], "seed {seed}");
        seen.extend(reached(&run));
        notes |= run.notes_reached();
    }
    let all = Raft::INFO.properties.iter();
    for sometimes in all.filter(|p| p.kind == interleave_sim::info::PropertyKind::Sometimes) {
        assert!(seen.contains(sometimes.id), "{} was never reached", sometimes.id);
    }
    let core = Raft::INFO.notes.iter().take_while(|note| note.id != FIRST_EXTENSION_NOTE);
    let missing = core.enumerate().filter(|(k, _)| notes >> k & 1 == 0);
    let missing: Vec<&str> = missing.map(|(_, note)| note.id).collect();
    // This one needs a log that is far behind; `figure_8` has it.
    assert!(missing.iter().all(|id| *id == "commit_withheld"), "{missing:?}");
}

#[test]
fn every_flaw_is_found_under_random_faults() {
    for flaw in Raft::INFO.flaws.iter().take_while(|flaw| flaw.id != FIRST_EXTENSION_FLAW) {
        let faults = match flaw.id {
            "commit_old_term" => SPLITS,
            "vote_not_persisted" => BOUNCES,
            _ => FAULTS,
        };
        let (seed, broken) = first_broken(1_000, faults, &[flaw.id], true).expect(flaw.id);
        let caught = |id: &&str| broken.iter().any(|text| text.starts_with(*id));
        assert!(flaw.caught_by.iter().any(caught), "{} at seed {seed}: {broken:?}", flaw.id);
    }
}

#[test]
fn other_troubles_break_nothing_without_a_flaw() {
    for (faults, no_op) in [(BOUNCES, true), (SPLITS, true), (SPLITS, false)] {
        assert_eq!(first_broken(200, faults, &[], no_op), None);
    }
}
