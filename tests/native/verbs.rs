//! The verbs under the stage, and what they leave in its place.

use interleave::draw::Point;
use interleave::draw::network::{Layout, partition};
use interleave::player::choices::Choice;
use interleave::player::command::Command;
use interleave::player::lab::Lab;
use interleave::player::run::stored;
use interleave::player::verbs;
use interleave::protocols::LISTINGS;
use interleave::scenario::{free_play, library};
use interleave::sim::rng::Rng;
use interleave::view::{MILLISECOND, SECOND};

use crate::laboratory::{STAGES, caption, changes_sides, open, random_fault, show, take};

/// The verbs that can be pressed.
pub fn as_choices(lab: &mut Lab) -> Vec<Choice> {
    let choice = |verb: verbs::Verb| {
        let label = format!("{} {}", verb.label, verb.object);
        Some(Choice::new(label.trim(), verb.doc, Command::Act(verb.action?)))
    };
    lab.read().verbs().into_iter().filter_map(choice).collect()
}

fn press(lab: &mut Lab, label: &str) {
    let index = lab.read().verbs().iter().position(|verb| verb.label == label).expect(label);
    lab.apply(Command::Verb(index));
}

/// The free plays, and the first scenario of each system.
fn first_texts() -> impl Iterator<Item = &'static str> {
    let summaries = Vec::from_iter(library::all().iter().filter_map(|entry| entry.summary()));
    let firsts = LISTINGS.iter().filter_map(move |listing| {
        Some(library::find(summaries.iter().find(|it| it.protocol == listing.id)?.id)?.text)
    });
    free_play::ALL.iter().map(|play| play.text).chain(firsts)
}

/// Returns true if the cards have moved. They may glide to make room for a notice, on their own sides.
fn has_moved(first: &Layout, lab: &Lab) -> bool {
    let now = &lab.shell().layouts[0];
    let [old, new] = [first, now].map(|it| Vec::from_iter(it.drawn().map(|node| it.at(node))));
    if now.foot == first.foot { old != new } else { changes_sides(&old, &new) }
}

#[test]
fn every_system_has_golden_verbs_that_work_and_keep_their_number() {
    let mut golden = String::new();
    for text in first_texts() {
        let mut lab = open(text);
        lab.apply(Command::Resize(STAGES[2].0, STAGES[2].1));
        lab.apply(Command::SeekTime(500 * MILLISECOND));
        let count = lab.read().verbs().len();
        // Consoles suggest statements instead, which the tests in `sql` send.
        if lab.shell().has_consoles {
            assert_eq!(count, 0);
            continue;
        }
        assert!((3..=verbs::MOST).contains(&count), "{text}");
        golden += &format!("{}\n", lab.scene().info.id);
        for index in (0..count).chain([count - 1]) {
            let verb = lab.read().verbs().swap_remove(index);
            lab.apply(Command::Verb(index));
            let effect = verb.action.map_or("nothing".into(), |it| lab.scene().teller.action(&it));
            golden += &format!("  {}: {effect}\n", verb.label);
            assert!(lab.shell().notice.iter().all(|notice| !notice.is_error), "{golden}");
            assert_eq!(lab.read().verbs().len(), count, "{golden}");
        }
    }
    crate::expected::file("golden/verbs.txt").assert_eq(&golden);
}

#[test]
fn three_crashes_of_five_stop_all_writes_and_a_restart_brings_them_back() {
    let mut lab = open(free_play::ALL[0].text);
    lab.apply(Command::SeekTime(SECOND));
    (0..3).for_each(|_| press(&mut lab, "Crash"));
    assert!(lab.scene().playing);
    let status = |lab: &mut Lab| lab.read().outlooks().remove(0).text;
    assert_eq!(status(&mut lab), "No write can commit: only 2 of 5 servers reach each other");
    press(&mut lab, "Restart");
    assert_eq!(status(&mut lab), "Writes wait for a leader: 3 of 5 servers can elect one");
}

#[test]
fn crash_prefers_a_node_with_the_users_code_to_the_services() {
    let mut lab = open("interleave 1\nown_echo nodes=3 services=on\n| // Does nothing.\n");
    let crash = lab.read().verbs().into_iter().find(|verb| verb.label == "Crash");
    assert_eq!(crash.expect("a verb").object, "n2");
}

