//! Random scenarios that aim at crashes during synchronization, which lasts only a few messages.

use interleave_sim::info::Params;
use interleave_sim::rng::Rng;

/// The share of the fuzzed runs that get a story, in millionths.
const SHARE_PPM: u32 = 300_000;
const OFTEN_PPM: u32 = 700_000;

/// In each round some servers are away, a leader's messages of one kind are lost while it takes
/// requests, and then all servers crash. So histories differ, and later leaders must choose.
pub(super) fn story(params: &Params, rng: &mut Rng) -> Vec<String> {
    if params.clients == 0 || params.servers < 3 || !rng.chance(SHARE_PPM) {
        return Vec::new();
    }
    let (mut lines, mut now) = (Vec::new(), 0);
    for round in 0..rng.between(4, 8) {
        let end = now + rng.between(350, 600);
        for _ in 0..(params.servers - 1) / 2 {
            if rng.chance(OFTEN_PPM) {
                lines.push(format!("at {now}ms crash n{}", rng.between(1, params.servers.into())));
            }
        }
        let lost = |kind| {
            let drop = move |to| format!("from {now}ms to {end}ms drop all > n{to} {kind}");
            (1..=params.servers).map(drop)
        };
        match rng.below(5) {
            0 | 1 => lines.extend(lost("Propose")),
            2 => lines.extend(lost("UpToDate")),
            3 => lines.push(format!("at {}ms crash followers", now + rng.between(70, 200))),
            _ => {}
        }
        if rng.chance(OFTEN_PPM) {
            let client = rng.between(1, params.clients.into());
            lines.push(format!("at {}ms c{client} append x {round}", now + rng.between(150, 300)));
        }
        lines.push(format!("at {end}ms crash all"));
        now = end + 1;
        lines.push(format!("at {now}ms restart all"));
    }
    lines.push(format!("until {}ms", now + 600));
    lines
}
