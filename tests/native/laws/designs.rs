//! What the fuzzer's seeds cover of designs, and what becomes of their counterexamples.

use std::collections::{BTreeMap, BTreeSet};

use interleave::fuzz::{self, shrink::shrink};
use interleave::protocols::{Entry, find};
use interleave::scenario::{parse, run};
use interleave::sim::action::{Action, Moment, Scheduled, Target};
use interleave::sim::rng::Rng;
use interleave::sim::session::{Recovery, Watch};
use interleave::types::NodeId;
use serde_json::Value;

use crate::scenario_cli::{interleave_with, out};

fn design() -> &'static Entry {
    find("design").expect("in the catalog")
}

#[test]
fn the_default_seeds_use_every_setting_with_both_of_its_bounds() {
    let mut drawn: BTreeMap<(String, String), BTreeSet<String>> = BTreeMap::new();
    for seed in 0..fuzz::SEEDS {
        for (_, words) in fuzz::scenario(design(), seed, None).setup.given {
            for (name, value) in words.iter().filter_map(|word| word.split_once('=')) {
                let key = (words[0].clone(), name.to_string());
                drawn.entry(key).or_default().insert(value.to_string());
            }
        }
    }

    let listed = out(&interleave_with(&["list", "design", "--json"], b""));
    let listed: Value = serde_json::from_str(&listed).expect("JSON");
    let (lines, mut missing) = (listed["lines"].as_array().expect("lines"), Vec::new());
    assert_eq!(lines.len(), 8);
    for line in lines {
        let keyword = line["usage"].as_str().and_then(|it| it.split(' ').next()).expect("a word");
        for setting in line["settings"].as_array().expect("settings") {
            let text = |field: &str| setting[field].as_str().expect("a text").to_string();
            let (name, allowed) = (text("name"), text("values").replace(',', ""));
            let values = drawn.remove(&(keyword.to_string(), name.clone())).unwrap_or_default();
            let words = Vec::from_iter(allowed.split(' '));
            let bounds =
                words.windows(2).filter(|it| matches!(it[0], "from" | "to")).map(|it| it[1]);
            // The most nodes fit only into an empty design, and the least `p99` only to the least `time`.
            let bounds =
                bounds.filter(|it| !matches!((&*name, *it), (_, "62" | "63") | ("p99", "10us")));
            let wanted = bounds.chain(allowed.split('`').skip(1).step_by(2));
            let lacks = wanted.filter(|it| !values.contains(*it));
            missing.extend(lacks.map(|value| format!("{keyword} {name}={value}")));
            missing.extend(values.is_empty().then(|| format!("{keyword} {name}")));
        }
    }
    assert_eq!(missing, [""; 0]);
}

#[test]
fn every_flaw_shrinks_to_a_few_lines_that_name_their_nodes() {
    for (place, flaw) in design().info.flaws.iter().enumerate() {
        let found = (0..fuzz::SEEDS).find_map(|seed| {
            let scenario = fuzz::scenario(design(), seed, Some(place));
            let violation = fuzz::judge(&scenario).expect("it starts").violation?;
            Some(shrink(&scenario, &violation))
        });
        let (small, violation) = found.unwrap_or_else(|| panic!("nothing catches {}", flaw.id));
        let text = fuzz::as_counterexample(&small, &violation).to_text();
        let read = parse(&text).scenario.unwrap_or_else(|| panic!("{text}"));
        assert!(run::run(&read).expect("it starts").passed(), "{text}");
        assert!(text.lines().count() <= 18, "{text}");
        assert!(text.split_whitespace().all(|word| read.names().find(word).is_none()), "{text}");
    }
}

/// The properties tolerate no lost disk, so the fuzzer's own seeds lose none.
#[test]
fn a_design_recovers_from_lost_disks() {
    let mut judged = 0;
    for seed in (1..4 * super::seeds()).step_by(2) {
        let (mut scenario, mut rng) = (fuzz::scenario(design(), seed, None), Rng::new(seed));
        let (script, servers) = (&mut scenario.setup.script, scenario.setup.params.servers);
        let calm = script.last().map_or(0, |line| line.moment.at).max(1);
        for _ in 0..3 {
            let action = Action::Wipe(Target::Node(NodeId(rng.below(servers.into()) as u32)));
            let moment = Moment { at: rng.below(calm), slot: 0 };
            let place = script.partition_point(|line| line.moment <= moment);
            script.insert(place, Scheduled { moment, action, recorded: false });
        }
        let mut session = scenario.start(Watch::PROPERTIES).expect("it starts");
        run::advance(&mut *session, scenario.until).expect("it stays within the limits");
        match session.recovery() {
            Recovery::Failed(why) if !session.is_beyond_repair() => {
                panic!("seed {seed}: {why}\n{}", scenario.to_text())
            }
            recovery => judged += u64::from(recovery == Recovery::Complete),
        }
    }
    assert!(judged > super::seeds() / 6, "{judged}");
}

/// A message can take 4²⁴ paths through these balancers.
#[test]
fn no_part_of_a_run_follows_every_path_of_a_design() {
    let level = |nth: u32| {
        format!("balancer B{nth} check=off\n{}", format!("call B{nth} > B{}\n", nth + 1).repeat(4))
    };
    let text = format!(
        "interleave 1\ndesign\nnetwork delay=1ms\nqueue Jobs\nservice Worker\nservice B24\n{}\
         call Users > Jobs\ncall Jobs > Worker\ncall Worker > B0\nat 0s load 10/s\nat 1s load off\n\
         expect at 2s Jobs.handled > 0\nexpect recovered\nuntil 20s\n",
        String::from_iter((0..24).map(level))
    );
    let scenario = parse(&text).scenario.expect("a scenario");
    assert!(run::run(&scenario).expect("it starts").passed());
    assert_eq!(fuzz::judge(&scenario).expect("it starts").violation, None);
}

#[test]
fn the_time_for_recovery_follows_from_the_design() {
    for (patience, is_judged) in [("2s", true), ("30s", false)] {
        let text = format!(
            "interleave 1\ndesign\nusers Users patience={patience}\nservice App\ncall Users > App\n\
             at 0s crash App\nat 0s load 10/s\nat 1s load off\nat 1s restart App\nuntil 20s\n"
        );
        let examined = fuzz::examine(&parse(&text).scenario.expect("a scenario")).expect("a run");
        assert_eq!((examined.recovery_judged, examined.found.violation), (is_judged, None));
    }
}
