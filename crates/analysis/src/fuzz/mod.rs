//! Random scenarios for any protocol, generated from its tables and a seed.
//!
//! A seed determines a scenario: a cluster, network conditions, clients with requests, and faults.
//! A run that violates a property becomes an ordinary scenario text, which [`crate::fuzz::shrink`] makes
//! smaller. `docs/concepts/fuzzing.md` describes fuzzing for users.
//!
//! Independent faults seldom lead to the rare situations, so most seeds follow a pattern: servers
//! take over from each other, messages arrive after their sender has moved on, or a node is away
//! for a thousand requests. The output of the command line does not depend on its number of
//! threads.
//!
//! # The kinds of short seeds
//! - Odd seeds have 2 to 7 servers with the default timeouts. They get crashes, cuts, pauses and
//!   clock errors, at random or in patterns that replace a leader again and again.
//! - Seeds 0, 4, 8 … have the same clusters and up to 300 keys. Requests, replies and messages
//!   between servers are lost, are late, or arrive a second time much later.
//! - Seeds 2, 6, 10 … draw every parameter and the numbers of nodes from their whole ranges. They
//!   get any of these faults, scaled to their timeouts. To stay cheap, they end after 4,000 events.
//!
//! A protocol with a node for the users also gets random load with bursts, and a protocol with
//! service times gets slow servers. If its properties say how many lost disks they tolerate, a
//! quarter of the seeds lose disks. An engine can add patterns of its own, such as a membership
//! change during a partition, and can exclude the faults that break its assumptions.
//!
//! `tests/native/laws/fuzzing.rs` checks what the seeds cover.

pub mod anomalies;
pub mod bench;
mod code;
mod designs;
mod ending;
mod faults;
mod generator;
mod judge;
mod long;
mod patterns;
mod pressure;
pub mod progress;
mod requests;
mod settings;
pub mod shrink;
mod smaller_designs;
mod targets;
pub mod user_code;

pub(crate) use code::play_code;
pub use judge::{Examination, Found, Violation, ViolationKind, as_counterexample, examine, judge};
pub use requests::operation;
#[cfg(not(target_arch = "wasm32"))]
#[doc(hidden)]
pub use {
    code::judge_code, designs::design_lines, judge::first_violation, targets::for_each_target,
};

use designs::Range;
use generator::Generator;
use interleave_catalog::Entry;
use interleave_design::{Blueprint, SAMPLE};
use interleave_model::types::{MILLISECOND, SECOND, Time};
use interleave_scenario::Scenario;
use interleave_sim::action::Action;
use interleave_sim::info::Params;
use interleave_sim::load::Load;
use interleave_sim::session::{LinkConditions, Setup};

#[doc(hidden)]
#[deprecated = "renamed to `Violation`"]
pub type Breach = Violation;

#[doc(hidden)]
#[deprecated = "renamed to `ViolationKind`"]
pub type BreachKind = ViolationKind;

/// The default number of seeds of a campaign: enough for every flaw of every protocol.
pub const SEEDS: u64 = 3_000;

/// The default number of seeds of a campaign of long runs.
pub const LONG_SEEDS: u64 = 100;

/// A short run with parameters from their whole ranges ends after about this many events.
const SHORT_EVENTS: u64 = 4_000;

/// A long run ends after about this many events.
const LONG_EVENTS: u64 = 400_000;

/// The tick of the faults of a design. Its timeouts and its failover take seconds.
const DESIGN_TICK: Time = 4 * MILLISECOND;

/// What a short seed concentrates on.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Focus {
    /// Crashes and cuts in a cluster with the usual parameters.
    Faults,
    /// Messages and duplicates that arrive long after they were sent.
    LateMessages,
    /// Parameters from their whole ranges.
    Parameters,
}

impl Focus {
    fn of(seed: u64) -> Focus {
        match seed % 4 {
            0 => Focus::LateMessages,
            2 => Focus::Parameters,
            _ => Focus::Faults,
        }
    }
}

