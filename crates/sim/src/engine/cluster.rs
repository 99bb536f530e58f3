//! A cluster at one moment: a `World` and the `Engine` of a protocol in it.
//!
//! Cloning it is what a keyframe costs: states are shared until they change.

use super::shell::{Engine, Kind};
use crate::basics::digest::Digest;
use crate::basics::rng::mix;
use crate::contract::session::{LossReason, Setup, Watch};
use crate::description::command::Command;
use crate::description::load::Fate;
use crate::machine::core::{CLIENT_TIMERS, Core, Ready, TimerTag};
use crate::machine::gauge::Jobs;
use crate::machine::trace::{EventKind, LOST, Note};
use crate::machine::truth::Truth;
use crate::machine::users;
use crate::machine::world::{Record, World};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Field, NodeView, Tone, Value};

/// The name of the timer that an arrival appears as.
pub const ARRIVAL: &str = "arrival";

/// A cluster at one moment.
pub struct Cluster {
    /// The protocol-independent state.
    pub world: World,
    /// The protocol-specific state.
    pub engine: Box<dyn Engine>,
}

impl Clone for Cluster {
    fn clone(&self) -> Cluster {
        Cluster { world: self.world.clone(), engine: self.engine.boxed() }
    }
}

impl Cluster {
    /// The cluster at time zero, every node started that is not absent. The error names the given state that is
    /// wrong.
    pub fn new(kind: Kind, setup: &Setup, watch: Watch) -> Result<Cluster, (usize, String)> {
        let mut engine = (kind.make)(setup);
        let names = NodeNames { servers: setup.params.servers, clients: setup.params.clients };
        let timers = kind.info.timers.len().max(CLIENT_TIMERS.len() + users::TIMERS.len());
        let mut core = Core::new(names, setup.seed, setup.network, setup.manual, timers);
        core.network.set_regions(setup.regions());
        core.own_work = names
            .servers()
            .map(|it| u64::from(engine.works(it)) << (it.0 % 64))
            .fold(0, |all, it| all | it);

        for (place, (node, words)) in setup.given.iter().enumerate() {
            if Setup::is_label(words) {
                continue;
            }
            if names.is_client(*node) {
                return Err((place, "only servers can be given a state".to_string()));
            }
            if words[..] == [Setup::ABSENT] {
                core.up[node.index()] = false;
                continue;
            }
            // As elsewhere in a scenario, a name counts where its word would otherwise be an error.
            let ids: Vec<String> = words.iter().map(|word| setup.with_id(word, names)).collect();
            let give = |engine: &mut dyn Engine, words: &[String]| {
                engine.given(*node, &words.iter().map(String::as_str).collect::<Vec<_>>())
            };
            let has_names = ids != *words && give(&mut *engine.boxed(), words).is_err();
            give(&mut *engine, if has_names { &ids } else { words }).map_err(|why| (place, why))?;
        }

        let mut world = World::new(kind.info, core, watch);
        (world.seed, world.expects_load) = (setup.seed, setup.has_load());
        world.groups = setup.groups().map(|(name, node)| (name.to_string(), node)).collect();
        engine.waive(&mut world.verdicts);
        if let Some(blame) = kind.given.blame(setup) {
            world.verdicts.excuse(blame);
        }
        if engine.entrance().is_some() {
            world.traffic();
        }
        for node in names.servers() {
            if world.core.up[node.index()] {
                engine.start(&mut world, node, &mut Record::default());
            }
        }
        Ok(Cluster { world, engine })
    }

    /// Executes the event that [`Core::next_at`] has just found.
    #[inline]
    pub fn step(&mut self, record: &mut Record) {
        let world = &mut self.world;
        let Some(ready) = world.core.take_next() else { return };
        world.core.steps += 1;
        world.digest.word(world.core.now);
        match ready {
            Ready::Message(slot) => self.arrive(slot, record),
            Ready::Timer(node, tag, set_step) => self.fire(node, tag, set_step, record),
            Ready::Arrival => self.admit(record),
            Ready::Wake(node) => {
                world.digest.word(2 << 32 | u64::from(node.0));
                world.core.resume(node);
                world.tick(node, None);
                if record.on {
                    record.node = Some(node);
                    record.kind = Some(EventKind::Wake);
                }
            }
        }
    }

