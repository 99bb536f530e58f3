//! The events, messages and conditions in view, each with its position and its relation to the
//! event in focus. If there are too many to distinguish, some are left out.

use super::camera::Columns;
use super::cone::{Focus, Relation};
use super::trace::{Delivery, Kind};
use super::window::{EventInfo, Window};
use interleave_sim::info::{Importance, MarkKind};

/// Rough limits for the events and the messages that are drawn.
const EVENTS: f64 = 6_000.0;
const MESSAGES: f64 = 900.0;
/// Events nearer to the ends of the view are left out, in pixels.
const EDGE: f64 = 6.0;

/// An event in view.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct EventMark {
    /// Its number.
    pub number: u64,
    /// Its place along the time axis.
    pub x: f64,
    /// Its host, or [`NO_HOST`](super::window::NO_HOST).
    pub host: u32,
    /// Its kind.
    pub kind: Kind,
    /// The scrubber's mark.
    pub mark: Option<MarkKind>,
    /// How much it matters to a reader.
    pub importance: Importance,
    /// Its relation to the event in focus.
    pub relation: Option<Relation>,
}

impl EventMark {
    /// True for a detail, which is drawn smaller.
    pub fn is_minor(&self) -> bool {
        self.importance == Importance::Detail
    }
}

/// A message in view.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Arrow {
    /// The event that sent it.
    pub sent: u64,
    /// The event at which it ended.
    pub end: u64,
    /// Where it was sent: the place along the time axis, and the host.
    pub from: (f64, u32),
    /// Where it ended, or would have.
    pub to: (f64, u32),
    /// Whether it arrived.
    pub delivery: Delivery,
    /// Its kind.
    pub kind: &'static str,
    /// True if its arrival is a detail.
    pub minor: bool,
    /// `Before` if it leads to the event in focus, `After` if it comes from there, or else
    /// `Concurrent`.
    pub relation: Option<Relation>,
}

/// A stretch of a lane with an unusual condition.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Span {
    /// The host.
    pub host: u32,
    /// Its start along the time axis.
    pub from: f64,
    /// Its end.
    pub to: f64,
    /// The condition.
    pub state: State,
}

/// An unusual condition of a host.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// It is down.
    Down,
    /// It is paused.
    Paused,
    /// It is on this side of a partition.
    Side(u32),
    /// It has authority, such as leadership or a lock.
    Authority,
}

/// Everything in view.
#[derive(Clone, Debug, Default)]
pub struct Picture {
    /// The events.
    pub events: Vec<EventMark>,
    /// The messages.
    pub arrows: Vec<Arrow>,
    /// The unusual conditions.
    pub spans: Vec<Span>,
    /// For each host, the place of its last event that the event in focus knows of.
    pub known: Vec<f64>,
}

impl Picture {
    /// Collects what is in view.
    pub fn update(&mut self, window: &Window, columns: &Columns, focus: Option<&Focus>) {
        self.events.clear();
        self.arrows.clear();
        self.spans.clear();
        self.known = vec![f64::NEG_INFINITY; window.hosts()];
        self.add_events(window, columns, focus);
        self.add_arrows(window, columns, focus);
        self.add_spans(window, columns);
        self.add_authority(window, columns);
    }

    fn add_events(&mut self, window: &Window, columns: &Columns, focus: Option<&Focus>) {
        let lanes = window.hosts().max(1);
        let crowded = columns.xs.len() as f64 > EVENTS / 4.0;
        let apart = if crowded { columns.length * lanes as f64 / EVENTS } else { 0.0 };
        let mut last = vec![f64::NEG_INFINITY; lanes];
        for (number, &x) in (columns.first..).zip(&columns.xs) {
            let Some(event) = window.event(number) else { continue };
            let relation = focus.map(|focus| focus.relation(window, number, event));
            if relation == Some(Relation::Before) {
                self.known[event.host as usize] = x;
            }
            // A message that reaches a node while it is down ends there, without an event.
            let missed = event.kind == Kind::Receive && event.own == 0;
            if x < EDGE || x > columns.length - EDGE || missed {
                continue;
            }
            if let Some(last) = last.get_mut(event.host as usize) {
                if x - *last < apart && event.mark.is_none() && relation != Some(Relation::Same) {
                    continue;
                }
                *last = x;
            }
            let EventInfo { host, kind, mark, importance, .. } = *event;
            self.events.push(EventMark { number, x, host, kind, mark, importance, relation });
        }
    }

