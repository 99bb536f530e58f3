//! The rows of a trace while they grow: from the engine's waypoints, and from what the kernel sees.

use super::trace::{Phase, Remark, Row};
use crate::machine::core::Core;
use crate::machine::journal::{Entry, Visit, Wait, Waypoint};
use interleave_model::types::{MessageName, NodeId, Time};
use interleave_model::view::{Cast, Tone};

/// Marks a row as awaited until further notice.
const STILL: Time = Time::MAX;

/// Where the request of a row is.
#[derive(Clone, Copy, PartialEq)]
enum Place {
    /// In a call or a reply.
    Message { slot: u32, name: MessageName, due_at: Time, is_reply: bool },
    /// At the row's node.
    Node,
    /// Lost, while its caller waits.
    Lost,
    /// The row is over.
    Done,
}

/// A row that may still grow. Its last phase is open, unless it is done.
struct Growing {
    row: Row,
    visit: Visit,
    place: Place,
}

/// The rows in the order of their beginnings. The first is that of the users.
pub(super) struct Rows {
    rows: Vec<Growing>,
    /// The places of those that are not done.
    open: Vec<usize>,
    cast: Cast,
}

impl Growing {
    fn enter(&mut self, wait: Wait, now: Time) {
        if self.row.phases.last().is_none_or(|phase| phase.wait != wait) {
            self.end_phase(now);
            self.row.phases.push(Phase { wait, from: now, to: now });
        }
    }

    fn end_phase(&mut self, now: Time) {
        self.row.phases.last_mut().into_iter().for_each(|phase| phase.to = now);
    }

    fn remark(&mut self, at: Time, tone: Tone, text: &str) {
        self.row.remarks.push(Remark { at, tone, text: text.to_string() });
    }

    fn is_awaited(&self) -> bool {
        self.row.awaited_until == Some(STILL)
    }

    /// Its caller stops waiting.
    fn release(&mut self, now: Time) {
        self.row.awaited_until = self.row.awaited_until.map(|until| until.min(now));
        if self.place == Place::Lost {
            self.finish(now);
        }
    }

    fn finish(&mut self, now: Time) {
        self.end_phase(now);
        self.place = Place::Done;
        self.release(now);
    }

    fn lose(&mut self, now: Time, why: &str) {
        self.remark(now, Tone::Violated, why);
        self.enter(Wait::Silence, now);
        self.place = Place::Lost;
        if !self.is_awaited() {
            self.finish(now);
        }
    }

    /// Follows the message that a node has just sent, or the faster of two copies. Returns its receiver.
    fn depart(&mut self, entry: &Entry, is_reply: bool, core: &Core) -> Option<NodeId> {
        let flying = core.flights().map(|(slot, _)| slot);
        let slots = flying.chain(core.losses.iter().map(|loss| loss.slot));
        let is_it = |name: MessageName| (name.from, name.number) == (entry.node, entry.sent);
        let copies: Vec<u32> = slots.filter(|slot| is_it(core.flight(*slot).name)).collect();
        if copies.len() > 1 && !is_reply {
            self.remark(core.now, Tone::Trying, "call duplicated by the network");
        }
        let slot = copies.into_iter().min_by_key(|slot| core.flight(*slot).due_at)?;
        let name = core.flight(slot).name;
        self.enter(Wait::Network, core.now);
        self.place = Place::Message { slot, name, due_at: core.flight(slot).due_at, is_reply };
        self.watch(core);
        Some(core.flight(slot).to)
    }

    /// Notes what the last event has done to its message or its node.
    fn watch(&mut self, core: &Core) {
        let now = core.now;
        match &mut self.place {
            Place::Node if !core.up[self.row.node.index()] => match self.visit {
                Visit::Kept(_) => self.enter(Wait::Stored, now),
                _ => self.lose(now, "lost in a crash"),
            },
            Place::Message { slot, name, due_at, .. } if core.is_in_flight(*slot, *name) => {
                // A held link counts as the network, and a paused receiver as its queue.
                let flight = core.flight(*slot);
                let is_on_link = flight.held && !core.nodes[flight.to.index()].paused;
                *due_at = if is_on_link { STILL } else { flight.due_at };
            }
            &mut Place::Message { slot, name, due_at, is_reply } => {
                if due_at < now {
                    self.enter(Wait::Queue, due_at.max(self.row.to()));
                }
                let own =
                    core.losses.iter().find(|it| it.slot == slot && core.flight(slot).name == name);
                // One cut can lose more messages than the kernel remembers.
                let forgotten = core.losses.front().filter(|_| core.has_forgotten_losses());
                match own.or(forgotten) {
                    Some(loss) => {
                        let what = if is_reply { "reply" } else { "call" };
                        self.lose(now, &format!("{what} {}", loss.why.text()));
                    }
                    None if is_reply => self.finish(now),
                    None => self.place = Place::Node,
                }
            }
            _ => {}
        }
    }
}

impl Rows {
    /// Begins with the row of the users.
    pub fn new(users: NodeId, cast: Cast, now: Time) -> Rows {
        let mut rows = Rows { rows: Vec::new(), open: Vec::new(), cast };
        rows.add(None, (Visit::User, users), (true, ""), now).enter(Wait::Call, now);
        rows
    }

    /// Returns true if nothing goes on any more.
    pub fn are_done(&self) -> bool {
        self.open.is_empty()
    }

