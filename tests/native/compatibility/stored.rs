//! Scenarios and pictures that were stored with a release open whole.

use std::fs;

use interleave::exchange::picture::link_in;
use interleave::scenario::complete::complete;
use interleave::scenario::{library, link, parse, run};

use super::{RELEASES, Release, links, none, path, read, runs};

#[test]
fn the_library_of_every_release_passes_its_checks() {
    let mut wrong = Vec::new();
    for Release { commit: release, scenarios, .. } in RELEASES {
        let links = links(release);
        assert_eq!(links.len(), scenarios, "{release}");
        for (id, link) in links {
            let mut failures = runs::of_library(&link).failures.clone();
            if library::find(&id).is_none() {
                failures.push("the library has lost this id".to_string());
            }
            wrong.extend(failures.iter().map(|failure| format!("{release} {id}: {failure}")));
        }
    }
    // These lines passed although their runs could not confirm them, and are undecided now.
    for line in [
        "1a277cc6 multi-paxos-flexible: multi_paxos beside: line 38: cannot decide `history",
        "b95dad8b design-start-web-app: line 34: cannot decide `always read_your_writes`",
        "b95dad8b design-start-shop: line 48: cannot decide `always read_your_writes`",
        "b95dad8b design-start-two-regions: line 41: cannot decide `always read_your_writes`",
        "4de98575 design-start-two-regions: line 41: cannot decide `always read_your_writes`",
    ] {
        assert_eq!(wrong.extract_if(.., |it| it.starts_with(line)).count(), 1, "{line}");
    }
    none("released scenarios that fail", &wrong);
}

/// Checks `samples.txt`, which has the kinds of scenario that the libraries lack.
#[test]
fn every_released_sample_passes_its_checks() {
    let (samples, mut wrong) = (links("samples"), Vec::new());
    assert!(samples.len() >= 18, "only {} samples", samples.len());
    for (name, link) in samples {
        let failures = &runs::of_library(&link).failures;
        wrong.extend(failures.iter().map(|failure| format!("{name}: {failure}")));
    }
    none("released samples that fail", &wrong);
}

/// Release 62808117 passes these expectations.
#[test]
fn former_roles_select_the_nodes_that_had_them() {
    let scenario =
        parse(&read("tests/releases/former-roles.scenario")).scenario.expect("a scenario");
    assert_eq!(run::run(&scenario).expect("it starts").failures(), [""; 0]);
}

#[test]
fn former_roles_are_not_offered() {
    let line = "at 1s crash ";
    let offered = complete(&format!("interleave 1\npaxos\n{line}"), 3, line.len() as u32 + 1);
    let offers = |word: &str| offered.candidates.iter().any(|candidate| candidate.word == word);
    assert!(offers("learner") && !offers("knower") && !offers("bystanders"));
}

#[test]
fn a_picture_opens_its_run_at_its_moment() {
    for name in ["picture.svg", "picture.png", "picture.gif"] {
        let file = fs::read(path(&format!("tests/releases/{name}"))).expect("the picture");
        let opened = link::open(&link_in(&file).expect("a link")).expect("it opens");
        let text = "interleave 1\ntitle \"One write\"\nraft nodes=3 clients=1\n\
                    at 0.5s c1 put x 1\nuntil 3s\n";
        assert_eq!(opened.document.to_string(), text, "{name}");
        assert_eq!(opened.position.map(|position| position.at), Some(1_000_000), "{name}");
    }
}
