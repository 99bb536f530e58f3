//! The safety of each instance and of the sequence, checked after every event. The cost is
//! proportional to the event's changes.
//!
//! The checks keep the history that the proof of §2.2 uses: every proposal that was ever accepted,
//! with its acceptors; every value chosen by a true quorum; and the highest promise of every
//! acceptor. They read the stable storage of acceptors, and do not rely on the engine's
//! conclusions, but check them.

use std::rc::Rc;

use super::MultiPaxos;
use super::info::Property;
use super::ledger::{Ledger, Proposal, Slot};
use super::start::can_be_chosen;
use super::state::State;
use interleave_blocks::ballot::Ballot;
use interleave_blocks::flexible::Quorums;
use interleave_blocks::quorum::bit;
use interleave_blocks::sessions::Command;
use interleave_model::spec::KeyValueOp;
use interleave_model::types::{NodeId, NodeNames};
use interleave_sim::chunks::Chunks;
use interleave_sim::protocol::{Request, Servers};
use interleave_sim::verdict::Verdicts;

/// The history variables of the properties. Copies share their common parts.
#[derive(Clone, Debug, Default, Hash)]
pub struct Monitor {
    seen: Vec<Seen>,
    instances: Chunks<Instance>,
    /// The requests by the index of their client and their serial number.
    calls: Vec<Chunks<Call>>,
    /// The first ballot that was seen to have a leader.
    led: Option<Ballot>,
    reached: Reached,
}

/// The state of a server when it was last observed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Seen {
    promised: Ballot,
    leads: bool,
    /// How many entries were written to each of its ledgers.
    accepted: u64,
    learned: u64,
    journal: u64,
    intake: u64,
}

/// The history of one slot.
#[derive(Clone, Debug, Default, Hash)]
struct Instance {
    tried: Vec<Tried>,
    /// The chosen values, each with the lowest ballot in which it was chosen. More than one value
    /// is a violation.
    chosen: Vec<Proposal>,
    /// The command that was applied first, and the server that applied it.
    applied: Option<(Command, NodeId)>,
}

/// A proposal that some server has accepted.
#[derive(Clone, Debug, Hash)]
struct Tried {
    proposal: Proposal,
    /// The first server that accepted it.
    by: NodeId,
    /// The servers that have accepted it, a bit for each.
    acceptors: u64,
}

/// A client's request: the operation, if any server has taken it, and the slot in which it took effect.
#[derive(Clone, Debug, Default, Hash)]
struct Call {
    asked: Option<Rc<Request<KeyValueOp>>>,
    effect: Slot,
}

/// The `sometimes` properties that were reported.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct Reached {
    replaced: bool,
    chosen: bool,
    applied: bool,
    carried_over: bool,
    gap_filled: bool,
}

/// The state that a check reads.
struct Scene<'a> {
    node: NodeId,
    state: &'a State,
    before: Seen,
    names: NodeNames,
    quorums: Quorums,
}

impl Monitor {
    /// Checks the server at which an event happened. The first call checks all servers, because
    /// their given initial states belong to the history.
    pub(super) fn observe(
        &mut self,
        quorums: Quorums,
        servers: &Servers<'_, MultiPaxos>,
        node: NodeId,
        verdicts: &mut Verdicts,
    ) {
        let names = servers.names;
        if self.seen.is_empty() {
            self.seen.resize(servers.states.len(), Seen::default());
            for (state, node) in servers.states.iter().zip(names.servers()) {
                let scene = Scene { node, state, before: Seen::default(), names, quorums };
                self.acceptance(&scene, verdicts);
                self.seen[node.index()].accepted = state.accepted.written().len();
                // Later ballots may have replaced the acceptances that chose a given slot.
                for (slot, proposal) in fresh(&state.learned, 0) {
                    if can_be_chosen(quorums, servers.states.iter().map(|it| &**it), slot) {
                        self.choice(&scene, slot, proposal, verdicts);
                    }
                }
            }
        }
        let state = &*servers.states[node.index()];
        let now = Seen::of(state);
        let before = std::mem::replace(&mut self.seen[node.index()], now);
        if before == now {
            return;
        }
        let scene = Scene { node, state, before, names, quorums };
        if now.intake > before.intake
            && let Some(request) = &state.intake.last
        {
            self.call(request.client, request.number).asked = Some(request.clone());
        }
        self.promise(&scene, verdicts);
        self.leadership(&scene, verdicts);
        self.acceptance(&scene, verdicts);
        self.learning(&scene, verdicts);
        if now.journal != before.journal {
            self.application(&scene, verdicts);
        }
    }

