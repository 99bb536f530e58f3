//! Shrinks a counterexample: fewer lines, an earlier end, fewer nodes or a smaller design, and
//! rounder numbers, as long as the run violates the same property.

use std::cell::{Cell, RefCell};

use super::smaller_designs::Smaller;
use super::targets::for_each_target;
use super::{Violation, ViolationKind, judge, play_code};
use interleave_blocks::phrases::counted;
use interleave_check::turns::{end_turn, finish};
use interleave_model::sort::SortShort;
use interleave_model::types::{MILLISECOND, NodeId, Time};
use interleave_scenario::Scenario;
use interleave_scenario::limits::AFTER_LAST;
use interleave_sim::action::{Action, MessageRef, Target};
use interleave_sim::info::Params;
use interleave_sim::region;
use interleave_sim::session::{LinkConditions, Setup};

/// How many runs the shrinking of one counterexample may take.
const MAX_RUNS: u32 = 1_500;
/// How many events these runs may have together.
const MAX_EVENTS: u64 = 5_000_000;
/// With more lines than this, short runs of lines are not tried at every place.
const MAX_SLIDING: usize = 100;
/// Runs of lines up to this length are tried at every place.
const SHORT_RUN: usize = 6;
/// With more lines than this, there are too many pairs to try.
const MAX_PAIRED: usize = 20;
/// How long a run of the user's code goes on after the time of its last known violation.
const ANSWER_SLACK: Time = 200 * MILLISECOND;

/// Shrinks a scenario that violates a property. The result violates the same one.
pub fn shrink(scenario: &Scenario, violation: &Violation) -> (Scenario, Violation) {
    finish(shrink_in_turns(scenario, violation))
}

/// The same as an async function that yields between runs.
pub async fn shrink_in_turns(scenario: &Scenario, violation: &Violation) -> (Scenario, Violation) {
    shrink_watched(scenario, violation, &Shrinking::default()).await
}

/// The same for a caller that shows the progress, or may stop early.
#[doc(hidden)]
pub async fn shrink_watched(
    scenario: &Scenario,
    violation: &Violation,
    shrinking: &Shrinking,
) -> (Scenario, Violation) {
    shrink_within(scenario, violation, false, shrinking).await
}

/// The same for a user's design, which keeps its parts and its network.
pub(crate) async fn shrink_actions(
    scenario: &Scenario,
    violation: &Violation,
) -> (Scenario, Violation) {
    shrink_within(scenario, violation, true, &Shrinking::default()).await
}

async fn shrink_within(
    scenario: &Scenario,
    violation: &Violation,
    keeps_setup: bool,
    shrinking: &Shrinking,
) -> (Scenario, Violation) {
    let (best, violation) = (scenario.clone(), violation.clone());
    let mut shrinker = Shrinker { best, violation, keeps_setup, shrinking, runs: 0, events: 0 };
    shrinker.end_at_violation().await;
    // The lines of a long scenario can use up all runs.
    if shrinker.best.setup.script.len() > MAX_SLIDING {
        shrinker.simpler_setup().await;
        shrinker.remove_faults().await;
    }
    loop {
        let before = shrinker.size();
        shrinker.remove_runs(None).await;
        for client in shrinker.best.names().clients() {
            shrinker.remove_runs(Some(client)).await;
        }
        shrinker.remove_pairs().await;
        shrinker.fewer_nodes().await;
        shrinker.simpler_setup().await;
        shrinker.end_earlier().await;
        if shrinker.size() >= before || shrinker.is_spent() {
            break;
        }
    }
    shrinker.rounder_times().await;
    shrinker.remove_runs(None).await;
    round_end(&mut shrinker.best, &shrinker.violation);
    (shrinker.best, shrinker.violation)
}

/// What the search for a small counterexample has found so far. It may span several calls of
/// [`shrink_watched`].
#[doc(hidden)]
#[derive(Default)]
pub struct Shrinking {
    first: RefCell<Option<Scenario>>,
    smallest: RefCell<Option<(Scenario, Violation)>>,
    runs: Cell<u32>,
}

impl Shrinking {
    /// Takes a counterexample, and keeps it unless it has a smaller one.
    pub fn offer(&self, scenario: &Scenario, violation: &Violation) {
        self.first.borrow_mut().get_or_insert_with(|| scenario.clone());
        if self.actions().is_none_or(|least| scenario.setup.script.len() <= least) {
            self.smallest.replace(Some((scenario.clone(), violation.clone())));
        }
    }

