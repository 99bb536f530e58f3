//! A scenario as a model: every order in which requests, deliveries, timeouts and faults can happen.
//!
//! A state is a cluster without a clock, and an action is a line of a scenario. Messages arrive in any order
//! and after any time, so a lost message needs no action: it never arrives. Losses matter only on links that
//! keep the order.
//!
//! The model tries each order of events at one choice of times, and follows one outcome of each random
//! choice. [`Schedules::gaps`] says whether a handler has depended on either.
//!
//! Two states count as one if the nodes, their timers, the messages in flight and the monitor are
//! equal. Virtual times, names of messages and logical clocks do not count. So what only pictures
//! read must stay out of the hash, or the search distinguishes states that behave alike. What a
//! property reads later must be in it, or the search merges states that differ;
//! `tests/native/explore/laws.rs` checks this for every flaw.
//!
//! A delivery or a timeout that changes no node and sends nothing is left out: everything that can
//! follow it can also follow without it.
//!
//! Symmetric states do not count as one. Ballots are ordered by the numbers of their servers, and
//! clients try the servers in turn, so renaming servers changes what can happen.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};

use super::gaps::{Gap, GapRecorder, Gaps};
use super::model::Model;
use super::script::Script;
use super::timing;
use crate::fuzz::{Violation, ViolationKind, as_counterexample};
use interleave_catalog::Entry;
use interleave_model::types::{NodeId, Time};
use interleave_scenario::Scenario;
use interleave_scenario::expect::Expectation;
use interleave_scenario::limits::MANUAL_STEP;
use interleave_sim::action::{Action, MessageRef, Moment, Scheduled, Target};
use interleave_sim::cluster::Cluster;
use interleave_sim::digest::Digest;
use interleave_sim::info::StagePart;
use interleave_sim::recovery;
use interleave_sim::run::Kind;
use interleave_sim::session::{LinkConditions, Recovery, Setup, Watch};
use interleave_sim::untimed::{self, InFlight};

/// The maximum number of requests, commands, starts and lost disks in a search: a state has a bit for each.
#[doc(hidden)]
pub const MAX_REQUESTS: usize = 64;

/// How often each kind of event may happen in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Bounds {
    /// Timeouts of servers, and messages that arrive after a deadline for which no timer runs.
    pub timeouts: u32,
    /// Timeouts of clients, which then ask again.
    pub retries: u32,
    /// Crashes. A crashed server may restart at any time.
    pub crashes: u32,
    /// Messages that are lost for good.
    pub losses: u32,
    /// Messages that are duplicated.
    pub duplicates: u32,
}

/// Enough to violate most flawed protocols, and few enough for an exhaustive search.
impl Default for Bounds {
    fn default() -> Bounds {
        Bounds { timeouts: 3, retries: 0, crashes: 1, losses: 0, duplicates: 0 }
    }
}

/// Every schedule of a scenario within bounds.
///
/// The model uses the protocol with its parameters, flaws and given states, and the requests, commands, late
/// starts and lost disks of the scenario. Each client asks in the order of the text. The model ignores the
/// times of the text, and has its own faults in place of the others; if those are too few, that is a gap.
/// Its action [`Action::Delay`] stands for the delivery of a message after that time.
pub struct Schedules {
    entry: &'static Entry,
    kind: Kind,
    setup: Setup,
    stage: Vec<StagePart>,
    script: Script,
    /// The properties of its `expect always` lines, which count even without a promise.
    goals: Vec<usize>,
    bounds: Bounds,
    progress: bool,
    gaps: GapRecorder,
}

/// A state: a cluster, and the events that the bounds still allow.
pub struct SearchState {
    cluster: Cluster,
    left: Bounds,
    /// How long a late message waits; `None` once a timer has been set for as long.
    lateness: Option<Time>,
    /// The actions of the scenario that were taken, a bit for each.
    requested: u64,
    nodes: u64,
    messages: Vec<InFlight>,
}