    /// A promise must hold for ever, even after a crash.
    fn promise(&mut self, scene: &Scene<'_>, verdicts: &mut Verdicts) {
        let Scene { node, state, before, names, .. } = *scene;
        if state.promised < before.promised {
            verdicts.report(Property::PromisesKept, &[node], || {
                format!(
                    "{} has forgotten its promise for ballot {}",
                    names.name(node),
                    before.promised
                )
            });
            // The promise still counts, even if the server has forgotten it.
            self.seen[node.index()].promised = before.promised;
        }
    }

    fn leadership(&mut self, scene: &Scene<'_>, verdicts: &mut Verdicts) {
        let Scene { node, state, before, names, .. } = *scene;
        if !state.is_leader() || before.leads && before.promised == state.promised {
            return;
        }
        let text = || format!("{} leads ballot {}", names.name(node), state.promised);
        match self.led {
            None => {
                self.led = Some(state.promised);
                verdicts.report(Property::LeaderEstablished, &[node], text);
            }
            Some(first) if first != state.promised && !self.reached.replaced => {
                self.reached.replaced = true;
                verdicts.report(Property::LeaderReplaced, &[node], text);
            }
            Some(_) => {}
        }
    }

    /// Checks P1a, validity, one value for each ballot, and the consequences of a quorum's
    /// acceptance.
    fn acceptance(&mut self, scene: &Scene<'_>, verdicts: &mut Verdicts) {
        let Scene { node, state, before, names, .. } = *scene;
        for (slot, proposal) in fresh(&state.accepted, before.accepted) {
            let Proposal { ballot, command } = proposal;
            if *ballot < before.promised {
                verdicts.report(Property::PromisesKept, &[node], || {
                    let (name, promised) = (names.name(node), before.promised);
                    format!(
                        "{name} promised ballot {promised}, but accepted {ballot} in slot {slot}"
                    )
                });
            }
            if let Command::Client(request) = command
                && self.call(request.client, request.number).asked.as_ref() != Some(request)
            {
                verdicts.report(Property::Validity, &[node], || {
                    let (name, text) = (names.name(node), command.text(names));
                    format!("{name} accepted {text} in slot {slot}, which no client asked for")
                });
            }
            let instance = self.instance(slot);
            let place = instance.tried.iter().position(|tried| tried.proposal == *proposal);
            let place = place.unwrap_or_else(|| {
                let tried = Tried { proposal: proposal.clone(), by: node, acceptors: 0 };
                instance.tried.push(tried);
                instance.tried.len() - 1
            });
            let tried = &mut instance.tried[place];
            let fresh = tried.acceptors == 0;
            tried.acceptors |= bit(node);
            let chosen = tried.acceptors.count_ones() >= scene.quorums.phase2;
            if fresh {
                self.proposal(scene, slot, proposal, verdicts);
            }
            if chosen {
                self.choice(scene, slot, proposal, verdicts);
            }
        }
    }

