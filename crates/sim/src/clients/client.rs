//! A client: a node that sends one request after another and records its calls.
//!
//! It handles operations and answers as text, so that it is compiled only once for all services.
//! [`crate::clients::group`] keeps them with their types.
//!
//! A client asks the server that answered last, follows redirections, and after a timeout tries the
//! next server. Outdated redirections can lead it in a circle, so a client that finds no answer for a
//! while asks all servers in turn. With an idempotency key, a retry repeats its serial number, so that
//! servers can recognize it. Without one, every attempt is a new request.

use std::hash::Hash;
use std::rc::Rc;

use crate::basics::chunks::Chunks;
use crate::basics::digest::Digest;
use crate::contract::protocol::Answer;
use crate::contract::session::{Call, ClientRules, Outcome};
use crate::machine::core::{BACKOFF, TIMEOUT, TimerTag};
use interleave_model::types::{NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Field, NodeView, Tone, Value};

/// For so long, a redirection that leads nowhere may only be waiting for a failover.
const TRUST: Time = 3 * SECOND;

/// A client.
#[derive(Clone, Debug)]
pub struct Client {
    me: NodeId,
    names: NodeNames,
    rules: ClientRules,
    /// How many serial numbers it skips after a call that it gave up: 1 for transactional services,
    /// so that the server notices that a statement is missing.
    gap: u64,
    /// The server that it asks, unless the protocol chooses one for a call.
    target: NodeId,
    /// From a redirection to the next answer. It outlasts a call that is given up.
    search: Option<Search>,
    next_number: u64,
    current: Option<Attempt>,
    calls: Chunks<CallRecord>,
    /// The serial number of the first attempt of each call that was started.
    first_numbers: Chunks<u64>,
    /// The number of calls that were started. The others wait, because calls are sequential.
    begun: u64,
    /// The number of calls that have ended.
    ended: u64,
    /// The number of answered calls, and the last answer.
    answered: u64,
    answer: Option<Rc<str>>,
    /// True while the user or the script leads its transaction, so that simple requests stay out of it.
    pub(crate) is_steered: bool,
}

/// A call.
#[derive(Clone, Debug)]
pub struct CallRecord {
    /// The operation, as the service prints it.
    pub op: Rc<str>,
    /// The server to which the protocol sends the call first, if it names one.
    pub first: Option<NodeId>,
    /// When the client got it from the scenario or user.
    pub wanted_at: Time,
    /// When it was first sent. Before that, when the client got the request from the scenario or user.
    pub called_at: Time,
    /// The step of that event.
    pub called_step: u64,
    /// How often it was sent.
    pub attempts: u32,
    /// The result.
    pub ending: Ending,
    /// True for a request of the load until a server has sent its result.
    awaits_service: bool,
}

/// The result of a call, with its time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ending {
    /// The call is still open.
    Open,
    /// The answer, as the service prints it.
    Done(Rc<str>, Time, u64),
    /// The server refused: the operation has no effect.
    Refused(&'static str, Time),
    /// The client gave up; it may have happened.
    Unknown(Time),
}

impl CallRecord {
    fn shown(&self, client: NodeId) -> Call {
        Call {
            client,
            op: self.op.to_string(),
            called_at: self.called_at,
            called_step: self.called_step,
            attempts: self.attempts,
            outcome: match &self.ending {
                Ending::Open => Outcome::Open,
                Ending::Done(out, at, step) => {
                    Outcome::Done { out: out.to_string(), at: *at, step: *step }
                }
                Ending::Refused(why, at) => Outcome::Refused { why, at: *at },
                Ending::Unknown(at) => Outcome::Unknown { at: *at },
            },
        }
    }
}

#[derive(Clone, Debug, Hash)]
struct Attempt {
    call: u64,
    /// The current server of this call, if the protocol chose the first one.
    aside: Option<NodeId>,
    number: u64,
    first_number: u64,
    redirections: u32,
}

#[derive(Clone, Copy, Debug)]
struct Search {
    /// The time of the first redirection.
    since: Time,
    /// The server that the client has last chosen by itself.
    turn: NodeId,
}

