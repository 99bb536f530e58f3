//! The ways to lie. A liar keeps its state by the honest rules, and changes only what it sends.

use super::conduct::Conduct;
use super::info::Note;
use super::state::{Proposal, Replica};
use super::{Msg, Pbft};
use interleave_blocks::sessions::Command;
use interleave_model::spec::{KeyValueOp, KeyValueOut};
use interleave_model::types::NodeId;
use interleave_sim::protocol::{Cx, Request};

/// The value that liars report for every key. They agree on it, so their replies match.
const FALSE_VALUE: &str = "666";

/// An equivocating primary tells one in this many backups the other story, and at least one.
const MISLED_ONE_IN: u32 = 3;

/// How many confirmations a liar remembers. It confirms nothing that is older than all of them.
const ECHOES_MAX: usize = 100;

/// A forging primary replaces the requests that its new view must keep by null requests.
pub(super) fn forge(replica: &Replica, kept: &mut [Proposal], cx: &mut Cx<'_, Pbft>) {
    if replica.conduct != Conduct::Forging {
        return;
    }
    for proposal in kept.iter_mut().filter(|proposal| proposal.command != Command::NoOp) {
        let request = std::mem::replace(&mut proposal.command, Command::NoOp);
        cx.report(Note::NewViewForged, || [request.short().into(), proposal.sequence.into()]);
    }
}

impl Pbft {
    pub(super) fn change_conduct(
        &self,
        replica: &mut Replica,
        command: &str,
        cx: &mut Cx<'_, Pbft>,
    ) {
        if let Some(next) = replica.conduct.after(command) {
            replica.conduct = next;
            cx.report(Note::ConductChanged, || [next.words().into()]);
            self.accuse(replica, cx);
        }
    }

    /// An accusing replica asks for the next view. It stays in its own, so the message omits all
    /// that it prepares later.
    pub(super) fn accuse(&self, replica: &Replica, cx: &mut Cx<'_, Pbft>) {
        if replica.conduct == Conduct::Accusing && replica.is_active {
            let view = replica.view + 1;
            cx.report(Note::Accused, || [view.into()]);
            self.multicast(replica, &Msg::ViewChange(replica.view_change(view)), cx);
        }
    }

    /// Sends a message that the rules demand, or what a liar makes of it.
    pub(super) fn send(&self, replica: &Replica, to: NodeId, msg: Msg, cx: &mut Cx<'_, Pbft>) {
        match (replica.conduct, msg) {
            (Conduct::Mute, _)
            | (Conduct::Equivocating, Msg::Prepare(_) | Msg::Commit(_))
            | (Conduct::Misreporting, Msg::Result { .. }) => {}
            (Conduct::Equivocating, Msg::PrePrepare(proposal)) if self.misleads(&proposal, to) => {
                cx.report(Note::Equivocated, || [to.into(), proposal.sequence.into()]);
                cx.send(to, Msg::PrePrepare(Proposal { command: Command::NoOp, ..proposal }));
            }
            (_, msg) => cx.send(to, msg),
        }
    }

    /// Returns true for the backups that get the other story. They take turns.
    fn misleads(&self, proposal: &Proposal, backup: NodeId) -> bool {
        let place = (backup.0 + self.replicas - self.primary(proposal.view).0) % self.replicas;
        let one_in = MISLED_ONE_IN.min(self.replicas - 1);
        (u64::from(place) + proposal.sequence - 1).is_multiple_of(one_in.into())
    }

    /// An equivocating replica prepares and commits what the sender has, but only towards the
    /// sender. It does so once, or two liars would confirm each other for ever.
    pub(super) fn mislead(
        &self,
        replica: &mut Replica,
        from: NodeId,
        msg: &Msg,
        cx: &mut Cx<'_, Pbft>,
    ) {
        let (Msg::PrePrepare(proposal) | Msg::Prepare(proposal)) = msg else { return };
        let echo = (proposal.view, proposal.sequence, from);
        if replica.conduct != Conduct::Equivocating || !replica.echoed.insert(echo) {
            return;
        }
        if replica.echoed.len() > ECHOES_MAX && replica.echoed.pop_first() == Some(echo) {
            return;
        }
        cx.report(Note::Echoed, || [from.into(), proposal.command.short().into()]);
        if self.primary(proposal.view) != replica.me {
            cx.send(from, Msg::Prepare(proposal.clone()));
        }
        cx.send(from, Msg::Commit(proposal.clone()));
    }

    /// A misreporting replica says that a key has a false value, or that a write has failed.
    pub(super) fn answer_falsely(
        &self,
        replica: &Replica,
        request: &Request<KeyValueOp>,
        cx: &mut Cx<'_, Pbft>,
    ) {
        if replica.conduct != Conduct::Misreporting {
            return;
        }
        let answer = match request.op {
            KeyValueOp::Get(_) => KeyValueOut::Value(Some(FALSE_VALUE.into())),
            _ => KeyValueOut::Mismatch,
        };
        let Request { client, number, .. } = *request;
        cx.report(Note::Misreported, || [client.into()]);
        cx.send(self.proxy(), Msg::Result { view: replica.view, client, number, answer });
    }
}
