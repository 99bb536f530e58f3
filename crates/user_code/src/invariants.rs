//! Invariants across nodes, and the assertions of the code.
//!
//! A node reports its calls of `node.invariant`, and how its shown values change. The *observer*, a
//! process outside the cluster, keeps these values and runs the invariants. It is a part of the monitor,
//! so it rewinds and branches with the run, and no node can notice it.
//!
//! An invariant gets copies of the shown values. Lists of numbers or strings are copied faster than lists
//! of objects.

use std::iter;
use std::rc::Rc;

use super::body::shortened;
use super::budget::{Budget, Expense, Limits, START, effort_of};
use super::node::{Report, State};
use super::tables::{InvariantsOf, Property, SENTENCE_MAX};
use interleave_model::types::{NodeId, NodeNames, Time};
use interleave_sandbox::{
    Boot, Clocks, Effect, Evidence, Fault, News, Observation, Process, Program, Slip, Turn,
};
use interleave_sim::doubt::{Doubt, Doubts, Invariant};
use interleave_sim::verdict::Verdicts;

/// The most invariants that the code may name in a run.
pub const INVARIANTS_MAX: usize = 32;

/// The JavaScript of a run.
#[derive(Clone)]
pub struct Scripts {
    pub node: Program,
    /// The invariants that the scenario gives.
    pub observer: Program,
}

/// An event at a node.
#[derive(Clone, Copy)]
pub struct Occasion<'a> {
    pub scripts: &'a Scripts,
    pub key: InvariantsOf,
    pub names: NodeNames,
    /// The number of nodes that run the code.
    pub peers: u32,
    pub node: NodeId,
    pub now: Time,
}

#[derive(Clone, Default)]
pub struct Invariants {
    /// `None` until a node has something to tell.
    observer: Option<Process>,
    /// The names and sources of the code's invariants.
    known: Vec<[Rc<str>; 2]>,
    /// A bit for each node whose values the observer has.
    listed: u64,
    /// What the observer has reported in this event.
    evidence: Vec<(Evidence, Rc<str>)>,
    /// The slips so far, each with the name of its invariant.
    slips: Vec<(Rc<str>, Slip)>,
    /// The first failure for which the invariant itself may be to blame.
    unfounded: Option<Rc<str>>,
    budget: Budget,
    effort: u64,
    /// Only the first finding counts, so checking ends there.
    has_ended: bool,
}

/// Why checking ends.
enum End {
    Broken(String),
    Stopped(Fault),
}

impl Invariants {
    /// Checks what an event has changed. Returns the effort.
    pub fn observe(&mut self, at: Occasion<'_>, state: &State, verdicts: &mut Verdicts) -> u64 {
        if self.has_ended {
            return 0;
        }
        let before = self.effort;
        let followed = self.follow(at, state);
        self.weigh_evidence(at, verdicts.doubts(at.key));
        if let Err(end) = followed {
            (self.has_ended, self.observer) = (true, None);
            match end {
                End::Broken(why) => {
                    verdicts.report(at.key, &[at.node], || shortened(&why, SENTENCE_MAX));
                }
                End::Stopped(fault) => {
                    // The observer has no exact columns for a function that a node has named.
                    let code = [at.scripts.observer.code(), at.scripts.node.code()].concat();
                    let Fault { message, line, .. } =
                        Fault { column: None, ..fault }.explained(&code);
                    let why = format!("an invariant stopped{}: {message}", at.in_observer(line));
                    verdicts.report(Property::CodeRuns, &[], || shortened(&why, SENTENCE_MAX));
                    verdicts
                        .doubts(at.key)
                        .raise(Doubt::Lasting("an invariant has stopped with an error"));
                }
            }
        }
        self.effort - before
    }

