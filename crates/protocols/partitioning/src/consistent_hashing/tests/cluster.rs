//! Whole clusters: after any faults they settle, and every acknowledged write is found.

use crate::consistent_hashing::*;
use interleave_blocks::faults::{at, broken, request, setup};
use interleave_blocks::placement::Scheme;
use interleave_check::Limits;
use interleave_model::types::{MILLISECOND, SECOND};
use interleave_model::view::Value;
use interleave_sim::action::{Action, Delay, Target};
use interleave_sim::info::ParamValue;
use interleave_sim::rng::Rng;
use interleave_sim::run::{Kind, Run};
use interleave_sim::session::{LinkConditions, Outcome, Session, Setup, Watch};

const SERVERS: u32 = 6;
const CLIENTS: u32 = 3;
const CALM: Time = 5 * SECOND;

fn server(rng: &mut Rng) -> Target {
    Target::Node(NodeId(rng.below(u64::from(SERVERS)) as u32))
}

/// Servers join, leave, change their weight, crash and are cut off while clients write. After five
/// seconds, all are back and no more faults occur.
fn random_faults(seed: u64) -> Setup {
    let info = ConsistentHashing::INFO;
    let mut rng = Rng::new(seed);
    let mut setup = setup(info, SERVERS, CLIENTS, &[]);
    setup.seed = seed;
    let delay = Delay::Uniform { lo: MILLISECOND, hi: 30 * MILLISECOND };
    setup.network = LinkConditions { delay, loss_ppm: 50_000, duplicate_ppm: 50_000, fifo: false };
    let scheme = Scheme::WORDS[(seed % Scheme::WORDS.len() as u64) as usize];
    let values = [
        ("placement", ParamValue::Choice(scheme)),
        ("copies", ParamValue::Count(rng.between(1, 3))),
        ("chunk", ParamValue::Count(rng.between(1, 8))),
    ];
    for (name, value) in values {
        let place = info.params.iter().position(|param| param.name == name).expect("declared");
        setup.params.values[place] = value;
    }
    let script = &mut setup.script;
    for number in 0..40 {
        let client = SERVERS + rng.below(u64::from(CLIENTS)) as u32;
        let (time, key) = (rng.between(0, CALM), rng.below(8));
        script.push(at(time, request(client, &format!("append key{key} {number},"))));
    }
    for _ in 0..12 {
        let (time, target) = (rng.between(0, CALM), server(&mut rng));
        let words = match rng.below(5) {
            0..=1 => vec!["join".to_string()],
            2..=3 => vec!["leave".to_string()],
            _ => vec!["weigh".to_string(), rng.between(1, 3).to_string()],
        };
        script.push(at(time, Action::Command { target, words }));
    }
    for _ in 0..8 {
        let (time, target) = (rng.between(0, CALM), server(&mut rng));
        let back = time + rng.between(MILLISECOND, 2 * SECOND);
        match rng.below(2) {
            0 => {
                script.push(at(time, Action::Crash(target.clone())));
                script.push(at(back, Action::Restart(target)));
            }
            _ => {
                script.push(at(time, Action::Isolate(target)));
                script.push(at(back, Action::Heal));
            }
        }
    }
    script.push(at(CALM + 2 * SECOND, Action::Restart(Target::All)));
    script.push(at(CALM + 2 * SECOND, Action::Heal));
    for key in 0..8 {
        script.push(at(CALM + 6 * SECOND, request(SERVERS, &format!("get key{key}"))));
    }
    script.sort_by_key(|scheduled| scheduled.moment);
    setup
}

/// Checks that every call has its answer, and that all servers have the same quiet membership.
fn assert_settled(run: &Run, seed: u64) {
    for call in run.calls() {
        let done = matches!(call.outcome, Outcome::Done { .. });
        assert!(done, "seed {seed}: {} is not answered", call.op);
    }
    let numbers = run.names().servers().map(|node| {
        let view = run.node(node).view;
        assert_eq!(view.field("to_hand_over").expect("a field").value, Value::Int(0));
        assert!(["owner", "spare", "manager"].contains(&view.role), "seed {seed}: {}", view.role);
        view.field("membership").expect("a field").value.clone()
    });
    let mut numbers: Vec<Value> = numbers.collect();
    numbers.dedup();
    assert_eq!(numbers.len(), 1, "seed {seed}: {numbers:?}");
}

#[test]
fn after_random_faults_the_ring_settles_and_every_request_is_answered() {
    for seed in 0..60 {
        let mut run =
            Run::of(Kind::of::<ConsistentHashing>(), random_faults(seed), Watch::PROPERTIES)
                .unwrap_or_else(|(_, why)| panic!("{why}"));
        run.run_to(CALM + 10 * SECOND, 1_000_000);
        assert_eq!(broken(&run), [""; 0], "seed {seed}");
        assert_settled(&run, seed);
        let judgement = run.judge(run.promise(), &Limits { states: 200_000 });
        assert_ne!(judgement.kept, Some(false), "seed {seed}: {:?}", judgement.explanation);
    }
}

/// The clients' history is the oracle: it shows a loss without any property.
#[test]
fn lost_disks_are_refilled_and_a_lost_write_violates_a_property() {
    let (mut kept, mut lost) = (0, 0);
    for seed in 0..90 {
        let (mut setup, mut rng) = (random_faults(seed), Rng::new(!seed));
        // Without other faults, the only disk that is lost must cost nothing.
        let is_only_fault = seed % 3 == 0;
        if is_only_fault {
            setup.script.retain(|it| !matches!(it.action, Action::Crash(_) | Action::Isolate(_)));
            setup.network.loss_ppm = 0;
        }
        for _ in 0..if is_only_fault { 1 } else { rng.between(1, 4) } {
            setup.script.push(at(rng.between(0, CALM), Action::Wipe(server(&mut rng))));
        }
        let has_copies = Param::COPIES.get(&setup.params) > 1;
        let mut run = Run::of(Kind::of::<ConsistentHashing>(), setup, Watch::PROPERTIES)
            .unwrap_or_else(|(_, why)| panic!("{why}"));
        run.run_to(CALM + 10 * SECOND, 1_000_000);

        assert_settled(&run, seed);
        let states: Vec<&str> = run.full_verdicts().iter().map(|it| it.state()).collect();
        assert_eq!(states[2..4], ["holds"; 2], "seed {seed}");
        if run.judge(run.promise(), &Limits { states: 200_000 }).kept == Some(false) {
            assert!(states[0] == "violated" && states[1] != "holds", "seed {seed}: {states:?}");
            lost += 1;
        }
        if states[0] == "holds" || is_only_fault && has_copies {
            assert_eq!(states[..2], ["holds"; 2], "seed {seed}");
            kept += 1;
        }
    }
    assert!(kept >= 30 && lost >= 10, "{kept} and {lost}");
}
