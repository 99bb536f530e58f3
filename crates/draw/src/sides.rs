//! The sides of a partition. They are derived from the cut links, so a partition made link by link
//! has the same.

use super::scene::{LinkPair, Scene};
use interleave_model::types::NodeId;

/// The side of each node; none for a client that reaches more than one of them.
pub type Sides = Vec<Option<u32>>;

/// The sides that the cut links make; none if every server can reach every other.
pub fn sides(scene: &Scene) -> Option<Sides> {
    scene.split().then(|| reached(scene))
}

/// The same, with a further side for each client that reaches no server.
pub fn islands(scene: &Scene) -> Option<Sides> {
    if !scene.links.iter().any(is_severed) {
        return None;
    }
    let mut sides = reached(scene);
    let mut last = scene.sides.iter().copied().max().unwrap_or(0);
    for client in scene.names.clients() {
        if scene.links.iter().filter(|link| link.b == client).all(is_severed) {
            last += 1;
            sides[client.index()] = Some(last);
        }
    }
    (last > 0).then_some(sides)
}

/// Whether a link is cut and its ends are on different sides.
pub fn separates(sides: &Sides, link: &LinkPair) -> bool {
    let side = |node: NodeId| sides.get(node.index()).copied().flatten();
    is_severed(link) && side(link.a).zip(side(link.b)).is_some_and(|(a, b)| a != b)
}

fn is_severed(link: &LinkPair) -> bool {
    link.there.cut && link.back.cut
}

/// The side of each server, and the one side that each client reaches.
fn reached(scene: &Scene) -> Sides {
    let servers = scene.sides.iter().copied().map(Some);
    let clients = scene.names.clients().map(|client| {
        let open = scene.links.iter().filter(|link| link.b == client && !is_severed(link));
        let mut reached = open.map(|link| scene.sides[link.a.index()]);
        let first = reached.next()?;
        reached.all(|side| side == first).then_some(first)
    });
    servers.chain(clients).collect()
}

/// The nodes of each side, in the order of the sides.
pub fn members(sides: &Sides) -> Vec<Vec<NodeId>> {
    let mut members: Vec<Vec<NodeId>> = Vec::new();
    for (node, side) in sides.iter().enumerate() {
        let Some(side) = side else { continue };
        while members.len() <= *side as usize {
            members.push(Vec::new());
        }
        members[*side as usize].push(NodeId(node as u32));
    }
    members
}
