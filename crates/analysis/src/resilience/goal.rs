//! Goals: the `expect` lines that make sense at every rate and after every fault.

use serde::{Deserialize, Serialize};

use super::words::{show_share, show_time, spaced};
use interleave_model::types::{SECOND, Span};
use interleave_model::view::Value;
use interleave_scenario::expect::{Expectation, Fact, LoadFact, Op, When};
use interleave_scenario::fact::Scene;
use interleave_scenario::{Expect, Scenario, units};
use interleave_sim::info::PropertyInfo;
use interleave_sim::meter::{Meter, Metric};
use interleave_sim::session::Session;

/// 100 %, in parts per million.
const WHOLE: u64 = 1_000_000;

/// What users need of a system.
#[derive(Clone, Debug)]
pub enum Goal {
    /// A bound on a latency or on a share of the requests, at the end of the run.
    Load(LoadFact),
    /// A property that is never violated.
    Property(&'static PropertyInfo),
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
        let fact = match &expect.what {
            Expectation::Holds(place) => {
                return Some(Goal::Property(&scenario.entry.info.properties[*place]));
            }
            Expectation::Fact(When::At(at), Fact::Load(fact)) if *at == scenario.until => fact,
            _ => return None,
        };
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

    /// Returns true if it bounds the share of all failed requests.
    pub fn bounds_errors(&self) -> bool {
        matches!(self, Goal::Load(LoadFact { metric: Metric::Errors | Metric::Answered, .. }))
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
        let Goal::Load(fact) = self else { return None };
        let mut fact = fact.clone();
        fact.recent = true;
        Some(Goal::Load(fact))
    }

    /// The words after `expect`.
    pub fn expect(&self) -> String {
        let fact = match self {
            Goal::Property(property) => return format!("always {}", property.id),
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

    /// Judges a run as if it ended now.
    pub fn standing(&self, run: &dyn Session) -> Standing {
        let (holds, value, number) = match self {
            Goal::Load(fact) => judge_load(fact, run),
            Goal::Property(property) => judge_property(property, run),
        };
        Standing { goal: self.words(), expect: Some(self.expect()), value, number, holds }
    }

    /// Returns true if a bound on the whole run cannot hold once so many `requests` have arrived.
    pub fn is_out_of_reach(&self, meter: &Meter, requests: u64) -> bool {
        let Goal::Load(LoadFact { metric, recent: false, op, value, .. }) = *self else {
            return false;
        };
        let count = |metric| meter.total(metric).unwrap_or(0);
        match metric {
            Metric::Percentile(percent) => {
                // The slow answers that the whole run may have, in per cent of the answers so far.
                let slow = requests * u64::from(100 - percent);
                let slow = slow.div_ceil(count(Metric::Answered).max(1));
                let percentile = (slow < 100).then(|| Metric::Percentile(100 - slow as u8));
                percentile.and_then(|it| meter.total(it)).is_some_and(|it| !op.compare(it, value))
            }
            Metric::Quantile(ppm) => {
                let slow = requests * (WHOLE - u64::from(ppm));
                let slow = slow.div_ceil(count(Metric::Answered).max(1));
                let quantile = (slow < WHOLE).then(|| Metric::of_quantile((WHOLE - slow) as u32));
                quantile.and_then(|it| meter.total(it)).is_some_and(|it| !op.compare(it, value))
            }
            Metric::Mean => count(metric) * count(Metric::Answered) / requests > value,
            Metric::Answered => count(Metric::Errors) * WHOLE > (WHOLE - value) * requests,
            _ => count(metric) * WHOLE > value * requests,
        }
    }
}

impl Standing {
    /// Returns true if the run breaks the goal.
    pub fn is_broken(&self) -> bool {
        self.holds == Some(false)
    }

    /// The goal with its value: `99 % within 300 ms: 840 ms`.
    pub fn words(&self) -> String {
        let colon = if self.value.is_empty() { "" } else { ": " };
        format!("{}{colon}{}", self.goal, self.value)
    }

    /// Its sign.
    pub fn sign(&self) -> &'static str {
        self.holds.map_or("○", |holds| if holds { "✓" } else { "✗" })
    }
}

/// Whether a goal holds, and its value in words and as a number.
type Judged = (Option<bool>, String, Option<u64>);

fn bound(fact: &LoadFact) -> String {
    if fact.is_share { units::show_share(fact.value as u32) } else { Span(fact.value).to_string() }
}

fn judge_load(fact: &LoadFact, run: &dyn Session) -> Judged {
    let meter = run.truth().and_then(|truth| truth.meter());
    let has = |metric| meter.is_some_and(|it| it.share(metric, fact.recent, run.now()) > 0);
    if !has(Metric::Answered) && !has(Metric::Errors) {
        return (None, "no request has ended".to_string(), None);
    }
    let number = Scene::new(run).measure(fact, run.now());
    let show = if fact.is_share { show_share } else { show_time };
    let holds = number.is_some_and(|number| fact.op.compare(number, fact.value));
    (Some(holds), number.map_or("no request was answered".to_string(), show), number)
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
