//! Given states of Raft, Paxos and Multi-Paxos. They come from models of the papers that share no code
//! with the engines, and from runs of the engines.

use std::collections::BTreeSet;

use interleave::protocols::Entry;
use interleave::protocols::consensus::multi_paxos::MultiPaxos;
use interleave::protocols::consensus::paxos::Paxos;
use interleave::protocols::consensus::raft::Raft;
use interleave::scenario::fuzz;
use interleave::sim::info::Params;
use interleave::sim::rng::Rng;
use interleave::sim::run::Run;
use interleave::sim::session::{Session, Watch};

use super::{distinct, entry_of, refusal, spaced};

/// A server of Raft's Figure 2. A log is the list of its entries' terms.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Server {
    log: Vec<u64>,
    term: u64,
    vote: Option<usize>,
    commit: usize,
    leads: bool,
}

impl Server {
    fn end(&self) -> (Option<&u64>, usize) {
        (self.log.last(), self.log.len())
    }

    fn enter(&mut self, term: u64) {
        if self.term < term {
            (self.term, self.vote, self.leads) = (term, None, false);
        }
    }

    /// AppendEntries, steps 3 and 4.
    fn take(&mut self, entries: &[u64]) {
        if !self.log.starts_with(entries) {
            self.log = entries.to_vec();
        }
    }
}

/// Plays some terms. Each server goes through the terms in order, so they can run one after the other.
fn raft_history(count: usize, rng: &mut Rng) -> Vec<Server> {
    let mut servers = vec![Server::default(); count];
    for term in 1..=rng.between(1, 7) {
        let me = rng.below(count as u64) as usize;
        let mut leader = servers[me].clone();
        let mut votes = 0;
        for (node, voter) in servers.iter_mut().enumerate() {
            if node == me || rng.chance(750_000) {
                voter.enter(term);
                voter.vote = (voter.end() <= leader.end()).then_some(me);
                votes += usize::from(voter.vote.is_some());
            }
        }
        if votes <= count / 2 {
            continue;
        }
        leader.log.extend(vec![term; rng.below(3) as usize]);
        let own = |node| match node == me {
            true => Some(leader.log.len()),
            false => {
                rng.chance(450_000).then(|| leader.log.len().saturating_sub(rng.below(3) as usize))
            }
        };
        let sent = Vec::from_iter((0..count).map(own));
        let is_stored = |index| sent.iter().filter(|it| **it >= Some(index)).count() > count / 2;
        let mut committed = (1..=leader.log.len()).filter(|it| leader.log[it - 1] == term);
        let commit = committed.rfind(|index| is_stored(*index)).unwrap_or(leader.commit);
        for (server, sent) in servers.iter_mut().zip(sent) {
            let Some(sent) = sent else { continue };
            server.enter(term);
            server.take(&leader.log[..sent]);
            if rng.chance(600_000) {
                server.commit = server.commit.max(commit.min(sent));
            }
        }
        servers[me].leads = rng.chance(400_000);
    }
    servers
}

/// Writes the servers as lines. As exercises do, it often leaves out terms and votes, but it names the
/// latest term.
fn raft_lines(servers: &[Server], rng: &mut Rng) -> Vec<String> {
    let latest = servers.iter().max_by_key(|it| it.term).expect("a server");
    let (share, mut lines) = (rng.below(3) as u32 * 500_000, Vec::new());
    let is_implied = servers.iter().any(|it| it.log.last() == Some(&latest.term));
    for (node, server) in (1..).zip(servers) {
        lines.push(format!("n{node} log {}", spaced(&server.log)));
        lines.push(format!("n{node} commit_index {}", server.commit));
        if rng.chance(share) || server.leads || !is_implied && std::ptr::eq(server, latest) {
            lines.push(format!("n{node} term {}", server.term));
            let vote = server.vote.map_or("none".to_string(), |it| format!("n{}", it + 1));
            lines.extend(rng.chance(share).then(|| format!("n{node} voted_for {vote}")));
        }
        lines.extend(server.leads.then(|| format!("n{node} role leader")));
    }
    lines
}

/// A state that Raft can reach. In half of the draws, mistakes follow, which the product may accept.
pub fn raft(entry: &Entry, params: &Params, rng: &mut Rng) -> Option<Vec<String>> {
    let count = u64::from(params.servers).saturating_sub(params.count(entry.info, "spares")).max(1);
    let mut servers = raft_history(count as usize, rng);
    for _ in 0..rng.below(2) * rng.between(1, 3) {
        let other = servers[rng.below(count) as usize].clone();
        let server = &mut servers[rng.below(count) as usize];
        match rng.below(7) {
            0 => server.log = other.log,
            1 => _ = server.log.pop(),
            2 => server.log.push(server.log.last().unwrap_or(&1) + rng.below(3)),
            3 => server.term = rng.below(8),
            4 => server.vote = rng.chance(700_000).then(|| rng.below(count) as usize),
            5 => server.commit += 1,
            _ => (server.leads, server.vote) = (true, other.vote),
        }
    }
    let mut lines = raft_lines(&servers, rng);
    for (node, server) in (1..).zip(&servers).filter(|(_, server)| server.leads) {
        let next_index = rng.between(0, server.log.len() as u64) + 1;
        lines.extend(rng.chance(300_000).then(|| format!("n{node} next_index {next_index}")));
    }
    Some(lines)
}

