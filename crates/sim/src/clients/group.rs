//! All clients of a cluster, and what the kernel needs from them without knowing their service.
//!
//! [`crate::clients::client`] is compiled once, this module once for each service, and the shell around it
//! once for each protocol.

use std::rc::Rc;

use super::client::{Client, ClientEffect, ClientEvent, Ending, When};
use super::judge::{self, Caller};
use crate::basics::chunks::Chunks;
use crate::basics::digest::Digest;
use crate::contract::linked::HistoryChecker;
use crate::contract::protocol::{Answer, Complete, Phase, Request, TimerTag, Token};
use crate::contract::session::{Call, ClientRules};
use crate::description::load::MAX_PATIENCE;
use interleave_check::turns::Work;
use interleave_check::{Judgement, Limits};
use interleave_model::spec::{Consistency, Service, workload};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_model::view::{Field, MessageView, NodeView, Value};

/// The clients without the types of their service.
pub trait AnyClients {
    /// Checks that these words are an operation.
    fn check_op(&self, op: &[&str]) -> Result<(), String>;

    /// Returns a client's state for display.
    fn view(&self, place: usize) -> NodeView;

    /// Returns true if a client waits for no answer.
    fn is_idle(&self, place: usize) -> bool;

    /// Returns the calls of all clients.
    fn calls(&self) -> Vec<Call>;

    /// The number of calls, and the [`Client::last_call`] of each client.
    fn last_calls(&self) -> (usize, Vec<Call>);

    /// A client.
    fn client(&self, place: usize) -> &Client;

    /// How long each answered call took, with its wait behind earlier calls.
    fn latencies(&self) -> Vec<Time>;

    /// How they behave.
    fn rules(&self) -> ClientRules;

    /// Checks the calls against a consistency model.
    fn judge(
        &self,
        checker: HistoryChecker,
        promise: Consistency,
        names: NodeNames,
        circumstances: judge::Circumstances,
        limits: Limits,
    ) -> Work<Judgement>;
}

type SentCall<'a, S> = (&'a <S as Service>::Op, Time, Phase<&'a <S as Service>::Out>);

/// The clients of some service, and after them the sessions of its users.
#[derive(Clone)]
pub struct Clients<S: Service> {
    callers: Vec<Rc<Caller<S>>>,
    names: NodeNames,
    rules: ClientRules,
    /// The rules of the users' sessions.
    user_rules: ClientRules,
    /// For each client, the server that has last answered one of its users. New users begin there.
    hints: Vec<Option<NodeId>>,
}

impl<S: Service> Clients<S> {
    /// Returns true if a retry has the idempotency key of its first attempt.
    pub(crate) fn repeat_keys(&self) -> bool {
        self.rules.key
    }

    /// Creates clients without any calls.
    pub fn new(names: NodeNames, rules: ClientRules) -> Clients<S> {
        let hints = vec![None; names.clients as usize];
        let mut clients = Clients { callers: Vec::new(), names, rules, user_rules: rules, hints };
        clients.grow(names.clients as usize);
        clients
    }

    /// Lets users wait for their patience. If they cannot repeat a request, a timeout would only end it.
    pub fn let_users_wait(&mut self) {
        self.user_rules.timeout = MAX_PATIENCE;
    }

    fn grow(&mut self, count: usize) {
        let gap = u64::from(S::INFO.promise.info().transactions);
        while self.callers.len() < count {
            let id = NodeId(self.names.servers + self.callers.len() as u32);
            let rules = if self.names.is_user(id) { self.user_rules } else { self.rules };
            let client = Client::new(id, self.names, rules, gap);
            let caller = Caller { client, ops: Chunks::new(), outs: Chunks::new(), token: None };
            self.callers.push(Rc::new(caller));
        }
    }

    /// The number of calls of a client, including those that wait.
    pub fn count(&self, place: usize) -> u64 {
        self.callers.get(place).map_or(0, |caller| caller.ops.len())
    }

    /// The call that a client waits for.
    pub fn pending_call(&self, place: usize) -> Option<u64> {
        self.callers.get(place)?.client.pending_call()
    }

