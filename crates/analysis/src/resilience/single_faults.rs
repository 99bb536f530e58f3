//! Tries the loss of each node, part and region.

use serde::{Deserialize, Serialize};

use super::goal::Standing;
use super::hidden;
use super::study::{Study, ending_at};
use super::trial::Trial;
use super::words::show_time;
use interleave_model::types::{NodeId, Time};
use interleave_scenario::Document;
use interleave_sim::action::{Action, Target};
use interleave_sim::region::{self, Region};
use interleave_sim::session::Session;

/// Up to so many servers outside of a design are each tried. Of more, one of each role and region is.
const EACH_SERVER: u32 = 9;

/// One run of a study without a fault, and the faults to try in it.
pub struct Baseline {
    /// How it did.
    pub goals: Vec<Standing>,
    /// The time of each fault.
    pub at: Time,
    /// The faults. There are none if the load alone breaks a goal.
    pub faults: Vec<Fault>,
    lane: usize,
    /// The properties that break without a fault, which say nothing about one.
    ignored: Vec<String>,
    /// The same for those that are not promised.
    breaches: Vec<String>,
    until: Time,
}

/// The loss of something.
pub struct Fault {
    name: String,
    part: Option<String>,
    kind: &'static str,
    words: String,
    action: Action,
}

/// What a fault does to the goals.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// It breaks a goal.
    Breaks,
    /// The run has reached a limit.
    Undecided,
    /// The goals hold.
    Survived,
}

impl Verdict {
    /// All verdicts, the worst first.
    pub const ALL: [Verdict; 3] = [Verdict::Breaks, Verdict::Undecided, Verdict::Survived];

    /// Its name in tables.
    pub fn word(self) -> &'static str {
        ["breaks", "undecided", "survived"][self as usize]
    }
}

/// The run with a fault.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Outcome {
    /// The name of what is lost, as a script writes it.
    pub name: String,
    /// The part of a design that it is or belongs to.
    pub part: Option<String>,
    /// `node`, `part`, `region_crashed` or `region_cut_off`.
    pub kind: String,
    /// The fault in words: `Orders-1 (primary) crashes`.
    pub words: String,
    /// Its effect on the goals.
    pub verdict: Verdict,
    /// How the run did.
    pub goals: Vec<Standing>,
    /// True if it breaks a goal, but the last second keeps them all.
    pub has_recovered: bool,
    /// The harm that no goal is about, a clause each: lost data, and calls that fail unnoticed.
    pub remarks: Vec<String>,
    /// The scenario.
    pub text: String,
}

impl Baseline {
    /// Plays one run of a study, and reports the per cent that are done.
    pub async fn of(study: &Study, lane: usize, report: &dyn Fn(u32)) -> Result<Baseline, String> {
        let mut trial = Trial::new((study.with_fault(lane, None, 0)?, None), lane, &[])?;
        let at = study.fault_time()?;
        trial.run_to(at.saturating_sub(1), report).await;
        let mut faults = match trial.design {
            Some(_) => of_parts(&*trial.run),
            None => of_servers(&trial),
        };
        faults.extend(of_regions(&*trial.run));

        trial.finish(report).await;
        if let Some(why) = trial.stopped {
            return Err(format!("the run without a fault was ended early: {why}"));
        }
        let ignored = trial.broken_properties();
        faults.retain(|_| ignored.is_some());
        let ignored = ignored.unwrap_or_default();
        let (breaches, until) = (hidden::breaches(&*trial.run), trial.scenario.until);
        Ok(Baseline { goals: trial.standings(), at, faults, lane, ignored, breaches, until })
    }

