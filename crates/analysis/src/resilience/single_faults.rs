//! Tries each single fault, and gives it a verdict.
//!
//! A run that is too close to call is repeated with further seeds, which add [`Evidence`]. So is a
//! fault that is survived narrowly, and a fault of a primary that keeps a goal which the design does
//! not guarantee.
//!
//! If a goal about the load breaks without any fault, no fault is tried. If only a property breaks
//! without a fault, the faults are judged by the other goals.

use serde::{Deserialize, Serialize};

use super::aftermath::{Aftermath, Judged, Plan, Usual};
use super::evidence::Evidence;
use super::faults::{self, Fault};
use super::goal::{Standing, any_broken, broken_properties};
use super::hidden;
use super::study::Study;
use super::trial::Trial;
use super::words::show_time;
use interleave_model::types::Time;
use interleave_scenario::collapse::{self, Cure};

/// The further seeds with which a failover may break a goal that the design does not guarantee.
const FURTHER_SEEDS: u64 = 12;
/// The further seeds for a fault that is survived narrowly.
const NARROW_SEEDS: u64 = 4;
/// The only remark that explains a broken goal.
const STORM: &str = "it ends in a retry storm, so try shorter queues, or limit the retries";

/// One run of a study without a fault, and the faults to try in it.
pub struct Baseline {
    /// How it did.
    pub goals: Vec<Standing>,
    /// Why it is open whether the goals hold without a fault, if it is.
    pub doubt: Option<String>,
    /// The time of each fault.
    pub at: Time,
    /// The faults. There are none if the load alone breaks a goal.
    pub faults: Vec<Fault>,
    lane: usize,
    /// The properties that break without a fault, which say nothing about one.
    ignored: Vec<String>,
    /// The same for those that are not promised.
    breaches: Vec<String>,
    plan: Plan,
    usual: Usual,
    until: Time,
}

/// What a fault does to the goals.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// It breaks a goal.
    Breaks,
    /// The run has reached a limit, or the goals are too close to call.
    Undecided,
    /// The goals hold.
    Survived,
}

impl Verdict {
    /// All verdicts, the worst first.
    pub const ALL: [Verdict; 3] = [Verdict::Breaks, Verdict::Undecided, Verdict::Survived];

    /// Its name in tables.
    pub fn word(self) -> &'static str {
        ["breaks", "undecided", "survived"][self as usize]
    }
}

/// The run with a fault.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Outcome {
    /// The name of what is lost or slow, as a script writes it.
    pub name: String,
    /// The part of a design that it is or belongs to.
    pub part: Option<String>,
    /// `node`, `slow`, `part`, `region_crashed`, `region_cut_off` or `link`.
    pub kind: String,
    /// The fault in words: `Orders-1 (primary) crashes`.
    pub words: String,
    /// Its effect on the goals.
    pub verdict: Verdict,
    /// Why the goals are too close to call, if they are.
    pub doubt: Option<String>,
    /// How the run did.
    pub goals: Vec<Standing>,
    /// True if it breaks a goal, but the lasting state keeps them all.
    pub has_recovered: bool,
    /// The outage and the lasting state, if the run has a load and is decided.
    pub aftermath: Option<Aftermath>,
    /// The harm that no goal is about, a clause each: lost data, calls that fail unnoticed, a retry storm.
    pub remarks: Vec<String>,
    /// The time at which the run begins to fail, if it breaks a goal.
    pub fails_at: Option<Time>,
    /// The scenario.
    pub text: String,
}

impl Baseline {
    /// Plays one run of a study, and reports the per cent that are done.
    pub async fn of(study: &Study, lane: usize, report: &dyn Fn(u32)) -> Result<Baseline, String> {
        let times = study.fault_times()?;
        let mut trial = Trial::new((study.with_fault(lane, None)?, Some(times.at)), lane, &[])?;
        trial.run_to(times.at.saturating_sub(1), report).await;
        let (mut faults, plan) = (faults::all(&trial), Plan::of(&trial, times));

        let Judged { mut goals, state: usual, .. } =
            plan.judge(&mut trial, Usual::UNKNOWN, report).await;
        if let Some(why) = trial.stopped {
            return Err(format!("the run without a fault was ended early: {why}"));
        }
        let doubt = settle_baseline((study, lane), plan, (&trial, &mut goals), report).await?;
        let ignored = broken_properties(&goals);
        faults.retain(|_| ignored.is_some());
        let ignored = ignored.unwrap_or_default();
        let (breaches, until) = (hidden::breaches(&*trial.run), trial.scenario.until);
        Ok(Baseline {
            goals,
            doubt,
            at: times.at,
            faults,
            lane,
            ignored,
            breaches,
            plan,
            usual,
            until,
        })
    }

