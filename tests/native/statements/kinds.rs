//! Each kind of sentence about the present, with the condition under which it is true.

use interleave::sim::session::Outcome;
use interleave::view::Value;

use super::facts::Facts;

/// A sentence with `{}` for its variable words, and a test of these words.
pub type Kind = (&'static str, fn(&Facts, &[&str]) -> bool);

/// The kinds that a free play has to reach.
pub fn own(subject: &str) -> &'static [Kind] {
    match subject {
        "Raft" => RAFT,
        "Paxos" => PAXOS,
        "Clocks" => CLOCKS,
        "Hashing" => HASHING,
        _ => MVCC,
    }
}

/// Returns the kind of a sentence, and its variable words. Raft also reaches the kinds that all share.
pub fn find<'a>(subject: &str, text: &'a str) -> Option<(Kind, Vec<&'a str>)> {
    own(subject).iter().chain(RAFT).find_map(|kind| Some((*kind, words(kind.0, text)?)))
}

fn words<'a>(pattern: &str, text: &'a str) -> Option<Vec<&'a str>> {
    let [first, between @ .., last] = &Vec::from_iter(pattern.split("{}"))[..] else {
        return (pattern == text).then(Vec::new);
    };
    let (mut rest, mut words) = (text.strip_prefix(first)?.strip_suffix(last)?, Vec::new());
    for part in between {
        let (word, after) = rest.split_once(part)?;
        words.push(word);
        rest = after;
    }
    words.push(rest);
    Some(words)
}

fn number(word: &str) -> usize {
    word.parse().expect(word)
}

/// The condition of a motto: nothing is switched off, and nothing has gone wrong.
fn is_sound(f: &Facts) -> bool {
    f.scene().flaws.is_empty() && !f.is_violated()
}

fn has(f: &Facts, node: &str, role: &str, term: &str) -> bool {
    f.is(node, role) && f.field(node, "current_term") == term
}

