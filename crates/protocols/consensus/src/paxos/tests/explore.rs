//! Explores all runs of a small configuration: two proposers and three acceptors. Messages arrive
//! in any order, any number of times or never, and one node crashes at any time.
//!
//! A sent message can always arrive, and a lost one is never delivered. All refusals are lost, and
//! there are no learners: the test counts every acceptance that any acceptor ever sent.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use super::lab::*;
use crate::paxos::*;

/// Every message that was ever sent. A world has a bit for each.
type Table = Vec<(NodeId, NodeId, Msg)>;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct World {
    /// The places of the nodes' states in the explorer's list.
    states: [usize; 5],
    sent: u128,
    has_request: [bool; 5],
    crashed: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Event {
    Request(&'static str),
    /// The message at that place of the table arrives.
    Receive(usize),
    Crash,
}

struct Explorer {
    paxos: Paxos,
    table: Table,
    /// Every state that a node ever had, with its hash.
    states: Vec<(u64, State)>,
    /// The next state and the sent messages, for each state and event of a node. Many worlds share them.
    steps: BTreeMap<(NodeId, usize, Event), (usize, u128)>,
}

impl Explorer {
    fn place_of(&mut self, state: State) -> usize {
        let mut hasher = DefaultHasher::new();
        state.hash(&mut hasher);
        let hash = hasher.finish();
        self.states.iter().position(|(known, _)| *known == hash).unwrap_or_else(|| {
            self.states.push((hash, state));
            self.states.len() - 1
        })
    }

    fn step(&mut self, node: NodeId, place: usize, event: Event) -> (usize, u128) {
        let mut state = self.states[place].1.clone();
        let messages = match event {
            Event::Request(value) => request(&self.paxos, &mut state, value).sent,
            Event::Receive(at) => {
                let (from, _, msg) = self.table[at].clone();
                receive(&self.paxos, &mut state, from, msg).sent
            }
            Event::Crash => {
                state = self.paxos.on_crash(&state, node);
                Vec::new()
            }
        };
        let mut bits = 0;
        for (to, msg) in messages.into_iter().filter(|(_, msg)| !matches!(msg, Msg::Nack { .. })) {
            let sent = (node, to, msg);
            let at = self.table.iter().position(|known| *known == sent).unwrap_or_else(|| {
                self.table.push(sent);
                self.table.len() - 1
            });
            assert!(at < 128, "more messages than bits");
            bits |= 1 << at;
        }
        (self.place_of(state), bits)
    }

    fn after(&mut self, mut world: World, node: NodeId, event: Event) -> World {
        let key = (node, world.states[node.index()], event);
        let (state, sent) = self.steps.get(&key).copied().unwrap_or_else(|| {
            let step = self.step(node, key.1, event);
            self.steps.insert(key, step);
            step
        });
        world.states[node.index()] = state;
        world.sent |= sent;
        world
    }

    /// n4 proposes x, and z after a crash; n5 proposes y.
    fn next(&mut self, world: World) -> Vec<World> {
        let mut found = Vec::new();
        for (node, value) in [(N4, "x"), (N5, "y")] {
            if !world.has_request[node.index()] {
                let mut next = self.after(world, node, Event::Request(value));
                next.has_request[node.index()] = true;
                found.push(next);
            }
        }
        for at in (0..self.table.len()).filter(|at| world.sent >> at & 1 == 1) {
            let (_, to, msg) = &self.table[at];
            if !matches!(msg, Msg::Accepted(_)) {
                found.push(self.after(world, *to, Event::Receive(at)));
            }
        }
        for node in [N1, N2, N4] {
            // Acceptors are symmetric, so it is enough that two of them may crash.
            if !world.crashed && (node != N4 || world.has_request[N4.index()]) {
                let mut next = self.after(World { crashed: true, ..world }, node, Event::Crash);
                if node == N4 {
                    next = self.after(next, N4, Event::Request("z"));
                }
                found.push(next);
            }
        }
        found
    }

    /// The values that a majority of acceptors has accepted in one ballot.
    fn chosen(&self, world: &World) -> BTreeSet<&str> {
        let said: Vec<(NodeId, &Proposal)> = (self.table.iter().enumerate())
            .filter(|(at, _)| world.sent >> at & 1 == 1)
            .filter_map(|(_, (from, _, msg))| match msg {
                Msg::Accepted(proposal) => Some((*from, proposal)),
                _ => None,
            })
            .collect();
        // An acceptor sends its acceptance to several nodes, but counts once.
        let count = |it: &Proposal| {
            let by = said.iter().filter(|(_, other)| *other == it).map(|(from, _)| *from);
            by.collect::<BTreeSet<NodeId>>().len()
        };
        said.iter().filter(|(_, it)| count(it) >= 2).map(|(_, it)| &*it.value).collect()
    }
}

/// Returns the number of states, and whether two values are chosen in any of them.
fn explore(flaws: &[&str]) -> (usize, bool) {
    let paxos = paxos((5, 3, 1), flaws);
    let mut explorer =
        Explorer { paxos, table: Table::new(), states: Vec::new(), steps: BTreeMap::new() };
    let states = [0, 1, 2, 3, 4].map(|node| explorer.place_of(explorer.paxos.init(NodeId(node))));
    let (mut known, mut some) = (BTreeSet::new(), 0);
    let mut open = vec![World { states, sent: 0, has_request: [false; 5], crashed: false }];
    while let Some(world) = open.pop() {
        let chosen = explorer.chosen(&world).len();
        if chosen > 1 {
            return (known.len(), true);
        }
        some += chosen;
        let next = explorer.next(world).into_iter();
        open.extend(next.filter(|next| *next != world && known.insert(*next)));
    }
    assert!(some > 0, "nothing is ever chosen");
    (known.len(), false)
}

#[test]
fn no_run_chooses_two_values() {
    let (states, two) = explore(&[]);
    println!("{states} states");
    assert!(!two && states > 10_000, "{states}");
}

#[test]
fn with_each_flaw_against_agreement_some_run_does() {
    for flaw in Paxos::INFO.flaws.iter().filter(|flaw| flaw.caught_by.contains(&"agreement")) {
        assert!(explore(&[flaw.id]).1, "{} chooses one value only", flaw.id);
    }
}
