//! Runs as traces.

use super::trace::{Delivery, Entry, Host, InFlight, Kind, Message, Reading, Trace};
use interleave_model::types::{NodeId, NodeNames};
use interleave_model::view::Tone;
use interleave_sim::action::Action;
use interleave_sim::info::{ClockForm, Importance, Info, MarkKind};
use interleave_sim::session::{Flight, Session};
use interleave_sim::status::Condition;
use interleave_sim::trace::{CUT, Event, EventKind, Note};
use interleave_sim::verdict::Finding;
use interleave_sim::{kinds, navigate};

/// Describes an event: a line, and details.
pub type Describe = fn(&Event, &Info, NodeNames) -> [String; 2];

/// The number of events before another one in which the end of a pause, or the beginning of
/// authority, is looked for.
const WITHIN: u64 = 2_048;
/// The maximum length of a message's text.
const SAID: usize = 12;
/// A text of several clauses is kept whole up to this length.
const SAID_WHOLE: usize = 14;
/// With more servers than this, roles are not searched.
const ROLES_WITHIN: u32 = 12;

/// A run as a trace.
pub struct Recorded<'a> {
    /// The run.
    pub run: &'a mut dyn Session,
    /// Describes its events.
    pub describe: Describe,
}

impl Recorded<'_> {
    /// The entry of one of its events.
    #[doc(hidden)]
    pub fn entry_of(&mut self, event: &Event) -> Entry {
        let kind = match &event.kind {
            EventKind::Receive { .. } | EventKind::Missed { .. } => Kind::Receive,
            EventKind::Timer(_) => Kind::Timer,
            _ if navigate::Kind::of(event) == navigate::Kind::Fault => Kind::Fault,
            _ => Kind::Local,
        };
        let mut conditions = event.status.as_ref().map(|status| status.nodes.clone());
        if let (EventKind::Wake, Some(node)) = (&event.kind, event.node) {
            let mut nodes = self.conditions(event.step);
            if let Some(condition) = nodes.get_mut(node.index()) {
                condition.paused = false;
            }
            conditions = Some(nodes);
        }
        Entry {
            host: event.node.map(|node| node.0),
            at: event.at,
            kind,
            mark: self.mark(event),
            importance: self.importance(event),
            clock: if is_own(event) { event.vector.clone() } else { Box::default() },
            messages: self.messages(event),
            conditions,
            authority: self.authority(event),
        }
    }

    /// The roles of servers that differ from the others permanently, such as a lock service. Such
    /// roles have no tone, because they do not change with the server's state.
    fn roles(&self) -> Vec<&'static str> {
        let (info, names) = (self.run.info(), self.run.names());
        let kept =
            |id: &str| info.roles.iter().any(|role| role.id == id && role.tone == Tone::Neutral);
        if names.servers > ROLES_WITHIN || !info.roles.iter().any(|role| kept(role.id)) {
            return Vec::new();
        }
        let all: Vec<&'static str> =
            names.servers().map(|node| self.run.node(node).view.role).collect();
        let only = |role: &str| all.iter().filter(|other| **other == role).count() == 1;
        all.iter().map(|role| if kept(role) && only(role) { *role } else { "" }).collect()
    }

    /// The word for an event in the line `given NODE events …`.
    fn given_name(&mut self, event: &Event) -> Option<String> {
        let node = event.node.filter(|_| !event.stamps.is_empty())?;
        let mut given = self.run.setup().given.iter().filter(|(other, _)| *other == node);
        let names =
            given.find_map(|(_, words)| Some(words.strip_prefix(&["events".into()])?.to_vec()))?;
        let is_stamped = |it: &Event| it.node == Some(node) && !it.stamps.is_empty();
        let earlier =
            (1..event.step).filter(|step| self.run.event(*step).is_some_and(|it| is_stamped(&it)));
        names.get(earlier.take(names.len()).count()).cloned()
    }

    /// The given name of the event whose message an event receives.
    fn name_of_sending(&mut self, event: &Event) -> Option<String> {
        let EventKind::Receive { .. } = event.kind else { return None };
        let sending = self.run.event(event.cause?)?;
        self.given_name(&sending)
    }

    /// A message that ends, or was lost, at an event.
    fn message(&mut self, sent: u64, (from, to): (NodeId, NodeId), delivery: Delivery) -> Message {
        // Messages sent before the first event were sent at the start.
        let sent_at = if sent == 0 { None } else { self.run.event(sent).map(|event| event.at) };
        Message { sent, sent_at: sent_at.unwrap_or(0), from: from.0, to: to.0, delivery, kind: "" }
    }

    fn messages(&mut self, event: &Event) -> Vec<Message> {
        let mut messages = Vec::new();
        let arrived = match &event.kind {
            EventKind::Receive { message, kind, .. } if message.copy > 1 => {
                Some((message, kind, Delivery::Copied))
            }
            EventKind::Receive { message, kind, .. } => Some((message, kind, Delivery::Arrived)),
            EventKind::Missed { message, kind } => Some((message, kind, Delivery::Missed)),
            _ => None,
        };
        if let (Some((message, kind, delivery)), Some(to)) = (arrived, event.node) {
            let sent = event.cause.unwrap_or(0);
            messages.push(Message { kind, ..self.message(sent, (message.from, to), delivery) });
        }
        for sent in event.sent.iter().filter(|sent| sent.lost.is_some()) {
            let ends = (sent.message.from, sent.to);
            let lost = self.message(event.step, ends, Delivery::Lost);
            messages.push(Message { kind: sent.kind, ..lost });
        }
        for gone in event.status.iter().flat_map(|status| &status.lost) {
            let ends = (gone.message.from, gone.to);
            messages.push(self.message(gone.sent_step, ends, Delivery::Lost));
        }
        messages
    }

    /// The most serious of the scrubber's marks at an event.
    fn mark(&self, event: &Event) -> Option<MarkKind> {
        if !event.broke.is_empty() {
            return Some(MarkKind::Violation);
        }
        let marks = self.run.marks();
        let first = marks.partition_point(|mark| mark.step < event.step);
        let own = marks[first..].iter().take_while(|mark| mark.step == event.step);
        // In protocols about order, no event is a decision.
        let ordered = !self.run.info().clocks.is_empty();
        let shown = |kind: &MarkKind| match kind {
            MarkKind::Client => false,
            MarkKind::Decision => !ordered,
            _ => true,
        };
        own.map(|mark| mark.kind).filter(shown).min()
    }

    /// Whether the event's node gains or loses authority.
    fn authority(&self, event: &Event) -> Option<bool> {
        let (gained, lost) = self.run.info().authority?;
        let noted = |id: &str| event.notes.iter().any(|note| note.id == id);
        match () {
            () if noted(gained) => Some(true),
            () if noted(lost) => Some(false),
            () => None,
        }
    }

    /// The importance of an event is that of its notes. Without notes, the arrival of a reply is a
    /// detail, and so is a timer that sends nothing.
    fn importance(&self, event: &Event) -> Importance {
        let info = self.run.info();
        let notes = event.notes.iter().filter_map(|note| info.note(note.id));
        let noted = notes.map(|note| note.importance).max();
        let routine = match &event.kind {
            EventKind::Receive { kind, .. } => {
                info.messages.iter().any(|message| message.reply && message.id == *kind)
            }
            EventKind::Timer(_) => event.sent.is_empty(),
            _ => false,
        };
        match noted {
            _ if !event.broke.is_empty() => Importance::Turn,
            Some(level) if level > Importance::Detail => level,
            _ if routine && event.stamps.is_empty() => Importance::Detail,
            _ => Importance::Step,
        }
    }
}

