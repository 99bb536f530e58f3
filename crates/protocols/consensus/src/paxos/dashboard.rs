//! The verbs and the status line.

use super::{Paxos, card};
use interleave_blocks::outlook::{first, for_clients, share};
use interleave_blocks::quorum::{bit, nodes};
use interleave_model::types::NodeId;
use interleave_model::view::Tone;
use interleave_sim::command::Verb;
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Prospect, Reach};

const VERBS: &[Verb] = &[Verb::new("Propose", "propose")];

pub(super) const DASHBOARD: Dashboard<Paxos> =
    Dashboard::new(VERBS).outlook(outlook).token(card::token);

fn outlook(paxos: &Paxos, servers: &Servers<'_, Paxos>, reach: Reach<'_>) -> Outlook {
    let acceptors = paxos.roles.acceptors;
    let needed = paxos.quorum(paxos.quorums.phase1.max(paxos.quorums.phase2));
    let proposers = || nodes(paxos.roles.proposers).into_iter().filter(|node| reach.runs(*node));
    let reached = |node: &NodeId| (reach.peers(*node) & acceptors).count_ones();
    let Some(best) = proposers().rev().max_by_key(reached) else {
        return Prospect::No.says("No ballot can start: no proposer is running");
    };

    let is_safe = paxos.quorums.intersect() && !paxos.flaws.break_agreement();
    let learned = |node: NodeId| Some((node, servers.states[node.index()].learned.as_ref()?));
    if let Some((node, value)) =
        proposers().find_map(learned).filter(|_| paxos.remembers && servers.names.clients > 0)
    {
        let stands = if is_safe { "The decision stands: " } else { "" };
        let text =
            format!("{stands}{} answers every proposal with {value}", servers.names.name(node));
        return promise(paxos, reach, node, text);
    }
    let (name, share) = (servers.names.name(best), share(reach.peers(best), acceptors, "acceptor"));
    if reached(&best) < needed {
        return Prospect::No
            .says(format!("No new ballot can succeed: {name} reaches only {share}"));
    }
    let text = match card::remark(paxos, servers).filter(|it| is_safe && it.tone == Tone::Settled) {
        Some(chosen) => {
            format!("A ballot can only confirm that {}: {name} reaches {share}", chosen.text)
        }
        None => format!("A ballot can succeed: {name} reaches {share}"),
    };
    promise(paxos, reach, best, text)
}

/// Promises an answer by a proposer, if the clients find their way to it.
fn promise(paxos: &Paxos, reach: Reach<'_>, proposer: NodeId, text: String) -> Outlook {
    let (names, peers) = (reach.names(), reach.peers(proposer));
    let outlook = for_clients(reach, bit(proposer), Prospect::Yes.says(text));
    // A redirected client tries the servers in order, until it is redirected again.
    for server in names.servers().filter(|it| peers & !paxos.roles.proposers & bit(*it) != 0) {
        let target = paxos.roles.proposer(server.0).unwrap_or(proposer);
        if names.clients > 0 && peers & paxos.roles.proposers & !first(target.0) == 0 {
            let [server, target] = [server, target].map(|node| names.name(node));
            return outlook.but(&format!("{server} sends clients to {target}"));
        }
    }
    outlook
}
