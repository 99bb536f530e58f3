//! The command `propose`, which starts a ballot of the reader's choice without a client.

use super::Paxos;
use super::ballot::Ballot;
use super::given::parse_value;
use super::info::Note;
use super::state::State;
use interleave_model::spec::Shortcut;
use interleave_model::types::NodeNames;
use interleave_sim::command::Command;
use interleave_sim::protocol::Cx;

/// The value that the stage offers to each server.
const VALUES: [&str; 9] = ["x", "y", "z", "u", "v", "w", "r", "s", "t"];

impl Paxos {
    pub(super) fn on_propose(&self, state: &mut State, command: &Command, cx: &mut Cx<'_, Paxos>) {
        match self.ballot_to_start(state, command) {
            Ok(ballot) => {
                state.client_value = Some(command.word(1).clone());
                self.prepare(state, ballot, cx);
            }
            Err(why) => cx.report(Note::CommandRefused, || [why.into()]),
        }
    }

    /// Offers a proposer its next ballot.
    pub(super) fn offers(&self, state: &State, names: NodeNames) -> Vec<Shortcut> {
        if !self.roles.proposes(state.me) || names.clients > 0 {
            return Vec::new();
        }
        let highest = self.highest_known(state);
        let above = highest.round.max(state.round);
        let ballot = match highest.node {
            Some(_) => Ballot::new(above + 1, state.me),
            None => self.plain_ballot(state.me, above),
        };
        let value = VALUES[state.me.index()];
        let label = format!("Propose {value} in ballot {ballot}");
        vec![Shortcut::new(&label, &format!("propose {ballot} {value}"))]
    }

    /// Returns the ballot of a command, or the reason to refuse it.
    fn ballot_to_start(&self, state: &State, command: &Command) -> Result<Ballot, &'static str> {
        if !self.roles.proposes(state.me) {
            return Err("it is no proposer");
        }
        if self.has_clients {
            return Err("its values come from clients, so this command needs clients=0");
        }
        let ballot = Ballot::parse(command.word(0))?;
        parse_value(command.word(1))?;
        if ballot.node.is_some_and(|node| node != state.me) || state.is_taken(ballot, state.me) {
            return Err("that ballot belongs to another proposer");
        }
        if ballot <= state.claims.used {
            return Err("its ballot must be higher than all that it has used");
        }
        if self.given.iter().any(|given| given.accepted == ballot) {
            return Err("that ballot already has a value in the given state");
        }
        Ok(ballot)
    }
}
