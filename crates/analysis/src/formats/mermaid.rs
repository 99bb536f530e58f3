//! Writes a run as a Mermaid sequence diagram, which many wikis and readmes can draw.
//!
//! Such a diagram has no time axis, and messages are horizontal arrows. An arrow is drawn at the
//! arrival of its message, with the time of sending if the sender has had other events since. A
//! lost message is drawn where it was sent and ends in a cross. Messages in flight are drawn at the
//! end. A run without a clock reads like the chart of a textbook: it has the names of its nodes, and
//! no notes for deliveries and routine steps.

use super::walk::{Step, Walk, Window};
use crate::narration::pacing::Caption;
use interleave_model::types::{MessageName, NodeId, NodeNames, Span, Time};
use interleave_model::view::{Cast, writing};
use interleave_scenario::action::print_action;
use interleave_sim::action::Action;
use interleave_sim::explain;
use interleave_sim::info::{Importance, Info};
use interleave_sim::kinds;
use interleave_sim::session::{Flight, Session};
use interleave_sim::trace::{Event, EventKind};

/// The maximum length of a text that Mermaid draws by default (`maxTextSize`).
pub const MAX_TEXT: usize = 50_000;

/// The maximum length of the final lines.
const LAST_WORDS: usize = 200;

/// The maximum number of words in a line of a caption, and of columns. A wide character takes two.
const LINE_WORDS: usize = 9;
const LINE_COLUMNS: usize = 72;

/// A diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagram {
    /// Its text.
    pub text: String,
    /// The time at which the diagram ends, if the whole run does not fit.
    pub cut_at: Option<Time>,
}

/// Draws runs side by side, each with its title, on one clock. Captions become notes.
pub fn draw(
    title: &str,
    captions: &[Caption],
    runs: &[(&str, &dyn Session)],
    window: Window,
) -> Diagram {
    let mut text = "sequenceDiagram\n".to_string();
    if !title.is_empty() {
        text.push_str(&format!("    title {}\n", escape(title)));
    }
    let mut drawn: Vec<(Time, String)> = Vec::new();
    for (place, (title, run)) in runs.iter().enumerate() {
        let lane = Lane::new(*run, place);
        if runs.len() > 1 {
            text.push_str(&format!("    box {}\n", escape(title)));
        }
        for node in lane.names.all() {
            let sort = if lane.names.is_client(node) { "actor" } else { "participant" };
            let (id, name) = (lane.id(node), escape(&lane.retell(&lane.names.name(node))));
            let named = if id == name { id } else { format!("{id} as {name}") };
            text.push_str(&format!("    {sort} {named}\n"));
        }
        if runs.len() > 1 {
            text.push_str("    end\n");
        }
        if let Some([off, _]) = explain::rules_off(&run.setup().params.active_flaws(run.info())) {
            drawn.push((0, lane.note(None, &wrap(&off))));
        }
        drawn.extend(lane.draw(*run, window));
    }
    if let Some((_, run)) = runs.first() {
        let (lane, span) = (Lane::new(*run, 0), window.from..=window.until);
        let remarks = captions.iter().filter(|(at, _)| span.contains(at) && *at <= run.now());
        drawn.extend(remarks.map(|(at, caption)| (*at, lane.note(None, &wrap(caption)))));
    }
    drawn.sort_by_key(|(at, _)| *at);
    for (at, line) in drawn {
        if text.len() + line.len() > MAX_TEXT - LAST_WORDS {
            let first = Lane::new(runs[0].1, 0);
            let words = format!("The rest, from {} on, is too long for one diagram.", Span(at));
            text.push_str(&first.note(None, &[words]));
            return Diagram { text, cut_at: Some(at) };
        }
        text.push_str(&line);
    }
    Diagram { text, cut_at: None }
}

/// Breaks a caption into lines, because Mermaid does not.
fn wrap(caption: &str) -> Vec<String> {
    let columns = |letter| 1 + usize::from(writing::is_wide(letter));
    writing::wrap_anywhere(caption, |line| {
        line.split(' ').count() <= LINE_WORDS
            && line.chars().map(columns).sum::<usize>() <= LINE_COLUMNS
    })
}

/// One of the runs.
struct Lane {
    names: NodeNames,
    place: usize,
    /// The names of the nodes, if the run has no clock.
    chart: Option<Cast>,
}

impl Lane {
    fn new(run: &dyn Session, place: usize) -> Lane {
        Lane { names: run.names(), place, chart: run.setup().manual.then(|| run.cast()) }
    }

