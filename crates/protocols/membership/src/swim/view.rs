//! Converts members, messages and opinions for display.

use super::{Claim, Msg, State, Status, Swim};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::{
    Count, Field, Head, MatrixRow, MessageView, NodeView, Panel, Spot, Tone, Value,
};
use interleave_sim::protocol::Servers;

/// The largest group of which each opinion is shown.
const MEMBERS_MAX: u32 = 12;

/// The title of the picture of all members.
const OPINIONS: &str = "what members think of each other";

/// The role of a member, with its letter and tone.
pub(super) fn role(state: &State) -> (&'static str, char, Tone) {
    match state.considers(Status::Suspect).is_empty() {
        _ if *state.journal.accused => ("accused", 'A', Tone::Suspect),
        false => ("suspecting", 'S', Tone::Trying),
        true => ("member", 'M', Tone::Following),
    }
}

pub(super) fn node(state: &State) -> NodeView {
    let field = |name, paper, value| Field { name, paper, value, durable: false };
    let with = |status| state.considers(status);
    let (role, letter, tone) = role(state);
    let probes = state.probe.filter(|probe| !probe.answered);
    NodeView {
        role,
        letter,
        tone,
        generation: None,
        headline: format!("incarnation {}", state.incarnation),
        fields: vec![
            field("incarnation", "incarnation number", Value::Int(state.incarnation.into())),
            field("probes", "ping target", probes.map_or(Value::None, |it| it.target.into())),
            field("alive", "Alive", Value::Nodes(with(Status::Alive))),
            field("suspects", "Suspect", Value::Nodes(with(Status::Suspect))),
            field("dead", "Confirm", Value::Nodes(with(Status::Dead))),
            field("updates", "piggybacked", Value::Int(state.updates.len() as i64)),
        ],
        panels: Vec::new(),
        quorums: Vec::new(),
    }
}

fn show(claim: &Claim, names: NodeNames) -> String {
    format!("{} {} {}", names.name(claim.about), claim.status.word(), claim.incarnation)
}

pub(super) fn message(msg: &Msg, names: NodeNames) -> MessageView {
    let (number, target, claims) = match msg {
        Msg::Ping(number, claims) | Msg::Ack(number, claims) => (*number, None, claims),
        Msg::PingReq(number, target, claims) => (*number, Some(*target), claims),
    };
    let field = |name, paper, value| Field { name, paper, value, durable: false };
    let claims: Vec<String> = claims.iter().map(|claim| show(claim, names)).collect();
    let told = if claims.is_empty() { "no news".to_string() } else { claims.join(", ") };
    let mut fields = vec![field("number", "sequence number", Value::Int(number as i64))];
    fields.extend(target.map(|target| field("target", "", target.into())));
    fields.push(field("claims", "piggybacked", Value::text(&told)));
    let summary = match target {
        Some(target) => format!("probe {}; {told}", names.name(target)),
        None => told,
    };
    msg.info().view(summary, fields)
}

pub(super) fn picture(servers: &Servers<'_, Swim>) -> Vec<Panel> {
    vec![match servers.names.servers > MEMBERS_MAX {
        true => doubts(servers),
        false => opinions(servers),
    }]
}

/// Each member's opinions of the others, a row for each member.
fn opinions(servers: &Servers<'_, Swim>) -> Panel {
    let names = servers.names;
    let head = |node| Head::node(names.name(node), node);
    let row = |state: &State| {
        let opinion = |(about, known): (NodeId, &super::Member)| {
            if about == state.me {
                return None;
            }
            let tone = match known.status {
                Status::Alive => Tone::Neutral,
                Status::Suspect => Tone::Suspect,
                Status::Dead => Tone::Down,
            };
            let (word, number) = (known.status.word(), known.incarnation);
            let id = u64::from(state.me.0) * 64 + u64::from(about.0);
            let detail = format!("{} is {word}, incarnation {number}", names.name(about));
            let spot = Spot::new(id, word).detail(detail).tone(tone);
            // A later incarnation shows that a suspicion was refuted.
            Some(if number > 0 { spot.generation(number.into()) } else { spot })
        };
        let mut spots: Vec<Option<Spot>> =
            names.servers().zip(&state.members).map(opinion).collect();
        spots.resize(names.servers as usize, None);
        MatrixRow { head: head(state.me), spots, marks: Vec::new() }
    };
    Panel::Matrix {
        title: OPINIONS,
        columns: names.servers().map(head).collect(),
        rows: servers.states.iter().map(|state| row(state)).collect(),
        durable: false,
    }
}

/// How many members suspect the most suspected one.
fn doubts(servers: &Servers<'_, Swim>) -> Panel {
    let count = |about: NodeId, status| {
        let known = servers.states.iter().filter_map(|state| state.members.get(about.index()));
        known.filter(|known| known.status == status).count() as u64
    };
    let doubted: Vec<(NodeId, [u64; 2])> = servers
        .names
        .servers()
        .map(|about| (about, [Status::Suspect, Status::Dead].map(|status| count(about, status))))
        .filter(|(_, counts)| *counts != [0, 0])
        .collect();
    let most = doubted.iter().rev().max_by_key(|(_, [suspect, dead])| suspect + dead);
    let (name, [suspect, dead]) = match most {
        Some((about, counts)) => (servers.names.name(*about), *counts),
        None => ("another one".to_string(), [0, 0]),
    };
    let detail = match doubted.len() {
        0 | 1 => String::new(),
        all => format!("{} others are doubted as well", all - 1),
    };
    let total = u64::from(servers.names.servers) - 1;
    let count = |number, label, detail, tone| Count { number, label, detail, total, tone };
    Panel::Counts {
        title: OPINIONS,
        counts: vec![
            count(suspect, format!("members suspect {name}"), detail, Tone::Trying),
            count(dead, format!("members consider {name} dead"), String::new(), Tone::Neutral),
        ],
    }
}
