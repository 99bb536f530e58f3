//! Measures the capacity of a cluster in short runs without faults.

use super::judge::Period;
use super::plan::Plan;
use super::timetable::window;
use interleave_model::types::{MILLISECOND, SECOND, Time};
use interleave_scenario::{Scenario, run};
use interleave_sim::session::{Session, Watch};

/// The search begins here.
const FIRST: u64 = 64;
/// A higher capacity counts as this one.
const HIGHEST: u64 = 1_024;
/// So many halvings leave the answer at most an eighth too low.
const HALVINGS: u32 = 3;
/// A link that needs longer than this for what waits is full.
const BACKLOG_MAX: Time = 100 * MILLISECOND;
/// A server that works for more of its time is full, in tenths of a per cent.
const BUSY_MAX: u32 = 970;

/// Returns the highest intensity with which the cluster keeps up, if there is one.
pub fn measure(plan: &Plan) -> Option<u64> {
    let (mut good, mut bad) = (FIRST, None);
    let mut served = loop {
        if let Some(served) = keeps_up(plan, good) {
            break served;
        }
        bad = Some(good);
        good = Some(good / 2).filter(|half| *half > 0)?;
    };
    while bad.is_none() && good < HIGHEST {
        match keeps_up(plan, 2 * good) {
            Some(more) => (good, served) = (2 * good, more),
            None => bad = Some(2 * good),
        }
    }

    let Some(mut bad) = bad else { return Some(served) };
    for _ in 0..HALVINGS {
        let middle = good.midpoint(bad);
        match (middle > good).then(|| keeps_up(plan, middle)).flatten() {
            Some(more) => (good, served) = (middle, more),
            None => bad = middle,
        }
    }
    Some(served)
}

/// Returns the intensity that was served, if 99 % of the requests succeed, and neither they nor any
/// messages pile up. By chance, fewer requests can arrive than were asked for.
fn keeps_up(plan: &Plan, intensity: u64) -> Option<u64> {
    // A cluster that has a cycle is at its worst near the end of it.
    let Scenario { entry, setup, .. } = &plan.base;
    let (cycle, window) = ((entry.fuzzing.settling_time)(&setup.params), window(plan, intensity));
    let filling = plan.filling_time(intensity);
    let until = (plan.start() + filling + window).max(cycle / SECOND * SECOND);
    let (start, from) = (until - window - filling, until - window);
    let scenario = plan.steady(intensity, (start, until));
    let session = &mut *scenario.start(Watch::RAW).ok()?;
    run::advance(session, start).ok()?;
    session.listen(&[]);
    let period = Period::play(session, (from, until)).ok()?;
    if is_full(plan, session, from) {
        return None;
    }
    if plan.load.is_none() {
        return super::super::judge::alarm(entry, session).is_none().then_some(intensity);
    }
    let ended = ((period.answered + period.errors) * SECOND).div_ceil(window);
    let succeeds = period.failures(plan.may_refuse()) * 100 <= period.arrived;
    (succeeds && period.ends_what_arrives()).then_some(intensity.min(ended))
}

fn is_full(plan: &Plan, session: &dyn Session, since: Time) -> bool {
    let Some(truth) = session.truth() else { return false };
    let usages =
        plan.servers().into_iter().filter_map(|it| truth.usages(it, &[(since, truth.now())]));
    truth.longest_backlog().is_some_and(|(_, wait)| wait > BACKLOG_MAX)
        || usages.flatten().any(|usage| usage.lost > 0 || usage.busy_permille > BUSY_MAX)
}
