//! What has been done to a run, in the few words that fit above a plot.

use interleave_model::types::{Span, Time};
use interleave_model::view::Cast;
use interleave_sim::action::{Action, Target};
use interleave_sim::explain;
use interleave_sim::load::{Load, Slowdown};
use interleave_sim::session::Session;

/// A plot marks at most this many.
const MOST: usize = 8;

/// A fault, a repair, a command or a change of the load.
#[derive(Clone, Debug, PartialEq)]
#[doc(hidden)]
pub struct Incident {
    pub at: Time,
    pub words: String,
}

/// Returns the incidents between the start of a run and its present, the latest first.
pub(super) fn latest(run: &dyn Session, cast: &Cast) -> Vec<Incident> {
    let past = run.setup().script.iter().rev().filter(|it| (1..=run.now()).contains(&it.moment.at));
    let told = past.filter_map(|it| {
        Some(Incident { at: it.moment.at, words: cast.retell(&words(&it.action, run)?) })
    });
    told.take(MOST).collect()
}

fn words(action: &Action, run: &dyn Session) -> Option<String> {
    Some(match action {
        Action::Request { .. } | Action::Deliver(_) | Action::Fire { .. } => return None,
        Action::Slow(Target::Node(node), by) => {
            let verb = if *by == Slowdown::NONE { "recovers" } else { "slows" };
            format!("{} {verb}", run.names().name(*node))
        }
        Action::Load(Load { rate, hold: Some(time), .. }) => {
            format!("{rate}/s for {}", Span(*time))
        }
        Action::Load(load) if load.ramp.is_some() => format!("ramp to {}/s", load.rate),
        Action::Load(load) => format!("load {}/s", load.rate),
        Action::Command { words, .. } => words.join(" ").replace('_', " "),
        Action::Partition(_) | Action::Cut(..) => "cut".to_string(),
        Action::Heal => "healed".to_string(),
        Action::Link(..) | Action::Network(_) | Action::Bandwidth(..) => "links change".to_string(),
        action => explain::action(action, run.names()),
    })
}
