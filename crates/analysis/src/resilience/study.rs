//! From the user's text to the texts of the runs that answer a question.
//!
//! Every run leaves out the captions, and the `expect` lines that are no goals. Unless the request
//! is `as_written`, it also leaves out the faults and repairs after time 0. The search then
//! replaces all `load` lines by one steady load, with a ramp that fills the caches. Single faults
//! keep the `load` lines, except for a final `load off`. A text without a load gets one.

use serde::{Deserialize, Serialize};

use super::expects::{self, Script};
use super::goal::{self, Goal};
use super::timing::{self, AFTER_FAULT, BEFORE_FAULT};
use super::words::{show_rate, show_time};
use interleave_design::Blueprint;
use interleave_model::types::{SECOND, Span, Time};
use interleave_scenario::design::{Edit, Subject};
use interleave_scenario::limits::MAX_TIME;
use interleave_scenario::revise::HeadPlace;
use interleave_scenario::{Document, FullScenario, Scenario, parse_full};
use interleave_sim::action::{Action, Moment, Scheduled};
use interleave_sim::load::{Load, MAX_RATE, USUAL_KEYS};
use interleave_sim::meter::SLICE;
use interleave_sim::recovery::PROMPT;

/// The load of a text that has none. It begins late enough for an election.
const USUAL_LOAD: (Time, u32) = (SECOND, 20);
/// Below this rate, random arrivals can leave the last second of a run without a request.
const SPARSE: u32 = 10;
/// The longest time after a fault that the delays between regions can ask for.
const AFTER_FAULT_MAX: Time = 30 * SECOND;
/// The length of a burst.
pub const BURST: Time = 2 * SECOND;

/// A question about a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Question {
    /// What is the highest rate that keeps the goals?
    BreakingPoint,
    /// Which loss of a node, a part or a region breaks a goal?
    SingleFaults,
}

/// What a user asks.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Request {
    /// The text of the scenario.
    pub text: String,
    /// The question.
    pub question: Question,
    /// True to keep the faults of the script, its changes of the load, and autoscaling.
    pub as_written: bool,
}

/// A scenario, prepared for a question. Threads can share it.
#[derive(Clone)]
pub struct Study {
    /// How the runs differ from the user's text, one sentence each.
    pub notes: Vec<String>,
    /// What is probably wrong with the text's settings, one sentence each.
    pub warnings: Vec<String>,
    /// The title of each run side by side, or a single empty one.
    pub titles: Vec<String>,
    /// True if [`Request::as_written`] makes a difference.
    pub has_options: bool,
    /// True if the load of the text gives way to a steady one.
    is_steady: bool,
    own_rate: Option<u32>,
    /// The text with only the goals among its `expect` lines, and without captions.
    text: String,
}

/// When a single fault happens, and how long the system may need to deal with it.
#[derive(Clone, Copy)]
pub struct FaultTimes {
    pub at: Time,
    /// The time from which neither the fault nor the script changes anything.
    pub quiet: Time,
    /// The time for timeouts, failovers and start-ups.
    pub reaction: Time,
}

impl Study {
    /// Checks a request, without running anything. The error says what is wrong with it.
    pub fn new(request: &Request) -> Result<Study, String> {
        let Request { text, question, as_written } = request;
        let scenario = read(text)?;
        if scenario.setup.manual {
            return Err("goals need a clock; remove the line `clock off`".to_string());
        }
        let mut notes = Vec::new();
        let is_search = *question == Question::BreakingPoint;
        let goals = scenario.lanes().map(|lane| {
            let is_uniform = !lane.setup.script.iter().any(is_fault) && loads(lane).count() <= 1;
            expects::of(
                lane,
                Script { is_uniform, takes_load: takes_load(lane) },
                is_search,
                &mut notes,
            )
        });
        let document = expects::with_only(&scenario, &goals.collect::<Result<Vec<_>, _>>()?);

        let is_steady = is_search && !as_written;
        let has_options = scenario.lanes().any(|lane| {
            lane.setup.script.iter().any(is_fault) || is_search && loads(lane).count() > 1
        }) || is_search && !autoscaling(&scenario).is_empty();

        let prepared = read(&document.to_string())?;
        let script = |lane| script_of(lane, *as_written, &mut notes);
        let mut scripts: Vec<_> = prepared.lanes().map(script).collect();
        if !is_search {
            scripts.iter_mut().for_each(|script| even_out(script, &mut notes));
            notes.extend(scenario.lanes().filter_map(without_retries));
        }
        let text = rewritten(&prepared, &scripts, prepared.until.max(USUAL_LOAD.0 + SECOND));
        if scenario.lanes().any(|lane| takes_load(lane) && first_load(lane).is_none()) && !is_search
        {
            notes.push(format!("The text has no load, so it gets {}.", show_rate(USUAL_LOAD.1)));
        }
        if is_search && scenario.lanes().any(|lane| loads(lane).count() > 1) {
            notes.push(String::from(match as_written {
                true => {
                    "A rate is that of the first `load` line. The others keep their ratio to it."
                }
                false => "A steady load replaces the changes of the load.",
            }));
        }

        let mut unique: Vec<String> = Vec::new();
        for note in notes {
            unique.extend((!unique.contains(&note)).then_some(note));
        }
        let titles =
            if scenario.beside.is_some() { scenario.lane_titles() } else { vec![String::new()] };
        Ok(Study {
            notes: unique,
            warnings: scenario.setting_warnings(),
            titles,
            has_options,
            is_steady,
            own_rate: scenario.lanes().find_map(first_load).map(|(_, rate)| rate),
            text,
        })
    }

