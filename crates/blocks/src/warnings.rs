//! Sentences about settings that cannot work, for [`interleave_sim::protocol::Protocol::warnings`].

use interleave_model::types::{SECOND, Span, Time};

/// The words for the longest time that a message and its answer take.
pub const ROUND_TRIP: &str = "a round trip on this network";

/// The length of a queue that random arrivals hardly ever fill under a light load.
pub const ROOM_FOR_BURSTS: u64 = 20;

/// Returns a warning unless the parameter `name`, whose value is `time`, is longer than `needed`.
/// `what` says in words what takes that long, and `consequence` what goes wrong.
pub fn unless_longer(
    (name, time): (&str, Time),
    (what, needed): (&str, Time),
    consequence: &str,
) -> Option<String> {
    let (shown, limit) = (Span(time), Span(needed));
    (time <= needed).then(|| {
        format!("`{name}` ({shown}) should be longer than {what} ({limit}), or {consequence}.")
    })
}

/// The warnings for servers that elect a leader after a random `election` timeout without its
/// `heartbeat`: the timing requirement of the Raft paper (§5.6).
pub fn of_elections(election: (Time, Time), heartbeat: Time, round_trip: Time) -> Vec<String> {
    let (shortest, longest) = election;
    let timeout = ("election", shortest);
    let silence = ("`heartbeat` plus the delay of a message", heartbeat + round_trip / 2);
    let is_narrow = longest - shortest < round_trip;
    let warnings = [
        unless_longer(timeout, silence, "followers may replace a leader that works"),
        unless_longer(
            timeout,
            (ROUND_TRIP, round_trip),
            "elections may end before the votes arrive",
        ),
        is_narrow.then(|| {
            format!(
                "`election` should be a range that is at least as wide as {ROUND_TRIP} ({}), or \
                 servers may time out together and split the vote.",
                Span(round_trip)
            )
        }),
    ];
    warnings.into_iter().flatten().collect()
}

/// Warns of a `limit` that lets only so many requests pass in a `time`, if more arrive at that rate.
pub fn unless_passing(count: u64, (rate, time): (u32, Time), limit: &str) -> Option<String> {
    let is_exceeded = u64::from(rate).saturating_mul(time) > count * SECOND;
    is_exceeded.then(|| format!("under load, {limit}; that can be too few for {rate} a second"))
}

/// Warns that `what` a server sends is repeated after a fixed time, if its answer takes as long.
#[doc(hidden)]
pub fn unless_faster(again: Time, needed: Time, what: &str) -> Option<String> {
    (again <= needed).then(|| {
        let (again, needed) = (Span(again), Span(needed));
        format!(
            "servers repeat their {what} after {again}, but the answers can take {needed} on this \
             network."
        )
    })
}

/// Warns if the parameter `name` leaves a queue no [`ROOM_FOR_BURSTS`].
#[doc(hidden)]
pub fn unless_roomy(name: &str, length: u64) -> Option<String> {
    (length < ROOM_FOR_BURSTS).then(|| {
        format!(
            "`{name}` ({length}) is below {ROOM_FOR_BURSTS}, so a burst of requests can fill it \
             even under a light load."
        )
    })
}
