//! Proposers (§2.2, §2.4) and their clients.

use super::ballot::Ballot;
use super::info::Note;
use super::state::{Phase, Proposal, State};
use super::{Msg, Paxos, Timer};
use interleave_blocks::quorum::bit;
use interleave_model::spec::Propose;
use interleave_model::types::NodeId;
use interleave_sim::protocol::{Answer, Cx, Request};

/// The value that the flaw `value_invented` proposes.
const PLACEHOLDER: &str = "empty";

impl Paxos {
    /// Handles a client's request to propose a value.
    pub(super) fn take_request(
        &self,
        state: &mut State,
        request: Request<Propose>,
        cx: &mut Cx<'_, Paxos>,
    ) {
        let (client, number) = (request.client, request.number);
        if self.given.iter().any(|given| !given.accepted.is_none()) {
            return cx.reply(
                client,
                number,
                Answer::Refused("with given values, only servers propose"),
            );
        }
        if !self.roles.proposes(state.me) {
            let Some(proposer) = self.roles.proposer(state.me.0) else {
                cx.reply(client, number, Answer::Refused("no server is a proposer"));
                return;
            };
            cx.report(Note::RequestRedirected, || [client.into(), proposer.into()]);
            cx.reply(client, number, Answer::Redirect(Some(proposer)));
            return;
        }
        if !self.remembers && state.learned.take().is_some() {
            state.client_value = None;
        }
        if let Some(value) = state.learned.clone() {
            cx.reply(client, number, Answer::Done(value));
            return;
        }
        if !state.waiting.contains(&(client, number)) {
            state.waiting.push((client, number));
        }
        if state.client_value.is_none() {
            state.client_value = Some(request.op.0);
        } else {
            cx.report(Note::RequestWaits, || [client.into()]);
        }
        if state.phase == Phase::Idle {
            self.start_ballot(state, cx);
        }
    }

    /// Handles a learner's question for the chosen value. A ballot in progress will answer it.
    pub(super) fn on_inquire(&self, state: &mut State, cx: &mut Cx<'_, Paxos>) {
        if state.phase == Phase::Idle {
            self.start_ballot(state, cx);
        }
    }

    /// §2.5: a proposer remembers the highest number that it used, and begins with a higher one.
    fn start_ballot(&self, state: &mut State, cx: &mut Cx<'_, Paxos>) {
        let above = state.round.max(self.highest_given().round);
        let ballot = match self.highest_known(state).is_plain() {
            true => self.plain_ballot(state.me, above),
            false => Ballot::new(above + 1, state.me),
        };
        self.prepare(state, ballot, cx);
    }

    /// The highest ballot that is given or on a node's disk. New ballots follow its notation.
    pub(super) fn highest_known(&self, state: &State) -> Ballot {
        self.highest_given().max(state.promised).max(state.claims.used)
    }

    /// A proposer's next plain ballot. §2.5: proposers take their numbers from disjoint sets.
    pub(super) fn plain_ballot(&self, proposer: NodeId, above: u32) -> Ballot {
        let mut turns = above..above + self.servers;
        let turn = turns.find(|turn| self.roles.proposer(*turn) == Some(proposer));
        Ballot::plain(turn.unwrap_or(above) + 1)
    }

    /// Phase 1 (a): a proposer sends a prepare request with its proposal number.
    pub(super) fn prepare(&self, state: &mut State, ballot: Ballot, cx: &mut Cx<'_, Paxos>) {
        state.round = state.round.max(ballot.round);
        state.claims.used = ballot;
        state.phase = Phase::Prepare;
        state.ballot = ballot;
        state.proposed = None;
        state.promises = 0;
        state.highest = None;
        state.overtaken = false;
        cx.report(Note::Prepared, || [ballot.into()]);
        cx.set_timer(Timer::Retry, self.timeout_us, self.timeout_us);
        self.to_acceptors(state, &Msg::Prepare(ballot), cx);
    }

