//! Judges a test: by the properties of its run, and by how many of its requests have succeeded.

use std::collections::BTreeMap;

use super::driver::Tested;
use super::last_polls;
use crate::protocols::blocks::phrases::counted;
use crate::sim::doubt::Doubt;
use crate::sim::session::{Call, Outcome, Session};
use interleave_user_code::is_miss;

/// A `cas` finds its value one time in five. So many in a row miss it in one of 7,000 tests.
const MISSES_MAX: usize = 40;

/// The texts are sentences.
pub enum Judgement {
    Passed,
    Failed(String),
    Undecided(String),
}

/// The number of requests with each outcome.
#[derive(Clone, Copy, Default)]
pub struct Tally {
    pub answered: u64,
    pub refused: u64,
    pub unknown: u64,
}

impl Tally {
    pub fn of<'a>(calls: impl IntoIterator<Item = &'a Call>) -> Tally {
        let mut tally = Tally::default();
        calls.into_iter().for_each(|call| tally.add(call));
        tally
    }

    pub fn all(self) -> u64 {
        self.answered + self.refused + self.unknown
    }

    /// `200 requests: 198 answered, 2 refused`
    pub fn words(self) -> String {
        if self.all() == 0 {
            return "no finished request".to_string();
        }
        let others = [(self.refused, "refused"), (self.unknown, "with unknown outcome")];
        let others =
            others.iter().filter(|it| it.0 > 0).map(|(count, what)| format!(", {count} {what}"));
        format!(
            "{}: {} answered{}",
            counted(self.all(), "request"),
            self.answered,
            String::from_iter(others)
        )
    }

    fn add(&mut self, call: &Call) {
        match call.outcome {
            Outcome::Done { .. } => self.answered += 1,
            Outcome::Refused { .. } => self.refused += 1,
            Outcome::Unknown { .. } => self.unknown += 1,
            Outcome::Open => {}
        }
    }
}

impl Tested {
    /// `availability` is the share of the requests that must succeed.
    pub fn judge(&self, availability: f64) -> Judgement {
        if self.was_overloaded {
            let why = "The nodes send more than this machine can carry; try a lower `--rate`";
            return Judgement::Undecided(why.to_string());
        }
        let (calls, cast) = (self.run.calls(), self.run.cast());
        let violation = self.violation.as_ref().map(|violation| violation.because.clone());
        let unseen = || last_polls::failure(&self.run, &calls, self.terms().settle);
        match violation.or_else(|| self.shortfall(&calls, availability)).or_else(unseen) {
            Some(why) => Judgement::Failed(cast.sentence(&why)),
            None => self
                .doubt(&calls)
                .map_or(Judgement::Passed, |why| Judgement::Undecided(cast.sentence(&why))),
        }
    }

    /// As in Maelstrom, each kind of request must succeed once, and every echo. A node that does not run
    /// owes no answer.
    fn shortfall(&self, calls: &[Call], availability: f64) -> Option<String> {
        let availability = if self.workload().name == "echo" { 1.0 } else { availability };
        let owed = calls.iter().filter(|call| match call.outcome {
            Outcome::Unknown { at } => !self.is_excused(call.client, call.called_at, at),
            _ => true,
        });
        let mut failing = kinds_without_success(owed.clone());
        if let Some((kind, calls)) = failing.find(|(kind, calls)| !may_be_chance(kind, calls)) {
            return Some(format!("no `{kind}` succeeds ({})", Tally::of(calls).words()));
        }
        let tally = Tally::of(owed);
        let (answered, all) = (tally.answered, tally.all());
        (answered as f64 / (all as f64) < availability).then(|| {
            format!("only {answered} of {all} requests succeed, but the availability must be {availability}")
        })
    }

    fn doubt(&self, calls: &[Call]) -> Option<String> {
        let is_last = |call: &&Call| self.settled_at.is_some_and(|at| at <= call.called_at);
        let is_set = ["broadcast", "g-set"].contains(&self.workload().name);
        if calls.is_empty() || is_set && calls.iter().all(|call| is_last(&call)) {
            let why = "there is nothing to judge without requests; the report has the logs of the \
                       nodes, and `--log-stderr` prints them";
            return Some(why.to_string());
        }
        if Tally::of(calls).answered == 0 {
            return Some("there is no answer to judge".to_string());
        }
        let mut failing = kinds_without_success(calls.iter());
        if let Some((kind, _)) = failing.find(|(kind, calls)| may_be_chance(kind, calls)) {
            return Some(format!(
                "no `{kind}` succeeds, which may be chance; try a higher `--rate`"
            ));
        }
        match &self.doubt {
            Some(Doubt::Lasting(why)) => {
                return Some(format!("{why}; try a lower `--concurrency`"));
            }
            Some(doubt) => return Some(doubt.to_string()),
            None => {}
        }
        let failed = calls
            .iter()
            .filter(is_last)
            .find(|call| !matches!(call.outcome, Outcome::Done { .. }))?;
        let node = self.run.names().name(self.server_of(failed.client));
        Some(format!(
            "the last `{}` at {node} does not succeed, so it may have lost something",
            failed.op
        ))
    }
}

/// Each kind of request that has ended but never succeeded, with its calls.
fn kinds_without_success<'a>(
    calls: impl Iterator<Item = &'a Call>,
) -> impl Iterator<Item = (&'a str, Vec<&'a Call>)> {
    let mut kinds = BTreeMap::<&str, Vec<&Call>>::new();
    for call in calls.filter(|call| call.outcome != Outcome::Open) {
        kinds.entry(call.op.split(' ').next().unwrap_or_default()).or_default().push(call);
    }
    kinds.into_iter().filter(|(_, calls)| Tally::of(calls.iter().copied()).answered == 0)
}

/// Returns true if a right store might have refused these calls, because they missed its keys or values.
fn may_be_chance(kind: &str, calls: &[&Call]) -> bool {
    let missed =
        |call: &&&Call| matches!(call.outcome, Outcome::Refused { why, .. } if is_miss(why));
    ["get", "cas"].contains(&kind) && (1..MISSES_MAX).contains(&calls.iter().filter(missed).count())
}
