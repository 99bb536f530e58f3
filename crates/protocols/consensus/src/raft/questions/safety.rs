//! Which entries are safe: the winner of every future election in a new term has them.

use super::{Cluster, caveat};
use crate::raft::Raft;
use crate::raft::given::number;
use crate::raft::log::Term;
use crate::raft::membership::Changes;
use crate::raft::winners::Winners;
use interleave_model::view::Value;
use interleave_sim::Solution;

pub(super) fn safe(raft: &Raft, cluster: &Cluster<'_>, _: &[&str]) -> Result<Solution, String> {
    let winners = Winners::new(raft, cluster.servers.states, &cluster.in_flight);
    let mut text = match winners.safe {
        0 => "No entry is safe yet.".to_string(),
        safe => format!("The entries up to index {safe} are safe: every future leader has them."),
    };
    // Readers wonder about the next entry that has the most copies.
    let (states, next) = (cluster.servers.states, winners.safe + 1);
    let copies = |term: &Term| states.iter().filter(|it| it.log.has(next, *term)).count();
    if let Some(term) = states.iter().filter_map(|it| it.log.term(next)).max_by_key(copies) {
        text.extend(winners.threat(cluster.servers.names, next, term).map(|it| format!(" {it}.")));
    }
    Ok(solution(raft, cluster, winners.safe.into(), text))
}

pub(super) fn safe_entry(
    raft: &Raft,
    cluster: &Cluster<'_>,
    args: &[&str],
) -> Result<Solution, String> {
    let index = number(args[0], u32::MAX.into(), "an index")?;
    let term = number(args[1], u32::MAX.into(), "a term")?;
    let winners = Winners::new(raft, cluster.servers.states, &cluster.in_flight);
    if index == 0 || winners.logs.iter().all(|(_, log)| index < log.snapshot_index()) {
        return Err(format!("the logs begin after index {index}"));
    }
    let (is_safe, text) = match winners.threat(cluster.servers.names, index, term) {
        Some(threat) => (false, format!("No. {threat}.")),
        None => (true, "Yes: every future leader has it.".to_string()),
    };
    Ok(solution(raft, cluster, Value::Bool(is_safe), text))
}

fn solution(raft: &Raft, cluster: &Cluster<'_>, value: Value, mut text: String) -> Solution {
    if raft.changes != Changes::Off {
        text += " This assumes that the voters stay the same.";
    }
    Solution::new(value, text + caveat(cluster))
}