    /// Counts a run of the search.
    pub fn count_run(&self) {
        self.runs.set(self.runs.get() + 1);
    }

    /// The counterexample with which the search has begun.
    pub fn first(&self) -> Option<Scenario> {
        self.first.borrow().clone()
    }

    /// The counterexample with the fewest actions.
    pub fn smallest(&self) -> Option<(Scenario, Violation)> {
        let (mut scenario, violation) = self.smallest.borrow().clone()?;
        round_end(&mut scenario, &violation);
        Some((scenario, violation))
    }

    /// `14 actions left after 80 runs`, once there is a counterexample.
    pub fn words(&self) -> Option<String> {
        let actions = counted(self.actions()? as u64, "action");
        Some(format!("{actions} left after {}", counted(self.runs.get().into(), "run")))
    }

    fn actions(&self) -> Option<usize> {
        self.smallest.borrow().as_ref().map(|(scenario, _)| scenario.setup.script.len())
    }
}

struct Shrinker<'a> {
    best: Scenario,
    violation: Violation,
    /// True if only the actions may change.
    keeps_setup: bool,
    shrinking: &'a Shrinking,
    runs: u32,
    events: u64,
}

impl Shrinker<'_> {
    fn size(&self) -> (usize, u32) {
        (self.best.setup.script.len(), self.best.setup.params.servers)
    }

    fn is_spent(&self) -> bool {
        self.runs >= MAX_RUNS || self.events >= MAX_EVENTS
    }

    /// Accepts the candidate if it violates the same property.
    async fn attempt(&mut self, mut candidate: Scenario) -> bool {
        if self.is_spent() {
            return false;
        }
        self.runs += 1;
        self.shrinking.count_run();
        let found = match candidate.entry.runs_code() {
            true => play_code(&candidate).await.map(|played| (played.effort(), played.violation)),
            false => judge(&candidate).map(|found| (found.steps, found.violation)),
        };
        let Ok((events, violation)) = found else { return false };
        self.events += events;
        end_turn().await;
        match violation {
            Some(violation) if violation.kind == self.violation.kind => {
                let end = candidate.until.min(violation.at);
                candidate.setup.script.retain(|line| line.moment.at <= end);
                // Code fails at an answer, which may come a little later when a line is gone.
                candidate.until = end + if candidate.entry.runs_code() { ANSWER_SLACK } else { 0 };
                self.shrinking.offer(&candidate, &violation);
                self.violation = violation;
                self.best = candidate;
                true
            }
            _ => false,
        }
    }

    async fn attempt_with(&mut self, change: impl FnOnce(&mut Scenario)) -> bool {
        let mut candidate = self.best.clone();
        change(&mut candidate);
        self.attempt(candidate).await
    }

    async fn end_at_violation(&mut self) {
        let end = self.violation.at;
        self.attempt_with(|candidate| candidate.until = end).await;
    }

    /// Ends the run soon after its last line. A history is judged only at the end of a run, so the
    /// time of its violation does not say where to stop.
    async fn end_earlier(&mut self) {
        let end = last_time(&self.best) + AFTER_LAST;
        if matches!(self.violation.kind, ViolationKind::History(_)) && end < self.best.until {
            self.attempt_with(|candidate| candidate.until = end).await;
        }
    }

    /// Removes single lines that are neither requests nor commands.
    async fn remove_faults(&mut self) {
        for place in (0..self.best.setup.script.len()).rev() {
            let action = self.best.setup.script.get(place).map(|line| &line.action);
            if !matches!(action, None | Some(Action::Request { .. } | Action::Command { .. })) {
                self.remove(&[place]).await;
            }
        }
    }

    /// Removes runs of lines, long ones first (Zeller's ddmin, without its complements): of all lines, or
    /// of one client's requests. Short runs may begin anywhere, so that a whole transaction fits.
    async fn remove_runs(&mut self, client: Option<NodeId>) {
        let mut length = self.places(client).len().div_ceil(2);
        while length > 0 {
            let mut end = self.places(client).len();
            let slides = length <= SHORT_RUN && end <= MAX_SLIDING;
            let (step, least) = if slides { (1, length) } else { (length, 1) };
            while end >= least && !self.is_spent() {
                let places = self.places(client);
                end = end.min(places.len());
                let start = end.saturating_sub(length);
                let removed = start < end && self.remove(&places[start..end]).await;
                end = if removed { start } else { end.saturating_sub(step) };
            }
            length = if length > SHORT_RUN { SHORT_RUN.max(length / 2) } else { length - 1 };
        }
    }

    /// Removes pairs of lines that belong together, such as a crash and the restart.
    async fn remove_pairs(&mut self) {
        let mut later = self.best.setup.script.len();
        if later > MAX_PAIRED {
            return;
        }
        while later > 1 {
            later = (later - 1).min(self.best.setup.script.len().saturating_sub(1));
            for earlier in (0..later).rev() {
                if self.remove(&[earlier, later]).await {
                    break;
                }
            }
        }
    }

    /// The indices of all action lines, or of one client's requests.
    fn places(&self, client: Option<NodeId>) -> Vec<usize> {
        let chosen = |action: &Action| match (client, action) {
            (None, _) => true,
            (Some(client), Action::Request { client: by, .. }) => *by == client,
            _ => false,
        };
        let lines = self.best.setup.script.iter().enumerate();
        lines.filter(|(_, line)| chosen(&line.action)).map(|(place, _)| place).collect()
    }

    async fn remove(&mut self, places: &[usize]) -> bool {
        let remove = |candidate: &mut Scenario| {
            let mut place = 0;
            candidate.setup.script.retain(|_| {
                place += 1;
                !places.contains(&(place - 1))
            });
        };
        self.attempt_with(remove).await
    }

    /// Removes parts, calls and settings, until none can go.
    async fn smaller_design(&mut self) {
        let (mut smaller, mut place, mut failures) = (Smaller::new(&self.best), 0, 0);
        while failures < smaller.ways() && !self.is_spent() {
            place %= smaller.ways();
            if let Some(candidate) = smaller.way(place, &self.best)
                && self.attempt(candidate).await
            {
                (smaller, failures) = (Smaller::new(&self.best), 0);
            } else {
                (place, failures) = (place + 1, failures + 1);
            }
        }
    }

    async fn fewer_nodes(&mut self) {
        if self.keeps_setup {
            return;
        }
        if self.best.entry.is_composed() {
            return self.smaller_design().await;
        }
        if self.best.entry.runs_code() {
            // A load would queue at fewer clients, and its cost would be another.
            if self.best.setup.has_load() {
                return;
            }
            self.earlier_clients().await;
            return self.fewer_clients().await;
        }
        let least = self.best.entry.info.servers.min;
        while self.best.setup.params.servers > least {
            let last = NodeId(self.best.setup.params.servers - 1);
            let done = self.attempt_with(|candidate| without_server(candidate, last)).await;
            if !done {
                break;
            }
        }
        self.fewer_clients().await;
    }

    /// Gives each request to the first client with which the run still fails.
    async fn earlier_clients(&mut self) {
        for place in 0..self.best.setup.script.len().min(MAX_PAIRED) {
            let action = self.best.setup.script.get(place).map(|line| line.action.clone());
            let Some(Action::Request { client: own, op }) = action else { continue };
            for client in self.best.names().clients().take_while(|client| *client < own) {
                let action = Action::Request { client, op: op.clone() };
                if self.attempt_with(|it| it.setup.script[place].action = action).await {
                    break;
                }
            }
        }
    }

    async fn fewer_clients(&mut self) {
        let least = self.best.entry.info.clients.min;
        while self.best.setup.params.clients > least {
            let last = NodeId(self.best.setup.params.servers + self.best.setup.params.clients - 1);
            let done = self
                .attempt_with(|candidate| {
                    candidate.setup.params.clients -= 1;
                    candidate.setup.given.retain(|(node, _)| *node != last);
                    let script = &mut candidate.setup.script;
                    script.retain(|line| !names(&line.action).contains(&last));
                })
                .await;
            if !done {
                break;
            }
        }
    }

    async fn fewer_givens(&mut self) {
        for place in (0..self.best.setup.given.len()).rev() {
            let words = &self.best.setup.given[place].1;
            // A region without members may still be named, so it goes only with all others.
            if !region::is_entry(words) || words[0] == Setup::REGION {
                self.attempt_with(|candidate| drop(candidate.setup.given.remove(place))).await;
            }
        }
        if !self.best.setup.regions().is_empty() {
            self.attempt_with(without_regions).await;
        }
    }

    async fn simpler_setup(&mut self) {
        // The settings of the user's code say what it promises.
        if self.keeps_setup || self.best.entry.runs_code() {
            return;
        }
        if !self.best.entry.is_composed() {
            self.fewer_givens().await;
        }
        let defaults = Params::defaults(self.best.entry.info);
        for (place, value) in defaults.values.iter().enumerate() {
            if self.best.setup.params.values[place] != *value {
                self.attempt_with(|candidate| candidate.setup.params.values[place] = *value).await;
            }
        }
        let network = self.best.setup.network;
        let plain = LinkConditions::default();
        let simpler = [
            LinkConditions { loss_ppm: 0, duplicate_ppm: 0, ..network },
            LinkConditions { loss_ppm: 0, ..network },
            LinkConditions { duplicate_ppm: 0, ..network },
            LinkConditions { fifo: false, ..self.best.setup.network },
            plain,
        ];
        for conditions in simpler {
            if self.best.setup.network != conditions && self.best.setup.network != plain {
                self.attempt_with(|candidate| candidate.setup.network = conditions).await;
            }
        }
        let plain = self.best.entry.client_rules();
        if self.best.setup.clients != plain {
            self.attempt_with(|candidate| candidate.setup.clients = plain).await;
        }
    }

    async fn rounder_times(&mut self) {
        for step in [100 * MILLISECOND, 50 * MILLISECOND, 10 * MILLISECOND] {
            for place in 0..self.best.setup.script.len() {
                let Some(line) = self.best.setup.script.get(place) else { break };
                let at = line.moment.at;
                let rounded = (at + step / 2) / step * step;
                if rounded != at {
                    self.attempt_with(|candidate| {
                        candidate.setup.script[place].moment.at = rounded;
                        candidate.setup.script.sort_short_by_key(|line| line.moment);
                    })
                    .await;
                }
            }
        }
    }
}

