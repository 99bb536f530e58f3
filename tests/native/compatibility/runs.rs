//! Runs the frozen links. The libraries run once for all tests and all releases.

use std::collections::BTreeMap;
use std::iter;
use std::sync::LazyLock;

use interleave::scenario::{Scenario, link, run};
use interleave::sim::info::Info;
use interleave::sim::session::Watch;

use super::{RELEASES, links};

/// The run of one protocol. Two runs side by side are two lanes.
pub struct Lane {
    pub info: &'static Info,
    pub digest: u64,
}

impl Lane {
    fn new(lane: &Scenario, digest: u64) -> Lane {
        let info = lane.entry.info;
        Lane { info, digest }
    }
}

/// A run whose properties and expectations were checked.
#[derive(Default)]
pub struct Checked {
    pub failures: Vec<String>,
    pub lanes: Vec<Lane>,
}

/// Returns the run of a link from the library of a release, or from `samples.txt`.
pub fn of_library(link: &str) -> &'static Checked {
    static RUNS: LazyLock<BTreeMap<String, Checked>> = LazyLock::new(|| {
        let mut runs = BTreeMap::new();
        let files = RELEASES.iter().map(|release| release.commit).chain(["samples"]);
        for (_, link) in files.flat_map(links) {
            let failed = |error| Checked { failures: vec![error], ..Checked::default() };
            runs.entry(link).or_insert_with_key(|link| checked(link).unwrap_or_else(failed));
        }
        runs
    });
    &RUNS[link]
}

fn checked(link: &str) -> Result<Checked, String> {
    let scenario = link::open(link).map_err(|error| error.to_string())?.scenario;
    let report = run::run(&scenario)?;
    let beside = report.beside.iter().map(|(_, beside)| beside.digest);
    let lanes = scenario.lanes().zip(iter::once(report.digest).chain(beside));
    let lanes = lanes.map(|(lane, digest)| Lane::new(lane, digest)).collect();
    Ok(Checked { failures: report.failures(), lanes })
}

/// Runs a link without checks, which is faster.
pub fn unchecked(link: &str) -> Vec<Lane> {
    let run = |lane: &Scenario| {
        let mut session = lane.start_alone(Watch::RAW).expect("it starts");
        run::advance(&mut *session, lane.until).expect("it ends");
        Lane::new(lane, session.digest())
    };
    let opened = link::open(link).unwrap_or_else(|error| panic!("{link}: {error}"));
    opened.scenario.lanes().map(run).collect()
}
