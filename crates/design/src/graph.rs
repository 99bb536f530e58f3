//! The graph of calls: its cycles, its fan-out, and the parts that it does not connect.

use super::model::{Access, Blueprint, Call, Gap, Kind, Mode, Part, WHOLE};
use super::problem::Problem;
use super::settings::FAN_OUT_MAX;

/// Returns the first cycle, or the first part at which a request causes too many calls.
pub fn check(blueprint: &Blueprint) -> Result<(), Problem> {
    let mut known = vec![None; blueprint.parts.len()];
    for part in 0..blueprint.parts.len() {
        fan_out(blueprint, part, &mut Vec::new(), &mut known)?;
    }
    Ok(())
}

/// The most calls that a request at a part causes. `path` has the parts that have led there.
fn fan_out(
    blueprint: &Blueprint,
    index: usize,
    path: &mut Vec<usize>,
    known: &mut [Option<u64>],
) -> Result<u64, Problem> {
    if let Some(calls) = known[index] {
        return Ok(calls);
    }
    let (part, mut total) = (&blueprint.parts[index], 0);
    path.push(index);
    for call in &part.calls {
        if let Some(start) = path.iter().position(|part| *part == call.callee) {
            let round = path[start..].iter().chain([&call.callee]);
            let round = Vec::from_iter(round.map(|part| blueprint.parts[*part].name.as_str()));
            let message = format!("{} would call itself: {}", round[0], round.join(" > "));
            return Err(Problem::new(call.line, 3, message).expected("calls without a cycle"));
        }
        let calls = u64::from(call.times) * (1 + fan_out(blueprint, call.callee, path, known)?);
        total = if part.kind == Kind::Balancer { calls.max(total) } else { calls + total };
        if total > FAN_OUT_MAX {
            let message = format!("a request to {} would cause {total} calls", part.name);
            let problem = Problem::new(call.line, 3, message);
            return Err(problem.expected(format!("at most {FAN_OUT_MAX}")));
        }
    }
    path.pop();
    known[index] = Some(total);
    Ok(total)
}

/// The databases that requests can use in each way, a bit for each part.
#[derive(Clone, Copy, Debug, Default)]
pub struct Uses {
    pub read: u64,
    pub written: u64,
    /// Those with a write that may be late, fail or go elsewhere, while its request succeeds.
    pub loosely_written: u64,
}

impl Uses {
    fn add(&mut self, other: Uses) {
        self.read |= other.read;
        self.written |= other.written;
        self.loosely_written |= other.loosely_written;
    }
}

impl Blueprint {
    /// Follows each kind of request to the databases.
    pub fn uses(&self) -> Uses {
        let mut all = Uses::default();
        for (request, kind) in self.requests.iter().enumerate().filter(|(_, it)| it.share > 0) {
            all.add(self.uses_from(
                (0, kind.access),
                request,
                &mut vec![[None; 2]; self.parts.len()],
            ));
        }
        all
    }

    /// `known` has the results so far, for each part and access.
    fn uses_from(
        &self,
        (index, access): (usize, Access),
        request: usize,
        known: &mut [[Option<Uses>; 2]],
    ) -> Uses {
        if let Some(uses) = known[index][access as usize] {
            return uses;
        }
        let (part, mut uses) = (&self.parts[index], Uses::default());
        let database = u64::from(part.kind == Kind::Database) << index;
        match access {
            Access::Read => uses.read = database,
            Access::Write => uses.written = database,
        }
        // A balancer makes only one of its calls.
        let mut sure = if part.kind == Kind::Balancer { u64::MAX } else { uses.written };
        for call in part.calls.iter().filter(|it| it.is_for(request) && it.chance > 0) {
            let next = self.uses_from((call.callee, call.access.unwrap_or(access)), request, known);
            let is_sure = call.is_needed() && call.chance == WHOLE && part.kind != Kind::Queue;
            let written = if is_sure { next.written & !next.loosely_written } else { 0 };
            sure = if part.kind == Kind::Balancer { sure & written } else { sure | written };
            uses.add(next);
        }
        *known[index][access as usize]
            .insert(Uses { loosely_written: uses.written & !sure, ..uses })
    }

    /// The connection that a part lacks, if it lacks one.
    pub fn gap(&self, index: usize) -> Option<Gap> {
        let part = &self.parts[index];
        let calls = || self.parts.iter().flat_map(|part| &part.calls);
        let passes_on = match part.kind {
            Kind::Users | Kind::Balancer | Kind::Queue => true,
            Kind::Cache => calls().any(|call| call.callee == index),
            Kind::Service | Kind::Database => false,
        };
        let reached = self.reached_from(0);
        let mut made = reached.iter().flat_map(|part| &self.parts[*part].calls);
        if !reached.contains(&index) && made.all(|call| call.cache != Some(index)) {
            return Some(Gap::NotCalled);
        }
        (passes_on && part.calls.is_empty()).then_some(Gap::CallsNothing)
    }

    /// A part, and all those for which its requests wait.
    pub fn awaited_by(&self, first: usize) -> Vec<usize> {
        self.walk(first, &|part, call| match call.mode == Mode::Async || part.kind == Kind::Queue {
            true => [None, None],
            false => [call.cache, Some(call.callee)],
        })
    }

    /// The caches whose misses lead to a part.
    pub fn caches_before(&self, index: usize) -> impl Iterator<Item = &Part> {
        let calls = self.parts.iter().flat_map(|part| part.calls.iter().map(move |it| (part, it)));
        calls.filter_map(move |(caller, call)| {
            let cache = call.cache.map_or(caller, |cache| &self.parts[cache]);
            let leads_there = || self.reached_from(call.callee).contains(&index);
            (cache.kind == Kind::Cache && leads_there()).then_some(cache)
        })
    }

    /// A part, and all to which its calls lead.
    pub(super) fn reached_from(&self, first: usize) -> Vec<usize> {
        self.walk(first, &|_, call| [None, Some(call.callee)])
    }

    /// The parts that a kind of request can reach.
    pub(super) fn reached_by(&self, request: usize) -> Vec<usize> {
        self.walk(0, &|_, call| [None, call.is_for(request).then_some(call.callee)])
    }

    /// A part, and all that `next` leads to from the calls on the way.
    fn walk(&self, first: usize, next: &dyn Fn(&Part, &Call) -> [Option<usize>; 2]) -> Vec<usize> {
        let (mut reached, mut done) = (vec![first], 0);
        while let Some(part) = reached.get(done).map(|it| &self.parts[*it]) {
            for other in part.calls.iter().flat_map(|call| next(part, call)).flatten() {
                if !reached.contains(&other) {
                    reached.push(other);
                }
            }
            done += 1;
        }
        reached
    }
}
