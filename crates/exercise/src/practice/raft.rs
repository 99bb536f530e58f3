//! Problems on Raft: elections and the repair of a log.

use super::{Blank, Dice, Form, Item, Kind, Problem, Proof, Trial, mark, spaced};
use interleave_model::types::MILLISECOND as MS;

pub const KINDS: &[Kind] = &[
    Kind { id: "raft-votes", title: "Who grants the vote?", attempt: votes },
    Kind { id: "raft-winners", title: "Who can win?", attempt: winners },
    Kind { id: "raft-repair", title: "Where do the logs match?", attempt: repair },
];

/// A phone has room for this many entries in a row.
const LOG_MAX: usize = 6;

const UP_TO_DATE: &str = "only if the candidate’s log is at least as up to date as its own: it \
                          compares the last terms first, and then the lengths.";

/// The logs of a cluster after some terms, and the leader of the last one.
struct Cluster {
    logs: Vec<Vec<u64>>,
    term: u64,
    leader: usize,
    crashed: Option<usize>,
}

impl Cluster {
    /// Plays terms in which the leader reaches only some servers, so that Raft can reach the result.
    fn after(terms: u64, servers: usize, dice: &mut Dice) -> Option<Cluster> {
        let logs = vec![Vec::new(); servers];
        let mut cluster = Cluster { logs, term: terms, leader: 0, crashed: None };
        for term in 1..=terms {
            let electable = Vec::from_iter((0..servers).filter(|it| cluster.can_win(*it)));
            cluster.leader = electable[dice.below(electable.len())];
            let mut log = cluster.logs[cluster.leader].clone();
            log.extend(vec![term; dice.below(3) + usize::from(term == 1)]);
            for (server, own) in cluster.logs.iter_mut().enumerate() {
                let sent = match server == cluster.leader {
                    true => log.len(),
                    false if term == 1 => 1 + dice.below(log.len()),
                    false if dice.chance(2, 5) => log.len() - dice.below(2),
                    false => 0,
                };
                if !own.starts_with(&log[..sent]) {
                    *own = log[..sent].to_vec();
                }
            }
        }
        cluster.logs.iter().all(|log| log.len() <= LOG_MAX).then_some(cluster)
    }

    fn of_level(level: u8, dice: &mut Dice) -> Option<Cluster> {
        let cluster = Cluster::after(u64::from(level) + 1, if level == 1 { 3 } else { 5 }, dice)?;
        (level == 1 || cluster.has_long_old_log()).then_some(cluster)
    }

    /// Returns true if a longer log is less up to date than a shorter one.
    fn has_long_old_log(&self) -> bool {
        let loses = |long: &Vec<u64>| {
            self.logs.iter().any(|short| short.len() < long.len() && short.last() > long.last())
        };
        self.logs.iter().any(loses)
    }

    /// The number of votes that a server can get, with its own.
    fn votes(&self, candidate: usize) -> usize {
        let end = |server: usize| (self.logs[server].last(), self.logs[server].len());
        self.running().filter(|voter| end(*voter) <= end(candidate)).count()
    }

    fn can_win(&self, candidate: usize) -> bool {
        self.votes(candidate) > self.logs.len() / 2
    }

    fn running(&self) -> impl Iterator<Item = usize> {
        (0..self.logs.len()).filter(|server| Some(*server) != self.crashed)
    }

    /// No timer runs out by itself, and all servers know the latest term.
    fn scenario(&self, settings: &str) -> String {
        let mut text = format!(
            "interleave 1\nraft nodes={} clients=0 no_op=off election=50s..60s heartbeat=10s\
             {settings}\nnetwork delay=10ms\nstage rows\n",
            self.logs.len()
        );
        for (server, log) in self.logs.iter().enumerate() {
            let (name, log, term) = (name(server), spaced(log), self.term);
            text += &format!("given {name} log {log}\ngiven {name} term {term}\n");
        }
        text.extend(self.crashed.map(|server| format!("at 0s crash {}\n", name(server))));
        text
    }
}

fn name(server: usize) -> String {
    format!("n{}", server + 1)
}

fn election(server: usize) -> String {
    format!("at 5ms fire {} election\n", name(server))
}

