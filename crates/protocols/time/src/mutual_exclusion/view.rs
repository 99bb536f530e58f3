//! Converts processes, messages and queues for display.

use super::{Kind, Msg, MutualExclusion, State};
use interleave_blocks::clocks::lamport::Timestamp;
use interleave_model::types::NodeNames;
use interleave_model::view::{
    Cell, Field, Head, MatrixRow, MessageView, NodeView, Panel, Quorum, Spot, Tone, Value, dotted,
};
use interleave_sim::protocol::Servers;

/// The role of a process, with its letter and tone.
pub(super) fn role(state: &State) -> (&'static str, char, Tone) {
    match (state.granted, state.own()) {
        (Some(_), _) => ("holder", 'H', Tone::Leading),
        (None, Some(_)) => ("requester", 'R', Tone::Trying),
        (None, None) => ("bystander", 'B', Tone::Following),
    }
}

/// A process. The generation of a request is its position in the total order: `5.2` is the request
/// of n2 at time 5.
pub(super) fn node(state: &State, names: NodeNames) -> NodeView {
    let own = state.own();
    let (role, letter, tone) = role(state);
    let heard = own.map(|own| state.later_than(own));
    let quorum = heard.clone().filter(|_| state.granted.is_none()).map(|members| Quorum {
        what: "heard later".to_string(),
        entry: None,
        members,
        of: names.servers,
        needed: names.servers,
    });
    let field = |name, paper, value| Field { name, paper, value, durable: true };
    let time = |time: Option<Timestamp>| time.map_or(Value::None, |it| Value::Int(it.time as i64));
    let latest = names.servers().filter(|node| *node != state.me);
    let latest = latest.map(|node| (node, state.latest[node.index()] as i64)).collect();
    NodeView {
        role,
        letter,
        tone,
        generation: state.granted.or(own).map(generation),
        headline: format!("time {}", state.clock.0),
        fields: vec![
            field("clock", "C", Value::Int(state.clock.0 as i64)),
            field("request", "Tm", time(own)),
            field("granted", "granted", time(state.granted)),
            field("heard_later", "rule 5 (ii)", heard.map_or(Value::None, Value::Nodes)),
            field("latest", "last timestamps", Value::PerNode(latest)),
            field("unacknowledged", "", Value::Int(state.channels.open() as i64)),
        ],
        panels: vec![Panel::Log {
            title: "request queue",
            cells: state.queue.iter().zip(1..).map(|(it, index)| cell(*it, index, names)).collect(),
            marks: Vec::new(),
            durable: true,
        }],
        quorums: quorum.into_iter().collect(),
    }
}

fn generation(request: Timestamp) -> u64 {
    dotted(request.time, u64::from(request.process.0) + 1)
}

fn cell(request: Timestamp, index: u64, names: NodeNames) -> Cell {
    let name = names.name(request.process);
    Cell {
        index,
        label: name.clone(),
        detail: format!("{name}'s request of time {}", request.time),
        generation: generation(request),
        tone: Tone::Neutral,
    }
}

pub(super) fn message(msg: &Msg) -> MessageView {
    let number = |name, paper, value: u64| {
        let value = Value::Int(value as i64);
        Field { name, paper, value, durable: false }
    };
    let (summary, fields) = match msg {
        Msg::Stamped(packet) => {
            let time = packet.body.time;
            let fields = vec![
                number("time", "Tm", time),
                number("number", "", packet.number),
                number("heard", "", packet.heard),
            ];
            (format!("time {time}"), fields)
        }
        Msg::Receipt(heard) => (format!("up to {heard}"), vec![number("heard", "", *heard)]),
    };
    Kind::of(msg).info().view(summary, fields)
}

/// All queues, side by side.
pub(super) fn picture(servers: &Servers<'_, MutualExclusion>) -> Vec<Panel> {
    let longest = servers.states.iter().map(|state| state.queue.len()).max().unwrap_or(0).max(1);
    let held =
        |request: &Timestamp| servers.states[request.process.index()].granted == Some(*request);
    let row = |state: &State| {
        let spot = |(place, request): (usize, &Timestamp)| {
            let name = servers.names.name(request.process);
            let (tone, tail) = match held(request) {
                true => (Tone::Leading, ", which has the resource"),
                false => (Tone::Neutral, ""),
            };
            Spot::new(u64::from(state.me.0) * 64 + place as u64, format!("{} {name}", request.time))
                .detail(format!("time {}: {name}{tail}", request.time))
                .generation(generation(*request))
                .tone(tone)
        };
        let mut spots: Vec<Option<Spot>> =
            state.queue.iter().enumerate().map(spot).map(Some).collect();
        spots.resize(longest, None);
        MatrixRow {
            head: Head::node(servers.names.name(state.me), state.me),
            spots,
            marks: Vec::new(),
        }
    };
    vec![Panel::Matrix {
        title: "request queues",
        columns: (1..=longest).map(|place| Head::new(place.to_string())).collect(),
        rows: servers.states.iter().map(|state| row(state)).collect(),
        durable: true,
    }]
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_model::types::NodeId;
    use interleave_model::view::show_generation;

    #[test]
    fn a_request_is_named_by_its_place_in_the_total_order() {
        let request = Timestamp { time: 5, process: NodeId(1) };
        assert_eq!(show_generation(generation(request)), "5.2");
    }
}
