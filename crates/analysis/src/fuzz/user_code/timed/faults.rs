//! The faults as actions. One for which the adversary lacks the means does not happen.

use super::director::{Director, Shelved};
use super::means::Means;
use super::recipe::Twist;
use interleave_entry::Dispatch;
use interleave_model::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave_sim::action::{Action, Direction, MessageRef, Target};
use interleave_sim::kinds;
use interleave_sim::session::Session;

/// A message on the shelf arrives by itself after this time.
const SHELF_LIFE: Time = 8 * SECOND;
/// The most messages that a partition holds back.
const HELD_MAX: usize = 200;
/// The most by which a clock is wrong, in milliseconds.
const OFFSET_MAX: u64 = 2_000;

impl Director<'_> {
    /// Puts a node into the largest minority, if possible without the nodes to `keep`. The last partition
    /// ends.
    pub fn cut_off(&mut self, victim: NodeId, keep: &[NodeId]) {
        let others = self.peers().into_iter().filter(|it| *it != victim);
        let (kept, mut others): (Vec<_>, Vec<_>) =
            self.dice.shuffled(others).into_iter().partition(|it| keep.contains(it));
        others.extend(kept);
        let companions = (others.len() / 2).saturating_sub(1);
        let majority = others.split_off(companions);
        others.push(victim);

        self.resume();
        if !majority.is_empty() {
            let bridges = usize::from(majority.len() > 1 && self.strikes(Twist::Bridges, 30));
            self.split(&others, &majority[bridges..]);
            self.majority = majority;
        }
        self.afflict(victim);
    }

    /// Separates two sides. Other nodes reach both.
    pub fn split(&mut self, one: &[NodeId], other: &[NodeId]) {
        if !self.allows(Means::Cut) {
            return;
        }
        // A cut would lose the messages on the shelf.
        let holds = !self.shelf.is_empty() || self.dice.chance(self.recipe.holds);
        let holds = holds && self.allows(Means::Delay);
        if holds || self.holding.is_some() || one.len() + other.len() < self.terms.peers as usize {
            self.heal();
        }
        self.is_split = true;
        if !holds {
            return self.cut([one, other]);
        }
        self.holding = Some([one.to_vec(), other.to_vec()]);
        let others = match other.len() + 1 == self.servers() {
            true => vec![Target::All],
            false => other.iter().copied().map(Target::Node).collect(),
        };
        for node in one {
            for to in &others {
                self.arena.act(Action::Hold(Target::Node(*node), to.clone(), Direction::BothWays));
            }
        }
    }

    /// Loses the messages that a partition holds back, if there are so many that the replies to them would
    /// count as a storm.
    pub fn prevent_flood(&mut self) {
        if let Some([one, other]) =
            self.holding.take_if(|_| self.arena.run().in_flight() > HELD_MAX)
        {
            // A cut loses them, but only `heal` ends the hold.
            self.cut([&one, &other]);
            self.heal();
            self.is_split = true;
            self.cut([&one, &other]);
        }
    }

    /// Ends the partition and the pause.
    pub fn reunite(&mut self) {
        self.resume();
        self.heal();
        self.majority = self.peers();
    }

    /// Crashes some nodes, and restarts them before anyone notices.
    pub fn bounce(&mut self, nodes: &[NodeId]) {
        if !self.allows(Means::Crash) {
            return;
        }
        let targets = match nodes.len() == self.servers() && nodes.len() > 1 {
            true => vec![Target::All],
            false => nodes.iter().copied().map(Target::Node).collect(),
        };
        for target in targets {
            self.arena.act(Action::Crash(target.clone()));
            self.arena.act(Action::Restart(target));
        }
        self.forget(nodes);
    }

    /// The same for one node, which may stay down until the messages to it are lost.
    pub async fn restart(&mut self, node: NodeId) {
        if !self.allows(Means::Crash) || self.dice.chance(50) {
            return self.bounce(&[node]);
        }
        self.arena.act(Action::Crash(Target::Node(node)));
        self.forget(&[node]);
        self.wait(self.hop() + 1).await;
        self.arena.act(Action::Restart(Target::Node(node)));
    }

    /// Sets a clock ahead, or behind if `sign` is -1.
    pub fn skew(&mut self, node: NodeId, sign: i64) {
        let offset_us = Some(sign * (self.dice.between(1, OFFSET_MAX) * MILLISECOND) as i64);
        self.arena.act(Action::Clock { target: Target::Node(node), offset_us, drift_ppm: None });
    }

    pub fn lose(&mut self, message: Dispatch) {
        self.hit(Means::Cut, message, Action::Drop);
    }

    pub fn duplicate(&mut self, message: Dispatch) -> bool {
        self.ration.duplicates = self.ration.duplicates.saturating_sub(1);
        self.hit(Means::Duplicate, message, Action::Duplicate)
    }

    /// Delays a message by up to that time.
    pub fn delay(&mut self, message: Dispatch, most: Time) {
        let by = self.dice.between(1, most / MILLISECOND) * MILLISECOND;
        self.hit(Means::Delay, message, |it| Action::Delay(it, by));
    }

    /// Keeps a message for later. If it is a reply, it `answers` one of that type.
    pub fn shelve(&mut self, message: Dispatch, answers: Option<u64>) {
        if self.hit(Means::Delay, message, |it| Action::Delay(it, SHELF_LIFE)) {
            self.shelf.push(Shelved { message, since: self.now(), answers });
        }
    }

    /// Delivers so many percent of the requests on the shelf: those to one node, or all.
    pub fn unshelve(&mut self, percent: u64, to: Option<NodeId>) {
        for shelved in std::mem::take(&mut self.shelf) {
            let fits = shelved.answers.is_none() && to.is_none_or(|to| to == shelved.message.to);
            if fits && shelved.since + self.hop() <= self.now() && self.dice.chance(percent) {
                self.deliver(shelved.message);
            } else if shelved.since + SHELF_LIFE > self.now() {
                self.shelf.push(shelved);
            }
        }
    }

    pub fn deliver(&mut self, message: Dispatch) -> bool {
        self.hit(Means::Delay, message, Action::Deliver)
    }

    fn allows(&self, means: Means) -> bool {
        self.means.contains(&means)
    }

    fn servers(&self) -> usize {
        self.arena.run().names().servers as usize
    }

    /// Adds the twists that come with a partition. Where there may be none, a pause takes its place.
    fn afflict(&mut self, victim: NodeId) {
        if self.strikes(Twist::Clocks, 50) {
            self.skew(victim, -1);
        }
        if self.strikes_once(Twist::Wipe, 50) {
            self.arena.act(Action::Wipe(Target::Node(victim)));
            self.forget(&[victim]);
        } else if self.strikes(Twist::Reboots, 50) {
            let (all, majority) = (self.peers(), self.majority.clone());
            let nodes = self.dice.pick(&[&all[..], &majority, &[victim]]).to_vec();
            self.bounce(&nodes);
        }
        let pauses = self.has(Twist::Pauses) || !self.allows(Means::Cut);
        if pauses && self.allows(Means::Pause) && !self.majority.contains(&victim) {
            self.arena.act(Action::Pause { target: Target::Node(victim), length: None });
            self.paused = Some(victim);
        }
    }

    /// Notes that some nodes have restarted.
    fn forget(&mut self, nodes: &[NodeId]) {
        self.leader.take_if(|it| nodes.contains(it));
        self.paused.take_if(|it| nodes.contains(it));
    }

    fn cut(&mut self, sides: [&[NodeId]; 2]) {
        let sides = sides.map(|side| {
            let sorted = self.peers().into_iter().filter(|it| side.contains(it));
            sorted.map(Target::Node).collect()
        });
        self.arena.act(Action::Partition(sides.into()));
    }

    fn heal(&mut self) {
        if self.is_split {
            self.arena.act(Action::Heal);
        }
        (self.is_split, self.holding) = (false, None);
    }

    fn resume(&mut self) {
        if let Some(node) = self.paused.take() {
            self.arena.act(Action::Resume(Target::Node(node)));
        }
    }

    /// Returns false if the fault is not allowed, or the message is no longer in flight.
    fn hit(
        &mut self,
        means: Means,
        message: Dispatch,
        action: impl Fn(MessageRef) -> Action,
    ) -> bool {
        self.ration.messages = self.ration.messages.saturating_sub(1);
        let found = if self.allows(means) { self.refer_to(message) } else { None };
        found.map(|it| self.arena.act(action(it))).is_some()
    }

    /// Prefers `n1 > n2 vote` to `n1#17`: it says more, and still fits when the run is shrunk.
    fn refer_to(&self, Dispatch { name, to, .. }: Dispatch) -> Option<MessageRef> {
        let run = self.arena.run();
        run.find_message(&MessageRef::Named(name))?;
        let view = run.message(name)?;
        let (word, _) = kinds::named(view.kind, &view.summary);
        let is_plain = word.starts_with(|it: char| it.is_ascii_lowercase())
            && word.chars().all(|it| it.is_ascii_alphanumeric() || it == '_');
        let kind = is_plain.then(|| word.to_string());
        let oldest = MessageRef::Oldest { from: name.from, to, kind };
        Some(if run.find_message(&oldest) == Some(name) { oldest } else { MessageRef::Named(name) })
    }
}
