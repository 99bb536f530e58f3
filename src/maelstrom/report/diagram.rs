//! The space-time diagram of a test, cut into sheets. It leaves out timers that send nothing, and the
//! lanes on which nothing happens.

use std::collections::BTreeSet;
use std::ops::Range;

use crate::diagram::camera::Camera;
use crate::diagram::run::Recorded;
use crate::diagram::trace::{Delivery, Entry, Host, Kind, Trace};
use crate::draw::{Drawing, spacetime};
use crate::sim::action::Action;
use crate::sim::info::MarkKind;
use crate::sim::kinds;
use crate::sim::session::Session;
use crate::sim::status::Condition;
use crate::sim::trace::{Event, EventKind};
use crate::types::{NodeId, Time};

const WIDTH: f64 = 1_180.0;
/// The room for the names of the lanes, and for the last caption.
const MARGINS: f64 = 180.0;
const DOTS_PER_SHEET: usize = 24;
/// More clients than this share a lane.
const CLIENT_LANES: usize = 6;
/// The most events on all sheets, which keeps the file small enough to open.
pub const DOTS: usize = 12_000;
/// The most characters on an arrow.
const SAID: usize = 24;

#[derive(Default)]
pub struct Diagram {
    hosts: Vec<Host>,
    dots: Vec<Dot>,
}

#[derive(Default)]
struct Dot {
    step: u64,
    entry: Entry,
    /// False if it has only a place: a message that its node misses, or the room before a fault.
    is_drawn: bool,
    /// What the message says that arrives here.
    says: Box<str>,
    captions: Box<[String]>,
}

impl Diagram {
    /// Takes the event that a run has just executed.
    pub fn note(&mut self, run: &mut dyn Session, event: &Event) {
        let is_at_client = event.node.is_some_and(|node| run.names().is_client(node));
        let is_wake = matches!(event.kind, EventKind::Timer(_)) && !is_at_client;
        if is_wake && event.sent.is_empty() && event.broke.is_empty() {
            return;
        }
        let mut entry = Recorded { run, describe: spacetime::describe }.entry_of(event);
        // From outside, a timer cannot be told from the late end of a handler.
        entry.kind = if is_wake { Kind::Local } else { entry.kind };
        entry.mark = entry.mark.or((entry.kind == Kind::Fault).then_some(MarkKind::Fault));
        for message in &mut entry.messages {
            let place = self.place_of(message.sent);
            message.sent = place as u64 + 1;
            message.sent_at = self.dots.get(place).map_or(event.at, |dot| dot.entry.at);
            // The others have a caption.
            if message.kind != kinds::NAMED || message.delivery == Delivery::Lost {
                message.kind = "";
            }
        }

        let (says, caption) = match &event.kind {
            EventKind::Action { action: Action::Request { op, .. }, .. } => {
                (None, Some(op.join(" ")))
            }
            EventKind::Action { .. } if event.node.is_none() => {
                let [words, _] = spacetime::describe(event, run.info(), run.names());
                (None, Some(run.cast().retell(&words)))
            }
            EventKind::Receive { summary, .. } if is_at_client => (None, Some(summary.clone())),
            EventKind::Receive { summary, .. } => (Some(shortened(summary)), None),
            EventKind::Missed { message, .. } => (run.message_words(*message), None),
            _ => (None, is_at_client.then(|| "no answer".to_string())),
        };
        let lost = event.sent.iter().find(|sent| sent.lost.is_some());
        let lost = lost.and_then(|sent| Some(run.message_words(sent.message)? + " is lost"));
        let failure = (!event.broke.is_empty()).then(|| "the failure".to_string());
        let captions = [failure, caption, lost].into_iter().flatten().collect();
        if event.node.is_none() && self.dots.last().is_some_and(|dot| dot.entry.host.is_some()) {
            let entry =
                Entry { host: Some(0), at: event.at, kind: Kind::Receive, ..Entry::default() };
            self.dots.push(Dot { step: event.step, entry, ..Dot::default() });
        }
        self.dots.push(Dot {
            is_drawn: !matches!(event.kind, EventKind::Missed { .. }),
            step: event.step,
            entry,
            says: says.unwrap_or_default().into(),
            captions,
        });
    }

    /// Puts a caption before the others of an event. An action on the network has room for only one.
    pub fn mark(&mut self, step: u64, caption: &str) {
        if let Some(dot) = self.dots.iter_mut().rfind(|dot| dot.step == step) {
            dot.captions = match (dot.entry.host, &dot.captions[..]) {
                (None, [action, ..]) => [format!("{caption}: {action}")].into(),
                (_, others) => [&[caption.to_string()], others].concat().into(),
            };
            dot.is_drawn = true;
        }
    }

