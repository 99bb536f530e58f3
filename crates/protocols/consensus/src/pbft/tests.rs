//! Handlers without a cluster, for the messages that random runs seldom produce.

use super::conduct::Conduct;
use super::state::Replica;
use super::*;
use interleave_blocks::sessions::Command;
use interleave_model::spec::Service;
use interleave_model::types::MILLISECOND;
use interleave_sim::testing::{self, Lab, Seen};

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);
const N4: NodeId = NodeId(3);
const PROXY: NodeId = NodeId(4);
const C1: NodeId = NodeId(5);

/// A node among four replicas and their proxy. n1 is the first primary.
fn started(me: NodeId) -> Lab<Pbft> {
    let mut lab = Lab::new(&testing::params::<Pbft>(5, &[], &[]), me);
    lab.start();
    lab
}

fn request(client: NodeId, number: u64) -> Rc<Request<KeyValueOp>> {
    Rc::new(Request { client, number, op: KeyValue::parse(&["get", "x"]).expect("an operation") })
}

/// The request of c1 whose number is the sequence number.
fn proposal(view: u64, sequence: u64) -> Proposal {
    Proposal { view, sequence, command: Command::Client(request(C1, sequence)) }
}

fn log(length: u64) -> Executed {
    let commands = (1..=length).map(|sequence| proposal(0, sequence).command).collect();
    Executed { after: 0, commands }
}

fn replica(lab: &mut Lab<Pbft>) -> &mut Replica {
    let State::Replica(replica) = &mut lab.state else { panic!("the proxy is no replica") };
    replica
}

fn null(view: u64, sequence: u64) -> Proposal {
    Proposal { view, sequence, command: Command::NoOp }
}

fn change(view: u64, prepared: &[Proposal]) -> Rc<ViewChange> {
    Rc::new(ViewChange { view, executed: log(0), prepared: prepared.to_vec() })
}

/// View 1, which keeps the first request.
fn new_view() -> Msg {
    let changes = vec![change(1, &[proposal(0, 1)]); 3];
    Msg::NewView(Rc::new(NewView { view: 1, changes, kept: vec![proposal(1, 1)] }))
}

fn prepares(seen: Seen<Pbft>) -> Vec<Proposal> {
    let sent = seen.sent.into_iter();
    sent.filter_map(|(_, msg)| if let Msg::Prepare(it) = msg { Some(it) } else { None }).collect()
}

#[test]
fn messages_grow_with_their_requests() {
    let prepared = vec![proposal(0, 4), proposal(0, 5)];
    let change = Rc::new(ViewChange { view: 1, executed: log(3), prepared: prepared.clone() });
    let new_view = NewView { view: 1, changes: vec![change.clone(); 3], kept: prepared };
    for (msg, requests) in [
        (Msg::Submit(request(C1, 1)), 1),
        (Msg::Committed(log(3)), 3),
        (Msg::ViewChange(change), 5),
        (Msg::NewView(Rc::new(new_view)), 11),
    ] {
        assert_eq!(Pbft::size(&msg), size_with(requests), "{msg:?}");
    }
}

#[test]
fn the_timeout_must_outlast_two_round_trips() {
    let params = Params::defaults(Pbft::INFO);
    let limit = Param::TIMEOUT.get(&params) / 2;
    assert_eq!(Pbft::warnings(&params, limit - MILLISECOND), [""; 0]);
    assert!(Pbft::warnings(&params, limit)[0].starts_with("`timeout`"));
}

#[test]
fn seven_nodes_are_one_replica_too_few_for_two_liars() {
    let warnings = Pbft::warnings(&testing::params::<Pbft>(7, &[], &[]), MILLISECOND);
    let told = "`nodes` (7) includes the clients' proxy, so there are only 6 replicas, and f is 1. \
                For 7 replicas and f = 2, write `nodes=8`.";
    assert_eq!(warnings, [told]);
}

#[test]
fn a_replica_is_offered_each_conduct_but_its_own() {
    let offered = |lab: &Lab<Pbft>| lab.protocol.shortcuts(&lab.state, lab.me, lab.names).len();
    assert_eq!([offered(&started(N1)), offered(&started(PROXY))], [5, 0]);
}

