//! Settings and races for fuzzing.

use super::info::{Flaw, Param};
use super::{CACHE, DATABASE, FIRST_APP};
use interleave_model::types::MILLISECOND;
use interleave_sim::info::Params;
use interleave_sim::rng::Rng;

/// Switches on the cures that a flaw belongs to, and now and then the others.
pub fn focus(params: &mut Params, rng: &mut Rng) {
    let coalescing = Flaw::LeaseSharesQuery.is_on(params);
    let leases =
        coalescing || Flaw::DeleteFirst.is_on(params) || Flaw::LeaseSurvivesWrite.is_on(params);
    let ttl = rng.between(1, 10) * 100 * MILLISECOND;
    for (cure, is_needed) in [(Param::LEASES, leases), (Param::COALESCING, coalescing)] {
        if rng.chance(500_000) || is_needed {
            cure.set(params, true);
        }
    }
    if rng.chance(500_000) || Flaw::TtlRenewed.is_on(params) {
        Param::TTL.set(params, ttl);
    }
    if rng.chance(500_000) {
        Param::WRITES.set(params, 30);
    }
}

/// In half of the runs, reads and writes of one key overlap while one link of an app is slow.
pub fn race(params: &Params, rng: &mut Rng) -> Vec<String> {
    if rng.chance(500_000) {
        return Vec::new();
    }
    let app = |rng: &mut Rng| rng.between(u64::from(FIRST_APP.0) + 1, params.servers.into());
    let (slow, delay) = (app(rng), rng.between(50, 400));
    let link = match rng.chance(500_000) {
        true => format!("n{slow} > n{}", CACHE.0 + 1),
        false => format!("n{} > n{slow}", DATABASE.0 + 1),
    };
    let mut lines = vec![format!("from 0s to {}ms delay {link} {delay}ms", rng.between(100, 600))];

    let mut at = 0;
    for _ in 0..rng.between(4, 12) {
        at += rng.between(1, 200);
        let command = if rng.chance(300_000) { "write" } else { "read" };
        lines.push(format!("at {at}ms n{} {command} 1", app(rng)));
    }
    lines
}
