//! The coordinator: executes a client's operation at the servers that have the key.

use std::rc::Rc;

use super::info::Note;
use super::{AGAIN_US, Copy, Event, Msg, QuorumStore, State, Timer, Written, context};
use interleave_blocks::copies::Recent;
use interleave_blocks::quorum::{bit, nodes};
use interleave_blocks::sessions::Status;
use interleave_blocks::siblings::{Dot, Seen};
use interleave_model::spec::{MultiValueOp, MultiValueOut};
use interleave_model::types::{NodeId, Time};
use interleave_model::view::Value;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::{Answer, Cx, Request, Token};

/// A server repeats its requests this often. Then it leaves missing copies to anti-entropy.
const ATTEMPTS: u32 = 8;

/// An operation of a client in progress.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct Operation {
    /// The number of its requests.
    pub id: u64,
    pub client: NodeId,
    pub number: u64,
    pub key: Rc<str>,
    /// The write; `None` for a read.
    dot: Option<Dot>,
    /// The value to write, or the copies found so far.
    copy: Copy,
    /// The servers that were asked, each with the server that it replaces, if any.
    asked: Vec<(NodeId, Option<NodeId>)>,
    /// The servers that have answered, with their copies.
    pub answered: Vec<(NodeId, Copy)>,
    /// The contexts of its client.
    token: Token,
    pub replied: bool,
    attempts: u32,
    /// True if it began after the timer was set, so that the next timeout is too early for it.
    fresh: bool,
    began: Unhashed<Time>,
}

impl Operation {
    /// Returns true for a read.
    pub fn reads(&self) -> bool {
        self.dot.is_none()
    }

    /// Returns true while requests are repeated. Later, the operation only waits for slow answers.
    pub fn is_asking(&self) -> bool {
        self.attempts <= ATTEMPTS
    }

    fn ask(&self, (to, home): (NodeId, Option<NodeId>), cx: &mut Cx<'_, QuorumStore>) {
        let msg = match self.reads() {
            true => Msg::Fetch(self.id, self.key.clone()),
            false => Msg::Store(self.id, self.key.clone(), self.copy.clone(), home),
        };
        cx.send(to, msg);
    }

    /// Reports the servers whose answers complete the operation.
    fn report_quorum(&self, recent: &mut Recent, cx: &mut Cx<'_, QuorumStore>) {
        let quorum = self.answered.iter().fold(0, |quorum, (server, _)| quorum | bit(*server));
        let values = || [self.client.into(), Value::Nodes(nodes(quorum))];
        if self.reads() {
            cx.report(Note::ReadAnswered, values);
            recent.read(&self.key, *self.began, quorum);
        } else {
            cx.report(Note::WriteAnswered, values);
            recent.written(&self.key, cx.clock_for_display(), quorum);
        }
    }

    fn has_answered(&self, server: NodeId) -> bool {
        self.answered.iter().any(|(known, _)| *known == server)
    }
}

impl QuorumStore {
    /// Starts a client's operation.
    pub(super) fn coordinate(
        &self,
        state: &mut State,
        request: Request<MultiValueOp>,
        cx: &mut Cx<'_, Self>,
    ) {
        let Request { client, number, op } = request;
        if state.sessions.status(client, number) != Status::New && !self.duplicate_accepted {
            return cx.report(Note::RequestIgnored, || [client.into(), number.into()]);
        }
        state.sessions.finish(client, number, ());
        state.running.retain(|operation| operation.client != client || operation.is_asking());
        if let Some(number) = context::answered(cx.token()) {
            state.journal.events.push(Event::Received { client, number });
        }

        let (key, write) = match op {
            MultiValueOp::Get(key) => (key, None),
            MultiValueOp::Put(key, value) => (key, Some(Some(value))),
            MultiValueOp::Delete(key) => (key, Some(None)),
        };
        let mut homes = self.homes(&key);
        while self.enough && write.is_none() && homes.len() as u32 > self.read {
            homes.remove(cx.choose(homes.len() as u32) as usize);
        }
        let own = homes.contains(&state.me);
        state.asked += 1;
        let mut operation = Operation {
            id: state.asked,
            client,
            number,
            key: key.clone(),
            dot: None,
            copy: if own { state.copy(&key) } else { Copy::default() },
            asked: homes.iter().map(|home| (*home, None)).collect(),
            answered: Vec::new(),
            token: cx.token().into(),
            replied: false,
            attempts: 0,
            fresh: state.running.iter().any(Operation::is_asking),
            began: Unhashed(cx.clock_for_display()),
        };
        match write {
            None => {
                state.journal.events.push(Event::ReadBegun { client, number, key: key.clone() });
            }
            Some(value) => {
                let written = Written { value, at: cx.clock(), by: client };
                state.journal.last.0 = Some((key.clone(), written.clone()));
                self.take(state, &mut operation, written, cx);
            }
        }
        if own {
            if !operation.reads() {
                state.journal.stored.push(key.clone());
                state.copies.insert(key, operation.copy.clone());
            }
            operation.answered.push((state.me, operation.copy.clone()));
        }

        for asked in operation.asked.iter().filter(|(to, _)| *to != state.me) {
            operation.ask(*asked, cx);
        }
        // A steady stream of requests must not postpone the timer of earlier operations.
        if !operation.fresh {
            cx.set_timer(Timer::Again, AGAIN_US, AGAIN_US);
        }
        state.running.push(operation);
        self.count(state, state.running.len() - 1, cx);
    }

