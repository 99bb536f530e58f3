//! # Idempotence: repeated requests that take effect once
//!
//! ## Problem
//! A client pays and hears nothing. The request may be lost, or only the answer. If the client asks
//! again, it may pay twice; if it does not, it may not have paid. The same holds between services: an
//! order that is paid has to be shipped, once.
//!
//! ## Idea
//! The client gives each request a key and repeats the key with the request. The server stores the key
//! and the answer in the same transaction as the payment, and answers a repeated key from there. Keys
//! expire, except for the latest one of each client, which also marks all earlier ones as used.
//!
//! The message to the shipping service is stored in that transaction as well, in an outbox. It is sent
//! again until the other service has acknowledged it, and that service remembers what it has shipped.
//!
//! ## Messages
//! `Ship(number)`, `Shipped(number)`.
//!
//! ## Guarantees
//! However often a request is sent, it is paid once. Each paid order is shipped once. Messages arrive at
//! least once; their *effects* happen exactly once.
//!
//! ## How to break it
//! Let the client send each attempt as a new request (`clients key=off`), forget keys too early, keep
//! them in memory, or write to the database and send the message as two separate steps.
//!
//! ## What is left out
//! - The outbox is read by the database's own server. Production systems use a process of its own, or
//!   read the database's log.
//! - Keys are serial numbers. With random keys, a server cannot tell an expired key from a new one,
//!   and has to keep them longer than any client tries.
//!
//! ## Reference
//! Helland 2012, *Idempotence Is Not a Medical Condition*; Stripe API reference, *Idempotent requests*;
//! Richardson 2018, *Microservices Patterns*, §3.3.7, on the transactional outbox.

mod card;
mod info;
mod rules;
mod view;

use std::collections::VecDeque;

use info::{Flaw, Note, Param, Property};
use interleave_blocks::payments::{CallId, Payments};
use interleave_blocks::sessions::{Sessions, Status};
use interleave_blocks::warnings::{ROUND_TRIP, unless_longer};
use interleave_model::spec::{Account, Bank, BankOp, BankOut};
use interleave_model::types::{MILLISECOND, NodeId, NodeNames, SECOND, Time};
use interleave_model::view::{Arrangement, Card, MessageView, NodeView, Panel};
use interleave_sim::Demand;
use interleave_sim::Exceptions;
use interleave_sim::chunks::Chunks;
use interleave_sim::info::{Info, Knob, Params};
use interleave_sim::protocol::{Answer, Cx, Dashboard, Protocol, Request, Servers, TimerTag};
use interleave_sim::rules::RuleGroup;
use interleave_sim::verdict::Verdicts;

/// The server that takes payments, and the one that ships.
const PAYMENTS: NodeId = NodeId(0);
const SHIPPING: NodeId = NodeId(1);
/// How long keys are kept if they expire too early.
const TOO_SHORT: Time = 250 * MILLISECOND;

/// The parameters.
#[derive(Clone, Debug)]
pub struct Idempotence {
    relay_us: Time,
    keep_us: Time,
    key_expires_early: bool,
    key_in_memory: bool,
    dual_write: bool,
    shipped_again: bool,
}

interleave_sim::messages! {
    /// The messages between servers. Each has the number of an order.
    #[derive(Clone, Debug, Hash)]
    #[doc(hidden)]
    pub enum Msg {
        /// This order is paid: ship it.
        Ship(u64),
        /// It is shipped.
        Shipped(u64) as reply,
    }
}

interleave_sim::timers! {
    enum Timer {
        /// Messages in the outbox are sent again.
        Relay = "relay",
    }
}

/// A payment in the database.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Payment {
    number: u64,
    request: (NodeId, u64),
    call: CallId,
    op: BankOp,
}

/// A key that the server remembers, with the answer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[doc(hidden)]
pub struct Key {
    request: (NodeId, u64),
    out: BankOut,
    since: Time,
}

/// One server. Its database is on disk.
#[derive(Clone, Debug, Hash)]
#[doc(hidden)]
pub struct State {
    me: NodeId,
    balances: Vec<(Account, i64)>,
    payments: Chunks<Payment>,
    /// The payments that are orders, by their numbers.
    orders: Vec<u64>,
    /// The keys that have not expired, the oldest first.
    keys: VecDeque<Key>,
    /// The latest key of each client, which does not expire.
    sessions: Sessions<BankOut>,
    /// Orders whose message to the shipping service has not been acknowledged.
    outbox: Vec<u64>,
    /// The shipping service: what it has shipped, and how many books in all.
    shipped: Vec<u64>,
    books: u64,
    /// How often it has recognised a repeated request.
    recognised: u64,
}

impl State {
    fn balance(&self, account: Account) -> i64 {
        self.balances.iter().find(|(own, _)| *own == account).map_or(0, |(_, balance)| *balance)
    }

    /// The answer that is stored with a key, unless the key has expired.
    fn key(&self, request: (NodeId, u64)) -> Option<BankOut> {
        self.keys.iter().rev().find(|key| key.request == request).map(|key| key.out)
    }
}

