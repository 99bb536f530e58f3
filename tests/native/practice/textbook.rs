//! Solves a problem from the text of its scenario, by the rules of the papers and manuals. It uses no
//! code of the engines or the generators.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// Returns the answer as readers see it.
pub fn answer(kind: &str, text: &str, questions: &[String]) -> String {
    let args = Vec::from_iter(questions.iter().flat_map(|it| it.split(' ').skip(1)));
    match kind.split_once('-').expect(kind) {
        ("raft", kind) => raft(kind, text, &args),
        ("paxos", kind) => paxos(kind, text, &args),
        ("clocks", kind) => clocks(kind, text, &args),
        ("hashing", kind) => hashing(kind, text),
        _ => sql(text),
    }
}

/// The words after `given NODE TOPIC`, by node.
fn given<'a>(text: &'a str, topic: &str) -> BTreeMap<&'a str, Vec<&'a str>> {
    let lines = text.lines().map(|line| Vec::from_iter(line.split(' ')));
    let own = lines.filter(|words| words.len() > 3 && words[0] == "given" && words[2] == topic);
    own.map(|words| (words[1], words[3..].to_vec())).collect()
}

fn numbers(words: &[&str]) -> Vec<u64> {
    words.iter().map_while(|word| word.parse().ok()).collect()
}

fn sentence<T: ToString>(items: impl IntoIterator<Item = T>) -> String {
    let mut words = Vec::from_iter(items.into_iter().map(|it| it.to_string()));
    let last = words.pop().unwrap_or("none".to_string());
    if words.is_empty() { last } else { format!("{} and {last}", words.join(", ")) }
}

/// What a reader must be able to see of a scenario.
pub fn words_to_see(text: &str) -> Vec<String> {
    let logs = given(text, "log").into_values().map(|log| log.join(" "));
    let accepted = given(text, "accepted").into_values().map(|it| it.join(" "));
    let keys = given(text, "keys").into_values().flatten().map(|key| key.replace('=', ": "));
    let single = ["place", "events"].map(|it| given(text, it).into_values().flatten());
    let mut statements = Vec::from_iter(sessions(text).map(|(_, it)| it.to_string()));
    statements.pop();
    let single = single.into_iter().flatten().map(String::from);
    logs.chain(accepted).chain(keys).chain(single).chain(statements).collect()
}

pub fn log_of_leader(text: &str) -> String {
    given(text, "log")[given(text, "role").keys().next().expect("a leader")].join(" ")
}

/// Raft, §5.3 and §5.4.1.
fn raft(kind: &str, text: &str, args: &[&str]) -> String {
    let logs = BTreeMap::from_iter(given(text, "log").into_iter().map(|(n, it)| (n, numbers(&it))));
    let running = Vec::from_iter(logs.keys().filter(|it| !text.contains(&format!("crash {it}"))));
    let grants = |voter: &str, candidate: &str| {
        let (own, other) = (&logs[voter], &logs[candidate]);
        if own.last() == other.last() {
            other.len() >= own.len()
        } else {
            other.last() > own.last()
        }
    };
    match kind {
        "votes" => sentence(running.iter().filter(|it| ***it != args[0] && grants(it, args[0]))),
        "winners" => sentence(running.iter().filter(|candidate| {
            2 * running.iter().filter(|voter| grants(voter, candidate)).count() > logs.len()
        })),
        _ => {
            let leader = numbers(&Vec::from_iter(log_of_leader(text).split(' ')));
            let matches = |index: &usize| logs[args[0]].get(index - 1) == Some(&leader[index - 1]);
            (1..=leader.len()).rev().find(matches).unwrap_or(0).to_string()
        }
    }
}

/// Paxos Made Simple, §2.2.
fn paxos(kind: &str, text: &str, args: &[&str]) -> String {
    let accepted = given(text, "accepted");
    let ballot = |node: &str| accepted.get(node).map_or(0, |it| numbers(it)[0]);
    if kind == "value" {
        let highest = args.iter().max_by_key(|node| ballot(node)).expect("promises");
        return accepted.get(highest).map_or("w", |it| it[1]).to_string();
    }
    // A value is open if a majority has no ballot above one in which it was accepted.
    let acceptors = given(text, "promised");
    let is_open = |node: &&&str| {
        2 * acceptors.keys().filter(|other| ballot(other) <= ballot(node)).count() > acceptors.len()
    };
    sentence(BTreeSet::from_iter(accepted.keys().filter(is_open).map(|node| accepted[node][1])))
}

/// A Lamport timestamp and a vector timestamp.
type Stamps = (u64, Vec<u64>);

