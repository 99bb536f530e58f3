//! Formats events as text: for `run --trace`, the golden traces and logs.

use std::fmt::Write;

use crate::syntax::action::print_action;
use interleave_catalog as catalog;
use interleave_model::types::{NodeNames, SECOND};
use interleave_sim::info::Info;
use interleave_sim::kinds;
use interleave_sim::session::Session;
use interleave_sim::trace::{Event, EventKind, Sent};

/// Returns an event in one line: its number, its time, what happened, what it sent and reported.
pub fn line(event: &Event, names: NodeNames, info: &Info) -> String {
    let (seconds, us) = (event.at / SECOND, event.at % SECOND);
    format!(
        "{:>5} {seconds:>3}.{us:06}s  {}",
        event.step,
        describe_with_effects(event, names, info)
    )
}

/// Puts the names of a design's nodes into a sentence, because its text has no ids. The sentences of
/// other runs stay as they are.
#[doc(hidden)]
pub fn with_names(run: &dyn Session, sentence: &str) -> String {
    let is_composed = catalog::listing(run.info().id).is_some_and(|it| it.is_composed);
    if !is_composed && run.setup().program().is_none() {
        return sentence.to_string();
    }
    // The name of a message begins with that of its sender.
    let cast = run.cast();
    Vec::from_iter(sentence.split('#').map(|piece| cast.retell(piece))).join("#")
}

/// Returns what happened, and what the event sent and reported.
pub fn describe_with_effects(event: &Event, names: NodeNames, info: &Info) -> String {
    let mut out = what(event, names);
    for note in &event.notes {
        let _ = match note.text.is_empty() {
            true => write!(out, "; {}", note.id),
            // The texts of these notes of the user's code already begin with "sends" and "log:".
            false if matches!(note.id, "sent" | "log") => write!(out, "; {}", note.text),
            false => write!(out, "; {}: {}", note.id, note.text),
        };
    }
    if !event.sent.is_empty() {
        let sent: Vec<String> = event.sent.iter().map(|sent| sending(sent, names)).collect();
        let _ = write!(out, "; sends {}", sent.join(", "));
    }
    for stamp in &event.stamps {
        let value: Vec<String> = stamp.value.iter().map(u64::to_string).collect();
        let _ = write!(out, "; {} [{}]", stamp.clock, value.join(" "));
    }
    for &reached in &event.reached {
        let _ = write!(out, "; reaches {}", info.properties[reached as usize].id);
    }
    for &broken in &event.broke {
        let _ = write!(out, "; BREAKS {}", info.properties[broken as usize].id);
    }
    out
}

/// Returns what happened, without the effects.
pub fn what(event: &Event, names: NodeNames) -> String {
    let node = event.node.map(|node| names.name(node)).unwrap_or_default();
    match &event.kind {
        EventKind::Receive { message, kind, summary } => {
            let (kind, summary) = kinds::named(kind, summary);
            let mut out = format!("{node} gets {} {kind}", message.text(names));
            if !summary.is_empty() {
                let _ = write!(out, " ({summary})");
            }
            out
        }
        EventKind::Missed { message, kind } => {
            let down = if event.loss().is_none() { " is down and" } else { "" };
            format!("{node}{down} misses {} {kind}", message.text(names))
        }
        EventKind::Timer(timer) => format!("{node} timer {timer}"),
        EventKind::Wake => format!("{node} resumes"),
        EventKind::Action { action, no_effect: None } => {
            format!("! {}", print_action(action, names))
        }
        EventKind::Action { action, no_effect: Some(why) } => {
            format!("! {} (no effect: {why})", print_action(action, names))
        }
    }
}

fn sending(sent: &Sent, names: NodeNames) -> String {
    let (name, to) = (sent.message.text(names), names.name(sent.to));
    let lost = sent.lost.map(|why| format!(" ({})", why.text())).unwrap_or_default();
    format!("{name} {} to {to}{lost}", sent.kind)
}

#[doc(hidden)]
#[deprecated = "renamed to `describe_with_effects`"]
pub use describe_with_effects as tale;
