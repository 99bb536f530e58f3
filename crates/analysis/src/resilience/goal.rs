//! Goals: the `expect` lines that make sense at every rate and after every fault.

use serde::{Deserialize, Serialize};

use super::bound::Bound;
use super::words::{show_share, show_time, spaced};
use interleave_model::types::{SECOND, Span, Time};
use interleave_model::view::Value;
use interleave_scenario::expect::{Expectation, Fact, LoadFact, Op, When};
use interleave_scenario::{Expect, Scenario, units};
use interleave_sim::info::PropertyInfo;
use interleave_sim::meter::{Meter, Metric};
use interleave_sim::session::Session;

/// 100 %, in parts per million.
pub const WHOLE: u64 = 1_000_000;

/// What users need of a system.
#[derive(Clone, Debug)]
pub enum Goal {
    /// A bound on a latency or on a share of the requests, at the end of the run.
    Load(LoadFact),
    /// A property that is never violated.
    Property(&'static PropertyInfo),
    /// Any other bound: one that holds for a period, or one on a count or on a field of nodes.
    Bound(Bound),
}

/// A goal, and how a run does by it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Standing {
    /// The goal in words: `99 % within 300 ms`.
    pub goal: String,
    /// The goal as it follows `expect`. Only the goal about backlogs has no such form.
    pub expect: Option<String>,
    /// What the run has instead, or has achieved: `840 ms`. It is empty for a property that holds.
    pub value: String,
    /// That value in microseconds, or in parts per million.
    pub number: Option<u64>,
    /// `None` before a request has ended, and for a property that is not promised.
    pub holds: Option<bool>,
    /// Why the structure of a design cannot guarantee the goal, in words that follow "because".
    pub not_guaranteed: Option<String>,
    /// For a share or a percentile: the requests of each period in which it must hold.
    pub tallies: Vec<Tally>,
}

/// The requests by which a goal is judged.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Tally {
    /// Those that have failed, or were too slow.
    pub missed: u64,
    /// All of them.
    pub requests: u64,
    /// The share that may miss, in parts per million.
    pub allowed_ppm: u64,
}

impl Goal {
    /// The id of the property that users read their own writes.
    pub const OWN_WRITES: &str = "read_your_writes";
    /// The id of the property that no acknowledged write is lost.
    pub const WRITES_KEPT: &str = "acknowledged_kept";

    /// 99 % of the answers come within a second.
    pub const LATENCY: Goal = Goal::below(Metric::Percentile(99), SECOND, false);
    /// Fewer than 1 % of the requests fail.
    pub const ERRORS: Goal = Goal::below(Metric::Errors, WHOLE / 100, false);
    /// The same in the last second: the system serves its users again.
    pub const RECOVERY: Goal = Goal::below(Metric::Errors, WHOLE / 100, true);

    /// An upper bound on a latency, or on the share of errors.
    pub const fn below(metric: Metric, value: u64, recent: bool) -> Goal {
        let is_share = matches!(metric, Metric::Errors);
        Goal::Load(LoadFact::below(metric, recent, value, is_share))
    }

    /// Returns the goal of an `expect` line, if it is one.
    pub fn of(expect: &Expect, scenario: &Scenario) -> Option<Goal> {
        let usual = match &expect.what {
            Expectation::Holds(place) => {
                Some(Goal::Property(&scenario.entry.info.properties[*place]))
            }
            Expectation::Fact(When::At(at), Fact::Load(fact)) if *at == scenario.until => {
                Goal::at_end(fact)
            }
            _ => None,
        };
        usual.or_else(|| Bound::of(expect, scenario).map(Goal::Bound))
    }

    /// Returns the goal that a fact holds at the end, if it bounds a latency or a share of the requests.
    pub fn at_end(fact: &LoadFact) -> Option<Goal> {
        let is_upper = matches!(fact.op, Op::Less | Op::AtMost);
        let is_none = fact.value == 0 && matches!(fact.op, Op::Equal | Op::AtMost);
        let is_goal = match fact.metric {
            Metric::Answered => {
                let is_all = fact.op == Op::Equal && fact.value == WHOLE;
                fact.is_share && (is_all || matches!(fact.op, Op::More | Op::AtLeast))
            }
            metric if metric.is_fate() => is_none || fact.is_share && is_upper,
            metric => metric.is_latency() && is_upper,
        };
        let mut fact = fact.clone();
        fact.is_share = fact.metric.is_fate();
        is_goal.then_some(Goal::Load(fact))
    }

    /// Returns the goals of a run, in the order of their lines.
    pub fn all(scenario: &Scenario) -> Vec<Goal> {
        scenario.expects.iter().filter_map(|expect| Goal::of(expect, scenario)).collect()
    }