    /// The same with all replicas that autoscaling can start, and a sentence that says so. There is
    /// none if that changes nothing in a run, or if the text stays as it is written.
    pub(super) fn scaled_up(&self, lane: usize) -> Result<Option<(Study, String)>, String> {
        let scenario = read(&self.text)?;
        let (mut document, mut started) = (scenario.document.clone(), Vec::new());
        for (other, name, most) in autoscaling(&scenario) {
            started.extend((other == lane).then(|| format!("all {most} replicas of {name}")));
            let edit = Edit::Set(Subject::Part(name), "replicas", most.to_string());
            document = document.with_edit(other, &edit)?.document;
        }
        Ok((self.is_steady && !started.is_empty()).then(|| {
            let sentence = format!("Autoscaling has already started {}.", started.join(" and "));
            (Study { text: document.to_string(), ..self.clone() }, sentence)
        }))
    }

    /// The highest rate that a run can be given.
    pub(super) fn most(&self) -> Result<u32, String> {
        let scenario = read(&self.text)?;
        let most = scenario.lanes().filter(|_| !self.is_steady).filter_map(|lane| {
            let peak = loads(lane).map(|(_, load)| load.rate).max()?;
            Some((MAX_RATE * first_load(lane)?.1 / peak).max(1))
        });
        Ok(most.min().unwrap_or(MAX_RATE))
    }

    /// The rate of the first load that the user has written, if there is one.
    pub(super) fn own_rate(&self) -> Option<u32> {
        self.own_rate
    }

    /// The same with the `nth` seed after its own.
    pub(super) fn with_seed(&self, nth: u64) -> Result<Study, String> {
        let scenario = read(&self.text)?;
        let seed = scenario.setup.seed.wrapping_add(nth).to_string();
        let place = HeadPlace { line: "seed", name: "" };
        let text = match nth {
            0 => self.text.clone(),
            _ => scenario.document.with_head(place, Some(&seed)).to_string(),
        };
        Ok(Study { text, ..self.clone() })
    }

    /// The text of the run at a rate, and the time from which that rate is steady, if it is. A second
    /// later, such a run has its `burst`: a higher rate for the time of [`BURST`].
    pub(super) fn at_rate(
        &self,
        rate: u32,
        burst: Option<u32>,
    ) -> Result<(String, Option<Time>), String> {
        let scenario = read(&self.text)?;
        if !self.is_steady {
            let scripts: Vec<_> = scenario.lanes().map(|lane| scaled(lane, rate)).collect();
            return Ok((rewritten(&scenario, &scripts, scenario.until), None));
        }
        let designs = Vec::from_iter(scenario.lanes().filter_map(blueprint));
        let ramp = warm_up(&scenario, rate);
        let from = begin(&scenario) + ramp.unwrap_or(0);
        let until = MAX_TIME.min(from.max(last_named(&scenario)) + timing::steady(&designs, rate));
        let steady = |lane: &Scenario| {
            let mut load = Load::at(rate);
            load.ramp = ramp;
            let begin = first_load(lane).map_or(0, |(at, _)| at);
            for (_, earlier) in loads(lane).filter(|(at, _)| *at <= begin) {
                (load.keys, load.skew) = (earlier.keys.or(load.keys), earlier.skew.or(load.skew));
                load.even = earlier.even.or(load.even);
                load.patience = earlier.patience.or(load.patience);
            }
            let mut script = lane.setup.script.clone();
            script.retain(|it| it.moment.at <= until && !matches!(it.action, Action::Load(_)));
            insert(&mut script, begin, Action::Load(load));
            if let Some(rate) = burst {
                let mut load = Load::at(rate);
                load.hold = Some(BURST);
                insert(&mut script, from + SECOND, Action::Load(load));
            }
            script
        };
        let scripts: Vec<_> = scenario.lanes().map(steady).collect();
        Ok((rewritten(&scenario, &scripts, until), Some(from)))
    }

