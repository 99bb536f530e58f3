//! Applies actions to a cluster.
//!
//! An action that makes no sense at its time (the message has arrived, the node is already down) is
//! skipped: it has no effect, and the trace says why. It is never an error, because a change of an
//! earlier line of a scenario must not break all later ones.

use super::cluster::Cluster;
use crate::contract::session::LossReason;
use crate::description::action::{Action, Direction, MessageRef, Rule, Target};
use crate::description::command::{self, Command};
use crate::description::info::MarkKind;
use crate::description::load::{
    Load, MAX_KEYS, MAX_PATIENCE, MAX_PHASE, MAX_QUEUE, MAX_RATE, MAX_SKEW, Slowdown,
    USUAL_PATIENCE,
};
use crate::description::region::{self, Region, same_name};
use crate::description::roles::Role;
use crate::description::statement;
use crate::machine::kinds;
use crate::machine::network::ActiveRule;
use crate::machine::stream::Flow;
use crate::machine::truth::Truth;
use crate::machine::world::Record;
use interleave_model::types::{NodeId, Span, Time};

type ActionResult = Result<(), String>;

/// Checks an action as far as that is possible in advance.
pub fn check(cluster: &Cluster, action: &Action) -> Result<(), String> {
    let known = |target: &Target| known_target(cluster, target);
    let server = |target: &Target, verb: &str| {
        known(target)?;
        let is_client = |node: &NodeId| cluster.world.names().is_client(*node);
        let has_client = match target {
            Target::Node(node) => is_client(node),
            Target::Role(word) => members(cluster, word).iter().any(is_client),
            Target::All => false,
        };
        match has_client {
            true => Err(format!("clients do not {verb}; they can be paused or cut off")),
            false => Ok(()),
        }
    };
    match action {
        Action::Request { client, op } => check_request(cluster, *client, op),
        Action::Command { target, words } => {
            known(target)?;
            server(target, "").map_err(|_| "only servers accept commands")?;
            read_command(cluster, target, words).map(|_| ())
        }
        Action::Crash(target) => server(target, "crash"),
        Action::Restart(target) => server(target, "restart"),
        Action::Pause { target, .. } | Action::Resume(target) | Action::Isolate(target) => {
            known(target)
        }
        Action::Partition(sides) => sides.iter().flatten().try_for_each(known),
        Action::Cut(a, b, _)
        | Action::Hold(a, b, _)
        | Action::Release(a, b, _)
        | Action::Bandwidth(Some((a, b, _)), _)
        | Action::Link(a, b, _, _) => known(a).and_then(|()| known(b)),
        Action::Heal | Action::Network(_) | Action::Bandwidth(None, _) => Ok(()),
        Action::Start(target) => server(target, "start later"),
        Action::Wipe(target) => server(target, "lose a disk"),
        Action::Slow(target, slowdown) => {
            let sane = (Slowdown::NONE..=Slowdown::MAX).contains(slowdown);
            sane.then_some(()).ok_or(format!("the factor must be from 1 to {}", Slowdown::MAX))?;
            server(target, "slow down")
        }
        Action::Serve(target, inbox) => {
            let sane = inbox.queue <= MAX_QUEUE;
            sane.then_some(()).ok_or(format!("a queue holds at most {MAX_QUEUE} messages"))?;
            server(target, "serve")
        }
        Action::Load(load) => check_load(cluster, load),
        Action::Drop(message)
        | Action::Duplicate(message)
        | Action::Delay(message, _)
        | Action::Deliver(message) => known_message(cluster, message),
        Action::Fire { target, timer } => {
            known(target)?;
            // As in the scenario format, every target but a client has the protocol's timers.
            let names = cluster.world.core.names;
            let client = matches!(target, Target::Node(node) if names.is_client(*node));
            let known = cluster.world.timer_of(client, timer);
            known.map(|_| ()).ok_or_else(|| format!("there is no timer `{timer}`"))
        }
        Action::Clock { target, drift_ppm, .. } => {
            let sane = drift_ppm.is_none_or(|ppm| (-900_000..=9_000_000).contains(&ppm));
            sane.then_some(()).ok_or("the drift must be between -90 % and +900 %")?;
            known(target)
        }
        Action::Rule(rule) => {
            let lasts = rule.until > cluster.world.core.now;
            lasts.then_some(()).ok_or("the rule ends before it begins")?;
            known(&rule.from)?;
            known(&rule.to)?;
            known_kind(cluster, rule.kind.as_deref())
        }
    }
}