    /// Its bound on a latency or on a share of the requests, if it has one up to the end of the run.
    pub fn load(&self) -> Option<LoadFact> {
        match self {
            Goal::Load(fact) => Some(fact.clone()),
            Goal::Bound(Bound { fact: Fact::Load(fact), to: None, .. }) => {
                Goal::at_end(fact)?.load()
            }
            _ => None,
        }
    }

    /// Returns true if it bounds the share of all failed requests.
    pub fn bounds_errors(&self) -> bool {
        self.load().is_some_and(|it| matches!(it.metric, Metric::Errors | Metric::Answered))
    }

    /// Returns true if it bounds a latency.
    pub fn bounds_latency(&self) -> bool {
        matches!(self, Goal::Load(fact) | Goal::Bound(Bound { fact: Fact::Load(fact), .. })
            if fact.metric.is_latency())
    }

    /// Returns true if it is about the last second of the run alone.
    pub fn is_recent(&self) -> bool {
        matches!(self, Goal::Load(fact) if fact.recent)
    }

    /// Returns true if two goals differ at most in their bounds.
    #[cfg(target_arch = "wasm32")]
    pub fn has_subject_of(&self, other: &Goal) -> bool {
        match (self, other) {
            (Goal::Load(a), Goal::Load(b)) => (a.metric, a.recent) == (b.metric, b.recent),
            _ => self.expect() == other.expect(),
        }
    }

    /// The same goal for the last second, if it is about the load.
    pub fn at_last(&self) -> Option<Goal> {
        let mut fact = self.load()?;
        fact.recent = true;
        Some(Goal::Load(fact))
    }

    /// The words after `expect`.
    pub fn expect(&self) -> String {
        let fact = match self {
            Goal::Property(property) => return format!("always {}", property.id),
            Goal::Bound(bound) => return bound.expect(),
            Goal::Load(fact) => fact,
        };
        let name = match (fact.metric, Metric::NAMED.iter().find(|it| it.1 == fact.metric)) {
            (Metric::Percentile(percent), None) => format!("p{percent}"),
            (Metric::Quantile(ppm), _) => format!("p{}", units::show_share(ppm).replace('%', "")),
            (_, named) => named.map_or("", |(name, _)| name).to_string(),
        };
        let period = if fact.recent { "recent." } else { "" };
        format!("at end load.{period}{name} {} {}", fact.op.word(), bound(fact))
    }

    /// The goal in words.
    pub fn words(&self) -> String {
        let fact = match self {
            Goal::Load(fact) => fact,
            Goal::Bound(bound) => {
                let usual =
                    if let Fact::Load(fact) = &bound.fact { Goal::at_end(fact) } else { None };
                return usual.map_or(bound.text.clone(), |it| it.words()) + &bound.period();
            }
            Goal::Property(property) => {
                return match property.id {
                    Goal::OWN_WRITES => "users read their own writes",
                    Goal::WRITES_KEPT => "no acknowledged write is lost",
                    _ => property.title,
                }
                .to_string();
            }
        };
        let bound = spaced(&bound(fact));
        let requests = match fact.op {
            Op::Less => format!("fewer than {bound}"),
            Op::More => format!("more than {bound}"),
            _ if fact.value == 0 => "none".to_string(),
            _ if fact.value == WHOLE => "all".to_string(),
            Op::AtLeast => format!("at least {bound}"),
            _ => format!("at most {bound}"),
        };
        let words = match fact.metric {
            Metric::Percentile(100) => format!("all within {bound}"),
            Metric::Percentile(percent) => format!("{percent} % within {bound}"),
            Metric::Quantile(ppm) => format!("{} within {bound}", spaced(&units::show_share(ppm))),
            Metric::Mean => format!("a mean latency within {bound}"),
            Metric::Answered => format!("{requests} are answered"),
            Metric::Refused => format!("{requests} are refused"),
            Metric::TimedOut => format!("{requests} time out"),
            _ => format!("{requests} fail"),
        };
        if fact.recent { words + " in the last second" } else { words }
    }

    /// Judges a run as if it ended now. A bound for a period stays open unless this moment breaks it.
    pub fn standing(&self, run: &dyn Session) -> Standing {
        self.with(match self {
            Goal::Load(fact) => {
                return self.of_load(fact, run.truth().and_then(|it| it.meter()), run.now());
            }
            Goal::Property(property) => judge_property(property, run),
            Goal::Bound(bound) if bound.from.is_some() && !bound.covers(run.now()) => {
                (None, String::new(), None)
            }
            Goal::Bound(bound) => match bound.breach(run) {
                Some(why) => (Some(false), why, None),
                None => (bound.from.is_none().then_some(true), String::new(), None),
            },
        })
    }

    /// Judges all requests that a meter has counted, if the goal is about the [load](Goal::load).
    pub(super) fn standing_by(&self, meter: &Meter, now: Time) -> Option<Standing> {
        let mut fact = self.load()?;
        fact.recent = false;
        Some(self.of_load(&fact, Some(meter), now))
    }