    fn add_arrows(&mut self, window: &Window, columns: &Columns, focus: Option<&Focus>) {
        let lanes = window.hosts();
        let count = window.messages(columns.first, columns.last()).count() as f64;
        let crowd = count / MESSAGES;
        let apart = if crowd > 1.0 { crowd * 2.0 } else { 0.0 };
        let mut last = vec![f64::NEG_INFINITY; 2 * lanes * lanes];
        let start = columns.xs.first().copied().unwrap_or(0.0);
        for (end, message) in window.messages(columns.first, columns.last()) {
            let Some(to) = columns.at(*end) else { continue };
            // Messages sent before all placed events come in from the edge.
            let from = columns.at(message.sent).unwrap_or(start - 64.0);
            if to < 0.0 || from > columns.length {
                continue;
            }
            let lost = usize::from(matches!(message.delivery, Delivery::Lost | Delivery::Missed));
            let way = (message.from as usize * lanes + message.to as usize) * 2 + lost;
            let near = focus.is_some_and(|focus| *end == focus.number);
            if to - last[way] < apart && !near {
                continue;
            }
            last[way] = to;
            self.arrows.push(Arrow {
                sent: message.sent,
                end: *end,
                from: (from, message.from),
                to: (to, message.to),
                delivery: message.delivery,
                kind: message.kind,
                minor: window
                    .event(*end)
                    .is_some_and(|event| event.importance == Importance::Detail),
                relation: focus.map(|focus| leads(window, focus, message.sent, *end)),
            });
        }
    }

    fn add_spans(&mut self, window: &Window, columns: &Columns) {
        let place = |number: u64| match columns.at(number) {
            Some(x) => x,
            None if number < columns.first => f64::NEG_INFINITY,
            None => f64::INFINITY,
        };
        let mut changes = window.conditions().peekable();
        while let Some((number, conditions)) = changes.next() {
            let end = changes.peek().map_or(f64::INFINITY, |(next, _)| place(*next));
            let (from, to) = (place(number).max(0.0), end.min(columns.length));
            if to <= from {
                continue;
            }
            let split = conditions.iter().any(|condition| condition.side > Some(0));
            for (host, condition) in conditions.iter().enumerate() {
                let states = [
                    condition.side.filter(|_| split).map(State::Side),
                    condition.down.then_some(State::Down),
                    (condition.paused && !condition.down).then_some(State::Paused),
                ];
                for state in states.into_iter().flatten() {
                    self.add_span(Span { host: host as u32, from, to, state });
                }
            }
        }
    }

    /// The spans during which hosts have authority: until they lose it or crash.
    fn add_authority(&mut self, window: &Window, columns: &Columns) {
        let place = |number: u64| match columns.at(number) {
            Some(x) => x.max(0.0).min(columns.length),
            None if number < columns.first => 0.0,
            None => columns.length,
        };
        let mut since: Vec<Option<f64>> = vec![None; window.hosts()];
        let changes = window.authority().map(|(number, host, gained)| (number, host, Some(gained)));
        let crashes = window.conditions().flat_map(|(number, conditions)| {
            let down = (0..).zip(conditions).filter(|(_, condition)| condition.down);
            down.map(move |(host, _)| (number, host, None))
        });
        let mut changes: Vec<(u64, u32, Option<bool>)> = changes.chain(crashes).collect();
        changes.sort_by_key(|&(number, ..)| number);
        let ends = (0..window.hosts() as u32).map(|host| (u64::MAX, host, Some(false)));
        for (number, host, gained) in changes.into_iter().chain(ends) {
            let Some(since) = since.get_mut(host as usize) else { continue };
            if gained == Some(true) {
                since.get_or_insert(place(number));
            } else if let Some(from) = since.take() {
                let to = place(number);
                if to > from {
                    self.spans.push(Span { host, from, to, state: State::Authority });
                }
            }
        }
    }

    /// Adds a span, or lengthens the one that it continues.
    fn add_span(&mut self, span: Span) {
        let before = self.spans.iter_mut().rev().find(|other| {
            other.host == span.host && other.state == span.state && other.to >= span.from
        });
        match before {
            Some(before) => before.to = span.to,
            None => self.spans.push(span),
        }
    }
}

/// Whether a message leads to the event in focus, or comes from there.
fn leads(window: &Window, focus: &Focus, sent: u64, end: u64) -> Relation {
    let relation =
        |number: u64| window.event(number).map(|event| focus.relation(window, number, event));
    match (relation(sent), relation(end)) {
        (_, Some(Relation::Same | Relation::Before)) => Relation::Before,
        (Some(Relation::Same | Relation::After), _) => Relation::After,
        _ => Relation::Concurrent,
    }
}

#[doc(hidden)]
#[deprecated = "renamed to `EventMark`"]
pub type Spot = EventMark;

#[doc(hidden)]
#[deprecated = "renamed to `Arrow`"]
pub type Stroke = Arrow;
