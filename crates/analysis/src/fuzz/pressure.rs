//! Random load, slow servers and lost disks, and the lines that a protocol adds to a run itself.

use super::generator::{Generator, names};
use interleave_model::types::{NodeId, SECOND, Time};
use interleave_scenario::{Scenario, parse_with};
use interleave_sim::action::{Action, Target};
use interleave_sim::info::Params;
use interleave_sim::load::{Load, MAX_RATE, Slowdown};
use interleave_sim::rng::{Rng, mix};
use interleave_sim::session::LinkConditions;

/// The least and the greatest number of arrivals in a short run.
pub const SHORT_ARRIVALS: (u64, u64) = (4, 200);
/// The same for a long run.
pub const LONG_ARRIVALS: (u64, u64) = (1_200, 2_000);

/// What a protocol's own random stream is for.
pub enum Purpose {
    Focus = 1,
    Story = 2,
    Disks = 3,
}

impl Generator {
    /// A stream for a method of the protocol. Its draws change nothing else of the seed.
    pub fn own_rng(&self, purpose: Purpose) -> Rng {
        Rng::new(mix(mix(self.seed) ^ purpose as u64))
    }

    /// Adds some arrivals before `until`, if the protocol has an entrance. Some runs get a burst.
    pub fn arrivals(&mut self, (least, most): (u64, u64), until: Time) {
        if self.entry.entrance.is_none() {
            return;
        }
        let count = self.log_uniform(least, most);
        let rate = |count: u64| (count * SECOND).div_ceil(until).min(MAX_RATE.into()) as u32;
        let mut load = Load::at(rate(count));
        load.keys = Some(self.log_uniform(1, 100) as u32);
        load.skew = self.rng.chance(300_000).then(|| self.rng.between(5, 20) as u32 * 10);
        self.push(0, Action::Load(load));

        if self.rng.chance(300_000) {
            let (from, length) = (self.below(until / self.tick) * self.tick, until / 20);
            self.push(from, Action::Load(Load::at(rate(10 * count))));
            self.push(from + length, Action::Load(Load::at(load.rate)));
        }
    }

    /// Slows down some servers for a while, if the protocol has service times.
    pub fn slow_servers(&mut self, params: &Params, until: Time) {
        if !self.entry.has_service_time {
            return;
        }
        for _ in 0..self.below(3) {
            let (node, from) =
                (self.server(names(params)), self.below(until / self.tick) * self.tick);
            let by = Slowdown::times(self.log_uniform(2, 100) as u32);
            self.push(from, Action::Slow(Target::Node(node), by));
            let to = from + self.ticks(100, 2_000);
            self.push(to, Action::Slow(Target::Node(node), Slowdown::NONE));
        }
    }

    /// Loses a few disks in some runs, if the properties say how many they tolerate.
    pub fn lost_disks(&mut self, params: &Params, until: Time) {
        let mut rng = self.own_rng(Purpose::Disks);
        if self.entry.fuzzing.counts_lost_disks && rng.chance(250_000) {
            for _ in 0..rng.between(1, 3) {
                let node = Target::Node(NodeId(rng.below(params.servers.into()) as u32));
                self.push(rng.below(until / self.tick) * self.tick, Action::Wipe(node));
            }
        }
    }

    /// Parses the protocol's story for this seed. The flag says whether it names its end.
    ///
    /// # Panics
    /// If its lines are no scenario, which is a bug in the protocol.
    pub fn story(&self, params: &Params) -> Option<(Scenario, bool)> {
        let lines = (self.entry.fuzzing.story)(params, &mut self.own_rng(Purpose::Story));
        if lines.is_empty() {
            return None;
        }
        let setting = (LinkConditions::default(), self.entry.client_rules());
        let head = Generator::new(self.entry, 0).finish(params.clone(), setting, 0).to_text();
        let head = head.lines().filter(|line| !line.starts_with("until"));
        let text = head.chain(lines.iter().map(String::as_str)).collect::<Vec<_>>().join("\n");
        let parsed = parse_with(&text, std::slice::from_ref(self.entry));
        let Some(story) = parsed.scenario else { panic!("{}\n{text}", parsed.diagnostics[0]) };
        let has_end = story.until_line.is_some();
        Some((story, has_end))
    }
}
