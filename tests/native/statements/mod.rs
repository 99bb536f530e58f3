//! What the page says agrees with the state.
//!
//! The law plays the free plays with random faults and flaws. It looks up each status, remark and
//! caption among the [`kinds`], which compare it with [`facts`] from the nodes, the links and the trace.

mod cases;
mod facts;
mod flaws;
mod kinds;

use std::collections::{BTreeMap, BTreeSet};

use interleave::player::command::Command;
use interleave::player::lab::Lab;
use interleave::player::tuning::Setting;
use interleave::scenario::free_play::{self, FreePlay};
use interleave::sim::rng::Rng;
use interleave::view::MILLISECOND;

use self::facts::Facts;
use self::kinds::Kind;
use crate::laboratory::{caption, open, random_fault, take};

/// The kinds of sentences that were seen, and an example for each kind that was wrong.
#[derive(Default)]
struct Findings {
    reached: BTreeSet<&'static str>,
    wrong: BTreeMap<String, String>,
}

impl Findings {
    /// Lets some milliseconds pass, and checks the page about once for each message delay.
    fn watch(&mut self, lab: &mut Lab, facts: &mut Facts, ms: u64) {
        let start = lab.scene().now;
        for passed in (0..=ms).step_by(70) {
            lab.apply(Command::SeekTime(start + passed * MILLISECOND));
            facts.follow(lab);
            let status = lab.read().outlooks().remove(0).text;
            let remark = lab.scene().board.remark.as_ref().map(|it| it.text.clone());
            let mut said = Vec::from_iter(status.split(", but ").map(String::from));
            said.extend(remark.clone());
            said.extend(Some(caption(lab)).filter(|text| !facts.is_history(text)));
            for text in said {
                let (kind, is_true) = match kinds::find(facts.subject, &text) {
                    Some(((pattern, holds), words)) => {
                        self.reached.insert(pattern);
                        (pattern.to_string(), holds(facts, &words))
                    }
                    None => (format!("unknown: {}", text.replace(char::is_numeric, "#")), false),
                };
                if !is_true {
                    self.blame(kind, &text, lab);
                }
            }
            if remark.is_none() && (!facts.chosen().is_empty() || facts.leaders().len() > 1) {
                self.blame("no remark".to_string(), "", lab);
            }
            if let Some(card) = facts.wrong_card(lab.scene()) {
                self.blame("a card or a tally".to_string(), &card, lab);
            }
        }
    }

    fn blame(&mut self, kind: String, text: &str, lab: &mut Lab) {
        let now = lab.scene().now;
        self.wrong
            .entry(kind)
            .or_insert_with(|| format!("{text}\nat {now}us of\n{}", lab.read().text()));
    }

    /// Plays with a flaw in one of three runs, and with verbs, faults and repairs.
    fn play(&mut self, play: &FreePlay, seed: u64) {
        let (mut lab, mut rng, mut facts) = (open(play.text), Rng::new(seed), Facts::new(play));
        if seed % 3 == 2 {
            let flaws = lab.scene().info.flaws;
            let flaw = flaws[(seed / 3) as usize % flaws.len()].id;
            lab.apply(Command::Tune(Setting::Flaw(flaw, true)));
        }
        for _ in 0..6 {
            self.watch(&mut lab, &mut facts, rng.below(1_200) * (1 + rng.below(2)));
            if rng.below(2) == 0 {
                let fault = random_fault(lab.scene().names, &mut rng);
                take(&mut lab, &fault);
            } else {
                let verb = rng.below(lab.read().verbs().len() as u64);
                lab.apply(Command::Verb(verb as usize));
            }
        }
        self.watch(&mut lab, &mut facts, 2_500);
    }

    /// Plays steps such as `700 crash n1`: that many milliseconds pass before the action.
    fn direct(&mut self, play: &FreePlay, steps: &str) {
        let (mut lab, mut facts) = (open(play.text), Facts::new(play));
        for step in steps.split("; ") {
            match step.split_once(' ').expect("two words") {
                ("flaw", id) => {
                    let flaw = lab.scene().info.flaws.iter().find(|it| it.id == id).expect(id);
                    lab.apply(Command::Tune(Setting::Flaw(flaw.id, true)));
                }
                (ms, action) => {
                    self.watch(&mut lab, &mut facts, ms.parse().expect("a number"));
                    take(&mut lab, action);
                }
            }
        }
        self.watch(&mut lab, &mut facts, 4_000);
    }
}

/// Checks a free play. `stories` lead to the sentences that random actions seldom reach.
fn check(subject: &str, stories: &[&str]) {
    let play = free_play::ALL.iter().find(|play| play.subject == subject).expect(subject);
    let mut findings = Findings::default();
    stories.iter().for_each(|steps| findings.direct(play, steps));
    (0..crate::seeds(30)).for_each(|seed| findings.play(play, seed));

    let is_missed = |pattern: &&str| !findings.reached.contains(pattern);
    let patterns = kinds::own(subject).iter().map(|(pattern, _): &Kind| *pattern);
    let missed = Vec::from_iter(patterns.filter(is_missed));
    let wrong =
        String::from_iter(findings.wrong.iter().map(|(kind, run)| format!("{kind}\n{run}\n")));
    assert!(wrong.is_empty() && missed.is_empty(), "{wrong}never reached: {missed:#?}");
}

#[test]
fn raft_says_what_is_true() {
    check(
        "Raft",
        &[
            "1400 partition n1 n2 c1 | n3 n4 n5 c2; 0 c1 put x 1; 0 c1 put x 2; 0 c2 put x 3; 3000 heal",
            "flaw quorum_too_small; 1400 partition n1 n2 c1 | n3 n4 n5 c2",
            "1400 crash n1; 0 fire n2 election; 0 fire n3 election; 0 fire n4 election; 0 fire n5 election",
            "1400 crash n1; 0 crash n2; 0 crash n3; 700 cut n4 <> n5; 700 crash n4; 700 crash n5",
            "1400 pause n5 for 300ms; 700 pause n1 for 1500ms",
            "1890 crash leader; 980 crash leader; 1260 hold n3 <> n4",
            "1400 isolate c1; 0 c1 put x 1",
        ],
    );
}

#[test]
fn paxos_says_what_is_true() {
    check(
        "Paxos",
        &[
            "700 c1 propose z; 0 crash n2; 700 crash n1",
            "0 isolate n5; 4900 crash n3; 2800 restart n3; 1400 fire n5 ask",
            "flaw accepted_value_ignored; 700 c1 propose z",
            "700 partition n1 n3 c1 | n2 n4 c2 | n5; 20000 c1 propose z",
        ],
    );
}

#[test]
fn the_clocks_say_what_is_true() {
    check("Clocks", &["70 cut n1 > n2; 0 cut n3 > n2; 700 crash all"]);
}

#[test]
fn hashing_says_what_is_true() {
    check(
        "Hashing",
        &[
            "1400 n5 join; 140 crash n5; 1540 restart n5",
            "1400 n5 join; 140 crash n5; 2100 restart n5",
            "700 crash all",
        ],
    );
}

#[test]
fn mvcc_says_what_is_true() {
    check("MVCC", &["210 c1 write x 7; 3000 c1 abort", "210 c1 write x 7; 3000 c1 commit"]);
}
