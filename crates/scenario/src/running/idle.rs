//! The lines of a scenario that change nothing: settings whose feature is off, and actions that were
//! impossible or refused. They are warnings and never failures.

use crate::syntax::expect::{Expectation, Fact, When};
use crate::syntax::lex::lex;
use crate::{Document, LANES, Scenario};
use interleave_model::types::Time;
use interleave_sim::IdleAction;
use interleave_sim::action::{Action, Scheduled, Target};
use interleave_sim::session::{LinkConditions, Session};

/// A setting that has no effect.
pub struct IdleSetting {
    /// The first word of its line: `flaw`, `network`, or the id of the protocol.
    keyword: &'static str,
    /// The flaw or the parameter.
    name: &'static str,
    /// What it lacks, in a sentence.
    pub warning: String,
}

impl IdleSetting {
    /// Its line in the text of a scenario, if it belongs to the run of that index.
    pub fn line(&self, text: &Document, lane: usize) -> Option<u32> {
        let is_parameter = !["flaw", "network"].contains(&self.keyword);
        let keyword = if is_parameter && lane == 1 { "beside" } else { self.keyword };
        let sets_it = |line: &String| {
            let lexed = lex(line);
            let names = lexed.tokens.iter().filter_map(|token| token.text.split('=').next());
            let mut names = names.skip_while(|name| *name == LANES[lane]);
            names.next().is_some_and(|first| first.eq_ignore_ascii_case(keyword))
                && names.any(|it| it.eq_ignore_ascii_case(self.name))
        };
        text.lines().iter().position(sets_it).map(|place| place as u32 + 1)
    }
}

/// The settings of one run that differ from their defaults, but have no effect.
pub fn settings(Scenario { entry, setup, .. }: &Scenario) -> Vec<IdleSetting> {
    let mut idle = Vec::new();
    let mut add = |keyword, name, what: &str, need: &str| {
        let warning = format!("{what} has no effect without {need}.");
        idle.push(IdleSetting { keyword, name, warning });
    };
    for (param, value) in entry.info.params.iter().zip(&setup.params.values) {
        if *value != param.kind.default_value()
            && let Some(need) = entry.unmet_need(param.name, setup)
        {
            add(entry.info.id, param.name, &format!("`{}`", param.name), &need);
        }
    }
    for (flaw, on) in entry.info.flaws.iter().zip(&setup.params.flaws) {
        if *on && let Some(need) = entry.unmet_need(flaw.id, setup) {
            add("flaw", flaw.id, &format!("the flaw `{}`", flaw.id), &need);
        }
    }
    if setup.manual && setup.network.delay != LinkConditions::default().delay {
        add("network", "delay", "`delay`", "a clock");
    }
    idle
}

/// The lines of the actions that have had no effect so far, with the reasons. The run must
/// [watch its actions](Session::watch_actions).
pub fn actions(scenario: &Scenario, run: &dyn Session) -> Vec<(u32, String)> {
    let mut lines = Vec::new();
    for idle in run.idle_actions() {
        if let Some(line) = scenario.script_lines.get(idle.place)
            && end_of(&scenario.setup.script[idle.place]) <= run.now()
            && !is_expected(scenario, &idle)
        {
            let why = with_subject(&idle.why, &scenario.setup.script[idle.place].action, run);
            lines.push((*line, run.cast().retell(&why)));
        }
    }
    lines
}

/// Replaces the `it` that begins a reason, because a warning does not repeat the action.
fn with_subject(why: &str, action: &Action, run: &dyn Session) -> String {
    let Some(rest) = why.strip_prefix("it ") else { return why.to_string() };
    let (Action::Crash(target)
    | Action::Restart(target)
    | Action::Start(target)
    | Action::Pause { target, .. }
    | Action::Resume(target)) = action
    else {
        return format!("its target {rest}");
    };
    match target {
        Target::Node(node) => format!("{} {rest}", run.names().name(*node)),
        Target::All => format!("the cluster {rest}"),
        Target::Role(word) => format!("`{word}` {rest}"),
    }
}

/// The warning for one of [`actions`].
pub fn action_warning((line, why): &(u32, String)) -> String {
    format!("line {line} has no effect: {why}.")
}

/// The warnings for the [`actions`] of a scenario's runs. Of two runs, each begins with its title.
pub fn action_warnings(scenario: &Scenario, runs: &[Box<dyn Session>]) -> Vec<String> {
    let mut warnings = Vec::new();
    for ((lane, title), run) in scenario.lanes().zip(scenario.lane_titles()).zip(runs) {
        let title = if runs.len() > 1 { format!("{title}: ") } else { String::new() };
        let idle = actions(lane, &**run);
        warnings.extend(idle.iter().map(|it| format!("{title}{}", action_warning(it))));
    }
    warnings
}

/// The time after which [`actions`] finds no more; `None` if it can find none.
pub fn last_action(scenario: &Scenario) -> Option<Time> {
    let is_demand = |it: &Action| matches!(it, Action::Request { .. } | Action::Load(_));
    scenario.setup.script.iter().filter(|line| !is_demand(&line.action)).map(end_of).max()
}

fn end_of(line: &Scheduled) -> Time {
    match &line.action {
        Action::Rule(rule) => rule.until,
        _ => line.moment.at,
    }
}

/// Returns true for a refusal that the scenario shows on purpose: it expects its note to be reached.
fn is_expected(scenario: &Scenario, idle: &IdleAction) -> bool {
    scenario.expects.iter().any(|expect| match expect.what {
        Expectation::Fact(When::At(at) | When::By(at) | When::During(at, _), Fact::Note(note)) => {
            idle.at <= at && idle.notes.contains(&scenario.entry.info.notes[note].id)
        }
        _ => false,
    })
}
