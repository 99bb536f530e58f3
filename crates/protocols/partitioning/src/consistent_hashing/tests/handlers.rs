//! Tests of a single server: messages in, effects out.

use crate::consistent_hashing::keys::Key;
use crate::consistent_hashing::state::Report;
use crate::consistent_hashing::*;
use interleave_model::spec::KeyValueOut;
use interleave_sim::protocol::Answer;
use interleave_sim::testing::{Lab, Seen, params};

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);
const C1: NodeId = NodeId(4);

trait Helpers {
    /// One of four servers, of which `n4` is a spare, with two copies of each key.
    fn started(me: NodeId) -> Self;
    fn ask(&mut self, number: u64, op: &str) -> Seen<ConsistentHashing>;
    /// Returns a key with these holders, the first of them its primary.
    fn key(&self, holders: &[NodeId]) -> Key;
    /// Acknowledges every `Replicate` as its receiver would, and returns the answers to the client.
    fn store(&mut self, seen: &Seen<ConsistentHashing>) -> Vec<(u64, Answer<KeyValueOut>)>;
}

impl Helpers for Lab<ConsistentHashing> {
    fn started(me: NodeId) -> Self {
        let mut lab = Lab::new(&params::<ConsistentHashing>(4, &[], &[]), me);
        lab.start();
        lab
    }

    fn ask(&mut self, number: u64, op: &str) -> Seen<ConsistentHashing> {
        self.request(C1, number, op)
    }

    fn key(&self, holders: &[NodeId]) -> Key {
        let mut keys = (0..10_000).map(|number| Key::new(&format!("key{number}")));
        keys.find(|key| self.state.layout.holders(key.hash) == holders).expect("some key")
    }

    fn store(&mut self, seen: &Seen<ConsistentHashing>) -> Vec<(u64, Answer<KeyValueOut>)> {
        let mut all = Vec::new();
        for (to, msg) in &seen.sent {
            let Msg::Replicate { number, key, entry } = msg else { continue };
            let (number, key, version) = (*number, key.clone(), entry.version);
            let answers = self.receive(*to, Msg::Stored { number, key, version }).answers;
            all.extend(answers.into_iter().map(|(_, number, answer)| (number, answer)));
        }
        all
    }
}

/// The second membership: `n4` joins.
fn joining(lab: &Lab<ConsistentHashing>) -> Membership {
    let now = lab.state.layout.membership.clone();
    let next = now.next.iter().copied().chain([Server { id: 3, weight: 1 }]).collect();
    Membership { number: 2, next, ..now }
}

fn done(text: &str) -> Answer<KeyValueOut> {
    Answer::Done(KeyValueOut::Value(Some(text.into())))
}

#[test]
fn a_write_is_answered_when_every_holder_has_it() {
    let mut lab = Lab::started(N1);
    let key = lab.key(&[N1, N2]);
    let seen = lab.ask(1, &format!("put {} 7", key.name));
    assert!(seen.answers.is_empty());
    assert_eq!(seen.sent.len(), 1);
    assert_eq!(lab.store(&seen), [(1, Answer::Done(KeyValueOut::Ok))]);
}

#[test]
fn a_read_is_written_back_before_it_is_answered() {
    let mut lab = Lab::started(N1);
    let key = lab.key(&[N1, N2]);
    let put = lab.ask(1, &format!("put {} 7", key.name));
    let get = lab.ask(2, &format!("get {}", key.name));
    // The client has sent another request, so its write needs no answer any more.
    assert!(lab.store(&put).is_empty());
    assert_eq!(lab.store(&get), [(2, done("7"))]);
}

#[test]
fn a_write_that_is_asked_for_twice_takes_effect_once() {
    let mut lab = Lab::started(N1);
    let key = lab.key(&[N1, N2]);
    let append = format!("append {} a", key.name);
    lab.ask(1, &append);
    let again = lab.ask(1, &append);
    assert_eq!(lab.store(&again), [(1, Answer::Done(KeyValueOut::Ok))]);
    let get = lab.ask(2, &format!("get {}", key.name));
    assert_eq!(lab.store(&get), [(2, done("a"))]);
    // A late request changes nothing any more.
    lab.ask(1, &append);
    let get = lab.ask(3, &format!("get {}", key.name));
    assert_eq!(lab.store(&get), [(3, done("a"))]);
}

