//! Arrivals, and what the meter learns from clients.
//!
//! An arrival goes to the protocol's entrance, or else to a session of the users' pool. If the protocol knows
//! only the scenario's clients, or the requests are simple, it goes to the client with the fewest open
//! calls. There it may wait behind other calls, and that wait is part of its latency.

use super::cluster::{ARRIVAL, Cluster};
use crate::description::load::{Fate, MAX_OPEN};
use crate::machine::stream::Flow;
use crate::machine::trace::EventKind;
use crate::machine::users;
use crate::machine::world::Record;
use interleave_model::types::NodeId;

impl Cluster {
    /// Takes the arrival that is due, unless a user at the entrance gives up first.
    #[inline(never)]
    pub(super) fn admit(&mut self, record: &mut Record) {
        let (now, traffic) = (self.world.core.now, self.world.traffic());
        if let Some(&(_, request)) = traffic.deadlines.first().filter(|(at, _)| *at <= now) {
            return self.give_up(request, record);
        }
        let (arrival, next_at) = traffic.arrivals.take();
        let rng = traffic.arrivals.rng_for(arrival);
        traffic.next_at = next_at;
        let curve = traffic.arrivals.curve();
        if curve.start() < curve.end().0 {
            let rate = next_at.map_or(0, |at| curve.at(at));
            self.world.core.stream = Flow::at_rate(self.world.core.stream.take(), rate);
        }
        self.world.digest.word(4 << 32 | u64::from(arrival.key));

        let has_room = self.world.traffic().meter.open() < MAX_OPEN;
        let sender = if has_room { self.sender() } else { None };
        let Cluster { world, engine } = self;
        let first_client = NodeId(world.names().servers);
        let node = world.names().host(sender.or(engine.entrance()).unwrap_or(first_client));
        world.tick(node, None);
        (record.node, record.kind) = (Some(node), Some(EventKind::Timer(ARRIVAL)));

        match sender {
            None => world.measure(|meter, now| meter.refuse(now)),
            Some(_) if engine.entrance().is_none() => {}
            Some(_) => world.traffic().arrive(arrival.number, now),
        }
        world.expect_user();
        if let Some(sender) = sender {
            engine.arrive(world, sender, (arrival, rng), record);
        }
    }

    /// Hands the entrance one more arrival than the load has sent.
    pub(super) fn admit_fresh(&mut self, entrance: NodeId) {
        let Cluster { world, engine } = self;
        let (now, traffic) = (world.core.now, world.traffic());
        let arrival = traffic.arrivals.extra();
        let rng = traffic.arrivals.rng_for(arrival);
        traffic.meter.arrive(arrival.number, now);
        engine.arrive(world, entrance, (arrival, rng), &mut Record::default());
    }

    /// Ends a request for its user. The entrance does not learn of that, and may still deliver it.
    fn give_up(&mut self, request: u64, record: &mut Record) {
        let (world, entrance) = (&mut self.world, self.engine.entrance());
        world.digest.word(5 << 32 | request);
        world.end_requests(Some(request), Fate::TimedOut);
        world.expect_user();
        entrance.into_iter().for_each(|node| world.tick(node, None));
        (record.node, record.kind) = (entrance, Some(EventKind::Timer(users::TIMERS[2])));
        if record.on {
            record.note("user_gives_up", format!("The user of request {request} gives up"));
        }
    }

    /// The entrance, session or client that sends the next request, if one runs.
    fn sender(&mut self) -> Option<NodeId> {
        let Cluster { world, engine } = self;
        let (core, names) = (&world.core, world.core.names);
        let runs = |node: NodeId| core.up[node.index()] && !core.nodes[node.index()].paused;
        if let Some(entrance) = engine.entrance() {
            return runs(entrance).then_some(entrance);
        }
        if engine.takes_users() && world.traffic.as_ref()?.arrivals.simple_keys().is_none() {
            return world.traffic.as_mut()?.pool.take(names, &runs);
        }
        let clients = (0..names.clients as usize).map(|place| engine.callers().client(place));
        // Clients take turns with simple requests.
        let takes_turns = world.traffic.as_ref()?.arrivals.simple_keys().is_some();
        let running = clients.filter(|it| runs(it.me()) && (!takes_turns || it.takes_simple()));
        let load = |calls: u64, ended: u64| (calls - ended, takes_turns.then_some(calls));
        running.min_by_key(|client| load(client.calls().len(), client.ended())).map(|it| it.me())
    }
}
