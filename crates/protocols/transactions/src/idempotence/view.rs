//! The panels: each payment with its key, message and parcel, and the balances after it.

use super::{Idempotence, Msg, PAYMENTS, Payment, State};
use interleave_blocks::accounts::is_shown;
use interleave_blocks::sessions::Status;
use interleave_model::spec::{Account, BankOp};
use interleave_model::view::{
    Field, Head, MatrixRow, MessageView, NodeView, Panel, Spot, Tone, Value,
};
use interleave_sim::protocol::Servers;

/// How many payments the picture shows.
const PAYMENTS_MAX: u64 = 6;

/// A server.
pub fn node(state: &State) -> NodeView {
    let field = |name, paper, value| Field { name, paper, value, durable: true };
    let int = |number: u64| Value::Int(number as i64);
    if state.me != PAYMENTS {
        return NodeView {
            role: "shipping_service",
            letter: 'S',
            tone: Tone::Following,
            generation: None,
            headline: format!("{} shipped", state.books),
            fields: vec![field("books", "books shipped", int(state.books))],
            panels: Vec::new(),
            quorums: Vec::new(),
        };
    }
    let rows = state.balances.iter().filter(|(own, balance)| is_shown(*own, *balance, false));
    let rows = rows.map(|(own, balance)| (own.name().to_string(), balance.to_string()));
    NodeView {
        role: "payment_service",
        letter: 'P',
        tone: Tone::Leading,
        generation: None,
        headline: format!("{} paid", state.payments.len()),
        fields: vec![
            field("paid", "payments", int(state.payments.len())),
            field("keys", "idempotency keys", int(state.keys.len() as u64)),
            field("outbox", "messages in the outbox", int(state.outbox.len() as u64)),
            field("recognised", "repeated requests", int(state.recognised)),
        ],
        panels: vec![Panel::Table { title: "balances", rows: rows.collect(), durable: true }],
        quorums: Vec::new(),
    }
}

/// The pictures of both servers together.
pub fn picture(protocol: &Idempotence, servers: &Servers<'_, Idempotence>) -> Vec<Panel> {
    vec![payments(protocol, servers), balances(&servers.states[0])]
}

/// The payments that the pictures show.
pub fn latest(office: &State) -> Vec<&Payment> {
    let count = office.payments.len();
    office.payments.range(count.saturating_sub(PAYMENTS_MAX), count).collect()
}

/// Describes a payment: its number, the payer, and what for.
fn head(payment: &Payment) -> String {
    let what = match &payment.op {
        BankOp::Transfer(from, to, amount) => {
            format!("{} pays {} {amount}", from.name(), to.name())
        }
        BankOp::Order(customer) => format!("{} buys a book", customer.name()),
        BankOp::Balance(_) | BankOp::Audit => String::new(),
    };
    format!("{}: {what}", payment.number)
}

/// The balances before the latest payments, and after each of them.
fn balances(office: &State) -> Panel {
    let payments = latest(office);
    let row = |number: u64, head: String, after: usize, again: bool| {
        // Subtracts the changes of later payments.
        let later = || payments[after..].iter().flat_map(|payment| payment.op.changes());
        let spot = |(column, account): (usize, Account)| {
            let change: i64 =
                later().filter(|(own, _)| *own == account).map(|(_, change)| change).sum();
            let balance = office.balance(account) - change;
            let spot = Spot::new(number * 4 + column as u64, balance.to_string());
            Some(spot.tone(if again { Tone::Suspect } else { Tone::Settled }))
        };
        let spots = Account::people().enumerate().map(spot).collect();
        MatrixRow { head: Head::new(head), spots, marks: Vec::new() }
    };
    let before = if office.payments.len() <= PAYMENTS_MAX { "at the start" } else { "before" };
    let mut rows = vec![row(0, before.to_string(), 0, false)];
    for (place, payment) in payments.iter().enumerate() {
        let same =
            |other: &&Payment| other.request.0 == payment.request.0 && other.op == payment.op;
        let again = payments[..place].iter().any(same);
        let head = head(payment) + if again { " again" } else { "" };
        rows.push(row(payment.number, head, place + 1, again));
    }
    Panel::Matrix {
        title: "balances after each payment",
        columns: Account::people().map(|account| Head::new(account.name())).collect(),
        rows,
        durable: true,
    }
}

/// The latest payments.
fn payments(protocol: &Idempotence, servers: &Servers<'_, Idempotence>) -> Panel {
    let (office, shipping) = (&servers.states[0], &servers.states[1]);
    let payments = latest(office);
    let orders = payments.iter().any(|payment| matches!(payment.op, BankOp::Order(_)));
    let columns: &[&str] =
        if orders { &["asked by", "key", "parcel"] } else { &["asked by", "key"] };
    let rows = payments.iter().enumerate().map(|(place, payment)| {
        let number = payment.number;
        let (client, request) = payment.request;
        let spot =
            |column: u64, label: &str, tone| Some(Spot::new(number * 4 + column, label).tone(tone));
        let twice = office.payments.range(0, number - 1).any(|other| other.call == payment.call);
        let again = if twice { " again" } else { "" };
        let from = format!("{}, request {request}{again}", servers.names.name(client));
        let asked = spot(0, &from, if twice { Tone::Violated } else { Tone::Settled });
        // If the same request was paid again, its key was no longer known.
        let paid_again = payments[place + 1..].iter().any(|it| it.request == payment.request);
        let known = protocol.status(office, payment.request);
        let kept = !paid_again && matches!(known, Status::Repeated(_));
        let key = match kept {
            true => spot(1, "kept", Tone::Settled),
            false => spot(1, "forgotten", Tone::Suspect),
        };
        let parcels = shipping.shipped.iter().filter(|order| **order == number).count();
        let parcel = match parcels {
            _ if !matches!(payment.op, BankOp::Order(_)) => None,
            0 if office.outbox.contains(&number) => spot(2, "in the outbox", Tone::Trying),
            0 => spot(2, "forgotten", Tone::Violated),
            1 => spot(2, "shipped", Tone::Settled),
            _ => spot(2, "shipped twice", Tone::Violated),
        };
        MatrixRow {
            head: Head::new(head(payment)),
            spots: [asked, key, parcel].into_iter().take(columns.len()).collect(),
            marks: Vec::new(),
        }
    });
    Panel::Matrix {
        title: "payments",
        columns: columns.iter().copied().map(Head::new).collect(),
        rows: rows.collect(),
        durable: true,
    }
}

/// A message.
pub fn message(msg: &Msg) -> MessageView {
    let (Msg::Ship(order) | Msg::Shipped(order)) = *msg;
    let field = Field { name: "order", paper: "order", value: order.into(), durable: false };
    msg.info().view(format!("order {order}"), vec![field])
}