fn check_load(cluster: &Cluster, load: &Load) -> ActionResult {
    let fault = if !cluster.engine.takes_load(cluster.world.names()) {
        "this run has neither users nor clients that could send requests".to_string()
    } else if cluster.world.core.is_manual() {
        "a rate needs a clock".to_string()
    } else if load.rate > MAX_RATE {
        format!("at most {MAX_RATE} requests a second can arrive")
    } else if load.keys.is_some_and(|keys| !(1..=MAX_KEYS).contains(&keys)) {
        format!("the number of keys must be from 1 to {MAX_KEYS}")
    } else if load.skew > Some(MAX_SKEW) {
        "the skew is too strong".to_string()
    } else if load.patience.is_some() && cluster.engine.has_timeouts() {
        "the users of this system have their timeouts in its parameters".to_string()
    } else if load.simple.is_some() && cluster.engine.entrance().is_some() {
        "`requests=` is for clients, and this system has users, whose requests are all alike"
            .to_string()
    } else if load.patience.is_some_and(|time| !(1..=MAX_PATIENCE).contains(&time)) {
        format!("the patience must be from 1us to {}", Span(MAX_PATIENCE))
    } else if [load.ramp, load.hold].iter().flatten().any(|it| !(1..=MAX_PHASE).contains(it)) {
        format!("a ramp or a spike must last from 1us to {}", Span(MAX_PHASE))
    } else {
        return Ok(());
    };
    Err(fault)
}

fn check_request(cluster: &Cluster, client: NodeId, op: &[String]) -> ActionResult {
    known_client(cluster, client)?;
    let words: Vec<&str> = op.iter().map(String::as_str).collect();
    cluster.engine.callers().check_op(&words)
}

fn known_client(cluster: &Cluster, client: NodeId) -> ActionResult {
    let names = cluster.world.core.names;
    match names.is_client(client) && client.0 < names.servers + names.clients {
        true => Ok(()),
        false => Err("only clients send requests".to_string()),
    }
}

fn known_target(cluster: &Cluster, target: &Target) -> ActionResult {
    let names = cluster.world.core.names;
    match target {
        Target::Node(node) if node.0 < names.servers + names.clients => Ok(()),
        Target::Node(_) => Err("there is no such node".to_string()),
        Target::All => Ok(()),
        Target::Role(word) if role(cluster, word).is_some() => Ok(()),
        Target::Role(word) if !members(cluster, word).is_empty() => Ok(()),
        Target::Role(word) if region(cluster, word).is_some() => Ok(()),
        Target::Role(word) => Err(format!("`{word}` is neither a node nor a role")),
    }
}

fn known_kind(cluster: &Cluster, kind: Option<&str>) -> ActionResult {
    match kind {
        Some(kind) if cluster.world.kind_of(kind).is_none() && !cluster.engine.runs_code() => {
            Err(format!("there is no message `{kind}`"))
        }
        _ => Ok(()),
    }
}

fn known_message(cluster: &Cluster, message: &MessageRef) -> ActionResult {
    let (from, to, kind) = match message {
        MessageRef::Named(name) => (name.from, name.from, None),
        MessageRef::Oldest { from, to, kind } => (*from, *to, kind.as_deref()),
    };
    known_target(cluster, &Target::Node(from))?;
    known_target(cluster, &Target::Node(to))?;
    known_kind(cluster, kind)
}

fn role(cluster: &Cluster, word: &str) -> Option<Role> {
    Role::all(cluster.world.info, cluster.engine.former_roles()).find(|role| role.is_named(word))
}