    fn retell(&self, text: &str) -> String {
        self.chart.as_ref().map_or_else(|| text.to_string(), |cast| cast.retell(text))
    }

    /// The id of a node in the text: `n1`, or `n1_2` in the second run.
    fn id(&self, node: NodeId) -> String {
        let name = self.names.name(node);
        if self.place == 0 { name } else { format!("{name}_{}", self.place + 1) }
    }

    /// A note with its lines.
    fn note(&self, node: Option<NodeId>, lines: &[String]) -> String {
        let last = NodeId(self.names.servers + self.names.clients - 1);
        let over = match node {
            Some(node) => self.id(node),
            None if last.0 == 0 => self.id(last),
            None => format!("{},{}", self.id(NodeId(0)), self.id(last)),
        };
        let lines: Vec<String> = lines.iter().map(|line| escape(line)).collect();
        format!("    Note over {over}: {}\n", lines.join("<br/>"))
    }

    fn arrow(&self, arrow: &str, (from, to): (NodeId, NodeId), words: &str) -> String {
        format!("    {}{arrow}{}: {}\n", self.id(from), self.id(to), escape(&self.retell(words)))
    }

    fn draw(&self, run: &dyn Session, window: Window) -> Vec<(Time, String)> {
        let mut walk = Walk::new(run, window);
        // Every line has at least ten characters, so more events than that are never drawn.
        let steps: Vec<Step> = walk.by_ref().take(MAX_TEXT / 10).collect();
        let Some(last) = steps.last().map(|step| step.event.step) else { return Vec::new() };
        let deliveries = Deliveries::new(&steps, walk.run(), last);
        let mut busy = vec![0; self.names.all().count()];
        let mut lines = Vec::new();
        for Step { event, .. } in &steps {
            let text = self.event(event, walk.run(), &deliveries, &mut busy);
            if !text.is_empty() {
                lines.push((event.at, text));
            }
        }
        let end = steps.last().map_or(0, |step| step.event.at);
        for flight in deliveries.flying {
            let words = undelivered(walk.run(), last, (flight.name, flight.kind), "on its way");
            lines.push((end, self.arrow("--)", (flight.name.from, flight.to), &words)));
        }
        lines
    }

    /// Returns the lines of an event. `busy` is the last event of each node that the diagram shows.
    fn event(
        &self,
        event: &Event,
        run: &mut dyn Session,
        deliveries: &Deliveries,
        busy: &mut [u64],
    ) -> String {
        let info = run.info();
        let reply = |kind: &str| {
            kind == "Reply" || info.messages.iter().any(|known| known.id == kind && known.reply)
        };
        let mut text = String::new();
        match (&event.kind, event.node) {
            (EventKind::Receive { message, kind, summary }, Some(to)) => {
                let mut words = label(kind, summary);
                let is_late =
                    |sent: &u64| self.chart.is_none() && busy[message.from.index()] > *sent;
                if let Some(sent) = event.cause.filter(is_late) {
                    words.push_str(&deliveries.sent_at(sent));
                }
                let arrow = if reply(kind) { "-->>" } else { "->>" };
                text.push_str(&self.arrow(arrow, (message.from, to), &words));
                busy[to.index()] = event.step;
            }
            (EventKind::Missed { message, kind }, Some(to)) => {
                let down = format!("{} is down", self.names.name(to));
                let words =
                    undelivered(run, event.step, (*message, kind), event.loss().unwrap_or(&down));
                text.push_str(&self.arrow("-x", (message.from, to), &words));
            }
            _ => {}
        }
        let remarks = self.remarks(event, info);
        if !remarks.is_empty() {
            text.push_str(&self.note(event.node, &remarks));
            if let Some(node) = event.node {
                busy[node.index()] = event.step;
            }
        }
        for sent in &event.sent {
            let why = match sent.lost {
                Some(why) => why.text(),
                None if deliveries.lost(sent.message) => "lost on its way",
                None => continue,
            };
            let words = undelivered(run, event.step, (sent.message, sent.kind), why);
            text.push_str(&self.arrow("-x", (sent.message.from, sent.to), &words));
        }
        text
    }

