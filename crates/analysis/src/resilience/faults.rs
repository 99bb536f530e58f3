//! The single faults that a system can have.

use super::trial::Trial;
use interleave_model::types::NodeId;
use interleave_sim::action::{Action, Target};
use interleave_sim::load::Slowdown;
use interleave_sim::region::{self, Region};
use interleave_sim::session::Session;

/// Up to so many servers outside of a design are each tried. Of more, one of each role and region is.
const EACH_SERVER: u32 = 9;
/// How many times as long a slow replica needs for its work.
const SLOWDOWN: u32 = 10;

/// The loss of something, or its slowness.
pub struct Fault {
    pub(super) name: String,
    pub(super) part: Option<String>,
    pub(super) kind: &'static str,
    pub(super) words: String,
    pub(super) action: Action,
    /// True if no node of its part is left.
    is_whole: bool,
    /// True if it may cause a failover.
    pub(super) hits_primary: bool,
}

impl Fault {
    fn new(kind: &'static str, name: &str, words: String, action: Action) -> Fault {
        let name = name.to_string();
        Fault { name, part: None, kind, words, action, is_whole: false, hits_primary: false }
    }

    /// The names of what it is about: a node and its part, or one or two regions.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.name.split('|').chain(self.part.as_deref())
    }

    /// The part of a design that it takes away as a whole, if it does.
    pub fn whole_part(&self) -> Option<&str> {
        self.part.as_deref().filter(|_| self.is_whole)
    }
}

/// The faults that can happen to a run now.
pub fn all(trial: &Trial) -> Vec<Fault> {
    let mut faults = match trial.design {
        Some(_) => of_parts(&*trial.run),
        None => of_servers(trial),
    };
    faults.extend(of_regions(&*trial.run));
    faults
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
        let (part, first) = (&stack.name, faults.len());
        for node in one_of_each(run, &stack.nodes, &regions, &busy) {
            let name = cast.name(node).to_string();
            let who = format!("{name}{}", about(run, node, &peers, &regions));
            let target = Target::Role(name.clone());
            let crash =
                Fault::new("node", &name, format!("{who} crashes"), Action::Crash(target.clone()));
            let (is_whole, hits_primary) = (peers.len() == 1, is_primary(run, node));
            faults.push(Fault { is_whole, hits_primary, ..crash });
            if !is_whole && has_work(run, node) {
                faults.push(Fault { hits_primary, ..slow(&name, &who, target) });
            }
        }
        if peers.len() > 1 && stacks[place + 1..].iter().all(|later| later.name != *part) {
            let words = match peers.len() {
                2 => format!("Both nodes of {part} crash"),
                count => format!("All {count} nodes of {part} crash"),
            };
            let crash = Fault::new("part", part, words, Action::Crash(Target::Role(part.clone())));
            faults.push(Fault { is_whole: true, ..crash });
        }
        faults[first..].iter_mut().for_each(|fault| fault.part = Some(part.clone()));
    }
    faults
}

fn of_servers(trial: &Trial) -> Vec<Fault> {
    let (run, users) = (&*trial.run, trial.scenario.entry.entrance);
    let (names, cast, regions) = (run.names(), run.cast(), run.setup().regions());
    let servers: Vec<NodeId> =
        names.servers().filter(|it| Some(*it) != users && run.node(*it).up).collect();
    let mut typical = one_of_each(run, &servers, &regions, &|_| 0);
    let crashing = if names.servers <= EACH_SERVER { &servers } else { &typical };
    let who = |node| format!("{}{}", cast.name(node), about(run, node, &servers, &regions));
    let crash = |node: &NodeId| {
        let (words, action) =
            (format!("{} crashes", who(*node)), Action::Crash(Target::Node(*node)));
        Fault::new("node", &names.name(*node), words, action)
    };
    let mut faults = Vec::from_iter(crashing.iter().map(crash));
    typical.retain(|node| servers.len() > 1 && has_work(run, *node));
    faults.extend(typical.iter().map(|it| slow(&names.name(*it), &who(*it), Target::Node(*it))));
    faults
}

fn slow(name: &str, who: &str, target: Target) -> Fault {
    let words = format!("{who} is {SLOWDOWN} times slower");
    Fault::new("slow", name, words, Action::Slow(target, Slowdown::times(SLOWDOWN)))
}

/// Returns true if the work of a node takes time. Any other would be slow by an arbitrary measure.
fn has_work(run: &dyn Session, node: NodeId) -> bool {
    run.truth().and_then(|it| it.usage(node)).is_some()
}

fn is_primary(run: &dyn Session, node: NodeId) -> bool {
    !run.names().is_client(node) && run.node(node).view.role == "primary"
}

fn of_regions(run: &dyn Session) -> Vec<Fault> {
    let (names, mut regions, mut faults) = (run.names(), run.setup().regions(), Vec::new());
    regions.retain(|it| !it.nodes.is_empty());
    for region in &regions {
        let (name, hits_primary) =
            (&region.name, region.nodes.iter().any(|it| is_primary(run, *it)));
        let mut add = |kind, words, action| {
            faults.push(Fault { hits_primary, ..Fault::new(kind, name, words, action) })
        };
        let clients = region.nodes.iter().filter(|it| names.is_client(**it)).count();
        if clients < region.nodes.len() {
            add("region_crashed", format!("{name} crashes"), Action::Crash(region.target()));
        }
        let with = if clients > 0 { " with its clients" } else { "" };
        add("region_cut_off", format!("{name} is cut off{with}"), Action::Isolate(region.target()));
    }
    for (place, one) in regions.iter().enumerate() {
        for other in &regions[place + 1..] {
            let words = format!("The link between {} and {} is cut", one.name, other.name);
            let action = Action::Partition(vec![vec![one.target()], vec![other.target()]]);
            faults.push(Fault::new("link", &format!("{}|{}", one.name, other.name), words, action));
        }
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
