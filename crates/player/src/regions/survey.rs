//! What a write costs in each region, and whether writes go on without it.
//!
//! Each figure comes from a run of its own, with the scenario's settings and seed but without its
//! actions. A first write finds the server that answers, and the following ones are measured. They have
//! different keys, because some systems keep each key on other servers.

use interleave_catalog::Entry;
use interleave_model::types::{MILLISECOND, NodeId, SECOND, Time};
use interleave_model::view::Tone;
use interleave_sim::action::{Action, Moment, Scheduled};
use interleave_sim::region::{self, Region};
use interleave_sim::session::{Outcome, Session, Setup, Watch};

/// The time of the first write.
const WARM_UP_AT: Time = SECOND;
/// The time of the measured writes, and of the crash before them.
const WRITE_AT: Time = 4 * SECOND;
/// Their keys.
pub const KEYS: [&str; 12] = ["x", "a", "c", "e", "g", "i", "k", "m", "o", "q", "s", "u"];
/// How long a write may take.
pub const PATIENCE: Time = 10 * SECOND;
/// The most events of all runs together. The page waits for them.
const EVENTS: u64 = 200_000;

/// What has become of the writes of a run, each of which is sent when the one before has ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Writes {
    /// The time of each answer. The other writes have failed.
    Took(Vec<Time>),
    /// One has not ended within [`PATIENCE`], and holds up the rest.
    Stuck,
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
    /// The writes of a client in the region.
    pub from: Writes,
    /// Those from the first other region, sent as the servers of this one crash. `None` if it has
    /// no servers.
    pub without: Option<Writes>,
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

    let put = |key: &str, value: &str| Action::Request {
        client,
        op: ["put", key, value].map(str::to_string).to_vec(),
    };
    let crash = crashes.map(|region| (WRITE_AT, Action::Crash(region.target())));
    let script = [(WARM_UP_AT, put(KEYS[0], "1"))].into_iter().chain(crash);
    let script = script.chain(KEYS.map(|key| (WRITE_AT, put(key, "2"))));
    let schedule =
        |(at, action)| Scheduled { moment: Moment { at, slot: 0 }, action, recorded: false };
    setup.script = script.map(schedule).collect();
    entry.start(setup, Watch::RAW).ok()
}

fn measure(run: &mut dyn Session, events: u64) -> Writes {
    const STEP: Time = 100 * MILLISECOND;
    let (mut times, mut ended, mut sent) = (Vec::new(), 0, WRITE_AT);
    while ended < KEYS.len() && run.now() < sent + PATIENCE {
        let left = events.saturating_sub(run.step_count());
        if run.run_to(WRITE_AT.max(run.now()) + STEP, left) >= left {
            return Writes::Undecided;
        }
        for call in run.calls().iter().skip(1 + ended) {
            sent = match call.outcome {
                Outcome::Done { at, .. } => {
                    times.push(at - sent);
                    at
                }
                Outcome::Refused { at, .. } | Outcome::Unknown { at } => at,
                Outcome::Open => break,
            };
            ended += 1;
        }
    }
    if ended < KEYS.len() { Writes::Stuck } else { Writes::Took(times) }
}
