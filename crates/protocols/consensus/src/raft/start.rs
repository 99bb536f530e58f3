//! What follows from all `given` lines together, whatever their order.

use std::rc::Rc;

use super::Raft;
use super::completion::{Stated, complete};
use super::given::given;
use super::log::{Index, Log, Term};
use super::reachable::Past;
use super::read_index::ReadPath;
use super::state::{Peer, State};
use interleave_blocks::outlook::those;
use interleave_blocks::quorum::bit;
use interleave_model::types::{NodeId, NodeNames};
use interleave_sim::session::Setup;

#[derive(Clone, Debug, Default)]
pub(super) struct Start {
    /// One for each server, or none if nothing is given.
    servers: Vec<Server>,
    /// True if some log is given.
    pub has_logs: bool,
    /// Why Raft cannot reach the given state.
    pub unreachable: Option<String>,
}

#[derive(Clone, Debug, Default)]
struct Server {
    /// Its term and its vote, whether they are given or implied.
    term: Term,
    voted_for: Option<NodeId>,
    /// True if no line states that vote.
    is_vote_implied: bool,
    /// The given leader of its term, if it has voted for that leader.
    leader: Option<NodeId>,
    /// For a leader: its voters, the end of its log, and why it cannot lead.
    votes: u64,
    last_index: Index,
    leader_error: Option<String>,
    /// The clients that send their reads here, and what is wrong with that line.
    readers: Vec<NodeId>,
    readers_error: Option<String>,
}

impl Start {
    pub fn new(raft: &Raft, setup: &Setup) -> Start {
        let mut start = Start::default();
        if !setup.gives_states() {
            return start;
        }
        let names = NodeNames { servers: raft.servers, clients: setup.params.clients };
        start.servers.resize(raft.servers as usize, Server::default());
        let mut states: Vec<_> = names.servers().map(|node| Rc::new(State::new(node))).collect();
        let mut is_valid = true;
        for (node, words) in &setup.given {
            let Some(state) = states.get_mut(node.index()).map(Rc::make_mut) else { continue };
            let words: Vec<&str> = words.iter().map(String::as_str).collect();
            match words[..] {
                ["voted_for", name] => {
                    state.voted_for = find(setup, names, name).filter(|it| !names.is_client(*it));
                }
                ["readers", ref clients @ ..] => {
                    if let Err(why) = start.add_readers(raft, (setup, names), *node, clients) {
                        start.servers[node.index()].readers_error = Some(why);
                    }
                }
                ["term" | "log" | "commit_index" | "role" | "next_index", ..] => {
                    is_valid &= given(raft.servers, state, &words).is_ok()
                }
                _ => {}
            }
            start.has_logs |= state.log.last_index() > 0;
        }
        // A wrong line has its own error, which its consequences must not hide.
        if is_valid {
            start.fill_in(raft, (setup, names), states);
        }
        start
    }

    /// The state of a server before its own lines.
    pub fn state(&self, me: NodeId) -> State {
        let Some(server) = self.servers.get(me.index()) else { return State::new(me) };
        State::restored(me, server.term, server.voted_for, Log::default())
    }

    /// Completes a line that depends on other lines, or refuses it.
    pub fn complete(&self, state: &mut State, words: &[&str]) -> Result<(), String> {
        let Some(server) = self.servers.get(state.me.index()) else { return Ok(()) };
        let error = match words {
            ["readers", ..] => &server.readers_error,
            ["role", "leader"] | ["next_index", ..] => {
                state.votes_granted = server.votes;
                state.peers.resize(self.servers.len(), Peer::unknown(server.last_index + 1));
                &server.leader_error
            }
            _ => &None,
        };
        error.clone().map_or(Ok(()), Err)
    }

    /// Returns true for a server that is given as a leader.
    pub fn leads(&self, node: NodeId) -> bool {
        self.servers.get(node.index()).is_some_and(|server| server.votes != 0)
    }

    /// The given leader that a server has elected, while it is in that term.
    pub fn leader(&self, state: &State) -> Option<NodeId> {
        self.servers.get(state.me.index()).filter(|it| it.term == state.current_term)?.leader
    }

