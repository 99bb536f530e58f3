//! Plays a stress trial, and checks the end of each stage.

use super::super::judge::keeps_properties;
use super::super::{Check, Stall};
use super::StressTrial;
use interleave_model::types::{MILLISECOND, NodeId, SECOND, Span, Time};
use interleave_scenario::{collapse, run};
use interleave_sim::RecoveryChecker;
use interleave_sim::meter::{Metric, SLICE};
use interleave_sim::session::{Recovery, Session, Watch};

/// The share of the requests that may fail, in per cent. At its capacity a cluster fails 1 %.
const ERRORS_MAX: u64 = 5;
/// So many requests may arrive in a period and end after it, beyond their usual number.
const STRAGGLERS: u64 = 3;
/// A link that needs longer than this for what waits has fallen behind.
const BACKLOG_MAX: Time = SECOND;
/// A link that needs this long has collapsed. Playing on would only take long.
const COLLAPSE: Time = 20 * SECOND;
/// Near the capacity, the mean latency of a few seconds varies by up to this factor, and this time.
const LATENCY_SPREAD: (Time, Time) = (3, 200 * MILLISECOND);

/// What has happened between two moments.
#[derive(Clone, Copy, Default)]
pub struct Period {
    pub arrived: u64,
    pub answered: u64,
    pub errors: u64,
    timed_out: u64,
    /// The sum of the latencies.
    waited: Time,
    /// The furthest position of a replica at its beginning.
    front: Option<u64>,
}

impl Period {
    /// Plays a run to the end of a period of whole seconds.
    pub fn play(session: &mut dyn Session, (from, to): (Time, Time)) -> Result<Period, String> {
        advance(session, from)?;
        let front = session.names().servers().filter_map(|node| session.position(node)).max();
        let mut period = Period { front, ..Period::default() };
        // The actions of the next stage come at `to`.
        for end in (from + SECOND..=to).step_by(SECOND as usize) {
            advance(session, end - u64::from(end == to))?;
            let meter = session.truth().and_then(|truth| truth.meter());
            let second = meter.map(|meter| meter.sample(end)).unwrap_or_default();
            period.arrived += second.arrived;
            period.answered += second.answered;
            period.errors += second.errors;
            period.timed_out += second.timed_out;
            period.waited += second.mean_and_max.map_or(0, |(mean, _)| mean * second.answered);
        }
        Ok(period)
    }

    /// The errors, without refusals of up to a third of the requests if the servers refuse by design.
    pub fn failures(&self, may_refuse: bool) -> u64 {
        let excused = if may_refuse { self.arrived / 3 } else { 0 };
        self.errors.saturating_sub(excused).max(self.timed_out)
    }

    /// Returns true unless open requests pile up.
    pub fn ends_what_arrives(&self) -> bool {
        self.answered + self.errors + STRAGGLERS >= self.arrived * 97 / 100
    }

    fn latency(&self) -> Time {
        self.waited / self.answered.max(1)
    }
}

impl StressTrial {
    /// Plays the trial, and returns the first check that fails.
    ///
    /// A collapse is excused if the run itself explains it. An overload must also end with its cure.
    pub fn stall(&self) -> Result<Option<Stall>, String> {
        let mut session = self.scenario.start(Watch::PROPERTIES)?;
        let Err((check, because)) = self.play(&mut *session) else { return Ok(None) };
        let stall = Stall { check, at: session.now(), because };
        if keeps_properties(&*session).is_err() {
            return Ok(Some(stall));
        }
        let entry = self.scenario.entry;
        if let Some((_, Some(cure))) = collapse::overload(entry, &*session) {
            let Some(cured) = self.cured(cure) else { return Ok(Some(stall)) };
            let because = cured
                .stall()?
                .map(|it| format!("{}; with the cure, {}", stall.because, it.because));
            return Ok(because.map(|because| Stall { because, ..stall }));
        }
        Ok(collapse::beyond_repair(entry, &*session).is_none().then_some(stall))
    }

