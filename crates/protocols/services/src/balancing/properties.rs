//! The promises of the policies. The monitor keeps its own counts of the balancer's requests.

use std::collections::BTreeMap;

use super::super::picking::Policy;
use super::BALANCER;
use super::balancer::{Balancer, Change};
use super::info::Property;
use interleave_blocks::phrases::counted;
use interleave_model::types::NodeNames;
use interleave_sim::verdict::Verdicts;

/// What the balancer has picked so far.
#[derive(Clone, Default, Hash)]
pub struct Picks {
    /// The number of the last change that was seen.
    seen: u64,
    /// The open requests of each server.
    open: Vec<u32>,
    /// The requests that each server has got in this round.
    round: Vec<u32>,
    /// The last server of each hashed key, and a bit for each server that was in service then.
    homes: BTreeMap<u32, (u32, u64)>,
    /// The policy under which the keys went there.
    policy: Option<Policy>,
}

impl Picks {
    pub(super) fn observe(
        &mut self,
        balancer: &Balancer,
        names: NodeNames,
        verdicts: &mut Verdicts,
    ) {
        let policy = balancer.policy;
        if self.policy.replace(policy) != Some(policy) {
            self.homes.clear();
        }
        for (property, applies) in [
            (Property::ExactShares, matches!(policy, Policy::RoundRobin | Policy::Weighted)),
            (
                Property::LessBusyWins,
                matches!(policy, Policy::LeastConnections | Policy::TwoChoices),
            ),
            (Property::KeysStay, matches!(policy, Policy::Hash)),
        ] {
            verdicts.waive(property, (!applies).then_some("the balancer uses another policy"));
        }

        let servers = balancer.backends.len();
        let Some((number, change)) = balancer.latest else {
            (self.seen, self.open, self.round) = (0, vec![0; servers], vec![0; servers]);
            return;
        };
        if std::mem::replace(&mut self.seen, number) == number {
            return;
        }

        match change {
            Change::Configured => self.round.fill(0),
            Change::Closed { server } => self.open[server] -= 1,
            Change::Opened { server, key } => {
                let pick = Pick { balancer, server, names };
                self.check_share(pick, verdicts);
                self.check_load(pick, verdicts);
                self.check_home(pick, key, verdicts);
                self.open[server] += 1;
            }
        }
    }

    /// If no server exceeds its share of a round, each has exactly its share at the end.
    fn check_share(&mut self, pick: Pick<'_>, verdicts: &mut Verdicts) {
        let Pick { balancer, server, .. } = pick;
        let share = |server: usize| balancer.policy.share(balancer.backends[server].weight);
        let length: u32 = balancer.in_service().map(share).sum();
        self.round[server] += 1;
        if self.round[server] > share(server) {
            pick.breaks(Property::ExactShares, verdicts, || {
                let (got, due) = (self.round[server], share(server));
                format!("gets {got} requests in a round of {length}, but its share is {due}")
            });
        }
        if self.round.iter().sum::<u32>() >= length {
            self.round.fill(0);
        }
    }

    /// Two choices promise only that some other server is at least as busy.
    fn check_load(&self, pick: Pick<'_>, verdicts: &mut Verdicts) {
        let others = pick.balancer.in_service().filter(|&other| other != pick.server);
        let rival = match pick.balancer.policy {
            Policy::LeastConnections => others.min_by_key(|&other| self.open[other]),
            _ => others.max_by_key(|&other| self.open[other]),
        };
        if let Some(rival) = rival.filter(|&rival| self.open[rival] < self.open[pick.server]) {
            pick.breaks(Property::LessBusyWins, verdicts, || {
                let open = counted(self.open[pick.server].into(), "open request");
                format!(
                    "is picked with {open}, although {} has {}",
                    pick.name(rival),
                    self.open[rival]
                )
            });
        }
    }

    fn check_home(&mut self, pick: Pick<'_>, key: u32, verdicts: &mut Verdicts) {
        let now = pick.balancer.in_service().fold(0, |bits, server| bits | 1 << server);
        let Some((old, then)) = self.homes.insert(key, (pick.server as u32, now)) else { return };
        let (old_stays, new_was_there) = (now >> old & 1 == 1, then >> pick.server & 1 == 1);
        if old as usize != pick.server && old_stays && new_was_there {
            pick.breaks(Property::KeysStay, verdicts, || {
                format!(
                    "gets key {key}, although its server {} is in service",
                    pick.name(old as usize)
                )
            });
        }
    }
}

/// The server that the balancer has just picked.
#[derive(Clone, Copy)]
struct Pick<'a> {
    balancer: &'a Balancer,
    server: usize,
    names: NodeNames,
}

impl Pick<'_> {
    fn name(self, server: usize) -> String {
        self.names.name(self.balancer.backends[server].node)
    }

    /// Reports a violation. `how` continues a sentence that begins with the server's name.
    fn breaks(self, property: Property, verdicts: &mut Verdicts, how: impl FnOnce() -> String) {
        let nodes = [BALANCER, self.balancer.backends[self.server].node];
        verdicts.report(property, &nodes, || format!("{} {}", self.name(self.server), how()));
    }
}