    /// Gives the nodes their lanes, from `n0` on.
    pub fn arrange(&mut self, run: &dyn Session, peers: u32) {
        let (names, cast) = (run.names(), run.cast());
        let entries = || self.dots.iter().map(|dot| &dot.entry);
        let addressed = entries().flat_map(|entry| &entry.messages).map(|message| message.to);
        let busy = BTreeSet::from_iter(entries().filter_map(|entry| entry.host).chain(addressed));
        let mut nodes = Vec::from_iter((0..peers).chain(busy.range(peers..).copied()).map(NodeId));
        nodes[..peers as usize].rotate_right(1);

        let host = |name: &str, client| Host { name: name.into(), role: "", client };
        self.hosts = nodes.iter().map(|it| host(cast.name(*it), names.is_client(*it))).collect();
        let servers = nodes.partition_point(|node| !names.is_client(*node));
        if nodes.len() - servers > CLIENT_LANES {
            nodes.truncate(servers + 1);
            self.hosts.splice(servers.., [host("clients", true)]);
        }
        let lane = |id: u32| nodes.iter().position(|node| node.0 == id).unwrap_or(servers) as u32;
        for Dot { entry, .. } in &mut self.dots {
            entry.host = entry.host.map(lane);
            entry
                .messages
                .iter_mut()
                .for_each(|it| (it.from, it.to) = (lane(it.from), lane(it.to)));
            if let Some(conditions) = &mut entry.conditions {
                *conditions = nodes.iter().map(|node| conditions[node.index()]).collect();
            }
        }
    }

    /// The number of sheets.
    pub fn sheets(&self) -> usize {
        self.dots.len().div_ceil(self.dots_per_sheet())
    }

    pub fn sheet_of(&self, step: u64) -> usize {
        self.place_of(step) / self.dots_per_sheet()
    }

    /// The sheets that are drawn: those nearest to the start, the end, and these steps.
    pub fn chosen(&self, steps: impl Iterator<Item = u64>) -> Vec<usize> {
        let last = self.sheets().saturating_sub(1);
        let centres = BTreeSet::from_iter(steps.map(|step| self.sheet_of(step)).chain([0, last]));
        let mut sheets = Vec::from_iter((0..self.sheets()).rev());
        sheets.sort_by_cached_key(|sheet| centres.iter().map(|it| it.abs_diff(*sheet)).min());
        sheets.truncate(DOTS / self.dots_per_sheet());
        sheets.sort_unstable();
        sheets
    }

    /// The times of the first and the last event of a sheet.
    pub fn span(&self, sheet: usize) -> [Time; 2] {
        let dots = &self.dots[self.places_on(sheet)];
        [dots.first(), dots.last()].map(|dot| dot.map_or(0, |dot| dot.entry.at))
    }

    pub fn draw(&mut self, sheet: usize) -> Drawing {
        let lanes = self.hosts.len() as f64;
        let height = 70.0 + lanes * (420.0 / lanes).clamp(24.0, 70.0);
        let places = self.places_on(sheet);
        // Events are equally far apart.
        let scale = (WIDTH - MARGINS) / places.len() as f64;
        let camera =
            Camera { anchor: places.start as u64 + 1, scale, pace: 0, ..Camera::default() };
        spacetime::sheet(self, camera, (WIDTH, height))
    }

    /// The last sheet is as full as the others, so it may repeat events.
    fn places_on(&self, sheet: usize) -> Range<usize> {
        let count = self.dots_per_sheet().min(self.dots.len());
        let first = (sheet * count).min(self.dots.len() - count);
        first..first + count
    }

    /// With many lanes, more events fit beside each other, and a message spans more of them.
    fn dots_per_sheet(&self) -> usize {
        (self.hosts.len().pow(2) / 4).max(DOTS_PER_SHEET)
    }

    fn place_of(&self, step: u64) -> usize {
        self.dots.partition_point(|dot| dot.step < step)
    }

    fn dot(&self, number: u64) -> Option<&Dot> {
        self.dots.get(number.checked_sub(1)? as usize)
    }
}

/// Leaves of a long message its type, and the first fields that fit.
fn shortened(mut summary: &str) -> String {
    while let Some((first, _)) = summary.rsplit_once(", ").filter(|_| summary.len() > SAID) {
        summary = first;
    }
    summary.to_string()
}

impl Trace for Diagram {
    fn hosts(&self) -> Vec<Host> {
        self.hosts.clone()
    }

    fn count(&self) -> u64 {
        self.dots.len() as u64
    }

    fn timed(&self) -> bool {
        true
    }

    fn entry(&mut self, number: u64) -> Option<Entry> {
        // Without a selection, a clock only has to say that the event has happened at its host.
        let dot = self.dot(number)?;
        Some(Entry {
            clock: vec![dot.is_drawn.into(); self.hosts.len()].into(),
            ..dot.entry.clone()
        })
    }

    fn describe(&mut self, number: u64) -> [String; 2] {
        let caption = self.captions(number).into_iter().next();
        [caption.unwrap_or_else(|| self.says(number)), String::new()]
    }

    fn captions(&mut self, number: u64) -> Vec<String> {
        self.dot(number).map_or(Vec::new(), |dot| dot.captions.to_vec())
    }

    fn says(&mut self, number: u64) -> String {
        self.dot(number).map_or(String::new(), |dot| dot.says.to_string())
    }

    fn conditions(&mut self, number: u64) -> Box<[Condition]> {
        let mut before = (1..number).rev().filter_map(|number| self.dot(number));
        before.find_map(|dot| dot.entry.conditions.clone()).unwrap_or_default()
    }
}
