//! # Idempotence: repeated requests that take effect once
//!
//! ## Problem
//! A client pays and hears nothing. The request may be lost, or only the answer. If the client asks
//! again, it may pay twice; if it does not, it may not have paid. The same holds between services: an
//! order that is paid has to be shipped, once.
//!
//! ## Idea
//! The client gives each request a key and repeats the key with the request. The server stores the key
//! and the answer in the same transaction as the payment, and answers a repeated key from there.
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
//! - The two servers remember their latest 64 payments.
//!
//! ## Reference
//! Helland 2012, *Idempotence Is Not a Medical Condition*; Stripe API reference, *Idempotent requests*;
//! Richardson 2018, *Microservices Patterns*, §3.3.7, on the transactional outbox.

mod info;
mod view;

use crate::service::{Account, Bank, BankOp, BankOut};
use crate::sim::info::{Info, Params};
use crate::sim::protocol::{Answer, Cx, Protocol, Request, Servers, TimerTag};
use crate::sim::verdict::Verdicts;
use crate::view::{MILLISECOND, MessageView, NodeId, NodeNames, NodeView, Panel, SECOND, Time};

/// The server that takes payments, and the one that ships.
const PAYMENTS: NodeId = NodeId(0);
const SHIPPING: NodeId = NodeId(1);
const RELAY: TimerTag = TimerTag(0);
/// How many payments the servers remember.
const MEMORY: usize = 64;
/// How long keys are kept if they expire too early.
const TOO_SHORT: Time = 250 * MILLISECOND;

/// The parameters.
#[derive(Clone, Debug)]
pub struct Idempotence {
    relay_us: Time,
    keep_us: Time,
    key_in_memory: bool,
    dual_write: bool,
    shipped_again: bool,
}

/// The messages between servers.
#[derive(Clone, Debug, Hash)]
pub enum Msg {
    /// An order is paid: ship it.
    Ship(u64),
    /// It is shipped.
    Shipped(u64),
}

/// A payment in the database.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Payment {
    number: u64,
    request: (NodeId, u64),
    op: BankOp,
}

/// A key that the server remembers, with the answer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Key {
    request: (NodeId, u64),
    out: BankOut,
    since: Time,
}

/// One server. Its database is on disk.
#[derive(Clone, Debug, Hash)]
pub struct State {
    me: NodeId,
    balances: Vec<(Account, i64)>,
    payments: Vec<Payment>,
    next: u64,
    keys: Vec<Key>,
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
}

impl Idempotence {
    /// Performs a payment. Balances, key and message are one transaction of the database.
    fn pay(&self, state: &mut State, request: (NodeId, u64), op: BankOp, now: Time) -> BankOut {
        let changes = op.changes();
        let short = changes.iter().any(|(account, change)| state.balance(*account) + change < 0);
        let out = if short { BankOut::Declined } else { BankOut::Ok };
        if !short {
            for (account, balance) in &mut state.balances {
                let own = changes.iter().filter(|(changed, _)| changed == account);
                *balance += own.map(|(_, change)| change).sum::<i64>();
            }
            if matches!(op, BankOp::Order(_)) {
                state.outbox.push(state.next);
            }
            if state.payments.len() == MEMORY {
                state.payments.remove(0);
            }
            state.payments.push(Payment { number: state.next, request, op });
            state.next += 1;
        }
        state.keys.push(Key { request, out, since: now });
        out
    }

    /// Sends the messages of the outbox, and again until they are acknowledged.
    fn relay(&self, state: &State, cx: &mut Cx<'_, Self>) {
        for &order in &state.outbox {
            cx.send(SHIPPING, Msg::Ship(order));
        }
        if !state.outbox.is_empty() {
            cx.set_timer(RELAY, self.relay_us, self.relay_us);
        }
    }
}

impl Protocol for Idempotence {
    const INFO: &'static Info = info::INFO;
    type State = State;
    type Msg = Msg;
    type Service = Bank;
    type Monitor = ();