    fn play(&self, session: &mut dyn Session) -> Result<(), (Check, String)> {
        let (times, of) = (self.times, |check| move |because| (check, because));
        let usual = self.serves(session, times.steady, None).map_err(of(Check::Endurance))?;
        self.serves(session, times.recovered, Some(usual)).map_err(of(Check::RecoveryUnderLoad))?;
        self.drains(session).map_err(of(Check::Drain))?;
        self.serves(session, times.restarted, None).map_err(of(Check::Restart))?;
        self.ends_well(session).map_err(of(Check::Restart))
    }

    /// Plays up to `end`. Fails if users or replicas are badly off in the window before it, or if
    /// requests take much longer than `usual`.
    fn serves(
        &self,
        session: &mut dyn Session,
        end: Time,
        usual: Option<Period>,
    ) -> Result<Period, String> {
        let period = Period::play(session, (end - self.times.window, end))?;
        keeps_properties(session)?;
        let (last, Period { arrived, answered, errors, .. }) = (Span(self.times.window), period);
        if period.failures(self.plan.may_refuse()) > STRAGGLERS + arrived * ERRORS_MAX / 100 {
            return Err(format!("in the last {last}, {errors} of {arrived} requests fail"));
        }
        if answered + errors + STRAGGLERS < arrived * 4 / 5 {
            return Err(format!(
                "in the last {last}, {answered} of {arrived} requests are answered"
            ));
        }
        if let Some(usual) = usual.map(|usual| usual.latency())
            && period.latency() > LATENCY_SPREAD.0 * usual + LATENCY_SPREAD.1
        {
            let (own, usual) = (Span(period.latency()), Span(usual));
            return Err(format!("a request takes {own}, and {usual} before the outage"));
        }
        keeps_pace(session, period.front)?;
        Ok(period)
    }

    /// Fails if anything is left of the load.
    fn drains(&self, session: &mut dyn Session) -> Result<(), String> {
        let end = self.times.drained;
        let period = Period::play(session, (end - SECOND, end))?;
        keeps_properties(session)?;
        let open = session.truth().map_or(0, |truth| truth.total(Metric::Open));
        if open > 0 {
            return Err(format!("{open} requests are still open"));
        }
        keeps_pace(session, period.front)
    }

    fn ends_well(&self, session: &mut dyn Session) -> Result<(), String> {
        advance(session, self.times.until)?;
        keeps_properties(session)?;
        match session.recovery_with(RecoveryChecker::link()) {
            Recovery::Failed(because) => Err(because),
            Recovery::Complete | Recovery::Pending => Ok(()),
        }
    }
}

/// Plays up to a time, unless a link collapses before.
fn advance(session: &mut dyn Session, until: Time) -> Result<(), String> {
    while session.now() < until {
        let next = until.min(session.now() + SLICE);
        run::advance(session, next)?;
        has_room(session, COLLAPSE)?;
    }
    Ok(())
}

/// Fails if a link needs longer than `most` for what waits.
fn has_room(session: &dyn Session, most: Time) -> Result<(), String> {
    let backlog = session.truth().and_then(|truth| truth.longest_backlog());
    let Some((ends, wait)) = backlog.filter(|(_, wait)| *wait > most) else { return Ok(()) };
    let [from, to] = ends.map(|node| session.names().name(node));
    Err(format!("the link from {from} to {to} is {} behind", Span(wait)))
}

/// Fails if a link has fallen behind, or if a replica has not reached an earlier `front`.
fn keeps_pace(session: &dyn Session, front: Option<u64>) -> Result<(), String> {
    has_room(session, BACKLOG_MAX)?;
    let names = session.names();
    let is_behind = |node: &NodeId| session.position(*node).is_some_and(|it| Some(it) < front);
    match names.servers().find(is_behind) {
        Some(node) => Err(format!("{} is behind the other replicas", names.name(node))),
        None => Ok(()),
    }
}
