//! The links between nodes: connectivity, delay and loss.

use std::sync::Arc;

use crate::basics::rng::{Rng, Stream, high_half, mix};
use crate::description::action::{Delay, LinkChange, RuleEffect};
use crate::description::region::{Region, delay_between};
use crate::description::setup::LinkConditions;
use interleave_model::types::{NodeId, NodeNames, Time};

/// All directed links, and the active rules.
#[derive(Clone, Debug)]
pub struct Network {
    nodes: u32,
    links: Box<[Link]>,
    rules: Vec<ActiveRule>,
    /// The [`ActiveRule::number`] of each rule that no message has matched.
    unmatched: Vec<usize>,
    regions: Arc<[Region]>,
}

/// A directed link.
#[derive(Clone, Debug)]
pub struct Link {
    /// The network conditions of the link.
    pub conditions: LinkConditions,
    /// True if the link is cut: all messages on it are lost, including new ones.
    pub cut: bool,
    /// Whether it holds its messages.
    pub held: bool,
    /// Messages sent over it.
    pub sent: u64,
    /// Messages lost on it.
    pub lost: u64,
    /// The number of messages in flight on the link.
    pub in_flight: u32,
    rng: Rng,
    last_due: Time,
}

/// An active rule for messages that match.
#[derive(Clone, Debug)]
pub struct ActiveRule {
    /// The number of its action in the script, from 1.
    pub number: usize,
    /// When it ends.
    pub until: Time,
    /// The effect on matching messages.
    pub effect: RuleEffect,
    /// Senders, a bit for each node.
    pub from: u64,
    /// Receivers, a bit for each node.
    pub to: u64,
    /// The kind of message, or `None` for all.
    pub kind: Option<u8>,
}

/// The network's decision about a message, made when it is sent.
#[derive(Clone, Copy, Debug)]
pub struct Delivery {
    /// When it arrives, or would have arrived.
    pub due_at: Time,
    /// Why it is lost, if it is.
    pub lost: Option<LossReason>,
    /// When a copy arrives, if the network makes one.
    pub copy_due_at: Option<Time>,
}

/// Why a message was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LossReason {
    /// Random loss.
    Chance,
    /// The link was cut.
    Cut,
    /// A user or a rule dropped it.
    Dropped,
    /// The receiver was down, or the node in whose queue it waited has crashed.
    Down,
    /// Too many messages were in flight.
    Full,
    /// The receiver's queue was full.
    Overflow,
}

impl LossReason {
    /// A short description.
    pub fn text(self) -> &'static str {
        match self {
            LossReason::Chance => "lost by the network",
            LossReason::Cut => "lost at a cut link",
            LossReason::Dropped => "dropped on purpose",
            LossReason::Down => "lost at a node that is down",
            LossReason::Full => "lost: the network is full",
            LossReason::Overflow => "lost: the receiver's queue is full",
        }
    }
}

impl Network {
    /// Returns links with the same conditions.
    pub fn new(names: NodeNames, seed: u64, conditions: LinkConditions) -> Network {
        let nodes = names.servers + names.clients;
        let pairs = (0..nodes).flat_map(|from| (0..nodes).map(move |to| (from, to)));
        let links = pairs
            .map(|(from, to)| Link {
                conditions,
                cut: false,
                held: false,
                sent: 0,
                lost: 0,
                in_flight: 0,
                rng: Rng::stream(seed, Stream::Link(from, to)),
                last_due: 0,
            })
            .collect();
        Network { nodes, links, rules: Vec::new(), unmatched: Vec::new(), regions: Arc::default() }
    }

    /// Gives the links between regions their delays.
    pub(crate) fn set_regions(&mut self, regions: Vec<Region>) {
        self.regions = regions.into();
        self.restore_distances();
    }

    /// The regions of the scenario.
    pub(crate) fn regions(&self) -> &[Region] {
        &self.regions
    }

