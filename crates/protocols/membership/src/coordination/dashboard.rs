//! The status line.

use super::client::Step;
use super::{Coordination, SERVICE, State};
use interleave_blocks::outlook::those;
use interleave_blocks::phrases::listed;
use interleave_blocks::quorum::{bit, nodes};
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Prospect, Reach};

pub(super) const DASHBOARD: Dashboard<Coordination> = Dashboard::new(&[]).outlook(outlook);

fn outlook(_: &Coordination, servers: &Servers<'_, Coordination>, reach: Reach<'_>) -> Outlook {
    if reach.peers(SERVICE) & !bit(SERVICE) == 0 {
        return Prospect::No
            .says(format!("No new leader can take over: {}", reach.absence(SERVICE)));
    }
    let leaders = those(
        servers.states,
        |it| matches!(&**it, State::Client(client) if client.step == Step::Leads),
    );
    let leaders = nodes(leaders);
    let names = listed(&leaders, "client", servers.names);
    match leaders[..] {
        [] => Prospect::Soon.says("No client leads: the one with the lowest number will"),
        [leader] if reach.connects(leader, SERVICE) => {
            Prospect::Yes.says(format!("{names} leads for as long as its session lasts"))
        }
        [leader] => Prospect::Soon
            .says(format!("The leader will lose its session: {}", reach.absence(leader))),
        _ => Prospect::Maybe.says(format!("{names} act as leaders at the same time")),
    }
}
