//! Definitions of the terms that captions and lessons use.
//!
//! A caption has no room to explain its words. The page finds them with [`terms_in`] and shows a
//! definition when a reader points at one, taps it or reaches it with the Tab key.

use std::ops::Range;

use crate::protocols::Family;

/// A term of distributed systems, explained for newcomers.
#[derive(Debug, PartialEq, Eq)]
pub struct Term {
    /// The term in its basic form, as a heading.
    pub name: &'static str,
    /// Other forms that a text may use. A plural with `s` needs no form of its own.
    pub forms: &'static [&'static str],
    /// The definition: at most 25 words.
    pub definition: &'static str,
    /// The families whose texts use the word in this sense; empty: all of them.
    pub families: &'static [Family],
}

const fn term(
    name: &'static str,
    forms: &'static [&'static str],
    definition: &'static str,
) -> Term {
    Term { name, forms, definition, families: &[] }
}

impl Term {
    /// Restricts a term to some families, because others use the word in another sense.
    const fn only(self, families: &'static [Family]) -> Term {
        Term { families, ..self }
    }

    /// True if texts of a family use the word in this sense.
    pub fn is_of(&self, family: Family) -> bool {
        self.families.is_empty() || self.families.contains(&family)
    }
}

/// The family in which servers watch each other.
const WATCHED: &[Family] = &[Family::Membership];

/// Families in which servers elect a leader or follow one.
const LED: &[Family] = &[Family::Consensus, Family::Replication, Family::Membership];