#[test]
fn the_backups_after_an_equivocating_primary_are_misled_in_turn() {
    let mut lab = started(N2);
    (replica(&mut lab).view, replica(&mut lab).conduct) = (1, Conduct::Equivocating);
    let misled = [1, 2, 3].map(|number| {
        let sent = lab.receive(PROXY, Msg::Submit(request(C1, number))).sent;
        let is_null = |msg: &Msg| matches!(msg, Msg::PrePrepare(it) if *it == null(1, number));
        sent.iter().filter(|(_, msg)| is_null(msg)).map(|(to, _)| *to).collect::<Vec<_>>()
    });
    assert_eq!(misled, [[N1], [N4], [N3]]);
}

#[test]
fn a_liar_confirms_nothing_that_is_older_than_its_last_hundred_confirmations() {
    let mut lab = started(N2);
    replica(&mut lab).conduct = Conduct::Equivocating;
    let mut confirms = |sequence| !lab.receive(N3, Msg::Prepare(null(0, sequence))).sent.is_empty();
    assert!((3..=101).all(&mut confirms));
    assert_eq!([2, 1, 102].map(confirms), [true, false, true]);
}

#[test]
fn a_backup_keeps_the_first_pre_prepare_of_a_view_and_repeats_its_prepare() {
    let mut lab = started(N2);
    lab.receive(N1, Msg::PrePrepare(proposal(0, 1)));
    lab.receive(N1, Msg::PrePrepare(null(0, 1)));
    let status = Msg::Status { view: 0, is_active: true, executed: 0, is_stuck: true };
    assert_eq!(prepares(lab.receive(N3, status)), [proposal(0, 1)]);
}

#[test]
fn an_early_pre_prepare_does_not_replace_what_the_new_view_keeps() {
    let mut lab = started(N3);
    lab.receive(N2, Msg::PrePrepare(null(1, 1)));
    assert_eq!(prepares(lab.receive(N2, new_view())), vec![proposal(1, 1); 3]);
}

#[test]
fn the_new_view_is_repeated_to_those_who_are_behind() {
    let mut lab = started(N3);
    lab.receive(N2, new_view());
    for (view, is_active, is_behind) in [(0, true, true), (1, false, true), (2, false, false)] {
        let sent =
            lab.receive(N4, Msg::Status { view, is_active, executed: 0, is_stuck: true }).sent;
        assert_eq!(matches!(sent[..], [(N4, Msg::NewView(_))]), is_behind, "view {view}");
    }
}

#[test]
fn only_the_first_view_change_of_a_replica_for_a_view_counts() {
    let mut lab = started(N3);
    lab.receive(N4, Msg::ViewChange(change(1, &[proposal(0, 1)])));
    lab.receive(N4, Msg::ViewChange(change(1, &[])));
    assert_eq!(replica(&mut lab).changes[&N4].prepared, [proposal(0, 1)]);
}

#[test]
fn the_timeout_doubles_three_times_while_views_fail() {
    let lengths = [0, 1, 2, 3, 4, 5].map(|timeouts| {
        let mut lab = started(N2);
        replica(&mut lab).timeouts = timeouts;
        let timers = lab.receive(PROXY, Msg::Submit(request(C1, 1))).timers;
        timers[0].1.expect("it is set") / MILLISECOND
    });
    assert_eq!(lengths, [200, 200, 400, 800, 1_600, 1_600]);
}

#[test]
fn a_story_does_not_end_before_its_lies() {
    let ms = |line: &str, word: &str| line.strip_prefix(word)?.split("ms").next()?.parse().ok();
    let params = Params::defaults(Pbft::INFO);
    for seed in 0..50_000 {
        let lines = Pbft::story(&params, &mut Rng::new(seed));
        let end: Option<u64> = lines.iter().find_map(|line| ms(line, "until "));
        let last = lines.iter().filter_map(|line| ms(line, "at ")).max();
        assert!(end.is_none() || last <= end, "{lines:?}");
    }
}