    /// The times of a single fault. None of them depends on `until`.
    pub(super) fn fault_times(&self) -> Result<FaultTimes, String> {
        let scenario = read(&self.text)?;
        let (begin, rate) = (begin(&scenario), self.own_rate.unwrap_or(USUAL_LOAD.1));
        let mut at = begin + warm_up(&scenario, rate).unwrap_or(0).max(BEFORE_FAULT);
        // A load that ends early still meets the fault.
        if let Some((off, Load { rate: 0, hold: None, .. })) = loads(&scenario).last() {
            at = at.min(begin.midpoint(off));
        }
        let at = at / SLICE * SLICE;
        let ends = scenario.lanes().flat_map(|lane| &lane.setup.script).map(end_of);
        let quiet = ends.fold(at.max(last_named(&scenario)), Time::max).next_multiple_of(SECOND);
        let reaction = match &Vec::from_iter(scenario.lanes().filter_map(blueprint))[..] {
            [] => scenario.setup.stretched(AFTER_FAULT, PROMPT).min(AFTER_FAULT_MAX),
            designs => timing::after_fault(designs).max(AFTER_FAULT),
        };
        Ok(FaultTimes { at, quiet, reaction: reaction.next_multiple_of(SECOND) })
    }

    /// The text of the run with a fault, or without one. Two designs side by side both get it.
    /// The run lasts until they have had time to react.
    pub(super) fn with_fault(&self, lane: usize, fault: Option<&Action>) -> Result<String, String> {
        let (scenario, FaultTimes { at, quiet, reaction }) =
            (read(&self.text)?, self.fault_times()?);
        let is_shared = scenario.lanes().all(|it| it.entry.is_composed());
        let scripts = scenario.lanes().enumerate().map(|(other, scenario)| {
            let mut script = scenario.setup.script.clone();
            if let Some(fault) = fault.filter(|_| is_shared || other == lane) {
                insert(&mut script, at, fault.clone());
            }
            script
        });
        let until = MAX_TIME.min(quiet + reaction);
        Ok(rewritten(&scenario, &Vec::from_iter(scripts), until))
    }
}

/// Parses a text. The error is its first fault.
pub(super) fn read(text: &str) -> Result<FullScenario, String> {
    parse_full(text).map_err(|faults| faults.first().map(ToString::to_string).unwrap_or_default())
}

/// The design of a run, if it is one.
pub fn blueprint(lane: &Scenario) -> Option<Blueprint> {
    lane.entry.is_composed().then(|| Blueprint::of(&lane.setup).ok())?
}

/// Explains why every crash causes errors, if the clients of a run ask only once.
fn without_retries(lane: &Scenario) -> Option<String> {
    let why = match (lane.entry.allows_retries, lane.setup.clients.retry) {
        (true, true) => return None,
        (true, false) => "`clients retry=on` changes that",
        (false, _) => "No server of this system could recognize a repeated request",
    };
    (lane.setup.params.clients > 0).then(|| {
        format!("The clients do not retry, so a request to a crashed server fails. {why}.")
    })
}

/// The script of a run with a load, and without its faults unless it stays as it is written.
fn script_of(lane: &Scenario, as_written: bool, notes: &mut Vec<String>) -> Vec<Scheduled> {
    let mut script = lane.setup.script.clone();
    let mut faults = script.iter().filter(|it| is_fault(it)).map(|it| it.moment.at);
    if let Some(at) = faults.next().map(show_time) {
        let (what, are) = match faults.next() {
            Some(_) => (format!("faults from {at} on"), "are"),
            None => (format!("fault at {at}"), "is"),
        };
        let fate = if as_written { "part of every run" } else { "left out" };
        notes.push(format!("The script's {what} {are} {fate}."));
    }
    if !as_written {
        script.retain(|it| !is_fault(it));
        // Without users at the end, nothing would show whether the system has recovered.
        let is_on = |it: &Scheduled| matches!(it.action, Action::Load(load) if load.rate > 0);
        let last = script.iter().rfind(|it| is_on(it)).map_or(Time::MAX, |it| it.moment.at);
        script.retain(|it| it.moment.at <= last || !matches!(it.action, Action::Load(_)));
    }
    if takes_load(lane) && first_load(lane).is_none() {
        script.retain(|it| !matches!(it.action, Action::Load(_)));
        insert(&mut script, USUAL_LOAD.0, Action::Load(Load::at(USUAL_LOAD.1)));
    }
    script
}

