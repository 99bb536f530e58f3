//! The order in which each client made its calls.

use super::history::History;

/// The reads and writes of a history as *chains*, in each of which every call precedes the next.
///
/// Each client has a chain. A write without an answer may take effect after its client's later
/// calls, so it forms a chain of its own unless it is the client's last call.
pub(super) struct Chains {
    /// The calls of each chain. The first chains are those of the clients, by their places.
    pub calls: Vec<Vec<usize>>,
    /// The chain of each call.
    pub of: Vec<usize>,
    /// For each call, the last answered call of its client before it.
    pub previous: Vec<Option<usize>>,
    /// The writes of each key, a list for each chain that has any.
    pub writes: Vec<Vec<Vec<usize>>>,
}

impl Chains {
    /// Arranges the calls that read a value or may have written.
    pub fn new(history: &History) -> Chains {
        let calls = history.calls.iter().enumerate();
        let calls = calls.filter(|(_, call)| call.found().is_some() || call.written().is_some());
        let mut last = vec![0; history.clients()];
        for (place, call) in calls.clone() {
            last[call.client] = place;
        }

        let mut chains = Chains {
            calls: vec![Vec::new(); history.clients()],
            of: vec![0; history.calls.len()],
            previous: vec![None; history.calls.len()],
            writes: vec![Vec::new(); history.keys()],
        };
        for (place, call) in calls {
            chains.previous[place] = chains.calls[call.client].last().copied();
            if call.done() || last[call.client] == place {
                chains.of[place] = call.client;
                chains.calls[call.client].push(place);
            } else {
                chains.of[place] = chains.calls.len();
                chains.calls.push(vec![place]);
            }
        }

        for (chain, calls) in chains.calls.iter().enumerate() {
            for &write in calls.iter().filter(|&&call| history.calls[call].write.is_some()) {
                let lists = &mut chains.writes[history.calls[write].key];
                match lists.last_mut() {
                    Some(list) if chains.of[list[0]] == chain => list.push(write),
                    _ => lists.push(vec![write]),
                }
            }
        }
        chains
    }

    /// The number that stands for the write of the initial values, which precedes every call.
    pub fn initial(&self) -> usize {
        self.of.len()
    }
}
