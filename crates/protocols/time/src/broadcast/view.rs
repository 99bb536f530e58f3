//! Converts processes, messages and deliveries for display.

use super::{Broadcast, Kind, Msg, Name, Order, Payload, State, TOKEN_HOLDER};
use interleave_model::types::NodeNames;
use interleave_model::view::{
    Cell, Field, Head, MatrixRow, MessageView, NodeView, Panel, Spot, Tone, Value, dotted,
};
use interleave_sim::protocol::Servers;

/// The maximum number of deliveries that are shown for a process: the last ones.
const CELLS_MAX: u64 = 200;
/// How many of them the picture of all processes shows.
const COLUMNS: u64 = 10;
/// The maximum number of waiting messages that are shown for a process: the first ones.
const WAITING_MAX: usize = 20;

impl Name {
    /// `n2's message 3`.
    pub(super) fn show(self, names: NodeNames) -> String {
        format!("{}'s message {}", names.name(self.sender), self.number)
    }

    /// Gives each message the same colour everywhere: `3.2` is the third one of n2.
    fn generation(self) -> u64 {
        dotted(self.number, u64::from(self.sender.0) + 1)
    }
}

/// A process, with its deliveries and waiting messages.
pub(super) fn node(engine: &Broadcast, state: &State, names: NodeNames) -> NodeView {
    let holds = engine.order == Order::Total && state.me == TOKEN_HOLDER;
    let (role, letter, tone) = match holds {
        true => ("token_holder", 'T', Tone::Leading),
        false => ("member", 'M', Tone::Following),
    };
    let delivered = &state.log.delivered;
    let first = delivered.len().saturating_sub(CELLS_MAX);
    let cells = delivered.range(first, delivered.len()).zip(first + 1..);
    let cells = cells.map(|((name, word), index)| Cell {
        index,
        label: word.to_string(),
        detail: format!("{word}, {}", name.show(names)),
        generation: name.generation(),
        tone: Tone::Neutral,
    });
    let vector = names.servers().map(|node| (node, state.vector.get(node) as i64)).collect();
    let waits = state.waiting.len() + state.unordered.len();
    let field = |name, paper, value| Field { name, paper, value, durable: true };
    let last = delivered.last().map_or(Value::None, |(_, word)| Value::text(word));
    NodeView {
        role,
        letter,
        tone,
        generation: None,
        headline: match waits {
            0 => state.vector.show(),
            count => format!("{}, {count} waiting", state.vector.show()),
        },
        fields: vec![
            field("vector", "VT(p)", Value::PerNode(vector)),
            field("broadcast", "sent", Value::Int(state.said as i64)),
            field("delivered", "delivered", Value::Int(delivered.len() as i64)),
            field("last_delivered", "delivered", last),
            field("waiting", "delay queue", Value::Int(waits as i64)),
            field("unacknowledged", "", Value::Int(state.channels.open() as i64)),
        ],
        panels: vec![
            Panel::Log {
                title: "delivered",
                cells: cells.collect(),
                marks: Vec::new(),
                durable: true,
            },
            Panel::Table { title: "waiting", rows: waiting(state, names), durable: true },
        ],
        quorums: Vec::new(),
    }
}

/// The messages that have arrived but are not delivered, and the reason.
fn waiting(state: &State, names: NodeNames) -> Vec<(String, String)> {
    let casts = state.waiting.by_arrival().map(|(from, envelope)| {
        (envelope.what.show(names), envelope.lacks(&state.vector, from, names))
    });
    let unordered = state
        .unordered
        .iter()
        .map(|(_, word)| (word.to_string(), "its place in the total order".to_string()));
    casts.chain(unordered).take(WAITING_MAX).collect()
}

pub(super) fn message(msg: &Msg, names: NodeNames) -> MessageView {
    let field = |name, paper, value| Field { name, paper, value, durable: false };
    let number = |number: u64| Value::Int(number as i64);
    let info = Kind::of(msg).info();
    let packet = match msg {
        Msg::Envelope(packet) => packet,
        Msg::Receipt(heard) => {
            return info.view(format!("up to {heard}"), vec![field("heard", "", number(*heard))]);
        }
    };
    let envelope = &packet.body;
    let (Payload::Word(name, _) | Payload::SetOrder(name)) = &envelope.what;
    let vector = names.servers().map(|node| (node, envelope.vector.get(node) as i64)).collect();
    let says = envelope.what.show(names);
    let summary = format!("{says}, {}", envelope.vector.show());
    let fields = vec![
        field("says", "m", Value::text(says)),
        field("vector", "VT(m)", Value::PerNode(vector)),
        field("number", "", number(packet.number)),
    ];
    MessageView { generation: Some(name.generation()), ..info.view(summary, fields) }
}

/// The deliveries of all processes by position, and the waiting messages.
pub(super) fn picture(engine: &Broadcast, servers: &Servers<'_, Broadcast>) -> Vec<Panel> {
    let longest = servers.states.iter().map(|state| state.log.delivered.len()).max().unwrap_or(0);
    let first = longest.saturating_sub(COLUMNS);
    let last = longest.max(1);
    let id = |state: &State, place: u64| u64::from(state.me.0) << 48 | place;
    let delivered = |state: &State| {
        let spot = |place| {
            let (name, word) = state.log.delivered.get(place)?;
            let spot = Spot::new(id(state, place), &**word).generation(name.generation());
            Some(spot.detail(format!("{word}, {}", name.show(servers.names))))
        };
        (first..last).map(spot).collect()
    };
    let longest = servers.states.iter().map(|state| state.waiting.len() + state.unordered.len());
    let longest = longest.max().unwrap_or(0).clamp(1, WAITING_MAX) as u64;
    let waiting = |state: &State| {
        let rows = waiting(state, servers.names).into_iter().zip(0..);
        let spots = rows.map(|((what, why), place)| {
            Some(Spot::new(id(state, place), what).detail(why).tone(Tone::Trying))
        });
        let mut spots: Vec<Option<Spot>> = spots.collect();
        spots.resize(longest as usize, None);
        spots
    };
    let mut panels = vec![matrix("delivered", servers, first..last, &delivered)];
    if engine.order != Order::None {
        panels.push(matrix("waiting", servers, 0..longest, &waiting));
    }
    panels
}

/// A row for each process.
fn matrix(
    title: &'static str,
    servers: &Servers<'_, Broadcast>,
    columns: std::ops::Range<u64>,
    spots: &dyn Fn(&State) -> Vec<Option<Spot>>,
) -> Panel {
    let row = |state: &State| MatrixRow {
        head: Head::node(servers.names.name(state.me), state.me),
        spots: spots(state),
        marks: Vec::new(),
    };
    Panel::Matrix {
        title,
        columns: columns.map(|place| Head::new((place + 1).to_string())).collect(),
        rows: servers.states.iter().map(|state| row(state)).collect(),
        durable: true,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_model::types::NodeId;
    use interleave_model::view::show_generation;

    #[test]
    fn a_message_is_named_by_its_number_and_its_sender() {
        let name = Name { sender: NodeId(1), number: 3 };
        assert_eq!(show_generation(name.generation()), "3.2");
    }
}