    fn weigh_evidence(&mut self, at: Occasion<'_>, doubts: &mut Doubts) {
        let unshown = |is_within, name| match is_within {
            true => Doubt::UnshownWithin(name),
            false => Doubt::Unshown(name),
        };
        for (evidence, name) in std::mem::take(&mut self.evidence) {
            let invariant = |name| self.invariant(name);
            match evidence {
                Evidence::Declared => doubts.raise(Doubt::Silent(invariant(name))),
                Evidence::Decided => {
                    // It speaks for all invariants of that name.
                    for is_given in [false, true] {
                        doubts.dispel(Doubt::Silent(Invariant { is_given, name: name.clone() }));
                    }
                }
                Evidence::Vague => doubts.raise(Doubt::Vague(invariant(name))),
                Evidence::Slip(slip) => doubts.raise(oversight(invariant(name), slip)),
                Evidence::Lacked { .. } => {}
                Evidence::Shown { is_within } => doubts.dispel(unshown(is_within, name)),
                // A name that no invariant spells out is data, such as the id in `votes[id]`.
                Evidence::Missed { .. } if !self.spells(at, &name) => {}
                Evidence::Missed { is_within } => doubts.raise(unshown(is_within, name)),
            }
        }
        if let Some(why) = &self.unfounded {
            doubts.raise(Doubt::Unfounded(why.clone()));
        }
    }

    fn invariant(&self, name: Rc<str>) -> Invariant {
        Invariant { is_given: self.known.iter().all(|[own, _]| *own != name), name }
    }

    /// Describes a slip that may have misled an invariant: its own, or one in the code around it.
    fn slip_of(&self, name: &Rc<str>) -> Option<String> {
        let is_given = self.invariant(name.clone()).is_given;
        let (by, slip) =
            self.slips.iter().find(|(by, _)| by == name || is_given && by.is_empty())?;
        Some(oversight(self.invariant(by.clone()), *slip).to_string())
    }

    /// Returns true if the source of the invariants has a word, and it is not the id of a node.
    fn spells(&self, at: Occasion<'_>, name: &str) -> bool {
        let sources = self.known.iter().map(|[_, source]| &**source);
        let is_border = |it: char| !it.is_alphanumeric() && it != '_' && it != '$';
        let mut words =
            sources.chain([at.scripts.observer.code()]).flat_map(|it| it.split(is_border));
        words.any(|word| word == name) && (0..at.peers).all(|it| at.names.name(NodeId(it)) != name)
    }

    fn follow(&mut self, at: Occasion<'_>, state: &State) -> Result<(), End> {
        let (id, bit) = (|| at.names.name(at.node), 1 << at.node.0);
        if state.process.is_none() && self.listed & bit != 0 {
            self.listed &= !bit;
            self.tell(at, News::Gone { id: &id() })?;
        }
        for report in state.reports.iter() {
            let Report::Observed(observation) = report else { continue };
            match observation {
                Observation::Assertion { text, line, .. } => {
                    let (place, text) = (in_code(*line), after_colon(text));
                    return Err(End::Broken(format!(
                        "an assertion fails in {}{place}{text}",
                        id()
                    )));
                }
                Observation::Invariant { name, source, line } => {
                    self.adopt(at, [name.clone(), source.clone()], *line)?;
                }
                Observation::Evidence(..) => {}
                Observation::Values { changes, fuel } => {
                    self.charge_fuel(at, *fuel)?;
                    let Some(changes) = changes else { continue };
                    self.listed |= bit;
                    self.charge(at, Expense::Stored(2 * changes.len()))?;
                    self.tell(at, News::Values { id: &id(), changes })?;
                }
            }
        }
        Ok(())
    }

    /// Passes on an invariant that the code has named in a line, unless some life of some node already has.
    fn adopt(&mut self, at: Occasion<'_>, it: [Rc<str>; 2], line: Option<u32>) -> Result<(), End> {
        if self.known.contains(&it) {
            return Ok(());
        }
        if self.known.len() == INVARIANTS_MAX {
            let message = format!("a run has at most {INVARIANTS_MAX} invariants of the code");
            return Err(End::Stopped(message.into()));
        }
        let [name, source] = &it;
        let line = match at.scripts.node.code().split_once(&**source) {
            Some((before, _)) => before.split('\n').count(),
            None => line.unwrap_or(1) as usize,
        };
        self.tell(at, News::Invariant { name, source, line: at.given_lines() as usize + line })?;
        self.known.push(it);
        Ok(())
    }

    fn tell(&mut self, at: Occasion<'_>, news: News<'_>) -> Result<(), End> {
        let mut observer = match self.observer.take() {
            Some(observer) => observer,
            None => self.start(at)?,
        };
        let turn = observer.tell(news);
        self.observer = Some(observer);
        self.judge(at, &turn)
    }