    /// Checks a proposal that is accepted for the first time: its ballot has no other value, and no
    /// other value was chosen in a lower ballot.
    fn proposal(
        &mut self,
        scene: &Scene<'_>,
        slot: Slot,
        proposal: &Proposal,
        verdicts: &mut Verdicts,
    ) {
        let Scene { node, names, .. } = *scene;
        let instance = self.instance(slot);
        let same = |tried: &&Tried| tried.proposal.ballot == proposal.ballot;
        if let Some(other) = instance.tried.iter().find(same)
            && other.proposal.command != proposal.command
        {
            let (by, other) = (other.by, other.proposal.command.clone());
            verdicts.report(Property::OneValuePerBallot, &[by, node], || {
                let texts = (other.text(names), proposal.command.text(names));
                format!(
                    "ballot {} has two commands in slot {slot}: {} and {}",
                    proposal.ballot, texts.0, texts.1
                )
            });
        }
        stable(scene, slot, instance, verdicts);
        let earlier = |tried: &Tried| {
            let Proposal { ballot, ref command } = tried.proposal;
            ballot < proposal.ballot && *command == proposal.command && *command != Command::NoOp
        };
        if !self.reached.carried_over && self.instance(slot).tried.iter().any(earlier) {
            self.reached.carried_over = true;
            verdicts.report(Property::ValueCarriedOver, &[node], || {
                format!("{} in slot {slot} and {}", proposal.command.text(names), proposal.ballot)
            });
        }
    }

    /// Records that a value is chosen in a slot, by a quorum of acceptors or because a learner
    /// says so.
    fn choice(
        &mut self,
        scene: &Scene<'_>,
        slot: Slot,
        proposal: &Proposal,
        verdicts: &mut Verdicts,
    ) {
        let Scene { node, names, .. } = *scene;
        let Proposal { ballot, ref command } = *proposal;
        if !self.reached.chosen {
            self.reached.chosen = true;
            verdicts.report(Property::ValueChosen, &[node], || {
                format!("{} in slot {slot} and {ballot}", command.text(names))
            });
        }
        if *command == Command::NoOp && !self.reached.gap_filled {
            self.reached.gap_filled = true;
            verdicts.report(Property::GapFilled, &[node], || format!("a no-op in slot {slot}"));
        }
        let instance = self.instance(slot);
        match instance.chosen.iter_mut().find(|known| known.command == *command) {
            Some(known) if known.ballot <= ballot => return,
            Some(known) => known.ballot = ballot,
            None => instance.chosen.push(proposal.clone()),
        }
        if let [first, .., last] = &instance.chosen[..] {
            verdicts.report(Property::Agreement, &[node], || {
                let texts = (first.command.text(names), last.command.text(names));
                format!(
                    "slot {slot} has two chosen commands: {} in ballot {} and {} in ballot {}",
                    texts.0, first.ballot, texts.1, last.ballot
                )
            });
        }
        stable(scene, slot, instance, verdicts);
    }

    /// A process never learns that a value has been chosen unless it actually has been.
    fn learning(&mut self, scene: &Scene<'_>, verdicts: &mut Verdicts) {
        let Scene { node, state, before, names, .. } = *scene;
        for (slot, proposal) in fresh(&state.learned, before.learned) {
            let known = &self.instance(slot).chosen;
            if known.iter().any(|known| known.command == proposal.command) {
                continue;
            }
            verdicts.report(Property::OnlyChosenLearned, &[node], || {
                let (name, text) = (names.name(node), proposal.command.text(names));
                let quorum = scene.quorums.word();
                format!("{name} considers {text} chosen in slot {slot}: no {quorum} accepted it")
            });
            self.choice(scene, slot, proposal, verdicts);
        }
    }