/// The nodes of the group with that name.
fn members(cluster: &Cluster, word: &str) -> Vec<NodeId> {
    let groups = cluster.world.groups.iter();
    groups.filter(|(name, _)| same_name(name, word)).map(|(_, node)| *node).collect()
}

fn region<'a>(cluster: &'a Cluster, word: &str) -> Option<&'a Region> {
    let regions = cluster.world.core.network.regions();
    region::named(regions, word).map(|place| &regions[place])
}

/// Applies an action. The error says why it has no effect.
pub fn perform(cluster: &mut Cluster, action: &Action, record: &mut Record) -> ActionResult {
    cluster.world.core.forget_future_arrivals();
    match action {
        // Reading the operation twice is slow, and only a trace shows when a wrong one is refused.
        Action::Request { client, .. } if !cluster.world.watch.trace => {
            known_client(cluster, *client)?;
        }
        _ => check(cluster, action)?,
    }
    if record.on {
        record.marks.extend(match action {
            Action::Request { .. } | Action::Command { .. } | Action::Load(_) => {
                Some(MarkKind::Client)
            }
            // Without a clock these actions are the normal course of events, not interventions.
            Action::Deliver(_) | Action::Fire { .. } if cluster.world.core.is_manual() => None,
            _ => Some(MarkKind::Fault),
        });
    }
    match action {
        Action::Request { client, op } => request(cluster, *client, op, record),
        Action::Command { target, words } => send_command(cluster, target, words, record),
        Action::Crash(target) => crash(cluster, target, record),
        Action::Restart(target) => restart(cluster, target, record),
        Action::Pause { target, length } => pause(cluster, target, *length, record),
        Action::Resume(target) => resume(cluster, target, record),
        Action::Partition(sides) => partition(cluster, sides),
        Action::Isolate(target) => {
            let nodes = resolve(cluster, target)?;
            record.node = single(&nodes);
            for (from, to) in pairs(cluster, &nodes) {
                cluster.world.core.set_cut(from, to, true);
            }
            Ok(())
        }
        Action::Cut(a, b, way) => {
            on_links(cluster, a, b, *way, |c, from, to| c.world.core.set_cut(from, to, true))
        }
        Action::Hold(a, b, way) => {
            on_links(cluster, a, b, *way, |c, from, to| c.world.core.set_held(from, to, true))
        }
        Action::Release(a, b, way) => {
            if restores_nothing(cluster, action) {
                cluster.world.record_idle_action("the link is neither cut nor held", &[]);
            }
            on_links(cluster, a, b, *way, |c, from, to| {
                c.world.core.set_cut(from, to, false);
                c.world.core.set_held(from, to, false);
            })
        }
        Action::Heal => {
            heal(cluster);
            Ok(())
        }
        Action::Link(a, b, way, change) => on_links(cluster, a, b, *way, |c, from, to| {
            c.world.core.network.link_mut(from, to).apply(change);
        }),
        Action::Network(change) => {
            cluster.world.core.network.change_all(change);
            if record.on && change.delay.is_some() && cluster.world.core.network.regions().len() > 1
            {
                let text = "The new delay is that within a region; between regions, it is as usual";
                record.note("regions", text.to_string());
            }
            Ok(())
        }
        Action::Drop(message) => {
            let slot = find(cluster, message)?;
            cluster.world.core.lose(slot, LossReason::Dropped);
            Ok(())
        }
        Action::Duplicate(message) => {
            let slot = find(cluster, message)?;
            cluster.duplicate(slot);
            Ok(())
        }
        Action::Delay(message, by) => {
            let slot = find(cluster, message)?;
            match cluster.world.core.delay(slot, *by) {
                true => Ok(()),
                false => Err("without a clock it arrives when it is delivered".to_string()),
            }
        }
        Action::Deliver(message) => {
            let slot = find(cluster, message)?;
            if cluster.world.core.is_queued(slot) {
                return Err("it has arrived, and waits in the receiver's queue".to_string());
            }
            cluster.world.core.deliver(slot);
            Ok(())
        }
        Action::Fire { target, timer } => fire(cluster, target, timer, record),
        Action::Clock { target, offset_us, drift_ppm } => {
            clock(cluster, target, (*offset_us, *drift_ppm), record)
        }
        Action::Rule(rule) => add_rule(cluster, rule),
        Action::Start(target) => start(cluster, target, record),
        Action::Wipe(target) => on_nodes(cluster, target, record, Cluster::wipe),
        Action::Slow(..) | Action::Serve(..) | Action::Bandwidth(..)
            if cluster.world.core.is_manual() =>
        {
            Err("without a clock, nothing takes time".to_string())
        }
        Action::Slow(target, slowdown) => on_nodes(cluster, target, record, |c, node, _| {
            c.world.core.set_slowdown(node, *slowdown);
            c.world.tick(node, None);
        }),
        Action::Serve(target, inbox) => on_nodes(cluster, target, record, |c, node, _| {
            c.world.core.set_inbox(node, *inbox);
            c.world.tick(node, None);
        }),
        Action::Bandwidth(ends, rate) => limit_links(cluster, ends.as_ref(), *rate),
        Action::Load(load) => {
            set_load(cluster, load);
            Ok(())
        }
    }
}

