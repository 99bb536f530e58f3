//! Says why a run does not get back to work, where that is how the real system behaves.
//!
//! A run has collapsed if its script has changed nothing for 5 s, a server or a link is saturated,
//! and the same rate was served before. In addition, more than 2 % of the requests must fail, or
//! requests must take three times as long.
//!
//! - In a *retry storm*, each request needs a quarter more attempts. The fix is to stop retrying.
//!   While a server is down or slow, the advice keeps the retries that get past that server.
//! - In an *overload*, all servers run and the attempts have not grown. The engine may name a
//!   reason and a parameter that ends it, such as growing siblings and `conflicts` in
//!   `quorum_store`.
//!
//! A stress trial of the fuzzer accepts a collapse only if the same run passes with the named fix.

use crate::Scenario;
use interleave_catalog::Entry;
use interleave_model::types::{MILLISECOND, NodeId, SECOND, Span, Time};
use interleave_sim::action::Action;
use interleave_sim::info::ParamValue;
use interleave_sim::load::{Load, Slowdown};
use interleave_sim::meter::{Meter, Metric, SLICE};
use interleave_sim::session::{Recovery, Session, Setup};
use interleave_sim::{Curve, RecoveryChecker};

/// The parameter by which the callers of a protocol with an entrance repeat their requests.
const RETRIES: &str = "retries";

/// The seconds that are looked at together.
const SECONDS: u64 = 2;
/// An overload counts as lasting if nothing has changed for so long.
const LASTING: Time = 5 * SECOND;
/// A server is saturated if its queue overflows, or if it works for so many thousandths of its time.
const BUSY: u32 = 950;
/// A link that needs so long for what waits is saturated.
const BACKLOG: Time = 100 * MILLISECOND;
/// Requests that take so many times as long suffer, even if their retries succeed.
const SLOWER: u64 = 3;

/// The requests of some seconds.
#[derive(Default)]
struct Counts {
    /// Their end.
    end: Time,
    arrived: u64,
    attempts: u64,
    served: u64,
    answered: u64,
    errors: u64,
    /// The sum of the latencies.
    waited: Time,
}

impl Counts {
    fn before(meter: &Meter, end: Time) -> Counts {
        let mut counts = Counts { end, ..Counts::default() };
        for second in (0..SECONDS).filter_map(|back| end.checked_sub(back * SECOND)) {
            let sample = meter.sample(second);
            counts.arrived += sample.arrived;
            counts.attempts += sample.attempts;
            counts.served += sample.served;
            counts.answered += sample.answered;
            counts.errors += sample.errors;
            counts.waited += sample.mean_and_max.map_or(0, |(mean, _)| mean * sample.answered);
        }
        counts
    }

    /// The attempts for ten requests.
    fn tries(&self) -> u64 {
        10 * self.attempts / self.arrived.max(1)
    }

    fn latency(&self) -> Time {
        self.waited / self.answered.max(1)
    }

    fn has_errors(&self) -> bool {
        self.errors * 50 > self.arrived
    }

    /// What the users notice, as the end of a sentence.
    fn harm(&self, usual: &Counts) -> Option<String> {
        if self.has_errors() {
            let failed = 100 * self.errors / (self.errors + self.answered);
            return Some(format!(", and {failed} % of the requests fail"));
        }
        let factor = self.latency().checked_div(usual.latency()).filter(|it| *it >= SLOWER)?;
        Some(format!(", and the requests take {factor} times as long"))
    }
}

/// Returns the warning for a run that ends in a collapse, if it does.
pub fn warning(entry: &Entry, run: &dyn Session) -> Option<String> {
    // A design that answers nothing at all has a more precise warning about its settings.
    let is_unfinished =
        entry.is_composed() && run.truth().is_none_or(|truth| truth.total(Metric::Answered) == 0);
    let overload = overload(entry, run).map(|(words, _)| words);
    overload
        .or_else(|| beyond_repair(entry, run).filter(|_| !is_unfinished))
        .or_else(|| stranded_users(entry, run))
}

