//! Tries whether a cluster can be used: servers that agree may still be unable to do anything.

use super::cluster::Cluster;
use super::intervene;
use crate::description::action::{Action, Target};
use crate::description::command::FreshCommand;
use crate::machine::meter::Metric;
use crate::machine::truth::Truth;
use crate::machine::world::Record;
use interleave_model::types::{NodeId, Time};

/// How many requests are sent, one after another. Some may meet a stale connection or an open
/// circuit breaker, which the next one no longer does.
const REQUESTS: u64 = 8;
/// The most events for which the cluster is followed.
const EVENTS: u32 = 200_000;

/// Executes the next event of a cluster up to a time. Returns false if there is none.
pub type Advance = fn(&mut Cluster, Time) -> bool;

/// Who sends the fresh requests.
#[derive(Clone, Copy)]
enum Sender {
    Entrance(NodeId),
    Client(usize),
    Operator(FreshCommand),
}

/// Sends fresh requests to a copy of the cluster, each with that much `patience`. Returns true if
/// one completes or the protocol takes none, and `None` if that takes too many events to find out.
pub fn is_usable(cluster: &Cluster, patience: Time, advance: Advance) -> Option<bool> {
    let Some(sender) = Sender::of(cluster) else { return Some(true) };
    let mut cluster = cluster.clone();
    (cluster.world.watch.properties, cluster.world.notes_reached) = (true, 0);
    if let Sender::Client(place) = sender {
        // The verdict is about the servers, however hasty their clients are.
        cluster.engine.extend_timeout(place, patience / 2);
    }
    let before = sender.completed(&cluster);

    let mut events = 0;
    for _ in 0..REQUESTS {
        let deadline = cluster.world.core.now.saturating_add(patience);
        sender.send(&mut cluster);
        while sender.completed(&cluster) == before && advance(&mut cluster, deadline) {
            events += 1;
            (events < EVENTS).then_some(())?;
        }
        if sender.completed(&cluster) > before {
            return Some(true);
        }
    }
    Some(false)
}

impl Sender {
    fn of(Cluster { world, engine }: &Cluster) -> Option<Sender> {
        let has_requests = engine.entrance().is_none() && engine.takes_load(world.names());
        let mut clients = (0..world.names().clients as usize).filter(|_| has_requests);
        let client = clients.find(|&place| engine.callers().is_idle(place));
        let sender = engine.entrance().map(Sender::Entrance).or(client.map(Sender::Client));
        let fresh = engine.fresh_command().filter(|it| world.core.up[it.node.index()]);
        sender.or(fresh.map(Sender::Operator))
    }

    fn send(self, cluster: &mut Cluster) {
        let (record, names) = (&mut Record::default(), cluster.world.names());
        let action = match self {
            Sender::Entrance(node) => return cluster.admit_fresh(node),
            Sender::Client(place) => {
                // The first example of each service changes its state, if one can by itself.
                let examples = cluster.engine.requests("fresh", 1);
                let Some(example) = examples.first() else { return };
                let op = example.words.clone();
                Action::Request { client: NodeId(names.servers + place as u32), op }
            }
            Sender::Operator(fresh) => {
                let words = fresh.words.iter().map(|word| word.to_string()).collect();
                Action::Command { target: Target::Node(fresh.node), words }
            }
        };
        // A request without an effect never completes.
        let _ = intervene::perform(cluster, &action, record);
    }

    /// A number that grows when a fresh request completes.
    fn completed(self, Cluster { world, engine }: &Cluster) -> u64 {
        match self {
            Sender::Entrance(_) => Truth::of(world).total(Metric::Answered),
            Sender::Client(place) => engine.callers().client(place).answered(),
            Sender::Operator(fresh) => {
                let mut notes = world.info.notes.iter().enumerate();
                let is_done = notes.any(|(place, note)| {
                    world.notes_reached >> place & 1 == 1 && fresh.done.contains(&note.id)
                });
                u64::from(is_done && engine.unrecovered(&world.core.up, world.names()).is_none())
            }
        }
    }
}
