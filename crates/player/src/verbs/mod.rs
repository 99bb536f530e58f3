//! The verbs under the stage: what the system is for, a crash, and a partition.
//!
//! A run has the same number of verbs at every moment, so that no button moves under the user's finger.

mod split;

use super::choices::{Choice, KEPT, LOST, shortcuts};
use super::command::Command;
use super::scene::{Scene, SharedNode};
use interleave_catalog as catalog;
use interleave_draw::network::Layout;
use interleave_model::spec::title;
use interleave_model::types::NodeId;
use interleave_model::view::Tone;
use interleave_sim::action::{Action, Target};
use interleave_sim::command;
use interleave_sim::info::{ArgKind, CommandInfo, StagePart};
use interleave_sim::load::Load;
use interleave_sim::session::{Outcome, Session};

/// The most verbs of a run.
pub const MOST: usize = 5;
/// How many requests or commands become verbs if the protocol names none.
const UNNAMED: usize = 2;

/// A button under the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Verb {
    /// `Crash`.
    pub label: String,
    /// What follows where there is room: `the leader`.
    pub object: String,
    /// Its effect, in a sentence.
    pub doc: &'static str,
    /// `None` while there is nothing that it could do.
    pub action: Option<Action>,
}

impl Verb {
    fn new(label: &str, doc: &'static str, action: Option<Action>) -> Verb {
        Verb { label: label.to_string(), object: String::new(), doc, action }
    }
}

/// Returns the verbs of a moment. `layout` is that of the stage, if it shows the nodes.
pub fn verbs(scene: &Scene, session: &dyn Session, layout: Option<&Layout>) -> Vec<Verb> {
    if scene.locked || catalog::find(scene.info.id).is_some_and(|it| it.statements.is_some()) {
        return Vec::new();
    }
    let mut verbs = own_verbs(scene, session);
    let (crash, restart) = (crash(scene), restart(scene));
    if verbs.len() + 3 <= MOST {
        verbs.extend([crash, restart]);
    } else {
        verbs.push(if restart.action.is_some() { restart } else { crash });
    }
    if is_cut(scene) {
        verbs.push(Verb::new("Heal", "All links work again.", Some(Action::Heal)));
    } else if scene.nodes.len() > 1 {
        let action = split::action(scene, victim(scene).map(|node| node.id), layout);
        verbs.push(Verb::new("Split", "Cuts the network in two.", Some(action)));
    }
    verbs
}

/// The verbs that the protocol names, or else those for its load, or its first requests or commands.
fn own_verbs(scene: &Scene, session: &dyn Session) -> Vec<Verb> {
    let entry = catalog::find(scene.info.id).filter(|it| it.entrance.is_some() && !scene.manual);
    if let Some(entry) = entry {
        let load = |rate: Option<&u32>| rate.map(|rate| Action::Load(Load::at(*rate)));
        let more = load(entry.rates.iter().find(|rate| **rate > scene.rate));
        let less = load(entry.rates.iter().rfind(|rate| **rate < scene.rate));
        return vec![
            Verb::new("More load", "More requests arrive each second.", more),
            Verb::new("Less load", "Fewer requests arrive each second.", less),
        ];
    }

    let is_command = |word: &str| scene.info.commands.iter().any(|command| command.id == word);
    let has_clients = scene.names.clients > 0;
    if !session.verbs().is_empty() {
        let named = session.verbs().iter().filter(|verb| has_clients || is_command(verb.word));
        return named.map(|verb| named_verb(scene, session, verb)).collect();
    }
    let requests = if has_clients { session.requests("x", 1) } else { Vec::new() };
    let requests = requests.iter().map(|request| &*request.words[0]);
    // A button cannot ask for a word, so the protocol has to suggest one.
    let is_complete = |command: &&CommandInfo| {
        let mut examples = scene.names.servers().flat_map(|server| session.commands(server));
        command.args.iter().all(|arg| !matches!(arg.kind, ArgKind::Word))
            || examples.any(|it| it.words[0] == command.id)
    };
    let words = requests
        .chain(scene.info.commands.iter().take(UNNAMED).filter(is_complete).map(|it| it.id));
    words.take(UNNAMED).map(|word| offered(scene, session, &title(word), word)).collect()
}