/// All terms, by family of protocols.
pub const TERMS: &[Term] = &[
    // Communication and failures.
    term("client", &[], "A program that uses a service by sending requests to its servers."),
    term(
        "timeout",
        &["times out", "timed out", "time out"],
        "How long a program waits for a message before it acts without it.",
    ),
    term("link", &[], "The connection from one computer to another, on which messages travel."),
    term("round trip", &[], "The time that a message takes to another computer, plus the time of the answer."),
    term(
        "serial number",
        &[],
        "A number that a client gives each request, so that servers recognize a repeated one.",
    ),
    // Consensus.
    term(
        "leader",
        &["leads"],
        "The server that decides the order of all changes. The other servers follow it.",
    )
    .only(LED),
    term("follower", &[], "A server that stores what the leader sends and votes in elections.")
        .only(LED),
    term("candidate", &[], "A server that asks the others to make it the leader.")
        .only(&[Family::Consensus]),
    term("election", &[], "The procedure by which servers agree on a new leader.").only(LED),
    term(
        "vote",
        &["votes", "voted", "voters"],
        "A server's agreement that a candidate may lead. A server votes once in each term.",
    )
    .only(&[Family::Consensus]),
    term(
        "term",
        &[],
        "A numbered period in Raft. It begins with an election and has at most one leader.",
    )
    .only(&[Family::Consensus]),
    term(
        "heartbeat",
        &[],
        "A short message that a server sends regularly to show that it is still running.",
    ),
    term(
        "majority",
        &["majorities"],
        "More than half of the servers. Any two majorities share at least one server.",
    ),
    term(
        "quorum",
        &[],
        "A group of servers that is large enough to decide. Any two quorums must share a server.",
    ),
    term("log", &[], "A list of commands in the order in which every server applies them.")
        .only(LED),
    term(
        "entry",
        &["entries"],
        "One place in a log. It holds a command and the term in which it was added.",
    )
    .only(LED),
    term("index", &[], "The position of an entry in a log, counted from 1.")
        .only(&[Family::Consensus]),
    term(
        "commit",
        &["committed", "commits"],
        "To make final: a leader commits an entry of its own term once a majority has stored it.",
    )
    .only(LED),
    term("apply", &["applied", "applies"], "To execute a command of the log on a server's data.")
        .only(LED),
    term(
        "up to date",
        &[],
        "A log is more up to date if its last entry has a later term or, in the same term, a \
         higher index.",
    )
    .only(&[Family::Consensus]),
    term(
        "log matching",
        &[],
        "Raft's rule that two logs with the same entry at one index are equal up to there.",
    ),
    term(
        "leader completeness",
        &[],
        "Raft's rule that every new leader has all committed entries in its log.",
    ),
    term(
        "split brain",
        &[],
        "Two parts of a cluster that both accept changes and so end up with different data.",
    ),
    term(
        "ballot",
        &[],
        "A numbered attempt to choose a value in Paxos. In ballot 2.3, server 3 makes its second \
         attempt.",
    )
    .only(&[Family::Consensus]),
    term(
        "promise",
        &["promised", "promises"],
        "In Paxos: to agree to accept nothing from a ballot with a lower number.",
    )
    .only(&[Family::Consensus]),
    term(
        "accept",
        &["accepted", "accepts", "acceptances"],
        "To store a proposed value in Paxos. A value that a majority accepts in one ballot is \
         chosen.",
    )
    .only(&[Family::Consensus]),
    term(
        "chosen",
        &["choose", "chooses"],
        "Decided permanently: a majority has accepted the value in the same ballot.",
    )
    .only(&[Family::Consensus]),
    term("phase 1", &[], "The first half of a Paxos ballot: the proposer asks for promises."),
    term("phase 2", &[], "The second half of a Paxos ballot: the proposer asks others to accept."),
    term("proposer", &[], "A server that tries to get a value chosen.").only(&[Family::Consensus]),
    term("acceptor", &[], "A server that takes part in the decision: it promises and accepts.")
        .only(&[Family::Consensus]),
    term("learner", &[], "A server that finds out which value was chosen.")
        .only(&[Family::Consensus]),
    term("slot", &[], "A numbered place in the log of Multi-Paxos, with one chosen command.")
        .only(&[Family::Consensus]),
    term("no-op", &[], "A command that changes nothing. It only fills a place in a log."),
    // Time and order.
    term(
        "process",
        &["processes"],
        "A program on a computer of its own. It talks to others only by messages.",
    )
    .only(&[Family::Time]),
    term("event", &[], "A step of a process, or the sending or receipt of a message.")
        .only(&[Family::Time]),
    term(
        "Lamport time",
        &["Lamport clock", "Lamport's rule"],
        "A counter that grows with each event. On receipt of a message, it jumps past the time in the message.",
    ),
    term(
        "vector",
        &["vector clock"],
        "One counter for each process: how many of its events are known. It shows what may have \
         caused what.",
    )
    .only(&[Family::Time]),
    term(
        "hybrid clock",
        &["hybrid time"],
        "A clock that shows physical time and adds a counter where that is necessary to keep the \
         order.",
    ),
    term(
        "happened before",
        &["happen before"],
        "One event could have influenced another, because a chain of steps and messages connects \
         them.",
    ),
    term("conflict", &[], "Two changes of the same data, each made without knowledge of the other.")
        .only(&[Family::Time, Family::Replication]),
    term("concurrent", &[], "Neither of two events happened before the other."),
    term(
        "deliver",
        &["delivered", "delivers"],
        "To hand a received message to the application, perhaps after it had to wait for others.",
    )
    .only(&[Family::Time]),
    term("FIFO", &[], "First in, first out: messages of one sender stay in their order."),
    term(
        "causal order",
        &[],
        "Every message is delivered after all messages that its sender had seen.",
    ),
    term("total order", &[], "All servers deliver all messages in the same order."),
    term("queue", &[], "A list in which requests wait for their turn.").only(&[Family::Time]),
    // Partitioning.
    term(
        "hash",
        &["hashing"],
        "To compute a number from a key. It looks random, but a key always gives the same number.",
    ),
    term(
        "consistent hashing",
        &[],
        "Placing servers and keys on a ring, so that a new server takes only its share of the keys.",
    ),
    term(
        "hash mod N",
        &[],
        "The remainder when a key's hash is divided by N, the number of servers.",
    ),
    term("ring", &[], "The circle of all hash values. A key belongs to the next server clockwise.")
        .only(&[Family::Partitioning]),
    term(
        "virtual node",
        &[],
        "One of many places of a server on the ring. Many places make the shares of keys more equal.",
    ),
    term("owner", &[], "The server that is responsible for a key and answers requests for it.")
        .only(&[Family::Partitioning]),
    term(
        "jump hash",
        &[],
        "A rule that computes a key's server from its hash and the number of servers.",
    ),
    term(
        "rendezvous hashing",
        &[],
        "A rule that gives every server a score for a key. The server with the highest score gets it.",
    ),
    // Replication.
    term(
        "primary",
        &["primaries"],
        "The one server that takes all writes and sends them to the replicas.",
    )
    .only(&[Family::Replication]),
    term("replica", &[], "A server or device with a copy of the data.")
        .only(&[Family::Replication]),
    term("failover", &[], "Another server takes over the work of one that has failed.")
        .only(&[Family::Replication]),
    term(
        "epoch",
        &[],
        "A numbered period with one primary. Servers that know of a later epoch refuse older \
         primaries.",
    )
    .only(&[Family::Replication]),
    term("asynchronous replication", &[], "A write is acknowledged before any replica has it.")
        .only(&[Family::Replication]),
    term(
        "semi-synchronous",
        &[],
        "A write is acknowledged when some of the replicas have it, but not all.",
    )
    .only(&[Family::Replication]),
    term("synchronous", &[], "A write is acknowledged only when all replicas have it.")
        .only(&[Family::Replication]),
    term(
        "acknowledged",
        &["acknowledge", "acknowledges"],
        "The client was told that its request is done.",
    )
    .only(&[Family::Replication]),
    term(
        "version token",
        &[],
        "Says how recent the data is that a client has seen. Servers with older data \
         must wait.",
    )
    .only(&[Family::Replication]),
    term("sticky", &[], "A sticky client always asks the same server.")
        .only(&[Family::Replication]),
    term(
        "last writer wins",
        &[],
        "Of two conflicting values, the one with the later timestamp stays and the other is \
         dropped.",
    )
    .only(&[Family::Replication]),
    term(
        "sibling",
        &[],
        "One of several conflicting values of a key. A service keeps them until a client merges them.",
    )
    .only(&[Family::Replication]),
    term(
        "merge",
        &["merged", "merging"],
        "To combine two copies into one that contains the changes of both.",
    )
    .only(&[Family::Replication]),
    term("idempotent", &[], "Repeating the operation changes nothing.").only(&[Family::Replication]),
    term("site", &[], "A place with servers of its own, far away from the others.")
        .only(&[Family::Replication]),
    term(
        "version vector",
        &[],
        "One counter for each server: how many of its writes are in a copy. It shows which copy \
         is newer, or that neither is.",
    )
    .only(&[Family::Replication]),
    term("read repair", &[], "A read that finds an old copy brings it up to date.")
        .only(&[Family::Replication]),
    term(
        "write back",
        &["writes back", "written back"],
        "A read stores what it has found on a majority of servers before it answers.",
    )
    .only(&[Family::Replication]),
    term(
        "sloppy quorum",
        &["sloppy quorums"],
        "Servers that stand in for others count as well, so that a write succeeds.",
    )
    .only(&[Family::Replication]),
    term(
        "eventual consistency",
        &["eventual"],
        "If no new writes arrive, all clients read the same data after some time.",
    )
    .only(&[Family::Replication]),
    term("replication lag", &["lag"], "The time that a write takes from the primary to a replica.")
        .only(&[Family::Replication]),
    term("read your writes", &[], "The promise that a client reads its own last write, or a newer one.")
        .only(&[Family::Replication]),
    term("monotonic reads", &[], "The promise that a client never reads older data than before.")
        .only(&[Family::Replication]),
    term("monotonic writes", &[], "The promise that a reader who sees a write also sees the earlier writes of the same client.")
        .only(&[Family::Replication]),
    term("writes follow reads", &[], "The promise that a reader who sees a write also sees what its writer had read.")
        .only(&[Family::Replication]),
    term(
        "linearizable",
        &[],
        "Clients cannot tell the service from a single copy that does one request at a time.",
    )
    .only(&[Family::Replication]),
    term(
        "sequential",
        &["sequential consistency"],
        "All clients see the same order of changes, but some see it later.",
    )
    .only(&[Family::Replication]),
    term(
        "causal",
        &["causally", "causal consistency"],
        "Clients who see an effect also see its cause, such as the question to an answer.",
    )
    .only(&[Family::Replication]),
    term(
        "consistent",
        &["consistency"],
        "In the CAP theorem: clients never notice that there are several copies.",
    )
    .only(&[Family::Replication]),
    term(
        "available",
        &["availability"],
        "In the CAP theorem: every running server answers every request.",
    )
    .only(&[Family::Replication]),
    term(
        "partition",
        &[],
        "A fault that splits the network into parts which cannot reach each other.",
    )
    .only(&[Family::Replication]),
    term(
        "PACELC",
        &[],
        "If there is a partition, choose availability or consistency; else, choose latency or \
         consistency.",
    )
    .only(&[Family::Replication]),
    term(
        "merge function",
        &[],
        "A part of the program that combines conflicting values without asking a person.",
    )
    .only(&[Family::Replication]),
    term(
        "transformation",
        &["operational transformation"],
        "Adjusting an edit to the edits that were done before it.",
    )
    .only(&[Family::Replication]),
    // Transactions.
    term(
        "transaction",
        &[],
        "A group of reads and writes that takes effect as a whole or not at all.",
    ),
    term(
        "commit",
        &["committed", "commits"],
        "To end a transaction successfully. Its changes are final, and others can see them.",
    )
    .only(&[Family::Transactions]),
    term("isolation level", &[], "How much concurrent transactions may notice of each other."),
    term(
        "roll back",
        &["rolls back", "rolled back"],
        "To undo everything that a transaction has changed.",
    ),
    term(
        "read uncommitted",
        &[],
        "The weakest isolation level: reads show even changes that may still be undone.",
    ),
    term(
        "read committed",
        &[],
        "An isolation level: each statement sees the data that is committed when it begins.",
    ),
    term(
        "repeatable read",
        &[],
        "An isolation level: a row that a transaction has read does not change until it ends.",
    ),
    term(
        "snapshot isolation",
        &[],
        "An isolation level: a transaction sees the data as it was when the transaction began.",
    ),
    term(
        "serializable",
        &[],
        "The strictest isolation level of SQL: the result is as if transactions had run one after \
         the other.",
    ),
    term("snapshot", &[], "The state of all data at one moment.").only(&[Family::Transactions]),
    term(
        "version",
        &[],
        "One of the values that a row has had, kept for transactions that need it.",
    )
    .only(&[Family::Transactions]),
    term("vacuum", &[], "The job that deletes versions of rows which no transaction needs."),
    term(
        "lock",
        &["locked"],
        "A claim on data that makes other transactions wait until it is released.",
    )
    .only(&[Family::Transactions]),
    term(
        "predicate lock",
        &[],
        "A lock on all rows that meet a condition, even rows that do not exist yet.",
    ),
    term(
        "deadlock",
        &[],
        "Several transactions wait for each other, so none of them can continue.",
    ),
    term("dirty read", &[], "Reading a change that is not committed and may still be undone."),
    term(
        "lost update",
        &[],
        "A change that disappears because another transaction overwrites it without having seen \
         it.",
    ),
    term(
        "write skew",
        &[],
        "Two transactions each change what the other has read, and together break a rule.",
    ),
    term("phantom", &[], "A row that appears between two equal queries of one transaction."),
    // Commit and recovery.
    term(
        "consensus",
        &[],
        "The agreement of several servers on one value, even if some of them crash.",
    ),
    term(
        "two-phase commit",
        &[],
        "A coordinator first asks all servers whether they can commit. It commits only if all vote \
         yes.",
    )
    .only(&[Family::Transactions]),
    term(
        "three-phase commit",
        &[],
        "Two-phase commit with a message in between: before anything commits, all learn that all \
         have voted yes.",
    )
    .only(&[Family::Transactions]),
    term(
        "presumed abort",
        &[],
        "Two-phase commit in which a transaction without a record counts as aborted. That saves \
         records and messages.",
    )
    .only(&[Family::Transactions]),
    term(
        "coordinator",
        &[],
        "The server that collects the votes on a transaction and decides whether it commits.",
    )
    .only(&[Family::Transactions]),
    term(
        "participant",
        &[],
        "A server that does a part of a transaction and votes on whether it can commit.",
    )
    .only(&[Family::Transactions]),
    term(
        "blocked",
        &["block", "blocks"],
        "Unable to continue before another server acts. In two-phase commit, a server that has \
         voted yes waits for the decision.",
    )
    .only(&[Family::Transactions]),
    term("abort", &["aborted", "aborts"], "To end a transaction without any of its changes.")
    .only(&[Family::Transactions]),
    term(
        "saga",
        &[],
        "A transaction in several steps. Each step commits at once, and can be undone by a later one.",
    )
    .only(&[Family::Transactions]),
    term(
        "compensation",
        &[],
        "A new transaction that cancels the effect of an earlier step of a saga.",
    )
    .only(&[Family::Transactions]),
    term(
        "orchestrator",
        &[],
        "The server that tells the others which step of a saga comes next, and logs how far it is.",
    )
    .only(&[Family::Transactions]),
    term(
        "service",
        &[],
        "What servers offer to clients. In a saga, each service has its own data, such as the stock.",
    )
    .only(&[Family::Transactions]),
    term("database", &[], "A program that stores data on disk and answers questions about them.")
    .only(&[Family::Transactions]),
    term(
        "page",
        &[],
        "The block of data that a database reads from disk or writes to disk as a whole.",
    )
    .only(&[Family::Transactions]),
    term(
        "recovery",
        &[],
        "What a database does after a crash: it uses its log to repair the data on disk.",
    )
    .only(&[Family::Transactions]),
    term(
        "commit record",
        &[],
        "The log record that ends a transaction. Once it is on disk, the transaction is committed.",
    )
    .only(&[Family::Transactions]),
    term("checksum", &[], "A number computed from data. If the data is damaged, the number does not match.")
    .only(&[Family::Transactions]),
    term(
        "group commit",
        &[],
        "One write to disk that contains the commit records of several transactions.",
    )
    .only(&[Family::Transactions]),
    term(
        "idempotency key",
        &[],
        "A number that a client sends with a request and repeats with each new attempt.",
    )
    .only(&[Family::Transactions]),
    term(
        "outbox",
        &[],
        "Messages that a database stores in the same transaction as the change they report.",
    )
    .only(&[Family::Transactions]),
    term(
        "vote",
        &["votes", "voted"],
        "A server's answer to the coordinator: whether it can commit its part of a transaction.",
    )
    .only(&[Family::Transactions]),
    term("log", &[], "A list on disk that a server only appends to, and reads again after a crash.")
    .only(&[Family::Transactions]),
    term(
        "idempotent",
        &[],
        "Having the same effect whether it happens once or several times.",
    )
    .only(&[Family::Transactions]),
    // Failure and membership.
    term("monitor", &[], "A program that watches others and decides which of them have crashed.")
        .only(WATCHED),
    term(
        "suspect",
        &["suspects", "suspected", "suspicion"],
        "To believe that a server has crashed, without being sure.",
    )
    .only(WATCHED),
    term(
        "φ accrual",
        &["φ"],
        "A failure detector. φ says how unusual the silence of a server is, compared with its \
         heartbeats so far.",
    )
    .only(WATCHED),
    term(
        "bully algorithm",
        &["bully"],
        "An election in which the running server with the highest number always wins.",
    )
    .only(WATCHED),
    term(
        "ring election",
        &[],
        "An election in which each server sends messages only to the next one in a circle.",
    )
    .only(WATCHED),
    term(
        "gossip",
        &[],
        "A way to spread news: each server regularly sends it to another server, chosen at random.",
    )
    .only(WATCHED),
    term("push", &[], "A server tells another one what it knows.").only(WATCHED),
    term("pull", &[], "A server asks another one for what it does not know yet.").only(WATCHED),
    term(
        "rumour",
        &[],
        "News that servers stop spreading once most of the servers they meet know it.",
    )
    .only(WATCHED),
    term("member", &[], "A server of a group in which the servers watch each other.").only(WATCHED),
    term(
        "probe",
        &["probes", "probed"],
        "To send a server a message only to see whether it answers.",
    )
    .only(WATCHED),
    term(
        "incarnation number",
        &["incarnation"],
        "A counter that only the server itself raises, to show that news about it is out of date.",
    )
    .only(WATCHED),
    term(
        "indirect probe",
        &[],
        "A probe by a third server, in case only the link between the first two is broken.",
    )
    .only(WATCHED),
    term("worker", &[], "A program that does one part of a larger job.").only(WATCHED),
    term("storage", &[], "A server that keeps files for other programs.").only(WATCHED),
    term("service", &[], "What servers offer to other programs, such as data or a lock.")
        .only(WATCHED),
    term("lock", &["locked"], "A permission that only one program can have at a time.")
        .only(WATCHED),
    term("lease", &[], "A permission that ends by itself after a fixed time.").only(WATCHED),
    term(
        "fencing token",
        &["token"],
        "A number that grows with every lease. A storage uses it to refuse writes of old lock \
         holders.",
    )
    .only(WATCHED),
    term("active", &[], "The active server of a pair accepts writes.").only(WATCHED),
    term("standby", &[], "A server that copies the active one and can replace it.").only(WATCHED),
    term("outdated", &[], "May lack the latest writes.").only(WATCHED),
    term(
        "witness",
        &[],
        "A server without data that decides which of two other servers may go on alone.",
    )
    .only(WATCHED),
    term(
        "power switch",
        &["switch"],
        "A device that turns a server off when another server orders it.",
    )
    .only(WATCHED),
    term(
        "STONITH",
        &[],
        "“Shoot the other node in the head”: a silent server is switched off before another one \
         replaces it.",
    )
    .only(WATCHED),
    term(
        "coordination service",
        &[],
        "A service like ZooKeeper, with which programs agree on a leader or take a lock.",
    )
    .only(WATCHED),
    term("session", &[], "The time for which a service considers a client to be running.")
        .only(WATCHED),
    term(
        "ephemeral",
        &[],
        "An ephemeral entry disappears when the session of the client that created it ends.",
    )
    .only(WATCHED),
    term(
        "herd effect",
        &["herd"],
        "One change wakes many clients, although only one of them can use it.",
    )
    .only(WATCHED),
];

