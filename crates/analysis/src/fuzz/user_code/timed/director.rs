//! Watches a run, and lets it go on until something happens.

use std::collections::BTreeSet;

use super::arena::Arena;
use super::dice::Dice;
use super::means::Means;
use super::recipe::{Recipe, Twist};
use crate::fuzz::code::TURN;
use interleave_check::turns::end_turn;
use interleave_entry::{Cause, Deed, Dispatch, Shape, Terms, WorkloadInfo};
use interleave_model::types::{MILLISECOND, NodeId, Time};
use interleave_sim::digest::Digest;
use interleave_sim::session::Session;

/// The output of a process is an event of its own. Within this time, it counts as caused by the last input.
const REACTION: Time = 20 * MILLISECOND;

/// What the code does when nothing fails.
#[derive(Clone, Copy, Default)]
pub struct Habits {
    /// The message that only one node sends in an idle cluster. A node that sends it counts as a leader.
    pub heartbeat: Option<Shape>,
    /// The time between two of those.
    pub period: Time,
    /// The type of the last round in which a node sends to others before it acknowledges an update, and
    /// how many rounds of that update have this type.
    pub last_round: Option<(u64, usize)>,
}

/// An event of a node.
pub struct Sight {
    pub node: NodeId,
    pub cause: Cause,
    pub wrote: bool,
    /// Its messages to other nodes with code, on links that work.
    pub sent: Vec<Dispatch>,
    /// The clients that it has answered.
    pub answered: Vec<NodeId>,
    /// The types of all that it has sent to other servers, whether that can arrive or not.
    pub asked: Vec<u64>,
    pub leads: bool,
    /// True for a heartbeat, and for the answer to one.
    pub is_routine: bool,
}

impl Sight {
    /// Returns true if it is a step of some work, which a fault could interrupt.
    pub fn is_notable(&self) -> bool {
        !self.answered.is_empty() || !self.sent.is_empty() && !self.is_routine
    }

    /// Its only message, if that goes back to the node whose message it has handled.
    pub fn reply(&self) -> Option<Dispatch> {
        match (self.cause, &self.sent[..]) {
            (Cause::Message { from, .. }, [reply]) if reply.to == from => Some(*reply),
            _ => None,
        }
    }
}

/// A message that is kept from arriving until a good moment.
pub struct Shelved {
    pub message: Dispatch,
    pub since: Time,
    /// The type of the message that it answers, if it is a reply.
    pub answers: Option<u64>,
}

/// How the messages of a story fare, besides its twists.
#[derive(Clone, Copy, PartialEq)]
pub enum Weather {
    Fair,
    /// Each round reaches only a bare majority, and a new one each time.
    Narrow,
    /// Every reply arrives twice.
    Doubling,
    /// Most messages leave a copy on the shelf.
    Echoing,
    /// This node restarts after many of its replies.
    Forgetful(NodeId),
    /// So many percent of the messages are hit. Of these, `lost` percent are lost, and the others take
    /// up to `delay` longer. With `is_narrow`, so do all that a majority can do without.
    Stormy {
        hit: u64,
        lost: u64,
        delay: Time,
        is_narrow: bool,
    },
}

/// How many more faults may follow single events. Each can cause further events, so without a limit they
/// would feed themselves until right code fails in a storm of messages.
#[derive(Clone, Copy, Default)]
pub struct Ration {
    pub restarts: u32,
    pub duplicates: u32,
    pub messages: u32,
}

/// The adversary in one run.
pub struct Director<'a> {
    pub arena: &'a mut dyn Arena,
    pub dice: &'a mut Dice,
    pub workload: &'static WorkloadInfo,
    pub terms: Terms,
    pub means: &'a [Means],
    pub habits: Habits,
    pub recipe: Recipe,
    pub weather: Weather,
    pub ration: Ration,
    /// The nodes that are not cut off.
    pub majority: Vec<NodeId>,
    pub leader: Option<NodeId>,
    pub paused: Option<NodeId>,
    pub is_split: bool,
    /// The sides of the partition, if it holds their messages back.
    pub holding: Option<[Vec<NodeId>; 2]>,
    pub shelf: Vec<Shelved>,
    /// The clients that it has asked, and that have no answer yet.
    pub waiting: Vec<NodeId>,
    /// When a node has last answered one of them.
    pub answered_at: Time,
    /// Digests of what a node has done in three events in a row.
    pub behaviour: BTreeSet<u64>,
    /// The number of events of nodes so far.
    pub deeds: u64,
    nodes: Vec<Watched>,
    turn_ends: u64,
}

#[derive(Clone, Default)]
struct Watched {
    /// The number of its latest deed.
    number: u64,
    /// Digests of its last two notable events.
    recent: [u64; 2],
    /// What it has got without sending anything since, and when.
    input: Option<(Cause, Time)>,
}

impl<'a> Director<'a> {
    pub fn new(
        arena: &'a mut dyn Arena,
        dice: &'a mut Dice,
        (workload, terms): (&'static WorkloadInfo, Terms),
        means: &'a [Means],
        (habits, recipe): (Habits, Recipe),
    ) -> Director<'a> {
        let watched = |node| {
            let number = (workload.deed)(arena.run(), NodeId(node)).map_or(0, |it| it.number);
            Watched { number, ..Watched::default() }
        };
        let nodes = (0..terms.peers).map(watched).collect();
        Director {
            arena,
            dice,
            workload,
            terms,
            means,
            habits,
            recipe,
            weather: Weather::Fair,
            ration: Ration::default(),
            majority: (0..terms.peers).map(NodeId).collect(),
            leader: None,
            paused: None,
            is_split: false,
            holding: None,
            shelf: Vec::new(),
            waiting: Vec::new(),
            answered_at: 0,
            behaviour: BTreeSet::new(),
            deeds: 0,
            nodes,
            turn_ends: TURN,
        }
    }

