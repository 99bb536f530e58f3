//! The course of a test: the start, requests among faults, a time to settle, and the last requests.
//!
//! As in Maelstrom, a request goes to a client that is free, and waits if there is none. So requests are
//! chosen while the run goes on, which records them as actions.

mod timed;

use super::last_polls::{self, LastPolls};
use super::nemesis::{Episode, episodes};
use super::plan::{Fault, Plan};
use crate::check::turns::finish;
use crate::fuzz::{Violation, first_violation, for_each_target, judge_code};
use crate::scenario::Scenario;
use crate::sim::action::{Action, Target};
use crate::sim::doubt::Doubt;
use crate::sim::rng::{Rng, Stream};
use crate::sim::run::Run;
use crate::sim::session::{Outcome, Session, Setup, Watch};
use crate::types::{MILLISECOND, NodeId, SECOND, Time};
use crate::view::Value;
use interleave_entry::{Terms, WorkloadInfo};
use interleave_user_code::READY;

/// The longest time without a look at the run.
const BEAT: Time = 100 * MILLISECOND;
/// The shortest wait for a free client.
const RETRY: Time = 200;
/// The most time for all last requests.
const LAST_PHASE: Time = 60 * SECOND;

/// Lets the time of a run pass.
pub trait Clock {
    fn run_to(&mut self, run: &mut Run, at: Time) -> Result<(), Stop>;

    /// The same, but it ends as soon as a node may have done something, and then returns true.
    fn step(&mut self, run: &mut Run, at: Time) -> Result<bool, Stop>;

    /// Follows an action that may have stopped or continued a node.
    fn after_fault(&mut self, _run: &Run) {}
}

struct Virtual;

impl Clock for Virtual {
    fn run_to(&mut self, run: &mut Run, at: Time) -> Result<(), Stop> {
        run.run_to(at, u64::MAX);
        Ok(())
    }

    fn step(&mut self, run: &mut Run, at: Time) -> Result<bool, Stop> {
        Ok(run.run_to(at, 1) == 1)
    }
}

/// A test that is over.
pub struct Tested {
    /// Repeats the run.
    pub scenario: Scenario,
    /// The run at its end.
    pub run: Run,
    pub violation: Option<Violation>,
    /// The faults that have begun.
    pub episodes: Vec<Episode>,
    /// When the last requests began, if there were any.
    pub settled_at: Option<Time>,
    pub was_overloaded: bool,
    /// Why the run proves too little, if it has no violation.
    pub doubt: Option<Doubt>,
}

/// Why a test ends early.
pub enum Stop {
    Violation,
    /// The run cannot keep up with real time.
    Overload,
    Error(String),
}

struct Driver<'a> {
    plan: &'a Plan,
    clock: &'a mut dyn Clock,
    /// Is told the time of the run.
    progress: &'a dyn Fn(Time),
    rng: Rng,
    requests: u64,
    tested: Tested,
}

pub fn on_virtual_clock(plan: &Plan, seed: u64, progress: &dyn Fn(Time)) -> Result<Tested, String> {
    drive(plan, seed, &mut Virtual, progress)
}

/// Runs the actions of a scenario in place of random ones.
pub fn replay(scenario: Scenario) -> Result<Tested, String> {
    let mut tested = Tested::start(scenario)?;
    let Tested { scenario, run, .. } = &mut tested;
    run.run_to(scenario.until, u64::MAX);
    // A changed program may answer later than the one whose failure has ended the scenario.
    let end = scenario.until + LAST_PHASE;
    while first_violation(run).is_none() && !busy_clients(run).is_empty() && scenario.until < end {
        scenario.until += BEAT;
        run.run_to(scenario.until, u64::MAX);
    }
    Ok(Tested { violation: first_violation(&tested.run), ..tested }.searched())
}

