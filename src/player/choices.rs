//! The actions on a node, a link or a message. The inspector's buttons, the menu on the stage and
//! the keys all use this list, so that they offer the same actions.

use super::command::Command;
use super::form::{FormCommand, Subject};
use super::scene::{LinkPair, Scene, Selection, SharedNode};
use super::stage::{self, PendingCommand};
use crate::sim::action::{Action, Delay, Direction, LinkChange, MessageRef, Target};
use crate::sim::command::example;
use crate::sim::info::{ArgKind, RoleInfo};
use crate::sim::session::LinkSnapshot;
use crate::types::{MessageName, NodeId};

/// An action that the user can choose.
#[derive(Clone, Debug)]
pub struct Choice {
    /// The text of the button.
    pub label: String,
    /// Its effect, in a sentence.
    pub doc: &'static str,
    /// The key, if there is one. It is the same for all kinds of selections.
    pub key: Option<&'static str>,
    /// The command.
    pub command: Command,
}

/// How long a delayed message is delayed, in microseconds.
pub const DELAY_BY: u64 = 50_000;

/// A list of choices.
#[derive(Default)]
struct List(Vec<Choice>);

impl List {
    #[inline(never)]
    fn add(&mut self, label: &str, doc: &'static str, key: &'static str, command: Command) {
        let key = Some(key).filter(|key| !key.is_empty());
        self.0.push(Choice { label: label.to_string(), doc, key, command });
    }

    /// Adds an action on the run.
    #[inline(never)]
    fn act(&mut self, label: &str, doc: &'static str, key: &'static str, action: Action) {
        self.add(label, doc, key, Command::Act(action));
    }

    /// Adds a choice that opens a form. Its label ends with three dots.
    #[inline(never)]
    fn form(&mut self, label: &str, doc: &'static str, key: &'static str, subject: Subject) {
        self.add(label, doc, key, Command::Form(FormCommand::Open(subject)));
    }
}

/// All actions on the selection.
pub fn choices(scene: &Scene, what: Selection) -> Vec<Choice> {
    let mut list = List::default();
    if scene.locked {
        // Actions on the view do not change the run.
        return match what {
            Selection::Node(node) => {
                move_to(&mut list, node);
                list.0
            }
            _ => Vec::new(),
        };
    }
    match what {
        Selection::Node(node) => {
            if let Some(snapshot) = scene.node(node) {
                for_node(&mut list, scene, snapshot);
            }
        }
        Selection::Link(a, b) => {
            if let Some(link) = scene.link(a, b) {
                for_link(&mut list, link);
            }
        }
        Selection::Message(name) => {
            if scene.flights.iter().any(|flight| flight.name == name) {
                for_message(&mut list, name);
            }
        }
    }
    list.0
}

fn move_to(list: &mut List, node: NodeId) {
    let doc = "Moves the node to another place on the stage. The run does not change.";
    list.add("Move to…", doc, "J", Command::Stage(stage::StageCommand::StartMove(node)));
}

const LOST: &str =
    "The node loses everything that is not on stable storage. Messages to it are lost.";
const HEALED: &str = "All links work again.";
const KEPT: &str = "The node starts again with what is on its stable storage.";

#[inline(never)]
fn for_node(list: &mut List, scene: &Scene, snapshot: &SharedNode) {
    let node = snapshot.id;
    let target = || Target::Node(node);
    if !snapshot.client {
        let (label, doc, action) = match snapshot.up {
            true => ("Crash", LOST, Action::Crash(target())),
            false => ("Restart", KEPT, Action::Restart(target())),
        };
        list.act(label, doc, "C", action);
    }
    if !snapshot.client && snapshot.up && !snapshot.paused {
        server_commands(list, scene, node);
    }
    if snapshot.up {
        let (label, doc, action) = match snapshot.paused {
            true => (
                "Resume",
                "The node continues, and handles the timers and messages that waited.",
                Action::Resume(target()),
            ),
            false => (
                "Pause",
                "The node stops, as in a long garbage collection. Timers and messages wait.",
                Action::Pause { target: target(), length: None },
            ),
        };
        list.act(label, doc, "Z", action);
    }
    if isolated(scene, node) {
        let command = Command::ActAll(reconnect(scene, node));
        list.add("Reconnect", "All links of the node work again.", "I", command);
    } else {
        list.act("Isolate", "All links of the node are cut.", "I", Action::Isolate(target()));
    }
    if snapshot.up {
        for timer in &snapshot.timers {
            let action = Action::Fire { target: target(), timer: timer.name.to_string() };
            let key = if timer.name == snapshot.timers[0].name { "T" } else { "" };
            let doc = "The timer fires now.";
            list.act(&format!("Fire {} timer", timer.name), doc, key, action);
        }
        if !snapshot.paused {
            let doc = "The node stops for a time that you choose. Timers and messages wait.";
            list.form("Pause for…", doc, "", Subject::Pause(node));
        }
    }
    let doc =
        "Makes the clock of the node wrong, too fast or too slow. Its timers follow the clock.";
    list.form("Clock…", doc, "E", Subject::Clock(node));
    if snapshot.client {
        let mut free = "O";
        for (place, op) in scene.service.ops.iter().enumerate() {
            // The first operation that writes gets the key.
            let key = if op.args.len() == 2 { std::mem::take(&mut free) } else { "" };
            list.form(&format!("Ask: {}…", op.name), op.doc, key, Subject::Request(node, place));
        }
    }
    move_to(list, node);
}