    /// Delivers a message.
    #[inline]
    fn arrive(&mut self, slot: u32, record: &mut Record) {
        let world = &mut self.world;
        let flight = world.core.flight(slot);
        let (from, to, name, kind) = (flight.name.from, flight.to, flight.name, flight.kind);
        let sent_step = flight.sent_step;
        world.digest.word(u64::from(name.number) << 32 | u64::from(name.copy) << 16);
        world.digest.word(u64::from(from.0) << 32 | u64::from(to.0));
        let refusal = world.core.refusal(slot);
        if record.on {
            record.cause = Some(sent_step).filter(|&step| step > 0);
            record.node = Some(to);
            let kind = world.kind_name(kind);
            record.kind = Some(match refusal {
                None => {
                    let view = self.engine.packet_view(slot, world.names());
                    let summary = view.map(|view| view.summary).unwrap_or_default();
                    EventKind::Receive { message: name, kind, summary }
                }
                Some(_) => EventKind::Missed { message: name, kind },
            });
        }
        if let Some(why) = refusal {
            if record.on && why != LossReason::Down {
                let plain = format!("The message is {}.", why.text());
                record.notes.push(Note { id: LOST, text: why.text().to_string(), plain });
            }
            if why == LossReason::Overflow {
                world.core.count_overflow(to);
            }
            return world.core.lose(slot, why);
        }
        if let Some(mut repeats) = world.repeats.take() {
            repeats.record(world.kind_name(kind), [from, to], &|| self.engine.packet_digest(slot));
            world.repeats = Some(repeats);
        }
        world.core.remove_flight(slot);
        world.tick(to, Some(slot));
        self.engine.receive(world, slot, (from, to), record);
    }

    /// Fires a timer.
    #[inline]
    fn fire(&mut self, node: NodeId, tag: TimerTag, set_step: u64, record: &mut Record) {
        let world = &mut self.world;
        world.digest.word(1 << 32 | u64::from(tag.0) << 16 | u64::from(node.0));
        world.tick(node, None);
        if record.on {
            let client = world.names().is_client(node);
            record.cause = Some(set_step).filter(|&step| step > 0);
            record.node = Some(node);
            record.kind = Some(EventKind::Timer(world.timer_name(client, tag)));
        }
        match world.core.take_key(node, tag) {
            Some(key) => self.engine.fire_for(world, (node, tag), key, record),
            None => self.engine.fire(world, node, tag, record),
        }
    }

    /// Executes a command at a server. Returns true if the record is on and nothing came of the
    /// command. A note then says why: the server's own, or one of the kernel.
    pub(super) fn command(&mut self, node: NodeId, command: &Command, record: &mut Record) -> bool {
        let (sent, notes) = (record.sent.len(), record.notes.len());
        let before = record.on.then(|| (self.engine.boxed(), self.due_times(node)));
        self.engine.command(&mut self.world, node, command, record);

        let (names, up) = (self.world.names(), &self.world.core.up);
        let state = |engine: &dyn Engine| {
            let mut digest = Digest::default();
            engine.hash(up, &mut digest);
            (digest.value(), engine.node_view(node, names))
        };
        let is_idle = before.is_some_and(|(engine, timers)| {
            (sent, timers) == (record.sent.len(), self.due_times(node))
                && self.world.switched_off.is_empty()
                && state(&*engine) == state(&*self.engine)
        });
        if is_idle && notes == record.notes.len() {
            let text = format!("{} has nothing to do for `{}` now", names.name(node), command.id);
            record.note("unchanged", text);
        }
        is_idle
    }

    fn due_times(&self, node: NodeId) -> Vec<(TimerTag, Time)> {
        self.world.core.timers(node).map(|timer| (timer.tag, timer.due_at)).collect()
    }

