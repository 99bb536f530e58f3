//! Single statements, each in the situation in which it is hardest to get right.

use std::cell::Cell;
use std::rc::Rc;

use interleave::check::turns::finish;
use interleave::draw::{Theme, svg};
use interleave::explore::counterexample::{Plan, find};
use interleave::explore::schedules::Bounds;
use interleave::formats::expression::Source;
use interleave::formats::{matcher, read};
use interleave::player::command::Command;
use interleave::player::effect::Effect;
use interleave::player::form::{FormCommand, Subject};
use interleave::player::lab::Lab;
use interleave::player::spacetime;
use interleave::player::unsent::INITIAL_VALUES;
use interleave::scenario::{free_play, library, parse};
use interleave::view::{MILLISECOND, SECOND};

use crate::laboratory::{STAGES, caption, open, take};

fn picture(lab: &mut Lab) -> String {
    svg::write(&lab.read().figure(STAGES[2]), Theme::Light)
}

#[test]
fn two_of_five_votes_are_a_quorum_and_no_majority() {
    let mut lab = open(include_str!("../../regressions/raft/two-of-five-votes.scenario"));
    lab.apply(Command::SeekTime(SECOND));
    let events = Vec::from_iter((1..=lab.scene().step).filter_map(|step| lab.read().event(step)));
    let notes = events.iter().flat_map(|event| &event.notes);
    let said =
        String::from_iter(notes.flat_map(|note| [&*note.text, &*note.plain])) + &picture(&mut lab);
    assert!(said.contains("has votes from a quorum") && !said.contains("ajorit"), "{said}");
}

#[test]
fn the_picture_shows_both_values_of_a_reused_ballot() {
    let text = include_str!("../../regressions/paxos/two-values-in-one-ballot.scenario");
    let mut lab = open(text);
    lab.apply(Command::SeekTime(SECOND));
    let picture = picture(&mut lab);
    assert!(picture.contains(">tea and milk are chosen<"), "{picture}");
    assert!(format!("{:?}", lab.scene().pictures).contains("ballot 4: tea and milk chosen"));
}

#[test]
fn a_proposer_counts_the_confirmations_that_have_reached_it() {
    let mut lab = open(
        "interleave 1\npaxos nodes=3 clients=0\nclock off\nn1 propose 1 x\ndeliver n1 > n2 Prepare\n\
         deliver n2 > n1 Promise\ndeliver n1 > n2 Accept\n",
    );
    lab.apply(Command::SeekTime(SECOND));
    let picture = picture(&mut lab);
    assert!(
        picture.contains(">x is chosen<") && picture.contains(">1 confirmation, needs 2<"),
        "{picture}"
    );
}

#[test]
fn a_redirect_is_no_answer() {
    // n2 redirects the client to the crashed n1 long before a new leader is elected.
    let mut lab =
        open("interleave 1\nraft clients=1 election=2s..2500ms\nat 0s fire n1 election\n");
    lab.apply(Command::SeekTime(SECOND));
    take(&mut lab, "crash n1");
    take(&mut lab, "c1 put x 1");
    let mut captions = Vec::new();
    for ms in (1_000..2_800).step_by(10) {
        lab.apply(Command::SeekTime(ms * MILLISECOND));
        captions.push(caption(&lab));
    }
    captions.dedup();
    let says = |words| captions.iter().any(|caption| caption.contains(words));
    assert!(says("gets no answer from n1") && says("has to ask another"), "{captions:?}");
    assert!(!says("gets an answer"), "{captions:?}");
}

#[test]
fn a_counterexample_has_a_readable_title_and_no_warning() {
    let text = free_play::ALL[1].text.replace("seed", "flaw ballot_reused\nseed");
    let scenario = parse(&text).scenario.expect("a scenario");
    for (states, runs) in [(40_000, 0), (0, 1_000)] {
        let plan = Plan { states, bounds: Bounds::default(), servers: 3, runs };
        let found = finish(find(&scenario, plan, &Cell::default())).expect("it can be tried");
        let mut lab = open(&found.expect("a counterexample").text);
        assert_eq!(&*lab.scene().title, "Paxos: a run that violates “Ballots are new”");
        assert_eq!(lab.read().source().warnings(), [""; 0], "{}", lab.read().text());
    }
}

#[test]
fn the_settings_of_a_history_do_not_apply_to_the_next_file() {
    let mut lab = open(free_play::ALL[0].text);
    let drop = |lab: &mut Lab| {
        lab.apply(Command::OpenLog("a.edn".into(), "{:type :invoke}".into()));
        lab.shell().log.opened
    };
    let first = drop(&mut lab);
    lab.apply(Command::Type(INITIAL_VALUES.to_string(), Some("x=5".into())));
    assert!(lab.shell().unsent.get(INITIAL_VALUES).is_some());
    assert_ne!(drop(&mut lab), first);
    assert_eq!(lab.shell().unsent.get(INITIAL_VALUES), None);
}

#[test]
fn the_captions_of_a_story_stay_only_while_its_run_is_the_same() {
    for (label, value, line, has_captions) in [
        ("quorum_too_small", "on", "flaw quorum_too_small", false),
        ("protocol", "raft", "beside raft", true),
    ] {
        let mut lab = open(library::find("raft-first-election").expect("a story").text);
        lab.apply(Command::Form(FormCommand::Open(Subject::Run)));
        let fields = &lab.shell().form.as_ref().expect("a form").fields;
        let place = fields.iter().position(|it| &*it.label == label).expect(label);
        lab.apply(Command::Form(FormCommand::Fill(place, value.into())));
        for effect in lab.apply(Command::Form(FormCommand::Submit)) {
            if let Effect::Send(command) = effect {
                lab.apply(command);
            }
        }
        let text = lab.read().text();
        assert!(text.contains(line), "{text}");
        assert_eq!(!lab.scene().captions.all.is_empty(), has_captions, "{text}");
    }
}

#[test]
fn an_imported_log_is_searched_from_its_own_ends() {
    let source = Source::new("a {\"a\":1}\nstarts\na {\"a\":2}\nends\n");
    let found = matcher::find_at_most(&source, source.expression.as_ref().expect("a format"), 9);
    let log = read::read("", &found.expect("events")[0]).expect("a log");
    let mut lab = open(free_play::ALL[0].text);
    lab.apply(Command::SeekTime(SECOND));
    lab.apply(Command::Diagram(spacetime::Command::Show(Some(Rc::new(log)))));
    let diagram = lab.shell().diagram.clone();
    assert_eq!([false, true].map(|back| diagram.origin(&lab.read(), back)), [0, 3]);
}