    /// The operation of a call that was sent, when it was sent, and what has become of it.
    pub(crate) fn phase(&self, place: usize, call: u64) -> Option<SentCall<'_, S>> {
        let caller = &self.callers[place];
        let record = caller.client.calls().get(call)?;
        let phase = match record.ending {
            Ending::Open => Phase::Sent,
            Ending::Done(..) => Phase::Answered(caller.outs.get(call)?.as_ref()?),
            Ending::Refused(why, _) => Phase::Refused(why),
            Ending::Unknown(at) if at - record.called_at < caller.client.timeout() => {
                Phase::Abandoned
            }
            Ending::Unknown(_) => Phase::TimedOut,
        };
        Some((caller.ops.get(call)?, record.called_at, phase))
    }

    /// Completes the operation that a client is about to send. Returns it if it has changed.
    pub(crate) fn complete(&mut self, place: usize, complete: Complete<S>) -> Option<S::Op> {
        let Caller { client, ops, outs, .. } = Rc::make_mut(&mut self.callers[place]);
        let call = client.pending_call()?;
        let was_sent = |call: &u64| client.calls().get(*call).is_some_and(|it| it.attempts > 0);
        let sent = (0..call).rev().filter(was_sent);
        let mut earlier = sent.filter_map(|it| Some((ops.get(it)?, outs.get(it)?.as_ref())));
        let op = complete(ops.get(call)?, &mut earlier)?;
        client.reword(call, S::print_op(&op).into());
        *ops.get_mut(call)? = op.clone();
        Some(op)
    }

    /// A client, mutable.
    pub fn client_mut(&mut self, place: usize) -> &mut Client {
        &mut Rc::make_mut(&mut self.callers[place]).client
    }

    /// Like [`Clients::submit`] for a request of the load. It may be the first of its session.
    pub fn arrive(
        &mut self,
        place: usize,
        call: (S::Op, Option<NodeId>),
        when: When,
        effects: &mut Vec<ClientEffect>,
    ) {
        self.grow(place + 1);
        if let Some(server) = self.hints[place % self.hints.len()] {
            self.client_mut(place).set_target(server);
        }
        self.submit(place, call, when, effects);
        self.client_mut(place).mark_arrived();
    }

    /// Adds an operation to a client, and the server that it is sent to first, if the protocol
    /// names one.
    pub fn submit(
        &mut self,
        place: usize,
        (op, first): (S::Op, Option<NodeId>),
        when: When,
        effects: &mut Vec<ClientEffect>,
    ) {
        let caller = Rc::make_mut(&mut self.callers[place]);
        let told = S::print_op(&op).into();
        caller.ops.push(op);
        caller.outs.push(None);
        caller.client.act(ClientEvent::Submit(told, first), when, effects);
    }

    /// Handles an answer. Returns true if it ended a call.
    pub fn reply(
        &mut self,
        place: usize,
        (from, number): (NodeId, u64),
        answer: Answer<S::Out>,
        when: When,
        effects: &mut Vec<ClientEffect>,
    ) -> bool {
        let caller = Rc::make_mut(&mut self.callers[place]);
        let (told, out) = match answer {
            Answer::Done(out) => (Answer::Done(S::print_out(&out).into()), Some(out)),
            Answer::Redirect(to) => (Answer::Redirect(to), None),
            Answer::Refused(why) => (Answer::Refused(why), None),
            Answer::AskOwner(to) => (Answer::AskOwner(to), None),
        };
        let (asked, has_result) = (caller.client.pending_call(), out.is_some());
        let ended = caller.client.ended();
        caller.client.act(ClientEvent::Reply(from, number, told), when, effects);
        let ends = caller.client.ended() != ended;
        if let (true, Some(call)) = (ends, asked)
            && let Some(place) = caller.outs.get_mut(call)
        {
            *place = out;
        }
        let is_aimed = || caller.client.calls().last().is_some_and(|call| call.first.is_some());
        if place >= self.hints.len() && ends && has_result && !is_aimed() {
            let host = place % self.hints.len();
            self.hints[host] = Some(caller.client.target());
        }
        ends
    }

    /// Stores a token for a client.
    pub fn keep(&mut self, place: usize, token: Token) {
        Rc::make_mut(&mut self.callers[place]).token = Some(token);
    }

    /// The token that a client sends along.
    pub fn token(&self, place: usize) -> Option<Token> {
        self.callers[place].token.clone()
    }

    /// Handles a client's timer.
    pub fn fire(
        &mut self,
        place: usize,
        timer: TimerTag,
        when: When,
        effects: &mut Vec<ClientEffect>,
    ) {
        Rc::make_mut(&mut self.callers[place]).client.act(ClientEvent::Timer(timer), when, effects);
    }

    /// Returns a request that a client sends.
    ///
    /// # Panics
    /// If it made no such call: an error of the kernel.
    pub fn request(&self, place: usize, number: u64, call: u64) -> Request<S::Op> {
        let caller = &self.callers[place];
        let op = caller.ops.get(call).expect("a client's call has its operation").clone();
        Request { client: caller.client.me(), number, op }
    }

    /// The index of the call that a request is an attempt of.
    pub(crate) fn call_of(&self, request: &Request<S::Op>) -> Option<u64> {
        let caller = self.callers.get(request.client.0.checked_sub(self.names.servers)? as usize)?;
        caller.client.call_of(request.number)
    }

    /// The part of the clients' state that the digest of a run includes.
    pub fn hash_words(&self) -> impl Iterator<Item = u64> {
        self.callers.iter().flat_map(|caller| {
            let token = caller.token.iter().flat_map(|token| token.iter().copied());
            caller.client.hash_words().into_iter().chain(token)
        })
    }

    /// Hashes the rest of the state that determines what the clients do next.
    pub fn hash_progress(&self, digest: &mut Digest) {
        self.callers.iter().for_each(|caller| caller.client.hash_progress(digest));
    }
}

