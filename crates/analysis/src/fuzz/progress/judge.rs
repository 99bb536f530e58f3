//! Plays both runs of a trial, and compares them.
//!
//! In the calm run, no request may be refused, time out or be repeated, and no node may suspect
//! another node or replace a leader. Messages that a protocol repeats on purpose, such as
//! heartbeats, do not count.
//!
//! After the faults, the cluster gets its time for recovery and 3 s more. In the next 3 s, no
//! request may fail, and nine tenths as many must be answered as in the calm run. They may take
//! twice as long, plus three round trips. Every replica must reach the position that the most
//! advanced replica had when those seconds began.
//!
//! Servers that refuse by design, at a bulkhead or after a deadlock, may fail about twice as many
//! requests as in the calm run. A failed trial becomes a scenario without `expect` lines.

use super::trial::{Trial, WINDOW};
use crate::fuzz::ending::cut_script;
use crate::fuzz::judge::first_violation;
use interleave_catalog::Entry;
use interleave_model::types::{SECOND, Span, Time};
use interleave_scenario::{Scenario, collapse, run};
use interleave_sim::action::Action;
use interleave_sim::meter::{Metric, SLICE};
use interleave_sim::session::{Call, Outcome, Session, Watch};

/// So many requests may end in the window of one run, and outside of that of the other.
const STRAGGLERS: u64 = 3;
/// After the faults, a request may need this many more round trips: its leader may be another one.
const DETOUR: Time = 3;

/// What a trial demands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Check {
    /// Without faults, nothing is refused, repeated or suspected, and no leader is replaced.
    Calm,
    /// After the faults, throughput, latency and the replicas return while requests continue.
    RecoveryUnderLoad,
    /// Below its measured capacity, a cluster without faults keeps up for as long as the load lasts.
    Endurance,
    /// When the load has ended, nothing is left of it.
    Drain,
    /// After all servers have restarted, they answer again within their time for recovery.
    Restart,
}

/// A failed check.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Stall {
    /// The check.
    pub check: Check,
    /// The virtual time by which it had failed.
    pub at: Time,
    /// The details.
    pub because: String,
}

/// What users got in the window.
#[derive(Default)]
struct Service {
    answered: u64,
    errors: u64,
    /// The sum of the latencies.
    waited: Time,
}

impl Check {
    /// Returns the name that users see.
    pub fn name(self) -> &'static str {
        match self {
            Check::Calm => "calm",
            Check::RecoveryUnderLoad => "recovery under load",
            Check::Endurance => "endurance",
            Check::Drain => "draining",
            Check::Restart => "recovery from a restart",
        }
    }
}

impl Stall {
    /// Ends a run where the check has failed, and gives it a title that says so.
    pub(super) fn cut(&self, scenario: Scenario) -> Scenario {
        let what = match self.check {
            Check::Calm => "trouble without a fault",
            Check::RecoveryUnderLoad => "no recovery under load",
            Check::Endurance => "a stall below the capacity",
            Check::Drain => "work that outlasts the load",
            Check::Restart => "no recovery from a restart",
        };
        let mut scenario = Scenario { until: self.at, ..scenario };
        scenario.title = format!("{}: {what}", scenario.entry.info.title);
        cut_script(&mut scenario.setup.script, self.at);
        scenario
    }
}

impl Trial {
    /// Plays the trial, and returns the first check that fails.
    pub fn stall(&self) -> Result<Option<Stall>, String> {
        let mut calm = self.calm.start(Watch::PROPERTIES)?;
        let usual = match self.play_calm(&mut *calm) {
            Ok(usual) => usual,
            Err(because) => return Ok(Some(Stall { check: Check::Calm, at: calm.now(), because })),
        };
        let mut troubled = self.troubled().start(Watch::PROPERTIES)?;
        let because = self.play_troubled(&mut *troubled, &usual).err();
        let (check, at) = (Check::RecoveryUnderLoad, troubled.now());
        Ok(because.map(|because| Stall { check, at, because }))
    }

    /// Returns the run in which a check has failed, with a title that says so.
    pub fn scenario(&self, stall: &Stall) -> Scenario {
        stall.cut(if stall.check == Check::Calm { self.calm.clone() } else { self.troubled() })
    }

    fn may_refuse(&self) -> bool {
        (self.calm.entry.fuzzing.may_refuse)(&self.calm.setup.params)
    }

