//! Plays a test once more, and keeps what its report shows.

use std::collections::VecDeque;

use super::diagram::Diagram;
use crate::fuzz::user_code::{Explanation, Inquiry, Mishap};
use crate::maelstrom::driver::Tested;
use crate::sim::action::Action;
use crate::sim::explain;
use crate::sim::session::{Session, Watch};
use crate::sim::trace::{Event, EventKind};
use crate::types::{NodeId, Time};
use crate::view::Cast;

/// The most lines of all logs together. A longer log loses its middle.
pub const LOG_LINES: usize = 30_000;

/// Something that a node has done, for the terminal.
#[derive(Clone, Copy, PartialEq)]
pub enum Echo {
    Log,
    Sent,
    Received,
}

pub struct Story {
    pub(super) cast: Cast,
    pub(super) diagram: Diagram,
    /// The log of each node with the program.
    pub(super) logs: Vec<Log>,
    /// Each action but the requests, with its step and time.
    pub(super) faults: Vec<(u64, Time, String)>,
    /// The step of the violation.
    pub(super) failed_at: Option<u64>,
    /// Why it has happened.
    explanation: Explanation,
    /// The first answer that a client has ignored, as a sentence.
    pub ignored: Option<String>,
    /// A service with stale reads that has answered a node, in a run with a violation.
    pub weak_service: Option<String>,
}

#[derive(Clone, Default)]
pub struct Log {
    pub first: Vec<String>,
    pub left_out: u64,
    pub last: VecDeque<String>,
}

impl Story {
    /// Plays up to the first violation, and passes each line of a log and each message to `echo`. Unless
    /// the run `is_shrunk`, most of its mishaps have nothing to do with the violation.
    pub fn of(
        tested: &Tested,
        is_shrunk: bool,
        echo: &dyn Fn(Echo, &dyn Fn() -> String),
    ) -> Result<Story, String> {
        let scenario = &tested.scenario;
        let mut run = scenario.entry.start_run(scenario.setup.clone(), Watch::PROPERTIES)?;
        let peers = tested.nodes();
        let mut story = Story {
            cast: run.cast(),
            diagram: Diagram::default(),
            logs: vec![Log::default(); peers as usize],
            faults: Vec::new(),
            failed_at: None,
            explanation: Explanation::default(),
            ignored: None,
            weak_service: None,
        };
        let mut inquiry = tested.violation.as_ref().map(|_| Inquiry::new(&tested.run));
        while story.failed_at.is_none()
            && let Some(event) = run.next_event(scenario.until)
        {
            // That clients have no latency is no fault.
            if event.at == 0
                && matches!(event.kind, EventKind::Action { action: Action::Link(..), .. })
            {
                continue;
            }
            if let Some(inquiry) = &mut inquiry {
                inquiry.note(&mut run, &event);
            }
            story.diagram.note(&mut run, &event);
            if tested.violation.is_some() && event.node == Some(NodeId(peers)) {
                story.weak_service = story.weak_service.or_else(|| weak_service(&run, &event));
            }
            story.failed_at = (!event.broke.is_empty()).then_some(event.step);
            match &event.kind {
                EventKind::Action { action: Action::Request { .. }, .. } => {}
                EventKind::Action { action, no_effect: None } => {
                    let words = story.cast.sentence(&explain::action(action, run.names()));
                    event.node.inspect(|node| story.log(*node, event.at, &format!("— {words} —")));
                    story.faults.push((event.step, event.at, words));
                }
                _ => story.note(&event, echo),
            }
        }
        story.explanation = inquiry.map(|it| it.explanation(&run)).unwrap_or_default();
        if !is_shrunk {
            story.explanation.others.clear();
            story.explanation.cause.take_if(|_| !story.explanation.is_traced);
        }
        if let Some(cause) = &story.explanation.cause {
            story.diagram.mark(cause.step, "likely cause");
        }
        story.diagram.arrange(&run, peers);
        Ok(story)
    }

    /// Where the report opens, unless that is at the violation.
    pub fn cause(&self) -> Option<&Mishap> {
        self.explanation.cause.as_ref()
    }

    /// What has led to the violation: its cause and other mishaps, or else the last faults.
    pub fn before(&self) -> Option<String> {
        let Explanation { cause, others, .. } = &self.explanation;
        let told = Vec::from_iter(cause.iter().chain(others).map(|it| it.sentence.as_str()));
        if told.is_empty() { self.last_faults() } else { Some(told.join(" ")) }
    }

    fn last_faults(&self) -> Option<String> {
        let last = self.faults.rchunks(2).next().filter(|_| self.failed_at.is_some())?;
        let told =
            last.iter().map(|(_, at, words)| format!("{words} (at {:.1} s).", *at as f64 / 1e6));
        Some(Vec::from_iter(told).join(" "))
    }

    fn note(&mut self, event: &Event, echo: &dyn Fn(Echo, &dyn Fn() -> String)) {
        let Some(node) = event.node else { return };
        let line =
            |cast: &Cast, text: &str| format!("{} {} {text}", seconds(event.at), cast.name(node));
        if let EventKind::Receive { message, summary, .. } = &event.kind {
            let from = self.cast.name(message.from);
            echo(Echo::Received, &|| line(&self.cast, &format!("gets from {from}: {summary}")));
        }
        for note in &event.notes {
            match (note.id, note.text.strip_prefix("log: ")) {
                (_, Some(text)) => {
                    echo(Echo::Log, &|| line(&self.cast, &note.text));
                    self.log(node, event.at, text);
                }
                ("sent", _) => {
                    echo(Echo::Sent, &|| line(&self.cast, &self.cast.retell(&note.text)))
                }
                ("unasked", _) => {
                    _ = self.ignored.get_or_insert_with(|| self.cast.retell(&note.plain))
                }
                _ => {}
            }
        }
    }

    fn log(&mut self, node: NodeId, at: Time, text: &str) {
        let (most, line) = (LOG_LINES / self.logs.len(), format!("{:>8}  {text}\n", seconds(at)));
        let Some(log) = self.logs.get_mut(node.index()) else { return };
        if log.first.len() < most / 4 {
            return log.first.push(line);
        }
        log.last.push_back(line);
        if log.first.len() + log.last.len() > most {
            log.last.pop_front();
            log.left_out += 1;
        }
    }
}

fn weak_service(run: &dyn Session, answering: &Event) -> Option<String> {
    let fields = run.message(answering.sent.first()?.message)?.fields;
    let name = fields.iter().find(|field| field.name == "service")?.value.show(run.names());
    ["seq-kv", "lww-kv"].contains(&&*name).then_some(name)
}

/// `1.2345`
pub fn seconds(at: Time) -> String {
    format!("{:.4}", at as f64 / 1e6)
}