#[test]
fn the_last_server_of_a_ring_cannot_be_removed() {
    let mut lab = open("interleave 1\nconsistent_hashing nodes=4 spares=0\n");
    (0..6).for_each(|_| press(&mut lab, "Remove server"));
    assert_eq!(lab.read().text().matches(" leave").count(), 3);
}

#[test]
fn back_stops_at_an_earlier_action_of_the_user() {
    let mut lab = open(free_play::ALL[1].text);
    lab.apply(Command::SeekTime(160 * MILLISECOND));
    press(&mut lab, "Split");
    lab.apply(Command::SeekTime(400 * MILLISECOND));
    assert!(caption(&lab).starts_with("Bob"), "{}", caption(&lab));
    lab.apply(Command::Turn(false));
    assert_eq!(lab.scene().now, 160 * MILLISECOND);
}

#[test]
fn no_node_moves_in_a_run_of_the_library_or_under_random_faults() {
    let mut wrong = Vec::new();
    let texts = library::all().iter().map(|entry| entry.text);
    for (nth, text) in texts.chain(free_play::ALL.iter().map(|play| play.text)).enumerate() {
        let (mut lab, mut rng) = (open(text), Rng::new(nth as u64));
        let (width, height) = STAGES[nth % STAGES.len()];
        lab.apply(Command::Resize(width, height));
        let (first, says) = (lab.shell().layouts[0].clone(), lab.scene().captions.all.clone());
        let mut moved = false;
        for (at, _) in says.iter() {
            lab.apply(Command::SeekTime(*at));
            moved |= has_moved(&first, &lab);
        }
        for _ in 0..if lab.shell().composed { 0 } else { 3 } {
            let fault = random_fault(lab.scene().names, &mut rng);
            take(&mut lab, &fault);
            lab.apply(Command::SeekTime(lab.scene().now + 400 * MILLISECOND));
            moved |= has_moved(&first, &lab);
        }
        wrong.extend(
            moved.then(|| format!("{} {} at {width} px", lab.scene().info.id, lab.scene().title)),
        );
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn the_crack_of_a_split_has_its_button_and_stays_off_the_keys() {
    for (play, (width, height)) in
        free_play::ALL.iter().flat_map(|it| STAGES.map(|size| (it, size)))
    {
        let mut lab = open(play.text);
        lab.apply(Command::Resize(width, height));
        press(&mut lab, "Split");
        let (layout, case) = (&lab.shell().layouts[0], format!("{} at {width} px", play.subject));
        let sides = partition::islands(lab.scene()).expect(&case);
        assert!(layout.names.servers > 0 && partition::button(layout, &sides).is_some(), "{case}");
        for [from, to] in partition::cracks(layout, &sides, 0.0) {
            let is_on_a_picture =
                |at: Point| layout.pictures.iter().any(|(_, area)| area.grown(-1.0).contains(at));
            assert!(
                !(0..=10).any(|nth| is_on_a_picture(from.towards(to, f64::from(nth) / 10.0))),
                "{case}"
            );
        }
    }
}

#[test]
fn stored_branches_open_with_their_labels_texts_and_positions() {
    for head in ["raft nodes=3", "raft nodes=3\nbeside multi_paxos"] {
        let mut lab = open(&format!("interleave 1\n{head}\nat 500ms c1 put x 1\nuntil 2s\n"));
        for (ms, line) in [(400, "crash n1"), (300, "crash n2"), (600, "isolate n3")] {
            lab.apply(Command::SeekTime(ms * MILLISECOND));
            take(&mut lab, line);
            lab.apply(Command::SeekTime(SECOND));
        }
        let texts = lab.read().stored();
        let mut reloaded = show(stored::open(&texts).expect("they open"));
        assert_eq!(reloaded.read().stored(), texts, "a second reload finds the same");
        assert_eq!(reloaded.scene().digest, lab.scene().digest);
        assert_eq!(reloaded.scene().branches.len(), 3);
        for id in 0..3 {
            let [before, after] = [&mut lab, &mut reloaded].map(|lab| {
                lab.apply(Command::SwitchBranch(id));
                let up = Vec::from_iter(lab.scene().nodes.iter().map(|node| node.up));
                (lab.read().text(), lab.scene().step, up)
            });
            assert_eq!(before, after);
        }
    }
}