    /// Gives a write its number. It replaces the writes that its client has seen or made.
    fn take(
        &self,
        state: &mut State,
        operation: &mut Operation,
        written: Written,
        cx: &mut Cx<'_, Self>,
    ) {
        let (key, copy) = (operation.key.clone(), &mut operation.copy);
        let taken = state.taken.entry(key.clone()).or_default();
        *taken += 1;
        let dot = (state.me, *taken);
        cx.report(Note::WriteNumbered, || [key.clone().into(), dot.1.into()]);
        state.journal.recent.writing(&key, *operation.began);

        // A context lacks the client's writes that timed out. They would pile up during a partition.
        let mut past = context::get(&operation.token, &key);
        if !self.context_forgotten {
            let own = copy.values.iter().filter(|(_, earlier)| earlier.by == written.by);
            own.for_each(|(dot, _)| past.add(*dot));
        }
        let replaces = match self.siblings {
            true if self.version_per_server => copy.seen.clone(),
            true => past.clone(),
            // Only timestamps decide. Otherwise copies with the same writes could differ.
            false => Seen::default(),
        };
        copy.write(dot, written, &replaces);
        self.resolve(copy);
        if copy.values.len() > 1 {
            cx.report(Note::SiblingsLeft, || {
                [key.clone().into(), (copy.values.len() as u64).into()]
            });
        }
        operation.dot = Some(dot);
        let (client, number) = (operation.client, operation.number);
        state.journal.events.push(Event::Written { client, number, key, dot, past });
    }

    pub(super) fn on_stored(
        &self,
        state: &mut State,
        from: NodeId,
        id: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        self.handed_over(state, from, id, cx);
        let Some(place) = state.running.iter().position(|it| it.id == id && !it.reads()) else {
            return;
        };
        let operation = &mut state.running[place];
        if !operation.has_answered(from) {
            operation.answered.push((from, Copy::default()));
            self.count(state, place, cx);
        }
    }

    pub(super) fn on_found(
        &self,
        state: &mut State,
        from: NodeId,
        id: u64,
        copy: Copy,
        cx: &mut Cx<'_, Self>,
    ) {
        let Some(place) = state.running.iter().position(|it| it.id == id && it.reads()) else {
            return;
        };
        let operation = &mut state.running[place];
        if !operation.has_answered(from) {
            operation.copy.merge(&copy);
            self.resolve(&mut operation.copy);
            operation.answered.push((from, copy));
            self.count(state, place, cx);
        }
    }

    /// Answers the client when enough servers have answered. When all have, repairs old copies.
    fn count(&self, state: &mut State, place: usize, cx: &mut Cx<'_, Self>) {
        let operation = &mut state.running[place];
        let needed = match operation.reads() {
            true => self.read,
            false if self.quorum_not_awaited => 1,
            false => self.write,
        };
        let answers = operation.answered.len();
        if !operation.replied && answers as u32 >= needed {
            operation.replied = true;
            operation.report_quorum(&mut state.journal.recent, cx);
            state.journal.events.push(self.reply(operation, cx));
        }
        if answers >= operation.asked.len() {
            state.budget.earn(state.running.len());
            let operation = state.running.remove(place);
            self.repair(state, &operation, cx);
        }
    }

    /// Updates the old copies that a read has found.
    fn repair(&self, state: &mut State, operation: &Operation, cx: &mut Cx<'_, Self>) {
        if !operation.reads() || !self.read_repair {
            return;
        }
        let homes = self.homes(&operation.key);
        for (server, copy) in &operation.answered {
            if *copy == operation.copy || !homes.contains(server) {
                continue;
            }
            cx.report(Note::ReadRepaired, || [(*server).into(), operation.key.clone().into()]);
            if *server == state.me {
                self.store(state, &operation.key, &operation.copy, None, cx);
                continue;
            }
            state.asked += 1;
            let (key, copy) = (operation.key.clone(), operation.copy.clone());
            cx.send(*server, Msg::Store(state.asked, key, copy, None));
        }
    }

