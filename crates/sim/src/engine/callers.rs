//! Connects the clients and users to the cluster. This needs a service's types but not a protocol's, so
//! the protocols of one service share it.

use crate::basics::digest::Digest;
use crate::basics::rng::Rng;
use crate::clients::client::{Client, ClientEffect, Ending};
use crate::clients::group::{AnyClients, Clients};
use crate::contract::protocol::{Answer, Request, Token};
use crate::description::info::MarkKind;
use crate::description::load::{Arrival, Fate};
use crate::description::setup::ClientRules;
use crate::machine::core::TimerTag;
use crate::machine::keyed::Pace;
use crate::machine::users::{self, FIRST_TIMER, PATIENCE};
use crate::machine::world::{Record, World};
use interleave_model::spec::{Service, workload};
use interleave_model::types::{NodeId, NodeNames, Span};

/// An event at a client, or at the session of a user.
pub enum Input<S: Service> {
    /// A new operation, and the server that it is sent to first, if the protocol names one.
    Submit(S::Op, Option<NodeId>),
    /// The same for an arrival, which the meter follows.
    Arrive(S::Op, Option<NodeId>),
    /// A server's answer to the request of that number, and a new token if there is one.
    Reply(NodeId, u64, Answer<S::Out>, Option<Token>),
    /// One of its timers fires.
    Timer(TimerTag),
    /// The user of that call stops waiting.
    GiveUp(u64),
}

impl<S: Service> Input<S> {
    /// The session and the event for one of a host's [`users::TIMERS`].
    pub fn of_timer(tag: TimerTag, key: u64) -> (NodeId, Input<S>) {
        let (session, call) = users::call_of(key);
        match tag {
            PATIENCE => (session, Input::GiveUp(call)),
            _ => (session, Input::Timer(TimerTag(tag.0 - FIRST_TIMER))),
        }
    }
}

/// Sends a request with a token to a server.
pub type Send<'a, S> =
    dyn FnMut(&mut World, &mut Record, NodeId, Request<<S as Service>::Op>, Option<Token>) + 'a;

/// The clients of a cluster.
#[derive(Clone)]
pub struct Callers<S: Service> {
    pub clients: Clients<S>,
    /// Empty between events. It is kept to save an allocation for each.
    effects: Vec<ClientEffect>,
}

impl<S: Service> Callers<S> {
    /// Creates clients without any calls.
    #[inline(never)]
    pub fn new(names: NodeNames, rules: ClientRules) -> Callers<S> {
        Callers { clients: Clients::new(names, rules), effects: Vec::new() }
    }

    /// The operation for an arrival with `requests=simple`: the service's first example, which writes. In
    /// transactions, a client goes through the first three: it reads, writes and commits.
    #[inline(never)]
    pub fn simple_operation(
        &self,
        world: &World,
        client: NodeId,
        arrival: Arrival,
    ) -> Option<S::Op> {
        const LETTERS: [&str; 3] = ["x", "y", "z"];

        let key = match world.traffic.as_ref()?.arrivals.simple_keys()? <= LETTERS.len() {
            true => LETTERS[arrival.key as usize - 1].to_string(),
            false => format!("k{}", arrival.key),
        };
        let examples = S::shortcuts(&key, 1 + arrival.number % 9);
        let last = self.clients.client(place(world, client)).last_call();
        let last = last.filter(|_| has_statements::<S>());
        let done = last.and_then(|call| {
            examples.iter().take(2).position(|it| call.op.starts_with(&it.words[0]))
        });
        let example = examples.get(done.map_or(0, |nth| nth + 1))?;
        S::parse(&Vec::from_iter(example.words.iter().map(String::as_str))).ok()
    }

