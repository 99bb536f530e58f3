//! Random call graphs for fuzzing.

use super::info::{Flaw, Param};
use interleave_sim::info::Params;
use interleave_sim::rng::Rng;

/// Only so many services make calls, because calls and retries multiply with each tier.
const CALLERS: u32 = 3;

/// Switches on the cure of a flaw, and now and then the others.
pub fn focus(params: &mut Params, rng: &mut Rng) {
    for (flaw, cure) in [
        (Flaw::PermitLeaked, Param::BULKHEADS),
        (Flaw::AnswersCounted, Param::HEDGING),
        (Flaw::DeadlineNotPassedOn, Param::DEADLINES),
        (Flaw::ErrorSwallowed, Param::BREAKER),
    ] {
        if rng.chance(200_000) || flaw.is_on(params) {
            cure.set(params, true);
        }
    }
}

/// Describes the first services, in three of four runs.
pub fn graph(params: &Params, rng: &mut Rng) -> Vec<String> {
    if rng.chance(250_000) {
        return Vec::new();
    }
    let last = u64::from(params.servers);
    let mut describe = |me: u64| {
        let mut line = format!("given n{me} workers={}", rng.between(1, 4));
        if rng.chance(400_000) {
            line += &format!(" hiccup={}ms one_in={}", rng.between(1, 15) * 100, rng.between(1, 5));
        }
        if rng.chance(200_000) {
            line += &format!(" retries={}", rng.between(1, 2));
        }
        if me < last && me < u64::from(2 + CALLERS) {
            line += &format!(" calls {}", target(me, last, rng));
            if rng.chance(600_000) {
                let joint = ["and", "or", "then"][rng.below(3) as usize];
                line += &format!(" {joint} {}", target(me, last, rng));
            }
        }
        line
    };
    (2..=last.min(u64::from(2 + CALLERS))).map(&mut describe).collect()
}

fn target(caller: u64, last: u64, rng: &mut Rng) -> String {
    let suffix = ["", "", "?", "*2"][rng.below(4) as usize];
    // Now and then a call goes back, which can close a cycle.
    let goes_back = caller > 2 && rng.chance(100_000);
    let callee = if goes_back { rng.between(2, caller - 1) } else { rng.between(caller + 1, last) };
    format!("n{callee}{suffix}")
}
