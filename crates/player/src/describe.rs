//! Descriptions of events, times and places. The list of events, the captions and the live region
//! all take their words from here.

use interleave_model::types::{NodeNames, Time};
use interleave_model::view::{Quorum, Value};
use interleave_sim::explain;
use interleave_sim::info::Info;
use interleave_sim::kinds;
use interleave_sim::navigate::Kind;
use interleave_sim::session::LossReason;
use interleave_sim::trace::{Event, EventKind};
use interleave_sim::verdict::Verdict;

/// Formats a virtual time with a fixed number of digits: `1.234 s`.
pub fn clock(at: Time) -> String {
    format!("{}.{:03} s", at / 1_000_000, at % 1_000_000 / 1_000)
}

/// Formats a virtual time with no more digits than it needs, up to milliseconds: `1.5 s`.
pub fn seconds(at: Time) -> String {
    format!("{} s", (at / 1_000) as f64 / 1_000.0)
}

/// Formats a virtual time to the microsecond, to tell apart events that are close together.
pub fn exact(at: Time) -> String {
    format!("{}.{:06} s", at / 1_000_000, at % 1_000_000)
}

/// Formats a short duration: `12.3 ms`.
pub fn millis(us: Time) -> String {
    format!("{}.{} ms", us / 1_000, us % 1_000 / 100)
}

/// Writes an id as words: `payment_service` becomes `payment service`.
pub fn words(id: &str) -> String {
    id.replace('_', " ")
}

/// Describes the answers that a node gathers, with the nodes that gave them.
pub fn gathered(quorum: &Quorum, names: NodeNames) -> String {
    let members = Value::Nodes(quorum.members.clone()).show(names);
    format!("{} ({members})", quorum.count())
}

/// Describes an event in one line, without the content of its message.
pub fn short(event: &Event, names: NodeNames) -> String {
    let node = event.node.map(|node| names.name(node)).unwrap_or_default();
    match &event.kind {
        EventKind::Receive { message, kind, summary } => {
            let (kind, _) = kinds::named(kind, summary);
            format!("{node} receives {kind} from {}", names.name(message.from))
        }
        EventKind::Missed { message, kind } => {
            let from = names.name(message.from);
            match event.loss() {
                Some(_) => format!("{node} misses {kind} from {from}"),
                None => format!("{node} is down: {kind} from {from} is lost"),
            }
        }
        EventKind::Timer(timer) => format!("{node}: {} timer fires", words(timer)),
        EventKind::Wake => format!("{node} resumes"),
        EventKind::Action { action, no_effect } => {
            let what = explain::action(action, names);
            match no_effect {
                Some(why) => format!("{what} (no effect: {why})"),
                None => what,
            }
        }
    }
}

/// Describes an event in one line, with the content of its message.
pub fn event(event: &Event, names: NodeNames) -> String {
    match summary(event) {
        Some(summary) => format!("{}: {summary}", short(event, names)),
        None => short(event, names),
    }
}

/// Returns the content of the message that an event received, if it has any.
pub fn summary(event: &Event) -> Option<&str> {
    match &event.kind {
        EventKind::Receive { kind, summary, .. } => {
            Some(kinds::named(kind, summary).1).filter(|text| !text.is_empty())
        }
        _ => None,
    }
}

/// Describes an event to learners: by the most important thing that the protocol reported, or else by
/// what the event was.
pub fn sentence(event: &Event, info: &Info, names: NodeNames) -> String {
    let action = || match &event.kind {
        EventKind::Action { action, no_effect: None } => explain::fault(action, names),
        _ => None,
    };
    explain::sentence(event, info)
        .or_else(action)
        .unwrap_or_else(|| self::event(event, names) + ".")
}

/// Returns the details of an event: violated properties, notes of the protocol, the content of the
/// message and the messages that were lost.
pub fn details_line(event: &Event, info: &Info, names: NodeNames) -> String {
    details(event, info, names, &[])
}

