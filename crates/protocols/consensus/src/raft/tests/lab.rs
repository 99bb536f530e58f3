//! Tests a single server: messages in, effects out.

use std::rc::Rc;

use crate::raft::log::{Command, Entry, Index, Log, Term};
use crate::raft::state::Role;
use crate::raft::*;
use interleave_model::spec::{KeyValue, Service};
use interleave_sim::declare::Unhashed;
use interleave_sim::info::ParamValue;
use interleave_sim::testing;

/// The other servers and a client of a cluster of five. `n1` is the server under test.
pub const N1: NodeId = NodeId(0);
pub const N2: NodeId = NodeId(1);
pub const N3: NodeId = NodeId(2);
pub const N4: NodeId = NodeId(3);
pub const N5: NodeId = NodeId(4);
pub const C1: NodeId = NodeId(5);
pub const C2: NodeId = NodeId(6);

/// The server under test.
pub type Lab = testing::Lab<Raft>;
/// The effects of an event.
pub type Seen = testing::Seen<Raft>;

/// The states in which tests begin.
pub trait Setups {
    /// A fresh server of a cluster of that size, with these flaws.
    fn among(servers: u32, flaws: &[&str]) -> Lab;
    /// A server of five with this current term and entries of these terms.
    fn with(term: Term, log: &[Term]) -> Lab;
    /// A leader of five in `term`, elected with these entries. Its log then also has a no-op.
    fn leader(term: Term, log: &[Term]) -> Lab;
    /// Gives the server the votes of `n2` and `n3`.
    fn lead(&mut self) -> Seen;
    /// A fresh server of five with these parameters.
    fn extended(values: &[(&str, ParamValue)]) -> Lab;
    /// Makes a fresh server the leader of term 1, and commits its no-op on `n2` and `n3`.
    fn settled(self) -> Lab;
    /// Executes a command, written as in a scenario.
    fn order(&mut self, line: &str) -> Seen;
    fn terms(&self) -> Vec<Term>;
}

impl Setups for Lab {
    fn among(servers: u32, flaws: &[&str]) -> Lab {
        let params = testing::params::<Raft>(servers, &[("batch", ParamValue::Count(3))], flaws);
        Lab::new(&Params { clients: 2, ..params }, N1)
    }

    fn with(term: Term, log: &[Term]) -> Lab {
        let mut lab = Lab::among(5, &[]);
        lab.state = State::restored(N1, term, None, entries(log));
        lab
    }

    fn leader(term: Term, log: &[Term]) -> Lab {
        let mut lab = Lab::with(term - 1, log);
        lab.lead();
        lab
    }

    fn lead(&mut self) -> Seen {
        self.timer(Timer::Election);
        let term = self.state.current_term;
        self.receive(N2, vote(term, true));
        let seen = self.receive(N3, vote(term, true));
        assert_eq!(self.state.role, Role::Leader);
        seen
    }

    fn extended(values: &[(&str, ParamValue)]) -> Lab {
        Lab::new(&Params { clients: 2, ..testing::params::<Raft>(5, values, &[]) }, N1)
    }

    fn settled(mut self) -> Lab {
        self.lead();
        self.receive(N2, success(1, 0, 1));
        self.receive(N3, success(1, 0, 1));
        self
    }

    fn order(&mut self, line: &str) -> Seen {
        let words: Vec<&str> = line.split(' ').collect();
        self.command(
            &interleave_sim::command::read(Raft::INFO, self.names, None, &words).expect(line),
        )
    }

    fn terms(&self) -> Vec<Term> {
        self.state.log.entries().iter().map(|entry| entry.term).collect()
    }
}

/// What tests read from the effects of an event.
pub trait Readings {
    /// The changes of timers, in order; a cancelled one has a minus. Checks the length of each.
    fn timer_changes(&self) -> Vec<String>;
    /// The only message that was sent.
    fn only(&self) -> &Msg;
    /// Returns true if the only message grants a vote.
    fn granted(&self) -> bool;
    /// The outcome in the only message.
    fn outcome(&self) -> AppendOutcome;
    /// The AppendEntries that were sent: receiver, prevLogIndex, the entries' terms, leaderCommit.
    fn appends(&self) -> Vec<(u32, Index, Vec<Term>, Index)>;
}

