//! The policies by which a balancer picks a server.

use interleave_blocks::placement::rendezvous::Rendezvous;
use interleave_blocks::placement::{Placement, Server, hash};
use interleave_model::types::NodeId;
use interleave_sim::protocol::{Cx, Protocol};

/// The highest weight of a server.
pub const WEIGHT_MAX: u32 = 100;

/// How the balancer picks a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub enum Policy {
    RoundRobin,
    Weighted,
    Random,
    LeastConnections,
    TwoChoices,
    Hash,
}

impl Policy {
    pub const ALL: [Policy; 6] = [
        Policy::RoundRobin,
        Policy::Weighted,
        Policy::Random,
        Policy::LeastConnections,
        Policy::TwoChoices,
        Policy::Hash,
    ];
    /// Their names in scenarios, in the order of the type.
    pub const WORDS: &'static [&'static str] =
        &["round_robin", "weighted", "random", "least_connections", "two_choices", "hash"];

    pub fn find(word: &str) -> Option<Policy> {
        Policy::ALL.into_iter().find(|policy| policy.word() == word)
    }

    pub fn word(self) -> &'static str {
        Policy::WORDS[self as usize]
    }

    /// Its name for readers.
    pub fn title(self) -> String {
        self.word().replace('_', " ")
    }

    /// How many requests of a round a server of that weight gets.
    pub fn share(self, weight: u32) -> u32 {
        if self == Policy::Weighted { weight } else { weight.min(1) }
    }
}

/// What the balancer knows about a server.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Backend {
    pub node: NodeId,
    /// A server of weight 0 is drained: it gets no new requests.
    pub weight: u32,
    /// nginx's `current_weight`.
    pub credit: i64,
    /// The number of requests that it has not answered yet.
    pub connections: u32,
    pub sent: u64,
}

impl Backend {
    pub fn new(node: NodeId, weight: u32) -> Backend {
        Backend { node, weight, credit: 0, connections: 0, sent: 0 }
    }
}

/// A policy with the state that it needs.
pub struct Picker<'a> {
    policy: Policy,
    backends: &'a mut [Backend],
    /// The server that wins the next tie of least connections.
    turn: &'a mut u32,
    /// True if a server bids for keys under its node's id, and not under its place in the list.
    pub hashes_nodes: bool,
    /// Two flaws of `balancing`.
    pub credit_reset: bool,
    pub hash_mod_n: bool,
    /// The servers that two choices has drawn.
    pub compared: Option<[usize; 2]>,
}

impl<'a> Picker<'a> {
    pub fn new(policy: Policy, backends: &'a mut [Backend], turn: &'a mut u32) -> Picker<'a> {
        Picker {
            policy,
            backends,
            turn,
            hashes_nodes: false,
            credit_reset: false,
            hash_mod_n: false,
            compared: None,
        }
    }

    /// Picks one of some servers, which are indices of the backends in rising order.
    pub fn pick<P: Protocol>(
        &mut self,
        servers: &[usize],
        key: u32,
        cx: &mut Cx<'_, P>,
    ) -> Option<usize> {
        let count = servers.len() as u32;
        if count < 2 {
            return servers.first().copied();
        }
        match self.policy {
            Policy::RoundRobin | Policy::Weighted => self.most_credit(servers),
            Policy::Random => Some(servers[cx.choose(count) as usize]),
            Policy::LeastConnections => {
                let (earlier, later) =
                    servers.split_at(servers.partition_point(|&it| it < *self.turn as usize));
                let server = self.least_busy(later.iter().chain(earlier).copied())?;
                *self.turn = server as u32 + 1;
                Some(server)
            }
            Policy::TwoChoices => {
                let first = cx.choose(count);
                let second = (first + 1 + cx.choose(count - 1)) % count;
                let pair = [first, second].map(|place| servers[place as usize]);
                self.compared = Some(pair);
                self.least_busy(pair)
            }
            Policy::Hash => self.owner(key, servers),
        }
    }

    /// Smooth weighted round robin. With equal weights, it takes the servers in turn.
    fn most_credit(&mut self, servers: &[usize]) -> Option<usize> {
        let mut total = 0;
        for &server in servers {
            let share = i64::from(self.policy.share(self.backends[server].weight));
            self.backends[server].credit += share;
            total += share;
        }
        let richest = servers.iter().copied().min_by_key(|&it| -self.backends[it].credit)?;
        let credit = &mut self.backends[richest].credit;
        *credit = if self.credit_reset { 0 } else { *credit - total };
        Some(richest)
    }

    /// The first of the servers with the fewest connections.
    fn least_busy(&self, servers: impl IntoIterator<Item = usize>) -> Option<usize> {
        servers.into_iter().min_by_key(|&server| self.backends[server].connections)
    }

    /// The server of a key, among at least one.
    fn owner(&self, key: u32, servers: &[usize]) -> Option<usize> {
        let key = hash(&key.to_le_bytes(), 0);
        if self.hash_mod_n {
            return Some(servers[(key % servers.len() as u64) as usize]);
        }
        let id = |server: usize| {
            if self.hashes_nodes { self.backends[server].node.0 } else { server as u32 }
        };
        let bidders: Vec<Server> =
            servers.iter().map(|&it| Server { id: id(it), weight: 1 }).collect();
        let owner = Rendezvous::new(&bidders).owner(key);
        servers.iter().copied().find(|&server| id(server) == owner)
    }
}