/// An event at a client.
pub enum ClientEvent {
    /// A new operation, and the server that it is sent to first, if the protocol names one.
    Submit(Rc<str>, Option<NodeId>),
    /// An answer from a server to the request with that serial number.
    Reply(NodeId, u64, Answer<Rc<str>>),
    /// One of its timers fires.
    Timer(TimerTag),
}

/// The time and the number of an event.
pub type When = (Time, u64);

/// An effect that a client requests from the kernel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientEffect {
    /// Send a request to a server: its serial number, and the index of the call.
    Send(NodeId, u64, u64),
    /// Set one of its timers.
    SetTimer(TimerTag, Time),
    /// Stop one of its timers.
    CancelTimer(TimerTag),
}

impl Client {
    /// Returns a client without calls. Different clients start with different servers.
    pub fn new(me: NodeId, names: NodeNames, rules: ClientRules, gap: u64) -> Client {
        Client {
            me,
            names,
            rules,
            gap,
            target: NodeId((me.0 - names.servers) % names.servers),
            search: None,
            next_number: 1,
            current: None,
            calls: Chunks::new(),
            first_numbers: Chunks::new(),
            begun: 0,
            ended: 0,
            answered: 0,
            answer: None,
            is_steered: false,
        }
    }

    /// The client's node id.
    pub fn me(&self) -> NodeId {
        self.me
    }

    /// Returns true if it takes a simple request. In a transaction, each statement waits for the last.
    pub(crate) fn takes_simple(&self) -> bool {
        !self.is_steered && (self.gap == 0 || self.ended == self.calls.len())
    }

    /// Every call so far.
    pub fn calls(&self) -> &Chunks<CallRecord> {
        &self.calls
    }

    /// Handles an event.
    pub fn act(&mut self, what: ClientEvent, when: When, effects: &mut Vec<ClientEffect>) {
        match what {
            ClientEvent::Submit(op, first) => self.submit(op, first, when, effects),
            ClientEvent::Reply(from, number, answer) => {
                self.on_reply(from, number, answer, when, effects);
            }
            ClientEvent::Timer(timer) => self.on_timer(timer, when, effects),
        }
    }

    /// Replaces the operation of a call.
    pub(super) fn reword(&mut self, call: u64, op: Rc<str>) {
        if let Some(call) = self.calls.get_mut(call) {
            call.op = op;
        }
    }

    /// Makes the last call a request of the load.
    pub fn mark_arrived(&mut self) {
        if let Some(call) = self.calls.get_mut(self.calls.len().saturating_sub(1)) {
            call.awaits_service = true;
        }
    }

    /// Returns true if a result with that serial number is the first one for a request of the load.
    pub fn mark_served(&mut self, number: u64) -> bool {
        let call = self.call_of(number).and_then(|call| self.calls.get_mut(call));
        call.is_some_and(|call| std::mem::take(&mut call.awaits_service))
    }

    /// The server that it asks, unless the protocol chooses one for a call.
    pub fn target(&self) -> NodeId {
        self.target
    }

    /// Changes that server.
    pub fn set_target(&mut self, server: NodeId) {
        self.target = server;
    }

    /// Ends an open call without an answer, whether it was sent or still waits behind others.
    pub fn give_up(&mut self, call: u64, when: When, effects: &mut Vec<ClientEffect>) {
        if self.pending_call() == Some(call) {
            self.next_number += self.gap;
            self.end(Ending::Unknown(when.0), when, effects);
        } else if let Some(call) = self.calls.get_mut(call).filter(|it| it.ending == Ending::Open) {
            call.ending = Ending::Unknown(when.0);
            self.ended += 1;
        }
    }

    /// Adds an operation. The client starts it when all earlier calls have ended.
    fn submit(
        &mut self,
        op: Rc<str>,
        first: Option<NodeId>,
        when: When,
        effects: &mut Vec<ClientEffect>,
    ) {
        self.calls.push(CallRecord {
            op,
            first,
            wanted_at: when.0,
            called_at: when.0,
            called_step: when.1,
            attempts: 0,
            ending: Ending::Open,
            awaits_service: false,
        });
        self.start_next_call(when, effects);
    }