fn set_load(Cluster { world, engine }: &mut Cluster, load: &Load) {
    let (now, traffic) = (world.core.now, world.traffic());
    if traffic.patience == 0 {
        traffic.patience = USUAL_PATIENCE.max(2 * engine.callers().rules().timeout);
    }
    traffic.patience = load.patience.unwrap_or(traffic.patience);
    traffic.longest_patience = traffic.longest_patience.max(traffic.patience);
    traffic.ends_requests = engine.entrance().is_some() && !engine.has_timeouts();
    traffic.next_at = traffic.arrivals.change(*load, now);
    let rate = traffic.arrivals.curve().at(now);
    world.core.stream = Flow::at_rate(world.core.stream.take(), rate);
    world.expect_user();
}

/// Returns the slot of the selected message, if it is in flight.
pub fn find_message(cluster: &Cluster, message: &MessageRef) -> Option<u32> {
    let core = &cluster.world.core;
    match message {
        MessageRef::Named(name) => {
            core.flights().find(|(_, flight)| flight.name == *name).map(|(slot, _)| slot)
        }
        MessageRef::Oldest { from, to, kind } => {
            let kind = match kind {
                Some(kind) => Some(cluster.world.kind_of(kind)?),
                None => None,
            };
            let fits = core.flights().filter(|(_, flight)| {
                (flight.name.from, flight.to) == (*from, *to)
                    && kind.is_none_or(|only| kinds::selects(only, flight.kind))
            });
            fits.min_by_key(|(_, flight)| flight.name).map(|(slot, _)| slot)
        }
    }
}

/// Returns the nodes that a target selects now.
pub fn resolve(cluster: &Cluster, target: &Target) -> Result<Vec<NodeId>, String> {
    let names = cluster.world.core.names;
    match target {
        Target::Node(node) => Ok(vec![*node]),
        Target::All => Ok(names.servers().collect()),
        Target::Role(word) => {
            let Some(role) = role(cluster, word).filter(|_| members(cluster, word).is_empty())
            else {
                let (nodes, otherwise) = match region(cluster, word) {
                    Some(region) => (region.nodes.clone(), format!("no node is in {word}")),
                    None => (members(cluster, word), format!("there is no role `{word}`")),
                };
                return if nodes.is_empty() { Err(otherwise) } else { Ok(nodes) };
            };
            let views = names
                .servers()
                .filter(|node| cluster.world.core.up[node.index()])
                .map(|node| (node, cluster.view(node)))
                .filter(|(_, view)| role.covers(view));
            let found: Vec<NodeId> = match word == role.plural() {
                true => views.map(|(node, _)| node).collect(),
                // Of several such nodes, take the one of the latest generation. The others are stale.
                false => {
                    let best = views.max_by_key(|(node, view)| (view.generation, !node.0));
                    best.map(|(node, _)| node).into_iter().collect()
                }
            };
            if found.is_empty() { Err(format!("no node is {word} now")) } else { Ok(found) }
        }
    }
}

