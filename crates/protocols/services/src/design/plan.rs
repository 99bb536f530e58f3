//! What follows from a design and never changes in a run: which node is what, and where.

use std::collections::BTreeMap;

use super::nodes::Nodes;
use interleave_blocks::placement::hash;
use interleave_design::{Access, Blueprint, Call, Gap, Kind, Part, WHOLE};
use interleave_model::types::NodeId;
use interleave_sim::region::same_name;

/// A design with the tables that handlers need.
#[derive(Debug)]
pub struct Plan {
    pub blueprint: Blueprint,
    /// The shards of all databases.
    pub shards: Vec<Shard>,
    /// The nodes that report to the control: those that it directs, and their callers.
    pub reporters: Nodes,
    /// The nodes of all queues.
    pub brokers: Nodes,
    /// The connection that each part lacks.
    pub gaps: Vec<Option<Gap>>,
    /// The nodes of each part.
    members: Vec<Nodes>,
    /// The part of each node, and the nodes of its region.
    places: Vec<(Option<usize>, Nodes)>,
    /// It has the entries of all queues.
    written: Written,
    pub uses: interleave_design::Uses,
}

/// A primary with its replicas.
#[derive(Clone, Copy, Debug)]
pub struct Shard {
    pub part: usize,
    pub nodes: Nodes,
    pub first_primary: NodeId,
}

impl Plan {
    pub fn new(blueprint: Blueprint, servers: u32) -> Plan {
        let parts = &blueprint.parts;
        let members: Vec<Nodes> =
            parts.iter().map(|it| it.nodes.iter().copied().collect()).collect();
        let located = || {
            parts.iter().enumerate().flat_map(|(index, part)| {
                let nodes = part.nodes.iter().enumerate();
                nodes.map(move |(place, node)| (*node, index, part.region(place)))
            })
        };
        let mut places = vec![(None, Nodes::ALL); servers as usize];
        for (node, part, region) in located() {
            let is_near = |other: &str| region.is_some_and(|it| same_name(it, other));
            let near = located().filter(|(.., it)| it.is_some_and(is_near)).map(|(it, ..)| it);
            places[node.index()] = (Some(part), region.map_or(Nodes::ALL, |_| near.collect()));
        }

        let (mut shards, mut reporters) = (Vec::new(), Nodes::NONE);
        for (index, part) in parts.iter().enumerate() {
            if part.is_controlled() || part.calls.iter().any(|it| parts[it.callee].is_controlled())
            {
                reporters = reporters | members[index];
            }
            for nodes in
                part.nodes.chunks(part.copies as usize).filter(|_| part.kind == Kind::Database)
            {
                let (first_primary, nodes) = (nodes[0], nodes.iter().copied().collect());
                shards.push(Shard { part: index, nodes, first_primary });
            }
        }
        let gaps = (0..parts.len()).map(|part| blueprint.gap(part)).collect();
        let (mut written, mut brokers) = (Written::new(), Nodes::NONE);
        for queue in (0..parts.len()).filter(|part| parts[*part].kind == Kind::Queue) {
            brokers = brokers | members[queue];
            for request in 0..blueprint.requests.len() {
                for access in [Access::Read, Access::Write] {
                    find_written(parts, (queue, request, access), &mut written);
                }
            }
        }
        let uses = blueprint.uses();
        Plan { blueprint, shards, reporters, brokers, gaps, members, places, written, uses }
    }

    pub fn part(&self, index: usize) -> &Part {
        &self.blueprint.parts[index]
    }

    /// The index of a node's part. The control and unused nodes have none.
    pub fn part_of(&self, node: NodeId) -> Option<usize> {
        self.places[node.index()].0
    }

    pub fn nodes(&self, part: usize) -> Nodes {
        self.members[part]
    }

    /// The nodes in the region of a node; all if it is in none.
    pub fn near(&self, node: NodeId) -> Nodes {
        self.places[node.index()].1
    }

    /// The nodes of a part, region by region.
    pub fn by_region(&self, part: usize) -> impl Iterator<Item = Nodes> {
        let groups =
            self.nodes(part).iter().map(move |node| (node, self.near(node) & self.nodes(part)));
        groups.filter(|(node, group)| group.rank(*node) == 0).map(|(_, group)| group)
    }

    /// The index of the shard of a database that holds a key.
    pub fn shard_for(&self, part: usize, key: u32) -> usize {
        let first = self.shards.partition_point(|shard| shard.part < part);
        match self.part(part).shards {
            1 => first,
            shards => first + (hash(&key.to_le_bytes(), 0) % u64::from(shards)) as usize,
        }
    }

    /// The index of the shard of a node, if it belongs to a database.
    pub fn shard_of(&self, node: NodeId) -> Option<usize> {
        self.shards.iter().position(|shard| shard.nodes.has(node))
    }

    /// Numbers the callees that a cache stands beside, from 1. Their keys are different entries.
    pub fn key_space(&self, cache: usize, callee: usize) -> u8 {
        let calls = self.blueprint.parts.iter().flat_map(|part| &part.calls);
        let beside = calls.filter(|call| call.cache == Some(cache));
        let callees = beside.fold(0u64, |all, call| all | 1 << call.callee);
        1 + (callees & ((1 << callee) - 1)).count_ones() as u8
    }

    /// The databases, a bit for each part, that the consumers of a queue's message surely write.
    pub fn surely_written(&self, queue: usize, request: usize, access: Access) -> u64 {
        self.written[&(queue, request, access)]
    }
}

/// The databases that a request which a part completes has surely written, by the index of the part,
/// the kind of request and what the call does.
type Written = BTreeMap<(usize, usize, Access), u64>;

/// Finds an entry of [`Written`]. Balancers multiply the paths, so each is found only once.
fn find_written(parts: &[Part], key: (usize, usize, Access), known: &mut Written) -> u64 {
    if let Some(written) = known.get(&key) {
        return *written;
    }
    let (index, request, access) = key;
    let is_sure = |call: &&Call| {
        let may_be_cached = call.cache.is_some() && call.access.unwrap_or(access) == Access::Read;
        call.is_for(request) && call.chance == WHOLE && call.is_needed() && !may_be_cached
    };
    let behind = parts[index].calls.iter().filter(is_sure);
    let behind = behind
        .map(|it| find_written(parts, (it.callee, request, it.access.unwrap_or(access)), known));
    let written = match parts[index].kind {
        Kind::Database => u64::from(access == Access::Write) << index,
        Kind::Cache if access == Access::Read => 0,
        Kind::Balancer => behind.reduce(|all, one| all & one).unwrap_or(0),
        _ => behind.fold(0, |all, one| all | one),
    };
    known.insert(key, written);
    written
}