pub fn drive(
    plan: &Plan,
    seed: u64,
    clock: &mut dyn Clock,
    progress: &dyn Fn(Time),
) -> Result<Tested, String> {
    let (tested, rng) = (Tested::start(plan.scenario(seed))?, Rng::stream(seed, Stream::Workload));
    let mut driver = Driver { plan, clock, progress, rng, requests: 0, tested };
    match driver.test() {
        Err(Stop::Error(why)) => return Err(why),
        end => driver.tested.was_overloaded = matches!(end, Err(Stop::Overload)),
    }
    let Tested { scenario, run, episodes, .. } = &mut driver.tested;
    (scenario.setup, scenario.until) = (run.setup().clone(), run.now());
    scenario.setup.script.iter_mut().for_each(|line| line.recorded = false);
    drop_unused_groups(&mut scenario.setup);
    episodes.retain(|episode| episode.during.start < run.now());
    Ok(driver.tested.searched())
}

pub fn drop_unused_groups(setup: &mut Setup) {
    let mut used = Vec::new();
    for line in &mut setup.script {
        for_each_target(&mut line.action, &mut |target| {
            if let Target::Role(group) = target {
                used.push(group.clone());
            }
        });
    }
    setup.given.retain(|(_, words)| words[0] != Setup::GROUP || used.contains(&words[1]));
}

impl Tested {
    fn start(scenario: Scenario) -> Result<Tested, String> {
        let run = scenario.entry.start_run(scenario.setup.clone(), Watch::PROPERTIES)?;
        Ok(Tested {
            scenario,
            run,
            violation: None,
            episodes: Vec::new(),
            settled_at: None,
            was_overloaded: false,
            doubt: None,
        })
    }

    /// Judges all transactions together, unless the test has failed already.
    fn searched(mut self) -> Tested {
        if self.violation.is_none() {
            let (violation, doubts) = finish(judge_code(&self.run));
            (self.violation, self.doubt) = (violation, doubts.serious().next().cloned());
        }
        self
    }

    pub fn workload(&self) -> &'static WorkloadInfo {
        self.scenario.entry.workload.expect("only workloads run programs")
    }

    pub fn terms(&self) -> Terms {
        (self.workload().terms)(&self.scenario.setup.params)
    }

    /// The number of nodes with the program.
    pub fn nodes(&self) -> u32 {
        self.terms().peers
    }

    /// The node that a client asks.
    pub fn server_of(&self, client: NodeId) -> NodeId {
        self.terms().server_of(client, self.run.names())
    }

    /// Returns true if a client's node is down or paused at some time of a span.
    pub fn is_excused(&self, client: NodeId, from: Time, to: Time) -> bool {
        let mut meanwhile =
            self.episodes.iter().filter(|it| it.during.start <= to && from <= it.during.end);
        meanwhile.any(|episode| episode.stopped == Some(self.server_of(client)))
    }
}

