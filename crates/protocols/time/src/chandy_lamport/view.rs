//! Cards, fields, and the table of the last snapshot.

use super::ChandyLamport;
use super::info::SNAPSHOT;
use super::properties::Audit;
use super::state::{Body, Kind, State, Transfer};
use interleave_blocks::channel::Packet;
use interleave_blocks::phrases::listed;
use interleave_blocks::reliable::Wire;
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{
    Card, Chip, Field, Head, Icon, MatrixRow, MessageView, NodeView, Panel, Remark, Spot, Tone,
    Value,
};
use interleave_sim::protocol::Servers;

pub(super) fn card(state: &State, names: NodeNames) -> Card {
    let card = match state.is_recording() {
        true => Card::new(Icon::Store, "recording", Tone::Trying),
        false => Card::new(Icon::Store, "", Tone::Following),
    };
    let card =
        card.about("balance").value(Chip::new(format!("has ${}", state.balance), Tone::Neutral));
    let Some(recording) = state.recordings.last() else { return card };

    let card =
        card.about("recorded").text(format!("recorded ${}", recording.balance), Tone::Settled);
    match recording.money_in_flight() {
        0 if state.is_recording() => card
            .about("awaited")
            .text(format!("awaits {}", listed(&state.awaited(), "marker", names)), Tone::Neutral),
        0 => card,
        money => card.about("in_flight").text(format!("and ${money} in flight"), Tone::Settled),
    }
}

/// The number of the last snapshot that any branch has begun.
fn last_begun(servers: &Servers<'_, ChandyLamport>) -> u64 {
    servers.states.iter().map(|state| state.recorded()).max().unwrap_or(0)
}

pub(super) fn remark(servers: &Servers<'_, ChandyLamport>) -> Remark {
    let number = last_begun(servers);
    let audit = Audit::of(servers, number);
    let (total, bank) = (audit.total(), format!("the bank has ${}", audit.bank));
    match (number, audit.is_complete) {
        (0, _) => Remark::new("no snapshot", bank, Tone::Neutral),
        (_, false) => Remark::new(format!("${total} so far"), bank, Tone::Neutral),
        (_, true) => {
            let tone = if total == audit.bank { Tone::Settled } else { Tone::Violated };
            Remark::new(format!("snapshot: ${total}"), bank, tone)
        }
    }
}

pub(super) fn node(state: &State) -> NodeView {
    let field = |name, paper, value| Field { name, paper, value, durable: true };
    let last = state.recordings.last();
    let recorded = last.map_or(Value::None, |recording| recording.balance.into());
    let in_flight = last.map_or(Value::None, |recording| recording.money_in_flight().into());
    NodeView {
        role: "branch",
        letter: 'B',
        tone: if state.is_recording() { Tone::Trying } else { Tone::Following },
        generation: None,
        headline: format!("${}", state.balance),
        fields: vec![
            field("balance", "process state", state.balance.into()),
            field("snapshot", "last snapshot begun", state.recorded().into()),
            field("finished", "last snapshot finished", state.finished().into()),
            field("recorded", "recorded process state", recorded),
            field("in_flight", "recorded channel states", in_flight),
            field("awaited", "channels without a marker", Value::Nodes(state.awaited())),
        ],
        panels: Vec::new(),
        quorums: Vec::new(),
    }
}

pub(super) fn message_words(wire: &Wire<Body>) -> String {
    match wire {
        Wire::Data(Packet { body: Body::Transfer(it), .. }) => format!("pay ${}", it.amount),
        Wire::Data(Packet { body: Body::Marker(number), .. }) => format!("marker {number}"),
        Wire::Receipt(heard) => format!("received up to {heard}"),
    }
}

pub(super) fn message(wire: &Wire<Body>) -> MessageView {
    let field = |name, value: u64| Field { name, paper: name, value: value.into(), durable: false };
    let (summary, fields) = match wire {
        Wire::Data(Packet { body: Body::Transfer(Transfer { amount, .. }), number, .. }) => {
            (format!("${amount}"), vec![field("amount", *amount), field("number", *number)])
        }
        Wire::Data(Packet { body: Body::Marker(snapshot), number, .. }) => (
            format!("snapshot {snapshot}"),
            vec![field("snapshot", *snapshot), field("number", *number)],
        ),
        Wire::Receipt(heard) => (format!("up to {heard}"), vec![field("heard", *heard)]),
    };
    Kind::of(wire).info().view(summary, fields)
}

/// A row for each branch: its recorded balance, and the recorded channel from each other branch.
pub(super) fn snapshot(servers: &Servers<'_, ChandyLamport>) -> Panel {
    let (names, number) = (servers.names, last_begun(servers));
    let senders =
        names.servers().map(|from| Head::node(format!("from {}", names.name(from)), from));
    let rows = servers.states.iter().map(|state| {
        let id = |column: u32| u64::from(state.me.0 * (names.servers + 1) + column);
        let balance = state.recording(number).map(|recording| {
            Spot::new(id(0), format!("${}", recording.balance)).tone(Tone::Settled)
        });
        let channels = names.servers().map(|from| channel(state, from, number, id(from.0 + 1)));
        let spots = [balance].into_iter().chain(channels).collect();
        MatrixRow { head: Head::node(names.name(state.me), state.me), spots, marks: Vec::new() }
    });
    let columns = [Head::new("balance")].into_iter().chain(senders).collect();
    Panel::Matrix { title: SNAPSHOT, columns, rows: rows.collect(), durable: true }
}

fn channel(state: &State, from: NodeId, number: u64, id: u64) -> Option<Spot> {
    let recording = state.recording(number).filter(|_| from != state.me)?;
    let amounts = recording.in_flight.iter().filter(|(sender, _)| *sender == from);
    let money: u64 = amounts.map(|(_, amount)| amount).sum();
    Some(match (state.markers[from.index()] >= number, money) {
        (true, 0) => Spot::new(id, "empty"),
        (true, _) => Spot::new(id, format!("${money}")).tone(Tone::Settled).strong(true),
        (false, 0) => Spot::new(id, "open").tone(Tone::Trying),
        (false, _) => Spot::new(id, format!("${money}, open")).tone(Tone::Trying),
    })
}
