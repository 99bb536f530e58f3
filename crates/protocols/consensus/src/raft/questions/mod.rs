//! The questions of exercises. They read the state of the cluster, and change nothing.

mod elections;
pub(super) mod linked;
mod repair;
mod safety;

use super::{Raft, reachable};
use interleave_model::view::Value;
use interleave_sim::Solution;
use interleave_sim::protocol::{Question, Situation};

type Cluster<'a> = Situation<'a, Raft>;

const SOLVED: &[Question<Raft>] = &[
    Question::new("could_win", &[], "Who could win an election?", elections::could_win),
    Question::new("voters", &["SERVER"], "Who would vote for {0}?", elections::voters),
    Question::new("safe", &[], "Which entries are safe?", safety::safe),
    Question::new(
        "safe_entry",
        &["INDEX", "TERM"],
        "Is entry {0} of term {1} safe?",
        safety::safe_entry,
    ),
    Question::new("repair", &["SERVER"], "How does the leader repair {0}?", repair::repair),
    Question::new("possible", &[], "Can Raft reach this state?", possible),
];

fn possible(raft: &Raft, cluster: &Cluster<'_>, _: &[&str]) -> Result<Solution, String> {
    let (states, names) = (cluster.servers.states, cluster.servers.names);
    let (is_possible, text) = match reachable::check(raft, states, &cluster.in_flight, names) {
        Ok(()) => (true, "Yes, as far as the logs, votes and commit indices show.".to_string()),
        Err(why) => (false, format!("No: {why}.{}", caveat(cluster))),
    };
    Ok(Solution::new(Value::Bool(is_possible), text))
}

/// The sentence that ends an answer which disregards flaws, if the run has any.
fn caveat(cluster: &Cluster<'_>) -> &'static str {
    if cluster.setup.params.flaws.contains(&true) {
        " This assumes Raft without flaws."
    } else {
        ""
    }
}
