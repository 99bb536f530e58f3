//! The status line.

use super::{Acks, CONTROLLER, InSyncReplicas, PRODUCER, State};
use interleave_blocks::phrases::counted;
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Prospect, Reach};

pub(super) const DASHBOARD: Dashboard<InSyncReplicas> = Dashboard::new(&[]).outlook(outlook);

fn outlook(
    log: &InSyncReplicas,
    servers: &Servers<'_, InSyncReplicas>,
    reach: Reach<'_>,
) -> Outlook {
    let State::Controller(controller) = &*servers.states[CONTROLLER.index()] else {
        unreachable!("`init` makes this node the controller");
    };
    if !log.brokers().any(|broker| reach.delivers(PRODUCER, broker)) {
        return Prospect::No.says("No record can be stored: the producer reaches no broker");
    }
    let Some(leader) = controller.metadata.leader else {
        return Prospect::Maybe.says("Records wait for a leader: no broker is eligible");
    };
    if !reach.connects(PRODUCER, leader) {
        return Prospect::Maybe
            .says(format!("Records wait for a leader: {}", reach.absence(leader)));
    }
    let in_sync = &controller.metadata.in_sync;
    let count =
        format!("{} of {} in sync", in_sync.len(), counted(log.brokers().count() as u64, "broker"));
    if matches!(log.acks, Acks::All) {
        if in_sync.len() < log.min_in_sync {
            return Prospect::Maybe
                .says(format!("Records are refused: {count}, {} needed", log.min_in_sync));
        }
        if let Some(silent) = in_sync.iter().find(|broker| !reach.connects(leader, **broker)) {
            return Prospect::Maybe.says(format!(
                "Records wait for every in-sync replica: {}",
                reach.absence(*silent)
            ));
        }
    }
    let outlook = Prospect::Yes
        .says(format!("Records can be stored: {} leads, with {count}", servers.names.name(leader)));
    if !reach.connects(CONTROLLER, leader) {
        return outlook.but(&reach.absence(CONTROLLER));
    }
    outlook
}
