//! Compares the schemes on the same keys and changes, with the bounds of their papers.
//!
//! Fractions are in millionths. Each bound includes five standard deviations, because the keys are
//! random.

use super::bounded::{assign, capacity};
use super::maglev::{self, Maglev};
use super::ring::Ring;
use super::{Placement, Scheme, Server, hash, ketama};

/// The number of tokens of each server on the rings, as in ketama.
const TOKENS: u32 = 160;
/// One, in millionths.
const ONE: u64 = 1_000_000;
/// The bound of the ketama ring holds for this label, from which its tokens are computed.
const LABEL: &str = "server";

/// A scheme to measure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rival {
    /// A scheme of the store.
    Store(Scheme),
    /// The ring of memcached's clients.
    Ketama,
}

/// The size of a measurement.
#[derive(Clone, Copy, Debug)]
pub struct Trial {
    /// How many keys.
    pub keys: u64,
    /// The number of servers, before one is added or removed.
    pub servers: u32,
}

/// The results of a measurement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Figures {
    /// The fraction of the keys that moved when a server was added.
    pub joined: u64,
    /// The fraction that moved when a server in the middle was removed.
    pub left: u64,
    /// The largest load, relative to the mean.
    pub fullest: u64,
    /// The standard deviation of the loads, relative to the mean.
    pub spread: u64,
    /// The memory of the tables.
    pub bytes: u64,
}

/// An upper bound from a paper.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bound {
    /// The bound, with an allowance for chance.
    pub most: u64,
    /// The source of the bound, and its reason.
    pub source: &'static str,
}

impl Rival {
    /// All schemes, the simplest one first.
    pub const ALL: [Rival; 7] = [
        Rival::Store(Scheme::Modulo),
        Rival::Store(Scheme::Ring),
        Rival::Ketama,
        Rival::Store(Scheme::Rendezvous),
        Rival::Store(Scheme::Jump),
        Rival::Store(Scheme::Maglev),
        Rival::Store(Scheme::Bounded),
    ];

