//! Checks whether a cluster recovers after its faults.

use super::action::{Action, MessageRef, Target};
use super::cluster::Cluster;
use super::session::{Outcome, Recovery, Setup};
use super::untimed;
use crate::view::{MILLISECOND, Time};

/// The maximum delay of messages while a cluster recovers. Timeouts are made for such a network.
pub const PROMPT: Time = 20 * MILLISECOND;

/// How often each timer fires before a cluster without a clock counts as unable to recover.
const ROUNDS: usize = 12;

/// The most messages that a cluster without a clock exchanges between two timeouts.
const MESSAGES: usize = 1_000;

/// Checks a cluster whose nodes have all been up, with fast links, since `calm_since`.
pub fn judge(cluster: &Cluster, setup: &Setup, calm_since: Time) -> Recovery {
    let Cluster { world, engine } = cluster;
    let (up, names, now) = (&world.core.up, world.names(), world.core.now);
    let time = engine.recovery_time(&setup.params);
    let patience = time.saturating_add(setup.clients.patience(names.servers));
    let is_over = |since: Time, length: Time| now >= since.saturating_add(length);
    // The time since which no call has been open.
    let mut idle_since = calm_since;
    let mut waiting = false;
    for call in engine.callers().calls() {
        let ended_at = match call.outcome {
            Outcome::Done { at, .. } | Outcome::Refused { at, .. } | Outcome::Unknown { at } => at,
            Outcome::Open if call.attempts == 0 || engine.may_wait(up, names, call.client) => 0,
            Outcome::Open if is_over(calm_since.max(call.called_at), patience) => {
                let client = names.name(call.client);
                return Recovery::Failed(format!("`{}` of {client} has no answer", call.op));
            }
            Outcome::Open => {
                waiting = true;
                0
            }
        };
        idle_since = idle_since.max(ended_at);
    }
    if waiting || !is_over(idle_since, time) {
        return Recovery::Pending;
    }
    engine.unrecovered(up, names).map_or(Recovery::Complete, Recovery::Failed)
}

/// Checks a cluster without a clock. All faults end. Then every message arrives before the next timer
/// fires, and all timers fire in turn.
pub fn judge_without_clock(cluster: &Cluster) -> Recovery {
    let mut cluster = cluster.clone();
    let names = cluster.world.names();
    let faults_end = [Action::Restart(Target::All), Action::Resume(Target::All), Action::Heal];
    faults_end.iter().for_each(|action| act(&mut cluster, action));
    for _ in 0..ROUNDS {
        for node in names.all() {
            let timers: Vec<&str> = untimed::timers(&cluster, node).collect();
            for timer in timers {
                if !deliver_all(&mut cluster) {
                    return Recovery::Pending;
                }
                if unfinished(&cluster).is_none() {
                    return Recovery::Complete;
                }
                let timer = timer.to_string();
                act(&mut cluster, &Action::Fire { target: Target::Node(node), timer });
            }
        }
    }
    deliver_all(&mut cluster);
    unfinished(&cluster).map_or(Recovery::Complete, Recovery::Failed)
}

/// Takes an action one millisecond after the last one. An impossible action has no effect.
fn act(cluster: &mut Cluster, action: &Action) {
    let at = cluster.world.core.now + MILLISECOND;
    let _ = untimed::act(cluster, action, at);
}

/// Delivers all messages, the oldest first. Returns false if the servers never stop sending new ones.
fn deliver_all(cluster: &mut Cluster) -> bool {
    for _ in 0..MESSAGES {
        let flights =
            cluster.world.core.flights().map(|(_, flight)| (flight.sent_step, flight.name));
        let Some((_, name)) = flights.min() else { return true };
        act(cluster, &Action::Deliver(MessageRef::Named(name)));
    }
    false
}

/// Returns what is left to do: a call without an answer, or what the servers have not repaired.
fn unfinished(Cluster { world, engine }: &Cluster) -> Option<String> {
    let (up, names) = (&world.core.up, world.names());
    let open = engine.callers().calls().into_iter().find(|call| {
        let asked = matches!(call.outcome, Outcome::Open) && call.attempts > 0;
        asked && !engine.may_wait(up, names, call.client)
    });
    match open {
        Some(call) => Some(format!("`{}` of {} has no answer", call.op, names.name(call.client))),
        None => engine.unrecovered(up, names),
    }
}