/// Adds the protocol's commands for a server: those without arguments, those with a node that the
/// user points at, and those with a form.
fn server_commands(list: &mut List, scene: &Scene, node: NodeId) {
    let mut free = "O";
    for (place, command) in scene.info.commands.iter().enumerate() {
        if command.args.is_empty() {
            let (target, words) = (Target::Node(node), vec![command.id.to_string()]);
            list.act(command.id, command.doc, "", Action::Command { target, words });
            continue;
        }
        let label = format!("{}…", command.id);
        // The first command with an argument gets the key.
        let key = std::mem::take(&mut free);
        match PendingCommand::new(node, command, scene.names) {
            Some(pending) => {
                let change = Command::Stage(stage::StageCommand::PickNode(pending));
                list.add(&label, command.doc, key, change);
            }
            None => list.form(&label, command.doc, key, Subject::Command(node, place)),
        }
    }
}

/// Returns true if every link between a node and the servers is cut.
pub fn isolated(scene: &Scene, node: NodeId) -> bool {
    let servers = scene.names.servers;
    let mut own = scene.links.iter().filter(|link| {
        (link.a == node && link.b.0 < servers) || (link.b == node && link.a.0 < servers)
    });
    let any = scene.names.all().any(|other| other != node);
    any && own.all(|link| link.there.cut && link.back.cut)
}

fn reconnect(scene: &Scene, node: NodeId) -> Vec<Action> {
    let links = scene.links.iter().filter(|link| link.a == node || link.b == node);
    let cut = links.filter(|link| link.there.cut || link.back.cut);
    cut.map(|link| {
        let (a, b) = (Target::Node(link.a), Target::Node(link.b));
        Action::Release(a, b, Direction::BothWays)
    })
    .collect()
}

#[inline(never)]
fn for_link(list: &mut List, link: &LinkPair) {
    let way = Direction::BothWays;
    let (a, b) = (|| Target::Node(link.a), || Target::Node(link.b));
    let (label, doc, action): (_, _, LinkAction) = match link.there.cut && link.back.cut {
        true => ("Restore", "Messages arrive again, both ways.", Action::Release),
        false => ("Cut", "Messages on the link are lost, both ways.", Action::Cut),
    };
    list.act(label, doc, "X", action(a(), b(), way));
    let (label, doc, action): (_, _, LinkAction) = match link.there.held && link.back.held {
        true => ("Release", "Messages that waited are sent on, both ways.", Action::Release),
        false => ("Hold", "Messages wait until the link is released, both ways.", Action::Hold),
    };
    list.act(label, doc, "H", action(a(), b(), way));
    conditions(list, link.a, link.b, way);
    let doc = "Sets delay, loss, duplicates and order to exact values, both ways.";
    list.form("Exactly…", doc, "E", Subject::Link(link.a, link.b, way));
}

