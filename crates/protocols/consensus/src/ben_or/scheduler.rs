//! The scheduler: a network with a will. It loses nothing and changes nothing but the order.

use super::info::Note;
use super::lookahead::Plan;
use super::round::{Bit, Tally};
use super::state::{Body, Phase, Scheduler, Timer, Votes, tally};
use super::{BenOr, Order};
use interleave_blocks::reliable::Reliable;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

impl BenOr {
    /// Takes a message that a process has sent to all.
    pub(super) fn collect(
        &self,
        scheduler: &mut Scheduler,
        (from, body): (NodeId, Body),
        channels: &mut Reliable<Body>,
        cx: &mut Cx<'_, Self>,
    ) {
        let (stage, vote) = match body {
            Body::Vote(stage, vote) => (stage, vote),
            Body::Decision(value) => return self.give_up(scheduler, (from, value), channels, cx),
            Body::Delivery(..) => return,
        };
        if let (Phase::Report, Some(estimate)) = (stage.phase, vote) {
            scheduler.estimates.insert(from, estimate);
        }

        // A process that has got the others of this stage gets a late message at once.
        let is_over = scheduler.has_lost || stage < scheduler.stage;
        let is_served =
            |to: &NodeId| is_over || stage == scheduler.stage && to.0 < scheduler.served;
        for to in self.processes().filter(is_served) {
            channels.send(to, Body::Delivery(stage, vec![(from, vote)]), cx);
        }
        if is_over {
            return;
        }

        let votes = scheduler.held.entry(stage).or_default();
        if let Err(place) = votes.binary_search_by_key(&from, |(sender, _)| *sender) {
            votes.insert(place, (from, vote));
        }
        if stage == scheduler.stage && votes.len() == 1 {
            self.be_patient(scheduler, cx);
        }
        self.search(scheduler, channels, cx);
    }

    /// Limits the search's wait for the rest of a stage, which a crashed process never sends.
    pub(super) fn be_patient(&self, scheduler: &Scheduler, cx: &mut Cx<'_, Self>) {
        match self.order == Order::Search && !scheduler.votes().is_empty() {
            true => cx.set_timer(Timer::Patience, self.patience, self.patience),
            false => cx.cancel_timer(Timer::Patience),
        }
    }

    /// Lets the search hand on the present stage, once it is complete or has taken too long.
    pub(super) fn search(
        &self,
        scheduler: &mut Scheduler,
        channels: &mut Reliable<Body>,
        cx: &mut Cx<'_, Self>,
    ) {
        let senders: Vec<NodeId> = scheduler.votes().iter().map(|(from, _)| *from).collect();
        let is_due = scheduler.is_impatient || senders.len() as u32 == self.round.processes;
        if self.order != Order::Search || !is_due {
            return;
        }
        let Some(plan) = self.plan(scheduler) else { return };
        cx.report(if plan.is_endless() { Note::Stalls } else { Note::Delays }, || {
            [scheduler.stage.round.into()]
        });
        for to in self.processes() {
            let hand = senders.iter().zip(&plan.hands).find(|(sender, _)| **sender == to);
            self.serve(scheduler, hand.map(|(_, hand)| *hand).unwrap_or_default(), channels, cx);
        }
    }

    /// The best hands for the senders of the present stage. `None` while too few have sent.
    pub(super) fn plan(&self, scheduler: &Scheduler) -> Option<Plan> {
        let votes = Some(scheduler.votes()).filter(|it| it.len() as u32 >= self.round.awaited())?;
        let estimate = |(from, _): &(NodeId, _)| scheduler.estimates.get(from).copied();
        let estimates: Vec<Bit> = votes.iter().map(estimate).collect::<Option<_>>()?;
        let (lookahead, round) = (self.lookahead.as_ref()?, scheduler.stage.round);
        Some(match scheduler.stage.phase {
            Phase::Report => lookahead.plan_reports(round, &estimates),
            Phase::Proposal => lookahead.plan_proposals(round, &estimates, tally(votes)),
        })
    }

    /// The reader's move: the next process hears the messages of `word` first.
    pub(super) fn on_pass(
        &self,
        scheduler: &mut Scheduler,
        word: &str,
        channels: &mut Reliable<Body>,
        cx: &mut Cx<'_, Self>,
    ) {
        match Tally::read(word).filter(|hand| self.hands(scheduler).contains(hand)) {
            Some(hand) => {
                cx.report(Note::Passed, || [NodeId(scheduler.served).into()]);
                self.serve(scheduler, hand, channels, cx);
            }
            None => cx.report(Note::NoSuchHand, || [self.round.awaited().into()]),
        }
    }

    /// What the next process can be made to hear first.
    pub(super) fn hands(&self, scheduler: &Scheduler) -> Vec<Tally> {
        tally(scheduler.votes()).hands(self.round.awaited())
    }

    /// Hands all messages of the present stage to the next process, those of `hand` first.
    fn serve(
        &self,
        scheduler: &mut Scheduler,
        hand: Tally,
        channels: &mut Reliable<Body>,
        cx: &mut Cx<'_, Self>,
    ) {
        let (mut first, mut rest) = (Votes::new(), Votes::new());
        for &(from, vote) in scheduler.votes() {
            let is_wanted = tally(&first).count(vote) < hand.count(vote);
            if is_wanted { &mut first } else { &mut rest }.push((from, vote));
        }
        first.extend(rest);
        channels.send(NodeId(scheduler.served), Body::Delivery(scheduler.stage, first), cx);

        scheduler.served += 1;
        if scheduler.served == self.round.processes {
            scheduler.held.remove(&scheduler.stage);
            scheduler.stage = scheduler.stage.next();
            (scheduler.served, scheduler.is_impatient) = (0, false);
            self.be_patient(scheduler, cx);
        }
    }

    /// Hands on the first decision, and all that is still held.
    fn give_up(
        &self,
        scheduler: &mut Scheduler,
        (from, value): (NodeId, Bit),
        channels: &mut Reliable<Body>,
        cx: &mut Cx<'_, Self>,
    ) {
        if std::mem::replace(&mut scheduler.has_lost, true) {
            return;
        }
        cx.cancel_timer(Timer::Patience);
        for (stage, votes) in std::mem::take(&mut scheduler.held) {
            let served = if stage == scheduler.stage { scheduler.served } else { 0 };
            for to in self.processes().skip(served as usize) {
                channels.send(to, Body::Delivery(stage, votes.clone()), cx);
            }
        }
        for to in self.processes().filter(|to| *to != from) {
            channels.send(to, Body::Decision(value), cx);
        }
    }
}