fn named_verb(scene: &Scene, session: &dyn Session, verb: &command::Verb) -> Verb {
    let offers = |node: &&SharedNode| {
        node.up && session.commands(node.id).iter().any(|it| it.words[0] == verb.word)
    };
    if verb.spares_last && scene.nodes.iter().filter(offers).count() == 1 {
        return Verb::new(verb.label, "One server has to stay.", None);
    }
    offered(scene, session, verb.label, verb.word)
}

/// The verb for a request or command that begins with `word`. It goes to the first client that is not
/// waiting, or to the servers in turn. All statements of a transaction go to the same client.
fn offered(scene: &Scene, session: &dyn Session, label: &str, word: &str) -> Verb {
    let has_statements = session.promise().info().transactions && session.setup().code().is_none();
    let waits = |client: &NodeId| {
        !has_statements
            && scene.last_call(*client).is_some_and(|call| call.outcome == Outcome::Open)
    };
    let (servers, turn) = (scene.names.servers, session.setup().script.len() as u32);
    let clients = scene.names.clients().filter(|it| !waits(it)).chain(scene.names.clients());
    for node in clients.chain((0..servers).map(|nth| NodeId((turn + nth) % servers))) {
        for Choice { doc, command, .. } in shortcuts(scene, session, node) {
            let Command::Act(action) = command else { continue };
            if let Action::Request { op: words, .. } | Action::Command { words, .. } = &action
                && words[0] == word
            {
                let verb = Verb::new(label, doc, Some(action));
                if has_statements {
                    return Verb { object: format!("as {}", scene.cast.name(node)), ..verb };
                }
                return verb;
            }
        }
    }
    Verb::new(label, "No node can do this now.", None)
}

/// The server whose loss teaches most: the latest leader, or else the last one that has a job.
fn victim(scene: &Scene) -> Option<&SharedNode> {
    let entry = catalog::find(scene.info.id);
    let entrance = entry.and_then(|entry| entry.entrance);
    let services_role = entry.and_then(|entry| entry.workload).map(|it| it.services_role);
    let is_drawn = |node: NodeId| {
        scene.board.stacks.is_empty() || scene.board.stack_of(node).is_some_and(|it| !it.is_minor)
    };
    let servers = scene.nodes.iter().filter(|it| it.up && !it.client);
    let servers = servers.filter(|it| Some(it.id) != entrance && is_drawn(it.id));
    let servers = servers.filter(|it| Some(it.view.role) != services_role);
    // A ring is about its owners, and not about its manager.
    let is_ring = matches!(scene.info.stage, [StagePart::Around(_), ..]);
    servers.max_by_key(|it| {
        let leads = it.view.tone == Tone::Leading && !is_ring;
        (leads, it.view.generation.filter(|_| leads), it.view.tone != Tone::Neutral)
    })
}

fn crash(scene: &Scene) -> Verb {
    let Some(node) = victim(scene) else { return Verb::new("Crash", LOST, None) };
    let role = scene.info.roles.iter().find(|role| role.id == node.view.role);
    let is_shared =
        |id| scene.beside.iter().all(|it| it.nodes.iter().any(|it| it.up && it.view.role == id));
    let leads = scene.info.authority.is_some() && node.view.tone == Tone::Leading;
    // The line of a role still fits after a change of the seed, and in a run beside this one.
    let (object, target) = match role.filter(|it| leads && it.id != it.plural && is_shared(it.id)) {
        Some(role) => (format!("the {}", role.id.replace('_', " ")), Target::Role(role.id.into())),
        None => (scene.cast.name(node.id).to_string(), Target::Node(node.id)),
    };
    Verb { object, ..Verb::new("Crash", LOST, Some(Action::Crash(target))) }
}

fn restart(scene: &Scene) -> Verb {
    let nodes = scene.nodes.iter().chain(scene.beside.iter().flat_map(|it| &it.nodes));
    let mut crashed = nodes.filter(|node| !node.up && !node.is_absent());
    let Some(node) = crashed.next() else { return Verb::new("Restart", KEPT, None) };
    let (object, target) = match scene.beside {
        Some(_) => ("all", Target::All),
        None => (scene.cast.name(node.id), Target::Node(node.id)),
    };
    Verb { object: object.to_string(), ..Verb::new("Restart", KEPT, Some(Action::Restart(target))) }
}

/// Returns true if a link of either run loses or holds its messages.
fn is_cut(scene: &Scene) -> bool {
    let mut ways = scene.links.iter().flat_map(|link| [link.there, link.back]);
    ways.any(|way| way.cut || way.held) || scene.beside.as_deref().is_some_and(is_cut)
}
