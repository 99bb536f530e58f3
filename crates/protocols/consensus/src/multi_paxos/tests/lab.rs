//! Tests a single server: messages in, effects out.

use std::rc::Rc;

use crate::multi_paxos::ledger::{Proposal, Slot};
use crate::multi_paxos::state::Role;
use crate::multi_paxos::*;
use interleave_blocks::ballot::Ballot;
use interleave_model::spec::Service;
use interleave_sim::info::ParamValue;
use interleave_sim::testing;

/// The servers of a cluster of five, and two clients. `n1` is the server under test.
pub const N1: NodeId = NodeId(0);
pub const N2: NodeId = NodeId(1);
pub const N3: NodeId = NodeId(2);
pub const N4: NodeId = NodeId(3);
pub const N5: NodeId = NodeId(4);
pub const C1: NodeId = NodeId(5);
pub const C2: NodeId = NodeId(6);
pub const NAMES: NodeNames = NodeNames { servers: 5, clients: 2 };

/// The server under test. Its window is 3 and its batch 2.
pub type Lab = testing::Lab<MultiPaxos>;
/// The effects of an event.
pub type Seen = testing::Seen<MultiPaxos>;

/// The states in which tests begin.
pub trait Setups {
    /// A fresh server of five, with these flaws.
    fn fresh(flaws: &[&str]) -> Lab;
    /// A fresh server of a cluster of that size.
    fn among(servers: u32, flaws: &[&str]) -> Lab;
    /// A leader of ballot 1.1 whose phase 1 found no accepted proposals.
    fn leader(flaws: &[&str]) -> Lab;
    /// Runs phase 1 with the promises of `n2` and `n3`, which report these accepted proposals.
    fn lead(&mut self, of_n2: &[(Slot, Proposal)], of_n3: &[(Slot, Proposal)]) -> Seen;
    /// The acceptances of `n2` and `n3` for a slot of the leader's own ballot.
    fn choose(&mut self, slot: Slot) -> Seen;
    fn value(&self) -> Option<&str>;
}

impl Setups for Lab {
    fn fresh(flaws: &[&str]) -> Lab {
        Lab::among(5, flaws)
    }

    fn among(servers: u32, flaws: &[&str]) -> Lab {
        let values = [("window", ParamValue::Count(3)), ("batch", ParamValue::Count(2))];
        let params = testing::params::<MultiPaxos>(servers, &values, flaws);
        Lab::new(&Params { clients: 2, ..params }, N1)
    }

    fn leader(flaws: &[&str]) -> Lab {
        let mut lab = Lab::fresh(flaws);
        lab.lead(&[], &[]);
        lab
    }

    fn lead(&mut self, of_n2: &[(Slot, Proposal)], of_n3: &[(Slot, Proposal)]) -> Seen {
        self.timer(Timer::Election);
        let ballot = self.state.promised;
        self.receive(N2, promise(ballot, of_n2));
        let seen = self.receive(N3, promise(ballot, of_n3));
        assert_eq!(self.state.role, Role::Leader);
        seen
    }

    fn choose(&mut self, slot: Slot) -> Seen {
        let ballot = self.state.promised;
        self.receive(N2, Msg::Accepted(Accepted { ballot, slot }));
        self.receive(N3, Msg::Accepted(Accepted { ballot, slot }))
    }

    fn value(&self) -> Option<&str> {
        self.state.machine.store.get("x")
    }
}

/// What tests read from the effects of an event.
pub trait Readings {
    /// The changes of timers, in order; a cancelled one has a minus. Checks the length of each.
    fn timer_changes(&self) -> Vec<String>;
    /// The only message that was sent.
    fn only(&self) -> &Msg;
    /// The Accepts that were sent: to whom, ballot, slot, value.
    fn accepts(&self) -> Vec<String>;
    /// The Accepts that were sent to `n2`: slot and value.
    fn proposed(&self) -> Vec<String>;
}

impl Readings for Seen {
    fn timer_changes(&self) -> Vec<String> {
        let MultiPaxos { election, heartbeat_us, .. } = Lab::fresh(&[]).protocol;
        let change = |&(id, after): &(&str, Option<Time>)| {
            let Some(after) = after else { return format!("-{id}") };
            let (lo, hi) = if id == "election" { election } else { (heartbeat_us, heartbeat_us) };
            assert!((lo..=hi).contains(&after), "{id} set to {after}");
            id.to_string()
        };
        self.timers.iter().map(change).collect()
    }

    fn only(&self) -> &Msg {
        assert_eq!(self.sent.len(), 1, "{:?}", self.sent);
        &self.sent[0].1
    }

    fn accepts(&self) -> Vec<String> {
        let accept = |(to, msg): &(NodeId, Msg)| match msg {
            Msg::Accept(Accept { ballot, slot, command, .. }) => {
                Some(format!("{} {ballot} {slot} {}", NAMES.name(*to), command.text(NAMES)))
            }
            _ => None,
        };
        self.sent.iter().filter_map(accept).collect()
    }

    fn proposed(&self) -> Vec<String> {
        let to_n2 = |text: String| Some(text.strip_prefix("n2 ")?.split_once(' ')?.1.to_string());
        self.accepts().into_iter().filter_map(to_n2).collect()
    }
}

pub fn ballot(text: &str) -> Ballot {
    Ballot::parse(text).expect(text)
}

pub fn asked(client: NodeId, number: u64, op: &str) -> Request<KeyValueOp> {
    let words: Vec<&str> = op.split(' ').collect();
    Request { client, number, op: KeyValue::parse(&words).expect(op) }
}

/// The first request of `c1`, or a no-op if the text is empty.
pub fn command(op: &str) -> Command {
    match op {
        "" => Command::NoOp,
        _ => Command::Client(Rc::new(asked(C1, 1, op))),
    }
}

pub fn proposal(number: &str, op: &str) -> Proposal {
    Proposal { ballot: ballot(number), command: command(op) }
}

pub fn prepare(number: &str, first: Slot) -> Msg {
    Msg::Prepare(Prepare { ballot: ballot(number), first })
}

pub fn promise(ballot: Ballot, accepted: &[(Slot, Proposal)]) -> Msg {
    Msg::Promise(Promise { ballot, accepted: accepted.into(), rest: None })
}

pub fn accept(number: &str, slot: Slot, op: &str, chosen: Slot) -> Msg {
    Msg::Accept(Accept { ballot: ballot(number), slot, command: command(op), chosen })
}

pub fn accepted(number: &str, slot: Slot) -> Msg {
    Msg::Accepted(Accepted { ballot: ballot(number), slot })
}

pub fn nack(refused: &str, promised: &str) -> Msg {
    Msg::Nack(Nack { ballot: ballot(refused), promised: ballot(promised) })
}

pub fn heartbeat(number: &str, chosen: Slot) -> Msg {
    Msg::Heartbeat(Heartbeat { ballot: ballot(number), chosen })
}

pub fn chosen(first: Slot, proposals: &[Proposal], chosen: Slot) -> Msg {
    Msg::Chosen(Chosen { first, proposals: proposals.into(), chosen })
}
