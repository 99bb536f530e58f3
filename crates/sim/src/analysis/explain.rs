//! Explains to learners what has just happened: one event, in one plain sentence.

use std::rc::Rc;

use crate::contract::session::Session;
use crate::description::action::{
    Action, Delay, Direction, LinkChange, MessageRef, Rule, RuleEffect, Target,
};
use crate::description::info::{FlawInfo, Importance, Info, MarkKind};
use crate::description::load::{Inbox, Load, Slowdown, show_bandwidth};
use crate::description::statement;
use crate::description::verdict::Verdict;
use crate::machine::trace::{Event, EventKind, Note};
use interleave_model::spec::RANDOM;
use interleave_model::types::{MILLISECOND, NodeNames, Span, Time};
use interleave_model::view::Tone;

/// Marked events closer together than this belong to one burst.
const BURST: Time = 50 * MILLISECOND;

/// At most this many marked events of a burst are compared.
const COMPARED: usize = 64;

/// A side of a partition with more nodes than this is not listed.
const LISTED: usize = 6;

/// Returns the event that best explains the current position of a run: the most important one of
/// the latest burst of marked events. A fault starts a new burst, because it may undo what came
/// before. If no event is marked, returns the last one with a note of the protocol.
pub fn latest(session: &mut dyn Session) -> Option<Rc<Event>> {
    let (step, info) = (session.step_count(), session.info());
    let marks = session.marks().iter().rev();
    let mut marks = marks.filter(|mark| mark.step <= step && mark.kind != MarkKind::Client);
    let Some(last) = marks.next() else {
        let before = (step.saturating_sub(COMPARED as u64)..=step).rev();
        return before.filter_map(|step| session.event(step)).find(|event| !event.notes.is_empty());
    };
    let before = marks.take_while(|mark| mark.at + BURST >= last.at).take(COMPARED);
    let mut steps = Vec::new();
    for mark in std::iter::once(last).chain(before) {
        steps.push(mark.step);
        if mark.kind == MarkKind::Fault {
            break;
        }
    }
    let events = steps.into_iter().filter_map(|step| session.event(step));
    events.max_by_key(|event| (importance(event, info), event.step))
}

/// Returns true if the run has undone the fault that an event tells of, or if the node that it has
/// put in charge no longer is.
pub fn is_over(event: &Event, run: &dyn Session) -> bool {
    let told = main_note(event, run.info()).filter(|_| event.broke.is_empty());
    if let (Some(node), Some(note), Some((gains, _))) = (event.node, told, run.info().authority)
        && note.id == gains
    {
        let node = run.node(node);
        return !node.up || node.view.tone != Tone::Leading;
    }
    match &event.kind {
        EventKind::Action { action: Action::Pause { length: Some(length), .. }, .. } => {
            run.now() >= event.at.saturating_add(*length)
        }
        EventKind::Action { action: Action::Rule(rule), .. } => run.now() > rule.until,
        _ => false,
    }
}

/// Says what went wrong in an event that violates a property. `None` for other events, and if the
/// verdicts are from before the event.
pub fn violation(event: &Event, verdicts: &[Verdict]) -> Option<String> {
    let finding = verdicts.get(*event.broke.first()? as usize)?.finding.as_ref();
    finding.filter(|finding| finding.step == event.step).map(|found| as_sentence(&found.because))
}

/// Returns the sentence for an event: the rule that it broke, or else the most important thing that
/// the protocol reported. `None` if the protocol reported nothing. [`violation`] says more about a
/// broken rule.
pub fn sentence(event: &Event, info: &Info) -> Option<String> {
    let broken = event.broke.first().and_then(|&place| info.properties.get(place as usize));
    if let Some(broken) = broken {
        return Some(format!("The run breaks this rule: {}", broken.statement));
    }
    Some(main_note(event, info)?.plain.clone())
}

/// Returns the sentence for a step on the way to something, with its importance: what the protocol
/// reported, or else the fault. `None` for all other events.
pub fn step(event: &Event, info: &Info, names: NodeNames) -> Option<(Importance, String)> {
    if let Some(note) = main_note(event, info) {
        return Some((note_importance(note, info)?, note.plain.clone()));
    }
    match &event.kind {
        EventKind::Action { action, no_effect: None } => {
            Some((Importance::Turn, fault(action, names)?))
        }
        _ => None,
    }
}

