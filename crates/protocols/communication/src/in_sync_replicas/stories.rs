//! Settings and faults with which fuzzing reaches the rare cases.

use super::info::{Flaw, Param};
use super::{Acks, FIRST_BROKER, InSyncReplicas};
use interleave_model::types::MILLISECOND;
use interleave_sim::info::Params;
use interleave_sim::rng::Rng;

/// Prefers three brokers and `acks=all`, which promises most. Some runs get a slow disk.
pub(super) fn focus(params: &mut Params, rng: &mut Rng) {
    params.servers = FIRST_BROKER.0 + [2, 2, 3, 3, 3, 4][rng.below(6) as usize];
    if rng.chance(600_000) {
        Param::ACKS.set(params, Acks::All);
    }
    if Flaw::TruncateOnce.is_on(params) {
        Param::MIN_IN_SYNC.set(params, 1);
        Param::UNCLEAN.set(params, true);
    } else if Flaw::NoEligibleReplicas.is_on(params) {
        Param::MIN_IN_SYNC.set(params, 2);
    } else if rng.chance(100_000) {
        Param::MIN_IN_SYNC.set(params, 3);
    }
    if rng.chance(150_000) {
        Param::FLUSH.set(params, 200 * MILLISECOND);
    }
}

impl InSyncReplicas {
    pub(super) fn tell(&self, rng: &mut Rng) -> Vec<String> {
        match rng.below(8) {
            0 => self.lonely_leaders(rng),
            1..=2 => self.lost_disks(rng),
            3..=4 => self.cut_off_leader(rng),
            _ => Vec::new(),
        }
    }

    fn any_broker(&self, rng: &mut Rng) -> u64 {
        1 + rng.between(FIRST_BROKER.0.into(), (self.servers - 1).into())
    }

    /// One broker runs at a time, so that unclean elections give the logs alternating epochs.
    fn lonely_leaders(&self, rng: &mut Rng) -> Vec<String> {
        let (mut lines, mut now) = (Vec::new(), 300);
        let brokers = u64::from(self.servers - FIRST_BROKER.0);
        for round in 0..rng.between(3, 5) {
            let broker = u64::from(FIRST_BROKER.0) + 1 + round % brokers.min(2);
            lines.extend(self.brokers().map(|it| format!("at {now}ms crash n{}", it.0 + 1)));
            lines.push(format!("at {now}ms restart n{broker}"));
            lines.extend((0..rng.between(1, 3)).map(|_| format!("at {}ms n1 send x", now + 600)));
            now += 1_000;
        }
        lines.extend([format!("at {now}ms restart all"), format!("until {}ms", now + 1_000)]);
        lines
    }

    /// Brokers lose their disks while others are down.
    fn lost_disks(&self, rng: &mut Rng) -> Vec<String> {
        let mut lines = Vec::new();
        for _ in 0..rng.between(1, 2) {
            let at = rng.between(100, 1_200);
            lines.push(format!("at {at}ms crash n{}", self.any_broker(rng)));
            lines.push(format!("at {}ms n1 send x", at + rng.below(500)));
            lines.push(format!("at {}ms wipe n{}", at + rng.below(800), self.any_broker(rng)));
            lines.push(format!("at {}ms restart all", at + 900));
        }
        lines
    }

    /// The first leader reaches only the clients.
    fn cut_off_leader(&self, rng: &mut Rng) -> Vec<String> {
        let at = rng.between(50, 400);
        let others: String = self.brokers().skip(1).map(|it| format!(" n{}", it.0 + 1)).collect();
        vec![
            format!("at {at}ms partition n1 n3 n4 | n2{others}"),
            format!("at {}ms n1 send x", at + rng.below(200)),
            format!("at {}ms heal", at + rng.between(300, 1_200)),
        ]
    }
}