    /// Plays the run with one of the faults.
    pub async fn try_fault(
        &self,
        study: &Study,
        fault: &Fault,
        report: &dyn Fn(u32),
    ) -> Result<Outcome, String> {
        let start = |wait| {
            let text = study.with_fault(self.lane, Some(&fault.action), wait)?;
            Trial::new((text, None), self.lane, &self.ignored)
        };
        let mut trial = start(0)?;
        trial.finish(report).await;
        // A cache stands in for a lost part only until its values expire.
        let ttl = trial.design.as_ref().and_then(|it| hidden::covering_ttl(&*trial.run, it));
        if let Some(ttl) = ttl.filter(|_| !trial.standings().iter().any(Standing::is_broken)) {
            trial = start(ttl)?;
            trial.finish(report).await;
        }
        let outcome = Outcome::of(fault, &trial, self);
        if outcome.verdict == Verdict::Survived
            && let Some(until) = trial.relapse().await
        {
            let text = ending_at(&Document::parse(&outcome.text), until);
            let mut longer = Trial::new((text, None), self.lane, &self.ignored)?;
            longer.finish(report).await;
            return Ok(Outcome::of(fault, &longer, self));
        }
        Ok(outcome)
    }

    /// Says when the faults happen, and what is broken without them.
    pub fn remarks(&self) -> Vec<String> {
        let broken = self.goals.iter().filter(|it| it.is_broken());
        let fate = if self.ignored.is_empty() { "" } else { ", and is not judged below" };
        let mut remarks: Vec<String> = broken
            .map(|it| format!("This goal breaks without a fault{fate}: {}.", it.words()))
            .collect();
        if !self.faults.is_empty() {
            remarks.push(format!("Each fault happens at {} and lasts.", show_time(self.at)));
        } else {
            remarks.push(format!("That run lasts for {}.", show_time(self.until)));
        }
        remarks
    }
}

impl Fault {
    /// The name of what is lost, and that of its part.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn names(&self) -> impl Iterator<Item = &str> {
        [&*self.name].into_iter().chain(self.part.as_deref())
    }
}

impl Outcome {
    fn of(fault: &Fault, trial: &Trial, baseline: &Baseline) -> Outcome {
        let mut remarks = hidden::breaches(&*trial.run);
        remarks.retain(|it| !baseline.breaches.contains(it));
        remarks.extend(trial.failed_calls());
        let goals = trial.standings();
        let verdict = match goals.iter().any(Standing::is_broken) {
            _ if trial.stopped.is_some() => Verdict::Undecided,
            true => Verdict::Breaks,
            false => Verdict::Survived,
        };
        Outcome {
            name: fault.name.clone(),
            part: fault.part.clone(),
            kind: fault.kind.to_string(),
            words: fault.words.clone(),
            verdict,
            goals,
            has_recovered: trial.has_recovered(),
            remarks,
            text: trial.text.clone(),
        }
    }

    /// The result of all faults in a sentence.
    pub fn headline(all: &[Outcome]) -> String {
        let count = |verdict| all.iter().filter(|it| it.verdict == verdict).count();
        match (count(Verdict::Breaks), count(Verdict::Survived), all.len()) {
            (_, _, 0) => "No fault was tried.".to_string(),
            (0, survived, all) if survived == all => {
                "The goals survive every single fault.".to_string()
            }
            (1, _, all) => format!("1 of {all} single faults breaks a goal."),
            (breaks, _, all) => format!("{breaks} of {all} single faults break a goal."),
        }
    }

    /// The broken goals with their values, or else the values of those about the load.
    pub fn details(&self) -> String {
        let is_told = |it: &&Standing| match self.verdict {
            Verdict::Survived => it.number.is_some(),
            _ => it.is_broken(),
        };
        let mut parts: Vec<String> =
            self.goals.iter().filter(is_told).map(Standing::words).collect();
        if self.verdict == Verdict::Undecided {
            parts = vec!["the run is too large for the simulation".to_string()];
        }
        parts.extend(self.has_recovered.then(|| "recovers before the end".to_string()));
        parts.extend(self.remarks.iter().filter(|_| self.verdict == Verdict::Survived).cloned());
        parts.join("; ")
    }
}

