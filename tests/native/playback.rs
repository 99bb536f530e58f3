//! What a reader sees while a run plays, and what the receiver of a link sees of it.

use interleave::draw::network::logs::Logs;
use interleave::draw::network::node::Node;
use interleave::narration::pacing::reading_time;
use interleave::player::command::Command;

use interleave::player::lab::Lab;
use interleave::scenario::{free_play, library, link, parse};
use interleave::sim::rng::Rng;
use interleave::sim::session::{Outcome, Session, Watch};
use interleave::view::{MILLISECOND, SECOND};

use crate::laboratory::{caption, open, random_fault, receive, take};

const FRAME_MS: f64 = 100.0;

fn of_library(id: &str) -> Lab {
    open(library::find(id).expect(id).text)
}

/// Returns true if a message is on its way in either run.
fn has_traffic(lab: &Lab) -> bool {
    let beside = lab.scene().beside.iter().flat_map(|it| it.flights.iter());
    lab.scene().flights.iter().chain(beside).any(|it| it.due_at.is_some() && !it.held)
}

/// Plays a frame. Returns true if a message has travelled, a letter was typed or an event has happened in it.
fn moves(lab: &mut Lab) -> bool {
    let steps = |lab: &mut Lab| {
        let now = lab.read().session().now();
        let typed = interleave_exercise::sql::typing(lab.read().session().setup(), now)
            .map(|it| it.1.len());
        (lab.scene().step, lab.scene().beside.as_ref().map(|it| it.step), typed)
    };
    let (before, shown) = (steps(lab), lab.read().shown());
    lab.advance(FRAME_MS);
    steps(lab) != before || has_traffic(lab) && lab.read().shown() > shown
}

#[test]
fn a_free_play_starts_by_itself_and_keeps_moving() {
    for play in &free_play::ALL {
        let mut lab = of_library("ping-first");
        lab.apply(Command::OpenText(play.text.to_string()));
        assert_eq!(lab.read().source().warnings(), [""; 0], "{}", play.subject);
        assert!((0..10).any(|_| moves(&mut lab)), "{}: nothing in the first second", play.subject);
        for start in [SECOND, 600 * SECOND] {
            for _ in 0..1_000 {
                assert!(
                    (0..15).any(|_| moves(&mut lab)),
                    "{} at {}us",
                    play.subject,
                    lab.scene().now
                );
            }
            lab.apply(Command::SeekTime(lab.scene().now + start));
            lab.apply(Command::Toggle);
            assert!((0..15).any(|_| moves(&mut lab)), "{} has ended", play.subject);
        }
        assert_eq!(lab.scene().violation(), None, "{}", play.subject);
    }
}

/// The run of a free play after ten seconds.
fn played(subject: &str) -> Box<dyn Session> {
    let play = free_play::ALL.iter().find(|play| play.subject == subject).expect(subject);
    let mut run = parse(play.text).scenario.expect(subject).start(Watch::ALL).expect(subject);
    run.run_to(10 * SECOND, u64::MAX);
    run
}

#[test]
fn simple_requests_are_writes_or_transactions_by_each_client() {
    for (subject, cycle) in [("Raft", &["put"][..]), ("MVCC", &["read", "write", "commit"])] {
        let run = played(subject);
        for client in run.names().clients() {
            let calls = Vec::from_iter(run.calls().into_iter().filter(|it| it.client == client));
            assert!(calls.len() >= 5, "{calls:?}");
            assert!(
                calls
                    .iter()
                    .zip(cycle.iter().cycle())
                    .all(|(call, word)| call.op.starts_with(word)),
                "{calls:?}"
            );
        }
    }
}

#[test]
fn simple_requests_stay_out_of_the_users_transaction_until_it_ends() {
    let mut lab = open(free_play::ALL[4].text);
    let mut after = |line: &str| {
        lab.apply(Command::SeekTime(lab.scene().now + SECOND));
        take(&mut lab, line);
        let from = lab.scene().now;
        lab.apply(Command::SeekTime(from + 2 * SECOND));
        let calls = lab.read().session().calls().into_iter();
        Vec::from_iter(
            calls.filter(|it| it.client.0 == 1 && it.called_at >= from).map(|it| it.op.to_string()),
        )
    };
    assert_eq!(after("c1 write z 7").last().map(String::as_str), Some("write z 7"));
    let later = after("c1 commit");
    assert!(later[0] == "commit" && later[1].starts_with("read"), "{later:?}");
}