    /// Handles the timer of all operations that wait for servers.
    pub(super) fn ask_again(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let mut running = std::mem::take(&mut state.running);
        let mut exhausted = Vec::new();
        // The operations whose clients wait come first in the budget.
        let waiting = running.iter().filter(|it| it.is_asking() && !it.replied).count();
        let open = running.iter().filter(|it| it.is_asking()).count();
        let mut ahead = [0, waiting];
        for operation in running.iter_mut().filter(|operation| operation.is_asking()) {
            if std::mem::take(&mut operation.fresh) {
                continue;
            }
            operation.attempts += 1;
            let ahead = &mut ahead[usize::from(operation.replied)];
            // Under a load, even a few open operations of each coordinator would swamp a slow server.
            let may_repeat = match cx.names().is_user(operation.client) {
                true => !operation.replied && (*ahead == 0 || state.budget.spend()),
                false => state.budget.allows_among(*ahead, open),
            };
            *ahead += 1;
            self.ask_silent(state, operation, may_repeat, cx);
            if !operation.is_asking() {
                exhausted.push(operation.id);
            }
        }
        state.running = running;

        for place in (0..state.running.len()).rev() {
            let id = state.running[place].id;
            self.count(state, place, cx);
            if exhausted.contains(&id) && state.running.get(place).is_some_and(|it| it.id == id) {
                self.stop_asking(state, place, cx);
            }
        }
        if state.running.iter().any(Operation::is_asking) {
            cx.set_timer(Timer::Again, AGAIN_US, AGAIN_US);
        }
    }

    /// Repeats the request to servers that have not answered in time or, in a sloppy quorum, sends
    /// it to the next servers on the ring instead.
    fn ask_silent(
        &self,
        state: &mut State,
        operation: &mut Operation,
        may_repeat: bool,
        cx: &mut Cx<'_, Self>,
    ) {
        let mut silent = operation.asked.clone();
        silent.retain(|(server, _)| !operation.has_answered(*server));
        for (server, home) in silent {
            let is_new = |it: &NodeId| operation.asked.iter().all(|(known, _)| known != it);
            let replaces = self.sloppy && !operation.replied;
            let next = replaces.then(|| self.preferred(&operation.key).into_iter().find(is_new));
            let Some(next) = next.flatten() else {
                if may_repeat {
                    operation.ask((server, home), cx);
                }
                continue;
            };

            cx.report(Note::StandInAsked, || [next.into(), server.into()]);
            let stands_in = (next, Some(home.unwrap_or(server)));
            operation.asked.push(stands_in);
            if next != state.me {
                operation.ask(stands_in, cx);
            } else if operation.reads() {
                let copy = state.copy(&operation.key);
                operation.copy.merge(&copy);
                self.resolve(&mut operation.copy);
                operation.answered.push((next, copy));
            } else {
                self.store(state, &operation.key, &operation.copy, stands_in.1, cx);
                operation.answered.push((next, Copy::default()));
            }
        }
    }

    /// Ends an operation after its last attempt. If its client may still wait, slow answers can
    /// complete it until that client's next request.
    fn stop_asking(&self, state: &mut State, place: usize, cx: &mut Cx<'_, Self>) {
        let operation = state.running.remove(place);
        self.repair(state, &operation, cx);
        if operation.replied {
            return;
        }
        let Operation { client, number, .. } = operation;
        cx.report(Note::QuorumMissing, || {
            [client.into(), (operation.answered.len() as u64).into()]
        });
        if state.sessions.status(client, number) != Status::Overtaken {
            state.running.insert(place, operation);
        }
    }

    /// Answers the client of an operation, and gives it the new context of the key.
    fn reply(&self, operation: &Operation, cx: &mut Cx<'_, Self>) -> Event {
        let Operation { client, number, ref key, ref copy, ref token, .. } = *operation;
        let mut seen = context::get(token, key);
        let (out, event) = match operation.dot {
            Some(dot) => {
                // The copies that know this write also know what it has replaced.
                seen = seen.without_gaps();
                seen.add(dot);
                (MultiValueOut::Ok, Event::Acknowledged { client, number, key: key.clone(), dot })
            }
            None => {
                seen.join(&copy.seen);
                let values = copy.values.iter().filter_map(|(_, written)| written.value.clone());
                let mut values: Vec<Rc<str>> = values.collect();
                values.sort_unstable();
                values.dedup();
                if values.len() > 1 {
                    cx.report(Note::SiblingsRead, || [client.into(), (values.len() as u64).into()]);
                }
                let event = Event::Read { client, number, key: key.clone(), copy: copy.clone() };
                (MultiValueOut::Values(values), event)
            }
        };
        let others = if self.context_forgotten { &[] } else { &token[..] };
        cx.give_token(&context::set(others, number, key, &seen));
        cx.reply(client, number, Answer::Done(out));
        event
    }
}
