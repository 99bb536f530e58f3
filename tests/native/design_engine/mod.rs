//! The engine of designs: its text, its parts, and the models that it must agree with.

mod models;
mod parts;
mod text;

use interleave::scenario::{FullScenario, parse_full, run};
use interleave::sim::meter::Metric;
use interleave::sim::session::{Session, Watch};
use interleave::types::Time;
use interleave::view::Value;

const HEAD: &str = "interleave 1\ndesign\n";

fn read(lines: &str) -> FullScenario {
    parse_full(&format!("{HEAD}{lines}\n")).unwrap_or_else(|errors| panic!("{lines}\n{errors:#?}"))
}

/// Runs a design on a network of 1 ms, and demands its expectations and properties.
#[track_caller]
fn check(lines: &str) {
    let scenario = read(&format!("network delay=1ms\n{lines}"));
    assert!(!scenario.expects.is_empty());
    let report = run::run_full(&scenario).expect("it starts");
    assert!(report.passed(), "{lines}\n{:#?}", report.failures());
}

fn run_to(lines: &str, until: Time) -> Box<dyn Session> {
    let mut session = read(lines).start(Watch::RAW).expect("it starts");
    session.run_to(until, u64::MAX);
    session
}

fn total(session: &dyn Session, metric: Metric) -> f64 {
    session.truth().expect("a cluster").total(metric) as f64
}

/// A count of the node with that name.
fn count(session: &dyn Session, node: &str, field: &str) -> f64 {
    let cast = session.cast();
    let node = session.names().servers().find(|it| cast.name(*it) == node).expect(node);
    match session.node(node).view.field(field).expect(field).value {
        Value::Int(count) => count as f64,
        ref other => panic!("{field} is {other:?}"),
    }
}

#[track_caller]
fn assert_near(what: &str, measured: f64, expected: f64, tolerance: f64) {
    println!("{what}: {measured:.3}, expected {expected:.3}");
    assert!((measured / expected - 1.0).abs() <= tolerance, "{what}: {measured} for {expected}");
}