    fn new(params: &Params) -> Idempotence {
        let flaw = |id| params.flaw(info::INFO, id);
        Idempotence {
            relay_us: params.duration(info::INFO, "relay"),
            keep_us: match flaw("key_expires_early") {
                true => TOO_SHORT,
                false => params.duration(info::INFO, "keep"),
            },
            key_in_memory: flaw("key_in_memory"),
            dual_write: flaw("dual_write"),
            shipped_again: flaw("shipped_again"),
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
            payments: Vec::new(),
            next: 1,
            keys: Vec::new(),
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
                if state.shipped.contains(&order) {
                    cx.note("message_repeated", || [order.into()]);
                } else {
                    cx.note("shipped", || [order.into()]);
                }
                if !state.shipped.contains(&order) || self.shipped_again {
                    if state.shipped.len() == MEMORY {
                        state.shipped.remove(0);
                    }
                    state.shipped.push(order);
                    state.books += 1;
                }
                cx.send(from, Msg::Shipped(order));
            }
            Msg::Shipped(order) => state.outbox.retain(|waiting| *waiting != order),
        }
    }

    fn on_timer(&self, state: &mut State, _timer: TimerTag, cx: &mut Cx<'_, Self>) {
        self.relay(state, cx);
    }

    fn on_request(&self, state: &mut State, request: Request<BankOp>, cx: &mut Cx<'_, Self>) {
        let Request { client, number, op } = request;
        if state.me != PAYMENTS {
            return cx.reply(client, number, Answer::Redirect(Some(PAYMENTS)));
        }
        if op.is_read_only() {
            let sum = op.changes().into_iter().map(|(account, _)| state.balance(account)).sum();
            return cx.reply(client, number, Answer::Done(BankOut::Amount(sum)));
        }
        let now = cx.clock();
        state.keys.retain(|key| key.since.saturating_add(self.keep_us) > now);
        let known = state.keys.iter().find(|key| key.request == (client, number));
        if let Some(out) = known.map(|key| key.out) {
            state.recognised += 1;
            cx.note("request_repeated", || [client.into(), number.into()]);
            return cx.reply(client, number, Answer::Done(out));
        }
        let idle = state.outbox.is_empty();
        let out = self.pay(state, (client, number), op, now);
        let paid = state.next - 1;
        match out {
            BankOut::Declined => cx.note("declined", || [client.into()]),
            _ => cx.note("paid", || [client.into(), paid.into()]),
        }
        cx.reply(client, number, Answer::Done(out));
        if idle && !state.outbox.is_empty() {
            cx.set_timer(RELAY, self.relay_us, self.relay_us);
        }
    }

    fn kind(msg: &Msg) -> usize {
        match msg {
            Msg::Ship(_) => 0,
            Msg::Shipped(_) => 1,
        }
    }

    fn view(&self, state: &State, _names: NodeNames) -> NodeView {
        view::node(state)
    }

    fn message_view(&self, msg: &Msg, _names: NodeNames) -> MessageView {
        view::message(msg)
    }

    fn picture(&self, servers: &Servers<'_, Self>) -> Vec<Panel> {
        view::picture(servers)
    }

    fn recovery_time(params: &Params) -> Time {
        SECOND + 4 * params.duration(Self::INFO, "relay")
    }

    fn unrecovered(&self, servers: &Servers<'_, Self>) -> Option<String> {
        servers.leftover("an order that is not shipped", |state| !state.outbox.is_empty())
    }

    fn observe(
        &self,
        _monitor: &mut (),
        servers: &Servers<'_, Self>,
        _node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let (office, shipping) = (&servers.states[0], &servers.states[1]);
        let payments = &office.payments;
        let both = &[PAYMENTS, SHIPPING];
        for (place, payment) in payments.iter().enumerate() {
            let twice = payments[..place].iter().any(|other| other.request == payment.request);
            if twice {
                let (client, number) = payment.request;
                let client = servers.names.name(client);
                verdicts.found("paid_once", &[PAYMENTS], || {
                    format!("request {number} of {client} was paid twice")
                });
            }
            let order = payment.number;
            let known = office.outbox.contains(&order) || shipping.shipped.contains(&order);
            if matches!(payment.op, BankOp::Order(_)) && !known {
                verdicts.found("nothing_forgotten", both, || {
                    format!("order {order} is paid, and shipping will never hear of it")
                });
            }
        }
        if shipping.books > office.next.saturating_sub(1) || has_twice(&shipping.shipped) {
            verdicts
                .found("shipped_once", &[SHIPPING], || "an order was shipped twice".to_string());
        }
        if shipping.books > 0 {
            verdicts.found("order_shipped", &[SHIPPING], || format!("{} books", shipping.books));
        }
        if office.recognised > 0 {
            verdicts.found("retry_recognised", &[PAYMENTS], || "by its key".to_string());
        }
    }
}

fn has_twice(orders: &[u64]) -> bool {
    orders.iter().enumerate().any(|(place, order)| orders[..place].contains(order))
}