/// Returns the scenario of a seed. It is the same on every machine.
pub fn scenario(entry: &'static Entry, seed: u64, flaw: Option<usize>) -> Scenario {
    let mut generator = Generator::new(entry, seed);
    let params = short_params(&mut generator, flaw);
    let mut scenario = short(generator, params);
    if Focus::of(seed) == Focus::Parameters {
        ending::limit_events(&mut scenario, SHORT_EVENTS);
    }
    scenario
}

/// Returns the parameters of a seed's [`scenario`] without a flaw.
pub fn params(entry: &'static Entry, seed: u64) -> Params {
    short_params(&mut Generator::new(entry, seed), None)
}

/// The scenario of a seed for a cluster with given parameters. A composed protocol gets a random
/// design, which has its own number of nodes.
pub fn scenario_with(entry: &'static Entry, seed: u64, mut params: Params) -> Scenario {
    let mut generator = Generator::new(entry, seed);
    if entry.is_composed() {
        params = generator.design(params, Range::Usual);
    }
    short(generator, params)
}

/// Returns a design as it is without its actions: with its network, and with its load or else a
/// light one. It ends early if it would take too long to try many faults on it.
pub(crate) fn without_faults(design: &Scenario) -> Scenario {
    let mut generator = Generator::new(design.entry, design.setup.seed);
    let mut setup = Setup { manual: false, ..design.setup.clone() };
    setup.script.retain(|line| matches!(line.action, Action::Load(_)));
    let until = design.until.max(SECOND);
    if setup.script.is_empty() {
        generator.push(0, Action::Load(Load::at(20)));
    }
    let (params, setting) = (setup.params.clone(), (setup.network, setup.clients));
    generator.adopt(setup);
    let mut scenario = generator.finish(params, setting, until);
    ending::limit_events(&mut scenario, LONG_EVENTS);
    Scenario { stage: design.stage.clone(), ..scenario }
}

/// Returns a design from [`without_faults`] with another seed and a few random faults.
pub(crate) fn with_faults(design: &Scenario, seed: u64) -> Scenario {
    let Scenario { entry, setup, until, .. } = design;
    let mut generator = Generator::new(entry, seed);
    generator.tick = DESIGN_TICK;
    for _ in 0..generator.log_uniform(1, 7) {
        let at = generator.below(until.div_ceil(DESIGN_TICK)) * DESIGN_TICK;
        generator.fault(at, design.names());
    }
    generator.adopt(setup.clone());
    let scenario = generator.finish(setup.params.clone(), (setup.network, setup.clients), *until);
    Scenario { stage: design.stage.clone(), ..scenario }
}

/// Returns the long scenario of a seed: at least 1,000 requests or commands, during most of which
/// one server or client is away.
pub fn long_scenario(entry: &'static Entry, seed: u64, flaw: Option<usize>) -> Scenario {
    let mut generator = Generator::new(entry, seed);
    let mut params = generator.lasting_params(flaw);
    if entry.is_composed() {
        let range = if seed.is_multiple_of(2) { Range::Calm } else { Range::Usual };
        params = generator.random_design(params, range);
    }
    let network = generator.lasting_conditions();
    let clients = generator.lasting_client_rules();
    let until = generator.absence(&params);
    generator.arrivals(pressure::LONG_ARRIVALS, until);
    generator.slow_servers(&params, until);
    let mut scenario = generator.finish(params, (network, clients), until);
    ending::end_faults(&mut scenario);
    ending::await_answers(&mut scenario, LONG_EVENTS);
    ending::await_recovery(&mut scenario);
    if generator.rng.chance(500_000) {
        generator.closing_reads(&mut scenario);
    }
    scenario
}

