//! Writes a run as a ShiViz log: <https://bestchai.bitbucket.io/shiviz/>.
//!
//! The file begins with the expression that parses it and with the delimiter, as ShiViz requires.
//! Each event has two lines: the description, then the host and the vector clock. This is also
//! ShiViz's default format, so the log can be pasted there. Several runs become several executions,
//! which ShiViz draws side by side.

use super::clock;
use super::expression::{DELIMITER, FORMATS};
use super::walk::{Walk, Window};
use interleave_scenario::trace;
use interleave_sim::session::Session;

/// Writes the log of the runs with their titles, line by line.
pub fn write(runs: &[(&str, &dyn Session)], window: Window, line: &mut dyn FnMut(&str)) {
    line(FORMATS[4].event);
    line(if runs.len() > 1 { DELIMITER } else { "" });
    for (title, run) in runs {
        if runs.len() > 1 {
            line(&format!("=== {title} ==="));
        }
        let (names, info) = (run.names(), run.info());
        let hosts: Vec<String> = names.all().map(|node| names.name(node)).collect();
        for step in Walk::new(*run, window) {
            let event = &*step.event;
            let told = trace::describe_with_effects(event, names, info).replace(['\n', '\r'], " ");
            for (node, vector) in &step.nodes {
                let host = &hosts[node.index()];
                // The second line already names the host.
                let own = told.strip_prefix(host.as_str()).unwrap_or(&told);
                let own = own.trim_start_matches(['!', ' ']);
                line(&format!("{} {own}", event.at * 1_000));
                line(&format!("{host} {}", clock::write(&hosts, vector)));
            }
        }
    }
}