#[test]
fn a_client_of_a_free_play_no_longer_asks_when_it_has_its_answer() {
    for (play, op) in [(0, "put z 7"), (4, "commit"), (4, "read x"), (4, "write z 7")] {
        for ms in [2_100, 2_300, 3_450] {
            let (mut lab, from) = (open(free_play::ALL[play].text), ms * MILLISECOND);
            lab.apply(Command::SeekTime(from));
            take(&mut lab, &format!("c1 {op}"));
            let asks = caption(&lab);
            assert!(asks.starts_with("Alice asks"), "{asks}");
            lab.apply(Command::SeekTime(from + SECOND));
            assert_ne!(caption(&lab), asks, "at {ms} ms");
        }
    }
}

#[test]
fn a_request_behind_another_one_says_that_it_waits() {
    let mut lab = open(free_play::ALL[4].text);
    lab.apply(Command::SeekTime(2_300 * MILLISECOND));
    take(&mut lab, "c1 write x 7");
    assert_eq!(caption(&lab), "Alice asks to set x to 7.");
    lab.apply(Command::SeekTime(2_310 * MILLISECOND));
    take(&mut lab, "c1 write x 8");
    assert_eq!(caption(&lab), "Alice asks to set x to 8. This waits for an earlier request.");
}

#[test]
fn a_free_play_tells_the_answer_to_a_request_when_it_arrives() {
    let mut lab = open(free_play::ALL[4].text);
    lab.apply(Command::SeekTime(2_300 * MILLISECOND));
    take(&mut lab, "c1 commit");
    // The request and its answer take 60 to 90 ms each.
    lab.apply(Command::SeekTime(2_419 * MILLISECOND));
    assert_eq!(caption(&lab), "Alice asks to commit the transaction.");
    lab.apply(Command::SeekTime(2_480 * MILLISECOND));
    assert_eq!(caption(&lab), "Alice gets the answer “ok”.");
}

#[test]
fn no_caption_says_that_a_client_waits_who_has_an_answer() {
    let mut waits = 0;
    // Bob's timeout, which repeats every two seconds, falls before, within and after the commit.
    for ms in (4_000..6_400).step_by(30) {
        let mut lab = open(free_play::ALL[4].text);
        lab.apply(Command::SeekTime(220 * MILLISECOND));
        take(&mut lab, "c1 write x 7");
        lab.apply(Command::SeekTime(ms * MILLISECOND));
        waits += u32::from(caption(&lab).contains("Bob is still waiting"));
        take(&mut lab, "c1 commit");
        lab.apply(Command::SeekTime((ms + 200) * MILLISECOND));
        assert!(!caption(&lab).contains("waiting"), "at {ms} ms: {}", caption(&lab));
    }
    assert!(waits > 0);
}

#[test]
fn a_free_play_returns_to_its_motto_only_while_the_system_works() {
    for (play, line, returns) in
        [(2, "n2 send n1", true), (4, "c1 commit", true), (4, "crash n1", false)]
    {
        let mut lab = open(free_play::ALL[play].text);
        let motto = caption(&lab);
        lab.apply(Command::SeekTime(2_280 * MILLISECOND));
        take(&mut lab, line);
        assert_ne!(caption(&lab), motto);
        lab.apply(Command::SeekTime(3_300 * MILLISECOND));
        assert_eq!(caption(&lab) == motto, returns, "{line}: {}", caption(&lab));
    }
}

#[test]
fn a_client_waits_for_the_users_lock_with_a_single_statement() {
    let mut lab = open(free_play::ALL[4].text);
    lab.apply(Command::SeekTime(100 * MILLISECOND));
    take(&mut lab, "c1 write x 7");
    lab.apply(Command::SeekTime(20 * SECOND));
    assert!(!caption(&lab).contains("no answer"), "{}", caption(&lab));
    let mut calls = lab.read().session().calls();
    calls.retain(|call| !matches!(call.outcome, Outcome::Done { .. }));
    assert!(matches!(&calls[..], [call] if call.op.starts_with("write x")), "{calls:?}");
    assert_eq!(lab.read().outlooks()[0].text, "Bob has to wait until Alice commits or aborts");
}

