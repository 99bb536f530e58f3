//! Sessions in a replicated log, for all protocols that replicate the key-value store: a request takes
//! effect once, even if it is sent several times or several leaders append it to the log.
//!
//! The state machine stores the latest applied request of each client with its answer, so that all
//! servers ignore the same duplicates. A leader also knows which requests are in its log but not
//! applied, and which clients wait for an answer.

use std::rc::Rc;

use super::{Session, Status, status};
use interleave_model::spec::{KeyValue, KeyValueOp, Service};
use interleave_model::types::{NodeId, NodeNames};
use interleave_sim::chunks::Chunks;
use interleave_sim::declare::Unhashed;
use interleave_sim::protocol::{Answer, Cx, Protocol, Request};

// The ids of the notes of this module. An engine declares them with its own sentences.
#[doc(hidden)]
pub const REQUEST_PENDING: &str = "request_pending";
#[doc(hidden)]
pub const DUPLICATE_REQUEST_SUPPRESSED: &str = "duplicate_request_suppressed";
#[doc(hidden)]
pub const WAITING_REDIRECTED: &str = "waiting_redirected";
#[doc(hidden)]
pub const REQUEST_REDIRECTED: &str = "request_redirected";

/// The command of a log entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// No operation.
    NoOp,
    /// A client's request.
    Client(Rc<Request<KeyValueOp>>),
}

impl Command {
    /// The command and its client: `put x 1 (c1)`.
    pub fn text(&self, names: NodeNames) -> String {
        match self {
            Command::NoOp => "no-op".to_string(),
            Command::Client(request) => {
                format!("{} ({})", KeyValue::print_op(&request.op), names.name(request.client))
            }
        }
    }

    /// The command in a few letters: `x=1`.
    pub fn short(&self) -> String {
        match self {
            Command::NoOp => "no-op".to_string(),
            Command::Client(request) => request.op.short(),
        }
    }

    /// The text in a cell of a picture, short and in full. `suppressed`: the command was applied
    /// but had no effect.
    pub fn cell(&self, suppressed: bool, names: NodeNames) -> (String, String) {
        match self {
            Command::NoOp => ("no-op".to_string(), "no-op".to_string()),
            Command::Client(request) => {
                let op = KeyValue::print_op(&request.op);
                let (client, number) = (names.name(request.client), request.number);
                let note = if suppressed { ", repeated: without effect" } else { "" };
                (request.op.short(), format!("{op} ({client}, request {number}{note})"))
            }
        }
    }
}

/// The state machine with client sessions, which make it apply each request once.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Machine {
    /// The key-value store.
    pub store: KeyValue,
    /// One session for each client that has had a request applied.
    pub sessions: Vec<Session>,
}

impl Machine {
    /// The session of a client.
    pub fn session(&self, client: NodeId) -> Option<&Session> {
        self.sessions.iter().find(|session| session.client == client)
    }

    /// The number of keys and sessions.
    pub fn items(&self) -> usize {
        self.store.len() + self.sessions.len()
    }

    /// Applies a request, unless the session shows that it was applied before. Returns true if it
    /// took effect. Without `suppress`, which a flaw switches off, it always does.
    pub fn apply(&mut self, request: &Request<KeyValueOp>, suppress: bool) -> bool {
        let (client, number) = (request.client, request.number);
        if suppress && status(&self.sessions, &[], client, number) != Status::New {
            return false;
        }
        let answer = self.store.apply(&request.op);
        let session = Session { client, number, answer };
        match self.sessions.iter().position(|session| session.client == client) {
            Some(at) => self.sessions[at] = session,
            None => self.sessions.push(session),
        }
        true
    }
}

/// The history of applied entries: the index of each in the log, and whether its command took effect.
///
/// The properties use it to check the state machine. It follows from the log and the number of
/// applied entries, so it is not part of the state's hash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Journal(Unhashed<Chunks<u64>>);

impl Journal {
    /// The number of applied entries.
    pub fn len(&self) -> u64 {
        self.0.len()
    }

