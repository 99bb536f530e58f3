//! The coordinator: executes a client's operation at the servers that have the key.

use std::rc::Rc;

use super::{AGAIN, AGAIN_US, Copy, Msg, QuorumStore, State, Written};
use crate::protocols::blocks::placement::hash;
use crate::protocols::blocks::siblings::Seen;
use crate::service::{MultiValueOp, MultiValueOut};
use crate::sim::protocol::{Answer, Cx, Request};
use crate::view::{NodeId, Time};

/// An operation ends after this many attempts, so that missing copies are not requested for ever.
const ATTEMPTS: u32 = 8;

/// An operation of a client in progress.
#[derive(Clone, Debug, Hash)]
pub struct Operation {
    /// The number of its requests.
    pub id: u64,
    client: NodeId,
    number: u64,
    pub key: Rc<str>,
    pub reads: bool,
    /// The value to write, or the copies found so far.
    copy: Copy,
    /// The servers that were asked, each with the server that it replaces, if any.
    asked: Vec<(NodeId, Option<NodeId>)>,
    /// The servers that have answered, with their copies.
    pub answered: Vec<(NodeId, Copy)>,
    /// The writes that its client has seen, for the token.
    seen: Seen,
    pub replied: bool,
    attempts: u32,
}

impl Operation {
    fn ask(&self, (to, home): (NodeId, Option<NodeId>), cx: &mut Cx<'_, QuorumStore>) {
        let msg = match self.reads {
            true => Msg::Fetch(self.id, self.key.clone()),
            false => Msg::Store(self.id, self.key.clone(), self.copy.clone(), home),
        };
        cx.send(to, msg);
    }

    fn has_answered(&self, server: NodeId) -> bool {
        self.answered.iter().any(|(known, _)| *known == server)
    }
}

