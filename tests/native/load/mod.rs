//! Runs under load: their queues, their users, their metrics, and sweeps over them.

mod catching_up;
mod collapse;
mod formulas;
mod keys;
mod limits;
mod metrics;
mod ramps;
mod requests;
mod services;
mod slow_links;
mod sweeps;
mod users;

use interleave::scenario::{Scenario, parse, run};
use interleave::sim::meter::Metric;
use interleave::sim::session::{Session, Watch};
use interleave::types::MILLISECOND as MS;

fn read(lines: &str) -> Scenario {
    let parsed = parse(&format!("interleave 1\n{lines}\n"));
    parsed.scenario.unwrap_or_else(|| panic!("{lines}: {:?}", parsed.diagnostics))
}

fn played_with(lines: &str, watch: Watch) -> Box<dyn Session> {
    let scenario = read(lines);
    let mut session = scenario.start(watch).expect("it starts");
    session.run_to(scenario.until, u64::MAX);
    session
}

fn played(lines: &str) -> Box<dyn Session> {
    played_with(lines, Watch::ALL)
}

/// Runs a scenario, whose `expect` lines and properties must hold.
fn check(lines: &str) {
    assert_eq!(run::run(&read(lines)).expect("it starts").failures(), [""; 0], "{lines}");
}

fn total(session: &dyn Session, metric: Metric) -> u64 {
    session.truth().expect("a run").total(metric)
}
