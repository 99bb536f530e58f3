//! Learns what the code does when nothing fails.
//!
//! If only one node keeps sending while the cluster is idle, its message counts as a heartbeat.
//! From then on, the adversary treats any sender of that message as a leader.

use super::director::{Director, Habits, Sight};
use super::moves::is_round;
use interleave_entry::{Aim, Cause};
use interleave_model::types::{NodeId, SECOND, Time};

/// How long the idle nodes are watched.
const WATCH: Time = SECOND;

impl Director<'_> {
    /// Watches the nodes without a fault, at rest and during an update.
    pub async fn study(&mut self) -> Habits {
        // Some nodes get a leader only with their first request.
        self.wait(self.terms.settle / 2).await;
        self.call(NodeId(0), Aim::Update).await;
        self.wait(self.terms.settle / 2).await;

        let mut beats = Vec::new();
        let note = &mut |sight: &Sight, _: &mut _| {
            if sight.cause == Cause::Timer {
                beats.extend(sight.sent.iter().copied());
            }
            false
        };
        self.until(WATCH, note).await;
        let first =
            beats.first().filter(|first| beats.iter().all(|it| it.name.from == first.name.from));
        let count = first.map_or(0, |first| beats.iter().filter(|it| it.to == first.to).count());
        let heartbeat = first.map(|first| first.shape);
        let period = WATCH.checked_div(count as u64).unwrap_or(0);

        let node = first.map_or(NodeId(0), |first| first.name.from);
        let (client, mut rounds) = (self.ask(node, Aim::Update), Vec::new());
        let answers = &mut |sight: &Sight, _: &mut _| {
            let answers = sight.answered.contains(&client);
            if sight.node == node && is_round(sight) && !answers {
                rounds.extend(sight.asked.first().copied());
            }
            answers
        };
        self.until(self.patience() + period, answers).await;
        let count = |kind: &u64| (*kind, rounds.iter().filter(|it| *it == kind).count());
        Habits { heartbeat, period, last_round: rounds.last().map(count) }
    }
}
