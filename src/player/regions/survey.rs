//! What a write costs in each region, and whether writes go on without it.
//!
//! Each figure comes from a run of its own, with the scenario's settings and seed but without its
//! actions. A first write finds the server that answers, and the second one is measured.

use crate::protocols::Entry;
use crate::sim::action::{Action, Moment, Scheduled};
use crate::sim::region::{self, Region};
use crate::sim::session::{Outcome, Session, Setup, Watch};
use crate::types::{MILLISECOND, NodeId, SECOND, Time};
use crate::view::Tone;

/// The time of the first write.
const WARM_UP_AT: Time = SECOND;
/// The time of the second write, and of the crash before it.
const WRITE_AT: Time = 4 * SECOND;
/// How long a write may take.
pub const PATIENCE: Time = 10 * SECOND;
/// The most events of all runs together. The page waits for them.
const EVENTS: u64 = 200_000;

/// What has become of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Write {
    /// It was answered after this time.
    Took(Time),
    /// It was refused, or had no answer within [`PATIENCE`].
    Failed,
    /// The run had too many events.
    Undecided,
}

/// The figures of a region.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The name of the region.
    pub region: String,
    /// The role of a server in it that leads the others.
    pub leads: Option<&'static str>,
    /// A write of a client in the region.
    pub from: Write,
    /// A write from the first other region, sent as the servers of this one crash. `None` if it has
    /// no servers.
    pub without: Option<Write>,
}

/// Measures each region. There are no rows without two regions, a clock and a client that can `put`.
pub fn survey(entry: &Entry, setup: &Setup) -> Vec<Row> {
    let regions = setup.regions();
    let can_write = setup.params.clients > 0 && entry.service.ops.iter().any(|op| op.name == "put");
    if regions.len() < 2 || setup.manual || !can_write {
        return Vec::new();
    }

    let events = EVENTS / (2 * regions.len() as u64);
    let row = |(place, region): (usize, &Region)| {
        let mut run = start(entry, setup, region, None)?;
        let from = measure(&mut *run, events);
        let servers = region.nodes.iter().filter(|node| !run.names().is_client(**node));
        let roles: Vec<&str> = servers.map(|node| run.node(*node).view.role).collect();
        let mut leading = entry.info.roles.iter().filter(|role| role.tone == Tone::Leading);
        let leads = leading.find(|role| roles.contains(&role.id)).map(|role| role.id);

        let other = &regions[usize::from(place == 0)];
        let run = start(entry, setup, other, Some(region)).filter(|_| !roles.is_empty());
        let without = run.map(|mut run| measure(&mut *run, events));
        Some(Row { region: region.name.clone(), leads, from, without })
    };
    regions.iter().enumerate().filter_map(row).collect()
}

/// Starts a run with the first client in `home`.
fn start(
    entry: &Entry,
    setup: &Setup,
    home: &Region,
    crashes: Option<&Region>,
) -> Option<Box<dyn Session>> {
    let client = NodeId(setup.params.servers);
    let mut setup = setup.clone();
    let is_member = |words: &[String]| region::is_entry(words) && words[0] == Setup::REGION;
    setup.given.retain(|(node, words)| *node != client || !is_member(words));
    setup.given.push((client, vec![Setup::REGION.to_string(), home.name.clone()]));

    let put = |value: &str| Action::Request {
        client,
        op: ["put", "x", value].map(str::to_string).to_vec(),
    };
    let crash = crashes.map(|region| (WRITE_AT, Action::Crash(region.target())));
    let script = [Some((WARM_UP_AT, put("1"))), crash, Some((WRITE_AT, put("2")))];
    let schedule =
        |(at, action)| Scheduled { moment: Moment { at, slot: 0 }, action, recorded: false };
    setup.script = script.into_iter().flatten().map(schedule).collect();
    entry.start(setup, Watch::RAW).ok()
}

fn measure(run: &mut dyn Session, events: u64) -> Write {
    const STEP: Time = 100 * MILLISECOND;
    for until in (WRITE_AT..=WRITE_AT + PATIENCE).step_by(STEP as usize) {
        let left = events.saturating_sub(run.step_count());
        if run.run_to(until, left) >= left {
            return Write::Undecided;
        }
        match run.calls().get(1).map(|call| &call.outcome) {
            Some(Outcome::Done { at, .. }) => return Write::Took(at - WRITE_AT),
            Some(Outcome::Refused { .. } | Outcome::Unknown { .. }) => break,
            Some(Outcome::Open) | None => {}
        }
    }
    Write::Failed
}