const RAFT: &[Kind] = &[
    ("Writes can commit: {} reaches {} of 5 servers", |f, w| {
        f.is(w[0], "leader") && f.reach(w[0]) == number(w[1]) && number(w[1]) >= f.quorum().0
    }),
    ("Writes wait for a leader: {} of 5 servers can elect one", |f, w| {
        f.servers().any(|it| f.reach(it) == number(w[0])) && number(w[0]) >= f.quorum().0
    }),
    ("No write can commit: only {} of 5 servers reach each other", |f, w| {
        f.best_reach() == number(w[0]) && number(w[0]) < f.quorum().0
    }),
    ("No write can commit: too few servers reach each other", |f, _| {
        let meet = |a, b| a != b && f.connects(a, b);
        let has_third = |a, b| f.servers().any(|c| meet(a, c) && meet(b, c));
        !f.servers().any(|a| f.servers().any(|b| meet(a, b) && has_third(a, b)))
    }),
    ("No write can commit: no two servers reach each other", |f, _| f.best_reach() == 1),
    ("No write can commit: only 1 of 5 servers is running", |f, _| f.running() == 1),
    ("No write can commit: no server is running", |f, _| f.running() == 0),
    ("{} leaders", |f, w| f.leaders().len() == number(w[0])),
    ("Five servers elect a leader, which copies each write into all logs.", |f, _| {
        is_sound(f) && f.best_reach() >= 3
    }),
    ("{} asks to {}. This waits for an earlier request.", |f, w| {
        f.in_flight(w[0]).is_some() && f.calls(w[0]).any(|call| call.attempts == 0)
    }),
    ("{} has not heard from a leader for too long, so it asks for votes in term {}.", |f, w| {
        has(f, w[0], "candidate", w[1])
    }),
    ("{} did not get enough votes in term {}, so it tries again.", |f, w| {
        has(f, w[0], "candidate", &(number(w[1]) + 1).to_string())
    }),
    (
        "{} has votes from a {}, so it leads term {}. {} has not heard of this and still acts as leader.",
        |f, w| w[1] == f.quorum().1 && has(f, w[0], "leader", w[2]) && f.is(w[3], "leader"),
    ),
    ("{} has votes from a {}, so it leads term {}.", |f, w| {
        w[1] == f.quorum().1 && has(f, w[0], "leader", w[2])
    }),
    ("A {} has stored entry {}, so {} commits it.", |f, w| {
        let stores = |it: &&str| number(&f.field(it, "last_log_index")) >= number(w[1]);
        let is_stored = f.servers().filter(stores).count() >= f.quorum().0;
        w[0] == f.quorum().1 && (is_stored || !is_sound(f))
    }),
    (
        "A {} has entry {}, but it is from an old term. That is not enough for {} to commit it.",
        |f, w| w[0] == f.quorum().1 && f.is(w[2], "leader"),
    ),
    ("{} {} and becomes a follower.", |f, w| f.is(w[0], "follower")),
    // The doubts of a status, and the captions about clients and faults.
    ("a rule is switched off", |f, _| !f.scene().flaws.is_empty()),
    ("some links are cut", |f, _| {
        f.scene().links.iter().any(|it| [it.there, it.back].iter().any(|way| way.cut || way.held))
    }),
    ("The network splits: {}", |f, _| f.scene().links.iter().any(|it| it.there.cut)),
    ("{} cannot reach {}", |f, w| {
        let misses = |client| match w[1] {
            "all of them" => f.reach(client) < 5,
            many if let Some(count) = many.strip_suffix(" servers") => {
                f.reach(client) <= 5 - number(count)
            }
            servers => servers.split(", ").all(|it| !f.connects(client, it)),
        };
        w[0].split(", ").all(misses)
    }),
    ("{} is cut off", |f, w| f.reach(w[0]) == 0),
    ("{} gets no answer from {}, which has crashed.", |f, w| {
        f.is_overdue(w[0]) && f.state(w[1]) == "down"
    }),
    ("{} gets no answer from {}, which is paused.", |f, w| {
        f.is_overdue(w[0]) && f.state(w[1]) == "paused"
    }),
    ("{} gets no answer from {}, because their link is cut.", |f, w| {
        f.is_overdue(w[0]) && (f.is_cut(w[0], w[1]) || f.is_cut(w[1], w[0]))
    }),
    ("{} gets no answer from {}, which reaches only {} of 5 servers.", |f, w| {
        f.is_overdue(w[0]) && f.reach(w[1]) == number(w[2])
    }),
    ("{} is still waiting for {} to answer.", |f, w| f.is_overdue(w[0])),
    ("{} gets an answer from {}.", |f, w| f.has_answered(w[1], w[0])),
    ("{} gets the answer “{}”.", |f, w| {
        f.calls(w[0]).any(|call| matches!(&call.outcome, Outcome::Done { out, .. } if out == w[1]))
    }),
    ("{} crashes. Only what is on its disk remains.", |f, w| match w[0] {
        "Every server" => f.running() == 0,
        "The leader" => f.running() < 5,
        server => f.state(server) == "down",
    }),
    ("{} pauses.", |f, w| f.state(w[0]) == "paused"),
    ("{} pauses for {}", |f, w| f.state(w[0]) == "paused"),
    ("{} continues.", |f, w| f.state(w[0]) == "running"),
    ("The network is whole again.", |f, _| f.scene().links.iter().all(|it| !it.there.cut)),
];

const PAXOS: &[Kind] = &[
    ("A ballot can succeed: {} reaches {} of 5 acceptors", |f, w| {
        f.reach(w[0]) == number(w[1]) && number(w[1]) >= f.quorum().0
    }),
    ("A ballot can only confirm that {} is chosen: {} reaches {} of 5 acceptors", |f, w| {
        let is_safe = f.scene().flaws.iter().all(|flaw| !flaw.caught_by.contains(&"agreement"));
        is_safe && f.chosen() == [w[0]].into() && f.reach(w[1]) == number(w[2])
    }),
    ("No new ballot can succeed: {} reaches only {} of 5 acceptors", |f, w| {
        f.reach(w[0]) == number(w[1]) && f.reach("n1").max(f.reach("n2")) < f.quorum().0
    }),
    ("No ballot can start: no proposer is running", |f, _| f.reach("n1") + f.reach("n2") == 0),
    ("{}, {} and more are chosen", |f, w| {
        f.chosen().len() > 2 && f.chosen().is_superset(&[w[0], w[1]].into())
    }),
    ("{} and {} are chosen", |f, w| w[0] != w[1] && f.chosen() == [w[0], w[1]].into()),
    ("{} knows that {} is chosen, because a quorum has accepted it.", |f, w| {
        f.field(w[0], "learned") == w[1] || !is_sound(f)
    }),
    ("{} is chosen", |f, w| f.chosen() == [w[0]].into()),
    ("Clients keep proposing values, but only one can ever be chosen.", |f, _| is_sound(f)),
    ("{} starts ballot {} and asks for promises.", |f, w| {
        f.is(w[0], "preparer") && f.field(w[0], "ballot") == w[1]
    }),
    ("Too few servers have answered {}, so it tries a higher ballot.", |f, w| {
        f.is(w[0], "preparer")
    }),
    ("{} has not heard of any accepted value, so it is free to propose {}.", |f, w| {
        f.field(w[0], "proposed") == w[1] && !f.has_heard_of_value(w[0])
    }),
    ("{} ignores the accepted value, so it is free to propose {}.", |f, w| {
        f.field(w[0], "proposed") == w[1] && f.has_heard_of_value(w[0])
    }),
    ("{} must propose {}, because that value may have been chosen in ballot {}.", |f, w| {
        f.field(w[0], "proposed") == w[1] && f.has_heard_of_value(w[0])
    }),
    ("{} is already proposing a value. It will tell {} which value is chosen.", |f, w| {
        f.is(w[0], "preparer") || f.is(w[0], "proposer")
    }),
    ("{} does not know the chosen value, so it asks {}.", |f, w| {
        *f.value(w[0], "learned") == Value::None
    }),
    ("{} sends clients to {}", |f, w| f.state(w[0]) == "running" && !f.connects(w[0], w[1])),
];