/// Describes a fault of nodes or of the whole network, and its end. `None` for other actions.
pub fn fault(action: &Action, names: NodeNames) -> Option<String> {
    let end = match action {
        Action::Crash(_) => ". Only what is on its disk remains.",
        Action::Restart(_) => " from its disk.",
        Action::Pause { .. } | Action::Resume(_) => ".",
        Action::Start(_) | Action::Wipe(_) | Action::Slow(..) | Action::Load(_) => ".",
        Action::Partition(sides) if sides.len() == 2 => ".",
        _ => return None,
    };
    Some(self::action(action, names) + end)
}

/// Says which rules are off: with what the protocol does instead, and by the names of the flaws
/// alone. `None` without flaws.
pub fn rules_off(flaws: &[&FlawInfo]) -> Option<[String; 2]> {
    let (off, noun) = match flaws.len() {
        0 => return None,
        1 => ("A rule is off".to_string(), "flaw"),
        count => (format!("{count} rules are off"), "flaws"),
    };
    let docs = Vec::from_iter(flaws.iter().map(|flaw| flaw.doc)).join(" ").replace('`', "");
    let names = Vec::from_iter(flaws.iter().map(|flaw| flaw.id)).join(", ").replace('_', " ");
    Some([format!("{off}. {docs}"), format!("{off} ({noun}: {names})")])
}

/// Says what an action does, in a sentence without its full stop.
pub fn action(action: &Action, names: NodeNames) -> String {
    if let Some(line) = statement::in_action(action) {
        return line.trim_end_matches(';').to_string();
    }
    let name = |target| self::target(target, names);
    let message = |which| self::message(which, names);
    let link = |from, to, way: &Direction| match way {
        _ if from == to => links_within(from, names),
        Direction::OneWay => format!("the link from {} to {}", name(from), name(to)),
        Direction::BothWays => format!("the link between {} and {}", name(from), name(to)),
    };
    capitalized(match action {
        Action::Request { client, op } => format!("{} {}", names.name(*client), request(op)),
        Action::Command { target, words } => {
            let (verb, rest) = words.split_first().map_or(("", &[][..]), |(a, b)| (a, b));
            let order = format!("{} {}", verb.replace('_', " "), rest.join(" "));
            format!("{} gets the command “{}”", name(target), order.trim_end())
        }
        Action::Crash(target) => format!("{} crashes", name(target)),
        Action::Restart(target) => format!("{} restarts", name(target)),
        Action::Pause { target, length: None } => format!("{} pauses", name(target)),
        Action::Pause { target, length: Some(length) } => {
            format!("{} pauses for {}", name(target), Span(*length))
        }
        Action::Resume(target) => format!("{} continues", name(target)),
        Action::Partition(sides) => partition(sides, names),
        Action::Isolate(target) => format!("{} is cut off", name(target)),
        Action::Cut(from, to, way) => format!("{} is cut", link(from, to, way)),
        Action::Hold(from, to, way) => format!("{} holds its messages", link(from, to, way)),
        Action::Release(from, to, way) => format!("{} works again", link(from, to, way)),
        Action::Heal => "the network is whole again".to_string(),
        Action::Link(from, to, way, change) => {
            format!("on {}, {}", link(from, to, way), conditions(change))
        }
        Action::Network(change) => format!("on every link, {}", conditions(change)),
        Action::Drop(which) => format!("{} is lost", message(which)),
        Action::Duplicate(which) => format!("{} is duplicated", message(which)),
        Action::Delay(which, by) => format!("{} is delayed by {}", message(which), Span(*by)),
        Action::Deliver(which) => format!("{} arrives now", message(which)),
        Action::Fire { target, timer } => {
            format!("the {} timer of {} runs out", timer.replace('_', " "), name(target))
        }
        Action::Clock { target, offset_us, drift_ppm } => {
            format!("the clock of {} {}", name(target), clock(*offset_us, *drift_ppm))
        }
        Action::Start(target) => format!("{} starts for the first time", name(target)),
        Action::Wipe(target) => {
            format!("{} loses its disk and restarts with nothing", name(target))
        }
        Action::Slow(target, Slowdown::NONE) => format!("{} has its usual speed", name(target)),
        Action::Slow(target, by) => format!("{} now takes {by} times as long", name(target)),
        Action::Serve(target, Inbox { time: 0, .. }) => {
            format!("{} needs no time for a message", name(target))
        }
        Action::Serve(target, Inbox { time, queue }) => {
            format!("{} needs {} for each message, and {queue} can wait", name(target), Span(*time))
        }
        Action::Bandwidth(ends, rate) => {
            let links =
                ends.as_ref().map_or("every link".to_string(), |(a, b, way)| link(a, b, way));
            match rate {
                0 => format!("{links} has no limit of bandwidth"),
                _ => format!("{links} carries {}", show_bandwidth(*rate)),
            }
        }
        Action::Load(change) => load(change),
        Action::Rule(Rule { until, effect, from, to, kind }) => {
            let kind = kind.as_ref().map_or(String::new(), |kind| format!("{kind} "));
            let fate = match effect {
                RuleEffect::Drop => "lost".to_string(),
                RuleEffect::Duplicate => "duplicated".to_string(),
                RuleEffect::Delay(by) => format!("delayed by {}", Span(*by)),
            };
            let (from, to) = (name(from), name(to));
            format!("until {}, {kind}messages from {from} to {to} are {fate}", Span(*until))
        }
    })
}