    /// Plays the run with one of the faults.
    pub async fn try_fault(
        &self,
        study: &Study,
        fault: &Fault,
        report: &dyn Fn(u32),
    ) -> Result<Outcome, String> {
        let mut outcome = self.settle(study, fault, report).await?;
        let uncertain = outcome.goals.iter().filter(|it| it.not_guaranteed.is_some());
        let uncertain = Vec::from_iter(uncertain.map(Standing::words));
        if outcome.verdict != Verdict::Survived || !fault.hits_primary || uncertain.is_empty() {
            return Ok(outcome);
        }
        // What a failover loses depends on the requests just before it.
        for nth in 1..=FURTHER_SEEDS {
            let study = study.with_seed(nth)?;
            let mut trial = self.start(&study, fault)?;
            trial.finish(report).await;
            if trial.first_violation() >= Some(self.at) {
                return self.with_seed(&study, fault, &mut Evidence::default(), report).await;
            }
        }
        outcome.remarks.extend(uncertain);
        Ok(outcome)
    }

    /// Plays a fault with as many seeds as its verdict needs. Returns a run that shows that verdict.
    async fn settle(
        &self,
        study: &Study,
        fault: &Fault,
        report: &dyn Fn(u32),
    ) -> Result<Outcome, String> {
        let mut evidence = Evidence::default();
        let (first, is_narrow) =
            self.judge(fault, self.start(study, fault)?, &mut evidence, report).await;
        let (least, mut all) = (if is_narrow { NARROW_SEEDS + 1 } else { 1 }, vec![first]);
        while all.iter().all(|it| it.verdict != Verdict::Undecided)
            && (evidence.wants_more() || evidence.holds() != Some(false) && evidence.runs() < least)
        {
            let study = study.with_seed(evidence.runs())?;
            all.push(self.with_seed(&study, fault, &mut evidence, report).await?);
        }
        let verdict = match evidence.holds() {
            _ if all.iter().any(|it| it.verdict == Verdict::Undecided) => Verdict::Undecided,
            Some(true) => Verdict::Survived,
            Some(false) => Verdict::Breaks,
            None => Verdict::Undecided,
        };
        // The last run may have settled it with a goal that no other run breaks.
        let shows = |it: &Outcome| it.verdict == verdict;
        let place = match verdict {
            Verdict::Breaks => all.iter().rposition(shows),
            _ => all.iter().position(shows),
        };
        let (seeds, mut outcome) = (all.len(), all.swap_remove(place.unwrap_or(0)));
        if outcome.verdict != verdict {
            let doubt = Some(evidence.doubt());
            return Ok(Outcome { verdict, doubt, has_recovered: false, fails_at: None, ..outcome });
        }
        if verdict == Verdict::Survived && seeds > 1 {
            outcome.remarks.push(format!("narrowly, as {seeds} seeds show together"));
        }
        Ok(outcome)
    }

    /// The outcome in a study with another seed, which its broken goals name.
    async fn with_seed(
        &self,
        study: &Study,
        fault: &Fault,
        evidence: &mut Evidence,
        report: &dyn Fn(u32),
    ) -> Result<Outcome, String> {
        let trial = self.start(study, fault)?;
        let seed = trial.scenario.setup.seed;
        let (mut outcome, _) = self.judge(fault, trial, evidence, report).await;
        for goal in outcome.goals.iter_mut().filter(|it| it.is_broken()) {
            goal.value += &format!(", with seed {seed}");
        }
        Ok(outcome)
    }

    fn start(&self, study: &Study, fault: &Fault) -> Result<Trial, String> {
        let text = study.with_fault(self.lane, Some(&fault.action))?;
        Trial::new((text, Some(self.at)), self.lane, &self.ignored)
    }

    /// Returns the outcome, and true if it is [narrow](Judged::is_narrow).
    async fn judge(
        &self,
        fault: &Fault,
        mut trial: Trial,
        evidence: &mut Evidence,
        report: &dyn Fn(u32),
    ) -> (Outcome, bool) {
        let Judged { goals, is_well, is_narrow, aftermath, text, .. } =
            self.plan.judge(&mut trial, self.usual, report).await;
        evidence.add(&goals, trial.run.step_count());
        let mut remarks = hidden::breaches(&*trial.run);
        remarks.retain(|it| !self.breaches.contains(it));
        remarks.extend(trial.failed_calls());
        if let Some((_, Some(Cure::NoRetries))) =
            collapse::overload(trial.scenario.entry, &*trial.run)
        {
            remarks.push(STORM.to_string());
        }
        let verdict = match any_broken(&goals) {
            _ if trial.stopped.is_some() => Verdict::Undecided,
            true => Verdict::Breaks,
            false => Verdict::Survived,
        };
        let fails_at =
            (verdict == Verdict::Breaks).then(|| trial.failure_time(&goals).max(self.at));
        let outcome = Outcome {
            name: fault.name.clone(),
            part: fault.part.clone(),
            kind: fault.kind.to_string(),
            words: fault.words.clone(),
            verdict,
            doubt: None,
            goals,
            has_recovered: verdict == Verdict::Breaks && is_well,
            aftermath: aftermath.filter(|_| verdict != Verdict::Undecided),
            remarks,
            fails_at,
            text,
        };
        (outcome, is_narrow)
    }