    /// Returns true if no entry was applied.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The index of the entry that was applied at that step, counted from 0, and whether it took
    /// effect.
    pub fn get(&self, step: u64) -> Option<(u64, bool)> {
        self.0.get(step).map(|line| (line >> 1, line & 1 == 1))
    }

    /// Records that the entry at `index` was applied.
    pub fn push(&mut self, index: u64, took_effect: bool) {
        self.0.push(index << 1 | u64::from(took_effect));
    }
}

/// The requests that a leader has in its log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Requests {
    /// The requests to answer when they are applied.
    pub waiting: Vec<(NodeId, u64)>,
    /// For each client, its latest request that is in the log but not applied.
    pub appended: Vec<(NodeId, u64)>,
}

impl Requests {
    /// Returns true if the leader must append a request to the log; it is answered when it is
    /// applied. Known requests are handled here. Without `suppress`, every request is new.
    pub fn admit<P: Protocol<Service = KeyValue>>(
        &mut self,
        machine: &Machine,
        (client, number): (NodeId, u64),
        suppress: bool,
        cx: &mut Cx<'_, P>,
    ) -> bool {
        let names = cx.names();
        let status = match suppress {
            true => status(&machine.sessions, &self.appended, client, number),
            false => Status::New,
        };
        match status {
            Status::New => {
                self.know(client, number);
                self.waiting.push((client, number));
                return true;
            }
            Status::InProgress => {
                cx.note(REQUEST_PENDING, || [number.into(), client.into()]);
                if !self.waiting.contains(&(client, number)) {
                    self.waiting.push((client, number));
                }
            }
            Status::Repeated(answer) => {
                cx.note(DUPLICATE_REQUEST_SUPPRESSED, || {
                    let why =
                        format!("request {number} of {} was applied already", names.name(client));
                    [why.into(), client.into()]
                });
                cx.reply(client, number, Answer::Done(answer));
            }
            Status::Overtaken => {
                cx.note(DUPLICATE_REQUEST_SUPPRESSED, || {
                    let why = format!("{} has gone on from request {number}", names.name(client));
                    [why.into(), client.into()]
                });
            }
        }
        false
    }

    /// Records that a request is in the log but not applied.
    pub fn know(&mut self, client: NodeId, number: u64) {
        match self.appended.iter_mut().find(|(other, _)| *other == client) {
            Some((_, latest)) => *latest = number.max(*latest),
            None => self.appended.push((client, number)),
        }
    }

    /// Answers a client that waits for an applied request, with the answer in its session.
    pub fn applied<P: Protocol<Service = KeyValue>>(
        &mut self,
        machine: &Machine,
        (client, number): (NodeId, u64),
        cx: &mut Cx<'_, P>,
    ) {
        self.appended.retain(|&other| other != (client, number));
        let Some(at) = self.waiting.iter().position(|&other| other == (client, number)) else {
            return;
        };
        self.waiting.remove(at);
        if let Some(session) = machine.session(client)
            && session.number == number
        {
            cx.reply(client, number, Answer::Done(session.answer.clone()));
        }
    }

    /// Redirects all waiting clients, because this server is no longer the leader and does not know
    /// whether their requests will be applied.
    pub fn redirect_all<P: Protocol<Service = KeyValue>>(
        &mut self,
        leader: Option<NodeId>,
        cx: &mut Cx<'_, P>,
    ) {
        self.appended.clear();
        for (client, number) in std::mem::take(&mut self.waiting) {
            cx.note(WAITING_REDIRECTED, || [client.into(), number.into()]);
            cx.reply(client, number, Answer::Redirect(leader));
        }
    }
}

/// Redirects a client to the leader, if it is known.
pub fn redirect<P: Protocol<Service = KeyValue>>(
    client: NodeId,
    number: u64,
    leader: Option<NodeId>,
    cx: &mut Cx<'_, P>,
) {
    let names = cx.names();
    cx.note(REQUEST_REDIRECTED, || {
        let answer = match leader {
            Some(leader) => format!("is sent to {}", names.name(leader)),
            None => "is told that no leader is known".to_string(),
        };
        [client.into(), answer.into()]
    });
    cx.reply(client, number, Answer::Redirect(leader));
}