    /// Changes every link. A new delay is for the links within a region, and those between regions
    /// get the delay of their pair again.
    pub(crate) fn change_all(&mut self, change: &LinkChange) {
        self.links_mut().for_each(|link| link.apply(change));
        if change.delay.is_some() {
            self.restore_distances();
        }
    }

    fn restore_distances(&mut self) {
        if self.regions.is_empty() {
            return;
        }
        for index in 0..self.links.len() {
            if let Some(delay) = self.distance(index) {
                self.links[index].conditions.delay = delay;
            }
        }
    }

    /// The delay that its regions give to the link with an index, if it connects two.
    fn distance(&self, index: usize) -> Option<Delay> {
        let (from, to) = (index as u32 / self.nodes, index as u32 % self.nodes);
        delay_between(&self.regions, NodeId(from), NodeId(to))
    }

    /// The link from one node to another.
    #[inline(always)]
    pub fn link(&self, from: NodeId, to: NodeId) -> &Link {
        &self.links[from.index() * self.nodes as usize + to.index()]
    }

    /// The same, mutable.
    #[inline(always)]
    pub fn link_mut(&mut self, from: NodeId, to: NodeId) -> &mut Link {
        &mut self.links[from.index() * self.nodes as usize + to.index()]
    }

    /// All links, mutable.
    pub fn links_mut(&mut self) -> impl Iterator<Item = &mut Link> {
        self.links.iter_mut()
    }

    /// Returns true if every link delivers everything within a time, or within the delay between
    /// its regions.
    pub fn is_fault_free(&self, within: Time) -> bool {
        self.links.iter().enumerate().all(|(index, link)| {
            let longest = link.conditions.delay.longest();
            let is_prompt =
                longest <= within || self.distance(index).is_some_and(|it| longest <= it.longest());
            !link.cut && !link.held && link.conditions.loss_ppm == 0 && is_prompt
        })
    }

    /// Returns true while a rule drops or delays messages.
    pub(crate) fn hinders(&self, now: Time) -> bool {
        self.rules.iter().any(|rule| now < rule.until && rule.effect != RuleEffect::Duplicate)
    }

    /// Activates a rule.
    pub fn add_rule(&mut self, rule: ActiveRule) {
        self.unmatched.push(rule.number);
        self.rules.push(rule);
    }

    /// The [`ActiveRule::number`] of each rule that no message has matched so far.
    pub(crate) fn unmatched_rules(&self) -> &[usize] {
        &self.unmatched
    }

    /// Decides whether and when a message arrives. Every message draws the same number of random values from its
    /// link's stream, so that a change of the conditions changes nothing else.
    #[inline]
    pub fn decide(&mut self, from: NodeId, to: NodeId, kind: u8, now: Time) -> Delivery {
        let (dropped, doubled, extra) = self.apply_rules(from, to, kind, now);
        let link = self.link_mut(from, to);
        let (for_delay, for_fate) = (link.rng.next_u64(), link.rng.next_u64());
        link.sent += 1;
        let conditions = link.conditions;
        let delay = conditions.delay.sample(for_delay) + extra;
        let lost = if dropped {
            Some(LossReason::Dropped)
        } else if link.cut {
            Some(LossReason::Cut)
        } else if parts_per_million(for_fate >> 32) < conditions.loss_ppm {
            Some(LossReason::Chance)
        } else {
            None
        };
        if lost.is_some() {
            link.lost += 1;
            return Delivery { due_at: now + delay, lost, copy_due_at: None };
        }
        let twice = doubled || parts_per_million(for_fate & 0xffff_ffff) < conditions.duplicate_ppm;
        let due_at = link.arrival(now + delay);
        let copy_due_at =
            twice.then(|| link.arrival(now + conditions.delay.sample(mix(for_delay ^ for_fate))));
        Delivery { due_at, lost, copy_due_at }
    }