impl Schedules {
    /// The model of a scenario. The error says why it cannot be searched.
    pub fn new(scenario: &Scenario, bounds: Bounds) -> Result<Schedules, String> {
        if scenario.beside.is_some() {
            return Err("two runs side by side cannot be searched".to_string());
        }
        if scenario.entry.runs_code() {
            let why = "a search cannot tell which states of JavaScript code are equal";
            return Err(format!("{why}; `fuzz` tries random faults on it"));
        }
        let kind = scenario.entry.kind;
        let mut setup = scenario.setup.clone();
        let script = Script::of(&setup);
        if script.tried.len() > MAX_REQUESTS {
            return Err(format!(
                "a search takes at most {MAX_REQUESTS} requests and commands, including `start` and `wipe`"
            ));
        }
        setup.script.clear();
        setup.manual = true;
        // Without a clock, only the order of a link matters.
        setup.network = LinkConditions { fifo: setup.network.fifo, ..LinkConditions::default() };
        Cluster::new(kind, &setup, Watch::PROPERTIES).map_err(|(_, why)| why)?;
        let (entry, stage) = (scenario.entry, scenario.stage.clone());
        let gaps = GapRecorder::default();
        let goals = Vec::from_iter(scenario.expects.iter().filter_map(|it| match it.what {
            Expectation::Holds(place) => Some(place),
            _ => None,
        }));
        let model =
            Schedules { entry, kind, setup, stage, script, goals, bounds, progress: false, gaps };
        Ok(model.with_script_gaps())
    }

    /// The model that also reports states from which the cluster cannot recover: a call stays without an
    /// answer, or the servers do not repair something, although no further fault happens.
    pub fn with_progress(self) -> Schedules {
        Schedules { progress: true, ..self }.with_script_gaps()
    }

