//! Runs a scenario and looks for a violation: of a property, of the promise to clients, or of
//! recovery.
//!
//! A property that needs idempotency keys is not demanded if the clients have none. Recovery is not
//! judged after damage that the protocol does not claim to repair, or while servers still work off
//! their queues. No new request is demanded while a clock drifts. `expect recovered` makes none of
//! these exceptions.

use super::ending::{last_disturbance, longest_delay};
use interleave_check as check;
use interleave_model::spec::Consistency;
use interleave_model::types::Time;
use interleave_scenario::expect::{Expectation, HistoryFact};
use interleave_scenario::limits::MAX_TIME;
use interleave_scenario::{Expect, Scenario, run};
use interleave_sim::action::Action;
use interleave_sim::info::Info;
use interleave_sim::recovery::UNUSABLE;
use interleave_sim::session::{LinkConditions, Recovery, Session, Watch};
use interleave_sim::{HistoryChecker, RecoveryChecker};

/// How many states the checker may try for each call, beyond its usual limit.
const STATES_PER_CALL: u64 = 200;
/// From this many actions on, a run counts as long.
const LONG_SCRIPT: u64 = 500;

/// The result of one seed's run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// True if the run or the clients' history was too large to check.
    pub undecided: bool,
    /// How many events there were.
    pub steps: u64,
    /// The digest of everything that happened.
    pub digest: u64,
    /// The reported notes, by their index in `Info::notes`.
    pub notes_reached: u128,
    /// The `sometimes` properties that were reached, by their place in `Info::properties`.
    pub reached: u128,
    /// The first violation, if there was one.
    pub violation: Option<Violation>,
}

/// The result of a run, and which of the checks at its end came to a verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Examination {
    /// The result.
    pub found: Found,
    /// True if the clients made calls, and the checker decided whether the promise was kept.
    pub history_judged: bool,
    /// True if the cluster had its time to recover, and was checked afterwards.
    pub recovery_judged: bool,
}

/// A violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The kind of violation.
    pub kind: ViolationKind,
    /// The virtual time.
    pub at: Time,
    /// The details.
    pub because: String,
}

/// The kind of a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ViolationKind {
    /// A property, by its place in `Info::properties`.
    Property(usize),
    /// The clients' history violates the consistency that they were promised.
    History(Consistency),
    /// The cluster does not recover after the faults.
    Recovery,
}

impl ViolationKind {
    /// Returns the name that users see.
    pub fn name(self, info: &Info) -> String {
        match self {
            ViolationKind::Property(place) => info.properties[place].id.to_string(),
            ViolationKind::History(promise) => format!("history {}", promise.info().id),
            ViolationKind::Recovery => "recovery".to_string(),
        }
    }
}

/// Runs a scenario and returns the first violation.
pub fn judge(scenario: &Scenario) -> Result<Found, String> {
    examine(scenario).map(|examination| examination.found)
}

/// The same as [`judge`], and says which checks came to a verdict.
pub fn examine(scenario: &Scenario) -> Result<Examination, String> {
    let mut session = scenario.start(Watch::PROPERTIES)?;
    let mut undecided = run::advance(&mut *session, scenario.until).is_err();
    let mut violation = first_violation(&*session);

    let mut history_judged = false;
    if violation.is_none() && scenario.setup.clients.key && scenario.names().clients > 0 {
        let calls = session.last_calls().0 as u64;
        let limits =
            check::Limits { states: check::Limits::default().states + STATES_PER_CALL * calls };
        let work = session.judge_with(HistoryChecker::link(), session.promise(), limits);
        let judgement = check::turns::finish(work);
        undecided |= judgement.kept.is_none() && !judgement.needs_calls;
        history_judged = calls > 0 && judgement.kept.is_some();
        if judgement.kept == Some(false) {
            let kind = ViolationKind::History(judgement.promise);
            violation = Some(Violation { kind, at: scenario.until, because: judgement.because() });
        }
    }

    let mut recovery_judged = false;
    if violation.is_none() && must_have_recovered(scenario) {
        let (recovery, at) = recovery(scenario, &*session);
        recovery_judged = recovery != Recovery::Pending;
        if let Recovery::Failed(because) = recovery {
            violation = Some(Violation { kind: ViolationKind::Recovery, at, because });
        }
    }

    let verdicts = session.verdicts();
    let reached = verdicts.iter().enumerate().filter(|(_, verdict)| verdict.finding.is_some());
    let found = Found {
        undecided,
        steps: session.step_count(),
        digest: session.digest(),
        notes_reached: session.notes_reached(),
        reached: reached.fold(0, |bits, (place, _)| bits | 1 << place),
        violation,
    };
    Ok(Examination { found, history_judged, recovery_judged })
}

