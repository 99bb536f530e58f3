//! Tests handlers without a cluster: messages in, effects out.

use crate::paxos::*;
use interleave_sim::info::ParamValue;
use interleave_sim::testing;

pub const N1: NodeId = NodeId(0);
pub const N2: NodeId = NodeId(1);
pub const N3: NodeId = NodeId(2);
pub const N4: NodeId = NodeId(3);
pub const N5: NodeId = NodeId(4);
pub const C1: NodeId = NodeId(5);

/// Five nodes with the given numbers of proposers, acceptors and learners, and flaws.
pub fn paxos(roles: (u64, u64, u64), flaws: &[&str]) -> Paxos {
    let counts = [("proposers", roles.0), ("acceptors", roles.1), ("learners", roles.2)];
    let values = counts.map(|(name, count)| (name, ParamValue::Count(count)));
    Paxos::new(&testing::params::<Paxos>(5, &values, flaws))
}

/// The effects of an event.
pub type Seen = testing::Seen<Paxos>;

/// Runs a handler on a state that the caller owns, so that one engine can serve many nodes.
pub fn act(
    paxos: &Paxos,
    state: &mut State,
    handler: impl FnOnce(&Paxos, &mut State, &mut Cx<'_, Paxos>),
) -> Seen {
    let mut lab = testing::Lab::<Paxos>::new(&Params::defaults(Paxos::INFO), state.me);
    lab.act(|_, _, cx| handler(paxos, state, cx))
}

pub fn receive(paxos: &Paxos, state: &mut State, from: NodeId, msg: Msg) -> Seen {
    act(paxos, state, |paxos, state, cx| paxos.on_message(state, from, msg, cx))
}

pub fn fire(paxos: &Paxos, state: &mut State, timer: impl Into<TimerTag>) -> Seen {
    act(paxos, state, |paxos, state, cx| paxos.on_timer(state, timer.into(), cx))
}

pub fn request(paxos: &Paxos, state: &mut State, value: &str) -> Seen {
    let request = Request { client: C1, number: 1, op: Propose(value.into()) };
    act(paxos, state, |paxos, state, cx| paxos.on_request(state, request, cx))
}

pub fn ballot(round: u32, node: NodeId) -> Ballot {
    Ballot::new(round, node)
}

pub fn proposal(round: u32, node: NodeId, value: &str) -> Proposal {
    Proposal { ballot: ballot(round, node), value: value.into() }
}

pub fn promise(round: u32, node: NodeId, accepted: Option<Proposal>) -> Msg {
    Msg::Promise { ballot: ballot(round, node), accepted }
}
