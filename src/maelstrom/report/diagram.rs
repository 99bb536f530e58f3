//! The space-time diagram of a test, cut into sheets. It leaves out timers that send nothing, and the
//! lanes on which nothing happens.

use std::collections::BTreeSet;

use crate::diagram::camera::Camera;
use crate::diagram::run::Recorded;
use crate::diagram::trace::{Entry, Host, Kind, Trace};
use crate::draw::{Drawing, spacetime};
use crate::sim::kinds;
use crate::sim::session::Session;
use crate::sim::status::Condition;
use crate::sim::trace::{Event, EventKind};
use crate::types::{NodeId, Time};

const WIDTH: f64 = 1_180.0;
/// The most room that the names of the lanes take.
const GUTTER: f64 = 100.0;
/// More clients than this share a lane.
const CLIENT_LANES: usize = 6;
/// The most sheets, which keeps the file small enough to open.
const SHEETS: usize = 150;
/// The most characters on an arrow.
const SAID: usize = 22;

#[derive(Default)]
pub struct Diagram {
    hosts: Vec<Host>,
    dots: Vec<Dot>,
}

struct Dot {
    step: u64,
    entry: Entry,
    /// What the message says that arrives here.
    says: Box<str>,
    /// Of a fault or the violation.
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
        let mut trace = Recorded { run, describe: spacetime::describe };
        let Some(mut entry) = trace.entry(event.step) else { return };
        // From outside, a timer cannot be told from the late end of a handler.
        entry.kind = if is_wake { Kind::Local } else { entry.kind };
        entry.clock = Box::default();
        for message in &mut entry.messages {
            let place = self.place_of(message.sent);
            message.sent = place as u64 + 1;
            message.sent_at = self.dots.get(place).map_or(event.at, |dot| dot.entry.at);
            message.kind = "";
        }
        let captions = match entry.kind {
            _ if !event.broke.is_empty() => trace.captions(event.step).into(),
            Kind::Fault => trace.describe(event.step)[..1].into(),
            Kind::Timer => ["no answer".to_string()].into(),
            _ => Box::default(),
        };
        self.dots.push(Dot { step: event.step, entry, says: says(event).into(), captions });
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
        self.dots.len().div_ceil(dots_per_sheet())
    }

    pub fn sheet_of(&self, step: u64) -> usize {
        self.place_of(step) / dots_per_sheet()
    }

    /// The sheets that are drawn: those nearest to the start, the end, and these steps.
    pub fn chosen(&self, steps: impl Iterator<Item = u64>) -> Vec<usize> {
        let last = self.sheets().saturating_sub(1);
        let centres = BTreeSet::from_iter(steps.map(|step| self.sheet_of(step)).chain([0, last]));
        let mut sheets = Vec::from_iter((0..self.sheets()).rev());
        sheets.sort_by_cached_key(|sheet| centres.iter().map(|it| it.abs_diff(*sheet)).min());
        sheets.truncate(SHEETS);
        sheets.sort_unstable();
        sheets
    }

    /// The times of the first and the last event of a sheet.
    pub fn span(&self, sheet: usize) -> [Time; 2] {
        let dots = self.dots.chunks(dots_per_sheet()).nth(sheet).unwrap_or_default();
        [dots.first(), dots.last()].map(|dot| dot.map_or(0, |dot| dot.entry.at))
    }

    pub fn draw(&mut self, sheet: usize) -> Drawing {
        let lanes = self.hosts.len() as f64;
        let height = 70.0 + lanes * (420.0 / lanes).clamp(24.0, 70.0);
        // A view ends a fifth of its events after its position.
        let position = (sheet + 1) * dots_per_sheet() - dots_per_sheet() / 5;
        spacetime::sheet(self, position as u64, (WIDTH, height))
    }

    fn place_of(&self, step: u64) -> usize {
        self.dots.partition_point(|dot| dot.step < step)
    }

    fn dot(&self, number: u64) -> Option<&Dot> {
        self.dots.get(number.checked_sub(1)? as usize)
    }
}

fn dots_per_sheet() -> usize {
    Camera::capacity(WIDTH - GUTTER) as usize
}

fn says(event: &Event) -> String {
    let EventKind::Receive { kind, summary, .. } = &event.kind else { return String::new() };
    match kinds::named(kind, summary) {
        _ if summary.chars().count() <= SAID => {
            summary.replacen(", ", " ", usize::from(*kind == kinds::NAMED))
        }
        (name, _) if name != *kind => name.to_string(),
        _ => summary.chars().take(SAID - 1).chain(['…']).collect(),
    }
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
        Some(self.dot(number)?.entry.clone())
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