impl<S: Service> AnyClients for Clients<S> {
    fn check_op(&self, op: &[&str]) -> Result<(), String> {
        match workload(op) {
            Ok(None) => S::parse(op).map(drop).map_err(|error| error.message),
            other => other.map(drop).map_err(|error| error.message),
        }
    }

    fn view(&self, place: usize) -> NodeView {
        let mut view = self.callers[place].client.view();
        if self.callers.len() > self.hints.len() {
            let sessions = self.callers[place..].iter().step_by(self.hints.len()).skip(1);
            let waiting = sessions.filter(|it| it.client.pending_call().is_some()).count();
            if self.is_idle(place) && waiting > 0 {
                view.headline = format!("users that wait: {waiting}");
            }
            view.fields.push(field("users", "users that wait", Value::Int(waiting as i64)));
        }
        view
    }

    fn is_idle(&self, place: usize) -> bool {
        self.callers[place].client.pending_call().is_none()
    }

    fn client(&self, place: usize) -> &Client {
        &self.callers[place].client
    }

    fn latencies(&self) -> Vec<Time> {
        let calls = self.callers.iter().flat_map(|caller| caller.client.calls().iter());
        let latencies = calls.filter_map(|call| match call.ending {
            Ending::Done(_, at, _) => Some(at - call.wanted_at),
            _ => None,
        });
        latencies.collect()
    }

    fn rules(&self) -> ClientRules {
        self.rules
    }

    fn calls(&self) -> Vec<Call> {
        self.callers.iter().flat_map(|caller| caller.client.shown_calls()).collect()
    }

    fn last_calls(&self) -> (usize, Vec<Call>) {
        let count = self.callers.iter().map(|caller| caller.client.calls().len() as usize).sum();
        let clients = &self.callers[..self.hints.len()];
        (count, clients.iter().filter_map(|caller| caller.client.last_call()).collect())
    }

    fn judge(
        &self,
        checker: HistoryChecker,
        promise: Consistency,
        names: NodeNames,
        circumstances: judge::Circumstances,
        limits: Limits,
    ) -> Work<Judgement> {
        judge::checker::<S>(checker)(self.callers[..].into(), promise, names, circumstances, limits)
    }
}

/// Returns a request for display. `op` is the printed operation.
pub fn request_view(client: NodeId, number: u64, op: String, token: Option<&Token>) -> MessageView {
    let mut view = MessageView {
        kind: "Request",
        reply: false,
        refusal: false,
        generation: None,
        summary: op.clone(),
        fields: vec![
            field("client", "client and session", Value::Node(client)),
            field("number", "serial number", Value::Int(number as i64)),
            field("op", "operation", Value::text(op)),
        ],
    };
    if let Some(token) = token {
        let words: Vec<String> = token.iter().map(u64::to_string).collect();
        view.fields.push(field("token", "token from the last answer", words.join(" ").into()));
    }
    view
}

/// Names the user of a request or an answer, because its client has many.
pub fn of_user(mut view: MessageView, session: Option<NodeId>, names: NodeNames) -> MessageView {
    if let Some(user) = session.filter(|it| names.is_user(*it)) {
        view.summary = format!("{}: {}", names.name(user), view.summary);
    }
    view
}

/// Returns an answer for display. `out` is the printed result, if there is one.
pub fn reply_view<O>(
    number: u64,
    answer: &Answer<O>,
    print_out: fn(&O) -> String,
    names: NodeNames,
) -> MessageView {
    let (refusal, summary) = match answer {
        Answer::Done(out) => (false, print_out(out)),
        Answer::Redirect(Some(to)) | Answer::AskOwner(to) => {
            (true, format!("ask {}", names.name(*to)))
        }
        Answer::Redirect(None) => (true, "ask another server".to_string()),
        Answer::Refused(why) => (true, (*why).to_string()),
    };
    shown_reply(number, refusal, summary)
}

#[inline(never)]
fn shown_reply(number: u64, refusal: bool, summary: String) -> MessageView {
    MessageView {
        kind: "Reply",
        reply: true,
        refusal,
        generation: None,
        summary: summary.clone(),
        fields: vec![
            field("number", "serial number", Value::Int(number as i64)),
            field("answer", "answer", Value::text(summary)),
        ],
    }
}

fn field(name: &'static str, paper: &'static str, value: Value) -> Field {
    Field { name, paper, value, durable: false }
}
