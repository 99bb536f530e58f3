//! The text of a golden trace. Mutation testing uses this file too.

use interleave::check::Limits;
use interleave::scenario::run::Runner;
use interleave::scenario::{Scenario, trace};
use interleave::sim::session::Watch;
use interleave::sim::trace::EventKind;

/// Returns the notable events as text, and the digest of all events.
pub fn text(scenario: &Scenario) -> String {
    let mut runner = Runner::new(scenario, Watch::ALL).expect("it starts");
    let mut out = String::new();
    while runner.step() {
        let session = runner.session();
        let (names, info) = (session.names(), session.info());
        let event = session.event(session.step_count()).expect("a trace is kept");
        let done = matches!(event.kind, EventKind::Action { .. });
        let told = !event.notes.is_empty() || !event.reached.is_empty();
        if done || told || !event.broke.is_empty() {
            out.push_str(&trace::line(&event, names, info));
            out.push('\n');
        }
    }
    let report = runner.finish(&Limits::default());
    out.push_str(&format!("steps {}, digest {:016x}\n", report.steps, report.digest));
    // Neither of two runs side by side sees the other: one trace comes after the other.
    if let Some(beside) = &scenario.beside {
        out.push_str(&format!("beside {}\n{}", beside.entry.info.id, text(beside)));
    }
    out
}
