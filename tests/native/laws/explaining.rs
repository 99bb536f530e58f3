//! Every protocol explains itself: its rules, knobs, cards, names and the words on its messages.
//!
//! `ONLY=raft,paxos` restricts these laws to some protocols.

use std::collections::{BTreeMap, BTreeSet};

use interleave::protocols::{CATALOG, Entry};
use interleave::scenario::parse;
use interleave::sim::info::{ParamKind, ParamValue, Params};
use interleave::sim::rules::{self, Sign, Trigger};
use interleave::sim::session::{Session, Watch};
use interleave::view::{Arrangement, Card, CardLine};

/// Cards and messages are read during this many events of a scenario.
const EVENTS_READ: u64 = 300;
/// Rules are looked for in this many events of a scenario.
const EVENTS_MAX: u64 = 20_000;
const MESSAGE_WORDS_MAX: usize = 6;

fn protocols() -> impl Iterator<Item = &'static Entry> {
    let only = std::env::var("ONLY").ok();
    CATALOG.iter().filter(move |entry| {
        only.as_ref().is_none_or(|only| only.split(',').any(|id| id == entry.info.id))
    })
}

/// Calls `visit` after each of the first `most` events of every library run of a protocol.
fn watch(entry: &Entry, most: u64, mut visit: impl FnMut(&str, &mut dyn Session)) {
    for (file, scenario) in super::library() {
        for lane in scenario.lanes().filter(|lane| lane.entry.info.id == entry.info.id) {
            let mut session = lane.start_alone(Watch::ALL).expect("it starts");
            while session.next_at().is_some_and(|at| at <= scenario.until)
                && session.step_count() < most
            {
                session.step();
                visit(file.id, &mut *session);
            }
        }
    }
}