/// Reads a client's token: the hash of the key that it read last, and the writes that it has seen
/// there.
fn seen(token: &[u64], key: &str) -> Seen {
    match token.split_first() {
        Some((of, words)) if *of == hash(key.as_bytes(), 0) => Seen::from_words(words),
        _ => Seen::default(),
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
        let key = op.key().clone();
        let known = |it: &Operation| (it.client, it.number) == (client, number) && !it.replied;
        if state.running.iter().any(known) {
            return;
        }
        let mut homes = self.homes(&key);
        if self.enough {
            let reads = matches!(op, MultiValueOp::Get(_));
            let needed = if reads { self.read } else { self.write };
            while homes.len() as u32 > needed {
                homes.remove(cx.choose(homes.len() as u32) as usize);
            }
        }
        state.asked += 1;
        let mut operation = Operation {
            id: state.asked,
            client,
            number,
            key: key.clone(),
            reads: false,
            copy: Copy::default(),
            asked: homes.iter().map(|home| (*home, None)).collect(),
            answered: Vec::new(),
            seen: seen(cx.token(), &key),
            replied: false,
            attempts: 0,
        };
        let own = homes.contains(&state.me);
        let write = match op {
            MultiValueOp::Get(_) => None,
            MultiValueOp::Put(_, value) => Some(Some(value)),
            MultiValueOp::Delete(_) => Some(None),
        };
        match write {
            None => {
                operation.reads = true;
                operation.copy = if own { state.copy(&key) } else { Copy::default() };
            }
            Some(value) => self.take(state, &mut operation, (value, cx.clock()), own, cx),
        }
        if own {
            operation.answered.push((state.me, operation.copy.clone()));
        }
        for asked in operation.asked.iter().filter(|(to, _)| *to != state.me) {
            operation.ask(*asked, cx);
        }
        state.running.push(operation);
        cx.set_timer(AGAIN, AGAIN_US, AGAIN_US);
        self.count(state, state.running.len() - 1, cx);
    }

    /// Gives a write its number. It replaces the writes that its client has seen.
    fn take(
        &self,
        state: &mut State,
        operation: &mut Operation,
        (value, at): (Option<Rc<str>>, Time),
        own: bool,
        cx: &mut Cx<'_, Self>,
    ) {
        let key = &operation.key;
        let taken = state.taken.or_insert_with(key.clone(), || 0);
        *taken += 1;
        let dot = (state.me, *taken);
        let known = state.copy(key);
        let past = operation.seen.clone();
        let replaces = match self.siblings {
            true if self.version_per_server => known.seen.clone(),
            true => past.clone(),
            // Only timestamps decide. Otherwise copies with the same writes could differ.
            false => Seen::default(),
        };
        let mut copy = if own { known } else { Copy::default() };
        copy.write(dot, Written { value, at }, &replaces);
        self.resolve(&mut copy);
        if copy.values.len() > 1 {
            cx.note("siblings_left", || [key.clone().into(), (copy.values.len() as u64).into()]);
        }
        if own {
            state.copies.insert(key.clone(), copy.clone());
        }
        state.journal.taken.push((key.clone(), dot, past));
        operation.seen.add(dot);
        operation.copy = copy;
    }

    pub(super) fn on_stored(
        &self,
        state: &mut State,
        from: NodeId,
        id: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        self.handed_over(state, from, id, cx);
        let Some(place) = state.running.iter().position(|it| it.id == id && !it.reads) else {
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
        let Some(place) = state.running.iter().position(|it| it.id == id && it.reads) else {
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
        let needed = if operation.reads { self.read } else { self.write };
        let answers = operation.answered.len();
        if !operation.replied && answers as u32 >= needed {
            operation.replied = true;
            operation.reply(cx);
        }
        if answers >= operation.asked.len() {
            self.end(state, place, cx);
        }
    }

    fn end(&self, state: &mut State, place: usize, cx: &mut Cx<'_, Self>) {
        let operation = state.running.remove(place);
        if !operation.reads || !self.read_repair {
            return;
        }
        let homes = self.homes(&operation.key);
        for (server, copy) in &operation.answered {
            if *copy == operation.copy || !homes.contains(server) {
                continue;
            }
            cx.note("read_repaired", || [(*server).into(), operation.key.clone().into()]);
            if *server == state.me {
                self.store(state, &operation.key, &operation.copy, None, cx);
                continue;
            }
            state.asked += 1;
            let (key, copy) = (operation.key.clone(), operation.copy.clone());
            cx.send(*server, Msg::Store(state.asked, key, copy, None));
        }
    }

    /// Repeats the request to servers that have not answered in time or, in a sloppy quorum, sends
    /// it to the next servers on the ring instead.
    pub(super) fn ask_again(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let mut running = std::mem::take(&mut state.running);
        for operation in &mut running {
            operation.attempts += 1;
            let silent: Vec<(NodeId, Option<NodeId>)> = operation
                .asked
                .iter()
                .copied()
                .filter(|(it, _)| !operation.has_answered(*it))
                .collect();
            for (server, home) in silent {
                if !self.sloppy || operation.replied {
                    operation.ask((server, home), cx);
                    continue;
                }
                let asked = |it: &NodeId| operation.asked.iter().any(|(known, _)| known == it);
                let next = self.preferred(&operation.key).into_iter().find(|it| !asked(it));
                let Some(next) = next else {
                    operation.ask((server, home), cx);
                    continue;
                };
                let stands_in = (next, Some(home.unwrap_or(server)));
                operation.asked.push(stands_in);
                if next != state.me {
                    operation.ask(stands_in, cx);
                } else if operation.reads {
                    let copy = state.copy(&operation.key);
                    operation.copy.merge(&copy);
                    operation.answered.push((next, copy));
                } else {
                    let (key, copy) = (operation.key.clone(), operation.copy.clone());
                    self.store(state, &key, &copy, stands_in.1, cx);
                    operation.answered.push((next, copy));
                }
            }
        }
        state.running = running;
        for place in (0..state.running.len()).rev() {
            if state.running[place].attempts > ATTEMPTS {
                self.end(state, place, cx);
            } else {
                self.count(state, place, cx);
            }
        }
        if !state.running.is_empty() {
            cx.set_timer(AGAIN, AGAIN_US, AGAIN_US);
        }
    }
}

impl Operation {
    fn reply(&mut self, cx: &mut Cx<'_, QuorumStore>) {
        let out = match self.reads {
            false => MultiValueOut::Ok,
            true => {
                self.seen.join(&self.copy.seen);
                let values =
                    self.copy.values.iter().filter_map(|(_, written)| written.value.clone());
                let mut values: Vec<Rc<str>> = values.collect();
                values.sort_unstable();
                values.dedup();
                if values.len() > 1 {
                    cx.note("siblings_read", || [self.client.into(), (values.len() as u64).into()]);
                }
                MultiValueOut::Values(values)
            }
        };
        let key = hash(self.key.as_bytes(), 0);
        cx.give_token(&[&[key][..], &self.seen.to_words()].concat());
        cx.reply(self.client, self.number, Answer::Done(out));
    }
}