/// Any promises and proposals, of which the product refuses many.
pub fn paxos(entry: &Entry, params: &Params, rng: &mut Rng) -> Option<Vec<String>> {
    let acceptors = params.count(entry.info, "acceptors").min(params.servers.into());
    let sizes = ["phase1_quorum", "phase2_quorum"].map(|name| params.count(entry.info, name));
    // Quorums that need not overlap promise nothing about values.
    if !sizes.contains(&0) && sizes[0] + sizes[1] <= params.servers.into() {
        return None;
    }
    let is_plain = rng.chance(500_000);
    let ballot =
        |round| if is_plain { format!("{round}") } else { format!("{round}.{}", round % 2 + 1) };
    let values = [0; 8].map(|_| ["x", "y", "u"][rng.below(3) as usize]);
    let mut lines = Vec::new();
    for node in 1..=acceptors {
        // With a given value, clients are refused, and only commands start ballots.
        let accepted = if params.clients == 0 && rng.chance(500_000) { rng.below(8) } else { 0 };
        let promised = ballot(rng.between(accepted.max(1), 9));
        lines.extend(rng.chance(400_000).then(|| format!("n{node} promised {promised}")));
        let proposal = format!("{} {}", ballot(accepted), values[accepted as usize]);
        lines.extend((accepted > 0).then(|| format!("n{node} accepted {proposal}")));
    }
    // n1 keeps its roles, so that there is a proposer.
    for node in distinct(rng.below(3), u64::from(params.servers) - 1, rng)? {
        let roles =
            ["proposer acceptor", "acceptor learner", "proposer acceptor learner", "learner"];
        lines.push(format!("n{} roles {}", node + 2, roles[rng.below(4) as usize]));
    }
    // Most runs of the fuzzer have clients, but those without reach more.
    (params.clients == 0 || rng.chance(200_000)).then_some(lines)
}

/// Any logs, promises and chosen slots, of which the product refuses many.
pub fn multi_paxos(_: &Entry, params: &Params, rng: &mut Rng) -> Option<Vec<String>> {
    let proposers = [0; 9].map(|_| rng.between(1, params.servers.into()));
    let ballot = |round: u64| format!("{round}.{}", proposers[round as usize]);
    let mut lines = Vec::new();
    for node in 1..=params.servers {
        let latest = rng.between(1, 8);
        let rounds = Vec::from_iter((0..rng.below(5)).map(|_| rng.between(0, latest)));
        let slot = |round: &u64| if *round == 0 { "-".to_string() } else { ballot(*round) };
        lines.push(format!("n{node} log {}", spaced(rounds.iter().map(slot))));
        let promised = ballot(rng.between(latest, 8));
        lines.extend(rng.chance(300_000).then(|| format!("n{node} promised {promised}")));
        let chosen = rng.between(0, rounds.iter().take_while(|it| **it > 0).count() as u64);
        lines.extend(rng.chance(400_000).then(|| format!("n{node} chosen {chosen}")));
    }
    Some(lines)
}

fn head(id: &str, servers: usize) -> String {
    format!("interleave 1\n{id} nodes={servers}\n")
}

#[test]
fn no_state_of_the_raft_paper_is_refused() {
    for seed in 0..10 * crate::seeds(300) {
        let mut rng = Rng::new(seed);
        let servers = raft_history(rng.between(1, 7) as usize, &mut rng);
        let lines = raft_lines(&servers, &mut rng);
        assert_eq!(refusal(&head("raft", servers.len()), &lines), None, "seed {seed}");
    }
}

/// The logs of three servers after each of these terms, with at most `length` entries each, sorted.
fn raft_logs(terms: u64, length: usize) -> BTreeSet<Vec<Server>> {
    let mut states = BTreeSet::from([vec![Server::default(); 3]]);
    for term in 1..=terms {
        for old in states.clone() {
            for me in 0..3 {
                if old.iter().filter(|voter| voter.end() <= old[me].end()).count() < 2 {
                    continue;
                }
                let mut log = old[me].log.clone();
                while log.len() <= length {
                    for sent in 0..(log.len() + 1).pow(2) {
                        let mut new = old.clone();
                        new[me].log.clone_from(&log);
                        new[(me + 1) % 3].take(&log[..sent % (log.len() + 1)]);
                        new[(me + 2) % 3].take(&log[..sent / (log.len() + 1)]);
                        new.sort_unstable();
                        states.insert(new);
                    }
                    log.push(term);
                }
            }
        }
    }
    states
}