    /// The protocol.
    pub fn entry(&self) -> &'static Entry {
        self.entry
    }

    /// Returns what the states so far leave out. Only a search without gaps covers every run within
    /// its bounds.
    pub fn gaps(&self) -> Gaps {
        self.gaps.gaps()
    }

    /// Returns the violation in a state, with its details.
    pub fn violation(&self, state: &SearchState) -> Option<Violation> {
        let place = self.violated(state)?;
        if place == self.entry.info.properties.len() {
            let because = self.unrecovered(state)?;
            let at = state.cluster.world.core.now;
            return Some(Violation { kind: ViolationKind::Recovery, at, because });
        }
        let finding = state.cluster.world.verdicts.all().swap_remove(place).finding?;
        Some(Violation {
            kind: ViolationKind::Property(place),
            at: finding.at,
            because: finding.because,
        })
    }

    /// Returns a scenario without a clock that follows a path and expects the violation at its end.
    pub fn counterexample(&self, actions: &[Action], states: &[SearchState]) -> Scenario {
        let line = |(action, SearchState { cluster, .. }): (&Action, &SearchState)| Scheduled {
            moment: Moment { at: timing::time_of(cluster, action), slot: 0 },
            action: untimed::readable(cluster, &as_line(action)),
            recorded: false,
        };
        let script: Vec<Scheduled> = actions.iter().zip(states).map(line).collect();
        let until = script.last().map_or(0, |last| last.moment.at) + MANUAL_STEP;
        let scenario = Scenario {
            title: String::new(),
            name: String::new(),
            entry: self.entry,
            setup: Setup { script, ..self.setup.clone() },
            says: Vec::new(),
            expects: Vec::new(),
            stage: self.stage.clone(),
            poster: None,
            until,
            script_lines: Vec::new(),
            until_line: None,
            beside: None,
        };
        match states.last().and_then(|state| self.violation(state)) {
            Some(violation) => as_counterexample(&scenario, &violation),
            None => scenario,
        }
    }

    /// Records the actions of the scenario that the search does not cover.
    fn with_script_gaps(self) -> Schedules {
        let (script, bounds, fifo) = (&self.script, self.bounds, self.setup.network.fifo);
        // A lost message is one that never arrives, unless others wait for it or a recovery delivers it.
        let losses = if fifo || self.progress { script.losses } else { 0 };
        let exceeds_bounds = script.timeouts > bounds.timeouts
            || script.retries > bounds.retries
            || script.crashes > bounds.crashes
            || losses > bounds.losses
            || script.duplicates > bounds.duplicates;
        for (gap, is_open) in [
            (Gap::Load, script.has_load || self.entry.is_composed() && !self.goals.is_empty()),
            (Gap::Faults, exceeds_bounds),
            (Gap::Order, fifo && script.reorders),
        ] {
            if is_open {
                self.gaps.record(gap);
            }
        }
        self
    }

    /// Returns what stays unfinished if no further fault follows a state.
    fn unrecovered(&self, state: &SearchState) -> Option<String> {
        match recovery::judge_without_clock(&state.cluster, &self.setup) {
            Recovery::Failed(what) => Some(what),
            Recovery::Complete => None,
            Recovery::Pending => {
                self.gaps.record(Gap::Recovery);
                None
            }
        }
    }

    fn situation(
        &self,
        cluster: Cluster,
        (left, requested): (Bounds, u64),
        mut lateness: Option<Time>,
    ) -> SearchState {
        if untimed::depends_on_time(&cluster) {
            self.gaps.record(Gap::Clocks);
            lateness = lateness.filter(|lateness| !timing::has_timer_for(&cluster, *lateness));
        }
        if untimed::depends_on_chance(&cluster) {
            self.gaps.record(Gap::Chance);
        }

        let nodes = untimed::nodes_digest(&cluster);
        let messages = untimed::messages(&cluster);
        SearchState { cluster, left, lateness, requested, nodes, messages }
    }

    /// Adds the next request of each idle client, the next command for each target, and the starts and
    /// lost disks that are left.
    fn requests(&self, state: &SearchState, actions: &mut Vec<Action>) {
        let mut blocked: Vec<&Target> = Vec::new();
        let mut asking: Vec<NodeId> = Vec::new();
        for (place, action) in self.script.tried.iter().enumerate() {
            if state.requested >> place & 1 == 1 {
                continue;
            }
            let first = match action {
                Action::Request { client, .. } => {
                    let first = !asking.contains(client);
                    asking.push(*client);
                    first && state.is_idle(*client)
                }
                Action::Command { target, .. } => {
                    let first = !blocked.contains(&target);
                    blocked.push(target);
                    first
                }
                _ => !actions.contains(action),
            };
            if first {
                actions.push(action.clone());
            }
        }
    }

    /// Adds the deliveries, losses and duplications that are possible. Equal messages are one choice.
    fn messages(&self, state: &SearchState, actions: &mut Vec<Action>) {
        let core = &state.cluster.world.core;
        let mut before = None;
        for message in &state.messages {
            if before.replace(message.digest) == Some(message.digest) {
                continue;
            }
            let flight = core.flight(message.slot);
            let name = MessageRef::Named(flight.name);
            if untimed::can_arrive(&state.cluster, message.slot) {
                actions.push(Action::Deliver(name.clone()));
                if let Some(lateness) = state.lateness_for(flight.to) {
                    actions.push(Action::Delay(name.clone(), lateness));
                }
            }
            if state.left.losses > 0 {
                actions.push(Action::Drop(name.clone()));
            }
            if state.left.duplicates > 0 {
                actions.push(Action::Duplicate(name));
            }
        }
    }

    fn nodes(&self, state: &SearchState, actions: &mut Vec<Action>) {
        let core = &state.cluster.world.core;
        for node in core.names.all() {
            let target = Target::Node(node);
            if !core.up[node.index()] {
                actions.push(Action::Restart(target));
                continue;
            }
            if state.may_time_out(node) {
                for timer in untimed::timers(&state.cluster, node) {
                    let timer = timer.to_string();
                    actions.push(Action::Fire { target: target.clone(), timer });
                }
            }
            if state.left.crashes > 0 && !core.names.is_client(node) {
                actions.push(Action::Crash(target));
            }
        }
    }

    /// Returns what the bounds still allow after an action, and which requests were made.
    fn after(&self, state: &SearchState, action: &Action) -> (Bounds, u64) {
        let (mut left, mut requested) = (state.left, state.requested);
        let names = state.cluster.world.core.names;
        let spent = match action {
            Action::Crash(_) => &mut left.crashes,
            Action::Drop(_) => &mut left.losses,
            Action::Duplicate(_) => &mut left.duplicates,
            Action::Delay(..) => &mut left.timeouts,
            Action::Fire { target: Target::Node(node), .. } => match names.is_client(*node) {
                true => &mut left.retries,
                false => &mut left.timeouts,
            },
            Action::Request { .. }
            | Action::Command { .. }
            | Action::Start(_)
            | Action::Wipe(_) => {
                let is_made = |place: usize| requested >> place & 1 == 1;
                let place = (0..self.script.tried.len())
                    .find(|&place| !is_made(place) && self.script.tried[place] == *action);
                requested |= place.map_or(0, |place| 1 << place);
                return (left, requested);
            }
            _ => return (left, requested),
        };
        *spent -= 1;
        (left, requested)
    }
}

