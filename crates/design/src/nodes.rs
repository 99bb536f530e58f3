//! Gives the parts their nodes, and these their names, groups and regions.
//!
//! Two runs side by side have the same nodes. So each name of a part gets room for the larger of its
//! two forms, and a run leaves the nodes that it does not need unused.

use super::model::{Blueprint, CONTROL, Part};
use super::problem::{Line, Problem};
use super::read::read;
use super::settings::{IN, NODES_MAX};
use interleave_model::types::NodeId;
use interleave_sim::region::same_name;
use interleave_sim::session::Setup;

/// A design in the form of a setup.
pub struct Composition {
    /// The number of nodes.
    pub servers: u32,
    /// The entries of [`Setup::given`], each with the number of its line.
    pub given: Vec<(u32, NodeId, Vec<String>)>,
}

/// The nodes that a name has in all runs.
struct Room {
    name: String,
    line: u32,
    first: u32,
    shards: u32,
    copies: u32,
}

impl Room {
    fn node(&self, shard: u32, copy: u32) -> NodeId {
        NodeId(self.first + shard * self.copies + copy)
    }

    /// The nodes of a part with so many shards and copies.
    fn nodes(&self, shards: u32, copies: u32) -> impl Iterator<Item = NodeId> {
        (0..shards).flat_map(move |shard| (0..copies).map(move |copy| self.node(shard, copy)))
    }

    /// The name of a node with its number: `App-2`, `Orders-B1`.
    fn numbered(&self, node: NodeId) -> String {
        let (shard, copy) =
            ((node.0 - self.first) / self.copies, (node.0 - self.first) % self.copies);
        match self.shards {
            1 => format!("{}-{}", self.name, copy + 1),
            _ => format!("{}-{}{}", self.name, char::from(b'A' + shard as u8), copy + 1),
        }
    }
}

/// Checks the designs of all runs, and returns that of one. `regions` are those of the text.
pub fn compose(
    runs: &[Vec<Line>],
    run: usize,
    regions: &[String],
) -> Result<Composition, Vec<Problem>> {
    let designs = runs.iter().map(|lines| read(lines)).collect::<Result<Vec<_>, _>>()?;
    let rooms = rooms(&designs, regions).map_err(|problem| vec![problem])?;

    let mut given = Vec::new();
    for (place, room) in rooms.iter().enumerate() {
        let mut give = |node, word: &str, name: &str| {
            given.push((room.line, node, vec![word.to_string(), name.to_string()]));
        };
        let design = &designs[run];
        let part =
            design.find(&room.name).or((place == 0).then_some(0)).map(|it| &design.parts[it]);
        let name = part.map_or(&room.name, |part| &part.name);
        for node in room.nodes(room.shards, room.copies) {
            if room.shards * room.copies > 1 {
                give(node, Setup::NAME, &room.numbered(node));
            } else {
                give(node, Setup::NAME, name);
                // A line about the first replica stays valid when the others are removed.
                give(node, Setup::GROUP, &room.numbered(node));
            }
        }
        let (shards, copies) = part.map_or((room.shards, room.copies), |it| (it.shards, it.copies));
        for (place, node) in room.nodes(shards, copies).enumerate() {
            give(node, Setup::GROUP, name);
            if let Some(wanted) = part.and_then(|part| part.region(place)) {
                let region = regions.iter().find(|it| same_name(it, wanted));
                let region =
                    region.ok_or_else(|| vec![no_region(&runs[run], room, wanted, regions)]);
                give(node, Setup::REGION, region?);
            }
        }
    }
    given.extend(runs[run].iter().map(|line| (line.number, NodeId(0), line.words.clone())));
    let servers = rooms.iter().map(|room| room.shards * room.copies).sum();
    Ok(Composition { servers, given })
}

fn no_region(lines: &[Line], room: &Room, wanted: &str, regions: &[String]) -> Problem {
    let is_part = |line: &&Line| {
        !matches!(&*line.words[0], "call" | "request") && same_name(&line.words[1], &room.name)
    };
    let line = lines.iter().find(is_part);
    let is_setting = |word: &String| word.to_ascii_lowercase().starts_with("in=");
    let word = line.and_then(|line| line.words.iter().position(is_setting)).unwrap_or(1);
    let message = format!("{} cannot be in `{wanted}`: there is no such region", room.name);
    let problem = Problem::new(line.map_or(room.line, |line| line.number), word, message);
    let problem = problem.expected(format!("a line `region {wanted}`")).offering(regions);
    Problem { skip: IN.name.len() + 1, ..problem }
}