    /// Says how the faults are judged, what is broken without them, and what no run can guarantee.
    pub fn remarks(&self) -> Vec<String> {
        let broken = self.goals.iter().filter(|it| it.is_broken());
        let fate = if self.ignored.is_empty() { "" } else { ", and is not judged below" };
        let mut remarks: Vec<String> = broken
            .map(|it| format!("This goal breaks without a fault{fate}: {}.", it.words()))
            .collect();
        remarks.extend(self.doubt.iter().map(|doubt| format!("Even without a fault, {doubt}.")));
        if self.faults.is_empty() {
            remarks.push(format!("That run lasts for {}.", show_time(self.until)));
            return remarks;
        }
        let (at, watched) = (show_time(self.at), show_time(self.plan.watched - self.at));
        remarks.push(format!(
            "Each fault happens at {at} and lasts. The goals must hold over the {watched} after it, and \
             in the state that remains."
        ));
        for goal in self.goals.iter().filter(|it| it.is_property() && !it.is_broken()) {
            let why = match (&goal.not_guaranteed, goal.holds) {
                (Some(why), _) => format!("not guaranteed, because {why}"),
                (None, None) => goal.value.clone(),
                (None, Some(_)) => continue,
            };
            remarks.push(format!("However a run goes, “{}” is {why}.", goal.goal));
        }
        remarks
    }
}

/// Adds seeds to a run without a fault that is too close to call, and replaces its `goals` about the load
/// by those of a run that shows their verdict. Returns a clause if that stays open.
async fn settle_baseline(
    (study, lane): (&Study, usize),
    plan: Plan,
    (first, goals): (&Trial, &mut Vec<Standing>),
    report: &dyn Fn(u32),
) -> Result<Option<String>, String> {
    let (mut evidence, mut runs) = (Evidence::default(), Vec::new());
    let (mut latest, mut events) = (goals.clone(), first.run.step_count());
    loop {
        latest.retain(|it| !it.is_property());
        evidence.add(&latest, events);
        runs.push(latest);
        if !evidence.wants_more() {
            break;
        }
        let text = study.with_seed(evidence.runs())?.with_fault(lane, None)?;
        let mut trial = Trial::new((text, first.steady_from), lane, &[])?;
        latest = plan.judge(&mut trial, Usual::UNKNOWN, report).await.goals;
        events = trial.run.step_count();
    }
    let holds = evidence.holds();
    for shown in runs.into_iter().find(|it| Some(!any_broken(it)) == holds).into_iter().flatten() {
        match goals.iter_mut().find(|it| it.goal == shown.goal) {
            Some(same) => *same = shown,
            None => goals.push(shown),
        }
    }
    for goal in goals.iter_mut().filter(|it| holds.is_none() && !it.tallies.is_empty()) {
        goal.holds = Evidence::of_one(std::slice::from_ref(goal));
    }
    Ok(holds.is_none().then(|| evidence.doubt()))
}

impl Outcome {
    /// The result of all faults in a sentence.
    pub fn headline(all: &[Outcome]) -> String {
        let count = |verdict| all.iter().filter(|it| it.verdict == verdict).count();
        match (count(Verdict::Breaks), count(Verdict::Survived), all.len()) {
            (_, _, 0) => "No fault was tried.".to_string(),
            (0, survived, all) if survived == all => {
                "The goals survive every single fault.".to_string()
            }
            (0, survived, all) => {
                format!(
                    "Cannot tell for {} of {all} single faults whether they break a goal.",
                    all - survived
                )
            }
            (1, _, all) => format!("1 of {all} single faults breaks a goal."),
            (breaks, _, all) => format!("{breaks} of {all} single faults break a goal."),
        }
    }

    /// The broken goals with their values, and what follows the fault.
    pub fn details(&self) -> String {
        if self.verdict == Verdict::Undecided {
            let too_large = || "the run is too large for the simulation".to_string();
            return self.doubt.clone().unwrap_or_else(too_large);
        }
        let broken = self.goals.iter().filter(|it| it.is_broken());
        let mut parts =
            Vec::from_iter(broken.map(|it| format!("{} (broken: {})", it.goal, it.value)));
        parts.extend(self.has_recovered.then(|| "recovers".to_string()));
        parts.extend(self.aftermath.iter().map(Aftermath::words));
        let is_shown = |remark: &&String| self.verdict == Verdict::Survived || *remark == STORM;
        parts.extend(self.remarks.iter().filter(is_shown).cloned());
        parts.join("; ")
    }
}