    /// Returns true while a server's vote is only that of an election before the run, which no line
    /// states and whose winner no longer leads.
    pub fn is_vote_of_the_past(&self, state: &State) -> bool {
        self.servers.get(state.me.index()).is_some_and(|it| {
            let is_same = (it.term, it.voted_for) == (state.current_term, state.voted_for);
            is_same && it.is_vote_implied && it.leader.is_none()
        })
    }

    /// The server that is given for a client's reads.
    pub fn read_server(&self, client: NodeId) -> Option<NodeId> {
        let place = self.servers.iter().position(|server| server.readers.contains(&client))?;
        Some(NodeId(place as u32))
    }

    fn add_readers(
        &mut self,
        raft: &Raft,
        (setup, names): (&Setup, NodeNames),
        server: NodeId,
        clients: &[&str],
    ) -> Result<(), String> {
        if !matches!(raft.reads, ReadPath::Follower | ReadPath::Stale) {
            return Err("`readers` needs `reads=follower` or `reads=stale`".to_string());
        }
        for word in clients {
            let Some(client) = find(setup, names, word).filter(|it| names.is_client(*it)) else {
                return Err(format!("`{word}` is not a client"));
            };
            if self.read_server(client).is_some() {
                return Err(format!("`{word}` can read at only one server"));
            }
            self.servers[server.index()].readers.push(client);
        }
        Ok(())
    }

    /// Completes the states that the lines give, and notes what each server starts with.
    fn fill_in(
        &mut self,
        raft: &Raft,
        (setup, names): (&Setup, NodeNames),
        mut states: Vec<Rc<State>>,
    ) {
        let stating = |word| those(&states, |state| says(setup, state.me, &[word]));
        let mut stated = Stated { terms: stating("term"), votes: stating("voted_for") };
        for (state, server) in states.iter_mut().map(Rc::make_mut).zip(&mut self.servers) {
            let me = bit(state.me);
            if stated.terms & me == 0 && (state.is_leader() || state.voted_for.is_some()) {
                state.current_term = state.current_term.max(1);
            }
            if state.is_leader() {
                state.voted_for = state.voted_for.or((stated.votes & me == 0).then_some(state.me));
                stated.terms |= me;
                server.leader_error = check_leader(raft, setup, state).err();
            }
        }
        self.unreachable = complete(raft, &mut states, stated, names).err();

        let past = Past::of(raft, &states);
        for (state, server) in states.iter().zip(&mut self.servers) {
            (server.term, server.voted_for) = (state.current_term, state.voted_for);
            server.is_vote_implied = stated.votes & bit(state.me) == 0;
            let election = past.elections.iter().find(|it| it.term == state.current_term);
            server.leader =
                state.voted_for.filter(|_| election.is_some_and(|it| it.leader == state.voted_for));
            if let Some(election) = election.filter(|_| state.is_leader()) {
                server.votes = past.votes(election, &states, state.me) | bit(state.me);
                server.last_index = state.log.last_index();
            }
        }
    }
}

/// Refuses a leader whose own lines contradict each other.
fn check_leader(raft: &Raft, setup: &Setup, leader: &State) -> Result<(), String> {
    let (me, last_index) = (leader.me, leader.log.last_index());
    if says(setup, me, &[Setup::ABSENT])
        || says(setup, me, &["role", "follower"])
        || !raft.may_campaign(leader)
    {
        return Err("a leader cannot be absent, a spare or a follower".to_string());
    }
    if leader.current_term == 0 || leader.voted_for != Some(me) {
        return Err("a leader has voted for itself, in term 1 or later".to_string());
    }
    let end = last_index + 1;
    if leader.peers.iter().any(|peer| !(1..=end).contains(&peer.next_index)) {
        return Err(format!(
            "the leader's log ends at {last_index}, so nextIndex is between 1 and {end}"
        ));
    }
    Ok(())
}

/// Returns true if a `given` line of the node begins with these words.
fn says(setup: &Setup, node: NodeId, first: &[&str]) -> bool {
    let begins = |words: &[String]| words.get(..first.len()).is_some_and(|words| words == first);
    setup.given.iter().any(|(other, words)| *other == node && begins(words))
}

/// Finds a node by its id or its name.
fn find(setup: &Setup, names: NodeNames, word: &str) -> Option<NodeId> {
    names.find(word).or_else(|| names.all().find(|node| says(setup, *node, &[Setup::NAME, word])))
}
