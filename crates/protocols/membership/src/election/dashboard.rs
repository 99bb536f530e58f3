//! The verbs and the status line.

use super::Election;
use interleave_blocks::outlook::{first, largest_group, share, those};
use interleave_blocks::phrases::listed;
use interleave_blocks::quorum::nodes;
use interleave_sim::command::Verb;
use interleave_sim::protocol::{Dashboard, Servers};
use interleave_sim::{Outlook, Prospect, Reach};

const VERBS: &[Verb] = &[Verb::new("Elect", "elect")];

pub(super) const DASHBOARD: Dashboard<Election> = Dashboard::new(VERBS).outlook(outlook);

fn outlook(election: &Election, servers: &Servers<'_, Election>, reach: Reach<'_>) -> Outlook {
    let leaders = nodes(those(servers.states, |state| state.leads() && reach.runs(state.me)));
    let names = listed(&leaders, "server", servers.names);
    match leaders[..] {
        [] if largest_group(reach, first(election.servers)) == 0 => {
            Prospect::No.says("There is no leader: no server is running")
        }
        [] => Prospect::Maybe.says("No running server leads: it takes an election"),
        [leader] => {
            let known = those(servers.states, |it| it.leader.is_some_and(|it| it.server == leader));
            let share = share(known & reach.peers(leader), first(election.servers), "server");
            Prospect::Yes.says(format!("{names} leads {share}"))
        }
        _ => Prospect::Maybe
            .says(format!("{names} lead at the same time: this election needs no majority")),
    }
}