/// The busiest replica of each role in each region, and each part of several.
fn of_parts(run: &dyn Session) -> Vec<Fault> {
    let (mut stacks, cast, regions) = (run.board().stacks, run.cast(), run.setup().regions());
    stacks.retain(|stack| !stack.nodes.contains(&NodeId(0)));
    let busy = |node| run.truth().and_then(|it| it.usage(node)).map_or(0, |it| it.busy_permille);
    let mut faults: Vec<Fault> = Vec::new();
    for (place, stack) in stacks.iter().enumerate() {
        let same = stacks.iter().filter(|other| other.name == stack.name);
        let peers: Vec<NodeId> = same.flat_map(|other| other.nodes.clone()).collect();
        for node in one_of_each(run, &stack.nodes, &regions, &busy) {
            let name = cast.name(node).to_string();
            let words = format!("{name}{} crashes", about(run, node, &peers, &regions));
            let action = Action::Crash(Target::Role(name.clone()));
            faults.push(Fault {
                name,
                part: Some(stack.name.clone()),
                kind: "node",
                words,
                action,
            });
        }
        if peers.len() > 1 && stacks[place + 1..].iter().all(|later| later.name != stack.name) {
            let (name, count) = (stack.name.clone(), peers.len());
            let words = match count {
                2 => format!("Both nodes of {name} crash"),
                _ => format!("All {count} nodes of {name} crash"),
            };
            let action = Action::Crash(Target::Role(name.clone()));
            faults.push(Fault {
                name,
                part: Some(stack.name.clone()),
                kind: "part",
                words,
                action,
            });
        }
    }
    faults
}

fn of_servers(trial: &Trial) -> Vec<Fault> {
    let (run, users) = (&*trial.run, trial.scenario.entry.entrance);
    let (names, cast, regions) = (run.names(), run.cast(), run.setup().regions());
    let servers: Vec<NodeId> =
        names.servers().filter(|it| Some(*it) != users && run.node(*it).up).collect();
    let chosen = match names.servers {
        ..=EACH_SERVER => servers.clone(),
        _ => one_of_each(run, &servers, &regions, &|_| 0),
    };
    let fault = |node| {
        let words = format!("{}{} crashes", cast.name(node), about(run, node, &servers, &regions));
        Fault {
            name: names.name(node),
            part: None,
            kind: "node",
            words,
            action: Action::Crash(Target::Node(node)),
        }
    };
    chosen.into_iter().map(fault).collect()
}

fn of_regions(run: &dyn Session) -> Vec<Fault> {
    let (names, mut faults) = (run.names(), Vec::new());
    for region in run.setup().regions().iter().filter(|it| !it.nodes.is_empty()) {
        let name = &region.name;
        let mut add = |kind, words, action| {
            faults.push(Fault { name: name.clone(), part: None, kind, words, action })
        };
        let clients = region.nodes.iter().filter(|it| names.is_client(**it)).count();
        if clients < region.nodes.len() {
            add("region_crashed", format!("{name} crashes"), Action::Crash(region.target()));
        }
        let with = if clients > 0 { " with its clients" } else { "" };
        add("region_cut_off", format!("{name} is cut off{with}"), Action::Isolate(region.target()));
    }
    faults
}

/// Of the running nodes with the same role and region, the first one with the highest `rank`.
fn one_of_each(
    run: &dyn Session,
    nodes: &[NodeId],
    regions: &[Region],
    rank: &dyn Fn(NodeId) -> u32,
) -> Vec<NodeId> {
    let mut chosen = Vec::new();
    for node in nodes.iter().map(|node| run.node(*node)).filter(|node| node.up) {
        let class = (node.view.role, region::place_of(regions, node.id));
        match chosen.iter_mut().find(|(other, _)| *other == class) {
            Some((_, best)) if rank(node.id) > rank(*best) => *best = node.id,
            Some(_) => {}
            None => chosen.push((class, node.id)),
        }
    }
    chosen.into_iter().map(|(_, node)| node).collect()
}

/// What tells a node from its peers: ` (primary, in Frankfurt)`.
fn about(run: &dyn Session, node: NodeId, peers: &[NodeId], regions: &[Region]) -> String {
    let role = |node: NodeId| run.node(node).view.role;
    let place = |node: NodeId| region::place_of(regions, node);
    let is_news = !run.cast().name(node).to_lowercase().contains(role(node));
    let own_role =
        (is_news && peers.iter().any(|it| role(*it) != role(node))).then(|| role(node).to_string());
    let own_place = place(node).filter(|_| peers.iter().any(|it| place(*it) != place(node)));
    let words = own_role.into_iter().chain(own_place.map(|at| format!("in {}", regions[at].name)));
    match Vec::from_iter(words).join(", ") {
        words if words.is_empty() => words,
        words => format!(" ({words})"),
    }
}