fn none(faults: BTreeSet<String>) {
    let faults: Vec<String> = faults.into_iter().collect();
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn rules_name_only_what_their_protocol_declares() {
    let mut faults = BTreeSet::new();
    for entry in protocols() {
        let info = entry.info;
        let is_message = |id| info.messages.iter().any(|message| message.id == id);
        for group in entry.rules {
            let mut demand = |holds: bool, what: &dyn std::fmt::Debug| {
                if !holds {
                    faults.insert(format!("{}, {}: {what:?}", info.id, group.when));
                }
            };
            demand(!group.source.is_empty(), &"no source");
            for trigger in group.on {
                let known = match *trigger {
                    Trigger::Message(id) => is_message(id),
                    Trigger::Timer(id) => info.timers.iter().any(|timer| timer.id == id),
                    Trigger::Command(id) => info.commands.iter().any(|command| command.id == id),
                    _ => true,
                };
                demand(known, trigger);
            }
            for rule in group.rules {
                let known = match rule.sign {
                    Sign::Notes(ids) | Sign::Unless(ids) => {
                        ids.iter().all(|id| info.note(id).is_some())
                    }
                    Sign::Sends(id) => id == "Reply" || is_message(id),
                    _ => true,
                };
                demand(known, &rule.sign);
                demand(rule.text.ends_with('.'), &rule.text);
                for id in rule.flaws {
                    demand(info.flaws.iter().any(|flaw| flaw.id == *id), id);
                }
            }
        }
    }
    none(faults);
}

#[test]
fn every_flaw_belongs_to_one_rule() {
    let mut faults = BTreeSet::new();
    for entry in protocols() {
        for flaw in entry.info.flaws {
            let rules = entry.rules.iter().flat_map(|group| group.rules);
            let count = rules.filter(|rule| rule.flaws.contains(&flaw.id)).count();
            if count != 1 {
                faults.insert(format!("{}: {} belongs to {count} rules", entry.info.id, flaw.id));
            }
        }
    }
    none(faults);
}

#[test]
fn every_rule_fires_in_some_scenario() {
    let mut faults = BTreeSet::new();
    for entry in protocols() {
        let mut fired = BTreeSet::new();
        watch(entry, EVENTS_MAX, |_, session| {
            let event = session.event(session.step_count()).expect("a trace is kept");
            if !event.node.is_some_and(|node| session.names().is_client(node)) {
                fired
                    .extend(rules::fired(entry.rules, &event).iter().map(|it| (it.group, it.rule)));
            }
        });

        if entry.rules.is_empty() {
            faults.insert(format!("{} has no rules", entry.info.id));
        }
        for (index, group) in entry.rules.iter().enumerate() {
            let rules = group.rules.iter().enumerate();
            let idle = rules.filter(|(rule, _)| !fired.contains(&(index, *rule)));
            faults.extend(
                idle.map(|(_, it)| format!("{}, {}: {}", entry.info.id, group.when, it.text)),
            );
        }
    }
    none(faults);
}

/// A follower restarts its election timer at every AppendEntries, unless that has an earlier term.
#[test]
fn a_rule_with_an_exception_fires_on_every_other_occasion() {
    let raft = interleave::protocols::find("raft").expect("Raft");
    let group = raft.rules.iter().position(|it| it.on == [Trigger::Message("AppendEntries")]);
    let group = group.expect("rules for AppendEntries");
    let rule = raft.rules[group].rules.iter().position(|it| it.text.starts_with("Restart"));
    let restart = (group, rule.expect("a rule for the timer"));

    let mut cases = BTreeSet::new();
    watch(raft, EVENTS_READ, |scenario, session| {
        let event = session.event(session.step_count()).expect("a trace is kept");
        if !Trigger::Message("AppendEntries").matches(&event) {
            return;
        }
        let is_stale = event.notes.iter().any(|note| note.id == "stale_request_refused");
        let fired = rules::fired(raft.rules, &event);
        let restarts = fired.iter().any(|it| (it.group, it.rule) == restart);
        assert_eq!(restarts, !is_stale, "{scenario}, event {}", session.step_count());
        cases.insert((is_stale, event.notes.is_empty()));
    });
    assert_eq!(cases, BTreeSet::from([(false, false), (false, true), (true, false)]));
}

#[test]
fn knobs_offer_valid_values_and_the_default() {
    for entry in protocols() {
        let info = entry.info;
        assert!(entry.knobs.len() <= 3, "{}", info.id);
        assert_eq!(entry.knobs.is_empty(), info.params.is_empty(), "{} needs `KNOBS`", info.id);
        for knob in entry.knobs {
            let place = format!("{} {}", info.id, knob.param);
            let param = info.params.iter().find(|param| param.name == knob.param).expect(&place);
            if matches!(param.kind, ParamKind::Flag { .. } | ParamKind::Choice { .. }) {
                assert!(knob.stops.is_empty(), "{place}");
                continue;
            }
            let value = |stop: &&str| -> ParamValue {
                let parsed = parse(&format!("interleave 1\n{place}={stop}\n"));
                let scenario =
                    parsed.scenario.unwrap_or_else(|| panic!("{:?}", parsed.diagnostics));
                scenario.setup.params.value(info, knob.param)
            };
            let values: Vec<ParamValue> = knob.stops.iter().map(value).collect();
            assert!(values.len() > 1, "{place}");
            assert!(values.contains(&Params::defaults(info).value(info, knob.param)), "{place}");
        }
    }
}

fn texts(card: &Card) -> Vec<&str> {
    let mut texts = vec![card.role.as_str(), card.detail.as_str()];
    for line in &card.lines {
        match line {
            CardLine::Value(chip) => texts.push(&chip.text),
            CardLine::Sequence(chips) | CardLine::Set(chips) => {
                texts.extend(chips.iter().map(|chip| chip.text.as_str()));
            }
            CardLine::Text(text, _) => texts.push(text),
            _ => {}
        }
    }
    texts
}

#[test]
fn every_server_has_a_place_a_name_and_a_card_in_plain_words() {
    let mut faults = BTreeSet::new();
    for entry in protocols() {
        let (id, mut is_plain_card) = (entry.info.id, true);
        watch(entry, EVENTS_READ, |file, session| {
            let (names, board, cast) = (session.names(), session.board(), session.cast());
            let distinct: BTreeSet<&str> = names.all().map(|node| cast.name(node)).collect();
            assert_eq!(distinct.len(), names.all().count(), "{file}: two nodes have one name");
            if let Arrangement::Tiers(tiers) = &board.arrangement {
                let mut placed = tiers.concat();
                placed.sort_unstable();
                assert!(placed.into_iter().eq(names.servers()), "{file}: {tiers:?}");
            }

            for (node, card) in names.servers().zip(&board.cards) {
                is_plain_card = is_plain_card && *card == session.node(node).view.card();
                assert!(card.lines.len() <= Card::LINES_MAX, "{file}: {card:?}");
                let declared = |timer| entry.info.timers.iter().any(|known| known.id == timer);
                assert!(card.timer.is_none_or(declared), "{file}: {card:?}");
                let identifiers = texts(card).into_iter().filter(|text| text.contains('_'));
                faults.extend(identifiers.map(|text| format!("{id}: `{text}` on a card")));
                let unknown = card.topics().filter(|topic| !entry.topics.contains(topic));
                faults.extend(unknown.map(|topic| format!("{id}: `{topic}` is not in `TOPICS`")));
            }
        });
        if is_plain_card {
            faults.insert(format!("{id} has no cards of its own"));
        }
    }
    none(faults);
}

#[test]
fn messages_say_in_a_few_words_what_they_carry() {
    let mut faults = BTreeSet::new();
    for entry in protocols() {
        let (id, mut kinds) = (entry.info.id, BTreeMap::new());
        watch(entry, EVENTS_READ, |file, session| {
            let event = session.event(session.step_count()).expect("a trace is kept");
            for sent in event.sent.iter().filter(|sent| !["Request", "Reply"].contains(&sent.kind))
            {
                let Some(words) = session.message_words(sent.message) else { continue };
                let count = words.split(' ').filter(|word| word.chars().any(char::is_alphabetic));
                let is_worded = (1..=MESSAGE_WORDS_MAX).contains(&count.count());
                if !is_worded || words == sent.kind || words.contains('_') {
                    faults.insert(format!("{id}: {} says `{words}`", sent.kind));
                }
                if *kinds.entry((file.to_string(), words.clone())).or_insert(sent.kind) != sent.kind
                {
                    faults.insert(format!("{id}: two kinds of message say `{words}`"));
                }
            }
        });
    }
    none(faults);
}
