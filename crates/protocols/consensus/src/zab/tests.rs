//! Handlers without a cluster, for the messages that random runs seldom produce.

use super::*;
use interleave_model::spec::Service;
use interleave_model::types::MILLISECOND;
use interleave_sim::testing::{self, Lab, Seen};

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);
const CLIENTS: [NodeId; 2] = [NodeId(3), NodeId(4)];

fn started(servers: u32, me: NodeId) -> Lab<Zab> {
    let mut lab = Lab::new(&testing::params::<Zab>(servers, &[], &[]), me);
    lab.start();
    lab
}

fn zxid(epoch: u64, counter: u64) -> Zxid {
    Zxid { epoch, counter }
}

fn transaction(zxid: Zxid, op: &str) -> Rc<Transaction> {
    let op = KeyValue::parse(&op.split(' ').collect::<Vec<_>>()).expect(op);
    let request = Request { client: CLIENTS[0], number: zxid.counter, op };
    Rc::new(Transaction::execute(zxid, request, &mut KeyValue::default()))
}

fn vote_for_n3(lab: &mut Lab<Zab>, from: NodeId, stance: Stance) {
    let candidate = Candidate { epoch: 0, zxid: Zxid::default(), id: N3 };
    lab.receive(from, Msg::Vote(Vote { round: 1, candidate, stance }));
}

/// n3, established in epoch 1 with n1.
fn leader() -> Lab<Zab> {
    let mut lab = started(3, N3);
    vote_for_n3(&mut lab, N1, Stance::Looking);
    lab.timer(Timer::Finalize);
    lab.receive(N1, Msg::FollowerInfo { accepted_epoch: 0 });
    let (history, known, received) = Default::default();
    lab.receive(
        N1,
        Msg::AckEpoch(AckEpoch {
            epoch: 1,
            is_promise: true,
            current_epoch: 0,
            history,
            known,
            received,
        }),
    );
    lab.receive(N1, Msg::AckLeader { stored: zxid(1, 0) });
    assert!(lab.state.is_established());
    lab
}

/// Each message of a leader, with the steps of [`follower`] at which it is awaited.
fn from_leader(epoch: u64) -> [(Msg, &'static [usize]); 6] {
    let (committed, known) = (zxid(epoch, 0), Zxid::default());
    [
        (Msg::NewEpoch { epoch, last: known }, &[0]),
        (Msg::NewLeader { epoch, history: History::default(), known, is_partial: false }, &[1]),
        (Msg::UpToDate { committed }, &[3]),
        (Msg::Propose(transaction(zxid(epoch, 1), "put x 1")), &[1, 2, 3, 4]),
        (Msg::Commit { committed }, &[4]),
        (Msg::Ping { committed }, &[4]),
    ]
}

/// n1, which has promised epoch 2 before, after up to four steps towards its broadcast with n3.
fn follower(steps: usize) -> Lab<Zab> {
    let mut lab = started(3, N1);
    lab.state.accepted_epoch = 2;
    vote_for_n3(&mut lab, N3, Stance::Leading);
    let [new_epoch, new_leader, up_to_date, ..] = from_leader(2).map(|(msg, _)| Some(msg));
    for step in [new_epoch, new_leader, None, up_to_date].into_iter().take(steps) {
        match step {
            Some(msg) => lab.receive(N3, msg),
            None => lab.timer(Timer::Disk),
        };
    }
    lab
}

fn has_effect(mut lab: Lab<Zab>, from: NodeId, msg: &Msg) -> bool {
    let before = format!("{:?}", lab.state);
    let Seen { sent, timers, .. } = lab.receive(from, msg.clone());
    !sent.is_empty() || !timers.is_empty() || format!("{:?}", lab.state) != before
}

#[test]
fn a_follower_takes_only_the_awaited_message_of_its_leader_and_epoch() {
    for step in 0..=4 {
        for (msg, awaited) in from_leader(2) {
            assert_eq!(
                has_effect(follower(step), N3, &msg),
                awaited.contains(&step),
                "{step} {msg:?}"
            );
            assert!(!has_effect(follower(step), N2, &msg), "{step} {msg:?}");
        }
        for (msg, _) in from_leader(1) {
            assert!(!has_effect(follower(step), N3, &msg), "{step} {msg:?}");
        }
    }
}

#[test]
fn a_leader_commits_only_what_a_majority_has_stored() {
    let mut lab = leader();
    CLIENTS.iter().for_each(|client| drop(lab.request(*client, 1, "put x 1")));
    let seen = lab.receive(N1, Msg::Ack { stored: zxid(1, 1), is_behind: false });
    assert!(matches!(seen.sent[..], [(N1, Msg::Commit { committed })] if committed == zxid(1, 1)));
    assert_eq!((seen.answers.len(), lab.state.delivered), (1, 1));

    lab.crash();
    assert_eq!((lab.state.delivered, lab.state.settled()), (0, 1));
    assert_eq!(started(3, N1).state.settled(), 0);
}

#[test]
fn a_single_server_commits_no_further_than_it_has_proposed() {
    let mut lab = started(1, N1);
    lab.timer(Timer::Finalize);
    let seen = lab.request(CLIENTS[0], 1, "put x 1");
    assert!(seen.text("committed").contains("1:1"), "{:?}", seen.texts);
}

#[test]
fn a_leader_gives_way_to_a_follower_that_has_promised_a_later_epoch() {
    for (accepted_epoch, stays) in [(1, true), (2, false)] {
        let mut lab = leader();
        lab.receive(N2, Msg::FollowerInfo { accepted_epoch });
        assert_eq!(lab.state.is_established(), stays);
    }
}

#[test]
fn a_failed_comparison_changes_nothing() {
    let mut store = KeyValue::default();
    store.apply(&KeyValueOp::Put("x".into(), "1".into()));
    let op = KeyValue::parse(&["cas", "x", "2", "3"]).expect("an operation");
    let request = Request { client: CLIENTS[0], number: 1, op };
    assert_eq!(Transaction::execute(zxid(1, 1), request, &mut store).short(), "no change");
}

#[test]
fn messages_grow_with_their_transactions() {
    let mut history = History::default();
    (1..=3).for_each(|counter| history.0.push(transaction(zxid(1, counter), "get x")));
    let difference = Msg::NewLeader { epoch: 1, history, known: zxid(1, 1), is_partial: false };
    assert_eq!(Zab::size(&difference), size_with(2));
    assert_eq!(Zab::size(&Msg::Propose(transaction(zxid(1, 1), "get x"))), size_with(1));
}

#[test]
fn the_timeout_must_outlast_a_step_of_recovery() {
    let params = Params::defaults(Zab::INFO);
    let zab = Zab::new(&params);
    let limit = (zab.timeout_us - zab.heartbeat_us - zab.finalize_us - zab.disk_us) / 2;
    assert_eq!(Zab::warnings(&params, limit - MILLISECOND), [""; 0]);
    assert!(Zab::warnings(&params, limit)[0].starts_with("`timeout`"));
}
