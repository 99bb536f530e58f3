//! A process of Protocol A.

use super::BenOr;
use super::info::Note;
use super::round::{Bit, Conclusion, Tally, Vote, sign};
use super::state::{Body, Phase, Process, Stage, tally};
use super::view::ROUNDS_SHOWN;
use interleave_blocks::reliable::Reliable;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Cx;

impl BenOr {
    /// Reports the input, unless the process has done so before a crash.
    pub(super) fn start(
        &self,
        process: &mut Process,
        channels: &mut Reliable<Body>,
        cx: &mut Cx<'_, Self>,
    ) {
        if process.stage.is_some() {
            return;
        }
        if self.input_ignored {
            process.estimate = Bit::Zero;
        }
        self.enter(process, (Stage::default(), Some(process.estimate)), channels, cx);
    }

    pub(super) fn on_body(
        &self,
        process: &mut Process,
        from: NodeId,
        body: Body,
        channels: &mut Reliable<Body>,
        cx: &mut Cx<'_, Self>,
    ) {
        match body {
            Body::Vote(stage, vote) => hear(process, stage, (from, vote)),
            Body::Delivery(stage, votes) => {
                votes.into_iter().for_each(|it| hear(process, stage, it))
            }
            Body::Decision(value) if process.decision.is_none() => {
                cx.report(Note::Told, || [sign(Some(value)).into()]);
                self.decide(process, value, channels, cx);
            }
            Body::Decision(_) => {}
        }

        while let Some((stage, hand)) = self.take_hand(process) {
            match stage.phase {
                Phase::Report => self.propose(process, (stage, hand), channels, cx),
                Phase::Proposal => self.conclude(process, (stage, hand), channels, cx),
            }
        }
    }

    /// Returns the first n − f messages of the present stage, once they are there.
    fn take_hand(&self, process: &mut Process) -> Option<(Stage, Tally)> {
        let stage = process.stage?;
        let hand = tally(process.inbox.get(&stage)?.get(..self.round.awaited() as usize)?);
        process.inbox.remove(&stage);
        process.shown.hand = Some(hand);
        Some((stage, hand))
    }

    fn propose(
        &self,
        process: &mut Process,
        (stage, reports): (Stage, Tally),
        channels: &mut Reliable<Body>,
        cx: &mut Cx<'_, Self>,
    ) {
        let proposal = self.round.propose(reports);
        match proposal {
            Some(_) => cx.report(Note::Proposed, || {
                let (count, all) = (reports.count(proposal), self.round.processes);
                let who = match 2 * count > all {
                    true => "a majority".to_string(),
                    false => format!("only {count} of {all} processes"),
                };
                [sign(proposal).into(), stage.round.into(), who.into()]
            }),
            None => cx.report(Note::NoMajority, || [stage.round.into()]),
        }
        process.shown.proposal = proposal;
        self.enter(process, (stage.next(), proposal), channels, cx);
    }

    fn conclude(
        &self,
        process: &mut Process,
        (stage, proposals): (Stage, Tally),
        channels: &mut Reliable<Body>,
        cx: &mut Cx<'_, Self>,
    ) {
        let conclusion = self.round.conclude(stage.round, process.estimate, proposals);
        let (note, value) = match conclusion {
            Conclusion::Decide(value) => (Note::Decided, value),
            Conclusion::Adopt(value) => (Note::Adopted, value),
            Conclusion::FallBack(value) => (Note::FellBack, value),
            Conclusion::Toss => (Note::Tossed, [Bit::Zero, Bit::One][cx.choose(2) as usize]),
        };
        cx.report(note, || [sign(Some(value)).into(), stage.round.into()]);
        process.estimate = value;
        if process.shown.rounds.len() == ROUNDS_SHOWN {
            process.shown.rounds.pop_front();
        }
        process.shown.rounds.push_back((stage.round, conclusion, value));

        match conclusion {
            Conclusion::Decide(_) => self.decide(process, value, channels, cx),
            _ => self.enter(process, (stage.next(), Some(value)), channels, cx),
        }
    }

    /// Decides and stops. The others may need this process's messages, so it tells them instead.
    fn decide(
        &self,
        process: &mut Process,
        value: Bit,
        channels: &mut Reliable<Body>,
        cx: &mut Cx<'_, Self>,
    ) {
        (process.decision, process.estimate) = (Some(value), value);
        process.inbox.clear();
        self.send_to_all(&Body::Decision(value), channels, cx);
    }

    /// Begins a stage by sending its message to all processes, including this one.
    fn enter(
        &self,
        process: &mut Process,
        (stage, vote): (Stage, Vote),
        channels: &mut Reliable<Body>,
        cx: &mut Cx<'_, Self>,
    ) {
        process.stage = Some(stage);
        self.send_to_all(&Body::Vote(stage, vote), channels, cx);
        if self.scheduler().is_none() {
            hear(process, stage, (cx.me(), vote));
        }
    }

    fn send_to_all(&self, body: &Body, channels: &mut Reliable<Body>, cx: &mut Cx<'_, Self>) {
        match self.scheduler() {
            Some(scheduler) => channels.send(scheduler, body.clone(), cx),
            None => cx.others().for_each(|to| channels.send(to, body.clone(), cx)),
        }
    }
}

/// Keeps a message, unless its stage is over or it repeats one of its sender.
fn hear(process: &mut Process, stage: Stage, (from, vote): (NodeId, Vote)) {
    process.shown.received += 1;
    if process.decision.is_none() && Some(stage) >= process.stage {
        let votes = process.inbox.entry(stage).or_default();
        if votes.iter().all(|(sender, _)| *sender != from) {
            votes.push((from, vote));
        }
    }
}