impl Readings for Seen {
    fn timer_changes(&self) -> Vec<String> {
        let Raft { election, heartbeat_us, .. } = Lab::among(5, &[]).protocol;
        let change = |&(id, after): &(&str, Option<Time>)| {
            let Some(after) = after else { return format!("-{id}") };
            let (lo, hi) = if id == "election" { election } else { (heartbeat_us, heartbeat_us) };
            assert!((lo..=hi).contains(&after), "{id} set to {after}");
            id.to_string()
        };
        self.timers.iter().map(change).collect()
    }

    fn only(&self) -> &Msg {
        assert_eq!(self.sent.len(), 1, "{:?}", self.sent);
        &self.sent[0].1
    }

    fn granted(&self) -> bool {
        match self.only() {
            Msg::RequestVoteReply(reply) => reply.vote_granted,
            other => panic!("{other:?}"),
        }
    }

    fn outcome(&self) -> AppendOutcome {
        match self.only() {
            Msg::AppendEntriesReply(reply) => reply.outcome,
            other => panic!("{other:?}"),
        }
    }

    fn appends(&self) -> Vec<(u32, Index, Vec<Term>, Index)> {
        let request = |(to, msg): &(NodeId, Msg)| match msg {
            Msg::AppendEntries(request) => {
                let entries = request.entries.as_deref().unwrap_or_default();
                let terms = entries.iter().map(|entry| entry.term).collect();
                Some((to.0 + 1, request.prev_log_index, terms, request.leader_commit))
            }
            _ => None,
        };
        self.sent.iter().filter_map(request).collect()
    }
}

pub fn entries(terms: &[Term]) -> Log {
    terms.iter().map(|&term| Entry::no_op(term)).collect()
}

pub fn vote(term: Term, vote_granted: bool) -> Msg {
    let refusal = Unhashed((!vote_granted).then_some(Refusal::OldTerm));
    Msg::RequestVoteReply(RequestVoteReply { term, vote_granted, refusal })
}

pub fn ask(term: Term, from: NodeId, last: (Term, Index)) -> Msg {
    let (last_log_term, last_log_index) = last;
    Msg::RequestVote(RequestVote {
        term,
        candidate_id: from,
        last_log_index,
        last_log_term,
        transfer: false,
    })
}

/// AppendEntries of `n2`: term and index of the previous entry, the terms of the entries, commit.
pub fn append(term: Term, prev: (Term, Index), terms: &[Term], leader_commit: Index) -> Msg {
    let entries: Vec<Entry> = terms.iter().map(|&term| Entry::no_op(term)).collect();
    Msg::AppendEntries(AppendEntries {
        term,
        leader_id: N2,
        prev_log_index: prev.1,
        prev_log_term: prev.0,
        entries: (!entries.is_empty()).then(|| Rc::from(entries)),
        leader_commit,
        round: Round::default(),
    })
}

pub fn success(term: Term, prev_log_index: Index, match_index: Index) -> Msg {
    let outcome = AppendOutcome::Success { match_index };
    Msg::AppendEntriesReply(AppendEntriesReply {
        term,
        prev_log_index,
        outcome,
        round: Round::default(),
    })
}

/// A refusal: the request's prevLogIndex, and conflictTerm, conflictIndex, lastLogIndex.
pub fn conflict(term: Term, prev_log_index: Index, what: (Term, Index, Index)) -> Msg {
    let (conflict_term, conflict_index, last_log_index) = what;
    let outcome = AppendOutcome::Conflict { conflict_term, conflict_index, last_log_index };
    Msg::AppendEntriesReply(AppendEntriesReply {
        term,
        prev_log_index,
        outcome,
        round: Round::default(),
    })
}

/// An entry with a client's command.
pub fn command(term: Term, client: NodeId, number: u64, op: &str) -> Entry {
    let words: Vec<&str> = op.split(' ').collect();
    let op = KeyValue::parse(&words).expect(op);
    Entry {
        command: Command::Client(Rc::new(Request { client, number, op })),
        ..Entry::no_op(term)
    }
}