impl Driver<'_> {
    fn test(&mut self) -> Result<(), Stop> {
        self.wait_while(Self::is_starting)?;
        match self.plan.faults.contains(&Fault::Timed) {
            true => self.timed_load()?,
            false => self.load()?,
        }
        self.wait_while(|it| it.is_starting() || !busy_clients(&it.tested.run).is_empty())?;

        let (workload, params) = (self.plan.workload, &self.tested.scenario.setup.params);
        let last = (workload.last_requests)(params, self.requests);
        if last.is_empty() {
            return Ok(());
        }
        // A message that a timed fault has delayed may still be on its way.
        let quiet = self.tested.run.truth().and_then(|truth| truth.quiet_since()).unwrap_or(0);
        self.run_to(
            (quiet.max(self.now()) + self.tested.terms().settle + 1).next_multiple_of(BEAT),
        )?;
        let end = *self.tested.settled_at.insert(self.tested.run.now()) + LAST_PHASE;
        let clients = self.tested.run.names().clients().take(self.plan.nodes as usize);
        if workload.name == last_polls::WORKLOAD {
            return self.poll_to_the_end(&Vec::from_iter(clients));
        }
        for client in clients {
            last.iter().try_for_each(|op| self.request(client, op))?;
        }
        self.wait_while(|it| it.now() < end && !busy_clients(&it.tested.run).is_empty())
    }

    fn poll_to_the_end(&mut self, clients: &[NodeId]) -> Result<(), Stop> {
        let mut polls = LastPolls::new(&self.tested.run, clients);
        while let Some(due) = polls.due(&self.tested.run) {
            due.iter().try_for_each(|(client, op)| self.request(*client, op))?;
            self.run_to(self.now() + last_polls::STEP)?;
        }
        let Some(list) = polls.list else { return Ok(()) };
        clients.iter().try_for_each(|client| self.request(*client, &list))?;
        let end = self.now() + LAST_PHASE;
        self.wait_while(|it| it.now() < end && !busy_clients(&it.tested.run).is_empty())
    }

    fn load(&mut self) -> Result<(), Stop> {
        let span = self.now()..self.now() + self.plan.time_limit;
        self.tested.episodes = episodes(self.plan, span.clone(), &mut self.rng);
        let actions = self.tested.episodes.iter().flat_map(Episode::actions);
        let mut faults = Vec::from_iter(actions.map(|(at, action)| (at, Some(action.clone()))));
        faults.sort_by_key(|(at, _)| *at);

        // Maelstrom's clients begin without any keys, and poll all the same.
        if self.plan.workload.name == last_polls::WORKLOAD && self.plan.gap.is_some() {
            let first = self.tested.run.names().clients().next();
            first.into_iter().try_for_each(|client| self.request(client, "poll"))?;
        }

        let mut due = span.start;
        for (at, fault) in faults.into_iter().chain([(span.end, None)]) {
            self.request_until(at, &mut due)?;
            if let Some(fault) = fault {
                self.tested.run.act(fault).map_err(Stop::Error)?;
                self.clock.after_fault(&self.tested.run);
            }
        }
        Ok(())
    }

    /// Makes random requests until some time. The next one is `due`.
    fn request_until(&mut self, end: Time, due: &mut Time) -> Result<(), Stop> {
        while let Some(gap) = self.plan.gap.filter(|_| *due < end) {
            self.run_to(*due)?;
            *due += self.next_request(gap)?;
        }
        self.run_to(end)
    }

    /// Makes a request if it can, and returns the time until the next one. `gap` is its mean.
    fn next_request(&mut self, gap: Time) -> Result<Time, Stop> {
        Ok(match self.random_request()? {
            true => self.rng.below(2 * gap),
            false => RETRY.max(gap / 10),
        })
    }

    /// Returns false if no client is free. One whose node is down waits for it.
    fn random_request(&mut self) -> Result<bool, Stop> {
        let (busy, tested, now) = (busy_clients(&self.tested.run), &self.tested, self.now());
        let down = Vec::from_iter(tested.episodes.iter().filter_map(|it| it.down_at(now)));
        let is_free = |it: &NodeId| !busy.contains(it) && !down.contains(&tested.server_of(*it));
        let free = Vec::from_iter(tested.run.names().clients().filter(is_free));
        if free.is_empty() {
            return Ok(false);
        }
        let client = free[self.rng.below(free.len() as u64) as usize];
        self.requests += 1;
        let op = (self.plan.workload.operation)(
            &tested.scenario.setup.params,
            self.requests,
            &mut self.rng,
        );
        self.request(client, &op).map(|()| true)
    }

    fn request(&mut self, client: NodeId, op: &str) -> Result<(), Stop> {
        let op = op.split(' ').map(String::from).collect();
        self.tested.run.act(Action::Request { client, op }).map_err(Stop::Error)
    }

    fn is_starting(&self) -> bool {
        let mut views = self.plan.peers().map(|node| self.tested.run.node(node).view);
        views.any(|view| view.field(READY).is_some_and(|field| field.value == Value::Bool(false)))
    }

    fn wait_while(&mut self, goes_on: impl Fn(&Self) -> bool) -> Result<(), Stop> {
        while goes_on(self) {
            self.run_to((self.now() + 1).next_multiple_of(BEAT))?;
        }
        Ok(())
    }

    fn run_to(&mut self, at: Time) -> Result<(), Stop> {
        while self.now() < at {
            let next = at.min(self.now() + BEAT);
            self.clock.run_to(&mut self.tested.run, next)?;
            (self.progress)(next);
            self.tested.violation = first_violation(&self.tested.run);
            if self.tested.violation.is_some() {
                return Err(Stop::Violation);
            }
        }
        Ok(())
    }

    fn now(&self) -> Time {
        self.tested.run.now()
    }
}

fn busy_clients(run: &Run) -> Vec<NodeId> {
    let (_, calls) = run.last_calls();
    calls.iter().filter(|call| call.outcome == Outcome::Open).map(|call| call.client).collect()
}
