//! The end of a test of logs: clients poll all keys from the start, until every message has been seen.
//!
//! As in Maelstrom's `kafka.clj`, they give up after ten seconds, and a message that no poll has
//! delivered by then fails the test. Then they list the committed offsets.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::fuzz::user_code::cost_of;
use crate::sim::run::Run;
use crate::sim::session::{Call, Outcome, Session};
use crate::spec::Service;
use crate::spec::workloads::{Kafka, KafkaOp, KafkaOut};
use crate::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave_user_code::UNSEEN;

pub const WORKLOAD: &str = "kafka";
/// The time between two looks at the clients.
pub const STEP: Time = 5 * MILLISECOND;
/// The time between two polls of a client, if the first has brought no message.
const PAUSE: Time = 200 * MILLISECOND;
/// A client's first poll after this time is its last.
const PATIENCE: Time = 10 * SECOND;

/// So many keys fit into one word of a scenario.
const LISTED_KEYS: usize = 20;

pub struct LastPolls {
    began_at: Time,
    /// The clients that are not done.
    clients: Vec<NodeId>,
    /// The first poll of each, and its further ones.
    from_start: String,
    onward: String,
    /// The request for the committed offsets of the first keys, if there are any.
    pub list: Option<String>,
}

impl LastPolls {
    pub fn new(run: &Run, clients: &[NodeId]) -> LastPolls {
        let keys = BTreeSet::from_iter(run.calls().iter().filter_map(sent_key));
        let poll = |offset| {
            Kafka::print_op(&KafkaOp::Poll(keys.iter().map(|key| (key.clone(), offset)).collect()))
        };
        let (from_start, onward) = (poll(Some(0)), poll(None));
        let list = (!keys.is_empty())
            .then(|| Kafka::print_op(&KafkaOp::List(keys.into_iter().take(LISTED_KEYS).collect())));
        LastPolls { began_at: run.now(), clients: clients.to_vec(), from_start, onward, list }
    }

    /// Returns the polls to send now, or `None` when all clients are done.
    pub fn due(&mut self, run: &Run) -> Option<Vec<(NodeId, String)>> {
        if run.now() == self.began_at {
            return Some(self.clients.iter().map(|it| (*it, self.from_start.clone())).collect());
        }
        let nothing = Kafka::print_out(&KafkaOut::Polled(Rc::default()));
        let (_, last_calls) = run.last_calls();
        let mut due = Vec::new();
        for Call { client, called_at, outcome, .. } in last_calls {
            if outcome == Outcome::Open || !self.clients.contains(&client) {
                continue;
            }
            let has_messages = matches!(&outcome, Outcome::Done { out, .. } if *out != nothing);
            if !has_messages && run.now() < called_at + PAUSE {
                continue;
            }
            if called_at < self.began_at + PATIENCE && (has_messages || unseen(run).is_some()) {
                due.push((client, self.onward.clone()));
            } else {
                self.clients.retain(|other| *other != client);
            }
        }
        (!self.clients.is_empty()).then_some(due)
    }
}

/// Names the unseen messages, if the polls have gone on for long enough after the last message has
/// settled. So a replay of the test fails too, and one of a few calls does not.
pub fn failure(run: &Run, calls: &[Call], settle: Time) -> Option<String> {
    let unseen = unseen(run)?;
    let last_send = calls.iter().rfind(|call| sent_key(call).is_some())?;
    let last = calls.last()?;
    let is_overdue = last.called_at >= last_send.called_at + settle + PATIENCE;
    let seconds = PATIENCE / SECOND;
    is_overdue.then(|| {
        format!("the last polls go on for {seconds} s, but none delivers the acknowledged {unseen}")
    })
}

/// The acknowledged messages that no poll has delivered, in a few words.
fn unseen(run: &Run) -> Option<String> {
    cost_of(run).into_iter().find(|(name, _)| name == UNSEEN).map(|(_, words)| words)
}

fn sent_key(call: &Call) -> Option<Rc<str>> {
    Some(call.op.strip_prefix("send ")?.split(' ').next()?.into())
}