    /// Runs the handler of a client or a session, and applies its effects.
    #[inline(never)]
    pub fn handle(
        &mut self,
        world: &mut World,
        node: NodeId,
        record: &mut Record,
        input: Input<S>,
        send: &mut Send<'_, S>,
    ) {
        let Callers { clients, effects } = self;
        let (place, when) = (place(world, node), (world.core.now, world.core.steps));
        let mut pending = clients.pending_call(place);
        let (mut is_answered, mut is_error) = (false, false);
        match input {
            Input::Submit(op, first) => {
                if is_simple(world) && has_statements::<S>() {
                    clients.client_mut(place).is_steered =
                        !matches!(&*S::print_op(&op), "commit" | "abort");
                }
                clients.submit(place, (op, first), when, effects);
            }
            Input::Arrive(op, first) => {
                begin_request(world, (node, clients.count(place)), record);
                clients.arrive(place, (op, first), when, effects);
            }
            Input::Timer(tag) => clients.fire(place, tag, when, effects),
            Input::GiveUp(call) => {
                pending = Some(call);
                clients.client_mut(place).give_up(call, when, effects);
            }
            Input::Reply(from, number, answer, token) => {
                is_error = matches!(&answer, Answer::Done(out) if S::is_error(out));
                is_answered = clients.reply(place, (from, number), answer, when, effects);
                // A late answer may carry an old token.
                if let Some(token) = token.filter(|_| is_answered) {
                    clients.keep(place, token);
                }
            }
        }
        if world.traffic.is_some() {
            follow_request(world, (clients.client(place), pending, is_error), effects, record);
        }
        for effect in effects.drain(..) {
            match effect {
                ClientEffect::Send(to, number, call) => {
                    let request = clients.request(place, number, call);
                    send(world, record, to, request, clients.token(place));
                }
                effect if world.names().is_user(node) => time_user(world, node, &effect),
                ClientEffect::SetTimer(tag, after) => world.core.set_timer(node, tag, after),
                ClientEffect::CancelTimer(tag) => world.core.cancel_timer(node, tag),
            }
        }
        if is_answered && record.on && !world.names().is_user(node) {
            record.marks.push(MarkKind::Client);
        }
    }

    /// Counts the requests of the load for which the current event has sent the first result.
    #[inline(never)]
    pub fn count_served(&mut self, world: &mut World) {
        while let Some((session, number)) = world.traffic().results.pop() {
            if self.clients.client_mut(place(world, session)).mark_served(number) {
                world.measure(|meter, now| meter.serve(now));
            }
        }
    }

    /// Adds the clients' states to a digest.
    #[inline(never)]
    pub fn hash(&self, digest: &mut Digest) {
        self.clients.hash_words().for_each(|word| digest.word(word));
    }
}

/// Returns true if a transaction of the service takes several requests.
fn has_statements<S: Service>() -> bool {
    S::INFO.promise.info().transactions && S::INFO.ops.iter().any(|op| op.name == "commit")
}

/// The index of a client or a session among all of them.
pub fn place(world: &World, client: NodeId) -> usize {
    (client.0 - world.names().servers) as usize
}

/// Submits one operation, or those of a random workload from the client's stream.
#[inline(never)]
pub fn submit_all<S: Service>(
    world: &mut World,
    client: NodeId,
    words: &[&str],
    submit: &mut dyn FnMut(&mut World, S::Op),
) -> Result<(), String> {
    let Some(count) = workload(words).map_err(|error| error.message)? else {
        submit(world, S::parse(words).map_err(|error| error.message)?);
        return Ok(());
    };
    world.has_chosen = true;
    let rng = &mut world.core.nodes[client.index()].rng;
    let mut choose = |n: u32| rng.below(u64::from(n)) as u32;
    let ops: Vec<S::Op> = (0..count).map(|_| S::generate(&mut choose)).collect();
    ops.into_iter().for_each(|op| submit(world, op));
    Ok(())
}