    #[inline]
    fn apply_rules(&mut self, from: NodeId, to: NodeId, kind: u8, now: Time) -> (bool, bool, Time) {
        let (mut dropped, mut doubled, mut extra) = (false, false, 0);
        if self.rules.is_empty() {
            return (dropped, doubled, extra);
        }
        self.rules.retain(|rule| now < rule.until);
        for rule in &self.rules {
            let fits = rule.from >> from.0 & 1 == 1
                && rule.to >> to.0 & 1 == 1
                && rule.kind.is_none_or(|only| super::kinds::selects(only, kind));
            if !fits {
                continue;
            }
            self.unmatched.retain(|number| *number != rule.number);
            match rule.effect {
                RuleEffect::Drop => dropped = true,
                RuleEffect::Duplicate => doubled = true,
                RuleEffect::Delay(by) => extra += by,
            }
        }
        (dropped, doubled, extra)
    }
}

impl Link {
    /// The arrival time of a copy that a user makes.
    pub fn copy_arrival(&mut self, now: Time) -> Time {
        let draw = self.rng.next_u64();
        let due_at = now + self.conditions.delay.sample(draw);
        self.arrival(due_at)
    }

    /// Applies a change. Settings that it does not contain stay.
    pub fn apply(&mut self, change: &LinkChange) {
        self.conditions = self.conditions.changed(change);
    }

    /// Returns when a message arrives that the link's order may hold back.
    #[inline]
    pub fn arrival(&mut self, due_at: Time) -> Time {
        let due_at = if self.conditions.fifo { due_at.max(self.last_due) } else { due_at };
        self.last_due = self.last_due.max(due_at);
        due_at
    }
}

impl Delay {
    /// The mean of the delays.
    #[doc(hidden)]
    pub fn mean(self) -> Time {
        match self {
            Delay::Uniform { lo, hi } => lo.midpoint(hi),
            Delay::Tail { base, mean } => base.saturating_add(mean),
        }
    }

    /// The longest time that a message can take.
    pub fn longest(self) -> Time {
        match self {
            Delay::Uniform { hi, .. } => hi,
            Delay::Tail { base, mean } => base + 20 * mean,
        }
    }

    /// Maps 64 random bits to a delay.
    #[inline]
    pub fn sample(self, bits: u64) -> Time {
        match self {
            Delay::Uniform { lo, hi } => {
                // No delay is as long as `Time::MAX`, so the width fits into 64 bits.
                lo + high_half(bits, hi.saturating_sub(lo).saturating_add(1))
            }
            Delay::Tail { base, mean } => {
                // 53 random bits make a number in (0, 1]; libm's logarithm is the same everywhere.
                let unit = ((bits >> 11) + 1) as f64 / (1u64 << 53) as f64;
                let units = (-libm::log(unit)).min(20.0);
                base + (units * mean as f64) as Time
            }
        }
    }
}