    /// A node crashes: only what is on stable storage is left.
    pub fn crash(&mut self, node: NodeId) {
        self.world.tick(node, None);
        self.stop(node);
    }

    fn stop(&mut self, node: NodeId) {
        self.world.core.crash(node);
        self.world.gauge(node, &|gauge, now| gauge.set(Jobs::default(), now));
        if self.engine.entrance() == Some(node) {
            self.world.end_requests(None, Fate::TimedOut);
        }
        self.engine.crash(&mut self.world, node);
    }

    /// Crashes the servers that another one has switched off. It is an event of that other one, so
    /// their own clocks do not tick.
    pub fn switch_off(&mut self, record: &mut Record) {
        for node in std::mem::take(&mut self.world.switched_off) {
            if self.world.core.up[node.index()] {
                self.stop(node);
                record.switched_off = true;
            }
        }
    }

    /// A crashed node starts from what is on stable storage.
    pub fn restart(&mut self, node: NodeId, record: &mut Record) {
        self.world.core.up[node.index()] = true;
        self.world.tick(node, None);
        self.engine.start(&mut self.world, node, record);
    }

    /// A node loses its disk, and restarts with nothing.
    pub fn wipe(&mut self, node: NodeId, record: &mut Record) {
        if self.world.core.up[node.index()] {
            self.stop(node);
        }
        if !self.engine.counts_lost_disks() && self.has_stored(node) {
            let name = self.world.names().name(node);
            self.world
                .verdicts
                .excuse(format!("{name} lost its disk, which the properties assume never happens"));
            self.world.verdicts.lose_disk(self.engine.needs_disks());
        }
        self.engine.wipe(&mut self.world, node);
        self.restart(node, record);
    }

    /// Returns true if a crashed server has anything to lose with its disk.
    fn has_stored(&self, node: NodeId) -> bool {
        let mut wiped = self.clone();
        wiped.engine.wipe(&mut wiped.world, node);
        wiped.digest() != self.digest()
    }

    /// Puts a copy of a message in flight.
    pub fn duplicate(&mut self, slot: u32) {
        let copy = self.world.core.duplicate(slot);
        self.engine.copy_packet(slot, copy);
        if let Some(causality) = &mut self.world.causality {
            causality.copy_stamp(slot, copy);
        }
    }

    /// Returns the digest of all events and states.
    pub fn digest(&self) -> u64 {
        let core = &self.world.core;
        let mut digest: Digest = self.world.digest;
        digest.word(core.steps);
        self.engine.hash(&core.up, &mut digest);
        let mut flying = 0u64;
        for (_, flight) in core.flights() {
            let name = u64::from(flight.name.from.0) << 40 | u64::from(flight.name.number) << 8;
            flying = flying.wrapping_add(mix(name | u64::from(flight.name.copy)));
        }
        digest.word(flying);
        digest.value()
    }

    /// Returns a node's state for display.
    pub fn view(&self, node: NodeId) -> NodeView {
        let mut view = self.engine.node_view(node, self.world.names());
        view.fields.extend(self.engine.true_fields(&self.world, node));
        view.fields.extend(self.usage_fields(node).into_iter().flatten());
        if !self.world.core.up[node.index()] {
            view.tone = Tone::Down;
        }
        view
    }

    /// The metrics of a server in a run with load or limits.
    fn usage_fields(&self, node: NodeId) -> Option<[Field; 3]> {
        let world = &self.world;
        let has_load = world.expects_load || world.traffic.is_some() || world.core.has_limits();
        if world.names().is_client(node) || !has_load {
            return None;
        }
        let usage = Truth::of(world).recent_usage(node).unwrap_or_default();
        let field = |name, paper, value| Field { name, paper, value, durable: false };
        let latency = usage.latency.map_or(Value::None, Value::Duration);
        Some([
            field("load_queue", "messages and jobs that wait", usage.queue.into()),
            field("load_busy", "per cent of the last second", (usage.busy_permille / 10).into()),
            field("load_latency", "mean of the last second", latency),
        ])
    }
}