/// The same with the reasons that the verdicts give for violations.
pub(super) fn details(
    event: &Event,
    info: &Info,
    names: NodeNames,
    verdicts: &[Verdict],
) -> String {
    let mut parts = Vec::new();
    if !event.broke.is_empty() {
        parts
            .extend(explain::violation(event, verdicts).or_else(|| explain::sentence(event, info)));
    }
    for &place in &event.reached {
        parts.extend(info.properties.get(place as usize).map(|reached| reached.title.to_string()));
    }
    parts.extend(event.notes.iter().filter(|note| !note.text.is_empty()).map(|n| n.text.clone()));
    if parts.is_empty() {
        parts.extend(summary(event).map(str::to_string));
    }
    parts.extend(losses(event, names));
    parts.join(" · ")
}

/// Says how `cause` led to `effect`. The sentence ends where the description of `cause` follows.
pub fn because(cause: &Event, effect: &Event, names: NodeNames) -> String {
    let ago = millis(effect.at.saturating_sub(cause.at));
    match &effect.kind {
        EventKind::Receive { message, kind, .. } | EventKind::Missed { message, kind } => {
            format!("{} sent this {kind} {ago} earlier, when:", names.name(message.from))
        }
        EventKind::Timer(timer) => {
            let node = effect.node.map(|node| names.name(node)).unwrap_or_default();
            format!("{node} started its {} timer {ago} earlier, when:", words(timer))
        }
        _ => format!("This follows from an event {ago} earlier:"),
    }
}

/// Names a kind of event, as the filter of the events does.
pub fn kind(kind: Kind, _: &Info) -> String {
    match kind {
        Kind::Any => "All kinds".to_string(),
        Kind::Message(id) => id.to_string(),
        Kind::Timer(id) => format!("{} timer", words(id)),
        Kind::Wake => "resumes".to_string(),
        Kind::Request => "Client requests".to_string(),
        Kind::Fault => "Interventions".to_string(),
        Kind::Lost => "Lost messages".to_string(),
        Kind::Note("") => "All notes".to_string(),
        Kind::Note(id) => words(id),
        Kind::Violation => "Violations".to_string(),
    }
}

/// Describes the messages of an event that were lost when they were sent.
pub fn losses(event: &Event, names: NodeNames) -> Option<String> {
    let lost: Vec<String> = event
        .sent
        .iter()
        .filter_map(|sent| sent.lost.map(|why| (sent, why)))
        .map(|(sent, why)| format!("{} to {} {}", sent.kind, names.name(sent.to), loss_reason(why)))
        .collect();
    (!lost.is_empty()).then(|| lost.join(", "))
}

fn loss_reason(why: LossReason) -> &'static str {
    match why {
        LossReason::Chance => "is lost by the network",
        LossReason::Cut => "is lost on a cut link",
        LossReason::Dropped => "is dropped",
        LossReason::Down => "finds its receiver down",
        LossReason::Full => "is lost because the network is full",
        LossReason::Overflow => "finds the queue of its receiver full",
    }
}

/// Returns what to highlight on the stage for an event, as the attribute `data-lights` has it: its
/// node, and the link over which its message came.
pub fn highlight_targets(event: &Event, names: NodeNames) -> String {
    let Some(node) = event.node else { return String::new() };
    let here = format!("node:{}", names.name(node));
    match &event.kind {
        EventKind::Receive { message, .. } | EventKind::Missed { message, .. } => {
            let (a, b) = (message.from.min(node), message.from.max(node));
            format!("{here} link:{}-{}", names.name(a), names.name(b))
        }
        _ => here,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_have_the_digits_of_their_purpose() {
        let all = |us| [clock(us), seconds(us), exact(us), millis(us)];
        assert_eq!(all(1_050_607), ["1.050 s", "1.05 s", "1.050607 s", "1050.6 ms"]);
        assert_eq!(all(2_000), ["0.002 s", "0.002 s", "0.002000 s", "2.0 ms"]);
    }
}
