//! The sentences below a space-time diagram.

use super::{View, latest_stamped, relation};
use interleave_diagram::cone::{Focus, Relation};
use interleave_diagram::trace::Trace;
use interleave_model::types::{NodeNames, Span};
use interleave_sim::action::{Action, Delay, Direction, MessageRef, RuleEffect, Target};
use interleave_sim::explain::is_proper_name;
use interleave_sim::info::ClockForm;

/// Returns the explanation of a diagram: how the compared events are related, or what the colours
/// mean; and how to read the timestamps.
pub fn explain(trace: &mut dyn Trace, view: &View) -> Vec<String> {
    let hosts = trace.hosts();
    let name = |focus: &Focus| {
        let host = hosts.get(focus.host as usize).map_or("", |host| &*host.name);
        format!("event {} of {host}", focus.own())
    };
    let mut lines = Vec::new();
    if let Some((one, other, relation)) = relation(trace, view) {
        let (one, other) = (name(&one), name(&other));
        lines.extend(match relation {
            Relation::Concurrent => {
                Some(format!("Concurrent: neither {one} nor {other} knew of the other."))
            }
            Relation::Before => Some(format!("First {other}, then {one}: follow the arrows.")),
            Relation::After => Some(format!("First {one}, then {other}: follow the arrows.")),
            Relation::Same | Relation::Outside => None,
        });
    }
    if lines.is_empty() {
        match view.selected {
            Some(number) => lines.extend(Focus::new(trace, number).map(|focus| {
                let event = name(&focus);
                format!("Blue: happened before {event}. Orange: happened after it. Grey: concurrent.")
            })),
            None if latest_stamped(trace, view).is_some() => lines.push(
                "Filled blue: happened before the latest event. Rings and a dashed line: concurrent, \
                 neither knew of the other."
                    .to_string(),
            ),
            None => {}
        }
    }
    let last = view.position.min(trace.count());
    let stamps = (1..=last).rev().take(16).map(|number| trace.stamps(number));
    let stamps = stamps.max_by_key(Vec::len).unwrap_or_default();
    let names: Vec<&str> = hosts.iter().map(|host| &*host.name).collect();
    let legend = stamps.iter().filter_map(|stamp| match stamp.form {
        ClockForm::Counter | ClockForm::Timestamp => {
            Some("Inside an event: its Lamport time.".to_string())
        }
        ClockForm::Vector if names.len() <= 5 => Some(format!(
            "[{}]: {}.",
            names.join(","),
            match stamp.complete {
                true => "how many events of each process it knows of",
                false => stamp.clock,
            }
        )),
        _ => None,
    });
    let legend: Vec<String> = legend.collect();
    if !legend.is_empty() {
        lines.push(legend.join(" "));
    }
    lines
}

/// Describes a network action in plain words; `None` if its scenario line is clear enough.
pub fn intervention(action: &Action, names: NodeNames) -> Option<String> {
    let name = |target: &Target| match target {
        Target::Node(node) => names.name(*node),
        Target::All => "all".to_string(),
        Target::Role(name) if is_proper_name(name) => name.clone(),
        Target::Role(role) => format!("the {role}"),
    };
    let message = |message: &MessageRef| match message {
        MessageRef::Named(it) => format!("a message from {}", names.name(it.from)),
        MessageRef::Oldest { from, .. } => format!("a message from {}", names.name(*from)),
    };
    Some(match action {
        Action::Partition(_) => "the network splits".to_string(),
        Action::Heal => "the network is whole again".to_string(),
        Action::Isolate(node) => format!("{} is cut off", name(node)),
        Action::Cut(one, other, _) => format!("no link between {} and {}", name(one), name(other)),
        Action::Drop(it) => format!("{} is lost", message(it)),
        Action::Duplicate(it) => format!("{} is duplicated", message(it)),
        Action::Delay(it, by) => format!("{} is delayed by {}", message(it), Span(*by)),
        Action::Rule(rule) => {
            let fate = match rule.effect {
                RuleEffect::Drop => "lost".to_string(),
                RuleEffect::Duplicate => "duplicated".to_string(),
                RuleEffect::Delay(by) => format!("delayed by {}", Span(by)),
            };
            let kind = rule.kind.as_ref().map(|kind| format!("{kind} ")).unwrap_or_default();
            format!("{kind}messages {} → {} are {fate}", name(&rule.from), name(&rule.to))
        }
        Action::Link(from, to, direction, change) => {
            let arrow = if *direction == Direction::OneWay { "→" } else { "↔" };
            let takes = match change.delay? {
                Delay::Uniform { lo, hi } if lo == hi => Span(lo).to_string(),
                Delay::Uniform { lo, hi } => format!("{} to {}", Span(lo), Span(hi)),
                Delay::Tail { .. } => return None,
            };
            format!("messages {} {arrow} {} take {takes}", name(from), name(to))
        }
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_model::types::{MILLISECOND, NodeId};
    use interleave_sim::action::Rule;

    #[test]
    fn the_fate_of_messages_is_told_in_words() {
        let (from, to, kind) = (NodeId(0), NodeId(1), Some("Call".to_string()));
        let one = MessageRef::Oldest { from, to, kind: kind.clone() };
        let (from, to) = (Target::Node(from), Target::Node(to));
        let rule = Rule { until: 1, effect: RuleEffect::Drop, from, to, kind };
        let names = NodeNames { servers: 2, clients: 0 };
        for (action, words) in [
            (Action::Drop(one.clone()), "a message from n1 is lost"),
            (Action::Delay(one, 5 * MILLISECOND), "a message from n1 is delayed by 5ms"),
            (Action::Rule(rule), "Call messages n1 → n2 are lost"),
        ] {
            assert_eq!(intervention(&action, names).as_deref(), Some(words));
        }
    }
}
