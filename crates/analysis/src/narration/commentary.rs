//! Captions for the consequences of a reader's action, which no author has foreseen.
//!
//! A fork of the run goes ahead. Its turning points become captions, and so do the first timeout of
//! each kind, a second leader, and the reason why a client waits.

use super::pacing::Caption;
use interleave_model::types::{NodeId, SECOND, Time};
use interleave_model::view::Tone;
use interleave_sim::action::Action;
use interleave_sim::explain;
use interleave_sim::info::Importance;
use interleave_sim::session::{NodeSnapshot, Session};
use interleave_sim::trace::{Event, EventKind};

/// Later events no longer count as consequences of the action.
const HORIZON: Time = 3 * SECOND;
/// The maximum number of events to examine.
const EVENTS: usize = 3_000;
/// The maximum number of captions per action.
const CAPTIONS: usize = 8;

/// The captions for a span of a run.
#[derive(Debug, Default)]
pub struct Commentary {
    /// The captions in the order of time, at most one for each time.
    pub captions: Vec<Caption>,
    /// The end of the span.
    pub until: Time,
}

/// The subject of a caption. Each subject gets at most one caption.
#[derive(PartialEq)]
enum Topic {
    /// A single event: a fault, a violation, a change of leadership.
    Event(u64),
    /// A note of the protocol, at any node.
    Note(&'static str),
    /// A client that waits.
    Waiting(NodeId),
    /// The end of its wait.
    Answered(NodeId),
}

impl Commentary {
    /// Comments on the future of a run, after the caption `action`. Stops early if `enough` is true.
    pub fn new(run: &dyn Session, action: &str, enough: &dyn Fn() -> bool) -> Commentary {
        let mut captions: Vec<Caption> = vec![(run.now(), action.into())];
        let mut told = Vec::new();
        let (mut ahead, cast) = (run.fork(), run.cast());
        for _ in 0..EVENTS {
            let near = ahead.next_at().is_some_and(|at| at <= run.now() + HORIZON);
            let step = ahead.step_count() + 1;
            if !near || captions.len() == CAPTIONS || enough() || !ahead.step() {
                break;
            }
            // Of two runs side by side, the other one may have made the step.
            let Some(event) = ahead.event(step).filter(|_| ahead.step_count() == step) else {
                continue;
            };
            let comment = answered(&*ahead, &event, &told).or_else(|| comment(&*ahead, &event));
            let Some((topic, text)) = comment.filter(|(topic, _)| !told.contains(topic)) else {
                continue;
            };
            let text = cast.retell(&text);
            match captions.last_mut().filter(|(at, _)| *at == event.at) {
                Some((_, other)) if matches!(topic, Topic::Event(_)) => *other = text.into(),
                Some(_) => continue,
                None => captions.push((event.at, text.into())),
            }
            told.push(topic);
        }
        Commentary { captions, until: ahead.now() }
    }
}

/// Returns the caption for the last event of a run, if it deserves one.
fn comment(run: &dyn Session, event: &Event) -> Option<(Topic, String)> {
    let (info, names) = (run.info(), run.names());
    let once = Topic::Event(event.step);
    if !event.broke.is_empty() {
        return Some((once, explain::violation(event, &run.verdicts())?));
    }
    // These events may end what an earlier caption says.
    match &event.kind {
        EventKind::Wake => return Some((once, format!("{} continues.", names.name(event.node?)))),
        EventKind::Action {
            action: action @ (Action::Heal | Action::Release(..)),
            no_effect: None,
        } => {
            return Some((once, explain::action(action, names) + "."));
        }
        EventKind::Action { action, .. } if is_background(action) => return None,
        _ => {}
    }
    let client = event.node.filter(|node| names.is_client(*node));
    if let (Some(client), EventKind::Timer("timeout")) = (client, &event.kind) {
        return Some((Topic::Waiting(client), waiting(run, client, event)?));
    }
    let (importance, text) = explain::step(event, info, names)?;
    let Some(note) = explain::main_note(event, info) else { return Some((once, text)) };
    match info.authority {
        Some((gains, _)) if gains == note.id => {
            return Some((once, text + &rival(run, event.node?).unwrap_or_default()));
        }
        Some((_, loses)) if loses == note.id => return Some((once, text)),
        _ => {}
    }
    let is_cause =
        matches!(event.kind, EventKind::Timer(_) | EventKind::Receive { kind: "Request", .. });
    let least = if is_cause { Importance::Step } else { Importance::Turn };
    (importance >= least).then_some((Topic::Note(note.id), text))
}

/// Returns true for the load that keeps the clients of a free play busy.
#[doc(hidden)]
pub fn is_background(action: &Action) -> bool {
    matches!(action, Action::Load(load) if load.simple == Some(true))
}

/// The time in which nearly any message arrives.
#[doc(hidden)]
pub fn moment(run: &dyn Session) -> Time {
    run.setup().network.delay.mean() * 3 / 2
}

/// Returns true if a message reaches a client in a moment.
fn hears_soon(run: &dyn Session, client: NodeId) -> bool {
    let mut ahead = run.fork();
    ahead.run_to(run.now() + moment(run), EVENTS as u64);
    (run.step_count() + 1..=ahead.step_count())
        .filter_map(|step| ahead.event(step))
        .any(|event| event.node == Some(client) && matches!(event.kind, EventKind::Receive { .. }))
}

/// Ends the caption that says why a client waits.
fn answered(run: &dyn Session, event: &Event, told: &[Topic]) -> Option<(Topic, String)> {
    let client = event.node.filter(|node| told.contains(&Topic::Waiting(*node)))?;
    let EventKind::Receive { message, .. } = &event.kind else { return None };
    let [to, from] = [client, message.from].map(|node| run.names().name(node));
    Some((Topic::Answered(client), format!("{to} gets an answer from {from}.")))
}

/// Names another server that still has the leading role which `node` has just taken.
fn rival(run: &dyn Session, node: NodeId) -> Option<String> {
    let new = run.node(node).view;
    let mut others = run.names().servers().filter(|it| *it != node).map(|it| run.node(it));
    let leads = |old: &NodeSnapshot| old.view.tone == Tone::Leading && old.view.role == new.role;
    let old = others.find(|old| old.up && leads(old))?;
    Some(format!(" {} has not heard of this and still acts as {}.", old.name, new.role))
}

/// Says why a client has got no answer before its timeout, unless one is about to arrive.
fn waiting(run: &dyn Session, client: NodeId, timeout: &Event) -> Option<String> {
    if hears_soon(run, client) {
        return None;
    }
    let names = run.names();
    // The event that has set the timer has also sent the request.
    let asked = run.fork().event(timeout.cause?)?.sent.first()?.to;
    let server = run.node(asked);
    let linked = |other: NodeId| !run.link(asked, other).cut && !run.link(other, asked).cut;
    let reaches = |other: &NodeId| *other == asked || linked(*other) && run.node(*other).up;
    let reached = names.servers().filter(reaches).count() as u32;
    let why = match () {
        () if !server.up => ", which has crashed".to_string(),
        () if server.paused => ", which is paused".to_string(),
        () if !linked(client) => ", because their link is cut".to_string(),
        () if reached < names.servers => {
            format!(", which reaches only {reached} of {} servers", names.servers)
        }
        // Nothing is broken, so the server may just be busy, or waiting for a lock.
        () => {
            return Some(format!(
                "{} is still waiting for {} to answer.",
                names.name(client),
                server.name
            ));
        }
    };
    Some(format!("{} gets no answer from {}{why}.", names.name(client), server.name))
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_scenario::parse;
    use interleave_sim::session::Watch;

    /// The commentary on actions at 1 s in a Raft cluster that n1 leads.
    fn after(actions: &[&str]) -> Vec<Caption> {
        let mut text = "interleave 1\nraft nodes=5 clients=1\nat 0s fire n1 election\n".to_string();
        text.extend(actions.iter().map(|action| format!("at 1s {action}\n")));
        let scenario = parse(&text).scenario.expect("a scenario");
        let mut run = scenario.start(Watch::ALL).expect("it starts");
        run.run_to(SECOND, u64::MAX);
        Commentary::new(&*run, "The action.", &|| false).captions
    }

    fn count(captions: &[Caption], words: &str) -> usize {
        captions.iter().filter(|(_, text)| text.contains(words)).count()
    }

    #[test]
    fn a_partition_is_told_with_its_two_leaders_and_the_waiting_client() {
        let captions = after(&["partition n1 n2 c1 | n3 n4 n5", "c1 put x 1"]);
        for words in [
            "The action.",
            "has not heard from a leader",
            "n1 has not heard of this and still acts as leader.",
            "c1 gets no answer from n1, which reaches only 2 of 5 servers.",
        ] {
            assert_eq!(count(&captions, words), 1, "{words} {captions:#?}");
        }
        assert!(captions.is_sorted_by(|one, next| one.0 < next.0), "{captions:#?}");
    }

    #[test]
    fn a_crashed_leader_is_no_rival() {
        let captions = after(&["crash n1", "c1 put x 1"]);
        assert_eq!(count(&captions, "from n1, which has crashed"), 1, "{captions:#?}");
        assert_eq!((count(&captions, "so it leads"), count(&captions, "still acts")), (1, 0));
    }

    #[test]
    fn the_end_of_a_wait_is_told() {
        let captions = after(&["crash n1", "c1 put x 1"]);
        assert_eq!(count(&captions, "c1 gets an answer from"), 1, "{captions:#?}");
        assert_eq!(count(&after(&["pause n5 for 50ms"]), "n5 continues."), 1);
    }

    #[test]
    fn heartbeats_get_no_caption() {
        assert_eq!(after(&["crash n5"]).len(), 1);
    }
}
