//! Goals that hold for a period, or that are about a node: `always load.p99 < 20ms`, `at end Jobs.oldest < 1s`.

use super::words::show_time;
use interleave_model::types::{Span, Time};
use interleave_scenario::expect::{Expectation, Fact, FieldFact, LoadFact, Op, When, as_number};
use interleave_scenario::fact::Scene;
use interleave_scenario::{Expect, Scenario};
use interleave_sim::action::Target;
use interleave_sim::meter::{Metric, SLICE};
use interleave_sim::session::Session;

/// A share or a percentile of fewer requests depends on single ones.
pub const SAMPLE: u64 = 1_000;

/// A bound on a metric of the load, or on a field of some nodes.
#[derive(Clone, Debug)]
pub struct Bound {
    pub fact: Fact,
    /// The fact as a script writes it.
    pub text: String,
    /// The time from which it holds at every moment. Without one, it holds at the end.
    pub from: Option<Time>,
    /// The end of that period, if the run goes on after it.
    pub to: Option<Time>,
}

impl Bound {
    /// Returns the bound of an `expect` line, if more load or a fault can only make it harder to keep.
    pub fn of(expect: &Expect, scenario: &Scenario) -> Option<Bound> {
        let Expectation::Fact(when, fact) = &expect.what else { return None };
        let (from, to) = match *when {
            When::Always | When::Never => (Some(0), None),
            When::During(from, to) => (Some(from), (to < scenario.until).then_some(to)),
            When::At(at) if at == scenario.until => (None, None),
            When::At(_) | When::By(_) => return None,
        };
        let mut fact = fact.clone();
        let (Fact::Load(LoadFact { op, .. }) | Fact::Field(FieldFact { op, .. })) = &mut fact
        else {
            return None;
        };
        if *when == When::Never {
            *op = opposite(*op);
        }
        let mut text = with_op(&expect.text, *op)?;
        if let Fact::Field(FieldFact { target: Target::Role(name), .. }) = &fact {
            // The text of a line has lost the capitals of the name.
            text.replace_range(..text.find('.')?, name);
        }
        let is_bound = match &fact {
            Fact::Load(fact) => is_load_bound(fact),
            Fact::Field(fact) => is_field_bound(fact, scenario.entry.is_composed()),
            _ => false,
        };
        is_bound.then_some(Bound { fact, text, from, to })
    }

    /// The words after `expect`.
    pub fn expect(&self) -> String {
        let text = &self.text;
        match (self.from, self.to) {
            (None, _) => format!("at end {text}"),
            (Some(0), None) => format!("always {text}"),
            (Some(from), None) => format!("from {} to end {text}", Span(from)),
            (Some(from), Some(to)) => format!("from {} to {} {text}", Span(from), Span(to)),
        }
    }

    /// Its period in words, to follow those of its fact.
    pub fn period(&self) -> String {
        match (self.from, self.to) {
            (None, _) => String::new(),
            (Some(0), None) => ", at all times".to_string(),
            (Some(from), None) => format!(", from {} on", show_time(from)),
            (Some(from), Some(to)) => format!(", from {} to {}", show_time(from), show_time(to)),
        }
    }

    /// Returns true if its period contains a time.
    pub fn covers(&self, time: Time) -> bool {
        self.from.is_some_and(|from| from <= time) && self.to.is_none_or(|to| time <= to)
    }

    /// Returns true if it is to be judged at this moment of a run.
    pub fn is_due(&self, run: &dyn Session) -> bool {
        let is_meaningful = match &self.fact {
            // The last second moves on in slices.
            Fact::Load(fact) if fact.recent => run.now().is_multiple_of(SLICE),
            Fact::Load(fact) if fact.is_share || fact.metric.is_latency() => {
                run.truth().is_some_and(|it| it.total(Metric::Arrived) >= SAMPLE)
            }
            _ => true,
        };
        is_meaningful && self.covers(run.now())
    }

    /// What a run has instead at this moment, if it breaks the fact. No answer is no latency.
    pub fn breach(&self, run: &dyn Session) -> Option<String> {
        let scene = Scene::new(run);
        let why = scene.judge(&self.fact).err()?;
        if let Fact::Load(fact) = &self.fact {
            scene.measure(fact, run.now())?;
        }
        Some(why)
    }
}

fn is_upper(op: Op, is_zero: bool) -> bool {
    matches!(op, Op::Less | Op::AtMost) || op == Op::Equal && is_zero
}

fn is_load_bound(fact: &LoadFact) -> bool {
    match fact.metric {
        Metric::Answered => {
            let is_all = fact.op == Op::Equal && fact.value == u64::from(interleave_design::WHOLE);
            fact.is_share && (is_all || matches!(fact.op, Op::More | Op::AtLeast))
        }
        metric if metric.is_fate() || metric == Metric::Open => is_upper(fact.op, fact.value == 0),
        metric => metric.is_latency() && is_upper(fact.op, false),
    }
}

/// Outside of designs, most fields are the state of a protocol, and only some measure the load.
fn is_field_bound(fact: &FieldFact, is_design: bool) -> bool {
    let is_least_share =
        fact.name.ends_with("_percent") && matches!(fact.op, Op::More | Op::AtLeast);
    (is_design || fact.name.starts_with("load_"))
        && (is_least_share || is_upper(fact.op, as_number(&fact.value) == Some(0)))
}

fn opposite(op: Op) -> Op {
    match op {
        Op::Equal => Op::NotEqual,
        Op::NotEqual => Op::Equal,
        Op::Less => Op::AtLeast,
        Op::AtMost => Op::More,
        Op::More => Op::AtMost,
        Op::AtLeast => Op::Less,
    }
}

/// The comparison that ends an `expect` line, with another operator.
fn with_op(line: &str, op: Op) -> Option<String> {
    const SIGNS: [char; 4] = ['<', '>', '=', '!'];
    let (before, after) = line.split_once(SIGNS)?;
    let (subject, value) = (before.split_whitespace().last()?, after.trim_start_matches(SIGNS));
    Some(format!("{subject} {} {}", op.word(), value.trim()))
}
