//! The verbs and the status line.

use super::Clocks;
use interleave_blocks::outlook::{first, largest_group};
use interleave_blocks::quorum::{bit, nodes};
use interleave_model::types::NodeId;
use interleave_sim::command::Verb;
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Prospect, Reach};

const VERBS: &[Verb] = &[Verb::new("Send", "send"), Verb::new("Local event", "step")];

pub(super) const DASHBOARD: Dashboard<Clocks> = Dashboard::new(VERBS).outlook(outlook);

fn outlook(clocks: &Clocks, servers: &Servers<'_, Clocks>, reach: Reach<'_>) -> Outlook {
    let all = first(clocks.processes);
    if largest_group(reach, all) == 0 {
        return Prospect::No.says("No clock can advance: no process is running");
    }
    let informed: Vec<u64> = servers.names.servers().map(|it| informed_by(it, reach)).collect();
    for (from, informed_set) in servers.names.servers().zip(&informed).filter(|it| reach.runs(it.0))
    {
        let Some(to) = nodes(all & !informed_set).into_iter().find(|to| reach.runs(*to)) else {
            continue;
        };
        let (one, other) = (servers.names.name(from), servers.names.name(to));
        if informed[to.index()] & bit(from) == 0 {
            return Prospect::Maybe.says(format!(
                "New events of {one} and {other} are concurrent: no message gets across"
            ));
        }
        return Prospect::Maybe
            .says(format!("{other} cannot learn of new events of {one}: no message gets there"));
    }
    if let Some(stopped) = servers.names.servers().find(|process| !reach.runs(*process)) {
        return Prospect::Maybe
            .says(format!("{}, so its logical clocks stand still", reach.absence(stopped)));
    }
    Prospect::Yes.says("Messages can order the events of any two processes")
}

/// The processes that a chain of messages from `source` can reach.
fn informed_by(source: NodeId, reach: Reach<'_>) -> u64 {
    let (mut informed, mut senders) = (bit(source), vec![source]);
    while let Some(from) = senders.pop() {
        for to in reach.names().servers() {
            if informed & bit(to) == 0 && reach.delivers(from, to) {
                informed |= bit(to);
                senders.push(to);
            }
        }
    }
    informed
}
