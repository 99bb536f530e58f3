//! Random faults for the tests of protocols that elect a leader: crashes, partitions, slow links,
//! loss and duplicates, and clients that send requests all the time. All of it depends only on a
//! seed.

use std::collections::BTreeSet;

use interleave_model::spec::{KeyValue, Service};
use interleave_model::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave_sim::action::{Action, Delay, Direction, LinkChange, Moment, Scheduled, Target};
use interleave_sim::info::{Info, Params};
use interleave_sim::rng::Rng;
use interleave_sim::run::Run;
use interleave_sim::session::{ClientRules, LinkConditions, Session, Setup};

/// An action at a time.
pub fn at(time: Time, action: Action) -> Scheduled {
    Scheduled { moment: Moment { at: time, slot: 0 }, action, recorded: false }
}

fn node(node: u32) -> Target {
    Target::Node(NodeId(node))
}

/// A client's request.
pub fn request(client: u32, op: &str) -> Action {
    let op = op.split(' ').map(str::to_string).collect();
    Action::Request { client: NodeId(client), op }
}

/// A cluster on a network without faults, with these flaws.
pub fn setup(info: &'static Info, servers: u32, clients: u32, flaws: &[&str]) -> Setup {
    let mut params = Params { servers, clients, ..Params::defaults(info) };
    for (flaw, on) in info.flaws.iter().zip(&mut params.flaws) {
        *on = flaws.contains(&flaw.id);
    }
    assert_eq!(params.flaws.iter().filter(|on| **on).count(), flaws.len());
    Setup {
        params,
        seed: 1,
        network: LinkConditions::default(),
        clients: ClientRules::default(),
        manual: false,
        given: Vec::new(),
        script: Vec::new(),
    }
}

/// The violated properties, with the reasons.
pub fn broken(run: &Run) -> Vec<String> {
    let broken = run.verdicts().into_iter().filter(|verdict| verdict.broken());
    broken.map(|v| format!("{}: {}", v.property.id, v.finding.expect("broken").because)).collect()
}

/// The properties that were violated or reached.
pub fn reached(run: &Run) -> BTreeSet<&'static str> {
    let verdicts = run.verdicts().into_iter();
    verdicts.filter(|v| v.finding.is_some()).map(|v| v.property.id).collect()
}

/// The kinds of faults in a random script.
#[derive(Clone, Copy)]
pub struct FaultMix {
    servers: (u32, u32),
    pub until: Time,
    delay_us_max: u64,
    loss_ppm_max: u32,
    duplicate_ppm_max: u32,
    faults: u32,
    /// The maximum time until a crashed server restarts.
    down_us_max: Time,
    requests: u32,
    splits: bool,
}

/// Some faults of each kind.
pub const FAULTS: FaultMix = FaultMix {
    servers: (3, 5),
    until: 6 * SECOND,
    delay_us_max: 60 * MILLISECOND,
    loss_ppm_max: 150_000,
    duplicate_ppm_max: 150_000,
    faults: 24,
    down_us_max: 1_200 * MILLISECOND,
    requests: 30,
    splits: false,
};

/// A setup with a random script of these faults.
pub fn random_faults(info: &'static Info, seed: u64, mix: FaultMix, flaws: &[&str]) -> Setup {
    let mut rng = Rng::new(seed);
    let (fewest, most) = mix.servers;
    let servers = rng.between(u64::from(fewest), u64::from(most)) as u32;
    let clients = 1 + rng.below(3) as u32;
    let mut setup = setup(info, servers, clients, flaws);
    setup.seed = seed;
    let hi = rng.between(10 * MILLISECOND, mix.delay_us_max);
    setup.network = LinkConditions {
        delay: Delay::Uniform { lo: MILLISECOND, hi },
        loss_ppm: rng.below(u64::from(mix.loss_ppm_max) + 1) as u32,
        duplicate_ppm: rng.below(u64::from(mix.duplicate_ppm_max) + 1) as u32,
        fifo: false,
    };
    setup.clients = ClientRules { timeout: 150 * MILLISECOND, ..ClientRules::default() };
    for _ in 0..mix.requests {
        let op = KeyValue::generate(&mut |n| rng.below(u64::from(n)) as u32);
        let client = servers + rng.below(u64::from(clients)) as u32;
        let time = rng.between(0, mix.until);
        setup.script.push(at(time, request(client, &KeyValue::print_op(&op))));
    }
    for _ in 0..mix.faults {
        fault(&mut setup, &mut rng, servers, mix);
    }
    setup.script.sort_by_key(|scheduled| scheduled.moment);
    setup
}

fn fault(setup: &mut Setup, rng: &mut Rng, servers: u32, mix: FaultMix) {
    let time = rng.between(100 * MILLISECOND, mix.until);
    let after = time + rng.between(MILLISECOND, mix.down_us_max);
    if mix.splits {
        let mut sides = [Vec::new(), Vec::new()];
        (0..servers).for_each(|n| sides[rng.below(2) as usize].push(node(n)));
        let sides = sides.into_iter().filter(|side| !side.is_empty()).collect();
        setup.script.push(at(time, Action::Partition(sides)));
        return;
    }
    let some = Target::Node(NodeId(rng.below(u64::from(servers)) as u32));
    let other = Target::Node(NodeId(rng.below(u64::from(servers)) as u32));
    let script = &mut setup.script;
    match rng.below(10) {
        0..=2 => {
            script.push(at(time, Action::Crash(some.clone())));
            script.push(at(after, Action::Restart(some)));
        }
        3..=4 => {
            // Crashes the present leader, and restarts all servers that are down then.
            script.push(at(time, Action::Crash(Target::Role("leader".to_string()))));
            script.push(at(after, Action::Restart(Target::All)));
        }
        5..=6 => {
            let cut = rng.between(1, u64::from(servers - 1)) as u32;
            let shift = rng.below(u64::from(servers)) as u32;
            let side = |from, to| (from..to).map(|n| node((n + shift) % servers)).collect();
            let sides = vec![side(0, cut), side(cut, servers)];
            script.push(at(time, Action::Partition(sides)));
            script.push(at(after, Action::Heal));
        }
        7 => {
            script.push(at(time, Action::Isolate(Target::Role("leader".to_string()))));
            script.push(at(after, Action::Heal));
        }
        8 if some != other => {
            let delay = Some(Delay::Uniform { lo: 50_000, hi: 400_000 });
            let slow = LinkChange { delay, ..LinkChange::default() };
            script.push(at(time, Action::Link(some, other, Direction::BothWays, slow)));
        }
        _ => {
            let length = Some(after - time);
            script.push(at(time, Action::Pause { target: some, length }));
        }
    }
}

/// Short crashes in quick succession, while votes are in flight.
pub const BOUNCES: FaultMix = FaultMix {
    delay_us_max: 150 * MILLISECOND,
    faults: 80,
    down_us_max: 20 * MILLISECOND,
    ..FAULTS
};

/// The network is partitioned into two parts again and again.
pub const SPLITS: FaultMix = FaultMix { servers: (5, 5), splits: true, ..FAULTS };