/// Paxos Made Simple, P2b: every later proposal has the chosen value.
#[test]
fn each_request_to_a_proposer_without_memory_takes_a_ballot_and_gets_the_chosen_value() {
    let calls = played("Paxos").calls();
    let mut answers = calls.iter().filter_map(|call| match &call.outcome {
        Outcome::Done { out, at, .. } => Some((out, at - call.called_at)),
        _ => None,
    });
    // The request, two phases and the answer are six messages of at least 60 ms.
    assert!(
        answers.clone().filter(|(_, took)| *took >= 360 * MILLISECOND).count() >= 7,
        "{calls:?}"
    );
    assert!(answers.all(|(out, _)| out.ends_with('x')), "{calls:?}");
}

#[test]
fn a_link_with_a_wrong_free_time_is_an_error() {
    let read = |end: &str| link::free_time(&format!("(#/g/ping-first&t=1s{end})."));
    assert_eq!(read(""), Ok(None));
    assert_eq!(read("&free=0.4s"), Ok(Some(400 * MILLISECOND)));
    assert!(read("&free=soon").is_err());
}

/// A caption has to be read even if no message travels before the next one. The counts of those are printed.
#[test]
fn each_caption_of_the_library_is_read_in_full_in_motion_and_a_link_shows_the_same() {
    let (mut count, mut waits, mut stills, mut wrong) = (0, 0, 0, Vec::new());
    for entry in library::all() {
        let (mut lab, mut friend) = (open(entry.text), open(entry.text));
        lab.apply(Command::Watch);
        for (at, text) in lab.scene().captions.all.clone().iter() {
            assert_eq!((lab.scene().now, &*caption(&lab)), (*at, &**text), "{}", entry.id);
            if *at > 0 {
                friend.apply(Command::SeekTime(*at));
                let [seen, linked] = [&lab, &friend]
                    .map(|it| (it.scene().step, it.scene().board.clone(), caption(it)));
                assert_eq!(seen, linked, "{}", entry.id);
            }
            let (mut ms, mut still, mut rests, mut travels, mut drains) =
                (0.0, 0, false, false, true);
            while lab.scene().playing && caption(&lab) == **text {
                travels |= has_traffic(&lab) && lab.read().shown() > *at as f64;
                still = if moves(&mut lab) { 0 } else { still + 1 };
                rests |= still > 15;
                drains &= still != 15 || shows_timer(&lab);
                ms += FRAME_MS;
            }
            let is_read = caption(&lab) == **text || ms >= f64::from(reading_time(text));
            assert!(is_read, "{}: {ms} ms for {text}", entry.id);
            wrong.extend((rests && travels).then(|| format!("{}: {text}", entry.id)));
            count += 1;
            waits += u32::from(rests && drains);
            stills += u32::from(rests && !drains);
        }
    }
    assert_eq!(wrong, [""; 0], "they rest, although they have a message to show");
    assert!(
        waits + stills <= 172 && stills <= 113,
        "of {count} captions, {waits} rest for 1.5 s with a timer, and {stills} without"
    );
}

#[test]
fn a_node_that_is_not_drawn_again_has_the_same_picture_and_label() {
    let mut spared = 0;
    for entry in library::all().iter().step_by(6) {
        let mut lab = open(entry.text);
        if lab.shell().layouts[0].has_stacks() {
            continue;
        }
        let nodes = |lab: &Lab| {
            let (scene, layout) = (&lab.scene().staged, &lab.shell().layouts[0]);
            let logs = Logs::new(scene, layout).map(std::rc::Rc::new);
            Vec::from_iter(layout.drawn().map(|id| Node::new(scene, id, layout, logs.as_ref())))
        };
        for turn in 1..40 {
            let before = nodes(&lab);
            lab.apply(Command::SeekTime(turn * 25 * MILLISECOND));
            for (old, new) in before.iter().zip(&nodes(&lab)) {
                if old != new && old.looks_like(new) {
                    let [old, new] = [old, new].map(|it| (it.elements(), it.label(), it.class()));
                    assert!(old == new, "{}: {}", entry.id, new.1);
                    spared += 1;
                }
            }
        }
    }
    assert!(spared > 100, "{spared}");
}