/// A random operation, on the arrival's key if it has one. Transactions keep their own keys.
pub fn operation<S: Service>(arrival: Arrival, rng: &mut Rng) -> S::Op {
    let op = S::generate(&mut |bound| rng.below(bound.into()) as u32);
    let (text, key) = (S::print_op(&op), format!("k{}", arrival.key));
    let mut words: Vec<&str> = text.split(' ').collect();
    let has_key = S::INFO.find(&words).is_ok_and(|it| S::INFO.ops[it].args.first() == Some(&"key"));
    if !has_key || S::INFO.promise.info().transactions {
        return op;
    }
    words[1] = &key;
    S::parse(&words).unwrap_or(op)
}

/// Returns true if the requests of the load are simple. Their waiting times are not worth a note.
fn is_simple(world: &World) -> bool {
    world.traffic.as_ref().is_some_and(|traffic| traffic.arrivals.simple_keys().is_some())
}

/// Starts the latency and the patience of a call.
fn begin_request(world: &mut World, (session, call): (NodeId, u64), record: &mut Record) {
    let (request, host) = (users::request_of(session, call), world.names().host(session));
    world.measure(|meter, now| meter.arrive(request, now));
    // A person's patience does not drift with the client's clock, and no client is slow.
    let patience = (Pace::Work, world.traffic().patience);
    world.core.set_timer_for((host, PATIENCE), request, patience);
    if record.on && !is_simple(world) {
        let name = world.names().name(session);
        record.note("user_arrives", format!("{name} will wait for {}", Span(patience.1)));
    }
}

/// Measures what an event has done to requests of the load. `pending` is the call that it may have ended.
fn follow_request(
    world: &mut World,
    (client, pending, is_error): (&Client, Option<u64>, bool),
    effects: &[ClientEffect],
    record: &mut Record,
) {
    let (session, names, now) = (client.me(), world.names(), world.core.now);
    let (traffic, request) = (world.traffic(), |call| users::request_of(session, call));
    for effect in effects {
        if matches!(effect, ClientEffect::Send(.., call) if traffic.meter.is_open(request(*call))) {
            traffic.meter.attempt(now);
        }
    }

    let Some(call) = pending.filter(|call| traffic.meter.is_open(request(*call))) else { return };
    let Some(ended) = client.calls().get(call) else { return };
    let fate = match ended.ending {
        Ending::Open => return,
        // Only a paused client gets an answer before a patience that ran out long ago.
        Ending::Done(..) if now - ended.wanted_at > traffic.longest_patience => Fate::TimedOut,
        Ending::Done(..) if is_error => Fate::Refused,
        Ending::Done(..) => Fate::Answered,
        Ending::Refused(..) => Fate::Refused,
        Ending::Unknown(_) => Fate::TimedOut,
    };
    traffic.meter.end(request(call), fate, now);
    if names.is_user(session) {
        traffic.pool.give_back(session);
    }
    world.core.cancel_timer_for(names.host(session), PATIENCE, request(call));
    if record.on && (fate == Fate::TimedOut || !is_simple(world)) {
        let (id, what) = match fate {
            Fate::Answered => ("user_answered", "has the answer"),
            Fate::Refused => ("user_refused", "is refused"),
            Fate::TimedOut => ("user_gives_up", "gives up"),
        };
        let after = Span(now - ended.wanted_at);
        record.note(id, format!("{} {what} after {after}", names.name(session)));
    }
}

/// Sets or stops a timer of a user's session.
fn time_user(world: &mut World, session: NodeId, effect: &ClientEffect) {
    let (host, key) = (world.names().host(session), users::request_of(session, 0));
    let of_users = |tag: TimerTag| TimerTag(FIRST_TIMER + tag.0);
    match *effect {
        ClientEffect::SetTimer(tag, after) => {
            world.core.set_timer_for((host, of_users(tag)), key, (Pace::Clock, after));
        }
        ClientEffect::CancelTimer(tag) => world.core.cancel_timer_for(host, of_users(tag), key),
        ClientEffect::Send(..) => {}
    }
}
