//! The actions on a region.

use super::List;
use crate::command::Command;
use crate::scene::{LinkPair, Scene};
use interleave_sim::action::{Action, Direction, Target};
use interleave_sim::region::{Region, place_of};

/// Adds the actions that apply to a region now.
pub(super) fn for_region(list: &mut List, scene: &Scene, region: &Region) {
    if scene.is_cut_off(region) {
        let command = Command::ActAll(reconnect_region(scene, region));
        list.add("Reconnect", "The links out of the region work again.", "I", command);
    } else if scene.links.iter().any(|link| link.leaves(region)) {
        let doc = "All links out of the region are cut. Those inside it still work.";
        list.act("Cut off", doc, "I", Action::Isolate(region.target()));
    }

    let nodes = region.nodes.iter().filter_map(|node| scene.node(*node));
    let servers = nodes.filter(|node| !node.client && !node.is_absent());
    let runs = servers.clone().any(|server| server.up);
    if runs {
        list.act("Crash", "All servers of the region crash.", "C", Action::Crash(region.target()));
    }
    if servers.clone().any(|server| !server.up) {
        let doc = "The crashed servers of the region start again from stable storage.";
        list.act("Restart", doc, if runs { "" } else { "C" }, Action::Restart(region.target()));
    }
}

/// The fewest actions that restore the links out of a region, and leave all other faults alone.
fn reconnect_region(scene: &Scene, region: &Region) -> Vec<Action> {
    let is_closed = |link: &&LinkPair| [link.there, link.back].iter().any(|it| it.cut || it.held);
    if scene.links.iter().filter(is_closed).all(|link| link.leaves(region)) {
        return vec![Action::Heal];
    }

    // Another region that is cut off stays so, unless there is no third party.
    let mut all = Vec::new();
    let mut connected = Vec::new();
    for node in scene.names.all().filter(|node| !region.nodes.contains(node)) {
        let other = place_of(&scene.regions, node).map(|place| &scene.regions[place]);
        let target = other.map_or(Target::Node(node), Region::target);
        let action = Action::Release(region.target(), target, Direction::BothWays);
        if !all.contains(&action) {
            connected.extend(other.is_none_or(|it| !scene.is_cut_off(it)).then(|| action.clone()));
            all.push(action);
        }
    }
    if connected.is_empty() { all } else { connected }
}