fn shows_timer(lab: &Lab) -> bool {
    let mut nodes = lab.scene().board.cards.iter().zip(lab.scene().nodes.iter());
    nodes.any(|(card, node)| node.timers.iter().any(|timer| Some(timer.name) == card.timer))
}

#[test]
fn sender_and_receiver_read_the_same_caption_and_status_after_random_faults() {
    let stories = library::all().iter().step_by(12).map(|entry| entry.text);
    for (seed, text) in stories.chain(free_play::ALL.iter().map(|play| play.text)).enumerate() {
        let (mut lab, mut rng) = (open(text), Rng::new(seed as u64));
        for turn in 0..6 {
            if turn % 3 == 1 && !lab.shell().composed {
                let fault = random_fault(lab.scene().names, &mut rng);
                take(&mut lab, &fault);
            } else {
                lab.apply(Command::SeekTime(lab.scene().now + rng.below(600) * MILLISECOND));
            }
            let mut friend = receive(&mut lab);
            let [sent, received] =
                [&mut lab, &mut friend].map(|it| (caption(it), it.read().outlooks()));
            assert_eq!(sent, received, "at {}us of {}", friend.scene().now, lab.read().text());
        }
    }
}

#[test]
fn a_link_to_a_dead_leader_does_not_tell_of_its_heartbeats() {
    let mut lab = of_library("raft-first-election");
    lab.apply(Command::SeekTime(400 * MILLISECOND));
    let written = caption(&lab);
    take(&mut lab, "crash n1");
    let mut third = receive(&mut receive(&mut lab));
    assert_eq!(caption(&third), "n1 crashes. Only what is on its disk remains.");
    third.apply(Command::SeekTime(399 * MILLISECOND));
    assert_eq!(caption(&third), written);
}

#[test]
fn a_node_whose_links_are_all_released_is_connected_again() {
    let mut lab = of_library("paxos-plain");
    take(&mut lab, "isolate n2");
    for other in ["n1", "n3", "n4", "n5", "c1"] {
        take(&mut lab, &format!("release n2 <> {other}"));
    }
    assert_eq!(caption(&lab), "n2 is connected again.");
}

#[test]
fn a_message_can_arrive_while_the_caption_of_a_verb_is_read() {
    for (play, ms) in free_play::ALL.iter().flat_map(|play| [196, 1_250].map(|ms| (play, ms))) {
        let mut lab = open(play.text);
        lab.apply(Command::SeekTime(ms * MILLISECOND));
        lab.apply(Command::Verb(0));
        (0..40).for_each(|_| _ = moves(&mut lab));
        let now = lab.scene().now;
        assert!(now > (ms + 90) * MILLISECOND, "{} is at {now}us", play.subject);
        lab.apply(Command::SeekTime(30 * SECOND));
        lab.apply(Command::Turn(false));
        assert_eq!(lab.scene().now, 29_500 * MILLISECOND);
    }
}

#[test]
fn a_caption_is_outdated_by_a_fault_or_by_the_run_beside() {
    for id in ["quorum-store-cap", "zab-beside-multi-paxos"] {
        let mut lab = of_library(id);
        lab.apply(Command::SeekTime(500 * MILLISECOND));
        assert!(lab.read().outdated_caption().is_some(), "{}", caption(&lab));
    }
}

#[test]
fn a_caption_is_marked_once_the_run_has_outdated_it() {
    let mut lab = of_library("clocks-first");
    for (ms, outdated) in [(448, None), (586, Some(447 * MILLISECOND))] {
        lab.apply(Command::SeekTime(ms * MILLISECOND));
        assert_eq!(lab.read().outdated_caption(), outdated, "{}", caption(&lab));
    }
}