/// Returns all terms with their definitions.
pub fn all() -> &'static [Term] {
    TERMS
}

/// Returns where a text about protocols of a family uses terms of the glossary, in the order of the
/// text. Only the first use of each term is reported.
pub fn terms_in(text: &str, family: Family) -> Vec<(Range<usize>, &'static Term)> {
    let mut found: Vec<(Range<usize>, &'static Term)> = Vec::new();
    let mut from = 0;
    for (at, _) in text.char_indices() {
        if at < from || !is_boundary(text, at) {
            continue;
        }
        let terms = TERMS.iter().filter(|term| term.is_of(family));
        let matches = terms.filter_map(|term| Some((length_at(text, at, term)?, term)));
        let Some((length, term)) = matches.max_by_key(|(length, _)| *length) else { continue };
        from = at + length;
        if found.iter().all(|(_, known)| *known != term) {
            found.push((at..from, term));
        }
    }
    found
}

/// Splits a text at the terms that it uses, so that each can be shown with its definition.
pub fn parts(text: &str, family: Family) -> Vec<(&str, Option<&'static Term>)> {
    let mut parts = Vec::new();
    let mut from = 0;
    for (place, term) in terms_in(text, family) {
        parts.push((&text[from..place.start], None));
        from = place.end;
        parts.push((&text[place], Some(term)));
    }
    parts.push((&text[from..], None));
    parts.retain(|(part, _)| !part.is_empty());
    parts
}

/// Returns the length of the longest form of a term that begins at that place of a text.
fn length_at(text: &str, at: usize, term: &Term) -> Option<usize> {
    let forms = std::iter::once(&term.name).chain(term.forms);
    let lengths = forms.flat_map(|form| {
        let end = at + form.len();
        let same = text.get(at..end).is_some_and(|found| found.eq_ignore_ascii_case(form));
        let plural = same && text[end..].starts_with('s');
        let ends = [same.then_some(end), plural.then_some(end + 1)];
        ends.into_iter().flatten().filter(|&end| is_boundary(text, end)).map(|end| end - at)
    });
    lengths.max()
}

/// Returns true if no word stretches across that place of a text.
fn is_boundary(text: &str, at: usize) -> bool {
    let before = text[..at].chars().next_back().is_some_and(char::is_alphanumeric);
    let after = text[at..].chars().next().is_some_and(char::is_alphanumeric);
    !(before && after)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The terms of a text, each as the text writes it.
    fn written(text: &str, family: Family) -> Vec<(&str, &str)> {
        let terms = terms_in(text, family).into_iter();
        terms.map(|(place, term)| (&text[place], term.name)).collect()
    }

    #[test]
    fn terms_are_found_in_their_forms_and_only_once() {
        assert_eq!(
            written(
                "Heartbeats stop. The leader's log has two committed entries; the log ends.",
                Family::Consensus
            ),
            [
                ("Heartbeats", "heartbeat"),
                ("leader", "leader"),
                ("log", "log"),
                ("committed", "commit"),
                ("entries", "entry"),
            ]
        );
    }

    #[test]
    fn parts_are_the_text() {
        let text = "The leader sends a heartbeat.";
        let parts = parts(text, Family::Consensus);
        assert_eq!(parts.iter().map(|(part, _)| *part).collect::<String>(), text);
        let terms: Vec<bool> = parts.iter().map(|(_, term)| term.is_some()).collect();
        assert_eq!(terms, [false, true, false, true, false]);
    }

    #[test]
    fn the_longest_term_wins() {
        let written = |text| written(text, Family::Transactions);
        assert_eq!(written("hash mod N"), [("hash mod N", "hash mod N")]);
        assert_eq!(written("a snapshot"), [("snapshot", "snapshot")]);
        assert_eq!(written("snapshot isolation"), [("snapshot isolation", "snapshot isolation")]);
    }

    #[test]
    fn parts_of_words_are_not_terms() {
        assert_eq!(written("determine, catalog, “…” ringing 日本", Family::Partitioning), []);
    }

    #[test]
    fn definitions_depend_on_the_protocol_family() {
        assert_eq!(written("They vote for tea.", Family::Time), []);
        let definition = |family| terms_in("committed", family)[0].1.definition;
        assert!(definition(Family::Consensus).contains("majority"));
        assert!(definition(Family::Transactions).contains("transaction"));
    }
}