    fn play_calm(&self, session: &mut dyn Session) -> Result<Service, String> {
        let Scenario { entry, setup, until, .. } = &self.calm;
        run::advance(session, self.start)?;
        session.listen(entry.fuzzing.sent_once);

        // A refused call is tried again, and a few may conflict every time.
        let unlucky = if self.may_refuse() { STRAGGLERS } else { 0 };
        let mut service = Service::default();
        while session.now() < *until {
            let next = session.now() + SLICE;
            run::advance(session, next)?;
            if let Some(note) = alarm(entry, session) {
                return Err(format!("a node reports `{note}`"));
            }
            if let Some(kind) = session.repeated() {
                return Err(format!("a message `{kind}` is sent twice"));
            }
            match (total(session, Metric::Refused), total(session, Metric::TimedOut)) {
                (1.., _) if !self.may_refuse() => return Err("a request is refused".to_string()),
                (_, late) if late > unlucky => return Err("a request times out".to_string()),
                _ => service.measure(session, *until),
            }
        }
        keeps_properties(session)?;

        let is_repeated = |call: &Call| {
            let end = match call.outcome {
                Outcome::Done { at, .. }
                | Outcome::Refused { at, .. }
                | Outcome::Unknown { at } => at,
                Outcome::Open => *until,
            };
            call.attempts > 1 && end - call.called_at >= setup.clients.timeout
        };
        match session.calls().iter().filter(|call| is_repeated(call)).nth(unlucky as usize) {
            Some(call) => {
                Err(format!("the call `{}` from {} is repeated", call.op, Span(call.called_at)))
            }
            None => Ok(service),
        }
    }

    fn play_troubled(&self, session: &mut dyn Session, usual: &Service) -> Result<(), String> {
        let (until, names) = (self.calm.until, session.names());
        run::advance(session, until - WINDOW)?;
        let front = names.servers().filter_map(|node| session.position(node)).max();
        let mut service = Service::default();
        while session.now() < until {
            let next = session.now() + SECOND;
            run::advance(session, next)?;
            service.measure(session, until);
        }
        let loses_disk = self.faults.iter().any(|line| matches!(line.action, Action::Wipe(_)));
        if !loses_disk || self.calm.entry.fuzzing.counts_lost_disks {
            keeps_properties(session)?;
        }
        if collapse::beyond_repair(self.calm.entry, session).is_some() {
            return Ok(());
        }

        let is_behind = |node: &_| session.position(*node).is_some_and(|it| Some(it) < front);
        if let Some(node) = names.servers().find(is_behind) {
            return Err(format!("{} has not rejoined the other replicas", names.name(node)));
        }
        let round_trip = self.calm.setup.slowest_link(self.slowest).round_trip();
        service.compare(usual, DETOUR * round_trip, self.may_refuse())
    }
}

impl Service {
    /// Adds the last second, if it is one of the window that ends at `until`.
    fn measure(&mut self, session: &dyn Session, until: Time) {
        let left = until - session.now();
        let truth = session.truth().filter(|_| left < WINDOW && left.is_multiple_of(SECOND));
        let Some(second) = truth.map(|truth| truth.recent()) else { return };
        self.answered += second.answered;
        self.errors += second.errors;
        self.waited += second.mean_and_max.map_or(0, |(mean, _)| mean * second.answered);
    }

    fn latency(&self) -> Time {
        self.waited / self.answered.max(1)
    }

    /// Fails if users are clearly worse off than `usual`.
    fn compare(&self, usual: &Service, detour: Time, may_refuse: bool) -> Result<(), String> {
        let last = Span(WINDOW);
        let slack = if may_refuse { usual.errors + 2 * STRAGGLERS } else { 0 };
        let (own, others, what) = if self.errors > usual.errors + slack {
            (self.errors, usual.errors, "fail")
        } else if self.answered + slack + STRAGGLERS < usual.answered * 9 / 10 {
            (self.answered, usual.answered, "are answered")
        } else if self.latency() > 2 * usual.latency() + detour && self.answered > STRAGGLERS {
            let (own, others) = (Span(self.latency()), Span(usual.latency()));
            return Err(format!(
                "in the last {last}, a request takes {own}, and {others} without the faults"
            ));
        } else {
            return Ok(());
        };
        Err(format!("in the last {last}, {own} requests {what}, and {others} without the faults"))
    }
}

fn total(session: &dyn Session, metric: Metric) -> u64 {
    session.truth().map_or(0, |truth| truth.total(metric))
}

/// Returns a note of trouble that a node has reported since the run began to listen.
pub(super) fn alarm(entry: &Entry, session: &dyn Session) -> Option<&'static str> {
    let notes = entry.info.notes.iter().enumerate();
    let reached = notes.filter(|(place, _)| session.notes_reached() >> place & 1 == 1);
    reached.map(|(_, note)| note.id).find(|id| entry.fuzzing.alarms.contains(id))
}

pub(super) fn keeps_properties(session: &dyn Session) -> Result<(), String> {
    let Some(violation) = first_violation(session) else { return Ok(()) };
    Err(format!("{} is violated: {}", violation.kind.name(session.info()), violation.because))
}
