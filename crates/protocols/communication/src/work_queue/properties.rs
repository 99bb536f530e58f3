//! The promises, judged by what the producer was told and what the consumers have done.

use super::info::Property;
use super::{FIRST_CONSUMER, PRODUCER, QUEUE, WorkQueue};
use interleave_blocks::deliveries::{Consumed, Delivery, Numbers, Tally};
use interleave_blocks::phrases::counted;
use interleave_model::types::NodeId;
use interleave_sim::protocol::Servers;
use interleave_sim::verdict::Verdicts;

/// What has been checked already.
#[derive(Clone, Default, Hash)]
pub struct Checked {
    confirmed: Option<u64>,
    /// The queue's numbers of crashes and of vanished jobs.
    suspects: (u64, u64),
}

pub fn observe(
    config: &WorkQueue,
    checked: &mut Checked,
    servers: &Servers<'_, WorkQueue>,
    node: NodeId,
    verdicts: &mut Verdicts,
) {
    if let Some((number, delivery)) = servers.states[node.index()].consumer.done.last() {
        verdicts.report(Property::Done, &[node], || format!("job {number}"));
        let doers = consumers(servers).filter(|done| done.seen().contains(number)).count();
        if delivery == Delivery::Repeated || doers > 1 {
            let because = || format!("job {number} was done twice");
            verdicts.report(Property::DoneAtMostOnce, &[node], because);
            if config.ack_after_work {
                verdicts.report(Property::DoneTwice, &[node], because);
            }
        }
    }
    if config.ack_after_work
        && let Some(because) = loss(checked, servers)
    {
        verdicts.report(Property::NothingLost, &[QUEUE], || because);
    }
}

/// Describes a loss. All jobs are counted only after a crash, or if the queue's sums do not add up.
fn loss(checked: &mut Checked, servers: &Servers<'_, WorkQueue>) -> Option<String> {
    let queue = &servers.states[QUEUE.index()].queue;
    let is_done = |number| consumers(servers).any(|done| done.seen().contains(number));

    let confirmed = servers.states[PRODUCER.index()].producer.last_confirmed;
    if std::mem::replace(&mut checked.confirmed, confirmed) != confirmed
        && let Some(number) = confirmed
        && !queue.entries.contains_key(&number)
        && !is_done(number)
        && queue.dead.iter().all(|job| job.number != number)
    {
        return Some(format!("job {number} is confirmed, but it is neither stored nor done"));
    }

    if let Some(number) = queue.last_deleted.filter(|&number| !is_done(number)) {
        return Some(format!("job {number} is deleted, but no consumer has done it"));
    }

    let suspects = (queue.crashes, queue.vanished());
    if std::mem::replace(&mut checked.suspects, suspects) == suspects {
        return None;
    }
    let lost = tally(servers, stored(servers).collect()).lost;
    (lost > 0).then(|| format!("n2 has lost {}", counted(lost, "confirmed job")))
}

/// The jobs in the queue and among its dead letters.
pub fn stored<'a>(servers: &Servers<'a, WorkQueue>) -> impl Iterator<Item = u64> + use<'a> {
    let queue = &servers.states[QUEUE.index()].queue;
    queue.entries.keys().copied().chain(queue.dead.iter().map(|job| job.number))
}

/// Counts the confirmed jobs, of which those that are `held` can still be done.
pub fn tally(servers: &Servers<'_, WorkQueue>, held: Numbers) -> Tally {
    let confirmed = &servers.states[PRODUCER.index()].producer.confirmed;
    Tally::of(confirmed, &held, &consumers(servers).collect::<Vec<_>>())
}

fn consumers<'a>(servers: &Servers<'a, WorkQueue>) -> impl Iterator<Item = &'a Consumed> + use<'a> {
    servers.states[FIRST_CONSUMER..].iter().map(|state| &state.consumer.done)
}
