//! The status line of systems with a leader or a quorum. Sets of servers have one bit for each.

use crate::phrases::{counted, listed};
use crate::quorum::{bit, nodes};
use interleave_model::types::NodeId;
use interleave_sim::command::Verb;
use interleave_sim::{Outlook, Prospect, Reach};

/// The verbs of a store.
pub const WRITE_AND_READ: &[Verb] = &[Verb::new("Write", "put"), Verb::new("Read", "get")];

/// How the status of a store without a quorum begins.
pub const NO_WRITE: &str = "No write can commit";

/// The set of the first `count` servers.
pub fn first(count: u32) -> u64 {
    (0..count).fold(0, |set, id| set | bit(NodeId(id)))
}

/// `3 of 5 servers`.
pub fn share(part: u64, all: u64, noun: &str) -> String {
    format!("{} of {}", (part & all).count_ones(), counted(all.count_ones().into(), noun))
}

/// The members that the best connected one of them reaches, including itself.
pub fn largest_group(reach: Reach<'_>, members: u64) -> u64 {
    let groups = nodes(members).into_iter().map(|member| reach.peers(member) & members);
    groups.max_by_key(|group| group.count_ones()).unwrap_or(0)
}

/// Says that too few members reach each other. `cannot` is what follows from that.
pub fn no_quorum(reach: Reach<'_>, members: u64, cannot: &str) -> Outlook {
    let running = nodes(members).into_iter().filter(|member| reach.runs(*member)).count();
    let group = largest_group(reach, members);
    let why = match (running, group.count_ones()) {
        (0, _) => "no server is running".to_string(),
        (1, _) => format!("only {} is running", share(group, members, "server")),
        (_, 1) => "no two servers reach each other".to_string(),
        // Some of them reach each other only through a third.
        _ if nodes(group).iter().any(|member| reach.peers(*member) & group != group) => {
            "too few servers reach each other".to_string()
        }
        _ => format!("only {} reach each other", share(group, members, "server")),
    };
    Prospect::No.says(format!("{cannot}: {why}"))
}

/// Qualifies the outlook of some working servers by which clients reach them.
pub fn for_clients(reach: Reach<'_>, servers: u64, outlook: Outlook) -> Outlook {
    let names = reach.names();
    let is_apart = |client: &NodeId| reach.peers(*client) & servers != servers;
    let apart: Vec<NodeId> = names.clients().filter(is_apart).collect();
    let Some(&client) = apart.first() else { return outlook };
    let missed = |client: &NodeId| servers & !reach.peers(*client);
    let (who, whom) =
        (listed(&apart, "client", names), listed(&nodes(missed(&client)), "server", names));
    let why = match apart[..] {
        [only] if reach.peers(only) == 0 => reach.absence(only),
        _ if apart.iter().all(|it| missed(it) == missed(&client)) => {
            format!("{who} cannot reach {whom}")
        }
        _ => format!("{who} cannot reach all of them"),
    };
    outlook.but(&why)
}

/// A replicated log whose leader needs a quorum.
pub struct Replicas<'a> {
    /// The servers that vote.
    pub members: u64,
    /// The servers that believe that they lead.
    pub leaders: u64,
    /// A server's term, ballot or epoch. It follows no leader with a lower one.
    pub epoch: &'a dyn Fn(NodeId) -> u64,
    /// Whether a leader can commit with these servers.
    pub commits: &'a dyn Fn(NodeId, u64) -> bool,
    /// Whether a candidate can win with these servers.
    pub elects: &'a dyn Fn(NodeId, u64) -> bool,
}

impl Replicas<'_> {
    /// Says whether writes can commit.
    pub fn outlook(&self, reach: Reach<'_>) -> Outlook {
        let names = reach.names();
        for leader in nodes(self.leaders) {
            let peers = reach.peers(leader);
            let is_current =
                nodes(peers).iter().all(|it| (self.epoch)(*it) <= (self.epoch)(leader));
            if reach.runs(leader) && is_current && (self.commits)(leader, peers) {
                let (name, share) = (names.name(leader), share(peers, self.members, "server"));
                let text = format!("Writes can commit: {name} reaches {share}");
                return for_clients(reach, bit(leader), Prospect::Yes.says(text));
            }
        }
        for candidate in names.servers().filter(|server| reach.runs(*server)) {
            let peers = reach.peers(candidate);
            if (self.elects)(candidate, peers) && (self.commits)(candidate, peers) {
                let share = share(peers, self.members, "server");
                let text = format!("Writes wait for a leader: {share} can elect one");
                return for_clients(reach, peers, Prospect::Soon.says(text));
            }
        }
        no_quorum(reach, self.members, NO_WRITE)
    }
}

/// The set of the servers whose state passes a test.
pub fn those<S>(states: &[S], test: impl Fn(&S) -> bool) -> u64 {
    let passed = states.iter().zip(0..).filter(|(state, _)| test(state));
    passed.fold(0, |set, (_, id)| set | bit(NodeId(id)))
}