    /// Its name.
    pub fn word(self) -> &'static str {
        match self {
            Rival::Store(scheme) => scheme.word(),
            Rival::Ketama => "ketama",
        }
    }

    /// Returns the server of each key, and the size of the tables in bytes.
    pub fn place(self, servers: &[Server], keys: &[u64]) -> (Vec<u32>, u64) {
        let placement: Box<dyn Placement> = match self {
            Rival::Store(Scheme::Bounded) => {
                // The paper uses one token for each server; the bound evens out the load.
                let ring = Ring::of(servers, 1);
                let places = assign(&ring, servers, keys.iter().copied());
                let owner = |place: u32| ring.tokens()[place as usize].server;
                // The scheme also needs the load of each server.
                let bytes = ring.bytes() + servers.len() as u64 * 8;
                return (places.into_iter().map(owner).collect(), bytes);
            }
            Rival::Store(Scheme::Maglev) => Box::new(Maglev::new(servers, maglev::PAPER)),
            Rival::Store(scheme) => {
                let placement = scheme.place(servers, TOKENS);
                return (keys.iter().map(|key| placement.owner(*key)).collect(), placement.bytes());
            }
            Rival::Ketama => {
                let labels: Vec<String> =
                    servers.iter().map(|it| format!("{LABEL}{}", it.id)).collect();
                let servers = labels.iter().map(String::as_str).zip(servers);
                let labels: Vec<(&str, u32)> =
                    servers.map(|(label, it)| (label, it.weight)).collect();
                let ring = ketama::ring(&labels);
                let id = |place: u32| labels[place as usize].0[LABEL.len()..].parse().unwrap_or(0);
                let ids: Vec<u32> = (0..labels.len() as u32).map(id).collect();
                let owners = keys.iter().map(|key| ids[ring.owner(*key) as usize]);
                return (owners.collect(), ring.bytes());
            }
        };
        (keys.iter().map(|key| placement.owner(*key)).collect(), placement.bytes())
    }

    /// Places the keys, adds a server, removes another, and counts.
    pub fn measure(self, trial: Trial) -> Figures {
        let keys: Vec<u64> = (0..trial.keys).map(|key| hash(&key.to_le_bytes(), 0)).collect();
        let mut servers: Vec<Server> =
            (0..trial.servers).map(|id| Server { id, weight: 1 }).collect();
        let (before, bytes) = self.place(&servers, &keys);
        let mut held = vec![0; trial.servers as usize];
        before.iter().for_each(|owner| held[*owner as usize] += 1);
        servers.push(Server { id: trial.servers, weight: 1 });
        let joined = moved(&before, &self.place(&servers, &keys).0);
        servers.pop();
        servers.remove(servers.len() / 2);
        let left = moved(&before, &self.place(&servers, &keys).0);
        let (fullest, spread) = balance(&held);
        Figures { joined, left, fullest, spread, bytes }
    }

    /// The bound on the keys that move when a server is added.
    pub fn joined_at_most(self, trial: Trial) -> Bound {
        let (keys, after) = (trial.keys, u64::from(trial.servers) + 1);
        let least = ONE / after;
        let chance = deviations(ONE * (after - 1) / after / after, keys);
        let arcs = least * 5 * 1_000 / u64::from(1_000_000 * TOKENS).isqrt();
        match self {
            Rival::Store(Scheme::Modulo) => Bound {
                most: ONE - least + chance,
                source: "arithmetic: h mod n = h mod (n+1) for one key in n+1",
            },
            Rival::Store(Scheme::Ring) => Bound {
                most: least + arcs + chance,
                source: "Karger et al. 1997: only to the new server; 1/(n+1), ±1/√tokens of it",
            },
            Rival::Ketama => {
                Bound { most: least + arcs + chance, source: "libketama 2007; as for the ring" }
            }
            Rival::Store(Scheme::Rendezvous) => Bound {
                most: least + chance,
                source: "Thaler & Ravishankar 1998: 1/(n+1), the minimum",
            },
            Rival::Store(Scheme::Jump) => Bound {
                most: least + chance,
                source: "Lamping & Veach 2014: 1/(n+1), the minimum; only the last may go",
            },
            Rival::Store(Scheme::Maglev) => Bound {
                most: least + ONE / 50 + chance,
                source: "Eisenbud et al. 2016, section 3.4: slightly above the minimum; here 2 %",
            },
            Rival::Store(Scheme::Bounded) => Bound {
                most: (16 * least).min(ONE) + chance,
                source: "Mirrokni et al. 2018: O(1/ε²) times the minimum; here with the factor 1",
            },
        }
    }

    /// The bound on the largest load, relative to the mean.
    pub fn fullest_at_most(self, trial: Trial) -> Bound {
        let (keys, servers) = (trial.keys, u64::from(trial.servers));
        let chance = deviations(ONE * servers, keys);
        match self {
            Rival::Store(Scheme::Ring) | Rival::Ketama => Bound {
                most: ONE + 5 * 1_000 * ONE / u64::from(1_000_000 * TOKENS).isqrt() + chance,
                source: "arcs of random tokens: a standard error of 1/√tokens",
            },
            Rival::Store(Scheme::Maglev) => Bound {
                most: ONE + ONE / 100 + chance,
                source: "section 3.4: at most 1 % in a table of more than 100 slots per server",
            },
            Rival::Store(Scheme::Bounded) => Bound {
                most: (capacity(keys, 1, servers) * servers * ONE).div_ceil(keys),
                source: "⌈1.25 · keys / servers⌉, always",
            },
            _ => Bound { most: ONE + chance, source: "each key by itself: chance alone" },
        }
    }
}

/// Five standard deviations of a mean over that many, in millionths; the variance is in millionths.
fn deviations(variance: u64, count: u64) -> u64 {
    5 * (variance * ONE / count.max(1)).isqrt()
}

fn moved(before: &[u32], after: &[u32]) -> u64 {
    let moved = before.iter().zip(after).filter(|(before, after)| before != after).count();
    moved as u64 * ONE / before.len().max(1) as u64
}

/// The maximum and the standard deviation, both relative to the mean.
fn balance(held: &[u64]) -> (u64, u64) {
    let (count, sum) = (held.len() as u64, held.iter().sum::<u64>().max(1));
    let fullest = held.iter().max().copied().unwrap_or_default();
    let squares = held.iter().map(|one| u128::from((one * count).abs_diff(sum)).pow(2));
    let variance = squares.sum::<u128>() / u128::from(count);
    let spread = (variance * u128::from(ONE).pow(2)).isqrt() / u128::from(sum);
    (fullest * count * ONE / sum, spread as u64)
}