/// Returns the violation of a promised property that came first.
#[doc(hidden)]
pub fn first_violation(session: &dyn Session) -> Option<Violation> {
    let verdicts = session.full_verdicts().into_iter().enumerate();
    let broken = verdicts.filter(|(_, full)| full.breaks_promise());
    let findings = broken.filter_map(|(place, full)| Some((place, full.verdict.finding?)));
    let (place, finding) = findings.min_by_key(|(place, finding)| (finding.step, *place))?;
    let kind = ViolationKind::Property(place);
    Some(Violation { kind, at: finding.at, because: finding.because })
}

/// Returns whether the cluster has recovered, and the time of that verdict.
///
/// A protocol's time for recovery cannot depend on how much a node has missed. So after a long run,
/// the cluster gets one more round trip for each action to catch up. Servers that still work off
/// their queues get as long as a scenario may take.
fn recovery(scenario: &Scenario, session: &dyn Session) -> (Recovery, Time) {
    let drifts = |action: &Action| matches!(action, Action::Clock { drift_ppm: Some(_), .. });
    let has_drift = scenario.setup.script.iter().any(|line| drifts(&line.action));
    // What the algorithm does not claim to repair is not judged.
    let verdict = |session: &dyn Session| match session.is_beyond_repair() {
        true => Recovery::Pending,
        false => match session.recovery_with(RecoveryChecker::link()) {
            // Drift outlasts the faults, and can make a timeout too short for any request.
            Recovery::Failed(why) if has_drift && why == UNUSABLE => Recovery::Pending,
            recovery => recovery,
        },
    };
    let (recovery, actions) = (verdict(session), scenario.setup.script.len() as u64);
    let queued = match recovery {
        Recovery::Failed(_) => backlog(session),
        _ => return (recovery, scenario.until),
    };
    let end = match (queued, actions) {
        (1.., _) => MAX_TIME,
        (0, LONG_SCRIPT..) => {
            MAX_TIME.min(scenario.until + actions * LinkConditions::default().round_trip())
        }
        _ => return (recovery, scenario.until),
    };
    let mut session = session.fork();
    let _ = run::advance(&mut *session, end);
    let is_draining = (1..queued).contains(&backlog(&*session));
    (if is_draining { Recovery::Pending } else { verdict(&*session) }, end)
}

/// The number of messages and jobs that wait at all servers.
fn backlog(session: &dyn Session) -> u32 {
    let usages = session.names().servers().filter_map(|it| session.truth()?.usage(it));
    usages.map(|usage| usage.queue).sum()
}

/// Returns true if the settings work on the default network, on which clusters recover.
pub fn can_recover(scenario: &Scenario) -> bool {
    scenario.warnings_on(LinkConditions::default()).is_empty()
}

/// Returns true if the protocol promises that the cluster has recovered at the end of the run.
fn must_have_recovered(scenario: &Scenario) -> bool {
    let Scenario { entry, setup, until, .. } = scenario;
    // In a flawed protocol, prefer the property that the missing rule protects.
    let flawed = setup.params.flaws.contains(&true);
    // A delayed message is a fault until it arrives.
    let delayed = longest_delay(setup);
    let due = last_disturbance(setup) + delayed + entry.recovery_time_of(setup);
    !flawed && can_recover(scenario) && (delayed == 0 || *until >= due)
}

/// Returns the scenario with `expect` lines for everything that it violates, the first violation first.
pub fn as_counterexample(scenario: &Scenario, violation: &Violation) -> Scenario {
    let info = scenario.entry.info;
    let mut scenario = scenario.clone();
    let (text, what) = match violation.kind {
        ViolationKind::Property(place) => {
            (format!("violated {}", info.properties[place].id), Expectation::Violated(place))
        }
        ViolationKind::History(promise) => {
            let what = Expectation::History(HistoryFact::IsNot(promise));
            (format!("history not {}", promise.info().id), what)
        }
        ViolationKind::Recovery => ("not recovered".to_string(), Expectation::Recovered(false)),
    };
    scenario.title = match violation.kind {
        _ if scenario.entry.runs_code() => format!("{}: a counterexample", info.title),
        ViolationKind::Property(place) => {
            format!("{}: a run that violates “{}”", info.title, info.properties[place].title)
        }
        ViolationKind::History(promise) => {
            format!("{}: a history that is not {}", info.title, promise.info().title)
        }
        ViolationKind::Recovery => format!("{}: no recovery after the faults", info.title),
    };
    let mut expects = vec![Expect { line: 0, text, what }];
    // A run can violate more properties after the first one.
    if let Ok(mut session) = scenario.start(Watch::PROPERTIES) {
        let _ = run::advance(&mut *session, scenario.until);
        for (place, verdict) in session.verdicts().iter().enumerate() {
            if verdict.broken() && violation.kind != ViolationKind::Property(place) {
                let text = format!("violated {}", verdict.property.id);
                expects.push(Expect { line: 0, text, what: Expectation::Violated(place) });
            }
        }
    }
    scenario.expects = expects;
    scenario
}
