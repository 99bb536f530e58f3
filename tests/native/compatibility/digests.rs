//! The run of a frozen link changes only together with the revision of its protocol.
//!
//! `tests/links/digests` has a file for each protocol: its revision, that of its runs with load, then a
//! digest for each link.
//! `UPDATE_EXPECT=1 cargo test --test native compatibility::digests` records a higher revision
//! and new links, and freezes runs with random faults for a protocol that has no link yet. It never
//! records another digest for the same revision.

use std::collections::BTreeMap;

use interleave::fuzz;
use interleave::protocols::{CATALOG, Entry};
use interleave::scenario::{link, parse_full};
use interleave::sim::load::LOAD_REVISION;

use super::runs::{self, Lane};
use super::{RELEASES, links, none};
use crate::expected;

/// The number of runs with random faults that are frozen for a new protocol.
const FAULTY_RUNS: u64 = 3;

/// The runs of one protocol.
#[derive(Default)]
struct Record {
    revision: u32,
    revision_under_load: u32,
    /// The digest of each run, by its name.
    digests: BTreeMap<String, String>,
}

impl Record {
    fn parse(text: &str) -> Record {
        let mut record = Record::default();
        for (first, second) in text.lines().map(|line| line.split_once(' ').expect("two words")) {
            let number = || second.parse().expect("a revision");
            match first {
                "revision" => (record.revision, record.revision_under_load) = (number(), number()),
                "under_load" => record.revision_under_load = number(),
                digest => drop(record.digests.insert(second.to_string(), digest.to_string())),
            }
        }
        record
    }

    fn print(&self) -> String {
        let lines = self.digests.iter().map(|(name, digest)| format!("{digest} {name}\n"));
        let Record { revision, revision_under_load, .. } = self;
        format!(
            "revision {revision}\nunder_load {revision_under_load}\n{}",
            lines.collect::<String>()
        )
    }

    /// Checks that this record may replace an earlier one.
    fn may_follow(&self, earlier: &Record) -> Result<(), String> {
        if self.revision < earlier.revision
            || self.revision_under_load < earlier.revision_under_load
        {
            return Err("its revision is lower than the recorded one".to_string());
        }
        for (name, digest) in &earlier.digests {
            match self.digests.get(name) {
                None => return Err(format!("the link {name} is gone")),
                Some(now) if now != digest && self.revision == earlier.revision => {
                    let next = self.revision + 1;
                    return Err(format!("{name} runs differently; raise `revision` to {next}"));
                }
                Some(_) => {}
            }
        }
        Ok(())
    }
}

/// Runs every frozen link. Each of two runs side by side counts for its own protocol.
fn records() -> BTreeMap<&'static str, Record> {
    let mut records: BTreeMap<&str, Record> = BTreeMap::new();
    let mut add = |name: String, lanes: &[Lane]| {
        for (lane, suffix) in lanes.iter().zip(["", "/second"]) {
            let record = records.entry(lane.info.id).or_default();
            record.revision = lane.info.revision;
            record.revision_under_load = lane.info.revision + LOAD_REVISION;
            record.digests.insert(format!("{name}{suffix}"), format!("{:016x}", lane.digest));
        }
    };
    for (name, link) in links("faults") {
        add(format!("faults/{name}"), &runs::unchecked(&link));
    }
    // The first release has no recorded digests.
    for file in RELEASES[1..].iter().map(|release| release.commit).chain(["samples"]) {
        for (name, link) in links(file) {
            add(format!("{file}/{name}"), &runs::of_library(&link).lanes);
        }
    }
    records
}

/// Returns the lines of `faults.txt` for a new protocol.
fn faulty_links(entry: &'static Entry) -> impl Iterator<Item = String> {
    (1..=FAULTY_RUNS).map(move |seed| {
        let scenario = fuzz::scenario(entry, seed, None);
        let link = link::encode(&scenario, &scenario.to_text(), None).expect("it fits");
        format!("{}-{seed} {link}\n", entry.info.id)
    })
}

/// Expects links of every protocol and of the sample runs with code in `faults.txt`. An update only adds lines.
fn expect_faulty_links() {
    let frozen = links("faults");
    let is_new = |entry: &&Entry| {
        let first = format!("{}-1", entry.info.id);
        frozen.iter().all(|(name, _)| *name != first)
    };
    let mut added: String = CATALOG.iter().filter(is_new).flat_map(faulty_links).collect();
    for (name, text) in crate::own_code::files("runs") {
        if frozen.iter().all(|(known, _)| *known != name) {
            let link = link::encode(&parse_full(&text).expect("it is valid"), &text, None);
            added += &format!("{name} {}\n", link.expect("it fits"));
        }
    }
    let file = expected::file("links/faults.txt");
    file.assert_eq(&(file.data() + &added));
}

#[test]
fn a_run_changes_only_with_its_revision() {
    expect_faulty_links();
    let mut wrong = Vec::new();
    for (id, now) in records() {
        let file = expected::file(&format!("links/digests/{id}.txt"));
        match now.may_follow(&Record::parse(&file.data())) {
            Ok(()) => file.assert_eq(&now.print()),
            Err(why) => wrong.push(format!("{id}: {why}")),
        }
    }
    none("protocols whose runs differ from their records", &wrong);
}

#[test]
fn another_digest_needs_a_higher_revision() {
    let recorded = Record::parse("revision 2\naaaa first\n");
    let follows = |text: &str| Record::parse(text).may_follow(&recorded).is_ok();
    assert!(follows("revision 3\nbbbb first\n"));
    assert!(follows("revision 2\naaaa first\nbbbb second\n"));
    assert!(!follows("revision 2\nbbbb first\n"));
    assert!(!follows("revision 1\naaaa first\n"));
    assert!(!follows("revision 3\naaaa second\n"));
}

#[test]
fn the_revision_under_load_excuses_no_run() {
    let recorded = Record::parse("revision 2\nunder_load 2\naaaa loaded\n");
    let changed = Record::parse("revision 2\nunder_load 3\nbbbb loaded\n");
    assert!(changed.may_follow(&recorded).is_err());
}