/// Like [`resolve`], for an action on servers. The clients of a region are not affected.
fn servers(cluster: &Cluster, target: &Target) -> Result<Vec<NodeId>, String> {
    let mut nodes = resolve(cluster, target)?;
    nodes.retain(|node| !cluster.world.names().is_client(*node));
    if nodes.is_empty() { Err("it has no servers".to_string()) } else { Ok(nodes) }
}

fn find(cluster: &Cluster, message: &MessageRef) -> Result<u32, String> {
    find_message(cluster, message).ok_or_else(|| {
        let names = cluster.world.core.names;
        match message {
            MessageRef::Named(name) => format!("{} is not in flight", name.text(names)),
            MessageRef::Oldest { from, to, kind } => {
                let kind = kind.as_deref().unwrap_or("message");
                let (from, to) = (names.name(*from), names.name(*to));
                format!("no {kind} is in flight from {from} to {to}")
            }
        }
    })
}

fn single(nodes: &[NodeId]) -> Option<NodeId> {
    match nodes {
        [node] => Some(*node),
        _ => None,
    }
}

fn request(
    cluster: &mut Cluster,
    client: NodeId,
    op: &[String],
    record: &mut Record,
) -> ActionResult {
    // Most operations have few words, and need no allocation for them.
    let words: &[&str] = match op {
        [name, one] => &[name, one],
        [name, one, two] => &[name, one, two],
        _ => &op.iter().map(String::as_str).collect::<Vec<_>>(),
    };
    record.node = Some(client);
    cluster.world.tick(client, None);
    cluster.engine.submit(&mut cluster.world, client, words, record)
}

fn read_command(cluster: &Cluster, target: &Target, words: &[String]) -> Result<Command, String> {
    if let Some(line) = statement::in_words(words).filter(|_| cluster.engine.takes_statements()) {
        return Ok(Command::statement(line));
    }
    let names = cluster.world.core.names;
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let me = match target {
        Target::Node(node) if names.is_client(*node) => {
            return Err("only servers accept commands".to_string());
        }
        Target::Node(node) => Some(*node),
        _ => None,
    };
    command::read(cluster.world.info, names, me, &words).map_err(|error| error.message)
}

/// Sends a command to all nodes of a target. Crashed and paused nodes ignore it.
fn send_command(
    cluster: &mut Cluster,
    target: &Target,
    words: &[String],
    record: &mut Record,
) -> ActionResult {
    let nodes = servers(cluster, target)?;
    record.node = single(&nodes);
    let mut why = None;
    let (mut told, mut is_idle) = (false, true);
    for node in nodes {
        let core = &cluster.world.core;
        if !core.up[node.index()] || core.nodes[node.index()].paused {
            let is = if core.up[node.index()] { "paused" } else { "down" };
            why = Some(format!("{} is {is}", core.names.name(node)));
            continue;
        }
        match read_command(cluster, &Target::Node(node), words) {
            Ok(command) => {
                cluster.world.tick(node, None);
                is_idle &= cluster.command(node, &command, record);
                told = true;
            }
            Err(error) => why = Some(error),
        }
    }
    if is_idle && let Some(refusal) = record.notes.first() {
        cluster.world.record_idle_action(&refusal.plain, &record.notes);
    }
    why.filter(|_| !told).map_or(Ok(()), Err)
}

fn crash(cluster: &mut Cluster, target: &Target, record: &mut Record) -> ActionResult {
    let nodes = servers(cluster, target)?;
    record.node = single(&nodes);
    let up: Vec<NodeId> =
        nodes.into_iter().filter(|node| cluster.world.core.up[node.index()]).collect();
    if up.is_empty() {
        return Err("it is already down".to_string());
    }
    up.into_iter().for_each(|node| cluster.crash(node));
    Ok(())
}