    /// Returns the first event that is `wanted` within some time. No twist has touched it.
    pub async fn until(
        &mut self,
        limit: Time,
        wanted: &mut dyn FnMut(&Sight, &mut Dice) -> bool,
    ) -> Option<Sight> {
        let end = self.now() + limit;
        loop {
            let effort = self.arena.run().truth().map_or(0, |truth| truth.effort());
            if effort >= self.turn_ends {
                self.turn_ends = effort + TURN;
                end_turn().await;
            }
            match self.look() {
                Some(sight) if wanted(&sight, self.dice) => return Some(sight),
                Some(sight) => self.meddle(&sight),
                None if self.arena.advance(end) => {}
                None => return None,
            }
        }
    }

    pub async fn wait(&mut self, length: Time) {
        self.until(length, &mut |_, _| false).await;
    }

    pub fn now(&self) -> Time {
        self.arena.run().now()
    }

    /// The longest way of a message.
    pub fn hop(&self) -> Time {
        (self.arena.run().setup().network.round_trip() / 2).max(MILLISECOND)
    }

    pub fn peers(&self) -> Vec<NodeId> {
        (0..self.terms.peers).map(NodeId).collect()
    }

    /// The number of other nodes that one needs for a majority.
    pub fn helpers(&self) -> usize {
        self.terms.peers as usize / 2
    }

    pub fn has_leaders(&self) -> bool {
        self.habits.heartbeat.is_some()
    }

    pub fn has(&self, twist: Twist) -> bool {
        self.recipe.twists.contains(&twist)
    }

    /// Returns true with that percentage, if the run has the twist.
    pub fn strikes(&mut self, twist: Twist, percent: u64) -> bool {
        self.has(twist) && self.dice.chance(percent)
    }

    /// The same for a twist that happens once.
    pub fn strikes_once(&mut self, twist: Twist, percent: u64) -> bool {
        let strikes = self.strikes(twist, percent);
        self.recipe.twists.retain(|it| !strikes || *it != twist);
        strikes
    }

    /// Returns what a node has done in the latest event, if that was one of a node.
    fn look(&mut self) -> Option<Sight> {
        let (node, deed) = (0..).map(NodeId).zip(&self.nodes).find_map(|(node, watched)| {
            let deed = (self.workload.deed)(self.arena.run(), node)?;
            (deed.number != watched.number).then_some((node, deed))
        })?;
        let (now, is_program) = (self.now(), self.arena.run().setup().program().is_some());
        let input = self.nodes[node.index()].input.filter(|(_, at)| now <= at + REACTION);
        let cause = match input {
            Some((cause, _)) if is_program && deed.cause == Cause::Timer => cause,
            _ => deed.cause,
        };
        let (sight, digest) = (self.sight(node, cause, deed), digest_of(cause, deed));
        let watched = &mut self.nodes[node.index()];
        watched.number = deed.number;
        watched.input = match deed.cause {
            _ if !deed.sent.is_empty() => None,
            Cause::Timer => input,
            cause => Some((cause, now)),
        };
        if sight.is_notable() && digest != watched.recent[1] {
            self.behaviour.insert(Digest::of(&(watched.recent[0], watched.recent[1], digest)));
            watched.recent = [watched.recent[1], digest];
        }
        if self.waiting.extract_if(.., |client| sight.answered.contains(client)).count() > 0 {
            self.answered_at = self.now();
        }
        self.deeds += 1;
        Some(sight)
    }

    fn sight(&self, node: NodeId, cause: Cause, Deed { wrote, sent, .. }: &Deed) -> Sight {
        let (run, heartbeat) = (self.arena.run(), self.habits.heartbeat);
        // A message to itself is a step inside the node.
        let sent = Vec::from_iter(sent.iter().copied().filter(|it| it.to != node));
        let is_client = |it: &NodeId| run.names().is_client(*it);
        let is_open = |to| run.truth().is_some_and(|truth| truth.is_open(node, to));
        let is_exposed = |it: &&Dispatch| it.to.0 < self.terms.peers && is_open(it.to);
        let is_routine = match cause {
            Cause::Timer => sent.iter().all(|it| Some(it.shape) == heartbeat),
            Cause::Request => false,
            Cause::Message { shape, .. } => Some(shape) == heartbeat && !wrote,
        };
        Sight {
            node,
            cause,
            wrote: *wrote,
            sent: sent.iter().filter(is_exposed).copied().collect(),
            answered: sent.iter().map(|it| it.to).filter(is_client).collect(),
            asked: sent.iter().filter(|it| !is_client(&it.to)).map(|it| it.shape.kind).collect(),
            leads: heartbeat.is_some_and(|beat| sent.iter().any(|it| it.shape.kind == beat.kind)),
            is_routine,
        }
    }
}

/// Tells deeds apart by their cause and their sorts of effect, but not by nodes or numbers.
fn digest_of(cause: Cause, deed: &Deed) -> u64 {
    let mut digest = Digest::default();
    digest.word(match cause {
        Cause::Timer => 0,
        Cause::Request => 1,
        Cause::Message { shape, .. } => shape.kind ^ shape.form,
    });
    digest.word(u64::from(deed.wrote));
    for shape in BTreeSet::from_iter(deed.sent.iter().map(|it| it.shape)) {
        digest.word(shape.kind ^ shape.form);
    }
    digest.value()
}