    /// Notes what the last event has done to messages and nodes.
    pub fn watch(&mut self, core: &Core) {
        for &place in &self.open {
            self.rows[place].watch(core);
        }
    }

    /// Ends the waits of rows that no longer have the request, and forgets those that are done.
    pub fn tidy(&mut self, core: &Core) {
        let rows = &mut self.rows;
        let can_wait = |it: &Growing| it.place == Place::Node && core.up[it.row.node.index()];
        self.open.retain(|&place| {
            if rows[place].row.parent.is_some_and(|parent| !can_wait(&rows[parent])) {
                rows[place].release(core.now);
            }
            rows[place].place != Place::Done
        });
    }

    /// Ends the row of the users.
    pub fn end(&mut self, now: Time, remark: Option<&str>) {
        remark.into_iter().for_each(|text| self.rows[0].remark(now, Tone::Violated, text));
        self.rows[0].finish(now);
    }

    /// Takes a report of the engine. One about a row that has left the node is about a duplicate, and
    /// is ignored.
    pub fn apply(&mut self, entry: &Entry, core: &Core) -> Option<()> {
        let (node, now) = (entry.node, core.now);
        match &entry.waypoint {
            Waypoint::Begin(purpose) => self.rows[0].row.purpose = purpose.clone(),
            Waypoint::Call { visit, parent, is_awaited, purpose } => {
                let parent = Some(self.find(*parent, node)?);
                let child = self.add(parent, (*visit, node), (*is_awaited, purpose), now);
                let callee = child.depart(entry, false, core)?;
                let child = &mut self.rows.last_mut()?.row;
                (child.node, child.name) = (callee, self.cast.name(callee).to_string());
            }
            Waypoint::Open { visit, parent, is_awaited, wait, purpose } => {
                let parent = Some(self.find(*parent, node)?);
                self.add(parent, (*visit, node), (*is_awaited, purpose), now).enter(*wait, now);
            }
            Waypoint::Close(visit) => self.at_node(*visit, node)?.finish(now),
            Waypoint::Waits(visit, wait) => self.at_node(*visit, node)?.enter(*wait, now),
            Waypoint::Remark(visit, tone, text) => {
                let place = self.find(*visit, node)?;
                self.rows[place].remark(now, *tone, text);
            }
            Waypoint::Reply(visit) => _ = self.at_node(*visit, node)?.depart(entry, true, core),
            Waypoint::TimeOut(visit) => {
                let row = self.rows.iter_mut().rfind(|it| it.visit == *visit)?;
                row.remark(now, Tone::Violated, "the caller times out");
                row.release(now);
            }
            Waypoint::Forgotten => {
                let is_kept = |it: &&mut Growing| it.row.node == node && it.place == Place::Node;
                self.rows
                    .iter_mut()
                    .filter(is_kept)
                    .for_each(|it| it.lose(now, "lost with the disk"));
            }
        }
        Some(())
    }

    /// The rows as they are now, each before those that it has caused.
    pub fn nested(&self, now: Time) -> Vec<Row> {
        let mut children = vec![Vec::new(); self.rows.len()];
        for (place, it) in self.rows.iter().enumerate().rev() {
            it.row.parent.into_iter().for_each(|parent| children[parent].push(place));
        }
        let (mut nested, mut next) = (Vec::new(), vec![(0, None)]);
        while let Some((place, parent)) = next.pop() {
            let mut row = Row { parent, ..self.rows[place].row.clone() };
            if self.rows[place].place != Place::Done {
                row.phases.last_mut().into_iter().for_each(|phase| phase.to = now);
                row.remarks.push(Remark { at: now, tone: Tone::Trying, text: "goes on".into() });
            }
            row.awaited_until = row.awaited_until.map(|until| until.min(now));
            row.phases.retain(|phase| phase.from < phase.to);
            row.phases.dedup_by(|later, earlier| {
                let is_same = later.wait == earlier.wait;
                earlier.to = if is_same { later.to } else { earlier.to };
                is_same
            });
            next.extend(children[place].iter().map(|child| (*child, Some(nested.len()))));
            nested.push(row);
        }
        nested
    }

    fn find(&self, visit: Visit, node: NodeId) -> Option<usize> {
        self.rows.iter().rposition(|it| it.visit == visit && it.row.node == node)
    }

    fn at_node(&mut self, visit: Visit, node: NodeId) -> Option<&mut Growing> {
        let place = self.find(visit, node)?;
        Some(&mut self.rows[place]).filter(|it| it.place == Place::Node)
    }

    fn add(
        &mut self,
        parent: Option<usize>,
        (visit, node): (Visit, NodeId),
        (is_awaited, purpose): (bool, &str),
        now: Time,
    ) -> &mut Growing {
        if let Some(parent) = parent.filter(|it| is_awaited && self.rows[*it].place == Place::Node)
        {
            self.rows[parent].enter(Wait::Call, now);
        }
        let row = Row {
            node,
            name: self.cast.name(node).to_string(),
            purpose: purpose.to_string(),
            parent,
            depth: parent.map_or(0, |parent| self.rows[parent].row.depth + 1),
            from: now,
            awaited_until: is_awaited.then_some(STILL),
            phases: Vec::new(),
            remarks: Vec::new(),
        };
        let place = self.rows.len();
        self.open.push(place);
        self.rows.push(Growing { row, visit, place: Place::Node });
        &mut self.rows[place]
    }
}
