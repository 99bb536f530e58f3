//! The actions that the page suggests at a moment.

use super::choices::{self, Choice, KEPT, LOST, List, shortcuts};
use super::scene::{Scene, SharedNode};
use interleave_model::types::NodeId;
use interleave_sim::action::{Action, Target};
use interleave_sim::info::RoleInfo;
use interleave_sim::session::{LinkSnapshot, Session};

const HEALED: &str = "All links work again.";

/// Returns whether a link loses or holds its messages.
fn is_cut(scene: &Scene) -> bool {
    let shut = |link: &LinkSnapshot| link.cut || link.held;
    scene.links.iter().any(|link| shut(&link.there) || shut(&link.back))
}

/// Suggests actions for the current moment, the most instructive first.
#[inline(never)]
pub fn suggestions(scene: &Scene, session: &dyn Session) -> Vec<Choice> {
    suggest(scene, first_shortcuts(scene, session))
}

/// Puts the faults that suit the moment around some requests or commands.
pub fn suggest(scene: &Scene, mut shortcuts: Vec<Choice>) -> Vec<Choice> {
    let mut list = List::default();
    if scene.locked {
        return list.0;
    }
    let authority =
        scene.info.roles.iter().find(|role| role.tone == interleave_model::view::Tone::Leading);
    if let Some(beside) = &scene.beside {
        return suggestions_for_pair(scene, beside, authority, shortcuts);
    }
    // In protocols without leaders and clients, commands to servers are the most instructive.
    let commands_first = authority.is_none() && scene.names.clients == 0;
    if commands_first {
        list.0.append(&mut shortcuts);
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
                let (verb, doc, action) = choices::power(snapshot);
                list.act(&format!("{verb} {}", scene.cast.name(snapshot.id)), doc, "", action);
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
        Some(role) => {
            newest.map(|snapshot| (snapshot, format!("Crash the {}", role.id.replace('_', " "))))
        }
        None => first
            .filter(|_| alive > 1 && !scene.info.roles.is_empty())
            .map(|snapshot| (snapshot, format!("Crash {}", scene.cast.name(snapshot.id)))),
    };
    if let Some((snapshot, label)) = victim {
        // The line of a role still fits after the author has changed the seed.
        let role = authority.filter(|role| role.id != role.plural && scene.beside.is_none());
        let target = role.map_or(Target::Node(snapshot.id), |role| Target::Role(role.id.into()));
        list.act(&label, LOST, "", Action::Crash(target));
    }
    if !commands_first {
        list.0.append(&mut shortcuts);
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
    mut shortcuts: Vec<Choice>,
) -> Vec<Choice> {
    let mut list = List::default();
    let cut = is_cut(scene) || is_cut(beside);
    if cut {
        list.act("Heal the network", HEALED, "", Action::Heal);
    }
    if scene.nodes.iter().chain(&beside.nodes).any(|snapshot| !snapshot.up && !snapshot.is_absent())
    {
        list.act("Restart all", KEPT, "", Action::Restart(Target::All));
    }
    let is_held = |scene: &Scene, role: &RoleInfo| {
        scene.nodes.iter().any(|node| node.up && node.view.role == role.id)
    };
    let role = authority.filter(|role| is_held(scene, role) && is_held(beside, role));
    if let Some(role) = role {
        let target = Target::Role(role.id.to_string());
        list.act(
            &format!("Crash each {}", role.id.replace('_', " ")),
            LOST,
            "",
            Action::Crash(target),
        );
    }
    list.0.append(&mut shortcuts);
    if let Some(role) = role.filter(|_| !cut) {
        let target = Target::Role(role.id.to_string());
        let doc = "The node is cut off from all others.";
        list.act(
            &format!("Cut off each {}", role.id.replace('_', " ")),
            doc,
            "",
            Action::Isolate(target),
        );
    }
    list.0
}

/// A request of the first client, or else two commands of the first server that has any.
fn first_shortcuts(scene: &Scene, session: &dyn Session) -> Vec<Choice> {
    let nodes = scene.names.clients().chain(scene.names.servers());
    let mut offers = nodes.map(|node| (node, shortcuts(scene, session, node)));
    let Some((node, mut list)) = offers.find(|(_, list)| !list.is_empty()) else {
        return Vec::new();
    };
    list.truncate(if scene.names.is_client(node) { 1 } else { 2 });
    list.iter_mut().for_each(|it| it.label = format!("{}: {}", scene.cast.name(node), it.label));
    list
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