    fn of_load(&self, fact: &LoadFact, meter: Option<&Meter>, now: Time) -> Standing {
        let standing = self.with(judge_load(fact, meter, now));
        let counted = meter.zip(standing.number).filter(|_| !fact.recent);
        let tally = counted.and_then(|(meter, value)| tally(fact, meter, value));
        Standing { tallies: Vec::from_iter(tally), ..standing }
    }

    fn with(&self, (holds, value, number): Judged) -> Standing {
        let (goal, expect) = (self.words(), Some(self.expect()));
        Standing { goal, expect, value, number, holds, not_guaranteed: None, tallies: Vec::new() }
    }

    /// Returns true if other requests could as well have put a value on the other side of the bound.
    pub(super) fn is_close(&self, value: u64) -> bool {
        let Some(fact) = self.load() else { return false };
        let (value, bound) = match fact.metric {
            Metric::Answered => (WHOLE - value, WHOLE - fact.value),
            _ => (value, fact.value),
        };
        // A single request decides a bound of none, and one on the maximum.
        let is_extreme = bound == 0 || fact.metric == Metric::Percentile(100);
        value * 2 <= bound * 3 && (is_extreme || bound * 2 <= value * 3)
    }

    /// Returns true if a value that keeps the goal in so many `requests` has four fifths of the latency
    /// that it allows, or half of the failures, or is within three standard deviations of them.
    pub(super) fn is_narrow(&self, value: u64, requests: u64) -> bool {
        let Some(fact) = self.load() else { return false };
        let shares = match fact.metric {
            metric if metric.is_latency() => return 5 * value > 4 * fact.value,
            Metric::Answered => [WHOLE - value, WHOLE - fact.value],
            _ => [value, fact.value],
        };
        let [failed, allowed] = shares.map(|share| (share * requests).div_ceil(WHOLE));
        failed > 0 && failed + failed.max(3 * (failed + 1).isqrt()) >= allowed
    }

    /// Returns true if a bound on the whole run cannot hold once so many `requests` have arrived.
    pub fn is_out_of_reach(&self, meter: &Meter, requests: u64) -> bool {
        let Goal::Load(LoadFact { metric, recent: false, op, value, .. }) = *self else {
            return false;
        };
        let count = |metric| meter.total(metric).unwrap_or(0);
        if let Some(ppm) = metric.quantile() {
            // The slow answers that the whole run may have, as a share of the answers so far.
            let slow = requests * (WHOLE - u64::from(ppm));
            let slow = slow.div_ceil(count(Metric::Answered).max(1));
            let quantile = (slow < WHOLE).then(|| Metric::of_quantile((WHOLE - slow) as u32));
            return quantile
                .and_then(|it| meter.total(it))
                .is_some_and(|it| !op.compare(it, value));
        }
        match metric {
            Metric::Mean => count(metric) * count(Metric::Answered) / requests > value,
            Metric::Answered => count(Metric::Errors) * WHOLE > (WHOLE - value) * requests,
            _ => count(metric) * WHOLE > value * requests,
        }
    }
}

impl Standing {
    /// A broken goal that has no `expect` line.
    pub(super) fn unwritten(goal: &str, value: String) -> Standing {
        let (goal, holds) = (goal.to_string(), Some(false));
        Standing {
            goal,
            expect: None,
            value,
            number: None,
            holds,
            not_guaranteed: None,
            tallies: Vec::new(),
        }
    }

    /// Adds the same goal in another period, whose value may replace one that keeps the goal.
    pub(super) fn join(&mut self, other: Standing, shows_other: bool) {
        let is_certain = |it: &Standing| it.is_broken() && it.tallies.is_empty();
        let mut tallies = [&self.tallies[..], &other.tallies[..]].concat();
        tallies.retain(|_| !is_certain(self) && !is_certain(&other));
        if shows_other && !self.is_broken() {
            *self = other;
        }
        self.tallies = tallies;
    }

    /// Returns true if the goal is a property.
    pub(super) fn is_property(&self) -> bool {
        let fact = self.expect.as_ref().and_then(|it| it.strip_prefix("always "));
        fact.is_some_and(|it| !it.contains(' '))
    }

    /// Returns true if the run breaks the goal.
    pub fn is_broken(&self) -> bool {
        self.holds == Some(false)
    }

    /// The goal with its value: `99 % within 300 ms: 840 ms`.
    pub fn words(&self) -> String {
        if let Some(why) = self.not_guaranteed.as_ref().filter(|_| !self.is_broken()) {
            return format!("{}: not guaranteed, because {why}", self.goal);
        }
        let colon = if self.value.is_empty() { "" } else { ": " };
        format!("{}{colon}{}", self.goal, self.value)
    }