/// Returns a scenario with the default parameters and that many requests or commands, for
/// benchmarks. If `absence` is true, the last server is down during most of them.
pub fn steady(entry: &'static Entry, requests: u64, absence: bool) -> Scenario {
    let mut generator = Generator::new(entry, 1);
    let mut params = Params::defaults(entry.info);
    let mut last = generator::names(&params).servers().last();
    if entry.is_composed() {
        let setup = designs::setup_of(entry, SAMPLE);
        last = Blueprint::of(&setup).ok().and_then(|mut design| design.parts.pop()?.nodes.pop());
        params = generator.adopt_design(params, setup);
    }
    let until = generator.steady(generator::names(&params), requests, last.filter(|_| absence));
    if entry.entrance.is_some() {
        generator.push(0, Action::Load(Load::at((requests * SECOND).div_ceil(until) as u32)));
    }
    generator.finish(params, (LinkConditions::default(), entry.client_rules()), until)
}

/// Returns a scenario with sessions on the same few rows and no faults. Only for transactional
/// services.
pub fn sessions(entry: &'static Entry, seed: u64) -> Scenario {
    let mut generator = Generator::new(entry, seed);
    let params = generator.usual_params(None);
    let until = generator.sessions(generator::names(&params));
    generator.finish(params, (LinkConditions::default(), entry.client_rules()), until)
}

fn short_params(generator: &mut Generator, flaw: Option<usize>) -> Params {
    let focus = Focus::of(generator.seed);
    if generator.entry.is_composed() {
        let params = generator.usual_params(flaw);
        let range = if focus == Focus::Parameters { Range::Whole } else { Range::Usual };
        return generator.design(params, range);
    }
    match focus {
        Focus::Parameters => generator.any_params(flaw),
        Focus::Faults | Focus::LateMessages => generator.usual_params(flaw),
    }
}

/// Generates the network, the clients and the actions of a short scenario.
fn short(mut generator: Generator, params: Params) -> Scenario {
    let (entry, seed) = (generator.entry, generator.seed);
    let (names, focus) = (generator::names(&params), Focus::of(seed));
    if focus != Focus::Faults {
        generator.vary_requests(&params);
    }
    let hostile = generator.rng.chance(500_000);
    let network = generator.conditions(hostile);
    let clients = match names.clients {
        0 => entry.client_rules(),
        _ => generator.client_rules(),
    };

    if entry.is_composed() {
        generator.tick = DESIGN_TICK;
    }

    let late = match focus {
        Focus::Faults => false,
        Focus::LateMessages => true,
        Focus::Parameters => generator.rng.chance(250_000),
    };
    let transactions = entry.service.promise.info().transactions;
    let story = generator.story(&params);
    let own_end = story.as_ref().and_then(|(story, has_end)| has_end.then_some(story.until));
    let until = match hostile {
        _ if let Some(until) = own_end => until,
        _ if late => generator.stragglers(names),
        _ if seed % 8 == 7 && names.servers > 3 => generator.comeback(names),
        _ if transactions && generator.rng.chance(800_000) => {
            if generator.rng.chance(250_000) {
                let at = generator.ticks(100, 500);
                generator.fault(at, names);
            }
            generator.sessions(names)
        }
        true if generator.rng.chance(400_000) => generator.relay(names),
        true => generator.rounds(names),
        false => generator.storm(names),
    };
    if own_end.is_none() {
        generator.arrivals(pressure::SHORT_ARRIVALS, until);
        generator.slow_servers(&params, until);
        generator.lost_disks(&params, until);
    }
    if let Some((story, _)) = story {
        generator.adopt(story.setup);
    }

    let quiet = generator.rng.chance(if focus == Focus::Faults { 250_000 } else { 500_000 });
    let mut scenario = generator.finish(params, (network, clients), until);
    if quiet && judge::can_recover(&scenario) {
        ending::end_faults(&mut scenario);
        ending::await_recovery(&mut scenario);
        if focus != Focus::Faults && generator.rng.chance(300_000) {
            generator.closing_reads(&mut scenario);
        }
    }
    scenario
}