/// Adds the actions on one direction of a link.
#[inline(never)]
pub fn this_way(from: NodeId, to: NodeId, link: &LinkSnapshot) -> Vec<Choice> {
    let way = Direction::OneWay;
    let (a, b) = (|| Target::Node(from), || Target::Node(to));
    let mut list = List::default();
    let (label, doc, action): (_, _, LinkAction) = match link.cut {
        true => ("Restore this way", "Messages arrive again, this way.", Action::Release),
        false => ("Cut this way", "Messages this way are lost.", Action::Cut),
    };
    list.act(label, doc, "", action(a(), b(), way));
    let (label, doc, action): (_, _, LinkAction) = match link.held {
        true => ("Release this way", "Messages that waited are sent on.", Action::Release),
        false => {
            ("Hold this way", "Messages this way wait until the link is released.", Action::Hold)
        }
    };
    list.act(label, doc, "", action(a(), b(), way));
    conditions(&mut list, from, to, way);
    let doc = "Sets delay, loss, duplicates and order to exact values, this way.";
    list.form("Exactly, this way…", doc, "", Subject::Link(from, to, way));
    list.0
}

/// Creates an action that closes a link or opens it again.
type LinkAction = fn(Target, Target, Direction) -> Action;

/// Adds choices of network conditions for a link, in one direction or in both.
#[inline(never)]
fn conditions(list: &mut List, a: NodeId, b: NodeId, way: Direction) {
    let unchanged = LinkChange::default();
    let slow = Delay::Uniform { lo: 150_000, hi: 250_000 };
    let good = Delay::Uniform { lo: 5_000, hi: 20_000 };
    let kinds = [
        ("Slow", "Messages take 150 to 250 ms.", LinkChange { delay: Some(slow), ..unchanged }),
        (
            "Lossy",
            "Half of the messages are lost.",
            LinkChange { loss_ppm: Some(500_000), ..unchanged },
        ),
        (
            "Good",
            "Messages take 5 to 20 ms, and none is lost.",
            LinkChange { delay: Some(good), loss_ppm: Some(0), duplicate_ppm: Some(0), fifo: None },
        ),
    ];
    let tail = if way == Direction::OneWay { " this way" } else { "" };
    for (label, doc, change) in kinds {
        let action = Action::Link(Target::Node(a), Target::Node(b), way, change);
        list.act(&format!("{label}{tail}"), doc, "", action);
    }
}

#[inline(never)]
fn for_message(list: &mut List, name: MessageName) {
    let named = || MessageRef::Named(name);
    list.act("Deliver now", "The message arrives now.", "V", Action::Deliver(named()));
    list.act("Drop", "The message is lost.", "D", Action::Drop(named()));
    let doc = "Sends a copy, which may arrive earlier or later than the original.";
    list.act("Duplicate", doc, "U", Action::Duplicate(named()));
    list.act(
        "Delay 50 ms",
        "The message takes 50 ms longer.",
        "W",
        Action::Delay(named(), DELAY_BY),
    );
    list.form(
        "Delay by…",
        "The message takes longer, by a time that you choose.",
        "E",
        Subject::Delay(name),
    );
}

/// Returns whether a link loses or holds its messages.
fn is_cut(scene: &Scene) -> bool {
    let shut = |link: &LinkSnapshot| link.cut || link.held;
    scene.links.iter().any(|link| shut(&link.there) || shut(&link.back))
}

/// Suggests actions for the current moment, the most instructive first.
#[inline(never)]
pub fn suggestions(scene: &Scene) -> Vec<Choice> {
    let mut list = List::default();
    if scene.locked {
        return list.0;
    }
    let authority = scene.info.roles.iter().find(|role| role.tone == crate::view::Tone::Leading);
    if let Some(beside) = &scene.beside {
        return suggestions_for_pair(scene, beside, authority);
    }
    // In protocols without leaders and clients, commands to servers are the most instructive.
    let commands_first = authority.is_none() && scene.names.clients == 0;
    if commands_first {
        suggest_commands(&mut list, scene);
    }
    let cut = is_cut(scene);
    if cut {
        list.act("Heal the network", HEALED, "", Action::Heal);
    }
    let mut newest: Option<&SharedNode> = None;
    let mut first: Option<&SharedNode> = None;
    let (mut alive, mut down) = (0, 0);
    for snapshot in scene.nodes.iter().filter(|snapshot| !snapshot.client) {
        if !snapshot.up {
            down += 1;
            if down <= 2 {
                let action = Action::Restart(Target::Node(snapshot.id));
                list.act(&format!("Restart {}", snapshot.name), KEPT, "", action);
            }
            continue;
        }
        alive += 1;
        first = first.or(Some(snapshot));
        let leads = authority.is_some_and(|role| role.id == snapshot.view.role);
        if leads && newest.is_none_or(|best| snapshot.view.generation > best.view.generation) {
            newest = Some(snapshot);
        }
    }
    // Crashing the leader is the most instructive. Without such a role, any server will do.
    let victim = match authority {
        Some(role) => newest.map(|snapshot| (snapshot, format!("Crash the {}", role.id))),
        None => first
            .filter(|_| alive > 1 && !scene.info.roles.is_empty())
            .map(|snapshot| (snapshot, format!("Crash {}", snapshot.name))),
    };
    if let Some((snapshot, label)) = victim {
        // The line of a role still fits after the author has changed the seed.
        let role = authority.filter(|role| role.id != role.plural && scene.beside.is_none());
        let target = role.map_or(Target::Node(snapshot.id), |role| Target::Role(role.id.into()));
        list.act(&label, LOST, "", Action::Crash(target));
    }
    if !commands_first {
        request(&mut list, scene);
    }
    if !cut && scene.names.servers > 2 {
        let doc = "Cuts off a minority of the servers, including the one that leads.";
        list.act("Split the network", doc, "", minority(scene, newest.map(|snapshot| snapshot.id)));
    }
    list.0
}