/// Explains why requests keep failing after a crash if users may not retry.
fn stranded_users(entry: &Entry, run: &dyn Session) -> Option<String> {
    let (setup, meter) = (run.setup(), run.truth()?.meter()?);
    if entry.entrance.is_some() || !entry.allows_retries || setup.clients.retry {
        return None;
    }
    // All users of a client begin with the same server, so at least about its share of the requests fails.
    let now = Counts::before(meter, run.now());
    let is_stranded = 2 * now.errors * u64::from(setup.params.clients) > now.arrived;
    if !is_stranded
        || last_change(setup, run.now()) + LASTING > run.now()
        || saturated(run).is_some()
    {
        return None;
    }
    Some(format!(
        "requests fail at the end while {} is down. With `retry=off`, users who ask it never turn to \
         another server.",
        run.cast().name(first_down(run)?)
    ))
}

fn first_down(run: &dyn Session) -> Option<NodeId> {
    let truth = run.truth()?;
    run.names().servers().find(|node| !truth.is_absent(*node) && !run.node(*node).up)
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

/// What ends an overload.
#[derive(Clone, Copy)]
pub enum Cure {
    NoRetries,
    /// Another value of the parameter at this place.
    Param(usize, ParamValue),
}

impl Cure {
    /// Returns a setup that has this cure.
    pub fn applied(self, entry: &Entry, setup: &Setup) -> Setup {
        let mut setup = setup.clone();
        let Setup { params, clients, given, .. } = &mut setup;
        match (self, entry.info.params.iter().position(|param| param.name == RETRIES)) {
            (Cure::Param(place, value), _) => params.values[place] = value,
            _ if entry.entrance.is_none() => {
                (clients.retry, clients.timeout) = (false, clients.timeout.max(2 * SECOND));
            }
            (_, Some(place)) => params.values[place] = ParamValue::Count(0),
            (_, None) => {
                let is_kept = |word: &String| word.split_once('=').is_none_or(|it| it.0 != RETRIES);
                given.iter_mut().for_each(|(_, words)| words.retain(is_kept));
            }
        }
        setup
    }
}

/// Describes an overload that sustains itself: a server or a link is saturated at a rate that was served
/// before. The fix is `None` if no setting is known to end it.
pub fn overload(entry: &Entry, run: &dyn Session) -> Option<(String, Option<Cure>)> {
    let (truth, setup, end) = (run.truth()?, run.setup(), run.now() / SLICE * SLICE);
    let is_well =
        |node| truth.is_absent(node) || run.node(node).up && truth.slowdown(node) == Slowdown::NONE;
    let changed = last_change(setup, end);
    let saturated = saturated(run).filter(|_| changed + LASTING <= end)?;
    let impaired = run.names().servers().find(|node| !is_well(*node));
    let now = Counts::before(truth.meter()?, end);
    let usual = served_before(truth.meter()?, setup, end, now.arrived)?;
    let harm = now.harm(&usual);

    let can_retry = entry.entrance.is_some() || entry.allows_retries && setup.clients.retry;
    // During a fault, retries count as a storm only if servers still complete work and requests fail.
    let is_only_fault = impaired.is_some() && (now.served == 0 || !now.has_errors());
    if can_retry && !is_only_fault && now.tries() * 4 >= usual.tries() * 5 {
        let (harm, [now, usual]) =
            (harm?, [now.tries(), usual.tries()].map(|it| format!("{}.{}", it / 10, it % 10)));
        let cure = match entry.entrance {
            // Only a retry takes a request past that server.
            None if impaired.is_some() => {
                let timeout = Span((2 * setup.clients.timeout).max(2 * SECOND));
                &format!("to retry later: `clients timeout={timeout}`")
            }
            None => "to wait instead of retrying: `clients timeout=2s retry=off`",
            Some(_) if impaired.is_some() => "a shorter `queue`, or `budget=on` for the retries",
            Some(_) => "`retries=0`",
        };
        let proviso = impaired.map_or(String::new(), |node| {
            format!(", if the load can be served despite the fault of {}", run.cast().name(node))
        });
        let words = format!(
            "the run ends in a retry storm: {saturated}{harm}. A request takes {now} attempts, and \
             took {usual} while this load was served. The fix is {cure}{proviso}."
        );
        return Some((words, Some(Cure::NoRetries)));
    }

    if impaired.is_some() {
        return None;
    }
    // A link can fall behind unnoticed, if the quorums do without it.
    let is_noticeable = harm.is_some() || truth.longest_backlog().is_some_and(|it| it.1 >= SECOND);
    let state = format!("the run ends in an overload: {saturated}{}", harm.unwrap_or_default());
    match known_reason(entry, run) {
        Some((reason, cure)) => is_noticeable.then(|| (format!("{state}. {reason}"), Some(cure))),
        // Without a fault or a spike since then, the load has probably always been too high.
        None => (now.has_errors() && usual.end <= changed).then(|| {
            let reason = "This load was served before. If the queues are full of requests whose users \
                          have given up, shorter queues or a pause of the load end that.";
            (format!("{state}. {reason}"), None)
        }),
    }
}

/// The reason for an overload that the engine names, if the run can have it, and its cure.
fn known_reason(entry: &Entry, run: &dyn Session) -> Option<(String, Cure)> {
    let (overload, params) = (entry.exceptions.overload?, &run.setup().params);
    let note = entry.info.notes.iter().position(|note| note.id == overload.note)?;
    let (name, value) = (overload.cure)(params);
    let place = entry.info.params.iter().position(|param| param.name == name)?;
    let applies = run.notes_reached() >> note & 1 == 1 && params.values[place] != value;
    let words = format!("{}. The fix is `{name}={value}`.", overload.why);
    applies.then_some((words, Cure::Param(place, value)))
}

/// The end of the last fault, repair or spike that has begun by a time.
fn last_change(setup: &Setup, time: Time) -> Time {
    let earlier = setup.script.iter().take_while(|line| line.moment.at <= time);
    let ends = earlier.map(|line| match &line.action {
        Action::Request { .. } => 0,
        Action::Rule(rule) => rule.until,
        Action::Load(Load { hold: Some(hold), ramp, .. }) => {
            line.moment.at + hold + 2 * ramp.unwrap_or(0)
        }
        _ => line.moment.at,
    });
    ends.max().unwrap_or(0)
}

/// The best seconds in which as many requests were served as have `arrived` before the `end`, with the
/// same limits of servers and links, and with keys that were as popular.
fn served_before(meter: &Meter, setup: &Setup, end: Time, arrived: u64) -> Option<Counts> {
    // At a low rate, chance makes some seconds much busier than the load asks for.
    let sent = |time| Curve::expected_requests(&setup.script, time);
    let asked = arrived.min(sent(end) - sent(end.saturating_sub(SECONDS * SECOND)));
    let limits = |time: Time| {
        let earlier = setup.script.iter().take_while(|line| line.moment.at < time);
        let changes = earlier.map(|line| &line.action).filter(|action| match action {
            Action::Load(load) => load.skew.is_some(),
            _ => matches!(action, Action::Serve(..) | Action::Bandwidth(..)),
        });
        changes.last()
    };
    let ends = (SECONDS..=end / SECOND).map(|second| second * SECOND);
    let alike = ends.filter(|time| asked > 0 && limits(time - SECOND) == limits(end));
    let counts = alike.map(|time| Counts::before(meter, time));
    let served = counts.filter(|it| it.errors * 100 <= it.arrived && it.answered * 10 >= asked * 9);
    served.min_by_key(|it| (it.tries(), it.latency()))
}

/// Names the server or the link that cannot keep up.
fn saturated(run: &dyn Session) -> Option<String> {
    let (truth, names) = (run.truth()?, run.names());
    let usages = names.servers().filter_map(|node| Some((truth.recent_usage(node)?, node)));
    let busiest = usages
        .filter(|(usage, _)| usage.busy_permille >= BUSY || usage.lost > 0)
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