    /// Phase 2 (a): with promises of a quorum it proposes the value of the highest-numbered
    /// proposal among the responses, or any value if there is none.
    pub(super) fn on_promise(
        &self,
        state: &mut State,
        from: NodeId,
        ballot: Ballot,
        accepted: Option<Proposal>,
        cx: &mut Cx<'_, Paxos>,
    ) {
        if state.phase != Phase::Prepare || ballot != state.ballot {
            cx.report(Note::LateAnswerIgnored, || ["a promise for".into(), ballot.into()]);
            return;
        }
        // One bit for each acceptor: a duplicate promise counts once.
        state.promises |= bit(from);
        let keeps_first = self.flaws.any_value_adopted && state.highest.is_some();
        if Ballot::of(&accepted) > Ballot::of(&state.highest) && !keeps_first {
            state.highest = accepted;
        }
        if state.promises.count_ones() < self.quorum(self.quorums.phase1) {
            return;
        }
        let mut adopted = state.highest.as_ref();
        if self.flaws.accepted_value_ignored && state.client_value.is_some() {
            adopted = None;
        }
        let value = match (adopted, &state.client_value) {
            (Some(highest), _) => {
                let Proposal { ballot: old, value } = highest.clone();
                cx.report(Note::ValueAdopted, || [value.clone().into(), old.into(), ballot.into()]);
                value
            }
            (None, Some(client_value)) => {
                let value = client_value.clone();
                let [brief, why] = match state.highest {
                    None => ["no value was accepted", "has not heard of any accepted value"],
                    Some(_) => ["an accepted value is ignored", "ignores the accepted value"],
                };
                cx.report(Note::ValueFree, || {
                    [value.clone().into(), ballot.into(), brief.into(), why.into()]
                });
                value
            }
            (None, None) if self.flaws.value_invented => PLACEHOLDER.into(),
            (None, None) => {
                cx.report(Note::NothingToPropose, || []);
                state.phase = Phase::Idle;
                cx.cancel_timer(Timer::Retry);
                return;
            }
        };
        state.phase = Phase::Accept;
        state.proposed = Some(value.clone());
        if !state.overtaken {
            cx.set_timer(Timer::Retry, self.timeout_us, self.timeout_us);
        }
        self.to_acceptors(state, &Msg::Accept(Proposal { ballot, value }), cx);
    }

    /// Handles a refusal by an acceptor that has promised a higher ballot.
    pub(super) fn on_nack(
        &self,
        state: &mut State,
        ballot: Ballot,
        promised: Ballot,
        cx: &mut Cx<'_, Paxos>,
    ) {
        if ballot == state.ballot {
            self.overtake(state, promised, cx);
        } else {
            cx.report(Note::LateAnswerIgnored, || ["a refusal of".into(), ballot.into()]);
        }
    }

    /// Backs off after a higher ballot was seen, to try again with an even higher one. Until then,
    /// answers still count.
    pub(super) fn overtake(&self, state: &mut State, ballot: Ballot, cx: &mut Cx<'_, Paxos>) {
        if state.phase == Phase::Idle || ballot <= state.ballot {
            return;
        }
        state.round = state.round.max(ballot.round);
        if !state.overtaken {
            state.overtaken = true;
            let own = state.ballot;
            cx.report(Note::BallotOvertaken, || [own.into(), ballot.into()]);
            cx.set_timer(Timer::Retry, self.backoff.0, self.backoff.1);
        }
    }

    /// Tries again after the back-off, or after a timeout without enough answers.
    pub(super) fn on_retry_timeout(&self, state: &mut State, cx: &mut Cx<'_, Paxos>) {
        // A proposer that knows the chosen value needs no ballot. A learner that misses it will ask
        // again.
        if state.phase == Phase::Idle || state.learned.is_some() {
            state.phase = Phase::Idle;
            return;
        }
        if !state.overtaken {
            let ballot = state.ballot;
            cx.report(Note::TimedOut, || [ballot.into()]);
        }
        self.start_ballot(state, cx);
    }

    fn to_acceptors(&self, state: &mut State, msg: &Msg, cx: &mut Cx<'_, Paxos>) {
        let me = state.me;
        for node in cx.names().servers().filter(|node| self.roles.accepts(*node)) {
            if node != me || self.self_messages {
                cx.send(node, msg.clone());
            }
        }
        if self.roles.accepts(me) && !self.self_messages {
            self.on_message_of(state, me, msg.clone(), cx);
        }
    }
}