/// Maps 32 random bits to a number below a million.
#[inline]
fn parts_per_million(bits: u64) -> u32 {
    ((bits * 1_000_000) >> 32) as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    const NAMES: NodeNames = NodeNames { servers: 2, clients: 0 };
    const A: NodeId = NodeId(0);
    const B: NodeId = NodeId(1);

    fn network(conditions: LinkConditions) -> Network {
        Network::new(NAMES, 42, conditions)
    }

    fn share(mut happens: impl FnMut() -> bool) -> u32 {
        (0..10_000).filter(|_| happens()).count() as u32
    }

    #[test]
    fn loss_and_duplication_have_the_stated_frequency() {
        let conditions = LinkConditions {
            loss_ppm: 100_000,
            duplicate_ppm: 200_000,
            ..LinkConditions::default()
        };
        let mut net = network(conditions);
        let lost = share(|| net.decide(A, B, 0, 0).lost.is_some());
        assert!((900..1_100).contains(&lost), "{lost} of 10,000 at 10 %");
        let doubled = share(|| net.decide(A, B, 0, 0).copy_due_at.is_some());
        assert!((1_650..1_950).contains(&doubled), "{doubled} of 10,000 at 20 % of 90 %");
    }

    #[test]
    fn a_fifo_link_never_overtakes_and_another_does() {
        let overtakes = |fifo| {
            let mut net = network(LinkConditions { fifo, ..LinkConditions::default() });
            let due: Vec<Time> = (0..100).map(|now| net.decide(A, B, 0, now).due_at).collect();
            due.windows(2).any(|pair| pair[1] < pair[0])
        };
        assert!(!overtakes(true));
        assert!(overtakes(false));
    }

    #[test]
    fn all_rules_that_fit_a_message_apply_together() {
        let delivery = |effects: &[RuleEffect], now| {
            let mut net = network(LinkConditions::default());
            for (until, &effect) in (1..).zip(effects) {
                net.add_rule(ActiveRule {
                    number: 1,
                    until,
                    effect,
                    from: 0b01,
                    to: 0b10,
                    kind: None,
                });
            }
            net.decide(A, B, 0, now)
        };
        let delays = [RuleEffect::Delay(100), RuleEffect::Delay(50)];
        let late = |now| delivery(&delays, now).due_at - delivery(&[], now).due_at;
        assert_eq!([late(0), late(1), late(2)], [150, 50, 0]);

        let both = delivery(&[RuleEffect::Duplicate, RuleEffect::Delay(100)], 0);
        assert!(both.copy_due_at.is_some());
        assert_eq!(both.due_at, delivery(&[], 0).due_at + 100);
        let dropped = delivery(&[RuleEffect::Drop, RuleEffect::Duplicate], 0);
        assert_eq!((dropped.lost, dropped.copy_due_at), (Some(LossReason::Dropped), None));
    }

    #[test]
    fn one_link_does_not_reshuffle_another() {
        let mut quiet = network(LinkConditions::default());
        let mut busy = network(LinkConditions::default());
        for _ in 0..50 {
            busy.decide(B, A, 0, 0);
        }
        for now in 0..50 {
            assert_eq!(quiet.decide(A, B, 0, now).due_at, busy.decide(A, B, 0, now).due_at);
        }
    }

    #[test]
    fn conditions_change_no_delay_but_their_own() {
        let mut fault_free = network(LinkConditions::default());
        let mut lossy = network(LinkConditions { loss_ppm: 500_000, ..LinkConditions::default() });
        for now in 0..50 {
            assert_eq!(fault_free.decide(A, B, 0, now).due_at, lossy.decide(A, B, 0, now).due_at);
        }
    }

    #[test]
    fn delays_stay_within_their_bounds_and_have_their_mean() {
        let mut rng = Rng::new(1);
        let uniform = Delay::Uniform { lo: 5_000, hi: 20_000 };
        let tail = Delay::Tail { base: 5_000, mean: 10_000 };
        let mut sums = (0, 0);
        for _ in 0..10_000 {
            let (u, t) = (uniform.sample(rng.next_u64()), tail.sample(rng.next_u64()));
            assert!((5_000..=20_000).contains(&u));
            assert!((5_000..=205_000).contains(&t));
            sums = (sums.0 + u, sums.1 + t);
        }
        assert!((12_300..12_700).contains(&(sums.0 / 10_000)), "{}", sums.0 / 10_000);
        assert!((14_600..15_400).contains(&(sums.1 / 10_000)), "{}", sums.1 / 10_000);
    }

    #[test]
    fn a_rule_applies_to_matching_messages_until_it_ends() {
        let mut net = network(LinkConditions::default());
        net.add_rule(ActiveRule {
            number: 1,
            until: 100,
            effect: RuleEffect::Drop,
            from: 1,
            to: 2,
            kind: Some(3),
        });
        assert_eq!(net.decide(A, B, 3, 99).lost, Some(LossReason::Dropped));
        assert_eq!(net.decide(A, B, 2, 99).lost, None);
        assert_eq!(net.decide(B, A, 3, 99).lost, None);
        assert_eq!(net.decide(A, B, 3, 100).lost, None);
    }
}