    /// Its sign.
    pub fn sign(&self) -> &'static str {
        self.outcome().map_or("○", |holds| if holds { "✓" } else { "✗" })
    }

    /// Whether it is met or broken. One that is not guaranteed is never met.
    pub fn outcome(&self) -> Option<bool> {
        self.holds.filter(|holds| !holds || self.not_guaranteed.is_none())
    }
}

/// The latest time that one of the goals names, apart from the end.
pub fn last_named(goals: &[Goal]) -> Time {
    let times = goals.iter().filter_map(|goal| match goal {
        Goal::Bound(bound) => bound.to.or(bound.from),
        _ => None,
    });
    times.max().unwrap_or(0)
}

/// Returns true if one of the goals is broken.
pub fn any_broken(goals: &[Standing]) -> bool {
    goals.iter().any(Standing::is_broken)
}

/// The broken properties as they follow `expect`, if no other goal is broken.
pub fn broken_properties(goals: &[Standing]) -> Option<Vec<String>> {
    let broken = goals.iter().filter(|it| it.is_broken());
    broken.map(|it| it.expect.clone().filter(|_| it.is_property())).collect()
}

/// Returns the `goals`, with each broken one of some `others` in place of one that is not.
pub fn worst(mut goals: Vec<Standing>, others: Vec<Standing>) -> Vec<Standing> {
    for other in others {
        let is_broken = other.is_broken();
        match goals.iter_mut().find(|it| it.goal == other.goal) {
            Some(same) => same.join(other, is_broken),
            None => goals.extend(is_broken.then_some(other)),
        }
    }
    goals
}

/// Whether a goal holds, and its value in words and as a number.
type Judged = (Option<bool>, String, Option<u64>);

fn bound(fact: &LoadFact) -> String {
    if fact.is_share { units::show_share(fact.value as u32) } else { Span(fact.value).to_string() }
}

fn judge_load(fact: &LoadFact, meter: Option<&Meter>, now: Time) -> Judged {
    let has = |meter: &Meter, metric| meter.share(metric, fact.recent, now) > 0;
    let Some(meter) = meter.filter(|it| has(it, Metric::Answered) || has(it, Metric::Errors))
    else {
        return (None, "no request has ended".to_string(), None);
    };
    let number = match (fact.is_share, fact.recent) {
        (true, _) => Some(meter.share(fact.metric, fact.recent, now)),
        (false, true) => meter.recent(fact.metric, now),
        (false, false) => meter.total(fact.metric),
    };
    let show = if fact.is_share { show_share } else { show_time };
    let holds = number.is_some_and(|number| fact.op.compare(number, fact.value));
    (Some(holds), number.map_or("no request was answered".to_string(), show), number)
}

/// Counts the requests that miss a bound. A mean has no such count.
fn tally(fact: &LoadFact, meter: &Meter, value: u64) -> Option<Tally> {
    let answered = meter.total(Metric::Answered)?;
    let ended = answered + meter.total(Metric::Errors)?;
    let (requests, missed_ppm, allowed_ppm) = match fact.metric {
        Metric::Answered => (ended, WHOLE - value, WHOLE - fact.value),
        _ if fact.is_share => (ended, value, fact.value),
        metric => {
            let allowed_ppm = WHOLE - u64::from(metric.quantile()?);
            // Bisects for the greatest quantile that keeps the bound.
            let (mut quick, mut slow) = (0, WHOLE + 1);
            while quick + 1 < slow {
                let middle = quick.midpoint(slow);
                let latency = meter.total(Metric::of_quantile(middle as u32))?;
                *(if fact.op.compare(latency, fact.value) { &mut quick } else { &mut slow }) =
                    middle;
            }
            (answered, WHOLE - quick, allowed_ppm)
        }
    };
    let missed = ((missed_ppm * requests + WHOLE / 2) / WHOLE).max(missed_ppm.min(1));
    (requests > 0).then_some(Tally { missed, requests, allowed_ppm })
}

fn judge_property(property: &PropertyInfo, run: &dyn Session) -> Judged {
    let verdict = run.full_verdicts().into_iter().find(|it| it.property.id == property.id);
    let Some(finding) = verdict.as_ref().and_then(|it| it.finding.as_ref()) else {
        return match verdict.and_then(|it| it.waiver) {
            Some(why) => (None, format!("not promised, because {why}"), None),
            None => (Some(true), String::new(), None),
        };
    };
    let users = run.names().servers().next().filter(|_| property.id == Goal::OWN_WRITES);
    let stale = users.and_then(|it| Some(run.node(it).view.field("stale_reads")?.value.clone()));
    let value = match stale {
        Some(Value::Int(count @ 1..)) => format!("{count} did not"),
        _ => run.cast().retell(&finding.because),
    };
    (Some(false), value, None)
}