    fn start(&mut self, at: Occasion<'_>) -> Result<Process, End> {
        let ids = &Vec::from_iter((0..at.peers).map(|it| at.names.name(NodeId(it))));
        let (disk, clocks) = (&mut iter::empty(), Clocks::default());
        let boot = Boot { id: "", ids, disk, seed: 0, first_msg_id: 0, clocks };
        let (observer, turn) = Process::start(&at.scripts.observer, boot);
        self.effort += START;
        self.judge(at, &turn).map(|()| observer)
    }

    fn judge(&mut self, at: Occasion<'_>, turn: &Turn) -> Result<(), End> {
        self.effort += effort_of(turn);
        let mut lacked = None;
        for effect in &turn.effects {
            match effect {
                Effect::Observed(Observation::Assertion { invariant, text, line }) => {
                    let how =
                        if text.is_empty() { at.in_observer(*line) } else { after_colon(text) };
                    let subject = format!("the invariant “{invariant}”");
                    let lack = lacked.take().map(|field| {
                        format!(
                            "{subject} reads `{field}`, which no node had shown, and fails{how}"
                        )
                    });
                    let Some(why) = self.slip_of(invariant).or(lack) else {
                        return Err(End::Broken(format!("{subject} is broken{how}")));
                    };
                    self.unfounded.get_or_insert_with(|| why.into());
                }
                Effect::Observed(Observation::Evidence(evidence, name)) => {
                    match *evidence {
                        Evidence::Slip(slip) => self.slips.push((name.clone(), slip)),
                        Evidence::Lacked { is_within }
                            if lacked.is_none() && self.spells(at, name) =>
                        {
                            lacked = Some(format!("{}{name}", if is_within { "." } else { "" }));
                        }
                        _ => {}
                    }
                    self.evidence.push((*evidence, name.clone()));
                }
                Effect::Log { text, .. } => self.charge(at, Expense::Stored(text.len()))?,
                _ => {}
            }
        }
        match &turn.fault {
            Some(fault) => Err(End::Stopped(fault.clone())),
            None => self.charge_fuel(at, turn.fuel),
        }
    }

    /// Reading and checking the values may take as much fuel as the nodes have together.
    fn charge_fuel(&mut self, at: Occasion<'_>, fuel: u64) -> Result<(), End> {
        self.charge(at, Expense::Fuel(fuel / u64::from(at.peers)))
    }

    fn charge(&mut self, at: Occasion<'_>, expense: Expense) -> Result<(), End> {
        let charged = self.budget.charge(expense, at.now, 1, &Limits::OF_CODE);
        charged.map_err(|why| End::Stopped(format!("{why}; show fewer values").into()))
    }
}

impl Occasion<'_> {
    fn given_lines(self) -> u32 {
        self.scripts.observer.code().lines().count() as u32
    }

    /// Names a line of the observer, in which the code's lines follow those that the scenario gives.
    fn in_observer(self, line: Option<u32>) -> String {
        match line {
            Some(line) if line <= self.given_lines() => {
                format!(" at line {line} of the invariants")
            }
            _ => in_code(line.map(|line| line - self.given_lines())),
        }
    }
}

/// Names a line of the code, if it is known.
pub fn in_code(line: Option<u32>) -> String {
    line.map_or(String::new(), |line| format!(" at line {line} of the code"))
}

fn oversight(invariant: Invariant, slip: Slip) -> Doubt {
    let how = match slip {
        Slip::OverlookedItems => {
            "reads a Map or Set with `for…in`, `JSON.stringify` or a function such as `Object.keys`, \
             which find nothing in it; `[...map.keys()]` lists its keys, `[...map.values()]` its \
             values, and `[...map]` pairs of both"
        }
        Slip::NoReturn => {
            "calls a method such as `every` or `filter` with a function that has no `return`"
        }
        Slip::LostFalse => {
            "returns `false` within `forEach`, which ignores it; use `for…of` instead"
        }
    };
    Doubt::Oversight(invariant, how)
}

fn after_colon(text: &str) -> String {
    if text.is_empty() { String::new() } else { format!(": {text}") }
}