/// Ends a run a little after the breach, at a round time.
fn round_end(scenario: &mut Scenario, violation: &Violation) {
    let step = 100 * MILLISECOND;
    let end = (violation.at.div_ceil(step) * step).max(step);
    let last = last_time(scenario);
    scenario.until = if last > end { last + AFTER_LAST } else { end };
}

/// The latest time that a line names.
fn last_time(scenario: &Scenario) -> Time {
    scenario.setup.script.iter().map(interleave_scenario::parse::last_time).max().unwrap_or(0)
}

/// Removes all regions from a scenario, with the actions that name one.
fn without_regions(scenario: &mut Scenario) {
    let (regions, setup) = (scenario.setup.regions(), &mut scenario.setup);
    setup.given.retain(|(_, words)| !region::is_entry(words));
    setup.script.retain_mut(|line| {
        let mut names_one = false;
        for_each_target(&mut line.action, &mut |target| {
            names_one |= regions.iter().any(|region| region.target() == *target);
        });
        !names_one
    });
}

/// Removes the last server from a scenario, with everything that names it.
pub fn without_server(scenario: &mut Scenario, gone: NodeId) {
    let old = scenario.names();
    scenario.setup.params.servers -= 1;
    let renamed = |node: NodeId| if old.is_client(node) { NodeId(node.0 - 1) } else { node };
    scenario.setup.script.retain(|line| !names(&line.action).contains(&gone));
    for line in &mut scenario.setup.script {
        rename(&mut line.action, &renamed);
    }
    scenario.setup.given.retain(|(node, _)| *node != gone);
    for (node, _) in &mut scenario.setup.given {
        *node = renamed(*node);
    }
}