    /// Handles an answer.
    fn on_reply(
        &mut self,
        from: NodeId,
        number: u64,
        answer: Answer<Rc<str>>,
        when: When,
        effects: &mut Vec<ClientEffect>,
    ) {
        let asked = self.server();
        let Some(current) = &mut self.current else { return };
        if number < current.first_number || number > current.number {
            return;
        }
        self.search = match answer {
            Answer::Redirect(Some(_)) => {
                self.search.or(Some(Search { since: when.0, turn: asked }))
            }
            Answer::Redirect(None) | Answer::AskOwner(_) => self.search,
            Answer::Done(_) | Answer::Refused(_) => None,
        };
        match answer {
            Answer::Done(out) => {
                self.switch_server(from);
                self.end(Ending::Done(out, when.0, when.1), when, effects);
            }
            Answer::Refused(why) => self.end(Ending::Refused(why, when.0), when, effects),
            Answer::Redirect(_) | Answer::AskOwner(_)
                if number != current.number || from != asked => {}
            Answer::Redirect(Some(to)) | Answer::AskOwner(to)
                if to != from && current.redirections < self.names.servers =>
            {
                current.redirections += 1;
                self.switch_server(to);
                self.send(when, effects);
            }
            Answer::Redirect(_) | Answer::AskOwner(_) => {
                self.turn_to_next(when.0);
                effects.push(ClientEffect::CancelTimer(TIMEOUT));
                effects.push(ClientEffect::SetTimer(BACKOFF, self.rules.backoff));
            }
        }
    }

    /// Handles a timer.
    fn on_timer(&mut self, timer: TimerTag, when: When, effects: &mut Vec<ClientEffect>) {
        let Some(current) = &mut self.current else { return };
        if timer == TIMEOUT && !self.rules.retry {
            let call = current.call;
            return self.give_up(call, when, effects);
        }
        current.redirections = 0;
        if timer == TIMEOUT {
            self.turn_to_next(when.0);
        }
        self.send(when, effects);
    }

    /// The client's state for display.
    pub fn view(&self) -> NodeView {
        let field = |name, paper, value| Field { name, paper, value, durable: true };
        let asks = self.current.as_ref().and_then(|current| self.calls.get(current.call));
        let last = self.answer.clone();
        let op = asks.map(|call| call.op.clone());
        let headline = match (&op, &last) {
            (Some(op), _) => op.to_string(),
            (None, Some(last)) => format!("got {last}"),
            (None, None) => "idle".to_string(),
        };
        let text = |value: Option<Rc<str>>| value.map_or(Value::None, Value::Text);
        NodeView {
            role: "client",
            letter: 'C',
            tone: Tone::Client,
            generation: None,
            headline,
            fields: vec![
                field("asks", "requested operation", text(op)),
                field("of", "server asked", Value::Node(self.server())),
                field(
                    "attempts",
                    "times sent",
                    asks.map_or(Value::None, |call| Value::Int(i64::from(call.attempts))),
                ),
                field("number", "serial number", Value::Int(self.next_number as i64 - 1)),
                field(
                    "waiting",
                    "waiting operations",
                    Value::Int((self.calls.len() - self.ended) as i64 - i64::from(asks.is_some())),
                ),
                field("done", "operations answered", Value::Int(self.answered as i64)),
                field("answer", "last answer", text(last)),
            ],
            panels: Vec::new(),
            quorums: Vec::new(),
        }
    }

    /// All calls, without the service's types. Those of a user are calls of its host.
    pub fn shown_calls(&self) -> impl Iterator<Item = Call> {
        self.calls.iter().map(|call| call.shown(self.names.host(self.me)))
    }

    /// The call that it waits for, or else its last one. Calls that wait for their turn do not count.
    pub fn last_call(&self) -> Option<Call> {
        let pending = self.pending_call().and_then(|call| self.calls.get(call));
        pending.or(self.calls.last()).map(|call| call.shown(self.me))
    }

    /// The call that it waits for, if any.
    pub fn pending_call(&self) -> Option<u64> {
        self.current.as_ref().map(|current| current.call)
    }

