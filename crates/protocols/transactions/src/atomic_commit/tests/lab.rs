//! One server, whose events a test chooses. Each event returns what the server sends, as text.

use std::ops::{Deref, DerefMut};
use std::rc::Rc;

use super::super::state::{Id, Task};
use super::super::{AtomicCommit, Done, Msg, Timer, Vote};
use interleave_blocks::accounts::home;
use interleave_blocks::payments::CallId;
use interleave_blocks::quorum::{bit, nodes};
use interleave_model::spec::{Bank, Service};
use interleave_model::types::{NodeId, NodeNames};
use interleave_sim::info::{ParamValue, Params};
use interleave_sim::protocol::{Answer, Protocol, Request};
use interleave_sim::testing::{self, Seen};

pub const N1: NodeId = NodeId(0);
pub const N2: NodeId = NodeId(1);
pub const N3: NodeId = NodeId(2);
pub const N4: NodeId = NodeId(3);
pub const C1: NodeId = NodeId(4);
pub const C2: NodeId = NodeId(5);
pub const NOTHING: [&str; 0] = [];
pub const TRANSFER: &str = "transfer alice bob 30";
pub const ORDER: &str = "order alice";
const NAMES: NodeNames = NodeNames { servers: 4, clients: 2 };

pub struct Lab(testing::Lab<AtomicCommit>);

impl Deref for Lab {
    type Target = testing::Lab<AtomicCommit>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl DerefMut for Lab {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}

/// The default parameters with one of the protocols.
pub fn params(protocol: &'static str) -> Params {
    let values = [("protocol", ParamValue::Choice(protocol))];
    Params {
        clients: NAMES.clients,
        ..testing::params::<AtomicCommit>(NAMES.servers, &values, &[])
    }
}

/// A transaction of c1, whose serial number is its id.
pub fn task(id: Id, op: &str) -> Rc<Task> {
    let op = Bank::parse(&op.split(' ').collect::<Vec<_>>()).expect("an operation");
    let request = Request { client: C1, number: id, op };
    let mut call = None;
    Lab::new("two_phase", N1).act(|_, _, cx| call = Some(CallId::of(&request, cx)));

    let homes = request.op.changes().into_iter().map(|(account, _)| home(account, NAMES.servers));
    let peers = homes.fold(0, |peers, home| peers | bit(home));
    Rc::new(Task { id, request: (C1, id), call: call.expect("a call"), op: request.op, peers })
}

impl Lab {
    pub fn new(protocol: &'static str, me: NodeId) -> Lab {
        Lab(testing::Lab::new(&params(protocol), me))
    }

    /// A participant that has voted yes on T1.
    pub fn prepared(protocol: &'static str, me: NodeId, op: &str) -> Lab {
        let mut lab = Lab::new(protocol, me);
        lab.work(1, op);
        assert_eq!(lab.get(N1, Msg::Prepare(1, 1)), ["n1 Vote T1: yes"]);
        lab
    }

    /// The coordinator of T1, which has got every vote.
    pub fn voted(protocol: &'static str, op: &str) -> Lab {
        let mut lab = Lab::new(protocol, N1);
        lab.request(C1, 1, op);
        for msg in [Msg::Worked(1, Some(Done { sum: 100, visit: 1 })), Msg::Vote(1, Vote::Yes)] {
            for from in nodes(task(1, op).peers) {
                lab.get(from, msg.clone());
            }
        }
        lab
    }

    pub fn request(&mut self, client: NodeId, number: u64, op: &str) -> Vec<String> {
        let seen = self.0.request(client, number, op);
        self.show(seen)
    }

    pub fn get(&mut self, from: NodeId, msg: Msg) -> Vec<String> {
        let seen = self.receive(from, msg);
        self.show(seen)
    }

    /// Gets the work of a transaction from n1.
    pub fn work(&mut self, id: Id, op: &str) -> Vec<String> {
        self.get(N1, Msg::Work(task(id, op)))
    }

    /// Waits until its timer fires.
    pub fn time_out(&mut self) -> Vec<String> {
        self.clock = self.state.armed.expect("a timer");
        let seen = self.timer(Timer::Timeout);
        self.show(seen)
    }

    /// Crashes and restarts.
    pub fn crash(&mut self) {
        self.0.crash();
        self.start();
    }

    /// The answers to clients, then the messages to servers.
    fn show(&self, seen: Seen<AtomicCommit>) -> Vec<String> {
        let answers = seen.answers.into_iter().map(|(to, number, answer)| {
            let answer = match answer {
                Answer::Done(out) => Bank::print_out(&out),
                Answer::Redirect(_) | Answer::AskOwner(_) => "try again".to_string(),
                Answer::Refused(why) => why.to_string(),
            };
            format!("{} #{number} {answer}", NAMES.name(to))
        });
        let sent = seen.sent.iter().map(|(to, msg)| {
            let view = self.protocol.message_view(msg, NAMES);
            format!("{} {} {}", NAMES.name(*to), view.kind, view.summary)
        });
        answers.chain(sent).collect()
    }
}