fn restart(cluster: &mut Cluster, target: &Target, record: &mut Record) -> ActionResult {
    let nodes = servers(cluster, target)?;
    record.node = single(&nodes);
    let mut down: Vec<NodeId> =
        nodes.into_iter().filter(|node| !cluster.world.core.up[node.index()]).collect();
    // A region comes back as it was before its crash.
    if matches!(target, Target::Role(word) if region(cluster, word).is_some()) {
        down.retain(|node| !Truth::of(&cluster.world).is_absent(*node));
    }
    if down.is_empty() {
        return Err("it is already up".to_string());
    }
    down.into_iter().for_each(|node| cluster.restart(node, record));
    Ok(())
}

fn start(cluster: &mut Cluster, target: &Target, record: &mut Record) -> ActionResult {
    let mut nodes = servers(cluster, target)?;
    record.node = single(&nodes);
    nodes.retain(|node| Truth::of(&cluster.world).is_absent(*node));
    if nodes.is_empty() {
        return Err("it has started before".to_string());
    }
    nodes.into_iter().for_each(|node| cluster.restart(node, record));
    Ok(())
}

fn on_nodes(
    cluster: &mut Cluster,
    target: &Target,
    record: &mut Record,
    change: impl Fn(&mut Cluster, NodeId, &mut Record),
) -> ActionResult {
    let nodes = servers(cluster, target)?;
    record.node = single(&nodes);
    nodes.into_iter().for_each(|node| change(cluster, node, record));
    Ok(())
}

fn limit_links(
    cluster: &mut Cluster,
    ends: Option<&(Target, Target, Direction)>,
    rate: u64,
) -> ActionResult {
    let names = cluster.world.names();
    let links = match ends {
        Some((a, b, way)) => links(cluster, a, b, *way)?,
        None => names.all().flat_map(|from| names.all().map(move |to| (from, to))).collect(),
    };
    cluster.world.core.set_bandwidth(&links, rate);
    Ok(())
}

fn pause(
    cluster: &mut Cluster,
    target: &Target,
    length: Option<Time>,
    record: &mut Record,
) -> ActionResult {
    let nodes = resolve(cluster, target)?;
    record.node = single(&nodes);
    let up: Vec<NodeId> =
        nodes.into_iter().filter(|node| cluster.world.core.up[node.index()]).collect();
    if up.is_empty() {
        return Err("it is down".to_string());
    }
    for node in up {
        cluster.world.core.pause(node, length);
        cluster.world.tick(node, None);
    }
    Ok(())
}

fn resume(cluster: &mut Cluster, target: &Target, record: &mut Record) -> ActionResult {
    let nodes = resolve(cluster, target)?;
    record.node = single(&nodes);
    let paused: Vec<NodeId> =
        nodes.into_iter().filter(|node| cluster.world.core.nodes[node.index()].paused).collect();
    if paused.is_empty() {
        return Err("it is not paused".to_string());
    }
    for node in paused {
        cluster.world.core.resume(node);
        cluster.world.tick(node, None);
    }
    Ok(())
}

fn partition(cluster: &mut Cluster, sides: &[Vec<Target>]) -> ActionResult {
    let mut sided: Vec<(NodeId, usize)> = Vec::new();
    for (side, targets) in sides.iter().enumerate() {
        for target in targets {
            for node in resolve(cluster, target)? {
                sided.retain(|(other, _)| *other != node);
                sided.push((node, side));
            }
        }
    }
    for &(from, one) in &sided {
        for &(to, other) in &sided {
            if from != to {
                cluster.world.core.set_cut(from, to, one != other);
            }
        }
    }
    Ok(())
}

pub fn is_blocked(cluster: &Cluster, (from, to): (NodeId, NodeId)) -> bool {
    let link = cluster.world.core.network.link(from, to);
    link.cut || link.held
}

/// Returns true for an action that would restore links, none of which is cut or held.
pub fn restores_nothing(cluster: &Cluster, action: &Action) -> bool {
    let (names, is_open) = (cluster.world.core.names, |link| !is_blocked(cluster, link));
    match action {
        Action::Heal => names.all().all(|from| names.all().all(|to| is_open((from, to)))),
        Action::Release(a, b, way) => {
            links(cluster, a, b, *way).is_ok_and(|links| links.into_iter().all(is_open))
        }
        _ => false,
    }
}

