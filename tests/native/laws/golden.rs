//! The text of a golden trace. Mutation testing uses this file too.

use interleave::check::Limits;
use interleave::scenario::run::Runner;
use interleave::scenario::{Scenario, trace};
use interleave::sim::session::Watch;
use interleave::sim::trace::EventKind;

/// Of a run with users, at most this many events are listed. Each of their requests is notable.
const LISTED_WITH_USERS: usize = 150;

/// Returns the notable events as text, and the digest of all events.
pub fn text(scenario: &Scenario) -> String {
    let mut runner = Runner::new(scenario, Watch::ALL).expect("it starts");
    let mut out = String::new();
    let (mut listed, mut has_users) = (0, scenario.entry.is_composed());
    while runner.step() {
        let session = runner.session();
        let (names, info) = (session.names(), session.info());
        let event = session.event(session.step_count()).expect("a trace is kept");
        let done = matches!(event.kind, EventKind::Action { .. });
        let told = !event.notes.is_empty() || !event.reached.is_empty();
        has_users |= event.notes.iter().any(|note| note.id == "user_arrives");
        let is_full = has_users && listed >= LISTED_WITH_USERS;
        if done || told && !is_full || !event.broke.is_empty() {
            listed += 1;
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