/// Returns true for a word that no role could be, and that needs no article: `Frankfurt`, `us-east`.
#[doc(hidden)]
pub fn is_proper_name(word: &str) -> bool {
    word.contains(|letter: char| !letter.is_ascii_lowercase() && letter != '_')
}

fn load(&Load { rate, ramp, hold, .. }: &Load) -> String {
    let rate_words = format!("{rate} request{} a second", if rate == 1 { "" } else { "s" });
    let change = match ramp {
        Some(time) => format!("the load moves to {rate_words} over {}", Span(time)),
        None if rate == 0 => "no more requests arrive".to_string(),
        None => format!("users now send {rate_words}"),
    };
    match hold {
        Some(time) if ramp.is_some() => format!("{change}, and back after {}", Span(time)),
        Some(time) => format!("{change} for {}", Span(time)),
        None => change,
    }
}

fn target(target: &Target, names: NodeNames) -> String {
    match target {
        Target::Node(node) => names.name(*node),
        Target::All => "every server".to_string(),
        Target::Role(name) if is_proper_name(name) => name.clone(),
        Target::Role(role) => format!("the {}", role.replace('_', " ")),
    }
}

fn links_within(group: &Target, names: NodeNames) -> String {
    match group {
        Target::All => "every link between servers".to_string(),
        Target::Role(name) if name.ends_with('s') && !is_proper_name(name) => {
            format!("every link between {}", target(group, names))
        }
        _ => format!("every link within {}", target(group, names)),
    }
}

fn message(message: &MessageRef, names: NodeNames) -> String {
    match message {
        MessageRef::Named(name) => format!("a message from {}", names.name(name.from)),
        MessageRef::Oldest { from, to, kind } => {
            let kind = kind.as_ref().map_or(String::new(), |kind| format!("{kind} "));
            format!("the {kind}message from {} to {}", names.name(*from), names.name(*to))
        }
    }
}

/// Says what a client asks for.
fn request(op: &[String]) -> String {
    let words: Vec<&str> = op.iter().map(String::as_str).collect();
    let wish = match words[..] {
        [RANDOM, "1"] => return "makes a random request".to_string(),
        [RANDOM, count] => return format!("makes {count} random requests"),
        ["get", key] => format!("read {key}"),
        ["put" | "write", key, value] => format!("set {key} to {value}"),
        ["insert", key, value] => format!("insert {key} with the value {value}"),
        [verb @ ("add" | "append"), key, value] => format!("{verb} {value} to {key}"),
        ["cas", key, old, new] => format!("set {key} to {new} if it is {old}"),
        ["transfer", from, to, amount] => format!("transfer {amount} from {from} to {to}"),
        ["balance", account] => format!("see the balance of {account}"),
        ["audit"] => "add up all accounts".to_string(),
        ["order", customer] => format!("place an order for {customer}"),
        [verb @ ("begin" | "commit" | "abort")] => format!("{verb} the transaction"),
        _ => words.join(" "),
    };
    format!("asks to {wish}")
}