    /// Returns the lines of a note at the event: actions, notes of the protocol, and properties
    /// that were reached or violated. A timer is mentioned if it has effects other than messages.
    fn remarks(&self, event: &Event, info: &Info) -> Vec<String> {
        let mut remarks: Vec<String> = Vec::new();
        match &event.kind {
            EventKind::Action { action: Action::Deliver(_), .. } if self.chart.is_some() => {}
            EventKind::Action { action, no_effect: None } => {
                remarks.push(print_action(action, self.names))
            }
            EventKind::Timer(timer) if !event.notes.is_empty() => {
                remarks.push(format!("{timer} timer"));
            }
            _ => {}
        }
        for note in &event.notes {
            let is_routine = info.note(note.id).is_some_and(|it| it.importance < Importance::Turn);
            if is_routine && self.chart.is_some() && info.clocks.is_empty() {
                continue;
            }
            let text = Some(&note.text).filter(|text| !text.is_empty());
            let text = text.map_or(String::new(), |text| format!(": {text}"));
            remarks.push(format!("{}{text}", note.id.replace('_', " ")));
        }
        let title = |place: &u32| info.properties[*place as usize].title;
        remarks.extend(event.reached.iter().map(|place| format!("reached: {}", title(place))));
        remarks.extend(event.broke.iter().map(|place| format!("BROKEN: {}", title(place))));
        remarks.iter().map(|remark| self.retell(remark)).collect()
    }
}

/// The kind of a message with its contents.
fn label(kind: &str, summary: &str) -> String {
    match kinds::named(kind, summary) {
        (name, "") => name.to_string(),
        (name, contents) => format!("{name} ({contents})"),
    }
}

/// The label of a message that has not arrived. No event has its contents, so this moves the run to a
/// step at which it is in flight or has just been lost.
fn undelivered(
    run: &mut dyn Session,
    step: u64,
    (name, kind): (MessageName, &str),
    why: &str,
) -> String {
    run.seek(step);
    let summary = run.message(name).map(|view| view.summary).unwrap_or_default();
    format!("{} ({why})", label(kind, &summary))
}

/// The outcomes of the messages that were sent in a window.
struct Deliveries {
    arrived: Vec<MessageName>,
    flying: Vec<Flight>,
    times: Vec<(u64, Time)>,
}

impl Deliveries {
    fn new(steps: &[Step], run: &mut dyn Session, last: u64) -> Deliveries {
        let arrived = steps.iter().filter_map(|step| match &step.event.kind {
            EventKind::Receive { message, .. } | EventKind::Missed { message, .. } => {
                Some(*message)
            }
            _ => None,
        });
        let mut arrived: Vec<MessageName> = arrived.collect();
        arrived.sort_by_key(|name| (name.from.0, name.number, name.copy));
        run.seek(last);
        let first = steps.first().map_or(0, |step| step.event.step);
        let flying = run.flights().into_iter().filter(|flight| flight.sent_step >= first);
        let times = steps.iter().map(|step| (step.event.step, step.event.at)).collect();
        Deliveries { arrived, flying: flying.collect(), times }
    }

    /// Returns true if a message was lost: it neither arrived nor is in flight at the end.
    fn lost(&self, name: MessageName) -> bool {
        self.arrived.binary_search(&name).is_err()
            && !self.flying.iter().any(|flight| flight.name == name)
    }

    fn sent_at(&self, step: u64) -> String {
        let place = self.times.binary_search_by_key(&step, |(step, _)| *step);
        place.map_or_else(
            |_| " (sent before)".to_string(),
            |place| format!(" (sent at {})", Span(self.times[place].1)),
        )
    }
}

/// Escapes a text for Mermaid: special characters become numeric codes.
fn escape(text: &str) -> String {
    let mut out = String::new();
    for letter in text.chars() {
        let is_special = match letter {
            '#' | ';' | '<' | '>' | '&' | '$' => true,
            // `%%` starts a comment, and `%%{` a directive that configures the diagram.
            '%' => out.ends_with('%'),
            // Mermaid reads these beginnings as options of a note.
            ':' => matches!(out.trim_start(), "" | "wrap" | "nowrap"),
            _ => false,
        };
        match letter {
            letter if is_special => out.push_str(&format!("#{};", letter as u32)),
            letter if letter.is_control() => out.push(' '),
            letter => out.push(letter),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn directives_and_options_stay_text() {
        assert_eq!(escape("%%{init: {}}%% 10%"), "%#37;{init: {}}%#37; 10%");
        assert_eq!(escape("%%%{"), "%#37;%{");
        assert_eq!(escape("wrap: a: b"), "wrap#58; a: b");
    }

    #[test]
    fn a_caption_without_spaces_is_broken_into_lines() {
        assert_eq!(wrap(&"写入成功".repeat(10)), ["写入成功".repeat(9), "写入成功".to_string()]);
    }
}
