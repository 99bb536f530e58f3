//! Captions for the consequences of a reader's action, which no author has foreseen.
//!
//! A fork of the run goes ahead. Its turning points become captions, and so do the first timeout of
//! each kind, a second leader, and the reason why a client waits.

use std::rc::Rc;

use super::claim::{Claim, Silence, open_call};
use interleave_model::types::{NodeId, SECOND, Time};
use interleave_model::view::Tone;
use interleave_sim::action::Action;
use interleave_sim::explain;
use interleave_sim::info::Importance;
use interleave_sim::session::{Call, NodeSnapshot, Outcome, Session};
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
    pub comments: Vec<Comment>,
    /// The end of the span.
    pub until: Time,
}

/// A generated caption.
#[derive(Clone, Debug)]
pub struct Comment {
    /// The time at which it appears.
    pub at: Time,
    /// Its text.
    pub text: Rc<str>,
    /// What it says about the present.
    pub claims: Vec<Claim>,
    /// True for a fault, a violation or a change of leadership, which a reader must not miss.
    pub is_major: bool,
}

impl Comment {
    /// Creates a minor comment.
    pub fn new(at: Time, text: &str, claims: Vec<Claim>) -> Comment {
        Comment { at, text: text.into(), claims, is_major: false }
    }

    /// Returns true if all that it says is still true in a run.
    pub fn holds(&self, run: &dyn Session) -> bool {
        self.claims.iter().all(|claim| claim.holds(run))
    }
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

/// A sentence with its subject, and its claims besides those of its event.
type Sentence = (Topic, String, Vec<Claim>);

impl Commentary {
    /// Comments on the future of a run, after the caption for an action. Stops early if `enough` is true.
    pub fn new(run: &dyn Session, action: Comment, enough: &dyn Fn() -> bool) -> Commentary {
        let mut comments = vec![Comment { is_major: true, ..action }];
        let mut told = Vec::new();
        let (mut ahead, cast) = (run.fork(), run.cast());
        for _ in 0..EVENTS {
            let near = ahead.next_at().is_some_and(|at| at <= run.now() + HORIZON);
            let step = ahead.step_count() + 1;
            if !near || comments.len() == CAPTIONS || enough() || !ahead.step() {
                break;
            }
            // Of two runs side by side, the other one may have made the step.
            let Some(event) = ahead.event(step).filter(|_| ahead.step_count() == step) else {
                continue;
            };
            let said = answered(&*ahead, &event, &told).or_else(|| sentence(&*ahead, &event));
            let Some((topic, text, mut claims)) = said.filter(|it| !told.contains(&it.0)) else {
                continue;
            };
            claims.extend(Claim::of(&event, &*ahead));
            let is_major = matches!(topic, Topic::Event(_));
            let comment =
                Comment { at: event.at, text: cast.retell(&text).into(), claims, is_major };
            match comments.last_mut().filter(|last| last.at == event.at) {
                Some(last) if is_major => *last = comment,
                Some(_) => continue,
                None => comments.push(comment),
            }
            told.push(topic);
        }
        Commentary { comments, until: ahead.now() }
    }
}

/// Returns the sentence for the last event of a run, if it deserves one.
fn sentence(run: &dyn Session, event: &Event) -> Option<Sentence> {
    let (info, names) = (run.info(), run.names());
    let once = |text| Some((Topic::Event(event.step), text, Vec::new()));
    if !event.broke.is_empty() {
        return once(explain::violation(event, &run.verdicts())?);
    }
    // These events may end what an earlier caption says.
    match &event.kind {
        EventKind::Wake => return once(format!("{} continues.", names.name(event.node?))),
        EventKind::Action {
            action: action @ (Action::Heal | Action::Release(..)),
            no_effect: None,
        } => return once(explain::action(action, names) + "."),
        EventKind::Action { action, .. } if is_background(action) => return None,
        _ => {}
    }
    let client = event.node.filter(|node| names.is_client(*node));
    if let (Some(client), EventKind::Timer("timeout")) = (client, &event.kind) {
        return waiting(run, client, event);
    }
    let (importance, text) = explain::step(event, info, names)?;
    let Some(note) = explain::main_note(event, info) else { return once(text) };
    match info.authority {
        Some((gains, _)) if gains == note.id => {
            let Some(old) = rival(run, event.node?) else { return once(text) };
            let (name, role) = (old.name, old.view.role);
            let text = format!("{text} {name} has not heard of this and still acts as {role}.");
            return Some((Topic::Event(event.step), text, vec![Claim::role(old.id, run)]));
        }
        Some((_, loses)) if loses == note.id => return once(text),
        _ => {}
    }
    let is_cause =
        matches!(event.kind, EventKind::Timer(_) | EventKind::Receive { kind: "Request", .. });
    let least = if is_cause { Importance::Step } else { Importance::Turn };
    (importance >= least).then_some((Topic::Note(note.id), text, Vec::new()))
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

/// Ends the caption that says why a client waits. A redirect or a late reply ends no call, and is no answer.
fn answered(run: &dyn Session, event: &Event, told: &[Topic]) -> Option<Sentence> {
    let waits =
        |node| told.contains(&Topic::Waiting(node)) && !told.contains(&Topic::Answered(node));
    let client = event.node.filter(|node| waits(*node))?;
    let EventKind::Receive { message, .. } = &event.kind else { return None };
    let is_result =
        |call: &Call| matches!(call.outcome, Outcome::Done { step, .. } if step == event.step);
    let [to, from] = [client, message.from].map(|node| run.names().name(node));
    let text = format!("{to} gets an answer from {from}.");
    run.calls().iter().any(is_result).then_some((Topic::Answered(client), text, Vec::new()))
}

/// Another server that still has the leading role which `node` has just taken.
fn rival(run: &dyn Session, node: NodeId) -> Option<NodeSnapshot> {
    let new = run.node(node).view;
    let mut others = run.names().servers().filter(|it| *it != node).map(|it| run.node(it));
    others.find(|old| old.up && old.view.tone == Tone::Leading && old.view.role == new.role)
}

/// Says why a client has got no answer before its timeout, unless one is about to arrive.
fn waiting(run: &dyn Session, client: NodeId, timeout: &Event) -> Option<Sentence> {
    if hears_soon(run, client) {
        return None;
    }
    // The event that has set the timer has also sent the request.
    let pair = [client, run.fork().event(timeout.cause?)?.sent.first()?.to];
    let (why, call) = (Silence::of(pair, run), open_call(client, run));
    let [who, server] = pair.map(|node| run.names().name(node));
    let silent = format!("{who} gets no answer from {server}");
    let text = match why {
        Silence::Crashed => format!("{silent}, which has crashed."),
        Silence::Paused => format!("{silent}, which is paused."),
        Silence::Cut => format!("{silent}, because their link is cut."),
        Silence::Reaches(count) => {
            format!("{silent}, which reaches only {count} of {} servers.", run.names().servers)
        }
        Silence::Busy if call.is_none_or(|step| step == timeout.step) => {
            format!("{silent} in time, and gives up.")
        }
        Silence::Busy => format!("{who} is still waiting for {server} to answer."),
    };
    Some((Topic::Waiting(client), text, vec![Claim::Waits(client, call), Claim::Silent(pair, why)]))
}

#[cfg(test)]
mod tests {
    use super::*;
    use interleave_scenario::parse;
    use interleave_sim::session::Watch;

    /// The commentary on actions at 1 s in a Raft cluster that n1 leads.
    fn after(actions: &[&str]) -> Vec<Comment> {
        let mut text = "interleave 1\nraft nodes=5 clients=1\nat 0s fire n1 election\n".to_string();
        text.extend(actions.iter().map(|action| format!("at 1s {action}\n")));
        let scenario = parse(&text).scenario.expect("a scenario");
        let mut run = scenario.start(Watch::ALL).expect("it starts");
        run.run_to(SECOND, u64::MAX);
        Commentary::new(&*run, Comment::new(SECOND, "The action.", Vec::new()), &|| false).comments
    }

    fn count(captions: &[Comment], words: &str) -> usize {
        captions.iter().filter(|it| it.text.contains(words)).count()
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
        assert!(captions.is_sorted_by(|one, next| one.at < next.at), "{captions:#?}");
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