fn partition(sides: &[Vec<Target>], names: NodeNames) -> String {
    let list = |side: &[Target]| match side.len() {
        ..=LISTED => side.iter().map(|it| target(it, names)).collect::<Vec<_>>().join(", "),
        count => format!("{} and {} other nodes", target(&side[0], names), count - 1),
    };
    match sides {
        [one, other] => format!("the network splits: {} cannot reach {}", list(one), list(other)),
        _ => format!("the network splits into {} parts", sides.len()),
    }
}

fn conditions(change: &LinkChange) -> String {
    let delay = change.delay.map(|delay| match delay {
        Delay::Uniform { lo, hi } if lo == hi => format!("messages take {}", Span(lo)),
        Delay::Uniform { lo, hi } => format!("messages take {} to {}", Span(lo), Span(hi)),
        Delay::Tail { base, .. } => format!("messages take {} or longer", Span(base)),
    });
    let share = |ppm, fate| match ppm {
        0 => format!("no message is {fate}"),
        _ => format!("{} of the messages are {fate}", percent(ppm)),
    };
    let order = |fifo| if fifo { "messages keep their order" } else { "messages may overtake" };
    let parts = [
        delay,
        change.loss_ppm.map(|ppm| share(ppm, "lost")),
        change.duplicate_ppm.map(|ppm| share(ppm, "duplicated")),
        change.fifo.map(|fifo| order(fifo).to_string()),
    ];
    listed(parts.into_iter().flatten().collect())
}

fn clock(offset_us: Option<i64>, drift_ppm: Option<i32>) -> String {
    let offset = offset_us.map(|us| match us {
        0 => "shows the true time".to_string(),
        1.. => format!("is {} ahead", Span(us.unsigned_abs())),
        _ => format!("is {} behind", Span(us.unsigned_abs())),
    });
    let drift = drift_ppm.map(|ppm| match ppm {
        0 => "runs at the right speed".to_string(),
        1.. => format!("runs {} too fast", percent(ppm.unsigned_abs())),
        _ => format!("runs {} too slowly", percent(ppm.unsigned_abs())),
    });
    listed(offset.into_iter().chain(drift).collect())
}

/// Formats parts per million: `0.02%`.
fn percent(ppm: u32) -> String {
    let digits = format!("{}.{:04}", ppm / 10_000, ppm % 10_000);
    format!("{}%", digits.trim_end_matches('0').trim_end_matches('.'))
}

/// Joins clauses: `a, b and c`.
fn listed(mut parts: Vec<String>) -> String {
    match parts.pop() {
        Some(last) if parts.is_empty() => last,
        Some(last) => format!("{} and {last}", parts.join(", ")),
        None => "nothing changes".to_string(),
    }
}

/// Turns a clause into a sentence.
pub fn as_sentence(clause: &str) -> String {
    capitalized(format!("{}.", clause.trim_end_matches('.')))
}

/// Begins a sentence with a capital letter, unless it begins with a name such as `n1` or `x`.
pub fn capitalized(mut text: String) -> String {
    let mut words = text.split([' ', ',', ':', '.']);
    let (word, next) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let is_article = word == "a" && !["is", "has", "was", "="].contains(&next);
    if (word.len() > 1 || is_article) && word.bytes().all(|byte| byte.is_ascii_lowercase()) {
        text[..1].make_ascii_uppercase();
    }
    text
}

/// Returns the most important thing that the protocol reported.
pub fn main_note<'a>(event: &'a Event, info: &Info) -> Option<&'a Note> {
    // The first of several equally important notes led to the others.
    event.notes.iter().rev().max_by_key(|note| note_importance(note, info))
}

/// How much an event matters. A broken rule comes before everything that a protocol reports.
fn importance(event: &Event, info: &Info) -> (bool, Option<Importance>) {
    let notes = event.notes.iter().filter_map(|note| note_importance(note, info));
    (!event.broke.is_empty(), notes.max())
}

fn note_importance(note: &Note, info: &Info) -> Option<Importance> {
    info.notes.iter().find(|known| known.id == note.id).map(|known| known.importance)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_keeps_the_spelling_of_names() {
        for (clause, sentence) in [
            ("the list is lost", "The list is lost."),
            ("a write is lost.", "A write is lost."),
            ("a is 1", "a is 1."),
            ("x has two values", "x has two values."),
            ("n1 and n2 differ", "n1 and n2 differ."),
            ("30 is missing", "30 is missing."),
            ("“é” is missing", "“é” is missing."),
        ] {
            assert_eq!(as_sentence(clause), sentence);
        }
    }
}