/// The nodes that an action names.
fn names(action: &Action) -> Vec<NodeId> {
    let mut found = Vec::new();
    let mut action = action.clone();
    rename_with(&mut action, &mut |node| {
        found.push(node);
        node
    });
    found
}

fn rename(action: &mut Action, renamed: &dyn Fn(NodeId) -> NodeId) {
    rename_with(action, &mut |node| renamed(node));
}

fn rename_with(action: &mut Action, renamed: &mut dyn FnMut(NodeId) -> NodeId) {
    for_each_target(action, &mut |target| {
        if let Target::Node(node) = target {
            *node = renamed(*node);
        }
    });
    match action {
        Action::Request { client, .. } => *client = renamed(*client),
        Action::Command { words, .. } => {
            // Servers keep their names, because only the last one is ever removed.
            let named =
                words.iter().skip(1).filter_map(|word| word.strip_prefix('n')?.parse().ok());
            for number in named.filter(|&number: &u32| number > 0) {
                renamed(NodeId(number - 1));
            }
        }
        Action::Drop(message)
        | Action::Duplicate(message)
        | Action::Delay(message, _)
        | Action::Deliver(message) => match message {
            MessageRef::Named(name) => name.from = renamed(name.from),
            MessageRef::Oldest { from, to, .. } => {
                *from = renamed(*from);
                *to = renamed(*to);
            }
        },
        _ => {}
    }
}
