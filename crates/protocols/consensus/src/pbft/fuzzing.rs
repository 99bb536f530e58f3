//! What fuzzing needs to know: which replicas may lie, and how to reach a risky view change.

use super::Pbft;
use interleave_model::types::NodeId;
use interleave_sim::action::{Action, Target};
use interleave_sim::info::Params;
use interleave_sim::protocol::Protocol;
use interleave_sim::rng::Rng;

/// The shares of the fuzzed runs, in millionths: with two liars, with a lie for each liar, and with a
/// view change in the middle of a request.
const TWO_LIARS_PPM: u32 = 100_000;
const LIE_PPM: u32 = 700_000;
const INTERRUPTED_PPM: u32 = 200_000;

/// The lies to choose from. Those that can endanger agreement come twice.
const LIES: [&str; 7] =
    ["equivocate", "equivocate", "forge", "forge", "misreport", "mute", "accuse"];

/// The numbers of servers for one liar and for two: four or seven replicas, and the proxy.
const SERVERS_FOR_ONE: u32 = 5;
const SERVERS_FOR_TWO: u32 = 8;

/// The f replicas that may lie. Only the parameters can select them, so they move with the number
/// of clients: in some runs they include the first primary, and in others the second.
fn suspects(params: &Params) -> impl Iterator<Item = NodeId> + use<> {
    let (pbft, first) = (Pbft::new(params), u64::from(params.clients / 2));
    (first..first + u64::from(pbft.f())).map(move |view| pbft.primary(view))
}

/// Keeps a run within f replicas that lie or lose their disks. The proxy refuses to lie.
pub(super) fn tolerates(params: &Params, action: &Action) -> bool {
    match action {
        Action::Command { target, .. } => {
            let mut harmless = suspects(params).chain([Pbft::new(params).proxy()]);
            harmless.any(|node| *target == Target::Node(node))
        }
        Action::Wipe(target) => suspects(params).any(|node| *target == Target::Node(node)),
        _ => true,
    }
}

pub(super) fn focus(params: &mut Params, rng: &mut Rng) {
    params.servers = params.servers.max(SERVERS_FOR_ONE);
    if rng.chance(TWO_LIARS_PPM) {
        params.servers = SERVERS_FOR_TWO;
    }
}

pub(super) fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
    let (mut lines, mut last_lie) = (Vec::new(), 0);
    for NodeId(liar) in suspects(params) {
        let lie = LIES[rng.below(LIES.len() as u64) as usize];
        if rng.chance(LIE_PPM) {
            let at = rng.below(2) * rng.below(1_000);
            last_lie = at.max(last_lie);
            lines.push(format!("at {at}ms n{} {lie}", liar + 1));
        }
    }
    if params.clients > 0 && rng.chance(INTERRUPTED_PPM) {
        for NodeId(liar) in suspects(params).filter(|_| rng.chance(LIE_PPM)) {
            lines.push(format!("at 50ms n{} forge", liar + 1));
        }
        lines.extend(interrupted(params, last_lie, rng));
    }
    lines
}

/// One replica alone gets the last messages about some requests, and is then cut off. The others
/// must change the view without it, and keep what it has executed. The run lasts at least `least_ms`.
fn interrupted(params: &Params, least_ms: u64, rng: &mut Rng) -> Vec<String> {
    let replicas = u64::from(params.servers - 1);
    let (lucky, kind) = (rng.between(1, replicas), ["Prepare", "Commit"][rng.below(2) as usize]);
    let (cut, healed) = (rng.between(100, 200), rng.between(400, 700));
    let others = (1..=replicas).filter(|&other| other != lucky);
    let mut lines: Vec<String> =
        others.map(|other| format!("from 0s to {healed}ms drop all > n{other} {kind}")).collect();
    for client in 1..=params.clients {
        lines.push(format!("at {}ms c{client} append x {client}", rng.below(20)));
    }
    // The new primary hears of the requests in another order.
    lines.push(format!("from 0s to {cut}ms drop n1 > n2 PrePrepare"));
    lines.push(format!("at {cut}ms isolate n{lucky}"));
    lines.push(format!("until {}ms", least_ms.max(healed + rng.between(500, 2_000))));
    lines
}