fn about_elections(scenario: String, question: String, blank: Blank) -> Problem {
    Problem {
        scenario,
        shown: "rows RequestVote RequestVoteReply",
        // The tally stops at a majority, so it would leave out voters.
        hidden: "remark timer quorum AppendEntries",
        withheld: "",
        question,
        why: format!("A server votes {UP_TO_DATE}"),
        asked_at: MS,
        until: 26 * MS,
        blank,
        proof: Proof { from: MS, trials: Vec::new() },
    }
}

fn votes(dice: &mut Dice, level: u8) -> Option<Problem> {
    let cluster = Cluster::of_level(level, dice)?;
    let candidate = dice.below(cluster.logs.len());
    if cluster.votes(candidate) == 1 {
        return None;
    }
    let others = cluster.running().filter(|server| *server != candidate);
    let form = Form::Some(others.map(|server| Item::plain(name(server))).collect());
    let (scenario, candidate) = (cluster.scenario("") + &election(candidate), name(candidate));
    let question = format!(
        "[{candidate}](see:{candidate}) is about to start an election. Tap the other servers that \
         will vote for it."
    );
    let blank = Blank::new(MS, format!("voters {candidate}"), form);
    let why = format!("A server {} {UP_TO_DATE}", mark("votes", &["voted"]));
    Some(Problem { why, ..about_elections(scenario, question, blank) })
}

fn winners(dice: &mut Dice, level: u8) -> Option<Problem> {
    let mut cluster = Cluster::of_level(level, dice)?;
    cluster.crashed = (level == 3).then(|| dice.below(cluster.logs.len()));
    if cluster.running().all(|server| cluster.can_win(server)) {
        return None;
    }
    let trial = |server: usize| {
        let (votes, count) = (cluster.votes(server), cluster.logs.len());
        let result = if cluster.can_win(server) { "wins" } else { "loses" };
        let story = format!("{} {result} with {votes} of {count} votes.", name(server));
        Trial { lines: election(server), story }
    };
    let form = Form::Some(cluster.running().map(|server| Item::plain(name(server))).collect());
    let question = "There is no leader. Tap every server that could win the next election.";
    let problem =
        about_elections(cluster.scenario(""), question.into(), Blank::new(MS, "could_win", form));
    let proof = Proof { from: MS, trials: cluster.running().map(trial).collect() };
    Some(Problem { proof, ..problem })
}

fn repair(dice: &mut Dice, level: u8) -> Option<Problem> {
    let mut cluster = Cluster::after(u64::from(level) + 1, 3, dice)?;
    let (leader, follower) = (cluster.leader, (cluster.leader + 1 + dice.below(2)) % 3);
    let (log, own) = (cluster.logs[leader].clone(), &cluster.logs[follower]);
    let common = log.iter().zip(own).take_while(|(one, other)| one == other).count();
    let is_fitting = match level {
        1 => common < log.len(),
        2 => common < log.len().min(own.len()),
        _ => common + 1 < log.len().min(own.len()),
    };
    if !is_fitting {
        return None;
    }
    // The third server needs no repair, and so does not distract.
    cluster.logs[3 - leader - follower] = log.clone();
    let (leader, follower) = (name(leader), name(follower));
    let round_trips = (log.len() - common + 1) as u64;
    Some(Problem {
        scenario: format!("{}given {leader} role leader\n", cluster.scenario(" back_up=entry")),
        shown: "rows AppendEntries AppendEntriesReply",
        hidden: "remark timer quorum",
        withheld: "",
        question: format!(
            "{leader} tries prevLogIndex {} first, and goes back one entry after each refusal. \
             Which prevLogIndex does [{follower}](see:{follower}) accept?",
            log.len()
        ),
        why: "A follower accepts only if its entry at prevLogIndex has the same term as the \
              leader’s. It then replaces all entries after that one."
            .to_string(),
        asked_at: 0,
        until: (20 * round_trips - 5) * MS,
        blank: Blank::new(
            0,
            format!("repair {follower}"),
            Form::One((0..=log.len()).map(Item::plain).collect()),
        ),
        proof: Proof::default(),
    })
}
