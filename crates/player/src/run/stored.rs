//! A run with all its branches as texts, for the browser's history and for old steps of undo.
//!
//! Each text is a line of numbers and then a scenario. The first has the index of the current branch,
//! the time of its link's `free`, its position as in a link, and the scenario without the user's
//! actions. Each further one is a branch: its parent's index, the step of the fork, the number of its
//! events, its time, its label, and its whole scenario.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::{Checkpoint, Player};
use crate::source::{self, Opened, Source};
use interleave_model::types::Time;
use interleave_scenario::link::Position;
use interleave_scenario::{Scenario, parse_full};
use interleave_sim::session::{Session, Watch};
use interleave_sim::tree::{Branch, BranchId, Tree};

impl Player {
    /// Returns the texts of the run.
    pub(crate) fn stored(&mut self) -> Vec<String> {
        write(&mut self.tree, &self.source, &self.labels)
    }
}

impl Checkpoint {
    /// Returns the texts of its run.
    pub(crate) fn stored(&mut self) -> Vec<String> {
        write(&mut self.tree, &self.source, &self.labels)
    }
}

fn write(tree: &mut Tree, source: &Source, labels: &BTreeMap<u32, Rc<str>>) -> Vec<String> {
    let position = match source::position(tree.session_mut()) {
        Some(Position { at, events: Some(events) }) => format!(" {at} {events}"),
        Some(Position { at, events: None }) => format!(" {at}"),
        None => String::new(),
    };
    let branches = tree.branches();
    let index = |id| branches.iter().position(|branch| branch.id == id).unwrap_or(0);
    let (current, free) = (index(tree.current()), source.free_since.unwrap_or(Time::MAX));
    let mut texts = vec![format!("{current} {free}{position}\n{}", source.scenario.document)];
    for branch in branches {
        let (parent, fork) = branch.parent.map_or((0, 0), |(id, step)| (index(id), step));
        let (label, events, at) = branch_state(branch, source, labels);
        let text = source.text(&*branch.session);
        texts.push(format!("{parent} {fork} {events} {at} {label}\n{text}"));
    }
    texts
}

/// The label of a branch, the number of its events, and the time at which it was left.
pub(super) fn branch_state(
    branch: &Branch,
    source: &Source,
    labels: &BTreeMap<u32, Rc<str>>,
) -> (Rc<str>, u64, Time) {
    let stored = source.stored.get(branch.id.0 as usize);
    let label = labels.get(&branch.id.0).or(stored.map(|(label, ..)| label));
    let (events, at) = stored.map_or((0, 0), |(_, events, at)| (*events, *at));
    let head = branch.session.head();
    let at = if head == 0 { at } else { branch.session.now() };
    (label.cloned().unwrap_or_else(|| "original run".into()), events.max(head), at)
}

/// Opens the texts of a run, with every branch at its start.
pub fn open(texts: &[String]) -> Option<Opened> {
    let (head, text) = texts.first()?.split_once('\n')?;
    let mut numbers = head.split(' ').map_while(|word| word.parse::<u64>().ok());
    let (current, free) = (BranchId(numbers.next()? as u32), numbers.next()?);
    let mut opened = source::open_text(text).ok()?;
    opened.source.free_since = Some(free).filter(|at| *at != Time::MAX);
    opened.at =
        numbers.next().map(|at| Position { at, events: numbers.next().map(|it| it as u32) });
    for (index, branch) in texts[1..].iter().enumerate() {
        let (head, text) = branch.split_once('\n')?;
        let mut words = head.splitn(5, ' ');
        let mut number = || words.next()?.parse::<u64>().ok();
        let (parent, fork, events, at) =
            (BranchId(number()? as u32), number()?, number()?, number()?);
        let session = start(text, &opened.source.scenario)?;
        if index == 0 {
            opened.tree = Tree::new(session);
        } else {
            opened.tree.graft(parent, fork, session);
        }
        opened.source.stored.push((words.next()?.into(), events, at));
    }
    opened.tree.switch(current).then_some(opened)
}

/// Starts a text in which every action that `base` lacks is the user's.
fn start(text: &str, base: &Scenario) -> Option<Box<dyn Session>> {
    let mut full = parse_full(text).ok()?;
    mark_recorded(&mut full.scenario, base);
    source::mark_moves(&mut full);
    full.start(Watch::ALL).ok()
}

/// Marks the actions that `base` lacks as the user's.
pub(crate) fn mark_recorded(scenario: &mut Scenario, base: &Scenario) {
    let mut written = base.setup.script.iter().peekable();
    for scheduled in &mut scenario.setup.script {
        scheduled.recorded = written.next_if(|known| **known == *scheduled).is_none();
    }
    if let (Some(beside), Some(base)) = (&mut scenario.beside, &base.beside) {
        mark_recorded(beside, base);
    }
}