/// The same for two runs side by side: actions that both can execute. The runs may have different
/// leaders, so the leader is named by its role.
fn suggestions_for_pair(
    scene: &Scene,
    beside: &Scene,
    authority: Option<&'static RoleInfo>,
) -> Vec<Choice> {
    let mut list = List::default();
    let cut = is_cut(scene) || is_cut(beside);
    if cut {
        list.act("Heal the network", HEALED, "", Action::Heal);
    }
    if scene.nodes.iter().chain(&beside.nodes).any(|snapshot| !snapshot.up) {
        list.act("Restart all", KEPT, "", Action::Restart(Target::All));
    }
    let role = authority.filter(|role| beside.info.roles.iter().any(|other| other.id == role.id));
    if let Some(role) = role {
        let target = Target::Role(role.id.to_string());
        list.act(&format!("Crash each {}", role.id), LOST, "", Action::Crash(target));
    }
    request(&mut list, scene);
    if let Some(role) = role.filter(|_| !cut) {
        let target = Target::Role(role.id.to_string());
        let doc = "The node is cut off from all others.";
        list.act(&format!("Isolate each {}", role.id), doc, "", Action::Isolate(target));
    }
    list.0
}

/// Adds a request of an idle client: the operation with two arguments, which writes something, or
/// else the only operation.
fn request(list: &mut List, scene: &Scene) {
    let ops = scene.service.ops;
    let op = ops.iter().find(|op| op.args.len() == 2).or(ops.first());
    let (Some(client), Some(op)) = (scene.names.clients().next(), op) else {
        return suggest_commands(list, scene);
    };
    let mut words = vec![op.name.to_string()];
    if op.args.len() == 2 {
        words.push("x".to_string());
    }
    words.push((scene.calls + 1).to_string());
    let label = format!("{}: {}", scene.name(client), words.join(" "));
    list.act(&label, op.doc, "", Action::Request { client, op: words });
}

/// Adds a command to a server, for protocols without clients.
fn suggest_commands(list: &mut List, scene: &Scene) {
    let up = scene.nodes.iter().find(|snapshot| snapshot.up && !snapshot.paused);
    let Some(node) = up.map(|snapshot| snapshot.id) else { return };
    for command in scene.info.commands.iter().take(2) {
        if scene.names.servers < 2 && command.args.iter().any(|arg| arg.kind == ArgKind::Other) {
            continue;
        }
        let mut words = vec![command.id.to_string()];
        words.extend(command.args.iter().map(|arg| example(arg.kind, scene.names, node)));
        let label = format!("{}: {}", scene.name(node), words.join(" "));
        list.act(&label, command.doc, "", Action::Command { target: Target::Node(node), words });
    }
}

/// A partition that leaves a node and its neighbour on the smaller side.
fn minority(scene: &Scene, with: Option<NodeId>) -> Action {
    let count = scene.names.servers;
    let size = (count - 1) / 2;
    let start = with.map_or(0, |node| node.0);
    let small: Vec<u32> = (0..size.max(1)).map(|step| (start + step) % count).collect();
    let side = |inside: bool| -> Vec<Target> {
        let nodes = (0..count).filter(|node| small.contains(node) == inside);
        nodes.map(|node| Target::Node(NodeId(node))).collect()
    };
    Action::Partition(vec![side(true), side(false)])
}