/// Lamport 1978, IR1 and IR2; Mattern 1989.
fn clocks(kind: &str, text: &str, args: &[&str]) -> String {
    let mut names = Vec::from_iter(given(text, "events").into_values().map(VecDeque::from));
    let index = |name: &str| "PQR".find(name).expect(name);
    let mut now = vec![(0, vec![0; names.len()]); names.len()];
    let mut channels: BTreeMap<(usize, usize), VecDeque<Stamps>> = BTreeMap::new();
    let mut events = BTreeMap::new();
    for line in text.lines() {
        let (process, to) = match Vec::from_iter(line.split(' '))[..] {
            [own, "step"] => (index(own), None),
            [own, "send", to] => (index(own), Some(index(to))),
            ["deliver", from, ">", own] => {
                let channel = channels.get_mut(&(index(from), index(own))).expect(line);
                let (sent, (time, vector)) =
                    (channel.pop_front().expect(line), &mut now[index(own)]);
                *time = sent.0.max(*time);
                vector.iter_mut().zip(sent.1).for_each(|(own, other)| *own = other.max(*own));
                (index(own), None)
            }
            _ => continue,
        };
        now[process].0 += 1;
        now[process].1[process] += 1;
        if let Some(to) = to {
            channels.entry((process, to)).or_default().push_back(now[process].clone());
        }
        events.insert(names[process].pop_front().expect("a name"), now[process].clone());
    }

    let vector = |name: &str| &events[name].1;
    let is_within = |a: &str, b: &str| vector(a).iter().zip(vector(b)).all(|(a, b)| a <= b);
    match kind {
        "lamport" => {
            Vec::from_iter(args.iter().map(|it| format!("{it} = {}", events[it].0))).join(", ")
        }
        "vector" => {
            let entries = "PQR".chars().zip(vector(args[0]));
            Vec::from_iter(entries.map(|(name, entry)| format!("{name} = {entry}"))).join(", ")
        }
        "concurrent" => {
            sentence(events.keys().filter(|it| !is_within(it, args[0]) && !is_within(args[0], it)))
        }
        _ => {
            let knows_best = |(own, last): (usize, &&str)| {
                args.iter().all(|other| vector(other)[own] <= vector(last)[own])
            };
            if args.iter().enumerate().all(knows_best) { "Yes" } else { "No" }.to_string()
        }
    }
}

/// Dynamo, §4.2 and §4.3: walks the ring one position at a time.
fn hashing(kind: &str, text: &str) -> String {
    let (places, names) = (given(text, "place"), given(text, "name"));
    let subject = text.lines().last().expect("an action").split(' ').nth(2).expect("a server");
    let met = |from: &str| {
        let from: u64 = from.parse().expect(from);
        let at =
            |step| places.iter().find(|(_, own)| numbers(own).contains(&((from + step) % 100)));
        Vec::from_iter((0..100).filter_map(at).map(|(node, _)| *node))
    };
    let keys = given(text, "keys");
    let mut keys = keys["n1"].iter().map(|key| key.split_once('=').expect(key));
    if kind == "moves" {
        return sentence(keys.filter(|(_, at)| met(at)[0] == subject).map(|(key, _)| key));
    }
    let copies = text.split("copies=").nth(1).expect("copies")[..1].parse().expect("a digit");
    let mut holders = BTreeSet::new();
    for node in met(keys.next().expect("a key").1) {
        if node != subject && holders.len() < copies {
            holders.insert(names[node][0]);
        }
    }
    sentence(holders)
}

fn sessions(text: &str) -> impl Iterator<Item = (&str, &str)> {
    text.lines()
        .filter_map(|line| line.split_once("> "))
        .filter(|(name, _)| ["Alice", "Bob"].contains(name))
}

/// The PostgreSQL manual, “Transaction Isolation”; the MySQL manual, “Consistent Nonlocking Reads”.
fn sql(text: &str) -> String {
    let last_number = |text: &str| -> u64 {
        let mut words = text.rsplit(|it: char| !it.is_ascii_digit());
        words.find_map(|word| word.parse().ok()).expect(text)
    };
    let is_repeatable = text.contains("repeatable_read");
    let mut committed =
        vec![last_number(text.lines().find(|it| it.contains("INSERT")).expect(text))];
    let (mut bob_is_open, mut pending, mut snapshot, mut own) = (false, None, None, None);
    let mut result = String::new();
    for (name, statement) in sessions(text) {
        match (name, &statement[..5]) {
            ("Bob", "BEGIN") => bob_is_open = true,
            ("Bob", "UPDAT") if bob_is_open => pending = Some(last_number(statement)),
            ("Bob", "UPDAT") => committed.push(last_number(statement)),
            ("Bob", end) => {
                committed.extend(pending.take().filter(|_| end == "COMMI"));
                bob_is_open = false;
            }
            (_, "BEGIN") => {}
            (_, verb) => {
                let latest = committed.len() - 1;
                let seen = if is_repeatable { *snapshot.get_or_insert(latest) } else { latest };
                result = match verb {
                    "SELEC" => own.unwrap_or(committed[seen]).to_string(),
                    _ if seen < latest && text.contains("postgres") => "It fails".to_string(),
                    _ if pending.is_some() => "It waits".to_string(),
                    _ => {
                        own = Some(committed[latest] + 1);
                        "It succeeds".to_string()
                    }
                };
            }
        }
    }
    result
}