fn heal(cluster: &mut Cluster) {
    let names = cluster.world.core.names;
    if restores_nothing(cluster, &Action::Heal) {
        cluster.world.record_idle_action("no link is cut or held", &[]);
    }
    for from in names.all() {
        for to in names.all() {
            cluster.world.core.set_cut(from, to, false);
            if cluster.world.core.network.link(from, to).held {
                cluster.world.core.set_held(from, to, false);
            }
        }
    }
}

/// Every pair of a node in the list and a node outside of it, in both directions.
fn pairs(cluster: &Cluster, nodes: &[NodeId]) -> Vec<(NodeId, NodeId)> {
    let others = cluster.world.core.names.all().filter(|other| !nodes.contains(other));
    others
        .flat_map(|other| nodes.iter().flat_map(move |&node| [(node, other), (other, node)]))
        .collect()
}

fn on_links(
    cluster: &mut Cluster,
    a: &Target,
    b: &Target,
    way: Direction,
    change: impl Fn(&mut Cluster, NodeId, NodeId),
) -> ActionResult {
    links(cluster, a, b, way)?.into_iter().for_each(|(from, to)| change(cluster, from, to));
    Ok(())
}

/// The directed links between two targets.
fn links(
    cluster: &Cluster,
    a: &Target,
    b: &Target,
    way: Direction,
) -> Result<Vec<(NodeId, NodeId)>, String> {
    let (ones, others) = (resolve(cluster, a)?, resolve(cluster, b)?);
    let mut links = Vec::new();
    for &from in &ones {
        for &to in others.iter().filter(|&&to| to != from) {
            links.push((from, to));
            if way == Direction::BothWays {
                links.push((to, from));
            }
        }
    }
    Ok(links)
}

fn fire(cluster: &mut Cluster, target: &Target, timer: &str, record: &mut Record) -> ActionResult {
    let nodes = resolve(cluster, target)?;
    record.node = single(&nodes);
    let mut fired = false;
    for node in nodes {
        if let Some(tag) = cluster.world.timer_of(cluster.world.names().is_client(node), timer) {
            fired |= cluster.world.core.fire_timer(node, tag);
        }
    }
    if fired { Ok(()) } else { Err(format!("the timer `{timer}` is not running")) }
}

fn clock(
    cluster: &mut Cluster,
    target: &Target,
    (offset_us, drift_ppm): (Option<i64>, Option<i32>),
    record: &mut Record,
) -> ActionResult {
    let nodes = resolve(cluster, target)?;
    record.node = single(&nodes);
    let now = cluster.world.core.now;
    for node in nodes {
        if let Some(offset) = offset_us {
            cluster.world.core.nodes[node.index()].clock.set_offset(now, offset);
        }
        if let Some(drift) = drift_ppm {
            cluster.world.core.set_drift(node, drift);
        }
    }
    Ok(())
}

fn add_rule(cluster: &mut Cluster, rule: &Rule) -> ActionResult {
    let mask = |nodes: Vec<NodeId>| nodes.iter().fold(0u64, |mask, node| mask | bit(*node));
    let from = mask(resolve(cluster, &rule.from)?);
    let to = mask(resolve(cluster, &rule.to)?);
    let world = &mut cluster.world;
    let number = |name| world.kind_of(name).or_else(|| world.named_kinds.add(name));
    let kind = rule.kind.as_deref().map(number);
    let kind = kind.map(|it| it.ok_or("the run has too many types of message")).transpose()?;
    let number = world.script_done;
    let rule = ActiveRule { number, until: rule.until, effect: rule.effect, from, to, kind };
    cluster.world.core.network.add_rule(rule);
    Ok(())
}

/// The bit of a node in a set of nodes; scenarios have at most 64.
fn bit(node: NodeId) -> u64 {
    1u64.checked_shl(node.0).unwrap_or(0)
}