impl Idempotence {
    /// Tells by the keys what a request is.
    fn status(&self, state: &State, (client, number): (NodeId, u64)) -> Status<BankOut> {
        let key = || state.key((client, number));
        match state.sessions.status(client, number) {
            Status::New => Status::New,
            _ if self.key_expires_early => key().map_or(Status::New, Status::Repeated),
            Status::Overtaken => key().map_or(Status::Overtaken, Status::Repeated),
            latest => latest,
        }
    }

    /// Performs a payment. Balances, key and message are one transaction of the database.
    fn pay(&self, state: &mut State, request: Request<BankOp>, cx: &mut Cx<'_, Self>) {
        let call = CallId::of(&request, cx);
        let Request { client, number, op } = request;
        let changes = op.changes();
        let short = changes.iter().any(|(account, change)| state.balance(*account) + change < 0);
        let out = if short { BankOut::Declined } else { BankOut::Ok };
        state.keys.push_back(Key { request: (client, number), out, since: cx.clock() });
        state.sessions.finish(client, number, out);
        if !self.key_in_memory {
            cx.report(Note::KeyStored, || [client.into(), number.into()]);
        }
        if short {
            cx.report(Note::Declined, || [client.into()]);
            return cx.reply(client, number, Answer::Done(out));
        }

        for (account, balance) in &mut state.balances {
            let own = changes.iter().filter(|(changed, _)| changed == account);
            *balance += own.map(|(_, change)| change).sum::<i64>();
        }
        let (paid, is_order) = (state.payments.len() + 1, matches!(op, BankOp::Order(_)));
        state.payments.push(Payment { number: paid, request: (client, number), call, op });
        cx.report(Note::Paid, || [client.into(), paid.into()]);
        cx.reply(client, number, Answer::Done(out));

        if is_order {
            if state.outbox.is_empty() {
                cx.set_timer(Timer::Relay, self.relay_us, self.relay_us);
            }
            state.orders.push(paid);
            state.outbox.push(paid);
            if !self.dual_write {
                cx.report(Note::OutboxStored, || [paid.into()]);
            }
        }
    }

    /// Sends the messages of the outbox, and again until they are acknowledged.
    fn relay(&self, state: &State, cx: &mut Cx<'_, Self>) {
        for &order in &state.outbox {
            cx.send(SHIPPING, Msg::Ship(order));
        }
        if !state.outbox.is_empty() {
            cx.set_timer(Timer::Relay, self.relay_us, self.relay_us);
        }
    }
}

