//! Checks whether a cluster recovers after its faults.

use std::sync::OnceLock;

use super::cluster::Cluster;
use super::{probe, untimed};
use crate::contract::linked::RecoveryChecker;
use crate::contract::session::{Outcome, Recovery, Setup};
use crate::description::action::{Action, MessageRef, Target};
use crate::machine::meter::Metric;
use crate::machine::truth::Truth;
use crate::machine::world::Record;
use interleave_model::types::{MILLISECOND, Time};

/// The maximum delay of messages while a cluster recovers. Timeouts are made for such a network.
pub const PROMPT: Time = 20 * MILLISECOND;

/// What has not recovered if only the fresh request fails.
#[doc(hidden)]
pub const UNUSABLE: &str = "a fresh request would not complete";

/// The most events for which a cluster without a clock is followed.
const EVENTS: usize = 20_000;

/// Judges a cluster that has been without faults since that time, if it has.
type Judge = fn(&Cluster, &Setup, Option<Time>) -> Recovery;

static LINKED: OnceLock<Judge> = OnceLock::new();

impl RecoveryChecker {
    /// Links the checks of this file.
    pub fn link() -> RecoveryChecker {
        LINKED.get_or_init(|| judge_any);
        RecoveryChecker(())
    }
}

/// Returns the function that judges a cluster, with or without a clock.
pub(crate) fn linked(_: RecoveryChecker) -> Judge {
    *LINKED.get().expect("only `link` makes a `RecoveryChecker`")
}

fn judge_any(cluster: &Cluster, setup: &Setup, fault_free_since: Option<Time>) -> Recovery {
    match fault_free_since {
        _ if setup.manual => judge_without_clock(cluster, setup),
        Some(since) => judge(cluster, setup, since),
        None => Recovery::Pending,
    }
}

/// Checks a cluster whose nodes have all been up, with fast links, since `fault_free_since`.
pub fn judge(cluster: &Cluster, setup: &Setup, fault_free_since: Time) -> Recovery {
    let Cluster { world, engine } = cluster;
    let (up, names, now) = (&world.core.up, world.names(), world.core.now);
    let time = setup.stretched(engine.recovery_time(&setup.params), PROMPT);
    let patience = time.saturating_add(setup.clients.patience(names.servers));
    let is_over = |since: Time, length: Time| now >= since.saturating_add(length);
    // The time since which no call has been open.
    let mut idle_since = fault_free_since;
    let mut waiting = false;
    for call in engine.callers().calls() {
        let ended_at = match call.outcome {
            Outcome::Done { at, .. } | Outcome::Refused { at, .. } | Outcome::Unknown { at } => at,
            Outcome::Open if call.attempts == 0 || engine.may_wait(up, names, call.client) => 0,
            Outcome::Open if is_over(fault_free_since.max(call.called_at), patience) => {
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
    let truth = Truth::of(world);
    if waiting || !is_over(idle_since, time) || truth.rate() > 0 {
        return Recovery::Pending;
    }
    if engine.entrance().is_some() && truth.total(Metric::Open) > 0 {
        return Recovery::Failed("a user's request has no answer".to_string());
    }
    match engine.unrecovered(up, names) {
        Some(what) => Recovery::Failed(what),
        None => usable(cluster, patience, step),
    }
}

/// The verdict on a cluster that has nothing left to do.
fn usable(cluster: &Cluster, patience: Time, advance: probe::Advance) -> Recovery {
    match probe::is_usable(cluster, patience, advance) {
        Some(true) => Recovery::Complete,
        Some(false) => Recovery::Failed(UNUSABLE.to_string()),
        None => Recovery::Pending,
    }
}

/// Executes the next event up to a time, or lets that time come. Returns true for an event.
fn step(cluster: &mut Cluster, until: Time) -> bool {
    let is_due = cluster.world.core.next_at().is_some_and(|at| at <= until);
    if is_due {
        cluster.step(&mut Record::default());
        cluster.switch_off(&mut Record::default());
    } else {
        cluster.world.core.pass(until);
    }
    is_due
}

/// The same without a clock: all messages come before the next timeout.
fn step_without_clock(cluster: &mut Cluster, until: Time) -> bool {
    let timeout = || next_timeout(cluster).filter(|(at, _)| *at <= until);
    let next = next_delivery(cluster).or_else(timeout);
    next.is_some_and(|(at, action)| untimed::act(cluster, &action, at).is_ok())
}

/// Checks a cluster without a clock. All faults end, and the clock starts: messages arrive at once,
/// and timers fire when they are due, so that leases and sessions can expire.
pub fn judge_without_clock(cluster: &Cluster, setup: &Setup) -> Recovery {
    let mut cluster = cluster.clone();
    let now = cluster.world.core.now;
    let time = cluster.engine.recovery_time(&setup.params);
    // As with a clock: time for the open calls, and after them for the servers.
    let spans = [time, setup.clients.patience(setup.params.servers), time];
    let deadline = spans.into_iter().fold(now, Time::saturating_add);
    for action in [Action::Restart(Target::All), Action::Resume(Target::All), Action::Heal] {
        // An error means that there was no such fault.
        let _ = untimed::act(&mut cluster, &action, now);
    }
    for _ in 0..EVENTS {
        let (at, action) = match next_delivery(&cluster) {
            Some(delivery) => delivery,
            None => match (unfinished(&cluster), next_timeout(&cluster)) {
                (None, _) => return usable(&cluster, deadline - now, step_without_clock),
                (Some(_), Some((at, timeout))) if at <= deadline => (at, timeout),
                (Some(what), _) => return Recovery::Failed(what),
            },
        };
        if untimed::act(&mut cluster, &action, at).is_err() {
            break;
        }
    }
    Recovery::Pending
}

/// Returns the delivery of the oldest message, with its time.
fn next_delivery(cluster: &Cluster) -> Option<(Time, Action)> {
    let core = &cluster.world.core;
    let (_, name) = core.flights().map(|(_, flight)| (flight.sent_step, flight.name)).min()?;
    Some((core.now, Action::Deliver(MessageRef::Named(name))))
}

/// Returns the timeout that is due first, with its time.
fn next_timeout(Cluster { world, .. }: &Cluster) -> Option<(Time, Action)> {
    let names = world.names();
    let timers = names.all().flat_map(|node| world.core.timers(node).map(move |it| (node, it)));
    let (node, first) = timers.min_by_key(|(_, timer)| timer.due_at)?;
    let timer = world.timer_name(names.is_client(node), first.tag).to_string();
    Some((first.due_at.max(world.core.now), Action::Fire { target: Target::Node(node), timer }))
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