    /// Every server applies the same commands in slot order, without gaps, and a request takes
    /// effect in one slot.
    fn application(&mut self, scene: &Scene<'_>, verdicts: &mut Verdicts) {
        let Scene { node, state, before, names, .. } = *scene;
        // A restarted server applies everything again, so everything is checked again.
        let first = if state.journal.len() < before.journal { 0 } else { before.journal };
        for step in first..state.journal.len() {
            let Some((slot, took_effect)) = state.journal.get(step) else { continue };
            if slot != step + 1 {
                verdicts.report(Property::StateMachineSafety, &[node], || {
                    let (name, due) = (names.name(node), step + 1);
                    format!("{name} applied slot {slot} when slot {due} was next")
                });
            }
            let Some(Proposal { command, .. }) = state.learned.get(slot) else { continue };
            match &mut self.instance(slot).applied {
                applied @ None => *applied = Some((command.clone(), node)),
                Some((known, _)) if known == command => {}
                Some((other, by)) => {
                    verdicts.report(Property::StateMachineSafety, &[*by, node], || {
                        let (a, b) = (names.name(*by), names.name(node));
                        let texts = (other.text(names), command.text(names));
                        format!(
                            "{a} applied {} in slot {slot}, but {b} applied {}",
                            texts.0, texts.1
                        )
                    })
                }
            }
            if took_effect && let Command::Client(request) = command {
                self.effect(scene, slot, request, verdicts);
            }
        }
    }

    fn effect(
        &mut self,
        scene: &Scene<'_>,
        slot: Slot,
        request: &Request<KeyValueOp>,
        verdicts: &mut Verdicts,
    ) {
        let Scene { node, names, .. } = *scene;
        if !self.reached.applied {
            self.reached.applied = true;
            verdicts.report(Property::CommandApplied, &[node], || format!("slot {slot}"));
        }
        let (client, number) = (request.client, request.number);
        let known = std::mem::replace(&mut self.call(client, number).effect, slot);
        if known != 0 && known != slot {
            verdicts.report(Property::ExactlyOnce, &[node], || {
                let (client, node) = (names.name(client), names.name(node));
                format!(
                    "request {number} of {client} took effect in slot {known}, and again in slot \
                     {slot} on {node}"
                )
            });
        }
    }

    fn instance(&mut self, slot: Slot) -> &mut Instance {
        while self.instances.len() < slot {
            self.instances.push(Instance::default());
        }
        self.instances.get_mut(slot.saturating_sub(1)).expect("just made")
    }

    /// The record of a request.
    fn call(&mut self, client: NodeId, number: u64) -> &mut Call {
        if self.calls.len() <= client.index() {
            self.calls.resize_with(client.index() + 1, Chunks::new);
        }
        let calls = &mut self.calls[client.index()];
        while calls.len() <= number {
            calls.push(Call::default());
        }
        calls.get_mut(number).expect("just made")
    }
}

impl Seen {
    fn of(state: &State) -> Seen {
        Seen {
            promised: state.promised,
            leads: state.is_leader(),
            accepted: state.accepted.written().len(),
            learned: state.learned.written().len(),
            journal: state.journal.len(),
            intake: state.intake.count,
        }
    }
}

/// The entries written to a ledger after the first `before` ones; all of them if the ledger is new.
fn fresh(ledger: &Ledger, before: u64) -> impl Iterator<Item = (Slot, &Proposal)> {
    let written = ledger.written();
    let from = if written.len() < before { 0 } else { before };
    written.range(from, u64::MAX).filter_map(|&slot| Some((slot, ledger.get(slot)?)))
}

/// P2b: if a proposal with a value is chosen, every proposal of a higher ballot has that value.
fn stable(scene: &Scene<'_>, slot: Slot, instance: &Instance, verdicts: &mut Verdicts) {
    for chosen in &instance.chosen {
        for Tried { proposal, by, .. } in &instance.tried {
            if proposal.ballot > chosen.ballot && proposal.command != chosen.command {
                verdicts.report(Property::ChosenStaysChosen, &[*by], || {
                    let names = scene.names;
                    let texts = (chosen.command.text(names), proposal.command.text(names));
                    format!(
                        "{} was chosen for slot {slot} in ballot {}, but {} accepted {} in ballot {}",
                        texts.0,
                        chosen.ballot,
                        names.name(*by),
                        texts.1,
                        proposal.ballot
                    )
                });
            }
        }
    }
}