#[test]
fn a_client_is_sent_to_the_owner() {
    let mut lab = Lab::started(N1);
    let key = lab.key(&[N2, N3]);
    let seen = lab.ask(1, &format!("get {}", key.name));
    assert_eq!(seen.answers, [(C1, 1, Answer::Redirect(Some(N2)))]);
}

#[test]
fn a_server_stores_nothing_from_an_older_membership() {
    let mut lab = Lab::started(N2);
    let key = lab.key(&[N1, N2]);
    let before = lab.state.keys.len();
    let membership = joining(&lab);
    lab.receive(N1, Msg::Membership(membership.clone()));
    let entry = Entry { version: Version(1, 5), ..Entry::default() };
    let seen = lab.receive(N1, Msg::Replicate { number: 1, key: key.clone(), entry });
    assert!(matches!(&seen.sent[..], [(N1, Msg::Membership(news))] if *news == membership));
    assert!(lab.state.keys.get(&key).is_none());
    assert_eq!(lab.state.keys.len(), before, "nothing is dropped while keys move");
}

#[test]
fn an_older_membership_is_not_believed() {
    let mut lab = Lab::started(N2);
    let (first, second) = (lab.state.layout.membership.clone(), joining(&lab));
    lab.receive(N1, Msg::Membership(second.clone()));
    lab.receive(N1, Msg::Membership(first));
    assert_eq!(lab.state.layout.membership, second);
}

#[test]
fn keys_are_dropped_when_the_change_is_done_and_not_before() {
    let mut lab = Lab::started(N2);
    let before = lab.state.keys.len();
    let moving = joining(&lab);
    let seen = lab.receive(N1, Msg::Membership(moving.clone()));
    let transfers = seen.sent.iter().filter(|(_, msg)| matches!(msg, Msg::Transfer { .. })).count();
    assert!(transfers > 0);
    assert_eq!(lab.state.keys.len(), before);
    let owners = moving.next.clone();
    lab.receive(N1, Msg::Membership(Membership { number: 3, owners, ..moving }));
    assert!(lab.state.keys.len() < before);
    let mine = |(key, _): &(Key, Entry)| lab.state.layout.holders(key.hash).contains(&N2);
    assert!(lab.state.keys.iter().all(mine));
}

#[test]
fn a_crash_leaves_what_is_on_stable_storage() {
    let mut lab = Lab::started(N2);
    let key = lab.key(&[N2, N3]);
    lab.ask(1, &format!("put {} 7", key.name));
    let moving = joining(&lab);
    lab.receive(N1, Msg::Membership(moving));
    assert!(!lab.state.pending.is_empty() && !lab.state.outboxes.is_empty());
    let left = lab.protocol.on_crash(&lab.state, N2);
    assert_eq!(left.number(), 2);
    assert_eq!(left.keys.get(&key), lab.state.keys.get(&key));
    assert_eq!(left.intent, lab.state.intent);
    assert!(left.pending.is_empty() && left.outboxes.is_empty() && left.peers.is_empty());
}

#[test]
fn the_manager_settles_after_all_handovers() {
    let mut lab = Lab::started(N1);
    let intent = Intent { member: true, weight: 1 };
    let report =
        |number, done| Msg::Report(Report { number, done, intent, disk: Default::default() });
    lab.receive(NodeId(3), report(1, true));
    assert_eq!(lab.state.number(), 2);
    let waiting: Vec<(NodeId, u64)> =
        lab.state.outboxes.iter().map(|outbox| (outbox.to, outbox.keys.len() as u64)).collect();
    for (to, arrived) in waiting {
        lab.receive(to, Msg::Transferred { number: 2, arrived });
    }
    lab.receive(N2, report(2, true));
    lab.receive(N3, report(2, false));
    lab.receive(NodeId(3), report(2, true));
    assert_eq!(lab.state.number(), 2, "n3 still has keys to hand over");
    lab.receive(N3, report(2, true));
    assert_eq!(lab.state.number(), 3);
    assert!(lab.state.layout.membership.quiet());
}