const CLOCKS: &[Kind] = &[
    ("Messages can order the events of any two processes", |f, _| {
        f.servers().all(|from| f.servers().all(|to| f.informs(from, to)))
    }),
    ("New events of {} and {} are concurrent: no message gets across", |f, w| {
        !f.informs(w[0], w[1]) && !f.informs(w[1], w[0])
    }),
    ("{} cannot learn of new events of {}: no message gets there", |f, w| !f.informs(w[1], w[0])),
    ("{} is {}, so its logical clocks stand still", |f, w| f.state(w[0]) == w[1]),
    ("The message was sent at time {}, so the clock of {} has to move past it.", |f, w| {
        number(&f.field(w[1], "lamport")) > number(w[0])
    }),
    ("No clock can advance: no process is running", |f, _| f.running() == 0),
    (
        "Each process counts its events. A receiver advances its clock past the time in the message.",
        |f, _| is_sound(f) && f.running() > 0,
    ),
];

const HASHING: &[Kind] = &[
    ("Every key can be written: the ring has {} server{}", |f, w| f.ring() == (number(w[0]), true)),
    ("Every key can be written while the ring changes: it will have {} server{}", |f, w| {
        f.ring() == (number(w[0]), false)
    }),
    ("The manager cannot reach {}, so writes to keys there may have to wait", |f, w| {
        match w[0].strip_suffix(" servers") {
            Some(count) => f.reach("n1") <= 5 - number(count),
            None => w[0].split(", ").all(|it| !f.connects("n1", it)),
        }
    }),
    ("{} is {}, so writes to keys there may have to wait", |f, w| match w[1] {
        "cut off" => !f.connects("n1", w[0]),
        state => f.state(w[0]) == state,
    }),
    ("No key can be written: no server is running", |f, _| f.running() == 0),
    ("All keys have arrived at their new owners.", |f, _| f.ring().1),
    (
        "A key belongs to the next server clockwise, so few keys move when a server joins.",
        |f, _| is_sound(f),
    ),
];

const MVCC: &[Kind] = &[
    ("No statement can run: Database is {}", |f, w| f.state("n1") == w[0]),
    ("No statement has to wait: no row is locked", |f, _| {
        !f.lists("waiting", "Alice") && !f.lists("waiting", "Bob")
    }),
    ("Everyone can read {}, and only {} can write it", |f, w| {
        let mut open = f.calls(w[1]).rev().take_while(|call| {
            call.op != "commit" || !matches!(call.outcome, Outcome::Done { .. })
        });
        f.lists("at_work", w[1]) && open.any(|call| call.op.starts_with(&format!("write {}", w[0])))
    }),
    ("{} has to wait until {} commits or aborts", |f, w| {
        f.lists("waiting", w[0]) && f.lists("at_work", w[1])
    }),
    ("T{} of {} has to wait until T{} of {} has ended.", |f, w| {
        let last = f.notes("statement_waits").next_back().expect("a wait").1;
        f.lists("waiting", w[1]) && last.plain.starts_with(&format!("T{} ", w[0]))
    }),
    (
        "A write adds a new row version. Others read the old one until the writer commits.",
        |f, _| is_sound(f) && f.running() == 1,
    ),
];