/// Returns the action of a scenario that an action of the model stands for.
fn as_line(action: &Action) -> Cow<'_, Action> {
    match action {
        Action::Delay(message, _) => Cow::Owned(Action::Deliver(message.clone())),
        _ => Cow::Borrowed(action),
    }
}

impl SearchState {
    /// Returns how long a late message to a node waits, if that can make a difference.
    fn lateness_for(&self, node: NodeId) -> Option<Time> {
        let matters = self.left.timeouts > 0 && untimed::has_read_clock(&self.cluster, node);
        self.lateness.filter(|_| matters)
    }

    fn is_idle(&self, client: NodeId) -> bool {
        let servers = self.cluster.world.core.names.servers;
        self.cluster.engine.callers().is_idle((client.0 - servers) as usize)
    }

    /// Returns true if the timers of a node may still go off.
    fn may_time_out(&self, node: NodeId) -> bool {
        match self.cluster.world.core.names.is_client(node) {
            true => self.left.retries > 0,
            false => self.left.timeouts > 0,
        }
    }
}

impl Model for Schedules {
    type State = SearchState;
    type Action = Action;

    fn initial(&self) -> Vec<SearchState> {
        let cluster = Cluster::new(self.kind, &self.setup, Watch::PROPERTIES);
        let lateness = timing::longest_duration(&self.setup.params);
        cluster
            .map(|mut cluster| {
                self.goals.iter().for_each(|place| cluster.world.verdicts.demand(*place));
                self.situation(cluster, (self.bounds, 0), lateness)
            })
            .into_iter()
            .collect()
    }

    fn actions(&self, state: &SearchState, actions: &mut Vec<Action>) {
        self.requests(state, actions);
        self.messages(state, actions);
        self.nodes(state, actions);
    }

    fn next(&self, state: &SearchState, action: &Action) -> Option<SearchState> {
        let mut cluster = state.cluster.clone();
        let at = timing::time_of(&cluster, action);
        untimed::act(&mut cluster, &as_line(action), at).ok()?;
        let next = self.situation(cluster, self.after(state, action), state.lateness);
        // If only the message or the timeout is gone, the search skips the state: fewer events can follow.
        let arrived = match action {
            Action::Deliver(_) | Action::Delay(..) if !self.setup.network.fifo => 1,
            Action::Fire { .. } => 0,
            _ => return Some(next),
        };
        let same =
            next.nodes == state.nodes && next.messages.len() + arrived == state.messages.len();
        (!same).then_some(next)
    }

    fn fingerprint(&self, state: &SearchState) -> u64 {
        let mut digest = Digest::default();
        digest.word(state.nodes);
        state.messages.iter().for_each(|message| digest.word(message.digest));
        let Bounds { timeouts, retries, crashes, losses, duplicates } = state.left;
        for left in [timeouts, retries, crashes, losses, duplicates] {
            digest.word(u64::from(left));
        }
        digest.word(state.requested);
        digest.value()
    }

    fn violated(&self, state: &SearchState) -> Option<usize> {
        let verdicts = &state.cluster.world.verdicts;
        if verdicts.any_broken() {
            return verdicts.all().iter().position(|verdict| verdict.broken());
        }
        // The place after the last property stands for the recovery.
        (self.progress && self.unrecovered(state).is_some())
            .then_some(self.entry.info.properties.len())
    }
}