    /// The index of the call that has used a serial number.
    pub(crate) fn call_of(&self, number: u64) -> Option<u64> {
        self.first_numbers.partition_point(|first| *first <= number).checked_sub(1)
    }

    /// The serial number with which a call was first sent.
    pub(crate) fn number_of(&self, call: u64) -> Option<u64> {
        self.first_numbers.get(call).copied()
    }

    /// The number of calls that have ended.
    pub fn ended(&self) -> u64 {
        self.ended
    }

    /// How long it waits for an answer.
    pub(super) fn timeout(&self) -> Time {
        self.rules.timeout
    }

    /// Lets it wait for at least that long before it repeats a request or gives up.
    pub(crate) fn extend_timeout(&mut self, timeout: Time) {
        self.rules.timeout = self.rules.timeout.max(timeout);
    }

    /// The number of calls that have got their answer.
    pub(crate) fn answered(&self) -> u64 {
        self.answered
    }

    /// The part of the client's state that the digest of a run includes.
    pub fn hash_words(&self) -> [u64; 3] {
        [self.next_number, self.calls.len(), self.ended]
    }

    /// Hashes the call in progress and the server that the client asks. Together with
    /// [`Client::hash_words`] they decide what the client does next.
    pub fn hash_progress(&self, digest: &mut Digest) {
        self.target.hash(digest);
        self.current.hash(digest);
    }

    fn start_next_call(&mut self, when: When, effects: &mut Vec<ClientEffect>) {
        while self.current.is_none()
            && let Some(record) = self.calls.get(self.begun)
        {
            let (call, number, aside) = (self.begun, self.next_number, record.first);
            self.begun += 1;
            self.first_numbers.push(number);
            if record.ending == Ending::Open {
                self.current =
                    Some(Attempt { call, aside, number, first_number: number, redirections: 0 });
                self.send(when, effects);
            }
        }
    }

    fn send(&mut self, when: When, effects: &mut Vec<ClientEffect>) {
        let Some(current) = &mut self.current else { return };
        let Some(call) = self.calls.get_mut(current.call) else { return };
        if call.attempts == 0 || !self.rules.key {
            current.number = self.next_number;
            self.next_number += 1;
        }
        if call.attempts == 0 {
            (call.called_at, call.called_step) = when;
        }
        call.attempts += 1;
        effects.push(ClientEffect::CancelTimer(BACKOFF));
        effects.push(ClientEffect::SetTimer(TIMEOUT, self.rules.timeout));
        let (number, call) = (current.number, current.call);
        effects.push(ClientEffect::Send(self.server(), number, call));
    }

    fn end(&mut self, ending: Ending, when: When, effects: &mut Vec<ClientEffect>) {
        if let Ending::Done(out, ..) = &ending {
            self.answered += 1;
            self.answer = Some(out.clone());
        }
        let current = self.current.take();
        if let Some(call) = current.and_then(|current| self.calls.get_mut(current.call)) {
            call.ending = ending;
            self.ended += 1;
        }
        effects.push(ClientEffect::CancelTimer(TIMEOUT));
        effects.push(ClientEffect::CancelTimer(BACKOFF));
        self.start_next_call(when, effects);
    }

    /// The server that it currently asks.
    fn server(&self) -> NodeId {
        self.current.as_ref().and_then(|current| current.aside).unwrap_or(self.target)
    }

    /// Sends further attempts to another server. If the protocol named a server for the call, other
    /// calls are not affected.
    fn switch_server(&mut self, server: NodeId) {
        match &mut self.current {
            Some(Attempt { aside: Some(asked), .. }) => *asked = server,
            _ => self.target = server,
        }
    }

    /// Leaves a server that has failed for the next one. After the time of [`TRUST`], redirections no
    /// longer move the client's place in that order, so every server gets its turn.
    fn turn_to_next(&mut self, now: Time) {
        let lasting = self.search.filter(|search| now >= search.since + TRUST);
        let last = lasting.map_or(self.server(), |search| search.turn);
        let turn = NodeId((last.0 + 1) % self.names.servers);
        self.search = self.search.map(|search| Search { turn, ..search });
        self.switch_server(turn);
    }
}
