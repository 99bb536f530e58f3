//! One server, whose events a test chooses. Each event returns what the server sends, as text.

use std::rc::Rc;

use super::super::state::{Id, State, Task};
use super::super::{AtomicCommit, Done, Msg, TIMEOUT, Vote};
use crate::protocols::blocks::accounts::home;
use crate::protocols::blocks::payments::CallId;
use crate::protocols::blocks::quorum::{bit, nodes};
use crate::service::{Bank, BankOp, Service};
use crate::sim::info::{ParamValue, Params};
use crate::sim::protocol::{Answer, Cx, Effect, Protocol, Request};
use crate::sim::rng::Rng;
use crate::types::{NodeId, NodeNames, Time};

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

pub struct Lab {
    protocol: AtomicCommit,
    pub state: State,
    pub now: Time,
}

/// The default parameters with one of the protocols.
pub fn params(protocol: &'static str) -> Params {
    let mut params = Params { clients: NAMES.clients, ..Params::defaults(AtomicCommit::INFO) };
    params.values[0] = ParamValue::Choice(protocol);
    params
}

fn request(client: NodeId, number: u64, op: &str) -> Request<BankOp> {
    let op = Bank::parse(&op.split(' ').collect::<Vec<_>>()).expect("an operation");
    Request { client, number, op }
}

/// A transaction of c1, whose serial number is its id.
pub fn task(id: Id, op: &str) -> Rc<Task> {
    let (request, mut rng, mut effects) = (request(C1, id, op), Rng::new(1), Vec::new());
    let cx = Cx::<AtomicCommit>::new(N1, NAMES, 0, &mut rng, false, &mut effects);
    let homes = request.op.changes().into_iter().map(|(account, _)| home(account, NAMES.servers));
    let peers = homes.fold(0, |peers, home| peers | bit(home));
    Rc::new(Task { id, request: (C1, id), call: CallId::of(&request, &cx), op: request.op, peers })
}

impl Lab {
    pub fn new(protocol: &'static str, me: NodeId) -> Lab {
        let protocol = AtomicCommit::new(&params(protocol));
        Lab { state: protocol.init(me), protocol, now: 0 }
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
        self.event(|protocol, state, cx| {
            protocol.on_request(state, request(client, number, op), cx)
        })
    }

    pub fn get(&mut self, from: NodeId, msg: Msg) -> Vec<String> {
        self.event(|protocol, state, cx| protocol.on_message(state, from, msg, cx))
    }

    /// Gets the work of a transaction from n1.
    pub fn work(&mut self, id: Id, op: &str) -> Vec<String> {
        self.get(N1, Msg::Work(task(id, op)))
    }

    /// Waits until its timer fires.
    pub fn time_out(&mut self) -> Vec<String> {
        self.now = self.state.armed.expect("a timer");
        self.event(|protocol, state, cx| protocol.on_timer(state, TIMEOUT, cx))
    }

    /// Crashes and restarts.
    pub fn crash(&mut self) {
        self.state = self.protocol.on_crash(&self.state, self.state.me);
        self.event(AtomicCommit::on_start);
    }

    fn event(
        &mut self,
        handle: impl FnOnce(&AtomicCommit, &mut State, &mut Cx<'_, AtomicCommit>),
    ) -> Vec<String> {
        let (mut rng, mut effects) = (Rng::new(1), Vec::new());
        let mut cx = Cx::new(self.state.me, NAMES, self.now, &mut rng, false, &mut effects);
        handle(&self.protocol, &mut self.state, &mut cx);
        let sent = effects.into_iter().filter_map(|effect| match effect {
            Effect::Send(to, msg) => {
                let view = self.protocol.message_view(&msg, NAMES);
                Some(format!("{} {} {}", NAMES.name(to), view.kind, view.summary))
            }
            Effect::Reply(to, number, answer) => {
                let answer = match answer {
                    Answer::Done(out) => Bank::print_out(&out),
                    Answer::Redirect(_) => "try again".to_string(),
                    Answer::Refused(why) => why.to_string(),
                };
                Some(format!("{} #{number} {answer}", NAMES.name(to)))
            }
            _ => None,
        });
        sent.collect()
    }
}
