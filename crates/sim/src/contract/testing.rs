//! A harness for tests of handlers: one server, events in, effects out.

use super::protocol::{Answer, Cx, Effect, KeyedEffect, Out, Protocol, Request, TimerTag};
use crate::basics::rng::Rng;
use crate::description::command::Command;
use crate::description::info::{ParamValue, Params};
use interleave_model::spec::Service;
use interleave_model::types::{NodeId, NodeNames, Time};

/// One server without a cluster. Its methods panic on a mistake in the test.
pub struct Lab<P: Protocol> {
    /// The parameters.
    pub protocol: P,
    /// The state of the server.
    pub state: P::State,
    /// The server under test.
    pub me: NodeId,
    /// The nodes around it.
    pub names: NodeNames,
    /// What its clock reads.
    pub clock: Time,
    rng: Rng,
}

/// The effects of one event, each kind in its order.
pub struct Seen<P: Protocol> {
    /// The messages, with their receivers.
    pub sent: Vec<(NodeId, P::Msg)>,
    /// The ids of the timers that were set, with their lengths, or cancelled, with `None`.
    pub timers: Vec<(&'static str, Option<Time>)>,
    /// The answers, with client and serial number.
    pub answers: Vec<(NodeId, u64, Answer<Out<P>>)>,
    /// The ids of the notes.
    pub notes: Vec<&'static str>,
    /// The text of each note.
    pub texts: Vec<String>,
    /// The timers with keys, and the ends of arrivals.
    pub keyed: Vec<KeyedEffect>,
}

/// Returns the default parameters of `P` with another number of servers, values and flaws.
pub fn params<P: Protocol>(servers: u32, values: &[(&str, ParamValue)], flaws: &[&str]) -> Params {
    let mut params = Params { servers, ..Params::defaults(P::INFO) };
    for (name, value) in values {
        let index = P::INFO.params.iter().position(|param| param.name == *name);
        params.values[index.expect("a declared parameter")] = *value;
    }
    for id in flaws {
        let index = P::INFO.flaws.iter().position(|flaw| flaw.id == *id);
        params.flaws[index.expect("a declared flaw")] = true;
    }
    params
}

impl<P: Protocol> Lab<P> {
    /// Creates a server that has not started.
    pub fn new(params: &Params, me: NodeId) -> Lab<P> {
        let protocol = P::new(params);
        let names = NodeNames { servers: params.servers, clients: params.clients };
        Lab { state: protocol.init(me), protocol, me, names, clock: 0, rng: Rng::new(1) }
    }

    /// Starts the server.
    pub fn start(&mut self) -> Seen<P> {
        self.act(|protocol, state, cx| protocol.on_start(state, cx))
    }

    /// Leaves the server with what is on its stable storage.
    pub fn crash(&mut self) {
        self.state = self.protocol.on_crash(&self.state, self.me);
    }

    /// Delivers a message.
    pub fn receive(&mut self, from: NodeId, msg: P::Msg) -> Seen<P> {
        self.act(|protocol, state, cx| protocol.on_message(state, from, msg, cx))
    }

    /// Fires a timer.
    pub fn timer(&mut self, timer: impl Into<TimerTag>) -> Seen<P> {
        self.act(|protocol, state, cx| protocol.on_timer(state, timer.into(), cx))
    }

    /// Fires the timer of a key.
    pub fn timer_for(&mut self, timer: impl Into<TimerTag>, key: u64) -> Seen<P> {
        self.act(|protocol, state, cx| protocol.on_timer_for(state, timer.into(), key, cx))
    }

    /// Delivers a client's request, written as in a scenario: `put x 1`.
    pub fn request(&mut self, client: NodeId, number: u64, op: &str) -> Seen<P> {
        let words: Vec<&str> = op.split(' ').collect();
        let op = P::Service::parse(&words).expect(op);
        let request = Request { client, number, op };
        self.act(|protocol, state, cx| protocol.on_request(state, request, cx))
    }

    /// Executes a command.
    pub fn command(&mut self, command: &Command) -> Seen<P> {
        self.act(|protocol, state, cx| protocol.on_command(state, command, cx))
    }

    /// Runs any handler as one event.
    pub fn act(&mut self, handler: impl FnOnce(&P, &mut P::State, &mut Cx<'_, P>)) -> Seen<P> {
        let mut effects = Vec::new();
        let mut cx = Cx::new(self.me, self.names, self.clock, &mut self.rng, true, &mut effects);
        handler(&self.protocol, &mut self.state, &mut cx);
        Seen { keyed: cx.keyed_effects().to_vec(), ..Seen::of(effects) }
    }
}

impl<P: Protocol> Seen<P> {
    fn of(effects: Vec<Effect<P>>) -> Seen<P> {
        let id = |tag: TimerTag| P::INFO.timers[usize::from(tag.0)].id;
        let mut seen = Seen {
            sent: vec![],
            timers: vec![],
            answers: vec![],
            notes: vec![],
            texts: vec![],
            keyed: vec![],
        };
        for effect in effects {
            match effect {
                Effect::Send(to, msg) => seen.sent.push((to, msg)),
                Effect::SetTimer(tag, after) => seen.timers.push((id(tag), Some(after))),
                Effect::CancelTimer(tag) => seen.timers.push((id(tag), None)),
                Effect::Reply(to, number, answer) => seen.answers.push((to, number, answer)),
                Effect::Note(note, text) => {
                    assert!(!text.is_empty(), "the note {note} is not declared, or has no text");
                    seen.notes.push(note);
                    seen.texts.push(text);
                }
            }
        }
        seen
    }

    /// The text of the first note with this id.
    pub fn text(&self, id: &str) -> &str {
        let index = self.notes.iter().position(|note| *note == id);
        &self.texts[index.unwrap_or_else(|| panic!("no note {id} among {:?}", self.notes))]
    }

    /// The ids of the timers that were set.
    pub fn timers_set(&self) -> Vec<&'static str> {
        self.timers.iter().filter_map(|(id, after)| after.map(|_| *id)).collect()
    }

    /// The ids of the timers that were cancelled.
    pub fn timers_cancelled(&self) -> Vec<&'static str> {
        self.timers.iter().filter(|(_, after)| after.is_none()).map(|(id, _)| *id).collect()
    }
}
