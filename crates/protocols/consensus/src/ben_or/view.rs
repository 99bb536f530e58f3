//! Fields, and the table of estimates by round.

use super::BenOr;
use super::card::{message_words, signs};
use super::round::{Bit, Conclusion, sign};
use super::state::{Body, Kind, Phase, Process, Scheduler, Stage};
use interleave_blocks::channel::Packet;
use interleave_blocks::reliable::Wire;
use interleave_model::view::{
    Field, Head, MatrixRow, MessageView, NodeView, Panel, Spot, Tone, Value,
};
use interleave_sim::protocol::Servers;

pub(super) const ESTIMATES: &str = "estimates";
/// How many rounds the table shows.
pub(super) const ROUNDS_SHOWN: usize = 6;

fn field(name: &'static str, paper: &'static str, value: impl Into<Value>) -> Field {
    Field { name, paper, value: value.into(), durable: true }
}

fn stage_fields(stage: Stage) -> [Field; 2] {
    let phase = if stage.phase == Phase::Report { "report" } else { "proposal" };
    [field("round", "r", stage.round), field("phase", "step", phase)]
}

fn node(
    role: &'static str,
    letter: char,
    tone: Tone,
    stage: Stage,
    fields: Vec<Field>,
) -> NodeView {
    NodeView {
        role,
        letter,
        tone,
        generation: None,
        headline: format!("round {}", stage.round),
        fields: stage_fields(stage).into_iter().chain(fields).collect(),
        panels: Vec::new(),
        quorums: Vec::new(),
    }
}

pub(super) fn process(process: &Process) -> NodeView {
    let number = |bit: Bit| Value::from(bit as u32);
    let fields = vec![
        field("input", "initial x", number(process.input)),
        field("estimate", "x", number(process.estimate)),
        field("decision", "decision", process.decision.map_or(Value::None, number)),
        field("received", "reports and proposals received", process.shown.received),
    ];
    let stage = process.stage.unwrap_or_default();
    match process.decision {
        Some(_) => node("decider", 'D', Tone::Settled, stage, fields),
        None => node("voter", 'V', Tone::Following, stage, fields),
    }
}

pub(super) fn scheduler(protocol: &BenOr, scheduler: &Scheduler) -> NodeView {
    let is_complete = scheduler.votes().len() as u32 == protocol.round.processes;
    let outlook = match protocol.plan(scheduler).filter(|_| is_complete && scheduler.served == 0) {
        _ if scheduler.has_lost => "lost".into(),
        Some(plan) if plan.is_endless() => "endless".into(),
        Some(_) => "finite".into(),
        None => Value::None,
    };
    let fields = vec![
        field(
            "held",
            "message buffer",
            scheduler.held.values().map(|it| it.len() as u64).sum::<u64>(),
        ),
        field("served", "processes served", scheduler.served),
        field("outlook", "longest run without a decision", outlook),
    ];
    node("scheduler", 'S', Tone::Leading, scheduler.stage, fields)
}

pub(super) fn message(wire: &Wire<Body>) -> MessageView {
    let staged = |stage: &Stage, last| stage_fields(*stage).into_iter().chain([last]).collect();
    let fields: Vec<Field> = match wire {
        Wire::Data(Packet { body: Body::Vote(stage, vote), .. }) => {
            staged(stage, field("value", "v", sign(*vote)))
        }
        Wire::Data(Packet { body: Body::Delivery(stage, votes), .. }) => {
            staged(stage, field("values", "v", signs(votes.iter().map(|(_, vote)| *vote))))
        }
        Wire::Data(Packet { body: Body::Decision(value), .. }) => {
            vec![field("value", "v", sign(Some(*value)))]
        }
        Wire::Receipt(heard) => vec![field("heard", "heard", *heard)],
    };
    let fields = fields.into_iter().map(|field| Field { durable: false, ..field }).collect();
    Kind::of(wire).info().view(message_words(wire), fields)
}

/// A row for each process, with its estimates after the last rounds. Column 0 is the input.
pub(super) fn estimates(servers: &Servers<'_, BenOr>) -> Panel {
    let states = servers.names.servers().zip(servers.states);
    let processes: Vec<_> =
        states.filter_map(|(node, state)| Some((node, state.process()?))).collect();
    let ended = processes.iter().filter_map(|(_, process)| Some(process.shown.rounds.back()?.0));
    let last = ended.max().unwrap_or(0);
    let rounds = (last + 1).saturating_sub(ROUNDS_SHOWN as u64)..=last;

    let rows = processes.iter().map(|&(node, process)| {
        let id = |round| round * u64::from(servers.names.servers) + u64::from(node.0);
        let spots = rounds.clone().map(|round| estimate(process, round, id(round))).collect();
        MatrixRow { head: Head::node(servers.names.name(node), node), spots, marks: Vec::new() }
    });
    let rows = rows.collect();
    let head =
        |round: u64| Head::new(if round == 0 { "input".to_string() } else { round.to_string() });
    Panel::Matrix { title: ESTIMATES, columns: rounds.map(head).collect(), rows, durable: true }
}

fn estimate(process: &Process, round: u64, id: u64) -> Option<Spot> {
    let spot = |value: Bit| Spot::new(id, sign(Some(value))).generation(value as u64);
    if round == 0 {
        return Some(spot(process.input));
    }
    let &(_, conclusion, value) =
        process.shown.rounds.iter().find(|(ended, ..)| *ended == round)?;
    Some(match conclusion {
        Conclusion::Decide(_) => spot(value).tag("decided").tone(Tone::Settled).strong(true),
        Conclusion::Toss => spot(value).tag("coin"),
        Conclusion::Adopt(_) | Conclusion::FallBack(_) => spot(value),
    })
}