/// True if the event belongs to its node's own history, and so to the causal order. Changes of the
/// network or of a clock do not, nor do messages that reach a node while it is down.
fn is_own(event: &Event) -> bool {
    match &event.kind {
        EventKind::Missed { .. } | EventKind::Action { no_effect: Some(_), .. } => false,
        EventKind::Action { action, .. } => {
            !matches!(action, Action::Isolate(_) | Action::Clock { .. } | Action::Fire { .. })
        }
        _ => true,
    }
}

impl Trace for Recorded<'_> {
    fn hosts(&self) -> Vec<Host> {
        let names = self.run.names();
        let (roles, cast) = (self.roles(), self.run.cast());
        // A name says more than the role.
        let role = |node: NodeId| roles.get(node.index()).filter(|_| !cast.is_named(node));
        let host = |node: NodeId| Host {
            name: cast.name(node).into(),
            role: role(node).copied().unwrap_or_default(),
            client: names.is_client(node),
        };
        names.all().map(host).collect()
    }

    fn count(&self) -> u64 {
        self.run.head()
    }

    fn timed(&self) -> bool {
        !self.run.setup().manual
    }

    fn entry(&mut self, number: u64) -> Option<Entry> {
        let event = self.run.event(number)?;
        Some(self.entry_of(&event))
    }

    fn describe(&mut self, number: u64) -> [String; 2] {
        let (info, names) = (self.run.info(), self.run.names());
        let Some(event) = self.run.event(number) else { return Default::default() };
        let cast = self.run.cast();
        let [what, details] = (self.describe)(&event, info, names).map(|line| cast.retell(&line));
        let Some(name) = self.given_name(&event) else { return [what, details] };
        // The contents of the message would give away the timestamps that a task asks for.
        let what = match self.name_of_sending(&event).zip(event.node) {
            Some((sent, node)) => format!("{} gets the message of event {sent}", cast.name(node)),
            None => what,
        };
        [format!("{what} (event {name})"), details]
    }

    fn captions(&mut self, number: u64) -> Vec<String> {
        let Some(event) = self.run.event(number) else { return Vec::new() };
        let info = self.run.info();
        let (cast, verdicts) = (self.run.cast(), self.run.verdicts());
        // A violation that lies ahead has no finding yet.
        let findings =
            event.broke.iter().map(|place| verdicts.get(*place as usize)?.finding.as_ref());
        let sentence = |found: Option<&Finding>| match found {
            Some(found) => cast.sentence(&found.because),
            None => "a violation".to_string(),
        };
        let mut captions: Vec<String> = findings.map(sentence).collect();
        let outside = event.node.is_none() || (!is_own(&event) && event.notes.is_empty());
        if outside {
            captions.push(self.describe(number)[0].clone());
        }
        // If every event has timestamps, it needs no caption but the name that its scenario gives it.
        if outside || info.clocks.iter().any(|clock| clock.complete) {
            captions.extend(self.given_name(&event));
            return captions;
        }
        let level = |note: &&Note| info.note(note.id).map(|note| note.importance);
        let notes = event.notes.iter().filter(|note| level(note) > Some(Importance::Detail));
        let first = notes.rev().max_by_key(level);
        let name = event.node.map(|node| self.run.names().name(node)).unwrap_or_default();
        let alike =
            event.notes.iter().filter(|note| first.is_some_and(|first| first.id == note.id));
        captions.extend(alike.map(|note| {
            // The lane already names the node, and the first clause is enough.
            let what = note.plain.strip_prefix(&name).unwrap_or(&note.plain).trim();
            cast.retell(what.split(", ").next().unwrap_or(what).trim_end_matches('.'))
        }));
        captions
    }

    fn says(&mut self, number: u64) -> String {
        // If events show their timestamps, the messages would only repeat them.
        if self.run.info().clocks.iter().any(|clock| clock.complete || clock.form.is_total()) {
            return String::new();
        }
        let Some(event) = self.run.event(number) else { return String::new() };
        let EventKind::Receive { kind, summary, .. } = &event.kind else { return String::new() };
        let (name, contents) = kinds::named(kind, summary);
        let first =
            contents.split(", ").next().filter(|it| (1..=SAID).contains(&it.chars().count()));
        let said =
            first.map(|it| if contents.chars().count() <= SAID_WHOLE { contents } else { it });
        Vec::from_iter((name != *kind).then_some(name).into_iter().chain(said)).join(", ")
    }

    fn is_chart(&self) -> bool {
        !self.timed() && self.run.info().clocks.is_empty()
    }

    fn contents(&mut self, sent: u64, to: u32, end: Option<u64>) -> Option<[String; 2]> {
        let arrival = end.filter(|end| *end != sent).and_then(|end| self.run.event(end));
        let (kind, summary) = match arrival.as_ref().map(|event| &event.kind) {
            Some(EventKind::Receive { kind, summary, .. }) => (*kind, summary.to_string()),
            _ => {
                let event = self.run.event(sent)?;
                let mut messages = event.sent.iter().filter(|message| message.to.0 == to);
                let view = messages.find_map(|it| self.run.message(it.message))?;
                (view.kind, view.summary)
            }
        };
        let (name, contents) = kinds::named(kind, &summary);
        Some([name.to_string(), self.run.cast().retell(contents)])
    }

    fn stamps(&mut self, number: u64) -> Vec<Reading> {
        let Some(event) = self.run.event(number) else { return Vec::new() };
        let clocks = self.run.info().clocks.iter();
        let reading = clocks.filter_map(|clock| {
            let stamp = event.stamps.iter().find(|stamp| stamp.clock == clock.id)?;
            let (form, complete) = (clock.form, clock.complete);
            Some(Reading { clock: clock.title, form, complete, value: stamp.value.clone() })
        });
        reading.collect()
    }

    fn readings(&mut self, number: u64) -> Vec<Reading> {
        let Some(event) = self.run.event(number).filter(|event| is_own(event)) else {
            return Vec::new();
        };
        let (form, value) = (ClockForm::Counter, [event.lamport].into());
        let lamport = Reading { clock: "Lamport time", form, complete: true, value };
        let mut all = vec![Reading::vector(&event.vector), lamport];
        all.extend(self.stamps(number));
        all
    }

    fn conditions(&mut self, number: u64) -> Box<[Condition]> {
        let marks = self.run.marks();
        let before = &marks[..marks.partition_point(|mark| mark.step < number)];
        let fault = before.iter().rev().find(|mark| mark.kind == MarkKind::Fault);
        let Some(event) = fault.map(|mark| mark.step).and_then(|step| self.run.event(step)) else {
            return Box::default();
        };
        let mut nodes = event.status.as_ref().map_or(Box::default(), |all| all.nodes.clone());
        if nodes.iter().any(|node| node.paused) {
            // A pause may end by itself: a node with later events is running.
            for step in event.step.max(number.saturating_sub(WITHIN)) + 1..number {
                let Some(event) = self.run.event(step) else { break };
                if let Some(node) = event.node.filter(|_| is_own(&event)) {
                    nodes[node.index()].paused = false;
                }
            }
        }
        nodes
    }

    fn cut(&mut self, number: u64) -> Option<u64> {
        let event = self.run.event(number)?;
        event.stamps.iter().find(|stamp| stamp.clock == CUT)?.value.first().copied()
    }

    fn authorities(&mut self, number: u64) -> Vec<u32> {
        let mut decided = Vec::new();
        if self.run.info().authority.is_some() {
            for step in (number.saturating_sub(WITHIN).max(1)..number).rev() {
                let Some(event) = self.run.event(step) else { break };
                let change = event.node.zip(self.authority(&event));
                let nodes = event.status.iter().flat_map(|status| (0..).zip(&status.nodes));
                let down = nodes.filter(|(_, node)| node.down).map(|(host, _)| (host, false));
                for change in change.map(|(node, gained)| (node.0, gained)).into_iter().chain(down)
                {
                    if !decided.iter().any(|(host, _)| *host == change.0) {
                        decided.push(change);
                    }
                }
            }
        }
        decided.into_iter().filter(|(_, gained)| *gained).map(|(node, _)| node).collect()
    }

    fn in_flight(&mut self) -> Vec<InFlight> {
        self.run.flights().iter().map(InFlight::from).collect()
    }
}

impl From<&Flight> for InFlight {
    fn from(flight: &Flight) -> InFlight {
        let Flight { sent_step: sent, sent_at, due_at, name, to, .. } = *flight;
        InFlight { sent, sent_at, due_at, from: name.from.0, to: to.0 }
    }
}

#[doc(hidden)]
#[deprecated = "renamed to `Describe`"]
pub type Tell = Describe;