/// The rooms in the order of their nodes: the users, the other parts, and the control.
fn rooms(designs: &[Blueprint], regions: &[String]) -> Result<Vec<Room>, Problem> {
    let parts = || designs.iter().flat_map(|design| design.parts.iter().enumerate());
    let controlled = parts().map(|(_, part)| part).find(|part| part.is_controlled());
    let control = u32::from(controlled.is_some());

    let mut rooms: Vec<Room> = Vec::new();
    for (index, &Part { ref name, line, shards, copies, .. }) in parts() {
        let known = rooms.iter().position(|room| same_name(&room.name, name));
        if !rooms.is_empty() && (index == 0) != (known == Some(0)) {
            let problem = Problem::new(line, 1, "the users have different names in the two runs");
            return Err(problem.expected(format!("`users {}`", rooms[0].name)));
        }
        match known.map(|place| &mut rooms[place]) {
            Some(room) => {
                (room.shards, room.copies) = (room.shards.max(shards), room.copies.max(copies))
            }
            None => rooms.push(Room { name: name.clone(), line, first: 0, shards, copies }),
        }
    }
    let total = control + rooms.iter().map(|room| room.shards * room.copies).sum::<u32>();
    if let Some(largest) = rooms.iter().max_by_key(|it| it.shards * it.copies)
        && total > NODES_MAX
    {
        let Room { name, line, shards, copies, .. } = largest;
        let message =
            format!("with the {} of {name}, the design has {total} nodes", shards * copies);
        return Err(Problem::new(*line, 1, message).expected(format!("at most {NODES_MAX}")));
    }
    if let Some(&Part { line, .. }) = controlled {
        rooms.push(Room { name: CONTROL.to_string(), line, first: 0, shards: 1, copies: 1 });
    }

    let mut next = 0;
    for room in &mut rooms {
        room.first = next;
        next += room.shards * room.copies;
    }
    check_names(&rooms, regions)?;
    Ok(rooms)
}

/// Checks that no part has the name of a region or of another part's replica.
fn check_names(rooms: &[Room], regions: &[String]) -> Result<(), Problem> {
    let replicas =
        rooms.iter().flat_map(|it| it.nodes(it.shards, it.copies).map(|node| it.numbered(node)));
    let taken: Vec<String> = replicas.chain(regions.iter().cloned()).collect();
    match rooms.iter().find(|room| taken.iter().any(|name| same_name(name, &room.name))) {
        Some(Room { name, line, .. }) => {
            let message = format!("{name} is already the name of a region or a replica");
            Err(Problem::new(*line, 1, message).expected("a name of its own"))
        }
        None => Ok(()),
    }
}

/// Finds the nodes of each part in the groups that [`compose`] has made.
pub fn place(blueprint: &mut Blueprint, setup: &Setup) -> Result<(), Problem> {
    let mut is_free = vec![true; setup.params.servers.min(NODES_MAX) as usize];
    let mut take = |name: &str, count: u32, line: u32| {
        let members = setup.groups().filter(|(group, _)| same_name(group, name));
        let is_new = |node: &NodeId| is_free.get_mut(node.index()).is_some_and(std::mem::take);
        let nodes: Vec<NodeId> = members.map(|(_, node)| node).filter(is_new).collect();
        let wrong =
            || Problem::new(line, 1, format!("the group of {name} lacks its {count} nodes"));
        (nodes.len() == count as usize).then_some(nodes).ok_or_else(wrong)
    };
    for part in &mut blueprint.parts[1..] {
        part.nodes = take(&part.name, part.nodes_in_all(), part.line)?;
    }
    if let Some(part) = blueprint.parts.iter().find(|part| part.is_controlled()) {
        blueprint.control = take(CONTROL, 1, part.line)?.pop();
    }
    if is_free.first() != Some(&true) {
        return Err(Problem::new(blueprint.parts[0].line, 1, "the first node is the users'"));
    }
    blueprint.parts[0].nodes = vec![NodeId(0)];
    Ok(())
}