/// Lets a sparse load at the end of a script arrive evenly, so that its last second can be judged.
fn even_out(script: &mut [Scheduled], notes: &mut Vec<String>) {
    let last = script.iter_mut().rfind(|it| matches!(it.action, Action::Load(_)));
    if let Some(Scheduled { action: Action::Load(load), .. }) = last
        && (1..SPARSE).contains(&load.rate)
        && load.even.replace(true) != Some(true)
    {
        notes.push("The few requests arrive evenly, so that each second has one.".to_string());
    }
}

/// Returns true for a fault or its repair. What happens at the very start describes the system.
fn is_fault(scheduled: &Scheduled) -> bool {
    use Action::{Bandwidth, Command, Fire, Load, Request, Serve, Start};
    let is_plain = matches!(
        scheduled.action,
        Request { .. }
            | Command { .. }
            | Fire { .. }
            | Start(_)
            | Serve(..)
            | Bandwidth(..)
            | Load(_)
    );
    !is_plain && scheduled.moment.at > 0
}

/// The run, the name and the most replicas of each part that autoscaling can enlarge.
fn autoscaling(scenario: &Scenario) -> Vec<(usize, String, u32)> {
    let designs =
        scenario.lanes().enumerate().filter_map(|(lane, it)| Some((lane, blueprint(it)?)));
    let parts = designs.flat_map(|(lane, it)| it.parts.into_iter().map(move |part| (lane, part)));
    let parts = parts.filter(|(_, part)| part.scaling().is_some_and(|it| it.least < part.copies));
    parts.map(|(lane, part)| (lane, part.name, part.copies)).collect()
}

/// The script of a run whose first load has a rate, and whose others keep their ratio to it.
fn scaled(lane: &Scenario, rate: u32) -> Vec<Scheduled> {
    let (first, mut script) = (first_load(lane).map_or(1, |it| it.1), lane.setup.script.clone());
    for scheduled in &mut script {
        if let Action::Load(load) = &mut scheduled.action {
            load.rate = (load.rate * rate).div_ceil(first).min(MAX_RATE);
        }
    }
    script
}

fn rewritten(scenario: &FullScenario, scripts: &[Vec<Scheduled>], until: Time) -> String {
    let scripts: Vec<&[Scheduled]> = scripts.iter().map(Vec::as_slice).collect();
    ending_at(&scenario.document.with_scripts(scenario, &scripts), until)
}

/// Returns a text with another `until`.
pub(super) fn ending_at(document: &Document, until: Time) -> String {
    let place = HeadPlace { line: "until", name: "" };
    document.with_head(place, Some(&Span(until).to_string())).to_string()
}

fn insert(script: &mut Vec<Scheduled>, at: Time, action: Action) {
    let place = script.partition_point(|it| it.moment.at <= at);
    let before = place.checked_sub(1).map(|it| script[it].moment).filter(|it| it.at == at);
    let moment = before.unwrap_or(Moment { at, slot: 0 });
    script.insert(place, Scheduled { moment, action, recorded: false });
}

fn takes_load(lane: &Scenario) -> bool {
    lane.entry.takes_load(lane.names())
}

fn loads(lane: &Scenario) -> impl Iterator<Item = (Time, Load)> {
    lane.setup.script.iter().filter_map(|scheduled| match scheduled.action {
        Action::Load(load) => Some((scheduled.moment.at, load)),
        _ => None,
    })
}

/// The time and the rate of the first load that is not off.
fn first_load(lane: &Scenario) -> Option<(Time, u32)> {
    loads(lane).map(|(at, load)| (at, load.rate)).find(|(_, rate)| *rate > 0)
}

/// The length of the ramp that fills the caches of the runs, if they have any.
fn warm_up(scenario: &Scenario, rate: u32) -> Option<Time> {
    let designs = Vec::from_iter(scenario.lanes().filter_map(blueprint));
    let keys = scenario.lanes().flat_map(loads).find_map(|(_, load)| load.keys);
    timing::warm_up(&designs, rate, keys.unwrap_or(USUAL_KEYS))
}

/// The time at which an action has made all its changes.
fn end_of(Scheduled { moment, action, .. }: &Scheduled) -> Time {
    match action {
        Action::Load(Load { ramp, hold, .. }) => {
            let ramp = ramp.unwrap_or(0);
            moment.at + ramp + hold.map_or(0, |hold| hold + ramp)
        }
        Action::Pause { length: Some(length), .. } => moment.at + length,
        Action::Rule(rule) => rule.until.max(moment.at),
        _ => moment.at,
    }
}

/// The latest time that a goal of any run names.
fn last_named(scenario: &Scenario) -> Time {
    goal::last_named(&Vec::from_iter(scenario.lanes().flat_map(Goal::all)))
}

/// The time from which every run has a load.
fn begin(scenario: &Scenario) -> Time {
    scenario.lanes().filter_map(first_load).map(|(at, _)| at).max().unwrap_or(0)
}
