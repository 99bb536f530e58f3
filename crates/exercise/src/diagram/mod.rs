//! The diagram of an exercise about clocks: a line for each process, with events and messages.
//!
//! A diagram is a run of `clocks` by hand, and a column is 10 ms of it. The engine computes all
//! timestamps and answers; this module knows only where the events are.

mod grid;
mod picture;
mod script;
mod stroke;
mod typed;

pub use grid::Grid;
use interleave_model::types::NodeId;
pub use picture::Look;
pub(crate) use picture::premises;
pub use stroke::{Stroke, Tool};

#[doc(hidden)]
pub const COLUMNS_MAX: u32 = 60;

/// The events of a run, with the messages between them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Diagram {
    processes: u32,
    /// True if a clock advances with time, so that empty columns count.
    has_rates: bool,
    /// The events of a process are in their order.
    events: Vec<Event>,
}

/// A place on the line of a process.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spot {
    pub process: NodeId,
    /// From 1.
    pub column: u32,
}

#[derive(Clone, Debug, PartialEq)]
struct Event {
    name: String,
    spot: Spot,
    /// The name of the event whose message it receives.
    sender: Option<String>,
}

impl Diagram {
    /// The name of the event at a spot.
    fn name_at(&self, spot: Spot) -> Option<&str> {
        self.events.iter().find(|event| event.spot == spot).map(|event| &*event.name)
    }

    fn named(&self, name: &str) -> Option<&Event> {
        self.events.iter().find(|event| event.name == name)
    }

    fn line(&self, process: NodeId) -> impl Iterator<Item = &Event> {
        self.events.iter().filter(move |event| event.spot.process == process)
    }

    fn sender(&self, event: &Event) -> Option<&Event> {
        self.named(event.sender.as_ref()?)
    }

    fn receivers(&self, name: &str) -> Vec<&Event> {
        self.events.iter().filter(|event| event.sender.as_deref() == Some(name)).collect()
    }

    /// The first of `a` to `z`, `e1`, `e2` … that no event has.
    fn free_name(&self) -> String {
        let numbered = (1..=self.events.len()).map(|number| format!("e{number}"));
        let mut names = ('a'..='z').map(String::from).chain(numbered);
        names.find(|name| self.named(name).is_none()).unwrap_or_default()
    }

    /// Adds a message between two events.
    fn connect(&mut self, from: &str, to: &str) -> Result<(), String> {
        let find = |name| self.named(name).ok_or_else(|| format!("There is no event `{name}`."));
        let (sending, receipt) = (find(from)?, find(to)?);
        if sending.spot.process == receipt.spot.process {
            return Err(format!("{from} and {to} are events of the same process."));
        }
        if receipt.sender.is_some() {
            return Err(format!("{to} already receives a message."));
        }
        if sending.sender.is_some() || !self.receivers(to).is_empty() {
            let name = if sending.sender.is_some() { from } else { to };
            return Err(format!("{name} cannot both receive and send. Add an event for each."));
        }
        if self.receivers(from).iter().any(|it| it.spot.process == receipt.spot.process) {
            return Err(format!("{from} already sends a message to that process."));
        }
        for event in self.events.iter_mut().filter(|event| event.name == to) {
            event.sender = Some(from.to_string());
        }
        Ok(())
    }

    /// Moves events to the right until each comes after its causes.
    fn settle(&mut self) -> Result<(), String> {
        // A chain has each event at most once, so only a cycle needs more rounds.
        for _ in 0..=self.events.len() {
            let mut has_moved = false;
            for place in 0..self.events.len() {
                let event = &self.events[place];
                let before =
                    self.events[..place].iter().rfind(|it| it.spot.process == event.spot.process);
                let causes = before.into_iter().chain(self.sender(event));
                let earliest = causes.map(|cause| cause.spot.column + 1).max().unwrap_or(1);
                if event.spot.column < earliest {
                    self.events[place].spot.column = earliest;
                    has_moved = true;
                }
            }
            if !has_moved {
                return Ok(());
            }
        }
        Err("These messages form a cycle: one would arrive before it is sent.".to_string())
    }

    fn columns(&self) -> u32 {
        self.events.iter().map(|event| event.spot.column).max().unwrap_or(0)
    }
}