#[test]
fn three_short_raft_logs_are_refused_exactly_if_no_run_reaches_them() {
    const TERMS: u64 = 4;
    const LENGTH: usize = 3;
    let mut logs = BTreeSet::from([Vec::new()]);
    for _ in 0..LENGTH {
        for log in logs.clone() {
            let terms = *log.last().unwrap_or(&1)..=TERMS;
            logs.extend(terms.map(|term| [&log[..], &[term]].concat()));
        }
    }
    let logs = Vec::from_iter(logs.into_iter().map(|log| Server { log, ..Server::default() }));
    let reachable = Vec::from_iter((0..=TERMS).map(|terms| raft_logs(terms, LENGTH)));
    let mut wrong = Vec::new();
    for (place, first) in logs.iter().enumerate() {
        for (offset, second) in logs[place..].iter().enumerate() {
            for third in &logs[place + offset..] {
                let state = vec![first.clone(), second.clone(), third.clone()];
                let latest = state.iter().flat_map(|it| &it.log).max().unwrap_or(&0);
                let line = |(node, it): (u32, &Server)| format!("n{node} log {}", spaced(&it.log));
                let lines = Vec::from_iter((1..).zip(&state).map(line));
                let is_accepted = refusal(&head("raft", 3), &lines).is_none();
                if is_accepted != reachable[*latest as usize].contains(&state) {
                    wrong.push(format!("{}: {is_accepted}", lines.join(", ")));
                }
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
}

/// Checks that the lines which describe a fuzzed run at some moments are accepted.
fn assert_accepts_runs(id: &str, describe: impl Fn(&Run, &mut Rng) -> Option<Vec<String>>) {
    let (entry, mut described) = (entry_of(id), 0);
    for seed in 0..crate::seeds(60) {
        let (mut scenario, mut rng) = (fuzz::scenario(entry, seed, None), Rng::new(seed));
        let mut run = entry.start_run(scenario.setup.clone(), Watch::RAW).expect("it starts");
        scenario.setup.script.clear();
        for _ in 0..20 {
            run.run_to(scenario.until, rng.between(1, 60));
            let Some(lines) = describe(&run, &mut rng) else { continue };
            assert_eq!(refusal(&scenario.to_text(), &lines), None, "seed {seed}");
            described += 1;
        }
    }
    assert!(described > crate::seeds(60), "{described}");
}

#[test]
fn no_state_of_a_raft_run_is_refused() {
    assert_accepts_runs("raft", |run, rng| {
        let mut servers = Vec::new();
        for state in run.states::<Raft>()? {
            // Lines can give neither snapshots nor configurations.
            if state.log.snapshot().is_some() || state.log.configuration_at(u64::MAX).is_some() {
                return None;
            }
            servers.push(Server {
                log: state.log.entries().iter().map(|entry| entry.term).collect(),
                term: state.current_term,
                vote: state.voted_for.map(|node| node.index()),
                commit: state.commit_index as usize,
                leads: state.is_leader(),
            });
        }
        Some(raft_lines(&servers, rng))
    });
}

#[test]
fn no_state_of_a_paxos_run_is_refused() {
    assert_accepts_runs("paxos", |run, rng| {
        let mut lines = Vec::new();
        for (node, state) in (1..).zip(run.states::<Paxos>()?) {
            if state.promised != Default::default() && rng.chance(500_000) {
                lines.push(format!("n{node} promised {}", state.promised));
            }
            let accepted = state.accepted.iter();
            lines.extend(accepted.map(|it| format!("n{node} accepted {} {}", it.ballot, it.value)));
        }
        Some(lines)
    });
}

#[test]
fn no_state_of_a_multi_paxos_run_is_refused() {
    assert_accepts_runs("multi_paxos", |run, rng| {
        let mut lines = Vec::new();
        for (node, state) in (1..).zip(run.states::<MultiPaxos>()?) {
            let slots = || state.accepted.range(1, 200);
            let ballots =
                slots().map(|it| it.as_ref().map_or("-".into(), |it| it.ballot.to_string()));
            lines.push(format!("n{node} log {}", spaced(ballots)));
            let known = slots().take_while(|it| it.is_some()).count() as u64;
            lines.push(format!("n{node} chosen {}", state.chosen.min(known)));
            if !state.promised.is_none() && rng.chance(500_000) {
                lines.push(format!("n{node} promised {}", state.promised));
            }
        }
        Some(lines)
    });
}
