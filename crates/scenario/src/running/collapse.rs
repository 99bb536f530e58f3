//! Says why a run does not get back to work, where that is how the real system behaves.

use crate::Scenario;
use interleave_catalog::Entry;
use interleave_model::types::{MILLISECOND, SECOND, Span, Time};
use interleave_sim::RecoveryChecker;
use interleave_sim::action::Action;
use interleave_sim::info::ParamValue;
use interleave_sim::load::Slowdown;
use interleave_sim::meter::{Meter, SLICE};
use interleave_sim::session::{Recovery, Session, Setup};

/// The parameter by which the callers of a protocol with an entrance repeat their requests.
const RETRIES: &str = "retries";

/// The seconds that are looked at together.
const SECONDS: u64 = 2;
/// A server that works for so much of its time is saturated, in tenths of a per cent.
const BUSY: u32 = 950;
/// A link that needs so long for what waits is saturated.
const BACKLOG: Time = 100 * MILLISECOND;

/// The requests of some seconds.
#[derive(Default)]
struct Counts {
    arrived: u64,
    attempts: u64,
    answered: u64,
    errors: u64,
}

impl Counts {
    fn before(meter: &Meter, end: Time) -> Counts {
        let mut counts = Counts::default();
        for second in (0..SECONDS).filter_map(|back| end.checked_sub(back * SECOND)) {
            let sample = meter.sample(second);
            counts.arrived += sample.arrived;
            counts.attempts += sample.attempts;
            counts.answered += sample.answered;
            counts.errors += sample.errors;
        }
        counts
    }

    /// The attempts for ten requests.
    fn tries(&self) -> u64 {
        10 * self.attempts / self.arrived.max(1)
    }
}

/// Returns the warning for a run that ends in a collapse, if it does.
pub fn warning(entry: &Entry, run: &dyn Session) -> Option<String> {
    overload(entry, run).or_else(|| beyond_repair(entry, run))
}

/// The warnings of a scenario's runs. Of two runs, each begins with its title.
pub fn warnings(scenario: &Scenario, runs: &[Box<dyn Session>]) -> Vec<String> {
    let lanes = scenario.lanes().zip(scenario.lane_titles()).zip(runs);
    let titled = lanes.filter_map(|((lane, title), run)| {
        let warning = warning(lane.entry, &**run)?;
        Some(if runs.len() > 1 { format!("{title}: {warning}") } else { warning })
    });
    titled.collect()
}

/// Returns true if a run can end in a collapse. A load that a reader follows is too light for one.
pub fn is_possible(scenario: &Scenario) -> bool {
    let mut loads = scenario.setup.script.iter().filter_map(|line| match line.action {
        Action::Load(load) => Some(load),
        _ => None,
    });
    match loads.clone().next() {
        Some(_) => loads.any(|load| load.simple != Some(true)),
        None => scenario.entry.exceptions.beyond_repair.is_some(),
    }
}

/// Describes the damage that the protocol does not claim to repair, if the run suffers from it now.
pub fn beyond_repair(entry: &Entry, run: &dyn Session) -> Option<String> {
    let why = entry.exceptions.beyond_repair.filter(|_| run.is_beyond_repair())?;
    let meter = run.truth().and_then(|truth| truth.meter());
    if meter.is_some_and(|meter| Counts::before(meter, run.now()).errors > 0) {
        return Some(format!("requests fail at the end, and may keep failing: {why}."));
    }
    match run.recovery_with(RecoveryChecker::link()) {
        Recovery::Failed(what) => {
            Some(format!("the run does not recover ({}): {why}.", run.cast().retell(&what)))
        }
        Recovery::Complete | Recovery::Pending => None,
    }
}

/// Describes an overload that sustains itself, and its cure: all servers run, but one of them or a link is
/// saturated at a rate that they have served before.
pub fn overload(entry: &Entry, run: &dyn Session) -> Option<String> {
    let (truth, end) = (run.truth()?, run.now() / SLICE * SLICE);
    let meter = truth.meter()?;
    let now = Counts::before(meter, end);
    let is_well =
        |node| truth.is_absent(node) || run.node(node).up && truth.slowdown(node) == Slowdown::NONE;
    if now.errors * 50 <= now.arrived || !run.names().servers().all(is_well) {
        return None;
    }
    let earlier = (SECONDS..=end / SECOND).map(|second| Counts::before(meter, second * SECOND));
    let as_many =
        earlier.filter(|it| it.errors * 100 <= it.arrived && it.answered * 10 >= now.arrived * 9);
    let usual = as_many.map(|it| it.tries()).min()?;
    let failed = (100 * now.errors / now.arrived.max(1)).min(100);
    let state = format!("{}, and {failed} % of the requests fail", saturated(run)?);

    if now.tries() * 4 < usual * 5 {
        let growth = entry
            .exceptions
            .growth
            .filter(|_| cured(entry, run.setup()).params != run.setup().params)?;
        let (why, (name, word)) = (growth.why, growth.cure);
        return Some(format!(
            "the run ends in an overload: {state}. Its messages have grown: {why}. The cure is `{name}={word}`."
        ));
    }
    let cure = match entry.entrance {
        None => "to wait instead of retrying: `clients timeout=2s retry=off`",
        Some(_) => "fewer `retries`",
    };
    let [now, usual] = [now.tries(), usual].map(|tries| format!("{}.{}", tries / 10, tries % 10));
    Some(format!(
        "the run ends in a retry storm: {state}. A request takes {now} attempts, and took {usual} while this \
         load was served. The cure is {cure}."
    ))
}

/// Returns a setup with the cures that [`overload`] names.
pub fn cured(entry: &Entry, setup: &Setup) -> Setup {
    let mut setup = setup.clone();
    if entry.entrance.is_none() && entry.allows_retries {
        (setup.clients.retry, setup.clients.timeout) =
            (false, setup.clients.timeout.max(2 * SECOND));
    }
    for (param, value) in entry.info.params.iter().zip(&mut setup.params.values) {
        match entry.exceptions.growth.map(|growth| growth.cure) {
            Some((name, word)) if name == param.name => *value = ParamValue::Choice(word),
            _ if param.name == RETRIES => *value = ParamValue::Count(0),
            _ => {}
        }
    }
    for (_, words) in &mut setup.given {
        words.retain(|word| word.split_once('=').is_none_or(|(name, _)| name != RETRIES));
    }
    setup
}

/// Names the server or the link that cannot keep up.
fn saturated(run: &dyn Session) -> Option<String> {
    let (truth, names) = (run.truth()?, run.names());
    let usages = names.servers().filter_map(|node| Some((truth.recent_usage(node)?, node)));
    let busiest = usages
        .filter(|(usage, _)| usage.busy_permille >= BUSY)
        .max_by_key(|(usage, _)| usage.queue);
    let words = match (truth.longest_backlog(), busiest) {
        (Some(([from, to], wait)), _) if wait >= BACKLOG => {
            let wait = Span(wait / BACKLOG * BACKLOG);
            format!("the link from {} to {} is {wait} behind", names.name(from), names.name(to))
        }
        (_, busiest) => format!("{} is saturated", names.name(busiest?.1)),
    };
    Some(run.cast().retell(&words))
}