impl Protocol for Idempotence {
    const INFO: &'static Info = info::INFO;
    const NEEDS_KEYS: &'static [&'static str] = &[Property::PaidOnce.id()];
    const DASHBOARD: Dashboard<Self> = Dashboard::new(&[]).keys();
    const RULES: &'static [RuleGroup] = rules::RULES;
    const KNOBS: &'static [Knob] = info::KNOBS;
    const TOPICS: &'static [&'static str] =
        &["balances", "known_keys", "storage", "to_send", "shipped", "orders"];
    const TAKES_USERS: bool = true;
    const ALARMS: &'static [&'static str] =
        &[Note::RequestRepeated.id(), Note::MessageRepeated.id()];
    const SENT_ONCE: &'static [&'static str] = &["Ship"];
    const IGNORES_KEYS: bool = true;
    const EXCEPTIONS: Exceptions = Exceptions::NONE.caution(caution);
    type State = State;
    type Msg = Msg;
    type Service = Bank;
    type Monitor = Payments;

    fn new(params: &Params) -> Idempotence {
        let (keep_us, key_expires_early) =
            (Param::KEEP.get(params), Flaw::KeyExpiresEarly.is_on(params));
        Idempotence {
            relay_us: Param::RELAY.get(params),
            keep_us: if key_expires_early { keep_us.min(TOO_SHORT) } else { keep_us },
            key_expires_early,
            key_in_memory: Flaw::KeyInMemory.is_on(params),
            dual_write: Flaw::DualWrite.is_on(params),
            shipped_again: Flaw::ShippedAgain.is_on(params),
        }
    }

    fn init(&self, me: NodeId) -> State {
        let balances = match me {
            PAYMENTS => Account::all().map(|account| (account, account.opening())).collect(),
            _ => Vec::new(),
        };
        State {
            me,
            balances,
            payments: Chunks::new(),
            orders: Vec::new(),
            keys: VecDeque::new(),
            sessions: Sessions::default(),
            outbox: Vec::new(),
            shipped: Vec::new(),
            books: 0,
            recognised: 0,
        }
    }

    fn on_crash(&self, old: &State, _me: NodeId) -> State {
        let mut state = old.clone();
        if self.key_in_memory {
            state.keys.clear();
            state.sessions = Sessions::default();
        }
        // Without an outbox, the message is a second step that the crash prevents.
        if self.dual_write {
            state.outbox.clear();
        }
        state
    }

    fn on_start(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        self.relay(state, cx);
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Msg, cx: &mut Cx<'_, Self>) {
        match msg {
            Msg::Ship(order) => {
                if state.shipped.contains(&order) && !self.shipped_again {
                    cx.report(Note::MessageRepeated, || [order.into()]);
                } else {
                    cx.report(Note::Shipped, || [order.into()]);
                    state.shipped.push(order);
                    state.books += 1;
                }
                cx.send(from, Msg::Shipped(order));
            }
            Msg::Shipped(order) => state.outbox.retain(|waiting| *waiting != order),
        }
    }

    fn on_timer(&self, state: &mut State, timer: TimerTag, cx: &mut Cx<'_, Self>) {
        match Timer::from(timer) {
            Timer::Relay => self.relay(state, cx),
        }
    }

    fn on_request(&self, state: &mut State, request: Request<BankOp>, cx: &mut Cx<'_, Self>) {
        let Request { client, number, ref op } = request;
        if state.me != PAYMENTS {
            return cx.reply(client, number, Answer::AskOwner(PAYMENTS));
        }
        if op.is_read_only() {
            let sum = op.changes().into_iter().map(|(account, _)| state.balance(account)).sum();
            return cx.reply(client, number, Answer::Done(BankOut::Amount(sum)));
        }

        let expired = |key: &Key| key.since.saturating_add(self.keep_us) <= cx.clock();
        while state.keys.front().is_some_and(expired) {
            state.keys.pop_front();
        }
        match self.status(state, (client, number)) {
            Status::New => self.pay(state, request, cx),
            Status::Repeated(out) => {
                state.recognised += 1;
                cx.report(Note::RequestRepeated, || [client.into(), number.into()]);
                cx.reply(client, number, Answer::Done(out));
            }
            Status::InProgress | Status::Overtaken => {}
        }
    }

    fn kind(msg: &Msg) -> usize {
        msg.kind()
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(state)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        view::message(msg)
    }

    fn message_words(&self, msg: &Msg, _names: NodeNames) -> String {
        match msg {
            Msg::Ship(order) => format!("ship order {order}"),
            Msg::Shipped(order) => format!("order {order} shipped"),
        }
    }

    fn node_name(&self, node: NodeId, _names: NodeNames) -> Option<String> {
        match node {
            PAYMENTS => Some("Payment".to_string()),
            SHIPPING => Some("Shipping".to_string()),
            _ => None,
        }
    }

    fn card(&self, node: NodeId, servers: &Servers<'_, Self>) -> Card {
        let (office, shipping) = (&servers.states[0], &servers.states[1]);
        match node {
            PAYMENTS => card::payment(self, office, servers.names),
            _ => card::shipping(self, shipping, office),
        }
    }

    fn arrangement(&self, names: NodeNames) -> Arrangement {
        Arrangement::star(PAYMENTS, names)
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(self, servers)
    }

    fn recovery_time(params: &Params) -> Time {
        SECOND + 4 * Param::RELAY.get(params)
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        let shipped = &servers.states[SHIPPING.index()].shipped;
        servers.leftover("an order that is not shipped", |state| {
            !state.outbox.is_empty() || state.orders.iter().any(|order| !shipped.contains(order))
        })
    }

    fn observe(
        &self,
        payments: &mut Payments,
        servers: &Servers<'_, Self>,
        _node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let (office, shipping) = (&servers.states[0], &servers.states[1]);
        if let Some(payment) = office.payments.last() {
            payments.record(payment.call, payment.number);
        }
        payments.judge(PAYMENTS, servers.names, verdicts);
        let known = |order| office.outbox.contains(order) || shipping.shipped.contains(order);
        if let Some(order) = office.orders.iter().find(|order| !known(order)) {
            verdicts.report(Property::NothingForgotten, &[PAYMENTS, SHIPPING], || {
                format!("order {order} is paid, but it will never be shipped")
            });
        }
        if has_twice(&shipping.shipped) {
            verdicts.report(Property::ShippedOnce, &[SHIPPING], || {
                "an order was paid once and shipped twice".to_string()
            });
        }
        if shipping.books > 0 {
            verdicts.report(Property::OrderShipped, &[SHIPPING], || {
                format!("{} books", shipping.books)
            });
        }
        if office.recognised > 0 {
            verdicts.report(Property::RetryRecognised, &[PAYMENTS], || "by its key".to_string());
        }
    }
}

fn has_twice(orders: &[u64]) -> bool {
    orders.iter().enumerate().any(|(place, order)| orders[..place].contains(order))
}

/// Says why even a run without faults is not calm.
fn caution(params: &Params, demand: Demand) -> Option<String> {
    let time = (Param::RELAY.name, Param::RELAY.get(params));
    unless_longer(
        time,
        (ROUND_TRIP, demand.network.round_trip()),
        "events are relayed again before their receipts can arrive",
    )
}
