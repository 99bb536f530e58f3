//! Navigation through the events of a run: to the next event of a kind, and from an event to its
//! causes.

use std::rc::Rc;
use std::task::Poll;

use crate::contract::session::Session;
use crate::description::action::Action;
use crate::machine::trace::{Event, EventKind};
use interleave_model::types::Time;

/// How many events may be computed again to follow a chain of causes.
const CAUSES_WORK: u64 = 20_000;

/// The kind of event to look for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kind {
    /// Any event.
    #[default]
    Any,
    /// A message of that kind arrived, or would have arrived.
    Message(&'static str),
    /// That timer fired.
    Timer(&'static str),
    /// A pause ended.
    Wake,
    /// A client got an operation to send, or a server a command.
    Request,
    /// Any other action.
    Fault,
    /// A message was lost.
    Lost,
    /// The protocol reported that note, or any note if the name is empty.
    Note(&'static str),
    /// A property was violated.
    Violation,
}

impl Kind {
    /// The kind of an event.
    pub fn of(event: &Event) -> Kind {
        match &event.kind {
            EventKind::Receive { kind, .. } | EventKind::Missed { kind, .. } => Kind::Message(kind),
            EventKind::Timer(timer) => Kind::Timer(timer),
            EventKind::Wake => Kind::Wake,
            EventKind::Action {
                action: Action::Request { .. } | Action::Command { .. } | Action::Load(_),
                ..
            } => Kind::Request,
            EventKind::Action { .. } => Kind::Fault,
        }
    }

    /// Returns true if an event is of this kind.
    pub fn fits(self, event: &Event) -> bool {
        match self {
            Kind::Any => true,
            Kind::Lost => {
                matches!(event.kind, EventKind::Missed { .. })
                    || event.sent.iter().any(|sent| sent.lost.is_some())
            }
            Kind::Note("") => event.notes.iter().any(|note| !note.text.is_empty()),
            Kind::Note(id) => event.notes.iter().any(|note| note.id == id),
            Kind::Violation => !event.broke.is_empty(),
            kind => kind == Kind::of(event),
        }
    }
}

/// A search for the next matching event, or for the last one before the current position. It can be
/// done in several parts. The run must keep a trace.
pub struct Search<'a> {
    fits: Box<dyn Fn(&Event) -> bool + 'a>,
    forward: bool,
    /// The event to check next.
    next: u64,
    /// How many events may still be checked.
    left: u64,
    /// A copy of the run that continues after the head, so that a failed search does not change the
    /// run.
    ahead: Option<Box<dyn Session>>,
}

impl<'a> Search<'a> {
    /// Starts a search from the current position of a run. It ends after `limit` events.
    pub fn new(
        run: &dyn Session,
        fits: impl Fn(&Event) -> bool + 'a,
        forward: bool,
        limit: u64,
    ) -> Search<'a> {
        let here = run.step_count();
        let next = if forward { here + 1 } else { here.saturating_sub(1) };
        Search { fits: Box::new(fits), forward, next, left: limit, ahead: None }
    }

    /// The event to check next.
    pub fn next(&self) -> u64 {
        self.next
    }

    /// Checks or computes at most `limit` events and subtracts them. When it is ready, returns the
    /// matching step, if there is one.
    pub fn advance(&mut self, run: &mut dyn Session, limit: &mut u64) -> Poll<Option<u64>> {
        let head = run.head();
        while self.left > 0 && self.next > 0 {
            if *limit == 0 {
                return Poll::Pending;
            }
            *limit -= 1;
            let run = match &mut self.ahead {
                _ if self.next <= head => &mut *run,
                Some(ahead) => &mut **ahead,
                None => {
                    if run.recall(head, limit) {
                        self.ahead.insert(run.fork()).seek(head);
                    }
                    continue;
                }
            };
            if run.head() < self.next {
                // Of two runs side by side, some steps belong to the other one.
                self.left -= 1;
                if !run.step() {
                    return Poll::Ready(None);
                }
                continue;
            }
            let Some(event) = run.event(self.next) else {
                run.recall(self.next, limit);
                continue;
            };
            if (self.fits)(&event) {
                return Poll::Ready(Some(self.next));
            }
            self.left -= u64::from(self.next <= head);
            self.next = if self.forward { self.next + 1 } else { self.next - 1 };
        }
        Poll::Ready(None)
    }
}

/// Moves to a time, forward or back, so that everything up to it has happened.
pub fn seek_time(session: &mut dyn Session, at: Time) {
    if at < session.now() {
        let step = step_at(session, at, &mut { u64::MAX });
        session.seek(step.unwrap_or(0));
    }
    session.run_to(at, u64::MAX);
}

/// Returns the last known step at or before a time. Computes at most `limit` events and subtracts
/// them. `None` if they were too few; the next call continues.
pub fn step_at(session: &mut dyn Session, at: Time, limit: &mut u64) -> Option<u64> {
    let first = session.step_before(at);
    if !session.recall(first + 1, limit) {
        return None;
    }
    let mut later = first + 1..=session.head();
    let next = later.find(|&step| session.event(step).is_none_or(|event| event.at > at));
    Some(next.map_or(session.head(), |next| next - 1))
}

/// Returns an event and the chain of its causes, the event first. The chain has at most `limit`
/// events, and ends where the run has forgotten too much; then its last event still has a cause.
pub fn causes(session: &mut dyn Session, step: u64, limit: usize) -> Vec<Rc<Event>> {
    let (mut chain, mut work) = (Vec::new(), CAUSES_WORK);
    let mut next = Some(step);
    while let Some(step) = next
        && chain.len() < limit
        && session.recall(step, &mut work)
        && let Some(event) = session.event(step)
    {
        next = event.cause;
        chain.push(event);
    }
    chain
}

/// Returns the known events that an event caused directly, among the next `within` ones.
pub fn effects(session: &mut dyn Session, step: u64, within: u64) -> Vec<Rc<Event>> {
    let last = session.head().min(step.saturating_add(within));
    let events = (step + 1..=last).filter_map(|later| session.event(later));
    events.filter(|event| event.cause == Some(step)).collect()
}
